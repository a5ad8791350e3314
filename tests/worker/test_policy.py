"""Worker-wide policy: the default timeout, attempt limits for jobs enqueued by kind, lease grace and the preset."""

import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.testing import WorkerLost, memory_queue, run_due
from telha_queue.worker import ErrorRules, Worker, task
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery

ACME = Scope.named("acme")


def fail(job):
    raise {b"transient": ConnectionError, b"": KeyError}[job.payload]("failed")


def crash(queue, clock, handler):
    """Lose one attempt of the next job, without calling `fail`."""
    with pytest.raises(WorkerLost):
        run_due(queue, [handler], lost_at="leased")
    clock.advance(secs=300)
    queue.reap_expired()
    clock.advance(secs=3600)


@pytest.mark.parametrize(
    ("own_secs", "settings", "detail", "state"),
    [
        (None, {}, "50 s", JobState.PENDING),
        (70, {}, "70 s", JobState.PENDING),
        (None, {"retries_timeout": False}, "50 s", JobState.DEAD),
        (70, {"preset": "fail-fast"}, "70 s", JobState.DEAD),
        (None, {"preset": "fail-fast", "retries_timeout": True}, "50 s", JobState.PENDING),
    ],
)
def test_default_timeout(queue, clock, start_worker, wait_until, own_secs, settings, detail, state):
    @task("x", timeout_secs=own_secs)
    def handler(job):
        clock.advance(secs=70)
        job.lost.wait(20)

    job = handler.enqueue(queue, ACME)
    assert start_worker(handler, timeout_secs=50, **settings).wait_idle()
    job = queue.find(job.job_id)
    assert (job.events[-1].detail, job.state) == (f"timeout: the handler ran longer than {detail}", state)
    assert (handler.limits.timeout_secs, handler.limits.retries_timeout) == (own_secs, True)


@pytest.mark.parametrize(
    ("task_limit", "job_limit", "attempts"),
    [(1, None, 1), (3, None, 3), (1, 3, 3), (None, None, 2)],
    ids=["lower", "higher", "own", "none"],
)
def test_max_attempts_of_jobs_enqueued_by_kind(make_queue, run_jobs, task_limit, job_limit, attempts):
    queue = make_queue(max_attempts=2, backoff_base_secs=0)
    job = queue.enqueue(ACME, "x", max_attempts=job_limit)
    run_jobs(queue, task("x", max_attempts=task_limit)(fail))
    job = queue.find(job.job_id)
    assert (job.attempts, job.dead_reason) == (attempts, "attempts")


@pytest.mark.parametrize(("crashes", "runs", "reason"), [(1, 1, "attempts"), (2, 0, "poison")])
@pytest.mark.parametrize(("batch", "is_async"), [(None, False), (None, True), (4, False)])
def test_crashes_count_against_the_tasks_limit(queue, clock, run_jobs, crashes, runs, reason, batch, is_async):
    ran = []

    def run(job):
        ran.append(1)
        raise OSError("failed")

    async def run_async(job):
        run(job)

    handler = task("x", max_attempts=2, batch=batch)(run_async if is_async else run)
    job = queue.enqueue(ACME, "x")
    for _ in range(crashes):
        crash(queue, clock, handler)
    run_jobs(queue, handler)
    assert (len(ran), queue.find(job.job_id).dead_reason) == (runs, reason)


@pytest.mark.parametrize(("rules", "state"), [(None, JobState.DEAD), (ErrorRules(), JobState.PENDING)])
def test_preset_retries_only_transient_errors(queue, run_jobs, rules, state):
    jobs = [queue.enqueue(ACME, "x", payload) for payload in (b"transient", b"")]
    run_jobs(queue, task("x")(fail), preset="fail-fast", rules=rules)
    assert [queue.find(job.job_id).state for job in jobs] == [JobState.PENDING, state]


