"""Counts the failures of each overlapping step and event, because other tasks' steps reset the job's attempts.

When a run fails, the counts of the steps and events that may have caused this are increased and stored. `Job.attempt`
then continues from the count of the likeliest cause, until the attempts are next reset. The backoff therefore grows,
and that cause gets `max_attempts`, as if no other task had run.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Container, Sequence
from contextlib import suppress
from hashlib import blake2b

from telha_queue.errors import JobError
from telha_queue.job import JobRecord
from telha_queue.model.workflow_rows import Rows, is_count, step_fields
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, summarize
from telha_queue.tasks.retry_classification import Permanent, classify_exception
from telha_queue.workflows.overlap.calls import MAIN_ID, Interrupted
from telha_queue.workflows.overlap.deadlines import Deadlines
from telha_queue.workflows.overlap.errors import parts_of
from telha_queue.workflows.steps import Step, last_retry, read_steps

Failure = tuple[Step | int, Exception | None]
"""A *cause*, which is a step or the key of an event, and its error. None if no error has reached the main task."""

_KEPT_COUNTS = 8
"""The row has the counts of this many of the last run's likeliest causes, and as many of the highest earlier ones."""


def possible_causes(failures: Sequence[Failure], received: Container[int], deadlines: Deadlines) -> list[Failure]:
    """Return what may have ended a run. `received` has the ids of the errors that have reached the main task."""
    known = [(cause, error) for cause, error in failures if id(error) in received]
    # Without such an error, the workflow may still have noticed that a task has ended.
    causes = known or [(cause, None) for cause, _ in failures]
    # In a loop, a timer interrupts a later step in each attempt, so the step's own count would not grow.
    events = [error.event for _, error in known or failures if isinstance(error, Interrupted)]
    # A failure is a better explanation than a deadline, which may be the closing sleep of another item in a batch.
    # The exception is a workflow that goes on after errors, such as one that polls until a step succeeds.
    if not failures or deadlines.has_handled_error:
        events += deadlines.keys
    return [*causes, *((event, None) for event in events)]


class FailureCounts:
    """The failure counts of one workflow. Its methods may block, and so may its constructor in a retry."""

    def __init__(self, job: Job, rows: Rows, restart: Step | None) -> None:
        self._job, self._rows = job, rows
        self._generation = 0 if restart is None else restart.generation
        if job.record.attempts > job.record.crashes:  # the attempts have not been reset since the last failure
            event, failures, _ = self._read()
            if _is_last_failure(job.record, event):
                job._earlier_failures = failures

    def on_failed(self, ending: Exception, failures: Sequence[Failure]) -> None:
        """Count a run whose function has raised. Raises Permanent if that was the last attempt of its cause."""
        job, limit = self._job, self._job._attempt_limit()
        if (cause := self.record(ending, failures)) is None or not job.is_last_attempt:
            return
        with suppress(JobError):  # a long trail can drop the operator's retry, which would give the causes new keys
            job._write_rows([(self._rows.failure_counts, None)])
        if job.record.attempts + 1 < limit:  # the engine knows only this count
            subject = f"step {cause.name!r}" if isinstance(cause, Step) else "an asyncio timeout, sleep or thread"
            raise Permanent(
                f"{summarize(ending)}; {subject} has reached max_attempts ({limit} failures); the job's own count "
                "is lower because stored steps reset it. Retry the job once the cause is fixed"
            ) from ending

    def record(self, ending: Exception, failures: Sequence[Failure]) -> Step | int | None:
        """If the error uses up an attempt, count the failures, set `Job.attempt` and return the likeliest cause."""
        outcome = classify_exception(ending, self._job._task.limits.rules) if failures else None
        if isinstance(outcome, Failed) and outcome.retryable:
            with suppress(JobError):  # the workflow's own error matters more
                return self._increase(ending, failures)
        return None

    def _increase(self, ending: Exception, failures: Sequence[Failure]) -> Step | int:
        job, parts, by_key = self._job, parts_of(ending), self._by_key(failures)
        *_, counts = self._read()
        # The workflow may ignore an error that it has only received, so those that it has raised come first.
        keys = sorted(by_key, key=lambda key: (id(by_key[key][1]) not in parts, -counts[key], key))
        job._earlier_failures = counts[keys[0]]
        # The cap keeps `Job.attempt` within the limit if a cause runs again after its last attempt.
        latest = {key: min(counts.pop(key, 0) + 1, job._attempt_limit() - 1) for key in keys[:_KEPT_COUNTS]}
        event = job.record.events_dropped + len(job.record.events)
        row = {"event": event, "failures": latest[keys[0]], "counts": latest | dict(counts.most_common(_KEPT_COUNTS))}
        job._write_rows([(self._rows.failure_counts, json.dumps(row, separators=(",", ":")).encode())])
        return by_key[keys[0]][0]

    def _by_key(self, failures: Sequence[Failure]) -> dict[str, Failure]:
        """Give each failure a key that is the same until its cause is overcome, or the job is restarted or retried.

        A loop can make equal calls, and a failed step's arguments can change. A step is therefore known by its name,
        its task, and the number of steps that its task has stored.

        A cause without an error is only a guess. It is counted separately from the failures that have one.
        """
        job, by_key = self._job, {}
        stored = filter(_is_ended_call, read_steps(job.queue, job.scope, job.job_id))
        positions = Counter(step.caller or MAIN_ID for step in stored)
        origin = self._generation, last_retry(job.record)
        for cause, error in failures:
            identity = (cause.caller, positions[cause.caller], cause.name) if isinstance(cause, Step) else (cause,)
            text = json.dumps([*origin, *identity, error is None])
            by_key[blake2b(text.encode(), digest_size=8).hexdigest()] = cause, error
        return by_key

    def _read(self) -> tuple[int, int, Counter[str]]:
        """Return the trail's length at the last failure, the count of its cause, and all counts. 0 if malformed."""
        match step_fields(self._rows.get(self._rows.failure_counts)):
            case {"event": int(event), "failures": failures, "counts": dict(counts)}:
                if all(map(is_count, [failures, *counts.values()])):
                    return event, failures, Counter(counts)
        return 0, 0, Counter()


def _is_last_failure(job: JobRecord, position: int) -> bool:
    """Whether the job has failed exactly once since this position in its trail. False if the trail has dropped it."""
    since = [event.transition for event in job.events[position - job.events_dropped :]]
    return position > job.events_dropped and since.count("failed") == 1


def _is_ended_call(step: Step) -> bool:
    """Whether a row records a call that has ended. Among the markers, only that of an interrupted function does."""
    return step.ended_at is not None and (step.type == "step" or not step.is_marker)
