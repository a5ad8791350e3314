"""An open queue stays bound to its directory, even if its path later resolves to another one."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from telha_queue import Queue, QueueConfig, Scope, restore
from telha_queue.errors import InvalidPath, StorageError, StoreLocked
from telha_queue.server.tokens import Permission, Tokens
from tests.selection import scaled

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)

WORKLOAD_PREAMBLE = """
import subprocess
def open_queue(path):
    queue = Queue.open(path, QueueConfig(durability=sys.argv[2], memtable_bytes=65536))
    for n in range(30):
        queue.enqueue(ACME, f"early{n}")
    return queue
def run_workload(queue):  # writes enough to rotate WALs, create SST files and delete old WALs
    for n in range(300):
        queue.enqueue(ACME, f"late{n}", os.urandom(1000))
    queue.flush()
    queue.reopen()
    queue.enqueue(ACME, "last")
    queue.snapshot(os.path.join(PATH, "snapshot"))
    assert sum(queue.counts(ACME).values()) == 331
"""


@pytest.fixture(params=["sync", "group", "os"])
def durability(request):
    return request.param


@pytest.fixture
def root(tmp_path) -> Path:
    """A directory with subdirectories `one` and `two`, and a closed queue at `two/jobs`."""
    (tmp_path / "one").mkdir()
    (tmp_path / "two").mkdir()
    populate(tmp_path / "two" / "jobs")
    return tmp_path


def populate(path: Path) -> None:
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        for n in range(50):
            queue.enqueue(ACME, f"other{n}", os.urandom(100))


def force_new_file(queue: Queue) -> None:
    """Write enough to make RocksDB create a file."""
    for _ in range(1000):
        queue.enqueue(ACME, "x", bytes(1000))


def read_files(path: Path) -> dict[str, bytes]:
    """Return the contents of every file except the lock file, which changes with the owner."""
    return {file.name: file.read_bytes() for file in path.iterdir() if file.name != "telha.lock"}


def stored_kinds(path: Path) -> list[str]:
    """Assert that fsck finds nothing, and return the kind of every job."""
    with Queue.open(path, SMALL_MEMTABLE_CONFIG, create=False) as queue:
        assert queue.fsck().found == {}
        return [job.kind for job in queue.list(limit=1000)]


WORKLOAD_KINDS = [f"early{n}" for n in range(30)] + [f"late{n}" for n in range(300)] + ["last"]
OTHER_KINDS = [f"other{n}" for n in range(50)]


def test_relative_path_survives_chdir(run_child, tmp_path, durability):
    run_child(
        WORKLOAD_PREAMBLE + "os.chdir(PATH)\nqueue = open_queue('jobs')\nos.chdir('/')\nrun_workload(queue)",
        durability,
        directory=tmp_path,
    )
    assert stored_kinds(tmp_path / "jobs") == WORKLOAD_KINDS
    restore(tmp_path / "snapshot", tmp_path / "restored")
    assert stored_kinds(tmp_path / "restored") == WORKLOAD_KINDS


@pytest.mark.parametrize("redirection", ["chdir", "symlink"])
def test_queue_at_redirected_path_is_untouched(run_child, root, durability, redirection):
    before = read_files(root / "two" / "jobs")
    retarget_link = "os.unlink('current'), os.symlink('two', 'current')"
    run_child(
        WORKLOAD_PREAMBLE + "os.chdir(PATH)\nos.symlink('one', 'current')\n"
        f"queue = open_queue(PATH + '/current/jobs')\n{retarget_link}\nrun_workload(queue)"
        if redirection == "symlink"
        else WORKLOAD_PREAMBLE
        + "os.chdir(PATH + '/one')\nqueue = open_queue('jobs')\nos.chdir(PATH + '/two')\nrun_workload(queue)",
        durability,
        directory=root,
    )
    assert read_files(root / "two" / "jobs") == before
    assert stored_kinds(root / "one" / "jobs") == WORKLOAD_KINDS
    assert stored_kinds(root / "two" / "jobs") == OTHER_KINDS


def test_queues_with_same_relative_path_are_independent(run_child, root, durability):
    run_child(
        WORKLOAD_PREAMBLE
        + """
os.chdir(PATH + "/two")
other = Queue.open("jobs", OS_CONFIG)
os.chdir(PATH + "/one")
queue = open_queue("jobs")
os.chdir(PATH + "/two")
run_workload(queue)
other.reopen()
other.enqueue(ACME, "more")
os.kill(os.getpid(), signal.SIGKILL)
""",
        durability,
        directory=root,
        code=-9,
    )
    assert stored_kinds(root / "one" / "jobs") == WORKLOAD_KINDS
    assert stored_kinds(root / "two" / "jobs") == [*OTHER_KINDS, "more"]


def test_renamed_queue_keeps_working_and_frees_old_path(run_child, root, durability):
    queue, renamed = root / "jobs", root / "jobs.bad"
    with Queue.open(root / "two" / "jobs", SMALL_MEMTABLE_CONFIG) as other:
        other.snapshot(root / "saved")
    run_child(
        WORKLOAD_PREAMBLE
        + """
