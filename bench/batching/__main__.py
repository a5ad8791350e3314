"""Compare a default App with other task queues. A full run writes bench/results/batching.json."""

from __future__ import annotations

import argparse
import math
import subprocess
import sys

from bench import runner
from bench.batching import comparison, memory
from bench.peers.protocol import PeerFailed
from bench.peers.server import find_program, read_version
from bench.programs import PEERS_PYTHON, interpreter
from bench.render import batching


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench batching", description=__doc__)
    parser.add_argument("--peers-python", type=interpreter, default=PEERS_PYTHON, help="3.12 or newer, with the peers")
    parser.add_argument("--limit-secs", type=float, default=math.inf, help="skip rounds that would end after this time")
    arguments = runner.parse_arguments(parser)
    options = arguments.options
    try:
        interpreters = comparison.probe_interpreters(options, arguments.peers_python)
        if not options.quick:
            comparison.check_interpreters(interpreters)
        redis = f"Redis {read_version([find_program('redis-server'), '--version'])}"
        results = {"interpreters": interpreters, "memory_bytes": memory.run(options)}
    except (PeerFailed, subprocess.TimeoutExpired) as error:
        sys.exit(f"bench: {error}")
    results |= comparison.run(options, arguments.peers_python, arguments.limit_secs)
    return runner.conclude("batching", results, batching.summary, arguments, *interpreters["peers"]["packages"], redis)


if __name__ == "__main__":
    sys.exit(main())
