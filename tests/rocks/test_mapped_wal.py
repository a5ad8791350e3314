"""A busy WAL in mode `os` is written through a mapping, without weakening recovery or error reporting."""

from __future__ import annotations

import inspect
import os
import shutil
import signal
from pathlib import Path
from random import Random

import pytest
from sync_mark import read_sync_mark

from telha_queue import Queue, QueueConfig, Scope, restore
from tests.polling import wait_until
from tests.seed import SEED
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.crash.mounts import can_mount, tmpfs

ACME = Scope.named("acme")
PAGE_BYTES = 4096

pytestmark = [
    pytest.mark.linux,
    pytest.mark.skipif(tuple(map(int, os.uname().release.split(".")[:2])) < (5, 14), reason="mapping needs Linux 5.14"),
    pytest.mark.skipif("ASAN_OPTIONS" in os.environ, reason="a sanitized build is too slow to start mapping"),
]


def is_mapped():
    with open("/proc/self/maps") as maps:
        return any(line.endswith(".log\n") for line in maps)


def enqueue_until_mapped(queue, count=0):
    """Number the payloads from `count`, and return the next number."""
    while True:
        for _ in range(500):
            queue.enqueue(ACME, "x", b"%d" % count)
            count += 1
        if is_mapped():
            return count
        assert count < 200_000


PRELUDE = inspect.getsource(is_mapped) + inspect.getsource(enqueue_until_mapped)
ENQUEUE_UNTIL_ERROR = """
try:
    while True:
        queue.enqueue(ACME, "x", b"%d" % count)
        count += 1
except expected_error:
    emit(count)
os.kill(os.getpid(), signal.SIGKILL)
"""


def stored_count(path: Path) -> int:
    """Return the number of jobs, which must be the first ones enqueued."""
    with Queue.open(path) as queue:
        numbers, after = [], None
        while jobs := queue.list(ACME, limit=1000, after=after):
            numbers += [int(job.payload) for job in jobs]
            after = jobs[-1].key
    assert numbers == list(range(len(numbers)))
    return len(numbers)


@pytest.fixture
def path(tmpfs_path):
    return tmpfs_path / "queue"


@pytest.fixture
def queue(path):
    with Queue.open(path, QueueConfig(durability="os")) as opened:
        yield opened


def test_kill_loses_nothing(path, run_child):
    program = """
queue = Queue.open(PATH, QueueConfig(durability="os"))
emit(enqueue_until_mapped(queue))
os.kill(os.getpid(), signal.SIGKILL)
"""
    (count,) = run_child(PRELUDE + program, code=-9)
    assert max(path.glob("*.log")).read_bytes().endswith(b"\0")
    assert stored_count(path) == int(count)


def test_power_failure_keeps_a_prefix_with_the_flushed_jobs(queue, path):
    rng, crashed, image = Random(SEED), path.with_name("crashed"), path.with_name("image")
    flushed = enqueue_until_mapped(queue)
    queue.flush()
    count = enqueue_until_mapped(queue, flushed)
    copy_live_directory(path, crashed)
    wal = max(crashed.glob("*.log"))
    synced, written = read_sync_mark(crashed).files[wal.name], len(wal.read_bytes().rstrip(b"\0"))
    for start in (synced, *rng.sample(range(synced, written - 1000), 2)):
        shutil.copytree(crashed, image)
        with (image / wal.name).open("r+b") as file:  # an older version of this page reached the disk
            file.seek(start)
            file.write(bytes(PAGE_BYTES - start % PAGE_BYTES + 500))
        assert flushed <= stored_count(image) < count
        shutil.rmtree(image)


def test_snapshot_and_close_omit_the_zeros(queue, path):
    count = enqueue_until_mapped(queue)
    queue.snapshot(path.with_name("snapshot"))
    total = enqueue_until_mapped(queue, count)
    queue.close()
    wal = max(path.glob("*.log"))
    assert wal.stat().st_size == read_sync_mark(path).files[wal.name]
    assert not is_mapped()
    restore(path.with_name("snapshot"), path.with_name("restored"))
    assert (stored_count(path.with_name("restored")), stored_count(path)) == (count, total)


@pytest.mark.quick
def test_occasional_writes_use_no_mapping(queue):
    enqueue_until_mapped(queue)
    wait_until(lambda: queue.enqueue(ACME, "x") and not is_mapped())


def test_file_size_limit_raises_an_error_instead_of_a_signal(path, run_child):
    program = """
import resource
queue = Queue.open(PATH, QueueConfig(durability="os"))
count = enqueue_until_mapped(queue)
limit = max(os.stat(f"{PATH}/{name}").st_size for name in os.listdir(PATH)) + 300_000
resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
expected_error = StorageError
"""
    (count,) = run_child(PRELUDE + program + ENQUEUE_UNTIL_ERROR, code=-9)
    assert stored_count(path) == int(count)


@pytest.mark.quick
def test_full_disk_raises_an_error_instead_of_a_signal(tmp_path, run_child):
    """Unlike a file size limit, a full disk also fails a page fault within the file."""
    if not can_mount():
        pytest.skip("no permission to mount")
    program = """
queue = Queue.open(sys.argv[2], QueueConfig(durability="os"))
count = enqueue_until_mapped(queue)
expected_error = StorageFull
"""
    with tmpfs(tmp_path / "disk", 24 << 20) as disk:
        (disk / "ballast").write_bytes(bytes(16 << 20))
        (count,) = run_child(PRELUDE + program + ENQUEUE_UNTIL_ERROR, disk / "queue", code=-9)
        (disk / "ballast").unlink()
        assert stored_count(disk / "queue") == int(count)


def test_failed_page_fault_does_not_kill_the_process(path, run_child):
    program = """
queue = Queue.open(PATH, QueueConfig(durability="os"))
for _ in range(3):  # the mapping may expire before the truncation
    enqueue_until_mapped(queue)
    os.truncate(max(f"{PATH}/{name}" for name in os.listdir(PATH) if name.endswith(".log")), 0)
    queue.enqueue(ACME, "x")
    if is_mapped():
        break
os._exit(0)
"""
    run_child(PRELUDE + program)


@pytest.mark.parametrize("cause", ["mapping[0]", "os.kill(os.getpid(), signal.SIGBUS)"])
def test_any_other_bus_error_reaches_the_previous_handler(path, run_child, cause):
    program = f"""
import faulthandler, mmap, resource, tempfile
faulthandler.disable()
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
enqueue_until_mapped(queue := Queue.open(PATH, QueueConfig(durability="os")))
file = tempfile.TemporaryFile()
file.truncate(1)
mapping = mmap.mmap(file.fileno(), 1)
file.truncate(0)
{cause}
"""
    run_child(PRELUDE + program, code=-signal.SIGBUS)


def test_nothing_is_mapped_under_another_handler(path, run_child):
    program = """
enqueue_until_mapped(queue := Queue.open(PATH, QueueConfig(durability="os")))
signal.signal(signal.SIGBUS, signal.SIG_DFL)
while is_mapped():
    queue.enqueue(ACME, "x")
for _ in range(20):
    for _ in range(500):
        queue.enqueue(ACME, "x")
    assert not is_mapped()
"""
    run_child(PRELUDE + program)
