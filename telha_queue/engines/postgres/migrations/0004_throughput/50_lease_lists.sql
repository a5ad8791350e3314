-- See functions/lease_lists.sql. A key's last row describes its list, and one index probe finds that row.
CREATE TABLE {schema}.lease_list (
    name bytea,
    key bytea,
    number bigint,
    first_number bigint NOT NULL,  -- of the list's first row
    total bigint NOT NULL,  -- the number of ids in this row and the earlier ones
    started_at bigint NOT NULL,  -- when the key's leases were last read from job_leased
    ids bytea[] NOT NULL,
    PRIMARY KEY (name, key, number)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
