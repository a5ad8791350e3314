-- Pages of jobs, and lists of scopes. `p_kinds` comes from `kind_bounds` in parameters.py.

-- A page of jobs after the position (v_scope, v_state, v_place). It seeks to each of the ascending `p_states` in each
-- scope, so a list of dead jobs reads no completed ones, and none passes over the dead index entries that a bulk action
-- leaves in a later state.
CREATE OR REPLACE FUNCTION {schema}.list_jobs_v1(
    p_archived boolean, p_scope bytea, p_states smallint[], p_kinds bytea[], p_group bytea,
    v_scope bytea, v_state smallint, v_place bytea, v_wanted bigint
) RETURNS SETOF {schema}.job
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_listed smallint;
    v_found bigint;
BEGIN
    IF v_scope < p_scope THEN
        SELECT p_scope, 0, '' INTO v_scope, v_state, v_place;
    END IF;
    WHILE v_scope = coalesce(p_scope, v_scope) LOOP
        FOREACH v_listed IN ARRAY p_states LOOP
            CONTINUE WHEN v_listed < v_state;
            RETURN QUERY SELECT * FROM {schema}.job
            WHERE archived = p_archived AND scope = v_scope AND state = v_listed
                AND place > CASE WHEN v_listed = v_state THEN v_place ELSE '' END
                AND width_bucket(kind, p_kinds) % 2 = 1 AND job_group = coalesce(p_group, job_group)
            ORDER BY place LIMIT v_wanted;
            GET DIAGNOSTICS v_found = ROW_COUNT;
            v_wanted := v_wanted - v_found;
        END LOOP;
        EXIT WHEN v_wanted = 0 OR p_scope IS NOT NULL;
        SELECT scope, 0, '' INTO v_scope, v_state, v_place FROM {schema}.job
        WHERE (archived, scope) > (p_archived, v_scope) AND archived <= p_archived ORDER BY archived, scope LIMIT 1;
    END LOOP;
END $$;

-- The release with schema 2 left the next three functions to the role that ran its upgrade, and only their owner can
-- replace them. Any other role keeps them as they are, so never edit them: add a function with the next suffix.
DO $schema_2$ BEGIN

-- A page of completed or dead jobs below the position (p_before_at, p_before_id), newest first.
CREATE OR REPLACE FUNCTION {schema}.list_finished_v1(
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
CREATE OR REPLACE FUNCTION {schema}.list_bands_v1(
    p_scope bytea, p_state smallint, OUT band_scope bytea, OUT priority bytea
) RETURNS SETOF record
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

-- A page of pending or leased jobs, newest first. The bounds are positions: created_at and id, as at the end of
-- `place`. Only the `p_limit` bands with the newest jobs can contribute.
CREATE OR REPLACE FUNCTION {schema}.list_unfinished_v1(
    p_scope bytea, p_state smallint, p_low bytea, p_high bytea, p_limit bigint
) RETURNS SETOF {schema}.job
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

EXCEPTION WHEN insufficient_privilege THEN NULL;
END $schema_2$;

-- The scopes that have live or archived jobs, at one index probe each. A scope with both is returned twice.
CREATE OR REPLACE FUNCTION {schema}.list_scopes_v1() RETURNS SETOF bytea
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_archived boolean := false;
    v_scope bytea := '';
BEGIN
    LOOP
        SELECT archived, scope INTO v_archived, v_scope FROM {schema}.job
        WHERE (archived, scope) > (v_archived, v_scope) ORDER BY archived, scope LIMIT 1;
        EXIT WHEN NOT FOUND;
        RETURN NEXT v_scope;
    END LOOP;
END $$;

-- The number of archived jobs: exact below `p_exact`, and otherwise estimated from the table statistics.
CREATE OR REPLACE FUNCTION {schema}.estimate_archived_v1(p_exact bigint) RETURNS bigint
LANGUAGE sql STABLE SET enable_sort = off SET jit = off AS $$
    SELECT CASE WHEN count(*) < p_exact THEN count(*) ELSE greatest(
        count(*),
        pg_stat_get_live_tuples(max(tableoid))
            - (SELECT coalesce(sum(delta), 0)::bigint FROM {schema}.count_delta WHERE state >= 0)
    ) END FROM (SELECT tableoid FROM {schema}.job WHERE archived ORDER BY scope LIMIT p_exact) sample
$$;
