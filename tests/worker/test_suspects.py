"""Jobs that may have crashed a worker run one call at a time. tests/torture/process/ has real crashes."""

import asyncio
import threading
from unittest.mock import Mock

import pytest

from telha_queue import JobState, Queue, Scope, Unique
from telha_queue.errors import StorageError
from telha_queue.server.access import Permission
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing import suspects
from tests.app.conftest import served_directory as served_directory
from tests.polling import TIMEOUT_SECS, wait_until
from tests.server.conftest import directory as directory
from tests.server.conftest import jobs as jobs
from tests.server.conftest import serve as serve
from tests.server.conftest import tokens as tokens
from tests.workflows.test_tokens import make_app as make_app

ACME = Scope.named("acme")
quick = task("quick")(lambda job: None)


@task("isolated", process=True)
def isolated(job):
    pass


@pytest.fixture(autouse=True)
def short_pause(monkeypatch):
    monkeypatch.setattr(suspects, "QUIET_SECS", 0.005)


def crash(queue, kind="quick", times=1):
    for _ in range(times):
        for lease in queue.lease_many(ACME, 100, [kind], worker_id="dead"):
            queue.reclaim(lease)
            queue.reschedule(ACME, lease.job_id, delay_secs=0)


def crashed(queue, kind="quick", count=1, times=2, **options):
    records = [queue.enqueue(ACME, kind, **options) for _ in range(count)]
    crash(queue, kind, times)
    return records


def release(queue, clock, secs, times=1):
    for _ in range(times):
        queue.release(*queue.lease_many(ACME, 1, ["quick"], worker_id="other"))
        clock.advance(secs)


def ending(queue, job):
    """Wait until a worker has completed the job or released it with a delay, and return which."""
    wait_until(lambda: (now := queue.get(ACME, job.job_id)).ended_at or (now.not_before or 0) > queue.now_us())
    return queue.get(ACME, job.job_id).events[-1].transition


@pytest.fixture
def end_turn(queue, start_worker):
    """Another worker of this process runs a suspect until end_turn() is called."""
    started, finish = threading.Event(), threading.Event()
    crashed(queue, "hold")
    start_worker(task("hold")(lambda job: (started.set(), finish.wait(60))))
    assert started.wait(TIMEOUT_SECS)
    yield finish.set
    finish.set()


@pytest.mark.quick
@pytest.mark.parametrize("prefetch", [0, 8, "auto"])
@pytest.mark.parametrize("is_async", [False, True])
def test_no_other_suspect_is_leased_when_one_starts(queue, start_worker, prefetch, is_async):
    def count(job):
        leased.append(len(queue.list(state=JobState.LEASED)))

    async def count_async(job):
        await asyncio.to_thread(count, job)

    leased = []
    crashed(queue, count=3)
    worker = start_worker(task("quick")(count_async if is_async else count), concurrency=4, prefetch=prefetch)
    assert worker.wait_idle(TIMEOUT_SECS)  # although the clock stands still
    assert leased == [1, 1, 1]
    assert [job.attempts for job in queue.list(state=JobState.COMPLETED)] == [2, 2, 2]


@pytest.mark.parametrize(("attempts", "expected"), [(5, [3, 1]), (3, [1, 1, 1, 1])])
def test_suspects_share_a_batch_until_their_last_attempt(queue, start_worker, attempts, expected):
    @task("quick", batch=48, batch_wait_secs=0)
    def count(jobs):
        calls.append((len(jobs), len(queue.list(state=JobState.LEASED))))

    calls = []
    crashed(queue, count=4, max_attempts=attempts)
    assert start_worker(count, concurrency=4).wait_idle(TIMEOUT_SECS)
    assert calls == [(size, size) for size in expected]


@pytest.mark.parametrize(
    ("options", "limit", "expected"),
    [
        ({}, {}, "released"),
        ({"times": 1}, {}, "completed"),
        ({"times": 1, "max_attempts": 2}, {}, "released"),
        ({"times": 0, "max_attempts": 1}, {}, "completed"),
        ({"unique": Unique("key")}, {}, "released"),
        ({"expires_secs": 3600}, {}, "completed"),
        ({}, {"running": 5}, "released"),
        ({}, {"rate": (9, 1)}, "completed"),
        ({}, {"cost_rate": (9, 1)}, "completed"),
        ({"kind": "isolated"}, {}, "completed"),
    ],
)
def test_which_jobs_wait(queue, start_worker, end_turn, options, limit, expected):
    [job] = crashed(queue, **options)
    if limit:
        queue.set_limit("limit", **limit)
    start_worker(quick, isolated)
    assert ending(queue, job) == expected


def test_waiting_suspects_neither_hold_up_other_jobs_nor_count_toward_max_jobs(queue, end_turn):
    crashed(queue, count=5)
    job = queue.enqueue(ACME, "quick")
    assert Worker(queue, tasks=[quick], concurrency=1).run(max_jobs=1) == 0
    assert [each.job_id for each in queue.list(state=JobState.COMPLETED)] == [job.job_id]


