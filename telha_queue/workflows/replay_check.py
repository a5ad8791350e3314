"""The check of `App.testing(replay=True)`: a resumed workflow must do what it was about to do when interrupted."""

from __future__ import annotations

from uuid import UUID

from telha_queue.errors import JobFailed
from telha_queue.job import JobRecord
from telha_queue.tasks.retry_classification import Permanent


class ReplayDiffers(Permanent):
    """A resumed workflow did not do what it had done before."""


class ReplayCheck:
    """What each interrupted workflow of one test must do next. The test's queue runs one job at a time."""

    def __init__(self) -> None:
        self._expected: dict[UUID, tuple[str, str]] = {}
        self._failed: set[UUID] = set()

    def expect(self, job_id: UUID, action: str, digest: str) -> None:
        """Record what a workflow was about to do. `digest` identifies the action's input or result."""
        self._expected[job_id] = action, digest

    def forget(self, job_id: UUID) -> None:
        """Accept whatever a workflow does next."""
        self._expected.pop(job_id, None)

    def compare(self, job_id: UUID, action: str, digest: str) -> None:
        """Raise ReplayDiffers if the workflow was about to do something else."""
        expected, expected_digest = self._expected.pop(job_id, (action, digest))
        if (expected, expected_digest) != (action, digest):
            instead = "did so with a different value" if expected == action else action
            raise self.failure(job_id, f"the workflow {expected}, but once resumed it {instead}")

    def failure(self, job_id: UUID, difference: str) -> ReplayDiffers:
        """Return the error that ends a workflow, and then the test."""
        self._failed.add(job_id)
        return ReplayDiffers(
            f"{difference}; between steps, use only the workflow's arguments, the values of its steps, and the "
            "module-level classes and plain data of their errors"
        )

    def verify(self, jobs: list[JobRecord]) -> None:
        """Raise JobFailed if one of these jobs has differed, so that a test fails even if it reads no result."""
        for job in jobs:
            if job.dead_reason and job.job_id in self._failed:
                self._failed.remove(job.job_id)
                raise JobFailed(job.job_id, kind=job.kind, dead_reason=job.dead_reason, error=job.last_error)
