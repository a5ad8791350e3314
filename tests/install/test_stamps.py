"""The Makefile repeats an installation step if another tool, such as `uv sync`, has removed one of its packages."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.quick


def test_step_is_repeated_only_after_a_package_has_gone(tmp_path: Path) -> None:
    def installs() -> bool:
        mocks = ["SYSTEM=true", "PYTHON=true", "PIP=true", "INSTALL=echo installing"]
        command = ["make", "-f", Path(__file__).parents[2] / "Makefile", ".venv/.docs", *mocks]
        return b"installing" in subprocess.check_output(command, cwd=tmp_path, env={"PATH": os.environ["PATH"]})

    packages = tmp_path / ".venv/lib/python3.11/site-packages"
    for folder in tmp_path / "ext", packages / "pip-26.0.dist-info", packages / "sphinx-9.0.dist-info":
        folder.mkdir(parents=True)
    (tmp_path / "pyproject.toml").touch()
    assert installs()
    (packages / "other-1.0.dist-info").mkdir()
    assert not installs()
    shutil.rmtree(packages / "sphinx-9.0.dist-info")
    assert installs()
    assert not installs()
