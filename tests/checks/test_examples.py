"""The examples of these pages run as they stand, and print what the page says."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
NAMES = (
    *("workers", "jobs", "results", "transactions", "counts", "bulk", "uniqueness", "dependencies", "changes"),
    *("archive", "server"),
)
PAGES = {name: (ROOT / "docs" / "guides" / f"{name}.md").read_text() for name in NAMES}
EXAMPLE = re.compile(
    r"^##? ([^\n]+)\n(?:(?!\n## ).)*?```python\n(.*?)```\n(?:\n```text\n(.*?)```)?", re.DOTALL | re.MULTILINE
)
EXAMPLES = [
    pytest.param(*found[1:], id=f"{name}: {found[0]}")
    for name, page in PAGES.items()
    for found in EXAMPLE.findall(page)
]


def test_every_example_was_found():
    assert len(EXAMPLES) == sum(page.count("```python") for page in PAGES.values())


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """Where a reader tries one after the other, so each has a directory of its own for its queue."""
    return tmp_path_factory.mktemp("examples")


@pytest.mark.parametrize(("program", "output"), EXAMPLES)
def test_an_example_does_what_the_page_says(folder, program, output):
    script = folder / "example.py"
    script.write_text(program)
    environment = {**os.environ, "PYTHONPATH": str(ROOT), "PYTHONWARNINGS": "error"}
    ended = subprocess.run(
        [sys.executable, script], capture_output=True, text=True, env=environment, cwd=folder, timeout=60, check=False
    )
    assert ended.returncode == 0, ended.stderr
    assert "Traceback" not in ended.stderr
    if output:
        assert ended.stdout == output
