"""Runs a harness in its own process, so that a crash or hang ends only that harness and several can run in parallel."""

from __future__ import annotations

import ctypes
import json
import signal
import sys
from pathlib import Path
from typing import NamedTuple

from tests.torture import programs, runner
from tests.torture.harness import Harness, Result
from tests.torture.registry import by_name

TIMEOUT_SECS = 5400
"""Only detects hangs; it is not a performance limit."""
PR_SET_PDEATHSIG = 1


class RunOptions(NamedTuple):
    """The options shared by all harnesses of a run."""

    scale: str
    seed: int
    cycles: int | None
    folder: Path
    keep: Path | None


def run(harness: Harness, options: RunOptions) -> Result:
    """Run the harness in a child process for at most TIMEOUT_SECS."""
    request = json.dumps([harness.name, *(str(value) if isinstance(value, Path) else value for value in options)])
    return programs.run_module("tests.torture.isolation", [request], TIMEOUT_SECS)


def main(text: str) -> None:
    """Child entry point: run the JSON request and print the result. The child dies with its parent."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    name, scale, seed, cycles, folder, keep = json.loads(text)
    keep = None if keep is None else Path(keep)
    programs.print_result(runner.run(by_name(name), scale, seed, cycles=cycles, folder=Path(folder), keep=keep))


if __name__ == "__main__":
    main(sys.argv[1])
