"""Result types of fsck, snapshot, restore, the change feed, and the lists of pauses and workers."""

from __future__ import annotations

from bisect import bisect_right
from enum import StrEnum
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.config import MAX_KINDS
from telha_queue.job import Exact, JobState
from telha_queue.scope import Scope

MAX_PAUSES = 4096
"""Per queue. Must match ext/cache/pauses.hpp."""
MAX_ACTOR_BYTES = 128
MAX_FINDINGS = 1000
"""Of each kind, in the report of fsck. Must match ext/fsck/findings.hpp."""
WORKER_HEARTBEAT_SECS = 5
"""How often a `Worker` announces itself."""
WORKER_EXPIRY_SECS = 30
"""How long a worker stays listed after its last announcement."""
MAX_WORKERS = 10_000
"""Listed workers per queue. A worker with hundreds of tasks or schedules counts as several."""
MAX_WORKERS_PER_SCOPE = 2_000
"""Keeps one tenant from filling the list. The workers that lease from every scope count as one more scope."""
MAX_SCHEDULE_BYTES = 255
MAX_SCHEDULE_TICKS = 4


class FindingKind(StrEnum):
    """A violated invariant of docs/internals/format.md. The order must match ext/fsck/findings.hpp.

    A server or owner of a newer release may report a kind that is not listed here. It keeps its name as its value.
    """

    JOB_KEY = "job_key"
    """A row in the `jobs` column family has a malformed key."""
    JOB_RECORD = "job_record"
    """A job's record cannot be decoded or does not match its key."""
    JOB_VERSION = "job_version"
    """A job's record uses the format of a newer release."""
    JOB_TWICE = "job_twice"
    """A job has more than one row."""
    JOB_TIME = "job_time"
    """The timestamp in a job's id does not match its `created_at`."""
    ID_MISSING = "id_missing"
    """A job has no row in the id index."""
    ID_WRONG = "id_wrong"
    """A job's row in the id index points to a key that does not exist."""
    ID_ORPHAN = "id_orphan"
    """A row in the id index belongs to no job."""
    KEY_MISSING = "key_missing"
    """A job's idempotency key has no index row."""
    KEY_WRONG = "key_wrong"
    """The index row for a job's idempotency key does not point to a job with that key."""
    KEY_SHARED = "key_shared"
    """Two jobs in a scope have the same idempotency key, and the index row points to the other one."""
    KEY_ORPHAN = "key_orphan"
    """A row in the idempotency index belongs to no job."""
    PAYLOAD_MISSING = "payload_missing"
    """A job's payload is neither inline nor in a separate row."""
    PAYLOAD_WRONG = "payload_wrong"
    """The length of a payload row does not match the job's record."""
    PAYLOAD_ORPHAN = "payload_orphan"
    """A payload row belongs to no job, or to a job whose payload is inline."""
    EXPIRY_MISSING = "expiry_missing"
    """A pending or leased job with `expires_at` has no row in the expiry index."""
    EXPIRY_ORPHAN = "expiry_orphan"
    """A row in the expiry index matches no job that expires at that time."""
    RESULT_MISSING = "result_missing"
    """A job's result is neither inline nor in a separate row."""
    RESULT_WRONG = "result_wrong"
    """The length of a result row does not match the job's record."""
    RESULT_ORPHAN = "result_orphan"
    """A result row belongs to no job, or to a job whose record does not refer to it."""
    UNIQUE_MISSING = "unique_missing"
    """A job has held its unique key since it was enqueued, but the key has no index row."""
    UNIQUE_WRONG = "unique_wrong"
    """The index row for such a key points neither to that job nor to a later job with the same key."""
    UNIQUE_ORPHAN = "unique_orphan"
    """A row in the unique key index does not point to a job with that key."""
    LINK_MISSING = "link_missing"
    """The link row from a dependency to its dependent is missing."""
    LINK_ORPHAN = "link_orphan"
    """A link row matches no job's `depends_on`."""
    WAIT_LOST = "wait_lost"
    """A job is blocked forever: its dependency is missing, already finished, or not marked as having dependents."""
    NAME_WRONG = "name_wrong"
    """A stored scope name does not hash to the scope's key."""
    CLOCK_WRONG = "clock_wrong"
    """The clock row is not a valid timestamp."""
    FLOOR_WRONG = "floor_wrong"
    """The generation floor row is not a valid lease generation."""
    PAUSE_WRONG = "pause_wrong"
    """A pause row has an invalid scope, kind, timestamp or actor."""
    COUNT_WRONG = "count_wrong"
    """A stored job count differs from the number of jobs. Only PostgreSQL stores counts."""
    LIMIT_WRONG = "limit_wrong"
    """A row that stores a limit, a weight or a rate limit's start is malformed, and so has no effect."""
    SETTING_WRONG = "setting_wrong"
    """The value of a stored setting is damaged. Set it again, or unset it."""
    STEPS_ORPHAN = "steps_orphan"
    """Rows of the family `telha.steps` belong to a job that does not exist. Reported once per job."""

    @classmethod
    def _missing_(cls, value: object) -> FindingKind | None:
        if not (isinstance(value, str) and value.isidentifier()):
            return None
        kind = str.__new__(cls, value)
        kind._name_, kind._value_ = value.upper(), value
        return kind


