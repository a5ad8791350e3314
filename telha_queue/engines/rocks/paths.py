"""Validation and creation of queue and snapshot directories. docs/internals/format.md describes their files."""

from __future__ import annotations

import os
import re
import stat
from contextlib import suppress

from telha_queue._internal.addresses import is_mistaken_address, reject_mistaken_address
from telha_queue._internal.platform import fsync
from telha_queue.config import MAX_PATH_BYTES
from telha_queue.errors import InvalidPath, InvalidType, path_error

DIRECTORY_MODE = 0o700
"""The files inside are created with mode 0600; see ext/storage/file_system.hpp."""
LOCK_NAME = "telha.lock"
"""Locked by the owning process. Its presence marks a directory as a queue."""
SNAPSHOT_NAME = "telha.snapshot"
"""Marks a directory as a snapshot and contains its latest recorded time."""
COPY_NAME = "telha.unfinished-copy"
"""The subdirectory that holds an unfinished copy."""
IGNORED_NAMES = frozenset(
    ("lost+found", ".snapshot", ".snapshots", ".zfs", ".trashcan", ".DS_Store", ".gitignore", ".gitkeep", ".keep")
)
"""Entries that file systems and version control put in a directory that is otherwise empty."""
_GROUP_AND_OTHER_BITS = 0o077
_DATABASE_URL = re.compile(r"\s*postgres(ql)?(\+\w+)?:/", re.IGNORECASE)  # pathlib drops the second slash


def reject_nested(directory: str) -> None:
    """Raise InvalidPath if the parent of `directory` is a queue or a snapshot. May also raise OSError.

    The new name could collide with, or be mistaken for, one of that store's files. Deeper nesting is harmless.
    """
    parent = os.path.realpath(os.path.dirname(directory))
    for name, kind in ((LOCK_NAME, "queue"), (SNAPSHOT_NAME, "snapshot")):
        if os.path.lexists(os.path.join(parent, name)):
            raise InvalidPath(f"{directory}: is inside of {parent}, which is a {kind}")


def validate_path(path: str | os.PathLike[str]) -> str:
    """Validate the syntax of a path without accessing the file system. Raises InvalidPath or InvalidType."""
    if not isinstance(path, (str, os.PathLike)):
        raise InvalidType(f"a queue path must be a str or os.PathLike, not {type(path).__name__}")
    directory = os.fspath(path)
    if _DATABASE_URL.match(os.fsdecode(directory)):  # not quoted, because it may contain a password
        raise InvalidPath("expected a directory, got a PostgreSQL URL; pass it to telha_queue.connect or --server")
    if not isinstance(directory, str) or not directory or "\0" in directory:
        raise InvalidPath(f"not a usable path: {directory!r:.200}")
    try:
        size_bytes = len(os.fsencode(directory))
    except UnicodeEncodeError:
        raise InvalidPath(f"not a usable path: {directory!r:.200}") from None
    if size_bytes > MAX_PATH_BYTES:
        raise InvalidPath(f"the path is longer than {MAX_PATH_BYTES} bytes: {directory!r:.64}...")
    # Strip a trailing "/" or "/.", which would make lstat follow a symbolic link.
    name = os.path.normpath(directory) if directory.endswith(("/", "/.")) else directory
    # A path object, like a leading "./", says that the name is no address. The result must still say so.
    is_explicit = not isinstance(path, str) or directory.startswith("./")
    return os.path.join(os.curdir, name) if is_explicit and is_mistaken_address(name) else name


def prepare_directory(directory: str, create: bool) -> None:
    """Check that the directory is a queue or can become one. With `create`, create it if it is missing."""
    reject_mistaken_address(directory)
    try:
        if create and not os.path.lexists(os.path.join(directory, "CURRENT")):
            reject_nested(directory)
        mode = _lstat_or_create(directory, create)
        if stat.S_ISLNK(mode):
            raise InvalidPath(f"{directory}: is a symbolic link; use the directory it points to")
        if not stat.S_ISDIR(mode):
            raise InvalidPath(f"{directory}: is not a directory")
        names = set(os.listdir(directory)) - IGNORED_NAMES
        if COPY_NAME in names or os.path.basename(os.path.realpath(directory)) == COPY_NAME:
            raise InvalidPath(f"{directory}: is an unfinished copy; run the same telha copy command again to finish it")
        # If another process is creating the queue, the listing may miss the lock file but include later files.
        if names and LOCK_NAME not in names and not os.path.lexists(os.path.join(directory, LOCK_NAME)):
            if SNAPSHOT_NAME in names:
                raise InvalidPath(f"{directory}: is a snapshot; use telha restore to create a queue from it")
            raise InvalidPath(
                f"{directory}: contains files that do not belong to a queue; use an empty directory "
                f"(found {min(names)!r})"
            )
        if "CURRENT" in names:  # the last file that RocksDB creates
            return
        if not create:
            raise InvalidPath(f"{directory}: there is no queue here")
        if not names and mode & _GROUP_AND_OTHER_BITS:
            _make_private(directory, mode)
        if os.path.ismount(directory):  # the parent is on another file system, which may not support fsync
            return
        with suppress(PermissionError):  # an unreadable parent belongs to another user and cannot be fsynced
            sync(os.path.dirname(os.path.realpath(directory)))
    except OSError as error:
        raise path_error(directory, error.errno) from None


def _make_private(directory: str, mode: int) -> None:
    """Remove group and other access, unless that is denied because another user owns the directory, as on a volume."""
    try:
        os.chmod(directory, mode & DIRECTORY_MODE)  # never add owner permissions
    except PermissionError:
        if os.stat(directory).st_uid == os.geteuid():
            raise


def _lstat_or_create(directory: str, create: bool) -> int:
    """Return the path's `st_mode`. If it is missing and `create` is true, create a directory first."""
    try:
        return os.lstat(directory).st_mode
    except FileNotFoundError:
        if not create:
            raise InvalidPath(f"{directory}: there is no queue here") from None
    if directory.endswith(("\r", "\n")):
        raise InvalidPath(f"{directory!r}: ends in a line break, probably from an env file; strip it")
    try:
        os.mkdir(directory, DIRECTORY_MODE)
    except FileExistsError:
        pass  # another process created it first; the lock decides which one owns it
    except FileNotFoundError:
        raise InvalidPath(f"{directory}: its parent directory does not exist") from None
    return os.lstat(directory).st_mode


def sync(path: str) -> None:
    """Fsync a file or directory."""
    descriptor = os.open(path, os.O_RDONLY | os.O_CLOEXEC)
    try:
        fsync(descriptor)
    finally:
        os.close(descriptor)
