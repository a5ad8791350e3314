"""Random branches give the result and output of an uninterrupted run, and repeat only what a kill left unstored."""

import asyncio
from collections import Counter
from contextlib import nullcontext
from itertools import count
from random import Random

import pytest

from telha_queue import App, AsyncFlow, JobState, current_job
from telha_queue.workflows import read_steps
from tests.output_events import surviving
from tests.seed import SEED
from tests.selection import scaled

MAX_ATTEMPTS = 200


def generate(rng, labels, depth=0, may_wait=True):
    """Return a list of statements. Only one branch of a group may wait."""

    def statement():
        label = f"{rng.choice('ab')}{next(labels)}"
        [kind] = rng.choices(["step", "caught", "wait", "group"], weights=[5, 1, 2 * may_wait, (12, 2, 0)[depth]])
        if kind == "wait":
            return rng.choice(["sleep", "children", "start"]), label
        if kind != "group":
            return kind, label
        size = rng.randint(2, 4)
        waiter = rng.randrange(2 * size)
        branches = [generate(rng, labels, depth + 1, may_wait and each == waiter) for each in range(size)]
        return rng.choice(["gather", "tasks"]), branches, rng.choice([2, 3, None, None])

    return [statement() for _ in range(rng.randint(1, 3))]


class Execution:
    """One program on a queue of its own. With `rng`, its steps take random times, fail, stop and kill the worker."""

    def __init__(self, program, rng=None, mishaps=()):
        self.effects, self.unstored = Counter(), Counter()
        self._rng, self._mishaps, self._tried = rng, mishaps, set()
        self.app = App("unused")
        self._child = self.app.task("child")(lambda label: label.upper())

        @self.app.workflow(output=str, max_attempts=MAX_ATTEMPTS)
        async def branches(flow: AsyncFlow) -> list:
            flow.job._task.limits.is_stopping = False
            self._returned, self._is_killed = [], False
            try:
                return await self._run(flow, program, nullcontext())
            finally:
                flow.job._task.limits.is_stopping = False

        self._workflow = branches

    def finish(self, **options):
        with self.app.testing(**options):
            self._handle = self._workflow.enqueue()
            result = self._handle.result(10**8)
            assert self._handle.record().state is JobState.COMPLETED
            return result, surviving(self._handle.output())

    async def _run(self, flow, statements, slots):
        values = []
        for kind, *arguments in statements:
            if kind in ("gather", "tasks"):
                values.append(await self._group(flow, kind, *arguments, slots))
            else:
                values.append(await self._call(flow, kind, *arguments, slots))
                flow.job.emit(f"after {arguments[0]}")
        return values

    async def _call(self, flow, kind, label, slots):
        if kind == "sleep":
            return await flow.sleep(label, 60)
        if kind == "children":
            return await flow.gather(label, [self._child.spec(label)])
        if kind == "start":
            return bool(await flow.start(label, self._child.spec(label)))
        try:
            async with slots:
                return await flow.step(label[0], self._work, label, kind == "caught")
        except KeyError as error:
            return await flow.step("undo", self._work, f"undo {error.args[0]}", False)

    async def _group(self, flow, kind, branches, size, slots):
        slots = slots if size is None else asyncio.Semaphore(size)
        runs = [self._run(flow, each, slots) for each in branches]
        if kind == "gather":
            return await asyncio.gather(*runs)
        async with asyncio.TaskGroup() as group:
            tasks = [*map(group.create_task, runs)]
        return [task.result() for task in tasks]

    async def _work(self, label: str, is_declined: bool) -> str:
        job = current_job()
        job.emit(f"{label} begins")
        if self._rng is not None:
            await self._take_time()
        job.emit(f"{label} ends")
        if is_declined:
            raise KeyError(label)
        if self._mishaps and label not in self._tried and self._rng.random() < 0.3:
            self._tried.add(label)
            self._suffer(job, self._rng.choice(self._mishaps))
        self.effects[label] += 1
        self._returned.append(label)
        self.unstored[label] += self._is_killed
        return label

    async def _take_time(self):
        for _ in range(self._rng.randrange(4)):
            if self._rng.random() < 0.5:
                await asyncio.sleep(0)  # sleep: one turn of the event loop
            else:
                await asyncio.to_thread(int)

    def _suffer(self, job, mishap):
        if mishap == "stop":
            job._task.limits.is_stopping = True
        elif mishap != "kill":
            raise mishap
        elif not self._is_killed:  # as the queue sees a kill: nothing more is stored under this lease
            job.queue.reclaim(job.record)
            stored = {step.value.decode().strip('"') for step in read_steps(job.queue, job.scope, job.job_id)}
            self.unstored.update(label for label in self._returned if label not in stored)
            self._is_killed = True


@pytest.fixture(params=range(scaled(25)))
def rng(request):
    return Random(f"{SEED} {request.param}")


@pytest.mark.parametrize("mishaps", [(ConnectionError, ValueError, "stop"), (ConnectionError, "stop", "kill")])
def test_interruptions_change_nothing(rng, mishaps):
    program = generate(rng, count())
    calm, troubled = Execution(program), Execution(program, rng, mishaps)
    (expected, expected_output), (result, output) = calm.finish(), troubled.finish()
    assert (result, sorted(output)) == (expected, sorted(expected_output)), program
    assert set(calm.effects.values()) <= {1}, program
    assert troubled.effects - troubled.unstored <= calm.effects <= troubled.effects, program
    items = [each for each in output if not each.startswith("after")]
    assert [each.replace("begins", "ends") for each in items[::2]] == items[1::2], "the output of steps is mixed"


@pytest.mark.quick
def test_replay_mode_accepts_deterministic_branches(rng):
    program = generate(rng, count())
    checked = Execution(program, rng)
    (expected, expected_output), (result, output) = Execution(program).finish(), checked.finish(replay=True)
    assert (result, sorted(output)) == (expected, sorted(expected_output)), program
    assert set(checked.effects.values()) <= {1}, program
