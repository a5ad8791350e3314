-- See functions/scan_bounds.sql.

-- A range of places, which includes both ends.
CREATE TYPE {schema}.span_v1 AS (kind bytea, low bytea, high bytea);

-- Extends scan_bound_v1, which describes the other fields.
CREATE TYPE {schema}.scan_bound_v2 AS (
    scope bytea,
    kind_bounds bytea[],
    server_start double precision,
    stats_reset double precision,
    pauses bytea,
    next_xid bigint,
    running_xids bigint[],
    kinds bytea[],
    after bytea,
    not_before bigint,
    spans {schema}.span_v1[]  -- contain every ready job; sorted and disjoint
);
