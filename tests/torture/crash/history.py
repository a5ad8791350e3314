"""Checks the state after a power cut against the calls that the workload had acknowledged.

Time is measured as a position in the trace. If one call returned before another began, the later call must not survive
without the earlier one.
"""

from __future__ import annotations

from itertools import pairwise
from typing import NamedTuple
from uuid import UUID

from telha_queue import JobRecord, JobState
from tests.rocks.kill_ledger import UNREPORTED_EVENTS, trail, trail_with_replacements
from tests.torture.crash.inspector import Inspection
from tests.torture.crash.observer import retractions

NEVER = 2**62
UNREPORTED_SUCCESSORS = {"reaped": {"expired", "replaced"}, "settled": {"settled", "dead", "expired", "replaced"}}
"""The unreported transitions that may follow each one. The others finish the job, which only a reported call undoes."""


class AcknowledgedCall(NamedTuple):
    """A call that returned."""

    operation: str
    start: int
    end: int
    steps: tuple[tuple[bytes, int], ...]
    """The id of each affected job, and the length of its event trail after the call."""
    atomic_steps: int
    """How many of the first steps share one write. `finish_many` may lease in a second one."""


class History:
    """All calls of one process, in the order in which they returned."""

    def __init__(self, *, has_faults: bool = False) -> None:
        """With `has_faults`, calls may fail and still take effect, so errors and phantoms are not violations."""
        self._has_faults = has_faults
        self._told: list[tuple[int, str]] = []
        """The facts that the observer has reported, with their positions."""
        self.calls: list[AcknowledgedCall] = []
        self.opened = NEVER
        """The position at which the queue was first open."""
        self.closed: list[int] = []
        """The position of each close, which makes all earlier calls durable in every mode."""
        self.violations: list[str] = []
        self._records: dict[bytes, dict[int, tuple[int, JobRecord]]] = {}
        """By job id and event trail length: the position at which the call began, and the record that it returned."""
        self._in_flight: dict[str, tuple[str, int]] = {}

    def add_line(self, line: str, position: int) -> None:
        """Parse one output line of workload.py."""
        fields = line.split()
        if fields[0] == "open":
            self.opened = min(self.opened, position)
        if fields[0] == "closed":
            self.closed.append(position)
        if fields[0] == "told":
            self._told += [(position, fact) for fact in fields[1:]]
        has_failed = fields[0] == "failed" or fields[1:2] == ["err"]
        if fields[0] == "violation" or (has_failed and not self._has_faults):
            self.violations.append(line.strip())
        if fields[1:2] == ["try"]:
            self._in_flight[fields[0]] = (fields[2], position)
        if fields[1:2] == ["ok"]:
            self._add_result(fields, position)

    def acknowledged_before(self, position: int) -> int:
        return sum(call.end < position for call in self.calls)

    def check(self, inspection: Inspection, cut: int, durable_until: int) -> list[str]:
        """Return the violations in the state found after a power cut at position `cut`.

        Calls that returned before `durable_until` must survive, and answers from that time must still be true. Of the
        other calls, only the most recent may be lost.
        """
        lengths = {job_id: len(trail(job)) for job_id, job in inspection.jobs.items()}
        violations = []
        first_missing, last_survivor = NEVER, -1
        for call in self.calls:
            if not call.steps or call.start > cut:
                continue
            survived = [lengths.get(job_id, 0) >= length for job_id, length in call.steps]
            if any(survived):
                last_survivor = max(last_survivor, call.start)
            if all(survived):
                continue
            if any(survived) and not all(survived[: call.atomic_steps]):
                violations.append(f"half-applied: only part of {call.operation} survived")
            elif call.end < durable_until:
                violations.append(f"lost: {call.operation} returned at {call.end} and should have been durable")
            elif call.end < cut:
                first_missing = min(first_missing, call.end)
        if last_survivor > first_missing:
            violations.append(
                f"hole: a call that returned at {first_missing} is lost, but one at {last_survivor} is not"
            )
        violations += retractions([fact for at, fact in self._told if at < durable_until], inspection.jobs.values())
        return violations if self._has_faults else violations + self._phantoms(inspection, cut)

    def _add_result(self, fields: list[str], position: int) -> None:
        operation, start = self._in_flight.pop(fields[0])
        steps, atomic_steps = [], 0
        for key, value in zip(fields[3::2], fields[4::2], strict=True):
            job = JobRecord(bytes.fromhex(key), bytes.fromhex(value))
            length = len(trail(job))
            steps.append((job.job_id.bytes, length))
            atomic_steps += operation != "finish_many" or job.state is not JobState.LEASED
            self._records.setdefault(job.job_id.bytes, {})[length] = (start, job)
        self.calls.append(AcknowledgedCall(operation, start, position, tuple(steps), atomic_steps))

    def _phantoms(self, inspection: Inspection, cut: int) -> list[str]:
        violations = []
        for job_id, job in inspection.jobs.items():
            steps = trail(job)
            records = self._records.get(job_id, {})
            reported = max((n for n in records if n < len(steps)), default=0)
            if len(steps) in records:
                start, record = records[len(steps)]
                if record != job or start > cut:
                    violations.append(f"phantom: {job!r} is stored, but the call returned {record!r}")
            elif not may_be_unreported(trail_with_replacements(job)[reported:]):
                violations.append(f"phantom: no call explains {steps} of job {UUID(bytes=job_id)}")
        return violations


def may_be_unreported(steps: list[str]) -> bool:
    """Whether a job can make these transitions in order without any call returning its record."""
    return UNREPORTED_EVENTS.issuperset(steps) and all(
        after in UNREPORTED_SUCCESSORS.get(before, ()) for before, after in pairwise(steps)
    )
