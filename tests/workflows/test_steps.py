"""Steps: replay, values, failures, deploys and an operator's retry."""

import subprocess
import sys
import threading
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import partial
from subprocess import CalledProcessError
from urllib.error import HTTPError, URLError

import pytest
from pydantic import TypeAdapter, ValidationError

from telha_queue import JobState
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import CorruptRecord, InvalidArgument, InvalidTransition
from telha_queue.model.workflow_rows import Rows
from telha_queue.worker import Permanent, Released, Retry
from telha_queue.workflows import retry_from
from telha_queue.workflows.failures import describe_error, rebuild_error
from tests.workflows.harness import ACME, Calls, Run


@dataclass
class Page:
    number: int
    day: date


def in_order(calls, *names):
    return lambda flow: [flow.step(name, calls, name) for name in names]


@pytest.mark.quick
def test_retry_skips_the_stored_steps(queue, clock):
    calls = Calls(c=[OSError("down")])
    run = Run(queue, in_order(calls, "a", "b", "c"))
    record = run.run()
    assert (record.state, record.attempts) == (JobState.PENDING, 1)
    assert record.last_error.startswith("OSError: down\nin step 'c'")
    assert [(step.number, step.name, step.error, step.ended_at is None) for step in run.steps] == [
        (1, "a", None, False),
        (2, "b", None, False),
        (3, "c", "down", True),
    ]
    clock.advance(10)
    assert run.result() == ["a", "b", "c"]
    assert calls == ["a", "b", "c", "c"]
    assert [(step.value, step.error) for step in run.steps] == [(b'"a"', None), (b'"b"', None), (b'"c"', None)]


@pytest.mark.quick
def test_purge_deletes_the_steps(queue):
    kept, purged = (Run(queue, in_order(Calls(), "a", "b")) for _ in range(2))
    purged.run()
    queue.purge(ACME, [purged.job_id])
    assert (len(kept.steps), len(queue.data(STEPS_FAMILY).scan())) == (2, 2)


def test_attempts_and_backoff_count_from_the_last_step(queue, clock):
    names = [f"s{number}" for number in range(12)]
    run = Run(queue, in_order(Calls(**{name: [OSError()] for name in names}), *names))
    for _ in names:
        record = run.run()
        assert (record.attempts, record.not_before - clock()) == (1, 10_000_000)
        clock.advance(10)
    assert run.result() == names


@pytest.mark.quick
def test_step_that_keeps_failing_uses_up_the_attempts(queue, clock):
    run = Run(queue, in_order(Calls(b=[OSError()] * 9), "a", "b"), max_attempts=3)
    for _ in range(3):
        record = run.run()
        clock.advance(3600)
    assert record.dead_reason == "attempts"


def test_many_steps_keep_an_earlier_failure_in_the_trail(queue, clock):
    run = Run(queue, in_order(Calls(a=[OSError("once")]), *["a"] * 300))
    run.run()
    clock.advance(10)
    assert len(run.result()) == 300
    assert [event.transition for event in run.record.events].count("failed") == 1
    assert run.record.events_dropped == 0


def test_step_of_a_lost_lease_is_not_stored_and_none_follows(queue):
    calls = Calls()

    def flow_function(flow):
        with suppress(Exception):
            flow.step("a", lambda: queue.cancel(ACME, flow.job.job_id) and 1)
        flow.step("b", calls, "b")

    run = Run(queue, flow_function)
    assert run.run().dead_reason == "cancelled"
    assert (run.steps, calls) == ([], [])


def test_values_have_their_annotated_types_in_every_run(queue, clock):
    seen = []

    def parse(number) -> "list[Page]":
        return [Page(number, date(2026, 1, 2))]

    def parser(model):
        def parse_as(*args) -> model:
            return model(*args)

        return parse_as

    def flow_function(flow):
        seen.append(
            [
                flow.step("annotated", parse, 1),
                flow.step("partial", partial(parse, 2)),
                flow.step("class", Page, 3, date(2026, 1, 2)),
                flow.step("closure", parser(date), 2026, 1, 2),
                flow.step("closure", parser(bytes), 2),
                flow.step("built in", len, "abc"),
            ]
        )
        flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    run.run()
    clock.advance(1)
    run.result()
    pages = [Page(number, date(2026, 1, 2)) for number in (1, 2, 3)]
    assert seen == [[pages[:1], pages[1:2], pages[2], date(2026, 1, 2), b"\0\0", 3]] * 2


def wrong_type() -> int:
    return "seven"


def unsupported() -> threading.Event:
    raise AssertionError("a step whose value can never be stored must not run")


async def coroutine():
    pass


