"""The compiled state machine produces the same bytes as the reference implementation for every job and command."""

from __future__ import annotations

from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st
from samples import NOW, ids, records, strings, uint32, uint64
from state_machines import BASE_EVENTS, holder_command, job, step_both

from telha_queue._internal import _codec
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.errors import CorruptRecord, InvalidArgument, InvalidType
from telha_queue.job import Cause, JobEvent, JobState
from telha_queue.limits import MAX_COST
from telha_queue.model import transitions
from telha_queue.model.record import PROGRESS_SCALE
from telha_queue.model.transitions import MAX_ATTEMPTS, MAX_GENERATION, Command, Operation, Policy, Rejection
from tests.reference_codec import encode

GRACE_US = 10
TTL_US = 60_000_000
MERGED_EVENTS = (*BASE_EVENTS, JobEvent(3, "extended", None, 4, 5))
NOT_BEFORE_TIMES = [None, NOW, NOW + 1]
EXPIRY_TIMES = [None, NOW, NOW + 1, NOW + TTL_US]
"""Chosen to fall on both sides of the not_before times and of the delay after a failure or release."""
DEADLINES = [NOW - GRACE_US - 1, NOW - GRACE_US, NOW - GRACE_US + 1, NOW + TTL_US + 1]
DELAYS = [None, 0, 5]
DELAYS_AND_CAUSES = {
    Operation.RELEASE: list(product(DELAYS, [Cause.ERROR])),
    Operation.FAIL: list(product(DELAYS, Cause)),
}
"""Listed only for the operations that use a delay or a cause."""
REAPING = (Operation.REAP, Operation.RECLAIM)
CHECKS_EXPIRY = {Operation.LEASE, Operation.RELEASE, *REAPING, Operation.RETRY, Operation.EXPIRE}
CRASH_LIMITS = dict.fromkeys(Operation, (0,)) | {Operation.FAIL: (0, 2)} | dict.fromkeys(REAPING, (0, 1, 2))
ATTEMPTS_AND_CRASHES = [(0, 0), (3, 3), (4, 1), (MAX_ATTEMPTS, MAX_ATTEMPTS)]


@pytest.mark.parametrize("state", JobState)
@pytest.mark.parametrize("operation", Operation)
def test_transition_guards_match_reference(state, operation):
    deadlines = DEADLINES if state == JobState.LEASED else [None]
    expiry_times = EXPIRY_TIMES if operation in CHECKS_EXPIRY else [None]
    records = [
        job(
            state,
            not_before=not_before,
            lease_deadline=deadline,
            attempts=attempts,
            crashes=crashes,
            max_attempts=max_attempts,
            reaped_worker_id=reaped,
            events=events,
            expires_at=expires_at,
        )
        for not_before, deadline, (attempts, crashes), max_attempts, reaped, events, expires_at in product(
            NOT_BEFORE_TIMES,
            deadlines,
            ATTEMPTS_AND_CRASHES,
            [None, 1, 5],
            [None, "w1", "w2"],
            [BASE_EVENTS, MERGED_EVENTS],
            expiry_times,
        )
    ]
    commands = [
        Command(operation, worker, generation, TTL_US, "it broke", b"so far", retryable, accept_late, *delay_and_cause)
        for worker, generation, retryable, accept_late in product(["w1", "w2"], [7, 6], [True, False], [True, False])
        for delay_and_cause in DELAYS_AND_CAUSES.get(operation, [(None, Cause.ERROR)])
    ]
    policies = [Policy(max_attempts=5, lease_grace_us=GRACE_US, max_crashes=limit) for limit in CRASH_LIMITS[operation]]
    for record, command, policy in product(records, commands, policies):
        step_both(record, command, policy=policy)


