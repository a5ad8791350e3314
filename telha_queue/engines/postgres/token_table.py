"""Stores the server's access tokens in the database, so that they apply to every server on the queue."""

from __future__ import annotations

from collections.abc import Callable

from telha_queue.engines.postgres.database import Database

_REPLACE = """
    UPDATE {schema}.access_tokens SET document = $2, version = uuid_send(gen_random_uuid())
    WHERE document IS NOT DISTINCT FROM $1 OR document = $2 RETURNING true"""  # the second case is a resent statement


class TokenTable:
    """Implements `TokenStorage` of telha_queue/server/tokens.py."""

    is_networked = True
    noun = "token table"

    def __init__(self, database: Database) -> None:
        self._db = database
        self.location = database.name

    def exists(self) -> bool:
        return self.version() is not None

    def version(self) -> object:
        return self._db.read("SELECT version FROM {schema}.access_tokens", prepare=True)[0][0]

    def read(self) -> bytes | None:
        document: bytes | None = self._db.read("SELECT document FROM {schema}.access_tokens")[0][0]
        return document

    def update(self, edit: Callable[[bytes | None], bytes | None]) -> None:
        while True:
            before = self.read()
            after = edit(before)
            if after is None or self._db.write(_REPLACE, (before, after)):
                return

    def csrf_secret(self) -> bytes:
        secret: bytes = self._db.read("SELECT csrf_secret FROM {schema}.access_tokens")[0][0]
        return secret
