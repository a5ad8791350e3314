-- Cost budgets (`cost_rate`). A lease checks each job with check_budgets_v1, at the end of this file.
-- Unless noted, these functions require the settings of claim_v2.

-- Returns at most one row. The planner inlines this function, and the next.
CREATE OR REPLACE FUNCTION {schema}.candidate_at_v1(p_place bytea)
RETURNS SETOF {schema}.candidate_v1 LANGUAGE sql STABLE AS $$
    SELECT place, scope, kind, job_group, coalesce((SELECT cost FROM {schema}.job_cost WHERE id = j.id), 1), version,
        expires_at, requeued
    FROM {schema}.job j WHERE id = substr(p_place, 10)
$$;

CREATE OR REPLACE FUNCTION {schema}.lane_budgets_v1(p_scope bytea, p_kind bytea, p_group bytea)
RETURNS SETOF {schema}.budget_v1 LANGUAGE sql STABLE AS $$
    SELECT b.name, {schema}.limit_key_v1(b.per, p_scope, p_kind, p_group), {schema}.level_of_v1(b.per, b.scope), b.per,
        b.kind_bounds, coalesce(o.cost_count, b.cost_count), coalesce(o.cost_us, b.cost_us), NULL::bigint
    FROM {schema}.limit_budget b LEFT JOIN LATERAL (
        SELECT cost_count, cost_us FROM {schema}.key_setting
        WHERE name = b.name AND key = {schema}.limit_key_v1(b.per, p_scope, p_kind, p_group) OFFSET 0
    ) o ON true
    WHERE (b.scope IS NULL OR b.scope = p_scope) AND width_bucket(p_kind, b.kind_bounds) % 2 = 1
        AND (p_group <> '' OR b.per <> 'group') AND NOT {schema}.is_control_v1(p_kind)
$$;

-- Returns the highest cost that is not oversized in a lane, or NULL if it has no budget.
CREATE OR REPLACE FUNCTION {schema}.max_cost_v1(p_scope bytea, p_kind bytea, p_group bytea) RETURNS bigint
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (SELECT min(cost_count) FROM {schema}.lane_budgets_v1(p_scope, p_kind, p_group));
END $$;

CREATE OR REPLACE FUNCTION {schema}.is_oversized_v1(p_place bytea) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM {schema}.candidate_at_v1(p_place)
        WHERE CASE WHEN cost > 1 THEN cost > {schema}.max_cost_v1(scope, kind, job_group) END
    );
END $$;

-- Returns a row if a job costs more than p_max_cost. The planner inlines this function, which makes it much cheaper
-- than is_oversized_v1 for the jobs of a backlog.
CREATE OR REPLACE FUNCTION {schema}.cost_above_v1(p_place bytea, p_max_cost bigint)
RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
    SELECT cost FROM {schema}.job_cost WHERE id = substr(p_place, 10) AND cost > p_max_cost OFFSET 0
$$;

-- A key's row of limit_total. A backward scan usually reaches the live version before the dead ones; with `=`, it would
-- run forward. The planner inlines this function.
CREATE OR REPLACE FUNCTION {schema}.key_total_v1(p_name bytea, p_key bytea)
RETURNS TABLE (location tid, counted_after bigint, total bigint) LANGUAGE sql STABLE AS $$
    SELECT ctid, counted_after, total FROM {schema}.limit_total
    WHERE name = p_name AND key BETWEEN p_key AND p_key ORDER BY key DESC LIMIT 1
$$;

-- Returns the sum of a key's costs after a time. It reads only those between that time and the stored total's.
CREATE OR REPLACE FUNCTION {schema}.spent_v1(p_name bytea, p_key bytea, p_after bigint) RETURNS bigint
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN coalesce((
        SELECT t.total + CASE WHEN p_after < t.counted_after THEN 1 ELSE -1 END * coalesce((
            SELECT sum(cost) FROM (
                SELECT cost FROM {schema}.limit_spend WHERE name = p_name AND key = p_key
                    AND at > least(p_after, t.counted_after) AND at <= greatest(p_after, t.counted_after)
                ORDER BY at, number
            ) difference
        ), 0)
        FROM {schema}.key_total_v1(p_name, p_key) t
    ), 0);
END $$;

