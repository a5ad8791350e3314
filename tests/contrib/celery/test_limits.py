"""The queue's limits, applied to Celery tasks."""

import pytest
from celery import chord

from telha_queue import Exact, JobState, Scope
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.worker import Limits
from telha_queue.errors import BacklogFull, InvalidArgument
from telha_queue.testing import memory_queue
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, ended, jobs_of, on_directory
from tests.contrib.celery.outcome_tasks import end, wait
from tests.contrib.celery.support import SCOPE, run_worker, wait_until
from tests.contrib.celery.tasks import add, echo, fail


@pytest.mark.usefixtures("app")
@on_directory
@pytest.mark.parametrize("pool", ["prefork", "threads", "gevent"])
def test_limits_count_running_tasks_only(broker, gate, pool):
    broker.queue.set_limit("crm", scope=SCOPE, by="group", running=1)
    groups = "ann", "ann", "bob", "eve"
    results = [wait.apply_async([gate.getsockname()], headers={"telha_group": group}) for group in groups]
    with run_worker(broker, *FLAGS, f"--pool={pool}", "--concurrency=2"):
        with gate.accept()[0], gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, results[2])[0].progress_text)
            assert [job.group for job in broker.queue.list(SCOPE, state=JobState.LEASED)] == ["ann", "bob"]
        for _ in range(2):
            gate.accept()[0].close()
        assert all(ended(broker, result).state == JobState.COMPLETED for result in results)


@pytest.mark.usefixtures("app")
@on_directory
def test_header_sets_the_cost(broker):
    results = [add.apply_async([1, 1], headers=headers) for headers in ({"telha_cost": 1200}, {"telha_cost": 0}, {})]
    assert [jobs_of(broker, result)[0].cost for result in results] == [1200, 0, 1]
    with pytest.raises(InvalidArgument, match="the header telha_cost must be"):
        add.apply_async([1, 1], headers={"telha_cost": 1.5})


def test_accepted_work_outlasts_a_full_backlog(app, broker):
    errback = echo.s().set(task_id="errback")
    results = [(add.s(1, 1) | add.s(1))(), chord([add.s(1, 1)], echo.s())(), end.delay("retry"), end.delay("replace")]
    failed = fail.apply_async(link_error=errback)
    filler = broker.queue.enqueue(SCOPE, "other")
    broker.queue.set_limit("backlog", waiting=1)
    with pytest.raises(BacklogFull):
        add.delay(1, 1)
    with run_worker(broker, *FLAGS, "--concurrency=1"):
        ended(broker, failed)
        app.control.add_consumer("extra")
        broker.queue.cancel(SCOPE, filler.job_id)
        assert [result.get(timeout=2 * TIMEOUT_SECS) for result in results] == [3, [2], "retry", 1]
        assert app.AsyncResult("errback").get(timeout=TIMEOUT_SECS) == failed.id
        wait_until(lambda: "extra:" in broker.queue.workers()[0].kinds)
    assert broker.queue.data("celery.overflow.payloads").scan() == []


@pytest.mark.quick
@pytest.mark.parametrize(
    ("limit", "counts_leases", "warning"),
    [
        ({"scope": SCOPE, "kinds": "mail:send", "rate": (1, 1)}, True, None),
        ({"scope": SCOPE, "cost_rate": (1, 1)}, True, None),
        ({"kinds": "ma", "running": 1}, True, None),
        ({"kinds": Exact("ma"), "running": 1}, False, None),
        ({"scope": Scope.named("other"), "running": 1}, False, None),
        ({"scope": SCOPE, "waiting": 1}, False, None),
        ({"by": "scope", "running": 1}, True, "also delays Celery's control messages"),
        ({"by": "group", "running": 1, "ordered": True}, True, "overtake one that calls retry()"),
    ],
)
def test_which_limits_end_prefetching_or_warn(limit, counts_leases, warning, caplog):
    with memory_queue() as queue:
        queue.set_limit("it", **limit)
        limits = Limits(queue, Options.parse({}))
        for _ in range(2):
            limits.refresh(["mail"])
    assert limits.counts_leases == counts_leases
    assert [warning in message for message in caplog.messages] == ([True] if warning else [])
