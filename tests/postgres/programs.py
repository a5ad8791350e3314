"""Finds PostgreSQL and its companion programs. TELHA_POSTGRES_BIN overrides the newest installed version."""

from __future__ import annotations

import os
import shutil
import subprocess
from functools import cache
from pathlib import Path


class NotInstalled(FileNotFoundError):
    """A program is missing. The test or harness that needs it is skipped, unless TELHA_NEEDS_POSTGRES is set."""


@cache
def bin_directory() -> Path:
    """Find the PostgreSQL server programs, which Debian and Homebrew keep off the PATH."""
    if chosen := os.environ.get("TELHA_POSTGRES_BIN"):
        return Path(chosen)
    installed = Path("/usr/lib/postgresql").glob("*/bin/initdb")
    if initdb := max((path for path in installed if float(path.parts[-3]) >= 15), default=shutil.which("initdb")):
        return Path(initdb).resolve().parent
    if shutil.which("brew"):
        homebrew = Path(subprocess.check_output(["brew", "--prefix"], text=True).strip())
        if (directory := homebrew / "opt/postgresql@17/bin").is_dir():
            return directory
    raise NotInstalled("PostgreSQL 15 or newer is not installed; run scripts/system-packages.sh auto postgresql")


@cache
def find_program(name: str) -> str:
    """Find a program on the PATH or among the system's daemons."""
    if path := shutil.which(name) or shutil.which(name, path="/usr/sbin"):
        return path
    raise NotInstalled(f"{name} is not installed; run scripts/system-packages.sh auto {name}")