-- Stores the costs of a call's leases, and writes each key's total once. Requires the scheduler lock.
CREATE OR REPLACE FUNCTION {schema}.record_spends_v1(p_spends {schema}.spend_v1[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_spend {schema}.spend_v1;
BEGIN
    IF cardinality(p_spends) > 0 THEN
        INSERT INTO {schema}.limit_spend (name, key, at, cost, id) SELECT name, key, at, cost, id FROM unnest(p_spends);
        FOR v_spend IN SELECT DISTINCT ON (name, key) * FROM unnest(p_spends) ORDER BY name, key, total DESC LOOP
            UPDATE {schema}.limit_total SET counted_after = v_spend.counted_after, total = v_spend.total
            WHERE ctid = (SELECT location FROM {schema}.key_total_v1(v_spend.name, v_spend.key));
            CONTINUE WHEN FOUND;
            INSERT INTO {schema}.limit_total VALUES (v_spend.name, v_spend.key, v_spend.counted_after, v_spend.total);
        END LOOP;
    END IF;
END $$;

-- Returns when a cost that is within the budget will fit. After p_max_rows, it returns an earlier time.
CREATE OR REPLACE FUNCTION {schema}.fits_at_v1(b {schema}.budget_v1, p_cost bigint, p_now bigint, p_max_rows integer)
RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (
        SELECT {schema}.add_time_v1(at, b.cost_us) FROM (
            SELECT at, sum(cost) OVER so_far AS freed, row_number() OVER so_far AS n FROM {schema}.limit_spend
            WHERE name = b.name AND key = b.key AND at > p_now - b.cost_us
            WINDOW so_far AS (ORDER BY at, number ROWS UNBOUNDED PRECEDING)
        ) leaving WHERE freed >= b.used + p_cost - b.cost_count OR n = p_max_rows LIMIT 1
    );
END $$;

-- Whether room may be kept for a due job. A lease passes the oversized jobs that it could not park, and parks any other
-- that it finds. A report passes NULL.
CREATE OR REPLACE FUNCTION {schema}.may_keep_v1(p_place bytea, p_oversized bytea[]) RETURNS boolean LANGUAGE sql STABLE
RETURN CASE WHEN p_oversized IS NULL THEN NOT {schema}.is_oversized_v1(p_place) ELSE p_place <> ALL (p_oversized) END;

-- Like first_waiting_v1, for the places from p_from on.
CREATE OR REPLACE FUNCTION {schema}.first_waiting_from_v1(
    p_scope bytea, p_kind bytea, p_group bytea, p_excluded bytea, p_from bytea, p_before bytea, p_now bigint,
    p_oversized bytea[]
) RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_head_size CONSTANT integer := 256;
    v_after CONSTANT bytea := substr(p_from, 1, 24);  -- a prefix sorts before the place
    v_head record;
    v_first bytea;
    v_max_cost bigint;
BEGIN
    IF p_scope IS NULL THEN  -- usually no job precedes, which one probe shows
        PERFORM FROM {schema}.job WHERE ready AND state = 0 AND kind = p_kind AND place >= p_from AND place < p_before
        ORDER BY place LIMIT 1;
        IF NOT FOUND THEN
            RETURN NULL;
        END IF;
    END IF;
    IF p_scope = p_excluded OR {schema}.is_paused_v1(coalesce(p_scope, ''), p_kind) THEN
        RETURN NULL;
    ELSIF p_scope IS NOT NULL AND p_oversized IS NULL THEN  -- the budgets of the jobs without a group apply to all
        v_max_cost := {schema}.max_cost_v1(p_scope, p_kind, coalesce(p_group, ''));
    END IF;
    IF p_group IS NOT NULL THEN
        RETURN (
            SELECT place FROM {schema}.lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now)
            WHERE place < p_before AND is_due AND CASE
                WHEN v_max_cost IS NOT NULL AND EXISTS (SELECT FROM {schema}.cost_above_v1(place, v_max_cost))
                THEN false ELSE {schema}.may_keep_v1(place, p_oversized)
            END LIMIT 1
        );
    ELSIF p_scope IS NOT NULL THEN
        RETURN (
            SELECT (min(ARRAY[place]))[1] FROM (VALUES (false), (true)) g (grouped), LATERAL (
                SELECT place FROM {schema}.marked_jobs_v1(p_scope, p_kind, grouped, p_now)
                WHERE place >= p_from AND place < p_before AND CASE
                    WHEN v_max_cost IS NOT NULL AND EXISTS (SELECT FROM {schema}.cost_above_v1(place, v_max_cost))
                    THEN false ELSE {schema}.may_keep_v1(place, p_oversized)
                END LIMIT 1
            ) head
        );
    END IF;
    SELECT * INTO v_head FROM (
        SELECT place, row_number() OVER (ORDER BY place ROWS UNBOUNDED PRECEDING) AS n, CASE
            WHEN scope = p_excluded OR NOT {schema}.is_due_v1(not_before, expires_at, moved_at, p_now) THEN false
            ELSE NOT {schema}.is_paused_v1(scope, kind) AND {schema}.may_keep_v1(place, p_oversized)
        END AS is_kept
        FROM {schema}.job WHERE ready AND state = 0 AND kind = p_kind AND place >= p_from AND place < p_before
    ) head WHERE is_kept OR n = v_head_size LIMIT 1;
    IF NOT FOUND OR v_head.is_kept THEN
        RETURN v_head.place;
    END IF;
    p_scope := {schema}.next_ready_scope_v2('', NULL, ARRAY[p_kind], v_after);  -- as in unpaused_candidates_v1
    WHILE p_scope IS NOT NULL LOOP
        v_first := least(v_first, {schema}.first_waiting_from_v1(
            p_scope, p_kind, NULL, p_excluded, p_from, coalesce(v_first, p_before), p_now, p_oversized
        ));
        p_scope := {schema}.next_ready_scope_v2(p_scope || decode('00', 'hex'), NULL, ARRAY[p_kind], v_after);
    END LOOP;
    RETURN v_first;
END $$;

-- Returns the first place before p_before of a ready job that room may be kept for. A NULL group is any, and a NULL
-- scope is any but p_excluded. A lease has updated the lanes, so it skips the dead entries that precede them.
CREATE OR REPLACE FUNCTION {schema}.first_waiting_v1(
    p_scope bytea, p_kind bytea, p_group bytea, p_excluded bytea, p_before bytea, p_now bigint, p_oversized bytea[]
) RETURNS bytea LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_from bytea;
    v_end bytea := '';
    v_first bytea;
BEGIN
    IF p_oversized IS NULL THEN
        RETURN {schema}.first_waiting_from_v1(p_scope, p_kind, p_group, p_excluded, '', p_before, p_now, NULL);
    END IF;
    WHILE v_first IS NULL AND v_end < p_before LOOP  -- one priority at a time
        v_from := {schema}.next_lane_place_v1(p_scope, p_kind, p_group, v_end);
        EXIT WHEN v_from IS NULL OR v_from >= p_before;
        v_end := greatest({schema}.priority_end_v1(v_from), v_from);  -- advances even past a corrupt place
        v_first := {schema}.first_waiting_from_v1(
            p_scope, p_kind, p_group, p_excluded, v_from, least(v_end, p_before), p_now, p_oversized
        );
    END LOOP;
    RETURN v_first;
END $$;

-- Returns, in order, the places of the jobs that a budget may keep room for: the first of each kind in its key that
-- precedes x. That of x's own kind counts only if the call names a scope, and is taken from the other scopes. For
-- p_oversized, see may_keep_v1.
CREATE OR REPLACE FUNCTION {schema}.kept_places_v1(
    b {schema}.budget_v1, x {schema}.candidate_v1, p_names_scope boolean, p_now bigint, p_oversized bytea[]
) RETURNS bytea[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    v_kind bytea := b.kind_bounds[cardinality(b.kind_bounds)];
    v_scope CONSTANT bytea := CASE WHEN b.level > 0 THEN x.scope END;
    v_group CONSTANT bytea := CASE WHEN b.level = 2 THEN x.job_group END;
    v_kinds bytea[] := '{}';
    v_places bytea[] := '{}';
BEGIN
    IF p_names_scope AND b.level = 0 THEN
        v_kinds := ARRAY[x.kind];
        v_places := ARRAY[{schema}.first_waiting_v1(NULL, x.kind, NULL, x.scope, x.place, p_now, p_oversized)];
    END IF;
    WHILE b.per <> 'kind' LOOP  -- in descending order, as in ready_kinds_v1
        IF p_oversized IS NOT NULL THEN  -- see first_waiting_v1
            v_kind := {schema}.previous_lane_kind_v1(v_scope, v_group, v_kind);
        ELSIF b.level = 2 THEN
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE grouped AND state = 0 AND scope || job_group = b.key AND kind >= b.kind_bounds[1] AND kind < v_kind
            ORDER BY kind DESC, ready::integer DESC LIMIT 1;
        ELSIF b.level = 1 THEN
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE ready AND scope = x.scope AND kind >= b.kind_bounds[1] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        ELSE
            SELECT kind INTO v_kind FROM {schema}.job
            WHERE ready AND state = 0 AND kind >= b.kind_bounds[1] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        END IF;
        EXIT WHEN v_kind IS NULL OR v_kind < b.kind_bounds[1];
        CONTINUE WHEN v_kind = x.kind;
        CONTINUE WHEN width_bucket(v_kind, b.kind_bounds) % 2 = 0 OR {schema}.is_control_v1(v_kind);
        v_kinds := v_kinds || v_kind;
        v_places := v_places || {schema}.first_waiting_v1(v_scope, v_kind, v_group, NULL, x.place, p_now, p_oversized);
    END LOOP;
    IF p_oversized IS NULL THEN  -- a lease would first have marked these jobs as ready
        SELECT v_kinds || array_agg(kind), v_places || array_agg(place) INTO v_kinds, v_places
        FROM {schema}.unmarked_jobs_v1(v_scope, b.kind_bounds, p_now)
        WHERE place < x.place AND {schema}.limit_key_v1(b.per, scope, kind, job_group) = b.key
            AND (kind <> x.kind OR (p_names_scope AND scope <> x.scope)) AND NOT {schema}.is_control_v1(kind)
            AND NOT {schema}.is_oversized_v1(place);
    END IF;
    IF cardinality(array_remove(v_places, NULL)) < 2 THEN
        RETURN array_remove(v_places, NULL);
    END IF;
    RETURN ARRAY(
        SELECT (min(ARRAY[place]))[1] FROM unnest(v_kinds, v_places) heads (kind, place)
        WHERE place IS NOT NULL GROUP BY kind ORDER BY 1
    );
END $$;

-- Returns the cost that is kept for a job. None is kept while it waits for the holder of an ordered key, which could
-- in turn be waiting for that room.
CREATE OR REPLACE FUNCTION {schema}.kept_cost_v1(h {schema}.candidate_v1, p_limits {schema}.job_limit[], p_now bigint)
RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
    l {schema}.job_limit;
BEGIN
    FOREACH l IN ARRAY p_limits LOOP
        CONTINUE WHEN NOT l.ordered OR NOT {schema}.limit_matches_v1(l, h.scope, h.kind, h.job_group <> '');
        IF ({schema}.key_usage_v1(l, {schema}.limit_key_v1(l.per, h.scope, h.kind, h.job_group), p_now)).holder
            <> h.place
        THEN
            RETURN 0;
        END IF;
    END LOOP;
    RETURN coalesce(h.cost, 0);
END $$;

-- Checks a job against its budgets, narrowest first. If it finds an oversized job, it parks that instead, and the
-- caller must search again. A refusal also closes the job's lane or scope_head until the job may fit.
--
-- p_spends are the call's costs that are not yet stored, and p_spend_keys their keys, as in skipped_keys. A refusal
-- stores them, because it reads the window, so the caller must then empty both.
CREATE OR REPLACE FUNCTION {schema}.check_budgets_v1(
    s {schema}.search_v1, p_place bytea, p_names_scope boolean, p_is_fair boolean, p_oversized bytea[],
    p_skipped_flows bytea[], p_spends {schema}.spend_v1[], p_spend_keys bytea[]
) RETURNS {schema}.verdict_v1 LANGUAGE plpgsql AS $$
DECLARE
    v_max_rows CONSTANT integer := 256;
    v {schema}.verdict_v1;
    x {schema}.candidate_v1;
    v_places bytea[];
    v_first bytea;
    v_kept_cost bigint;
    v_may_get_holder boolean;
    v_kept {schema}.candidate_v1;
    v_oversized {schema}.candidate_v1;
    b {schema}.budget_v1;
    v_budgets {schema}.budget_v1[];
    v_own_spends integer[];
    v_latest {schema}.spend_v1;
    v_is_holder boolean := false;
    v_takes_turns boolean;
    v_need bigint;
    v_until bigint;
BEGIN
    SELECT * INTO x FROM {schema}.candidate_at_v1(p_place);
    v_budgets := ARRAY(
        SELECT budget FROM {schema}.lane_budgets_v1(x.scope, x.kind, x.job_group) budget ORDER BY level DESC, name
    );
    FOREACH b IN ARRAY v_budgets LOOP
        IF x.cost > b.cost_count THEN
            v_oversized := x;
        END IF;
    END LOOP;
    IF x.requeued THEN  -- it has passed its ordered limits, so it holds their keys
        v_is_holder := EXISTS (
            SELECT FROM unnest(s.limits) l
            WHERE l.ordered AND {schema}.limit_matches_v1(l, x.scope, x.kind, x.job_group <> '')
        );
    END IF;
    v := (ARRAY[]::{schema}.budget_v1[], x.cost, x.version, NULL::bytea, NULL::bytea, false);
    v_until := x.expires_at;
    FOREACH b IN ARRAY v_budgets LOOP
        EXIT WHEN v_oversized.place IS NOT NULL;
        v_own_spends := array_positions(p_spend_keys, sha256(b.name) || b.key);
        IF cardinality(v_own_spends) = 0 THEN
            b.used := {schema}.spent_v1(b.name, b.key, s.now - b.cost_us);
        ELSE  -- the total's window stays, because an override can change it without the scheduler lock
            v_latest := p_spends[v_own_spends[cardinality(v_own_spends)]];
            b.used := v_latest.total;
            b.cost_us := s.now - v_latest.counted_after;
        END IF;
        v_need := x.cost;
        v_takes_turns := p_is_fair AND b.level = 0;
        v_places := '{}';
        v_first := NULL;
        v_may_get_holder := false;
        IF NOT v_is_holder THEN
            v_places := {schema}.kept_places_v1(b, x, p_names_scope, s.now, p_oversized);
            IF v_takes_turns THEN  -- a scope can lose its turn, so room is also kept for the key's first job
                v_first := {schema}.first_waiting_v1(
                    NULL, x.kind, NULL, NULL, coalesce(v_places[1], x.place), s.now, p_oversized
                );
                v_places := array_remove(v_places || v_first, NULL);
            END IF;
        END IF;
        FOR i IN 1..cardinality(v_places) LOOP
            SELECT * INTO v_kept FROM {schema}.candidate_at_v1(v_places[i]);
            IF v_kept.cost > {schema}.max_cost_v1(v_kept.scope, v_kept.kind, v_kept.job_group) THEN
                v_oversized := v_kept;
                EXIT;
            END IF;
            v_kept_cost := {schema}.kept_cost_v1(v_kept, s.limits, s.now);
            IF v_places[i] = v_first THEN
                v_need := greatest(v_need, CASE WHEN v_kept.cost > x.cost THEN x.cost + v_kept_cost END);
            ELSIF v_need - x.cost + v_kept_cost <= b.cost_count THEN
                v_need := v_need + v_kept_cost;
            END IF;
            v_until := least(v_until, v_kept.expires_at);
            v_may_get_holder := v_may_get_holder OR EXISTS (
                SELECT FROM unnest(s.limits) l WHERE l.ordered AND {schema}.level_of_v1(l.per, l.scope) < b.level
                    AND {schema}.limit_matches_v1(l, v_kept.scope, v_kept.kind, v_kept.job_group <> '')
            );
        END LOOP;
        EXIT WHEN v_oversized.place IS NOT NULL;
        v.budgets := v.budgets || b;
        CONTINUE WHEN b.used + least(v_need, CASE WHEN v_takes_turns THEN b.cost_count END) <= b.cost_count;

        v.budgets := NULL;
        v.skipped_key := sha256(b.name) || b.key || CASE WHEN v_takes_turns THEN '' ELSE sha256(x.kind) END;
        PERFORM {schema}.record_spends_v1(p_spends);
        UPDATE {schema}.limit_total SET counted_after = s.now - b.cost_us, total = b.used
        WHERE ctid = (SELECT location FROM {schema}.key_total_v1(b.name, b.key)) AND total <> b.used;
        -- An ordered key that is wider than the row can get a holder, which frees the kept room, without opening it.
        IF v_may_get_holder THEN
            v_need := x.cost;
        END IF;
        IF b.level > 0 AND b.used + v_need > b.cost_count AND x.scope || x.kind <> ALL (p_skipped_flows) THEN
            -- If they exceed the budget together, x waits for another to be leased and to leave the window.
            v_until := least(v_until, CASE WHEN v_need > b.cost_count THEN {schema}.add_time_v1(s.now, b.cost_us)
                ELSE {schema}.fits_at_v1(b, v_need, s.now, v_max_rows) END);
            IF b.level = 2 THEN
                v.has_corrected := {schema}.close_lane_v1(
                    {schema}.lane_epoch_v1(), x.scope, x.kind, x.job_group, v_until
                );
            ELSE
                UPDATE {schema}.scope_head_v2 SET closed_until = v_until
                WHERE (scope, epoch, kind) = (x.scope, {schema}.lane_epoch_v1(), x.kind)
                    AND (closed_until IS NULL) IS TRUE;
                v.has_corrected := FOUND;
            END IF;
        END IF;
        RETURN v;
    END LOOP;
    IF v_oversized.place IS NOT NULL THEN
        v.budgets := NULL;
        v.has_corrected := {schema}.park_v1(v_oversized, s.now);
        v.oversized := CASE WHEN NOT v.has_corrected THEN v_oversized.place END;
    END IF;
    RETURN v;
END $$;
