"""Compare a web server's calls with taskiq and pgqueuer. A full run writes bench/results/web.json."""

from __future__ import annotations

import argparse
import sys
from importlib.metadata import version

from bench import runner
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.adapters.redis_streams import RedisStreams
from bench.web import comparison


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench web", description=__doc__)
    parts = {"web": lambda options: comparison.summarize(comparison.run(options))}
    return runner.run("web", parts, runner.parse_arguments(parser), _versions)


def _versions() -> list[str]:
    packages = [f"{name} {version(name)}" for name in ("taskiq", "pgqueuer", "asyncpg", "FastAPI", "uvicorn")]
    return [*packages, f"PostgreSQL {PostgreSQL().version()}", f"Redis {RedisStreams().version()}"]


if __name__ == "__main__":
    sys.exit(main())
