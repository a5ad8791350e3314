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
        PERFORM "stored_queue".purge_v1(ARRAY(SELECT d.id FROM unnest(p_deleted) d));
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
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20223965376164306134222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202232643334633834333965653262663938613931663363363163623134613732343930353339363465333862306333313266333139333330316534363962306231222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383238353735333334303934312c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\xbcf8c50b8a924733b9ba4cca0174b4d6', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (726, 1, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x800006379da05b600001977420dc007000885886dacca02564', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (992, 2, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x800006379da05b600101977420dc0070019138099bf729650e', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (995, 3, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x800006379da05b600201977420dc007002a5e4f1050a73c36a', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (998, 4, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x800006379da05b600301977420dc007003ab3ec877c8fc2f64', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1001, 5, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x800006379da05b600401977420dc007004abcbc5a98fdcc4eb', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1006, 6, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x800006379da05b600601977420dc007006a239cb53322d7f88', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1008, 7, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x800006379da05b600701977420dc0070078f6e7e183b1179c9', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1009, 8, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x800006379da05b600801977420dc0070089dffd5609e1fa22b', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1011, 9, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x800006379da05b600901977420dc007009a9fb70c3b7f6fcd6', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1014, 10, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', NULL, 1750000012000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1020, 11, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x800006379da079e48001977420e3d070009b2488a2c44c4bec', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1024, 12, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', '\x800006379da079e48101977420e3d07001930169a2218c1ea3', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1028, 13, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x800006379da079e48201977420e3d0700293ffaaee6907277a', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1030, 14, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', NULL, 1750003602000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1031, 15, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x800006379da079e48401977420e3d070049db6b94fe80c2380', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1032, 16, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x800006379da079e48501977420e3d070058c36d5dd69ddc7ec', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1034, 17, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x800006379da079e48601977420e3d0700688ace51cb8831e6d', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1036, 18, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x800006379da079e48701977420e3d0700792eeea36bcaa224d', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1038, 19, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x800006379da079e48801977420e3d0700890ac892fdf28d737', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1039, 20, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x030006379da079e48801977420e3d0700890ac892fdf28d737', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1040, 21, '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\xff0006379da079e48901977420e3d070099f1fd19b8e575596', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1042, 22, '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x800006379da079e48a01977420e3d0700a867103a6b933d866', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1047, 23, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700b99af85b2c7e227c0', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1050, 24, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700b99af85b2c7e227c0', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1051, 25, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x800006379da079e48c01977420e3d0700c8ffe10f05e923828', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1069, 26, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4201977420ef887002a81f7abcd16ec3af', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1073, 27, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008b72ba119fb64c488', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1076, 28, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', NULL, 1750000125000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1077, 29, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700a808f2cb35d93aa97', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1079, 30, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4d01977420ef88700db76c1d4e2219c81b', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1081, 31, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x800006379da0a7ab4e01977420ef88700eaba24345517ef6fc', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1083, 32, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', NULL, 1750000015000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1084, 33, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x800006379da0a7ab4f01977420ef88700f8eeb89069d0dddf4', NULL);
INSERT INTO stored_queue.backlog_lock VALUES (48176);
INSERT INTO stored_queue.blob VALUES ('\x01977420dc0070019138099bf729650e', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d070009b2488a2c44c4bec', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d0700293ffaaee6907277a', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700eaba24345517ef6fc', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700eaba24345517ef6fc', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700eaba24345517ef6fc', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700f8eeb89069d0dddf4', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700f8eeb89069d0dddf4', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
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
INSERT INTO stored_queue.feed VALUES (true, 1750001378123448, 1750001378123448);
INSERT INTO stored_queue.job VALUES (-143520604753406656, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -7359026142700073422, 2, false, false, false, false, '\x01977420dc007000885886dacca02564', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x', '\x800006379da05b600001977420dc007000885886dacca02564', NULL, '\x01dc001cc41001977420dc007000885886dacca02564ac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (9022607853883178410, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -7858238788883326358, 2, false, false, false, false, '\x01977420dc0070019138099bf729650e', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x', '\x800006379da05b600101977420dc0070019138099bf729650e', NULL, '\x01dc001cc41001977420dc0070019138099bf729650eac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (-1783607977204846806, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 300865833984818368, 4, false, false, false, false, '\x01977420dc007002a5e4f1050a73c36a', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x', '\x800006379da05b600201977420dc007002a5e4f1050a73c36a', NULL, '\x01dc0016c41001977420dc007002a5e4f1050a73c36aa9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (6932954248090158413, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -2511389177057119218, 4, false, false, false, false, '\x01977420dc007003ab3ec877c8fc2f64', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x', '\x800006379da05b600301977420dc007003ab3ec877c8fc2f64', NULL, '\x01dc0016c41001977420dc007003ab3ec877c8fc2f64a974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (-3130362277711543478, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 2263949799642164483, 4, false, false, false, false, '\x01977420dc007004abcbc5a98fdcc4eb', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x', '\x800006379da05b600401977420dc007004abcbc5a98fdcc4eb', NULL, '\x01dc0023c41001977420dc007004abcbc5a98fdcc4eba872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (5735525445977075062, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc0070058ce823ae2282edbe', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x', '\x800006379da05b600501977420dc0070058ce823ae2282edbe', NULL, '\x01dc0021c41001977420dc0070058ce823ae2282edbeb363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d616263622d633561393866646363346562206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc007004abcbc5a98fdcc4eb01c41001977420dc007004abcbc5a98fdcc4eb');
INSERT INTO stored_queue.job VALUES (3997211172530079819, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007006a239cb53322d7f88', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x', '\x800006379da05b600601977420dc007006a239cb53322d7f88', NULL, '\x01dc0016c41001977420dc007006a239cb53322d7f88a963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (6764318218264636697, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 7775651224260208999, 4, false, false, false, false, '\x01977420dc0070089dffd5609e1fa22b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x', '\x800006379da05b600801977420dc0070089dffd5609e1fa22b', NULL, '\x01dc0016c41001977420dc0070089dffd5609e1fa22ba6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (6764318218264636697, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, 5340540833171162810, 0, false, false, true, false, '\x01977420dc007009a9fb70c3b7f6fcd6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x', '\x800006379da05b600901977420dc007009a9fb70c3b7f6fcd6', NULL, '\x01dc0016c41001977420dc007009a9fb70c3b7f6fcd6a6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (1965225925264512119, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc0070078f6e7e183b1179c9', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x', '\x800006379da05b600701977420dc0070078f6e7e183b1179c9', NULL, '\x01dc0017c41001977420dc0070078f6e7e183b1179c9a765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (6966316047249659915, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, -3622000652671452806, 4, true, false, false, false, '\x01977420e3d070009b2488a2c44c4bec', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x', '\x800006379da079e48001977420e3d070009b2488a2c44c4bec', NULL, '\x01dc0016c41001977420e3d070009b2488a2c44c4beca86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (-6177669681337362987, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700293ffaaee6907277a', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x', '\x800006379da079e48201977420e3d0700293ffaaee6907277a', NULL, '\x01dc0016c41001977420e3d0700293ffaaee6907277aaa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (-2690051556202921762, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420e3d070038956f8cfcb380acc', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x', '\x000006379da079e48301977420e3d070038956f8cfcb380acc', NULL, '\x01dc0016c41001977420e3d070038956f8cfcb380acca764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (181775553476835972, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070049db6b94fe80c2380', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x', '\x800006379da079e48401977420e3d070049db6b94fe80c2380', NULL, '\x01dc0017c41001977420e3d070049db6b94fe80c2380a86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-7112391276802077876, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070058c36d5dd69ddc7ec', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x', '\x800006379da079e48501977420e3d070058c36d5dd69ddc7ec', NULL, '\x01dc001ec41001977420e3d070058c36d5dd69ddc7ecab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (-7468511929791985632, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700688ace51cb8831e6d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x', '\x800006379da079e48601977420e3d0700688ace51cb8831e6d', NULL, '\x01dc001ec41001977420e3d0700688ace51cb8831e6dad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (5628154400223921725, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700792eeea36bcaa224d', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x', '\x800006379da079e48701977420e3d0700792eeea36bcaa224d', NULL, '\x01dc001ec41001977420e3d0700792eeea36bcaa224dab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (2845154085115951811, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700890ac892fdf28d737', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x', '\x030006379da079e48801977420e3d0700890ac892fdf28d737', NULL, '\x01dc0016c41001977420e3d0700890ac892fdf28d737aa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (1693355254613487790, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070099f1fd19b8e575596', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\x', '\xff0006379da079e48901977420e3d070099f1fd19b8e575596', NULL, '\x01dc0016c41001977420e3d070099f1fd19b8e575596a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (7076980240963696161, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700a867103a6b933d866', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x', '\x800006379da079e48a01977420e3d0700a867103a6b933d866', NULL, '\x01dc0016c41001977420e3d0700a867103a6b933d866a6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-5565581551766688210, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 3519134851573387123, 0, false, true, true, false, '\x01977420e3d0700b99af85b2c7e227c0', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x', '\x800006379da079e48b01977420e3d0700b99af85b2c7e227c0', NULL, '\x01dc0016c41001977420e3d0700b99af85b2c7e227c0a8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-4015174737313961437, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 6638303512449601916, 2, false, false, false, true, '\x01977420ef887002a81f7abcd16ec3af', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4201977420ef887002a81f7abcd16ec3af', NULL, '\x01dc0024c41001977420ef887002a81f7abcd16ec3afa473656e64c400cc80cf0006379da0a7ab420200cf0006379df27fdeb8c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (-4015174737313961437, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 6638303512449601916, 2, false, false, false, true, '\x01977420ef887003bc21e07962593142', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4301977420ef887003bc21e07962593142', NULL, '\x01dc0024c41001977420ef887003bc21e07962593142a473656e64c400cc80cf0006379da0a7ab430200cf0006379df27fdeb8c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-4015174737313961437, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 6638303512449601916, 2, false, false, false, true, '\x01977420ef8870048f4ce1fab1129c89', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4401977420ef8870048f4ce1fab1129c89', NULL, '\x01dc0024c41001977420ef8870048f4ce1fab1129c89a473656e64c400cc80cf0006379da0a7ab440200cf0006379df27fdeb8c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (-8134205312761292772, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887000bb6542b12b9d4a65', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x', '\x800006379da0a7ab4001977420ef887000bb6542b12b9d4a65', NULL, '\x01dc0022c41001977420ef887000bb6542b12b9d4a65a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700c8ffe10f05e92382800c41001977420e3d0700c8ffe10f05e923828cf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (6780207283671000358, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, -8169816877726952365, 1, false, false, false, false, '\x01977420e3d0700c8ffe10f05e923828', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x', '\x800006379da079e48c01977420e3d0700c8ffe10f05e923828', NULL, '\x01dc0023c41001977420e3d0700c8ffe10f05e923828a772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379df27fdeb8a6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (6780207283671000358, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef88700191ec4fc7d1012ab2', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x', '\x800006379da0a7ab4101977420ef88700191ec4fc7d1012ab2', NULL, '\x01dc0021c41001977420ef88700191ec4fc7d1012ab2b470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700c8ffe10f05e92382802c41001977420e3d0700c8ffe10f05e923828');
INSERT INTO stored_queue.job VALUES (8435154056640348484, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef88700782043ae85aa5f8bb', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef88700782043ae85aa5f8bb', NULL, '\x01dc0024c41001977420ef88700782043ae85aa5f8bba473656e64c400cc80cf0006379da0a7ab47000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-4015174737313961437, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 6638303512449601916, 2, false, false, false, true, '\x01977420ef887005a5f37328cd053239', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4501977420ef887005a5f37328cd053239', NULL, '\x01dc0024c41001977420ef887005a5f37328cd053239a473656e64c400cc80cf0006379da0a7ab450200cf0006379df27fdeb8c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (-4015174737313961437, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, 6638303512449601916, 2, false, false, false, true, '\x01977420ef88700681c504baf792f52a', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4601977420ef88700681c504baf792f52a', NULL, '\x01dc0024c41001977420ef88700681c504baf792f52aa473656e64c400cc80cf0006379da0a7ab460200cf0006379df27fdeb8c0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (8213458793679699985, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef8870099711f75e743da593', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef8870099711f75e743da593', NULL, '\x01dc0024c41001977420ef8870099711f75e743da593a56f72646572c400cc80cf0006379da0a7ab49000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a67365636f6e64');
INSERT INTO stored_queue.job VALUES (-1367795808270310108, 1750000005000000, 0, 1750000125000000, NULL, NULL, NULL, NULL, 8944963504167684061, 0, false, false, true, true, '\x01977420ef887008b72ba119fb64c488', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008b72ba119fb64c488', NULL, '\x01dc0024c41001977420ef887008b72ba119fb64c488a56f72646572c400cc80cf0006379da0a7ab480001cf0006379df27fdeb8c0c0cf0006379da7ceb940c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a56669727374');
INSERT INTO stored_queue.job VALUES (-5628679199734095301, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700b903e301826a5c138', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4b01977420ef88700b903e301826a5c138', NULL, '\x01dc0016c41001977420ef88700b903e301826a5c138a873796e633a63726dc400cc80cf0006379da0a7ab4b000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-5628679199734095301, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700c8c2fb2a60155a4e4', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4c01977420ef88700c8c2fb2a60155a4e4', NULL, '\x01dc0016c41001977420ef88700c8c2fb2a60155a4e4a873796e633a63726dc400cc80cf0006379da0a7ab4c000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1578720823561530029, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750001378123448, -1578720823561530029, 1, false, false, false, false, '\x01977420ef88700a808f2cb35d93aa97', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a808f2cb35d93aa97', '\x776f726b6572', '\x01dc0016c41001977420ef88700a808f2cb35d93aa97a873796e633a63726dc400cc80cf0006379da0a7ab4a000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (7718128422753511571, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef88700db76c1d4e2219c81b', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700db76c1d4e2219c81b', NULL, '\x01dc0024c41001977420ef88700db76c1d4e2219c81ba473656e64c400cc80cf0006379da0a7ab4d000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (-8792780108664615816, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, 1666928727018764133, 0, false, false, true, false, '\x01977420ef88700eaba24345517ef6fc', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x', '\x800006379da0a7ab4e01977420ef88700eaba24345517ef6fc', NULL, '\x01dc0016c41001977420ef88700eaba24345517ef6fcaa696e206261636b6f6666c400cc80cf0006379da0a7ab4e0001cf0006379df27fdeb8c0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-9213233907361110306, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750001378123448, -9213233907361110306, 1, false, false, false, false, '\x01977420ef88700f8eeb89069d0dddf4', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x', '\x800006379da0a7ab4f01977420ef88700f8eeb89069d0dddf4', '\x776f726b6572', '\x01dc0016c41001977420ef88700f8eeb89069d0dddf4ab6a757374206c6561736564c400cc80cf0006379da0a7ab4f000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d0700293ffaaee6907277a');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d070058c36d5dd69ddc7ec');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d0700688ace51cb8831e6d');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d0700792eeea36bcaa224d');
INSERT INTO stored_queue.job_limit VALUES ('\x6261636b6c6f67', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', NULL, 'scope', NULL, NULL, NULL, false, 6, '{"\\x00","\\xff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x656e76c3ad6f', NULL, '{"\\x3d73656e64"}', 'group', NULL, 2, 60000000, false, NULL, '{"\\x73656e64","\\x73656e6400"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6c696d69743a73796e63', NULL, '{"\\x3d63c3b3706961","\\x5e73796e633a"}', 'kind', 1, NULL, NULL, false, NULL, '{"\\x63c3b3706961","\\x63c3b370696100","\\x73796e633a","\\x73796e633aff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6f7264657273', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '{"\\x5e6f72646572"}', 'all', 1, NULL, NULL, true, NULL, '{"\\x6f72646572","\\x6f72646572ff"}');
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008b72ba119fb64c488', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef8870099711f75e743da593', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef88700782043ae85aa5f8bb', 1750000065000000);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a808f2cb35d93aa97', NULL);
INSERT INTO stored_queue.lane_update VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700db76c1d4e2219c81b');
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000062', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 1);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 1);
INSERT INTO stored_queue.link VALUES ('\x01977420dc007004abcbc5a98fdcc4eb', '\x01977420dc0070058ce823ae2282edbe');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700c8ffe10f05e923828', '\x01977420ef887000bb6542b12b9d4a65');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700c8ffe10f05e923828', '\x01977420ef88700191ec4fc7d1012ab2');
INSERT INTO stored_queue.meta VALUES (true, 1750001378123448, 1000000, '{"\\x63c3b3706961","\\x63c3b370696100","\\x6f72646572","\\x6f72646572ff","\\x73656e64","\\x73656e6400","\\x73796e633a","\\x73796e633aff"}', true);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-26 11:49:13.087885+00');
INSERT INTO stored_queue.migration VALUES (2, '2026-12-26 11:49:13.087885+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12774f8819975632d902fe25c5b26f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12818a310a98472852a2edb983c005', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12aed270382f4822b3bf7c7d2751fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b1d1ccc043dc5ac05008a7d3aedf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b31c3e122dfe7636212f14fb43ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b48b664755e03737cc64a340ede1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b5ccfd5066db007b38ad4ebdb5e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b6ff6fbe59c43993eb564184ec0b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b8292cbc910655665f6fde620f0d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12b95b6c5ad6798703a5dbc49d6db0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ba89bbb0b0f279c46d060a7644f8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12bbc402c6e9fb0e6662abfb556c7e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12bce50b5ef450afd21a06dec4c32c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12be0deb2818fd0ea32ff60c9fb74e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12bfa82b5aabcc8dc365b935a493d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c0ca3b3edae7ed4764a31c9a11bc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c1e7fd664ab5b291674527afb7b9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c3307cab1c344d9a547322a132aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c44bb199470b0b708be152f60e7b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c561e22c4c7f6abba909ee93d395', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c672ef5ed207f7f48cb2cbaa8b0e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c78da6f4b0bcc2526e137ba5522e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c89817d3f418f3b0d653bb191103', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12c9ac1afd191ad7f07f01e045ffde', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12cb2667a0156481df9a598b85be5b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12cc41d6b8a669ab543d7a512f87de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12cd4848e45ecf4bbfd1f117784dfd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ce5049aa974d25fd97886932511d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12cf560c19aa1336f81331052406c2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d05b1e64b86464d4d42973c606ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d169d2838bae4898e939519ce7ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d2706e3efa41a3d5e73de63e0bfd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d3bc60f78b4895f698ff88f5bc98', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d4c71f2fa83bd2c23edfeef5f02d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d5cff9e0d9dd86cebda786dd92f1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d72210233ddfac0e78c66395ebf6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d82e4ac3e0d0d29ebeff668ed933', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12d9414ba54f764d981b5cf2fde355', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12da7af99b860f400505329bb71159', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12db91cb92c84449a20cfc6be39d27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12dca0a7f91c3f6c8c6305e82c0922', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12dda9428efdc5d01964a2f54385e7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12dec3e4a9128a8317a46a0bd8505e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12dfd57fe2e116f5db0091643bbcc6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e0e843369327f596f5657342be7c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e1ff886a0ba40002145df9052026', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e3452bef9ad130adfb5f7839bb61', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e4545b1e471023caf2980d89c36d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e568bc262b9f78e35679c0db7dbb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e6aa1d0827fc13129dc1bf7c7685', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e7c02b51816225433e47887bb49c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12e8ca053b857df14943208984cc77', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ea02ee8510158eca04b4d8386a7b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12eb1f93ee18fee192c8e7c5ef2a2d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ec2b30552ff2ae7f0b94e99b5e85', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ed4d16e3f82f331affaf4493eca1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ee61fe79f7628e42f651ac41c598', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ef6b54d5e62754ac52ec1774eb87', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f0fb07ab9793f5ecfe6f706d6f5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f3af3b1d3f98c201ce89479f93a0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f4c8d7e81f6552c9657979facf45', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f5d55fbc53dabe81d367035c6d13', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f6e9448227060cea133da45d2f0a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f7f7d073422fb2a26e1945ce2429', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12f91bb7056cde39ccf6b55e2e9638', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12fa4186cecd54c97c31a0daddfd80', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12fb5980525a65e42bd3fcc527a2db', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12fc64021e586cc3b452458c38fd29', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12fd6c56c2db8d2771fed335995143', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12fe713be568fb914271b754f6f53e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d12ff82de2741619328fe73f9d75e3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13008bac21129a73834cb5af5bce05', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1301c20419915a67a7f57d9019aa77', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1302dcb43da67a0e1dc7c63654597e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1303f11bcb939f4b0f6f5a50f1031a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1304fe9f10d06682026057b5a14707', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13060c9b9bb18f26a74a5985b02431', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13071b7db563d8115fa21d4925fa0b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1308337293550512174f8e979caba2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130971f40060eec7249e3aa9901029', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130a7fa2be5afe83362c599fbd6cb4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130b8802780bccfb6d20dce073c827', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130c9d59e6066fd0fddd16898c86cf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130de4f9142d65aa621eb46ce90824', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d130ef64604dd55bddfd979ba130d5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131004c4b2c38b86f55331ff1ad176', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13114acd942778905d45f6b84dd392', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1312691ed9fde10a8891455f3deb16', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131430de865cf55bf8f0317545f3aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131558e0e12c3b087ba424c1f1a44a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131669e28375d09ab323a6f4288249', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131772c0f879a7062207bf6fcdce38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1318ac1f95a4aadbbd84bf14ddf45d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1319cd57c44dddb3c96b8ee3232fc2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131aecd24644e5bf49be491118b54b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131c0837a9ae60ae101da0f293c5f3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131d23456de17e76c40a570a608006', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131e3d9f5b87fc1805359a5be82674', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d131f653fcac16fce26f303e0e6d543', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132087b513d7d326e5c4b06b1beaa8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1321d7b68d37cb020ffb412387dbf8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1322f1fc5093a9a02fa31e852c3812', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13240d0a661e2e97e886bb5b15e613', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1325288891ab73a07b8e0cca345aeb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13263ff8e42e6ff5ff802447ba3da3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132769225a1cb88b8dfeb1501c9bb7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1328c9be58104e3b18ff36b81843dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1329f0d3f0718b453fd0f5d41da523', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132b10963843f7aec95dbaa3c2b691', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132c31f9538db73d525210430664fc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132d5721f7b8817e06f86fa3a17ee5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132e77ad281a65b237833d7c933614', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d132fa73f3863e0539bbe2735553603', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13310eb2e6a77eb88cc2d504cb0f0c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133235377c68483965f67131c9c324', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133357e8c83a9394caa0e2c2387e13', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1334af0dbefb2d3b90f0bf302627b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1335e1ebb261dcfaab9ddd2719b06b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133715cea556eb072e06660791ed94', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13387bcacceb53081d23fb0588f1bb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1339a2689ac190c8f90d3df130ce18', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133ac5f69888d59b2fce4a858c8f6c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133beba52a3b4c02efbf0e7553a23a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133d12c9b811c1609715fb933ba14d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133e3b95207b800527fd599b868b1a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d133f5d951e00c9c3581002a3050c89', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1340b303045032553e9294b451eda0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1341d525b68e2026bb7a6ef2658c8d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1342f4dc83104989e5b440ce0a5442', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1344128c42b035a0f922c1f0181d3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13452fc508869c6c58d9d5ce6fcd59', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1346596965fe9e7d5efe5b33ebcf8e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1347956461463c0b04f01646728fbd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1348c03c1ea5be8f51695def8557bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1349de533bd3f5c24d7cac24177296', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d134b0187e60250686a2ba5c88974dc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d134c1e23e7e82e852d1c217a75c057', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d134d4bd3a631fe983a3d98a29468f1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d134e6c55a30736f7e23395b52c659a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d134fb8e7d4ba8616b4ad54d725e1a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13510687b038aaa3d3ef876fef183f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d135232690e7260a5a3f40d75da0c5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1353637540439d0c075e8ebf5a4efd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13548c4c74c7c5fe5208435332a01e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1355b3327a184d74dccec8e6cdcd6e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1356ff2f26989782daf803586dc924', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1358ae30bc1aa84a0dbdb4ba183946', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1359f02127420a0e435f7cc3f9d02f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d135b31c70a77b400820e97d5f76310', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d135c91b52b147f21ac09772ff213cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d135dbd982bbc5dcf39b9cb2d929c7f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d135ee7de15e3f93e5d51fbc6af89c2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136043958a5d9c2465addf2bd3c90b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13616c6e07368a984383c5d591db16', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13629ee000667c5e2fc86ec11d469d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1363ccff2aa3e8bf190aad6e0d758c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1364f40866ee256252895d50a0fe84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1366d768234440c55d558f1634d715', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13680aac68817a87e11286f4c7a159', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13693914c42bd029c1fcdb9b8497ca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136a5b8aca7f627b874258a401f55a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136b7e3bf405aa5da4744195de9748', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136ca4c6c7d4119f9cd7e09bcd5a50', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136dca047e12132770710296a1c379', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d136f2efd5f6f49f7a2570e2dc6c6b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137068b3b74f9921072b3f0af3d17b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13718e0a5ad93d6437a95905410957', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1372b3d136801caa8e79a9712c3761', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1373d8c9cbf9435cee1ef0ec18182b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1374fe2127607f7676259def1661c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1376595389d95d71d00ba778577909', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137790e815f38d4227be97b8106fb5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1378bb6efcf643c607b51aed77c650', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1379e60e8d5399a2a4562600b85be3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137b0f443da92d833066ed4b57b46b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137c5b7ddea4fe47b75094db97b9b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137dbbb1fe61b59822f5019445be49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d137f305c9e5b0a44bdf7901e53ca9c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13808061ae2d2ec18e3b9583d7fe81', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1382b27c1fab696fc58fca0afbfc00', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1383fd40db8d831300a9df820bc2fd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13852f9d86c097127e8acbf69753bd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13869367edf96e149a9a93e137949e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1387c7efb3a503743f109ee6b39a16', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1388f496a3227eadadc4239ba24c12', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d138a2764fcf7f2c8b8f2a151141368', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d138b5ab50fba6e83203eed74f5b947', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d138c83e7f61e24bb56624144234f23', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d138dae5eec3cbf8d25dbbd02b493f2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d138f5a912dc8857a85bc71648e288e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1390949890a441d5b435a03e615290', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1391c2f7426486bc16fa6bbdf84925', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1392ed84506f9002dcbf8289237617', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139419cf40136c1a76da37bfb13245', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139560426464b0cc1bb6b0a51d0f47', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1396b60c06eb1cb93fb96cc9348b0e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1397e4f8702f60270073ee93c3a095', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139911a02016d2aaa8831b9e3e0838', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139a4012e48cd508689d2b021b1ada', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139b6b225ae7b755d28b6830a698f4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139ca03dfbce159ae63f223e472f9e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139df87a1e531182bb046f8f49ae11', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d139f32971e4c7896bdcf179518e942', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a062b452dca146eaead6e2e87a18', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a19e1a4694200d6f881f06a8d051', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a2d663a942f49aec7fc37f05d8f1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a40a08af7efdfd5f8a81836c74a9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a568531cfc5eb7baf57909652299', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a6a335bfd67548e895f5b1c3447a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a7e3c0dd2c627da0431c5da4d1d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13a9153b5ebdcaff3a1472ffbf667e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13aa8f1e89d32d7fcc3abf6cacf07e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13abf04228b637f54f113583c482ce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ad8e61fadc186b434fd834449e9b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13aedc74e6aec1aec7a10c332090b7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b0149b43aa27a3f420cfb8c3cecb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b14868d3a27ce73cf6cdc779f342', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b28071d558e522559b783b69941b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b416d864e15fc01d491f21680320', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b5527e9637bd5140479bec52a0cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b683bd8bbb218cb6cc1957615dd4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b7b817504d58be960788952e1c84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13b8f62a58bd7ddb959beb9b77c55b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ba2b150a42f3073498220cb8232e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13bb5a50ea0256ce86478a6c91a1bd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13bc8e0cf05f79eb7f90cf7e5f876c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13bdef280078114d13ff6d6574d02d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13bf963d3647d0c022b60e678542c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c0ce1e55253843e6e38ee2e95c87', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c202c0cc7b57e602e55a5a1d016d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c3bc699b94ad93a4a80b74b42382', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c56f115697ea170a7ae946317ba0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c6b13a89ad189cbc0adaf95ab67e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c7ea7c54f36a59ac2972cec96762', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13c9237a0d36d0d4aed94cfcbcc9db', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ca708f5dc639de583440be341944', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13cbb00cfb6fba69eebf3991da2a71', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13cd1eb24bc58223254cefe3337725', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ce595c1c4b4f4378efe6e857d9ea', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13cf9c9dcc28cf16eb3874c1126d92', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d10b7d6d635482cc709818cd64ff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d251633b51e8c2e60c4246c7a583', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d3928a0731723db65f4f99154e4e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d4f97e5e42f2d2ab6afdcc4bb951', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d644d7536ece60434fef44a8ef84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d790a6c0b89aecb56f15ab7d2a69', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13d8d13bf742d8cb2ed993071cf835', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13da046d1cdeeb2be98ec6445fc172', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13db4535f1094076742c2cc110eafa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13dca6803c2184ea3d142633bbbb0b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13dddf043add2e009af3508fce6f4e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13df13da55e3bcdfb027f1eb9f44e0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e053e2f4727428097bb757c84065', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e18e19570a6ce63d8a8dab41c3aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e2c4c09b75495b81612e8938fe1f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e432b9c6c53e332f4f974ac96d5d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e57c00c04d36066686423e984926', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e6e5e04c13166e0cc06e65bf16cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13e9014f41add0b61593bac16ac82b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ea43230aca01b7cfa808c7bd4ab4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13eb89be37ee805b4dafe17e30b482', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13ecff5ef1a6d28607319befdd6de3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13eeb5817cf4d5c1e45e47ae7989ab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13f0cfcbf44e2949c9a5ae3ce0670e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13f37b3ecfe2e642106312210d7f5b', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d13fd75de1c6839b3e4de7e2b1c13f4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14012a8a00da7e54199e76a84fcd40', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d140317b721b8b9da9895888f6b5be0', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d140546e9a03f0e2fc3e4660af02c22', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1406d2bb114887149e73714b9ab7c3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1407f89b518da4d8f3face13ee595a', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1409b57791f8f908cfd9631ddb4ffe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d140b979fccc2cc2f7f0686c85b934e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d140cb6b2625493e34b97207299fff2', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d141374d5e4049fa4894cce1ec53003', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14195d35f23ecee4bafc9fcfb9fb5c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1420008f21c0d02c5d684fcf1c3b1b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14231263e79daf83808173bc40216f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1425a2a977603478e1cbcf9f8882ec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d142710c334a43c8cdf01dbd050e592', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14286f7391bd32f3a3fd11c81c003b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14298a59e9fedf27f3533091c016b4', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d142b8eabd5cfdbf70e92b23ac0a799', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d142cb452a54c4b91ce324321e66ca9', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d143447a81026238760b517ae1e1e3b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d143a7bfd35d9c792558b1da81f2a78', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d144b477f53d3965d92048f3b45aa8f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d144d4e984567860884fbc80cdea3b6', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d144f66261c5ae876dc9111399b5c48', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14521ae3cf9c52da016fb6945fb96b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1453b7692113693c8aba465b301307', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1454d931af1fbffec21be60f0b52b4', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d145679b7cdb1f96ac9c78ceae4b17b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1458c3e32f84d40d693fbb67590f2f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d145e82907a32f7a4348acd5062e4de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14619d5efe0f9d7d20bb132e962882', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1462d3509752680e31b220789fefaf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d146540d0131b71c01e47c70f08d3fb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1467c5780ed4e272e9890cc7fa81bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d146a8aa01402f65cffc0b8664f7197', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d146bf738c54c1d3ea2497e239c4422', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d146e98bc0c139ee635a4be32bceb11', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d146ff9dcb77bd768a04680528d7d45', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1474f6dd37443cc1d6ed675fbe194b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00000000000000003861da4f40384bfc84e508fbabcb7a75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0000000000000000c263f2c1f206467f8ea988ecf27025fc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00000000000000007b4e5d84889845cc81b2cbcc9328f999', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d147f2e85b8887100a4d23b8786b966', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1481012383e2c2b62c16f495fa6688', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14822cede141a1fcafa2a2357c64f4', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d148efa9c0a5d0cc0418de6f93dbd24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1491a8f58733a7a65ea9f27c228dd2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14930c808e7874e653ef20aef0679b', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d149638c5c99c6d14daf33f820fb571', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d149762ed491b759578cdaf7ddaa7ed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1498acccbb397cfb5f46c19f7960ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1499c2afa21b349dc3699e8c809ff1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d149aea64b43ddf876758aa6c26f7b7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d149c0f29b48bb728f7dde7dd9a6895', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d149ea8479f87ad0494a114ddf235e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14a1c22a2d76febdb77dd244f82da6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d14f6d280c24dfc074dfa02773d15c0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d15012eb45dec7162ea7b4449720558', 5);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d152a91af0bdc311b259320210a85e3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d152d3cf07d31e7118c935acc3ef9b1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d152fb9eda28dacfddb08e49b43432e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d153bb5d72f2eef912c6f0d7fe42788', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d153e0a190b291b13cc023fd0a9b066', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d15402d82ea75897cab901e0074b37e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1546fb83421bcd0307cb0a08475086', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d154cdf80779718cf68cd8766daaabb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d154fe9b5ea9e9cbca24fb86f0a7088', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d1552c7425618704a1951d86d5ce34d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d155487a345e8f89b9c1186b7dc3283', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663882d155635693af0a12995904288144d03', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
INSERT INTO stored_queue.scope VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6c696d69746564');
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700a808f2cb35d93aa97', NULL);
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008b72ba119fb64c488', 9223372036854775807);
INSERT INTO stored_queue.setting_request VALUES ('\x617263686976655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f73656373', '\x4a44dc15364204a80fe80e9039455cc1608281820fe2b24f1e5233ade6af1dd5', '\x3130', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f736563735f62795f6b696e64', '\x44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', '\x7b7d', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f6361705f73656373', '\x8b34042b7a96b3ba94b27ad723ca8f57787eefbab2083b3098173c444aefbfdf', '\x33363030', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f666163746f72', '\x4b227777d4dd1fc61c6f884f48641d02b4d121d3fd328cb08b5531fcacdabf8a', '\x34', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x666169726e657373', '\x360c05205088fe390b52b275662ac6ba2fe1be3f77a7a17abf7299c23309fb3a', '\x227072696f7269747922', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6964656d706f74656e63795f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285813164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6c656173655f67726163655f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286520164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f617474656d707473', '\xef2d127de37b942baad06145e54b0c619a1f22327b2ebbcfbec78f5564afe39d', '\x35', 1798286520164548);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f63726173686573', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286520164548);
INSERT INTO stored_queue.setting_request VALUES ('\x70757267655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798285813164548);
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
