"""Helpers for differential tests of the compiled state machine against the Python reference implementation."""

from __future__ import annotations

from samples import JOB_ID, NOW

from telha_queue._internal import _codec
from telha_queue.job import JobEvent, JobState
from telha_queue.model import transitions
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, Policy, Rejection

DEFAULT_POLICY = Policy()
BASE_EVENTS = (JobEvent(1, "enqueued"), JobEvent(2, "leased", "w1"))


def job(state: JobState, **changes: object) -> RecordFields:
    is_leased = state == JobState.LEASED
    record = RecordFields(
        job_id=JOB_ID,
        kind="embed",
        payload=b"payload",
        priority=128,
        created_at=1,
        state=state,
        lease_generation=7,
        worker_id="w1" if is_leased else None,
        lease_deadline=NOW if is_leased else None,
        continuation=b"half way" if is_leased else None,
        events=BASE_EVENTS,
        payload_bytes=7,
        dead_reason="attempts" if state == JobState.DEAD else None,
    )
    return record._replace(**changes)


def step_both(
    record: RecordFields, command: Command, now_us: int = NOW, policy: Policy = DEFAULT_POLICY
) -> RecordFields | Rejection:
    """Apply a command with both implementations, assert that they agree and return the result."""
    expected = transitions.step(record, command, now_us, policy)
    actual = _codec.step(_codec.encode_record(record), command, now_us, policy)
    assert actual == (expected if isinstance(expected, Rejection) else _codec.encode_record(expected)), (
        record,
        command,
        policy,
    )
    return expected


def holder_command(operation: Operation, **arguments: object) -> Command:
    return Command(operation, worker_id="w1", lease_generation=7)._replace(**arguments)
