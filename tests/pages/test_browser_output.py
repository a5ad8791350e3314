"""A job's live output on its page, in a browser."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.output_rows import store_output
from tests.pages.test_browser import ACME, browser, fast_polling, open_page

__all__ = ["browser", "fast_polling", "open_page"]
OUTPUT = "[data-output] pre"


@pytest.fixture
def job(queue):
    queue.enqueue(ACME, "answer")
    return queue.lease_next(ACME, worker_id="w")


def test_output_appears_resets_and_survives_refreshes(open_page, queue, job):
    page = open_page(f"/jobs/{job.job_id}")
    output = page.locator(OUTPUT)
    expect(output).to_have_count(0)
    store_output(queue, job, 2, b'"<b>It</b> is"', b'" 41"')
    expect(output).to_have_text("<b>It</b> is 41")
    store_output(queue, job, 3, reset_to=1)
    store_output(queue, job, 54, rb'" 42\u202e"', *[b'{"a":1}'] * 50)
    text = "<b>It</b> is 42\\u{202e}\n" + '{"a":1}\n' * 50
    expect(output).to_have_text(text)
    assert output.evaluate("pre => pre.scrollTop") > 100
    output.evaluate("pre => (pre.scrollTop = 5)")
    queue.complete(job)
    expect(page.get_by_role("heading", level=1)).to_contain_text("completed")
    assert output.evaluate("pre => [pre.textContent, pre.scrollTop]") == [text, 5]
    assert Axe().run(page).violations_count == 0


@pytest.mark.parametrize(("items", "chars"), [(1, 10**6), (250_000, 1)])
def test_long_output_is_cut_until_it_is_retracted(open_page, queue, job, items, chars):
    store_output(queue, job, 1, b'"start"')
    rows = [1 + items * row for row in range(1, 17)]
    for position in rows:
        store_output(queue, job, position, *[b'"%b"' % (b"x" * chars)] * items)
    store_output(queue, job, rows[-1] + 1, b'"end"')
    page = open_page(f"/jobs/{job.job_id}")
    output, note = page.locator(OUTPUT), page.get_by_text("Earlier output is omitted")
    expect(output).to_contain_text("xend")
    expect(note).to_be_visible()
    assert len(output.text_content()) <= 100_000
    store_output(queue, job, rows[-1] + 2, reset_to=1, deleted=[*rows, rows[-1] + 1])
    expect(output).to_have_text("start")
    expect(note).to_be_hidden()


def test_five_visible_pages_leave_a_connection(open_page, queue, job):
    store_output(queue, job, 1, b'"a"')
    context = open_page(f"/jobs/{job.job_id}").context
    for _ in range(4):
        context.new_page().goto(f"/jobs/{job.job_id}")
    store_output(queue, job, 2, b'"b"')
    for page in context.pages:
        expect(page.locator(OUTPUT)).to_have_text("ab")


def test_output_continues_after_items_that_the_job_has_discarded(open_page, queue, job):
    store_output(queue, job, 90, b'"the rest"')
    page = open_page(f"/jobs/{job.job_id}")
    expect(page.locator(OUTPUT)).to_have_text("the rest")
    expect(page.get_by_text("Earlier output is omitted")).to_be_visible()
