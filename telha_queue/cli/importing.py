"""`telha jobs enqueue --jsonl`: enqueue a stream of jobs in batches."""

from __future__ import annotations

import io
import json
import os
import signal
import stat
import threading
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from typing import TYPE_CHECKING, Any

import click

from telha_queue._internal.arguments import new_job
from telha_queue.cli import exits, job_lines, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.line_reader import Line, LineReader
from telha_queue.cli.progress import ProgressBar
from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS, QueueConfig
from telha_queue.errors import (
    BacklogFull,
    IdempotencyConflict,
    InvalidArgument,
    JobError,
    JobNotFound,
    PermissionDenied,
    UniqueConflict,
)
from telha_queue.job import JobSpec, Outcomes
from telha_queue.render import scopes
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue


def import_jobs(
    path: str | None,
    stream: io.BufferedIOBase,
    defaults: Mapping[str, Any],
    *,
    from_line: int,
    create: bool,
    dry_run: bool,
    as_json: bool,
) -> None:
    """Enqueue a job for each line and print a summary, also after a failure. Exits with 1 if a line was rejected."""
    with ExitStack() as stack:
        # The queue is shared, because the input may be slow, or may come from an export of the same queue.
        queue = None if dry_run and create else stack.enter_context(open_queue(path, create=create, is_brief=False))
        importer = _Importer(queue, defaults, from_line, dry_run)
        try:
            importer.run(stream)
        except (KeyboardInterrupt, JobError, OSError):
            click.echo(importer.stop_notice(), err=True)
            raise
        finally:
            click.echo(json.dumps(importer.report()) if as_json else importer.summary())
    if importer.rejected:
        raise click.exceptions.Exit(exits.REJECTED)


class _Importer:
    """One run of an import. `queue` is None in a dry run for a queue that may not exist yet."""

    def __init__(self, queue: Queue | None, defaults: Mapping[str, Any], from_line: int, dry_run: bool) -> None:
        self.rejected = 0
        self._valid = self._created = self._existed = 0
        self._target = None if dry_run else queue
        self._now_us = tables.now_us if queue is None else queue.now_us
        self._max_payload_bytes = (QueueConfig.from_env() if queue is None else queue.config).max_payload_bytes
        self._defaults = defaults
        self._last_line = from_line - 1
        """Every line up to this one has been processed or skipped."""
        self._last_sent_line = 0
        """No line after this one can have been enqueued."""

    def run(self, stream: io.BufferedIOBase) -> None:
        """Process the stream to its end."""
        reader = LineReader(stream, job_lines.max_line_chars(self._max_payload_bytes))
        interrupts = _Interrupts()
        with interrupts.handled(), ProgressBar(lambda: _size_of(stream), data_is_on_terminal=stream.isatty()) as bar:
            for batch in reader.batches(MAX_BATCH_JOBS):
                if batch[-1].number > self._last_line:
                    with interrupts.deferred():
                        self._process(batch, bar)
                bar.update(reader.read_bytes, f"line {batch[-1].number:,}")

    def report(self) -> dict[str, int]:
        """Return the counts so far."""
        counts = (
            {"valid": self._valid} if self._target is None else {"created": self._created, "existed": self._existed}
        )
        return {**counts, "rejected": self.rejected, "last_line": self._last_line}

    def summary(self) -> str:
        """Describe the counts so far."""
        if self._target is None:
            return f"{self._valid} valid, {self.rejected} rejected; nothing was enqueued"
        return f"{self._created} created, {self._existed} already existed, {self.rejected} rejected"

    def stop_notice(self) -> str:
        """Say how far the import got, and how to continue it."""
        first = self._last_line + 1
        notice = f"stopped after line {self._last_line}; to continue, repeat the command with --from-line {first}"
        if self._last_sent_line >= first:
            notice += (
                f"\nsome of lines {first} to {self._last_sent_line} may have been enqueued; "
                "repeating one without an idempotency key would create a duplicate"
            )
        return notice

    def _process(self, batch: list[Line], bar: ProgressBar) -> None:
        problems: dict[int, str] = {}
        by_scope: dict[Scope, dict[int, JobSpec]] = {}
        now_us = self._now_us()
        for line in batch:
            if line.number > self._last_line and (line.problem or line.text.strip()):
                try:
                    scope, spec = self._parse(line, now_us)
                except InvalidArgument as error:
                    problems[line.number] = str(error)
                else:
                    by_scope.setdefault(scope, {})[line.number] = spec
        try:
            for scope, specs in by_scope.items():
                self._valid += len(specs)
                if self._target is not None:
                    self._store(self._target, scope, specs, problems)
            self._last_line = batch[-1].number
        finally:
            self.rejected += len(problems)
            bar.print_errors([f"line {number}: {problem}" for number, problem in sorted(problems.items())])

    def _parse(self, line: Line, now_us: int) -> tuple[Scope, JobSpec]:
        if line.problem:
            raise InvalidArgument(line.problem)
        scope, spec = job_lines.parse_line(line.text, self._defaults)
        new_job(*spec, self._max_payload_bytes, now_us)  # so that a dry run finds the same errors
        return scope, spec

    def _store(self, queue: Queue, scope: Scope, specs: dict[int, JobSpec], problems: dict[int, str]) -> None:
        """Enqueue one scope's jobs, given by line number, and add the rejected ones to `problems`."""
        sent_before = self._last_sent_line
        self._last_sent_line = max(sent_before, *specs)
        try:
            outcomes = _enqueue(queue, scope, list(specs.values()))
        except (InvalidArgument, PermissionDenied) as error:
            if isinstance(error, InvalidArgument) and len(specs) > 1:  # one job makes the batch too large
                self._last_sent_line = sent_before
                for number, spec in specs.items():
                    self._store(queue, scope, {number: spec}, problems)
                return
            outcomes = [error] * len(specs)
        except JobError as error:
            if getattr(error, "outcome", "none") == "none":
                self._last_sent_line = sent_before
            raise
        for number, outcome in zip(specs, outcomes, strict=True):
            if isinstance(outcome, JobNotFound):
                problems[number] = f"depends_on: no job {outcome.job_id} in scope {scopes.label(scope)}"
            elif isinstance(outcome, JobError):
                problems[number] = str(outcome)
            elif outcome.is_new:
                self._created += 1
            else:
                self._existed += 1


