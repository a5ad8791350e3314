"""Access tokens. The token file maps each token's hash to a principal; the secrets themselves are never stored.

The file is reloaded whenever it changes, so creating or revoking a token takes effect on the next call.
"""

from __future__ import annotations

import fcntl
import hashlib
import hmac
import json
import logging
import os
import secrets
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any, NamedTuple

from telha_queue import _arguments as check
from telha_queue._directory import DirectoryHandle
from telha_queue._process import reserve_standard_descriptors
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    InvalidPath,
    JobError,
    StorageError,
    Unauthenticated,
    path_error,
)
from telha_queue.render.parse import scope_of
from telha_queue.render.scopes import label
from telha_queue.scope import Scope
from telha_queue.server.access import NAME_SEPARATOR, Permission, Principal

_log = logging.getLogger(__name__)
FILE_NAME = "telha.tokens"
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
    """The tokens of one queue directory. Safe for concurrent use by threads and processes."""

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self._directory = DirectoryHandle(directory)
        self._path = self._directory.join(FILE_NAME)
        self._lock = threading.Lock()
        self._file_version: tuple[int, int, int] | None = None
        self._by_id: dict[str, tuple[Token, Principal]] = {}

    @property
    def _display_path(self) -> str:
        """The file's path for error messages."""
        return os.path.join(self._directory.path, FILE_NAME)

    @property
    def is_enabled(self) -> bool:
        """Whether a token was ever created. Revoking the last one does not restore anonymous access."""
        return os.path.lexists(self._path)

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
        return self._read()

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
        with self._edit() as tokens:
            if any(name == token.name or token_id == token.token_id for token in tokens):
                raise InvalidArgument(f"a token named {name!r} already exists; revoke it or choose another name")
            if len(tokens) >= MAX_TOKENS:
                raise InvalidArgument(f"the limit of {MAX_TOKENS} tokens is reached: revoke some first")
            tokens.append(record)
        return text

    def revoke(self, name: str) -> bool:
        """Revoke a token by name. Returns whether it existed."""
        with self._edit() as tokens:
            remaining = [token for token in tokens if token.name != name]
            existed = len(remaining) < len(tokens)
            tokens[:] = remaining
        return existed

    def _refresh(self) -> None:
        """Reload the file if it has changed."""
        try:
            status = os.stat(self._path)
        except FileNotFoundError:
            file_version = None
        else:
            file_version = status.st_ino, status.st_mtime_ns, status.st_size
        if file_version == self._file_version:
            return
        with self._lock:
            try:
                self._by_id = {token.token_id: (token, token.principal) for token in self._read()}
            except JobError as error:
                _log.error("cannot load the token file, so all tokens are rejected: %s", error)
                raise StorageError("the server's token file cannot be read; see the server log") from error
            self._file_version = file_version

    def _read(self) -> list[Token]:
        try:
            with open(self._path, encoding="utf-8") as file:
                return [_token_of(entry) for entry in _entries(json.load(file))]
        except FileNotFoundError:
            return []
        except OSError as error:
            raise path_error(self._display_path, error.errno) from error
        except (ValueError, TypeError, KeyError, RecursionError) as error:
            raise ConfigError(f"{self._display_path}: the token file is damaged: {error}") from error

    @contextmanager
    def _edit(self) -> Iterator[list[Token]]:
        """Yield the token list under an exclusive file lock. Changes are durable when the block exits."""
        if not os.path.lexists(self._directory.join("CURRENT")):
            raise InvalidPath(f"{self._directory.path}: there is no queue here")
        directory = os.open(self._directory.join(""), os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        try:
            fcntl.flock(directory, fcntl.LOCK_EX)
            tokens = self._read()
            before = list(tokens)
            yield tokens
            if tokens != before:
                _replace(self._path, tokens)
                os.fsync(directory)
        except OSError as error:
            raise path_error(self._display_path, error.errno) from error
        finally:
            os.close(directory)


def _replace(path: str, tokens: Sequence[Token]) -> None:
    """Replace the file atomically, by writing a temporary file and renaming it."""
    temp_path = f"{path}.new"
    reserve_standard_descriptors()
    descriptor = os.open(temp_path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC | os.O_NOFOLLOW, 0o600)
    with open(descriptor, "w", encoding="utf-8") as file:
        json.dump({"version": _VERSION, "tokens": [token._asdict() for token in tokens]}, file, indent=1)
        file.flush()
        os.fsync(file.fileno())
    os.rename(temp_path, path)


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
