"""mypy and pyright see the arguments and results of an App's tasks and workflows."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAM = Path(__file__).with_name("typed_program.py")


@pytest.mark.parametrize("checker", ["mypy", "pyright"])
def test_checker_rejects_exactly_the_marked_lines(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker, reason="install the typecheck extra")
    options = {
        "mypy": ["--follow-imports=silent", f"--cache-dir={tmp_path}"],
        "pyright": ["--pythonpath", sys.executable],
    }
    output = subprocess.run(
        [sys.executable, "-m", checker, *options[checker], PROGRAM],
        cwd=PROGRAM.parents[2],
        env=os.environ | {"PYRIGHT_PYTHON_IGNORE_WARNINGS": "1"},  # do not look for a newer release
        capture_output=True,
        text=True,
        check=False,
    )
    rejected = {int(number) for number in re.findall(r"typed_program\.py:(\d+):(?:\d+ -)? error", output.stdout)}
    marked = {number for number, line in enumerate(PROGRAM.read_text().splitlines(), 1) if line.endswith("# rejected")}
    assert rejected == marked != set(), output.stdout + output.stderr
