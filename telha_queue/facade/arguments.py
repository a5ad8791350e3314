"""Validation of the arguments of the public API. It runs once per call, before anything is read or written.

Each function returns its argument in the form that the engine interface expects, or raises InvalidArgument or a
subclass. `label` is the argument's name in the error message. ext/_facade.pyx has fast paths for the most common valid
arguments and falls back to this module for everything else.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, timedelta
from functools import cache
from itertools import islice
from typing import TypeVar
from uuid import UUID

from telha_queue._internal.clock import MAX_TIME_US, Clock
from telha_queue._internal.text import unprintable
from telha_queue._internal.times import secs_text, time_text, to_secs
from telha_queue.config import (
    ADMITTED_HEADER,
    HARD_PAYLOAD_BYTES,
    MAX_ATTEMPTS,
    MAX_BATCH_BYTES,
    MAX_BATCH_JOBS,
    MAX_CONTINUATION_BYTES,
    MAX_DETAIL_BYTES,
    MAX_FILTER_KINDS,
    MAX_GROUP_BYTES,
    MAX_HEADERS,
    MAX_HEADERS_BYTES,
    MAX_IDEMPOTENCY_KEY_BYTES,
    MAX_KIND_BYTES,
    MAX_KINDS,
    MAX_SECS,
    MAX_UNIQUE_KEY_BYTES,
    MAX_US,
    MAX_WORKER_ID_BYTES,
    TRACE_HEADERS,
    QueueConfig,
)
from telha_queue.engines.interface import Engine, FailureInfo, Kinds, LeaseToken, NewJob, kind_patterns
from telha_queue.engines.long_filter import shortened
from telha_queue.errors import InvalidArgument, InvalidScope, InvalidType, PayloadTooLarge, short_repr
from telha_queue.job import (
    BATCH_REFERENCE_PREFIX,
    CONFLICTS,
    DEBOUNCE,
    KEY_BYTES,
    MAX_DEPENDENCIES,
    POLICIES,
    UNTIL,
    Cause,
    Exact,
    Failure,
    JobRecord,
    JobSpec,
    JobState,
    KindArgument,
    Lease,
    Unique,
    is_prefix,
    pack_ids,
)
from telha_queue.limits import MAX_COST, MAX_LIMIT_JOBS
from telha_queue.model.record import PROGRESS_SCALE
from telha_queue.model.transitions import MAX_GENERATION
from telha_queue.reports import MAX_ACTOR_BYTES, MAX_SCHEDULE_BYTES, MAX_SCHEDULE_TICKS, WorkerInfo, WorkerSchedule
from telha_queue.scope import SCOPE_BYTES, Scope, exact_text, uuid_as_bytes
from telha_queue.scope import label as scope_label

_SPEC_FIELDS = len(JobSpec._fields)
_UNIQUE_FIELDS = len(Unique._fields)
T = TypeVar("T")
Failures = Iterable[Failure | tuple[JobRecord | Lease, str]]

LATE = {"refuse": False, "accept_if_unclaimed": True}
CAUSES = {"error": Cause.ERROR, "timeout": Cause.TIMEOUT, "crash": Cause.CRASH}
# If the clock is past 2001, it is a real clock, and a timestamp before 1973 must be in the wrong unit.
_YEAR_2001_US = 10**15
_YEAR_1973_US = 10**14


# Basic types


def integer(label: str, value: int, low: int, high: int) -> int:
    """Validate an int within inclusive bounds. Rejects bool."""
    if type(value) is not int:
        raise InvalidType(f"{label} must be an int, not {type(value).__name__}")
    if not low <= value <= high:
        raise InvalidArgument(f"{label} must be from {low} to {high}, not {short_repr(value)}")
    return value


def flag(label: str, value: bool) -> bool:
    """Validate a bool. Rejects other truthy and falsy values."""
    if type(value) is not bool:
        raise InvalidType(f"{label} must be a bool, not {type(value).__name__}")
    return value


def choice(label: str, value: str, choices: Mapping[str, T]) -> T:
    """Validate that `value` is a key of `choices`, and return the value it maps to."""
    text = value if type(value) is str else exact_text(value)
    if text is None or text not in choices:
        raise InvalidArgument(f"{label} must be one of {', '.join(choices)}, not {short_repr(value)}")
    return choices[text]


def name(label: str, value: str, limit_bytes: int) -> str:
    """Validate a short printable string, such as a kind, worker id or idempotency key."""
    text = value if type(value) is str else _text(label, value)
    if not text:
        raise InvalidArgument(f"{label} must be non-empty printable text, not ''")
    if not text.isprintable() and (char := unprintable(text)):
        raise InvalidArgument(f"{label} must be non-empty printable text, not {short_repr(text)}; remove {char}")
    if len(text) > limit_bytes or (not text.isascii() and len(text.encode()) > limit_bytes):
        raise InvalidArgument(f"{label} is longer than {limit_bytes} bytes")
    return text


def blob(label: str, value: bytes, limit_bytes: int, is_fixed: bool = False) -> bytes:
    """Validate a bytes-like value, copying it if mutable. The limit is `max_payload_bytes`, unless it `is_fixed`."""
    if type(value) is bytes:
        if len(value) > limit_bytes:
            raise too_large(label, len(value), limit_bytes, is_fixed)
        return value
    if not isinstance(value, (bytes, bytearray, memoryview)):
        hint = "; encode it" if isinstance(value, str) else ""
        raise InvalidType(f"{label} must be bytes-like, not {type(value).__name__}{hint}")
    try:
        view = memoryview(value)  # bypasses a subclass's __len__ and __bytes__
    except (TypeError, ValueError, BufferError) as error:
        raise InvalidArgument(f"{label} cannot be read: {error}") from None
    with view:
        if not view.c_contiguous:
            raise InvalidArgument(f"{label} is a non-contiguous memoryview; copy it with bytes()")
        if view.nbytes > limit_bytes:
            raise too_large(label, view.nbytes, limit_bytes, is_fixed)
        return view.tobytes()


def too_large(label: str, size_bytes: int, limit_bytes: int, is_fixed: bool = False) -> PayloadTooLarge:
    """Return the error for an oversized value. It names `max_payload_bytes` if raising that would admit the value."""
    setting = None if is_fixed or size_bytes > HARD_PAYLOAD_BYTES else "the queue's max_payload_bytes"
    return PayloadTooLarge(label, size_bytes=size_bytes, limit_bytes=limit_bytes, setting=setting)


def bounded_list(label: str, items: Iterable[T], limit: int = MAX_BATCH_JOBS) -> list[T]:
    """Convert an iterable of 0 to `limit` items to a list."""
    if not isinstance(items, Iterable) or isinstance(items, (str, bytes, bytearray, memoryview)):
        raise InvalidType(f"{label} must be a list or another iterable, not {type(items).__name__}")
    result = list(islice(items, limit + 1))  # the iterable may be infinite
    if len(result) > limit:
        raise InvalidArgument(f"{label} has more than {limit} items")
    return result


def idempotency_keys(keys: Iterable[str]) -> list[str]:
    """Validate a batch of idempotency keys."""
    return [name("idempotency_key", key, MAX_IDEMPOTENCY_KEY_BYTES) for key in bounded_list("keys", keys)]


def _text(label: str, value: str) -> str:
    text = exact_text(value)
    if text is None:
        raise InvalidType(f"{label} must be a str, not {type(value).__name__}")
    return text


def _with_prefix(prefix: str, error: InvalidArgument) -> InvalidArgument:
    error.args = (f"{prefix}: {error}",)  # modified in place to preserve its type and attributes
    return error


# Timestamps and durations


def timestamp_us(label: str, at_us: int, now_us: int) -> int:
    """Validate a timestamp that is at most ten years in the future."""
    if type(at_us) is not int:
        raise InvalidType(f"{label} must be an int, not {type(at_us).__name__}")
    last_us = min(now_us + MAX_US, MAX_TIME_US)
    if not 0 <= at_us <= last_us:
        raise InvalidArgument(
            f"{label} must be from 1970 to {time_text(last_us)} (ten years ahead), not {time_text(at_us)}"
        )
    return at_us


def duration_us(label: str, secs: float) -> int:
    """Convert a duration of at most ten years from seconds to microseconds."""
    if type(secs) is not int and type(secs) is not float:
        raise InvalidType(f"{label} must be a number of seconds, not {type(secs).__name__}")
    if not 0 <= secs <= MAX_SECS:  # also rejects NaN
        raise InvalidArgument(f"{label} must be from 0 to {secs_text(MAX_SECS)}, not {secs_text(secs)}")
    return round(secs * 1_000_000)


def not_before_us(not_before: int | None, delay_secs: float | None, now_us: int) -> int | None:
    """Return the earliest time a job may be leased: 0 for a zero delay, None if neither argument is set."""
    at_us = _absolute_or_relative_us("not_before", not_before, "delay_secs", delay_secs, now_us)
    return 0 if at_us == now_us and delay_secs is not None else at_us


def expiry_us(expires_at: int | None, expires_secs: float | None, now_us: int) -> int | None:
    """Return the time at which a job expires, or None if neither argument is set."""
    at_us = _absolute_or_relative_us("expires_at", expires_at, "expires_secs", expires_secs, now_us)
    if at_us is not None and at_us <= now_us:
        rule = "expires_at must be in the future" if expires_secs is None else "expires_secs must be greater than 0"
        raise InvalidArgument(f"{rule}: cannot enqueue a job that has already expired")
    return at_us


def ttl_us(lease_ttl_secs: float) -> int:
    """Convert a lease TTL to a positive number of microseconds."""
    us = duration_us("lease_ttl_secs", lease_ttl_secs)
    if us == 0:
        raise InvalidArgument(f"lease_ttl_secs must be greater than 0, not {lease_ttl_secs}")
    return us


def heartbeat_us(lease_ttl_secs: float | None) -> int:
    """Convert the TTL of a heartbeat. None becomes 0, which selects the lease's original TTL."""
    return 0 if lease_ttl_secs is None else ttl_us(lease_ttl_secs)


