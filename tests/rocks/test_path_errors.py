"""Whatever the operating system refuses at a path is one of our errors, and the same one wherever it was met."""

from __future__ import annotations

import errno
import os
from pathlib import Path

import pytest

from telha_queue import Queue, QueueConfig, Scope, restore
from telha_queue.errors import InvalidPath, StorageError, StorageFull, path_error

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
SPACE_ERRORS = {errno.ENOSPC: StorageFull, errno.EDQUOT: StorageFull}
IO_ERRORS = {errno.EIO: StorageError, errno.EROFS: StorageError, errno.EMFILE: StorageError, errno.ENOMEM: StorageError}
PATH_ERRORS = {errno.EACCES: InvalidPath, errno.EPERM: InvalidPath, errno.ENAMETOOLONG: InvalidPath}
ERRORS = SPACE_ERRORS | IO_ERRORS | PATH_ERRORS
JOB_ERRORS = (InvalidPath, StorageError)


def inject_os_error(monkeypatch, call, error_code, root):
    """Make `os.<call>` fail with `error_code` for paths under `root`."""
    original = getattr(os, call)

    def failing_call(path, *args, **kwargs):
        target = os.readlink(f"/proc/self/fd/{path}") if isinstance(path, int) else os.path.abspath(path)
        if target.startswith(str(root)):
            raise OSError(error_code, os.strerror(error_code))
        return original(path, *args, **kwargs)

    monkeypatch.setattr(os, call, failing_call)


@pytest.fixture
def parent(quick_path) -> Path:
    """A directory that contains one empty, world-readable directory named `existing`."""
    (quick_path / "parent" / "existing").mkdir(parents=True)
    (quick_path / "parent" / "existing").chmod(0o755)
    return quick_path / "parent"


@pytest.mark.parametrize("error_code", ERRORS, ids=errno.errorcode.get)
@pytest.mark.parametrize(
    ("call", "name"), [("lstat", "existing"), ("listdir", "existing"), ("chmod", "existing"), ("mkdir", "new")]
)
def test_open_translates_os_errors(parent, monkeypatch, call, name, error_code):
    inject_os_error(monkeypatch, call, error_code, parent / name)
    with pytest.raises(JOB_ERRORS) as caught:
        Queue.open(parent / name, OS_CONFIG)
    monkeypatch.undo()
    assert type(caught.value) is ERRORS[error_code]
    assert str(caught.value) == f"{parent / name}: {os.strerror(error_code)}"
    assert [entry.name for entry in parent.rglob("*")] == ["existing"]
    Queue.open(parent / name, OS_CONFIG).close()


@pytest.mark.parametrize("error_code", SPACE_ERRORS | IO_ERRORS, ids=errno.errorcode.get)
def test_failed_directory_fsync_creates_no_queue(parent, monkeypatch, error_code):
    inject_os_error(monkeypatch, "fsync", error_code, parent)
    for name in ("existing", "new"):
        with pytest.raises(ERRORS[error_code]) as caught:
            Queue.open(parent / name, OS_CONFIG)
        assert type(caught.value) is ERRORS[error_code]
        assert list((parent / name).iterdir()) == []
    monkeypatch.undo()
    for name in ("existing", "new"):
        Queue.open(parent / name, OS_CONFIG).close()


@pytest.mark.parametrize("error_code", ERRORS, ids=errno.errorcode.get)
@pytest.mark.parametrize("call", ["mkdir", "rename", "fsync"])
@pytest.mark.parametrize("operation", ["snapshot", "restore"])
def test_snapshot_and_restore_translate_os_errors(parent, quick_path, monkeypatch, call, operation, error_code):
    with Queue.open(quick_path / "queue", OS_CONFIG) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(quick_path / "source")
        inject_os_error(monkeypatch, call, error_code, parent)
        with pytest.raises(JOB_ERRORS) as caught:
            queue.snapshot(parent / "s") if operation == "snapshot" else restore(quick_path / "source", parent / "s")
        monkeypatch.undo()
    assert type(caught.value) is ERRORS[error_code]
    assert str(caught.value) == f"{parent / 's'}: {os.strerror(error_code)}"
    assert [entry.name for entry in parent.iterdir()] == ["existing"]


@pytest.mark.parametrize("error_code", ERRORS, ids=errno.errorcode.get)
def test_restore_translates_read_errors(quick_path, monkeypatch, error_code):
    with Queue.open(quick_path / "queue", OS_CONFIG) as queue:
        queue.snapshot(quick_path / "snapshot")

    def failing_call(*_: object) -> None:
        raise OSError(error_code, os.strerror(error_code))

    monkeypatch.setattr(Path, "open", failing_call)
    with pytest.raises(JOB_ERRORS) as caught:
        restore(quick_path / "snapshot", quick_path / "restored")
    assert type(caught.value) is ERRORS[error_code]


def test_relative_path_in_deleted_working_directory_is_invalid(quick_path, monkeypatch):
    with Queue.open(quick_path / "queue", OS_CONFIG) as queue:
        queue.snapshot(quick_path / "snapshot")
        (quick_path / "gone").mkdir()
        monkeypatch.chdir(quick_path / "gone")
        (quick_path / "gone").rmdir()
        for call in (
            lambda: Queue.open("new", OS_CONFIG),
            lambda: queue.snapshot("new"),
            lambda: restore(quick_path / "snapshot", "new"),
            lambda: restore("snapshot", quick_path / "new"),
        ):
            with pytest.raises(InvalidPath):
                call()


def test_lock_file_errors_are_translated(quick_path):
    """The extension opens the lock file, and must translate errors the same way as the Python code."""
    for name, error_code in (("directory", errno.EISDIR), ("link", errno.ELOOP)):
        lock = quick_path / name / "telha.lock"
        lock.parent.mkdir()
        lock.mkdir() if name == "directory" else lock.symlink_to(quick_path)
        with pytest.raises(InvalidPath) as caught:
            Queue.open(lock.parent, OS_CONFIG)
        assert str(caught.value) == str(path_error(str(lock.parent), error_code))
