"""Creating snapshots and restoring queues from them.

Both build a temporary directory next to the destination, fsync it and rename it, so the result appears atomically.
A snapshot contains only regular files. Its sync mark is written last, and a restore verifies the files against it.
"""

from __future__ import annotations

import errno
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path

from telha_queue._internal._rocks import Store, crc32c, mark_copy
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue._internal.last_snapshot import record_snapshot
from telha_queue._internal.token_document import DAMAGE_ERRORS, TokenDocument
from telha_queue._internal.token_document import FILE_NAME as TOKENS_NAME
from telha_queue.config import QueueConfig
from telha_queue.engines.rocks.paths import (
    DIRECTORY_MODE,
    IGNORED_NAMES,
    LOCK_NAME,
    SNAPSHOT_NAME,
    reject_nested,
    sync,
    validate_path,
)
from telha_queue.errors import CorruptionError, InvalidPath, StorageError, StoreClosed, path_error
from telha_queue.reports import RestoreReport, SnapshotReport

MARK_NAME = "telha.mark"
NO_TOKENS_NAME = "telha.no-tokens"
"""An empty file in the snapshot of a queue that has never had an access token."""
_LABEL = re.compile(rb"(telha snapshot 1\nseen_us (0|[1-9][0-9]{0,18})\n)crc32c ([0-9a-f]{8})\n")
_LABEL_BYTES = 100
"""Longer than any valid label."""
_NOT_RESTORED = (SNAPSHOT_NAME, NO_TOKENS_NAME, LOCK_NAME, "LOCK")
_FILE_MODE = 0o600
_LINK_UNSUPPORTED_ERRNOS = (
    errno.EXDEV,
    errno.EPERM,
    errno.EMLINK,
    errno.EOPNOTSUPP,
    errno.ENOTSUP,
    errno.ENOSYS,
    errno.EACCES,
)


def take_snapshot(store: Store, directory: str, *, is_final: bool = True) -> SnapshotReport:
    """Snapshot an open store, which stays usable meanwhile. The caller validates the path's syntax and length.

    Without `is_final`, it does not count as the last snapshot: the caller has yet to move it into place.
    """
    source = os.fsdecode(store.directory())
    destination = check_destination(directory, source)
    with ExitStack() as stack:
        with staging_path(destination) as staged:
            if (source_fd := store.directory_fd()) < 0:
                raise StoreClosed
            stack.callback(os.close, source_fd := os.dup(source_fd))  # another thread may close the store
            sequence = store.copy_to(os.fsencode(staged))  # fails if one did so before the dup
            os.chmod(staged, DIRECTORY_MODE)
            seen_us = store.last_seen_us()  # read after the copy, so that nothing in the copy is later
            _write_file(staged, SNAPSHOT_NAME, label(seen_us))
            _save_tokens(source_fd, staged)
            _sync_all(staged)
            mark_copy(os.fsencode(staged), sequence)
        if is_final:
            record_snapshot(source_fd)
    return snapshot_report(destination)


def snapshot_report(directory: str) -> SnapshotReport:
    """Describe a finished snapshot."""
    size_bytes = sum(file.stat().st_size for file in Path(directory).iterdir())
    return SnapshotReport(Path(directory), _read_seen_us(directory), size_bytes)


def read_token_file(directory_fd: int) -> bytes | None:
    """Return the token file of a queue directory, wherever it has moved, or None if it has none. Raises OSError."""
    try:
        os.lstat(TOKENS_NAME, dir_fd=directory_fd)
    except FileNotFoundError:
        return None
    with open(TOKENS_NAME, "rb", opener=partial(os.open, dir_fd=directory_fd)) as file:
        return file.read()


def _save_tokens(source_fd: int, staged: str) -> None:
    """Store the queue's access tokens as suspended, because any of them may be revoked after the snapshot."""
    try:
        if (document := read_token_file(source_fd)) is None:
            _write_file(staged, NO_TOKENS_NAME, b"")
            return
        tokens = TokenDocument.decode(document)
    except (PermissionError, FileNotFoundError, *DAMAGE_ERRORS):  # unreadable tokens must not prevent a backup
        tokens = TokenDocument([])
    _write_file(staged, TOKENS_NAME, tokens.all_suspended().encode())


def _write_file(directory: str, name: str, data: bytes) -> None:
    path = Path(directory, name)
    path.touch(_FILE_MODE)
    path.write_bytes(data)


def label(seen_us: int) -> bytes:
    """Return the contents of the `telha.snapshot` file."""
    lines = b"telha snapshot 1\nseen_us %d\n" % seen_us
    return b"%scrc32c %08x\n" % (lines, crc32c(lines))


def restore_snapshot(snapshot: str | os.PathLike[str], directory: str | os.PathLike[str], now_us: int) -> RestoreReport:
    """Create a queue directory from a snapshot, invalidating all earlier leases. The snapshot is not modified."""
    source = validate_path(snapshot)
    files = _list_files(source)
    seen_us = _read_seen_us(source)
    destination = check_destination(validate_path(directory), source)
    with staging_path(destination) as staged:
        os.mkdir(staged, DIRECTORY_MODE)
        for file in files:
            if file.name not in _NOT_RESTORED:
                _link_or_copy(file, os.path.join(staged, file.name))
        if not any(file.name in (TOKENS_NAME, NO_TOKENS_NAME) for file in files):
            # Snapshots of earlier releases do not say whether the queue had tokens, so assume that it did.
            _write_file(staged, TOKENS_NAME, TokenDocument([], []).encode())
        try:
            report = RestoreReport(Path(destination), *_fence_leases(staged, now_us, seen_us))
        except StorageError as error:  # report the snapshot's path instead of the temporary one
            raise type(error)(str(error).replace(staged, source)) from None
        _sync_all(staged)
    return report


