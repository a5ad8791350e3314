-- Chooses the jobs that a claim leases beyond its free slots. See rules/prefetch.py.
--
-- SQL cannot read a record, so the client marks a plain job when it inserts it: with 2 if it has enough attempts of its
-- own, or 1 if that depends on the queue's default. The mark is kept in `stamp_floor`, which has no other use without
-- a `stamp_worker`. Earlier releases set no mark, and an update by any release clears it.

-- Returns those of p_kinds that no limit names, or NULL if a limited one has a ready job.
-- Requires the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.unlimited_kinds_v1(
    p_scope bytea, p_kinds bytea[], p_now bigint, p_skips_scopes boolean, p_spans {schema}.span_v1[]
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_limited CONSTANT bytea[] := ARRAY(
        SELECT DISTINCT kind FROM {schema}.job_limit, unnest(p_kinds) kind WHERE width_bucket(kind, kind_bounds) % 2 = 1
    );
BEGIN
    IF cardinality(v_limited) = 0 THEN
        RETURN p_kinds;
    ELSIF cardinality({schema}.candidates_v2(p_scope, v_limited, '', 1, p_now, p_skips_scopes, p_spans)) > 0 THEN
        RETURN NULL;
    END IF;
    RETURN ARRAY(SELECT kind FROM unnest(p_kinds) kind WHERE kind <> ALL (v_limited));
END $$;

-- Locks the plain jobs that follow p_after, up to the first other job. Requires the settings of claim_v2.
CREATE OR REPLACE FUNCTION {schema}.lock_plain_v1(
    p_scope bytea, p_kinds bytea[], p_after bytea, p_now bigint, p_skips_scopes boolean, p_room {schema}.prefetch_v1,
    p_spans {schema}.span_v1[]
) RETURNS tid[] LANGUAGE plpgsql AS $$
DECLARE
    v_rows tid[] := '{}';
    v_places bytea[];
    v_plain tid[];
    v_locked tid[];
    v_bytes bigint;
    v_job record;
BEGIN
    LOOP
        v_places := {schema}.candidates_v2(p_scope, p_kinds, p_after, p_room.jobs, p_now, p_skips_scopes, p_spans);
        -- Reads before it locks, because a lock on a job that it leaves would hide that job from other claims.
        v_plain := '{}';
        v_bytes := 0;
        FOR v_job IN
            SELECT c.place, j.* FROM unnest(v_places) c (place), LATERAL (
                SELECT ctid, payload_bytes,
                    stamp_floor >= p_room.min_mark AND width_bucket(kind, p_room.kind_bounds) % 2 = 1 AS is_plain
                FROM {schema}.job WHERE id = substr(c.place, 10) AND CASE WHEN ready THEN true END OFFSET 0
            ) j
        LOOP
            v_bytes := v_bytes + v_job.payload_bytes;
            EXIT WHEN v_job.is_plain IS NOT TRUE OR v_bytes > p_room.bytes;
            v_plain := array_append(v_plain, v_job.ctid);
            p_after := v_job.place;
        END LOOP;
        SELECT coalesce(array_agg(ctid), '{}'), coalesce(sum(payload_bytes), 0) INTO v_locked, v_bytes FROM (
            SELECT ctid, payload_bytes FROM {schema}.job
            WHERE ctid = ANY (v_plain)
                AND CASE WHEN ready AND stamp_floor IS NOT NULL THEN coalesce(not_before <= p_now, true) END
            FOR NO KEY UPDATE SKIP LOCKED
        ) locked;
        v_rows := v_rows || v_locked;
        EXIT WHEN cardinality(v_locked) = cardinality(v_plain);  -- otherwise another claim has taken some
        p_room.jobs := p_room.jobs - cardinality(v_locked);
        p_room.bytes := p_room.bytes - v_bytes;
    END LOOP;
    RETURN v_rows;
END $$;