def clock_us(reading_us: int) -> int:
    """Validate the reading of an injected clock and clamp it to MAX_TIME_US."""
    if type(reading_us) is not int:
        raise InvalidType(
            f"the clock must return an int of microseconds since the epoch, not {type(reading_us).__name__}"
        )
    if reading_us < 0:
        raise InvalidArgument(f"the clock must return microseconds since the epoch, not {short_repr(reading_us)}")
    return min(reading_us, MAX_TIME_US)


def _absolute_or_relative_us(
    label: str, at_us: int | None, secs_label: str, secs: float | None, now_us: int
) -> int | None:
    if at_us is None:
        if secs is None:
            return None
        if isinstance(secs, date):
            raise InvalidType(f"{secs_label} must be a duration, not {type(secs).__name__}; for a time, use {label}")
        return min(now_us + duration_us(secs_label, secs), MAX_TIME_US)
    if secs is not None:
        raise InvalidArgument(f"specify {label} or {secs_label}, not both")
    if isinstance(at_us, timedelta):
        raise InvalidType(f"{label} must be a time, not timedelta; for a duration, use {secs_label}")
    if type(at_us) is not int:
        raise InvalidType(
            f"{label} must be an int of microseconds since the epoch, not {type(at_us).__name__}; "
            f"convert it or use {secs_label}"
        )
    if 0 < at_us < _YEAR_1973_US and now_us > _YEAR_2001_US:
        raise InvalidArgument(
            f"{label} must be microseconds since the epoch, but {at_us} looks like seconds or milliseconds; "
            f"convert it or use {secs_label} (a datetime must be after March 1973)"
        )
    return timestamp_us(label, at_us, now_us)


