"""Pause rows: their format, their inclusion in snapshots, and their effect when corrupt."""

from __future__ import annotations

import pytest

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue
from telha_queue.reports import Pause
from telha_queue.scope import Scope

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")


@pytest.mark.quick
def test_pause_row_layout(path, clock, ldb):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.pause(ACME, "embed", actor="alice")
        queue.pause(ACME)
        queue.pause(kind="ingest:pdf")
        queue.pause(kind="gone")
        queue.resume(kind="gone")
    timestamp = clock().to_bytes(8, "big")
    rows = {key: value for key, value in ldb.rows("default").items() if key.startswith(b"pause:")}
    assert rows == {
        b"pause:\1" + ACME.key + b"embed": timestamp + b"alice",
        b"pause:\1" + ACME.key: timestamp,
        b"pause:\0ingest:pdf": timestamp,
    }
    assert ldb.rows("default")[b"scope:" + ACME.key] == b"acme"


def test_pause_survives_snapshot_and_restore(path, tmp_path, clock, open_restored):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue(ACME, "embed")
        queue.pause(ACME, actor="alice")
        queue.snapshot(tmp_path / "snapshot")
        queue.resume(ACME)
    copy = open_restored()
    assert copy.paused() == [Pause(ACME, None, clock(), "alice")]
    assert copy.lease_next(ACME, worker_id="w") is None
    assert copy.resume(ACME)
    assert copy.lease_next(ACME, worker_id="w")


def test_corrupt_pause_row_applies_before_and_after_repair(path, clock, ldb):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue(ACME, "embed")
        queue.pause(kind="embed", actor="alice")
    ldb.put("default", b"pause:\0embed", b"\xff" * 9)
    ldb.put("default", b"pause:\2what", bytes(8))
    with Queue.open(path, OS_CONFIG, clock) as queue:
        for repair in (False, True):
            assert queue.lease_next(ACME, worker_id="w") is None
            assert queue.paused() == [Pause(None, "embed", 0)]
            assert sum(queue.fsck(repair=repair).found.values()) == 2
        assert queue.fsck().is_clean
    assert [key for key in ldb.rows("default") if key.startswith(b"pause:")] == [b"pause:\0embed"]
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.lease_next(ACME, worker_id="w") is None
        assert queue.resume(kind="embed")
        assert queue.lease_next(ACME, worker_id="w")
