"""The rows of pauses: as docs/internals/format.md says, in snapshots too, and never a reason to lease what was paused."""

from __future__ import annotations

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue
from telha_queue.reports import Pause
from telha_queue.scope import Scope

ACME = Scope.named("acme")
QUICK = QueueConfig(durability="os")


def test_they_are_written_and_removed_as_the_format_says(path, clock, ldb):
    with Queue.open(path, QUICK, clock) as queue:
        queue.pause(ACME, "embed", actor="alice")
        queue.pause(ACME)
        queue.pause(kind="ingest:pdf")
        queue.pause(kind="gone")
        queue.resume(kind="gone")
    at = clock().to_bytes(8, "big")
    rows = {key: value for key, value in ldb.rows("default").items() if key.startswith(b"pause:")}
    assert rows == {
        b"pause:\1" + ACME.key + b"embed": at + b"alice",
        b"pause:\1" + ACME.key: at,
        b"pause:\0ingest:pdf": at,
    }
    assert ldb.rows("default")[b"scope:" + ACME.key] == b"acme"


def test_what_was_paused_is_so_in_a_queue_made_of_a_snapshot(path, tmp_path, clock, restored):
    with Queue.open(path, QUICK, clock) as queue:
        queue.enqueue(ACME, "embed")
        queue.pause(ACME, actor="alice")
        queue.snapshot(tmp_path / "snapshot")
        queue.resume(ACME)
    again = restored()
    assert again.paused() == [Pause(ACME, None, clock(), "alice")]
    assert again.lease_next(ACME, worker_id="w") is None
    assert again.resume(ACME)
    assert again.lease_next(ACME, worker_id="w")


def test_a_damaged_row_holds_back_what_its_key_says_before_and_after_a_repair(path, clock, ldb):
    with Queue.open(path, QUICK, clock) as queue:
        queue.enqueue(ACME, "embed")
        queue.pause(kind="embed", actor="alice")
    ldb.put("default", b"pause:\0embed", b"\xff" * 9)
    ldb.put("default", b"pause:\2what", bytes(8))
    with Queue.open(path, QUICK, clock) as queue:
        for repair in (False, True):
            assert queue.lease_next(ACME, worker_id="w") is None
            assert queue.paused() == [Pause(None, "embed", 0)]
            assert sum(queue.fsck(repair=repair).found.values()) == 2
        assert queue.fsck().is_clean
    assert [key for key in ldb.rows("default") if key.startswith(b"pause:")] == [b"pause:\0embed"]
    with Queue.open(path, QUICK, clock) as queue:
        assert queue.lease_next(ACME, worker_id="w") is None
        assert queue.resume(kind="embed")
        assert queue.lease_next(ACME, worker_id="w")
