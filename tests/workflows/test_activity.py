"""What a worker records for operators: the running steps, the step to retry from, and the type of a signal."""

import asyncio
import threading
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from types import SimpleNamespace
from typing import Any, Literal

import pytest
from pydantic import BaseModel, Field

from telha_queue import App, JobState
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import StorageError
from telha_queue.model.workflow_rows import Rows
from telha_queue.tasks.codecs.typed import format_of
from telha_queue.transaction import Transaction
from telha_queue.worker import Permanent
from telha_queue.worker.monitoring import running_steps
from telha_queue.workflows import activity
from telha_queue.workflows.activity import Activity, read_activity
from tests.polling import wait_until
from tests.workflows.harness import ACME, Run

pytestmark = pytest.mark.quick


def activity_of(queue, scope, job_id):
    return read_activity(Rows(queue, scope, job_id), queue.get(scope, job_id))


class Hanging:
    """An app with workflows whose steps run until the test lets them end."""

    def __init__(self, address, **options):
        self.app, self.may_end = App(address), threading.Event()

        def hang(_number=0):
            assert self.may_end.wait(60)

        async def hang_async(_number):
            while not self.may_end.is_set():
                await asyncio.sleep(0.01)  # sleep: twelve waiting threads would exhaust the executor

        @self.app.workflow(linger_secs=60, **options)
        def blocking(flow) -> None:
            flow.step("call", hang)
            flow.wait("end")

        @self.app.workflow(linger_secs=60, **options)
        async def overlapping(flow) -> None:
            await asyncio.gather(*(flow.step(f"call {number}", hang_async, number) for number in range(12)))
            await flow.wait("end")

        self.workflows = {"def": blocking, "async": overlapping}

    def activity(self, run):
        return activity_of(self.app.queue, run.scope, run.job_id)

    def row(self, run):
        rows = Rows(self.app.queue, run.scope, run.job_id)
        return rows.get(rows.running_steps)


@pytest.fixture
def hanging(tmp_path, monkeypatch):
    monkeypatch.setattr(running_steps, "INTERVAL_SECS", 0.01)
    monkeypatch.setattr(activity, "MIN_RUNNING_SECS", 0)
    made = []

    def make(**options):
        made.append(Hanging(tmp_path / "jobs", **options))
        return made[-1]

    yield make
    for each in made:
        each.may_end.set()
        each.app.close()


@pytest.mark.parametrize(("style", "count"), [("def", 1), ("async", 12)])
def test_running_steps_are_listed_until_they_end(hanging, style, count):
    world = hanging()
    with world.app.worker():
        run = world.workflows[style].enqueue()
        wait_until(lambda: world.activity(run).running_count == count)
        listed = world.activity(run).running
        assert len(listed) == min(count, 10)
        assert all(step.name.startswith("call") for step in listed)
        assert [step.started_at for step in listed] == sorted(step.started_at for step in listed)
        world.may_end.set()
        wait_until(lambda: world.row(run) is None)  # the wait that follows is no running step
        run.signal("end")
        run.result(60)


def test_row_is_valid_only_for_its_lease_and_is_purged(hanging):
    world = hanging()
    with world.app.worker():
        run = world.workflows["def"].enqueue()
        wait_until(lambda: world.activity(run).running)
        record, rows = run.record(), Rows(world.app.queue, run.scope, run.job_id)
        next_lease = SimpleNamespace(state=JobState.LEASED, lease_generation=record.lease_generation + 1)
        assert read_activity(rows, next_lease) == Activity()
        run.cancel()
        assert [step.name for step in world.activity(run).running] == ["call"]  # the step that hung
        world.may_end.set()
    world.app.queue.purge(run.scope, [run.job_id])
    assert world.row(run) is None


