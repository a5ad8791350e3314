"""Shares the job that holds a child's unique key, instead of enqueueing another.

The holder's id is known only after the enqueue, so a second write stores it. A child whose job cannot be found, after a
crash between the two or after a purge, is enqueued again. A gather never cancels or retries a job that it only shares.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import InvalidTransition, UniqueConflict
from telha_queue.facade.batching import batches
from telha_queue.job import JobRecord, JobSpec, JobState
from telha_queue.model.workflow_rows import RowKeys
from telha_queue.transaction import Transaction
from telha_queue.workflows.child_specs import admitted
from telha_queue.workflows.children import child_key
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.steps import Step

Starting = Callable[[], AbstractContextManager[Transaction]]
"""Opens a transaction that starts children."""


class SharedChildren:
    """The writes of one run that concern children with unique keys."""

    def __init__(self, replay: Replay) -> None:
        self._replay, self._scope = replay, replay.job.scope

    def link(self, step: Step, holders: Mapping[int, UUID]) -> None:
        """Store which job stands for each of these positions, and with that job, which workflow waits for it."""
        rows = []
        for position, job_id in holders.items():
            key = child_key(self._replay.job.job_id, step, position)
            rows.append((RowKeys(self._scope.key, job_id).sharers + key.encode(), b""))
            rows.append((self._link_key(step, position), job_id.bytes))
        for batch in batches(rows):
            with self._replay.writing() as tx:
                for row in batch:
                    tx.put(STEPS_FAMILY, *row)

    def start_again(self, step: Step, position: int, spec: JobSpec, starting: Starting) -> JobRecord:
        """Return the job for a child whose earlier one is dead or missing. Like a retry, this ignores `waiting`."""
        self._replay.delete_rows([self._link_key(step, position)])
        job = self._enqueue(spec, starting)
        if job.state is JobState.DEAD and job.idempotency_key == spec.idempotency_key:
            job = self._retry(job, starting)
        elif job.state is JobState.DEAD:  # it holds the key for a fixed time
            job = self._enqueue(spec._replace(unique=None), starting)
        if job.idempotency_key != spec.idempotency_key:
            self.link(step, {position: job.job_id})
        return job

    def _enqueue(self, spec: JobSpec, starting: Starting) -> JobRecord:
        with starting() as tx:
            tx.enqueue_many(self._scope, [admitted(spec)])
        return tx.jobs[-1]

    def _retry(self, own: JobRecord, starting: Starting) -> JobRecord:
        """Return the retried job, or the one that has taken its unique key."""
        job_id = own.job_id
        try:
            with starting() as tx:
                tx.retry(self._scope, job_id)
        except InvalidTransition:  # an operator has been faster
            pass
        except UniqueConflict as conflict:
            job_id = conflict.job_id
        return self._replay.queue.get(self._scope, job_id)

    def _link_key(self, step: Step, position: int) -> bytes:
        return self._replay.rows.shared(step.number, step.generation) + position.to_bytes(4)
