-- Costs, budgets, overrides, cooldowns and the ends of pauses. They are stored beside `job`, `job_limit` and `pause`,
-- because an upgrade must not lock those tables, and earlier releases depend on their columns.

-- The cost in a job's record, unless it is 1.
CREATE TABLE {schema}.job_cost (id bytea PRIMARY KEY, cost bigint NOT NULL);

-- A limit's `cost_rate`. It is deleted once the limit no longer has this scope, `per` and kind_bounds.
CREATE TABLE {schema}.limit_budget (
    name bytea PRIMARY KEY,
    scope bytea,
    per text NOT NULL,
    kind_bounds bytea[] NOT NULL,
    cost_count bigint NOT NULL,
    cost_us bigint NOT NULL
);

-- Recent leases under a budget. This table and the next are written under the scheduler lock.
CREATE TABLE {schema}.limit_spend (
    name bytea,
    key bytea,
    at bigint,
    number bigint GENERATED ALWAYS AS IDENTITY,
    cost bigint NOT NULL,
    id bytea NOT NULL,  -- of the job, whose last row for each limit is that of its latest lease
    generation bigint,  -- of the lease, if `telha copy` wrote the row; a claim does not know it
    PRIMARY KEY (name, key, at, number)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_truncate = false);
CREATE INDEX limit_spend_by_age ON {schema}.limit_spend (name, at);
CREATE INDEX limit_spend_of_job ON {schema}.limit_spend (id);

-- The sum of a key's costs after a time. Leases move that time along with the window, so they never sum the window.
CREATE TABLE {schema}.limit_total (
    name bytea,
    key bytea,
    counted_after bigint NOT NULL,
    total bigint NOT NULL,
    PRIMARY KEY (name, key)
) WITH (fillfactor = 50, vacuum_truncate = false);

-- The override and the cooldown of one key. The rows of a limit are deleted once it no longer has this `per`.
CREATE TABLE {schema}.key_setting (
    name bytea,
    key bytea,
    per text NOT NULL,
    running bigint,
    rate_count bigint,
    rate_us bigint,
    cost_count bigint,
    cost_us bigint,
    waiting bigint,
    cooldown_until bigint,
    PRIMARY KEY (name, key)
);
CREATE INDEX key_setting_cooling ON {schema}.key_setting (cooldown_until) WHERE cooldown_until IS NOT NULL;

-- Oversized jobs whose `ready` and `not_before` a lease has cleared, so that no later lease reads them. Any write to
-- the job derives those columns again and changes its version, after which the row here has no meaning.
CREATE TABLE {schema}.parked_job (
    id bytea PRIMARY KEY,
    version bigint NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    not_before bigint,
    cost bigint NOT NULL
);
CREATE INDEX parked_job_of_lane ON {schema}.parked_job (scope, job_group, kind, cost);

-- The end of the pause with the same scope, kind and `at`. It outlives the pause briefly, for waiters that missed it.
CREATE TABLE {schema}.pause_end (
    scope bytea,
    kind bytea,
    at bigint NOT NULL,
    until bigint NOT NULL,
    PRIMARY KEY (scope, kind)
);

-- Returns a limit with the numbers that apply to one key. An override cannot add a rule.
CREATE FUNCTION {schema}.overridden_v1(l {schema}.job_limit, o {schema}.key_setting) RETURNS {schema}.job_limit
LANGUAGE plpgsql IMMUTABLE AS $$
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

CREATE FUNCTION {schema}.limit_of_key_v1(l {schema}.job_limit, p_key bytea) RETURNS {schema}.job_limit
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN coalesce(
        (SELECT {schema}.overridden_v1(l, o) FROM {schema}.key_setting o WHERE name = l.name AND key = p_key), l
    );
END $$;

-- The limits that leases must check. The planner inlines this function.
CREATE FUNCTION {schema}.lease_limits_v1() RETURNS SETOF {schema}.job_limit LANGUAGE sql STABLE AS $$
    SELECT * FROM {schema}.job_limit l
    WHERE coalesce(running, rate_count) IS NOT NULL OR (SELECT true FROM {schema}.limit_budget WHERE name = l.name)
$$;

-- See check_limits_v1.
CREATE FUNCTION {schema}.level_of_v1(p_per text, p_scope bytea) RETURNS integer LANGUAGE sql IMMUTABLE
RETURN CASE p_per WHEN 'group' THEN 2 WHEN 'scope' THEN 1 ELSE num_nonnulls(p_scope) END;
