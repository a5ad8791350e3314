"""`make test-matrix` can derive its constraints from pyproject.toml."""

import subprocess
import sys
from pathlib import Path

SCRIPT = Path(__file__).parents[2] / "scripts" / "lowest_versions.py"


def test_constraints_pin_runtime_dependencies_and_no_development_tool():
    process = subprocess.run([sys.executable, SCRIPT], capture_output=True, text=True, check=False)
    assert process.stderr == ""
    names = {line.partition("==")[0].lower() for line in process.stdout.split()}
    assert {"click", "cython", "psycopg"} <= names
    assert not {"mypy", "pytest", "ruff"} & names
