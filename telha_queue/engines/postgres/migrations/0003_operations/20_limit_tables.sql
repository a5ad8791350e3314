-- Costs, budgets, overrides, cooldowns and the ends of pauses. They are stored beside `job`, `job_limit` and `pause`,
-- because an upgrade must not lock those tables, and earlier releases depend on their columns.

-- The cost in a job's record, unless it is 1.
CREATE TABLE {schema}.job_cost (id bytea PRIMARY KEY, cost bigint NOT NULL);

-- A limit's `cost_rate`. It is deleted once the limit no longer has this scope, `per` and kind_bounds.
CREATE TABLE {schema}.limit_budget (
    name bytea PRIMARY KEY,
    scope bytea,
    per text NOT NULL,
    kind_bounds bytea[] NOT NULL,
    cost_count bigint NOT NULL,
    cost_us bigint NOT NULL
);

-- Recent leases under a budget. This table and the next are written under the scheduler lock.
CREATE TABLE {schema}.limit_spend (
    name bytea,
    key bytea,
    at bigint,
    number bigint GENERATED ALWAYS AS IDENTITY,
    cost bigint NOT NULL,
    id bytea NOT NULL,  -- of the job, whose last row for each limit is that of its latest lease
    generation bigint,  -- of the lease, if `telha copy` wrote the row; a claim does not know it
    PRIMARY KEY (name, key, at, number)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX limit_spend_by_age ON {schema}.limit_spend (name, at);
CREATE INDEX limit_spend_of_job ON {schema}.limit_spend (id);

-- The sum of a key's costs after a time. Leases move that time along with the window, so they never sum the window.
CREATE TABLE {schema}.limit_total (
    name bytea,
    key bytea,
    counted_after bigint NOT NULL,
    total bigint NOT NULL,
    PRIMARY KEY (name, key)
) WITH (fillfactor = 50, vacuum_truncate = false);

-- The override and the cooldown of one key. The rows of a limit are deleted once it no longer has this `per`.
CREATE TABLE {schema}.key_setting (
    name bytea,
    key bytea,
    per text NOT NULL,
    running bigint,
    rate_count bigint,
    rate_us bigint,
    cost_count bigint,
    cost_us bigint,
    waiting bigint,
    cooldown_until bigint,
    PRIMARY KEY (name, key)
);
CREATE INDEX key_setting_cooling ON {schema}.key_setting (cooldown_until) WHERE cooldown_until IS NOT NULL;

-- Oversized jobs whose `ready` and `not_before` a lease has cleared, so that no later lease reads them. Any write to
-- the job derives those columns again and changes its version, after which the row here has no meaning.
CREATE TABLE {schema}.parked_job (
    id bytea PRIMARY KEY,
    version bigint NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    not_before bigint,
    cost bigint NOT NULL
);
CREATE INDEX parked_job_of_lane ON {schema}.parked_job (scope, job_group, kind, cost);

-- The end of the pause with the same scope, kind and `at`. It outlives the pause briefly, for waiters that missed it.
CREATE TABLE {schema}.pause_end (
    scope bytea,
    kind bytea,
    at bigint NOT NULL,
    until bigint NOT NULL,
    PRIMARY KEY (scope, kind)
);
