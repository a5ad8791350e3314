"""The dashboard and the command line show an agent's run without its framework, which takes seconds to import."""

import subprocess
import sys

from telha_queue import Queue
from tests.sample_agent import conversation

PROGRAM = """
import sys
from urllib.request import urlopen

from telha_queue import Queue
from telha_queue.cli.app import telha
from telha_queue.server import Server, ServerSettings

path, job_id = sys.argv[1:]
telha(["jobs", "show", job_id, "--path", path], standalone_mode=False)
with Queue.open(path) as queue, Server(queue, path, ServerSettings(grpc=None, http="127.0.0.1:0")) as server:
    print(urlopen(f"{server.listeners[0].address}/jobs/{job_id}").read().decode())
assert not [name for name in sys.modules if "pydantic_ai" in name]
"""


def test_views_do_not_import_pydantic_ai(tmp_path):
    with Queue.open(tmp_path) as queue:
        job = conversation(queue)
    command = [sys.executable, "-c", PROGRAM, tmp_path, str(job.job_id)]
    output = subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout
    assert "model: Let me look." in output
    assert '<dd class="said">Let me look.' in output
