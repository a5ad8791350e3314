"""Batch handlers: collecting jobs, and the outcome, lease and timeouts of each job in a batch."""

import asyncio
import gc
import threading
import time
import weakref
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

import hook_tasks
import pytest

from telha_queue import JobState, QueueConfig, Scope
from telha_queue._internal._worker import Phase
from telha_queue.errors import ConfigError, InvalidType
from telha_queue.testing import WorkerLost, memory_queue, run_due
from telha_queue.worker import JSON, TYPED, ErrorRules, Job, Lane, Permanent, Worker, task

ACME = Scope.named("acme")
SHOUT = hook_tasks.in_every_mode(hook_tasks.shout.function, **hook_tasks.SHOUT)
TIMEOUT_SECS = 20
LONG_SECS = 3600


def recording(sizes, kind="embed", **settings):
    return task(kind, **settings)(lambda jobs: sizes.append(len(jobs)))


def enqueue(queue, kind, count):
    return [queue.enqueue(ACME, kind) for _ in range(count)]


def stored(queue, jobs):
    return [queue.find(job.job_id) for job in jobs]


def has_started(queue, job):
    return any(event.transition == "stats" for event in queue.find(job.job_id).events)


@pytest.mark.parametrize("mode", SHOUT)
def test_each_job_has_its_own_outcome(queue, clock, run_jobs, mode):
    shout = SHOUT[mode]
    words = ["a", "permanent", "retry", "released", "transient", "unknown", "b"]
    jobs = [queue.enqueue(ACME, "shout", b"not JSON"), *(shout.enqueue(queue, ACME, word) for word in words)]
    run_jobs(queue, shout, rules=ErrorRules(unknown="dead"))
    malformed, first, permanent, retry, released, transient, unknown, last = stored(queue, jobs)
    assert [shout.result_of(job) for job in (first, last)] == ["A of 7", "B of 7"]
    assert [job.dead_reason for job in (malformed, permanent, unknown)] == ["not_retryable"] * 3
    assert malformed.events[-1].detail.startswith("BadPayload")
    assert unknown.events[-1].detail == "KeyError: 'bug'"
    delays = [(job.attempts, round((job.not_before - clock()) / 1e6)) for job in (retry, released, transient)]
    assert delays == [(1, 77), (0, 88), (1, 10)]
    assert [job.events[2].detail for job in stored(queue, jobs[1:])] == words


@pytest.mark.parametrize("mode", SHOUT)
def test_exception_fails_every_job(queue, run_jobs, mode):
    jobs = [SHOUT[mode].enqueue(queue, ACME, word) for word in ("a", "raise")]
    run_jobs(queue, SHOUT[mode])
    for job in stored(queue, jobs):
        assert (job.state, job.attempts) == (JobState.PENDING, 1)
        assert job.events[-1].detail.startswith("ConnectionError: the whole batch")


def test_dead_process_is_a_crash_of_every_job(queue, start_worker):
    jobs = [hook_tasks.shout.enqueue(queue, ACME, word) for word in ("a", "die")]
    assert start_worker(hook_tasks.shout).wait_idle()
    assert [(job.state, job.crashes) for job in stored(queue, jobs)] == [(JobState.PENDING, 1)] * 2


@pytest.mark.quick
@pytest.mark.parametrize(
    ("returned", "problem"), [([None], "1 items for 2 jobs"), (2, "int"), (b"ab", "bytes"), ({1: 2, 3: 4}, "dict")]
)
def test_return_value_must_have_one_item_per_job(returned, problem):
    queue = memory_queue()
    enqueue(queue, "x", 2)
    jobs = run_due(queue, [task("x", batch=2)(lambda jobs: returned)])
    assert [job.dead_reason for job in jobs] == ["not_retryable"] * 2
    assert f"one result or exception per job, not {problem}" in jobs[1].events[-1].detail


