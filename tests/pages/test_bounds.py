"""What a producer stores cannot multiply the memory, the reads or the output of a page, a listing or a scrape."""

from __future__ import annotations

import json
import re
import tracemalloc
from collections import Counter
from contextlib import contextmanager
from itertools import count

import pytest

from telha_queue import Exact, JobSpec, Queue, Scope, Unique, search
from telha_queue.errors import PermissionDenied
from telha_queue.facade.framework_tasks import task_of
from telha_queue.render import paging, pauses, workers
from telha_queue.render.internal import mark_internal, without_internal
from telha_queue.schedules import edit_schedule, list_schedules, listing, pause_schedule, remove_schedule, set_schedule
from telha_queue.search import JobFilter
from telha_queue.server import kind_counts
from telha_queue.server.access import OWNER, Permission, Principal
from telha_queue.server.http import queue_metrics, work_items
from telha_queue.server.mcp import tools
from telha_queue.server.pages import history
from telha_queue.server.pages import schedules as schedules_page
from telha_queue.server.pages.contents import MAX_CHARS, contents_of
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from tests.conftest import FAST_CONFIG
from tests.pages.conftest import ACME
from tests.server.scrapes import scrape


@pytest.fixture
def queue(tmpfs_path, clock):
    """A directory, because the memory engine shares a payload with the records that it returns."""
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG, clock) as queue:
        yield queue


@pytest.fixture
def calls(queue, monkeypatch):
    """The number of calls of the engine's main reads. Request it before `client`."""
    counted = Counter()

    def counting(name):
        def call(*args, **kwargs):
            counted[name] += 1
            return method(*args, **kwargs)

        method = getattr(queue._engine, name)
        return call

    class Counting:
        def __getattr__(self, name, engine=queue._engine):
            return wrappers.get(name) or getattr(engine, name)

    wrappers = {name: counting(name) for name in ("get", "list", "counts", "counts_by_kind", "oldest_ready")}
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


def store_schedules(queue, schedules, payload_bytes):
    for number in range(schedules):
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


def test_the_warning_about_workers_covers_other_pages_of_schedules(client, queue, monkeypatch):
    monkeypatch.setattr(schedules_page, "PAGE_ROWS", 1)
    idle, unserved = Scope.named("idle"), Scope.named("unserved")
    for scope, name in ((ACME, "a"), (idle, "a"), (unserved, "a"), (unserved, "b")):
        set_schedule(queue, scope, name, JobSpec("report"), every_secs=60)
    pause_schedule(queue, idle, "a")
    pause_schedule(queue, unserved, "a")
    queue.announce_worker(ACME, Exact("telha.schedule"), worker_id="one", started_at=1)
    assert "runs the stored schedules of scope unserved" in client.text_of("/schedules")
    queue.announce_worker(None, Exact("telha.schedule"), worker_id="all", started_at=1)
    assert "runs the stored schedules of" not in client.text_of("/schedules")


@pytest.mark.quick
def test_schedules_that_change_during_a_listing_share_one_more_listing(queue, calls):
    store_schedules(queue, 6, 2000)
    found = listing.find_schedules(queue)
    remove_schedule(queue, ACME, "s000")
    for number in range(1, 6):
        edit_schedule(queue, ACME, f"s{number:03}", every_secs=90)
    calls.clear()
    assert [each.definition.every_secs for each in listing.read_schedules(queue, found)] == [90] * 5
    assert calls["list"] == 1


@pytest.mark.parametrize("misfire", ["a." * 10_000, [[]] * 200_000], ids=["long", "wide"])
def test_a_forged_schedule_is_cheap_to_describe(queue, misfire):
    job = set_schedule(queue, ACME, "s", JobSpec("report"), every_secs=60).job
    remove_schedule(queue, ACME, "s")
    payload = job.payload.replace(b'"one"', json.dumps(misfire).encode())
    queue.enqueue(ACME, job.kind, payload, unique=Unique(job.unique_key))
    with memory_below(2_000_000):
        [schedule] = list_schedules(queue)
    assert schedule.state == "invalid"
    assert len(schedule.problem) <= 1000


@pytest.mark.parametrize("value", [[], "", "\\"])
def test_a_short_definition_of_many_values_is_not_parsed(queue, value):
    queue.enqueue(ACME, "telha.schedule", json.dumps([value] * 3000).encode(), unique=Unique("telha.schedule:s"))
    assert "larger than any that set_schedule writes" in list_schedules(queue)[0].problem


