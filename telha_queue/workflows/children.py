"""The children of a gather. Each has an idempotency key that names its place, so no list of their ids is stored."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Generic, TypeVar
from uuid import UUID

from telha_queue._internal.skip_locked import LOCKED_RETRY_SECS, skipping_locked
from telha_queue.errors import InvalidTransition, JobFailed, JobNotFound
from telha_queue.facade.batching import batches
from telha_queue.facade.repeated_keys import ComparableSpec
from telha_queue.gathers import GatherReader
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec
from telha_queue.membership import PARENT_ENDED
from telha_queue.model.workflow_rows import Place, place_of
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.retry_classification import Permanent
from telha_queue.workflows.steps import Step

if TYPE_CHECKING:
    from telha_queue.render.source import Source

R = TypeVar("R")
R_co = TypeVar("R_co", covariant=True)


class ChildFailed(JobFailed, Permanent):
    """A child is dead. If uncaught, this ends the workflow, whose retry also retries the child.

    `dead_reason` is "deadline" if the child did not complete within `timeout_secs`, and "purged" if it was purged
    before the workflow had its outcome. If it was purged or never enqueued, `job_id` is the nil UUID.
    """


class TaskSpec(ComparableSpec, Generic[R_co]):
    """A `JobSpec` that also knows how to decode the job's result. An `App` task's `spec` returns one."""

    decode_result: Callable[[bytes], R_co]
    scope: Scope | None
    """The scope that the task's options name, if any."""
    has_priority = False
    """Whether the task or its options set the priority, so that a child keeps even the default value."""

    @staticmethod
    def of(spec: JobSpec, decode_result: Callable[[bytes], R], scope: Scope | None = None) -> TaskSpec[R]:
        """Add a decoder to a spec."""
        typed: Any = TaskSpec._make(spec)
        typed.decode_result, typed.scope = decode_result, scope
        result: TaskSpec[R] = typed
        return result


def scope_of(spec: JobSpec, default: Scope) -> Scope:
    """Return the scope that a task's options name, if any."""
    return spec.scope if isinstance(spec, TaskSpec) and spec.scope is not None else default


def new_generation() -> int:
    """Return a value for `Step.generation`."""
    return 1 + secrets.randbits(52)


def child_key(parent: UUID, step: Step, position: int) -> str:
    """Return the idempotency key of a child."""
    return Place(parent, step.number, step.generation, position).key


def child_of(queue: Source, parent: JobRecord, step: Step, position: int) -> JobRecord | None:
    """Return a gather's child by its position, from 0, or None if it has been purged or is not yet enqueued."""
    return next(children_at(queue, parent.scope, parent.job_id, step, [position]))


def children_at(
    queue: Source, scope: Scope, parent: UUID, step: Step, positions: Sequence[int]
) -> Iterator[JobRecord | None]:
    """Yield what `child_of` returns for each of some ascending positions, reading a page at a time."""
    return GatherReader.of_queue(queue).children(scope, parent, step, positions)


def own_children_at(
    queue: Source, scope: Scope, parent: UUID, step: Step, positions: Sequence[int]
) -> Iterator[JobRecord | None]:
    """Like `children_at`, without the jobs that the gather only shares."""
    return children_at(queue, scope, parent, step._replace(shares=False), positions)


def parent_id(job: JobRecord) -> UUID | None:
    """Return the id of the workflow that a job is a child of, or None."""
    place = place_of(job)
    return None if place is None else place.workflow_id


def cancel_children(queue: Queue, scope: Scope, parent: UUID, step: Step, reason: str = PARENT_ENDED) -> None:
    """Cancel a gather's unfinished children, except shared ones, and end its timer."""

    def cancel(positions: Sequence[int]) -> bool:
        """Returns False if a child was skipped, because it is locked or has changed state since it was read."""
        children = own_children_at(queue, scope, parent, step, positions)
        unfinished = [child for child in children if child is not None and child.state not in FINISHED_STATES]
        if not unfinished:
            return True
        return len(skipping_locked(queue.operate_many, "cancel", unfinished, reason=reason)) == len(unfinished)

    remaining = [*batches(range(step.enqueued))]
    while remaining := [positions for positions in remaining if not cancel(positions)]:
        time.sleep(LOCKED_RETRY_SECS)
    end_timer(queue, scope, parent, step)


def timer_key(parent: UUID, step: Step) -> str:
    """Return the idempotency key of a *timer*, the wake job that is due at a gather's deadline."""
    return f"deadline {step.until} of {parent} lease {step.generation}"


def end_timer(queue: Queue, scope: Scope, parent: UUID, step: Step) -> None:
    """Run a gather's timer now, because a cancelled one would stay as a dead job."""
    if step.until and step.generation and (timer := queue.get_by_idempotency_key(scope, timer_key(parent, step))):
        with suppress(InvalidTransition, JobNotFound):
            queue.reschedule(scope, timer.job_id, delay_secs=0)
