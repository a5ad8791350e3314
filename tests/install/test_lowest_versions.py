"""`make test-matrix` can derive its constraints from pyproject.toml."""

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.quick

SCRIPT = Path(__file__).parents[2] / "scripts" / "lowest_versions.py"


def test_constraints_pin_runtime_dependencies_and_no_development_tool():
    process = subprocess.run([sys.executable, SCRIPT], capture_output=True, text=True, check=False)
    assert process.stderr == ""
    names = {line.partition("==")[0].lower() for line in process.stdout.split()}
    assert {"click", "cython", "psycopg"} <= names
    assert not {"mypy", "pytest", "ruff"} & names
    assert len(names) == len(process.stdout.split())


def test_an_extra_has_its_own_minimums_and_those_of_the_extras_that_it_includes():
    server, everything = (
        dict(line.split("==") for line in subprocess.check_output([sys.executable, SCRIPT, *extras], text=True).split())
        for extras in (["server"], [])
    )
    assert server["googleapis-common-protos"] == everything["googleapis-common-protos"]
    assert [int(pins["pydantic"].split(".")[1]) >= 12 for pins in (server, everything)] == [False, True]
