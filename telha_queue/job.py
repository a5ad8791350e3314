"""Immutable value types that describe jobs: states, events, specs, leases, unique keys and dependencies.

`JobRecord` is compiled (ext/_codec.pyx) and decodes its row lazily. Timestamps are integer microseconds since the Unix
epoch.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import timedelta
from enum import IntEnum
from itertools import pairwise
from typing import Literal, NamedTuple
from uuid import UUID

from telha_queue._internal._codec import JobRecord as JobRecord
from telha_queue.errors import JobError
from telha_queue.scope import SCOPE_BYTES, Scope

ID_BYTES = 16
LAST_ID = b"\xff" * ID_BYTES
"""Greater than every job id."""
ANY_JOB = LAST_ID
"""Matches all jobs in a wait, on an engine with the capability `reads_finished`."""
POSITION_BYTES = 8 + ID_BYTES
KEY_BYTES = 58
"""Size of a job key: scope, state, priority, created_at and id."""

JobRecords = list[JobRecord]  # for classes in which a `list` method shadows the builtin
Outcomes = list[JobRecord | JobError]
"""The result of a batch operation: a record or an error for each item."""
KindArgument = str | Iterable[str] | None
"""A kind filter: one string, several, or None for all kinds. `Exact` describes what a string matches."""


class JobState(IntEnum):
    """The state of a job. The value is the state byte of its key, so pending jobs sort first."""

    PENDING = 0
    """Waiting to be leased, once `not_before` has passed."""
    LEASED = 1
    """Held by a worker until `lease_deadline`."""
    COMPLETED = 2
    """Finished successfully."""
    FAILED = 3
    """Reserved and never written: a retryable failure returns the job directly to PENDING."""
    DEAD = 4
    """Finished unsuccessfully; see `dead_reason`. An operator may retry it."""

    def __str__(self) -> str:
        return self.name.lower()


FINISHED_STATES = (JobState.COMPLETED, JobState.DEAD)


LeaseStatus = Literal["held", "cancelled", "lost", "missing"]
"""A result of `Queue.check_leases`."""


class Cause(IntEnum):
    """Why an attempt failed. `Queue.fail` takes the name in lower case."""

    ERROR = 0
    """The handler reported an error."""
    TIMEOUT = 1
    """The attempt exceeded its time limit. If the job dies as a result, its `dead_reason` is "timeout"."""
    CRASH = 2
    """The process running the job died. Counts as a crash, like an expired lease."""


class JobEvent(NamedTuple):
    """An entry in a job's event trail.

    Consecutive heartbeats are merged into one event: `count` heartbeats, the first at `at` and the last at `last_at`.
    """

    at: int
    transition: str
    detail: str | None = None
    count: int = 1  # type: ignore[assignment]  # deliberately shadows tuple.count
    last_at: int | None = None


class JobSpec(NamedTuple):
    """One job for `enqueue_many`; the fields are the arguments of `enqueue`.

    When an idempotency key is repeated, the first call's options and dependencies apply. The payload is not compared
    once the job has been coalesced, or has so many events that its trail has dropped some.

    `depends_on` takes ids or records, and keeps their order. Duplicates count once, and completed jobs do not block. An
    unblocked job still waits for its `not_before`. In an atomic `enqueue_many`, `Transaction.enqueue_many` and
    `complete(then=...)`, it also takes earlier specs of the same list; a spec that is listed several times stands for
    all its jobs.
    """

    kind: str
    payload: bytes = b""
    priority: int = 128
    not_before: int | None = None
    delay_secs: float | None = None
    idempotency_key: str | None = None
    max_attempts: int | None = None
    headers: Mapping[str, str] | None = None
    expires_at: int | None = None
    expires_secs: float | None = None
    unique: Unique | None = None
    depends_on: Iterable[UUID | JobRecord | JobSpec] | None = None
    dependency_policy: str = "hold"
    group: str | None = None
    cost: int = 1


class Lease(NamedTuple):
    """The fencing token of a lease, small enough to send to another process. A leased `JobRecord` works too."""

    scope: Scope
    job_id: UUID
    worker_id: str
    lease_generation: int


class Failure(NamedTuple):
    """One failed attempt for `fail_many`; the fields are the arguments of `fail`."""

    lease: JobRecord | Lease
    error: str
    retryable: bool = True
    delay_secs: float | None = None
    cause: str = "error"
    default_max_attempts: int | None = None


class Exact(str):
    """A kind filter that matches the kind exactly.

    In `list`, `search` and `bulk`, so does a plain string, unless it ends in ":" or ".". In leases, lanes, limits and
    counts, every plain string is a prefix.
    """

    __slots__ = ()


class Prefix(str):
    """A kind that a gRPC request has declared to be a prefix, however it ends."""

    __slots__ = ()


def is_prefix(kind: str) -> bool:
    """Whether a kind that selects jobs for a listing or an action stands for all the kinds that start with it."""
    return isinstance(kind, Prefix) or (not isinstance(kind, Exact) and kind.endswith((":", ".")))


class DeadJob(NamedTuple):
    """Summary of a job that the reaper marked dead, suitable for an alert. It excludes the payload."""

    scope: Scope
    job_id: UUID
    kind: str
    attempts: int
    worker_id: str
    dead_reason: str


class ReapReport(NamedTuple):
    """The result of one reaper pass."""

    reclaimed: int
    """Jobs whose lease expired and that are pending again."""
    dead: int
    """Jobs whose lease expired and that will not be retried."""
    dead_jobs: tuple[DeadJob, ...] = ()
    """Details of the jobs counted in `dead`."""
    corrupt: int = 0
    """Leased rows that could not be decoded and were left unchanged."""
    expired: int = 0
    """Pending jobs marked dead because their `expires_at` had passed."""
    archived: int = 0
    """Finished jobs archived because of `archive_after_secs`."""
    purged: int = 0
    """Finished jobs deleted because of `purge_after_secs`."""


class Recovered(NamedTuple):
    """The data loss found when a queue was opened with `recover`."""

    damage: tuple[str, ...]
    """A description of each missing or damaged file."""
    lost_rows: int
    """How many of the newest row versions were lost, counted by sequence number. Older ones may be missing too."""


class Unique(NamedTuple):
    """A uniqueness constraint for `Queue.enqueue` and `JobSpec`: at most one job per scope holds `key`.

    `until` sets how long the job holds the key:
    - "done": until it is completed or dead;
    - "leased": until a worker leases it;
    - a number: for that many seconds from now, regardless of its state.

    `on_conflict` sets what happens if another job already holds the key:
    - "return": store nothing and return that job, which must be of the same kind;
    - "raise": raise UniqueConflict;
    - "replace": cancel that job and store the new one, atomically;
    - "coalesce": give that job, which must be pending and of the same kind, the new payload, headers and cost;
    - "debounce": coalesce, and postpone that job to the new job's due time, but at most until `max_wait_secs` after it
      was first enqueued.

    UniqueConflict is raised if the kinds differ, except by "replace", which leaves a finished holder in its state.
    Coalescing also raises it if the holder is leased, since its worker has the old payload. A coalesced job keeps its
    position, priority, times and keys. A record that was read earlier may show the new payload, because payloads and
    results above 4,096 bytes load on access.

    A job that replaces, coalesces or debounces also supersedes the key's previous job, if that has given up the key by
    starting or dying. That job gets `replaced_by` and never runs again: it is cancelled if its attempt fails or is
    released, and a bulk retry skips it. Only a retry by its id brings it back.

    A job may also have an idempotency key, and never conflicts with itself. Retrying a dead job reclaims its key; if
    another job holds it, `Queue.retry` raises UniqueConflict and a bulk retry skips the job.
    """

    key: str
    until: str | float | timedelta = "done"
    on_conflict: str = "return"
    max_wait_secs: float | timedelta | None = None

    @classmethod
    def one_waiting(cls, key: str) -> Unique:
        """Allow one pending job in addition to running ones. While it is pending, further enqueues return it.

        This is short for `until="leased"`. If a running job fails, both are pending and the newer keeps the key.
        """
        return cls(key, until="leased")

    @classmethod
    def debounce(cls, key: str, max_wait_secs: float | timedelta) -> Unique:
        """Run once for a burst of enqueues, with the last payload.

        Pass `delay_secs` with each enqueue. The job is due that long after the last one, but no later than
        `max_wait_secs` after the first. An enqueue while the job is running adds a new job.

        An enqueue that would expire before it is due raises InvalidArgument. A job that is waiting for a retry takes
        the new payload. One that fails after a newer job has taken the key is cancelled instead of retried.
        """
        return cls(key, "leased", "debounce", max_wait_secs)


# Stored values of `Unique.until`. Any larger value is a timestamp.
UNTIL_LEASED = 1
UNTIL_DONE = 2
UNTIL = {"leased": UNTIL_LEASED, "done": UNTIL_DONE}
UNTIL_NAMES = {number: name for name, number in UNTIL.items()}

# Values of `Unique.on_conflict` in the engine interface.
RETURN, RAISE, REPLACE, COALESCE, DEBOUNCE = range(5)
CONFLICTS = {"return": RETURN, "raise": RAISE, "replace": REPLACE, "coalesce": COALESCE, "debounce": DEBOUNCE}

REPLACED_PREFIX = "replaced by "
"""Followed by the new job's id, this is the stored reason for cancelling a job that was replaced."""

