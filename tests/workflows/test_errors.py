"""The errors of steps: which are retried, and what a resumed workflow sees of the others."""

import json
import sys
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from pathlib import Path
from subprocess import CalledProcessError

import pytest
from pydantic import BaseModel, TypeAdapter, ValidationError, field_validator

from telha_queue import JobState
from telha_queue.worker import ErrorRules
from telha_queue.workflows.failures import MissingClass, describe_error, rebuild_error
from telha_queue.workflows.inputs import value_digest
from telha_queue.workflows.ordered_sets import SetOrderer
from tests.workflows.harness import ACME, Calls, Run


class Code(StrEnum):
    NO_FUNDS = "no_funds"


class Card(BaseModel):
    number: int
    name: str = ""

    @field_validator("name")
    @classmethod
    def reject(cls, name):
        raise ValueError("no {name} is valid")


class DeclinedError(Exception):
    def __init__(self, **attributes):
        super().__init__("declined", 402)
        vars(self).update(attributes)


@dataclass(frozen=True)
class FrozenError(Exception):
    code: int


class LateError(RuntimeError, TimeoutError):
    """Its first base does not have its memory layout."""


class EmptyError(Exception):
    def __len__(self):
        return 0


def stored(error):
    return rebuild_error(json.loads(json.dumps(describe_error(error))))


def catching(calls, seen, is_async):
    def flow_function(flow):
        try:
            flow.step("a", calls, "a")
        except Exception as error:  # noqa: BLE001
            seen.append(error)
        flow.sleep("pause", 1)

    async def async_function(flow):
        try:
            await flow.step("a", calls, "a")
        except Exception as error:  # noqa: BLE001
            seen.append(error)
        await flow.sleep("pause", 1)

    return async_function if is_async else flow_function


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(
    ("error", "rules", "attempts"),
    [
        (DeclinedError(), ErrorRules(transient=(DeclinedError,)), 3),
        (ConnectionError(), ErrorRules(permanent=(ConnectionError,)), 1),
        (DeclinedError(), ErrorRules(), 1),
        (FrozenError(1), ErrorRules(transient=(FrozenError,)), 3),
        (EmptyError(), ErrorRules(transient=(EmptyError,)), 3),
        (StopIteration(), ErrorRules(), 1),
    ],
)
def test_only_errors_that_the_rules_name_are_retried_first(queue, clock, is_async, error, rules, attempts):
    calls, seen = Calls(a=[error] * 9), []
    run = Run(queue, catching(calls, seen, is_async), max_attempts=3)
    while run.run(rules=rules).state is JobState.PENDING:
        clock.advance(3600)
    assert (run.record.state, len(calls), len(seen)) == (JobState.COMPLETED, attempts, 2)
    assert repr(seen[0]) == repr(seen[1])


@pytest.mark.quick
def test_retried_error_has_the_frames_of_the_workflow_and_the_step(queue):
    error = Run(queue, catching(Calls(a=[ConnectionError("reset")]), [], is_async=False)).run().last_error
    assert error.index("in flow_function") < error.index("in __call__")
    assert "Suspended" not in error
    assert error.splitlines()[2].endswith("in handler")


@pytest.mark.quick
def test_catching_loop_ends_with_a_cancellation(queue):
    turns = []

    def flow_function(flow):
        for turn in range(9):
            turns.append(turn)
            with suppress(Exception):
                flow.step("a", lambda: queue.cancel(ACME, flow.job.job_id) and 1)

    assert (Run(queue, flow_function).run().dead_reason, turns) == ("cancelled", [0])


@pytest.mark.quick
def test_only_the_first_run_has_an_attribute_that_cannot_be_stored(queue, clock):
    seen = []
    run = Run(queue, catching(Calls(a=[DeclinedError(response=sys.stdin, names={*"abcdefg"})]), seen, is_async=False))
    run.run()
    clock.advance(1)
    run.result()
    assert [(hasattr(each, "response"), "".join(each.names)) for each in seen] == [
        (True, "abcdefg"),
        (False, "abcdefg"),
    ]


