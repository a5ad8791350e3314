-- The values stored by `Queue.configure`, as JSON.
CREATE TABLE {schema}.setting (name bytea PRIMARY KEY, value bytea NOT NULL);

-- The values that processes were recently configured with. Processes that agree share a row.
CREATE TABLE {schema}.setting_request (
    name bytea,
    digest bytea,  -- of the value, which may be too long for an index
    value bytea NOT NULL,
    expires_at bigint NOT NULL,  -- by the database's clock
    PRIMARY KEY (name, digest)
);
