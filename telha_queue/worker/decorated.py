"""Runs an `async def` handler that is hidden behind a plain decorator.

Such a decorator usually returns the coroutine, but it may block, or run the coroutine itself. Only a call shows which,
so it is never called on the event loop.
"""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable
from contextvars import copy_context
from functools import update_wrapper
from typing import Any

from telha_queue.worker.codecs.signatures import is_async_callable

_RUNNERS = frozenset(("run", "run_until_complete", "run_coroutine_threadsafe", "async_to_sync"))
"""A decorator that uses one of these names makes a sync handler, whose middleware must stay in its thread."""


def awaiting(function: Callable[..., Any], *, is_process: bool = False) -> Callable[..., Any]:
    """Return a handler that awaits what the decorator returns. Any other kind of function is returned unchanged."""
    if is_async_callable(function) or not is_async_callable(inspect.unwrap(function, stop=is_async_callable)):
        return function

    def call(*args: Any, **kwargs: Any) -> Any:
        value = function(*args, **kwargs)
        return asyncio.run(value) if inspect.iscoroutine(value) else value

    async def call_async(*args: Any, **kwargs: Any) -> Any:
        value, context = await asyncio.to_thread(lambda: (function(*args, **kwargs), copy_context()))
        for variable, setting in context.items():
            variable.set(setting)
        return await value if inspect.isawaitable(value) else value

    is_sync = is_process or not is_async_callable(inspect.unwrap(function, stop=_decides_mode))
    return update_wrapper(call if is_sync else call_async, function)


def _decides_mode(layer: Callable[..., Any]) -> bool:
    return is_async_callable(layer) or (inspect.isfunction(layer) and not _RUNNERS.isdisjoint(layer.__code__.co_names))
