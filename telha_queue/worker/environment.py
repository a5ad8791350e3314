"""Detects conditions in the host program that keep a worker from running."""

from __future__ import annotations

import os
import queue
import sys
from collections.abc import Iterable
from importlib.machinery import PathFinder

from telha_queue._internal.green import reject_green_threads
from telha_queue.worker.task import AnyTask

_IMPORTED_SIMPLE_QUEUE = queue.SimpleQueue
"""The class that the worker's modules have bound. Monkey-patching after their import does not reach it."""
_PATCH_FIRST = "patch first, as in: python -m gevent.monkey --module telha_queue.cli worker MODULE"


def check_green_threads(tasks: Iterable[AnyTask]) -> None:
    """Raise ConfigError if a worker with these tasks would hang under gevent or eventlet."""
    if queue.SimpleQueue is not _IMPORTED_SIMPLE_QUEUE:
        reject_green_threads("a Worker imported before monkey-patching", _PATCH_FIRST)
    for task in tasks:
        if task.limits.is_process:
            reject_green_threads(f"task {task.kind!r} with process=True", "run it in a program that is not patched")


def shadowing_hint() -> str:
    """Name the files in the working directory that a child would import instead of standard modules, or return ""."""
    specs = (PathFinder.find_spec(name, [""]) for name in sorted(sys.stdlib_module_names & set(sys.modules)))
    files = [os.path.relpath(spec.origin) for spec in specs if spec is not None and spec.origin is not None]
    return f"files in the working directory shadow standard modules, so rename {', '.join(files)}" if files else ""
