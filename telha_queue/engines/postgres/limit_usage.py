"""What the keys of a limit have used, and which rules block a job."""

from __future__ import annotations

from telha_queue.engines.interface import KeyUsages, LimitBlocks
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.limit_rows import read_key, read_override

_USAGE = """
    WITH spec AS (
        SELECT l, l.*, b.cost_count, b.cost_us FROM {schema}.job_limit l LEFT JOIN {schema}.limit_budget b USING (name)
        WHERE name = $1
    ), own AS MATERIALIZED (
        SELECT * FROM {schema}.key_setting WHERE name = $1
    ), costly AS (  -- job_cost also has the finished jobs, so the planner must be free to start from the due ones
        SELECT scope, kind, job_group, cost, count(*) AS jobs FROM (
            SELECT scope, kind, job_group, cost, not_before, expires_at, moved_at
            FROM {schema}.job JOIN {schema}.job_cost USING (id) WHERE ready
            UNION ALL SELECT scope, kind, job_group, cost, not_before, expires_at, moved_at
            FROM {schema}.job JOIN {schema}.job_cost USING (id) WHERE NOT ready AND not_before <= $3
            UNION ALL SELECT j.scope, j.kind, j.job_group, cost, j.not_before, expires_at, moved_at
            FROM {schema}.job j JOIN {schema}.parked_job USING (id, version) WHERE NOT ready AND j.not_before IS NULL
        ) due WHERE (SELECT cost_count FROM spec) IS NOT NULL
            AND cost > least((SELECT cost_count FROM spec), (SELECT min(cost_count) FROM own))
            AND {schema}.is_due_v1(not_before, expires_at, moved_at, $3)
        GROUP BY scope, kind, job_group, cost
    ), uses (key, leased, started, spent, pending, oversized) AS (
        SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group), 1, 0, 0, 0, 0
        FROM spec, {schema}.taken_slots_v1($3) j WHERE {schema}.limit_matches_v1(l, j.scope, kind, grouped)
        UNION ALL
        SELECT key, 0, 1, 0, 0, 0 FROM spec, {schema}.limit_start s LEFT JOIN own USING (key)
        WHERE s.name = $1 AND at > $3 - coalesce(own.rate_us, spec.rate_us)
        UNION ALL
        SELECT key, 0, 0, {schema}.spent_v1($1, key, $3 - coalesce(own.cost_us, spec.cost_us)), 0, 0
        FROM spec, {schema}.limit_total t LEFT JOIN own USING (key) WHERE t.name = $1
        UNION ALL
        SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group), 0, 0, 0, jobs, 0 FROM spec, LATERAL (
            SELECT scope, kind, '', delta FROM {schema}.count_delta
            WHERE waiting IS NOT NULL AND per <> 'group' AND state = 0
            UNION ALL SELECT scope, kind, job_group, 1 FROM {schema}.job
            WHERE waiting IS NOT NULL AND per = 'group' AND grouped AND state = 0 OFFSET 0
        ) j (scope, kind, job_group, jobs) WHERE {schema}.backlog_matches_v1(l, j.scope, kind, job_group <> '')
        UNION ALL
        SELECT matching.key, 0, 0, 0, 0, jobs FROM (
            SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group) AS key, cost, jobs, cost_count
            FROM spec, costly j WHERE {schema}.limit_matches_v1(l, j.scope, kind, job_group <> '')
        ) matching LEFT JOIN own USING (key) WHERE cost > coalesce(own.cost_count, matching.cost_count)
        UNION ALL
        SELECT key, 0, 0, 0, 0, 0 FROM own WHERE cooldown_until > $3
    )
    SELECT spec.per, key, leased, started, spent, pending, oversized, cooling_until,
        own.running, own.rate_count, own.rate_us, own.cost_count, own.cost_us, own.waiting
    FROM spec, (
        SELECT key, sum(leased)::bigint, sum(started)::bigint, sum(spent)::bigint, sum(pending)::bigint,
            sum(oversized)::bigint
        FROM uses GROUP BY key
    ) sums (key, leased, started, spent, pending, oversized) LEFT JOIN own USING (key), LATERAL (
        SELECT CASE WHEN cooldown_until > $3 AND coalesce(spec.running, spec.rate_count, spec.cost_count) IS NOT NULL
            THEN cooldown_until END
    ) cooldown (cooling_until), LATERAL (
        SELECT cooling_until IS NOT NULL OR oversized > 0 OR (pending >= coalesce(own.waiting, spec.waiting)) IS TRUE
    ) state (is_stalled)
    WHERE is_stalled OR leased > 0 OR started > 0 OR spent > 0
    ORDER BY is_stalled DESC, leased DESC, started DESC, spent DESC, key LIMIT $2"""
_BLOCKS = """
    SELECT limit_name, reason, until, substr(other, 10)
    FROM {schema}.job j, {schema}.job_blocks_v1(place, false, $3, NULL) WITH ORDINALITY b
    WHERE id = $2 AND (j.scope = $1 AND state = 0) IS TRUE ORDER BY ordinality"""


def key_usages(database: Database, name: str, max_keys: int, now_us: int) -> KeyUsages:
    """See `Engine.limit_usage`. Requires a transaction."""
    database.read("SELECT set_config('jit', 'off', true)")
    rows = database.read(_USAGE, (name.encode(), max_keys, now_us))
    return [
        (*read_key(by, key), running, starts, cost, waiting, oversized, until, read_override(name, by, key, own))
        for by, key, running, starts, cost, waiting, oversized, until, *own in rows
    ]


def job_blocks(database: Database, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
    """See `Engine.blocking_limits`. Requires the planner settings of a lease."""
    rows = database.read(_BLOCKS, (scope, job_id, now_us))
    return [(name.decode(errors="replace"), reason, until_us, other) for name, reason, until_us, other in rows]
