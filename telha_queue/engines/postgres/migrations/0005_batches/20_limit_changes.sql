-- The limits that leases check, as apply_limits_v1 last saw them. Its callers do not say which one they have changed.
-- While the table is empty, as it is after the upgrade, any limit may have changed.
CREATE TABLE {schema}.applied_limit (
    name bytea PRIMARY KEY,
    scope bytea,
    per text NOT NULL,
    kind_bounds bytea[] NOT NULL,
    running bigint,
    rate_count bigint,
    rate_us bigint,
    ordered boolean NOT NULL,
    cost_count bigint,
    cost_us bigint
);

-- With the kind first, a change of one budget skips the parked jobs of the others.
CREATE INDEX parked_job_of_kind ON {schema}.parked_job (kind, scope, job_group, cost);
