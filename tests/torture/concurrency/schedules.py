"""The `schedules` harness: every interleaving of two or three conflicting calls, then random overlapping ones.

The expected number of calls must succeed, and the job's history must be linearizable. Threads pause where an operation
reads the clock, after validation and before any change. Races beyond that point are covered by the random schedules,
which release several threads at once.
"""

from __future__ import annotations

from collections import Counter
from itertools import count
from random import Random

from telha_queue import JobRecord, JobState, Lease, Queue, QueueConfig
from telha_queue.errors import StoreClosed
from telha_queue.testing import ManualClock
from tests.torture.concurrency.history import Entry, Recorder, merge_histories, observe
from tests.torture.concurrency.job_model import Policy
from tests.torture.concurrency.linearizability import Checker
from tests.torture.concurrency.scenarios import ACME, SCENARIOS, SETUPS, Race, Scenario
from tests.torture.concurrency.scheduler import Actor, ReusableThread, Scheduler, all_schedules, random_schedule
from tests.torture.concurrency.threads import frequent_thread_switches
from tests.torture.harness import Harness, Request, Result

MAX_FAILURES = 10
CLOSE_SCHEDULES = 90
"""The number of interleavings of three calls. Random schedules are added to these."""
POLICY = Policy(max_attempts=5, base_us=1_000_000, factor=1, cap_us=1_000_000)
CONFIG = QueueConfig(durability="os", memtable_bytes=256 * 1024, backoff_base_secs=1, backoff_factor=1)


class ScenarioRunner:
    """Runs scenarios one after another on one queue, each with a new job."""

    def __init__(self, request: Request) -> None:
        self.clock = ManualClock()
        self.scheduler = Scheduler(self.clock)
        self.queue = Queue.open(request.folder / "queue", CONFIG, self.scheduler)
        self.threads = [ReusableThread() for _ in range(3)]
        self.runs = self.acknowledged = 0
        self.successes = Counter[int]()

    def close(self) -> None:
        for thread in self.threads:
            thread.submit(None)
        self.queue.close()

    def run(self, scenario: Scenario, order: list[tuple[int, ...]]) -> list[str]:
        """Run a scenario under one schedule and return its failures."""
        self.runs += 1
        logical_clock, key = count(), f"run {self.runs}"
        setup_recorder = Recorder(self.queue, logical_clock)
        [job] = setup_recorder.enqueue(lambda: [self.queue.enqueue(ACME, "x", idempotency_key=key)])
        race = Race(self.queue, self.clock, job, key)
        SETUPS[scenario.setup](race, setup_recorder)
        recorders = [Recorder(self.queue, logical_clock) for _ in scenario.actors]
        successes: list[int] = []
        failures: list[str] = []

        def act(number: int) -> None:
            try:
                if scenario.actors[number](race, recorders[number]):
                    successes.append(number)
            except Exception as error:  # noqa: BLE001  # any exception is a failure
                failures.append(f"{type(error).__name__}: {error}")

        actors = [Actor(lambda n=n: act(n), self.threads[n]) for n in range(len(scenario.actors))]
        failures += self.scheduler.run(order, actors)
        if not failures:
            failures = self._check(scenario, race, [setup_recorder, *recorders], successes)
            failures += self._finish_job(race.job)
        names = ", ".join(actor.__name__ for actor in scenario.actors)
        return [f"{scenario.setup}: {names} in the order {order}: {failure}" for failure in failures]

    def _check(self, scenario: Scenario, race: Race, recorders: list[Recorder], successes: list[int]) -> list[str]:
        self.acknowledged += sum(each.acknowledged for each in recorders)
        self.successes[len(successes)] += 1
        failures = [] if len(successes) in scenario.winners else [f"wrong number of successful actors: {successes}"]
        if any(job.job_id != race.job.job_id for job in race.duplicates):
            failures.append("an idempotency key maps to two jobs")
        last = self.queue.find(race.job.job_id)
        logical_clock = next(recorders[0].logical_clock)
        histories = merge_histories(recorders)
        history = [*histories.pop(last.key[42:]), Entry(logical_clock, logical_clock, "get", "", 0, 0, observe(last))]
        failure = Checker(POLICY, [each for recorder in recorders for each in recorder.passes]).check(history)
        return [*failures, *([failure] if failure else []), *(["another job was touched"] if histories else [])]

    def _finish_job(self, job: JobRecord) -> list[str]:
        """Complete the job from any state, so that it cannot affect the next scenario."""
        for _ in range(5):
            current = self.queue.find(job.job_id)
            if current.state == JobState.COMPLETED:
                return []
            if current.state == JobState.DEAD:
                self.queue.retry(ACME, current.job_id)
            elif current.state == JobState.PENDING:
                self.clock.advance(secs=3600)
                self.queue.lease_next(ACME, worker_id="w")
            else:
                self.queue.complete(Lease(ACME, current.job_id, str(current.worker_id), current.lease_generation))
        return ["the job cannot be completed"]


def run(request: Request) -> Result:
    """Run every interleaving of every scenario, then the random schedules, then the races with close()."""
    runner = ScenarioRunner(request)
    failures: list[str] = []
    for scenario in SCENARIOS:
        for order in all_schedules(len(scenario.actors)):
            failures += runner.run(scenario, order) if len(failures) < MAX_FAILURES else []
    exhaustive = runner.runs
    with frequent_thread_switches():
        for number in range(request.cycles):
            rng = request.rng("play", number)
            scenario = rng.choice(SCENARIOS)
            if failures:
                break
            failures += runner.run(scenario, random_schedule(len(scenario.actors), rng))
    runner.close()
    close_races = 0
    for number in range(CLOSE_SCHEDULES + request.cycles // 100):
        failures += close_against_enqueue(request, number, request.rng("close", number))
        close_races += 1
    counters = {"exhaustive": exhaustive, "random": runner.runs - exhaustive, "close races": close_races}
    return Result(runner.runs + close_races, runner.acknowledged, counters=counters, failures=tuple(failures))


def close_against_enqueue(request: Request, number: int, rng: Random) -> list[str]:
    """Close while two threads enqueue. Exactly the acknowledged jobs must be stored."""
    clock, folder = ManualClock(), request.folder / f"closed{number}"
    scheduler = Scheduler(clock)
    queue = Queue.open(folder, CONFIG, scheduler)
    threads, job_ids = [ReusableThread() for _ in range(3)], []

    def enqueue() -> None:
        try:
            job_ids.append(queue.enqueue(ACME, "x").job_id)
        except StoreClosed:
            job_ids.append(None)

    actors = [Actor(call, thread) for call, thread in zip((enqueue, enqueue, queue.close), threads, strict=True)]
    schedules = list(all_schedules(3))
    order = schedules[number] if number < len(schedules) else random_schedule(3, rng)
    failures = scheduler.run(order, actors)
    for thread in threads:
        thread.submit(None)
    if failures or len(job_ids) < 2:
        return [f"close and two enqueues in the order {order}: {failures or 'an enqueue raised an unexpected error'}"]
    with Queue.open(folder, CONFIG, clock) as reopened:
        stored = sorted(job.job_id for job in reopened.list())
    if stored != sorted(job_id for job_id in job_ids if job_id is not None):
        return [f"close and two enqueues in the order {order}: acknowledged {job_ids}, stored {stored}"]
    return []


HARNESS = Harness(
    name="schedules",
    description="Interleaves two or three conflicting calls",
    unit="schedules",
    ci=2_000,
    nightly=100_000,
    run=run,
)
