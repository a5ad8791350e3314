"""A client process of the limit kill harnesses. It reads commands from stdin and answers each with a line of JSON."""

from __future__ import annotations

import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from math import inf
from random import Random
from threading import Event, Semaphore

from telha_queue import Exact, JobRecord, JobSpec, Queue, QueueConfig, Scope, Unique, connect
from telha_queue.errors import BacklogFull, InvalidTransition, LeaseConflict, StorageError
from tests.polling import wait_until
from tests.torture.limits.audit import MAX_WAIT_SECS, REPORTING_KIND, actual_cost, audit
from tests.torture.limits.oracle import Limit, Oracle

WORKERS = 8
SCOPES = [Scope.named(name) for name in "ab"]
KINDS = ("sync:a", "sync:b", "mail", "order", "llm:a", "llm:b")
COSTS = (1, 2, 4, 7, 12)
RELAY = Scope.named("relay")
LIMITS = {
    "groups": Limit("group", kinds="sync:", running=2),
    "kinds": Limit("kind", kinds="sync:", running=4, waiting=20),
    "mail": Limit("all", kinds=Exact("mail"), rate=(3, 0.1), waiting=10),
    "orders": Limit("group", kinds="order", running=1, ordered=True, waiting=4),
    "tenants": Limit("scope", running=6, waiting=60),
    "relay": Limit("all", RELAY, running=1, rate=(3, 0.05)),
    "tokens": Limit("all", kinds=REPORTING_KIND, cost_rate=(28, 0.1)),
    "tenant tokens": Limit("scope", kinds=REPORTING_KIND, cost_rate=(15, 0.1), waiting=8),
}
OVERRIDES = {"tenant tokens": {"cost_rate": (120, 2), "waiting": 12}, "tenants": {"running": 4}}
"""Those of the first scope. The long window outlasts a restart."""
COOLING, PAUSED = Scope.named("cooling"), Scope.named("paused")
"""Each has a job that is held back for longer than the run."""
DEBOUNCED = JobSpec("llm:a", cost=4, delay_secs=0.02, unique=Unique.debounce("key", MAX_WAIT_SECS))


