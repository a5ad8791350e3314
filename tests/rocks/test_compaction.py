"""The files of deleted rows do not accumulate."""

from __future__ import annotations

from telha_queue import JobSpec, Queue, QueueConfig, Scope
from tests.polling import wait_until
from tests.rocks.conftest import COLUMN_FAMILIES

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", purge_after_secs=60)


def test_files_that_hold_only_tombstones_are_deleted(path, clock):
    for _ in range(10):  # each open flushes the WAL, into files whose time-ordered keys overlap no others
        with Queue.open(path, CONFIG, clock) as queue:
            queue.enqueue_many(ACME, [JobSpec("x", bytes(5000), expires_secs=600)] * 3)
            for lease in queue.lease_many(ACME, 3, worker_id="w"):
                queue.complete(lease, result=bytes(5000))
            clock.advance(secs=61)
            assert queue.reap_expired().purged == 3
    families = [COLUMN_FAMILIES.index(name) for name in ("ids", "payloads", "results", "expiries")]
    with Queue.open(path, CONFIG, clock) as queue:

        def are_files_deleted():
            queue.reap_expired()
            return not any(queue._engine.read_property(each, b"rocksdb.total-sst-files-size") for each in families)

        assert queue._engine.read_property(0, b"rocksdb.total-sst-files-size") > 0  # RocksDB knows the property
        wait_until(are_files_deleted)
