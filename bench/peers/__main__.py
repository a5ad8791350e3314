"""Compare telha-queue with other queues, or only check the adapters with --smoke."""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from bench import published, report
from bench.conditions import ROCKSDB, record_run
from bench.peers.adapters import PEERS, SUBJECT
from bench.peers.processes import section
from bench.peers.protocol import Durability, Peer
from bench.peers.report import summarize
from bench.peers.rounds import Failures, run_rounds, scratch_directory
from bench.peers.server import stop_on_sigterm
from bench.peers.smoke import smoke
from bench.render import peers as tables
from bench.render.text import paragraphs
from bench.turns import log

IN_MEMORY = ("tmpfs", "ramfs")
EMBEDDED_SECS, PROCESSES_SECS = 0.8, 1.5


def main() -> int:
    options = parse_arguments()
    stop_on_sigterm()
    file_system = file_system_of(options.directory)
    if file_system in IN_MEMORY:
        print(f"--directory is on {file_system}, where fsync is a no-op; choose a directory on disk", file=sys.stderr)
        return 2
    status = 0
    # The multi-process comparison forks, so it runs before any embedded queue has started threads.
    if options.only != "embedded" and (selection := select(section.QUEUES, options.peers)):
        status |= compare_processes(selection, options, file_system)
    if options.only != "processes" and (selection := select(PEERS, options.peers)):
        status |= compare_embedded(selection, options, file_system)
    return status


def select(peers: Sequence[Peer], words: Sequence[str]) -> list[Peer]:
    return [peer for peer in peers if not words or any(word in peer.name.lower() for word in words)]


def compare_processes(selection: Sequence[Peer], options: argparse.Namespace, file_system: str) -> int:
    """Measure queues with several client processes."""
    missing, failures, versions = Failures(), Failures(), {}
    queues = [queue for queue in selection if is_available(queue, missing, versions)]
    repeats, secs = (1, 0) if options.smoke else (options.repeats, options.seconds or PROCESSES_SECS)
    rates = section.measure_rates(queues, repeats, secs, options.directory, failures) if queues else {}
    if not options.smoke:
        is_complete = not options.peers and all(subject.name in rates for subject in section.SUBJECTS)
        owner = section.measure_owner(options.directory) if is_complete else []
        results = section.summarize(rates) | published.pack(owner, conditions(file_system))
        results |= {"versions": versions, "omissions": missing | failures, "repeats": repeats, "secs": secs}
        show(tables.processes(results), options.output)
        if is_complete and not options.output:
            report.publish("peers", {"processes": results})
    return report_failures(missing, failures)


def compare_embedded(selection: Sequence[Peer], options: argparse.Namespace, file_system: str) -> int:
    """Compare the peers with an embedded queue."""
    missing, versions = Failures(), {SUBJECT.name: SUBJECT.version()}
    peers = [peer for peer in selection if is_available(peer, missing, versions)]
    log(f"comparing {versions[SUBJECT.name]} with " + ", ".join(f"{peer.name} {versions[peer.name]}" for peer in peers))
    failures = check_adapters([SUBJECT, *peers], options.directory)
    if options.smoke or SUBJECT.name in failures:
        return report_failures(missing, failures)
    secs = options.seconds or EMBEDDED_SECS
    timings = run_rounds(SUBJECT, peers, options.repeats, secs, options.directory, failures)
    omissions = {name: f"skipped: {reason}" for name, reason in missing.items()}
    omissions |= {name: f"failed: {reason}" for name, reason in failures.items()}
    results = summarize(SUBJECT, peers, timings, versions)
    results |= {"omissions": omissions, "repeats": options.repeats, "secs": secs, "run": conditions(file_system)}
    show(tables.embedded(results), options.output)
    if not (options.peers or options.output):  # a run of some peers must not replace the published results
        report.publish("peers", {"embedded": results})
    return report_failures(missing, failures)


def conditions(file_system: str) -> published.Data:
    return record_run(f"{ROCKSDB}, {file_system}")


def show(blocks: list[str], output: Path | None) -> None:
    print(paragraphs(blocks))
    if output:
        with output.open("a") as page:
            print(paragraphs(blocks), end="\n\n", file=page)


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


def require_disk(parser: argparse.ArgumentParser, folder: Path) -> None:
    if file_system_of(folder) in IN_MEMORY:
        parser.error(f"--folder {folder} is in memory, where fsync is a no-op; choose a directory on disk")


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


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench peers", description=__doc__)
    parser.add_argument("peers", nargs="*", type=str.lower, help="substrings of the peer names to run; default all")
    parser.add_argument("--only", choices=("embedded", "processes"), help="run one of the two comparisons")
    parser.add_argument("--smoke", action="store_true", help="check the adapters without measuring")
    parser.add_argument("--repeats", type=int, default=3, help="number of rounds; default 3")
    parser.add_argument(
        "--seconds",
        type=float,
        help=f"length of a timed phase; default {EMBEDDED_SECS}, or {PROCESSES_SECS} for processes",
    )
    parser.add_argument(
        "--directory", type=Path, default=Path(tempfile.gettempdir()), help="data directory; must be on a disk"
    )
    parser.add_argument("--output", type=Path, help="append the tables to this file; publish nothing")
    options = parser.parse_args()
    known = {"embedded": PEERS, "processes": section.QUEUES, None: (*PEERS, *section.QUEUES)}[options.only]
    unknown = [word for word in options.peers if not select(known, [word])]
    if unknown:
        parser.error(f"no peer matches {unknown[0]!r}; choose from {'; '.join(sorted({peer.name for peer in known}))}")
    return options


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:  # context managers have already stopped the servers and removed their data
        sys.exit(130)