@pytest.mark.quick
def test_the_definition_with_most_values_is_listed(queue):
    headers = {f"h{number}": "[\\" * 25 for number in range(14)}  # a run has two more
    job = JobSpec("k", headers=headers, unique=Unique("u"), group="g", delay_secs=1 / 3, expires_secs=100 / 3)
    stored = set_schedule(queue, ACME, "s", job, cron="@daily")
    assert list_schedules(queue) == [stored]


@pytest.mark.quick
def test_the_largest_definition_is_listed(queue):
    quotes = '"' * 255
    job = JobSpec(quotes[:128], headers={"a": quotes * 3}, unique=Unique(quotes), group=quotes)
    stored = set_schedule(queue, ACME, quotes[:128], job, cron="0," * 250 + "0 * * * *")
    assert list_schedules(queue) == [stored]


def test_a_preview_formats_only_what_it_shows():
    data = b"[" * 500 + b",".join([b"1"] * 10_000) + b"]" * 500
    with memory_below(1_000_000):
        preview = contents_of(data)
    assert (preview.format_name, len(preview.text), preview.is_truncated) == ("JSON", MAX_CHARS, True)
    assert preview.text.startswith("[\n  [\n    [\n")


def enqueue_kinds(queue, kinds, prefix="k"):
    names = [f"{prefix}{number:04}" for number in range(kinds)]
    for start in range(0, kinds, 1000):
        queue.enqueue_many(ACME, [*map(JobSpec, names[start : start + 1000])])
    return names


def reader_of(queue, scopes):
    return Session(queue, Principal("reader", scopes, frozenset([Permission.READ])), ThroughputCounter())


def test_kinds_beyond_the_bound_share_one_label(client, queue, clock, make_dead_job, monkeypatch):
    monkeypatch.setattr(queue_metrics, "MAX_LABELS", 4)
    enqueue_kinds(queue, 4, "old")
    assert "(other)" not in scrape(client).text
    for kind in [*enqueue_kinds(queue, 10), "named", "ran"]:
        queue.enqueue(ACME, kind)
    queue.complete(queue.lease_next(ACME, Exact("ran"), worker_id="w"))
    for kind in ("died first", "died last"):
        make_dead_job(kind)
        clock.advance(20)
    queue.announce_worker(None, Exact("named"), worker_id="w", started_at=1)

    metrics = scrape(client)
    pending = {"named": 1, "ran": 0, "old0000": 1, "old0001": 1, "(other)": 22}
    assert metrics.by("kind", "jobs", state="pending") == metrics.by("kind", "ready_jobs") == pending
    assert metrics.by("kind", "unserved") == {"named": 0, "ran": 0, "old0000": 1, "old0001": 1, "(other)": 1}
    assert metrics.by("kind", "last_death_age_seconds") == {"(other)": pytest.approx(20, abs=0.01)}


@pytest.mark.parametrize("is_limited", [False, True])
def test_many_unserved_kinds_are_all_found_in_few_reads(queue, calls, clock, is_limited):
    kinds = enqueue_kinds(queue, 1500)
    queue.enqueue(ACME, "running")
    if is_limited:
        queue.set_limit("one", running=1)
    queue.lease_next(ACME, "running", worker_id="w")
    blocker = queue.enqueue(ACME, "z delayed", delay_secs=999)
    queue.enqueue(ACME, "z blocked", depends_on=[blocker.job_id])
    queue.enqueue(ACME, "z expired", expires_secs=1)
    queue.enqueue(ACME, "z paused")
    queue.pause(ACME, "z paused")
    clock.advance(60)
    queue.enqueue(ACME, "z new")
    calls.clear()
    assert [entry.kind for entry in workers.unserved_kinds(queue)] == kinds
    assert calls["oldest_ready"] == 200
    assert calls["list"] < 15


def test_many_scopes_lower_the_lookups_of_unserved_kinds(queue, calls, clock, monkeypatch):
    monkeypatch.setattr(workers, "_MEASURED_SCOPES", 600)
    for number in range(40):
        queue.enqueue(Scope.named(f"s{number}"), f"k{number}")
    clock.advance(60)
    assert (len(workers.unserved_kinds(queue)), calls["oldest_ready"]) == (40, 15)


def test_hiding_internal_scopes_takes_no_read_per_kind(queue, calls):
    mark_internal(queue, Scope.SYSTEM)
    queue.enqueue(Scope.SYSTEM, "internal")
    first = queue.enqueue(ACME, "first")
    enqueue_kinds(queue, 100)
    assert without_internal(queue).oldest_ready() == first.created_at
    assert calls["oldest_ready"] == 3


