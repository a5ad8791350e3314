-- Leases jobs by stamping their rows. Of the LEASE transition, SQL repeats only eligibility and the deadline.
-- Claims start at a scan bound, and record the arrival of the jobs that they find due. Under fairness, or if the
-- claim would reach a job that a limit covers and may admit, scheduler.sql chooses the jobs.
-- The rare branches are in claim_branches.sql.

-- A last row with an empty id asks the client to call again. This bounds how long a call holds the scheduler lock, and
-- commits its work on the lanes, which a timeout would undo.
CREATE OR REPLACE FUNCTION {schema}.unfinished_claim_v1() RETURNS {schema}.claimed_v1 LANGUAGE sql STABLE
RETURN json_populate_record(NULL::{schema}.claimed_v1, '{"id": ""}');

-- Leases up to p_n jobs and returns their rows, in order only if scheduled. A call that was already applied returns
-- those of its jobs that still have that lease. For the settings, see write_v1.
CREATE OR REPLACE FUNCTION {schema}.claim_v2(
    p_n bigint,
    p_call bytea,
    p_version bigint,
    p_now bigint,
    p_checks_clock boolean,
    p_scope bytea,
    p_kinds bytea[],  -- distinct, and not matched by a prefix
    p_prefixes bytea[],  -- none starts with another
    p_max_bytes bigint,
    p_worker bytea,
    p_ttl bigint,
    p_after bytea,  -- a scan bound; or a place to try first, which clients of schema 2 send; or empty
    p_due_after bigint,  -- ignored with a scan bound
    p_filter bytea,  -- identifies the kind filter if scopes take turns, and is NULL otherwise
    p_continues boolean,  -- the batch already has jobs, so even the first one must fit in p_max_bytes
    p_prefetch {schema}.prefetch_v1 = NULL,
    p_is_limited boolean = false  -- set when it calls itself, having found that it would reach a limited job
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    v_is_repeat boolean;
    v_has_due boolean;
    v_has_pauses boolean;
    v_skips_scopes boolean := false;
    v_exact_kinds bytea[] := p_kinds;
    -- A long filter is sorted. It is applied to the kinds that have ready jobs, and its bound may include other kinds.
    v_is_long boolean := cardinality(p_kinds) + cardinality(p_prefixes) > 64;
    v_ready_kinds bytea[];
    v_stored {schema}.scan_bound_v2;
    v_bound {schema}.scan_bound_v2;  -- v_stored, lowered by later arrivals
    v_after bytea := p_after;
    v_last bytea;
    v_prefix bytea;
    v_rows tid[];
    v_count bigint;
    v_floor bigint;
    v_changes_kept bigint;
    v_limited_kinds bytea[];
    v_is_scheduled boolean := p_filter IS NOT NULL OR p_continues OR p_is_limited;
    v_may_be_limited boolean := false;  -- the filter matches a limited kind, but the scheduler may not be needed
    v_limited bytea[];  -- those kinds, once they have left p_kinds
    v_limited_from bytea;
    v_has_lanes boolean;
    v_dead_reads bigint;
    v_prefetches boolean := p_prefetch.jobs IS NOT NULL AND NOT v_is_scheduled;
    v_prefetched_kinds bytea[];
    v_has_limits boolean;
BEGIN
    IF p_n = 0 AND NOT v_prefetches THEN
        RETURN;
    END IF;
    -- Waits for an earlier attempt. Inserting the receipt first would also do, but an idle poll must not write.
    PERFORM pg_advisory_xact_lock(p_version);
    -- A call that was delayed or sent again must not grant a lease that is already partly over.
    IF p_checks_clock AND p_now - {schema}.clock_v1() NOT BETWEEN -250000 AND 5000000 THEN
        p_now := {schema}.clock_v1();
    END IF;
    -- Enabling the feed and raising the floor lock `job` to wait for running writes, so lock it before reading them.
    LOCK TABLE {schema}.job IN ROW EXCLUSIVE MODE;
    IF length(p_after) > 25 THEN
        v_stored := {schema}.parse_bound_v1(p_after);
        v_after := '';
    END IF;
    IF v_is_scheduled THEN
        p_due_after := NULL;  -- due jobs are sought under the lock
    ELSIF v_stored.kinds IS NOT NULL THEN
        v_bound := {schema}.lower_bound_v2(v_stored);
        p_due_after := CASE WHEN v_bound.kinds IS NULL THEN 0 ELSE v_bound.not_before END;
    END IF;
    SELECT generation_floor, changes_kept, limited_kinds, EXISTS (SELECT FROM {schema}.receipt WHERE call = p_call),
        (
            SELECT true FROM {schema}.job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        ),
        EXISTS (SELECT FROM {schema}.pause), limited_kinds IS NOT NULL OR bounds_backlog
    INTO v_floor, v_changes_kept, v_limited_kinds, v_is_repeat, v_has_due, v_has_pauses, v_has_limits
    FROM {schema}.meta;

    IF v_is_repeat THEN
        RETURN QUERY SELECT * FROM {schema}.repeat_claim_v1(p_call, p_version);
        RETURN;
    END IF;
    IF v_has_pauses THEN
        IF {schema}.end_pauses_v1(p_now) THEN  -- the bound has left out their jobs
            v_bound := NULL;
            p_due_after := 0;
        END IF;
    END IF;
    IF v_limited_kinds IS NOT NULL AND NOT v_is_scheduled THEN
        v_may_be_limited := EXISTS (
            SELECT FROM unnest(p_kinds || p_prefixes) kind WHERE width_bucket(kind, v_limited_kinds) % 2 = 1
            UNION ALL
            SELECT FROM unnest(p_prefixes) prefix, unnest(v_limited_kinds) bound
            WHERE position(prefix IN bound) = 1 AND width_bucket(bound, v_limited_kinds) % 2 = 1
        );
    END IF;
    -- If two calls marked due jobs at once, one could lease a job of an ordered key ahead of the other's.
    IF v_is_scheduled OR (v_has_due AND v_limited_kinds IS NOT NULL) THEN
        IF NOT {schema}.lock_or_yield_v1() THEN
            RETURN NEXT {schema}.unfinished_claim_v1();
            RETURN;
        END IF;
        IF p_checks_clock THEN  -- the wait must not count as part of a rate window
            p_now := greatest(p_now, {schema}.clock_v1());
        END IF;
        v_bound := {schema}.lower_bound_v2(v_stored);
        p_due_after := CASE WHEN v_bound.kinds IS NULL THEN 0 ELSE v_bound.not_before END;
        v_has_due := (
            SELECT true FROM {schema}.job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        );
    END IF;
    IF v_has_due THEN
        SELECT least(v_after, after), jobs INTO v_after, v_count
        FROM {schema}.mark_due_v1(p_due_after, p_now, v_limited_kinds);
    END IF;
    IF v_is_scheduled AND v_limited_kinds IS NOT NULL THEN
        v_dead_reads := {schema}.dead_lane_reads_v1();
    END IF;
    -- The lanes are updated before the kinds are listed, so that the list includes the kinds of all lanes.
    -- A lease of several claims updates them before it holds jobs, because it then ends at a claim that finds none.
    v_has_lanes := v_is_scheduled AND v_limited_kinds IS NOT NULL
        AND (p_filter IS NOT NULL OR p_n > {schema}.max_scheduled_v1() OR {schema}.needs_lanes_v1());
    IF (v_has_lanes AND NOT {schema}.update_lanes_v1(p_now))
        OR (v_count = 10000 AND v_limited_kinds IS NOT NULL AND (v_is_scheduled OR v_may_be_limited))
    THEN
        RETURN NEXT {schema}.unfinished_claim_v1();
        RETURN;
    END IF;

    IF v_bound.kinds IS NOT NULL AND (v_has_due OR v_has_lanes) THEN
        v_bound := {schema}.lower_bound_v2(v_stored);
    END IF;
    IF v_bound.kinds IS NOT NULL THEN
        p_kinds := v_bound.kinds;
        v_after := v_bound.after;
    ELSIF v_is_long THEN
        p_kinds := {schema}.ready_kinds_v1(p_scope, '');
    ELSE
        FOREACH v_prefix IN ARRAY p_prefixes LOOP
            p_kinds := p_kinds || {schema}.ready_kinds_v1(p_scope, v_prefix);
        END LOOP;
    END IF;
    IF v_is_long THEN
        v_ready_kinds := p_kinds;
        SELECT * INTO p_kinds, v_rows FROM {schema}.apply_long_filter_v1(
            p_scope, v_exact_kinds, p_prefixes, v_ready_kinds, v_bound.spans, v_after, p_n, p_max_bytes, p_now,
            NOT (v_is_scheduled OR v_may_be_limited OR v_has_pauses OR v_prefetches)
        );
    END IF;
    IF v_has_pauses THEN
        p_kinds := {schema}.unpaused_v1(p_scope, p_kinds);
        v_skips_scopes := p_scope IS NULL AND EXISTS (SELECT FROM {schema}.pause WHERE scope <> '');
    END IF;

    IF v_is_scheduled THEN
        RETURN QUERY SELECT * FROM {schema}.schedule_v2(
            p_n, p_call, p_version, p_now, p_scope, p_kinds, p_max_bytes, p_worker, p_ttl, p_filter, p_continues,
            v_has_pauses, v_bound, v_has_lanes OR v_limited_kinds IS NULL
        );
        IF v_dead_reads IS NOT NULL THEN
            PERFORM {schema}.count_dead_reads_v1({schema}.dead_lane_reads_v1() - v_dead_reads);
        END IF;
        RETURN;
    END IF;

    v_prefetched_kinds := p_kinds;
    IF v_prefetches AND v_has_limits THEN
        v_prefetched_kinds := {schema}.unlimited_kinds_v1(p_scope, p_kinds, p_now, v_skips_scopes, v_bound.spans);
        v_prefetches := v_prefetched_kinds IS NOT NULL;
    END IF;
    IF v_may_be_limited THEN
        SELECT coalesce(array_agg(kind) FILTER (WHERE width_bucket(kind, v_limited_kinds) % 2 = 1), '{}'),
            coalesce(array_agg(kind) FILTER (WHERE width_bucket(kind, v_limited_kinds) % 2 = 0), '{}')
        INTO v_limited, p_kinds FROM unnest(p_kinds) kind;
        v_limited_from := {schema}.limited_from_v1(p_scope, v_limited, p_kinds, v_bound, p_n, p_now, v_has_pauses);
        p_is_limited := (v_limited_from = '') IS TRUE;
    END IF;
    IF cardinality(p_kinds) = 0 AND NOT p_is_limited THEN
        RETURN;
    END IF;

    v_last := coalesce(v_bound.spans[1].high, decode('ffff', 'hex'));
    -- One span needs no merge. A job that exceeds its share of p_max_bytes yields NULL, for lock_ready_v2 to decide.
    IF p_n = 0 OR p_is_limited THEN
        v_rows := '{}';
    ELSIF cardinality(p_kinds) = 1 AND v_bound.spans[2] IS NULL AND p_scope IS NOT NULL THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM {schema}.job
            WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND NOT grouped AND place > v_after AND place <= v_last
                AND NOT EXISTS (  -- jobs with groups must be merged in
                    SELECT FROM {schema}.job
                    WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND grouped AND place > v_after AND place <= v_last
                    ORDER BY place DESC OFFSET 0
                )
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    ELSIF cardinality(p_kinds) = 1 AND v_bound.spans[2] IS NULL AND NOT v_skips_scopes THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM {schema}.job
            WHERE ready AND state = 0 AND kind = p_kinds[1] AND place > v_after AND place <= v_last
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    END IF;
    IF p_n > 0 AND NOT p_is_limited AND (v_rows[1] IS NULL OR array_position(v_rows, NULL) > 0) THEN
        v_rows := {schema}.lock_ready_v2(
            p_scope, p_kinds, v_after, p_n, p_max_bytes, p_now, v_skips_scopes, v_bound.spans
        );
        IF cardinality(v_rows) = 0 AND v_after <> '' AND v_bound.kinds IS NULL THEN
            v_rows := {schema}.lock_ready_v1(p_scope, p_kinds, '', p_n, p_max_bytes, p_now, v_skips_scopes);
        END IF;
    END IF;
    IF v_prefetches AND NOT p_is_limited AND cardinality(v_rows) = p_n THEN
        v_rows := v_rows || {schema}.lock_plain_v1(
            p_scope, v_prefetched_kinds, coalesce((SELECT place FROM {schema}.job WHERE ctid = v_rows[p_n]), v_after),
            p_now, v_skips_scopes, p_prefetch, v_bound.spans
        );
    END IF;
    v_count := cardinality(v_rows);
    IF v_limited_from > '' THEN  -- others may have taken the jobs that preceded it
        p_is_limited := p_n > (
            SELECT count(*) FILTER (WHERE place < v_limited_from) FROM {schema}.job WHERE ctid = ANY (v_rows)
        );
    END IF;
    IF v_count = 0 OR p_is_limited THEN
        IF p_is_limited OR {schema}.has_news_v1(
            p_scope, v_exact_kinds, p_prefixes, v_stored, v_bound, v_ready_kinds, p_kinds || v_limited
        ) THEN
            RETURN QUERY SELECT * FROM {schema}.claim_v2(
                p_n, p_call, p_version, p_now, p_checks_clock, p_scope, v_exact_kinds, p_prefixes, p_max_bytes,
                p_worker, p_ttl, p_after, coalesce(p_due_after, 0), p_filter, p_continues, p_prefetch, p_is_limited
            );
        END IF;
        RETURN;
    END IF;

    INSERT INTO {schema}.receipt VALUES (p_call, v_count);
    IF cardinality(p_kinds) = 1 AND p_scope IS NOT NULL THEN
        INSERT INTO {schema}.count_delta
        VALUES (p_scope, p_kinds[1], 0, -v_count, p_now), (p_scope, p_kinds[1], 1, v_count, p_now);
    ELSE
        INSERT INTO {schema}.count_delta
        SELECT scope, kind, unnest('{0,1}'::smallint[]), unnest(ARRAY[-count(*), count(*)]), p_now
        FROM (SELECT scope, kind FROM {schema}.job WHERE ctid = ANY (v_rows) OFFSET 0) locked GROUP BY scope, kind;
    END IF;
    IF v_changes_kept > 0 THEN
        INSERT INTO {schema}.change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, 1, greatest(p_now, moved_at), 'leased' FROM {schema}.job
        WHERE ctid = ANY (v_rows) ORDER BY place;
    END IF;
    RETURN QUERY UPDATE {schema}.job SET
        version = p_version, claim = p_version, state = 1, ready = false, requeued = false, not_before = NULL,
        expires_at = NULL, moved_at = greatest(p_now, moved_at),
        deadline = least(greatest(p_now, moved_at), 9223372036854775807 - p_ttl) + p_ttl,
        stamp_worker = p_worker, stamp_ttl = p_ttl, stamp_floor = v_floor
    WHERE ctid = ANY (v_rows)
    RETURNING id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor;
END $$;

-- For the releases before schema 4.
CREATE OR REPLACE FUNCTION {schema}.claim_v1(
    p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_scope bytea, p_kinds bytea[],
    p_prefixes bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_after bytea, p_due_after bigint,
    p_filter bytea, p_continues boolean
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql AS $$
BEGIN
    RETURN QUERY SELECT * FROM {schema}.claim_v2($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
END $$;
