"""The command for a missing extra names its dependencies and the running interpreter, never this project."""

from __future__ import annotations

import shlex
import sys
import sysconfig
import tomllib
from importlib import metadata
from pathlib import Path

import pytest

from telha_queue._internal.extras import MINIMUMS, MissingExtra, import_extra, install_command

pytestmark = pytest.mark.quick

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


@pytest.mark.parametrize(("is_free_threaded", "expected"), [(0, "psycopg[binary]>=3"), (1, "psycopg>=3")])
def test_binary_psycopg_needs_the_gil(tmp_path: Path, monkeypatch, is_free_threaded: int, expected: str) -> None:
    (tmp_path / "METADATA").write_text(METADATA + 'Requires-Dist: psycopg[binary]>=3; extra == "postgres"')
    monkeypatch.setattr(metadata, "distributions", lambda name: [metadata.PathDistribution(tmp_path)])
    monkeypatch.setitem(sysconfig.get_config_vars(), "Py_GIL_DISABLED", is_free_threaded)
    assert shlex.split(install_command("postgres")) == [*PIP, expected]


def test_uninstalled_checkout(monkeypatch) -> None:
    monkeypatch.setattr(metadata, "distributions", lambda name: [])
    assert shlex.split(install_command("cli")) == [*PIP, ".[cli]"]


def test_base_dependency_is_checked_on_first_use(tmp_path: Path, monkeypatch) -> None:
    for name in "sample_dependency", "sample_dependency-2.9.1.dist-info":
        (tmp_path / name).mkdir()
    (tmp_path / "sample_dependency" / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(MINIMUMS, "sample_dependency", "2.12")
    with pytest.raises(MissingExtra, match=r"2\.12 or newer is required, not 2\.9\.1: .*'sample_dependency>=2\.12'"):
        import_extra("sample_dependency", "typed")
    monkeypatch.setitem(MINIMUMS, "sample_dependency", "2.9")
    assert import_extra("sample_dependency", "typed").__name__ == "sample_dependency"


def test_base_dependencies_have_no_declared_bounds() -> None:
    project = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text())["project"]
    assert project["dependencies"] == [*MINIMUMS, "tzdata; sys_platform == 'win32'"]
