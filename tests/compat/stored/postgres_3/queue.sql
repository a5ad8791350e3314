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
CREATE FUNCTION stored_queue.advance_bound_v1(p_scope bytea, p_kind_bounds bytea[], p_previous bytea, p_min_buffers integer) RETURNS bytea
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
    b "stored_queue".scan_bound_v1 := "stored_queue".lower_bound_v1(convert_from(p_previous, 'UTF8')::"stored_queue".scan_bound_v1);
    v_buffers bigint := "stored_queue".buffers_read_v1();
    v_snapshot pg_snapshot := pg_current_snapshot();
    v_skips_scopes boolean := p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
BEGIN
    IF b.kinds IS NULL THEN
        IF EXISTS (SELECT FROM "stored_queue".upgrade_wait) THEN
            PERFORM "stored_queue".update_upgrade_wait_v1();  -- only a later snapshot is sure to see their jobs
            RETURN NULL;
        END IF;
        b.kinds := "stored_queue".ready_kinds_v1(p_scope, '');
        b.after := '';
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
    SELECT coalesce(array_agg(kind), '{}'), substr((min(head))[1], 1, 24) INTO b.kinds, b.after FROM (
        SELECT kind, CASE WHEN v_skips_scopes THEN "stored_queue".unpaused_candidates_v1(ARRAY[kind], b.after, 1, 0)
            ELSE "stored_queue".candidates_v1(p_scope, ARRAY[kind], b.after, 1, 0) END
        FROM unnest("stored_queue".unpaused_v1(p_scope, b.kinds)) kind WHERE width_bucket(kind, p_kind_bounds) % 2 = 1
        OFFSET 0
    ) heads (kind, head) WHERE cardinality(head) > 0;
    IF p_previous IS NULL AND "stored_queue".buffers_read_v1() - v_buffers < p_min_buffers THEN
        RETURN NULL;
    END IF;
    RETURN convert_to(b::text, 'UTF8');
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
    DELETE FROM "stored_queue".lane_update WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    DELETE FROM "stored_queue".lane WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    DELETE FROM "stored_queue".scope_head WHERE coalesce(width_bucket(kind, v_kinds), 0) % 2 = 0;
    INSERT INTO "stored_queue".lane_update SELECT scope, kind, job_group FROM "stored_queue".lane WHERE closed_until IS NOT NULL;
    UPDATE "stored_queue".scope_head SET closed_until = NULL WHERE closed_until IS NOT NULL;
END $$;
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
    v_stored "stored_queue".scan_bound_v1;
    v_bound "stored_queue".scan_bound_v1;  -- v_stored, lowered by later arrivals
    v_after bytea := p_after;
    v_has_news boolean;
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
    IF length(p_after) > 25 THEN
        v_stored := convert_from(p_after, 'UTF8')::"stored_queue".scan_bound_v1;
        v_bound := "stored_queue".lower_bound_v1(v_stored);
        v_after := '';
        p_due_after := CASE WHEN v_bound.kinds IS NULL THEN 0 ELSE v_bound.not_before END;
    END IF;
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
    IF v_has_due THEN
        -- The record does not change, so neither does the version.
        WITH due AS (
            UPDATE "stored_queue".job SET ready = true WHERE id = ANY (ARRAY(
                SELECT id FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
                ORDER BY not_before LIMIT 10000 FOR NO KEY UPDATE SKIP LOCKED
            ))
            RETURNING scope, kind, job_group, place
        ), noted AS (
            INSERT INTO "stored_queue".lane_update SELECT * FROM due WHERE width_bucket(kind, v_limited_kinds) % 2 = 1
        ), arrived AS (
            INSERT INTO "stored_queue".arrival (scope, kind, place)
            SELECT scope, kind, (min(ARRAY[place]))[1] FROM due GROUP BY scope, kind
        )
        SELECT least(v_after, substr((min(ARRAY[place]))[1], 1, 9)), count(*) INTO v_after, v_count FROM due;
    END IF;
    -- The lanes are updated before the kinds are listed, so that the list includes the kinds of all lanes.
    IF v_is_scheduled AND v_limited_kinds IS NOT NULL AND (NOT "stored_queue".update_lanes_v1(p_now) OR v_count = 10000) THEN
        RETURN NEXT "stored_queue".unfinished_claim_v1();
        RETURN;
    END IF;
    IF v_bound.kinds IS NOT NULL AND (v_has_due OR v_is_scheduled) THEN
        v_bound := "stored_queue".lower_bound_v1(v_stored);
    END IF;
    IF v_bound.kinds IS NOT NULL THEN
        p_kinds := v_bound.kinds;
        v_after := v_bound.after;
    ELSE
        FOREACH v_prefix IN ARRAY p_prefixes LOOP
            p_kinds := p_kinds || "stored_queue".ready_kinds_v1(p_scope, v_prefix);
        END LOOP;
    END IF;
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
    IF cardinality(p_kinds) = 0 THEN
        RETURN;
    END IF;
    -- One kind needs no merge. A job that exceeds its share of p_max_bytes yields NULL, for lock_ready_v1 to decide.
    IF cardinality(p_kinds) = 1 AND p_scope IS NOT NULL THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND NOT grouped AND place > v_after
                AND NOT EXISTS (  -- jobs with groups must be merged in
                    SELECT FROM "stored_queue".job
                    WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND grouped AND place > v_after
                    ORDER BY place DESC OFFSET 0
                )
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    ELSIF cardinality(p_kinds) = 1 AND NOT v_skips_scopes THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND state = 0 AND kind = p_kinds[1] AND place > v_after
                AND (not_before > p_now OR expires_at <= greatest(p_now, moved_at)) IS NOT TRUE
            ORDER BY place LIMIT p_n FOR NO KEY UPDATE SKIP LOCKED
        );
    END IF;
    IF v_rows[1] IS NULL OR array_position(v_rows, NULL) > 0 THEN
        v_rows := "stored_queue".lock_ready_v1(p_scope, p_kinds, v_after, p_n, p_max_bytes, p_now, v_skips_scopes);
        IF cardinality(v_rows) = 0 AND v_after <> '' AND v_bound.kinds IS NULL THEN
            v_rows := "stored_queue".lock_ready_v1(p_scope, p_kinds, '', p_n, p_max_bytes, p_now, v_skips_scopes);
        END IF;
    END IF;
    v_count := cardinality(v_rows);
    IF v_count = 0 THEN
        -- While others took these jobs, one may have arrived that is of another kind or ahead of the bound.
        IF v_bound.kinds IS NOT NULL THEN
            v_stored := "stored_queue".lower_bound_v1(v_stored);
            v_has_news := (v_stored.kinds <@ v_bound.kinds AND v_stored.after >= v_after) IS NOT TRUE;
        ELSE
            v_has_news := EXISTS (
                SELECT FROM unnest(p_prefixes) prefix
                WHERE NOT "stored_queue".unpaused_v1(p_scope, "stored_queue".ready_kinds_v1(p_scope, prefix)) <@ p_kinds
            );
        END IF;
        IF v_has_news THEN
            RETURN QUERY SELECT * FROM "stored_queue".claim_v1(
                p_n, p_call, p_version, p_now, p_checks_clock, p_scope, v_exact_kinds, p_prefixes, p_max_bytes,
                p_worker, p_ttl, p_after, coalesce(p_due_after, 0), p_filter, p_continues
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
CREATE FUNCTION stored_queue.kept_arrivals_v1() RETURNS bigint
    LANGUAGE sql IMMUTABLE
    RETURN 50000;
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
            (
                SELECT FROM "stored_queue".job
                WHERE state = 1 AND scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                    AND NOT "stored_queue".is_control_v1(kind)
                ORDER BY scope || job_group
            ) UNION ALL (
                SELECT FROM "stored_queue".reserved_slot
                WHERE scope || job_group BETWEEN v_low AND v_high AND width_bucket(kind, v_kinds) % 2 = 1
                    AND NOT "stored_queue".is_control_v1(kind)
                    AND (ends_at > p_now) IS TRUE  -- hidden from the index on ends_at
            ) LIMIT l.running
        ) taken;
    END IF;
    IF l.rate_count IS NOT NULL THEN
        SELECT * INTO u.starts, u.full_until FROM "stored_queue".rate_usage_v1(l, p_key, p_now);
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
    SELECT "stored_queue".backlog_matches_v1(l, p_scope, p_kind, p_grouped) AND NOT "stored_queue".is_control_v1(p_kind)
