"""Summarize workers from their announcements and leased jobs, and find the kinds that no worker serves."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain, islice
from typing import Any, NamedTuple

from telha_queue.config import MAX_FILTER_KINDS, MAX_KINDS
from telha_queue.engines.rules.limits import matches_kind
from telha_queue.facade.arguments import kind_filter
from telha_queue.facade.full_limits import limit_labels
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.limits import Limit
from telha_queue.render import kinds, scopes
from telha_queue.render.source import Source
from telha_queue.reports import DRAINING_KIND, WORKER_EXPIRY_SECS, WORKER_HEARTBEAT_SECS, WorkerInfo
from telha_queue.scope import SCOPE_BYTES, Scope

UNSERVED_AFTER_SECS = 2 * WORKER_HEARTBEAT_SECS
"""How long a due job must wait, with no job of its kind completing, before the kind counts as unserved."""
MAX_LEASED_JOBS = 500
"""Limit on the leased jobs that a monitor reads to find their holders."""
_LABELLED_KINDS = 10
_SAMPLED_JOBS = 200
_FEW_KINDS = 10
"""This many kinds without a listed worker are always examined one by one. More share each scan of the pending jobs."""
_MEASURED_KINDS = 200
"""The maximum number of kinds for which `oldest_ready` is called."""
_MEASURED_SCOPES = 20_000
"""The maximum number of scopes that those calls visit in total."""
_KIND_JOBS = 1000
"""The maximum number of pending jobs to list of one kind."""
_ALL_KINDS_JOBS = 50_000
"""The approximate maximum for all kinds of a scope."""
_FILTERED_KINDS = 10 * MAX_FILTER_KINDS
"""For more kinds, listing every pending job once is cheaper than a scan for each filter."""
_ByKind = dict[str, dict[JobState, int]]
_Pauses = set[tuple[Scope | None, str | None]]


class UnservedKind(NamedTuple):
    """A kind that has waiting jobs and no worker."""

    kind: str
    scope: Scope | None
    """The scope that lacks a worker, or None if the entry covers all scopes together."""
    pending: int
    """The kind's pending jobs in that scope, including any that are not ready yet."""
    wait_us: int
    """The longest wait of a ready job or, if the kind's jobs were listed instead, of the first due ones."""


class LeaseHolder(NamedTuple):
    """A worker and the leases that it holds."""

    worker_id: str
    jobs: int
    kinds: Counter[str]
    first_us: int
    """Start of the oldest lease."""
    ends_us: int
    """Earliest lease deadline."""
    renewed_us: int
    """When it last took or extended one of these leases."""


class WorkerRow(NamedTuple):
    """A worker that announces itself, holds leases, or both."""

    worker_id: str
    info: WorkerInfo | None
    leases: LeaseHolder | None

    def is_silent(self, now_us: int) -> bool:
        """Whether it is unlisted, and has not touched a lease for as long as a listed worker may be silent."""
        return self.info is None and self.leases is not None and not _is_recent(self.leases.renewed_us, now_us)


def rows_of(announced: Iterable[WorkerInfo], holders: Iterable[LeaseHolder]) -> list[WorkerRow]:
    """Combine announced workers with lease holders, which include dead workers and plain `lease_next` loops.

    The rows are sorted by their number of leases, highest first, and then by worker id.
    """
    unlisted = {holder.worker_id: holder for holder in holders}
    rows = [WorkerRow(info.worker_id, info, unlisted.pop(info.worker_id, None)) for info in announced]
    rows += [WorkerRow(worker_id, None, holder) for worker_id, holder in unlisted.items()]
    return sorted(rows, key=lambda row: (-row.leases.jobs if row.leases else 0, row.worker_id))


def holders_of(leased: Iterable[JobRecord]) -> list[LeaseHolder]:
    """Group leased jobs by worker, busiest worker first."""
    by_worker: dict[str, list[JobRecord]] = {}
    for job in leased:
        by_worker.setdefault(job.worker_id or "", []).append(job)
    holders = [
        LeaseHolder(
            worker_id,
            len(jobs),
            Counter(job.kind for job in jobs),
            min(map(leased_at, jobs)),
            min(job.lease_deadline or 0 for job in jobs),
            max(map(_renewed_at, jobs)),
        )
        for worker_id, jobs in by_worker.items()
    ]
    return sorted(holders, key=lambda holder: (-holder.jobs, holder.worker_id))


