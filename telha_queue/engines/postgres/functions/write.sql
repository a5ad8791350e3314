-- Stores rows that the client computed, and records the arrival of ready and delayed jobs (see scan_bounds.sql).
--
-- Locks are taken in one order: the call, backlogs, keys, jobs, then other rows.
-- The client sorts all arrays but those of jobs.

CREATE OR REPLACE FUNCTION {schema}.clock_v1() RETURNS bigint LANGUAGE sql
RETURN (date_part('epoch', clock_timestamp()) * 1000000)::bigint;

-- Locks the jobs that still have the given versions, and returns whether all do.
CREATE OR REPLACE FUNCTION {schema}.lock_jobs_v1(p_versions {schema}.version_v1[])
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    RETURN cardinality(p_versions) = (
        SELECT count(*) FROM unnest(p_versions) v,
        LATERAL (SELECT FROM {schema}.job j WHERE j.id = v.id AND j.version = v.version FOR NO KEY UPDATE) locked
    );
END $$;

-- Compares and sets keys, then locks jobs. Returns false, and changes nothing, if any of them is not as expected.
CREATE OR REPLACE FUNCTION {schema}.swap_keys_v1(p_keys {schema}.key_v1[], p_versions {schema}.version_v1[])
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    k {schema}.key_v1;
BEGIN
    FOREACH k IN ARRAY p_keys LOOP
        IF k.expected IS NULL THEN
            INSERT INTO {schema}.job_key VALUES (k.scope, k.is_unique, k.key, coalesce(k.id, ''))
            ON CONFLICT DO NOTHING;
        ELSE
            UPDATE {schema}.job_key SET id = coalesce(k.id, '')
            WHERE (scope, is_unique, key, id) = (k.scope, k.is_unique, k.key, k.expected);
        END IF;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TQ100';
        END IF;
        IF k.id IS NULL THEN
            DELETE FROM {schema}.job_key WHERE (scope, is_unique, key) = (k.scope, k.is_unique, k.key);
        END IF;
    END LOOP;
    IF p_versions IS NOT NULL AND NOT {schema}.lock_jobs_v1(p_versions) THEN
        RAISE SQLSTATE 'TQ100';
    END IF;
    RETURN true;
EXCEPTION WHEN SQLSTATE 'TQ100' THEN
    RETURN false;
END $$;

-- Updates all the jobs and returns true, or none if one does not have its expected version.
CREATE OR REPLACE FUNCTION {schema}.update_jobs_v1(p_jobs {schema}.job_v1[], p_version bigint)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    v_count bigint;
BEGIN
    UPDATE {schema}.job j SET
        version = p_version, place = w.place, state = w.state, archived = w.archived, ready = w.ready,
        moved_at = w.moved_at, payload_bytes = w.payload_bytes, not_before = w.not_before, expires_at = w.expires_at,
        deadline = w.deadline, record = w.record, requeued = w.requeued,
        stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
    FROM (SELECT * FROM unnest(p_jobs) ORDER BY id) w
    -- Without a plain equality, the only possible join is one primary key lookup per job.
    WHERE j.id = ANY (ARRAY[w.id]) AND (j.version = w.expected_version) IS TRUE;
    GET DIAGNOSTICS v_count = ROW_COUNT;
    IF v_count < cardinality(p_jobs) THEN
        RAISE SQLSTATE 'TQ100';
    END IF;
    RETURN true;
EXCEPTION WHEN SQLSTATE 'TQ100' THEN
    RETURN false;
END $$;

CREATE OR REPLACE FUNCTION {schema}.write_related_v1(
    p_blobs {schema}.blob_v1[], p_links {schema}.link_v1[], p_releases {schema}.release_v1[], p_data {schema}.data_v1[]
) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    l {schema}.link_v1;
    r {schema}.release_v1;
    d {schema}.data_v1;
