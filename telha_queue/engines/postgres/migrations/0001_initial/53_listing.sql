-- A page of jobs after the position (v_scope, v_state, v_place). It seeks to each scope and state in turn, so that a
-- list of dead jobs reads no completed ones. `p_kinds` comes from `kind_bounds` in filters.py.
CREATE FUNCTION {schema}.list_jobs_v1(
    p_archived boolean, p_scope bytea, p_states smallint[], p_kinds bytea[], p_group bytea,
    v_scope bytea, v_state smallint, v_place bytea, v_wanted bigint
) RETURNS SETOF {schema}.job
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_found bigint;
BEGIN
    IF v_scope < p_scope THEN
        SELECT p_scope, 0, '' INTO v_scope, v_state, v_place;
    END IF;
    WHILE v_wanted > 0 LOOP
        SELECT scope, state, place INTO v_scope, v_state, v_place FROM {schema}.job
        WHERE (archived, scope, state, place) > (p_archived, v_scope, v_state, v_place) AND archived <= p_archived
        ORDER BY archived, scope, state, place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_scope <> p_scope;
        IF v_state = ANY(p_states) THEN
            RETURN QUERY SELECT * FROM {schema}.job
            WHERE archived = p_archived AND scope = v_scope AND state = v_state AND place >= v_place
                AND width_bucket(kind, p_kinds) % 2 = 1 AND job_group = coalesce(p_group, job_group)
            ORDER BY place LIMIT v_wanted;
            GET DIAGNOSTICS v_found = ROW_COUNT;
            v_wanted := v_wanted - v_found;
        END IF;
        v_state := v_state + 1;
        v_place := '';
    END LOOP;
END $$;

-- The scopes that have live or archived jobs, at one index probe each. A scope with both is returned twice.
CREATE FUNCTION {schema}.list_scopes_v1() RETURNS SETOF bytea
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
CREATE FUNCTION {schema}.estimate_archived_v1(p_exact bigint) RETURNS bigint
LANGUAGE sql STABLE SET enable_sort = off SET jit = off AS $$
    SELECT CASE WHEN count(*) < p_exact THEN count(*) ELSE greatest(
        count(*),
        pg_stat_get_live_tuples(max(tableoid))
            - (SELECT coalesce(sum(delta), 0)::bigint FROM {schema}.count_delta WHERE state >= 0)
    ) END FROM (SELECT tableoid FROM {schema}.job WHERE archived ORDER BY scope LIMIT p_exact) sample
$$;
