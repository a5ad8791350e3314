"""Two workflows share the job of a child that has a unique key."""

import pytest

from telha_queue import JobSpec, JobState, Unique
from telha_queue.bulk import JobFilter
from telha_queue.errors import StorageError
from telha_queue.render.causes import causes_of
from telha_queue.testing import run_due
from telha_queue.workflows import CONTROL_TASKS, ChildFailed, count_children
from telha_queue.workflows.shared_children import SharedChildren
from tests.workflows.harness import ACME, Run, workflow_task
from tests.workflows.test_trees import Pages

pytestmark = pytest.mark.quick


def uploads(queue, pages, until="done", method="gather", **options):
    """Return two workflows that wait for the same page, which has not run. The first has enqueued it."""
    runs = []
    for _ in range(2):
        specs = pages.specs([7], unique=Unique("page 7", until))
        run = Run(queue, lambda flow, specs=specs: getattr(flow, method)("pages", specs, **options), pages.task)
        run.run(tasks=CONTROL_TASKS)
        runs.append(run)
    return runs


@pytest.mark.parametrize(("method", "result"), [("gather", [7]), ("first", [0, 7])])
def test_page_runs_once_for_both(queue, method, result):
    owner, sharer = uploads(queue, pages := Pages(), method=method)
    [own], [shared] = (queue.search(JobFilter(parent=run.job_id)).jobs for run in (owner, sharer))
    assert own.job_id == shared.job_id
    assert count_children(queue, sharer.record).by_state[JobState.PENDING] == 1
    assert (owner.result(), sharer.result(), pages.ran) == (result, result, [7])


def test_equal_children_of_one_gather_share_a_job(queue):
    pages = Pages()
    run = Run(queue, lambda flow: flow.gather("pages", pages.specs([7, 7], unique=Unique("page 7"))), pages.task)
    assert (run.result(), pages.ran) == ([7, 7], [7])


@pytest.mark.parametrize("until", ["done", 3600])
@pytest.mark.parametrize("cancelled", [0, 1], ids=["owner", "sharer"])
def test_cancelling_one_workflow_does_not_fail_the_other(queue, until, cancelled):
    runs = uploads(queue, pages := Pages(), until)
    assert queue.bulk("cancel", JobFilter(parent=runs[1].job_id), actor="ops").matched == 0
    queue.cancel(ACME, runs.pop(cancelled).job_id)
    runs[0].run(tasks=CONTROL_TASKS)
    assert queue.counts(ACME, "page")[JobState.DEAD] == (cancelled == 0)
    assert (runs[0].result(), pages.ran) == ([7], [7])


def test_retry_of_the_page_repairs_both(queue):
    owner, sharer = uploads(queue, pages := Pages(7))
    assert owner.run().state is sharer.record.state is JobState.DEAD
    pages.broken.clear()
    assert queue.bulk("retry", JobFilter(parent=sharer.job_id), actor="ops").workflows == {"retried": 2}
    assert (owner.result(), sharer.result(), pages.ran) == ([7], [7], [7])


def test_retried_owner_shares_the_job_that_has_taken_its_key(queue):
    owner, sharer = uploads(queue, pages := Pages(7))
    owner.run()
    pages.broken.clear()
    for run in sharer, owner:
        run.retry()
        run.run(tasks=CONTROL_TASKS)
    assert (owner.result(), sharer.result(), pages.ran) == ([7], [7], [7])


@pytest.mark.parametrize("retried", [0, 1], ids=["owner", "sharer"])
def test_retried_workflow_does_not_revive_a_replaced_child(queue, retried):
    runs = uploads(queue, pages := Pages(7))
    runs[0].run()
    [stale] = queue.list(ACME, kinds="page")
    pages.broken.clear()
    pages.task.options(unique=Unique("page 7", on_conflict="replace")).enqueue(queue, ACME, 8)
    (run := runs[retried]).run()
    run.retry()
    assert (run.run().state, pages.ran) == (JobState.DEAD, [8])
    queue.retry(ACME, stale.job_id)
    assert (run.result(), pages.ran) == ([7], [8, 7])


def test_deadline_leaves_a_shared_job_alone(queue, clock):
    pages = Pages()
    held = pages.task.options(unique=Unique("page 7"), delay_secs=600).enqueue(queue, ACME, 7)
    specs = pages.specs([7], unique=Unique("page 7"))
    (run := Run(queue, lambda flow: flow.gather("pages", specs, timeout_secs=60), pages.task)).run()
    clock.advance(60)
    assert run.run().last_error.startswith(ChildFailed.__name__)
    assert queue.get(ACME, held.job_id).state is JobState.PENDING


def test_shared_job_that_is_purged_runs_again(queue):
    pages = Pages()
    held = pages.task.options(unique=Unique("page 7")).enqueue(queue, ACME, 7)
    run = Run(queue, lambda flow: flow.gather("pages", pages.specs([7], unique=Unique("page 7"))), pages.task)
    run.run(tasks=[])
    run.run(tasks=[pages.task])
    queue.purge(ACME, [held.job_id])
    assert (run.result(), pages.ran) == ([7], [7, 7])


def test_failure_before_the_link_is_stored_loses_nothing(queue, clock, monkeypatch):
    def fail_once(self, step, holders):
        if holders:
            monkeypatch.undo()
            raise StorageError("interrupted")

    monkeypatch.setattr(SharedChildren, "link", fail_once)
    owner, sharer = uploads(queue, pages := Pages())
    clock.advance(600)
    sharer.run(tasks=CONTROL_TASKS)
    assert (owner.result(), sharer.result(), pages.ran) == ([7], [7], [7])


@pytest.mark.parametrize(("on_conflict", "message"), [("replace", "omit on_conflict"), ("return", "another kind")])
def test_key_that_cannot_be_shared_is_rejected(queue, on_conflict, message):
    pages = Pages()
    queue.enqueue(ACME, "other", unique=Unique("page 7"))
    specs = pages.specs([7], unique=Unique("page 7", on_conflict=on_conflict))
    record = Run(queue, lambda flow: flow.gather("pages", specs)).run()
    assert (record.dead_reason, message in record.last_error) == ("not_retryable", True)


@pytest.mark.parametrize("links", [{"a": "a"}, {"a": "b", "b": "a"}, {"a": "b", "b": "c", "c": "a"}], ids=len)
@pytest.mark.parametrize("roots", [1, 3], ids=["own children", "shared jobs"])
def test_cycle_of_unique_keys_is_refused(queue, links, roots):
    def spec(name):
        return JobSpec("flow", headers={"name": name}, payload=b"{}", unique=Unique(name))

    def function(flow):
        flow.gather("next", [spec(links[flow.job.headers["name"]])])

    queue.enqueue_many(ACME, [spec(name) for name in [*links][:roots]])
    run_due(queue, [workflow_task(function), *CONTROL_TASKS], scope=ACME)
    workflows = queue.list(ACME, kinds="flow")
    assert [job.state for job in workflows] == [JobState.DEAD] * len(links)
    assert sum(job.last_error.startswith("InvalidStep") for job in workflows) == 1
    assert "ChildFailed" not in causes_of(workflows, queue.now_us())[0].text
