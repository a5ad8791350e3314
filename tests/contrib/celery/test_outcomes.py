"""The job of a task shows whether it is running and how it ended, in each pool."""

import pytest
from celery import chord

from telha_queue import JobState
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, POOLS, ended, jobs_of, summary
from tests.contrib.celery.outcome_tasks import custom, end, read, wait
from tests.contrib.celery.support import SCOPE, open_broker, run_worker, wait_until
from tests.contrib.celery.tasks import add, echo

pytestmark = pytest.mark.usefixtures("app")


@pytest.fixture(
    scope="module",
    params=[
        *(f"directory-{pool}-{ack}" for pool in POOLS for ack in ("early", "late")),
        "server-prefork-early",
        "postgres-prefork-early",
    ],
)
def variant(request):
    return request.param.split("-")


@pytest.fixture(scope="module")
def broker(request, variant):
    store, pool, ack = variant
    flags = *FLAGS, f"--pool={pool}", "--concurrency=1", "--hostname=shop@test"
    with (
        open_broker(store, request) as broker,
        run_worker(broker, *flags, task_acks_late=ack == "late", worker_lost_wait=0.1),
    ):
        yield broker


def test_each_end_is_recorded(broker):
    expected = [
        (end.delay("ok"), {"state": "SUCCESS", "result": "'ok'"}),
        (end.apply_async(["secret"], ignore_result=True), {"state": "SUCCESS"}),
        (end.delay("retry"), {"state": "RETRY", "reason": "Retry in 0s"}),
        (end.delay("ignore"), {"state": "IGNORED"}),
        (end.delay("replace"), {"state": "REPLACED"}),
        (end.apply_async(["ok"], expires=-1), {"state": "REVOKED", "reason": "expired"}),
        (end.delay("reject"), "rejected by the task: …"),
        (end.delay("raise"), "KeyError: '…'"),
    ]
    assert [summary(ended(broker, result)) for result, _ in expected] == [each for _, each in expected]
    assert "raise errors[how]" in ended(broker, expected[-1][0]).last_error
    assert len(summary(ended(broker, echo.delay("x" * 5000)))["result"]) == 256


def test_requeue_needs_acks_late(broker, variant):
    job = ended(broker, end.delay("requeue"))
    assert (job.state, job.lease_generation) == ((JobState.COMPLETED, 2) if "late" in variant else (JobState.DEAD, 1))


def test_custom_request_decides(broker):
    job = ended(broker, custom.delay())
    assert (summary(job), job.lease_generation) == ("ValueError: no good", 2)


def test_retried_job_runs_despite_an_earlier_revocation(app, broker):
    path = broker.folder / "missing"
    result = (read.s(str(path)) | echo.s())()
    job = ended(broker, result.parent)
    assert summary(job).startswith("FileNotFoundError")
    app.control.revoke(result.parent.id, reply=True, limit=1, timeout=TIMEOUT_SECS)
    path.write_text("found")
    broker.queue.retry(SCOPE, job.job_id)
    assert summary(ended(broker, result.parent))["state"] == "SUCCESS"
    assert summary(ended(broker, result))["state"] == "SUCCESS"
    assert app.AsyncResult(result.id).get(timeout=TIMEOUT_SECS) == "found"


def test_retried_job_resumes_its_chord(app, broker):
    path = broker.folder / "part"
    result = chord([read.s(str(path)), echo.s("b")], echo.s())()
    wait_until(lambda: app.AsyncResult(result.id).failed())
    job = ended(broker, result.parent.results[0])
    path.write_text("a")
    broker.queue.retry(SCOPE, job.job_id)
    wait_until(lambda: app.AsyncResult(result.id).result == ["a", "b"])


def test_running_and_prefetched_tasks(app, broker, gate):
    def workers():
        return [(each.worker_id.rpartition("/")[2], each.concurrency, each.running) for each in broker.queue.workers()]

    running = wait.delay(gate.getsockname())
    with gate.accept()[0]:
        revoked = add.delay(1, 1)
        wait_until(lambda: jobs_of(broker, running)[0].progress_text == "started")
        wait_until(lambda: workers() == [("shop@test", 1, 1)])
        assert jobs_of(broker, running)[0].state == JobState.LEASED
        assert jobs_of(broker, revoked)[0].progress is None
        app.control.revoke(revoked.id, destination=["nobody@test"])  # as if the broadcast were late
    assert summary(ended(broker, running))["state"] == "SUCCESS"
    assert summary(ended(broker, revoked)) == {"state": "REVOKED", "reason": "revoked"}
