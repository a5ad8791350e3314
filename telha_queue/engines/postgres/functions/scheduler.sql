-- Leasing under limits and fairness. These functions require the scheduler lock and the settings of claim_v2.
-- substr(place, 10) is a job's id. "Ready" refers to the column, which ignores pauses and limits.
--
-- The search finds the first job that passes every other rule, and only that job is checked against its budgets, in
-- cost_budgets.sql.
--
-- It takes the first ready jobs, the *front*, for as long as they may be leased, starting with a batch (batches.sql).
-- Only then does it search the lanes. That search costs more, because it rewrites rows for each job.

CREATE OR REPLACE FUNCTION {schema}.is_due_v1(p_not_before bigint, p_expires_at bigint, p_moved_at bigint, p_now bigint)
RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN (p_not_before > p_now OR p_expires_at <= greatest(p_now, p_moved_at)) IS NOT TRUE;

-- An entry of skipped_keys is the hash of a limit's name and a key. The hash of a kind follows if it skips only that.
CREATE OR REPLACE FUNCTION {schema}.is_skipped_v1(s {schema}.search_v1, p_name bytea, p_key bytea, p_kind bytea)
RETURNS boolean LANGUAGE sql IMMUTABLE RETURN cardinality(s.skipped_keys) > 0
    AND s.skipped_keys && ARRAY[sha256(p_name) || p_key, sha256(p_name) || p_key || sha256(p_kind)];

-- Whether a ready job may be leased.
CREATE OR REPLACE FUNCTION {schema}.is_eligible_v1(s {schema}.search_v1, j {schema}.job) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN {schema}.is_due_v1(j.not_before, j.expires_at, j.moved_at, s.now)
        AND j.place <> ALL (s.skipped_places) AND NOT {schema}.is_paused_v1(j.scope, j.kind)
        AND NOT EXISTS (
            SELECT FROM unnest(s.limits) l, {schema}.limit_key_v1(l.per, j.scope, j.kind, j.job_group) key,
                {schema}.key_usage_v1(l, key, s.now) u
            WHERE {schema}.limit_matches_v1(l, j.scope, j.kind, j.grouped)
                AND (u.running >= l.running OR u.full_until IS NOT NULL OR u.holder <> j.place
                    OR {schema}.is_skipped_v1(s, l.name, key, j.kind))
        );
END $$;

-- Checks the limits that treat all jobs alike in a kind (level 0), in a scope and kind (1), or in a lane (2). Unless
-- `is_open`, the only job there that may be leased is the one at `only_place`, if any. `closed_until` is set if
-- none may be leased before that time or the next write to the key. count_admitted_v1 and full_until_v1 apply the same
-- rules to many keys at once.
CREATE OR REPLACE FUNCTION {schema}.check_limits_v1(
    s {schema}.search_v1, p_level integer, p_scope bytea, p_kind bytea, p_group bytea,
    OUT is_open boolean, OUT only_place bytea, OUT closed_until bigint
) LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    l {schema}.job_limit;
    u {schema}.usage_v1;
    v_key bytea;
    v_holder {schema}.job;
    v_waste bigint;
BEGIN
    is_open := false;
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN p_level <> {schema}.level_of_v1(l.per, l.scope)
            OR NOT {schema}.limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        v_key := {schema}.limit_key_v1(l.per, p_scope, p_kind, p_group);
        v_waste := {schema}.count_waste_v1();
        u := {schema}.key_usage_v1(l, v_key, s.now);
        IF l.running IS NOT NULL AND {schema}.needs_list_v1(v_waste) THEN
            PERFORM {schema}.rewrite_list_v1(l, v_key);
        END IF;
        closed_until := CASE WHEN u.running >= l.running THEN v_never ELSE u.full_until END;
        IF closed_until IS NOT NULL OR {schema}.is_skipped_v1(s, l.name, v_key, p_kind) THEN
            RETURN;
        ELSIF u.holder IS NOT NULL THEN
            SELECT * INTO v_holder FROM {schema}.job WHERE id = substr(u.holder, 10);
            IF NOT v_holder.ready OR v_holder.kind <> p_kind OR v_holder.scope <> p_scope THEN
                closed_until := v_never;
            ELSIF {schema}.is_eligible_v1(s, v_holder) THEN
                only_place := u.holder;
            END IF;
            RETURN;
        END IF;
    END LOOP;
    is_open := true;
END $$;

