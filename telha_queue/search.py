"""Job filters, and the newest-first search that evaluates them.

Engines return candidates from an index: by time, by id prefix, by idempotency key or by parent. The rest of a filter is
evaluated here, so that it means the same on every engine, in a search and in a bulk action.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from heapq import merge
from itertools import takewhile
from math import inf
from operator import itemgetter
from time import monotonic, thread_time
from typing import NamedTuple
from uuid import UUID

from telha_queue._internal._facade import scope_key
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.causes import cause_of, message_of
from telha_queue.config import MAX_BATCH_JOBS, MAX_IDEMPOTENCY_KEY_BYTES
from telha_queue.data import Data
from telha_queue.engines.interface import Engine
from telha_queue.engines.rules.limits import matches_kind
from telha_queue.errors import InvalidArgument, InvalidType, JobNotFound, short_repr
from telha_queue.facade import arguments as check
from telha_queue.facade.unfinished import is_retrying, suspension_of
from telha_queue.gathers import GatherReader, check_step
from telha_queue.job import (
    FINISHED_STATES,
    ID_BYTES,
    LAST_ID,
    JobRecord,
    JobRecords,
    JobState,
    KindArgument,
    has_error,
    listed_at,
    position_at,
    position_of,
)
from telha_queue.model.workflow_rows import place_of
from telha_queue.scope import Scope, exact_text

__all__ = ["MAX_SCANNED_JOBS", "JobFilter", "SearchPage"]

MAX_SCANNED_JOBS = 10_000
"""The number of jobs that one call of `Queue.search` examines at most."""
_MAX_SCAN_SECS = 2
"""Ends a search by `text`, `cause` or `signal` sooner. A job's contents can make it far slower to compare.

For `text` and `signal`, which may wait for another read of each job, this is elapsed time. Otherwise it is CPU time.
"""
SEARCH_FIELDS = (
    "since",
    "until",
    "id_prefix",
    "error",
    "cause",
    "worker",
    "header",
    "idempotency_key",
    "text",
    "signal",
    "parent",
    "step",
)
"""The fields of a `JobFilter` that a listing in key order cannot evaluate, apart from `retrying` and `message`."""
_STATES = (JobState.PENDING, JobState.LEASED, *FINISHED_STATES)
_UNFINISHED_READS = (JobState.LEASED, JobState.PENDING, JobState.LEASED)
"""Reading in this order finds a job that is leased or released between two reads."""
_PAGE_GROWTH = 4
_LEASE_ACTIVITY = ("extended", "checkpoint", "stats")
_LAST_POSITION = position_at(MAX_TIME_US, LAST_ID)
_LAST_CHILD = 2**64 - 1
CURSOR = re.compile(r"[0-7][0-9a-f]{47}", re.ASCII)
"""A position in hexadecimal."""

Candidates = Iterator[tuple[bytes, JobRecord]]
"""Jobs with their positions, in descending order."""


class JobFilter(NamedTuple):
    """Selects the jobs that satisfy every field that is set. An empty filter matches all live jobs.

    Only `text` and `id_prefix` ignore case.
    """

    scope: Scope | None = None
    state: JobState | None = None
    """None matches every state, or in a bulk action every state that the action applies to."""
    kinds: KindArgument = None
    """One or more kinds. Each is exact, unless it ends in ":" or ".", which makes it a prefix."""
    older_than_secs: float | None = None
    """Enqueued at least this long ago."""
    before: int | None = None
    """Enqueued before this timestamp, in microseconds."""
    error: str | None = None
    """A substring of the last error, the `dead_reason`, or that reason's label, such as "out of attempts"."""
    archived: bool = False
    """Select only archived jobs. Otherwise they are found only by `id_prefix` and `idempotency_key`."""
    group: str | None = None
    """The `group` that the jobs were enqueued with."""
    since: int | None = None
    """Finished at or after this timestamp, in microseconds. For an unfinished job, `created_at` counts instead."""
    until: int | None = None
    """Finished, or if unfinished enqueued, before this timestamp."""
    worker: str | None = None
    """A substring of the id of any worker that has leased the job, as far as its event trail shows."""
    header: str | None = None
    """"NAME" matches jobs that have the header, and "NAME=VALUE" those in which it has exactly this value."""
    cause: str | None = None
    """The whole failure cause, as returned by `telha_queue.causes.cause_of`."""
    id_prefix: str | None = None
    """At least the first eight hexadecimal digits of the id. Case and hyphens are ignored.

    Ids begin with their creation time, so jobs enqueued within the same 65 seconds can share their first eight digits.
    """
    idempotency_key: str | None = None
    """Matches the last job that was enqueued with this key in each scope, even if the key has expired."""
    as_of: int | None = None
    """Enqueued by this timestamp, and unchanged since then apart from heartbeats and progress.

    With the same value, a bulk action changes only jobs that its dry run matched.
    """
    text: str | None = None
    """Part of the job's row in the dashboard: its arguments, kind, id, state, scope, group, worker, outcome or error.

    A JSON object has the form `to="ann", copies=2`. A binary payload is skipped, and one over 4 KiB is read
    separately. In a Celery message, only the call is searched.
    """
    retrying: bool = False
    """Select only pending and leased jobs whose last attempt has failed."""
    signal: str | None = None
    """Matches the workflows that wait for a signal with exactly this name."""
    parent: UUID | None = None
    """Matches the children of this workflow's gathers, also archived ones. They are ordered by step and position.

    A job that the workflow only shares is found by a search and a retry, but not by another bulk action.
    """
    step: int | str | None = None
    """With `parent`, the number or name of a gather."""
    message: str | None = None
    """The whole summary line of the last error, as returned by `telha_queue.causes.message_of`."""


