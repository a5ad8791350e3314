"""The batched writes that start and end leases."""

import threading

import pytest

from telha_queue import JobState, Queue
from telha_queue.contrib.celery import leases as module
from telha_queue.contrib.celery.leases import Leases
from telha_queue.contrib.celery.outcomes import ACKNOWLEDGED, Outcome
from telha_queue.errors import StorageError
from telha_queue.testing import memory_queue
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.support import SCOPE

pytestmark = pytest.mark.quick


@pytest.fixture
def jobs():
    with memory_queue() as queue:
        for _ in range(3):
            queue.enqueue(SCOPE, "q:task")
        yield queue


def test_lost_lease_does_not_affect_its_batch(jobs):
    leases = Leases(jobs, 30, "w")
    tags = leases.lease(SCOPE, ["q:"], 3)
    ids = [leases.job(tag).job_id for tag in tags]
    jobs.cancel(SCOPE, ids[1])
    leases.end(tags[0], ACKNOWLEDGED)
    leases.start(tags[1])
    leases.end(tags[2], Outcome(error="no good"))
    leases.flush()
    assert [jobs.find(each).dead_reason for each in ids] == [None, "cancelled", "not_retryable"]
    assert (jobs.find(ids[0]).state, len(leases)) == (JobState.COMPLETED, 0)


@pytest.mark.parametrize("repeats_writes", [False, True])
def test_write_after_an_outage(jobs, monkeypatch, repeats_writes):
    def fail(_):
        raise StorageError("the disk is full")

    leases = Leases(jobs, 30, "w", repeats_writes=repeats_writes)
    leases.end(leases.lease(SCOPE, ["q:"], 1)[0], ACKNOWLEDGED)
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "transaction", fail)
        with pytest.raises(StorageError):
            leases.flush()
    leases.flush()
    assert (jobs.counts(SCOPE)[JobState.COMPLETED], len(leases)) == (repeats_writes, 0)


def test_signal_handler_can_wait_for_a_thread_that_flushes(jobs, monkeypatch):
    def interrupt(queue):
        monkeypatch.setattr(Queue, "transaction", transaction)
        thread.start()
        thread.join(TIMEOUT_SECS)
        assert not thread.is_alive()
        return transaction(queue)

    leases, transaction = Leases(jobs, 30, "w"), Queue.transaction
    thread = threading.Thread(target=leases.flush)
    leases.end(leases.lease(SCOPE, ["q:"], 1)[0], ACKNOWLEDGED)
    monkeypatch.setattr(module, "_FLUSH_WAIT_SECS", 0)
    monkeypatch.setattr(Queue, "transaction", interrupt)
    leases.flush()
    assert jobs.counts(SCOPE)[JobState.COMPLETED] == 1


@pytest.mark.parametrize("is_logged", [False, True])
def test_failure_is_logged_once(jobs, caplog, is_logged):
    leases = Leases(jobs, 30, "w")
    leases.end(leases.lease(SCOPE, ["q:"], 1)[0], Outcome(error="no good", is_logged=is_logged))
    leases.flush()
    assert ("is dead: no good" in caplog.text) != is_logged
