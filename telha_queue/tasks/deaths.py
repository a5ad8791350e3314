"""What the job of an `on_dead` task knows about the job that died. It is in headers, so it outlives that job."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple
from uuid import UUID

from telha_queue.job import JobRecord

_HEADERS = "telha-dead-job", "telha-dead-reason", "telha-dead-error"
_MAX_ERROR_BYTES = 800


class Death(NamedTuple):
    """The final failure of a job; see `Job.death`."""

    job_id: UUID
    reason: str
    """Its `dead_reason`, or "unknown" if it crashed and was retried before a worker could read that."""
    error: str
    """The first line of its last error, shortened to 800 bytes. The dead job's trail has the traceback."""

    def _to_headers(self) -> dict[str, str]:
        line = "".join(char if char.isprintable() else " " for char in self.error.partition("\n")[0])
        error = line.encode()[:_MAX_ERROR_BYTES].decode(errors="ignore")
        return dict(zip(_HEADERS, (str(self.job_id), self.reason, error), strict=True))

    @classmethod
    def _from_headers(cls, headers: Mapping[str, str]) -> Death | None:
        try:
            job_id, reason, error = (headers[name] for name in _HEADERS)
            return cls(UUID(job_id), reason, error)
        except (KeyError, ValueError):
            return None


def reaction_key(job_id: UUID, lease_generation: int) -> str:
    """Return the idempotency key of the reaction to a job's death under one lease."""
    return f"death of {job_id} lease {lease_generation}"


def is_reaction(job: JobRecord) -> bool:
    """Whether `on_dead` enqueued this job. The headers do not suffice, because a handler may pass its own on."""
    death = Death._from_headers(job.headers)
    return death is not None and (job.idempotency_key or "").startswith(f"death of {death.job_id} ")
