"""Waiting for the jobs that limits hold back, and the warning about oversized jobs."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobState, Scope, connect
from telha_queue.errors import ConfigError
from telha_queue.server.access import Permission
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing import limited_backlog
from tests.polling import TIMEOUT_SECS
from tests.server.conftest import directory as directory
from tests.server.conftest import jobs as jobs
from tests.server.conftest import serve as serve
from tests.server.conftest import tokens as tokens

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
work = task("work", cost=10)(lambda job: None)


def hold_back(queue, rule):
    """Enqueue two jobs, at least one of which must wait for a minute."""
    queue.enqueue_many(ACME, [work.spec()] * 2)
    if rule == "pause":
        queue.pause(ACME, duration_secs=60)
    elif rule == "throttle":
        queue.throttle(queue.lease_next(ACME, worker_id="w"), 60)
        queue.resume(ACME, "work")
    elif rule == "cooldown":
        queue.set_limit("api", running=5)
        queue.cool_down("api", 60)
    else:
        queue.set_limit("api", **{rule: (1 if rule == "rate" else 10, 60)})


@pytest.mark.parametrize("rule", ["cost_rate", "rate", "cooldown", "pause", "throttle"])
def test_worker_waits_for_a_held_job_and_wakes_for_it(queue, clock, start_worker, wait_until, rule):
    hold_back(queue, rule)
    worker = start_worker(work)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert not worker.wait_idle(0.06, wait_for_limits=True)
    clock.advance(60)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 2)
    assert worker.wait_idle(TIMEOUT_SECS, wait_for_limits=True)


def test_worker_does_not_wait_for_jobs_that_need_more_than_a_limit(queue, start_worker):
    queue.set_limit("api", cost_rate=(100, 60))
    queue.set_limit("serial", by="group", running=1, ordered=True)
    work.options(group="g", cost=90).enqueue(queue, ACME)
    queue.release(queue.lease_next(ACME, worker_id="w"))
    queue.set_limit("api", cost_rate=(50, 60))  # the holder of the group is now oversized, and the budget overdrawn
    work.options(group="g").enqueue(queue, ACME)
    work.options(delay_secs=3600).enqueue(queue, ACME)
    work.options(depends_on=[queue.enqueue(ACME, "other")]).enqueue(queue, ACME)
    work.enqueue(queue, GLOBEX)
    queue.pause(GLOBEX)
    assert start_worker(work).wait_idle(TIMEOUT_SECS, wait_for_limits=True)
    assert queue.counts()[JobState.PENDING] == 6


def test_run_until_idle_finishes_a_limited_backlog(clock, wait_until, monkeypatch):
    queue, found, find = memory_queue(clock=clock), [], limited_backlog.LimitedBacklog.find
    monkeypatch.setattr(limited_backlog.LimitedBacklog, "find", lambda self: found.append(find(self)) or found[-1])
    hold_back(queue, "cost_rate")
    worker = Worker(queue, tasks=[work])
    with pytest.raises(ConfigError, match="requires until_idle"):
        worker.run(wait_for_limits=True)
    with ThreadPoolExecutor() as pool, queue:
        exit_code = pool.submit(worker.run, until_idle=True, wait_for_limits=True)
        wait_until(lambda: any(found))
        clock.advance(60)
        assert (exit_code.result(TIMEOUT_SECS), queue.counts()[JobState.COMPLETED]) == (0, 2)


def test_run_rejects_a_token_that_cannot_look_for_limited_jobs(serve, tokens, tmpfs_path):
    address = f"unix:{tmpfs_path}/grpc"
    serve(http=None, grpc=address)
    with connect(address, token=tokens.create("worker", [ACME], [Permission.LEASE])) as queue:
        worker = Worker(queue, tasks=[work], scope=ACME)
        with pytest.raises(ConfigError, match="waiting for limits requires reading jobs"):
            worker.run(until_idle=True, wait_for_limits=True)
        worker.stop()


def test_worker_warns_once_of_its_oversized_jobs(queue, start_worker, wait_until, monkeypatch, caplog):
    monkeypatch.setattr(limited_backlog, "_OVERSIZED_CHECK_SECS", 0)
    for name, scope, kind in [("a kind", ACME, "other"), ("a scope", GLOBEX, "work"), ("own", ACME, "work")]:
        queue.set_limit(name, scope=scope, kinds=kind, cost_rate=(5, 60))
        queue.enqueue(scope, kind, cost=6)
    worker = start_worker(work, scope=ACME)
    wait_until(lambda: caplog.messages)
    worker._backlog.warn_of_oversized()
    assert [message.partition(";")[0] for message in caplog.messages] == [
        "limit 'own' has jobs that cost more than its whole budget (1 found)"
    ]
