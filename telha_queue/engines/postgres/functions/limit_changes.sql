-- Changes of limits, overrides and cooldowns, and the removal of what has left its window. Each change locks `meta`,
-- then key_setting, then jobs, and then the scheduler.

-- Returns the union of several kind bounds, which p_ranges concatenates, or NULL if there are none.
CREATE OR REPLACE FUNCTION {schema}.merge_bounds_v1(p_ranges bytea[]) RETURNS bytea[] LANGUAGE sql IMMUTABLE AS $$
    SELECT array_agg(bound ORDER BY bound) FROM (
        SELECT bound, step, sum(step) OVER (ORDER BY bound) AS depth FROM (
            SELECT bound, sum(CASE number % 2 WHEN 1 THEN 1 ELSE -1 END) AS step
            FROM unnest(p_ranges) WITH ORDINALITY ranges (bound, number) GROUP BY bound
        ) steps
    ) depths WHERE (depth = 0) <> (depth - step = 0)
$$;

-- Opens the closed lanes and scope heads within the kind bounds p_kinds, of a group, of a scope, or of all, and takes
-- the scheduler lock. For the timeout, see restart_feed_v1.
--
-- p_affects_budgets is for a change that decides which jobs are oversized or hold an ordered key. The parked jobs that
-- now fit then become ready. The other kinds of a budget open too, because it may have kept room for one of those jobs.
CREATE OR REPLACE FUNCTION {schema}.reconsider_v2(
    p_scope bytea, p_kinds bytea[], p_group bytea, p_affects_budgets boolean
) RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off AS $$
DECLARE
    v_epoch bigint;
BEGIN
    IF p_affects_budgets THEN  -- any wait for a job's row should not hold up leases
        PERFORM {schema}.unpark_v2(p_scope, p_kinds, p_group);
    END IF;
    PERFORM {schema}.lock_scheduler_v1();
    IF p_affects_budgets THEN
        PERFORM {schema}.unpark_v2(p_scope, p_kinds, p_group);
        p_kinds := {schema}.merge_bounds_v1(p_kinds || ARRAY(
            SELECT unnest(kind_bounds) FROM {schema}.limit_budget
            WHERE {schema}.level_of_v1(per, scope) > 0 AND per <> 'kind' AND EXISTS (
                SELECT FROM unnest(p_kinds || kind_bounds) bound
                WHERE width_bucket(bound, p_kinds) % 2 = 1 AND width_bucket(bound, kind_bounds) % 2 = 1
            )
        ));
    END IF;
    v_epoch := {schema}.lane_epoch_v1();
    INSERT INTO {schema}.lane_update_v2
    SELECT scope, kind, job_group FROM generate_series(2, cardinality(p_kinds), 2) high, LATERAL (
        (
            SELECT * FROM {schema}.lane_v2
            WHERE p_scope IS NULL AND epoch = v_epoch AND priority >= ''
                AND kind >= p_kinds[high - 1] AND kind < p_kinds[high]
            ORDER BY kind, place
        ) UNION ALL (
            SELECT * FROM {schema}.lane_v2
            WHERE p_group IS NULL AND scope = p_scope AND epoch = v_epoch AND job_group >= ''
                AND kind >= p_kinds[high - 1] AND kind < p_kinds[high]
            ORDER BY kind, place
        ) UNION ALL (
            SELECT * FROM {schema}.lane_v2
            WHERE scope = p_scope AND epoch = v_epoch AND job_group = p_group
                AND kind >= p_kinds[high - 1] AND kind < p_kinds[high]
            ORDER BY kind, priority
        )
        OFFSET 0
    ) lanes WHERE CASE WHEN closed_until IS NOT NULL THEN true END;  -- hidden from lane_v2_closed, which has all kinds
    IF p_scope IS NULL THEN
        UPDATE {schema}.scope_head_v2 SET closed_until = NULL
        WHERE epoch = v_epoch AND closed_until IS NOT NULL AND width_bucket(kind, p_kinds) % 2 = 1;
    ELSE
        UPDATE {schema}.scope_head_v2 SET closed_until = NULL WHERE scope = p_scope AND epoch = v_epoch
            AND (closed_until IS NOT NULL) IS TRUE AND width_bucket(kind, p_kinds) % 2 = 1;
    END IF;
END $$;

