"""Tokens: the file that maps each to a principal. It holds no token, only what one is recognised by.

The file is read again when it has changed, so that a token counts, or counts no more, from the next call on.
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
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    InvalidPath,
    JobError,
    StorageError,
    Unauthenticated,
    path_error,
)
from telha_queue.render.scopes import label
from telha_queue.render.typed import scope_of
from telha_queue.scope import Scope
from telha_queue.server.access import AFTER_NAME, Permission, Principal
from telha_queue.server.place import Place

_log = logging.getLogger(__name__)
FILE_NAME = "telha.tokens"
MAX_TOKENS = 1000
MAX_SCOPES = 64
"""Of one token: a job that is looked for by its id alone is looked for in each."""
MAX_NAME_BYTES = 64
_PREFIX = "telha"
_SECRET_BYTES = 24
_VERSION = 1


class Token(NamedTuple):
    """What is known of a token: all but the token."""

    token_id: str
    name: str
    sha256: str
    """Of the whole text. A secret of 192 random bits needs no slow hash: there is nothing to guess it from."""
    scopes: tuple[str, ...] | None
    """As an operator writes them; None is every scope."""
    permissions: tuple[str, ...]
    created_at: int
    """µs since the epoch."""
    expires_at: int | None = None

    @property
    def principal(self) -> Principal:
        """Who presents it."""
        scopes = None if self.scopes is None else frozenset(map(scope_of, self.scopes))
        return Principal(self.name, scopes, frozenset(map(Permission, self.permissions)))


class Tokens:
    """The tokens of one queue directory. Safe to use from many threads, and by several processes at once."""

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self._place = Place(directory)
        self._path = self._place.of(FILE_NAME)
        self._lock = threading.Lock()
        self._seen: tuple[int, int, int] | None = None
        self._known: dict[str, tuple[Token, Principal]] = {}

    @property
    def _told(self) -> str:
        """The file for people."""
        return os.path.join(self._place.path, FILE_NAME)

    @property
    def are_used(self) -> bool:
        """Whether there has ever been one: revoking the last does not open the doors again."""
        return os.path.lexists(self._path)

    def principal(self, text: str) -> Principal:
        """Who presents this token. Raises Unauthenticated, with the same words whatever is wrong with it."""
        self._refresh()
        digest = hashlib.sha256(text.encode(errors="replace")).hexdigest()
        token_id = text.split("_", 2)[1] if text.count("_") > 1 else ""
        token, principal = self._known.get(token_id, (None, None))
        is_right = hmac.compare_digest(digest, token.sha256 if token else digest[::-1])
        if token is None or principal is None or not is_right or _is_over(token):
            raise Unauthenticated("this token is not known here")
        return principal

    def listed(self) -> list[Token]:
        """All of them, the oldest first."""
        return self._read()

    def create(
        self,
        name: str,
        scopes: Iterable[Scope] | None,
        permissions: Iterable[Permission],
        *,
        expires_secs: float | None = None,
    ) -> str:
        """Make a token and return it: nobody can tell it again. `scopes` of None are all, and the system's with them.

        The name is one that no other token has; it stands in the trails of jobs. Raises InvalidArgument.
        """
        if AFTER_NAME in check.name("a token's name", name, MAX_NAME_BYTES):
            raise InvalidArgument(f"{AFTER_NAME!r} ends a token's name where a worker's id follows it: not {name!r}")
        reached = None if scopes is None else tuple(sorted({_tenant(scope) for scope in scopes}))
        if reached is not None and not 0 < len(reached) <= MAX_SCOPES:
            raise InvalidArgument(f"a token reaches 1 to {MAX_SCOPES} scopes, or all, not {len(reached)}")
        allowed = tuple(sorted({Permission(permission).value for permission in permissions}))
        if not allowed:
            raise InvalidArgument("a token without a permission is good for nothing")
        if reached is not None and Permission.ADMIN in allowed:
            raise InvalidArgument("admin is about the whole queue: it takes a token for all scopes")
        now_us = time.time_ns() // 1000
        ends_us = None if expires_secs is None else now_us + check.span_us("expires_secs", expires_secs)
        token_id = secrets.token_hex(4)
        text = f"{_PREFIX}_{token_id}_{secrets.token_urlsafe(_SECRET_BYTES)}"
        digest = hashlib.sha256(text.encode()).hexdigest()
        made = Token(token_id, name, digest, reached, allowed, now_us, ends_us)
        with self._changing() as tokens:
            if any(name == token.name or token_id == token.token_id for token in tokens):
                raise InvalidArgument(f"there is a token {name!r} already; revoke it first, or take another name")
            if len(tokens) >= MAX_TOKENS:
                raise InvalidArgument(f"there are {MAX_TOKENS} tokens, and no more can be: revoke some first")
            tokens.append(made)
        return text

    def revoke(self, name: str) -> bool:
        """Have a token count no more, by its name; whether there was one."""
        with self._changing() as tokens:
            kept = [token for token in tokens if token.name != name]
            was_there = len(kept) < len(tokens)
            tokens[:] = kept
        return was_there

    def _refresh(self) -> None:
        """Read the file again if it is another one than the last time."""
        try:
            found = os.stat(self._path)
        except FileNotFoundError:
            seen = None
        else:
            seen = found.st_ino, found.st_mtime_ns, found.st_size
        if seen == self._seen:
            return
        with self._lock:
            try:
                self._known = {token.token_id: (token, token.principal) for token in self._read()}
            except JobError as error:
                _log.error("nobody gets in by a token: %s", error)
                raise StorageError("the tokens of this server cannot be read; its log says why") from error
            self._seen = seen

    def _read(self) -> list[Token]:
        try:
            with open(self._path, encoding="utf-8") as file:
                return [_token_of(entry) for entry in _entries(json.load(file))]
        except FileNotFoundError:
            return []
        except OSError as error:
            raise path_error(self._told, error.errno) from error
        except (ValueError, TypeError, KeyError, RecursionError) as error:
            raise ConfigError(f"{self._told}: is damaged: {error}") from error

    @contextmanager
    def _changing(self) -> Iterator[list[Token]]:
        """The tokens, to be changed by one process at a time; on disk when the block has ended."""
        if not os.path.lexists(self._place.of("CURRENT")):
            raise InvalidPath(f"{self._place.path}: there is no queue here")
        directory = os.open(self._place.of(""), os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        try:
            fcntl.flock(directory, fcntl.LOCK_EX)
            tokens = self._read()
            before = list(tokens)
            yield tokens
            if tokens != before:
                _replace(self._path, tokens)
                os.fsync(directory)
        except OSError as error:
            raise path_error(self._told, error.errno) from error
        finally:
            os.close(directory)


def _replace(path: str, tokens: Sequence[Token]) -> None:
    """Write the file anew beside the old one, and put it in its place: a reader finds the one or the other."""
    staged = f"{path}.new"
    descriptor = os.open(staged, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC | os.O_NOFOLLOW, 0o600)
    with open(descriptor, "w", encoding="utf-8") as file:
        json.dump({"version": _VERSION, "tokens": [token._asdict() for token in tokens]}, file, indent=1)
        file.flush()
        os.fsync(file.fileno())
    os.rename(staged, path)


def _entries(document: Any) -> list[dict[str, Any]]:
    if document["version"] != _VERSION:
        raise ValueError(f"version {document['version']!r} is not {_VERSION}")
    entries: list[dict[str, Any]] = document["tokens"]
    return entries


def _token_of(entry: dict[str, Any]) -> Token:
    scopes = entry["scopes"]
    made = Token(**{**entry, "scopes": None if scopes is None else tuple(scopes)})
    made = made._replace(permissions=tuple(made.permissions))
    made.principal  # noqa: B018  # raises for what is no scope and no permission
    return made


def _tenant(scope: Scope) -> str:
    if scope.is_system:
        raise InvalidArgument("the system scope is in no list: only a token for all scopes reaches it")
    return label(scope)


def _is_over(token: Token) -> bool:
    return token.expires_at is not None and token.expires_at <= time.time_ns() // 1000
