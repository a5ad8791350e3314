-- A job is oversized if it costs more than a whole budget. A lease parks it, so that no later lease reads it.
-- Unless noted, these functions require the settings of claim_v2.

-- Parks the run of oversized jobs that starts at x, except those that are locked. Returns whether it has parked x.
-- Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.park_v1(x {schema}.candidate_v1, p_now bigint)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    v_max_cost bigint := {schema}.max_cost_v1(x.scope, x.kind, x.job_group);
    v_job record;
    v_has_parked boolean := false;
BEGIN
    FOR v_job IN
        SELECT place, c.* FROM (
            SELECT place FROM {schema}.lane_jobs_v1(x.scope, x.kind, x.job_group, x.place, p_now) LIMIT 1000
        ) head, LATERAL (SELECT cost, version FROM {schema}.candidate_at_v1(place) OFFSET 0) c
    LOOP
        EXIT WHEN v_job.cost <= v_max_cost;
        WITH locked AS (
            SELECT ctid AS location, id, version, scope, kind, job_group, not_before FROM {schema}.job
            WHERE id = substr(v_job.place, 10) AND (version = v_job.version) IS TRUE FOR NO KEY UPDATE SKIP LOCKED
        ), parked AS (
            UPDATE {schema}.job SET ready = false, not_before = NULL WHERE ctid = (SELECT location FROM locked)
        )
        INSERT INTO {schema}.parked_job SELECT id, version, scope, kind, job_group, not_before, v_job.cost FROM locked
        ON CONFLICT (id) DO UPDATE
        SET version = excluded.version, not_before = excluded.not_before, cost = excluded.cost;
        v_has_parked := v_has_parked OR (FOUND AND v_job.place = x.place);
    END LOOP;
    RETURN v_has_parked;
END $$;

-- Makes the parked jobs within the kind bounds p_kinds ready again if they now fit their budgets. A NULL scope or group
-- is any. It reads one row of each kind, one of each lane that matches, and the rows of those jobs.
CREATE OR REPLACE FUNCTION {schema}.unpark_v2(p_scope bytea, p_kinds bytea[], p_group bytea)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_last CONSTANT bytea := decode(repeat('ff', 33), 'hex');
    v_ids bytea[];
BEGIN
    v_ids := ARRAY(
        WITH RECURSIVE kinds (kind) AS (
            SELECT ''::bytea
            UNION ALL SELECT later.kind FROM kinds k, LATERAL (
                SELECT kind FROM {schema}.parked_job WHERE kind > k.kind ORDER BY kind LIMIT 1
            ) later
        ), lanes (kind, scope, job_group, next_group) AS (
            SELECT kind, coalesce(p_scope, ''), NULL::bytea, coalesce(p_group, '') FROM kinds
            WHERE width_bucket(kind, p_kinds) % 2 = 1
            UNION ALL SELECT later.*, later.job_group || decode('00', 'hex') FROM lanes l, LATERAL (
                SELECT kind, scope, job_group FROM {schema}.parked_job
                WHERE (kind, scope, job_group) >= (l.kind, l.scope, l.next_group)
                ORDER BY kind, scope, job_group LIMIT 1
            ) later WHERE later.kind = l.kind
                AND (later.scope, later.job_group) <= (coalesce(p_scope, v_last), coalesce(p_group, v_last))
        )
        SELECT id FROM lanes l, {schema}.max_cost_v1(scope, kind, job_group) max_cost, LATERAL (
            SELECT id FROM {schema}.parked_job WHERE kind = l.kind AND scope = l.scope AND job_group = l.job_group
                AND cost <= coalesce(max_cost, 9223372036854775807) OFFSET 0
        ) jobs WHERE job_group IS NOT NULL
    );
    WITH fitting AS (
        DELETE FROM {schema}.parked_job WHERE id = ANY (v_ids)
        RETURNING id, version, not_before
    ), unparked AS (
        UPDATE {schema}.job j SET ready = true, not_before = f.not_before FROM fitting f
        WHERE j.id = ANY (ARRAY[f.id]) AND (j.version = f.version) IS TRUE  -- see update_jobs_v1
        RETURNING scope, kind, job_group, place
    ), lanes AS (
        INSERT INTO {schema}.lane_update_v2
        SELECT scope, kind, job_group, (min(ARRAY[place]))[1] FROM unparked
        GROUP BY scope, kind, job_group, {schema}.priority_of_v1(place)
    )
    INSERT INTO {schema}.arrival (scope, kind, place)
    SELECT scope, kind, (min(ARRAY[place]))[1] FROM unparked GROUP BY scope, kind;
END $$;

-- The same for every kind. Only a change that is running during the upgrade to schema 5 calls it.
CREATE OR REPLACE FUNCTION {schema}.unpark_v1(p_scope bytea, p_kind bytea, p_group bytea)
RETURNS void LANGUAGE sql AS $$
    SELECT {schema}.unpark_v2(p_scope, {schema}.all_kinds_v1(), p_group)
$$;