-- The ready jobs of a lane, in order from a place. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.lane_jobs_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint)
RETURNS TABLE (place bytea, is_due boolean) LANGUAGE sql STABLE AS $$
    (
        SELECT place, {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) FROM {schema}.job
        WHERE p_group = '' AND ready AND scope = p_scope AND kind = p_kind AND NOT grouped AND place >= p_from
        ORDER BY place
    ) UNION ALL (
        SELECT place, {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) FROM {schema}.job
        WHERE p_group <> '' AND grouped AND state = 0 AND scope || job_group = p_scope || p_group AND kind = p_kind
            AND ready::integer = 1 AND place >= p_from  -- a plain `ready` would also allow the index job_ready
        ORDER BY place
    )
$$;

-- Returns the place of the first job under an open scope_head that the limits of levels 1 and 2 allow.
CREATE OR REPLACE FUNCTION {schema}.search_lanes_v2(s {schema}.search_v1, p_row tid, p_head {schema}.scope_head_v2)
RETURNS bytea LANGUAGE plpgsql AS $$
DECLARE
    v_max_page CONSTANT integer := 2048;
    v_check record := {schema}.check_limits_v1(s, 1, p_head.scope, p_head.kind, '');
    v_after bytea := substr(p_head.place, 1, 24);  -- a prefix, so the first lane sorts after it
    v_lane record;
    v_job record;
    v_first_open bytea;
    v_corrected integer := 0;
    v_next_page_at integer := 16;
    v_page integer;
    v_best bytea;
BEGIN
    IF v_check.closed_until IS NOT NULL THEN
        UPDATE {schema}.scope_head_v2 SET closed_until = v_check.closed_until WHERE ctid = p_row;
        RETURN CASE WHEN clock_timestamp() > s.yields_at THEN ''::bytea END;
    END IF;
    IF NOT v_check.is_open OR (s.has_pauses AND {schema}.is_paused_v1(p_head.scope, p_head.kind)) THEN
        RETURN v_check.only_place;
    END IF;
    LOOP
        -- A page is no longer than the run of corrections before it, which bounds the cost of one with no full lane.
        IF v_corrected >= v_next_page_at AND cardinality(s.limits) > 0 THEN
            v_page := least(v_corrected, v_max_page);
            v_next_page_at := v_corrected + v_page;
            v_corrected := v_corrected + {schema}.close_next_lanes_v1(p_head, v_after, v_page, s.now);
        END IF;
        SELECT ctid, job_group, place INTO v_lane FROM {schema}.lane_v2
        WHERE closed_until IS NULL AND scope = p_head.scope AND epoch = p_head.epoch AND kind = p_head.kind
            AND place > v_after
        ORDER BY place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_lane.place >= v_best;
        IF v_corrected > 0 AND clock_timestamp() > s.yields_at THEN
            v_first_open := coalesce(v_first_open, v_lane.place);  -- the next call continues here
            v_best := '';
            EXIT;
        END IF;
        v_after := v_lane.place;
        SELECT * INTO v_job FROM {schema}.row_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
        LIMIT 1;
        IF NOT FOUND THEN
            PERFORM {schema}.delete_lane_row_v1(v_lane.ctid);
            v_corrected := v_corrected + 1;
            CONTINUE;
        ELSIF v_job.place > v_after THEN
            UPDATE {schema}.lane_v2 SET place = v_job.place WHERE ctid = v_lane.ctid;
            v_corrected := v_corrected + 1;
            CONTINUE;
        END IF;
        v_check := {schema}.check_limits_v1(s, 2, p_head.scope, p_head.kind, v_lane.job_group);
        IF v_check.closed_until IS NOT NULL THEN
            PERFORM {schema}.close_lane_v1(
                p_head.epoch, p_head.scope, p_head.kind, v_lane.job_group, v_check.closed_until
            );
            v_corrected := v_corrected + 1;
            CONTINUE;
        END IF;
        v_first_open := coalesce(v_first_open, v_after);
        IF v_check.is_open AND (NOT v_job.is_due OR v_job.place = ANY (s.skipped_places)) THEN
            SELECT * INTO v_job FROM {schema}.lane_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
            WHERE is_due AND place <> ALL (s.skipped_places) LIMIT 1;
        END IF;
        v_best := least(v_best, CASE WHEN v_check.is_open THEN v_job.place ELSE v_check.only_place END);
        EXIT WHEN v_best <= v_after;
    END LOOP;
    IF v_first_open IS NULL THEN
        DELETE FROM {schema}.scope_head_v2 WHERE ctid = p_row;
    ELSIF v_first_open > p_head.place THEN
        UPDATE {schema}.scope_head_v2 SET place = v_first_open WHERE ctid = p_row;
    END IF;
    RETURN CASE WHEN v_corrected > 0 AND clock_timestamp() > s.yields_at THEN '' ELSE v_best END;
