"""Notifies a run when one of its asyncio tasks creates another, through the event loop's task factory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextvars import Context, ContextVar
from typing import Any

before_new_task: ContextVar[Callable[[Context | None], None] | None] = ContextVar("telha_before_new_task", default=None)
"""Called in the creator, with the context that it has given, if any. Otherwise the new task copies the current one."""


class _Factory:
    """Leaves the creation to the factory that the application has set, if any."""

    def __init__(self, previous: Any) -> None:
        self._previous = previous

    def __call__(self, loop: asyncio.AbstractEventLoop, coroutine: Any, /, **options: Any) -> Any:
        if (notify := before_new_task.get()) is not None:
            notify(options.get("context"))
        if self._previous is None:
            return asyncio.Task(coroutine, loop=loop, **options)
        return self._previous(loop, coroutine, **options)

    def __getattr__(self, name: str) -> Any:
        """Libraries inspect the factory. For example, anyio must recognize one that starts tasks eagerly."""
        return getattr(self._previous, name)


def install_task_factory() -> None:
    """Make the running loop call `before_new_task` from now on."""
    loop = asyncio.get_running_loop()
    if not isinstance(factory := loop.get_task_factory(), _Factory):
        loop.set_task_factory(_Factory(factory))
