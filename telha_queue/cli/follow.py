"""`telha jobs result`, `wait` and `watch`: follow one job to its outcome."""

from __future__ import annotations

import base64
import json
import time
from contextlib import ExitStack
from typing import TYPE_CHECKING

import click

from telha_queue.causes import headline
from telha_queue.cli import arguments, exits
from telha_queue.cli.by_id import find_job_or_task
from telha_queue.cli.connection import database_url, is_remote, open_queue
from telha_queue.cli.options import queue_options
from telha_queue.config import MAX_SECS
from telha_queue.errors import NotEnded, StoreLocked
from telha_queue.facade import framework_tasks
from telha_queue.job import FINISHED_STATES, JobState
from telha_queue.render import describe, scopes
from telha_queue.render.text import printable

if TYPE_CHECKING:
    from telha_queue.job import JobRecord
    from telha_queue.queue import Queue

_LOCK_RETRY_SECS = 0.2
_POLL_SECS = 1.0
_UNUSED_POLLS = 5
"""How often an unlimited wait finds the queue unused before it ends. Allows for the restart of a worker or server."""


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option(
    "--output",
    type=click.Path(allow_dash=True),
    metavar="FILE",
    help="Write to FILE instead of stdout; a new file gets mode 0600.",
)
@click.option("--step", metavar="STEP", help="Write the value of the workflow's step with this number or name.")
def result(path: str | None, as_json: bool, id_text: str, output: str | None, step: str | None) -> None:
    """Write a completed job's result as raw bytes."""
    if as_json and output is not None:
        raise exits.CommandError("pass --json or --output, not both")
    with open_queue(path) as queue:
        job = find_job_or_task(queue, id_text)
        job_id = job.job_id
        if step is None:
            data = job.result  # may be loaded lazily, which needs the open queue
            if task := framework_tasks.task_of(job):
                advice = f"the task's result is {task.result_advice}"
                if data is None:
                    message = f"job {job_id} is {describe.state_of(job)} and has no result; {advice}"
                    raise exits.CommandError(message, exits.REJECTED)
                click.echo(printable(f"this is only a summary; {advice}"), err=True)
        else:
            from telha_queue.workflows.status import read_value

            if not (data := read_value(queue, job, _step_number(queue, job, arguments.step(step)))):
                raise exits.CommandError(f"step {step} of job {job_id} has no value", exits.REJECTED)
    if data is None:
        raise exits.CommandError(f"job {job_id} has no result; it is {describe.state_of(job)}", exits.REJECTED)
    if as_json:
        fields = {"job_id": str(job_id), "result_bytes": len(data), "result_base64": base64.b64encode(data).decode()}
        click.echo(json.dumps(fields))
    else:
        try:
            with arguments.open_output("-" if output is None else output) as stream:
                stream.write(data)
        except OSError as error:
            if error.filename is None:  # a failed write
                raise
            raise click.FileError(error.filename, error.strerror) from None


def _step_number(queue: Queue, job: JobRecord, step: int | str) -> int:
    from telha_queue.workflows import read_steps

    if isinstance(step, int):
        return step
    numbers = [each.number for each in read_steps(queue, job.scope, job.job_id) if each.name == step]
    if len(numbers) != 1:
        raise exits.CommandError(
            f"job {job.job_id} has {len(numbers) or 'no'} steps named {step!r}; give a number from telha jobs show",
            exits.REJECTED,
        )
    return numbers[0]


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option("--timeout-secs", type=arguments.secs, metavar="SECS", help="Maximum time to wait; unlimited by default.")
def wait(path: str | None, as_json: bool, id_text: str, timeout_secs: float | None) -> None:
    """Wait for a job to finish.

    Exits with 0 if the job is completed, 8 if it is dead and 9 otherwise. Without --timeout-secs, it waits only while
    another process has the queue open. Exits with 3 if a process has it open exclusively until the timeout.
    """
    deadline = time.monotonic() + _validate_timeout(timeout_secs)
    with ExitStack() as stack:
        queue = _open_when_unlocked(stack, path, deadline, is_brief=True)
        job = find_job_or_task(queue, id_text)
        if job.state not in FINISHED_STATES and (timeout_secs or _is_in_use(queue, path)):
            stack.close()
            queue, unused_polls = _open_when_unlocked(stack, path, deadline, is_brief=False), 0
            while job.state not in FINISHED_STATES and time.monotonic() < deadline and unused_polls < _UNUSED_POLLS:
                job = _poll(queue, job, deadline)
                unused_polls = 0 if timeout_secs or _is_in_use(queue, path) else unused_polls + 1
        names = scopes.ScopeNames.of(queue)
    click.echo(json.dumps(describe.as_json(job, names[job.scope])) if as_json else _summary(job))
    raise _exit_for(job)


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option(
    "--timeout-secs", type=arguments.secs, metavar="SECS", help="Maximum time to watch; unlimited by default."
)
def watch(path: str | None, as_json: bool, id_text: str, timeout_secs: float | None) -> None:
    """Print a job's events as they happen, until it finishes.

    Exits with 0 if the job is completed, 8 if it is dead and 9 on timeout.
    """
    deadline = time.monotonic() + _validate_timeout(timeout_secs)
    with open_queue(path, is_brief=False) as queue:
        job, seen_count = find_job_or_task(queue, id_text), 0
        while True:
            seen_count = _print_new_events(job, seen_count, as_json)
            if job.state in FINISHED_STATES or time.monotonic() >= deadline:
                raise _exit_for(job)
            job = _poll(queue, job, deadline)


def _poll(queue: Queue, job: JobRecord, deadline: float) -> JobRecord:
    """Return the job's current record once it finishes, the deadline passes or `_POLL_SECS` elapse."""
    try:
        return queue.wait(job.scope, job.job_id, min(max(deadline - time.monotonic(), 0), _POLL_SECS))
    except NotEnded:
        return queue.find(job.job_id)


def _is_in_use(queue: Queue, path: str | None) -> bool:
    """Return whether a server, a worker or a program has the queue open, and so could finish a job."""
    if is_remote(queue) or database_url() or path is None:
        return True
    from telha_queue.shared import launch

    if launch.is_in_use(path):
        return True
    owner = launch.describe(path)
    return owner is not None and owner.role == "server"


def _print_new_events(job: JobRecord, seen_count: int, as_json: bool) -> int:
    """Print the events after the first `seen_count`, and return the job's total event count."""
    total = len(job.events) + job.events_dropped
    new = min(total - seen_count, len(job.events))  # consecutive heartbeats merge into one event, printed once
    if new and as_json:
        for event in job.events[-new:]:
            click.echo(json.dumps(event._asdict()))
    elif new:
        for step in describe.trail(job)[-new:]:
            line = f"{step.at}  {step.since:>11}  {step.name:<10}  {headline(step.detail)}"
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


def _open_when_unlocked(stack: ExitStack, path: str | None, deadline: float, *, is_brief: bool) -> Queue:
    while True:
        try:
            return stack.enter_context(open_queue(path, is_brief=is_brief))
        except StoreLocked:
            if time.monotonic() >= deadline:
                raise
        time.sleep(_LOCK_RETRY_SECS)


def _summary(job: JobRecord) -> str:
    error = describe.error_line(job)
    return f"{job.job_id} {describe.state_of(job)}" + (f": {error}" if error else "")
