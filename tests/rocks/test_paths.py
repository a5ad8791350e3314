"""Invalid paths are rejected before any file is created, and OS errors map to the same exceptions everywhere."""

from __future__ import annotations

import errno
import fcntl
import os
import shutil
import stat
import sys
from pathlib import Path

import pytest

from telha_queue import Queue, QueueConfig, Scope, restore
from telha_queue._internal.platform import path_of
from telha_queue.errors import InvalidPath, InvalidType, StorageError, StorageFull, StoreLocked, path_error

OS_CONFIG = QueueConfig(durability="os")
UNPRIVILEGED_ID = 65534
ACME = Scope.named("acme")
SPACE_ERRORS = {errno.ENOSPC: StorageFull, errno.EDQUOT: StorageFull}
IO_ERRORS = {errno.EIO: StorageError, errno.EROFS: StorageError, errno.EMFILE: StorageError, errno.ENOMEM: StorageError}
PATH_ERRORS = {errno.EACCES: InvalidPath, errno.EPERM: InvalidPath, errno.ENAMETOOLONG: InvalidPath}
ERRORS = SPACE_ERRORS | IO_ERRORS | PATH_ERRORS
JOB_ERRORS = (InvalidPath, StorageError)


def list_tree(root: Path) -> list[str]:
    return sorted(f"{file} {file.lstat().st_mode:o}" for file in root.rglob("*"))


@pytest.fixture
def assert_rejected(tmp_path):
    """assert_rejected(path): assert that open raises InvalidPath and creates nothing. Returns the message."""

    def check(path, **kwargs):
        before = list_tree(tmp_path)
        with pytest.raises(InvalidPath) as caught:
            Queue.open(path, OS_CONFIG, **kwargs)
        assert list_tree(tmp_path) == before
        return str(caught.value)

    return check


