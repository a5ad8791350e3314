"""Counts and lists the jobs that could be leased now, in a snapshot and without locks.

SQL handles the jobs that no limit applies to. For the others, this module replays a lease over the first jobs of each
lane, so it does not read the backlog of a saturated key.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

from telha_queue.engines.interface import Kinds, LimitSpec
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.engines.postgres.limit_rows import read_key
from telha_queue.engines.postgres.limits import Limits
from telha_queue.engines.postgres.rows import ID_AT, PLACE_AT, ROW_COLUMNS
from telha_queue.engines.rules.limits import LimitKey, limit_key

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
    SELECT scope, kind, most, ARRAY(
        (SELECT place FROM {schema}.marked_jobs_v1(scope, kind, false, $3) WHERE NOT grouped LIMIT most)
        UNION ALL
        SELECT place || job_group FROM {schema}.marked_jobs_v1(scope, kind, true, $3) WHERE grouped AND are_short
        UNION ALL
        SELECT place || job_group FROM (
            SELECT job_group, (min(ARRAY[place]))[1] AS first FROM unnest(groups, places) known (job_group, place)
            WHERE grouped AND NOT are_short AND job_group <> '' GROUP BY job_group
        ) lanes, LATERAL (
            SELECT place FROM {schema}.lane_jobs_v1(scope, kind, job_group, first, $3) WHERE is_due LIMIT most
        ) head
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
        SELECT grouped, min(least(running, rate_count)) AS most
        FROM {schema}.job_limit l, (VALUES (false), (true)) g (grouped)
        WHERE {schema}.limit_matches_v1(l, kinds.scope, kind, grouped) GROUP BY grouped
    ) limited WHERE most IS NOT NULL AND NOT {schema}.is_paused_v1(scope, kind)"""
"""Selects at least the first `most` jobs of each lane, in order within the lane, each as its place and group.

Seeking to a lane costs as much as reading about five jobs, so a kind whose lanes are shorter is read whole. The
redundant condition on `lane_update` selects its index, which skips the dead rows of a bulk action.
"""
_OTHER_CANDIDATES = """
    SELECT place, scope, kind, job_group FROM {schema}.unmarked_jobs_v1($1, $2, $3) WHERE is_limited
    UNION ALL
    SELECT place, scope, kind, job_group FROM {schema}.job WHERE id = ANY ($4::bytea[]) AND CASE WHEN ready THEN
        scope = coalesce($1, scope) AND width_bucket(kind, $2) % 2 = 1 AND NOT {schema}.is_paused_v1(scope, kind)
        AND {schema}.is_due_v1(not_before, expires_at, moved_at, $3)
    END"""
"""$4 has the ids of the jobs that hold back ordered keys, which may be anywhere in their lanes."""
_USED_KEYS = """
    SELECT key, room, holder FROM {schema}.job_limit l, LATERAL (
        SELECT key, least(running - sum(leased), rate_count - sum(started)) AS room, (min(place))[1] AS holder FROM (
            SELECT {schema}.limit_key_v1(per, scope, kind, job_group), 1, 0, NULL::bytea[]
            FROM {schema}.taken_slots_v1($2)
            WHERE running IS NOT NULL AND {schema}.limit_matches_v1(l, scope, kind, grouped)
            UNION ALL SELECT key, 0, 1, NULL FROM {schema}.limit_start WHERE name = $1 AND at > $2 - rate_us
            UNION ALL SELECT {schema}.limit_key_v1(per, scope, kind, job_group), 0, 0, ARRAY[place] FROM {schema}.job
            WHERE requeued AND ordered AND {schema}.limit_matches_v1(l, scope, kind, grouped)
        ) uses (key, leased, started, place) GROUP BY key
    ) used WHERE name = $1"""
_ROWS = f"SELECT scope, state, place, {ROW_COLUMNS} FROM {{schema}}.job WHERE id = ANY ($1::bytea[]) ORDER BY 1, 3"


class _Job(NamedTuple):
    place: bytes
    scope: bytes
    kind: str
    group: str | None


class _Capacity:
    """How many more jobs each key of a limit may start."""

    def __init__(self, limit: LimitSpec, used_keys: list[tuple[Any, ...]]) -> None:
        self.limit = limit
        self.holders = {read_key(limit.by, key): place for key, _, place in used_keys if place is not None}
        self._room: dict[LimitKey, int] = {read_key(limit.by, key): room for key, room, _ in used_keys}
        self._most = min(filter(None, (limit.running, limit.rate_count)))

    def allows(self, key: LimitKey, place: bytes) -> bool:
        return self._room.get(key, self._most) > 0 and self.holders.get(key) in (None, place)

    def take(self, key: LimitKey) -> None:
        self._room[key] = self._room.get(key, self._most) - 1


class ReadyJobs(Limits):
    """Implements `Engine.ready_counts` and the ready filter of `Engine.list`."""

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        def read() -> dict[str, int]:
            counts = Counter(job.kind for job in self._allowed_jobs(scope, kinds, now_us))
            for kind, count in self.database.read(_UNLIMITED_COUNTS, (scope, kind_bounds(kinds), now_us)):
                counts[kind.decode(errors="replace")] += count
            return {kind: count for kind, count in sorted(counts.items()) if count}

        return self._read_usage(read)

    def _ready_page(
        self, scope: bytes | None, kinds: Kinds, group: str | None, now_us: int, after: tuple[bytes, bytes], size: int
    ) -> list[tuple[Any, ...]]:
        """Return the scope, state, place and `ROW_COLUMNS` of the ready jobs after a scope and place."""
        parameters = scope, kind_bounds(kinds), now_us, group and group.encode(), *after, size

        def read() -> list[tuple[Any, ...]]:
            positions = self.database.read(_UNLIMITED_PAGE, parameters)
            for job in self._allowed_jobs(scope, kinds, now_us):
                if group in (None, job.group) and (job.scope, job.place) > after:
                    positions.append((job.scope, job.place))
            return self.database.read(_ROWS, ([_id_at(place) for _, place in sorted(positions)[:size]],))

        return self._read_usage(read)

    def _allowed_jobs(self, scope: bytes | None, kinds: Kinds, now_us: int) -> Iterator[_Job]:
        """Yield the ready jobs that a limit applies to."""
        capacities = [
            _Capacity(limit, self.database.read(_USED_KEYS, (limit.name.encode(), now_us)))
            for limit in self.limits()
            if limit.running or limit.rate_count
        ]
        if not capacities:
            return
        parameters = scope, kind_bounds(kinds), now_us
        candidates = {}
        for job_scope, kind, most, heads in self.database.read(_LANE_HEADS, parameters):
            taken: dict[bytes, int] = {}
            for head in heads:
                place, group = head[:_PLACE_BYTES], head[_PLACE_BYTES:]
                if (count := taken.get(group, 0)) < most:
                    taken[group], candidates[place] = count + 1, (place, job_scope, kind, group)
        holders = [_id_at(place) for each in capacities for place in each.holders.values() if place not in candidates]
        candidates.update((row[0], row) for row in self.database.read(_OTHER_CANDIDATES, (*parameters, holders)))
        for place, job_scope, kind, group in sorted(candidates.values()):
            job = _Job(place, job_scope, kind.decode(errors="replace"), group.decode(errors="replace") or None)
            keys = [(each, key) for each in capacities if (key := limit_key(each.limit, *job[1:])) is not None]
            if all(capacity.allows(key, place) for capacity, key in keys):
                for capacity, key in keys:
                    capacity.take(key)
                yield job


def _id_at(place: bytes) -> bytes:
    return place[ID_AT - PLACE_AT :]
