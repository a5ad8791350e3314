"""The dashboard's forms for stored schedules."""

from __future__ import annotations

import re
from html import unescape
from unittest.mock import ANY

import pytest

from telha_queue import Exact, JobSpec, JobState, Unique
from telha_queue.errors import InvalidArgument
from telha_queue.schedules import edit_schedule, get_schedule, list_schedules, set_schedule
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.conftest import ACME

TARGET = {"name": "nightly", "schedule_scope": "acme"}
EDIT = "/schedules/edit?name=nightly&schedule_scope=acme"
MARKUP = "<script>alert(1)</script>"


def form_values(html: str) -> dict[str, str]:
    """Return what a browser would submit, if nothing is edited."""
    values = {}
    for tag in re.findall(r"<input [^>]*value=[^>]*>", html):
        if "checked" in tag or not re.search(r'type="(radio|checkbox)"', tag):
            values[re.search(r'name="(\w+)"', tag)[1]] = unescape(re.search(r'value="([^"]*)"', tag)[1])
    return values | {"payload": unescape(re.search(r"<textarea[^>]*>\n(.*)</textarea>", html, re.DOTALL)[1])}


def test_the_life_of_a_schedule(client, queue):
    queue.cancel(ACME, queue.enqueue(ACME, "report").job_id)
    blank = form_values(client.get("/schedules/add").text)
    fields = blank | TARGET | {"kind": " report ", "cron": "0 25 * * *", "payload": "[]", "skips_overlap": "1"}
    rejected = client.post("/schedules/add", data=fields)
    assert (rejected.status_code, form_values(rejected.text)) == (422, fields | {"form_token": ANY})
    assert "invalid cron expression" in rejected.text
    assert client.post("/schedules/add", data=fields | {"cron": "0 2 * * *", "zone": "Asia/Tokyo"}).status_code == 303
    text = client.text_of("/schedules")
    assert "nightly report 0 2 * * * Asia/Tokyo acme in " in text
    assert "no live worker runs the stored schedules of scope acme" in text
    queue.announce_worker(None, Exact("telha.schedule"), worker_id="w", started_at=1)
    assert "no live worker" not in client.text_of("/schedules")

    client.post("/schedules/edit", data=form_values(client.get(EDIT).text) | {"cron": "", "zone": "", "every": "15m"})
    definition = get_schedule(queue, ACME, "nightly").definition
    assert (definition.every_secs, definition.skips_overlap, definition.job) == (900, True, JobSpec("report", b"[]"))
    location = client.submit_form("/schedules", "/schedules/run", **TARGET).headers["location"]
    assert location == f"/jobs/{queue.list(state=JobState.PENDING, kinds='report')[0].job_id}"
    client.submit_form("/schedules", "/schedules/pause", **TARGET)
    assert "acme paused waiting" in client.text_of("/schedules")
    client.submit_form("/schedules", "/schedules/resume", **TARGET)
    assert "they are stored schedules" in client.text_of("/bulk/cancel")

    stale = form_values(client.get(EDIT).text)
    client.submit_form(EDIT, "/schedules/remove", **TARGET)
    assert client.post("/schedules/edit", data=stale).status_code == 404
    assert list_schedules(queue) == []


@pytest.mark.parametrize("payload", [b"\xff\x00", b"\r\nline\r\n", b"x" * 300_000], ids=["binary", "crlf", "large"])
def test_saving_an_unedited_form_changes_nothing(client, queue, payload):
    job = JobSpec(" report", payload, max_attempts=2, headers={"a": "b"}, unique=Unique("k"), group="g ")
    stored = set_schedule(queue, ACME, "nightly", job, every_secs=90.5, misfire="none")
    html = client.get(EDIT).text
    values = form_values(html if "<textarea" in html else html + "<textarea>\n</textarea>")
    assert client.post("/schedules/edit", data=values).status_code == 303
    assert get_schedule(queue, ACME, "nightly") == stored


def test_content_is_escaped_and_an_invalid_schedule_can_be_removed(client, queue):
    set_schedule(queue, ACME, MARKUP, JobSpec(MARKUP, MARKUP.encode(), group=MARKUP), every_secs=60)
    queue.enqueue(ACME, "telha.schedule", b"?", unique=Unique("telha.schedule:nightly"))
    for page in ("/schedules", client.link("/schedules", "Edit")):
        html = client.get(page).raise_for_status().text
        assert ("&lt;script&gt;" in html, MARKUP in html) == (True, False)
    assert "invalid schedule" in client.text_of("/schedules")
    client.submit_form("/schedules", "/schedules/remove", **TARGET)
    assert len(list_schedules(queue)) == 1


def test_a_reader_gets_no_forms(client, queue, directory):
    set_schedule(queue, ACME, "nightly", JobSpec("report"), every_secs=60)
    client.submit_form("/login", "/login", token=Tokens(directory).create("ci", [ACME], [Permission.READ]))
    assert "nightly" in client.text_of("/schedules")
    assert "/schedules/" not in client.get("/schedules").text
    assert client.submit_form("/schedules", "/schedules/remove", **TARGET).status_code == 403


@pytest.mark.quick
def test_an_edit_that_expects_an_earlier_definition_is_refused(queue):
    old = set_schedule(queue, ACME, "nightly", JobSpec("report"), every_secs=60).definition
    new = edit_schedule(queue, ACME, "nightly", every_secs=90, expected=old).definition
    with pytest.raises(InvalidArgument, match="has changed"):
        edit_schedule(queue, ACME, "nightly", every_secs=30, expected=old)
    assert get_schedule(queue, ACME, "nightly").definition == new
