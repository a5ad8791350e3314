-- The inputs of ready_jobs.py. The planner inlines these functions.

-- The scopes and kinds that have pending jobs and are not paused, once for jobs with a group and once for the others.
-- `most` is the lowest `running` or rate that applies to those jobs, or NULL if none does.
CREATE FUNCTION {schema}.pending_kinds_v1(p_scope bytea, p_kinds bytea[])
RETURNS TABLE (scope bytea, kind bytea, grouped boolean, most bigint) LANGUAGE sql STABLE AS $$
    SELECT c.scope, c.kind, g.grouped, (
        SELECT min(least(running, rate_count)) FROM {schema}.job_limit l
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
CREATE FUNCTION {schema}.marked_jobs_v1(p_scope bytea, p_kind bytea, p_grouped boolean, p_now bigint)
RETURNS TABLE (place bytea, job_group bytea) LANGUAGE sql STABLE AS $$
    SELECT place, job_group FROM {schema}.job
    WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = p_grouped
        AND {schema}.is_due_v1(not_before, expires_at, moved_at, p_now)
    ORDER BY place
$$;

-- The unpaused jobs that have become due since the last lease.
CREATE FUNCTION {schema}.unmarked_jobs_v1(p_scope bytea, p_kinds bytea[], p_now bigint)
RETURNS TABLE (place bytea, scope bytea, kind bytea, job_group bytea, is_limited boolean) LANGUAGE sql STABLE AS $$
    SELECT place, scope, kind, job_group, EXISTS (
        SELECT FROM {schema}.job_limit l
        WHERE coalesce(running, rate_count) IS NOT NULL AND {schema}.limit_matches_v1(l, j.scope, j.kind, j.grouped)
    )
    FROM {schema}.job j
    WHERE NOT ready AND not_before <= p_now AND {schema}.is_due_v1(not_before, expires_at, moved_at, p_now)
        AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        AND NOT {schema}.is_paused_v1(scope, kind)
$$;
