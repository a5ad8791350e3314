-- What limits allow now and when that changes, without the scheduler lock. Unless they have their own, these functions
-- require the settings of schedule_v1.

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
    refused_level integer  -- the widest level at which a budget refuses the job
);

-- Summarizes the blocks of a job that a filter matches. If it must wait for the holder of an ordered key, and the
-- filter matches that, the times are those of the holder. `opens_at` is of use only with p_is_waiter, which also
-- counts the room that a call with this scope keeps.
CREATE FUNCTION {schema}.job_outlook_v1(
    p_place bytea, p_scope bytea, p_kinds bytea[], p_now bigint, p_is_waiter boolean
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
            min(limit_level) FILTER (WHERE reason = 'cost') AS refused_level,
            (array_agg(other ORDER BY limit_level) FILTER (WHERE reason = 'ordered'))[1] AS holder
        INTO v_blocks FROM {schema}.job_blocks_v1(p_place, p_is_waiter AND p_scope IS NOT NULL, p_now, v_max_rows);
        o.ready_since := CASE WHEN v_blocks.blocks = 0 THEN v_since END;
        o.opens_at := CASE WHEN v_blocks.timed = v_blocks.blocks THEN v_blocks.until END;
        IF v_is_holder = 0 THEN
            o.blocked_level := v_blocks.blocked_level;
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
CREATE FUNCTION {schema}.open_lanes_v1(p_scope bytea, p_kind bytea, p_now bigint, p_n integer)
RETURNS SETOF {schema}.lane_update LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN QUERY WITH updates AS MATERIALIZED (
        SELECT * FROM {schema}.lane_update
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
        ORDER BY scope LIMIT 32 * p_n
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

-- Returns since when the oldest job that no limit blocks has been ready.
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

-- Returns the jobs of a kind that may have been due the longest, and since when at the earliest: the first of each
-- priority among those without a due time, and the first p_n by due time. Ignores limits.
CREATE FUNCTION {schema}.longest_due_v1(p_scope bytea, p_kind bytea, p_now bigint, p_n integer)
RETURNS TABLE (since bigint, place bytea) LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_after bytea := '';
BEGIN
    LOOP
        IF p_scope IS NULL THEN
            SELECT j.place INTO place FROM {schema}.job j
            WHERE ready AND state = 0 AND kind = p_kind AND j.place > v_after
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY j.place LIMIT 1;
        ELSE
            SELECT head.place INTO place FROM (VALUES (false), (true)) g (grouped), LATERAL (
                SELECT j.place FROM {schema}.job j
                WHERE ready AND scope = p_scope AND kind = p_kind AND j.grouped = g.grouped AND j.place > v_after
                    AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
                ORDER BY j.place LIMIT 1
            ) head ORDER BY head.place LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND;
        since := {schema}.created_at_v1(place);
        RETURN NEXT;
        v_after := substr(place, 1, 1) || decode(repeat('ff', 25), 'hex');
    END LOOP;
    RETURN QUERY SELECT * FROM {schema}.scheduled_jobs_v1(p_scope, p_kind, p_now)
    WHERE not_before <= p_now ORDER BY not_before LIMIT p_n;
END $$;

-- Lowers p_oldest by the jobs of the kinds that have lanes. It examines the first jobs of each kind and, if there are
-- more, those that have been due the longest and the first of each open lane.
CREATE FUNCTION {schema}.oldest_allowed_v1(p_scope bytea, p_kinds bytea[], p_now bigint, p_oldest bigint)
RETURNS bigint LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
    v_sample CONSTANT integer := 32;
    v_kind bytea;
    v_places bytea[];
    v_place bytea;
    o {schema}.outlook_v1;
    v_most integer;
    v_since bigint;
    v_earliest bigint;
    v_lanes {schema}.lane_update[];
BEGIN
    <<kinds>> FOR v_kind IN SELECT * FROM {schema}.lane_kinds_v1(p_scope, p_kinds) LOOP
        v_most := NULL;
        v_places := {schema}.candidates_v1(p_scope, ARRAY[v_kind], '', v_sample, p_now);
        FOREACH v_place IN ARRAY v_places LOOP
            CONTINUE WHEN {schema}.created_at_v1(v_place) >= p_oldest;
            o := {schema}.job_outlook_v1(v_place, p_scope, p_kinds, p_now, false);
            p_oldest := least(p_oldest, o.ready_since);
            CONTINUE kinds WHEN o.blocked_level = 0;  -- all its lanes are open, however many there are
            v_most := CASE o.refused_level WHEN 0 THEN v_sample ELSE v_most END;
        END LOOP;
        CONTINUE WHEN cardinality(v_places) < v_sample;
        v_earliest := NULL;
        FOR v_since, v_place IN
            SELECT * FROM {schema}.longest_due_v1(p_scope, v_kind, p_now, v_sample) ORDER BY since LIMIT v_sample
        LOOP
            v_earliest := least(v_earliest, v_since);
            EXIT WHEN v_since >= p_oldest;
            p_oldest := least(p_oldest, ({schema}.job_outlook_v1(v_place, p_scope, p_kinds, p_now, false)).ready_since);
        END LOOP;
        CONTINUE WHEN p_oldest <= v_earliest;  -- no job of the kind has been due for longer
        v_lanes := ARRAY(
            SELECT lane FROM {schema}.open_lanes_v1(p_scope, v_kind, p_now, v_most) lane ORDER BY substr(place, 2)
        );
        p_oldest := {schema}.oldest_front_v1(v_lanes, true, p_scope, p_kinds, p_now, p_oldest);
    END LOOP;
    FOR v_lanes IN
        SELECT array_agg((scope, kind, job_group, place)::{schema}.lane_update ORDER BY substr(place, 2)) FROM (
            SELECT j.*, row_number() OVER (PARTITION BY scope, kind, job_group ORDER BY place) AS n
            FROM {schema}.unmarked_jobs_v1(p_scope, p_kinds, p_now) j
            WHERE width_bucket(kind, (SELECT limited_kinds FROM {schema}.meta)) % 2 = 1
        ) due WHERE n <= v_sample GROUP BY kind
    LOOP
        p_oldest := {schema}.oldest_front_v1(v_lanes, false, p_scope, p_kinds, p_now, p_oldest);
    END LOOP;
    RETURN p_oldest;
END $$;

-- Lowers p_oldest by the lanes, or else the jobs, of one kind, which are sorted by creation time.
CREATE FUNCTION {schema}.oldest_front_v1(
    p_fronts {schema}.lane_update[], p_are_lanes boolean, p_scope bytea, p_kinds bytea[], p_now bigint, p_oldest bigint
) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_patience CONSTANT integer := 32;  -- after this many refusals, a budget is taken to refuse the later jobs too
    v_front {schema}.lane_update;
    o {schema}.outlook_v1;
    v_refusals integer := 0;
    v_blocked_scopes bytea[] := '{}';
BEGIN
    FOREACH v_front IN ARRAY p_fronts LOOP
        EXIT WHEN {schema}.created_at_v1(v_front.place) >= p_oldest;
        CONTINUE WHEN v_front.scope = ANY (v_blocked_scopes);
        o := {schema}.job_outlook_v1(
            CASE WHEN p_are_lanes THEN {schema}.lane_front_v1(v_front, p_now) ELSE v_front.place END,
            p_scope, p_kinds, p_now, false
        );
        p_oldest := least(p_oldest, o.ready_since);
        v_refusals := v_refusals + num_nonnulls(o.refused_level);
        o.blocked_level := least(o.blocked_level, CASE WHEN v_refusals > v_patience THEN o.refused_level END);
        EXIT WHEN o.blocked_level = 0;
        IF o.blocked_level = 1 THEN
            v_blocked_scopes := v_blocked_scopes || v_front.scope;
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
        FROM unnest(v_places) place, {schema}.job_outlook_v1(place, p_scope, p_kinds, p_now, true);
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
