"""Programs of release 0.4.0 that extend, wrap or mock the worker and `App`."""

import asyncio
import json
import logging
from contextlib import ExitStack, contextmanager
from unittest.mock import Mock

import pytest

from telha_queue import App, Flow, JobSpec, Queue, Scope, connect
from telha_queue.errors import IdempotencyConflict
from telha_queue.facade.shared_calls import shared_calls
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import Permanent, Worker, task
from telha_queue.workflows import TaskSpec
from tests.polling import TIMEOUT_SECS

ACME = Scope.named("acme")


def double(number: int) -> int:
    return 2 * number


@task("complete")
def complete(job):
    with job.completing(result=b"done"):
        if job.payload:
            raise KeyError("total")


@pytest.fixture
def app(tmp_path):
    app = App(tmp_path / "queue")
    with app.testing():
        yield app


@pytest.fixture
def endings(monkeypatch):
    """Wrap `Queue.transaction`, and record how each block ends."""
    original, endings = Queue.transaction, []

    @contextmanager
    def traced(self):
        try:
            with original(self) as tx:
                yield tx
        except KeyError as error:
            endings.append(error.args[0])
            raise
        endings.append("committed")

    monkeypatch.setattr(Queue, "transaction", traced)
    return endings


@pytest.mark.quick
def test_completing_uses_a_wrapped_transaction(endings):
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [JobSpec("complete"), JobSpec("complete", b"fail")])
        assert [job.result for job in run_due(queue, [complete])] == [b"done", None]
    assert endings == ["committed", "total"]


def test_completing_uses_a_wrapped_transaction_where_writes_are_shared(postgres_url, endings):
    with connect(postgres_url) as queue:
        shared_calls(queue)  # as an App does; until then, handlers share no writes
        job = queue.enqueue(ACME, "complete", b"fail", max_attempts=1)
        with Worker(queue, tasks=[complete]):
            queue.wait(ACME, job.job_id, timeout_secs=TIMEOUT_SECS)
    assert "total" in endings


@pytest.mark.quick
def test_step_uses_a_wrapped_transaction(app, endings):
    @app.workflow
    def calculate(flow: Flow) -> int:
        return flow.step("double", double, 2)

    assert (calculate.enqueue().result(0), endings) == (4, ["committed"])


@pytest.mark.quick
def test_selection_accepts_the_task_of_another_app(app, tmp_path):
    other = App(tmp_path / "other").task(double)
    with app.worker(tasks=[other, complete], only=["double"], stored_schedules=False) as worker:
        assert [*worker.counters.kinds] == ["double"]


def test_mocked_conflict_needs_no_key(app, monkeypatch):
    app.queue.enqueue(ACME, "a", idempotency_key="k")
    with pytest.raises(IdempotencyConflict) as raised:
        app.queue.enqueue(ACME, "b", idempotency_key="k")
    monkeypatch.setattr(type(app.queue), "enqueue", Mock(side_effect=raised.value))
    with pytest.raises(IdempotencyConflict):
        app.task(double).options(priority=1).enqueue(1)


def test_serialized_spec_keeps_only_the_applications_own_decoder(app):
    specs = TaskSpec.of(JobSpec("a"), json.loads), app.task(double).spec(1)._replace(priority=1)
    assert [[*filter(callable, spec.__getstate__().values())] for spec in specs] == [[json.loads], []]


def test_subclass_may_define_a_run_loop_and_a_lifecycle():
    class Service(Worker):
        def _run_loop(self):
            self._lifecycle = "running"
            return self.run(until_idle=True)

    with memory_queue() as queue:
        assert Service(queue, tasks=[complete])._run_loop() == 0


@pytest.mark.parametrize("hooks", [{}, {"middleware": [lambda job: ExitStack()]}, {"lifespan": {"client": ExitStack}}])
def test_log_handler_may_run_a_loop_when_an_async_job_fails(monkeypatch, hooks):
    alerts = []

    async def post(record):
        alerts.append(record)

    class Alerting(logging.Handler):
        def emit(self, record):
            asyncio.run(post(record))

    @task("fail")
    async def fail(job):
        raise Permanent("no such order")

    monkeypatch.setattr(logging.getLogger("telha_queue.worker"), "handlers", [Alerting(logging.ERROR)])
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [JobSpec("fail") for _ in range(5)])
        with Worker(queue, tasks=[fail], concurrency=1, **hooks) as worker:
            assert worker.wait_idle()
    assert len(alerts) == 5