class Client:
    """Each public method is a command."""

    def __init__(self, queue: Queue, mode: str, seed: str) -> None:
        self._queue, self._mode, self._rng = queue, mode, Random(seed)
        self._threads = WORKERS if mode == "embedded" else 1
        self._pool = ThreadPoolExecutor(self._threads)
        self._stopping, self._steps, self._work = Event(), Semaphore(0), []

    def create(self) -> None:
        self._queue.keep_changes()
        self._queue.set_weight(SCOPES[0], 2)
        for name, limit in LIMITS.items():
            self._queue.set_limit(name, **limit._asdict())
        for name, numbers in OVERRIDES.items():
            self._queue.set_limit_override(name, scope=SCOPES[0], **numbers)
        self._queue.cool_down("tenants", 86_400, scope=COOLING)
        self._queue.pause(PAUSED, duration_secs=86_400)
        for scope in (COOLING, PAUSED):
            self._queue.enqueue(scope, "held")

    def start(self) -> None:
        """Work in the background until `stop`."""
        self._stopping.clear()
        self._work = [self._pool.submit(self._run, Random(self._rng.random())) for _ in range(self._threads)]

    def progress(self) -> None:
        """Wait for a few more steps, or raise the error that ended a thread."""
        self._steps = Semaphore(0)
        for _ in range(self._rng.randint(5, 15) * self._threads):
            while not self._steps.acquire(timeout=1):
                if any(work.done() for work in self._work):
                    self.stop()

    def stop(self) -> None:
        self._stopping.set()
        for work in self._work:
            work.result()

    def audit(self) -> object:
        # A client that was killed right after a cancellation has left its slot reserved. The short
        # cooldowns and pauses end sooner than that.
        free_at_us = self._queue.last_seen_us() + round(self._queue.config.lease_ttl_secs * 1e6)
        wait_until(lambda: self._queue.now_us() > free_at_us)
        oracle = Oracle(LIMITS)
        oracle.overrides.update({name: {SCOPES[0].key: numbers} for name, numbers in OVERRIDES.items()})
        oracle.cooldowns["tenants"][COOLING.key] = oracle.paused[PAUSED, None] = inf
        return audit(self._queue, oracle)

    def fill_relay(self) -> None:
        self._queue.enqueue_many(RELAY, [JobSpec("relay")] * WORKERS, atomic=True)

    def relay(self) -> None:
        """Run one job per worker through a single slot. A lost wake-up makes this hang."""

        def run_one(_: int) -> None:
            self._queue.complete(self._queue.lease_next(RELAY, worker_id="w", lease_ttl_secs=3600, wait_secs=3600))

        list(self._pool.map(run_one, range(self._threads)))

    def _run(self, rng: Random) -> None:
        queue = self._queue
        while not self._stopping.is_set():
            specs = [JobSpec(kind, group=rng.choice("xy"), cost=rng.choice(COSTS)) for kind in rng.choices(KINDS, k=4)]
            specs = specs[: rng.randint(1, 4)] + [DEBOUNCED] * (rng.random() < 0.2)
            try:
                queue.enqueue_many(rng.choice(SCOPES), specs, atomic=rng.random() < 0.3)
            except BacklogFull:
                pass
            except StorageError as error:  # a resent call cannot know whether its first attempt filled the backlog
                if error.outcome != "unknown" or "the backlog of limit" not in str(error):
                    raise
            scope, kinds = rng.choice([None, None, *SCOPES]), rng.choice((None, None, "sync:", Exact("order"), "llm:a"))
            for job in queue.lease_many(scope, rng.choice((1, 1, 5)), kinds, worker_id="w"):
                with suppress(LeaseConflict, InvalidTransition):  # the lease may have been reaped
                    self._finish(job, rng)
            if (roll := rng.random()) < 0.1:
                steps_clock = roll < 0.01 and self._mode != "postgres"
                queue.reap_expired(queue.now_us() + 500_000 if steps_clock else None)
            elif roll < 0.12:
                queue.pause(rng.choice(SCOPES), rng.choice(KINDS), duration_secs=0.02)
            self._steps.release()

    def _finish(self, job: JobRecord, rng: Random) -> None:
        is_reporting = job.kind.startswith(REPORTING_KIND)
        if is_reporting and rng.random() < 0.7:
            self._queue.report_cost(job, actual_cost(job.cost))
        match rng.randrange(9):
            case 0:
                self._queue.fail(job, "error", delay_secs=rng.choice((0, 0.02)))
            case 1:
                self._queue.release(job)
            case 2:
                self._queue.cancel(job.scope, job.job_id)
                self._queue.release(job)  # rejected, but it frees the slot
            case 3 | 4:
                if following := self._queue.complete_and_lease(job):
                    self._finish(following, rng)
            case 5:
                for following in self._queue.finish_many([job], n=2, worker_id=job.worker_id)[1]:
                    self._finish(following, rng)
            case 6 if not is_reporting and rng.random() < 0.3:
                self._queue.throttle(job, 0.01)
            case _:
                self._queue.complete(job)


def main(mode: str, location: str, fairness: str, durability: str, seed: str) -> None:
    config = QueueConfig(fairness=fairness, durability=durability, lease_ttl_secs=0.3, backoff_base_secs=0)
    if mode == "postgres":
        queue = connect(location, config=config, patience_secs=120)
    else:
        queue = Queue.open(location, config, shared=mode == "shared")
    client = Client(queue, mode, seed)
    try:
        for command in sys.stdin:
            sys.stdout.write(json.dumps(getattr(client, command.strip())()) + "\n")
            sys.stdout.flush()
    finally:
        client.stop()


if __name__ == "__main__":
    main(*sys.argv[1:])
