"""The worker process of `telha dev`, and the lines that it prints."""

from __future__ import annotations

import logging
import os
import signal
import threading
import time
from contextlib import ExitStack, suppress
from multiprocessing.connection import Connection
from typing import TYPE_CHECKING

import click

from telha_queue._internal.platform import IS_WINDOWS
from telha_queue.cli.app_setting import Target
from telha_queue.cli.exits import before_exit
from telha_queue.errors import InvalidTransition, JobError, JobNotFound, UniqueConflict
from telha_queue.job import JobRecord, JobState, was_replaced
from telha_queue.render import describe
from telha_queue.render.control_jobs import INTERNAL_KINDS
from telha_queue.render.text import clipped, duration, plural, printable
from telha_queue.render.workers import leased_at
from telha_queue.search import JobFilter

if TYPE_CHECKING:
    from telha_queue.cli.logs import CommandHandler
    from telha_queue.queue import Queue

_GRACE_SECS = 2
_LEASE_TTL_SECS = 30
_RESULT_CHARS = 60


def say(text: str, color: str | None = None) -> None:
    """Print the time and a message in one write."""
    styled = click.style(text, fg=color) if color and not os.environ.get("NO_COLOR") else text
    click.echo(f"{time.strftime('%X')} {styled}", err=True)


def configure_output() -> CommandHandler:
    """Log in the format of `say`, except what the line of each attempt would repeat."""
    from telha_queue.cli.logs import CommandHandler

    handler = CommandHandler(logging.Formatter("%(asctime)s %(message)s", "%X"))
    handler.addFilter(lambda record: record.module != "failure_log")
    handler.stand_by()
    logging.getLogger("telha_queue.worker").setLevel(logging.WARNING)
    logging.getLogger("telha_queue.cli").setLevel(logging.INFO)
    return handler


def run_worker(target: Target, path: str | None, create: bool, link: Connection, run_id: str) -> int:
    """Run the app until `link` closes, and return the exit code. All workers of one `telha dev` share `run_id`."""
    from telha_queue.cli.worker_app import app_location, open_app_queue
    from telha_queue.worker.monitoring.status import StatusLine

    log_handler = configure_output()
    StatusLine.is_enabled = False
    is_open = threading.Event()
    threading.Thread(target=_follow, args=(link, is_open), name="telha-dev", daemon=True).start()
    app, tasks = target.load_app()
    location, create = app_location(app, path, create)
    link.send((location, create))
    is_open.wait()
    logging.getLogger("telha_queue.cli").setLevel(logging.WARNING)  # the parent has named the queue
    with ExitStack() as stack:
        queue = open_app_queue(stack, app, location, create)
        worker = app.worker(
            tasks=tasks, worker_id=f"{run_id}-{os.getpid()}", grace_secs=_GRACE_SECS, lease_ttl_secs=_LEASE_TTL_SECS
        )
        worker._outcome_reporter.on_outcome = print_outcome
        kinds = ", ".join(kind for kind in worker.counters.kinds if kind not in INTERNAL_KINDS)
        say(f"ready to run {clipped(kinds, 200)}")
        try:
            if count := retry_failed(queue, JobFilter(worker._worker_settings.scope, worker=run_id)):
                say(f"retrying {plural(count, 'failed job')}")
        except JobError as error:
            say(f"cannot retry failed jobs: {error}", "yellow")
        worker._worker_run_loop.on_open = log_handler.attach
        code = worker.run()
        before_exit(worker._prepare_exit(code).enforce)
    return code


def _follow(link: Connection, is_open: threading.Event) -> None:
    """Wait for the parent's answer, then stop this process when the parent closes the link or dies."""
    with suppress(EOFError, OSError):
        link.recv()
        is_open.set()
        link.recv()
    if IS_WINDOWS:  # `os.kill` would bypass the handler
        signal.raise_signal(signal.SIGTERM)
    else:
        os.kill(os.getpid(), signal.SIGTERM)


def retry_failed(queue: Queue, which: JobFilter) -> int:
    """Make the matching jobs due now if a failure is their latest event, unless they are replaced, and count them."""
    pages = [queue.search(which._replace(state=state), limit=1000) for state in (JobState.PENDING, JobState.DEAD)]
    count = 0
    for job in (job for page in pages for job in page.jobs if _has_just_failed(job) and not was_replaced(job)):
        with suppress(InvalidTransition, JobNotFound, UniqueConflict):
            if job.state is JobState.DEAD:
                queue.retry(job.scope, job.job_id, actor="telha dev")
            else:
                queue.reschedule(job.scope, job.job_id, delay_secs=0)
            count += 1
    return count


def _has_just_failed(job: JobRecord) -> bool:
    return job.events[-1].transition in ("failed", "dead")


def print_outcome(job: JobRecord, stack: str) -> None:
    """Print one line for an attempt, followed by its traceback if it failed."""
    ended_us = job.events[-1].at
    name, took = f"{printable(job.kind)} {job.job_id}", duration(ended_us - leased_at(job))
    note = describe.status_note(job, ended_us) or "due now"
    if _has_just_failed(job):
        error = "\n".join(map(printable, (job.last_error or "").splitlines() + stack.splitlines()))
        state = "dead," if job.state is JobState.DEAD else "retry"
        say(f"{name} failed in {took} (attempt {job.attempts}; {state} {note}): {error}", "red")
    elif job.kind in INTERNAL_KINDS:
        return
    elif job.state is JobState.COMPLETED:
        result = describe.as_text(job.result or b"", _RESULT_CHARS)
        shown = f": {printable(clipped(result, _RESULT_CHARS))}" if result and result != "null" else ""
        say(f"{name} completed in {took}{shown}", "green")
    else:
        say(f"{name} returned to the queue after {took}", "yellow")
