-- What a claim may lease beyond its free slots. See functions/prefetch.sql.
CREATE TYPE {schema}.prefetch_v1 AS (jobs bigint, bytes bigint, kind_bounds bytea[], min_mark bigint);
