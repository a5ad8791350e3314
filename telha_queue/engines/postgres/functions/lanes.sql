-- Lanes are an index of ready jobs that lets a lease pass a saturated key without reading its jobs. For their tables
-- and invariants, see migrations/0001_initial/27_lanes.sql and migrations/0004_throughput/70_lanes.sql.
--
-- A lane has one row for each priority, because dead entries collect at the start of each priority in the indexes of
-- `job`. Its first row says whether it is open. Closing it closes every row, but a later row may then stay closed until
-- it is the first, so that a key that keeps filling up rewrites only one.
-- See also lane_updates.sql, full_lanes.sql and lane_epochs.sql.

-- Held until commit. Its holder never waits for a job's row, so it may be taken after those.
CREATE OR REPLACE FUNCTION {schema}.lock_scheduler_v1() RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(tableoid::integer, 1818324581) FROM {schema}.meta;  -- "lane"
END $$;

-- Returns whether it took that lock. It does not wait if the client has set `telha.yields`, so that no outcome does.
CREATE OR REPLACE FUNCTION {schema}.lock_or_yield_v1() RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    IF current_setting('telha.yields', true) = 'on' THEN
        RETURN pg_try_advisory_xact_lock('{schema}.meta'::regclass::integer, 1818324581);
    END IF;
    PERFORM {schema}.lock_scheduler_v1();
    RETURN true;
END $$;

-- The ready jobs that a row of lane_v2 stands for, in order. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.row_jobs_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint)
RETURNS TABLE (place bytea, is_due boolean) LANGUAGE sql STABLE AS $$
    SELECT * FROM {schema}.lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now)
    WHERE place <= {schema}.priority_end_v1(p_from)
$$;

-- Closes a lane, and returns whether it was open. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.close_lane_v1(
    p_epoch bigint, p_scope bytea, p_kind bytea, p_group bytea, p_until bigint
) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    v_row record;
    v_was_open boolean := false;
BEGIN
    FOR v_row IN
        SELECT ctid, closed_until FROM {schema}.lane_v2
        WHERE (scope, epoch, job_group, kind) = (p_scope, p_epoch, p_group, p_kind) ORDER BY priority
    LOOP
        IF v_row.closed_until IS NULL THEN
            UPDATE {schema}.lane_v2 SET closed_until = p_until WHERE ctid = v_row.ctid;
            v_was_open := true;
        END IF;
        p_until := v_never;  -- only the first row opens with time
    END LOOP;
    RETURN v_was_open;
END $$;

-- Deletes an open row that has no ready job, and opens the next one of its lane. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.delete_lane_row_v1(p_row tid) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_row {schema}.lane_v2;
    v_next record;
BEGIN
    DELETE FROM {schema}.lane_v2 WHERE ctid = p_row RETURNING * INTO v_row;
    SELECT ctid, closed_until INTO v_next FROM {schema}.lane_v2
    WHERE (scope, epoch, job_group, kind) = (v_row.scope, v_row.epoch, v_row.job_group, v_row.kind)
        AND priority > v_row.priority
    ORDER BY priority LIMIT 1;
    IF v_next.closed_until IS NOT NULL THEN
        UPDATE {schema}.lane_v2 SET closed_until = NULL WHERE ctid = v_next.ctid;
    END IF;
END $$;

-- Returns the last kind before p_before that has a lane in a group, in a scope, or in the queue.
-- This function and the next include closed lanes, and require the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.previous_lane_kind_v1(p_scope bytea, p_group bytea, p_before bytea)
RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_kind bytea;
BEGIN
    IF p_group IS NOT NULL THEN
        SELECT kind INTO v_kind FROM {schema}.lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group = p_group AND kind < p_before
        ORDER BY kind DESC LIMIT 1;
    ELSIF p_scope IS NOT NULL THEN
        SELECT kind INTO v_kind FROM {schema}.lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group >= '' AND kind < p_before ORDER BY kind DESC LIMIT 1;
    ELSE
        SELECT kind INTO v_kind FROM {schema}.lane_v2
        WHERE epoch = v_epoch AND priority >= '' AND kind < p_before ORDER BY kind DESC LIMIT 1;
    END IF;
    RETURN v_kind;
END $$;

