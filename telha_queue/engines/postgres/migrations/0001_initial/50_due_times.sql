-- When pending jobs became ready or become due. `p_kinds` comes from `kind_bounds` in filters.py.

CREATE INDEX job_due ON {schema}.job (kind, not_before) WHERE not_before IS NOT NULL;

CREATE FUNCTION {schema}.is_wanted_v1(p_kind bytea, p_kinds bytea[]) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN width_bucket(p_kind, p_kinds) % 2 = 1
        AND NOT EXISTS (SELECT FROM {schema}.pause WHERE scope = '' AND kind = p_kind);
END $$;

CREATE FUNCTION {schema}.created_at_v1(place bytea) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT ('x' || encode(substr(place, 2, 8), 'hex'))::bit(64)::bigint
$$;

-- The wanted kinds that have jobs with a due time, at one index probe per kind.
CREATE FUNCTION {schema}.scheduled_kinds_v1(p_kinds bytea[]) RETURNS SETOF bytea
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_kind bytea := '';
BEGIN
    LOOP
        SELECT kind INTO v_kind FROM {schema}.job WHERE not_before IS NOT NULL AND kind > v_kind ORDER BY kind LIMIT 1;
        EXIT WHEN NOT FOUND;
        IF {schema}.is_wanted_v1(v_kind, p_kinds) THEN
            RETURN NEXT v_kind;
        END IF;
    END LOOP;
END $$;

-- The jobs of one kind that can be leased from their due time. The planner inlines this function.
CREATE FUNCTION {schema}.scheduled_jobs_v1(p_scope bytea, p_kind bytea, p_now bigint)
RETURNS TABLE (not_before bigint, place bytea) LANGUAGE sql STABLE AS $$
    SELECT not_before, place FROM {schema}.job
    WHERE kind = p_kind AND not_before IS NOT NULL AND scope = coalesce(p_scope, scope)
        AND (expires_at IS NULL OR expires_at > p_now)
        AND scope NOT IN (SELECT scope FROM {schema}.pause WHERE kind IN ('', p_kind))
$$;

CREATE FUNCTION {schema}.next_due_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN (
        SELECT min((
            SELECT not_before FROM {schema}.scheduled_jobs_v1(p_scope, wanted, p_now)
            WHERE not_before > p_now ORDER BY not_before LIMIT 1
        ))
        FROM {schema}.scheduled_kinds_v1(p_kinds) wanted
    );
END $$;

CREATE FUNCTION {schema}.oldest_ready_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    -- Visiting each scope avoids scanning the backlog of a paused one.
    by_scope boolean := p_scope IS NOT NULL OR EXISTS (SELECT FROM {schema}.pause WHERE scope > '');
    last_place CONSTANT bytea := decode(repeat('ff', 25), 'hex');
    v_scope bytea := coalesce(p_scope, '');
    v_kind bytea := '';
    v_place bytea := '';
    v_grouped boolean := false;
    v_due bigint;
    oldest bigint;
BEGIN
    -- Among jobs without a due time, only the first of each kind and priority can be the oldest.
    LOOP
        IF by_scope THEN
            SELECT scope, kind, grouped, place INTO v_scope, v_kind, v_grouped, v_place FROM {schema}.job
            WHERE ready AND (scope, kind, grouped, place) > (v_scope, v_kind, v_grouped, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY scope, kind, grouped, place LIMIT 1;
        ELSE
            SELECT kind, place INTO v_kind, v_place FROM {schema}.job
            WHERE ready AND state = 0 AND (kind, place) > (v_kind, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY kind, place LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND OR v_scope <> p_scope;
        IF {schema}.is_wanted_v1(v_kind, p_kinds)
            AND NOT EXISTS (SELECT FROM {schema}.pause WHERE scope = v_scope AND kind IN ('', v_kind))
        THEN
            oldest := least(oldest, {schema}.created_at_v1(v_place));
            v_place := substr(v_place, 1, 1) || last_place;
        ELSE
            v_place := last_place;
        END IF;
    END LOOP;
    FOR v_kind IN SELECT * FROM {schema}.scheduled_kinds_v1(p_kinds) LOOP
        FOR v_due, v_place IN
            SELECT * FROM {schema}.scheduled_jobs_v1(p_scope, v_kind, p_now)
            WHERE not_before <= p_now ORDER BY not_before
        LOOP
            EXIT WHEN v_due >= oldest;
            oldest := least(oldest, greatest(v_due, {schema}.created_at_v1(v_place)));
        END LOOP;
    END LOOP;
    RETURN oldest;
END $$;
