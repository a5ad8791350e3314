"""Independent jobs: `flow.start` and `flow.defer`."""

from uuid import uuid4

import pytest

from telha_queue import JobSpec, JobState, Scope, Unique
from telha_queue.errors import IdempotencyConflict
from telha_queue.testing import run_due
from telha_queue.worker import task
from telha_queue.workflows import CONTROL_TASKS, TaskSpec, retry_from
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.status import read_status
from tests.workflows.harness import ACME, Calls, Run

MAIL, AGAIN = JobSpec("mail"), JobSpec("flow", b"{}")


@pytest.mark.parametrize(
    "spec",
    [
        MAIL,
        MAIL._replace(idempotency_key="own"),
        MAIL._replace(unique=Unique("own", on_conflict="replace")),
        TaskSpec.of(MAIL, bytes, Scope.named("other")),
    ],
)
def test_job_is_enqueued_once_and_survives_its_workflow(queue, monkeypatch, spec):
    run = Run(queue, lambda flow: str(flow.start("mail", spec)))
    with monkeypatch.context() as between_the_writes:
        between_the_writes.delattr(Replay, "end")
        run.run()
    queue.cancel(ACME, run.job_id)
    CONTROL_TASKS[1].enqueue(queue, ACME, str(run.job_id))
    run.run()
    run.retry()
    assert [(run.result(), JobState.PENDING)] == [(str(job.job_id), job.state) for job in queue.list(kinds="mail")]


@pytest.mark.quick
def test_full_backlog_suspends_and_a_conflict_is_raised(queue, clock):
    def flow_function(flow):
        try:
            flow.start("mail", JobSpec("other", idempotency_key="taken"))
        except IdempotencyConflict as conflict:
            flow.start("mail", MAIL)
            return str(conflict.job_id)

    queue.set_limit("few", kinds="mail", waiting=1)
    holder, run = queue.enqueue(ACME, "mail", idempotency_key="taken"), Run(queue, flow_function)
    assert read_status(queue, run.run()).activity == "waits for room in the backlog"
    run_due(queue, [task("mail")(id)])
    clock.advance(10)
    assert run.result() == str(holder.job_id)


@pytest.mark.parametrize("ending", ["completion", "error", "cancellation", "expiry", "crash"])
def test_deferred_job_runs_once_after_any_ending(make_queue, clock, ending):
    def flow_function(flow):
        flow.defer("clean", JobSpec("clean"))
        return 1 / flow.wait("go")

    queue, seen = make_queue(max_attempts=1, max_crashes=1), []
    run = Run(queue, flow_function, task("clean")(lambda job: seen.append(run.record.state)), expires_secs=7200)
    run.run()
    if ending == "cancellation":
        queue.cancel(ACME, run.job_id)
    elif ending == "crash":
        queue.reschedule(ACME, run.job_id, delay_secs=0)
        queue.lease_many(ACME, 1, "flow", worker_id="lost")
    elif ending != "expiry":
        run.signal("go", int(ending == "completion"))
    clock.advance(7201 if ending == "expiry" else 3600)
    queue.reap_expired()
    run.run()
    assert seen == [JobState.COMPLETED if ending == "completion" else JobState.DEAD]


@pytest.mark.quick
def test_recovery_leaves_the_holder_of_a_unique_key_alone(queue, clock, monkeypatch):
    unique = Unique("key", on_conflict="coalesce")
    queue.enqueue(ACME, "mail", unique=unique)
    run = Run(queue, lambda flow: str(flow.start("mail", MAIL._replace(unique=unique))))
    with monkeypatch.context() as between_the_writes:
        between_the_writes.delattr(Replay, "end")
        run.run()
    holder = queue.enqueue(ACME, "mail", b"newer", unique=unique).job_id
    clock.advance(60)
    assert (run.result(), queue.get(ACME, holder).payload) == (str(holder), b"newer")


@pytest.mark.quick
@pytest.mark.parametrize(
    "options",
    [
        {"idempotency_key": "own"},
        {"unique": Unique("own")},
        {"expires_secs": 60},
        {"expires_at": 2**52},
        {"depends_on": uuid4()},
        {"dependency_policy": "cancel", "depends_on": [uuid4()]},
    ],
)
def test_invalid_defer(queue, options):
    error = Run(queue, lambda flow: flow.defer("mail", MAIL._replace(**options))).run().last_error
    assert ("InvalidStep" in error, next(iter(options)) in error) == (True, True)


def test_restart_needs_bytes(queue):
    assert "InvalidStep" in Run(queue, lambda flow: flow.restart(JobSpec("flow", "{}"))).run().last_error


def test_loop_reuses_the_deferred_jobs_of_its_last_round(queue):
    def loop(flow):
        for group in "abb":
            flow.defer("mail", MAIL._replace(group=group, headers={"trace": str(uuid4())}))
        flow.wait("go")
        flow.restart(AGAIN)

    for run in Run(queue, loop), Run(queue, loop):
        run.signal("go")
        run.run()
    assert sorted(job.group for job in queue.list(ACME, kinds="mail")) == [*"aabbbb"]


@pytest.mark.parametrize("is_cancelled", [False, True])
def test_retry_cannot_pass_a_defer_even_if_its_job_has_not_run(queue, is_cancelled):
    key = f"child 0 of {uuid4()} step 1 lease 1"
    run = Run(queue, lambda flow: flow.defer("mail", MAIL) and flow.wait("go"), idempotency_key=key)
    run.run()
    if is_cancelled:
        queue.operate_many("cancel", queue.list(ACME, kinds="mail"))
    queue.cancel(ACME, run.job_id)
    run.retry()
    assert f"retry from step 1 or earlier on child {run.job_id}" in run.run().last_error


@pytest.mark.parametrize("restarts", [0, 1])
def test_retry_waits_for_the_earlier_clean_up(queue, restarts):
    def flow_function(flow):
        flow.step("reserve", calls, "reserve")
        flow.defer("mail", MAIL)
        if flow.wait("again"):
            flow.restart(AGAIN)

    run, calls = Run(queue, flow_function), Calls()
    if restarts:
        run.signal("again")
    run.run()
    queue.cancel(ACME, run.job_id)
    retry_from(queue, ACME, run.job_id, "reserve")
    run.run()
    run.tasks = [task("mail")(lambda job: calls("release"))]
    run.run()
    run.signal("again", False)
    assert (run.result(), calls[restarts:]) == (None, ["reserve", "release"] * 2)


def test_truncated_trail_is_not_an_ending(queue):
    run = Run(queue, lambda flow: flow.defer("mail", MAIL) and flow.wait("go"))
    run.run()
    [job] = queue.list(ACME, kinds="mail")
    queue.purge(ACME, [queue.cancel(ACME, job.job_id).job_id])
    while not queue.reschedule(ACME, run.job_id, delay_secs=0).events_dropped:
        pass
    run.signal("go")
    assert run.result()
