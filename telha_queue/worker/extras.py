"""Lazy import of optional dependencies."""

from __future__ import annotations

from importlib import import_module
from types import ModuleType

from telha_queue._extras import install_command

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
