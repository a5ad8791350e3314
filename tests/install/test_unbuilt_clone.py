"""After `pip install .`, a program in the clone imports the uncompiled sources instead of the installed package."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import telha_queue

pytestmark = pytest.mark.quick


def test_import_error_names_the_directory_and_remedy(tmp_path: Path) -> None:
    package = tmp_path.resolve() / "telha_queue"
    shutil.copytree(telha_queue.__path__[0], package, ignore=shutil.ignore_patterns("*.so", "__pycache__"))
    command = [sys.executable, "-E", "-S", "-c", "import telha_queue"]  # -S hides an editable install
    result = subprocess.run(command, cwd=tmp_path, text=True, capture_output=True, check=False)
    assert "ModuleNotFoundError" in result.stderr
    assert f"{package} is not compiled for this Python: run your program outside the clone" in result.stderr
