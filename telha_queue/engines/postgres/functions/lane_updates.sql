-- Writers append lane updates, and the holder of the scheduler lock takes them. An update's place stands for the later
-- jobs of its priority only. Every job causes at least two updates, so readers skip the dead ones with a watermark.
--
-- Rows in `lane_update` and `lane` themselves are from before schema 4, or from a client that freed a reserved slot.
-- Their places stand for all later priorities too. They count as pending updates until adopt_lanes_v1 converts them.

CREATE OR REPLACE FUNCTION {schema}.priority_of_v1(p_place bytea) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN substr(p_place, 1, 1);

-- The rows of lane_update_v2, of one scope or of all. The planner inlines this function, and the next.
CREATE OR REPLACE FUNCTION {schema}.new_updates_v1(p_scope bytea)
RETURNS TABLE (location tid, scope bytea, kind bytea, job_group bytea, place bytea) LANGUAGE sql STABLE AS $$
    SELECT u.* FROM (SELECT) always LEFT JOIN (
        SELECT * FROM {schema}.lane_watermark ORDER BY number DESC LIMIT 1
    ) w ON server_start = pg_postmaster_start_time(), LATERAL (
        SELECT xid, xid FROM unnest(running_xids) xid UNION ALL SELECT coalesce(next_xid, 0), 9223372036854775807
    ) unseen (low, high), LATERAL (
        (
            SELECT ctid, scope, kind, job_group, place FROM {schema}.lane_update_v2
            WHERE p_scope IS NULL AND xid BETWEEN low AND high ORDER BY xid
        ) UNION ALL (
            SELECT ctid, scope, kind, job_group, place FROM {schema}.lane_update_v2
            WHERE scope = p_scope AND job_group >= '' AND xid BETWEEN low AND high ORDER BY xid, kind
        )
    ) u
$$;

-- The updates that the lanes have yet to receive, of one scope or of all.
CREATE OR REPLACE FUNCTION {schema}.pending_updates_v1(p_scope bytea)
RETURNS SETOF {schema}.lane_update LANGUAGE sql STABLE AS $$
    SELECT scope, kind, job_group, place FROM {schema}.new_updates_v1(p_scope)
    UNION ALL (
        SELECT * FROM ONLY {schema}.lane_update
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex')) ORDER BY scope
    ) UNION ALL (
        SELECT scope, kind, job_group, place FROM ONLY {schema}.lane
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex')) ORDER BY scope
    )
$$;

-- Deletes and returns up to p_n rows of lane_update_v2, or NULL.
-- This function and the next require the scheduler lock and the settings of update_lanes_v1.
CREATE OR REPLACE FUNCTION {schema}.take_updates_v1(p_n integer) RETURNS {schema}.lane_update[]
LANGUAGE plpgsql AS $$
DECLARE
    v_seen CONSTANT pg_snapshot := pg_current_snapshot();  -- no newer than that of the DELETE
    v_next_xid bigint;
    v_running_xids bigint[];
    v_updates {schema}.lane_update[];
BEGIN
    WITH taken AS (
        DELETE FROM {schema}.lane_update_v2
        WHERE ctid = ANY (ARRAY(SELECT location FROM {schema}.new_updates_v1(NULL) LIMIT p_n)) RETURNING *
    )
    SELECT array_agg((scope, kind, job_group, place)::{schema}.lane_update) INTO v_updates FROM taken;
    IF v_updates IS NULL OR cardinality(v_updates) = p_n THEN
        RETURN v_updates;
    END IF;
    -- A snapshot does not list its own transaction, which may append more updates.
    v_next_xid := least(pg_snapshot_xmax(v_seen), pg_current_xact_id())::text::bigint;
    v_running_xids := ARRAY(SELECT x::text::bigint FROM pg_snapshot_xip(v_seen) x WHERE x < pg_current_xact_id());
    UPDATE {schema}.lane_watermark SET
        number = number + 1, server_start = pg_postmaster_start_time(), next_xid = v_next_xid,
        running_xids = v_running_xids
    WHERE ctid = (SELECT ctid FROM {schema}.lane_watermark ORDER BY number DESC LIMIT 1);
    IF NOT FOUND THEN
        INSERT INTO {schema}.lane_watermark
        VALUES ({schema}.clock_v1(), pg_postmaster_start_time(), v_next_xid, v_running_xids);
    END IF;
    RETURN v_updates;
END $$;

-- Converts up to p_n rows each of `lane_update` and `lane`. A row yields one update without a place, and one for each
-- priority that has a ready job. So if rows remain, at least p_n updates are pending.
CREATE OR REPLACE FUNCTION {schema}.adopt_lanes_v1(p_n integer) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM (
        (SELECT scope FROM ONLY {schema}.lane_update ORDER BY scope)
        UNION ALL (SELECT scope FROM ONLY {schema}.lane ORDER BY scope)
        UNION ALL (SELECT scope FROM ONLY {schema}.scope_head ORDER BY scope)
    ) earlier LIMIT 1;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    DELETE FROM ONLY {schema}.scope_head;
    WITH RECURSIVE updates AS (
        DELETE FROM ONLY {schema}.lane_update
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM ONLY {schema}.lane_update ORDER BY scope LIMIT p_n)) RETURNING *
    ), lanes AS (
        DELETE FROM ONLY {schema}.lane
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM ONLY {schema}.lane ORDER BY scope LIMIT p_n))
        RETURNING scope, kind, job_group, place
    ), converted (scope, kind, job_group, place, search_from) AS (
        SELECT scope, kind, job_group, NULL::bytea, place FROM (TABLE updates UNION ALL TABLE lanes) earlier
        UNION ALL
        SELECT scope, kind, job_group, first.place, {schema}.priority_end_v1(first.place) FROM converted, LATERAL (
            SELECT place FROM {schema}.lane_jobs_v1(scope, kind, job_group, search_from, 0) LIMIT 1
        ) first
        WHERE (search_from < converted.place) IS NOT TRUE  -- a corrupt place would be found again
    )
    INSERT INTO {schema}.lane_update_v2 SELECT scope, kind, job_group, place FROM converted;
END $$;
