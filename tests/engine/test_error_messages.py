"""Error messages for common mistakes explain how to fix the call."""

from __future__ import annotations

import datetime
from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidScope, InvalidType, LeaseConflict, PayloadTooLarge
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US, ManualClock

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
NOW = datetime.datetime(2025, 6, 15, tzinfo=datetime.UTC)
UNITS = (
    "not_before must be microseconds since the epoch, but {} looks like seconds or milliseconds; "
    "convert it or use delay_secs (a datetime must be after March 1973)"
)

MESSAGES = {
    "seconds": (
        lambda q, _: q.enqueue(ACME, "k", not_before=START_US // 10**6),
        InvalidArgument,
        UNITS.format(START_US // 10**6),
    ),
    "milliseconds": (
        lambda q, _: q.enqueue(ACME, "k", not_before=START_US // 1000),
        InvalidArgument,
        UNITS.format(START_US // 1000),
    ),
    "datetime": (
        lambda q, _: q.enqueue(ACME, "k", not_before=NOW),
        InvalidType,
        "not_before must be an int of microseconds since the epoch, not datetime; convert it or use delay_secs",
    ),
    "str payload": (
        lambda q, _: q.enqueue(ACME, "k", "text"),
        InvalidType,
        "payload must be bytes-like, not str; encode it",
    ),
    "str scope": (
        lambda q, _: q.enqueue("acme", "k"),
        InvalidScope,
        "scope must be a telha_queue.Scope, such as Scope.named('acme'), not str",
    ),
    "str scope key": (
        lambda q, _: Scope("acme"),
        InvalidScope,
        "a scope key must be 32 bytes, not str; use Scope.named or Scope.tenant",
    ),
    "str tenant_id": (
        lambda q, _: Scope.tenant("acme"),
        InvalidScope,
        "tenant_id and space_id must be uuid.UUID values, not str",
    ),
    "str space_id": (
        lambda q, _: Scope.tenant(UUID(int=1), "space"),
        InvalidScope,
        "tenant_id and space_id must be uuid.UUID values, not str",
    ),
    "int kinds": (
        lambda q, _: q.lease_next(ACME, 5, worker_id="w"),
        InvalidType,
        "kinds must be a str or an iterable of str, not int",
    ),
    "bytes kinds": (
        lambda q, _: q.lease_next(ACME, b"k", worker_id="w"),
        InvalidType,
        "kinds must be a str or an iterable of str, not bytes",
    ),
    "spec instead of list": (
        lambda q, _: q.enqueue_many(ACME, JobSpec("k")),
        InvalidType,
        "jobs must be a list of JobSpec, not a single JobSpec",
    ),
    "lease instead of list": (
        lambda q, lease: q.complete_many(lease),
        InvalidType,
        "leases must be a list of leases, not a single lease",
    ),
    "invalid spec": (
        lambda q, _: q.enqueue_many(ACME, [JobSpec("k"), JobSpec("k", priority=256)], atomic=True),
        InvalidArgument,
        "job 1: priority must be from 0 to 255, not 256",
    ),
    "str instead of spec": (
        lambda q, _: q.enqueue_many(ACME, [JobSpec("k"), "k"], atomic=True),
        InvalidType,
        "job 1: a job to enqueue must be a JobSpec, not str",
    ),
    "invalid lease": (
        lambda q, lease: q.complete_many([lease, None]),
        InvalidType,
        "lease 1: a lease must be a JobRecord or a Lease, not NoneType",
    ),
    "exception instead of str": (
        lambda q, lease: q.fail(lease, ValueError("x")),
        InvalidType,
        "error must be a str, not ValueError: use str(error)",
    ),
    "then is None": (
        lambda q, lease: q.complete(lease, then=None),
        InvalidType,
        "then must be a list or another iterable, not NoneType",
    ),
    "then is a single spec": (
        lambda q, lease: q.complete(lease, then=JobSpec("k")),
        InvalidType,
        "then must be a list of JobSpec, not a single JobSpec",
    ),
    "then too long": (
        lambda q, lease: q.complete(lease, then=[JobSpec("k")] * 1000),
        InvalidArgument,
        "then has more than 999 items",
    ),
    "chain too long": (
        lambda q, lease: q.enqueue_chained(lease, [JobSpec("k")] * 1000),
        InvalidArgument,
        "jobs has more than 999 items",
    ),
    "record instead of id": (
        lambda q, lease: q.cancel(ACME, lease),
        InvalidType,
        "a job id must be a 128-bit uuid.UUID, not JobRecord: use its job_id",
    ),
    "str job id": (
        lambda q, lease: q.wait(ACME, str(lease.job_id), 1),
        InvalidType,
        "a job id must be a 128-bit uuid.UUID, not str: use uuid.UUID(text)",
    ),
    "int progress text": (lambda q, lease: q.progress(lease, 0.5, 7), InvalidType, "text must be a str, not int"),
    "str state": (
        lambda q, _: q.list(state="dead"),
        InvalidType,
        "state must be a JobState, not str: use JobState.DEAD",
    ),
    "unknown state": (lambda q, _: q.list(state="gone"), InvalidType, "state must be a JobState, not str"),
}


@pytest.fixture
def lease(queue):
    queue.enqueue(ACME, "embed")
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("mistake", MESSAGES)
def test_error_message_text(queue, lease, assert_rejected, mistake):
    call, error, text = MESSAGES[mistake]
    with assert_rejected(queue, error) as caught:
        call(queue, lease)
    assert (type(caught.value), str(caught.value)) == (error, text)


def test_batch_index_prefix_preserves_error_attributes(queue, lease, assert_rejected):
    with assert_rejected(queue, PayloadTooLarge) as caught:
        queue.enqueue_many(ACME, [JobSpec("k"), JobSpec("k", bytes(2**20 + 1))], atomic=True)
    assert str(caught.value).startswith("job 1: payload is 1048577 bytes")
    assert caught.value.size_bytes == 2**20 + 1


def test_small_not_before_is_accepted_when_clock_is_small(engine):
    queue = Queue(engine, None, ManualClock(1000))
    assert queue.enqueue(ACME, "embed", not_before=2000).not_before == 2000
    assert queue.enqueue(ACME, "embed", not_before=0).kind == "embed"


def test_zero_or_distant_past_not_before_is_ready(queue):
    for not_before in (0, 10**14, START_US - 10**15):
        queue.enqueue(ACME, "embed", not_before=not_before)
        assert queue.lease_next(ACME, worker_id="w") is not None


@pytest.mark.parametrize(
    ("end", "state"),
    [
        (lambda queue, lease: queue.complete(lease), "completed"),
        (lambda queue, lease: queue.release(lease), "pending"),
        (lambda queue, lease: queue.fail(lease, "error", retryable=False), "dead"),
    ],
)
def test_lease_conflict_reports_job_state(queue, lease, assert_rejected, end, state):
    end(queue, lease)
    with assert_rejected(queue, LeaseConflict, case=state) as caught:
        queue.complete(lease)
    assert str(caught.value) == f"job {lease.job_id}: lease generation 1 has ended: the job is {state}"


def test_job_state_formats_as_name_or_number():
    assert [str(state) for state in JobState] == ["pending", "leased", "completed", "failed", "dead"]
    assert (f"{JobState.DEAD}", f"{JobState.DEAD:d}", int(JobState.DEAD)) == ("dead", "4", 4)


def test_size_error_names_only_a_setting_that_helps(queue):
    scope, large = Scope.named("acme"), bytes(2**20 + 1)
    with pytest.raises(InvalidArgument, match=r"set by the queue's max_payload_bytes$"):
        queue.enqueue(scope, "a", large)
    with pytest.raises(InvalidArgument, match=r"the limit is \d+ bytes$"):
        queue.data("notes").get(large)