# Queue options


def queue_components(engine: Engine | None, config: QueueConfig | None, clock: Clock | None) -> None:
    """Validate the arguments of the `Queue` constructor, skipping any that are None."""
    if isinstance(engine, (str, bytes, os.PathLike)):
        raise InvalidType("Queue() takes an engine; to open a directory, use Queue.open(path)")
    if config is not None and not isinstance(config, QueueConfig):
        raise InvalidType(f"config must be a QueueConfig, not {type(config).__name__}")
    if clock is not None and not callable(clock):
        raise InvalidType(f"clock must be a callable that returns microseconds, not {type(clock).__name__}")


def recover(mode: str | None) -> bool:
    """Return whether to open a damaged store despite data loss."""
    if mode is not None and exact_text(mode) != "point_in_time":
        raise InvalidArgument(f"recover must be 'point_in_time' or None, not {short_repr(mode)}")
    return mode is not None


def requires_sync(durability: str) -> bool:
    """Validate a per-call durability. A call can strengthen the queue's durability but never weaken it."""
    if exact_text(durability) != "sync":
        raise InvalidArgument(f"per-call durability must be 'sync' or None, not {short_repr(durability)}")
    return True


# Identifiers and filters


def scope_key(scope: Scope) -> bytes:
    """Return the 32-byte key of a scope."""
    if type(scope) is not Scope:
        example = "Scope.tenant(tenant_id)" if isinstance(scope, UUID) else "Scope.named('acme')"
        hint = f", such as {example}" if isinstance(scope, (str, UUID)) else ""
        raise InvalidScope(f"scope must be a telha_queue.Scope{hint}, not {type(scope).__name__}")
    return scope.key


def uuid_bytes(job_id: UUID) -> bytes:
    """Return the 16 bytes of a job id."""
    as_bytes = uuid_as_bytes(job_id)
    if as_bytes is None:
        hint = ": use its job_id" if isinstance(job_id, (JobRecord, Lease)) else ""
        hint = ": use uuid.UUID(text)" if isinstance(job_id, str) else hint
        raise InvalidType(f"a job id must be a 128-bit uuid.UUID, not {type(job_id).__name__}{hint}")
    return as_bytes


def job_ids(values: Iterable[UUID]) -> list[bytes]:
    """Validate up to 1,000 job ids."""
    if isinstance(values, (str, bytes)) or not isinstance(values, Iterable):
        raise InvalidType(f"job_ids must be an iterable of uuid.UUID, not {type(values).__name__}")
    ids = [uuid_bytes(job_id) for job_id in islice(values, MAX_BATCH_JOBS + 1)]
    if len(ids) > MAX_BATCH_JOBS:
        raise InvalidArgument(f"more than {MAX_BATCH_JOBS} jobs in one call")
    return ids


def worker(worker_id: str) -> str:
    """Validate a worker id of 1 to 128 bytes."""
    return name("worker_id", worker_id, MAX_WORKER_ID_BYTES)


def kind_filter(kinds: KindArgument, max_kinds: int = MAX_FILTER_KINDS) -> Kinds:
    """Convert a filter of up to `max_kinds` kinds to (text, is_exact) pairs. Every plain string is a prefix."""
    return _kind_pairs(kinds, max_kinds, lambda kind: isinstance(kind, Exact))


