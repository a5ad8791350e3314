"""Handles conditions in the host program that would keep a worker from running."""

from __future__ import annotations

import os
import queue
import sys
import sysconfig
from collections.abc import Iterable
from importlib.machinery import PathFinder

from telha_queue._internal.green import reject_green_threads
from telha_queue.errors import ConfigError
from telha_queue.tasks.task import AnyTask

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


def require_importable(subject: str, module_name: str) -> None:
    """Raise ConfigError unless a child process can import the module that defines `subject`."""
    module = sys.modules.get(module_name)
    spec = getattr(module, "__spec__", None)
    if module_name != "__main__":
        is_importable = module is None or spec is not None
    elif getattr(sys, "frozen", False):  # the child runs the program as far as `freeze_support`
        is_importable = True
    elif spec is not None:  # python -m; `multiprocessing` does not run the __main__.py of a package or zipapp again
        is_importable = spec.name.rpartition(".")[2] != "__main__"
    else:
        is_importable = os.path.isfile(getattr(module, "__file__", ""))
    if not is_importable:
        raise ConfigError(
            f"with process=True, {subject} must be defined in a module that another process can import, not in a "
            "notebook, an interactive session, python -c or __main__.py; move it to a file and import it"
        )


def protect_standard_modules() -> None:
    """Make child processes import the same standard modules as this one, despite files such as ./token.py.

    A child starts with the working directory first on its path, and then takes over this process's `sys.path`. Both are
    changed only if such a file exists.
    """
    for name in sys.stdlib_module_names & set(sys.modules):
        local = PathFinder.find_spec(name, [""])
        if local is not None and local.origin not in (None, getattr(sys.modules[name], "__file__", None)):
            os.environ["PYTHONSAFEPATH"] = "1"
            standard = sysconfig.get_path("stdlib")
            sys.path.sort(key=lambda entry: not entry.startswith(standard) or "-packages" in entry)
            return
