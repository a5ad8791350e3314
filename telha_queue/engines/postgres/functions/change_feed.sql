-- Changes are numbered after they commit. A number taken earlier could become visible after a reader has passed it.

-- Numbers one batch of changes and deletes one batch of discarded ones. Returns the size of each.
CREATE OR REPLACE FUNCTION {schema}.advance_feed_v1(
    p_batch bigint, p_waits boolean, OUT numbered bigint, OUT deleted bigint
) LANGUAGE plpgsql SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    v_oldest bigint := (SELECT oldest FROM {schema}.feed);
    v_newest bigint;
    v_kept bigint;
    v_row tid;
BEGIN
    numbered := 0;
    deleted := 0;
    IF NOT EXISTS (SELECT FROM {schema}.change WHERE seq IS NULL)
        AND NOT EXISTS (SELECT FROM {schema}.change WHERE seq <= v_oldest)
    THEN
        RETURN;
    ELSIF p_waits THEN
        SELECT oldest, newest INTO v_oldest, v_newest FROM {schema}.feed FOR UPDATE;
    ELSE
        SELECT oldest, newest INTO v_oldest, v_newest FROM {schema}.feed FOR UPDATE SKIP LOCKED;
        IF NOT FOUND THEN
            RETURN;
        END IF;
    END IF;
    FOR v_row IN SELECT ctid FROM {schema}.change WHERE seq IS NULL ORDER BY arrival LIMIT p_batch LOOP
        numbered := numbered + 1;
        UPDATE {schema}.change SET seq = v_newest + numbered WHERE ctid = v_row;
    END LOOP;
    v_newest := v_newest + numbered;
    v_kept := (SELECT changes_kept FROM {schema}.meta);
    IF v_newest - v_oldest > v_kept + v_kept / 4 THEN
        v_oldest := v_newest - v_kept;
    END IF;
    UPDATE {schema}.feed SET oldest = v_oldest, newest = v_newest;
    DELETE FROM {schema}.change
    WHERE ctid = ANY(ARRAY(SELECT ctid FROM {schema}.change WHERE seq <= v_oldest ORDER BY seq LIMIT p_batch));
    GET DIAGNOSTICS deleted = ROW_COUNT;
END $$;

-- Waits for running job writes, blocks new ones until commit, and discards all changes. Writers queue up behind the
-- lock request, so the timeout is short; it exceeds the second after which autovacuum yields.
CREATE OR REPLACE FUNCTION {schema}.restart_feed_v1(p_at_least bigint)
RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' AS $$
DECLARE
    v_newest bigint;
BEGIN
    SELECT newest INTO v_newest FROM {schema}.feed FOR UPDATE;
    LOCK TABLE {schema}.job IN SHARE MODE;
    WITH discarded AS (DELETE FROM {schema}.change WHERE seq IS NULL RETURNING 1)
    SELECT greatest(v_newest + count(*), p_at_least) INTO v_newest FROM discarded;
    UPDATE {schema}.feed SET oldest = v_newest, newest = v_newest;
END $$;

CREATE OR REPLACE FUNCTION {schema}.keep_changes_v1(p_kept bigint, OUT after bigint) LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM {schema}.feed FOR UPDATE;
    IF (SELECT changes_kept = 0 FROM {schema}.meta) <> (p_kept = 0) THEN
        PERFORM {schema}.restart_feed_v1(0);
    END IF;
    UPDATE {schema}.meta SET changes_kept = p_kept;
    UPDATE {schema}.feed SET oldest = greatest(oldest, newest - p_kept) RETURNING oldest INTO after;
END $$;