def kind_selection(kinds: KindArgument) -> Kinds:
    """Like `kind_filter`, for a listing or an action. A plain string is exact unless it ends in ":" or "."."""
    return _kind_pairs(kinds, MAX_FILTER_KINDS, lambda kind: not is_prefix(kind))


def _kind_pairs(kinds: KindArgument, max_kinds: int, is_exact: Callable[[str], bool]) -> Kinds:
    if kinds is None:
        return None
    if isinstance(kinds, (bytes, bytearray, memoryview)) or not isinstance(kinds, Iterable):
        raise InvalidType(f"kinds must be a str or an iterable of str, not {type(kinds).__name__}")
    items = [kinds] if isinstance(kinds, str) else list(islice(kinds, max_kinds + 1))
    if not 0 < len(items) <= max_kinds:
        actual = "more" if items else "none"
        raise InvalidArgument(f"kinds must list 1 to {max_kinds} kinds, but lists {actual}; None means every kind")
    pairs = tuple((name("kind", kind, MAX_KIND_BYTES), is_exact(kind)) for kind in items)
    return pairs if len(pairs) <= MAX_KINDS else shortened(pairs)


def state(value: JobState | None) -> JobState | None:
    """Validate a state filter. None matches all states."""
    if value is not None and not isinstance(value, JobState):
        member = (exact_text(value) or "").upper()
        hint = f": use JobState.{member}" if member in JobState.__members__ else ""
        raise InvalidType(f"state must be a JobState, not {type(value).__name__}{hint}")
    return value


def text_filter(label: str, text: str) -> str:
    """Validate text to search for. It must be non-empty and storable in an event trail."""
    substring = detail(text, label)
    if not substring:
        raise InvalidArgument(f"{label} is empty; pass None to match any {label}")
    if substring != text:
        raise InvalidArgument(f"{label} cannot be encoded as UTF-8")
    return substring


def id_prefix(text: str) -> str:
    """Return the start of a job id as lowercase hexadecimal digits. Eight digits select about a minute of enqueues."""
    digits = _text("id_prefix", text).strip().replace("-", "")[:33].lower()
    if not 8 <= len(digits) <= 32 or digits.strip("0123456789abcdef"):
        raise InvalidArgument(f"an id prefix must have 8 to 32 hexadecimal digits, not {short_repr(text)}")
    return digits


def page_key(after: JobRecord | bytes | None) -> bytes | None:
    """Return the job key after which a page starts, or None for the first page."""
    if after is None:
        return None
    if type(after) is bytes:
        if len(after) != KEY_BYTES:
            raise InvalidArgument(f"a job key must be {KEY_BYTES} bytes, not {len(after)}")
        return after
    if type(after) is not JobRecord:
        raise InvalidType(f"after must be a JobRecord or its key, not {type(after).__name__}")
    return after.key


def pause_target(scope: Scope | None, kind: str | None) -> tuple[bytes | None, str | None]:
    """Validate the scope and kind of a pause. At least one is required."""
    if scope is None and kind is None:
        raise InvalidArgument("specify a scope, a kind, or both: the whole queue cannot be paused")
    return None if scope is None else scope_key(scope), None if kind is None else name("kind", kind, MAX_KIND_BYTES)


# Groups


def group_name(value: str | None) -> str | None:
    """Validate an optional group of 1 to 255 bytes."""
    return None if value is None else name("group", value, MAX_GROUP_BYTES)


# Workers


def worker_info(
    scope: Scope | None,
    kinds: KindArgument,
    worker_id: str,
    started_at: int,
    concurrency: int,
    running: int,
    schedules: Iterable[WorkerSchedule],
) -> WorkerInfo:
    """Validate the arguments of `Queue.announce_worker`, which bounds their size. The engine sets `seen_at`."""
    if scope is not None:
        scope_key(scope)
    filters = kind_filter(kinds)
    return WorkerInfo(
        worker(worker_id),
        scope,
        kind_patterns(filters if type(filters) is not tuple else tuple(sorted(set(filters)))),  # a long one is sorted
        integer("concurrency", concurrency, 1, MAX_LIMIT_JOBS),
        integer("running", running, 0, MAX_LIMIT_JOBS),
        integer("started_at", started_at, 0, MAX_TIME_US),
        0,
        worker_schedules(schedules),
    )


def worker_schedules(schedules: Iterable[WorkerSchedule]) -> tuple[WorkerSchedule, ...]:
    """Validate up to 1,024 periodic tasks."""
    return tuple(map(_worker_schedule, bounded_list("schedules", schedules, MAX_FILTER_KINDS)))


def _worker_schedule(value: WorkerSchedule) -> WorkerSchedule:
    if type(value) is not WorkerSchedule:
        raise InvalidType(f"each schedule must be a WorkerSchedule, not {type(value).__name__}")
    scope_key(value.scope)
    ticks = bounded_list("ticks", value.ticks, MAX_SCHEDULE_TICKS)
    return WorkerSchedule(
        name("kind", value.kind, MAX_KIND_BYTES),
        value.scope,
        name("schedule", value.schedule, MAX_SCHEDULE_BYTES),
        tuple(integer("a tick", tick, 0, MAX_TIME_US) for tick in ticks),
    )


