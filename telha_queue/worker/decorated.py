"""Runs an `async def` handler that is hidden behind a plain decorator.

Such a decorator usually returns the coroutine, but it may block, or run the coroutine itself. It is therefore
never called on the event loop. One that may run the coroutine makes a sync handler, whose middleware shares its thread.
"""

from __future__ import annotations

import ast
import asyncio
import inspect
import logging
import threading
from collections.abc import Callable
from contextvars import copy_context
from functools import update_wrapper
from textwrap import dedent
from typing import Any

from telha_queue.worker.codecs.signatures import is_async_callable
from telha_queue.worker.job import Job
from telha_queue.worker.logs import current_job

log = logging.getLogger("telha_queue.worker")


def awaiting(function: Callable[..., Any], *, is_process: bool = False, is_async: bool = False) -> Callable[..., Any]:
    """Return a handler that awaits what the decorator returns. Any other kind of function is returned unchanged.

    `is_async` says that the caller knows the handler to be async, whatever its wrappers show.
    """
    if is_async_callable(function) or not is_async_callable(inspect.unwrap(function, stop=is_async_callable)):
        return function
    first_run = threading.Lock()  # never released

    def call(*args: Any, **kwargs: Any) -> Any:
        value = function(*args, **kwargs)
        is_unawaited = inspect.iscoroutine(value) and asyncio._get_running_loop() is None
        if not is_unawaited or (args and _is_direct_call(function, args[0])):
            return value
        if first_run.acquire(blocking=False):
            record = current_job.get()
            log.warning(
                "each job of task %r gets a new event loop, on which shared connections and pools fail, because it has "
                "a plain decorator; to use one loop, make the outermost wrapper async def",
                getattr(function, "__name__", function) if record is None else record.kind,
            )
        return asyncio.run(value)

    async def call_async(*args: Any, **kwargs: Any) -> Any:
        value, context = await asyncio.to_thread(lambda: (function(*args, **kwargs), copy_context()))
        for variable, setting in context.items():
            variable.set(setting)
        return await value if inspect.isawaitable(value) else value

    is_sync = is_process or not (is_async or is_async_callable(inspect.unwrap(function, stop=_decides_mode)))
    return update_wrapper(call if is_sync else call_async, function)


def _is_direct_call(function: Callable[..., Any], first: object) -> bool:
    """Whether a test or another handler has called `task.run(job)`, and so expects the coroutine."""
    job = first[0] if isinstance(first, list) and first else first
    return isinstance(job, Job) and inspect.unwrap(job._task) is not inspect.unwrap(function)


def _decides_mode(layer: Callable[..., Any]) -> bool:
    return is_async_callable(layer) or not _passes_through(layer)


def _passes_through(wrapper: Any) -> bool:
    """Whether a wrapper's source shows that it only ever returns what the wrapped function returns.

    Do not refine this rule: any change would move existing tasks to another event loop.
    """
    try:
        nodes = list(ast.walk(ast.parse(dedent(inspect.getsource(wrapper.__code__)))))
        closure = inspect.getclosurevars(wrapper).nonlocals
    except (AttributeError, OSError, SyntaxError, TypeError, ValueError):
        return False
    if sum(isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) for node in nodes) != 1:
        return False

    def is_wrapped_call(value: ast.expr | None) -> bool:
        return isinstance(value, ast.Call) and closure.get(ast.unparse(value.func)) is wrapper.__wrapped__

    def is_its_result(value: ast.expr | None) -> bool:
        if not isinstance(value, ast.Name):
            return is_wrapped_call(value)
        stores = [n for n in nodes if isinstance(n, ast.Name) and n.id == value.id and isinstance(n.ctx, ast.Store)]
        return any(isinstance(n, ast.Assign) and n.targets == stores and is_wrapped_call(n.value) for n in nodes)

    return {is_its_result(node.value) for node in nodes if isinstance(node, ast.Return)} == {True}
