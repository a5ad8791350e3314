"""Run times, full limits, children without a worker, control jobs and cancellations, in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from telha_queue import Exact
from tests.pages.test_browser import VIEWPORTS, browser, check_layout, fast_polling, open_page
from tests.sample_workflow import ACME, Ingest

__all__ = ["browser", "fast_polling", "open_page"]


@pytest.mark.parametrize(
    ("viewport", "scheme"), [(VIEWPORTS["desktop"], "dark"), (VIEWPORTS["phone"], "light")], ids=VIEWPORTS
)
def test_follow_a_pipeline(viewport, scheme, open_page, queue, clock):
    Ingest(queue, clock, pages=12).run()
    run = Ingest(queue, clock).run(has_children=False)
    child = queue.cancel(ACME, queue.lease_next(ACME, "embed", worker_id="w").job_id, "not needed")
    kinds = map(Exact, ["embed", "ingest", "telha.full:2 processes", f"telha.full:1 for {'<b>' * 30}"])
    queue.announce_worker(None, kinds, worker_id="w", started_at=1, concurrency=16, running=3)
    page = open_page("/", viewport=viewport, color_scheme=scheme)
    expect(page.get_by_role("region", name="Run time by kind").locator("tbody tr").first).to_contain_text("60%")
    expect(page.get_by_role("region", name="Workers")).to_contain_text("2 of 2 processes")
    for path in ("/", "/workers", "/dead", f"/jobs/{child.job_id}", "/jobs"):
        check_layout(page, path)
    expect(page.locator(f"[data-key='{child.job_id}'] .state")).to_have_text("cancelled")
    completed_control = page.locator("tbody tr", has_text="telha.wake").filter(has=page.locator(".state.completed"))
    expect(completed_control).to_have_count(0)
    page.get_by_role("link", name="List control jobs").click()
    expect(completed_control.first).to_be_visible()

    queue.announce_worker(None, "ingest", worker_id="other", started_at=1)
    page.goto(f"/jobs/{run.job_id}")
    callout = page.get_by_role("region", name="Why its children are waiting")
    expect(callout).to_have_count(0)
    queue.withdraw_worker("w", 1)
    clock.advance(15)
    expect(callout).to_contain_text("none is listed for kind embed")
    check_layout(page, f"/jobs/{run.job_id}")
