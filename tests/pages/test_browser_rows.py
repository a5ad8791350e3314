"""Selecting rows, and the layout of names, in Chromium."""

# ruff: noqa: F811 - the imported fixtures are parameters

from __future__ import annotations

import json

import pytest
from playwright.sync_api import expect

from telha_queue import Exact, JobSpec, JobState, Queue, Scope
from telha_queue.schedules import set_schedule
from tests.pages.conftest import ACME
from tests.pages.test_browser import VIEWPORTS, browser, check_layout, fast_polling, open_page  # noqa: F401 - fixtures

NAMES = "billing.invoices.generate_monthly_statement_for_customer", "GenerateMonthlyStatementJob", "k" * 128
BROKEN_WORDS = """() => {
  const broken = [], walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode()); ) {
    if (node.parentElement.closest("pre, textarea, .error, .call")) continue;
    for (const word of node.data.matchAll(/[a-z]+/gi)) {
      const range = new Range();
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      if (new Set([...range.getClientRects()].map((box) => box.top)).size > 1) broken.push(word[0]);
    }
  }
  return broken;
}"""


@pytest.mark.parametrize("has_scripts", [True, False], ids=["scripts", "no scripts"])
def test_select_some_rows_and_then_all(has_scripts: bool, open_page, queue: Queue, make_dead_job) -> None:
    jobs = [make_dead_job(scope=scope) for scope in (ACME, Scope.named("globex"), ACME)]
    page = open_page("/dead", java_script_enabled=has_scripts)
    for job in jobs[:2]:
        page.get_by_role("checkbox", name=str(job.job_id)).check()
    page.get_by_role("button", name="Retry selected").click()
    page.get_by_role("button", name="Retry 2 jobs").click()
    expect(page.get_by_role("status")).to_contain_text("2 jobs requeued")
    assert [job.job_id for job in queue.list(state=JobState.DEAD)] == [jobs[2].job_id]

    page.goto("/jobs?kind=mail")
    page.get_by_label("Select all 3").check()
    if has_scripts:
        page.get_by_role("checkbox", name=str(jobs[0].job_id)).uncheck()
    page.get_by_role("button", name="Cancel selected").click()
    expect(page.get_by_role("main")).to_contain_text("selected jobs is left out")
    page.get_by_role("button", name="Cancel").click()
    expect(page).to_have_url(f"/jobs?kind=mail&cancelled={1 if has_scripts else 2}")


def test_live_update_neither_loses_nor_moves_a_selection(open_page, queue: Queue, make_dead_jobs, clock) -> None:
    job = queue.enqueue(ACME, "index")
    page = open_page("/jobs")
    box = page.get_by_role("checkbox", name=str(job.job_id))
    box.check()
    place = box.bounding_box()
    clock.advance(secs=1)
    make_dead_jobs(60)  # more than a page
    expect(page.get_by_role("link", name="Dead letters 60")).to_be_visible()
    expect(page.get_by_text("1 selected; updates are paused")).to_be_visible()
    expect(box).to_be_checked()
    assert box.bounding_box() == place
    box.click()
    expect(page.get_by_label("Select all 50")).not_to_be_checked()
    expect(page.get_by_role("button", name="Retry selected")).to_be_disabled()


def test_going_back_does_not_tick_another_job(open_page, queue: Queue) -> None:
    queue.enqueue(ACME, "mail")
    page = open_page("/jobs", java_script_enabled=False)
    page.get_by_role("checkbox", name="Select mail").check()
    page.get_by_role("button", name="Cancel selected").click()
    expect(page.get_by_role("button", name="Cancel 1 job")).to_be_visible()
    queue.enqueue(ACME, "index")
    page.go_back()
    expect(page.get_by_role("checkbox", name="Select index")).not_to_be_checked()


@pytest.mark.parametrize(("viewport", "scheme"), [("desktop", "light"), ("phone", "dark")])
def test_names_fit_without_breaking_a_word(viewport: str, scheme: str, open_page, queue: Queue) -> None:
    jobs = []
    for name in NAMES:
        scope = Scope.named(name)
        for _ in range(4):
            jobs.append(queue.enqueue(scope, name, json.dumps({"text": name * 3}).encode(), group=name))
        for lease in queue.lease_many(scope, 3, worker_id=name)[1:]:
            queue.fail(lease, f"no {name}", retryable=False)
        queue.announce_worker(scope, [Exact(name)], worker_id=name, started_at=1)
        queue.set_limit(name, kinds=name, by="group", running=1)
        queue.pause(scope, name)
        set_schedule(queue, scope, name, JobSpec(name), cron="0 2 * * *")
    paths = ["/", "/jobs", "/dead", "/workers", "/schedules", "/pauses", "/limits", "/bulk/retry"]
    paths += [f"/jobs?scope={NAMES[2]}&text={NAMES[2]}", *(f"/jobs/{job.job_id}" for job in (jobs[0], *jobs[-4::3]))]
    paths.append("/bulk/cancel/selected?job=" + ",".join(job.job_id.hex for job in jobs))
    page = open_page("/login", color_scheme=scheme, viewport=VIEWPORTS[viewport])
    for path in paths:
        check_layout(page, path)
        assert page.evaluate(BROKEN_WORDS) == [], path
