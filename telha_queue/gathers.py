"""Reads the gathers of a workflow and their children, for filters, retries and operators' views.

A child is found by its idempotency key. A *shared* child is a job that already held the child's unique key, and is
found through a row. docs/internals/format.md specifies both.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import takewhile
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.config import WAKE_KIND
from telha_queue.data import STEPS_FAMILY, Data
from telha_queue.engines.interface import Engine
from telha_queue.engines.key_owners import key_owners
from telha_queue.errors import InvalidType, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.job import FINISHED_STATES, JobRecord, JobRecords, JobSpec, Unique
from telha_queue.model.workflow_rows import Place, RowKeys, child_keys, place_of, place_of_key, step_fields
from telha_queue.scope import Scope

PAGE_CHILDREN = 250
"""Per read, during which a directory's owner serves no other call."""
DIRECT_CHILDREN = 1000
"""A gather with more has a *counter*; see `telha_queue.workflows.child_counts`."""
COUNTER_HEADER = "telha-counter"
"""Marks a counter, and holds the generation of its gather."""
_PAGE_STEPS = 100


def check_step(step: object) -> None:
    """Raise InvalidType unless `step` is a step's number or name, or None for all gathers."""
    if step is not None and type(step) is not int and not isinstance(step, str):
        raise InvalidType(f"step must be a step's number or name, not {type(step).__name__}")


def counter_of(workflow_id: UUID, generation: int, delay_secs: float) -> JobSpec:
    """Return the job that counts the children of a large gather. While one exists, enqueueing it only finds that."""
    return JobSpec(
        WAKE_KIND,
        json.dumps({"job_id": str(workflow_id)}, separators=(",", ":")).encode(),
        priority=0,
        delay_secs=delay_secs,
        unique=Unique(f"counter {generation} of {workflow_id}"),
        headers={COUNTER_HEADER: str(generation)},
    )


class StoredGather(NamedTuple):
    """The stored fields of a `gather` or `first` step. `telha_queue.workflows.Step` describes them."""

    number: int
    name: str
    generation: int
    children: int
    enqueued: int
    completed: int
    shares: bool
    has_ended: bool
    has_failed: bool

    @staticmethod
    def of(row: bytes | None) -> StoredGather | None:
        """Return None for another type of step. Any program can write the rows, so also for a malformed one."""
        fields = step_fields(row)
        number, children, enqueued, completed = counts = [
            fields.get(name, 0) for name in ("number", "children", "enqueued", "completed")
        ]
        name, generation = fields.get("name"), fields.get("generation")
        if (
            fields.get("type") != "gather"
            or not all(type(each) is int and 0 <= each < 2**32 - 1 for each in counts)
            or not (type(name) is str and type(generation) is int and 0 <= generation < 2**64)
        ):
            return None
        name = name.partition("\n")[0]  # without the flags that `encode_step` appends
        flags = "shares" in fields, "ended_at" in fields, "error" in fields
        return StoredGather(number, name, generation, children, enqueued, completed, *flags)


class GatherReader(NamedTuple):
    """The reads that lead from a workflow to its children, through an engine, a queue or a server session."""

    get: Callable[[Scope, UUID], JobRecord]
    by_keys: Callable[[Scope, list[str]], JobRecords]
    steps: Data

    @staticmethod
    def of_engine(engine: Engine) -> GatherReader:
        """Return a reader for the code below `Queue`."""
        return GatherReader(
            lambda scope, job_id: engine.get(scope.key, job_id.bytes),
            lambda scope, keys: key_owners(engine, scope.key, keys),
            Data(STEPS_FAMILY, engine),
        )

    @staticmethod
    def of_queue(queue: Any) -> GatherReader:
        """Return a reader for a queue or a server session."""
        return GatherReader(queue.get, queue.get_by_idempotency_keys, queue.data(STEPS_FAMILY))

    def gathers(self, workflow: JobRecord, step: int | str | None = None) -> list[StoredGather]:
        """Return a workflow's gathers in order, or those with this number or name. Discarded ones are omitted."""
        keys = RowKeys(workflow.scope.key, workflow.job_id)
        rewind = self.steps.get(keys.rewind)
        first_discarded = int.from_bytes(rewind[:4]) if rewind else 2**32
        # The open step is read first. If it ends meanwhile, it is found again among the stored ones.
        found = [StoredGather.of(self.steps.get(keys.open_step))]
        if not isinstance(step, int):
            found += (StoredGather.of(row) for _, row in self.steps._rows(keys.steps, _PAGE_STEPS, keys.rewind))
        elif 0 < step < 2**32:
            found.append(StoredGather.of(self.steps.get(keys.step(step))))
        by_number = {each.number: each for each in found if each and step in (None, each.number, each.name)}
        return [by_number[number] for number in sorted(by_number) if number < first_discarded]

    def children(
        self, scope: Scope, workflow_id: UUID, gather: Any, positions: Sequence[int]
    ) -> Iterator[JobRecord | None]:
        """Yield the children of a `StoredGather` or a `Step` at ascending positions, with None for a purged one."""
        for start in range(0, len(positions), PAGE_CHILDREN):
            page = positions[start : start + PAGE_CHILDREN]
            keys = child_keys(workflow_id, gather.number, gather.generation, page)
            found = {job.idempotency_key: job for job in self.by_keys(scope, keys)}
            shared = self._shared_ids(RowKeys(scope.key, workflow_id), gather, page) if gather.shares else {}
            for position, key in zip(page, keys, strict=True):
                own = found.pop(key, None)  # a record keeps its large payload once that has been loaded
                yield self._find(scope, shared[position]) if position in shared else own

    def places_of(self, job: JobRecord) -> Iterator[Place]:
        """Yield a job's own place, and those in the gathers that share it or have done so."""
        if (place := place_of(job)) is not None:
            yield place
        if job.unique_key is not None:
            prefix = RowKeys(job.scope.key, job.job_id).sharers
            with suppress(PermissionDenied, UnsupportedByEngine):
                keys = (key.removeprefix(prefix) for key, _ in self.steps._rows(prefix, _PAGE_STEPS, None))
                yield from filter(None, (place_of_key(key.decode(errors="replace")) for key in keys))

    def waiters(self, job: JobRecord) -> Iterator[UUID]:
        """Yield the unfinished workflows whose open gathers wait for a job, directly or through other workflows."""
        seen, unvisited = {job.job_id}, [job]
        while unvisited:
            for place in self.places_of(unvisited.pop()):
                if place.workflow_id in seen:
                    continue
                gather = StoredGather.of(self.steps.get(RowKeys(job.scope.key, place.workflow_id).open_step))
                if gather is None or (gather.number, gather.generation) != (place.step, place.generation):
                    continue
                seen.add(place.workflow_id)
                workflow = self._find(job.scope, place.workflow_id.bytes)
                if workflow is not None and workflow.state not in FINISHED_STATES:
                    unvisited.append(workflow)
                    yield workflow.job_id

    def _shared_ids(self, keys: RowKeys, gather: Any, positions: Sequence[int]) -> dict[int, bytes]:
        prefix = keys.shared(gather.number, gather.generation)
        after = prefix + (positions[0] - 1).to_bytes(4) if positions[0] else None
        rows = ((int.from_bytes(key[-4:]), row) for key, row in self.steps._rows(prefix, PAGE_CHILDREN, after))
        return dict(takewhile(lambda row: row[0] <= positions[-1], rows))

    def _find(self, scope: Scope, job_id: bytes) -> JobRecord | None:
        with suppress(JobNotFound, ValueError):
            return self.get(scope, UUID(bytes=job_id))
        return None
