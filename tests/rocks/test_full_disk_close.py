"""Closing a queue does not wait for disk space."""

from __future__ import annotations

import pytest

from tests.selection import quick_for
from tests.torture.crash import mounts

pytestmark = pytest.mark.linux(tool="mount")

PROGRAM = """
import os, shutil, sys
from pathlib import Path

# The flush must begin to report its error before the close reaches RocksDB, and finish afterwards. One CPU makes the
# first likely. The report lists the directory, so many files make the second likely.
os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
directory = Path(sys.argv[1])
queue = Queue.open(directory, QueueConfig(durability="os", memtable_bytes=512 * 1024))
for number in range(10_000):
    (directory / f"note {{number}}").touch()
queue.enqueue(Scope.SYSTEM, "x", os.urandom(600_000))
ballast = directory.with_name("ballast")
ballast.write_bytes(bytes(shutil.disk_usage(directory).free - {free_bytes}))
try:
    queue.close()  # its last write starts a flush
except StorageFull:
    print("full")
ballast.unlink()
with Queue.open(directory) as queue:
    print(sum(queue.counts().values()))
"""


@pytest.fixture
def directory(tmp_path):
    if not mounts.can_mount():
        pytest.skip("no permission to mount")
    with mounts.tmpfs(tmp_path / "disk", 16 << 20) as disk:
        yield disk / "queue"


@pytest.mark.parametrize("attempt", quick_for(range(5), 0))
def test_close_while_a_flush_fails(directory, run_child, attempt):
    # Rarely, the flush takes the free page before the write that started it does.
    assert run_child(PROGRAM.format(free_bytes=4096), directory=directory) in (["1"], ["full", "1"])


def test_close_reports_its_failed_write_and_unlocks_the_directory(directory, run_child):
    assert run_child(PROGRAM.format(free_bytes=0), directory=directory) == ["full", "1"]
