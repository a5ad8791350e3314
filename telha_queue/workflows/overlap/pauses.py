"""Pauses timers while calls are held back, so that no task gives up because of that delay.

Calls are held back while the running steps must end first, and while `admission` has a surplus. A timer then runs only
if it is *around* a step that is in progress, because it may have to interrupt that step. It is around the calls of its
*owner*, of the owner's descendants, and of the tasks that these have waited for. See `_owner` for sleeps.

A paused timer may be the only way to end a step that has none around it. After `MAX_PAUSE_SECS` of such a step, the run
halts and all timers resume. They are no longer stored, so the retry is unaffected by what they cause.
"""

from __future__ import annotations

import asyncio
from collections.abc import Container

from telha_queue.tasks.retry_classification import Retry
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting

MAX_PAUSE_SECS = 300


class Pauses:
    """The paused timers of one run."""

    def __init__(self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, running: Running) -> None:
        self._replay, self._waiting, self._branches, self._running = replay, waiting, branches, running
        self._paused: set[Event] = set()
        self._unguarded: dict[Request, float] = {}
        """The running steps that have no timer around them, each with the loop's time since which others are paused."""
        self.ends_at: float | None = None
        """The loop's time at which to call `update` again."""

    def update(self, requests: list[Request], *, has_surplus: bool) -> None:
        """Pause the timers that must not run now, and resume all others. `requests` are the admitted new calls.

        Raises Suspended if the pause has taken too long.
        """
        replay, running, around = self._replay, self._running, self._branches.around
        if not (self._waiting.events and replay.stores_events):
            self.resume_all()
            return
        has_steps = bool(running.functions) or replay.is_in_step
        holds_all = (running.is_draining and has_steps) or (has_surplus and not replay.is_halted)
        methods = [each for each in requests if each.call.digest is None and running.functions]
        if not (holds_all or methods):
            self.resume_all()
            return
        owners = self._owners()
        around_steps = around(self._in_progress(requests))
        paused = {timer for timer, owner in owners.items() if owner not in around_steps}
        if not holds_all:  # a `flow.wait` in the background may be held back for a whole batch, which must go on
            around_methods = around(methods)
            paused = {timer for timer in paused if owners[timer] in around_methods}
        if has_surplus:  # a holder may poll for one that is held back, with a step in each round
            for timer in paused - self._paused:
                self._branches.restart_timer(timer)
        self._pause_only(paused)
        self._limit_pause(guards={owner for timer, owner in owners.items() if timer not in paused})

    def _owners(self) -> dict[Event, Branch]:
        parents = {task.branch.parent for task in self._branches.tasks.values()}
        return {timer: owner for timer in self._waiting.timers() if (owner := _owner(timer, parents)) is not None}

    def _in_progress(self, requests: list[Request]) -> list[Request]:
        """Return the calls that are running, are about to be stored, or are about to begin."""
        running = self._running
        calls = [*running.functions, *(each for each in self._waiting.ready if isinstance(each, Request))]
        if not running.is_draining:
            calls += (each for each in requests if each.call.digest is not None or not running.functions)
        return calls

    def _limit_pause(self, guards: set[Branch]) -> None:
        now, around = asyncio.get_running_loop().time(), self._branches.around
        steps = (each for each in self._running.functions if self._paused and guards.isdisjoint(around([each])))
        self._unguarded = {each: self._unguarded.get(each, now) for each in steps}
        self.ends_at = None
        if not self._unguarded:
            return
        oldest = min(self._unguarded, key=self._unguarded.__getitem__)
        self.ends_at = max(self._unguarded[oldest] + MAX_PAUSE_SECS, min(each.due_at for each in self._paused))
        if now >= self.ends_at:
            self._replay.stores_events = False
            self.resume_all()
            self._replay.halt(_too_long(oldest))

    def resume_all(self) -> None:
        """Let every timer run for the time that it had left."""
        if self._paused:
            self._pause_only(set())
            self._unguarded, self.ends_at = {}, None

    def _pause_only(self, timers: set[Event]) -> None:
        for timer in self._paused - timers:
            self._branches.resume_timer(timer)
        for timer in timers - self._paused:
            self._branches.pause_timer(timer)
        self._paused = timers


def _owner(timer: Event, parents: Container[Branch | None]) -> Branch | None:
    """Return the task whose wait a timer may limit, which is usually the one that has started it.

    A repeated sleep may be a poll, and one beside a task's children may be their deadline. Any other sleep either
    follows a step and limits nothing, or precedes all steps and may be the creator's deadline, as in a race.
    """
    task = timer.starter
    assert task is not None
    if timer.steps_at_last_sleep in (None, task.steps_received) or task in parents or task.parent is None:
        return task
    return None if task.steps_received else task.parent


def _too_long(request: Request) -> Retry:
    return Retry(
        f"step {request.call.name!r} has held up the timers of other tasks for {MAX_PAUSE_SECS} seconds. To let a step "
        "take that long, put an asyncio timeout around it"
    )
