-- What limits allow now and when that changes, without the scheduler lock. Unless they have their own, these functions
-- require the settings of schedule_v1. Levels are those of level_of_v1: 0 is the queue, 1 a scope and 2 a group.

-- Returns the bounds of a filter that matches one kind.
CREATE FUNCTION {schema}.only_kind_v1(p_kind bytea) RETURNS bytea[] LANGUAGE sql IMMUTABLE
RETURN ARRAY[p_kind, p_kind || decode('00', 'hex')];

-- Returns every rule that forbids leasing a job, in the order of Engine.blocking_limits. `other` is a place. With
-- p_max_rows, the time of a budget may be early; see fits_at_v1.
CREATE FUNCTION {schema}.job_blocks_v1(p_place bytea, p_names_scope boolean, p_now bigint, p_max_rows integer)
RETURNS TABLE (limit_name bytea, limit_level integer, reason text, until bigint, other bytea)
LANGUAGE plpgsql STABLE AS $$
DECLARE
    x {schema}.candidate_v1;
    v_limits {schema}.job_limit[];
    l {schema}.job_limit;
    u {schema}.usage_v1;
    b {schema}.budget_v1;
    v_key bytea;
    v_is_holder boolean := false;
    v_need bigint;
    v_kept record;
    v_expires_at bigint;
BEGIN
    SELECT * INTO x FROM {schema}.candidate_at_v1(p_place);
    v_limits := ARRAY(SELECT spec FROM {schema}.lease_limits_v1() spec ORDER BY name);
    FOREACH l IN ARRAY v_limits LOOP
        CONTINUE WHEN v_is_holder OR NOT (l.ordered AND x.requeued)
            OR NOT {schema}.limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        u := {schema}.key_usage_v1(l, {schema}.limit_key_v1(l.per, x.scope, x.kind, x.job_group), p_now);
        v_is_holder := u.holder = x.place;
    END LOOP;
    FOREACH l IN ARRAY v_limits LOOP
        CONTINUE WHEN NOT {schema}.limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        limit_name := l.name;
        limit_level := {schema}.level_of_v1(l.per, l.scope);
        v_key := {schema}.limit_key_v1(l.per, x.scope, x.kind, x.job_group);
        u := {schema}.key_usage_v1(l, v_key, p_now);
        IF u.running >= l.running THEN
            RETURN QUERY VALUES (l.name, limit_level, 'running', NULL::bigint, NULL::bytea);
        END IF;
        IF u.full_until IS NOT NULL AND l.rate_count IS NOT NULL THEN
            RETURN QUERY SELECT l.name, limit_level, 'rate', full_until, NULL::bytea
            FROM {schema}.rate_usage_v1({schema}.limit_of_key_v1(l, v_key), v_key, p_now) WHERE full_until IS NOT NULL;
        END IF;
        IF u.holder <> x.place THEN
            RETURN QUERY VALUES (l.name, limit_level, 'ordered', NULL::bigint, u.holder);
        END IF;
        SELECT * INTO b FROM {schema}.lane_budgets_v1(x.scope, x.kind, x.job_group) WHERE name = l.name;
        IF x.cost > b.cost_count THEN
            RETURN QUERY VALUES (l.name, limit_level, 'oversized', NULL::bigint, NULL::bytea);
        ELSIF FOUND THEN
            b.used := {schema}.spent_v1(b.name, b.key, p_now - b.cost_us);
            other := NULL;
            v_need := x.cost;
            v_expires_at := x.expires_at;
            FOR v_kept IN
                SELECT (h).place, (h).expires_at, {schema}.kept_cost_v1(h, v_limits, p_now) AS cost
                FROM unnest(CASE WHEN v_is_holder IS NOT TRUE THEN
                    {schema}.kept_places_v1(b, x, p_names_scope, p_now, NULL)
                END) head, LATERAL (SELECT h FROM {schema}.candidate_at_v1(head) h OFFSET 0) job (h)
            LOOP
                IF v_kept.cost BETWEEN 1 AND b.cost_count - (v_need - x.cost) THEN
                    other := coalesce(other, v_kept.place);
                    v_need := v_need + v_kept.cost;
                END IF;
                v_expires_at := least(v_expires_at, v_kept.expires_at);
            END LOOP;
            IF b.used + v_need > b.cost_count THEN
                reason := 'cost';
                -- A fair lease needs at most the whole budget.
                until := CASE WHEN v_need <= b.cost_count OR (p_max_rows IS NOT NULL AND b.used > 0)
                    THEN {schema}.fits_at_v1(b, least(v_need, b.cost_count), p_now, p_max_rows) END;
                IF p_max_rows IS NOT NULL THEN  -- once one of these jobs expires, another may fit
                    until := least(until, v_expires_at);
                END IF;
                RETURN NEXT;
            END IF;
        END IF;
        IF u.full_until IS NOT NULL THEN
            RETURN QUERY SELECT l.name, limit_level, 'cooldown', cooldown_until, NULL::bytea FROM {schema}.key_setting
            WHERE name = l.name AND key = v_key AND (cooldown_until > p_now) IS TRUE;
        END IF;
    END LOOP;
