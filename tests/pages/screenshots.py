"""Regenerates docs/images/dashboard-*.png. Run `python -m tests.pages.screenshots`.

Requires Debian's fonts-inter to match the committed images.
"""

from __future__ import annotations

import json
from pathlib import Path
from tempfile import TemporaryDirectory

from playwright.sync_api import Browser, sync_playwright

from telha_queue import JobRecord, Queue, Scope
from telha_queue.server.address import Exposure
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.testing import ManualClock, memory_queue
from tests.output_rows import store_output
from tests.pages.agents import Support
from tests.pages.browsers import chromium
from tests.pages.workload import ACME, WORKERS, Workload
from tests.sample_workflow import Ingest

DOCS = Path(__file__).resolve().parents[2] / "docs" / "images"
WIDTH = 1180
MARGIN = 15
SCREENSHOTS = {
    "overview": ("/", "light", ".history"),
    "job": ("/jobs/{}", "light", ".job"),
    "dead": ("/dead", "light", ".cause >> nth=1"),
    "dark": ("/", "dark", ".history"),
}
"""URL path, colour scheme and last element of each image."""
ANSWER = """The report for Q3 makes three points:

1. Revenue grew by 12%, mostly from renewals.
2. Support answered 9 of 10 requests within a day.
3. The new warehouse opens in"""


def main() -> None:
    clock = ManualClock()
    with memory_queue(clock=clock) as queue, TemporaryDirectory() as directory:
        server = Server(queue, directory, ServerSettings(grpc=None, http="127.0.0.1:0", anonymous=True))
        (listener,) = server.listeners
        state = listener._app.state
        job = Workload(state.auth.sessions.open(None, Exposure.OWNER), clock, state.site.histories).run()
        with server, sync_playwright() as playwright:
            browser = playwright.chromium.launch(executable_path=chromium())
            for name, (path, scheme, last) in SCREENSHOTS.items():
                save(browser, name, listener.address + path.format(job.job_id), scheme, last)
            workflow = Ingest(queue, clock, pages=12, scope=Scope.named("library")).run()  # last: it changes the counts
            clock.advance(1500)
            queue.announce_worker(None, None, worker_id=WORKERS[0], started_at=clock())
            save(browser, "workflow", f"{listener.address}/jobs/{workflow.job_id}", "light", "section:has(#signals)")
            save(browser, "output", f"{listener.address}/jobs/{answer(queue, clock).job_id}", "light", "[data-output]")
            agent = Support(queue, clock).dead()
            save(browser, "agent", f"{listener.address}/jobs/{agent.job_id}", "light", "section:has(#steps)")


def answer(queue: Queue, clock: ManualClock) -> JobRecord:
    """Return a running job that has streamed a part of its answer."""
    queue.enqueue(ACME, "answer", b'{"question": "Summarize the report for Q3."}')
    job = queue.lease_next(ACME, "answer", worker_id=WORKERS[0])
    store_output(queue, job, 1, json.dumps(ANSWER).encode())
    clock.advance(3)
    return job


def save(browser: Browser, name: str, url: str, scheme: str, last: str) -> None:
    page = browser.new_page(viewport={"width": WIDTH, "height": 720}, color_scheme=scheme)
    page.goto(url)
    page.wait_for_selector("[data-output] pre:empty", state="detached")
    box = page.locator(last).bounding_box()
    clip = {"x": 0, "y": 0, "width": WIDTH, "height": box["y"] + box["height"] + MARGIN}
    page.screenshot(path=DOCS / f"dashboard-{name}.png", full_page=True, clip=clip)


if __name__ == "__main__":
    main()
