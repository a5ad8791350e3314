"""Counts and lists the jobs that could be leased now, in a snapshot and without locks.

SQL handles the jobs that no limit applies to. For the others, this module replays a lease over the first jobs of each
lane, so it does not read the backlog of a saturated key.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Any

from telha_queue.engines.interface import Kinds, LimitKey, LimitSpec
from telha_queue.engines.postgres import schema_2
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.engines.postgres.lease_replay import Candidates, Lane, LimitState, replay_lease, room_of
from telha_queue.engines.postgres.limit_rows import OVERRIDE_NUMBERS, key_bytes, read_key, read_override
from telha_queue.engines.postgres.limit_usage import LimitUsage
from telha_queue.engines.postgres.rows import ID_AT, PLACE_AT, ROW_COLUMNS
from telha_queue.engines.rules.budgets import Level, level_of
from telha_queue.engines.rules.limits import with_override

_PLACE_BYTES = ID_AT - PLACE_AT + 16

# $1 to $3 are the scope, the kind bounds and the time.
_UNLIMITED_COUNTS = """
    SELECT kind, (SELECT count(*) FROM {schema}.marked_jobs_v1(scope, kind, grouped, $3))
    FROM {schema}.pending_kinds_v1($1, $2) WHERE most IS NULL
    UNION ALL SELECT kind, count(*) FROM {schema}.unmarked_jobs_v1($1, $2, $3) WHERE NOT is_limited GROUP BY kind"""
_UNLIMITED_PAGE = """
    SELECT scope, place FROM {schema}.pending_kinds_v1($1, $2), LATERAL (
        SELECT place FROM {schema}.marked_jobs_v1(scope, kind, grouped, $3)
        WHERE place > CASE WHEN scope = $5 THEN $6::bytea ELSE '' END AND job_group = coalesce($4, job_group) LIMIT $7
    ) page WHERE most IS NULL AND scope >= $5 AND (grouped OR $4 IS NULL)
    UNION ALL SELECT scope, place FROM {schema}.unmarked_jobs_v1($1, $2, $3)
    WHERE NOT is_limited AND (scope, place) > ($5, $6) AND job_group = coalesce($4, job_group)
    ORDER BY scope, place LIMIT $7"""
_LANE_HEADS = """
    SELECT scope, kind, ARRAY(
        SELECT * FROM {schema}.lane_prefix_v1(scope, kind, '', '', $3) WHERE NOT grouped
        UNION ALL
        SELECT place || job_group FROM {schema}.marked_jobs_v1(scope, kind, true, $3) WHERE grouped AND are_short
        UNION ALL
        SELECT place || job_group FROM (
            SELECT job_group, (min(ARRAY[place]))[1] AS first FROM unnest(groups, places) known (job_group, place)
            WHERE grouped AND NOT are_short AND job_group <> '' GROUP BY job_group
        ) lanes, {schema}.lane_prefix_v1(scope, kind, job_group, first, $3) place
    ) FROM (
        SELECT scope, kind, array_agg(job_group) AS groups, array_agg(place) AS places,
            sum(pending) <= 5 * count(place) AS are_short
        FROM (
            SELECT scope, kind, job_group, place, 0 AS pending FROM {schema}.lane
            UNION ALL SELECT scope, kind, job_group, place, 0 FROM {schema}.lane_update
            WHERE place IS NOT NULL AND scope >= ''
            UNION ALL SELECT scope, kind, '', NULL, delta FROM {schema}.count_delta WHERE state = 0
        ) known
        WHERE scope = coalesce($1, scope) AND width_bucket(kind, $2::bytea[]) % 2 = 1
        GROUP BY scope, kind HAVING count(place) > 0 AND sum(pending) > 0 OFFSET 0
    ) kinds, LATERAL (
        SELECT DISTINCT grouped FROM {schema}.lease_limits_v1() l, (VALUES (false), (true)) g (grouped)
        WHERE {schema}.limit_matches_v1(l, kinds.scope, kind, grouped)
    ) limited WHERE NOT {schema}.is_paused_v1(scope, kind)"""
"""Selects at least the jobs of `lane_prefix_v1` for each lane, each as its place and group.