def _enqueue(queue: Queue, scope: Scope, specs: list[JobSpec]) -> Outcomes:
    """Like `Queue.enqueue_many`, but a single job may exceed the byte limit of a batch."""
    if len(specs) > 1 or len(specs[0].payload) <= MAX_BATCH_BYTES:
        return queue.enqueue_many(scope, specs)
    try:
        return [queue.enqueue(scope, **specs[0]._asdict())]
    except (BacklogFull, IdempotencyConflict, JobNotFound, UniqueConflict) as error:
        return [error]


def _size_of(stream: io.BufferedIOBase) -> int | None:
    with suppress(OSError):
        status = os.fstat(stream.fileno())
        if stat.S_ISREG(status.st_mode):
            return status.st_size
    return None


class _Interrupts:
    """Turns SIGINT and SIGTERM into KeyboardInterrupt between batches, so that the last enqueued line is known."""

    def __init__(self) -> None:
        self._is_deferring = self._is_pending = False

    @contextmanager
    def handled(self) -> Iterator[None]:
        """Install the signal handlers, except for a signal that is ignored."""
        with ExitStack() as stack:
            for number in (signal.SIGINT, signal.SIGTERM):
                if threading.current_thread() is threading.main_thread() and signal.getsignal(number) != signal.SIG_IGN:
                    stack.callback(signal.signal, number, signal.signal(number, self._on_signal))
            yield

    @contextmanager
    def deferred(self) -> Iterator[None]:
        """Postpone the first signal until the block ends. A second one interrupts it."""
        self._is_deferring = True
        try:
            yield
        finally:
            self._is_deferring = False
        if self._is_pending:
            raise KeyboardInterrupt

    def _on_signal(self, number: int, frame: object) -> None:
        if self._is_pending or not self._is_deferring:
            raise KeyboardInterrupt
        self._is_pending = True
