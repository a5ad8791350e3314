"""Compares the output of workload.py with the stored queue.

Violations are collected instead of raised, so that a harness can continue with its next cycle.
"""

from __future__ import annotations

from pathlib import Path

from telha_queue import Queue, QueueConfig
from telha_queue.errors import JobError
from tests.rocks.kill_ledger import Ledger, all_jobs
from tests.torture.crash.observer import retractions

CALL_EVENTS = ("try", "ok", "no", "err")


class FaultLedger(Ledger):
    """Extends the kill test's ledger with failed calls, whose outcome may be unknown."""

    def __init__(self) -> None:
        super().__init__()
        self.violations: list[str] = []
        self.errors: list[tuple[str, str]] = []
        """(operation, exception name) of each failed call."""
        self.is_done = False
        self._told: set[str] = set()
        self._unknown = 0
        self._processes = 0

    def add_output(self, lines: list[str]) -> None:
        """Parse the output of one process. Calls that were in flight when an earlier one died remain in flight."""
        self._processes += 1
        self.in_flight = {f"{self._processes} {thread}": call for thread, call in self.in_flight.items()}
        for line in lines:
            fields = line.split()
            if len(fields) > 1 and fields[1] in CALL_EVENTS:
                self._add_call(line, fields)
            elif fields[0] == "told":
                self._told.update(fields[1:])
            elif fields[0] == "failed":
                self.errors.append((fields[1], fields[2]))
            elif fields[0] == "violation":
                self.violations.append(line)
            self.is_done = fields[0] == "done"

    def verify(self, path: Path) -> None:
        """Open the queue in this process, without fault injection, and compare it with all answers."""
        try:
            with Queue.open(path, QueueConfig(durability="os")) as queue:
                self.violations += retractions(self._told, all_jobs(queue))[:3]
                self.check(queue)
        except (AssertionError, JobError) as error:
            self.violations.append(_first_line(error))

    @property
    def calls(self) -> int:
        """The number of acknowledged calls."""
        return sum(self.acknowledged.values())

    def _add_call(self, line: str, fields: list[str]) -> None:
        if fields[1] == "err":
            in_flight = self.in_flight.pop(fields[0])
            self.errors.append((fields[2], fields[3]))
            if fields[4] == "unknown":
                self._unknown += 1
                self.in_flight[f"unknown {self._unknown}"] = in_flight
            return
        try:
            self.read(line)
        except AssertionError as error:
            self.violations.append(_first_line(error))


def count_lost_and_phantom(violations: list[str]) -> tuple[int, int]:
    """Return the numbers of lost and phantom writes, recognized by the assertion messages of `Ledger`."""
    phrases = "are gone", "was acknowledged", "has lost", "retracted:"
    lost = sum(any(phrase in text for phrase in phrases) for text in violations)
    return lost, sum("never requested" in text for text in violations)


def _first_line(error: BaseException) -> str:
    return f"{type(error).__name__}: {error}".partition("\n")[0][:500]
