-- A timed pause is a row of `pause` with one of pause_end. Every lease and report first deletes those that have ended,
-- so the functions that read `pause` need no time, and the processes of earlier releases resume too.

CREATE OR REPLACE FUNCTION {schema}.is_paused_v1(p_scope bytea, p_kind bytea)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM {schema}.pause WHERE scope IN ('', p_scope) AND kind IN ('', p_kind));
END $$;

-- Returns the kinds that are not paused in a scope, or for a NULL scope those that are not paused everywhere.
CREATE OR REPLACE FUNCTION {schema}.unpaused_v1(p_scope bytea, p_kinds bytea[])
RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN ARRAY(
        SELECT k.kind FROM unnest(p_kinds) k (kind)
        WHERE NOT EXISTS (SELECT FROM {schema}.pause p WHERE p.scope IN ('', p_scope) AND p.kind IN ('', k.kind))
    );
END $$;

-- Returns whether any pause has ended. Call it before taking the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.end_pauses_v1(p_now bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM {schema}.pause_end e WHERE until <= p_now
        AND at = (SELECT at FROM {schema}.pause WHERE scope = e.scope AND kind = e.kind) LIMIT 1;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    BEGIN
        LOCK TABLE {schema}.pause IN SHARE ROW EXCLUSIVE MODE;  -- waits for a call that extends one; leases only read
        DELETE FROM {schema}.pause p USING {schema}.pause_end e
        WHERE (p.scope, p.kind, p.at) = (e.scope, e.kind, e.at) AND e.until <= p_now;
    EXCEPTION WHEN insufficient_privilege OR read_only_sql_transaction THEN
        RETURN false;  -- a client that only reads sees the pause until another one ends it
    END;
    RETURN true;
END $$;

-- Pausing again removes the end, because an earlier release pauses indefinitely. This one then stores the end again.
CREATE OR REPLACE FUNCTION {schema}.pause_again_v1() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM {schema}.pause_end e USING {schema}.pause p
    WHERE (e.scope, e.kind) = (NEW.scope, NEW.kind) AND (p.scope, p.kind) = (NEW.scope, NEW.kind);
    RETURN NEW;
END $$;

-- A pause of a kind changes which job a budget keeps room for, and so when the other kinds in the same groups and
-- scopes open. A pause of a whole scope does not, since no key that spans scopes closes a row.
CREATE OR REPLACE FUNCTION {schema}.pause_changed_v1() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = '3s'
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
    p {schema}.pause := coalesce(NEW, OLD);
    v_last bytea := coalesce(nullif(p.scope, ''), decode(repeat('ff', 33), 'hex'));
BEGIN
    IF p.kind <> '' AND EXISTS (SELECT FROM {schema}.limit_budget WHERE width_bucket(p.kind, kind_bounds) % 2 = 1) THEN
        PERFORM {schema}.lock_scheduler_v1();
        INSERT INTO {schema}.lane_update_v2 SELECT scope, kind, job_group FROM {schema}.lane_v2 l
        WHERE scope BETWEEN p.scope AND v_last AND kind <> p.kind AND closed_until IS NOT NULL
            AND {schema}.next_lane_place_v1(l.scope, p.kind, l.job_group, '') IS NOT NULL;
        UPDATE {schema}.scope_head_v2 h SET closed_until = NULL
        WHERE scope BETWEEN p.scope AND v_last AND kind <> p.kind AND closed_until IS NOT NULL
            AND {schema}.next_lane_place_v1(h.scope, p.kind, NULL, '') IS NOT NULL;
    END IF;
    RETURN NULL;
END $$;