@pytest.mark.quick
def test_result_that_cannot_be_kept_fails_only_its_job():
    queue = memory_queue()
    enqueue(queue, "x", 2)
    jobs = run_due(queue, [task("x", batch=2, keeps_result=True)(lambda jobs: ["text", b"bytes"])])
    assert [(job.state, job.result) for job in jobs] == [(JobState.DEAD, None), (JobState.COMPLETED, b"bytes")]


@pytest.mark.parametrize(
    ("settings", "limit"),
    [({}, None), ({"concurrency": 1}, None), ({}, 1), ({"prefetch": 9}, None), ({"lanes": [Lane("e", ["e"], 2)]}, 3)],
    ids=["default", "one_slot", "task_limit", "prefetch", "lane"],
)
def test_batches_fill(queue, start_worker, settings, limit):
    sizes = []
    embed = recording(sizes, batch=64, batch_wait_secs=LONG_SECS, concurrency=limit)
    queue.enqueue_many(ACME, [embed.spec()] * 192)
    worker = start_worker(embed, **settings)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert sizes == [64] * 3
    assert worker.counters.total("completed") == 192


def test_small_batches_fill_from_mixed_leases(queue, start_worker):
    sizes, singles = [], []
    tasks = [recording(sizes, kind, batch=3, batch_wait_secs=LONG_SECS) for kind in "ab"]
    tasks.append(task("single")(singles.append))
    queue.enqueue_many(ACME, [each.spec() for each in tasks] * 60)
    assert start_worker(*tasks, concurrency=7).wait_idle(TIMEOUT_SECS)
    assert (sizes, len(singles)) == ([3] * 40, 60)


def test_collecting_batch_holds_one_slot_and_takes_later_jobs(queue, start_worker, wait_until):
    sizes, proceed = [], threading.Event()
    embed = recording(sizes, batch=64, batch_wait_secs=LONG_SECS)
    queue.enqueue_many(ACME, [embed.spec()] * 40)
    mail = queue.enqueue(ACME, "mail")
    worker = start_worker(embed, task("mail")(lambda job: (job.stats("started"), proceed.wait(60))), concurrency=2)
    wait_until(lambda: has_started(queue, mail))
    assert (sizes, worker.load()["general"].used, worker.status()["scopes"]) == ([], 2, {"acme": 41})
    enqueue(queue, "embed", 24)  # no slot is free
    wait_until(lambda: sizes == [64])
    proceed.set()


@pytest.mark.quick
def test_busy_thread_does_not_starve_a_batch_task(queue, start_worker):
    order = []
    single = task("single")(lambda job: order.append("single"))
    embed = task("embed", batch=2)(lambda jobs: order.append("batch"))
    queue.enqueue_many(ACME, [single.spec(), embed.spec(), single.spec(), embed.spec(), single.spec()])
    assert start_worker(single, embed, concurrency=1).wait_idle()
    assert order == ["single", "batch", "single", "single"]


@pytest.mark.parametrize("concurrency", [16, 1])
def test_partial_batch_starts_after_the_wait_and_wait_idle_includes_it(queue, start_worker, concurrency):
    sizes = []
    enqueue(queue, "embed", 5)
    assert start_worker(recording(sizes, batch=64, batch_wait_secs=0.02), concurrency=concurrency).wait_idle(10)
    assert (sizes, queue.counts()[JobState.COMPLETED]) == ([5], 5)


def test_queue_limit_counts_each_job(queue, start_worker, wait_until):
    leased = []
    queue.set_limit("gpu", kinds="embed", running=5)
    enqueue(queue, "embed", 20)
    start_worker(task("embed", batch=64, batch_wait_secs=0.01)(lambda jobs: leased.append(len(jobs))))
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 20)
    assert max(leased) == 5


