"""Declaring an App's tasks, enqueuing them and reading their results."""

from __future__ import annotations

import asyncio
import inspect
from datetime import date
from functools import partial
from uuid import uuid4

import psycopg
import pytest

from telha_queue import App, Flow, JobState, Scope, current_job
from telha_queue.errors import ConfigError, InvalidArgument, InvalidType, JobError, JobFailed, JobNotFound, NotEnded
from telha_queue.worker import JSON, Permanent, periodic
from tests.polling import TIMEOUT_SECS

ACME = Scope.named("acme")


def add(a: int, b: int = 1) -> int:
    """Add two numbers."""
    return a + b


def test_worker_returns_typed_results_and_failures(live_app: App) -> None:
    @live_app.task()
    def weekday(day: date) -> tuple[date, int]:
        return day, day.weekday()

    @live_app.task("mail:send")
    async def send(job: str, self: str) -> None:
        raise Permanent(f"{current_job().kind} {job} {self}")

    done, dead = weekday.enqueue(date(2027, 1, 5)), send.enqueue(job="to", self="nobody")
    with pytest.raises(NotEnded):
        done.result(0)
    with live_app.worker():
        assert weekday.handle(str(done.job_id)).result(TIMEOUT_SECS) == (date(2027, 1, 5), 1)
        with pytest.raises(JobFailed, match="not_retryable: Permanent: mail:send to nobody") as failure:
            dead.result(TIMEOUT_SECS)
    assert failure.value.job_id == dead.job_id
    assert "handlers.py" not in failure.value.error
    assert (done.record().state, done.scope) == (JobState.COMPLETED, Scope.named("app"))


@pytest.mark.quick
def test_calling_a_task_calls_its_function(app: App) -> None:
    @app.task()
    async def double(number: int) -> int:
        return 2 * number

    task = app.task()(add)
    assert (task(2, b=3), asyncio.run(double(4))) == (5, 8)
    assert (task.kind, task.__doc__, inspect.signature(task)) == ("add", add.__doc__, inspect.signature(add))
    with pytest.raises(JobError, match="no job is running"):
        current_job()


@pytest.mark.quick
def test_wrong_arguments_are_rejected_before_the_queue_is_opened(app: App) -> None:
    task = app.task()(add)
    with pytest.raises(TypeError, match="missing a required argument: 'a'"):
        task.enqueue()
    with pytest.raises(InvalidType, match="argument a of add"):
        task.enqueue("2")
    with pytest.raises(TypeError, match="delay"):
        task.options(delay=3)


@pytest.mark.quick
def test_options_apply_to_a_copy(app: App) -> None:
    task = app.task(priority=7, max_attempts=2, codec=JSON)(add)
    with app.testing():
        first = task.options(delay_secs=60).enqueue(1)
        second = task.options(depends_on=iter([first]), priority=9).enqueue(2)
        assert [(each.record().priority, each.record().max_attempts) for each in (first, second)] == [(7, 2), (9, 2)]
        assert task.enqueue(3).result(0) == 4
        with pytest.raises(NotEnded):
            second.result(59)
        assert second.result(1) == 3


def test_decorator_options_apply_to_a_plain_enqueue(app: App) -> None:
    tasks = app.task("urgent", priority=7)(add), app.task("once", max_attempts=1)(add), app.task()(add)
    with app.testing():
        records = [task.enqueue(1).record() for task in tasks]
    assert [(each.priority, each.max_attempts) for each in records] == [(7, None), (128, 1), (128, None)]


def test_scope_comes_from_options_then_the_running_job_then_the_app(app: App) -> None:
    @app.task()
    def where() -> str:
        return str(current_job().scope.name)

    @app.task()
    def ask() -> list[str]:
        return [where.enqueue().result(0), where.options(scope="globex").enqueue().result(0)]

    with app.testing():
        assert ask.enqueue().result(0) == ["app", "globex"]
        assert ask.options(scope=ACME).options(priority=1).enqueue().result(0) == ["acme", "globex"]
    assert (where.spec().scope, where.options(scope="acme").spec().scope) == (None, ACME)


def test_app_without_scope_has_no_default() -> None:
    app = App("unused", scope=None)
    task = app.task()(add)
    with app.testing():
        job_id = task.options(scope="acme").enqueue(1).job_id
        for call in (partial(task.enqueue, 1), partial(task.handle, job_id)):
            with pytest.raises(InvalidArgument, match=r"needs options\(scope=...\)"):
                call()
        assert task.options(scope=ACME).handle(job_id).result(0) == 2


def test_handle_finds_only_jobs_of_its_kind_and_scope(app: App) -> None:
    task, other = app.task()(add), app.task("other")(add)
    with app.testing():
        job_id = task.enqueue(1).job_id
        for finder, wanted in (other, job_id), (task.options(scope=ACME), job_id), (task, uuid4()):
            with pytest.raises(JobNotFound):
                finder.handle(wanted)
        with pytest.raises(InvalidArgument, match="must be a UUID, not 'latest'"):
            task.handle("latest")
        task.handle(job_id).cancel("not needed")
        with pytest.raises(JobFailed, match="cancelled"):
            task.handle(job_id).result(0)