$$;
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
                AND "stored_queue".backlog_matches_v1(spec, scope, kind, false);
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
    v_start CONSTANT bytea := p_after;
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
    LANGUAGE plpgsql STABLE
    SET stats_fetch_consistency TO 'none'
    AS $$
DECLARE
    v_kept_from bigint;
    v_kinds bytea[];
    v_first bytea[];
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
        min(ARRAY[place]) FILTER (WHERE is_wanted), array_agg(kind) FILTER (WHERE is_wanted AND kind <> ALL (b.kinds))
    INTO v_kept_from, v_not_before, v_first, v_kinds
    FROM (
        SELECT * FROM "stored_queue".arrival WHERE xid >= b.next_xid
        UNION ALL SELECT * FROM "stored_queue".arrival WHERE xid = ANY (b.running_xids)
    ) unseen, LATERAL (
        SELECT place IS NOT NULL AND scope = coalesce(b.scope, scope) AND width_bucket(kind, b.kind_bounds) % 2 = 1
    ) wanted (is_wanted);
    IF least(b.next_xid, b.running_xids[1]) < v_kept_from THEN
        IF b.next_xid < v_kept_from OR EXISTS (
            SELECT FROM unnest(b.running_xids) xid
            WHERE xid < v_kept_from AND pg_visible_in_snapshot(xid::text::xid8, pg_current_snapshot())
        ) THEN
            RETURN NULL;
        END IF;
    END IF;
    IF cardinality(v_kinds) > 1 THEN
        v_kinds := ARRAY(SELECT DISTINCT unnest(v_kinds));
    END IF;
    b.kinds := b.kinds || v_kinds;
    b.after := least(b.after, substr(v_first[1], 1, 24));  -- a prefix sorts before the place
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
    v_sample_after CONSTANT integer := 32;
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
        IF v_misses = v_sample_after THEN  -- the kinds are rare, so reading all their jobs may be quicker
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
CREATE FUNCTION stored_queue.restore_rows_v1() RETURNS void
    LANGUAGE sql
    AS $$
    INSERT INTO "stored_queue".meta SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".meta);
    INSERT INTO "stored_queue".feed SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".feed);
    INSERT INTO "stored_queue".access_tokens SELECT WHERE NOT EXISTS (SELECT FROM "stored_queue".access_tokens);
    INSERT INTO "stored_queue".migration SELECT generate_series(1, 2) EXCEPT SELECT telha_version FROM "stored_queue".migration;
$$;
CREATE FUNCTION stored_queue.schedule_v1(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean) RETURNS SETOF stored_queue.claimed_v1
    LANGUAGE plpgsql
    SET enable_incremental_sort TO 'off'
    AS $$
DECLARE
    v_max_jobs CONSTANT integer := 128;  -- each job leaves row versions that the next one must step over
    v_max_time CONSTANT interval := '500ms';
    s "stored_queue".search_v1 := (p_now, clock_timestamp() + v_max_time, NULL, p_has_pauses, '{}'::bytea[], '{}'::bytea[]);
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
    WHILE cardinality(v_leased) < p_n LOOP
        IF cardinality(v_leased) = v_max_jobs THEN
            v_place := '';
        ELSIF p_filter IS NULL THEN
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
        IF v_place = '' THEN
            RETURN NEXT "stored_queue".unfinished_claim_v1();
        END IF;
        EXIT WHEN v_place IS NULL OR v_place = '';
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
CREATE FUNCTION stored_queue.schema_version() RETURNS integer
    LANGUAGE sql
    AS $$SELECT 3$$;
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
    v_after bytea := substr(p_head.place, 1, 24);  -- a prefix, so the first lane sorts after it
    v_lane record;
    v_job record;
    v_first_open bytea;
    v_corrected integer := 0;
    v_best bytea;
BEGIN
    IF v_check.closed_until IS NOT NULL THEN
        UPDATE "stored_queue".scope_head SET closed_until = v_check.closed_until WHERE ctid = p_row;
        RETURN CASE WHEN clock_timestamp() > s.yields_at THEN ''::bytea END;
    END IF;
    IF NOT v_check.is_open OR (s.has_pauses AND "stored_queue".is_paused_v1(p_head.scope, p_head.kind)) THEN
        RETURN v_check.only_place;
    END IF;
    LOOP
        SELECT ctid, job_group, place INTO v_lane FROM "stored_queue".lane
        WHERE closed_until IS NULL AND scope = p_head.scope AND kind = p_head.kind AND place > v_after
        ORDER BY place LIMIT 1;
        EXIT WHEN NOT FOUND OR v_lane.place >= v_best;
        IF v_corrected > 0 AND clock_timestamp() > s.yields_at THEN
            RETURN '';
        END IF;
        v_after := v_lane.place;
        SELECT * INTO v_job FROM "stored_queue".lane_jobs_v1(p_head.scope, p_head.kind, v_lane.job_group, v_after, s.now)
        LIMIT 1;
        IF NOT FOUND THEN
            DELETE FROM "stored_queue".lane WHERE ctid = v_lane.ctid;
            v_corrected := v_corrected + 1;
            CONTINUE;
        ELSIF v_job.place > v_after THEN
            UPDATE "stored_queue".lane SET place = v_job.place WHERE ctid = v_lane.ctid;
            v_corrected := v_corrected + 1;
            CONTINUE;
        END IF;
        v_check := "stored_queue".check_limits_v1(s, 2, p_head.scope, p_head.kind, v_lane.job_group);
        IF v_check.closed_until IS NOT NULL THEN
            UPDATE "stored_queue".lane SET closed_until = v_check.closed_until WHERE ctid = v_lane.ctid;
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
        DELETE FROM "stored_queue".scope_head WHERE ctid = p_row;
    ELSIF v_first_open > p_head.place THEN
        UPDATE "stored_queue".scope_head SET place = v_first_open WHERE ctid = p_row;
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
    v_updates "stored_queue".lane_update[];
    v_opened "stored_queue".lane_update[];
    v_empty tid[];
    v_behind tid[];
    v_heads tid[];