class Finding(NamedTuple):
    """A row that fsck found to be corrupt, missing or orphaned."""

    kind: FindingKind
    scope: bytes | None
    """The scope key, if known."""
    job_id: UUID | None
    """The affected job, if any."""
    row: bytes
    """The row's key, in the column family implied by `kind`."""
    detail: str = ""
    """Further explanation, if needed."""


class FsckReport(NamedTuple):
    """The result of `Queue.fsck`. Kinds without findings are omitted."""

    jobs: int
    """The number of jobs checked, including damaged ones."""
    found: dict[FindingKind, int]
    """The exact number of findings per kind."""
    repaired: dict[FindingKind, int]
    """The number of repaired findings per kind."""
    findings: tuple[Finding, ...] = ()
    """The first 1,000 findings of each kind."""
    is_partial: bool = False
    """True if there was too much damage to track, so the search for orphans was skipped. Repair and check again."""

    @property
    def is_clean(self) -> bool:
        """Whether the check was complete and left no finding unrepaired."""
        return self.found == self.repaired and not self.is_partial


class EraseReport(NamedTuple):
    """What a scope had when `Queue.erase` began."""

    jobs: int
    """Jobs in every state, without the archived ones."""
    running: int
    """The leased jobs among `jobs`."""
    schedules: int
    """The stored schedules among `jobs`."""
    archived: int
    """Archived jobs."""
    settings: int
    """The pauses, limits, overrides and weight of this scope alone."""


class SnapshotReport(NamedTuple):
    """The result of `Queue.snapshot`."""

    directory: Path
    seen_us: int
    """The latest time recorded in the snapshot. The clock of a restored queue starts no earlier."""
    size_bytes: int
    """The total size of its files, including those hard-linked with the queue."""


class RestoreReport(NamedTuple):
    """The result of `telha_queue.restore`."""

    directory: Path
    jobs: int
    leases_ended: int
    """Jobs that were leased in the snapshot and are now pending."""
    corrupt: int
    """Rows that could not be decoded and were left unchanged."""
    generation_floor: int
    """The lowest lease generation that the restored queue issues. It exceeds every generation issued before."""


class JobChange(NamedTuple):
    """An entry in the change feed. It describes the job immediately after the change.

    Every event except a heartbeat is a change, which is written atomically with its job. So are archiving ("archived")
    and purging, which leave the state as it was. Numbers follow each job's event order and the order of non-overlapping
    calls. A failed write may leave a gap.
    """

    seq: int
    """The sequence number, which is strictly increasing."""
    scope: Scope
    job_id: UUID
    kind: str
    """Empty if the job was purged."""
    state: JobState
    at_us: int
    """The time of the change, in microseconds since the Unix epoch."""
    transition: str
    """The event name, such as "enqueued", "leased" or "completed", or "removed" for a purge."""


