"""The task backend, and one attempt of its tasks in a worker thread."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Collection, Coroutine, Iterator
from contextlib import suppress
from functools import partial
from inspect import iscoroutinefunction
from typing import Any, NamedTuple
from uuid import UUID

from asgiref.sync import async_to_sync
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.db import connections
from django.utils import timezone

from telha_queue import JobState, Queue, Scope, worker
from telha_queue._internal.locks import cached_property
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.app.handlers import current_job, task_handler
from telha_queue.config import MAX_KINDS, MAX_SECS
from telha_queue.contrib.django.catalog import Catalog, common_kind, load_catalog
from telha_queue.contrib.django.framework import (
    BaseTaskBackend,
    InvalidTask,
    Task,
    TaskContext,
    TaskResult,
    TaskResultDoesNotExist,
    TaskResultStatus,
    signals,
)
from telha_queue.contrib.django.options import Options, parse_options
from telha_queue.contrib.django.results import (
    PRIORITY_OFFSET,
    UnknownTask,
    build_result,
    describe_error,
    encode_call,
    encode_json,
    load_result,
    parse_error,
    set_return_value,
)
from telha_queue.errors import ConfigError, JobError, JobNotFound
from telha_queue.facade.arguments import too_large
from telha_queue.worker import ErrorRules, Job, Released
from telha_queue.worker.execution.event_loop import LoopExecutor


class TelhaBackend(BaseTaskBackend):
    """Stores Django tasks in a shared directory, on a queue server or in PostgreSQL. It connects on first use.

    A job's priority is 128 minus its task's, and its kind is "QUEUE:MODULE.FUNCTION". It instead has the kind
    "QUEUE:task", and the task's name as its group, if:
    - the task is not in a `tasks` module or TASK_MODULES;
    - `using()` sent it to another queue or backend;
    - its kind would be longer than 128 bytes; or
    - the backend has more than 64 tasks and queues in total.

    Pauses and limits on the task's own kind then do not apply to it.

    A deploy can thus change a task's kind. A worker also leases the kinds of the jobs that are unfinished when it
    starts, up to 64 kinds in all. If `telha workers` lists an old kind without a worker, restart a worker.
    """

    supports_async_task = True
    supports_defer = True
    supports_get_result = True
    supports_priority = True

    @property
    def queue(self) -> Queue:
        """This process's `Queue`, which opens on first use and again after a fork. Do not close it.

        Django's tests get a queue in memory by default, which ignores DATABASE and `completing(using=...)`. Each
        process of `--parallel` has its own. The test runner must call `setup_test_environment`.

        To test with a worker in another process, use `override_settings` with a PATH or ADDRESS that the project's
        settings do not name; a directory and its `telha.sock` count as one. `clear` then removes only the tasks that
        this process enqueued. A settings module for tests also needs `"ISOLATE_TESTS": False`. Do not put the queue in
        Django's test database, because its connections would keep Django from dropping it.
        """
        return self._options.open_queue()

    @property
    def scope(self) -> Scope:
        """The scope of this backend's jobs."""
        return self._options.scope

    def enqueue(self, task: Task[..., Any], args: Any, kwargs: Any) -> TaskResult[Any]:
        """Store a task. With the option DATABASE, it joins that connection's open transaction.

        In arguments and return values, tuples become lists, keys become strings, and NaN is rejected.
        """
        self.validate_task(task)
        if self._catalog.find(task.module_path) is None:
            raise InvalidTask(f"a worker could not find {task.module_path}; assign the task to a name in its module")
        not_before = None if task.run_after is None else max(0, round(task.run_after.timestamp() * 1_000_000))
        if not_before is not None and not_before > self.queue.now_us() + MAX_SECS * 1_000_000:
            raise InvalidTask(f"run_after must be at most ten years from now, not {task.run_after}")
        payload, kind = encode_call(task, args, kwargs), self._catalog.kind_of(task)
        queue, database = self.queue, self._options.database
        if database is not None and not self._options.is_isolated and not connections[database].get_autocommit():
            queue = queue.using(connections[database])
        handler = self._handler(kind).options(
            priority=PRIORITY_OFFSET - int(task.priority),
            not_before=not_before,
            group=task.module_path if kind == common_kind(task.queue_name) else None,  # shows the task in listings
        )
        job, call = handler.enqueue(queue, self.scope, payload), json.loads(payload)
        self._options.note_enqueued(job.job_id)
        result = build_result(job, task, call["args"], call["kwargs"], self.alias)
        signals.task_enqueued.send(type(self), task_result=result)
        return result

    def get_result(self, result_id: str) -> TaskResult[Any]:
        """Read a task's current result. Raises TaskResultDoesNotExist, also if the task or its queue was removed.

        `worker_ids` and `attempts` count every run, even one that a shutdown interrupted, which MAX_ATTEMPTS does not
        count. `errors` has each failed run, with up to 4 KiB of traceback; a lost worker or a cancellation appears as
        `TaskAborted`. After many attempts, the oldest errors are dropped and the oldest worker ids are empty.
        """
        try:
            job_id = UUID(str(result_id))
        except ValueError:
            raise TaskResultDoesNotExist(result_id) from None
        try:
            return load_result(self.queue.get(self.scope, job_id), self._catalog, self.alias)
        except (JobNotFound, UnknownTask, InvalidTask, worker.BadPayload) as error:
            raise TaskResultDoesNotExist(result_id) from error

    def clear(self) -> None:
        """Discard the tasks that tests have enqueued. Raises ImproperlyConfigured for the project's own queue."""
        self._options.clear_test_queue()

    def create_worker(self, queue_names: Collection[str] = (), **settings: Any) -> worker.Worker:
        """Create a `Worker`, with these `settings`, for the given queues or else all QUEUES. Raises ConfigError.

        If QUEUES is empty, the queues must be named. A job with an unknown task is retried, in case a newer worker
        knows it. An async task gets its own event loop, and is cancelled if its lease ends.

        RETRY_ON always includes BacklogFull.

        Database connections are treated as by `manage_connections`. The worker also turns on CONN_HEALTH_CHECKS in its
        process, so a connection that dropped while idle fails no task.

        `telha_queue.current_job()` returns a task's `Job`. The `value` of its `completing` becomes the return value. An
        async task calls `completing(using=...)` where it can use `atomic()`: in a function passed to `sync_to_async`.

        `task_started` is sent for each run, and `task_finished` when a run succeeds or fails for the last time, except
        with `TaskAborted`. The outcome is not yet stored then, so do not refresh the signal's `task_result`. After
        `completing`, success is signalled if that has committed when the task ends. An exception in a receiver of these
        signals is logged, and does not affect the task.
        """
        if "rules" in settings:
            raise ConfigError("the backend's RETRY_ON option decides which errors are retried; remove rules")
        names = sorted(queue_names or self.queues)
        if not names:
            raise ConfigError(f"QUEUES of backend {self.alias!r} is empty, so name the queues that the worker runs")
        if self.queues and (unknown := [name for name in names if name not in self.queues]):
            raise ConfigError(f"unknown queue {unknown[0]!r}; QUEUES has {', '.join(sorted(self.queues))}")
        counts = self.queue.counts_by_kind(self.scope)
        unfinished = [kind for kind, count in counts.items() if count[JobState.PENDING] or count[JobState.LEASED]]
        handlers = [self._handler(kind) for kind in self._catalog.worker_kinds(names, unfinished)]
        for database in connections.settings.values():  # otherwise a dropped connection would fail the next task
            database["CONN_HEALTH_CHECKS"] = True
        return worker.Worker(self.queue, tasks=handlers, scope=self.scope, rules=self._options.rules, **settings)

    def check(self, **kwargs: Any) -> Iterator[checks.CheckMessage]:
        """Check the settings and import the task modules, without opening the queue.

        The messages are:
        - telha_queue.E001: an option is invalid, or a task module cannot be imported.
        - telha_queue.E002: a queue name is unprintable or longer than 123 bytes.
        - telha_queue.E003: DATABASE is not PostgreSQL.
        - telha_queue.W001: there are more than 64 tasks and queues.
        """
        try:
            kinds_needed = self._catalog.kinds_needed
        except (ImproperlyConfigured, ImportError) as error:
            yield checks.Error(str(error), id="telha_queue.E001")
            return
        database = self._options.database
        # The vendor is "unknown" if no database is configured, as during a build.
        if database is not None and connections[database].vendor not in ("postgresql", "unknown"):
            yield checks.Error(
                f"TASKS[{self.alias!r}]: DATABASE must be PostgreSQL, but {database!r} is "
                f"{connections[database].display_name}",
                hint="Name the database that holds the queue, or remove DATABASE and use transaction.on_commit.",
                id="telha_queue.E003",
            )
        for name in sorted(self.queues):
            try:
                self._handler(common_kind(name))
            except ConfigError as error:
                yield checks.Error(f"TASKS[{self.alias!r}]: cannot use queue {name!r}: {error}", id="telha_queue.E002")
        if kinds_needed > MAX_KINDS:
            yield checks.Warning(
                f"TASKS[{self.alias!r}] has {kinds_needed} tasks and queues, but a backend uses at most {MAX_KINDS} "
                "job kinds, so the tasks of each queue share one kind",
                hint="Tasks run as usual. To pause or limit a single task by its kind, move it to another backend.",
                id="telha_queue.W001",
            )

    @cached_property
    def _options(self) -> Options:
        """Validated on first use, so that a mistake is reported by the system checks and not by `@task`."""
        return parse_options(self.alias, self.options)

    @property
    def _catalog(self) -> Catalog:
        return load_catalog(self.alias, frozenset(self.queues), self._options.task_modules)

    @cached_property
    def _function(self) -> Callable[[Job], object]:
        return task_handler(self._run)

    def _handler(self, kind: str) -> worker.BytesTask[object]:
        handler = worker.task(kind, keeps_result=True, max_attempts=self._options.max_attempts)(self._function)
        vars(handler)["encoded"] = _encode_result
        return handler

    def _run(self) -> object:
        job = current_job()
        try:
            result = load_result(job.record, self._catalog, self.alias)
        except UnknownTask as error:  # during a deployment, the next attempt may reach a newer worker
            raise worker.Retry(str(error)) from None
        return run_attempt(job, result, self._options.rules, type(self))