def leased_at(job: JobRecord) -> int:
    """Return the start of the job's latest lease, in microseconds since the epoch."""
    return next((event.at for event in reversed(job.events) if event.transition == "leased"), job.created_at)


def _renewed_at(job: JobRecord) -> int:
    return (job.lease_deadline or 0) - (job.lease_ttl_us or 0)


def _is_recent(at_us: int, now_us: int) -> bool:
    return now_us - at_us < WORKER_EXPIRY_SECS * 1_000_000


def unserved_kinds(queue: Source, scope: Scope | None = None) -> list[UnservedKind]:
    """Return the kinds in a scope, or in all scopes, that have waiting jobs and no worker, longest wait first.

    `queue` is a `Queue` or a server `Session`. A kind is unserved if no listed worker leases it in its scope, and a
    job has been due for `UNSERVED_AFTER_SECS` (ten seconds), even if a limit holds it back. Paused, delayed and blocked
    jobs are not due. A completion in that period shows that the kind has an unlisted worker, and so does a lease
    that was taken or extended in the last 30 seconds. A draining worker, which has stopped leasing, serves no kind, and
    its leases do not count.

    The call uses `counts_by_kind` and `oldest_ready`, which are cheap to poll at any queue size. It lists the first
    pending jobs instead for a limited kind with no worker and no ready job, and for all but the largest 10 to 200
    kinds with no worker.

    Only the latest 200 completions are read. False alarms occur while an unlisted worker is busy with a long job or
    with other kinds, or is held back by a limit. They also occur after a directory's owner restarts, because it keeps
    the list of workers in memory.
    """
    return unserved_among(queue, scope, queue.counts_by_kind(scope))


def unserved_among(queue: Source, scope: Scope | None, by_kind: _ByKind) -> list[UnservedKind]:
    """Like `unserved_kinds`, given the scope's counts by kind."""
    now_us = queue.now_us()
    waiting = [*_waiting(queue, scope, by_kind, now_us)]
    if waiting:
        since_us = max(now_us - UNSERVED_AFTER_SECS * 1_000_000, 0)
        completed = queue.list(scope, state=JobState.COMPLETED, since=since_us, limit=_SAMPLED_JOBS)
        active = {(job.kind, each) for job in completed for each in (None, job.scope)}
        waiting = [entry for entry in waiting if (entry.kind, entry.scope) not in active]
    return sorted(waiting, key=lambda entry: (-entry.wait_us, entry.kind))


def lacks_worker(queue: Source, scope: Scope, kind: str) -> bool:
    """Return whether no worker is listed for a kind in a scope, and none shows itself as in `unserved_kinds`."""
    if _is_served(kind, workers := queue.workers(scope)):
        return False
    now_us = queue.now_us()
    since_us = max(now_us - UNSERVED_AFTER_SECS * 1_000_000, 0)
    completed = queue.list(scope, state=JobState.COMPLETED, since=since_us, limit=_SAMPLED_JOBS)
    leased = queue.list(scope, state=JobState.LEASED, kinds=Exact(kind), limit=_SAMPLED_JOBS)
    return all(job.kind != kind for job in completed) and not _has_active_holder(leased, workers, now_us)


def _has_active_holder(leased: Iterable[JobRecord], workers: Iterable[WorkerInfo], now_us: int) -> bool:
    """Return whether an unexpired lease belongs to a worker that may lease again. A killed one keeps its leases."""
    draining = {worker.worker_id for worker in workers if worker.kinds == (DRAINING_KIND,)}
    return any(
        (job.lease_deadline or 0) > now_us and _is_recent(_renewed_at(job), now_us) and job.worker_id not in draining
        for job in leased
    )


