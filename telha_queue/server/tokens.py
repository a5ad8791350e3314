"""Access tokens. A document maps each token's hash to a principal; the secrets themselves are never stored.

The document is reloaded whenever it changes, so creating or revoking a token takes effect on the next call.

The tokens of a restored queue are suspended until the operator reinstates them, because a backup cannot know which
were revoked after it.
"""

from __future__ import annotations

import hashlib
import hmac
import logging
import os
import secrets
import threading
import time
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.platform import fsync, require_rocksdb
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.token_document import DAMAGE_ERRORS, TokenDocument
from telha_queue._internal.token_document import FILE_NAME as FILE_NAME
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    InvalidPath,
    JobError,
    StorageError,
    Unauthenticated,
    path_error,
)
from telha_queue.facade import arguments as check
from telha_queue.render.parse import scope_of
from telha_queue.render.scopes import label
from telha_queue.scope import Scope
from telha_queue.server.access import NAME_SEPARATOR, Permission, Principal

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_log = logging.getLogger(__name__)
MAX_TOKENS = 1000
MAX_SCOPES = 64
"""Per token. Limited because a lookup by job id searches each of the token's scopes."""
MAX_NAME_BYTES = 64
_PREFIX = "telha"
_SECRET_BYTES = 24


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
        self._is_failing = False
        self._by_id: dict[str, tuple[Token, Principal | None]] = {}
        """A suspended token has no principal."""

    @property
    def is_enabled(self) -> bool:
        """Whether a token was ever created. Revoking the last one does not restore anonymous access."""
        return self.storage.exists()

    def has_valid_token(self) -> bool:
        """Return whether any token is neither revoked, expired nor suspended."""
        return not all(map(_is_expired, self.read_all()))

    def principal(self, text: str) -> Principal:
        """Authenticate a token. Raises Unauthenticated, with the same message for every invalid one."""
        self._refresh()
        digest = hashlib.sha256(text.encode(errors="replace")).hexdigest()
        token_id = text.split("_", 2)[1] if text.count("_") > 1 else ""
        token, principal = self._by_id.get(token_id, (None, None))
        matches = hmac.compare_digest(digest, token.sha256 if token else digest[::-1])
        if token is None or not matches or _is_expired(token):
            raise Unauthenticated("the token is invalid, expired or revoked")
        if principal is None:
            raise Unauthenticated("the token is suspended because the queue was restored; see telha token reinstate")
        return principal

    def read_all(self) -> list[Token]:
        """Return all tokens that are not suspended, oldest first."""
        return self._parse(self.storage.read()).tokens

    def read_suspended(self) -> list[Token]:
        """Return the tokens that came from a backup and have been neither reinstated nor revoked."""
        return self._parse(self.storage.read()).suspended or []

    def restore_notice(self) -> str | None:
        """Describe what the operator of a restored queue has yet to decide, or return None."""
        try:
            tokens, suspended = self._parse(self.storage.read())
        except JobError as error:
            return f"all tokens are rejected: {error}"
        if suspended:
            names = ", ".join(token.name for token in suspended)
            return (
                "these tokens are suspended, because they may have been revoked after the backup: "
                f"{names}; accept them with telha token reinstate, or remove them with telha token revoke"
            )
        if suspended is None or tokens:
            return None
        remedy = "" if self.storage.is_networked else f", or delete {self.storage.location} to allow anonymous access"
        return (
            "the backup has no tokens, but the original queue may have required them, so --anonymous has no effect; "
            f"run telha token create{remedy}"
        )

    def create(
        self,
        name: str,
        scopes: Iterable[Scope] | None,
        permissions: Iterable[Permission],
        *,
        expires_secs: float | None = None,
    ) -> str:
        """Create a token and return its secret, which cannot be retrieved later.

        `name` must be unique and appears in event trails. A suspended token of that name is replaced. `scopes=None`
        grants all scopes, including the system scope. Raises InvalidArgument.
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

        def add(document: TokenDocument) -> TokenDocument:
            tokens = document.tokens
            if record in tokens:  # an earlier attempt was stored, but its reply was lost
                return document
            if any(name == token.name or token_id == token.token_id for token in tokens):
                raise InvalidArgument(f"a token named {name!r} already exists; revoke it or choose another name")
            if len(tokens) >= MAX_TOKENS:
                raise InvalidArgument(f"the limit of {MAX_TOKENS} tokens is reached: revoke some first")
            return _without(document, {name})._replace(tokens=[*tokens, record])

        self._edit(add)
        return text

    def revoke(self, name: str) -> bool:
        """Revoke a token by name. Returns whether it existed."""
        return self._edit(lambda document: _without(document, {name}) if name in _names(document) else document)

    def suspend_all(self) -> None:
        """Reject every token until it is reinstated. A queue that has never had one is unchanged."""
        if self.is_enabled:
            self._edit(TokenDocument.all_suspended)

    def reinstate(self, names: Iterable[str]) -> None:
        """Accept suspended tokens again. Raises InvalidArgument, and changes nothing, if a name is unknown."""
        chosen = set(names)

        def move(document: TokenDocument) -> TokenDocument:
            if unknown := chosen - _names(document):
                raise InvalidArgument(f"there is no token {min(unknown)!r}")
            if not (moved := [token for token in document.suspended or () if token.name in chosen]):
                return document
            tokens = sorted([*document.tokens, *moved], key=lambda token: token.created_at)
            return _without(document, chosen)._replace(tokens=tokens)

        self._edit(move)

    def _refresh(self) -> None:
        """Reload the document if it has changed."""
        version = self._read_version()
        if version == self._version:
            return
        with self._lock:
            try:
                tokens, suspended = self._parse(self.storage.read())
                by_id = {token.token_id: (token, None) for token in suspended or ()}
                self._by_id = by_id | {token.token_id: (token, token.principal) for token in tokens}
            except JobError as error:
                _log.error("cannot load the %s, so all tokens are rejected: %s", self.storage.noun, error)
                raise StorageError(f"the server's {self.storage.noun} cannot be read; see the server log") from error
            self._version = version

    def _read_version(self) -> object:
        """The caller is not authenticated yet, so an error keeps its class but loses the database's address."""
        try:
            version = self.storage.version()
        except JobError as error:
            if not self._is_failing:
                _log.error("cannot check tokens: %s", str(error))
            self._is_failing = True
            error.args = (f"the server cannot reach its {self.storage.noun}; try again, or see the server log",)
            raise
        self._is_failing = False
        return version

    def _parse(self, document: bytes | None) -> TokenDocument:
        """Decode a document, with a `Token` for each entry."""
        try:
            return TokenDocument([]) if document is None else _converted(TokenDocument.decode(document), _token_of)
        except DAMAGE_ERRORS as error:
            raise ConfigError(f"{self.storage.location}: the {self.storage.noun} is damaged: {error}") from error

    def _edit(self, change: Callable[[TokenDocument], TokenDocument]) -> bool:
        """Replace the document atomically. Returns whether it changed."""
        is_changed = False

        def edit(document: bytes | None) -> bytes | None:
            nonlocal is_changed
            before = self._parse(document)
            if (after := change(before)) == before:
                return None
            is_changed = True
            return _converted(after, Token._asdict).encode()

        self.storage.update(edit)
        return is_changed


