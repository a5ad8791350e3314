"""Sleeps and signals."""

import logging
from asyncio import _get_running_loop
from contextlib import nullcontext, suppress
from dataclasses import dataclass
from datetime import date
from uuid import UUID, uuid4

import pytest
from pydantic import BaseModel, Field, SecretStr, create_model, with_config
from typing_extensions import TypedDict

from telha_queue import JobSpec, JobState
from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import IdempotencyConflict, InvalidArgument, InvalidTransition, JobNotFound
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import BadPayload, Worker
from telha_queue.workflows import CONTROL_TASKS, send_signal, waits
from telha_queue.workflows.control import deliver
from telha_queue.workflows.replay import Replay
from tests.polling import wait_until
from tests.workflows.harness import ACME, Calls, Run, workflow_task

DAY_SECS = 86_400


@dataclass
class Review:
    by: str
    day: date


def waits_for_go(flow):
    return flow.wait("go")


@pytest.mark.quick
def test_signal_wakes_a_workflow_that_holds_no_lease(queue):
    run = Run(queue, waits_for_go)
    record = run.run()
    assert (record.state, record.attempts) == (JobState.PENDING, 0)
    assert [(step.type, step.signals, step.ended_at) for step in run.steps] == [("wait", ("go",), None)]
    run.signal("other")
    assert run.run().lease_generation == record.lease_generation
    run.signal("go", {"n": [1]})
    assert run.result() == {"n": [1]}


@pytest.mark.quick
def test_worker_counts_a_wait_as_a_release(queue, caplog):
    run = Run(queue, waits_for_go)
    with Worker(queue, tasks=[workflow_task(waits_for_go), *CONTROL_TASKS], scope=ACME) as worker:
        wait_until(lambda: worker.counters.total("released"))
        run.signal("go")
        assert queue.wait(ACME, run.job_id, 20).result == b"true"
    assert worker.counters.total("lost") == 0
    assert [record.message for record in caplog.records if record.levelno > logging.INFO] == []


@pytest.mark.quick
def test_sleep_keeps_its_deadline_and_needs_no_other_job(queue, clock):
    run = Run(queue, lambda flow: flow.sleep("embargo", 30 * DAY_SECS))
    until = clock() + 30 * DAY_SECS * 1_000_000
    assert run.run().not_before == until
    clock.advance(DAY_SECS)
    queue.reschedule(ACME, run.job_id, delay_secs=0)
    assert run.run().not_before == until
    clock.set_us(until)
    run.result()
    assert len(queue.list(ACME)) == 1


def test_signal_before_the_first_run(queue):
    run = Run(queue, waits_for_go)
    run.signal("go", 1)
    assert run.result() == 1


@pytest.mark.quick
def test_signal_between_the_last_look_and_the_release(queue, monkeypatch):
    run, look = Run(queue, waits_for_go), waits.oldest_signal

    def look_and_miss(*args):
        monkeypatch.undo()
        missed = look(*args)
        run.signal("go", 1)
        run_due(queue, [deliver], scope=ACME)
        return missed

    monkeypatch.setattr(waits, "oldest_signal", look_and_miss)
    assert run.result() == 1


def test_signal_is_delivered_once_although_its_job_runs_twice(queue, clock):
    run = Run(queue, lambda flow: [flow.wait("go"), flow.wait("go")])
    run.run()
    run.signal("go", 1)
    with pytest.raises(WorkerLost):
        run_due(queue, [deliver], scope=ACME, lost_at="handled")
    run.run()
    clock.advance(3600)
    queue.reap_expired()
    clock.advance(3600)
    assert run.run().state is JobState.PENDING
    run.signal("go", 2)
    assert run.result() == [1, 2]


def test_each_wait_consumes_the_oldest_signal(queue, clock):
    run = Run(queue, lambda flow: [flow.wait_any("review", ["yes", "no"], timeout_secs=0) for _ in range(4)])
    for name, value, key in ("no", 1, None), ("yes", 2, "k"), ("yes", 2, "k"), ("no", 3, None):
        run.signal(name, value, idempotency_key=key)
        clock.advance(1)
    assert run.result() == [["no", 1], ["yes", 2], ["no", 3], None]
    assert not run.signal("yes", 2, idempotency_key="k").is_new