def test_stop_releases_collected_jobs(queue, start_worker, wait_until):
    sizes = []
    jobs = enqueue(queue, "embed", 3)
    worker = start_worker(recording(sizes, batch=64, batch_wait_secs=LONG_SECS))
    wait_until(lambda: queue.counts()[JobState.LEASED] == 3)
    assert not worker.wait_idle(0.01)
    assert worker.stop(grace_secs=LONG_SECS)
    assert [(job.attempts, job.events[-1].transition) for job in stored(queue, jobs)] == [(0, "released")] * 3
    assert sizes == []


@pytest.mark.parametrize(("concurrency", "slow_call"), [(4, 1), (1, 2)], ids=["first-lease", "top-up"])
def test_stop_releases_batches_that_a_slow_lease_fills(queue, monkeypatch, wait_until, concurrency, slow_call):
    sizes, calls, is_joined = [], [], threading.Event()
    jobs = enqueue(queue, "embed", 2 * concurrency)
    worker = Worker(queue, tasks=[recording(sizes, batch=2, batch_wait_secs=LONG_SECS)], concurrency=concurrency)
    lease_many, join = queue.lease_many, worker._poller.join

    def slow_lease(*args, **options):
        calls.append(leases := lease_many(*args, **options))
        assert len(calls) != slow_call or is_joined.wait(TIMEOUT_SECS)
        return leases

    def join_poller(*args, **options):
        if not (args or options):  # the last wait, after the running jobs have been released
            is_joined.set()
        return join(*args, **options)

    monkeypatch.setattr(queue, "lease_many", slow_lease)
    monkeypatch.setattr(worker._poller, "join", join_poller)
    worker.start()
    wait_until(lambda: len(calls) == slow_call)
    worker.stop(0)
    assert {(job.state, job.attempts) for job in stored(queue, jobs)} == {(JobState.PENDING, 0)}
    assert sizes == []


def test_job_cancelled_while_collected_is_not_passed_to_the_handler(queue, clock, start_worker, wait_until):
    sizes = []
    cancelled, _ = enqueue(queue, "embed", 2)
    worker = start_worker(recording(sizes, batch=3, batch_wait_secs=LONG_SECS))
    wait_until(lambda: worker.status()["scopes"] == {"acme": 2})
    queue.cancel(ACME, cancelled.job_id)
    clock.advance(secs=101)
    wait_until(lambda: worker._slots.running()[0].jobs[0].lost)
    enqueue(queue, "embed", 1)
    assert worker.wait_idle()
    assert (sizes, worker.counters.total("completed"), worker.counters.total("cancelled")) == ([2], 2, 1)


@pytest.mark.parametrize("mode", SHOUT)
def test_cancelled_job_does_not_harm_the_others(queue, clock, start_worker, wait_until, mode):
    await_loss = hook_tasks.in_every_mode(hook_tasks.await_loss.function, batch=3, keeps_result=True)[mode]
    jobs = enqueue(queue, "await_loss", 3)
    worker = start_worker(await_loss)
    wait_until(lambda: has_started(queue, jobs[0]))
    queue.cancel(ACME, jobs[1].job_id)
    clock.advance(secs=101)  # the next heartbeat
    assert worker.wait_idle(TIMEOUT_SECS)
    assert [job.result or job.dead_reason for job in stored(queue, jobs)] == [b"None", "cancelled", b"None"]


def test_stalled_job_fails_alone(queue, clock, start_worker, wait_until):
    @task("x", batch=2, progress_secs=10)
    def handler(jobs):
        clock.advance(secs=6)
        jobs[0].progress()
        clock.advance(secs=6)
        assert jobs[1].lost.wait(TIMEOUT_SECS)

    jobs = enqueue(queue, "x", 2)
    worker = start_worker(handler)
    assert worker.wait_idle()
    alive, stalled = stored(queue, jobs)
    assert (alive.state, stalled.events[-1].detail) == (
        JobState.COMPLETED,
        "timeout: the handler made no progress for 10 s",
    )
    assert worker.abandoned == 0


