"""Checks that a job's history is linearizable: some order of its calls is allowed by the state machine.

This is the Wing and Gong backtracking search with memoization. A call can come next if no remaining call ended before
it began. The reaper does not report which leases it reclaimed, so a reap may be inserted between any two calls if a
pass was running then and the lease had expired.
"""

from __future__ import annotations

from bisect import bisect_right

from tests.torture.concurrency.history import Entry, ReaperPass
from tests.torture.concurrency.job_model import LEASED, Job, Policy, apply_call, apply_reap

MAX_STATES = 200_000
MAX_CALLS_SHOWN = 40


class Checker:
    """Checks the histories of one run. Its reaper passes must not overlap."""

    def __init__(self, policy: Policy, passes: list[ReaperPass]) -> None:
        self.policy = policy
        self.passes = sorted(passes)
        self._ends = [reaper_pass.end for reaper_pass in self.passes]
        assert self._ends == sorted(self._ends), "all reaper passes must come from one thread"

    def check(self, history: list[Entry]) -> str | None:
        """Return a failure message, or None if the history is linearizable. Entries must be sorted by start."""
        best = self._search(history)
        if best is None:
            return None
        listing = "\n        ".join(entry.describe() for entry in history[:MAX_CALLS_SHOWN])
        return f"not linearizable; at most {best} of {len(history)} calls could be ordered:\n        {listing}"

    def _search(self, history: list[Entry]) -> int | None:
        """Return None if a valid order exists, otherwise the length of the longest valid prefix."""
        visited: set[tuple[int, Job, int]] = set()
        stack = [(0, Job(), -1)]  # (bit set of ordered calls, resulting job, earliest possible logical time)
        all_placed, best = (1 << len(history)) - 1, 0
        while stack:
            node = stack.pop()
            if node in visited:
                continue
            visited.add(node)
            placed, job, timestamp = node
            if placed == all_placed:
                return None
            best = max(best, placed.bit_count())
            if len(visited) > MAX_STATES:
                raise RuntimeError(f"the search over {len(history)} calls exceeded {MAX_STATES} states")
            first_end = _first_end(history, placed)
            if job.state == LEASED:
                stack += self._try_reap(placed, job, timestamp, first_end)
            for number in _unplaced(history, placed):
                entry = history[number]
                if entry.start > first_end:
                    break
                next_job = apply_call(job, entry, self.policy)
                if next_job is not None:
                    stack.append((placed | 1 << number, next_job, max(timestamp, entry.start)))
        return best

    def _try_reap(self, placed: int, job: Job, timestamp: int, first_end: int) -> list[tuple[int, Job, int]]:
        """Apply the first pass that could reap the job before the next call. Later passes allow no other orders."""
        for number in range(bisect_right(self._ends, timestamp), len(self.passes)):
            reaper_pass = self.passes[number]
            if reaper_pass.start > first_end:
                break
            next_job = apply_reap(job, reaper_pass.low_us, reaper_pass.high_us, self.policy)
            if next_job is not None:
                return [(placed, next_job, max(timestamp, reaper_pass.start))]
        return []


def _first_end(history: list[Entry], placed: int) -> int:
    return min(history[number].end for number in _unplaced(history, placed))


def _unplaced(history: list[Entry], placed: int) -> list[int]:
    return [number for number in range(len(history)) if not placed >> number & 1]
