"""`flow.restart`, and what an endless workflow leaves behind."""

from uuid import UUID

import pytest

from telha_queue import App, AsyncFlow, Flow, JobSpec, JobState
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import InvalidArgument, JobFailed, JobNotFound
from telha_queue.model.workflow_rows import Rows
from telha_queue.testing import run_due
from telha_queue.worker import Permanent
from telha_queue.workflows import control, replay, retention
from tests.output_events import surviving
from tests.polling import TIMEOUT_SECS, wait_until


def invert(number: int) -> float:
    if not number:
        raise Permanent
    return 1 / number


def check_every_call(app, monkeypatch, late_secs=0.05):
    monkeypatch.setattr(retention, "JOBS_PER_SWEEP", 1)
    monkeypatch.setattr(retention, "KEPT_JOBS", 0)
    monkeypatch.setitem(retention.GRACE_SECS, "telha.signal", 0)
    child = app.task()(invert)

    @app.workflow(output=float)
    async def loop(flow: AsyncFlow, ids: list[str]) -> list[str]:
        ids.append(str(await flow.defer("end", child.spec(1))))
        if not (number := await flow.wait("next", int)):
            return [*ids, str(await flow.start("last", child.spec(1)))]
        _, value = await flow.gather("all", [child.spec(0), child.spec(number)], partial=True, timeout_secs=600)
        await flow.gather("late", [JobSpec("idle")], partial=True, timeout_secs=late_secs)
        flow.job.emit(value + (await flow.first("any", [JobSpec("idle"), child.spec(number)]))[1])
        return await flow.restart(loop.spec(ids))

    app.worker(scope=app.scope).start()
    run = loop.enqueue([])
    for number in 2, 4:
        run.signal("next", number, idempotency_key=str(number))
    wait_until(lambda: all(job.ended_at for job in app.queue.list(app.scope, kinds="telha.signal")))
    control.wake.enqueue(app.queue, app.scope, str(run.job_id))  # only a later control job purges a signal
    wait_until(lambda: not app.queue.list(app.scope, kinds="telha.signal"))
    run.signal("next", 2, idempotency_key="2")
    run.signal("next", 0)
    assert [child.handle(each).result(TIMEOUT_SECS) for each in {*run.result(TIMEOUT_SECS)}] == [1, 1]
    assert surviving(run.output()) == [1, 0.5]


def test_every_call_at_every_location(live_app, monkeypatch):
    check_every_call(live_app, monkeypatch)


@pytest.mark.parametrize("is_interrupted", [False, True])
def test_restart_leaves_only_its_arguments(app, monkeypatch, is_interrupted):
    child, delete, errors = app.task()(invert), replay.Replay.delete_rows, [None, OSError()] * 2 * is_interrupted

    def flaky_delete(*args):
        if errors and (error := errors.pop()):
            raise error
        delete(*args)

    @app.workflow()
    def loop(flow: Flow, values: list[float]) -> list[float]:
        if len(values) < 3:
            value, _ = flow.gather("all", [child.spec(2 ** len(values)), child.spec(0)], partial=True)
            flow.restart(loop.spec([*values, value]))
        return values

    monkeypatch.setattr(replay.Replay, "delete_rows", flaky_delete)
    with app.testing():
        assert loop.enqueue([]).result(3600) == [1, 0.5, 0.25]
        assert len(app.queue.data(STEPS_FAMILY).scan()) == 1


@pytest.mark.quick
def test_defer_that_has_failed_does_not_make_a_later_round_defer_again(app):
    calls = []

    @app.task
    def clean_up() -> None:
        calls.append("clean up")

    @app.workflow
    async def loop(flow, is_first: bool):
        if is_first:
            with pytest.raises(JobNotFound):
                await flow.defer("clean up", clean_up.spec()._replace(depends_on=[UUID(int=5)]))
        await flow.defer("clean up", clean_up.spec())
        if is_first:
            await flow.restart(loop.spec(False))

    with app.testing() as queue:
        loop.enqueue(True).result(3600)
        queue.advance(3600)
    assert calls == ["clean up"]


@pytest.mark.quick
def test_retry_keeps_the_restart(app):
    calls = []

    @app.workflow()
    def loop(flow: Flow, number: int) -> None:
        flow.step("call", calls.append, number)
        flow.restart(loop.spec(1) if number == 0 else JobSpec("other"))

    with app.testing() as queue:
        with pytest.raises(JobFailed, match=r"InvalidStep.*not other"):
            (run := loop.enqueue(0)).result(0)
        with pytest.raises(InvalidArgument, match="is a restart"):
            run.retry(from_step=1)
        with queue.transaction() as tx:  # as release 0.2.0 does
            tx.retry(app.scope, run.job_id)
            tx.put(STEPS_FAMILY, Rows(queue, app.scope, run.job_id).rewind, (1).to_bytes(4))
        queue.run_due()
    assert calls == [0, 1, 1]


@pytest.mark.quick
def test_parameter_can_become_required_after_a_restart(app):
    @app.workflow()
    def loop(flow, size=0):
        return flow.wait("go") if size else flow.restart(loop.spec(1))

    with app.testing() as queue:
        run = loop.enqueue()
        queue.run_due()

        @(deployed := App("unused")).workflow("loop")
        def required(flow, size):
            return flow.wait("go") and size

        run.signal("go")
        run_due(queue, deployed.tasks)
        assert run.result(0) == 1


@pytest.mark.quick
def test_restart_must_be_awaited(app):
    @app.workflow()
    async def loop(flow: AsyncFlow) -> None:
        flow.restart(loop.spec()).close()

    with app.testing(), pytest.raises(JobFailed, match="'restart' was never awaited"):
        loop.enqueue().result(0)


def test_long_history_is_reported_once(app, monkeypatch, caplog):
    monkeypatch.setattr(replay, "WARNING_STEPS", 2)
    loop = app.workflow("loop")(lambda flow: [flow.sleep("pause", 1) for _ in range(4)])
    with app.testing():
        loop.enqueue().result(60)
    assert caplog.text.count("call flow.restart") == 1


@pytest.mark.parametrize("live_app", ["directory"], indirect=True)
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("ending", ["stop", "cancel", "timeout"])
def test_loop_without_waits_can_be_ended(live_app, is_async, ending):
    def spin(flow: Flow, is_first: bool) -> None:
        if is_first:
            flow.defer("end", JobSpec("clean"))
        flow.restart(loop.spec(False))

    async def spin_async(flow: AsyncFlow, is_first: bool) -> None:
        if is_first:
            await flow.defer("end", JobSpec("clean"))
        await flow.restart(loop.spec(False))

    declare = live_app.workflow(max_attempts=1, timeout_secs=1 if ending == "timeout" else None)
    loop = declare(spin_async if is_async else spin)
    run, worker = loop.enqueue(True), live_app.worker()
    worker.start()
    wait_until(lambda: "restart" in [step.type for step in run.steps()])
    if ending == "cancel":
        run.cancel()
    if ending != "stop":
        wait_until(lambda: live_app.queue.ready_count(live_app.scope, "clean"))
    assert worker.stop()
    assert run.record().state is (JobState.PENDING if ending == "stop" else JobState.DEAD)
