-- Scan bounds let a lease skip the dead entries that collect in the ready and delayed indexes, until a vacuum removes
-- them or for as long as an old snapshot needs them. A bound lists the spans of places that had ready jobs in one
-- snapshot. A lease adds the arrivals that this snapshot did not see, so it passes over no job.
--
-- `arrival.place` holds the first place of a span, followed by its end. The span of new jobs ends with their priority,
-- so that it absorbs later ones. Older jobs that become ready, such as retries, lie among dead entries and get narrow
-- spans. A span without an end, as in schema 3, covers all later places.

CREATE OR REPLACE FUNCTION {schema}.priority_end_v1(p_place bytea) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN substr(p_place, 1, 1) || decode('ff', 'hex');

-- Each span costs a lease one index probe. Beyond this many, neighbors are merged.
CREATE OR REPLACE FUNCTION {schema}.max_spans_v1() RETURNS integer LANGUAGE sql IMMUTABLE RETURN 256;

-- Of p_jobs older jobs that become ready together, those with the same key share an arrival: those that were created
-- in the same 256 microseconds or, in a large batch, all of a priority.
CREATE OR REPLACE FUNCTION {schema}.arrival_key_v1(p_place bytea, p_jobs bigint) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN substr(p_place, 1, CASE WHEN p_jobs <= {schema}.max_spans_v1() THEN 8 ELSE 1 END);

-- Arrivals are deleted once the newest is this many transactions ahead of them.
CREATE OR REPLACE FUNCTION {schema}.kept_arrivals_v1() RETURNS bigint LANGUAGE sql IMMUTABLE RETURN 50000;

