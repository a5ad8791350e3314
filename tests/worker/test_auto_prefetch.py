"""With `prefetch="auto"`, a worker holds jobs only while they are short, and gives back those that do not start."""

import asyncio
import threading
from types import SimpleNamespace

import pytest

from telha_queue import App, JobState, Scope, connect
from telha_queue.errors import ConfigError, StorageError
from telha_queue.testing import memory_queue
from telha_queue.worker import Lane, Throttled, Worker, slots, task
from telha_queue.worker.leasing import auto_prefetch, outcome_writer, refills
from tests.polling import TIMEOUT_SECS

ACME = Scope.named("acme")
HELD = 8
MEASURE_RATE = auto_prefetch.AutoPrefetch._measure_rate


@pytest.fixture(autouse=True)
def untimed(monkeypatch):
    """Every job counts as short, and no deadline passes unless a test moves it."""
    settings = {"WORK_SECS": 1000, "HOLD_SECS": 1000, "MIN_SHORT_JOBS": 0, "MAX_HELD_JOBS": HELD}
    for name, value in settings.items():
        monkeypatch.setattr(auto_prefetch, name, value)
    monkeypatch.setattr(auto_prefetch.AutoPrefetch, "_measure_rate", lambda self: 1000)
    monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 1000)
    monkeypatch.setattr(refills, "_REFILL_WAIT_SECS", TIMEOUT_SECS)


@pytest.fixture(params=["def", "async"])
def blocked(request, queue, start_worker, wait_until):
    """A worker whose two slots have long jobs, and which holds the next ones."""
    proceed, started = threading.Event(), []

    def run(job):
        started.append(job.job_id)
        assert not job.payload or proceed.wait(TIMEOUT_SECS)

    async def run_async(job):
        await asyncio.to_thread(run, job)

    x = task("x")(run if request.param == "def" else run_async)
    jobs = queue.enqueue_many(ACME, [x.spec(b"long"), x.spec(), *[x.spec(b"long")] * 20])
    worker = start_worker(x, concurrency=2, prefetch="auto")
    wait_until(lambda: len(started) == 3)
    assert worker.load()["general"] == (2, 2, HELD)
    yield SimpleNamespace(worker=worker, proceed=proceed, started=started, ids=[job.job_id for job in jobs])
    proceed.set()


def expire(worker):
    worker._slots._held_until = 0


def test_held_jobs_run_once(queue, blocked):
    assert queue.counts()[JobState.LEASED] == 2 + HELD
    blocked.proceed.set()
    assert blocked.worker.wait_idle()
    assert sorted(blocked.started) == blocked.ids
    assert {(job.state, job.lease_generation) for job in queue.list()} == {(JobState.COMPLETED, 1)}


def test_overdue_jobs_go_to_other_workers_in_one_call(queue, blocked, wait_until, monkeypatch):
    monkeypatch.setattr(queue, "release", None)
    expire(blocked.worker)
    wait_until(lambda: blocked.worker.counters.total("released") == HELD)
    others = queue.lease_many(ACME, 100, worker_id="other")
    assert [(job.job_id, job.attempts) for job in others] == [(each, 0) for each in blocked.ids[3:]]


def test_cancelled_job_does_not_start_after_the_deadline(queue, blocked, caplog):
    queue.cancel(ACME, cancelled := blocked.ids.pop(5))
    expire(blocked.worker)
    blocked.proceed.set()
    assert blocked.worker.wait_idle()
    assert sorted(blocked.started) == blocked.ids
    assert queue.get(ACME, cancelled).dead_reason == "cancelled"
    assert f"job {cancelled} (x) was cancelled before it started" in caplog.messages


