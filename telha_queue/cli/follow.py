"""`telha jobs result`, `wait` and `watch`: follow one job to its outcome."""

from __future__ import annotations

import base64
import json
import sys
import time
from contextlib import suppress
from typing import IO, TYPE_CHECKING
from uuid import UUID

import click

from telha_queue.cli import arguments, exits
from telha_queue.cli.connection import open_queue, resolve_server, served_queue
from telha_queue.cli.options import queue_options
from telha_queue.config import MAX_SECS
from telha_queue.errors import NotEnded, StoreLocked
from telha_queue.job import JobState
from telha_queue.render import describe, scopes
from telha_queue.render.text import printable

if TYPE_CHECKING:
    from telha_queue.job import JobRecord
    from telha_queue.queue import Queue

_LOCK_RETRY_SECS = 0.2
_POLL_SECS = 1.0


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--output", type=click.File("wb", lazy=True), metavar="FILE", help="Write to FILE instead of stdout.")
def result(path: str | None, as_json: bool, job_id: UUID, output: IO[bytes] | None) -> None:
    """Write a completed job's result as raw bytes."""
    if as_json and output is not None:
        raise exits.CommandError("pass --json or --output, not both")
    with open_queue(path) as queue:
        job = queue.find(job_id)
        data = job.result  # may be loaded lazily, which needs the open queue
    if data is None:
        raise exits.CommandError(f"job {job_id} has no result; it is {describe.state_of(job)}", exits.REJECTED)
    if as_json:
        fields = {"job_id": str(job_id), "result_bytes": len(data), "result_base64": base64.b64encode(data).decode()}
        click.echo(json.dumps(fields))
    else:
        (output or sys.stdout.buffer).write(data)


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--timeout-secs", type=arguments.secs, metavar="SECS", help="Maximum time to wait; unlimited by default.")
def wait(path: str | None, as_json: bool, job_id: UUID, timeout_secs: float | None) -> None:
    """Wait for a job to finish.

    Exits with 0 if the job is completed, 8 if it is dead and 9 otherwise. Without a server, only the process that has
    the queue open can finish the job, so this waits for that process to close it, and exits with 3 on timeout.
    """
    wait_secs = _validate_timeout(timeout_secs)
    with _open_when_unlocked(path, timeout_secs) as queue:
        job = queue.find(job_id)
        if resolve_server(path) is not None:
            with suppress(NotEnded):
                job = queue.wait(job.scope, job_id, wait_secs)
        names = scopes.ScopeNames.of(queue)
    click.echo(json.dumps(describe.as_json(job, names[job.scope])) if as_json else _summary(job))
    raise _exit_for(job)


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option(
    "--timeout-secs", type=arguments.secs, metavar="SECS", help="Maximum time to watch; unlimited by default."
)
def watch(path: str | None, as_json: bool, job_id: UUID, timeout_secs: float | None) -> None:
    """Print a job's events as they happen, until it finishes.

    Requires a server. Exits with 0 if the job is completed, 8 if it is dead and 9 on timeout.
    """
    deadline = time.monotonic() + _validate_timeout(timeout_secs)
    with served_queue(path) as queue:
        job, seen_count = queue.find(job_id), 0
        while True:
            seen_count = _print_new_events(job, seen_count, as_json)
            remaining_secs = deadline - time.monotonic()
            if job.state in (JobState.COMPLETED, JobState.DEAD) or remaining_secs <= 0:
                raise _exit_for(job)
            try:
                job = queue.wait(job.scope, job_id, min(remaining_secs, _POLL_SECS))
            except NotEnded:
                job = queue.find(job_id)


def _print_new_events(job: JobRecord, seen_count: int, as_json: bool) -> int:
    """Print the events after the first `seen_count`, and return the job's total event count."""
    total = len(job.events) + job.events_dropped
    new = min(total - seen_count, len(job.events))  # consecutive heartbeats merge into one event, printed once
    if new and as_json:
        for event in job.events[-new:]:
            click.echo(json.dumps(event._asdict()))
    elif new:
        for step in describe.trail(job)[-new:]:
            line = f"{step.at}  {step.since:>11}  {step.name:<10}  {describe.headline(step.detail)}"
            click.echo(printable(line.rstrip()))
    return total


def _exit_for(job: JobRecord) -> click.exceptions.Exit:
    codes = {JobState.COMPLETED: 0, JobState.DEAD: exits.DEAD}
    return click.exceptions.Exit(codes.get(job.state, exits.UNFINISHED))


def _validate_timeout(timeout_secs: float | None) -> float:
    if timeout_secs is None:
        return MAX_SECS
    if not timeout_secs >= 0:
        raise exits.CommandError(f"--timeout-secs must be 0 or more, got {timeout_secs}")
    return timeout_secs


def _open_when_unlocked(path: str | None, timeout_secs: float | None) -> Queue:
    deadline = None if timeout_secs is None else time.monotonic() + timeout_secs
    while True:
        try:
            return open_queue(path)
        except StoreLocked:
            if deadline is not None and time.monotonic() >= deadline:
                raise
        time.sleep(_LOCK_RETRY_SECS)


def _summary(job: JobRecord) -> str:
    error = describe.error_line(job)
    return f"{job.job_id} {describe.state_of(job)}" + (f": {error}" if error else "")