END $$;

-- Returns the place of the first job that may be leased, among kinds with and without limits.
CREATE OR REPLACE FUNCTION {schema}.first_eligible_v2(
    s {schema}.search_v1, p_scope bytea, p_limited bytea[], p_free bytea[], p_bound {schema}.scan_bound_v2,
    p_epoch bigint, p_are_open boolean = false  -- whether the caller has just found all of p_limited open at level 0
) RETURNS bytea LANGUAGE plpgsql AS $$
DECLARE
    v_best bytea;
    v_kind bytea;
    v_after bytea := '';
    v_check record;
    v_head record;
BEGIN
    IF s.has_pauses THEN
        p_free := {schema}.unpaused_v1(p_scope, p_free);
    END IF;
    WHILE cardinality(p_free) > 0 LOOP
        v_best := ({schema}.front_v1(p_scope, p_free, p_bound, v_after, 1, s.now, s.has_pauses))[1];
        EXIT WHEN v_best IS NULL OR v_best <> ALL (s.skipped_places);
        v_after := v_best;
    END LOOP;
    FOREACH v_kind IN ARRAY p_limited LOOP
        IF NOT p_are_open THEN
            v_check := {schema}.check_limits_v1(s, 0, p_scope, v_kind, '');
            v_best := least(v_best, v_check.only_place);
            CONTINUE WHEN NOT v_check.is_open;
        END IF;
        v_after := '';
        LOOP
            IF p_scope IS NULL THEN
                SELECT ctid, h, place, closed_until INTO v_head FROM {schema}.scope_head_v2 h
                WHERE closed_until IS NULL AND epoch = p_epoch AND kind = v_kind AND place > v_after
                ORDER BY place LIMIT 1;
            ELSE
                SELECT ctid, h, place, closed_until INTO v_head FROM {schema}.scope_head_v2 h
                WHERE scope = p_scope AND epoch = p_epoch AND kind = v_kind;
            END IF;
            EXIT WHEN NOT FOUND OR v_head.closed_until IS NOT NULL OR v_head.place >= v_best;
            v_after := v_head.place;
            v_best := least(v_best, {schema}.search_lanes_v2(s, v_head.ctid, v_head.h));
            EXIT WHEN p_scope IS NOT NULL OR v_best <= v_after;
        END LOOP;
    END LOOP;
    RETURN v_best;
END $$;

-- Returns the first scope from p_from on that has a ready job of these kinds, at one index probe per scope and kind.
CREATE OR REPLACE FUNCTION {schema}.next_ready_scope_v2(p_from bytea, p_before bytea, p_kinds bytea[], p_after bytea)
RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_sample CONSTANT integer := 1000;
    v_sample_after CONSTANT integer := 32;
    v_kind bytea := '';
    v_misses integer := 0;
    v_few record;
BEGIN
    LOOP
        SELECT scope, kind INTO p_from, v_kind FROM {schema}.job
        WHERE ready AND (scope, kind) > (p_from, v_kind) AND place > p_after ORDER BY scope, kind LIMIT 1;
        IF NOT FOUND OR p_from >= p_before OR v_kind = ANY (p_kinds) THEN
            RETURN p_from;
        END IF;
        v_misses := v_misses + 1;
        IF v_misses = v_sample_after THEN  -- the kinds are rare, so reading all their jobs may be quicker
            SELECT count(*) AS jobs, min(ARRAY[scope]) FILTER (WHERE scope >= p_from) AS first INTO v_few FROM (
                SELECT j.scope FROM unnest(p_kinds) k (kind), LATERAL (
                    SELECT scope FROM {schema}.job
                    WHERE ready AND state = 0 AND kind = k.kind AND place > p_after ORDER BY place
                ) j LIMIT v_sample
            ) sample;
            IF v_few.jobs < v_sample THEN
                RETURN v_few.first[1];
            END IF;
        END IF;
    END LOOP;
END $$;

