"""One run of a workflow's function: matches its calls to the stored steps, and stores new ones under the lease."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import NoReturn

from telha_queue.config import MAX_SECS
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import BacklogFull, InvalidArgument, JobError, PayloadTooLarge
from telha_queue.facade import arguments as check
from telha_queue.job import JobSpec
from telha_queue.transaction import Transaction
from telha_queue.worker import ErrorRules, Job, Permanent, Released, Retry
from telha_queue.worker.execution.outcome import error_message, summarize
from telha_queue.workflows.children import cancel_children
from telha_queue.workflows.failures import describe_error, rebuild_error
from telha_queue.workflows.rows import MAX_NAME_BYTES, Rows, batches
from telha_queue.workflows.steps import Step, encode_step, load_steps

POLL_SECS = 10
"""How often a workflow runs while a full backlog rejects its children, or the job that would wake it."""
_EXPIRY_MARGIN_SECS = 1
_MAX_ERROR_CHARACTERS = 1000
_KNOWN_TRANSIENT = ErrorRules(unknown="dead")


class StepMismatch(Retry):
    """A workflow's code does not match its stored steps, so no new step has run.

    The attempt is retried, because during a deploy another worker may have the matching code.
    """


class InvalidStep(Permanent):
    """A step cannot run as written, or its value cannot be stored. The workflow dies even if it catches this."""


class Suspended(BaseException):
    """Unwinds the function of a workflow whose job has been released. `except Exception` does not catch it."""


class Replay:
    """The state of one run. Its methods block, and calls must not overlap.

    Each step is `begin`, then one of `end`, `fail` and `suspend`. An error that is not the step's own *halts* the run:
    every later call raises it again, so that catching it cannot lead the workflow down a path that is not stored.
    """

    def __init__(self, job: Job) -> None:
        self.job = job
        self.queue = job.queue
        self.rows = Rows(job.queue, job.scope, job.job_id)
        self._stored: deque[Step] = deque()
        """The steps that remain to be replayed. The last may be waiting."""
        self._last_number = 0
        self._has_open_row = False
        self._active: str | None = None
        self._failed: tuple[Step, Exception] | None = None
        self._handled: list[tuple[Step, Exception]] = []
        """The steps that are stored with an error, which no attempt runs again."""
        self._halt: BaseException | None = None
        if job.record.lease_generation > 1:
            self._load()

    def _load(self) -> None:
        rewound = []
        for step, is_rewound in load_steps(self.rows):
            self._has_open_row = step.ended_at is None
            if is_rewound:
                rewound.append(step)
            elif step.ended_at is not None:
                self._stored.append(step)
                self._last_number = step.number
            elif step.type != "step":  # nothing of a failed step is stored, so a corrected deploy may replace it
                self._stored.append(step._replace(error=None))
        if rewound:
            self._delete(rewound)

    def _delete(self, steps: Sequence[Step]) -> None:
        """Delete steps that must run again. The request to do so goes in the same write as the last of them."""
        for step in steps:
            if step.type == "gather":
                if step.ended_at is None:
                    cancel_children(self.queue, self.job.record, step)
                self._delete_rows(key for key, _ in self.rows.scan(self.rows.results(step.number)))
        first, *others = [
            self.rows.open_step if step.ended_at is None else self.rows.step(step.number) for step in steps
        ]
        self._delete_rows(reversed(others))
        self._delete_rows([first, self.rows.rewind])
        self._has_open_row = False

    def _delete_rows(self, keys: Iterable[bytes]) -> None:
        for batch in batches(keys):
            with self.writing() as tx:
                for key in batch:
                    tx.delete(STEPS_FAMILY, key)

    @property
    def next_name(self) -> str | None:
        """The name of the next stored step, or None if all have been replayed."""
        return self._stored[0].name if self._stored else None

    def skip(self) -> None:
        """Pass over the next stored step."""
        self._last_number = max(self._last_number, self._stored.popleft().number)  # a waiting gather may own rows

    def begin(self, step_type: str, name: str) -> Step:
        """Return the stored or waiting step, or else a new one. Raises the error of a step that was stored with one.

        Unless the step has `ended_at`, the caller must run it.
        """
        with self.halting():
            if self._halt is not None:
                raise self._halt
            check.name("a step's name", name, MAX_NAME_BYTES)
            if self._active is not None:
                raise InvalidStep(
                    f"step {name!r} cannot start, because {self._active!r} has not ended; "
                    "steps run one at a time, so use gather for parallel work, and put timeouts inside a step"
                )
            if self.job.lost:
                raise Released("the lease has ended")
            if self._failed is not None:
                self._pass_failure(*self._failed)
            step = self._next(step_type, name)
            if step.ended_at is None:
                self._active = name
            if step.exception is None:
                return step
            error = rebuild_error(step.exception)
        error.add_note(f"in step {step.name!r}")
        self._handled.append((step, error))
        raise error

    def _pass_failure(self, step: Step, error: Exception) -> None:
        """Let the workflow go on after a step's error, unless another attempt at that step may succeed."""
        has_attempts = self.job.attempt < (self.job.record.max_attempts or self.queue.config.max_attempts)
        if isinstance(error, Released) or (has_attempts and _KNOWN_TRANSIENT.passes(error)):
            raise error
        self._handled.append((self.end(step._replace(exception=describe_error(error))), error))

    def _next(self, step_type: str, name: str) -> Step:
        if not self._stored:
            return Step(self._last_number + 1, step_type, name, self.queue.now_us())
        if (self._stored[0].type, self._stored[0].name) != (step_type, name):
            raise self._mismatch(f"reached {step_type} {name!r}")
        return self._stored.popleft()

    def _mismatch(self, action: str) -> StepMismatch:
        step = self._stored[0]
        return StepMismatch(
            f"the workflow {action}, but its stored step {step.number} is {step.type} {step.name!r}; "
            "restore the earlier code, or declare the change with flow.added or flow.removed"
        )

    def end(self, step: Step, consumed_key: bytes | None = None) -> Step:
        """Store a step, which also resets the job's attempts, and delete the row of the signal that it consumed."""
        step = step._replace(ended_at=self.queue.now_us())
        try:
            with self.writing(is_progress=True) as tx:
                tx.put(STEPS_FAMILY, self.rows.step(step.number), encode_step(step))
                if self._has_open_row:
                    tx.delete(STEPS_FAMILY, self.rows.open_step)
                if consumed_key is not None:
                    tx.delete(STEPS_FAMILY, consumed_key)
        except PayloadTooLarge as error:
            raise InvalidStep(
                f"the value of step {step.name!r} cannot be stored: {error}; store it elsewhere and return a reference"
            ) from None
        self._last_number, self._has_open_row, self._active, self._failed = step.number, False, None, None
        return step

    def fail(self, step: Step, error: Exception, consumed_key: bytes | None = None) -> None:
        """Record a step's error for operators. The step is stored with it only if the workflow goes on to another."""
        error.add_note(f"in step {step.name!r}")
        step = step._replace(error=error_message(error)[:_MAX_ERROR_CHARACTERS])
        self._active, self._failed = None, (step, error)
        with suppress(JobError), self.writing() as tx:  # the step's own error matters more
            self.put_open(tx, step)
            if consumed_key is not None:
                tx.delete(STEPS_FAMILY, consumed_key)

    def suspend(self, step: Step, delay_secs: float, control_jobs: Sequence[JobSpec] = ()) -> NoReturn:
        """Release the job for at most `delay_secs`, and in the same write enqueue the jobs that can wake it earlier."""
        expires_at = self.job.record.expires_at
        if expires_at is not None:  # a release beyond the expiry would end the job at once
            remaining_secs = (expires_at - self.queue.now_us()) / 1_000_000 - _EXPIRY_MARGIN_SECS
            delay_secs = min(delay_secs, remaining_secs) if remaining_secs > 0 else delay_secs
        try:
            with self.job.releasing(delay_secs=min(delay_secs, MAX_SECS)) as tx:
                self.put_open(tx, step)
                if control_jobs:
                    tx.enqueue_many(self.job.scope, control_jobs)
        except BacklogFull:
            self.suspend(step, min(delay_secs, POLL_SECS))
        raise Suspended

    def put_open(self, tx: Transaction, step: Step) -> None:
        """Add the row of a step that has not ended to a transaction."""
        self._has_open_row = True
        tx.put(STEPS_FAMILY, self.rows.open_step, encode_step(step))

    @contextmanager
    def writing(self, *, is_progress: bool = False) -> Iterator[Transaction]:
        """Open a transaction that commits only while this run holds the lease."""
        job = self.job
        with self.queue.transaction() as tx:
            tx.extend(job.record, resets_attempts=is_progress)
            yield tx
        if is_progress and job.record.attempts:
            job.record = tx.jobs[0]
        job.progress()

    @contextmanager
    def halting(self) -> Iterator[None]:
        """Halt the run if the block raises. An invalid argument is not worth a retry."""
        try:
            try:
                yield
            except InvalidArgument as error:
                where = "" if self._active is None else f"step {self._active!r}: "
                raise InvalidStep(f"{where}{error}") from error
        except BaseException as error:
            self._halt = self._halt or error
            raise

    def conclude(self, error: BaseException | None) -> bool:
        """Raise if the run must not end as its function did. Returns True if the job has been released."""
        halt, self._halt = self._halt, None  # its traceback refers to this object
        if isinstance(halt, Suspended):
            return True
        if halt is not None and halt is not error:
            raise halt
        handled, self._handled, self._failed = self._handled, [], None
        for step, stored_error in handled:
            if stored_error is error:  # every further attempt would end the same way
                raise Permanent(
                    f"{summarize(stored_error)}; later steps have handled this error, so to run step {step.name!r} "
                    f"again, retry from step {step.number}"
                ) from error
        if error is None and self._stored:
            raise self._mismatch("returned")
        return False
