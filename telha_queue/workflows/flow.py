"""`Flow` and `AsyncFlow`, through which a workflow's function runs its steps, and the handlers that call it."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, ParamSpec, TypeVar, overload

from telha_queue.errors import ConfigError
from telha_queue.job import JobSpec
from telha_queue.worker import Job
from telha_queue.worker.execution.forks import ForkBoundary
from telha_queue.workflows import waits
from telha_queue.workflows.children import TaskSpec
from telha_queue.workflows.gather import gather
from telha_queue.workflows.replay import InvalidStep, Replay, StepMismatch
from telha_queue.workflows.steps import Step
from telha_queue.workflows.values import explain, format_of_return

if TYPE_CHECKING:
    from telha_queue.worker.codecs.typed_format import TypedFormat

P = ParamSpec("P")
R = TypeVar("R")


class _BaseFlow:
    def __init__(self, replay: Replay) -> None:
        self._replay = replay

    @property
    def job(self) -> Job:
        """The workflow's job. Its `attempt` counts from the last stored step."""
        return self._replay.job

    def added(self, name: str) -> bool:
        """Return whether to run a step that a deploy has added here: False if the workflow is already past this point.

        Use it as `if flow.added("scan"): flow.step("scan", scan, path)`.
        """
        return self._replay.next_name in (name, None)

    def removed(self, name: str) -> None:
        """Take the place of a step that a deploy has removed. It is skipped if the workflow has stored it."""
        if self._replay.next_name == name:
            self._replay.skip()

    def _begin_step(self, name: str, function: Callable[..., Any]) -> tuple[Step, TypedFormat]:
        step = self._replay.begin("step", name)
        with self._replay.halting():
            if not callable(function):
                raise InvalidStep(
                    f"step {name!r} needs a function, not {type(function).__name__}; pass it without calling it"
                )
            try:
                return step, format_of_return(function)
            except ConfigError as error:
                raise InvalidStep(f"the value of step {name!r} cannot be stored: {error}") from None

    def _end_step(self, step: Step, value_format: TypedFormat, value: object) -> Step:
        with self._replay.halting():
            if inspect.iscoroutine(value):
                value.close()
                raise InvalidStep(f"step {step.name!r} returned a coroutine; declare the workflow with async def")
            try:
                encoded = value_format.encode(value)
            except Exception as error:  # noqa: BLE001  # serializers are user code
                reason = explain(error) if isinstance(error, ValueError) else repr(error)
                raise InvalidStep(
                    f"the value of step {step.name!r} cannot be stored: {reason}; "
                    "unless it is JSON data, call a function of your own whose return annotation matches it"
                ) from None
            return self._replay.end(step._replace(value=encoded))

    def _value(self, step: Step, value_format: TypedFormat) -> Any:
        try:
            return value_format.decode(step.value)
        except ValueError as error:
            with self._replay.halting():
                raise StepMismatch(
                    f"the stored value of step {step.name!r} does not match its return annotation: {explain(error)}"
                ) from None


