"""The installation command shown when an optional dependency is missing."""

from __future__ import annotations

import re
import shlex
import sys
from collections.abc import Iterator

_DISTRIBUTION = "telha-queue"


def install_command(extra: str) -> str:
    """Return a shell command that installs the dependencies of `extra` for the running interpreter.

    It names the dependencies instead of this project, which is not on a package index: an installer could fetch an
    unrelated package of the same name. It also needs neither the original source nor a recompilation.
    """
    from importlib import metadata  # slow to import, and needed only after an error

    command = [sys.executable, "-m", "pip", "install"]
    # A checkout on sys.path can add a second distribution, which records no installer.
    distributions = list(metadata.distributions(name=_DISTRIBUTION))
    if any((found.read_text("INSTALLER") or "").strip() == "uv" for found in distributions):
        command = ["uv", "pip", "install", "--python", sys.executable]
    declared = distributions[0].requires if distributions else None
    requirements = sorted(set(_requirements(declared or [], extra)))
    return shlex.join(command + (requirements or [f".[{extra}]"]))  # without metadata, this is an uninstalled checkout


def _requirements(declared: list[str], extra: str) -> Iterator[str]:
    """Yield the requirements of `extra`, including those of the extras that it refers to."""
    for line in declared:
        requirement, _, marker = line.partition(";")
        if f'extra == "{extra}"' not in marker:
            continue
        if included := re.match(rf"{_DISTRIBUTION}\[(.+)\]", requirement):
            for name in included[1].split(","):
                yield from _requirements(declared, name)
        else:
            yield requirement.strip()
