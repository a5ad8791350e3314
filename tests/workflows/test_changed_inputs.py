"""A step whose input has changed raises StepMismatch, unless the change is declared or is that of a class."""

from dataclasses import asdict, make_dataclass

import pytest
from pydantic import create_model

from telha_queue import JobState
from telha_queue.worker import JSON, task
from telha_queue.workflows import replay
from tests.workflows.harness import Calls, Run, child, finish

pytestmark = pytest.mark.quick

echo = task("echo", codec=JSON, keeps_result=True)(lambda job, name: name)


def charging(function, *arguments, changed=None):
    def workflow(flow):
        if changed:
            flow.changed(changed)
        values = [flow.step("charge", function, each) for each in arguments]
        flow.sleep("settle", 1)
        return values

    return workflow


def deploy(run, clock, function):
    run.run()
    run.function = function
    clock.advance(3600)
    return run.run()


def test_changed_argument_runs_nothing_until_it_is_declared(queue, clock, caplog):
    calls = Calls()
    run = Run(queue, charging(calls, "ann"))
    error = deploy(run, clock, charging(calls, "bob", changed="another step")).last_error
    assert error.startswith("StepMismatch")
    assert "flow.changed('charge')" in error
    assert "inside the step's function" in error
    caplog.clear()
    deploy(run, clock, charging(calls, "bob", changed="charge"))
    assert run.result() == calls == ["ann"]
    assert "different input" not in caplog.text


def test_changed_argument_of_an_async_workflow(queue, clock):
    customers, is_declared = ["ann"], []

    async def workflow(flow):
        if is_declared:
            flow.changed("charge")
        receipt = await flow.step("charge", str, customers[-1])
        await flow.sleep("settle", 1)
        return receipt

    (run := Run(queue, workflow)).run()
    customers.append("bob")
    assert "flow.changed('charge')" in deploy(run, clock, workflow).last_error
    is_declared.append(True)
    deploy(run, clock, workflow)
    assert run.result() == "ann"


def test_declared_change_does_not_let_calls_exchange_values(queue, clock):
    run = Run(queue, charging(str, "a", "b"))
    assert "in another order" in deploy(run, clock, charging(str, "b", "a", changed="charge")).last_error


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("is_declared", [False, True], ids=["stored by 0.7.0", "declared"])
def test_input_whose_value_has_gone_to_another_does_not_run_again(queue, clock, monkeypatch, is_declared, is_async):
    def pausing(first, second):
        def workflow(flow):
            if is_declared:
                flow.changed("charge")
            flow.step("charge", calls, first)
            flow.sleep("settle", 1)
            flow.step("charge", calls, second)

        async def async_workflow(flow):
            if is_declared:
                flow.changed("charge")
            await flow.step("charge", calls, first)
            await flow.sleep("settle", 1)
            await flow.step("charge", calls, second)

        return async_workflow if is_async else workflow

    if not is_declared:
        monkeypatch.setattr(replay, "layouts_of", lambda call: None)
    calls = Calls()
    job = deploy(Run(queue, pausing("ann", "bob")), clock, pausing("bob", "ann"))
    assert calls == ["ann"]
    assert "in another order" in job.last_error


def capturing(form, *items, pause_after=None):
    """Return a workflow whose steps have no arguments. It returns each item with the value of its step."""

    def function_for(item):
        return (lambda item=item: item) if form == "default" else (lambda: item)

    def workflow(flow):
        pairs = []
        for item in items[:pause_after]:
            pairs.append([item, flow.step("charge", function_for(item))])
        flow.sleep("settle", 1)
        return pairs + [[item, flow.step("charge", function_for(item))] for item in items[len(pairs) :]]

    async def async_workflow(flow):
        pairs = []
        for item in items[:pause_after]:
            pairs.append([item, await flow.step("charge", function_for(item))])
        await flow.sleep("settle", 1)
        return pairs + [[item, await flow.step("charge", function_for(item))] for item in items[len(pairs) :]]

    return async_workflow if form == "async" else workflow


