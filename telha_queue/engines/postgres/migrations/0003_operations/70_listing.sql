-- A page of jobs after the position (v_scope, v_state, v_place). It seeks to each of the ascending `p_states` in each
-- scope, so it does not pass over the dead index entries that a bulk action leaves in a later state.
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