def _fence_leases(staged: str, now_us: int, seen_us: int) -> tuple[int, int, int, int]:
    """Invalidate all leases in the copy, durably, and return the result of `Store.fence`."""
    lock = os.path.join(staged, LOCK_NAME)
    store = Store(os.fsencode(staged), QueueConfig(durability="os"), False)  # type: ignore[abstract]
    try:
        result = store.fence(now_us, seen_us)
        store.reopen()  # flushes the WAL to SST files, so the fence survives even if the WAL is lost
    finally:
        store.close()
    os.truncate(lock, 0)  # clear the owner's pid
    return result


def check_destination(destination: str, source: str) -> str:
    """Return the absolute destination path. It must be new, have an existing parent, and lie outside `source`."""
    try:
        destination = os.path.abspath(destination)
        parent = os.path.realpath(os.path.dirname(destination))
        real_source = os.path.realpath(source)
        with suppress(FileNotFoundError):
            os.lstat(destination)
            raise InvalidPath(f"{destination}: already exists")
        reject_nested(destination)
    except OSError as error:  # for example, the working directory was deleted
        raise path_error(destination, error.errno) from None
    if not os.path.isdir(parent):
        raise InvalidPath(f"{destination}: its parent directory does not exist")
    if os.path.commonpath([real_source, parent]) == real_source:
        raise InvalidPath(f"{destination}: is inside of {real_source}")
    return destination


@contextmanager
def staging_path(destination: str) -> Iterator[str]:
    """Yield a temporary path for a new directory. Rename it to `destination` on success and delete it on error."""
    parent = os.path.dirname(destination)
    staging = os.path.join(parent, f".telha.{os.urandom(8).hex()}.tmp")
    staged = os.path.join(staging, "made")
    try:
        os.mkdir(staging, DIRECTORY_MODE)
        try:
            yield staged
            if os.path.lexists(destination):
                raise InvalidPath(f"{destination}: already exists")
            os.rename(staged, destination)
        finally:
            for leftover in (f"{staged}.tmp", staged, staging):  # RocksDB builds a checkpoint in PATH.tmp
                _discard(leftover)
        sync(parent)
    except OSError as error:
        raise path_error(destination, error.errno) from error


def _discard(directory: str) -> None:
    """Delete a directory of files, ignoring errors.

    Needs one free descriptor, or none if the directory is empty. `shutil.rmtree` needs several, and a lack of
    descriptors may be the reason for the cleanup.
    """
    with suppress(OSError):
        for name in os.listdir(directory):
            os.unlink(os.path.join(directory, name))
    with suppress(OSError):
        os.rmdir(directory)


def _list_files(source: str) -> list[os.DirEntry[str]]:
    """List the files of a snapshot. Raises InvalidPath if the directory is not a snapshot."""
    try:
        with os.scandir(source) as entries:
            files = {entry.name: entry for entry in entries if entry.name not in IGNORED_NAMES}
        # The target of a symbolic link can change at any time, so the sync mark cannot vouch for it.
        irregular = sorted(name for name, entry in files.items() if not entry.is_file(follow_symlinks=False))
    except (FileNotFoundError, NotADirectoryError):
        raise InvalidPath(f"{source}: is not a snapshot") from None
    except OSError as error:
        raise path_error(source, error.errno) from None
    if SNAPSHOT_NAME not in files:
        raise InvalidPath(f"{source}: is not a snapshot")
    if irregular:
        raise CorruptionError(f"{source}: {irregular[0]} is not a regular file")
    if MARK_NAME not in files:
        raise CorruptionError(f"{source}: {MARK_NAME} is missing")
    return list(files.values())


def _read_seen_us(source: str) -> int:
    """Read and verify the latest recorded time from the snapshot's label."""
    try:
        with Path(source, SNAPSHOT_NAME).open("rb") as label_file:
            text = label_file.read(_LABEL_BYTES)
    except OSError as error:
        raise path_error(source, error.errno) from None
    match = _LABEL.fullmatch(text)
    if match is None or int(match[3], 16) != crc32c(match[1]) or int(match[2]) > MAX_TIME_US:
        raise CorruptionError(f"{source}: {SNAPSHOT_NAME} is damaged")
    return int(match[2])


def _link_or_copy(entry: os.DirEntry[str], target: str) -> None:
    """Hard-link an SST file, which is immutable, if possible. Copy everything else."""
    if entry.name.endswith(".sst"):
        try:
            os.link(entry.path, target)
        except OSError as error:
            if error.errno not in _LINK_UNSUPPORTED_ERRNOS:
                raise
        else:
            return
    shutil.copyfile(entry.path, target)
    os.chmod(target, _FILE_MODE)


def _sync_all(directory: str) -> None:
    for name in os.listdir(directory):
        sync(os.path.join(directory, name))
    sync(directory)
