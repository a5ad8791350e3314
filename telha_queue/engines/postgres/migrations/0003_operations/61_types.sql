-- The types of functions/cost_budgets.sql and functions/limit_reports.sql.

-- The budget of one key, with its override applied.
CREATE TYPE {schema}.budget_v1 AS (
    name bytea, key bytea, level integer, per text, kind_bounds bytea[], cost_count bigint, cost_us bigint,
    used bigint  -- NULL until it is read
);

CREATE TYPE {schema}.candidate_v1 AS (
    place bytea, scope bytea, kind bytea, job_group bytea, cost bigint, version bigint, expires_at bigint,
    requeued boolean
);

-- A row of limit_spend, and its key's row of limit_total once that includes it.
CREATE TYPE {schema}.spend_v1 AS (
    name bytea, key bytea, at bigint, cost bigint, id bytea, counted_after bigint, total bigint
);

CREATE TYPE {schema}.verdict_v1 AS (
    budgets {schema}.budget_v1[],  -- those that the job counts against; NULL unless they all admit it
    cost bigint,
    version bigint,
    skipped_key bytea,  -- the key that refused it
    oversized bytea,  -- the place of an oversized job that could not be parked
    has_corrected boolean  -- whether the next call will have less to do
);

CREATE TYPE {schema}.outlook_v1 AS (
    ready_since bigint,  -- NULL if a limit blocks the job
    opens_at bigint,  -- NULL unless time alone ends every block
    blocked_level integer,  -- the widest level at which a rule other than a budget blocks all other jobs too
    place bytea,  -- NULL if the job is oversized, or a rule other than a budget blocks it
    refused_level integer  -- the narrowest level at which a budget refuses the job
);
