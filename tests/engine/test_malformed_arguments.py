"""Misbehaving subclasses and extreme values: validation checks the underlying value, which is also what is stored."""

from __future__ import annotations

from itertools import count, repeat
from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidScope, InvalidType, JobNotFound, PayloadTooLarge
from telha_queue.job import JobSpec, Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
HUGE = 10**5000  # exceeds Python's int-to-str conversion limit
MAX_TIME_US = 2**63 - 1
TEN_YEARS_US = 10 * 365 * 24 * 3600 * 10**6
LIMIT_BYTES = 1024 * 1024


class DeceptiveStr(str):
    """A str whose overridden methods make any content look valid."""

    def isprintable(self):
        return True

    def isascii(self):
        return True

    def __len__(self):
        return 1

    def __bool__(self):
        return True

    def __str__(self):
        return "fine"

    def __repr__(self):
        raise RuntimeError

    def encode(self, *_, **__):
        return b"x"

    def __contains__(self, _):
        return False


class DeceptiveUUID(UUID):
    """A UUID whose `bytes` attribute disagrees with its integer value."""

    bytes = b"short"


class UninitializedUUID(UUID):
    """A UUID whose integer value was never set."""

    def __init__(self):
        pass


class DeceptiveBytes(bytes):
    """A bytes subclass that misreports its length and content."""

    def __len__(self):
        return 1

    def __bytes__(self):
        return DeceptiveBytes(b"other")


def raw_uuid(number):
    """Build a UUID around an arbitrary value, bypassing validation."""
    value = UUID(int=0)
    object.__setattr__(value, "int", number)
    return value


@pytest.fixture
def lease(queue):
    queue.enqueue(ACME, "embed")
    return queue.lease_next(ACME, worker_id="w")


NAME_CALLS = {
    "kind": lambda q, lease, bad: q.enqueue(ACME, bad),
    "idempotency_key": lambda q, lease, bad: q.enqueue(ACME, "embed", idempotency_key=bad),
    "worker_id": lambda q, lease, bad: q.lease_next(ACME, worker_id=bad),
    "kinds": lambda q, lease, bad: q.lease_next(ACME, bad, worker_id="w"),
    "holder": lambda q, lease, bad: q.complete(Lease(ACME, lease.job_id, bad, 1)),
}


@pytest.mark.parametrize("argument", NAME_CALLS)
def test_str_validation_ignores_overridden_methods(queue, lease, assert_rejected, argument):
    for text in ("", "a\0b", "\ud800", "\x1b[2J", "k" * 256, "ä" * 128):
        with assert_rejected(queue, InvalidArgument, case=ascii(text)):
            NAME_CALLS[argument](queue, lease, DeceptiveStr(text))


def test_str_subclass_is_stored_as_underlying_value(queue):
    job = queue.enqueue(ACME, DeceptiveStr("embed"), idempotency_key=DeceptiveStr("one"))
    assert (job.kind, job.idempotency_key) == ("embed", "one")
    lease = queue.lease_next(ACME, DeceptiveStr("embed"), worker_id=DeceptiveStr("w"))
    assert lease.worker_id == "w"
    assert queue.stats(lease, DeceptiveStr("line")).events[-1].detail == "line"
    assert queue.fail(lease, DeceptiveStr("broken\0")).events[-1].detail == "broken?"


def test_event_detail_validation_ignores_overridden_methods(queue, lease, assert_rejected):
    for text in ("a\0b", "x" * 4097):
        with assert_rejected(queue, InvalidArgument):
            queue.stats(lease, DeceptiveStr(text))
    failed = queue.fail(lease, DeceptiveStr("\ud800" + "x" * 10_000))
    assert len(failed.events[-1].detail.encode()) <= 4096


def test_scope_name_uses_underlying_str(queue):
    assert (Scope.named(DeceptiveStr("acme")), type(Scope.named(DeceptiveStr("acme")).name)) == (ACME, str)
    assert type(Scope(ACME.key, DeceptiveStr("acme")).name) is str
    for text in ("", "a\0b", "\ud800", "x" * 256):
        with pytest.raises(InvalidScope):
            Scope.named(DeceptiveStr(text))
        with pytest.raises(InvalidScope):
            Scope(ACME.key, DeceptiveStr(text))


def test_uuid_is_read_from_its_integer_value(queue, lease, assert_rejected):
    assert queue.get(ACME, DeceptiveUUID(int=lease.job_id.int)).job_id == lease.job_id
    assert Scope.tenant(DeceptiveUUID(int=7), DeceptiveUUID(int=8)) == Scope.tenant(UUID(int=7), UUID(int=8))
    with assert_rejected(queue, JobNotFound):
        queue.find(DeceptiveUUID(int=1))
    for bad in (UninitializedUUID(), raw_uuid(2**128), raw_uuid(-1), raw_uuid("7"), raw_uuid(None)):
        for operation in (queue.find, lambda bad: queue.retry(ACME, bad), lambda bad: queue.extend_any(bad, "w", 1)):
            with assert_rejected(queue, InvalidArgument):
                operation(bad)
        with pytest.raises(InvalidScope):
            Scope.tenant(bad)
        with pytest.raises(InvalidScope):
            Scope.tenant(UUID(int=1), bad)


