-- The state of leasing under fairness and limits.

CREATE TABLE {schema}.weight (scope bytea PRIMARY KEY, weight integer NOT NULL);

-- The scope that each kind filter served last, and how many leases it has had in that turn.
CREATE TABLE {schema}.turn (filter bytea PRIMARY KEY, scope bytea NOT NULL, used integer NOT NULL, at bigint NOT NULL)
WITH (fillfactor = 50);

CREATE TYPE {schema}.search_v1 AS (
    now bigint,
    yields_at timestamptz,  -- after this, a search that has corrected a row stops and returns the empty place
    limits {schema}.job_limit[],  -- those with `running` or a rate
    has_pauses boolean,
    skipped_places bytea[],  -- of jobs that are locked, or that changed during the search
    skipped_keys bytea[]  -- the ordered keys of those jobs, each after the hash of its limit's name
);
