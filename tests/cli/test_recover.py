"""`telha recover`."""

from __future__ import annotations

import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

Telha = Callable[..., Result]


def test_recover_reopens_corrupt_queue_and_reports_loss(path: Path, telha: Telha) -> None:
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        for _ in range(100):
            queue.enqueue(Scope.SYSTEM, "x")
    [log] = path.glob("*.log")
    os.truncate(log, log.stat().st_size // 2)
    rejection = telha("stats")
    assert rejection.exit_code == 5
    assert f"{log.name} has" in rejection.stderr
    assert "; restore a snapshot, or copy the directory and run: " in rejection.stderr
    assert rejection.stderr.endswith(f"telha recover --path {path}\n")
    document = json.loads(telha("recover", "--json").stdout)
    assert log.name in document["damage"][0]
    assert 50 < document["lost_rows"] < 150
    assert telha("stats").exit_code == 0
    assert telha("recover").stdout == "nothing is missing\n"


def test_missing_sst_file_is_named_and_unrecoverable(path: Path, telha: Telha) -> None:
    for _ in range(2):  # the second open flushes the first one's WAL to an SST file
        with Queue.open(path) as queue:
            queue.enqueue(Scope.SYSTEM, "x")
    tables = list(path.glob("*.sst"))
    for table in tables:
        table.unlink()
    rejection, recovered = telha("stats"), telha("recover")
    assert rejection.exit_code == recovered.exit_code == 5
    assert any(f"/{table.name}: No such file" in rejection.stderr for table in tables)
    assert recovered.stderr.endswith("; restore a snapshot\n")