class _Returned(NamedTuple):
    """A task's value as it was before `task_finished`, whose receivers may change the object."""

    encoded: bytes


def _encode_result(value: object) -> bytes:
    """Encode what `run_attempt` has returned, or the `value` of `Job.completing`."""
    return value.encoded if isinstance(value, _Returned) else encode_json(value)


def run_attempt(job: Job, result: TaskResult[Any], rules: ErrorRules, sender: type) -> _Returned | None:
    """Call the task and send its signals. Returns the task's value, if any, or raises its exception."""
    try:
        signals.task_started.send_robust(sender, task_result=result)
        value, encoded = _call(job, result)
    except BaseException as error:
        if not _finish_if_completed(job, result, sender) and not (job._has_committed or isinstance(error, Released)):
            _fail(job, result, rules, error, sender)
        raise
    if job._has_written_outcome:
        _finish_if_completed(job, result, sender)
    elif not job.lost:  # otherwise the outcome is discarded
        set_return_value(result, encoded)
        _finish(result, "SUCCESSFUL", sender)
    return None if value is None else _Returned(encoded)


def _call(job: Job, result: TaskResult[Any]) -> tuple[object, bytes]:
    context = [TaskContext(task_result=result)] if result.task.takes_context else []
    call = partial(result.task.func, *context, *result.args, **result.kwargs)
    # async_to_sync runs a new event loop, and sends the coroutine's ORM calls back to this thread and its connections.
    value = async_to_sync(_await)(job, call) if iscoroutinefunction(result.task.func) else call()
    encoded = encode_json(value)
    if len(encoded) > (limit_bytes := job.queue.config.max_payload_bytes):
        raise too_large("the return value", len(encoded), limit_bytes)
    return value, encoded


