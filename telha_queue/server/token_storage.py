"""Where access tokens are stored: a file in the queue directory, or a table in the queue's database."""

from __future__ import annotations

import fcntl
import os
import secrets
from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.token_document import FILE_NAME
from telha_queue.engines.optional import has_database
from telha_queue.errors import ConfigError, InvalidPath, path_error

if TYPE_CHECKING:
    from telha_queue.queue import Queue


class TokenStorage(Protocol):
    """Holds one document that lists all tokens."""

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
    if not has_database(location._engine):
        raise ConfigError("this queue is not on PostgreSQL, so its tokens are in a file: pass the queue directory")
    from telha_queue.postgres import TokenTable

    return TokenTable(location._engine.database)


class _TokenFile:
    is_networked = False
    noun = "token file"

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self._directory = DirectoryHandle(directory)
        self._path = self._directory.join(FILE_NAME)

    @property
    def location(self) -> str:
        return os.path.join(self._directory.path, FILE_NAME)

    def exists(self) -> bool:
        return os.path.lexists(self._path)

    def version(self) -> object:
        try:
            status = os.stat(self._path)
        except FileNotFoundError:
            return None
        return status.st_ino, status.st_mtime_ns, status.st_size

    def read(self) -> bytes | None:
        try:
            with open(self._path, "rb") as file:
                return file.read()
        except FileNotFoundError:
            return None
        except OSError as error:
            raise path_error(self.location, error.errno) from error

    def update(self, edit: Callable[[bytes | None], bytes | None]) -> None:
        if not os.path.lexists(self._directory.join("CURRENT")):
            raise InvalidPath(f"{self._directory.path}: there is no queue here")
        directory = os.open(self._directory.join(""), os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        try:
            fcntl.flock(directory, fcntl.LOCK_EX)
            if (document := edit(self.read())) is not None:
                self._replace(document)
                os.fsync(directory)
        except OSError as error:
            raise path_error(self.location, error.errno) from error
        finally:
            os.close(directory)

    def csrf_secret(self) -> bytes:
        return secrets.token_bytes(32)

    def _replace(self, document: bytes) -> None:
        """Replace the file atomically, by writing a temporary file and renaming it."""
        temp_path = f"{self._path}.new"
        reserve_standard_descriptors()
        descriptor = os.open(temp_path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC | os.O_NOFOLLOW, 0o600)
        with open(descriptor, "wb") as file:
            file.write(document)
            file.flush()
            os.fsync(file.fileno())
        os.rename(temp_path, self._path)
