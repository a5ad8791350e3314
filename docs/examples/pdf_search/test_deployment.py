"""Follows the docstring of pdf_search.py, with the commands and environment of the files in deploy/."""

import os
import re
import shutil
import subprocess
import tempfile
from contextlib import closing
from pathlib import Path
from textwrap import dedent

import httpx2
import pdf_search
import pytest
from huggingface_hub import hf_hub_download
from test_pdf_search import PAGES, make_pdf

from tests.checks.pages import ROOT
from tests.deploy.guide import Machine, blocks
from tests.deploy.manifests import container
from tests.polling import wait_until
from tests.postgres.servers import Server

SYSTEMD, KUBERNETES, SETTINGS = (
    dedent(block).splitlines() for block in re.findall(r"(?:^    .*\n)+", pdf_search.__doc__, re.MULTILINE)
)
MODULES = {"pdf_search.py", "pdf_embed.py"}


@pytest.fixture(scope="module")
def model():
    """The model's folder, so that each new home need not download it."""
    if Path(pdf_search.MODEL).is_dir():
        return Path(pdf_search.MODEL).resolve()
    hf_hub_download(pdf_search.MODEL, "onnx/model.onnx")
    return Path(hf_hub_download(pdf_search.MODEL, "tokenizer.json")).parent


@pytest.fixture
def machine(model):
    with tempfile.TemporaryDirectory() as root, closing(Machine(Path(root))) as machine:
        code = machine.build_release("1", ROOT) / "app"
        (code / "tasks.py").unlink()
        for name in MODULES:
            shutil.copy(Path(__file__).with_name(name), code)
        machine.base_variables |= {"PDF_MODEL": str(model), "HOME": f"{root}/var/lib/telha"}
        machine.variables |= machine.base_variables
        yield machine
        assert set(os.listdir(code)) - {"__pycache__"} == MODULES  # it is read-only in both deployments


def start(machine, name, program, *arguments):
    release = Path(machine.variables["RELEASE"])
    command = [release / "bin" / program, *arguments]
    machine.services[name] = subprocess.Popen(command, cwd=release / "app", env=machine.variables)
    return machine.services[name]


def has_model(pid):
    """Whether a process or one of its descendants has loaded the model's runtime."""
    children = " ".join(path.read_text() for path in Path(f"/proc/{pid}/task").glob("*/children")).split()
    return "onnxruntime" in Path(f"/proc/{pid}/maps").read_text() or any(map(has_model, children))


def index_and_search(machine, parser, embedder):
    machine.run(*SETTINGS)
    socket = machine.root / "web.sock"
    start(machine, "web", "python", "-m", "uvicorn", "pdf_search:app", f"--uds={socket}")

    def wait(condition):
        def check():
            assert [name for name, process in machine.services.items() if process.poll() is not None] == []
            return condition()

        wait_until(check, 120, 0.2)

    wait(socket.exists)
    with httpx2.Client(transport=httpx2.HTTPTransport(uds=str(socket), retries=5), timeout=60) as web:
        files = {"file": ("handbook.pdf", make_pdf(PAGES, password=""))}
        url = web.post("http://web/acme/documents", files=files).json()["status_url"]
        wait(lambda: web.get(url).json()["state"] in ("completed", "dead"))
        assert web.get(url).json() == {"state": "completed", "progress": 1, "chunks": 12, "error": None}
        assert web.get("http://web/acme/search?q=May I bring my pet?").json()[0]["page"] == 12
        if Path("/proc/self/maps").exists():
            assert (has_model(parser.pid), has_model(embedder.pid)) == (False, True)

        machine.run("telha config set purge_completed_after_secs=1ms")
        wait(lambda: machine.run("telha jobs reap") and web.get(url).status_code == 404)
        assert web.get("http://web/acme/search?q=pets").json()[0]["page"] == 12


def test_systemd(machine):
    *installation, _ = blocks("Install the services")[0]
    machine.run(*installation, *SYSTEMD, ". /etc/telha/telha.env")
    index_and_search(machine, *(machine.services[f"telha-worker@{name}"] for name in ("pdf_search", "pdf_embed")))


def test_kubernetes(machine):
    *options, _ = (each.replace("0.0.0.0:9400", "127.0.0.1:0") for each in container("worker")["args"])
    variables = {each["name"]: each.get("value") for each in container("worker")["env"]}
    assert variables.keys() == {"HOME", "TELHA_SERVER"}
    with Server() as server, server.schema() as schema, closing(machine):
        machine.variables |= {
            "HOME": f"{machine.root}{variables['HOME']}",
            "TELHA_SERVER": server.url(schema=schema),
            "PATH": f"{machine.variables['RELEASE']}/bin:{os.environ['PATH']}",
        }
        machine.run(" ".join(["telha", *container("migrate")["args"]]))
        index_and_search(machine, *(start(machine, line, "telha", *options, *line.split()) for line in KUBERNETES))
