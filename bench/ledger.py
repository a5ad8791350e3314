"""Records when and how often each task ran, in a file that the worker's processes map into memory."""

from __future__ import annotations

import mmap
import time
from pathlib import Path

from bench.peers.protocol import expect

_SLOT_BYTES = 16


class Ledger:
    """Recording makes no system call, so the task is still practically a no-op."""

    def __init__(self, path: Path) -> None:
        with path.open("r+b") as file:
            slots = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")
        self._runs, self._times_ns = slots[::2], slots[1::2]

    @classmethod
    def create(cls, path: Path, tasks: int) -> Ledger:
        path.write_bytes(bytes(tasks * _SLOT_BYTES))
        return cls(path)

    def __len__(self) -> int:
        return len(self._runs)

    def record(self, number: int) -> None:
        self._times_ns[number] = time.monotonic_ns()
        self._runs[number] += 1

    def add(self, other: Ledger) -> None:
        """Add the runs in the ledger of one process."""
        for number, runs in enumerate(other._runs):
            if runs:
                self._times_ns[number] = other._times_ns[number]
                self._runs[number] += runs

    def is_complete(self) -> bool:
        return bool(self._runs[-1]) and all(self._runs)

    def times(self) -> list[float]:
        """Return when each task ran, in seconds on the monotonic clock. Raises unless each task ran once."""
        runs = self._runs.tolist()
        expect(set(runs) == {1}, f"of {len(runs)} tasks, {runs.count(0)} did not run and {runs.count(1)} ran once")
        return [time_ns / 1e9 for time_ns in self._times_ns]