@pytest.mark.parametrize(
    "error",
    [
        DeclinedError(code=Code.NO_FUNDS, _due={(1, 2): [Decimal("1.50"), date(2026, 1, 2)]}, card=Card(number=1)),
        FileNotFoundError(2, "No such file", Path("a.pdf")),
        CalledProcessError(3, ["convert", "a"], b"\xff"),
        UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid start byte"),
        KeyError(("sku", 1)),
        LateError("too late"),
        ExceptionGroup("many", [*map(KeyError, range(20)), ExceptionGroup("inner", [FrozenError(1)])]),
    ],
)
def test_stored_error_equals_the_original(error):
    copy = stored(error)
    assert (type(copy), str(copy), repr(copy)) == (type(error), str(error), repr(error))
    assert repr(sorted(vars(copy).items())) == repr(sorted(vars(error).items()))


def test_validation_error_keeps_its_details():
    with pytest.raises(ValidationError) as caught:
        Card(number="x", name="y")
    assert (str(stored(caught.value)), stored(caught.value).json()) == (str(caught.value), caught.value.json())


def test_large_attribute_does_not_displace_the_others():
    error = DeclinedError(body="x" * 2**20, status=503)
    error.itself = error
    assert (stored(error).status, len(json.dumps(describe_error(error))) < 10_000) == (503, True)


@pytest.mark.parametrize(
    ("path", "is_missing"),
    [
        ("json:GoneError", True),
        ("gone:GoneError", True),
        ("tabnanny:DeclinedError", True),
        ("tabnanny:NannyNag", False),
    ],
)
def test_class_is_missing_unless_its_module_is_merely_not_loaded(path, is_missing):
    description = describe_error(Exception()) | {"required": path, "classes": [path, "builtins:Exception"]}
    if is_missing:
        with pytest.raises(MissingClass, match=path.replace(":", ".")):
            rebuild_error(description)
    else:
        assert (type(rebuild_error(description)).__name__, "tabnanny" in sys.modules) == ("NannyNag", False)


@pytest.mark.parametrize(
    ("declared", "is_found"),
    [({"till"}, True), ({"till.api", "till.api.Declined", "till.Absent"}, True), ({"tiller"}, False)],
)
def test_lazily_imported_class_is_loaded_only_if_the_program_has_declared_it(
    tmp_path, monkeypatch, caplog, declared, is_found
):
    (package := tmp_path / "till").mkdir()
    (package / "errors.py").write_text("class Declined(KeyError): pass")
    (package / "api.py").write_text("from till.errors import Declined")
    (package / "__init__.py").write_text("import sys; sys.lazy_modules.add('till.errors')" * ("till" in declared))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "lazy_modules", set(declared), raising=False)
    path = "till.errors:Declined"
    description = describe_error(KeyError()) | {"required": path, "classes": [path, "builtins:KeyError"]}
    try:
        errors = [rebuild_error(description) for _ in range(2)]
        assert ("till" in sys.modules) == is_found
        assert not is_found or type(errors[0]) is sys.modules["till.errors"].Declined
    finally:
        for name in "till", "till.api", "till.errors":
            sys.modules.pop(name, None)
    assert caplog.text.count("'till.errors.Declined' as its base class") == (not is_found)


def test_what_fits_of_a_large_error_is_kept():
    with pytest.raises(ValidationError) as caught:
        TypeAdapter(list[int]).validate_python(["x"] * 600)
    assert stored(caught.value).errors()[:50] == caught.value.errors()[:50]
    assert stored(ValueError(42, print)).args == (42, repr(print))
    assert stored(ExceptionGroup("many", [*map(ValueError, range(300)), KeyError()])).subgroup(KeyError)
    assert str(stored(ValueError("x" * 40_000))) == "x" * 40_000
    assert stored(ValueError(42, "x" * 40_000, "y" * 40_000)).args == (42, "x" * 1000, "y" * 1000)


def test_exit_in_a_step_is_not_masked_by_the_next_step(queue):
    def flow_function(flow):
        try:
            flow.step("a", sys.exit, 3)
        finally:
            flow.step("cleanup", int)

    record = Run(queue, flow_function).run()
    assert (record.state, record.last_error[:13]) == (JobState.PENDING, "SystemExit: 3")


class Problem(BaseModel, extra="allow"):
    title: str


def test_model_in_an_error_keeps_its_extra_fields():
    problem = Problem(title="declined", balance=30)
    assert stored(DeclinedError(problem=problem)).problem == problem


def test_extra_fields_are_part_of_an_input():
    assert value_digest(Problem(title="", customer="a")) != value_digest(Problem(title="", customer="b"))


def test_sets_in_extra_fields_are_ordered():
    problem = Problem(title="", codes={8, 1})
    assert [*SetOrderer().apply(problem).codes] == [1, 8]
    assert "codes" not in vars(problem)
