"""Following and repairing a workflow's children, in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from telha_queue import JobState
from telha_queue.workflows import child_counts
from tests.pages.test_browser import ACME, browser, fast_polling, open_page
from tests.sample_workflow import Ingest

__all__ = ["browser", "fast_polling", "open_page"]


@pytest.mark.parametrize("pages", [500, child_counts.DIRECT_CHILDREN + 100])
def test_progress_and_dead_children_go_beyond_the_first_children(open_page, queue, clock, pages):
    run = Ingest(queue, clock, pages).run(has_children=False)
    page = open_page(f"/jobs/{run.job_id}")
    progress = page.locator("[data-key=progress]")
    expect(progress).to_contain_text(f"{pages:,} pending")
    *done, last = queue.lease_many(ACME, 451, "embed", worker_id="w")
    queue.complete_many(done)
    queue.fail(last, "page 450 is blank", retryable=False)
    clock.advance(secs=3)
    run.run(has_children=False)
    expect(progress).to_contain_text(f"1 dead 450 completed {pages - 451} pending")
    expect(page.locator(".related li").first).to_contain_text("page 450 is blank")
    progress.get_by_role("link", name="1 dead").click()
    page.get_by_role("link", name="embed").click()
    page.locator("[data-key=parent]").get_by_role("link", name="ingest").click()
    assert str(run.job_id) in page.url


def test_retrying_dead_children_repairs_only_their_workflow(open_page, queue, clock):
    run, other = Ingest(queue, clock), Ingest(queue, clock)
    run.bad_pages = {1, 2}
    run.run()
    page = open_page(f"/jobs/{run.job_id}")
    page.get_by_role("link", name="Retry the dead children").click()
    expect(page.get_by_text("After this retry: 1 parent workflow retried too.")).to_be_visible()
    page.get_by_role("button", name="Retry 2 jobs").click()
    expect(page.get_by_role("status")).to_have_text(["2 jobs requeued.", "1 parent workflow retried too."])
    assert (run.job.state, other.job.state) == (JobState.PENDING, JobState.DEAD)


def test_retrying_single_children_says_what_became_of_the_workflow(open_page, queue, clock):
    run = Ingest(queue, clock)
    run.bad_pages = {1, 2}
    run.run()
    first, _ = queue.list(state=JobState.DEAD, kinds="embed")
    page = open_page(f"/jobs/{first.job_id}")
    page.get_by_role("button", name="Retry this job").click()
    expect(page.get_by_role("status")).to_have_text("1 parent workflow left dead until no child is dead.")
    page.goto(f"/jobs?state=dead&parent={run.job_id}")
    page.get_by_label("Select all 1").check()
    page.get_by_role("button", name="Retry selected").click()
    expect(page.get_by_text("After this retry: 1 parent workflow retried too.")).to_be_visible()
    page.get_by_role("button", name="Retry 1 job").click()
    expect(page.get_by_role("status").last).to_have_text("1 parent workflow retried too.")
    assert run.job.state is JobState.PENDING
