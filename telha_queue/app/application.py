"""The `App` class."""

from __future__ import annotations

import logging
import os
import time
from collections.abc import Callable, Coroutine, Generator, Iterable, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any, Concatenate, ParamSpec, Protocol, TypeVar, Unpack, overload
from uuid import UUID

from telha_queue._internal.retry_period import DEFAULT_PERIOD_SECS
from telha_queue._internal.times import secs_text, to_secs
from telha_queue.app.definitions import has_ambiguous_name, redefines
from telha_queue.app.handlers import call_directly, task_handler, tolerate_removed_fields, workflow_handler
from telha_queue.app.handles import WorkflowHandle
from telha_queue.app.inline_queue import InlineQueue
from telha_queue.app.location import Location
from telha_queue.app.on_dead import reaction_of
from telha_queue.app.options import JobOptions, TaskOptions, WorkerOptions, WorkflowOptions
from telha_queue.app.source import QueueSource
from telha_queue.app.tasks import AppTask, AsyncAppTask, AsyncWorkflow, BoundTask, Workflow, as_job_id
from telha_queue.app.undeclared import UndeclaredTask
from telha_queue.config import CONTROL_KINDS, MAX_KIND_BYTES, WAKE_KIND, QueueConfig
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import ConfigError, InvalidArgument, InvalidType, JobError, short_repr
from telha_queue.facade import arguments as check
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock, run_due
from telha_queue.worker import TYPED, Worker, task
from telha_queue.worker.codecs.signatures import is_async_callable
from telha_queue.worker.execution.backoff import Backoff
from telha_queue.worker.execution.inline_loop import InlineLoop
from telha_queue.worker.hooks import Middleware, ResourceFactory, validate_hooks
from telha_queue.worker.leasing.permissions import may_enqueue, require_feature, scope_for_token
from telha_queue.worker.logs import current_job as running_record
from telha_queue.worker.policy import resolve_policy
from telha_queue.worker.reactions import with_guard
from telha_queue.worker.retry_classification import ErrorRules
from telha_queue.worker.scheduling.cron import Recurrence
from telha_queue.worker.selection import Selection, select_tasks
from telha_queue.worker.task import AnyTask, Task
from telha_queue.workflows import CONTROL_TASKS, AsyncFlow, Flow
from telha_queue.workflows.control import wake

P = ParamSpec("P")
R = TypeVar("R")

log = logging.getLogger("telha_queue.worker")

_MAX_LINGER_SECS = 3600


class _TaskDecorator(Protocol):
    @overload
    def __call__(self, function: Callable[P, Coroutine[Any, Any, R]], /) -> AsyncAppTask[P, R]: ...  # type: ignore[overload-overlap]

    @overload
    def __call__(self, function: Callable[P, R], /) -> AppTask[P, R]: ...


class _WorkflowDecorator(Protocol):
    @overload
    def __call__(
        self, function: Callable[Concatenate[AsyncFlow, P], Coroutine[Any, Any, R]], /
    ) -> AsyncWorkflow[P, R]: ...

    @overload
    def __call__(self, function: Callable[Concatenate[Flow, P], R], /) -> Workflow[P, R]: ...