END $$;

CREATE TYPE {schema}.outlook_v1 AS (
    ready_since bigint,  -- NULL if a limit blocks the job
    opens_at bigint,  -- NULL unless time alone ends every block
    blocked_level integer,  -- the widest level at which a rule other than a budget blocks all other jobs too
    place bytea,  -- NULL if the job is oversized, or a rule other than a budget blocks it
    refused_level integer  -- the narrowest level at which a budget refuses the job
);

-- Summarizes the blocks of a job that a filter matches. If it must wait for the holder of an ordered key, and the
-- filter matches that, all but `blocked_level` describes the holder. `opens_at` is of use only with p_is_waiter. With
-- p_names_scope, budgets keep the room that a lease of one scope must leave for the others.
CREATE FUNCTION {schema}.job_outlook_v1(
    p_place bytea, p_scope bytea, p_kinds bytea[], p_now bigint, p_names_scope boolean, p_is_waiter boolean
) RETURNS {schema}.outlook_v1 LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_max_rows CONSTANT integer := CASE WHEN p_is_waiter THEN 256 ELSE 1 END;
    o {schema}.outlook_v1;
    v_blocks record;
    v_since bigint;
BEGIN
    FOR v_is_holder IN 0..1 LOOP
        SELECT greatest({schema}.created_at_v1(place), not_before) INTO v_since FROM {schema}.job
        WHERE id = substr(p_place, 10) AND CASE WHEN ready OR not_before IS NOT NULL THEN
            {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) AND scope = coalesce(p_scope, scope)
            AND width_bucket(kind, p_kinds) % 2 = 1 AND NOT {schema}.is_paused_v1(scope, kind)
        END;
        EXIT WHEN NOT FOUND;
        SELECT count(*) AS blocks, count(until) AS timed, max(until) AS until,
            min(limit_level) FILTER (WHERE reason NOT IN ('cost', 'oversized')) AS blocked_level,
            max(limit_level) FILTER (WHERE reason = 'cost') AS refused_level,
            count(*) FILTER (WHERE reason <> 'cost') = 0 AS is_in_line,
            (array_agg(other ORDER BY limit_level) FILTER (WHERE reason = 'ordered'))[1] AS holder
        INTO v_blocks FROM {schema}.job_blocks_v1(p_place, p_names_scope, p_now, v_max_rows);
        o.ready_since := CASE WHEN v_blocks.blocks = 0 THEN v_since END;
        o.opens_at := CASE WHEN v_blocks.timed = v_blocks.blocks THEN v_blocks.until END;
        o.blocked_level := coalesce(o.blocked_level, v_blocks.blocked_level);
        IF v_blocks.is_in_line THEN
            o.place := p_place;
            o.refused_level := v_blocks.refused_level;
        END IF;
        p_place := v_blocks.holder;
        EXIT WHEN p_place IS NULL;
    END LOOP;
    RETURN o;
END $$;

-- Returns the place of the first due job of a lane that is not oversized.
CREATE FUNCTION {schema}.lane_front_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS bytea
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_max_cost bigint := {schema}.max_cost_v1(p_lane.scope, p_lane.kind, p_lane.job_group);
BEGIN
    RETURN (
        SELECT place FROM {schema}.lane_jobs_v1(p_lane.scope, p_lane.kind, p_lane.job_group, p_lane.place, p_now)
        WHERE CASE WHEN is_due THEN NOT EXISTS (SELECT FROM {schema}.cost_above_v1(place, v_max_cost)) END LIMIT 1
    );
END $$;

