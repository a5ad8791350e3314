"""In any order of calls to `Slots`, each leased job is in one stage, permits add up, and each job gets one outcome."""

import math
import random
from collections import Counter
from itertools import chain

import pytest

from telha_queue import Scope
from telha_queue._internal._worker import Phase
from telha_queue.config import WAKE_KIND
from telha_queue.testing import memory_queue
from telha_queue.worker import Lane, task
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.slots import Slots
from tests.selection import scaled

pytestmark = pytest.mark.quick

CONCURRENCY = 4
LANES = {"undivided": [], "lane": [Lane("lane", ["a"], 2)], "lender": [Lane("lane", ["a"], 2, borrow=True)]}


class Machine:
    """Each step makes the calls of one of the worker's threads. Stages are derived from the results of these calls."""

    def __init__(self, rng, record, lanes, prefetch):
        self.rng, self.record = rng, record
        self.limit = rng.choice([None, 2])
        limits = {"a": None, "b": self.limit} | rng.choice([{}, {WAKE_KIND: None}])
        self.tasks = {kind: task("x", concurrency=limit)(lambda job: None) for kind, limit in limits.items()}
        for kind, each in self.tasks.items():
            each.kind = kind  # `task` is not meant for control kinds
        self.slots = Slots(list(self.tasks.values()), lanes, CONCURRENCY, prefetch, 1)
        self.shares = [*self.slots.shares, *filter(None, [self.slots.spare])]
        self.stages = {}
        self.written = Counter()
        self.throttled = set()
        self.is_stopped = False

    def jobs(self, stage):
        return [job for job in self.stages if self.stages[job] == stage]

    def pick(self, stage):
        return self.rng.choice(self.jobs(stage) or [None])

    def lease(self, share, count, kinds):
        jobs = [RunningJob(self.record, None, self.tasks[self.rng.choice(kinds)]) for _ in range(count)]
        for job in jobs:
            job.share, self.stages[job] = share, "waiting"
        self.slots.count_leases(jobs)
        return jobs

    def start(self, jobs):
        for job in jobs:
            assert (self.stages[job], self.is_stopped) == ("waiting", False)
            self.stages[job] = "running"
            job.start_clock()

    def give_back(self, jobs):
        for job in jobs:
            assert (self.stages[job], job.has_outcome) == ("waiting", True)
            self.stages[job] = "over"
            self.slots.add_outcome(job)

    def poll(self):
        share = self.rng.choice(self.shares)
        self.start(self.slots.add(share, []))
        count, kinds = self.slots.lease_capacity(share)
        assert not (count and (self.is_stopped or self.throttled))
        self.start(self.slots.add(share, self.lease(share, self.rng.randint(count // 2, count), kinds)))

    def refill(self):
        self.slots.resume_refills()
        self.start(self.slots.hand_over(is_writing=True))
        if self.slots.needs_refill:
            share, _ = self.slots.release_for_refill()
            count, kinds = self.slots.lease_capacity(share) if share else (0, ())
            if count:
                self.start(self.slots.add(share, self.lease(share, min(count, share.free), kinds)))
                if self.slots.may_hold and share is not self.slots.spare:
                    self.slots.hold(self.lease(share, 3, ["a"]), self.rng.choice([0, math.inf]))

    def finish(self, stage="running"):
        if job := self.pick(stage):
            job.advance(Phase.FINISHING)
            self.stages[job] = "over"
            assert self.slots.release(job) is None
            if job.claim_outcome():
                if self.rng.random() < 0.1:
                    assert set(self.slots.begin_throttle(job)) == set(self.jobs("waiting"))
                    self.throttled.add(job)
                self.slots.add_outcome(job)
            self.slots.add_finished(job)

    def finish_late(self):
        self.finish("hung")

    def time_out(self):
        if job := self.pick("running"):
            assert job.claim_outcome()
            self.slots.add_outcome(job)
            self.stages[job] = "hung"
            self.start(self.slots.release(job))

    def hand_off(self):
        self.start(self.slots.hand_over())
        if not self.slots.refills:
            self.start(self.slots.release_finished())

    def expire(self):
        self.give_back(self.slots.take_overdue())

    def write(self):
        batch = self.slots.take_outcomes()
        self.written.update(batch)
        self.throttled.difference_update(batch)
        self.slots.end_throttles(batch)
        self.slots.finish_outcomes(len(batch))

    def check(self):
        slots, occupants = self.slots, self.slots.running()
        waiting = list(chain(slots._held, *slots._backlogs.values()))
        assert Counter(waiting) == Counter(self.jobs("waiting"))
        assert set(occupants) - set(slots._finished) == set(self.jobs("running"))
        assert not set(occupants) & set(self.jobs("hung"))
        used = Counter(job.share for job in occupants)
        used[slots.shares[-1]] -= sum(share.lent for share in self.shares)
        for share in self.shares:
            assert min(share.free, share.lent) >= 0
            assert share.free + share.lent + used[share] == share.total
        assert sum(job.task.kind == "b" for job in occupants + waiting) <= (self.limit or math.inf)
        assert slots.wait_drained(0) == (not occupants and len(self.written) == len(self.stages))

    def run(self):
        steps = [self.poll, self.finish, self.refill] * 3 + [self.hand_off, self.write] * 2
        steps += [self.time_out, self.finish_late, self.expire, self.slots.suspend_refills, self.slots.pause_hand_over]
        for step in self.rng.choices(steps, k=100):
            step()
            self.check()
        self.is_stopped = True
        self.give_back(self.slots.stop())
        for step in [self.finish, self.refill, self.hand_off, self.poll, self.write] * (CONCURRENCY + 1):
            step()
            self.check()
        assert self.written == Counter(list(self.stages))
        assert self.slots.wait_drained(0)


@pytest.mark.parametrize("prefetch", [0, 3])
@pytest.mark.parametrize("lanes", LANES)
def test_jobs_and_permits_are_accounted_for(lanes, prefetch):
    with memory_queue() as queue:
        record = queue.enqueue(Scope.SYSTEM, "a", b"")
    for seed in range(scaled(30)):
        Machine(random.Random(seed), record, LANES[lanes], prefetch).run()
