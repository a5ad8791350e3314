"""After a power failure in mode `sync`, the WAL itself shows that writes beyond the sync mark were acknowledged."""

from __future__ import annotations

import struct

import pytest
from sync_mark import SLOT_BYTES, crc32c, read_sync_mark

from telha_queue import Queue, Scope
from telha_queue.errors import CorruptionError
from tests.torture.crash.disk_model import SECTOR_BYTES
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.crash.wal_records import BLOCK_BYTES, HEADER_BYTES, batch_offsets

ACME = Scope.named("acme")


@pytest.fixture
def queue(path):
    with Queue.open(path) as opened:
        opened.enqueue(ACME, "x")
        yield opened


@pytest.fixture
def power_cut(queue, path):
    """Return a function that copies the queue with the sync mark that it has now, and returns the copy's WAL."""
    mark, crashed = (path / "telha.mark").read_bytes(), path.with_name("crashed")

    def cut():
        copy_live_directory(path, crashed)
        (crashed / "telha.mark").write_bytes(mark)
        return max(crashed.glob("*.log"))

    return cut


def overwritten(data, offset, replacement):
    return data[:offset] + replacement + data[offset + len(replacement) :]


def record(sequence):
    """Return a valid WAL record with an empty batch."""
    body = struct.pack("<QI", sequence, 0)
    crc = crc32c(b"\1" + body)
    return struct.pack("<IHB", ((crc >> 15 | crc << 17) + 0xA282EAD8) % 2**32, len(body), 1) + body


@pytest.mark.quick
@pytest.mark.parametrize("jobs", [4, 70], ids=["appended", "prefilled"])
def test_damage_before_a_later_fsync_is_detected(queue, power_cut, jobs):
    for _ in range(jobs):
        queue.enqueue(ACME, "x")
    wal = power_cut()
    data = wal.read_bytes()
    *_, earlier, damaged, last = batch_offsets(data)
    assert last < BLOCK_BYTES
    for offset, replacement in [
        (damaged, bytes(HEADER_BYTES)),
        (damaged, b"\xff" * HEADER_BYTES),
        (damaged + 4, struct.pack("<H", 20)),
        (damaged + 4, struct.pack("<H", 9000)),
        (damaged + 6, b"\5"),
        (earlier + 30, bytes(last - earlier - 30)),
    ]:
        wal.write_bytes(overwritten(data, offset, replacement))
        start = damaged if offset >= damaged else earlier
        with pytest.raises(CorruptionError, match=f"{wal.name} is damaged at byte {start}"):
            Queue.open(wal.parent)
    with Queue.open(wal.parent, recover="point_in_time") as recovered:
        assert (len(recovered.list(limit=100)), recovered.recovered is not None) == (jobs - 2, True)


@pytest.mark.parametrize("head_bytes", [0, 5, 100])
def test_later_write_may_span_two_blocks(queue, path, power_cut, head_bytes):
    def put(size):
        before = max(path.glob("*.log")).stat().st_size
        with queue.transaction() as tx:
            tx.put("family", b"key", b"v" * size)
        return before, max(path.glob("*.log")).stat().st_size

    put(20_000)
    before, after = put(1000)
    damaged, end = put(BLOCK_BYTES - HEADER_BYTES - head_bytes - (after - before - 1000) - after)
    assert end == BLOCK_BYTES - HEADER_BYTES - head_bytes
    put(1000)
    wal = power_cut()
    wal.write_bytes(overwritten(wal.read_bytes(), damaged, bytes(HEADER_BYTES)))
    with pytest.raises(CorruptionError, match=f"damaged at byte {damaged}"):
        Queue.open(wal.parent)


@pytest.mark.quick
@pytest.mark.parametrize(("tear", "distances"), [("start", [-1, 0, 10**6]), ("middle", [1, 2, 3]), ("end", [1, 2, 3])])
def test_torn_write_with_records_in_its_payload_is_not_corruption(queue, path, power_cut, tear, distances):
    records = b"".join(record(read_sync_mark(path).sequence + distance) for distance in distances)
    queue.enqueue(ACME, "x", b"p" * 3 * SECTOR_BYTES + records + b"p" * 100)
    wal = power_cut()
    data = wal.read_bytes()
    start = batch_offsets(data)[-1]
    torn = {
        "start": overwritten(data, start, bytes(SECTOR_BYTES)),
        "middle": overwritten(data, start + SECTOR_BYTES, bytes(SECTOR_BYTES)),
        "end": data[: data.index(records) + len(records)],
    }
    wal.write_bytes(torn[tear])
    with Queue.open(wal.parent) as reopened:
        assert len(reopened.list()) == 1


@pytest.mark.parametrize("rotates", [False, True])
def test_wal_is_durably_listed_before_its_first_write_is_acknowledged(queue, path, rotates):
    if rotates:
        queue.snapshot(path.with_name("snapshot"))
        queue.enqueue(ACME, "x")
    queue.enqueue(ACME, "x")
    # Only the newer slot can be unsynced, so the older one must list the WAL too.
    older = path.with_name("older")
    older.mkdir()
    start = (read_sync_mark(path).generation + 1) % 2 * SLOT_BYTES
    (older / "telha.mark").write_bytes((path / "telha.mark").read_bytes()[start : start + SLOT_BYTES] * 2)
    assert max(path.glob("*.log")).name in read_sync_mark(older).files
