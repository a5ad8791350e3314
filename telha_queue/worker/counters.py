"""Per-kind outcome counters and duration histograms.

Only the outcome writer's thread updates them. Readers take no lock and may lag by one batch.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence

from telha_queue.errors import LeaseConflict
from telha_queue.job import JobRecord, JobState
from telha_queue.worker.outcome import Done, Failed
from telha_queue.worker.outcome_writer import OutcomeEntry

BOUNDS_SECS = (0.001, 0.005, 0.025, 0.1, 0.5, 1, 5, 15, 60, 300, 1800)
"""Upper bounds of the histogram buckets. One more bucket holds longer durations."""
ENDINGS = ("completed", "failed", "dead", "timeout", "crashed", "released", "cancelled", "lost", "unwritten")
"""Values of the `ending` label.

failed: the attempt failed and the job will be retried.
timeout, crashed: counted in addition to `failed` or `dead`.
cancelled: the outcome was rejected because the job was cancelled while it ran.
lost: the outcome was rejected because the lease was lost for another reason.
unwritten: the outcome could not be written.
"""


class Histogram:
    """A histogram of durations. Buckets are not cumulative."""

    __slots__ = ("buckets", "count", "sum_secs")

    def __init__(self) -> None:
        self.buckets = [0] * (len(BOUNDS_SECS) + 1)
        self.count = 0
        self.sum_secs = 0.0

    def add(self, secs: float) -> None:
        self.buckets[bisect_left(BOUNDS_SECS, secs)] += 1
        self.count += 1
        self.sum_secs += secs


class KindCounters:
    """The counters of one job kind."""

    __slots__ = ("endings", "run", "wait")

    def __init__(self) -> None:
        self.endings = dict.fromkeys(ENDINGS, 0)
        self.run = Histogram()
        """Handler run time."""
        self.wait = Histogram()
        """Time from enqueue to lease; first attempts only."""


class Counters:
    """The counters of one worker."""

    def __init__(self, kinds: Sequence[str]) -> None:
        self.kinds: Mapping[str, KindCounters] = {kind: KindCounters() for kind in kinds}

    def add(self, batch: Sequence[OutcomeEntry]) -> None:
        """Count a batch that the outcome writer has processed."""
        for entry in batch:
            counters = self.kinds[entry.job.task.kind]
            endings, result = counters.endings, entry.result
            if isinstance(result, JobRecord):
                endings[_written_ending(entry.outcome, result)] += 1
                if isinstance(entry.outcome, Failed) and entry.outcome.cause != "error":
                    endings["timeout" if entry.outcome.cause == "timeout" else "crashed"] += 1
            else:
                endings[_rejected_ending(entry) if isinstance(result, LeaseConflict) else "unwritten"] += 1
            if entry.job.started_ns:
                counters.run.add(entry.run_ns / 1e9)
            if entry.job.wait_us >= 0:
                counters.wait.add(entry.job.wait_us / 1e6)

    def total(self, ending: str) -> int:
        """Return the count for one of ENDINGS, summed over all kinds."""
        return sum(kind.endings[ending] for kind in self.kinds.values())


def _rejected_ending(entry: OutcomeEntry) -> str:
    return "cancelled" if entry.job.handle.lost.reason == "cancelled" else "lost"


def _written_ending(outcome: object, result: JobRecord) -> str:
    if isinstance(outcome, Done):
        return "completed"
    if isinstance(outcome, Failed):
        return "dead" if result.state is JobState.DEAD else "failed"
    return "released"
