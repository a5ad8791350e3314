"""The ways in which Python lets a program declare a task or a workflow."""

from __future__ import annotations

import asyncio
import inspect
import threading
from collections.abc import Iterable
from contextlib import nullcontext
from contextvars import ContextVar
from datetime import date
from functools import wraps
from typing import TypeVar

import pytest
from typing_extensions import TypeAliasType

from telha_queue import AsyncFlow, current_job
from telha_queue.app import WorkerOptions
from telha_queue.errors import ConfigError
from telha_queue.tasks.decorated import awaiting
from telha_queue.worker import Job, Worker, task

pytestmark = pytest.mark.quick

T = TypeVar("T")
Many = TypeAliasType("Many", list[T], type_params=(T,))
DateOrError = TypeAliasType("DateOrError", date | Exception)
label: ContextVar[str] = ContextVar("label")


def labelled(function):
    @wraps(function)
    def wrapper(*args, **kwargs):
        label.set("set")
        return function(*args, **kwargs)

    return wrapper


async def thread_id() -> int:
    return threading.get_ident()


@pytest.mark.parametrize("header", ["@app.task\ndef answer()", "@app.workflow\nasync def answer(flow)"])
def test_bare_declaration_replaces_the_earlier_one(app, header):
    cell = {"app": app, "__name__": "notebook"}
    for value in 1, 2:
        exec(f"{header}: return {value}", cell)
    with pytest.raises(ConfigError, match="is used by"):
        exec(f"{header}: return 3", {"app": app, "__name__": "other"})
    with app.testing():
        assert cell["answer"].enqueue().result(0) == 2


def test_plain_decorator_over_async_functions(app):
    @app.task
    @labelled
    async def child() -> str:
        return f"{current_job().kind} {label.get()}"

    @app.task(batch=2)
    @labelled
    async def upper(text: list[str]) -> list[str]:
        return [each.upper() for each in text]

    @app.workflow
    @labelled
    async def parent(flow: AsyncFlow) -> list[str]:
        return await flow.gather("children", [child.spec(), upper.spec("a")])

    with app.testing():
        assert parent.enqueue().result(60) == ["child set", "A"]
    assert asyncio.run(upper(["b"])) == ["B"]


def test_decorator_may_run_the_coroutine_itself(app):
    blocking = app.task(wraps(thread_id)(lambda: asyncio.run(thread_id())))
    with app.testing():
        assert blocking.enqueue().result(0) != blocking() == threading.get_ident()


def test_jobs_behind_a_plain_decorator_share_the_event_loop(app):
    loops = []

    async def note_loop() -> None:
        loops.append(asyncio.get_running_loop())

    bounded = app.task(wraps(note_loop)(lambda: asyncio.wait_for(note_loop(), 60)))
    with app.testing():
        for _ in range(2):
            bounded.enqueue().result(0)
    assert loops[0] is loops[1]


def test_wrapper_that_hides_the_coroutine(app):
    def bounded(function):
        return wraps(function)(lambda *args: asyncio.wait_for(function(*args), 60))

    @app.workflow
    @bounded
    async def parent(flow: AsyncFlow) -> bool:
        return isinstance(flow, AsyncFlow)

    with app.testing():
        assert parent.enqueue().result(60) is True


def test_direct_call_gets_the_coroutine_that_a_worker_runs(app):
    async def echo(job):
        return job.payload

    hidden = task("echo", keeps_result=True)(wraps(echo)(lambda job: asyncio.wait_for(echo(job), 60)))
    with app.testing(tasks=[hidden]) as queue:
        assert asyncio.run(hidden.run(Job(hidden.enqueue(queue, app.scope, b"a")))) == b"a"
        assert queue.run_due()[0].result == b"a"


def test_process_handler_runs_the_returned_coroutine():
    assert awaiting(labelled(thread_id), is_process=True)() == threading.get_ident()


def test_batch_annotations_may_be_aliases_and_defined_later(app, monkeypatch):
    @app.task(batch=2)
    def echo(day: Many[Later]) -> Many[DateOrError]:  # noqa: F821
        return day

    monkeypatch.setitem(globals(), "Later", date)
    with app.testing():
        assert echo.enqueue(date.max).result(1) == date.max


def test_worker_options_match_the_worker():
    assert WorkerOptions.__optional_keys__ == inspect.signature(Worker).parameters.keys() - {"queue", "scope"}


@pytest.mark.parametrize("middleware", [[], [nullcontext]], ids=["direct", "middleware"])
def test_generator_is_an_iterable_result(app, middleware):
    @app.task
    def numbers() -> Iterable[int]:
        return (each // (current_job().attempt - 1) for each in (1, 2))  # the first attempt fails

    with app.testing(middleware=middleware):
        assert numbers.enqueue().result(60) == [1, 2]
