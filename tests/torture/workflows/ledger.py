"""A file to which all workers append what their workflows do, and the oracle that judges the results by it.

The oracle reads nothing from the queue but the roots' results.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from tests.torture.workflows.plans import MAY_DIE, plan, signal_value


class Entry(NamedTuple):
    """One line of the ledger."""

    event: str
    """A job "began", a workflow "reached" a step, the step's function "ran", or the step "returned" to the workflow."""
    path: str
    name: str
    value: Any
    job_id: str
    generation: int
    """The lease under which it happened."""
    pid: int


def append(file: Path, entry: Entry) -> None:
    """Append an entry in one write, after a newline that ends any line that a kill has truncated."""
    with file.open("ab", buffering=0) as stream:
        stream.write(f"\n{json.dumps(entry)}\n".encode())


class Ledger:
    """The entries that have been read so far."""

    def __init__(self, file: Path) -> None:
        file.touch()
        self._file, self._offset = file, 0
        self.entries: list[Entry] = []
        self.rewinds: dict[tuple[str, str], int] = {}
        """By path and step, the last lease before an operator asked to run that step again."""

    def read(self) -> list[Entry]:
        """Read and return the new entries."""
        with self._file.open("rb") as stream:
            stream.seek(self._offset)
            text, newline, _ = stream.read().rpartition(b"\n")
        self._offset += len(text + newline)
        new = []
        for line in filter(None, text.splitlines()):
            with suppress(ValueError):  # truncated
                new.append(Entry(*json.loads(line)))
        self.entries += new
        return new


class Oracle:
    """Predicts results from the plans and the ledger.

    Each execution of a step returns a new nonce. No lease after the one that stored a step may run it, so the result
    must hold the nonce of the latest lease that did. An earlier lease may still be running, but must not store its own.
    """

    def __init__(self, ledger: Ledger) -> None:
        self._runs: dict[tuple[str, str], list[Entry]] = defaultdict(list)
        self._returned: dict[tuple[str, str], set[str]] = defaultdict(set)
        self._job_ids: dict[str, set[str]] = defaultdict(set)
        for entry in ledger.entries:
            key = entry.path, entry.name
            self._job_ids[entry.path].add(entry.job_id)
            if entry.generation <= ledger.rewinds.get(key, 0):
                continue
            if entry.event == "ran":
                self._runs[key].append(entry)
            elif entry.event == "returned":
                self._returned[key].add(json.dumps(entry.value))

    def counters(self) -> dict[str, int]:
        """Count the steps and tasks that ran, and the executions whose value was never stored."""
        repeats = sum(len(runs) - 1 for runs in self._runs.values())
        return {"jobs": len(self._job_ids), "steps and tasks": len(self._runs), "repeated before being stored": repeats}

    def check_ledger(self) -> Iterator[str]:
        """Yield a failure for each job that exists twice, and each step whose value has changed."""
        for path, job_ids in self._job_ids.items():
            if len(job_ids) > 1:
                yield f"{path} ran as {len(job_ids)} jobs"
        for (path, name), values in self._returned.items():
            if len(values) > 1:
                yield f"{path}: {name} returned different values: {', '.join(sorted(values))}"

    def check_result(self, path: str, result: dict[str, Any]) -> Iterator[str]:
        """Yield a failure for each wrong value in the result of a workflow or its descendants."""
        for stage in plan(path):
            value = result[stage.name]
            if stage.type in ("gather", "partial", "deadline"):
                for (kind, child), child_result in zip(stage.children, value, strict=True):
                    yield from self._check_child(kind, child, child_result)
            elif stage.type == "first":
                yield from self._check_nonce(stage.children[value[0]][1], "leaf", value[1])
            elif stage.type in ("start", "defer"):
                yield from self._check_started(stage.children[0][1], value)
            elif stage.type == "signals":  # they may arrive in any order; a last wait must find no duplicate
                sent = [signal_value(path, stage.name, number) for number in range(len(stage.timings))]
                if [*sorted(value[:-1]), value[-1]] != [*sent, None]:
                    yield f"{path}: {stage.name} received {value}, but {sent} were sent"
            elif stage.type == "timeouts":
                expected = [None, *(signal_value(path, stage.name, number) for number in (1, 0))]
                if value != expected:
                    yield f"{path}: {stage.name} received {value}, not {expected}"
            elif stage.type not in ("sleep", "restart"):
                yield from self._check_nonce(path, stage.name, value)

    def _check_child(self, kind: str, path: str, result: Any) -> Iterator[str]:
        if kind in ("sync", "async"):
            yield from self.check_result(path, result)
        elif kind not in MAY_DIE or result != MAY_DIE[kind]:
            yield from self._check_nonce(path, "leaf", result)

    def _check_started(self, path: str, job_id: str) -> Iterator[str]:
        if (job_ids := self._job_ids.get(path)) != {job_id}:
            yield f"{path} was started as {job_id}, but ran as {job_ids}"
        if any(run.value != "COMPLETED" for run in self._runs.get((path, "deferred"), ())):
            yield f"{path} ran before its workflow had ended"

    def _check_nonce(self, path: str, name: str, nonce: str) -> Iterator[str]:
        runs = sorted(self._runs.get((path, name), ()), key=lambda run: run.generation)
        if not runs or runs[-1].value != nonce:
            yield f"{path}: {name} holds {nonce}, but its leases ran it as {[(r.generation, r.value) for r in runs]}"
