"""`telha jobs enqueue --jsonl`: enqueue a stream of jobs in batches.

An exported job names its dependencies by their old ids, and can be enqueued only after their copies. From the first
line whose dependencies have not all been seen, lines are postponed until the input ends. Postponing only that line
would change the order of the jobs. A job that belongs to a workflow waits for that workflow's line in the same way.
"""

from __future__ import annotations

import io
import json
import os
import shlex
import stat
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager, suppress
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import UUID

import click

from telha_queue.cli import exits, import_outcomes, job_lines, tables
from telha_queue.cli.app_setting import declared_options
from telha_queue.cli.connection import open_queue
from telha_queue.cli.import_outcomes import Outcome
from telha_queue.cli.import_prediction import EnqueuePredictor, PredictedJob
from telha_queue.cli.import_state import Copy, ImportState
from telha_queue.cli.interrupts import Interrupts
from telha_queue.cli.line_reader import Line, LineReader
from telha_queue.cli.progress import ProgressBar
from telha_queue.config import GUARD_KIND, MAX_BATCH_BYTES, MAX_BATCH_JOBS, SCHEDULE_KIND, SIGNAL_KIND, QueueConfig
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import (
    BacklogFull,
    CorruptRecord,
    IdempotencyConflict,
    InvalidArgument,
    InvalidPath,
    JobError,
    JobNotFound,
    PermissionDenied,
    UniqueConflict,
    UnsupportedByEngine,
)
from telha_queue.facade.arguments import blob, new_job
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec, JobState, Outcomes
from telha_queue.membership import (
    ALREADY_ENDED,
    ENQUEUED_AGAIN,
    IMPORTED_HEADER,
    REPLACED,
    SUPERSEDED,
    Membership,
    moved_to,
    workflow_id_of,
)
from telha_queue.model.workflow_rows import place_of
from telha_queue.render import scopes
from telha_queue.render.text import plural
from telha_queue.schedules.changes import merge_schedule
from telha_queue.schedules.record import decode_record, name_in
from telha_queue.scope import Scope
from telha_queue.transaction import outcome_command
from telha_queue.worker.follow_ups import LEASE_HEADER

if TYPE_CHECKING:
    from telha_queue.queue import Queue


def import_jobs(
    path: str | None,
    stream: io.BufferedIOBase,
    defaults: Mapping[str, Any],
    *,
    from_line: int,
    id_map: str | None,
    create: bool,
    dry_run: bool,
    as_json: bool,
) -> None:
    """Enqueue a job for each line and print a summary, also after a failure. Exits with 1 if a line was rejected."""
    with ExitStack() as stack:
        state = stack.enter_context(closing(ImportState(id_map)))
        importer = _Importer(_open(stack, path, create, dry_run), state, defaults, from_line, dry_run)
        try:
            importer.run(stream)
        except (KeyboardInterrupt, JobError, OSError):
            click.echo(importer.stop_notice(), err=True)
            raise
        finally:
            click.echo(json.dumps(importer.report()) if as_json else importer.summary())
    if importer.rejected:
        raise click.exceptions.Exit(exits.REJECTED)


def _open(stack: ExitStack, path: str | None, create: bool, dry_run: bool) -> Queue | None:
    """Open the queue. A dry run never creates it, and with `create` needs none."""
    try:
        # The queue is shared, because the input may be slow, or may come from an export of the same queue.
        return stack.enter_context(open_queue(path, create=create and not dry_run, is_brief=False))
    except (exits.CommandError, JobError) as error:
        if not (dry_run and create):
            raise
        is_unused = path is not None and (not os.path.exists(path) or (os.path.isdir(path) and not os.listdir(path)))
        if not (is_unused and isinstance(error.__cause__ or error, InvalidPath)):
            click.echo(f"telha: checking the lines against an empty queue: {error}", err=True)
        return None


