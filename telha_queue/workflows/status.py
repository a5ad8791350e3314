"""Reads a workflow's status for the CLI, the HTTP API, MCP and the dashboard.

The number of reads is bounded, however many steps, children and signals there are. Any program can write the rows, so
a malformed one is reported in its place, and texts are truncated.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice, starmap
from typing import TYPE_CHECKING, Any

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import CorruptRecord, InvalidArgument
from telha_queue.facade.unfinished import is_lingering
from telha_queue.gathers import StoredGather
from telha_queue.job import FINISHED_STATES, JobRecord, JobState
from telha_queue.model.workflow_rows import MAX_NAME_BYTES, Rows
from telha_queue.render import agents
from telha_queue.render.text import excerpt
from telha_queue.render.workflows import (
    CHILD_STATES,
    MAX_STEP,
    PAGE_CHILDREN,
    PAGE_STEPS,
    Child,
    ChildCounts,
    Children,
    RetryAdvice,
    RunningStep,
    Signal,
    StepStatus,
    Value,
    WorkflowStatus,
    has_rows,
    running_phrase,
    wait_phrase,
)
from telha_queue.workflows.activity import read_activity
from telha_queue.workflows.child_counts import combine, read_tally
from telha_queue.workflows.children import children_at
from telha_queue.workflows.control import is_released
from telha_queue.workflows.history import last_stored_number
from telha_queue.workflows.steps import Step, decode_step, last_retry
from telha_queue.workflows.waits import MAX_SIGNALS

if TYPE_CHECKING:
    from telha_queue.render.source import Source

_LISTED_SIGNALS = 20
_SEARCHED_STEPS = 1000
_VALUE_BYTES = 65 * 1024
"""More than any preview needs."""
_ERROR_CHARS = 1000
_TYPE_CHARS = 500
_FAILURE_EVENTS = ("failed", "dead", "completed")
"""The ends of an attempt in which a step may have raised."""


def read_status(
    queue: Source, job: JobRecord, first_step: int | None = None, limit: int = PAGE_STEPS
) -> WorkflowStatus | None:
    """Return a workflow's status, with `limit` steps from number `first_step`, or by default the last ones.

    Returns None, after one read, if the job has no steps or signals, or if the caller may not read them.
    """
    return _Reader(queue, job).status(first_step, limit) if has_rows(queue, job) else None


def read_children(queue: Source, job: JobRecord, number: int, start: int = 0, limit: int = PAGE_CHILDREN) -> Children:
    """Return up to `limit` children of a step, from position `start`. Raises InvalidArgument for an unknown step."""
    reader = _Reader(queue, job)
    return reader.children(reader.require_step(number), start, limit)


def read_value(queue: Source, job: JobRecord, number: int) -> bytes:
    """Return the whole JSON value of a step, empty if it has none. Raises InvalidArgument for an unknown step."""
    return _Reader(queue, job).require_step(number).value


def count_enqueued(queue: Source, job: JobRecord, number: int) -> int | None:
    """Return how many children a step has enqueued, or None if the step no longer exists."""
    try:
        return _Reader(queue, job).require_step(number).enqueued
    except InvalidArgument:
        return None


class _Reader:
    """Builds one `WorkflowStatus` from a workflow's rows, which a worker may be changing meanwhile."""

    def __init__(self, queue: Any, job: JobRecord) -> None:
        self._queue, self._job, self._now_us = queue, job, queue.now_us()
        self._rows = Rows(queue, job.scope, job.job_id)
        self._data = queue.data(STEPS_FAMILY)
        rewind = self._rows.get(self._rows.rewind)
        self._rewind_to = MAX_STEP + 1 if rewind is None else int.from_bytes(rewind[:4])

    def status(self, first_step: int | None, limit: int) -> WorkflowStatus:
        # The open step is read first. If it ends meanwhile, it is found again among the stored ones.
        open_row, last_stored = self._rows.get(self._rows.open_step), last_stored_number(self._rows)
        step = open_step = children = counts = None
        if open_row is not None:
            step = _decode(open_row)
            if step is None or step.number > last_stored or self._is_overtaken(step):
                open_step = self._describe(last_stored + 1 if step is None else step.number, step)
                if step is not None and step.type in ("gather", "first"):
                    children, counts = self._open_gather(step, StoredGather.of(open_row))
        last_step = last_stored if open_step is None else max(open_step.number, last_stored)
        first = min(max(last_step - limit + 1 if first_step is None else first_step, 1), MAX_STEP)
        steps = [step for step in islice(self._stored(first, limit), limit) if step.number <= last_stored]
        if open_step is not None and open_step.number >= first:
            steps = sorted([*steps, open_step], key=lambda step: step.number)[:limit]
        next_step = steps[-1].number + 1 if steps and steps[-1].number < last_step else None
        is_delayed = (self._job.not_before or 0) > self._now_us and is_released(self._job)
        is_waiting = open_step is not None and open_step.state == "waiting"
        is_suspended = is_waiting and is_delayed
        lingers = is_waiting and step is not None and is_lingering(self._job, step.type, step.lease)
        running, running_count = self._running() if self._job.state is JobState.LEASED else ((), 0)
        if running:
            activity = running_phrase(running[0], running_count)
        elif is_delayed and (deferred := self._awaited_clean_up()):
            is_suspended = True
            activity = f"waits for its deferred job {deferred.job_id} ({deferred.kind}) to run or be cancelled"
        elif self._job.dead_reason == "cancelled" and not is_waiting and (hung := self._running()[0]):
            activity = f'was running the step "{hung[0].name}"'
        elif open_step is not None and (is_suspended or lingers):
            activity = wait_phrase(open_step, self._now_us, _gather_phrase(open_step, counts) if counts else "")
        elif step is not None and self._has_died_after(step):
            activity = self._progress(None, last_stored)
        else:
            activity = self._progress(open_step, last_stored)
        signals = [*islice(self._signals(), _LISTED_SIGNALS + 1)]
        listed, has_more = signals[:_LISTED_SIGNALS], len(signals) > _LISTED_SIGNALS
        status = WorkflowStatus(
            activity, is_suspended, last_step, steps, next_step, open_step, children, listed, has_more
        )
        return status._replace(
            has_restarted=status.usage is not None and self._has_restarted(steps),
            retry=self._retry_advice() if self._job.state is JobState.DEAD else None,
            running=running,
            running_count=running_count,
            counts=counts,
        )

    def _open_gather(self, step: Step, gather: StoredGather | None) -> tuple[Children, ChildCounts | None]:
        """Return the first page of children, to which the dead ones that are known from later pages are added."""
        children = self.children(step, 0, PAGE_CHILDREN)
        if gather is None:
            return children, None
        tally = read_tally(self._queue, self._job, gather)
        later = sorted({each for each in tally.dead if children.positions.stop <= each < step.enqueued})
        jobs = children_at(self._queue, self._job.scope, self._job.job_id, step, later)
        rows = [*children.rows, *(child for child in map(Child, later, jobs) if child.state == "dead")]
        rows.sort(key=lambda child: CHILD_STATES.index(child.state))
        return children._replace(rows=rows), combine([tally], step.children, self._now_us)

    def _running(self) -> tuple[tuple[RunningStep, ...], int]:
        """Return the oldest running steps, and the number of all."""
        activity = read_activity(self._rows, self._job)
        steps = (RunningStep(_text(name), at, max(self._now_us - at, 0)) for name, at in activity.running)
        return tuple(steps), activity.running_count

    def _awaited_clean_up(self) -> JobRecord | None:
        """Return the job that was deferred before a retry, if the workflow has suspended itself until that ends."""
        for _, key in islice(self._rows.scan(self._rows.deferred, page_rows=1), 1):
            job: JobRecord | None = self._queue.get_by_idempotency_key(self._job.scope, key.decode(errors="replace"))
            if job is not None and job.state not in FINISHED_STATES and self._job.job_id not in job.waits_for:
                return job
        return None

    def _has_restarted(self, steps: list[StepStatus]) -> bool:
        first = steps[0] if steps[0].number == 1 else _decode(self._rows.get(self._rows.step(1)))
        return first is not None and first.type == "restart"

    def _retry_advice(self) -> RetryAdvice | None:
        """Choose the earliest step that defeats a plain retry. The error's text is not used: it can quote a model."""
        obstacles = [step for step in (self._first_defer(), self._recorded_retry_step()) if step is not None]
        return RetryAdvice(min(obstacles, key=lambda step: step.number)) if obstacles else None

    def _recorded_retry_step(self) -> StepStatus | None:
        """Return the step from which the worker has advised a retry, if it is still stored."""
        number = read_activity(self._rows, self._job).retry_step
        if number is None or not 1 <= number <= MAX_STEP:
            return None
        step = self._describe(number, _decode(self._rows.get(self._rows.step(number))))
        return step if step.may_run_again else None

    def _has_died_after(self, step: Step) -> bool:
        """Whether a step failed in an earlier attempt than the last, which has died of something else."""
        is_earlier = 0 < step.lease < self._job.lease_generation
        return is_earlier and step.error is not None and self._job.state is JobState.DEAD

    def _is_overtaken(self, step: Step) -> bool:
        """Whether a step still waits, although steps that overlap it have been stored with later numbers."""
        return step.type != "step" and self._rows.get(self._rows.step(step.number)) is None

    def _first_defer(self) -> StepStatus | None:
        """Return the `defer` step at which a plain retry would stop, if there is one among the first 1,000 steps."""
        if not self._data.scan(self._rows.deferred, limit=1) and not last_retry(self._job):
            return None  # only a retry deletes those rows
        steps = islice(self._decoded(1, _SEARCHED_STEPS // 10), _SEARCHED_STEPS)
        defers = (self._describe(number, step) for number, step in steps if step and step.type == "defer")
        return next((step for step in defers if step.state == "completed"), None)

    def require_step(self, number: int) -> Step:
        for key in (self._rows.open_step, self._rows.step(number)) if 1 <= number <= MAX_STEP else ():
            step = _decode(self._rows.get(key))
            if step is not None and step.number == number:
                return step
        raise InvalidArgument(f"job {self._job.job_id} has no step {number}; give the number of a stored step")

    def children(self, step: Step, start: int, limit: int) -> Children:
        positions = range(start, min(start + limit, step.enqueued))
        jobs = children_at(self._queue, self._job.scope, self._job.job_id, step, positions)
        rows = [*map(Child, positions, jobs)]
        rows.sort(key=lambda child: CHILD_STATES.index(child.state))
        following = positions.stop if positions.stop < step.enqueued else None
        return Children(self._describe(step.number, step), positions, rows, following)

    def _stored(self, first: int, page_rows: int) -> Iterator[StepStatus]:
        return starmap(self._describe, self._decoded(first, page_rows))

    def _decoded(self, first: int, page_rows: int) -> Iterator[tuple[int, Step | None]]:
        for key, row in self._rows.scan(self._rows.steps, page_rows, self._rows.step(first - 1)):
            if key >= self._rows.open_step:
                return
            number = int.from_bytes(key.removeprefix(self._rows.steps)[:4].ljust(4, b"\0"))
            yield number, _decode(row) if key == self._rows.step(number) else None

    def _signals(self) -> Iterator[Signal]:
        prefix = self._rows.mailbox
        for key, value in self._rows.scan(prefix, _LISTED_SIGNALS + 1):
            name, _, order = key.removeprefix(prefix).partition(b"\0")
            yield Signal(_text(name.decode(errors="replace")), int.from_bytes(order[:8]), _value(value))

    def _describe(self, number: int, step: Step | None) -> StepStatus:
        if step is None:
            return StepStatus(number, "unreadable")
        return StepStatus(
            number,
            "discarded" if number >= self._rewind_to else self._state(step),
            _text(step.type),
            _text(step.name),
            step.started_at,
            step.ended_at or None,
            max(self._end(step) - step.started_at, 0),
            step.until or None,
            tuple(map(_text, step.signals[:MAX_SIGNALS])),
            _text(step.received) if step.received else None,
            step.children,
            _text(step.error, _ERROR_CHARS) if step.error else None,
            _value(step.value) if step.value else None,
            _text(step.expects, _TYPE_CHARS) or None,
            agents.read_step(step.name, step.value, step.exception) if step.type == "step" else agents.NOT_AN_AGENT,
        )

    def _state(self, step: Step) -> str:
        if step.error is not None:
            return "handled" if step.ended_at is not None or self._job.state is JobState.COMPLETED else "failed"
        if step.ended_at is None:
            return "stopped" if self._job.state in FINISHED_STATES else "waiting"
        if step.type == "gather" and step.completed < step.children and 0 < (step.until or 0) <= step.ended_at:
            return "timed out"
        return "timed out" if step.type == "wait" and step.received is None else "completed"

    def _end(self, step: Step) -> int:
        """Return when a step ended, or the present. The row of a failed step does not say, but the job's trail does."""
        if step.ended_at:
            return step.ended_at
        ends = [e.at for e in self._job.events if e.transition in _FAILURE_EVENTS and e.at >= step.started_at]
        if step.error is not None and ends:
            return ends[0 if step.type == "step" else -1]  # only a plain step starts anew with each attempt
        end: int = self._job.ended_at or self._now_us
        return end

    def _progress(self, open_step: StepStatus | None, last_stored: int) -> str:
        """Say where a workflow that is not suspended is running, will resume, or has died."""
        state = self._job.state
        if state is JobState.COMPLETED:
            return ""
        verb = {JobState.LEASED: "is running", JobState.DEAD: "stopped"}.get(state, "will resume")
        if self._rewind_to <= MAX_STEP:
            return f"{verb} at step {self._rewind_to}"
        if open_step is not None:
            has_failed = state is JobState.DEAD and open_step.state == "failed"
            return f"{'failed' if has_failed else verb} at {open_step.title}"
        last = next(self._stored(last_stored, 1), None) if last_stored else None
        return "" if last is None else f"{verb} past {last.title}"


def _gather_phrase(step: StepStatus, counts: ChildCounts) -> str:
    by_state, total = counts.by_state, counts.total
    dead = f"; {by_state[JobState.DEAD]:,} dead" if by_state[JobState.DEAD] else ""
    awaited = "the first" if step.type == "first" else f"{by_state[JobState.PENDING] + by_state[JobState.LEASED]:,}"
    return f"waits for {awaited} of {total:,} {'child' if total == 1 else 'children'}{dead}"


def _decode(row: bytes | None) -> Step | None:
    try:
        return None if row is None else decode_step(row)
    except CorruptRecord:
        return None


def _text(text: str, chars: int = MAX_NAME_BYTES) -> str:
    return excerpt(text, chars)


def _value(value: bytes) -> Value:
    return Value(value[:_VALUE_BYTES], len(value))
