"""Keeps a small request, which names one large job many times, from filling the memory of the process that serves it.

A *repeat* is a record in a call's result whose job already has one there. Repeats share that record unless the call
changes the job again, but a reply still has to encode each of them. A server or a directory's owner therefore refuses a
call once its repeats exceed `MAX_REPEATED_BYTES`, before anything is written. Other callers have no such limit.
ext/store/repeats.hpp has the same rule.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from contextvars import ContextVar
from enum import IntEnum
from typing import TypeVar

from telha_queue.engines.interface import Engine, Outcomes
from telha_queue.errors import CorruptRecord, JobNotFound, PayloadTooLarge
from telha_queue.job import FINISHED_STATES, ID_BYTES, JobRecord

T = TypeVar("T")
JobReferences = Sequence[bytes | JobRecord]

MAX_REPEATED_BYTES = 16 * 1024 * 1024


class Counted(IntEnum):
    """The repeats that count toward the limit."""

    NOTHING = 0
    CHANGED = 1
    """Those that the call writes. The others cost nothing if the reply omits the stored records."""
    ALL = 2


_counted = ContextVar("telha_counted_repeats", default=Counted.NOTHING)


def limiting_repeats(engine: Engine, counted: Counted, work: Callable[..., T], /, *args: object) -> T:
    """Call `work`, and limit the repeats of each call that it makes to `engine` in this thread."""
    previous = _counted.get()
    try:
        _set_counted(engine, counted)
        return work(*args)
    finally:
        _set_counted(engine, previous)


def _set_counted(engine: Engine, counted: Counted) -> None:
    _counted.set(counted)
    engine.count_repeats(counted)


def too_many_repeats(size_bytes: int) -> PayloadTooLarge:
    """Return the refusal of a call."""
    error = PayloadTooLarge("the size of the repeated records", size_bytes=size_bytes, limit_bytes=MAX_REPEATED_BYTES)
    error.args = (f"{error}; name each job or key only once in a call",)
    return error


class Repeats:
    """The records of one call. The methods raise PayloadTooLarge once the repeats exceed the limit."""

    def __init__(self) -> None:
        self._latest: dict[bytes, JobRecord] = {}
        self._size_bytes = 0

    def add_update(self, job: JobRecord) -> JobRecord:
        """Count and return a record that the call writes."""
        if self._replace_latest(job) is not None:
            self.count(job, Counted.CHANGED)
        return job

    def add(self, job: JobRecord) -> JobRecord:
        """Count a record, and return it or an equal earlier one."""
        earlier = self._replace_latest(job)
        if earlier is None:
            return job
        is_same = earlier is job or earlier == job
        self.count(job, Counted.ALL if is_same else Counted.CHANGED)
        if is_same and not earlier.is_new:
            self._replace_latest(earlier)
            return earlier
        return job

    def count(self, job: JobRecord, level: Counted, times: int = 1) -> None:
        """Count repeats of a record, if this thread counts at least `level`."""
        if _counted.get() >= level:
            self._size_bytes += times * len(job.value)
            if self._size_bytes > MAX_REPEATED_BYTES:
                raise too_many_repeats(self._size_bytes)

    def _replace_latest(self, job: JobRecord) -> JobRecord | None:
        job_id = _id_of(job)
        earlier = self._latest.get(job_id)
        self._latest[job_id] = job
        return earlier


def once_per_job(
    engine: Engine, operation: Callable[..., Outcomes], scope: bytes | None, jobs: JobReferences, *args: object
) -> Outcomes:
    """Call `archive_many` or `purge_many` with each job once, and repeat the outcomes as `jobs` does."""
    job_ids = [*map(_id_of, jobs)]
    counts = Counter(job_ids)
    if len(counts) == len(jobs):
        return operation(scope, jobs, *args)
    if _counted.get() is Counted.ALL:
        _count_finished(engine, scope, counts)
    first: dict[bytes, bytes | JobRecord] = {}
    for job_id, job in zip(job_ids, jobs, strict=True):
        first.setdefault(job_id, job)
    outcomes = dict(zip(first, operation(scope, [*first.values()], *args), strict=True))
    return [outcomes[job_id] for job_id in job_ids]


def _count_finished(engine: Engine, scope: bytes | None, counts: Counter[bytes]) -> None:
    """Read the repeated jobs in advance, because it is too late to refuse the call once it has their outcomes."""
    repeats = Repeats()
    for job_id, count in counts.items():
        if count > 1:
            with suppress(JobNotFound, CorruptRecord):
                job = engine.find(job_id) if scope is None else engine.get(scope, job_id)
                if job.state in FINISHED_STATES:
                    repeats.count(job, Counted.ALL, count - 1)


def _id_of(job: bytes | JobRecord) -> bytes:
    return job if isinstance(job, bytes) else job.key[-ID_BYTES:]
