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

-- Held until commit. Its holder never waits for a job's row, so it may be taken after those.
CREATE FUNCTION {schema}.lock_scheduler_v1() RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(tableoid::integer, 1818324581) FROM {schema}.meta;  -- "lane"
END $$;

-- Applies one batch of lane_update, and opens rows whose time has come. Returns false if more may remain.
-- Requires the scheduler lock.
CREATE FUNCTION {schema}.update_lanes_v1(p_now bigint) RETURNS boolean LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
AS $$
DECLARE
    v_batch CONSTANT integer := 10000;
    v_updates {schema}.lane_update[];
    v_opened {schema}.lane_update[];
    v_heads tid[];
BEGIN
    WITH taken AS (
        DELETE FROM {schema}.lane_update u
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM {schema}.lane_update ORDER BY scope LIMIT v_batch)) RETURNING u
    )
    SELECT array_agg(u) INTO v_updates FROM taken;
    v_opened := ARRAY(
        SELECT (scope, kind, job_group, place)::{schema}.lane_update FROM (
            (SELECT * FROM {schema}.lane WHERE closed_until <= p_now ORDER BY closed_until LIMIT v_batch)
            UNION ALL
            SELECT l.* FROM unnest(v_updates) u, LATERAL (
                SELECT * FROM {schema}.lane WHERE scope = u.scope AND job_group = u.job_group OFFSET 0
            ) l WHERE l.closed_until IS NOT NULL
        ) closed
        UNION ALL SELECT u FROM unnest(v_updates) u WHERE place IS NOT NULL
    );
    IF cardinality(v_opened) > 0 THEN
        WITH opened AS (
            INSERT INTO {schema}.lane
            SELECT DISTINCT ON (1, 2, 3) scope, kind, job_group, place FROM unnest(v_opened) ORDER BY 1, 2, 3, 4
            ON CONFLICT (scope, job_group, kind) DO UPDATE
            SET place = least(lane.place, excluded.place), closed_until = NULL
            WHERE excluded.place < lane.place OR lane.closed_until IS NOT NULL
            RETURNING *
        )
        INSERT INTO {schema}.scope_head SELECT DISTINCT ON (1, 2) scope, kind, place FROM opened ORDER BY 1, 2, 3
        ON CONFLICT (scope, kind) DO UPDATE SET place = excluded.place WHERE excluded.place < scope_head.place;
    END IF;
    v_heads := ARRAY(
        SELECT ctid FROM {schema}.scope_head WHERE closed_until <= p_now
        UNION ALL
        SELECT h.ctid FROM unnest(v_updates) u, LATERAL (
            SELECT ctid, closed_until FROM {schema}.scope_head WHERE scope = u.scope OFFSET 0
        ) h WHERE h.closed_until IS NOT NULL
    );
    IF cardinality(v_heads) > 0 THEN
        UPDATE {schema}.scope_head SET closed_until = NULL WHERE ctid = ANY (v_heads);
    END IF;
    RETURN coalesce(cardinality(v_updates), 0) < v_batch AND cardinality(v_opened) < v_batch;
END $$;

-- Brings `meta` and the lanes up to date with job_limit. If that changes what job writes must do, it first waits for
-- the running ones. For the timeout, see restart_feed_v1.
CREATE FUNCTION {schema}.apply_limits_v1() RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' SET jit = off AS $$
DECLARE
    v_before {schema}.meta;
    v_bounds_backlog boolean := EXISTS (SELECT FROM {schema}.job_limit WHERE waiting IS NOT NULL);
    v_kinds bytea[];
BEGIN
    SELECT * INTO v_before FROM {schema}.meta FOR UPDATE;
    WITH limits AS (SELECT kind_bounds FROM {schema}.job_limit WHERE coalesce(running, rate_count) IS NOT NULL)
    SELECT array_agg(bound ORDER BY bound) INTO v_kinds FROM (
        SELECT bound, is_inside <> lag(is_inside, 1, false) OVER (ORDER BY bound) AS is_edge FROM (
            SELECT DISTINCT bound, EXISTS (SELECT FROM limits WHERE width_bucket(bound, kind_bounds) % 2 = 1)
            FROM limits, unnest(kind_bounds) bound
        ) bounds (bound, is_inside)
    ) edges WHERE is_edge;
    IF EXISTS (
        SELECT FROM unnest(v_kinds || v_before.limited_kinds) bound
        WHERE width_bucket(bound, v_kinds) % 2 > coalesce(width_bucket(bound, v_before.limited_kinds) % 2, 0)
    ) THEN
        LOCK TABLE {schema}.job IN SHARE MODE;
        INSERT INTO {schema}.lane_update
        SELECT scope, kind, job_group, (min(ARRAY[place]))[1] FROM {schema}.job
        WHERE ready AND width_bucket(kind, v_kinds) % 2 > coalesce(width_bucket(kind, v_before.limited_kinds) % 2, 0)
        GROUP BY scope, kind, job_group;
    END IF;
    PERFORM {schema}.lock_scheduler_v1();
    UPDATE {schema}.meta SET limited_kinds = v_kinds, bounds_backlog = v_bounds_backlog;
    DELETE FROM {schema}.lane_update WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    DELETE FROM {schema}.lane WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    DELETE FROM {schema}.scope_head WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    INSERT INTO {schema}.lane_update SELECT scope, kind, job_group FROM {schema}.lane WHERE closed_until IS NOT NULL;
    UPDATE {schema}.scope_head SET closed_until = NULL WHERE closed_until IS NOT NULL;
END $$;

-- Rebuilds everything that is derived from the jobs, the limits and the times of starts.
CREATE FUNCTION {schema}.restore_limits_v1() RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' AS $$
BEGIN
    UPDATE {schema}.meta SET limited_kinds = NULL;
    LOCK TABLE {schema}.job IN SHARE MODE;
    PERFORM {schema}.lock_scheduler_v1();
    DELETE FROM {schema}.lane;
    DELETE FROM {schema}.scope_head;
    PERFORM {schema}.apply_limits_v1();
    WITH starts AS (DELETE FROM {schema}.limit_start RETURNING *)
    INSERT INTO {schema}.limit_start
    SELECT name, key, at, row_number() OVER (PARTITION BY name, key ORDER BY at) FROM starts;
END $$;