class SearchPage(NamedTuple):
    """The result of `Queue.search`."""

    jobs: JobRecords
    after: str | None
    """The cursor of the next page, or None if every job has been examined. It may be set although `jobs` is empty."""
    scanned: int
    """The number of jobs that this call examined."""


class _Scan(NamedTuple):
    found: dict[bytes, tuple[bytes, JobRecord]]
    """The matches and their positions, by job id."""
    last: bytes | None
    """The position at which the scan stopped, or None if it examined every candidate."""
    scanned: int


class Selection:
    """A validated `JobFilter`. Raises InvalidArgument for an invalid one."""

    def __init__(self, which: JobFilter, now_us: int, states: Sequence[JobState] = _STATES) -> None:
        if type(which) is not JobFilter:
            raise InvalidType(f"the filter must be a JobFilter, not {type(which).__name__}")
        self.scope = None if which.scope is None else scope_key(which.scope)
        self.states = [state for state in states if check.state(which.state) in (None, state)]
        self._retrying = check.flag("retrying", which.retrying)
        self._signal = None if which.signal is None else check.text_filter("signal", which.signal)
        if self._retrying or self._signal is not None:
            self.states = [state for state in self.states if state not in FINISHED_STATES]
        self.kinds = check.kind_selection(which.kinds)
        self.archived = check.flag("archived", which.archived)
        unfinished = [] if self.archived else [state for state in self.states if state not in FINISHED_STATES]
        self._unfinished_states = _UNFINISHED_READS if len(unfinished) > 1 else unfinished
        self.created_before_us = _created_before_us(which, now_us)
        self._group = check.group_name(which.group)
        self._since_us = 0 if which.since is None else _timestamp("since", which.since, now_us)
        self._until_us = MAX_TIME_US + 1 if which.until is None else _timestamp("until", which.until, now_us)
        self._as_of_us = None if which.as_of is None else _timestamp("as_of", which.as_of, now_us)
        if self._since_us > self._until_us:
            raise InvalidArgument("since is later than until; swap them")
        self._error, self._worker, self._header, self._cause, self._message = (
            None if (text := getattr(which, name)) is None else check.text_filter(name, text)
            for name in ("error", "worker", "header", "cause", "message")
        )
        self._has_text = None if which.text is None else _text_matcher(check.text_filter("text", which.text))
        self._id_prefix = None if which.id_prefix is None else check.id_prefix(which.id_prefix)
        key = which.idempotency_key
        self._key = None if key is None else check.name("idempotency_key", key, MAX_IDEMPOTENCY_KEY_BYTES)
        self._parent, self._step = _parent_and_step(which)
        self.includes_shared = True
        """Whether `parent` also matches the children that it shares with another workflow."""

    @property
    def _is_lookup(self) -> bool:
        """Whether a job keeps its position when its state changes."""
        return self._id_prefix is not None or self._key is not None or self._parent is not None

    @property
    def reads_newest_first(self) -> bool:
        """Whether a bulk action uses `candidates`, because that skips jobs that a scan in key order would read."""
        return self._since_us > 0 or self._is_lookup

    def matches(self, job: JobRecord, reader: GatherReader) -> bool:
        """Evaluate the filter for a job of the filter's scope. Only `candidates` matches a key and a parent."""
        return (
            job.state in self.states
            and (job.is_archived or not self.archived)
            and (self.created_before_us is None or job.created_at < self.created_before_us)
            and self._since_us <= listed_at(job) < self._until_us
            and (self.kinds is None or matches_kind(job.kind, self.kinds))
            and (not self._retrying or is_retrying(job))
            and (self._group is None or job.group == self._group)
            and (self._id_prefix is None or job.job_id.hex.startswith(self._id_prefix))
            and (self._as_of_us is None or _changed_at(job) <= self._as_of_us)
            and (self._header is None or _has_header(job, self._header))
            and (self._worker is None or _was_leased_by(job, self._worker))
            and (self._error is None or has_error(job, self._error))
            and (self._message is None or message_of(job) == self._message)
            and (self._cause is None or cause_of(job) == self._cause)
            and (self._has_text is None or self._has_text(job, reader))
            and (self._signal is None or _awaits(job, reader.steps, self._signal))
        )

    def may_yield(self, job: JobRecord) -> bool:
        """Whether `candidates` can yield a job, as far as that needs no read."""
        is_child = (place := place_of(job)) is not None and place.workflow_id == self._parent
        return (self._parent is None or is_child) and self._key in (None, job.idempotency_key)

    def candidates(self, engine: Engine, before: bytes | None, page_jobs: int) -> Candidates:
        """Yield the jobs that may match, newest first, below the position `before`. Reads `page_jobs` at first."""
        if self._parent is not None:
            return self._children(engine, self._parent, before, page_jobs)
        if self._key is not None:
            return _by_id(partial(engine.list_by_key, self.scope, self._key), before, page_jobs)
        if self._id_prefix is not None:
            return _by_id(partial(engine.list_by_id_prefix, self.scope, self._id_prefix), before, page_jobs)
        completed = self._finished(engine, JobState.COMPLETED, self._since_us, before, page_jobs)
        return _merged(completed, self._dead_and_unfinished(engine, before, page_jobs))

    def page(self, engine: Engine, limit: int, before: bytes | None, max_scanned: float) -> SearchPage:
        """Collect up to `limit` matches among at most `max_scanned` candidates, and the jobs that finish meanwhile."""
        matches = partial(self.matches, reader=GatherReader.of_engine(engine))
        found, last, scanned = self._scan(self.candidates(engine, before, limit + 1), matches, limit, max_scanned)
        if self._unfinished_states and not self._is_lookup:
            # A job that finishes moves up to a position that the scan has passed. That can be any of them, because a
            # write may commit long after its timestamp.
            since_us = self._since_us if last is None else int.from_bytes(last[:-ID_BYTES])
            finished = _merged(*(self._finished(engine, each, since_us, before, limit + 1) for each in FINISHED_STATES))
            found |= self._scan(_down_to(last, finished), matches, limit + 1, inf).found  # one more sets the cursor
        jobs = sorted(found.values(), key=itemgetter(0), reverse=True)
        if len(jobs) > limit:
            last = jobs[limit - 1][0]
        return SearchPage([job for _, job in jobs[:limit]], None if last is None else last.hex(), scanned)

    def _scan(
        self, candidates: Candidates, matches: Callable[[JobRecord], bool], limit: int, max_scanned: float
    ) -> _Scan:
        found: dict[bytes, tuple[bytes, JobRecord]] = {}
        scanned, last = 0, b""
        is_timed = max_scanned < inf and (self._has_text, self._cause, self._signal) != (None, None, None)
        timer = thread_time if self._signal is None and self._has_text is None else monotonic
        deadline = timer() + _MAX_SCAN_SECS if is_timed else None
        for position, job in candidates:
            if len(found) == limit or scanned == max_scanned or (deadline and scanned and timer() > deadline):
                return _Scan(found, last, scanned)
            scanned, last = scanned + 1, position
            if matches(job):
                found.setdefault(job.key[-ID_BYTES:], (position, job))  # a retried job can have two positions
        return _Scan(found, None, scanned)

    def _children(self, engine: Engine, parent: UUID, before: bytes | None, page_jobs: int) -> Candidates:
        try:
            workflow = engine.find(parent.bytes) if self.scope is None else engine.get(self.scope, parent.bytes)
        except JobNotFound:
            return
        # Children are numbered by step and then by place. Positions must descend, so they count down from _LAST_CHILD.
        first_number = 0 if before is None else max(_LAST_CHILD - int.from_bytes(before) + 1, 0)
        first_step, first_place = divmod(first_number, 2**32)
        reader = GatherReader.of_engine(engine)
        for gather in reader.gathers(workflow, self._step):
            if gather.number < first_step:
                continue
            gather = gather._replace(shares=gather.shares and self.includes_shared)
            places = range(first_place if gather.number == first_step else 0, gather.enqueued)
            for part in places[:page_jobs], places[page_jobs:]:  # most searches need only the first page
                for place, job in zip(part, reader.children(workflow.scope, parent, gather, part), strict=True):
                    if job is not None and self._key in (None, job.idempotency_key):
                        number = gather.number * 2**32 + place
                        yield (_LAST_CHILD - number).to_bytes(len(_LAST_POSITION)), job

    def _finished(
        self, engine: Engine, state: JobState, since_us: int, before: bytes | None, page_jobs: int
    ) -> Candidates:
        return _pages(partial(self._read, engine, state, since_us), self._start(before), page_jobs)

    def _dead_and_unfinished(self, engine: Engine, before: bytes | None, page_jobs: int) -> Candidates:
        """A retry moves a job down the order, so unfinished jobs are read only after the dead jobs above them."""
        before = self._start(before)
        while before is not None:
            page_jobs = min(page_jobs, MAX_BATCH_JOBS)
            dead = self._read(engine, JobState.DEAD, self._since_us, before, page_jobs)
            is_full = len(dead) == page_jobs
            last, since_us = (position_of(dead[-1]), listed_at(dead[-1])) if is_full else (None, self._since_us)
            unfinished = _pages(partial(self._read_unfinished, engine, since_us), before, page_jobs)
            yield from _merged(((position_of(job), job) for job in dead), _down_to(last, unfinished))
            before, page_jobs = last, page_jobs * _PAGE_GROWTH

    def _read_unfinished(self, engine: Engine, since_us: int, before: bytes, limit: int) -> JobRecords:
        jobs: dict[bytes, JobRecord] = {}
        for state in self._unfinished_states:
            page = self._read(engine, state, since_us, before, limit)
            jobs |= {position_of(job): job for job in page}
            if len(page) == limit:  # no older job can be among the newest `limit`
                since_us = listed_at(page[-1])
        return [jobs[position] for position in sorted(jobs, reverse=True)[:limit]]

    def _read(self, engine: Engine, state: JobState, since_us: int, before: bytes, limit: int) -> JobRecords:
        if state not in self.states:
            return []
        return engine.list_newest(self.scope, state, self.archived, since_us, before, limit)

    def _start(self, before: bytes | None) -> bytes:
        return min(before or _LAST_POSITION, position_at(self._until_us))


