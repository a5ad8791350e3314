"""Pausing and resuming. In the `pause` table, an empty scope or kind matches any."""

from __future__ import annotations

from telha_queue.engines.postgres.base import EngineBase
from telha_queue.reports import MAX_PAUSES, Pause

_HAS_ROOM = "SELECT count(*) < $3 FROM {schema}.pause WHERE (scope, kind) <> ($1, $2)"
_PAUSE = "INSERT INTO {schema}.pause VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING"


class Pauses(EngineBase):
    """The pause operations of `Engine`."""

    def pause(self, scope: bytes | None, kind: str | None, actor: str, now_us: int) -> bool:
        key = _key(scope, kind)

        def insert() -> bool:
            self.database.write("LOCK TABLE {schema}.pause IN SHARE ROW EXCLUSIVE MODE")  # leases only read, and go on
            has_room: bool = self.database.read(_HAS_ROOM, (*key, MAX_PAUSES))[0][0]
            if has_room:
                self.database.write(_PAUSE, (*key, now_us, actor.encode()))
                self.database.await_standby()  # the row may exist already
            return has_room

        return self.database.transaction(insert)

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        # Reading first makes the delete safe to resend: it neither changes the result nor removes a later pause.
        key = _key(scope, kind)
        rows = self.database.read("SELECT at FROM {schema}.pause WHERE scope = $1 AND kind = $2", key)
        if rows:
            self.database.write(
                "DELETE FROM {schema}.pause WHERE scope = $1 AND kind = $2 AND at = $3", (*key, *rows[0])
            )
            self.database.notify(ready=True, finished=False)
        else:
            self.database.await_standby()  # the pause may have been removed just now
        return bool(rows)

    def paused(self) -> list[Pause]:
        rows = self.database.read("SELECT scope, kind, at, actor FROM {schema}.pause ORDER BY scope, kind")
        return [
            Pause(self.scope_of(scope) if scope else None, _text(kind) or None, at, _text(actor))
            for scope, kind, at, actor in rows
        ]


def _key(scope: bytes | None, kind: str | None) -> tuple[bytes, bytes]:
    return scope or b"", (kind or "").encode()


def _text(stored: bytes) -> str:
    return stored.decode(errors="replace")
