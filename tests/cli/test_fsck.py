"""`telha fsck`: report, repair and exit codes."""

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
def bad_row(open_queue: OpenQueue) -> str:
    """Create two jobs and store a wrong scope name. Returns that row's key in hex."""
    with open_queue() as queue:
        queue.enqueue(ACME, "x")
        queue.enqueue(Scope.SYSTEM, "x")
        queue._engine.set_scope_name(ACME.key, "globex")
    return (b"scope:" + ACME.key).hex()


def test_consistent_queue_is_clean(telha: Telha, open_queue: OpenQueue, path: Path) -> None:
    with open_queue() as queue:
        queue.enqueue(ACME, "x")
    for args in (("fsck",), ("fsck", path), ("fsck", "--repair")):
        result = telha(*args)
        assert (result.exit_code, result.stdout, result.stderr) == (0, "1 job checked: clean\n", "")
    document = json.loads(telha("fsck", "--json").stdout)
    assert document == {"clean": True, "jobs": 1, "partial": False, "found": {}, "repaired": {}, "findings": []}


@pytest.mark.quick
def test_findings_exit_1_until_repaired(telha: Telha, bad_row: str) -> None:
    for _ in range(2):
        result = telha("fsck")
        assert result.exit_code == 1
        assert result.stdout == (
            "KIND        FOUND  REPAIRED\n"
            "name_wrong      1         0\n"
            "\n"
            "KIND        JOB OR ROW\n"
            f"name_wrong  row {bad_row}\n"
            f"    scope {ACME.tenant_id}\n"
            "2 jobs checked: 0 repaired, 1 left\n"
        )
    result = telha("fsck", "--repair")
    assert result.exit_code == 0
    assert result.stdout.endswith("2 jobs checked: 1 repaired, 0 left\n")
    assert telha("fsck").exit_code == 0


@pytest.mark.quick
def test_fsck_json_lists_findings(telha: Telha, bad_row: str) -> None:
    result = telha("fsck", "--repair", "--json")
    assert result.exit_code == 0
    document = json.loads(result.stdout)
    assert document["found"] == document["repaired"] == {"name_wrong": 1}
    assert document["findings"] == [
        {
            "kind": "name_wrong",
            "job_id": None,
            "scope": str(ACME.tenant_id),
            "scope_name": None,
            "row": bad_row,
            "detail": "",
        }
    ]


@pytest.mark.quick
def test_fsck_requires_existing_queue(telha: Telha, tmp_path: Path) -> None:
    assert telha("fsck", tmp_path / "none").exit_code == 4
    assert not (tmp_path / "none").exists()
