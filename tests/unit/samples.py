"""Sample records and Hypothesis strategies for the codec tests."""

from __future__ import annotations

from typing import Any

from hypothesis import strategies as st

from telha_queue.job import JobEvent, JobState
from telha_queue.limits import MAX_COST
from telha_queue.model.record import PROGRESS_SCALE, ExtendedEvent, RecordFields

NOW = 1_760_000_000_123_456
JOB_ID = bytes.fromhex("0199c82cc07b71c88000000000003039")


def fresh(**changes: Any) -> RecordFields:
    """A job as enqueue stores it."""
    record = RecordFields(
        job_id=JOB_ID,
        kind="embed",
        payload=b"payload",
        priority=128,
        created_at=NOW,
        state=JobState.PENDING,
        events=(JobEvent(NOW, "enqueued"),),
        payload_bytes=7,
    )
    return record._replace(**changes)


def leased(**changes: Any) -> RecordFields:
    """A job leased to worker w1 at generation 1."""
    record = fresh(
        state=JobState.LEASED,
        lease_generation=1,
        worker_id="w1",
        lease_deadline=NOW + 300_000_000,
        lease_ttl_us=300_000_000,
        events=(JobEvent(NOW, "enqueued"), JobEvent(NOW + 1, "leased", "w1")),
    )
    return record._replace(**changes)


def plain_values(depth: int = 3) -> st.SearchStrategy[Any]:
    """Any value allowed in a field added by a newer release."""
    numbers = st.integers(-(2**63), 2**64 - 1)
    leaves = st.none() | st.booleans() | numbers | st.text(max_size=40) | st.binary(max_size=40)
    return st.recursive(leaves, lambda inner: st.lists(inner, max_size=4).map(tuple), max_leaves=depth)


def mostly_none(values: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    """Bias a strategy towards None, the usual value of a record's optional trailing fields."""
    return st.none() | st.none() | values


def flatten(pairs: list[tuple[str, str]]) -> tuple[str, ...]:
    """Flatten pairs into alternating names and values, the stored form of headers."""
    return tuple(text for pair in pairs for text in pair)


times = st.integers(0, 2**63 - 1)
uint32 = st.integers(0, 2**32 - 1)
uint64 = st.integers(0, 2**64 - 1)
strings = st.text(max_size=40)
ids = st.lists(st.binary(min_size=16, max_size=16), max_size=3).map(b"".join)
extras = st.lists(plain_values(), max_size=3).map(tuple)
plain_events = st.tuples(times, strings, st.none() | strings).map(lambda values: JobEvent(*values))
merged_events = st.tuples(times, strings, st.none() | strings, uint64, times).map(lambda values: JobEvent(*values))
extended_events = st.tuples(merged_events, extras.filter(bool)).map(lambda pair: ExtendedEvent.of((*pair[0], *pair[1])))


@st.composite
def records(draw: st.DrawFn) -> RecordFields:
    """Any valid record."""
    state = draw(st.sampled_from(JobState))
    is_leased = state == JobState.LEASED
    return RecordFields(
        job_id=draw(st.binary(min_size=16, max_size=16)),
        kind=draw(st.text(min_size=1, max_size=32)),
        payload=draw(st.none() | st.binary(max_size=300)),
        priority=draw(st.integers(0, 255)),
        created_at=draw(times),
        state=state,
        attempts=draw(uint32),
        lease_generation=draw(uint64),
        worker_id=draw(strings) if is_leased else None,
        lease_deadline=draw(times) if is_leased else None,
        not_before=draw(st.none() | times),
        idempotency_key=draw(st.none() | strings),
        max_attempts=draw(st.none() | uint32),
        continuation=draw(st.none() | st.binary(max_size=300)),
        events=tuple(draw(st.lists(plain_events | merged_events | extended_events, max_size=5))),
        payload_bytes=draw(uint64),
        dead_reason=draw(st.none() | strings) if state == JobState.DEAD else None,
        reaped_worker_id=draw(st.none() | strings),
        events_dropped=draw(uint64),
        crashes=draw(uint32),
        lease_ttl_us=draw(st.none() | times),
        headers=draw(st.none() | st.lists(st.tuples(strings, strings), max_size=3).map(flatten)),
        expires_at=draw(mostly_none(times)),
        progress=draw(mostly_none(st.integers(0, PROGRESS_SCALE))),
        progress_text=draw(mostly_none(strings)),
        durable_continuation=draw(mostly_none(st.binary(max_size=300))),
        result=draw(mostly_none(st.binary(max_size=300))),
        result_bytes=draw(mostly_none(times)),
        unique_key=draw(mostly_none(strings)),
        unique_until=draw(mostly_none(times)),
        depends_on=draw(mostly_none(ids)),
        dependency_policy=draw(mostly_none(times)),
        waits_for=draw(mostly_none(ids)),
        held_not_before=draw(mostly_none(times)),
        has_dependents=draw(mostly_none(times)),
        group=draw(mostly_none(st.text(min_size=1, max_size=63))),
        cost=draw(mostly_none(st.integers(0, MAX_COST))),
        replaced_by=draw(mostly_none(st.uuids().map(str))),
        extra=draw(extras),
    )
