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
	record bytea
);
CREATE TYPE stored_queue.key_v1 AS (
	scope bytea,
	is_unique boolean,
	key bytea,
	expected bytea,
	id bytea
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
CREATE TYPE stored_queue.version_v1 AS (
	id bytea,
	version bigint
);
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
        SELECT head.place FROM unnest(p_kinds) k (kind), LATERAL (
            SELECT j.place FROM "stored_queue".job j
            WHERE j.ready AND j.scope = p_scope AND j.kind = k.kind AND j.place > p_after
                AND coalesce(j.expires_at > p_now, true)
            ORDER BY j.place LIMIT p_n
        ) head
        ORDER BY head.place LIMIT p_n
    );
END $$;
CREATE FUNCTION stored_queue.claim_v1(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_after bytea, p_due_after bigint) RETURNS SETOF stored_queue.claimed_v1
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
    SELECT generation_floor, changes_kept, EXISTS (SELECT FROM "stored_queue".receipt WHERE call = p_call),
        (
            SELECT true FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
            ORDER BY not_before LIMIT 1
        ),
        EXISTS (SELECT FROM "stored_queue".pause)
    INTO v_floor, v_changes_kept, v_is_repeat, v_has_due, v_has_pauses FROM "stored_queue".meta;
    IF v_is_repeat THEN
        -- The update makes this call wait for a synchronous standby, as in write_v1.
        UPDATE "stored_queue".receipt SET leased = leased WHERE call = p_call;
        RETURN QUERY
        SELECT id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor
        FROM "stored_queue".job WHERE state = 1 AND claim = p_version;
        RETURN;
    END IF;
    IF v_has_due THEN
        -- The record does not change, so neither does the version.
        WITH due AS (
            UPDATE "stored_queue".job SET ready = true WHERE id = ANY (ARRAY(
                SELECT id FROM "stored_queue".job WHERE NOT ready AND not_before BETWEEN p_due_after AND p_now
                ORDER BY not_before LIMIT 10000 FOR NO KEY UPDATE SKIP LOCKED
            ))
            RETURNING place
        )
        SELECT least(p_after, (SELECT substr(place, 1, 9) FROM due ORDER BY place LIMIT 1)) INTO p_after;
    END IF;
    FOREACH v_prefix IN ARRAY p_prefixes LOOP
        p_kinds := p_kinds || "stored_queue".ready_kinds_v1(p_scope, v_prefix);
    END LOOP;
    IF v_has_pauses THEN
        p_kinds := "stored_queue".unpaused_v1(p_scope, p_kinds);
        v_skips_scopes := p_scope IS NULL AND EXISTS (SELECT FROM "stored_queue".pause WHERE scope <> '');
    END IF;
    -- One kind needs no merge. A job that exceeds its share of p_max_bytes yields NULL, for lock_ready_v1 to decide.
    IF cardinality(p_kinds) = 1 AND p_scope IS NOT NULL THEN
        v_rows := ARRAY(
            SELECT CASE WHEN p_n = 1 OR payload_bytes <= p_max_bytes / p_n THEN ctid END FROM "stored_queue".job
            WHERE ready AND scope = p_scope AND kind = p_kinds[1] AND place > p_after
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
                p_worker, p_ttl, p_after, p_due_after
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
        version = p_version, claim = p_version, state = 1, ready = false, not_before = NULL, expires_at = NULL,
        moved_at = greatest(p_now, moved_at),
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
SET default_tablespace = '';
SET default_table_access_method = heap;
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
    id bytea NOT NULL,
    scope bytea NOT NULL,
    kind bytea NOT NULL,
    place bytea NOT NULL,
    stamp_worker bytea,
    record bytea NOT NULL
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_index_cleanup='on', vacuum_truncate='false');
CREATE FUNCTION stored_queue.list_jobs_v1(p_archived boolean, p_scope bytea, p_states smallint[], p_kinds bytea[], v_scope bytea, v_state smallint, v_place bytea, v_wanted bigint) RETURNS SETOF stored_queue.job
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
                AND width_bucket(kind, p_kinds) % 2 = 1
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
    v_due bigint;
    oldest bigint;
BEGIN
    -- Among jobs without a due time, only the first of each kind and priority can be the oldest.
    LOOP
        IF by_scope THEN
            SELECT scope, kind, place INTO v_scope, v_kind, v_place FROM "stored_queue".job
            WHERE ready AND (scope, kind, place) > (v_scope, v_kind, v_place)
                AND not_before IS NULL AND (expires_at IS NULL OR expires_at > p_now)
            ORDER BY scope, kind, place LIMIT 1;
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
CREATE FUNCTION stored_queue.ready_kinds_v1(p_scope bytea, p_prefix bytea) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_kinds bytea[] := '{}';
    v_kind bytea := p_prefix || '\xff'::bytea;  -- never occurs in UTF-8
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
        deadline = NULL, stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
    WHERE id = p_id;
    IF NOT v_job.archived THEN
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
        deadline = w.deadline, record = w.record, stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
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
CREATE FUNCTION stored_queue.write_v1(p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_versions stored_queue.version_v1[], p_inserted stored_queue.job_v1[], p_updated stored_queue.job_v1[], p_counts stored_queue.count_v1[], p_deleted stored_queue.version_v1[] DEFAULT NULL::stored_queue.version_v1[], p_keys stored_queue.key_v1[] DEFAULT NULL::stored_queue.key_v1[], p_blobs stored_queue.blob_v1[] DEFAULT NULL::stored_queue.blob_v1[], p_links stored_queue.link_v1[] DEFAULT NULL::stored_queue.link_v1[], p_releases stored_queue.release_v1[] DEFAULT NULL::stored_queue.release_v1[], p_data stored_queue.data_v1[] DEFAULT NULL::stored_queue.data_v1[], p_changes stored_queue.change_v1[] DEFAULT NULL::stored_queue.change_v1[], p_derives_changes boolean DEFAULT true) RETURNS boolean
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_is_current boolean := true;
    w "stored_queue".job_v1;
BEGIN
    IF p_call IS NOT NULL THEN
        -- This waits for an earlier attempt that is still running.
        INSERT INTO "stored_queue".receipt VALUES (p_call) ON CONFLICT DO NOTHING;
        IF NOT FOUND THEN
            -- A commit can be visible before a synchronous standby has it. Writing makes this call wait for that.
            UPDATE "stored_queue".receipt SET leased = NULL WHERE call = p_call;
            RETURN true;
        END IF;
    END IF;
    -- A past time is accepted: a call that is sent again has one, and it cannot expire a lease early.
    IF p_checks_clock AND p_now > "stored_queue".clock_v1() + 5000000 THEN
        RAISE 'the time of the call is more than 5 seconds ahead of the database clock' USING ERRCODE = 'TQ001';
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
            expires_at = w.expires_at, deadline = w.deadline, record = w.record,
            stamp_worker = NULL, stamp_ttl = NULL, stamp_floor = NULL
        WHERE id = w.id AND version = w.expected_version;
        v_is_current := FOUND;
    ELSIF v_is_current AND p_updated IS NOT NULL THEN
        v_is_current := "stored_queue".update_jobs_v1(p_updated, p_version);
    END IF;
    IF NOT v_is_current THEN
        DELETE FROM "stored_queue".receipt WHERE call = p_call;
        RETURN false;
    END IF;
    IF p_inserted IS NOT NULL THEN
        INSERT INTO "stored_queue".job (
            version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline
        )
        SELECT p_version, id, scope, place, state, archived, ready, moved_at, payload_bytes, kind, record,
            not_before, expires_at, deadline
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
    -- Read after writing to `job`, because enabling the feed locks that table to wait for running writes.
    PERFORM FROM "stored_queue".meta WHERE changes_kept > 0;
    IF FOUND THEN
        INSERT INTO "stored_queue".change (scope, id, kind, state, at, transition)
        SELECT scope, id, kind, state, at, convert_from(transition, 'UTF8') FROM unnest(p_changes)
        UNION ALL
        SELECT scope, id, kind, state, moved_at, convert_from(transition, 'UTF8') FROM unnest(p_updated || p_inserted)
        WHERE p_derives_changes AND transition <> 'extended';
    END IF;
    RETURN true;
