"""`telha jobs result`, `wait` and `watch`: what a job left, how it ended, and what it does until then."""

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
from telha_queue.cli.app import open_queue, queue_options, served_queue, server_of
from telha_queue.config import MAX_SECS
from telha_queue.errors import NotEnded, StoreLocked
from telha_queue.job import JobState
from telha_queue.render import describe, scopes
from telha_queue.render.text import printable

if TYPE_CHECKING:
    from telha_queue.job import JobRecord
    from telha_queue.queue import Queue

_TRY_SECS = 0.2
_LOOK_SECS = 1.0


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--output", type=click.File("wb", lazy=True), metavar="FILE", help="Write to a file; else to stdout.")
def result(path: str | None, as_json: bool, job_id: UUID, output: IO[bytes] | None) -> None:
    """Write the bytes that the job of that ID was completed with, and nothing else."""
    if as_json and output is not None:
        raise exits.OneLine("give --json or --output, not both")
    with open_queue(path) as queue:
        job = queue.find(job_id)
        left = job.result  # may stand in a row of its own, so it is read while the queue is open
    if left is None:
        raise exits.OneLine(f"job {job_id}: has no result, it is {describe.state_of(job)}", exits.REFUSED)
    if as_json:
        told = {"job_id": str(job_id), "result_bytes": len(left), "result_base64": base64.b64encode(left).decode()}
        click.echo(json.dumps(told))
    else:
        (output or sys.stdout.buffer).write(left)


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--timeout-secs", type=float, metavar="S", help="Wait for so long at most; else as long as it takes.")
def wait(path: str | None, as_json: bool, job_id: UUID, timeout_secs: float | None) -> None:
    """Wait for the job of that ID, and tell by the exit code how it ended: 0 completed, 8 dead, 9 neither.

    On a server it waits for the job. Else for the process that has the queue open: only that can end it.
    3 if the time is over and the queue still locked.
    """
    wait_secs = _checked(timeout_secs)
    with _opened_within(path, timeout_secs) as queue:
        job = queue.find(job_id)
        if server_of(path) is not None:
            with suppress(NotEnded):
                job = queue.wait(job.scope, job_id, wait_secs)
        known = scopes.Known.of(queue)
    click.echo(json.dumps(describe.as_json(job, known[job.scope])) if as_json else _line(job))
    raise _exit_by(job)


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--timeout-secs", type=float, metavar="S", help="Watch for so long at most; else until it has ended.")
def watch(path: str | None, as_json: bool, job_id: UUID, timeout_secs: float | None) -> None:
    """Follow the job of that ID in a queue that a server has open: each step of its trail, as it is made.

    Ends with the job, and tells by the exit code how: 0 completed, 8 dead; 9 if the time is over.
    """
    end_at = time.monotonic() + _checked(timeout_secs)
    with served_queue(path) as queue:
        job, told = queue.find(job_id), 0
        while True:
            told = _tell_steps(job, told, as_json)
            left_secs = end_at - time.monotonic()
            if job.state in (JobState.COMPLETED, JobState.DEAD) or left_secs <= 0:
                raise _exit_by(job)
            try:
                job = queue.wait(job.scope, job_id, min(left_secs, _LOOK_SECS))
            except NotEnded:
                job = queue.find(job_id)


def _tell_steps(job: JobRecord, told: int, as_json: bool) -> int:
    """Print the steps behind those that were told; returns how many there are now."""
    made = len(job.events) + job.events_dropped
    new = min(made - told, len(job.events))  # heartbeats in a row are one step, told when it begins
    if new and as_json:
        for event in job.events[-new:]:
            click.echo(json.dumps(event._asdict()))
    elif new:
        for step in describe.trail(job)[-new:]:
            line = f"{step.at}  {step.since:>11}  {step.name:<10}  {describe.headline(step.detail)}"
            click.echo(printable(line.rstrip()))
    return made


def _exit_by(job: JobRecord) -> click.exceptions.Exit:
    """The exit code that tells how a job ended, or that it has not."""
    codes = {JobState.COMPLETED: 0, JobState.DEAD: exits.DEAD}
    return click.exceptions.Exit(codes.get(job.state, exits.NOT_ENDED))


def _checked(timeout_secs: float | None) -> float:
    if timeout_secs is None:
        return MAX_SECS
    if not timeout_secs >= 0:
        raise exits.OneLine(f"--timeout-secs is 0 or more, not {timeout_secs}")
    return timeout_secs


def _opened_within(path: str | None, timeout_secs: float | None) -> Queue:
    give_up_at = None if timeout_secs is None else time.monotonic() + timeout_secs
    while True:
        try:
            return open_queue(path)
        except StoreLocked:
            if give_up_at is not None and time.monotonic() >= give_up_at:
                raise
        time.sleep(_TRY_SECS)


def _line(job: JobRecord) -> str:
    said = describe.error_line(job)
    return f"{job.job_id} {describe.state_of(job)}" + (f": {said}" if said else "")