@given(
    records(),
    st.sampled_from(Operation),
    st.tuples(strings, uint64, st.none() | strings, st.binary(max_size=300), st.booleans(), st.booleans()),
    st.booleans(),
    st.tuples(st.integers(0, MAX_TIME_US), st.integers(0, MAX_TIME_US), st.none() | st.integers(0, MAX_TIME_US)),
    st.sampled_from(Cause),
    st.builds(Policy, uint32, st.integers(0, MAX_TIME_US), uint64, uint64, uint64, uint32, uint64),
    st.fixed_dictionaries(
        {
            "not_before": st.none() | st.integers(0, MAX_TIME_US),
            "priority": st.none() | st.integers(0, 255),
            "durable": st.booleans(),
            "progress": st.integers(0, PROGRESS_SCALE),
            "result": st.none() | st.binary(max_size=300),
            "result_bytes": st.none() | st.integers(0, MAX_TIME_US),
            "waits_for": st.none() | ids,
            "cost": st.none() | st.integers(0, MAX_COST),
            "is_dead": st.booleans(),
            "default_max_attempts": st.none() | uint32,
        }
    ),
)
def test_random_transitions_match_reference(record, operation, arguments, is_holder, times, cause, policy, options):
    worker_id, generation, detail, continuation, retryable, accept_late = arguments
    if is_holder:
        worker_id, generation = record.worker_id or record.reaped_worker_id or worker_id, record.lease_generation
    if operation is Operation.RECORD_OUTCOME:  # which reads a dead_reason from this field
        continuation = (b"", b"cancelled", b"poison")[len(continuation) % 3]
        worker_id, generation = worker_id if retryable else "", generation % 4  # a unique key and its lifetime
        record = record._replace(lease_generation=0) if is_holder and record.state == JobState.PENDING else record
    now_us, ttl_us, delay_us = times
    command = Command(
        operation,
        worker_id,
        generation,
        ttl_us,
        detail,
        continuation,
        retryable,
        accept_late,
        delay_us,
        cause,
        **options,
    )
    step_both(record, command, now_us, policy)


@pytest.mark.quick
@pytest.mark.parametrize("floor", [0, 7, 8, 9, 10**15, MAX_GENERATION])
def test_generation_floor_applies_to_lease_and_late_completion(floor):
    policy = Policy(generation_floor=floor)
    leased = step_both(job(JobState.PENDING), Command(Operation.LEASE, "w2", ttl_us=1), policy=policy)
    assert leased.lease_generation == max(8, floor)
    for state in (JobState.PENDING, JobState.DEAD):
        late = step_both(
            job(state, reaped_worker_id="w1"), holder_command(Operation.COMPLETE, accept_late=True), policy=policy
        )
        assert late is Rejection.LEASE_CONFLICT if floor > 7 else late.state == JobState.COMPLETED


@pytest.mark.quick
def test_restore_ends_lease_without_using_attempt():
    before = job(JobState.LEASED, attempts=2)
    after = step_both(before, Command(Operation.RESTORE))
    assert (after.state, after.worker_id, after.not_before) == (JobState.PENDING, None, None)
    assert (after.attempts, after.crashes, after.lease_generation) == (2, 0, before.lease_generation)
    assert after.events[-1][:3] == (NOW, "restored", "w1")


@pytest.mark.quick
def test_lease_generation_cannot_overflow():
    lease = Command(Operation.LEASE, "w2", ttl_us=1)
    assert step_both(job(JobState.PENDING, lease_generation=MAX_GENERATION), lease) is Rejection.INVALID_TRANSITION
    last = step_both(job(JobState.PENDING, lease_generation=MAX_GENERATION - 1), lease)
    assert last.lease_generation == MAX_GENERATION


@pytest.mark.quick
@pytest.mark.parametrize("operation", [Operation.EXTEND, Operation.CHECKPOINT, Operation.RELEASE, Operation.FAIL])
def test_timestamps_saturate_at_max_time(operation):
    command = holder_command(operation, ttl_us=MAX_TIME_US, delay_us=MAX_TIME_US)
    after = step_both(job(JobState.LEASED), command, MAX_TIME_US)
    assert MAX_TIME_US in (after.lease_deadline, after.not_before)


@pytest.mark.quick
def test_lease_grace_saturates_at_max_time():
    policy = Policy(lease_grace_us=MAX_TIME_US)
    assert step_both(job(JobState.LEASED), Command(Operation.REAP), MAX_TIME_US - 1, policy) is Rejection.NOT_DUE
    assert step_both(job(JobState.LEASED), Command(Operation.REAP), MAX_TIME_US, policy).state == JobState.PENDING


@pytest.mark.quick
@pytest.mark.parametrize("size", [0, 1, 9, 10, 255, 256, 65_536])
def test_checkpoint_event_records_size(size):
    after = step_both(job(JobState.LEASED), holder_command(Operation.CHECKPOINT, continuation=bytes(size)))
    assert after.events[-1].detail == f"{size} bytes"


