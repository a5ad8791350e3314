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
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20226565336430636266222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202266373839336436316631303732323561633036333835346538663364666531303738393630346132353339336230343032313133333966356266643937303836222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383139383132363637373334312c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\x6e0183c7cd03418e93fca8b04c25b532', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.backlog_lock VALUES (48176);
INSERT INTO stored_queue.blob VALUES ('\x01977420dc007001bc59dd450eab6582', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07000824dec9153a60f5e', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07002b7f9cbf7f41376fb', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700ebbc112528c2a2ac3', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700ebbc112528c2a2ac3', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700ebbc112528c2a2ac3', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700f92a74844dff7710d', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700f92a74844dff7710d', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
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
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 0, 6, 1750000005000007);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 0, -5, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 1, 5, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 2, 5, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 1, -5, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x', -1, 5, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', 0, 2, 1750000005000009);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', 1, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', 0, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', 1, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x', -2, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', 0, 3, 1750000005000012);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', 1, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', 0, 1, 1750000005000013);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, 1, 1750000005000014);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 1, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 0, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', 1, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x', -2, 1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 0, 1, 1750000005000015);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 0, -1, 1750000005000000);
INSERT INTO stored_queue.count_delta VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', 1, 1, 1750000005000000);
INSERT INTO stored_queue.data VALUES ('\x086163636f756e747337', '\x62616c616e6365');
INSERT INTO stored_queue.feed VALUES (true, 1750001479547931, 1750001479547931);
INSERT INTO stored_queue.job VALUES (-8102768663465763035, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 3678180478326977884, 2, false, false, false, false, '\x01977420dc007000aa2666fa94954b0a', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x', '\x800006379da05b600001977420dc007000aa2666fa94954b0a', NULL, '\x01dc001cc41001977420dc007000aa2666fa94954b0aac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (2794856372070753626, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 3302325832302723840, 2, false, false, false, false, '\x01977420dc007001bc59dd450eab6582', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x', '\x800006379da05b600101977420dc007001bc59dd450eab6582', NULL, '\x01dc001cc41001977420dc007001bc59dd450eab6582ac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (8774740167722274186, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 7525669520698993797, 4, false, false, false, false, '\x01977420dc0070028e99dd9584be61a3', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x', '\x800006379da05b600201977420dc0070028e99dd9584be61a3', NULL, '\x01dc0016c41001977420dc0070028e99dd9584be61a3a9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (-8009807462969512032, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 3073175869141907159, 4, false, false, false, false, '\x01977420dc007003ab1eec5befa1973c', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x', '\x800006379da05b600301977420dc007003ab1eec5befa1973c', NULL, '\x01dc0016c41001977420dc007003ab1eec5befa1973ca974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (6890110017228568633, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -1671761134332966769, 4, false, false, false, false, '\x01977420dc00700494c61c3174d479c0', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x', '\x800006379da05b600401977420dc00700494c61c3174d479c0', NULL, '\x01dc0023c41001977420dc00700494c61c3174d479c0a872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (2534223920561307067, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007005a6f656c87665db8b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x', '\x800006379da05b600501977420dc007005a6f656c87665db8b', NULL, '\x01dc0021c41001977420dc007005a6f656c87665db8bb363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d393463362d316333313734643437396330206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc00700494c61c3174d479c001c41001977420dc00700494c61c3174d479c0');
INSERT INTO stored_queue.job VALUES (8485723588110101955, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007006b3b55673044e7cfa', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x', '\x800006379da05b600601977420dc007006b3b55673044e7cfa', NULL, '\x01dc0016c41001977420dc007006b3b55673044e7cfaa963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (-2000151760741436987, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 4886441840037396067, 4, false, false, false, false, '\x01977420dc0070089dcb6b27f57f1a9d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x', '\x800006379da05b600801977420dc0070089dcb6b27f57f1a9d', NULL, '\x01dc0016c41001977420dc0070089dcb6b27f57f1a9da6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (-2000151760741436987, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, -4894480402972789177, 0, false, false, true, false, '\x01977420dc007009bc4f55809b9f413b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x', '\x800006379da05b600901977420dc007009bc4f55809b9f413b', NULL, '\x01dc0016c41001977420dc007009bc4f55809b9f413ba6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (4006081922191107228, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007007baacf1cc6aa9a318', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x', '\x800006379da05b600701977420dc007007baacf1cc6aa9a318', NULL, '\x01dc0017c41001977420dc007007baacf1cc6aa9a318a765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (4661978690262403724, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, -4147856763015284395, 4, true, false, false, false, '\x01977420e3d07000824dec9153a60f5e', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x', '\x800006379da079e48001977420e3d07000824dec9153a60f5e', NULL, '\x01dc0016c41001977420e3d07000824dec9153a60f5ea86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (4893864296487091681, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07002b7f9cbf7f41376fb', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x', '\x800006379da079e48201977420e3d07002b7f9cbf7f41376fb', NULL, '\x01dc0016c41001977420e3d07002b7f9cbf7f41376fbaa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (-6575783594081577500, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420e3d070038c97cfeba4433d3d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x', '\x000006379da079e48301977420e3d070038c97cfeba4433d3d', NULL, '\x01dc0016c41001977420e3d070038c97cfeba4433d3da764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1634710554948288055, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07004ac0dc197728b01ee', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x', '\x800006379da079e48401977420e3d07004ac0dc197728b01ee', NULL, '\x01dc0017c41001977420e3d07004ac0dc197728b01eea86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (5937435947843776496, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070059bf45073c3b653de', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x', '\x800006379da079e48501977420e3d070059bf45073c3b653de', NULL, '\x01dc001ec41001977420e3d070059bf45073c3b653deab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (1700055328422669609, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07006aff4c61fa768b004', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x', '\x800006379da079e48601977420e3d07006aff4c61fa768b004', NULL, '\x01dc001ec41001977420e3d07006aff4c61fa768b004ad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (-3204696601327042388, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070078cd85066fc4c0bbf', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x', '\x800006379da079e48701977420e3d070078cd85066fc4c0bbf', NULL, '\x01dc001ec41001977420e3d070078cd85066fc4c0bbfab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (4193304265366534754, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07008bf8d62fb22d21dfd', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x', '\x030006379da079e48801977420e3d07008bf8d62fb22d21dfd', NULL, '\x01dc0016c41001977420e3d07008bf8d62fb22d21dfdaa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-7542002846823251402, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07009a10368a027dc6dc2', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\x', '\xff0006379da079e48901977420e3d07009a10368a027dc6dc2', NULL, '\x01dc0016c41001977420e3d07009a10368a027dc6dc2a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1260805733161189347, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700a80c48e35a40493c6', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x', '\x800006379da079e48a01977420e3d0700a80c48e35a40493c6', NULL, '\x01dc0016c41001977420e3d0700a80c48e35a40493c6a6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (5221196601421333837, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 2063455260893431976, 0, false, true, true, false, '\x01977420e3d0700ba1c78309288b61f2', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x', '\x800006379da079e48b01977420e3d0700ba1c78309288b61f2', NULL, '\x01dc0016c41001977420e3d0700ba1c78309288b61f2a8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (3054922717245544469, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 1221796193077649888, 2, false, false, false, true, '\x01977420ef88700281e95bc5fc5016b4', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4201977420ef88700281e95bc5fc5016b4', NULL, '\x01dc0024c41001977420ef88700281e95bc5fc5016b4a473656e64c400cc80cf0006379da0a7ab420200cf0006379df88b7c1bc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (3054922717245544469, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 1221796193077649888, 2, false, false, false, true, '\x01977420ef8870039b7b9997b5574317', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4301977420ef8870039b7b9997b5574317', NULL, '\x01dc0024c41001977420ef8870039b7b9997b5574317a473656e64c400cc80cf0006379da0a7ab430200cf0006379df88b7c1bc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (3054922717245544469, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 1221796193077649888, 2, false, false, false, true, '\x01977420ef88700481cf49e0f9e0bdc1', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4401977420ef88700481cf49e0f9e0bdc1', NULL, '\x01dc0024c41001977420ef88700481cf49e0f9e0bdc1a473656e64c400cc80cf0006379da0a7ab440200cf0006379df88b7c1bc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (-3652533835716344906, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887000be59045371a23b42', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x', '\x800006379da0a7ab4001977420ef887000be59045371a23b42', NULL, '\x01dc0022c41001977420ef887000be59045371a23b42a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700cada5fed4c3b2ef8e00c41001977420e3d0700cada5fed4c3b2ef8ecf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (-2466935831809540438, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, 5732001407769708405, 1, false, false, false, false, '\x01977420e3d0700cada5fed4c3b2ef8e', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x', '\x800006379da079e48c01977420e3d0700cada5fed4c3b2ef8e', NULL, '\x01dc0023c41001977420e3d0700cada5fed4c3b2ef8ea772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379df88b7c1ba6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (-2466935831809540438, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef88700192653724e800647b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x', '\x800006379da0a7ab4101977420ef88700192653724e800647b', NULL, '\x01dc0021c41001977420ef88700192653724e800647bb470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700cada5fed4c3b2ef8e02c41001977420e3d0700cada5fed4c3b2ef8e');
INSERT INTO stored_queue.job VALUES (-1431303860952819765, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef887007ba87c066dba88857', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef887007ba87c066dba88857', NULL, '\x01dc0024c41001977420ef887007ba87c066dba88857a473656e64c400cc80cf0006379da0a7ab47000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (3054922717245544469, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 1221796193077649888, 2, false, false, false, true, '\x01977420ef887005b0cf74aa893bb917', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4501977420ef887005b0cf74aa893bb917', NULL, '\x01dc0024c41001977420ef887005b0cf74aa893bb917a473656e64c400cc80cf0006379da0a7ab450200cf0006379df88b7c1bc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (3054922717245544469, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 1221796193077649888, 2, false, false, false, true, '\x01977420ef887006b5c7cb2bccf19e86', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4601977420ef887006b5c7cb2bccf19e86', NULL, '\x01dc0024c41001977420ef887006b5c7cb2bccf19e86a473656e64c400cc80cf0006379da0a7ab460200cf0006379df88b7c1bc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-617457501056361879, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef887009874ec4cffa1f3e9f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009874ec4cffa1f3e9f', NULL, '\x01dc0024c41001977420ef887009874ec4cffa1f3e9fa56f72646572c400cc80cf0006379da0a7ab49000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a67365636f6e64');
INSERT INTO stored_queue.job VALUES (6357168001250328158, 1750000005000000, 0, 1750000125000000, NULL, NULL, NULL, NULL, -8661304768040549766, 0, false, false, true, true, '\x01977420ef887008ba65fa0f3af8bbba', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008ba65fa0f3af8bbba', NULL, '\x01dc0024c41001977420ef887008ba65fa0f3af8bbbaa56f72646572c400cc80cf0006379da0a7ab480001cf0006379df88b7c1bc0c0cf0006379da7ceb940c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a56669727374');
INSERT INTO stored_queue.job VALUES (4843871588100276211, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700b8b35554b078b3d02', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4b01977420ef88700b8b35554b078b3d02', NULL, '\x01dc0016c41001977420ef88700b8b35554b078b3d02a873796e633a63726dc400cc80cf0006379da0a7ab4b000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (4843871588100276211, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700c8175f450a55bcf0a', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4c01977420ef88700c8175f450a55bcf0a', NULL, '\x01dc0016c41001977420ef88700c8175f450a55bcf0aa873796e633a63726dc400cc80cf0006379da0a7ab4c000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-4390501730235568220, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750001479547931, -4390501730235568220, 1, false, false, false, false, '\x01977420ef88700a9edc1791ac0556c2', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a9edc1791ac0556c2', '\x776f726b6572', '\x01dc0016c41001977420ef88700a9edc1791ac0556c2a873796e633a63726dc400cc80cf0006379da0a7ab4a000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (6513701595945397743, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef88700dbebf3a45d4b54d5c', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbebf3a45d4b54d5c', NULL, '\x01dc0024c41001977420ef88700dbebf3a45d4b54d5ca473656e64c400cc80cf0006379da0a7ab4d000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (8858098382221355806, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, -3435107504613455513, 0, false, false, true, false, '\x01977420ef88700ebbc112528c2a2ac3', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x', '\x800006379da0a7ab4e01977420ef88700ebbc112528c2a2ac3', NULL, '\x01dc0016c41001977420ef88700ebbc112528c2a2ac3aa696e206261636b6f6666c400cc80cf0006379da0a7ab4e0001cf0006379df88b7c1bc0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-6349128875908452863, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750001479547931, -6349128875908452863, 1, false, false, false, false, '\x01977420ef88700f92a74844dff7710d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x', '\x800006379da0a7ab4f01977420ef88700f92a74844dff7710d', '\x776f726b6572', '\x01dc0016c41001977420ef88700f92a74844dff7710dab6a757374206c6561736564c400cc80cf0006379da0a7ab4f000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d07002b7f9cbf7f41376fb');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d070059bf45073c3b653de');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d07006aff4c61fa768b004');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d070078cd85066fc4c0bbf');
INSERT INTO stored_queue.job_limit VALUES ('\x6261636b6c6f67', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', NULL, 'scope', NULL, NULL, NULL, false, 6, '{"\\x00","\\xff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x656e76c3ad6f', NULL, '{"\\x3d73656e64"}', 'group', NULL, 2, 60000000, false, NULL, '{"\\x73656e64","\\x73656e6400"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6c696d69743a73796e63', NULL, '{"\\x3d63c3b3706961","\\x5e73796e633a"}', 'kind', 1, NULL, NULL, false, NULL, '{"\\x63c3b3706961","\\x63c3b370696100","\\x73796e633a","\\x73796e633aff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6f7264657273', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '{"\\x5e6f72646572"}', 'all', 1, NULL, NULL, true, NULL, '{"\\x6f72646572","\\x6f72646572ff"}');
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008ba65fa0f3af8bbba', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009874ec4cffa1f3e9f', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef887007ba87c066dba88857', 1750000065000000);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a9edc1791ac0556c2', NULL);
INSERT INTO stored_queue.lane_update VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbebf3a45d4b54d5c');
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000062', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 1);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 1);
INSERT INTO stored_queue.link VALUES ('\x01977420dc00700494c61c3174d479c0', '\x01977420dc007005a6f656c87665db8b');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700cada5fed4c3b2ef8e', '\x01977420ef887000be59045371a23b42');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700cada5fed4c3b2ef8e', '\x01977420ef88700192653724e800647b');
INSERT INTO stored_queue.meta VALUES (true, 1750001479547931, 1000000, '{"\\x63c3b3706961","\\x63c3b370696100","\\x6f72646572","\\x6f72646572ff","\\x73656e64","\\x73656e6400","\\x73796e633a","\\x73796e633aff"}', true);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-25 11:28:46.324336+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61be65d705bfead219775a5e68bd1b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c094b5fef3ee3fa34cdb5dce82970', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c14c7f16858b04f30161d0fd2822c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c1776790a263ab2f9001bcd5c362a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c18c0e8a98c4672ff2d5ee70a326e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c19e956c8ef3d4467ff8fdf06208b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c27985701801fd080b04b9b18b1c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c29f321b1759b4237d3b462b3a696', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2b099bab4145d4720c06029a17a5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2c09ed1529b9521dc4b1be50f73b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2d01a23e22ca57cbdc4adfafb8af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2de614da26aeff05bb13290e3378', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2ec24631bf137c9a8d71645d67ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c2fac3f2237ad4205016dc7ed1d2b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c30872960d1b742f26d5d95a9f94b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c3174fc8e9cce386af210d8aeed46', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c37b5f86bf2c354b25e83b5995761', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c38b512dcae8a95b652f982c8c311', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c399a9ca04dd6bc56c9f2fe8a38fd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c46fc8a7170a643005048f1a8270c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c48cafb1ff0c8e3780fc3b6ca3936', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c49e8f35a782da5abfe739b3fca80', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4ad42a4fd1e66e67fcd1226a1cbc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4baf65e75ca1f76c24efc44f3767', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4c9ad832e325bf0a54e8c3d68720', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4d733459ebabf13b9bee98e173f0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4e497fbcb630857461952e650efb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c4f20bf54db6f683e3e4de920d286', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c505f889e1c626880f89d6be3485f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c564e3f8dae6125ec47d1cd1a4e37', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c5763699b4fe6e73d2aeb87418bd4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c5868b1252626d230081d5d9edda2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c5ad1839f39bd5b3bbaf0c5d8455e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c5cd64ded87f57bcedcf96e21065b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c5f0ecdc5310ba3cc0c3503924e46', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c62137bded5808533eee322132090', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c731e42f5e7a7dcbe094d7f347bf9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c745ac6934ead572b7747ac816886', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c756efd71dfc3ee4e1cdbcfffc26c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c76625d83beef36dfa8bc4f4092ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c775ff375ea76eea8e48e4d31f87e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c784a71a0c09f08971aa632cbdf36', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c792256c9564544e7049c33a1f878', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c79f97750a1648968ed5b1423032f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7acb4876c6ee3bee7a013c00bb42', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7bb2a8aaececc048c4d8a66be487', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7c957ec3e435ea0503c6fc305097', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7d6adc3319d3736840e0f66da348', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7e3bf85de4ecc69d6268e445467a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7f1e3fdf27f01cf83975dc44bcf7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c7ff9e3af29381b4f8a26222de4e2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c80db3c972a926dd9ad95aecec8e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c81ad00125cc56a12109928919902', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c827ed57d3dd639788c62be71a354', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c8369b54fd4c69619da447164c713', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c843e7b3fa0d3be68cb47b7f1381c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c854b9a203cc5f52380fd5d948f95', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c88fb19390de70a442f6138719902', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c8a16c85de378c75941fdf0bbe354', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c8b0afb8b80e3bcdc80983ed59774', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c8be5482c396cb9c44bdb4f598ff4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c94909ee318dd0726e63cb9d5ef4e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61c95e8bdf308dc9628e6008d79a8b2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca2498dee4811944b6618f2436578', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca4058d670811b7895358c6cef5d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca5313854a76e70f05e535067a8d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca63425ecc13e0addf96bb5e279c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca71f9eeb2c6c0a3f4a1c536a92c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca8042adcf9f71827693e6acb5914', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca8ee39ab634c768c76b85a10b0a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ca9dc01cc456809533d9a4f3aca52', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cad8b7e5eabeef88a884e68bd06f4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cae8bae4a06edc04b220a373266bc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cb2a5221bce81ed78d08e3e442e68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cbef6d281543d15902137404b1643', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc4f98914ec543b0c48bd772613dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc61eb5afe84ef8824a301b526960', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc71c30531bac4085356f7f97049c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc80a631423d60162f26880b66e1c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc8e6c58b5800bc2dea9196aaf47b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cc9d40455fb7510ce639da746975c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cccd3735fe4171819e99b9172f8c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cdb9c4347491d8487f14e085fce7f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ce37e0a9ca6d1c9b82e432dc299b4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ce4e32b3c62713317d32e26b94450', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ce5f1f175bfc4404697b5a77b89cc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ce6e17bb6ffc3762ed31e8c1f12d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ce7c429ff208a17074328ae963111', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cec1280b7765e1eecf2e789d349cf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ced521899ba6583b5c90f3f81a45e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cf3267e12c5f2c5e5e1f0f21cc021', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cf430496855ebbb610a9568b532e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cf528f92e9ad7b13c1ee103efe304', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cf980e5be8065904715ba8156e7c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cfad53efb940ea02e88ade43588af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61cfbf94dde28259d888a30361a8ec9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d02e055ac331e4e5b4ca0d160f66d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d03fa67cf547d5d25a1fa446c732d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d04f671b4c8fea0dc84152d419e93', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d05ec50440e1cebf0a53f5b055ea1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d11bf603cf48b544a6314025918ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1308154d8316d82ea884c51660d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d141ee067083adb591f7f96b62977', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1521d09de8b28bc4a2c85a4a3ae3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1616ff2cf572fb98828f4ff87cbb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d170212e2abc325fb0b64956cf7eb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1badea181de264ddef751e0990c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1cd63fe160e6696d0b008ce41ed9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d1e984353ac9d9605fff850993abb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d41134c47cacdd7b77429c898e570', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4332ddd16bb060904982a595e0d7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4474e8ede1a17ce6a337ae0c5d30', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d458a990fdaada7cafc3862916765', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d46a3a4e7cd0eac408cbda31c4692', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d47a1b7d92d996d5e715715ab7619', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d489d7be45f8b204598fdfb03146b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d49a15e436307ff4d399736024446', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4ab6c59d89dd96da19df2f9a0700', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4bade7441695af0e898aff246b1c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4c9fd70b1a8af96ab54bab866250', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4d905918d7e48437079eb4d5db5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4e9aeeac20bda5ad1abbe49dee04', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d4f8b3e8fdaa265a5294595c87031', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d617e31e8ed551f15d747184efe3c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6304fea7ff5411669a33328c2d9a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d642189f49b7c96655465540b67be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d656760bac4e656e3d8baad1766e0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d66ba325f1375846aa8549b81887f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d67c5b092af9a1ddda9bde39b5ef0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d68d395ca01e4b83dcd40cd4e632b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d69e936aa62f7f65c2e58355b7360', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6ae0445b51cb98989786a8c71eed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6bd31887a192279787251c8a60fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6cc4b575bc0ebc411b4221ffa11f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6dcb1a19e56a228828ff2203e8b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d6ec66d9bee904bd2e7466537c828', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d881e2cc6a6b28e4bf0280c232583', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d8a194ef8fc060facf6c7e388dc30', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d8b618e35a1217f1763a5380e69de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61d9ebb237ed819e88f76e017a75d36', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db01c4bf4137a9c5abf4d63776b75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db1c65d71b5f5e3f1b8c6bc0d816b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db2e7ffcfa1300747124f0d64ce03', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db40beb443b2dbd47c8d9ee0c7560', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db517bb48ec1cb4b58f42bab789a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db61ec16fcafe224cc9dc04c20b76', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db721de3adeb5619023b652d5f54e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db84c7ad135c736dad07c5b29b39a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61db9530c5b7de66be170c2d8224098', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dba56465b101d4737957d2d44b9da', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dc4405e05197119ae7980d29f54c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dc58b8dcd3ab43dff9168fd9531e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dc6aa8e6169c34da64753a4b7d0bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dcb5ed06003aa4e2fba8aa144e0b9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dcc881f0b24c779cfe52d982bf677', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dcdc17cc20c05340f2903e76ff502', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dd908e1bb7427672500c9c02a3bdf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61de1f2f9694f1a7c9f01c7ade57395', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dee7ed907e2777de3f2ca1880f0e6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61df013df5e5010392037c7e2f22d55', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61df13597c45c1d91145a22295263c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61df25834a55aae40dae6ec2fafd2ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61df369ca2a2e39a50fec1227949280', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61df47f7f8283f54f285d8d68d748bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dfc32e9ef8b04ae4c9c114eebd7b6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dfdc68e85ae2e5f74c6388175b4ef', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61dfef7da02db216f5a1f188af10371', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e0011f9c8179e7f1baacbe63c5c4f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e0130daef9464a15ae96de5aa70f3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e052a3a887bb1287f3c8d502108c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e0663e28510134ae5f3960ee79c03', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e2a13fa7b98f01fb3ebc6fd18e556', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e2cc79780a7ddc6d8314b74e8eeac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e2e46dce4025231a39e1f1e12d34f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e2f7c6dbec6e56fb41231a2b7b49b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e30a597a1eecc25253ec7bc69297f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e3ac63ccd94d80d92db3fa9f25479', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e3c8cfee8c2f8b069ca4c29070839', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e3dc60533f57db88e6846875c55c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e3ee807847e31ad67492b4fc01ae6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e4015b26df6140430dceae3e77ca1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e4b46b12257d285674ccbd61824cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e4c94280a1a6e8e36af348ecbcb1c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e4dc8cdec6089ea31598b04b11e62', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e4ee4a34b061e30c4a1a0016e86a1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e5005dcc3d15a54db61f8c3e4b287', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e51112ab19945485efda40d1af605', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e5217cc3a8d3320e326933292bbbc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e5322f4e33c7783a556cde955dae1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e54468903caf092f3857ba092e5f8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e55514db8ae3438c2a46145a8ffce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e5658c3f9c64676c04c9f666feea2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e576e7466647aae0651693116c893', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e69d574741f50b3d1bea932f95a9c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e6c30aec81fad1d95f5f9cc22c890', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e6d7ffe59d3d905682a4eb24d3fb9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e6ea62dfe8747d05458ef51cc6573', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e6fd12c96bafc8c9885470d1429c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e70fb423b38fc245288c04d99e890', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e720b7149b9fb525f489438a322c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e73268f730e79fecb978721b3c60d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e743297caa6682d5db4deeac86ae2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e753beed9b97057514291e253366a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e764f9258e7a11833f0d50517ffff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e776b7bcae127e6120839d8f538d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e78734dc592f8fa10b17d934144c7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e79ab252dd2d6470f2f61290c6ded', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e7aca90348d287ebf566d016ed18c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e8f1b9aaab0d36ffd60c4e1c9fb6c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e90f1fdd78c8234561f891f9ae2d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e9237e332b9ba4f935e4256ed5e02', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61e99e122e928e41f1a14c9f9b49f94', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea113c5bafedbd0506430a8a5a801', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea2881b1fc9c725211df41d93a7a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea3baa223dd3083ec748e0bc77054', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea4e104be005ec1566fdab187223c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea61352a0e3d522811e231622d54f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ea7362209a8c26ffb72586060a09d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ec7c53b43b64d28bdd502bd34273d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eca58610a8a16faa17897559b2558', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ecbccbee275b66e9508c88bc4a427', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ecd2a2df37f106fe9ae695cc6ae29', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ece5d1426f987bc9cb5a8a3cba8a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ecf833348a963df9c1dd1bf7ee804', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed0ade8d5ee3ba519fccfd32a329d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed1c65fb431c7595a114a98ad026b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed2e4da6fa905010cf0a272de00c7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed47f86660e339f0363d007029381', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed5a63ccac9607013f3234034bbe0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed6e4befdcb7a098a1f3af5265c11', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed8083c5cca057fefdb2b36803943', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ed92e120f77c828277578fc456789', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ee6a4ed9a55e67e158492a07d9950', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ee85b57d829ef4eab5ac0ec8b5b4c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ee9a3170e5a2992616f8746fbb77c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eeacafed02b4c5afee85eeaee1492', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eec1c4b2783f747672624fbef7892', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eed93622e9d0a597787a54876b8a9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eeebeeda26c008ce1053797cd8eb8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61eeff00d49df20092effda0d380c55', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ef120b6a5dc79249f93e222ecae4e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ef6e7f9ffc84eb2c962075dd1a3cf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ef81fae25610054deac1da01cf990', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ef946433edeb1aa7874a3e72ca2c7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61efa5d707245ad1d964e8440b808be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f022607655c2b2e041b782cfed3f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f0399743ee0d12a1b7d27ed03a5f8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f04d9f16cf86fc010dddda281fc79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f061832626039ce2936cdf571668c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f0740aee297162eaa2b8bdfc56556', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f08589e907adb8c0d7fa63d9c8f7a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f0c7175b24499b2cc948c6c608a8d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f0da20ea1f433baebc87adaada80f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f11ac9f7d9db093ec2517ce705383', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f12dc53effa511f732f4fd4ab4f68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f155d8b27acc57c8d13b8b48fec1f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f16a294489c09028cdb31aaeffc3c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f17ddf198a25114c4b1802a02fc84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f26641f5965b6db7b20b58ea82c6c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f27f3621879d376cbe6ba96b675af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f291e8dd84ab21f988d57fe5b6450', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f2a4812928668e93b331b165a7554', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f2b90b2d98e4dae95790bf1b111e7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f2e19c0d6e161c5d646fd65459990', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f2f47c22d6627c45921e668b4f629', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f313bba9dac8d59104ddff8bccee8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f45d0d408e71b2a459c1ea2215d1b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f47da7c245a3addfb0b42a779e5dc', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f4a1e95378fdef5642fd2937f38a1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f4b637593016c427728b80ccb1438', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f4c6512109eb7dabacf6f10e541f7', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f4e981328ee3c468a05710314708f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f4fc1432018809014c0b646fc54d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f50a9d84d39efcf0f9595a5132c70', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f581f3d8df1099a82757c667e22ba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f70f8a87704efc1f81ad9b4551059', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f7956bade890da7274f1ef1fd93cd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f7cca02b807982744c63e897d8c0e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f8683bd42b42692e897bd1dfc3f6e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f8d58c4da60a5e93ca4bcb0f49423', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f8ebb4d28c6b0a798f4d5eaaff9d1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f8fb0def0d958a13a128ab4aa477f', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f92530c0e4d625f352948749047d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f94be791689c1c4b0b2285bc7bd07', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61f9d6cda9e3365abf0ce5e3d75b71d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fa3770b5225579a35b4e2d786ecd1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fb1caea9a25b15ca9d0915a3842dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fb3d70d9c768664fe3ca6eb7701e0', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fb616a024f3b2e209f21a98675fe5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fb8d74f4ed8d50ef1f1b983755c02', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fba1fdc8420dced3b119b94a969e7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fbb100fdbf794a746d1be137adc55', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fbced0b04913f6ad98e3973c71b2e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fbf1d8516769c0165ec8365375698', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fc3051b5b37d8e7f8151476d22f93', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fc62680a2e5165f5acf42d303f06a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fc754af9306975642dbe22d6bf6ca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fc968b7d93f9736280d39b9e4818d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fcbb60fa8d4efa9bfff40eee29694', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fcde5922ce6ef7af43cce6003ac3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fcf2d859925fed868edc4f3ca498c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fd14b141573917bcd3e6af5ac22f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fd295f9f000bc783914b5dea33965', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fd6f11624bfbe38cc4d8c2c5a5b70', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fdceaaeb25e8841cb0ae3c39ba272', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fdf263f4968021522fe0a50a48d80', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61fe02bf2fcb4feee86e3a672187c38', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff139d679d323eddc142c16e1cfd7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff4155d5a671b03b50103883d6214', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff5273d4c8da09a46c935f7665e5a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff7315d941971333d7de54962f097', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff83952ec559c73f3f564c9e9e661', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ff94b49d19a12a1d36d6566f0bab0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ffa47c9bbf8df28d915c813f86586', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ffb44bcc5681c32ed6e52d5d7fa08', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ffc3cad5aae234317a1e6d7c5bca8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c61ffec2146b93e952f2f4eda1eae554', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62001ee7696afede41f6a279be1fbc8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62025d5c84b4b8bd0a53156d5f261e6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c6202fe9e40eb4e72706b5e86db010b6', 5);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62051fb1d6a09e3612382c0a0c671da', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62054c239f1ed66fb3af557c10feda1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62056e025e442ca2a0b2f7a72cdf838', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c6206135548e57f887e4152edb1737a8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62062d6c11f1634d20eacf4ea157321', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62064e1eb94fc9a8526d0cd6a99a870', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c6206aee016e7ca994d5686bcc908b3a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c6207b0b602114df0bd9dc3d45b2251f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c6207e93b2c7e8fb583367bf1d95e10e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c620904f18781838203f2bd2e7081d8d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62092623ab9c11a114cbb869c9fcdfa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00066373c62094329a04cba38f52927cfa49bbeb', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
INSERT INTO stored_queue.scope VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6c696d69746564');
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700a9edc1791ac0556c2', NULL);
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008ba65fa0f3af8bbba', 9223372036854775807);
INSERT INTO stored_queue.weight VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', 300);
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
