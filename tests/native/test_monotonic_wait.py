"""Timed waits in portable wheels use the monotonic clock if glibc allows it, and the equivalent wall time otherwise."""

import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("linked", [0, 1])
@pytest.mark.linux(tool="glibc")
def test_deadline(tmp_path, linked):
    source = Path(__file__).with_name("monotonic_wait.cc")
    subprocess.run(["c++", "-std=c++20", "-w", f"-DLINKED={linked}", source, "-o", tmp_path / "wait"], check=True)
    subprocess.run([tmp_path / "wait"], check=True)
