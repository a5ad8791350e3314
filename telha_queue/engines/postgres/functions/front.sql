-- Decisions that the first ready jobs, the front, settle without the lanes or without the whole scheduler.
-- These functions require the settings of claim_v2.

-- Returns the first places after p_after of ready jobs. p_kinds must be unpaused in p_scope. The bound may be NULL.
CREATE OR REPLACE FUNCTION {schema}.front_v1(
    p_scope bytea, p_kinds bytea[], p_bound {schema}.scan_bound_v2, p_after bytea, p_n bigint, p_now bigint,
    p_has_pauses boolean
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_skips_scopes boolean := false;
BEGIN
    IF p_has_pauses AND p_scope IS NULL THEN
        v_skips_scopes := EXISTS (SELECT FROM {schema}.pause WHERE scope <> '');
    END IF;
    RETURN {schema}.candidates_v2(
        p_scope, p_kinds, greatest(p_after, p_bound.after), p_n, p_now, v_skips_scopes, p_bound.spans
    );
END $$;

-- Checks a job against the limits of every level; see check_limits_v1. `closed_level` is NULL unless a limit stops it.
-- Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.check_job_v1(
    s {schema}.search_v1, p_place bytea, OUT is_open boolean, OUT closed_level integer, OUT kind bytea
) LANGUAGE plpgsql AS $$
DECLARE
    v_scope bytea;
    v_group bytea;
    v_check record;
BEGIN
    SELECT j.scope, j.kind, j.job_group INTO v_scope, kind, v_group FROM {schema}.job j
    WHERE id = substr(p_place, 10)
        AND CASE WHEN ready AND place = p_place THEN {schema}.is_due_v1(not_before, expires_at, moved_at, s.now) END;
    is_open := FOUND AND p_place <> ALL (s.skipped_places);
    FOR v_level IN 0..2 LOOP
        EXIT WHEN NOT is_open;
        v_check := {schema}.check_limits_v1(s, v_level, v_scope, kind, v_group);
        is_open := v_check.is_open;
        closed_level := CASE WHEN NOT is_open THEN v_level END;
    END LOOP;
END $$;

-- Whether the lanes must be updated before a lease lists its kinds, even if it then reads only the front. An ordered
-- limit treats the remaining updates as concurrent arrivals, and they would open the lanes that a budget closes.
CREATE OR REPLACE FUNCTION {schema}.needs_lanes_v1() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM {schema}.job_limit WHERE ordered) OR EXISTS (SELECT FROM {schema}.limit_budget);
END $$;

-- Counts leased jobs, and returns true once in 64.
CREATE OR REPLACE FUNCTION {schema}.is_sweep_due_v1(p_jobs integer) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    v_is_due boolean := false;
BEGIN
    IF NOT has_sequence_privilege('{schema}.sweep_counter'::regclass, 'USAGE') THEN  -- nothing else in a lease needs it
        RETURN random() * 64 < p_jobs;
    END IF;
    FOR i IN 1..p_jobs LOOP
        IF nextval('{schema}.sweep_counter') % 64 = 0 THEN
            v_is_due := true;
        END IF;
    END LOOP;
    RETURN v_is_due;
END $$;

-- Moves the open lanes that start at these leased jobs, in one statement instead of three for each in the next sweep.
CREATE OR REPLACE FUNCTION {schema}.advance_lanes_v1(p_jobs {schema}.choice_v1[], p_epoch bigint)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    UPDATE {schema}.lane_v2 lane SET place = next.place FROM unnest(p_jobs) c, LATERAL (
        SELECT ctid AS location, place, closed_until FROM {schema}.lane_v2
        WHERE (scope, epoch, job_group, kind) = (c.scope, p_epoch, c.job_group, c.kind) AND c.job_group <> ''
        ORDER BY priority LIMIT 1
    ) first, LATERAL (
        SELECT place FROM {schema}.row_jobs_v1(c.scope, c.kind, c.job_group, first.place, 0) LIMIT 1
    ) next
    WHERE lane.ctid = first.location AND first.closed_until IS NULL AND substr(first.place, 10) = c.id;
