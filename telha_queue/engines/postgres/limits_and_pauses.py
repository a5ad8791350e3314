"""Storing what holds jobs back: limits, overrides, cooldowns, weights and pauses. `claim_v2` enforces them.

Changing a limit reopens the subqueues of its old and new kinds. It also reopens those under any budget that may have
reserved room for jobs of these kinds (`test_a_change_leaves_other_kinds_alone`). A change does not say which
limit it affects, so the limits are compared with their previous values in the table `applied_limit`. After an upgrade
and in a repair, there are no previous values, and every subqueue is reopened.
"""

from __future__ import annotations

from functools import partial

from telha_queue.engines.interface import KeyUsages, LimitBlocks, LimitKey, LimitSpec, OverrideSpec, Weights
from telha_queue.engines.postgres.base import EngineBase, placeholders
from telha_queue.engines.postgres.limit_rows import (
    BUDGET_COLUMNS,
    LIMIT_COLUMNS,
    OVERRIDE_NUMBERS,
    budget_values,
    key_bytes,
    limit_values,
    read_key,
    stored_limits,
)
from telha_queue.engines.postgres.limit_usage import job_blocks, key_usages
from telha_queue.engines.rules.limits import keeps_costs, keeps_starts
from telha_queue.limits import MAX_LIMITS
from telha_queue.reports import MAX_PAUSES, Pause

_INSERT_LIMIT = f"INSERT INTO {{schema}}.job_limit ({LIMIT_COLUMNS}) VALUES ({placeholders(1, 10)})"
_DELETE_LIMIT = "DELETE FROM {schema}.job_limit WHERE name = $1 RETURNING true"
_INSERT_BUDGET = f"INSERT INTO {{schema}}.limit_budget ({BUDGET_COLUMNS}) VALUES ({placeholders(1, 6)})"
_SET_KEY = f"SELECT {{schema}}.set_key_v1(({placeholders(1, 10)})::{{schema}}.key_setting, $11, $12)"
_BY_SHAPE = {(True, True): "group", (True, False): "scope", (False, True): "kind", (False, False): "all"}
"""What a limit counts by, for whether its keys have a scope and a text."""
_OVERRIDES = f"""
    SELECT per, key, {OVERRIDE_NUMBERS} FROM {{schema}}.key_setting
    WHERE name = $1 AND key >= $2 AND num_nonnulls({OVERRIDE_NUMBERS}) > 0 ORDER BY key LIMIT $3"""
_SET_WEIGHT = "INSERT INTO {schema}.weight VALUES ($1, $2) ON CONFLICT (scope) DO UPDATE SET weight = $2"

# In the `pause` table, an empty scope or kind matches any.
_HAS_ROOM = "SELECT count(*) < $3 FROM {schema}.pause WHERE (scope, kind) <> ($1, $2)"
_PAUSE = "INSERT INTO {schema}.pause VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING"
_WITH_ENDS = "{schema}.pause LEFT JOIN {schema}.pause_end USING (scope, kind, at)"
_SET_ACTOR = "UPDATE {schema}.pause SET actor = $3 WHERE scope = $1 AND kind = $2"
_DELETE_END = "DELETE FROM {schema}.pause_end WHERE scope = $1 AND kind = $2"
_SET_END = """
    INSERT INTO {schema}.pause_end SELECT scope, kind, at, $3 FROM {schema}.pause WHERE scope = $1 AND kind = $2"""
_RESUME = f"""
    WITH ended AS ({_DELETE_END} AND at = $3) DELETE FROM {{schema}}.pause WHERE scope = $1 AND kind = $2 AND at = $3"""


