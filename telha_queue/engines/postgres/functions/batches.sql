-- Decides the first leases of a scheduled claim together. A batch starts as the jobs that would be leased if no limit
-- were reached, and each check cuts it before the first job that it cannot admit. A check may cut too early, because
-- schedule_v2 decides the rest one job at a time, but it never passes over a job. So batches do not change the order.
--
-- These functions require the scheduler lock and the settings of schedule_v2.

-- Returns up to p_n scopes that may have a job to lease, in turn from p_from. The lanes must be up to date.
CREATE OR REPLACE FUNCTION {schema}.scopes_in_turn_v1(
    p_from bytea, p_n bigint, p_limited bytea[], p_free bytea[], p_after bytea, p_epoch bigint
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_scopes bytea[] := '{}';
    v_scope bytea := p_from;
    v_before bytea;  -- NULL until the search wraps around
BEGIN
    WHILE cardinality(p_free) > 0 AND cardinality(v_scopes) < p_n LOOP
        v_scope := {schema}.next_ready_scope_v2(v_scope, v_before, p_free, p_after);
        IF v_scope IS NULL AND v_before IS NULL THEN
            v_scope := '';
            v_before := p_from;
        ELSE
            EXIT WHEN v_scope IS NULL OR v_scope >= v_before;
            v_scopes := array_append(v_scopes, v_scope);
            v_scope := v_scope || decode('00', 'hex');
        END IF;
    END LOOP;
    IF cardinality(p_limited) = 0 THEN
        RETURN v_scopes;
    END IF;
    RETURN ARRAY(
        SELECT scope FROM (
            SELECT unnest(v_scopes) UNION SELECT scope FROM unnest(p_limited) k (kind), LATERAL (
                (
                    SELECT scope FROM {schema}.scope_head_v2
                    WHERE closed_until IS NULL AND epoch = p_epoch AND kind = k.kind AND scope >= p_from
                    ORDER BY scope, place
                ) UNION ALL (
                    SELECT scope FROM {schema}.scope_head_v2
                    WHERE closed_until IS NULL AND epoch = p_epoch AND kind = k.kind AND scope < p_from
                    ORDER BY scope, place
                )
                LIMIT p_n
            ) heads
        ) scopes (scope)
        ORDER BY scope < p_from, scope LIMIT p_n
    );
END $$;

-- The ready, unexpired jobs in one range of the index job_ready_in_scope. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.scope_places_v1(
    p_scope bytea, p_kind bytea, p_grouped boolean, p_low bytea, p_high bytea, p_now bigint
) RETURNS TABLE (place bytea) LANGUAGE sql STABLE AS $$
    SELECT place FROM {schema}.job
    WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = p_grouped AND place BETWEEN p_low AND p_high
        AND coalesce(expires_at > p_now, true)
    ORDER BY place
$$;

-- Returns the places of the next fair leases in p_scopes and, for each, how much of its scope's turn is then used.
-- p_used is what the first scope has used already.
--
-- A limited kind is read from its scope_head to the end of that priority. That end is listed like a job, and cuts the
-- batch, so that the search of the lanes moves the head. The result is NULL if the heads have fallen far behind.
CREATE OR REPLACE FUNCTION {schema}.fair_front_v1(
    s {schema}.search_v1, p_scopes bytea[], p_used integer, p_n bigint, p_limited bytea[], p_free bytea[],
    p_bound {schema}.scan_bound_v2, p_epoch bigint, OUT places bytea[], OUT used integer[]
) LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_max_dead_reads CONSTANT bigint := 32 * p_n;
    v_index CONSTANT regclass := '{schema}.job_ready_in_scope';
    v_dead_reads CONSTANT bigint := {schema}.dead_reads_v1(v_index);
    v_rounds CONSTANT bigint := (p_n - 1) / cardinality(p_scopes) + 1;
    v_spans {schema}.span_v1[];
BEGIN
    IF cardinality(p_free) > 0 THEN
        v_spans := coalesce(p_bound.spans, {schema}.open_spans_v1(p_free, ''));
    END IF;
    SELECT array_agg(place), array_agg(number % weight + 1) INTO places, used FROM (
        SELECT place, number, weight FROM (
            SELECT t.*, coalesce((SELECT weight FROM {schema}.weight WHERE scope = t.scope), 1) AS weight,
                CASE WHEN rank = 1 THEN p_used ELSE 0 END AS taken
            FROM unnest(p_scopes) WITH ORDINALITY t (scope, rank) OFFSET 0
        ) t, LATERAL (SELECT least(v_rounds * weight - taken, p_n)) wanted (jobs), LATERAL (
            SELECT place, taken + row_number() OVER (ORDER BY place) - 1 AS number FROM (
                SELECT kind, low, high, false FROM unnest(v_spans) WHERE kind = ANY (p_free)
                UNION ALL
                SELECT kind, place, {schema}.priority_end_v1(place), true FROM {schema}.scope_head_v2
                WHERE cardinality(p_limited) > 0 AND scope = t.scope AND epoch = p_epoch
                    AND (closed_until IS NULL AND kind = ANY (p_limited)) IS TRUE  -- leaves only the primary key
            ) span (kind, low, high, is_head), LATERAL (
                (SELECT * FROM {schema}.scope_places_v1(t.scope, kind, false, low, high, s.now) LIMIT jobs)
                UNION ALL (SELECT * FROM {schema}.scope_places_v1(t.scope, kind, true, low, high, s.now) LIMIT jobs)
                UNION ALL SELECT high WHERE is_head
            ) ready
            WHERE NOT (s.has_pauses AND {schema}.is_paused_v1(t.scope, kind))
            ORDER BY place LIMIT jobs
        ) queued
        ORDER BY number / weight, rank, number LIMIT p_n
    ) front;
    IF cardinality(p_limited) > 0 AND {schema}.dead_reads_v1(v_index) - v_dead_reads > v_max_dead_reads THEN
        places := NULL;
    END IF;
END $$;

-- The jobs that a limit applies to, with their positions and keys. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.covered_v1(l {schema}.job_limit, p_jobs {schema}.choice_v1[])
RETURNS TABLE (number bigint, key bytea, id bytea, at bigint) LANGUAGE sql STABLE AS $$
    SELECT ordinality, {schema}.limit_key_v1(l.per, scope, kind, job_group), id, at FROM unnest(p_jobs) WITH ORDINALITY
    WHERE {schema}.limit_matches_v1(l, scope, kind, job_group <> '')
$$;

-- Returns how many of the first jobs a limit certainly admits together. Unlike key_usage_v1, it may overestimate what a
-- key has used. It is STABLE, so a job that is requeued meanwhile is seen either as leased or as its key's holder.
CREATE OR REPLACE FUNCTION {schema}.count_admitted_v1(
    s {schema}.search_v1, l {schema}.job_limit, p_jobs {schema}.choice_v1[]
) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_waste CONSTANT bigint := {schema}.count_waste_v1();
    v_refused bigint;
    v_keys bigint;
BEGIN
    SELECT count(*), min(numbers[1 + greatest(0, least(
        cardinality(numbers),
        CASE WHEN (o).cooldown_until > s.now THEN 0 END,
        CASE WHEN l.running IS NOT NULL THEN
            CASE WHEN (o).name IS NULL THEN l.running ELSE ({schema}.overridden_v1(l, o)).running END - coalesce(
                (SELECT total FROM {schema}.list_end_v1(l.name, k.key)),
                (SELECT count(*) FROM {schema}.key_leases_v1(l, k.key, NULL))
            ) - (
                SELECT count(*) FROM {schema}.reserved_slot
                WHERE scope || job_group BETWEEN {schema}.key_low_v1(l, k.key) AND {schema}.key_high_v1(l, k.key)
            )
        END,
        CASE WHEN l.rate_count IS NOT NULL THEN
            ({schema}.overridden_v1(l, o)).rate_count
                - ({schema}.rate_usage_v1({schema}.overridden_v1(l, o), k.key, s.now)).starts
        END
    ))]) INTO v_keys, v_refused
    FROM (
        SELECT key, array_agg(number ORDER BY number) AS numbers,
            (SELECT o FROM {schema}.key_setting o WHERE name = l.name AND key = c.key) AS o
        FROM {schema}.covered_v1(l, p_jobs) c GROUP BY key
    ) k;
    IF {schema}.count_waste_v1() - v_waste > v_keys * {schema}.max_waste_v1() THEN
        RETURN 0;  -- check_limits_v1 starts the lists
    END IF;
    IF l.ordered THEN
        -- A pending update may stand for an earlier job; see would_overtake_v1 and has_passed_kind_v1.
        WITH pending AS MATERIALIZED (
            SELECT {schema}.limit_key_v1(l.per, scope, kind, job_group) AS key FROM {schema}.pending_updates_v1(NULL)
        )
        SELECT least(v_refused, min(number)) INTO v_refused FROM {schema}.covered_v1(l, p_jobs) c
        WHERE EXISTS (SELECT FROM pending WHERE key = c.key OR cardinality(s.limits) > 1) OR (
            SELECT true FROM {schema}.job
            WHERE requeued AND (id <> c.id) IS TRUE
                AND scope || job_group BETWEEN {schema}.key_low_v1(l, c.key) AND {schema}.key_high_v1(l, c.key)
            ORDER BY scope || job_group, place LIMIT 1
        );
    END IF;
    RETURN coalesce(v_refused - 1, cardinality(p_jobs));
END $$;

-- Locks and returns the first jobs at p_places that may be leased together. Ignores budgets.
--
-- A fair front starts at the heads, so it omits the first jobs of a closed lane. A later job of that lane therefore
-- cuts the batch, even if its key has just been freed.
CREATE OR REPLACE FUNCTION {schema}.lock_batch_v1(
    s {schema}.search_v1, p_places bytea[], p_max_bytes bigint, p_is_fair boolean, p_epoch bigint
) RETURNS {schema}.choice_v1[] LANGUAGE plpgsql AS $$
DECLARE
    l {schema}.job_limit;
    v_job {schema}.choice_v1;
    v_jobs {schema}.choice_v1[] := ARRAY(
        SELECT (
            SELECT (
                ctid, version, id, scope, kind, job_group, payload_bytes, greatest(s.now, moved_at)
            )::{schema}.choice_v1
            FROM {schema}.job j WHERE id = substr(wanted, 10) AND CASE
                WHEN p_is_fair AND grouped AND (
                    SELECT closed_until IS NOT NULL FROM {schema}.lane_v2
                    WHERE (scope, epoch, job_group, kind) = (j.scope, p_epoch, j.job_group, j.kind)
                        AND priority = {schema}.priority_of_v1(wanted)
                ) THEN false
                WHEN ready AND place = wanted THEN {schema}.is_due_v1(not_before, expires_at, moved_at, s.now)
            END
        ) FROM unnest(p_places) wanted
    );
    v_count bigint := 0;
BEGIN
    FOREACH v_job IN ARRAY v_jobs LOOP
        p_max_bytes := p_max_bytes - v_job.payload_bytes;
        EXIT WHEN v_job.id IS NULL OR p_max_bytes < 0;
        v_count := v_count + 1;
    END LOOP;
    FOREACH l IN ARRAY s.limits LOOP
        EXIT WHEN v_count = 0;
        v_count := {schema}.count_admitted_v1(s, l, v_jobs[:v_count]);
    END LOOP;
    -- Stops at the first job that is locked or has changed. A lock on a later one would hide it from other claims.
    RETURN v_jobs[:coalesce((
        SELECT ordinality - 1 FROM unnest(v_jobs[:v_count]) WITH ORDINALITY c
        WHERE (
            SELECT true FROM {schema}.job WHERE ctid = c.location AND version = c.version FOR NO KEY UPDATE SKIP LOCKED
        ) IS NULL
        LIMIT 1
    ), v_count)];
END $$;