def test_missing_result_is_none_only_if_the_annotation_allows_it(app: App) -> None:
    @app.task()
    def commit() -> None:
        with current_job().completing():
            pass

    forgetful = app.task(keeps_result=False)(add)
    with app.testing():
        assert commit.enqueue().result(0) is None
        with pytest.raises(InvalidArgument, match="has no result"):
            forgetful.enqueue(1).result(0)


def test_batch_task_receives_lists(app: App) -> None:
    @app.task(batch=10)
    def share(amount: list[int]) -> list[float]:
        with pytest.raises(JobError, match="not available in a batch task; call current_jobs"):
            current_job()
        return [each / sum(amount) for each in amount]

    with app.testing():
        assert [handle.result(0) for handle in (share.enqueue(1), share.enqueue(3))] == [0.25, 0.75]


def test_batch_task_may_return_nothing(app: App) -> None:
    @app.task(batch=10)
    def index(text: list[str]) -> None: ...

    with app.testing():
        assert [handle.result(0) for handle in (index.enqueue("a"), index.enqueue("b"))] == [None, None]


def test_periodic_ticks_go_to_the_apps_scope(app: App) -> None:
    @periodic(every_secs=60)
    @app.task()
    def clean() -> None: ...

    with app.testing() as queue:
        assert [(job.kind, job.scope) for job in queue.advance(180)] == [("clean", app.scope)] * 3
        assert clean.enqueue().result(0) is None
    with app.testing(scope="acme") as queue:
        assert [job.scope for job in queue.advance(60)] == [ACME]


def generator():
    yield


@pytest.mark.parametrize(
    ("declare", "message"),
    [
        (lambda app: app.task("add")(lambda: None), "kind 'add' is used by <task add: .*add>"),
        (lambda app: app.workflow("add")(lambda flow: None), "kind 'add' is used by"),
        (lambda app: app.task("telha.wake")(add), "kind 'telha.wake' is used by the queue itself"),
        (lambda app: app.task(5), "a kind must be a string"),
        (lambda app: app.task()(partial(add, 1)), "has no name; give it a kind"),
        (lambda app: app.task()(generator), "is a generator"),
        (lambda app: app.task("")(add), "kind"),
        (lambda app: app.task("x")(lambda *numbers: 0), "must not be positional-only or variadic"),
        (lambda app: app.task("x", codec=None), "needs a codec"),
        (lambda app: app.task("x", timeout_secs=0)(add), "timeout_secs must be positive"),
        (lambda app: app.task(backoff_factor=0.5), "backoff_factor must be a number from 1"),
        (lambda app: app.task(backoff_base_secs=float("nan")), "backoff_base_secs must be a number from 0"),
        (lambda app: app.task(backoff_cap_secs="1h"), "backoff_cap_secs must be a number from 0"),
        (lambda app: app.workflow(process=True), "a workflow has no option process"),
        (lambda app: app.workflow("x")(lambda: None), "must take its flow first"),
    ],
)
def test_invalid_declaration_is_rejected(app: App, declare, message: str) -> None:
    app.task()(add)
    with pytest.raises(ConfigError, match=message):
        declare(app)
    assert [task.kind for task in app.tasks] == ["add"]


def test_worker_needs_a_task(app: App) -> None:
    with pytest.raises(ConfigError, match="the app has no tasks; import the modules"):
        app.worker()


def test_control_tasks_come_with_the_first_workflow(app: App) -> None:
    @app.workflow()
    def run(flow: Flow) -> None: ...

    assert {task.kind for task in app.tasks} == {"run", "telha.signal", "telha.wake"}


def test_enqueue_joins_the_applications_transaction(postgres_url: str, postgres) -> None:
    app = App(postgres_url)
    task = app.task()(add)
    with app.queue, psycopg.connect(postgres.url()) as connection:
        rolled_back = task.using(connection).enqueue(1)
        connection.rollback()
        committed = task.using(connection).options(priority=3).enqueue(2)
        assert app.queue.list() == []
        connection.commit()
        assert [job.job_id for job in app.queue.list()] == [committed.job_id] != [rolled_back.job_id]
    with app.testing():
        assert task.using(connection).enqueue(2).result(0) == 3


def test_stored_traceback_starts_at_the_handler(app):
    @app.task(max_attempts=1, output=str)
    def fail() -> None:
        raise ValueError("declined")

    with app.testing() as queue:
        fail.enqueue()
        [job] = queue.run_due()
    assert job.last_error.count('File "') == 1
    assert f'File "{__file__}"' in job.last_error