Seeking to a lane costs as much as reading about five jobs, so a kind whose lanes are shorter is read whole. The
redundant condition on `lane_update` selects its index, which skips the dead rows of a bulk action.
"""
_OTHER_CANDIDATES = """
    SELECT scope, kind, ARRAY[place || job_group] FROM {schema}.unmarked_jobs_v1($1, $2, $3) WHERE is_limited
    UNION ALL
    SELECT scope, kind, ARRAY[place || job_group] FROM {schema}.job
    WHERE id = ANY ($4::bytea[]) AND CASE WHEN ready THEN
        scope = coalesce($1, scope) AND width_bucket(kind, $2) % 2 = 1 AND NOT {schema}.is_paused_v1(scope, kind)
        AND {schema}.is_due_v1(not_before, expires_at, moved_at, $3)
    END"""
"""$4 has the ids of the jobs that hold back ordered keys, which may be anywhere in their lanes."""
_SLOTS = """
    SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group), count(*)
    FROM {schema}.job_limit l, {schema}.taken_slots_v1($2) j
    WHERE name = $1 AND {schema}.limit_matches_v1(l, j.scope, kind, grouped) GROUP BY 1"""
_STARTS = "SELECT key, count(*) FROM {schema}.limit_start WHERE name = $1 AND at > $2 GROUP BY key"
_OWN_STARTS = """
    SELECT key, (SELECT count(*) FROM (
        SELECT FROM {schema}.limit_start WHERE name = $1 AND key = windows.key AND at > after ORDER BY at, seq
    ) starts) FROM unnest($2::bytea[], $3::bigint[]) windows (key, after)"""
_HOLDERS = """
    SELECT {schema}.limit_key_v1(per, j.scope, kind, job_group), (array_agg(place ORDER BY place))[:2]
    FROM {schema}.job_limit l, {schema}.job j
    WHERE name = $1 AND requeued AND {schema}.limit_matches_v1(l, j.scope, kind, grouped) GROUP BY 1"""
_SETTINGS = f"SELECT key, (cooldown_until > $2) IS TRUE, {OVERRIDE_NUMBERS} FROM {{schema}}.key_setting WHERE name = $1"
_FIRST_SETTINGS = f"{_SETTINGS} LIMIT $3"
_SETTINGS_OF_KEYS = f"{_SETTINGS} AND key = ANY ($3::bytea[])"
_SPENT = """
    SELECT key, {schema}.spent_v1($1, key, after) FROM unnest($2::bytea[], $3::bigint[]) windows (key, after)"""
_COSTS = "SELECT id, cost FROM {schema}.job_cost WHERE id = ANY ($1::bytea[])"
_ROWS = f"SELECT scope, state, place, {ROW_COLUMNS} FROM {{schema}}.job WHERE id = ANY ($1::bytea[]) ORDER BY 1, 3"


class ReadyJobs(LimitUsage):
    """Implements `Engine.ready_counts` and the ready filter of `Engine.list`."""

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        def read() -> dict[str, int]:
            counts = Counter(kind for _, (_, kind, _) in self._allowed_jobs(scope, kinds, now_us))
            for kind, count in self.database.read(_UNLIMITED_COUNTS, (scope, kind_bounds(kinds), now_us)):
                counts[kind.decode(errors="replace")] += count
            return {kind: count for kind, count in sorted(counts.items()) if count}

        return self._read_usage(read, now_us)

    def _ready_page(
        self, scope: bytes | None, kinds: Kinds, group: str | None, now_us: int, after: tuple[bytes, bytes], size: int
    ) -> list[tuple[Any, ...]]:
        """Return the scope, state, place and `ROW_COLUMNS` of the ready jobs after a scope and place."""
        parameters = scope, kind_bounds(kinds), now_us, group and group.encode(), *after, size

        def read() -> list[tuple[Any, ...]]:
            positions = self.database.read(_UNLIMITED_PAGE, parameters)
            for place, (job_scope, _, job_group) in self._allowed_jobs(scope, kinds, now_us):
                if group in (None, job_group) and (job_scope, place) > after:
                    positions.append((job_scope, place))
            return self.database.read(_ROWS, ([_id_at(place) for _, place in sorted(positions)[:size]],))

        return self._read_usage(read, now_us)

    def _allowed_jobs(self, scope: bytes | None, kinds: Kinds, now_us: int) -> Iterable[tuple[bytes, Lane]]:
        """Return the places and lanes of the ready jobs that a limit applies to."""
        specs = [spec for spec in self.limits() if spec.restricts_leases]
        if not specs:
            return ()
        requeued = {spec.name: self._by_key(spec, _HOLDERS) if spec.ordered else {} for spec in specs}
        holders = [_id_at(places[0]) for by_key in requeued.values() for places in by_key.values()]
        if levels := {level_of(spec) for spec in specs if spec.cost_count}:
            # A budget also keeps room for jobs that the filter does not match.
            jobs = self._candidates(None if Level.QUEUE in levels else scope, None, holders, now_us)
            by_id: dict[bytes, int] = dict(self.database.read(_COSTS, ([*map(_id_at, jobs)],)))
            costs = {place: by_id.get(_id_at(place), 1) for place in jobs}
        else:
            jobs, costs = self._candidates(scope, kinds, holders, now_us), {}
        lanes = dict.fromkeys(jobs.values())
        limits = [LimitState(spec, lanes, requeued[spec.name]) for spec in specs]
        for limit in limits:
            self._load_usage(limit, now_us)
        return replay_lease(limits, jobs, costs, scope, kinds)

    def _candidates(self, scope: bytes | None, kinds: Kinds, holders: list[bytes], now_us: int) -> Candidates:
        """Return the due jobs that a lease could reach."""
        parameters = scope, kind_bounds(kinds), now_us
        rows = self.database.read(_LANE_HEADS if self._is_migrated() else schema_2.LANE_HEADS, parameters)
        jobs: Candidates = {}
        for job_scope, stored_kind, heads in rows + self.database.read(_OTHER_CANDIDATES, (*parameters, holders)):
            kind = stored_kind.decode(errors="replace")
            for head in heads:
                jobs[head[:_PLACE_BYTES]] = job_scope, kind, head[_PLACE_BYTES:].decode(errors="replace") or None
        return {place: jobs[place] for place in sorted(jobs)}

    def _load_usage(self, limit: LimitState, now_us: int) -> None:
        """Read the settings and the usage of a limit's keys."""
        spec, keys, is_migrated = limit.spec, [*limit.room], self._is_migrated()
        cooling = set()
        for stored, is_cooling, *numbers in self._key_settings(spec, keys, now_us) if is_migrated else ():
            key = read_key(spec.by, stored)
            limit.overridden[key] = with_override(spec, read_override(spec.name, spec.by, stored, numbers))
            if is_cooling:
                cooling.add(key)
        running = self._by_key(spec, _SLOTS if is_migrated else schema_2.SLOTS, now_us) if spec.running else {}
        starts = self._by_key(spec, _STARTS, now_us - spec.rate_us) if spec.rate_us else {}
        windows = {key: own.rate_us for key, own in limit.overridden.items() if own.rate_us != spec.rate_us}
        starts |= self._in_windows(spec, _OWN_STARTS, windows, now_us)
        for key in limit.room.keys() & {*limit.overridden, *running, *starts}:
            room = room_of(limit.spec_of(key), running.get(key, 0), starts.get(key, 0))
            limit.room[key] = 0 if key in cooling else room
        if spec.cost_count:
            limit.spent = self._in_windows(spec, _SPENT, {key: limit.spec_of(key).cost_us for key in keys}, now_us)

    def _key_settings(self, limit: LimitSpec, keys: list[LimitKey], now_us: int) -> list[tuple[Any, ...]]:
        """Return the settings of at least these keys. Reads all those of the limit unless they outnumber the keys."""
        parameters = limit.name.encode(), now_us
        rows = self.database.read(_FIRST_SETTINGS, (*parameters, len(keys) + 1))
        if len(rows) <= len(keys):
            return rows
        return self.database.read(_SETTINGS_OF_KEYS, (*parameters, [*map(key_bytes, keys)]))

    def _in_windows(
        self, limit: LimitSpec, query: str, windows_us: dict[LimitKey, int | None], now_us: int
    ) -> dict[LimitKey, Any]:
        after_us = [now_us - (window_us or 0) for window_us in windows_us.values()]
        return self._by_key(limit, query, [*map(key_bytes, windows_us)], after_us) if windows_us else {}

    def _by_key(self, limit: LimitSpec, query: str, *parameters: object) -> dict[LimitKey, Any]:
        rows = self.database.read(query, (limit.name.encode(), *parameters))
        return {read_key(limit.by, key): value for key, value in rows}


def _id_at(place: bytes) -> bytes:
    return place[ID_AT - PLACE_AT :]
