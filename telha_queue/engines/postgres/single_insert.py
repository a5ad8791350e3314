"""A statement that stores one new job without the overhead of calling `write_v1`.

It takes that function's required arguments and writes the same rows. It calls the function instead under a limit or the
change feed, for a resent call or a time in the future, and once a migration may have changed the function.

The server locks `job` before it takes the statement's snapshot, so `meta` is as current as in `write_v1`.
"""

INSERTED = 3
"""The result if `write_v1` was not needed."""

# `is_only_row` offers an index. With `enable_seqscan = off`, the plan's cost would otherwise trigger JIT compilation.
INSERT_ONE = f"""
WITH new AS (
    INSERT INTO {{schema}}.receipt SELECT $1 FROM {{schema}}.meta
    WHERE is_only_row AND changes_kept = 0 AND limited_kinds IS NULL AND NOT bounds_backlog
        AND {{schema}}.schema_version() <= 4 AND NOT ($4 AND $3 > {{schema}}.clock_v1() + 5000000)
    ON CONFLICT DO NOTHING RETURNING ($6::{{schema}}.job_v1[])[1] AS j
), stored AS (
    INSERT INTO {{schema}}.job (
        version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
        not_before, expires_at, deadline, requeued, job_group, grouped, stamp_floor
    )
    SELECT $2, (j).id, (j).scope, (j).place, 0, false, (j).ready, (j).moved_at, (j).payload_bytes, (j).kind, (j).record,
        (j).not_before, (j).expires_at, NULL, false, (j).job_group, (j).job_group <> '', nullif((j).expected_version, 0)
    FROM new
), arrived AS (
    INSERT INTO {{schema}}.arrival (scope, kind, place, not_before)
    SELECT (j).scope, (j).kind, CASE WHEN (j).ready THEN (j).place END, CASE WHEN NOT (j).ready THEN (j).not_before END
    FROM new
), counted AS (
    INSERT INTO {{schema}}.count_delta SELECT (j).scope, (j).kind, 0, 1, $3 FROM new
)
SELECT coalesce((SELECT {INSERTED} FROM new), {{schema}}.write_v1($1, $2, $3, $4, $5, $6, $7, $8))
"""