-- Like first_eligible_v2, in the first scope from p_from on that has such a job.
CREATE OR REPLACE FUNCTION {schema}.first_in_turn_v2(
    s {schema}.search_v1, p_from bytea, p_limited bytea[], p_free bytea[], p_bound {schema}.scan_bound_v2,
    p_epoch bigint
) RETURNS bytea LANGUAGE plpgsql AS $$
DECLARE
    v_are_open boolean := true;
    v_scope bytea;
    v_place bytea;
    v_kind bytea;
    v_check record;
BEGIN
    LOOP
        v_scope := NULL;
        FOREACH v_kind IN ARRAY p_limited LOOP
            v_check := {schema}.check_limits_v1(s, 0, NULL, v_kind, '');
            v_are_open := v_are_open AND v_check.is_open;
            IF v_check.is_open THEN
                v_scope := least(v_scope, (
                    SELECT scope FROM {schema}.scope_head_v2
                    WHERE closed_until IS NULL AND epoch = p_epoch AND kind = v_kind AND scope >= p_from
                    ORDER BY scope, place LIMIT 1
                ));
            ELSIF v_check.only_place IS NOT NULL THEN
                v_scope := least(v_scope, (
                    SELECT CASE WHEN scope >= p_from THEN scope END FROM {schema}.job
                    WHERE id = substr(v_check.only_place, 10)
                ));
            END IF;
        END LOOP;
        IF cardinality(p_free) > 0 THEN
            v_scope := least(
                v_scope, {schema}.next_ready_scope_v2(p_from, v_scope, p_free, coalesce(p_bound.after, ''))
            );
        END IF;
        EXIT WHEN v_scope IS NULL;
        v_place := {schema}.first_eligible_v2(s, v_scope, p_limited, p_free, p_bound, p_epoch, v_are_open);
        EXIT WHEN v_place IS NOT NULL;
        p_from := v_scope || decode('00', 'hex');
    END LOOP;
    RETURN v_place;
END $$;

-- Whether an earlier job with the same ordered key has arrived since the lanes were updated, or may have been passed
-- because the key was freed only since then.
CREATE OR REPLACE FUNCTION {schema}.would_overtake_v1(
    s {schema}.search_v1, p_scope bytea, p_kind bytea, p_group bytea, p_place bytea
) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
    l {schema}.job_limit;
    v_key bytea;
    v_has_arrived boolean;
    v_may_be_freed boolean;
BEGIN
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN NOT l.ordered OR NOT {schema}.limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        v_key := {schema}.limit_key_v1(l.per, p_scope, p_kind, p_group);
        PERFORM FROM {schema}.new_updates_v1(NULL) UNION ALL (SELECT FROM ONLY {schema}.lane_update ORDER BY scope)
        LIMIT 1;
        EXIT WHEN NOT FOUND;  -- usually nothing is pending, which that query finds sooner than the next
        SELECT bool_or(place < p_place), count(*) > 0 INTO v_has_arrived, v_may_be_freed
        FROM {schema}.pending_updates_v1(CASE WHEN l.per IN ('group', 'scope') THEN p_scope END)
        WHERE {schema}.limit_matches_v1(l, scope, kind, job_group <> '')
            AND {schema}.limit_key_v1(l.per, scope, kind, job_group) = v_key;
        IF v_has_arrived THEN
            RETURN true;
        END IF;
        CONTINUE WHEN NOT v_may_be_freed;
        PERFORM FROM (
            SELECT * FROM {schema}.lane_v2 WHERE l.per = 'group' AND scope = p_scope AND job_group = p_group
            UNION ALL SELECT * FROM {schema}.lane_v2 WHERE l.per <> 'group'
                AND scope BETWEEN {schema}.key_low_v1(l, v_key) AND {schema}.key_high_v1(l, v_key)
        ) other
        WHERE epoch = {schema}.lane_epoch_v1() AND place < p_place
            AND {schema}.limit_matches_v1(l, scope, kind, job_group <> '')
            AND {schema}.limit_key_v1(l.per, scope, kind, job_group) = v_key
            AND p_place > (SELECT j.place FROM {schema}.row_jobs_v1(scope, kind, job_group, other.place, 0) j LIMIT 1)
        LIMIT 1;
        IF FOUND THEN
            RETURN true;
        END IF;
    END LOOP;
    RETURN false;
END $$;

