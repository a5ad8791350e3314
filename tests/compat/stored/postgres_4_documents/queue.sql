SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA stored_queue;
CREATE TYPE stored_queue.blob_v1 AS (
	id bytea,
	is_result boolean,
	value bytea
);
CREATE TYPE stored_queue.budget_v1 AS (
	name bytea,
	key bytea,
	level integer,
	per text,
	kind_bounds bytea[],
	cost_count bigint,
	cost_us bigint,
	used bigint
);
CREATE TYPE stored_queue.candidate_v1 AS (
	place bytea,
	scope bytea,
	kind bytea,
	job_group bytea,
	cost bigint,
	version bigint,
	expires_at bigint,
	requeued boolean
);
CREATE TYPE stored_queue.change_v1 AS (
	scope bytea,
	id bytea,
	kind bytea,
	state bigint,
	at bigint,
	transition bytea
);
CREATE TYPE stored_queue.claimed_v1 AS (
	id bytea,
	version bigint,
	scope bytea,
	state smallint,
	place bytea,
	archived boolean,
	moved_at bigint,
	record bytea,
	stamp_worker bytea,
	stamp_ttl bigint,
	stamp_floor bigint
);
CREATE TYPE stored_queue.count_v1 AS (
	scope bytea,
	kind bytea,
	state smallint,
	delta bigint
);
CREATE TYPE stored_queue.data_v1 AS (
	key bytea,
	value bytea
);
CREATE TYPE stored_queue.job_v1 AS (
	id bytea,
	expected_version bigint,
	scope bytea,
	place bytea,
	state smallint,
	archived boolean,
	ready boolean,
	moved_at bigint,
	payload_bytes bigint,
	not_before bigint,
	expires_at bigint,
	deadline bigint,
	kind bytea,
	transition bytea,
	record bytea,
	job_group bytea,
	requeued boolean
);
CREATE TYPE stored_queue.key_v1 AS (
	scope bytea,
	is_unique boolean,
	key bytea,
	expected bytea,
	id bytea
);
CREATE TYPE stored_queue.lane_v1 AS (
	scope bytea,
	kind bytea,
	job_group bytea
);
CREATE TYPE stored_queue.link_v1 AS (
	dependency bytea,
	dependent bytea,
	is_added boolean
);
CREATE TYPE stored_queue.outlook_v1 AS (
	ready_since bigint,
	opens_at bigint,
	blocked_level integer,
	place bytea,
	refused_level integer
);
CREATE TYPE stored_queue.prefetch_v1 AS (
	jobs bigint,
	bytes bigint,
	kind_bounds bytea[],
	min_mark bigint
);
CREATE TYPE stored_queue.release_v1 AS (
	id bytea,
	at bigint
);
CREATE TYPE stored_queue.scan_bound_v1 AS (
	scope bytea,
	kind_bounds bytea[],
	server_start double precision,
	stats_reset double precision,
	pauses bytea,
	next_xid bigint,
	running_xids bigint[],
	kinds bytea[],
	after bytea,
	not_before bigint
);
CREATE TYPE stored_queue.span_v1 AS (
	kind bytea,
	low bytea,
	high bytea
);
CREATE TYPE stored_queue.scan_bound_v2 AS (
	scope bytea,
	kind_bounds bytea[],
	server_start double precision,
	stats_reset double precision,
	pauses bytea,
	next_xid bigint,
	running_xids bigint[],
	kinds bytea[],
	after bytea,
	not_before bigint,
	spans stored_queue.span_v1[]
);
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE stored_queue.job_limit (
    name bytea NOT NULL,
    scope bytea,
    kinds bytea[],
    per text NOT NULL,
    running bigint,
    rate_count bigint,
    rate_us bigint,
    ordered boolean NOT NULL,
    waiting bigint,
    kind_bounds bytea[] NOT NULL,
    CONSTRAINT job_limit_per_check CHECK ((per = ANY (ARRAY['group'::text, 'scope'::text, 'kind'::text, 'all'::text])))
);
CREATE TYPE stored_queue.search_v1 AS (
	now bigint,
	yields_at timestamp with time zone,
	limits stored_queue.job_limit[],
	has_pauses boolean,
	skipped_places bytea[],
	skipped_keys bytea[]
);
CREATE TYPE stored_queue.spend_v1 AS (
	name bytea,
	key bytea,
	at bigint,
	cost bigint,
	id bytea,
	counted_after bigint,
	total bigint
);
CREATE TYPE stored_queue.usage_v1 AS (
	running bigint,
	starts bigint,
	full_until bigint,
	holder bytea
);
CREATE TYPE stored_queue.verdict_v1 AS (
	budgets stored_queue.budget_v1[],
	cost bigint,
	version bigint,
	skipped_key bytea,
	oversized bytea,
	has_corrected boolean
);
CREATE TYPE stored_queue.version_v1 AS (
	id bytea,
	version bigint
);
CREATE FUNCTION stored_queue.add_time_v1(p_at bigint, p_us bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    RETURN (LEAST(p_at, ('9223372036854775807'::bigint - p_us)) + p_us);
CREATE FUNCTION stored_queue.adopt_lanes_v1(p_n integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM FROM (
        (SELECT scope FROM ONLY "stored_queue".lane_update ORDER BY scope)
        UNION ALL (SELECT scope FROM ONLY "stored_queue".lane ORDER BY scope)
        UNION ALL (SELECT scope FROM ONLY "stored_queue".scope_head ORDER BY scope)
    ) earlier LIMIT 1;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    DELETE FROM ONLY "stored_queue".scope_head;
    WITH RECURSIVE updates AS (
        DELETE FROM ONLY "stored_queue".lane_update
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM ONLY "stored_queue".lane_update ORDER BY scope LIMIT p_n)) RETURNING *
    ), lanes AS (
        DELETE FROM ONLY "stored_queue".lane
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM ONLY "stored_queue".lane ORDER BY scope LIMIT p_n))
        RETURNING scope, kind, job_group, place
    ), converted (scope, kind, job_group, place, search_from) AS (
        SELECT scope, kind, job_group, NULL::bytea, place FROM (TABLE updates UNION ALL TABLE lanes) earlier
        UNION ALL
        SELECT scope, kind, job_group, first.place, "stored_queue".priority_end_v1(first.place) FROM converted, LATERAL (
            SELECT place FROM "stored_queue".lane_jobs_v1(scope, kind, job_group, search_from, 0) LIMIT 1
        ) first
        WHERE (search_from < converted.place) IS NOT TRUE  -- a corrupt place would be found again
    )
    INSERT INTO "stored_queue".lane_update_v2 SELECT scope, kind, job_group, place FROM converted;
END $$;
CREATE FUNCTION stored_queue.advance_bound_v1(p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer) RETURNS bytea
    LANGUAGE sql STABLE
    SET extra_float_digits TO '1'
    AS $_$
    SELECT convert_to(
        (scope, kind_bounds, server_start, stats_reset, pauses, next_xid, running_xids, kinds, after, not_before)::text,
        'UTF8'
    ) FROM "stored_queue".parse_bound_v1("stored_queue".advance_bound_v2($1, $2, $3, $4)) WHERE kinds IS NOT NULL
$_$;
CREATE FUNCTION stored_queue.advance_bound_v2(p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer) RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET extra_float_digits TO '1'
    SET stats_fetch_consistency TO 'none'
    AS $$
DECLARE
    b "stored_queue".scan_bound_v2 := "stored_queue".lower_bound_v2("stored_queue".parse_bound_v1(p_previous));
    v_buffers bigint := "stored_queue".buffers_read_v1();
    v_snapshot pg_snapshot := pg_current_snapshot();
BEGIN
    IF b.kinds IS NULL THEN
        IF EXISTS (SELECT FROM "stored_queue".upgrade_wait) THEN
            PERFORM "stored_queue".update_upgrade_wait_v1();  -- only a later snapshot is sure to see their jobs
            RETURN NULL;
        END IF;
        b.kinds := "stored_queue".ready_kinds_v1(p_scope, '');
        b.spans := "stored_queue".open_spans_v1(b.kinds, '');
        b.not_before := 0;
    END IF;
    b.scope := p_scope;
    b.kind_bounds := p_kind_bounds;
    b.server_start := date_part('epoch', pg_postmaster_start_time());
    b.stats_reset := date_part('epoch', pg_stat_get_bgwriter_stat_reset_time());
    b.pauses := "stored_queue".pauses_digest_v1();
    -- Not the snapshot's xmax: after a crash, the ids above the last durable commit are used again.
    b.next_xid := coalesce((
        SELECT xid + 1 FROM "stored_queue".arrival WHERE xid < pg_snapshot_xmax(v_snapshot)::text::bigint
        ORDER BY xid DESC LIMIT 1
    ), 0);
    b.running_xids := ARRAY(SELECT pg_snapshot_xip(v_snapshot)::text::bigint);
    b.not_before := (
        SELECT not_before FROM "stored_queue".job WHERE NOT ready AND not_before >= b.not_before ORDER BY not_before LIMIT 1
    );
    b.kinds := ARRAY(
        SELECT kind FROM unnest("stored_queue".unpaused_v1(p_scope, b.kinds)) kind
        WHERE width_bucket(kind, p_kind_bounds) % 2 = 1
    );
    b.spans := "stored_queue".narrow_spans_v1(
        p_scope, ARRAY(SELECT unnest(spans) FROM "stored_queue".spans_by_kind_v1(b.spans, b.kinds) ORDER BY 1)
    );
    SELECT coalesce(array_agg(DISTINCT kind), '{}'), substr((min(ARRAY[low]))[1], 1, 24) INTO b.kinds, b.after
    FROM unnest(b.spans);
    IF p_previous IS NULL AND "stored_queue".buffers_read_v1() - v_buffers < p_min_buffers THEN
        RETURN NULL;
    END IF;
    RETURN convert_to('2' || b::text, 'UTF8');
END $$;
CREATE FUNCTION stored_queue.advance_feed_v1(p_batch bigint, p_waits boolean, OUT numbered bigint, OUT deleted bigint) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_oldest bigint := (SELECT oldest FROM "stored_queue".feed);
    v_newest bigint;
    v_kept bigint;
    v_row tid;
BEGIN
    numbered := 0;
    deleted := 0;
    IF NOT EXISTS (SELECT FROM "stored_queue".change WHERE seq IS NULL)
        AND NOT EXISTS (SELECT FROM "stored_queue".change WHERE seq <= v_oldest)
    THEN
        RETURN;
    ELSIF p_waits THEN
        SELECT oldest, newest INTO v_oldest, v_newest FROM "stored_queue".feed FOR UPDATE;
    ELSE
        SELECT oldest, newest INTO v_oldest, v_newest FROM "stored_queue".feed FOR UPDATE SKIP LOCKED;
        IF NOT FOUND THEN
            RETURN;
        END IF;
    END IF;
    FOR v_row IN SELECT ctid FROM "stored_queue".change WHERE seq IS NULL ORDER BY arrival LIMIT p_batch LOOP
        numbered := numbered + 1;
        UPDATE "stored_queue".change SET seq = v_newest + numbered WHERE ctid = v_row;
    END LOOP;
    v_newest := v_newest + numbered;
    v_kept := (SELECT changes_kept FROM "stored_queue".meta);
    IF v_newest - v_oldest > v_kept + v_kept / 4 THEN
        v_oldest := v_newest - v_kept;
    END IF;
    UPDATE "stored_queue".feed SET oldest = v_oldest, newest = v_newest;
    DELETE FROM "stored_queue".change
    WHERE ctid = ANY(ARRAY(SELECT ctid FROM "stored_queue".change WHERE seq <= v_oldest ORDER BY seq LIMIT p_batch));
    GET DIAGNOSTICS deleted = ROW_COUNT;
END $$;
CREATE FUNCTION stored_queue.apply_limits_v1() RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '3s'
    SET jit TO 'off'
    AS $$
DECLARE
    v_before "stored_queue".meta;
    v_bounds_backlog boolean := EXISTS (SELECT FROM "stored_queue".job_limit WHERE waiting IS NOT NULL);
    v_kinds bytea[];
    v_first record;
    v_name bytea := '';
BEGIN
    SELECT * INTO v_before FROM "stored_queue".meta FOR UPDATE;
    DELETE FROM "stored_queue".limit_budget b WHERE NOT EXISTS (
        SELECT FROM "stored_queue".job_limit
        WHERE (name, scope, per, kind_bounds) IS NOT DISTINCT FROM (b.name, b.scope, b.per, b.kind_bounds)
    );
    LOOP  -- one probe for each limit, which may have millions of overrides
        SELECT name, per INTO v_first FROM "stored_queue".key_setting WHERE name > v_name ORDER BY name LIMIT 1;
        EXIT WHEN NOT FOUND;
        v_name := v_first.name;
        CONTINUE WHEN EXISTS (SELECT FROM "stored_queue".job_limit WHERE name = v_name AND per = v_first.per);
        DELETE FROM "stored_queue".key_setting WHERE name = v_name;
    END LOOP;
    WITH limits AS (SELECT kind_bounds FROM "stored_queue".lease_limits_v1())
    SELECT array_agg(bound ORDER BY bound) INTO v_kinds FROM (
        SELECT bound, is_inside <> lag(is_inside, 1, false) OVER (ORDER BY bound) AS is_edge FROM (
            SELECT DISTINCT bound, EXISTS (SELECT FROM limits WHERE width_bucket(bound, kind_bounds) % 2 = 1)
            FROM limits, unnest(kind_bounds) bound
        ) bounds (bound, is_inside)
    ) edges WHERE is_edge;
    IF EXISTS (
        SELECT FROM unnest(v_kinds || v_before.limited_kinds) bound
        WHERE width_bucket(bound, v_kinds) % 2 > coalesce(width_bucket(bound, v_before.limited_kinds) % 2, 0)
    ) THEN
        LOCK TABLE "stored_queue".job IN SHARE MODE;
        INSERT INTO "stored_queue".lane_update_v2
        SELECT scope, kind, job_group, (min(ARRAY[place]))[1] FROM "stored_queue".job
        WHERE ready AND width_bucket(kind, v_kinds) % 2 > coalesce(width_bucket(kind, v_before.limited_kinds) % 2, 0)
        GROUP BY scope, kind, job_group, "stored_queue".priority_of_v1(place);
    END IF;
    PERFORM "stored_queue".reconsider_v1(NULL, NULL, NULL, true);
    DELETE FROM "stored_queue".lease_list;
    v_name := '';
    LOOP
        SELECT name INTO v_name FROM "stored_queue".limit_total WHERE name > v_name ORDER BY name LIMIT 1;
        EXIT WHEN NOT FOUND;
        CONTINUE WHEN EXISTS (SELECT FROM "stored_queue".limit_budget WHERE name = v_name);
        PERFORM "stored_queue".drop_spends_v1(v_name);
    END LOOP;
    UPDATE "stored_queue".meta SET limited_kinds = v_kinds, bounds_backlog = v_bounds_backlog;
    PERFORM "stored_queue".prune_lanes_v1(v_kinds);
END $$;
CREATE FUNCTION stored_queue.max_spans_v1() RETURNS integer
    LANGUAGE sql IMMUTABLE
    RETURN 256;
