"""The `kill` harness: SIGKILL at random times during a multi-threaded workload, in each durability mode.

Afterwards every acknowledged write must be present and no other, counts must match a full scan, generations must not
decrease, and order must be preserved. Each queue is killed several times, sometimes during recovery.
"""

from __future__ import annotations

from pathlib import Path
from random import Random

from tests.torture import children
from tests.torture.crash.ledger import FaultLedger, count_lost_and_phantom
from tests.torture.harness import Harness, Request, Result, total

KILLS_PER_QUEUE = 8
MODES = ("sync", "group", "os")
MEMTABLES = (64 * 1024, 64 * 1024 * 1024)
THREADS = (1, 4, 6)
MAX_LINES = 1500
UNLIMITED_STEPS = 10**9


def run(request: Request) -> Result:
    results = []
    for number, first in enumerate(range(0, request.cycles, KILLS_PER_QUEUE)):
        kills = min(KILLS_PER_QUEUE, request.cycles - first)
        folder = request.folder / f"queue{number}"
        results.append(_kill_repeatedly(request.rng("queue", number), kills, folder, number))
        children.remove(folder)
    return total(results)


def _kill_repeatedly(rng: Random, kills: int, folder: Path, number: int) -> Result:
    folder.mkdir()
    mode, memtable, threads = MODES[number % 3], rng.choice(MEMTABLES), rng.choice(THREADS)
    ledger = FaultLedger()
    aborts = hangs = done = 0
    for kill in range(kills):
        args = [folder / "queue", mode, memtable, f"{number}.{kill}", threads, UNLIMITED_STEPS, 1]
        lines = 1 if kill and rng.random() < 0.2 else rng.randrange(2, MAX_LINES)  # 1 kills it during recovery
        child = children.run_and_kill("crash.workload", args, folder / "errors", lines)
        done += 1
        aborts += child.aborted
        hangs += child.hung
        if child.code != -9 or child.hung:
            ledger.violations.append(
                f"the workload hung or exited before the kill ({child.code}): {child.errors[-500:]}"
            )
        ledger.add_output(child.lines)
        if lines > 1 and not ledger.violations:
            ledger.verify(folder / "queue")
        if ledger.violations:
            break
    context = f"queue {number} ({mode}, memtable {memtable}, {threads} threads), kill {done}"
    failures = tuple(f"{context}: {text}" for text in ledger.violations)
    return Result(
        done, ledger.calls, *count_lost_and_phantom(ledger.violations), aborts=aborts, hangs=hangs, failures=failures
    )


HARNESS = Harness(
    name="kill",
    description="Sends SIGKILL at random times",
    unit="kills",
    ci=60,
    nightly=2000,
    run=run,
)