def _without_listed_worker(
    queue: Source, scope: Scope | None, totals: _ByKind, listed: list[WorkerInfo]
) -> Iterator[tuple[str, Scope | None, dict[JobState, int]]]:
    """Yield the kinds that have pending jobs and no listed worker, each with the affected scope and its counts."""
    everywhere: list[WorkerInfo] = []  # workers that serve the whole selection
    by_scope: dict[Scope, list[WorkerInfo]] = {}
    for worker in listed:
        if worker.scope is None or scope is not None:
            everywhere.append(worker)
        else:
            by_scope.setdefault(worker.scope, []).append(worker)
    everywhere, somewhere = _distinct(everywhere), _distinct(chain.from_iterable(by_scope.values()))
    served_in_part: Counter[str] = Counter()  # pending jobs by kind
    for kind, counts in totals.items():
        if not kind or not counts[JobState.PENDING] or _is_served(kind, everywhere):
            continue
        if _is_served(kind, somewhere):
            served_in_part[kind] = counts[JobState.PENDING]
        else:
            yield kind, scope, counts
    # Usually the workers' own scopes hold all those jobs, which saves a call for every other tenant.
    for each, workers in by_scope.items():
        if served := [kind for kind in served_in_part if _is_served(kind, workers)]:
            by_kind = queue.counts_by_kind(each)
            served_in_part -= Counter({kind: by_kind[kind][JobState.PENDING] for kind in served if kind in by_kind})
    for each in queue.scopes() if served_in_part else ():
        if lacking := {kind for kind in served_in_part if not _is_served(kind, by_scope.get(each, ()))}:
            yield from ((kind, each, counts) for kind, counts in queue.counts_by_kind(each).items() if kind in lacking)


def _is_served(kind: str, workers: Iterable[WorkerInfo]) -> bool:
    return any(worker.serves(kind) for worker in workers)


def _distinct(workers: Iterable[WorkerInfo]) -> list[WorkerInfo]:
    """Keep one worker for each kind filter. The key has the type, which tells an `Exact` kind from a prefix."""
    return [*{tuple((kind, type(kind)) for kind in each.kinds or ()): each for each in workers}.values()]


