"""Short jobs are leased in batches, but only into free slots, and never wait for another handler."""

import threading
from itertools import count

import pytest

from telha_queue import JobState, QueueConfig, Scope
from telha_queue.errors import InvalidArgument, StorageError
from telha_queue.testing import memory_queue
from telha_queue.worker import Job, Lane, Permanent, Worker, task
from telha_queue.worker.leasing import lease_monitor, outcome_writer, refills

ACME = Scope.named("acme")


def record_calls(monkeypatch, queue):
    """Return a list that receives the numbers of outcomes and of leased jobs for each call that changes any."""
    calls, lease_many, finish_many = [], queue.lease_many, queue.finish_many

    def lease(*args, **kwargs):
        if jobs := lease_many(*args, **kwargs):
            calls.append((0, len(jobs)))
        return jobs

    def finish(*args, **kwargs):
        outcomes, jobs = finish_many(*args, **kwargs)
        calls.append((len(outcomes), len(jobs)))
        return outcomes, jobs

    monkeypatch.setattr(queue, "lease_many", lease)
    monkeypatch.setattr(queue, "finish_many", finish)
    return calls


@pytest.mark.parametrize("durability", ["os", "sync"])
@pytest.mark.parametrize("lanes", [[], [Lane("lane", ["other"], 1)]], ids=["no_lanes", "idle_lane"])
def test_slots_freed_during_a_write_are_filled_by_one_call(monkeypatch, wait_until, durability, lanes):
    other, quick = task("other")(lambda job: None), task("quick")(lambda job: None)
    with memory_queue(QueueConfig(durability=durability)) as queue:
        queue.enqueue_many(ACME, [quick.spec()] * 100)
        calls = record_calls(monkeypatch, queue)
        worker = Worker(queue, tasks=[quick, other], concurrency=32 + len(lanes), lanes=lanes)
        monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
        with worker._writer._writing:
            worker.start()
            wait_until(lambda: len(worker._slots._finished) == 32)
        assert worker.wait_idle()
        assert worker.stop()
        assert calls[:2] == [(0, 32), (32, 32)]
        assert queue.counts()[JobState.COMPLETED] == 100


@pytest.mark.parametrize("is_async", [False, True])
def test_results_and_failures_share_a_call_with_the_next_lease(queue, start_worker, monkeypatch, wait_until, is_async):
    def handler(job: Job) -> bytes:
        if job.payload == b"bad":
            raise Permanent("bad")
        return job.payload

    async def async_handler(job: Job) -> bytes:
        return handler(job)

    x = task("x", keeps_result=True)(async_handler if is_async else handler)
    jobs = [x.enqueue(queue, ACME, payload) for payload in (b"1", b"bad", b"3")]
    calls = record_calls(monkeypatch, queue)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    start_worker(x, concurrency=1)
    wait_until(lambda: len(calls) == 4)
    assert calls == [(0, 1), (1, 1), (1, 1), (1, 0)]
    assert [queue.get(ACME, job.job_id).result for job in jobs] == [b"1", None, b"3"]


@pytest.mark.quick
def test_cycle_is_one_call_with_every_feature(queue, start_worker, monkeypatch, wait_until):
    def hook(*job):
        yield

    x, embed = task("x", timeout_secs=600)(lambda job: None), task("embed", batch=8)(lambda jobs: None)
    queue.configure(fairness="fair", purge_after_secs=60)
    queue.set_limit("tenant", by="scope", running=1)
    queue.enqueue_many(ACME, [x.spec()] * 3)
    calls = record_calls(monkeypatch, queue)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    start_worker(x, embed, concurrency=1, middleware=[hook], lifespan={"model": hook})
    wait_until(lambda: sum(outcomes for outcomes, _ in calls) == 3)
    assert calls == [(0, 1), (1, 1), (1, 1), (1, 0)]


@pytest.mark.quick
@pytest.mark.parametrize("has_other_task", [False, True])
def test_kind_at_its_limit_is_refilled_without_a_poll(queue, start_worker, monkeypatch, wait_until, has_other_task):
    workers, polls_at_start = [], []

    @task("x", concurrency=1)
    def x(job: Job) -> None:
        if not polls_at_start:  # until the poller has nothing left to do
            wait_until(lambda: workers and (workers[0]._poller._is_asleep or not has_other_task))
            wait_until(lambda: workers[0]._poller._polls_finished)
        polls_at_start.append(workers[0]._poller._polls_started)

    queue.enqueue_many(ACME, [x.spec()] * 20)
    calls = record_calls(monkeypatch, queue)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 20)
    workers.append(start_worker(x, *[task("other")(lambda job: None)] * has_other_task, concurrency=4))
    wait_until(lambda: len(calls) >= 21)
    assert calls == [(0, 1), *[(1, 1)] * 19, (1, 0)]
    assert len(set(polls_at_start)) < 5  # a wait for jobs may end early

    late = x.enqueue(queue, ACME)  # the poller has taken the kind over again
    assert queue.wait(ACME, late.job_id, 20).state is JobState.COMPLETED


@pytest.mark.parametrize("size", [3, 8], ids=["partial", "full"])
def test_batch_that_a_refill_opens_is_filled_and_started(queue, start_worker, monkeypatch, wait_until, size):
    sizes = []
    x = task("x")(lambda job: None)
    embed = task("embed", batch=8, batch_wait_secs=0.01)(lambda jobs: sizes.append(len(jobs)))
    queue.enqueue_many(ACME, [x.spec()] + [embed.spec()] * size)
    calls = record_calls(monkeypatch, queue)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    start_worker(x, embed, concurrency=1)
    wait_until(lambda: len(calls) == 4)
    assert (sizes, calls) == ([size], [(0, 1), (1, 1), (0, size - 1), (size, 0)])