def test_a_tenants_kinds_are_not_repeated_for_every_worker(queue):
    enqueue_kinds(queue, 1100)
    for name, kinds in {"all": None, "foreign": [Exact("k"), "z"], "some": ["a", "k00", Exact("k1000")]}.items():
        queue.announce_worker(None, kinds, worker_id=name, started_at=1)
    visible = reader_of(queue, frozenset([ACME])).workers(ACME)
    assert {each.worker_id: each.kinds for each in visible} == {"all": None, "some": ("k00", "k1000")}


def test_a_pause_is_compared_with_few_kinds(queue, monkeypatch):
    enqueue_kinds(queue, 500)
    queue.enqueue(ACME, "mail")
    compared, compare = [], pauses.get_close_matches

    def counting(name, known, *args, **kwargs):
        compared.extend(known)
        return compare(name, known, *args, **kwargs)

    monkeypatch.setattr(pauses, "get_close_matches", counting)
    assert pauses.unmatched_warning(queue, ACME, "mial").endswith("did you mean mail?")
    assert len(compared) == 100


def test_the_counts_tool_reads_only_its_page_of_scopes(queue, calls):
    for number in range(2 * tools.MAX_ITEMS):
        queue.enqueue(Scope.named(f"s{number}"), "k")
    result = tools.count_work_items(reader_of(queue, None), tools.Counts())
    assert (result["total"]["pending"], calls["oldest_ready"]) == (2 * tools.MAX_ITEMS, tools.MAX_ITEMS)


@pytest.mark.parametrize("path", ["?kind=join&", "?kind=join&newest=true&", "/{}/dependents?"])
def test_a_page_of_jobs_with_many_dependencies_ends_early(client, queue, monkeypatch, path):
    monkeypatch.setattr(work_items, "_PAGE_DEPENDENCIES", 7)
    parts = [job.job_id for job in queue.enqueue_many(ACME, [JobSpec("part")] * 3)]
    joins = queue.enqueue_many(ACME, [JobSpec("join", depends_on=parts)] * 5)
    url = "/v1/work-items" + path.format(parts[0])
    pages = [client.get(url).json()]
    while pages[-1]["next"]:
        pages.append(client.get(f"{url}after={pages[-1]['next']}").json())
    assert [len(page["items"]) for page in pages] == [2, 2, 1]
    assert {item["job_id"] for page in pages for item in page["items"]} == {str(job.job_id) for job in joins}


def test_a_celery_message_with_too_many_values_is_not_parsed(queue):
    def task(body, extra, **headers):
        message = {"body": body, "headers": {"task": "shop.total", "argsrepr": "(1,)", "x": extra}, "properties": {}}
        job = queue.enqueue(ACME, "celery", json.dumps(message).encode(), headers=headers)
        with memory_below(3_000_000):
            return task_of(job)

    assert task(json.dumps([["a\\"]] * 20_000), [0] * 1000).call == "shop.total(1)"
    assert task("", [[[]]] * 100_000, task_id="t")[:2] == ("t", "celery(…)")  # its body stays hidden
    assert task("", [[[]]] * 100_000) is None


@pytest.mark.parametrize(
    ("which", "timer"), [(JobFilter(text="no"), "monotonic"), (JobFilter(cause="no"), "thread_time")]
)
def test_a_slow_search_stops_with_a_cursor(queue, make_dead_jobs, monkeypatch, which, timer):
    mark_internal(queue, Scope.SYSTEM)
    dead = make_dead_jobs(5, error="no")
    monkeypatch.setattr(search, timer, count(1).__next__)  # a second for each job
    first = without_internal(queue).search(which)
    second = queue.search(which, after=first.after)
    assert (first.scanned, second.scanned, second.after) == (3, 2, None)
    assert {*first.jobs, *second.jobs} == {*dead}


def test_slow_grouping_ends_a_page_of_dead_letters_with_a_cursor(client, make_dead_jobs, monkeypatch):
    make_dead_jobs(5, error="no")
    monkeypatch.setattr(paging, "thread_time", count(0, 0.2).__next__)
    assert "A sample: the newest 3 of 5 dead jobs" in client.text_of("/dead")
    [cursor] = re.findall(r'after=(\w+)" rel="next"', client.get("/dead").text)
    assert "A sample: the next 2 of 5 dead jobs" in client.text_of(f"/dead?after={cursor}")


@pytest.mark.parametrize("order", ["", "newest=true&"])
def test_slow_causes_end_a_page_of_jobs_with_a_cursor(client, make_dead_jobs, monkeypatch, order):
    make_dead_jobs(5)
    whole = client.get(f"/v1/work-items?{order}").json()["items"]
    monkeypatch.setattr(paging, "thread_time", count(0, 0.2).__next__)
    first = client.get(f"/v1/work-items?{order}").json()
    second = client.get(f"/v1/work-items?{order}after={first['next']}").json()
    assert (len(whole), first["items"], second["items"], second["next"]) == (5, whole[:3], whole[3:], None)