class App:
    """An application's tasks and workflows, and the queue that holds their jobs.

    location: a directory, which is opened in shared mode; a server address, "unix:PATH" or "HOST:PORT"; or a
        PostgreSQL URL. A relative path is resolved now, and the queue is opened, or created, on first use. A function
        that returns the location is called on first use, and never by `testing`.
    scope: the default scope. Wherever an app takes a scope, a string means `Scope.named` and a UUID `Scope.tenant`.
        With None, every job needs `options(scope=...)` or a running job's scope.
    token, tls: for a server; see `connect`.
    config: for a directory or PostgreSQL; see `Queue.open`.
    patience_secs: how long a call to a server or PostgreSQL is retried in an outage; see `connect`.
    lifespan, middleware, rules: the defaults of `worker`, `testing`, `telha worker` and `telha dev`. An argument or
        flag there replaces the default, and a `preset` replaces `rules`.

    Thread-safe, and usable after a fork. Raises ConfigError for invalid settings.

    Put a log handler that enqueues behind `logging.handlers.QueueHandler`. The queue's own threads also log, and the
    handler would otherwise block them while it waits for its write.

    PyInstaller needs no options to freeze an app. With process tasks, call `multiprocessing.freeze_support()` first
    under the `__main__` guard.
    """

    def __init__(
        self,
        location: str | os.PathLike[str] | Callable[[], str | os.PathLike[str]],
        *,
        scope: Scope | UUID | str | None = "app",
        token: str | None = None,
        tls: bool | str = False,
        config: QueueConfig | None = None,
        patience_secs: float | timedelta = DEFAULT_PERIOD_SECS,
        lifespan: Mapping[str, ResourceFactory] | None = None,
        middleware: Iterable[Middleware] = (),
        rules: ErrorRules | None = None,
    ) -> None:
        def locate() -> Location:
            given = location() if callable(location) and not isinstance(location, os.PathLike) else location
            return replace(Location.parse(given, token, tls, config), patience_secs=self._patience_secs)

        patience_secs = to_secs(patience_secs)
        if type(patience_secs) not in (int, float) or not patience_secs >= 0:
            raise ConfigError(f"patience_secs must be a number of at least 0, not {secs_text(patience_secs)}")
        self._config = config
        self._patience_secs = patience_secs
        self._hooks = validate_hooks(middleware, lifespan)
        self._rules = resolve_policy(None, rules=rules).rules
        self._source = QueueSource(locate)
        if isinstance(location, os.PathLike) or not callable(location):
            self._source.known_location = locate()
        self._source.scope = self._optional_scope(scope)
        self._declared: dict[str, BoundTask[..., Any, Any]] = {}

    @property
    def scope(self) -> Scope | Any:
        """The default scope. It is None only with `scope=None`, so type checkers do not require a test for that."""
        return self._source.scope

    @property
    def queue(self) -> Queue:
        """This process's queue. The first use blocks while it is opened. Close it only with `close`."""
        return self._source.queue()

    def close(self) -> None:
        """Close this process's queue, which stops its workers. The next use opens it again."""
        self._source.close()

    @overload
    def task(self, kind: Callable[P, Coroutine[Any, Any, R]], **options: Unpack[TaskOptions]) -> AsyncAppTask[P, R]: ...  # type: ignore[overload-overlap]

    @overload
    def task(self, kind: Callable[P, R], **options: Unpack[TaskOptions]) -> AppTask[P, R]: ...

    @overload
    def task(self, kind: str | None = None, **options: Unpack[TaskOptions]) -> _TaskDecorator: ...

    @overload
    def task(
        self,
        kind: str | None = None,
        *,
        batch: int,
        batch_wait_secs: float | timedelta | None = None,
        **options: Unpack[TaskOptions],
    ) -> Callable[[Callable[..., Any]], AppTask[..., Any]]: ...

    def task(self, kind: str | Callable[..., Any] | None = None, **options: Any) -> Any:
        """Declare a function as a task. `kind` defaults to the function's name; `TaskOptions` lists the options.

        The function takes no job; it can call `current_job`. Its annotations describe the stored arguments and result.
        With `batch`, each parameter receives a list with one value per job, as in `telha_queue.worker.task`, and
        `current_jobs` returns the jobs. Raises ConfigError for invalid options, and for a kind that is taken.

        The parentheses are optional. A function with the same module and qualified name replaces the earlier one, as
        in a notebook or a reload. A worker that already exists keeps the earlier definition. The replaced task then
        enqueues jobs for the new one, unless the two wrap differently named functions, as those from one factory or one
        decorator without `functools.wraps` can. Its `enqueue` and `spec` raise ConfigError in that case.

        Put other decorators below this one, and use `functools.wraps`. A plain decorator over an `async def` is called
        in a thread, and its coroutine is then awaited. That happens on the worker's event loop if the wrapper's source
        shows that it returns the function's result unchanged. Otherwise the task is sync, and each job gets its own
        loop, with one warning. Annotate an async workflow with `AsyncFlow` to keep it async.

        Context variables that one job sets, including the `decimal` context, do not reach the next. A child of
        `os.fork()` exits at the end of the handler or workflow step, with the status that a script would have. It
        stores no outcome, and runs neither middleware nor `atexit` functions.

        A batch opens when a job of its kind is leased in the usual order, and waits `batch_wait_secs`, at most 3,600,
        to fill. Its handler may be async or a process task. These rules also apply to explicit batch tasks:
        - Parameters cannot have defaults. With `TYPED`, annotate each of them and the return value as `list[T]`. A job
          whose payload does not match is dead, and the handler runs without it. Type checkers do not check `enqueue`,
          except for an explicit task with one parameter besides the jobs.
        - The handler returns None, or a list, tuple or NumPy array with one item per job. An exception there applies to
          its job as if raised, and a result that cannot be stored fails only its job. Any other return value makes
          every job dead. So does reordering the handler's lists in place, because results could not be matched to jobs.
        - Raising `Released` or `Throttled` snoozes every job. Other exceptions retry them in smaller batches, after
          their backoff. Until a job runs alone, so does a timeout with `retries_timeout=False`, and so does a permanent
          error, without the backoff.
        - Leases are renewed while the batch fills and runs. A job whose renewal fails before the start is left out; one
          cancelled since its last renewal still reaches the handler. After the start, a lost job's `lost` becomes true
          and its outcome is rejected.
        - At `timeout_secs`, all unfinished jobs time out together. With `progress_secs`, call `progress()` on every job
          until the handler returns, even those already processed or not yet reached. A stalled job fails alone, and the
          handler is stopped when the last job times out.
        - A batch can mix scopes, groups and priorities. Its outcomes are not written atomically, so after a crash some
          of its jobs may run again.
        - Size is counted in jobs, not bytes, so a worker can hold `concurrency` times `batch` payloads in memory. Each
          worker fills its own batches, so more workers mean smaller batches when jobs are scarce.
        """
        return self._decorator("task", kind, options, task_handler, (AppTask, AsyncAppTask))

    @overload
    def workflow(
        self,
        kind: Callable[Concatenate[AsyncFlow, P], Coroutine[Any, Any, R]],
        *,
        retries_before_except: bool = True,
        linger_secs: float | timedelta = 0,
        unordered_branches: bool = False,
        **options: Unpack[WorkflowOptions],
    ) -> AsyncWorkflow[P, R]: ...

    @overload
    def workflow(
        self,
        kind: Callable[Concatenate[Flow, P], R],
        *,
        retries_before_except: bool = True,
        linger_secs: float | timedelta = 0,
        unordered_branches: bool = False,
        **options: Unpack[WorkflowOptions],
    ) -> Workflow[P, R]: ...

    @overload
    def workflow(
        self,
        kind: str | None = None,
        *,
        retries_before_except: bool = True,
        linger_secs: float | timedelta = 0,
        unordered_branches: bool = False,
        **options: Unpack[WorkflowOptions],
    ) -> _WorkflowDecorator: ...

    def workflow(
        self,
        kind: str | Callable[..., Any] | None = None,
        *,
        retries_before_except: bool = True,
        linger_secs: float | timedelta = 0,
        unordered_branches: bool = False,
        **options: Any,
    ) -> Any:
        """Declare a durable workflow: a function whose first parameter is a `Flow`, or an `AsyncFlow` if it is async.

        It is otherwise like `task`. Attempts and backoff count from the last stored step, and `timeout_secs` applies
        to each run between two waits. Every step counts as progress for `progress_secs`.

        A step's transient error is retried, and reaches the function only on the last attempt. With
        `retries_before_except=False`, every error reaches it at once, and what the function raises decides the retry.

        With `unordered_branches=True`, every step of a branch counts as overlapping (see `AsyncFlow`), even if it runs
        alone. Use it if branches can reach their steps in another order in each run, as behind a rate limiter. Branches
        then cannot make equal calls, or call `added` or `removed`. A workflow that was among its branches before the
        option was set may still need `retry(from_step=...)`.

        With `linger_secs`, up to an hour, `wait`, `wait_any` and `sleep` keep the lease and the slot for that long
        before they suspend the workflow, so a short wait causes no replay.

        - The time counts from the start of each wait. A longer sleep suspends at once.
        - At most half of a lane's slots, and of the workflow's `concurrency`, are used in this way. A workflow never
          lingers in a worker with one slot, in `testing`, if a crash would make it dead, or in the wait that a crash
          has interrupted.
        - It is suspended, without using an attempt, when its worker stops, is about to be replaced or waits until it is
          idle, when the wait is cancelled, and when another branch calls the flow.
        - Pauses and limits on `running`, rates and costs act only on a new lease. Under one, a run that has lasted
          `linger_secs` is therefore suspended at its next wait.
        - Its run time includes the wait, but `timeout_secs` and `progress_secs` begin again after each one.
        - Other asyncio tasks and timers go on meanwhile, so code that depends on them is not deterministic. In
          particular, an `asyncio.timeout` counts the wait, and may then cancel a later step.
        - Through a server, it looks every 50 ms for a signal that another worker has delivered.
        """
        secs = to_secs(linger_secs)
        if type(secs) not in (int, float) or not 0 <= secs <= _MAX_LINGER_SECS:
            raise ConfigError(
                f"linger_secs must be from 0 to {_MAX_LINGER_SECS:,}, as a number or a timedelta, "
                f"not {short_repr(linger_secs)}"
            )
        flags: dict[str, Any] = {
            "retries_before_except": retries_before_except,
            "unordered_branches": unordered_branches,
        }
        for name, value in flags.items():
            if not isinstance(value, bool):
                raise ConfigError(f"{name} must be True or False, not {short_repr(value)}")
        if "on_dead" in options:
            raise ConfigError("a workflow has no option on_dead; use flow.defer to clean up after it")
        if unknown := sorted(options.keys() - WorkflowOptions.__optional_keys__):
            raise ConfigError(f"a workflow has no option {unknown[0]}; for a process or a batch, gather a task")
        adapt = partial(workflow_handler, **flags)
        return self._decorator("workflow", kind, options, adapt, (Workflow, AsyncWorkflow), secs)

    @property
    def tasks(self) -> list[AnyTask]:
        """The tasks for a `Worker`: those declared so far, and the queue's own that workflows and `on_dead` need."""
        declared = [each.task for each in self._declared.values()]
        return with_guard([*declared, *(CONTROL_TASKS if self._has_workflows else ())])

    def enqueue(
        self, kind: str, arguments: Mapping[str, Any] | None = None, **options: Unpack[JobOptions]
    ) -> WorkflowHandle[Any]:
        """Enqueue a job of a task or workflow that this process need not have imported. `arguments` are by name.

        If the app has declared the kind, this is the same as `options(...).enqueue(...)` on that task. Otherwise the
        task's own defaults, such as `priority` and `max_attempts`, are unknown, and only the worker checks the
        arguments. They are stored as JSON, for the codecs `TYPED` and `JSON`, and the result is plain JSON data.
        Bytes, NaN and infinities become strings, which only the annotations `bytes` and `float` restore; the app logs
        one warning per kind for each of the two. The handle's methods for signals and steps apply only to a workflow.
        """
        return self._handle_of(self._task_to_enqueue(kind, options).enqueue(**_by_name(arguments))._enqueued)

    async def enqueue_async(
        self, kind: str, arguments: Mapping[str, Any] | None = None, **options: Unpack[JobOptions]
    ) -> WorkflowHandle[Any]:
        """Like `enqueue`."""
        handle = await self._task_to_enqueue(kind, options).enqueue_async(**_by_name(arguments))
        return self._handle_of(handle._enqueued)

    def handle(self, job_id: UUID | str, *, scope: Scope | UUID | str | None = None) -> WorkflowHandle[Any]:
        """Return the handle of a job of any kind, as `enqueue` does.

        `scope` defaults to that of the running job, or else the app's. Raises JobNotFound unless it has the job.
        """
        if scope is None:
            running = running_record.get()
            scope = self.scope if running is None else running.scope
        if scope is None:
            raise InvalidArgument("the app has no default scope; pass the job's scope")
        return self._handle_of(self.queue.get(self._source.as_scope(scope), as_job_id(job_id)))

    async def handle_async(self, job_id: UUID | str, *, scope: Scope | UUID | str | None = None) -> WorkflowHandle[Any]:
        """Like `handle`."""
        return await self._source.in_thread(self.handle, job_id, scope=scope)

    def worker(
        self,
        *,
        scope: Scope | UUID | str | None = None,
        only: Selection = None,
        exclude: Selection = None,
        **options: Unpack[WorkerOptions],
    ) -> Worker:
        """Create a worker for the app's queue, tasks and stored schedules. `options` are those of `Worker`.

        Without `scope` it serves all scopes, or the app's if its token is limited to some. `tasks` adds tasks that
        were declared with `@task`. It runs stored schedules unless the token cannot enqueue. Raises ConfigError if the
        token lacks a permission that workflows or output need, or if the server or the queue's owner is too old.
        Here `prefetch` defaults to "auto".

        `only` and `exclude` choose among the tasks and workflows, by their whole kinds; an unknown kind raises
        ConfigError. A worker that is left without a workflow still delivers signals, if its token allows that.
        """
        if not self._declared and not options.get("tasks"):
            raise ConfigError("the app has no tasks; import the modules that declare them before starting a worker")
        queue, scope = self.queue, self._optional_scope(scope)
        if self._source.location.is_server:
            scope = scope or scope_for_token(queue, self.scope)
            if "stored_schedules" not in options:
                options["stored_schedules"] = may_enqueue(queue, scope)
        extra = options["tasks"] = [*options.get("tasks", ())]
        if all(each.kind != WAKE_KIND for each in (*self.tasks, *extra)) and _has_wake_jobs(queue, scope):
            extra.append(wake)
        options.setdefault("prefetch", "auto")
        settings = self._worker_options(scope=scope, only=only, exclude=exclude, **options)
        if self._has_workflows:
            try:
                require_feature(queue, scope, "workflows")
            except ConfigError:
                if any(isinstance(each, Task) and each.limits.is_workflow for each in settings["tasks"]):
                    raise
                settings["tasks"] = [each for each in settings["tasks"] if each.kind not in CONTROL_KINDS]
        return Worker(queue, **settings)

    @contextmanager
    def testing(
        self,
        *,
        clock: ManualClock | None = None,
        config: QueueConfig | None = None,
        replay: bool = False,
        **options: Any,
    ) -> Generator[InlineQueue]:
        """Replace the app's queue, in every thread, with an empty one in memory, and yield it.

        `Handle.result` then runs the due jobs itself, and moves a manual clock by up to its timeout instead of
        waiting. `clock` defaults to one that starts at the current time, and `config` to the app's. `options` are
        those of `run_due`, which enforces no timeouts and starts no processes. Expired jobs and leases are reaped.
        The app's resources open when jobs are first run, and stay open until the block ends. A `lifespan` that is
        passed here replaces them, and is opened again at each due time.

        With `replay`, each workflow is released and resumed after every step. If it then passes another input, reaches
        another step or ends differently, it dies, and the call that ran it raises JobFailed.

        The block's async jobs share one new event loop, which is not that of an async test. In an async handler, wait
        with `result_async`: `result` blocks the loop, so its jobs run on another.
        """

        def run(queue: InlineQueue, loop: InlineLoop | None) -> list[JobRecord]:
            kept_open = None if "lifespan" in options else queue._lifespan
            return run_due(queue, _loop=loop, _kept_open=kept_open, **self._worker_options(**options))

        source, previous = self._source, self._source.inline
        config = config or self._config or QueueConfig()
        clock = clock or ManualClock(time.time_ns() // 1000)
        try:  # closing the queue ends the jobs' background tasks, which must not reach the real one
            with InlineQueue(config, clock, run, replay, self._hooks) as source.inline:
                yield source.inline
        finally:
            source.inline = previous

    @property
    def _has_workflows(self) -> bool:
        return any(isinstance(each, (Workflow, AsyncWorkflow)) for each in self._declared.values())

    def _task_of(self, kind: str) -> BoundTask[..., Any, Any]:
        return self._declared.get(kind) or UndeclaredTask(self._source, kind)

    def _task_to_enqueue(self, kind: str, options: JobOptions) -> BoundTask[..., Any, Any]:
        if check.name("kind", kind, MAX_KIND_BYTES) in CONTROL_KINDS:
            raise InvalidArgument(f"kind {kind!r} is used by the queue itself; name a task or workflow")
        return self._task_of(kind).options(**options)

    def _handle_of(self, record: JobRecord) -> WorkflowHandle[Any]:
        return WorkflowHandle(self._source, self._task_of(record.kind).task, record)

    def _optional_scope(self, scope: Scope | UUID | str | None) -> Scope | None:
        try:
            return None if scope is None else self._source.as_scope(scope)
        except InvalidArgument as error:
            raise ConfigError(str(error)) from None

    def _worker_options(
        self,
        scope: Scope | UUID | str | None = None,
        tasks: Iterable[AnyTask] = (),
        only: Selection = None,
        exclude: Selection = None,
        **options: Any,
    ) -> dict[str, Any]:
        """Add the app's defaults and tasks. Their copies tell child processes the location, and give ticks a scope."""
        copies = [each.options() for each in self.tasks]
        for each in copies:
            each._process_state = self._source.known_location  # a test does not look it up
            if (recurrence := each.recurrence) and not (recurrence.scope or scope):
                each.recurrence = Recurrence(recurrence.schedule, recurrence.misfire, self.scope)
        return {
            "stored_schedules": True,
            "lifespan": dict(self._hooks.lifespan),
            "middleware": self._hooks.middleware,
            "rules": None if options.get("preset") else self._rules,
            **options,
            "scope": self._optional_scope(scope),
            "tasks": select_tasks([*copies, *tasks], only, exclude),
        }

    def _decorator(
        self,
        name: str,
        kind: str | Callable[..., Any] | None,
        options: dict[str, Any],
        adapt: Callable[[Callable[..., Any]], Callable[..., Any]],
        classes: tuple[type[BoundTask[..., Any, Any]], type[BoundTask[..., Any, Any]]],
        linger_secs: float = 0,
    ) -> Any:
        """Return a decorator that declares a task. `classes` are those for a sync and an async function."""
        if callable(kind):  # used without parentheses
            return self._decorator(name, None, options, adapt, classes, linger_secs)(kind)
        if kind is not None and not isinstance(kind, str):
            raise ConfigError(f"a kind must be a string, not {short_repr(kind)}")
        base, factor, cap = [options.pop(f"backoff_{field}", None) for field in ("base_secs", "factor", "cap_secs")]
        backoff = Backoff(to_secs(base), factor, to_secs(cap)) if [base, factor, cap] != [None] * 3 else None
        on_dead = options.pop("on_dead", None)
        options = {"codec": TYPED, "keeps_result": True, **options}
        if options["codec"] is None:
            raise ConfigError("an App's task needs a codec; for raw payloads, use telha_queue.worker.task")

        def decorate(function: Callable[..., Any]) -> BoundTask[..., Any, Any]:
            handler = adapt(function)
            chosen = getattr(function, "__name__", None) if kind is None else kind
            if chosen is None:
                raise ConfigError(f"{short_repr(function)} has no name; give it a kind, as in app.{name}('resize')")
            earlier = self._declared.get(chosen)
            if chosen in CONTROL_KINDS or (earlier and not redefines(function, earlier.__wrapped__)):
                holder = earlier or "the queue itself"
                raise ConfigError(f"kind {chosen!r} is used by {holder}; choose another with @app.{name}(kind=...)")
            if earlier and has_ambiguous_name(function):
                log.warning("%s was declared again and is replaced; to keep both, give each its own kind", earlier)
            declared = task(chosen, **options)(handler)
            declared.limits.backoff = backoff
            declared.limits.on_dead = None if on_dead is None else reaction_of(declared, on_dead, self._source)
            declared.limits.is_workflow = name == "workflow"
            declared.limits.linger_secs = linger_secs
            vars(declared.function)["__wrapped__"] = function  # for `task_path`, however many adapters there are
            if adapt is task_handler and declared.limits.batch is None and declared.function is handler:
                call_directly(declared, function)
            else:
                tolerate_removed_fields(declared, is_workflow=name == "workflow")
            self._source.quick_kinds.discard(chosen)  # a new definition may have other validators
            self._source.functions[chosen] = function
            bound = self._declared[chosen] = classes[is_async_callable(function)](self._source, declared, function)
            return bound

        return decorate


def _by_name(arguments: Mapping[str, Any] | None) -> Mapping[str, Any]:
    if arguments is None:
        return {}
    if not isinstance(arguments, Mapping) or not all(isinstance(name, str) for name in arguments):
        raise InvalidType(f"arguments must be a dict of values by parameter name, not {short_repr(arguments)}")
    return arguments


def _has_wake_jobs(queue: Queue, scope: Scope | None) -> bool:
    """Whether a worker can run pending wake jobs. They cancel children after a deploy has removed all workflows."""
    with suppress(JobError):
        has_steps = queue.data(STEPS_FAMILY).scan(scope.key if scope else b"", limit=1)  # a count may scan all jobs
        if has_steps and queue.counts(scope, Exact(WAKE_KIND))[JobState.PENDING]:
            require_feature(queue, scope, "workflows")
            return True
    return False
