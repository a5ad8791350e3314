"""Lets a running step end although a sibling's error cancels its call."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from telha_queue.workflows.overlap.awaiters import has_failed, is_withholding
from telha_queue.workflows.overlap.calls import FlowCall, running_call
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.tasks import ObservedTask


class Shields:
    """Runs the functions of one run's steps, and watches its task groups. See `GroupObserver`.

    A call whose step has been spared has `is_cancelled`, and must raise CancelledError once the step is stored.
    """

    def __init__(self, replay: OverlappingReplay, own_task: asyncio.Task[Any] | None) -> None:
        self._replay, self._own_task = replay, own_task
        self._groups: dict[asyncio.Task[Any], asyncio.TaskGroup] = {}
        """The group of each living task that has one, whether or not it calls the flow."""
        self._is_closed = False

    def close(self) -> None:
        """Spare no more steps."""
        self._is_closed = True

    # Running a function

    def run(self, call: FlowCall, run: Callable[[], Awaitable[Any]]) -> Awaitable[Any]:
        """Outside a stretch, the function runs in the caller's task, to which objects such as sessions may be bound."""
        if self._replay.stretch is not None:
            return self._in_new_task(call, run)
        if isinstance(call.task, ObservedTask):  # a sibling may yet overlap it, and then fail
            return self._in_callers_task(call, call.task, run)
        return run()

    async def _in_new_task(self, call: FlowCall, run: Callable[[], Awaitable[Any]]) -> Any:
        inner, lost = asyncio.create_task(awaited_outcome(run)), None
        while not inner.done():
            try:
                await asyncio.wait([inner])
            except asyncio.CancelledError:
                if not self.blame_sibling():
                    inner.cancel()
                    call.is_cancelled |= inner.done()
                elif lost is None:
                    lost = self._spare(call, inner)
        if lost is not None:
            lost.cancel()
        value, error = inner.result()
        del inner  # the traceback refers to this frame
        if error is None:
            return value
        try:
            raise error
        finally:
            del error

    async def _in_callers_task(self, call: FlowCall, task: ObservedTask, run: Callable[[], Awaitable[Any]]) -> Any:
        lost: asyncio.Task[None] | None = None

        def must_postpone() -> bool:
            nonlocal lost
            is_from_within = running_call.get() is call  # such as by the step's own timeout
            if is_from_within or not (self._has_failing_group() and self.blame_sibling()):
                return False
            lost = lost or self._spare(call, task)
            return True

        try:
            return await task.postponing_cancellation(must_postpone, run)
        finally:
            if lost is not None:
                lost.cancel()

    def _spare(self, call: FlowCall, task: asyncio.Task[Any]) -> asyncio.Task[None]:
        """Return a task that passes the job's timeout on to `task`, because a `TaskGroup` cancels only once."""

        async def cancel_when_lost() -> None:
            await self._replay.job.lost
            task.cancel()

        call.is_cancelled = True
        return asyncio.Task(cancel_when_lost())  # the loop's factory would treat it as one of the workflow's tasks

    # The cause of a cancellation

    def blame_sibling(self) -> bool:
        """Return whether a cancellation comes from a sibling's error, and not from a timeout or the worker.

        A failed group is recorded as the cause for the rest of the stretch, because the calls that it has cancelled
        may outlast it.
        """
        replay = self._replay
        if (stretch := replay.stretch) is None or self._is_closed or replay.job.lost:
            return False
        stretch.has_failed_task |= self._has_failing_group()
        return stretch.has_failed_task or any(each.task is self._own_task for each in replay.raised.snapshot())

    def _has_failing_group(self) -> bool:
        """Whether a group has failed in this stretch, and has yet to end."""
        if (stretch := self._replay.stretch) is None:
            return False
        return any(is_withholding(each) or each in self._groups.values() for each in stretch.failed_groups)

    def on_group_task(self, group: asyncio.TaskGroup, task: asyncio.Task[Any]) -> None:
        """See `GroupObserver`."""
        if task not in self._groups:  # a subclass of the group may add further callbacks
            self._groups[task] = group
            task.add_done_callback(self._on_group_task_ended)

    def _on_group_task_ended(self, task: asyncio.Task[Any]) -> None:
        group = self._groups.pop(task)
        if has_failed(task):
            self._on_group_failed(group)

    def on_cancel_after_error(self, task: asyncio.Task[Any]) -> None:
        """See `GroupObserver`. If the block is still running, the caller is an `except` clause in it."""
        if (group := self._groups.get(task)) is not None and not is_withholding(group):
            self._on_group_failed(group)

    def _on_group_failed(self, group: asyncio.TaskGroup) -> None:
        if (stretch := self._replay.stretch) is not None:  # a step that no other has overlapped is not spared
            stretch.failed_groups.add(group)
            stretch.has_error = True


async def awaited_outcome(run: Callable[[], Awaitable[Any]]) -> tuple[Any, BaseException | None]:
    """Like `outcome_of`. An asyncio task would change some exceptions, and let SystemExit stop the loop."""
    try:
        return await run(), None
    except BaseException as error:  # noqa: BLE001  # the caller raises it
        return None, error