BEGIN
    INSERT INTO {schema}.blob SELECT * FROM unnest(p_blobs)
    ON CONFLICT (id, is_result) DO UPDATE SET value = excluded.value;
    FOREACH l IN ARRAY coalesce(p_links, '{}') LOOP
        IF l.is_added THEN
            INSERT INTO {schema}.link VALUES (l.dependency, l.dependent) ON CONFLICT DO NOTHING;
        ELSE
            DELETE FROM {schema}.link WHERE (dependency, dependent) = (l.dependency, l.dependent);
        END IF;
    END LOOP;
    FOREACH r IN ARRAY coalesce(p_releases, '{}') LOOP
        IF r.at IS NULL THEN
            DELETE FROM {schema}.pending_release WHERE id = r.id;
        ELSE
            INSERT INTO {schema}.pending_release VALUES (r.id, r.at) ON CONFLICT (id) DO UPDATE SET at = excluded.at;
        END IF;
    END LOOP;
    FOREACH d IN ARRAY coalesce(p_data, '{}') LOOP
        IF d.value IS NULL THEN
            DELETE FROM {schema}.data WHERE key = d.key;
        ELSE
            INSERT INTO {schema}.data VALUES (d.key, d.value) ON CONFLICT (key) DO UPDATE SET value = excluded.value;
        END IF;
    END LOOP;
END $$;

