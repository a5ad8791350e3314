-- The usage of `running`, rate and ordered limits, which check_limits_v1 in scheduler.sql compares with their numbers.
-- Running jobs are counted from `job`, so a slot cannot leak. See also lease_lists.sql.

CREATE OR REPLACE FUNCTION {schema}.add_time_v1(p_at bigint, p_us bigint) RETURNS bigint LANGUAGE sql IMMUTABLE
RETURN least(p_at, 9223372036854775807 - p_us) + p_us;

-- Returns a key's number of starts in the window and, if that is full, when it allows the next one.
CREATE OR REPLACE FUNCTION {schema}.rate_usage_v1(
    l {schema}.job_limit, p_key bytea, p_now bigint, OUT starts bigint, OUT full_until bigint
) LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_after bigint := p_now - l.rate_us;
BEGIN
    starts := coalesce(1 + (
        SELECT seq FROM {schema}.limit_start WHERE name = l.name AND key = p_key ORDER BY at DESC, seq DESC LIMIT 1
    ) - (
        SELECT seq FROM {schema}.limit_start WHERE name = l.name AND key = p_key AND at > v_after
        ORDER BY at, seq LIMIT 1
    ), 0);
    IF starts >= l.rate_count THEN
        SELECT {schema}.add_time_v1(at, l.rate_us) INTO full_until FROM {schema}.limit_start
        WHERE name = l.name AND key = p_key AND at > v_after ORDER BY at, seq OFFSET starts - l.rate_count LIMIT 1;
    END IF;
END $$;

-- The leases and reservations that count as running. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.taken_slots_v1(p_now bigint)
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
    v_low bytea := {schema}.key_low_v1(l, p_key);
    v_high bytea := {schema}.key_high_v1(l, p_key);
    v_kinds bytea[] := {schema}.key_kinds_v1(l, p_key);
    v_first_number bigint;
    v_leased bigint;
    v_reserved bigint;
    v_running CONSTANT bigint := l.running;
    o {schema}.key_setting;
    u {schema}.usage_v1;
BEGIN
    SELECT * INTO o FROM {schema}.key_setting WHERE name = l.name AND key = p_key;
    IF FOUND THEN
        l := {schema}.overridden_v1(l, o);
    END IF;
    IF l.running IS NOT NULL THEN
        SELECT first_number, total, slots INTO v_first_number, v_leased, v_reserved FROM (
            SELECT count(*) AS slots FROM {schema}.reserved_slot
            WHERE scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                AND NOT {schema}.is_control_v1(kind)
                AND (ends_at > p_now) IS TRUE  -- hidden from the index on ends_at
        ) reserved LEFT JOIN {schema}.list_end_v1(l.name, p_key) ON true;
        IF v_first_number IS NULL THEN  -- the constant removes the list from the plan
            SELECT count(*) INTO v_leased
            FROM (SELECT FROM {schema}.key_leases_v1(l, p_key, NULL) LIMIT l.running) leased;
        ELSIF v_leased + v_reserved >= l.running THEN  -- a shorter list proves that there is room
            SELECT count(*) INTO v_leased
            FROM (SELECT FROM {schema}.key_leases_v1(l, p_key, v_first_number) LIMIT l.running) leased;
        END IF;
        u.running := least(v_leased + v_reserved - l.running, 0) + v_running;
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

-- Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.record_start_v1(p_name bytea, p_key bytea, p_at bigint)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_seq bigint;
    v_latest bigint;
BEGIN
    SELECT seq + 1, at INTO v_seq, v_latest FROM {schema}.limit_start
    WHERE name = p_name AND key = p_key ORDER BY at DESC, seq DESC LIMIT 1;
    IF v_latest > p_at THEN  -- calls do not always arrive in the order of their times
        WITH later AS (
            UPDATE {schema}.limit_start SET seq = seq + 1
            WHERE name = p_name AND key = p_key AND at > p_at RETURNING seq
        )
        SELECT min(seq) - 1 INTO v_seq FROM later;
    END IF;
    INSERT INTO {schema}.limit_start VALUES (p_name, p_key, p_at, coalesce(v_seq, 0));
END $$;
