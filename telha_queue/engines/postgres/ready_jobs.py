"""Counts and lists the jobs that could be leased now, in a snapshot and without locks.

SQL handles the jobs that no limit applies to. For the others, this module replays a lease over the first jobs of each
lane, so it does not read the backlog of a saturated key.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from math import inf
from typing import Any

from telha_queue.engines.interface import Kinds, LimitKey, LimitSpec
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.limit_rows import OVERRIDE_NUMBERS, key_bytes, read_key, read_override, stored_limits
from telha_queue.engines.postgres.parameters import kind_bounds
from telha_queue.engines.postgres.rows import ID_AT, PLACE_AT, ROW_COLUMNS
from telha_queue.engines.rules.budgets import Budget, Call, Contender, Flow, Level, level_of
from telha_queue.engines.rules.limits import limit_key, matches_kind, with_override

Lane = tuple[bytes, str, str | None]
"""A scope, kind and group. Plain tuples are cheap to build, and the garbage collector stops tracking them."""
Candidates = dict[bytes, Lane]
"""The places and lanes of due, unpaused jobs, in lease order."""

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
_OLDEST = """
    SELECT min(greatest({schema}.created_at_v1(place), not_before)) FROM (
        SELECT place, not_before FROM {schema}.pending_kinds_v1($1, $2) k, LATERAL (
            SELECT place, not_before FROM {schema}.job
            WHERE ready AND scope = k.scope AND kind = k.kind AND grouped = k.grouped
                AND {schema}.is_due_v1(not_before, expires_at, moved_at, $3) ORDER BY place
        ) marked WHERE most IS NULL
        UNION ALL SELECT place, not_before FROM {schema}.job WHERE id = ANY ($4::bytea[] || ARRAY(
            SELECT substr(place, 10) FROM {schema}.unmarked_jobs_v1($1, $2, $3) WHERE NOT is_limited
        ))
    ) jobs"""
"""$4 has the ids of the ready jobs that a limit applies to. A place ends with its job's id."""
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
            WHERE place IS NOT NULL AND scope >= '' AND job_group >= ''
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
redundant conditions on `lane_update` select its indexes, which skip the dead rows of a bulk action.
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


class _LimitState:
    """The settings and the usage of the keys of one limit. The caller fills them in."""

    def __init__(self, spec: LimitSpec, lanes: Iterable[Lane], requeued: dict[LimitKey, list[bytes]]) -> None:
        self.spec = spec
        self.keys = {lane: key for lane in lanes if (key := limit_key(spec, *lane))}
        self.requeued = requeued
        """The places of an ordered key's holder and of the job that would succeed it."""
        self.room = dict.fromkeys(self.keys.values(), _room_of(spec, 0, 0))
        """How many more jobs each key may start."""
        self.overridden: dict[LimitKey, LimitSpec] = {}
        self.spent: dict[LimitKey, int] = {}
        self.leased_holders = 0

    def spec_of(self, key: LimitKey) -> LimitSpec:
        return self.overridden.get(key, self.spec)

    def holder(self, lane: Lane) -> bytes | None:
        return places[0] if (key := self.keys.get(lane)) and (places := self.requeued.get(key)) else None

    def allows(self, place: bytes, lane: Lane) -> bool:
        """Whether a job passes every rule but the budget."""
        key = self.keys.get(lane)
        return not key or (self.room[key] > 0 and (key not in self.requeued or self.holder(lane) in (None, place)))

    def take(self, lane: Lane) -> None:
        if key := self.keys.get(lane):
            self.room[key] -= 1
            if self.requeued.get(key):
                del self.requeued[key][0]
                self.leased_holders += 1