END $$;
CREATE TABLE stored_queue.access_tokens (
    is_only_row boolean DEFAULT true NOT NULL,
    document bytea,
    version bytea,
    csrf_secret bytea DEFAULT (uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) NOT NULL,
    CONSTRAINT access_tokens_is_only_row_check CHECK (is_only_row)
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
CREATE TABLE stored_queue.link (
    dependency bytea NOT NULL,
    dependent bytea NOT NULL
);
CREATE TABLE stored_queue.meta (
    is_only_row boolean DEFAULT true NOT NULL,
    generation_floor bigint DEFAULT 0 NOT NULL,
    changes_kept bigint DEFAULT 0 NOT NULL,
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
INSERT INTO stored_queue.access_tokens VALUES (true, '\x7b0a202276657273696f6e223a20312c0a2022746f6b656e73223a205b0a20207b0a20202022746f6b656e5f6964223a20223334353631643734222c0a202020226e616d65223a2022726561646572222c0a20202022736861323536223a202262356664323932316463623565316663336163396437393436323732646130353137343966356465656131323737353834383434303134363733383632343463222c0a2020202273636f706573223a205b0a202020202261636d65220a2020205d2c0a202020227065726d697373696f6e73223a205b0a2020202022726561643a776f726b5f6974656d220a2020205d2c0a20202022637265617465645f6174223a20313739383139363236313434333835352c0a20202022657870697265735f6174223a206e756c6c0a20207d0a205d0a7d', '\xd4dff42ba5cb4faebd8827f0a127cfc9', '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO stored_queue.blob VALUES ('\x01977420dc00700193f077131bf53577', true, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d0700090e8c28574a3effc', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.blob VALUES ('\x01977420e3d0700298a7d693f5a5c1cf', false, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (1, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002abad25b09d5c229a', '\x696e206261636b6f6666', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (2, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002abad25b09d5c229a', '\x696e206261636b6f6666', 1, 1750000005000000, 'leased');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (3, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef887002abad25b09d5c229a', '\x696e206261636b6f6666', 0, 1750000005000000, 'failed');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (4, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef8870039dcc5bb111be1847', '\x6a757374206c6561736564', 0, 1750000005000000, 'enqueued');
INSERT INTO stored_queue.change OVERRIDING SYSTEM VALUE VALUES (5, NULL, '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x01977420ef8870039dcc5bb111be1847', '\x6a757374206c6561736564', 1, 1750000005000000, 'leased');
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
INSERT INTO stored_queue.feed VALUES (true, 1750002168912042, 1750002168912042);
INSERT INTO stored_queue.job VALUES (4419401658271239305, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -4085111418581531585, 2, false, false, '\x01977420dc007000978294138ff4e6e6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x736d616c6c20726573756c74', '\x800006379da05b600001977420dc007000978294138ff4e6e6', NULL, '\x01dc001cc41001977420dc007000978294138ff4e6e6ac736d616c6c20726573756c74c400cc80cf0006379da05b6000020001c0c0c0c0c0c0dc010193cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a57374617473a13593cf0006379da05b6000a57374617473a13693cf0006379da05b6000a57374617473a13793cf0006379da05b6000a57374617473a13893cf0006379da05b6000a57374617473a13993cf0006379da05b6000a57374617473a2313093cf0006379da05b6000a57374617473a2313193cf0006379da05b6000a57374617473a2313293cf0006379da05b6000a57374617473a2313393cf0006379da05b6000a57374617473a2313493cf0006379da05b6000a57374617473a2313593cf0006379da05b6000a57374617473a2313693cf0006379da05b6000a57374617473a2313793cf0006379da05b6000a57374617473a2313893cf0006379da05b6000a57374617473a2313993cf0006379da05b6000a57374617473a2323093cf0006379da05b6000a57374617473a2323193cf0006379da05b6000a57374617473a2323293cf0006379da05b6000a57374617473a2323393cf0006379da05b6000a57374617473a2323493cf0006379da05b6000a57374617473a2323593cf0006379da05b6000a57374617473a2323693cf0006379da05b6000a57374617473a2323793cf0006379da05b6000a57374617473a2323893cf0006379da05b6000a57374617473a2323993cf0006379da05b6000a57374617473a2333093cf0006379da05b6000a57374617473a2333193cf0006379da05b6000a57374617473a2333293cf0006379da05b6000a57374617473a2333393cf0006379da05b6000a57374617473a2333493cf0006379da05b6000a57374617473a2333593cf0006379da05b6000a57374617473a2333693cf0006379da05b6000a57374617473a2333793cf0006379da05b6000a57374617473a2333893cf0006379da05b6000a57374617473a2333993cf0006379da05b6000a57374617473a2343093cf0006379da05b6000a57374617473a2343193cf0006379da05b6000a57374617473a2343293cf0006379da05b6000a57374617473a2343393cf0006379da05b6000a57374617473a2343493cf0006379da05b6000a57374617473a2343593cf0006379da05b6000a57374617473a2343693cf0006379da05b6000a57374617473a2343793cf0006379da05b6000a57374617473a2343893cf0006379da05b6000a57374617473a2343993cf0006379da05b6000a57374617473a2353093cf0006379da05b6000a57374617473a2353193cf0006379da05b6000a57374617473a2353293cf0006379da05b6000a57374617473a2353393cf0006379da05b6000a57374617473a2353493cf0006379da05b6000a57374617473a2353593cf0006379da05b6000a57374617473a2353693cf0006379da05b6000a57374617473a2353793cf0006379da05b6000a57374617473a2353893cf0006379da05b6000a57374617473a2353993cf0006379da05b6000a57374617473a2363093cf0006379da05b6000a57374617473a2363193cf0006379da05b6000a57374617473a2363293cf0006379da05b6000a57374617473a2363393cf0006379da05b6000a57374617473a2363493cf0006379da05b6000a57374617473a2363593cf0006379da05b6000a57374617473a2363693cf0006379da05b6000a57374617473a2363793cf0006379da05b6000a57374617473a2363893cf0006379da05b6000a57374617473a2363993cf0006379da05b6000a57374617473a2373093cf0006379da05b6000a57374617473a2373193cf0006379da05b6000a57374617473a2373293cf0006379da05b6000a57374617473a2373393cf0006379da05b6000a57374617473a2373493cf0006379da05b6000a57374617473a2373593cf0006379da05b6000a57374617473a2373693cf0006379da05b6000a57374617473a2373793cf0006379da05b6000a57374617473a2373893cf0006379da05b6000a57374617473a2373993cf0006379da05b6000a57374617473a2383093cf0006379da05b6000a57374617473a2383193cf0006379da05b6000a57374617473a2383293cf0006379da05b6000a57374617473a2383393cf0006379da05b6000a57374617473a2383493cf0006379da05b6000a57374617473a2383593cf0006379da05b6000a57374617473a2383693cf0006379da05b6000a57374617473a2383793cf0006379da05b6000a57374617473a2383893cf0006379da05b6000a57374617473a2383993cf0006379da05b6000a57374617473a2393093cf0006379da05b6000a57374617473a2393193cf0006379da05b6000a57374617473a2393293cf0006379da05b6000a57374617473a2393393cf0006379da05b6000a57374617473a2393493cf0006379da05b6000a57374617473a2393593cf0006379da05b6000a57374617473a2393693cf0006379da05b6000a57374617473a2393793cf0006379da05b6000a57374617473a2393893cf0006379da05b6000a57374617473a2393993cf0006379da05b6000a57374617473a331303093cf0006379da05b6000a57374617473a331303193cf0006379da05b6000a57374617473a331303293cf0006379da05b6000a57374617473a331303393cf0006379da05b6000a57374617473a331303493cf0006379da05b6000a57374617473a331303593cf0006379da05b6000a57374617473a331303693cf0006379da05b6000a57374617473a331303793cf0006379da05b6000a57374617473a331303893cf0006379da05b6000a57374617473a331303993cf0006379da05b6000a57374617473a331313093cf0006379da05b6000a57374617473a331313193cf0006379da05b6000a57374617473a331313293cf0006379da05b6000a57374617473a331313393cf0006379da05b6000a57374617473a331313493cf0006379da05b6000a57374617473a331313593cf0006379da05b6000a57374617473a331313693cf0006379da05b6000a57374617473a331313793cf0006379da05b6000a57374617473a331313893cf0006379da05b6000a57374617473a331313993cf0006379da05b6000a57374617473a331323093cf0006379da05b6000a57374617473a331323193cf0006379da05b6000a57374617473a331323293cf0006379da05b6000a57374617473a331323393cf0006379da05b6000a57374617473a331323493cf0006379da05b6000a57374617473a331323593cf0006379da05b6000a57374617473a331323693cf0006379da05b6000a57374617473a331323793cf0006379da05b6000a57374617473a331323893cf0006379da05b6000a57374617473a331323993cf0006379da05b6000a57374617473a331333093cf0006379da05b6000a57374617473a331333193cf0006379da05b6000a57374617473a331333293cf0006379da05b6000a57374617473a331333393cf0006379da05b6000a57374617473a331333493cf0006379da05b6000a57374617473a331333593cf0006379da05b6000a57374617473a331333693cf0006379da05b6000a57374617473a331333793cf0006379da05b6000a57374617473a331333893cf0006379da05b6000a57374617473a331333993cf0006379da05b6000a57374617473a331343093cf0006379da05b6000a57374617473a331343193cf0006379da05b6000a57374617473a331343293cf0006379da05b6000a57374617473a331343393cf0006379da05b6000a57374617473a331343493cf0006379da05b6000a57374617473a331343593cf0006379da05b6000a57374617473a331343693cf0006379da05b6000a57374617473a331343793cf0006379da05b6000a57374617473a331343893cf0006379da05b6000a57374617473a331343993cf0006379da05b6000a57374617473a331353093cf0006379da05b6000a57374617473a331353193cf0006379da05b6000a57374617473a331353293cf0006379da05b6000a57374617473a331353393cf0006379da05b6000a57374617473a331353493cf0006379da05b6000a57374617473a331353593cf0006379da05b6000a57374617473a331353693cf0006379da05b6000a57374617473a331353793cf0006379da05b6000a57374617473a331353893cf0006379da05b6000a57374617473a331353993cf0006379da05b6000a57374617473a331363093cf0006379da05b6000a57374617473a331363193cf0006379da05b6000a57374617473a331363293cf0006379da05b6000a57374617473a331363393cf0006379da05b6000a57374617473a331363493cf0006379da05b6000a57374617473a331363593cf0006379da05b6000a57374617473a331363693cf0006379da05b6000a57374617473a331363793cf0006379da05b6000a57374617473a331363893cf0006379da05b6000a57374617473a331363993cf0006379da05b6000a57374617473a331373093cf0006379da05b6000a57374617473a331373193cf0006379da05b6000a57374617473a331373293cf0006379da05b6000a57374617473a331373393cf0006379da05b6000a57374617473a331373493cf0006379da05b6000a57374617473a331373593cf0006379da05b6000a57374617473a331373693cf0006379da05b6000a57374617473a331373793cf0006379da05b6000a57374617473a331373893cf0006379da05b6000a57374617473a331373993cf0006379da05b6000a57374617473a331383093cf0006379da05b6000a57374617473a331383193cf0006379da05b6000a57374617473a331383293cf0006379da05b6000a57374617473a331383393cf0006379da05b6000a57374617473a331383493cf0006379da05b6000a57374617473a331383593cf0006379da05b6000a57374617473a331383693cf0006379da05b6000a57374617473a331383793cf0006379da05b6000a57374617473a331383893cf0006379da05b6000a57374617473a331383993cf0006379da05b6000a57374617473a331393093cf0006379da05b6000a57374617473a331393193cf0006379da05b6000a57374617473a331393293cf0006379da05b6000a57374617473a331393393cf0006379da05b6000a57374617473a331393493cf0006379da05b6000a57374617473a331393593cf0006379da05b6000a57374617473a331393693cf0006379da05b6000a57374617473a331393793cf0006379da05b6000a57374617473a331393893cf0006379da05b6000a57374617473a331393993cf0006379da05b6000a57374617473a332303093cf0006379da05b6000a57374617473a332303193cf0006379da05b6000a57374617473a332303293cf0006379da05b6000a57374617473a332303393cf0006379da05b6000a57374617473a332303493cf0006379da05b6000a57374617473a332303593cf0006379da05b6000a57374617473a332303693cf0006379da05b6000a57374617473a332303793cf0006379da05b6000a57374617473a332303893cf0006379da05b6000a57374617473a332303993cf0006379da05b6000a57374617473a332313093cf0006379da05b6000a57374617473a332313193cf0006379da05b6000a57374617473a332313293cf0006379da05b6000a57374617473a332313393cf0006379da05b6000a57374617473a332313493cf0006379da05b6000a57374617473a332313593cf0006379da05b6000a57374617473a332313693cf0006379da05b6000a57374617473a332313793cf0006379da05b6000a57374617473a332313893cf0006379da05b6000a57374617473a332313993cf0006379da05b6000a57374617473a332323093cf0006379da05b6000a57374617473a332323193cf0006379da05b6000a57374617473a332323293cf0006379da05b6000a57374617473a332323393cf0006379da05b6000a57374617473a332323493cf0006379da05b6000a57374617473a332323593cf0006379da05b6000a57374617473a332323693cf0006379da05b6000a57374617473a332323793cf0006379da05b6000a57374617473a332323893cf0006379da05b6000a57374617473a332323993cf0006379da05b6000a57374617473a332333093cf0006379da05b6000a57374617473a332333193cf0006379da05b6000a57374617473a332333293cf0006379da05b6000a57374617473a332333393cf0006379da05b6000a57374617473a332333493cf0006379da05b6000a57374617473a332333593cf0006379da05b6000a57374617473a332333693cf0006379da05b6000a57374617473a332333793cf0006379da05b6000a57374617473a332333893cf0006379da05b6000a57374617473a332333993cf0006379da05b6000a57374617473a332343093cf0006379da05b6000a57374617473a332343193cf0006379da05b6000a57374617473a332343293cf0006379da05b6000a57374617473a332343393cf0006379da05b6000a57374617473a332343493cf0006379da05b6000a57374617473a332343593cf0006379da05b6000a57374617473a332343693cf0006379da05b6000a57374617473a332343793cf0006379da05b6000a57374617473a332343893cf0006379da05b6000a57374617473a332343993cf0006379da05b6000a57374617473a332353093cf0006379da05b6000a57374617473a332353193cf0006379da05b6000a57374617473a332353293cf0006379da05b6000a57374617473a332353393cf0006379da05b6000a57374617473a332353493cf0006379da05b6000a57374617473a332353593cf0006379da05b6000a57374617473a332353693cf0006379da05b6000a57374617473a332353793cf0006379da05b6000a57374617473a332353893cf0006379da05b6000a57374617473a332353993cf0006379da05b6000a9636f6d706c65746564c000c0c00600c0c0c0c0c0c0c404646f6e6504');
INSERT INTO stored_queue.job VALUES (4245852685092704881, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -2412227158146168451, 2, false, false, '\x01977420dc00700193f077131bf53577', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6c6172676520726573756c74', '\x800006379da05b600101977420dc00700193f077131bf53577', NULL, '\x01dc001cc41001977420dc00700193f077131bf53577ac6c6172676520726573756c74c400cc80cf0006379da05b6001020001c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a9636f6d706c65746564c000c0c00000c0c0c0c0c0c0c0cd1400');
INSERT INTO stored_queue.job VALUES (-400204161520813374, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 3950464705325717259, 4, false, false, '\x01977420dc007002a3608c6fde7e4cdf', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x657868617573746564', '\x800006379da05b600201977420dc007002a3608c6fde7e4cdf', NULL, '\x01dc0016c41001977420dc007002a3608c6fde7e4cdfa9657868617573746564c400cc80cf0006379da05b6002040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164b0636f6e6e656374696f6e20726573657400a8617474656d707473c00000c0c0');
INSERT INTO stored_queue.job VALUES (5751316125358782401, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, 8732091252380216818, 4, false, false, '\x01977420dc007003b96bfdd731735d00', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x74696d6564206f7574', '\x800006379da05b600301977420dc007003b96bfdd731735d00', NULL, '\x01dc0016c41001977420dc007003b96bfdd731735d00a974696d6564206f7574c400cc80cf0006379da05b6003040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a8746f6f20736c6f7700a774696d656f7574c00000c0c0');
INSERT INTO stored_queue.job VALUES (8343115781437924451, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, -8746748326833537180, 4, false, false, '\x01977420dc007004979c56b1d1248622', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72656a6563746564', '\x800006379da05b600401977420dc007004979c56b1d1248622', NULL, '\x01dc0023c41001977420dc007004979c56b1d1248622a872656a6563746564c400cc80cf0006379da05b6004040101c0c0c0c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da05b6000a464656164a962616420696e70757400ad6e6f745f726574727961626c65c00000c0c0c0c0c0c0c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (-315803459701324260, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, '\x01977420dc0070059ab73ac909493502', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c656420646570656e64656e74', '\x800006379da05b600501977420dc0070059ab73ac909493502', NULL, '\x01dc0021c41001977420dc0070059ab73ac909493502b363616e63656c6c656420646570656e64656e74c400cc80cf0006379da05b6005040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a464656164d934646570656e64656e63792030313937373432302d646330302d373030342d393739632d353662316431323438363232206465616400aa646570656e64656e6379c00000c0c0c0c0c0c0c0c0c0c0c41001977420dc007004979c56b1d124862201c41001977420dc007004979c56b1d1248622');
INSERT INTO stored_queue.job VALUES (7023195709387676765, 1750000000000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, '\x01977420dc007006a39b73d7563e46a8', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x63616e63656c6c6564', '\x800006379da05b600601977420dc007006a39b73d7563e46a8', NULL, '\x01dc0016c41001977420dc007006a39b73d7563e46a8a963616e63656c6c6564c400cc80cf0006379da05b6006040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a963616e63656c6c6564b76279206f70657261746f723a206e6f74206e656564656400a963616e63656c6c6564c00000c0c0');
INSERT INTO stored_queue.job VALUES (-3973738673347173414, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, -6914156604621058620, 4, false, false, '\x01977420dc0070088774fe947d510ea6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x706f69736f6e', '\x800006379da05b600801977420dc0070088774fe947d510ea6', NULL, '\x01dc0016c41001977420dc0070088774fe947d510ea6a6706f69736f6ec400cc80cf0006379da05b6008040101c0c0c0c001c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a464656164b76c65617365206f6620776f726b6572206578706972656400a6706f69736f6ea6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (-3973738673347173414, 1750000002000000, 0, 1750000012000000, NULL, NULL, NULL, NULL, -4678421534564980358, 0, false, false, '\x01977420dc007009be2ebeb1f5a4a399', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726561706564', '\x800006379da05b600901977420dc007009be2ebeb1f5a4a399', NULL, '\x01dc0016c41001977420dc007009be2ebeb1f5a4a399a6726561706564c400cc80cf0006379da05b6009000101c0c0cf0006379da1127b00c0c0c09393cf0006379da05b6000a8656e717565756564c093cf0006379da05b6000a66c6561736564a6776f726b657293cf0006379da079e480a6726561706564a6776f726b657200c0a6776f726b65720001c0c0');
INSERT INTO stored_queue.job VALUES (2514818174437818489, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, false, false, '\x01977420dc007007919afc6349375c83', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x65787069726564', '\x800006379da05b600701977420dc007007919afc6349375c83', NULL, '\x01dc0017c41001977420dc007007919afc6349375c83a765787069726564c400cc80cf0006379da05b6007040000c0c0c0c0c0c09293cf0006379da05b6000a8656e717565756564c093cf0006379da079e480a765787069726564c000a765787069726564c00000c0c0cf0006379da06aa240');
INSERT INTO stored_queue.job VALUES (7180355411000217864, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, -1082374678148243047, 4, true, false, '\x01977420e3d0700090e8c28574a3effc', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6172636869766564', '\x800006379da079e48001977420e3d0700090e8c28574a3effc', NULL, '\x01dc0016c41001977420e3d0700090e8c28574a3effca86172636869766564c0cc80cf0006379da079e480040101c0c0c0c0c0c09493cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a464656164a962616420696e70757493cf0006379da079e480a86172636869766564ab6279206f70657261746f72cd1400ad6e6f745f726574727961626c65c00000c0c0');
INSERT INTO stored_queue.job VALUES (-8373854145316348598, 1750000002000000, 5120, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d0700298a7d693f5a5c1cf', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6964656d706f74656e74', '\x800006379da079e48201977420e3d0700298a7d693f5a5c1cf', NULL, '\x01dc0016c41001977420e3d0700298a7d693f5a5c1cfaa6964656d706f74656e74c0cc80cf0006379da079e482000000c0c0c0a76f726465722037c0c09193cf0006379da079e480a8656e717565756564c0cd1400c0c00000c092a463697479aa53c3a36f205061756c6f');
INSERT INTO stored_queue.job VALUES (1906570969414550484, 1750000002000000, 0, 1750003602000000, NULL, NULL, NULL, NULL, NULL, 0, false, false, '\x01977420e3d0700381ce167a5a5445be', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x64656c61796564', '\x000006379da079e48301977420e3d0700381ce167a5a5445be', NULL, '\x01dc0016c41001977420e3d0700381ce167a5a5445bea764656c61796564c40000cf0006379da079e483000000c0c0cf0006379e770d8880c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (9190754067769031743, 1750000002000000, 0, NULL, 1750003602000000, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d0700496c51763758be1b6', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706972696e67', '\x800006379da079e48401977420e3d0700496c51763758be1b6', NULL, '\x01dc0017c41001977420e3d0700496c51763758be1b6a86578706972696e67c400cc80cf0006379da079e484000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-2459025074895079974, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d0700580f09d4f95097956', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e6971756520646f6e65', '\x800006379da079e48501977420e3d0700580f09d4f95097956', NULL, '\x01dc001ec41001977420e3d0700580f09d4f95097956ab756e6971756520646f6e65c400cc80cf0006379da079e485000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a4646f6e6502');
INSERT INTO stored_queue.job VALUES (-3015080459268752640, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d07006877bc2629621bd70', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e69717565206c6561736564', '\x800006379da079e48601977420e3d07006877bc2629621bd70', NULL, '\x01dc001ec41001977420e3d07006877bc2629621bd70ad756e69717565206c6561736564c400cc80cf0006379da079e486000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a66c656173656401');
INSERT INTO stored_queue.job VALUES (-3314103799861215873, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d070078fe31ca865b2e895', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x756e697175652033363030', '\x800006379da079e48701977420e3d070078fe31ca865b2e895', NULL, '\x01dc001ec41001977420e3d070078fe31ca865b2e895ab756e697175652033363030c400cc80cf0006379da079e487000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0a433363030cf0006379e770d8880');
INSERT INTO stored_queue.job VALUES (-8587530642450762336, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d07008a1c3477f37f47e61', '\x0000000000000000000000000000000700000000000000000000000000000009', '\x72656c6174c3b372696f', '\x030006379da079e48801977420e3d07008a1c3477f37f47e61', NULL, '\x01dc0016c41001977420e3d07008a1c3477f37f47e61aa72656c6174c3b372696fc40003cf0006379da079e488000000c0c0c0c0c0c09293cf0006379da079e480a8656e717565756564c093cf0006379da079e480ab72657363686564756c6564aa7072696f72697479203300c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (6603321067877967919, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d07009b6abbdcc8f7f7ed6', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x73797374656d', '\xff0006379da079e48901977420e3d07009b6abbdcc8f7f7ed6', NULL, '\x01dc0016c41001977420e3d07009b6abbdcc8f7f7ed6a673797374656dc400ccffcf0006379da079e489000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (8548758299130311766, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, true, '\x01977420e3d0700a9b37d695e32684db', '\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564', '\x800006379da079e48a01977420e3d0700a9b37d695e32684db', NULL, '\x01dc0016c41001977420e3d0700a9b37d695e32684dba6706175736564c400cc80cf0006379da079e48a000000c0c0c0c0c0c09193cf0006379da079e480a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-1922045251954650295, 1750000002000000, 0, NULL, NULL, NULL, NULL, NULL, 7576331301838040917, 0, false, true, '\x01977420e3d0700b8cb143a2e549fabe', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x726573746f726564', '\x800006379da079e48b01977420e3d0700b8cb143a2e549fabe', NULL, '\x01dc0016c41001977420e3d0700b8cb143a2e549fabea8726573746f726564c400cc80cf0006379da079e48b000001c0c0c0c0c0c09393cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657293cf0006379da079e480a8726573746f726564a6776f726b657200c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (3132246505700512008, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, '\x01977420ef8870009978a78810bf6073', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x646570656e64656e74', '\x800006379da0a7ab4001977420ef8870009978a78810bf6073', NULL, '\x01dc0022c41001977420ef8870009978a78810bf6073a9646570656e64656e74c400cc80cf0006379da0a7ab40000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca978f2ab0488c8cb00c41001977420e3d0700ca978f2ab0488c8cbcf0006379da0f3f680');
INSERT INTO stored_queue.job VALUES (-2045886364727306199, 1750000005000000, 0, NULL, NULL, 1750000605000000, NULL, NULL, -4705145983498145464, 1, false, false, '\x01977420e3d0700ca978f2ab0488c8cb', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x72756e6e696e67', '\x800006379da079e48c01977420e3d0700ca978f2ab0488c8cb', NULL, '\x01dc0023c41001977420e3d0700ca978f2ab0488c8cba772756e6e696e67c400cc80cf0006379da079e48c0100cf0006379e21a258aaa6776f726b6572cf0006379dc46af140c0c0c0c4067061676520389693cf0006379da079e480a8656e717565756564c093cf0006379da079e480a66c6561736564a6776f726b657295cf0006379da08926c0a8657874656e646564c003cf0006379da0a7ab4093cf0006379da0a7ab40aa636865636b706f696e74b064757261626c652c203620627974657393cf0006379da0a7ab40aa636865636b706f696e74a73620627974657393cf0006379da0a7ab40a8657874656e646564c000c0c00000ce23c34600c0c0ce0007a120a468616c66c406706167652037c0c0c0c0c0c0c0c001');
INSERT INTO stored_queue.job VALUES (-2045886364727306199, 1750000005000000, 0, NULL, NULL, NULL, NULL, NULL, NULL, 0, false, false, '\x01977420ef88700188b78a1da8a23667', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x70726f63656564696e6720646570656e64656e74', '\x800006379da0a7ab4101977420ef88700188b78a1da8a23667', NULL, '\x01dc0021c41001977420ef88700188b78a1da8a23667b470726f63656564696e6720646570656e64656e74c400cc80cf0006379da0a7ab41000000c0c0cf7fffffffffffffffc0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0c0c0c0c0c0c0c0c0c41001977420e3d0700ca978f2ab0488c8cb02c41001977420e3d0700ca978f2ab0488c8cb');
INSERT INTO stored_queue.job VALUES (7687450066420346206, 1750000005000000, 0, 1750000015000000, NULL, NULL, NULL, NULL, 7243707249228180654, 0, false, false, '\x01977420ef887002abad25b09d5c229a', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x696e206261636b6f6666', '\x800006379da0a7ab4201977420ef887002abad25b09d5c229a', NULL, '\x01dc0016c41001977420ef887002abad25b09d5c229aaa696e206261636b6f6666c400cc80cf0006379da0a7ab420001cf0006379e21a258aac0c0cf0006379da14041c0c0c0c09393cf0006379da0a7ab40a8656e717565756564c093cf0006379da0a7ab40a66c6561736564a6776f726b657293cf0006379da0a7ab40a66661696c6564b0636f6e6e656374696f6e20726573657400c0c00000c0c0');
INSERT INTO stored_queue.job VALUES (-2366293634711677667, 1750000005000000, 0, NULL, NULL, 1750000605000000, 600000000, 1750002168912042, -2366293634711677667, 1, false, false, '\x01977420ef8870039dcc5bb111be1847', '\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6a757374206c6561736564', '\x800006379da0a7ab4301977420ef8870039dcc5bb111be1847', '\x776f726b6572', '\x01dc0016c41001977420ef8870039dcc5bb111be1847ab6a757374206c6561736564c400cc80cf0006379da0a7ab43000000c0c0c0c0c0c09193cf0006379da0a7ab40a8656e717565756564c000c0c00000c0c0');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', false, '\x6f726465722037', '\x01977420e3d0700298a7d693f5a5c1cf');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x646f6e65', '\x01977420e3d0700580f09d4f95097956');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x6c6561736564', '\x01977420e3d07006877bc2629621bd70');
INSERT INTO stored_queue.job_key VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', true, '\x33363030', '\x01977420e3d070078fe31ca865b2e895');
INSERT INTO stored_queue.link VALUES ('\x01977420dc007004979c56b1d1248622', '\x01977420dc0070059ab73ac909493502');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca978f2ab0488c8cb', '\x01977420ef8870009978a78810bf6073');
INSERT INTO stored_queue.link VALUES ('\x01977420e3d0700ca978f2ab0488c8cb', '\x01977420ef88700188b78a1da8a23667');
INSERT INTO stored_queue.meta VALUES (true, 1750002168912042, 1000000);
INSERT INTO stored_queue.migration VALUES (1, '2026-12-25 10:57:41.235405+00');
INSERT INTO stored_queue.pause VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x', 1750000002000000, '\x6f70657261746f72');
INSERT INTO stored_queue.pause VALUES ('\x', '\x6d61696c', 1750000002000000, '\x');
INSERT INTO stored_queue.pause VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x6578706f7274', 1750000002000000, '\x');
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f0c7f10b663fafe3f7bf8858ebba3c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f0d23982a6a427493d8cf927c349b4', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f109e929010eef2c3814c35e73195b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f10d9237b77638ed5f8a2f695dc541', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f110078684cf56070109b6697f34cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11149e1ab94a02e65d7182ddaeb27', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f112db1db5368cb4e41cc8e426a704', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11464bf4ca8a85d9d966af8b475c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11552175d01cd7613735dd135bcbc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11643d9473e3f3a0a6e1e39842cae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1171cc2307dd5e143519e41ccb572', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11814cbf50b3c56caea846ea0752a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11966188a2cbc9aad2a40f2c603fa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11a4becfdec1e2aaad26722fd057a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11b25cbf119b5910ac248f8541137', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11cc719665bb32f1ec937734776a8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11da1a0ba7504554bc46c1144a188', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f11e774c30bbebba5509727edeb6ec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1200c47fcbe74059dc4a81bd85a0e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f120f88e3159889214a768837b069b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1249af40e3e1e87859d00c6533860', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12582976c8ff1dd0b665c5866d6c5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1265c073a7560f366f376722e4101', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1273b8b50077e4337989402bf7e24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12810644127c6f52ce0d9ee35fa4b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f128e084bd4269281ffadb0851a4b4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f129ac01e1f7b66a59dea598b55099', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12a89d4a9135b79aea799cf152301', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12b8a12d947d4d53741086765dd03', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12c69a88ec9f833af98092a237803', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12d3d82e88a226f983d3671de44b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12e0da269a9fe3cb11ae570a9bd9c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12ee5c811b374fc89582cfd55fd35', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f12fd84af7e1ec188daf3d55fcd9e6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f130acf90929dc13adb1cd125d562d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f131783f4a027c68b13f2e2eb7d05a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f132444b0c896f3bfb6180352be047', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13321da01036c4010a924c9e1488b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f133ef2c99c5cdce89b0d9c860e728', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f134c5db88a0f07b66e8a8c61c1f9f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13596d809d1c5a5fee86f90edd06d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13665679b0e58826453f687f83742', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13750712ec5ee1307eb3408cc8468', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f138239a8bae855279410edbadd607', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f138ef88e5b67d7cc93a5864bad4b4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f139c7ca3f3404e14143f99ccca21a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13acc9ee639625a45256daf1e0c97', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13bb3a95fc0ef362d67da6e575d75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13c8299328ac6f88422237b3af45e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13d4d056516156487fcb03437b88b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f13f07ed4214316bb42d1075bbcb84', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f141778d59007464933746e7b7d697', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1429b2a736e60a4c2b52941992ccf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14381067a566409c2f974d4263c33', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14822444838447f6dc7a1603c10ec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1493839e7e35c4a546c89523f9bec', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14a4f6e54230b3076c65183d280fb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14b3f4281fca88e3ff5e7fef3cb44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14c1db053546c8b9643e44b6ca32a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14cf864f6bec782fdf829c5b3b478', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f14dde1e53d07367b872e4477b1a5e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15009b3ca1fda30b35568a3b751cc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15116baf1537b2162b18b5cfe18a2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f152073965c9f5501f68165df2448d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f152f41f7c01859fdfe95598b54df8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f153c839b4a5ce062e2e0197614337', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15497d1260db1ff5723d6825d1ed3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f155640e46c816439899f0f1509584', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15651238b3567b689a189deb422dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1572237ce864840d35b1039c30c82', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f157ed7ee10424fcb09a26c8050a13', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f158b61ebb5cd76b412d99e3ab9820', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1598808bba449b639435f098550e7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15a7c1d0d11b82140d613d98af387', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15b4614690a69963031f6cf070fcf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15c1285eef42a5cee561bf0158eda', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15ce5601bd3ccba6cfe516f6e3b7a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15ee85a2925d79484a23598c7d187', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f15fddf2172221018b80b1e9386194', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16165aa5fab54403bf39e47b0d253', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16271a2060a182454aaa32670ba94', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f163451c6a79a8cb44b5202256a6ad', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1641096a7b881b0632febe5695c93', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f165e31b353be492258df34f79fa92', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f166dddaae12d65441fbb24b20c36d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f167acc9ed813a4994db58ae7bec24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1687477236b9a60bbed34990715f0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16945b62b63f2c287d2a7321dcd44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16ad211f599ec2d0afb44ac3af4fb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16bab8eb02ff2672800a3b69e14ed', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16c76fe98b0123f969f77aed8ecb3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16d5d9dd6a08faaaefe8f628f0bde', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16e3adb5818b508fd69e5399790d2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16f0aebe1107cb47e8aff59be12be', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f16ffe8b597477af1e9d8951586067', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f170f36c24c8fe3225984683189adc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f171ed435dd93f27ba26068d5e7bd8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f172d3b7941426d2e316d52b79cca8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f173b991bb58e6a6c57561001ad91d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1749e750a6475c1b4a74f149b05de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f175947ff1d6cb0100a2c6ca3175c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1767b57e860056154bfaf5d78a957', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1776ba118652c45fb15a860a5e712', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1793fe88f3a7de8665cd10b3cdaf1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17a47d43c9fd0764f37d5e8231ee8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17b315f019edec8f2ed4b5eb24e35', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17c1cc3c849d08b8b12054844d713', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17d0fb87f23412487fb16a3d4a093', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17e06ac5330e15803c3f1fc809202', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17eef991411ea7c494b8a82210f42', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f17fd5d9edf7777293c5cbd501e778', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f180b60a382ffec94f47e3361cc8a8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f181a97e04a94dfeaaa2eb04a3d7a3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1828eb0eaa8ed89e20f951207d82c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1836d8f8f4df2eb26ff31b6b33daf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1846ac69377f68dc8a4d17a01758e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1856421b5ca59f74b2ada8d19aa8f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1864117e3e0bccc1c277f818c5a44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1871ba7c101ecebcc7d2fcec3c58f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f187f74878a6b4d52bd3b1c733ae95', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1890adf83fd7cbba4b1c2d5269d23', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f189fe0cde0da8a5415e2f0eb431c4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18adea71d7aa8b8f5deb62aafbd6b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18bbd1d3c3a2eccdbb2132dc6cdc7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18caf00695b2057eb726f4a4c6606', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18d9cb412d5b57a1d06be995cc682', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18e865cf5e93f856c6170550d8373', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f18f7c4cb284d5d9ae501b3cf04515', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1906494bf1f9f383171c655e14e68', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1915f5e142197c3e9270d59102ddc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1924b66a28830e219ff9e6f5cc2b7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1933492464a36b3180dba623c2b2e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1941d009d66d50bd0f261402deeb7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19529cf33592cf3d2dc3b1482fe90', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19614de10c9ee6be34293b590ee4b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f196fde7d8970d70925418828c98f5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f197e22c12dd3dccfc4c3ca0872922', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f198fe52f95d2d06fa75c3e2b627b0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f199ed32b90a161139155879926183', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19adca84197416c7d5d2ce248b152', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19bc8d1815349d2379dd4b39aa9ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19cc046fefffd2d74f63b25961fa9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19dbbe037d927371628b702bf3cd8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19e9d0a920834cd18f5126e0cc5dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f19f7e24d1066435b2c293e6f30da2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a0761bb667274d23ad9075bbaf0a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a15d2712c8580dfee92613e3f3c6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a240433a8cd705e7b98ace778b69', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a31f4e701c55508dc9ffa643ec75', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a3fc96098f2455471b5151fbbdaf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a4f4278b7d5803bc155c0f8d80d4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a5dfc72cd8292acf33937762c24a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a6eb014d40b9bbc6e51c777001ee', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a7f7db5a93fabe476c8dce56de59', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a8f0171e179705d1dc95fd65ae82', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1a9e084bab58d0422cd66d37cd4b8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1aad0a7a82202a8a1691a37011177', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ac59675d5bf6cd77ce4d9efcb6e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ad4dbbed7f6f58f7902892ac77ac', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ae353c531c42ab8f985c8d3079fc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1af1f0b6f0e4cd7acdb12173d8b44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b01e91d4ef37d2c2d2b6b54175c9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b1253c205dd3bd2d1cbe5a3bef16', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b2202fad16fb959a3d1a9b365be3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b318043777885a8a8e0cc77f5789', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b42129b7f1c2b6a458375f9ca2e0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b517eb341422a70c6fd4842cb510', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b71bf6a0abb446dab50dde34ab1e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b86aaaa138f33305070e2571e57b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1b96c2c33d2749943ddce57b6b8b9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ba64c283ccd1bbb837984443721b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1bb5a72741cc934ac583bbb3e49dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1bc7255745375817f73b54f379161', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1bd6df8cb3faee9804a56dc72da18', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1be619c18f409e8cc9a4f6496ad45', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1bf642d6e55e24ef115d6b9bba274', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c08fd0b60e28c0e8905226b97e43', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c19767e5490a7c0081faff85ea65', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c29178066bc51be0bbc3a0c06d44', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c399a73768bec2e20430086b2316', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c491f6c1d2af4c3a9ea8bbe3c2de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c58325483f80998b4820d3be405a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c68a01e8f4344b988436e4ccd924', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c7bc164782f65c24df7b32492e58', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1c8b852cc5469f0ef9644e0ca96bc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ca42db9bf44ebdc6c435e373da30', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1cb66fa2d8b3eeb5e476f504158c1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1cc6ecd498901dd8ae3f08cdfeb34', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1cd67dcc82044a423e43e9b8f4633', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1cf090610d5d90303ff111416f710', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1d212fd89e422ff5bd866adb4c31b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1d34446011150c32f8aab1fe20721', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1d448b842cbd24f7fafe64f3692e9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1d53bbc8e0484126fe1df32e3d6a2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1d62ad43e0ad5093f58f18d52a9ba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1dc33285a99945840256f004826a2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1dd69a7b9282b143004b3fd3e9741', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1de8228b2d9d94fd4f225fddffa4f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1df99d018c464a1ce08f89134477a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e08f94bc0952b8926ed944a327ca', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e187714f549fb9c8b66a2208949d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e28ad51777079e6f6d569321d1f5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e38df36a9a01d7f202cd38248da3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e4825175d74b6ab0c5b432d26d8b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e5738b682e75ed1201cb8e3331e6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e6863a8723198e98ed8a98ac22e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e7a3e289296fab459bf3872be20e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1e92507f8741d5bc5465f91ab551f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1eacea64c68999203a55cdad9b3ba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ec1d4007e04b11dccf763a603feb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ed644a7e0235f0cf29b034f93ce3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1eea4357dfed03587f02b9b53d4e1', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1efb1f41643413e8adbfd2a99c63b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f0b4dad65269424781e396dfc432', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f1b47f02eb3e5104e36f75b1fd5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f2c800340b22f83f5b045cc93c4b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f3db9b4f133c9dc578911028e57d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f4df17484a816bb01d75c4de36b4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f5de5e49a82991df485444ef03bd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f71975e769dbd1aa5b2a14ce2a9f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f827543affc57f025c5230c68b62', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1f9281c156fb1d669ef6f864f1dae', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1fa338308e0fddf58dd0e62031a02', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1fb34843c9b3657cef931faba7f86', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1fc2e69b67390a52536ee8f4b0276', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1fd3950ac4d5c5cea3bfbc6642256', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1fe4811d748de37e529d9dbdc7d16', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f1ffb8ad3304f873cc537bb1f547a6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f200e08e85a24e6a3e30e965375eba', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2036a307ad8f478348db629c7d0b3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2050d517e2143353b3e3d49c42c98', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f206652b7782f9d33f94a2ddf0d2c2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2118039dec126a410235364b350aa', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f212d233c95b6efe1a4b2a8e82ff63', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f213dba41fb30f5a46f7e659a0c547', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f214decc6a9fc5bd7c06f52f69c990', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f216111525848572d74dc4019f37dd', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f21721733b178ba0fad401ad0abd2d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f218221c9ec3c6652e0396f704f0cb', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f21921ed7c76ecc0f881cadd5d94e8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f22001576b1b62d3fb53fffeb2e147', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f221529a3b8fa2f994e052641497a9', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2226d086916b1fbdf083f2033092c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f223750a90d7cfbf601378c549eb69', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2247ab10b83cae4ef908775f11b99', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f227587ff7d4363e7739e263fb960f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f22a73bd4cfc0e5b09472066c12b0c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f22bab90fd6ca511233cae83b14c4a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f22e8ae720ec8ea9b2540f685a105e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2351954c34efd614f7325918bfd5f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2368d7cd76d013a640029ad35b208', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f237b8f89f30023d8aac2b94bd69f0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f238e50a67759ec3549347de7db0f0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f239fc9110b288205099a5d146efff', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f23ce5e048457452bb32e6e6c2155b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f24592b393b6f853b9dacb0da2dc5a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f246e61d75095a833a9c96718c2621', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2481ac500c7b84ff96b34f3e22c6f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2494b2353b76c08e509d8ada86d63', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f24a6ba670b2141580a527d48ae5a6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f24b7e5766634143826c91be02330c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f24cb9a1fbd3f5d28e9f9b87675b38', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2546891ab786b511e420fff0dead7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f25ca28477dcdee37c1f038de4674e', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2699b11f5f8917dd5a01fd1914102', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f274202dd55cc4f29c4c3b12d165c3', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f27784fe690d45f022329cb142dbcc', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f27c900edc2a66554430485b91848f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f27dd858873d014a47f8fc28cb1179', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f27ed49aad886b2d049a0793ae61e2', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f280769c71b855469a46a6d3e5b103', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2819d6d53ffebf8e77fb86ac5105f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2826c58f8c5a60f059db9260a2233', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f29004b50f6bf8796577ff8cfb1f6d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f29ac73b5f6120852c234f2c0898a7', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2a11a274efa4eebf7eac4a712e4e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2a43c96d0c9d6adc4bf010b510530', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2a7d0344d35b4b0d75a09df82f560', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2a93d95e560eae8ac63d846adcd04', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2aaa333189fadd25bc4383638e06a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2ab8003c99afae5ae55f90bb61771', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2b98fdb3e5a8ea3c7a358aa24c964', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2bb1bd8539d0aa85555f77bc49ab3', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2c468b52e2cd969f2fe717151ab24', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2ca6e02ad981d04a9ce75debed163', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2d818ced0654479748854b90c6937', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2da206c449e9ffe89d84f135719f6', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2dc14ebe229c32275b5c3f07efe9f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2dedfa6e03fda1a0f4669f769e81a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2e0308b2f9389e860fbbda2abbac6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2e15b25f6560340b1548ff04da125', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2e2edd557fd8720dcc84d39206417', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2e544dc0f1c735869f510a0ce5b8c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2e928d8b9882a32eb6075c84459f6', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2ec85cc46854983020bc4f83d5e7c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2eda08e85fd36c076ed2ee8922ecc', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2efd7f0b28111d743af9d2bafc3de', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2f26512fe90e91d25b8b1778b96bf', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2f4a520a0593e43ede0930294102c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2f70763bfdd081c3de1e364803a8e', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2f94255a3ddea6d61ae7ffd37788d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2fa766929ea147e92ba166c371a1a', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f2feaaefcbf3e86b412e4dcb30315c', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f305f5953c70b3fd85d0beb8fbe150', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f3083d2688897e946b0f7e0cbdfeb2', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f3093d7207adf5f6799214acb76334', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f315cd0e43a169f297826662f07729', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f31a6d78022850e7758478b3a2c18d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f31b9b57c4dcef2d53a06ec9beb172', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f31d8f9a2342df23afc7deb486986b', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f31e90899d82eb728d237a75e9f593', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f256ba6a8bdb0a1859514850e14e9d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f31fca5ff5b19e02de5daa27fe36e4', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f326e4307a37f3a7d6aca7f36e5ed0', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f3280465fababbffb1ddfb97fa54e5', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f328fec98d712442ac3d88ee8b6534', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f32bc2baeaabc77a3e47f530072c67', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f33108089042a4e868d948826a57b8', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f33e4763e98387f9d5e3da2074621f', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f3444cc02c1a1983585ad398f5e5ca', 1);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f3484eca32d19a29df6d5a7d01a92d', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f34c47dc0ca034de6937c4245eba09', NULL);
INSERT INTO stored_queue.receipt VALUES ('\x0006637356f35f27c931bd27b27514c98124e913', 1);
INSERT INTO stored_queue.scope VALUES ('\x08a047c25db15116a530180f0d86999e00000000000000000000000000000000', '\x61636d65');
INSERT INTO stored_queue.scope VALUES ('\x883e192712cf52c8ac2393e88b10c83000000000000000000000000000000000', '\x706175736564');
SELECT pg_catalog.setval('stored_queue.change_arrival_seq', 5, true);
ALTER TABLE ONLY stored_queue.access_tokens
    ADD CONSTRAINT access_tokens_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.blob
    ADD CONSTRAINT blob_pkey PRIMARY KEY (id, is_result);
ALTER TABLE ONLY stored_queue.data
    ADD CONSTRAINT data_pkey PRIMARY KEY (key);
ALTER TABLE ONLY stored_queue.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY stored_queue.job_key
    ADD CONSTRAINT job_key_pkey PRIMARY KEY (scope, is_unique, key);
ALTER TABLE ONLY stored_queue.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY stored_queue.scope
    ADD CONSTRAINT scope_pkey PRIMARY KEY (scope);
CREATE UNIQUE INDEX change_numbered ON stored_queue.change USING btree (seq) WHERE (seq IS NOT NULL);
CREATE UNIQUE INDEX change_unnumbered ON stored_queue.change USING btree (arrival) WHERE (seq IS NULL);
CREATE INDEX job_delayed ON stored_queue.job USING btree (not_before) WHERE ((NOT ready) AND (not_before IS NOT NULL));
CREATE INDEX job_due ON stored_queue.job USING btree (kind, not_before) WHERE (not_before IS NOT NULL);
CREATE INDEX job_expiring ON stored_queue.job USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX job_finished ON stored_queue.job USING btree (archived, moved_at) WHERE (state >= 2);
CREATE INDEX job_leased ON stored_queue.job USING btree (moved_at) WHERE (state = 1);
CREATE INDEX job_listed ON stored_queue.job USING btree (archived, scope, state, place);
CREATE INDEX job_ready ON stored_queue.job USING btree (kind, place) WHERE (ready AND (state = 0));
CREATE INDEX job_ready_in_scope ON stored_queue.job USING btree (scope, kind, place) WHERE ready;
