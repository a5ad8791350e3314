-- Limits and their usage. Running and waiting jobs are counted from `job`, so a slot cannot leak.

CREATE TABLE {schema}.job_limit (
    name bytea PRIMARY KEY,
    scope bytea,  -- NULL matches any
    kinds bytea[],  -- as given: "=" and a kind, or "^" and a prefix
    per text NOT NULL CHECK (per IN ('group', 'scope', 'kind', 'all')),
    running bigint,
    rate_count bigint,
    rate_us bigint,
    ordered boolean NOT NULL,
    waiting bigint,
    kind_bounds bytea[] NOT NULL  -- see parameters.py
);

-- Recent leases under a rate limit. `seq` numbers those of a key in time order, so two probes count a window.
CREATE TABLE {schema}.limit_start (name bytea NOT NULL, key bytea NOT NULL, at bigint NOT NULL, seq bigint)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX limit_start_of_key ON {schema}.limit_start (name, key, at, seq);
CREATE INDEX limit_start_by_age ON {schema}.limit_start (name, at);

CREATE TYPE {schema}.usage_v1 AS (
    running bigint,  -- at most the limit
    starts bigint,
    full_until bigint,
    holder bytea  -- the place of the pending job that an ordered key must run first
);

-- `waiting` limits lock their keys, which hash to these rows. Advisory locks on the keys of a large transaction could
-- exhaust shared memory.
CREATE TABLE {schema}.backlog_lock (bucket integer PRIMARY KEY);

CREATE TYPE {schema}.lane_v1 AS (scope bytea, kind bytea, job_group bytea);
