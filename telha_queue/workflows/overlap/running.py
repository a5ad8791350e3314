"""Runs the new calls of a stretch. Their functions run together, and each step is stored when its turn has come."""

from __future__ import annotations

import asyncio
from asyncio import sleep  # by name, because users' tests patch `asyncio.sleep`
from collections import OrderedDict, deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from contextvars import Context
from functools import partial
from typing import Any, TypeVar

from telha_queue.tasks import tracing
from telha_queue.tasks.retry_classification import Released
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Interrupted, Request, running_call
from telha_queue.workflows.overlap.equal_calls import equal_calls
from telha_queue.workflows.overlap.hooks import BranchTask
from telha_queue.workflows.overlap.replay import OverlappingReplay, Postponed
from telha_queue.workflows.overlap.storing import Storing
from telha_queue.workflows.overlap.stretch import ONE_AT_A_TIME
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.replay import InvalidStep, Suspended
from telha_queue.workflows.steps import Step
from telha_queue.workflows.writes import Writes

R = TypeVar("R")

RUN_HERE = object()
"""Delivered to a request whose function must run in the caller's task."""
_OWN_TIMEOUT = "an asyncio timeout stops while the workflow is suspended, so remove it and pass timeout_secs instead"


class Running:
    """Only `Turns` calls the async methods, other than `run_in_caller`, and so one at a time."""

    def __init__(self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, writes: Writes) -> None:
        self._replay, self._waiting, self._branches, self._writes = replay, waiting, branches, writes
        self._loop = asyncio.get_running_loop()
        self.functions: OrderedDict[Request, int] = OrderedDict()
        """The requests whose functions are running, each with the round in which its step has begun."""
        self._round = 0
        """Counts the times that steps begin. It advances before they do, because another step can fail meanwhile."""
        self.failed: dict[Request, int] = {}
        """Those whose functions have raised, each with the last round whose steps must end before its error comes."""
        self.final_errors: dict[Request, BaseException] = {}
        """Those of their errors that end the run instead of reaching the workflow. They wait for all functions."""
        self.interrupted: deque[Request] = deque()
        """Those that were cancelled after their steps had begun."""
        self.cancelled: set[Request] = set()
        """The running ones whose tasks were cancelled."""
        self.is_after_event = False
        """Whether a new event has begun this turn, and no step has been interrupted since."""
        self._in_caller: tuple[Request, int] | None = None
        """The request whose function runs in its caller's task, and that task's `cancelling()` before."""

    def submit(self, blocking: Callable[[], R]) -> asyncio.Future[R]:
        """Call a function that uses the replay. See `Writes.submit`."""
        return self._writes.submit(blocking, overlaps=True)

    @property
    def is_ending(self) -> bool:
        """Whether the run will end once the steps in progress have."""
        return bool(self.final_errors) or (self._replay.is_ending and self._replay.is_in_step)

    @property
    def is_draining(self) -> bool:
        """Whether no step may begin, because the running ones must end first.

        While an error waits, that merely avoids work that may be unwanted. A pending timer would count the delay, so
        steps then do begin, as if the failed step were still running.
        """
        if self.is_ending or self.has_error_due or not all(each.call.is_spared for each in self.cancelled):
            return True
        return bool(self.failed or self.cancelled) and not self._waiting.has_timers

    @property
    def has_error_due(self) -> bool:
        """Whether the functions that were running when a step failed have ended."""
        if not self.failed or (self.functions and self.is_ending):
            return False
        return next(iter(self.failed.values())) < self._oldest_round

    @property
    def _oldest_round(self) -> int:
        return next(iter(self.functions.values()), self._round + 1)

    def end_turn(self) -> None:
        """Record that the tasks are idle, so that the calls which are waiting are in progress together."""
        self.is_after_event = False
        if not self._replay.has_overlapped:
            self._replay.has_overlapped = sum(map(len, self._waiting.requests.values())) > 1

    # Stored steps

    async def deliver_stored(self, request: Request, step: Step | None) -> None:
        """Give a call its step from the journal, or with None, the next step by position."""
        if request.call.digest is None:
            await self._run_method(request, step)
        elif step is None:
            self._deliver_step(request, await self.submit(partial(self._begin_step, request)))
        else:
            self._replay.on_received(step)
            self._deliver_step(request, step)

    def _deliver_step(self, request: Request, step: Step) -> None:
        request.call.stored = step
        self._waiting.deliver(request, step)

    # Beginning

    async def begin(self, requests: Sequence[Request]) -> None:
        """Begin the steps of some functions, and then start those."""
        replay, waiting, begun = self._replay, self._waiting, []
        is_only_step = len(requests) == 1 and not replay.is_in_step
        self._round += 1
        for request in requests:
            if request in waiting.new:  # it can be cancelled while another step begins
                if len(waiting.requests[request.call.key]) > 1:
                    replay.halt(equal_calls(request.call))
                request.call.is_only_step, begin = is_only_step, partial(self._begin_step, request)
                await self.submit(begin) if replay.blocks_to_begin else begin()
                begun.append(request)
        for request in begun:
            if request in waiting.new:
                del waiting.new[request]
                self._start(request)
            elif request not in self.interrupted:
                self.interrupted.append(request)

    def begin_if_only(self, request: Request) -> None:
        """Do what `end_turn` and `begin` would, if no other call is in progress and nothing has to wait."""
        replay, call = self._replay, request.call
        if replay.has_overlapped or replay.is_in_step or replay.is_ending or replay.blocks_to_begin:
            return
        if call.digest is None or request.task.cancelling() or self.interrupted or len([*self._waiting]) > 1:
            return
        if request.expired is not None:
            return
        self.end_turn()
        with suppress(Suspended):  # `Turns` raises it in the call
            self._begin_step(request)
            del self._waiting.new[request]
            self._start(request)

    def _begin_step(self, request: Request) -> Step:
        call = self._replay.caller = request.call
        return request.context.run(
            self._replay.begin, "step", call.name, call.digest or "", call.arguments, call.captured, call.row_keys
        )

    def _start(self, request: Request) -> None:
        """Scoped sessions and anyio's cancel scopes belong to one task, so until steps overlap, it is the caller's."""
        self.functions[request] = self._round
        if not self._replay.has_overlapped and not request.outcome.done():
            request.function_task = request.task
            request.outcome.set_result((RUN_HERE, None))
            return
        context = request.context.copy()
        context.run(running_call.set, request.call)
        task = request.function_task = context.run(self._loop.create_task, _run_function(request))
        task.add_done_callback(partial(self._on_function_ended, request), context=Context())

    async def run_in_caller(self, request: Request) -> None:
        """Run a function in the current task. Raises CancelledError if that is cancelled meanwhile."""
        task, request.outcome = request.task, asyncio.Future(loop=self._loop)
        self._in_caller, token = (request, cancellations := task.cancelling()), running_call.set(request.call)
        await _run_function(request)
        running_call.reset(token)
        self._in_caller = None
        if task.cancelling() > cancellations:
            self.functions.pop(request, None)
            self.cancelled.discard(request)
            self.interrupt(request)
            error, request.call.error = request.call.error, None  # anyio recognizes its own by the message
            raise error if isinstance(error, asyncio.CancelledError) else asyncio.CancelledError
        if _apply_cancellations(task):
            try:
                await sleep(0)
            except asyncio.CancelledError as cancellation:
                request.cancel_args = cancellation.args
        self._on_function_ended(request, task)

    def _on_function_ended(self, request: Request, task: asyncio.Task[Any]) -> None:
        self.functions.pop(request, None)
        self.cancelled.discard(request)
        if request in self._waiting:
            if task.cancelled():
                request.call.error = asyncio.CancelledError()
            if (error := request.call.error) is None:
                self._waiting.ready[request] = None
            else:
                self.failed[request] = self._round
                if not isinstance(error, Exception) or self._replay.is_retried(error):
                    self.final_errors[request] = error
        self._branches.wake()

    # Cancellation

    def spare(self, request: Request) -> bool:
        """Return whether a call goes on although its task is cancelled, so that an error does not cut off its step."""
        call, replay = request.call, self._replay
        if self._branches.is_closed or replay.job.lost or request.is_overdue or request not in self._waiting:
            return False
        if call.is_spared:
            return True
        if request in self._waiting.new:
            call.is_spared = replay.was_spared(call, is_unwinding=self._branches.is_unwinding)
        elif self._branches.is_unwinding and replay.has_overlapped:
            call.is_spared = True
            if request in self.functions and request.function_task is not None:
                self.cancelled.add(request)
                watcher = Context().run(self._loop.create_task, self._cancel_when_lost(request))
                request.function_task.add_done_callback(lambda _: watcher.cancel(), context=Context())
        return call.is_spared

    def spare_in_caller(self, task: BranchTask) -> bool:
        """Like `spare`, before a task is cancelled in which a function may be running."""
        return self._in_caller is not None and self._in_caller[0].task is task and self.spare(self._in_caller[0])

    def stop_sparing(self, branch: Branch) -> None:
        """Interrupt the spared calls under a timeout that has expired. It cannot cancel them a second time itself."""
        for request in [each for each in self._waiting if each.call.is_spared and branch in each.branch.lineage()]:
            request.is_overdue = True
            if not _apply_cancellations(request.task):
                request.task.cancel()

    async def _cancel_when_lost(self, request: Request) -> None:
        """A `TaskGroup` cancels only once, so it does not pass the job's timeout on."""
        await self._replay.job.lost
        request.task.cancel()

    def interrupt(self, request: Request) -> None:
        """Record that a call has been cancelled, and cancel its function."""
        self._waiting.remove(request)
        if self._has_halted_for(request):
            self._branches.wake()
            return
        request.call.is_interrupted = True
        self.failed.pop(request, None)
        self.final_errors.pop(request, None)
        if request in self.functions and request.function_task is not None:
            if request.function_task is request.task:  # it was about to begin there
                self.functions.pop(request, None)
            else:
                self.cancelled.add(request)
                request.function_task.cancel()
        if request.call.step is None:
            request.interruption = self._replay.take_interruption(request.call, self._waiting.last_fired)
        else:
            self.interrupted.append(request)
            if self.is_after_event:
                self.is_after_event, request.interruption = False, Interrupted(self._waiting.last_fired)
        if request.interruption is not None:
            self._record_timeout(request.interruption, request.branch)
        self._branches.wake()

    def _has_halted_for(self, request: Request) -> bool:
        """Whether a call's error is the outcome of the attempt, and so is recorded even if the call is cancelled."""
        return request in self.final_errors and not self._replay.stores_events

    def _record_timeout(self, interruption: Interrupted, branch: Branch) -> None:
        """Like an error, a timeout recurs in a retry only if it is handled."""
        waiting = self._waiting
        receivers = {waiting.last_starter or branch, branch.canceller or branch}
        # A cancellation takes a few passes of the loop to arrive, in which the receivers may have started new tasks.
        for new in self._branches.created_after(waiting.last_fired):
            if new.parent in receivers:
                receivers.add(new)
        if all(each.called_after != waiting.last_fired for each in receivers):  # or else one has already handled it
            self._replay.raised.add(interruption, branch)
            for receiver in receivers:
                self._replay.raised.pass_on(branch, receiver)

    @property
    def is_cancelling_in_caller(self) -> bool:
        """Whether a function is unwinding in its caller's task. In a replay, that takes no time."""
        return self._in_caller is not None and self._in_caller[0].task.cancelling() > self._in_caller[1]

    async def drop(self, request: Request) -> None:
        """Forget the step of an interrupted call."""
        if request.call.step is not None:
            await self.submit(partial(self._replay.drop, request.call, request.interruption))

    # Ending

    async def deliver_ready(self, ready: Request | Event) -> None:
        """Store and deliver the outcome of a function or an event."""
        replay, waiting = self._replay, self._waiting
        if isinstance(ready, Event):
            self._deliver_event(ready)
            return
        del waiting.ready[ready]
        ready.call.is_spared |= self._branches.is_closed  # a retry must take the step even if it then loses a race
        try:
            step = await self.submit(Storing(replay, ready.call, ready.value, ready.context))
        except Suspended:
            self._wait_for_halt(ready)
        else:
            if not self._branches.is_closed:
                self._deliver_step(ready, step)

    def _deliver_event(self, event: Event) -> None:
        replay, waiting, branches = self._replay, self._waiting, self._branches
        if event.is_timer and self.is_ending and replay.stores_events and not branches.is_closed:
            # No step may begin, so the timer may have expired only for that reason. It must not affect the next run.
            replay.stores_events = False
            replay.halt(next(iter(self.final_errors.values()), Released("the worker is stopping")))
        # With nothing else to wait for, and no failed step that a retry would run, only one order is possible.
        has_rivals = branches.tasks or waiting.requests or len(waiting.events) > 1 or replay.raised
        if has_rivals and not branches.is_closed:
            self.is_after_event = replay.record_event(event.key, is_timeout=event.is_timeout)
        replay.deadlines.on_event(event)
        waiting.fire(event)

    async def deliver_error(self) -> None:
        """Record and deliver the error of the earliest call. If it is to be retried, the workflow does not see it."""
        due = (each for each, last_round in self.failed.items() if last_round < self._oldest_round)
        del self.failed[request := min(due, key=lambda each: each.order)]
        is_unwanted = self._branches.is_closed and not self._has_halted_for(request)
        self.final_errors.pop(request, None)
        call, error = request.call, request.call.error
        self._wait_for_halt(request)
        if is_unwanted:
            await self.drop(request)
        elif isinstance(error, Exception):
            await self.submit(partial(request.context.run, self._replay.fail_call, call, error))
            self._replay.raise_if_halted()
            self._waiting.deliver(request, None, error)
        elif error is not None:
            self._replay.abandon(error)
            self._waiting.deliver(request, None, error)

    def _wait_for_halt(self, request: Request) -> None:
        """`Turns` raises Suspended in the new calls, once the running steps are stored."""
        if request in self._waiting:
            self._waiting.new[request] = None

    # The other methods of the flow

    def runnable_methods(self, requests: Sequence[Request]) -> list[Request]:
        """Return the calls other than `step` that may run now.

        They wait for the running functions. A pending timer would count that delay, so an enqueue then does not wait.
        """
        if not self.functions:
            return [each for each in requests if each.call.digest is None]
        enqueues = [each for each in requests if each.call.may_overlap]
        may_run = enqueues and self._waiting.has_timers and not self.is_draining
        return enqueues if may_run and self._replay.can_enqueue_beside_steps else []

    async def run_method(self, requests: Sequence[Request]) -> None:
        """Run one of the calls that `runnable_methods` has returned."""
        replay, open_step = self._replay, self._replay.open_step
        if len(waits := [each.call.name for each in requests if each.call.may_wait]) > 1:
            replay.halt(InvalidStep(f"{waits[1]!r} cannot wait while {waits[0]!r} does; {ONE_AT_A_TIME}"))
        resumed = [each for each in requests if open_step is not None and each.call.name == open_step.name]
        request = (resumed or requests)[0]
        if not resumed and request.call.may_wait_forever and self._waiting.has_timeout_around(request.branch):
            replay.halt(InvalidStep(f"{request.call.name!r} could wait forever; {_OWN_TIMEOUT}"))
        await self._run_method(request, open_step if resumed else None)

    async def _run_method(self, request: Request, step: Step | None) -> None:
        replay = self._replay
        replay.caller, replay.assigned = request.call, step
        try:
            value = await self.submit(partial(request.context.run, replay.call_method, request.call))
        except Postponed:
            request.call.may_overlap = False
        except Exception as error:  # noqa: BLE001  # the caller raises it
            self._waiting.deliver(request, None, error)
        else:
            self._waiting.deliver(request, value)
        finally:
            replay.is_lingering, replay.assigned = False, None


def _apply_cancellations(task: asyncio.Task[Any]) -> bool:
    """Return whether any had been postponed. Groups and timeouts rely on `cancelling` to count them."""
    return isinstance(task, BranchTask) and task.apply_cancellations()


async def _run_function(request: Request) -> None:
    call = request.call
    try:
        with tracing.use_span(call.span):
            request.value = await call.run()
    except BaseException as error:  # noqa: BLE001  # see `awaited_outcome`
        call.error = error