def _waiting(queue: Source, selection: Scope | None, totals: _ByKind, now_us: int) -> Iterator[UnservedKind]:
    """Describe the kinds that have no listed worker, unless no job has waited long enough or one is running."""
    workers = queue.workers(selection)
    candidates = _without_listed_worker(queue, selection, totals, workers)
    entries = sorted(candidates, key=lambda entry: -entry[2][JobState.PENDING])
    scope_count = len(queue.scopes()) if selection is None and len(entries) > _FEW_KINDS else 1
    measured = min(max(_MEASURED_SCOPES // (scope_count or 1), _FEW_KINDS), _MEASURED_KINDS)
    limits = queue.limits() if entries else []
    pauses = {(each.scope, each.kind) for each in queue.paused()} if limits or len(entries) > measured else set()
    unknown: dict[Scope | None, dict[str, int]] = {}  # pending jobs by kind
    for rank, (kind, scope, counts) in enumerate(entries):
        if not (pending := counts[JobState.PENDING]) or _is_paused(pauses, scope, kind):
            continue
        due_us = queue.oldest_ready(scope, Exact(kind)) if rank < measured else None
        if due_us is not None and not _is_overdue(due_us, now_us):
            due_us = None
        if due_us is None and rank < measured and not any(_may_hold_back(each, scope, kind) for each in limits):
            continue
        if counts[JobState.LEASED]:  # the leases of a dead worker remain until a reaper runs
            leased = queue.list(scope, state=JobState.LEASED, kinds=Exact(kind), limit=_SAMPLED_JOBS)
            if not leased or _has_active_holder(leased, workers, now_us):
                continue
        if due_us is None:
            unknown.setdefault(scope, {})[kind] = pending
        else:
            yield UnservedKind(kind, scope, pending, now_us - due_us)
    for scope, by_kind in unknown.items():
        yield from _waiting_by_listing(queue, scope, by_kind, pauses, now_us)


def _waiting_by_listing(
    queue: Source, scope: Scope | None, pending: dict[str, int], pauses: _Pauses, now_us: int
) -> Iterator[UnservedKind]:
    """Describe the kinds that have an overdue job among their first pending ones. `pending` counts those by kind."""
    most_jobs = min(_ALL_KINDS_JOBS // len(pending) + 1, _KIND_JOBS)
    unread = [(kind, min(count, most_jobs)) for kind, count in pending.items()]
    step = 1 if len(unread) <= _FEW_KINDS else MAX_FILTER_KINDS if len(unread) <= _FILTERED_KINDS else len(unread)
    for start in range(0, len(unread), step):
        for kind, due_us in _due_times(queue, scope, dict(unread[start : start + step]), pauses, now_us).items():
            yield UnservedKind(kind, scope, pending[kind], now_us - due_us)


def _is_overdue(due_us: int, now_us: int) -> bool:
    return now_us - due_us >= UNSERVED_AFTER_SECS * 1_000_000


def _is_paused(pauses: _Pauses, scope: Scope | None, kind: str) -> bool:
    return not pauses.isdisjoint([(scope, kind), (scope, None), (None, kind), (None, None)])


def _may_hold_back(limit: Limit, scope: Scope | None, kind: str) -> bool:
    return (
        bool(limit.running is not None or limit.rate or limit.cost_rate)
        and (scope is None or limit.scope in (None, scope))
        and matches_kind(kind, kind_filter(limit.kinds))
    )


def _due_times(
    queue: Source, scope: Scope | None, unread: dict[str, int], pauses: _Pauses, now_us: int
) -> dict[str, int]:
    """Return when each kind's first overdue jobs became due. Skips blocked, expired and paused jobs.

    `unread` is the number of pending jobs to read of each kind.
    """
    due: dict[str, int] = {}
    after = None
    while unread:
        # Asking for more than exist would scan the jobs of other kinds to the end.
        wanted = min(sum(islice(unread.values(), _SAMPLED_JOBS)), _SAMPLED_JOBS)
        selection = [*map(Exact, unread)] if len(unread) <= MAX_FILTER_KINDS else None
        jobs = queue.list(scope, state=JobState.PENDING, kinds=selection, limit=wanted, after=after)
        matches = [job for job in jobs if job.kind in unread]
        for job in matches:
            unread[job.kind] -= 1
            has_expired = job.expires_at is not None and job.expires_at <= now_us
            if job.is_held or has_expired or _is_paused(pauses, job.scope, job.kind):
                continue
            if _is_overdue(due_us := max(job.created_at, job.not_before or 0), now_us):
                due[job.kind] = min(due_us, due.get(job.kind, due_us))
        if len(jobs) < wanted:
            break
        for kind in {job.kind for job in matches}:
            if unread[kind] <= 0 or kind in due:
                del unread[kind]
        after, last_scope = jobs[-1].key, jobs[-1].scope
        if all(_is_paused(pauses, last_scope, kind) for kind in unread):  # skip the rest of this scope's pending jobs
            after = after[: SCOPE_BYTES + 1].ljust(len(after), b"\xff")
    return due


def scope_label(scope: Scope | None) -> str:
    """Name the scope of a worker or of an unserved kind."""
    return "all" if scope is None else scopes.label(scope)


def kinds_label(worker: WorkerInfo) -> str:
    """List a worker's kinds, such as "mail, sync:*". An asterisk marks a prefix. A long list is cut short."""
    patterns = worker.kinds or ("",)
    if len(patterns) > MAX_KINDS:
        return f"{kinds.label(patterns[:_LABELLED_KINDS])} and {len(patterns) - _LABELLED_KINDS} more"
    return kinds.label(patterns)


def is_full(worker: WorkerInfo, kind: str) -> bool:
    """Return whether a worker has reported that it has no slot for a job of this kind."""
    return (worker.running or 0) >= worker.concurrency or any(label == f"for {kind}" for label, _ in worker.full_limits)


def load_label(worker: WorkerInfo) -> str:
    """Describe how busy a worker is, such as "2 of 16", "2 of 2 processes" or "5 of 16, 2 of 2 processes".

    The total is omitted if all running jobs are under one full limit.
    """
    if worker.running is None:
        return f"? of {worker.concurrency}"
    is_explained = any(size == worker.running for _, size in worker.full_limits)
    total = [] if is_explained else [f"{worker.running} of {worker.concurrency}"]
    return ", ".join([*total, *limit_labels(worker.full_limits)])


def worker_json(worker: WorkerInfo) -> dict[str, Any]:
    """Return a worker as a JSON object. A null scope or kinds matches all."""
    return {
        "worker_id": worker.worker_id,
        **scopes.as_json(worker.scope),
        "kinds": kinds.as_json(worker.kinds),
        "concurrency": worker.concurrency,
        "running": worker.running,
        "started_at": worker.started_at,
        "seen_at": worker.seen_at,
    }


def unserved_json(entry: UnservedKind) -> dict[str, Any]:
    """Return an unserved kind as a JSON object."""
    return entry._asdict() | scopes.as_json(entry.scope)
