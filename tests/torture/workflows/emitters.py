"""The jobs of the output harnesses, and their worker process. Each job's result says what its output must be."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Generator, Iterator
from operator import methodcaller
from pathlib import Path
from random import Random
from typing import Any
from uuid import uuid4

from telha_queue.app import current_job
from tests.torture.workflows.plans import Stage, plan
from tests.torture.workflows.worker import Handled, Script, Workload

PAUSE_SECS = 0.03
"""Follows each item, so that some of a nonce's items are stored, and read, before they are final."""
PARTS = 4


def _items(*nonces: str) -> list[str]:
    return [f"{nonce} {number}" for nonce in nonces for number in range(3)]


def expected_items(path: str, result: Any) -> Iterator[str]:
    """Yield the output of a root that has this result."""
    if isinstance(result, list):
        yield from _items(*result)
        return
    for stage in plan(path):
        yield f"before {stage.name}"
        if stage.type in ("step", "flaky", "overtaken", "fatal"):
            yield from _items(result[stage.name])
    yield from ("before the parts", *_items(*result["parts"]), "the end")


def _emit_parts(path: str, nonces: list[str]) -> Generator[None]:
    """Add nonces and emit their items, yielding for each pause. Some are followed by a durable checkpoint.

    The first attempt fails.
    """
    job, rng = current_job(), Random(path)
    checkpoints, failure = rng.sample(range(1, PARTS + 1), rng.randint(0, 2)), rng.randint(1, PARTS)
    nonces += (job.record.durable_continuation or b"").decode().split()
    while len(nonces) < PARTS:
        nonces.append(uuid4().hex[:12])
        for item in _items(nonces[-1]):
            job.emit(item)
            yield
        if job.attempt == 1 and len(nonces) == failure:
            raise OSError("planned failure")
        if len(nonces) in checkpoints:
            job.checkpoint(" ".join(nonces).encode(), durable=True)


def parts(path: str) -> list[str]:
    for _ in _emit_parts(path, nonces := []):
        current_job().lost.wait(PAUSE_SECS)
    return nonces


async def parts_async(path: str) -> list[str]:
    for _ in _emit_parts(path, nonces := []):
        await asyncio.to_thread(current_job().lost.wait, PAUSE_SECS)
    return nonces


class EmittingWorkload(Workload):
    """Its workflows emit in and between steps, handle failures, and end with a step that has checkpoints."""

    def __init__(self, location: str, folder: Path) -> None:
        super().__init__(location, folder, output=str)
        for kind, function in ("thread", parts), ("coroutine", parts_async), ("process", parts):
            self.tasks[kind] = self.app.task(kind, output=str, process=kind == "process")(function)

    def _script(self, path: str, result: dict[str, Any]) -> Script:
        yield from super()._script(path, result)
        yield from self._announce(path, "before the parts")
        result["parts"] = yield methodcaller("step", "parts", parts, path)
        yield from self._announce(path, "the end")
        return result

    def _stage(self, path: str, stage: Stage, result: dict[str, Any]) -> Script:
        yield from self._announce(path, f"before {stage.name}")
        return (yield from super()._stage(path, stage, result))

    def _announce(self, path: str, text: str) -> Script:
        """Emit between two steps, either of which may be a handled failure."""
        rng = Random(path + text)
        if rng.random() < 0.3:
            yield methodcaller("step", "earlier failure", self._fail, path)
        current_job().emit(text)
        if rng.random() < 0.15:
            yield methodcaller("step", "later failure", self._fail, path)

    def _fail(self, path: str) -> None:
        self._step(path, "failure")
        raise Handled

    def _step(self, path: str, name: str) -> str:
        nonce, job = super()._step(path, name), current_job()
        for item in _items(nonce):
            job.emit(item)
            job.lost.wait(PAUSE_SECS)
        return nonce

    def _overtaken(self, path: str, name: str) -> str:
        nonce, job = super()._overtaken(path, name), current_job()
        if job.queue.get(job.scope, job.job_id).lease_generation > job.record.lease_generation:
            job.emit("without a lease")
        return nonce


if __name__ in ("__main__", "__mp_main__"):
    workload = EmittingWorkload(sys.argv[1], Path(sys.argv[2]))
    parts_in_process = workload.tasks["process"]  # a task process imports it by this name
if __name__ == "__main__":
    workload.serve()
