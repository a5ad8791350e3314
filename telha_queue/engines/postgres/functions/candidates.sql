-- Finds and locks ready jobs in lease order, without regard to limits. Requires the settings of claim_v2.

-- Returns the kinds of ready jobs that start with a prefix, with one index probe per kind.
CREATE OR REPLACE FUNCTION {schema}.ready_kinds_v1(p_scope bytea, p_prefix bytea)
RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_kinds bytea[] := '{}';
    v_kind bytea := p_prefix || E'\\xff'::bytea;  -- never occurs in UTF-8
BEGIN
    -- In descending order, because dead index entries collect at the start of each kind.
    LOOP
        IF p_scope IS NULL THEN
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE ready AND state = 0 AND kind >= p_prefix AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        ELSE
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE ready AND scope = p_scope AND kind >= p_prefix AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND;
        v_kinds := v_kinds || v_kind;
    END LOOP;
    RETURN v_kinds;
END $$;

-- Returns the first places after p_after of ready, unexpired jobs, merging the kinds. Takes no locks.
CREATE OR REPLACE FUNCTION {schema}.candidates_v1(
    p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
BEGIN
    IF p_scope IS NULL THEN
        RETURN ARRAY(
            SELECT head.place FROM unnest(p_kinds) k (kind), LATERAL (
                SELECT j.place FROM {schema}.job j
                WHERE j.ready AND j.state = 0 AND j.kind = k.kind AND j.place > p_after
                    AND coalesce(j.expires_at > p_now, true)
                ORDER BY j.place LIMIT p_n
            ) head
            ORDER BY head.place LIMIT p_n
        );
    END IF;
    RETURN ARRAY(
        SELECT head.place FROM unnest(p_kinds) k (kind), (VALUES (false), (true)) g (grouped), LATERAL (
            SELECT j.place FROM {schema}.job j
            WHERE j.ready AND j.scope = p_scope AND j.kind = k.kind AND j.grouped = g.grouped AND j.place > p_after
                AND coalesce(j.expires_at > p_now, true)
            ORDER BY j.place LIMIT p_n
        ) head
        ORDER BY head.place LIMIT p_n
    );
END $$;

-- Like candidates_v1 for all scopes, but without the paused ones. It filters the head of each kind. If paused jobs fill
-- that head, it merges the other scopes instead, at a cost that depends on their number and not on the paused backlog.
CREATE OR REPLACE FUNCTION {schema}.unpaused_candidates_v2(
    p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint, p_spans {schema}.span_v1[]
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_head_size bigint := 2 * p_n + 256;
    v_places bytea[] := '{}';
    v_found bytea[];
    v_paused bytea[];
    v_kind bytea;
    v_scope bytea;
    v_spans {schema}.span_v1[];
    v_seen bigint;
    v_blocked_kinds bytea[] := '{}';
BEGIN
    FOR v_kind, v_spans IN
        SELECT * FROM {schema}.spans_by_kind_v1(coalesce(p_spans, {schema}.open_spans_v1(p_kinds, '')), p_kinds)
    LOOP
        v_paused := ARRAY(SELECT scope FROM {schema}.pause WHERE kind IN ('', v_kind));
        SELECT count(*), coalesce(array_agg(place) FILTER (WHERE scope <> ALL (v_paused)), '{}') INTO v_seen, v_found
        FROM (
            SELECT scope, place
            FROM unnest(v_spans), {schema}.span_jobs_v1(NULL, kind, low, high, p_after, v_head_size, p_now)
            LIMIT v_head_size
        ) head;
        IF v_seen = v_head_size AND cardinality(v_found) < p_n THEN
            v_blocked_kinds := v_blocked_kinds || v_kind;
        ELSE
            v_places := v_places || v_found;
        END IF;
    END LOOP;
    v_scope := decode(repeat('ff', 33), 'hex');
    WHILE cardinality(v_blocked_kinds) > 0 LOOP
        SELECT scope INTO v_scope FROM {schema}.job WHERE ready AND scope < v_scope ORDER BY scope DESC LIMIT 1;
        EXIT WHEN NOT FOUND;
        v_places := v_places || {schema}.candidates_v2(
            v_scope, {schema}.unpaused_v1(v_scope, v_blocked_kinds), p_after, p_n, p_now, false, p_spans
        );
    END LOOP;
    RETURN ARRAY(SELECT unnest(v_places) ORDER BY 1 LIMIT p_n);
END $$;

-- The same without a scan bound.
CREATE OR REPLACE FUNCTION {schema}.unpaused_candidates_v1(p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint)
RETURNS bytea[] LANGUAGE sql STABLE AS $$
    SELECT {schema}.unpaused_candidates_v2($1, $2, $3, $4, NULL)
$$;

-- The spans of each of these kinds. They are in order, so a scan reads the later ones only if it needs more jobs.
CREATE OR REPLACE FUNCTION {schema}.spans_by_kind_v1(p_spans {schema}.span_v1[], p_kinds bytea[])
RETURNS TABLE (kind bytea, spans {schema}.span_v1[]) LANGUAGE sql STABLE AS $$
    SELECT kind, array_agg(s ORDER BY low) FROM unnest(p_spans) s
    WHERE (kind IN (SELECT unnest(p_kinds))) IS TRUE  -- hashed, not joined
    GROUP BY kind
$$;

-- The first ready, unexpired jobs of a span that follow p_after. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.span_jobs_v1(
    p_scope bytea, p_kind bytea, p_low bytea, p_high bytea, p_after bytea, p_n bigint, p_now bigint
) RETURNS TABLE (scope bytea, place bytea, requeued boolean) LANGUAGE sql STABLE AS $$
    (
        SELECT scope, place, requeued FROM {schema}.job
        WHERE p_scope IS NULL AND ready AND state = 0 AND kind = p_kind
            AND place BETWEEN p_low AND p_high AND place > p_after AND coalesce(expires_at > p_now, true)
        ORDER BY place LIMIT p_n
    ) UNION ALL (
        SELECT head.* FROM (VALUES (false), (true)) g (grouped), LATERAL (
            SELECT scope, place, requeued FROM {schema}.job
            WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = g.grouped
                AND place BETWEEN p_low AND p_high AND place > p_after AND coalesce(expires_at > p_now, true)
            ORDER BY place LIMIT p_n
        ) head
        WHERE p_scope IS NOT NULL ORDER BY place LIMIT p_n
    )
$$;

-- Like candidates_v1, but can skip the paused scopes, and reads only the spans of a scan bound, if there is one.
CREATE OR REPLACE FUNCTION {schema}.candidates_v2(
    p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint, p_skips_scopes boolean,
    p_spans {schema}.span_v1[]
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
BEGIN
    IF p_skips_scopes THEN
        RETURN {schema}.unpaused_candidates_v2(p_kinds, p_after, p_n, p_now, p_spans);
    ELSIF p_spans IS NULL THEN
        RETURN {schema}.candidates_v1(p_scope, p_kinds, p_after, p_n, p_now);
    ELSIF cardinality(p_spans) <= least(cardinality(p_kinds), 64) THEN  -- about one per kind: grouping saves nothing
        RETURN ARRAY(
            SELECT place FROM unnest(p_spans), {schema}.span_jobs_v1(p_scope, kind, low, high, p_after, p_n, p_now)
            WHERE kind = ANY (p_kinds) ORDER BY place LIMIT p_n
        );
    END IF;
    RETURN ARRAY(
        SELECT head.place FROM {schema}.spans_by_kind_v1(p_spans, p_kinds) k, LATERAL (
            SELECT place FROM unnest(k.spans) s, {schema}.span_jobs_v1(p_scope, s.kind, low, high, p_after, p_n, p_now)
            LIMIT p_n
        ) head
        ORDER BY head.place LIMIT p_n
    );
END $$;

-- Locks up to p_n jobs in lease order and returns their locations. Skips jobs that are already locked.
CREATE OR REPLACE FUNCTION {schema}.lock_ready_v2(
    p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint, p_skips_scopes boolean,
    p_spans {schema}.span_v1[]
) RETURNS tid[] LANGUAGE plpgsql AS $$
DECLARE
    v_rows tid[] := '{}';
    v_wanted bigint := p_n + 2;
    v_start CONSTANT bytea := p_after;
    v_places bytea[];
    v_seen bytea[] := '{}';
    v_seen_before bytea[] := '{}';
    v_job record;
BEGIN
    LOOP
        v_places := {schema}.candidates_v2(p_scope, p_kinds, p_after, v_wanted, p_now, p_skips_scopes, p_spans);
        FOR v_job IN
            SELECT locked.* FROM unnest(v_places) c (place), LATERAL (
                SELECT j.ctid, j.payload_bytes FROM {schema}.job j
                -- CASE hides the conditions from the planner, which leaves it only the primary key.
                WHERE j.id = substr(c.place, 10) AND CASE WHEN j.ready AND j.place = c.place THEN
                    coalesce(j.not_before <= p_now, true) AND coalesce(j.expires_at > greatest(p_now, j.moved_at), true)
                END
                FOR NO KEY UPDATE SKIP LOCKED
            ) locked
            LIMIT p_n - cardinality(v_rows)
        LOOP
            p_max_bytes := p_max_bytes - v_job.payload_bytes;
            IF p_max_bytes < 0 AND cardinality(v_rows) > 0 THEN
                RETURN v_rows;
            END IF;
            v_rows := v_rows || v_job.ctid;
        END LOOP;
        EXIT WHEN cardinality(v_rows) = p_n;
        v_seen := v_seen || v_places;
        IF cardinality(v_places) = v_wanted THEN
            p_after := v_places[v_wanted];
            v_wanted := least(v_wanted * 2, p_n + 256);
        ELSE
            -- If others took every candidate, newer jobs may have arrived meanwhile. Look again until none has.
            EXIT WHEN cardinality(v_rows) > 0 OR v_seen <@ v_seen_before;
            v_seen_before := v_seen;
            v_seen := '{}';
            p_after := v_start;
        END IF;
    END LOOP;
    RETURN v_rows;
END $$;

-- The same without a scan bound.
CREATE OR REPLACE FUNCTION {schema}.lock_ready_v1(
    p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint, p_skips_scopes boolean
) RETURNS tid[] LANGUAGE sql AS $$
    SELECT {schema}.lock_ready_v2($1, $2, $3, $4, $5, $6, $7, NULL)
$$;

-- Whether a kind is among the sorted kinds or starts with one of the sorted, disjoint prefixes.
CREATE OR REPLACE FUNCTION {schema}.is_listed_v1(p_kind bytea, p_kinds bytea[], p_prefixes bytea[]) RETURNS boolean
LANGUAGE sql IMMUTABLE
RETURN (
    p_kinds[width_bucket(p_kind, p_kinds)] = p_kind
    OR position(p_prefixes[width_bucket(p_kind, p_prefixes)] IN p_kind) = 1
) IS TRUE;

-- Locks p_n jobs of a long filter near the head of a scope, which is cheaper than merging many kinds. Returns NULL if
-- it finds fewer, or if one exceeds its share of p_max_bytes. Ignores pauses.
CREATE OR REPLACE FUNCTION {schema}.lock_head_v1(
    p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint
) RETURNS tid[] LANGUAGE plpgsql AS $$
DECLARE
    v_rows tid[] := ARRAY(
        SELECT CASE WHEN p_n = 1 OR locked.payload_bytes <= p_max_bytes / p_n THEN locked.ctid END FROM (
            SELECT id, kind, place, ready FROM {schema}.job
            WHERE NOT archived AND scope = p_scope AND state = 0 AND place > p_after
            ORDER BY place LIMIT 2 * p_n + 256
        ) head, LATERAL (
            SELECT j.ctid, j.payload_bytes FROM {schema}.job j
            WHERE j.id = head.id AND CASE WHEN j.ready AND j.place = head.place THEN
                (j.not_before > p_now OR j.expires_at <= greatest(p_now, j.moved_at)) IS NOT TRUE
            END
            FOR NO KEY UPDATE SKIP LOCKED
        ) locked
        WHERE head.ready AND {schema}.is_listed_v1(head.kind, p_kinds, p_prefixes) LIMIT p_n
    );
BEGIN
    RETURN CASE WHEN cardinality(array_remove(v_rows, NULL)) = p_n THEN v_rows END;
END $$;
