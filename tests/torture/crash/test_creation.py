"""Faults during queue creation. A power cut must leave either nothing or a directory recognizable as a queue."""

from __future__ import annotations

from pathlib import Path

import pytest

from telha_queue.errors import StorageFull
from tests.torture import children, shim, trace
from tests.torture.crash.disk_model import Disk


def test_directory_and_lock_are_durable_before_other_files(tmp_path: Path) -> None:
    if shim.compiler() is None:
        pytest.skip("no C compiler")
    queue, trace_file = tmp_path / "root" / "queue", tmp_path / "trace"
    queue.parent.mkdir()
    environment = shim.Shim(tmp_path, queue.parent).environment(trace=trace_file)
    child = children.run("crash.workload", [queue, "os", 65536, "seed", 1, 0, 1], tmp_path / "errors", environment)
    assert child.code == 0, child.errors
    lock, disk, created = str(queue / "telha.lock"), Disk(), set()
    for call in trace.read(trace_file):
        disk.apply(call)
        created |= disk.names.keys()
        if created - {lock}:
            assert lock in disk.synced_names
            assert str(queue) in disk.synced_folders
    assert {Path(path).name for path in created} >= {"telha.lock", "telha.mark", "CURRENT"}


@pytest.mark.parametrize("file", ["CURRENT", "OPTIONS"])
def test_enospc_on_metadata_file_raises_storage_full(tmp_path: Path, file: str) -> None:
    if shim.compiler() is None:
        pytest.skip("no C compiler")
    library, trace_file, root = shim.Shim(tmp_path, tmp_path / "root"), tmp_path / "trace", tmp_path / "root"
    root.mkdir()

    def run_workload(name: str, environment: dict[str, str]) -> children.Outcome:
        return children.run(
            "crash.workload", [root / name, "os", 65536, "s", 1, 0, 1], tmp_path / "errors", environment
        )

    run_workload("first", library.environment(trace=trace_file))
    calls = [call for call in trace.read(trace_file) if call.kind not in trace.NOT_NUMBERED]
    opens = [at for at, call in enumerate(calls, 1) if call.kind == b"O" and f"/{file}" in call.path]
    assert len(opens) > 1
    for at in opens:
        child = run_workload(f"failed{at}", library.environment(at=at, action="ENOSPC"))
        assert "open of" in child.errors
        assert [line for line in child.lines if "Error" in line] == []
        if file == "CURRENT":  # older RocksDB releases ignore a failure to write OPTIONS
            assert f"failed session {StorageFull.__name__}" in child.lines