-- Returns the unpaused lanes of a kind that the next lease would find open. p_n bounds the rows of each source.
-- Without it, the result also has the lanes that ended reservations and newly due jobs will open.
CREATE FUNCTION {schema}.open_lanes_v1(p_scope bytea, p_kind bytea, p_now bigint, p_n integer)
RETURNS SETOF {schema}.lane_update LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN QUERY WITH updates AS MATERIALIZED (
        (
            SELECT * FROM {schema}.lane_update
            WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
            ORDER BY scope LIMIT 32 * p_n
        )
        UNION ALL SELECT scope, kind, job_group, NULL FROM {schema}.reserved_slot
        WHERE p_n IS NULL AND ends_at <= p_now AND scope = coalesce(p_scope, scope)
        UNION ALL SELECT scope, kind, job_group, place FROM {schema}.job
        WHERE p_n IS NULL AND NOT ready AND not_before <= p_now AND scope = coalesce(p_scope, scope)
    ), heads AS (
        SELECT p_scope AS scope WHERE p_scope IS NOT NULL
        UNION (
            SELECT scope FROM {schema}.scope_head WHERE p_scope IS NULL AND closed_until IS NULL AND kind = p_kind
            ORDER BY place LIMIT p_n
        ) UNION (
            SELECT scope FROM {schema}.scope_head WHERE p_scope IS NULL AND closed_until <= p_now AND kind = p_kind
            ORDER BY closed_until LIMIT p_n
        ) UNION SELECT scope FROM updates
    )
    SELECT scope, p_kind, job_group, (min(ARRAY[place]))[1] FROM (
        SELECT l.* FROM heads h, LATERAL (
            SELECT scope, job_group, place FROM {schema}.lane
            WHERE closed_until IS NULL AND scope = h.scope AND kind = p_kind ORDER BY place LIMIT p_n
        ) l
        UNION ALL (
            SELECT scope, job_group, place FROM {schema}.lane
            WHERE closed_until <= p_now AND kind = p_kind AND scope = coalesce(p_scope, scope)
            ORDER BY closed_until LIMIT p_n
        )
        UNION ALL SELECT l.* FROM updates u, LATERAL (
            SELECT scope, job_group, place FROM {schema}.lane
            WHERE scope = u.scope AND job_group = u.job_group AND kind = p_kind OFFSET 0
        ) l
        UNION ALL SELECT scope, job_group, place FROM updates WHERE kind = p_kind AND place IS NOT NULL
    ) lanes
    WHERE (scope NOT IN (SELECT scope FROM {schema}.pause WHERE kind IN ('', p_kind)))
        AND NOT {schema}.is_paused_v1('', p_kind)
    GROUP BY scope, job_group;
END $$;

-- The kinds of a filter that have lanes and ready jobs.
CREATE FUNCTION {schema}.lane_kinds_v1(p_scope bytea, p_kinds bytea[]) RETURNS SETOF bytea LANGUAGE sql STABLE AS $$
    SELECT kind FROM unnest({schema}.ready_kinds_v1(p_scope, '')) kind, {schema}.meta
    WHERE width_bucket(kind, p_kinds) % 2 = 1 AND width_bucket(kind, limited_kinds) % 2 = 1
$$;

ALTER FUNCTION {schema}.oldest_ready_v1 RENAME TO oldest_due_v1;

-- Returns since when the oldest job that no limit blocks has been ready. See Engine.oldest_ready.
CREATE FUNCTION {schema}.oldest_ready_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
    v_limited bytea[] := (SELECT limited_kinds FROM {schema}.meta);
BEGIN
    PERFORM {schema}.end_pauses_v1(p_now);
    IF v_limited IS NULL THEN
        RETURN {schema}.oldest_due_v1(p_scope, p_kinds, p_now);
    END IF;
    RETURN {schema}.oldest_allowed_v1(p_scope, p_kinds, p_now, {schema}.oldest_due_v1(p_scope, ARRAY(
        SELECT bound FROM (
            SELECT bound, is_free <> lag(is_free, 1, false) OVER (ORDER BY bound) AS is_edge FROM (
                SELECT DISTINCT bound, width_bucket(bound, p_kinds) % 2 > width_bucket(bound, v_limited) % 2
                FROM unnest(p_kinds || v_limited) bound
            ) bounds (bound, is_free)
        ) edges WHERE is_edge ORDER BY bound
    ), p_now));
END $$;

-- As lane_front_v1, but includes the jobs that have become due since the last lease. No index has just those of one
-- lane, so it reads the lane's delayed jobs if they are few, and otherwise the newly due jobs of all lanes.
CREATE FUNCTION {schema}.lane_next_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS bytea
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_few CONSTANT integer := 64;
    v_has_all boolean := false;
    v_places bytea[];
    v_place bytea;
BEGIN
    IF p_lane.job_group <> '' THEN
        SELECT count(*) < v_few, array_agg(place) FILTER (WHERE is_due) INTO v_has_all, v_places FROM (
            SELECT place, not_before <= p_now AND {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) AS is_due
            FROM {schema}.job
            WHERE grouped AND state = 0 AND scope || job_group = p_lane.scope || p_lane.job_group
                AND kind = p_lane.kind AND ready::integer = 0
            ORDER BY place LIMIT v_few
        ) delayed;
    END IF;
    IF NOT v_has_all THEN
        SELECT array_agg(place) INTO v_places
        FROM {schema}.unmarked_jobs_v1(p_lane.scope, {schema}.only_kind_v1(p_lane.kind), p_now)
        WHERE job_group = p_lane.job_group;
    END IF;
    IF v_places IS NOT NULL THEN
        SELECT place INTO v_place FROM (SELECT place FROM unnest(v_places) place ORDER BY place OFFSET 0) due
        WHERE NOT {schema}.is_oversized_v1(place) LIMIT 1;
    END IF;
    RETURN least(v_place, {schema}.lane_front_v1(p_lane, p_now));
