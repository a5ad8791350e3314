"""Core worker behaviour on every engine: handler outcomes, codecs, concurrency and settings."""

from __future__ import annotations

import asyncio
import copy
import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.worker import JSON, MSGPACK, ErrorRules, Job, Permanent, Released, Retry, Worker, task

ACME = Scope.named("acme")


@pytest.mark.quick
def test_returning_handler_completes_job(queue, start_worker, wait_until):
    seen = []

    @task("ingest:pdf")
    def ingest(job: Job) -> None:
        seen.append((job.payload, job.attempt, job.kind, job.scope.key))

    start_worker(ingest)
    job = ingest.enqueue(queue, ACME, b"q3.pdf")
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.COMPLETED)
    assert seen == [(b"q3.pdf", 1, "ingest:pdf", ACME.key)]


@pytest.mark.parametrize("codec", [JSON, MSGPACK], ids=lambda codec: codec.name)
def test_arguments_round_trip_through_codec(queue, start_worker, wait_until, codec):
    seen = []

    @task("resize", codec=codec, priority=7)
    def resize(job: Job, path: str, *, width: int = 100) -> None:
        seen.append((path, width))

    first = resize.enqueue(queue, ACME, "cat.png", width=300)
    queue.enqueue_many(ACME, [resize.spec("dog.png"), resize.options(priority=9).spec(path="ö.png")])
    start_worker(resize, concurrency=1)
    wait_until(lambda: len(seen) == 3)
    assert seen == [("cat.png", 300), ("dog.png", 100), ("ö.png", 100)]
    assert first.priority == 7
    with pytest.raises(TypeError):
        resize.enqueue(queue, ACME, "cat.png", height=3)


@pytest.mark.parametrize("payload", [b"", b"[1]", b"{", b'{"height": 3}', b'{"path": 1, "path2": 2}', b"\xff"])
def test_bad_payload_fails_permanently(queue, start_worker, wait_until, payload):
    @task("resize", codec=JSON)
    def resize(job: Job, path: str) -> None:
        raise AssertionError("called")

    job = queue.enqueue(ACME, "resize", payload)
    start_worker(resize)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.DEAD)
    dead = queue.get(ACME, job.job_id)
    assert dead.dead_reason == "not_retryable"
    assert dead.events[-1].detail.startswith("BadPayload: ")


class QuotaExceeded(Exception):
    pass


EXCEPTION_CASES = {
    "exit": (SystemExit(3), JobState.PENDING, 1, 10),
    "interrupt": (KeyboardInterrupt(), JobState.PENDING, 1, 10),
    "unknown": (ValueError("bad"), JobState.PENDING, 1, 10),
    "permanent": (Permanent("no such file"), JobState.DEAD, 1, None),
    "retry": (Retry("later", delay_secs=77), JobState.PENDING, 1, 77),
    "retry by backoff": (Retry(), JobState.PENDING, 1, 10),
    "released": (Released(delay_secs=5), JobState.PENDING, 0, 5),
    "permanent by rule": (QuotaExceeded("spent"), JobState.DEAD, 1, None),
}


@pytest.mark.parametrize(("error", "state", "attempts", "delay_secs"), EXCEPTION_CASES.values(), ids=EXCEPTION_CASES)
def test_exception_determines_job_state(queue, clock, start_worker, wait_until, error, state, attempts, delay_secs):
    @task("x", max_attempts=3)
    def fail(job: Job) -> None:
        raise error

    job = fail.enqueue(queue, ACME)
    worker = start_worker(fail, rules=ErrorRules(permanent=(QuotaExceeded,)))
    wait_until(lambda: queue.get(ACME, job.job_id).lease_generation == 1 and worker.counters.kinds["x"].run.count)
    after = queue.get(ACME, job.job_id)
    assert (after.state, after.attempts) == (state, attempts)
    assert after.not_before == (None if delay_secs is None else clock() + delay_secs * 1_000_000)
    if attempts:
        assert after.events[-1].detail.splitlines()[0].startswith(type(error).__name__)
        assert "test_worker.py" in after.events[-1].detail


@pytest.mark.parametrize(
    "error", [SystemExit(3), KeyboardInterrupt(), asyncio.CancelledError(), ValueError()], ids=repr
)
def test_any_coroutine_exception_frees_slot(queue, start_worker, wait_until, error):
    @task("x")
    async def x(job: Job) -> None:
        raise error

    job = x.enqueue(queue, ACME)
    worker = start_worker(x, concurrency=1)
    wait_until(lambda: queue.get(ACME, job.job_id).attempts == 1)
    wait_until(lambda: worker.load()["general"].used == 0)


@pytest.mark.quick
def test_sync_handler_returning_coroutine_fails_with_hint(queue, start_worker, wait_until):
    async def coroutine() -> None: ...

    x = task("x")(lambda job: coroutine())
    job = x.enqueue(queue, ACME)
    start_worker(x)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.DEAD)
    assert "declare the task itself with async def" in queue.get(ACME, job.job_id).events[-1].detail