@pytest.mark.quick
def test_final_reap_event_names_worker():
    for worker_id in ("", "w1", "wörker" * 40, "x" * 70_000):
        record = job(JobState.LEASED, worker_id=worker_id, attempts=9)
        assert step_both(record, Command(Operation.REAP)).events[-1].detail == f"lease of {worker_id} expired"


@pytest.mark.quick
def test_empty_worker_id_does_not_match_absent_worker():
    late = Command(Operation.COMPLETE, "", 7, accept_late=True)
    assert step_both(job(JobState.PENDING), late) is Rejection.LEASE_CONFLICT
    assert step_both(job(JobState.PENDING, reaped_worker_id=""), late).state == JobState.COMPLETED


@pytest.mark.quick
def test_merged_heartbeat_count_at_limit():
    for count in (1, 2, MAX_ATTEMPTS - 1, MAX_ATTEMPTS, MAX_GENERATION):
        events = (*BASE_EVENTS, JobEvent(3, "extended", "why", count, 5))
        assert (
            step_both(job(JobState.LEASED, events=events), holder_command(Operation.EXTEND)).events[-1].detail == "why"
        )


@pytest.mark.quick
@pytest.mark.parametrize("count", [0, 1, 2, 15, 16, 255, 256, 257, 258, 400])
def test_event_trail_keeps_first_and_newest_events(count):
    events = tuple(JobEvent(at, "stats", f"line {at}") for at in range(count))
    after = step_both(job(JobState.LEASED, events=events), holder_command(Operation.STATS, detail="newest"))
    assert len(after.events) == min(count + 1, 257)
    assert len(after.events) + after.events_dropped == count + 1
    assert after.events[0] == (*events, after.events[-1])[0]


@pytest.mark.parametrize("size", [1, 1000, 16_384, 32_767, 32_768, 65_535, 65_536, 65_537, 200_000])
@pytest.mark.parametrize("count", [0, 1, 2, 3, 70])
def test_event_trail_size_limit_keeps_newest_event(count, size):
    events = tuple(JobEvent(at, "stats", "é" * (size // 2)) for at in range(count))
    after = step_both(job(JobState.LEASED, events=events), holder_command(Operation.STATS, detail="x" * size))
    assert after.events[-1].detail == "x" * size


def test_long_event_trail_matches_reference():
    record = job(JobState.PENDING, lease_generation=0, events=(JobEvent(0, "enqueued"),))
    value, now_us = encode(record), 1
    operations = [
        Operation.LEASE,
        Operation.EXTEND,
        Operation.EXTEND,
        Operation.STATS,
        Operation.CHECKPOINT,
        Operation.EXTEND,
        Operation.RELEASE,
    ]
    for _ in range(120):
        for operation in operations:
            command = Command(operation, "w1", record.lease_generation, TTL_US, "a line of text", b"continuation")
            record = transitions.step(record, command, now_us, Policy())
            value = _codec.step(value, command, now_us, Policy())
            now_us += 1
        assert value == encode(record)
    assert record.events_dropped > 0


@pytest.mark.quick
@pytest.mark.parametrize("name", ["lease_generation", "ttl_us", "delay_us", "cause"])
def test_step_rejects_invalid_numbers(name):
    value = encode(job(JobState.LEASED))
    for bad in (True, 1.0, "1", *([None] if name != "delay_us" else [])):
        with pytest.raises(InvalidType):
            _codec.step(value, holder_command(Operation.EXTEND, **{name: bad}), NOW, Policy())
    for bad in (-1, 2**64):
        with pytest.raises(InvalidArgument):
            _codec.step(value, holder_command(Operation.EXTEND, **{name: bad}), NOW, Policy())


@pytest.mark.quick
def test_step_rejects_invalid_detail_and_continuation():
    value = encode(job(JobState.LEASED))
    with pytest.raises(InvalidArgument):
        _codec.step(value, holder_command(Operation.STATS, detail="\udc80"), NOW, Policy())
    with pytest.raises(InvalidType):
        _codec.step(value, holder_command(Operation.CHECKPOINT, continuation="text"), NOW, Policy())


@pytest.mark.quick
def test_step_rejects_corrupt_record():
    with pytest.raises(CorruptRecord):
        _codec.step(encode(job(JobState.LEASED))[:-1], holder_command(Operation.EXTEND), NOW, Policy())