class _Job(NamedTuple):
    """A valid line."""

    number: int
    scope: Scope
    spec: JobSpec
    source: job_lines.Source | None

    @property
    def source_id(self) -> UUID | None:
        return None if self.source is None else self.source.job_id

    @property
    def dependencies(self) -> list[UUID]:
        """The original ids of an exported job's dependencies."""
        return [] if self.source is None else self.source.depends_on

    @property
    def outcome(self) -> Outcome | None:
        """How an exported job ended, unless its copy is to run. A finished signal is either sent again or skipped."""
        return None if self.source is None or self.spec.kind == SIGNAL_KIND else self.source.outcome

    @property
    def workflow_id(self) -> UUID | None:
        """The original id of the workflow that an exported job belongs to."""
        return None if self.source is None else workflow_id_of(self.spec)


class _Importer:
    """One run of an import. `queue` is None in a dry run for a queue that does not exist yet."""

    def __init__(
        self, queue: Queue | None, state: ImportState, defaults: Mapping[str, Any], from_line: int, dry_run: bool
    ) -> None:
        self.rejected = 0
        self._created = self._existed = self._updated = 0
        self._carried: set[UUID] = set()
        """The jobs that this run has created from a workflow's line, and whose own lines have not been counted."""
        self._finished: Counter[str] = Counter()
        """Counts the created jobs that will not run, by state."""
        self._refused: Counter[str] = Counter()
        self._membership = None if queue is None else Membership(queue.find, queue.data(STEPS_FAMILY))
        self._queue = queue
        self._prediction = EnqueuePredictor(queue, state) if dry_run else None
        self._now_us = tables.now_us if queue is None else queue.now_us
        self._max_payload_bytes = (QueueConfig.from_env() if queue is None else queue.config).max_payload_bytes
        self._defaults = defaults
        self._tasks = declared_options()
        self._last_line = from_line - 1
        """Every line up to this one has been processed or skipped."""
        self._last_sent_line = 0
        """No line after this one can have been enqueued, except those that `_state` records."""
        self._state = state
        self._is_resumed = state.has_copies()
        self._is_postponing = False
        self._unsent: dict[Scope, list[_Job]] = {}
        self._unsent_ids: set[UUID] = set()
        self._unsent_schedules: set[tuple[Scope, str]] = set()
        self._problems: dict[int, str] = {}
        self._warnings: dict[int, str] = {}

    def run(self, stream: io.BufferedIOBase) -> None:
        """Process the stream to its end."""
        reader = LineReader(stream, job_lines.max_line_chars(self._max_payload_bytes))
        interrupts = Interrupts()
        with interrupts.handled(), ProgressBar(lambda: _size_of(stream), data_is_on_terminal=stream.isatty()) as bar:
            last_line = self._last_line
            for batch in reader.batches(MAX_BATCH_JOBS):
                if batch[-1].number > last_line:
                    last_line = batch[-1].number
                    with interrupts.deferred(), self._reporting(bar):
                        self._read(batch)
                bar.update(reader.read_bytes, f"line {batch[-1].number:,}")
            self._finish_postponed(interrupts, bar)
            self._last_line = last_line

    def report(self) -> dict[str, Any]:
        """Return the counts so far."""
        counts: dict[str, Any] = {"created": self._created, "existed": self._existed, **self._finished}
        if self._updated:
            counts["schedules_updated"] = self._updated
        if self._prediction:
            counts = {"valid": self._created + self._existed}
        if self._refused:
            counts.update(refused=self._refused.total(), reasons=self._refused)
        return {**counts, "rejected": self.rejected, "last_line": self._last_line}

    def summary(self) -> str:
        """Describe the counts so far."""
        skipped = "".join(f", {count} skipped because {reason}" for reason, count in self._refused.items())
        if self._prediction:
            return f"{self._created + self._existed} valid, {self.rejected} rejected{skipped}; nothing was enqueued"
        updated = f"; {plural(self._updated, 'schedule')} updated" if self._updated else ""
        states = ", ".join(f"{count} {state}" for state, count in sorted(self._finished.items()))
        created = f"{self._created} created ({states})" if states else f"{self._created} created"
        return f"{created}, {self._existed} already existed, {self.rejected} rejected{skipped}{updated}"

    def stop_notice(self) -> str:
        """Say how far the import got, and how to continue it. Saves the ids that the rest of the import needs."""
        if self._prediction:  # its ids are made up, so no import may continue from them
            return f"stopped after line {self._last_line}"
        first = self._last_line + 1
        notice = f"stopped after line {self._last_line}; to continue, repeat the command with --from-line {first}"
        try:
            if id_map := self._state.save():
                notice += f" --id-map {shlex.quote(id_map)}"
        except OSError as error:
            notice += f"\nthe new ids were not saved, so that may reject or duplicate jobs with dependencies: {error}"
        if self._last_sent_line >= first:
            notice += (
                f"\nsome of lines {first} to {self._last_sent_line} may have been enqueued; "
                "repeating one that has no idempotency key and was not exported would create a duplicate"
            )
        return notice

    @contextmanager
    def _reporting(self, bar: ProgressBar) -> Iterator[None]:
        """Count and print the lines that the block rejects, and print its warnings."""
        try:
            yield
        finally:
            problems, self._problems = self._problems, {}
            self.rejected += len(problems)
            notes, self._warnings = self._warnings | problems, {}
            bar.print_errors([f"line {number}: {note}" for number, note in sorted(notes.items())])

    def _read(self, batch: list[Line]) -> None:
        """Enqueue or postpone new lines."""
        now_us = self._now_us()
        last_line = self._last_line
        for line in batch:
            is_skipped = line.number <= self._last_line or (self._is_resumed and self._state.has_line(line.number))
            if not is_skipped and (line.problem or line.text.strip()) and (job := self._parse(line, now_us)):
                if self._is_postponing or self._needs_unseen(job):
                    self._is_postponing = True
                    is_pending = job.source is not None and job.source.state == "pending"
                    is_pending |= job.spec.kind == SIGNAL_KIND  # delivered or not, signals keep their order
                    self._state.postpone(line, job.scope, job.source_id, is_pending)
                else:
                    self._add(job)
            if not self._is_postponing:
                last_line = max(last_line, line.number)
        self._send()
        self._last_line = last_line

    def _finish_postponed(self, interrupts: Interrupts, bar: ProgressBar) -> None:
        """Enqueue the postponed lines. A pass skips the jobs that depend on a later one, such as a leased job."""
        is_progressing = self._is_postponing
        while is_progressing:
            is_progressing = False
            for batch in self._state.postponed():
                with interrupts.deferred(), self._reporting(bar):
                    is_progressing |= self._enqueue_postponed(batch)
        for batch in self._state.postponed():
            with self._reporting(bar):
                self._problems = {line.number: "source.depends_on leads to a cycle" for line in batch}

    def _enqueue_postponed(self, batch: list[Line]) -> bool:
        """Enqueue the lines that depend on no postponed line. Returns whether there were any."""
        now_us = self._now_us()
        is_progressing = False
        for line in batch:
            job = self._parse(line, now_us)
            if job is None or not self._needs_postponed(job):
                is_progressing = True
                self._state.remove_postponed(line.number)
                if job is not None:
                    self._add(job)
        self._send()
        self._last_sent_line = 0
        return is_progressing

    def _parse(self, line: Line, now_us: int) -> _Job | None:
        """Return a line's job, or reject the line."""
        job = None
        try:
            if line.problem:
                raise InvalidArgument(line.problem)
            job = _Job(line.number, *job_lines.parse_line(line.text, self._defaults, self._tasks))
            if (outcome := job.outcome) is not None:
                outcome_command(*outcome)
                blob("source.result", outcome.result or b"", min(self._max_payload_bytes, MAX_BATCH_BYTES))
                if outcome.dead_reason is None or (job.spec.expires_at or 0) <= now_us:  # only a retry needs it
                    job = job._replace(spec=job.spec._replace(expires_at=None))
            # Validate here, so that a dry run finds the same errors.
            new_job(*job.spec, self._max_payload_bytes, now_us, lambda: now_us)
        except InvalidArgument as error:
            self._problems[line.number] = str(error)
            if job and job.source and type(job.spec.expires_at) is int and job.spec.expires_at <= now_us:
                self._state.add_copies([Copy(job.number, job.scope, job.source_id, None)])
            return None
        return job

    def _needs_unseen(self, job: _Job) -> bool:
        if (workflow_id := job.workflow_id) is not None and not self._has_seen(job.scope, workflow_id):
            return True
        return not all(self._has_seen(job.scope, old) for old in job.dependencies)

    def _needs_postponed(self, job: _Job) -> bool:
        if (workflow_id := job.workflow_id) is not None and self._state.is_postponed(None, workflow_id):
            return True  # `flow.start` can enqueue into another scope
        return any(self._state.is_postponed(job.scope, old) for old in job.dependencies)

    def _has_seen(self, scope: Scope, source_id: UUID) -> bool:
        return source_id in self._unsent_ids or self._state.copy_of(scope, source_id) is not None

    def _add(self, job: _Job) -> None:
        """Add a job to the next write, with the ids and times that apply in the target."""
        if job.spec.kind == SCHEDULE_KIND and self._merge_schedule(job):
            return
        if job.source is None:
            self._unsent.setdefault(job.scope, []).append(job)
            return
        spec, source, workflow_id = job.spec, job.source, job.workflow_id
        if not self._unsent_ids.isdisjoint(job.dependencies) or workflow_id in self._unsent_ids:
            self._send()
        if reason := self._refusal(spec, source, workflow_id):
            self._refused[reason] += 1
            if reason == ENQUEUED_AGAIN:
                self._state.leave_to_workflow(source.job_id)
            elif reason in (SUPERSEDED, REPLACED):
                self._state.add_copies([Copy(job.number, job.scope, source.job_id, None)])
            return
        if self._has_original(job):
            self._existed += 1
            self._state.add_copies([Copy(job.number, job.scope, source.job_id, source.job_id)])
            return
        if workflow_id and (new_id := self._state.new_id_of(workflow_id)):
            spec = _readdressed(spec, workflow_id, new_id) if spec.kind == SIGNAL_KIND else moved_to(spec, new_id)
        if spec.idempotency_key is None and spec.kind != SCHEDULE_KIND:  # a schedule is found by its name
            spec = spec._replace(idempotency_key=job_lines.import_key(source.job_id))
        if source.depends_on:
            restored = [self._dependency(job, old, old in source.waits_for) for old in source.depends_on]
            job_ids = dict.fromkeys([*(spec.depends_on or ()), *filter(None, restored)])
            spec = spec._replace(depends_on=list(job_ids))
        if spec.kind == GUARD_KIND and LEASE_HEADER in (spec.headers or {}) and not source.waits_for:
            spec = spec._replace(headers={**(spec.headers or {}), LEASE_HEADER: "0"})  # its job's copy has no lease
        if source.unique_until is not None and spec.unique and not isinstance(spec.unique.until, str):
            left_us = source.unique_until - self._now_us()
            spec = spec._replace(unique=spec.unique._replace(until=left_us / 1_000_000) if left_us > 0 else None)
        job = job._replace(spec=spec)
        if source.progress is not None:
            self._resume(job, source)
            return
        if job.outcome is not None and not self._dies_at_once(job):
            job = job._replace(spec=import_outcomes.parked(spec, job.outcome, self._now_us()))
        self._unsent.setdefault(job.scope, []).append(job)
        self._unsent_ids.add(source.job_id)

    def _has_original(self, job: _Job) -> bool:
        """Whether the target has a dead line's own job, as after a restore. With a copy, a retry would run both."""
        if job.source_id is None or job.outcome is None or job.outcome.dead_reason is None:
            return False
        return self._state_of(job.scope, job.source_id) is not None

    def _dies_at_once(self, job: _Job) -> bool:
        """Whether a dead dependency will kill a job. If that were parked, a retry would restore the wrong due time."""
        if job.spec.dependency_policy != "cancel":
            return False
        ids = [each for each in job.spec.depends_on or () if isinstance(each, UUID)]
        return any(self._state_of(job.scope, each) is JobState.DEAD for each in ids)

    def _state_of(self, scope: Scope, job_id: UUID) -> JobState | None:
        """Return None if the target lacks the job, or the token may not read it."""
        with suppress(JobNotFound, PermissionDenied):
            return None if self._queue is None else self._queue.get(scope, job_id).state
        return None

    def _resume(self, job: _Job, source: job_lines.Source) -> None:
        """Enqueue a workflow with its progress."""
        from telha_queue.cli import workflow_progress  # slow to import

        self._send()
        queue = None if self._prediction else self._queue
        try:
            original = workflow_progress.parse(source.job_id, job.spec, source.progress)._replace(outcome=job.outcome)
            workflow_progress.check_restorable(queue, job.scope, original)
            (copy,) = self._enqueue(job.scope, [job._replace(spec=original.first_spec(self._now_us()))])
            if isinstance(copy, JobError):
                raise copy
            is_own = copy.is_new
            if queue is not None and isinstance(copy, JobRecord):  # its key may belong to an unrelated job
                is_own = copy.headers.get(IMPORTED_HEADER) == str(source.job_id)
                if is_own:
                    self._carried.update(workflow_progress.restore(queue, copy, original))
                    for old_id, new_id in workflow_progress.nested_copies(queue, copy, original):
                        self._state.add_nested_copy(old_id, new_id)
        except (
            BacklogFull,
            IdempotencyConflict,
            InvalidArgument,
            JobNotFound,
            PermissionDenied,
            UniqueConflict,
            UnsupportedByEngine,
        ) as error:
            self._problems[job.number] = _describe(job, error)
            self._state.leave_to_workflow(source.job_id)  # its jobs come with it when the import is repeated
            return
        if is_own:
            self._state.keep_progress(source.job_id)
        self._record([(job, copy)])
        self._count(job, copy)

    def _count(self, job: _Job, copy: JobRecord | PredictedJob) -> None:
        """Count a line as created if this run has created its job, even from the line of the job's workflow."""
        if not copy.is_new and copy.job_id not in self._carried:
            self._existed += 1
            return
        self._carried.discard(copy.job_id)
        self._created += 1
        if job.outcome is not None:
            self._finished["completed" if job.outcome.dead_reason is None else "dead"] += 1

    def _refusal(self, spec: JobSpec, source: job_lines.Source, workflow_id: UUID | None) -> str | None:
        """Return the reason to skip an exported job. A workflow's copy that lacks its progress starts again."""
        if workflow_id is None:
            return REPLACED if source.is_superseded else None
        if self._state.is_left_to_workflow(workflow_id):
            return ENQUEUED_AGAIN
        keeps_progress = self._state.keeps_progress(workflow_id)
        starts_again = not keeps_progress and self._state.new_id_of(workflow_id) not in (None, workflow_id)
        if place_of(spec) is None:  # a signal, which only a workflow that starts again needs twice
            return ALREADY_ENDED if source.outcome is not None and not starts_again else None
        if starts_again:
            return ENQUEUED_AGAIN
        if source.is_superseded:
            return SUPERSEDED
        if keeps_progress or self._membership is None:
            return None
        return self._membership.refuse_import(spec, source.job_id)

    def _merge_schedule(self, job: _Job) -> bool:
        """Apply an exported schedule to the target's. Returns False if the line must be enqueued like any other."""
        name = job.spec.unique and name_in(job.spec.unique.key)
        if not name or job.source is None or self._queue is None or self._prediction:
            return False
        if (job.scope, name) in self._unsent_schedules:
            self._send()
        warning = f"warning: the schedule {name!r} in scope {scopes.label(job.scope)} was not updated"
        try:
            exported = decode_record(name, job.spec.payload)
            outcome = merge_schedule(self._queue, job.scope, exported, job.source.created_at)
        except (BacklogFull, CorruptRecord, InvalidArgument, PermissionDenied, UniqueConflict) as error:
            outcome, self._warnings[job.number] = "missing", f"{warning}: {error}"
        if outcome == "missing":
            self._unsent_schedules.add((job.scope, name))
            return False
        if outcome == "not_applied":
            remedy = "to replace it, remove it and import this line again"
            self._warnings[job.number] = f"{warning}: it may have been changed or stopped more recently; {remedy}"
        self._existed += 1
        self._updated += outcome == "updated"
        return True

    def _dependency(self, job: _Job, source_id: UUID, is_awaited: bool) -> UUID | None:
        """Return the job that takes the place of an exported job's dependency, or None if it needs none."""
        copy = self._state.copy_of(job.scope, source_id)
        if copy is not None and (copy.job_id is not None or job.spec.dependency_policy == "proceed"):
            return copy.job_id
        if self._queue is not None:
            with suppress(PermissionDenied):
                if earlier := self._queue.get_by_idempotency_key(job.scope, job_lines.import_key(source_id)):
                    return earlier.job_id
        # A deferred job reads no result of its workflow, or of its barrier, which is never exported.
        if not is_awaited and job.workflow_id in job.dependencies and self._state_of(job.scope, source_id) is None:
            return None
        return source_id  # the enqueue fails unless the target has the original

    def _send(self) -> None:
        unsent, self._unsent, self._unsent_ids = self._unsent, {}, set()
        self._unsent_schedules.clear()
        for scope, jobs in unsent.items():
            # Unfinished jobs go first, since they have the better claim to a key and to room in a backlog.
            for group in [job for job in jobs if job.outcome is None], [job for job in jobs if job.outcome is not None]:
                while group:
                    group = self._store(scope, group)

    def _store(self, scope: Scope, jobs: list[_Job]) -> list[_Job]:
        """Enqueue one scope's finished or unfinished jobs, and record their copies. Returns those to store again."""
        sent_before = self._last_sent_line
        self._last_sent_line = max(sent_before, *(job.number for job in jobs))
        try:
            copies = self._enqueue(scope, jobs)
        except (InvalidArgument, PermissionDenied, UnsupportedByEngine) as error:
            if isinstance(error, InvalidArgument) and len(jobs) > 1:  # one job makes the batch too large
                self._last_sent_line = sent_before
                return [again for job in jobs for again in self._store(scope, [job])]
            copies = [error] * len(jobs)
        except JobError as error:
            if getattr(error, "outcome", "none") == "none":
                self._last_sent_line = sent_before
            raise
        results = list(zip(jobs, copies, strict=True))
        has_made_room = self._finish(scope, results)
        self._record((job, copy) for job, copy in results if not isinstance(copy, JobError) and copy.is_new)
        again, existing = [], []
        for job, copy in results:
            if isinstance(copy, BacklogFull) and has_made_room:
                again.append(job)
            elif self._is_displaced(job, copy):
                again.append(job._replace(spec=job.spec._replace(unique=None)))
            elif isinstance(copy, JobError):
                self._problems[job.number] = _describe(job, copy)
            else:
                self._count(job, copy)
                if copy.is_new:
                    self._warnings.pop(job.number, None)
                else:
                    existing.append((job, copy))
        self._record(existing)
        return again

    def _finish(self, scope: Scope, results: list[tuple[_Job, JobRecord | PredictedJob | JobError]]) -> bool:
        """Give the parked copies of finished jobs their outcomes. Returns whether there were any."""
        outcomes: dict[UUID, Outcome] = {}
        for job, copy in results:
            if job.source is None or job.outcome is None or isinstance(copy, JobError) or not _is_copy(copy, job.spec):
                continue
            if isinstance(copy, JobRecord) and import_outcomes.is_parked(copy):
                outcomes.setdefault(copy.job_id, job.outcome)
            elif isinstance(copy, JobRecord) and copy.state not in FINISHED_STATES:
                continue
            self._state.keep_progress(job.source.job_id)
        if self._queue is not None:
            import_outcomes.record(self._queue, scope, [*outcomes.items()])
        return bool(outcomes)

    def _enqueue(self, scope: Scope, jobs: list[_Job]) -> Sequence[JobRecord | PredictedJob | JobError]:
        if self._prediction:
            return [self._prediction.enqueue(job.number, scope, job.spec) for job in jobs]
        assert self._queue is not None
        if jobs[0].outcome is not None:
            import_outcomes.check_support(self._queue, scope)
        return _enqueue(self._queue, scope, [job.spec for job in jobs])

    def _record(self, results: Iterable[tuple[_Job, JobRecord | PredictedJob]]) -> None:
        """Remember the jobs that a dependent, or the continuation of an interrupted import, may need."""
        self._state.add_copies(
            Copy(job.number, job.scope, job.source_id, record.job_id, record.is_new)
            for job, record in results
            if job.source or self._is_postponing
        )

    def _is_displaced(self, job: _Job, holder: JobRecord | PredictedJob | JobError) -> bool:
        """Whether an exported job must be stored without its unique key, which another job holds.

        A finished job always is. An unfinished one is if it shared the key with another exported job, as a running job
        does with its waiting successor.
        """
        source = job.source
        if source is None or job.spec.unique is None or job.spec.kind == SCHEDULE_KIND:
            return False
        if not isinstance(holder, UniqueConflict) and (isinstance(holder, JobError) or _is_copy(holder, job.spec)):
            return False
        if job.outcome is not None:
            return True
        return source.state != "dead" and self._state.was_created_for_another(holder.job_id, source.job_id)