-- Returns the first place after p_after of a kind's lanes in a group, in a scope, or in the queue.
CREATE OR REPLACE FUNCTION {schema}.next_lane_place_v1(p_scope bytea, p_kind bytea, p_group bytea, p_after bytea)
RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_place bytea;
BEGIN
    IF p_group IS NOT NULL THEN
        SELECT place INTO v_place FROM {schema}.lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group = p_group AND kind = p_kind AND place > p_after
        ORDER BY priority LIMIT 1;
    ELSIF p_scope IS NOT NULL THEN
        SELECT place INTO v_place FROM {schema}.lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group >= '' AND kind = p_kind AND place > p_after
        ORDER BY place LIMIT 1;
    ELSE
        SELECT place INTO v_place FROM {schema}.lane_v2
        WHERE epoch = v_epoch AND priority >= '' AND kind = p_kind AND place > p_after ORDER BY place LIMIT 1;
    END IF;
    RETURN v_place;
END $$;

-- Applies one batch of updates and of ended reservations, and opens rows whose time has come.
-- Returns false if more may remain. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.update_lanes_v1(p_now bigint) RETURNS boolean LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    v_batch CONSTANT integer := 5000;
    v_many CONSTANT integer := 100;
    v_min_checked CONSTANT integer := 256;
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_updates {schema}.lane_update[];
    v_opened {schema}.lane_update[];
    v_until bigint[];  -- for each of v_opened
    v_empty tid[];
    v_behind tid[];
    v_heads tid[];
BEGIN
    PERFORM {schema}.adopt_lanes_v1(v_batch);
    v_updates := {schema}.take_updates_v1(v_batch);
    WITH ended AS (
        DELETE FROM {schema}.reserved_slot WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM {schema}.reserved_slot WHERE ends_at <= p_now LIMIT v_batch FOR UPDATE SKIP LOCKED
        ))
        RETURNING (scope, kind, job_group, NULL)::{schema}.lane_update AS u
    )
    SELECT v_updates || array_agg(u) INTO v_updates FROM ended;
    -- A lease would correct many lanes one at a time. Under a budget, it would keep visiting the kinds of empty ones.
    IF cardinality(v_updates) >= v_many OR (cardinality(v_updates) > 0 AND EXISTS (SELECT FROM {schema}.limit_budget))
    THEN
        WITH touched AS MATERIALIZED (
            SELECT l.*,
                (SELECT place FROM {schema}.row_jobs_v1(u.scope, u.kind, u.job_group, l.place, 0) LIMIT 1) AS first
            FROM (SELECT DISTINCT scope, kind, job_group FROM unnest(v_updates) WHERE place IS NULL) u, LATERAL (
                SELECT ctid AS location, place FROM {schema}.lane_v2
                WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group AND kind = u.kind OFFSET 0
            ) l
        )
        SELECT array_agg(location) FILTER (WHERE first IS NULL), array_agg(location) FILTER (WHERE first > place)
        INTO v_empty, v_behind FROM touched;
        DELETE FROM {schema}.lane_v2 WHERE ctid = ANY (v_empty);
        UPDATE {schema}.lane_v2 l SET place = coalesce(
            (SELECT place FROM {schema}.row_jobs_v1(l.scope, l.kind, l.job_group, l.place, 0) LIMIT 1), place
        ) WHERE ctid = ANY (v_behind);
    END IF;
    -- While no limit is reached, nothing is closed, and the updates of finished jobs have nothing to open.
    PERFORM FROM (
        SELECT 0 FROM unnest(v_updates) WHERE place IS NOT NULL
        UNION ALL (
            SELECT closed_until FROM {schema}.lane_v2 WHERE epoch = v_epoch AND closed_until IS NOT NULL ORDER BY 1 DESC
        ) UNION ALL (
            SELECT closed_until FROM {schema}.scope_head_v2 WHERE epoch = v_epoch AND closed_until IS NOT NULL
            ORDER BY 1 DESC
        )
    ) work LIMIT 1;
    IF NOT FOUND THEN
        RETURN coalesce(cardinality(v_updates), 0) < v_batch;
    END IF;
    v_opened := ARRAY(
        SELECT (scope, kind, job_group, place)::{schema}.lane_update FROM (
            (
                SELECT * FROM {schema}.lane_v2 WHERE epoch = v_epoch AND closed_until <= p_now
                ORDER BY closed_until LIMIT v_batch
            )
            UNION ALL
            SELECT l.* FROM (SELECT DISTINCT scope, job_group FROM unnest(v_updates)) u, LATERAL (
                SELECT DISTINCT ON (kind) * FROM {schema}.lane_v2
                WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group ORDER BY kind, priority
            ) l WHERE l.closed_until IS NOT NULL
        ) closed
        UNION ALL SELECT u FROM unnest(v_updates) u WHERE place IS NOT NULL
    );
    -- Checking a lane costs less than opening it and closing it again. A few are more likely to have just been freed.
    IF cardinality(v_opened) >= v_min_checked THEN
        v_until := {schema}.full_until_v1(v_opened, p_now);
    END IF;
    IF cardinality(v_opened) > 0 THEN
        WITH written AS (
            INSERT INTO {schema}.lane_v2 AS lane (scope, kind, job_group, priority, place, closed_until, epoch)
            SELECT DISTINCT ON (1, 2, 3, 4)
                scope, kind, job_group, {schema}.priority_of_v1(place), place, until, v_epoch
            FROM unnest(v_opened, v_until) opened (scope, kind, job_group, place, until) ORDER BY 1, 2, 3, 4, 5
            ON CONFLICT (scope, epoch, job_group, kind, priority) DO UPDATE
            SET place = least(lane.place, excluded.place), closed_until = excluded.closed_until
            WHERE excluded.place < lane.place OR lane.closed_until IS DISTINCT FROM excluded.closed_until
            RETURNING *
        )
        INSERT INTO {schema}.scope_head_v2 AS head (scope, kind, place, epoch)
        SELECT DISTINCT ON (1, 2) scope, kind, place, v_epoch FROM written WHERE closed_until IS NULL ORDER BY 1, 2, 3
        ON CONFLICT (scope, epoch, kind) DO UPDATE SET place = excluded.place WHERE excluded.place < head.place;
    END IF;
    IF v_until IS NOT NULL THEN  -- their rows of other priorities
        PERFORM {schema}.close_lanes_v1(v_epoch, v_opened, v_until);
    END IF;
    v_heads := ARRAY(
        (SELECT ctid FROM {schema}.scope_head_v2 WHERE epoch = v_epoch AND closed_until <= p_now ORDER BY closed_until)
        UNION ALL
        SELECT h.ctid FROM (SELECT DISTINCT scope FROM unnest(v_updates || v_opened)) u, LATERAL (
            SELECT ctid, closed_until FROM {schema}.scope_head_v2 WHERE scope = u.scope AND epoch = v_epoch OFFSET 0
        ) h WHERE h.closed_until IS NOT NULL
    );
    IF cardinality(v_heads) > 0 THEN
        UPDATE {schema}.scope_head_v2 SET closed_until = NULL WHERE ctid = ANY (v_heads);
    END IF;
    RETURN coalesce(cardinality(v_updates), 0) < v_batch AND cardinality(v_opened) < v_batch;
