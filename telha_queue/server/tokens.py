"""Access tokens. A document maps each token's hash to a principal; the secrets themselves are never stored.

The document is reloaded whenever it changes, so creating or revoking a token takes effect on the next call.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import logging
import os
import secrets
import threading
import time
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue._internal import arguments as check
from telha_queue.errors import ConfigError, InvalidArgument, JobError, StorageError, Unauthenticated
from telha_queue.render.parse import scope_of
from telha_queue.render.scopes import label
from telha_queue.scope import Scope
from telha_queue.server.access import NAME_SEPARATOR, Permission, Principal
from telha_queue.server.token_storage import FILE_NAME as FILE_NAME
from telha_queue.server.token_storage import storage_of

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_log = logging.getLogger(__name__)
MAX_TOKENS = 1000
MAX_SCOPES = 64
"""Per token. Limited because a lookup by job id searches each of the token's scopes."""
MAX_NAME_BYTES = 64
_PREFIX = "telha"
_SECRET_BYTES = 24
_VERSION = 1


class Token(NamedTuple):
    """A token's stored metadata."""

    token_id: str
    name: str
    sha256: str
    """Hash of the full token. A 192-bit random secret cannot be guessed, so a slow hash is unnecessary."""
    scopes: tuple[str, ...] | None
    """Scopes in command-line notation, or None for all scopes."""
    permissions: tuple[str, ...]
    created_at: int
    """µs since the epoch."""
    expires_at: int | None = None

    @property
    def principal(self) -> Principal:
        """The principal that the token authenticates."""
        scopes = None if self.scopes is None else frozenset(map(scope_of, self.scopes))
        return Principal(self.name, scopes, frozenset(map(Permission, self.permissions)))


class Tokens:
    """The tokens of a queue directory, or of a queue on PostgreSQL. Safe for use by several threads and processes."""

    def __init__(self, directory: str | os.PathLike[str] | Queue) -> None:
        self.storage = storage_of(directory)
        self._lock = threading.Lock()
        self._version: object = None
        self._by_id: dict[str, tuple[Token, Principal]] = {}

    @property
    def is_enabled(self) -> bool:
        """Whether a token was ever created. Revoking the last one does not restore anonymous access."""
        return self.storage.exists()

    def principal(self, text: str) -> Principal:
        """Authenticate a token. Raises Unauthenticated, with the same message for every cause."""
        self._refresh()
        digest = hashlib.sha256(text.encode(errors="replace")).hexdigest()
        token_id = text.split("_", 2)[1] if text.count("_") > 1 else ""
        token, principal = self._by_id.get(token_id, (None, None))
        matches = hmac.compare_digest(digest, token.sha256 if token else digest[::-1])
        if token is None or principal is None or not matches or _is_expired(token):
            raise Unauthenticated("the token is invalid, expired or revoked")
        return principal

    def read_all(self) -> list[Token]:
        """Return all tokens, oldest first."""
        return self._parse(self.storage.read())

    def create(
        self,
        name: str,
        scopes: Iterable[Scope] | None,
        permissions: Iterable[Permission],
        *,
        expires_secs: float | None = None,
    ) -> str:
        """Create a token and return its secret, which cannot be retrieved later.

        `name` must be unique and appears in event trails. `scopes=None` grants all scopes, including the system scope.
        Raises InvalidArgument.
        """
        if NAME_SEPARATOR in check.name("token name", name, MAX_NAME_BYTES):
            raise InvalidArgument(
                f"token name {name!r} must not contain {NAME_SEPARATOR!r}, the separator in worker ids"
            )
        scope_labels = None if scopes is None else tuple(sorted({_tenant_label(scope) for scope in scopes}))
        if scope_labels is not None and not 0 < len(scope_labels) <= MAX_SCOPES:
            raise InvalidArgument(f"a token must have 1 to {MAX_SCOPES} scopes, or all scopes, not {len(scope_labels)}")
        permission_names = tuple(sorted({Permission(permission).value for permission in permissions}))
        if not permission_names:
            raise InvalidArgument("a token must have at least one permission")
        if scope_labels is not None and Permission.ADMIN in permission_names:
            raise InvalidArgument("the admin permission covers the whole queue and requires a token for all scopes")
        now_us = time.time_ns() // 1000
        expires_at = None if expires_secs is None else now_us + check.duration_us("expires_secs", expires_secs)
        token_id = secrets.token_hex(4)
        text = f"{_PREFIX}_{token_id}_{secrets.token_urlsafe(_SECRET_BYTES)}"
        digest = hashlib.sha256(text.encode()).hexdigest()
        record = Token(token_id, name, digest, scope_labels, permission_names, now_us, expires_at)

        def add(tokens: list[Token]) -> list[Token]:
            if record in tokens:  # an earlier attempt was stored, but its reply was lost
                return tokens
            if any(name == token.name or token_id == token.token_id for token in tokens):
                raise InvalidArgument(f"a token named {name!r} already exists; revoke it or choose another name")
            if len(tokens) >= MAX_TOKENS:
                raise InvalidArgument(f"the limit of {MAX_TOKENS} tokens is reached: revoke some first")
            return [*tokens, record]

        self._edit(add)
        return text

    def revoke(self, name: str) -> bool:
        """Revoke a token by name. Returns whether it existed."""
        return self._edit(lambda tokens: [token for token in tokens if token.name != name])

    def _refresh(self) -> None:
        """Reload the document if it has changed."""
        version = self.storage.version()
        if version == self._version:
            return
        with self._lock:
            try:
                self._by_id = {token.token_id: (token, token.principal) for token in self.read_all()}
            except JobError as error:
                _log.error("cannot load the %s, so all tokens are rejected: %s", self.storage.noun, error)
                raise StorageError(f"the server's {self.storage.noun} cannot be read; see the server log") from error
            self._version = version

    def _parse(self, document: bytes | None) -> list[Token]:
        try:
            return [] if document is None else [_token_of(entry) for entry in _entries(json.loads(document.decode()))]
        except (ValueError, TypeError, KeyError, RecursionError) as error:
            raise ConfigError(f"{self.storage.location}: the {self.storage.noun} is damaged: {error}") from error

    def _edit(self, change: Callable[[list[Token]], list[Token]]) -> bool:
        """Replace the token list atomically. Returns whether it changed."""
        is_changed = False

        def edit(document: bytes | None) -> bytes | None:
            nonlocal is_changed
            before = self._parse(document)
            if (after := change(before)) == before:
                return None
            is_changed = True
            return json.dumps({"version": _VERSION, "tokens": [token._asdict() for token in after]}, indent=1).encode()

        self.storage.update(edit)
        return is_changed


def _entries(document: Any) -> list[dict[str, Any]]:
    if document["version"] != _VERSION:
        raise ValueError(f"unsupported version {document['version']!r}, expected {_VERSION}")
    entries: list[dict[str, Any]] = document["tokens"]
    return entries


def _token_of(entry: dict[str, Any]) -> Token:
    scopes = entry["scopes"]
    record = Token(**{**entry, "scopes": None if scopes is None else tuple(scopes)})
    record = record._replace(permissions=tuple(record.permissions))
    record.principal  # noqa: B018  # validates the scopes and permissions
    return record


def _tenant_label(scope: Scope) -> str:
    if scope.is_system:
        raise InvalidArgument("the system scope cannot be granted individually: create a token for all scopes")
    return label(scope)


def _is_expired(token: Token) -> bool:
    return token.expires_at is not None and token.expires_at <= time.time_ns() // 1000
