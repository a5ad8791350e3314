"""Run a benchmark: `python -m bench NAME [OPTIONS]`. `python -m bench NAME --help` lists its options."""

from __future__ import annotations

import argparse
import os
import sys

NAMES = (
    *("batching", "celery", "counts", "dashboard", "embedded", "features", "fleet", "limits", "options", "output"),
    *("peers", "postgres", "reaction", "render", "soak", "tasks", "web", "workflows"),
)


def main() -> None:
    arguments = sys.argv[1:]
    if not arguments or (arguments[0].startswith("--") and arguments[0] != "--help"):
        arguments.insert(0, "embedded")
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    parser.add_argument("name", choices=NAMES, help="default: embedded. render only rewrites the pages")
    name = parser.parse_args(arguments[:1]).name
    os.execv(sys.executable, [sys.executable, "-m", f"bench.{name}", *arguments[1:]])


if __name__ == "__main__":
    main()
