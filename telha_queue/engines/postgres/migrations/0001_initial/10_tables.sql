-- Times are microseconds since the epoch. User text is UTF-8 in bytea, which sorts by bytes and can hold NUL.

CREATE TABLE {schema}.meta (
    is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    generation_floor bigint NOT NULL DEFAULT 0,
    changes_kept bigint NOT NULL DEFAULT 0,  -- 0 disables the change feed
    limited_kinds bytea[],  -- the kind bounds of all limits with `running` or a rate; NULL if there are none
    bounds_backlog boolean NOT NULL DEFAULT false  -- whether any limit has `waiting`
);
INSERT INTO {schema}.meta DEFAULT VALUES;

-- `record` is the job, in the format of docs/internals/format.md. SQL never decodes it; rows.py derives the columns.
CREATE TABLE {schema}.job (
    version bigint NOT NULL,  -- random for each write, so a restored database never repeats one
    moved_at bigint NOT NULL,  -- time of the last event other than a heartbeat or archiving
    payload_bytes bigint NOT NULL,
    not_before bigint,  -- only while pending and not blocked by dependencies
    expires_at bigint,  -- only while pending
    deadline bigint,  -- only while leased; not indexed, so heartbeats are heap-only updates
    -- A stamp is a lease, granted at moved_at, that is not in the record yet. Readers apply it.
    stamp_ttl bigint,
    stamp_floor bigint,
    claim bigint,  -- the version that the latest claim wrote, by which a resent claim finds its jobs
    state smallint NOT NULL,  -- JobState: 0 pending, 1 leased, 2 completed, 4 dead
    archived boolean NOT NULL,
    ready boolean NOT NULL,  -- pending, not blocked, and known to be due
    requeued boolean NOT NULL,  -- pending, and leased before
    grouped boolean NOT NULL,
    id bytea PRIMARY KEY,
    scope bytea NOT NULL,
    kind bytea NOT NULL,  -- empty if the record was found to be corrupt
    job_group bytea NOT NULL,  -- empty unless grouped
    place bytea NOT NULL,  -- priority, created_at and id: the lease order
    stamp_worker bytea,
    record bytea NOT NULL
) WITH (
    fillfactor = 80, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000,
    vacuum_index_cleanup = on, vacuum_truncate = false
);
CREATE INDEX job_listed ON {schema}.job (archived, scope, state, place);
-- `grouped` lets a lease find the jobs without a group behind a saturated one, without another index entry for each.
CREATE INDEX job_ready_in_scope ON {schema}.job (scope, kind, grouped, place) WHERE ready;
-- The redundant condition keeps the planner from choosing this index for a lease in one scope.
CREATE INDEX job_ready ON {schema}.job (kind, place) WHERE ready AND state = 0;
CREATE INDEX job_delayed ON {schema}.job (not_before) WHERE NOT ready AND not_before IS NOT NULL;
CREATE INDEX job_expiring ON {schema}.job (expires_at) WHERE expires_at IS NOT NULL;
-- `claim` is random, so new entries replace dead ones on every page, and counting a key does not depend on vacuum.
CREATE INDEX job_leased ON {schema}.job ((scope || job_group), claim) WHERE state = 1;
CREATE INDEX job_requeued ON {schema}.job ((scope || job_group), place) WHERE requeued;
CREATE INDEX job_in_group ON {schema}.job ((scope || job_group), kind, (ready::integer), place)
WHERE grouped AND state = 0;
CREATE INDEX job_finished ON {schema}.job (archived, moved_at) WHERE state >= 2;

-- Payloads and results that are too large for the record.
CREATE TABLE {schema}.blob (
    id bytea,
    is_result boolean,
    value bytea NOT NULL,
    PRIMARY KEY (id, is_result)
);

-- The job that last acquired each idempotency key or unique key.
CREATE TABLE {schema}.job_key (
    scope bytea,
    is_unique boolean,
    key bytea,
    id bytea NOT NULL,
    PRIMARY KEY (scope, is_unique, key)
);

CREATE TABLE {schema}.link (
    dependency bytea,
    dependent bytea,
    PRIMARY KEY (dependency, dependent)
);

-- Finished jobs whose dependents have not all been updated.
CREATE TABLE {schema}.pending_release (id bytea PRIMARY KEY, at bigint NOT NULL);

-- The sum of `delta` is the number of live jobs. Writers append, so they never wait for each other.
-- The states -1 and -2, with an empty kind, are running totals of completions and failures.
CREATE TABLE {schema}.count_delta (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    state smallint NOT NULL,
    delta bigint NOT NULL,
    at bigint NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);

-- Recent calls that took effect, so that a call that is sent again is not applied twice.
CREATE TABLE {schema}.receipt (
    call bytea PRIMARY KEY,  -- the time at which the receipt may be deleted, then random bytes
    leased integer  -- the number of jobs, if the call was a claim
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000, vacuum_truncate = false);

CREATE TABLE {schema}.change (
    arrival bigint GENERATED ALWAYS AS IDENTITY,
    seq bigint,  -- assigned after commit
    scope bytea NOT NULL,
    id bytea NOT NULL,
    kind bytea NOT NULL,
    state smallint NOT NULL,
    at bigint NOT NULL,
    transition text NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 50000, vacuum_truncate = false);
CREATE UNIQUE INDEX change_unnumbered ON {schema}.change (arrival) WHERE seq IS NULL;
CREATE UNIQUE INDEX change_numbered ON {schema}.change (seq) WHERE seq IS NOT NULL;

CREATE TABLE {schema}.scope (scope bytea PRIMARY KEY, name bytea NOT NULL);

-- An empty scope or kind matches any.
CREATE TABLE {schema}.pause (
    scope bytea,
    kind bytea,
    at bigint NOT NULL,
    actor bytea NOT NULL,
    PRIMARY KEY (scope, kind)
);

CREATE TABLE {schema}.data (key bytea PRIMARY KEY, value bytea NOT NULL);
