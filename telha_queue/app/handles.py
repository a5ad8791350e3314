"""Handles, which refer to one enqueued job."""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import AsyncGenerator, Callable, Generator, Iterator
from contextlib import suppress
from datetime import timedelta
from typing import Any, Generic, TypeVar
from uuid import UUID

from telha_queue._internal.retry_period import Unanswered, run_until
from telha_queue._internal.times import to_secs
from telha_queue.app.source import QueueSource
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.errors import InvalidType, JobFailed, NotEnded, ServerUnreachable, TooBusy
from telha_queue.facade import arguments as check
from telha_queue.facade.shared_calls import SharedCalls
from telha_queue.facade.unfinished import is_retrying
from telha_queue.job import JobRecord, JobState, explained_error, shown_error, worker_death
from telha_queue.output import Item, OutputReader, Reset
from telha_queue.queue import Queue
from telha_queue.render import describe, waiting
from telha_queue.render.workflows import ChildCounts, WorkflowStatus, wait_of
from telha_queue.scope import Scope
from telha_queue.search import JobFilter, SearchPage
from telha_queue.tasks.emitting import OutputType
from telha_queue.tasks.task import Task
from telha_queue.workflows import Step, read_steps, retry_from, send_signal
from telha_queue.workflows.child_counts import count_children
from telha_queue.workflows.status import read_status

T = TypeVar("T")
R_co = TypeVar("R_co", covariant=True)


def may_return_none(task: Task[..., Any]) -> bool:
    """Return whether None can stand for the result of a job that stored none."""
    with suppress(InvalidType, AttributeError):  # the annotation excludes None, or the codec has no results
        task.encoded(None)
        return True
    return False


class _Timeout:
    """Ends the reads of a call at its timeout, with NotEnded, even if the queue does not answer.

    A timeout of zero asks for the current state. No read could meet it, so it does not limit them.
    """

    def __init__(self, source: QueueSource, job: JobRecord, secs: float) -> None:
        self._source = source
        self._job = job
        self.secs = secs
        self.restart()

    def restart(self) -> None:
        self._deadline = time.monotonic() + (self.secs or math.inf)

    def remaining_secs(self) -> float:
        return max(self._deadline - time.monotonic(), 0)

    def run(self, read: Callable[..., T], *arguments: object) -> T:
        try:
            return run_until(self._deadline, read, *arguments)
        except (ServerUnreachable, TooBusy) as error:
            if self.remaining_secs():
                raise
            raise self._error(error) from error

    async def wait(self, read: asyncio.Future[T]) -> T:
        if self._deadline < math.inf and not await self._source.ends_by(self._deadline, read):
            raise self._error(None)
        return await read

    async def access(self) -> SharedCalls:
        if (access := self._source.access_if_open()) is not None:
            return access
        return await self.wait(self._source.in_thread(self._source.access))

    def _error(self, cause: Exception | None) -> NotEnded:
        error = Unanswered.class_for(cause)(self._job.job_id, state=self._job.state, waited_secs=self.secs)
        error.add_note("the queue did not answer in time, so this is the job's state when its handle was created")
        return error


class _TimedReader(OutputReader):
    timeout: _Timeout

    def read(self) -> list[Item | Reset]:
        if events := self.timeout.run(super().read):
            self.timeout.restart()
        return events


