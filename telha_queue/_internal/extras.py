"""Optional dependencies: importing them lazily, and the command that installs a missing one."""

from __future__ import annotations

import os
import re
import shlex
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

_DISTRIBUTION = "telha-queue"
MISSING_METRICS_BODY = b"the metrics extra is required: pip install prometheus-client\n"
"""Response of /metrics without its extra. The message of MissingExtra would reveal a local path to the client."""
MINIMUMS = {"click": "8.2.1", "cronsim": "2.6", "pydantic": "2.12", "rich": "13.9.4", "watchfiles": "0.21"}
"""Of the base dependencies. They are declared without bounds, because a program that uses only `Queue` needs none.

A minimum must not exceed what a release required, although an extra may ask for more.
"""


class MissingExtra(ImportError):
    """An optional package is not installed, or is too old. The message has the command that installs it."""


def import_extra(module: str, extra: str) -> ModuleType:
    """Import an optional module, or raise MissingExtra with the command that installs it."""
    package = module.partition(".")[0]
    require_minimum(package)
    try:
        return import_module(module)
    except ImportError as error:
        raise MissingExtra(f"package {package} is required ({extra} extra): {install_command(extra)}") from error


@cache
def require_minimum(package: str) -> None:
    """Raise MissingExtra if a base dependency is installed in too old a version."""
    if (minimum := MINIMUMS.get(package)) and (found := _version_of(package)) and found < _numbers(minimum):
        command = shlex.join([*_installer(), f"{package}>={minimum}"])
        raise MissingExtra(f"{package} {minimum} or newer is required, not {'.'.join(map(str, found))}: {command}")


def _version_of(package: str) -> list[int] | None:
    """Read the name of the metadata folder, because importing `importlib.metadata` would slow every command."""
    with suppress(ImportError, ValueError, OSError):
        if (spec := find_spec(package)) is not None and spec.origin:
            names = os.listdir(os.path.dirname(os.path.dirname(spec.origin)))
            return max(_numbers(name) for name in names if name.startswith(f"{package}-") and name.endswith("-info"))
    return None


def _numbers(text: str) -> list[int]:
    return [*map(int, re.findall("[0-9]+", text)[:3])]


def _installer() -> list[str]:
    from importlib import metadata  # slow to import, and needed only after an error

    # A checkout on sys.path can add a second distribution, which records no installer.
    if any(
        (found.read_text("INSTALLER") or "").strip() == "uv" for found in metadata.distributions(name=_DISTRIBUTION)
    ):
        return ["uv", "pip", "install", "--python", sys.executable]
    return [sys.executable, "-m", "pip", "install"]


def install_command(extra: str) -> str:
    """Return a shell command that installs the dependencies of `extra` for the running interpreter.

    It names the dependencies instead of this project, which is not on a package index: an installer could fetch an
    unrelated package of the same name. It also needs neither the original source nor a recompilation.

    If the extra does not support this interpreter, return advice instead.
    """
    import sysconfig
    from importlib import metadata

    command, distributions = _installer(), list(metadata.distributions(name=_DISTRIBUTION))
    declared = distributions[0].requires if distributions else None
    requirements = sorted(set(_requirements(declared or [], extra)))
    if sysconfig.get_config_var("Py_GIL_DISABLED"):
        if any(each.startswith("grpcio") for each in requirements):
            return "use a standard build of Python, because grpcio has no wheel for the free-threaded build"
        # psycopg-binary has none either, but plain psycopg uses the system's libpq.
        requirements = [each.replace("psycopg[binary]", "psycopg") for each in requirements]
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
