"""Counts the failures of each overlapping step and timeout, because other tasks' steps reset the job's attempts.

When a run fails, the highest count among its causes is increased and stored. The retry's `Job.attempt` continues from
that count, until the attempts are next reset. The backoff therefore grows, and the cause gets `max_attempts`, as if no
other task had run.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from hashlib import blake2b

from telha_queue.errors import JobError
from telha_queue.model.workflow_rows import Rows, step_fields
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, summarize
from telha_queue.tasks.retry_classification import Permanent, classify_exception
from telha_queue.workflows.overlap.calls import MAIN_ID
from telha_queue.workflows.steps import Step, last_retry, read_steps

_OTHER_CAUSES = 15
"""How many counts are kept besides the newest. They are the highest ones."""


class FailureCounts:
    """The failure counts of one workflow. Its methods may block, and so may its constructor in a retry."""

    def __init__(self, job: Job, rows: Rows, restart: Step | None) -> None:
        self._job, self._rows = job, rows
        self._generation = 0 if restart is None else restart.generation
        if job.record.attempts:
            lease, counts = self._read()
            # The first count is that of the latest cause. A later run may have overcome that cause.
            if lease == job.record.lease_generation - 1:
                job._earlier_failures = next(iter(counts.values()), 0)

    def on_retried(self, error: Exception, steps: Sequence[Step]) -> None:
        """Count a run that ends because the errors of these steps are retried before the workflow sees them."""
        self._count(error, steps, ())

    def on_failed(self, error: Exception, steps: Sequence[Step], timers: Sequence[int]) -> None:
        """Count a run whose function has raised, given what a retry would repeat.

        Raises Permanent if that was the last attempt of a cause.
        """
        job = self._job
        cause = self._count(error, steps, timers)
        limit = job._attempt_limit()
        # The engine knows only the job's own count, which may have been reset.
        if cause is not None and job.is_last_attempt and job.record.attempts + 1 < limit:
            problem = f"{cause} has reached max_attempts ({limit} failures); retry the job once its cause is fixed"
            raise Permanent(f"{summarize(error)}; {problem}") from error

    def _count(self, error: Exception, steps: Sequence[Step], timers: Sequence[int]) -> str | None:
        """Count one of the causes if the error uses up an attempt, and return the description of that cause."""
        if not (steps or timers):
            return None
        outcome = classify_exception(error, self._job._task.limits.rules)
        if isinstance(outcome, Failed) and outcome.retryable:
            with suppress(JobError):  # the workflow's own error matters more
                causes = self._causes(steps, timers)
                return causes[self._increase_highest(causes)]
        return None

    def _increase_highest(self, keys: Iterable[str]) -> str:
        """Increase the highest count among these keys, and return its key. That one reaches the limit first."""
        job = self._job
        _, counts = self._read()
        key = max(sorted(keys), key=lambda each: counts[each])
        job._earlier_failures = counts.pop(key, 0)
        # A count ends at 0, because a long trail can drop the operator's retry that would give its cause a new key.
        count = (job._earlier_failures + 1) % job._attempt_limit()
        newest_first = {key: count, **dict(counts.most_common(_OTHER_CAUSES))}
        row = json.dumps({"lease": job.record.lease_generation, "counts": newest_first}, separators=(",", ":"))
        job._write_rows([(self._rows.failure_counts, row.encode())])
        return key

    def _causes(self, steps: Sequence[Step], timers: Sequence[int]) -> dict[str, str]:
        """Return the description of each cause by its key, which is the same until that cause is overcome.

        A loop can make equal calls, and a failed step's arguments can change. A step is therefore known by its task,
        and by how many steps that task has stored.
        """
        stored = read_steps(self._job.queue, self._job.scope, self._job.job_id) if steps else ()
        positions = Counter(step.caller or MAIN_ID for step in stored if _is_stored_call(step))
        causes = {self._key(timer): "an asyncio timeout" for timer in timers}
        for step in steps:
            causes[self._key(step.caller, positions[step.caller], step.name)] = f"step {step.name!r}"
        return causes

    def _key(self, *identity: int | str) -> str:
        """Return the key of a cause. A restart and an operator's retry each give all causes new keys."""
        text = json.dumps([self._generation, last_retry(self._job.record), *identity])
        return blake2b(text.encode(), digest_size=8).hexdigest()

    def _read(self) -> tuple[int, Counter[str]]:
        """Return the lease of the last failure, and the counts. A malformed row counts as missing."""
        match step_fields(self._rows.get(self._rows.failure_counts)):
            case {"lease": int(lease), "counts": dict(counts)} if all(map(_is_count, counts.values())):
                return lease, Counter(counts)
        return 0, Counter()


def _is_stored_call(step: Step) -> bool:
    """Whether a row records a call that has ended. Among the markers, only that of an interrupted function does."""
    return step.ended_at is not None and (step.type == "step" or not step.is_marker)


def _is_count(value: object) -> bool:
    return type(value) is int and 0 <= value < 2**32