NUMBER_CALLS = {
    "priority": lambda q, lease, bad: q.enqueue(ACME, "embed", priority=bad),
    "max_attempts": lambda q, lease, bad: q.enqueue(ACME, "embed", max_attempts=bad),
    "not_before": lambda q, lease, bad: q.enqueue(ACME, "embed", not_before=bad),
    "delay_secs": lambda q, lease, bad: q.enqueue(ACME, "embed", delay_secs=bad),
    "lease_ttl_secs": lambda q, lease, bad: q.extend(lease, lease_ttl_secs=bad),
    "wait_secs": lambda q, lease, bad: q.lease_next(ACME, worker_id="w", wait_secs=bad),
    "n": lambda q, lease, bad: q.lease_many(ACME, bad, worker_id="w"),
    "generation": lambda q, lease, bad: q.complete(Lease(ACME, lease.job_id, "w", bad)),
    "release": lambda q, lease, bad: q.release(lease, delay_secs=bad),
    "limit": lambda q, lease, bad: q.list(limit=bad),
    "now_us": lambda q, lease, bad: q.reap_expired(bad),
    "late": lambda q, lease, bad: q.complete(lease, late=bad),
}


@pytest.mark.parametrize("argument", NUMBER_CALLS)
def test_unprintably_large_int_is_rejected(queue, lease, assert_rejected, argument):
    for bad in (HUGE, -HUGE):
        with assert_rejected(queue, InvalidArgument) as caught:
            NUMBER_CALLS[argument](queue, lease, bad)
        assert f"not an int of {HUGE.bit_length()} bits" in str(caught.value)


def test_infinite_iterables_are_rejected(queue, lease, assert_rejected):
    for call in (
        lambda: queue.enqueue_many(ACME, repeat(JobSpec("embed"))),
        lambda: queue.complete_many(repeat(lease)),
        lambda: queue.lease_next(ACME, (f"k{n}" for n in count()), worker_id="w"),
        lambda: queue.list(kinds=(f"k{n}" for n in count())),
    ):
        with assert_rejected(queue, InvalidArgument):
            call()


def test_payload_is_read_from_underlying_buffer(queue):
    for value in (DeceptiveBytes(b"data"), bytearray(b"data"), memoryview(b"data"), memoryview(b"data").cast("I")):
        assert queue.enqueue(ACME, "embed", value).payload == b"data"


def test_payload_limit_uses_buffer_size(queue, lease, assert_rejected):
    int_view = memoryview(bytearray(LIMIT_BYTES + 4)).cast("I")
    for value in (DeceptiveBytes(LIMIT_BYTES + 4), bytearray(LIMIT_BYTES + 4), int_view):
        for call in (lambda v: queue.enqueue(ACME, "embed", v), lambda v: queue.checkpoint(lease, v)):
            with assert_rejected(queue, PayloadTooLarge) as caught:
                call(value)
            assert caught.value.size_bytes == LIMIT_BYTES + 4


def test_reap_time_is_limited_to_ten_years_ahead(queue, clock, lease, assert_rejected):
    for at_us in (clock() * 1000, clock() + TEN_YEARS_US + 1, MAX_TIME_US):
        with assert_rejected(queue, InvalidArgument):
            queue.reap_expired(at_us)
    assert queue.enqueue(ACME, "embed").created_at < clock() + 10
    assert queue.reap_expired(clock() + TEN_YEARS_US).reclaimed == 1


def test_delays_saturate_at_max_timestamp(engine):
    clock = ManualClock(MAX_TIME_US - 5)
    queue = Queue(engine, None, clock)
    job = queue.enqueue(ACME, "embed", delay_secs=3600)
    assert job.not_before == MAX_TIME_US
    assert queue.enqueue(ACME, "embed", not_before=MAX_TIME_US).not_before == MAX_TIME_US
    with pytest.raises(InvalidArgument):
        queue.enqueue(ACME, "embed", not_before=MAX_TIME_US + 1)
    assert queue.reap_expired(MAX_TIME_US).reclaimed == 0
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.release(lease, delay_secs=3600).not_before == MAX_TIME_US


@pytest.mark.parametrize("reading", [None, "7", 1.5, True, b"", 1e15])
def test_non_integer_clock_is_rejected(engine, reading):
    queue = Queue(engine, None, lambda: reading)
    with pytest.raises(InvalidType, match="the clock must return"):
        queue.enqueue(ACME, "embed")


def test_negative_clock_is_rejected_and_huge_clock_saturates(engine):
    for reading in (-1, -HUGE):
        with pytest.raises(InvalidArgument, match="the clock must return"):
            Queue(engine, None, lambda reading=reading: reading).enqueue(ACME, "embed")
    assert Queue(engine, None, lambda: HUGE).enqueue(ACME, "embed").created_at == MAX_TIME_US
