"""A client follows a server that restarts under the same name at another IP address, as a container does."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAM = """
from contextlib import contextmanager
from pathlib import Path
from telha_queue import Queue, Scope, connect
from telha_queue.server import Server, ServerSettings

@contextmanager
def serving(ip):
    Path("hosts").write_text(f"{ip} queue.test\\n")
    with Server(queue, "jobs", ServerSettings(grpc=f"{ip}:8641", http=None, anonymous=True)):
        yield

with Queue.open("jobs") as queue:
    with serving("127.0.0.2"):
        client = connect("queue.test:8641", patience_secs=15)
        client.enqueue(Scope.SYSTEM, "before")
    with serving("127.0.0.3"), client:
        client.enqueue(Scope.SYSTEM, "after")
    print(*(job.kind for job in queue.list()))
"""
# The namespaces have only loopback, and their own /etc/hosts.
SETUP = 'ip link set lo up && mount --bind hosts /etc/hosts && exec "$@"'
ISOLATED = ["unshare", "--map-root-user", "--mount", "--net", "sh", "-c", SETUP, "sh"]


def test_client_looks_the_name_up_again(tmp_path: Path) -> None:
    (tmp_path / "hosts").touch()
    if not shutil.which("unshare") or subprocess.run([*ISOLATED, "true"], cwd=tmp_path, check=False).returncode:
        pytest.skip("this needs unshare, ip and permission to create namespaces")
    output = subprocess.check_output([*ISOLATED, sys.executable, "-c", PROGRAM], cwd=tmp_path, text=True)
    assert output == "before after\n"
