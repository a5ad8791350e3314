"""The `full-disk` and `descriptors` harnesses: space or file descriptors run out while a queue opens, runs or closes.

Writes must raise the documented error. Reads must succeed or raise, and never return partial results. Once the resource
is available again, the queue must reopen, work, and hold every acknowledged write and all that a concurrent reader
was told.
"""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from random import Random

from tests.torture import children
from tests.torture.crash import mounts
from tests.torture.crash.ledger import FaultLedger, count_lost_and_phantom
from tests.torture.harness import Harness, Request, Result, total

DISK_BYTES = 20 * 2**20
"""Recovery copies the WAL to SST files. The disk must have room for both."""
PAYLOADS = (100, 4096, 20_000, 200 * 1024)
MEMTABLES = (64 * 1024, 512 * 1024, 64 * 2**20)
"""With the smallest, a flush, compaction or MANIFEST write hits the full disk first; with the largest, the WAL does."""
MODES = ("sync", "group", "os")


def run_disk(request: Request) -> Result:
    if not mounts.can_mount():
        return Result(0, skipped="no permission to mount")
    results = []
    for number in range(request.cycles):
        rng = request.rng("disk", number)
        phase = ("work", "work", "work", "work", "open", "close")[number % 6]
        payload = rng.choice(PAYLOADS)
        free_bytes = _choose_free_bytes(rng, phase, payload)
        args = [phase, free_bytes, payload, rng.choice(MEMTABLES), rng.choice(MODES)]
        with mounts.tmpfs(request.folder / f"disk{number}", DISK_BYTES) as disk:
            path = disk / "queue"
            label = f"full at {phase}, {free_bytes} bytes left, payload {payload}, memtable {args[3]}, {args[4]}"
            results.append(
                _run_and_check(["disk", path, disk / "ballast", *args], path, request.folder, label, "StorageFull")
            )
    return total(results)


def run_descriptors(request: Request) -> Result:
    results = []
    for number in range(request.cycles):
        rng = request.rng("descriptors", number)
        phase = ("work", "open")[number % 2]
        spare = rng.randrange(0, 6) if phase == "work" else rng.randrange(0, 40)
        args = [phase, spare, rng.choice((400, 4096)), rng.choice(MODES)]
        path = request.folder / f"queue{number}"
        label = f"descriptors limited at {phase}, {spare} spare, payload {args[2]}, {args[3]}"
        results.append(_run_and_check(["descriptors", path, *args], path, request.folder, label, "StorageError"))
        children.remove(path)
    return total(results)


def _choose_free_bytes(rng: Random, phase: str, payload: int) -> int:
    """Choose the free space, from none to enough for a few hundred jobs."""
    if phase != "work":
        return rng.choice((0, 0, 1, 4096, 8192, rng.randrange(200_000)))
    return rng.randrange(0, min(3 * 2**20, 300 * (payload + 1500)))


def _run_and_check(args: list[object], path: Path, folder: Path, label: str, expected: str) -> Result:
    child = children.run("crash.exhaustion_workload", args, folder / "errors")
    ledger = FaultLedger()
    ledger.add_output(child.lines)
    if child.hung or child.code != 0 or not ledger.is_done:
        ledger.violations.append(f"{'hung' if child.hung else f'exited with {child.code}'}: {child.errors[-600:]}")
    ledger.violations += [f"{operation} raised {error}" for operation, error in ledger.errors if error != expected]
    closed = any(line.startswith("closed restored") for line in child.lines)
    if ("restored", "StorageFull") in ledger.errors or not closed:
        ledger.violations.append("the queue did not open, work and close after the resource was restored")
    if path.exists():
        ledger.verify(path)
    counters: Counter[str] = Counter(error for _, error in set(ledger.errors))
    counters["limit not reached"] += "never failed exhausted" in child.lines
    return Result(
        1,
        ledger.calls,
        *count_lost_and_phantom(ledger.violations),
        aborts=child.aborted,
        hangs=child.hung,
        counters=counters,
        failures=tuple(f"{label}: {text}" for text in ledger.violations),
    )


DISK = Harness(
    name="full-disk",
    description="Fills a 20 MiB disk",
    unit="disks",
    ci=6,
    nightly=600,
    run=run_disk,
)
DESCRIPTORS = Harness(
    name="descriptors",
    description="Exhausts file descriptors",
    unit="processes",
    ci=4,
    nightly=40,
    run=run_descriptors,
)
