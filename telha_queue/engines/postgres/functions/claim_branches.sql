-- The rare branches of claim_v2, whose settings these functions require.

-- Returns the jobs that still have the lease of a claim that was already applied.
CREATE OR REPLACE FUNCTION {schema}.repeat_claim_v1(p_call bytea, p_version bigint)
RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql AS $$
BEGIN
    -- The update makes this call wait for a synchronous standby, as in write_v1.
    UPDATE {schema}.receipt SET leased = leased WHERE call = p_call;
    RETURN QUERY
    SELECT id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor
    FROM {schema}.job WHERE state = 1 AND claim = p_version;
END $$;

-- Marks up to 10,000 delayed jobs as ready. Returns their number, and a place that precedes them.
CREATE OR REPLACE FUNCTION {schema}.mark_due_v1(
    p_due_after bigint, p_now bigint, p_limited_kinds bytea[], OUT jobs bigint, OUT after bytea
) LANGUAGE plpgsql AS $$
BEGIN
    -- The record does not change, so neither does the version.
    WITH due AS (
        UPDATE {schema}.job SET ready = true WHERE id = ANY (ARRAY(
            SELECT id FROM {schema}.job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 10000 FOR NO KEY UPDATE SKIP LOCKED
        ))
        RETURNING scope, kind, job_group, place
    ), noted AS (
        INSERT INTO {schema}.lane_update_v2 SELECT * FROM due WHERE width_bucket(kind, p_limited_kinds) % 2 = 1
    ), arrived AS (
        INSERT INTO {schema}.arrival (scope, kind, place)
        SELECT scope, kind, (min(ARRAY[place]))[1] || (max(ARRAY[place]))[1] FROM due
        GROUP BY scope, kind, {schema}.arrival_key_v1(place, (SELECT count(*) FROM due))
    )
    SELECT substr((min(ARRAY[place]))[1], 1, 9), count(*) INTO after, jobs FROM due;
END $$;

-- Locks the jobs of a long filter at the head of a scope if it can. Otherwise `locked` is NULL, and `kinds` has only
-- the ready kinds that the filter matches.
CREATE OR REPLACE FUNCTION {schema}.apply_long_filter_v1(
    p_scope bytea, p_kinds bytea[], p_prefixes bytea[], INOUT kinds bytea[], p_spans {schema}.span_v1[], p_after bytea,
    p_n bigint, p_max_bytes bigint, p_now bigint, p_may_lock boolean, OUT locked tid[]
) LANGUAGE plpgsql AS $$
BEGIN
    IF p_may_lock AND cardinality(kinds) > 8 AND p_scope IS NOT NULL
        AND p_spans[1].high = ALL (SELECT high FROM unnest(p_spans))  -- it cannot skip gaps
    THEN
        locked := {schema}.lock_head_v1(p_scope, p_kinds, p_prefixes, p_after, p_n, p_max_bytes, p_now);
    END IF;
    IF locked IS NULL THEN
        kinds := ARRAY(SELECT kind FROM unnest(kinds) kind WHERE {schema}.is_listed_v1(kind, p_kinds, p_prefixes));
    END IF;
END $$;

-- Whether a claim that found no job must try again. While others took the jobs that it saw, one may have arrived that
-- is of another kind or ahead of the bound.
CREATE OR REPLACE FUNCTION {schema}.has_news_v1(
    p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_stored {schema}.scan_bound_v2, p_bound {schema}.scan_bound_v2,
    p_ready_kinds bytea[],  -- NULL unless the filter is long
    p_searched_kinds bytea[]
) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    IF p_bound.kinds IS NOT NULL THEN
        RETURN ({schema}.lower_bound_v2(p_stored)).spans IS DISTINCT FROM p_bound.spans;
    ELSIF p_ready_kinds IS NOT NULL THEN
        RETURN EXISTS (
            SELECT FROM unnest({schema}.ready_kinds_v1(p_scope, '')) kind
            WHERE kind <> ALL (p_ready_kinds) AND {schema}.is_listed_v1(kind, p_kinds, p_prefixes)
        );
    END IF;
    RETURN EXISTS (
        SELECT FROM unnest(p_prefixes) prefix
        WHERE NOT {schema}.unpaused_v1(p_scope, {schema}.ready_kinds_v1(p_scope, prefix)) <@ p_searched_kinds
    );
END $$;
