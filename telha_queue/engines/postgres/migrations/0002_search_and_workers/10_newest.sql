-- Finished jobs by end time, for newest-first listings and retention. `moved_at` is the end time of a finished job.
CREATE INDEX job_ended ON {schema}.job (archived, state, moved_at, id) WHERE state >= 2;
-- This condition does not imply the one above, which keeps the planner from choosing `job_ended` for one scope.
CREATE INDEX job_ended_in_scope ON {schema}.job (scope, archived, state, moved_at, id) WHERE state NOT IN (0, 1);
DROP INDEX {schema}.job_finished;

-- A page of completed or dead jobs below the position (p_before_at, p_before_id), newest first.
CREATE FUNCTION {schema}.list_finished_v1(
    p_scope bytea, p_state smallint, p_archived boolean, p_since bigint, p_before_at bigint, p_before_id bytea,
    p_limit bigint
) RETURNS SETOF {schema}.job
LANGUAGE plpgsql STABLE SET enable_sort = off SET enable_incremental_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    IF p_scope IS NULL THEN
        RETURN QUERY SELECT * FROM {schema}.job
        WHERE state >= 2 AND archived = p_archived AND state = p_state
            AND moved_at >= p_since AND (moved_at, id) < (p_before_at, p_before_id)
        ORDER BY moved_at DESC, id DESC LIMIT p_limit;
    ELSE
        RETURN QUERY SELECT * FROM {schema}.job
        WHERE state NOT IN (0, 1) AND scope = p_scope AND archived = p_archived AND state = p_state
            AND moved_at >= p_since AND (moved_at, id) < (p_before_at, p_before_id)
        ORDER BY moved_at DESC, id DESC LIMIT p_limit;
    END IF;
END $$;

-- The priority bands of one state, at one index probe each. Within a band, `job_listed` is in creation order.
CREATE FUNCTION {schema}.list_bands_v1(p_scope bytea, p_state smallint, OUT band_scope bytea, OUT priority bytea)
RETURNS SETOF record
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_state smallint := p_state;
    v_place bytea := '';
BEGIN
    band_scope := coalesce(p_scope, '');
    LOOP
        SELECT scope, state, place INTO band_scope, v_state, v_place FROM {schema}.job
        WHERE (archived, scope, state, place) > (false, band_scope, v_state, v_place) AND archived <= false
        ORDER BY archived, scope, state, place LIMIT 1;
        EXIT WHEN NOT FOUND OR band_scope <> p_scope;
        IF v_state = p_state THEN
            priority := substr(v_place, 1, 1);
            v_place := priority || decode('ff', 'hex');  -- above every created_at
            RETURN NEXT;
        ELSE
            v_state := CASE WHEN v_state < p_state THEN p_state ELSE 5 END;  -- 5 is above every state
            v_place := '';
        END IF;
    END LOOP;
END $$;

-- A page of pending or leased jobs, newest first. The bounds are positions: created_at and id, as at the end of `place`.
-- Only the `p_limit` bands with the newest jobs can contribute.
CREATE FUNCTION {schema}.list_unfinished_v1(p_scope bytea, p_state smallint, p_low bytea, p_high bytea, p_limit bigint)
RETURNS SETOF {schema}.job
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN QUERY
    WITH band AS (
        SELECT band_scope, priority FROM {schema}.list_bands_v1(p_scope, p_state), LATERAL (
            SELECT place FROM {schema}.job
            WHERE NOT archived AND scope = band_scope AND state = p_state
                AND place >= priority || p_low AND place < priority || p_high
            ORDER BY place DESC LIMIT 1
        ) newest
        ORDER BY substr(place, 2) DESC LIMIT p_limit
    )
    SELECT page.* FROM band, LATERAL (
        SELECT * FROM {schema}.job
        WHERE NOT archived AND scope = band_scope AND state = p_state
            AND place >= priority || p_low AND place < priority || p_high
        ORDER BY place DESC LIMIT p_limit
    ) page
    ORDER BY substr(page.place, 2) DESC LIMIT p_limit;
END $$;