from telha_queue import restore
jobs = os.path.join(PATH, "jobs")
queue = open_queue(jobs)
os.rename(jobs, jobs + ".bad")
restore(os.path.join(PATH, "saved"), jobs)
with Queue.open(jobs) as other:
    run_workload(queue)
    other.enqueue(ACME, "more")
try:
    Queue.open(jobs + ".bad")
except StoreLocked as error:
    assert error.pid == os.getpid()
else:
    raise AssertionError("the directory was opened twice")
os.kill(os.getpid(), signal.SIGKILL)
""",
        durability,
        directory=root,
        code=-9,
    )
    assert stored_kinds(queue) == [*OTHER_KINDS, "more"]
    assert stored_kinds(renamed) == WORKLOAD_KINDS


@pytest.mark.quick
def test_deleted_queue_fails_without_touching_its_replacement(tmp_path):
    path = tmp_path / "jobs"
    queue = Queue.open(path, SMALL_MEMTABLE_CONFIG)
    shutil.rmtree(path)
    populate(path)
    before = read_files(path)
    with pytest.raises(StorageError, match=r"jobs \(deleted\)"):
        force_new_file(queue)
    with pytest.raises(StorageError):
        queue.reopen()
    with pytest.raises(StorageError):
        queue.snapshot(tmp_path / "snapshot")
    queue.close()
    assert read_files(path) == before
    assert stored_kinds(path) == OTHER_KINDS


@pytest.mark.skipif("ASAN_OPTIONS" in os.environ, reason="the sanitizer needs /proc")
def test_replacement_is_also_untouched_without_proc(tmp_path):
    python = ["unshare", "--mount", "sh", "-c", 'mount -t tmpfs none /proc && exec "$0" "$@"', sys.executable, "-c"]
    if not shutil.which("unshare") or subprocess.run([*python, ""], check=False).returncode:
        pytest.skip("needs a mount namespace, and a Python that starts without /proc")
    program = """if True:
        import os, pathlib, runpy, sys
        assert not os.listdir("/proc")
        runpy.run_path(sys.argv[1])[sys.argv[2]](pathlib.Path(sys.argv[3]))
    """
    test = test_deleted_queue_fails_without_touching_its_replacement.__name__
    subprocess.run([*python, program, __file__, test, tmp_path], check=True)


@pytest.mark.quick
def test_renamed_queue_stays_locked_and_rejects_nested_snapshot(tmp_path):
    with Queue.open(tmp_path / "jobs", SMALL_MEMTABLE_CONFIG) as queue:
        (tmp_path / "jobs").rename(tmp_path / "moved")
        with pytest.raises(StoreLocked, match="moved"):
            Queue.open(tmp_path / "moved", SMALL_MEMTABLE_CONFIG)
        with pytest.raises(InvalidPath, match="moved"):
            queue.snapshot(tmp_path / "moved" / "snapshot")
        assert Queue.open(tmp_path / "jobs", SMALL_MEMTABLE_CONFIG).close() is None


def test_queue_that_keeps_changing_places_with_another_reads_only_its_own_files(root, run_concurrently):
    ours, other, aside = root / "one" / "jobs", root / "two" / "jobs", root / "one" / "aside"
    done, rounds = threading.Event(), scaled(20)

    def swap():
        while not done.wait(0.0002):
            for source, target in [(ours, aside), (other, ours), (ours, other), (aside, ours)]:
                source.rename(target)

    def work():
        try:
            for n in range(rounds):
                queue.enqueue(ACME, "ours")
                queue.reopen()
                queue.snapshot(root / f"snapshot{n}")
                assert not (root / f"snapshot{n}" / "telha.no-tokens").exists()
                assert all(tokens.is_enabled for _ in range(200))
        finally:
            done.set()

    with Queue.open(ours, SMALL_MEMTABLE_CONFIG) as queue:
        tokens = Tokens(ours)
        tokens.create("worker", None, list(Permission))
        run_concurrently(swap, work)
    assert (stored_kinds(ours), stored_kinds(other)) == (["ours"] * rounds, OTHER_KINDS)
    assert [(path / "telha.last-snapshot").exists() for path in (ours, other)] == [True, False]


@pytest.mark.quick
def test_errors_report_real_directory_path(tmp_path):
    with Queue.open(tmp_path / "jobs", SMALL_MEMTABLE_CONFIG) as queue:
        (tmp_path / "jobs").rename(tmp_path / "moved")
        (tmp_path / "moved" / "CURRENT").write_text("nonsense")
        with pytest.raises(StorageError) as caught:
            queue.reopen()
        assert "/proc" not in str(caught.value)
    (tmp_path / "moved" / "CURRENT").unlink()
    (tmp_path / "moved" / "CURRENT").mkdir()
    with pytest.raises(StorageError, match=f"^{tmp_path}/moved: ") as caught:
        Queue.open(tmp_path / "moved", SMALL_MEMTABLE_CONFIG)
    assert "/proc" not in str(caught.value)
