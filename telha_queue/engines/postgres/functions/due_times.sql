-- When a job next becomes due, or a limit next admits one. `p_kinds` comes from `kind_bounds` in parameters.py. The notes
-- of limit_reports.sql apply to the functions that consider limits.

CREATE OR REPLACE FUNCTION {schema}.is_wanted_v1(p_kind bytea, p_kinds bytea[]) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN width_bucket(p_kind, p_kinds) % 2 = 1
        AND NOT EXISTS (SELECT FROM {schema}.pause WHERE scope = '' AND kind = p_kind);
END $$;

-- The wanted kinds that may have jobs with a due time after p_after. A search for kinds passes the dead entries of
-- `job_due`, so exact kinds are returned without one. In a search, p_after saves reading the rows of those entries.
CREATE OR REPLACE FUNCTION {schema}.scheduled_kinds_v2(p_kinds bytea[], p_after bigint) RETURNS SETOF bytea
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_ranges bytea[] := p_kinds;
    v_found bytea[] := '{}';
    v_kind bytea;
BEGIN
    IF cardinality(p_kinds) > 512 THEN  -- one search is cheaper than this many probes
        v_ranges := ARRAY[p_kinds[1], p_kinds[cardinality(p_kinds)]];
    END IF;
    FOR i IN 1 .. cardinality(v_ranges) BY 2 LOOP
        v_kind := v_ranges[i + 1];
        IF v_kind = v_ranges[i] || decode('00', 'hex') THEN
            v_found := array_append(v_found, v_ranges[i]);
            CONTINUE;
        END IF;
        LOOP
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE not_before > p_after AND kind >= v_ranges[i] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
            EXIT WHEN NOT FOUND;
            v_found := array_append(v_found, v_kind);
        END LOOP;
    END LOOP;
    RETURN QUERY SELECT k FROM unnest(v_found) k
    WHERE width_bucket(k, p_kinds) % 2 = 1 AND k NOT IN (SELECT kind FROM {schema}.pause WHERE scope = '');
END $$;

-- The same for any due time.
CREATE OR REPLACE FUNCTION {schema}.scheduled_kinds_v1(p_kinds bytea[]) RETURNS SETOF bytea LANGUAGE sql STABLE AS $$
    SELECT * FROM {schema}.scheduled_kinds_v2(p_kinds, -1)
$$;

-- The jobs of one kind that can be leased from their due time. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.scheduled_jobs_v1(p_scope bytea, p_kind bytea, p_now bigint)
RETURNS TABLE (not_before bigint, place bytea) LANGUAGE sql STABLE AS $$
    SELECT not_before, place FROM {schema}.job
    WHERE kind = p_kind AND not_before IS NOT NULL AND scope = coalesce(p_scope, scope)
        AND (expires_at IS NULL OR expires_at > p_now)
        AND scope NOT IN (SELECT scope FROM {schema}.pause WHERE kind IN ('', p_kind))
$$;

CREATE OR REPLACE FUNCTION {schema}.next_due_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN (
        SELECT min((
            SELECT not_before FROM {schema}.scheduled_jobs_v1(p_scope, wanted, p_now)
            WHERE not_before > p_now ORDER BY not_before LIMIT 1
        ))
        FROM {schema}.scheduled_kinds_v2(p_kinds, p_now) wanted
    );
END $$;

-- Returns when the next full window of these limits opens. It may return an earlier time, to bound its work.
CREATE OR REPLACE FUNCTION {schema}.next_start_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET enable_incremental_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_sample CONSTANT integer := 32;
BEGIN
    RETURN (
        SELECT min(CASE
            WHEN s.number = v_sample THEN {schema}.add_time_v1(s.at, l.rate_us)
            WHEN l.per IN ('group', 'scope') AND substr(s.key, 1, 32) <> p_scope THEN NULL
            WHEN l.per = 'kind' AND width_bucket(s.key, p_kinds) % 2 = 0 THEN NULL
            ELSE ({schema}.rate_usage_v1(l, s.key, p_now)).full_until
        END)
        FROM {schema}.job_limit l, LATERAL (
            SELECT key, at, row_number() OVER () AS number FROM (
                SELECT key, at FROM {schema}.limit_start WHERE name = l.name AND at > p_now - l.rate_us
                ORDER BY at LIMIT v_sample
            ) oldest
        ) s
        WHERE l.rate_us IS NOT NULL AND (l.scope <> p_scope) IS NOT TRUE AND EXISTS (
            SELECT FROM unnest(p_kinds || l.kind_bounds) bound
            WHERE width_bucket(bound, p_kinds) % 2 = 1 AND width_bucket(bound, l.kind_bounds) % 2 = 1
        )
    );