# Stored values of `dependency_policy`, which decides what happens to a job when one of its dependencies dies.
HOLD, CANCEL, PROCEED = range(3)
POLICIES = {"hold": HOLD, "cancel": CANCEL, "proceed": PROCEED}
POLICY_NAMES = {number: name for name, number in POLICIES.items()}

MAX_DEPENDENCIES = 1000
BATCH_REFERENCE_PREFIX = b"\xff" * 12
"""Followed by a 4-byte index, this forms the placeholder id of an earlier job in the same batch."""

# Users pass these strings to `JobFilter.error`, so rewording one changes which jobs their filters match.
_DEAD_REASON_LABELS = {
    "attempts": "out of attempts",
    "poison": "no worker survived it",
    "dependency": "a job died that it was waiting for",
}


def pack_ids(ids: Iterable[bytes]) -> bytes | None:
    """Concatenate job ids into their stored form. Returns None if there are none."""
    return b"".join(ids) or None


def unpack_ids(packed: bytes | None) -> list[bytes]:
    """Split the result of `pack_ids` into job ids."""
    return [packed[start : start + ID_BYTES] for start in range(0, len(packed), ID_BYTES)] if packed else []


def listed_at(job: JobRecord) -> int:
    """Return the time by which newest-first listings sort a job: when it finished, or else when it was enqueued."""
    ended_at = job.ended_at
    return job.created_at if ended_at is None else ended_at


