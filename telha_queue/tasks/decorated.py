"""Runs an `async def` handler that is hidden behind a plain decorator.

Such a decorator usually returns the coroutine, but it may block, or run the coroutine itself. It is therefore called in
a thread, and only what it returns is awaited on the event loop.
"""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable
from contextvars import copy_context
from functools import update_wrapper
from typing import Any

from telha_queue.tasks.codecs.signatures import is_async_callable


def awaiting(function: Callable[..., Any], *, is_process: bool = False) -> Callable[..., Any]:
    """Return a handler that awaits what the decorator returns. Any other kind of function is returned unchanged.

    The handler is async, except for a task's process, which has no event loop for handlers.
    """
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

    return update_wrapper(call if is_process else call_async, function)