END $$;

-- Returns when a budget, an override's rate or a cooldown next admits a job. It may return an earlier time.
CREATE OR REPLACE FUNCTION {schema}.next_opening_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    v_sample CONSTANT integer := 16;
    v_max_rows CONSTANT integer := 256;
    v_min_wait_us CONSTANT bigint := 50000;
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
    v_kind bytea;
    v_places bytea[];
    v_has_ready boolean;
    v_at bigint;
BEGIN
    SELECT min(closed_until) INTO v_at FROM (
        SELECT *, row_number() OVER (ORDER BY closed_until) AS n FROM (
            (
                SELECT scope, kind, closed_until FROM {schema}.lane_v2
                WHERE epoch = v_epoch AND closed_until > p_now AND closed_until < v_never
                ORDER BY closed_until LIMIT v_max_rows
            ) UNION ALL (
                SELECT scope, kind, closed_until FROM {schema}.scope_head_v2
                WHERE epoch = v_epoch AND closed_until > p_now AND closed_until < v_never
                ORDER BY closed_until LIMIT v_max_rows
            )
        ) closed
    ) soonest WHERE n = v_max_rows OR (scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1);
    FOR v_kind IN SELECT * FROM {schema}.lane_kinds_v1(p_scope, p_kinds) UNION ALL SELECT NULL LOOP
        v_places := CASE WHEN v_kind IS NULL THEN ARRAY(
            SELECT place FROM {schema}.unmarked_jobs_v1(p_scope, p_kinds, p_now) WHERE is_limited LIMIT v_sample
        ) ELSE ARRAY(
            SELECT {schema}.lane_front_v1(lane, p_now) FROM (
                SELECT lane FROM {schema}.open_lanes_v1(p_scope, v_kind, p_now, v_sample) lane
                ORDER BY place LIMIT v_sample
            ) first
        ) END;
        SELECT least(v_at, min(opens_at)), count(ready_since) > 0 INTO v_at, v_has_ready
        FROM unnest(v_places) place, {schema}.job_outlook_v1(place, p_scope, p_kinds, p_now, p_scope IS NOT NULL, true);
        -- A job outside the sample may fit whenever a cost leaves a window. So may one for which a fair lease, which
        -- keeps more room, has found none.
        IF cardinality(v_places) = v_sample OR (v_has_ready AND p_scope IS NULL AND EXISTS (SELECT FROM {schema}.turn))
        THEN
            v_at := least(v_at, (
                SELECT min(greatest({schema}.add_time_v1(at, b.cost_us), p_now + v_min_wait_us))
                FROM {schema}.limit_budget b, LATERAL (
                    SELECT at FROM {schema}.limit_spend WHERE name = b.name AND at > p_now - b.cost_us
                    ORDER BY at LIMIT 1
                ) oldest WHERE v_kind IS NULL OR width_bucket(v_kind, b.kind_bounds) % 2 = 1
            ));
        END IF;
    END LOOP;
    RETURN v_at;
END $$;

-- Returns when a limit, a reserved slot or a pause next stops holding back jobs. It may return an earlier time.
CREATE OR REPLACE FUNCTION {schema}.next_window_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
    v_at bigint;
BEGIN
    IF {schema}.end_pauses_v1(p_now) THEN  -- the caller's snapshot still has them
        v_at := {schema}.next_due_v1(p_scope, p_kinds, p_now);
    END IF;
    RETURN least(
        v_at,
        (SELECT min(ends_at) FROM {schema}.reserved_slot WHERE ends_at > p_now),
        (
            SELECT min(until) FROM {schema}.pause_end WHERE until > p_now
                AND (scope = '' OR scope = coalesce(p_scope, scope))
                AND (kind = '' OR width_bucket(kind, p_kinds) % 2 = 1 OR EXISTS (SELECT FROM {schema}.limit_budget))
        ),
        CASE WHEN EXISTS (SELECT FROM {schema}.job_limit) THEN {schema}.next_start_v1(p_scope, p_kinds, p_now) END,
        CASE WHEN EXISTS (SELECT FROM {schema}.limit_budget) OR EXISTS (SELECT FROM {schema}.key_setting)
            THEN {schema}.next_opening_v1(p_scope, p_kinds, p_now) END
    );
END $$;
