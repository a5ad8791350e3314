"""Runs a Python program to completion, to isolate its memory use and its crashes from the caller."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tests.torture.children import NO_ENV, ROOT, environment
from tests.torture.harness import Result

IGNORE_FORK_WARNING = "ignore:This process:DeprecationWarning"
"""Python 3.12 and later warn when a multi-threaded process forks."""


def run_module(module: str, args: list[object], timeout_secs: float) -> Result:
    """Run a module that calls `print_result`, and return that result. A crash or timeout becomes a failure."""
    code, out, err = run_python(["-m", module, *args], timeout_secs)
    if code is None:
        return Result(0, hangs=1, failures=(f"{module} timed out after {timeout_secs} s: {err[-3000:]}",))
    if code:
        return Result(0, aborts=int(code < 0), failures=(f"{module} exited with {code}: {err[-3000:]}",))
    fields: dict[str, Any] = json.loads(out)
    return Result(**{**fields, "failures": tuple(fields["failures"])})


def run_python(
    args: list[object], timeout_secs: float, *, root: Path = ROOT, extra_env: Mapping[str, str] = NO_ENV
) -> tuple[int | None, str, str]:
    """Run Python on the source tree `root`, and return its exit code, stdout and stderr.

    On timeout the whole process group is aborted and the exit code is None.
    """
    command = [sys.executable, *map(str, args)]
    pipe = subprocess.PIPE
    variables = environment({"PYTHONPATH": str(root), "PYTHONWARNINGS": IGNORE_FORK_WARNING, **extra_env})
    child = subprocess.Popen(
        command,
        cwd=root,
        stdin=pipe,
        stdout=pipe,
        stderr=pipe,
        text=True,
        errors="replace",  # libraries log malformed input verbatim
        env=variables,
        start_new_session=True,
    )
    code: int | None = None
    try:
        out, err = child.communicate(timeout=timeout_secs)
        code = child.returncode
    except subprocess.TimeoutExpired:
        os.killpg(child.pid, signal.SIGABRT)  # makes faulthandler print the stacks
        out, err = child.communicate()
    return code, out, err


def print_result(result: Result) -> None:
    """In the child, write the result to stdout as JSON."""
    json.dump({**result._asdict(), "counters": dict(result.counters)}, sys.stdout)
