"""Runs one attempt of a Django task in a worker thread."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Coroutine
from contextlib import suppress
from functools import partial
from inspect import iscoroutinefunction
from typing import Any

from asgiref.sync import async_to_sync
from django.db import close_old_connections, connections
from django.utils import timezone

from telha_queue.contrib.django.framework import TaskContext, TaskResult, TaskResultStatus, signals
from telha_queue.contrib.django.options import is_testing
from telha_queue.contrib.django.results import describe_error, encode_json, parse_error
from telha_queue.errors import JobError, PayloadTooLarge
from telha_queue.worker import ErrorRules, Job, Released
from telha_queue.worker.execution.event_loop import LoopExecutor


def run_attempt(job: Job, result: TaskResult[Any], rules: ErrorRules, sender: type) -> bytes:
    """Call the task and send its signals. Returns the encoded return value, or raises the task's exception.

    As around a request, this thread's database connections are closed if they are broken or past CONN_MAX_AGE.
    """
    close_old_connections()
    try:
        signals.task_started.send_robust(sender, task_result=result)
        encoded = _call(job, result)
    except Released:
        raise
    except BaseException as error:
        detail = describe_error(error)
        with suppress(JobError):  # the worker still records the failure, without the exception's module
            job.stats(detail)
        if not rules.passes(error) or job.attempt >= (job.record.max_attempts or job.queue.config.max_attempts):
            result.errors.append(parse_error(detail))
            _finish(job, result, "FAILED", sender)  # receivers expect sys.exc_info() to be set
        raise
    else:
        object.__setattr__(result, "_return_value", json.loads(encoded))
        _finish(job, result, "SUCCESSFUL", sender)
        return encoded
    finally:
        close_old_connections()
        if is_testing():  # a persistent connection would keep the runner from dropping the test database
            connections.close_all()


def _call(job: Job, result: TaskResult[Any]) -> bytes:
    context = [TaskContext(task_result=result)] if result.task.takes_context else []
    call = partial(result.task.func, *context, *result.args, **result.kwargs)
    # async_to_sync runs a new event loop, and sends the coroutine's ORM calls back to this thread and its connections.
    encoded = encode_json(async_to_sync(_await)(job, call) if iscoroutinefunction(result.task.func) else call())
    if len(encoded) > (limit_bytes := job.queue.config.max_payload_bytes):
        raise PayloadTooLarge("the return value", size_bytes=len(encoded), limit_bytes=limit_bytes)
    return encoded


async def _await(job: Job, call: Callable[[], Coroutine[Any, Any, object]]) -> object:
    """Cancel the coroutine when the lease ends. Otherwise its loop's threads would keep a worker from exiting."""
    running = asyncio.current_task()
    assert running is not None
    running.get_loop().set_default_executor(LoopExecutor(1))
    job.lost.on_set(partial(running.get_loop().call_soon_threadsafe, running.cancel))
    return await call()


def _finish(job: Job, result: TaskResult[Any], status: str, sender: type) -> None:
    if not job.lost:  # otherwise the outcome is discarded
        object.__setattr__(result, "status", TaskResultStatus(status))
        object.__setattr__(result, "finished_at", timezone.now())
        signals.task_finished.send_robust(sender, task_result=result)