-- Whether the search has passed an earlier job of the same ordered group or scope, of one of p_kinds, for a `running`
-- limit that has since been freed. It checks each kind separately, so it can find a key full for only some of them.
CREATE OR REPLACE FUNCTION {schema}.has_passed_kind_v1(s {schema}.search_v1, p_place bytea, p_kinds bytea[])
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
    l {schema}.job_limit;
    x {schema}.candidate_v1;
    v_group bytea;
    v_kind bytea;
    v_earlier bytea;
BEGIN
    IF cardinality(p_kinds) < 2 OR cardinality(s.limits) < 2 THEN
        RETURN false;
    END IF;
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN NOT l.ordered OR l.per NOT IN ('group', 'scope');
        EXIT WHEN NOT EXISTS (SELECT FROM {schema}.pending_updates_v1(NULL));
        SELECT * INTO x FROM {schema}.candidate_at_v1(p_place);
        CONTINUE WHEN NOT {schema}.limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        v_group := CASE WHEN l.per = 'group' THEN x.job_group END;
        v_kind := decode('ff', 'hex');
        LOOP
            v_kind := {schema}.previous_lane_kind_v1(x.scope, v_group, v_kind);
            EXIT WHEN v_kind IS NULL;
            CONTINUE WHEN v_kind = x.kind OR v_kind <> ALL (p_kinds)
                OR NOT {schema}.limit_matches_v1(l, x.scope, v_kind, true);
            v_earlier := {schema}.first_waiting_v1(x.scope, v_kind, v_group, NULL, p_place, s.now, '{}');
            CONTINUE WHEN v_earlier IS NULL;
            PERFORM FROM {schema}.job j WHERE id = substr(v_earlier, 10) AND {schema}.is_eligible_v1(s, j) AND EXISTS (
                SELECT FROM {schema}.pending_updates_v1(NULL) u, unnest(s.limits) freed
                WHERE freed.running IS NOT NULL AND {schema}.limit_matches_v1(freed, j.scope, j.kind, j.grouped)
                    AND {schema}.limit_matches_v1(freed, u.scope, u.kind, u.job_group <> '')
                    AND {schema}.limit_key_v1(freed.per, u.scope, u.kind, u.job_group)
                        = {schema}.limit_key_v1(freed.per, j.scope, j.kind, j.job_group)
            );
            IF FOUND THEN
                RETURN true;
            END IF;
        END LOOP;
    END LOOP;
    RETURN false;
END $$;

-- Leases locked jobs, counts them against `running` and rate limits, and returns them in the same order.
CREATE OR REPLACE FUNCTION {schema}.grant_v1(
    s {schema}.search_v1, p_jobs {schema}.choice_v1[], p_version bigint, p_worker bytea, p_ttl bigint, p_floor bigint
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql AS $$
DECLARE
    l {schema}.job_limit;
BEGIN
    RETURN QUERY UPDATE {schema}.job j SET
        version = p_version, claim = p_version, state = 1, ready = false, requeued = false, not_before = NULL,
        expires_at = NULL, moved_at = c.at, deadline = {schema}.add_time_v1(c.at, p_ttl),
        stamp_worker = p_worker, stamp_ttl = p_ttl, stamp_floor = p_floor
    FROM unnest(p_jobs) c
    WHERE j.ctid = c.location  -- with the settings of schedule_v2, a nested loop, which keeps the order
    RETURNING j.id, j.version, j.scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor;
    FOREACH l IN ARRAY s.limits LOOP
        IF l.rate_count IS NOT NULL THEN
            PERFORM {schema}.record_start_v1(l.name, key, at) FROM {schema}.covered_v1(l, p_jobs);
        END IF;
        IF l.running IS NOT NULL THEN
            PERFORM {schema}.list_lease_v1(l, c.key, id) FROM {schema}.covered_v1(l, p_jobs) c
            WHERE (SELECT true FROM {schema}.list_end_v1(l.name, c.key));
        END IF;
    END LOOP;
END $$;

-- Whether a scope keeps the turn for another lease.
CREATE OR REPLACE FUNCTION {schema}.keeps_turn_v1(p_turn {schema}.turn) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM {schema}.weight WHERE scope = p_turn.scope AND weight > p_turn.used);
END $$;

-- Where the search for the next scope starts.
CREATE OR REPLACE FUNCTION {schema}.turn_from_v1(p_scope bytea, p_stays boolean) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN coalesce(p_scope || decode(CASE WHEN p_stays THEN '' ELSE '00' END, 'hex'), '');