CREATE FUNCTION stored_queue.arrival_key_v1(p_place bytea, p_jobs bigint) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN substr(p_place, 1, CASE WHEN (p_jobs <= stored_queue.max_spans_v1()) THEN 8 ELSE 1 END);
CREATE FUNCTION stored_queue.backlog_keys_v1(p_jobs stored_queue.lane_v1[]) RETURNS TABLE(l stored_queue.job_limit, key bytea, added bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT l, k.* FROM "stored_queue".job_limit l, LATERAL (
        SELECT "stored_queue".limit_key_v1(l.per, j.scope, j.kind, j.job_group), count(*) FROM unnest(p_jobs) j
        WHERE "stored_queue".backlog_matches_v1(l, j.scope, j.kind, j.job_group <> '') GROUP BY 1
    ) k
    WHERE l.waiting IS NOT NULL
$$;
CREATE FUNCTION stored_queue.backlog_matches_v1(l stored_queue.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (l.scope IS NULL OR l.scope = p_scope) AND width_bucket(p_kind, l.kind_bounds) % 2 = 1
        AND (p_grouped OR l.per <> 'group')
$$;
CREATE FUNCTION stored_queue.buffers_read_v1() RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT pg_stat_get_xact_blocks_fetched('"stored_queue".job'::regclass)
        + pg_stat_get_xact_blocks_fetched('"stored_queue".job_ready'::regclass)
        + pg_stat_get_xact_blocks_fetched('"stored_queue".job_ready_in_scope'::regclass)
        + pg_stat_get_xact_blocks_fetched('"stored_queue".job_delayed'::regclass)
$$;
CREATE FUNCTION stored_queue.candidate_at_v1(p_place bytea) RETURNS SETOF stored_queue.candidate_v1
    LANGUAGE sql STABLE
    AS $$
    SELECT place, scope, kind, job_group, coalesce((SELECT cost FROM "stored_queue".job_cost WHERE id = j.id), 1), version,
        expires_at, requeued
    FROM "stored_queue".job j WHERE id = substr(p_place, 10)
$$;
CREATE FUNCTION stored_queue.candidates_v1(p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF p_scope IS NULL THEN
        RETURN ARRAY(
            SELECT head.place FROM unnest(p_kinds) k (kind), LATERAL (
                SELECT j.place FROM "stored_queue".job j
                WHERE j.ready AND j.state = 0 AND j.kind = k.kind AND j.place > p_after
                    AND coalesce(j.expires_at > p_now, true)
                ORDER BY j.place LIMIT p_n
            ) head
            ORDER BY head.place LIMIT p_n
        );
    END IF;
    RETURN ARRAY(
        SELECT head.place FROM unnest(p_kinds) k (kind), (VALUES (false), (true)) g (grouped), LATERAL (
            SELECT j.place FROM "stored_queue".job j
            WHERE j.ready AND j.scope = p_scope AND j.kind = k.kind AND j.grouped = g.grouped AND j.place > p_after
                AND coalesce(j.expires_at > p_now, true)
            ORDER BY j.place LIMIT p_n
        ) head
        ORDER BY head.place LIMIT p_n
    );
END $$;
CREATE FUNCTION stored_queue.candidates_v2(p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint, p_skips_scopes boolean, p_spans stored_queue.span_v1[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF p_skips_scopes THEN
        RETURN "stored_queue".unpaused_candidates_v2(p_kinds, p_after, p_n, p_now, p_spans);
    ELSIF p_spans IS NULL THEN
        RETURN "stored_queue".candidates_v1(p_scope, p_kinds, p_after, p_n, p_now);
    ELSIF cardinality(p_spans) <= least(cardinality(p_kinds), 64) THEN  -- about one per kind: grouping saves nothing
        RETURN ARRAY(
            SELECT place FROM unnest(p_spans), "stored_queue".span_jobs_v1(p_scope, kind, low, high, p_after, p_n, p_now)
            WHERE kind = ANY (p_kinds) ORDER BY place LIMIT p_n
        );
    END IF;
    RETURN ARRAY(
        SELECT head.place FROM "stored_queue".spans_by_kind_v1(p_spans, p_kinds) k, LATERAL (
            SELECT place FROM unnest(k.spans) s, "stored_queue".span_jobs_v1(p_scope, s.kind, low, high, p_after, p_n, p_now)
            LIMIT p_n
        ) head
        ORDER BY head.place LIMIT p_n
    );
END $$;
CREATE FUNCTION stored_queue.check_budgets_v1(s stored_queue.search_v1, p_place bytea, p_names_scope boolean, p_is_fair boolean, p_oversized bytea[], p_skipped_flows bytea[], p_spends stored_queue.spend_v1[], p_spend_keys bytea[]) RETURNS stored_queue.verdict_v1
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_max_rows CONSTANT integer := 256;
    v "stored_queue".verdict_v1;
    x "stored_queue".candidate_v1;
    v_places bytea[];
    v_first bytea;
    v_kept_cost bigint;
    v_may_get_holder boolean;
    v_kept "stored_queue".candidate_v1;
    v_oversized "stored_queue".candidate_v1;
    b "stored_queue".budget_v1;
    v_budgets "stored_queue".budget_v1[];
    v_own_spends integer[];
    v_latest "stored_queue".spend_v1;
    v_is_holder boolean := false;
    v_takes_turns boolean;
    v_need bigint;
    v_until bigint;
BEGIN
    SELECT * INTO x FROM "stored_queue".candidate_at_v1(p_place);
    v_budgets := ARRAY(
        SELECT budget FROM "stored_queue".lane_budgets_v1(x.scope, x.kind, x.job_group) budget ORDER BY level DESC, name
    );
    FOREACH b IN ARRAY v_budgets LOOP
        IF x.cost > b.cost_count THEN
            v_oversized := x;
        END IF;
    END LOOP;
    IF x.requeued THEN  -- it has passed its ordered limits, so it holds their keys
        v_is_holder := EXISTS (
            SELECT FROM unnest(s.limits) l
            WHERE l.ordered AND "stored_queue".limit_matches_v1(l, x.scope, x.kind, x.job_group <> '')
        );
    END IF;
    v := (ARRAY[]::"stored_queue".budget_v1[], x.cost, x.version, NULL::bytea, NULL::bytea, false);
    v_until := x.expires_at;
    FOREACH b IN ARRAY v_budgets LOOP
        EXIT WHEN v_oversized.place IS NOT NULL;
        v_own_spends := array_positions(p_spend_keys, sha256(b.name) || b.key);
        IF cardinality(v_own_spends) = 0 THEN
            b.used := "stored_queue".spent_v1(b.name, b.key, s.now - b.cost_us);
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
            v_places := "stored_queue".kept_places_v1(b, x, p_names_scope, s.now, p_oversized);
            IF v_takes_turns THEN  -- a scope can lose its turn, so room is also kept for the key's first job
                v_first := "stored_queue".first_waiting_v1(
                    NULL, x.kind, NULL, NULL, coalesce(v_places[1], x.place), s.now, p_oversized
                );
                v_places := array_remove(v_places || v_first, NULL);
            END IF;
        END IF;
        FOR i IN 1..cardinality(v_places) LOOP
            SELECT * INTO v_kept FROM "stored_queue".candidate_at_v1(v_places[i]);
            IF v_kept.cost > "stored_queue".max_cost_v1(v_kept.scope, v_kept.kind, v_kept.job_group) THEN
                v_oversized := v_kept;
                EXIT;
            END IF;
            v_kept_cost := "stored_queue".kept_cost_v1(v_kept, s.limits, s.now);
            IF v_places[i] = v_first THEN
                v_need := greatest(v_need, CASE WHEN v_kept.cost > x.cost THEN x.cost + v_kept_cost END);
            ELSIF v_need - x.cost + v_kept_cost <= b.cost_count THEN
                v_need := v_need + v_kept_cost;
            END IF;
            v_until := least(v_until, v_kept.expires_at);
            v_may_get_holder := v_may_get_holder OR EXISTS (
                SELECT FROM unnest(s.limits) l WHERE l.ordered AND "stored_queue".level_of_v1(l.per, l.scope) < b.level
                    AND "stored_queue".limit_matches_v1(l, v_kept.scope, v_kept.kind, v_kept.job_group <> '')
            );
        END LOOP;
        EXIT WHEN v_oversized.place IS NOT NULL;
        v.budgets := v.budgets || b;
        CONTINUE WHEN b.used + least(v_need, CASE WHEN v_takes_turns THEN b.cost_count END) <= b.cost_count;
        v.budgets := NULL;
        v.skipped_key := sha256(b.name) || b.key || CASE WHEN v_takes_turns THEN '' ELSE sha256(x.kind) END;
        PERFORM "stored_queue".record_spends_v1(p_spends);
        UPDATE "stored_queue".limit_total SET counted_after = s.now - b.cost_us, total = b.used
        WHERE ctid = (SELECT location FROM "stored_queue".key_total_v1(b.name, b.key)) AND total <> b.used;
        -- An ordered key that is wider than the row can get a holder, which frees the kept room, without opening it.
        IF v_may_get_holder THEN
            v_need := x.cost;
        END IF;
        IF b.level > 0 AND b.used + v_need > b.cost_count AND x.scope || x.kind <> ALL (p_skipped_flows) THEN
            -- If they exceed the budget together, x waits for another to be leased and to leave the window.
            v_until := least(v_until, CASE WHEN v_need > b.cost_count THEN "stored_queue".add_time_v1(s.now, b.cost_us)
                ELSE "stored_queue".fits_at_v1(b, v_need, s.now, v_max_rows) END);
            IF b.level = 2 THEN
                v.has_corrected := "stored_queue".close_lane_v1(
                    "stored_queue".lane_epoch_v1(), x.scope, x.kind, x.job_group, v_until
                );
            ELSE
                UPDATE "stored_queue".scope_head_v2 SET closed_until = v_until
                WHERE (scope, epoch, kind) = (x.scope, "stored_queue".lane_epoch_v1(), x.kind)
                    AND (closed_until IS NULL) IS TRUE;
                v.has_corrected := FOUND;
            END IF;
        END IF;
        RETURN v;
    END LOOP;
    IF v_oversized.place IS NOT NULL THEN
        v.budgets := NULL;
        v.has_corrected := "stored_queue".park_v1(v_oversized, s.now);
        v.oversized := CASE WHEN NOT v.has_corrected THEN v_oversized.place END;
    END IF;
    RETURN v;
END $$;
CREATE FUNCTION stored_queue.check_job_v1(s stored_queue.search_v1, p_place bytea, OUT is_open boolean, OUT closed_level integer, OUT kind bytea) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_scope bytea;
    v_group bytea;
    v_check record;
BEGIN
    SELECT j.scope, j.kind, j.job_group INTO v_scope, kind, v_group FROM "stored_queue".job j
    WHERE id = substr(p_place, 10)
        AND CASE WHEN ready AND place = p_place THEN "stored_queue".is_due_v1(not_before, expires_at, moved_at, s.now) END;
    is_open := FOUND AND p_place <> ALL (s.skipped_places);
    FOR v_level IN 0..2 LOOP
        EXIT WHEN NOT is_open;
        v_check := "stored_queue".check_limits_v1(s, v_level, v_scope, kind, v_group);
        is_open := v_check.is_open;
        closed_level := CASE WHEN NOT is_open THEN v_level END;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.check_limits_v1(s stored_queue.search_v1, p_level integer, p_scope bytea, p_kind bytea, p_group bytea, OUT is_open boolean, OUT only_place bytea, OUT closed_until bigint) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    l "stored_queue".job_limit;
    u "stored_queue".usage_v1;
    v_key bytea;
    v_holder "stored_queue".job;
    v_waste bigint;
BEGIN
    is_open := false;
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN p_level <> "stored_queue".level_of_v1(l.per, l.scope)
            OR NOT "stored_queue".limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        v_key := "stored_queue".limit_key_v1(l.per, p_scope, p_kind, p_group);
        v_waste := "stored_queue".count_waste_v1();
        u := "stored_queue".key_usage_v1(l, v_key, s.now);
        IF l.running IS NOT NULL AND "stored_queue".needs_list_v1(v_waste) THEN
            PERFORM "stored_queue".rewrite_list_v1(l, v_key);
        END IF;
        closed_until := CASE WHEN u.running >= l.running THEN v_never ELSE u.full_until END;
        IF closed_until IS NOT NULL OR "stored_queue".is_skipped_v1(s, l.name, v_key, p_kind) THEN
            RETURN;
        ELSIF u.holder IS NOT NULL THEN
            SELECT * INTO v_holder FROM "stored_queue".job WHERE id = substr(u.holder, 10);
            IF NOT v_holder.ready OR v_holder.kind <> p_kind OR v_holder.scope <> p_scope THEN
                closed_until := v_never;
            ELSIF "stored_queue".is_eligible_v1(s, v_holder) THEN
                only_place := u.holder;
            END IF;
            RETURN;
        END IF;
    END LOOP;
    is_open := true;
END $$;
CREATE FUNCTION stored_queue.claim_v1(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_after bytea, p_due_after bigint, p_filter bytea, p_continues boolean) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    AS $_$
BEGIN
    RETURN QUERY SELECT * FROM "stored_queue".claim_v2($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
END $_$;
CREATE FUNCTION stored_queue.claim_v2(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_after bytea, p_due_after bigint, p_filter bytea, p_continues boolean, p_prefetch stored_queue.prefetch_v1 DEFAULT NULL::stored_queue.prefetch_v1, p_is_limited boolean DEFAULT false) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_is_repeat boolean;
    v_has_due boolean;
    v_has_pauses boolean;
    v_skips_scopes boolean := false;
    v_exact_kinds bytea[] := p_kinds;
    -- A long filter is sorted. It is applied to the kinds that have ready jobs, and its bound may include other kinds.
    v_is_long boolean := cardinality(p_kinds) + cardinality(p_prefixes) > 64;
    v_ready_kinds bytea[];
    v_stored "stored_queue".scan_bound_v2;
    v_bound "stored_queue".scan_bound_v2;  -- v_stored, lowered by later arrivals
    v_after bytea := p_after;
    v_last bytea;
    v_has_news boolean;
    v_prefix bytea;
    v_rows tid[];
    v_count bigint;
    v_floor bigint;
    v_changes_kept bigint;
    v_limited_kinds bytea[];
    v_is_scheduled boolean := p_filter IS NOT NULL OR p_continues OR p_is_limited;
    v_may_be_limited boolean := false;  -- the filter matches a limited kind, but the scheduler may not be needed
    v_limited bytea[];  -- those kinds, once they have left p_kinds
    v_limited_from bytea;
    v_has_lanes boolean;
    v_dead_reads bigint;
    v_prefetches boolean := p_prefetch.jobs IS NOT NULL AND NOT v_is_scheduled;
BEGIN
    IF p_n = 0 AND NOT v_prefetches THEN
        RETURN;
    END IF;
    -- Waits for an earlier attempt. Inserting the receipt first would also do, but an idle poll must not write.
    PERFORM pg_advisory_xact_lock(p_version);
    -- A call that was delayed or sent again must not grant a lease that is already partly over.
    IF p_checks_clock AND p_now - "stored_queue".clock_v1() NOT BETWEEN -250000 AND 5000000 THEN
        p_now := "stored_queue".clock_v1();
    END IF;
    -- Enabling the feed and raising the floor lock `job` to wait for running writes, so lock it before reading them.
    LOCK TABLE "stored_queue".job IN ROW EXCLUSIVE MODE;
    IF length(p_after) > 25 THEN
        v_stored := "stored_queue".parse_bound_v1(p_after);
        v_after := '';
    END IF;
    IF v_is_scheduled THEN
        p_due_after := NULL;  -- due jobs are sought under the lock
    ELSIF v_stored.kinds IS NOT NULL THEN
        v_bound := "stored_queue".lower_bound_v2(v_stored);
        p_due_after := CASE WHEN v_bound.kinds IS NULL THEN 0 ELSE v_bound.not_before END;
    END IF;
    SELECT generation_floor, changes_kept, limited_kinds, EXISTS (SELECT FROM "stored_queue".receipt WHERE call = p_call),
        (
            SELECT true FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        ),
        EXISTS (SELECT FROM "stored_queue".pause), v_prefetches AND limited_kinds IS NULL AND NOT bounds_backlog
    INTO v_floor, v_changes_kept, v_limited_kinds, v_is_repeat, v_has_due, v_has_pauses, v_prefetches
    FROM "stored_queue".meta;
    IF v_is_repeat THEN
        -- The update makes this call wait for a synchronous standby, as in write_v1.
        UPDATE "stored_queue".receipt SET leased = leased WHERE call = p_call;
        RETURN QUERY
        SELECT id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor
        FROM "stored_queue".job WHERE state = 1 AND claim = p_version;
        RETURN;
    ELSIF p_n = 0 AND NOT v_prefetches THEN
        RETURN;
    END IF;
    IF v_has_pauses THEN
        IF "stored_queue".end_pauses_v1(p_now) THEN  -- the bound has left out their jobs
            v_bound := NULL;
            p_due_after := 0;
        END IF;
    END IF;
    IF v_limited_kinds IS NOT NULL AND NOT v_is_scheduled THEN
        v_may_be_limited := EXISTS (
            SELECT FROM unnest(p_kinds || p_prefixes) kind WHERE width_bucket(kind, v_limited_kinds) % 2 = 1
            UNION ALL
            SELECT FROM unnest(p_prefixes) prefix, unnest(v_limited_kinds) bound
            WHERE position(prefix IN bound) = 1 AND width_bucket(bound, v_limited_kinds) % 2 = 1
        );
    END IF;
    -- If two calls marked due jobs at once, one could lease a job of an ordered key ahead of the other's.
    IF v_is_scheduled OR (v_has_due AND v_limited_kinds IS NOT NULL) THEN
        PERFORM "stored_queue".lock_scheduler_v1();
        IF p_checks_clock THEN  -- the wait must not count as part of a rate window
            p_now := greatest(p_now, "stored_queue".clock_v1());
        END IF;
        v_bound := "stored_queue".lower_bound_v2(v_stored);
        p_due_after := CASE WHEN v_bound.kinds IS NULL THEN 0 ELSE v_bound.not_before END;
        v_has_due := (
            SELECT true FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        );
    END IF;
    IF v_has_due THEN
        -- The record does not change, so neither does the version.
        WITH due AS (
            UPDATE "stored_queue".job SET ready = true WHERE id = ANY (ARRAY(
                SELECT id FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
                ORDER BY not_before LIMIT 10000 FOR NO KEY UPDATE SKIP LOCKED
            ))
            RETURNING scope, kind, job_group, place
        ), noted AS (
            INSERT INTO "stored_queue".lane_update_v2 SELECT * FROM due WHERE width_bucket(kind, v_limited_kinds) % 2 = 1
        ), arrived AS (
            INSERT INTO "stored_queue".arrival (scope, kind, place)
            SELECT scope, kind, (min(ARRAY[place]))[1] || (max(ARRAY[place]))[1] FROM due
            GROUP BY scope, kind, "stored_queue".arrival_key_v1(place, (SELECT count(*) FROM due))
        )
        SELECT least(v_after, substr((min(ARRAY[place]))[1], 1, 9)), count(*) INTO v_after, v_count FROM due;
    END IF;
    IF v_is_scheduled AND v_limited_kinds IS NOT NULL THEN
        v_dead_reads := "stored_queue".dead_lane_reads_v1();
    END IF;
    -- The lanes are updated before the kinds are listed, so that the list includes the kinds of all lanes.
    v_has_lanes := v_is_scheduled AND v_limited_kinds IS NOT NULL
        AND (p_filter IS NOT NULL OR "stored_queue".needs_lanes_v1());
    IF (v_has_lanes AND NOT "stored_queue".update_lanes_v1(p_now))
        OR (v_count = 10000 AND v_limited_kinds IS NOT NULL AND (v_is_scheduled OR v_may_be_limited))
    THEN
        RETURN NEXT "stored_queue".unfinished_claim_v1();
        RETURN;
    END IF;
    IF v_bound.kinds IS NOT NULL AND (v_has_due OR v_has_lanes) THEN
        v_bound := "stored_queue".lower_bound_v2(v_stored);
    END IF;
    IF v_bound.kinds IS NOT NULL THEN
        p_kinds := v_bound.kinds;
        v_after := v_bound.after;
    ELSIF v_is_long THEN
        p_kinds := "stored_queue".ready_kinds_v1(p_scope, '');
    ELSE
        FOREACH v_prefix IN ARRAY p_prefixes LOOP
            p_kinds := p_kinds || "stored_queue".ready_kinds_v1(p_scope, v_prefix);
        END LOOP;
    END IF;
    IF v_is_long THEN
        v_ready_kinds := p_kinds;
        IF cardinality(p_kinds) > 8 AND p_scope IS NOT NULL
            AND NOT (v_is_scheduled OR v_may_be_limited OR v_has_pauses OR v_prefetches)
            AND v_bound.spans[1].high = ALL (SELECT high FROM unnest(v_bound.spans))  -- it cannot skip gaps
        THEN
            v_rows := "stored_queue".lock_head_v1(p_scope, v_exact_kinds, p_prefixes, v_after, p_n, p_max_bytes, p_now);
        END IF;
        IF v_rows IS NULL THEN
            p_kinds := ARRAY(
                SELECT kind FROM unnest(p_kinds) kind WHERE "stored_queue".is_listed_v1(kind, v_exact_kinds, p_prefixes)
            );
        END IF;
    END IF;
    IF v_has_pauses THEN
        p_kinds := "stored_queue".unpaused_v1(p_scope, p_kinds);
        v_skips_scopes := p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
    END IF;
    IF v_is_scheduled THEN
        RETURN QUERY SELECT * FROM "stored_queue".schedule_v2(
            p_n, p_call, p_version, p_now, p_scope, p_kinds, p_max_bytes, p_worker, p_ttl, p_filter, p_continues,
            v_has_pauses, v_bound, v_has_lanes OR v_limited_kinds IS NULL
        );
        IF v_dead_reads IS NOT NULL THEN
            PERFORM "stored_queue".count_dead_reads_v1("stored_queue".dead_lane_reads_v1() - v_dead_reads);
        END IF;
        RETURN;
    END IF;
    IF v_may_be_limited THEN
        SELECT coalesce(array_agg(kind) FILTER (WHERE width_bucket(kind, v_limited_kinds) % 2 = 1), '{}'),
            coalesce(array_agg(kind) FILTER (WHERE width_bucket(kind, v_limited_kinds) % 2 = 0), '{}')
        INTO v_limited, p_kinds FROM unnest(p_kinds) kind;
        v_limited_from := "stored_queue".limited_from_v1(p_scope, v_limited, p_kinds, v_bound, p_n, p_now, v_has_pauses);
        p_is_limited := (v_limited_from = '') IS TRUE;
    END IF;
    IF cardinality(p_kinds) = 0 AND NOT p_is_limited THEN
        RETURN;
    END IF;
    v_last := coalesce(v_bound.spans[1].high, decode('ffff', 'hex'));
    -- One span needs no merge. A job that exceeds its share of p_max_bytes yields NULL, for lock_ready_v2 to decide.
    IF p_n = 0 OR p_is_limited THEN
        v_rows := '{}';
    ELSIF cardinality(p_kinds) = 1 AND v_bound.spans[2] IS NULL AND p_scope IS NOT NULL THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND NOT grouped AND place > v_after AND place <= v_last
                AND NOT EXISTS (  -- jobs with groups must be merged in
                    SELECT FROM "stored_queue".job
                    WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND grouped AND place > v_after AND place <= v_last
                    ORDER BY place DESC OFFSET 0
                )
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    ELSIF cardinality(p_kinds) = 1 AND v_bound.spans[2] IS NULL AND NOT v_skips_scopes THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind = p_kinds[1] AND place > v_after AND place <= v_last
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    END IF;
    IF p_n > 0 AND NOT p_is_limited AND (v_rows[1] IS NULL OR array_position(v_rows, NULL) > 0) THEN
        v_rows := "stored_queue".lock_ready_v2(
            p_scope, p_kinds, v_after, p_n, p_max_bytes, p_now, v_skips_scopes, v_bound.spans
        );
        IF cardinality(v_rows) = 0 AND v_after <> '' AND v_bound.kinds IS NULL THEN
            v_rows := "stored_queue".lock_ready_v1(p_scope, p_kinds, '', p_n, p_max_bytes, p_now, v_skips_scopes);
        END IF;
    END IF;
    IF v_prefetches AND cardinality(v_rows) = p_n THEN
        v_rows := v_rows || "stored_queue".lock_plain_v1(
            p_scope, p_kinds, coalesce((SELECT place FROM "stored_queue".job WHERE ctid = v_rows[p_n]), v_after), p_now,
            v_skips_scopes, p_prefetch, v_bound.spans
        );
    END IF;
    v_count := cardinality(v_rows);
    IF v_limited_from > '' THEN  -- others may have taken the jobs that preceded it
        p_is_limited := p_n > (
            SELECT count(*) FILTER (WHERE place < v_limited_from) FROM "stored_queue".job WHERE ctid = ANY (v_rows)
        );
    END IF;
    IF v_count = 0 OR p_is_limited THEN
        -- While others took these jobs, one may have arrived that is of another kind or ahead of the bound.
        IF p_is_limited THEN
            v_has_news := true;
        ELSIF v_bound.kinds IS NOT NULL THEN
            v_stored := "stored_queue".lower_bound_v2(v_stored);
            v_has_news := v_stored.spans IS DISTINCT FROM v_bound.spans;
        ELSIF v_is_long THEN
            v_has_news := EXISTS (
                SELECT FROM unnest("stored_queue".ready_kinds_v1(p_scope, '')) kind
                WHERE kind <> ALL (v_ready_kinds) AND "stored_queue".is_listed_v1(kind, v_exact_kinds, p_prefixes)
            );
        ELSE
            v_has_news := EXISTS (
                SELECT FROM unnest(p_prefixes) prefix
                WHERE NOT "stored_queue".unpaused_v1(p_scope, "stored_queue".ready_kinds_v1(p_scope, prefix))
                    <@ (p_kinds || v_limited)
            );
        END IF;
        IF v_has_news THEN
            RETURN QUERY SELECT * FROM "stored_queue".claim_v2(
                p_n, p_call, p_version, p_now, p_checks_clock, p_scope, v_exact_kinds, p_prefixes, p_max_bytes,
                p_worker, p_ttl, p_after, coalesce(p_due_after, 0), p_filter, p_continues, p_prefetch, p_is_limited
            );
        END IF;
        RETURN;
    END IF;
    INSERT INTO "stored_queue".receipt VALUES (p_call, v_count);
    IF cardinality(p_kinds) = 1 AND p_scope IS NOT NULL THEN
        INSERT INTO "stored_queue".count_delta
        VALUES (p_scope, p_kinds[1], 0, -v_count, p_now), (p_scope, p_kinds[1], 1, v_count, p_now);
    ELSE
        INSERT INTO "stored_queue".count_delta
        SELECT scope, kind, unnest('{0,1}'::smallint[]), unnest(ARRAY[-count(*), count(*)]), p_now
        FROM (SELECT scope, kind FROM "stored_queue".job WHERE ctid = ANY (v_rows) OFFSET 0) locked GROUP BY scope, kind;
    END IF;
    IF v_changes_kept > 0 THEN
        INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, 1, greatest(p_now, moved_at), 'leased' FROM "stored_queue".job
        WHERE ctid = ANY (v_rows) ORDER BY place;
    END IF;
    RETURN QUERY UPDATE "stored_queue".job SET
        version = p_version, claim = p_version, state = 1, ready = false, requeued = false, not_before = NULL,
        expires_at = NULL, moved_at = greatest(p_now, moved_at),
        deadline = least(greatest(p_now, moved_at), 9223372036854775807 - p_ttl) + p_ttl,
        stamp_worker = p_worker, stamp_ttl = p_ttl, stamp_floor = v_floor
    WHERE ctid = ANY (v_rows)
    RETURNING id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor;
END $$;
CREATE FUNCTION stored_queue.clock_v1() RETURNS bigint
    LANGUAGE sql
    RETURN ((date_part('epoch'::text, clock_timestamp()) * (1000000)::double precision))::bigint;
CREATE FUNCTION stored_queue.close_lane_v1(p_epoch bigint, p_scope bytea, p_kind bytea, p_group bytea, p_until bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    v_row record;
    v_was_open boolean := false;
BEGIN
    FOR v_row IN
        SELECT ctid, closed_until FROM "stored_queue".lane_v2
        WHERE (scope, epoch, job_group, kind) = (p_scope, p_epoch, p_group, p_kind) ORDER BY priority
    LOOP
        IF v_row.closed_until IS NULL THEN
            UPDATE "stored_queue".lane_v2 SET closed_until = p_until WHERE ctid = v_row.ctid;
            v_was_open := true;
        END IF;
        p_until := v_never;  -- only the first row opens with time
    END LOOP;
    RETURN v_was_open;
END $$;
CREATE FUNCTION stored_queue.cost_above_v1(p_place bytea, p_max_cost bigint) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
    SELECT cost FROM "stored_queue".job_cost WHERE id = substr(p_place, 10) AND cost > p_max_cost OFFSET 0
$$;
CREATE FUNCTION stored_queue.count_dead_reads_v1(p_reads bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_reads_per_write CONSTANT integer := 128;  -- what writing one row costs
    v_min_rows CONSTANT integer := 16;
    v_max_rows CONSTANT integer := 20000;  -- bounds the time for which a move holds the lock
    v_state record;
    v_rows_before bigint;
    v_rows bigint;
BEGIN
    IF p_reads < v_reads_per_write THEN
        RETURN;
    END IF;
    SELECT ctid, epoch, dead_reads INTO v_state FROM "stored_queue".lane_epoch ORDER BY number DESC LIMIT 1;
    IF NOT FOUND THEN
        INSERT INTO "stored_queue".lane_epoch VALUES ("stored_queue".clock_v1(), 0, 0)
        RETURNING ctid, epoch, dead_reads INTO v_state;
    END IF;
    v_rows_before := greatest(v_state.dead_reads / v_reads_per_write, 1);
    v_state.dead_reads := v_state.dead_reads + p_reads;
    v_rows := v_state.dead_reads / v_reads_per_write;
    -- An attempt reads up to v_rows rows, so there is one only each time that this number passes a power of two.
    IF v_rows >= v_min_rows AND floor(log(2, v_rows)) > floor(log(2, v_rows_before)) THEN
        IF "stored_queue".move_lanes_v1(v_state.epoch, least(v_rows, v_max_rows)) THEN
            v_state.epoch := v_state.epoch + 1;
            v_state.dead_reads := 0;
        ELSIF v_rows >= v_max_rows THEN  -- so that the attempts do not become ever rarer
            v_state.dead_reads := 0;
        END IF;
    END IF;
    UPDATE "stored_queue".lane_epoch SET number = number + 1, epoch = v_state.epoch, dead_reads = v_state.dead_reads
    WHERE ctid = v_state.ctid;
END $$;
CREATE FUNCTION stored_queue.count_waste_v1() RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT pg_stat_get_xact_tuples_returned('"stored_queue".job_leased'::regclass)
        - 5 * pg_stat_get_xact_tuples_fetched('"stored_queue".job_leased'::regclass)
$$;
CREATE FUNCTION stored_queue.created_at_v1(place bytea) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT ('x' || encode(substr(place, 2, 8), 'hex'))::bit(64)::bigint
$$;
CREATE FUNCTION stored_queue.dead_lane_reads_v1() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_indexes CONSTANT regclass[] := ARRAY[
        '"stored_queue".lane_v2_pkey', '"stored_queue".lane_v2_open', '"stored_queue".lane_v2_closed', '"stored_queue".lane_v2_in_scope',
        '"stored_queue".lane_v2_in_kind', '"stored_queue".scope_head_v2_pkey', '"stored_queue".scope_head_v2_open',
        '"stored_queue".scope_head_v2_in_turn', '"stored_queue".scope_head_v2_closed'
    ]::regclass[];
    v_index regclass;
    v_reads bigint := 0;
BEGIN
    FOREACH v_index IN ARRAY v_indexes LOOP
        v_reads := v_reads + "stored_queue".dead_reads_v1(v_index);
    END LOOP;
    RETURN v_reads;
END $$;
CREATE FUNCTION stored_queue.dead_reads_v1(p_index regclass) RETURNS bigint
    LANGUAGE sql
    RETURN (pg_stat_get_xact_tuples_returned((p_index)::oid) - pg_stat_get_xact_tuples_fetched((p_index)::oid));
CREATE FUNCTION stored_queue.delete_lane_row_v1(p_row tid) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_row "stored_queue".lane_v2;
    v_next record;
BEGIN
    DELETE FROM "stored_queue".lane_v2 WHERE ctid = p_row RETURNING * INTO v_row;
    SELECT ctid, closed_until INTO v_next FROM "stored_queue".lane_v2
    WHERE (scope, epoch, job_group, kind) = (v_row.scope, v_row.epoch, v_row.job_group, v_row.kind)
        AND priority > v_row.priority
    ORDER BY priority LIMIT 1;
    IF v_next.closed_until IS NOT NULL THEN
        UPDATE "stored_queue".lane_v2 SET closed_until = NULL WHERE ctid = v_next.ctid;
    END IF;
END $$;
CREATE FUNCTION stored_queue.drop_spends_v1(p_name bytea) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM "stored_queue".limit_spend WHERE name = p_name;
    DELETE FROM "stored_queue".limit_total WHERE name = p_name;
END $$;
CREATE FUNCTION stored_queue.end_pauses_v1(p_now bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM FROM "stored_queue".pause_end e WHERE until <= p_now
        AND at = (SELECT at FROM "stored_queue".pause WHERE scope = e.scope AND kind = e.kind) LIMIT 1;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    BEGIN
        LOCK TABLE "stored_queue".pause IN SHARE ROW EXCLUSIVE MODE;  -- waits for a call that extends one; leases only read
        DELETE FROM "stored_queue".pause p USING "stored_queue".pause_end e
        WHERE (p.scope, p.kind, p.at) = (e.scope, e.kind, e.at) AND e.until <= p_now;
    EXCEPTION WHEN insufficient_privilege OR read_only_sql_transaction THEN
        RETURN false;  -- a client that only reads sees the pause until another one ends it
    END;
    RETURN true;
END $$;
CREATE FUNCTION stored_queue.estimate_archived_v1(p_exact bigint) RETURNS bigint
    LANGUAGE sql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
    SELECT CASE WHEN count(*) < p_exact THEN count(*) ELSE greatest(
        count(*),
        pg_stat_get_live_tuples(max(tableoid))
            - (SELECT coalesce(sum(delta), 0)::bigint FROM "stored_queue".count_delta WHERE state >= 0)
    ) END FROM (SELECT tableoid FROM "stored_queue".job WHERE archived ORDER BY scope LIMIT p_exact) sample
$$;
CREATE FUNCTION stored_queue.first_eligible_v1(s stored_queue.search_v1, p_scope bytea, p_limited bytea[], p_free bytea[]) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN '';
END $$;
CREATE FUNCTION stored_queue.first_eligible_v2(s stored_queue.search_v1, p_scope bytea, p_limited bytea[], p_free bytea[], p_bound stored_queue.scan_bound_v2, p_epoch bigint, p_are_open boolean DEFAULT false) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_best bytea;
    v_kind bytea;
    v_after bytea := '';
    v_check record;
    v_head record;
BEGIN
    IF s.has_pauses THEN
        p_free := "stored_queue".unpaused_v1(p_scope, p_free);
    END IF;
    WHILE cardinality(p_free) > 0 LOOP
        v_best := ("stored_queue".front_v1(p_scope, p_free, p_bound, v_after, 1, s.now, s.has_pauses))[1];
        EXIT WHEN v_best IS NULL OR v_best <> ALL (s.skipped_places);
        v_after := v_best;
    END LOOP;
    FOREACH v_kind IN ARRAY p_limited LOOP
        IF NOT p_are_open THEN
            v_check := "stored_queue".check_limits_v1(s, 0, p_scope, v_kind, '');
            v_best := least(v_best, v_check.only_place);
            CONTINUE WHEN NOT v_check.is_open;
        END IF;
        v_after := '';
        LOOP
            IF p_scope IS NULL THEN
                SELECT ctid, h, place, closed_until INTO v_head FROM "stored_queue".scope_head_v2 h
                WHERE closed_until IS NULL AND epoch = p_epoch AND kind = v_kind AND place > v_after
                ORDER BY place LIMIT 1;
            ELSE
                SELECT ctid, h, place, closed_until INTO v_head FROM "stored_queue".scope_head_v2 h
                WHERE scope = p_scope AND epoch = p_epoch AND kind = v_kind;
            END IF;
            EXIT WHEN NOT FOUND OR v_head.closed_until IS NOT NULL OR v_head.place >= v_best;
            v_after := v_head.place;
            v_best := least(v_best, "stored_queue".search_lanes_v2(s, v_head.ctid, v_head.h));
            EXIT WHEN p_scope IS NOT NULL OR v_best <= v_after;
        END LOOP;
    END LOOP;
    RETURN v_best;
END $$;
CREATE FUNCTION stored_queue.first_in_turn_v1(s stored_queue.search_v1, p_from bytea, p_limited bytea[], p_free bytea[]) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN '';
END $$;
CREATE FUNCTION stored_queue.first_in_turn_v2(s stored_queue.search_v1, p_from bytea, p_limited bytea[], p_free bytea[], p_bound stored_queue.scan_bound_v2, p_epoch bigint) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_are_open boolean := true;
    v_scope bytea;
    v_place bytea;
    v_kind bytea;
    v_check record;
BEGIN
    LOOP
        v_scope := NULL;
        FOREACH v_kind IN ARRAY p_limited LOOP
            v_check := "stored_queue".check_limits_v1(s, 0, NULL, v_kind, '');
            v_are_open := v_are_open AND v_check.is_open;
            IF v_check.is_open THEN
                v_scope := least(v_scope, (
                    SELECT scope FROM "stored_queue".scope_head_v2
                    WHERE closed_until IS NULL AND epoch = p_epoch AND kind = v_kind AND scope >= p_from
                    ORDER BY scope, place LIMIT 1
                ));
            ELSIF v_check.only_place IS NOT NULL THEN
                v_scope := least(v_scope, (
                    SELECT CASE WHEN scope >= p_from THEN scope END FROM "stored_queue".job
                    WHERE id = substr(v_check.only_place, 10)
                ));
            END IF;
        END LOOP;
        IF cardinality(p_free) > 0 THEN
            v_scope := least(
                v_scope, "stored_queue".next_ready_scope_v2(p_from, v_scope, p_free, coalesce(p_bound.after, ''))
            );
        END IF;
        EXIT WHEN v_scope IS NULL;
        v_place := "stored_queue".first_eligible_v2(s, v_scope, p_limited, p_free, p_bound, p_epoch, v_are_open);
        EXIT WHEN v_place IS NOT NULL;
        p_from := v_scope || decode('00', 'hex');
    END LOOP;
    RETURN v_place;
END $$;
CREATE FUNCTION stored_queue.first_waiting_from_v1(p_scope bytea, p_kind bytea, p_group bytea, p_excluded bytea, p_from bytea, p_before bytea, p_now bigint, p_oversized bytea[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_head_size CONSTANT integer := 256;
    v_after CONSTANT bytea := substr(p_from, 1, 24);  -- a prefix sorts before the place
    v_head record;
    v_first bytea;
    v_max_cost bigint;
BEGIN
    IF p_scope IS NULL THEN  -- usually no job precedes, which one probe shows
        PERFORM FROM "stored_queue".job WHERE ready AND state = 0 AND kind = p_kind AND place >= p_from AND place < p_before
        ORDER BY place LIMIT 1;
        IF NOT FOUND THEN
            RETURN NULL;
        END IF;
    END IF;
    IF p_scope = p_excluded OR "stored_queue".is_paused_v1(coalesce(p_scope, ''), p_kind) THEN
        RETURN NULL;
    ELSIF p_scope IS NOT NULL AND p_oversized IS NULL THEN  -- the budgets of the jobs without a group apply to all
        v_max_cost := "stored_queue".max_cost_v1(p_scope, p_kind, coalesce(p_group, ''));
    END IF;
    IF p_group IS NOT NULL THEN
        RETURN (
            SELECT place FROM "stored_queue".lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now)
            WHERE place < p_before AND is_due AND CASE
                WHEN v_max_cost IS NOT NULL AND EXISTS (SELECT FROM "stored_queue".cost_above_v1(place, v_max_cost))
                THEN false ELSE "stored_queue".may_keep_v1(place, p_oversized)
            END LIMIT 1
        );
    ELSIF p_scope IS NOT NULL THEN
        RETURN (
            SELECT (min(ARRAY[place]))[1] FROM (VALUES (false), (true)) g (grouped), LATERAL (
                SELECT place FROM "stored_queue".marked_jobs_v1(p_scope, p_kind, grouped, p_now)
                WHERE place >= p_from AND place < p_before AND CASE
                    WHEN v_max_cost IS NOT NULL AND EXISTS (SELECT FROM "stored_queue".cost_above_v1(place, v_max_cost))
                    THEN false ELSE "stored_queue".may_keep_v1(place, p_oversized)
                END LIMIT 1
            ) head
        );
    END IF;
    SELECT * INTO v_head FROM (
        SELECT place, row_number() OVER (ORDER BY place ROWS UNBOUNDED PRECEDING) AS n, CASE
            WHEN scope = p_excluded OR NOT "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) THEN false
            ELSE NOT "stored_queue".is_paused_v1(scope, kind) AND "stored_queue".may_keep_v1(place, p_oversized)
        END AS is_kept
        FROM "stored_queue".job WHERE ready AND state = 0 AND kind = p_kind AND place >= p_from AND place < p_before
    ) head WHERE is_kept OR n = v_head_size LIMIT 1;
    IF NOT FOUND OR v_head.is_kept THEN
        RETURN v_head.place;
    END IF;
    p_scope := "stored_queue".next_ready_scope_v2('', NULL, ARRAY[p_kind], v_after);  -- as in unpaused_candidates_v1
    WHILE p_scope IS NOT NULL LOOP
        v_first := least(v_first, "stored_queue".first_waiting_from_v1(
            p_scope, p_kind, NULL, p_excluded, p_from, coalesce(v_first, p_before), p_now, p_oversized
        ));
        p_scope := "stored_queue".next_ready_scope_v2(p_scope || decode('00', 'hex'), NULL, ARRAY[p_kind], v_after);
    END LOOP;
    RETURN v_first;
END $$;
CREATE FUNCTION stored_queue.first_waiting_v1(p_scope bytea, p_kind bytea, p_group bytea, p_excluded bytea, p_before bytea, p_now bigint, p_oversized bytea[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_from bytea;
    v_end bytea := '';
    v_first bytea;
BEGIN
    IF p_oversized IS NULL THEN
        RETURN "stored_queue".first_waiting_from_v1(p_scope, p_kind, p_group, p_excluded, '', p_before, p_now, NULL);
    END IF;
    WHILE v_first IS NULL AND v_end < p_before LOOP  -- one priority at a time
        v_from := "stored_queue".next_lane_place_v1(p_scope, p_kind, p_group, v_end);
        EXIT WHEN v_from IS NULL OR v_from >= p_before;
        v_end := greatest("stored_queue".priority_end_v1(v_from), v_from);  -- advances even past a corrupt place
        v_first := "stored_queue".first_waiting_from_v1(
            p_scope, p_kind, p_group, p_excluded, v_from, least(v_end, p_before), p_now, p_oversized
        );
    END LOOP;
    RETURN v_first;
END $$;
CREATE FUNCTION stored_queue.fits_at_v1(b stored_queue.budget_v1, p_cost bigint, p_now bigint, p_max_rows integer) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN (
        SELECT "stored_queue".add_time_v1(at, b.cost_us) FROM (
            SELECT at, sum(cost) OVER so_far AS freed, row_number() OVER so_far AS n FROM "stored_queue".limit_spend
            WHERE name = b.name AND key = b.key AND at > p_now - b.cost_us
            WINDOW so_far AS (ORDER BY at, number ROWS UNBOUNDED PRECEDING)
        ) leaving WHERE freed >= b.used + p_cost - b.cost_count OR n = p_max_rows LIMIT 1
    );
END $$;
CREATE FUNCTION stored_queue.front_v1(p_scope bytea, p_kinds bytea[], p_bound stored_queue.scan_bound_v2, p_after bytea, p_n bigint, p_now bigint, p_has_pauses boolean) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_skips_scopes boolean := false;
BEGIN
    IF p_has_pauses AND p_scope IS NULL THEN
        v_skips_scopes := EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
    END IF;
    RETURN "stored_queue".candidates_v2(
        p_scope, p_kinds, greatest(p_after, p_bound.after), p_n, p_now, v_skips_scopes, p_bound.spans
    );
END $$;
CREATE FUNCTION stored_queue.has_passed_kind_v1(s stored_queue.search_v1, p_place bytea, p_kinds bytea[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    l "stored_queue".job_limit;
    x "stored_queue".candidate_v1;
    v_group bytea;
    v_kind bytea;
    v_earlier bytea;
BEGIN
    IF cardinality(p_kinds) < 2 OR cardinality(s.limits) < 2 THEN
        RETURN false;
    END IF;
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN NOT l.ordered OR l.per NOT IN ('group', 'scope');
        EXIT WHEN NOT EXISTS (SELECT FROM "stored_queue".pending_updates_v1(NULL));
        SELECT * INTO x FROM "stored_queue".candidate_at_v1(p_place);
        CONTINUE WHEN NOT "stored_queue".limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        v_group := CASE WHEN l.per = 'group' THEN x.job_group END;
        v_kind := decode('ff', 'hex');
        LOOP
            v_kind := "stored_queue".previous_lane_kind_v1(x.scope, v_group, v_kind);
            EXIT WHEN v_kind IS NULL;
            CONTINUE WHEN v_kind = x.kind OR v_kind <> ALL (p_kinds)
                OR NOT "stored_queue".limit_matches_v1(l, x.scope, v_kind, true);
            v_earlier := "stored_queue".first_waiting_v1(x.scope, v_kind, v_group, NULL, p_place, s.now, '{}');
            CONTINUE WHEN v_earlier IS NULL;
            PERFORM FROM "stored_queue".job j WHERE id = substr(v_earlier, 10) AND "stored_queue".is_eligible_v1(s, j) AND EXISTS (
                SELECT FROM "stored_queue".pending_updates_v1(NULL) u, unnest(s.limits) freed
                WHERE freed.running IS NOT NULL AND "stored_queue".limit_matches_v1(freed, j.scope, j.kind, j.grouped)
                    AND "stored_queue".limit_matches_v1(freed, u.scope, u.kind, u.job_group <> '')
                    AND "stored_queue".limit_key_v1(freed.per, u.scope, u.kind, u.job_group)
                        = "stored_queue".limit_key_v1(freed.per, j.scope, j.kind, j.job_group)
            );
            IF FOUND THEN
                RETURN true;
            END IF;
        END LOOP;
    END LOOP;
    RETURN false;
END $$;
CREATE FUNCTION stored_queue.is_blocked_v1(p_scope bytea, p_kind bytea, p_now bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    l "stored_queue".job_limit;
    u "stored_queue".usage_v1;
    v_waste bigint;
    v_epoch bigint;
BEGIN
    FOR l IN SELECT * FROM "stored_queue".lease_limits_v1() LOOP
        CONTINUE WHEN "stored_queue".level_of_v1(l.per, l.scope) > 0 OR NOT "stored_queue".limit_matches_v1(l, NULL, p_kind, false);
        v_waste := "stored_queue".count_waste_v1();
        u := "stored_queue".key_usage_v1(l, "stored_queue".limit_key_v1(l.per, NULL, p_kind, ''), p_now);
        IF u.running >= l.running OR u.full_until IS NOT NULL THEN
            RETURN NOT "stored_queue".needs_list_v1(v_waste);  -- only the scheduler can start a list
        END IF;
    END LOOP;
    v_epoch := "stored_queue".lane_epoch_v1();
    RETURN coalesce(
        (
            SELECT false FROM "stored_queue".scope_head_v2 WHERE closed_until IS NULL AND epoch = v_epoch AND kind = p_kind
                AND scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex'))
            ORDER BY scope DESC, place DESC LIMIT 1
        ),
        -- Anything that update_lanes_v1 would apply may open a lane.
        (SELECT false FROM "stored_queue".pending_updates_v1(NULL) LIMIT 1),
        (
            SELECT false FROM "stored_queue".lane_v2 WHERE epoch = v_epoch AND closed_until <= p_now
            ORDER BY closed_until DESC LIMIT 1
        ),
        (
            SELECT false FROM "stored_queue".scope_head_v2 WHERE epoch = v_epoch AND closed_until <= p_now
            ORDER BY closed_until DESC LIMIT 1
        ),
        (SELECT false FROM "stored_queue".reserved_slot WHERE ends_at <= p_now LIMIT 1),
        true
    );
END $$;
CREATE FUNCTION stored_queue.is_control_v1(p_kind bytea) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN (p_kind = ANY ('{"\\x74656c68612e7363686564756c65","\\x74656c68612e7369676e616c","\\x74656c68612e77616b65"}'::bytea[]));
CREATE FUNCTION stored_queue.is_due_v1(p_not_before bigint, p_expires_at bigint, p_moved_at bigint, p_now bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN (((p_not_before > p_now) OR (p_expires_at <= GREATEST(p_now, p_moved_at))) IS NOT TRUE);
CREATE TABLE stored_queue.job (
    version bigint NOT NULL,
    moved_at bigint NOT NULL,
    payload_bytes bigint NOT NULL,
    not_before bigint,
    expires_at bigint,
    deadline bigint,
    stamp_ttl bigint,
    stamp_floor bigint,
    claim bigint,
    state smallint NOT NULL,
    archived boolean NOT NULL,
    ready boolean NOT NULL,
    requeued boolean NOT NULL,
    grouped boolean NOT NULL,
    id bytea NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    place bytea NOT NULL,
    stamp_worker bytea,
    record bytea NOT NULL
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_index_cleanup='on', vacuum_truncate='false');
ALTER TABLE ONLY stored_queue.job ALTER COLUMN record SET COMPRESSION lz4;
CREATE FUNCTION stored_queue.is_eligible_v1(s stored_queue.search_v1, j stored_queue.job) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN "stored_queue".is_due_v1(j.not_before, j.expires_at, j.moved_at, s.now)
        AND j.place <> ALL (s.skipped_places) AND NOT "stored_queue".is_paused_v1(j.scope, j.kind)
        AND NOT EXISTS (
            SELECT FROM unnest(s.limits) l, "stored_queue".limit_key_v1(l.per, j.scope, j.kind, j.job_group) key,
                "stored_queue".key_usage_v1(l, key, s.now) u
            WHERE "stored_queue".limit_matches_v1(l, j.scope, j.kind, j.grouped)
                AND (u.running >= l.running OR u.full_until IS NOT NULL OR u.holder <> j.place
                    OR "stored_queue".is_skipped_v1(s, l.name, key, j.kind))
        );
END $$;
CREATE TABLE stored_queue.lane_update (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    place bytea
)
WITH (autovacuum_vacuum_scale_factor='0', vacuum_truncate='false', autovacuum_vacuum_threshold='50');
ALTER TABLE ONLY stored_queue.lane_update REPLICA IDENTITY FULL;
CREATE FUNCTION stored_queue.is_lane_full_v1(p_lane stored_queue.lane_update, p_now bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_key CONSTANT bytea := p_lane.scope || p_lane.job_group;
    l "stored_queue".job_limit;
    u "stored_queue".usage_v1;
    v_may_have_holder boolean := false;
    v_room bigint;
    v_place bytea;
BEGIN
    IF p_lane.job_group = '' THEN
        RETURN false;
    END IF;
    FOR l IN
        SELECT * FROM "stored_queue".lease_limits_v1() spec
        WHERE "stored_queue".limit_matches_v1(spec, p_lane.scope, p_lane.kind, true)
    LOOP
        v_may_have_holder := v_may_have_holder OR l.ordered;
        CONTINUE WHEN l.per <> 'group';
        u := "stored_queue".key_usage_v1(l, v_key, p_now);
        IF u.running >= l.running OR u.full_until IS NOT NULL THEN
            RETURN true;
        END IF;
    END LOOP;
    IF v_may_have_holder THEN  -- which goes first, wherever it is in the lane
        IF EXISTS (SELECT FROM "stored_queue".job WHERE requeued AND scope || job_group = v_key) THEN
            RETURN false;
        END IF;
    END IF;
    SELECT min(cost_count - "stored_queue".spent_v1(name, key, p_now - cost_us)) INTO v_room
    FROM "stored_queue".lane_budgets_v1(p_lane.scope, p_lane.kind, p_lane.job_group) WHERE level = 2;
    IF v_room IS NULL THEN
        RETURN false;
    END IF;
    v_place := "stored_queue".lane_next_v1(p_lane, p_now);
    RETURN coalesce((SELECT cost FROM "stored_queue".job_cost WHERE id = substr(v_place, 10)), 1) > v_room;
END $$;
CREATE FUNCTION stored_queue.is_listed_v1(p_kind bytea, p_kinds bytea[], p_prefixes bytea[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((((p_kinds)[width_bucket(p_kind, p_kinds)] = p_kind) OR (POSITION(((p_prefixes)[width_bucket(p_kind, p_prefixes)]) IN (p_kind)) = 1)) IS TRUE);
CREATE FUNCTION stored_queue.is_oversized_v1(p_place bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM "stored_queue".candidate_at_v1(p_place)
        WHERE CASE WHEN cost > 1 THEN cost > "stored_queue".max_cost_v1(scope, kind, job_group) END
    );
END $$;
CREATE FUNCTION stored_queue.is_paused_v1(p_scope bytea, p_kind bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN EXISTS (SELECT FROM "stored_queue".pause WHERE scope IN ('', p_scope) AND kind IN ('', p_kind));
END $$;
CREATE FUNCTION stored_queue.is_skipped_v1(s stored_queue.search_v1, p_name bytea, p_key bytea, p_kind bytea) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((cardinality((s).skipped_keys) > 0) AND ((s).skipped_keys && ARRAY[(sha256(p_name) || p_key), ((sha256(p_name) || p_key) || sha256(p_kind))]));
CREATE FUNCTION stored_queue.is_sweep_due_v1(p_jobs integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_is_due boolean := false;
BEGIN
    IF NOT has_sequence_privilege('"stored_queue".sweep_counter'::regclass, 'USAGE') THEN  -- nothing else in a lease needs it
        RETURN random() * 64 < p_jobs;
    END IF;
    FOR i IN 1..p_jobs LOOP
        IF nextval('"stored_queue".sweep_counter') % 64 = 0 THEN
            v_is_due := true;
        END IF;
    END LOOP;
    RETURN v_is_due;
END $$;
CREATE FUNCTION stored_queue.is_wanted_v1(p_kind bytea, p_kinds bytea[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN width_bucket(p_kind, p_kinds) % 2 = 1
        AND NOT EXISTS (SELECT FROM "stored_queue".pause WHERE scope = '' AND kind = p_kind);
END $$;
CREATE FUNCTION stored_queue.job_blocks_v1(p_place bytea, p_names_scope boolean, p_now bigint, p_max_rows integer) RETURNS TABLE(limit_name bytea, limit_level integer, reason text, until bigint, other bytea)
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    x "stored_queue".candidate_v1;
    v_limits "stored_queue".job_limit[];
    l "stored_queue".job_limit;
    u "stored_queue".usage_v1;
    b "stored_queue".budget_v1;
    v_key bytea;
    v_is_holder boolean := false;
    v_need bigint;
    v_kept record;
    v_expires_at bigint;
BEGIN
    SELECT * INTO x FROM "stored_queue".candidate_at_v1(p_place);
    v_limits := ARRAY(SELECT spec FROM "stored_queue".lease_limits_v1() spec ORDER BY name);
    FOREACH l IN ARRAY v_limits LOOP
        CONTINUE WHEN v_is_holder OR NOT (l.ordered AND x.requeued)
            OR NOT "stored_queue".limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        u := "stored_queue".key_usage_v1(l, "stored_queue".limit_key_v1(l.per, x.scope, x.kind, x.job_group), p_now);
        v_is_holder := u.holder = x.place;
    END LOOP;
    FOREACH l IN ARRAY v_limits LOOP
        CONTINUE WHEN NOT "stored_queue".limit_matches_v1(l, x.scope, x.kind, x.job_group <> '');
        limit_name := l.name;
        limit_level := "stored_queue".level_of_v1(l.per, l.scope);
        v_key := "stored_queue".limit_key_v1(l.per, x.scope, x.kind, x.job_group);
        u := "stored_queue".key_usage_v1(l, v_key, p_now);
        IF u.running >= l.running THEN
            RETURN QUERY VALUES (l.name, limit_level, 'running', NULL::bigint, NULL::bytea);
        END IF;
        IF u.full_until IS NOT NULL AND l.rate_count IS NOT NULL THEN
            RETURN QUERY SELECT l.name, limit_level, 'rate', full_until, NULL::bytea
            FROM "stored_queue".rate_usage_v1("stored_queue".limit_of_key_v1(l, v_key), v_key, p_now) WHERE full_until IS NOT NULL;
        END IF;
        IF u.holder <> x.place THEN
            RETURN QUERY VALUES (l.name, limit_level, 'ordered', NULL::bigint, u.holder);
        END IF;
        SELECT * INTO b FROM "stored_queue".lane_budgets_v1(x.scope, x.kind, x.job_group) WHERE name = l.name;
        IF x.cost > b.cost_count THEN
            RETURN QUERY VALUES (l.name, limit_level, 'oversized', NULL::bigint, NULL::bytea);
        ELSIF FOUND THEN
            b.used := "stored_queue".spent_v1(b.name, b.key, p_now - b.cost_us);
            other := NULL;
            v_need := x.cost;
            v_expires_at := x.expires_at;
            FOR v_kept IN
                SELECT (h).place, (h).expires_at, "stored_queue".kept_cost_v1(h, v_limits, p_now) AS cost
                FROM unnest(CASE WHEN v_is_holder IS NOT TRUE THEN
                    "stored_queue".kept_places_v1(b, x, p_names_scope, p_now, NULL)
                END) head, LATERAL (SELECT h FROM "stored_queue".candidate_at_v1(head) h OFFSET 0) job (h)
            LOOP
                IF v_kept.cost BETWEEN 1 AND b.cost_count - (v_need - x.cost) THEN
                    other := coalesce(other, v_kept.place);
                    v_need := v_need + v_kept.cost;
                END IF;
                v_expires_at := least(v_expires_at, v_kept.expires_at);
            END LOOP;
            IF b.used + v_need > b.cost_count THEN
                reason := 'cost';
                -- A fair lease needs at most the whole budget.
                until := CASE WHEN v_need <= b.cost_count OR (p_max_rows IS NOT NULL AND b.used > 0)
                    THEN "stored_queue".fits_at_v1(b, least(v_need, b.cost_count), p_now, p_max_rows) END;
                IF p_max_rows IS NOT NULL THEN  -- once one of these jobs expires, another may fit
                    until := least(until, v_expires_at);
                END IF;
                RETURN NEXT;
            END IF;
        END IF;
        IF u.full_until IS NOT NULL THEN
            RETURN QUERY SELECT l.name, limit_level, 'cooldown', cooldown_until, NULL::bytea FROM "stored_queue".key_setting
            WHERE name = l.name AND key = v_key AND (cooldown_until > p_now) IS TRUE;
        END IF;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.job_outlook_v1(p_place bytea, p_scope bytea, p_kinds bytea[], p_now bigint, p_names_scope boolean, p_is_waiter boolean) RETURNS stored_queue.outlook_v1
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_max_rows CONSTANT integer := CASE WHEN p_is_waiter THEN 256 ELSE 1 END;
    o "stored_queue".outlook_v1;
    v_blocks record;
    v_since bigint;
BEGIN
    FOR v_is_holder IN 0..1 LOOP
        SELECT greatest("stored_queue".created_at_v1(place), not_before) INTO v_since FROM "stored_queue".job
        WHERE id = substr(p_place, 10) AND CASE WHEN ready OR not_before IS NOT NULL THEN
            "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) AND scope = coalesce(p_scope, scope)
            AND width_bucket(kind, p_kinds) % 2 = 1 AND NOT "stored_queue".is_paused_v1(scope, kind)
        END;
        EXIT WHEN NOT FOUND;
        SELECT count(*) AS blocks, count(until) AS timed, max(until) AS until,
            min(limit_level) FILTER (WHERE reason NOT IN ('cost', 'oversized')) AS blocked_level,
            max(limit_level) FILTER (WHERE reason = 'cost') AS refused_level,
            count(*) FILTER (WHERE reason <> 'cost') = 0 AS is_in_line,
            (array_agg(other ORDER BY limit_level) FILTER (WHERE reason = 'ordered'))[1] AS holder
        INTO v_blocks FROM "stored_queue".job_blocks_v1(p_place, p_names_scope, p_now, v_max_rows);
        o.ready_since := CASE WHEN v_blocks.blocks = 0 THEN v_since END;
        o.opens_at := CASE WHEN v_blocks.timed = v_blocks.blocks THEN v_blocks.until END;
        o.blocked_level := coalesce(o.blocked_level, v_blocks.blocked_level);
        IF v_blocks.is_in_line THEN
            o.place := p_place;
            o.refused_level := v_blocks.refused_level;
        END IF;
        p_place := v_blocks.holder;
        EXIT WHEN p_place IS NULL;
    END LOOP;
    RETURN o;
END $$;
CREATE FUNCTION stored_queue.keep_changes_v1(p_kept bigint, OUT after bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM FROM "stored_queue".feed FOR UPDATE;
    IF (SELECT changes_kept = 0 FROM "stored_queue".meta) <> (p_kept = 0) THEN
        PERFORM "stored_queue".restart_feed_v1(0);
    END IF;
    UPDATE "stored_queue".meta SET changes_kept = p_kept;
    UPDATE "stored_queue".feed SET oldest = greatest(oldest, newest - p_kept) RETURNING oldest INTO after;
END $$;
CREATE FUNCTION stored_queue.kept_arrivals_v1() RETURNS bigint
    LANGUAGE sql IMMUTABLE
    RETURN 50000;
CREATE FUNCTION stored_queue.kept_cost_v1(h stored_queue.candidate_v1, p_limits stored_queue.job_limit[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    l "stored_queue".job_limit;
BEGIN
    FOREACH l IN ARRAY p_limits LOOP
        CONTINUE WHEN NOT l.ordered OR NOT "stored_queue".limit_matches_v1(l, h.scope, h.kind, h.job_group <> '');
        IF ("stored_queue".key_usage_v1(l, "stored_queue".limit_key_v1(l.per, h.scope, h.kind, h.job_group), p_now)).holder
            <> h.place
        THEN
            RETURN 0;
        END IF;
    END LOOP;
    RETURN coalesce(h.cost, 0);
END $$;
CREATE FUNCTION stored_queue.kept_places_v1(b stored_queue.budget_v1, x stored_queue.candidate_v1, p_names_scope boolean, p_now bigint, p_oversized bytea[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_kind bytea := b.kind_bounds[cardinality(b.kind_bounds)];
    v_scope CONSTANT bytea := CASE WHEN b.level > 0 THEN x.scope END;
    v_group CONSTANT bytea := CASE WHEN b.level = 2 THEN x.job_group END;
    v_kinds bytea[] := '{}';
    v_places bytea[] := '{}';
BEGIN
    IF p_names_scope AND b.level = 0 THEN
        v_kinds := ARRAY[x.kind];
        v_places := ARRAY["stored_queue".first_waiting_v1(NULL, x.kind, NULL, x.scope, x.place, p_now, p_oversized)];
    END IF;
    WHILE b.per <> 'kind' LOOP  -- in descending order, as in ready_kinds_v1
        IF p_oversized IS NOT NULL THEN  -- see first_waiting_v1
            v_kind := "stored_queue".previous_lane_kind_v1(v_scope, v_group, v_kind);
        ELSIF b.level = 2 THEN
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE grouped AND state = 0 AND scope || job_group = b.key AND kind >= b.kind_bounds[1] AND kind < v_kind
            ORDER BY kind DESC, ready::integer DESC LIMIT 1;
        ELSIF b.level = 1 THEN
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE ready AND scope = x.scope AND kind >= b.kind_bounds[1] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        ELSE
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind >= b.kind_bounds[1] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        END IF;
        EXIT WHEN v_kind IS NULL OR v_kind < b.kind_bounds[1];
        CONTINUE WHEN v_kind = x.kind;
        CONTINUE WHEN width_bucket(v_kind, b.kind_bounds) % 2 = 0 OR "stored_queue".is_control_v1(v_kind);
        v_kinds := v_kinds || v_kind;
        v_places := v_places || "stored_queue".first_waiting_v1(v_scope, v_kind, v_group, NULL, x.place, p_now, p_oversized);
    END LOOP;
    IF p_oversized IS NULL THEN  -- a lease would first have marked these jobs as ready
        SELECT v_kinds || array_agg(kind), v_places || array_agg(place) INTO v_kinds, v_places
        FROM "stored_queue".unmarked_jobs_v1(v_scope, b.kind_bounds, p_now)
        WHERE place < x.place AND "stored_queue".limit_key_v1(b.per, scope, kind, job_group) = b.key
            AND (kind <> x.kind OR (p_names_scope AND scope <> x.scope)) AND NOT "stored_queue".is_control_v1(kind)
            AND NOT "stored_queue".is_oversized_v1(place);
    END IF;
    IF cardinality(array_remove(v_places, NULL)) < 2 THEN
        RETURN array_remove(v_places, NULL);
    END IF;
    RETURN ARRAY(
        SELECT (min(ARRAY[place]))[1] FROM unnest(v_kinds, v_places) heads (kind, place)
        WHERE place IS NOT NULL GROUP BY kind ORDER BY 1
    );
END $$;
CREATE FUNCTION stored_queue.key_high_v1(l stored_queue.job_limit, p_key bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT "stored_queue".key_low_v1(l, p_key) || CASE l.per WHEN 'group' THEN '' ELSE decode(repeat('ff', 33), 'hex') END
$$;
CREATE FUNCTION stored_queue.key_kinds_v1(l stored_queue.job_limit, p_key bytea) RETURNS bytea[]
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT CASE l.per WHEN 'kind' THEN ARRAY[p_key, p_key || decode('00', 'hex')] ELSE l.kind_bounds END
$$;
CREATE FUNCTION stored_queue.key_leases_v1(l stored_queue.job_limit, p_key bytea, p_first_number bigint) RETURNS TABLE(id bytea)
    LANGUAGE sql STABLE
    AS $$
    SELECT id FROM (
        (
            SELECT id, kind FROM "stored_queue".job WHERE p_first_number IS NULL AND state = 1
                AND scope || job_group BETWEEN "stored_queue".key_low_v1(l, p_key) AND "stored_queue".key_high_v1(l, p_key)
            ORDER BY scope || job_group
        ) UNION ALL (
            SELECT id, kind FROM "stored_queue".job WHERE p_first_number IS NOT NULL AND id = ANY (ARRAY(
                SELECT unnest(ids) FROM "stored_queue".lease_list
                WHERE name = l.name AND key = p_key AND number >= p_first_number
            )) AND (state = 1) IS TRUE  -- hidden from job_leased
        )
    ) leased
    WHERE width_bucket(kind, "stored_queue".key_kinds_v1(l, p_key)) % 2 = 1 AND NOT "stored_queue".is_control_v1(kind)
$$;
CREATE FUNCTION stored_queue.key_low_v1(l stored_queue.job_limit, p_key bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT CASE WHEN l.per IN ('group', 'scope') THEN p_key ELSE coalesce(l.scope, '') END
$$;
CREATE FUNCTION stored_queue.key_total_v1(p_name bytea, p_key bytea) RETURNS TABLE(location tid, counted_after bigint, total bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT ctid, counted_after, total FROM "stored_queue".limit_total
    WHERE name = p_name AND key BETWEEN p_key AND p_key ORDER BY key DESC LIMIT 1
$$;
CREATE FUNCTION stored_queue.key_usage_v1(l stored_queue.job_limit, p_key bytea, p_now bigint) RETURNS stored_queue.usage_v1
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_low bytea := "stored_queue".key_low_v1(l, p_key);
    v_high bytea := "stored_queue".key_high_v1(l, p_key);
    v_kinds bytea[] := "stored_queue".key_kinds_v1(l, p_key);
    v_first_number bigint;
    v_leased bigint;
    v_reserved bigint;
    v_running CONSTANT bigint := l.running;
    o "stored_queue".key_setting;
    u "stored_queue".usage_v1;
BEGIN
    SELECT * INTO o FROM "stored_queue".key_setting WHERE name = l.name AND key = p_key;
    IF FOUND THEN
        l := "stored_queue".overridden_v1(l, o);
    END IF;
    IF l.running IS NOT NULL THEN
        SELECT first_number, total, slots INTO v_first_number, v_leased, v_reserved FROM (
            SELECT count(*) AS slots FROM "stored_queue".reserved_slot
            WHERE scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                AND NOT "stored_queue".is_control_v1(kind)
                AND (ends_at > p_now) IS TRUE  -- hidden from the index on ends_at
        ) reserved LEFT JOIN "stored_queue".list_end_v1(l.name, p_key) ON true;
        IF v_first_number IS NULL THEN  -- the constant removes the list from the plan
            SELECT count(*) INTO v_leased
            FROM (SELECT FROM "stored_queue".key_leases_v1(l, p_key, NULL) LIMIT l.running) leased;
        ELSIF v_leased + v_reserved >= l.running THEN  -- a shorter list proves that there is room
            SELECT count(*) INTO v_leased
            FROM (SELECT FROM "stored_queue".key_leases_v1(l, p_key, v_first_number) LIMIT l.running) leased;
        END IF;
        u.running := least(v_leased + v_reserved - l.running, 0) + v_running;
    END IF;
    IF l.rate_count IS NOT NULL THEN
        SELECT * INTO u.starts, u.full_until FROM "stored_queue".rate_usage_v1(l, p_key, p_now);
    END IF;
    IF o.cooldown_until > p_now THEN
        u.full_until := greatest(u.full_until, o.cooldown_until);
    END IF;
    IF l.ordered AND l.per = 'group' THEN
        SELECT place INTO u.holder FROM "stored_queue".job
        WHERE requeued AND scope || job_group = p_key AND width_bucket(kind, v_kinds) % 2 = 1
            AND NOT "stored_queue".is_control_v1(kind)
        ORDER BY place LIMIT 1;
    ELSIF l.ordered THEN
        SELECT place INTO u.holder FROM "stored_queue".job
        WHERE requeued AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
            AND NOT "stored_queue".is_control_v1(kind)
        ORDER BY place LIMIT 1;
    END IF;
    RETURN u;
END $$;
CREATE FUNCTION stored_queue.lane_budgets_v1(p_scope bytea, p_kind bytea, p_group bytea) RETURNS SETOF stored_queue.budget_v1
    LANGUAGE sql STABLE
    AS $$
    SELECT b.name, "stored_queue".limit_key_v1(b.per, p_scope, p_kind, p_group), "stored_queue".level_of_v1(b.per, b.scope), b.per,
        b.kind_bounds, coalesce(o.cost_count, b.cost_count), coalesce(o.cost_us, b.cost_us), NULL::bigint
    FROM "stored_queue".limit_budget b LEFT JOIN LATERAL (
        SELECT cost_count, cost_us FROM "stored_queue".key_setting
        WHERE name = b.name AND key = "stored_queue".limit_key_v1(b.per, p_scope, p_kind, p_group) OFFSET 0
    ) o ON true
    WHERE (b.scope IS NULL OR b.scope = p_scope) AND width_bucket(p_kind, b.kind_bounds) % 2 = 1
        AND (p_group <> '' OR b.per <> 'group') AND NOT "stored_queue".is_control_v1(p_kind)
$$;
CREATE FUNCTION stored_queue.lane_epoch_v1() RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN coalesce((SELECT epoch FROM "stored_queue".lane_epoch ORDER BY number DESC LIMIT 1), 0);
END $$;
CREATE FUNCTION stored_queue.lane_front_v1(p_lane stored_queue.lane_update, p_now bigint) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_max_cost bigint := "stored_queue".max_cost_v1(p_lane.scope, p_lane.kind, p_lane.job_group);
BEGIN
    RETURN (
        SELECT place FROM "stored_queue".lane_jobs_v1(p_lane.scope, p_lane.kind, p_lane.job_group, p_lane.place, p_now)
        WHERE CASE WHEN is_due THEN NOT EXISTS (SELECT FROM "stored_queue".cost_above_v1(place, v_max_cost)) END LIMIT 1
    );
END $$;
CREATE FUNCTION stored_queue.lane_jobs_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint) RETURNS TABLE(place bytea, is_due boolean)
    LANGUAGE sql STABLE
    AS $$
    (
        SELECT place, "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) FROM "stored_queue".job
        WHERE p_group = '' AND ready AND scope = p_scope AND kind = p_kind AND NOT grouped AND place >= p_from
        ORDER BY place
    ) UNION ALL (
        SELECT place, "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) FROM "stored_queue".job
        WHERE p_group <> '' AND grouped AND state = 0 AND scope || job_group = p_scope || p_group AND kind = p_kind
            AND ready::integer = 1 AND place >= p_from  -- a plain `ready` would also allow the index job_ready
        ORDER BY place
    )
$$;
CREATE FUNCTION stored_queue.lane_kinds_v1(p_scope bytea, p_kinds bytea[]) RETURNS SETOF bytea
    LANGUAGE sql STABLE
    AS $$
    SELECT kind FROM unnest("stored_queue".ready_kinds_v1(p_scope, '')) kind, "stored_queue".meta
    WHERE width_bucket(kind, p_kinds) % 2 = 1 AND width_bucket(kind, limited_kinds) % 2 = 1
$$;
CREATE FUNCTION stored_queue.lane_next_v1(p_lane stored_queue.lane_update, p_now bigint) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_few CONSTANT integer := 64;
    v_has_all boolean := false;
    v_places bytea[];
    v_place bytea;
BEGIN
    IF p_lane.job_group <> '' THEN
        SELECT count(*) < v_few, array_agg(place) FILTER (WHERE is_due) INTO v_has_all, v_places FROM (
            SELECT place, not_before <= p_now AND "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) AS is_due
            FROM "stored_queue".job
            WHERE grouped AND state = 0 AND scope || job_group = p_lane.scope || p_lane.job_group
                AND kind = p_lane.kind AND ready::integer = 0
            ORDER BY place LIMIT v_few
        ) delayed;
    END IF;
    IF NOT v_has_all THEN
        SELECT array_agg(place) INTO v_places
        FROM "stored_queue".unmarked_jobs_v1(p_lane.scope, "stored_queue".only_kind_v1(p_lane.kind), p_now)
        WHERE job_group = p_lane.job_group;
    END IF;
    IF v_places IS NOT NULL THEN
        SELECT place INTO v_place FROM (SELECT place FROM unnest(v_places) place ORDER BY place OFFSET 0) due
        WHERE NOT "stored_queue".is_oversized_v1(place) LIMIT 1;
    END IF;
    RETURN least(v_place, "stored_queue".lane_front_v1(p_lane, p_now));
END $$;
CREATE FUNCTION stored_queue.lane_outlook_v1(p_lane stored_queue.lane_update, p_now bigint, p_names_scope boolean) RETURNS stored_queue.outlook_v1
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN "stored_queue".job_outlook_v1(
        "stored_queue".lane_next_v1(p_lane, p_now), p_lane.scope, "stored_queue".only_kind_v1(p_lane.kind), p_now, p_names_scope,
        false
    );
END $$;
CREATE FUNCTION stored_queue.lane_prefix_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint) RETURNS SETOF bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_max_cost bigint := "stored_queue".max_cost_v1(p_scope, p_kind, p_group);
    v_room bigint := v_max_cost;
    v_most bigint;
    v_job record;
BEGIN
    SELECT min(least(own.running, own.rate_count)) INTO v_most FROM "stored_queue".job_limit l,
        "stored_queue".limit_of_key_v1(l, "stored_queue".limit_key_v1(l.per, p_scope, p_kind, p_group)) own
    WHERE "stored_queue".limit_matches_v1(l, p_scope, p_kind, p_group <> '');
    IF v_max_cost IS NULL THEN
        RETURN QUERY
        SELECT place FROM "stored_queue".lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now) WHERE is_due LIMIT v_most;
        RETURN;
    END IF;
    FOR v_job IN
        SELECT place, coalesce((SELECT cost FROM "stored_queue".job_cost WHERE id = substr(place, 10)), 1) AS cost
        FROM "stored_queue".lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now) WHERE is_due
    LOOP
        CONTINUE WHEN v_job.cost > v_max_cost;
        RETURN NEXT v_job.place;
        v_room := v_room - v_job.cost;
        v_most := v_most - 1;
        EXIT WHEN v_room < 0 OR v_most < 0;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.lease_limits_v1() RETURNS SETOF stored_queue.job_limit
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM "stored_queue".job_limit l
    WHERE coalesce(running, rate_count) IS NOT NULL OR (SELECT true FROM "stored_queue".limit_budget WHERE name = l.name)
$$;
CREATE FUNCTION stored_queue.level_of_v1(p_per text, p_scope bytea) RETURNS integer
    LANGUAGE sql IMMUTABLE
    RETURN CASE p_per WHEN 'group'::text THEN 2 WHEN 'scope'::text THEN 1 ELSE num_nonnulls(p_scope) END;
CREATE FUNCTION stored_queue.limit_key_v1(p_per text, p_scope bytea, p_kind bytea, p_group bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN CASE p_per WHEN 'group'::text THEN (p_scope || p_group) WHEN 'scope'::text THEN p_scope WHEN 'kind'::text THEN p_kind ELSE '\x'::bytea END;
CREATE FUNCTION stored_queue.limit_matches_v1(l stored_queue.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT "stored_queue".backlog_matches_v1(l, p_scope, p_kind, p_grouped) AND NOT "stored_queue".is_control_v1(p_kind)
$$;
CREATE FUNCTION stored_queue.limit_of_key_v1(l stored_queue.job_limit, p_key bytea) RETURNS stored_queue.job_limit
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN coalesce(
        (SELECT "stored_queue".overridden_v1(l, o) FROM "stored_queue".key_setting o WHERE name = l.name AND key = p_key), l
    );
END $$;
CREATE FUNCTION stored_queue.limited_from_v1(p_scope bytea, p_limited bytea[], p_free bytea[], p_bound stored_queue.scan_bound_v2, p_n bigint, p_now bigint, p_has_pauses boolean) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_free bytea[];
    v_kind bytea;
    v_place bytea;
    v_from bytea;
BEGIN
    FOREACH v_kind IN ARRAY p_limited LOOP
        v_place := ("stored_queue".front_v1(p_scope, ARRAY[v_kind], p_bound, '', 1, p_now, p_has_pauses))[1];
        CONTINUE WHEN v_place IS NULL;
        v_free := coalesce(v_free, "stored_queue".front_v1(p_scope, p_free, p_bound, '', p_n, p_now, p_has_pauses));
        IF v_free[p_n] < v_place THEN
            v_from := least(v_from, v_place);
        ELSIF cardinality(v_free) = 0 OR NOT "stored_queue".is_blocked_v1(p_scope, v_kind, p_now) THEN
            RETURN '';
        END IF;
    END LOOP;
    RETURN v_from;
END $$;
CREATE FUNCTION stored_queue.list_bands_v1(p_scope bytea, p_state smallint, OUT band_scope bytea, OUT priority bytea) RETURNS SETOF record
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    v_state smallint := p_state;
    v_place bytea := '';
BEGIN
    band_scope := coalesce(p_scope, '');
    LOOP
        SELECT scope, state, place INTO band_scope, v_state, v_place FROM "stored_queue".job
        WHERE (archived, scope, state, place) > (false, band_scope, v_state, v_place) AND archived <= false
        ORDER BY archived, scope, state, place LIMIT 1;
        EXIT WHEN NOT FOUND OR band_scope <> p_scope;
        IF v_state = p_state THEN
            priority := substr(v_place, 1, 1);
            v_place := priority || decode('ff', 'hex');  -- above every created_at
            RETURN NEXT;
        ELSE
            v_state := CASE WHEN v_state < p_state THEN p_state ELSE 5 END;  -- 5 is above every state
            v_place := '';
        END IF;
    END LOOP;
END $$;
CREATE TABLE stored_queue.lease_list (
    name bytea NOT NULL,
    key bytea NOT NULL,
    number bigint NOT NULL,
    first_number bigint NOT NULL,
    total bigint NOT NULL,
    started_at bigint NOT NULL,
    ids bytea[] NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE FUNCTION stored_queue.list_end_v1(p_name bytea, p_key bytea) RETURNS SETOF stored_queue.lease_list
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM "stored_queue".lease_list WHERE name = p_name AND key = p_key ORDER BY number DESC LIMIT 1
$$;
CREATE FUNCTION stored_queue.list_finished_v1(p_scope bytea, p_state smallint, p_archived boolean, p_since bigint, p_before_at bigint, p_before_id bytea, p_limit bigint) RETURNS SETOF stored_queue.job
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    IF p_scope IS NULL THEN
        RETURN QUERY SELECT * FROM "stored_queue".job
        WHERE state >= 2 AND archived = p_archived AND state = p_state
            AND moved_at >= p_since AND (moved_at, id) < (p_before_at, p_before_id)
        ORDER BY moved_at DESC, id DESC LIMIT p_limit;
    ELSE
        RETURN QUERY SELECT * FROM "stored_queue".job
        WHERE state NOT IN (0, 1) AND scope = p_scope AND archived = p_archived AND state = p_state
            AND moved_at >= p_since AND (moved_at, id) < (p_before_at, p_before_id)
        ORDER BY moved_at DESC, id DESC LIMIT p_limit;
    END IF;
END $$;
CREATE FUNCTION stored_queue.list_jobs_v1(p_archived boolean, p_scope bytea, p_states smallint[], p_kinds bytea[], p_group bytea, v_scope bytea, v_state smallint, v_place bytea, v_wanted bigint) RETURNS SETOF stored_queue.job
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    v_listed smallint;
    v_found bigint;
BEGIN
    IF v_scope < p_scope THEN
        SELECT p_scope, 0, '' INTO v_scope, v_state, v_place;
    END IF;
    WHILE v_scope = coalesce(p_scope, v_scope) LOOP
        FOREACH v_listed IN ARRAY p_states LOOP
            CONTINUE WHEN v_listed < v_state;
            RETURN QUERY SELECT * FROM "stored_queue".job
            WHERE archived = p_archived AND scope = v_scope AND state = v_listed
                AND place > CASE WHEN v_listed = v_state THEN v_place ELSE '' END
                AND width_bucket(kind, p_kinds) % 2 = 1 AND job_group = coalesce(p_group, job_group)
            ORDER BY place LIMIT v_wanted;
            GET DIAGNOSTICS v_found = ROW_COUNT;
            v_wanted := v_wanted - v_found;
        END LOOP;
        EXIT WHEN v_wanted = 0 OR p_scope IS NOT NULL;
        SELECT scope, 0, '' INTO v_scope, v_state, v_place FROM "stored_queue".job
        WHERE (archived, scope) > (p_archived, v_scope) AND archived <= p_archived ORDER BY archived, scope LIMIT 1;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.list_lease_v1(l stored_queue.job_limit, p_key bytea, p_id bytea) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_max_rows CONSTANT integer := 256;
    v_end "stored_queue".lease_list;
BEGIN
    INSERT INTO "stored_queue".lease_list
    SELECT name, key, number + 1, first_number, total + 1, started_at, ARRAY[p_id]
    FROM "stored_queue".list_end_v1(l.name, p_key) RETURNING * INTO v_end;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    -- While a list is shorter than the limit, key_usage_v1 need not read its jobs.
    l := "stored_queue".limit_of_key_v1(l, p_key);
    IF v_end.total > l.running OR v_end.number - v_end.first_number >= least(l.running / 2, v_max_rows) THEN
        PERFORM "stored_queue".rewrite_list_v1(l, p_key);
    END IF;
END $$;
CREATE FUNCTION stored_queue.list_scopes_v1() RETURNS SETOF bytea
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    v_archived boolean := false;
    v_scope bytea := '';
BEGIN
    LOOP
        SELECT archived, scope INTO v_archived, v_scope FROM "stored_queue".job
        WHERE (archived, scope) > (v_archived, v_scope) ORDER BY archived, scope LIMIT 1;
        EXIT WHEN NOT FOUND;
        RETURN NEXT v_scope;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.list_unfinished_v1(p_scope bytea, p_state smallint, p_low bytea, p_high bytea, p_limit bigint) RETURNS SETOF stored_queue.job
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    RETURN QUERY
    WITH band AS (
        SELECT band_scope, priority FROM "stored_queue".list_bands_v1(p_scope, p_state), LATERAL (
            SELECT place FROM "stored_queue".job
            WHERE NOT archived AND scope = band_scope AND state = p_state
                AND place >= priority || p_low AND place < priority || p_high
            ORDER BY place DESC LIMIT 1
        ) newest
        ORDER BY substr(place, 2) DESC LIMIT p_limit
    )
    SELECT page.* FROM band, LATERAL (
        SELECT * FROM "stored_queue".job
        WHERE NOT archived AND scope = band_scope AND state = p_state
            AND place >= priority || p_low AND place < priority || p_high
        ORDER BY place DESC LIMIT p_limit
    ) page
    ORDER BY substr(page.place, 2) DESC LIMIT p_limit;
END $$;
CREATE FUNCTION stored_queue.load_v1(ids bytea[], scopes bytea[], are_unique boolean[], keys bytea[]) RETURNS TABLE(key_number bigint, job_id bytea, release_at bigint, generation_floor bigint, found_job stored_queue.job)
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN QUERY
    WITH wanted AS MATERIALIZED (
        SELECT NULL::bigint AS number, id FROM unnest(ids) id
        UNION ALL
        SELECT w.number, (
            SELECT k.id FROM "stored_queue".job_key k WHERE (k.scope, k.is_unique, k.key) = (w.scope, w.is_unique, w.key)
        )
        FROM unnest(scopes, are_unique, keys) WITH ORDINALITY w (scope, is_unique, key, number)
    )
    SELECT w.number, w.id, (SELECT r.at FROM "stored_queue".pending_release r WHERE r.id = w.id),
        (SELECT m.generation_floor FROM "stored_queue".meta m), (SELECT j FROM "stored_queue".job j WHERE j.id = w.id)
    FROM wanted w;
END
$$;
CREATE FUNCTION stored_queue.lock_backlogs_v1(p_jobs stored_queue.lane_v1[]) RETURNS TABLE(spec stored_queue.job_limit, key bytea, pending bigint, fits boolean)
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    k record;
BEGIN
    INSERT INTO "stored_queue".backlog_lock
    SELECT DISTINCT hashtext(encode((b.l).name || b.key, 'hex')) & 65535 FROM "stored_queue".backlog_keys_v1(p_jobs) b
    ORDER BY 1 ON CONFLICT (bucket) DO UPDATE SET bucket = excluded.bucket WHERE false;  -- only locks the row
    FOR k IN SELECT * FROM "stored_queue".backlog_keys_v1(p_jobs) LOOP
        spec := "stored_queue".limit_of_key_v1(k.l, k.key);
        key := k.key;
        IF spec.per = 'group' THEN
            SELECT count(*) INTO pending FROM (
                SELECT kind FROM "stored_queue".job WHERE grouped AND state = 0 AND scope || job_group = key
                ORDER BY kind, ready::integer
            ) j WHERE width_bucket(kind, spec.kind_bounds) % 2 = 1;
        ELSE
            SELECT coalesce(sum(delta), 0) INTO pending FROM "stored_queue".count_delta
            WHERE state = 0 AND "stored_queue".limit_key_v1(spec.per, scope, kind, '') = key
                AND "stored_queue".backlog_matches_v1(spec, scope, kind, false);
        END IF;
        fits := pending + k.added <= spec.waiting;
        RETURN NEXT;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.lock_head_v1(p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint) RETURNS tid[]
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_rows tid[] := ARRAY(
        SELECT CASE WHEN p_n = 1 OR locked.payload_bytes <= p_max_bytes / p_n THEN locked.ctid END FROM (
            SELECT id, kind, place, ready FROM "stored_queue".job
            WHERE NOT archived AND scope = p_scope AND state = 0 AND place > p_after
            ORDER BY place LIMIT 2 * p_n + 256
        ) head, LATERAL (
            SELECT j.ctid, j.payload_bytes FROM "stored_queue".job j
            WHERE j.id = head.id AND CASE WHEN j.ready AND j.place = head.place THEN
                (j.not_before > p_now OR j.expires_at <= greatest(p_now, j.moved_at)) IS NOT TRUE
            END
            FOR NO KEY UPDATE SKIP LOCKED
        ) locked
        WHERE head.ready AND "stored_queue".is_listed_v1(head.kind, p_kinds, p_prefixes) LIMIT p_n
    );
BEGIN
    RETURN CASE WHEN cardinality(array_remove(v_rows, NULL)) = p_n THEN v_rows END;
END $$;
CREATE FUNCTION stored_queue.lock_jobs_v1(p_versions stored_queue.version_v1[]) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN cardinality(p_versions) = (
        SELECT count(*) FROM unnest(p_versions) v,
        LATERAL (SELECT FROM "stored_queue".job j WHERE j.id = v.id AND j.version = v.version FOR NO KEY UPDATE) locked
    );
END $$;
CREATE FUNCTION stored_queue.lock_plain_v1(p_scope bytea, p_kinds bytea[], p_after bytea, p_now bigint, p_skips_scopes boolean, p_room stored_queue.prefetch_v1, p_spans stored_queue.span_v1[]) RETURNS tid[]
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_rows tid[] := '{}';
    v_places bytea[];
    v_plain tid[];
    v_locked tid[];
    v_bytes bigint;
    v_job record;
BEGIN
    LOOP
        v_places := "stored_queue".candidates_v2(p_scope, p_kinds, p_after, p_room.jobs, p_now, p_skips_scopes, p_spans);
        -- Reads before it locks, because a lock on a job that it leaves would hide that job from other claims.
        v_plain := '{}';
        v_bytes := 0;
        FOR v_job IN
            SELECT c.place, j.* FROM unnest(v_places) c (place), LATERAL (
                SELECT ctid, payload_bytes,
                    stamp_floor >= p_room.min_mark AND width_bucket(kind, p_room.kind_bounds) % 2 = 1 AS is_plain
                FROM "stored_queue".job WHERE id = substr(c.place, 10) AND CASE WHEN ready THEN true END OFFSET 0
            ) j
        LOOP
            v_bytes := v_bytes + v_job.payload_bytes;
            EXIT WHEN v_job.is_plain IS NOT TRUE OR v_bytes > p_room.bytes;
            v_plain := array_append(v_plain, v_job.ctid);
            p_after := v_job.place;
        END LOOP;
        SELECT coalesce(array_agg(ctid), '{}'), coalesce(sum(payload_bytes), 0) INTO v_locked, v_bytes FROM (
            SELECT ctid, payload_bytes FROM "stored_queue".job
            WHERE ctid = ANY (v_plain)
                AND CASE WHEN ready AND stamp_floor IS NOT NULL THEN coalesce(not_before <= p_now, true) END
            FOR NO KEY UPDATE SKIP LOCKED
        ) locked;
        v_rows := v_rows || v_locked;
        EXIT WHEN cardinality(v_locked) = cardinality(v_plain);  -- otherwise another claim has taken some
        p_room.jobs := p_room.jobs - cardinality(v_locked);
        p_room.bytes := p_room.bytes - v_bytes;
    END LOOP;
    RETURN v_rows;
END $$;
CREATE FUNCTION stored_queue.lock_ready_v1(p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint, p_skips_scopes boolean) RETURNS tid[]
    LANGUAGE sql
    AS $_$
    SELECT "stored_queue".lock_ready_v2($1, $2, $3, $4, $5, $6, $7, NULL)
$_$;
CREATE FUNCTION stored_queue.lock_ready_v2(p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint, p_skips_scopes boolean, p_spans stored_queue.span_v1[]) RETURNS tid[]
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_rows tid[] := '{}';
    v_wanted bigint := p_n + 2;
    v_start CONSTANT bytea := p_after;
    v_places bytea[];
    v_seen bytea[] := '{}';
    v_seen_before bytea[] := '{}';
    v_job record;
BEGIN
    LOOP
        v_places := "stored_queue".candidates_v2(p_scope, p_kinds, p_after, v_wanted, p_now, p_skips_scopes, p_spans);
        FOR v_job IN
            SELECT locked.* FROM unnest(v_places) c (place), LATERAL (
                SELECT j.ctid, j.payload_bytes FROM "stored_queue".job j
                -- CASE hides the conditions from the planner, which leaves it only the primary key.
                WHERE j.id = substr(c.place, 10) AND CASE WHEN j.ready AND j.place = c.place THEN
                    coalesce(j.not_before <= p_now, true) AND coalesce(j.expires_at > greatest(p_now, j.moved_at), true)
                END
                FOR NO KEY UPDATE SKIP LOCKED
            ) locked
            LIMIT p_n - cardinality(v_rows)
        LOOP
            p_max_bytes := p_max_bytes - v_job.payload_bytes;
            IF p_max_bytes < 0 AND cardinality(v_rows) > 0 THEN
                RETURN v_rows;
            END IF;
            v_rows := v_rows || v_job.ctid;
        END LOOP;
        EXIT WHEN cardinality(v_rows) = p_n;
        v_seen := v_seen || v_places;
        IF cardinality(v_places) = v_wanted THEN
            p_after := v_places[v_wanted];
            v_wanted := least(v_wanted * 2, p_n + 256);
        ELSE
            -- If others took every candidate, newer jobs may have arrived meanwhile. Look again until none has.
            EXIT WHEN cardinality(v_rows) > 0 OR v_seen <@ v_seen_before;
            v_seen_before := v_seen;
            v_seen := '{}';
            p_after := v_start;
        END IF;
    END LOOP;
    RETURN v_rows;
END $$;
CREATE FUNCTION stored_queue.lock_scheduler_v1() RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(tableoid::integer, 1818324581) FROM "stored_queue".meta;  -- "lane"
END $$;
CREATE FUNCTION stored_queue.lower_bound_v1(b stored_queue.scan_bound_v1) RETURNS stored_queue.scan_bound_v1
    LANGUAGE sql STABLE
    RETURN NULL::stored_queue.scan_bound_v1;
CREATE FUNCTION stored_queue.lower_bound_v2(b stored_queue.scan_bound_v2) RETURNS stored_queue.scan_bound_v2
    LANGUAGE plpgsql STABLE
    SET stats_fetch_consistency TO 'none'
    AS $$
DECLARE
    v_kept_from bigint;
    s "stored_queue".span_v1;
    v_near "stored_queue".span_v1;
    v_added "stored_queue".span_v1[];
    v_spans "stored_queue".span_v1[];
    v_not_before bigint;
BEGIN
    IF b.server_start IS DISTINCT FROM date_part('epoch', pg_postmaster_start_time())
        OR b.stats_reset IS DISTINCT FROM date_part('epoch', pg_stat_get_bgwriter_stat_reset_time())
    THEN
        RETURN NULL;
    END IF;
    IF b.pauses IS NOT NULL THEN
        IF b.pauses IS DISTINCT FROM "stored_queue".pauses_digest_v1() THEN
            RETURN NULL;
        END IF;
    END IF;
    SELECT greatest(max(xid), b.next_xid - 1) - "stored_queue".kept_arrivals_v1(), min(not_before),
        array_agg((
            kind, substr(place, 1, 25), coalesce(nullif(substr(place, 26), ''), decode('ffff', 'hex'))
        )::"stored_queue".span_v1) FILTER (
            WHERE place IS NOT NULL AND scope = coalesce(b.scope, scope) AND width_bucket(kind, b.kind_bounds) % 2 = 1
        )
    INTO v_kept_from, v_not_before, v_spans
    FROM (
        SELECT * FROM "stored_queue".arrival WHERE xid >= b.next_xid
        UNION ALL SELECT * FROM "stored_queue".arrival WHERE xid = ANY (b.running_xids)
    ) unseen;
    IF least(b.next_xid, b.running_xids[1]) < v_kept_from THEN
        IF b.next_xid < v_kept_from OR EXISTS (
            SELECT FROM unnest(b.running_xids) xid
            WHERE xid < v_kept_from AND pg_visible_in_snapshot(xid::text::xid8, pg_current_snapshot())
        ) THEN
            RETURN NULL;
        END IF;
    END IF;
    FOREACH s IN ARRAY coalesce(v_spans, '{}') LOOP
        -- Most arrivals lie within the same span as the previous one, or within another that the bound has.
        CONTINUE WHEN s.kind = v_near.kind AND s.low >= v_near.low AND s.high <= v_near.high;
        v_near := b.spans[width_bucket(s, b.spans)];
        CONTINUE WHEN s.kind = v_near.kind AND s.high <= v_near.high;
        v_near := s;
        v_added := array_append(v_added, s);
        b.after := least(b.after, substr(s.low, 1, 24));  -- a prefix sorts before the place
        IF s.kind <> ALL (b.kinds) THEN
            b.kinds := b.kinds || s.kind;
        END IF;
    END LOOP;
    IF v_added IS NOT NULL THEN
        b.spans := b.spans || v_added;
        IF cardinality(b.spans) > 1 THEN
            b.spans := "stored_queue".merge_spans_v1(b.spans);
        END IF;
    END IF;
    b.not_before := least(b.not_before, v_not_before);
    RETURN b;
END $$;
CREATE FUNCTION stored_queue.marked_jobs_v1(p_scope bytea, p_kind bytea, p_grouped boolean, p_now bigint) RETURNS TABLE(place bytea, job_group bytea)
    LANGUAGE sql STABLE
    AS $$
    SELECT place, job_group FROM "stored_queue".job
    WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = p_grouped
        AND "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now)
    ORDER BY place
$$;
CREATE FUNCTION stored_queue.max_cost_v1(p_scope bytea, p_kind bytea, p_group bytea) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN (SELECT min(cost_count) FROM "stored_queue".lane_budgets_v1(p_scope, p_kind, p_group));
END $$;
CREATE FUNCTION stored_queue.may_keep_v1(p_place bytea, p_oversized bytea[]) RETURNS boolean
    LANGUAGE sql STABLE
    RETURN CASE WHEN (p_oversized IS NULL) THEN (NOT stored_queue.is_oversized_v1(p_place)) ELSE (p_place <> ALL (p_oversized)) END;
CREATE FUNCTION stored_queue.merge_spans_v1(p_spans stored_queue.span_v1[]) RETURNS stored_queue.span_v1[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
    s "stored_queue".span_v1;
    v_last "stored_queue".span_v1;
    v_merged "stored_queue".span_v1[];
    v_bytes integer;
    v_gaps integer;
BEGIN
    FOREACH v_bytes IN ARRAY '{25,8,7,6,1}'::integer[] LOOP
        v_merged := '{}';
        v_last := NULL;
        v_gaps := 0;
        FOR s IN SELECT * FROM unnest(p_spans) ORDER BY kind, low LOOP
            CONTINUE WHEN s.kind = v_last.kind AND s.high <= v_last.high;
            IF s.kind = v_last.kind AND substr(s.low, 1, v_bytes) <= v_last.high THEN
                v_last.high := s.high;
                v_merged[cardinality(v_merged)] := v_last;
            ELSE
                v_gaps := v_gaps + (s.kind IS NOT DISTINCT FROM v_last.kind)::integer;
                v_last := s;
                v_merged := array_append(v_merged, s);
            END IF;
        END LOOP;
        EXIT WHEN v_gaps < "stored_queue".max_spans_v1();
        p_spans := v_merged;
    END LOOP;
    RETURN v_merged;
END $$;
CREATE FUNCTION stored_queue.move_lanes_v1(p_epoch bigint, p_max_rows bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_lanes CONSTANT tid[] := ARRAY(
        SELECT ctid FROM "stored_queue".lane_v2 WHERE epoch = p_epoch AND priority >= ''
        ORDER BY kind, place LIMIT p_max_rows + 1
    );
    v_heads CONSTANT tid[] := ARRAY(
        (SELECT ctid FROM "stored_queue".scope_head_v2 WHERE epoch = p_epoch AND closed_until IS NULL ORDER BY kind, place)
        UNION ALL (
            SELECT ctid FROM "stored_queue".scope_head_v2 WHERE epoch = p_epoch AND closed_until IS NOT NULL
            ORDER BY closed_until
        )
        LIMIT p_max_rows + 1
    );
BEGIN
    IF greatest(cardinality(v_lanes), cardinality(v_heads)) > p_max_rows THEN
        RETURN false;
    END IF;
    UPDATE "stored_queue".lane_v2 SET epoch = p_epoch + 1 WHERE ctid = ANY (v_lanes);
    UPDATE "stored_queue".scope_head_v2 SET epoch = p_epoch + 1 WHERE ctid = ANY (v_heads);
    RETURN true;
END $$;
CREATE FUNCTION stored_queue.narrow_spans_v1(p_scope bytea, p_spans stored_queue.span_v1[]) RETURNS stored_queue.span_v1[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    s "stored_queue".span_v1;
    v_spans "stored_queue".span_v1[] := '{}';
    v_job record;
    v_end bytea;
    v_splits_left integer := 32;
    v_skips_scopes boolean := p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
BEGIN
    FOREACH s IN ARRAY p_spans LOOP
        v_end := '';
        WHILE v_end < s.high LOOP
            IF v_skips_scopes THEN
                s.low := ("stored_queue".unpaused_candidates_v2(ARRAY[s.kind], v_end, 1, 0, ARRAY[s]))[1];
            END IF;
            SELECT * INTO v_job FROM "stored_queue".span_jobs_v1(p_scope, s.kind, s.low, s.high, v_end, 1, 0);
            EXIT WHEN NOT FOUND;
            IF v_job.requeued AND v_splits_left > 0 THEN  -- dead entries usually follow it
                v_splits_left := v_splits_left - 1;
                v_end := v_job.place;
            ELSE
                v_end := least(s.high, "stored_queue".priority_end_v1(v_job.place));
            END IF;
            v_spans := array_append(v_spans, (s.kind, v_job.place, v_end)::"stored_queue".span_v1);
            EXIT WHEN v_end < v_job.place;  -- a corrupt place
        END LOOP;
    END LOOP;
    RETURN v_spans;
END $$;
CREATE FUNCTION stored_queue.needs_lanes_v1() RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN EXISTS (SELECT FROM "stored_queue".job_limit WHERE ordered) OR EXISTS (SELECT FROM "stored_queue".limit_budget);
END $$;
CREATE FUNCTION stored_queue.needs_list_v1(p_waste_before bigint) RETURNS boolean
    LANGUAGE sql
    AS $$
    SELECT "stored_queue".count_waste_v1() - p_waste_before > 128
$$;
CREATE FUNCTION stored_queue.new_updates_v1(p_scope bytea) RETURNS TABLE(location tid, scope bytea, kind bytea, job_group bytea, place bytea)
    LANGUAGE sql STABLE
    AS $$
    SELECT u.* FROM (SELECT) always LEFT JOIN (
        SELECT * FROM "stored_queue".lane_watermark ORDER BY number DESC LIMIT 1
    ) w ON server_start = pg_postmaster_start_time(), LATERAL (
        SELECT xid, xid FROM unnest(running_xids) xid UNION ALL SELECT coalesce(next_xid, 0), 9223372036854775807
    ) unseen (low, high), LATERAL (
        (
            SELECT ctid, scope, kind, job_group, place FROM "stored_queue".lane_update_v2
            WHERE p_scope IS NULL AND xid BETWEEN low AND high ORDER BY xid
        ) UNION ALL (
            SELECT ctid, scope, kind, job_group, place FROM "stored_queue".lane_update_v2
            WHERE scope = p_scope AND job_group >= '' AND xid BETWEEN low AND high ORDER BY xid, kind
        )
    ) u
$$;
CREATE FUNCTION stored_queue.next_due_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    RETURN (
        SELECT min((
            SELECT not_before FROM "stored_queue".scheduled_jobs_v1(p_scope, wanted, p_now)
            WHERE not_before > p_now ORDER BY not_before LIMIT 1
        ))
        FROM "stored_queue".scheduled_kinds_v2(p_kinds, p_now) wanted
    );
END $$;
CREATE FUNCTION stored_queue.next_in_line_v1(p_scope bytea, p_kind bytea, p_now bigint, p_names_scope boolean) RETURNS stored_queue.outlook_v1
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_head_size CONSTANT integer := 32;
    v_kinds CONSTANT bytea[] := "stored_queue".only_kind_v1(p_kind);
    v_level CONSTANT integer := num_nonnulls(p_scope);
    v_place bytea;
    v_lane "stored_queue".lane_update;
    o "stored_queue".outlook_v1;
    v_next "stored_queue".outlook_v1;
BEGIN
    FOR v_place IN  -- it is usually among the first jobs, which saves listing the lanes
        SELECT unnest("stored_queue".candidates_v1(p_scope, ARRAY[p_kind], '', v_head_size, p_now))
        UNION ALL SELECT place FROM "stored_queue".unmarked_jobs_v1(p_scope, v_kinds, p_now) ORDER BY 1 LIMIT v_head_size
    LOOP
        EXIT WHEN "stored_queue".is_oversized_v1(v_place);
        o := "stored_queue".job_outlook_v1(v_place, p_scope, v_kinds, p_now, p_names_scope, false);
        EXIT WHEN o.refused_level > v_level;
        IF o.place = v_place OR o.blocked_level <= v_level THEN
            RETURN o;
        END IF;
    END LOOP;
    FOR v_lane IN
        SELECT * FROM (
            SELECT DISTINCT ON (scope, CASE WHEN v_level = 1 THEN job_group END) *
            FROM "stored_queue".open_lanes_v1(p_scope, p_kind, p_now, NULL)
            ORDER BY scope, CASE WHEN v_level = 1 THEN job_group END, place
        ) parts ORDER BY place
    LOOP
        EXIT WHEN v_lane.place >= v_next.place;
        CONTINUE WHEN v_level = 1 AND "stored_queue".is_lane_full_v1(v_lane, p_now);
        o := CASE v_level WHEN 0 THEN "stored_queue".next_in_line_v1(v_lane.scope, p_kind, p_now, p_names_scope)
            ELSE "stored_queue".lane_outlook_v1(v_lane, p_now, p_names_scope) END;
        IF coalesce(o.refused_level, 0) <= v_level AND o.place = least(o.place, v_next.place) THEN
            v_next := o;
        END IF;
        EXIT WHEN o.blocked_level <= v_level AND (v_level = 1 OR o.place IS NOT NULL);
    END LOOP;
    RETURN v_next;
END $$;
CREATE FUNCTION stored_queue.next_lane_place_v1(p_scope bytea, p_kind bytea, p_group bytea, p_after bytea) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
    v_place bytea;
BEGIN
    IF p_group IS NOT NULL THEN
        SELECT place INTO v_place FROM "stored_queue".lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group = p_group AND kind = p_kind AND place > p_after
        ORDER BY priority LIMIT 1;
    ELSIF p_scope IS NOT NULL THEN
        SELECT place INTO v_place FROM "stored_queue".lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group >= '' AND kind = p_kind AND place > p_after
        ORDER BY place LIMIT 1;
    ELSE
        SELECT place INTO v_place FROM "stored_queue".lane_v2
        WHERE epoch = v_epoch AND priority >= '' AND kind = p_kind AND place > p_after ORDER BY place LIMIT 1;
    END IF;
    RETURN v_place;
END $$;
CREATE FUNCTION stored_queue.next_opening_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    v_sample CONSTANT integer := 16;
    v_max_rows CONSTANT integer := 256;
    v_min_wait_us CONSTANT bigint := 50000;
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
    v_kind bytea;
    v_places bytea[];
    v_has_ready boolean;
    v_at bigint;
BEGIN
    SELECT min(closed_until) INTO v_at FROM (
        SELECT *, row_number() OVER (ORDER BY closed_until) AS n FROM (
            (
                SELECT scope, kind, closed_until FROM "stored_queue".lane_v2
                WHERE epoch = v_epoch AND closed_until > p_now AND closed_until < v_never
                ORDER BY closed_until LIMIT v_max_rows
            ) UNION ALL (
                SELECT scope, kind, closed_until FROM "stored_queue".scope_head_v2
                WHERE epoch = v_epoch AND closed_until > p_now AND closed_until < v_never
                ORDER BY closed_until LIMIT v_max_rows
            )
        ) closed
    ) soonest WHERE n = v_max_rows OR (scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1);
    FOR v_kind IN SELECT * FROM "stored_queue".lane_kinds_v1(p_scope, p_kinds) UNION ALL SELECT NULL LOOP
        v_places := CASE WHEN v_kind IS NULL THEN ARRAY(
            SELECT place FROM "stored_queue".unmarked_jobs_v1(p_scope, p_kinds, p_now) WHERE is_limited LIMIT v_sample
        ) ELSE ARRAY(
            SELECT "stored_queue".lane_front_v1(lane, p_now) FROM (
                SELECT lane FROM "stored_queue".open_lanes_v1(p_scope, v_kind, p_now, v_sample) lane
                ORDER BY place LIMIT v_sample
            ) first
        ) END;
        SELECT least(v_at, min(opens_at)), count(ready_since) > 0 INTO v_at, v_has_ready
        FROM unnest(v_places) place, "stored_queue".job_outlook_v1(place, p_scope, p_kinds, p_now, p_scope IS NOT NULL, true);
        -- A job outside the sample may fit whenever a cost leaves a window. So may one for which a fair lease, which
        -- keeps more room, has found none.
        IF cardinality(v_places) = v_sample OR (v_has_ready AND p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".turn))
        THEN
            v_at := least(v_at, (
                SELECT min(greatest("stored_queue".add_time_v1(at, b.cost_us), p_now + v_min_wait_us))
                FROM "stored_queue".limit_budget b, LATERAL (
                    SELECT at FROM "stored_queue".limit_spend WHERE name = b.name AND at > p_now - b.cost_us
                    ORDER BY at LIMIT 1
                ) oldest WHERE v_kind IS NULL OR width_bucket(v_kind, b.kind_bounds) % 2 = 1
            ));
        END IF;
    END LOOP;
    RETURN v_at;
END $$;
CREATE FUNCTION stored_queue.next_ready_scope_v1(p_from bytea, p_before bytea, p_kinds bytea[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $_$
BEGIN
    RETURN "stored_queue".next_ready_scope_v2($1, $2, $3, '');
END $_$;
CREATE FUNCTION stored_queue.next_ready_scope_v2(p_from bytea, p_before bytea, p_kinds bytea[], p_after bytea) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_sample CONSTANT integer := 1000;
    v_sample_after CONSTANT integer := 32;
    v_kind bytea := '';
    v_misses integer := 0;
    v_few record;
BEGIN
    LOOP
        SELECT scope, kind INTO p_from, v_kind FROM "stored_queue".job
        WHERE ready AND (scope, kind) > (p_from, v_kind) AND place > p_after ORDER BY scope, kind LIMIT 1;
        IF NOT FOUND OR p_from >= p_before OR v_kind = ANY (p_kinds) THEN
            RETURN p_from;
        END IF;
        v_misses := v_misses + 1;
        IF v_misses = v_sample_after THEN  -- the kinds are rare, so reading all their jobs may be quicker
            SELECT count(*) AS jobs, min(ARRAY[scope]) FILTER (WHERE scope >= p_from) AS first INTO v_few FROM (
                SELECT j.scope FROM unnest(p_kinds) k (kind), LATERAL (
                    SELECT scope FROM "stored_queue".job
                    WHERE ready AND state = 0 AND kind = k.kind AND place > p_after ORDER BY place
                ) j LIMIT v_sample
            ) sample;
            IF v_few.jobs < v_sample THEN
                RETURN v_few.first[1];
            END IF;
        END IF;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.next_start_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    v_sample CONSTANT integer := 32;
BEGIN
    RETURN (
        SELECT min(CASE
            WHEN s.number = v_sample THEN "stored_queue".add_time_v1(s.at, l.rate_us)
            WHEN l.per IN ('group', 'scope') AND substr(s.key, 1, 32) <> p_scope THEN NULL
            WHEN l.per = 'kind' AND width_bucket(s.key, p_kinds) % 2 = 0 THEN NULL
            ELSE ("stored_queue".rate_usage_v1(l, s.key, p_now)).full_until
        END)
        FROM "stored_queue".job_limit l, LATERAL (
            SELECT key, at, row_number() OVER () AS number FROM (
                SELECT key, at FROM "stored_queue".limit_start WHERE name = l.name AND at > p_now - l.rate_us
                ORDER BY at LIMIT v_sample
            ) oldest
        ) s
        WHERE l.rate_us IS NOT NULL AND (l.scope <> p_scope) IS NOT TRUE AND EXISTS (
            SELECT FROM unnest(p_kinds || l.kind_bounds) bound
            WHERE width_bucket(bound, p_kinds) % 2 = 1 AND width_bucket(bound, l.kind_bounds) % 2 = 1
        )
    );
END $$;
CREATE FUNCTION stored_queue.next_window_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_at bigint;
BEGIN
    IF "stored_queue".end_pauses_v1(p_now) THEN  -- the caller's snapshot still has them
        v_at := "stored_queue".next_due_v1(p_scope, p_kinds, p_now);
    END IF;
    RETURN least(
        v_at,
        (SELECT min(ends_at) FROM "stored_queue".reserved_slot WHERE ends_at > p_now),
        (
            SELECT min(until) FROM "stored_queue".pause_end WHERE until > p_now
                AND (scope = '' OR scope = coalesce(p_scope, scope))
                AND (kind = '' OR width_bucket(kind, p_kinds) % 2 = 1 OR EXISTS (SELECT FROM "stored_queue".limit_budget))
        ),
        CASE WHEN EXISTS (SELECT FROM "stored_queue".job_limit) THEN "stored_queue".next_start_v1(p_scope, p_kinds, p_now) END,
        CASE WHEN EXISTS (SELECT FROM "stored_queue".limit_budget) OR EXISTS (SELECT FROM "stored_queue".key_setting)
            THEN "stored_queue".next_opening_v1(p_scope, p_kinds, p_now) END
    );
END $$;
CREATE FUNCTION stored_queue.oldest_allowed_v1(p_scope bytea, p_kinds bytea[], p_now bigint, p_oldest bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_limited CONSTANT bytea[] := (SELECT limited_kinds FROM "stored_queue".meta);
    v_names_scope CONSTANT boolean := p_scope IS NOT NULL;
    v_kind bytea;
    v_open_kinds bytea[] := '{}';
    v_place bytea;
    v_jobs "stored_queue".lane_update[];
    v_heads "stored_queue".lane_update[] := '{}';  -- the first job of each open kind and priority
    v_head "stored_queue".lane_update;
    v_lanes "stored_queue".lane_update[];
    v_floor bigint;  -- the result for the open kinds without limits, and so a lower bound
    o "stored_queue".outlook_v1;
BEGIN
    FOR v_kind IN
        SELECT * FROM "stored_queue".lane_kinds_v1(p_scope, p_kinds)
        UNION SELECT kind FROM "stored_queue".unmarked_jobs_v1(p_scope, p_kinds, p_now)
        WHERE width_bucket(kind, v_limited) % 2 = 1
    LOOP
        CONTINUE WHEN "stored_queue".is_paused_v1(coalesce(p_scope, ''), v_kind);
        IF EXISTS (
            SELECT FROM "stored_queue".limit_budget
            WHERE "stored_queue".level_of_v1(per, scope) = 0 AND width_bucket(v_kind, kind_bounds) % 2 = 1
        ) THEN
            o := "stored_queue".next_in_line_v1(p_scope, v_kind, p_now, v_names_scope);
            CONTINUE WHEN o.ready_since IS NULL;
            p_oldest := least(p_oldest, o.ready_since);
        ELSE
            o := "stored_queue".job_outlook_v1(
                ("stored_queue".candidates_v1(p_scope, ARRAY[v_kind], '', 1, p_now))[1], p_scope,
                "stored_queue".only_kind_v1(v_kind), p_now, v_names_scope, false
            );
        END IF;
        IF o.blocked_level <= num_nonnulls(p_scope) THEN  -- at most the holder of an ordered key is free
            p_oldest := least(p_oldest, o.ready_since);
            CONTINUE;
        END IF;
        v_open_kinds := v_open_kinds || v_kind;
        v_jobs := '{}';
        v_place := '';
        LOOP
            SELECT scope, kind, job_group, place INTO v_head
            FROM "stored_queue".candidate_at_v1(("stored_queue".candidates_v1(p_scope, ARRAY[v_kind], v_place, 1, p_now))[1]);
            EXIT WHEN NOT FOUND;
            v_jobs := v_jobs || v_head;
            v_place := "stored_queue".place_at_v1(v_head.place, NULL);
        END LOOP;
        v_heads := v_heads || v_jobs;
        p_oldest := "stored_queue".oldest_among_v1(v_jobs || ARRAY(
            SELECT (scope, kind, job_group, place)::"stored_queue".lane_update FROM "stored_queue".candidate_at_v1((
                SELECT place FROM "stored_queue".scheduled_jobs_v1(p_scope, v_kind, p_now)
                WHERE not_before < least(p_oldest, p_now) ORDER BY not_before LIMIT 1
            ))
        ), false, p_now, v_names_scope, p_oldest);
    END LOOP;
    IF cardinality(v_open_kinds) = 0 THEN
        RETURN p_oldest;
    END IF;
    v_floor := "stored_queue".oldest_due_v1(p_scope, ARRAY(
        SELECT unnest("stored_queue".only_kind_v1(kind)) FROM unnest(v_open_kinds) kind ORDER BY 1
    ), p_now);
    IF p_oldest <= v_floor THEN
        RETURN p_oldest;
    END IF;
    FOR v_jobs IN  -- those that have become due since the last lease
        SELECT array_agg(
            (scope, kind, job_group, place)::"stored_queue".lane_update ORDER BY first, scope, job_group, not_before
        ) FROM (
            SELECT scope, kind, job_group, place, not_before,
                min(not_before) OVER (PARTITION BY scope, kind, job_group) AS first
            FROM "stored_queue".job WHERE NOT ready AND not_before <= least(p_oldest, p_now)
                AND scope = coalesce(p_scope, scope) AND (kind = ANY (v_open_kinds)) IS TRUE
                AND NOT "stored_queue".is_paused_v1(scope, kind)
        ) due GROUP BY kind
    LOOP
        p_oldest := "stored_queue".oldest_among_v1(v_jobs, false, p_now, v_names_scope, p_oldest);
    END LOOP;
    v_kind := NULL;
    FOREACH v_head IN ARRAY v_heads LOOP
        EXIT WHEN p_oldest <= v_floor;
        CONTINUE WHEN "stored_queue".created_at_v1(v_head.place) >= p_oldest;
        IF v_head.kind IS DISTINCT FROM v_kind THEN
            v_kind := v_head.kind;
            v_lanes := ARRAY(SELECT lane FROM "stored_queue".open_lanes_v1(p_scope, v_kind, p_now, NULL) lane);
        END IF;
        v_place := "stored_queue".place_at_v1(v_head.place, p_oldest);
        p_oldest := "stored_queue".oldest_among_v1(ARRAY(
            SELECT (scope, kind, job_group, first)::"stored_queue".lane_update FROM (
                SELECT l.*, CASE WHEN l.place >= v_head.place THEN l.place ELSE (
                    SELECT j.place FROM "stored_queue".lane_jobs_v1(l.scope, l.kind, l.job_group, v_head.place, p_now) j
                    WHERE j.place < v_place LIMIT 1
                ) END AS first FROM unnest(v_lanes) l OFFSET 0
            ) lanes WHERE first < v_place ORDER BY first
        ), true, p_now, v_names_scope, p_oldest);
    END LOOP;
    RETURN p_oldest;
END $$;
CREATE FUNCTION stored_queue.oldest_among_v1(p_jobs stored_queue.lane_update[], p_and_later boolean, p_now bigint, p_names_scope boolean, p_oldest bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_kinds CONSTANT bytea[] := "stored_queue".only_kind_v1(p_jobs[1].kind);
    v_has_order CONSTANT boolean := EXISTS (SELECT FROM "stored_queue".job_limit WHERE ordered);
    v_first "stored_queue".lane_update;
    v_job record;
    o "stored_queue".outlook_v1;
    v_levels integer[];
    v_closed_level integer;
    v_checked_scope bytea;
    v_closed_scope bytea;
    v_closed_lane bytea;
    -- The last job that a budget had no room for. A later one in its key must leave at least as much room for others,
    -- unless it holds an ordered key.
    v_refused "stored_queue".candidate_v1;
    v_refused_level integer;
BEGIN
    FOR v_first IN
        SELECT scope, kind, job_group, place FROM unnest(p_jobs) WITH ORDINALITY
        ORDER BY min(ordinality) OVER (PARTITION BY scope), ordinality
    LOOP
        CONTINUE WHEN "stored_queue".created_at_v1(v_first.place) >= p_oldest;
        CONTINUE WHEN v_first.scope = v_closed_scope OR v_first.scope || v_first.job_group = v_closed_lane;
        IF "stored_queue".is_lane_full_v1((v_first.scope, v_first.kind, v_first.job_group, ''), p_now) THEN
            v_closed_lane := v_first.scope || v_first.job_group;
            CONTINUE;
        END IF;
        v_closed_level := NULL;
        FOR v_job IN
            SELECT due.place, j.* FROM (
                SELECT v_first.place WHERE NOT p_and_later
                UNION ALL
                SELECT place
                FROM "stored_queue".lane_jobs_v1(v_first.scope, v_first.kind, v_first.job_group, v_first.place, p_now)
                WHERE p_and_later AND is_due AND place < "stored_queue".place_at_v1(v_first.place, p_oldest)
            ) due, LATERAL (
                SELECT not_before, requeued, coalesce((SELECT cost FROM "stored_queue".job_cost WHERE id = job.id), 1) AS cost
                FROM "stored_queue".job WHERE id = substr(due.place, 10) OFFSET 0
            ) j
        LOOP
            EXIT WHEN "stored_queue".created_at_v1(v_job.place) >= p_oldest;
            CONTINUE WHEN v_job.not_before >= p_oldest;
            CONTINUE WHEN v_refused_level IS NOT NULL AND v_job.place > v_refused.place
                AND v_job.cost >= v_refused.cost
                AND (v_refused_level < 1 OR v_first.scope = v_refused.scope)
                AND (v_refused_level < 2 OR v_first.job_group = v_refused.job_group)
                AND NOT (v_has_order AND v_job.requeued);
            o := "stored_queue".job_outlook_v1(v_job.place, v_first.scope, v_kinds, p_now, p_names_scope, false);
            v_closed_level := o.blocked_level;
            v_levels := ARRAY(
                SELECT level FROM "stored_queue".lane_budgets_v1(v_first.scope, v_first.kind, v_first.job_group)
                WHERE o.place IS NOT NULL
            );
            IF 1 = ANY (v_levels) AND v_first.scope IS DISTINCT FROM v_checked_scope THEN
                v_checked_scope := v_first.scope;
                IF ("stored_queue".next_in_line_v1(v_first.scope, v_first.kind, p_now, p_names_scope)).refused_level = 1 THEN
                    v_closed_level := least(v_closed_level, 1);
                    EXIT;
                END IF;
            END IF;
            IF 2 = ANY (v_levels) AND o.blocked_level IS NULL AND (
                "stored_queue".lane_outlook_v1((v_first.scope, v_first.kind, v_first.job_group, ''), p_now, p_names_scope)
            ).refused_level = 2 THEN
                v_closed_level := 2;
            ELSIF o.ready_since IS NOT NULL THEN
                p_oldest := least(p_oldest, o.ready_since);
            ELSIF o.blocked_level IS NULL THEN
                SELECT * INTO v_refused FROM "stored_queue".candidate_at_v1(v_job.place);
                v_refused_level := coalesce(o.refused_level, (
                    SELECT min(level) FROM "stored_queue".lane_budgets_v1(v_first.scope, v_first.kind, v_first.job_group)
                    WHERE cost_count < v_job.cost
                ));
            END IF;
            EXIT WHEN v_closed_level IS NOT NULL;
        END LOOP;
        EXIT WHEN v_closed_level = 0;
        IF v_closed_level = 1 THEN
            v_closed_scope := v_first.scope;
        ELSIF v_closed_level = 2 THEN
            v_closed_lane := v_first.scope || v_first.job_group;
        END IF;
    END LOOP;
    RETURN p_oldest;
END $$;
CREATE FUNCTION stored_queue.oldest_due_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    -- Visiting each scope avoids scanning the backlog of a paused one.
    by_scope boolean := p_scope IS NOT NULL OR EXISTS (SELECT FROM "stored_queue".pause WHERE scope > '');
    last_place CONSTANT bytea := decode(repeat('ff', 25), 'hex');
    v_scope bytea := coalesce(p_scope, '');
    v_kind bytea := '';
    v_place bytea := '';
    v_grouped boolean := false;
    v_due bigint;
    oldest bigint;
BEGIN
    -- Among jobs without a due time, only the first of each kind and priority can be the oldest.
    LOOP
        IF by_scope THEN
            SELECT scope, kind, grouped, place INTO v_scope, v_kind, v_grouped, v_place FROM "stored_queue".job
            WHERE ready AND (scope, kind, grouped, place) > (v_scope, v_kind, v_grouped, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY scope, kind, grouped, place LIMIT 1;
        ELSE
            SELECT kind, place INTO v_kind, v_place FROM "stored_queue".job
            WHERE ready AND state = 0 AND (kind, place) > (v_kind, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY kind, place LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND OR v_scope <> p_scope;
        IF "stored_queue".is_wanted_v1(v_kind, p_kinds)
            AND NOT EXISTS (SELECT FROM "stored_queue".pause WHERE scope = v_scope AND kind IN ('', v_kind))
        THEN
            oldest := least(oldest, "stored_queue".created_at_v1(v_place));
            v_place := substr(v_place, 1, 1) || last_place;
        ELSE
            v_place := last_place;
        END IF;
    END LOOP;
    FOR v_kind IN SELECT * FROM "stored_queue".scheduled_kinds_v1(p_kinds) LOOP
        FOR v_due, v_place IN
            SELECT * FROM "stored_queue".scheduled_jobs_v1(p_scope, v_kind, p_now)
            WHERE not_before <= p_now ORDER BY not_before
        LOOP
            EXIT WHEN v_due >= oldest;
            oldest := least(oldest, greatest(v_due, "stored_queue".created_at_v1(v_place)));
        END LOOP;
    END LOOP;
    RETURN oldest;
END $$;
CREATE FUNCTION stored_queue.oldest_ready_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_limited bytea[] := (SELECT limited_kinds FROM "stored_queue".meta);
BEGIN
    PERFORM "stored_queue".end_pauses_v1(p_now);
    IF v_limited IS NULL THEN
        RETURN "stored_queue".oldest_due_v1(p_scope, p_kinds, p_now);
    END IF;
    RETURN "stored_queue".oldest_allowed_v1(p_scope, p_kinds, p_now, "stored_queue".oldest_due_v1(p_scope, ARRAY(
        SELECT bound FROM (
            SELECT bound, is_free <> lag(is_free, 1, false) OVER (ORDER BY bound) AS is_edge FROM (
                SELECT DISTINCT bound, width_bucket(bound, p_kinds) % 2 > width_bucket(bound, v_limited) % 2
                FROM unnest(p_kinds || v_limited) bound
            ) bounds (bound, is_free)
        ) edges WHERE is_edge ORDER BY bound
    ), p_now));
END $$;
CREATE FUNCTION stored_queue.only_kind_v1(p_kind bytea) RETURNS bytea[]
    LANGUAGE sql IMMUTABLE
    RETURN ARRAY[p_kind, (p_kind || decode('00'::text, 'hex'::text))];
CREATE FUNCTION stored_queue.open_lanes_v1(p_scope bytea, p_kind bytea, p_now bigint, p_n integer) RETURNS SETOF stored_queue.lane_update
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
BEGIN
    RETURN QUERY WITH updates AS MATERIALIZED (
        (SELECT * FROM "stored_queue".pending_updates_v1(p_scope) LIMIT 32 * p_n)
        UNION ALL SELECT scope, kind, job_group, NULL FROM "stored_queue".reserved_slot
        WHERE p_n IS NULL AND ends_at <= p_now AND scope = coalesce(p_scope, scope)
        UNION ALL SELECT scope, kind, job_group, place FROM "stored_queue".job
        WHERE p_n IS NULL AND NOT ready AND not_before <= p_now AND scope = coalesce(p_scope, scope)
    ), heads AS (
        SELECT p_scope AS scope WHERE p_scope IS NOT NULL
        UNION (
            SELECT scope FROM "stored_queue".scope_head_v2
            WHERE p_scope IS NULL AND epoch = v_epoch AND closed_until IS NULL AND kind = p_kind
            ORDER BY place LIMIT p_n
        ) UNION (
            SELECT scope FROM "stored_queue".scope_head_v2
            WHERE p_scope IS NULL AND epoch = v_epoch AND closed_until <= p_now AND kind = p_kind
            ORDER BY closed_until LIMIT p_n
        ) UNION SELECT scope FROM updates
    )
    SELECT scope, p_kind, job_group, (min(ARRAY[place]))[1] FROM (
        SELECT l.* FROM heads h, LATERAL (
            SELECT scope, job_group, place FROM "stored_queue".lane_v2
            WHERE closed_until IS NULL AND scope = h.scope AND epoch = v_epoch AND kind = p_kind
                AND (p_n IS NULL OR place = "stored_queue".next_lane_place_v1(scope, kind, job_group, ''))  -- each lane once
            ORDER BY place LIMIT p_n
        ) l
        UNION ALL (
            SELECT scope, job_group, place FROM "stored_queue".lane_v2
            WHERE epoch = v_epoch AND closed_until <= p_now AND kind = p_kind AND scope = coalesce(p_scope, scope)
            ORDER BY closed_until LIMIT p_n
        )
        UNION ALL SELECT l.* FROM updates u, LATERAL (
            SELECT scope, job_group, place FROM "stored_queue".lane_v2
            WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group AND kind = p_kind OFFSET 0
        ) l
        UNION ALL SELECT scope, job_group, place FROM updates WHERE kind = p_kind AND place IS NOT NULL
    ) lanes
    WHERE (scope NOT IN (SELECT scope FROM "stored_queue".pause WHERE kind IN ('', p_kind)))
        AND NOT "stored_queue".is_paused_v1('', p_kind)
    GROUP BY scope, job_group;
END $$;
CREATE FUNCTION stored_queue.open_spans_v1(p_kinds bytea[], p_low bytea) RETURNS stored_queue.span_v1[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
    RETURN ARRAY(SELECT (kind, p_low, decode('ffff', 'hex'))::"stored_queue".span_v1 FROM unnest(p_kinds) kind ORDER BY kind);
END $$;
CREATE TABLE stored_queue.key_setting (
    name bytea NOT NULL,
    key bytea NOT NULL,
    per text NOT NULL,
    running bigint,
    rate_count bigint,
    rate_us bigint,
    cost_count bigint,
    cost_us bigint,
    waiting bigint,
    cooldown_until bigint
);
CREATE FUNCTION stored_queue.overridden_v1(l stored_queue.job_limit, o stored_queue.key_setting) RETURNS stored_queue.job_limit
    LANGUAGE plpgsql IMMUTABLE
    AS $$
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
CREATE FUNCTION stored_queue.park_v1(x stored_queue.candidate_v1, p_now bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_max_cost bigint := "stored_queue".max_cost_v1(x.scope, x.kind, x.job_group);
    v_job record;
    v_has_parked boolean := false;
BEGIN
    FOR v_job IN
        SELECT place, c.* FROM (
            SELECT place FROM "stored_queue".lane_jobs_v1(x.scope, x.kind, x.job_group, x.place, p_now) LIMIT 1000
        ) head, LATERAL (SELECT cost, version FROM "stored_queue".candidate_at_v1(place) OFFSET 0) c
    LOOP
        EXIT WHEN v_job.cost <= v_max_cost;
        WITH locked AS (
            SELECT ctid AS location, id, version, scope, kind, job_group, not_before FROM "stored_queue".job
            WHERE id = substr(v_job.place, 10) AND (version = v_job.version) IS TRUE FOR NO KEY UPDATE SKIP LOCKED
        ), parked AS (
            UPDATE "stored_queue".job SET ready = false, not_before = NULL WHERE ctid = (SELECT location FROM locked)
        )
        INSERT INTO "stored_queue".parked_job SELECT id, version, scope, kind, job_group, not_before, v_job.cost FROM locked
        ON CONFLICT (id) DO UPDATE
        SET version = excluded.version, not_before = excluded.not_before, cost = excluded.cost;
        v_has_parked := v_has_parked OR (FOUND AND v_job.place = x.place);
    END LOOP;
    RETURN v_has_parked;
END $$;
CREATE FUNCTION stored_queue.parse_bound_v1(p_bound bytea) RETURNS stored_queue.scan_bound_v2
    LANGUAGE plpgsql STABLE STRICT
    AS $$
DECLARE
    v_text CONSTANT text := convert_from(p_bound, 'UTF8');
    b "stored_queue".scan_bound_v2;
BEGIN
    IF starts_with(v_text, '2') THEN
        RETURN substr(v_text, 2)::"stored_queue".scan_bound_v2;
    END IF;
    b := (left(v_text, -1) || ',)')::"stored_queue".scan_bound_v2;
    b.spans := "stored_queue".open_spans_v1(b.kinds, b.after);
    RETURN b;
END $$;
CREATE FUNCTION stored_queue.pause_again_v1() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM "stored_queue".pause_end e USING "stored_queue".pause p
    WHERE (e.scope, e.kind) = (NEW.scope, NEW.kind) AND (p.scope, p.kind) = (NEW.scope, NEW.kind);
    RETURN NEW;
END $$;
CREATE FUNCTION stored_queue.pause_changed_v1() RETURNS trigger
    LANGUAGE plpgsql
    SET lock_timeout TO '3s'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    p "stored_queue".pause := coalesce(NEW, OLD);
    v_last bytea := coalesce(nullif(p.scope, ''), decode(repeat('ff', 33), 'hex'));
BEGIN
    IF p.kind <> '' AND EXISTS (SELECT FROM "stored_queue".limit_budget WHERE width_bucket(p.kind, kind_bounds) % 2 = 1) THEN
        PERFORM "stored_queue".lock_scheduler_v1();
        INSERT INTO "stored_queue".lane_update_v2 SELECT scope, kind, job_group FROM "stored_queue".lane_v2 l
        WHERE scope BETWEEN p.scope AND v_last AND kind <> p.kind AND closed_until IS NOT NULL
            AND "stored_queue".next_lane_place_v1(l.scope, p.kind, l.job_group, '') IS NOT NULL;
        UPDATE "stored_queue".scope_head_v2 h SET closed_until = NULL
        WHERE scope BETWEEN p.scope AND v_last AND kind <> p.kind AND closed_until IS NOT NULL
            AND (SELECT true FROM "stored_queue".scope_head_v2 WHERE (scope, epoch, kind) = (h.scope, h.epoch, p.kind));
    END IF;
    RETURN NULL;
END $$;
CREATE FUNCTION stored_queue.pauses_digest_v1() RETURNS bytea
    LANGUAGE sql STABLE
    AS $$
    SELECT sha256(string_agg(sha256(scope) || sha256(kind), '' ORDER BY scope, kind)) FROM "stored_queue".pause
$$;
CREATE FUNCTION stored_queue.pending_dependents_v1(job_id bytea, after_id bytea, page_size bigint) RETURNS SETOF bytea
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN QUERY
    SELECT dependent FROM "stored_queue".link
    WHERE dependency = job_id AND dependent > after_id AND (SELECT state FROM "stored_queue".job WHERE id = dependent) = 0
    ORDER BY dependent LIMIT page_size;
END
$$;
CREATE FUNCTION stored_queue.pending_kinds_v1(p_scope bytea, p_kinds bytea[]) RETURNS TABLE(scope bytea, kind bytea, grouped boolean, most bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT c.scope, c.kind, g.grouped, (
        SELECT min(least(running, rate_count, 9223372036854775807)) FROM "stored_queue".lease_limits_v1() l
        WHERE "stored_queue".limit_matches_v1(l, c.scope, c.kind, g.grouped)
    )
    FROM (
        SELECT scope, kind FROM "stored_queue".count_delta
        WHERE state = 0 AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        GROUP BY scope, kind HAVING sum(delta) > 0 OFFSET 0
    ) c, (VALUES (false), (true)) g (grouped)
    WHERE NOT "stored_queue".is_paused_v1(c.scope, c.kind)
$$;
CREATE FUNCTION stored_queue.pending_updates_v1(p_scope bytea) RETURNS SETOF stored_queue.lane_update
    LANGUAGE sql STABLE
    AS $$
    SELECT scope, kind, job_group, place FROM "stored_queue".new_updates_v1(p_scope)
    UNION ALL (
        SELECT * FROM ONLY "stored_queue".lane_update
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex')) ORDER BY scope
    ) UNION ALL (
        SELECT scope, kind, job_group, place FROM ONLY "stored_queue".lane
        WHERE scope BETWEEN coalesce(p_scope, '') AND coalesce(p_scope, decode(repeat('ff', 33), 'hex')) ORDER BY scope
    )
$$;
CREATE FUNCTION stored_queue.place_at_v1(p_place bytea, p_at bigint) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN (substr(p_place, 1, 1) || int8send(COALESCE(p_at, '9223372036854775807'::bigint)));
CREATE FUNCTION stored_queue.previous_lane_kind_v1(p_scope bytea, p_group bytea, p_before bytea) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
    v_kind bytea;
BEGIN
    IF p_group IS NOT NULL THEN
        SELECT kind INTO v_kind FROM "stored_queue".lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group = p_group AND kind < p_before
        ORDER BY kind DESC LIMIT 1;
    ELSIF p_scope IS NOT NULL THEN
        SELECT kind INTO v_kind FROM "stored_queue".lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND job_group >= '' AND kind < p_before ORDER BY kind DESC LIMIT 1;
    ELSE
        SELECT kind INTO v_kind FROM "stored_queue".lane_v2
        WHERE epoch = v_epoch AND priority >= '' AND kind < p_before ORDER BY kind DESC LIMIT 1;
    END IF;
    RETURN v_kind;
END $$;
CREATE FUNCTION stored_queue.priority_end_v1(p_place bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN (substr(p_place, 1, 1) || decode('ff'::text, 'hex'::text));
CREATE FUNCTION stored_queue.priority_of_v1(p_place bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN substr(p_place, 1, 1);
CREATE FUNCTION stored_queue.prune_lanes_v1(p_limited bytea[]) RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    DELETE FROM "stored_queue".lane_update WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0;
    DELETE FROM "stored_queue".lane WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0
        OR kind NOT IN (SELECT unnest("stored_queue".ready_kinds_v1(NULL, '')));  -- a new budget would keep visiting these
    DELETE FROM "stored_queue".scope_head WHERE coalesce(width_bucket(kind, p_limited), 0) % 2 = 0;
    IF p_limited IS NULL THEN  -- these rows would hide the lanes of a data-only restore
        DELETE FROM "stored_queue".lane_epoch;
        DELETE FROM "stored_queue".lane_watermark;
    END IF;
END $$;
CREATE FUNCTION stored_queue.purge_v1(p_ids bytea[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_steps CONSTANT bytea := decode('0b', 'hex') || 'telha.steps';  -- see rules/owned_rows.py
    v_last CONSTANT bytea := decode(repeat('ff', 1024), 'hex');
    v_prefix bytea;
    v_ids bytea[];
    v_id bytea;
BEGIN
    FOR v_prefix, v_ids IN  -- the scopes that have owned rows in the range of their purged jobs
        WITH purged AS (DELETE FROM "stored_queue".job WHERE id = ANY (p_ids) RETURNING scope, id)
        SELECT * FROM (SELECT v_steps || scope AS prefix, array_agg(id ORDER BY id) AS ids FROM purged GROUP BY 1) s
        WHERE (
            SELECT true FROM "stored_queue".data
            WHERE key BETWEEN prefix || ids[1] AND prefix || ids[cardinality(ids)] || v_last ORDER BY key LIMIT 1
        )
    LOOP
        FOREACH v_id IN ARRAY v_ids LOOP
            DELETE FROM "stored_queue".data WHERE key BETWEEN v_prefix || v_id AND v_prefix || v_id || v_last;
        END LOOP;
    END LOOP;
    DELETE FROM "stored_queue".blob WHERE id = ANY (p_ids);
    DELETE FROM "stored_queue".job_cost WHERE id = ANY (p_ids);
    IF FOUND THEN  -- unpark_v1 locks these rows before their jobs, and deletes those that it has locked
        DELETE FROM "stored_queue".parked_job
        WHERE id = ANY (ARRAY(SELECT id FROM "stored_queue".parked_job WHERE id = ANY (p_ids) FOR UPDATE SKIP LOCKED));
    END IF;
END $$;
CREATE FUNCTION stored_queue.rate_usage_v1(l stored_queue.job_limit, p_key bytea, p_now bigint, OUT starts bigint, OUT full_until bigint) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_after bigint := p_now - l.rate_us;
BEGIN
    starts := coalesce(1 + (
        SELECT seq FROM "stored_queue".limit_start WHERE name = l.name AND key = p_key ORDER BY at DESC, seq DESC LIMIT 1
    ) - (
        SELECT seq FROM "stored_queue".limit_start WHERE name = l.name AND key = p_key AND at > v_after
        ORDER BY at, seq LIMIT 1
    ), 0);
    IF starts >= l.rate_count THEN
        SELECT "stored_queue".add_time_v1(at, l.rate_us) INTO full_until FROM "stored_queue".limit_start
        WHERE name = l.name AND key = p_key AND at > v_after ORDER BY at, seq OFFSET starts - l.rate_count LIMIT 1;
    END IF;
END $$;
CREATE FUNCTION stored_queue.ready_kinds_v1(p_scope bytea, p_prefix bytea) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_kinds bytea[] := '{}';
    v_kind bytea := p_prefix || E'\\xff'::bytea;  -- never occurs in UTF-8
BEGIN
    -- In descending order, because dead index entries collect at the start of each kind.
    LOOP
        IF p_scope IS NULL THEN
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind >= p_prefix AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        ELSE
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind >= p_prefix AND kind < v_kind ORDER BY kind DESC LIMIT 1;
        END IF;
        EXIT WHEN NOT FOUND;
        v_kinds := v_kinds || v_kind;
    END LOOP;
    RETURN v_kinds;
END $$;
CREATE FUNCTION stored_queue.reconsider_v1(p_scope bytea, p_kind bytea, p_group bytea, p_unparks boolean) RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '3s'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_epoch bigint;
BEGIN
    IF p_unparks THEN  -- any wait for a job's row should not hold up leases
        PERFORM "stored_queue".unpark_v1(p_scope, p_kind, p_group);
    END IF;
    PERFORM "stored_queue".lock_scheduler_v1();
    IF p_unparks THEN
        PERFORM "stored_queue".unpark_v1(p_scope, p_kind, p_group);
    END IF;
    v_epoch := "stored_queue".lane_epoch_v1();
    IF p_scope IS NULL THEN
        INSERT INTO "stored_queue".lane_update_v2
        SELECT scope, kind, job_group FROM "stored_queue".lane_v2 WHERE epoch = v_epoch AND closed_until IS NOT NULL;
        UPDATE "stored_queue".scope_head_v2 SET closed_until = NULL WHERE epoch = v_epoch AND closed_until IS NOT NULL;
    ELSE
        INSERT INTO "stored_queue".lane_update_v2 SELECT scope, kind, job_group FROM "stored_queue".lane_v2
        WHERE scope = p_scope AND epoch = v_epoch AND (closed_until IS NOT NULL) IS TRUE
            AND job_group BETWEEN coalesce(p_group, '') AND coalesce(p_group, decode('ff', 'hex'));
        UPDATE "stored_queue".scope_head_v2 SET closed_until = NULL
        WHERE scope = p_scope AND epoch = v_epoch AND (closed_until IS NOT NULL) IS TRUE;
    END IF;
END $$;
CREATE FUNCTION stored_queue.record_spends_v1(p_spends stored_queue.spend_v1[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_spend "stored_queue".spend_v1;
BEGIN
    IF cardinality(p_spends) > 0 THEN
        INSERT INTO "stored_queue".limit_spend (name, key, at, cost, id) SELECT name, key, at, cost, id FROM unnest(p_spends);
        FOR v_spend IN SELECT DISTINCT ON (name, key) * FROM unnest(p_spends) ORDER BY name, key, total DESC LOOP
            UPDATE "stored_queue".limit_total SET counted_after = v_spend.counted_after, total = v_spend.total
            WHERE ctid = (SELECT location FROM "stored_queue".key_total_v1(v_spend.name, v_spend.key));
            CONTINUE WHEN FOUND;
            INSERT INTO "stored_queue".limit_total VALUES (v_spend.name, v_spend.key, v_spend.counted_after, v_spend.total);
        END LOOP;
    END IF;
END $$;
CREATE FUNCTION stored_queue.record_start_v1(p_name bytea, p_key bytea, p_at bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_seq bigint;
    v_latest bigint;
BEGIN
    SELECT seq + 1, at INTO v_seq, v_latest FROM "stored_queue".limit_start
    WHERE name = p_name AND key = p_key ORDER BY at DESC, seq DESC LIMIT 1;
    IF v_latest > p_at THEN  -- calls do not always arrive in the order of their times
        WITH later AS (
            UPDATE "stored_queue".limit_start SET seq = seq + 1
            WHERE name = p_name AND key = p_key AND at > p_at RETURNING seq
        )
        SELECT min(seq) - 1 INTO v_seq FROM later;
    END IF;
    INSERT INTO "stored_queue".limit_start VALUES (p_name, p_key, p_at, coalesce(v_seq, 0));
END $$;
CREATE FUNCTION stored_queue.refill_v1() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF pg_trigger_depth() = 1 THEN  -- not for the DELETE in replace_row_v1
        PERFORM "stored_queue".restore_rows_v1();
    END IF;
    RETURN NULL;
END $$;
CREATE FUNCTION stored_queue.replace_row_v1() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF TG_TABLE_NAME = 'migration' THEN
        DELETE FROM "stored_queue".migration WHERE telha_version = NEW.telha_version;
    ELSE
        EXECUTE 'DELETE FROM "stored_queue".' || quote_ident(TG_TABLE_NAME);
    END IF;
    RETURN NEW;
END $$;
CREATE FUNCTION stored_queue.report_cost_v1(p_result integer, p_version bigint, p_id bytea, p_cost bigint) RETURNS integer
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_spend record;
BEGIN
    INSERT INTO "stored_queue".lane_update_v2 SELECT scope, kind, job_group FROM "stored_queue".job
    WHERE id = p_id AND (version = p_version) IS TRUE AND EXISTS (SELECT FROM "stored_queue".limit_spend WHERE id = p_id);
    IF FOUND THEN
        PERFORM "stored_queue".lock_scheduler_v1();
        FOR v_spend IN
            SELECT DISTINCT ON (name) * FROM (SELECT ctid, * FROM "stored_queue".limit_spend WHERE id = p_id OFFSET 0) spends
            ORDER BY name, at DESC, number DESC
        LOOP
            UPDATE "stored_queue".limit_spend SET cost = p_cost WHERE ctid = v_spend.ctid;
            UPDATE "stored_queue".limit_total SET total = total + p_cost - v_spend.cost
            WHERE ctid = (SELECT location FROM "stored_queue".key_total_v1(v_spend.name, v_spend.key))
                AND counted_after < v_spend.at;
        END LOOP;
    END IF;
    RETURN p_result;
END $$;
CREATE FUNCTION stored_queue.restart_feed_v1(p_at_least bigint) RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '3s'
    AS $$
DECLARE
    v_newest bigint;
BEGIN
    SELECT newest INTO v_newest FROM "stored_queue".feed FOR UPDATE;
    LOCK TABLE "stored_queue".job IN SHARE MODE;
    WITH discarded AS (DELETE FROM "stored_queue".change WHERE seq IS NULL RETURNING 1)
    SELECT greatest(v_newest + count(*), p_at_least) INTO v_newest FROM discarded;
    UPDATE "stored_queue".feed SET oldest = v_newest, newest = v_newest;
END $$;
CREATE FUNCTION stored_queue.restore_limits_v1() RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '3s'
    AS $$
BEGIN
    UPDATE "stored_queue".meta SET limited_kinds = NULL;
    LOCK TABLE "stored_queue".job IN SHARE MODE;
    PERFORM "stored_queue".lock_scheduler_v1();
    DELETE FROM "stored_queue".lane_watermark;
    DELETE FROM "stored_queue".lane;
    DELETE FROM "stored_queue".scope_head;
    DELETE FROM "stored_queue".limit_total;
    UPDATE "stored_queue".parked_job SET cost = 0;  -- unparks them all
    INSERT INTO "stored_queue".limit_total
    SELECT name, key, min(at) - 1, sum(cost) FROM "stored_queue".limit_spend GROUP BY name, key;
    PERFORM "stored_queue".apply_limits_v1();
    WITH starts AS (DELETE FROM "stored_queue".limit_start RETURNING *)
    INSERT INTO "stored_queue".limit_start
    SELECT name, key, at, row_number() OVER (PARTITION BY name, key ORDER BY at) FROM starts;
END $$;
CREATE FUNCTION stored_queue.restore_rows_v1() RETURNS void
    LANGUAGE sql
    AS $$
    INSERT INTO "stored_queue".meta SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".meta);
    INSERT INTO "stored_queue".feed SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".feed);
    INSERT INTO "stored_queue".access_tokens SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".access_tokens);
    INSERT INTO "stored_queue".migration SELECT generate_series(1, 2) EXCEPT SELECT telha_version FROM "stored_queue".migration;
$$;
CREATE FUNCTION stored_queue.rewrite_list_v1(l stored_queue.job_limit, p_key bytea) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_end "stored_queue".lease_list;
    v_number bigint;
    v_ids bytea[];
BEGIN
    IF current_setting('telha.lists_leases', true) IS DISTINCT FROM 'on' THEN
        RETURN;
    END IF;
    SELECT * INTO v_end FROM "stored_queue".list_end_v1(l.name, p_key);
    v_number := coalesce(v_end.number + 1, "stored_queue".clock_v1());  -- after the dead rows of earlier lists
    v_ids := ARRAY(SELECT id FROM "stored_queue".key_leases_v1(l, p_key, v_end.first_number));
    DELETE FROM "stored_queue".lease_list WHERE name = l.name AND key = p_key AND number >= v_end.first_number;
    INSERT INTO "stored_queue".lease_list
    VALUES (l.name, p_key, v_number, v_number, cardinality(v_ids), coalesce(v_end.started_at, v_number), v_ids);
END $$;
CREATE FUNCTION stored_queue.row_jobs_v1(p_scope bytea, p_kind bytea, p_group bytea, p_from bytea, p_now bigint) RETURNS TABLE(place bytea, is_due boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM "stored_queue".lane_jobs_v1(p_scope, p_kind, p_group, p_from, p_now)
    WHERE place <= "stored_queue".priority_end_v1(p_from)
$$;
CREATE FUNCTION stored_queue.schedule_v1(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN NEXT "stored_queue".unfinished_claim_v1();
END $$;
CREATE FUNCTION stored_queue.schedule_v2(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean, p_bound stored_queue.scan_bound_v2, p_has_lanes boolean) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    SET enable_incremental_sort TO 'off'
    AS $$
DECLARE
    v_max_jobs CONSTANT integer := 128;  -- each job leaves row versions that the next one must step over
    v_max_time CONSTANT interval := '500ms';
    s "stored_queue".search_v1 := (p_now, clock_timestamp() + v_max_time, NULL, p_has_pauses, '{}'::bytea[], '{}'::bytea[]);
    l "stored_queue".job_limit;
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
    v_meta "stored_queue".meta;
    v_limited bytea[] := '{}';
    v_free bytea[] := '{}';
    v_kind bytea;
    v_turn "stored_queue".turn;
    v_turn_row tid;
    v_stays boolean;
    v_front bytea[];  -- NULL once the lanes are searched instead
    v_full bytea[] := '{}';  -- the kinds that have left v_limited, because a limit admits none of their jobs
    v_place bytea;
    v_job record;
    v_check record;
    v_claimed "stored_queue".claimed_v1;
    v_leased "stored_queue".lane_v1[] := '{}';
    v_has_budgets boolean;
    v_opens_heads boolean;
    v_oversized bytea[] := '{}';  -- the places of oversized jobs that are locked
    v_skipped_flows bytea[] := '{}';  -- the scope and kind of each other job in skipped_places
    v_verdict "stored_queue".verdict_v1;
    v_spends "stored_queue".spend_v1[] := '{}';  -- see check_budgets_v1
    v_spend_keys bytea[] := '{}';
    b "stored_queue".budget_v1;
BEGIN
    PERFORM set_config('telha.lists_leases', 'on', true);  -- see lease_lists.sql
    SELECT * INTO v_meta FROM "stored_queue".meta;
    s.limits := ARRAY(SELECT spec FROM "stored_queue".lease_limits_v1() spec);
    IF cardinality(s.limits) > 0 THEN
        SELECT count(*) > 0, bool_or("stored_queue".level_of_v1(per, scope) = 1) INTO v_has_budgets, v_opens_heads
        FROM "stored_queue".limit_budget;
    END IF;
    FOREACH v_kind IN ARRAY p_kinds LOOP
        IF width_bucket(v_kind, v_meta.limited_kinds) % 2 = 1 THEN
            v_limited := v_limited || v_kind;
        ELSE
            v_free := v_free || v_kind;
        END IF;
    END LOOP;
    IF p_filter IS NOT NULL THEN
        -- A backward scan usually reaches the live version before the dead ones. With `=`, it would run forward.
        SELECT ctid, scope, used INTO v_turn_row, v_turn.scope, v_turn.used FROM "stored_queue".turn
        WHERE filter BETWEEN p_filter AND p_filter ORDER BY filter DESC LIMIT 1;
    ELSE
        v_front := "stored_queue".front_v1(p_scope, p_kinds, p_bound, '', least(p_n, v_max_jobs), p_now, p_has_pauses);
    END IF;
    WHILE cardinality(v_leased) < p_n LOOP
        IF cardinality(v_leased) = v_max_jobs THEN
            v_place := '';
        ELSIF v_front IS NOT NULL THEN
            v_place := v_front[1];
            EXIT WHEN v_place IS NULL;
            v_check := "stored_queue".check_job_v1(s, v_place);
            -- An ordered key could be freed meanwhile, and a job of another kind would then overtake this one.
            IF v_check.closed_level = 0 AND NOT p_has_lanes THEN
                v_full := v_full || v_check.kind;
                v_limited := array_remove(v_limited, v_check.kind);
                v_front := "stored_queue".front_v1(
                    p_scope, v_limited || v_free, p_bound, v_place, cardinality(v_front), p_now, p_has_pauses
                );
            ELSIF NOT v_check.is_open THEN
                v_front := NULL;
            END IF;
            CONTINUE WHEN NOT v_check.is_open;
        ELSIF NOT p_has_lanes THEN
            p_has_lanes := "stored_queue".update_lanes_v1(p_now);
            CONTINUE WHEN p_has_lanes;
            v_place := '';
        ELSIF p_filter IS NULL THEN
            v_place := "stored_queue".first_eligible_v2(s, p_scope, v_limited, v_free, p_bound, v_epoch);
        ELSE
            v_stays := EXISTS (SELECT FROM "stored_queue".weight WHERE scope = v_turn.scope AND weight > v_turn.used);
            v_place := coalesce(
                "stored_queue".first_in_turn_v2(
                    s, coalesce(v_turn.scope || decode(CASE WHEN v_stays THEN '' ELSE '00' END, 'hex'), ''),
                    v_limited, v_free, p_bound, v_epoch
                ),
                "stored_queue".first_in_turn_v2(s, '', v_limited, v_free, p_bound, v_epoch)
            );
        END IF;
        IF v_place = '' THEN
            RETURN NEXT "stored_queue".unfinished_claim_v1();
        END IF;
        EXIT WHEN v_place IS NULL OR v_place = '';
        IF v_has_budgets THEN
            v_verdict := "stored_queue".check_budgets_v1(
                s, v_place, p_scope IS NOT NULL, p_filter IS NOT NULL, v_oversized, v_skipped_flows, v_spends,
                v_spend_keys
            );
            IF v_verdict.skipped_key IS NOT NULL THEN
                v_spends := '{}';
                v_spend_keys := '{}';
            END IF;
            IF v_verdict.budgets IS NULL THEN
                v_front := NULL;
                s.skipped_keys := array_remove(s.skipped_keys || v_verdict.skipped_key, NULL);
                s.skipped_places := array_remove(s.skipped_places || v_verdict.oversized, NULL);
                v_oversized := array_remove(v_oversized || v_verdict.oversized, NULL);
                CONTINUE WHEN NOT v_verdict.has_corrected OR clock_timestamp() <= s.yields_at;
                RETURN NEXT "stored_queue".unfinished_claim_v1();
                EXIT;
            END IF;
        END IF;
        SELECT ctid, scope, kind, job_group, grouped, payload_bytes, greatest(p_now, moved_at) AS at INTO v_job
        FROM "stored_queue".job WHERE id = substr(v_place, 10)
            AND CASE WHEN ready AND place = v_place THEN "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) END
            AND (version <> v_verdict.version) IS NOT TRUE  -- a write may have changed its cost
        FOR NO KEY UPDATE SKIP LOCKED;
        IF NOT FOUND OR "stored_queue".would_overtake_v1(s, v_job.scope, v_job.kind, v_job.job_group, v_place)
            OR "stored_queue".has_passed_kind_v1(s, v_place, v_limited)
        THEN
            s.skipped_places := s.skipped_places || v_place;
            s.skipped_keys := s.skipped_keys || ARRAY(
                SELECT sha256(spec.name) || "stored_queue".limit_key_v1(spec.per, j.scope, j.kind, j.job_group)
                FROM "stored_queue".job j, unnest(s.limits) spec
                WHERE j.id = substr(v_place, 10) AND spec.ordered
                    AND "stored_queue".limit_matches_v1(spec, j.scope, j.kind, j.grouped)
            );
            v_skipped_flows := v_skipped_flows
                || ARRAY(SELECT scope || kind FROM "stored_queue".job WHERE id = substr(v_place, 10));
            CONTINUE;
        END IF;
        p_max_bytes := p_max_bytes - v_job.payload_bytes;
        EXIT WHEN p_max_bytes < 0 AND (p_continues OR cardinality(v_leased) > 0);
        UPDATE "stored_queue".job SET
            version = p_version, claim = p_version, state = 1, ready = false, requeued = false, not_before = NULL,
            expires_at = NULL, moved_at = v_job.at, deadline = "stored_queue".add_time_v1(v_job.at, p_ttl),
            stamp_worker = p_worker, stamp_ttl = p_ttl, stamp_floor = v_meta.generation_floor
        WHERE ctid = v_job.ctid
        RETURNING id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor
        INTO v_claimed;
        RETURN NEXT v_claimed;
        v_front := v_front[2:];
        v_leased := v_leased || (v_job.scope, v_job.kind, v_job.job_group)::"stored_queue".lane_v1;
        v_turn.used := CASE WHEN v_stays AND v_job.scope = v_turn.scope THEN v_turn.used + 1 ELSE 1 END;
        v_turn.scope := v_job.scope;
        FOREACH l IN ARRAY s.limits LOOP
            IF l.rate_count IS NOT NULL AND "stored_queue".limit_matches_v1(l, v_job.scope, v_job.kind, v_job.grouped) THEN
                PERFORM "stored_queue".record_start_v1(
                    l.name, "stored_queue".limit_key_v1(l.per, v_job.scope, v_job.kind, v_job.job_group), v_job.at
                );
            END IF;
            IF l.running IS NOT NULL AND "stored_queue".limit_matches_v1(l, v_job.scope, v_job.kind, v_job.grouped) THEN
                PERFORM "stored_queue".list_lease_v1(
                    l, "stored_queue".limit_key_v1(l.per, v_job.scope, v_job.kind, v_job.job_group), v_claimed.id
                );
            END IF;
            -- If this lease fills the group's key, a budget must now be asked about the job of another group.
            IF v_opens_heads AND l.per = 'group' THEN
                UPDATE "stored_queue".scope_head_v2 SET closed_until = NULL
                WHERE scope = v_job.scope AND epoch = v_epoch AND (closed_until IS NOT NULL) IS TRUE;
            END IF;
        END LOOP;
        IF v_has_budgets THEN
            FOREACH b IN ARRAY v_verdict.budgets LOOP
                v_spends := v_spends || (
                    b.name, b.key, v_job.at, v_verdict.cost, v_claimed.id, p_now - b.cost_us, b.used + v_verdict.cost
                )::"stored_queue".spend_v1;
                v_spend_keys := v_spend_keys || (sha256(b.name) || b.key);
            END LOOP;
        END IF;
        IF v_meta.changes_kept > 0 THEN
            INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
            VALUES (v_job.scope, v_claimed.id, v_job.kind, 1, v_job.at, 'leased');
        END IF;
    END LOOP;
    IF v_has_budgets THEN
        PERFORM "stored_queue".record_spends_v1(v_spends);
    END IF;
    -- A caller that a limit has stopped goes on to next_opening_v1, which samples the first lanes.
    IF cardinality(v_limited || v_full) > 0 AND (
        "stored_queue".is_sweep_due_v1(cardinality(v_leased)) OR (
            cardinality(v_leased) < p_n AND (v_front IS NULL OR cardinality(v_full) > 0)
            AND (v_has_budgets OR EXISTS (SELECT FROM "stored_queue".key_setting))
        )
    ) THEN
        PERFORM "stored_queue".sweep_lanes_v1(s, p_scope, v_limited || v_full);
        IF v_has_budgets AND p_scope IS NOT NULL THEN  -- first_waiting_v1 starts at the first lane of any scope
            PERFORM "stored_queue".sweep_lanes_v1(s, NULL, v_limited || v_full);
        END IF;
    END IF;
    IF cardinality(v_leased) > 0 THEN
        INSERT INTO "stored_queue".receipt VALUES (p_call, cardinality(v_leased));
        INSERT INTO "stored_queue".count_delta
        SELECT scope, kind, unnest('{0,1}'::smallint[]), unnest(ARRAY[-count(*), count(*)]), p_now
        FROM unnest(v_leased) GROUP BY scope, kind;
        IF v_turn_row IS NOT NULL THEN
            UPDATE "stored_queue".turn SET scope = v_turn.scope, used = v_turn.used, at = p_now WHERE ctid = v_turn_row;
        ELSIF p_filter IS NOT NULL THEN
            INSERT INTO "stored_queue".turn VALUES (p_filter, v_turn.scope, v_turn.used, p_now);
        END IF;
    END IF;
END $$;
CREATE FUNCTION stored_queue.scheduled_jobs_v1(p_scope bytea, p_kind bytea, p_now bigint) RETURNS TABLE(not_before bigint, place bytea)
    LANGUAGE sql STABLE
    AS $$
    SELECT not_before, place FROM "stored_queue".job
    WHERE kind = p_kind AND not_before IS NOT NULL AND scope = coalesce(p_scope, scope)
        AND (expires_at IS NULL OR expires_at > p_now)
        AND scope NOT IN (SELECT scope FROM "stored_queue".pause WHERE kind IN ('', p_kind))
$$;
CREATE FUNCTION stored_queue.scheduled_kinds_v1(p_kinds bytea[]) RETURNS SETOF bytea
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM "stored_queue".scheduled_kinds_v2(p_kinds, -1)
$$;
CREATE FUNCTION stored_queue.scheduled_kinds_v2(p_kinds bytea[], p_after bigint) RETURNS SETOF bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_ranges bytea[] := p_kinds;
    v_found bytea[] := '{}';
    v_kind bytea;
BEGIN
    IF cardinality(p_kinds) > 512 THEN  -- one search is cheaper than this many probes
        v_ranges := ARRAY[p_kinds[1], p_kinds[cardinality(p_kinds)]];
    END IF;
    FOR i IN 1 .. cardinality(v_ranges) BY 2 LOOP
        v_kind := v_ranges[i + 1];
        IF v_kind = v_ranges[i] || decode('00', 'hex') THEN
            v_found := array_append(v_found, v_ranges[i]);
            CONTINUE;
        END IF;
        LOOP
            SELECT kind INTO v_kind FROM "stored_queue".job
            WHERE not_before > p_after AND kind >= v_ranges[i] AND kind < v_kind ORDER BY kind DESC LIMIT 1;
            EXIT WHEN NOT FOUND;
            v_found := array_append(v_found, v_kind);
        END LOOP;
    END LOOP;
    RETURN QUERY SELECT k FROM unnest(v_found) k
    WHERE width_bucket(k, p_kinds) % 2 = 1 AND k NOT IN (SELECT kind FROM "stored_queue".pause WHERE scope = '');
END $$;
CREATE FUNCTION stored_queue.schema_version() RETURNS integer
    LANGUAGE sql
    AS $$SELECT 4$$;
CREATE TABLE stored_queue.scope_head (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    place bytea NOT NULL,
    closed_until bigint
)
WITH (autovacuum_vacuum_scale_factor='0', vacuum_truncate='false', autovacuum_vacuum_threshold='50');
CREATE FUNCTION stored_queue.search_lanes_v1(s stored_queue.search_v1, p_row tid, p_head stored_queue.scope_head) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN '';
END $$;
CREATE TABLE stored_queue.scope_head_v2 (
    epoch bigint NOT NULL
)
INHERITS (stored_queue.scope_head)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE FUNCTION stored_queue.search_lanes_v2(s stored_queue.search_v1, p_row tid, p_head stored_queue.scope_head_v2) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_check record := "stored_queue".check_limits_v1(s, 1, p_head.scope, p_head.kind, '');
    v_after bytea := substr(p_head.place, 1, 24);  -- a prefix, so the first lane sorts after it
    v_lane record;
    v_job record;
    v_first_open bytea;
    v_corrected integer := 0;
    v_best bytea;
BEGIN
    IF v_check.closed_until IS NOT NULL THEN
        UPDATE "stored_queue".scope_head_v2 SET closed_until = v_check.closed_until WHERE ctid = p_row;
        RETURN CASE WHEN clock_timestamp() > s.yields_at THEN ''::bytea END;
    END IF;
    IF NOT v_check.is_open OR (s.has_pauses AND "stored_queue".is_paused_v1(p_head.scope, p_head.kind)) THEN
        RETURN v_check.only_place;
    END IF;
    LOOP
        SELECT ctid, job_group, place INTO v_lane FROM "stored_queue".lane_v2
        WHERE closed_until IS NULL AND scope = p_head.scope AND epoch = p_head.epoch AND kind = p_head.kind
            AND place > v_after
        ORDER BY place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_lane.place >= v_best;
        IF v_corrected > 0 AND clock_timestamp() > s.yields_at THEN
            RETURN '';
        END IF;
        v_after := v_lane.place;
        SELECT * INTO v_job FROM "stored_queue".row_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
        LIMIT 1;
        IF NOT FOUND THEN
            PERFORM "stored_queue".delete_lane_row_v1(v_lane.ctid);
            v_corrected := v_corrected + 1;
            CONTINUE;
        ELSIF v_job.place > v_after THEN
            UPDATE "stored_queue".lane_v2 SET place = v_job.place WHERE ctid = v_lane.ctid;
            v_corrected := v_corrected + 1;
            CONTINUE;
        END IF;
        v_check := "stored_queue".check_limits_v1(s, 2, p_head.scope, p_head.kind, v_lane.job_group);
        IF v_check.closed_until IS NOT NULL THEN
            PERFORM "stored_queue".close_lane_v1(
                p_head.epoch, p_head.scope, p_head.kind, v_lane.job_group, v_check.closed_until
            );
            v_corrected := v_corrected + 1;
            CONTINUE;
        END IF;
        v_first_open := coalesce(v_first_open, v_after);
        IF v_check.is_open AND (NOT v_job.is_due OR v_job.place = ANY (s.skipped_places)) THEN
            SELECT * INTO v_job FROM "stored_queue".lane_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
            WHERE is_due AND place <> ALL (s.skipped_places) LIMIT 1;
        END IF;
        v_best := least(v_best, CASE WHEN v_check.is_open THEN v_job.place ELSE v_check.only_place END);
        EXIT WHEN v_best <= v_after;
    END LOOP;
    IF v_first_open IS NULL THEN
        DELETE FROM "stored_queue".scope_head_v2 WHERE ctid = p_row;
    ELSIF v_first_open > p_head.place THEN
        UPDATE "stored_queue".scope_head_v2 SET place = v_first_open WHERE ctid = p_row;
    END IF;
    RETURN CASE WHEN v_corrected > 0 AND clock_timestamp() > s.yields_at THEN '' ELSE v_best END;
END $$;
CREATE FUNCTION stored_queue.set_aside_v1(p_id bytea, p_version bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_job "stored_queue".job;
    v_state smallint;
BEGIN
    SELECT * INTO v_job FROM "stored_queue".job WHERE id = p_id AND version = p_version AND kind <> '' FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    v_state := CASE WHEN v_job.stamp_worker IS NULL THEN v_job.state ELSE 0 END;
    UPDATE "stored_queue".job SET
        version = ~version, kind = '', state = v_state, ready = false, not_before = NULL, expires_at = NULL,
        requeued = false, deadline = NULL, stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
    WHERE id = p_id;
    IF NOT v_job.archived THEN
        INSERT INTO "stored_queue".lane_update_v2 VALUES (v_job.scope, v_job.kind, v_job.job_group);
        INSERT INTO "stored_queue".count_delta
        VALUES (v_job.scope, v_job.kind, v_job.state, -1, 0), (v_job.scope, '', v_state, 1, 0);
    END IF;
END $$;
CREATE FUNCTION stored_queue.set_key_v1(o stored_queue.key_setting, p_is_cooldown boolean, p_only_extends boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_limit_scope bytea;
    v_old "stored_queue".key_setting;
    v_new "stored_queue".key_setting := o;
BEGIN
    PERFORM FROM "stored_queue".meta FOR SHARE;
    SELECT scope INTO v_limit_scope FROM "stored_queue".job_limit WHERE name = o.name AND per = o.per;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    INSERT INTO "stored_queue".key_setting VALUES (o.name, o.key, o.per)
    ON CONFLICT (name, key) DO UPDATE SET per = excluded.per RETURNING * INTO v_old;
    IF p_is_cooldown THEN
        v_new := v_old;
        v_new.cooldown_until := greatest(o.cooldown_until, CASE WHEN p_only_extends THEN v_old.cooldown_until END);
    ELSE
        v_new.cooldown_until := v_old.cooldown_until;
    END IF;
    IF num_nonnulls(v_new.running, v_new.rate_count, v_new.cost_count, v_new.waiting, v_new.cooldown_until) = 0 THEN
        DELETE FROM "stored_queue".key_setting WHERE name = o.name AND key = o.key;
    ELSE
        UPDATE "stored_queue".key_setting SET
            running = v_new.running, rate_count = v_new.rate_count, rate_us = v_new.rate_us,
            cost_count = v_new.cost_count, cost_us = v_new.cost_us, waiting = v_new.waiting,
            cooldown_until = v_new.cooldown_until
        WHERE name = o.name AND key = o.key;
    END IF;
    -- A key by kind closes no row unless its limit has a scope, but its budget decides which jobs are oversized.
    IF v_new IS DISTINCT FROM v_old
        AND ("stored_queue".level_of_v1(o.per, v_limit_scope) > 0 OR v_new.cost_count IS DISTINCT FROM v_old.cost_count)
    THEN
        PERFORM "stored_queue".reconsider_v1(
            CASE WHEN o.per IN ('group', 'scope') THEN substr(o.key, 1, 32) ELSE v_limit_scope END,
            CASE o.per WHEN 'kind' THEN o.key END,
            CASE WHEN o.per = 'group' THEN substr(o.key, 33)
                WHEN v_new.cost_count IS NOT DISTINCT FROM v_old.cost_count THEN ''  -- a wider key closes no group
            END,
            v_new.cost_count IS DISTINCT FROM v_old.cost_count
        );
    END IF;
    RETURN num_nonnulls(v_old.running, v_old.rate_count, v_old.cost_count, v_old.waiting) > 0;
END $$;
CREATE FUNCTION stored_queue.span_jobs_v1(p_scope bytea, p_kind bytea, p_low bytea, p_high bytea, p_after bytea, p_n bigint, p_now bigint) RETURNS TABLE(scope bytea, place bytea, requeued boolean)
    LANGUAGE sql STABLE
    AS $$
    (
        SELECT scope, place, requeued FROM "stored_queue".job
        WHERE p_scope IS NULL AND ready AND state = 0 AND kind = p_kind
            AND place BETWEEN p_low AND p_high AND place > p_after AND coalesce(expires_at > p_now, true)
        ORDER BY place LIMIT p_n
    ) UNION ALL (
        SELECT head.* FROM (VALUES (false), (true)) g (grouped), LATERAL (
            SELECT scope, place, requeued FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = g.grouped
                AND place BETWEEN p_low AND p_high AND place > p_after AND coalesce(expires_at > p_now, true)
            ORDER BY place LIMIT p_n
        ) head
        WHERE p_scope IS NOT NULL ORDER BY place LIMIT p_n
    )
$$;
CREATE FUNCTION stored_queue.spans_by_kind_v1(p_spans stored_queue.span_v1[], p_kinds bytea[]) RETURNS TABLE(kind bytea, spans stored_queue.span_v1[])
    LANGUAGE sql STABLE
    AS $$
    SELECT kind, array_agg(s ORDER BY low) FROM unnest(p_spans) s
    WHERE (kind IN (SELECT unnest(p_kinds))) IS TRUE  -- hashed, not joined
    GROUP BY kind
$$;
CREATE FUNCTION stored_queue.spent_v1(p_name bytea, p_key bytea, p_after bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN coalesce((
        SELECT t.total + CASE WHEN p_after < t.counted_after THEN 1 ELSE -1 END * coalesce((
            SELECT sum(cost) FROM (
                SELECT cost FROM "stored_queue".limit_spend WHERE name = p_name AND key = p_key
                    AND at > least(p_after, t.counted_after) AND at <= greatest(p_after, t.counted_after)
                ORDER BY at, number
            ) difference
        ), 0)
        FROM "stored_queue".key_total_v1(p_name, p_key) t
    ), 0);
END $$;
CREATE FUNCTION stored_queue.store_costs_v1(p_result integer, p_version bigint, p_ids bytea[], p_costs bigint[]) RETURNS integer
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    WITH written AS MATERIALIZED (
        SELECT * FROM unnest(p_ids, p_costs) c (id, cost)
        WHERE (SELECT version FROM "stored_queue".job WHERE id = c.id) = p_version
    ), defaulted AS (
        DELETE FROM "stored_queue".job_cost WHERE id = ANY (ARRAY(SELECT id FROM written WHERE cost = 1))
    )
    INSERT INTO "stored_queue".job_cost SELECT * FROM written WHERE cost <> 1
    ON CONFLICT (id) DO UPDATE SET cost = excluded.cost;
    RETURN p_result;
END $$;
CREATE FUNCTION stored_queue.swap_keys_v1(p_keys stored_queue.key_v1[], p_versions stored_queue.version_v1[]) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    k "stored_queue".key_v1;
BEGIN
    FOREACH k IN ARRAY p_keys LOOP
        IF k.expected IS NULL THEN
            INSERT INTO "stored_queue".job_key VALUES (k.scope, k.is_unique, k.key, coalesce(k.id, ''))
            ON CONFLICT DO NOTHING;
        ELSE
            UPDATE "stored_queue".job_key SET id = coalesce(k.id, '')
            WHERE (scope, is_unique, key, id) = (k.scope, k.is_unique, k.key, k.expected);
        END IF;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TQ100';
        END IF;
        IF k.id IS NULL THEN
            DELETE FROM "stored_queue".job_key WHERE (scope, is_unique, key) = (k.scope, k.is_unique, k.key);
        END IF;
    END LOOP;
    IF p_versions IS NOT NULL AND NOT "stored_queue".lock_jobs_v1(p_versions) THEN
        RAISE SQLSTATE 'TQ100';
    END IF;
    RETURN true;
EXCEPTION WHEN SQLSTATE 'TQ100' THEN
    RETURN false;
END $$;
CREATE FUNCTION stored_queue.sweep_lanes_v1(s stored_queue.search_v1, p_scope bytea, p_kinds bytea[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    s.limits := '{}';  -- so that a full key does not end the search
    PERFORM "stored_queue".update_lanes_v1(s.now);
    PERFORM "stored_queue".first_eligible_v2(s, p_scope, ARRAY[kind], '{}', NULL, "stored_queue".lane_epoch_v1())
    FROM unnest(p_kinds) kind;
END $$;
CREATE FUNCTION stored_queue.take_updates_v1(p_n integer) RETURNS stored_queue.lane_update[]
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_seen CONSTANT pg_snapshot := pg_current_snapshot();  -- no newer than that of the DELETE
    v_next_xid bigint;
    v_running_xids bigint[];
    v_updates "stored_queue".lane_update[];
BEGIN
    WITH taken AS (
        DELETE FROM "stored_queue".lane_update_v2
        WHERE ctid = ANY (ARRAY(SELECT location FROM "stored_queue".new_updates_v1(NULL) LIMIT p_n)) RETURNING *
    )
    SELECT array_agg((scope, kind, job_group, place)::"stored_queue".lane_update) INTO v_updates FROM taken;
    IF v_updates IS NULL OR cardinality(v_updates) = p_n THEN
        RETURN v_updates;
    END IF;
    -- A snapshot does not list its own transaction, which may append more updates.
    v_next_xid := least(pg_snapshot_xmax(v_seen), pg_current_xact_id())::text::bigint;
    v_running_xids := ARRAY(SELECT x::text::bigint FROM pg_snapshot_xip(v_seen) x WHERE x < pg_current_xact_id());
    UPDATE "stored_queue".lane_watermark SET
        number = number + 1, server_start = pg_postmaster_start_time(), next_xid = v_next_xid,
        running_xids = v_running_xids
    WHERE ctid = (SELECT ctid FROM "stored_queue".lane_watermark ORDER BY number DESC LIMIT 1);
    IF NOT FOUND THEN
        INSERT INTO "stored_queue".lane_watermark
        VALUES ("stored_queue".clock_v1(), pg_postmaster_start_time(), v_next_xid, v_running_xids);
    END IF;
    RETURN v_updates;
END $$;
CREATE FUNCTION stored_queue.taken_slots_v1(p_now bigint) RETURNS TABLE(scope bytea, kind bytea, job_group bytea, grouped boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT scope, kind, job_group, grouped FROM "stored_queue".job WHERE state = 1
    UNION ALL SELECT scope, kind, job_group, job_group <> '' FROM "stored_queue".reserved_slot WHERE ends_at > p_now
$$;
CREATE FUNCTION stored_queue.tidy_scheduler_v1(p_now bigint) RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_unused_before bigint := p_now - 604800000000;
    v_listed_before bigint := "stored_queue".clock_v1() - 60000000;
    v_past bigint := greatest(p_now - 10000000, 0);  -- the 10 seconds are for callers whose time is behind this one's
    v_rows tid[];
    v_keys "stored_queue".limit_total[];
    k "stored_queue".limit_total;
BEGIN
    PERFORM "stored_queue".end_pauses_v1(p_now);
    DELETE FROM "stored_queue".pause_end WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM "stored_queue".pause_end WHERE until < v_past FOR UPDATE SKIP LOCKED
    ));
    v_rows := ARRAY(SELECT ctid FROM "stored_queue".key_setting WHERE cooldown_until < v_past FOR UPDATE SKIP LOCKED);
    DELETE FROM "stored_queue".key_setting
    WHERE ctid = ANY (v_rows) AND num_nonnulls(running, rate_count, cost_count, waiting) = 0;
    UPDATE "stored_queue".key_setting SET cooldown_until = NULL WHERE ctid = ANY (v_rows);
    IF NOT EXISTS (SELECT FROM "stored_queue".pending_updates_v1(NULL)) AND NOT EXISTS (SELECT FROM "stored_queue".limit_start)
        AND NOT EXISTS (SELECT FROM "stored_queue".limit_total) AND NOT EXISTS (SELECT FROM "stored_queue".lease_list)
        AND NOT EXISTS (SELECT FROM "stored_queue".turn WHERE at < v_unused_before)
    THEN
        RETURN;
    END IF;
    -- These two read past the rows that an override's longer window keeps, so they run before the lock is taken.
    v_rows := ARRAY(
        SELECT old.ctid FROM "stored_queue".job_limit l, LATERAL (
            SELECT ctid FROM "stored_queue".limit_start s WHERE name = l.name AND at <= v_past - l.rate_us
                AND (at > v_past - (SELECT rate_us FROM "stored_queue".key_setting WHERE name = s.name AND key = s.key))
                    IS NOT TRUE
            ORDER BY at
        ) old
    );
    v_keys := ARRAY(
        SELECT (b.name, key, max(at), 0)::"stored_queue".limit_total FROM "stored_queue".limit_budget b, LATERAL (
            SELECT key, at FROM "stored_queue".limit_spend s WHERE name = b.name AND at <= v_past - b.cost_us
                AND (at > v_past - (SELECT cost_us FROM "stored_queue".key_setting WHERE name = s.name AND key = s.key))
                    IS NOT TRUE
            ORDER BY at
        ) old GROUP BY b.name, key
    );
    PERFORM "stored_queue".lock_scheduler_v1();
    DELETE FROM "stored_queue".turn WHERE at < v_unused_before;
    DELETE FROM "stored_queue".lease_list WHERE started_at < v_listed_before;
    DELETE FROM "stored_queue".lane_update_v2 WHERE ctid = ANY (ARRAY(
        SELECT location FROM "stored_queue".new_updates_v1(NULL)
        WHERE coalesce(width_bucket(kind, (SELECT limited_kinds FROM "stored_queue".meta)), 0) % 2 = 0
    ));
    PERFORM "stored_queue".update_lanes_v1(0);
    DELETE FROM "stored_queue".limit_start WHERE ctid = ANY (v_rows) AND (at <= v_past) IS TRUE;
    FOREACH k IN ARRAY v_keys LOOP
        UPDATE "stored_queue".limit_total
        SET total = "stored_queue".spent_v1(k.name, k.key, k.counted_after), counted_after = k.counted_after
        WHERE name = k.name AND key = k.key AND counted_after < k.counted_after;
        DELETE FROM "stored_queue".limit_spend WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_queue".limit_spend WHERE name = k.name AND key = k.key AND at <= k.counted_after
            ORDER BY at, number
        ));
        DELETE FROM "stored_queue".limit_total WHERE name = k.name AND key = k.key AND (
            SELECT at FROM "stored_queue".limit_spend WHERE name = k.name AND key = k.key
            ORDER BY at DESC, number DESC LIMIT 1
        ) IS NULL;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.tidy_v1() RETURNS void
    LANGUAGE plpgsql
    SET jit TO 'off'
    AS $_$
DECLARE
    v_now bytea := int8send("stored_queue".clock_v1());
BEGIN
    IF NOT pg_try_advisory_xact_lock((SELECT tableoid::integer FROM "stored_queue".meta), 1953064057) THEN  -- "tidy"
        RETURN;
    END IF;
    WITH folded AS (
        DELETE FROM "stored_queue".count_delta WHERE (scope, kind, state) IN (
            SELECT scope, kind, state FROM "stored_queue".count_delta GROUP BY scope, kind, state
            HAVING count(*) > 1 OR (sum(delta) = 0 AND max(at) < (SELECT max(at) FROM "stored_queue".count_delta))
        ) IS TRUE  -- makes it a hash lookup instead of a join, whose plan would depend on volatile statistics
        RETURNING *
    )
    INSERT INTO "stored_queue".count_delta
    SELECT scope, kind, state, sum(delta), max(at) FROM folded GROUP BY scope, kind, state
    HAVING sum(delta) <> 0 OR max(at) = (SELECT max(at) FROM "stored_queue".count_delta);  -- keeps the latest time
    -- Completions and failures are totalled by kind. A kind that has had none for an hour moves to its scope's empty
    -- kind, so that the table does not grow with every kind ever used.
    WITH idle AS (
        DELETE FROM "stored_queue".count_delta
        WHERE state < 0 AND kind <> '' AND at < (SELECT max(at) - 3600000000 FROM "stored_queue".count_delta)
        RETURNING *
    )
    INSERT INTO "stored_queue".count_delta SELECT scope, '', state, sum(delta), max(at) FROM idle GROUP BY scope, state;
    EXECUTE $delete$
        DELETE FROM "stored_queue".receipt WHERE call = ANY (ARRAY(
            SELECT call FROM "stored_queue".receipt WHERE call < $1 ORDER BY call LIMIT 10000 FOR UPDATE SKIP LOCKED
        ))
    $delete$ USING v_now;
    PERFORM "stored_queue".trim_arrivals_v1();
END $_$;
CREATE FUNCTION stored_queue.trim_arrivals_v1() RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
BEGIN
    DELETE FROM "stored_queue".arrival WHERE xid >= (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
        AND xid IS DISTINCT FROM pg_current_xact_id_if_assigned()::text::bigint;
    DELETE FROM "stored_queue".arrival WHERE xid < (SELECT max(xid) FROM "stored_queue".arrival) - "stored_queue".kept_arrivals_v1();
END $$;
CREATE FUNCTION stored_queue.unfinished_claim_v1() RETURNS stored_queue.claimed_v1
    LANGUAGE sql STABLE
    RETURN json_populate_record(NULL::stored_queue.claimed_v1, '{"id": ""}'::json);
CREATE FUNCTION stored_queue.unmarked_jobs_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS TABLE(place bytea, scope bytea, kind bytea, job_group bytea, is_limited boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT place, scope, kind, job_group, EXISTS (
        SELECT FROM "stored_queue".lease_limits_v1() l WHERE "stored_queue".limit_matches_v1(l, j.scope, j.kind, j.grouped)
    )
    FROM "stored_queue".job j
    WHERE NOT ready AND not_before <= p_now AND "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now)
        AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        AND NOT "stored_queue".is_paused_v1(scope, kind)
$$;
CREATE FUNCTION stored_queue.unpark_v1(p_scope bytea, p_kind bytea, p_group bytea) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_last CONSTANT bytea := decode(repeat('ff', 33), 'hex');
    v_ids bytea[];
BEGIN
    v_ids := ARRAY(
        WITH RECURSIVE lanes (scope, job_group, kind) AS (
            SELECT coalesce(p_scope, ''), coalesce(p_group, ''), ''::bytea  -- sorts before every kind
            UNION ALL SELECT later.* FROM lanes l, LATERAL (
                SELECT scope, job_group, kind FROM "stored_queue".parked_job
                WHERE (scope, job_group, kind) >= (l.scope, l.job_group, l.kind || decode('00', 'hex'))
                ORDER BY scope, job_group, kind LIMIT 1
            ) later WHERE (later.scope, later.job_group) <= (coalesce(p_scope, v_last), coalesce(p_group, v_last))
        )
        SELECT id FROM lanes l, "stored_queue".max_cost_v1(scope, kind, job_group) max_cost, LATERAL (
            SELECT id FROM "stored_queue".parked_job WHERE scope = l.scope AND job_group = l.job_group AND kind = l.kind
                AND cost <= coalesce(max_cost, 9223372036854775807) OFFSET 0
        ) jobs WHERE kind = coalesce(p_kind, kind)
    );
    WITH fitting AS (
        DELETE FROM "stored_queue".parked_job WHERE id = ANY (v_ids)
        RETURNING id, version, not_before
    ), unparked AS (
        UPDATE "stored_queue".job j SET ready = true, not_before = f.not_before FROM fitting f
        WHERE j.id = ANY (ARRAY[f.id]) AND (j.version = f.version) IS TRUE  -- see update_jobs_v1
        RETURNING scope, kind, job_group, place
    ), lanes AS (
        INSERT INTO "stored_queue".lane_update_v2
        SELECT scope, kind, job_group, (min(ARRAY[place]))[1] FROM unparked
        GROUP BY scope, kind, job_group, "stored_queue".priority_of_v1(place)
    )
    INSERT INTO "stored_queue".arrival (scope, kind, place)
    SELECT scope, kind, (min(ARRAY[place]))[1] FROM unparked GROUP BY scope, kind;
END $$;
CREATE FUNCTION stored_queue.unpaused_candidates_v1(p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint) RETURNS bytea[]
    LANGUAGE sql STABLE
    AS $_$
    SELECT "stored_queue".unpaused_candidates_v2($1, $2, $3, $4, NULL)
$_$;
CREATE FUNCTION stored_queue.unpaused_candidates_v2(p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint, p_spans stored_queue.span_v1[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_head_size bigint := 2 * p_n + 256;
    v_places bytea[] := '{}';
    v_found bytea[];
    v_paused bytea[];
    v_kind bytea;
    v_scope bytea;
    v_spans "stored_queue".span_v1[];
    v_seen bigint;
    v_blocked_kinds bytea[] := '{}';
BEGIN
    FOR v_kind, v_spans IN
        SELECT * FROM "stored_queue".spans_by_kind_v1(coalesce(p_spans, "stored_queue".open_spans_v1(p_kinds, '')), p_kinds)
    LOOP
        v_paused := ARRAY(SELECT scope FROM "stored_queue".pause WHERE kind IN ('', v_kind));
        SELECT count(*), coalesce(array_agg(place) FILTER (WHERE scope <> ALL (v_paused)), '{}') INTO v_seen, v_found
        FROM (
            SELECT scope, place
            FROM unnest(v_spans), "stored_queue".span_jobs_v1(NULL, kind, low, high, p_after, v_head_size, p_now)
            LIMIT v_head_size
        ) head;
        IF v_seen = v_head_size AND cardinality(v_found) < p_n THEN
            v_blocked_kinds := v_blocked_kinds || v_kind;
        ELSE
            v_places := v_places || v_found;
        END IF;
    END LOOP;
    v_scope := decode(repeat('ff', 33), 'hex');
    WHILE cardinality(v_blocked_kinds) > 0 LOOP
        SELECT scope INTO v_scope FROM "stored_queue".job WHERE ready AND scope < v_scope ORDER BY scope DESC LIMIT 1;
        EXIT WHEN NOT FOUND;
        v_places := v_places || "stored_queue".candidates_v2(
            v_scope, "stored_queue".unpaused_v1(v_scope, v_blocked_kinds), p_after, p_n, p_now, false, p_spans
        );
    END LOOP;
    RETURN ARRAY(SELECT unnest(v_places) ORDER BY 1 LIMIT p_n);
END $$;
CREATE FUNCTION stored_queue.unpaused_v1(p_scope bytea, p_kinds bytea[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN ARRAY(
        SELECT k.kind FROM unnest(p_kinds) k (kind)
        WHERE NOT EXISTS (SELECT FROM "stored_queue".pause p WHERE p.scope IN ('', p_scope) AND p.kind IN ('', k.kind))
    );
END $$;
CREATE FUNCTION stored_queue.update_jobs_v1(p_jobs stored_queue.job_v1[], p_version bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_count bigint;
BEGIN
    UPDATE "stored_queue".job j SET
        version = p_version, place = w.place, state = w.state, archived = w.archived, ready = w.ready,
        moved_at = w.moved_at, payload_bytes = w.payload_bytes, not_before = w.not_before, expires_at = w.expires_at,
        deadline = w.deadline, record = w.record, requeued = w.requeued,
        stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
    FROM (SELECT * FROM unnest(p_jobs) ORDER BY id) w
    -- Without a plain equality, the only possible join is one primary key lookup per job.
    WHERE j.id = ANY (ARRAY[w.id]) AND (j.version = w.expected_version) IS TRUE;
    GET DIAGNOSTICS v_count = ROW_COUNT;
    IF v_count < cardinality(p_jobs) THEN
        RAISE SQLSTATE 'TQ100';
    END IF;
    RETURN true;
EXCEPTION WHEN SQLSTATE 'TQ100' THEN
    RETURN false;
END $$;
CREATE FUNCTION stored_queue.update_lanes_v1(p_now bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_batch CONSTANT integer := 10000;
    v_many CONSTANT integer := 100;
    v_epoch CONSTANT bigint := "stored_queue".lane_epoch_v1();
    v_updates "stored_queue".lane_update[];
    v_opened "stored_queue".lane_update[];
    v_empty tid[];
    v_behind tid[];
    v_heads tid[];
BEGIN
    PERFORM "stored_queue".adopt_lanes_v1(v_batch);
    v_updates := "stored_queue".take_updates_v1(v_batch);
    WITH ended AS (
        DELETE FROM "stored_queue".reserved_slot WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_queue".reserved_slot WHERE ends_at <= p_now LIMIT v_batch FOR UPDATE SKIP LOCKED
        ))
        RETURNING (scope, kind, job_group, NULL)::"stored_queue".lane_update AS u
    )
    SELECT v_updates || array_agg(u) INTO v_updates FROM ended;
    -- A lease would correct many lanes one at a time. Under a budget, it would keep visiting the kinds of empty ones.
    IF cardinality(v_updates) >= v_many OR (cardinality(v_updates) > 0 AND EXISTS (SELECT FROM "stored_queue".limit_budget))
    THEN
        WITH touched AS MATERIALIZED (
            SELECT l.*,
                (SELECT place FROM "stored_queue".row_jobs_v1(u.scope, u.kind, u.job_group, l.place, 0) LIMIT 1) AS first
            FROM (SELECT DISTINCT scope, kind, job_group FROM unnest(v_updates) WHERE place IS NULL) u, LATERAL (
                SELECT ctid AS location, place FROM "stored_queue".lane_v2
                WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group AND kind = u.kind OFFSET 0
            ) l
        )
        SELECT array_agg(location) FILTER (WHERE first IS NULL), array_agg(location) FILTER (WHERE first > place)
        INTO v_empty, v_behind FROM touched;
        DELETE FROM "stored_queue".lane_v2 WHERE ctid = ANY (v_empty);
        UPDATE "stored_queue".lane_v2 l SET place = coalesce(
            (SELECT place FROM "stored_queue".row_jobs_v1(l.scope, l.kind, l.job_group, l.place, 0) LIMIT 1), place
        ) WHERE ctid = ANY (v_behind);
    END IF;
    v_opened := ARRAY(
        SELECT (scope, kind, job_group, place)::"stored_queue".lane_update FROM (
            (
                SELECT * FROM "stored_queue".lane_v2 WHERE epoch = v_epoch AND closed_until <= p_now
                ORDER BY closed_until LIMIT v_batch
            )
            UNION ALL
            SELECT l.* FROM (SELECT DISTINCT scope, job_group FROM unnest(v_updates)) u, LATERAL (
                SELECT DISTINCT ON (kind) * FROM "stored_queue".lane_v2
                WHERE scope = u.scope AND epoch = v_epoch AND job_group = u.job_group ORDER BY kind, priority
            ) l WHERE l.closed_until IS NOT NULL
        ) closed
        UNION ALL SELECT u FROM unnest(v_updates) u WHERE place IS NOT NULL
    );
    IF cardinality(v_opened) > 0 THEN
        WITH opened AS (
            INSERT INTO "stored_queue".lane_v2 AS lane (scope, kind, job_group, priority, place, epoch)
            SELECT DISTINCT ON (1, 2, 3, 4) scope, kind, job_group, "stored_queue".priority_of_v1(place), place, v_epoch
            FROM unnest(v_opened) ORDER BY 1, 2, 3, 4, 5
            ON CONFLICT (scope, epoch, job_group, kind, priority) DO UPDATE
            SET place = least(lane.place, excluded.place), closed_until = NULL
            WHERE excluded.place < lane.place OR lane.closed_until IS NOT NULL
            RETURNING *
        )
        INSERT INTO "stored_queue".scope_head_v2 AS head (scope, kind, place, epoch)
        SELECT DISTINCT ON (1, 2) scope, kind, place, v_epoch FROM opened ORDER BY 1, 2, 3
        ON CONFLICT (scope, epoch, kind) DO UPDATE SET place = excluded.place WHERE excluded.place < head.place;
    END IF;
    v_heads := ARRAY(
        (SELECT ctid FROM "stored_queue".scope_head_v2 WHERE epoch = v_epoch AND closed_until <= p_now ORDER BY closed_until)
        UNION ALL
        SELECT h.ctid FROM (SELECT DISTINCT scope FROM unnest(v_updates || v_opened)) u, LATERAL (
            SELECT ctid, closed_until FROM "stored_queue".scope_head_v2 WHERE scope = u.scope AND epoch = v_epoch OFFSET 0
        ) h WHERE h.closed_until IS NOT NULL
    );
    IF cardinality(v_heads) > 0 THEN
        UPDATE "stored_queue".scope_head_v2 SET closed_until = NULL WHERE ctid = ANY (v_heads);
    END IF;
    RETURN coalesce(cardinality(v_updates), 0) < v_batch AND cardinality(v_opened) < v_batch;
END $$;
CREATE FUNCTION stored_queue.update_upgrade_wait_v1() RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    w "stored_queue".upgrade_wait;
    v_open text[];
BEGIN
    FOR w IN SELECT * FROM "stored_queue".upgrade_wait FOR UPDATE SKIP LOCKED LOOP
        PERFORM set_config('synchronous_commit', 'off', true);
        v_open := ARRAY(
            SELECT id FROM pg_locks, coalesce(virtualxid, transactionid::text) id
            WHERE granted AND mode = 'ExclusiveLock' AND id = ANY (coalesce(w.transactions, ARRAY[id])) AND (
                pid IS NULL  -- a prepared transaction
                OR pid <> pg_backend_pid() AND pid IN (
                    SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND usesysid IS NOT NULL
                )
            )
        );
        IF v_open = '{}' THEN
            DELETE FROM "stored_queue".upgrade_wait WHERE version = w.version;
        ELSIF (w.transactions <@ v_open) IS NOT TRUE THEN
            UPDATE "stored_queue".upgrade_wait SET transactions = v_open WHERE version = w.version;
        END IF;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.would_overtake_v1(s stored_queue.search_v1, p_scope bytea, p_kind bytea, p_group bytea, p_place bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    l "stored_queue".job_limit;
    v_key bytea;
    v_has_arrived boolean;
    v_may_be_freed boolean;
BEGIN
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN NOT l.ordered OR NOT "stored_queue".limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        v_key := "stored_queue".limit_key_v1(l.per, p_scope, p_kind, p_group);
        PERFORM FROM "stored_queue".new_updates_v1(NULL) UNION ALL (SELECT FROM ONLY "stored_queue".lane_update ORDER BY scope)
        LIMIT 1;
        EXIT WHEN NOT FOUND;  -- usually nothing is pending, which that query finds sooner than the next
        SELECT bool_or(place < p_place), count(*) > 0 INTO v_has_arrived, v_may_be_freed
        FROM "stored_queue".pending_updates_v1(CASE WHEN l.per IN ('group', 'scope') THEN p_scope END)
        WHERE "stored_queue".limit_matches_v1(l, scope, kind, job_group <> '')
            AND "stored_queue".limit_key_v1(l.per, scope, kind, job_group) = v_key;
        IF v_has_arrived THEN
            RETURN true;
        END IF;
        CONTINUE WHEN NOT v_may_be_freed;
        PERFORM FROM (
            SELECT * FROM "stored_queue".lane_v2 WHERE l.per = 'group' AND scope = p_scope AND job_group = p_group
            UNION ALL SELECT * FROM "stored_queue".lane_v2 WHERE l.per <> 'group'
                AND scope BETWEEN "stored_queue".key_low_v1(l, v_key) AND "stored_queue".key_high_v1(l, v_key)
        ) other
        WHERE epoch = "stored_queue".lane_epoch_v1() AND place < p_place
            AND "stored_queue".limit_matches_v1(l, scope, kind, job_group <> '')
            AND "stored_queue".limit_key_v1(l.per, scope, kind, job_group) = v_key
            AND p_place > (SELECT j.place FROM "stored_queue".row_jobs_v1(scope, kind, job_group, other.place, 0) j LIMIT 1)
        LIMIT 1;
        IF FOUND THEN
            RETURN true;
        END IF;
    END LOOP;
    RETURN false;
END $$;
CREATE FUNCTION stored_queue.write_related_v1(p_blobs stored_queue.blob_v1[], p_links stored_queue.link_v1[], p_releases stored_queue.release_v1[], p_data stored_queue.data_v1[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    l "stored_queue".link_v1;
    r "stored_queue".release_v1;
    d "stored_queue".data_v1;
BEGIN
    INSERT INTO "stored_queue".blob SELECT * FROM unnest(p_blobs)
    ON CONFLICT (id, is_result) DO UPDATE SET value = excluded.value;
    FOREACH l IN ARRAY coalesce(p_links, '{}') LOOP
        IF l.is_added THEN
            INSERT INTO "stored_queue".link VALUES (l.dependency, l.dependent) ON CONFLICT DO NOTHING;
        ELSE
            DELETE FROM "stored_queue".link WHERE (dependency, dependent) = (l.dependency, l.dependent);
        END IF;
    END LOOP;
    FOREACH r IN ARRAY coalesce(p_releases, '{}') LOOP
        IF r.at IS NULL THEN
            DELETE FROM "stored_queue".pending_release WHERE id = r.id;
        ELSE
            INSERT INTO "stored_queue".pending_release VALUES (r.id, r.at) ON CONFLICT (id) DO UPDATE SET at = excluded.at;
        END IF;
    END LOOP;
    FOREACH d IN ARRAY coalesce(p_data, '{}') LOOP
        IF d.value IS NULL THEN
            DELETE FROM "stored_queue".data WHERE key = d.key;
        ELSE
            INSERT INTO "stored_queue".data VALUES (d.key, d.value) ON CONFLICT (key) DO UPDATE SET value = excluded.value;
        END IF;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.write_v1(p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_versions stored_queue.version_v1[], p_inserted stored_queue.job_v1[], p_updated stored_queue.job_v1[], p_counts stored_queue.count_v1[], p_deleted stored_queue.version_v1[] DEFAULT NULL::stored_queue.version_v1[], p_keys stored_queue.key_v1[] DEFAULT NULL::stored_queue.key_v1[], p_blobs stored_queue.blob_v1[] DEFAULT NULL::stored_queue.blob_v1[], p_links stored_queue.link_v1[] DEFAULT NULL::stored_queue.link_v1[], p_releases stored_queue.release_v1[] DEFAULT NULL::stored_queue.release_v1[], p_data stored_queue.data_v1[] DEFAULT NULL::stored_queue.data_v1[], p_changes stored_queue.change_v1[] DEFAULT NULL::stored_queue.change_v1[], p_derives_changes boolean DEFAULT true, p_checks_backlog boolean DEFAULT true) RETURNS integer
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_is_current boolean := true;
    v_meta "stored_queue".meta;
    v_jobs "stored_queue".job_v1[] := p_updated || p_inserted;
    w "stored_queue".job_v1 := v_jobs[1];
BEGIN
    IF p_call IS NOT NULL THEN
        -- This waits for an earlier attempt that is still running.
        INSERT INTO "stored_queue".receipt VALUES (p_call) ON CONFLICT DO NOTHING;
        IF NOT FOUND THEN
            -- A commit can be visible before a synchronous standby has it. Writing makes this call wait for that.
            UPDATE "stored_queue".receipt SET leased = NULL WHERE call = p_call;
            RETURN (SELECT 1 + num_nonnulls(limited_kinds) FROM "stored_queue".meta);
        END IF;
    END IF;
    -- A past time is accepted: a call that is sent again has one, and it cannot expire a lease early.
    IF p_checks_clock AND p_now > "stored_queue".clock_v1() + 5000000 THEN
        RAISE 'the time of the call is more than 5 seconds ahead of the database clock' USING ERRCODE = 'TQ001';
    END IF;
    -- Enabling the feed or a limit locks `job` to wait for running writes, so lock it before reading the settings.
    LOCK TABLE "stored_queue".job IN ROW EXCLUSIVE MODE;
    SELECT * INTO v_meta FROM "stored_queue".meta;
    IF v_meta.bounds_backlog AND p_checks_backlog AND p_inserted IS NOT NULL THEN
        PERFORM FROM "stored_queue".lock_backlogs_v1(ARRAY(
            SELECT (scope, kind, job_group)::"stored_queue".lane_v1 FROM unnest(p_inserted)
            UNION ALL SELECT (scope, kind, job_group)::"stored_queue".lane_v1 FROM unnest(p_updated) WHERE state = 0
        )) WHERE NOT fits;
        IF FOUND THEN
            DELETE FROM "stored_queue".receipt WHERE call = p_call;
            RETURN -1;
        END IF;
    END IF;
    IF p_keys IS NOT NULL THEN
        v_is_current := "stored_queue".swap_keys_v1(p_keys, p_versions);
    ELSIF p_versions IS NOT NULL THEN
        v_is_current := "stored_queue".lock_jobs_v1(p_versions);
    END IF;
    IF v_is_current AND cardinality(p_updated) = 1 THEN  -- needs no join and no subtransaction
        UPDATE "stored_queue".job SET
            version = p_version, place = w.place, state = w.state, archived = w.archived, ready = w.ready,
            moved_at = w.moved_at, payload_bytes = w.payload_bytes, not_before = w.not_before,
            expires_at = w.expires_at, deadline = w.deadline, record = w.record, requeued = w.requeued,
            stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
        WHERE id = w.id AND version = w.expected_version;
        v_is_current := FOUND;
    ELSIF v_is_current AND p_updated IS NOT NULL THEN
        v_is_current := "stored_queue".update_jobs_v1(p_updated, p_version);
    END IF;
    IF NOT v_is_current THEN
        DELETE FROM "stored_queue".receipt WHERE call = p_call;
        RETURN 0;
    END IF;
    IF p_inserted IS NOT NULL THEN
        INSERT INTO "stored_queue".job (
            version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, grouped, stamp_floor
        )
        SELECT p_version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, job_group <> '', nullif(expected_version, 0)
        FROM unnest(p_inserted);
    END IF;
    IF cardinality(v_jobs) > 1 THEN
        INSERT INTO "stored_queue".arrival (scope, kind, place, not_before)
        SELECT scope, kind, CASE WHEN ready THEN (min(ARRAY[place]))[1] || (max(ARRAY[high]))[1] END,
            min(not_before) FILTER (WHERE NOT ready)
        FROM unnest(v_jobs) WITH ORDINALITY, LATERAL (
            SELECT CASE WHEN ordinality <= cardinality(p_updated) THEN place ELSE "stored_queue".priority_end_v1(place) END
        ) span (high)
        WHERE ready OR not_before IS NOT NULL
        GROUP BY scope, kind, ready, CASE WHEN ready THEN "stored_queue".arrival_key_v1(high, cardinality(p_updated)) END;
    ELSIF w.ready THEN
        INSERT INTO "stored_queue".arrival (scope, kind, place) VALUES (
            w.scope, w.kind,
            w.place || CASE WHEN p_updated IS NULL THEN "stored_queue".priority_end_v1(w.place) ELSE w.place END
        );
    ELSIF w.not_before IS NOT NULL THEN
        INSERT INTO "stored_queue".arrival (scope, kind, not_before) VALUES (w.scope, w.kind, w.not_before);
    END IF;
    IF p_deleted IS NOT NULL THEN
        PERFORM "stored_queue".purge_v1(ARRAY(SELECT d.id FROM unnest(p_deleted) d));
    END IF;
    IF num_nonnulls(p_blobs, p_links, p_releases, p_data) > 0 THEN
        PERFORM "stored_queue".write_related_v1(p_blobs, p_links, p_releases, p_data);
    END IF;
    IF p_counts IS NOT NULL THEN
        INSERT INTO "stored_queue".count_delta SELECT scope, kind, state, delta, p_now FROM unnest(p_counts);
    END IF;
    IF v_meta.limited_kinds IS NOT NULL THEN
        INSERT INTO "stored_queue".lane_update_v2
        SELECT DISTINCT ON (1, 2, 3, "stored_queue".priority_of_v1(place))
            scope, kind, job_group, CASE WHEN ready THEN place END AS ready_place
        FROM unnest(v_jobs) WHERE state <> 1 AND NOT archived AND width_bucket(kind, v_meta.limited_kinds) % 2 = 1
        ORDER BY 1, 2, 3, "stored_queue".priority_of_v1(place), ready_place;
    END IF;
    IF v_meta.changes_kept > 0 THEN
        INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, state, at, convert_from(transition, 'UTF8') FROM unnest(p_changes)
        UNION ALL
        SELECT scope, id, kind, state, moved_at, convert_from(transition, 'UTF8') FROM unnest(v_jobs)
        WHERE p_derives_changes AND transition <> 'extended';
    END IF;
    RETURN 1 + num_nonnulls(v_meta.limited_kinds);
END $$;
CREATE TABLE stored_queue.access_tokens (
    is_only_row boolean DEFAULT true NOT NULL,
    document bytea,
    version bytea,
    csrf_secret bytea DEFAULT (uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) NOT NULL,
    CONSTRAINT access_tokens_is_only_row_check CHECK (is_only_row)
);
CREATE TABLE stored_queue.arrival (
    xid bigint DEFAULT ((pg_current_xact_id())::text)::bigint NOT NULL,
    number bigint NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    place bytea,
    not_before bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_truncate='false');
ALTER TABLE stored_queue.arrival ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME stored_queue.arrival_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE stored_queue.backlog_lock (
    bucket integer NOT NULL
);
CREATE TABLE stored_queue.blob (
    id bytea NOT NULL,
    is_result boolean NOT NULL,
    value bytea NOT NULL
);
ALTER TABLE ONLY stored_queue.blob ALTER COLUMN value SET COMPRESSION lz4;
CREATE TABLE stored_queue.change (
    arrival bigint NOT NULL,
    seq bigint,
    scope bytea NOT NULL,
    id bytea NOT NULL,
    kind bytea NOT NULL,
    state smallint NOT NULL,
    at bigint NOT NULL,
    transition text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_truncate='false');
ALTER TABLE ONLY stored_queue.change REPLICA IDENTITY FULL;
ALTER TABLE stored_queue.change ALTER COLUMN arrival ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME stored_queue.change_arrival_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE stored_queue.count_delta (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    state smallint NOT NULL,
    delta bigint NOT NULL,
    at bigint NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000');
ALTER TABLE ONLY stored_queue.count_delta REPLICA IDENTITY FULL;
CREATE TABLE stored_queue.data (
    key bytea NOT NULL,
    value bytea NOT NULL
);
CREATE TABLE stored_queue.feed (
    is_only_row boolean DEFAULT true NOT NULL,
    oldest bigint DEFAULT 0 NOT NULL,
    newest bigint DEFAULT 0 NOT NULL,
    CONSTRAINT feed_is_only_row_check CHECK (is_only_row)
);
CREATE TABLE stored_queue.job_cost (
    id bytea NOT NULL,
    cost bigint NOT NULL
);
CREATE TABLE stored_queue.job_key (
    scope bytea NOT NULL,
    is_unique boolean NOT NULL,
    key bytea NOT NULL,
    id bytea NOT NULL
);
CREATE TABLE stored_queue.lane (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    place bytea NOT NULL,
    closed_until bigint
)
WITH (autovacuum_vacuum_scale_factor='0', vacuum_truncate='false', autovacuum_vacuum_threshold='50');
CREATE TABLE stored_queue.lane_epoch (
    number bigint NOT NULL,
    epoch bigint NOT NULL,
    dead_reads bigint NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE TABLE stored_queue.lane_update_v2 (
    xid bigint DEFAULT ((pg_current_xact_id())::text)::bigint NOT NULL,
    number bigint NOT NULL
)
INHERITS (stored_queue.lane_update)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
ALTER TABLE stored_queue.lane_update_v2 ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME stored_queue.lane_update_v2_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE stored_queue.lane_v2 (
    epoch bigint NOT NULL,
    priority bytea NOT NULL
)
INHERITS (stored_queue.lane)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE TABLE stored_queue.lane_watermark (
    number bigint NOT NULL,
    server_start timestamp with time zone NOT NULL,
    next_xid bigint NOT NULL,
    running_xids bigint[] NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE TABLE stored_queue.limit_budget (
    name bytea NOT NULL,
    scope bytea,
    per text NOT NULL,
    kind_bounds bytea[] NOT NULL,
    cost_count bigint NOT NULL,
    cost_us bigint NOT NULL
);
CREATE TABLE stored_queue.limit_spend (
    name bytea NOT NULL,
    key bytea NOT NULL,
    at bigint NOT NULL,
    number bigint NOT NULL,
    cost bigint NOT NULL,
    id bytea NOT NULL,
    generation bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
ALTER TABLE stored_queue.limit_spend ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME stored_queue.limit_spend_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE stored_queue.limit_start (
    name bytea NOT NULL,
    key bytea NOT NULL,
    at bigint NOT NULL,
    seq bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
ALTER TABLE ONLY stored_queue.limit_start REPLICA IDENTITY FULL;
CREATE TABLE stored_queue.limit_total (
    name bytea NOT NULL,
    key bytea NOT NULL,
    counted_after bigint NOT NULL,
    total bigint NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');
CREATE TABLE stored_queue.link (
    dependency bytea NOT NULL,
    dependent bytea NOT NULL
);
CREATE TABLE stored_queue.meta (
    is_only_row boolean DEFAULT true NOT NULL,
    generation_floor bigint DEFAULT 0 NOT NULL,
    changes_kept bigint DEFAULT 0 NOT NULL,
    limited_kinds bytea[],
    bounds_backlog boolean DEFAULT false NOT NULL,
    CONSTRAINT meta_is_only_row_check CHECK (is_only_row)
);
CREATE TABLE stored_queue.migration (
    telha_version integer NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE stored_queue.parked_job (
    id bytea NOT NULL,
    version bigint NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    not_before bigint,
    cost bigint NOT NULL
);
CREATE TABLE stored_queue.pause (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    at bigint NOT NULL,
    actor bytea NOT NULL
);
CREATE TABLE stored_queue.pause_end (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    at bigint NOT NULL,
    until bigint NOT NULL
);
CREATE TABLE stored_queue.pending_release (
    id bytea NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE stored_queue.receipt (
    call bytea NOT NULL,
    leased integer
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_truncate='false');
CREATE TABLE stored_queue.reserved_slot (
    id bytea NOT NULL,
    generation bigint NOT NULL,
    worker bytea NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    ends_at bigint NOT NULL
);
CREATE TABLE stored_queue.scope (
    scope bytea NOT NULL,
    name bytea NOT NULL
);
CREATE TABLE stored_queue.setting (
    name bytea NOT NULL,
    value bytea NOT NULL
);
CREATE TABLE stored_queue.setting_request (
    name bytea NOT NULL,
    digest bytea NOT NULL,
    value bytea NOT NULL,
    expires_at bigint NOT NULL
);
CREATE SEQUENCE stored_queue.sweep_counter
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE stored_queue.sweep_counter OWNED BY stored_queue.lease_list.number;
CREATE TABLE stored_queue.turn (
    filter bytea NOT NULL,
    scope bytea NOT NULL,
    used integer NOT NULL,
    at bigint NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE stored_queue.upgrade_wait (
    version integer NOT NULL,
    transactions text[]
);
CREATE TABLE stored_queue.weight (
    scope bytea NOT NULL,
    weight integer NOT NULL
);
CREATE TABLE stored_queue.worker (
    id bytea NOT NULL,
    started_at bigint NOT NULL,
    scope bytea NOT NULL,
    seen_at bigint NOT NULL,
    details bytea NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');
INSERT INTO stored_queue.access_tokens VALUES (true, NULL, NULL, '\x1c4673d791324522a0e50165b253308215cbeb1a65fd4d5f973f7073bf79b971');
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (729, 1, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', '\x800006379da05b600001977420dc007000af27c78be991626e80ff', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (739, 2, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x800006379da05b600401977420dc0070048c71087a40909b9680ff', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (742, 3, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', NULL, 1750086400000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (742, 4, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x800006379da05b600401977420dc0070048c71087a40909b96800006379da05b600701977420dc007007a6e888fef2b53518', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (756, 5, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', NULL, 1750000060000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (759, 6, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', NULL, 1750000060000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 0, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 0, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 1, 0, 1750000000000002);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', 0, 1, 1750000000000002);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x636c6f7365', 0, 1, 1750000000000002);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 1, 0, 1750000000000007);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', 0, 1, 1750000000000007);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, 4, 1750000000000007);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 0, 1, 1750000000000008);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', 1, -1, 1750000000000008);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, 0, 1750000000000008);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', 0, 1, 1750000000000008);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 2, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', -1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', 0, 0, 0);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 2, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', -1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', 0, 0, 0);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, -1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 0, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', 1, -1, 1750000000000000);
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e6379fce583cab12819', '\x6368696c642030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702031206c656173652033313737303133323839303632363637');
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e7300000001', '\x7b226e756d626572223a312c2274797065223a226465666572222c226e616d65223a22636c6f73655c6e6e656564732074656c68612d717565756520302e33222c22737461727465645f6174223a313735303030303030303030303030302c22656e6465645f6174223a313735303030303030303030303030302c22696e707574223a2233306431313538323132323737303063222c226c65617365223a317d0a2230313937373432302d646330302d373030322d396433302d39653164383634636237313422');
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e7300000002', '\x7b226e756d626572223a322c2274797065223a2273746570222c226e616d65223a226d656173757265222c22737461727465645f6174223a313735303030303030303030303030302c22656e6465645f6174223a313735303030303030303030303030302c22696e707574223a227e33353465316631396333613830383064222c226c65617365223a317d0a3930303030');
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e7300000003', '\x7b226e756d626572223a332c2274797065223a2273746570222c226e616d65223a226d656173757265222c22737461727465645f6174223a313735303030303030303030303030302c22656e6465645f6174223a313735303030303030303030303030302c22696e707574223a227e66636365363365623634353138653936222c226c65617365223a317d0a3930303031');
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e6400000004000e2caede0337d100000000', '\xf7ac0db7e4bebd1bcdc36f5ae5d0f58ea5f7bf26cac17d6807da12ddd1581bb0');
INSERT INTO stored_queue.data VALUES ('\x0b74656c68612e737465707308a047c25db15116a530180f0d86999e0000000000000000000000000000000001977420dc007000af27c78be991626e73ffffffff', '\x7b226e756d626572223a342c2274797065223a22676174686572222c226e616d65223a227061676573222c22737461727465645f6174223a313735303030303030303030303030302c226368696c6472656e223a342c22656e717565756564223a342c2267656e65726174696f6e223a333938393737393233343633333638312c22696e707574223a2239656532626663343265616635373166222c226c65617365223a317d0a');
INSERT INTO stored_queue.feed VALUES (true, 0, 0);
INSERT INTO stored_queue.job VALUES (5049919199390872467, 1750000000000000, 49, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420dc007001bf48525765b70729', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', '\x', '\x000006379da05b600101977420dc007001bf48525765b70729', NULL, '\x01dc0023c41001977420dc007001bf48525765b70729aa74656c68612e77616b65c4317b226a6f625f6964223a2230313937373432302d646330302d373030302d616632372d633738626539393136323665227d00cf0006379da05b6001000000c0c0cf7fffffffffffffffc064c09193cf0006379da05b6000a8656e717565756564c031c0c00000c092ad74656c68612d62617272696572a131c0c0c0c0c0c0d931626172726965722030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366501c41001977420dc007000af27c78be991626e02c41001977420dc007000af27c78be991626ec001');
INSERT INTO stored_queue.job VALUES (5049919199390872467, 1750000000000000, 2, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420dc0070029d309e1d864cb714', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x636c6f7365', '\x', '\x800006379da05b600201977420dc0070029d309e1d864cb714', NULL, '\x01dc0021c41001977420dc0070029d309e1d864cb714a5636c6f7365c4027b7dcc80cf0006379da05b6002000000c0c0cf7fffffffffffffffd94d6368696c642030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702031206c656173652033313737303133323839303632363637c0c09193cf0006379da05b6000a8656e717565756564c002c0c00000c0c0c0c0c0c0c0c0c0c0c42001977420dc007001bf48525765b7072901977420dc007000af27c78be991626e02c42001977420dc007001bf48525765b7072901977420dc007000af27c78be991626e');
INSERT INTO stored_queue.job VALUES (-2475949398861079844, 1750000000000000, 10, NULL, NULL, NULL, NULL, NULL, -6563411162512747541, 2, false, false, false, true, '\x01977420dc0070048c71087a40909b96', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600401977420dc0070048c71087a40909b96', NULL, '\x01dc0024c41001977420dc0070048c71087a40909b96a6737175617265c40a7b2270616765223a307dcc80cf0006379da05b6004020001c0c0c0d94d6368696c642030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a47465737493cf0006379da05b6000a9636f6d706c65746564c00ac0c00000c0c0c0c0c0c0c4013001c0c0c0c0c0c001a66d616e75616c');
INSERT INTO stored_queue.job VALUES (8509484597400518185, 1750000000000000, 10, NULL, NULL, NULL, NULL, NULL, 1841597000399691462, 2, false, false, false, true, '\x01977420dc007005b92adc6f8d0f2503', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600501977420dc007005b92adc6f8d0f2503', NULL, '\x01dc0024c41001977420dc007005b92adc6f8d0f2503a6737175617265c40a7b2270616765223a317dcc80cf0006379da05b6005020001c0c0c0d94d6368696c642031206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a47465737493cf0006379da05b6000a9636f6d706c65746564c00ac0c00000c0c0c0c0c0c0c4013101c0c0c0c0c0c001a66d616e75616c');
INSERT INTO stored_queue.job VALUES (1563629190884842528, 1750000000000000, 2, 1750086400000000, NULL, NULL, NULL, NULL, -7423404736337782737, 0, false, false, true, false, '\x01977420dc007000af27c78be991626e', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e646578696e67', '\x', '\x800006379da05b600001977420dc007000af27c78be991626e', NULL, '\x01dc0023c41001977420dc007000af27c78be991626ea8696e646578696e67c4027b7dcc80cf0006379da05b6000000001c0c0cf000637b1be32c000c0c0c09493cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a47465737495cf0006379da05b6000a8657874656e646564c005cf0006379da05b600093cf0006379da05b6000a872656c6561736564c002c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (1563629190884842528, 1750000000000000, 49, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420dc007003a39ebc8baa038e38', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', '\x', '\x000006379da05b600301977420dc007003a39ebc8baa038e38', NULL, '\x01dc0021c41001977420dc007003a39ebc8baa038e38aa74656c68612e77616b65c4317b226a6f625f6964223a2230313937373432302d646330302d373030302d616632372d633738626539393136323665227d00cf0006379da05b6003000000c0c0cf7fffffffffffffffc064c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a9636f616c6573636564c031c0c00000c092ac74656c68612d676174686572d9607b226e756d626572223a342c2274797065223a22676174686572222c226e616d65223a22222c22737461727465645f6174223a302c22656e717565756564223a342c2267656e65726174696f6e223a333938393737393233343633333638317dc0c0c0c0c0c0d92b656e64206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366501c41001977420dc007000af27c78be991626e02c41001977420dc007000af27c78be991626e');
INSERT INTO stored_queue.job VALUES (-565466255569294606, 1750000000000000, 10, 1750000060000000, NULL, NULL, NULL, NULL, 5298592372769604043, 0, false, false, true, true, '\x01977420dc007006b701e29c41209427', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600601977420dc007006b701e29c41209427', NULL, '\x01dc0024c41001977420dc007006b701e29c41209427a6737175617265c40a7b2270616765223a327dcc80cf0006379da05b6006000001c0c0cf0006379da3eee700d94d6368696c642032206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a47465737493cf0006379da05b6000a872656c6561736564c00ac0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001a66d616e75616c');
INSERT INTO stored_queue.job VALUES (2270172772362750924, 1750000000000000, 10, 1750000060000000, NULL, NULL, NULL, NULL, 9200122573756597089, 0, false, false, true, true, '\x01977420dc007007a6e888fef2b53518', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600701977420dc007007a6e888fef2b53518', NULL, '\x01dc0024c41001977420dc007007a6e888fef2b53518a6737175617265c40a7b2270616765223a337dcc80cf0006379da05b6007000001c0c0cf0006379da3eee700d94d6368696c642033206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a47465737493cf0006379da05b6000a872656c6561736564c00ac0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001a66d616e75616c');
INSERT INTO stored_queue.job VALUES (-218351248040908534, 1750000000000000, 49, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420dc0070089b3e3bfbdb9b6c60', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74656c68612e77616b65', '\x', '\x000006379da05b600801977420dc0070089b3e3bfbdb9b6c60', NULL, '\x01dc0021c41001977420dc0070089b3e3bfbdb9b6c60aa74656c68612e77616b65c4317b226a6f625f6964223a2230313937373432302d646330302d373030302d616632372d633738626539393136323665227d00cf0006379da05b6008000000c0c0cf7fffffffffffffffc064c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a7736574746c6564d939646570656e64656e63792030313937373432302d646330302d373030342d386337312d30383761343039303962393620636f6d706c6574656493cf0006379da05b6000a7736574746c6564d939646570656e64656e63792030313937373432302d646330302d373030352d623932612d64633666386430663235303320636f6d706c6574656431c0c00000c0c0c0c0c0c0c0c0c0c0c44001977420dc007007a6e888fef2b5351801977420dc007006b701e29c4120942701977420dc007005b92adc6f8d0f250301977420dc0070048c71087a40909b9602c42001977420dc007007a6e888fef2b5351801977420dc007006b701e29c41209427');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6368696c642030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702031206c656173652033313737303133323839303632363637', '\x01977420dc0070029d309e1d864cb714');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x626172726965722030206f662030313937373432302d646330302d373030302d616632372d633738626539393136323665', '\x01977420dc007001bf48525765b70729');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6368696c642030206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831', '\x01977420dc0070048c71087a40909b96');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6368696c642031206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831', '\x01977420dc007005b92adc6f8d0f2503');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6368696c642032206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831', '\x01977420dc007006b701e29c41209427');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6368696c642033206f662030313937373432302d646330302d373030302d616632372d63373862653939313632366520737465702034206c656173652033393839373739323334363333363831', '\x01977420dc007007a6e888fef2b53518');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x656e64206f662030313937373432302d646330302d373030302d616632372d633738626539393136323665', '\x01977420dc007003a39ebc8baa038e38');
INSERT INTO stored_queue.job_limit VALUES ('\x7061676573', NULL, '{"\\x5e737175617265"}', 'group', 1, NULL, NULL, false, NULL, '{"\\x737175617265","\\x737175617265ff"}');
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600401977420dc0070048c71087a40909b96', 739, 1);
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', '\x800006379da05b600401977420dc0070048c71087a40909b96', 742, 2);
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', NULL, 747, 3);
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', NULL, 752, 4);
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', NULL, 756, 5);
INSERT INTO stored_queue.lane_update_v2 OVERRIDING SYSTEM VALUE VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x737175617265', '\x6d616e75616c', NULL, 759, 6);
INSERT INTO stored_queue.link VALUES ('\x01977420dc007000af27c78be991626e', '\x01977420dc007001bf48525765b70729');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007000af27c78be991626e', '\x01977420dc0070029d309e1d864cb714');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007001bf48525765b70729', '\x01977420dc0070029d309e1d864cb714');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007000af27c78be991626e', '\x01977420dc007003a39ebc8baa038e38');
INSERT INTO stored_queue.link VALUES ('\x01977420dc0070048c71087a40909b96', '\x01977420dc0070089b3e3bfbdb9b6c60');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007005b92adc6f8d0f2503', '\x01977420dc0070089b3e3bfbdb9b6c60');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007006b701e29c41209427', '\x01977420dc0070089b3e3bfbdb9b6c60');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007007a6e888fef2b53518', '\x01977420dc0070089b3e3bfbdb9b6c60');
INSERT INTO stored_queue.meta VALUES (true, 0, 0, '{"\\x737175617265","\\x737175617265ff"}', false);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-31 10:43:00.383615+00');
INSERT INTO stored_queue.migration VALUES (2, '2026-12-31 10:43:00.383615+00');
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd5874394aa557519aef93dc83116da47', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd587bcf80139c79c153e45324e02495a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd588fc773632d370409744aed9809380', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd5894caa3db623f84629513dd821c6f9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58988568317753ff1ddae572ef0c257', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd589b09d1621fdbdcc93456560d3bb05', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd589f2b1802d2035b7b892570513568a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58a7b85e42c4dfe650478ee52a6bc79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58aa8d6b986a10d8ed66fe1ee40a04a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58baf0620d2b997ccb8e2986fbe523c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58c1debdabf21f9752d086a30e157b7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58c2f8f6b712f1b30901c0ecf273372', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58c7988f11362c250ca42eef40481a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58c97a40470165fe8d0b34356a817ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58ca59f8d6cbeaedf3c567527058c42', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58ce265743467d6e1b32b759b81c3e2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58cf3183609d4a010f86cd8d9e9e264', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663ebd58d168f387d206312189117c7d6295d', NULL);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.setting_request VALUES ('\x617263686976655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f73656373', '\x4a44dc15364204a80fe80e9039455cc1608281820fe2b24f1e5233ade6af1dd5', '\x3130', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f736563735f62795f6b696e64', '\x44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', '\x7b7d', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f6361705f73656373', '\x8b34042b7a96b3ba94b27ad723ca8f57787eefbab2083b3098173c444aefbfdf', '\x33363030', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f666163746f72', '\x4b227777d4dd1fc61c6f884f48641d02b4d121d3fd328cb08b5531fcacdabf8a', '\x34', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x666169726e657373', '\x360c05205088fe390b52b275662ac6ba2fe1be3f77a7a17abf7299c23309fb3a', '\x227072696f7269747922', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6964656d706f74656e63795f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798713841231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6c656173655f67726163655f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798714215231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f617474656d707473', '\xef2d127de37b942baad06145e54b0c619a1f22327b2ebbcfbec78f5564afe39d', '\x35', 1798714215231500);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f63726173686573', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798714215231500);
INSERT INTO stored_queue.setting_request VALUES ('\x70757267655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798713841231500);
SELECT pg_catalog.setval('stored_queue.arrival_number_seq', 6, true);
SELECT pg_catalog.setval('stored_queue.change_arrival_seq', 1, false);
SELECT pg_catalog.setval('stored_queue.lane_update_v2_number_seq', 6, true);
SELECT pg_catalog.setval('stored_queue.limit_spend_number_seq', 1, false);
SELECT pg_catalog.setval('stored_queue.sweep_counter', 4, true);
ALTER TABLE ONLY stored_queue.access_tokens
    ADD CONSTRAINT access_tokens_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.arrival
    ADD CONSTRAINT arrival_pkey PRIMARY KEY (xid, number);
ALTER TABLE ONLY stored_queue.backlog_lock
    ADD CONSTRAINT backlog_lock_pkey PRIMARY KEY (bucket);
ALTER TABLE ONLY stored_queue.blob
    ADD CONSTRAINT blob_pkey PRIMARY KEY (id, is_result);
ALTER TABLE ONLY stored_queue.data
    ADD CONSTRAINT data_pkey PRIMARY KEY (key);
ALTER TABLE ONLY stored_queue.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.job_cost
    ADD CONSTRAINT job_cost_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.job_key
    ADD CONSTRAINT job_key_pkey PRIMARY KEY (scope, is_unique, key);
ALTER TABLE ONLY stored_queue.job_limit
    ADD CONSTRAINT job_limit_pkey PRIMARY KEY (name);
ALTER TABLE ONLY stored_queue.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.key_setting
    ADD CONSTRAINT key_setting_pkey PRIMARY KEY (name, key);
ALTER TABLE ONLY stored_queue.lane_epoch
    ADD CONSTRAINT lane_epoch_pkey PRIMARY KEY (number);
ALTER TABLE ONLY stored_queue.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (scope, job_group, kind);
ALTER TABLE ONLY stored_queue.lane_update_v2
    ADD CONSTRAINT lane_update_v2_pkey PRIMARY KEY (xid, number);
ALTER TABLE ONLY stored_queue.lane_v2
    ADD CONSTRAINT lane_v2_pkey PRIMARY KEY (scope, epoch, job_group, kind, priority);
ALTER TABLE ONLY stored_queue.lane_watermark
    ADD CONSTRAINT lane_watermark_pkey PRIMARY KEY (number);
ALTER TABLE ONLY stored_queue.lease_list
    ADD CONSTRAINT lease_list_pkey PRIMARY KEY (name, key, number);
ALTER TABLE ONLY stored_queue.limit_budget
    ADD CONSTRAINT limit_budget_pkey PRIMARY KEY (name);
ALTER TABLE ONLY stored_queue.limit_spend
    ADD CONSTRAINT limit_spend_pkey PRIMARY KEY (name, key, at, number);
ALTER TABLE ONLY stored_queue.limit_total
    ADD CONSTRAINT limit_total_pkey PRIMARY KEY (name, key);
ALTER TABLE ONLY stored_queue.link
    ADD CONSTRAINT link_pkey PRIMARY KEY (dependency, dependent);
ALTER TABLE ONLY stored_queue.meta
    ADD CONSTRAINT meta_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (telha_version);
ALTER TABLE ONLY stored_queue.parked_job
    ADD CONSTRAINT parked_job_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.pause_end
    ADD CONSTRAINT pause_end_pkey PRIMARY KEY (scope, kind);
ALTER TABLE ONLY stored_queue.pause
    ADD CONSTRAINT pause_pkey PRIMARY KEY (scope, kind);
ALTER TABLE ONLY stored_queue.pending_release
    ADD CONSTRAINT pending_release_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.receipt
    ADD CONSTRAINT receipt_pkey PRIMARY KEY (call);
ALTER TABLE ONLY stored_queue.reserved_slot
    ADD CONSTRAINT reserved_slot_pkey PRIMARY KEY (id, generation);
ALTER TABLE ONLY stored_queue.scope_head
    ADD CONSTRAINT scope_head_pkey PRIMARY KEY (scope, kind);
ALTER TABLE ONLY stored_queue.scope_head_v2
    ADD CONSTRAINT scope_head_v2_pkey PRIMARY KEY (scope, epoch, kind);
ALTER TABLE ONLY stored_queue.scope
    ADD CONSTRAINT scope_pkey PRIMARY KEY (scope);
ALTER TABLE ONLY stored_queue.setting
    ADD CONSTRAINT setting_pkey PRIMARY KEY (name);
ALTER TABLE ONLY stored_queue.setting_request
    ADD CONSTRAINT setting_request_pkey PRIMARY KEY (name, digest);
ALTER TABLE ONLY stored_queue.turn
    ADD CONSTRAINT turn_pkey PRIMARY KEY (filter);
ALTER TABLE ONLY stored_queue.upgrade_wait
    ADD CONSTRAINT upgrade_wait_pkey PRIMARY KEY (version);
ALTER TABLE ONLY stored_queue.weight
    ADD CONSTRAINT weight_pkey PRIMARY KEY (scope);
ALTER TABLE ONLY stored_queue.worker
    ADD CONSTRAINT worker_pkey PRIMARY KEY (id, started_at);
CREATE UNIQUE INDEX change_numbered ON stored_queue.change USING btree (seq) WHERE (seq IS NOT NULL);
CREATE UNIQUE INDEX change_unnumbered ON stored_queue.change USING btree (arrival) WHERE (seq IS NULL);
CREATE INDEX job_delayed ON stored_queue.job USING btree (not_before) WHERE ((NOT ready) AND (not_before IS NOT NULL));
CREATE INDEX job_due ON stored_queue.job USING btree (kind, not_before) WHERE (not_before IS NOT NULL);
CREATE INDEX job_ended ON stored_queue.job USING btree (archived, state, moved_at, id) WHERE (state >= 2);
CREATE INDEX job_ended_in_scope ON stored_queue.job USING btree (scope, archived, state, moved_at, id) WHERE (state <> ALL (ARRAY[0, 1]));
CREATE INDEX job_expiring ON stored_queue.job USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX job_in_group ON stored_queue.job USING btree (((scope || job_group)), kind, ((ready)::integer), place) WHERE (grouped AND (state = 0));
CREATE INDEX job_leased ON stored_queue.job USING btree (((scope || job_group)), claim) WHERE (state = 1);
CREATE INDEX job_listed ON stored_queue.job USING btree (archived, scope, state, place);
CREATE INDEX job_ready ON stored_queue.job USING btree (kind, place) WHERE (ready AND (state = 0));
CREATE INDEX job_ready_in_scope ON stored_queue.job USING btree (scope, kind, grouped, place) WHERE ready;
CREATE INDEX job_requeued ON stored_queue.job USING btree (((scope || job_group)), place) WHERE requeued;
CREATE INDEX key_setting_cooling ON stored_queue.key_setting USING btree (cooldown_until) WHERE (cooldown_until IS NOT NULL);
CREATE INDEX lane_closed ON stored_queue.lane USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX lane_open ON stored_queue.lane USING btree (scope, kind, place) WHERE (closed_until IS NULL);
CREATE INDEX lane_update_live ON stored_queue.lane_update USING btree (scope);
CREATE INDEX lane_update_v2_in_scope ON stored_queue.lane_update_v2 USING btree (scope, xid, kind) WHERE (job_group >= '\x'::bytea);
CREATE INDEX lane_v2_closed ON stored_queue.lane_v2 USING btree (epoch, closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX lane_v2_in_kind ON stored_queue.lane_v2 USING btree (epoch, kind, place) WHERE (priority >= '\x'::bytea);
CREATE INDEX lane_v2_in_scope ON stored_queue.lane_v2 USING btree (scope, epoch, kind, place) WHERE (job_group >= '\x'::bytea);
CREATE INDEX lane_v2_open ON stored_queue.lane_v2 USING btree (scope, epoch, kind, place) WHERE (closed_until IS NULL);
CREATE INDEX limit_spend_by_age ON stored_queue.limit_spend USING btree (name, at);
CREATE INDEX limit_spend_of_job ON stored_queue.limit_spend USING btree (id);
CREATE INDEX limit_start_by_age ON stored_queue.limit_start USING btree (name, at);
CREATE INDEX limit_start_of_key ON stored_queue.limit_start USING btree (name, key, at, seq);
CREATE INDEX parked_job_of_lane ON stored_queue.parked_job USING btree (scope, job_group, kind, cost);
CREATE INDEX reserved_slot_by_end ON stored_queue.reserved_slot USING btree (ends_at);
CREATE INDEX reserved_slot_of_key ON stored_queue.reserved_slot USING btree (((scope || job_group)));
CREATE INDEX scope_head_closed ON stored_queue.scope_head USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX scope_head_in_turn ON stored_queue.scope_head USING btree (kind, scope, place) WHERE (closed_until IS NULL);
CREATE INDEX scope_head_open ON stored_queue.scope_head USING btree (kind, place) WHERE (closed_until IS NULL);
CREATE INDEX scope_head_v2_closed ON stored_queue.scope_head_v2 USING btree (epoch, closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX scope_head_v2_in_turn ON stored_queue.scope_head_v2 USING btree (epoch, kind, scope, place) WHERE (closed_until IS NULL);
CREATE INDEX scope_head_v2_open ON stored_queue.scope_head_v2 USING btree (epoch, kind, place) WHERE (closed_until IS NULL);
CREATE TRIGGER pause_again BEFORE INSERT ON stored_queue.pause FOR EACH ROW EXECUTE FUNCTION stored_queue.pause_again_v1();
CREATE TRIGGER pause_changed AFTER INSERT OR DELETE ON stored_queue.pause FOR EACH ROW EXECUTE FUNCTION stored_queue.pause_changed_v1();
CREATE TRIGGER refill AFTER DELETE OR TRUNCATE ON stored_queue.access_tokens FOR EACH STATEMENT EXECUTE FUNCTION stored_queue.refill_v1();
ALTER TABLE stored_queue.access_tokens ENABLE ALWAYS TRIGGER refill;
CREATE TRIGGER refill AFTER DELETE OR TRUNCATE ON stored_queue.feed FOR EACH STATEMENT EXECUTE FUNCTION stored_queue.refill_v1();
ALTER TABLE stored_queue.feed ENABLE ALWAYS TRIGGER refill;
CREATE TRIGGER refill AFTER DELETE OR TRUNCATE ON stored_queue.meta FOR EACH STATEMENT EXECUTE FUNCTION stored_queue.refill_v1();
ALTER TABLE stored_queue.meta ENABLE ALWAYS TRIGGER refill;
CREATE TRIGGER refill AFTER DELETE OR TRUNCATE ON stored_queue.migration FOR EACH STATEMENT EXECUTE FUNCTION stored_queue.refill_v1();
ALTER TABLE stored_queue.migration ENABLE ALWAYS TRIGGER refill;
CREATE TRIGGER replace_row BEFORE INSERT ON stored_queue.access_tokens FOR EACH ROW EXECUTE FUNCTION stored_queue.replace_row_v1();
ALTER TABLE stored_queue.access_tokens ENABLE ALWAYS TRIGGER replace_row;
CREATE TRIGGER replace_row BEFORE INSERT ON stored_queue.feed FOR EACH ROW EXECUTE FUNCTION stored_queue.replace_row_v1();
ALTER TABLE stored_queue.feed ENABLE ALWAYS TRIGGER replace_row;
CREATE TRIGGER replace_row BEFORE INSERT ON stored_queue.meta FOR EACH ROW EXECUTE FUNCTION stored_queue.replace_row_v1();
ALTER TABLE stored_queue.meta ENABLE ALWAYS TRIGGER replace_row;
CREATE TRIGGER replace_row BEFORE INSERT ON stored_queue.migration FOR EACH ROW EXECUTE FUNCTION stored_queue.replace_row_v1();
ALTER TABLE stored_queue.migration ENABLE ALWAYS TRIGGER replace_row;