@pytest.mark.parametrize("form", ["closure", "default", "async"])
@pytest.mark.parametrize("pause_after", [1, 2, 3])
@pytest.mark.parametrize("order", ["abc", "acb", "bac", "bca", "cab", "cba"])
def test_lambdas_never_complete_with_each_others_values(queue, clock, form, pause_after, order):
    run = Run(queue, capturing(form, *"abc", pause_after=pause_after))
    job = deploy(run, clock, capturing(form, *order, pause_after=pause_after))
    if order[:pause_after] == "abc"[:pause_after]:
        assert run.result() == [[item, item] for item in order]
    else:
        assert "in another order" in job.last_error


def test_lambdas_with_a_repeated_item_do_not_exchange_values(queue, clock):
    run = Run(queue, capturing("closure", *"aab"))
    assert "in another order" in deploy(run, clock, capturing("closure", *"aba")).last_error


def test_deploy_may_rename_a_captured_variable(queue, clock):
    def tile(col, row):
        return lambda: [col, row]

    def renamed_tile(x, row):  # a closure is sorted by name, so its variables change places
        return lambda: [x, row]

    def tiling(function_for):
        def workflow(flow):
            tiles = [flow.step("tile", function_for(*each)) for each in [(0, 1), (1, 0)]]
            flow.sleep("settle", 1)
            return tiles

        return workflow

    deploy(run := Run(queue, tiling(tile)), clock, tiling(renamed_tile))
    assert run.result() == [[0, 1], [1, 0]]


def test_deploy_may_turn_an_argument_into_a_default(queue, clock):
    def after(flow):
        flow.changed("charge")
        first = flow.step("charge", lambda name="ann": name)
        flow.sleep("settle", 1)
        return [first, flow.step("charge", lambda name="ann": name)]

    deploy(run := Run(queue, charging(str, "ann")), clock, after)
    assert run.result() == ["ann", "ann"]


def test_function_may_capture_a_variable_that_it_assigns(queue, clock):
    def workflow(flow):
        token, values = "", []

        def poll() -> int:
            nonlocal token
            token = token or "signed in"
            return 1

        for _ in range(2):
            values += [flow.step("poll", poll) for _ in range(2)]
            flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, workflow, max_attempts=1), clock)
    assert run.result() == [1] * 4


def model(**fields):
    return create_model("Order", **{name: (str, value) for name, value in fields.items()})()


def data(**fields):
    return make_dataclass("Order", fields)(**fields)


@pytest.mark.parametrize("order", [model, data])
@pytest.mark.parametrize("wrap", [lambda each: each, lambda each: {"all": [each] * 2000}], ids=["plain", "sampled"])
@pytest.mark.parametrize(
    ("after", "is_safe"),
    [({"a": "1"}, True), ({"a": "1", "b": "2", "c": "3"}, True), ({"a": "1", "b": "other"}, False)],
    ids=["removed", "added", "value"],
)
def test_only_a_change_of_fields_is_safe(queue, clock, order, wrap, after, is_safe):
    run = Run(queue, charging(bool, wrap(order(a="1", b="2"))))
    assert (deploy(run, clock, charging(bool, wrap(order(**after)))).state is JobState.COMPLETED) == is_safe


def test_model_in_place_of_none_is_a_change(queue, clock):
    assert "StepMismatch" in deploy(Run(queue, charging(bool, None)), clock, charging(bool, data(a="1"))).last_error


def test_step_without_layouts_keeps_its_value(queue, clock, monkeypatch):
    monkeypatch.setattr(replay, "layouts_of", lambda call: None)  # as 0.7.0 stores it
    deploy(run := Run(queue, charging(str, "ann")), clock, charging(str, "bob"))
    assert run.result() == ["ann"]


@pytest.mark.parametrize("method", ["gather", "first", "start"])
@pytest.mark.parametrize(("after", "is_safe"), [({"a": "1", "b": "2"}, True), ({"a": "other"}, False)])
def test_changed_spec_is_a_mismatch(queue, clock, method, after, is_safe):
    def enqueueing(order):
        def workflow(flow):
            spec = child(echo, asdict(order))
            getattr(flow, method)("page", spec if method == "start" else [spec])
            flow.sleep("settle", 1)

        return workflow

    job = deploy(Run(queue, enqueueing(data(a="1")), echo), clock, enqueueing(data(**after)))
    assert (job.state is JobState.COMPLETED) == is_safe
