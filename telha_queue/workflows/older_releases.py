"""What workflows do only to share a queue with older releases. `Step.excludes_0_2` keeps 0.2.0 from passing a step."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING
from uuid import UUID

from telha_queue.errors import IdempotencyConflict, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.job import JobRecord, JobSpec
from telha_queue.scope import Scope
from telha_queue.workflows.signal_keys import recipient
from telha_queue.workflows.steps import Step

if TYPE_CHECKING:
    from telha_queue.render.source import Source


def used_built_in_sets(following: Step) -> bool:
    """Whether any sets before a stored step had their built-in order, because release 0.2.0 stored it."""
    return not following.excludes_0_2


def first_to_discard(requested: int, *, has_restarted: bool) -> int:
    """Keep a restart, which is step 1 and holds the arguments. Release 0.2.0 accepts a retry from it."""
    return max(requested, 2) if has_restarted else requested


def sent_by_0_2(queue: Source, scope: Scope, job_id: UUID, spec: JobSpec) -> JobRecord | None:
    """Return the same signal if it has the sender's own key, as in release 0.2.0.

    A sender may lack the permission to read, so this attempts an enqueue that can only return a duplicate.
    """
    try:
        return queue.enqueue(scope, **spec._replace(depends_on=[UUID(int=0)])._asdict())
    except IdempotencyConflict as conflict:
        with suppress(PermissionDenied, UnsupportedByEngine, JobNotFound):
            if recipient(queue.get(scope, conflict.job_id)) == job_id:
                raise
    except JobNotFound:
        pass
    return None
