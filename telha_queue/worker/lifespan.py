"""Opens and closes the resources that the handlers of one process share."""

from __future__ import annotations

import logging
from contextlib import AbstractAsyncContextManager, AbstractContextManager, ExitStack

from telha_queue.errors import ConfigError
from telha_queue.worker.event_loop import LoopThread
from telha_queue.worker.hooks import Hooks, ResourceFactory, create_manager
from telha_queue.worker.job import NO_RESOURCES, Resources
from telha_queue.worker.outcome import summarize

log = logging.getLogger("telha_queue.worker")

CLOSE_TIMEOUT_SECS = 10.0
"""How long to wait for an async resource, or for the resources of the child processes, to close."""


class Lifespan:
    """The resources of one process. Sync ones open and close in the calling thread, and async ones on `loop`."""

    def __init__(self, hooks: Hooks, loop: LoopThread) -> None:
        self._factories = hooks.lifespan
        self._loop = loop
        self._stack: ExitStack | None = None
        self.resources = NO_RESOURCES
        self.is_broken = False
        """True if a resource has closed by itself."""

    def open(self) -> None:
        """Open the resources in order, unless they are open. If one fails, close the others and raise ConfigError."""
        if self._stack is not None:
            return
        values = {}
        with ExitStack() as stack:
            for name, factory in self._factories:
                try:
                    manager = self._create(name, factory)
                    values[name] = manager.__enter__()
                except Exception as error:  # user code
                    raise ConfigError(f"cannot open lifespan resource {name!r}: {summarize(error)}") from error
                stack.callback(_close, name, manager)
            self.resources, self._stack = Resources(values), stack.pop_all()

    def close(self) -> None:
        """Close the resources in reverse order, if they are open. Errors are logged."""
        stack, self._stack = self._stack, None
        if stack is not None:
            stack.close()

    def _create(self, name: str, factory: ResourceFactory) -> AbstractContextManager[object]:
        def report(error: BaseException) -> None:
            self.is_broken = True
            log.error("lifespan resource %r closed while in use", name, exc_info=error)

        if isinstance(factory, type) and issubclass(factory, AbstractAsyncContextManager):
            return self._loop.enter(factory, CLOSE_TIMEOUT_SECS, report)  # its constructor may require a running loop
        manager = create_manager(factory)
        if isinstance(manager, AbstractAsyncContextManager):
            return self._loop.enter(lambda: manager, CLOSE_TIMEOUT_SECS, report)
        return manager


def _close(name: str, manager: AbstractContextManager[object]) -> None:
    try:
        manager.__exit__(None, None, None)
    except Exception:  # the other resources must still be closed
        log.exception("cannot close lifespan resource %r", name)
