"""What an App's user is shown after a common mistake, or a timeout."""

from __future__ import annotations

import asyncio
import logging
from functools import partial
from typing import Annotated, Any, Protocol

import pytest

from telha_queue import App, Flow, JobSpec, Scope, Unique, schedules
from telha_queue.app import handles
from telha_queue.errors import ConfigError, InvalidArgument, InvalidScope, NotEnded
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker
from tests.polling import wait_until

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


class Sleeper(Protocol):
    def sleep(self, name: str, secs: float) -> None: ...


def add(a: int, b: int) -> int:
    return a + b


def approve(flow: Flow) -> None:
    flow.wait("approved")


@pytest.mark.parametrize("scope", ["acme", None])
def test_schedule_functions_require_a_scope(scope: Any) -> None:
    calls = [
        *(partial(each, job=JobSpec("a"), every_secs=60) for each in (schedules.set_schedule, schedules.add_schedule)),
        *(getattr(schedules, f"{verb}_schedule") for verb in ("get", "edit", "pause", "resume", "run", "remove")),
    ]
    with memory_queue() as queue:
        for call in calls:
            with pytest.raises(InvalidScope, match="scope must be a"):
                call(queue, scope, "often")


@pytest.mark.parametrize("store", [schedules.set_schedule, schedules.add_schedule, schedules.edit_schedule])
def test_schedule_rejects_another_scope_and_an_unknown_keyword(app: App, store: Any) -> None:
    spec = app.task()(add).options(scope="acme").spec(1, 2)
    with app.testing() as queue:
        schedules.set_schedule(queue, ACME, "often", spec, every_secs=60)
        if store is schedules.edit_schedule:
            schedules.set_schedule(queue, Scope.SYSTEM, "often", JobSpec("a"), every_secs=60)
        with pytest.raises(InvalidArgument, match="has scope acme, but this call stores its jobs in scope system"):
            store(queue, Scope.SYSTEM, "often", spec, every_secs=60)
        with pytest.raises(TypeError, match=rf"{store.__name__}\(\) got an unexpected keyword argument 'every'"):
            store(queue, ACME, "often", spec, every=60)


@pytest.mark.parametrize("live_app", ["directory"], indirect=True)
def test_timeout_says_what_a_workflow_waits_for(live_app: App, monkeypatch: pytest.MonkeyPatch) -> None:
    def notes() -> list[list[str]]:
        with pytest.raises(NotEnded) as blocking:
            run.result(0)
        with pytest.raises(NotEnded) as awaited:
            asyncio.run(run.result_async(0))
        return [getattr(each.value, "__notes__", []) for each in (blocking, awaited)]

    def fail(*args: object, **kwargs: object) -> None:
        raise OSError("unreadable")

    run = live_app.workflow()(approve).enqueue()
    assert all("waiting for a worker" in note for [note] in notes())
    with live_app.worker():
        wait_until(lambda: notes() == [["the workflow waits for signal approved"]] * 2)
    monkeypatch.setattr(handles, "read_status", fail)
    assert notes() == [[], []]


@pytest.mark.parametrize("unique", [Unique("key", on_conflict="coalesce"), Unique.debounce("key", 60)])
def test_only_a_task_can_coalesce(app: App, unique: Unique) -> None:
    workflow = app.workflow()(approve)
    app.task()(add).options(unique=unique)
    workflow.options(unique=Unique("key"))
    with pytest.raises(InvalidArgument, match=f"workflow approve cannot use on_conflict='{unique.on_conflict}'"):
        workflow.options(unique=unique)


def test_gather_returns_none_for_a_child_that_keeps_no_result(app: App) -> None:
    @app.task(keeps_result=False)
    def notify() -> None:
        pass

    @app.workflow()
    def notify_all(flow: Flow) -> list[None]:
        return flow.gather("notify", [notify.spec()])

    with app.testing():
        assert notify_all.enqueue().result(0) == [None]


def annotated(hint: object) -> Any:
    def run(path):
        pass

    run.__annotations__ = {"path": hint}
    return run


@pytest.mark.parametrize("hint", [str, "str", list[str], "int | None", Annotated[str, "a path"]])
def test_workflow_rejects_a_first_parameter_that_is_no_flow(app: App, hint: object) -> None:
    with pytest.raises(ConfigError, match=r"must take its flow first, not path: .*; add flow: Flow before it"):
        app.workflow()(annotated(hint))


@pytest.mark.parametrize("hint", [Flow, "Flow | None", Annotated[Flow, ""], Any, object, Sleeper, "Unimported"])
def test_workflow_accepts_what_may_be_a_flow(app: App, hint: object) -> None:
    assert app.workflow()(annotated(hint)).kind == "run"


def test_wrong_arguments_name_the_task(app: App) -> None:
    declared: Any = app.task()(add)
    for call in (declared.enqueue, declared.spec):
        with pytest.raises(TypeError, match=r"add\(a, b\): too many positional arguments"):
            call(1, 2, 3)


def test_start_line_lists_ten_kinds(app: App, caplog: pytest.LogCaptureFixture) -> None:
    for kind in "abcdefghijkl":
        app.task(kind)(add)
    with caplog.at_level(logging.INFO, "telha_queue.worker"), memory_queue() as queue, Worker(queue, tasks=app.tasks):
        assert "works on a, b, c, d, e, f, g, h, i, j and 2 more\n" in caplog.text
