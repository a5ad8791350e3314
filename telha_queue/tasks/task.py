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

from collections.abc import Callable, Iterable
from contextlib import suppress
from datetime import timedelta
from typing import Any, Concatenate, Generic, ParamSpec, Protocol, Self, TypeVar, Unpack, overload

from telha_queue._internal._worker import Binder
from telha_queue._internal.times import to_secs
from telha_queue.config import CONTROL_KINDS, MAX_KIND_BYTES
from telha_queue.errors import ConfigError, InvalidArgument, InvalidType
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobSpec
from telha_queue.limits import MAX_COST
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks import tracing
from telha_queue.tasks.codecs import BadPayload, Codec, CodecFactory, ResultCodec
from telha_queue.tasks.codecs.signatures import is_async_handler, payload_signature, single_job_function
from telha_queue.tasks.codecs.typed import Typed, TypedCodec
from telha_queue.tasks.cron import Recurrence
from telha_queue.tasks.decorated import awaiting
from telha_queue.tasks.emitting import OutputType, with_output
from telha_queue.tasks.job import Job
from telha_queue.tasks.options import ExplicitJobOptions, ExplicitTaskOptions, JobDefaults, Limits, in_queue_units

P = ParamSpec("P")
R = TypeVar("R")
S = TypeVar("S", bound=JobSpec)
T = TypeVar("T")

_BASE_DEFAULTS = {name: JobSpec._field_defaults[name] for name in ("priority", "max_attempts")}
"""The entries that `Task.defaults` always has."""


class _Task(Generic[R]):
    """Base class of `BytesTask` and `Task`."""

    _comparison: Callable[[bytes, bytes], bool] | None = None
    """Whether two payloads have the same arguments. Set by an `App`."""

    def __init__(
        self, kind: str, function: Callable[..., R], limits: Limits, defaults: dict[str, Any], keeps_result: bool
    ) -> None:
        self.kind = kind
        self.function: Callable[..., R] = awaiting(function, is_process=limits.is_process)
        self.limits = limits
        self.defaults = _BASE_DEFAULTS | defaults
        """Keyword arguments of `Queue.enqueue`."""
        self._has_priority = "priority" in defaults
        """Whether the priority was given. Otherwise a workflow's child inherits its parent's."""
        self.keeps_result = keeps_result
        """Whether the handler's return value is stored as the job's result."""
        self.output: OutputType | None = None
        """The type of the values that the handler emits, if any."""
        self.recurrence: Recurrence | None = None
        """The schedule set by `@periodic`, if any."""
        self._default_arguments: dict[str, Any] = {}
        """In a batch task, the values for a job whose payload lacks them."""
        self._process_state: object = None
        """What a child process passes to `TaskWrapper._enter_process`."""
        self.__name__ = getattr(function, "__name__", kind)
        self.__qualname__ = getattr(function, "__qualname__", kind)
        self.__module__ = getattr(function, "__module__", __name__)
        self.__doc__ = function.__doc__
        self.__wrapped__ = function

    def options(self, **options: Unpack[ExplicitJobOptions]) -> Self:
        """Return a copy of the task with these `Queue.enqueue` arguments overridden.

        They are the keys of `JobOptions`, without `scope`. `depends_on` takes ids, records and specs.
        A duration may be a `timedelta`, and a time an aware `datetime`. Raises InvalidType for a naive one.
        """
        copy = object.__new__(type(self))
        copy.__dict__.update(self.__dict__)
        copy.defaults = self.defaults | in_queue_units("options", options, ExplicitJobOptions.__optional_keys__)
        copy._has_priority = self._has_priority or "priority" in options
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
        self._signature = payload_signature(function)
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
            raise BadPayload(
                f"the arguments do not fit {self.__qualname__}: {error}; for the jobs from before a deploy, give a new "
                "parameter a default, and keep one that was renamed or removed"
            ) from None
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

    `enqueue`, `spec`, `result_of` and the default of a parameter concern a single job.
    """

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        parameters = self._signature.parameters.values()
        self._default_arguments = {each.name: each.default for each in parameters if each.default is not each.empty}
        self._check_defaults()

    def __call__(self, jobs: list[Job], *args: list[Any], **kwargs: list[Any]) -> R:  # type: ignore[override]
        return self.__wrapped__(jobs, *args, **kwargs)

    def run(self, job: Job) -> R:
        """Decode the payload and call the handler with a batch of one job."""
        arguments = self._default_arguments | self._arguments(job)
        return self.function([job], **{name: [value] for name, value in arguments.items()})

    def _check_defaults(self) -> None:
        """Reject a default that was written for the whole list, which every job would receive as its own value."""
        if not (self._default_arguments and isinstance(self.codec, TypedCodec)):
            return
        try:
            with suppress(ConfigError):  # an annotation may name a class that is defined further down
                self.codec.encode(self._default_arguments)
        except InvalidType as error:
            raise ConfigError(
                f"a default of a batch task is one job's value, as in language: list[str] = 'en'; {error}"
            ) from None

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
    _is_copy = False
    """Whether this is the result of a method such as `options`, which no worker knows."""

    def _enter_process(self, state: Any) -> None:
        """Prepare a child process that has just imported this object, given the state of the worker's task."""


