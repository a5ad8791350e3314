"""The values a job is described by: states, events, what to enqueue, and the token of a lease.

All are immutable. `JobRecord`, the job itself, is compiled (`_codec`) because it decodes its row only when asked.
Times are integer microseconds since the Unix epoch, UTC.

Jobs that are the only ones of their key: how it is asked for, and when a job holds its key.

Knows no queue. docs/guides/uniqueness.md says what comes of it.

Jobs that wait for others: what becomes of them when one of those dies, how that is asked for, and how it is stored.

Knows no queue. docs/guides/dependencies.md says what comes of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from enum import IntEnum
from itertools import islice
from typing import NamedTuple
from uuid import UUID

from telha_queue._codec import JobRecord
from telha_queue.errors import InvalidArgument, InvalidType, shown
from telha_queue.scope import Scope, exact_text, uuid_as_bytes

__all__ = [
    "Cause",
    "DeadJob",
    "Exact",
    "Failure",
    "JobEvent",
    "JobRecord",
    "JobSpec",
    "JobState",
    "Lease",
    "ReapReport",
    "Unique",
    "is_holding",
    "CANCEL",
    "EARLIER",
    "HOLD",
    "MAX_DEPENDENCIES",
    "POLICIES",
    "PROCEED",
    "CallSpecs",
    "in_a_row",
    "one_by_one",
]


KEY_BYTES = 58
"""Of a job's row: scope, state, priority, created_at, id."""


class JobState(IntEnum):
    """Where a job stands. The number is the state byte of its key, so Pending sorts first."""

    PENDING = 0
    """Waiting to be leased, once `not_before` has passed."""
    LEASED = 1
    """Held by a worker until `lease_deadline`."""
    COMPLETED = 2
    """Finished."""
    FAILED = 3
    """Reserved in the key space; never written: a retryable failure goes straight back to Pending."""
    DEAD = 4
    """Given up; see `dead_reason`. An operator may retry it."""

    def __str__(self) -> str:
        return self.name.lower()


class Cause(IntEnum):
    """How an attempt that fails came to its end. `fail` takes the name in small letters."""

    ERROR = 0
    """The handler said so."""
    TIMEOUT = 1
    """It ran out of the time that it had; a job that is dead by it has `timeout` as its reason."""
    CRASH = 2
    """It took its process with it; counts as a crash, as an expired lease does."""


class JobEvent(NamedTuple):
    """One step of a job's trail.

    Consecutive heartbeats are one event: `count` says how many, `at` when the first and `last_at` when the last was.
    """

    at: int
    transition: str
    detail: str | None = None
    count: int = 1  # type: ignore[assignment]  # hides tuple.count, which no trail needs
    last_at: int | None = None


class JobSpec(NamedTuple):
    """One job for `enqueue_many`; the fields are the arguments of `enqueue`."""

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


class Lease(NamedTuple):
    """The token that fences a lease; small enough to travel. A leased `JobRecord` serves in its place."""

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


class Exact(str):
    """A kind filter that matches the whole kind. A plain string in its place is a prefix."""

    __slots__ = ()


class DeadJob(NamedTuple):
    """What the reaper tells of a job it gave up: enough for an alert, and no payload."""

    scope: Scope
    job_id: UUID
    kind: str
    attempts: int
    worker_id: str
    dead_reason: str


class ReapReport(NamedTuple):
    """What one pass of the reaper did."""

    reclaimed: int
    """Jobs that went back to Pending."""
    dead: int
    """Jobs that were out of attempts."""
    dead_jobs: tuple[DeadJob, ...] = ()
    """The dead ones, one by one."""
    corrupt: int = 0
    """Leased rows that do not decode; they are left as they are."""
    expired: int = 0
    """Pending jobs whose `expires_at` has passed: they are dead now, as `expired`."""
    archived: int = 0
    """Finished jobs that were moved into the archive, by their age."""
    purged: int = 0
    """Finished jobs that were removed, by their age."""


class Recovered(NamedTuple):
    """What was missing when a queue was opened with `recover`."""

    damage: tuple[str, ...]
    """A sentence for each thing that is missing or damaged, with the file and what is known."""
    lost_rows: int
    """How many of the newest row versions, by their sequence numbers, are gone. Others may be missing too."""


class Unique(NamedTuple):
    """How a job is to be the only one of its scope that holds a key; for `Queue.enqueue` and `JobSpec`.

    `until` says how long it holds the key: "done", until it is completed or dead; "leased", until a worker takes it; or
    a number of seconds from now, whatever becomes of it. `on_conflict` says what becomes of a job that comes meanwhile:
    "return", the holder is returned and nothing is stored; "raise", UniqueConflict; "replace", the holder is cancelled
    and the new job stored in one write; "coalesce", a holder that waits takes payload and headers of the new one.
    """

    key: str
    until: str | float = "done"
    on_conflict: str = "return"

    @classmethod
    def one_waiting(cls, key: str) -> Unique:
        """One that runs, and one that waits: what comes while one waits is done by that one."""
        return cls(key, until="leased")


