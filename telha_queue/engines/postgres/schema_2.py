"""The reports on limits for a schema of version 2, which a role that cannot upgrade it may still use.

Each query has the parameters and the columns of its namesake in limit_usage.py or ready_jobs.py.
"""

USAGE = """
    SELECT per, key, sum(leased)::bigint, sum(started)::bigint, 0, 0, 0, NULL FROM {schema}.job_limit l, LATERAL (
        SELECT {schema}.limit_key_v1(per, scope, kind, job_group), 1, 0 FROM {schema}.job
        WHERE state = 1 AND {schema}.limit_matches_v1(l, scope, kind, grouped)
        UNION ALL SELECT key, 0, 1 FROM {schema}.limit_start WHERE name = $1 AND at > $3 - rate_us
    ) used (key, leased, started)
    WHERE name = $1 GROUP BY per, key ORDER BY 3 DESC, 4 DESC, key LIMIT $2"""
BLOCKS = """
    SELECT name, reason, until, other
    FROM {schema}.job j JOIN {schema}.job_limit l ON {schema}.limit_matches_v1(l, j.scope, kind, grouped),
        {schema}.key_usage_v1(l, {schema}.limit_key_v1(per, j.scope, kind, job_group), $3) u, LATERAL (VALUES
            (1, u.running >= l.running, 'running', NULL, NULL),
            (2, full_until IS NOT NULL, 'rate', full_until, NULL),
            (3, holder <> place, 'ordered', NULL, substr(holder, 10))
        ) rules (number, blocks, reason, until, other)
    WHERE id = $2 AND (j.scope = $1 AND state = 0) IS TRUE AND blocks ORDER BY name, number"""
LANE_HEADS = """
    SELECT scope, kind, ARRAY(SELECT place || job_group FROM {schema}.marked_jobs_v1(scope, kind, grouped, $3))
    FROM {schema}.pending_kinds_v1($1, $2) WHERE most IS NOT NULL"""
SLOTS = """
    SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group), count(*) FROM {schema}.job_limit l, {schema}.job j
    WHERE name = $1 AND $2::bigint IS NOT NULL AND state = 1 AND {schema}.limit_matches_v1(l, j.scope, kind, grouped)
    GROUP BY 1"""
