"""The tables and diagram in docs/reference/state-machine.md match the reference implementation."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import product

import pytest

from telha_queue.job import POLICIES, Cause, JobState
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, Policy, Rejection, backoff_us, set_waits_for, step
from tests.checks.pages import page, quoted, table

PAGE = page("docs/reference/state-machine.md")
TRANSITIONS = [
    (row["state"], operation, row["new state"], row["event (detail)"].partition(" ")[0])
    for row in table(PAGE, "state")
    for operation in row["operation"].split(", ")
]
START_US = 1_750_000_000_000_000
Steps = list[tuple[RecordFields, Command, RecordFields | Rejection]]


def explore(policy: Policy) -> Iterator[tuple[RecordFields, Command, RecordFields | Rejection]]:
    """Yield (record, command, result) for every class of reachable record and every class of command."""
    fresh = RecordFields(bytes(16), "x", b"", 128, 1, JobState.PENDING, max_attempts=2)
    changes = ({}, {"not_before": START_US + 1}, {"expires_at": START_US + 10**12}, {"replaced_by": "newer"})
    blocked = [
        set_waits_for(fresh._replace(dependency_policy=choice, expires_at=START_US + 10**12), bytes(32), START_US + 1)
        for choice in POLICIES.values()
    ]
    pending, seen = [fresh._replace(**change) for change in changes] + blocked, set()
    while pending:
        record = pending.pop()
        signature = record._replace(events=(), lease_generation=0, lease_deadline=record.lease_deadline and 1)
        signature = signature._replace(
            payload=None, payload_bytes=0, headers=None, cost=None, has_dependents=None
        )  # unused by rules
        if not record.waits_for:
            signature = signature._replace(dependency_policy=None)
        if signature in seen:
            continue
        seen.add(signature)
        due_times = (
            0 if record.waits_for else record.not_before or 0,
            (record.lease_deadline or 0) + policy.lease_grace_us,
            START_US,
        )
        for operation in Operation:
            for holder in {record.worker_id or record.reaped_worker_id or "w", "other"}:
                for choice, cause in product((False, True), Cause):
                    command = Command(
                        operation, holder, record.lease_generation + (operation == Operation.LEASE),
                        60, "text", b"page 7",
                        retryable=choice, accept_late=choice, delay_us=int(choice), cause=cause,
                        not_before=0 if choice else START_US + 1, priority=7 if choice else None, durable=choice,
                        progress=1, result=b"four" if choice else None, result_bytes=4 if choice else None,
                        payload=b"newer", payload_bytes=5, headers=("a", "b"), cost=5,
                        waits_for=bytes(16) if choice and record.waits_for else None, is_dead=cause == Cause.CRASH,
                    )  # fmt: skip
                    if operation is Operation.RECORD_OUTCOME:  # which reads a dead_reason from this field
                        reason = (b"", b"cancelled", b"attempts")[[*Cause].index(cause) % 3]
                        command = command._replace(continuation=reason, not_before=None if choice else START_US + 1)
                        command = command._replace(worker_id="key" if holder == "other" else "", lease_generation=2)
                    for now_us in (START_US, max(due_times) + 1, max(*due_times, record.expires_at or 0) + 1):
                        after = step(record, command, now_us, policy)
                        yield record, command, after
                        if isinstance(after, RecordFields):
                            # Normalize timestamps to keep the search space small.
                            not_before = None if after.not_before is None else START_US + 1
                            pending.append(after if after.waits_for else after._replace(not_before=not_before))


INTERNAL_OPERATIONS = (
    Operation.LEASE,
    Operation.REAP,
    Operation.RESTORE,
    Operation.EXPIRE,
    Operation.COALESCE,
    Operation.SETTLE,
    Operation.LINK,
)
"""Operations for which the queue, not the caller, selects the job."""


@pytest.fixture(scope="module")
def steps() -> Steps:
    return list(explore(Policy()))


def test_transition_table(steps: Steps) -> None:
    documented = set(TRANSITIONS)
    assert len(documented) == len(TRANSITIONS)
    actual = {
        (before_name, command.operation.name.lower(), JobState(after.state).name.title(), event)
        for before, command, after in steps
        if isinstance(after, RecordFields)
        for before_name in [JobState(before.state).name.title()]
        for event in ["" if after.events == before.events else after.events[-1].transition]
    }
    assert documented == actual


@pytest.mark.quick
def test_diagram_matches_table() -> None:
    edges = re.findall(r"^    (\w+) --> (\w+): (.+)$", PAGE, re.MULTILINE)
    arrows = {
        (start, end, operation) for start, end, label in edges for operation in label.replace(", late", "").split(", ")
    }
    assert arrows == {(start, end, operation) for start, operation, end, _ in TRANSITIONS}


def test_rejection_table(steps: Steps) -> None:
    error_names = {Rejection.LEASE_CONFLICT: "LeaseConflict", Rejection.INVALID_TRANSITION: "InvalidTransition"}
    rows = table(PAGE, "operation")
    documented = {
        (operation, quoted(row["error"])[0]) for row in rows[:2] for operation in row["operation"].split(", ")
    }
    actual = {
        (command.operation.name.lower(), error_names[after])
        for _, command, after in steps
        if isinstance(after, Rejection) and after in error_names and command.operation not in INTERNAL_OPERATIONS
    }
    assert documented == actual


def test_field_table(steps: Steps) -> None:
    rows = table(PAGE, "field")
    unset = {"priority": None, "payload": None} | RecordFields._field_defaults
    for field, field_row in [(field, row) for row in rows for field in quoted(row["field"])]:
        changes = [
            (command.operation.name.lower(), getattr(after, field) == unset[field])
            for before, command, after in steps
            if isinstance(after, RecordFields) and getattr(before, field) != getattr(after, field)
        ]
        for column, cleared in (("set by", False), ("cleared by", True)):
            documented = set(filter(None, field_row[column].split(", ")))
            assert {operation for operation, is_clear in changes if is_clear == cleared} == documented, (
                f"{field} {column}"
            )
    documented_fields = {field for row in rows for field in quoted(row["field"])}
    changed_fields = {
        field
        for before, _, after in steps
        if isinstance(after, RecordFields)
        for field in RecordFields._fields
        if getattr(before, field) != getattr(after, field)
    }
    assert changed_fields == documented_fields | {"state", "events"}


@pytest.mark.quick
def test_default_backoff_schedule() -> None:
    [row] = table(PAGE, "failed attempts")
    documented = {int(attempts): int(secs) for attempts, secs in row.items() if attempts.isdigit()}
    assert documented == {attempts: backoff_us(Policy(), attempts) // 1_000_000 for attempts in range(1, 8)}
