"""Runs a gather step: enqueues its children, waits for them and stores each result in a row of its own."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import timedelta
from functools import partial
from itertools import chain, islice
from typing import Any, NoReturn
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import BacklogFull, IdempotencyConflict, InvalidArgument, InvalidTransition, UniqueConflict
from telha_queue.facade.batching import batches
from telha_queue.gathers import DIRECT_CHILDREN, GatherReader
from telha_queue.job import JobRecord, JobSpec, JobState, shown_error, was_replaced, worker_death
from telha_queue.membership import DEADLINE_PASSED, PARENT_ENDED, RACE_LOST, cancelled_for
from telha_queue.model.workflow_rows import child_keys
from telha_queue.tasks.codecs.typed import explain
from telha_queue.transaction import Transaction
from telha_queue.workflows.child_counts import counter, new_tally
from telha_queue.workflows.child_specs import Inheritance, admitted, checked_digest
from telha_queue.workflows.children import (
    ChildFailed,
    TaskSpec,
    cancel_children,
    child_key,
    children_at,
    end_timer,
    new_generation,
    timer_key,
)
from telha_queue.workflows.control import RECHECK_SECS, SAMPLE_HEADER, wake_after, wake_after_children, watch
from telha_queue.workflows.inputs import DIGEST_BYTES, child_digest, match_children, value_digest
from telha_queue.workflows.layouts import spec_call
from telha_queue.workflows.replay import (
    DETERMINISM_HINT,
    POLL_SECS,
    InvalidStep,
    Replay,
    StepMismatch,
    Suspended,
    may_have_rows,
)
from telha_queue.workflows.shared_children import SharedChildren
from telha_queue.workflows.steps import Step, last_retry
from telha_queue.workflows.waits import deadline_of

_ROW_DIGESTS = 32
"""Few enough for any `max_payload_bytes` in which a step fits."""
_UNKNOWN = bytes(DIGEST_BYTES)
"""Replaces a missing digest. A gather that release 0.2.0 stored has none."""
_MAX_ERROR_CHARACTERS = 1000
_FEW_CHILDREN = 900
"""This many children, or their results, fit in the transaction that suspends or ends their step."""


class Gather:
    """One run's work on a gather. A child keeps the position of its enqueue, even if a later run reorders the specs."""

    step_type = "gather"

    def __init__(self, replay: Replay, timeout_secs: float | timedelta | None, *, partial: bool = False) -> None:
        self._replay, self._timeout_secs, self._is_partial = replay, timeout_secs, partial
        self._parent = replay.job.record
        self._unfinished: list[UUID] = []
        self._dead: dict[int, bytes] = {}
        """The encoded failures by position. Only a partial gather stores them, as it ends."""
        self._early_failures: dict[int, bytes] = {}
        """Those that were stored although the step has not ended. Their children are read again."""
        self._leased = 0
        self._is_admitted = False
        """Whether this run has had to exceed a `waiting` limit."""
        self._inheritance = Inheritance(self._parent)
        self._shared = SharedChildren(replay)
        self._to_retry: list[UUID] = []
        self._results: dict[int, bytes] = {}
        self._stored_digests: dict[int, bytes] = {}
        self._is_retried = self._is_late = False

    def run(self, name: str, specs: Sequence[JobSpec]) -> dict[int, Any]:
        """Return the outcomes by the index of their specs, in that order. See `Flow.gather`."""
        replay, self._label = self._replay, f"{self.step_type} {name!r}"
        with replay.halting():
            digests = [checked_digest(self._label, spec, replay.job.scope) for spec in specs]
        self.step = replay.begin(self.step_type, name, value_digest(b"".join(sorted(digests))), spec_call(specs))
        replay.raise_stored(self.step)
        with replay.halting():
            is_new = not self.step.generation
            self._match(specs, digests)
            if is_new:
                self._delete_earlier_results()
                self._start_and_suspend()
            if self.step.ended_at is not None or (failure := self._advance()) is None:
                return self._values()
        replay.fail(self.step, failure)
        try:
            raise failure
        finally:
            del failure  # its traceback refers to this frame

    def _match(self, specs: Sequence[JobSpec], digests: Sequence[bytes]) -> None:
        step = self.step
        if step.generation:
            self._load(len(specs))
        else:
            until = None if self._timeout_secs is None else deadline_of(step, "timeout_secs", self._timeout_secs)
            self.step = step._replace(children=len(specs), generation=new_generation(), until=until)
        if not self.step.shares and any(spec.unique is not None for spec in specs):
            self.step = self.step._replace(shares=True)
        indexes = match_children(digests, [*map(self._stored_digests.get, range(step.enqueued))])
        if indexes is None:
            raise StepMismatch(f"the children of {self._label} have changed and moved; {DETERMINISM_HINT}")
        self._indexes = indexes
        self._specs, self._digests = [specs[each] for each in indexes], [digests[each] for each in indexes]

    def _delete_earlier_results(self) -> None:
        """An interrupted withdrawal of a failed gather may have left its results under this number."""
        if may_have_rows(self._replay.job):
            self._replay.delete_results(self.step.number)

    def _load(self, children: int) -> None:
        rows, step = self._replay.rows, self.step
        if step.children != children:
            raise StepMismatch(
                f"{self._label} has {children} children, but was stored with {step.children}; {DETERMINISM_HINT}"
            )
        failures = self._early_failures if step.ended_at is None else self._dead
        for key, row in islice(rows.scan(prefix := rows.results(step.number)), children):
            position = int.from_bytes(key.removeprefix(prefix)[:4])
            (failures if key == rows.failure(step.number, position) else self._results)[position] = row
        if failures and not self._is_partial:
            raise StepMismatch(f"{self._label} has stored the failure of a child; restore partial=True")
        for key, row in rows.scan(rows.digests(step.number, step.generation)):
            digests = (row[start : start + DIGEST_BYTES] for start in range(0, len(row), DIGEST_BYTES))
            self._stored_digests.update(enumerate(digests, int.from_bytes(key[-4:])))
            if len(self._stored_digests) == step.enqueued:
                break

    def _advance(self) -> ChildFailed | None:
        """End the step if it has its outcomes, or return the failure if all children have ended. Otherwise suspend."""
        retry_event = last_retry(self._parent)
        self._is_retried = retry_event > self.step.retry_event
        self._apply_deadline()
        last_rows = self._collect()
        has_ended = not self._unfinished and self.step.enqueued == self.step.children and not self._dead
        if not has_ended or len(last_rows) > _FEW_CHILDREN:
            self._store(last_rows)
            last_rows = []
        self._retry_children()
        self.step = self.step._replace(retry_event=max(retry_event, self.step.retry_event))
        has_room = self._is_late or self._enqueue()
        self.step = self.step._replace(completed=len(self._results))
        self._refuse_cycle()
        self._store_counts()
        if not has_room:
            self._suspend(POLL_SECS, self._wake_jobs() if self._is_admitted else [])
        if self._unfinished:
            self._suspend(self._recheck_secs(), [*self._wake_jobs(), watch(self._parent, self.step)])
        self._end_timer()
        if self._is_partial or not self._dead:
            failures = ((self._replay.rows.failure(self.step.number, each), row) for each, row in self._dead.items())
            for batch in batches(failures, lambda pair: len(pair[1])):
                self._store(batch)
            self.step = self._replay.end(self.step, rows=last_rows)
            return None
        failure = self._failure(min(self._dead, key=self._indexes.__getitem__))
        failure.add_note(f"{len(self._dead)} of {self.step.children} children are dead")
        return failure

    def _refuse_cycle(self) -> None:
        """Only a shared job can close a cycle. Each workflow has stored its links by now, so the last one finds it."""
        if not (self.step.shares and self._unfinished):
            return
        awaited, waiters = set(self._unfinished), GatherReader.of_queue(self._replay.queue).waiters(self._parent)
        for job_id in chain([self._parent.job_id], waiters):
            if job_id in awaited:
                raise InvalidStep(
                    f"a child of {self._label} has the unique key of job {job_id}, which is this workflow or waits "
                    "for it, so neither could finish; give the child another key, or use flow.start"
                )

    def _store_counts(self) -> None:
        """Store what this run has seen of a large gather, and start the job that keeps those counts current."""
        replay, step = self._replay, self.step
        if step.children <= DIRECT_CHILDREN:
            return
        completed, dead = len(self._results), len(self._dead)
        pending = step.children - self._leased - completed - dead
        tally = new_tally(step.generation, [pending, self._leased, completed, dead], self._dead, replay.queue.now_us())
        with replay.writing() as tx:
            tx.put(STEPS_FAMILY, replay.rows.child_counts, tally.encode(replay.queue.config.max_payload_bytes))
        if self._unfinished:
            with suppress(BacklogFull), replay.writing() as tx:  # the workflow then polls, and counts for itself
                tx.enqueue_many(self._parent.scope, [counter(self._parent, step)])

    def _recheck_secs(self) -> float:
        """Return the longest suspension, which lets the workflow store each result before `purge_after_secs`.

        Otherwise the gather's children would outlast that age, and a job that it only shares could be purged unread.
        """
        return min(RECHECK_SECS, self._replay.queue.config.purge_after_secs / 2 or RECHECK_SECS)

    def _wake_jobs(self) -> list[JobSpec]:
        return [wake_after_children(self._parent, self._unfinished)]

    # The deadline

    def _apply_deadline(self) -> None:
        """Cancel the children if their time is up. An operator's retry gives them that time again."""
        now_us, secs = self._replay.queue.now_us(), self._timeout_secs
        if self._is_retried and self.step.until is not None:
            self._end_timer()
            until = None if secs is None else deadline_of(self.step._replace(started_at=now_us), "timeout_secs", secs)
            self.step = self.step._replace(until=until)
        if self.step.until is not None and self.step.until <= now_us:
            self._is_late = True
            self._cancel(DEADLINE_PASSED)

    def _cancel(self, reason: str) -> None:
        cancel_children(self._replay.queue, self._parent.scope, self._parent.job_id, self.step, reason)

    def _suspend(self, delay_secs: float, jobs: list[JobSpec]) -> NoReturn:
        """A timer cancels the children at the deadline, even if no slot is free."""
        if (until := self.step.until) is not None:
            delay_secs = min(delay_secs, max(until - self._replay.queue.now_us(), 0) / 1_000_000)
            key = timer_key(self._parent.job_id, self.step)
            if self._replay.queue.get_by_idempotency_key(self._parent.scope, key) is None:  # the key may have expired
                jobs.append(wake_after(self._parent)._replace(not_before=until, idempotency_key=key))
        self._replay.suspend(self.step, delay_secs, [*map(admitted, jobs)] if self._is_admitted else jobs)

    def _end_timer(self) -> None:
        end_timer(self._replay.queue, self._parent.scope, self._parent.job_id, self.step)

    def _ended_in_time(self, child: JobRecord) -> bool:
        return self.step.until is None or (child.ended_at or 0) <= self.step.until

    # Outcomes

    def _collect(self) -> list[tuple[bytes, bytes]]:
        """Store the new outcomes, except the last batch, which is returned because it may share the step's write."""
        last: list[tuple[bytes, bytes]] = []
        for batch in batches(self._new_rows(self._undecided()), lambda pair: len(pair[1])):
            self._store(last)
            last = batch
        return last

    def _store(self, rows: list[tuple[bytes, bytes]]) -> None:
        if rows:
            with self._replay.writing(is_progress=True) as tx:
                for key, row in rows:
                    tx.put(STEPS_FAMILY, key, row)

    def _undecided(self) -> Iterable[tuple[int, JobRecord | None]]:
        """Yield the children without an outcome, by position. None is one that is purged, or too late to enqueue."""
        step, decided = self.step, self._results.keys() | self._dead.keys()
        for position, child in self._read([each for each in range(step.enqueued) if each not in decided]):
            if self._specs[position].unique is not None and self._must_start_again(position, child):
                child = self._start_shared(position)
            elif child is None and position not in self._early_failures:
                child = self._replace_purged(position)
            yield position, child
        if self._is_late:
            yield from ((each, None) for each in range(step.enqueued, step.children) if each not in decided)

    def _read(self, positions: Sequence[int]) -> Iterator[tuple[int, JobRecord | None]]:
        children = children_at(self._replay.queue, self._parent.scope, self._parent.job_id, self.step, positions)
        return zip(positions, children, strict=True)

    def _new_rows(self, children: Iterable[tuple[int, JobRecord | None]]) -> Iterator[tuple[bytes, bytes]]:
        for position, child in children:
            if position in self._early_failures:
                if child is None:  # retention purges a child once its failure is stored
                    self._dead[position] = self._early_failures[position]
                    continue
                if child.state is not JobState.DEAD:
                    self._replay.delete_rows([self._replay.rows.failure(self.step.number, position)])
            is_unique = self._specs[position].unique is not None
            if child is None and position < self.step.enqueued:
                self._record_failure(position, None, "purged", "its outcome is unknown")
            elif child is None or not self._ended_in_time(child):
                self._record_failure(position, child, "deadline", DEADLINE_PASSED)
            elif child.state is JobState.COMPLETED:
                if not is_unique and self._stored_digests.get(position) not in (None, _UNKNOWN, child_digest(child)):
                    self._reject_foreign(child.job_id)  # the child's key had expired
                self._results[position] = child.result or b""
                yield self._replay.rows.result(self.step.number, position), self._results[position]
            elif child.state is not JobState.DEAD and self._is_late:  # a shared child goes on for its own workflow
                self._record_failure(position, child, "deadline", DEADLINE_PASSED)
            elif child.state is not JobState.DEAD:
                self._unfinished.append(child.job_id)
                self._leased += child.state is JobState.LEASED
            elif not is_unique and self._retries(child):
                self._to_retry.append(child.job_id)
                self._unfinished.append(child.job_id)
            else:
                reason = "deadline" if cancelled_for(child, DEADLINE_PASSED) else child.dead_reason or ""
                self._record_failure(position, child, reason, shown_error(child), worker_death(child))

    def _retries(self, dead: JobRecord) -> bool:
        """Whether a dead child runs again, because its workflow was retried or had only cancelled it by ending."""
        if self._is_late:
            return False
        return (self._is_retried and not self._is_partial) or cancelled_for(dead, PARENT_ENDED)

    def _record_failure(
        self, position: int, child: JobRecord | None, reason: str, error: str | None, death: str | None = None
    ) -> None:
        limit_bytes = self._replay.queue.config.max_payload_bytes
        if self._is_partial and error:  # an escaped character has up to 12 bytes
            error = error[: min(_MAX_ERROR_CHARACTERS, limit_bytes // 24)]
        fields = [str(child.job_id if child else UUID(int=0)), reason, error]
        if death and len(json.dumps([*fields, death])) <= limit_bytes:
            fields.append(death)
        self._dead[position] = json.dumps(fields).encode()

    def _failure(self, position: int) -> ChildFailed:
        job_id, reason, error, *optional = json.loads(self._dead[position])
        kind, death = self._specs[position].kind, optional[0] if optional else None
        return ChildFailed(UUID(job_id), kind=kind, dead_reason=reason, error=error, worker_death=death)

    def _values(self) -> dict[int, Any]:
        values: dict[int, Any] = {}
        for position, result in self._results.items():
            spec = self._specs[position]
            try:
                values[self._indexes[position]] = spec.decode_result(result) if isinstance(spec, TaskSpec) else result
            except ValueError as error:
                if not result:
                    raise InvalidStep(
                        f"a child of {self._label} stored no result: {spec.kind} needs keeps_result and, "
                        "if it calls completing(), a value for that call"
                    ) from None
                raise StepMismatch(
                    f"the result of child {position} of {self._label} does not match the return "
                    f"annotation of {spec.kind}: {explain(error)}"
                ) from None
        values = self._replay.ordered(values) | {self._indexes[each]: self._failure(each) for each in self._dead}
        return {index: values[index] for index in self._expected()}

    def _expected(self) -> Iterable[int]:
        """Return the indexes of the specs that have an outcome once the step has ended."""
        return range(self.step.children)

    # Starting children

    def _start_and_suspend(self) -> None:
        """Start a new gather and release the workflow in one write, or return with nothing written.

        It returns if a backlog is full, or the gather needs several writes, a timer, a wake job for each child or the
        outcome of a unique key.
        No job can have the key of a child yet, because this write is the first to reveal the generation.
        """
        replay, parent, positions = self._replay, self._parent, range(self.step.children)
        is_plain = self.step.type == "gather" and self.step.until is None and not self.step.shares
        if not is_plain or not 0 < len(positions) <= _FEW_CHILDREN:
            return
        step = self.step._replace(enqueued=len(positions), retry_event=last_retry(parent))
        if len(next(self._batches(positions))) < len(positions):
            return
        *others, last = self._keyed(positions)
        # A job without dependents is cheaper to finish, and the last child usually ends last.
        wake = wake_after(parent)._replace(depends_on=[last], headers={SAMPLE_HEADER: "1"} if others else None)
        with suppress(BacklogFull, InvalidArgument):  # the general path names an invalid child by its position
            with replay.releasing(self._recheck_secs()) as tx:
                tx.extend(parent, resets_attempts=True)
                tx.enqueue_many(parent.scope, others)  # a list without dependencies is validated in compiled code
                tx.enqueue_many(parent.scope, [last, wake, watch(parent, step)])
                self._put_digests(tx, step, positions)
                replay.put_open(tx, step)
            raise Suspended

    def _retry_children(self) -> None:
        for job_id in self._to_retry:  # an operator may have been faster
            with suppress(InvalidTransition), self._starting(self.step, is_admitted=True) as tx:
                tx.retry(self._parent.scope, job_id)

    @contextmanager
    def _starting(self, step: Step, *, is_admitted: bool = False) -> Iterator[Transaction]:
        """Open a transaction that starts children, and arranges to cancel them."""
        watcher = watch(self._parent, step)
        with self._replay.writing(is_progress=True) as tx:
            tx.enqueue_many(self._parent.scope, [admitted(watcher) if is_admitted else watcher])
            self._replay.put_open(tx, step)
            yield tx

    def _must_start_again(self, position: int, child: JobRecord | None) -> bool:
        """Whether a child with a unique key needs another job. Its fate in another workflow must not fail this one."""
        if self._is_late:
            return False
        if child is None:
            return position not in self._early_failures
        if was_replaced(child):  # its stale work would overwrite the newer job's; only a retry by its id runs it
            return False
        is_shared = child.idempotency_key != child_key(self._parent.job_id, self.step, position)
        is_abandoned = is_shared and cancelled_for(child, PARENT_ENDED, DEADLINE_PASSED, RACE_LOST)
        return child.state is JobState.DEAD and (is_abandoned or self._retries(child))

    def _start_shared(self, position: int) -> JobRecord:
        [spec] = self._keyed([position])
        starting = partial(self._starting, self.step, is_admitted=True)
        with self._unique_errors():
            return self._shared.start_again(self.step, position, spec, starting)

    @contextmanager
    def _unique_errors(self) -> Iterator[None]:
        try:
            yield
        except UniqueConflict as conflict:
            if conflict.job_id == self._parent.job_id:
                raise InvalidStep(f"a child of {self._label} has this workflow's unique key; omit that child") from None
            raise InvalidStep(f"a child of {self._label} cannot share a job of another kind: {conflict}") from None

    def _replace_purged(self, position: int) -> JobRecord | None:
        """A child that was purged before its result was stored runs again, but only on request."""
        if not self._is_retried:
            if self._is_partial or self.step_type == "first":
                return None
            raise InvalidStep(
                f"child {position} of {self._label} was purged before the workflow had its result; "
                "retry the workflow to run that child again"
            )
        return self._start_children(self.step, [position], is_admitted=True)[0]

    def _enqueue(self) -> bool:
        """Enqueue the remaining children. Returns False if a backlog has no room for all of them.

        A backlog may consist of workflows that wait for room, so a gather without an unfinished child always gets one.
        """
        if all(map(self._enqueue_batch, self._batches(range(self.step.enqueued, self.step.children)))):
            return True
        if not self._unfinished:
            self._is_admitted = self._enqueue_batch([self.step.enqueued], is_admitted=True)
        return self.step.enqueued == self.step.children

    def _batches(self, positions: range) -> Iterator[list[int]]:
        return batches(positions, lambda position: len(self._specs[position].payload))

    def _enqueue_batch(self, positions: list[int], *, is_admitted: bool = False) -> bool:
        step = self.step._replace(enqueued=positions[-1] + 1)
        try:
            children = self._start_children(step, positions, is_admitted=is_admitted)
        except BacklogFull:
            half = len(positions) // 2
            return half > 0 and self._enqueue_batch(positions[:half]) and self._enqueue_batch(positions[half:])
        self.step = step
        self._unfinished += [child.job_id for child in children]
        return True

    def _start_children(self, step: Step, positions: list[int], *, is_admitted: bool) -> list[JobRecord]:
        """Enqueue the children at consecutive positions."""
        specs = self._keyed(positions)
        try:
            with self._unique_errors(), self._starting(step, is_admitted=is_admitted) as tx:
                tx.enqueue_many(self._parent.scope, [*map(admitted, specs)] if is_admitted else specs)
                self._put_digests(tx, step, positions)
        except IdempotencyConflict as conflict:
            self._reject_foreign(conflict.job_id)
        children, shared = tx.jobs[-len(positions) :], {}
        for position, spec, child in zip(positions, specs, children, strict=True):
            if child.idempotency_key != spec.idempotency_key:
                shared[position] = child.job_id
            elif not child.is_new:
                self._reject_foreign(child.job_id)
        self._shared.link(step, shared)
        return children

    def _put_digests(self, tx: Transaction, step: Step, positions: Sequence[int]) -> None:
        prefix = self._replay.rows.digests(step.number, step.generation)
        self._stored_digests.update((each, self._digests[each]) for each in positions)
        for row in range(positions[0] // _ROW_DIGESTS, positions[-1] // _ROW_DIGESTS + 1):
            members = range(row * _ROW_DIGESTS, min((row + 1) * _ROW_DIGESTS, step.enqueued))
            digests = (self._stored_digests.get(each, _UNKNOWN) for each in members)
            tx.put(STEPS_FAMILY, prefix + members[0].to_bytes(4), b"".join(digests))

    def _reject_foreign(self, job_id: UUID) -> NoReturn:
        """End the workflow, because a producer that can read its children has taken the key of one."""
        with self._replay.writing() as tx:
            tx.put(STEPS_FAMILY, self._replay.rows.rewind, self.step.number.to_bytes(4))
        raise InvalidStep(
            f"job {job_id} of another producer has the key of a child of {self._label}; "
            "retry the workflow to run the step again under new keys"
        )

    def _keyed(self, positions: Sequence[int]) -> list[JobSpec]:
        keys = child_keys(self._parent.job_id, self.step.number, self.step.generation, positions)
        return [self._inheritance.child(self._specs[each], key) for each, key in zip(positions, keys, strict=True)]