def test_jobs_of_a_slow_lease_are_not_held(queue, start_worker, monkeypatch):
    refill = refills.Refill
    monkeypatch.setattr(refills, "Refill", lambda *fields: refill(*fields[:-1], started_at=fields[-1] - 2000))
    x = task("x")(lambda job: None)
    queue.enqueue_many(ACME, [x.spec()] * 20)
    worker = start_worker(x, concurrency=2, prefetch="auto")
    assert worker.wait_idle()
    assert worker.counters.total("released") >= HELD
    assert worker.counters.total("completed") == 20


def test_failed_release_is_retried(queue, blocked, wait_until, monkeypatch):
    transaction, errors = queue.transaction, [StorageError("the disk is full")] * 2

    def fail_twice():
        if errors:
            raise errors.pop()
        return transaction()

    monkeypatch.setattr(queue, "transaction", fail_twice)
    expire(blocked.worker)
    wait_until(lambda: queue.counts()[JobState.LEASED] == 2)
    assert not errors


def test_blocked_release_does_not_strand_later_held_jobs(queue, start_worker, wait_until, monkeypatch):
    unlocked, release, refill = threading.Event(), outcome_writer.release_together, refills.Refill
    monkeypatch.setattr(refills, "Refill", lambda *fields: refill(*fields[:-1], started_at=fields[-1] - 2000))
    monkeypatch.setattr(outcome_writer, "release_together", lambda *args: unlocked.wait() and release(*args))
    monkeypatch.setattr(outcome_writer, "_OVERDUE_SECS", 0.25)
    x = task("x")(lambda job: None)
    queue.enqueue_many(ACME, [x.spec()] * 40)
    start_worker(x, concurrency=2, prefetch="auto")
    try:
        wait_until(lambda: queue.counts()[JobState.PENDING] == 0)
    finally:
        unlocked.set()


class TestOnPostgres:
    @pytest.fixture
    def queue(self, postgres_url):
        with connect(postgres_url) as queue:
            yield queue

    def test_locked_row_delays_only_its_own_release(self, postgres, queue, blocked, wait_until):
        with postgres.connect(autocommit=False) as other:
            lock = queue.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR UPDATE")
            other.execute(lock, [blocked.ids[5].bytes])
            expire(blocked.worker)
            wait_until(lambda: queue.counts()[JobState.LEASED] == 3)
        wait_until(lambda: blocked.worker.counters.total("released") == HELD)


def test_stop_releases_held_jobs(queue, blocked):
    blocked.worker.stop(0)
    assert [job.attempts for job in queue.list(state=JobState.PENDING)] == [0] * 21
    assert len(blocked.started) == 3


@pytest.mark.parametrize("cause", ["time", "size"])
def test_outcome_does_not_wait_for_long_held_jobs(queue, start_worker, wait_until, monkeypatch, cause):
    proceed = threading.Event()
    x = task("x", keeps_result=True)(lambda job: bytes(100 if not job.payload or proceed.wait(TIMEOUT_SECS) else 0))
    queue.enqueue_many(ACME, [x.spec(b"long"), x.spec(), x.spec(), *[x.spec(b"long")] * 20])
    if cause == "size":
        monkeypatch.setattr(slots, "MAX_HELD_BYTES", 99)
    worker = start_worker(x, concurrency=2, prefetch="auto")
    wait_until(lambda: worker.load()["general"].waiting == HELD - 1)
    if cause == "time":
        monkeypatch.setattr(auto_prefetch, "WORK_SECS", 0)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 2)
    proceed.set()


def test_failure_does_not_wait_for_held_jobs(queue, start_worker, wait_until):
    proceed = threading.Event()

    @task("x")
    def x(job):
        if job.payload == b"bad":
            raise ValueError("bad input")
        assert not job.payload or proceed.wait(2 * TIMEOUT_SECS)

    jobs = queue.enqueue_many(ACME, [x.spec(b"long"), x.spec(), x.spec(b"bad"), *[x.spec(b"long")] * 20])
    worker = start_worker(x, concurrency=2, prefetch="auto")
    wait_until(lambda: queue.get(ACME, jobs[2].job_id).attempts == 1)
    wait_until(lambda: worker.load()["general"] == (2, 2, HELD - 1))
    proceed.set()


