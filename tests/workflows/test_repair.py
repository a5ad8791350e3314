"""Repairing a tree where that meets other features: races, groups of errors, purges, counters and full headers."""

import asyncio

import pytest

from telha_queue import bulk, repair
from telha_queue.bulk import JobFilter
from telha_queue.config import MAX_HEADERS, MAX_HEADERS_BYTES, WAKE_KIND
from telha_queue.worker import Permanent
from telha_queue.workflows import ChildFailed, child_counts, count_children, gather
from tests.workflows.harness import ACME, Run
from tests.workflows.test_trees import COMPLETED, DEAD, PAGES, PENDING, Pages, dead_page, tree


def counts(queue, run):
    return {state: count for state, count in count_children(queue, run.run()).by_state.items() if count}


@pytest.mark.parametrize("broken", [(1, 2), (1, 11)], ids=["one gather", "two gathers"])
def test_concurrent_retries_of_the_last_dead_children(queue, monkeypatch, broken):
    (run := tree(queue, pages := Pages(*broken))).run()
    pages.broken.clear()
    first, second = (JobFilter(ACME, id_prefix=dead_page(queue, number).job_id.hex) for number in broken)
    ancestors_of = bulk.Repair.ancestors_of

    def overtaken(*arguments):
        ancestors = ancestors_of(*arguments)
        monkeypatch.undo()
        assert "dead_children" in queue.bulk("retry", second, actor="other").workflows
        return ancestors

    monkeypatch.setattr(bulk.Repair, "ancestors_of", overtaken)
    assert "dead_children" not in queue.bulk("retry", first, actor="ops").workflows
    assert run.result() == 36


@pytest.mark.parametrize(("broken", "state"), [((1,), COMPLETED), ((1, 2), DEAD)])
def test_child_that_is_retried_while_its_workflow_dies(queue, broken, state):
    pages = Pages(*broken)

    def workflow(flow):
        try:
            flow.gather("pages", pages.specs(range(3)))
        except ChildFailed:
            pages.broken.remove(1)
            queue.retry(ACME, dead_page(queue, 1).job_id)
            raise

    assert Run(queue, workflow, pages.task).run().state is state
    assert pages.ran.count(0) == pages.ran.count(1) == 1


@pytest.mark.parametrize(("others", "outcome"), [([], "retried"), ([Permanent("other")], "own_error")])
def test_child_failure_in_an_exception_group(queue, others, outcome):
    pages = Pages(1)

    async def workflow(flow):
        try:
            async with asyncio.TaskGroup() as group:
                group.create_task(flow.gather("pages", pages.specs(range(2))))
        except ExceptionGroup as errors:
            raise ExceptionGroup("upload", [errors, *others]) from None

    assert (run := Run(queue, workflow, pages.task)).run().state is DEAD
    pages.broken.clear()
    assert queue.bulk("retry", PAGES, actor="ops").workflows == {outcome: 1}
    assert run.run().state is (DEAD if others else COMPLETED)


def test_purged_children_of_a_dead_gather_keep_their_outcomes(queue):
    pages = Pages(1)
    (run := Run(queue, lambda flow: flow.gather("pages", pages.specs(range(3))), pages.task)).run()
    assert queue.bulk("purge", PAGES, actor="ops").done == 3
    assert counts(queue, run) == {COMPLETED: 2, DEAD: 1}


@pytest.mark.parametrize("by", ["id", "filter"])
def test_dead_large_gather_is_counted_after_a_retry(queue, clock, monkeypatch, by):
    for module in child_counts, gather, repair:
        monkeypatch.setattr(module, "DIRECT_CHILDREN", 3)
    pages = Pages(1, 2)
    (run := Run(queue, lambda flow: flow.gather("pages", pages.specs(range(5))), pages.task)).run()
    clock.advance(60)
    assert counts(queue, run) == {COMPLETED: 3, DEAD: 2}
    pages.broken.clear()
    queue.pause(ACME, "page")
    if by == "id":
        queue.retry(ACME, dead_page(queue, 1).job_id)
    else:
        queue.bulk("retry", PAGES, actor="ops", limit=1)
    for _ in range(3):
        assert counts(queue, run) == {PENDING: 1, COMPLETED: 3, DEAD: 1}
        clock.advance(300)
    queue.resume(ACME, "page")
    run.run()
    clock.advance(300)
    assert counts(queue, run) == {COMPLETED: 4, DEAD: 1}
    assert queue.counts(ACME, WAKE_KIND)[PENDING] == 0


@pytest.mark.parametrize(
    "headers", [{str(number): "x" for number in range(MAX_HEADERS)}, {"x": "x" * (MAX_HEADERS_BYTES - 1)}], ids=len
)
def test_child_with_full_headers_passes_a_full_backlog(queue, clock, headers):
    pages = Pages()
    run = Run(queue, lambda flow: flow.gather("pages", pages.specs(range(2))), pages.task, headers=headers)
    queue.enqueue(ACME, "other")
    queue.set_limit("backlog", waiting=1)
    for _ in range(3):
        run.run()
        clock.advance(10)
    assert run.result() == [0, 1]
    assert all(job.headers.items() >= headers.items() for job in queue.list(ACME, kinds="page"))
