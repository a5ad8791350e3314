"""The `@task` decorator, which binds a job kind to a handler function and its settings.

    @task("ingest:pdf", timeout_secs=600, max_attempts=4)
    def ingest(job: Job) -> None: ...                       # job.payload is bytes

    @task("resize", codec=JSON, process=True)
    def resize(job: Job, path: str, *, width: int) -> None: ...

    ingest.enqueue(queue, scope, b"reports/q3.pdf")
    resize.enqueue(queue, scope, "cat.png", width=300)

A task can still be called like the original function. Type checkers check `enqueue` against its parameters.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from enum import Enum
from typing import (
    Any,
    Concatenate,
    Generic,
    Literal,
    ParamSpec,
    Protocol,
    Self,
    TypedDict,
    TypeVar,
    Unpack,
    get_args,
    overload,
)
from uuid import UUID

from telha_queue._internal._worker import Binder
from telha_queue._internal.times import secs_text, to_epoch_us, to_secs
from telha_queue.config import CONTROL_KINDS, MAX_BATCH_JOBS, MAX_KIND_BYTES
from telha_queue.errors import ConfigError, InvalidArgument
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.limits import MAX_COST
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.codecs import BadPayload, Codec, CodecFactory, ResultCodec
from telha_queue.worker.codecs.signatures import is_async_handler, payload_signature, single_job_function
from telha_queue.worker.decorated import awaiting
from telha_queue.worker.emitting import OutputType, with_output
from telha_queue.worker.execution.backoff import Backoff
from telha_queue.worker.job import Job
from telha_queue.worker.monitoring import tracing
from telha_queue.worker.retry_classification import ErrorRules
from telha_queue.worker.scheduling.cron import Recurrence
from telha_queue.worker.typed import Typed, TypedCodec

P = ParamSpec("P")
R = TypeVar("R")
S = TypeVar("S", bound=JobSpec)
T = TypeVar("T")
OnCancel = Literal["notify", "interrupt"]

BATCH_WAIT_SECS = 0.05
_MAX_BATCH_WAIT_SECS = 3600


class _Unset(Enum):
    """Sentinel for an omitted argument, where None is a meaningful value."""

    UNSET = 0


_UNSET = _Unset.UNSET


def check_timeout(name: str, secs: float | None) -> None:
    """Raise ConfigError unless `secs` is None or a valid time limit for a handler."""
    if secs is not None and (isinstance(secs, bool) or not isinstance(secs, (int, float))):
        raise ConfigError(f"{name} must be a number of seconds, not {secs!r}")
    if secs is not None and not 0 < secs <= 365 * 86400:
        raise ConfigError(f"{name} must be positive and at most 365 days, not {secs_text(secs)}")


class Limits:
    """A task's timeouts, concurrency limit and execution mode. A worker uses a copy that includes its `Policy`."""

    __slots__ = (
        "backoff", "batch", "batch_wait_secs", "concurrency", "default_max_attempts", "guarded", "is_async",
        "is_process", "is_stopping", "is_workflow", "late", "linger_secs", "lingering", "on_cancel", "on_dead",
        "progress_secs", "retries_timeout", "rules", "timeout_secs",
    )  # fmt: skip

    def __init__(
        self,
        *,
        timeout_secs: float | None,
        progress_secs: float | None,
        retries_timeout: bool,
        concurrency: int | None,
        is_async: bool,
        is_process: bool,
        batch: int | None = None,
        batch_wait_secs: float | None = None,
        on_cancel: OnCancel = "notify",
    ) -> None:
        if on_cancel not in get_args(OnCancel):
            raise ConfigError(f"on_cancel must be 'notify' or 'interrupt', not {on_cancel!r}")
        check_timeout("timeout_secs", timeout_secs)
        check_timeout("progress_secs", progress_secs)
        if batch is not None and (type(batch) is not int or not 1 <= batch <= MAX_BATCH_JOBS):
            raise ConfigError(f"batch must be an integer from 1 to {MAX_BATCH_JOBS}, not {batch!r}")
        if batch_wait_secs is None:
            batch_wait_secs = BATCH_WAIT_SECS
        elif batch is None:
            raise ConfigError("batch_wait_secs requires a batch size, as in batch=64")
        elif type(batch_wait_secs) not in (int, float) or not 0 <= batch_wait_secs <= _MAX_BATCH_WAIT_SECS:
            raise ConfigError(
                f"batch_wait_secs must be from 0 to {secs_text(_MAX_BATCH_WAIT_SECS)}, not {secs_text(batch_wait_secs)}"
            )
        if concurrency is not None and (type(concurrency) is not int or concurrency < 1):
            raise ConfigError(f"task concurrency must be a positive integer, not {concurrency!r}")
        if is_async and is_process:
            raise ConfigError("an async task cannot use process=True; remove one of the two")
        self.timeout_secs = timeout_secs
        self.progress_secs = progress_secs
        self.retries_timeout = retries_timeout
        self.concurrency = concurrency
        self.on_cancel = on_cancel
        self.is_async = is_async
        self.is_process = is_process
        self.is_workflow = False
        self.linger_secs = 0.0
        self.lingering: Any = None
        """The worker's `Lingering`, for a workflow with `linger_secs` and for the task that delivers signals."""
        self.batch = batch
        self.batch_wait_secs = batch_wait_secs
        self.default_max_attempts: int | None = None
        """The attempt limit for jobs that have none."""
        self.late = "refuse"
        self.rules = ErrorRules()
        self.is_stopping = False
        """Set when the worker begins to stop."""
        self.backoff: Backoff | None = None
        """Overrides the queue's backoff."""
        self.on_dead: JobSpec | None = None
        """The kind and options of the job that follows a death; see reactions.py."""
        self.guarded: dict[str, JobSpec] = {}
        """Set only for the task of guards: `on_dead` by kind, including the kinds that a worker does not select."""


