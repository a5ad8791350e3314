"""The executor of a worker that has batch tasks.

`Executor` schedules a `RunningBatch` like a job. This subclass applies the steps that concern a lease to each of the
batch's jobs instead, and stops the handler only when none of them needs it any more.
"""

from __future__ import annotations

from contextlib import ExitStack
from typing import Any

from telha_queue.worker import tracing
from telha_queue.worker.batch_collector import RunningBatch
from telha_queue.worker.executor import Executor
from telha_queue.worker.handler import CANCELLED, DONE
from telha_queue.worker.outcome import Outcome, Requeued
from telha_queue.worker.running_job import RunningJob


class BatchExecutor(Executor):
    """Runs batches as well as single jobs. Thread-safe."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._batch_of: dict[RunningJob, RunningBatch] = {}
        """The batch of each job whose timers may be running. An attribute of the job would form a cycle."""

    def on_lease_ended(self, job: RunningJob, reason: str) -> None:
        batch = self._batch_of.get(job)
        if batch is None:
            super().on_lease_ended(job, reason)
            return
        if reason == "lost":
            job.mark_lost()
        else:
            # Claim every expired job before notifying any, or a handler that returns early would complete the others.
            for member in [each for each in _expired_members(batch, job, reason) if self._slots.claim_outcome(each)]:
                self._time_out(member, reason)
        if _should_stop_handler(batch, reason):
            batch.has_outcome = True
            self._interrupt(batch)

    def requeue(self, job: RunningJob) -> None:
        if not isinstance(job, RunningBatch):
            super().requeue(job)
            return
        for member in [each for each in job.members if self._slots.claim_outcome(each)]:
            member.handle.lost.set("stopped")
            self._writer.put(member, Requeued())
        job.has_outcome = True
        self._stop_handler(job)

    def _prepare(self, job: RunningJob) -> Outcome | None:
        """Start each job's timers, and finish the jobs that must skip the handler."""
        if not isinstance(job, RunningBatch):
            return super()._prepare(job)
        runnable = []
        for member in job.members:
            self._batch_of[member] = job
            if (outcome := super()._prepare(member)) is None:
                runnable.append(member)
            else:
                del self._batch_of[member]
                super()._submit_outcome(member, outcome)
        job.members = runnable
        return None if runnable and not job.has_outcome else CANCELLED

    def _on_handler_start(self, job: RunningJob) -> None:
        for member in job.jobs:
            super()._on_handler_start(member)

    def _call(self, job: RunningJob) -> Outcome:
        if not isinstance(job, RunningBatch):
            return super()._call(job)
        if job.task.limits.is_process:
            job.outcomes = self._call_in_process(job)
        else:
            job.outcomes = self._invoker.call(job.task, [member.handle for member in job.members])
        return DONE

    def _call_in_process(self, batch: RunningBatch) -> list[Outcome]:
        spans = [ExitStack() for _ in batch.members]
        for span, member in zip(spans, batch.members, strict=True):
            span.enter_context(tracing.span(member.record, self._worker_id))
        outcomes = self._processes.run_all(batch, self._on_handler_start)
        for span, outcome in zip(reversed(spans), reversed(outcomes), strict=True):
            with span:
                tracing.record_outcome(outcome)
        return outcomes

    async def _call_async(self, job: RunningJob) -> Outcome:
        if not isinstance(job, RunningBatch) or job.has_outcome:
            return await super()._call_async(job)
        self._on_handler_start(job)
        job.outcomes = await self._invoker.call_async(job.task, [member.handle for member in job.members])
        return DONE

    def _submit_outcome(self, job: RunningJob, outcome: Outcome) -> None:
        """For a batch, `outcome` applies only if the handler did not run."""
        if not isinstance(job, RunningBatch):
            super()._submit_outcome(job, outcome)
            return
        for member, own in zip(job.members, job.outcomes or [outcome] * len(job.members), strict=True):
            super()._submit_outcome(member, own)
            del self._batch_of[member]


def _expired_members(batch: RunningBatch, job: RunningJob, reason: str) -> list[RunningJob]:
    """Return the jobs that expire together with `job`: all of them on a timeout, otherwise those that have stalled."""
    if reason == "timeout":
        return batch.members
    return [member for member in batch.members if member is job or member.backend.held.over == reason]


def _should_stop_handler(batch: RunningBatch, reason: str) -> bool:
    """Whether the running handler has exceeded a time limit, and none of its unfinished jobs still has a lease."""
    if batch.has_outcome or batch.is_finishing:
        return False
    reasons = [member.handle.lost.reason for member in batch.members if not member.handle.is_completed]
    has_timed_out = reason != "lost" or "stalled" in reasons
    return has_timed_out and all(reasons)
