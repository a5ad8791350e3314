-- Which limits apply to a job, under which key, and with which numbers.

-- Only `waiting` applies to the CONTROL_KINDS of config.py. They keep their lanes, which no limit closes, so the stored
-- limits and meta.limited_kinds need not exclude them.
CREATE OR REPLACE FUNCTION {schema}.is_control_v1(p_kind bytea) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN p_kind = ANY ('{telha.schedule,telha.signal,telha.wake}'::bytea[]);

-- The kind bounds that match every kind. UTF-8 has no byte 0xff.
CREATE OR REPLACE FUNCTION {schema}.all_kinds_v1() RETURNS bytea[] LANGUAGE sql IMMUTABLE
RETURN ARRAY[''::bytea, decode('ff', 'hex')];

-- Whether a limit's `waiting` applies to a job.
CREATE OR REPLACE FUNCTION {schema}.backlog_matches_v1(
    l {schema}.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean
) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT (l.scope IS NULL OR l.scope = p_scope) AND width_bucket(p_kind, l.kind_bounds) % 2 = 1
        AND (p_grouped OR l.per <> 'group')
$$;

-- Whether its other rules do.
CREATE OR REPLACE FUNCTION {schema}.limit_matches_v1(
    l {schema}.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean
) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT {schema}.backlog_matches_v1(l, p_scope, p_kind, p_grouped) AND NOT {schema}.is_control_v1(p_kind)
$$;

CREATE OR REPLACE FUNCTION {schema}.limit_key_v1(p_per text, p_scope bytea, p_kind bytea, p_group bytea)
RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN CASE p_per WHEN 'group' THEN p_scope || p_group WHEN 'scope' THEN p_scope WHEN 'kind' THEN p_kind ELSE '' END;

-- A key's jobs have `scope || job_group` between the first two values, and a kind within the bounds of the third.
CREATE OR REPLACE FUNCTION {schema}.key_low_v1(l {schema}.job_limit, p_key bytea) RETURNS bytea
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN l.per IN ('group', 'scope') THEN p_key ELSE coalesce(l.scope, '') END
$$;

CREATE OR REPLACE FUNCTION {schema}.key_high_v1(l {schema}.job_limit, p_key bytea) RETURNS bytea
LANGUAGE sql IMMUTABLE AS $$
    SELECT {schema}.key_low_v1(l, p_key) || CASE l.per WHEN 'group' THEN '' ELSE decode(repeat('ff', 33), 'hex') END
$$;

CREATE OR REPLACE FUNCTION {schema}.key_kinds_v1(l {schema}.job_limit, p_key bytea) RETURNS bytea[]
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE l.per WHEN 'kind' THEN ARRAY[p_key, p_key || decode('00', 'hex')] ELSE l.kind_bounds END
$$;

-- Returns a limit with the numbers that apply to one key. An override cannot add a rule.
CREATE OR REPLACE FUNCTION {schema}.overridden_v1(l {schema}.job_limit, o {schema}.key_setting)
RETURNS {schema}.job_limit LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    IF l.running IS NOT NULL AND NOT l.ordered THEN
        l.running := coalesce(o.running, l.running);
    END IF;
    IF l.rate_count IS NOT NULL AND o.rate_count IS NOT NULL THEN
        l.rate_count := o.rate_count;
        l.rate_us := o.rate_us;
    END IF;
    IF l.waiting IS NOT NULL THEN
        l.waiting := coalesce(o.waiting, l.waiting);
    END IF;
    RETURN l;
END $$;

CREATE OR REPLACE FUNCTION {schema}.limit_of_key_v1(l {schema}.job_limit, p_key bytea) RETURNS {schema}.job_limit
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN coalesce(
        (SELECT {schema}.overridden_v1(l, o) FROM {schema}.key_setting o WHERE name = l.name AND key = p_key), l
    );
END $$;

-- The limits that leases must check. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.lease_limits_v1() RETURNS SETOF {schema}.job_limit LANGUAGE sql STABLE AS $$
    SELECT * FROM {schema}.job_limit l
    WHERE coalesce(running, rate_count) IS NOT NULL OR (SELECT true FROM {schema}.limit_budget WHERE name = l.name)
$$;

-- See check_limits_v1.
CREATE OR REPLACE FUNCTION {schema}.level_of_v1(p_per text, p_scope bytea) RETURNS integer LANGUAGE sql IMMUTABLE
RETURN CASE p_per WHEN 'group' THEN 2 WHEN 'scope' THEN 1 ELSE num_nonnulls(p_scope) END;