END $$;

-- Returns the outlook of the job that a lease would try first in a lane.
CREATE FUNCTION {schema}.lane_outlook_v1(p_lane {schema}.lane_update, p_now bigint, p_names_scope boolean)
RETURNS {schema}.outlook_v1 LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN {schema}.job_outlook_v1(
        {schema}.lane_next_v1(p_lane, p_now), p_lane.scope, {schema}.only_kind_v1(p_lane.kind), p_now, p_names_scope,
        false
    );
END $$;

-- A shortcut that reads only the rows of one group. If true, the group's own limits hold back every job of the lane.
-- If false, they still may.
CREATE FUNCTION {schema}.is_lane_full_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_key CONSTANT bytea := p_lane.scope || p_lane.job_group;
    l {schema}.job_limit;
    u {schema}.usage_v1;
    v_may_have_holder boolean := false;
    v_room bigint;
    v_place bytea;
BEGIN
    IF p_lane.job_group = '' THEN
        RETURN false;
    END IF;
    FOR l IN
        SELECT * FROM {schema}.lease_limits_v1() spec
        WHERE {schema}.limit_matches_v1(spec, p_lane.scope, p_lane.kind, true)
    LOOP
        v_may_have_holder := v_may_have_holder OR l.ordered;
        CONTINUE WHEN l.per <> 'group';
        u := {schema}.key_usage_v1(l, v_key, p_now);
        IF u.running >= l.running OR u.full_until IS NOT NULL THEN
            RETURN true;
        END IF;
    END LOOP;
    IF v_may_have_holder THEN  -- which goes first, wherever it is in the lane
        IF EXISTS (SELECT FROM {schema}.job WHERE requeued AND scope || job_group = v_key) THEN
            RETURN false;
        END IF;
    END IF;
    SELECT min(cost_count - {schema}.spent_v1(name, key, p_now - cost_us)) INTO v_room
    FROM {schema}.lane_budgets_v1(p_lane.scope, p_lane.kind, p_lane.job_group) WHERE level = 2;
    IF v_room IS NULL THEN
        RETURN false;
    END IF;
    v_place := {schema}.lane_next_v1(p_lane, p_now);
    RETURN coalesce((SELECT cost FROM {schema}.job_cost WHERE id = substr(v_place, 10)), 1) > v_room;
END $$;

-- Returns the outlook of the first job of a kind that a lease would check against the budgets of a scope or, without
-- one, of the queue. If these refuse it, the lease skips the kind there.
CREATE FUNCTION {schema}.next_in_line_v1(p_scope bytea, p_kind bytea, p_now bigint, p_names_scope boolean)
RETURNS {schema}.outlook_v1 LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_head_size CONSTANT integer := 32;
    v_kinds CONSTANT bytea[] := {schema}.only_kind_v1(p_kind);
    v_level CONSTANT integer := num_nonnulls(p_scope);
    v_place bytea;
    v_lane {schema}.lane_update;
    o {schema}.outlook_v1;
    v_next {schema}.outlook_v1;
BEGIN
    FOR v_place IN  -- it is usually among the first jobs, which saves listing the lanes
        SELECT unnest({schema}.candidates_v1(p_scope, ARRAY[p_kind], '', v_head_size, p_now))
        UNION ALL SELECT place FROM {schema}.unmarked_jobs_v1(p_scope, v_kinds, p_now) ORDER BY 1 LIMIT v_head_size
    LOOP
        EXIT WHEN {schema}.is_oversized_v1(v_place);
        o := {schema}.job_outlook_v1(v_place, p_scope, v_kinds, p_now, p_names_scope, false);
        EXIT WHEN o.refused_level > v_level;
        IF o.place = v_place OR o.blocked_level <= v_level THEN
            RETURN o;
        END IF;
    END LOOP;
    FOR v_lane IN
        SELECT * FROM (
            SELECT DISTINCT ON (scope, CASE WHEN v_level = 1 THEN job_group END) *
            FROM {schema}.open_lanes_v1(p_scope, p_kind, p_now, NULL)
            ORDER BY scope, CASE WHEN v_level = 1 THEN job_group END, place
        ) parts ORDER BY place
    LOOP
        EXIT WHEN v_lane.place >= v_next.place;
        CONTINUE WHEN v_level = 1 AND {schema}.is_lane_full_v1(v_lane, p_now);
        o := CASE v_level WHEN 0 THEN {schema}.next_in_line_v1(v_lane.scope, p_kind, p_now, p_names_scope)
            ELSE {schema}.lane_outlook_v1(v_lane, p_now, p_names_scope) END;
        IF coalesce(o.refused_level, 0) <= v_level AND o.place = least(o.place, v_next.place) THEN
            v_next := o;
        END IF;
        EXIT WHEN o.blocked_level <= v_level AND (v_level = 1 OR o.place IS NOT NULL);
    END LOOP;
    RETURN v_next;
