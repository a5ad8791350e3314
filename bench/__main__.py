"""Run a benchmark: `python -m bench NAME [OPTIONS]`. `python -m bench NAME --help` lists its options."""

from __future__ import annotations

import argparse
import os
import sys

from bench.programs import interpreter, use_installed_package

NAMES = (
    *("batching", "celery", "counts", "dashboard", "embedded", "features", "fleet", "graphile", "limits"),
    *("options", "output", "peers", "postgres", "reaction", "render", "soak", "tasks", "trees", "web", "workflows"),
)


def main() -> None:
    common = argparse.ArgumentParser(prog="python -m bench", add_help=False, allow_abbrev=False)
    common.add_argument("--python", type=interpreter, help="measure the telha-queue installed for this interpreter")
    options, arguments = common.parse_known_args()
    if not arguments or (arguments[0].startswith("--") and arguments[0] != "--help"):
        arguments.insert(0, "embedded")
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__, parents=[common])
    parser.add_argument("name", choices=NAMES, help="default: embedded. render only rewrites the pages")
    name = parser.parse_args(arguments[:1]).name
    if options.python:
        use_installed_package()
    python = options.python or sys.executable
    os.execv(python, [python, "-m", f"bench.{name}", *arguments[1:]])


if __name__ == "__main__":
    main()
