"""The `power` harness: simulated power cuts at any file system call, mostly around syncs.

The shim records a workload's calls, data and acknowledgements in one ordered trace, from which many possible disk
images are built. Each image must open, work, and lose only the most recent calls: none in mode `sync`, and none before
the last WAL sync in mode `group`. Unlike cutting a live process, every cut is reproducible, and the trace is verified
to be complete by comparing its replay with the real files.

What a concurrent reader was told must survive like an acknowledged call. In every other run of mode `sync`, writes or
fsyncs start to fail before the cuts.
"""

from __future__ import annotations

import shutil
from collections import Counter
from pathlib import Path
from typing import NamedTuple

from tests.torture import children, trace
from tests.torture.crash.disk_model import ENTRY_MODES, SECTOR_BYTES, TAIL_MODES, Disk, write_image
from tests.torture.crash.history import History
from tests.torture.crash.inspector import Inspector
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.shim import Shim

CUTS_PER_RUN = 50
SHARE_AT_SYNCS = 0.7
MODES = ("sync", "group", "os")
THREADS = (1, 4)
FAULTS = (("EIO", "sync"), ("ENOSPC", "write"))
"""(errno name, the calls that fail from some point on)"""
MEMTABLES = (64 * 1024, 1024 * 1024)
FAULT_POSITIONS = 300, 900
"""The range of call numbers at which a fault starts: after the first open, and before the end of the first session."""
STEPS, SESSIONS = 60, 2
SYNC_STEPS = 200
"""Enough for a WAL in mode `sync` to be prefilled with zeros, given the larger memtable."""


class Guarantee(NamedTuple):
    """Determines the trace position before which acknowledged calls must be durable."""

    mode: str
    barrier: int
    """The last position at which the whole WAL was synced."""
    closed: int
    """The position of the last close."""

    def durable_until(self, cut: int) -> int:
        if self.mode == "sync":
            return cut
        return max(self.closed, self.barrier if self.mode == "group" else 0)


def run(request: Request) -> Result:
    results = []
    with Inspector(request.folder) as inspector:
        for number, first in enumerate(range(0, request.cycles, CUTS_PER_RUN)):
            folder = request.folder / f"run{number}"
            recording = _Recording(request, number, folder, inspector)
            results.append(recording.run(min(CUTS_PER_RUN, request.cycles - first)))
            children.remove(folder)
    return total(results)


