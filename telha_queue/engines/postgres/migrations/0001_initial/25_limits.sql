-- Limits and their usage. Running and waiting jobs are counted from `job`, so a slot cannot leak.

CREATE TABLE {schema}.job_limit (
    name bytea PRIMARY KEY,
    scope bytea,  -- NULL matches any
    kinds bytea[],  -- as given: "=" and a kind, or "^" and a prefix
    per text NOT NULL CHECK (per IN ('group', 'scope', 'kind', 'all')),
    running bigint,
    rate_count bigint,
    rate_us bigint,
    ordered boolean NOT NULL,
    waiting bigint,
    kind_bounds bytea[] NOT NULL  -- see filters.py
);

-- Recent leases under a rate limit. `seq` numbers those of a key in time order, so two probes count a window.
CREATE TABLE {schema}.limit_start (name bytea NOT NULL, key bytea NOT NULL, at bigint NOT NULL, seq bigint)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX limit_start_of_key ON {schema}.limit_start (name, key, at, seq);
CREATE INDEX limit_start_by_age ON {schema}.limit_start (name, at);

CREATE FUNCTION {schema}.limit_matches_v1(l {schema}.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean)
RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT (l.scope IS NULL OR l.scope = p_scope) AND width_bucket(p_kind, l.kind_bounds) % 2 = 1
        AND (p_grouped OR l.per <> 'group')
$$;

CREATE FUNCTION {schema}.limit_key_v1(p_per text, p_scope bytea, p_kind bytea, p_group bytea)
RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN CASE p_per WHEN 'group' THEN p_scope || p_group WHEN 'scope' THEN p_scope WHEN 'kind' THEN p_kind ELSE '' END;

CREATE FUNCTION {schema}.add_time_v1(p_at bigint, p_us bigint) RETURNS bigint LANGUAGE sql IMMUTABLE
RETURN least(p_at, 9223372036854775807 - p_us) + p_us;

-- Returns a key's number of starts in the window and, if that is full, when it allows the next one.
CREATE FUNCTION {schema}.rate_usage_v1(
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

CREATE TYPE {schema}.usage_v1 AS (
    running bigint,  -- at most the limit
    starts bigint,
    full_until bigint,
    holder bytea  -- the place of the pending job that an ordered key must run first
);

-- Returns the usage of a key. Fields that the limit does not need are NULL. With the callers' settings, each ORDER BY
-- leaves the planner one index.
CREATE FUNCTION {schema}.key_usage_v1(l {schema}.job_limit, p_key bytea, p_now bigint)
RETURNS {schema}.usage_v1 LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_low bytea := CASE WHEN l.per IN ('group', 'scope') THEN p_key ELSE coalesce(l.scope, '') END;
    v_high bytea := CASE l.per WHEN 'group' THEN v_low ELSE v_low || decode(repeat('ff', 33), 'hex') END;
    v_kinds bytea[] := CASE l.per WHEN 'kind' THEN ARRAY[p_key, p_key || decode('00', 'hex')] ELSE l.kind_bounds END;
    u {schema}.usage_v1;
BEGIN
    IF l.running IS NOT NULL THEN
        SELECT count(*) INTO u.running FROM (
            SELECT FROM {schema}.job
            WHERE state = 1 AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
            ORDER BY scope || job_group LIMIT l.running
        ) leased;
    END IF;
    IF l.rate_count IS NOT NULL THEN
        SELECT * INTO u.starts, u.full_until FROM {schema}.rate_usage_v1(l, p_key, p_now);
    END IF;
    IF l.ordered AND l.per = 'group' THEN
        SELECT place INTO u.holder FROM {schema}.job
        WHERE requeued AND scope || job_group = p_key AND width_bucket(kind, v_kinds) % 2 = 1 ORDER BY place LIMIT 1;
    ELSIF l.ordered THEN
        SELECT place INTO u.holder FROM {schema}.job
        WHERE requeued AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
        ORDER BY place LIMIT 1;
    END IF;
    RETURN u;
END $$;

-- Requires the scheduler lock.
CREATE FUNCTION {schema}.record_start_v1(p_name bytea, p_key bytea, p_at bigint) RETURNS void LANGUAGE plpgsql AS $$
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

-- Returns when the next full window of these limits opens. It may return an earlier time, to bound its work.
CREATE FUNCTION {schema}.next_window_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_sort = off SET enable_incremental_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    v_sample CONSTANT integer := 32;
BEGIN
    RETURN (
        SELECT min(CASE
            WHEN s.number = v_sample THEN {schema}.add_time_v1(s.at, l.rate_us)
            WHEN l.per IN ('group', 'scope') AND substr(s.key, 1, 32) <> p_scope THEN NULL
            WHEN l.per = 'kind' AND width_bucket(s.key, p_kinds) % 2 = 0 THEN NULL
            ELSE ({schema}.rate_usage_v1(l, s.key, p_now)).full_until
        END)
        FROM {schema}.job_limit l, LATERAL (
            SELECT key, at, row_number() OVER () AS number FROM (
                SELECT key, at FROM {schema}.limit_start WHERE name = l.name AND at > p_now - l.rate_us
                ORDER BY at LIMIT v_sample
            ) oldest
        ) s
        WHERE l.rate_us IS NOT NULL AND (l.scope <> p_scope) IS NOT TRUE AND EXISTS (
            SELECT FROM unnest(p_kinds || l.kind_bounds) bound
            WHERE width_bucket(bound, p_kinds) % 2 = 1 AND width_bucket(bound, l.kind_bounds) % 2 = 1
        )
    );
END $$;
