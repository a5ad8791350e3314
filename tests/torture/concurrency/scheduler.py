"""Controls thread interleaving through the injected clock, which each operation reads once.

An actor is one call on its own thread. Its first step validates the arguments and stops at the clock read; its second
step does the rest. A schedule is a list of groups of actors; those in a group take their next step concurrently.
"""

from __future__ import annotations

import queue as queues
import threading
from collections.abc import Callable, Iterator
from itertools import permutations
from random import Random

from telha_queue.testing import ManualClock

TIMEOUT_SECS = 60


class Scheduler:
    """A clock that pauses actors when they read it. Other threads are unaffected."""

    def __init__(self, clock: ManualClock) -> None:
        self.clock = clock
        self._actors = threading.local()

    def __call__(self) -> int:
        """Return the time. An actor in its first step blocks until its second step is released."""
        actor = getattr(self._actors, "me", None)
        if actor is not None:
            actor.pause()
        return self.clock()

    def subscribe(self, callback: Callable[[], object]) -> None:
        self.clock.subscribe(callback)

    def run(self, schedule: list[tuple[int, ...]], actors: list[Actor]) -> list[str]:
        """Run a schedule, and return a failure message if an actor hangs."""
        for actor in actors:
            actor.start(self._actors)
        for group in schedule:
            for number in group:
                actors[number].step()
            hanging = [number for number in group if not actors[number].wait()]
            if hanging:
                return [f"actors {hanging} hung under schedule {schedule}"]
        return []


class Actor:
    """One call, executed in two steps on a reusable thread."""

    def __init__(self, call: Callable[[], object], thread: ReusableThread) -> None:
        self._call = call
        self._thread = thread
        self._resume, self._stopped = threading.Semaphore(0), threading.Semaphore(0)
        self._entered = False

    def start(self, actors: threading.local) -> None:
        """Submit the call to its thread, where it waits for `step`."""
        self._thread.submit(lambda: self._run(actors))

    def step(self) -> None:
        """Release the next step."""
        self._resume.release()

    def wait(self) -> bool:
        """Wait for the current step to finish. Return False on timeout."""
        return self._stopped.acquire(timeout=TIMEOUT_SECS)

    def pause(self) -> None:
        """End the first step. Called on the actor's own thread."""
        if not self._entered:
            self._entered = True
            self._stopped.release()
            self._resume.acquire()

    def _run(self, actors: threading.local) -> None:
        self._resume.acquire()
        actors.me = self
        try:
            self._call()
        finally:
            actors.me = None
            if not self._entered:  # a call that never reads the clock has an empty second step
                self._entered = True
                self._stopped.release()
                self._resume.acquire()
            self._stopped.release()


class ReusableThread:
    """A thread that runs submitted functions in order."""

    def __init__(self) -> None:
        self._work: queues.SimpleQueue[Callable[[], object] | None] = queues.SimpleQueue()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def submit(self, work: Callable[[], object] | None) -> None:
        """Queue a function, or None to stop the thread."""
        self._work.put(work)

    def _run(self) -> None:
        while (work := self._work.get()) is not None:
            work()


def all_schedules(actors: int) -> Iterator[list[tuple[int, ...]]]:
    """Yield every sequential interleaving of two steps per actor."""
    for order in sorted(set(permutations([number for number in range(actors) for _ in range(2)]))):
        yield [(number,) for number in order]


def random_schedule(actors: int, rng: Random) -> list[tuple[int, ...]]:
    """Return a schedule in which some steps run concurrently."""
    steps = [number for number in range(actors) for _ in range(2)]
    rng.shuffle(steps)
    groups: list[tuple[int, ...]] = [()]
    for number in steps:
        if number in groups[-1] or rng.random() < 0.3:
            groups.append(())
        groups[-1] = (*groups[-1], number)
    return [group for group in groups if group]