END $$;

-- Moves or deletes the lanes that leases from the front have left behind. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.sweep_lanes_v1(s {schema}.search_v1, p_scope bytea, p_kinds bytea[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    s.limits := '{}';  -- so that a full key does not end the search
    PERFORM {schema}.update_lanes_v1(s.now);
    PERFORM {schema}.first_eligible_v2(s, p_scope, ARRAY[kind], '{}', NULL, {schema}.lane_epoch_v1())
    FROM unnest(p_kinds) kind;
END $$;

-- Returns true only if limits admit no job of a kind: it has a full key, or leases have closed all its lanes.
CREATE OR REPLACE FUNCTION {schema}.is_blocked_v1(p_scope bytea, p_kind bytea, p_now bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
    l {schema}.job_limit;
    u {schema}.usage_v1;
    v_waste bigint;
    v_epoch bigint;
BEGIN
    FOR l IN SELECT * FROM {schema}.lease_limits_v1() LOOP
        CONTINUE WHEN {schema}.level_of_v1(l.per, l.scope) > 0 OR NOT {schema}.limit_matches_v1(l, NULL, p_kind, false);
        v_waste := {schema}.count_waste_v1();
        u := {schema}.key_usage_v1(l, {schema}.limit_key_v1(l.per, NULL, p_kind, ''), p_now);
        IF u.running >= l.running OR u.full_until IS NOT NULL THEN
            RETURN NOT {schema}.needs_list_v1(v_waste);  -- only the scheduler can start a list
        END IF;
    END LOOP;
    v_epoch := {schema}.lane_epoch_v1();
    RETURN coalesce(
        (
            SELECT false FROM {schema}.scope_head_v2 WHERE closed_until IS NULL AND epoch = v_epoch AND kind = p_kind
                AND scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
            ORDER BY scope DESC, place DESC LIMIT 1
        ),
        -- Anything that update_lanes_v1 would apply may open a lane.
        (SELECT false FROM {schema}.pending_updates_v1(NULL) LIMIT 1),
        (
            SELECT false FROM {schema}.lane_v2 WHERE epoch = v_epoch AND closed_until <= p_now
            ORDER BY closed_until DESC LIMIT 1
        ),
        (
            SELECT false FROM {schema}.scope_head_v2 WHERE epoch = v_epoch AND closed_until <= p_now
            ORDER BY closed_until DESC LIMIT 1
        ),
        (SELECT false FROM {schema}.reserved_slot WHERE ends_at <= p_now LIMIT 1),
        true
    );
END $$;

-- Returns a place before which no job of the limited kinds may be leased, or NULL if none may be at all. Returns the
-- empty place if a lease of p_n jobs would reach it, and therefore needs the scheduler. Takes no lock.
CREATE OR REPLACE FUNCTION {schema}.limited_from_v1(
    p_scope bytea, p_limited bytea[], p_free bytea[], p_bound {schema}.scan_bound_v2, p_n bigint, p_now bigint,
    p_has_pauses boolean
) RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_free bytea[];
    v_kind bytea;
    v_place bytea;
    v_from bytea;
BEGIN
    FOREACH v_kind IN ARRAY p_limited LOOP
        v_place := ({schema}.front_v1(p_scope, ARRAY[v_kind], p_bound, '', 1, p_now, p_has_pauses))[1];
        CONTINUE WHEN v_place IS NULL;
        v_free := coalesce(v_free, {schema}.front_v1(p_scope, p_free, p_bound, '', p_n, p_now, p_has_pauses));
        IF v_free[p_n] < v_place THEN
            v_from := least(v_from, v_place);
        ELSIF cardinality(v_free) = 0 OR NOT {schema}.is_blocked_v1(p_scope, v_kind, p_now) THEN
            RETURN '';
        END IF;
    END LOOP;
    RETURN v_from;
END $$;