class Flow(_BaseFlow):
    """The first argument of a workflow. Each method is one step; a name may repeat, as in a loop.

    The function runs from the top whenever the workflow resumes, so the code between steps must do the same each time.
    Methods that wait unwind the function with an exception that `except Exception` does not catch.
    """

    def step(self, name: str, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a function and store its return value, or return the value that an earlier run has stored.

        The function runs at least once, and never again once it is stored. The value is validated against its return
        annotation, and is returned as decoded. Its exceptions propagate. See docs/guides/workflows.md.
        """
        step, value_format = self._begin_step(name, function)
        if step.ended_at is None:
            try:
                with ForkBoundary():
                    value = function(*args, **kwargs)
            except Exception as error:
                self._replay.fail(step, error)
                raise
            step = self._end_step(step, value_format, value)
        decoded: R = self._value(step, value_format)
        return decoded

    @overload
    def gather(self, name: str, children: Iterable[TaskSpec[R]]) -> list[R]: ...  # type: ignore[overload-overlap]
    @overload
    def gather(self, name: str, children: Iterable[JobSpec]) -> list[bytes]: ...
    def gather(self, name: str, children: Iterable[JobSpec]) -> list[Any]:
        """Enqueue jobs in the workflow's scope, wait without a worker until all have ended, and return their results.

        The results are in the order of `children`. That of a plain `JobSpec` is its stored bytes, empty if it has none.
        Raises ChildFailed if a child is dead. If the workflow dies or is cancelled first, its children are cancelled.
        """
        return gather(self._replay, name, [*children])

    @overload
    def wait(self, name: str, value_type: type[R], *, timeout_secs: float) -> R | None: ...
    @overload
    def wait(self, name: str, value_type: type[R], *, timeout_secs: None = None) -> R: ...
    @overload
    def wait(self, name: str, value_type: Any = Any, *, timeout_secs: float | None = None) -> Any: ...
    def wait(self, name: str, value_type: Any = Any, *, timeout_secs: float | None = None) -> Any:
        """Wait without a worker for a signal of this name, and return its value, or None after `timeout_secs`.

        Each call consumes one signal, which may have been sent earlier. Raises BadPayload, and discards the signal, if
        its value is not a valid `value_type`.
        """
        received = waits.wait(self._replay, name, [name], value_type, timeout_secs)
        return None if received is None else received[1]

    def wait_any(
        self, name: str, signals: Sequence[str], value_type: Any = Any, *, timeout_secs: float | None = None
    ) -> tuple[str, Any] | None:
        """Like `wait`, for the first of up to 32 signals. Returns its name and value, or None after a timeout."""
        return waits.wait(self._replay, name, signals, value_type, timeout_secs)

    def sleep(self, name: str, secs: float) -> None:
        """Wait without a worker until `secs` have passed since the workflow first reached this step."""
        waits.sleep(self._replay, name, secs)


class AsyncFlow(_BaseFlow):
    """The `Flow` of an async workflow. Await each method before the next; none blocks the event loop."""

    @overload
    async def step(self, name: str, function: Callable[P, Awaitable[R]], /, *args: P.args, **kwargs: P.kwargs) -> R: ...
    @overload
    async def step(self, name: str, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> R: ...
    async def step(self, name: str, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        """See `Flow.step`. A function that is not declared with `async def` runs in a thread."""
        step, value_format = await asyncio.to_thread(self._begin_step, name, function)
        if step.ended_at is None:
            try:
                value = await _call(function, args, kwargs)
            except Exception as error:
                await asyncio.to_thread(self._replay.fail, step, error)
                raise
            step = await asyncio.to_thread(self._end_step, step, value_format, value)
        return self._value(step, value_format)

    @overload
    async def gather(self, name: str, children: Iterable[TaskSpec[R]]) -> list[R]: ...  # type: ignore[overload-overlap]
    @overload
    async def gather(self, name: str, children: Iterable[JobSpec]) -> list[bytes]: ...
    async def gather(self, name: str, children: Iterable[JobSpec]) -> list[Any]:
        """See `Flow.gather`."""
        return await asyncio.to_thread(Flow(self._replay).gather, name, children)

    @overload
    async def wait(self, name: str, value_type: type[R], *, timeout_secs: float) -> R | None: ...
    @overload
    async def wait(self, name: str, value_type: type[R], *, timeout_secs: None = None) -> R: ...
    @overload
    async def wait(self, name: str, value_type: Any = Any, *, timeout_secs: float | None = None) -> Any: ...
    async def wait(self, name: str, value_type: Any = Any, *, timeout_secs: float | None = None) -> Any:
        """See `Flow.wait`."""
        return await asyncio.to_thread(Flow(self._replay).wait, name, value_type, timeout_secs=timeout_secs)

    async def wait_any(
        self, name: str, signals: Sequence[str], value_type: Any = Any, *, timeout_secs: float | None = None
    ) -> tuple[str, Any] | None:
        """See `Flow.wait_any`."""
        return await asyncio.to_thread(waits.wait, self._replay, name, signals, value_type, timeout_secs)

    async def sleep(self, name: str, secs: float) -> None:
        """See `Flow.sleep`."""
        await asyncio.to_thread(waits.sleep, self._replay, name, secs)


async def _call(function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
    if inspect.iscoroutinefunction(function):
        value = function(*args, **kwargs)
    else:
        value = await asyncio.to_thread(function, *args, **kwargs)
    with ForkBoundary():
        return await value if inspect.isawaitable(value) else value


def run_workflow(job: Job, function: Callable[..., R], arguments: Mapping[str, Any]) -> R | None:
    """Call a workflow's function with a `Flow` and its arguments. Returns None if the job was released to wait."""
    replay = Replay(job)
    try:
        with ForkBoundary():
            value = function(Flow(replay), **arguments)
    except BaseException as error:
        if replay.conclude(error):
            return None
        raise
    return None if replay.conclude(None) else value


async def run_workflow_async(job: Job, function: Callable[..., Awaitable[R]], arguments: Mapping[str, Any]) -> R | None:
    """Like `run_workflow`, for an async function."""
    replay = await asyncio.to_thread(Replay, job)
    try:
        with ForkBoundary():
            value = await function(AsyncFlow(replay), **arguments)
    except BaseException as error:
        if replay.conclude(error):
            return None
        raise
    return None if replay.conclude(None) else value
