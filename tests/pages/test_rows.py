"""What a job's row shows, the search for that text, and actions on selected rows."""

from __future__ import annotations

import json
import re
from html import unescape
from uuid import uuid4

import pytest
from hypothesis import HealthCheck, assume, given, settings
from hypothesis import strategies as st

from telha_queue import JobState, Queue, Scope
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.engines.memory.engine import MemoryEngine
from telha_queue.errors import InvalidArgument
from telha_queue.facade.framework_tasks import STARTED
from telha_queue.facade.row_text import folded, row_text
from telha_queue.render.text import printable
from telha_queue.search import JobFilter
from telha_queue.server.access import Permission
from telha_queue.server.redaction import redacted
from telha_queue.server.tokens import Tokens
from tests.celery_jobs import CELERY, enqueue_task
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME

GLOBEX = Scope.named("globex")
NAMES = st.text(st.characters(categories=("L", "N", "P", "S")), min_size=1, max_size=30)
VALUES = st.recursive(st.text() | st.integers(), lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner))
PAYLOADS = st.binary() | st.text().map(str.encode) | VALUES.map(lambda value: json.dumps(value).encode())


def displayed(client: DashboardClient, job) -> list[str]:
    """Return the pieces of text in a finished job's row, without its times."""
    row = client.get(f"/jobs?id={job.job_id}").text.partition("<tbody>")[2].partition('<td class="number')[0]
    row = re.sub(r"</?bdi>|<wbr>", "", re.sub(r'<span class="long"[^>]*><span>([^<]*)</span></span>', r"\1", row))
    row = re.sub(r"(?<=not retryable), ", "<>", row)
    return [unescape(piece.strip(" \n")) for piece in re.split(r"<[^>]*>", row) if piece.strip(" \n")]


@settings(max_examples=25, deadline=None, suppress_health_check=list(HealthCheck))
@given(names=st.tuples(NAMES, NAMES, NAMES, NAMES), payload=PAYLOADS, error=st.text(min_size=1), data=st.data())
def test_search_finds_whatever_a_row_displays(client: DashboardClient, queue: Queue, names, payload, error, data):
    scope, kind, group, worker = names
    try:
        job = queue.enqueue(Scope.named(scope), kind, payload, group=group)
    except InvalidArgument:
        assume(False)
    queue.fail(queue.lease_next(job.scope, worker_id=worker), error, retryable=False)
    pieces = displayed(client, job)
    assert {kind, str(job.job_id), "dead", f"group {group}", f"worker {worker}"} <= set(pieces)
    for piece in pieces:
        start = data.draw(st.integers(0, len(piece) - 1))
        part = piece[start : data.draw(st.integers(start + 1, len(piece)))]
        for text in (piece, part, part.upper(), part.lower(), part.title()):
            if folded(text).strip():
                assert queue.search(JobFilter(text=text, id_prefix=job.job_id.hex)).jobs, text


@given(st.text() | st.text("\\'\"n\n\u200d\u0628 "))
def test_text_folds_like_its_escaped_form(text: str) -> None:
    assert folded(text) == folded(printable(text)) == re.sub(" +", " ", "".join(map(folded, text)))


def test_search_finds_the_shortened_arguments_of_a_separately_stored_payload(client: DashboardClient, queue: Queue):
    job = queue.enqueue(Scope.named("acme"), "mail", b"x" * (MAX_INLINE_BYTES + 1))
    [shown] = (piece for piece in displayed(client, job) if piece.endswith("…"))
    assert queue.search(JobFilter(text=shown)).jobs


def test_row_shows_arguments_as_text(client: DashboardClient, queue: Queue, monkeypatch: pytest.MonkeyPatch) -> None:
    expected = {
        rb'{"to": "J\u00fcrgen", "a b": [1, null]}': 'to="Jürgen", "a b"=[1, null]',
        rb'{"a": 1, "a": 2}': '{"a": 1, "a": 2}',
        rb'["\ud800"]': r'["\ud800"]',
        "<b>a\x1b\u202eb\n".encode(): r"<b>a\x1b\u202eb\n",
        b"[" * 4096: "[" * 159 + "…",
        b"\x89PNG": "4 bytes, not text",
        bytes(8): "8 bytes, not text",
        b"x" * 500_000: "500.0 kB, stored separately",
    }
    jobs = [queue.enqueue(ACME, "mail", payload) for payload in expected]
    monkeypatch.setattr(MemoryEngine, "load_payload", lambda *_: pytest.fail("a payload was loaded"), raising=False)
    assert [displayed(client, job)[1] for job in jobs] == [*expected.values()]
    hidden = row_text(redacted(queue.find(jobs[0].job_id)))
    assert (hidden.all_arguments, hidden.payload_note) == ("", "payload hidden")