@pytest.mark.quick
def test_job_can_be_copied_but_has_no_result_attribute(queue, start_worker):
    @task("x")
    def x(job: Job) -> None:
        assert copy.copy(job).lost is job.lost
        job.result = b"a mistake"

    job = x.enqueue(queue, ACME)
    assert start_worker(x).wait_idle()
    assert queue.find(job.job_id).last_error.startswith("AttributeError")


def test_retry_respects_max_attempts(queue, clock, start_worker, wait_until):
    @task("x", max_attempts=3)
    def later(job: Job) -> None:
        raise Retry(delay_secs=1)

    job = later.enqueue(queue, ACME)
    start_worker(later)
    for attempt in (1, 2, 3):
        wait_until(lambda attempt=attempt: queue.get(ACME, job.job_id).attempts == attempt)
        clock.advance(secs=1)
    assert queue.get(ACME, job.job_id).dead_reason == "attempts"


def test_coroutines_run_concurrently_on_one_loop(queue, start_worker, wait_until):
    import anyio

    threads, peak, running, full = set(), [0], [0], []

    @task("fetch")
    async def fetch(job: Job) -> None:
        threads.add(threading.get_ident())
        full[:] = full or [anyio.Event()]
        running[0] += 1
        peak[0] = max(peak[0], running[0])
        if running[0] == 8:
            full[0].set()
        await full[0].wait()
        running[0] -= 1

    queue.enqueue_many(ACME, [fetch.spec() for _ in range(40)])
    start_worker(fetch, concurrency=8)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 40)
    assert len(threads) == 1
    assert peak[0] == 8


def test_worker_and_task_concurrency_limits(queue, start_worker, wait_until):
    lock, running, peak = threading.Lock(), {"a": 0, "b": 0}, {"a": 0, "b": 0, "all": 0}
    was_full = threading.Event()

    def busy(job: Job) -> None:
        with lock:
            running[job.kind] += 1
            peak[job.kind] = max(peak[job.kind], running[job.kind])
            peak["all"] = max(peak["all"], sum(running.values()))
            if peak["all"] >= 6:
                was_full.set()
        was_full.wait(1)  # on a busy machine, the first handlers could end before the last slot's thread starts
        threading.Event().wait(0.002)
        with lock:
            running[job.kind] -= 1

    tasks = [task("a", concurrency=2)(busy), task("b")(busy)]
    queue.enqueue_many(ACME, [tasks[n % 2].spec() for n in range(100)])
    start_worker(*tasks, concurrency=6, prefetch=10)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 100)
    assert peak["a"] == 2
    assert peak["all"] == 6


def test_scoped_worker_ignores_other_scopes(queue, start_worker, wait_until):
    @task("x")
    def x(job: Job) -> None: ...

    other_job = x.enqueue(queue, Scope.named("other"))
    own_job = x.enqueue(queue, ACME)
    worker = start_worker(x, scope=ACME)
    wait_until(lambda: queue.get(ACME, own_job.job_id).state is JobState.COMPLETED)
    assert worker.wait_idle()
    assert queue.get(other_job.scope, other_job.job_id).state is JobState.PENDING


def test_failure_log_names_job_and_dead_reason(queue, start_worker, wait_until, caplog):
    @task("x", max_attempts=1)
    def x(job: Job) -> None:
        raise ValueError("bad\nworse")

    job = x.enqueue(queue, ACME)
    worker = start_worker(x)
    wait_until(lambda: worker.counters.total("dead") == 1)
    [line] = [line.getMessage() for line in caplog.records if line.levelname == "ERROR"]
    assert line == f"job {job.job_id} (x) is dead, attempts: ValueError: bad"


@pytest.mark.parametrize(
    "settings",
    [
        {"tasks": []},
        {"tasks": [len]},
        {"concurrency": 0},
        {"prefetch": -1},
        {"jitter": -1},
        {"grace_secs": -1},
        {"worker_id": ""},
        {"worker_id": "w" * 129},
        {"lease_ttl_secs": -1},
        {"scope": "acme"},
        {"late": "maybe"},
        {"health": "0.0.0.0:0"},
        {"health": "nowhere"},
    ],
    ids=str,
)
def test_invalid_worker_settings_are_rejected(queue, settings):
    @task("x")
    def x(job: Job) -> None: ...

    with pytest.raises(ConfigError):
        Worker(queue, **{"tasks": [x], **settings})


def test_duplicate_task_kinds_are_rejected(queue):
    @task("x")
    def one(job: Job) -> None: ...

    @task("x")
    def two(job: Job) -> None: ...

    with pytest.raises(ConfigError, match="duplicate tasks"):
        Worker(queue, tasks=[one, two])