-- Deletes old arrivals, and those with future transaction ids, which were restored from another cluster.
CREATE OR REPLACE FUNCTION {schema}.trim_arrivals_v1() RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
    DELETE FROM {schema}.arrival WHERE xid >= (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        AND xid IS DISTINCT FROM pg_current_xact_id_if_assigned()::text::bigint;
    DELETE FROM {schema}.arrival WHERE xid < (SELECT max(xid) FROM {schema}.arrival) - {schema}.kept_arrivals_v1();
END $$;

-- Lists those transactions, or removes the ones that have ended. It waits neither for a lock nor for a standby.
CREATE OR REPLACE FUNCTION {schema}.update_upgrade_wait_v1() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    w {schema}.upgrade_wait;
    v_open text[];
BEGIN
    FOR w IN SELECT * FROM {schema}.upgrade_wait FOR UPDATE SKIP LOCKED LOOP
        PERFORM set_config('synchronous_commit', 'off', true);
        v_open := ARRAY(
            SELECT id FROM pg_locks, coalesce(virtualxid, transactionid::text) id
            WHERE granted AND mode = 'ExclusiveLock' AND id = ANY (coalesce(w.transactions, ARRAY[id])) AND (
                pid IS NULL  -- a prepared transaction
                OR pid <> pg_backend_pid() AND pid IN (
                    SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND usesysid IS NOT NULL
                )
            )
        );
        IF v_open = '{}' THEN
            DELETE FROM {schema}.upgrade_wait WHERE version = w.version;
        ELSIF (w.transactions <@ v_open) IS NOT TRUE THEN
            UPDATE {schema}.upgrade_wait SET transactions = v_open WHERE version = w.version;
        END IF;
    END LOOP;
END $$;

CREATE OR REPLACE FUNCTION {schema}.pauses_digest_v1() RETURNS bytea LANGUAGE sql STABLE AS $$
    SELECT sha256(string_agg(sha256(scope) || sha256(kind), '' ORDER BY scope, kind)) FROM {schema}.pause
$$;

-- Sorts spans and merges those that overlap. While too many remain, it compares ever shorter prefixes of their places.
CREATE OR REPLACE FUNCTION {schema}.merge_spans_v1(p_spans {schema}.span_v1[]) RETURNS {schema}.span_v1[]
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    s {schema}.span_v1;
    v_last {schema}.span_v1;
    v_merged {schema}.span_v1[];
    v_bytes integer;
    v_gaps integer;
BEGIN
    FOREACH v_bytes IN ARRAY '{25,8,7,6,1}'::integer[] LOOP
        v_merged := '{}';
        v_last := NULL;
        v_gaps := 0;
        FOR s IN SELECT * FROM unnest(p_spans) ORDER BY kind, low LOOP
            CONTINUE WHEN s.kind = v_last.kind AND s.high <= v_last.high;
            IF s.kind = v_last.kind AND substr(s.low, 1, v_bytes) <= v_last.high THEN
                v_last.high := s.high;
                v_merged[cardinality(v_merged)] := v_last;
            ELSE
                v_gaps := v_gaps + (s.kind IS NOT DISTINCT FROM v_last.kind)::integer;
                v_last := s;
                v_merged := array_append(v_merged, s);
            END IF;
        END LOOP;
        EXIT WHEN v_gaps < {schema}.max_spans_v1();
        p_spans := v_merged;
    END LOOP;
    RETURN v_merged;
END $$;

CREATE OR REPLACE FUNCTION {schema}.open_spans_v1(p_kinds bytea[], p_low bytea) RETURNS {schema}.span_v1[]
LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    RETURN ARRAY(SELECT (kind, p_low, decode('ffff', 'hex'))::{schema}.span_v1 FROM unnest(p_kinds) kind ORDER BY kind);
END $$;

-- Narrows spans to start at a ready, unpaused job and to stay within one priority, and drops the empty ones.
CREATE OR REPLACE FUNCTION {schema}.narrow_spans_v1(p_scope bytea, p_spans {schema}.span_v1[])
RETURNS {schema}.span_v1[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    s {schema}.span_v1;
    v_spans {schema}.span_v1[] := '{}';
    v_job record;
    v_end bytea;
    v_splits_left integer := 32;
    v_skips_scopes boolean := p_scope IS NULL AND EXISTS (SELECT FROM {schema}.pause WHERE scope <> '');
BEGIN
    FOREACH s IN ARRAY p_spans LOOP
        v_end := '';
        WHILE v_end < s.high LOOP
            IF v_skips_scopes THEN
                s.low := ({schema}.unpaused_candidates_v2(ARRAY[s.kind], v_end, 1, 0, ARRAY[s]))[1];
            END IF;
            SELECT * INTO v_job FROM {schema}.span_jobs_v1(p_scope, s.kind, s.low, s.high, v_end, 1, 0);
            EXIT WHEN NOT FOUND;
            IF v_job.requeued AND v_splits_left > 0 THEN  -- dead entries usually follow it
                v_splits_left := v_splits_left - 1;
                v_end := v_job.place;
            ELSE
                v_end := least(s.high, {schema}.priority_end_v1(v_job.place));
            END IF;
            v_spans := array_append(v_spans, (s.kind, v_job.place, v_end)::{schema}.span_v1);
            EXIT WHEN v_end < v_job.place;  -- a corrupt place
        END LOOP;
    END LOOP;
    RETURN v_spans;
END $$;

-- Parses the result of advance_bound_v2, which starts with "2", or that of advance_bound_v1.
CREATE OR REPLACE FUNCTION {schema}.parse_bound_v1(p_bound bytea) RETURNS {schema}.scan_bound_v2
LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
    v_text CONSTANT text := convert_from(p_bound, 'UTF8');
    b {schema}.scan_bound_v2;
BEGIN
    IF starts_with(v_text, '2') THEN
        RETURN substr(v_text, 2)::{schema}.scan_bound_v2;
    END IF;
    b := (left(v_text, -1) || ',)')::{schema}.scan_bound_v2;
    b.spans := {schema}.open_spans_v1(b.kinds, b.after);
    RETURN b;
END $$;

-- Returns the bound lowered by later arrivals, or NULL if it can no longer be used. Requires the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.lower_bound_v2(b {schema}.scan_bound_v2) RETURNS {schema}.scan_bound_v2
LANGUAGE plpgsql STABLE SET stats_fetch_consistency = none AS $$
DECLARE
    v_kept_from bigint;
    s {schema}.span_v1;
    v_near {schema}.span_v1;
    v_added {schema}.span_v1[];
    v_spans {schema}.span_v1[];
    v_not_before bigint;
BEGIN
    IF b.server_start IS DISTINCT FROM date_part('epoch', pg_postmaster_start_time())
        OR b.stats_reset IS DISTINCT FROM date_part('epoch', pg_stat_get_bgwriter_stat_reset_time())
    THEN
        RETURN NULL;
    END IF;
    IF b.pauses IS NOT NULL THEN
        IF b.pauses IS DISTINCT FROM {schema}.pauses_digest_v1() THEN
            RETURN NULL;
        END IF;
    END IF;
    SELECT greatest(max(xid), b.next_xid - 1) - {schema}.kept_arrivals_v1(), min(not_before),
        array_agg((
            kind, substr(place, 1, 25), coalesce(nullif(substr(place, 26), ''), decode('ffff', 'hex'))
        )::{schema}.span_v1) FILTER (
            WHERE place IS NOT NULL AND scope = coalesce(b.scope, scope) AND width_bucket(kind, b.kind_bounds) % 2 = 1
        )
    INTO v_kept_from, v_not_before, v_spans
    FROM (
        SELECT * FROM {schema}.arrival WHERE xid >= b.next_xid
        UNION ALL SELECT * FROM {schema}.arrival WHERE xid = ANY (b.running_xids)
    ) unseen;
    IF least(b.next_xid, b.running_xids[1]) < v_kept_from THEN
        IF b.next_xid < v_kept_from OR EXISTS (
            SELECT FROM unnest(b.running_xids) xid
            WHERE xid < v_kept_from AND pg_visible_in_snapshot(xid::text::xid8, pg_current_snapshot())
        ) THEN
            RETURN NULL;
        END IF;
    END IF;
    FOREACH s IN ARRAY coalesce(v_spans, '{}') LOOP
        -- Most arrivals lie within the same span as the previous one, or within another that the bound has.
        CONTINUE WHEN s.kind = v_near.kind AND s.low >= v_near.low AND s.high <= v_near.high;
        v_near := b.spans[width_bucket(s, b.spans)];
        CONTINUE WHEN s.kind = v_near.kind AND s.high <= v_near.high;
        v_near := s;
        v_added := array_append(v_added, s);
        b.after := least(b.after, substr(s.low, 1, 24));  -- a prefix sorts before the place
        IF s.kind <> ALL (b.kinds) THEN
            b.kinds := b.kinds || s.kind;
        END IF;
    END LOOP;
    IF v_added IS NOT NULL THEN
        b.spans := b.spans || v_added;
        IF cardinality(b.spans) > 1 THEN
            b.spans := {schema}.merge_spans_v1(b.spans);
        END IF;
    END IF;
    b.not_before := least(b.not_before, v_not_before);
    RETURN b;
END $$;

CREATE OR REPLACE FUNCTION {schema}.buffers_read_v1() RETURNS bigint LANGUAGE sql AS $$
    SELECT pg_stat_get_xact_blocks_fetched('{schema}.job'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_ready'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_ready_in_scope'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_delayed'::regclass)
$$;

-- Returns the bound of a lease filter. The search starts at the previous bound, if there is one. Otherwise it starts at
-- the head, and returns NULL if that reads fewer than p_min_buffers.
-- The caller's transaction must not have written, because a rollback would put jobs back ahead of the bound.
CREATE OR REPLACE FUNCTION {schema}.advance_bound_v2(
    p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer
) RETURNS bytea LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off SET extra_float_digits = 1 SET stats_fetch_consistency = none AS $$
DECLARE
    b {schema}.scan_bound_v2 := {schema}.lower_bound_v2({schema}.parse_bound_v1(p_previous));
    v_buffers bigint := {schema}.buffers_read_v1();
    v_snapshot pg_snapshot := pg_current_snapshot();
BEGIN
    IF b.kinds IS NULL THEN
        IF EXISTS (SELECT FROM {schema}.upgrade_wait) THEN
            PERFORM {schema}.update_upgrade_wait_v1();  -- only a later snapshot is sure to see their jobs
            RETURN NULL;
        END IF;
        b.kinds := {schema}.ready_kinds_v1(p_scope, '');
        b.spans := {schema}.open_spans_v1(b.kinds, '');
        b.not_before := 0;
    END IF;
    b.scope := p_scope;
    b.kind_bounds := p_kind_bounds;
    b.server_start := date_part('epoch', pg_postmaster_start_time());
    b.stats_reset := date_part('epoch', pg_stat_get_bgwriter_stat_reset_time());
    b.pauses := {schema}.pauses_digest_v1();
    -- Not the snapshot's xmax: after a crash, the ids above the last durable commit are used again.
    b.next_xid := coalesce((
        SELECT xid + 1 FROM {schema}.arrival WHERE xid < pg_snapshot_xmax(v_snapshot)::text::bigint
        ORDER BY xid DESC LIMIT 1
    ), 0);
    b.running_xids := ARRAY(SELECT pg_snapshot_xip(v_snapshot)::text::bigint);
    b.not_before := (
        SELECT not_before FROM {schema}.job WHERE NOT ready AND not_before >= b.not_before ORDER BY not_before LIMIT 1
    );
    b.kinds := ARRAY(
        SELECT kind FROM unnest({schema}.unpaused_v1(p_scope, b.kinds)) kind
        WHERE width_bucket(kind, p_kind_bounds) % 2 = 1
    );
    b.spans := {schema}.narrow_spans_v1(
        p_scope, ARRAY(SELECT unnest(spans) FROM {schema}.spans_by_kind_v1(b.spans, b.kinds) ORDER BY 1)
    );
    SELECT coalesce(array_agg(DISTINCT kind), '{}'), substr((min(ARRAY[low]))[1], 1, 24) INTO b.kinds, b.after
    FROM unnest(b.spans);
    IF p_previous IS NULL AND {schema}.buffers_read_v1() - v_buffers < p_min_buffers THEN
        RETURN NULL;
    END IF;
    RETURN convert_to('2' || b::text, 'UTF8');
END $$;

-- For the releases before schema 4. Their bounds have no spans, so that a standby at schema 3 can still parse them.
CREATE OR REPLACE FUNCTION {schema}.advance_bound_v1(
    p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer
) RETURNS bytea LANGUAGE sql STABLE SET extra_float_digits = 1 AS $$
    SELECT convert_to(
        (scope, kind_bounds, server_start, stats_reset, pauses, next_xid, running_xids, kinds, after, not_before)::text,
        'UTF8'
    ) FROM {schema}.parse_bound_v1({schema}.advance_bound_v2($1, $2, $3, $4)) WHERE kinds IS NOT NULL
$$;

-- For the calls that are running during the upgrade to schema 4, which then start at the head.
CREATE OR REPLACE FUNCTION {schema}.lower_bound_v1(b {schema}.scan_bound_v1) RETURNS {schema}.scan_bound_v1
LANGUAGE sql STABLE RETURN NULL::{schema}.scan_bound_v1;