@pytest.mark.parametrize("min_secs", [0, 3600])
def test_only_a_long_step_causes_a_write_whose_failure_is_harmless(hanging, monkeypatch, min_secs):
    monkeypatch.setattr(activity, "MIN_RUNNING_SECS", min_secs)
    world, put, attempts, checks = hanging(), Transaction.put, [], []

    def put_unless_running(tx, family, key, value):
        if key.endswith(b"ta"):
            attempts.append(key)
            raise StorageError("the disk is full")
        put(tx, family, key, value)

    update = running_steps.StepWatcher._update
    monkeypatch.setattr(Transaction, "put", put_unless_running)
    monkeypatch.setattr(running_steps.StepWatcher, "_update", lambda *args: checks.append(1) or update(*args))
    with world.app.worker():
        run = world.workflows["def"].enqueue()
        wait_until(lambda: len(attempts) > 2 if min_secs == 0 else len(checks) > 5)
        world.may_end.set()
        run.signal("end")
        run.result(60)
    assert (bool(attempts), run.record().lease_generation) == (min_secs == 0, 1)


@pytest.mark.parametrize(
    "row",
    [b"", b"[", b"[]", b'{"lease":1}', b'{"lease":1,"count":1,"steps":[["a"]]}', b'{"lease":1,"count":"1","steps":[]}'],
)
def test_malformed_row_counts_as_missing(queue, row):
    queue.enqueue(ACME, "flow", b"{}")
    job = queue.lease_next(ACME, worker_id="w")
    rows = Rows(queue, ACME, job.job_id)
    with queue.transaction() as tx:
        tx.put(STEPS_FAMILY, rows.running_steps, row)
    assert read_activity(rows, job) == Activity()


def decline():
    raise Permanent("declined; retry from step 9")


def compensating(flow):
    flow.step("reserve", int)
    try:
        flow.step("charge", decline)
    except Permanent:
        flow.step("release", int)
        raise


async def compensating_async(flow):
    await flow.step("reserve", int)
    try:
        await flow.step("charge", decline)
    except Permanent:
        await flow.step("release", int)
        raise


@pytest.mark.parametrize("function", [compensating, compensating_async])
def test_step_to_retry_from_belongs_to_the_lease_that_died(queue, function):
    run = Run(queue, function)
    assert run.run().state is JobState.DEAD
    assert activity_of(queue, ACME, run.job_id) == Activity(retry_step=2)
    run.retry()
    assert activity_of(queue, ACME, run.job_id) == Activity()
    run.function = lambda _flow: decline()
    assert run.run().state is JobState.DEAD
    assert activity_of(queue, ACME, run.job_id) == Activity()


def test_unhandled_error_needs_only_a_plain_retry(queue):
    run = Run(queue, lambda flow: flow.step("charge", decline))
    assert run.run().state is JobState.DEAD
    assert activity_of(queue, ACME, run.job_id) == Activity()


class Level(Enum):
    LOW = "low"
    HIGH = "high"


@dataclass
class Approval:
    approved: bool
    note: str = ""


class Tree(BaseModel):
    level: Level = Field(alias="Level")
    below: list["Tree"]


@pytest.mark.parametrize(
    ("value_type", "summary"),
    [
        (bool, "bool"),
        (Any, "any JSON"),
        (int | None, "int | null"),
        (Literal["yes", "no"], '"yes" | "no"'),
        (dict[str, list[float]], "dict[str, list[float]]"),
        (tuple[int, datetime], "[int, str (date-time)]"),
        (Approval, 'Approval {"approved": bool, "note": str (optional)}'),
        (
            Tree,
            'Tree {"Level": "low" | "high", "below": list[Tree {"Level": "low" | "high", "below": list[Tree]}]}',
        ),
    ],
)
def test_summary_of_a_type(value_type, summary):
    assert format_of(value_type).summary == summary


def test_wait_stores_its_type_until_it_ends(queue):
    run = Run(queue, lambda flow: flow.wait("approval", Approval).approved)
    run.run()
    assert run.steps[0].expects.startswith("Approval {")
    run.signal("approval", "not an object")
    assert run.run().state is JobState.DEAD
    assert run.steps[0].expects.startswith("Approval {")
    run.signal("approval", {"approved": True})
    run.retry()
    assert (run.result(), run.steps[0].expects) == (True, "")
