-- Lanes are an index of ready jobs that lets a lease pass a saturated key without reading its jobs. For their tables
-- and invariants, see migrations/0001_initial/27_lanes.sql.

-- Held until commit. Its holder never waits for a job's row, so it may be taken after those.
CREATE OR REPLACE FUNCTION {schema}.lock_scheduler_v1() RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(tableoid::integer, 1818324581) FROM {schema}.meta;  -- "lane"
END $$;

-- The updates for a write of these jobs. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.lane_updates_v1(p_jobs {schema}.job_v1[], p_limited_kinds bytea[])
RETURNS SETOF {schema}.lane_update LANGUAGE sql IMMUTABLE AS $$
    SELECT DISTINCT ON (1, 2, 3) scope, kind, job_group, CASE WHEN ready THEN place END FROM unnest(p_jobs)
    WHERE state <> 1 AND NOT archived AND width_bucket(kind, p_limited_kinds) % 2 = 1 ORDER BY 1, 2, 3, 4
$$;

-- Applies one batch of lane_update, of freed_slot and of ended reservations, and opens rows whose time has come.
-- Returns false if more may remain. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.update_lanes_v1(p_now bigint) RETURNS boolean LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    v_batch CONSTANT integer := 10000;
    v_many CONSTANT integer := 100;
    v_max_dead CONSTANT integer := 128;
    v_dead bigint := {schema}.dead_reads_v1('{schema}.lane_update_live');
    v_updates {schema}.lane_update[];
    v_opened {schema}.lane_update[];
    v_empty tid[];
    v_behind tid[];
    v_heads tid[];
BEGIN
    WITH taken AS (
        DELETE FROM {schema}.lane_update u
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM {schema}.lane_update ORDER BY scope LIMIT v_batch)) RETURNING u
    ), ended AS (
        DELETE FROM {schema}.reserved_slot WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM {schema}.reserved_slot WHERE ends_at <= p_now LIMIT v_batch FOR UPDATE SKIP LOCKED
        ))
        RETURNING (scope, kind, job_group, NULL)::{schema}.lane_update
    )
    SELECT array_agg(u) INTO v_updates FROM (TABLE taken UNION ALL TABLE ended) updates;
    v_dead := {schema}.dead_reads_v1('{schema}.lane_update_live') - v_dead;
    IF v_dead > v_max_dead OR {schema}.may_have_freed_slots_v1() THEN
        v_updates := v_updates || {schema}.take_freed_slots_v1(v_batch, v_dead > v_max_dead);
    END IF;
    IF cardinality(v_updates) >= v_many THEN  -- a lease would correct these lanes one at a time
        WITH touched AS MATERIALIZED (
            SELECT l.*,
                (SELECT place FROM {schema}.lane_jobs_v1(u.scope, u.kind, u.job_group, l.place, 0) LIMIT 1) AS first
            FROM (SELECT DISTINCT scope, kind, job_group FROM unnest(v_updates) WHERE place IS NULL) u, LATERAL (
                SELECT ctid AS location, place FROM {schema}.lane
                WHERE scope = u.scope AND job_group = u.job_group AND kind = u.kind OFFSET 0
            ) l
        )
        SELECT array_agg(location) FILTER (WHERE first IS NULL), array_agg(location) FILTER (WHERE first > place)
        INTO v_empty, v_behind FROM touched;
        DELETE FROM {schema}.lane WHERE ctid = ANY (v_empty);
        UPDATE {schema}.lane l SET place = coalesce(
            (SELECT place FROM {schema}.lane_jobs_v1(l.scope, l.kind, l.job_group, l.place, 0) LIMIT 1), place
        ) WHERE ctid = ANY (v_behind);
    END IF;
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
        SELECT h.ctid FROM (SELECT DISTINCT scope FROM unnest(v_updates || v_opened)) u, LATERAL (
            SELECT ctid, closed_until FROM {schema}.scope_head WHERE scope = u.scope OFFSET 0
        ) h WHERE h.closed_until IS NOT NULL
    );
    IF cardinality(v_heads) > 0 THEN
        UPDATE {schema}.scope_head SET closed_until = NULL WHERE ctid = ANY (v_heads);
    END IF;
    RETURN coalesce(cardinality(v_updates), 0) < v_batch AND cardinality(v_opened) < v_batch;
END $$;