@pytest.mark.parametrize(
    ("queue_grace_secs", "settings", "held_secs"),
    [
        (0, {}, 360),
        (20, {}, 360),
        (90, {}, 390),
        (0, {"lease_ttl_secs": 10}, 70),
        (0, {"lease_grace_secs": 0}, 300),
    ],
)
def test_preset_grace_holds_whoever_reaps(make_queue, clock, start_worker, queue_grace_secs, settings, held_secs):
    queue = make_queue(lease_grace_secs=queue_grace_secs)
    started, proceed = threading.Event(), threading.Event()
    job = queue.enqueue(ACME, "x")
    handler = task("x")(lambda job: (started.set(), proceed.wait(20)))
    worker = start_worker(handler, queue=queue, preset="fail-fast", reaper=False, concurrency=1, **settings)
    assert started.wait(20)
    worker._keeper.end([job.held for job in worker._slots.running()])  # no more heartbeats
    states = []
    for secs in (held_secs - 1, 1):
        clock.advance(secs=secs)
        queue.reap_expired()
        states.append(queue.find(job.job_id).state)
    assert states == [JobState.LEASED, JobState.PENDING]
    proceed.set()
    assert worker.wait_idle()
    assert queue.find(job.job_id).events[-1].detail == "late"


@pytest.mark.quick
@pytest.mark.parametrize("uses_transaction", [False, True])
@pytest.mark.parametrize(("settings", "state"), [({}, JobState.COMPLETED), ({"late": "refuse"}, JobState.PENDING)])
def test_preset_accepts_late_completion_unless_overridden(clock, uses_transaction, settings, state):
    @task("x")
    def slow(job):
        clock.advance(secs=360)
        job.queue.reap_expired()
        if uses_transaction:
            with job.completing():
                pass

    queue = memory_queue(clock=clock)
    slow.enqueue(queue, ACME)
    assert [job.state for job in run_due(queue, [slow], preset="fail-fast", **settings)] == [state]


@pytest.mark.quick
def test_explicit_default_overrides_the_preset():
    for settings, late in (({}, "accept_if_unclaimed"), ({"late": "refuse"}, "refuse")):
        worker = Worker(memory_queue(), tasks=[task("x")(fail)], preset="fail-fast", **settings)
        assert worker._writer._late == late
        worker.stop()


@pytest.mark.quick
@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"preset": "strict"}, "preset must be 'fail-fast', not 'strict'"),
        ({"timeout_secs": 0}, "timeout_secs must be positive"),
        ({"timeout_secs": "5"}, "timeout_secs must be a number"),
        ({"timeout_secs": True}, "timeout_secs must be a number"),
        ({"rules": "dead"}, "rules must be an ErrorRules"),
        ({"lease_grace_secs": -1}, "lease_grace_secs"),
        ({"retries_timeout": "no"}, "retries_timeout"),
        ({}, "<task x: .*>: max_attempts must be"),
    ],
)
def test_invalid_policy(settings, message):
    with pytest.raises(ConfigError, match=message):
        Worker(memory_queue(), tasks=[task("x", max_attempts=0)(fail)], **settings)


@pytest.mark.parametrize("is_reaped", [False, True])
def test_preset_runs_an_expired_job_at_once(queue, clock, run_jobs, is_reaped):
    handler = task("x")(lambda job: None)
    crashed, failed, running = (queue.enqueue(ACME, "x") for _ in range(3))
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=360)
    queue.fail(queue.lease_next(ACME, worker_id="w"), "no", delay_secs=3600)
    queue.lease_next(ACME, worker_id="w", lease_ttl_secs=361)
    clock.advance(secs=360)
    if is_reaped:
        queue.reap_expired()
    run_jobs(queue, handler, preset="fail-fast")
    states = [queue.find(job.job_id).state for job in (crashed, failed, running)]
    assert states == [JobState.COMPLETED, JobState.PENDING, JobState.LEASED]


@pytest.mark.parametrize(("preset", "state"), [("fail-fast", JobState.COMPLETED), (None, JobState.PENDING)])
def test_running_worker_cancels_the_backoff_of_another_reaper(queue, clock, start_worker, wait_until, preset, state):
    job = queue.enqueue(ACME, "x")
    queue.lease_next(ACME, worker_id="gone")
    worker = start_worker(task("x")(lambda job: None), preset=preset)
    assert worker.wait_idle()
    clock.advance(secs=300)
    queue.reap_expired()
    wait_until(lambda: queue.find(job.job_id).state != JobState.LEASED)  # the pass skips a row that another one holds
    assert worker.wait_idle()
    assert queue.find(job.job_id).state == state


def test_lease_that_began_and_was_reaped_while_the_worker_was_busy_is_recovered(queue, clock):
    recovery = LeaseRecovery(queue, ACME, [task("x")(lambda job: None)])
    recovery.recover()
    job = queue.enqueue(ACME, "x")
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=61)
    clock.advance(secs=61)
    queue.reap_expired()
    assert queue.lease_next(ACME, worker_id="w") is None
    recovery.recover()
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id
