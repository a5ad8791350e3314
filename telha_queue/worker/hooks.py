"""Middleware and lifespan: the context managers that an application places around each job and each process."""

from __future__ import annotations

import inspect
import logging
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Generator, Iterable, Iterator, Mapping
from contextlib import (
    AbstractAsyncContextManager,
    AbstractContextManager,
    ExitStack,
    asynccontextmanager,
    contextmanager,
)
from types import AsyncGeneratorType, GeneratorType, TracebackType
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue._internal import django_state
from telha_queue.errors import ConfigError, short_repr
from telha_queue.tasks.codecs.signatures import signature_of
from telha_queue.tasks.job import NO_RESOURCES, Job, Resources
from telha_queue.tasks.outcome import summarize
from telha_queue.worker.execution.event_loop import LoopThread

if TYPE_CHECKING:
    from typing_extensions import TypeIs

Manager = AbstractContextManager[Any] | AbstractAsyncContextManager[Any]
Middleware = Callable[[Job], Manager | Iterator[Any] | AsyncIterator[Any]]
"""Takes a job and returns a sync or async context manager, or is a generator function that yields once."""
ResourceFactory = Callable[[], Manager | Iterator[Any] | AsyncIterator[Any]]
"""Like `Middleware`, but takes no argument. The value of its context manager is the resource."""
log = logging.getLogger("telha_queue.worker")

CLOSE_TIMEOUT_SECS = 10.0
"""How long to wait for an async resource, or for the resources of the child processes, to close."""


class Hooks(NamedTuple):
    """The validated `middleware` and `lifespan` of a worker."""

    middleware: tuple[Middleware, ...] = ()
    lifespan: tuple[tuple[str, ResourceFactory], ...] = ()

    @property
    def is_empty(self) -> bool:
        return not (self.middleware or self.lifespan)


NO_HOOKS = Hooks()


def validate_hooks(middleware: Iterable[Middleware], lifespan: Mapping[str, ResourceFactory] | None) -> Hooks:
    """Raise ConfigError unless every entry can be called to create a context manager."""
    if not isinstance(middleware, Iterable):
        raise ConfigError(f"middleware must be a list of functions, not {short_repr(middleware)}")
    if lifespan is not None and not isinstance(lifespan, Mapping):
        raise ConfigError(f"lifespan must map names to functions, as in {{'db': open_db}}, not {short_repr(lifespan)}")
    hooks = Hooks(tuple(middleware), tuple((lifespan or {}).items()))
    for function in hooks.middleware:
        _check_factory(f"middleware {_label(function)}", function, "job")
    for name, factory in hooks.lifespan:
        _check_factory(f"lifespan resource {name!r}", factory)
    return hooks


def with_django_middleware(middleware: tuple[Middleware, ...]) -> tuple[Middleware, ...]:
    """Put `manage_connections` first if this process has set Django up, unless it is already listed."""
    if not django_state.is_set_up():
        return middleware
    from telha_queue.worker.django_connections import manage_connections

    return middleware if manage_connections in middleware else (manage_connections, *middleware)


# Decorating a function costs more than running a middleware, so it is done only once.
@contextmanager
def _generator_manager(generator: Generator[object]) -> Generator[object]:
    return generator


@asynccontextmanager
def _async_generator_manager(generator: AsyncGenerator[object]) -> AsyncGenerator[object]:
    return generator


class GeneratorManager:
    """Like `contextlib.contextmanager`, to which it leaves exceptions, but much cheaper without one."""

    __slots__ = ("_generator",)

    def __init__(self, generator: Generator[object]) -> None:
        self._generator = generator

    def __enter__(self) -> object:
        for value in self._generator:
            return value
        raise RuntimeError("generator didn't yield")

    def __exit__(
        self, error_type: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> bool | None:
        if error_type is not None:
            return _generator_manager(self._generator).__exit__(error_type, error, trace)
        for _ in self._generator:
            self._generator.close()
            raise RuntimeError("generator didn't stop")
        return False


def is_async_manager(manager: Manager) -> TypeIs[AbstractAsyncContextManager[Any]]:
    """Whether a manager is entered on the event loop. The usual type avoids the slow check of an abstract class."""
    return type(manager) is not GeneratorManager and isinstance(manager, AbstractAsyncContextManager)


def create_manager(factory: Callable[..., object], *arguments: object) -> Manager:
    """Call a middleware or a resource factory. Raises TypeError if it does not return a context manager."""
    created = factory(*arguments)
    if type(created) is GeneratorType:
        return GeneratorManager(created)
    if type(created) is AsyncGeneratorType:
        return _async_generator_manager(created)
    if isinstance(created, (AbstractContextManager, AbstractAsyncContextManager)):
        return created
    raise TypeError(f"{_label(factory)} must yield once or return a context manager, not {type(created).__name__}")


def _check_factory(label: str, factory: object, *parameters: str) -> None:
    expected = f"{label} must be a function f({', '.join(parameters)}) that yields once or returns a context manager"
    is_open = isinstance(factory, (AbstractContextManager, AbstractAsyncContextManager))
    if is_open or not callable(factory):  # the result of calling a @contextmanager function is callable too
        raise ConfigError(f"{expected}, not an object of type {type(factory).__name__}")
    if inspect.iscoroutinefunction(factory):
        raise ConfigError(f"{expected}, but it is an async function without yield")
    try:
        signature_of(factory).bind(*parameters)
    except TypeError as error:
        raise ConfigError(f"{expected}: {error}") from None
    except ValueError:  # a built-in without a signature
        pass


def _label(function: object) -> str:
    return getattr(function, "__qualname__", None) or short_repr(function)


class Lifespan:
    """The resources of one process. Sync ones open and close in the calling thread, and async ones on `loop`."""

    def __init__(self, hooks: Hooks, loop: LoopThread) -> None:
        self._factories = hooks.lifespan
        self._loop = loop
        self._stack: ExitStack | None = None
        self.resources = NO_RESOURCES
        self.is_broken = False
        """True if a resource has closed unexpectedly."""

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
