"""Compare a web server's calls with taskiq and pgqueuer. A full run writes bench/results/web.md."""

from __future__ import annotations

import argparse
import sys
from importlib.metadata import PackageNotFoundError, version

from bench import report
from bench.load import Options, parse_with_folder
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.protocol import PeerFailed
from bench.peers.server import stop_on_sigterm
from bench.web import comparison
from telha_queue import build_info

PAGE = report.PAGE.with_name("web.md")


def main() -> int:
    """Return 0 if every target is met, otherwise 1."""
    parser = argparse.ArgumentParser(prog="python -m bench.web", description=__doc__)
    parser.add_argument("--quick", action="store_true", help="run one short round; do not update the docs")
    arguments = parse_with_folder(parser, "directory for the queues, on the disk to measure")
    stop_on_sigterm()
    try:
        versions = [f"{name} {version(name)}" for name in ("taskiq", "pgqueuer", "asyncpg", "FastAPI", "uvicorn")]
        versions += [f"PostgreSQL {PostgreSQL().version()}", f"Redis {RedisStreams().version()}"]
        versions.append("RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info()))
        results = list(comparison.summarize(comparison.run(Options(arguments.quick, arguments.folder.resolve()))))
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-web" installs it')
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
    summary, exit_code = report.conclude(results, ", ".join(versions))
    print(*map(report.format_line, results), summary, sep="\n")
    if not arguments.quick:
        report.replace_section(PAGE, "\n".join([*report.table(results), "", summary, ""]))
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