class _Task(Generic[R]):
    """Base class of `BytesTask` and `Task`."""

    def __init__(
        self, kind: str, function: Callable[..., R], limits: Limits, defaults: dict[str, Any], keeps_result: bool
    ) -> None:
        self.kind = kind
        self.function: Callable[..., R] = awaiting(function, is_process=limits.is_process)
        self.limits = limits
        self.defaults = defaults
        """Keyword arguments of `Queue.enqueue`."""
        self.keeps_result = keeps_result
        """Whether the handler's return value is stored as the job's result."""
        self.output: OutputType | None = None
        """The type of the values that the handler emits, if any."""
        self.recurrence: Recurrence | None = None
        """The schedule set by `@periodic`, if any."""
        self._process_state: object = None
        """What a child process passes to `TaskWrapper._enter_process`."""
        self.__name__ = getattr(function, "__name__", kind)
        self.__qualname__ = getattr(function, "__qualname__", kind)
        self.__module__ = getattr(function, "__module__", __name__)
        self.__doc__ = function.__doc__
        self.__wrapped__ = function

    def options(
        self,
        *,
        priority: int | _Unset = _UNSET,
        not_before: int | datetime | _Unset | None = _UNSET,
        delay_secs: float | timedelta | _Unset | None = _UNSET,
        idempotency_key: str | _Unset | None = _UNSET,
        max_attempts: int | _Unset | None = _UNSET,
        headers: Mapping[str, str] | _Unset | None = _UNSET,
        expires_at: int | datetime | _Unset | None = _UNSET,
        expires_secs: float | timedelta | _Unset | None = _UNSET,
        unique: Unique | _Unset | None = _UNSET,
        depends_on: Iterable[UUID | JobRecord | JobSpec] | _Unset | None = _UNSET,
        dependency_policy: str | _Unset = _UNSET,
        group: str | _Unset | None = _UNSET,
        cost: int | _Unset = _UNSET,
    ) -> Self:
        """Return a copy of the task with these `Queue.enqueue` arguments overridden.

        A duration may be a `timedelta`, and a time an aware `datetime`. Raises InvalidType for a naive one.
        """
        overrides = {
            "priority": priority,
            "not_before": not_before if not_before is _UNSET else to_epoch_us("not_before", not_before),
            "delay_secs": delay_secs if delay_secs is _UNSET else to_secs(delay_secs),
            "idempotency_key": idempotency_key,
            "max_attempts": max_attempts,
            "headers": headers,
            "expires_at": expires_at if expires_at is _UNSET else to_epoch_us("expires_at", expires_at),
            "expires_secs": expires_secs if expires_secs is _UNSET else to_secs(expires_secs),
            "unique": unique,
            "depends_on": depends_on,
            "dependency_policy": dependency_policy,
            "group": group,
            "cost": cost,
        }
        copy = object.__new__(type(self))
        copy.__dict__.update(self.__dict__)
        copy.defaults = {**self.defaults, **{name: value for name, value in overrides.items() if value is not _UNSET}}
        return copy

    @property
    def _is_internal(self) -> bool:
        """Whether the handler belongs to the queue itself."""
        return self.kind in CONTROL_KINDS or bool(self.limits.guarded)

    def _arguments(self, job: Job) -> dict[str, Any]:
        """Decode the handler's arguments from the payload."""
        return {}

    def _warm_up(self) -> None:
        """Do the imports and other set-up that would otherwise count against the time limit of the first job."""
        with suppress(Exception):  # it recurs in that job, which reports it
            tracing.current_headers()
            if warm_up := getattr(getattr(self, "codec", None), "_warm_up", None):
                warm_up(self.keeps_result)
            _ = self.output and self.output.format

    def _annotation_problems(self) -> Iterable[str]:
        """Describe how the handler's annotations would make its jobs fail."""
        return ()

    def _spec(self, spec_class: type[S], payload: bytes) -> S:
        """Build a `JobSpec`, adding the current trace context to its headers."""
        options = tracing.with_context(self.defaults) if tracing.is_enabled() else self.defaults
        return spec_class(self.kind, payload, **options)

    def _enqueue(self, queue: Queue, scope: Scope, payload: bytes) -> JobRecord:
        options = tracing.with_context(self.defaults) if tracing.is_enabled() else self.defaults
        return queue.enqueue(scope, self.kind, payload, **options)

    def __repr__(self) -> str:
        return f"<task {self.kind}: {self.__module__}.{self.__qualname__}>"


