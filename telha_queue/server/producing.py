"""Enqueueing for one principal. Through a key, an enqueue can read or change a job of another producer."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from typing import Any

from telha_queue._internal.times import to_secs
from telha_queue.config import ADMITTED_HEADER
from telha_queue.errors import InvalidArgument, JobError, PermissionDenied, UniqueConflict
from telha_queue.facade import arguments as check
from telha_queue.job import JobSpec, Unique
from telha_queue.server.access import Permission, Principal
from telha_queue.server.redaction import redacted

_CHANGING_ACTIONS = ("replace", "coalesce", "debounce")


class NewJobs:
    """The jobs of one call, restricted to what a principal may do.

    Replacing, coalescing or debouncing a job requires the write permission, or the lease permission, whose holder can
    finish the scope's jobs anyway. For any other principal those actions become "raise", so that the engine refuses
    them atomically, and only if the key is held.
    """

    def __init__(self, principal: Principal, jobs: Iterable[JobSpec], now_us: Callable[[], int]) -> None:
        self._principal = principal
        self.requested = [*jobs]
        if not principal.has_permission(Permission.LEASE) and any(map(_is_admitted, self.requested)):
            raise PermissionDenied(
                f"only a worker may set the header {ADMITTED_HEADER}, which bypasses `waiting` limits; remove it"
            )
        self._may_change = principal.has_permission(Permission.WRITE) or principal.has_permission(Permission.LEASE)
        is_restricted = not self._may_change and any(_action(job) in _CHANGING_ACTIONS for job in self.requested)
        self.specs = _without_changes(self.requested, now_us()) if is_restricted else self.requested
        """The jobs to pass to the queue."""

    def replies(self, outcomes: list[Any]) -> list[Any]:
        """Convert the outcome of each job to what the principal may see."""
        if self._principal.may_read and self.specs is self.requested:
            return outcomes
        return [self._reply(outcome, job) for outcome, job in zip(outcomes, self.requested, strict=True)]

    def error(self, error: JobError) -> JobError:
        """Convert an error that rejected the whole call. A conflict stays one if any job asked for that."""
        actions = {*map(_action, self.requested)}
        is_denied = isinstance(error, UniqueConflict) and self.specs is not self.requested and "raise" not in actions
        return self._denial(error) if is_denied else error

    def _reply(self, outcome: Any, job: JobSpec) -> Any:
        if isinstance(outcome, UniqueConflict) and not self._may_change and _action(job) in _CHANGING_ACTIONS:
            return self._denial(outcome)
        return outcome if self._principal.may_read else redacted(outcome, job)

    def _denial(self, conflict: JobError) -> PermissionDenied:
        return PermissionDenied(
            f'{conflict}; to replace or coalesce it, the token "{self._principal.name}" needs the permission '
            f"{Permission.WRITE} or {Permission.LEASE}"
        )


def _is_admitted(job: JobSpec) -> bool:
    return isinstance(job, JobSpec) and isinstance(job.headers, Mapping) and ADMITTED_HEADER in job.headers


def _action(job: JobSpec) -> str | None:
    return job.unique.on_conflict if isinstance(job, JobSpec) and isinstance(job.unique, Unique) else None


def _without_changes(jobs: list[JobSpec], now_us: int) -> list[JobSpec]:
    """Copy the jobs. `depends_on` refers to an earlier job by identity, so it must refer to the copy."""
    copies: dict[int, JobSpec] = {}
    for job in jobs:
        copy = job
        if job.unique is not None and _action(job) in _CHANGING_ACTIONS:
            copy = _raising(job, job.unique, now_us)
        if job.depends_on:
            copy = copy._replace(depends_on=[copies.get(id(other), other) for other in job.depends_on])
        copies.setdefault(id(job), copy)
    return [copies[id(job)] for job in jobs]


def _raising(job: JobSpec, unique: Unique, now_us: int) -> JobSpec:
    """Make a conflict an error. A debounced job that is the first of its key still waits at most its maximum."""
    try:
        max_wait_us = check._max_wait_us(unique)
    except InvalidArgument:
        return job  # the queue rejects it with the same error
    with suppress(InvalidArgument):  # likewise
        if max_wait_us and (check.not_before_us(job.not_before, job.delay_secs, now_us) or 0) > now_us + max_wait_us:
            job = job._replace(not_before=None, delay_secs=to_secs(unique.max_wait_secs))
    return job._replace(unique=unique._replace(on_conflict="raise", max_wait_secs=None))