END $$;

-- Returns the lowest place of a priority (the first byte of p_place) that a job created at p_at or later can have.
CREATE FUNCTION {schema}.place_at_v1(p_place bytea, p_at bigint) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN substr(p_place, 1, 1) || int8send(coalesce(p_at, 9223372036854775807));

-- Returns the earlier of p_oldest and the result of oldest_ready_v1 for the kinds that have lanes. The oldest job of a
-- kind is usually the first of a priority or the first by due time. The open lanes are searched only if an older one
-- may remain.
CREATE FUNCTION {schema}.oldest_allowed_v1(p_scope bytea, p_kinds bytea[], p_now bigint, p_oldest bigint)
RETURNS bigint LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
    v_limited CONSTANT bytea[] := (SELECT limited_kinds FROM {schema}.meta);
    v_names_scope CONSTANT boolean := p_scope IS NOT NULL;
    v_kind bytea;
    v_open_kinds bytea[] := '{}';
    v_place bytea;
    v_jobs {schema}.lane_update[];
    v_heads {schema}.lane_update[] := '{}';  -- the first job of each open kind and priority
    v_head {schema}.lane_update;
    v_lanes {schema}.lane_update[];
    v_floor bigint;  -- the result for the open kinds without limits, and so a lower bound
    o {schema}.outlook_v1;
BEGIN
    FOR v_kind IN
        SELECT * FROM {schema}.lane_kinds_v1(p_scope, p_kinds)
        UNION SELECT kind FROM {schema}.unmarked_jobs_v1(p_scope, p_kinds, p_now)
        WHERE width_bucket(kind, v_limited) % 2 = 1
    LOOP
        CONTINUE WHEN {schema}.is_paused_v1(coalesce(p_scope, ''), v_kind);
        IF EXISTS (
            SELECT FROM {schema}.limit_budget
            WHERE {schema}.level_of_v1(per, scope) = 0 AND width_bucket(v_kind, kind_bounds) % 2 = 1
        ) THEN
            o := {schema}.next_in_line_v1(p_scope, v_kind, p_now, v_names_scope);
            CONTINUE WHEN o.ready_since IS NULL;
            p_oldest := least(p_oldest, o.ready_since);
        ELSE
            o := {schema}.job_outlook_v1(
                ({schema}.candidates_v1(p_scope, ARRAY[v_kind], '', 1, p_now))[1], p_scope,
                {schema}.only_kind_v1(v_kind), p_now, v_names_scope, false
            );
        END IF;
        IF o.blocked_level <= num_nonnulls(p_scope) THEN  -- at most the holder of an ordered key is free
            p_oldest := least(p_oldest, o.ready_since);
            CONTINUE;
        END IF;
        v_open_kinds := v_open_kinds || v_kind;
        v_jobs := '{}';
        v_place := '';
        LOOP
            SELECT scope, kind, job_group, place INTO v_head
            FROM {schema}.candidate_at_v1(({schema}.candidates_v1(p_scope, ARRAY[v_kind], v_place, 1, p_now))[1]);
            EXIT WHEN NOT FOUND;
            v_jobs := v_jobs || v_head;
            v_place := {schema}.place_at_v1(v_head.place, NULL);
        END LOOP;
        v_heads := v_heads || v_jobs;
        p_oldest := {schema}.oldest_among_v1(v_jobs || ARRAY(
            SELECT (scope, kind, job_group, place)::{schema}.lane_update FROM {schema}.candidate_at_v1((
                SELECT place FROM {schema}.scheduled_jobs_v1(p_scope, v_kind, p_now)
                WHERE not_before < least(p_oldest, p_now) ORDER BY not_before LIMIT 1
            ))
        ), false, p_now, v_names_scope, p_oldest);
    END LOOP;
    IF cardinality(v_open_kinds) = 0 THEN
        RETURN p_oldest;
    END IF;
    v_floor := {schema}.oldest_due_v1(p_scope, ARRAY(
        SELECT unnest({schema}.only_kind_v1(kind)) FROM unnest(v_open_kinds) kind ORDER BY 1
    ), p_now);
    IF p_oldest <= v_floor THEN
        RETURN p_oldest;
    END IF;
    FOR v_jobs IN  -- those that have become due since the last lease
        SELECT array_agg(
            (scope, kind, job_group, place)::{schema}.lane_update ORDER BY first, scope, job_group, not_before
        ) FROM (
            SELECT scope, kind, job_group, place, not_before,
                min(not_before) OVER (PARTITION BY scope, kind, job_group) AS first
            FROM {schema}.job WHERE NOT ready AND not_before <= least(p_oldest, p_now)
                AND scope = coalesce(p_scope, scope) AND (kind = ANY (v_open_kinds)) IS TRUE
                AND NOT {schema}.is_paused_v1(scope, kind)
        ) due GROUP BY kind
    LOOP
        p_oldest := {schema}.oldest_among_v1(v_jobs, false, p_now, v_names_scope, p_oldest);
    END LOOP;
    v_kind := NULL;
    FOREACH v_head IN ARRAY v_heads LOOP
        EXIT WHEN p_oldest <= v_floor;
        CONTINUE WHEN {schema}.created_at_v1(v_head.place) >= p_oldest;
        IF v_head.kind IS DISTINCT FROM v_kind THEN
            v_kind := v_head.kind;
            v_lanes := ARRAY(SELECT lane FROM {schema}.open_lanes_v1(p_scope, v_kind, p_now, NULL) lane);
        END IF;
        v_place := {schema}.place_at_v1(v_head.place, p_oldest);
        p_oldest := {schema}.oldest_among_v1(ARRAY(
            SELECT (scope, kind, job_group, first)::{schema}.lane_update FROM (
                SELECT l.*, CASE WHEN l.place >= v_head.place THEN l.place ELSE (
                    SELECT j.place FROM {schema}.lane_jobs_v1(l.scope, l.kind, l.job_group, v_head.place, p_now) j
                    WHERE j.place < v_place LIMIT 1
                ) END AS first FROM unnest(v_lanes) l OFFSET 0
            ) lanes WHERE first < v_place ORDER BY first
        ), true, p_now, v_names_scope, p_oldest);
    END LOOP;
    RETURN p_oldest;
