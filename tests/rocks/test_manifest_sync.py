"""A new MANIFEST's directory entry is durable before CURRENT refers to it, so a power failure cannot separate them."""

from __future__ import annotations

import pytest

from tests.torture import trace
from tests.torture.shim import Shim

CREATE_AND_REOPEN = """
with Queue.open(PATH, OS_CONFIG) as queue:
    queue.enqueue(ACME, "x")
    queue.reopen()
"""


@pytest.fixture
def calls(run_child, tmp_path, path):
    """The file system calls made while a queue is created and reopened."""
    (tmp_path / "shim").mkdir()
    trace_file = tmp_path / "trace"
    run_child(CREATE_AND_REOPEN, extra_env=Shim(tmp_path / "shim", path).environment(trace=trace_file))
    return list(trace.read(trace_file))


def test_directory_is_synced_between_new_manifest_and_current_rename(calls, path):
    open_files: dict[int, str] = {}
    unsynced_manifests: set[str] = set()
    renames = 0
    for call in calls:
        if call.kind == b"O":
            open_files[call.fd] = call.path
            if "/MANIFEST-" in call.path:
                unsynced_manifests.add(call.path)
        elif call.kind == b"S" and open_files[call.fd] == str(path):
            unsynced_manifests.clear()
        elif call.kind == b"R" and call.data.decode() == f"{path}/CURRENT":
            assert not unsynced_manifests
            renames += 1
    assert renames >= 2