# New jobs


class BatchIndex:
    """The positions of the specs in an atomic batch, in which a job may depend on earlier ones.

    `offset` is the number of jobs in the same scope that precede the batch in its transaction.
    """

    def __init__(self, specs: Sequence[JobSpec], offset: int) -> None:
        self._offset = offset
        self._positions: dict[int, list[int]] = {}
        for position, spec in enumerate(specs):
            self._positions.setdefault(id(spec), []).append(position)

    def references(self, spec: JobSpec, before: int) -> list[bytes]:
        """Return a placeholder id for each occurrence of `spec` that precedes position `before`."""
        positions = self._positions.get(id(spec))
        if positions is None:
            raise InvalidArgument(f"depends_on has a JobSpec of kind {short_repr(spec.kind)} that is not in this call")
        ids = [BATCH_REFERENCE_PREFIX + (self._offset + i).to_bytes(4, "big") for i in positions if i < before]
        if not ids:
            raise InvalidArgument("depends_on refers to the job itself or to a later job, which could create a cycle")
        return ids


def new_job(
    kind: str,
    payload: bytes,
    priority: int,
    not_before: int | None,
    delay_secs: float | None,
    idempotency_key: str | None,
    max_attempts: int | None,
    headers: Mapping[str, str] | None,
    expires_at: int | None,
    expires_secs: float | None,
    unique: Unique | None,
    depends_on: Iterable[UUID | JobRecord | JobSpec] | None,
    dependency_policy: str,
    group: str | None,
    cost: int,
    max_payload_bytes: int,
    now_us: int,
    exact_now_us: Clock | None = None,
    position: int = 0,
    batch: BatchIndex | None = None,
) -> NewJob:
    """Validate a job to enqueue. `position` is its index in `batch`.

    `now_us` may be a client's estimate. See `debounce_times` for `exact_now_us`.
    """
    due_us = not_before_us(not_before, delay_secs, now_us)
    expires_us = expiry_us(expires_at, expires_secs, now_us)
    constraint = None if unique is None else unique_fields(unique, now_us)
    max_wait_us = 0
    if unique is not None and constraint and (constraint[2] == DEBOUNCE or unique.max_wait_secs is not None):
        max_wait_us = _max_wait_us(unique)
    durations = (
        due_us - now_us if due_us and delay_secs is not None else None,
        expires_us - now_us if expires_us and expires_secs is not None else None,
        constraint[1] - now_us if constraint and constraint[1] not in UNTIL.values() else None,
    )
    job = NewJob(
        name("kind", kind, MAX_KIND_BYTES),
        blob("payload", payload, max_payload_bytes),
        integer("priority", priority, 0, 255),
        due_us if due_us or delay_secs is None else None,
        None if idempotency_key is None else name("idempotency_key", idempotency_key, MAX_IDEMPOTENCY_KEY_BYTES),
        None if max_attempts is None else integer("max_attempts", max_attempts, 1, MAX_ATTEMPTS),
        None if headers is None else _headers(headers),
        expires_us,
        constraint,
        None if depends_on is None else _dependency_ids(depends_on, position, batch),
        choice("dependency_policy", dependency_policy, POLICIES),
        None if group is None else group_name(group),
        integer("cost", cost, 0, MAX_COST),
        max_wait_us,
        (not_before, *durations) if max_wait_us or any(durations) else None,
    )
    if max_wait_us:
        job.count_from(now_us)  # limits the delay
        debounce_times(job, exact_now_us)
    return job


def debounce_times(job: NewJob, exact_now_us: Clock | None) -> None:
    """Reject a debounced job that would expire before it is due.

    If the job was given a timestamp, its relative times are first recomputed in place from `exact_now_us`. Without that
    clock, such a job passes and must be checked again later.
    """
    if job.timing is None or job.not_before is None or job.expires_at is None:
        return
    not_before, _, expires_us, _ = job.timing
    has_timestamp = not_before is not None or expires_us is None
    if has_timestamp:
        if exact_now_us is None:
            return
        job.count_from(exact_now_us())
    if job.expires_at <= job.not_before:
        raise InvalidArgument("a debounced job would expire before it is due; shorten its delay or expire it later")