END $$;

-- Returns the earlier of p_oldest and the result of oldest_ready_v1 for some jobs of one kind. With p_and_later, each
-- stands for the jobs of its lane and priority from there on. The queue's budgets must admit the next job of the kind.
-- It takes one scope at a time, so that it checks a scope's budgets only once.
CREATE FUNCTION {schema}.oldest_among_v1(
    p_jobs {schema}.lane_update[], p_and_later boolean, p_now bigint, p_names_scope boolean, p_oldest bigint
) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_kinds CONSTANT bytea[] := {schema}.only_kind_v1(p_jobs[1].kind);
    v_has_order CONSTANT boolean := EXISTS (SELECT FROM {schema}.job_limit WHERE ordered);
    v_first {schema}.lane_update;
    v_job record;
    o {schema}.outlook_v1;
    v_levels integer[];
    v_closed_level integer;
    v_checked_scope bytea;
    v_closed_scope bytea;
    v_closed_lane bytea;
    -- The last job that a budget had no room for. A later one in its key must leave at least as much room for others,
    -- unless it holds an ordered key.
    v_refused {schema}.candidate_v1;
    v_refused_level integer;
BEGIN
    FOR v_first IN
        SELECT scope, kind, job_group, place FROM unnest(p_jobs) WITH ORDINALITY
        ORDER BY min(ordinality) OVER (PARTITION BY scope), ordinality
    LOOP
        CONTINUE WHEN {schema}.created_at_v1(v_first.place) >= p_oldest;
        CONTINUE WHEN v_first.scope = v_closed_scope OR v_first.scope || v_first.job_group = v_closed_lane;
        IF {schema}.is_lane_full_v1((v_first.scope, v_first.kind, v_first.job_group, ''), p_now) THEN
            v_closed_lane := v_first.scope || v_first.job_group;
            CONTINUE;
        END IF;
        v_closed_level := NULL;
        FOR v_job IN
            SELECT due.place, j.* FROM (
                SELECT v_first.place WHERE NOT p_and_later
                UNION ALL
                SELECT place
                FROM {schema}.lane_jobs_v1(v_first.scope, v_first.kind, v_first.job_group, v_first.place, p_now)
                WHERE p_and_later AND is_due AND place < {schema}.place_at_v1(v_first.place, p_oldest)
            ) due, LATERAL (
                SELECT not_before, requeued, coalesce((SELECT cost FROM {schema}.job_cost WHERE id = job.id), 1) AS cost
                FROM {schema}.job WHERE id = substr(due.place, 10) OFFSET 0
            ) j
        LOOP
            EXIT WHEN {schema}.created_at_v1(v_job.place) >= p_oldest;
            CONTINUE WHEN v_job.not_before >= p_oldest;
            CONTINUE WHEN v_refused_level IS NOT NULL AND v_job.place > v_refused.place
                AND v_job.cost >= v_refused.cost
                AND (v_refused_level < 1 OR v_first.scope = v_refused.scope)
                AND (v_refused_level < 2 OR v_first.job_group = v_refused.job_group)
                AND NOT (v_has_order AND v_job.requeued);
            o := {schema}.job_outlook_v1(v_job.place, v_first.scope, v_kinds, p_now, p_names_scope, false);
            v_closed_level := o.blocked_level;
            v_levels := ARRAY(
                SELECT level FROM {schema}.lane_budgets_v1(v_first.scope, v_first.kind, v_first.job_group)
                WHERE o.place IS NOT NULL
            );
            IF 1 = ANY (v_levels) AND v_first.scope IS DISTINCT FROM v_checked_scope THEN
                v_checked_scope := v_first.scope;
                IF ({schema}.next_in_line_v1(v_first.scope, v_first.kind, p_now, p_names_scope)).refused_level = 1 THEN
                    v_closed_level := least(v_closed_level, 1);
                    EXIT;
                END IF;
            END IF;
            IF 2 = ANY (v_levels) AND o.blocked_level IS NULL AND (
                {schema}.lane_outlook_v1((v_first.scope, v_first.kind, v_first.job_group, ''), p_now, p_names_scope)
            ).refused_level = 2 THEN
                v_closed_level := 2;
            ELSIF o.ready_since IS NOT NULL THEN
                p_oldest := least(p_oldest, o.ready_since);
            ELSIF o.blocked_level IS NULL THEN
                SELECT * INTO v_refused FROM {schema}.candidate_at_v1(v_job.place);
                v_refused_level := coalesce(o.refused_level, (
                    SELECT min(level) FROM {schema}.lane_budgets_v1(v_first.scope, v_first.kind, v_first.job_group)
                    WHERE cost_count < v_job.cost
                ));
            END IF;
            EXIT WHEN v_closed_level IS NOT NULL;
        END LOOP;
        EXIT WHEN v_closed_level = 0;
        IF v_closed_level = 1 THEN
            v_closed_scope := v_first.scope;
        ELSIF v_closed_level = 2 THEN
            v_closed_lane := v_first.scope || v_first.job_group;
        END IF;
    END LOOP;
    RETURN p_oldest;