-- The same for every kind. Only a change that is running during the upgrade to schema 5 calls it.
CREATE OR REPLACE FUNCTION {schema}.reconsider_v1(p_scope bytea, p_kind bytea, p_group bytea, p_unparks boolean)
RETURNS void LANGUAGE sql AS $$
    SELECT {schema}.reconsider_v2(p_scope, {schema}.all_kinds_v1(), p_group, p_unparks)
$$;

-- Replaces the override of a key with that in `o`, or its cooldown if p_is_cooldown. Returns NULL if the limit does not
-- count by o.per, and otherwise whether the key had an override.
CREATE OR REPLACE FUNCTION {schema}.set_key_v1(o {schema}.key_setting, p_is_cooldown boolean, p_only_extends boolean)
RETURNS boolean LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
    l {schema}.job_limit;
    v_old {schema}.key_setting;
    v_new {schema}.key_setting := o;
BEGIN
    PERFORM FROM {schema}.meta FOR SHARE;
    SELECT * INTO l FROM {schema}.job_limit WHERE name = o.name AND per = o.per;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    INSERT INTO {schema}.key_setting VALUES (o.name, o.key, o.per)
    ON CONFLICT (name, key) DO UPDATE SET per = excluded.per RETURNING * INTO v_old;
    IF p_is_cooldown THEN
        v_new := v_old;
        v_new.cooldown_until := greatest(o.cooldown_until, CASE WHEN p_only_extends THEN v_old.cooldown_until END);
    ELSE
        v_new.cooldown_until := v_old.cooldown_until;
    END IF;
    IF num_nonnulls(v_new.running, v_new.rate_count, v_new.cost_count, v_new.waiting, v_new.cooldown_until) = 0 THEN
        DELETE FROM {schema}.key_setting WHERE name = o.name AND key = o.key;
    ELSE
        UPDATE {schema}.key_setting SET
            running = v_new.running, rate_count = v_new.rate_count, rate_us = v_new.rate_us,
            cost_count = v_new.cost_count, cost_us = v_new.cost_us, waiting = v_new.waiting,
            cooldown_until = v_new.cooldown_until
        WHERE name = o.name AND key = o.key;
    END IF;
    -- A key by kind closes no row unless its limit has a scope, but its budget decides which jobs are oversized.
    IF v_new IS DISTINCT FROM v_old
        AND ({schema}.level_of_v1(o.per, l.scope) > 0 OR v_new.cost_count IS DISTINCT FROM v_old.cost_count)
    THEN
        PERFORM {schema}.reconsider_v2(
            CASE WHEN o.per IN ('group', 'scope') THEN substr(o.key, 1, 32) ELSE l.scope END,
            {schema}.key_kinds_v1(l, o.key),
            CASE WHEN o.per = 'group' THEN substr(o.key, 33)
                WHEN v_new.cost_count IS NOT DISTINCT FROM v_old.cost_count THEN ''  -- a wider key closes no group
            END,
            v_new.cost_count IS DISTINCT FROM v_old.cost_count
        );
    END IF;
    RETURN num_nonnulls(v_old.running, v_old.rate_count, v_old.cost_count, v_old.waiting) > 0;
END $$;

-- Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.drop_spends_v1(p_name bytea) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM {schema}.limit_spend WHERE name = p_name;
    DELETE FROM {schema}.limit_total WHERE name = p_name;
END $$;

-- Reconsiders the jobs that a limit covers or covered, if it has changed since the last call, and deletes its lease
-- lists. Takes the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.reconsider_changes_v1() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_applied CONSTANT {schema}.applied_limit[] := ARRAY(SELECT a FROM {schema}.applied_limit a);
    v_current CONSTANT {schema}.applied_limit[] := ARRAY(
        SELECT (
            name, l.scope, l.per, l.kind_bounds, running, rate_count, rate_us, ordered, cost_count, cost_us
        )::{schema}.applied_limit
        FROM {schema}.lease_limits_v1() l LEFT JOIN {schema}.limit_budget USING (name)
    );
    v_changed CONSTANT {schema}.applied_limit[] := ARRAY(
        SELECT a FROM unnest(v_applied || v_current) a GROUP BY a HAVING count(*) = 1
    );