def test_run_time_is_that_of_the_last_attempt(client: DashboardClient, queue: Queue, clock) -> None:
    def run_time(after_secs: int) -> str:
        clock.advance(secs=after_secs)
        return re.search(r'data-label="Run time">([^<]*)', client.get("/jobs").text)[1]

    queue.enqueue(ACME, "mail")
    assert run_time(9) == ""
    lease = queue.lease_next(ACME, worker_id="w")
    assert run_time(5) == "5 s so far"
    queue.fail(lease, "no", delay_secs=0)
    assert run_time(9) == "5 s"
    lease = queue.lease_next(ACME, worker_id="w")
    assert run_time(2) == "2 s so far"
    queue.complete(lease)
    assert run_time(9) == "2 s"
    enqueue_task(queue)
    lease = queue.lease_next(CELERY, worker_id="w")
    assert run_time(9) == ""  # prefetched
    queue.checkpoint(lease, STARTED)
    assert run_time(3) == "3 s so far"


def test_text_filter_in_the_search_box_and_the_api(client: DashboardClient, queue: Queue, monkeypatch) -> None:
    job, _ = (queue.enqueue(ACME, "mail", payload) for payload in ("Straße".encode(), b"other"))
    assert client.job_ids(client.get("/find?q=STRASSE").headers["location"]) == [str(job.job_id)]
    assert len(client.get("/v1/work-items?text=STRASSE").json()["items"]) == 1
    assert client.preview(client.link("/jobs?text=STRASSE", "Cancel matching…"))[0] == "Cancel 1 job"
    assert client.post("/v1/bulk/cancel", json={"filter": {"text": "OTHER"}}).json()["done"] == 1
    monkeypatch.setattr("telha_queue.queue.MAX_SCANNED_JOBS", 1)
    assert "stopped after examining 1 job;" in client.text_of("/jobs?text=nowhere")
    assert "/jobs?text=nowhere&amp;after=" in client.get("/find?q=nowhere").text


def selection(action: str, *job_ids) -> str:
    return f"/bulk/{action}/selected?" + "&".join(f"job={job_id}" for job_id in job_ids)


def test_action_changes_only_previewed_and_unchanged_jobs(client: DashboardClient, queue: Queue, make_dead_job, clock):
    first, second, changed, _ = (make_dead_job(scope=scope) for scope in (ACME, GLOBEX, ACME, ACME))
    pending = queue.enqueue(ACME, "mail")
    path = selection("retry", *(job.job_id for job in (first, second, second, changed, pending)), uuid4())
    assert "2 of 5 selected jobs are left out" in client.text_of(path)
    label, target = client.preview(path)
    assert (label, queue.counts()[JobState.DEAD]) == ("Retry 3 jobs", 4)
    clock.advance(secs=1)
    queue.retry(ACME, changed.job_id)
    for job in (changed, pending):
        queue.cancel(ACME, job.job_id)
    assert client.post(target).status_code == 403  # no CSRF token
    assert client.confirm(target, reason="fixed") == "/dead?retried=2&refused=1"
    assert {job.job_id for job in queue.list(state=JobState.PENDING)} == {first.job_id, second.job_id}
    assert queue.find(second.job_id).events[-1].detail == "by dashboard: fixed"
    queue.cancel(ACME, first.job_id)
    assert client.confirm(target) == "/dead?retried=0&refused=3"


@pytest.mark.quick
def test_empty_or_invalid_selection_changes_nothing(client: DashboardClient, queue: Queue) -> None:
    job = queue.enqueue(ACME, "mail")
    assert "No jobs are selected" in client.text_of(selection("cancel"))
    assert client.submit_form("/pauses", selection("cancel")).status_code == 422
    too_many = ",".join(uuid4().hex for _ in range(1001))
    for path in (selection("cancel", "x"), selection("purge", job.job_id), selection("cancel", too_many)):
        assert client.get(path).status_code == 422
    assert queue.counts()[JobState.PENDING] == 1


def test_token_acts_and_searches_only_within_its_rights(client: DashboardClient, queue: Queue, directory) -> None:
    jobs = [queue.enqueue(scope, "mail", b"secret") for scope in (ACME, GLOBEX, Scope.named("initech"))]
    path = selection("cancel", *(job.job_id for job in jobs))

    def sign_in(*permissions: Permission) -> None:
        token = Tokens(directory).create(uuid4().hex, [ACME, GLOBEX], permissions)
        client.headers["Authorization"] = f"Bearer {token}"

    sign_in(Permission.READ)
    assert 'type="checkbox" form="selection"' not in client.get("/jobs").text
    assert client.get(path).status_code == 403
    assert client.get("/v1/work-items?scope=initech&text=secret").status_code == 403
    sign_in(Permission.WRITE, Permission.ENQUEUE, Permission.LEASE)
    for url in (path, "/find?q=secret", "/v1/work-items?scope=acme&text=secret"):
        assert client.get(url).status_code == 403
    probe = {"filter": {"scope": "acme", "text": "secret"}, "dry_run": True}
    assert client.post("/v1/bulk/cancel", json=probe).status_code == 403
    sign_in(Permission.READ, Permission.WRITE)
    assert client.job_ids(path) == [str(job.job_id) for job in jobs[:2]]
    forged = f"{path}&preview={queue.last_seen_us()}~~~3"
    assert client.confirm(forged) == "/jobs?cancelled=2&refused=1"
