"""How a stored schedule is kept in a job.

The job has the kind `telha.schedule`, a unique key that contains the schedule's name, and is delayed until the next
tick. Its payload is one line of JSON, followed by the payload of the jobs that it creates. Any producer can enqueue
such a job, so reading one repeats every check that restricts what a schedule may do.
"""

from __future__ import annotations

import json
import secrets
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue._internal._facade import new_job
from telha_queue._internal.times import to_secs
from telha_queue.config import (
    ADMITTED_HEADER,
    CONTROL_KINDS,
    HARD_PAYLOAD_BYTES,
    MAX_ATTEMPTS,
    MAX_US,
    SCHEDULE_KIND,
    TRACE_HEADERS,
)
from telha_queue.errors import ConfigError, InvalidArgument, InvalidType, short_repr
from telha_queue.facade import arguments as check
from telha_queue.job import UNTIL_DONE, JobRecord, JobSpec, Unique
from telha_queue.tasks.cron import Cron, Interval, Schedule, check_misfire
from telha_queue.tasks.tracing import PropagatedHeaders

NAME_HEADER, TIME_HEADER = "telha-schedule-name", "telha-scheduled-at"
"""The headers of a run. Those of a periodic task's tick would make workers skip it as a tick of a removed schedule."""
MAX_NAME_BYTES = 128
MAX_DELAY_US = MAX_US // 2
"""The delay of a paused schedule's job. It is well within the limit on delays, so that an import accepts it."""
_KEY_PREFIX, _RUN_PREFIX = "telha.schedule:", "telha.run:"
_VERSION = 1
_STATE_BYTES = 2048
"""Room in the payload for the fields that change after a schedule is set."""
_LAST_TIME_US = 2**57
"""In the year 6536, so that `datetime` can represent the ticks that follow."""
_OPTIONS = ("priority", "delay_secs", "max_attempts", "headers", "expires_secs", "unique", "group", "cost")
_SINGLE_JOB_OPTIONS = ("not_before", "idempotency_key", "expires_at", "depends_on")


class Definition(NamedTuple):
    """What a stored schedule runs, and when. The fields are the arguments of `set_schedule`."""

    job: JobSpec
    cron: str | None = None
    every_secs: float | None = None
    zone: str = "UTC"
    misfire: str = "one"
    skips_overlap: bool = False

    def ticks(self) -> Schedule:
        """Parse the timing. Raises ConfigError, or ImportError if the cron parser is not installed."""
        return Interval(self.every_secs or 0) if self.cron is None else Cron(self.cron, self.zone)

    @property
    def timing(self) -> str:
        """The cron expression and its time zone, or the interval."""
        return Interval(self.every_secs or 0).text if self.cron is None else f"{self.cron} {self.zone}"


