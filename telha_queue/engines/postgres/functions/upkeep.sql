-- Periodic cleanup, and the handling of corrupt rows.

-- Folds the count differences and deletes expired receipts and old arrivals, unless another call is doing so.
CREATE OR REPLACE FUNCTION {schema}.tidy_v1() RETURNS void LANGUAGE plpgsql SET jit = off AS $$
DECLARE
    v_now bytea := int8send({schema}.clock_v1());
BEGIN
    IF NOT pg_try_advisory_xact_lock((SELECT tableoid::integer FROM {schema}.meta), 1953064057) THEN  -- "tidy"
        RETURN;
    END IF;
    WITH folded AS (
        DELETE FROM {schema}.count_delta WHERE (scope, kind, state) IN (
            SELECT scope, kind, state FROM {schema}.count_delta GROUP BY scope, kind, state
            HAVING count(*) > 1 OR (sum(delta) = 0 AND max(at) < (SELECT max(at) FROM {schema}.count_delta))
        ) IS TRUE  -- makes it a hash lookup instead of a join, whose plan would depend on volatile statistics
        RETURNING *
    )
    INSERT INTO {schema}.count_delta
    SELECT scope, kind, state, sum(delta), max(at) FROM folded GROUP BY scope, kind, state
    HAVING sum(delta) <> 0 OR max(at) = (SELECT max(at) FROM {schema}.count_delta);  -- keeps the latest time

    -- Completions and failures are totalled by kind. A kind that has had none for an hour moves to its scope's empty
    -- kind, so that the table does not grow with every kind ever used.
    WITH idle AS (
        DELETE FROM {schema}.count_delta
        WHERE state < 0 AND kind <> '' AND at < (SELECT max(at) - 3600000000 FROM {schema}.count_delta)
        RETURNING *
    )
    INSERT INTO {schema}.count_delta SELECT scope, '', state, sum(delta), max(at) FROM idle GROUP BY scope, state;

    EXECUTE $delete$
        DELETE FROM {schema}.receipt WHERE call = ANY (ARRAY(
            SELECT call FROM {schema}.receipt WHERE call < $1 ORDER BY call LIMIT 10000 FOR UPDATE SKIP LOCKED
        ))
    $delete$ USING v_now;
    PERFORM {schema}.trim_arrivals_v1();
END $$;

-- Excludes a row whose record cannot be used from leasing, reaping and expiry, and counts it under the empty kind.
-- The record is kept. A stamp is revoked.
CREATE OR REPLACE FUNCTION {schema}.set_aside_v1(p_id bytea, p_version bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_job {schema}.job;
    v_state smallint;
BEGIN
    SELECT * INTO v_job FROM {schema}.job WHERE id = p_id AND version = p_version AND kind <> '' FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    v_state := CASE WHEN v_job.stamp_worker IS NULL THEN v_job.state ELSE 0 END;
    UPDATE {schema}.job SET
        version = ~version, kind = '', state = v_state, ready = false, not_before = NULL, expires_at = NULL,
        requeued = false, deadline = NULL, stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
    WHERE id = p_id;
    IF NOT v_job.archived THEN
        INSERT INTO {schema}.lane_update_v2 VALUES (v_job.scope, v_job.kind, v_job.job_group);
        INSERT INTO {schema}.count_delta
        VALUES (v_job.scope, v_job.kind, v_job.state, -1, 0), (v_job.scope, '', v_state, 1, 0);
    END IF;
END $$;
