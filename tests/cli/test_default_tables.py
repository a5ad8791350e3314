"""Tables omit completed control jobs and label cancellations, while JSON and filters do neither."""

import json
import re
import shlex

import pytest

from telha_queue.render import paging
from tests.control_jobs import ACME, bury_jobs


def ids_in(result):
    assert result.exit_code == 0, result.stderr
    return re.findall(r"(?m)^[0-9a-f-]{36}", result.stdout)


@pytest.mark.parametrize("order", [(), ("--newest",)], ids=["queue order", "newest"])
def test_pages_skip_a_bounded_number_of_control_jobs(telha, open_queue, clock, monkeypatch, order):
    monkeypatch.setattr(paging, "MAX_SCANNED_JOBS", 5)
    with open_queue() as queue:
        ids = bury_jobs(queue, clock, [3, 0, 0, 25, 1])
    pages = [telha("jobs", "list", "--limit", 2, *order)]
    while more := re.search("more: telha (.*)", pages[-1].stderr):
        pages.append(telha(*shlex.split(more[1])))
    assert [job_id for page in pages for job_id in ids_in(page)] == (ids[::-1] if order else ids)
    assert any("stopped after examining" in page.stderr for page in pages)
    assert all("pass --kind telha. to list them" in page.stderr for page in pages)


def test_only_completed_control_jobs_of_default_tables_are_omitted(telha, open_queue, clock, make_dead_job):
    with open_queue() as queue:
        bury_jobs(queue, clock, [2])
        queue.enqueue(ACME, "telha.schedule")
        make_dead_job(queue, kind="telha.signal")
    for table in telha("jobs", "list").stdout, telha("top", "--once").stdout:
        assert set(re.findall(r"telha\.\w+|mail", table)) == {"mail", "telha.schedule", "telha.signal"}
    for options in ("--kind", "telha."), ("--text", "wake"), ("--worker", "w"), ("--json",):
        result = telha("jobs", "list", *options)
        assert (result.stdout.count("telha.wake"), result.stderr) == (2, "")
    assert json.loads(telha("top", "--json").stdout)["kinds"]["telha.wake"]["completed"] == 2
    assert "telha.wake" in telha("stats", "--by-kind").stdout


def test_a_cancelled_job_is_labelled_but_still_matches_as_dead(telha, open_queue, make_dead_job):
    with open_queue() as queue:
        failed = make_dead_job(queue)
        job = queue.cancel(ACME, queue.enqueue(ACME, "mail").job_id)
    for args in ("list", "--state", "dead"), ("list", "--text", "dead"), ("graph", job.job_id):
        assert re.search(f"{job.job_id} +cancelled", telha("jobs", *args).stdout)
    assert re.search(f"{failed.job_id} +dead", telha("jobs", "list").stdout)
    assert json.loads(telha("jobs", "list", "--kind", "mail", "--json").stdout)["state"] == "dead"


@pytest.mark.quick
def test_completed_guards_are_omitted_like_control_jobs(telha, open_queue, clock):
    with open_queue() as queue:
        ids = bury_jobs(queue, clock, [2], "telha.guard")
    assert ids_in(telha("jobs", "list")) == ids
    assert "telha.guard" not in telha("top", "--once").stdout
