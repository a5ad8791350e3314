"""A worker does not answer a slow database with more calls."""

import threading

import pytest

from telha_queue import JobState, Scope, connect
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing import lease_monitor, outcome_writer, refills

pytestmark = pytest.mark.quick


def test_jobs_that_a_slow_write_has_leased_are_run(postgres_url, monkeypatch):
    monkeypatch.setattr(lease_monitor, "_WAIT_SECS", 0.01)
    monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 0)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    is_overdue, checks = outcome_writer.OutcomeWriter.is_overdue.fget, threading.Condition()

    def check(writer):
        with checks:
            checks.notify_all()
        return is_overdue(writer)

    def reply_late(*args, **kwargs):
        reply = finish_many(*args, **kwargs)
        with checks:
            for _ in range(2):  # the worker has acted on one check when it makes the next
                checks.wait(20)
        return reply

    monkeypatch.setattr(outcome_writer.OutcomeWriter, "is_overdue", property(check))
    mail = task("mail")(lambda job: None)
    with connect(postgres_url) as queue:
        finish_many = queue.finish_many
        monkeypatch.setattr(queue, "finish_many", reply_late)
        queue.enqueue_many(Scope.SYSTEM, [mail.spec()] * 3)
        with Worker(queue, tasks=[mail], concurrency=1) as worker:
            assert worker.wait_idle()
        assert [(job.state, job.lease_generation) for job in queue.list()] == [(JobState.COMPLETED, 1)] * 3
