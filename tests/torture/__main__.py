"""Run the torture harnesses.

Each harness runs in its own process. With --report, its result is saved and the page is rewritten when it finishes,
so an interrupted run keeps its results so far. Harnesses that did not run keep their saved results.
"""

from __future__ import annotations

import argparse
import os
import shutil
import signal
import sys
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.seed import SEED
from tests.torture import isolation, report, runner
from tests.torture.harness import SCALES
from tests.torture.registry import HARNESSES, by_name


def main() -> int:
    """Return the exit code: 1 if any harness failed, otherwise 0."""
    arguments = _parse_arguments()
    seed = SEED if arguments.seed is None else arguments.seed
    _print(f"seed {seed}, scale {arguments.scale}")
    harnesses = [by_name(name) for name in arguments.only] if arguments.only else HARNESSES
    failed = 0
    parent = arguments.folder or runner.default_folder()
    with (
        TemporaryDirectory(prefix="telha-torture-", dir=parent, ignore_cleanup_errors=True) as folder,
        ThreadPoolExecutor(arguments.jobs) as pool,
    ):
        _exit_on_signal(Path(folder))
        options = isolation.RunOptions(arguments.scale, seed, arguments.count, Path(folder), arguments.keep)
        running = {pool.submit(isolation.run, harness, options): harness for harness in harnesses}
        for future in as_completed(running):
            harness, result = running[future], future.result()
            failed += bool(result.failures)
            # Save first: printing fails if the reader of stdout has exited.
            if arguments.report is not None:
                report.save(harness, result, arguments.scale, seed, arguments.why)
                report.write(arguments.report, HARNESSES)
            _print(runner.summarize(harness, result, seed))
    return 1 if failed else 0


def _exit_on_signal(folder: Path) -> None:
    """On SIGINT or SIGTERM, delete the working directory and exit at once. The harnesses die with this process."""

    def handle(*_: object) -> None:
        shutil.rmtree(folder, ignore_errors=True)
        os._exit(130)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, handle)


def _parse_arguments() -> argparse.Namespace:
    names = ", ".join(harness.name for harness in HARNESSES)
    parser = argparse.ArgumentParser(prog="python -m tests.torture", description=__doc__.partition("\n")[0])
    parser.add_argument("--seed", type=int, help="random seed (default: TELHA_SEED, or a new one for each run)")
    parser.add_argument("--scale", choices=SCALES, default="nightly", help="length of the run (default: nightly)")
    parser.add_argument("--only", type=_parse_names, help=f"comma-separated harnesses to run, from: {names}")
    parser.add_argument("--count", type=int, help="cycles per harness, overriding the scale")
    parser.add_argument("--why", default="", help="reason for a reduced --count, shown in the report")
    parser.add_argument("--jobs", type=int, default=1, help="harnesses to run in parallel (default: 1)")
    parser.add_argument("--folder", type=Path, help="working directory (default: /dev/shm if it has 1 GiB free)")
    parser.add_argument("--keep", type=Path, help="copy the files that reproduce a failure to this directory")
    parser.add_argument("--report", type=Path, help="Markdown page to update, such as tests/torture/results.md")
    return parser.parse_args()


def _parse_names(text: str) -> list[str]:
    names = text.split(",")
    if unknown := set(names) - {harness.name for harness in HARNESSES}:
        raise argparse.ArgumentTypeError(f"no such harness: {', '.join(sorted(unknown))}; --help lists the names")
    return names


def _print(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
