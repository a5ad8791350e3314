"""The command for a missing extra names its dependencies and the running interpreter, never this project."""

from __future__ import annotations

import shlex
import sys
import sysconfig
from importlib import metadata
from pathlib import Path

import pytest

from telha_queue._internal.extras import install_command

METADATA = """Name: telha-queue
Requires-Dist: click>=8; extra == "cli"
Requires-Dist: grpcio>=1; extra == "client"
Requires-Dist: telha-queue[client]; extra == "server"
Requires-Dist: telha-queue[client,server]; extra == "mcp"
Requires-Dist: mcp<3,>=2; extra == "mcp"
"""
PIP = [sys.executable, "-m", "pip", "install"]
UV = ["uv", "pip", "install", "--python", sys.executable]


@pytest.mark.parametrize(("installer", "command"), [("pip", PIP), ("uv", UV)])
def test_names_dependencies(tmp_path: Path, monkeypatch, installer: str, command: list[str]) -> None:
    (tmp_path / "METADATA").write_text(METADATA)
    (tmp_path / "INSTALLER").write_text(f"{installer}\n")
    monkeypatch.setattr(metadata, "distributions", lambda name: [metadata.PathDistribution(tmp_path)])
    monkeypatch.setitem(sysconfig.get_config_vars(), "Py_GIL_DISABLED", 0)
    assert install_command("cli") == f"{shlex.join(command)} 'click>=8'"
    assert shlex.split(install_command("mcp")) == [*command, "grpcio>=1", "mcp<3,>=2"]


def test_grpcio_is_not_suggested_on_a_free_threaded_build(tmp_path: Path, monkeypatch) -> None:
    (tmp_path / "METADATA").write_text(METADATA)
    monkeypatch.setattr(metadata, "distributions", lambda name: [metadata.PathDistribution(tmp_path)])
    monkeypatch.setitem(sysconfig.get_config_vars(), "Py_GIL_DISABLED", 1)
    assert install_command("server").startswith("use a standard build of Python")
    assert shlex.split(install_command("cli")) == [*PIP, "click>=8"]


def test_uninstalled_checkout(monkeypatch) -> None:
    monkeypatch.setattr(metadata, "distributions", lambda name: [])
    assert shlex.split(install_command("cli")) == [*PIP, ".[cli]"]
