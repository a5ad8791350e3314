-- See functions/freed_slots.sql.

CREATE TABLE {schema}.freed_slot (
    xid bigint DEFAULT pg_current_xact_id()::text::bigint,
    number bigint GENERATED ALWAYS AS IDENTITY,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    PRIMARY KEY (xid, number)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 0);  -- see may_have_freed_slots_v1

-- Has at most one row. Each version has a higher number, so one index probe finds it among the dead ones.
CREATE TABLE {schema}.freed_watermark (
    number bigint PRIMARY KEY,
    server_start timestamptz NOT NULL,  -- transaction ids mean nothing after a restore into another cluster
    next_xid bigint NOT NULL,  -- freed_slot has no rows below this, except those of running_xids
    running_xids bigint[] NOT NULL,
    is_active boolean NOT NULL  -- whether writers should use freed_slot
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
