"""`Job.completing` outside PostgreSQL. tests/postgres/test_completing.py covers the application's transaction."""

from contextlib import closing

import pytest

from telha_queue import App, AsyncFlow, Flow, JobState, Scope, current_job, current_jobs
from telha_queue.errors import JobFailed
from telha_queue.facade.operations import Permission
from telha_queue.server.tokens import Tokens
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick


def charge() -> set[int]:
    with current_job().completing(using=object(), value={5}):
        return set()


async def charge_async() -> set[int]:
    async with current_job().completing(using=object(), value={5}):
        return set()


@pytest.mark.parametrize("function", [charge, charge_async])
def test_testing_ignores_the_connection(app, function):
    with app.testing():
        assert app.task(function).enqueue().result(0) == {5}


def test_a_servers_worker_can_store_a_value_but_not_join_a_transaction(served_directory):
    address = f"unix:{served_directory}/telha.sock"
    token = Tokens(served_directory).create("worker", [Scope.named("app")], {Permission.LEASE})

    def count() -> int:
        with current_job().completing(value=5):
            return 0

    with closing(App(address)) as owner, closing(App(address, token=token)) as app:
        app.task(charge), app.task(count)
        refused, stored = owner.enqueue("charge", max_attempts=1), owner.enqueue("count")
        with app.worker():
            assert stored.result(TIMEOUT_SECS) == 5
            with pytest.raises(JobFailed, match="needs a queue in the application's database"):
                refused.result(TIMEOUT_SECS)


@pytest.mark.parametrize("batch", [None, 2])
@pytest.mark.parametrize(
    ("options", "returned", "count"),
    [({}, 0, 2), ({}, None, 0), ({"value": None}, 0, 0), ({"value": 1}, 0, 0), ({"result": b"1"}, 0, 0)],
)
def test_an_ignored_value_is_logged_for_each_job(app, caplog, options, returned, count, batch):
    @app.task(batch=batch)
    def refund():
        for job in current_jobs():
            with job.completing(**options):
                pass
        return [returned] * len(current_jobs()) if batch else returned

    with app.testing() as queue:
        refund.enqueue(), refund.enqueue()
        assert [job.state for job in queue.run_due()] == [JobState.COMPLETED] * 2
    assert ["completing(value=...)" in message for message in caplog.messages] == [True] * count


def test_task_that_must_have_a_result_cannot_complete_without_one(app):
    @app.task
    def refund() -> int:
        with current_job().completing():
            pytest.fail("the block would complete the job without its result")
        return 5

    with app.testing() as queue:
        refund.enqueue()
        [record] = queue.run_due()
    assert record.dead_reason == "not_retryable"
    assert "completing(value=...)" in record.last_error


@pytest.mark.parametrize("place", ["step", "async step", "between steps"])
def test_workflow_cannot_be_completed_early(app, place):
    def reserve() -> None:
        with current_job().completing() as tx:
            tx.put("reserved", b"7", b"1")

    @app.workflow
    def fulfil(flow: Flow) -> None:
        flow.step("reserve", reserve) if place == "step" else reserve()

    @app.workflow
    async def fulfil_async(flow: AsyncFlow) -> None:
        await flow.step("reserve", reserve)

    with app.testing() as queue:
        (fulfil_async if place == "async step" else fulfil).enqueue()
        [record] = queue.run_due()
        assert (record.dead_reason, queue.data("reserved").get(b"7")) == ("not_retryable", None)
    assert "completing() is not available in a workflow" in record.last_error


@pytest.mark.parametrize("call", ["completing", "releasing"])
def test_call_without_with_makes_the_job_dead(app, call):
    @app.task
    def forgetful() -> None:
        getattr(current_job(), call)()

    @app.task
    async def forgetful_async() -> None:
        getattr(current_job(), call)()

    with app.testing():
        for task in forgetful, forgetful_async:
            with pytest.raises(JobFailed, match=rf"with job\.{call}"):
                task.enqueue().result(0)
