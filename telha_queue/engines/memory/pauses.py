"""The pauses of the memory engine."""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.reports import MAX_PAUSES

Target = tuple[bytes | None, str | None]
"""(scope, kind), with None for any."""


class StoredPause(NamedTuple):
    """The fields of `Pause` after its target."""

    at: int
    actor: str
    until: int | None


class Pauses:
    """A pause that has ended counts as absent. All methods require the monitor's lock."""

    def __init__(self) -> None:
        self._rows: dict[Target, StoredPause] = {}

    def add(self, target: Target, pause: StoredPause) -> bool:
        """See `Engine.pause`."""
        if len(self._rows) >= MAX_PAUSES or not _lasts(self._rows.get(target, pause), pause.at):
            self._rows = self.at(pause.at)
        old = self._rows.get(target)
        if old is None:
            if len(self._rows) >= MAX_PAUSES:
                return False
            self._rows[target] = pause
        elif old.until is not None and (pause.until is None or pause.until > old.until):
            self._rows[target] = pause._replace(at=old.at)
        return True

    def remove(self, target: Target, now_us: int) -> bool:
        return _lasts(self._rows.pop(target, None), now_us)

    def at(self, now_us: int) -> dict[Target, StoredPause]:
        return {target: pause for target, pause in self._rows.items() if _lasts(pause, now_us)}

    def applies(self, scope: bytes, kind: str, now_us: int) -> bool:
        return bool(self._rows) and any(
            _lasts(self._rows.get(target), now_us) for target in ((scope, None), (None, kind), (scope, kind))
        )


def _lasts(pause: StoredPause | None, now_us: int) -> bool:
    return pause is not None and (pause.until is None or pause.until > now_us)
