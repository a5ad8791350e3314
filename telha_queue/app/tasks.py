"""What `App.task` and `App.workflow` return: functions that can also be enqueued."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from copy import copy
from functools import update_wrapper
from typing import Any, Generic, ParamSpec, Self, TypeVar, Unpack, cast
from uuid import UUID

from telha_queue.app.handles import Handle, WorkflowHandle, may_return_none
from telha_queue.app.location import Location
from telha_queue.app.options import JobOptions
from telha_queue.app.source import QueueSource, as_scope
from telha_queue.errors import InvalidArgument, JobNotFound, short_repr
from telha_queue.job import JobSpec, Unique
from telha_queue.scope import Scope
from telha_queue.worker.codecs import ResultCodec
from telha_queue.worker.logs import current_job as running_record
from telha_queue.worker.monitoring import tracing
from telha_queue.worker.task import Task, TaskWrapper
from telha_queue.workflows import AsyncFlow, Flow, TaskSpec

P = ParamSpec("P")
R = TypeVar("R")
H = TypeVar("H")


class BoundTask(TaskWrapper, Generic[P, R, H]):
    """A task or workflow of an `App`. `P` is its parameters, `R` its result and `H` the type of its handles.

    Its scope is that of `options`, else that of the running job, else the app's. Without any, methods raise
    InvalidArgument. Those that end in `_async` do not block the event loop.
    """

    _handle_class: Callable[..., Any] = Handle
    __wrapped__: Callable[..., Any]

    def __init__(self, source: QueueSource, task: Task[..., Any], function: Callable[..., Any]) -> None:
        update_wrapper(cast("Any", self), function, updated=())
        self.task = task
        self._source = source
        self._has_options = not task.defaults.items() <= JobSpec._field_defaults.items()
        self._scope: Scope | None = None
        self._transaction: tuple[object, bool] | None = None

    @property
    def kind(self) -> str:
        """The kind of its jobs."""
        return self.task.kind

    def enqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> H:
        """Enqueue a job and return its handle. Raises TypeError if the arguments do not match the function."""
        source, task = self._source, self.task
        try:
            arguments = task._binder.bind(args, kwargs)
        except TypeError as error:
            raise self._named(error) from None
        payload = task.codec.encode(arguments)
        if self._has_options or source.scope is None or running_record.get() is not None or tracing.is_enabled():
            scope, queue = self._scope or source.default_scope(task.kind), source.queue()
            if self._transaction is not None and source.inline is None:
                queue = queue.using(self._transaction[0], notify=self._transaction[1])
            record = task._enqueue(queue, scope, payload)
        else:  # the same with fewer calls, which would add over 5% to the cost on a directory
            recent = source.inline or source.recent
            queue = source.queue() if recent is None or recent._is_closed else recent
            record = queue.enqueue(source.scope, task.kind, payload)
        handle: H = self._handle_class(source, task, record)
        return handle

    async def enqueue_async(self, /, *args: P.args, **kwargs: P.kwargs) -> H:
        """Like `enqueue`. If the call is cancelled, the job may still be enqueued."""
        return await asyncio.to_thread(lambda: self.enqueue(*args, **kwargs))

    def spec(self, /, *args: P.args, **kwargs: P.kwargs) -> TaskSpec[R]:
        """Describe a job for `Flow.gather` or `Queue.enqueue_many`, without enqueuing it."""
        task = self.task
        try:
            arguments = task._binder.bind(args, kwargs)
        except TypeError as error:
            raise self._named(error) from None
        return TaskSpec.of(task._spec(task.codec.encode(arguments)), self._decode_result, self._scope)

    def options(self, **options: Unpack[JobOptions]) -> Self:
        """Return a copy that uses these options. `depends_on` also takes handles."""
        changed, overrides = copy(self), cast("dict[str, Any]", options)
        unique = overrides.get("unique")
        action = unique.on_conflict if isinstance(unique, Unique) else None
        if self._handle_class is WorkflowHandle and action in ("coalesce", "debounce"):
            raise InvalidArgument(
                f"workflow {self.kind} cannot use on_conflict={action!r}, which would change the arguments of a "
                "half-finished run; use 'return', 'raise' or 'replace'"
            )
        if "scope" in overrides:
            changed._scope = as_scope(overrides.pop("scope"))
        if parents := overrides.get("depends_on"):
            overrides["depends_on"] = [each.job_id if isinstance(each, Handle) else each for each in parents]
        changed.task, changed._has_options = self.task.options(**overrides), True
        return changed

    def using(self, connection: object, *, notify: bool = False) -> Self:
        """Return a copy that enqueues in the PostgreSQL transaction of a blocking connection; see `Queue.using`.

        During `App.testing` the connection is ignored.
        """
        changed = copy(self)
        changed._transaction, changed._has_options = (connection, notify), True
        return changed

    def handle(self, job_id: UUID | str) -> H:
        """Return the handle of an existing job, given its id as a UUID or a string.

        Raises JobNotFound unless the scope has that job and it is of this kind, and InvalidArgument for a malformed id.
        """
        try:
            job_id = UUID(job_id) if isinstance(job_id, str) else job_id
        except ValueError:
            raise InvalidArgument(f"job_id must be a UUID, not {short_repr(job_id)}") from None
        scope = self._scope or self._source.default_scope(self.kind)
        record = self._source.queue().get(scope, job_id)
        if record.kind != self.kind:
            error = JobNotFound(job_id)
            error.add_note(f"its kind is {record.kind!r}, not {self.kind!r}; use the handle method of that task")
            raise error
        handle: H = self._handle_class(self._source, self.task, record)
        return handle

    async def handle_async(self, job_id: UUID | str) -> H:
        """Like `handle`."""
        return await asyncio.to_thread(self.handle, job_id)

    def _named(self, error: TypeError) -> TypeError:
        return TypeError(f"{self.kind}({', '.join(self.task._signature.parameters)}): {error}")

    def _decode_result(self, result: bytes) -> R:
        if not result and may_return_none(self.task):  # a gather stores a missing result as an empty one
            return cast("R", None)
        return cast("R", cast("ResultCodec", self.task.codec).decode_result(result))

    def _enter_process(self, state: Location) -> None:
        self._source.relocate(state)

    def __repr__(self) -> str:
        return repr(self.task)


class AppTask(BoundTask[P, R, Handle[R]]):
    """A task of an `App`. Calling it calls the function."""

    def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast("R", self.__wrapped__(*args, **kwargs))


class AsyncAppTask(BoundTask[P, R, Handle[R]]):
    """An async task of an `App`. Calling it calls the function."""

    async def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast("R", await self.__wrapped__(*args, **kwargs))


class Workflow(BoundTask[P, R, WorkflowHandle[R]]):
    """A workflow of an `App`. Calling it with a flow runs its steps as part of that flow."""

    _handle_class = WorkflowHandle

    def __call__(self, flow: Flow, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast("R", self.__wrapped__(flow, *args, **kwargs))


class AsyncWorkflow(BoundTask[P, R, WorkflowHandle[R]]):
    """An async workflow of an `App`. Calling it with a flow runs its steps as part of that flow."""

    _handle_class = WorkflowHandle

    async def __call__(self, flow: AsyncFlow, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast("R", await self.__wrapped__(flow, *args, **kwargs))
