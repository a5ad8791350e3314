"""Storing limits, overrides, cooldowns and weights. The SQL function `schedule_v1` enforces them."""

from __future__ import annotations

from telha_queue.engines.interface import LimitKey, LimitSpec, OverrideSpec, Weights
from telha_queue.engines.postgres.base import EngineBase, placeholders
from telha_queue.engines.postgres.limit_rows import (
    BUDGET_COLUMNS,
    BUDGET_JOIN,
    LIMIT_COLUMNS,
    OVERRIDE_NUMBERS,
    budget_values,
    key_bytes,
    limit_values,
    read_key,
    read_limit,
)
from telha_queue.engines.rules.limits import keeps_costs, keeps_starts
from telha_queue.limits import MAX_LIMITS

_INSERT = f"INSERT INTO {{schema}}.job_limit ({LIMIT_COLUMNS}) VALUES ({placeholders(1, 10)})"
_DELETE = "DELETE FROM {schema}.job_limit WHERE name = $1 RETURNING true"
_INSERT_BUDGET = f"INSERT INTO {{schema}}.limit_budget ({BUDGET_COLUMNS}) VALUES ({placeholders(1, 6)})"
_SET_KEY = f"SELECT {{schema}}.set_key_v1(({placeholders(1, 10)})::{{schema}}.key_setting, $11, $12)"
_BY_SHAPE = {(True, True): "group", (True, False): "scope", (False, True): "kind", (False, False): "all"}
"""What a limit counts by, for whether its keys have a scope and a text."""
_OVERRIDES = f"""
    SELECT per, key, {OVERRIDE_NUMBERS} FROM {{schema}}.key_setting
    WHERE name = $1 AND key >= $2 AND num_nonnulls({OVERRIDE_NUMBERS}) > 0 ORDER BY key LIMIT $3"""
_SET_WEIGHT = "INSERT INTO {schema}.weight VALUES ($1, $2) ON CONFLICT (scope) DO UPDATE SET weight = $2"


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
            if self.database.write(_DELETE, (name.encode(),)):
                existed = True
                self._apply_change(name, drops_starts=True)

        self.database.transaction(remove)
        self.database.notify(ready=existed)
        return existed

    def limits(self) -> list[LimitSpec]:
        if self._is_migrated():
            query = f"SELECT {LIMIT_COLUMNS}, cost_count, cost_us FROM {{schema}}.job_limit {BUDGET_JOIN} ORDER BY name"
        else:
            query = f"SELECT {LIMIT_COLUMNS} FROM {{schema}}.job_limit ORDER BY name"
        return [read_limit(values) for values in self.database.read(query)]

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        results = self._set_key(spec, None, is_cooldown=False)
        return results[-1] is not None if any(spec[3:]) else any(results)

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> list[OverrideSpec]:
        if not self._is_migrated():
            return []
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
