-- The lanes of 0001_initial/27_lanes.sql, in tables whose dead rows a lease can skip. See functions/lanes.sql.
-- Each inherits from the table that it replaces, so the fsck and ready counts of earlier releases still see its rows.

CREATE TABLE {schema}.lane_update_v2 (
    xid bigint DEFAULT pg_current_xact_id()::text::bigint,
    number bigint GENERATED ALWAYS AS IDENTITY,
    PRIMARY KEY (xid, number)
) INHERITS ({schema}.lane_update)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);

CREATE TABLE {schema}.lane_v2 (
    epoch bigint,
    priority bytea,  -- the first byte of `place`
    PRIMARY KEY (scope, epoch, job_group, kind, priority)
) INHERITS ({schema}.lane)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);

CREATE TABLE {schema}.scope_head_v2 (epoch bigint, PRIMARY KEY (scope, epoch, kind)) INHERITS ({schema}.scope_head)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);

-- Inside a block, these are part of the upgrade's transaction instead of later steps. Their tables are still empty.
DO $$ BEGIN
    CREATE INDEX lane_v2_open ON {schema}.lane_v2 (scope, epoch, kind, place) WHERE closed_until IS NULL;
    CREATE INDEX lane_v2_closed ON {schema}.lane_v2 (epoch, closed_until) WHERE closed_until IS NOT NULL;
    CREATE INDEX scope_head_v2_open ON {schema}.scope_head_v2 (epoch, kind, place) WHERE closed_until IS NULL;
    CREATE INDEX scope_head_v2_in_turn ON {schema}.scope_head_v2 (epoch, kind, scope, place) WHERE closed_until IS NULL;
    CREATE INDEX scope_head_v2_closed ON {schema}.scope_head_v2 (epoch, closed_until) WHERE closed_until IS NOT NULL;
    -- These conditions always hold. They keep the planner from choosing the index for a query that omits them.
    CREATE INDEX lane_update_v2_in_scope ON {schema}.lane_update_v2 (scope, xid, kind) WHERE job_group >= '';
    CREATE INDEX lane_v2_in_scope ON {schema}.lane_v2 (scope, epoch, kind, place) WHERE job_group >= '';
    CREATE INDEX lane_v2_in_kind ON {schema}.lane_v2 (epoch, kind, place) WHERE priority >= '';
END $$;

-- These two have at most one row. Each version has a higher number, so one index probe finds it among the dead ones.
CREATE TABLE {schema}.lane_watermark (
    number bigint PRIMARY KEY,
    server_start timestamptz NOT NULL,  -- transaction ids mean nothing after a restore into another cluster
    next_xid bigint NOT NULL,  -- lane_update_v2 has no rows below this, except those of running_xids
    running_xids bigint[] NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);

CREATE TABLE {schema}.lane_epoch (
    number bigint PRIMARY KEY,
    epoch bigint NOT NULL,  -- of every row in lane_v2 and scope_head_v2
    dead_reads bigint NOT NULL  -- the dead entries that leases have read in this epoch
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);

-- Leases still check these tables, which no longer collect enough dead rows to reach their earlier threshold.
ALTER TABLE {schema}.lane_update SET (autovacuum_vacuum_threshold = 50);
ALTER TABLE {schema}.lane SET (autovacuum_vacuum_threshold = 50);
ALTER TABLE {schema}.scope_head SET (autovacuum_vacuum_threshold = 50);
