-- Scan bounds let a lease skip the dead entries that collect at the head of the ready and delayed indexes, until a
-- vacuum removes them or for as long as an old snapshot needs them. A bound says where the first jobs were in one
-- snapshot. A lease lowers it by the arrivals that this snapshot did not see, so it passes over no job.

-- Arrivals are deleted once the newest is this many transactions ahead of them.
CREATE OR REPLACE FUNCTION {schema}.kept_arrivals_v1() RETURNS bigint LANGUAGE sql IMMUTABLE RETURN 50000;

-- Deletes old arrivals, and those with future transaction ids, which were restored from another cluster.
CREATE OR REPLACE FUNCTION {schema}.trim_arrivals_v1() RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
    DELETE FROM {schema}.arrival WHERE xid >= (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        AND xid IS DISTINCT FROM pg_current_xact_id_if_assigned()::text::bigint;
    DELETE FROM {schema}.arrival WHERE xid < (SELECT max(xid) FROM {schema}.arrival) - {schema}.kept_arrivals_v1();
END $$;

-- Lists those transactions, or removes the ones that have ended. It waits neither for a lock nor for a standby.
CREATE OR REPLACE FUNCTION {schema}.update_upgrade_wait_v1() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    w {schema}.upgrade_wait;
    v_open text[];
BEGIN
    FOR w IN SELECT * FROM {schema}.upgrade_wait FOR UPDATE SKIP LOCKED LOOP
        PERFORM set_config('synchronous_commit', 'off', true);
        v_open := ARRAY(
            SELECT id FROM pg_locks, coalesce(virtualxid, transactionid::text) id
            WHERE granted AND mode = 'ExclusiveLock' AND id = ANY (coalesce(w.transactions, ARRAY[id])) AND (
                pid IS NULL  -- a prepared transaction
                OR pid <> pg_backend_pid() AND pid IN (
                    SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND usesysid IS NOT NULL
                )
            )
        );
        IF v_open = '{}' THEN
            DELETE FROM {schema}.upgrade_wait WHERE version = w.version;
        ELSIF (w.transactions <@ v_open) IS NOT TRUE THEN
            UPDATE {schema}.upgrade_wait SET transactions = v_open WHERE version = w.version;
        END IF;
    END LOOP;
END $$;

CREATE OR REPLACE FUNCTION {schema}.pauses_digest_v1() RETURNS bytea LANGUAGE sql STABLE AS $$
    SELECT sha256(string_agg(sha256(scope) || sha256(kind), '' ORDER BY scope, kind)) FROM {schema}.pause
$$;

-- Returns the bound lowered by later arrivals, or NULL if it can no longer be used. Requires the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.lower_bound_v1(b {schema}.scan_bound_v1) RETURNS {schema}.scan_bound_v1
LANGUAGE plpgsql STABLE SET stats_fetch_consistency = none AS $$
DECLARE
    v_kept_from bigint;
    v_kinds bytea[];
    v_first bytea[];
    v_not_before bigint;
BEGIN
    IF b.server_start IS DISTINCT FROM date_part('epoch', pg_postmaster_start_time())
        OR b.stats_reset IS DISTINCT FROM date_part('epoch', pg_stat_get_bgwriter_stat_reset_time())
    THEN
        RETURN NULL;
    END IF;
    IF b.pauses IS NOT NULL THEN
        IF b.pauses IS DISTINCT FROM {schema}.pauses_digest_v1() THEN
            RETURN NULL;
        END IF;
    END IF;
    SELECT greatest(max(xid), b.next_xid - 1) - {schema}.kept_arrivals_v1(), min(not_before),
        min(ARRAY[place]) FILTER (WHERE is_wanted), array_agg(kind) FILTER (WHERE is_wanted AND kind <> ALL (b.kinds))
    INTO v_kept_from, v_not_before, v_first, v_kinds
    FROM (
        SELECT * FROM {schema}.arrival WHERE xid >= b.next_xid
        UNION ALL SELECT * FROM {schema}.arrival WHERE xid = ANY (b.running_xids)
    ) unseen, LATERAL (
        SELECT place IS NOT NULL AND scope = coalesce(b.scope, scope) AND width_bucket(kind, b.kind_bounds) % 2 = 1
    ) wanted (is_wanted);
    IF least(b.next_xid, b.running_xids[1]) < v_kept_from THEN
        IF b.next_xid < v_kept_from OR EXISTS (
            SELECT FROM unnest(b.running_xids) xid
            WHERE xid < v_kept_from AND pg_visible_in_snapshot(xid::text::xid8, pg_current_snapshot())
        ) THEN
            RETURN NULL;
        END IF;
    END IF;
    IF cardinality(v_kinds) > 1 THEN
        v_kinds := ARRAY(SELECT DISTINCT unnest(v_kinds));
    END IF;
    b.kinds := b.kinds || v_kinds;
    b.after := least(b.after, substr(v_first[1], 1, 24));  -- a prefix sorts before the place
    b.not_before := least(b.not_before, v_not_before);
    RETURN b;
END $$;

CREATE OR REPLACE FUNCTION {schema}.buffers_read_v1() RETURNS bigint LANGUAGE sql AS $$
    SELECT pg_stat_get_xact_blocks_fetched('{schema}.job'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_ready'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_ready_in_scope'::regclass)
        + pg_stat_get_xact_blocks_fetched('{schema}.job_delayed'::regclass)
$$;

-- Returns the bound of a lease filter. The search starts at the previous bound, if there is one. Otherwise it starts at
-- the head, and returns NULL if that reads fewer than p_min_buffers.
-- The caller's transaction must not have written, because a rollback would put jobs back ahead of the bound.
CREATE OR REPLACE FUNCTION {schema}.advance_bound_v1(
    p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer
) RETURNS bytea LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off SET extra_float_digits = 1 SET stats_fetch_consistency = none AS $$
DECLARE
    b {schema}.scan_bound_v1 := {schema}.lower_bound_v1(convert_from(p_previous, 'UTF8')::{schema}.scan_bound_v1);
    v_buffers bigint := {schema}.buffers_read_v1();
    v_snapshot pg_snapshot := pg_current_snapshot();
    v_skips_scopes boolean := p_scope IS NULL AND EXISTS (SELECT FROM {schema}.pause WHERE scope <> '');
BEGIN
    IF b.kinds IS NULL THEN
        IF EXISTS (SELECT FROM {schema}.upgrade_wait) THEN
            PERFORM {schema}.update_upgrade_wait_v1();  -- only a later snapshot is sure to see their jobs
            RETURN NULL;
        END IF;
        b.kinds := {schema}.ready_kinds_v1(p_scope, '');
        b.after := '';
        b.not_before := 0;
    END IF;
    b.scope := p_scope;
    b.kind_bounds := p_kind_bounds;
    b.server_start := date_part('epoch', pg_postmaster_start_time());
    b.stats_reset := date_part('epoch', pg_stat_get_bgwriter_stat_reset_time());
    b.pauses := {schema}.pauses_digest_v1();
    -- Not the snapshot's xmax: after a crash, the ids above the last durable commit are used again.
    b.next_xid := coalesce((
        SELECT xid + 1 FROM {schema}.arrival WHERE xid < pg_snapshot_xmax(v_snapshot)::text::bigint
        ORDER BY xid DESC LIMIT 1
    ), 0);
    b.running_xids := ARRAY(SELECT pg_snapshot_xip(v_snapshot)::text::bigint);
    b.not_before := (
        SELECT not_before FROM {schema}.job WHERE NOT ready AND not_before >= b.not_before ORDER BY not_before LIMIT 1
    );
    SELECT coalesce(array_agg(kind), '{}'), substr((min(head))[1], 1, 24) INTO b.kinds, b.after FROM (
        SELECT kind, CASE WHEN v_skips_scopes THEN {schema}.unpaused_candidates_v1(ARRAY[kind], b.after, 1, 0)
            ELSE {schema}.candidates_v1(p_scope, ARRAY[kind], b.after, 1, 0) END
        FROM unnest({schema}.unpaused_v1(p_scope, b.kinds)) kind WHERE width_bucket(kind, p_kind_bounds) % 2 = 1
        OFFSET 0
    ) heads (kind, head) WHERE cardinality(head) > 0;
    IF p_previous IS NULL AND {schema}.buffers_read_v1() - v_buffers < p_min_buffers THEN
        RETURN NULL;
    END IF;
    RETURN convert_to(b::text, 'UTF8');
END $$;
