"""The estimate of each kind's run time and share of the workers' time."""

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope
from telha_queue.facade.batch_sizes import batch_sizes_as_kinds
from telha_queue.render import run_times as estimate
from telha_queue.render.run_times import run_times

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def lease(queue, kind, jobs=1, scope=ACME, worker_id="w", **options):
    queue.enqueue_many(scope, [JobSpec(kind)] * jobs)
    return queue.lease_many(scope, jobs, Exact(kind), worker_id=worker_id, **options)


def run(queue, clock, kind, secs, jobs=1, **options):
    leases = lease(queue, kind, jobs, **options)
    clock.advance(secs)
    queue.complete_many(leases)


def times(queue, scope=None, concurrency=None):
    """Return each kind's mean in seconds and its share in percent."""
    if concurrency:
        queue.announce_worker(None, worker_id="w", started_at=1, concurrency=concurrency)
    kinds = run_times(queue, scope, queue.workers()).kinds
    return {kind: (mean_us and round(mean_us / 1e6, 2), round(100 * share)) for kind, share, mean_us in kinds}


def test_failed_and_running_attempts_count_but_waits_and_control_jobs_do_not(queue, clock):
    assert run_times(queue, None, []) is None
    run(queue, clock, "telha.wake", 50)
    run(queue, clock, "parse", 10, jobs=2)
    [flow], [mail] = lease(queue, "flow"), lease(queue, "mail")
    clock.advance(4)
    queue.release(flow, delay_secs=100)
    queue.fail(mail, "no")
    clock.advance(100)
    flow, _ = queue.lease_next(ACME, "flow", worker_id="w"), lease(queue, "long", scope=Scope.SYSTEM)
    clock.advance(8)
    queue.fail(flow, "no", retryable=False)
    clock.advance(56)
    assert [*times(queue).items()] == [("long", (None, 64)), ("parse", (10, 20)), ("flow", (6, 12)), ("mail", (4, 4))]
    assert times(queue, Scope.SYSTEM) == {"long": (None, 100)}


@pytest.mark.parametrize("concurrency", [4, None], ids=["listed", "gone"])
def test_a_batch_takes_one_slot(queue, clock, concurrency):
    for jobs in (28, 2):
        run(queue, clock, "embed", 3, jobs)
    run(queue, clock, "parse", 1, jobs=4)
    assert times(queue, concurrency=concurrency) == {"embed": (0.2, 60), "parse": (1, 40)}


def test_a_prefetched_job_starts_when_a_slot_is_free(queue, clock):
    leases = lease(queue, "parse") + lease(queue, "mail", 4)
    for job in leases[:3]:
        clock.advance(7 if job.kind == "parse" else 1)
        queue.complete(job)
    clock.advance(1)
    assert times(queue, concurrency=1) == {"parse": (7, 70), "mail": (1, 30)}


def test_the_lease_of_a_dead_worker_does_not_count(make_queue, clock):
    queue = make_queue(max_attempts=2)
    run(queue, clock, "mail", 1)
    queue.enqueue(ACME, "crash")
    for _ in range(2):
        assert queue.lease_next(ACME, "crash", worker_id="w", lease_ttl_secs=5)
        clock.advance(60)
        assert times(queue) == {"mail": (1, 100)}
        queue.reap_expired()
        clock.advance(60)
    assert (queue.counts()[JobState.DEAD], times(queue)) == (1, {"mail": (1, 100)})


def test_a_full_sample_shortens_the_period_for_every_state(queue, clock, monkeypatch):
    monkeypatch.setattr(estimate, "SAMPLED_JOBS", dict.fromkeys(estimate.SAMPLED_JOBS, 3))
    queue.fail(*lease(queue, "old"), "no")
    lease(queue, "long")
    for _ in range(9):
        run(queue, clock, "mail", 1)
    for job in queue.enqueue_many(ACME, [JobSpec("unwanted")] * 4):
        queue.cancel(ACME, job.job_id)
    assert times(queue) == {"long": (None, 50), "mail": (1, 50)}
    assert run_times(queue, None, []).summary(queue.now_us()).endswith("4 runs in the last 2 s.")
    run(queue, clock, "embed", 2, jobs=4)
    assert times(queue)["embed"] == (2, 75)


def test_the_period_ends_with_the_latest_run(queue, clock):
    run(queue, clock, "old", 1)
    clock.advance(7200)
    run(queue, clock, "mail", 1)
    clock.advance(7200)
    assert times(queue) == {"mail": (1, 100)}


def announce_batches(queue, worker_id="w", **sizes):
    kinds = [*map(Exact, sizes), Exact("parse"), *batch_sizes_as_kinds(sizes.items())]
    queue.announce_worker(None, kinds, worker_id=worker_id, started_at=1, concurrency=16)


@pytest.mark.parametrize("worker_id", ["w", "its successor"])
def test_an_announced_batch_counts_once_whatever_its_size(queue, clock, worker_id):
    announce_batches(queue, worker_id, embed=4)
    run(queue, clock, "embed", 1, jobs=2)
    run(queue, clock, "embed", 1, jobs=8)  # two batches that end together
    leases = lease(queue, "embed", 2)
    clock.advance(1)
    queue.complete(leases[0])
    clock.advance(1)
    queue.fail(leases[1], "no", delay_secs=100)
    run(queue, clock, "parse", 1, jobs=5)
    assert times(queue) == {"embed": (0.42, 50), "parse": (1, 50)}
    [worker] = queue.workers()
    assert (worker.kinds, worker.batch_sizes) == (("embed", "parse"), (("embed", 4),))


def test_the_summary_admits_batches_that_it_cannot_recognize(queue, clock):
    def summary():
        return run_times(queue, None, queue.workers()).summary(queue.now_us())

    run(queue, clock, "embed", 1, jobs=2)
    assert "a batch may count once per job" in summary()
    announce_batches(queue, embed=2)
    assert "batch" not in summary()