END $$;

-- Appends the lane updates of the kinds that are within p_limited but not within p_before. Requires a lock on `job`.
CREATE OR REPLACE FUNCTION {schema}.add_lanes_v1(p_limited bytea[], p_before bytea[]) RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    v_kind bytea;
BEGIN
    FOREACH v_kind IN ARRAY {schema}.ready_kinds_v1(NULL, '') LOOP
        CONTINUE WHEN width_bucket(v_kind, p_limited) % 2 = 0 OR width_bucket(v_kind, p_before) % 2 = 1;
        INSERT INTO {schema}.lane_update_v2 SELECT scope, v_kind, job_group, (min(ARRAY[place]))[1] FROM (
            SELECT scope, job_group, place FROM {schema}.job WHERE ready AND state = 0 AND kind = v_kind ORDER BY place
        ) jobs GROUP BY scope, job_group, {schema}.priority_of_v1(place);
    END LOOP;
END $$;

-- Deletes the lanes of the kinds that have no limit or no ready job. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.prune_lanes_v1(p_limited bytea[]) RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_kind bytea := decode('ff', 'hex');
BEGIN
    DELETE FROM {schema}.lane_update WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0;
    DELETE FROM ONLY {schema}.lane WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0;
    LOOP
        v_kind := {schema}.previous_lane_kind_v1(NULL, NULL, v_kind);
        EXIT WHEN v_kind IS NULL;
        CONTINUE WHEN width_bucket(v_kind, p_limited) % 2 = 1 AND (  -- a new budget would keep visiting an empty kind
            SELECT true FROM {schema}.job WHERE ready AND state = 0 AND kind = v_kind ORDER BY place DESC LIMIT 1
        );
        DELETE FROM {schema}.lane_v2 WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM {schema}.lane_v2 WHERE epoch = v_epoch AND priority >= '' AND kind = v_kind ORDER BY place
        ));
    END LOOP;
    DELETE FROM {schema}.scope_head WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0;
    IF p_limited IS NULL THEN  -- these rows would hide the lanes of a data-only restore
        DELETE FROM {schema}.lane_epoch;
        DELETE FROM {schema}.lane_watermark;
    END IF;
END $$;