class BytesTask(_Task[R]):
    """A task without a codec. Its handler reads the raw `job.payload`."""

    def __call__(self, job: Job) -> R:
        return self.__wrapped__(job)

    def run(self, job: Job) -> R:
        """Call the handler."""
        return self.function(job)

    def encoded(self, returned: object) -> bytes | None:
        """Convert a return value to the stored result. Raises TypeError unless it is bytes-like or None."""
        if returned is not None and not isinstance(returned, (bytes, bytearray, memoryview)):
            raise TypeError(f"a task without a codec returns bytes or None, not {type(returned).__name__}")
        return None if returned is None else bytes(returned)

    def spec(self, payload: bytes = b"") -> JobSpec:
        """Build a `JobSpec` for `Queue.enqueue_many`."""
        return self._spec(JobSpec, payload)

    def enqueue(self, queue: Queue, scope: Scope, payload: bytes = b"") -> JobRecord:
        """Enqueue a job for this task; see `Queue.enqueue`."""
        return self._enqueue(queue, scope, payload)


class Task(_Task[R], Generic[P, R]):
    """A task whose arguments are encoded in the payload by a codec."""

    def __init__(
        self,
        kind: str,
        function: Callable[..., R],
        limits: Limits,
        defaults: dict[str, Any],
        keeps_result: bool,
        codec: Codec | CodecFactory,
    ) -> None:
        super().__init__(kind, function, limits, defaults, keeps_result)
        self._signature = payload_signature(function, is_batch=limits.batch is not None)
        self._binder = Binder(self._signature)
        if isinstance(codec, CodecFactory):
            codec = self._create_codec(codec)
        self.codec = codec
        self._result_codec = codec if isinstance(codec, ResultCodec) else None  # this check takes 30 µs
        if keeps_result and self._result_codec is None:
            raise ConfigError(f"codec {codec.name} must define encode_result and decode_result to use keeps_result")

    def __call__(self, job: Job, *args: P.args, **kwargs: P.kwargs) -> R:
        return self.__wrapped__(job, *args, **kwargs)

    def run(self, job: Job) -> R:
        """Decode the payload and call the handler. Raises BadPayload if it is malformed or has the wrong arguments."""
        return self.function(job, **self._arguments(job))

    def _create_codec(self, factory: CodecFactory) -> Codec:
        return factory.for_handler(self.__wrapped__, self._signature.parameters.keys())

    def _annotation_problems(self) -> Iterable[str]:
        return self.codec._annotation_problems(self.keeps_result) if isinstance(self.codec, TypedCodec) else ()

    def _arguments(self, job: Job) -> dict[str, Any]:
        try:
            arguments = self.codec.decode(job.payload)
        except ConfigError:  # the task is at fault, so a corrected worker can still run the job
            raise
        except Exception as error:  # a custom codec can raise anything
            raise BadPayload(f"not {self.codec.name}: {error}") from error
        try:
            self._binder.check(arguments)
        except TypeError as error:
            raise BadPayload(f"the arguments do not fit {self.__qualname__}: {error}") from None
        return arguments

    def encoded(self, returned: object) -> bytes:
        """Encode a return value as the stored result. Codec errors propagate."""
        codec: ResultCodec = self.codec  # type: ignore[assignment]  # the constructor has checked it
        return codec.encode_result(returned)

    def result_of(self, record: JobRecord) -> Any:
        """Decode the handler's return value from a record returned by `Queue.wait` or `Queue.get`.

        Raises InvalidArgument if the job has no result.
        """
        if record.result is None or self._result_codec is None:
            raise InvalidArgument(f"job {record.job_id} is {record.state.name.lower()} and has no result for {self!r}")
        return self._result_codec.decode_result(record.result)

    def spec(self, *args: P.args, **kwargs: P.kwargs) -> JobSpec:
        """Build a `JobSpec` for `Queue.enqueue_many`. Raises TypeError if the arguments do not match the handler."""
        return self._spec(JobSpec, self.codec.encode(self._binder.bind(args, kwargs)))

    def enqueue(self, queue: Queue, scope: Scope, *args: P.args, **kwargs: P.kwargs) -> JobRecord:
        """Enqueue a job; see `Queue.enqueue`. Raises TypeError if the arguments do not match the handler."""
        return self._enqueue(queue, scope, self.codec.encode(self._binder.bind(args, kwargs)))