@pytest.mark.parametrize("error", [InvalidArgument("no such kind"), StorageError("full"), MemoryError()])
def test_error_of_a_refill_is_not_blamed_on_the_outcomes(queue, start_worker, monkeypatch, error):
    finish_many = queue.finish_many

    def reject_leases(*args, n=0, **kwargs):
        if n:
            raise error
        return finish_many(*args, **kwargs)

    monkeypatch.setattr(queue, "finish_many", reject_leases)
    x = task("x")(lambda job: None)
    queue.enqueue_many(ACME, [x.spec()] * 10)
    worker = start_worker(x, concurrency=2)
    assert worker.wait_idle()
    assert (worker.counters.total("completed"), worker.load()["general"]) == (10, (2, 0, 0))


@pytest.mark.parametrize("prefetch", [0, 10])
@pytest.mark.parametrize("concurrency", [2, 16])
def test_outcome_does_not_wait_for_the_next_handler_of_its_thread(
    start_worker, queue, wait_until, concurrency, prefetch
):
    proceed = threading.Event()
    x = task("x")(lambda job: job.payload and proceed.wait(60))
    queue.enqueue_many(ACME, [x.spec()] + [x.spec(b"slow")] * concurrency)
    worker = start_worker(x, concurrency=concurrency, prefetch=prefetch)
    wait_until(lambda: worker.counters.total("completed") == 1 and worker.load()["general"].used == concurrency)
    proceed.set()


@pytest.mark.parametrize("fails", [False, True], ids=["blocked", "failing"])
def test_jobs_run_while_a_write_is_overdue(queue, start_worker, monkeypatch, wait_until, fails):
    finish_many, recovered, ran = queue.finish_many, threading.Event(), []

    def finish(*args, **kwargs):
        if not recovered.wait(0 if fails else 20):
            raise StorageError("the row is locked")
        return finish_many(*args, **kwargs)

    monkeypatch.setattr(queue, "finish_many", finish)
    monkeypatch.setattr(lease_monitor, "_WAIT_SECS", 0.01)
    monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 0.01)
    x = task("x")(lambda job: ran.append(job.job_id))
    queue.enqueue_many(ACME, [x.spec()] * 10)
    worker = start_worker(x, concurrency=1 if fails else 2)
    wait_until(lambda: len(ran) == 10 and worker.load()["general"].used == 0)
    recovered.set()
    assert worker.wait_idle()
    assert (len(ran), queue.counts()[JobState.COMPLETED]) == (10, 10)


def test_overdue_refill_releases_its_jobs(queue, start_worker, monkeypatch, wait_until):
    finish_many, proceed = queue.finish_many, threading.Event()

    def reply_late(*args, **kwargs):
        reply = finish_many(*args, **kwargs)
        proceed.wait(20)
        return reply

    monkeypatch.setattr(queue, "finish_many", reply_late)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", 20)
    x = task("x")(lambda job: None)
    jobs = queue.enqueue_many(ACME, [x.spec()] * 3)
    worker = start_worker(x, concurrency=1)
    wait_until(lambda: queue.find(jobs[2].job_id).state is JobState.LEASED)
    proceed.set()
    assert worker.wait_idle()
    transitions = [event.transition for event in queue.find(jobs[1].job_id).events]
    assert transitions == ["enqueued", "leased", "released", "leased", "completed"]


@pytest.mark.quick
def test_results_above_the_batch_limit_are_written_in_parts(monkeypatch, wait_until):
    x = task("x", keeps_result=True)(lambda job: bytes(1 << 20))
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [x.spec()] * 20)
        calls = record_calls(monkeypatch, queue)
        monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 20)
        worker = Worker(queue, tasks=[x], concurrency=20)
        with worker._writer._writing:
            worker.start()
            wait_until(lambda: len(worker._slots._finished) == 20)
        assert worker.wait_idle()
        assert worker.stop()
    assert [outcomes for outcomes, _ in calls if outcomes] == [10, 10]


def test_slow_handlers_hold_only_their_own_jobs(queue, start_worker, wait_until):
    started, proceed = [], threading.Event()

    @task("x")
    def x(job: Job) -> None:
        if job.payload == b"slow":
            started.append(job.job_id)
            proceed.wait(20)

    queue.enqueue_many(ACME, ([x.spec()] * 9 + [x.spec(b"slow")]) * 20)
    worker = start_worker(x, concurrency=16)
    wait_until(lambda: len(started) == 16 and queue.counts()[JobState.LEASED] == 16)
    proceed.set()
    assert worker.wait_idle()
    assert worker.counters.total("completed") == 200


def test_lane_whose_jobs_finish_at_once_does_not_starve_other_kinds(monkeypatch, wait_until):
    order, positions = count(), []

    @task("quick")
    async def quick(job: Job) -> None:
        next(order)

    other = task("other")(lambda job: positions.append(next(order)))
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [other.spec()] + [quick.spec()] * 20)
        worker = Worker(queue, tasks=[quick, other], concurrency=2, lanes=[Lane("lane", ["quick"], 1)])

        def start_and_wait(jobs):
            worker._executor.start(jobs)
            wait_until(lambda: not worker._slots.running())

        monkeypatch.setattr(worker._poller, "_start_jobs", start_and_wait)
        with worker:
            assert worker.wait_idle()
    assert positions == [1]
