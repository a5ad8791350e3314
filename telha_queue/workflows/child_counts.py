"""Counts a workflow's children by state, with a bounded number of reads for each gather.

A small gather is counted directly. While a large one is open, a *counter*, which is a wake job, stores its counts in a
row from time to time. Exact counters would need a further write in every transition of every child.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue.data import STEPS_FAMILY
from telha_queue.gathers import COUNTER_HEADER, DIRECT_CHILDREN, GatherReader, StoredGather, check_step, counter_of
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec, JobState
from telha_queue.model.workflow_rows import Rows, step_fields
from telha_queue.render.workflows import ChildCounts
from telha_queue.tasks.job import Job
from telha_queue.workflows.steps import Step

if TYPE_CHECKING:
    from telha_queue.render.source import Source

LISTED_DEAD = 100
STATES = (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD)
_MIN_INTERVAL_SECS = 2
_MAX_IDLE_INTERVAL_SECS = 300
_CHILDREN_PER_SEC = 2000
"""A counter reads no more on average, which is a few percent of one CPU."""


class Tally(NamedTuple):
    """The counts of one gather."""

    generation: int
    counts: list[int]
    """In the order of `STATES`."""
    dead: list[int]
    """The positions of the first dead children."""
    counted_at: int
    changed_at: int
    """When a count last differed from the one before."""

    def encode(self, max_bytes: int) -> bytes:
        """Return the value for `RowKeys.child_counts`."""
        row = json.dumps(self._asdict(), separators=(",", ":")).encode()
        return self._replace(dead=[]).encode(max_bytes) if len(row) > max_bytes and self.dead else row


def count_children(queue: Source, workflow: JobRecord, step: int | str | None = None) -> ChildCounts:
    """Count the children of a workflow's gathers, or of those with this number or name. See `WorkflowHandle.counts`."""
    check_step(step)
    gathers = GatherReader.of_queue(queue).gathers(workflow, step)
    tallies = [read_tally(queue, workflow, gather) for gather in gathers]
    return combine(tallies, sum(gather.children for gather in gathers), queue.now_us())


def combine(tallies: list[Tally], total: int, now_us: int) -> ChildCounts:
    """Add up the counts of some gathers."""
    by_state = {state: sum(tally.counts[index] for tally in tallies) for index, state in enumerate(STATES)}
    return ChildCounts(by_state, total, min((tally.counted_at for tally in tallies), default=now_us))


def read_tally(queue: Source, workflow: JobRecord, gather: StoredGather) -> Tally:
    """Return the counts of a gather. One that has returned is counted as it ended."""
    now_us = queue.now_us()
    others = max(gather.children - gather.completed, 0)
    if gather.has_ended and not gather.has_failed:
        return Tally(gather.generation, [0, 0, gather.completed, others], [], now_us, now_us)
    if gather.children <= DIRECT_CHILDREN:
        return _count(queue, workflow, gather)
    # Before the first count, only the results that the workflow has collected are known.
    counts = [0, 0, gather.completed, others] if gather.has_failed else [others, 0, gather.completed, 0]
    uncounted = Tally(gather.generation, counts, [], workflow.created_at, workflow.created_at)
    return _stored_tally(Rows(queue, workflow.scope, workflow.job_id), gather.generation) or uncounted


def counter(workflow: JobRecord, gather: Step) -> JobSpec:
    """Return the counter of a large gather, which is due after one interval."""
    return counter_of(workflow.job_id, gather.generation, _interval_secs(gather.children))


def run_counter(job: Job, workflow: JobRecord) -> None:
    """Store the counts of the counter's gather, and release the counter until the workflow and its children end."""
    queue = job.queue
    rows = Rows(queue, job.scope, workflow.job_id)
    gather = StoredGather.of(rows.get(rows.open_step))
    if gather is None or str(gather.generation) != job.headers[COUNTER_HEADER]:
        return
    tally = _count(queue, workflow, gather)
    previous = _stored_tally(rows, gather.generation)
    if previous is not None and previous.counts == tally.counts:
        tally = tally._replace(changed_at=previous.changed_at)
    idle_secs = (tally.counted_at - tally.changed_at) / 1_000_000
    delay_secs = max(_interval_secs(gather.children), min(idle_secs / 2, _MAX_IDLE_INTERVAL_SECS))
    # The children of a cancelled workflow end a little after it, and those of a dead one can be retried.
    pending, leased, _, _ = tally.counts
    is_last = workflow.state in FINISHED_STATES and not pending and not leased
    with job._fenced() if is_last else job.releasing(delay_secs=delay_secs) as tx:
        tx.put(STEPS_FAMILY, rows.child_counts, tally.encode(queue.config.max_payload_bytes))


def _interval_secs(children: int) -> float:
    """Return the time between two counts of a gather whose children are making progress."""
    return max(children / _CHILDREN_PER_SEC, _MIN_INTERVAL_SECS)


def _count(queue: Source, workflow: JobRecord, gather: StoredGather) -> Tally:
    now_us, positions = queue.now_us(), range(min(gather.enqueued, gather.children))
    children = GatherReader.of_queue(queue).children(workflow.scope, workflow.job_id, gather, positions)
    found = [None if child is None else child.state for child in children]
    has_stopped = gather.has_failed or workflow.state is JobState.DEAD
    # While the workflow waits, retention and bulk actions purge a child only after its result has been collected.
    collected = _collected(queue, workflow, gather) if has_stopped and None in found else positions
    states = [
        (JobState.COMPLETED if position in collected else JobState.DEAD) if state is None else state
        for position, state in enumerate(found)
    ]
    never_enqueued = gather.children - len(states)
    states += [JobState.DEAD if has_stopped else JobState.PENDING] * never_enqueued
    dead = (position for position, state in enumerate(states) if state is JobState.DEAD)
    return new_tally(gather.generation, [states.count(state) for state in STATES], dead, now_us)


def _collected(queue: Source, workflow: JobRecord, gather: StoredGather) -> set[int]:
    """Return the positions of the children whose results the workflow has stored."""
    rows = Rows(queue, workflow.scope, workflow.job_id)
    prefix = rows.results(gather.number)
    return {int.from_bytes(key[-4:]) for key, _ in rows.scan(prefix) if len(key) == len(prefix) + 4}


def new_tally(generation: int, counts: list[int], dead: Iterable[int], now_us: int) -> Tally:
    """Return counts that have just been taken."""
    return Tally(generation, counts, sorted(dead)[:LISTED_DEAD], now_us, now_us)


def _stored_tally(rows: Rows, generation: int) -> Tally | None:
    """Any program can write the row, so a malformed one counts as missing."""
    fields: dict[str, Any] = step_fields(rows.get(rows.child_counts))
    tally = Tally(*(fields.get(name) for name in Tally._fields))  # type: ignore[arg-type]
    if tally.generation != generation or type(tally.counts) is not list or type(tally.dead) is not list:
        return None
    numbers = *tally.counts, *tally.dead, tally.counted_at, tally.changed_at
    is_valid = len(tally.counts) == len(STATES) and all(type(each) is int and 0 <= each < 2**63 for each in numbers)
    return tally._replace(dead=tally.dead[:LISTED_DEAD]) if is_valid else None
