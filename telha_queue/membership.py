"""Which jobs belong to a workflow, and which of them an action on many jobs must skip.

A job that a step has enqueued names its workflow in its idempotency key, and a control job does so in its payload. An
action skips such a job only if it would repeat a child's effect, lose a child's outcome, or strand a workflow or its
clean-up. The guards of `on_dead` and their jobs are protected likewise, and so are the future runs of schedules.
A retry also skips a job that a newer one has replaced. Other jobs cost no read.
docs/internals/format.md specifies the rows that are read here.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.config import GUARD_KIND, REACTION_HEADER, SCHEDULE_KIND, SIGNAL_KIND, WAKE_KIND
from telha_queue.data import Data
from telha_queue.errors import CorruptRecord, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec, JobState, shown_error, was_replaced
from telha_queue.model.postponed_rows import PostponedKey
from telha_queue.model.workflow_rows import Place, RowKeys, is_uncollected, place_of, step_fields
from telha_queue.ticks import is_tick_key

# Why a workflow cancels a child. These texts are stored, so they must not change.
PARENT_ENDED = "its workflow has ended"
DEADLINE_PASSED = "it did not complete by its workflow's deadline"
RACE_LOST = "another child completed first"

# Why jobs are skipped. Each completes "skipped because ...".
REPLACED = "newer jobs have replaced them"
SUPERSEDED = "their workflows have replaced or given up on them"
UNCOLLECTED = "their workflows have not collected their outcomes"
CLEANS_UP = "they clean up after workflows"
WAKES = "unfinished workflows need them to wake"
GUARDS = "unfinished jobs need them for on_dead"
GUARDED = "no worker has checked them for on_dead yet"
FUTURE_TICKS = "they are the next runs of periodic tasks"
SCHEDULES = "they are stored schedules, which you can pause or remove"
ENQUEUED_AGAIN = "their workflows will enqueue them again"
ALREADY_ENDED = "they had ended before their workflows were exported"

IMPORTED_HEADER = "telha-imported"
"""Holds the original id of an imported workflow, which has steps before its first lease."""

_UNREADABLE = (CorruptRecord, JobNotFound, PermissionDenied, UnsupportedByEngine)
_CACHED_STEPS = 100


def moved_to(job: JobSpec, workflow_id: UUID) -> JobSpec:
    """Give a step's job the same place in a copy of its workflow."""
    place = place_of(job)
    return job if place is None else job._replace(idempotency_key=place._replace(workflow_id=workflow_id).key)


def workflow_id_of(job: JobRecord | JobSpec) -> UUID | None:
    """Return the id of the workflow that a job belongs to, or None."""
    if job.kind in (SIGNAL_KIND, WAKE_KIND):
        try:
            return UUID(json.loads(job.payload).get("job_id", ""))
        except (ValueError, TypeError, AttributeError, RecursionError):
            return None
    place = place_of(job)
    return None if place is None else place.workflow_id


def is_deferred(job: JobRecord) -> bool:
    """Whether this is the job of a `defer`."""
    place = place_of(job)
    return place is not None and place.workflow_id in job.depends_on


def is_guard(job: JobRecord) -> bool:
    """Whether this is a guard of `on_dead`."""
    return job.kind == GUARD_KIND and REACTION_HEADER in job.headers


def refuse_unscheduling(job: JobRecord, now_us: int) -> str | None:
    """Return the reason not to cancel a job that stands for future runs. Nothing would enqueue it again."""
    if job.kind == SCHEDULE_KIND:
        return SCHEDULES
    is_future = not job.lease_generation and (job.not_before or 0) > now_us
    return FUTURE_TICKS if is_future and is_tick_key(job.idempotency_key or "", job.headers) else None


def cancelled_for(job: JobRecord, *reasons: str) -> bool:
    """Whether a job was cancelled for one of these reasons."""
    return job.dead_reason == "cancelled" and (shown_error(job) or "").endswith(reasons)


class _Origin(NamedTuple):
    """The present state of the step that enqueued a job."""

    workflow: JobRecord
    step: dict[str, Any]
    """Its stored fields. Empty if it has been discarded, or if this copy of the workflow has not reached it."""
    is_open: bool
    """Whether the workflow will read the step's jobs when it next runs."""
    restarted_at: int
    """If `step` is empty and the workflow has restarted, the time of that. Otherwise -1."""