def test_timeout_leaves_a_late_signal_for_the_next_wait(queue, clock):
    run = Run(queue, lambda flow: [flow.wait("go", timeout_secs=3 * DAY_SECS), flow.wait("go")])
    for _ in range(3):
        assert run.run().not_before == clock() + DAY_SECS * 1_000_000
        clock.advance(DAY_SECS)
    clock.advance(1)
    run.signal("go", "late")
    assert run.result() == [None, "late"]


@pytest.mark.parametrize("is_leased", [False, True])
def test_signal_sent_in_time_counts_although_it_is_delivered_late(queue, clock, is_leased):
    run = Run(queue, lambda flow: flow.wait("go", timeout_secs=60))
    run.run()
    run.signal("go", "in time")
    lease = queue.lease_next(ACME, SIGNAL_KIND, worker_id="slow") if is_leased else None
    clock.advance(61)
    assert run.run(tasks=[]).state is JobState.PENDING
    if lease is not None:
        queue.release(lease)
    assert run.result() == "in time"


def test_undelivered_signal_for_another_workflow_does_not_postpone_a_timeout(queue, clock):
    run, other = Run(queue, lambda flow: flow.wait("go", timeout_secs=60)), Run(queue, waits_for_go, delay_secs=999)
    run.run()
    other.signal("go")
    clock.advance(60)
    assert run.run(tasks=[]).result == b"null"


def test_middleware_does_not_see_control_jobs(queue):
    kinds = []
    run = Run(queue, waits_for_go)
    run.signal("go")
    assert run.run(middleware=[lambda job: nullcontext(kinds.append(job.kind))]).state is JobState.COMPLETED
    assert kinds == ["flow"]


def test_invalid_signal_is_discarded_and_can_be_replaced(queue):
    run = Run(queue, lambda flow: flow.wait("review", Review).day.year)
    run.signal("review", {"by": 1})
    record = run.run()
    assert (record.dead_reason, "signal 'review' is invalid" in record.last_error) == ("not_retryable", True)
    run.retry()
    assert run.run().state is JobState.PENDING
    run.signal("review", Review("ops", date(2026, 1, 2)))
    assert run.result() == 2026


def test_timeout_in_place_of_the_type_is_explained(queue):
    record = Run(queue, lambda flow: flow.wait("go", 60)).run()
    assert record.dead_reason == "not_retryable"
    assert "step 'go': value_type must be a type; for a timeout, write timeout_secs=60" in record.last_error


def test_rejected_signals(queue):
    run = Run(queue, lambda flow: None)
    for name, value in ("", 1), ("a\0", 1), ("go", None), ("go", object()):
        with pytest.raises(InvalidArgument):
            run.signal(name, value)
    with pytest.raises(JobNotFound):
        send_signal(queue, ACME, uuid4(), "go")
    run.result()
    with pytest.raises(InvalidTransition, match="completed"):
        run.signal("go")
    assert len(queue.list(ACME)) == 1


def test_signal_that_cannot_be_delivered_is_dead_and_leaves_no_row(queue):
    run = Run(queue, lambda flow: None)
    run.result()
    for job_id, name in (run.job_id, "go"), (uuid4(), "go"), ("no id", "go"), (run.job_id, 7):
        deliver.enqueue(queue, ACME, str(job_id), name, True)
    assert [job.dead_reason for job in run_due(queue, CONTROL_TASKS, scope=ACME)] == ["not_retryable"] * 4
    assert queue.data(STEPS_FAMILY).scan() == []


def test_dead_workflow_keeps_a_signal_for_its_retry(queue):
    run = Run(queue, waits_for_go)
    run.run()
    queue.cancel(ACME, run.job_id)
    run.signal("go", 1)
    run.run()
    run.retry()
    assert run.result() == 1


def test_swallowed_suspension_runs_no_step(queue):
    calls = Calls()

    def flow_function(flow):
        with suppress(BaseException):
            flow.wait("go")
        with suppress(BaseException):
            flow.step("a", calls, "a")
        return "too early"

    assert (Run(queue, flow_function).run().state, calls) == (JobState.PENDING, [])


