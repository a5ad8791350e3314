-- Checks and closes many lanes in one statement each, which costs much less than check_limits_v1 and close_lane_v1 for
-- every lane. These functions require the scheduler lock and the settings of claim_v2.

-- Returns, for each lane, until when the limits by group close it, or NULL. The result is NULL if there are no such
-- limits. Like check_limits_v1, it ignores budgets. It is STABLE, so the rows of one lane get the same answer.
CREATE OR REPLACE FUNCTION {schema}.full_until_v1(p_lanes {schema}.lane_update[], p_now bigint) RETURNS bigint[]
LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    l {schema}.job_limit;
    v_until bigint[];
BEGIN
    FOR l IN SELECT * FROM {schema}.lease_limits_v1() WHERE per = 'group' LOOP
        v_until := ARRAY(
            SELECT coalesce(known, CASE
                WHEN NOT is_covered THEN NULL
                WHEN l.running IS NOT NULL AND (own).running <= (
                    SELECT count(*) FROM (
                        SELECT FROM {schema}.key_leases_v1(l, k.key, k.first_number)
                        UNION ALL SELECT FROM {schema}.reserved_slot
                        WHERE scope || job_group = k.key AND {schema}.limit_matches_v1(l, scope, kind, true)
                            AND (ends_at > p_now) IS TRUE  -- hidden from the index on ends_at
                        LIMIT (own).running
                    ) slots
                ) THEN v_never
                WHEN l.ordered AND (
                    SELECT NOT ready OR kind <> k.kind FROM {schema}.job
                    WHERE requeued AND scope || job_group = k.key AND {schema}.limit_matches_v1(l, scope, kind, true)
                    ORDER BY place LIMIT 1
                ) THEN v_never
                ELSE greatest(
                    CASE WHEN l.rate_count IS NOT NULL THEN ({schema}.rate_usage_v1(own, key, p_now)).full_until END,
                    CASE WHEN cooldown_until > p_now THEN cooldown_until END
                )
            END) FROM (
                SELECT c.*, o.cooldown_until, list.first_number,
                    CASE WHEN o.name IS NULL THEN l ELSE {schema}.overridden_v1(l, o.setting) END AS own
                FROM (
                    SELECT scope || job_group AS key, kind, known,
                        {schema}.limit_matches_v1(l, scope, kind, job_group <> '') AS is_covered
                    FROM unnest(p_lanes, v_until) lanes (scope, kind, job_group, place, known) OFFSET 0
                ) c LEFT JOIN LATERAL (
                    SELECT setting, name, cooldown_until FROM {schema}.key_setting setting
                    WHERE name = l.name AND key = c.key OFFSET 0
                ) o ON true LEFT JOIN {schema}.list_end_v1(l.name, c.key) list ON true
                OFFSET 0  -- lateral joins are nested loops, which keep the order
            ) k
        );
    END LOOP;
    RETURN v_until;
END $$;

-- Closes the lanes whose time in p_until is not NULL. As in close_lane_v1, only a lane's first row opens with time.
CREATE OR REPLACE FUNCTION {schema}.close_lanes_v1(p_epoch bigint, p_lanes {schema}.lane_update[], p_until bigint[])
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
BEGIN
    UPDATE {schema}.lane_v2 lane SET closed_until = r.until
    FROM unnest(p_lanes, p_until) c (scope, kind, job_group, place, until), LATERAL (
        SELECT ctid AS location, closed_until,
            CASE row_number() OVER (ORDER BY priority ROWS UNBOUNDED PRECEDING) WHEN 1 THEN c.until ELSE v_never END
        FROM {schema}.lane_v2 WHERE (scope, epoch, job_group, kind) = (c.scope, p_epoch, c.job_group, c.kind)
    ) r (location, closed_until, until)
    WHERE c.until IS NOT NULL AND lane.ctid = r.location AND r.closed_until IS DISTINCT FROM r.until;
END $$;

-- Closes the full lanes among the next p_n open rows under a scope_head. Returns how many of those rows it has closed.
CREATE OR REPLACE FUNCTION {schema}.close_next_lanes_v1(
    p_head {schema}.scope_head_v2, p_after bytea, p_n integer, p_now bigint
) RETURNS integer LANGUAGE plpgsql AS $$
DECLARE
    v_lanes CONSTANT {schema}.lane_update[] := ARRAY(
        SELECT (scope, kind, job_group, place)::{schema}.lane_update FROM {schema}.lane_v2
        WHERE closed_until IS NULL AND scope = p_head.scope AND epoch = p_head.epoch AND kind = p_head.kind
            AND place > p_after
        ORDER BY place LIMIT p_n
    );
    v_until CONSTANT bigint[] := {schema}.full_until_v1(v_lanes, p_now);
BEGIN
    PERFORM {schema}.close_lanes_v1(p_head.epoch, v_lanes, v_until);
    RETURN coalesce(cardinality(array_remove(v_until, NULL)), 0);
END $$;
