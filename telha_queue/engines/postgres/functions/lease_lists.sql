-- A key of a `running` limit is counted from the index job_leased, where an old snapshot keeps an entry for every lease
-- since. A key whose count has become costly therefore gets a lease list: the ids of all its leased jobs, and of some
-- that have ended. Only `job` says which are still leased, so a slot cannot leak.
--
-- Lists are written under the scheduler lock. A change of limits deletes them all, and upkeep deletes the old ones.
--
-- The scheduler of schema 3 lists no leases, and if it is running during the upgrade, it calls the new checks. So only
-- schedule_v2 may start a list. Any later holder of the lock also locks `lane`, which makes it load the new scheduler.

-- Grows with the dead entries that this session reads. A live entry offsets four, as it costs more through a list.
CREATE OR REPLACE FUNCTION {schema}.count_waste_v1() RETURNS bigint LANGUAGE sql AS $$
    SELECT pg_stat_get_xact_tuples_returned('{schema}.job_leased'::regclass)
        - 5 * pg_stat_get_xact_tuples_fetched('{schema}.job_leased'::regclass)
$$;

-- A key needs a list if counting it wastes more than this.
CREATE OR REPLACE FUNCTION {schema}.max_waste_v1() RETURNS integer LANGUAGE sql IMMUTABLE RETURN 128;

CREATE OR REPLACE FUNCTION {schema}.needs_list_v1(p_waste_before bigint) RETURNS boolean LANGUAGE sql AS $$
    SELECT {schema}.count_waste_v1() - p_waste_before > {schema}.max_waste_v1()
$$;

-- Returns a key's last row, if it has a list. The planner inlines this function, and the next.
CREATE OR REPLACE FUNCTION {schema}.list_end_v1(p_name bytea, p_key bytea)
RETURNS SETOF {schema}.lease_list LANGUAGE sql STABLE AS $$
    SELECT * FROM {schema}.lease_list WHERE name = p_name AND key = p_key ORDER BY number DESC LIMIT 1
$$;

-- The ids of a key's leased jobs: from its list, or from job_leased if p_first_number is NULL.
CREATE OR REPLACE FUNCTION {schema}.key_leases_v1(l {schema}.job_limit, p_key bytea, p_first_number bigint)
RETURNS TABLE (id bytea) LANGUAGE sql STABLE AS $$
    SELECT id FROM (
        (
            SELECT id, kind FROM {schema}.job WHERE p_first_number IS NULL AND state = 1
                AND scope || job_group BETWEEN {schema}.key_low_v1(l, p_key) AND {schema}.key_high_v1(l, p_key)
            ORDER BY scope || job_group
        ) UNION ALL (
            SELECT id, kind FROM {schema}.job WHERE p_first_number IS NOT NULL AND id = ANY (ARRAY(
                SELECT unnest(ids) FROM {schema}.lease_list
                WHERE name = l.name AND key = p_key AND number >= p_first_number
            )) AND (state = 1) IS TRUE  -- hidden from job_leased
        )
    ) leased
    WHERE width_bucket(kind, {schema}.key_kinds_v1(l, p_key)) % 2 = 1 AND NOT {schema}.is_control_v1(kind)
$$;

-- Starts a key's list, or replaces it with one row that has only the jobs that are still leased.
CREATE OR REPLACE FUNCTION {schema}.rewrite_list_v1(l {schema}.job_limit, p_key bytea)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_end {schema}.lease_list;
    v_number bigint;
    v_ids bytea[];
BEGIN
    IF current_setting('telha.lists_leases', true) IS DISTINCT FROM 'on' THEN
        RETURN;
    END IF;
    SELECT * INTO v_end FROM {schema}.list_end_v1(l.name, p_key);
    v_number := coalesce(v_end.number + 1, {schema}.clock_v1());  -- after the dead rows of earlier lists
    v_ids := ARRAY(SELECT id FROM {schema}.key_leases_v1(l, p_key, v_end.first_number));
    DELETE FROM {schema}.lease_list WHERE name = l.name AND key = p_key AND number >= v_end.first_number;
    INSERT INTO {schema}.lease_list
    VALUES (l.name, p_key, v_number, v_number, cardinality(v_ids), coalesce(v_end.started_at, v_number), v_ids);
END $$;

-- Adds a job that has just been leased to its key's list, if there is one.
CREATE OR REPLACE FUNCTION {schema}.list_lease_v1(l {schema}.job_limit, p_key bytea, p_id bytea)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_max_rows CONSTANT integer := 256;
    v_end {schema}.lease_list;
BEGIN
    INSERT INTO {schema}.lease_list
    SELECT name, key, number + 1, first_number, total + 1, started_at, ARRAY[p_id]
    FROM {schema}.list_end_v1(l.name, p_key) RETURNING * INTO v_end;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    -- While a list is shorter than the limit, key_usage_v1 need not read its jobs.
    l := {schema}.limit_of_key_v1(l, p_key);
    IF v_end.total > l.running OR v_end.number - v_end.first_number >= least(l.running / 2, v_max_rows) THEN
        PERFORM {schema}.rewrite_list_v1(l, p_key);
    END IF;
END $$;
