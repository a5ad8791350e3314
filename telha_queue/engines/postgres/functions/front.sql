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

-- Checks a job against the limits from a level on; see check_limits_v1. `closed_level` is NULL unless a limit stops it.
-- `awaits_write` is true if only a write can open its lane. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.check_job_v1(
    s {schema}.search_v1, p_place bytea, p_level integer,
    OUT is_open boolean, OUT closed_level integer, OUT awaits_write boolean, OUT kind bytea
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
    FOR v_level IN p_level..2 LOOP
        EXIT WHEN NOT is_open;
        v_check := {schema}.check_limits_v1(s, v_level, v_scope, kind, v_group);
        is_open := v_check.is_open;
        awaits_write := v_check.closed_until = 9223372036854775807;
        closed_level := CASE WHEN NOT is_open THEN v_level END;
    END LOOP;
END $$;

-- Grows with the entries and pages of job_ready_in_scope that this session reads, unless track_counts is off.
CREATE OR REPLACE FUNCTION {schema}.scope_reads_v1() RETURNS bigint LANGUAGE sql AS $$
    SELECT pg_stat_get_xact_tuples_returned('{schema}.job_ready_in_scope'::regclass)
        + 4 * pg_stat_get_xact_blocks_fetched('{schema}.job_ready_in_scope'::regclass)
$$;

-- Returns what search_lanes_v1 would, if that is the first ready job under the head. Returns NULL if the lanes must be
-- searched, or should be because the head has fallen far behind. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.open_near_head_v1(s {schema}.search_v1, p_head {schema}.scope_head)
RETURNS bytea LANGUAGE plpgsql AS $$
DECLARE
    v_max_reads CONSTANT integer := 64;
    v_reads bigint := {schema}.scope_reads_v1();
    v_place bytea;
BEGIN
    IF cardinality(s.limits) = 0 OR (s.has_pauses AND {schema}.is_paused_v1(p_head.scope, p_head.kind)) THEN
        RETURN NULL;  -- a search without limits is a sweep
    END IF;
    v_place := ({schema}.candidates_v1(p_head.scope, ARRAY[p_head.kind], substr(p_head.place, 1, 24), 1, s.now))[1];
    IF v_place IS NULL OR {schema}.scope_reads_v1() - v_reads NOT BETWEEN 1 AND v_max_reads THEN
        RETURN NULL;
    END IF;
    RETURN CASE WHEN ({schema}.check_job_v1(s, v_place, 1)).is_open THEN v_place END;
END $$;

-- The entries of an index that this session has read without finding a visible row.
CREATE OR REPLACE FUNCTION {schema}.dead_reads_v1(p_index regclass) RETURNS bigint LANGUAGE sql
RETURN pg_stat_get_xact_tuples_returned(p_index) - pg_stat_get_xact_tuples_fetched(p_index);

-- Returns the first place of each open, unpaused lane, so that a lease can merge the lanes instead of searching them.
-- A merge visits every lane but rarely writes, so this returns NULL unless the lanes are few and an old snapshot keeps
-- many of their versions. Requires the scheduler lock and updated lanes.
CREATE OR REPLACE FUNCTION {schema}.lane_fronts_v1(s {schema}.search_v1, p_scope bytea, p_kinds bytea[])
RETURNS bytea[] LANGUAGE plpgsql AS $$
DECLARE
    v_max_lanes CONSTANT integer := 64;
    v_min_versions CONSTANT integer := 256;
    v_max_lag CONSTANT integer := 32;  -- the dead entries between a lane's stored place and its first job
    v_dead bigint := {schema}.dead_reads_v1('{schema}.lane_open');
    v_rows tid[];
    v_lane record;
    v_index regclass;
    v_place bytea;
    v_places bytea[] := '{}';
BEGIN
    v_rows := ARRAY(
        SELECT l.ctid FROM unnest(p_kinds) k (kind), LATERAL (
            SELECT scope FROM {schema}.scope_head WHERE closed_until IS NULL AND kind = k.kind
                AND scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
            ORDER BY scope DESC, place DESC
        ) h LEFT JOIN LATERAL (  -- a head without lanes also counts, because only a search deletes it
            SELECT ctid FROM {schema}.lane WHERE closed_until IS NULL AND scope = h.scope AND kind = k.kind
            ORDER BY place DESC
        ) l ON true
        LIMIT v_max_lanes + 1
    );
    IF cardinality(v_rows) > v_max_lanes OR {schema}.dead_reads_v1('{schema}.lane_open') - v_dead < v_min_versions THEN
        RETURN NULL;
    END IF;
    FOR v_lane IN SELECT ctid, * FROM {schema}.lane WHERE ctid = ANY (v_rows) LOOP
        CONTINUE WHEN s.has_pauses AND {schema}.is_paused_v1(v_lane.scope, v_lane.kind);
        v_index := CASE v_lane.job_group
            WHEN '' THEN '{schema}.job_ready_in_scope'::regclass ELSE '{schema}.job_in_group'::regclass END;
        v_dead := {schema}.dead_reads_v1(v_index);
        SELECT place INTO v_place
        FROM {schema}.lane_jobs_v1(v_lane.scope, v_lane.kind, v_lane.job_group, v_lane.place, s.now) LIMIT 1;
        IF NOT FOUND THEN
            DELETE FROM {schema}.lane WHERE ctid = v_lane.ctid;
            CONTINUE;
        ELSIF v_place > v_lane.place AND {schema}.dead_reads_v1(v_index) - v_dead > v_max_lag THEN
            UPDATE {schema}.lane SET place = v_place WHERE ctid = v_lane.ctid;
        END IF;
        v_places := v_places || v_place;
    END LOOP;
    RETURN v_places;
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

-- Moves or deletes the lanes that leases from the front have left behind. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.sweep_lanes_v1(s {schema}.search_v1, p_scope bytea, p_kinds bytea[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    s.limits := '{}';  -- so that a full key does not end the search
    PERFORM {schema}.update_lanes_v1(s.now);
    PERFORM {schema}.first_eligible_v2(s, p_scope, ARRAY[kind], '{}', NULL) FROM unnest(p_kinds) kind;
END $$;

-- Returns true only if limits admit no job of a kind: it has a full key, or leases have closed all its lanes.
CREATE OR REPLACE FUNCTION {schema}.is_blocked_v1(p_scope bytea, p_kind bytea, p_now bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
    l {schema}.job_limit;
    u {schema}.usage_v1;
    v_waste bigint;
BEGIN
    FOR l IN SELECT * FROM {schema}.lease_limits_v1() LOOP
        CONTINUE WHEN {schema}.level_of_v1(l.per, l.scope) > 0 OR NOT {schema}.limit_matches_v1(l, NULL, p_kind, false);
        v_waste := {schema}.count_waste_v1();
        u := {schema}.key_usage_v1(l, {schema}.limit_key_v1(l.per, NULL, p_kind, ''), p_now);
        IF u.running >= l.running OR u.full_until IS NOT NULL THEN
            RETURN NOT {schema}.needs_list_v1(v_waste);  -- only the scheduler can start a list
        END IF;
    END LOOP;
    RETURN coalesce(
        (
            SELECT false FROM {schema}.scope_head WHERE closed_until IS NULL AND kind = p_kind
                AND scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
            ORDER BY scope DESC, place DESC LIMIT 1
        ),
        -- Anything that update_lanes_v1 would apply may open a lane.
        (SELECT false FROM {schema}.pending_updates_v1(NULL) LIMIT 1),
        (SELECT false FROM {schema}.lane WHERE closed_until <= p_now ORDER BY closed_until DESC LIMIT 1),
        (SELECT false FROM {schema}.scope_head WHERE closed_until <= p_now ORDER BY closed_until DESC LIMIT 1),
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