def most_held(task_options=(), max_jobs=None, **options):
    """Drain a backlog, and return the most jobs that a handler saw waiting in the worker."""
    waiting = []
    x = task("x", **dict(task_options))(lambda job: waiting.append(worker.load()["general"].waiting))
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [x.spec()._replace(max_attempts=None)] * 40)
        worker = Worker(queue, tasks=[x], **{"concurrency": 4, "prefetch": "auto", **options})
        assert worker.run(until_idle=True, max_jobs=max_jobs) == 0
    return max(waiting)


def test_holding_starts_after_enough_short_jobs(monkeypatch):
    monkeypatch.setattr(auto_prefetch, "MIN_SHORT_JOBS", 40)
    assert most_held() == 0
    monkeypatch.setattr(auto_prefetch, "MIN_SHORT_JOBS", 10)
    assert 0 < most_held() <= HELD
    monkeypatch.setattr(auto_prefetch, "longest_run_secs", lambda jobs: 1000)
    assert most_held() == 0


@pytest.mark.parametrize(
    "options",
    [
        {"prefetch": 0},
        {"concurrency": 1},
        {"lanes": [Lane("lane", ["x"], 1)]},
        {"max_jobs": 40},
        {"task_options": {"concurrency": 8}},
        {"task_options": {"batch": 2}},
        {"task_options": {"max_attempts": 2}},
    ],
    ids=str,
)
def test_nothing_is_held(options):
    assert most_held(**options) == 0


def test_app_holds_tasks_by_default_but_no_part_of_a_workflow(monkeypatch):
    app, held, hold = App("unused"), [], auto_prefetch.AutoPrefetch.hold
    monkeypatch.setattr(auto_prefetch.AutoPrefetch, "hold", lambda *args: held.extend(args[1]) or hold(*args))
    plain, child = (app.task(kind)(lambda: None) for kind in ("plain", "child"))
    parent = app.workflow("parent")(lambda flow: flow.gather("children", [child.spec()] * 5))
    with memory_queue() as queue:
        app._source.relocate(app._source.location, queue)
        queue.enqueue_many(app.scope, [plain.spec()] * 10 + [parent.spec()] * 10)
        with app.worker(concurrency=2) as worker:
            assert worker.wait_idle()
    assert worker.counters.total("completed") >= 70
    assert {job.kind for job in held} == {"plain"}


@pytest.mark.parametrize("is_async", [False, True], ids=["def", "async"])
def test_batch_task_and_limit_leave_other_tasks_held(queue, monkeypatch, is_async):
    app, held, hold, ran = App("unused"), [], auto_prefetch.AutoPrefetch.hold, []
    monkeypatch.setattr(auto_prefetch.AutoPrefetch, "hold", lambda *args: held.extend(args[1]) or hold(*args))

    def run(number: int) -> None:
        ran.append(number)

    async def run_async(number: int) -> None:
        ran.append(number)

    @app.task("batched", batch=4, batch_wait_secs=0)
    def batched(number: list[int]) -> None:
        ran.extend(number)

    plain, limited = app.task("plain")(run_async if is_async else run), app.task("limited")(run)
    app._source.relocate(app._source.location, queue)
    queue.set_limit("api", kinds="limited", running=1)
    tasks = [limited] * 3 + ([plain] * 60 + [batched] * 5) * 3
    queue.enqueue_many(app.scope, [each.spec(number) for number, each in enumerate(tasks)])
    with app.worker(concurrency=2) as worker:
        assert worker.wait_idle()
    assert sorted(ran) == list(range(len(tasks)))
    assert {(job.state, job.lease_generation) for job in queue.list(limit=1000)} == {(JobState.COMPLETED, 1)}
    assert {job.kind for job in held} == {"plain"}


