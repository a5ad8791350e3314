"""Pausing and resuming. In the `pause` table, an empty scope or kind matches any."""

from __future__ import annotations

from telha_queue.engines.postgres.base import EngineBase
from telha_queue.reports import MAX_PAUSES, Pause

_HAS_ROOM = "SELECT count(*) < $3 FROM {schema}.pause WHERE (scope, kind) <> ($1, $2)"
_PAUSE = "INSERT INTO {schema}.pause VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING"
_WITH_ENDS = "{schema}.pause LEFT JOIN {schema}.pause_end USING (scope, kind, at)"
_WITHOUT_ENDS = "{schema}.pause, (SELECT NULL::bigint AS until) never"
_SET_ACTOR = "UPDATE {schema}.pause SET actor = $3 WHERE scope = $1 AND kind = $2"
_DELETE_END = "DELETE FROM {schema}.pause_end WHERE scope = $1 AND kind = $2"
_SET_END = """
    INSERT INTO {schema}.pause_end SELECT scope, kind, at, $3 FROM {schema}.pause WHERE scope = $1 AND kind = $2"""
_RESUME = "DELETE FROM {schema}.pause WHERE scope = $1 AND kind = $2 AND at = $3"
_RESUME_TIMED = f"WITH ended AS ({_DELETE_END} AND at = $3) {_RESUME}"


class Pauses(EngineBase):
    """The pause operations of `Engine`."""

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        key, pauses = _key(scope, kind), self._pause_rows()

        def store() -> bool:
            self.database.write("LOCK TABLE {schema}.pause IN SHARE ROW EXCLUSIVE MODE")  # leases only read, and go on
            self._end_pauses(now_us)
            if not self.database.read(_HAS_ROOM, (*key, MAX_PAUSES))[0][0]:
                return False
            ends = self.database.read(f"SELECT until FROM {pauses} WHERE scope = $1 AND kind = $2", key)
            if not ends:
                self.database.write(_PAUSE, (*key, now_us, actor.encode()))
            elif ends[0][0] is not None and (until_us is None or until_us > ends[0][0]):
                self.database.write(_SET_ACTOR, (*key, actor.encode()))
            else:
                self.database.await_standby()  # the row may have been written just now
                return True
            if pauses is _WITH_ENDS:
                self.database.write(_DELETE_END, key)
            if until_us is not None:
                self.database.write(_SET_END, (*key, until_us))
            self.database.notify(ready=True)  # waiters must learn of its end, and a budget keeps no room for its jobs
            return True

        return self.database.transaction(store)

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        # Reading first makes the delete safe to resend: it neither changes the result nor removes a later pause.
        key = _key(scope, kind)
        self._end_pauses(now_us)
        rows = self.database.read("SELECT at FROM {schema}.pause WHERE scope = $1 AND kind = $2", key)
        if rows:
            self.database.write(_RESUME_TIMED if self._is_migrated() else _RESUME, (*key, *rows[0]))
            self.database.notify(ready=True, finished=False)
        else:
            self.database.await_standby()  # the pause may have been removed just now
        return bool(rows)

    def paused(self, now_us: int) -> list[Pause]:
        query = f"SELECT scope, kind, at, actor, until FROM {self._pause_rows()} WHERE (until <= $1) IS NOT TRUE"
        return [
            Pause(self.scope_of(scope) if scope else None, _text(kind) or None, at, _text(actor), until)
            for scope, kind, at, actor, until in self.database.read(f"{query} ORDER BY scope, kind", (now_us,))
        ]

    def _pause_rows(self) -> str:
        return _WITH_ENDS if self._is_migrated() else _WITHOUT_ENDS


def _key(scope: bytes | None, kind: str | None) -> tuple[bytes, bytes]:
    return scope or b"", (kind or "").encode()


def _text(stored: bytes) -> str:
    return stored.decode(errors="replace")
