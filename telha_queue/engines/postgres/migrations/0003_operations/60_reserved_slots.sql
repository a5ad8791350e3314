-- A cancelled lease keeps its slot under `running` limits until its holder reports an outcome, or until `ends_at`.
-- Whatever deletes a row must add a lane update, because the lanes of its keys may be closed.

CREATE TABLE {schema}.reserved_slot (
    id bytea,
    generation bigint,
    worker bytea NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    ends_at bigint NOT NULL,
    PRIMARY KEY (id, generation)
);
CREATE INDEX reserved_slot_of_key ON {schema}.reserved_slot ((scope || job_group));
CREATE INDEX reserved_slot_by_end ON {schema}.reserved_slot (ends_at);