def test_wait_does_not_expire_the_job_early(queue, clock):
    run, forgotten = (Run(queue, waits_for_go, expires_secs=600) for _ in range(2))
    run.run()
    clock.advance(500)
    run.signal("go", 1)
    assert run.result() == 1
    clock.advance(99)
    assert forgotten.run().dead_reason == "expired"


@pytest.mark.parametrize("limit", [{"running": 1, "ordered": True}, {"rate": (2, DAY_SECS)}])
def test_limit_on_the_scope_does_not_block_a_signal(queue, limit):
    queue.set_limit("tenant", by="scope", **limit)
    run = Run(queue, waits_for_go)
    run.run()
    run.signal("go", 1)
    assert run.result() == 1


def test_wait_polls_while_the_backlog_is_full(queue, clock):
    queue.set_limit("wakes", kinds=WAKE_KIND, waiting=1)
    queue.enqueue(ACME, WAKE_KIND, delay_secs=DAY_SECS)
    assert Run(queue, waits_for_go).run().not_before == clock() + 10_000_000


def test_signal_survives_the_crashes_that_other_jobs_cause(make_queue, clock):
    queue = make_queue(max_crashes=1)
    run = Run(queue, waits_for_go)
    run.run()
    run.signal("go", 1)
    queue.lease_next(ACME, SIGNAL_KIND, worker_id="killed")
    clock.advance(3600)
    queue.reap_expired()
    clock.advance(10)
    assert run.result() == 1


@pytest.mark.quick
@pytest.mark.parametrize("is_reaped", [False, True])
def test_signal_waits_for_an_earlier_one_whose_worker_has_died(queue, clock, is_reaped):
    run = Run(queue, lambda flow: [flow.wait("go"), flow.wait("go")])
    run.run()
    run.signal("go", 1)
    lease = queue.lease_next(ACME, SIGNAL_KIND, worker_id="killed")
    if is_reaped:
        queue.fail(lease, "crashed")
    run.signal("go", 2)
    assert run.run().state is JobState.PENDING
    if not is_reaped:
        queue.release(lease)
    clock.advance(10)
    assert run.result() == [1, 2]


def test_signal_that_its_producer_has_delayed_holds_up_no_other(queue):
    run = Run(queue, waits_for_go)
    deliver.options(delay_secs=DAY_SECS).enqueue(queue, ACME, str(run.job_id), "go", 1)
    run.signal("go", 2)
    assert run.result() == 2


def test_signal_does_not_shorten_a_backoff(queue):
    run = Run(queue, waits_for_go)
    run.run()
    run.function = lambda flow: flow.wait("renamed")
    for _ in range(3):
        run.signal("go")
        assert run.run().attempts == 1


@pytest.mark.parametrize("key", ["event", "x" * 255])
def test_key_is_per_workflow_and_matches_one_of_release_0_2(queue, key):
    runs = [Run(queue, lambda flow: [flow.wait("go"), flow.wait("go", timeout_secs=-1)]) for _ in range(3)]
    deliver.options(idempotency_key=key).enqueue(queue, ACME, str(runs[0].job_id), "go", 1)
    assert [run.signal("go", 1, idempotency_key=key).is_new for run in runs * 2] == [False, True, True] + [False] * 3
    for run in runs:
        with pytest.raises(IdempotencyConflict):
            run.signal("go", 2, idempotency_key=key)
    assert [run.result() for run in runs] == [[1, None]] * 3


def test_release_0_2_can_repeat_a_signal(queue):
    run = Run(queue, lambda flow: [flow.wait("go"), flow.sleep("late", -0.5), flow.wait("go", timeout_secs=0)])
    run.signal("go", 1, idempotency_key="event")
    deliver.options(idempotency_key="event").enqueue(queue, ACME, str(run.job_id), "go", 1)
    assert run.result() == [1, None, None]


def test_signal_has_any_type_of_an_argument(queue):
    value = {date(2026, 1, 1): ([Review("ops", date(2026, 1, 2))], {b"\xff"}, float("inf"))}
    run = Run(queue, lambda flow: flow.wait("go", dict[date, tuple[list[Review], set[bytes], float]]) == value)
    run.signal("go", value)
    assert run.result()