class BytesBatchTask(BytesTask[R]):
    """A task without a codec whose handler receives a list of jobs."""

    def __call__(self, jobs: list[Job]) -> R:  # type: ignore[override]
        return self.__wrapped__(jobs)

    def run(self, job: Job) -> R:
        """Call the handler with a batch of one job."""
        return self.function([job])


class BatchTask(Task[P, R]):
    """A task with a codec whose handler receives a list of jobs and, for each other parameter, a list of their values.

    `enqueue`, `spec` and `result_of` concern a single job.
    """

    def __call__(self, jobs: list[Job], *args: list[Any], **kwargs: list[Any]) -> R:  # type: ignore[override]
        return self.__wrapped__(jobs, *args, **kwargs)

    def run(self, job: Job) -> R:
        """Decode the payload and call the handler with a batch of one job."""
        return self.function([job], **{name: [value] for name, value in self._arguments(job).items()})

    def _create_codec(self, factory: CodecFactory) -> Codec:
        names = self._signature.parameters.keys()
        try:
            return factory.for_handler(single_job_function(self.function, self._signature, self.keeps_result), names)
        except ConfigError as error:
            if isinstance(factory, Typed) and isinstance(error.__cause__, NameError):  # it may be defined further down
                return factory.for_handler(self.function, names, is_batch=True)
            raise


AnyTask = BytesTask[Any] | Task[..., Any]


class TaskWrapper:
    """An object that takes the place of a task in its module, as those of an `App` do."""

    task: Task[..., Any]
    """The task that a worker runs."""

    def _enter_process(self, state: Any) -> None:
        """Prepare a child process that has just imported this object, given the state of the worker's task."""


def unwrap_task(value: object) -> object:
    """Return the task of a `TaskWrapper`, or any other value unchanged."""
    return value.task if isinstance(value, TaskWrapper) else value


class HandlerOptions(TypedDict, total=False):
    """The options that `task` shares with `App.task` and `App.workflow`."""

    timeout_secs: float | timedelta | None
    progress_secs: float | timedelta | None
    retries_timeout: bool
    concurrency: int | None
    priority: int
    max_attempts: int | None
    cost: int
    keeps_result: bool
    output: Any
    on_cancel: OnCancel


class _TaskOptions(HandlerOptions, total=False):
    process: bool


class _BatchDecorator(Protocol):
    """Type checkers can derive the parameters of `enqueue` only from a handler with one list of values."""

    @overload
    def __call__(self, function: Callable[[list[Job], list[T]], R], /) -> BatchTask[[T], R]: ...

    @overload
    def __call__(self, function: Callable[Concatenate[list[Job], ...], R], /) -> BatchTask[..., R]: ...