-- The most jobs that one scheduled claim leases. Each leaves row versions that the next one must step over.
CREATE OR REPLACE FUNCTION {schema}.max_scheduled_v1() RETURNS integer LANGUAGE sql IMMUTABLE RETURN 128;

-- Leases a batch (see batches.sql), and then jobs one at a time, so that each counts against the next. Returns them in
-- that order. See claim_v2. p_filter is NULL unless the lease is fair.
CREATE OR REPLACE FUNCTION {schema}.schedule_v2(
    p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint,
    p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean,
    p_bound {schema}.scan_bound_v2,
    p_has_lanes boolean  -- whether the lanes are up to date; see needs_lanes_v1
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql SET enable_incremental_sort = off AS $$
DECLARE
    v_max_jobs CONSTANT integer := {schema}.max_scheduled_v1();
    -- The next claim knows nothing of this one's refusals, so a call that yields leases as two calls would. Tests that
    -- predict a call's jobs therefore set a longer time.
    v_max_time CONSTANT interval := coalesce(nullif(current_setting('telha.search_time', true), ''), '250ms');
    s {schema}.search_v1 := (p_now, clock_timestamp() + v_max_time, NULL, p_has_pauses, '{}'::bytea[], '{}'::bytea[]);
    l {schema}.job_limit;
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_meta {schema}.meta;
    v_limited bytea[] := '{}';
    v_free bytea[] := '{}';
    v_kind bytea;
    v_turn {schema}.turn;
    v_turn_row tid;
    v_stays boolean;
    v_front bytea[];  -- NULL once the lanes are searched instead
    v_full bytea[] := '{}';  -- the kinds that have left v_limited, because a limit admits none of their jobs
    v_place bytea;
    v_scopes bytea[];
    v_batch bytea[];
    v_used integer[];
    v_job {schema}.choice_v1;
    v_check record;
    v_leased {schema}.choice_v1[] := '{}';
    v_has_budgets boolean;
    v_opens_heads boolean;
    v_oversized bytea[] := '{}';  -- the places of oversized jobs that are locked
    v_skipped_flows bytea[] := '{}';  -- the scope and kind of each other job in skipped_places
    v_verdict {schema}.verdict_v1;
    v_spends {schema}.spend_v1[] := '{}';  -- see check_budgets_v1
    v_spend_keys bytea[] := '{}';
    b {schema}.budget_v1;
BEGIN
    PERFORM set_config('telha.lists_leases', 'on', true);  -- see lease_lists.sql
    SELECT * INTO v_meta FROM {schema}.meta;
    s.limits := ARRAY(SELECT spec FROM {schema}.lease_limits_v1() spec);
    IF cardinality(s.limits) > 0 THEN
        SELECT count(*) > 0, bool_or({schema}.level_of_v1(per, scope) = 1) INTO v_has_budgets, v_opens_heads
        FROM {schema}.limit_budget;
    END IF;
    FOREACH v_kind IN ARRAY p_kinds LOOP
        IF width_bucket(v_kind, v_meta.limited_kinds) % 2 = 1 THEN
            v_limited := v_limited || v_kind;
        ELSE
            v_free := v_free || v_kind;
        END IF;
    END LOOP;
    IF p_filter IS NOT NULL THEN
        -- A backward scan usually reaches the live version before the dead ones. With `=`, it would run forward.
        SELECT ctid, scope, used INTO v_turn_row, v_turn.scope, v_turn.used FROM {schema}.turn
        WHERE filter BETWEEN p_filter AND p_filter ORDER BY filter DESC LIMIT 1;
    ELSE
        v_front := {schema}.front_v1(p_scope, p_kinds, p_bound, '', least(p_n, v_max_jobs), p_now, p_has_pauses);
    END IF;

    IF p_n > 1 AND v_has_budgets IS NOT TRUE THEN
        v_batch := v_front;
        IF p_filter IS NOT NULL THEN
            v_stays := {schema}.keeps_turn_v1(v_turn);
            v_scopes := {schema}.scopes_in_turn_v1(
                {schema}.turn_from_v1(v_turn.scope, v_stays), least(p_n, v_max_jobs), v_limited, v_free,
                coalesce(p_bound.after, ''), v_epoch
            );
            IF v_scopes = '{}' THEN
                v_free := '{}';  -- so that an idle poll searches them only once
            ELSE
                SELECT * INTO v_batch, v_used FROM {schema}.fair_front_v1(
                    s, v_scopes, CASE WHEN v_stays AND v_scopes[1] = v_turn.scope THEN v_turn.used ELSE 0 END,
                    least(p_n, v_max_jobs), v_limited, v_free, p_bound, v_epoch
                );
            END IF;
        END IF;
    END IF;
    IF cardinality(v_batch) > 1 THEN
        v_leased := {schema}.lock_batch_v1(s, v_batch, p_max_bytes, p_filter IS NOT NULL, v_epoch);
    END IF;
    IF cardinality(v_leased) > 0 THEN
        RETURN QUERY SELECT * FROM {schema}.grant_v1(s, v_leased, p_version, p_worker, p_ttl, v_meta.generation_floor);
        FOREACH v_job IN ARRAY v_leased LOOP
            p_max_bytes := p_max_bytes - v_job.payload_bytes;
        END LOOP;
        IF p_has_lanes AND v_job.job_group <> '' AND cardinality(v_limited) > 0 THEN
            PERFORM {schema}.advance_lanes_v1(v_leased, v_epoch);
        END IF;
        v_front := v_front[cardinality(v_leased) + 1:];
        v_turn.scope := v_job.scope;
        v_turn.used := v_used[cardinality(v_leased)];
    END IF;

    WHILE cardinality(v_leased) < p_n LOOP
        IF cardinality(v_leased) = v_max_jobs THEN
            v_place := '';
        ELSIF v_front IS NOT NULL THEN
            v_place := v_front[1];
            EXIT WHEN v_place IS NULL;
            v_check := {schema}.check_job_v1(s, v_place);
            -- An ordered key could be freed meanwhile, and a job of another kind would then overtake this one.
            IF v_check.closed_level = 0 AND NOT p_has_lanes THEN
                v_full := v_full || v_check.kind;
                v_limited := array_remove(v_limited, v_check.kind);
                v_front := {schema}.front_v1(
                    p_scope, v_limited || v_free, p_bound, v_place, cardinality(v_front), p_now, p_has_pauses
                );
            ELSIF NOT v_check.is_open THEN
                v_front := NULL;
            END IF;
            CONTINUE WHEN NOT v_check.is_open;
        ELSIF NOT p_has_lanes THEN
            p_has_lanes := {schema}.update_lanes_v1(p_now);
            CONTINUE WHEN p_has_lanes;
            v_place := '';
        ELSIF p_filter IS NULL THEN
            v_place := {schema}.first_eligible_v2(s, p_scope, v_limited, v_free, p_bound, v_epoch);
        ELSE
            v_stays := {schema}.keeps_turn_v1(v_turn);
            v_place := coalesce(
                {schema}.first_in_turn_v2(
                    s, {schema}.turn_from_v1(v_turn.scope, v_stays), v_limited, v_free, p_bound, v_epoch
                ),
                {schema}.first_in_turn_v2(s, '', v_limited, v_free, p_bound, v_epoch)
            );
        END IF;
        IF v_place = '' THEN
            RETURN NEXT {schema}.unfinished_claim_v1();
        END IF;
        EXIT WHEN v_place IS NULL OR v_place = '';
        IF v_has_budgets THEN
            v_verdict := {schema}.check_budgets_v1(
                s, v_place, p_scope IS NOT NULL, p_filter IS NOT NULL, v_oversized, v_skipped_flows, v_spends,
                v_spend_keys
            );
            IF v_verdict.skipped_key IS NOT NULL THEN
                v_spends := '{}';
                v_spend_keys := '{}';
            END IF;
            IF v_verdict.budgets IS NULL THEN
                v_front := NULL;
                s.skipped_keys := array_remove(s.skipped_keys || v_verdict.skipped_key, NULL);
                s.skipped_places := array_remove(s.skipped_places || v_verdict.oversized, NULL);
                v_oversized := array_remove(v_oversized || v_verdict.oversized, NULL);
                CONTINUE WHEN NOT v_verdict.has_corrected OR clock_timestamp() <= s.yields_at;
                RETURN NEXT {schema}.unfinished_claim_v1();
                EXIT;
            END IF;
        END IF;
        SELECT ctid, version, id, scope, kind, job_group, payload_bytes, greatest(p_now, moved_at) INTO v_job
        FROM {schema}.job WHERE id = substr(v_place, 10)
            AND CASE WHEN ready AND place = v_place THEN {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) END
            AND (version <> v_verdict.version) IS NOT TRUE  -- a write may have changed its cost
        FOR NO KEY UPDATE SKIP LOCKED;
        IF NOT FOUND OR {schema}.would_overtake_v1(s, v_job.scope, v_job.kind, v_job.job_group, v_place)
            OR {schema}.has_passed_kind_v1(s, v_place, v_limited)
        THEN
            s.skipped_places := s.skipped_places || v_place;
            s.skipped_keys := s.skipped_keys || ARRAY(
                SELECT sha256(spec.name) || {schema}.limit_key_v1(spec.per, j.scope, j.kind, j.job_group)
                FROM {schema}.job j, unnest(s.limits) spec
                WHERE j.id = substr(v_place, 10) AND spec.ordered
                    AND {schema}.limit_matches_v1(spec, j.scope, j.kind, j.grouped)
            );
            v_skipped_flows := v_skipped_flows
                || ARRAY(SELECT scope || kind FROM {schema}.job WHERE id = substr(v_place, 10));
            CONTINUE;
        END IF;
        p_max_bytes := p_max_bytes - v_job.payload_bytes;
        EXIT WHEN p_max_bytes < 0 AND (p_continues OR cardinality(v_leased) > 0);

        RETURN QUERY
        SELECT * FROM {schema}.grant_v1(s, ARRAY[v_job], p_version, p_worker, p_ttl, v_meta.generation_floor);
        v_front := v_front[2:];
        v_leased := v_leased || v_job;
        v_turn.used := CASE WHEN v_stays AND v_job.scope = v_turn.scope THEN v_turn.used + 1 ELSE 1 END;
        v_turn.scope := v_job.scope;
        FOREACH l IN ARRAY s.limits LOOP
            -- If this lease fills the group's key, a budget must now be asked about the job of another group.
            IF v_opens_heads AND l.per = 'group' THEN
                UPDATE {schema}.scope_head_v2 SET closed_until = NULL
                WHERE scope = v_job.scope AND epoch = v_epoch AND (closed_until IS NOT NULL) IS TRUE;
            END IF;
        END LOOP;
        IF v_has_budgets THEN
            FOREACH b IN ARRAY v_verdict.budgets LOOP
                v_spends := v_spends || (
                    b.name, b.key, v_job.at, v_verdict.cost, v_job.id, p_now - b.cost_us, b.used + v_verdict.cost
                )::{schema}.spend_v1;
                v_spend_keys := v_spend_keys || (sha256(b.name) || b.key);
            END LOOP;
        END IF;
    END LOOP;

    IF v_has_budgets THEN
        PERFORM {schema}.record_spends_v1(v_spends);
    END IF;
    -- A caller that a limit has stopped goes on to next_opening_v1, which samples the first lanes.
    IF cardinality(v_limited || v_full) > 0 AND (
        {schema}.is_sweep_due_v1(cardinality(v_leased)) OR (
            cardinality(v_leased) < p_n AND (v_front IS NULL OR cardinality(v_full) > 0)
            AND (v_has_budgets OR EXISTS (SELECT FROM {schema}.key_setting))
        )
    ) THEN
        PERFORM {schema}.sweep_lanes_v1(s, p_scope, v_limited || v_full);
        IF v_has_budgets AND p_scope IS NOT NULL THEN  -- first_waiting_v1 starts at the first lane of any scope
            PERFORM {schema}.sweep_lanes_v1(s, NULL, v_limited || v_full);
        END IF;
    END IF;
    IF cardinality(v_leased) > 0 THEN
        INSERT INTO {schema}.receipt VALUES (p_call, cardinality(v_leased));
        INSERT INTO {schema}.count_delta
        SELECT scope, kind, unnest('{0,1}'::smallint[]), unnest(ARRAY[-count(*), count(*)]), p_now
        FROM unnest(v_leased) GROUP BY scope, kind;
        IF v_meta.changes_kept > 0 THEN
            INSERT INTO {schema}.change (scope, id, kind, state, at, transition)
            SELECT scope, id, kind, 1, at, 'leased' FROM unnest(v_leased);
        END IF;
        IF v_turn_row IS NOT NULL THEN
            UPDATE {schema}.turn SET scope = v_turn.scope, used = v_turn.used, at = p_now WHERE ctid = v_turn_row;
        ELSIF p_filter IS NOT NULL THEN
            INSERT INTO {schema}.turn VALUES (p_filter, v_turn.scope, v_turn.used, p_now);
        END IF;
    END IF;
END $$;
