-- Leases rewrite lanes and scope heads, and an old snapshot keeps every version. All their indexes therefore include
-- an epoch, and a search reads only the current one. Moving the live rows to the next epoch leaves the dead behind.

-- Requires the settings of claim_v2, because a session keeps the plan of its first call.
CREATE OR REPLACE FUNCTION {schema}.lane_epoch_v1() RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN coalesce((SELECT epoch FROM {schema}.lane_epoch ORDER BY number DESC LIMIT 1), 0);
END $$;

-- The entries of an index that this session has read without finding a visible row. It is 0 if track_counts is off.
CREATE OR REPLACE FUNCTION {schema}.dead_reads_v1(p_index regclass) RETURNS bigint LANGUAGE sql
RETURN pg_stat_get_xact_tuples_returned(p_index) - pg_stat_get_xact_tuples_fetched(p_index);

CREATE OR REPLACE FUNCTION {schema}.dead_lane_reads_v1() RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    v_indexes CONSTANT regclass[] := ARRAY[
        '{schema}.lane_v2_pkey', '{schema}.lane_v2_open', '{schema}.lane_v2_closed', '{schema}.lane_v2_in_scope',
        '{schema}.lane_v2_in_kind', '{schema}.scope_head_v2_pkey', '{schema}.scope_head_v2_open',
        '{schema}.scope_head_v2_in_turn', '{schema}.scope_head_v2_closed'
    ]::regclass[];
    v_index regclass;
    v_reads bigint := 0;
BEGIN
    FOREACH v_index IN ARRAY v_indexes LOOP
        v_reads := v_reads + {schema}.dead_reads_v1(v_index);
    END LOOP;
    RETURN v_reads;
END $$;

-- Moves all rows to the next epoch, unless a table has more than p_max_rows. Returns whether it did.
CREATE OR REPLACE FUNCTION {schema}.move_lanes_v1(p_epoch bigint, p_max_rows bigint) RETURNS boolean
LANGUAGE plpgsql AS $$
DECLARE
    v_lanes CONSTANT tid[] := ARRAY(
        SELECT ctid FROM {schema}.lane_v2 WHERE epoch = p_epoch AND priority >= ''
        ORDER BY kind, place LIMIT p_max_rows + 1
    );
    v_heads CONSTANT tid[] := ARRAY(
        (SELECT ctid FROM {schema}.scope_head_v2 WHERE epoch = p_epoch AND closed_until IS NULL ORDER BY kind, place)
        UNION ALL (
            SELECT ctid FROM {schema}.scope_head_v2 WHERE epoch = p_epoch AND closed_until IS NOT NULL
            ORDER BY closed_until
        )
        LIMIT p_max_rows + 1
    );
BEGIN
    IF greatest(cardinality(v_lanes), cardinality(v_heads)) > p_max_rows THEN
        RETURN false;
    END IF;
    UPDATE {schema}.lane_v2 SET epoch = p_epoch + 1 WHERE ctid = ANY (v_lanes);
    UPDATE {schema}.scope_head_v2 SET epoch = p_epoch + 1 WHERE ctid = ANY (v_heads);
    RETURN true;
END $$;

-- Adds the dead reads of a lease to those of the epoch, and ends the epoch once they have cost as much as a move would.
-- Requires the scheduler lock and the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.count_dead_reads_v1(p_reads bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_reads_per_write CONSTANT integer := 128;  -- what writing one row costs
    v_min_rows CONSTANT integer := 16;
    v_max_rows CONSTANT integer := 20000;  -- bounds the time for which a move holds the lock
    v_state record;
    v_rows_before bigint;
    v_rows bigint;
BEGIN
    IF p_reads < v_reads_per_write THEN
        RETURN;
    END IF;
    SELECT ctid, epoch, dead_reads INTO v_state FROM {schema}.lane_epoch ORDER BY number DESC LIMIT 1;
    IF NOT FOUND THEN
        INSERT INTO {schema}.lane_epoch VALUES ({schema}.clock_v1(), 0, 0)
        RETURNING ctid, epoch, dead_reads INTO v_state;
    END IF;
    v_rows_before := greatest(v_state.dead_reads / v_reads_per_write, 1);
    v_state.dead_reads := v_state.dead_reads + p_reads;
    v_rows := v_state.dead_reads / v_reads_per_write;
    -- An attempt reads up to v_rows rows, so there is one only each time that this number passes a power of two.
    IF v_rows >= v_min_rows AND floor(log(2, v_rows)) > floor(log(2, v_rows_before)) THEN
        IF {schema}.move_lanes_v1(v_state.epoch, least(v_rows, v_max_rows)) THEN
            v_state.epoch := v_state.epoch + 1;
            v_state.dead_reads := 0;
        ELSIF v_rows >= v_max_rows THEN  -- so that the attempts do not become ever rarer
            v_state.dead_reads := 0;
        END IF;
    END IF;
    UPDATE {schema}.lane_epoch SET number = number + 1, epoch = v_state.epoch, dead_reads = v_state.dead_reads
    WHERE ctid = v_state.ctid;
END $$;
