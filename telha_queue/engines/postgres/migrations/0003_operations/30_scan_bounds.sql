-- See functions/scan_bounds.sql.

-- Every write that makes jobs ready or delayed adds a row for each of their scopes and kinds.
CREATE TABLE {schema}.arrival (
    xid bigint DEFAULT pg_current_xact_id()::text::bigint,
    number bigint GENERATED ALWAYS AS IDENTITY,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    place bytea,  -- of the first ready job
    not_before bigint,  -- of the first delayed job
    PRIMARY KEY (xid, number)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000, vacuum_truncate = false);

-- Has a row from an upgrade until the transactions that were open at its commit have ended. They may still run the
-- previous functions, which record no arrivals, so no bound is found meanwhile.
CREATE TABLE {schema}.upgrade_wait (
    version integer PRIMARY KEY,
    transactions text[]  -- virtual and permanent ids; NULL until they are listed, after the commit
);
INSERT INTO {schema}.upgrade_wait SELECT 3 FROM pg_class
WHERE oid = '{schema}.job_pkey'::regclass AND xmin <> pg_current_xact_id()::xid;  -- not in a new queue

-- The client keeps a bound as text and does not read it.
CREATE TYPE {schema}.scan_bound_v1 AS (
    scope bytea,  -- with kind_bounds, the lease filter
    kind_bounds bytea[],
    server_start double precision,  -- another server may have lost commits, and reused their transaction ids
    stats_reset double precision,  -- so may this one, in a crash that kept its start time but reset its statistics
    pauses bytea,  -- a digest of the pauses whose jobs were left out, if any
    next_xid bigint,  -- the snapshot saw every arrival below this, except those of running_xids
    running_xids bigint[],  -- in ascending order
    kinds bytea[],  -- those with ready jobs
    after bytea,  -- below the place of every ready job; NULL if there is none
    not_before bigint  -- the earliest of the delayed jobs of any scope and kind; NULL if there is none
);