def position_at(at_us: int, job_id: bytes = bytes(ID_BYTES)) -> bytes:
    """Encode a position in a newest-first listing. Positions compare as bytes, by time and then by id."""
    return at_us.to_bytes(POSITION_BYTES - ID_BYTES) + job_id


def scope_and_id(key: bytes) -> tuple[bytes, bytes]:
    """Return the parts of a job's key that never change."""
    return key[:SCOPE_BYTES], key[-ID_BYTES:]


def position_of(job: JobRecord) -> bytes:
    """Return a job's position in a newest-first listing."""
    return position_at(listed_at(job), job.key[-ID_BYTES:])


def id_range(prefix: str, before: bytes) -> tuple[bytes, bytes]:
    """Return the half-open range of the ids that start with these hexadecimal digits and are less than `before`."""
    low, high = (bytes.fromhex(prefix.ljust(2 * ID_BYTES, digit)) for digit in "0f")
    return low, min(high + b"\0", before)


def shown_error(job: JobRecord) -> str | None:
    """Return the error that lists show: `last_error`, but the reason of a cancelled job and None once completed."""
    if job.dead_reason == "cancelled":
        reasons = (event.detail for event in reversed(job.events) if event.transition == "cancelled")
        if reason := next(reasons, None):
            return reason
    return None if job.state == JobState.COMPLETED else job.last_error or None


def was_replaced(job: JobRecord) -> bool:
    """Whether a newer job has superseded this one. Records stored by 0.7.0 and earlier say so only in their trail."""
    is_cancelled = job.dead_reason == "cancelled"
    return job.replaced_by is not None or (is_cancelled and (shown_error(job) or "").startswith(REPLACED_PREFIX))


def has_recovered(job: JobRecord) -> bool:
    """Whether `shown_error` is an error that no longer applies, and that reports therefore leave to the event trail.

    That is so once a later run has released the job, or a workflow's step has succeeded, which resets `attempts`.
    """
    is_released = False
    for event in reversed(job.events):
        if event.transition in ("failed", "reaped"):
            return is_released or not job.attempts
        if event.transition == "retried" or (event.transition in ("dead", "cancelled") and event.detail):
            break
        is_released |= event.transition == "released"
    return False


def current_error(job: JobRecord) -> str | None:
    """Return `explained_error` while it applies."""
    return None if has_recovered(job) else explained_error(job)


WORKER_DIED = "the worker died"
"""Starts the note that `worker_death` looks for in a job's trail."""


def worker_death(job: JobRecord) -> str | None:
    """Return a note such as "the worker died (signal SIGSEGV)", if that is known to have caused `shown_error`."""
    error = shown_error(job) or ""
    if not (error.startswith("lease of ") and error.endswith(" expired")):
        return None
    # The worker that reclaims a lease adds the note just before it ends the attempt.
    for event, previous in pairwise(reversed(job.events)):
        if event.transition in ("reaped", "dead", "failed") and event.detail is not None:
            is_note = previous.transition == "stats" and (previous.detail or "").startswith(WORKER_DIED)
            return previous.detail if is_note else None
    return None


def explained_error(job: JobRecord) -> str | None:
    """Return `shown_error`, preceded by any `worker_death`. Output for programs keeps the stored text."""
    error, death = shown_error(job), worker_death(job)
    return f"{death}, so the {error}" if death else error


def dead_reason_label(dead_reason: str | None) -> str:
    """Return the display text for a `dead_reason`, or "" for None."""
    return _DEAD_REASON_LABELS.get(dead_reason or "", (dead_reason or "").replace("_", " "))


def has_error(job: JobRecord, substring: str) -> bool:
    """Whether `substring` occurs in the job's last error, its `dead_reason` or that reason's label."""
    texts = explained_error(job) or "", job.dead_reason or "", dead_reason_label(job.dead_reason)
    return any(substring in text for text in texts)