BEGIN
    WITH taken AS (
        DELETE FROM "stored_queue".lane_update u
        WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_queue".lane_update ORDER BY scope LIMIT v_batch)) RETURNING u
    ), ended AS (
        DELETE FROM "stored_queue".reserved_slot WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_queue".reserved_slot WHERE ends_at <= p_now LIMIT v_batch FOR UPDATE SKIP LOCKED
        ))
        RETURNING (scope, kind, job_group, NULL)::"stored_queue".lane_update
    )
    SELECT array_agg(u) INTO v_updates FROM (TABLE taken UNION ALL TABLE ended) updates;
    IF cardinality(v_updates) >= v_many THEN  -- a lease would correct these lanes one at a time
        WITH touched AS MATERIALIZED (
            SELECT l.*,
                (SELECT place FROM "stored_queue".lane_jobs_v1(u.scope, u.kind, u.job_group, l.place, 0) LIMIT 1) AS first
            FROM (SELECT DISTINCT scope, kind, job_group FROM unnest(v_updates) WHERE place IS NULL) u, LATERAL (
                SELECT ctid AS location, place FROM "stored_queue".lane
                WHERE scope = u.scope AND job_group = u.job_group AND kind = u.kind OFFSET 0
            ) l
        )
        SELECT array_agg(location) FILTER (WHERE first IS NULL), array_agg(location) FILTER (WHERE first > place)
        INTO v_empty, v_behind FROM touched;
        DELETE FROM "stored_queue".lane WHERE ctid = ANY (v_empty);
        UPDATE "stored_queue".lane l SET place = coalesce(
            (SELECT place FROM "stored_queue".lane_jobs_v1(l.scope, l.kind, l.job_group, l.place, 0) LIMIT 1), place
        ) WHERE ctid = ANY (v_behind);
    END IF;
    v_opened := ARRAY(
        SELECT (scope, kind, job_group, place)::"stored_queue".lane_update FROM (
            (SELECT * FROM "stored_queue".lane WHERE closed_until <= p_now ORDER BY closed_until LIMIT v_batch)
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
        SELECT h.ctid FROM (SELECT DISTINCT scope FROM unnest(v_updates)) u, LATERAL (
            SELECT ctid, closed_until FROM "stored_queue".scope_head WHERE scope = u.scope OFFSET 0
        ) h WHERE h.closed_until IS NOT NULL
    );
    IF cardinality(v_heads) > 0 THEN
        UPDATE "stored_queue".scope_head SET closed_until = NULL WHERE ctid = ANY (v_heads);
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
    v_jobs "stored_queue".job_v1[] := p_updated || p_inserted;
    w "stored_queue".job_v1 := v_jobs[1];
    v_owned record;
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
            not_before, expires_at, deadline, requeued, job_group, grouped
        )
        SELECT p_version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline, requeued, job_group, job_group <> ''
        FROM unnest(p_inserted);
    END IF;
    IF cardinality(v_jobs) > 1 THEN
        INSERT INTO "stored_queue".arrival (scope, kind, place, not_before)
        SELECT scope, kind, (min(ARRAY[place]) FILTER (WHERE ready))[1], min(not_before) FILTER (WHERE NOT ready)
        FROM unnest(v_jobs) WHERE ready OR not_before IS NOT NULL GROUP BY scope, kind;
    ELSIF w.ready OR w.not_before IS NOT NULL THEN
        INSERT INTO "stored_queue".arrival (scope, kind, place, not_before)
        VALUES (w.scope, w.kind, CASE WHEN w.ready THEN w.place END, CASE WHEN NOT w.ready THEN w.not_before END);
    END IF;
    IF p_deleted IS NOT NULL THEN
        FOR v_owned IN
            WITH purged AS (
                DELETE FROM "stored_queue".job WHERE id = ANY (ARRAY(SELECT d.id FROM unnest(p_deleted) d))
                RETURNING decode('0b', 'hex') || 'telha.steps'::bytea || scope || id AS low  -- see rules/owned_rows.py
            )
            SELECT low, high FROM purged, LATERAL (SELECT low || decode(repeat('ff', 1024), 'hex')) bound (high)
            WHERE (SELECT true FROM "stored_queue".data WHERE key BETWEEN low AND high ORDER BY key LIMIT 1)
        LOOP
            DELETE FROM "stored_queue".data WHERE key BETWEEN v_owned.low AND v_owned.high;
        END LOOP;
        DELETE FROM "stored_queue".blob WHERE id = ANY (ARRAY(SELECT d.id FROM unnest(p_deleted) d));
    END IF;
    IF num_nonnulls(p_blobs, p_links, p_releases, p_data) > 0 THEN
        PERFORM "stored_queue".write_related_v1(p_blobs, p_links, p_releases, p_data);
    END IF;
    IF p_counts IS NOT NULL THEN
        INSERT INTO "stored_queue".count_delta SELECT scope, kind, state, delta, p_now FROM unnest(p_counts);
    END IF;
    IF v_meta.limited_kinds IS NOT NULL THEN
        INSERT INTO "stored_queue".lane_update
        SELECT DISTINCT ON (1, 2, 3) scope, kind, job_group, CASE WHEN ready THEN place END
        FROM unnest(v_jobs)
        WHERE state <> 1 AND NOT archived AND width_bucket(kind, v_meta.limited_kinds) % 2 = 1 ORDER BY 1, 2, 3, 4;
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
ALTER TABLE ONLY stored_queue.lane_update REPLICA IDENTITY FULL;
CREATE TABLE stored_queue.limit_start (
    name bytea NOT NULL,
    key bytea NOT NULL,
    at bigint NOT NULL,
    seq bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000', vacuum_truncate='false');
ALTER TABLE ONLY stored_queue.limit_start REPLICA IDENTITY FULL;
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
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20226530303034623932222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202230303338616634396563396663366239646432303836646334333462386238303964383139663365626431636334613064383232643631306662383730396635222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383238353437343731383437312c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\x5b51b97d36784448941e25c964463c72', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (726, 1, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x800006379da05b600001977420dc00700093906dbb81a8c361', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (991, 2, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x800006379da05b600101977420dc0070019ff8f204bacb7ec8', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (995, 3, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x800006379da05b600201977420dc0070029661c7eb00daa8ac', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (998, 4, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x800006379da05b600301977420dc007003a3c1a8d4f8433fe9', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1001, 5, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x800006379da05b600401977420dc007004a81abcf0cb5ab6b3', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1006, 6, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x800006379da05b600601977420dc0070068b33f14accbdc94c', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1008, 7, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x800006379da05b600701977420dc00700787a6d07a031396ce', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1009, 8, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x800006379da05b600801977420dc007008a022315f80317903', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1011, 9, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x800006379da05b600901977420dc007009a960f9194be33463', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1015, 10, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', NULL, 1750000012000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1020, 11, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x800006379da079e48001977420e3d07000badddc81586cdbce', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1024, 12, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', '\x800006379da079e48101977420e3d070019d63dfb96d9b352b', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1029, 13, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x800006379da079e48201977420e3d07002846f8199bb24818e', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1031, 14, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', NULL, 1750003602000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1032, 15, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x800006379da079e48401977420e3d07004b28fa04690aea76b', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1033, 16, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x800006379da079e48501977420e3d0700589b4b5f529eab8a8', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1035, 17, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x800006379da079e48601977420e3d07006a897518abaa42d51', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1037, 18, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x800006379da079e48701977420e3d0700793ba6d1b54d6ddf8', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1039, 19, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x800006379da079e48801977420e3d07008b1a2e688028646fd', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1040, 20, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x030006379da079e48801977420e3d07008b1a2e688028646fd', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1041, 21, '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\xff0006379da079e48901977420e3d070098d922cd15b7a4000', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1043, 22, '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x800006379da079e48a01977420e3d0700aa91588e1b1ea2509', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1048, 23, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700b87ce7c2025ffb3d6', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1052, 24, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700b87ce7c2025ffb3d6', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1053, 25, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x800006379da079e48c01977420e3d0700ca358a6dc1375ce42', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1070, 26, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4201977420ef887002b96b52101cd16ddb', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1075, 27, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008a8cc4b9369203e16', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1077, 28, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', NULL, 1750000125000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1078, 29, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700aa10de14be9f39fd9', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1080, 30, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4d01977420ef88700dbee2ee45847dfd3c', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1083, 31, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x800006379da0a7ab4e01977420ef88700e81e9a94bfcd95604', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1085, 32, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', NULL, 1750000015000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1086, 33, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x800006379da0a7ab4f01977420ef88700fbd25c767d05637b3', NULL);
INSERT INTO stored_queue.backlog_lock VALUES (48176);
INSERT INTO stored_queue.blob VALUES ('\x01977420dc0070019ff8f204bacb7ec8', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07000badddc81586cdbce', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d07002846f8199bb24818e', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e81e9a94bfcd95604', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e81e9a94bfcd95604', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e81e9a94bfcd95604', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700fbd25c767d05637b3', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700fbd25c767d05637b3', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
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
INSERT INTO stored_queue.feed VALUES (true, 1750003638137960, 1750003638137960);
INSERT INTO stored_queue.job VALUES (5880181831781719074, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 7449215860562481306, 2, false, false, false, false, '\x01977420dc00700093906dbb81a8c361', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x', '\x800006379da05b600001977420dc00700093906dbb81a8c361', NULL, '\x01dc001cc41001977420dc00700093906dbb81a8c361ac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (1781043501070977097, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -1177407252961961026, 2, false, false, false, false, '\x01977420dc0070019ff8f204bacb7ec8', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x', '\x800006379da05b600101977420dc0070019ff8f204bacb7ec8', NULL, '\x01dc001cc41001977420dc0070019ff8f204bacb7ec8ac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (5842467801447338613, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 2608847335444964061, 4, false, false, false, false, '\x01977420dc0070029661c7eb00daa8ac', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x', '\x800006379da05b600201977420dc0070029661c7eb00daa8ac', NULL, '\x01dc0016c41001977420dc0070029661c7eb00daa8aca9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (-5200786563774594827, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -896969575653801681, 4, false, false, false, false, '\x01977420dc007003a3c1a8d4f8433fe9', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x', '\x800006379da05b600301977420dc007003a3c1a8d4f8433fe9', NULL, '\x01dc0016c41001977420dc007003a3c1a8d4f8433fe9a974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (296640947446010192, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -757907648336546191, 4, false, false, false, false, '\x01977420dc007004a81abcf0cb5ab6b3', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x', '\x800006379da05b600401977420dc007004a81abcf0cb5ab6b3', NULL, '\x01dc0023c41001977420dc007004a81abcf0cb5ab6b3a872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (1506342784595578468, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007005b445928d3860fcf8', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x', '\x800006379da05b600501977420dc007005b445928d3860fcf8', NULL, '\x01dc0021c41001977420dc007005b445928d3860fcf8b363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d613831612d626366306362356162366233206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc007004a81abcf0cb5ab6b301c41001977420dc007004a81abcf0cb5ab6b3');
INSERT INTO stored_queue.job VALUES (4584218103531333346, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc0070068b33f14accbdc94c', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x', '\x800006379da05b600601977420dc0070068b33f14accbdc94c', NULL, '\x01dc0016c41001977420dc0070068b33f14accbdc94ca963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (1490410282383548000, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, -7971995932375502192, 4, false, false, false, false, '\x01977420dc007008a022315f80317903', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x', '\x800006379da05b600801977420dc007008a022315f80317903', NULL, '\x01dc0016c41001977420dc007008a022315f80317903a6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (1490410282383548000, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, 7986780746178070804, 0, false, false, true, false, '\x01977420dc007009a960f9194be33463', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x', '\x800006379da05b600901977420dc007009a960f9194be33463', NULL, '\x01dc0016c41001977420dc007009a960f9194be33463a6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (835041465730784553, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc00700787a6d07a031396ce', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x', '\x800006379da05b600701977420dc00700787a6d07a031396ce', NULL, '\x01dc0017c41001977420dc00700787a6d07a031396cea765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (4367801434324410851, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, 1669911875088583846, 4, true, false, false, false, '\x01977420e3d07000badddc81586cdbce', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x', '\x800006379da079e48001977420e3d07000badddc81586cdbce', NULL, '\x01dc0016c41001977420e3d07000badddc81586cdbcea86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (8575154497753627509, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07002846f8199bb24818e', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x', '\x800006379da079e48201977420e3d07002846f8199bb24818e', NULL, '\x01dc0016c41001977420e3d07002846f8199bb24818eaa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (-2525799573594508487, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420e3d070038de516988db9b361', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x', '\x000006379da079e48301977420e3d070038de516988db9b361', NULL, '\x01dc0016c41001977420e3d070038de516988db9b361a764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (931423370977196198, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07004b28fa04690aea76b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x', '\x800006379da079e48401977420e3d07004b28fa04690aea76b', NULL, '\x01dc0017c41001977420e3d07004b28fa04690aea76ba86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (5844196979174759460, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700589b4b5f529eab8a8', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x', '\x800006379da079e48501977420e3d0700589b4b5f529eab8a8', NULL, '\x01dc001ec41001977420e3d0700589b4b5f529eab8a8ab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (5163975725454573563, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07006a897518abaa42d51', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x', '\x800006379da079e48601977420e3d07006a897518abaa42d51', NULL, '\x01dc001ec41001977420e3d07006a897518abaa42d51ad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (2741340257380667592, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700793ba6d1b54d6ddf8', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x', '\x800006379da079e48701977420e3d0700793ba6d1b54d6ddf8', NULL, '\x01dc001ec41001977420e3d0700793ba6d1b54d6ddf8ab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-2083324277744065559, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07008b1a2e688028646fd', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x', '\x030006379da079e48801977420e3d07008b1a2e688028646fd', NULL, '\x01dc0016c41001977420e3d07008b1a2e688028646fdaa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-5795309921571660322, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070098d922cd15b7a4000', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\x', '\xff0006379da079e48901977420e3d070098d922cd15b7a4000', NULL, '\x01dc0016c41001977420e3d070098d922cd15b7a4000a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (5800735782157073807, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700aa91588e1b1ea2509', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x', '\x800006379da079e48a01977420e3d0700aa91588e1b1ea2509', NULL, '\x01dc0016c41001977420e3d0700aa91588e1b1ea2509a6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (5031234803286884905, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 4094655556263833372, 0, false, true, true, false, '\x01977420e3d0700b87ce7c2025ffb3d6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x', '\x800006379da079e48b01977420e3d0700b87ce7c2025ffb3d6', NULL, '\x01dc0016c41001977420e3d0700b87ce7c2025ffb3d6a8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (6916338546737541762, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -2040673472962307251, 2, false, false, false, true, '\x01977420ef887002b96b52101cd16ddb', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4201977420ef887002b96b52101cd16ddb', NULL, '\x01dc0024c41001977420ef887002b96b52101cd16ddba473656e64c400cc80cf0006379da0a7ab420200cf0006379e7934f468c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (6916338546737541762, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -2040673472962307251, 2, false, false, false, true, '\x01977420ef8870038d15bc602994797d', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4301977420ef8870038d15bc602994797d', NULL, '\x01dc0024c41001977420ef8870038d15bc602994797da473656e64c400cc80cf0006379da0a7ab430200cf0006379e7934f468c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (6916338546737541762, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -2040673472962307251, 2, false, false, false, true, '\x01977420ef887004b0bf131974a04af6', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4401977420ef887004b0bf131974a04af6', NULL, '\x01dc0024c41001977420ef887004b0bf131974a04af6a473656e64c400cc80cf0006379da0a7ab440200cf0006379e7934f468c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (-4954232159631245448, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887000b93479d9a333db16', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x', '\x800006379da0a7ab4001977420ef887000b93479d9a333db16', NULL, '\x01dc0022c41001977420ef887000b93479d9a333db16a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca358a6dc1375ce4200c41001977420e3d0700ca358a6dc1375ce42cf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (-5606147119738680720, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, 6989691554074492521, 1, false, false, false, false, '\x01977420e3d0700ca358a6dc1375ce42', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x', '\x800006379da079e48c01977420e3d0700ca358a6dc1375ce42', NULL, '\x01dc0023c41001977420e3d0700ca358a6dc1375ce42a772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379e7934f468a6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (-5606147119738680720, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef88700185ced4e9756089c7', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x', '\x800006379da0a7ab4101977420ef88700185ced4e9756089c7', NULL, '\x01dc0021c41001977420ef88700185ced4e9756089c7b470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca358a6dc1375ce4202c41001977420e3d0700ca358a6dc1375ce42');
INSERT INTO stored_queue.job VALUES (-7640910862358986217, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef8870079fb62655135d2cec', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef8870079fb62655135d2cec', NULL, '\x01dc0024c41001977420ef8870079fb62655135d2ceca473656e64c400cc80cf0006379da0a7ab47000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (6916338546737541762, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -2040673472962307251, 2, false, false, false, true, '\x01977420ef88700594042a9cafa398c5', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4501977420ef88700594042a9cafa398c5', NULL, '\x01dc0024c41001977420ef88700594042a9cafa398c5a473656e64c400cc80cf0006379da0a7ab450200cf0006379e7934f468c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (6916338546737541762, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -2040673472962307251, 2, false, false, false, true, '\x01977420ef887006b10107f92ae0ad7c', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4601977420ef887006b10107f92ae0ad7c', NULL, '\x01dc0024c41001977420ef887006b10107f92ae0ad7ca473656e64c400cc80cf0006379da0a7ab460200cf0006379e7934f468c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-1845517644803015811, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef887009a137cccd2fc3be8f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009a137cccd2fc3be8f', NULL, '\x01dc0024c41001977420ef887009a137cccd2fc3be8fa56f72646572c400cc80cf0006379da0a7ab49000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a67365636f6e64');
INSERT INTO stored_queue.job VALUES (-1323183728178568146, 1750000005000000, 0, 1750000125000000, NULL, NULL, NULL, NULL, 1383671661577919308, 0, false, false, true, true, '\x01977420ef887008a8cc4b9369203e16', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008a8cc4b9369203e16', NULL, '\x01dc0024c41001977420ef887008a8cc4b9369203e16a56f72646572c400cc80cf0006379da0a7ab480001cf0006379e7934f468c0c0cf0006379da7ceb940c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a56669727374');
INSERT INTO stored_queue.job VALUES (5313906858769034768, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700baa6d8b260191d06a', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4b01977420ef88700baa6d8b260191d06a', NULL, '\x01dc0016c41001977420ef88700baa6d8b260191d06aa873796e633a63726dc400cc80cf0006379da0a7ab4b000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (5313906858769034768, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700c89b1961b6f325305', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4c01977420ef88700c89b1961b6f325305', NULL, '\x01dc0016c41001977420ef88700c89b1961b6f325305a873796e633a63726dc400cc80cf0006379da0a7ab4c000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (1410571066551282422, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750003638137960, 1410571066551282422, 1, false, false, false, false, '\x01977420ef88700aa10de14be9f39fd9', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700aa10de14be9f39fd9', '\x776f726b6572', '\x01dc0016c41001977420ef88700aa10de14be9f39fd9a873796e633a63726dc400cc80cf0006379da0a7ab4a000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-6277996787317169523, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef88700dbee2ee45847dfd3c', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbee2ee45847dfd3c', NULL, '\x01dc0024c41001977420ef88700dbee2ee45847dfd3ca473656e64c400cc80cf0006379da0a7ab4d000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (-6897615243622461215, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, -3852451883808906500, 0, false, false, true, false, '\x01977420ef88700e81e9a94bfcd95604', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x', '\x800006379da0a7ab4e01977420ef88700e81e9a94bfcd95604', NULL, '\x01dc0016c41001977420ef88700e81e9a94bfcd95604aa696e206261636b6f6666c400cc80cf0006379da0a7ab4e0001cf0006379e7934f468c0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (8761631525397166071, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750003638137960, 8761631525397166071, 1, false, false, false, false, '\x01977420ef88700fbd25c767d05637b3', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x', '\x800006379da0a7ab4f01977420ef88700fbd25c767d05637b3', '\x776f726b6572', '\x01dc0016c41001977420ef88700fbd25c767d05637b3ab6a757374206c6561736564c400cc80cf0006379da0a7ab4f000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d07002846f8199bb24818e');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d0700589b4b5f529eab8a8');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d07006a897518abaa42d51');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d0700793ba6d1b54d6ddf8');
INSERT INTO stored_queue.job_limit VALUES ('\x6261636b6c6f67', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', NULL, 'scope', NULL, NULL, NULL, false, 6, '{"\\x00","\\xff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x656e76c3ad6f', NULL, '{"\\x3d73656e64"}', 'group', NULL, 2, 60000000, false, NULL, '{"\\x73656e64","\\x73656e6400"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6c696d69743a73796e63', NULL, '{"\\x3d63c3b3706961","\\x5e73796e633a"}', 'kind', 1, NULL, NULL, false, NULL, '{"\\x63c3b3706961","\\x63c3b370696100","\\x73796e633a","\\x73796e633aff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6f7264657273', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '{"\\x5e6f72646572"}', 'all', 1, NULL, NULL, true, NULL, '{"\\x6f72646572","\\x6f72646572ff"}');
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008a8cc4b9369203e16', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009a137cccd2fc3be8f', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef8870079fb62655135d2cec', 1750000065000000);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700aa10de14be9f39fd9', NULL);
INSERT INTO stored_queue.lane_update VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbee2ee45847dfd3c');
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000062', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 1);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 1);
INSERT INTO stored_queue.link VALUES ('\x01977420dc007004a81abcf0cb5ab6b3', '\x01977420dc007005b445928d3860fcf8');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca358a6dc1375ce42', '\x01977420ef887000b93479d9a333db16');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca358a6dc1375ce42', '\x01977420ef88700185ced4e9756089c7');
INSERT INTO stored_queue.meta VALUES (true, 1750003638137960, 1000000, '{"\\x63c3b3706961","\\x63c3b370696100","\\x6f72646572","\\x6f72646572ff","\\x73656e64","\\x73656e6400","\\x73796e633a","\\x73796e633aff"}', true);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-26 11:44:33.98037+00');
INSERT INTO stored_queue.migration VALUES (2, '2026-12-26 11:44:33.98037+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x000663881c73982e7137d054a997fde620f203ca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c73c436cc73da5f62fde3399b6a4fec', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c744fda1c3cf30af44347eda48320e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7454da9fe53a15f58c9566dc19ebb4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c745f276f36333c99d95a0fd816c9a0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c746111758f6c5fd1a6972d99d422b6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7462ca4d007fa4a46bba7ae2afd044', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74661f9742fb5979637d4ebd367ead', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7467a4ae1e0e9a22ade77a3df56bb3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c747e48dc7144797b55e75f4d73504a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74808fb34e3d5353019163feac82c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7481ef749aacfe01d658e35531942b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7483428b022b16ded49eb454dee6e9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7484ae12c75d596dce666a6dc20e62', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7486347b72f07ac51550cd2f0627af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7487ab811f1b0527954a7b22f37ef0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7488f9977ebade942084fced8ac0c0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c748a5e2171a2187b81b477e033cee2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c749db2abb4e489429ec6a38b53938a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c749fe7c3b708b4af66fb5899352853', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a1457bd88cb3a573cef805951a84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a2920573041af670010011faf477', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a3d7c98e2e84ea0867a49ec7bd36', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a51d7fc27a174e65ebae0f415cc1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a667f3c606d32cf3c264da9b6560', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a7ad627bced43f314e80ec958028', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74a90d84544cc0486f3db9db73cc63', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74aab22b884316a9864ff4ec5bb35a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74bdf5c32dbc85fc8e838840762ccf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74bf7df04697c518052155ddf10877', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c0d97c2590a7ae589c796cb38be6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c2306b3e6d383df710ede0fa4164', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c387029ed1e899460587f72ef651', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c53136877a3ee9fbfce744fd3d21', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c6882434662d8618fc789d03a2e2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c7d7e4765ebe41a8fe4f4a900b68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74c9347649b2c7900ddf7b09cb91d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74ca7d02904357490bda7a8e202a28', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74cc221eb8fc67bc4de878de86bb7e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74dbe643787a2385ea30f483c6eb69', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74de0520ec44a9a44254e289bedfe2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74dfac89b64dcacb11b79896bca000', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e14b8209a2e3d86e17a41ebd99db', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e2d69ca0d7390849e5b87edbe9d9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e46b213f2eca4eccb84fe79f9fd8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e5e917e93e276a110b5688985183', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e76a1420caedcf7c2219f7426d06', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c74e8f84f32d9680f43d9d71047732a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c750d56419446f14de95e7521c7fa60', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c751ae78b699ea939b5e486944f8121', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c751d362c09807e5d8b33fbd063c8f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c751ef06536edb7d58bbbca5eb0f505', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7520833aae0e51be05307c7783aa26', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c752235b14f802fa5fb8da166ed9520', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7523d62bfa6156bed91e58ad3f826c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7525472bd3b3eaa2d690462e7afbf7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7526c803481d1b5707347bb6aa7302', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7529a2341230dd8a5fbf77044e9a28', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c752b39e6e8cd4d0181c10dcfb4d394', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7539f6df8bd9569613e8e7b2618267', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c753bf2d8ad92bd74952ef23881cda2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c753d87968a6e95af3f24a141740eaa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c753f0f485cb0cd5a04c657643e6411', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75408fa5db4ddb5a5de9c895df5415', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c754217b51a841a3fcf11dd7e32722c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75437df23ba102f31b3df27fca4e97', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7544ea02c06fbb88e520c88a128870', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75466bf51654b5c7a918a8866a531a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7547f253d8cdfa95d5d41904c981e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7549ae094b0ebbe692dc62742bb651', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7561c89107e2f92015e89aada9e19b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75639f6f05ed4bab3474599ef07c88', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7565292a3f1bb12447bbb744185171', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7566a4b78284e243e8c7f9da61491e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c756836c087ae531e2cf5dadd92efd9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7569d6bd24db1b984aadf7b18a4efd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75780590e06eba182940599f9e8748', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7579f911c3c0c09f9525852853f252', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c757b8f43afd0a384044dddb7eb51f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c757d1b8163824c31b1b31ff40a3646', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c757ea39d58bc8cc37d6200f65db6ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75802e57cbbecb6eab107e9c602654', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7581a09e7ceee00fb3368331741709', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75832787c48753927510c9897aeb61', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7584aca368c0035881bd44bf8abc46', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75862b8a27292913b2ca7c4864a710', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75881979ea8180874fceb10f3f27b2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c759750f7b6c4c0fdf626fc121f5c91', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75a92f77b71ab382577ed8232e6d1c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ab0d11b30a2f6363b46e8442eaf8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75acb7ad2998fcbc3fa96388970ce2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ae4592a298e089783d636d31fb44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b019f86587071c89f2008e79e60d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b19d51609f2a3705621da5feff88', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b3797dffed394e85e2c51c6fb864', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b526cfdbe6887b96f0d75ae2bd06', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b6eb3f916b2571bb4b2b2ed999d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75b88e3abb607628f4f31649a1e02b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ba3c7d9380b9d035b0229a16387d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75bbe283b516eb251197baddb17bc8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75c5ffcd478a76c2322910322a4d21', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75c7cd1a0c68a0f38b9a8960c3da66', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75c9aaf8376bb3b45f95d96e479c38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75d71a20ce345b1707e7dd9f911d5e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75d8dc33355db5d8189ff5d382c3cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75da87e98e7d7289bed0dbcadc93d3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75dc1d985936c5d84868700f925296', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75e4dcfc711dc496a7ef4739c046fe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75e6d0b00b2ef83db4dabb87cb03d8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75e85c1761439ae454fa976141f4ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ea0bd1c719be01bc19dc54919444', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ebb20f3de2114e63beb763e24921', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75ed4947ef5881e0fa948d227b1e78', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75eefb58f3a968751c255fea6e0993', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75f0dd12f76aeeb18c6302300ab790', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c75f4bf4a39c8e3eec2626a3e788757', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76064d0a03873bf34841586933912b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7608527e561ed69b28a6261e625395', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c760ede381eb453d7dcaba548628b82', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7610c953b5afea443f66a8bc6d13e9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c761293e4ef8f2eb155d318e59531e0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76147f53a4e2dbc8ef0b1fc94c1b40', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7624643523f8319c902e359e9c0a32', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7627aa61a626bc9310e229c507fabc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7629858f26e1c03131093f9b6e7dca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c762b53dbaef25ec0ad084893c670c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c762d144877120ddce9c8a09b6ae832', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c762effc2b94e5041d45e0a9c477eeb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7630a6f8c22c5cefe2e1c97281856e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c763231eaf24373cadee54e69b94979', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7633e5ffcf28e49c7e3254103a4688', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c763573225f6c508dff9c0af925a2c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c763752e73fce490f0d57eda7bfde36', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76442d4f11086d23a8bf95fa29cfca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7653ba59292db6611a414c121d258c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7658b249ee6be5cc255a7c9e061e59', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c765bac6c118743c45a98f9a4857c7b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c765e81a648742cef868f945c2ff7f2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7660b6c7cfaad52958d16f53666dbd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7663c34ead6ca164d4f3943bc71644', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7676ccddd22f45d698bb7229a43a7c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7679eb59af3cf6a98265351906eb9f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c767c239990c78732b933e93c997c86', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c767e5930999eaaa1d43287055a181a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76804f0eafc0d27efde5a6cdddaa87', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7682b0521a3123c7ccf3978d401d8d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7685156490aed2288964630d6c9478', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76876f417eea318df6de39a6c474d7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c769a8db507b988c857941f60a3084d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c769ca9ff7a88492b1cb7adece2fa74', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c769e8ede01a524b5f0d5f138a5da65', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a083c9bcf94d48a4e85a8f8e6fcd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a24d2228fc0102d561ee02495d51', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a41049ef4390f69b8769b38f5483', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a5c23fe7c9bec17dbde51644c6f2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a77dbebe3bd08b81b352400c1083', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76a93376053aaa45ff72140c189552', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76ab7f2e1dfa34743ec96adb1c366b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76ad1b761fa577c30460913c4424a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76bcd494bb0e1199a62e30347fcecf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76beb0f482601a9f1b7750ec95881d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c0fbe97fab54614157e0d7774d2f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c2aeca835eb164d83b8ddf398674', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c456b8d56f5eb795865dba5342e8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c602faebaee6cf6d795373edf402', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c7a05bc741faf073fd010da5fa5a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76c946eb47161e34a883d48b372663', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76cf7eb987dd89c27c43c2695b859c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76d161a73e4d6273330df39a9858dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76d31bb84ecf37a13fe79aa33bf084', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76d4b4997baaa75477e87725f06d58', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76e04ccf64ebb1018d87bb225fe45d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76e243439990d118b642bb59bfdc28', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76eee3a9ae269ace5fe69bb9891f77', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f11e68b35d06128741308aa2291c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f330745b5021c8af2fed6e76c4a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f51573654f7e493367ed6948620d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f6b425046c4f8811697dd8161cd8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f85903cbc86a88a8c07b46ba0681', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76f9e1799b057396288f92268016c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76fb7ebd2a77c9e6304f933be5f3af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c76ff4d63e5b05d5110bff69b9835a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c770120243663d5510bddc9549b47d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7702d01fcafe40c10943017646fe99', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7715be50ea7b3100a4a77b96e37fc0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7718636a20f37be5abb702ba36658e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c771a3b46ca7f4ac5ce430fb6521c8e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c771bc50acb33ab1f0b101596105787', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c771d69c2a89626d0e9702addff2e84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c771ed784df9a53ce9dd4f3cfc1fc5b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c772069470adf7464184b3b7b2ceb98', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7721bdde953358403debd675863358', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c772308f22b9c49012bb58260877236', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c772448aeb04836282b794d572cce38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7725adbe36fa6fa0f01076ee8106e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7726e6e0d591ea729af24af39f18fb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77281f3576e2f994a09f6c0de5e91d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77295c5ed1c759efc23a37c7c3b4f9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c773f374285803a6565956fe22f9371', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77414c108e6a5dcbea3c4b6dc457bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77437b07d59a86f39973a952fd748d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774548f7ce1605b18a9100505ebb42', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7746b510f2a6fe63bc37669a7617aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77480c562d67554090265fdff7adb7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7749595702e33cf093c0ea8eabaa23', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774aa332204b17197bb3e45bdaeee4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774c218d362537c8a1eb9fcfad2e47', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774d73b96bf84c3b4c99a9c2631dfe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774eb7442883c14c4ddd34bcc60977', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c774ff6f7706aef95beef5d96963a3d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775133f947bccb8f80d3eb33352cf2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77527a7f25601fdda8dd7d067249bd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7753b35c33f1f6f262ee74e4b738a0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7755203ceab6927436cbf9ac9f1172', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7756624ac075ebfacf1c858d18d44b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77579afb448afdc2d3142c4f6b1923', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7758d092d02dc7ba6bb1f2e34e98c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775a08355339d1a51a279e4c23934a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775b497c733b3a8f2d1086b48dfcfe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775d13d81e5f29b59cfe51d8aba4e2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775e537a1a8bf6262a7495a7a94a87', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c775f8e9cd18dbb148d5e5373a4b853', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7760c52cacab16792c9e064aea81d7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7761fefdc38dec958e88e3f600e4ee', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776336f98b8b2d77b730728f71c8ff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77646b0fc000c5b9fd68e7598b41cc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7765a238ace852b7d366dc464ce036', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77675762ff76cb3fc73f7ea5218ec4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776896cdf1a68b918e527df53d95b1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7769d24786adfaf71d6495a0a83a81', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776b0a1ee3495df71ec1511b3ceea1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776c83d9ba17dc2722ec4af9118c05', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776dc203f7e62c3b240108c082dd9f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c776efec795da662d1e8d9b7fd5cc35', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c777034f0cf95a11774cc3e0d6b634e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77716c5eece63da3e6da0b7a14fb1d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7772c4c9450fca13c1070e43db1697', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7773fe9ff54ea5666b520aca4d5083', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7775378fc61fdf5fde854afdc682e9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77767d571be92556a333bf74b00ee5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c778c4dae05119246b5da5e3e18252a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c778def896e75630395b526155ed2c0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c778f69d0b0e2ad5a230fe388b85628', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7790db1f955364366fedcde472da25', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7792372980a4bee168c28a38a11315', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779384cefb189e220c557938f9f237', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7794e4443f9b6354a298c9aa5f9675', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77966f1f110a1116dbb87acf35f4a1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7797cdf359abec3965a7ac636e9daa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77993b581419dc83fb6743528224ff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779ad1b9ac52bbf31f6b3cdc5c69ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779c1ee9497860775d35ac9b48a3df', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779d62273a718657ccbb1887575e49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779ea9623f26c3e39ad975c5c1c8b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c779ff255a0711426768a634978d6e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a139f857be36df92c95645bc2ae5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a2785e293c628119ff298e46b927', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a3b98ec7c00c17e795a8b2065efc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a554b24221c388b017eaff6a9a87', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a6b78c9f07ab5f260a12728af778', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77a87619b65e07aad9d906fc91bd68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77aaa301b4ed84089e2774d1ecb673', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77ac88c3be0325e2395c8de06ee650', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77af52be9d43dd01fa21b468a4045f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77b13340df19b785b8c1231dd465cd', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77cfec7dbe6d9376dca337ec72b0e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77d5e8acbda3d878d1e383215d3c49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77d868aa7903f6724be73acfdb4f74', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77dc3ebc8a053ae0539cc9c2f63eb1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77ddeb727ca8ba9bbee3ce63ba61cf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77df8a6f2608149edffa91cdc86a2a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77e1c85b8253acdf80c2f9fe38813f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77e358302f52a14fcba210d6bb3ff4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77e4b605e5d7f5c45a41efec54adb1', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c77ed77f34816244cd82a6328604e71', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7800c294be438fff22f16d3592fd99', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7808cf0895a92a58248d730f168143', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c780c69569741750ee6ab87032b6f5b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c780f754768e478cbfb4318cc16bd9e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7817aa84677cf789ed399df46e1ecf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c781986e5dc100a25fe8a9d91a21ac0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c781acba72e194bc49f15137c9b9f32', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c781cf1753ceb37c332a99634affa75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c781e7150cb944046286a052ea16b03', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7839b9ee8995f153f8aebee087db39', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7842138692354eecf02471c3d2a198', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c786c95c89b933b546dbd0c33b1176d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c787030804b206e41afe4bfd132e74c', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7873588c83ac4e1061728c1e1b2562', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78772af1452180d8a95ee8576e7c36', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7878f1aeea41c8960e02d39bb9eb1a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c787a619bca6ec8cdc023488280adca', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c787c5d4869d4da3f7de64ec3cd8810', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c787f055aa8f11b1c65124c9fa23561', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78863455123f1aa5a4bda71e6b2b6d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c788a3c1cd72eea14f838761d584d1f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c788cebac5bfd1131fd27481cec6b2e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7896fdf083b7f009d5168bdc8bf7f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c789a225c7793b2ba9a0ff04a2da261', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c789cee931d3633bb4883c59777ba2f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c789e80cb40678b181a54ea884c28ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78a119a13056a799bc884120809ef2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78a50d1198e6e5c6d420f1966c6422', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78b8b81a78c57d87f9ab1db2b4c46b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0000000000000000006923d987d841a0bdcc6f12e5f5d3ce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0000000000000000aede95cc55f0495dae9f8aab6100e431', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00000000000000008ade80f8f13848a28ec32c00ed50e4ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78c527961ee20e40459272f15b9072', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78c79489b4bbfe47e780732b14aa1d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78c92500da05eab4c2e45924520dcf', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78f325a5263ef3380f228d0c1131ed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78f78de10d5d6d35c0749ffe86c1f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78f960b6397d944b387486cb73b743', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78fbefb6e338b659ae34256d66c57c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78fd524dd6ca2567dcc84cb33ba23e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78fe90ec01d374a92c001c1f3ddde9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c78ffbaf87df4bb8dd3990ee9c3955d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7900f4a9a092c30f090b074fe0c7b9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c790269d6dc63ee49a2c53da8ea391a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79055b3fa2dce29826f4bcaeeaa7c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7908b79f2b82d7a4043621f179cadc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7945ae4dcbd20efe4d6f914ae9c60d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c7950eaf1a6d098b38cb6a271d44d01', 5);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c798d7b9c30ac87d8a220b24c305aae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79a0ce8977dba641463c652fb04765', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79a442c2cd3397d5b2d8770c236fd6', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79b23f4f6593a05acd89671a913d42', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79b456511bb6554f9eb23bcdaf17d6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79b6cf168f1d0d2f55c8f5eda62332', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79c48d0aa1f8db9b12e26722962ac2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79cec65866dc019a8d9406d93c74d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79dccfd1cab1316c1ebb07fa451b0d', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79e03761d0027484d1b00bd8b90157', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79e1eaa6844fc3b2b2f8b38a0bf455', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663881c79e3acc59ca6469c0e6e7a4b7dabb0', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
INSERT INTO stored_queue.scope VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6c696d69746564');
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700aa10de14be9f39fd9', NULL);
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008a8cc4b9369203e16', 9223372036854775807);
INSERT INTO stored_queue.setting_request VALUES ('\x617263686976655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f73656373', '\x4a44dc15364204a80fe80e9039455cc1608281820fe2b24f1e5233ade6af1dd5', '\x3130', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f736563735f62795f6b696e64', '\x44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', '\x7b7d', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f6361705f73656373', '\x8b34042b7a96b3ba94b27ad723ca8f57787eefbab2083b3098173c444aefbfdf', '\x33363030', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f666163746f72', '\x4b227777d4dd1fc61c6f884f48641d02b4d121d3fd328cb08b5531fcacdabf8a', '\x34', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x666169726e657373', '\x360c05205088fe390b52b275662ac6ba2fe1be3f77a7a17abf7299c23309fb3a', '\x227072696f7269747922', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6964656d706f74656e63795f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285534346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6c656173655f67726163655f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286241346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f617474656d707473', '\xef2d127de37b942baad06145e54b0c619a1f22327b2ebbcfbec78f5564afe39d', '\x35', 1798286241346075);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f63726173686573', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286241346075);
INSERT INTO stored_queue.setting_request VALUES ('\x70757267655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285534346075);
INSERT INTO stored_queue.weight VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', 300);
INSERT INTO stored_queue.worker VALUES ('\x776f726b6572', 1750000000000000, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', 1750000005000000, '\x7b2273636f7065223a205b2230386130343763323564623135313136613533303138306630643836393939653030303030303030303030303030303030303030303030303030303030303030222c202261636d65225d2c20226b696e6473223a205b5b2272656c61745c753030663372696f222c20747275655d2c205b2273796e633a222c2066616c73655d5d2c2022636f6e63757272656e6379223a20342c202272756e6e696e67223a20312c20227363686564756c6573223a205b5b2272656c61745c753030663372696f222c205b2230386130343763323564623135313136613533303138306630643836393939653030303030303030303030303030303030303030303030303030303030303030222c202261636d65225d2c2022302033202a202a202a20555443222c205b313735303030303030303030303030305d5d5d7d');
SELECT pg_catalog.setval('stored_queue.arrival_number_seq', 33, true);
SELECT pg_catalog.setval('stored_queue.change_arrival_seq', 5, true);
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
ALTER TABLE ONLY stored_queue.reserved_slot
    ADD CONSTRAINT reserved_slot_pkey PRIMARY KEY (id, generation);
ALTER TABLE ONLY stored_queue.scope_head
    ADD CONSTRAINT scope_head_pkey PRIMARY KEY (scope, kind);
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
CREATE INDEX lane_closed ON stored_queue.lane USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX lane_open ON stored_queue.lane USING btree (scope, kind, place) WHERE (closed_until IS NULL);
CREATE INDEX lane_update_live ON stored_queue.lane_update USING btree (scope);
CREATE INDEX limit_start_by_age ON stored_queue.limit_start USING btree (name, at);
CREATE INDEX limit_start_of_key ON stored_queue.limit_start USING btree (name, key, at, seq);
CREATE INDEX reserved_slot_by_end ON stored_queue.reserved_slot USING btree (ends_at);
CREATE INDEX reserved_slot_of_key ON stored_queue.reserved_slot USING btree (((scope || job_group)));
CREATE INDEX scope_head_closed ON stored_queue.scope_head USING btree (closed_until) WHERE (closed_until IS NOT NULL);
CREATE INDEX scope_head_in_turn ON stored_queue.scope_head USING btree (kind, scope, place) WHERE (closed_until IS NULL);
CREATE INDEX scope_head_open ON stored_queue.scope_head USING btree (kind, place) WHERE (closed_until IS NULL);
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