def read_cursor(after: str | None) -> bytes | None:
    """Return the position that `SearchPage.after` stands for. Raises InvalidArgument."""
    if after is None:
        return None
    if not CURSOR.fullmatch(exact_text(after) or ""):
        raise InvalidArgument(f"after must be the cursor of the previous page of this search, not {short_repr(after)}")
    return bytes.fromhex(after)


def _parent_and_step(which: JobFilter) -> tuple[UUID | None, int | str | None]:
    check_step(which.step)
    if which.parent is not None:
        check.uuid_bytes(which.parent)
    elif which.step is not None:
        raise InvalidArgument("step selects among the children of one workflow; specify parent too")
    return which.parent, which.step


def _created_before_us(which: JobFilter, now_us: int) -> int | None:
    if which.before is not None and which.older_than_secs is not None:
        raise InvalidArgument("specify before or older_than_secs, not both")
    if which.older_than_secs is not None:
        return max(now_us - check.duration_us("older_than_secs", which.older_than_secs) + 1, 0)
    return None if which.before is None else check.integer("before", which.before, 0, MAX_TIME_US)


def _timestamp(label: str, at_us: int, now_us: int) -> int:
    """Validate a bound. One in seconds or milliseconds would mean January 1970, and match everything or nothing."""
    if 0 < check.integer(label, at_us, 0, MAX_TIME_US) < now_us // 100:
        raise InvalidArgument(f"{label}: {at_us} is too small for microseconds since the Unix epoch")
    return at_us