class ReadyJobs:
    """The jobs that are ready at one time. Requires a snapshot with the planner settings of a lease."""

    def __init__(self, database: Database, now_us: int) -> None:
        self._database = database
        self._now_us = now_us

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[str, int]:
        """See `Engine.ready_counts`."""
        counts = Counter(kind for _, (_, kind, _) in self._allowed_jobs(scope, kinds))
        for kind, count in self._database.read(_UNLIMITED_COUNTS, (scope, kind_bounds(kinds), self._now_us)):
            counts[kind.decode(errors="replace")] += count
        return {kind: count for kind, count in sorted(counts.items()) if count}

    def oldest(self, scope: bytes | None, kinds: Kinds) -> int | None:
        """Return the earliest ready time among the jobs that `counts` counts, or None."""
        ids = [_id_at(place) for place, _ in self._allowed_jobs(scope, kinds)]
        since_us: int | None = self._database.read(_OLDEST, (scope, kind_bounds(kinds), self._now_us, ids))[0][0]
        return since_us

    def page(
        self, scope: bytes | None, kinds: Kinds, group: str | None, after: tuple[bytes, bytes], size: int
    ) -> list[tuple[Any, ...]]:
        """Return the scope, state, place and `ROW_COLUMNS` of the ready jobs after a scope and place."""
        parameters = scope, kind_bounds(kinds), self._now_us, group and group.encode(), *after, size
        positions = self._database.read(_UNLIMITED_PAGE, parameters)
        for place, (job_scope, _, job_group) in self._allowed_jobs(scope, kinds):
            if group in (None, job_group) and (job_scope, place) > after:
                positions.append((job_scope, place))
        return self._database.read(_ROWS, ([_id_at(place) for _, place in sorted(positions)[:size]],))

    def _allowed_jobs(self, scope: bytes | None, kinds: Kinds) -> Iterable[tuple[bytes, Lane]]:
        """Return the places and lanes of the ready jobs that a limit applies to."""
        specs = [spec for spec in stored_limits(self._database) if spec.restricts_leases]
        if not specs:
            return ()
        requeued = {spec.name: self._by_key(spec, _HOLDERS) if spec.ordered else {} for spec in specs}
        holders = [_id_at(places[0]) for by_key in requeued.values() for places in by_key.values()]
        if levels := {level_of(spec) for spec in specs if spec.cost_count}:
            # A budget also keeps room for jobs that the filter does not match.
            jobs = self._candidates(None if Level.QUEUE in levels else scope, None, holders)
            by_id: dict[bytes, int] = dict(self._database.read(_COSTS, ([*map(_id_at, jobs)],)))
            costs = {place: by_id.get(_id_at(place), 1) for place in jobs}
        else:
            jobs, costs = self._candidates(scope, kinds, holders), {}
        lanes = dict.fromkeys(jobs.values())
        limits = [_LimitState(spec, lanes, requeued[spec.name]) for spec in specs]
        for limit in limits:
            self._load_usage(limit)
        return _replay_lease(limits, jobs, costs, scope, kinds)

    def _candidates(self, scope: bytes | None, kinds: Kinds, holders: list[bytes]) -> Candidates:
        """Return the due jobs that a lease could reach."""
        parameters = scope, kind_bounds(kinds), self._now_us
        rows = self._database.read(_LANE_HEADS, parameters)
        jobs: Candidates = {}
        for job_scope, stored_kind, heads in rows + self._database.read(_OTHER_CANDIDATES, (*parameters, holders)):
            kind = stored_kind.decode(errors="replace")
            for head in heads:
                jobs[head[:_PLACE_BYTES]] = job_scope, kind, head[_PLACE_BYTES:].decode(errors="replace") or None
        return {place: jobs[place] for place in sorted(jobs)}

    def _load_usage(self, limit: _LimitState) -> None:
        """Read the settings and the usage of a limit's keys."""
        spec, keys = limit.spec, [*limit.room]
        cooling = set()
        for stored, is_cooling, *numbers in self._key_settings(spec, keys):
            key = read_key(spec.by, stored)
            limit.overridden[key] = with_override(spec, read_override(spec.name, spec.by, stored, numbers))
            if is_cooling:
                cooling.add(key)
        running = self._by_key(spec, _SLOTS, self._now_us) if spec.running else {}
        starts = self._by_key(spec, _STARTS, self._now_us - spec.rate_us) if spec.rate_us else {}
        windows = {key: own.rate_us for key, own in limit.overridden.items() if own.rate_us != spec.rate_us}
        starts |= self._in_windows(spec, _OWN_STARTS, windows)
        for key in limit.room.keys() & {*limit.overridden, *running, *starts}:
            room = _room_of(limit.spec_of(key), running.get(key, 0), starts.get(key, 0))
            limit.room[key] = 0 if key in cooling else room
        if spec.cost_count:
            limit.spent = self._in_windows(spec, _SPENT, {key: limit.spec_of(key).cost_us for key in keys})

    def _key_settings(self, limit: LimitSpec, keys: list[LimitKey]) -> list[tuple[Any, ...]]:
        """Return the settings of at least these keys. Reads all those of the limit unless they outnumber the keys."""
        parameters = limit.name.encode(), self._now_us
        rows = self._database.read(_FIRST_SETTINGS, (*parameters, len(keys) + 1))
        if len(rows) <= len(keys):
            return rows
        return self._database.read(_SETTINGS_OF_KEYS, (*parameters, [*map(key_bytes, keys)]))

    def _in_windows(self, limit: LimitSpec, query: str, windows_us: dict[LimitKey, int | None]) -> dict[LimitKey, Any]:
        after_us = [self._now_us - (window_us or 0) for window_us in windows_us.values()]
        return self._by_key(limit, query, [*map(key_bytes, windows_us)], after_us) if windows_us else {}

    def _by_key(self, limit: LimitSpec, query: str, *parameters: object) -> dict[LimitKey, Any]:
        rows = self._database.read(query, (limit.name.encode(), *parameters))
        return {read_key(limit.by, key): value for key, value in rows}


