"""Runs a gather step: enqueues its children, waits for them and stores each result in a row of its own."""

from __future__ import annotations

import secrets
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import islice
from typing import Any, NoReturn
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import BacklogFull, IdempotencyConflict, InvalidTransition
from telha_queue.facade.batching import batches
from telha_queue.job import MAX_DEPENDENCIES, JobRecord, JobSpec, JobState, shown_error
from telha_queue.scope import Scope
from telha_queue.transaction import Transaction
from telha_queue.worker.typed import explain
from telha_queue.workflows.children import ChildFailed, TaskSpec, child_key, child_of, was_cancelled_with_parent
from telha_queue.workflows.control import RECHECK_SECS, wake_after, watch
from telha_queue.workflows.inputs import DIGEST_BYTES, child_digest, match_children, value_digest
from telha_queue.workflows.replay import DETERMINISM_HINT, POLL_SECS, InvalidStep, Replay, StepMismatch
from telha_queue.workflows.steps import Step

_ROW_DIGESTS = 32
"""Few enough for any `max_payload_bytes` in which a step fits."""
_UNKNOWN = bytes(DIGEST_BYTES)
"""The digest of a child that release 0.2.0 has enqueued."""


def gather(replay: Replay, name: str, specs: Sequence[JobSpec]) -> list[Any]:
    """See `Flow.gather`."""
    with replay.halting():
        digests = [_checked_digest(name, spec, replay.job.scope) for spec in specs]
    step = replay.begin("gather", name, value_digest(b"".join(sorted(digests))))
    replay.raise_stored(step)
    with replay.halting():
        run = _Gather(replay, step, specs, digests)
        if step.ended_at is not None or (failure := run.advance()) is None:
            return replay.ordered(run.values())
    replay.fail(run.step, failure)
    raise failure


def _checked_digest(name: str, spec: JobSpec, scope: Scope) -> bytes:
    if not isinstance(spec, JobSpec):
        raise InvalidStep(f"each child of gather {name!r} must be a task's spec(...), not {type(spec).__name__}")
    if spec.idempotency_key is not None or spec.unique is not None:
        raise InvalidStep(f"a child of gather {name!r} has an idempotency or unique key; remove it")
    if isinstance(spec, TaskSpec) and spec.scope not in (None, scope):
        raise InvalidStep(f"a child of gather {name!r} has scope {spec.scope}; children run in the workflow's scope")
    try:
        return child_digest(spec)
    except (TypeError, ValueError, AttributeError):  # the enqueue says what is wrong
        return b""


