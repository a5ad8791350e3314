"""Which leases the limits allow, written from the documented guarantees and not from the code of any engine."""

from __future__ import annotations

from telha_queue import JobRecord
from telha_queue.config import CONTROL_KINDS
from telha_queue.engines.rules.store import ReservedSlot
from telha_queue.limits import Limit
from tests.model.invariants import LEASED, PENDING, matches_kind


class LimitOracle:
    """The limits, and every lease that their rates count. Leases take effect at the end of their step."""

    def __init__(self) -> None:
        self.by_name: dict[str, Limit] = {}
        self.reserved: list[tuple[ReservedSlot, JobRecord]] = []
        """The slots of cancelled leases, each with its job."""
        self._starts: list[tuple[int, JobRecord]] = []
        self._step_starts: list[tuple[int, JobRecord]] = []
        self._first_start: dict[str, int] = {}

    def set(self, limit: Limit) -> None:
        old = self.by_name.get(limit.name)
        if old is None or old.rate is None or _selector(old) != _selector(limit):
            self._first_start[limit.name] = len(self._starts)
        self.by_name[limit.name] = limit

    def record_starts(self, jobs: list[JobRecord], now_us: int) -> None:
        self._step_starts += [(now_us, job) for job in jobs]

    def end_step(self) -> None:
        self._starts += self._step_starts
        self._step_starts = []

    def allowed(self, candidates: list[JobRecord], jobs: list[JobRecord], now_us: int) -> list[JobRecord]:
        """Return the candidates that can be leased one after another. `jobs` is the whole queue."""
        taken: list[JobRecord] = []
        for job in candidates:
            if all(self._allows(limit, job, taken, jobs, now_us) for limit in self.by_name.values()):
                taken.append(job)
        return taken

    def _allows(self, limit: Limit, job: JobRecord, taken: list[JobRecord], jobs: list[JobRecord], now_us: int) -> bool:
        key = _key(limit, job)
        if key is None:
            return True
        peers = [other for other in jobs if _key(limit, other) == key]
        new = sum(_key(limit, other) == key for other in taken)
        reserved = sum(slot.ends_at > now_us and _key(limit, other) == key for slot, other in self.reserved)
        if limit.running and new + reserved + sum(other.state == LEASED for other in peers) >= limit.running:
            return False
        if limit.rate:
            count, secs = limit.rate
            starts = self._starts[self._first_start[limit.name] :]
            if new + sum(now_us - at < secs * 1_000_000 and _key(limit, other) == key for at, other in starts) >= count:
                return False
        begun = [other for other in peers if limit.ordered and other.state == PENDING and other.lease_generation]
        return job == min(begun, key=lambda other: (other.priority, other.created_at), default=job)


def _selector(limit: Limit) -> tuple[object, ...]:
    return limit.scope, limit.kinds, type(limit.kinds), limit.by  # Exact("a") == "a"


def _key(limit: Limit, job: JobRecord) -> object:
    if job.kind in CONTROL_KINDS or limit.scope not in (None, job.scope) or not matches_kind(job.kind, limit.kinds):
        return None
    return {"group": job.group and (job.scope, job.group), "scope": job.scope, "kind": job.kind, "all": "all"}[limit.by]