def _is_copy(job: JobRecord | PredictedJob, spec: JobSpec) -> bool:
    """Whether the enqueue of an exported job returned its copy, rather than the holder of its unique key."""
    return job.is_new or not isinstance(job, JobRecord) or job.idempotency_key == spec.idempotency_key


def _readdressed(signal: JobSpec, old_id: UUID, new_id: UUID) -> JobSpec:
    """Direct a signal to its workflow's copy. The id precedes the sender's data in both the payload and the key."""
    old, new, key = str(old_id), str(new_id), signal.idempotency_key
    payload = signal.payload.replace(old.encode(), new.encode(), 1)
    return signal._replace(payload=payload, idempotency_key=key and key.replace(old, new, 1))


def _describe(job: _Job, error: JobError) -> str:
    if not isinstance(error, JobNotFound):
        return str(error)
    label = scopes.label(job.scope)
    if error.job_id not in job.dependencies:
        return f"depends_on: no job {error.job_id} in scope {label}"
    return (
        f"the job depends on job {error.job_id}, which was not imported into scope {label} and does not exist there; "
        "import both together, or remove that id from source.depends_on to run the job without it"
    )


def _enqueue(queue: Queue, scope: Scope, specs: list[JobSpec]) -> Outcomes:
    """Like `Queue.enqueue_many`, but a single job may exceed the byte limit of a batch."""
    if len(specs) > 1 or len(specs[0].payload) <= MAX_BATCH_BYTES:
        return queue.enqueue_many(scope, specs, atomic=False)
    try:
        return [queue.enqueue(scope, **specs[0]._asdict())]
    except (BacklogFull, IdempotencyConflict, JobNotFound, UniqueConflict) as error:
        return [error]


def _size_of(stream: io.BufferedIOBase) -> int | None:
    with suppress(OSError):
        status = os.fstat(stream.fileno())
        if stat.S_ISREG(status.st_mode):
            return status.st_size
    return None
