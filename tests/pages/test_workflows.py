"""A workflow on its job's page: the timeline, children, signals and retrying from a step."""

from __future__ import annotations

import asyncio
import re

import pytest

from telha_queue import JobSpec, JobState, Scope
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.worker import Permanent
from tests.sample_workflow import ACME, Ingest, hostile_workflow, long_workflow
from tests.workflows.harness import Calls, Run


def test_signal_and_retry_from_the_page(client, queue, clock):
    run = Ingest(queue, clock).run()
    page = f"/jobs/{run.job_id}"
    text, html = client.text_of(page), client.get(page).text
    assert "This workflow waits for signal approved, until" in text
    assert not re.search("until it is due|Due|Run now|Retry from", text)
    form = dict(re.findall(r'<input [^>]*name="(form_token|version|name|value)"[^>]*value="([^"]*)"', html))
    assert (form["name"], form["value"]) == ("approved", "true")
    assert client.submit_form(page, f"{page}/signal", name="approved", value="yes").status_code == 422
    [sent] = {client.submit_form(page, f"{page}/signal", **form).headers["location"] for _ in range(2)}
    assert "waits for a worker to deliver it" in client.text_of(sent)
    run.run()
    assert re.search("The signal was delivered.* This workflow sleeps until", client.text_of(sent))
    assert "not consumed" not in client.text_of(page)

    text = client.text_of(f"/jobs/{run.finish().job_id}")
    assert "Dead: not retried automatically; failed at step 5 (publish)" in text
    assert "1 not consumed by a wait approved" in text
    assert text.count("Retry from here") == 5
    assert client.submit_form(f"{page}/steps/1/retry", f"{page}/steps/1/retry").headers["location"] == page
    assert client.text_of(page).count("discarded") == 5
    run.publish_error = None
    assert (run.finish().job.state, run.calls) == (JobState.COMPLETED, ["split", "publish"] * 2)
    assert "Send signal" not in client.text_of(page)


def test_bars_are_proportional_and_long_waits_are_shortened(client, queue, clock):
    html = client.get(f"/jobs/{Ingest(queue, clock, pages=4).finish().job_id}").text
    bars = re.findall(r'<line class="(\w+)" x1="([\d.]+)%" x2="([\d.]+)%"', html)
    assert [style for style, _, _ in bars] == ["whole", "whole", "shortened", "shortened", "whole"]
    assert [(float(start), float(end)) for _, start, end in bars] == [
        (0, 12.5),
        (12.5, 25),
        (25, 50),
        (50, 75),
        (75, 100),
    ]


@pytest.mark.quick
def test_overlapping_steps_are_drawn_side_by_side(client, queue, clock):
    async def flow_function(flow):
        has_ended = asyncio.Event()

        async def slow():
            await has_ended.wait()
            clock.advance(2)

        async def quick_ones():
            await flow.step("first", clock.advance, 1)
            await flow.step("second", clock.advance, 1)
            has_ended.set()

        await asyncio.gather(flow.step("slow", slow), quick_ones())
        await flow.step("last", clock.advance, 4)

    (run := Run(queue, flow_function)).result()
    bars = re.findall(r'<line class="whole" x1="([\d.]+)%" x2="([\d.]+)%"', client.get(f"/jobs/{run.job_id}").text)
    assert [(float(start), float(end)) for start, end in bars] == [(0, 12.5), (12.5, 25), (0, 50), (50, 100)]


def test_children_and_parent_link_to_each_other(client, queue, clock):
    run = Ingest(queue, clock, pages=202)
    run.bad_pages = {150}
    page = f"/jobs/{run.run().job_id}"
    queue.enqueue(ACME, "unrelated")
    assert "1 dead 201 completed of 202" in client.text_of(page)
    child = client.link(page, "embed")
    assert "page 150 is blank" in client.text_of(child)
    assert client.link(child, str(run.job_id)) == page
    assert len(client.job_ids(client.link(page, "List all children"))) == 50
    assert client.job_ids(client.link(page, "1 dead")) == [child.rpartition("/")[2]]
    assert client.job_ids(client.link(client.link(page, "1 dead"), "Ready")) == []
    run.bad_pages = set()
    queue.retry(ACME, run.job_id)
    assert "Children of" not in client.text_of(f"/jobs/{run.run().job_id}")
    assert "Children of step 2 (embed) 202 completed" in client.text_of(client.link(page, "202 children"))
    for query in ("gather=9", "gather=-1"):
        assert client.get(f"{page}?{query}").status_code == 200


def test_steps_are_paged_and_values_truncated(client, queue):
    value = b'"%s"' % (b"x" * 100_000)
    page = f"/jobs/{long_workflow(queue, 60, value).job_id}"
    assert "36\N{EN DASH}60 of 60" in client.text_of(page)
    assert client.text_of(page).count("Preview truncated") == 25
    assert len(client.get(page).text) < 150_000
    assert client.get(client.link(page, "Download")).content == value
    first = client.link(page, "First steps")
    assert "26\N{EN DASH}50 of 60" in client.text_of(client.link(first, "Later steps"))
    assert "11\N{EN DASH}35 of 60" in client.text_of(client.link(page, "Earlier steps"))
    assert "Earlier steps" in client.text_of(f"{page}?steps_from={10**17}")