class _Gather:
    """One run's work on a gather. A child keeps the position of its enqueue, even if a later run reorders the specs."""

    def __init__(self, replay: Replay, step: Step, specs: Sequence[JobSpec], digests: Sequence[bytes]) -> None:
        self._replay = replay
        self._parent = replay.job.record
        self._unfinished: list[UUID] = []
        self._dead: list[tuple[int, JobRecord]] = []
        self._to_retry: list[UUID] = []
        self._results: dict[int, bytes] = {}
        self._stored_digests: dict[int, bytes] = {}
        self._is_retried = False
        self.step = step
        if step.generation:
            self._load(len(specs))
        else:
            self.step = step._replace(children=len(specs), generation=1 + secrets.randbits(52))
        indexes = match_children(digests, [*map(self._stored_digests.get, range(step.enqueued))])
        if indexes is None:
            raise StepMismatch(f"the children of gather {step.name!r} have changed and moved; {DETERMINISM_HINT}")
        self._indexes = indexes
        self._specs, self._digests = [specs[each] for each in indexes], [digests[each] for each in indexes]

    def _load(self, children: int) -> None:
        rows, step = self._replay.rows, self.step
        if step.children != children:
            raise StepMismatch(
                f"gather {step.name!r} has {children} children, but was stored with {step.children}; {DETERMINISM_HINT}"
            )
        for key, result in islice(rows.scan(rows.results(step.number)), children):
            self._results[int.from_bytes(key[-4:])] = result
        for key, row in rows.scan(rows.digests(step.number, step.generation)):
            digests = (row[start : start + DIGEST_BYTES] for start in range(0, len(row), DIGEST_BYTES))
            self._stored_digests.update(enumerate(digests, int.from_bytes(key[-4:])))
            if len(self._stored_digests) == step.enqueued:
                break

    def advance(self) -> ChildFailed | None:
        """End the step if every child has completed, or return the failure if all have ended. Otherwise suspend."""
        trail = enumerate(self._parent.events, self._parent.events_dropped)
        retry_event = max((index for index, event in trail if event.transition == "retried"), default=0)
        self._is_retried = retry_event > self.step.retry_event
        self._collect()
        self._retry_children()
        self.step = self.step._replace(retry_event=max(retry_event, self.step.retry_event))
        has_room = self._enqueue()
        self.step = self.step._replace(completed=len(self._results))
        if not has_room:
            self._replay.suspend(self.step, POLL_SECS)
        if self._unfinished:
            # Once an even sample that includes the last child has ended, few others remain, whatever their order.
            stride = -(-len(self._unfinished) // MAX_DEPENDENCIES)
            jobs = [wake_after(self._parent, self._unfinished[::-stride]), watch(self._parent, self.step)]
            retention_secs = self._replay.queue.config.purge_after_secs  # results must be read before they are purged
            self._replay.suspend(self.step, min(RECHECK_SECS, retention_secs / 2 or RECHECK_SECS), jobs)
        if not self._dead:
            self.step = self._replay.end(self.step)
            return None
        child = min(self._dead)[1]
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
                if self._stored_digests.get(position, _UNKNOWN) not in (_UNKNOWN, child_digest(child)):
                    self._reject_foreign(child.job_id)  # the child's key had expired
                yield position, child.result or b""
            elif child.state is not JobState.DEAD:
                self._unfinished.append(child.job_id)
            elif self._is_retried or was_cancelled_with_parent(child):
                self._to_retry.append(child.job_id)
                self._unfinished.append(child.job_id)
            else:
                self._dead.append((self._indexes[position], child))

    def _retry_children(self) -> None:
        for job_id in self._to_retry:
            with suppress(InvalidTransition), self._starting(self.step) as tx:  # an operator may have been faster
                tx.retry(self._parent.scope, job_id)

    @contextmanager
    def _starting(self, step: Step) -> Iterator[Transaction]:
        """Open a transaction that starts children, and arranges to cancel them."""
        with self._replay.writing(is_progress=True) as tx:
            tx.enqueue_many(self._parent.scope, [watch(self._parent, step)])
            self._replay.put_open(tx, step)
            yield tx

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
        return self._start_children(self.step, [position])[0]

    def _enqueue(self) -> bool:
        """Enqueue the remaining children. Returns False if a backlog is full."""
        positions = range(self.step.enqueued, self.step.children)
        return all(map(self._enqueue_batch, batches(positions, lambda position: len(self._specs[position].payload))))

    def _enqueue_batch(self, positions: list[int]) -> bool:
        step = self.step._replace(enqueued=positions[-1] + 1)
        try:
            children = self._start_children(step, positions)
        except BacklogFull:
            half = len(positions) // 2
            return half > 0 and self._enqueue_batch(positions[:half]) and self._enqueue_batch(positions[half:])
        self.step = step
        self._unfinished += [child.job_id for child in children]
        return True

    def _start_children(self, step: Step, positions: list[int]) -> list[JobRecord]:
        """Enqueue the children at consecutive positions."""
        prefix = self._replay.rows.digests(step.number, step.generation)
        self._stored_digests.update((each, self._digests[each]) for each in positions)
        try:
            with self._starting(step) as tx:
                tx.enqueue_many(self._parent.scope, map(self._keyed, positions))
                for row in range(positions[0] // _ROW_DIGESTS, positions[-1] // _ROW_DIGESTS + 1):
                    members = range(row * _ROW_DIGESTS, min((row + 1) * _ROW_DIGESTS, step.enqueued))
                    digests = (self._stored_digests.get(each, _UNKNOWN) for each in members)
                    tx.put(STEPS_FAMILY, prefix + members[0].to_bytes(4), b"".join(digests))
        except IdempotencyConflict as conflict:
            self._reject_foreign(conflict.job_id)
        children = tx.jobs[-len(positions) :]
        for child in children:
            if not child.is_new:
                self._reject_foreign(child.job_id)
        return children

    def _reject_foreign(self, job_id: UUID) -> NoReturn:
        """End the workflow, because a producer that can read its children has taken the key of one."""
        with self._replay.writing() as tx:
            tx.put(STEPS_FAMILY, self._replay.rows.rewind, self.step.number.to_bytes(4))
        raise InvalidStep(
            f"job {job_id} of another producer has the key of a child of gather {self.step.name!r}; "
            "retry the workflow to run the gather again under new keys"
        )

    def _keyed(self, position: int) -> JobSpec:
        key = child_key(self._parent.job_id, self.step, position)
        return JobSpec._make(self._specs[position])._replace(idempotency_key=key)

    def values(self) -> list[Any]:
        """Decode the results of all children."""
        values: list[Any] = [None] * len(self._specs)
        for position, spec in enumerate(self._specs):
            result = self._results[position]
            try:
                values[self._indexes[position]] = spec.decode_result(result) if isinstance(spec, TaskSpec) else result
            except ValueError as error:
                if not result:
                    raise InvalidStep(f"a child of gather {self.step.name!r} needs keeps_result: {spec.kind}") from None
                raise StepMismatch(
                    f"the result of child {position} of gather {self.step.name!r} does not match the return "
                    f"annotation of {spec.kind}: {explain(error)}"
                ) from None
        return values
