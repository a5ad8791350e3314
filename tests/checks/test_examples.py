"""Run the Python examples in the README and docs, and compare their output with the page."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from importlib.util import find_spec
from pathlib import Path

import pytest

from bench.postgres.databases import database
from tests.checks.pages import ROOT, page

EXAMPLE = re.compile(r"```python\n(.*?)```\n(?:\n```text\n(.*?)```)?", re.DOTALL)
README = page("README.md")
PAGES = {path: path.read_text() for path in sorted((ROOT / "docs").rglob("*.md"))}
MAIN_GUIDES = ("agents", "getting-started", "tasks", "workflows", "server")
EXAMPLES = [
    pytest.param(
        program,
        output,
        id=f"{path.stem}-{number}",
        marks=[pytest.mark.quick] if number == 1 and path.stem in MAIN_GUIDES else [],
    )
    for path, text in PAGES.items()
    for number, (program, output) in enumerate(EXAMPLE.findall(text), 1)
]


def lacks_package(program: str) -> bool:
    """Return whether an example needs the extra test-examples, and that extra is not installed."""
    packages = {"from agents import": "agents", "from pydantic_ai.mcp import": "fastmcp"}
    return any(line in program and find_spec(package) is None for line, package in packages.items())


def run_example(program: str, directory: Path) -> subprocess.CompletedProcess[str]:
    script = directory / "example.py"
    script.write_text(program)
    # The oldest googleapis-common-protos uses pkg_resources.
    warnings = "error,ignore:pkg_resources,ignore:Deprecated call to `pkg_resources"
    env = {**os.environ, "PYTHONPATH": str(ROOT), "PYTHONWARNINGS": warnings}
    return subprocess.run(
        [sys.executable, script], capture_output=True, text=True, env=env, cwd=directory, timeout=60, check=False
    )


@pytest.fixture(scope="module")
def shared_directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """One working directory for all examples, as a reader would use, so clashing queue paths are caught."""
    return tmp_path_factory.mktemp("examples")


@pytest.fixture
def database_url(postgres) -> Iterator[str]:
    with database(postgres) as url:
        yield url


@pytest.mark.quick
def test_all_examples_are_collected() -> None:
    assert len(EXAMPLES) == sum(text.count("```python") for text in PAGES.values()) > 0
    assert len(EXAMPLE.findall(README)) == README.count("```python") > 0


@pytest.mark.parametrize(("program", "output"), EXAMPLES)
def test_example_output(shared_directory: Path, program: str, output: str, request, monkeypatch) -> None:
    if lacks_package(program):
        pytest.skip("the extra test-examples is not installed")
    if "DATABASE_URL" in program:
        monkeypatch.setenv("DATABASE_URL", request.getfixturevalue("database_url"))
    result = run_example(program, shared_directory)
    assert result.returncode == 0, result.stderr
    assert "Traceback" not in result.stderr
    assert result.stdout == output


@pytest.mark.quick
def test_readme_examples_are_repeatable(tmp_path: Path) -> None:
    for program, output in EXAMPLE.findall(README) * 2:
        result = run_example(program, tmp_path)
        assert (result.returncode, result.stderr, result.stdout) == (0, "", output)
