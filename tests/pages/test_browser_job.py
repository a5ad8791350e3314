"""A job's wait reasons and the candidates of an id prefix, in a browser."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from telha_queue import JobRecord, Queue
from tests.pages.test_browser import ACME, VIEWPORTS, browser, check_layout, fast_polling, open_page

__all__ = ["browser", "fast_polling", "open_page"]


@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_choose_a_job_by_prefix_and_see_why_it_waits(
    viewport: dict[str, int], open_page: Callable[..., Page], queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    job = queue.enqueue(ACME, "mail:invoice", delay_secs=600, depends_on=[make_dead_job()])
    queue.pause(ACME, actor="ann")
    queue.pause(None, kind=job.kind, duration_secs=3600)
    page = open_page("/login", viewport=viewport)
    check_layout(page, f"/jobs/{job.job_id.hex[:8].upper()}")
    page.get_by_role("link", name=job.kind).click()
    reasons = page.get_by_role("region", name="Why this job is waiting").get_by_role("listitem")
    expect(reasons).to_contain_text(["is due", "pause of", "pause of", "which is dead", "for a worker"])
    check_layout(page, f"/jobs/{job.job_id}")
    queue.announce_worker(ACME, worker_id="w", started_at=queue.now_us())
    expect(reasons).to_have_count(4)