@pytest.mark.parametrize("mode", SHOUT)
@pytest.mark.parametrize("ending", ["timeout", "cancel_then_timeout", "stop"])
def test_hung_handler_is_stopped(queue, clock, start_worker, wait_until, mode, ending):
    proceed = threading.Event()

    def in_thread(jobs):
        jobs[0].stats("started")
        proceed.wait(60)

    async def on_loop(jobs):
        jobs[0].stats("started")
        await asyncio.Event().wait()

    hang = hook_tasks.hang if mode == "process" else task("hang", batch=2)(on_loop if mode == "async" else in_thread)
    jobs = enqueue(queue, "hang", 2)
    worker = start_worker(hang, timeout_secs=200)
    wait_until(lambda: has_started(queue, jobs[0]) and worker._slots.running()[0].jobs[1].phase is not Phase.STARTING)
    if ending == "stop":
        assert not worker.stop(grace_secs=0)
        assert [(job.attempts, job.events[-1].transition) for job in stored(queue, jobs)] == [(0, "released")] * 2
    else:
        if ending == "cancel_then_timeout":
            queue.cancel(ACME, jobs[0].job_id)
            clock.advance(secs=101)
            wait_until(lambda: worker._slots.running()[0].jobs[0].lost)
        clock.advance(secs=200 if ending == "timeout" else 99)
        timeouts = 2 if ending == "timeout" else 1  # the slot can be free before both outcomes are written
        wait_until(lambda: worker.load()["general"].used == 0 and worker.counters.total("timeout") >= timeouts)
        assert queue.find(jobs[1].job_id).events[-1].detail == "timeout: the handler ran longer than 200 s"
        assert worker.abandoned == (mode == "thread")
    assert worker._executor._processes.pids == []
    proceed.set()


def test_timeout_spares_completed_jobs_and_fails_the_rest_together(queue, clock, start_worker):
    @task("x", batch=40, timeout_secs=10)
    def handler(jobs):
        with jobs[0].completing(result=b"early"):
            pass
        clock.advance(secs=10)
        jobs[1].lost.wait(TIMEOUT_SECS)

    jobs = enqueue(queue, "x", 40)
    assert start_worker(handler).wait_idle()
    first, *rest = stored(queue, jobs)
    assert (first.result, {(job.state, job.attempts) for job in rest}) == (b"early", {(JobState.PENDING, 1)})


def test_finished_batches_are_freed_without_garbage_collection(wait_until):
    callbacks = []

    @task("x", batch=5, timeout_secs=60)
    def handler(jobs):
        for job in jobs:
            job.lost.on_set(callback := lambda: None)
            callbacks.append(weakref.ref(callback))

    gc.disable()
    try:
        with memory_queue() as queue, Worker(queue, tasks=[handler]) as worker:
            queue.enqueue_many(ACME, [handler.spec()] * 20)
            wait_until(lambda: worker.counters.total("completed") == 20)
        # After the worker stops, because free-threaded Python defers freeing an object while its creator sleeps.
        wait_until(lambda: [callback() for callback in callbacks] == [None] * 20)
    finally:
        gc.enable()


def test_inline_crash_leaves_the_whole_batch_leased():
    queue, sizes = memory_queue(), []
    enqueue(queue, "embed", 7)
    with suppress(WorkerLost):
        run_due(queue, [recording(sizes, batch=3)], lost_at="handled", lost_after=3)
    assert sizes == [3, 3]
    assert [queue.counts()[state] for state in (JobState.COMPLETED, JobState.LEASED, JobState.PENDING)] == [3, 3, 1]


@dataclass
class Invoice:
    due: date