@overload
def task(
    kind: str, *, codec: None = None, **options: Unpack[_TaskOptions]
) -> Callable[[Callable[[Job], R]], BytesTask[R]]: ...


@overload
def task(
    kind: str, *, codec: Codec | CodecFactory, **options: Unpack[_TaskOptions]
) -> Callable[[Callable[Concatenate[Job, P], R]], Task[P, R]]: ...


@overload
def task(
    kind: str,
    *,
    batch: int,
    batch_wait_secs: float | timedelta | None = ...,
    codec: None = None,
    **options: Unpack[_TaskOptions],
) -> Callable[[Callable[[list[Job]], R]], BytesBatchTask[R]]: ...


@overload
def task(
    kind: str,
    *,
    batch: int,
    batch_wait_secs: float | timedelta | None = ...,
    codec: Codec | CodecFactory,
    **options: Unpack[_TaskOptions],
) -> _BatchDecorator: ...


def task(
    kind: str,
    *,
    codec: Codec | CodecFactory | None = None,
    process: bool = False,
    timeout_secs: float | timedelta | None = None,
    progress_secs: float | timedelta | None = None,
    retries_timeout: bool = True,
    concurrency: int | None = None,
    priority: int = 128,
    max_attempts: int | None = None,
    cost: int = 1,
    keeps_result: bool = False,
    batch: int | None = None,
    batch_wait_secs: float | timedelta | None = None,
    output: Any = None,
    on_cancel: OnCancel = "notify",
) -> Any:
    """Declare a function as the handler for jobs of `kind`.

    A plain function runs in a thread, or in a spawned child process with `process=True`. An `async def` runs on the
    worker's event loop.

    timeout_secs: time limit for one attempt. Exceeding it stops the attempt and fails it with cause "timeout".
    progress_secs: time limit between calls to `job.progress()`, enforced in the same way.
    retries_timeout: whether the job is retried after either timeout.
    concurrency: maximum number of running jobs, or batches, of this kind per worker.
    priority, max_attempts, cost: defaults for jobs enqueued through the task.
    keeps_result: store the return value as the job's result. Without a codec it must be bytes or None.
    batch: call the handler with a list of up to this many jobs, at most 1,000. It returns None, or a list with a result
        or an exception for each job. With a codec, each further parameter receives a list with one value per job.
    batch_wait_secs: how long a partial batch waits for more jobs; 0.05 by default.
    output: the type of the values that the handler passes to `job.emit`, such as `str`.
    on_cancel: "notify" sets `job.lost` within a second of a cancellation. "interrupt" also cancels a coroutine, once,
        or kills a task process; a thread only gets `job.lost`. A batch is interrupted when all its unfinished jobs are
        cancelled. The slot stays occupied until the handler and its `asyncio.to_thread` calls have ended.

    See `App.task` for the rules of batches, `WorkflowOptions` for timeouts and codecs, and `TaskOptions` for processes.

    Raises ConfigError for invalid settings.
    """

    def decorate(function: Callable[..., Any]) -> Any:
        limits = Limits(
            timeout_secs=to_secs(timeout_secs),
            progress_secs=to_secs(progress_secs),
            retries_timeout=retries_timeout,
            concurrency=concurrency,
            is_async=is_async_handler(awaiting(function, is_process=process)),
            is_process=process,
            batch=batch,
            batch_wait_secs=to_secs(batch_wait_secs),
            on_cancel=on_cancel,
        )
        defaults = {"priority": priority, "max_attempts": max_attempts}
        if cost != 1:  # every argument slows down an enqueue
            defaults["cost"] = cost
        common = kind, function, limits, defaults, keeps_result
        if codec is None:
            declared: AnyTask = (BytesTask if batch is None else BytesBatchTask)(*common)
        else:
            declared = (Task if batch is None else BatchTask)(*common, codec)
        if output is not None:
            declared.output = OutputType(output)
            declared.function = with_output(declared.function, is_async=limits.is_async)
        return declared

    if not isinstance(kind, str):
        raise ConfigError(f"@task requires a job kind, as in @task('ingest:pdf'), not {kind!r}")
    try:
        check.name("kind", kind, MAX_KIND_BYTES)
        check.integer("cost", cost, 0, MAX_COST)
    except InvalidArgument as error:
        raise ConfigError(str(error)) from None
    return decorate
