-- What limits allow now and when that changes, without the scheduler lock. Unless they have their own, these functions
-- require the settings of schedule_v1. Levels are those of level_of_v1: 0 is the queue, 1 a scope and 2 a group.

-- Returns the bounds of a filter that matches one kind.
CREATE OR REPLACE FUNCTION {schema}.only_kind_v1(p_kind bytea) RETURNS bytea[] LANGUAGE sql IMMUTABLE
RETURN ARRAY[p_kind, p_kind || decode('00', 'hex')];

-- Returns every rule that forbids leasing a job, in the order of Engine.blocking_limits. `other` is a place. With
-- p_max_rows, the time of a budget may be early; see fits_at_v1.
CREATE OR REPLACE FUNCTION {schema}.job_blocks_v1(
    p_place bytea, p_names_scope boolean, p_now bigint, p_max_rows integer
) RETURNS TABLE (limit_name bytea, limit_level integer, reason text, until bigint, other bytea)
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

-- Summarizes the blocks of a job that a filter matches. If it must wait for the holder of an ordered key, and the
-- filter matches that, all but `blocked_level` describes the holder. `opens_at` is of use only with p_is_waiter. With
-- p_names_scope, budgets keep the room that a lease of one scope must leave for the others.
CREATE OR REPLACE FUNCTION {schema}.job_outlook_v1(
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
CREATE OR REPLACE FUNCTION {schema}.lane_front_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS bytea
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
CREATE OR REPLACE FUNCTION {schema}.open_lanes_v1(p_scope bytea, p_kind bytea, p_now bigint, p_n integer)
RETURNS SETOF {schema}.lane_update LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
BEGIN
    RETURN QUERY WITH updates AS MATERIALIZED (
        (SELECT * FROM {schema}.pending_updates_v1(p_scope) LIMIT 32 * p_n)
        UNION ALL SELECT scope, kind, job_group, NULL FROM {schema}.reserved_slot
        WHERE p_n IS NULL AND ends_at <= p_now AND scope = coalesce(p_scope, scope)
        UNION ALL SELECT scope, kind, job_group, place FROM {schema}.job
        WHERE p_n IS NULL AND NOT ready AND not_before <= p_now AND scope = coalesce(p_scope, scope)
    ), heads AS (
        SELECT p_scope AS scope WHERE p_scope IS NOT NULL
        UNION (
            SELECT scope FROM {schema}.scope_head_v2
            WHERE p_scope IS NULL AND epoch = v_epoch AND closed_until IS NULL AND kind = p_kind
            ORDER BY place LIMIT p_n
        ) UNION (
            SELECT scope FROM {schema}.scope_head_v2
            WHERE p_scope IS NULL AND epoch = v_epoch AND closed_until <= p_now AND kind = p_kind
            ORDER BY closed_until LIMIT p_n
        ) UNION SELECT scope FROM updates
    )
    SELECT scope, p_kind, job_group, (min(ARRAY[place]))[1] FROM (
        SELECT l.* FROM heads h, LATERAL (
            SELECT scope, job_group, place FROM {schema}.lane_v2
            WHERE closed_until IS NULL AND scope = h.scope AND epoch = v_epoch AND kind = p_kind
                AND (p_n IS NULL OR place = {schema}.next_lane_place_v1(scope, kind, job_group, ''))  -- each lane once
            ORDER BY place LIMIT p_n
        ) l
        UNION ALL (
            SELECT scope, job_group, place FROM {schema}.lane_v2
            WHERE epoch = v_epoch AND closed_until <= p_now AND kind = p_kind AND scope = coalesce(p_scope, scope)
            ORDER BY closed_until LIMIT p_n
        )
        UNION ALL SELECT l.* FROM updates u, LATERAL (
            SELECT scope, job_group, place FROM {schema}.lane_v2
            WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group AND kind = p_kind OFFSET 0
        ) l
        UNION ALL SELECT scope, job_group, place FROM updates WHERE kind = p_kind AND place IS NOT NULL
    ) lanes
    WHERE (scope NOT IN (SELECT scope FROM {schema}.pause WHERE kind IN ('', p_kind)))
        AND NOT {schema}.is_paused_v1('', p_kind)
    GROUP BY scope, job_group;
END $$;

-- The kinds of a filter that have lanes and ready jobs.
CREATE OR REPLACE FUNCTION {schema}.lane_kinds_v1(p_scope bytea, p_kinds bytea[])
RETURNS SETOF bytea LANGUAGE sql STABLE AS $$
    SELECT kind FROM unnest({schema}.ready_kinds_v1(p_scope, '')) kind, {schema}.meta
    WHERE width_bucket(kind, p_kinds) % 2 = 1 AND width_bucket(kind, limited_kinds) % 2 = 1
$$;

-- As lane_front_v1, but includes the jobs that have become due since the last lease. No index has just those of one
-- lane, so it reads the lane's delayed jobs if they are few, and otherwise the newly due jobs of all lanes.
CREATE OR REPLACE FUNCTION {schema}.lane_next_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS bytea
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
CREATE OR REPLACE FUNCTION {schema}.lane_outlook_v1(p_lane {schema}.lane_update, p_now bigint, p_names_scope boolean)
RETURNS {schema}.outlook_v1 LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN {schema}.job_outlook_v1(
        {schema}.lane_next_v1(p_lane, p_now), p_lane.scope, {schema}.only_kind_v1(p_lane.kind), p_now, p_names_scope,
        false
    );
END $$;

-- A shortcut that reads only the rows of one group. If true, the group's own limits hold back every job of the lane.
-- If false, they still may.
CREATE OR REPLACE FUNCTION {schema}.is_lane_full_v1(p_lane {schema}.lane_update, p_now bigint) RETURNS boolean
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
CREATE OR REPLACE FUNCTION {schema}.next_in_line_v1(p_scope bytea, p_kind bytea, p_now bigint, p_names_scope boolean)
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