def unwrap_task(value: object) -> object:
    """Return the task of a `TaskWrapper`, or any other value unchanged."""
    return value.task if isinstance(value, TaskWrapper) else value


class _BatchDecorator(Protocol):
    """Type checkers can derive the parameters of `enqueue` only from a handler with one list of values."""

    @overload
    def __call__(self, function: Callable[[list[Job], list[T]], R], /) -> BatchTask[[T], R]: ...

    @overload
    def __call__(self, function: Callable[Concatenate[list[Job], ...], R], /) -> BatchTask[..., R]: ...


@overload
def task(
    kind: str, *, codec: None = None, **options: Unpack[ExplicitTaskOptions]
) -> Callable[[Callable[[Job], R]], BytesTask[R]]: ...


@overload
def task(
    kind: str, *, codec: Codec | CodecFactory, **options: Unpack[ExplicitTaskOptions]
) -> Callable[[Callable[Concatenate[Job, P], R]], Task[P, R]]: ...


@overload
def task(
    kind: str,
    *,
    batch: int,
    batch_wait_secs: float | timedelta | None = ...,
    codec: None = None,
    **options: Unpack[ExplicitTaskOptions],
) -> Callable[[Callable[[list[Job]], R]], BytesBatchTask[R]]: ...


@overload
def task(
    kind: str,
    *,
    batch: int,
    batch_wait_secs: float | timedelta | None = ...,
    codec: Codec | CodecFactory,
    **options: Unpack[ExplicitTaskOptions],
) -> _BatchDecorator: ...


def task(
    kind: str,
    *,
    codec: Codec | CodecFactory | None = None,
    batch: int | None = None,
    batch_wait_secs: float | timedelta | None = None,
    **options: Unpack[ExplicitTaskOptions],
) -> Any:
    """Declare a function as the handler for jobs of `kind`.

    A plain function runs in a thread, or in a spawned child process with `process=True`. An `async def` runs on the
    worker's event loop.

    timeout_secs: time limit for one attempt. Exceeding it stops the attempt and fails it with cause "timeout".
    progress_secs: time limit between calls to `job.progress()`, enforced in the same way.
    retries_timeout: whether the job is retried after either timeout; True by default.
    concurrency: maximum number of running jobs, or batches, of this kind per worker.
    priority, max_attempts, cost: defaults for the task's jobs; see `Queue.enqueue`.
    keeps_result: store the return value as the job's result. Without a codec it must be bytes or None.
    batch: call the handler with a list of up to this many jobs, at most 1,000. It returns None, or a list with a result
        or an exception for each job. With a codec, each further parameter receives a list with one value per job.
    batch_wait_secs: how long a partial batch waits for more jobs; 0.05 by default.
    output: the type of the values that the handler passes to `job.emit`, such as `str`.
    on_cancel: "notify", the default, sets `job.lost` within a second of a cancellation. "interrupt" also cancels a
        coroutine, once, or kills a task process; a thread only gets `job.lost`. A batch is interrupted when all its
        unfinished jobs are cancelled. The slot stays occupied until the handler and its `asyncio.to_thread` calls
        have ended.

    See `App.task` for the rules of batches, `WorkflowOptions` for timeouts and codecs, and `TaskOptions` for processes.

    Raises ConfigError for invalid settings.
    """
    settings = in_queue_units("task", options, ExplicitTaskOptions.__optional_keys__)
    defaults = {name: settings.pop(name) for name in options if name in JobDefaults.__optional_keys__}
    is_process = settings.pop("process", False)
    keeps_result = settings.pop("keeps_result", False)
    output = settings.pop("output", None)
    if batch_wait_secs is not None:
        if batch is None:
            raise ConfigError("batch_wait_secs requires a batch size, as in batch=64")
        settings["batch_wait_secs"] = to_secs(batch_wait_secs)

    def decorate(function: Callable[..., Any]) -> Any:
        is_async = is_async_handler(awaiting(function, is_process=is_process))
        limits = Limits(is_async=is_async, is_process=is_process, batch=batch, **settings)
        common = kind, function, limits, defaults, keeps_result
        if codec is None:
            declared: AnyTask = (BytesTask if batch is None else BytesBatchTask)(*common)
        else:
            declared = (Task if batch is None else BatchTask)(*common, codec)
        if output is not None:
            declared.output = OutputType(output)
            declared.function = with_output(declared.function, is_async=is_async)
        return declared

    if not isinstance(kind, str):
        raise ConfigError(f"@task requires a job kind, as in @task('ingest:pdf'), not {kind!r}")
    try:
        check.name("kind", kind, MAX_KIND_BYTES)
        check.integer("cost", defaults.get("cost", 1), 0, MAX_COST)
    except InvalidArgument as error:
        raise ConfigError(str(error)) from None
    return decorate