class LimitsAndPauses(EngineBase):
    """The limit, weight and pause operations of `Engine`."""

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        def store() -> bool:
            self._lock_limits()
            others = {limit.name: limit for limit in self.limits()}
            old = others.pop(spec.name, None)
            if len(others) >= MAX_LIMITS:
                return False
            if old != spec:
                self.database.write(_DELETE_LIMIT, (spec.name.encode(),))
                self.database.write(_INSERT_LIMIT, limit_values(spec))
                if old is not None and old.cost_count is not None:
                    self.database.write("DELETE FROM {schema}.limit_budget WHERE name = $1", (spec.name.encode(),))
                if spec.cost_count is not None:
                    self.database.write(_INSERT_BUDGET, budget_values(spec))
                self._apply_change(spec.name, drops_starts=old is None or not keeps_starts(old, spec))
                if old is not None and old.cost_count is not None and not keeps_costs(old, spec):
                    self.database.write("SELECT true FROM {schema}.drop_spends_v1($1)", (spec.name.encode(),))
            self.database.notify(ready=True)
            return True

        return self.database.transaction(store)

    def remove_limit(self, name: str, now_us: int) -> bool:
        existed = False  # stays true if the transaction runs again after a commit whose reply was lost

        def remove() -> None:
            nonlocal existed
            self._lock_limits()
            if self.database.write(_DELETE_LIMIT, (name.encode(),)):
                existed = True
                self._apply_change(name, drops_starts=True)

        self.database.transaction(remove)
        self.database.notify(ready=existed)
        return existed

    def limits(self) -> list[LimitSpec]:
        return stored_limits(self.database)

    def limit_usage(self, name: str, max_keys: int, now_us: int) -> KeyUsages:
        return self.database.transaction(lambda: key_usages(self.database, name, max_keys, now_us), snapshot=True)

    def blocking_limits(self, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
        return self._read_usage(partial(job_blocks, self.database, scope, job_id, now_us), now_us)

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        results = self._set_key(spec, None, is_cooldown=False)
        return results[-1] is not None if any(spec[3:]) else any(results)

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> list[OverrideSpec]:
        rows = self.database.read(
            _OVERRIDES, (name.encode(), b"" if after is None else key_bytes(after) + b"\0", limit)
        )
        return [OverrideSpec(name, *read_key(by, key), *numbers) for by, key, *numbers in rows]

    def cool_down(
        self, name: str, scope: bytes | None, key: str | None, until_us: int, only_extends: bool, now_us: int
    ) -> bool:
        end_us = until_us if until_us > now_us else None
        results = self._set_key(OverrideSpec(name, scope, key), end_us, is_cooldown=True, only_extends=only_extends)
        return results[-1] is not None

    def set_weight(self, scope: bytes, weight: int) -> None:
        if weight == 1:
            self.database.write("DELETE FROM {schema}.weight WHERE scope = $1", (scope,))
            self.database.await_standby()  # the row may have been deleted just now
        else:
            self.database.write(_SET_WEIGHT, (scope, weight))

    def weights(self) -> Weights:
        return self.database.read("SELECT scope, weight FROM {schema}.weight ORDER BY scope")

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        key = _pause_key(scope, kind)

        def store() -> bool:
            self.database.write("LOCK TABLE {schema}.pause IN SHARE ROW EXCLUSIVE MODE")  # leases only read, and go on
            self._end_pauses(now_us)
            if not self.database.read(_HAS_ROOM, (*key, MAX_PAUSES))[0][0]:
                return False
            ends = self.database.read(f"SELECT until FROM {_WITH_ENDS} WHERE scope = $1 AND kind = $2", key)
            if not ends:
                self.database.write(_PAUSE, (*key, now_us, actor.encode()))
            elif ends[0][0] is not None and (until_us is None or until_us > ends[0][0]):
                self.database.write(_SET_ACTOR, (*key, actor.encode()))
            else:
                self.database.await_standby()  # the row may have been written just now
                return True
            self.database.write(_DELETE_END, key)
            if until_us is not None:
                self.database.write(_SET_END, (*key, until_us))
            self.database.notify(ready=True)  # waiters must learn of its end, and a budget keeps no room for its jobs
            return True

        return self.database.transaction(store)

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        # Reading first makes the delete safe to resend: it neither changes the result nor removes a later pause.
        key = _pause_key(scope, kind)
        self._end_pauses(now_us)
        rows = self.database.read("SELECT at FROM {schema}.pause WHERE scope = $1 AND kind = $2", key)
        if rows:
            self.database.write(_RESUME, (*key, *rows[0]))
            self.database.notify(ready=True, finished=False)
        else:
            self.database.await_standby()  # the pause may have been removed just now
        return bool(rows)

    def paused(self, now_us: int) -> list[Pause]:
        query = f"SELECT scope, kind, at, actor, until FROM {_WITH_ENDS} WHERE (until <= $1) IS NOT TRUE"
        return [
            Pause(self.scope_of(scope) if scope else None, _text(kind) or None, at, _text(actor), until)
            for scope, kind, at, actor, until in self.database.read(f"{query} ORDER BY scope, kind", (now_us,))
        ]

    def _set_key(
        self, spec: OverrideSpec, until_us: int | None, *, is_cooldown: bool, only_extends: bool = False
    ) -> list[bool | None]:
        """Call `set_key_v1`. Returns each attempt's result, because one whose reply was lost may have committed."""
        by = _BY_SHAPE[spec.scope is not None, spec.key is not None]
        row = spec.name.encode(), key_bytes((spec.scope, spec.key)), by, *spec[3:], until_us
        results: list[bool | None] = []

        def store() -> None:
            results.append(self.database.write(_SET_KEY, (*row, is_cooldown, only_extends), prepare=True)[0][0])
            self.database.notify(ready=True)

        self.database.transaction(store)
        return results

    def _lock_limits(self) -> None:
        self.database.write("SELECT true FROM {schema}.meta FOR UPDATE")

    def _apply_change(self, name: str, *, drops_starts: bool) -> None:
        self.database.write("SELECT true FROM {schema}.apply_limits_v1()")
        if drops_starts:  # no lease can add one now, because this transaction has the scheduler lock
            self.database.write("DELETE FROM {schema}.limit_start WHERE name = $1", (name.encode(),))


def _pause_key(scope: bytes | None, kind: str | None) -> tuple[bytes, bytes]:
    return scope or b"", (kind or "").encode()


def _text(stored: bytes) -> str:
    return stored.decode(errors="replace")