class _Recording:
    """One traced run of the workload, and the disk images built from it."""

    def __init__(self, request: Request, number: int, folder: Path, inspector: Inspector) -> None:
        self._request = request
        self._rng = request.rng("run", number)
        self._mode = MODES[number % 4 % 3]
        self._fault = FAULTS[number // 4 % 2] if number % 4 == 3 else None
        self._threads = THREADS[number // 4 % 2] if self._fault is None else self._rng.choice(THREADS)
        self._memtable = self._rng.choice(MEMTABLES) if number else max(MEMTABLES)
        self._name = (
            f"run {number} ({self._mode}, {self._threads} threads, memtable {self._memtable}, fault {self._fault})"
        )
        self._seed = f"{request.seed}.{number}"
        self._folder = folder
        self._queue = folder / "root" / "queue"
        self._inspector = inspector

    def run(self, cuts: int) -> Result:
        calls = self._record()
        history = History(has_faults=self._fault is not None)
        for position, call in enumerate(calls):
            if call.kind == b"A":
                history.add_line(call.data.decode(), position)
        failures = [f"{self._name}: {text}" for text in history.violations]
        cut_positions = self._choose_cuts(calls, cuts)
        disk, counters, newest_wal, barrier = Disk(), Counter[str](), "", 0
        acknowledged = 0
        for position, call in enumerate(calls):
            disk.apply(call)
            if call.kind == b"O" and call.path.endswith(".log") and call.a & 3:
                newest_wal = call.path
            if call.kind == b"S" and disk.is_durable(newest_wal):
                barrier = position
            for _ in range(cut_positions[position]):
                closed = max((at for at in history.closed if at < position), default=0)
                violations = self._check_cut(disk, history, position, Guarantee(self._mode, barrier, closed), counters)
                acknowledged += history.acknowledged_before(position)
                failures += [f"{self._name}, cut at {position}, {text}" for text in violations]
        failures += [f"{self._name}: {text}" for text in self._check_trace(disk)]
        return Result(
            sum(cut_positions.values()),
            acknowledged,
            lost=sum(any(word in failure for word in ("lost:", "hole:", "retracted:")) for failure in failures),
            phantom=sum("phantom:" in failure for failure in failures),
            aborts=counters.pop("died", 0),
            hangs=counters.pop("hung", 0),
            counters=dict(counters),
            failures=tuple(failures),
        )

    def _record(self) -> list[trace.Call]:
        root, file = self._queue.parent, self._folder / "trace"
        root.mkdir(parents=True)
        steps = max(STEPS, SYNC_STEPS // self._threads) if self._mode == "sync" else STEPS
        args = [self._queue, self._mode, self._memtable, self._seed, self._threads, steps, SESSIONS]
        fault = {}
        if self._fault:
            action, call = self._fault
            fault = {"at": self._rng.randrange(*FAULT_POSITIONS), "action": action, "times": 0, "call": call}
        environment = Shim(self._folder, root).environment(trace=file, **fault)
        child = children.run("crash.workload", args, self._folder / "errors", environment)
        assert child.code == 0, f"the traced workload failed: {child.errors}"
        return list(trace.read(file))

    def _choose_cuts(self, calls: list[trace.Call], cuts: int) -> Counter[int]:
        """Choose trace positions for the cuts: most just before or after a sync, the rest anywhere."""
        syncs = [position for position, call in enumerate(calls) if call.kind in (b"S", b"s")]
        around = [position - before for position in syncs for before in (0, 1)]
        at_syncs = round(cuts * SHARE_AT_SYNCS)
        cut_positions = self._rng.choices(around, k=at_syncs) + self._rng.choices(range(len(calls)), k=cuts - at_syncs)
        return Counter(cut_positions)

    def _check_cut(
        self, disk: Disk, history: History, position: int, guarantee: Guarantee, counters: Counter[str]
    ) -> list[str]:
        tail, entries = self._rng.choice(TAIL_MODES), self._rng.choice(ENTRY_MODES)
        image, files = self._folder / "image", disk.after_cut(tail, entries, self._rng)
        write_image(files, self._queue, image)
        inspection = self._inspector.inspect(image)
        children.remove(image)
        counters[f"cuts in mode {self._mode}"] += 1
        counters["cuts with a prefilled WAL"] += any(
            path.endswith(".log") and file.bytes.endswith(bytes(SECTOR_BYTES)) for path, file in disk.names.items()
        )
        if inspection.error in ("died", "hung"):
            counters[inspection.error] += 1
        if inspection.error:
            violations = [f"{inspection.error}: {inspection.text}"]
        else:
            violations = [
                *inspection.inconsistencies,
                *history.check(inspection, position, guarantee.durable_until(position)),
            ]
        if position >= history.opened and str(self._queue) not in disk.synced_folders:
            violations.append("lost: the queue's parent directory was not synced")
        if violations and self._request.keep is not None:
            write_image(files, self._queue, self._request.keep / f"{self._folder.name}-{position}")
            shutil.copy(self._folder / "trace", self._request.keep / f"{self._folder.name}-{position}.trace")
        return [f"tails {tail}, entries {entries}: {text}" for text in violations[:3]]

    def _check_trace(self, disk: Disk) -> list[str]:
        """Report files that differ from the replay, which means that the shim missed a call."""
        actual = {str(path): path.read_bytes() for path in self._queue.iterdir()}
        replayed = {path: bytes(file.bytes) for path, file in disk.names.items()}
        return [
            f"the trace is incomplete for {path}"
            for path in actual.keys() | replayed.keys()
            if actual.get(path) != replayed.get(path)
        ]


HARNESS = Harness(
    name="power",
    description="Simulates power cuts in each durability mode",
    unit="cuts",
    ci=300,
    nightly=10_000,
    run=run,
)
