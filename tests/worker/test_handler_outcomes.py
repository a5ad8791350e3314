"""The outcome of each way in which a handler can end, by type of function and by hook."""

import asyncio
import sys
from collections.abc import Iterable
from contextlib import suppress

import pytest

from telha_queue import App, JobState
from telha_queue.worker import ErrorRules

pytestmark = pytest.mark.quick


def resource():
    yield object()


def around(job):
    yield


async def around_async(job):
    yield


def generator():
    yield from (0, 1)


def coroutine():
    created = asyncio.sleep(0)  # sleep: never awaited
    created.close()  # avoids the warning
    return created


def cancelled():
    raise asyncio.CancelledError


HOOKS = {
    "none": {},
    "lifespan": {"lifespan": {"client": resource}},
    "middleware": {"middleware": [around]},
    "async middleware": {"middleware": [around_async]},
}
ITEMS = JobState.COMPLETED, "[0,1]"
NO_RESULT = JobState.COMPLETED, ""
GENERATOR = JobState.DEAD, "the function returned a generator, so its body did not run"
COROUTINE = JobState.DEAD, "the function returned a coroutine"
UNSTORABLE = JobState.DEAD, "the return value cannot be stored"
EXITED = JobState.PENDING, "SystemExit"
CANCELLED = JobState.PENDING, "the handler was cancelled"
TABLE = {  # the body, its annotation (None to keep no result), and the outcomes with def and with async def
    "value": (lambda: [0, 1], list[int], ITEMS, ITEMS),
    "unused value": (lambda: [0, 1], None, NO_RESULT, NO_RESULT),
    "iterable": (generator, Iterable[int], ITEMS, ITEMS),
    "generator": (generator, int, GENERATOR, UNSTORABLE),
    "unused generator": (generator, None, GENERATOR, NO_RESULT),
    "coroutine": (coroutine, int, COROUTINE, UNSTORABLE),
    "unused coroutine": (coroutine, None, COROUTINE, NO_RESULT),
    "exit while encoding": (lambda: map(sys.exit, [1]), Iterable[int], EXITED, EXITED),
}
both_functions = pytest.mark.parametrize("is_async", [False, True], ids=["def", "async"])


def outcome_of(body, annotation, is_async, **hooks):
    """Return the state after one attempt, and the result or the start of the error."""

    def handler() -> annotation:
        return body()

    async def handler_async() -> annotation:
        return body()

    app = App("unused", **hooks)
    task = app.task(keeps_result=annotation is not None)(handler_async if is_async else handler)
    with app.testing() as queue:
        task.enqueue()
        [record] = queue.run_due()
        text = record.last_error or (record.result or b"").decode()
    return record.state, text.partition("\n")[0].partition(":")[0]


@both_functions
@pytest.mark.parametrize("hooks", HOOKS)
@pytest.mark.parametrize("ending", TABLE)
def test_hooks_do_not_change_the_outcome(ending, hooks, is_async):
    body, annotation, *expected = TABLE[ending]
    assert outcome_of(body, annotation, is_async, **HOOKS[hooks]) == expected[is_async]


@both_functions
@pytest.mark.parametrize("hooks", HOOKS)
def test_rules_classify_a_cancellation_only_in_a_def_task(hooks, is_async):
    expected = CANCELLED if is_async else (JobState.DEAD, "CancelledError")
    assert outcome_of(cancelled, int, is_async, rules=ErrorRules(unknown="dead"), **HOOKS[hooks]) == expected


@both_functions
@pytest.mark.parametrize(("body", "expected"), [(lambda: [0, 1], ITEMS), (lambda: 1 / 0, NO_RESULT)])
def test_suppressed_error_keeps_the_value_if_the_handler_returned(body, expected, is_async):
    def failing_exit(job):
        yield
        raise ZeroDivisionError

    middleware = [lambda job: suppress(ZeroDivisionError), failing_exit]
    assert outcome_of(body, list[int], is_async, middleware=middleware) == expected