class ScheduleRecord(NamedTuple):
    """The contents of a schedule's job."""

    name: str
    definition: Definition
    next_at: int | None
    """The next tick, or None while the schedule is paused."""
    run_key: str | None = None
    """The idempotency key of the last run. Its id is unknown until the transaction that stores this has committed."""
    skipped_at: int | None = None
    """When a tick was last skipped, if that was after the last run."""
    skip_reason: str | None = None
    previous: UUID | None = None
    """The completed job that enqueued this one. A transaction cannot purge, so the next tick or change does."""
    changed_at: int | None = None
    """When it was last defined, paused or resumed. Older stored schedules lack it."""

    def spec(self, now_us: int) -> JobSpec:
        """Return the job that stores this record. Priority 0 puts it at the start of a listing."""
        job, latest_us = self.definition.job, now_us + MAX_DELAY_US
        document = {
            "version": _VERSION,
            **self._asdict(),
            "previous": self.previous and str(self.previous),
            "definition": {
                **self.definition._asdict(),
                "job": {name: getattr(job, name) for name in ("kind", *_OPTIONS)},
            },
        }
        del document["name"]
        if self.changed_at is None:
            del document["changed_at"]
        return JobSpec(
            SCHEDULE_KIND,
            json.dumps(document, ensure_ascii=False).encode() + b"\n" + job.payload,
            priority=0,
            not_before=latest_us if self.next_at is None else min(self.next_at, latest_us),
            max_attempts=MAX_ATTEMPTS,
            unique=Unique(key_of(self.name), on_conflict="raise"),
        )

    def run(self, tick_us: int) -> JobSpec:
        """Return the job of one run. Enqueueing it raises UniqueConflict if the tick must be skipped.

        The lease of the schedule's job prevents duplicates. The key is random so that no producer can take it first.
        """
        job = self.definition.job
        unique = Unique(_RUN_PREFIX + self.name) if self.definition.skips_overlap else job.unique
        # A worker enqueues the run, and may exceed a `waiting` limit. The author of the schedule may not.
        headers = {name: value for name, value in (job.headers or {}).items() if name != ADMITTED_HEADER}
        return job._replace(
            idempotency_key=f"{_RUN_PREFIX}{self.name}:{secrets.token_hex(8)}",
            headers={**headers, NAME_HEADER: self.name, TIME_HEADER: str(tick_us)},
            unique=unique and unique._replace(on_conflict="raise"),
        )

    def after_run(self, run: JobSpec) -> ScheduleRecord:
        """Return the record with `run` as its last run."""
        return self._replace(run_key=run.idempotency_key, skipped_at=None, skip_reason=None)

    def after_change(self, now_us: int) -> ScheduleRecord:
        """Return the record as changed now, and after its previous change even if another clock has timed that."""
        return self._replace(changed_at=min(max(now_us, (self.changed_at or 0) + 1), _LAST_TIME_US))

    def require_room(self, max_payload_bytes: int) -> None:
        """Raise PayloadTooLarge unless this record and all its successors fit into a payload."""
        size_bytes = len(ScheduleRecord(self.name, self.definition, None).spec(0).payload) + _STATE_BYTES
        if size_bytes > max_payload_bytes:
            raise check.too_large("the schedule with its payload", size_bytes, max_payload_bytes)


def key_of(name: str) -> str:
    """Return the unique key of a schedule's job. Raises InvalidArgument for an invalid name."""
    name = check.name("a schedule's name", name, MAX_NAME_BYTES)
    if not _is_name(name):
        raise InvalidArgument(f"a schedule's name cannot start or end with a space; remove it from {name!r}")
    return _KEY_PREFIX + name


def name_of(job: JobRecord) -> str | None:
    """Return the name of the schedule that a job stores, or None if it lacks a schedule's kind or key."""
    return name_in(job.unique_key or "") if job.kind == SCHEDULE_KIND and job.unique_until == UNTIL_DONE else None


def name_in(key: str) -> str | None:
    """Return the name in a schedule's unique key, or None for any other key."""
    name = key.removeprefix(_KEY_PREFIX)
    return name if name != key and _is_name(name) else None


def _is_name(text: str) -> bool:
    return text == text.strip() and 0 < len(text.encode()) <= MAX_NAME_BYTES


def validated(name: str, definition: Definition) -> Definition:
    """Return a definition in the form in which it is stored and compared. Raises InvalidArgument or ConfigError.

    The cron expression and the zone are not parsed here, so that listing schedules needs neither parser nor zone data.
    """
    job, cron, every_secs, zone, misfire, skips_overlap = definition
    if (cron is None) == (every_secs is None):
        raise InvalidArgument("a schedule requires exactly one of cron and every_secs, as in cron='0 2 * * *'")
    zone = check.name("zone", zone.strip() if isinstance(zone, str) else zone, 64)
    if every_secs is not None:
        check.duration_us("every_secs", every_secs)
        every_secs = int(every_secs) if every_secs == int(every_secs) else every_secs
        Interval(every_secs)
        if zone != "UTC":
            raise InvalidArgument(f"an interval has no time zone; remove the zone {zone!r}, or use a cron expression")
    elif cron is not None:
        cron = check.name("cron", " ".join(cron.split()) if isinstance(cron, str) else cron, 512)
    check_misfire(misfire)
    job = _validated_job(job, check.flag("skips_overlap", skips_overlap))
    definition = Definition(job, cron, every_secs, zone, misfire, skips_overlap)
    run = ScheduleRecord(name, definition, None).run(_LAST_TIME_US)
    new_job(*run, HARD_PAYLOAD_BYTES, 0)  # with the added headers
    return definition