def test_typed_codec_applies_to_the_items_of_each_list():
    pytest.importorskip("pydantic")

    @task("bill", batch=8, codec=TYPED, keeps_result=True)
    def bill(jobs: list[Job], invoice: "list[Invoice]", *, days: list[int]) -> list[date | Permanent] | None:
        return [each.due if count else Permanent("free") for each, count in zip(invoice, days, strict=True)]

    queue = memory_queue()
    for days in (30, 0):
        bill.enqueue(queue, ACME, Invoice(date(2030, 1, 2)), days=days)
    with pytest.raises(InvalidType, match=r"argument invoice of .*bill"):
        bill.enqueue(queue, ACME, [Invoice(date(2030, 1, 2))], days=1)
    paid, free = run_due(queue, [bill])
    assert (bill.result_of(paid), free.dead_reason) == (date(2030, 1, 2), "not_retryable")


def scalar(jobs, text: str): ...


@pytest.mark.parametrize(
    ("settings", "function", "message"),
    [
        ({"batch": 0}, print, "batch must be an integer from 1 to 1000, not 0"),
        ({"batch": 1001}, print, "batch must be"),
        ({"batch": True}, print, "batch must be"),
        ({"batch_wait_secs": 1}, print, "requires a batch size"),
        ({"batch": 2, "batch_wait_secs": float("nan")}, print, "batch_wait_secs must be from 0 to 3600"),
        ({"batch": 2, "codec": TYPED}, scalar, r"annotate text as list\[...\]"),
    ],
)
def test_invalid_batch_task(settings, function, message):
    with pytest.raises(ConfigError, match=message):
        task("x", **settings)(function)


def test_exception_class_fails_its_job():
    queue = memory_queue()
    enqueue(queue, "embed", 3)
    jobs = run_due(queue, [task("embed", batch=3)(lambda jobs: [Permanent, UnicodeDecodeError, None])])
    assert [job.state for job in jobs] == [JobState.DEAD, JobState.PENDING, JobState.COMPLETED]


@pytest.mark.parametrize("limit", ["timeout_secs", "progress_secs"])
@pytest.mark.parametrize("batch", [None, 2])
def test_timeout_stops_a_handler_that_ignores_cancellation_of_its_jobs(queue, clock, start_worker, batch, limit):
    has_started, was_stopped, reasons = threading.Event(), threading.Event(), []

    @task("hang", batch=batch, **{limit: 0.3})
    async def hang(jobs):
        has_started.set()
        try:
            await asyncio.Event().wait()
        finally:
            reasons.extend(job.lost.reason for job in (jobs if batch else [jobs]))
            was_stopped.set()

    jobs = enqueue(queue, "hang", batch or 1)
    worker = start_worker(hang, lease_ttl_secs=0.3)
    assert has_started.wait(TIMEOUT_SECS)
    for job in jobs:
        queue.cancel(ACME, job.job_id)
    clock.advance(secs=0.2)  # past the renewal, which finds the lease lost, but not past the timeout
    assert was_stopped.wait(TIMEOUT_SECS)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert "cancelled" in reasons
    assert {job.dead_reason for job in stored(queue, jobs)} == {"cancelled"}


@pytest.mark.parametrize("error", [ValueError, Permanent])
@pytest.mark.parametrize("max_attempts", [2, 5])
def test_retries_separate_the_job_that_fails_its_batch(make_queue, run_jobs, error, max_attempts):
    @task("insert", batch=50, batch_wait_secs=0, max_attempts=max_attempts)
    def insert(jobs):
        if any(job.payload for job in jobs):
            raise error("bad row")

    queue = make_queue(backoff_base_secs=0)
    jobs = [insert.enqueue(queue, ACME, b"bad" * (number == 7)) for number in range(20)]
    run_jobs(queue, insert)
    assert [job.dead_reason for job in stored(queue, jobs) if job.state != JobState.COMPLETED] == [
        "not_retryable" if error is Permanent else "attempts"
    ]
    assert stored(queue, jobs)[7].state == JobState.DEAD