def _id_at(place: bytes) -> bytes:
    return place[ID_AT - PLACE_AT :]


def _room_of(spec: LimitSpec, running: int, starts: int) -> float:
    """Return how many more jobs `running` and `rate` allow a key with this usage."""
    return min((spec.running or inf) - running, (spec.rate_count or inf) - starts)


def _replay_lease(
    limits: list[_LimitState], jobs: Candidates, costs: dict[bytes, int], scope: bytes | None, kinds: Kinds
) -> Iterator[tuple[bytes, Lane]]:
    """Yield the jobs that an unbounded lease in priority order would return, as `schedule_v1` would run it.

    `limits` must be sorted by name. `costs` maps each place to its job's cost, and may be empty without budgets.
    """
    call = Call.PRIORITY if scope is None else Call.SCOPED
    budgets: dict[Lane, list[Budget]] = {}

    def contender(place: bytes, lane: Lane) -> Contender:
        return Contender(place, lane[0], lane[1], costs[place])

    def awaits_holder(job: Contender) -> bool:
        return any(limit.holder(jobs[job.place]) not in (None, job.place) for limit in limits)

    def spend(place: bytes, lane: Lane) -> bool:
        job, is_holder = contender(place, lane), any(limit.holder(lane) for limit in limits)
        leased_holders = sum(limit.leased_holders for limit in limits)
        if is_admitted := all(budget.admits(job, call, is_holder, leased_holders) for budget in budgets[lane]):
            for budget in budgets[lane]:
                budget.take(job)
        return is_admitted

    budgeted = sorted((limit for limit in limits if limit.spec.cost_count), key=lambda limit: level_of(limit.spec))
    for limit in budgeted:
        sizes = {lane: limit.spec_of(key).cost_count or 0 for lane, key in limit.keys.items()}
        jobs = {place: lane for place, lane in jobs.items() if costs[place] <= sizes.get(lane, inf)}
    for limit in budgeted:
        waiting: dict[LimitKey, dict[Flow, list[Contender]]] = {key: {} for key in limit.room}
        for place, lane in jobs.items():
            if key := limit.keys.get(lane):
                waiting[key].setdefault(lane[:2], []).append(contender(place, lane))
        own = {key: Budget(limit.spec_of(key), limit.spent[key], waiting[key], awaits_holder) for key in waiting}
        for lane, key in limit.keys.items():
            budgets.setdefault(lane, []).append(own[key])
    for place, lane in jobs.items():
        for limit in limits:  # not all(), because a generator for each job is slow
            if not limit.allows(place, lane):
                break
        else:
            if (
                scope in (None, lane[0])
                and matches_kind(lane[1], kinds)
                and (lane not in budgets or spend(place, lane))
            ):
                for limit in limits:
                    limit.take(lane)
                yield place, lane