def test_texts_are_escaped(client, queue):
    html = client.get(f"/jobs/{hostile_workflow(queue).job_id}").raise_for_status().text
    assert r"waits for signal &lt;b&gt;\x1b[2J\ud800" in html
    assert "<b>" not in html
    assert "\x1b" not in html


def test_controls_follow_the_token(client, queue, clock, directory):
    run = Ingest(queue, clock).finish()
    page, tokens = f"/jobs/{run.job_id}", Tokens(directory)
    for name, scope, permissions, status in [
        ("other", Scope.named("globex"), [Permission.READ, Permission.WRITE, Permission.ENQUEUE], 404),
        ("reader", ACME, [Permission.READ], 403),
    ]:
        client.submit_form("/login", "/login", token=tokens.create(name, [scope], permissions))
        assert client.submit_form("/login", f"{page}/signal", name="a").status_code == status
        assert client.submit_form("/login", f"{page}/steps/1/retry").status_code == status
        assert client.get(f"{page}/steps/1/value").status_code == (200 if scope == ACME else 404)
    assert "page-0.png" in client.text_of(page)
    assert not re.search("Retry|Send signal", client.text_of(page))
    assert (run.job.state, queue.counts(ACME)[JobState.PENDING]) == (JobState.DEAD, 0)


def test_dead_workflow_offers_a_retry_from_its_defer(client, queue):
    calls = Calls(pay=[Permanent("down")])

    def function(flow):
        flow.step("reserve", calls, "reserve")
        flow.defer("release", JobSpec("release"))
        return flow.step("pay", calls, "pay")

    run = Run(queue, function)
    page = f"/jobs/{run.run().job_id}"
    queue.complete(queue.lease_next(ACME, "release", worker_id="w"))
    assert "Retry from step 2" in client.text_of(page)
    run.retry()
    assert run.run().state is JobState.DEAD
    assert "Retry from step 2" in client.text_of(page)
    client.submit_form(f"{page}/steps/2/retry", f"{page}/steps/2/retry")
    assert (run.result(), calls) == ("pay", ["reserve", "pay", "pay"])


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ({"ordered": True, "running": 1}, "under ordered limit one .* That job is this workflow"),
        ({"waiting": 3}, "for room"),
    ],
)
def test_page_shows_the_limit_that_blocks_children(client, queue, rule, text):
    queue.set_limit("one", **rule)
    run = Run(queue, lambda flow: flow.gather("all", [JobSpec("part")] * 5))
    assert re.search(f"Children are waiting {text}", client.text_of(f"/jobs/{run.run().job_id}"))


def test_page_says_which_children_have_no_worker(client, queue):
    run = Run(queue, lambda flow: flow.gather("all", [JobSpec("parse"), JobSpec("embed")] * 2))
    page = f"/jobs/{run.run().job_id}"
    for worker_kind, lacking in ("flow", ["parse", "embed"]), ("parse", ["embed"]), ("embed", []):
        queue.announce_worker(ACME, worker_kind, worker_id=worker_kind, started_at=1)
        assert re.findall(r"Children are waiting for a worker, .*? kind (\w+)", client.text_of(page)) == lacking


def test_losers_neither_hide_failures_nor_are_retried(client, queue, clock, make_dead_job, monkeypatch):
    monkeypatch.setattr("telha_queue.server.pages.overview._MAX_DEAD_JOBS", 3)
    make_dead_job("charge", "the card was declined")
    clock.advance(1)
    run = Run(queue, lambda flow: flow.first("race", [JobSpec("quote")] * 10)[0])
    run.run()
    queue.complete(queue.lease_next(ACME, "quote", worker_id="w"))
    run.result()
    failures, cancelled = client.text_of("/").split("All cancelled jobs")
    assert "the card was declined" in failures
    assert "completed first" not in failures
    assert "completed first" in cancelled
    assert re.search("9 of these jobs will be skipped, because .* Retry 1 job", client.text_of("/bulk/retry"))
    result = client.post("/v1/bulk/retry", json={"all": True}).json()
    assert (result["done"], result["skipped"], [*result["reasons"].values()]) == (1, 9, [9])


@pytest.mark.parametrize(("limit", "counts"), [(2, (2, 0, 9)), (5, (3, 0, 9)), (12, (3, 0, 9)), (13, (12, 9, 0))])
def test_preview_with_a_limit_reaches_past_the_losers(client, queue, clock, limit, counts):
    run = Run(queue, lambda flow: flow.first("race", [JobSpec("quote")] * 10)[0])
    run.run()
    queue.complete(queue.lease_next(ACME, "quote", worker_id="w"))
    run.result()
    clock.advance(1)
    for _ in range(3):
        queue.cancel(ACME, queue.enqueue(ACME, "charge").job_id)
    preview = client.post("/v1/bulk/retry", json={"all": True, "limit": limit, "dry_run": True}).json()
    confirmation = {"all": True, "preview": preview["preview"]}
    first, repeated = (client.post("/v1/bulk/retry", json=confirmation).json() for _ in range(2))
    for reply in preview, first:
        assert (reply["matched"], reply["skipped"], reply.get("uncounted", 0)) == counts
    assert (first["done"], repeated["done"]) == (min(limit, 3), 0)
    assert repeated["skipped"] + repeated.get("uncounted", 0) == 9 + first["done"]