@pytest.mark.parametrize("is_late", [False, True], ids=["ready", "late"])
def test_batch_runs_and_is_stored_while_jobs_are_held(queue, start_worker, wait_until, is_late):
    proceed = threading.Event()
    x = task("x")(lambda job: not job.payload or proceed.wait(2 * TIMEOUT_SECS))
    batched = task("batched", batch=2, batch_wait_secs=1000)(lambda jobs: None)
    specs = [x.spec(b"long"), x.spec(), batched.spec(), *[x.spec(b"long")] * 20, *[batched.spec()] * (not is_late)]
    queue.enqueue_many(ACME, specs)
    worker = start_worker(x, batched, concurrency=2, prefetch="auto")
    if is_late:
        wait_until(lambda: worker.load()["general"] == (2, 2, HELD))
        queue.enqueue_many(ACME, [batched.spec()])
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 3)
    wait_until(lambda: worker.load()["general"] == (2, 2, HELD - 1))
    proceed.set()


def test_worker_seldom_asks_while_the_queue_refuses(queue, start_worker, monkeypatch):
    asked, finish_many = [], queue.finish_many

    def record(*args, **options):
        if options.get("n"):
            asked.append("prefetch" in options)
        return finish_many(*args, **options)

    monkeypatch.setattr(queue, "finish_many", record)
    x = task("x")(lambda job: None)
    queue.set_limit("all", running=100)
    queue.enqueue_many(ACME, [x.spec()] * 200)
    assert start_worker(x, concurrency=2, prefetch="auto").wait_idle()
    assert [index for index, has_asked in enumerate(asked) if has_asked][:7] == [0, 1, 3, 7, 15, 31, 63]
    assert sum(asked) <= 12


@pytest.mark.quick
def test_unknown_word_is_rejected():
    with pytest.raises(ConfigError, match="'auto' or an integer"):
        most_held(prefetch="fast")


@pytest.mark.quick
@pytest.mark.parametrize(("has_database", "jobs_per_sec"), [(False, 250), (True, 500)])
def test_rate_leaves_out_more_of_the_time_in_calls_to_a_database(has_database, jobs_per_sec):
    prefetch = auto_prefetch.AutoPrefetch(None, [], None, None, has_database=has_database)
    prefetch._counted_since -= 10_000
    prefetch._counted_jobs = 1_000_000
    prefetch.note_stall(9900)
    assert MEASURE_RATE(prefetch) == pytest.approx(jobs_per_sec, rel=0.01)


@pytest.mark.quick
def test_long_job_ends_holding(monkeypatch):
    monkeypatch.setattr(auto_prefetch, "MIN_SHORT_JOBS", 2)
    monkeypatch.setattr(auto_prefetch, "longest_run_secs", max)  # each job is given as its duration
    prefetch = auto_prefetch.AutoPrefetch(SimpleNamespace(may_hold=True), [task("x")(lambda job: None)], None, None)
    for durations, holds in ([1, 1], True), ([1, auto_prefetch.WORK_SECS], False), ([1], False), ([1], True):
        prefetch.note_finished(durations)
        assert bool(prefetch.arguments(2)) == holds


def test_throttle_holds_back_held_jobs(queue, start_worker, wait_until):
    proceed, started = threading.Event(), []

    @task("x")
    def x(job):
        started.append(job.job_id)
        if job.payload and proceed.wait(TIMEOUT_SECS):
            raise Throttled(1000)

    queue.enqueue_many(ACME, [x.spec(b"throttled"), x.spec(), x.spec(b"throttled"), *[x.spec()] * HELD])
    worker = start_worker(x, concurrency=2, prefetch="auto")
    wait_until(lambda: len(started) == 3 and worker.load()["general"] == (2, 2, HELD))
    proceed.set()
    wait_until(lambda: not queue.counts()[JobState.LEASED])
    assert len(started) == 3
