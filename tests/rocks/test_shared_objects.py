"""Stress tests for objects that threads share. Most of these races can occur only on free-threaded Python."""

from __future__ import annotations

import itertools
import os
import subprocess
import sys
import sysconfig
from collections import deque
from contextlib import closing
from functools import partial

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue._internal._facade import GuardedClock
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS

pytestmark = pytest.mark.quick

IS_FREE_THREADED = bool(sysconfig.get_config_var("Py_GIL_DISABLED"))
ROUNDS = 100 if IS_FREE_THREADED else 2
THREADS = 4
SCOPE = Scope.named("shared")


@pytest.fixture
def queue(tmpfs_path):
    """A queue on the system clock, which selects the native lease keeper."""
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG) as queue:
        yield queue


@pytest.mark.skipif(not IS_FREE_THREADED, reason="needs free-threaded Python")
def test_no_extension_module_enables_the_gil():
    program = (
        "from telha_queue._internal import _channel, _codec, _facade, _keeper, _loop, _pool, _postgres, _rocks, _wire; "
        "from telha_queue._internal import _arguments, _forks, _typed, _worker; "
        "import sys; print(sys._is_gil_enabled())"
    )
    environment = {name: value for name, value in os.environ.items() if name != "PYTHON_GIL"}
    assert subprocess.check_output([sys.executable, "-c", program], env=environment, text=True) == "False\n"


@pytest.mark.parametrize("repeats", [10, 2000], ids=["inline", "separate"])
def test_threads_load_the_lazy_fields_of_the_same_records(queue, run_concurrently, repeats):
    expected = [("embed", b"p%03d" % n * repeats, b"r%03d" % n * repeats) for n in range(500)]
    for kind, payload, result in expected:
        queue.enqueue(SCOPE, kind, payload)
        queue.complete(queue.lease_next(SCOPE, worker_id="w"), result=result)

    def is_intact(jobs):
        return all((job.kind, job.payload, job.result) == fields for job, fields in zip(jobs, expected, strict=True))

    for _ in range(ROUNDS):
        assert all(run_concurrently(*[partial(is_intact, queue.list(limit=1000))] * THREADS))


@pytest.mark.parametrize("is_injected", [False, True])
def test_shared_clock_never_goes_backwards(run_concurrently, is_injected):
    ticks = itertools.count(2**60, 10**9)  # far ahead of the wall clock, which would hide a lost update
    clock = GuardedClock((lambda: 0) if is_injected else None)

    def count_lost_updates():
        return sum(clock.advance_to(at_us) < at_us for at_us in itertools.islice(ticks, 2000 * ROUNDS))

    assert run_concurrently(*[count_lost_updates] * THREADS) == [0] * THREADS


def test_holds_are_reported_while_their_handles_are_dropped(queue, run_concurrently):
    queue.enqueue_many(SCOPE, [JobSpec("embed")] * 1000)
    leases = queue.lease_many(SCOPE, 1000, worker_id="w")
    kept = []

    def hold_and_drop(keeper):
        for _ in range(ROUNDS):
            holds = deque(keeper.hold(leases, timeout_secs=0))
            kept.append(holds.pop())
            while holds:
                holds.popleft().progress()

    def collect(keeper):
        reported = []
        while len(reported) < ROUNDS * len(leases) and (holds := keeper.wait(TIMEOUT_SECS)):
            reported += holds
        return reported

    with closing(queue.keeper()) as keeper:
        _, reported = run_concurrently(partial(hold_and_drop, keeper), partial(collect, keeper))
    assert len(set(reported)) == ROUNDS * len(leases)
    assert {hold.over for hold in reported} == {"timeout"}
    assert set(kept) <= set(reported)


def test_queue_closes_while_its_keepers_close(tmpfs_path, run_concurrently):
    for _ in range(ROUNDS // 2):
        queue = Queue.open(tmpfs_path / "queue", FAST_CONFIG)  # raises StoreLocked if the last close was incomplete
        keepers = [queue.keeper() for _ in range(2000)]
        run_concurrently(queue.close, lambda keepers=keepers: [keeper.close() for keeper in keepers])


def test_each_job_gets_a_unique_ordered_id_and_one_lease(queue, run_concurrently):
    scopes = [Scope.named(f"tenant-{n}") for n in range(50)]

    def work():
        enqueued, completed = [], []
        for scope in scopes * ROUNDS:
            enqueued.append(queue.enqueue(scope, "embed", scope.name.encode()).job_id)
            job = queue.complete(queue.lease_next(scope, worker_id="w", wait_secs=TIMEOUT_SECS))
            assert job.payload.decode() == job.scope.name == scope.name
            completed.append(job.job_id)
        assert enqueued == sorted(enqueued)
        return enqueued, completed

    enqueued, completed = zip(*run_concurrently(*[work] * THREADS), strict=True)
    assert sorted(set(itertools.chain(*enqueued))) == sorted(itertools.chain(*completed))
    assert queue.counts()[JobState.COMPLETED] == THREADS * ROUNDS * len(scopes)
    assert not queue.fsck().found
