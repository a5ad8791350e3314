"""Replays the calls that an error once cancelled.

Most have no stored step. A replay can reach such a call before the error is raised again. The call is cancelled at
once, to release locks that the failing task may need. Its branch then waits for the error, so that the workflow sees
that and not CancelledError. If the cancellation would reach the workflow's own task or hide an agent's error, the call
itself waits instead.
"""

from __future__ import annotations

import asyncio
from asyncio import sleep  # by name, because users' tests patch `asyncio.sleep`
from collections.abc import Coroutine
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any, NoReturn, TypeVar

from telha_queue.workflows.overlap.calls import FlowCall, Turns

T = TypeVar("T")


@dataclass(slots=True)
class _Unwinding:
    """Shared by a task that `CancelledCalls.guard` has wrapped, and by the tasks that it creates."""

    has_begun: bool = False


_unwinding: ContextVar[_Unwinding | None] = ContextVar("telha_unwinding", default=None)


class CancelledCalls:
    """Decides for one run whether a cancellation waits for the error in the call, or at the end of its branch."""

    def __init__(self, own_task: asyncio.Task[Any] | None, stall_secs: float) -> None:
        self._own_task, self._stall_secs = own_task, stall_secs
        self._failed_turns: set[tuple[Turns, int]] = set()

    def on_stored_error(self, call: FlowCall) -> None:
        """Record that a call has taken a stored error, and will raise it."""
        if call.turn is not None:
            self._failed_turns.add(call.turn)

    def waits_in_call(self, call: FlowCall) -> bool:
        """Whether unwinding a call would end the workflow's own task, or a turn that has an error to raise."""
        if call.turn is None:
            return not call.is_branch
        turns, _ = call.turn
        return turns.caller() is self._own_task or call.turn in self._failed_turns

    async def withhold_value(self) -> None:
        """Wait for the group to cancel the current call, as it did in the run that stored its step.

        The wait is half of `stall_secs`, because the call may hold a lock that the failing task needs, and must release
        it before the replay's other waits time out.
        """
        await sleep(self._stall_secs / 2)

    def unwind(self) -> NoReturn:
        """Cancel the current call of a branch."""
        if (unwinding := _unwinding.get()) is not None:
            unwinding.has_begun = True
        raise asyncio.CancelledError

    def guard(self, coroutine: Coroutine[Any, Any, T]) -> Coroutine[Any, Any, T]:
        """Wrap the coroutine of a task that the workflow's own task may await, so that `unwind` waits at its end."""
        wrapper = self._run(coroutine)
        for name in ("__name__", "__qualname__"):  # tracing libraries name a task after its coroutine
            setattr(wrapper, name, getattr(coroutine, name, type(coroutine).__name__))
        return wrapper

    async def _run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        _unwinding.set(unwinding := _Unwinding())
        try:
            return await coroutine
        except asyncio.CancelledError:
            task = asyncio.current_task()
            if unwinding.has_begun and task is not None and not task.cancelling():
                await sleep(self._stall_secs)
            raise
