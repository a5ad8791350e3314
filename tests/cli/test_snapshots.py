"""`telha snapshot` and `telha restore`."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
OpenQueue = Callable[[], AbstractContextManager[Queue]]
ACME = Scope.named("acme")


@pytest.fixture
def source(open_queue: OpenQueue, path: Path) -> Path:
    """The directory of a queue with one pending and one leased job."""
    with open_queue() as queue:
        queue.enqueue(ACME, "x")
        queue.enqueue(ACME, "x")
        queue.lease_next(ACME, worker_id="w")
    return path


def test_snapshot_and_restore(telha: Telha, source: Path, tmp_path: Path) -> None:
    result = telha("snapshot", source, tmp_path / "s")
    assert (result.exit_code, result.stderr) == (0, "")
    assert result.stdout.startswith(f"{tmp_path / 's'}: ")
    result = telha("restore", tmp_path / "s", tmp_path / "r")
    assert (result.exit_code, result.stderr.startswith("warning: a restore undoes")) == (0, True)
    assert result.stdout.startswith(f"{tmp_path / 'r'}: 2 jobs, 1 lease ended; leases start at generation ")
    assert json.loads(telha("stats", "--path", tmp_path / "r", "--json").stdout)["total"]["pending"] == 2
    assert telha("fsck", tmp_path / "r").exit_code == 0


def test_restore_suspends_tokens_until_they_are_reinstated(telha: Telha, source: Path, tmp_path: Path) -> None:
    for name in ("alice", "bob"):
        telha("token", "create", name, "--all-scopes", "--path", source)
    telha("snapshot", source, tmp_path / "s")
    assert "after the backup: alice, bob; " in telha("restore", tmp_path / "s", tmp_path / "r").stderr
    path = ("--path", tmp_path / "r")
    assert "alice (suspended)" in telha("token", "list", *path).stdout
    assert [telha("token", "reinstate", *names, *path).exit_code for names in ([], ["eve"], ["bob"])] == [2, 1, 0]
    listed = json.loads(telha("token", "list", "--json", *path).stdout)
    assert {key: [token["name"] for token in listed[key]] for key in listed} == {
        "tokens": ["bob"],
        "suspended": ["alice"],
    }
    assert telha("token", "reinstate", "--all", *path).stdout == "reinstated: alice\n"


def test_snapshot_and_restore_json(telha: Telha, source: Path, tmp_path: Path) -> None:
    document = json.loads(telha("snapshot", source, tmp_path / "s", "--json").stdout)
    assert sorted(document) == ["directory", "seen_us", "size_bytes"]
    document = json.loads(telha("restore", "--json", tmp_path / "s", tmp_path / "r").stdout)
    assert document.pop("generation_floor") > 10**15
    assert document == {"directory": str(tmp_path / "r"), "jobs": 2, "leases_ended": 1, "corrupt": 0}


@pytest.mark.quick
def test_invalid_paths_exit_4_and_create_nothing(telha: Telha, source: Path, tmp_path: Path) -> None:
    for args, expected in (
        (("snapshot", tmp_path / "none", tmp_path / "s"), "no queue"),
        (("snapshot", source, tmp_path), "already exists"),
        (("snapshot", source, source / "s"), "inside"),
        (("restore", source, tmp_path / "r"), "not a snapshot"),
        (("restore", tmp_path / "none", tmp_path / "r"), "not a snapshot"),
    ):
        result = telha(*args)
        assert result.exit_code == 4
        assert expected in result.stderr
    assert sorted(entry.name for entry in tmp_path.iterdir()) == ["queue"]
