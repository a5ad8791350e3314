"""The `io-faults` harness: the Nth file system call of a workload fails with EIO or ENOSPC, once or permanently.

The process must not crash or hang, must raise only documented errors, and must keep serving reads. Reopened without
faults, the queue must hold every acknowledged write and all that a concurrent reader was told. A run opens and closes
the queue three times, which also covers faults in open and close, and recovery from a transient fault.
"""

from __future__ import annotations

from collections import Counter
from itertools import product

from tests.torture import children, trace
from tests.torture.crash.ledger import FaultLedger, count_lost_and_phantom
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.shim import Shim

FAULTS = tuple(product(("EIO", "ENOSPC"), (1, 0), ("", "write", "sync")))
"""(errno name, number of calls that fail, their name). 0 means all subsequent calls, and "" calls of any name."""
MODES = ("sync", "group", "os")
STEPS, SESSIONS = 40, 3
MEMTABLE_BYTES = 64 * 1024
EXPECTED_ERRORS = ("StorageError", "StorageFull", "CorruptionError", "CorruptRecord", "InvalidPath")
"""InvalidPath is raised when the directory cannot be examined or created."""


def run(request: Request) -> Result:
    """Spread the requested number of faults evenly over all calls, errors and durability modes."""
    share = max(1, request.cycles // len(MODES))
    return total(_Sweep(request, mode).run(share) for mode in MODES)


class _Sweep:
    """Repeats one workload, failing a different call each time."""

    def __init__(self, request: Request, mode: str) -> None:
        self._folder = request.folder / mode
        self._root = self._folder / "root"
        self._root.mkdir(parents=True)
        self._errors = self._folder / "errors"
        self._shim = Shim(self._folder, self._root)
        self._rng = request.rng(mode)
        self._mode = mode
        self._args = [mode, MEMTABLE_BYTES, f"{request.seed}.{mode}", 1, STEPS, SESSIONS]

    def run(self, count: int) -> Result:
        file = self._folder / "trace"
        args = [self._root / "first", *self._args]
        children.run("crash.workload", args, self._errors, self._shim.environment(trace=file))
        calls = len(trace.kinds(file))
        points = [(at, *injection) for at in range(1, calls + 1) for injection in FAULTS]
        step = len(points) / count
        offset = self._rng.random() * step
        chosen = [points[int(n * step + offset) % len(points)] for n in range(count)]
        results = [self._fail_at(n, *point) for n, point in enumerate(chosen)]
        children.remove(self._folder)
        return total(results)

    def _fail_at(self, number: int, at: int, error: str, times: int, call: str) -> Result:
        path = self._root / f"queue{number}"
        environment = self._shim.environment(at=at, action=error, times=times, call=call)
        child = children.run("crash.workload", [path, *self._args], self._errors, environment)
        ledger = FaultLedger()
        ledger.add_output(child.lines)
        failed = next((line for line in child.errors.splitlines() if line.startswith("shim:")), "not reached")
        is_full = error == "ENOSPC" and ", read of " not in failed  # a real read never returns ENOSPC
        self._check(child, ledger, is_full, times)
        if path.exists():
            ledger.verify(path)
        children.remove(path)
        context = f"mode {self._mode}, call {at}, {error} {'once' if times else 'permanently'} ({failed})"
        return Result(
            1,
            ledger.calls,
            *count_lost_and_phantom(ledger.violations),
            aborts=child.aborted,
            hangs=child.hung,
            counters=Counter(error for _, error in set(ledger.errors)),
            failures=tuple(f"{context}: {text}" for text in ledger.violations),
        )

    def _check(self, child: children.Outcome, ledger: FaultLedger, is_full: bool, times: int) -> None:
        if child.hung or child.aborted or child.code != 0:
            label = "hung" if child.hung else f"exited with {child.code}"
            ledger.violations.append(f"{label}: {_stack(child.errors)}")
        elif not ledger.is_done:
            ledger.violations.append("the process exited early")
        for label, error in ledger.errors:
            if error not in EXPECTED_ERRORS or (is_full and error == "StorageError"):
                ledger.violations.append(f"{label} raised {error}")
        if times and (failing := _count_failed_sessions(child.lines)) > 1:
            ledger.violations.append(f"{failing} sessions failed after one transient fault; reopening did not recover")


def _count_failed_sessions(lines: list[str]) -> int:
    """Count the sessions, from open to close, in which any call failed."""
    failing, session = set(), 0
    for line in lines:
        fields = line.split()
        session += fields[0] == "opening"
        if fields[0] == "failed" or fields[1:2] == ["err"]:
            failing.add(session)
    return len(failing)


def _stack(errors: str) -> str:
    frames = [line.strip() for line in errors.splitlines() if "Assert" in line or "File" in line]
    return " / ".join(frames[:6])


HARNESS = Harness(
    name="io-faults",
    description="Fails the Nth file system call with EIO or ENOSPC",
    unit="faults",
    ci=60,
    nightly=3000,
    run=run,
)