@pytest.mark.parametrize(
    ("function", "reason"),
    [
        (wrong_type, "valid integer"),
        (object, "cannot be stored"),
        (lambda: date(2026, 1, 2), "return annotation"),
        (lambda: "x" * 2**20, "store it elsewhere"),
        (unsupported, "does not support"),
        (coroutine, "async def"),
        (7, "needs a function"),
    ],
)
def test_unusable_value_ends_the_workflow_with_the_name_of_its_step(queue, function, reason):
    def flow_function(flow):
        with suppress(Exception):
            flow.step("render", function)

    record = Run(queue, flow_function).run()
    assert record.dead_reason == "not_retryable"
    assert "step 'render'" in record.last_error.partition("\n")[0]
    assert reason in record.last_error.partition("\n")[0]


@pytest.mark.parametrize("name", ["", "a\nb", "x" * 201, 7])
def test_invalid_name_is_not_retried(queue, name):
    record = Run(queue, lambda flow: flow.step(name, int)).run()
    assert (record.dead_reason, "a step's name" in record.last_error) == ("not_retryable", True)


def test_nested_step_is_rejected(queue):
    record = Run(queue, lambda flow: flow.step("outer", lambda: flow.step("inner", int))).run()
    assert record.dead_reason == "not_retryable"
    assert "step 'inner' cannot start, because 'outer' has not ended" in record.last_error


def test_handled_error_is_replayed(queue, clock):
    class LocalError(LookupError):
        pass

    calls, caught = Calls(charge=[LocalError("card declined")]), []

    def flow_function(flow):
        try:
            flow.step("charge", calls, "charge")
        except LookupError as error:
            caught.append(str(error))
            flow.step("refund", calls, "refund")
        flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    run.run()
    clock.advance(1)
    run.result()
    assert (calls, caught) == (["charge", "refund"], ["card declined"] * 2)