def _text_matcher(text: str) -> Callable[[JobRecord, GatherReader], bool]:
    from telha_queue.facade.row_text import has_text, search_forms

    wanted = search_forms(text)
    if not all(form.strip() for form in wanted):
        raise InvalidArgument(f"text {short_repr(text)} is blank; enter a word to search for, or omit it")
    return lambda job, reader: has_text(job, wanted, reader.get)


def _changed_at(job: JobRecord) -> int:
    changes = (event.at for event in reversed(job.events) if event.transition not in _LEASE_ACTIVITY)
    return max(job.created_at, next(changes, 0))


def _awaits(job: JobRecord, steps: Data, signal: str) -> bool:
    suspension = suspension_of(job, steps)
    return suspension is not None and signal in suspension.signals


def _has_header(job: JobRecord, wanted: str) -> bool:
    return any(wanted in (name, f"{name}={value}") for name, value in job.headers.items())


def _was_leased_by(job: JobRecord, part: str) -> bool:
    holders = [job.worker_id, *(event.detail for event in job.events if event.transition == "leased")]
    return any(part in holder for holder in holders if holder)


def _pages(
    read: Callable[[bytes, int], JobRecords],
    before: bytes,
    page_jobs: int,
    position: Callable[[JobRecord], bytes] = position_of,
) -> Candidates:
    """Chain the results of `read(before, limit)`. Pages grow, because a filter that needs a second one is selective."""
    while True:
        page_jobs = min(page_jobs, MAX_BATCH_JOBS)
        page = read(before, page_jobs)
        for job in page:
            before = position(job)
            yield before, job
        if len(page) < page_jobs:
            return
        page_jobs *= _PAGE_GROWTH


def _by_id(read: Callable[[bytes, int], JobRecords], before: bytes | None, page_jobs: int) -> Candidates:
    """Like `_pages`, for a lookup in id order. Its positions have the time 0."""
    return _pages(
        lambda position, limit: read(position[-ID_BYTES:], limit),
        before or position_at(0, LAST_ID),
        page_jobs,
        lambda job: position_at(0, job.key[-ID_BYTES:]),
    )


def _merged(*streams: Candidates) -> Candidates:
    return iter(merge(*streams, key=itemgetter(0), reverse=True))


def _down_to(last: bytes | None, candidates: Candidates) -> Candidates:
    """Stop below the position `last`, if there is one."""
    return candidates if last is None else takewhile(lambda candidate: candidate[0] >= last, candidates)
