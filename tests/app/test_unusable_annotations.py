"""A worker that starts warns of the annotations that would make jobs fail."""

import logging
from collections.abc import Callable

import pytest

from telha_queue import Flow
from telha_queue.worker import JSON
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick


def warnings_at_start(app, caplog):
    with app.testing(), app.worker():
        return [record.getMessage() for record in caplog.records if record.levelno >= logging.WARNING]


def declare(app, style, annotations, **options):
    def sync(value): ...

    async def coroutine(value): ...

    def workflow(flow: Flow, value): ...

    function = {"async": coroutine, "workflow": workflow}.get(style, sync)
    function.__annotations__ |= {
        name: f"list[{hint}]" if style == "batch" else hint for name, hint in annotations.items()
    }
    if style == "workflow":
        return app.workflow("charge", **options)(function)
    return app.task("charge", batch=4 if style == "batch" else None, **options)(function)


@pytest.mark.parametrize("style", ["sync", "async", "batch", "workflow"])
def test_undefined_names(app, caplog, style):
    declare(app, style, {"value": "Order", "return": "Receipt"})
    arguments, result = warnings_at_start(app, caplog)
    assert arguments.startswith("task 'charge' cannot read its arguments")
    assert result.startswith("task 'charge' cannot store its result")
    assert ("'Order'" in arguments, "'Receipt'" in result) == (True, True)


@pytest.mark.parametrize("annotation", ["logging.Missing", "not valid Python", logging.Logger, Callable[[], int]])
def test_other_unusable_return_types(app, caplog, annotation):
    declare(app, "sync", {"return": annotation})
    [message] = warnings_at_start(app, caplog)
    assert "cannot store its result" in message


@pytest.mark.parametrize(
    ("annotations", "options"),
    [
        ({"value": "int", "return": "None"}, {}),
        ({"return": "Receipt"}, {"keeps_result": False}),
        ({"value": "Order", "return": "Receipt"}, {"codec": JSON}),
    ],
)
def test_usable_and_unused_annotations_get_no_warning(app, caplog, annotations, options):
    declare(app, "sync", annotations, **options)
    assert warnings_at_start(app, caplog) == []


def test_type_may_be_defined_after_the_start(app, monkeypatch):
    task = declare(app, "sync", {"value": "Order", "return": "Order | None"})
    with app.testing(), app.worker() as worker:
        monkeypatch.setitem(globals(), "Order", int)
        handle = task.enqueue(1)
        assert worker.wait_idle(TIMEOUT_SECS)
        assert handle.result(0) is None