class Membership:
    """The rules of one action, with cached reads. Each `refuse_` method returns the reason to skip a job, or None.

    `find` looks up a workflow by id, and `is_included` says whether the action also changes that workflow. Only
    `refuse_purge` needs `dependents_of` and `postponed`, the family of postponed jobs.
    """

    def __init__(
        self,
        find: Callable[[UUID], JobRecord],
        steps: Data,
        is_included: Callable[[JobRecord], bool] = lambda _: False,
        dependents_of: Callable[[JobRecord], Iterable[JobRecord]] = lambda _: (),
        postponed: Data | None = None,
    ) -> None:
        self._find = find
        self._steps = steps
        self._is_included = is_included
        self._dependents_of = dependents_of
        self._postponed = postponed
        self._origins: dict[Place, _Origin | None] = {}

    def refuse_retry(self, job: JobRecord) -> str | None:
        """A dead job must not run if another has taken its place, or if its workflow has stopped it permanently."""
        if was_replaced(job):
            return REPLACED
        if (place := place_of(job)) is None or is_deferred(job):
            return None
        if cancelled_for(job, RACE_LOST):
            return SUPERSEDED
        is_stopped = cancelled_for(job, PARENT_ENDED, DEADLINE_PASSED)
        if (origin := self._origin(place, job.job_id)) is None:
            is_superseded = is_stopped
        elif not origin.step:  # a retry from an earlier step replaces the jobs, but a restart does not
            is_superseded = is_stopped or (_may_have_rewound(origin.workflow) and origin.restarted_at < job.created_at)
        elif origin.is_open:  # only a live workflow cancels the losers of a race
            is_superseded = is_stopped and "first" in origin.step and self._stays_dead(origin.workflow)
        else:
            is_superseded = is_stopped or ("first" in origin.step and "error" not in origin.step)
        return SUPERSEDED if is_superseded else None

    def refuse_cancel(self, job: JobRecord) -> str | None:
        """A workflow notices the cancellation of a child, but not that of its clean-up or its control jobs."""
        return CLEANS_UP if _is_clean_up(job) else self.refuse_cancel_all(job)

    def refuse_cancel_all(self, job: JobRecord) -> str | None:
        """Cancelling a whole scope leaves nothing to run, except what the workflows and jobs that go on need."""
        if is_guard(job):
            return GUARDS if any(map(self._goes_on, job.waits_for)) else None
        if job.kind not in (SIGNAL_KIND, WAKE_KIND) and not is_deferred(job):
            return None
        with suppress(*_UNREADABLE):
            if (workflow_id := workflow_id_of(job)) is not None and self._goes_on(workflow_id):
                return CLEANS_UP if _is_clean_up(job) else WAKES
        return None

    def refuse_purge(self, job: JobRecord) -> str | None:
        """A finished job holds its outcome until its workflow has stored that, and its guard has read it."""
        if self._awaits_guard(job):
            return GUARDED
        if (
            (place := place_of(job)) is None
            or (origin := self._origin(place, job.job_id)) is None
            or not origin.is_open
        ):
            return None
        workflow = origin.workflow
        if workflow.state is JobState.DEAD and (job.state is JobState.DEAD or self._is_included(workflow)):
            return None  # a retry runs a dead child again in any case
        return UNCOLLECTED if is_uncollected(place, workflow.scope.key, self._steps.get) else None

    def refuse_import(self, job: JobSpec, job_id: UUID) -> str | None:
        """A workflow that was restored to an earlier state enqueues its later jobs itself. The id is the old one."""
        if (place := place_of(job)) is None or (origin := self._origin(place, job_id)) is None:
            return None
        # The step of a `start` or `defer` does not count its one job.
        is_known = origin.step and place.position < _integer(origin.step, "enqueued", 1)
        return None if is_known or origin.workflow.state is JobState.COMPLETED else ENQUEUED_AGAIN

    def _awaits_guard(self, job: JobRecord) -> bool:
        """A cancellation gets no `on_dead` job, so a purge may follow it at once."""
        if job.state is not JobState.DEAD or job.dead_reason == "cancelled":
            return False
        with suppress(*_UNREADABLE):
            guards = filter(is_guard, self._dependents_of(job) if job.has_dependents else ())
            if any(guard.state is not JobState.COMPLETED and not self._is_included(guard) for guard in guards):
                return True
            if job.crashes and self._postponed is not None:  # a worker that stores a final failure removes these rows
                return bool(self._postponed.scan(PostponedKey(job.scope, GUARD_KIND, job.job_id).job_prefix, limit=1))
        return False

    def _goes_on(self, job_id: UUID) -> bool:
        try:
            job = self._find(job_id)
        except _UNREADABLE:
            return False
        return job.state not in FINISHED_STATES and not self._is_included(job)

    def _stays_dead(self, workflow: JobRecord) -> bool:
        return workflow.state is JobState.DEAD and not self._is_included(workflow)

    def _origin(self, place: Place, job_id: UUID) -> _Origin | None:
        """Return None if the workflow is purged or cannot be read. Siblings share the reads."""
        place = place._replace(position=0)
        if place not in self._origins:
            if len(self._origins) == _CACHED_STEPS:
                self._origins.clear()
            try:
                self._origins[place] = self._read_origin(place, job_id)
            except _UNREADABLE:
                self._origins[place] = None
        return self._origins[place]

    def _read_origin(self, place: Place, job_id: UUID) -> _Origin:
        workflow = self._find(place.workflow_id)
        keys = RowKeys(workflow.scope.key, workflow.job_id)
        rewind = self._steps.get(keys.rewind)
        if not rewind or place.step < int.from_bytes(rewind[:4]):
            for key in keys.open_step, keys.step(place.step):  # in this order, a step that ends meanwhile is found
                step = step_fields(row := self._steps.get(key) or b"")
                # Once a `start` or `defer` has ended, it holds its job's id instead of the generation.
                has_job = step.get("generation") == place.generation or row.endswith(f'\n"{job_id}"'.encode())
                if has_job and step.get("number") == place.step:
                    is_open = key == keys.open_step and workflow.state is not JobState.COMPLETED
                    return _Origin(workflow, step, is_open, -1)
        first = step_fields(self._steps.get(keys.step(1)))
        return _Origin(workflow, {}, False, _integer(first, "ended_at", -1) if first.get("type") == "restart" else -1)


def _is_clean_up(job: JobRecord) -> bool:
    """Whether this is a deferred job, or the wake job that holds it back until the work has stopped."""
    return is_deferred(job) or (job.kind == WAKE_KIND and job.has_dependents)


def _may_have_rewound(workflow: JobRecord) -> bool:
    return workflow.events_dropped > 0 or any(event.transition == "retried" for event in workflow.events)


def _integer(fields: dict[str, Any], name: str, default: int) -> int:
    value = fields.get(name)
    return value if isinstance(value, int) else default