class Handle(Generic[R_co]):
    """A job and the type of its result. It caches nothing; every method calls the app's queue.

    Methods raise JobNotFound once the job is purged. Those that end in `_async` neither block the event loop nor use
    its default executor.
    """

    __slots__ = ("_enqueued", "_source", "_task")

    def __init__(self, source: QueueSource, task: Task[..., Any], record: JobRecord) -> None:
        self._source = source
        self._task = task
        self._enqueued = record

    @property
    def job_id(self) -> UUID:
        """The id that `BoundTask.handle` takes, in any process."""
        return self._enqueued.job_id

    @property
    def scope(self) -> Scope:
        """The job's scope."""
        return self._enqueued.scope

    def result(self, timeout_secs: float | timedelta) -> R_co:
        """Wait for the job and return its function's return value. A timeout of 0 checks once.

        Raises JobFailed if the job is dead, and NotEnded on timeout, which leaves the job unchanged. Raises
        InvalidArgument if it completed without a result, unless the function may return None.

        The notes of NotEnded, which a traceback prints, say why the job is waiting and give its last error. During an
        outage, it raises ServerUnreachable when the retry period ends, or a few seconds after a nonzero timeout. In the
        latter case, the error is also a NotEnded.
        """
        timeout_secs = to_secs(timeout_secs)
        check.duration_us("timeout_secs", timeout_secs)
        if self._source.inline is not None:
            return self._result_of(self._finished_record(timeout_secs, timeout_secs))
        timeout = _Timeout(self._source, self._enqueued, timeout_secs)
        return self._result_of(timeout.run(self._wait, timeout))

    def _wait(self, timeout: _Timeout) -> JobRecord:
        waiters = self._source.access().waiters
        record = waiters.wait(self._enqueued, timeout.remaining_secs()) if timeout.secs else None
        return self._finished_record(0, timeout.secs) if record is None else record

    def _finished_record(self, timeout_secs: float, waited_secs: float) -> JobRecord:
        try:
            return self._source.queue().wait(self.scope, self.job_id, timeout_secs)
        except NotEnded as last:
            error = NotEnded(last.job_id, state=last.state, waited_secs=waited_secs)
            with suppress(Exception):  # a failed read must not replace the timeout
                for note in self._explain(self.record()):
                    error.add_note(note)
            raise error from None

    def _result_of(self, record: JobRecord) -> R_co:
        if record.state is JobState.DEAD:
            raise JobFailed(
                record.job_id,
                kind=record.kind,
                dead_reason=record.dead_reason or "",
                error=shown_error(record),
                worker_death=worker_death(record),
            )
        if record.result is None and may_return_none(self._task):
            return None  # type: ignore[return-value]
        result: R_co = self._task.result_of(record)
        return result

    async def result_async(self, timeout_secs: float | timedelta) -> R_co:
        """Like `result`. Any number of calls may wait at once. Cancelling one ends its wait, and not the job."""
        timeout_secs = to_secs(timeout_secs)
        check.duration_us("timeout_secs", timeout_secs)
        source = self._source
        if source.inline is not None:  # a job that it runs may wait in turn
            return await source.in_own_thread(self.result, timeout_secs)
        timeout = _Timeout(source, self._enqueued, timeout_secs)
        access = await timeout.access()
        record = await access.waiters.wait_async(self._enqueued, timeout.remaining_secs()) if timeout_secs else None
        if record is None:
            record = await timeout.wait(source.in_thread(self._finished_record, 0, timeout_secs))
        if (record.result_bytes or 0) > MAX_INLINE_BYTES or self._task.kind not in source.quick_kinds:
            return await source.in_thread(self._load_result, record)
        return self._result_of(record)

    def _load_result(self, record: JobRecord) -> R_co:
        self._source.note_codec(self._task)
        return self._result_of(record)

    def output(self, after: int = 0, *, timeout_secs: float | timedelta | None = None) -> Generator[Item | Reset]:
        """Yield the job's output from after a position, until the job is completed or dead; `result` says which.

        On a `Reset`, discard the items above its `to`. To resume, pass the position of the last event. Raises NotEnded
        if no event arrives for `timeout_secs`, which during `App.testing` is a day of the manual clock by default.
        """
        timeout_secs = to_secs(timeout_secs)
        inline, timeout = self._source.inline, self._output_timeout(timeout_secs)
        reader = self._output_reader(timeout.run(self._source.queue), after, timeout)
        return reader.follow(timeout_secs) if inline is None else inline._follow(reader, timeout_secs)

    async def output_async(
        self, after: int = 0, *, timeout_secs: float | timedelta | None = None
    ) -> AsyncGenerator[Item | Reset]:
        """Like `output`, for `async for`. Any number of readers share two threads."""
        timeout_secs = to_secs(timeout_secs)
        source = self._source
        if source.inline is not None:
            events = self.output(after, timeout_secs=timeout_secs)
            while event := await source.in_own_thread(lambda: next(events, None)):
                yield event
        else:
            timeout = self._output_timeout(timeout_secs)
            access = await timeout.access()
            reader = self._output_reader(access.queue, after, self._output_timeout(None))  # timed on the loop instead
            async for event in reader.follow_async(timeout_secs, lambda read: timeout.wait(source.poll(read))):
                timeout.restart()
                yield event

    def _output_timeout(self, timeout_secs: float | None) -> _Timeout:
        if timeout_secs is not None:
            check.duration_us("timeout_secs", timeout_secs)
        return _Timeout(self._source, self._enqueued, math.inf if timeout_secs is None else timeout_secs)

    def _output_reader(self, queue: Queue, after: int, timeout: _Timeout) -> OutputReader:
        reader = _TimedReader(queue, self.scope, self.job_id, after, (self._task.output or OutputType(Any)).decode)
        reader.timeout = timeout
        return reader

    def _explain(self, record: JobRecord) -> Iterator[str]:
        """Yield the reasons why the job has not ended."""
        if is_retrying(record):
            yield f"attempt {record.attempts} failed: {(explained_error(record) or 'no reason was given').rstrip()}"
        queue, status = self._source.queue(), self._status(record)
        if status is not None and status.activity:
            yield f"the workflow {status.activity}"
        if record.state is JobState.LEASED:
            yield f"it is held by {describe.status_note(record, queue.now_us())}"
        omitted = ("workflow",) if self._source.inline is None else ("workflow", "no_worker")
        waits = waiting.waits_of(queue, record, wait_of(status))
        yield from (f"it is waiting {wait.text}" for wait in waits if wait.reason not in omitted)

    def _status(self, record: JobRecord) -> WorkflowStatus | None:
        return None

    def record(self) -> JobRecord:
        """Return the job's current record, with its state, attempts, progress and events."""
        return self._source.queue().get(self.scope, self.job_id)

    async def record_async(self) -> JobRecord:
        """Like `record`."""
        return await self._source.in_thread(self.record)

    def cancel(self, reason: str = "") -> JobRecord:
        """Make the job dead, as `Queue.cancel` does. Raises InvalidTransition if it has finished.

        A running handler gets `job.lost` within a second. If the task has `on_cancel="interrupt"`, its coroutine is
        also cancelled or its task process killed. This call does not wait for the handler to end.
        """
        return self._source.queue().cancel(self.scope, self.job_id, reason)

    async def cancel_async(self, reason: str = "") -> JobRecord:
        """Like `cancel`."""
        return await self._source.in_thread(self.cancel, reason)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.job_id} ({self._task.kind})>"