def new_jobs(
    specs: Iterable[JobSpec],
    max_payload_bytes: int,
    now_us: int,
    atomic: bool,
    offset: int = 0,
    exact_now_us: Clock | None = None,
) -> list[NewJob | InvalidArgument]:
    """Validate a batch of up to 1,000 jobs and 16 MiB of payload.

    An invalid job is replaced by its error. With `atomic`, the error is raised instead, and a job may depend on earlier
    ones; see `BatchIndex` for `offset`.
    """
    jobs: list[NewJob | InvalidArgument] = []
    size_bytes = 0
    items = spec_list("jobs", specs)
    batch = BatchIndex(items, offset) if atomic else None
    exact_now_us = None if exact_now_us is None else cache(exact_now_us)  # one call to the owner at most
    for i, spec in enumerate(items):
        try:
            if not isinstance(spec, JobSpec):
                raise InvalidType(f"a job to enqueue must be a JobSpec, not {type(spec).__name__}")
            if len(spec) != _SPEC_FIELDS:
                raise InvalidType(f"a JobSpec must have {_SPEC_FIELDS} fields, not {len(spec)}")
            job = new_job(*spec, max_payload_bytes, now_us, exact_now_us, i, batch)
            size_bytes += len(job.payload)
            jobs.append(job)
        except InvalidArgument as error:
            if atomic:
                raise _with_prefix(f"job {i}", error) from None
            jobs.append(_with_prefix(f"job {i}", error))
    if size_bytes > MAX_BATCH_BYTES:
        raise PayloadTooLarge("the batch", size_bytes=size_bytes, limit_bytes=MAX_BATCH_BYTES)
    return jobs


def spec_list(label: str, specs: Iterable[JobSpec], limit: int = MAX_BATCH_JOBS) -> list[JobSpec]:
    """Convert an iterable of specs to a list, without validating the specs themselves."""
    if isinstance(specs, JobSpec):  # a tuple, so it would pass as an iterable
        raise InvalidType(f"{label} must be a list of JobSpec, not a single JobSpec")
    return bounded_list(label, specs, limit)


def specs_in_scope(scope: Scope, specs: Iterable[JobSpec]) -> None:
    """Raise InvalidArgument if a spec names another scope, as one from `options(scope=...)` of an App's task can."""
    for spec in specs:
        own = getattr(spec, "scope", None)
        if own is not None and isinstance(spec, JobSpec) and own != scope:
            raise InvalidArgument(
                f"a spec of {spec.kind} has scope {scope_label(own)}, but this call stores its jobs in scope "
                f"{scope_label(scope)}; use a separate call for each scope, or remove the spec's scope option"
            )


def unique_fields(unique: Unique, now_us: int) -> tuple[str, int, int]:
    """Return (key, until, on_conflict), encoded with the constants in job.py."""
    if type(unique) is not Unique or len(unique) != _UNIQUE_FIELDS:
        hint = ", such as Unique('reindex 5')" if isinstance(unique, str) else ""
        raise InvalidType(f"unique must be a telha_queue.Unique{hint}, not {type(unique).__name__}")
    key = name("a unique key", unique.key, MAX_UNIQUE_KEY_BYTES)
    on_conflict = choice("on_conflict", unique.on_conflict, CONFLICTS)
    if isinstance(unique.until, str):
        until = UNTIL.get(exact_text(unique.until) or "")
        if until is None:
            names = ", ".join(UNTIL)
            raise InvalidArgument(
                f"until must be one of {names} or a number of seconds, not {short_repr(unique.until)}"
            )
        return key, until, on_conflict
    lifetime_us = duration_us("until", to_secs(unique.until))
    if lifetime_us == 0:
        raise InvalidArgument("until must be greater than 0 seconds")
    return key, min(now_us + lifetime_us, MAX_TIME_US), on_conflict


def _max_wait_us(unique: Unique) -> int:
    """Return the maximum wait of a constraint that `unique_fields` has accepted, or 0 if it does not debounce."""
    if choice("on_conflict", unique.on_conflict, CONFLICTS) != DEBOUNCE:
        if unique.max_wait_secs is not None:
            raise InvalidArgument(
                f"max_wait_secs applies only to on_conflict='debounce', not {short_repr(unique.on_conflict)}; remove it"
            )
        return 0
    if unique.max_wait_secs is None:
        raise InvalidArgument("on_conflict='debounce' requires max_wait_secs, as in Unique.debounce(key, 60)")
    max_wait_us = duration_us("max_wait_secs", to_secs(unique.max_wait_secs))
    if max_wait_us == 0:
        raise InvalidArgument(f"max_wait_secs must be greater than 0, not {unique.max_wait_secs}")
    return max_wait_us


def _dependency_ids(
    depends_on: Iterable[UUID | JobRecord | JobSpec], position: int, batch: BatchIndex | None
) -> bytes | None:
    """Return the packed ids of a job's dependencies, without duplicates."""
    if isinstance(depends_on, (str, bytes, JobSpec)) or not isinstance(depends_on, Iterable):
        raise InvalidType(f"depends_on must be an iterable of job ids or jobs, not {type(depends_on).__name__}")
    ids: dict[bytes, None] = {}
    items = list(islice(depends_on, MAX_DEPENDENCIES + 1))
    for spec in {id(item): item for item in items if isinstance(item, JobSpec)}.values():
        if batch is None:
            raise InvalidArgument("depends_on can contain a JobSpec only in an atomic batch; pass a job id instead")
        ids |= dict.fromkeys(batch.references(spec, before=position))
    for item in items:
        if not isinstance(item, JobSpec):
            as_bytes = uuid_as_bytes(item.job_id if type(item) is JobRecord else item)
            if as_bytes is None:
                raise InvalidType(f"depends_on must contain job ids, jobs or JobSpecs, not {type(item).__name__}")
            ids[as_bytes] = None
    if max(len(items), len(ids)) > MAX_DEPENDENCIES:
        raise InvalidArgument(f"depends_on has more than {MAX_DEPENDENCIES} jobs")
    return pack_ids(ids)


