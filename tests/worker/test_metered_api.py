"""Workers that drain a backlog against an API with a token budget."""

from __future__ import annotations

import random
import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.worker import JSON, Job, Throttled, task
from tests.polling import TIMEOUT_SECS

ACME = Scope.named("acme")
BUDGET, WINDOW_SECS, STEP_SECS = 10_000, 60, 10


class MeteredApi:
    """Answers 429 to a call that would exceed BUDGET tokens in a sliding window, or that precedes `closed_until`."""

    def __init__(self, clock):
        self._clock, self._lock = clock, threading.Lock()
        self.accepted, self.rejected, self.closed_until = [], [], 0

    def call(self, tokens):
        with self._lock:
            now_secs = self._clock() / 1e6
            used = sum(count for at, count in self.accepted if at > now_secs - WINDOW_SECS)
            is_accepted = used + tokens <= BUDGET and now_secs >= self.closed_until
            (self.accepted if is_accepted else self.rejected).append((now_secs, tokens))
            return 200 if is_accepted else 429


@pytest.fixture
def api(queue, clock):
    queue.set_limit("llm", kinds="embed", by="scope", cost_rate=(BUDGET, WINDOW_SECS))
    return MeteredApi(clock)


@pytest.fixture
def embed(api):
    @task("embed", codec=JSON, max_attempts=1)
    def embed(job: Job, tokens: int) -> None:
        if api.call(tokens) == 429:
            raise Throttled(delay_secs=3 * STEP_SECS)
        if tokens != job.cost:
            job.report_cost(tokens)

    return embed


def settle(queue, workers):
    """Wait until nothing can run at the clock's time. The last job of one worker can make room for another."""
    while True:
        assert all(worker.wait_idle(TIMEOUT_SECS) for worker in workers)
        counts = queue.counts()
        if not counts[JobState.LEASED] and not queue.ready_count() and queue.counts() == counts:
            return


@pytest.mark.parametrize("overestimate", [1, 1.5], ids=["exact", "reported"])
def test_backlog_uses_the_budget_without_exceeding_it(queue, clock, start_worker, api, embed, overestimate):
    generator = random.Random(35)
    sizes = [generator.choice([20, 80, 250, 600]) for _ in range(180)]
    specs = [embed.options(cost=round(tokens * overestimate)).spec(tokens) for tokens in sizes]
    workers = [start_worker(embed, concurrency=4), start_worker(embed, concurrency=2, prefetch=16)]
    queue.enqueue_many(ACME, specs[:20])  # a head start, so that the window slides instead of emptying all at once
    settle(queue, workers)
    clock.advance(2 * STEP_SECS)
    queue.enqueue_many(ACME, specs[20:])

    utilization = []
    for _ in range(100):
        settle(queue, workers)
        if not queue.counts()[JobState.PENDING]:
            break
        utilization.append(sum(tokens for at, tokens in api.accepted if at > clock() / 1e6 - WINDOW_SECS) / BUDGET)
        clock.advance(STEP_SECS)

    assert api.rejected == []
    assert sorted(tokens for _, tokens in api.accepted) == sorted(sizes)
    assert len(utilization) >= 3 * WINDOW_SECS / STEP_SECS
    assert min(utilization) >= 0.9


def test_one_429_holds_back_the_other_workers(queue, clock, start_worker, api, embed):
    api.closed_until = reopens = clock() / 1e6 + 3 * STEP_SECS
    queue.enqueue_many(ACME, [embed.options(cost=100).spec(100)] * 20)
    first = start_worker(embed, concurrency=1)
    settle(queue, [first])
    workers = [first, start_worker(embed), start_worker(embed, prefetch=8)]
    for _ in range(3):
        settle(queue, workers)
        clock.advance(STEP_SECS)
    assert first.wait_idle(TIMEOUT_SECS, wait_for_limits=True)
    settle(queue, workers)

    assert (len(api.rejected), api.accepted) == (1, [(reopens, 100)] * 20)
    assert queue.counts()[JobState.COMPLETED] == 20
