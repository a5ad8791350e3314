-- A cancelled lease keeps its slot under `running` limits until its holder reports an outcome, or until `ends_at`.
-- Whatever deletes a row must add a lane update, because the lanes of its keys may be closed.

CREATE TABLE {schema}.reserved_slot (
    id bytea,
    generation bigint,
    worker bytea NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    ends_at bigint NOT NULL,
    PRIMARY KEY (id, generation)
);
CREATE INDEX reserved_slot_of_key ON {schema}.reserved_slot ((scope || job_group));
CREATE INDEX reserved_slot_by_end ON {schema}.reserved_slot (ends_at);

-- The leases and reservations that count as running. The planner inlines this function.
CREATE FUNCTION {schema}.taken_slots_v1(p_now bigint)
RETURNS TABLE (scope bytea, kind bytea, job_group bytea, grouped boolean) LANGUAGE sql STABLE AS $$
    SELECT scope, kind, job_group, grouped FROM {schema}.job WHERE state = 1
    UNION ALL SELECT scope, kind, job_group, job_group <> '' FROM {schema}.reserved_slot WHERE ends_at > p_now
$$;

-- Returns the usage of a key. Fields that the limit does not need are NULL. With the callers' settings, each ORDER BY
-- leaves the planner one index.
--
-- Callers need not know about overrides and cooldowns: `running` reaches l.running exactly when the key is full, and
-- `full_until` includes the cooldown.
CREATE OR REPLACE FUNCTION {schema}.key_usage_v1(l {schema}.job_limit, p_key bytea, p_now bigint)
RETURNS {schema}.usage_v1 LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_low bytea := CASE WHEN l.per IN ('group', 'scope') THEN p_key ELSE coalesce(l.scope, '') END;
    v_high bytea := CASE l.per WHEN 'group' THEN v_low ELSE v_low || decode(repeat('ff', 33), 'hex') END;
    v_kinds bytea[] := CASE l.per WHEN 'kind' THEN ARRAY[p_key, p_key || decode('00', 'hex')] ELSE l.kind_bounds END;
    v_running CONSTANT bigint := l.running;
    o {schema}.key_setting;
    u {schema}.usage_v1;
BEGIN
    SELECT * INTO o FROM {schema}.key_setting WHERE name = l.name AND key = p_key;
    IF FOUND THEN
        l := {schema}.overridden_v1(l, o);
    END IF;
    IF l.running IS NOT NULL THEN
        SELECT count(*) - l.running + v_running INTO u.running FROM (
            (
                SELECT FROM {schema}.job
                WHERE state = 1 AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                    AND NOT {schema}.is_control_v1(kind)
                ORDER BY scope || job_group
            ) UNION ALL (
                SELECT FROM {schema}.reserved_slot
                WHERE scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                    AND NOT {schema}.is_control_v1(kind)
                    AND (ends_at > p_now) IS TRUE  -- hidden from the index on ends_at
            ) LIMIT l.running
        ) taken;
    END IF;
    IF l.rate_count IS NOT NULL THEN
        SELECT * INTO u.starts, u.full_until FROM {schema}.rate_usage_v1(l, p_key, p_now);
    END IF;
    IF o.cooldown_until > p_now THEN
        u.full_until := greatest(u.full_until, o.cooldown_until);
    END IF;
    IF l.ordered AND l.per = 'group' THEN
        SELECT place INTO u.holder FROM {schema}.job
        WHERE requeued AND scope || job_group = p_key AND width_bucket(kind, v_kinds) % 2 = 1
            AND NOT {schema}.is_control_v1(kind)
        ORDER BY place LIMIT 1;
    ELSIF l.ordered THEN
        SELECT place INTO u.holder FROM {schema}.job
        WHERE requeued AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
            AND NOT {schema}.is_control_v1(kind)
        ORDER BY place LIMIT 1;
    END IF;
    RETURN u;
END $$;
