-- A ready job that the scheduler has read. `at` is the time that its lease would start. See functions/batches.sql.
CREATE TYPE {schema}.choice_v1 AS (
    location tid, version bigint, id bytea, scope bytea, kind bytea, job_group bytea, payload_bytes bigint, at bigint
);
