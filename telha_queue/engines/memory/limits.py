"""The limits of the memory engine. Only starts and reserved slots are stored; other usage is recomputed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.engines.interface import KeyUsages, LimitBlocks, LimitSpec
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.rules.limits import Backlog, LimitKey, job_backlog_key, job_limit_key, keeps_starts, limit_key
from telha_queue.engines.rules.store import LeaseId, ReservedSlot, StoredJob
from telha_queue.job import JobState
from telha_queue.limits import MAX_LIMITS

Starts = list[tuple[int, LimitKey]]
"""The time and key of each recent lease."""


class Limits:
    """The stored limits and their starts. All methods require the monitor's lock."""

    def __init__(self, rows: JobTable) -> None:
        self._rows = rows
        self._specs: dict[str, LimitSpec] = {}
        self._starts: dict[str, Starts] = {}
        self.reserved: dict[LeaseId, ReservedSlot] = {}
        self.trimmed_at_us = 0
        """When starts were last trimmed. A lease at an earlier time could miss some and exceed a rate."""

    def specs(self) -> list[LimitSpec]:
        return [self._specs[name] for name in sorted(self._specs)]

    def set(self, spec: LimitSpec) -> bool:
        old = self._specs.get(spec.name)
        if old is None and len(self._specs) >= MAX_LIMITS:
            return False
        if old is None or not keeps_starts(old, spec):
            self._starts[spec.name] = []
        self._specs[spec.name] = spec
        return True

    def remove(self, name: str) -> bool:
        self._starts.pop(name, None)
        return self._specs.pop(name, None) is not None

    def backlog(self) -> Backlog:
        return Backlog(self.specs(), self._pending_count)

    def usage(self, now_us: int) -> Usage:
        reserved = self.reserved_at(now_us)
        states = {
            spec.name: _LimitState(spec, self._rows, self._recent(spec, now_us), reserved) for spec in self.specs()
        }
        return Usage(states, now_us)

    def reserved_at(self, now_us: int) -> list[ReservedSlot]:
        return [slot for slot in self.reserved.values() if slot.ends_at > now_us]

    def record_starts(self, jobs: list[StoredJob], now_us: int) -> None:
        """Store the starts of newly leased jobs, and trim those that have left their window."""
        for spec in self._specs.values():
            if jobs and spec.rate_count is not None:
                keys = filter(None, (job_limit_key(spec, job) for job in jobs))
                self._starts[spec.name] = self._recent(spec, now_us) + [(now_us, key) for key in keys]
                self.trimmed_at_us = now_us

    def limits_running(self, scope: bytes, kind: str, group: str | None) -> bool:
        """Whether such a job can occupy a slot that another job waits for."""
        return any(spec.running and limit_key(spec, scope, kind, group) for spec in self._specs.values())

    def _recent(self, spec: LimitSpec, now_us: int) -> Starts:
        return [start for start in self._starts[spec.name] if start[0] > now_us - (spec.rate_us or 0)]

    def _pending_count(self, spec: LimitSpec, key: LimitKey) -> int:
        pending = map(self._rows.at, self._rows.live.keys(key[0] or spec.scope, JobState.PENDING))
        return sum(job_backlog_key(spec, job) == key for job in pending)


class Usage:
    """A disposable copy of the usage of all limits at one time."""

    def __init__(self, states: dict[str, _LimitState], now_us: int) -> None:
        self._states = states
        self._now_us = now_us

    def blocks(self, job: StoredJob) -> LimitBlocks:
        """See `Engine.blocking_limits`."""
        return [block for state, key in self._keys(job) for block in state.blocks(key, job.fields.job_id)]

    def admit(self, jobs: Iterable[StoredJob]) -> Iterator[StoredJob]:
        """Yield the jobs that the limits allow, counting each one as leased."""
        for job in jobs:
            if not self.blocks(job):
                for state, key in self._keys(job):
                    state.running[key] += 1
                    state.starts.setdefault(key, []).append(self._now_us)
                yield job

    def due_us(self, job: StoredJob) -> int | None:
        """Return when a job's delay and rate limits end, or None if it has neither or must wait for another job."""
        times = [job.fields.not_before or 0]
        for _, _, until_us, _ in self.blocks(job):
            if until_us is None:
                return None
            times.append(until_us)
        if any(state.spec.rate_count for state, _ in self._keys(job)):
            times.append(self._now_us)  # a later call may have trimmed the starts that blocked the job
        return max(times) or None

    def by_key(self, name: str) -> KeyUsages:
        """See `Engine.limit_usage`."""
        state = self._states.get(name)
        if state is None:
            return []
        rows = [(*key, state.running[key], len(state.starts.get(key, ()))) for key in {*state.running, *state.starts}]
        return sorted(rows, key=lambda row: (-row[2], -row[3], row[0], row[1]))

    def _keys(self, job: StoredJob) -> list[tuple[_LimitState, LimitKey]]:
        return [(state, key) for state in self._states.values() if (key := job_limit_key(state.spec, job))]


class _LimitState:
    """The usage of one limit, by key."""

    def __init__(self, spec: LimitSpec, rows: JobTable, starts: Starts, reserved: list[ReservedSlot]) -> None:
        self.spec = spec
        leased = map(rows.at, rows.live.keys(spec.scope, JobState.LEASED))
        self.running = Counter(key for job in leased if (key := job_limit_key(spec, job)))
        self.running.update(key for slot in reserved if (key := limit_key(spec, slot.scope, slot.kind, slot.group)))
        self.starts: dict[LimitKey, list[int]] = {}
        for at_us, start_key in starts:
            self.starts.setdefault(start_key, []).append(at_us)
        self._holders: dict[LimitKey, bytes] = {}
        if spec.ordered:
            for job in map(rows.at, rows.live.pending(spec.scope)):
                if job.fields.lease_generation > 0 and (key := job_limit_key(spec, job)):
                    self._holders.setdefault(key, job.fields.job_id)

    def blocks(self, key: LimitKey, job_id: bytes) -> LimitBlocks:
        spec, starts = self.spec, self.starts.get(key, [])
        blocks: LimitBlocks = []
        if spec.running and self.running[key] >= spec.running:
            blocks.append((spec.name, "running", None, None))
        if spec.rate_count and spec.rate_us and len(starts) >= spec.rate_count:
            blocks.append((spec.name, "rate", min(starts[-spec.rate_count] + spec.rate_us, MAX_TIME_US), None))
        if self._holders.get(key, job_id) != job_id:
            blocks.append((spec.name, "ordered", None, self._holders[key]))
        return blocks