BEGIN
    IF cardinality(v_applied) = 0 THEN
        PERFORM {schema}.reconsider_v2(NULL, {schema}.all_kinds_v1(), NULL, true);
    ELSE
        PERFORM {schema}.reconsider_v2(
            (SELECT scope FROM unnest(v_changed) GROUP BY scope HAVING count(*) = cardinality(v_changed)),
            {schema}.merge_bounds_v1(ARRAY(SELECT unnest(kind_bounds) FROM unnest(v_changed))),
            NULL,
            EXISTS (SELECT FROM unnest(v_changed) WHERE ordered OR cost_count IS NOT NULL)
        );
    END IF;
    DELETE FROM {schema}.applied_limit WHERE name IN (SELECT name FROM unnest(v_changed));
    DELETE FROM {schema}.lease_list WHERE name NOT IN (SELECT name FROM {schema}.applied_limit);
    INSERT INTO {schema}.applied_limit SELECT * FROM unnest(v_current) ON CONFLICT (name) DO NOTHING;
END $$;

-- Brings `meta`, the lanes and the tables beside job_limit up to date with it. If that changes what job writes must do,
-- it first waits for the running ones. For the timeout, see restart_feed_v1.
CREATE OR REPLACE FUNCTION {schema}.apply_limits_v1() RETURNS void LANGUAGE plpgsql
SET lock_timeout = '3s' SET jit = off AS $$
DECLARE
    v_before {schema}.meta;
    v_bounds_backlog boolean := EXISTS (SELECT FROM {schema}.job_limit WHERE waiting IS NOT NULL);
    v_kinds bytea[];
    v_first record;
    v_name bytea := '';
BEGIN
    SELECT * INTO v_before FROM {schema}.meta FOR UPDATE;
    DELETE FROM {schema}.limit_budget b WHERE NOT EXISTS (
        SELECT FROM {schema}.job_limit
        WHERE (name, scope, per, kind_bounds) IS NOT DISTINCT FROM (b.name, b.scope, b.per, b.kind_bounds)
    );
    LOOP  -- one probe for each limit, which may have millions of overrides
        SELECT name, per INTO v_first FROM {schema}.key_setting WHERE name > v_name ORDER BY name LIMIT 1;
        EXIT WHEN NOT FOUND;
        v_name := v_first.name;
        CONTINUE WHEN EXISTS (SELECT FROM {schema}.job_limit WHERE name = v_name AND per = v_first.per);
        DELETE FROM {schema}.key_setting WHERE name = v_name;
    END LOOP;
    v_kinds := {schema}.merge_bounds_v1(ARRAY(SELECT unnest(kind_bounds) FROM {schema}.lease_limits_v1()));
    IF EXISTS (
        SELECT FROM unnest(v_kinds || v_before.limited_kinds) bound
        WHERE width_bucket(bound, v_kinds) % 2 > coalesce(width_bucket(bound, v_before.limited_kinds) % 2, 0)
    ) THEN
        LOCK TABLE {schema}.job IN SHARE MODE;
        PERFORM {schema}.add_lanes_v1(v_kinds, v_before.limited_kinds);
    END IF;
    PERFORM {schema}.reconsider_changes_v1();
    v_name := '';
    LOOP
        SELECT name INTO v_name FROM {schema}.limit_total WHERE name > v_name ORDER BY name LIMIT 1;
        EXIT WHEN NOT FOUND;
        CONTINUE WHEN EXISTS (SELECT FROM {schema}.limit_budget WHERE name = v_name);
        PERFORM {schema}.drop_spends_v1(v_name);
    END LOOP;
    UPDATE {schema}.meta SET limited_kinds = v_kinds, bounds_backlog = v_bounds_backlog;
    PERFORM {schema}.prune_lanes_v1(v_kinds);
END $$;

-- Rebuilds everything that is derived from the jobs, the limits, the times of starts and the costs of leases.
CREATE OR REPLACE FUNCTION {schema}.restore_limits_v1() RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' AS $$
BEGIN
    UPDATE {schema}.meta SET limited_kinds = NULL;
    LOCK TABLE {schema}.job IN SHARE MODE;
    PERFORM {schema}.lock_scheduler_v1();
    DELETE FROM {schema}.applied_limit;
    DELETE FROM {schema}.lane_watermark;
    DELETE FROM {schema}.lane;
    DELETE FROM {schema}.scope_head;
    DELETE FROM {schema}.limit_total;
    UPDATE {schema}.parked_job SET cost = 0;  -- unparks them all
    INSERT INTO {schema}.limit_total
    SELECT name, key, min(at) - 1, sum(cost) FROM {schema}.limit_spend GROUP BY name, key;
    PERFORM {schema}.apply_limits_v1();
    WITH starts AS (DELETE FROM {schema}.limit_start RETURNING *)
    INSERT INTO {schema}.limit_start
    SELECT name, key, at, row_number() OVER (PARTITION BY name, key ORDER BY at) FROM starts;
