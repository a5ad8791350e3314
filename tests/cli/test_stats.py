"""`telha stats` and `telha info`."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue import __version__
from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME = Scope.named("acme")


@pytest.fixture(autouse=True)
def _jobs(open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        queue.enqueue(Scope.SYSTEM, "system:gc", delay_secs=10**8)
        queue.enqueue_many(ACME, [JobSpec("ingest:md")] * 3)
        lease = queue.lease_next(ACME, worker_id="w1")
        assert lease is not None
        queue.complete(lease)


def test_stats_shows_scopes_and_total(telha: Telha) -> None:
    header, *lines = [line.split() for line in telha("stats").stdout.splitlines()]
    assert header == ["PENDING", "LEASED", "COMPLETED", "DEAD", "READY", "WAIT", "SCOPE"]
    assert lines[0] == ["1", "0", "0", "0", "0", "system"]
    assert lines[1][:5] == ["2", "0", "1", "0", "2"]
    assert lines[1][6] == "acme"
    assert lines[2] == ["3", "0", "1", "0", "2", "2", "scopes,", "4", "jobs"]


def test_stats_by_kind(telha: Telha) -> None:
    lines = [line.split() for line in telha("stats", "--by-kind").stdout.splitlines()]
    assert lines[2] == ["1", "0", "0", "0", "0", "system:gc"]
    assert (lines[4][:5], lines[4][6]) == (["2", "0", "1", "0", "2"], "ingest:md")
    system, acme = json.loads(telha("stats", "--by-kind", "--json").stdout)["scopes"]
    [gc], [md] = system["kinds"], acme["kinds"]
    assert (gc["kind"], gc["pending"], gc["wait_us"]) == ("system:gc", 1, None)
    assert (md["kind"], md["pending"], md["completed"]) == ("ingest:md", 2, 1)
    assert md["wait_us"] > 0


def test_stats_json_includes_wait_time(telha: Telha) -> None:
    document = json.loads(telha("stats", "--json").stdout)
    system, acme = document["scopes"]
    assert system["wait_us"] is None
    assert acme["wait_us"] > 0
    assert document["total"] == {"pending": 3, "leased": 0, "completed": 1, "dead": 0}


def test_stats_filters_by_scope(telha: Telha) -> None:
    for scope_arg in ("acme", ACME.tenant_id):
        document = json.loads(telha("stats", "--scope", scope_arg, "--json").stdout)
        assert [(scope["scope"], scope["scope_name"]) for scope in document["scopes"]] == [
            (str(ACME.tenant_id), "acme")
        ]
        assert document["total"]["pending"] == 2


@pytest.mark.quick
def test_info_shows_path_versions_and_setting_sources(
    telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TELHA_JOBS_LEASE_TTL_SECS", "60")
    lines = telha("info").stdout.splitlines()
    fields = {line.split("  ")[0]: line.split("  ", 1)[1].strip() for line in lines if "  " in line}
    assert fields["path"] == str(path)
    assert fields["telha queue"] == __version__
    assert fields["lease_ttl_secs"] == "60  from TELHA_JOBS_LEASE_TTL_SECS"
    assert fields["max_attempts"] == "5"


def test_info_json(telha: Telha, path: Path) -> None:
    document = json.loads(telha("info", "--json").stdout)
    assert document["path"] == str(path)
    assert document["build"]["telha_queue"] == __version__
    assert document["config"]["lease_ttl_secs"] == 300
    assert document["size_bytes"] > 0
