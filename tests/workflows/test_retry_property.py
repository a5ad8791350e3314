"""Tasks that share only semaphores are retried exactly: each repeats what it did, whatever its timers and its races."""

import asyncio
import threading
from collections import Counter, defaultdict
from contextlib import suppress
from contextvars import ContextVar
from itertools import count
from random import Random

import pytest

from telha_queue import App
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.harness import pass_turns

pytestmark = pytest.mark.quick

LEAVES = ["step", "step", "step", "flaky", "flaky", "nap", "thread", "hang", "race", "gather"]
_slots = ContextVar("slots", default=())


def generate(rng, labels, first_lock=0):
    """Return a task's actions, each a kind, a label and the actions within it. Semaphores are nested in one order."""
    actions = []
    for _ in range(rng.randint(1, 3)):
        if first_lock < 2 and rng.random() < 0.5:
            lock = rng.randrange(first_lock, 2)
            actions.append(("lock", lock, generate(rng, labels, lock + 1)))
        else:
            actions.append((rng.choice(LEAVES), next(labels), []))
    return actions


class Program:
    def __init__(self, rng):
        labels = count()
        self._rng, self._slots = rng, [rng.randint(2, 3), rng.randint(2, 3)]
        self.tasks = [generate(rng, labels) for _ in range(rng.randint(3, 9))]
        self._failures = defaultdict(lambda: rng.choice([1, 1, 2]))
        self._has_succeeded = False
        self.successes = Counter()
        self.excess = 0
        """By how many the holders of a semaphore with a running step have ever exceeded its slots."""
        self.runs = []
        """For each run, what each task has seen."""
        self.order = []
        """For each run, the labels of all tasks' actions as they have ended."""

    async def run(self, flow) -> None:
        self._flow, self._locks = flow, [*map(asyncio.Semaphore, self._slots)]
        self.runs.append(traces := [[] for _ in self.tasks])
        self.order.append([])
        self._running = [Counter(), Counter()]
        tasks = map(self._perform, self.tasks, traces)
        for error in filter(None, await asyncio.gather(*tasks, return_exceptions=True)):
            raise error
        self._has_succeeded = True
        await flow.sleep("pause", 1)  # the next run replays the retry

    async def _perform(self, actions, trace):
        for kind, label, inner in actions:
            if kind == "lock":
                async with self._locks[label]:
                    token = _slots.set((*_slots.get(), (label, id(trace))))
                    await self._perform(inner, trace)
                    _slots.reset(token)
            else:
                trace.append((label, await getattr(self, f"_{kind}")(label)))
                self.order[-1].append(label)

    async def _step(self, label, *, is_flaky=False):
        return await self._flow.step("work", self._work, label, is_flaky)

    async def _work(self, label, is_flaky):
        for lock, holder in _slots.get():
            self._running[lock][holder] += 1
            self.excess = max(self.excess, len(+self._running[lock]) - self._slots[lock])
        await pass_turns(self._rng.choice([0, 5, 50, 500]))
        for lock, holder in _slots.get():
            self._running[lock][holder] -= 1
        if is_flaky and self._failures[label]:
            self._failures[label] -= 1
            raise LookupError(label)
        self.successes[label] += 1
        return self._rng.random()

    async def _flaky(self, label):
        return await self._step(label, is_flaky=True)

    async def _gather(self, label):
        return await asyncio.gather(self._step(f"{label} a"), self._step(f"{label} b"))

    def _secs(self):
        """The last replay must not wait for the clock."""
        return 3600 if self._has_succeeded else self._rng.choice([0.001, 0.01])

    async def _nap(self, label):
        await asyncio.sleep(self._secs())  # sleep: an event
        await self._step(label)

    async def _thread(self, label):
        await asyncio.to_thread(threading.Event().wait, self._rng.choice([0, 0.005]))
        await self._step(label)

    async def _hang(self, label):
        with suppress(TimeoutError):
            async with asyncio.timeout(self._secs()):
                await self._flow.step("hang", self._never, label)
        await self._step(label)

    async def _never(self, _label):
        await asyncio.Event().wait()

    async def _race(self, label):
        """A step races a timer, and goes on if it loses."""
        task = asyncio.create_task(self._step(f"{label} racer"))
        _, pending = await asyncio.wait([task], timeout=self._secs())
        await task
        await self._step(label)
        return len(pending)


@pytest.mark.parametrize("number", range(scaled(40)))
def test_retries_and_their_replay_repeat_what_each_task_has_seen(number):
    program, app = Program(Random(f"{SEED} {number}")), App("unused")
    workflow = app.workflow(kind="tasks", max_attempts=100)(program.run)
    with app.testing():
        workflow.enqueue().result(10**8)
    assert set(program.successes.values()) == {1}, program.tasks
    assert program.excess == 0, program.tasks
    assert program.order[-1] == program.order[-2], program.tasks
    for traces in program.runs:
        for trace, last in zip(traces, program.runs[-1], strict=True):
            assert trace == last[: len(trace)], program.tasks
