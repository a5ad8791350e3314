"""Compare telha-queue with other queues, or only check the adapters with --smoke."""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from bench.peers.adapters import PEERS, SUBJECT
from bench.peers.measure import WARM_UP_CALLS
from bench.peers.protocol import Durability, Peer
from bench.peers.report import PAGE, Run, write
from bench.peers.rounds import Failures, run_rounds, scratch_directory
from bench.peers.server import stop_on_sigterm
from bench.peers.smoke import smoke

IN_MEMORY = ("tmpfs", "ramfs")


def main() -> int:
    options = parse_arguments()
    stop_on_sigterm()
    file_system = file_system_of(options.directory)
    if file_system in IN_MEMORY:
        print(f"--directory is on {file_system}, where fsync is a no-op; choose a directory on disk", file=sys.stderr)
        return 2
    selection = [
        peer for peer in PEERS if not options.peers or any(word in peer.name.lower() for word in options.peers)
    ]
    missing, versions = Failures(), {SUBJECT.name: SUBJECT.version()}
    peers = [peer for peer in selection if is_available(peer, missing, versions)]
    log(f"comparing {versions[SUBJECT.name]} with " + ", ".join(f"{peer.name} {versions[peer.name]}" for peer in peers))
    failures = check_adapters([SUBJECT, *peers], options.directory)
    if options.smoke or SUBJECT.name in failures:
        return report_failures(missing, failures)
    load = os.getloadavg()[0]
    timings = run_rounds(SUBJECT, peers, options.repeats, options.seconds, options.directory, failures, log)
    omissions = {name: f"skipped: {reason}" for name, reason in missing.items()}
    omissions |= {name: f"failed: {reason}" for name, reason in failures.items()}
    conditions = (options.repeats, options.seconds, WARM_UP_CALLS, load, file_system)
    run = Run(SUBJECT, peers, versions, omissions, timings, *conditions)
    print(write(run, options.output))
    return report_failures(missing, failures)


def check_adapters(peers: Sequence[Peer], parent: Path) -> Failures:
    """Smoke-test each peer in each durability mode. Peers that fail are not measured."""
    failures = Failures()
    for peer in peers:
        try:
            for durability in Durability:
                with scratch_directory(parent) as directory:
                    smoke(peer, durability, directory)
        except Exception as error:  # noqa: BLE001  any exception fails the smoke test
            failures.record(peer, error)
        log(f"smoke: {peer.name}: {failures.get(peer.name, 'ok')}")
    return failures


def is_available(peer: Peer, missing: Failures, versions: dict[str, str]) -> bool:
    try:
        versions[peer.name] = peer.version()
    except Exception as error:  # noqa: BLE001  a package may be absent or broken in many ways
        missing.record(peer, error)
        return False
    return True


def report_failures(missing: Failures, failures: Failures) -> int:
    for name, reason in missing.items():
        print(f"skipped {name}: {reason}", file=sys.stderr)
    for name, reason in failures.items():
        print(f"FAILED {name}: {reason}", file=sys.stderr)
    return 1 if failures else 0


def file_system_of(directory: Path) -> str:
    """Return the file system type, such as ext4, or "unknown file system"."""
    device = os.stat(directory).st_dev
    device_id = f"{os.major(device)}:{os.minor(device)}"
    try:
        mounts = Path("/proc/self/mountinfo").read_text().splitlines()
    except OSError:
        mounts = []
    types = [line.split(" - ")[1].split()[0] for line in mounts if line.split()[2] == device_id]
    return types[0] if types else "unknown file system"


def log(line: str) -> None:
    print(line, file=sys.stderr, flush=True)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.peers", description=__doc__)
    parser.add_argument("peers", nargs="*", type=str.lower, help="substrings of the peer names to run; default all")
    parser.add_argument("--smoke", action="store_true", help="check the adapters without measuring")
    parser.add_argument("--repeats", type=int, default=3, help="number of rounds; default 3")
    parser.add_argument("--seconds", type=float, default=0.8, help="time limit for each timed phase; default 0.8")
    parser.add_argument(
        "--directory", type=Path, default=Path(tempfile.gettempdir()), help="data directory; must be on a disk"
    )
    parser.add_argument(
        "--output", type=Path, default=PAGE, help="the page to write; default docs/reference/performance-peers.md"
    )
    options = parser.parse_args()
    unknown = [word for word in options.peers if not any(word in peer.name.lower() for peer in PEERS)]
    if unknown:
        parser.error(f"no peer matches {unknown[0]!r}; choose from {', '.join(peer.name for peer in PEERS)}")
    return options


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:  # context managers have already stopped the servers and removed their data
        sys.exit(130)
