-- A row of freed_slot means the same as a lane_update without a place: a write may have freed a slot. Every finished
-- job causes one, and leases reread all those that an old snapshot keeps in lane_update. Writers then switch to
-- freed_slot, which costs more but has a watermark that skips its dead rows. Either table is correct at any time.
-- Updates with a place stay in lane_update, because the fsck and ready counts of schema 3's clients read them there.

CREATE OR REPLACE FUNCTION {schema}.uses_freed_slots_v1() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (SELECT is_active FROM {schema}.freed_watermark ORDER BY number DESC LIMIT 1) IS TRUE;
END $$;

-- Cheaper than a query. It becomes false again when a vacuum truncates the unused table.
CREATE OR REPLACE FUNCTION {schema}.may_have_freed_slots_v1() RETURNS boolean LANGUAGE sql AS $$
    SELECT pg_relation_size('{schema}.freed_slot'::regclass, 'main') > 0
$$;

-- The rows of freed_slot. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.freed_slots_v1()
RETURNS TABLE (location tid, scope bytea, kind bytea, job_group bytea) LANGUAGE sql STABLE AS $$
    SELECT freed.* FROM (SELECT) always LEFT JOIN (
        SELECT * FROM {schema}.freed_watermark ORDER BY number DESC LIMIT 1
    ) w ON server_start = pg_postmaster_start_time(), LATERAL (
        (SELECT ctid, scope, kind, job_group FROM {schema}.freed_slot WHERE xid = ANY (running_xids) ORDER BY xid)
        UNION ALL
        (SELECT ctid, scope, kind, job_group FROM {schema}.freed_slot WHERE xid >= coalesce(next_xid, 0) ORDER BY xid)
    ) freed
$$;

-- Deletes and returns up to p_n rows, or NULL, and sets which table writers use.
-- Requires the scheduler lock and the settings of update_lanes_v1.
CREATE OR REPLACE FUNCTION {schema}.take_freed_slots_v1(p_n integer, p_is_active boolean) RETURNS {schema}.lane_update[]
LANGUAGE plpgsql AS $$
DECLARE
    v_seen CONSTANT pg_snapshot := pg_current_snapshot();  -- no newer than that of the DELETE
    v_next_xid bigint;
    v_running_xids bigint[];
    v_updates {schema}.lane_update[];
BEGIN
    WITH taken AS (
        DELETE FROM {schema}.freed_slot
        WHERE ctid = ANY (ARRAY(SELECT location FROM {schema}.freed_slots_v1() LIMIT p_n)) RETURNING *
    )
    SELECT array_agg((scope, kind, job_group, NULL)::{schema}.lane_update) INTO v_updates FROM taken;
    IF (v_updates IS NULL AND p_is_active = {schema}.uses_freed_slots_v1()) OR cardinality(v_updates) = p_n THEN
        RETURN v_updates;
    END IF;
    -- A snapshot does not list its own transaction, which may free more slots.
    v_next_xid := least(pg_snapshot_xmax(v_seen), pg_current_xact_id())::text::bigint;
    v_running_xids := ARRAY(SELECT x::text::bigint FROM pg_snapshot_xip(v_seen) x WHERE x < pg_current_xact_id());
    UPDATE {schema}.freed_watermark SET
        number = number + 1, server_start = pg_postmaster_start_time(), next_xid = v_next_xid,
        running_xids = v_running_xids, is_active = p_is_active
    WHERE ctid = (SELECT ctid FROM {schema}.freed_watermark ORDER BY number DESC LIMIT 1);
    IF NOT FOUND THEN
        INSERT INTO {schema}.freed_watermark
        VALUES ({schema}.clock_v1(), pg_postmaster_start_time(), v_next_xid, v_running_xids, p_is_active);
    END IF;
    RETURN v_updates;
END $$;

-- The updates that the lanes have yet to receive, of one scope or of all. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.pending_updates_v1(p_scope bytea)
RETURNS SETOF {schema}.lane_update LANGUAGE sql STABLE AS $$
    (
        SELECT * FROM {schema}.lane_update
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex')) ORDER BY scope
    )
    UNION ALL SELECT scope, kind, job_group, NULL FROM {schema}.freed_slots_v1() WHERE scope = coalesce(p_scope, scope)
$$;
