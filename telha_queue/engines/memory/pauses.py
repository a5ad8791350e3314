"""What is paused, as the memory engine keeps it. Knows scopes and kinds; knows nothing of jobs."""

from __future__ import annotations

from telha_queue.engines.memory.own_rows import OwnRows
from telha_queue.reports import MAX_PAUSES, Pause
from telha_queue.scope import Scope


class Pauses(OwnRows):
    """What the rows of pauses are on disk; `engine.Engine` says what each verb means."""

    def __init__(self) -> None:
        super().__init__()
        self._pauses: dict[tuple[bytes | None, str | None], tuple[int, str]] = {}

    def pause(self, scope: bytes | None, kind: str | None, actor: str, now_us: int) -> bool:
        with self._locked():
            if len(self._pauses) >= MAX_PAUSES and (scope, kind) not in self._pauses:
                return False
            self._pauses.setdefault((scope, kind), (now_us, actor))
            return True

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        with self._locked():
            was_paused = self._pauses.pop((scope, kind), None) is not None
            if was_paused:
                self._grow_ticket()
            return was_paused

    def paused(self) -> list[Pause]:
        with self._locked():
            rows = sorted(self._pauses.items(), key=lambda row: (row[0][0] or b"", row[0][1] or ""))
            return [
                Pause(None if scope is None else self.scope_of(scope), kind, at, actor)
                for (scope, kind), (at, actor) in rows
            ]

    def scope_of(self, scope: bytes) -> Scope:
        """A scope with its name: whoever stores jobs knows it."""
        raise NotImplementedError

    # Called with the lock held.

    def _is_paused(self, scope: bytes, kind: str) -> bool:
        return bool(self._pauses) and any(
            paused in self._pauses for paused in ((scope, None), (None, kind), (scope, kind))
        )