UNTIL_LEASED = 1
UNTIL_DONE = 2
"""Until when a job holds its key, as it is stored; any greater number is a moment in microseconds."""
UNTIL = {"leased": UNTIL_LEASED, "done": UNTIL_DONE}
RETURN, RAISE, REPLACE, COALESCE = range(4)
"""What becomes of a job whose key another one holds."""
CONFLICTS = {"return": RETURN, "raise": RAISE, "replace": REPLACE, "coalesce": COALESCE}


def is_holding(state: int, until: int | None, now_us: int) -> bool:
    """Whether a job that was given a unique key until then holds it. `ext/unique.pxd` says the same."""
    if until == UNTIL_LEASED:
        return state == JobState.PENDING
    if until == UNTIL_DONE:
        return state in (JobState.PENDING, JobState.LEASED)
    return until is not None and until > now_us


MAX_DEPENDENCIES = 1000
"""Jobs that one job may wait for."""
HOLD, CANCEL, PROCEED = range(3)
"""What becomes of a job when one that it waits for dies, as it is stored."""
POLICIES = {"hold": HOLD, "cancel": CANCEL, "proceed": PROCEED}
EARLIER = b"\xff" * 12
"""Begins what stands for an earlier job of the same call in place of its id; its number follows, in 4 bytes."""
ID_BYTES = 16


def one_by_one(row: bytes | None) -> list[bytes]:
    """The ids that stand in a row."""
    return [row[at : at + ID_BYTES] for at in range(0, len(row), ID_BYTES)] if row else []


def in_a_row(ids: Iterable[bytes]) -> bytes | None:
    """Ids as they are stored; None for none."""
    return b"".join(ids) or None


class CallSpecs:
    """The jobs of one call that stores all or nothing: those that come later may depend on those before them.

    `first` is the number of the first one, among all that the call stores in its scope.
    """

    def __init__(self, specs: Sequence[JobSpec], first: int = 0) -> None:
        self._first = first
        self._numbers: dict[int, list[int]] = {}
        for number, spec in enumerate(specs):
            self._numbers.setdefault(id(spec), []).append(number)

    def before(self, number: int, spec: JobSpec) -> list[bytes]:
        """What stands for the ids of a spec, which may be in the list many times, for the job of that number."""
        found = self._numbers.get(id(spec))
        if found is None:
            raise InvalidArgument(f"depends_on names a JobSpec that is not in this call, of kind {shown(spec.kind)}")
        earlier = [EARLIER + (self._first + place).to_bytes(4, "big") for place in found if place < number]
        if not earlier:
            raise InvalidArgument("depends_on names the job itself or a later one of the call: that would be a cycle")
        return earlier


def ids_of(
    given: Iterable[UUID | JobRecord | JobSpec] | None, number: int = 0, call: CallSpecs | None = None
) -> bytes | None:
    """The ids of the jobs that one depends on, each once, in a row; the `number` is its own in the call."""
    if given is None:
        return None
    if isinstance(given, (str, bytes, JobSpec)) or not isinstance(given, Iterable):
        raise InvalidType(f"depends_on is an iterable of job ids or jobs, not {type(given).__name__}")
    ids: dict[bytes, None] = {}
    named = list(islice(given, MAX_DEPENDENCIES + 1))
    for spec in {id(one): one for one in named if isinstance(one, JobSpec)}.values():
        if call is None:
            raise InvalidArgument("depends_on names a JobSpec: only a call that stores all or nothing may have that")
        ids |= dict.fromkeys(call.before(number, spec))
    for one in named:
        if not isinstance(one, JobSpec):
            as_bytes = uuid_as_bytes(one.job_id if type(one) is JobRecord else one)
            if as_bytes is None:
                raise InvalidType(f"depends_on holds job ids, jobs or JobSpecs, not {type(one).__name__}")
            ids[as_bytes] = None
    if max(len(named), len(ids)) > MAX_DEPENDENCIES:
        raise InvalidArgument(f"depends_on holds more than {MAX_DEPENDENCIES} jobs")
    return in_a_row(ids)


def policy_of(choice: str) -> int:
    """What becomes of a job when one that it waits for dies."""
    found = POLICIES.get(exact_text(choice) or "")
    if found is None:
        raise InvalidArgument(f"dependency_policy is one of {', '.join(POLICIES)}, not {shown(choice)}")
    return found


KindArgument = str | Iterable[str] | None