def test_pages_and_scrapes_reuse_only_a_large_read(calls, client, queue, clock, monkeypatch):
    def pending():
        assert all(client.get(path).is_success for path in ("/", "/workers"))
        return sum(scrape(client).by("kind", "jobs", state="pending").values())

    monkeypatch.setattr(kind_counts, "MAX_FRESH_KINDS", 9)
    monkeypatch.setattr(kind_counts, "REUSE_PER_KIND_US", 100_000)
    enqueue_kinds(queue, 9)
    assert pending() == 9
    queue.enqueue(ACME, "tenth")
    assert pending() == 10
    queue.enqueue(ACME, "eleventh")
    clock.advance(0.9)
    calls.clear()
    assert (pending(), calls["counts_by_kind"], calls["counts"]) == (10, 0, 0)
    assert client.get("/v1/counts").json()["total"]["pending"] == 11
    clock.advance(0.2)
    assert (pending(), calls["counts_by_kind"]) == (11, 1)


def test_a_reused_read_is_authorized_and_shared_only_with_the_same_scopes(queue, monkeypatch):
    def read(scopes, permission=Permission.READ):
        principal = Principal("token", scopes and frozenset(scopes), frozenset([permission]))
        return Session(queue, principal, ThroughputCounter(), counts=cache).recent_counts(ACME)

    monkeypatch.setattr(kind_counts, "MAX_FRESH_KINDS", 1)
    cache = kind_counts.KindCountsCache()
    enqueue_kinds(queue, 2)
    assert read([ACME]) is read([ACME]) is not read(None)
    for denied in (([ACME], Permission.ENQUEUE), ([Scope.named("other")],)):
        with pytest.raises(PermissionDenied):
            read(*denied)


def test_very_many_unserved_kinds_share_one_scan(queue, calls, clock, monkeypatch):
    monkeypatch.setattr(workers, "MAX_FILTER_KINDS", 5)
    monkeypatch.setattr(workers, "_FILTERED_KINDS", 50)
    queue.enqueue(ACME, "z delayed", delay_secs=999)
    kinds = enqueue_kinds(queue, 700)
    clock.advance(60)
    assert [entry.kind for entry in workers.unserved_kinds(queue)] == kinds
    assert calls["list"] <= 6


@pytest.mark.parametrize(
    ("url", "rows_of", "sizes"),
    [
        ("counts?by_kind=true&", lambda page: [row for each in page["scopes"] for row in each["kinds"]], [2, 2, 2]),
        ("counts?", lambda page: page["scopes"], [2, 1]),
        ("ready?", lambda page: [*page["kinds"].items()], [2, 2, 2]),
        ("workers?", lambda page: page["unserved"], [2, 2, 2]),
    ],
)
def test_pages_of_a_listing_add_up_to_its_unpaged_form(client, queue, clock, url, rows_of, sizes):
    enqueue_kinds(queue, 4)
    for name in "ab":
        queue.enqueue(Scope.named(name), name)
    clock.advance(60)
    whole, pages = client.get(f"/v1/{url}").json(), [client.get(f"/v1/{url}limit=2").json()]
    while start := pages[-1]["next"]:
        pages.append(client.get(f"/v1/{url}limit=2&start={start}").json())
    assert "next" not in whole
    assert [len(rows_of(page)) for page in pages] == sizes
    assert [row for page in pages for row in rows_of(page)] == rows_of(whole)
    assert all(page.get(name) == whole.get(name) for page in pages for name in ("total", "ready"))
    assert rows_of(client.get(f"/v1/{url}start={10**30}").json()) == []


@pytest.mark.parametrize("delayed", [0, 1, 2])
def test_the_wait_of_a_kind_that_a_reused_read_lacks_is_sampled_as_other(queue, clock, monkeypatch, delayed):
    monkeypatch.setattr(kind_counts, "MAX_FRESH_KINDS", 0)
    monkeypatch.setattr(kind_counts, "REUSE_PER_KIND_US", 60_000_000)
    queue.cancel(ACME, queue.enqueue(ACME, "cancelled").job_id)
    for number in range(delayed):
        queue.enqueue(ACME, f"delayed {number}", delay_secs=999)
    session = Session(queue, OWNER, ThroughputCounter())
    session.recent_counts(ACME)
    queue.enqueue(ACME, "new")
    clock.advance(20)
    assert history._waits(session, ACME, clock()) == {history.OTHER: history.Values(wait_secs=pytest.approx(20))}