@pytest.mark.parametrize(
    ("secs", "times", "expected"), [(140, 1, "released"), (149, 1, "completed"), (2, 75, "completed")]
)
def test_wait_is_bounded_across_attempts_and_workers(queue, clock, start_worker, secs, times, expected, request):
    [job] = crashed(queue, times=0)
    release(queue, clock, 10, times=130)  # it is no suspect yet, but this truncates its trail
    crash(queue)
    for _ in range(2):
        crash(queue)
        release(queue, clock, secs, times)
    request.getfixturevalue("end_turn")
    start_worker(quick)
    assert ending(queue, job) == expected


@pytest.mark.quick
def test_manual_retry_restarts_the_wait(queue, clock, start_worker, request):
    [job] = crashed(queue, times=0, max_attempts=2)
    release(queue, clock, suspects.MAX_WAIT_SECS)
    queue.cancel(ACME, job.job_id)
    queue.retry(ACME, job.job_id)
    [lease] = queue.lease_many(ACME, 1, ["quick"], worker_id="other")
    queue.fail(lease, "its process died", cause="crash", delay_secs=0)  # unlike a reaping, this marks no start
    request.getfixturevalue("end_turn")
    start_worker(quick)
    assert ending(queue, job) == "released"


def test_waiting_suspect_keeps_its_place_in_an_ordered_group(queue, start_worker, end_turn):
    queue.set_limit("order", by="group", running=1, ordered=True)
    first, second = crashed(queue, count=2, group="one")
    order = []
    worker = start_worker(task("quick")(lambda job: order.append(job.job_id)))
    assert ending(queue, first) == "released"
    assert not worker.wait_idle(0.05)
    end_turn()
    assert worker.wait_idle(TIMEOUT_SECS)
    assert order == [first.job_id, second.job_id]


def test_turn_lasts_until_the_outcome_is_stored(queue, start_worker, end_turn, monkeypatch):
    [job] = crashed(queue)
    with monkeypatch.context() as patch:
        patch.setattr(type(queue), "finish_many", write := Mock(side_effect=StorageError("full")))
        end_turn()
        wait_until(lambda: write.called)
        start_worker(quick)
        assert ending(queue, job) == "released"


@pytest.mark.quick
def test_failed_release_is_retried(queue, start_worker, end_turn, monkeypatch):
    def fail_once(*args, **options):
        monkeypatch.setattr(Queue, "release", original)
        raise StorageError("full")

    [job], original = crashed(queue), Queue.release
    monkeypatch.setattr(Queue, "release", fail_once)
    start_worker(quick)
    assert ending(queue, job) == "released"


@pytest.mark.quick
def test_stop_releases_a_suspect_that_has_not_started(queue, start_worker, monkeypatch):
    monkeypatch.setattr(suspects, "QUIET_SECS", 60)
    monkeypatch.setattr(suspects, "_MAX_START_DELAY_SECS", 60)
    [job] = crashed(queue)
    worker = start_worker(quick)
    wait_until(lambda: worker.load()["general"].used)
    worker.stop(0)
    assert queue.get(ACME, job.job_id).state is JobState.PENDING
    suspects._turn.quiet_at = 0
    start_worker(quick)
    assert ending(queue, job) == "completed"


def test_lease_only_token_suffices(make_app, jobs):
    first, *others = crashed(jobs, count=3)
    with Worker(make_app("own", ACME, [Permission.LEASE]).queue, tasks=[quick], scope=ACME, concurrency=4):
        assert [ending(jobs, job) for job in [*others, first]] == ["released", "released", "completed"]


@pytest.fixture
def slow_releases(clock, monkeypatch):
    def slow(*args):
        clock.advance(0.2)
        return original(*args)

    original = suspects.release_all
    monkeypatch.setattr(suspects, "release_all", slow)


def test_many_suspects_on_a_slow_queue_do_not_starve_newer_jobs(queue, end_turn, slow_releases):
    crashed(queue, count=20)
    job = queue.enqueue(ACME, "quick")
    assert Worker(queue, tasks=[quick], concurrency=1).run(max_jobs=1) == 0
    assert [each.job_id for each in queue.list(state=JobState.COMPLETED)] == [job.job_id]


def test_longer_delay_stays_within_the_total_wait(queue, clock, start_worker, slow_releases, request):
    [job] = crashed(queue, priority=200)
    deadline_us = queue.now_us() + 301_000_000
    release(queue, clock, 293)
    crashed(queue, "other", count=10)
    request.getfixturevalue("end_turn")
    start_worker(quick, task("other")(lambda job: None), concurrency=1)
    assert ending(queue, job) == "released"
    assert queue.get(ACME, job.job_id).not_before <= deadline_us
