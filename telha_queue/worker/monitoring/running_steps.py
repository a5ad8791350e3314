"""Stores which steps of each workflow have been running for long, so that an operator can see where it hangs."""

from __future__ import annotations

import threading
from contextlib import suppress

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobError
from telha_queue.model.workflow_rows import RowKeys
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.slots import Slots

INTERVAL_SECS = 0.5


class StepWatcher:
    """A thread that rewrites a workflow's row of running steps whenever it has changed.

    The steps themselves do nothing for it. It makes one write at a time, which bounds its load on the queue.
    """

    def __init__(self, slots: Slots) -> None:
        self._slots = slots
        self._written: dict[RunningJob, bytes] = {}
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-running-steps", daemon=True)

    def start(self) -> None:
        with suppress(RuntimeError):  # out of threads
            self._thread.start()

    def stop(self) -> None:
        """End the thread, without waiting."""
        self._stopping.set()

    def _run(self) -> None:
        while not self._stopping.wait(INTERVAL_SECS):
            with suppress(MemoryError):
                self._check()

    def _check(self) -> None:
        jobs = self._slots.running()
        self._written = {job: self._written[job] for job in jobs if job in self._written}
        for job in jobs:
            workflow = job._workflow
            if workflow is not None and not job.lost and not self._stopping.is_set():
                with suppress(JobError):  # the next check tries again, and the poller reports outages
                    self._update(job, workflow.running_row())

    def _update(self, job: RunningJob, row: bytes | None) -> None:
        if row == self._written.get(job):
            return
        key = RowKeys(job.scope.key, job.job_id).running_steps
        with job.queue.transaction() as tx:  # `Job._write_rows` would count as progress, and so hide a hung step
            tx._fence(job.record)
            if row is None:
                tx.delete(STEPS_FAMILY, key)
            else:
                tx.put(STEPS_FAMILY, key, row)
        if row is None:
            del self._written[job]
        else:
            self._written[job] = row
