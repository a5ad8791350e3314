-- Since when the oldest job has been ready. `p_kinds` comes from `kind_bounds` in parameters.py. The notes of
-- limit_reports.sql apply to the functions that consider limits.

CREATE OR REPLACE FUNCTION {schema}.created_at_v1(place bytea) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT ('x' || encode(substr(place, 2, 8), 'hex'))::bit(64)::bigint
$$;

-- Like oldest_ready_v1, but ignores limits.
CREATE OR REPLACE FUNCTION {schema}.oldest_due_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    -- Visiting each scope avoids scanning the backlog of a paused one.
    by_scope boolean := p_scope IS NOT NULL OR EXISTS (SELECT FROM {schema}.pause WHERE scope > '');
    last_place CONSTANT bytea := decode(repeat('ff', 25), 'hex');
    v_scope bytea := coalesce(p_scope, '');
    v_kind bytea := '';
    v_place bytea := '';
    v_grouped boolean := false;
    v_due bigint;
    oldest bigint;
BEGIN
    -- Among jobs without a due time, only the first of each kind and priority can be the oldest.
    LOOP
        IF by_scope THEN
            SELECT scope, kind, grouped, place INTO v_scope, v_kind, v_grouped, v_place FROM {schema}.job
            WHERE ready AND (scope, kind, grouped, place) > (v_scope, v_kind, v_grouped, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY scope, kind, grouped, place LIMIT 1;
        ELSE
            SELECT kind, place INTO v_kind, v_place FROM {schema}.job
            WHERE ready AND state = 0 AND (kind, place) > (v_kind, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY kind, place LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND OR v_scope <> p_scope;
        IF {schema}.is_wanted_v1(v_kind, p_kinds)
            AND NOT EXISTS (SELECT FROM {schema}.pause WHERE scope = v_scope AND kind IN ('', v_kind))
        THEN
            oldest := least(oldest, {schema}.created_at_v1(v_place));
            v_place := substr(v_place, 1, 1) || last_place;
        ELSE
            v_place := last_place;
        END IF;
    END LOOP;
    FOR v_kind IN SELECT * FROM {schema}.scheduled_kinds_v1(p_kinds) LOOP
        FOR v_due, v_place IN
            SELECT * FROM {schema}.scheduled_jobs_v1(p_scope, v_kind, p_now)
            WHERE not_before <= p_now ORDER BY not_before
        LOOP
            EXIT WHEN v_due >= oldest;
            oldest := least(oldest, greatest(v_due, {schema}.created_at_v1(v_place)));
        END LOOP;
    END LOOP;
    RETURN oldest;
END $$;

-- Returns since when the oldest job that no limit blocks has been ready. See Engine.oldest_ready.
CREATE OR REPLACE FUNCTION {schema}.oldest_ready_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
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

-- Returns the lowest place of a priority (the first byte of p_place) that a job created at p_at or later can have.
CREATE OR REPLACE FUNCTION {schema}.place_at_v1(p_place bytea, p_at bigint) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN substr(p_place, 1, 1) || int8send(coalesce(p_at, 9223372036854775807));

-- Returns the earlier of p_oldest and the result of oldest_ready_v1 for the kinds that have lanes. The oldest job of a
-- kind is usually the first of a priority or the first by due time. The open lanes are searched only if an older one
-- may remain.
CREATE OR REPLACE FUNCTION {schema}.oldest_allowed_v1(p_scope bytea, p_kinds bytea[], p_now bigint, p_oldest bigint)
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
CREATE OR REPLACE FUNCTION {schema}.oldest_among_v1(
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
