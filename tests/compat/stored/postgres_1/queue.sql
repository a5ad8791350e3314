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
CREATE TYPE stored_queue.release_v1 AS (
	id bytea,
	at bigint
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
	limits stored_queue.job_limit[],
	has_pauses boolean,
	skipped_places bytea[],
	skipped_keys bytea[]
);
CREATE TYPE stored_queue.usage_v1 AS (
	running bigint,
	starts bigint,
	full_until bigint,
	holder bytea
);
CREATE TYPE stored_queue.version_v1 AS (
	id bytea,
	version bigint
);
CREATE FUNCTION stored_queue.add_time_v1(p_at bigint, p_us bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    RETURN (LEAST(p_at, ('9223372036854775807'::bigint - p_us)) + p_us);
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
BEGIN
    SELECT * INTO v_before FROM "stored_queue".meta FOR UPDATE;
    WITH limits AS (SELECT kind_bounds FROM "stored_queue".job_limit WHERE coalesce(running, rate_count) IS NOT NULL)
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
        INSERT INTO "stored_queue".lane_update
        SELECT scope, kind, job_group, (min(ARRAY[place]))[1] FROM "stored_queue".job
        WHERE ready AND width_bucket(kind, v_kinds) % 2 > coalesce(width_bucket(kind, v_before.limited_kinds) % 2, 0)
        GROUP BY scope, kind, job_group;
    END IF;
    PERFORM "stored_queue".lock_scheduler_v1();
    UPDATE "stored_queue".meta SET limited_kinds = v_kinds, bounds_backlog = v_bounds_backlog;
    PERFORM "stored_queue".update_lanes_v1(9223372036854775807);
    DELETE FROM "stored_queue".lane WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    DELETE FROM "stored_queue".scope_head WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
END $$;
CREATE FUNCTION stored_queue.backlog_keys_v1(p_jobs stored_queue.lane_v1[]) RETURNS TABLE(l stored_queue.job_limit, key bytea, added bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT l, k.* FROM "stored_queue".job_limit l, LATERAL (
        SELECT "stored_queue".limit_key_v1(l.per, j.scope, j.kind, j.job_group), count(*) FROM unnest(p_jobs) j
        WHERE "stored_queue".limit_matches_v1(l, j.scope, j.kind, j.job_group <> '') GROUP BY 1
    ) k
    WHERE l.waiting IS NOT NULL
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
CREATE FUNCTION stored_queue.check_limits_v1(s stored_queue.search_v1, p_level integer, p_scope bytea, p_kind bytea, p_group bytea, OUT is_open boolean, OUT only_place bytea, OUT closed_until bigint) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_never CONSTANT bigint := 9223372036854775807;
    l "stored_queue".job_limit;
    u "stored_queue".usage_v1;
    v_key bytea;
    v_holder "stored_queue".job;
BEGIN
    is_open := false;
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN p_level <> CASE l.per WHEN 'group' THEN 2 WHEN 'scope' THEN 1 ELSE num_nonnulls(l.scope) END
            OR NOT "stored_queue".limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        v_key := "stored_queue".limit_key_v1(l.per, p_scope, p_kind, p_group);
        u := "stored_queue".key_usage_v1(l, v_key, s.now);
        closed_until := CASE WHEN u.running >= l.running THEN v_never ELSE u.full_until END;
        IF closed_until IS NOT NULL OR (l.ordered AND sha256(l.name) || v_key = ANY (s.skipped_keys)) THEN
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
    v_prefix bytea;
    v_rows tid[];
    v_count bigint;
    v_floor bigint;
    v_changes_kept bigint;
    v_limited_kinds bytea[];
    v_is_scheduled boolean := p_filter IS NOT NULL OR p_continues;
BEGIN
    IF p_n = 0 THEN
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
    SELECT generation_floor, changes_kept, limited_kinds, EXISTS (SELECT FROM "stored_queue".receipt WHERE call = p_call),
        (
            SELECT true FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        ),
        EXISTS (SELECT FROM "stored_queue".pause)
    INTO v_floor, v_changes_kept, v_limited_kinds, v_is_repeat, v_has_due, v_has_pauses FROM "stored_queue".meta;
    IF v_is_repeat THEN
        -- The update makes this call wait for a synchronous standby, as in write_v1.
        UPDATE "stored_queue".receipt SET leased = leased WHERE call = p_call;
        RETURN QUERY
        SELECT id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor
        FROM "stored_queue".job WHERE state = 1 AND claim = p_version;
        RETURN;
    END IF;
    IF v_limited_kinds IS NOT NULL AND NOT v_is_scheduled THEN
        v_is_scheduled := EXISTS (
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
        v_has_due := (
            SELECT true FROM "stored_queue".job WHERE NOT ready AND not_before <= p_now ORDER BY not_before LIMIT 1
        );
        p_due_after := 0;
    END IF;
    WHILE v_has_due LOOP
        -- The record does not change, so neither does the version.
        WITH due AS (
            UPDATE "stored_queue".job SET ready = true WHERE id = ANY (ARRAY(
                SELECT id FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
                ORDER BY not_before LIMIT 10000 FOR NO KEY UPDATE SKIP LOCKED
            ))
            RETURNING scope, kind, job_group, place
        ), noted AS (
            INSERT INTO "stored_queue".lane_update SELECT * FROM due WHERE width_bucket(kind, v_limited_kinds) % 2 = 1
        )
        SELECT least(p_after, (SELECT substr(place, 1, 9) FROM due ORDER BY place LIMIT 1)), count(*)
        INTO p_after, v_count FROM due;
        -- Under limits, all of these jobs may be blocked. The bound keeps the call within its timeout.
        v_has_due := v_is_scheduled AND v_count = 10000 AND clock_timestamp() < statement_timestamp() + '2s';
    END LOOP;
    IF v_is_scheduled AND v_limited_kinds IS NOT NULL THEN
        PERFORM "stored_queue".update_lanes_v1(p_now);  -- before listing the kinds, so that they include those of all lanes
    END IF;
    FOREACH v_prefix IN ARRAY p_prefixes LOOP
        p_kinds := p_kinds || "stored_queue".ready_kinds_v1(p_scope, v_prefix);
    END LOOP;
    IF v_has_pauses THEN
        p_kinds := "stored_queue".unpaused_v1(p_scope, p_kinds);
        v_skips_scopes := p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
    END IF;
    IF v_is_scheduled THEN
        RETURN QUERY SELECT * FROM "stored_queue".schedule_v1(
            p_n, p_call, p_version, p_now, p_scope, p_kinds, p_max_bytes, p_worker, p_ttl, p_filter, p_continues,
            v_has_pauses
        );
        RETURN;
    END IF;
    -- One kind needs no merge. A job that exceeds its share of p_max_bytes yields NULL, for lock_ready_v1 to decide.
    IF cardinality(p_kinds) = 1 AND p_scope IS NOT NULL THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND NOT grouped AND place > p_after
                AND NOT EXISTS (  -- jobs with groups must be merged in
                    SELECT FROM "stored_queue".job
                    WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND grouped AND place > p_after
                    ORDER BY place DESC OFFSET 0
                )
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    ELSIF cardinality(p_kinds) = 1 AND NOT v_skips_scopes THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind = p_kinds[1] AND place > p_after
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    END IF;
    IF v_rows[1] IS NULL OR array_position(v_rows, NULL) > 0 THEN
        v_rows := "stored_queue".lock_ready_v1(p_scope, p_kinds, p_after, p_n, p_max_bytes, p_now, v_skips_scopes);
        IF cardinality(v_rows) = 0 AND p_after <> '' THEN
            v_rows := "stored_queue".lock_ready_v1(p_scope, p_kinds, '', p_n, p_max_bytes, p_now, v_skips_scopes);
        END IF;
    END IF;
    v_count := cardinality(v_rows);
    IF v_count = 0 THEN
        -- While others took the jobs of these kinds, a job of another kind may have arrived.
        FOREACH v_prefix IN ARRAY p_prefixes LOOP
            EXIT WHEN cardinality(p_kinds) = 0;
            CONTINUE WHEN "stored_queue".unpaused_v1(p_scope, "stored_queue".ready_kinds_v1(p_scope, v_prefix)) <@ p_kinds;
            RETURN QUERY SELECT * FROM "stored_queue".claim_v1(
                p_n, p_call, p_version, p_now, p_checks_clock, p_scope, v_exact_kinds, p_prefixes, p_max_bytes,
                p_worker, p_ttl, p_after, p_due_after, p_filter, p_continues
            );
            RETURN;
        END LOOP;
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
CREATE FUNCTION stored_queue.created_at_v1(place bytea) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT ('x' || encode(substr(place, 2, 8), 'hex'))::bit(64)::bigint
$$;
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
        v_best := (CASE WHEN s.has_pauses AND p_scope IS NULL
            THEN "stored_queue".unpaused_candidates_v1(p_free, v_after, 1, s.now)
            ELSE "stored_queue".candidates_v1(p_scope, p_free, v_after, 1, s.now) END)[1];
        EXIT WHEN v_best IS NULL OR v_best <> ALL (s.skipped_places);
        v_after := v_best;
    END LOOP;
    FOREACH v_kind IN ARRAY p_limited LOOP
        v_check := "stored_queue".check_limits_v1(s, 0, p_scope, v_kind, '');
        v_best := least(v_best, v_check.only_place);
        CONTINUE WHEN NOT v_check.is_open;
        v_after := '';
        LOOP
            IF p_scope IS NULL THEN
                SELECT ctid, h, place, closed_until INTO v_head FROM "stored_queue".scope_head h
                WHERE closed_until IS NULL AND kind = v_kind AND place > v_after ORDER BY place LIMIT 1;
            ELSE
                SELECT ctid, h, place, closed_until INTO v_head FROM "stored_queue".scope_head h
                WHERE scope = p_scope AND kind = v_kind;
            END IF;
            EXIT WHEN NOT FOUND OR v_head.closed_until IS NOT NULL OR v_head.place >= v_best;
            v_after := v_head.place;
            v_best := least(v_best, "stored_queue".search_lanes_v1(s, v_head.ctid, v_head.h));
            EXIT WHEN p_scope IS NOT NULL OR v_best <= v_after;
        END LOOP;
    END LOOP;
    RETURN v_best;
END $$;
CREATE FUNCTION stored_queue.first_in_turn_v1(s stored_queue.search_v1, p_from bytea, p_limited bytea[], p_free bytea[]) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_scope bytea;
    v_place bytea;
    v_kind bytea;
    v_check record;
BEGIN
    LOOP
        v_scope := NULL;
        FOREACH v_kind IN ARRAY p_limited LOOP
            v_check := "stored_queue".check_limits_v1(s, 0, NULL, v_kind, '');
            IF v_check.is_open THEN
                v_scope := least(v_scope, (
                    SELECT scope FROM "stored_queue".scope_head
                    WHERE closed_until IS NULL AND kind = v_kind AND scope >= p_from ORDER BY scope, place LIMIT 1
                ));
            ELSIF v_check.only_place IS NOT NULL THEN
                v_scope := least(v_scope, (
                    SELECT CASE WHEN scope >= p_from THEN scope END FROM "stored_queue".job
                    WHERE id = substr(v_check.only_place, 10)
                ));
            END IF;
        END LOOP;
        IF cardinality(p_free) > 0 THEN
            v_scope := least(v_scope, "stored_queue".next_ready_scope_v1(p_from, v_scope, p_free));
        END IF;
        EXIT WHEN v_scope IS NULL;
        v_place := "stored_queue".first_eligible_v1(s, v_scope, p_limited, p_free);
        EXIT WHEN v_place IS NOT NULL;
        p_from := v_scope || decode('00', 'hex');
    END LOOP;
    RETURN v_place;
END $$;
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
CREATE FUNCTION stored_queue.is_eligible_v1(s stored_queue.search_v1, j stored_queue.job) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN "stored_queue".is_due_v1(j.not_before, j.expires_at, j.moved_at, s.now)
        AND j.place <> ALL (s.skipped_places) AND NOT "stored_queue".is_paused_v1(j.scope, j.kind)
        AND NOT EXISTS (
            SELECT FROM unnest(s.limits) l,
                "stored_queue".key_usage_v1(l, "stored_queue".limit_key_v1(l.per, j.scope, j.kind, j.job_group), s.now) u
            WHERE "stored_queue".limit_matches_v1(l, j.scope, j.kind, j.grouped)
                AND (u.running >= l.running OR u.full_until IS NOT NULL OR u.holder <> j.place)
        );
END $$;
CREATE FUNCTION stored_queue.is_paused_v1(p_scope bytea, p_kind bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN EXISTS (SELECT FROM "stored_queue".pause WHERE scope IN ('', p_scope) AND kind IN ('', p_kind));
END $$;
CREATE FUNCTION stored_queue.is_wanted_v1(p_kind bytea, p_kinds bytea[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN width_bucket(p_kind, p_kinds) % 2 = 1
        AND NOT EXISTS (SELECT FROM "stored_queue".pause WHERE scope = '' AND kind = p_kind);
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
CREATE FUNCTION stored_queue.key_usage_v1(l stored_queue.job_limit, p_key bytea, p_now bigint) RETURNS stored_queue.usage_v1
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_low bytea := CASE WHEN l.per IN ('group', 'scope') THEN p_key ELSE coalesce(l.scope, '') END;
    v_high bytea := CASE l.per WHEN 'group' THEN v_low ELSE v_low || decode(repeat('ff', 33), 'hex') END;
    v_kinds bytea[] := CASE l.per WHEN 'kind' THEN ARRAY[p_key, p_key || decode('00', 'hex')] ELSE l.kind_bounds END;
    u "stored_queue".usage_v1;
BEGIN
    IF l.running IS NOT NULL THEN
        SELECT count(*) INTO u.running FROM (
            SELECT FROM "stored_queue".job
            WHERE state = 1 AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
            ORDER BY scope || job_group LIMIT l.running
        ) leased;
    END IF;
    IF l.rate_count IS NOT NULL THEN
        SELECT * INTO u.starts, u.full_until FROM "stored_queue".rate_usage_v1(l, p_key, p_now);
    END IF;
    IF l.ordered AND l.per = 'group' THEN
        SELECT place INTO u.holder FROM "stored_queue".job
        WHERE requeued AND scope || job_group = p_key AND width_bucket(kind, v_kinds) % 2 = 1 ORDER BY place LIMIT 1;
    ELSIF l.ordered THEN
        SELECT place INTO u.holder FROM "stored_queue".job
        WHERE requeued AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
        ORDER BY place LIMIT 1;
    END IF;
    RETURN u;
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
CREATE FUNCTION stored_queue.limit_key_v1(p_per text, p_scope bytea, p_kind bytea, p_group bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    RETURN CASE p_per WHEN 'group'::text THEN (p_scope || p_group) WHEN 'scope'::text THEN p_scope WHEN 'kind'::text THEN p_kind ELSE '\x'::bytea END;
CREATE FUNCTION stored_queue.limit_matches_v1(l stored_queue.job_limit, p_scope bytea, p_kind bytea, p_grouped boolean) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (l.scope IS NULL OR l.scope = p_scope) AND width_bucket(p_kind, l.kind_bounds) % 2 = 1
        AND (p_grouped OR l.per <> 'group')
$$;
CREATE FUNCTION stored_queue.list_jobs_v1(p_archived boolean, p_scope bytea, p_states smallint[], p_kinds bytea[], p_group bytea, v_scope bytea, v_state smallint, v_place bytea, v_wanted bigint) RETURNS SETOF stored_queue.job
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    v_found bigint;
BEGIN
    IF v_scope < p_scope THEN
        SELECT p_scope, 0, '' INTO v_scope, v_state, v_place;
    END IF;
    WHILE v_wanted > 0 LOOP
        SELECT scope, state, place INTO v_scope, v_state, v_place FROM "stored_queue".job
        WHERE (archived, scope, state, place) > (p_archived, v_scope, v_state, v_place) AND archived <= p_archived
        ORDER BY archived, scope, state, place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_scope <> p_scope;
        IF v_state = ANY(p_states) THEN
            RETURN QUERY SELECT * FROM "stored_queue".job
            WHERE archived = p_archived AND scope = v_scope AND state = v_state AND place >= v_place
                AND width_bucket(kind, p_kinds) % 2 = 1 AND job_group = coalesce(p_group, job_group)
            ORDER BY place LIMIT v_wanted;
            GET DIAGNOSTICS v_found = ROW_COUNT;
            v_wanted := v_wanted - v_found;
        END IF;
        v_state := v_state + 1;
        v_place := '';
    END LOOP;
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
    ORDER BY 1 ON CONFLICT (bucket) DO UPDATE SET bucket = excluded.bucket;
    FOR k IN SELECT * FROM "stored_queue".backlog_keys_v1(p_jobs) LOOP
        spec := k.l;
        key := k.key;
        IF spec.per = 'group' THEN
            SELECT count(*) INTO pending FROM (
                SELECT kind FROM "stored_queue".job WHERE grouped AND state = 0 AND scope || job_group = key
                ORDER BY kind, ready::integer
            ) j WHERE width_bucket(kind, spec.kind_bounds) % 2 = 1;
        ELSE
            SELECT coalesce(sum(delta), 0) INTO pending FROM "stored_queue".count_delta
            WHERE state = 0 AND "stored_queue".limit_key_v1(spec.per, scope, kind, '') = key
                AND "stored_queue".limit_matches_v1(spec, scope, kind, false);
        END IF;
        fits := pending + k.added <= spec.waiting;
        RETURN NEXT;
    END LOOP;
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
CREATE FUNCTION stored_queue.lock_ready_v1(p_scope bytea, p_kinds bytea[], p_after bytea, p_n bigint, p_max_bytes bigint, p_now bigint, p_skips_scopes boolean) RETURNS tid[]
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_rows tid[] := '{}';
    v_wanted bigint := p_n + 2;
    v_places bytea[];
    v_seen bytea[] := '{}';
    v_seen_before bytea[] := '{}';
    v_job record;
BEGIN
    LOOP
        IF p_skips_scopes THEN
            v_places := "stored_queue".unpaused_candidates_v1(p_kinds, p_after, v_wanted, p_now);
        ELSE
            v_places := "stored_queue".candidates_v1(p_scope, p_kinds, p_after, v_wanted, p_now);
        END IF;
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
            p_after := '';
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
CREATE FUNCTION stored_queue.marked_jobs_v1(p_scope bytea, p_kind bytea, p_grouped boolean, p_now bigint) RETURNS TABLE(place bytea, job_group bytea)
    LANGUAGE sql STABLE
    AS $$
    SELECT place, job_group FROM "stored_queue".job
    WHERE ready AND scope = p_scope AND kind = p_kind AND grouped = p_grouped
        AND "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now)
    ORDER BY place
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
        FROM "stored_queue".scheduled_kinds_v1(p_kinds) wanted
    );
END $$;
CREATE FUNCTION stored_queue.next_ready_scope_v1(p_from bytea, p_before bytea, p_kinds bytea[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_sample CONSTANT integer := 1000;
    v_kind bytea := '';
    v_misses integer := 0;
    v_few record;
BEGIN
    LOOP
        SELECT scope, kind INTO p_from, v_kind FROM "stored_queue".job
        WHERE ready AND (scope, kind) > (p_from, v_kind) ORDER BY scope, kind LIMIT 1;
        IF NOT FOUND OR p_from >= p_before OR v_kind = ANY (p_kinds) THEN
            RETURN p_from;
        END IF;
        v_misses := v_misses + 1;
        IF v_misses = 32 THEN  -- the kinds are rare, so reading all their jobs may be quicker
            SELECT count(*) AS jobs, min(ARRAY[scope]) FILTER (WHERE scope >= p_from) AS first INTO v_few FROM (
                SELECT j.scope FROM unnest(p_kinds) k (kind), LATERAL (
                    SELECT scope FROM "stored_queue".job WHERE ready AND state = 0 AND kind = k.kind ORDER BY place
                ) j LIMIT v_sample
            ) sample;
            IF v_few.jobs < v_sample THEN
                RETURN v_few.first[1];
            END IF;
        END IF;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.next_window_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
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
CREATE FUNCTION stored_queue.oldest_ready_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS bigint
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
        SELECT min(least(running, rate_count)) FROM "stored_queue".job_limit l
        WHERE "stored_queue".limit_matches_v1(l, c.scope, c.kind, g.grouped)
    )
    FROM (
        SELECT scope, kind FROM "stored_queue".count_delta
        WHERE state = 0 AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        GROUP BY scope, kind HAVING sum(delta) > 0 OFFSET 0
    ) c, (VALUES (false), (true)) g (grouped)
    WHERE NOT "stored_queue".is_paused_v1(c.scope, c.kind)
$$;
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
    DELETE FROM "stored_queue".lane;
    DELETE FROM "stored_queue".scope_head;
    PERFORM "stored_queue".apply_limits_v1();
    WITH starts AS (DELETE FROM "stored_queue".limit_start RETURNING *)
    INSERT INTO "stored_queue".limit_start
    SELECT name, key, at, row_number() OVER (PARTITION BY name, key ORDER BY at) FROM starts;
END $$;
CREATE FUNCTION stored_queue.schedule_v1(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    SET enable_incremental_sort TO 'off'
    AS $$
DECLARE
    s "stored_queue".search_v1 := (p_now, NULL, p_has_pauses, '{}'::bytea[], '{}'::bytea[]);
    l "stored_queue".job_limit;
    v_meta "stored_queue".meta;
    v_limited bytea[] := '{}';
    v_free bytea[] := '{}';
    v_kind bytea;
    v_turn "stored_queue".turn;
    v_stays boolean;
    v_place bytea;
    v_job record;
    v_claimed "stored_queue".claimed_v1;
    v_leased "stored_queue".lane_v1[] := '{}';
BEGIN
    SELECT * INTO v_meta FROM "stored_queue".meta;
    s.limits := ARRAY(SELECT spec FROM "stored_queue".job_limit spec WHERE coalesce(running, rate_count) IS NOT NULL);
    FOREACH v_kind IN ARRAY p_kinds LOOP
        IF width_bucket(v_kind, v_meta.limited_kinds) % 2 = 1 THEN
            v_limited := v_limited || v_kind;
        ELSE
            v_free := v_free || v_kind;
        END IF;
    END LOOP;
    IF p_filter IS NOT NULL THEN
        SELECT * INTO v_turn FROM "stored_queue".turn WHERE filter = p_filter;
    END IF;
    WHILE cardinality(v_leased) < least(p_n, 128) LOOP  -- SCHEDULED_JOBS in leasing.py
        IF p_filter IS NULL THEN
            v_place := "stored_queue".first_eligible_v1(s, p_scope, v_limited, v_free);
        ELSE
            v_stays := EXISTS (SELECT FROM "stored_queue".weight WHERE scope = v_turn.scope AND weight > v_turn.used);
            v_place := coalesce(
                "stored_queue".first_in_turn_v1(
                    s, coalesce(v_turn.scope || decode(CASE WHEN v_stays THEN '' ELSE '00' END, 'hex'), ''),
                    v_limited, v_free
                ),
                "stored_queue".first_in_turn_v1(s, '', v_limited, v_free)
            );
        END IF;
        EXIT WHEN v_place IS NULL;
        SELECT ctid, scope, kind, job_group, grouped, payload_bytes, greatest(p_now, moved_at) AS at INTO v_job
        FROM "stored_queue".job WHERE id = substr(v_place, 10)
            AND CASE WHEN ready AND place = v_place THEN "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now) END
        FOR NO KEY UPDATE SKIP LOCKED;
        IF NOT FOUND OR "stored_queue".would_overtake_v1(s, v_job.scope, v_job.kind, v_job.job_group, v_place) THEN
            s.skipped_places := s.skipped_places || v_place;
            s.skipped_keys := s.skipped_keys || ARRAY(
                SELECT sha256(spec.name) || "stored_queue".limit_key_v1(spec.per, j.scope, j.kind, j.job_group)
                FROM "stored_queue".job j, unnest(s.limits) spec
                WHERE j.id = substr(v_place, 10) AND spec.ordered
                    AND "stored_queue".limit_matches_v1(spec, j.scope, j.kind, j.grouped)
            );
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
        v_leased := v_leased || (v_job.scope, v_job.kind, v_job.job_group)::"stored_queue".lane_v1;
        v_turn.used := CASE WHEN v_stays AND v_job.scope = v_turn.scope THEN v_turn.used + 1 ELSE 1 END;
        v_turn.scope := v_job.scope;
        FOREACH l IN ARRAY s.limits LOOP
            IF l.rate_count IS NOT NULL AND "stored_queue".limit_matches_v1(l, v_job.scope, v_job.kind, v_job.grouped) THEN
                PERFORM "stored_queue".record_start_v1(
                    l.name, "stored_queue".limit_key_v1(l.per, v_job.scope, v_job.kind, v_job.job_group), v_job.at
                );
            END IF;
        END LOOP;
        IF v_meta.changes_kept > 0 THEN
            INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
            VALUES (v_job.scope, v_claimed.id, v_job.kind, 1, v_job.at, 'leased');
        END IF;
    END LOOP;
    IF cardinality(v_leased) > 0 THEN
        INSERT INTO "stored_queue".receipt VALUES (p_call, cardinality(v_leased));
        INSERT INTO "stored_queue".count_delta
        SELECT scope, kind, unnest('{0,1}'::smallint[]), unnest(ARRAY[-count(*), count(*)]), p_now
        FROM unnest(v_leased) GROUP BY scope, kind;
        IF p_filter IS NOT NULL THEN
            INSERT INTO "stored_queue".turn VALUES (p_filter, v_turn.scope, v_turn.used, p_now)
            ON CONFLICT (filter) DO UPDATE SET scope = excluded.scope, used = excluded.used, at = excluded.at;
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
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_kind bytea := '';
BEGIN
    LOOP
        SELECT kind INTO v_kind FROM "stored_queue".job WHERE not_before IS NOT NULL AND kind > v_kind ORDER BY kind LIMIT 1;
        EXIT WHEN NOT FOUND;
        IF "stored_queue".is_wanted_v1(v_kind, p_kinds) THEN
            RETURN NEXT v_kind;
        END IF;
    END LOOP;
END $$;
CREATE TABLE stored_queue.scope_head (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    place bytea NOT NULL,
    closed_until bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE FUNCTION stored_queue.search_lanes_v1(s stored_queue.search_v1, p_row tid, p_head stored_queue.scope_head) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
    v_check record := "stored_queue".check_limits_v1(s, 1, p_head.scope, p_head.kind, '');
    v_after bytea := substr(p_head.place, 1, 24);
    v_lane record;
    v_job record;
    v_first_open bytea;
    v_best bytea;
BEGIN
    IF v_check.closed_until IS NOT NULL THEN
        UPDATE "stored_queue".scope_head SET closed_until = v_check.closed_until WHERE ctid = p_row;
    END IF;
    IF NOT v_check.is_open OR (s.has_pauses AND "stored_queue".is_paused_v1(p_head.scope, p_head.kind)) THEN
        RETURN v_check.only_place;
    END IF;
    LOOP
        SELECT ctid, job_group, place INTO v_lane FROM "stored_queue".lane
        WHERE closed_until IS NULL AND scope = p_head.scope AND kind = p_head.kind AND place > v_after
        ORDER BY place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_lane.place >= v_best;
        v_after := v_lane.place;
        SELECT * INTO v_job FROM "stored_queue".lane_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
        LIMIT 1;
        IF NOT FOUND THEN
            DELETE FROM "stored_queue".lane WHERE ctid = v_lane.ctid;
            CONTINUE;
        ELSIF v_job.place > v_after THEN
            UPDATE "stored_queue".lane SET place = v_job.place WHERE ctid = v_lane.ctid;
            CONTINUE;
        END IF;
        v_check := "stored_queue".check_limits_v1(s, 2, p_head.scope, p_head.kind, v_lane.job_group);
        IF v_check.closed_until IS NOT NULL THEN
            UPDATE "stored_queue".lane SET closed_until = v_check.closed_until WHERE ctid = v_lane.ctid;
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
        DELETE FROM "stored_queue".scope_head WHERE ctid = p_row;
    ELSIF v_first_open > p_head.place THEN
        UPDATE "stored_queue".scope_head SET place = v_first_open WHERE ctid = p_row;
    END IF;
    RETURN v_best;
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
        INSERT INTO "stored_queue".lane_update VALUES (v_job.scope, v_job.kind, v_job.job_group);
        INSERT INTO "stored_queue".count_delta
        VALUES (v_job.scope, v_job.kind, v_job.state, -1, 0), (v_job.scope, '', v_state, 1, 0);
    END IF;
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
CREATE FUNCTION stored_queue.tidy_scheduler_v1(p_now bigint) RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_unused_before bigint := p_now - 604800000000;
    l "stored_queue".job_limit;
BEGIN
    IF NOT EXISTS (SELECT FROM "stored_queue".lane_update) AND NOT EXISTS (SELECT FROM "stored_queue".limit_start)
        AND NOT EXISTS (SELECT FROM "stored_queue".turn WHERE at < v_unused_before)
    THEN
        RETURN;
    END IF;
    PERFORM "stored_queue".lock_scheduler_v1();
    DELETE FROM "stored_queue".turn WHERE at < v_unused_before;
    DELETE FROM "stored_queue".lane_update
    WHERE coalesce(width_bucket(kind, (SELECT limited_kinds FROM "stored_queue".meta)), 0) % 2 = 0;
    PERFORM "stored_queue".update_lanes_v1(0);
    FOR l IN SELECT * FROM "stored_queue".job_limit WHERE rate_us IS NOT NULL LOOP
        -- The extra 10 seconds are for callers whose time is behind this one's.
        DELETE FROM "stored_queue".limit_start WHERE name = l.name AND at <= greatest(p_now - l.rate_us, 0) - 10000000;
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
    EXECUTE $delete$
        DELETE FROM "stored_queue".receipt WHERE call = ANY (ARRAY(
            SELECT call FROM "stored_queue".receipt WHERE call < $1 ORDER BY call LIMIT 10000 FOR UPDATE SKIP LOCKED
        ))
    $delete$ USING v_now;
END $_$;
CREATE FUNCTION stored_queue.unmarked_jobs_v1(p_scope bytea, p_kinds bytea[], p_now bigint) RETURNS TABLE(place bytea, scope bytea, kind bytea, job_group bytea, is_limited boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT place, scope, kind, job_group, EXISTS (
        SELECT FROM "stored_queue".job_limit l
        WHERE coalesce(running, rate_count) IS NOT NULL AND "stored_queue".limit_matches_v1(l, j.scope, j.kind, j.grouped)
    )
    FROM "stored_queue".job j
    WHERE NOT ready AND not_before <= p_now AND "stored_queue".is_due_v1(not_before, expires_at, moved_at, p_now)
        AND scope = coalesce(p_scope, scope) AND width_bucket(kind, p_kinds) % 2 = 1
        AND NOT "stored_queue".is_paused_v1(scope, kind)
$$;
CREATE FUNCTION stored_queue.unpaused_candidates_v1(p_kinds bytea[], p_after bytea, p_n bigint, p_now bigint) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_head_size bigint := 2 * p_n + 256;
    v_places bytea[] := '{}';
    v_found bytea[];
    v_paused bytea[];
    v_kind bytea;
    v_scope bytea;
    v_seen bigint;
    v_blocked_kinds bytea[] := '{}';
BEGIN
    FOREACH v_kind IN ARRAY p_kinds LOOP
        v_paused := ARRAY(SELECT scope FROM "stored_queue".pause WHERE kind IN ('', v_kind));
        SELECT count(*), coalesce(array_agg(place) FILTER (WHERE scope <> ALL (v_paused)), '{}') INTO v_seen, v_found
        FROM (
            SELECT scope, place FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind = v_kind AND place > p_after AND coalesce(expires_at > p_now, true)
            ORDER BY place LIMIT v_head_size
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
        v_places := v_places
            || "stored_queue".candidates_v1(v_scope, "stored_queue".unpaused_v1(v_scope, v_blocked_kinds), p_after, p_n, p_now);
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
CREATE FUNCTION stored_queue.update_lanes_v1(p_now bigint) RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
    v_batch CONSTANT integer := 100000;
    v_updates "stored_queue".lane_update[];
    v_opened "stored_queue".lane_update[];
    v_heads tid[];
BEGIN
    LOOP
        WITH taken AS (
            DELETE FROM "stored_queue".lane_update u
            WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_queue".lane_update ORDER BY scope LIMIT v_batch)) RETURNING u
        )
        SELECT array_agg(u) INTO v_updates FROM taken;
        v_opened := ARRAY(
            SELECT (scope, kind, job_group, place)::"stored_queue".lane_update FROM (
                SELECT * FROM "stored_queue".lane WHERE closed_until <= p_now
                UNION ALL
                SELECT l.* FROM unnest(v_updates) u, LATERAL (
                    SELECT * FROM "stored_queue".lane WHERE scope = u.scope AND job_group = u.job_group OFFSET 0
                ) l WHERE l.closed_until IS NOT NULL
            ) closed
            UNION ALL SELECT u FROM unnest(v_updates) u WHERE place IS NOT NULL
        );
        IF cardinality(v_opened) > 0 THEN
            WITH opened AS (
                INSERT INTO "stored_queue".lane
                SELECT DISTINCT ON (1, 2, 3) scope, kind, job_group, place FROM unnest(v_opened) ORDER BY 1, 2, 3, 4
                ON CONFLICT (scope, job_group, kind) DO UPDATE
                SET place = least(lane.place, excluded.place), closed_until = NULL
                WHERE excluded.place < lane.place OR lane.closed_until IS NOT NULL
                RETURNING *
            )
            INSERT INTO "stored_queue".scope_head SELECT DISTINCT ON (1, 2) scope, kind, place FROM opened ORDER BY 1, 2, 3
            ON CONFLICT (scope, kind) DO UPDATE SET place = excluded.place WHERE excluded.place < scope_head.place;
        END IF;
        v_heads := ARRAY(
            SELECT ctid FROM "stored_queue".scope_head WHERE closed_until <= p_now
            UNION ALL
            SELECT h.ctid FROM unnest(v_updates) u, LATERAL (
                SELECT ctid, closed_until FROM "stored_queue".scope_head WHERE scope = u.scope OFFSET 0
            ) h WHERE h.closed_until IS NOT NULL
        );
        IF cardinality(v_heads) > 0 THEN
            UPDATE "stored_queue".scope_head SET closed_until = NULL WHERE ctid = ANY (v_heads);
        END IF;
        EXIT WHEN coalesce(cardinality(v_updates), 0) < v_batch;
    END LOOP;
END $$;
CREATE FUNCTION stored_queue.would_overtake_v1(s stored_queue.search_v1, p_scope bytea, p_kind bytea, p_group bytea, p_place bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    l "stored_queue".job_limit;
BEGIN
    FOREACH l IN ARRAY s.limits LOOP
        CONTINUE WHEN NOT l.ordered OR NOT "stored_queue".limit_matches_v1(l, p_scope, p_kind, p_group <> '');
        PERFORM FROM "stored_queue".lane_update
        WHERE place < p_place AND "stored_queue".limit_matches_v1(l, scope, kind, job_group <> '')
            AND "stored_queue".limit_key_v1(l.per, scope, kind, job_group)
                = "stored_queue".limit_key_v1(l.per, p_scope, p_kind, p_group)
        ORDER BY scope LIMIT 1;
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
    w "stored_queue".job_v1;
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
        w := p_updated[1];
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
            not_before, expires_at, deadline, requeued, job_group, grouped
        )
        SELECT p_version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, job_group <> ''
        FROM unnest(p_inserted);
    END IF;
    IF p_deleted IS NOT NULL THEN
        DELETE FROM "stored_queue".job WHERE id = ANY (ARRAY(SELECT d.id FROM unnest(p_deleted) d));
        DELETE FROM "stored_queue".blob WHERE id = ANY (ARRAY(SELECT d.id FROM unnest(p_deleted) d));
    END IF;
    IF num_nonnulls(p_blobs, p_links, p_releases, p_data) > 0 THEN
        PERFORM "stored_queue".write_related_v1(p_blobs, p_links, p_releases, p_data);
    END IF;
    IF p_counts IS NOT NULL THEN
        INSERT INTO "stored_queue".count_delta SELECT scope, kind, state, delta, p_now FROM unnest(p_counts);
    END IF;
    -- The snapshot of an application's transaction may be older than a limit, so assume that every kind has one.
    IF p_call IS NULL AND current_setting('transaction_isolation') <> 'read committed' THEN
        v_meta.limited_kinds := ARRAY[''::bytea];
    END IF;
    IF v_meta.limited_kinds IS NOT NULL THEN
        INSERT INTO "stored_queue".lane_update
        SELECT DISTINCT ON (1, 2, 3) scope, kind, job_group, CASE WHEN ready THEN place END
        FROM unnest(p_updated || p_inserted)
        WHERE state <> 1 AND NOT archived AND width_bucket(kind, v_meta.limited_kinds) % 2 = 1 ORDER BY 1, 2, 3, 4;
    END IF;
    IF v_meta.changes_kept > 0 THEN
        INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, state, at, convert_from(transition, 'UTF8') FROM unnest(p_changes)
        UNION ALL
        SELECT scope, id, kind, state, moved_at, convert_from(transition, 'UTF8') FROM unnest(p_updated || p_inserted)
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
CREATE TABLE stored_queue.backlog_lock (
    bucket integer NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE stored_queue.blob (
    id bytea NOT NULL,
    is_result boolean NOT NULL,
    value bytea NOT NULL
);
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
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE TABLE stored_queue.lane_update (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    job_group bytea NOT NULL,
    place bytea
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
CREATE TABLE stored_queue.limit_start (
    name bytea NOT NULL,
    key bytea NOT NULL,
    at bigint NOT NULL,
    seq bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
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
CREATE TABLE stored_queue.pause (
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    at bigint NOT NULL,
    actor bytea NOT NULL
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
CREATE TABLE stored_queue.scope (
    scope bytea NOT NULL,
    name bytea NOT NULL
);
CREATE TABLE stored_queue.turn (
    filter bytea NOT NULL,
    scope bytea NOT NULL,
    used integer NOT NULL,
    at bigint NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE stored_queue.weight (
    scope bytea NOT NULL,
    weight integer NOT NULL
);
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20223932353930366439222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202230613632393264393336313661393333623961363838306631663664353933646532613761623739666338373432306365393031663861663062373833633932222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383139373733343135303030372c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\xe2c2880241db43a4932879665ff68236', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.blob VALUES ('\x01977420dc0070019346334c74036c56', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07000bce0a421e9f6c76c', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07002bfffac9bf968d3c7', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002bebc21554141cd98', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002bebc21554141cd98', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002bebc21554141cd98', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887003ac9dace6325a96a0', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887003ac9dace6325a96a0', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', 2, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', 2, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', 4, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', 4, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', 4, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', 4, 1, 0);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', 4, 1, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', 4, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', 4, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -1, 2, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', 0, 0, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', 1, 0, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', 1, 0, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', 0, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -2, 3, 1750000000000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 0, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 0, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 1, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 4, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 1, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -2, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', 4, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 0, 1, 1750000002000001);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 0, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 1, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 2, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 1, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -1, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', 2, -1, 0);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', 0, 1, 1750000002000002);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', 0, 1, 1750000002000003);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', 0, 1, 1750000002000004);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', 0, 1, 1750000002000005);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', 0, 1, 1750000002000006);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', 0, 1, 1750000002000007);
INSERT INTO stored_queue.count_delta VALUES ('\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', 0, 1, 1750000002000008);
INSERT INTO stored_queue.count_delta VALUES ('\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', 0, 0, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', 0, 1, 1750000002000009);
INSERT INTO stored_queue.count_delta VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', 0, 1, 1750000002000010);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', 0, 1, 1750000002000011);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', 0, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', 1, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', 0, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', 1, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 0, 1, 1750000002000012);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 0, -1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 1, 1, 1750000002000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 1, 0, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 1, 0, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 1, 0, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', 0, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', 1, 0, 1750000005000001);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', 0, 1, 1750000005000001);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, 1, 1750000005000002);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 1, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 1, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -2, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 0, 1, 1750000005000003);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 1, 1, 1750000005000000);
INSERT INTO stored_queue.data VALUES ('\x086163636f756e747337', '\x62616c616e6365');
INSERT INTO stored_queue.feed VALUES (true, 1750001459955699, 1750001459955699);
INSERT INTO stored_queue.job VALUES (-516026905908588430, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -6847954793243443732, 2, false, false, false, false, '\x01977420dc007000bc18d34bae100430', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x', '\x800006379da05b600001977420dc007000bc18d34bae100430', NULL, '\x01dc001cc41001977420dc007000bc18d34bae100430ac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (-1668343042928563076, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -6187107270596594029, 2, false, false, false, false, '\x01977420dc0070019346334c74036c56', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x', '\x800006379da05b600101977420dc0070019346334c74036c56', NULL, '\x01dc001cc41001977420dc0070019346334c74036c56ac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (5570470545833569587, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 6456967187313521959, 4, false, false, false, false, '\x01977420dc0070028551185cc659f44a', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x', '\x800006379da05b600201977420dc0070028551185cc659f44a', NULL, '\x01dc0016c41001977420dc0070028551185cc659f44aa9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (-7961666965133647664, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -161025706160121821, 4, false, false, false, false, '\x01977420dc0070039a3dea37169b5eec', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x', '\x800006379da05b600301977420dc0070039a3dea37169b5eec', NULL, '\x01dc0016c41001977420dc0070039a3dea37169b5eeca974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (-728606506784127626, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -927252968950081103, 4, false, false, false, false, '\x01977420dc007004a1ca3f48f92e6883', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x', '\x800006379da05b600401977420dc007004a1ca3f48f92e6883', NULL, '\x01dc0023c41001977420dc007004a1ca3f48f92e6883a872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (5496387549958554267, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007005af0534bf6bf81aff', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x', '\x800006379da05b600501977420dc007005af0534bf6bf81aff', NULL, '\x01dc0021c41001977420dc007005af0534bf6bf81affb363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d613163612d336634386639326536383833206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc007004a1ca3f48f92e688301c41001977420dc007004a1ca3f48f92e6883');
INSERT INTO stored_queue.job VALUES (1087532900966002374, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007006a123f80db52e1dd4', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x', '\x800006379da05b600601977420dc007006a123f80db52e1dd4', NULL, '\x01dc0016c41001977420dc007006a123f80db52e1dd4a963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (-9213907624481545429, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 5445972337383429414, 4, false, false, false, false, '\x01977420dc0070088a5644e24c1b8b33', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x', '\x800006379da05b600801977420dc0070088a5644e24c1b8b33', NULL, '\x01dc0016c41001977420dc0070088a5644e24c1b8b33a6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (-9213907624481545429, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, 6821740154921595480, 0, false, false, true, false, '\x01977420dc007009ac352d0e6d9b7da6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x', '\x800006379da05b600901977420dc007009ac352d0e6d9b7da6', NULL, '\x01dc0016c41001977420dc007009ac352d0e6d9b7da6a6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (7520266831983643566, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007007bfcaca4177186d4d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x', '\x800006379da05b600701977420dc007007bfcaca4177186d4d', NULL, '\x01dc0017c41001977420dc007007bfcaca4177186d4da765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (-7408475274823040207, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, -8990506775221919494, 4, true, false, false, false, '\x01977420e3d07000bce0a421e9f6c76c', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x', '\x800006379da079e48001977420e3d07000bce0a421e9f6c76c', NULL, '\x01dc0016c41001977420e3d07000bce0a421e9f6c76ca86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (-5762296944231008179, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07002bfffac9bf968d3c7', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x', '\x800006379da079e48201977420e3d07002bfffac9bf968d3c7', NULL, '\x01dc0016c41001977420e3d07002bfffac9bf968d3c7aa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (5849523206161183434, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420e3d07003aa02f6fe6e42c016', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x', '\x000006379da079e48301977420e3d07003aa02f6fe6e42c016', NULL, '\x01dc0016c41001977420e3d07003aa02f6fe6e42c016a764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-672792950144594666, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07004b133c12ddd161dc9', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x', '\x800006379da079e48401977420e3d07004b133c12ddd161dc9', NULL, '\x01dc0017c41001977420e3d07004b133c12ddd161dc9a86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-8473784376311005842, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07005922ef54db557c626', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x', '\x800006379da079e48501977420e3d07005922ef54db557c626', NULL, '\x01dc001ec41001977420e3d07005922ef54db557c626ab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (-7559434657412957569, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07006ab46132a3e329db9', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x', '\x800006379da079e48601977420e3d07006ab46132a3e329db9', NULL, '\x01dc001ec41001977420e3d07006ab46132a3e329db9ad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (15731585271790292, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07007bdbedefda4b6ebbd', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x', '\x800006379da079e48701977420e3d07007bdbedefda4b6ebbd', NULL, '\x01dc001ec41001977420e3d07007bdbedefda4b6ebbdab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (5004154218900195909, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07008a57c70f267e9f192', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x', '\x030006379da079e48801977420e3d07008a57c70f267e9f192', NULL, '\x01dc0016c41001977420e3d07008a57c70f267e9f192aa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (4430060315980988218, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070098ac70877de4cbb53', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\x', '\xff0006379da079e48901977420e3d070098ac70877de4cbb53', NULL, '\x01dc0016c41001977420e3d070098ac70877de4cbb53a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1713718044231582271, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700a89fc15c8067a0d20', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x', '\x800006379da079e48a01977420e3d0700a89fc15c8067a0d20', NULL, '\x01dc0016c41001977420e3d0700a89fc15c8067a0d20a6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-6714463476362171167, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 3067115314175823025, 0, false, true, true, false, '\x01977420e3d0700bac11c6ff4f88bf4b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x', '\x800006379da079e48b01977420e3d0700bac11c6ff4f88bf4b', NULL, '\x01dc0016c41001977420e3d0700bac11c6ff4f88bf4ba8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (922864086414837206, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887000a2d5097562167092', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x', '\x800006379da0a7ab4001977420ef887000a2d5097562167092', NULL, '\x01dc0022c41001977420ef887000a2d5097562167092a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca5745e60a53f143d00c41001977420e3d0700ca5745e60a53f143dcf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (-5721646675644289499, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, -1102392364148497899, 1, false, false, false, false, '\x01977420e3d0700ca5745e60a53f143d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x', '\x800006379da079e48c01977420e3d0700ca5745e60a53f143d', NULL, '\x01dc0023c41001977420e3d0700ca5745e60a53f143da772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379df76087f3a6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (-5721646675644289499, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef88700196d9d0e402af9cd3', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x', '\x800006379da0a7ab4101977420ef88700196d9d0e402af9cd3', NULL, '\x01dc0021c41001977420ef88700196d9d0e402af9cd3b470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca5745e60a53f143d02c41001977420e3d0700ca5745e60a53f143d');
INSERT INTO stored_queue.job VALUES (-2554183414784845942, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, 4534332229751885153, 0, false, false, true, false, '\x01977420ef887002bebc21554141cd98', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x', '\x800006379da0a7ab4201977420ef887002bebc21554141cd98', NULL, '\x01dc0016c41001977420ef887002bebc21554141cd98aa696e206261636b6f6666c400cc80cf0006379da0a7ab420001cf0006379df76087f3c0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (1810321102488656800, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750001459955699, 1810321102488656800, 1, false, false, false, false, '\x01977420ef887003ac9dace6325a96a0', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x', '\x800006379da0a7ab4301977420ef887003ac9dace6325a96a0', '\x776f726b6572', '\x01dc0016c41001977420ef887003ac9dace6325a96a0ab6a757374206c6561736564c400cc80cf0006379da0a7ab43000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d07002bfffac9bf968d3c7');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d07005922ef54db557c626');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d07006ab46132a3e329db9');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d07007bdbedefda4b6ebbd');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007004a1ca3f48f92e6883', '\x01977420dc007005af0534bf6bf81aff');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca5745e60a53f143d', '\x01977420ef887000a2d5097562167092');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca5745e60a53f143d', '\x01977420ef88700196d9d0e402af9cd3');
INSERT INTO stored_queue.meta VALUES (true, 1750001459955699, 1000000, NULL, false);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-25 11:22:13.873959+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb7f26cd5a41c1644ad19b50abfec0a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb7fb9572476d7a704379f021f39ac5', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb84653936cd1419f08ecd3e9ad7d3f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb84ae09fe32be7c08e3e1fa28ac433', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb85c351d5e1f4e68dacc2c76f7af79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb85dd1bc7c3db36cdd52c81e3b9229', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb85eea450597fc0c27adf5b1fffdbc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb85ff0c82696b52e507835b1b4d857', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb860e44b25afe5606527297100e11d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb861d3bce90fc119a8c6113082c6e2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb862a610d8f3c81a1d23db660ecbcf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb863788f5612a0adee016873b6c6f5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8644654912028c27d407e0b2f177b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8653aac69bf84ac3284e9db8faf61', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8660ab30497bf951da336ee00b10d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb866dc4fa969fc7cf561e481a2e4b1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb867b00ef183b70ff47e74898479ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb868925d3c4d98591aeca14306b544', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb86970b64a0d98a41e35d9524898f5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb86a448f9ccf682db1d2221d5e5112', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb86b159106746708cb3405e899e847', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb86c1ef30773afddba7e7dfdc5b323', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb86d1065c796610498d3c3c5c5fd37', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb87bfb1845a80af7684dd8ad693048', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb87da6c71b7b5fd5bf28db89704978', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb87ecd5d8b7943d44fcc44409ca1c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb87fce02ce23f26ef0fb2e2a18c232', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb880e02c44261b22e9d35f5fd24c79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb881caa40be330d84ac730f48958eb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb882bcb66537bf21ea7e505f7b9ff0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb883999287bd086567745637798eaf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb88487b63318234d2fc0af261f3a43', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb88561b2de63100bccce948c824131', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8863b9edda6f61fc8b5d6296652e8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb887115b00a602275a52f5155c0142', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb887ffc71ac933ba10a2e42707408b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb888d9016b974ae1a2838de94bd9be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb889b0092e73103424f1442b584d4b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb88a83b0143c7cbbc51f0e27b1a891', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb89c77569d43610a3689b10718d329', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb89dcf312ef533398946c679264dc9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb89f0a59f5dee16b3e3d0badfe3b00', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a01d3e781e1ba6b439c5c947300a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a10401112cd36c7d59f9535f8f96', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a1e3934df9c2c6cbf69a73d711d6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a2c0e6f5e7972c9c1ac4b6a53825', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a3c3813efbcc1500da21ef62d6fe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a4a59cca56a0c622d66b4b7afeba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a580057c3f608af3f7668011e6c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a6585c2badd9a945d3a49d0fe631', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a743d9bed766716d6ed5b7e94fb2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a837713bdcad115e172a28cfa775', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a912b37c899b3ea838b9d988b331', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8a9e8b3a86122c3f79166b9c911bb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8aade904ea129f2c3b2296aedad6e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8abcef2398523bf7dc38ac9d3d293', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8acb5de2d9be7465bc929e4324fd3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ad92c8c66dafab730264925a392d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ae69dfe31048e98328cfabe90e27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8af5262a7b387b29b443879244e3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8b02ba438cef745e861d42c587232', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8b1032a905d0488da0e91d51528a1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ba56495d364d2f4c4b6c090070a6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8bbc33f2c940d974dcca4478a24e9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8bcc660bb87c631ce5b501b05b807', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8bdbecb12e1cd4059420e95f69dd3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8beb1e39912352020775a5397cc07', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8bf9186567346bef2b39702d89ae7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8c068cbbfd50296d18d549c82151a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8c150996d59368c6dffe5c2e11753', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8c22f00d315b547ca3e451fbc9351', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8c3216e80ffcf6de453d702bc937d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8c401297f2eccbb43dcc59a41d1c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8db026b9d5171e18344306ea7461a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8dc55f8d83de5a50605e63a4890ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8dd554936690f92ca857879d72601', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8de5a52252a67037a8bf42c405c7d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8df4c70c593d7461b53ac3de10562', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e030979a249bfb4902007f4be599', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e10bc03bbf4a30bf2157ef358a5a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e1f63e4253cfd3e60125358ce1d0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e2e618df241c4a617022c0f87fe6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e3c57fd105d55f2db70880064962', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e49e81ba67f646a809da5980dc9e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e57930c6e820fe8515354c99d1e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e6733817af6d487342e98f210243', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e74e536d303b8fb17d8ab274cd06', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e828cc829309562d55f153d1cd27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8e9c5ce2890a7e31540c4ae283a9b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8eab310761c799dc51c41578d528c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8eb8beb7a9680dfb32efc591afccb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ec5f5edbea8b4b66babb7a4510a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ed3d10b1517d05ee08d1ed56be8c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ee2799154c06c9a28f60c39424b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ef2584c1b34174796c4db1653e78', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f0172f099975e5a3b17ce2febb20', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f10a798f28dabf199b24494e25a2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f203ac18e7c10ef90255734a6dc7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f2eb5f0003768ffac27138b63c5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f3dc7835bc8f8a286e7f3467bb5e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f4cb623721faa0d505cedbc2f071', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f5cc10707351668ac57ad344f68b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f6b906c3b8d956fd85ba621a4fe9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f7b48eee19a79b0022da9bb1eb5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f8dacbaee14b4b702b9c243df5a0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8f9e84de921186c80f6d720be2260', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8fadf3db7351e80d4aa761cc8a437', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8fbd74861a9b80347351e689c3762', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8fcc9373f1754498ad4e897c127f9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8fdd0962e60100fe685158c95771b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8fecc0af9b52ee607d3a9a0ca88d1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb8ffc1793da9dd8c60730786579b5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb900b37237124238fc1a25cd2ac94b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb901f644853004b15a7e79c0f8d554', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb902f11684b90378d1c02aa05906d1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb903e7bf5ff9f42c8a317bff451e2d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb904f70d251a826760c467a3cdaa3a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb905ef7d7f3fe14b921a81db2e7fd7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb906e352637122f4b45ecd70a56836', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9080b413a93c721da3b356497d812', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90996956ab557443fc2068a362baf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90aa1079e146936b90a17bce839e3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90ba7a552a20fb89a099dae9e6d58', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90cbd3663d0ab677dda0bdf0f1487', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90dbca3d340b4a0fc172e293b4afc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90ead2850cc4b252f046d74346648', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb90f95f815c071cce3a7c82e64b2da', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91079b9cc68445ae6eeefe254d032', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb911718c3c2f02bcf7b145ec2ac450', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91267799d1f51b12517ac8b809484', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91352adf9e6f3aa1aae1d0fc8360a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9143623bcd6a0b93a1bd62b157cf6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb915316e474710af8e58ec98d3cd38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9161a9240de3878d227fa61e4e243', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91701dc5ea123f5c475961f56a52f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb918b2f331885f8fdb1c87c1436054', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb919ac6bfd64c9605d8628250ad285', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91a9b780c43cb404517e3aa599042', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91b8845fb7e5037aa20b167104239', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91c83c8492df81bb060c497c0f215', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91ddd5e30ecab0ae9186d24fda26d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb91f0e611da5182c6beaa34315ce4d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9200031faeb8c049220a68c1eb71b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb921179bd27f81ef7a3b28a418081e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9220f4fbf3b011bf6ddf51f66dc78', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb923048edd5eae5316c12252b23d47', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb923ffd9d622f42388ccbea190b03e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92506a1d576ff4eb5cbc7c004e6eb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb925facd49f718cbf96a5d7b340416', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb926ef009b0f6f1cdd170744b66ee4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9280efd5c739d3b67593baec980af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92908e162f9a86ee6fcf6327bcfe5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92a0b1cb9a3548e602908348e7a73', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92b01ac02ac9c072b8753d3dc3ab5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92bfff54eac9fa80e8b0b06b1fcbd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92cf65a6634fd377772f09763ca73', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92deb5b48c75b0ad878e7de5490f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb92f81abbeead34573ea36707ecd0f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb930a9fc2a680ad75a323e3b12d156', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb931ab161f592d9b8fd6591a974423', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb932a803e1a866deea5d69fb8aa63a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93407037ce3ce0e338ee9dba47eb9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9352ba6192ee714c199f6bea9abb3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb936393b6af0b844814dfaa0eeb500', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9376883212f25235ddafe10ea06d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9387fcd87dd973564615eb44aa915', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93981983b93e19d7d044ae6106f41', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93a81b3129112a9662f8f0a78cc88', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93b9d3bc46ed52ab32eefed3f7a34', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93ca2c6712857bdb53b3323d19293', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93da40e9dc8a2b0d45fb2d69fa9b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93ea460767c20cd40c8184503a1a5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb93fb31dc6bc2d7387dca89638c9e6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb940c1610de6119756b937a7a18654', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb941c10bd7e376f283607606877c72', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb942c123f10a43fdb4290cb68259e8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94407e1a7f4a8c24676fb5c3dbb85', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94517fdce774618832aec6bae55a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9461d0eeae5ea406b443e43b2fd8b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb947559ba371e0ce152e0333cf065b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94864fcd00605015f5c355fea6bee', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9496891e1ec891b0f13ce8bc873dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94a6b3355bf660ec19b7a3fa186e3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94b81e72db731cf6e98e4e11a3d76', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94c92ca659909ef2dc170f3f0c14f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94d95bb25e01d1529b839d3e30e1a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94e94fd2c01405d824b4c3b64db24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb94fa28fd08896496de178cae5a206', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb950a5c5cad57b6433c9bf0e1d8f44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb951b3576a790353554200f47b23f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb952b88e8563381fab864183b1f49e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb953cda01147bcb0ec4f41aaf57f35', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb954d37c54f4a92e431a2d8fb1b874', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95612739ea468e4412ad3d0061954', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95739babe5a657530cf24ab01f5c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9583ffdd4a351919decf75deaa54e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb959559fbed30f8ab23e9b75154a69', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95a600c5b4157120066365a9420fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95b86bb0c3f4386cc160b25c109a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95c8b5039586a7f986f06e573242c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95d8e8a5769ff7169b2796cbecee2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95e9170f29fbe817c09b7ddbc800e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb95fa7e2d6093d41de32ea3d6fa2cf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb960b64be61577c2d41e0533e525ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb961bad97a9a0ac29d7b074e4272f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb96300a9ef22d31342ffdfe05282af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9640e021fa50ab941d2610bd90751', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9651380825311060097cb32d938ed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9665278f71fbdea5eec21593dc4ce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb96e6f93cdb942ac9a7801902c8b49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb96fd2544c967465e3ed88d50234ee', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9710af5d787c590c44535d5538110', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9725b92504b9adb27e92f87808f75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9738b39af87ef0ed5ba37b5c51957', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb974a7f42951de337017292c56bd58', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb975dedb3a530c9ed421e7156d9220', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb976ff788892fd27702704676dfca8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb986a6aebe35ab667df910d7e452bb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9880e88e9417902ad0a13c00904da', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9894281e21d842d3daf0316b3763e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98a6f708df52425eef37867f26d7f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98b8af32cc2fd4e503aa5e4009eb1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98c90376ca14529775962b34a07d0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98d9dabb54a3b5e094734761d0fab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98ea2c4847550ffd26ed02aeb6bd2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb98fa9699dc8944f84e8f514e32c0f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb990c1b59ad44eaee66cd2548660c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9925ab1a93998ab086795fbdc6785', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb99378061e23cafd384a4badfe757c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9949f77e94e516ea19254dbdf51a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb995db4efaf27884417e7fdf5f1f63', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb996f555c6ea3c36b67387eb2072be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9980479f43a49961cd228536cf444', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb99911a90a94577058e90140a63f4b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb99ab30371cd2111d865c0816efb80', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb99bc93c3e143ba52a875421db9188', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb99cd6531ea7dfcfcdc9550b295c3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9a56928f1c789bd05b963a92e9e0a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9a6bef4b1871feb6c1b17b479efc3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9a7f5786d5066ad9f48d76574948b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9a9489b0036058b028282faf11c38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9aaf9d1edba57a1f5d88f1e24ab77', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9ac72b9e2b997b44e1ce1bbc4af7b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9adb1c8e73d7b8a75507938df8c95', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9aec88e7889d582b15b4ce59b5abb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9afd74af93aa0f5813123bc24a520', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9b0f419be049508f0543e1550006a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9c5a77cb7f02a1c62c6da3e3aa40d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9c7343c9b6c93acc21b210ef3f3fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9c877d11bc3653169bbc1de836d9e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9c993f2febd0322b89a6b544e20c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9cab1e5edefec97d36b68ce689611', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9cbbd850adfc60f39a85946267f32', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9cd4d29d330313915e79c0884fa98', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9ce63df06c3fec07039e8a501d608', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9cf79e7d98cf7986c00aeca585721', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d0925fb62f3299877d9cd7cb31c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d19c798b3335406ec027cae13b19', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d2a45303817ce34ec055104c7501', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d3e8c2a34d3000bcd29bad3b783a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d501eb8f5fdf391a2a9adc4fbbe6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d60cb60c4299a832e552bc5a6274', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d72df254fbbf9f72009976bac584', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9d90f58726e7702d4d291ad1be4e7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9db4f95f8a82835f693d6af65331b', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9f34cfff3cc983b9d418354cc8c59', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9f8b03787f9649ea484183ea52669', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9fa8d0aa4dc61b52704b849aa550e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9fcc9ecdb616cd43bf807a48bcb24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9fe0b7d38ab84c4e27f97d01d6496', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeb9ff2105e699549d07285303a78cc0', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba00de70bbeb33c1be5341874947c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba03021cf25807471b990d145b54e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba12008af1c8a821616afee52c8867', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba1a5c1ead65061a673c8e5784881d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba1f6e32d4fa92a2270283e1477297', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba2bf429f8868f946b3b8d408ead82', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba300949c58b0c31e3c72d22762d79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba4406dd741f882f6012c0494d821a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba45d455e2c12078b4a823b9f09202', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba4739f7ce78c474f9556318827133', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba483d5886b49f9047bf73289bd749', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba4a368c6939bcf657bced0be90d96', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba4b373f53be86f558b5b757d6935c', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba506e16dc5237442ba5a8333dbece', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba5647130893d4687cf08638688d5c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba71d6fe0a8608793c73537973bdf5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba73f0cbe21d1d546e4dbcd7778653', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba765a89e2aed887efc47a1e4af45e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba809909580f5f9e3a899ced5ce464', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba82316a6cb0b17dd5a7868361ea23', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba83e377fae650feea47a4bcf14246', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba85be916cdd742a323de9a39546a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba880cfd06e9254754132b018cff40', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba91325c3db9ad88c8564ded5445d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba94b1a26aeecb84833873e6f14a71', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aeba95d238897e494db4a76dd52a17ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa00ca31443f35f6ef180f881b7ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa2a839a1c40b80d9dde83872e9c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa55fcf45d713789a95ae37afaf75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa6ab249a1b198bc919a594564ae2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa8c55f135b5230cc752e91badb9b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaa9f9f1d92de2ef9beafe63da635b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebac2dd35a6cad06e49a88c7c2782a9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebac96218df85c61fc3f9cd5565883c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebacbc24372df2880431eae841fb596', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaccf8206eef3d3cab9d91f9d0de9c', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebada3881edcc43c518b251729bad58', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaedcf84d7c63000345dfe0ab66a94', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaef49fe9afb481f71d1a0ba08515a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf1ae2f5dc9275b28765f7973bab0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf2dd4cfcbdef969adf6dbfd0efa0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf40938ba1adf5e30ca285a75883d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf5045a83fb8b89a7025a8f8715c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf615a0885d75e889442f2fff9c1f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf7147528806643ef598578dde527', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebaf9cb0a08bb02e079e2ee6d06278f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebafd1b6833d0ca51543fc49826edc4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebb0ce15d7e33949de667079c471d67', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebb102b2ffc540f26a9e38696e548f2', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebb1373fb0a69082b5460d800e5cb03', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebb1509a1e2d48e719a73fac65422e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373aebb1652b1ee1589c831431571ff5364', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
SELECT pg_catalog.setval('stored_queue.change_arrival_seq', 5, true);
ALTER TABLE ONLY stored_queue.access_tokens
    ADD CONSTRAINT access_tokens_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.backlog_lock
    ADD CONSTRAINT backlog_lock_pkey PRIMARY KEY (bucket);
ALTER TABLE ONLY stored_queue.blob
    ADD CONSTRAINT blob_pkey PRIMARY KEY (id, is_result);
ALTER TABLE ONLY stored_queue.data
    ADD CONSTRAINT data_pkey PRIMARY KEY (key);
ALTER TABLE ONLY stored_queue.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.job_key
    ADD CONSTRAINT job_key_pkey PRIMARY KEY (scope, is_unique, key);
ALTER TABLE ONLY stored_queue.job_limit
    ADD CONSTRAINT job_limit_pkey PRIMARY KEY (name);
ALTER TABLE ONLY stored_queue.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (scope, job_group, kind);
ALTER TABLE ONLY stored_queue.link
    ADD CONSTRAINT link_pkey PRIMARY KEY (dependency, dependent);
ALTER TABLE ONLY stored_queue.meta
    ADD CONSTRAINT meta_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (telha_version);
ALTER TABLE ONLY stored_queue.pause
    ADD CONSTRAINT pause_pkey PRIMARY KEY (scope, kind);
ALTER TABLE ONLY stored_queue.pending_release
    ADD CONSTRAINT pending_release_pkey PRIMARY KEY (id);
ALTER TABLE ONLY stored_queue.receipt
    ADD CONSTRAINT receipt_pkey PRIMARY KEY (call);
ALTER TABLE ONLY stored_queue.scope_head
    ADD CONSTRAINT scope_head_pkey PRIMARY KEY (scope, kind);
ALTER TABLE ONLY stored_queue.scope
    ADD CONSTRAINT scope_pkey PRIMARY KEY (scope);
ALTER TABLE ONLY stored_queue.turn
    ADD CONSTRAINT turn_pkey PRIMARY KEY (filter);
ALTER TABLE ONLY stored_queue.weight
    ADD CONSTRAINT weight_pkey PRIMARY KEY (scope);
CREATE UNIQUE INDEX change_numbered ON stored_queue.change USING btree (seq) WHERE (seq IS NOT NULL);
CREATE UNIQUE INDEX change_unnumbered ON stored_queue.change USING btree (arrival) WHERE (seq IS NULL);
CREATE INDEX job_delayed ON stored_queue.job USING btree (not_before) WHERE ((NOT ready) AND (not_before IS NOT NULL));
CREATE INDEX job_due ON stored_queue.job USING btree (kind, not_before) WHERE (not_before IS NOT NULL);
CREATE INDEX job_expiring ON stored_queue.job USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX job_finished ON stored_queue.job USING btree (archived, moved_at) WHERE (state >= 2);
CREATE INDEX job_in_group ON stored_queue.job USING btree (((scope || job_group)), kind, ((ready)::integer), place) WHERE (grouped AND (state = 0));
CREATE INDEX job_leased ON stored_queue.job USING btree (((scope || job_group)), claim) WHERE (state = 1);
CREATE INDEX job_listed ON stored_queue.job USING btree (archived, scope, state, place);
CREATE INDEX job_ready ON stored_queue.job USING btree (kind, place) WHERE (ready AND (state = 0));
CREATE INDEX job_ready_in_scope ON stored_queue.job USING btree (scope, kind, grouped, place) WHERE ready;
CREATE INDEX job_requeued ON stored_queue.job USING btree (((scope || job_group)), place) WHERE requeued;
CREATE INDEX lane_closed ON stored_queue.lane USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX lane_open ON stored_queue.lane USING btree (scope, kind, place) WHERE (closed_until IS NULL);
CREATE INDEX lane_update_live ON stored_queue.lane_update USING btree (scope);
CREATE INDEX limit_start_by_age ON stored_queue.limit_start USING btree (name, at);
CREATE INDEX limit_start_of_key ON stored_queue.limit_start USING btree (name, key, at, seq);
CREATE INDEX scope_head_closed ON stored_queue.scope_head USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX scope_head_in_turn ON stored_queue.scope_head USING btree (kind, scope, place) WHERE (closed_until IS NULL);
CREATE INDEX scope_head_open ON stored_queue.scope_head USING btree (kind, place) WHERE (closed_until IS NULL);
