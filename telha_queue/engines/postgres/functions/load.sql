-- Reads the rows that the rules need for one call.

-- Reads jobs by id, and the owners of keys, in one snapshot. key_number is the position of a key in the arrays,
-- starting at 1, or null for a job read by id. found_job is null if the job does not exist.
CREATE OR REPLACE FUNCTION {schema}.load_v1(ids bytea[], scopes bytea[], are_unique boolean[], keys bytea[])
RETURNS TABLE (key_number bigint, job_id bytea, release_at bigint, generation_floor bigint, found_job {schema}.job)
LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off
AS $$
BEGIN
    RETURN QUERY
    WITH wanted AS MATERIALIZED (
        SELECT NULL::bigint AS number, id FROM unnest(ids) id
        UNION ALL
        SELECT w.number, (
            SELECT k.id FROM {schema}.job_key k WHERE (k.scope, k.is_unique, k.key) = (w.scope, w.is_unique, w.key)
        )
        FROM unnest(scopes, are_unique, keys) WITH ORDINALITY w (scope, is_unique, key, number)
    )
    SELECT w.number, w.id, (SELECT r.at FROM {schema}.pending_release r WHERE r.id = w.id),
        (SELECT m.generation_floor FROM {schema}.meta m), (SELECT j FROM {schema}.job j WHERE j.id = w.id)
    FROM wanted w;
END
$$;

-- Returns a page of a job's pending dependents. Without the settings, a plan made from outdated statistics reads and
-- sorts all remaining dependents for each page.
CREATE OR REPLACE FUNCTION {schema}.pending_dependents_v1(job_id bytea, after_id bytea, page_size bigint)
RETURNS SETOF bytea LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_sort = off SET jit = off
AS $$
BEGIN
    RETURN QUERY
    SELECT dependent FROM {schema}.link
    WHERE dependency = job_id AND dependent > after_id AND (SELECT state FROM {schema}.job WHERE id = dependent) = 0
    ORDER BY dependent LIMIT page_size;
END
$$;