def test_defaults_beside_a_secret_are_stored(queue, clock):
    class Login(BaseModel):
        token: SecretStr
        salt: SecretStr = SecretStr("default")
        id: UUID = Field(default_factory=uuid4)

    seen = []
    run = Run(queue, lambda flow: [seen.append(flow.wait("go", Login)), flow.sleep("pause", 1)])
    run.signal("go", {"token": "x"})
    run.run()
    clock.advance(1)
    run.result()
    assert seen == [Login(token="x", id=seen[0].id)] * 2


def test_caught_error_of_an_invalid_signal_is_raised_again_after_a_crash(queue, clock):
    def review(flow):
        try:
            return flow.wait("review", int)
        except BadPayload:
            return "invalid"

    run = Run(queue, review)
    run.run()
    run.signal("review", "no number")
    run_due(queue, CONTROL_TASKS, scope=ACME)
    with pytest.raises(WorkerLost):
        run.run(tasks=[], lost_at="handled")
    clock.advance(3600)
    queue.reap_expired()
    clock.advance(3600)
    assert run.result() == "invalid"


def test_invalid_signal_is_not_discarded_on_the_event_loop(queue, monkeypatch):
    loops, delete_rows = [], Replay.delete_rows

    async def review(flow):
        return await flow.wait("review", int)

    monkeypatch.setattr(Replay, "delete_rows", lambda *args: (loops.append(_get_running_loop()), delete_rows(*args)))
    run = Run(queue, review)
    run.signal("review", "no number")
    assert "is invalid" in run.run().last_error
    run.signal("review", 1)
    run.retry()
    assert (run.result(), {*loops}) == (1, {None})


class Refund(BaseModel, extra="forbid"):
    cents: int | None = None


@with_config(extra="forbid")
@dataclass
class RefundClass:
    cents: int | None = None


@with_config(extra="forbid")
class RefundDict(TypedDict, total=False):
    cents: int


@dataclass
class Claim:
    refund: Refund
    receipt: bytes = b""


@pytest.mark.parametrize(
    ("value_type", "sent", "path"),
    [
        (Refund, {"cent": 5}, "cent"),
        (RefundClass, {"cent": 5}, "cent"),
        (RefundDict | None, {"cent": 5}, "cent"),
        (Claim, {"removed": 1, "refund": {"cent": 5}}, "refund.cent"),
    ],
)
def test_type_that_forbids_unknown_fields_rejects_a_new_signal(queue, value_type, sent, path):
    run = Run(queue, lambda flow: repr(flow.wait("refund", value_type)))
    run.signal("refund", sent)
    assert f"signal 'refund' is invalid: {path}: " in run.run().last_error


def test_unknown_field_beside_a_forbidding_model_is_ignored(queue, caplog):
    run = Run(queue, lambda flow: repr(flow.wait("claim", Refund | Claim)))
    run.signal("claim", {"refund": {"cents": 5}, "receipt": "YQ==", "cents": 1})
    assert run.result() == repr(Claim(Refund(cents=5), b"a"))
    assert "ignores part of signal 'claim'" in caplog.text


def test_accepted_signal_outlives_a_field_of_a_forbidding_model(queue):
    model = create_model("Earlier", __base__=Refund, reason=(str, ...))
    run = Run(queue, lambda flow: [flow.wait("refund", model).cents for _ in range(2)])
    run.signal("refund", {"cents": 5, "reason": "late"})
    run.run()
    model = Refund
    run.signal("refund", {"cents": 6})
    assert run.result() == [5, 6]


def test_wait_finds_its_undelivered_signal_without_reading_the_urgent_jobs(queue, clock, monkeypatch):
    run, listed, list_jobs = Run(queue, lambda flow: flow.wait("go", timeout_secs=60)), [], type(queue).list

    def spy(*args, **options):
        listed.extend(page := list_jobs(*args, **options))
        return page

    run.run()
    queue.enqueue_many(ACME, [JobSpec("urgent", priority=0)] * 300)
    run.signal("go", "in time")
    clock.advance(61)
    monkeypatch.setattr(type(queue), "list", spy)
    assert run.run(tasks=[]).state is JobState.PENDING
    assert 0 < len(listed) < 50
    assert run.result() == "in time"
