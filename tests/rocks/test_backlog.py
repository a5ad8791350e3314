"""`waiting` limits stay exact when commits overlap, after a crash and after a failed write."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope, Unique
from telha_queue.errors import BacklogFull
from tests.torture.crash.live_copy import copy_live_directory

ACME = Scope.named("acme")


@pytest.fixture(params=["sync", "os"])
def queue(request, path, clock):
    with Queue.open(path, QueueConfig(durability=request.param), clock) as opened:
        opened.set_limit("backlog", by="group", waiting=3)
        yield opened


def in_threads(function, count):
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(function, range(count)))


def test_concurrent_producers_fill_each_backlog_exactly(queue):
    def produce(i):
        with suppress(BacklogFull):
            queue.enqueue(ACME, "work", group=str(i // 8), unique=Unique(str(i)) if i % 2 else None)

    in_threads(produce, 8 * 30)
    assert [len(queue.list(group=str(group))) for group in range(30)] == [3] * 30


def test_rejected_batches_take_no_room_from_concurrent_producers(queue):
    queue.set_limit("backlog", by="group", waiting=500)

    def produce(i):
        with pytest.raises(BacklogFull):
            queue.enqueue_many(ACME, [JobSpec("work", group="a")] * 501, atomic=True)
        queue.enqueue_many(ACME, [JobSpec("work", group="a")] * 10, atomic=True)

    in_threads(produce, 50)
    assert len(queue.list(limit=1000)) == 500


@pytest.mark.quick
def test_concurrent_replacements_fit_in_a_full_backlog(queue):
    in_threads(lambda i: queue.enqueue(ACME, "work", group="a", unique=Unique(str(i % 3), on_conflict="replace")), 60)
    assert queue.ready_count() == 3


def test_backlog_is_recounted_after_a_crash(queue, path, clock):
    first = queue.enqueue(ACME, "work", group="a", delay_secs=60)
    queue.enqueue(ACME, "work", group="a", depends_on=[first])
    copy_live_directory(path, path.with_name("crashed"))
    with Queue.open(path.with_name("crashed"), clock=clock) as reopened:
        reopened.enqueue(ACME, "work", group="a")
        with pytest.raises(BacklogFull):
            reopened.enqueue(ACME, "work", group="a")


def test_failed_write_releases_its_reservation(run_with_disk_faults):
    program = """
queue.set_limit("backlog", kinds="new", waiting=1)
queue.enqueue(ACME, "other")
set_faults(write=errno.EIO)
try:
    queue.enqueue(ACME, "new lost")
except StorageError:
    set_faults()
queue.reopen()
queue.lease_next(ACME, "new", worker_id="w")  # the failed write may have been recovered
emit(queue.enqueue(ACME, "new kept").kind)
"""
    assert run_with_disk_faults(program, "os") == ["new kept"]