def has_room_for_header(headers: Mapping[str, str], key: str, value: str) -> bool:
    """Whether a job's headers are valid with this one added. Raises InvalidArgument if they are at fault themselves."""
    try:
        _headers({**headers, key: value})
    except (InvalidArgument, TypeError):
        _headers(headers)
        return False
    return True


def _headers(headers: Mapping[str, str]) -> tuple[str, ...] | None:
    """Flatten headers to alternating names and values. Returns None if there are none."""
    items = _header_items(headers)
    valid = {name("a header name", key, MAX_HEADERS_BYTES): _header_value(key, value) for key, value in items}
    is_admitted = valid.get(ADMITTED_HEADER) == "1"  # a workflow must be able to add this to any child
    if len(items) > MAX_HEADERS and len(items) - is_admitted - len(valid.keys() & TRACE_HEADERS) > MAX_HEADERS:
        raise InvalidArgument(f"headers has more than {MAX_HEADERS} items")
    total_bytes = sum(len(text.encode()) for header in valid.items() for text in header)
    total_bytes -= (len(ADMITTED_HEADER) + 1) * is_admitted
    if total_bytes > MAX_HEADERS_BYTES:
        trace_bytes = sum(len(key) + len(valid[key].encode()) for key in TRACE_HEADERS if key in valid)
        for label, size_bytes in (("headers", total_bytes - trace_bytes), ("trace headers", trace_bytes)):
            if size_bytes > MAX_HEADERS_BYTES:
                raise InvalidArgument(f"{label} total {size_bytes} bytes; the limit is {MAX_HEADERS_BYTES} bytes")
    return tuple(text for header in valid.items() for text in header) or None


def _header_items(headers: Mapping[str, str]) -> list[tuple[str, str]]:
    try:
        if isinstance(headers, Mapping):
            return [(key, value) for key, value in islice(headers.items(), MAX_HEADERS + len(TRACE_HEADERS) + 2)]
    except MemoryError:
        raise
    except Exception as error:  # noqa: BLE001  # a user-defined mapping can raise anything
        raise InvalidArgument(f"headers cannot be read as a mapping of str to str: {short_repr(error)}") from None
    raise InvalidType(f"headers must be a mapping of str to str, not {type(headers).__name__}")


def _header_value(key: str, value: str) -> str:
    text = _text("a header value", value)
    if not text.isprintable() and (char := unprintable(text)):
        raise InvalidArgument(f"header {short_repr(key)} must be printable text, not {short_repr(text)}; remove {char}")
    return text


# Operations on leased jobs


def token(lease: JobRecord | Lease | LeaseToken) -> LeaseToken:
    """Convert a leased record or a `Lease` to a fencing token."""
    if type(lease) is LeaseToken:
        return lease
    if type(lease) is JobRecord:
        worker_id = lease.worker_id
        if worker_id is None:
            raise InvalidArgument(
                f"this record of job {lease.job_id} is {lease.state.name.lower()} and holds no lease; "
                "pass the record returned when the job was leased"
            )
        # `lease.scope` would look up the name, which can take a call to the server.
        return LeaseToken(lease.key[:SCOPE_BYTES], lease.job_id.bytes, worker_id, lease.lease_generation)
    if not isinstance(lease, Lease):
        raise InvalidType(f"a lease must be a JobRecord or a Lease, not {type(lease).__name__}")
    if len(lease) != len(Lease._fields):
        raise InvalidType(f"a Lease must have {len(Lease._fields)} fields, not {len(lease)}")
    return LeaseToken(scope_key(lease.scope), *holder(lease.job_id, lease.worker_id, lease.lease_generation))


def tokens(leases: Iterable[JobRecord | Lease], limit: int = MAX_BATCH_JOBS) -> list[LeaseToken]:
    """Convert up to `limit` leases. One malformed lease fails the whole call; stale ones are left to the engine."""
    if isinstance(leases, (JobRecord, Lease)):
        raise InvalidType("leases must be a list of leases, not a single lease")
    result: list[LeaseToken] = []
    for lease in bounded_list("leases", leases, limit):
        try:
            result.append(token(lease))
        except InvalidArgument as error:
            raise _with_prefix(f"lease {len(result)}", error) from None
    return result


def holder(job_id: UUID, worker_id: str, lease_generation: int) -> tuple[bytes, str, int]:
    """Validate the fields of a lease other than its scope."""
    return uuid_bytes(job_id), worker(worker_id), integer("lease_generation", lease_generation, 0, MAX_GENERATION)


def late(value: str) -> bool:
    """Return whether to accept the completion of a job that was reaped but not leased again."""
    return choice("late", value, LATE)


