"""Optional dependencies: importing them lazily, and the command that installs a missing one."""

from __future__ import annotations

import re
import shlex
import sys
from collections.abc import Iterator
from importlib import import_module
from types import ModuleType

_DISTRIBUTION = "telha-queue"
MISSING_METRICS_BODY = b"the metrics extra is required: pip install prometheus-client\n"
"""Response of /metrics without its extra. The message of MissingExtra would reveal a local path to the client."""


class MissingExtra(ImportError):
    """An optional package is not installed. The message names the extra that provides it."""


def import_extra(module: str, extra: str) -> ModuleType:
    """Import an optional module, or raise MissingExtra with the command that installs it."""
    try:
        return import_module(module)
    except ImportError as error:
        package = module.partition(".")[0]
        raise MissingExtra(f"package {package} is required ({extra} extra): {install_command(extra)}") from error


def install_command(extra: str) -> str:
    """Return a shell command that installs the dependencies of `extra` for the running interpreter.

    It names the dependencies instead of this project, which is not on a package index: an installer could fetch an
    unrelated package of the same name. It also needs neither the original source nor a recompilation.

    If the extra does not support this interpreter, return advice instead.
    """
    import sysconfig
    from importlib import metadata  # slow to import, and needed only after an error

    command = [sys.executable, "-m", "pip", "install"]
    # A checkout on sys.path can add a second distribution, which records no installer.
    distributions = list(metadata.distributions(name=_DISTRIBUTION))
    if any((found.read_text("INSTALLER") or "").strip() == "uv" for found in distributions):
        command = ["uv", "pip", "install", "--python", sys.executable]
    declared = distributions[0].requires if distributions else None
    requirements = sorted(set(_requirements(declared or [], extra)))
    if sysconfig.get_config_var("Py_GIL_DISABLED") and any(each.startswith("grpcio") for each in requirements):
        return "use a standard build of Python, because grpcio has no wheel for the free-threaded build"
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