END $$;

-- Applies lane updates. Deletes old starts, costs, cooldowns, pauses and lease lists, and turns unused for a week.
CREATE OR REPLACE FUNCTION {schema}.tidy_scheduler_v1(p_now bigint) RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
    v_unused_before bigint := p_now - 604800000000;
    v_listed_before bigint := {schema}.clock_v1() - 60000000;
    v_past bigint := greatest(p_now - 10000000, 0);  -- the 10 seconds are for callers whose time is behind this one's
    v_rows tid[];
    v_keys {schema}.limit_total[];
    k {schema}.limit_total;
BEGIN
    PERFORM {schema}.end_pauses_v1(p_now);
    DELETE FROM {schema}.pause_end WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM {schema}.pause_end WHERE until < v_past FOR UPDATE SKIP LOCKED
    ));
    v_rows := ARRAY(SELECT ctid FROM {schema}.key_setting WHERE cooldown_until < v_past FOR UPDATE SKIP LOCKED);
    DELETE FROM {schema}.key_setting
    WHERE ctid = ANY (v_rows) AND num_nonnulls(running, rate_count, cost_count, waiting) = 0;
    UPDATE {schema}.key_setting SET cooldown_until = NULL WHERE ctid = ANY (v_rows);
    IF NOT EXISTS (SELECT FROM {schema}.pending_updates_v1(NULL)) AND NOT EXISTS (SELECT FROM {schema}.limit_start)
        AND NOT EXISTS (SELECT FROM {schema}.limit_total) AND NOT EXISTS (SELECT FROM {schema}.lease_list)
        AND NOT EXISTS (SELECT FROM {schema}.turn WHERE at < v_unused_before)
    THEN
        RETURN;
    END IF;
    -- These two read past the rows that an override's longer window keeps, so they run before the lock is taken.
    v_rows := ARRAY(
        SELECT old.ctid FROM {schema}.job_limit l, LATERAL (
            SELECT ctid FROM {schema}.limit_start s WHERE name = l.name AND at <= v_past - l.rate_us
                AND (at > v_past - (SELECT rate_us FROM {schema}.key_setting WHERE name = s.name AND key = s.key))
                    IS NOT TRUE
            ORDER BY at
        ) old
    );
    v_keys := ARRAY(
        SELECT (b.name, key, max(at), 0)::{schema}.limit_total FROM {schema}.limit_budget b, LATERAL (
            SELECT key, at FROM {schema}.limit_spend s WHERE name = b.name AND at <= v_past - b.cost_us
                AND (at > v_past - (SELECT cost_us FROM {schema}.key_setting WHERE name = s.name AND key = s.key))
                    IS NOT TRUE
            ORDER BY at
        ) old GROUP BY b.name, key
    );
    IF NOT {schema}.lock_or_yield_v1() THEN
        RETURN;
    END IF;
    DELETE FROM {schema}.turn WHERE at < v_unused_before;
    DELETE FROM {schema}.lease_list WHERE started_at < v_listed_before;
    DELETE FROM {schema}.lane_update_v2 WHERE ctid = ANY (ARRAY(
        SELECT location FROM {schema}.new_updates_v1(NULL)
        WHERE coalesce(width_bucket(kind, (SELECT limited_kinds FROM {schema}.meta)), 0) % 2 = 0
    ));
    PERFORM {schema}.update_lanes_v1(0);
    DELETE FROM {schema}.limit_start WHERE ctid = ANY (v_rows) AND (at <= v_past) IS TRUE;
    FOREACH k IN ARRAY v_keys LOOP
        UPDATE {schema}.limit_total
        SET total = {schema}.spent_v1(k.name, k.key, k.counted_after), counted_after = k.counted_after
        WHERE name = k.name AND key = k.key AND counted_after < k.counted_after;
        DELETE FROM {schema}.limit_spend WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM {schema}.limit_spend WHERE name = k.name AND key = k.key AND at <= k.counted_after
            ORDER BY at, number
        ));
        DELETE FROM {schema}.limit_total WHERE name = k.name AND key = k.key AND (
            SELECT at FROM {schema}.limit_spend WHERE name = k.name AND key = k.key
            ORDER BY at DESC, number DESC LIMIT 1
        ) IS NULL;
    END LOOP;
END $$;