class Changes(NamedTuple):
    """A page of the change feed, oldest first.

    A change is returned only once all lower-numbered writes have finished and it is on disk, so in modes "group" and
    "os" a non-empty page costs an fsync. A call for one scope scans at most 20,000 changes, or 100,000 on PostgreSQL.
    """

    changes: list[JobChange]
    after: int
    """The cursor for the next call: the number of the last change scanned, which may be in another scope."""
    lag: int
    """How many sequence numbers follow `after`. 0 means that the reader has caught up."""


class Pause(NamedTuple):
    """An active pause. Matching jobs are not leased."""

    scope: Scope | None
    """None matches every scope."""
    kind: str | None
    """None matches every kind."""
    at: int
    """When the pause began, in microseconds since the Unix epoch, or 0 if the stored time is corrupt."""
    actor: str = ""
    """Who requested the pause, if specified."""
    until: int | None = None
    """When the pause expires, or None if it lasts until it is resumed."""


class WorkerSchedule(NamedTuple):
    """A periodic task, as its worker announces it."""

    kind: str
    scope: Scope
    """The scope of its jobs."""
    schedule: str
    """The cron expression and its time zone, or the interval."""
    ticks: tuple[int, ...] = ()
    """Timestamps of up to four recent and upcoming runs, by which monitors look up their jobs."""


DRAINING_KIND = "telha.draining"
"""The only kind of a worker that has stopped leasing. An empty list cannot be announced, and None means all kinds."""


class WorkerInfo(NamedTuple):
    """A live worker, as of its last announcement. `worker_id` and `started_at` together identify it.

    A `Worker` announces itself from a thread of its own, and a failed announcement does not affect jobs. Towards the
    limits of `Queue.announce_worker`, it counts once for every 256 tasks, and a periodic task counts as four.
    """

    worker_id: str
    scope: Scope | None
    """The scope that it leases from, or None for all scopes."""
    kinds: tuple[str, ...] | None
    """Sorted `Exact` kinds and prefixes, or None for all kinds. Only "telha.draining" once it has stopped leasing."""
    concurrency: int
    """The number of jobs that it can run at once."""
    running: int | None
    """The number of running jobs, or None if that could include jobs that the caller's token cannot access."""
    started_at: int
    """In microseconds since the Unix epoch."""
    seen_at: int
    """The time of the announcement."""
    schedules: tuple[WorkerSchedule, ...] = ()
    full_limits: tuple[tuple[str, int], ...] = ()
    """The label and size of up to three limits that keep jobs from the worker's free slots, largest first.

    The labels are "processes", "for KIND" (a task's own `concurrency`), "in lane NAME" and "outside lanes". It is empty
    if `running` is None.
    """
    batch_sizes: tuple[tuple[str, int], ...] = ()
    """The kind and the `batch` of each batch task."""

    def serves(self, kind: str) -> bool:
        """Return whether the worker leases jobs of this kind, regardless of scope."""
        patterns = self.kinds
        if patterns is not None and len(patterns) > MAX_KINDS:  # no two of these match the same kind
            patterns = (patterns[bisect_right(patterns, kind) - 1],)
        return patterns is None or any(
            kind == pattern if isinstance(pattern, Exact) else kind.startswith(pattern) for pattern in patterns
        )


class Setting(NamedTuple):
    """The value that a queue uses for one setting, and where it comes from."""

    value: Any
    source: str
    """One of:

    - "stored": set with `Queue.configure`.
    - "environment" or "process": a TELHA_JOBS_* variable or the `QueueConfig` of the process that opened the storage.
      For a server or a shared queue, that is the server or the owner.
    - "default".
    - "peer": another process on PostgreSQL asked to keep or retry jobs for longer. `telha config` reports every
      requested value this way.
    - "adjusted": the configured value is damaged, or conflicts with another setting.
    """
    warning: str = ""
    """Describes a conflict or damage that the operator should resolve."""
