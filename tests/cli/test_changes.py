"""`telha changes`."""

from __future__ import annotations

import json
from collections.abc import Callable

import pytest
from click.testing import Result

from telha_queue.queue import Queue
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

Telha = Callable[..., Result]
ACME = Scope.named("acme")


def test_lists_changes_since_feed_was_enabled(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        queue.enqueue(ACME, "before")
    assert telha("changes").exit_code == 1
    hint = telha("changes", "--keep", 1000).stdout
    assert hint == "to read new changes: telha changes --after 0\n"
    with open_queue() as queue:
        job = queue.enqueue(ACME, "after")
        queue.cancel(ACME, job.job_id)
        queue.enqueue(Scope.SYSTEM, "system:gc")
    result = telha("changes")
    header, first, *_ = [line.split() for line in result.stdout.splitlines()]
    assert header == ["SEQ", "WHEN", "STATE", "CHANGE", "SCOPE", "JOB", "KIND"]
    assert (first[0], *first[2:]) == ("1", "pending", "enqueued", "acme", str(job.job_id), "after")
    assert result.stderr == "0 more: --after 3\n"
    page = json.loads(telha("changes", "--after", 1, "--limit", 1, "--json").stdout)
    assert (page["after"], page["lag"]) == (2, 1)
    [change] = page["changes"]
    assert (change["seq"], change["scope_name"], change["state"]) == (2, "acme", "dead")
    assert (change["job_id"], change["kind"], change["transition"]) == (str(job.job_id), "after", "cancelled")
    assert [line.split()[0] for line in telha("changes", "--scope", "system").stdout.splitlines()[1:]] == ["3"]


def test_unavailable_position_reports_valid_one(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        queue.keep_changes()
    result = telha("changes", "--after", 7)
    assert (result.exit_code, result.stdout) == (1, "")
    assert "resume after 0" in result.stderr
    assert json.loads(telha("changes", "--keep", 0, "--json").stdout) == {"after": 0}
    assert "keeps no changes" in telha("changes").stderr
    assert "telha changes --keep N" in telha("changes").stderr
    assert telha("changes", "--keep", 5).exit_code == 2