def _converted(document: TokenDocument, convert: Callable[[Any], Any]) -> TokenDocument:
    tokens, suspended = document
    return TokenDocument([*map(convert, tokens)], None if suspended is None else [*map(convert, suspended)])


def _names(document: TokenDocument) -> set[str]:
    return {token.name for token in (*document.tokens, *(document.suspended or ()))}


def _without(document: TokenDocument, names: set[str]) -> TokenDocument:
    tokens, suspended = ([token for token in each or () if token.name not in names] for each in document)
    return TokenDocument(tokens, suspended or None)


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


class TokenStorage(Protocol):
    """Holds one document that lists all tokens: a file in the queue directory, or a table in its database."""

    is_networked: bool
    """Calls can block for as long as a database is unreachable."""
    noun: str
    """What error messages call the storage."""

    @property
    def location(self) -> str:
        """The path or URL for error messages."""

    def exists(self) -> bool:
        """Return whether a document was ever stored."""

    def version(self) -> object:
        """Return a value that changes with the document, or None if there is no document."""

    def read(self) -> bytes | None:
        """Return the document, or None."""

    def update(self, edit: Callable[[bytes | None], bytes | None]) -> None:
        """Replace the document atomically and durably, unless `edit` returns None. It may be called repeatedly."""

    def csrf_secret(self) -> bytes:
        """Return a key for signing forms. Servers that can run at the same time get the same one."""


def storage_of(location: str | os.PathLike[str] | Queue) -> TokenStorage:
    """Return the token storage of a queue directory, or of a queue on PostgreSQL."""
    if isinstance(location, (str, bytes, os.PathLike)):
        return _TokenFile(location)
    if not location._engine.capabilities.has_database:
        raise ConfigError("this queue is not on PostgreSQL, so its tokens are in a file: pass the queue directory")
    from telha_queue.postgres import TokenTable

    return TokenTable(location._engine.database)


class _TokenFile:
    is_networked = False
    noun = "token file"

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        require_rocksdb(directory)
        self._directory = DirectoryHandle(directory)

    @property
    def location(self) -> str:
        return os.path.join(self._directory.path, FILE_NAME)

    def exists(self) -> bool:
        return self._directory.has(FILE_NAME)

    def version(self) -> object:
        try:
            status = self._directory.stat(FILE_NAME)
        except FileNotFoundError:
            return None
        return status.st_ino, status.st_mtime_ns, status.st_size

    def read(self) -> bytes | None:
        try:
            with open(FILE_NAME, "rb", opener=self._directory.open) as file:
                return file.read()
        except FileNotFoundError:
            return None
        except OSError as error:
            raise path_error(self.location, error.errno) from error

    def update(self, edit: Callable[[bytes | None], bytes | None]) -> None:
        import fcntl  # Windows lacks it

        if not self._directory.has("CURRENT"):
            raise InvalidPath(f"{self._directory.path}: there is no queue here")
        directory = self._directory.open(".", os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        try:
            fcntl.flock(directory, fcntl.LOCK_EX)
            if (document := edit(self.read())) is not None:
                self._replace(document)
                fsync(directory)
        except OSError as error:
            raise path_error(self.location, error.errno) from error
        finally:
            os.close(directory)

    def csrf_secret(self) -> bytes:
        return secrets.token_bytes(32)

    def _replace(self, document: bytes) -> None:
        """Replace the file atomically, by writing a temporary file and renaming it."""
        temp_name = f"{FILE_NAME}.new"
        reserve_standard_descriptors()
        descriptor = self._directory.open(
            temp_name, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC | os.O_NOFOLLOW
        )
        with open(descriptor, "wb") as file:
            file.write(document)
            file.flush()
            fsync(file.fileno())
        self._directory.rename(temp_name, FILE_NAME)
