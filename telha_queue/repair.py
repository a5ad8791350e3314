"""Repairs a tree of workflows: retrying a child also retries each ancestor that has died of it.

An ancestor is retried only once none of its children is dead, because a retried workflow retries all of those.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import partial
from itertools import chain
from typing import Any
from uuid import UUID

from telha_queue.errors import CorruptRecord, JobError, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.facade.batching import batches
from telha_queue.gathers import DIRECT_CHILDREN, GatherReader, StoredGather, counter_of
from telha_queue.job import JobRecord, JobRecords, JobSpec, JobState
from telha_queue.membership import PARENT_ENDED, Membership, cancelled_for
from telha_queue.model.workflow_rows import Place, RowKeys, place_of, step_fields
from telha_queue.scope import Scope

RETRIED = "retried"
OUTCOMES = {
    RETRIED: "retried too",
    "dead_children": "left dead until no child is dead",
    "cancelled": "left dead after a cancellation",
    "own_error": "left dead of an error other than the child's",
    "deferred": "left dead past a defer, which needs a retry from a step",
    "replaced": "left dead, having been replaced",
    "gone_on": "already past the child, whose new result will not be used",
}
"""What a retry means for a workflow above the retried job, with a phrase for people."""
_PAGE_ROWS = 100
_GROUP_MEMBER = re.compile(r"^Group member (\w+)", re.MULTILINE)
_GROUPS = "ExceptionGroup", "BaseExceptionGroup"

Retry = Callable[[JobRecords], JobRecords]
"""Retries the jobs that are unchanged in one write, and returns them."""


def describe_outcomes(workflows: Mapping[str, int]) -> list[str]:
    """Return a line for each outcome in `BulkReport.workflows`, such as "2 parent workflows retried too"."""
    return [
        f"{count} parent workflow{'' if count == 1 else 's'} {phrase}"
        for outcome, phrase in OUTCOMES.items()
        if (count := workflows.get(outcome))
    ]


def predict_outcomes(queue: Any, jobs: Iterable[JobRecord]) -> dict[str, int]:
    """Return what `BulkReport.workflows` would hold for a retry of these dead jobs, in a queue or a server session."""
    by_id = {job.job_id: job for job in jobs}
    repair = Repair(GatherReader.of_queue(queue), lambda workflow: workflow.job_id in by_id)
    repair.ancestors_of([*by_id.values()])
    return repair.counts


def predict_outcomes_by_id(queue: Any, scope: Scope, job_id: UUID) -> dict[str, int]:
    """Like `predict_outcomes`, for one job. The result is empty if the caller may not read it."""
    try:
        return predict_outcomes(queue, [queue.get(scope, job_id)])
    except (CorruptRecord, PermissionDenied):
        return {}


def may_be_child(job: JobRecord) -> bool:
    """Whether a retry of this job could concern a workflow. Makes no read."""
    return job.unique_key is not None or place_of(job) is not None


def is_child_failure(error: str) -> bool:
    """Whether a stored error is `ChildFailed`, alone or as the only type in a group, such as that of a `TaskGroup`."""
    name = error.partition(":")[0]
    return (set(_GROUP_MEMBER.findall(error)) - {*_GROUPS} if name in _GROUPS else {name}) == {"ChildFailed"}


class Repair:
    """Finds the ancestors to retry during one action. It writes only through the functions that it is given.

    `is_included` says whether the action retries a dead workflow in any case. That one is not reported as an ancestor.
    """

    def __init__(self, reader: GatherReader, is_included: Callable[[JobRecord], bool] = lambda _: False) -> None:
        self._reader, self._is_included = reader, is_included
        self._retried: set[UUID] = set()
        """The children that count as retried, although they may still be dead."""
        self.outcomes: dict[UUID, str] = {}
        """By the id of a workflow, one of `OUTCOMES`."""
        self._places: dict[UUID, tuple[Scope, Place]] = {}
        """By the id of a workflow, the place of a retried child."""
        self._large_gathers: dict[UUID, StoredGather] = {}

    @property
    def counts(self) -> dict[str, int]:
        """The number of workflows with each outcome."""
        return dict(Counter(self.outcomes.values()))

    def on_written(self, skipped: Iterable[UUID]) -> None:
        """Note that the retries have been written, except those of some ancestors that had changed meanwhile."""
        self._retried.clear()
        for job_id in skipped:
            del self.outcomes[job_id]

    def ascend(self, jobs: JobRecords, retry: Retry) -> None:
        """Retry the workflows that have died of these jobs, which have just been retried."""
        self._write(self.ancestors_of(jobs), retry)
        self.look_again(retry)

    def look_again(self, retry: Retry) -> None:
        """After the last write, retry the workflows whose other dead children a concurrent action has retried.

        Each action writes before it looks again, so the later of two sees the writes of both.
        """
        while blocked := [job_id for job_id, outcome in self.outcomes.items() if outcome == "dead_children"]:
            for job_id in blocked:
                del self.outcomes[job_id]
            if not (ancestors := self._ancestors_at([self._places[job_id] for job_id in blocked])):
                return
            self._write(ancestors, retry)

    def start_counters(self, enqueue_many: Callable[[Scope, list[JobSpec]], object]) -> None:
        """Have the large gathers of the workflows that stay dead counted again, since their counters have ended."""
        for job_id, gather in self._large_gathers.items():
            if self.outcomes.get(job_id, RETRIED) != RETRIED:
                with suppress(JobError):  # such as a full backlog; the retry itself has succeeded
                    enqueue_many(self._places[job_id][0], [counter_of(job_id, gather.generation, 0)])

    def _write(self, ancestors: JobRecords, retry: Retry) -> None:
        changed = {job.job_id for batch in batches(ancestors) for job in retry(batch)}
        self.on_written(job.job_id for job in ancestors if job.job_id not in changed)

    def ancestors_of(self, jobs: JobRecords) -> JobRecords:
        """Return the workflows to retry with these jobs, the topmost first.

        Any beginning of that list is safe to write alone, because a retried workflow retries its dead children.
        """
        children = [*filter(may_be_child, jobs)]
        self._retried.update(job.job_id for job in children)
        return self._ancestors_at(self._last_places(children))

    def _ancestors_at(self, places: list[tuple[Scope, Place]]) -> JobRecords:
        ancestors: JobRecords = []
        while places:
            parents = []
            for scope, place in places:
                with suppress(CorruptRecord, JobNotFound, PermissionDenied, UnsupportedByEngine):
                    workflow = self._reader.get(scope, place.workflow_id)
                    if workflow.job_id in self._retried or (outcome := self._outcome(workflow, place)) is None:
                        continue
                    self.outcomes[workflow.job_id] = outcome
                    self._places[workflow.job_id] = scope, place
                    if outcome == RETRIED:
                        self._retried.add(workflow.job_id)
                        parents.append(workflow)
            ancestors += parents
            places = self._last_places(parents)
        return ancestors[::-1]

    def _last_places(self, jobs: JobRecords) -> list[tuple[Scope, Place]]:
        """Return one place for each step that has any of these jobs: that with the highest position."""
        by_step: defaultdict[tuple[Scope, Place], list[Place]] = defaultdict(list)
        for job in jobs:
            for place in self._reader.places_of(job):
                by_step[job.scope, place._replace(position=0)].append(place)
        return [(scope, max(places)) for (scope, _), places in by_step.items()]

    def _outcome(self, workflow: JobRecord, place: Place) -> str | None:
        """Return None if there is nothing to report: the workflow still waits, or has only started the job."""
        gather = next(iter(self._reader.gathers(workflow, place.step)), None)
        if gather is None or gather.generation != place.generation:
            return None
        if gather.has_ended or workflow.state is JobState.COMPLETED:
            return "gone_on"
        if workflow.state is not JobState.DEAD or self._is_included(workflow):
            return None
        if gather.children > DIRECT_CHILDREN:
            self._large_gathers[workflow.job_id] = gather
        if workflow.dead_reason == "cancelled":
            return "cancelled"
        if not (gather.has_failed and is_child_failure(workflow.last_error or "")):
            return "own_error"
        if Membership(partial(self._reader.get, workflow.scope), self._reader.steps).refuse_retry(workflow):
            return "replaced"
        if self._has_passed_defer(workflow):
            return "deferred"
        return "dead_children" if self._has_dead_child(workflow, gather, place.position) else RETRIED

    def _has_passed_defer(self, workflow: JobRecord) -> bool:
        keys = RowKeys(workflow.scope.key, workflow.job_id)
        rows = self._reader.steps._rows(keys.steps, _PAGE_ROWS, keys.rewind)
        return any(step_fields(row).get("type") == "defer" for _, row in rows)

    def _has_dead_child(self, workflow: JobRecord, gather: StoredGather, position: int) -> bool:
        """Search from a retried child onward, since an action on many jobs has usually passed those before it."""
        position = min(position, gather.enqueued)
        ranges = range(position, gather.enqueued), range(position)
        children = (self._reader.children(workflow.scope, workflow.job_id, gather, each) for each in ranges)
        return any(
            child.state is JobState.DEAD
            and child.job_id not in self._retried
            and not cancelled_for(child, PARENT_ENDED)
            for child in chain.from_iterable(children)
            if child is not None
        )