def results_of(results: Iterable[bytes | None], count: int, max_payload_bytes: int) -> list[bytes | None]:
    """Validate a result or None for each of `count` completed jobs."""
    items = bounded_list("results", results)
    if len(items) != count:
        raise InvalidArgument(f"results has {len(items)} items for {count} completed jobs; use None for no result")
    valid = [None if item is None else blob(f"result {i}", item, max_payload_bytes) for i, item in enumerate(items)]
    size_bytes = sum(map(len, filter(None, valid)))
    if size_bytes > MAX_BATCH_BYTES and count > 1:
        raise PayloadTooLarge("the batch", size_bytes=size_bytes, limit_bytes=MAX_BATCH_BYTES)
    return valid


def outcome_count(count: int) -> None:
    """Validate the number of jobs that one call completes and fails."""
    if count > MAX_BATCH_JOBS:
        raise InvalidArgument(f"completed and failed have {count} items together, but the limit is {MAX_BATCH_JOBS}")


def continuation(value: bytes, max_payload_bytes: int) -> bytes:
    """Validate checkpoint data. It is stored inline in the job's row, so it is also limited to 1 MiB."""
    limit_bytes = min(max_payload_bytes, MAX_CONTINUATION_BYTES)
    return blob("continuation", value, limit_bytes, is_fixed=limit_bytes == MAX_CONTINUATION_BYTES)


def progress(fraction: float, text: str | None) -> tuple[int, str | None]:
    """Validate a progress report, converting the fraction to millionths."""
    if type(fraction) is not int and type(fraction) is not float:
        raise InvalidType(f"fraction must be a number, not {type(fraction).__name__}")
    if not 0 <= fraction <= 1:  # also rejects NaN
        raise InvalidArgument(f"fraction must be from 0 to 1, not {short_repr(fraction)}")
    return round(fraction * PROGRESS_SCALE), None if text is None else detail(text, "text")


def failure_info(
    error: str, retryable: bool, delay_secs: float | None, cause: str, default_max_attempts: int | None = None
) -> FailureInfo:
    """Validate the arguments of `Queue.fail`."""
    cause_code = choice("cause", cause, CAUSES)
    delay_us = None if delay_secs is None else duration_us("delay_secs", delay_secs)
    return FailureInfo(
        error_text(error), flag("retryable", retryable), delay_us, cause_code, attempt_limit(default_max_attempts)
    )


def attempt_limit(default_max_attempts: int | None) -> int | None:
    """Validate the optional attempt limit of a failure."""
    if default_max_attempts is None:
        return None
    return integer("default_max_attempts", default_max_attempts, 1, MAX_ATTEMPTS)


def failures(items: Failures, default_retryable: bool) -> tuple[list[LeaseToken], list[FailureInfo]]:
    """Validate up to 1,000 failures. `default_retryable` applies to plain (lease, error) pairs."""
    lease_tokens: list[LeaseToken] = []
    infos: list[FailureInfo] = []
    for item in bounded_list("failures", items):
        try:
            failure = Failure(*item, default_retryable) if type(item) is tuple and len(item) == 2 else item
            if not isinstance(failure, Failure) or len(failure) != len(Failure._fields):
                raise InvalidType(f"a failure must be a Failure or a (lease, error) pair, not {type(item).__name__}")
            lease_tokens.append(token(failure.lease))
            infos.append(failure_info(*failure[1:]))
        except InvalidArgument as error:
            raise _with_prefix(f"failure {len(infos)}", error) from None
    return lease_tokens, infos


# Text for the event trail


def detail(text: str, label: str = "detail") -> str:
    """Validate an event detail of at most 4 KiB."""
    encoded = _text(label, text).encode(errors="replace")
    if b"\0" in encoded or len(encoded) > MAX_DETAIL_BYTES:
        raise InvalidArgument(f"{label} contains NUL or is longer than {MAX_DETAIL_BYTES} bytes")
    return encoded.decode()


def error_text(text: str, label: str = "error") -> str:
    """Sanitize an error message. A failure must always be recordable, so long text is truncated in the middle."""
    if isinstance(text, BaseException):
        raise InvalidType(f"{label} must be a str, not {type(text).__name__}: use str(error)")
    encoded = _text(label, text).encode(errors="replace").replace(b"\0", b"?")
    if len(encoded) > MAX_DETAIL_BYTES:
        half = MAX_DETAIL_BYTES // 2 - 16
        encoded = encoded[:half] + b"\n[cut here]\n" + encoded[-half:]
    return encoded.decode(errors="ignore")


def audit_detail(actor: str, reason: str = "") -> str:
    """Format the event detail that records who requested an operation and why."""
    prefix = f"by {name('actor', actor, MAX_ACTOR_BYTES)}"
    message = error_text(reason, "reason")
    return error_text(f"{prefix}: {message}") if message else prefix


def optional_audit_detail(actor: str, reason: str = "") -> str | None:
    """Like `audit_detail`, but `actor` may be empty. Returns None if `reason` is empty too."""
    return audit_detail(actor, reason) if actor else error_text(reason, "reason") or None
