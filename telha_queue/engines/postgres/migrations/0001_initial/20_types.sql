-- The arguments of write_v1. write.py and ext/_postgres.pyx pack values of these types.
CREATE TYPE {schema}.job_v1 AS (
    id bytea, expected_version bigint, scope bytea, place bytea, state smallint, archived boolean, ready boolean,
    moved_at bigint, payload_bytes bigint, not_before bigint, expires_at bigint, deadline bigint, kind bytea,
    transition bytea, record bytea, job_group bytea, requeued boolean
);
CREATE TYPE {schema}.version_v1 AS (id bytea, version bigint);
CREATE TYPE {schema}.count_v1 AS (scope bytea, kind bytea, state smallint, delta bigint);
CREATE TYPE {schema}.key_v1 AS (scope bytea, is_unique boolean, key bytea, expected bytea, id bytea);
CREATE TYPE {schema}.blob_v1 AS (id bytea, is_result boolean, value bytea);
CREATE TYPE {schema}.link_v1 AS (dependency bytea, dependent bytea, is_added boolean);
CREATE TYPE {schema}.release_v1 AS (id bytea, at bigint);
CREATE TYPE {schema}.data_v1 AS (key bytea, value bytea);
CREATE TYPE {schema}.change_v1 AS (scope bytea, id bytea, kind bytea, state bigint, at bigint, transition bytea);

-- A row of the result of claim_v1.
CREATE TYPE {schema}.claimed_v1 AS (
    id bytea, version bigint, scope bytea, state smallint, place bytea, archived boolean, moved_at bigint, record bytea,
    stamp_worker bytea, stamp_ttl bigint, stamp_floor bigint
);
