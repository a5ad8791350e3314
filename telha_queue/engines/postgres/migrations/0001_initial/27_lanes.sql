-- An index of ready jobs that lets a lease pass a saturated key without reading its jobs. It covers only the kinds in
-- meta.limited_kinds. A lane is the jobs of one scope, kind and group, which every limit treats alike.
--
-- Writers only append to lane_update. The other tables are written under the scheduler lock. Each ready job is at or
-- after the place of its lane or of an update to it, and each open lane is at or after the place of its scope_head.
-- A lease corrects the places that it finds out of date, and closes the rows whose key is full.

CREATE TABLE {schema}.lane_update (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    place bytea  -- of a job that became ready; NULL if the write may only have freed a slot
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
-- Unlike the table, this index reuses the space of dead rows without a vacuum, so it stays quick to read.
CREATE INDEX lane_update_live ON {schema}.lane_update (scope);

CREATE TABLE {schema}.lane (
    scope bytea,
    kind bytea,
    job_group bytea,
    place bytea NOT NULL,
    closed_until bigint,  -- NULL if open; an update to the group opens it earlier
    PRIMARY KEY (scope, job_group, kind)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX lane_open ON {schema}.lane (scope, kind, place) WHERE closed_until IS NULL;
CREATE INDEX lane_closed ON {schema}.lane (closed_until) WHERE closed_until IS NOT NULL;

CREATE TABLE {schema}.scope_head (
    scope bytea,
    kind bytea,
    place bytea NOT NULL,
    closed_until bigint,  -- NULL if open; an update to the scope opens it earlier
    PRIMARY KEY (scope, kind)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX scope_head_open ON {schema}.scope_head (kind, place) WHERE closed_until IS NULL;
CREATE INDEX scope_head_in_turn ON {schema}.scope_head (kind, scope, place) WHERE closed_until IS NULL;
CREATE INDEX scope_head_closed ON {schema}.scope_head (closed_until) WHERE closed_until IS NOT NULL;
