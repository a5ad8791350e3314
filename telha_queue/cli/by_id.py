"""Find and change jobs given by ID on the command line."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any
from uuid import UUID

import click

from telha_queue.cli import exits, tables
from telha_queue.cli.connection import is_remote, open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.errors import (
    InvalidArgument,
    InvalidTransition,
    JobError,
    JobNotFound,
    PermissionDenied,
)
from telha_queue.facade import framework_tasks
from telha_queue.job import JobRecord, JobState
from telha_queue.render import describe, lookup, scopes
from telha_queue.render.text import printable
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_BRIEF_JOBS = 32
"""The output for more jobs could fill a pipe and block while the queue is open."""


def find_job_or_task(queue: Queue, text: str) -> JobRecord:
    """Return the job whose ID is or starts with `text`, or else the latest job of the framework's task with this id."""
    try:
        jobs = lookup.candidates(queue, text)
    except (InvalidArgument, JobNotFound):
        jobs = _jobs_of_task(queue, text.strip())
        if not jobs:
            raise
    else:
        if len(jobs) > 1:
            exits.print_error(lookup.ambiguity(text, jobs))
            for job in jobs[: lookup.MAX_CANDIDATES]:
                age = describe.age_of(job, tables.now_us())
                click.echo(printable(f"  {job.job_id}  {describe.state_label(job):9}  {age:>4}  {job.kind}"), err=True)
            raise click.exceptions.Exit(exits.USAGE)
    if len(jobs) > 1:
        listing = command_hint("jobs", "list", "--header", f"{framework_tasks.ID_HEADER}={text.strip()}")
        click.echo(f"using the latest of this task's {len(jobs)} jobs; to list them: {listing}", err=True)
    return jobs[0]


def _jobs_of_task(queue: Queue, task_id: str) -> list[JobRecord]:
    try:
        return lookup.find_task(queue, None, task_id)[0].jobs
    except InvalidArgument:  # not a possible header
        return []


def change_each(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    job_ids: tuple[UUID, ...],
    change: Callable[[Queue, Scope, UUID], JobRecord],
    outcome: Callable[[JobRecord], str] = describe.state_of,
    json_fields: Callable[[JobRecord], dict[str, Any]] = lambda _: {},
) -> None:
    """Apply `change` to each job, in any scope, and print the outcome. Continues after a rejection, then exits 1."""
    any_rejected = False
    with open_queue(path, is_brief=len(job_ids) <= _BRIEF_JOBS) as queue:
        names = scopes.ScopeNames.of(queue)
        for job_id in job_ids:
            try:
                job = change(queue, *_locate(queue, job_id))
            except JobError as error:
                if exits.code_of(error) != exits.REJECTED:
                    raise
                exits.print_error(f"{error}{_retry_hint(queue, error)}")
                any_rejected = True
            else:
                if as_json:
                    click.echo(json.dumps(describe.as_json(job, names[job.scope]) | json_fields(job)))
                else:
                    click.echo(f"{job.job_id} {outcome(job)}")
    if any_rejected:
        ctx.exit(exits.REJECTED)


def _retry_hint(queue: Queue, error: JobError) -> str:
    """If a retry was rejected because the job is pending and delayed, suggest the command that makes it due now."""
    if isinstance(error, InvalidTransition) and error.verb == "retry" and error.state == JobState.PENDING:
        with suppress(PermissionDenied):
            job = queue.find(error.job_id)
            if job.not_before is not None and job.not_before > queue.now_us():
                return f"; to run it now: {command_hint('jobs', 'reschedule', job.job_id, '--delay-secs', 0)}"
    return ""


def _locate(queue: Queue, given_id: UUID) -> tuple[Scope, UUID]:
    """Return the scope and id of a job, which may be given by the id of its task."""
    try:
        return _scope_of(queue, given_id), given_id
    except JobNotFound:
        if given_id.version == 4:  # as frameworks generate; the ids of purged jobs are not worth a search
            with suppress(PermissionDenied):
                job = find_job_or_task(queue, str(given_id))
                return job.scope, job.job_id
        raise


def _scope_of(queue: Queue, job_id: UUID) -> Scope:
    if not is_remote(queue):
        return queue.find(job_id).scope
    from telha_queue.client.engine import scope_of_job  # unlike find(), works without read permission

    return scope_of_job(queue, job_id)
