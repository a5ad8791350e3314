"""The sync mark covers every synced write as soon as it is acknowledged, and survives the loss of its own updates."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest
from sync_mark import SLOT_BYTES, read_sync_mark

from telha_queue import JobState, Queue, Scope
from telha_queue.errors import CorruptionError
from tests.torture.crash.live_copy import copy_live_directory

ACME = Scope.named("acme")
JOBS = 40
WRITER = f"""
from pathlib import Path
how = sys.argv[2]
queue = Queue.open(PATH, QueueConfig(durability="os" if how in ("flush", "call") else "sync"))
if how == "reopen":
    queue.reopen()
if how == "rotate":
    queue.snapshot(PATH + ".snapshot")
wal = max(Path(PATH).glob("*.log"))
for _ in range({JOBS}):
    emit(wal.stat().st_size)
    queue.enqueue(ACME, "x", durability="sync" if how == "call" else None)
if how == "flush":
    queue.flush()
os.kill(os.getpid(), signal.SIGKILL)
"""


def flipped(data: bytes, offset: int) -> bytes:
    return data[:offset] + bytes([data[offset] ^ 4]) + data[offset + 1 :]


def count_pending(path: Path) -> int:
    with Queue.open(path) as queue:
        return queue.counts()[JobState.PENDING]


@pytest.mark.parametrize("how", ["sync", "reopen", "rotate", "flush", "call"])
def test_damage_to_synced_wal_is_detected_after_kill(path, run_child, how):
    last_record = int(run_child(WRITER, how, code=-9)[-1])
    wal = max(path.glob("*.log"))
    data = wal.read_bytes()
    length_field = last_record + 5
    flips = [flipped(data, offset) for offset in (10, length_field, len(data) - 1)]
    for damaged in (*flips, data[:last_record], data[:-1], b""):
        wal.write_bytes(damaged)
        with pytest.raises(CorruptionError, match=wal.name):
            Queue.open(path)
    wal.unlink()
    with pytest.raises(CorruptionError, match=f"{wal.name} is missing, but {len(data)} bytes had been synced"):
        Queue.open(path)
    wal.write_bytes(data)
    assert count_pending(path) == JOBS


def test_each_group_sync_updates_the_mark(path, run_child):
    """Two updates within one generation show that they do not wait for the mark's periodic fsync."""
    run_child(
        """
from pathlib import Path
from sync_mark import read_sync_mark
queue = Queue.open(PATH, QueueConfig(durability="group", group_sync_ms=1))
[wal] = Path(PATH).glob("*.log")
def marked_generation():
    queue.enqueue(ACME, "x")
    while True:
        try:
            mark = read_sync_mark(Path(PATH))
        except AssertionError:  # read during an update
            continue
        if mark.files.get(wal.name) == wal.stat().st_size:
            return mark.generation
assert any(marked_generation() == marked_generation() for _ in range(10))
os.kill(os.getpid(), signal.SIGKILL)
""",
        code=-9,
    )
    [wal] = path.glob("*.log")
    os.truncate(wal, wal.stat().st_size - 1)
    with pytest.raises(CorruptionError, match=wal.name):
        Queue.open(path)


def test_recovery_after_kill_counts_the_lost_rows(path, run_child):
    offsets = run_child(WRITER, "sync", code=-9)
    os.truncate(max(path.glob("*.log")), int(offsets[-3]))
    with Queue.open(path, recover="point_in_time") as queue:
        assert queue.recovered is not None
        assert queue.recovered.lost_rows == 6  # a record and an id row per job
    assert count_pending(path) == JOBS - 3


def test_torn_update_after_wal_deletion_is_not_corruption(path, run_child):
    run_child(WRITER, "rotate", code=-9)
    shutil.copytree(path, path.with_name("copy"))
    mark = path / "telha.mark"
    mark.write_bytes(flipped(mark.read_bytes(), read_sync_mark(path).generation % 2 * SLOT_BYTES + 40))
    assert count_pending(path) == count_pending(path.with_name("copy")) == JOBS


@pytest.mark.quick
def test_mark_truncated_while_open_is_rewritten(path):
    crashed = path.with_name("crashed")
    with Queue.open(path) as queue:
        os.truncate(path / "telha.mark", 0)
        queue.enqueue(ACME, "x")
        copy_live_directory(path, crashed)
    assert count_pending(crashed) == 1
