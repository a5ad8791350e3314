CREATE OR REPLACE FUNCTION stored_queue.claim_v2(p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_scope bytea, p_kinds bytea[], p_prefixes bytea[], p_max_bytes bigint, p_worker bytea, p_ttl bigint, p_after bytea, p_due_after bigint, p_filter bytea, p_continues boolean, p_prefetch stored_queue.prefetch_v1 DEFAULT NULL::stored_queue.prefetch_v1, p_is_limited boolean DEFAULT false) RETURNS SETOF stored_queue.claimed_v1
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
    v_prefetched_kinds bytea[];
    v_has_limits boolean;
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
        EXISTS (SELECT FROM "stored_queue".pause), limited_kinds IS NOT NULL OR bounds_backlog
    INTO v_floor, v_changes_kept, v_limited_kinds, v_is_repeat, v_has_due, v_has_pauses, v_has_limits
    FROM "stored_queue".meta;
    IF v_is_repeat THEN
        RETURN QUERY SELECT * FROM "stored_queue".repeat_claim_v1(p_call, p_version);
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
        IF NOT "stored_queue".lock_or_yield_v1() THEN
            RETURN NEXT "stored_queue".unfinished_claim_v1();
            RETURN;
        END IF;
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
        SELECT least(v_after, after), jobs INTO v_after, v_count
        FROM "stored_queue".mark_due_v1(p_due_after, p_now, v_limited_kinds);
    END IF;
    IF v_is_scheduled AND v_limited_kinds IS NOT NULL THEN
        v_dead_reads := "stored_queue".dead_lane_reads_v1();
    END IF;
    -- The lanes are updated before the kinds are listed, so that the list includes the kinds of all lanes.
    -- A lease of several claims updates them before it holds jobs, because it then ends at a claim that finds none.
    v_has_lanes := v_is_scheduled AND v_limited_kinds IS NOT NULL
        AND (p_filter IS NOT NULL OR p_n > "stored_queue".max_scheduled_v1() OR "stored_queue".needs_lanes_v1());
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
        SELECT * INTO p_kinds, v_rows FROM "stored_queue".apply_long_filter_v1(
            p_scope, v_exact_kinds, p_prefixes, v_ready_kinds, v_bound.spans, v_after, p_n, p_max_bytes, p_now,
            NOT (v_is_scheduled OR v_may_be_limited OR v_has_pauses OR v_prefetches)
        );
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
    v_prefetched_kinds := p_kinds;
    IF v_prefetches AND v_has_limits THEN
        v_prefetched_kinds := "stored_queue".unlimited_kinds_v1(p_scope, p_kinds, p_now, v_skips_scopes, v_bound.spans);
        v_prefetches := v_prefetched_kinds IS NOT NULL;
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
    IF v_prefetches AND NOT p_is_limited AND cardinality(v_rows) = p_n THEN
        v_rows := v_rows || "stored_queue".lock_plain_v1(
            p_scope, v_prefetched_kinds, coalesce((SELECT place FROM "stored_queue".job WHERE ctid = v_rows[p_n]), v_after),
            p_now, v_skips_scopes, p_prefetch, v_bound.spans
        );
    END IF;
    v_count := cardinality(v_rows);
    IF v_limited_from > '' THEN  -- others may have taken the jobs that preceded it
        p_is_limited := p_n > (
            SELECT count(*) FILTER (WHERE place < v_limited_from) FROM "stored_queue".job WHERE ctid = ANY (v_rows)
        );
    END IF;
    IF v_count = 0 OR p_is_limited THEN
        IF p_is_limited OR "stored_queue".has_news_v1(
            p_scope, v_exact_kinds, p_prefixes, v_stored, v_bound, v_ready_kinds, p_kinds || v_limited
        ) THEN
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
CREATE OR REPLACE FUNCTION stored_queue.schema_version() RETURNS integer
    LANGUAGE sql
    AS $$SELECT 6$$;
CREATE OR REPLACE FUNCTION stored_queue.unlimited_kinds_v1(p_scope bytea, p_kinds bytea[], p_now bigint, p_skips_scopes boolean, p_spans stored_queue.span_v1[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    v_limited CONSTANT bytea[] := ARRAY(
        SELECT DISTINCT kind FROM "stored_queue".job_limit, unnest(p_kinds) kind WHERE width_bucket(kind, kind_bounds) % 2 = 1
    );
BEGIN
    IF cardinality(v_limited) = 0 THEN
        RETURN p_kinds;
    ELSIF cardinality("stored_queue".candidates_v2(p_scope, v_limited, '', 1, p_now, p_skips_scopes, p_spans)) > 0 THEN
        RETURN NULL;
    END IF;
    RETURN ARRAY(SELECT kind FROM unnest(p_kinds) kind WHERE kind <> ALL (v_limited));
END $$;
CREATE OR REPLACE FUNCTION stored_queue.write_v1(p_call bytea, p_version bigint, p_now bigint, p_checks_clock boolean, p_versions stored_queue.version_v1[], p_inserted stored_queue.job_v1[], p_updated stored_queue.job_v1[], p_counts stored_queue.count_v1[], p_deleted stored_queue.version_v1[] DEFAULT NULL::stored_queue.version_v1[], p_keys stored_queue.key_v1[] DEFAULT NULL::stored_queue.key_v1[], p_blobs stored_queue.blob_v1[] DEFAULT NULL::stored_queue.blob_v1[], p_links stored_queue.link_v1[] DEFAULT NULL::stored_queue.link_v1[], p_releases stored_queue.release_v1[] DEFAULT NULL::stored_queue.release_v1[], p_data stored_queue.data_v1[] DEFAULT NULL::stored_queue.data_v1[], p_changes stored_queue.change_v1[] DEFAULT NULL::stored_queue.change_v1[], p_derives_changes boolean DEFAULT true, p_checks_backlog boolean DEFAULT true) RETURNS integer
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    v_is_current boolean := true;
    v_is_limited boolean := false;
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
        v_is_limited := EXISTS (SELECT FROM unnest(v_jobs) WHERE width_bucket(kind, v_meta.limited_kinds) % 2 = 1);
    END IF;
    IF v_is_limited THEN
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
    RETURN 1 + v_is_limited::integer;
END $$;
