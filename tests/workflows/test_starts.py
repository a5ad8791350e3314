"""Independent jobs: `flow.start` and `flow.defer`."""

import pytest

from telha_queue import JobSpec, JobState, Scope, Unique
from telha_queue.errors import IdempotencyConflict
from telha_queue.testing import run_due
from telha_queue.worker import task
from telha_queue.workflows import CONTROL_TASKS, TaskSpec, retry_from
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.status import read_status
from tests.workflows.harness import ACME, Run

MAIL = JobSpec("mail")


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


def test_retry_cannot_pass_a_defer_even_before_its_job_has_run(queue):
    run = Run(queue, lambda flow: flow.defer("clean", JobSpec("clean")) and flow.wait("go"))
    run.run()
    queue.cancel(ACME, run.job_id)
    run.retry()
    assert "retry from step 1" in run.run().last_error
    retry_from(queue, ACME, run.job_id, "clean")
    run.run()
    run.signal("go")
    assert (run.result(), len(queue.list(ACME, kinds="clean"))) == (True, 2)
