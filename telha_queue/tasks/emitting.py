"""Opens the output of a task that declares some, and stores its end. Other tasks do not pay for this."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import update_wrapper
from typing import TYPE_CHECKING, Any

from telha_queue._internal.locks import cached_property
from telha_queue.errors import ConfigError, InvalidType, JobError, JobNotFound, LeaseConflict, short_repr
from telha_queue.tasks.codecs.typed import explain, format_of
from telha_queue.tasks.completing import Completion
from telha_queue.tasks.forks import ForkBoundary
from telha_queue.tasks.job import Job
from telha_queue.tasks.output_writer import OutputWriter

if TYPE_CHECKING:
    from telha_queue.tasks.codecs.typed_format import TypedFormat


class OutputType:
    """Encodes and decodes a task's items. Its validator is built on first use, like those of the arguments."""

    def __init__(self, annotation: Any) -> None:
        if isinstance(annotation, (int, str, list, tuple, dict)):
            raise ConfigError(f"output must be the type of the items, as in output=str, not {short_repr(annotation)}")
        self._annotation = annotation

    @cached_property
    def format(self) -> TypedFormat:
        """Raises ConfigError for an unusable type."""
        try:
            return format_of(self._annotation)
        except ConfigError as error:
            raise ConfigError(f"output={short_repr(self._annotation)} is not usable: {error}") from None

    def encode(self, value: object) -> bytes:
        """Return a value's JSON, on one line. Raises InvalidType."""
        encode = self.format.encode
        try:
            return encode(value)
        except ValueError as error:
            raise InvalidType(f"the emitted value does not match the task's output: {explain(error)}") from None

    def decode(self, encoded: bytes) -> Any:
        """Return the value of a stored item."""
        return self.format.decode_stored(encoded)


def with_output(function: Callable[..., Any], *, is_async: bool) -> Callable[..., Any]:
    """Return a handler, of one job or a batch, in which `Job.emit` works."""

    def call(given: Job | list[Job], /, **arguments: Any) -> Any:
        with _writers(given) as writers:
            _apply("open", writers)
            try:
                with ForkBoundary():
                    value = function(given, **arguments)
            except (Exception, SystemExit):
                with suppress(JobError):  # the handler's own error matters more
                    _close(given, writers)
                raise
            _close(given, writers)
            return value

    async def call_async(given: Job | list[Job], /, **arguments: Any) -> Any:
        with _writers(given) as writers:
            if isinstance(given, list) or given.record.lease_generation > 1:
                await asyncio.to_thread(_apply, "open", writers)
            try:
                with ForkBoundary():
                    value = await function(given, **arguments)
            except (Exception, SystemExit):
                with suppress(JobError):
                    await asyncio.to_thread(_close, given, writers)
                raise
            if any(writer.mark() for writer in writers):
                await asyncio.to_thread(_close, given, writers)
            return value

    return update_wrapper(call_async if is_async else call, function)


@contextmanager
def _writers(given: Job | list[Job]) -> Iterator[list[Any]]:
    """Give each job a writer, unless a handler that has called this one has done so."""
    jobs = [job for job in (given if isinstance(given, list) else [given]) if job._output is None]
    for job in jobs:
        job._output = job._forwarded_output() or OutputWriter(job)
    try:
        yield [job._output for job in jobs]
    finally:
        detach_output(jobs)


def detach_output(jobs: Iterable[Job]) -> None:
    """Stop the writers of jobs whose handler has ended, without storing anything."""
    for job in jobs:
        if job._output is not None:
            job._output.stop()
            job._output = None


def _close(given: Job | list[Job], writers: list[Any]) -> None:
    """Store the rest of the output, or leave that to `finish_blocks` if a block of `Job.completing` has begun.

    Middleware may still hold its transaction, and with it the last connection of a pooler.
    """
    if all(job._completion is None or job.is_completed for job in (given if isinstance(given, list) else [given])):
        _apply("close", writers)
        return
    for writer in writers:
        if not (job := writer._job)._has_written_outcome:
            job._completion = (job._completion or Completion())._replace(output=writer)


def _apply(method: str, writers: list[Any]) -> None:
    for writer in writers:
        try:
            getattr(writer, method)()
        except (LeaseConflict, JobNotFound):
            if len(writers) == 1:  # one lost job must not fail the rest of its batch
                raise
