-- `waiting` limits. A producer locks the keys of its new jobs until it commits, and then counts their pending jobs.

-- Returns the keys of new jobs, with the number of those jobs.
CREATE OR REPLACE FUNCTION {schema}.backlog_keys_v1(p_jobs {schema}.lane_v1[])
RETURNS TABLE (l {schema}.job_limit, key bytea, added bigint) LANGUAGE sql STABLE AS $$
    SELECT l, k.* FROM {schema}.job_limit l, LATERAL (
        SELECT {schema}.limit_key_v1(l.per, j.scope, j.kind, j.job_group), count(*) FROM unnest(p_jobs) j
        WHERE {schema}.backlog_matches_v1(l, j.scope, j.kind, j.job_group <> '') GROUP BY 1
    ) k
    WHERE l.waiting IS NOT NULL
$$;

-- Locks the keys of new jobs. Returns each key's own limit, its number of pending jobs, and whether the new ones fit.
CREATE OR REPLACE FUNCTION {schema}.lock_backlogs_v1(p_jobs {schema}.lane_v1[])
RETURNS TABLE (spec {schema}.job_limit, key bytea, pending bigint, fits boolean) LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    k record;
BEGIN
    INSERT INTO {schema}.backlog_lock
    SELECT DISTINCT hashtext(encode((b.l).name || b.key, 'hex')) & 65535 FROM {schema}.backlog_keys_v1(p_jobs) b
    ORDER BY 1 ON CONFLICT (bucket) DO UPDATE SET bucket = excluded.bucket WHERE false;  -- only locks the row
    FOR k IN SELECT * FROM {schema}.backlog_keys_v1(p_jobs) LOOP
        spec := {schema}.limit_of_key_v1(k.l, k.key);
        key := k.key;
        IF spec.per = 'group' THEN
            SELECT count(*) INTO pending FROM (
                SELECT kind FROM {schema}.job WHERE grouped AND state = 0 AND scope || job_group = key
                ORDER BY kind, ready::integer
            ) j WHERE width_bucket(kind, spec.kind_bounds) % 2 = 1;
        ELSE
            SELECT coalesce(sum(delta), 0) INTO pending FROM {schema}.count_delta
            WHERE state = 0 AND {schema}.limit_key_v1(spec.per, scope, kind, '') = key
                AND {schema}.backlog_matches_v1(spec, scope, kind, false);
        END IF;
        fits := pending + k.added <= spec.waiting;
        RETURN NEXT;
    END LOOP;
END $$;
