-- The inputs of ready_jobs.py. The planner inlines all but the last, to which the notes of limit_reports.sql apply.

-- The scopes and kinds that have pending jobs and are not paused, once for jobs with a group and once for the others.
-- `most` is the lowest `running` or rate that applies to those jobs, the largest bigint if only a budget applies, or
-- NULL if no limit does.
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

-- The due jobs of one row of pending_kinds_v1 that are marked ready, in order.
CREATE OR REPLACE FUNCTION {schema}.marked_jobs_v1(p_scope bytea, p_kind bytea, p_grouped boolean, p_now bigint)
RETURNS TABLE (place bytea, job_group bytea) LANGUAGE sql STABLE AS $$
    SELECT place, job_group FROM {schema}.job
    WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = p_grouped
        AND {schema}.is_due_v1(not_before, expires_at, moved_at, p_now)
    ORDER BY place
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
CREATE OR REPLACE FUNCTION {schema}.lane_prefix_v1(
    p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint
) RETURNS SETOF bytea LANGUAGE plpgsql STABLE AS $$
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
