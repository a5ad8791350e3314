"""Pauses the timers of a task while its call is held back, so that it does not time out because of another task.

A call is held back while the running steps *drain*: after one has failed or been cancelled, and while the worker
stops. A timer that is also around a running step goes on, because it may have to interrupt that step. `admission`
names further timers.
"""

from __future__ import annotations

from collections.abc import Iterable

from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting


class Pauses:
    """The paused timers of one run."""

    def __init__(self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, running: Running) -> None:
        self._replay, self._waiting, self._branches, self._running = replay, waiting, branches, running
        self._paused: set[Event] = set()

    def update(self, idle_timers: set[Event]) -> None:
        """Pause these timers and those around the calls that wait for the running steps. Resume all others."""
        running = self._running
        if running.functions and self._waiting.events and running.is_draining:
            held_back = _lineages([*self._waiting.new, *running.failed]) - _lineages(running.functions)
            idle_timers = idle_timers | {each for each in self._waiting.timers() if each.starter in held_back}
        elif idle_timers and self._replay.is_halted and not self._replay.is_in_step:
            idle_timers = set()  # no step will store a timeout now, and a task may need its timer to end
        if idle_timers or self._paused:
            self._pause_only(idle_timers)

    def resume_all(self) -> None:
        """Let every timer run for the time that it had left."""
        self._pause_only(set())

    def _pause_only(self, timers: set[Event]) -> None:
        for timer in self._paused - timers:
            self._branches.resume_timer(timer)
        for timer in timers - self._paused:
            self._branches.pause_timer(timer)
        self._paused = set(timers)


def _lineages(requests: Iterable[Request]) -> set[Branch]:
    """Return the branches that have made some calls, with their creators."""
    branches = {each.branch for each in requests}
    parents = {each.parent for each in branches}
    return branches.union(*(each.lineage() for each in parents if each is not None))
