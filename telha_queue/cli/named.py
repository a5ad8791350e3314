"""What is done to jobs that were named by their ids, one after the other, and how each then is."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING
from uuid import UUID

import click

from telha_queue.cli import exits
from telha_queue.cli.app import open_queue, server_of
from telha_queue.cli.onward import on_this_queue
from telha_queue.errors import InvalidTransition, JobError, PermissionDenied
from telha_queue.job import JobRecord, JobState
from telha_queue.render import describe, scopes
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue


def change_each(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    job_ids: tuple[UUID, ...],
    change: Callable[[Queue, Scope, UUID], JobRecord],
    told: Callable[[JobRecord], str] = describe.state_of,
) -> None:
    """Do the same to jobs that were named, of whatever scope, and say how each then is."""
    refused = False
    is_served = server_of(path) is not None
    with open_queue(path) as queue:
        known = scopes.Known.of(queue)
        for job_id in job_ids:
            try:
                job = change(queue, _scope_of(queue, job_id, is_served), job_id)
            except JobError as error:
                if exits.code_of(error) != exits.REFUSED:
                    raise
                exits.complain(f"{error}{_way_on(queue, error)}")
                refused = True
            else:
                click.echo(json.dumps(describe.as_json(job, known[job.scope])) if as_json else f"{job_id} {told(job)}")
    if refused:
        ctx.exit(exits.REFUSED)


def _way_on(queue: Queue, error: JobError) -> str:
    """For a job that cannot be retried because it waits out a delay: how it is run now."""
    if isinstance(error, InvalidTransition) and error.verb == "retry" and error.state == JobState.PENDING:
        with suppress(PermissionDenied):
            job = queue.find(error.job_id)
            if job.not_before is not None and job.not_before > queue.now_us():
                return f"; to run it now: {on_this_queue('jobs', 'reschedule', job.job_id, '--delay-secs', 0)}"
    return ""


def _scope_of(queue: Queue, job_id: UUID, is_served: bool) -> Scope:
    if not is_served:
        return queue.find(job_id).scope
    from telha_queue.client.scopes import scope_of_job  # a token that may change the job need not allow to look at it

    return scope_of_job(queue, job_id)
