"""Seeing and repairing a tree of workflows, on every engine."""

import pytest

from telha_queue import JobState, bulk
from telha_queue.bulk import JobFilter
from telha_queue.config import ADMITTED_HEADER, WAKE_KIND
from telha_queue.errors import BacklogFull, InvalidArgument, StorageError
from telha_queue.model.workflow_rows import Rows
from telha_queue.worker import JSON, Permanent, task
from telha_queue.workflows import ChildFailed, child_counts, count_children, gather, parent_id
from telha_queue.workflows.status import read_status
from tests.workflows.harness import ACME, Run, child, workflow_task

pytestmark = pytest.mark.quick

PENDING, LEASED, COMPLETED, DEAD = JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD
PAGES = JobFilter(ACME, kinds="page")


class Pages:
    """A task that dies for the numbers in `broken`."""

    def __init__(self, *broken):
        self.broken, self.ran = set(broken), []
        self.task = task("page", codec=JSON, keeps_result=True)(lambda job, number: self._run(number))

    def _run(self, number):
        if number in self.broken:
            raise Permanent("bad deploy")
        self.ran.append(number)
        return number

    def specs(self, numbers, **options):
        return [child(self.task.options(**options), number) for number in numbers]


def tree(queue, pages, document=None):
    """Return an upload of two documents, which have the pages 0 to 2 and 10 to 12."""

    def of_pages(flow):
        first = int(flow.job.group)
        return sum(flow.gather("pages", pages.specs(range(first, first + 3))))

    task = workflow_task(document or of_pages, "document")
    documents = [child(task.options(group=first)) for first in ("0", "10")]
    return Run(queue, lambda flow: sum(flow.gather("documents", documents)), task, pages.task)


def dead_page(queue, number):
    return next(job for job in queue.list(ACME, state=DEAD, kinds="page") if job.payload == b'{"number":%d}' % number)


def numbers(page):
    return [JSON.decode_result(job.payload)["number"] for job in page.jobs]


# Seeing


def test_children_are_listed_by_step_state_and_page(queue):
    pages = Pages(1, 12)

    def workflow(flow):
        flow.gather("first", pages.specs(range(3)), partial=True)
        flow.start("other", pages.specs([99])[0])
        flow.gather("second", pages.specs(range(10, 14)))

    run = Run(queue, workflow, pages.task)
    record, which = run.run(), JobFilter(parent=run.job_id)
    listed, after = [], None
    while after is not None or not listed:
        page = queue.search(which, limit=2, after=after)
        listed, after = listed + numbers(page), page.after
    assert listed == [0, 1, 2, 10, 11, 12, 13]
    assert numbers(queue.search(which._replace(state=DEAD, scope=ACME))) == [1, 12]
    assert numbers(queue.search(which._replace(step=1))) == [0, 1, 2]
    assert numbers(queue.search(which._replace(step="second", state=COMPLETED))) == [10, 11, 13]
    assert count_children(queue, record)[:2] == ({PENDING: 0, LEASED: 0, COMPLETED: 5, DEAD: 2}, 7)
    assert count_children(queue, record, "second")[:2] == ({PENDING: 0, LEASED: 0, COMPLETED: 3, DEAD: 1}, 4)
    with pytest.raises(InvalidArgument, match="specify parent"):
        queue.search(JobFilter(step=1))


def test_bulk_action_selects_only_the_children_of_its_parent(queue):
    pages = Pages()
    one, other = (Run(queue, lambda flow: flow.gather("pages", pages.specs(range(5)))) for _ in range(2))
    one.run()
    which = JobFilter(ACME, parent=one.job_id)
    first = queue.bulk("cancel", which, actor="ops", limit=3)
    assert (first.done, queue.bulk("cancel", which, actor="ops", after=first.after).done) == (3, 2)
    assert [count_children(queue, run.record).by_state[PENDING] for run in (one, other)] == [0, 5]


def test_large_gather_is_counted_by_a_worker(queue, clock, monkeypatch):
    for module in child_counts, gather:
        monkeypatch.setattr(module, "DIRECT_CHILDREN", 3)
    monkeypatch.setattr("telha_queue.workflows.status.PAGE_CHILDREN", 2)
    pages = Pages(4)
    specs = [*pages.specs(range(5)), *pages.specs([5], delay_secs=3600)]
    run = Run(queue, lambda flow: len(flow.gather("pages", specs, partial=True, timeout_secs=9999)), pages.task)
    started_at = queue.now_us()
    assert count_children(queue, run.run()) == ({PENDING: 6, LEASED: 0, COMPLETED: 0, DEAD: 0}, 6, started_at)
    clock.advance(2)
    assert count_children(queue, run.run()) == ({PENDING: 1, LEASED: 0, COMPLETED: 4, DEAD: 1}, 6, queue.now_us())
    status = read_status(queue, run.record)
    assert [row.position for row in status.children.rows] == [4, 0, 1]
    assert status.activity.startswith("waits for 1 of 6 children; 1 dead")
    for _ in range(2):
        clock.advance(3600)
        assert run.result() == 6
    assert queue.counts(ACME, WAKE_KIND)[PENDING] == 0


# Repairing


def test_bulk_retry_of_leaves_finishes_the_tree(queue):
    run = tree(queue, pages := Pages(1, 2, 11))
    assert run.run().state is DEAD
    pages.broken.clear()
    preview = queue.bulk("retry", PAGES, actor="ops", dry_run=True)
    assert (preview.matched, preview.workflows, run.record.state) == (3, {"retried": 3}, DEAD)
    report = queue.bulk("retry", PAGES, actor="ops")
    assert (report.done, report.workflows) == (3, {"retried": 3})
    assert (run.result(), sorted(pages.ran)) == (36, [0, 1, 2, 10, 11, 12])


