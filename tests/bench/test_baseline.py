"""Check that the benchmark baseline writes the same rows as the queue."""

from __future__ import annotations

import shutil
from pathlib import Path
from uuid import UUID

import pytest

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue
from telha_queue.scope import Scope

baseline = pytest.importorskip("bench.baseline", reason="must run from the repository root")

JOBS = 7
SCOPE = Scope.tenant(UUID(int=1))  # unnamed, because a scope name would add a row
CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024)

if shutil.which("c++") is None:
    pytest.skip("no C++ compiler", allow_module_level=True)


def run_queue(path: Path) -> tuple[int, int, int]:
    """Enqueue, lease and complete the jobs; return the first job's record size after each step."""
    with Queue.open(path, CONFIG) as queue:
        enqueued = [queue.enqueue(SCOPE, "embed", b"x" * 150) for _ in range(JOBS)]
        leased = queue.lease_many(SCOPE, JOBS, worker_id="worker-1")
        completed = [queue.complete(lease) for lease in leased]
        return tuple(len(jobs[0].value) for jobs in (enqueued, leased, completed))


@pytest.mark.parametrize("order", ["phases", "cycle"])
@pytest.mark.parametrize("batch", [1, 3])
def test_baseline_writes_same_rows_as_queue(tmpfs_path, order, batch):
    with Queue.open(tmpfs_path / "empty", CONFIG):
        pass
    sizes = run_queue(tmpfs_path / "queue")
    baseline.run(tmpfs_path / "baseline", JOBS, sizes, batch=batch, order=order)

    empty, queue, base = (baseline.rows(tmpfs_path / name) for name in ("empty", "queue", "baseline"))
    metadata_writes = empty.pop("writes")
    assert base.pop("writes") == queue.pop("writes") - metadata_writes == JOBS * 6
    assert base.pop("default") == []
    *metadata, finished_windows = queue.pop("default")  # closing saves the newest finished jobs, 66 bytes each
    assert [*metadata, [*finished_windows[:2], finished_windows[2] - JOBS * 66]] == empty["default"]
    assert base == queue
    assert queue["jobs"] == [[2, 58, sizes[2]]] * JOBS
    assert queue["ids"] == [[-1, 16, 41]] * JOBS


@pytest.mark.parametrize("batch", [1, 3])
def test_baseline_keeps_backlog_pending(tmpfs_path, batch):
    baseline.run(tmpfs_path / "baseline", JOBS, (10, 20, 30), batch=batch, order="cycle", backlog=4)
    rows = baseline.rows(tmpfs_path / "baseline")
    assert rows["jobs"] == [[0, 58, 10]] * 4 + [[2, 58, 30]] * JOBS
    assert rows["writes"] == 4 * 2 + JOBS * 6