def _validated_job(job: JobSpec, skips_overlap: bool) -> JobSpec:
    if not isinstance(job, JobSpec):
        raise InvalidType(f"a schedule's job must be a JobSpec, such as task.spec(...), not {type(job).__name__}")
    if type(job.unique) is Unique:
        job = job._replace(unique=job.unique._replace(until=to_secs(job.unique.until)))
    for option in _SINGLE_JOB_OPTIONS:
        if getattr(job, option) not in (None, (), []):
            raise InvalidArgument(f"{option} applies to a single job, so a schedule's job cannot have it; remove it")
    job = JobSpec(job.kind, job.payload, **{option: getattr(job, option) for option in _OPTIONS})
    new_job(*job, HARD_PAYLOAD_BYTES, 0)
    if job.kind in CONTROL_KINDS:
        raise InvalidArgument(f"the kind {job.kind!r} is internal and cannot be scheduled; use the kind of a task")
    if job.unique is not None:
        # The worker enqueues with its own permissions, which may exceed those of the schedule's author.
        if job.unique.on_conflict not in ("return", "raise"):
            raise InvalidArgument(
                f"a schedule cannot {job.unique.on_conflict} other jobs; use on_conflict='return', which skips the tick"
            )
        if job.unique.key.startswith((_KEY_PREFIX, _RUN_PREFIX)):
            raise InvalidArgument(f"the unique key {job.unique.key!r} is reserved for schedules; choose another")
        if skips_overlap:
            raise InvalidArgument("skipping overlaps uses the job's unique key; remove one of the two options")
    # A trace context differs in every program run, and would join all runs to one trace.
    dropped = (*TRACE_HEADERS, NAME_HEADER, TIME_HEADER)
    own = job.headers.own if isinstance(job.headers, PropagatedHeaders) else job.headers or {}
    headers = {name: value for name, value in own.items() if name not in dropped}
    return job._replace(payload=bytes(job.payload), headers=headers or None)


class NewerFormat(InvalidArgument):
    """A later release has stored the schedule, and one of its workers may run it."""


def read_record(job: JobRecord) -> ScheduleRecord:
    """Decode a schedule's job. Raises InvalidArgument if it is malformed, and the errors of loading its payload."""
    name = name_of(job)
    if name is None:
        raise InvalidArgument(f"not a schedule: it lacks the unique key {_KEY_PREFIX}NAME; use set_schedule")
    return decode_record(name, job.payload)


def decode_record(name: str, data: bytes) -> ScheduleRecord:
    """Decode the payload of a schedule's job. Raises InvalidArgument if it is malformed."""
    line, _, payload = data.partition(b"\n")
    try:
        document = json.loads(line)
        if type(document["version"]) is int and document["version"] > _VERSION:
            raise NewerFormat(f"the schedule has format {short_repr(document['version'])}; upgrade telha-queue")
        return _record_of(name, document, payload)
    except NewerFormat:
        raise
    except (InvalidArgument, ConfigError) as error:
        raise InvalidArgument(f"invalid schedule: {error}") from None
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError):
        raise InvalidArgument("invalid schedule: its payload was not written by set_schedule") from None


def _record_of(name: str, document: dict[str, Any], payload: bytes) -> ScheduleRecord:
    fields = document["definition"]
    options = fields["job"]
    job = JobSpec(**{**options, "payload": payload, "unique": options["unique"] and Unique(*options["unique"])})

    def time(field: str) -> int | None:
        return None if document[field] is None else check.integer(field, document[field], 0, _LAST_TIME_US)

    def text(field: str) -> str | None:
        return None if document[field] is None else check.name(field, document[field], 255)

    return ScheduleRecord(
        name,
        validated(name, Definition(**{**fields, "job": job})),
        time("next_at"),
        text("run_key"),
        time("skipped_at"),
        text("skip_reason"),
        None if document["previous"] is None else UUID(document["previous"]),
        time("changed_at") if "changed_at" in document else None,
    )
