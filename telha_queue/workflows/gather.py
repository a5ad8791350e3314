"""Runs a gather step: enqueues its children, waits for them and stores each result in a row of its own."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import BacklogFull, InvalidTransition, InvalidType
from telha_queue.job import MAX_DEPENDENCIES, JobRecord, JobSpec, JobState, shown_error
from telha_queue.workflows.children import ChildFailed, TaskSpec, child_key, child_of, was_cancelled_with_parent
from telha_queue.workflows.control import RECHECK_SECS, wake_after, watch
from telha_queue.workflows.replay import POLL_SECS, InvalidStep, Replay, StepMismatch
from telha_queue.workflows.rows import batches
from telha_queue.workflows.steps import Step
from telha_queue.workflows.values import explain


def gather(replay: Replay, name: str, specs: Sequence[JobSpec]) -> list[Any]:
    """See `Flow.gather`."""
    step = replay.begin("gather", name)
    with replay.halting():
        if step.generation and step.children != len(specs):
            raise StepMismatch(
                f"gather {name!r} has {len(specs)} children, but was stored with {step.children}; "
                "compute them only from the workflow's arguments and the values of its steps"
            )
        run = _Gather(replay, step, specs)
        if step.ended_at is not None or (failure := run.advance()) is None:
            return run.values()
    replay.fail(run.step, failure)
    raise failure


class _Gather:
    """One run's work on a gather."""

    def __init__(self, replay: Replay, step: Step, specs: Sequence[JobSpec]) -> None:
        self._replay = replay
        self._parent = replay.job.record
        self._specs = specs
        self._unfinished: list[UUID] = []
        self._dead: list[JobRecord] = []
        self._results: dict[int, bytes] = {}
        trail = enumerate(self._parent.events, self._parent.events_dropped)
        retry_event = max((index for index, event in trail if event.transition == "retried"), default=0)
        self._is_retried = retry_event > step.retry_event
        step = step._replace(retry_event=max(retry_event, step.retry_event))
        if step.generation:
            rows = replay.rows.scan(replay.rows.results(step.number))
            self._results = {int.from_bytes(key[-4:]): result for key, result in rows}
            self.step = step
        else:
            self._check_specs(step.name)
            self.step = step._replace(children=len(specs), generation=self._parent.lease_generation)

    def _check_specs(self, name: str) -> None:
        for spec in self._specs:
            if not isinstance(spec, JobSpec):
                raise InvalidType(f"each child must be a task's spec(...), not {type(spec).__name__}")
            if spec.idempotency_key is not None or spec.unique is not None:
                raise InvalidStep(f"a child of gather {name!r} has an idempotency or unique key; remove it")
            if isinstance(spec, TaskSpec) and spec.scope not in (None, self._parent.scope):
                raise InvalidStep(
                    f"a child of gather {name!r} has scope {spec.scope}; children run in the workflow's scope"
                )

    def advance(self) -> ChildFailed | None:
        """End the step if every child has completed, or return the failure if all have ended. Otherwise suspend."""
        self._collect()
        has_room = self._enqueue()
        self.step = self.step._replace(completed=len(self._results))
        if not has_room:
            self._replay.suspend(self.step, POLL_SECS)
        if self._unfinished:
            # Once an even sample that includes the last child has ended, few others remain, whatever their order.
            stride = -(-len(self._unfinished) // MAX_DEPENDENCIES)
            jobs = [wake_after(self._parent, self._unfinished[::-stride]), watch(self._parent)]
            retention_secs = self._replay.queue.config.purge_after_secs  # results must be read before they are purged
            self._replay.suspend(self.step, min(RECHECK_SECS, retention_secs / 2 or RECHECK_SECS), jobs)
        if not self._dead:
            self.step = self._replay.end(self.step)
            return None
        child = self._dead[0]
        failure = ChildFailed(
            child.job_id, kind=child.kind, dead_reason=child.dead_reason or "", error=shown_error(child)
        )
        failure.add_note(f"{len(self._dead)} of {self.step.children} children are dead")
        return failure

    def _collect(self) -> None:
        """Store the results of the children that have completed since the last run."""
        for batch in batches(self._new_results(), lambda pair: len(pair[1])):
            with self._replay.writing(is_progress=True) as tx:
                for position, result in batch:
                    tx.put(STEPS_FAMILY, self._replay.rows.result(self.step.number, position), result)
            self._results.update(batch)

    def _new_results(self) -> Iterator[tuple[int, bytes]]:
        for position in range(self.step.enqueued):
            if position in self._results:
                continue
            child = self._child(position)
            if child.state is JobState.COMPLETED:
                yield position, child.result or b""
            elif child.state is not JobState.DEAD:
                self._unfinished.append(child.job_id)
            elif self._is_retried or was_cancelled_with_parent(child):
                with suppress(InvalidTransition):  # an operator was faster
                    self._replay.queue.retry(child.scope, child.job_id)
                self._unfinished.append(child.job_id)
            else:
                self._dead.append(child)

    def _child(self, position: int) -> JobRecord:
        """Return a child. One that was purged before its result was stored runs again, but only on request."""
        child = child_of(self._replay.queue, self._parent, self.step, position)
        if child is not None:
            return child
        if not self._is_retried:
            raise InvalidStep(
                f"child {position} of gather {self.step.name!r} was purged before the workflow had its result; "
                "retry the workflow to run that child again"
            )
        with self._replay.writing() as tx:
            tx.enqueue_many(self._parent.scope, [self._keyed(position)])
        return tx.jobs[1]

    def _enqueue(self) -> bool:
        """Enqueue the remaining children. Returns False if a backlog is full."""
        positions = range(self.step.enqueued, self.step.children)
        return all(map(self._enqueue_batch, batches(positions, lambda position: len(self._specs[position].payload))))

    def _enqueue_batch(self, positions: list[int]) -> bool:
        step = self.step._replace(enqueued=positions[-1] + 1)
        try:
            with self._replay.writing(is_progress=True) as tx:
                tx.enqueue_many(self._parent.scope, [watch(self._parent), *map(self._keyed, positions)])
                self._replay.put_open(tx, step)
        except BacklogFull:
            half = len(positions) // 2
            return half > 0 and self._enqueue_batch(positions[:half]) and self._enqueue_batch(positions[half:])
        self.step = step
        self._unfinished += [child.job_id for child in tx.jobs[2:]]
        return True

    def _keyed(self, position: int) -> JobSpec:
        key = child_key(self._parent, self.step, position)
        return JobSpec._make(self._specs[position])._replace(idempotency_key=key)

    def values(self) -> list[Any]:
        """Decode the results of all children."""
        values = []
        for position, spec in enumerate(self._specs):
            result = self._results[position]
            try:
                values.append(spec.decode_result(result) if isinstance(spec, TaskSpec) else result)
            except ValueError as error:
                if not result:
                    raise InvalidStep(f"a child of gather {self.step.name!r} needs keeps_result: {spec.kind}") from None
                raise StepMismatch(
                    f"the result of child {position} of gather {self.step.name!r} does not match the return "
                    f"annotation of {spec.kind}: {explain(error)}"
                ) from None
        return values