async def _await(job: Job, call: Callable[[], Coroutine[Any, Any, object]]) -> object:
    """Cancel the coroutine when the lease ends. Otherwise its loop's threads would keep a worker from exiting."""
    running = asyncio.current_task()
    assert running is not None
    running.get_loop().set_default_executor(LoopExecutor(1))
    job.lost.on_set(partial(running.get_loop().call_soon_threadsafe, running.cancel))
    return await call()


def _fail(job: Job, result: TaskResult[Any], rules: ErrorRules, error: BaseException, sender: type) -> None:
    """Record the exception's class, and report a last failure. Receivers expect `sys.exc_info()` to be set."""
    detail = describe_error(error)
    with suppress(JobError):  # the worker still records the failure, without the exception's module
        # Unlike `job.stats`, this works after a rollback of `completing`, and never waits for the task's own lock.
        skipping_locked(job.queue.stats, job.record, detail)
    is_last = not rules.passes(error) or job.attempt >= job._attempt_limit()
    if is_last and not job.lost:
        result.errors.append(parse_error(detail))
        _finish(result, "FAILED", sender)


def _finish_if_completed(job: Job, result: TaskResult[Any], sender: type) -> bool:
    """Report a task that has committed `Job.completing`. Only the stored job shows whether its transaction did."""
    if job._completion is not None and (deferred := job._completion.work):  # the worker is about to complete the job
        set_return_value(result, deferred.changes[0].result)
        _finish(result, "SUCCESSFUL", sender)
        return True
    if job._has_written_outcome:
        with suppress(JobError):
            stored = job.queue.get(job.scope, job.job_id)
            if stored.state == JobState.COMPLETED and stored.lease_generation == job.record.lease_generation:
                set_return_value(result, stored.result)
                _finish(result, "SUCCESSFUL", sender)
                return True
    return False


def _finish(result: TaskResult[Any], status: str, sender: type) -> None:
    object.__setattr__(result, "status", TaskResultStatus(status))
    object.__setattr__(result, "finished_at", timezone.now())
    signals.task_finished.send_robust(sender, task_result=result)