class WorkflowHandle(Handle[R_co]):
    """The handle of a workflow. When `result` times out, a note on NotEnded says what the workflow waits for."""

    __slots__ = ()

    def signal(self, name: str, value: object = True, *, idempotency_key: str | None = None) -> None:
        """Send a value other than None to the workflow's next `wait` for this name, which need not have begun.

        The rules of `telha_queue.workflows.send_signal` apply. If a workflow calls this outside a step without an
        idempotency key, any later step ends that workflow with InvalidStep.
        """
        send_signal(self._source.queue(), self.scope, self.job_id, name, value, idempotency_key=idempotency_key)

    async def signal_async(self, name: str, value: object = True, *, idempotency_key: str | None = None) -> None:
        """Like `signal`."""
        await self._source.in_thread(self.signal, name, value, idempotency_key=idempotency_key)

    def steps(self) -> list[Step]:
        """Return the stored steps in order. The last may be waiting or have failed."""
        return [*read_steps(self._source.queue(), self.scope, self.job_id)]

    def children(
        self,
        step: int | str | None = None,
        state: JobState | None = None,
        *,
        limit: int = 100,
        after: str | None = None,
    ) -> SearchPage:
        """Return a page of up to `limit` (1 to 1,000) children of the workflow's gathers, by step and position.

        `step` is the number or name of a gather. For the next page, pass the page's `after`, until it is None. Purged
        children are omitted. With `state`, the call reads children until its page is full.
        """
        queue, which = self._source.queue(), JobFilter(self.record().scope, state, parent=self.job_id, step=step)
        page = queue.search(which, limit=limit, after=after)
        while page.after is not None and len(page.jobs) < limit:
            more = queue.search(which, limit=limit - len(page.jobs), after=page.after)
            page = SearchPage(page.jobs + more.jobs, more.after, page.scanned + more.scanned)
        return page

    async def children_async(
        self,
        step: int | str | None = None,
        state: JobState | None = None,
        *,
        limit: int = 100,
        after: str | None = None,
    ) -> SearchPage:
        """Like `children`."""
        return await self._source.in_thread(self.children, step, state, limit=limit, after=after)

    def counts(self, step: int | str | None = None) -> ChildCounts:
        """Count the children of the workflow's gathers by state, or those of the gathers with this number or name.

        The cost does not grow with a gather. One of up to 1,000 children is counted now. For a larger one, this
        returns the last count of a worker, whose time is `counted_at`. A gather that has returned is counted as it
        ended, with every child that gave no result as dead.
        """
        return count_children(self._source.queue(), self.record(), step)

    async def counts_async(self, step: int | str | None = None) -> ChildCounts:
        """Like `counts`."""
        return await self._source.in_thread(self.counts, step)

    def retry(self, from_step: int | str | None = None) -> JobRecord:
        """Resume a dead workflow at the step that failed, or run it again from the step with this number or name.

        Raises InvalidTransition unless it is dead.

        Pass the number if the name repeats. That step and all later ones are discarded, so a wait needs a new signal,
        and a gather creates new children. Their output is retracted; if there is any, the job's checkpoint is dropped.
        """
        if from_step is None:
            return self._source.queue().retry(self.scope, self.job_id)
        return retry_from(self._source.queue(), self.scope, self.job_id, from_step)

    async def retry_async(self, from_step: int | str | None = None) -> JobRecord:
        """Like `retry`."""
        return await self._source.in_thread(self.retry, from_step)

    def _status(self, record: JobRecord) -> WorkflowStatus | None:
        return read_status(self._source.queue(), record, limit=1)