@pytest.mark.parametrize(
    ("error", "attribute"),
    [
        (HTTPError("http://example.invalid", 404, "Not Found", None, None), "code"),
        (URLError("no route"), "reason"),
        (CalledProcessError(3, "convert"), "returncode"),
        (FileNotFoundError(2, "No such file"), "errno"),
        (Retry("later", delay_secs=5), "delay_secs"),
        (UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid start byte"), None),
        (KeyError("page"), None),
    ],
)
def test_replayed_error_has_its_message_and_simple_attributes(queue, clock, error, attribute):
    calls, seen = Calls(a=[error]), []

    def flow_function(flow):
        try:
            flow.step("a", calls, "a")
        except type(error) as caught:
            seen.append((str(caught), attribute and getattr(caught, attribute)))
        flow.sleep("pause", 1)

    run = Run(queue, flow_function, max_attempts=1)
    run.run()
    clock.advance(1)
    run.result()
    assert seen[1:] == seen[:1]


def test_group_and_validation_error_are_replayed_with_their_classes(queue, clock):
    calls, seen = Calls(a=[ExceptionGroup("several", [KeyError("page")])]), []

    def flow_function(flow):
        try:
            flow.step("a", calls, "a")
        except* KeyError:
            seen.append("group")
        try:
            flow.step("b", lambda: TypeAdapter(int).validate_python("x"))
        except ValidationError:
            seen.append("validation")
        flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    run.run()
    clock.advance(1)
    run.result()
    assert seen == ["group", "validation"] * 2


def test_error_of_a_module_that_is_not_loaded_is_replayed_as_its_base():
    description = describe_error(type("Lazy", (KeyError,), {"__module__": "not_loaded"})("page"))
    assert isinstance(rebuild_error(description), KeyError)


@pytest.mark.parametrize("error", [ConnectionError(), Retry(delay_secs=1), Released(delay_secs=1)])
@pytest.mark.parametrize("failures", [1, 2])
def test_transient_error_is_retried_before_the_cleanup_runs(queue, clock, error, failures):
    calls = Calls(a=[error] * failures)

    def flow_function(flow):
        try:
            flow.step("a", calls, "a")
        finally:
            flow.step("cleanup", calls, "cleanup")

    run = Run(queue, flow_function, max_attempts=2)
    for _ in range(3):
        record = run.run()
        clock.advance(10)
    if failures == 2 and not isinstance(error, Released):
        assert calls == ["a", "a", "cleanup"]
        assert (record.dead_reason, "retry from step 1" in record.last_error) == ("not_retryable", True)
    else:
        assert (record.state, calls) == (JobState.COMPLETED, ["a"] * (failures + 1) + ["cleanup"])


def test_changed_code_runs_nothing_until_it_is_corrected(queue, clock):
    calls = Calls(c=[OSError()])
    run = Run(queue, in_order(calls, "a", "b", "c"))
    run.run()
    for function, action in (in_order(calls, "a", "x", "c"), "reached step 'x'"), (in_order(calls, "a"), "returned"):
        run.function = function
        clock.advance(3600)
        record = run.run()
        assert record.state is JobState.PENDING
        assert f"StepMismatch: the workflow {action}, but its stored step 2 is step 'b'" in record.last_error
    run.function = in_order(calls, "a", "b", "renamed")
    clock.advance(3600)
    assert run.result() == ["a", "b", "renamed"]
    assert calls == ["a", "b", "c", "renamed"]


def test_changed_type_is_a_mismatch(queue, clock):
    run = Run(queue, lambda flow: (flow.step("a", lambda: "text"), flow.sleep("pause", 1)))
    run.run()
    run.function = lambda flow: flow.step("a", wrong_type)
    clock.advance(1)
    assert "StepMismatch: the stored value of step 'a' does not match" in run.run().last_error


@pytest.mark.parametrize(("failing", "expected"), [("a", "a a new z"), ("old", "a old new z"), ("z", "a old z z")])
def test_declared_changes(queue, clock, failing, expected):
    calls = Calls(**{failing: [OSError()]})

    def deployed(flow):
        flow.step("a", calls, "a")
        if flow.added("new"):
            flow.step("new", calls, "new")
        flow.removed("old")
        flow.step("z", calls, "z")

    run = Run(queue, in_order(calls, "a", "old", "z"))
    run.run()
    run.function = deployed
    clock.advance(10)
    run.result()
    assert calls == expected.split()


@pytest.mark.parametrize(("step", "repeated"), [("b", ["b", "c"]), (1, ["a", "b", "c"]), ("c", ["c"])])
def test_retry_from_a_step(queue, step, repeated):
    calls = Calls(c=[Permanent("bad")])
    run = Run(queue, in_order(calls, "a", "b", "c"))
    run.run()
    assert retry_from(queue, ACME, run.job_id, step).state is JobState.PENDING
    assert len(run.steps) == 3 - len(repeated)
    run.result()
    assert (calls[3:], [each.number for each in run.steps]) == (repeated, [1, 2, 3])
    assert len(queue.data(STEPS_FAMILY).scan()) == 3


def test_retry_deletes_more_steps_than_fit_in_a_transaction(queue):
    calls = Calls(z=[Permanent()])
    run = Run(queue, in_order(calls, *["a"] * 1100, "z"))
    run.run()
    retry_from(queue, ACME, run.job_id, 2)
    run.function = in_order(calls, "a", "b")
    assert run.result() == ["a", "b"]
    assert len(queue.data(STEPS_FAMILY).scan()) == 2


def test_rejected_retry_changes_nothing(queue):
    run = Run(queue, in_order(Calls(b=[Permanent()]), "a", "a", "b"))
    with pytest.raises(InvalidTransition):
        retry_from(queue, ACME, run.job_id, 1)
    run.run()
    for step, message in ("a", "2 steps named"), ("x", "no step"), (0, "no step"), (True, "number or name"):
        with pytest.raises(InvalidArgument, match=message):
            retry_from(queue, ACME, run.job_id, step)
    assert (run.record.state, len(run.steps)) == (JobState.DEAD, 3)


@pytest.mark.parametrize(
    "row",
    [
        b"",
        b"[]",
        b'{"number":"1","type":"step","name":"a","started_at":1}\n',
        b'{"number":1,"type":"step","name":"a","started_at":1,"arrivals":[[0,0]]}\n',
        b'{"number":1,"type":"step","name":"a","started_at":1,"arrivals":[[0,0,[]]]}\n',
        b'{"number":1,"type":"step","name":"a","started_at":1,"task_hashes":[["step 0"]]}\n',
        b'{"number":1,"type":"step","name":"a","started_at":1,"task_hashes":[["step 0","1"]]}\n',
    ],
)
def test_foreign_row_is_reported(queue, row):
    run = Run(queue, lambda flow: None)
    with queue.transaction() as tx:
        tx.put(STEPS_FAMILY, Rows(queue, ACME, run.job_id).step(1), row)
    with pytest.raises(CorruptRecord, match="is not a step"):
        _ = run.steps


def test_async_workflow_keeps_blocking_calls_off_the_loop(queue, clock):
    calls, threads = Calls(b=[OSError()]), []

    async def fetch(name) -> str:
        threads.append(threading.get_ident())
        return calls(name)

    async def flow_function(flow):
        values = [await flow.step("a", fetch, "a"), await flow.step("b", lambda: fetch("b"))]
        assert await flow.step("blocking", threading.get_ident) not in threads
        await flow.sleep("pause", 5)
        return [*values, await flow.wait("go"), await flow.gather("none", [])]

    run = Run(queue, flow_function)
    for _ in range(3):
        assert run.run().state is JobState.PENDING
        clock.advance(10)
    run.signal("go", 7)
    assert (run.result(), calls) == (["a", "b", 7, []], ["a", "b", "b"])


FORMATS_AT_EXIT = """
import atexit

def format_of_local(annotation):
    def step() -> annotation: ...
    return format_of_call(step, (), {}).annotation.__name__

atexit.register(lambda: print(*map(format_of_local, (int, float, str))))  # runs after weakref's own handler
from telha_queue.workflows.values import format_of_call
format_of_local(int)
"""


def test_step_function_that_reuses_an_address_during_exit_has_its_own_format():
    assert subprocess.check_output([sys.executable, "-c", FORMATS_AT_EXIT], text=True) == "int float str\n"
