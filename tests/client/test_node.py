"""Interoperability: a Node.js client loads jobs.proto with grpc-js and runs a job through its life cycle."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from telha_queue.wire import messages
from tests.client.conftest import RestartableServer

NODE_CLIENT = Path(__file__).with_name("node")


@pytest.mark.skipif(shutil.which("npm") is None, reason="needs node and npm")
def test_node_client_runs_life_cycle_and_detects_stale_lease(served: RestartableServer, tmp_path: Path) -> None:
    directory = shutil.copytree(NODE_CLIENT, tmp_path / "node")
    quiet = ["--no-audit", "--no-fund", "--no-package-lock", "--prefer-offline", "--loglevel=error"]
    subprocess.run(["npm", "install", *quiet], cwd=directory, check=True, timeout=100)
    program = ["node", "life_cycle.js", str(messages.FILE.with_suffix(".proto")), served.address]
    process = subprocess.run(program, cwd=directory, check=True, timeout=60, capture_output=True, text=True)
    assert json.loads(process.stdout) == {"payload": "hello", "stale": "ABORTED", "state": "COMPLETED", "generation": 2}
    (job,) = served.queue.list()
    assert job.result == b"sent"
