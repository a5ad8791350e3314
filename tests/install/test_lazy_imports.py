"""The package works with `-X lazy_imports=all`, which defers each top-level import until its name is used."""

from __future__ import annotations

import ast
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

import telha_queue

pytestmark = pytest.mark.quick

Run = Callable[[str], str]

EXPORTED_MODULES = """
import importlib, pathlib, types, telha_queue.worker
from telha_queue.tasks.task import Task

root = pathlib.Path(telha_queue.__path__[0])
for init in root.rglob("__init__.py"):
    package = importlib.import_module(".".join(init.parent.relative_to(root.parent).parts))
    for name in getattr(package, "__all__", ()):
        if (init.parent / f"{name}.py").exists() or (init.parent / name).is_dir():
            importlib.import_module(f"{package.__name__}.{name}")
            assert not isinstance(getattr(package, name), types.ModuleType), name
print(Task.__name__, telha_queue.worker.task.__name__, telha_queue.worker.periodic.__name__)
"""
WITHOUT_PACKAGE = """
import asyncio, sys, telha_queue
from telha_queue.server import Server, ServerSettings

async def connect_async(address):
    await telha_queue.connect_async(address)

def serve(**settings):
    with telha_queue.Queue.open("jobs") as queue, Server(queue, "jobs", ServerSettings(**settings)):
        print("serving")

sys.modules[{package!r}] = None
try:
    {statement}
except Exception as error:
    print(error)
"""


@pytest.fixture
def run_lazily(tmp_path: Path) -> Run:
    if sys.version_info < (3, 15):
        pytest.skip("lazy imports need Python 3.15; run make test-python")

    def run(program: str) -> str:
        command = [sys.executable, "-X", "lazy_imports=all", "-c", program]
        return subprocess.run(command, cwd=tmp_path, text=True, stdout=subprocess.PIPE, check=True).stdout

    return run


def test_no_unused_import_can_be_deferred() -> None:
    """Use `import_module` for a side effect. A statement runs at once only in a function or a `try` block."""
    for path in Path(telha_queue.__path__[0]).rglob("*.py"):
        if "F401" not in (source := path.read_text()):
            continue
        lines = source.splitlines()
        for node in ast.parse(source).body:
            if not isinstance(node, (ast.Try, ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
                assert "F401" not in "".join(lines[node.lineno - 1 : node.end_lineno]), path


def test_no_module_hides_an_exported_name(run_lazily: Run) -> None:
    assert run_lazily(EXPORTED_MODULES) == "Task task periodic\n"


def test_grpc_error_details_can_be_encoded(run_lazily: Run) -> None:
    assert run_lazily("from telha_queue.wire.status_codes import Status; print(Status(code=5).ByteSize())") == "2\n"


@pytest.mark.parametrize(
    ("package", "statement", "expected"),
    [
        ("grpc", "telha_queue.connect('unix:absent.sock')", "client dependencies are missing"),
        ("google", "telha_queue.connect('unix:absent.sock')", "client dependencies are missing"),
        ("greenlet", "asyncio.run(connect_async('unix:absent.sock'))", "client dependencies are missing"),
        ("psycopg", "telha_queue.connect('postgresql:///?host=/absent')", "PostgreSQL dependencies are missing"),
        ("greenlet", "asyncio.run(connect_async('postgresql:///?host=/absent'))", "dependencies are missing"),
        ("grpc", "serve(grpc=('127.0.0.1:0',))", "server dependencies are missing"),
        ("fastapi", "serve(http='127.0.0.1:0')", "server dependencies are missing"),
        ("jinja2", "serve(http='127.0.0.1:0')", "server dependencies are missing"),
        ("mcp", "serve(http='127.0.0.1:0')", "serving"),
        ("celery", "import telha_queue.contrib.celery", "Celery dependencies are missing"),
        ("pydantic_ai", "import telha_queue.contrib.pydantic_ai", "pydantic-ai extra"),
    ],
)
def test_missing_extra_is_noticed(run_lazily: Run, package: str, statement: str, expected: str) -> None:
    assert expected in run_lazily(WITHOUT_PACKAGE.format(package=package, statement=statement))


@pytest.mark.parametrize("before", ["", "__import__('tasks')"], ids=["new", "loaded"])
def test_worker_finds_what_its_module_imports(run_lazily: Run, tmp_path: Path, before: str) -> None:
    (tmp_path / "shop.py").write_text("from telha_queue import App\napp = App('jobs')")
    (tmp_path / "orders.py").write_text("from shop import app\n@app.task\ndef ship(): ...\nprint('declared')")
    (tmp_path / "tasks.py").write_text("import orders\nfrom shop import app")
    program = f"""{before}
import sys
from telha_queue.cli.worker_imports import import_target
print(type(*import_target("tasks")).__name__, sys.get_lazy_imports())
"""
    assert run_lazily(program) == "declared\nApp all\n"