END $$;

-- Returns when a budget, an override's rate or a cooldown next admits a job. It may return an earlier time.
CREATE FUNCTION {schema}.next_opening_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    v_sample CONSTANT integer := 16;
    v_max_rows CONSTANT integer := 256;
    v_min_wait_us CONSTANT bigint := 50000;
    v_kind bytea;
    v_places bytea[];
    v_has_ready boolean;
    v_at bigint;
BEGIN
    SELECT min(closed_until) INTO v_at FROM (
        SELECT *, row_number() OVER (ORDER BY closed_until) AS n FROM (
            (
                SELECT scope, kind, closed_until FROM {schema}.lane
                WHERE closed_until > p_now AND closed_until < v_never ORDER BY closed_until LIMIT v_max_rows
            ) UNION ALL (
                SELECT scope, kind, closed_until FROM {schema}.scope_head
                WHERE closed_until > p_now AND closed_until < v_never ORDER BY closed_until LIMIT v_max_rows
            )
        ) closed
    ) soonest WHERE n = v_max_rows OR (scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1);
    FOR v_kind IN SELECT * FROM {schema}.lane_kinds_v1(p_scope, p_kinds) UNION ALL SELECT NULL LOOP
        v_places := CASE WHEN v_kind IS NULL THEN ARRAY(
            SELECT place FROM {schema}.unmarked_jobs_v1(p_scope, p_kinds, p_now) WHERE is_limited LIMIT v_sample
        ) ELSE ARRAY(
            SELECT {schema}.lane_front_v1(lane, p_now) FROM (
                SELECT lane FROM {schema}.open_lanes_v1(p_scope, v_kind, p_now, v_sample) lane
                ORDER BY place LIMIT v_sample
            ) first
        ) END;
        SELECT least(v_at, min(opens_at)), count(ready_since) > 0 INTO v_at, v_has_ready
        FROM unnest(v_places) place, {schema}.job_outlook_v1(place, p_scope, p_kinds, p_now, p_scope IS NOT NULL, true);
        -- A job outside the sample may fit whenever a cost leaves a window. So may one for which a fair lease, which
        -- keeps more room, has found none.
        IF cardinality(v_places) = v_sample OR (v_has_ready AND p_scope IS NULL AND EXISTS (SELECT FROM {schema}.turn))
        THEN
            v_at := least(v_at, (
                SELECT min(greatest({schema}.add_time_v1(at, b.cost_us), p_now + v_min_wait_us))
                FROM {schema}.limit_budget b, LATERAL (
                    SELECT at FROM {schema}.limit_spend WHERE name = b.name AND at > p_now - b.cost_us
                    ORDER BY at LIMIT 1
                ) oldest WHERE v_kind IS NULL OR width_bucket(v_kind, b.kind_bounds) % 2 = 1
            ));
        END IF;
    END LOOP;
    RETURN v_at;
