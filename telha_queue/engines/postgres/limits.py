"""Storing limits and weights, and reporting their usage. The SQL function `schedule_v1` enforces them."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from telha_queue.engines.interface import KeyUsages, LimitBlocks, LimitSpec, Weights
from telha_queue.engines.postgres.base import EngineBase, placeholders
from telha_queue.engines.postgres.limit_rows import LIMIT_COLUMNS, limit_values, read_key, read_limit
from telha_queue.engines.rules.limits import keeps_starts
from telha_queue.limits import MAX_LIMITS

T = TypeVar("T")

_INSERT = f"INSERT INTO {{schema}}.job_limit ({LIMIT_COLUMNS}) VALUES ({placeholders(1, 10)})"
_DELETE = "DELETE FROM {schema}.job_limit WHERE name = $1 RETURNING true"
_USAGE = """
    SELECT per, key, sum(leased)::bigint, sum(started)::bigint FROM {schema}.job_limit l, LATERAL (
        SELECT {schema}.limit_key_v1(per, scope, kind, job_group), 1, 0 FROM {schema}.taken_slots_v1($3)
        WHERE {schema}.limit_matches_v1(l, scope, kind, grouped)
        UNION ALL SELECT key, 0, 1 FROM {schema}.limit_start WHERE name = $1 AND at > $3 - rate_us
    ) used (key, leased, started)
    WHERE name = $1 GROUP BY per, key ORDER BY 3 DESC, 4 DESC, key LIMIT $2"""
_BLOCKS = """
    SELECT name, u.running >= l.running, full_until, nullif(substr(holder, 10), id)
    FROM {schema}.job j JOIN {schema}.job_limit l ON {schema}.limit_matches_v1(l, j.scope, kind, grouped),
        {schema}.key_usage_v1(l, {schema}.limit_key_v1(per, j.scope, kind, job_group), $3) u
    WHERE id = $2 AND (j.scope = $1 AND state = 0) IS TRUE ORDER BY name"""
_SET_WEIGHT = "INSERT INTO {schema}.weight VALUES ($1, $2) ON CONFLICT (scope) DO UPDATE SET weight = $2"
_INDEXED_PLANS = """
    SELECT set_config(name, 'off', true)
    FROM unnest('{enable_seqscan,enable_bitmapscan,enable_sort,enable_incremental_sort,jit}'::text[]) name"""


class Limits(EngineBase):
    """The limit and weight operations of `Engine`."""

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        def store() -> bool:
            self._lock_limits()
            others = {limit.name: limit for limit in self.limits()}
            old = others.pop(spec.name, None)
            if len(others) >= MAX_LIMITS:
                return False
            if old != spec:
                self.database.write(_DELETE, (spec.name.encode(),))
                self.database.write(_INSERT, limit_values(spec))
                self._apply_change(spec.name, drops_starts=old is None or not keeps_starts(old, spec))
            self.database.notify(ready=True)
            return True

        return self.database.transaction(store)

    def remove_limit(self, name: str, now_us: int) -> bool:
        existed = False  # stays true if the transaction runs again after a commit whose reply was lost

        def remove() -> None:
            nonlocal existed
            self._lock_limits()
            if self.database.write(_DELETE, (name.encode(),)):
                existed = True
                self._apply_change(name, drops_starts=True)

        self.database.transaction(remove)
        self.database.notify(ready=existed)
        return existed

    def limits(self) -> list[LimitSpec]:
        rows = self.database.read(f"SELECT {LIMIT_COLUMNS} FROM {{schema}}.job_limit ORDER BY name")
        return [read_limit(values) for values in rows]

    def limit_usage(self, name: str, max_keys: int, now_us: int) -> KeyUsages:
        rows = self.database.read(_USAGE, (name.encode(), max_keys, now_us))
        return [(*read_key(by, key), running, starts) for by, key, running, starts in rows]

    def blocking_limits(self, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
        blocks: LimitBlocks = []
        rows = self._read_usage(lambda: self.database.read(_BLOCKS, (scope, job_id, now_us)))
        for stored_name, is_full, until_us, holder in rows:
            name = stored_name.decode(errors="replace")
            if is_full:
                blocks.append((name, "running", None, None))
            if until_us is not None:
                blocks.append((name, "rate", until_us, None))
            if holder is not None:
                blocks.append((name, "ordered", None, holder))
        return blocks

    def set_weight(self, scope: bytes, weight: int) -> None:
        if weight == 1:
            self.database.write("DELETE FROM {schema}.weight WHERE scope = $1", (scope,))
            self.database.await_standby()  # the row may have been deleted just now
        else:
            self.database.write(_SET_WEIGHT, (scope, weight))

    def weights(self) -> Weights:
        return self.database.read("SELECT scope, weight FROM {schema}.weight ORDER BY scope")

    def _lock_limits(self) -> None:
        self.database.write("SELECT true FROM {schema}.meta FOR UPDATE")

    def _apply_change(self, name: str, *, drops_starts: bool) -> None:
        self.database.write("SELECT true FROM {schema}.apply_limits_v1()")
        if drops_starts:  # no lease can add one now, because this transaction has the scheduler lock
            self.database.write("DELETE FROM {schema}.limit_start WHERE name = $1", (name.encode(),))

    def _read_usage(self, read: Callable[[], T]) -> T:
        """Run `read` in a snapshot with the planner settings of a lease, which shares the plans of `key_usage_v1`."""

        def work() -> T:
            self.database.read(_INDEXED_PLANS)
            return read()

        return self.database.transaction(work, snapshot=True)