@pytest.mark.parametrize(("settings", "sizes"), [({}, [16, 4, 1, 1, 1]), ({"max_crashes": 2}, [16, 1])])
def test_crashes_shrink_a_batch(clock, settings, sizes):
    queue, leased = memory_queue(QueueConfig(**settings), clock=clock), []
    first, *others = enqueue(queue, "embed", 16)
    while queue.find(first.job_id).state != JobState.DEAD:
        with pytest.raises(WorkerLost):
            run_due(queue, [recording([], batch=16)], lost_at="leased")
        leased.append(queue.counts()[JobState.LEASED])
        for _ in range(2):
            clock.advance(secs=3600)
            queue.reap_expired()
    run_due(queue, [recording([], batch=16)])
    assert (leased, {job.state for job in stored(queue, others)}) == (sizes, {JobState.COMPLETED})


def test_final_timeout_applies_only_to_a_job_that_runs_alone(make_queue, clock, start_worker):
    @task("embed", batch=3, batch_wait_secs=0, timeout_secs=10, retries_timeout=False)
    def embed(jobs):
        if any(job.payload for job in jobs):
            clock.advance(secs=10)
            jobs[0].lost.wait(TIMEOUT_SECS)

    queue = make_queue(backoff_base_secs=0)
    jobs = [embed.enqueue(queue, ACME, payload) for payload in (b"", b"slow", b"")]
    assert start_worker(embed, queue=queue, concurrency=1).wait_idle()
    assert [(job.dead_reason, job.attempts) for job in stored(queue, jobs)] == [(None, 1), ("timeout", 2), (None, 1)]


def test_retried_job_does_not_join_a_large_batch(queue, run_jobs):
    sizes = []
    enqueue(queue, "embed", 6)
    *fresh, retried = queue.lease_many(ACME, 6, worker_id="w")
    queue.fail(retried, "no", delay_secs=0)
    for job in fresh:
        queue.release(job)
    run_jobs(queue, recording(sizes, batch=8, batch_wait_secs=0))
    assert sorted(sizes) == [1, 5]


@pytest.mark.parametrize(
    ("handler", "results"),
    [
        (lambda jobs, n: jobs.reverse() or [1, 2], None),
        (lambda jobs, n: n.sort() or n, None),
        (lambda jobs, n: n.sort() or [n.pop(0), n.pop(0)], None),
        (lambda jobs, n: jobs.reverse(), [b"null"] * 2),
        (lambda jobs, n: jobs.reverse() or [7, 7], [b"7"] * 2),
        (lambda jobs, n: [n.pop(0), n.pop(0)], [b"2", b"1"]),
    ],
)
def test_results_of_a_reordered_batch_are_not_misassigned(handler, results):
    queue, echo = memory_queue(), task("echo", batch=2, codec=JSON, keeps_result=True)(handler)
    queue.enqueue_many(ACME, [echo.spec(2), echo.spec(1)])
    jobs = run_due(queue, [echo])
    assert [job.result for job in jobs] == (results or [None] * 2)
    assert ["reordered one of its lists" in (job.last_error or "") for job in jobs] == [results is None] * 2


def test_reordering_is_harmless_if_the_results_are_not_kept():
    queue, echo = memory_queue(), task("echo", batch=2, codec=JSON)(lambda jobs, n: n.sort() or n)
    queue.enqueue_many(ACME, [echo.spec(2), echo.spec(1)])
    assert [job.state for job in run_due(queue, [echo])] == [JobState.COMPLETED] * 2


def test_jobs_without_progress_stall_together():
    queue = memory_queue(clock=lambda: time.time_ns() // 1000)
    jobs = enqueue(queue, "embed", 200)
    embed = task("embed", batch=200, progress_secs=0.02)(lambda jobs: jobs[0].lost.wait(TIMEOUT_SECS) and None)
    with Worker(queue, tasks=[embed]) as worker:
        assert worker.wait_idle()
    assert {job.attempts for job in stored(queue, jobs)} == {1}
