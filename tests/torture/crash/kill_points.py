"""The `kill-points` harness: SIGKILL before, during or after a chosen file system call.

A traced run counts the calls made while a queue is created, written, flushed, closed and reopened. The kills are spread
evenly over those calls. Each queue is killed a second time, usually during recovery, and then checked as in kill.py.
"""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from tests.torture import children, trace
from tests.torture.crash.ledger import FaultLedger, count_lost_and_phantom
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.shim import Shim

ACTIONS = ("before", "torn", "after")
WORKLOADS = (("sync", 1), ("group", 1), ("os", 1), ("sync", 3))
"""(durability, threads). With one thread, the call sequence is nearly deterministic."""
STEPS, SESSIONS = 50, 2
MEMTABLE_BYTES = 64 * 1024
RECOVERY_CALLS = 60
"""The approximate number of file system calls that opening a queue makes."""


def run(request: Request) -> Result:
    share = max(1, request.cycles // len(WORKLOADS))
    return total(_Sweep(request, n, mode, threads).run(share) for n, (mode, threads) in enumerate(WORKLOADS))


class _Sweep:
    """Repeats one workload, killing it at a different call each time."""

    def __init__(self, request: Request, number: int, mode: str, threads: int) -> None:
        self._folder = request.folder / f"script{number}"
        self._root = self._folder / "root"
        self._root.mkdir(parents=True)
        self._errors = self._folder / "errors"
        self._shim = Shim(self._folder, self._root)
        self._rng = request.rng("script", number)
        self._name = f"script {number} ({mode}, {threads} threads)"
        self._mode, self._threads = mode, threads
        self._seed = f"{request.seed}.{number}"

    def run(self, kills: int) -> Result:
        kinds = self._call_kinds()
        points = [(at, action) for at in range(1, len(kinds) + 1) for action in ACTIONS]
        step = len(points) / kills
        offset = self._rng.random() * step
        chosen = [points[int(n * step + offset) % len(points)] for n in range(kills)]
        results = [self._kill_at(n, at, action) for n, (at, action) in enumerate(chosen)]
        reached: Counter[str] = Counter(kinds[at - 1] for at, _ in chosen)
        children.remove(self._folder)
        return total(results)._replace(counters={f"at {kind}": count for kind, count in reached.items()})

    def _call_kinds(self) -> list[str]:
        """Trace a run without faults and return the name of each numbered call."""
        file = self._folder / "trace"
        args = self._args(self._root / "first", "")
        children.run("crash.workload", args, self._errors, self._shim.environment(trace=file))
        kinds = trace.kinds(file)
        assert kinds, f"the shim recorded no calls: {self._errors.read_text()}"
        return kinds

    def _kill_at(self, number: int, at: int, action: str) -> Result:
        path = self._root / f"queue{number}"
        ledger = FaultLedger()
        first = self._run_until_killed(self._args(path, ""), ledger, at, action)
        second = self._run_until_killed(
            self._args(path, "again"), ledger, self._rng.randrange(1, RECOVERY_CALLS), "after"
        )
        ledger.verify(path)
        children.remove(path)
        context = f"{self._name}, call {at}, {action}"
        return Result(
            1,
            ledger.calls,
            *count_lost_and_phantom(ledger.violations),
            aborts=first.aborted + second.aborted,
            hangs=first.hung + second.hung,
            failures=tuple(f"{context}: {text}" for text in ledger.violations),
        )

    def _args(self, path: Path, seed_suffix: str) -> children.Arguments:
        """Return the workload's arguments. The second process needs a new seed so that it enqueues different jobs."""
        return [path, self._mode, MEMTABLE_BYTES, f"{self._seed}{seed_suffix}", self._threads, STEPS, SESSIONS]

    def _run_until_killed(
        self, args: children.Arguments, ledger: FaultLedger, at: int, action: str
    ) -> children.Outcome:
        environment = self._shim.environment(at=at, action=action)
        child = children.run("crash.workload", args, self._errors, environment)
        if child.aborted or child.hung:
            ledger.violations.append(f"exited with {child.code}: {child.errors[-500:]}")
        ledger.add_output(child.lines)
        return child


HARNESS = Harness(
    name="kill-points",
    description="Kills at chosen file system calls, then during recovery",
    unit="kills",
    ci=40,
    nightly=1500,
    planned=1_068_000,
    shortfall_reason="each seed samples different ones of the 10,680 points",
    run=run,
)
