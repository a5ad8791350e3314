"""What a producer stores cannot multiply the memory, the reads or the output of a page, a listing or a scrape."""

from __future__ import annotations

import tracemalloc
from collections import Counter
from contextlib import contextmanager

import pytest

from telha_queue import JobSpec, Queue, Unique
from telha_queue.schedules import edit_schedule, list_schedules, listing, remove_schedule, set_schedule
from telha_queue.server.pages import schedules as schedules_page
from telha_queue.server.pages.contents import MAX_CHARS, contents_of
from tests.conftest import FAST_CONFIG
from tests.pages.conftest import ACME


@pytest.fixture
def queue(tmpfs_path, clock):
    """A directory, because the memory engine shares a payload with the records that it returns."""
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG, clock) as queue:
        yield queue


@pytest.fixture
def calls(queue, monkeypatch):
    """The number of calls of the engine's main reads. Request it before `client`."""
    counted = Counter()

    def count(name):
        def call(*args, **kwargs):
            counted[name] += 1
            return method(*args, **kwargs)

        method = getattr(queue._engine, name)
        return call

    class Counting:
        def __getattr__(self, name, engine=queue._engine):
            return wrappers.get(name) or getattr(engine, name)

    wrappers = {name: count(name) for name in ("get", "list", "counts", "counts_by_kind", "oldest_ready")}
    monkeypatch.setattr(queue, "_engine", Counting())
    return counted


@contextmanager
def memory_below(limit_bytes):
    tracemalloc.start()
    try:
        yield
        assert tracemalloc.get_traced_memory()[1] < limit_bytes
    finally:
        tracemalloc.stop()


def store_schedules(queue, count, payload_bytes):
    for number in range(count):
        set_schedule(queue, ACME, f"s{number:03}", JobSpec("report", b"x" * payload_bytes), every_secs=60)


def test_listing_schedules_holds_one_payload_at_a_time(client, queue):
    assert client.get("/schedules").is_success  # compiles the templates
    assert client.get("/v1/schedules").is_success
    store_schedules(queue, 40, 300_000)
    with memory_below(4_000_000):
        text, stored = client.text_of("/schedules"), client.get("/v1/schedules").json()["stored"]
    assert "s039 report" in text
    assert [each["definition"]["job"]["payload_bytes"] for each in stored] == [300_000] * 40
    assert {each.definition.job.payload for each in list_schedules(queue)} == {b"x" * 300_000}


def test_a_page_of_schedules_reads_only_its_own(calls, client, queue, monkeypatch):
    monkeypatch.setattr(schedules_page, "PAGE_ROWS", 2)
    store_schedules(queue, 5, 2000)
    calls.clear()
    assert "s002 report" in client.text_of("/schedules?stored_page=2")
    pages = [client.get(f"/v1/schedules?limit=2&start={start}").json() for start in (2, 4)]
    assert [([each["name"] for each in page["stored"]], page["next"]) for page in pages] == [
        (["s002", "s003"], 4),
        (["s004"], None),
    ]
    assert calls["get"] == 5


def test_schedules_that_change_during_a_listing_share_one_more_listing(queue, calls):
    store_schedules(queue, 6, 2000)
    found = listing.find_schedules(queue)
    remove_schedule(queue, ACME, "s000")
    for number in range(1, 6):
        edit_schedule(queue, ACME, f"s{number:03}", every_secs=90)
    calls.clear()
    assert [each.definition.every_secs for each in listing.read_schedules(queue, found)] == [90] * 5
    assert calls["list"] == 1


def test_the_problem_of_a_forged_schedule_is_short(queue):
    job = set_schedule(queue, ACME, "s", JobSpec("report"), every_secs=60).job
    remove_schedule(queue, ACME, "s")
    payload = job.payload.replace(b'"one"', b'"%s"' % (b"a." * 50_000))
    queue.enqueue(ACME, job.kind, payload, unique=Unique(job.unique_key))
    [schedule] = list_schedules(queue)
    assert (schedule.state, len(schedule.problem)) == ("invalid", 1000)


def test_a_preview_formats_only_what_it_shows():
    data = b"[" * 500 + b",".join([b"1"] * 10_000) + b"]" * 500
    with memory_below(1_000_000):
        preview = contents_of(data)
    assert (preview.format_name, len(preview.text), preview.is_truncated) == ("JSON", MAX_CHARS, True)
    assert preview.text.startswith("[\n  [\n    [\n")