-- Deletes jobs with their blobs, their costs and the application data that they own. Requires the settings of write_v1.
CREATE OR REPLACE FUNCTION {schema}.purge_v1(p_ids bytea[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_steps CONSTANT bytea := decode('0b', 'hex') || 'telha.steps';  -- see rules/owned_rows.py
    v_last CONSTANT bytea := decode(repeat('ff', 1024), 'hex');
    v_prefix bytea;
    v_ids bytea[];
    v_id bytea;
BEGIN
    FOR v_prefix, v_ids IN  -- the scopes that have owned rows in the range of their purged jobs
        WITH purged AS (DELETE FROM {schema}.job WHERE id = ANY (p_ids) RETURNING scope, id)
        SELECT * FROM (SELECT v_steps || scope AS prefix, array_agg(id ORDER BY id) AS ids FROM purged GROUP BY 1) s
        WHERE (
            SELECT true FROM {schema}.data
            WHERE key BETWEEN prefix || ids[1] AND prefix || ids[cardinality(ids)] || v_last ORDER BY key LIMIT 1
        )
    LOOP
        FOREACH v_id IN ARRAY v_ids LOOP
            DELETE FROM {schema}.data WHERE key BETWEEN v_prefix || v_id AND v_prefix || v_id || v_last;
        END LOOP;
    END LOOP;
    DELETE FROM {schema}.blob WHERE id = ANY (p_ids);
    DELETE FROM {schema}.job_cost WHERE id = ANY (p_ids);
    IF FOUND THEN  -- unpark_v1 locks these rows before their jobs, and deletes those that it has locked
        DELETE FROM {schema}.parked_job
        WHERE id = ANY (ARRAY(SELECT id FROM {schema}.parked_job WHERE id = ANY (p_ids) FOR UPDATE SKIP LOCKED));
    END IF;
END $$;

-- Applies everything and returns 1, or 2 if one of its jobs is of a limited kind. A call that is sent again returns 2
-- if any kind is limited. Otherwise it applies nothing, and returns 0 if a version or key has changed, or -1 if the
-- new jobs may exceed a `waiting` limit.
-- An empty array is passed as NULL.
--
-- The settings keep a plan that was made for an empty table efficient once the table has grown.
CREATE OR REPLACE FUNCTION {schema}.write_v1(
    p_call bytea,  -- NULL if the call is never sent again
    p_version bigint,
    p_now bigint,
    p_checks_clock boolean,
    p_versions {schema}.version_v1[],  -- of all existing jobs; may be NULL if they are all updated and no key is set
    p_inserted {schema}.job_v1[],  -- `expected_version` holds the mark of prefetch.sql, or 0
    p_updated {schema}.job_v1[],
    p_counts {schema}.count_v1[],
    p_deleted {schema}.version_v1[] = NULL,
    p_keys {schema}.key_v1[] = NULL,
    p_blobs {schema}.blob_v1[] = NULL,
    p_links {schema}.link_v1[] = NULL,
    p_releases {schema}.release_v1[] = NULL,
    p_data {schema}.data_v1[] = NULL,
    p_changes {schema}.change_v1[] = NULL,
    p_derives_changes boolean = true,
    p_checks_backlog boolean = true
) RETURNS integer LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    v_is_current boolean := true;
    v_is_limited boolean := false;
    v_meta {schema}.meta;
    v_jobs {schema}.job_v1[] := p_updated || p_inserted;
    w {schema}.job_v1 := v_jobs[1];
BEGIN
    IF p_call IS NOT NULL THEN
        -- This waits for an earlier attempt that is still running.
        INSERT INTO {schema}.receipt VALUES (p_call) ON CONFLICT DO NOTHING;
        IF NOT FOUND THEN
            -- A commit can be visible before a synchronous standby has it. Writing makes this call wait for that.
            UPDATE {schema}.receipt SET leased = NULL WHERE call = p_call;
            RETURN (SELECT 1 + num_nonnulls(limited_kinds) FROM {schema}.meta);
        END IF;
    END IF;
    -- A past time is accepted: a call that is sent again has one, and it cannot expire a lease early.
    IF p_checks_clock AND p_now > {schema}.clock_v1() + 5000000 THEN
        RAISE 'the time of the call is more than 5 seconds ahead of the database clock' USING ERRCODE = 'TQ001';
    END IF;

    -- Enabling the feed or a limit locks `job` to wait for running writes, so lock it before reading the settings.
    LOCK TABLE {schema}.job IN ROW EXCLUSIVE MODE;
    SELECT * INTO v_meta FROM {schema}.meta;
    IF v_meta.bounds_backlog AND p_checks_backlog AND p_inserted IS NOT NULL THEN
        PERFORM FROM {schema}.lock_backlogs_v1(ARRAY(
            SELECT (scope, kind, job_group)::{schema}.lane_v1 FROM unnest(p_inserted)
            UNION ALL SELECT (scope, kind, job_group)::{schema}.lane_v1 FROM unnest(p_updated) WHERE state = 0
        )) WHERE NOT fits;
        IF FOUND THEN
            DELETE FROM {schema}.receipt WHERE call = p_call;
            RETURN -1;
        END IF;
    END IF;

    IF p_keys IS NOT NULL THEN
        v_is_current := {schema}.swap_keys_v1(p_keys, p_versions);
    ELSIF p_versions IS NOT NULL THEN
        v_is_current := {schema}.lock_jobs_v1(p_versions);
    END IF;
    IF v_is_current AND cardinality(p_updated) = 1 THEN  -- needs no join and no subtransaction
        UPDATE {schema}.job SET
            version = p_version, place = w.place, state = w.state, archived = w.archived, ready = w.ready,
            moved_at = w.moved_at, payload_bytes = w.payload_bytes, not_before = w.not_before,
            expires_at = w.expires_at, deadline = w.deadline, record = w.record, requeued = w.requeued,
            stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
        WHERE id = w.id AND version = w.expected_version;
        v_is_current := FOUND;
    ELSIF v_is_current AND p_updated IS NOT NULL THEN
        v_is_current := {schema}.update_jobs_v1(p_updated, p_version);
    END IF;
    IF NOT v_is_current THEN
        DELETE FROM {schema}.receipt WHERE call = p_call;
        RETURN 0;
    END IF;

    IF p_inserted IS NOT NULL THEN
        INSERT INTO {schema}.job (
            version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, grouped, stamp_floor
        )
        SELECT p_version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, job_group <> '', nullif(expected_version, 0)
        FROM unnest(p_inserted);
    END IF;
    IF cardinality(v_jobs) > 1 THEN
        INSERT INTO {schema}.arrival (scope, kind, place, not_before)
        SELECT scope, kind, CASE WHEN ready THEN (min(ARRAY[place]))[1] || (max(ARRAY[high]))[1] END,
            min(not_before) FILTER (WHERE NOT ready)
        FROM unnest(v_jobs) WITH ORDINALITY, LATERAL (
            SELECT CASE WHEN ordinality <= cardinality(p_updated) THEN place ELSE {schema}.priority_end_v1(place) END
        ) span (high)
        WHERE ready OR not_before IS NOT NULL
        GROUP BY scope, kind, ready, CASE WHEN ready THEN {schema}.arrival_key_v1(high, cardinality(p_updated)) END;
    ELSIF w.ready THEN
        INSERT INTO {schema}.arrival (scope, kind, place) VALUES (
            w.scope, w.kind,
            w.place || CASE WHEN p_updated IS NULL THEN {schema}.priority_end_v1(w.place) ELSE w.place END
        );
    ELSIF w.not_before IS NOT NULL THEN
        INSERT INTO {schema}.arrival (scope, kind, not_before) VALUES (w.scope, w.kind, w.not_before);
    END IF;
    IF p_deleted IS NOT NULL THEN
        PERFORM {schema}.purge_v1(ARRAY(SELECT d.id FROM unnest(p_deleted) d));
    END IF;
    IF num_nonnulls(p_blobs, p_links, p_releases, p_data) > 0 THEN
        PERFORM {schema}.write_related_v1(p_blobs, p_links, p_releases, p_data);
    END IF;
    IF p_counts IS NOT NULL THEN
        INSERT INTO {schema}.count_delta SELECT scope, kind, state, delta, p_now FROM unnest(p_counts);
    END IF;

    IF v_meta.limited_kinds IS NOT NULL THEN
        v_is_limited := EXISTS (SELECT FROM unnest(v_jobs) WHERE width_bucket(kind, v_meta.limited_kinds) % 2 = 1);
    END IF;
    IF v_is_limited THEN
        INSERT INTO {schema}.lane_update_v2
        SELECT DISTINCT ON (1, 2, 3, {schema}.priority_of_v1(place))
            scope, kind, job_group, CASE WHEN ready THEN place END AS ready_place
        FROM unnest(v_jobs) WHERE state <> 1 AND NOT archived AND width_bucket(kind, v_meta.limited_kinds) % 2 = 1
        ORDER BY 1, 2, 3, {schema}.priority_of_v1(place), ready_place;
    END IF;
    IF v_meta.changes_kept > 0 THEN
        INSERT INTO {schema}.change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, state, at, convert_from(transition, 'UTF8') FROM unnest(p_changes)
        UNION ALL
        SELECT scope, id, kind, state, moved_at, convert_from(transition, 'UTF8') FROM unnest(v_jobs)
        WHERE p_derives_changes AND transition <> 'extended';
    END IF;
    RETURN 1 + v_is_limited::integer;
END $$;

-- This function and the next take and return the result of write_v1, and act on the jobs that it wrote. The version
-- keeps a call that is sent again from undoing a later one.
CREATE OR REPLACE FUNCTION {schema}.store_costs_v1(p_result integer, p_version bigint, p_ids bytea[], p_costs bigint[])
RETURNS integer LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET jit = off AS $$
BEGIN
    WITH written AS MATERIALIZED (
        SELECT * FROM unnest(p_ids, p_costs) c (id, cost)
        WHERE (SELECT version FROM {schema}.job WHERE id = c.id) = p_version
    ), defaulted AS (
        DELETE FROM {schema}.job_cost WHERE id = ANY (ARRAY(SELECT id FROM written WHERE cost = 1))
    )
    INSERT INTO {schema}.job_cost SELECT * FROM written WHERE cost <> 1
    ON CONFLICT (id) DO UPDATE SET cost = excluded.cost;
    RETURN p_result;
END $$;

CREATE OR REPLACE FUNCTION {schema}.report_cost_v1(p_result integer, p_version bigint, p_id bytea, p_cost bigint)
RETURNS integer LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    v_spend record;
BEGIN
    INSERT INTO {schema}.lane_update_v2 SELECT scope, kind, job_group FROM {schema}.job
    WHERE id = p_id AND (version = p_version) IS TRUE AND EXISTS (SELECT FROM {schema}.limit_spend WHERE id = p_id);
    IF FOUND THEN
        PERFORM {schema}.lock_scheduler_v1();
        FOR v_spend IN
            SELECT DISTINCT ON (name) * FROM (SELECT ctid, * FROM {schema}.limit_spend WHERE id = p_id OFFSET 0) spends
            ORDER BY name, at DESC, number DESC
        LOOP
            UPDATE {schema}.limit_spend SET cost = p_cost WHERE ctid = v_spend.ctid;
            UPDATE {schema}.limit_total SET total = total + p_cost - v_spend.cost
            WHERE ctid = (SELECT location FROM {schema}.key_total_v1(v_spend.name, v_spend.key))
                AND counted_after < v_spend.at;
        END LOOP;
    END IF;
    RETURN p_result;
END $$;