@pytest.mark.quick
def test_open_rejects_empty_path_and_nul(assert_rejected, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert_rejected("")
    assert_rejected("queue\0behind")
    assert_rejected(str(tmp_path / "queue\0behind"))


@pytest.mark.quick
def test_open_rejects_unencodable_path(assert_rejected, tmp_path):
    assert_rejected(str(tmp_path / "queue\ud800"))


@pytest.mark.quick
@pytest.mark.parametrize("path", [None, 7, True, b"queue", object()])
def test_open_rejects_wrong_path_type(path):
    with pytest.raises(InvalidType):
        Queue.open(path, OS_CONFIG)


def test_open_rejects_non_directory(assert_rejected, tmp_path):
    (tmp_path / "file").write_text("mine")
    assert "not a directory" in assert_rejected(tmp_path / "file")
    assert_rejected(tmp_path / "file" / "queue")
    os.mkfifo(tmp_path / "pipe")
    assert_rejected(tmp_path / "pipe")
    assert (tmp_path / "file").read_text() == "mine"


@pytest.mark.quick
@pytest.mark.parametrize("suffix", ["", "/", "/."])
def test_open_rejects_symlink(assert_rejected, tmp_path, suffix):
    (tmp_path / "empty").mkdir()
    Queue.open(tmp_path / "queue", OS_CONFIG).close()
    for target in ("empty", "queue", "nowhere"):
        link = tmp_path / f"to-{target}"
        link.symlink_to(tmp_path / target)
        assert_rejected(f"{link}{suffix}")


def test_open_allows_symlink_in_parent_path(tmp_path):
    (tmp_path / "real").mkdir()
    (tmp_path / "link").symlink_to(tmp_path / "real")
    Queue.open(tmp_path / "link" / "queue", OS_CONFIG).close()
    assert (tmp_path / "real" / "queue" / "telha.lock").exists()


def test_open_rejects_symlink_or_directory_as_lock_file(assert_rejected, tmp_path):
    (tmp_path / "mine").write_text("mine")
    for name in ("link", "directory"):
        (tmp_path / name).mkdir()
    (tmp_path / "link" / "telha.lock").symlink_to(tmp_path / "mine")
    (tmp_path / "directory" / "telha.lock").mkdir()
    assert_rejected(tmp_path / "link")
    assert_rejected(tmp_path / "directory")
    assert (tmp_path / "mine").read_text() == "mine"


def test_open_does_not_create_missing_parent(assert_rejected, tmp_path):
    assert "parent" in assert_rejected(tmp_path / "missing" / "queue")


def test_open_rejects_overlong_path(assert_rejected, tmp_path):
    assert_rejected(tmp_path / ("n" * 300))
    assert len(assert_rejected(str(tmp_path) + "/long" * 1000)) < 300
    assert_rejected(tmp_path / ("é" * 140))  # 280 bytes


@pytest.mark.quick
def test_open_rejects_directory_with_unrelated_files(assert_rejected, tmp_path):
    foreign = tmp_path / "foreign"
    foreign.mkdir()
    for name in (".hidden", "CURRENT"):
        (foreign / name).write_text("mine")
        assert "do not belong to a queue" in assert_rejected(foreign)
    assert (foreign / "CURRENT").read_text() == "mine"


def test_create_false_rejects_missing_queue(assert_rejected, tmp_path):
    (tmp_path / "empty").mkdir()
    for name in ("missing", "empty", "missing/queue"):
        assert "no queue" in assert_rejected(tmp_path / name, create=False)


def test_create_false_opens_existing_queue(path):
    Queue.open(path, OS_CONFIG).close()
    Queue.open(path, OS_CONFIG, create=False).close()


def test_create_false_rejects_partially_created_queue(assert_rejected, tmp_path):
    (tmp_path / "early").mkdir()
    (tmp_path / "early" / "telha.lock").write_text("1")
    with pytest.raises(InvalidPath, match="no queue"):
        Queue.open(tmp_path / "early", OS_CONFIG, create=False)
    Queue.open(tmp_path / "early", OS_CONFIG).close()


def test_lock_in_path_name_does_not_cause_store_locked(tmp_path):
    path = tmp_path / "LOCKS"
    Queue.open(path, OS_CONFIG).close()
    (path / "CURRENT").write_text("MANIFEST-999999\n")
    with pytest.raises(Exception, match="LOCKS") as caught:
        Queue.open(path, OS_CONFIG)
    assert not isinstance(caught.value, StoreLocked)


@pytest.mark.parametrize("mask", [0o000, 0o022, 0o077])
def test_directory_is_owner_only(path, mask):
    previous = os.umask(mask)
    try:
        Queue.open(path, OS_CONFIG).close()
    finally:
        os.umask(previous)
    assert stat.S_IMODE(path.stat().st_mode) == 0o700
    assert stat.S_IMODE((path / "telha.lock").stat().st_mode) & 0o077 == 0


def test_open_accepts_unusual_names(tmp_path):
    not_utf8 = [] if sys.platform == "darwin" else [os.fsdecode(b"\xff\xfe")]
    for name in (" ", "é☃", "-rf", "a\nb", "%s%d", "n" * 255, *not_utf8):
        Queue.open(tmp_path / name, OS_CONFIG).close()
        assert (tmp_path / name / "telha.lock").exists()


PERMISSION_CASES = {
    "parent that cannot be searched": ("{root}/closed/queue", "closed", 0o000),
    "parent that cannot be written": ("{root}/closed/queue", "closed", 0o555),
    "directory that cannot be listed": ("{root}/closed", "closed", 0o311),
    "directory that cannot be written": ("{root}/closed", "closed", 0o555),
}


@pytest.mark.parametrize("case", PERMISSION_CASES)
def test_open_without_permission_creates_nothing(run_child, tmp_path, case):
    template, name, mode = PERMISSION_CASES[case]
    root = _make_world_accessible(tmp_path)
    (root / name).mkdir()
    os.chown(root / name, *_owner())
    (root / name).chmod(mode)
    program = f"""
import telha_queue.engines.rocks  # before setuid: the other user may not be able to read this source tree
if os.getuid() == 0:
    os.setgroups([]), os.setgid({UNPRIVILEGED_ID}), os.setuid({UNPRIVILEGED_ID})
try:
    Queue.open(PATH, OS_CONFIG)
except InvalidPath as error:
    emit("rejected" if "ermission" in str(error) else error)
"""
    assert run_child(program, directory=Path(template.format(root=root))) == ["rejected"]
    (root / name).chmod(0o700)
    assert not list((root / name).iterdir())


def test_open_rejects_queue_of_another_user(run_child, tmp_path):
    root = _make_world_accessible(tmp_path)
    Queue.open(root / "queue", OS_CONFIG).close()
    (root / "queue").chmod(0o755)
    if os.getuid() != 0:
        pytest.skip("needs a second user")
    program = f"""
import telha_queue.engines.rocks
os.setgroups([]), os.setgid({UNPRIVILEGED_ID}), os.setuid({UNPRIVILEGED_ID})
try:
    Queue.open(PATH, OS_CONFIG)
except InvalidPath as error:
    emit("rejected")
"""
    assert run_child(program, directory=root / "queue") == ["rejected"]


def _owner() -> tuple[int, int]:
    return (UNPRIVILEGED_ID, UNPRIVILEGED_ID) if os.getuid() == 0 else (os.getuid(), os.getgid())


def _make_world_accessible(tmp_path: Path) -> Path:
    """Make `tmp_path` and its parents accessible to other users, and return it."""
    for directory in (tmp_path, *tmp_path.parents):
        if directory.owner() == tmp_path.owner() and directory != Path("/"):
            directory.chmod(directory.stat().st_mode | 0o055)
        if directory == Path(os.path.realpath("/tmp")):
            break
    return tmp_path


def test_deleted_queue_can_be_recreated(path):
    Queue.open(path, OS_CONFIG).close()
    shutil.rmtree(path)
    Queue.open(path, OS_CONFIG).close()


def inject_os_error(monkeypatch, call, error_code, root):
    """Make `os.<call>` fail with `error_code` for paths under `root`."""
    module, call = (fcntl, "fcntl") if (call, sys.platform) == ("fsync", "darwin") else (os, call)
    original = getattr(module, call)

    def failing_call(path, *args, **kwargs):
        if module is fcntl and args[0] != fcntl.F_FULLFSYNC:
            return original(path, *args)
        target = path_of(path) if isinstance(path, int) else os.path.abspath(path)
        if target.startswith(str(root)):
            raise OSError(error_code, os.strerror(error_code))
        return original(path, *args, **kwargs)

    monkeypatch.setattr(module, call, failing_call)


@pytest.fixture
def parent(tmpfs_path) -> Path:
    """A directory that contains one empty, world-readable directory named `existing`."""
    (tmpfs_path / "parent" / "existing").mkdir(parents=True)
    (tmpfs_path / "parent" / "existing").chmod(0o755)
    return tmpfs_path / "parent"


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
def test_snapshot_and_restore_translate_os_errors(parent, tmpfs_path, monkeypatch, call, operation, error_code):
    with Queue.open(tmpfs_path / "queue", OS_CONFIG) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(tmpfs_path / "source")
        inject_os_error(monkeypatch, call, error_code, parent)
        with pytest.raises(JOB_ERRORS) as caught:
            queue.snapshot(parent / "s") if operation == "snapshot" else restore(tmpfs_path / "source", parent / "s")
        monkeypatch.undo()
    assert type(caught.value) is ERRORS[error_code]
    assert str(caught.value) == f"{parent / 's'}: {os.strerror(error_code)}"
    assert [entry.name for entry in parent.iterdir()] == ["existing"]


@pytest.mark.parametrize("error_code", ERRORS, ids=errno.errorcode.get)
def test_restore_translates_read_errors(tmpfs_path, monkeypatch, error_code):
    with Queue.open(tmpfs_path / "queue", OS_CONFIG) as queue:
        queue.snapshot(tmpfs_path / "snapshot")

    def failing_call(*_: object) -> None:
        raise OSError(error_code, os.strerror(error_code))

    monkeypatch.setattr(Path, "open", failing_call)
    with pytest.raises(JOB_ERRORS) as caught:
        restore(tmpfs_path / "snapshot", tmpfs_path / "restored")
    assert type(caught.value) is ERRORS[error_code]


def test_relative_path_in_deleted_working_directory_is_invalid(tmpfs_path, monkeypatch):
    with Queue.open(tmpfs_path / "queue", OS_CONFIG) as queue:
        queue.snapshot(tmpfs_path / "snapshot")
        (tmpfs_path / "gone").mkdir()
        monkeypatch.chdir(tmpfs_path / "gone")
        (tmpfs_path / "gone").rmdir()
        for call in (
            lambda: Queue.open("new", OS_CONFIG),
            lambda: queue.snapshot("new"),
            lambda: restore(tmpfs_path / "snapshot", "new"),
            lambda: restore("snapshot", tmpfs_path / "new"),
        ):
            with pytest.raises(InvalidPath):
                call()


def test_lock_file_errors_are_translated(tmpfs_path):
    """The extension opens the lock file, and must translate errors the same way as the Python code."""
    for name, error_code in (("directory", errno.EISDIR), ("link", errno.ELOOP)):
        lock = tmpfs_path / name / "telha.lock"
        lock.parent.mkdir()
        lock.mkdir() if name == "directory" else lock.symlink_to(tmpfs_path)
        with pytest.raises(InvalidPath) as caught:
            Queue.open(lock.parent, OS_CONFIG)
        assert str(caught.value) == str(path_error(str(lock.parent), error_code))