END $$;

ALTER FUNCTION {schema}.next_window_v1 RENAME TO next_start_v1;

-- Returns when a limit, a reserved slot or a pause next stops holding back jobs. It may return an earlier time.
CREATE FUNCTION {schema}.next_window_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
    v_at bigint;
BEGIN
    IF {schema}.end_pauses_v1(p_now) THEN  -- the caller's snapshot still has them
        v_at := {schema}.next_due_v1(p_scope, p_kinds, p_now);
    END IF;
    RETURN least(
        v_at,
        (SELECT min(ends_at) FROM {schema}.reserved_slot WHERE ends_at > p_now),
        (
            SELECT min(until) FROM {schema}.pause_end WHERE until > p_now
                AND (scope = '' OR scope = coalesce(p_scope, scope))
                AND (kind = '' OR width_bucket(kind, p_kinds) % 2 = 1 OR EXISTS (SELECT FROM {schema}.limit_budget))
        ),
        CASE WHEN EXISTS (SELECT FROM {schema}.job_limit) THEN {schema}.next_start_v1(p_scope, p_kinds, p_now) END,
        CASE WHEN EXISTS (SELECT FROM {schema}.limit_budget) OR EXISTS (SELECT FROM {schema}.key_setting)
            THEN {schema}.next_opening_v1(p_scope, p_kinds, p_now) END
    );
END $$;

-- The inputs of ready_jobs.py.

-- As in migration 0001. `most` is the largest bigint if only a budget applies.
CREATE OR REPLACE FUNCTION {schema}.pending_kinds_v1(p_scope bytea, p_kinds bytea[])
RETURNS TABLE (scope bytea, kind bytea, grouped boolean, most bigint) LANGUAGE sql STABLE AS $$
    SELECT c.scope, c.kind, g.grouped, (
        SELECT min(least(running, rate_count, 9223372036854775807)) FROM {schema}.lease_limits_v1() l
        WHERE {schema}.limit_matches_v1(l, c.scope, c.kind, g.grouped)
    )
    FROM (
        SELECT scope, kind FROM {schema}.count_delta
        WHERE state = 0 AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        GROUP BY scope, kind HAVING sum(delta) > 0 OFFSET 0
    ) c, (VALUES (false), (true)) g (grouped)
    WHERE NOT {schema}.is_paused_v1(c.scope, c.kind)
$$;

-- The unpaused jobs that have become due since the last lease.
CREATE OR REPLACE FUNCTION {schema}.unmarked_jobs_v1(p_scope bytea, p_kinds bytea[], p_now bigint)
RETURNS TABLE (place bytea, scope bytea, kind bytea, job_group bytea, is_limited boolean) LANGUAGE sql STABLE AS $$
    SELECT place, scope, kind, job_group, EXISTS (
        SELECT FROM {schema}.lease_limits_v1() l WHERE {schema}.limit_matches_v1(l, j.scope, j.kind, j.grouped)
    )
    FROM {schema}.job j
    WHERE NOT ready AND not_before <= p_now AND {schema}.is_due_v1(not_before, expires_at, moved_at, p_now)
        AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        AND NOT {schema}.is_paused_v1(scope, kind)
$$;

-- Returns the places of as many of a lane's first jobs as its limits could allow, and under a budget of one more.
CREATE FUNCTION {schema}.lane_prefix_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint)
RETURNS SETOF bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_max_cost bigint := {schema}.max_cost_v1(p_scope, p_kind, p_group);
    v_room bigint := v_max_cost;
    v_most bigint;
    v_job record;
BEGIN
    SELECT min(least(own.running, own.rate_count)) INTO v_most FROM {schema}.job_limit l,
        {schema}.limit_of_key_v1(l, {schema}.limit_key_v1(l.per, p_scope, p_kind, p_group)) own
    WHERE {schema}.limit_matches_v1(l, p_scope, p_kind, p_group <> '');
    IF v_max_cost IS NULL THEN
        RETURN QUERY
        SELECT place FROM {schema}.lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now) WHERE is_due LIMIT v_most;
        RETURN;
    END IF;
    FOR v_job IN
        SELECT place, coalesce((SELECT cost FROM {schema}.job_cost WHERE id = substr(place, 10)), 1) AS cost
        FROM {schema}.lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now) WHERE is_due
    LOOP
        CONTINUE WHEN v_job.cost > v_max_cost;
        RETURN NEXT v_job.place;
        v_room := v_room - v_job.cost;
        v_most := v_most - 1;
        EXIT WHEN v_room < 0 OR v_most < 0;
    END LOOP;
END $$;
