"""Show progress as a bar on a terminal, or as periodic lines when output is redirected."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event

from telha_queue import JobState, Queue

REDRAW_SECS = 0.1
LINE_SECS = 5.0
BAR_WIDTH = 28

Show = Callable[[int, str], None]
"""A callback that displays the number of completed jobs and a status message."""


class Progress:
    """Polls the queue's job counts and displays them."""

    def __init__(self, queue: Queue, jobs: int, worker_exited: Event) -> None:
        self._queue = queue
        self._jobs = jobs
        self._worker_exited = worker_exited
        self._started_at = time.monotonic()

    def watch(self) -> float:
        """Show progress until no job is pending or leased, or a worker exits. Return seconds since construction."""
        with _display(self._jobs) as show:
            while True:
                counts = self._queue.counts()
                secs = time.monotonic() - self._started_at
                done = counts[JobState.COMPLETED]
                dead = f", {counts[JobState.DEAD]:,} dead (will be retried)" if counts[JobState.DEAD] else ""
                show(done, f"{secs:.0f} s, {counts[JobState.LEASED]:,} leased{dead}")
                is_idle = counts[JobState.PENDING] == counts[JobState.LEASED] == 0
                if is_idle or self._worker_exited.wait(REDRAW_SECS):
                    return secs


@contextmanager
def _display(jobs: int) -> Iterator[Show]:
    if not sys.stdout.isatty():
        yield _log_lines(jobs)
        return
    try:
        from rich.progress import BarColumn, MofNCompleteColumn, TextColumn
        from rich.progress import Progress as RichProgress
    except ImportError:
        yield _plain_bar(jobs)
        print("\r\x1b[K", end="", flush=True)
        return
    columns = BarColumn(BAR_WIDTH), MofNCompleteColumn(), TextColumn("{task.fields[text]}")
    with RichProgress(*columns, transient=True) as bar:
        task = bar.add_task("", total=jobs, text="")
        yield lambda done, text: bar.update(task, completed=done, text=text)


def _plain_bar(jobs: int) -> Show:
    """Return a callback that redraws a single terminal line."""

    def show(done: int, text: str) -> None:
        bar = "#" * (BAR_WIDTH * done // jobs)
        print(f"\r\x1b[K{bar:.<{BAR_WIDTH}} {done:,}/{jobs:,} {text}", end="", flush=True)

    return show


def _log_lines(jobs: int) -> Show:
    """Return a callback that prints a new line every LINE_SECS."""
    next_at = time.monotonic() + LINE_SECS

    def show(done: int, text: str) -> None:
        nonlocal next_at
        if time.monotonic() >= next_at:
            next_at += LINE_SECS
            print(f"{done:,}/{jobs:,} {text}", flush=True)

    return show
