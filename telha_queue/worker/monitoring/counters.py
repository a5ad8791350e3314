"""Per-kind outcome counters and duration histograms.

Only the outcome writer updates them, in one thread at a time. Readers take no lock and may lag by one batch.
"""

from __future__ import annotations

from collections.abc import Sequence
from copy import copy
from itertools import groupby
from operator import attrgetter

from telha_queue._internal._worker import Histogram, count_jobs
from telha_queue.errors import JobNotFound, LeaseConflict
from telha_queue.job import JobRecord
from telha_queue.tasks.outcome import Done, Failed, Requeued, is_fatal
from telha_queue.worker.execution.running_job import RunningJob

BOUNDS_SECS = (0.001, 0.005, 0.025, 0.1, 0.5, 1, 5, 15, 60, 300, 1800)
"""Upper bounds of the histogram buckets. One more bucket holds longer durations."""
ENDINGS = (
    "completed",
    "failed",
    "dead",
    "timeout",
    "crashed",
    "released",
    "throttled",
    "cancelled",
    "lost",
    "unwritten",
)
"""Values of the `ending` label.

failed: the attempt failed and the job will be retried, or a newer job has replaced it.
timeout, crashed: counted in addition to `failed` or `dead`.
throttled: the handler raised `Throttled`; not counted as `released`.
cancelled: the outcome was rejected because the job was cancelled while it ran.
lost: the outcome was rejected because the lease was lost for another reason.
unwritten: the outcome could not be written.
"""
_lease_generation = attrgetter("record.lease_generation")


class KindCounters:
    """The counters of one job kind."""

    __slots__ = ("endings", "run", "wait")

    def __init__(self) -> None:
        self.endings = dict.fromkeys(ENDINGS, 0)
        self.run = Histogram(BOUNDS_SECS)
        """Handler run time."""
        self.wait = Histogram(BOUNDS_SECS)
        """Time from enqueue to the first lease."""


class Counters:
    """The counters of one worker."""

    def __init__(self, kinds: Sequence[str]) -> None:
        self.kinds = {kind: KindCounters() for kind in kinds}
        self._without_waits = {kind: copy(counters) for kind, counters in self.kinds.items()}
        """The same counters, except that waits go to a histogram that is never read."""
        ignored = Histogram(BOUNDS_SECS)
        for counters in self._without_waits.values():
            counters.wait = ignored

    def add(self, batch: Sequence[RunningJob]) -> list[RunningJob]:
        """Count the durations and completions of a written batch. Returns the other jobs, for `add_ending`."""
        if max(map(_lease_generation, batch), default=1) == 1:
            return count_jobs(batch, self.kinds, Done)
        others: list[RunningJob] = []
        for was_leased_before, jobs in groupby(batch, _was_leased_before):
            others += count_jobs([*jobs], self._without_waits if was_leased_before else self.kinds, Done)
        return others

    def add_ending(self, job: RunningJob) -> None:
        """Count a job that was not completed."""
        endings, outcome = self.kinds[job.task.kind].endings, job.outcome
        if isinstance(job.write_result, (LeaseConflict, JobNotFound)):
            endings["cancelled" if job.lost.reason == "cancelled" else "lost"] += 1
        elif not isinstance(job.write_result, JobRecord):
            endings["unwritten"] += 1
        elif isinstance(outcome, Failed):
            endings["dead" if is_fatal(job.write_result.dead_reason) else "failed"] += 1
            if outcome.cause != "error":
                endings["timeout" if outcome.cause == "timeout" else "crashed"] += 1
        else:
            endings["throttled" if isinstance(outcome, Requeued) and outcome.is_throttled else "released"] += 1

    def total(self, ending: str) -> int:
        """Return the count for one of ENDINGS, summed over all kinds."""
        return sum(kind.endings[ending] for kind in self.kinds.values())


def _was_leased_before(job: RunningJob) -> bool:
    """Read the trail, because after a restore even a first lease has a generation above 1."""
    record = job.record
    return record.lease_generation > 1 and sum(event.transition == "leased" for event in record.events) > 1