@pytest.mark.parametrize("by", ["id", "records", "limit"])
def test_ancestor_waits_for_its_last_dead_child(queue, by):
    (run := tree(queue, pages := Pages(1, 2, 11))).run()
    pages.broken.clear()
    for number in 1, 2, 11:
        assert run.run().state is DEAD
        if by == "id":
            queue.retry(ACME, dead_page(queue, number).job_id)
        elif by == "records":
            queue.operate_many("retry", [dead_page(queue, number)])
        else:
            assert ("dead_children" in queue.bulk("retry", PAGES, actor="ops", limit=1).workflows) == (number != 11)
    assert run.result() == 36


def test_retry_of_every_dead_job_counts_each_once(queue):
    (run := tree(queue, pages := Pages(1, 11))).run()
    pages.broken.clear()
    for dry_run in True, False:
        report = queue.bulk("retry", JobFilter(ACME), actor="ops", dry_run=dry_run)
        assert (report.matched, report.refused, report.workflows) == (5, 0, {})
    assert run.result() == 36


def test_interrupted_repair_can_be_repeated(queue, monkeypatch):
    (run := tree(queue, pages := Pages(1, 2, 11))).run()
    pages.broken.clear()
    on_written = bulk.Repair.on_written

    def interrupt(*arguments):
        on_written(*arguments)
        raise StorageError("interrupted")

    monkeypatch.setattr(bulk, "_REPAIRED_JOBS", 1)
    monkeypatch.setattr(bulk.Repair, "on_written", interrupt)
    for _ in range(3):
        with pytest.raises(StorageError):
            queue.bulk("retry", PAGES, actor="ops")
    assert run.result() == 36


def own_error(flow, specs):
    try:
        flow.gather("pages", specs)
    except ChildFailed:
        raise Permanent("rejected") from None


def deferring(flow, specs):
    flow.defer("clean up", specs[0])
    flow.gather("pages", specs)


@pytest.mark.parametrize(
    ("function", "outcome", "state"),
    [
        (own_error, "own_error", DEAD),
        (deferring, "deferred", DEAD),
        (lambda flow, specs: len(flow.gather("pages", specs, partial=True)), "gone_on", COMPLETED),
    ],
)
def test_workflow_that_cannot_resume_is_reported(queue, function, outcome, state):
    pages = Pages(1)
    (run := Run(queue, lambda flow: function(flow, pages.specs(range(2))), pages.task)).run()
    for dry_run in True, False:
        assert queue.bulk("retry", PAGES, actor="ops", dry_run=dry_run).workflows == {outcome: 1}
    assert run.record.state is state


def test_cancelled_workflow_stays_dead(queue):
    pages = Pages(0)
    specs = [*pages.specs([0]), *pages.specs([1], delay_secs=60)]
    (run := Run(queue, lambda flow: flow.gather("pages", specs), pages.task)).run()
    queue.cancel(ACME, run.job_id)
    run.run()
    assert queue.bulk("retry", PAGES, actor="ops").workflows == {"cancelled": 1}
    assert run.record.state is DEAD


@pytest.mark.parametrize("is_stored_early", [False, True], ids=["now", "as 0.7.0"])
def test_partial_gather_reports_only_children_that_are_dead_at_its_end(queue, clock, is_stored_early):
    pages = Pages(0, 1)
    specs = [*pages.specs([0, 1]), *pages.specs([2], delay_secs=2 * 86_400)]
    run = Run(queue, lambda flow: [each in (0, 2) for each in flow.gather("pages", specs, partial=True)])
    run.tasks = [pages.task]
    run.run()
    clock.advance(86_400)
    run.run()  # the daily check sees both dead
    repaired = dead_page(queue, 0)
    if is_stored_early:
        with queue.transaction() as tx:
            failure = b'["%s", "not_retryable", "bad deploy"]' % str(repaired.job_id).encode()
            tx.put("telha.steps", Rows(queue, ACME, run.job_id).failure(1, 0), failure)
    pages.broken.clear()
    queue.retry(ACME, repaired.job_id)
    clock.advance(86_400)
    run.function = lambda flow, function=run.function: [function(flow), flow.sleep("replay", 1)][0]
    run.run()
    clock.advance(1)
    assert run.result() == [True, False, True]


# Limits


@pytest.mark.parametrize("waiting", [1, 2, 4])
def test_waiting_limit_does_not_deadlock_a_tree(queue, clock, waiting):
    pages = Pages()

    def document(flow):
        total = sum(flow.gather("pages", pages.specs(range(3))))
        flow.start("index", pages.specs([100])[0])
        return total

    run = tree(queue, pages, document)
    queue.set_limit("backlog", by="scope", waiting=waiting)
    for _ in range(20):
        run.run()
        clock.advance(10)
    assert (run.result(), sorted(pages.ran)) == (6, [0, 0, 1, 1, 2, 2, 100, 100])


def test_full_backlog_admits_one_child_at_a_time(queue, clock):
    pages = Pages()
    run = Run(queue, lambda flow: flow.gather("pages", pages.specs(range(5), headers={ADMITTED_HEADER: "1"})))
    queue.enqueue(ACME, "other")
    queue.set_limit("backlog", waiting=1)
    for _ in range(3):
        run.run()
        clock.advance(10)
    assert [parent_id(job) for job in queue.list(ACME, kinds="page")] == [run.job_id]


def test_header_exempts_a_job_from_the_limit(queue):
    queue.set_limit("backlog", waiting=1)
    queue.enqueue(ACME, "page")
    with pytest.raises(BacklogFull):
        queue.enqueue(ACME, "page", headers={"note": ADMITTED_HEADER})
    queue.enqueue(ACME, "page", headers={"note": "first", ADMITTED_HEADER: "1"})
