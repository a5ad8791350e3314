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
    -- A long filter is sorted. It is applied to the kinds that have ready jobs, and its bound may include other kinds.
    v_is_long boolean := cardinality(p_kinds) + cardinality(p_prefixes) > 64;
    v_ready_kinds bytea[];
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
    ELSIF v_is_long THEN
        p_kinds := "stored_queue".ready_kinds_v1(p_scope, '');
    ELSE
        FOREACH v_prefix IN ARRAY p_prefixes LOOP
            p_kinds := p_kinds || "stored_queue".ready_kinds_v1(p_scope, v_prefix);
        END LOOP;
    END IF;
    IF v_is_long THEN
        v_ready_kinds := p_kinds;
        IF cardinality(p_kinds) > 8 AND p_scope IS NOT NULL AND NOT (v_is_scheduled OR v_has_pauses) THEN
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
        ELSIF v_is_long THEN
            v_has_news := EXISTS (
                SELECT FROM unnest("stored_queue".ready_kinds_v1(p_scope, '')) kind
                WHERE kind <> ALL (v_ready_kinds) AND "stored_queue".is_listed_v1(kind, v_exact_kinds, p_prefixes)
            );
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
CREATE FUNCTION stored_queue.is_listed_v1(p_kind bytea, p_kinds bytea[], p_prefixes bytea[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((((p_kinds)[width_bucket(p_kind, p_kinds)] = p_kind) OR (POSITION(((p_prefixes)[width_bucket(p_kind, p_prefixes)]) IN (p_kind)) = 1)) IS TRUE);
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
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20226264363838343763222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202239386231366662353365303938623733653137653331383736393862363336653464333837313333386334366230623239656262643362373934353863366338222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383238363034393532303938302c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\x6989630a56df4299b1359f65e8ba2dc4', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (726, 1, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x800006379da05b600001977420dc00700080b22f62450a29cf', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (991, 2, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x800006379da05b600101977420dc007001a82792872a931d51', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (995, 3, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x800006379da05b600201977420dc007002b7368df70bef1fae', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (998, 4, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x800006379da05b600301977420dc007003a7836730cd80d705', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1001, 5, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x800006379da05b600401977420dc0070048ca78d834c17a7b4', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1008, 6, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x800006379da05b600601977420dc0070068b0037ce5fdf2190', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1010, 7, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x800006379da05b600701977420dc0070079e5e5cef8f256705', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1011, 8, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x800006379da05b600801977420dc007008ae08d2f37242b4c5', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1014, 9, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x800006379da05b600901977420dc00700980c30f22bf8cc548', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1017, 10, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', NULL, 1750000012000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1024, 11, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x800006379da079e48001977420e3d0700092b03aa941093468', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1028, 12, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x707572676564', '\x800006379da079e48101977420e3d070019a3bdb5abf02210b', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1032, 13, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x800006379da079e48201977420e3d070028dd4b76e7f4b4a87', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1035, 14, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', NULL, 1750003602000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1036, 15, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x800006379da079e48401977420e3d07004ac98f15e0b920111', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1037, 16, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x800006379da079e48501977420e3d07005853e1e9c03a438ab', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1039, 17, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x800006379da079e48601977420e3d07006aa34ce34665d8430', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1041, 18, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x800006379da079e48701977420e3d0700796998b93bd12fb1f', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1043, 19, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x800006379da079e48801977420e3d07008aa2588df563aa2eb', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1044, 20, '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x030006379da079e48801977420e3d07008aa2588df563aa2eb', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1046, 21, '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\xff0006379da079e48901977420e3d07009ac04c7d5833b1fa9', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1048, 22, '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x800006379da079e48a01977420e3d0700aac70cef982cf82fa', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1054, 23, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700bbdbf7be82f7532ef', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1058, 24, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700bbdbf7be82f7532ef', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1059, 25, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x800006379da079e48c01977420e3d0700c93739d7588b80da1', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1079, 26, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4201977420ef887002be45bb22734008f7', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1085, 27, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008a8b8184c8f9d8ba2', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1087, 28, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', NULL, 1750000125000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1088, 29, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700a80ee3804ef871934', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1091, 30, '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x800006379da0a7ab4d01977420ef88700dbaf738ab5a4f9c5c', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1093, 31, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x800006379da0a7ab4e01977420ef88700e9da8c3d85cf04330', NULL);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1096, 32, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', NULL, 1750000015000000);
INSERT INTO stored_queue.arrival OVERRIDING SYSTEM VALUE VALUES (1097, 33, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x800006379da0a7ab4f01977420ef88700fa418b068c6bf8aaf', NULL);
INSERT INTO stored_queue.backlog_lock VALUES (48176);
INSERT INTO stored_queue.blob VALUES ('\x01977420dc007001a82792872a931d51', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d0700092b03aa941093468', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d070028dd4b76e7f4b4a87', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e9da8c3d85cf04330', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e9da8c3d85cf04330', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700e9da8c3d85cf04330', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700fa418b068c6bf8aaf', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef88700fa418b068c6bf8aaf', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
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
INSERT INTO stored_queue.feed VALUES (true, 1750003404641439, 1750003404641439);
INSERT INTO stored_queue.job VALUES (-5313451027015117807, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 7766471957682310327, 2, false, false, false, false, '\x01977420dc00700080b22f62450a29cf', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x', '\x800006379da05b600001977420dc00700080b22f62450a29cf', NULL, '\x01dc001cc41001977420dc00700080b22f62450a29cfac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (8593125553644871929, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -4734680636560401118, 2, false, false, false, false, '\x01977420dc007001a82792872a931d51', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x', '\x800006379da05b600101977420dc007001a82792872a931d51', NULL, '\x01dc001cc41001977420dc007001a82792872a931d51ac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (2914628246309187532, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 7794810177710569549, 4, false, false, false, false, '\x01977420dc007002b7368df70bef1fae', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x', '\x800006379da05b600201977420dc007002b7368df70bef1fae', NULL, '\x01dc0016c41001977420dc007002b7368df70bef1faea9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (-8481032938638722798, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -2316150203516447709, 4, false, false, false, false, '\x01977420dc007003a7836730cd80d705', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x', '\x800006379da05b600301977420dc007003a7836730cd80d705', NULL, '\x01dc0016c41001977420dc007003a7836730cd80d705a974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (45468774926573477, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 2203976947000355705, 4, false, false, false, false, '\x01977420dc0070048ca78d834c17a7b4', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x', '\x800006379da05b600401977420dc0070048ca78d834c17a7b4', NULL, '\x01dc0023c41001977420dc0070048ca78d834c17a7b4a872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (3026862901192951450, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc007005845b51744b2d3f74', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x', '\x800006379da05b600501977420dc007005845b51744b2d3f74', NULL, '\x01dc0021c41001977420dc007005845b51744b2d3f74b363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d386361372d386438333463313761376234206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc0070048ca78d834c17a7b401c41001977420dc0070048ca78d834c17a7b4');
INSERT INTO stored_queue.job VALUES (8341815618186928082, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc0070068b0037ce5fdf2190', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x', '\x800006379da05b600601977420dc0070068b0037ce5fdf2190', NULL, '\x01dc0016c41001977420dc0070068b0037ce5fdf2190a963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (5894354899676398344, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 8486168286332148746, 4, false, false, false, false, '\x01977420dc007008ae08d2f37242b4c5', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x', '\x800006379da05b600801977420dc007008ae08d2f37242b4c5', NULL, '\x01dc0016c41001977420dc007008ae08d2f37242b4c5a6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (5894354899676398344, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, 8285579457555360266, 0, false, false, true, false, '\x01977420dc00700980c30f22bf8cc548', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x', '\x800006379da05b600901977420dc00700980c30f22bf8cc548', NULL, '\x01dc0016c41001977420dc00700980c30f22bf8cc548a6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (-4593052476892913624, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, false, false, '\x01977420dc0070079e5e5cef8f256705', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x', '\x800006379da05b600701977420dc0070079e5e5cef8f256705', NULL, '\x01dc0017c41001977420dc0070079e5e5cef8f256705a765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (4041344531245261285, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, 8353635917748208126, 4, true, false, false, false, '\x01977420e3d0700092b03aa941093468', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x', '\x800006379da079e48001977420e3d0700092b03aa941093468', NULL, '\x01dc0016c41001977420e3d0700092b03aa941093468a86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (-4809595707569265795, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d070028dd4b76e7f4b4a87', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x', '\x800006379da079e48201977420e3d070028dd4b76e7f4b4a87', NULL, '\x01dc0016c41001977420e3d070028dd4b76e7f4b4a87aa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (1098629947601191603, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420e3d07003b799df90ee2cf6bc', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x', '\x000006379da079e48301977420e3d07003b799df90ee2cf6bc', NULL, '\x01dc0016c41001977420e3d07003b799df90ee2cf6bca764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (7274124121913226967, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07004ac98f15e0b920111', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x', '\x800006379da079e48401977420e3d07004ac98f15e0b920111', NULL, '\x01dc0017c41001977420e3d07004ac98f15e0b920111a86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (5080129283178601070, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07005853e1e9c03a438ab', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x', '\x800006379da079e48501977420e3d07005853e1e9c03a438ab', NULL, '\x01dc001ec41001977420e3d07005853e1e9c03a438abab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (4371756949511894543, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07006aa34ce34665d8430', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x', '\x800006379da079e48601977420e3d07006aa34ce34665d8430', NULL, '\x01dc001ec41001977420e3d07006aa34ce34665d8430ad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (-7203207224199417, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700796998b93bd12fb1f', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x', '\x800006379da079e48701977420e3d0700796998b93bd12fb1f', NULL, '\x01dc001ec41001977420e3d0700796998b93bd12fb1fab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-8871118657449107173, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07008aa2588df563aa2eb', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x', '\x030006379da079e48801977420e3d07008aa2588df563aa2eb', NULL, '\x01dc0016c41001977420e3d07008aa2588df563aa2ebaa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (4384475240350212411, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d07009ac04c7d5833b1fa9', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\x', '\xff0006379da079e48901977420e3d07009ac04c7d5833b1fa9', NULL, '\x01dc0016c41001977420e3d07009ac04c7d5833b1fa9a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (8756110192311456785, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420e3d0700aac70cef982cf82fa', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x', '\x800006379da079e48a01977420e3d0700aac70cef982cf82fa', NULL, '\x01dc0016c41001977420e3d0700aac70cef982cf82faa6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (7490605794672092115, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, -7790586714437742702, 0, false, true, true, false, '\x01977420e3d0700bbdbf7be82f7532ef', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x', '\x800006379da079e48b01977420e3d0700bbdbf7be82f7532ef', NULL, '\x01dc0016c41001977420e3d0700bbdbf7be82f7532efa8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1259345104292959164, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -3815385027322700092, 2, false, false, false, true, '\x01977420ef887002be45bb22734008f7', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4201977420ef887002be45bb22734008f7', NULL, '\x01dc0024c41001977420ef887002be45bb22734008f7a473656e64c400cc80cf0006379da0a7ab420200cf0006379e6b4a149fc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (-1259345104292959164, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -3815385027322700092, 2, false, false, false, true, '\x01977420ef887003bbfdd17c40c7b6c2', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4301977420ef887003bbfdd17c40c7b6c2', NULL, '\x01dc0024c41001977420ef887003bbfdd17c40c7b6c2a473656e64c400cc80cf0006379da0a7ab430200cf0006379e6b4a149fc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-1259345104292959164, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -3815385027322700092, 2, false, false, false, true, '\x01977420ef8870048d8ba35fb1bce64c', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4401977420ef8870048d8ba35fb1bce64c', NULL, '\x01dc0024c41001977420ef8870048d8ba35fb1bce64ca473656e64c400cc80cf0006379da0a7ab440200cf0006379e6b4a149fc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (5010259895804294679, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887000a738344d5ae26c92', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x', '\x800006379da0a7ab4001977420ef887000a738344d5ae26c92', NULL, '\x01dc0022c41001977420ef887000a738344d5ae26c92a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700c93739d7588b80da100c41001977420e3d0700c93739d7588b80da1cf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (6378307696023214019, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, -8662677691411436648, 1, false, false, false, false, '\x01977420e3d0700c93739d7588b80da1', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x', '\x800006379da079e48c01977420e3d0700c93739d7588b80da1', NULL, '\x01dc0023c41001977420e3d0700c93739d7588b80da1a772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379e6b4a149fa6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (6378307696023214019, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, false, false, '\x01977420ef887001a368e9f903cac65b', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x', '\x800006379da0a7ab4101977420ef887001a368e9f903cac65b', NULL, '\x01dc0021c41001977420ef887001a368e9f903cac65bb470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700c93739d7588b80da102c41001977420e3d0700c93739d7588b80da1');
INSERT INTO stored_queue.job VALUES (228756433808040632, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef887007aa0ee73b6005b208', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef887007aa0ee73b6005b208', NULL, '\x01dc0024c41001977420ef887007aa0ee73b6005b208a473656e64c400cc80cf0006379da0a7ab47000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-1259345104292959164, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -3815385027322700092, 2, false, false, false, true, '\x01977420ef8870059d0b5a8f025e6638', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\xc3a9', '\x800006379da0a7ab4501977420ef8870059d0b5a8f025e6638', NULL, '\x01dc0024c41001977420ef8870059d0b5a8f025e6638a473656e64c400cc80cf0006379da0a7ab450200cf0006379e6b4a149fc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a2c3a9');
INSERT INTO stored_queue.job VALUES (-1259345104292959164, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, -3815385027322700092, 2, false, false, false, true, '\x01977420ef8870069832922dadbdd277', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4601977420ef8870069832922dadbdd277', NULL, '\x01dc0024c41001977420ef8870069832922dadbdd277a473656e64c400cc80cf0006379da0a7ab460200cf0006379e6b4a149fc0c0c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a161');
INSERT INTO stored_queue.job VALUES (-6312735795789438766, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef887009ba421ed771105da5', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009ba421ed771105da5', NULL, '\x01dc0024c41001977420ef887009ba421ed771105da5a56f72646572c400cc80cf0006379da0a7ab49000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a67365636f6e64');
INSERT INTO stored_queue.job VALUES (-911426391391663662, 1750000005000000, 0, 1750000125000000, NULL, NULL, NULL, NULL, -2215703895613342405, 0, false, false, true, true, '\x01977420ef887008a8b8184c8f9d8ba2', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008a8b8184c8f9d8ba2', NULL, '\x01dc0024c41001977420ef887008a8b8184c8f9d8ba2a56f72646572c400cc80cf0006379da0a7ab480001cf0006379e6b4a149fc0c0cf0006379da7ceb940c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a56669727374');
INSERT INTO stored_queue.job VALUES (3472851753661213987, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700b82d22eff36238884', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4b01977420ef88700b82d22eff36238884', NULL, '\x01dc0016c41001977420ef88700b82d22eff36238884a873796e633a63726dc400cc80cf0006379da0a7ab4b000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (3472851753661213987, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, false, '\x01977420ef88700c931b0056dcb7fe31', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4c01977420ef88700c931b0056dcb7fe31', NULL, '\x01dc0016c41001977420ef88700c931b0056dcb7fe31a873796e633a63726dc400cc80cf0006379da0a7ab4c000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (1463289236596485539, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750003404641439, 1463289236596485539, 1, false, false, false, false, '\x01977420ef88700a80ee3804ef871934', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a80ee3804ef871934', '\x776f726b6572', '\x01dc0016c41001977420ef88700a80ee3804ef871934a873796e633a63726dc400cc80cf0006379da0a7ab4a000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-395830728971584626, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, false, true, '\x01977420ef88700dbaf738ab5a4f9c5c', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbaf738ab5a4f9c5c', NULL, '\x01dc0024c41001977420ef88700dbaf738ab5a4f9c5ca473656e64c400cc80cf0006379da0a7ab4d000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0a162');
INSERT INTO stored_queue.job VALUES (6207109335184315702, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, 1248140662507349821, 0, false, false, true, false, '\x01977420ef88700e9da8c3d85cf04330', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x', '\x800006379da0a7ab4e01977420ef88700e9da8c3d85cf04330', NULL, '\x01dc0016c41001977420ef88700e9da8c3d85cf04330aa696e206261636b6f6666c400cc80cf0006379da0a7ab4e0001cf0006379e6b4a149fc0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (5849360128585425393, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750003404641439, 5849360128585425393, 1, false, false, false, false, '\x01977420ef88700fa418b068c6bf8aaf', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x', '\x800006379da0a7ab4f01977420ef88700fa418b068c6bf8aaf', '\x776f726b6572', '\x01dc0016c41001977420ef88700fa418b068c6bf8aafab6a757374206c6561736564c400cc80cf0006379da0a7ab4f000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d070028dd4b76e7f4b4a87');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d07005853e1e9c03a438ab');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d07006aa34ce34665d8430');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d0700796998b93bd12fb1f');
INSERT INTO stored_queue.job_limit VALUES ('\x6261636b6c6f67', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', NULL, 'scope', NULL, NULL, NULL, false, 6, '{"\\x00","\\xff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x656e76c3ad6f', NULL, '{"\\x3d73656e64"}', 'group', NULL, 2, 60000000, false, NULL, '{"\\x73656e64","\\x73656e6400"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6c696d69743a73796e63', NULL, '{"\\x3d63c3b3706961","\\x5e73796e633a"}', 'kind', 1, NULL, NULL, false, NULL, '{"\\x63c3b3706961","\\x63c3b370696100","\\x73796e633a","\\x73796e633aff"}');
INSERT INTO stored_queue.job_limit VALUES ('\x6f7264657273', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '{"\\x5e6f72646572"}', 'all', 1, NULL, NULL, true, NULL, '{"\\x6f72646572","\\x6f72646572ff"}');
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x6669727374', '\x800006379da0a7ab4801977420ef887008a8b8184c8f9d8ba2', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x7365636f6e64', '\x800006379da0a7ab4901977420ef887009ba421ed771105da5', NULL);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x61', '\x800006379da0a7ab4701977420ef887007aa0ee73b6005b208', 1750000065000000);
INSERT INTO stored_queue.lane VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x', '\x800006379da0a7ab4a01977420ef88700a80ee3804ef871934', NULL);
INSERT INTO stored_queue.lane_update VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73656e64', '\x62', '\x800006379da0a7ab4d01977420ef88700dbaf738ab5a4f9c5c');
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000062', 1750000005000000, 0);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000c3a9', 1750000005000000, 1);
INSERT INTO stored_queue.limit_start VALUES ('\x656e76c3ad6f', '\x331fc7246fb95e9d95f4c9337df4b1da0000000000000000000000000000000061', 1750000005000000, 1);
INSERT INTO stored_queue.link VALUES ('\x01977420dc0070048ca78d834c17a7b4', '\x01977420dc007005845b51744b2d3f74');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700c93739d7588b80da1', '\x01977420ef887000a738344d5ae26c92');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700c93739d7588b80da1', '\x01977420ef887001a368e9f903cac65b');
INSERT INTO stored_queue.meta VALUES (true, 1750003404641439, 1000000, '{"\\x63c3b3706961","\\x63c3b370696100","\\x6f72646572","\\x6f72646572ff","\\x73656e64","\\x73656e6400","\\x73796e633a","\\x73796e633aff"}', true);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-26 11:54:08.071655+00');
INSERT INTO stored_queue.migration VALUES (2, '2026-12-26 11:54:08.071655+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaca5a13b11d660df5cd6ce68cf0a27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eacba879863aa6a2d0484fcd9d0c732', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eadf81ca53758fe8df07546bd4b494a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae17215078da19736d9a64fc226622', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae1bcc2da7e5ca911f96207eb268d6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae1d6759ae6277c90d94f96a52da40', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae26de423add6811055769e4a79c56', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae288d975a3bb8b4abbd4f48c9374a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae2b99585356da75f1cbc917dfd11d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae316bdeea684103e07063983d5fbc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae45cfd0628491d256e756be22dda3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae5adaa58d4d6b11d2260adf3c2a9c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae605edc48207bb1c765af2492a88b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae6680746df830f78c824123ce8b63', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae6bc013b72c4338e11f5e27c5daed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae6f1dbbb2e81eb01ba684e095b286', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae94118dd5aebcdf3cdfc9086ac3f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eae9cdd248a150187549287a2e3aa53', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaea2cb7d51bca06e21078310906f79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaea86fa5f7aae645595f70d217224c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaeb7ef0cb12b4f4cb04cef183fa6fc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaec34cccfdcdd47c0b615e607934af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaed06cd1c8f6e76b947ded6f37de65', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaedee95bd5e331f3208e5047045109', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaee445efb8d641971045284562c15b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaee72ca3a60a22e562632a3468eb9a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaef16172d3f63029dbfe15ff28eddc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf1271641104d7cb8e11c4bdd51104', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf1992cd93295694b8146bc0f4b2da', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf22b5be60ecdbf31bae68a28f6b73', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf307e4eeeb3c5745e528823dfa6b2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf459e3af3176a11c90f38a8b2570c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf49230558c92fa8ba8a842a0bf6b9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf5ec9284b9cbc114e21f14881a09f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf64339c7ed1e2c126deb94196ef07', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf7423032a4815bda80ce8607267d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf7a6017cadd2c1d3d1e6d99e49fcb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf7f8f2f91766365f4619cc9985ec3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf8171b3c6b02c5b4c04a9d7100aff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaf9d6f7e72f2c7dab9b26f9bff6047', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafa05b076d27ed8d0484b99bed9138', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafa247df18d7cf7208fd90bda7a525', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafa3f0726e9b9da0d143b188212b57', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafaed292c624d7e8ace8c13b43ef0a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafb09a203da016ae0d9f6f1a33ef68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafb5edf823aaa50acbc52308cae0c7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafb914dc283e50366dd29a0628eda2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafba7c7453d323d0a254a0e4d59830', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafcc6a4fb896d587e6393be9c67bf4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafe3632abcfa9ad4a2d15046f293ed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafe941cbb4ce3d78bd7fad46332cfb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eafeec78f5a0ecb6603adc4cb2b14fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eaff13e72285854baf0050b16f4a4a4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb00acdb0feaaaede901b26410de31f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb010d5690c8f734ea3a34a1847b110', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb027a08846cb6c09d895a033f8f10d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb029a35d42e2905d161c9e03e2e32a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb02ae6d6e5340a774663d161005619', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb02c265d1c073f28d6b3eeac3416e3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb02dc817b8d3b297b83034b22920df', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb02f77b3393135641f951588c65f5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb048b7ccd018398e598af092c60b43', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb04b0e540cd67ab484d9ff5b77cda5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb05b4b1b9fc17d30840e410b2a72fc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb05db499263a79e9a3b3a1867da010', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb05f9d71e17488f24dcf78f91dd13f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb069b4fb1b6f53f5f99f46a0a6e964', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb06ba52e9653d544f0c1c35cb39dba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb06d6889c47d2ca3d4de45f195bf86', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb06f6673b7827e0711ae432b01df21', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb074dc10f27af746f747430d91bdb2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb098ab510e27a319db361aaf4d6114', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb09bd7e301950cbde887ac48cfd763', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb09e451dde58cf473b8bc6d50be27c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0a002d8dd94d4801c50f77e484bc2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0a1ac0e3478a4b18e1a93bfa3fc80', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0a2e16be7e4c732420e3bf49b7fef', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0a3f64f59c0e5f58be96b05883e5a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0b74b65f1ae6c85157b5f681399d1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0c75ac51608f12300f68f180c80a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0c96c5d267e668d731c5660d341d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0cb2e598d6de51989361f5ccbaf8c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0ccdddf15cb5b20e8cb0cd7d1fd75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0ce91399aa4f6e68a0cf3a6d58205', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0d02ea69ae87b4d638d33c80cf406', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0d16177334df3ea417d0f21a62838', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0d2969606a021a944402c87ea710c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0e5db05eb5db518da5e3ecb10b49d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0f17e1f7a278633a5e001b5e28496', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0f3904a7e582270479c15c551a4e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0f588f8bd461de903fcc980758792', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb0f731a23ee28c07030cacc9edd554', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb104ac0ad1114a1be5df1351e95aff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb10d1f2ac7063f315478c700009dc4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb10ec6b4e9a92269fca941f8a3af61', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1100ba746ff01bd5082e6f2418c88', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb11133b5b764809cd6096b639354be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb11256a4cb0dc05a257ebff450df1e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb113b903092e9ee283c70bb63fe29d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb133dfb90d16f51719783510a43015', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb13666a7dfea81dc2b7eb5375a6169', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb137ba5687e3cd1bc571946c0676b6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb138e92d5f74ce0f942fc049462007', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb13a0e8f121834df6be629e9d0be22', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb13b30b4860d728a72cfee4fb9cdf2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb13c4fe0fbe7efe03dc4ad842ed0ce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb13d6fb0b4271238114a80d458bc2c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb15d7a6aebe061def0a6bf4d096ffc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb160b7947c21076c7597250b55df7b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb163083d39d0fd3dc2351816d56728', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb164674e5c174654c9ab5983ce7752', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1659649e937908ed8f8261ee3f126', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb166bbfa96a9bf640c6dab7fd32ea0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb167dccccd2368742e47b1f38634c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb181fa5361cb2603ef0c49b5aea1c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb185258c925f21adb710c4388e6f37', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1932f6bfe768089adea155a9733e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb194d4b7a9328ab189a437816d8dbb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1961d80d66f2d7374a2322d5bd5cc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb197543d017c2a3139f67c6c38a5f2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb198eaa1f11e57aa8c3ed956403d55', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb19a325c0d7dc9029eabbea9d46854', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1a280de4e1e2cf314b180833639d5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1b0d29cd28e22e10a1212c738ee30', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1c2b89d42c181e53cff870cf0a1af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1c500963ae8e9978d055b9ffe63a5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1cfd998f21b859eecc393e6dd2da2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1d29c9e785adfff970c5728c7fd1b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1d49e88d581994fbb01eb72aba3a5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1e1394024601de3cf4fd7bde0fec6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1ef89481e5b830c9534ac6ea53393', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb1f322a65e686f02eeb64df1343931', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb20171673471cf98d1a4abb6d53de9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb20e6ec779b4540a9f2e8165dbdfe6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb211d18b9cee9f4ea8701fe9ce75a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb22026eecd2abbfa9484b2be9117f7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb22dc1b2ec9782f91637d62dc34beb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb230be0177e7e5e20e8b4767d4b774', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb232bc897ca15353c010ad2ba71930', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb23cf9cc5aa0f32fe1c7a05ba4b740', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb23f5da0e692de95f2a5265c4aed73', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2415e008009370e871fd5e0baaa48', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb24c03e5fdb8c2ea7d6459ea08ca6a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb25f8df9593a4cd7b4c569d4b3a461', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb26c095e3744d34b622990985a2a21', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb26ebd247960de8d141938a42330ff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb270bf4ea484ce4679bd939f355f8a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb272a2e060b2922aedff95bbe9e1d9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb27485fdaedbffb7e12226ccf5d1f9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb27652f4d6bbd21d6da66a4a5d7e27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb293ff1e0fd1ea1f6052d67d93c74d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2ad27b1d7732ea5e45eabca92cfa9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2af69e0c9e90ecb53e0e43e572171', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2b0d76ae13cdac2f28655d20e19ec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2b23bf261c2e63d2c7df138515770', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2b37706bb2593d8f3de3ae3aca774', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2b4c72bba06c7ca09f2607cc84fd6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2c9f1ecf3854817f866fb0a595331', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2cd4356f702b6fdd8164a3179839d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2cf9703dba4fc65a91c6611db8173', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2db181324bfa8bc82f55cbc41964d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2dd40e04b871c365e04171ed97d56', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2df338435ca8baaca2a06b3e319b8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2e15c538316c330d6752a372d17cd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2e336d17b0be238372aec8c9b2fba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb2e65cb3dca1d5e8b33baf6e45a69a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb310368cde6511c6685a17d2b3855a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb319e8039ded1ac0f8b8eb1a21c2d8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb31c2b0f4bf2badfd0d37f41cb4f0b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb31ddc2d86e70d976c30ed7572c74e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3235a391b112c9dedf812abfea3b5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb325471e021afdb0d1e739cd79e2c2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb34751c3a72d87bf3377022d6c4cf7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb34b819402ffdbc99b4e060c7e9915', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb34d68d533f7cac8227df27aea6ea2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb34eb65c5337bc99077cb696fb3f14', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3599a24b93be86d0aa295074d3779', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb36782bce1e8733e77f220434b6aa5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37714cc5e233d3e02b679d97716de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb378b227f564cd58e9d5edf7c201fe', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37a1182d37161c932cce8db2d4619', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37b677d79b5bbd44cba9dfd8533db', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37d066241f97b047fe43368af2999', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37e533bb6a866bbc1b59086b66f65', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb37f9815574380f4f2e7779f959af4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3956319603e27e021a334c33abea9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3a62df25e93746ec1b07294dfdbd0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3a805e36ae28b6d4d5606c1043a81', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3a998a360e84ecba470c56351a4d1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3abf89a2b804d755ab132cdd0e663', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3ad4998132ed044902f5a5efdbda3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3ae902e1156174c2eaf0fdd30cb49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3afd52559ecbe433e34a7efeb1bec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3b118cb603b459df396b1c835bbd5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3b25ee1024a2e6834cd83424d64b6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3c3a088c2c9bf1f896cb410b9141b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3d53b1be8f3a559d6f6b1c9aa06e8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3d724f6de4d8a45b582d71ff1f9f9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3d8e6f867dee3d94a2286b2ae8b9c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3da3eaf981f8e89fd849f07ed99bc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3db8eef771a0585509a5c70a3a35d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3dce2dd73c0d4671f14bc28edebdd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3de2bf4e0bc8838898bf10977753d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3df6e54752a1e95a257e5ef74306f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3e0aabac917bda10973a5f66df45d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb3e43b9a2548df8c3aab5fbb289f91', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb401a0f69d4320ca7f03012b534035', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4044590bf52428040e1761d832279', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4069262c83c548cc2f4e14d079f5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4088fde1429b7d48a6ef980efd5f2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb411d31c366e1c41a6e789bc59574c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb41d0ec057d1d41c826fcd3d14f5f4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb41f27a4e55621980262f119c026a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4215ec3359fb3d623a5d5e4a97fba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4415eed6764bd8b7d5abf9fed7c97', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb44554c965fb1675d082ae8c5f75bb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4486368728699a078cb46c137888a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb44b4669965b382fdb442d30f03f79', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb44db996c833e901b15f9319b7158b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb471a18858300a306f4fbd389d6e1d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb475b99ab0e65742efc60afc3c39ee', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb478ae5c359d8fda5bf065243046af', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb48346d5ec8246b07afe3000419ad8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb48f3f9fa2d251d7fce534ac3e898e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb49996fc9100ac2d9330654ac5a3e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb49cc9ff2a4a71a64b5995b8c4a7d6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4be374ef2ed46896da36b3265d5d6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4c2bca55a25cd65ef4923b704fd57', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4c594fd034347192e51d2f6d94333', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4ddad315ec5d126e7b88f80ff806c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4e24c0bd29869bf7072baef88700f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4ec5d75a7ce050d3375c374addd5c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4ef724640374b23b3b8c0cc39c731', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4f2571a54af76bb2ed0631100e07f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4f497c8016820e388fe9ed1a91197', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb4f6a2c57e95ab321cf3601aa4406c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb51bcc61748208df7893d3ccf88d49', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb51f9d6a2f1d1b6e934c2f115b7e91', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5224ff3f95f934cdf05c70faebb1b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb524fb7b91a10134a3ebfe01112894', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb527ab1610cedd15d3c43b79351163', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb535f5c3c550a5bc3473e7a03a012a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb55afb89561e986f9547377f43a8c8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb55f19a48f5c86d46e5ee25f7ab4f1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb561d38bf5ee04bb4410e3add09fcc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb563d6cc5f5586c04616604b6e2e41', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb565ebe8d162b173c14c6733b3314f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb567883acb2ee4427d3086428be5ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb56c33176e1c20c6b9a9fbd217ae28', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb58930e37e069b37f0e19005817b41', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb58bf1091b7e99748a63128d736cbf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb58d6951ac46cae822950d245b9df0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb58f4613e65a1781c18e3923afbed5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb599b6d0107ba8a400b6e6a9f8baf4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb59bf97b740ccfc83fac5a03749c81', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb59d7053616afc138b40bf90f06428', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb59f0dde608736e0b2639975720613', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5a0777fcfaeab434690fe006e458f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5a25bc1461d2dc4a29b1b97e92664', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5a3f1c5ab31fd7f70662e9668c57f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5ba7f7504507a2c6ad737ff5b545e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5bcfd3f98437ec21e58a09b998632', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5bed82eaa920e6271647e9e6da43a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5c1d1b145b643207e90708274a652', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5c538d6e33cfe1c8087af69d05552', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5d39efe8f952a8faf9c866eacaccc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5ec58033c1c9921c22ca05486a31c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5ef9c0d63427cce10a4630432b355', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5f2620e2a4f987ec55e841f48852b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5f448176e68605cc3f20c1c8b0d25', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5fad3f708ec2c4bd763addc05cd56', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb5fd3798016db8255ae8cfdddf568e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6064516e893110f2ed1e4fde52781', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb60ff178d9fd77de9580228651a401', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb65d671929ac781f6cf991cc538ce2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6808f5796f9b61d63117a5a13e0f4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb696269c6938b47c423575609f3613', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb69c54c7277825eed2911caaea17e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6c57f6a22b93e2062abcf2286ca7f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6c834ff9e647b455ea997e1d215b2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6d0a95bc84ddc68c25c8cbef51dce', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6d2d5c666958f7ce6afdc0850a56e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6e06bfdb855e2b15e5980169f57b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb6f42e49edb6c42b720c5caa37afb0', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7240bd562c505f2192ef6978e4e34', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb75272f340b53fb9e44c9396c3fbc5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7a44c3961d3b252a1ae0490901efa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7ae9c46251ba3cde6a5ff787b6aea', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7b254cbc9e38e2534ee6dca1b6286', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7b77d2ec2766045d203f949f894a6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7dacb6eea032a9334ce165852e08e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7dd509c0edc035034576d5700b36b', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7dfa86a441275b864f0685beff1e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7e2ebb4676c7a04d40b7680abfa1c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7eeb60ce0a67edae26769c97e2438', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb7f509a6befa9467aeb323af67cecb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb81ecfdecf15e7a2a9364d6bc0ba41', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb823ee2cc19ade98bd4928f38571cc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb848e23c18b053763309881e2f559c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb853be160df5b1cec7dff0f9dd73ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb857163891bd460de7acf397f231aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb86268adc7db2b52cf09ee355bb9ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb871aca2d967134e71fda37a96062f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb89a096337644bc9923ab0908359b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0000000000000000c2e2528f87364557ba523663a7419c90', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x00000000000000001296c40c6c614d8b80f3d3507487c861', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000000000000000038d343766f0f41a69699ace9681b6f42', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb8ea40e258729c1102117cd46bf499', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb8edea6a025b1c6f6a13f15517085d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb90600d1c760e6da797694318c6fd2', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb939ac2db11929d62b008d4219aa6f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb94328f4791445c6085fc051610dae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb9534a8f1fbb5fd830e9bca0b2e565', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb963cba9748b5f1f997f4f02a0f278', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb965e5fa8f038d5b9b2f3f7036acb4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb9672a90f2a70e3949f2c179de1757', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb968484e12370ec8a859d9e9db160d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb96a6ba4e959c7928ba1bdaf0727ae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb96bfff202e1f91f6c4f1ba9be6640', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb97204971569045d729f294ee4d5d7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883eb9b80ad6ecadccc5f26342ffadedab', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebaee02f7ad610fb6208a1edf8c877f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebb1707ad0e55f75ac60c2202057076', 5);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebbeddd83e30f8e2b4f7653f63c0730', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebbf3351719de74db97257ca9a95383', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc08b474b93498a138b36652bb24e2', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc212a5aefa18c4691333c1c2db146', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc398a09e9e705dbb053e13948e686', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc3e18a5afc4eb457277719bd62b6d', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc610a88a66ac87233d0b8f1cfc413', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc7cd81dc2c9684f5de012818e8965', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc8dfd2ce29bbb30f6665eff9cbbea', 1);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc9615c889fa4d2093aaf42afedf68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebc997e4ca8c35fa75d668622872794', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x000663883ebcaa9fefadfa19c1831eb799922413', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
INSERT INTO stored_queue.scope VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6c696d69746564');
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x73796e633a63726d', '\x800006379da0a7ab4a01977420ef88700a80ee3804ef871934', NULL);
INSERT INTO stored_queue.scope_head VALUES ('\x331fc7246fb95e9d95f4c9337df4b1da00000000000000000000000000000000', '\x6f72646572', '\x800006379da0a7ab4801977420ef887008a8b8184c8f9d8ba2', 9223372036854775807);
INSERT INTO stored_queue.setting_request VALUES ('\x617263686976655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f73656373', '\x4a44dc15364204a80fe80e9039455cc1608281820fe2b24f1e5233ade6af1dd5', '\x3130', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f626173655f736563735f62795f6b696e64', '\x44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', '\x7b7d', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f6361705f73656373', '\x8b34042b7a96b3ba94b27ad723ca8f57787eefbab2083b3098173c444aefbfdf', '\x33363030', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6261636b6f66665f666163746f72', '\x4b227777d4dd1fc61c6f884f48641d02b4d121d3fd328cb08b5531fcacdabf8a', '\x34', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x666169726e657373', '\x360c05205088fe390b52b275662ac6ba2fe1be3f77a7a17abf7299c23309fb3a', '\x227072696f7269747922', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6964656d706f74656e63795f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286108550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6c656173655f67726163655f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286815550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f617474656d707473', '\xef2d127de37b942baad06145e54b0c619a1f22327b2ebbcfbec78f5564afe39d', '\x35', 1798286815550794);
INSERT INTO stored_queue.setting_request VALUES ('\x6d61785f63726173686573', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286815550794);
INSERT INTO stored_queue.setting_request VALUES ('\x70757267655f61667465725f73656373', '\x5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9', '\x30', 1798286108550794);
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
