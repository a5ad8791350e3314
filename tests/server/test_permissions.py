"""Every `Session` operation against every permission: whether it is allowed, and what its reply or error reveals."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple

import pytest

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.data import STEPS_FAMILY
from telha_queue.engines.memory import MemoryEngine
from telha_queue.errors import (
    IdempotencyConflict,
    InvalidTransition,
    JobError,
    JobNotFound,
    LeaseConflict,
    PermissionDenied,
    UniqueConflict,
    UnsupportedByEngine,
)
from telha_queue.job import Failure, JobRecord, JobSpec, Lease, Unique
from telha_queue.search import JobFilter
from telha_queue.server.access import Permission, Principal
from telha_queue.server.session import Session, SessionTransaction
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.testing import ManualClock
from tests.server.conftest import ACME, GLOBEX

READ, WRITE, ENQUEUE, LEASE, ADMIN = Permission
ORDINARY = frozenset({READ, WRITE, ENQUEUE, LEASE})
GRANTS = [*({each} for each in Permission), *(ORDINARY - {each} for each in ORDINARY)]
"""Each permission alone, and all but each."""
STEP = ACME.key + b"step"


class Jobs:
    """Jobs of acme. All text that only a reader may see contains "secret"."""

    def __init__(self, queue: Queue) -> None:
        def enqueue(name: str, **options: Any) -> JobRecord:
            options = {"idempotency_key": "secret-" + name, "group": "secret", "headers": {"h": "secret"}, **options}
            return queue.enqueue(ACME, f"{name}-secret", b"secret" * 1000, **options)

        def lease(worker_id: str = "secret-worker") -> JobRecord:
            return queue.lease_next(ACME, worker_id=worker_id)

        queue.keep_changes()
        queue.enqueue(ACME, "done", idempotency_key="done", headers={"h": "secret"})
        self.done = queue.complete(lease(), result=b"secret")
        enqueue("dead", unique=Unique("dead", until=3600))
        self.dead = queue.fail(lease(), "secret error", retryable=False)
        enqueue("leased", unique=Unique("leased"))
        self.leased = queue.checkpoint(queue.progress(lease(), 0.5, "secret"), b"secret", durable=True)
        self.lost = Lease(ACME, self.leased.job_id, "w", self.leased.lease_generation)
        queue.enqueue(ACME, "mine")
        self.mine = lease("bob/w")
        self.pending = enqueue("pending", unique=Unique("pending"), depends_on=[self.dead])
        coalescing = Unique("coalesced", on_conflict="coalesce")
        queue.enqueue(ACME, "merged", idempotency_key="coalesced", unique=coalescing, delay_secs=60)
        queue.enqueue(ACME, "merged", b"secret", unique=coalescing)
        queue.enqueue(ACME, "ready")
        queue.pause(ACME, "secret-paused")
        queue.set_weight(ACME, 2)
        queue.set_limit("per-kind", scope=ACME, by="kind", running=9)
        queue.set_limit_override("per-kind", kind="secret-kind", running=8)
        queue.announce_worker(ACME, worker_id="secret-worker", started_at=1)
        with queue.transaction() as transaction:
            transaction.put("notes", b"key", b"secret")
            transaction.put(STEPS_FAMILY, STEP, b"secret")


class Row(NamedTuple):
    """One use of an operation. Its name in `ROWS` is the method, then optionally a colon and the case."""

    needs: Permission | set[Permission] | tuple[Permission, ...] | None
    """A set requires all of its permissions, and a tuple any one."""
    call: Callable[[Session, Jobs], Any]
    reveals: bool = False
    """Whether a reader sees a secret. No other caller ever does."""
    reach: str = "scope"
    """For a token of another scope: "scope" and "all" are denied, "id" is not found and "own" is filtered."""
    raises: type[JobError] | None = None

    def allows(self, granted: set[Permission]) -> bool:
        if self.needs is None or ADMIN in granted:
            return True
        if isinstance(self.needs, tuple):
            return not granted.isdisjoint(self.needs)
        return granted >= (self.needs if isinstance(self.needs, set) else {self.needs})


def session_of(queue: Queue, scopes: Any, *permissions: Permission) -> Session:
    return Session(queue, Principal("bob", scopes, frozenset(permissions)), ThroughputCounter())


def transact(session: Session, name: str, *args: Any, **kwargs: Any) -> list[JobRecord]:
    with session.transaction() as transaction:
        getattr(transaction, name)(*args, **kwargs)
    return transaction.jobs


def chain(session: Session, lease: Any, *specs: JobSpec) -> list[JobRecord]:
    with session.transaction() as transaction:
        transaction.complete(lease)
        transaction.enqueue_many(ACME, specs)
    return transaction.jobs


LEASE_CALLS: dict[str, Callable[[Session, Any], Any]] = {
    "complete": lambda s, lease: s.complete(lease),
    "complete_many": lambda s, lease: s.complete_many([lease]),
    "complete_and_lease": lambda s, lease: s.complete_and_lease(lease),
    "fail": lambda s, lease: s.fail(lease, "x"),
    "fail_many": lambda s, lease: s.fail_many([Failure(lease, "x")]),
    "finish_many": lambda s, lease: s.finish_many([lease], [b"r"])[0],
    "finish_many:failure": lambda s, lease: s.finish_many([], None, [Failure(lease, "x")])[0],
    "release": lambda s, lease: s.release(lease),
    "reclaim": lambda s, lease: s.reclaim(lease),
    "extend": lambda s, lease: s.extend(lease),
    "extend_many": lambda s, lease: s.extend_many([lease]),
    "extend_any": lambda s, lease: s.extend_any(lease.job_id, "w", lease.lease_generation),
    "checkpoint": lambda s, lease: s.checkpoint(lease, b""),
    "progress": lambda s, lease: s.progress(lease, 0.5),
    "stats": lambda s, lease: s.stats(lease, "x"),
    "report_cost": lambda s, lease: s.report_cost(lease, 5),
    "throttle": lambda s, lease: s.throttle(lease, 5),
    "transaction.complete": lambda s, lease: transact(s, "complete", lease),
    "transaction.fail": lambda s, lease: transact(s, "fail", lease, "x"),
    "transaction.release": lambda s, lease: transact(s, "release", lease),
    "transaction.extend": lambda s, lease: transact(s, "extend", lease),
    "transaction.fence": lambda s, lease: transact(s, "fence", lease),
    "transaction.checkpoint": lambda s, lease: transact(s, "checkpoint", lease, b""),
    "transaction.progress": lambda s, lease: transact(s, "progress", lease, 0.5),
}
ENQUEUE_CALLS: dict[str, Callable[[Session, JobSpec], Any]] = {
    "enqueue": lambda s, spec: s.enqueue(ACME, **spec._asdict()),
    "enqueue_many": lambda s, spec: s.enqueue_many(ACME, [JobSpec("x"), spec]),
    "transaction.enqueue": lambda s, spec: transact(s, "enqueue", ACME, **spec._asdict()),
    "transaction.enqueue_many": lambda s, spec: transact(s, "enqueue_many", ACME, [JobSpec("x"), spec]),
}
NEW_JOBS: dict[str, tuple[Callable[[Jobs], JobSpec], bool, type[JobError] | None]] = {
    "new": (lambda j: JobSpec("x"), False, None),
    "repeated": (lambda j: JobSpec("done", idempotency_key="done"), True, None),
    "repeated after coalescing": (lambda j: JobSpec("merged", idempotency_key="coalesced"), True, None),
    "key of another job": (lambda j: JobSpec("x", idempotency_key="secret-dead"), False, IdempotencyConflict),
    "unique, pending": (lambda j: JobSpec("pending-secret", unique=Unique("pending")), True, None),
    "unique, leased": (lambda j: JobSpec("leased-secret", unique=Unique("leased")), True, None),
    "unique, dead": (lambda j: JobSpec("dead-secret", unique=Unique("dead")), True, None),
    "unique, other kind": (lambda j: JobSpec("x", unique=Unique("pending")), False, UniqueConflict),
    "unique, raise": (lambda j: JobSpec("x", unique=Unique("leased", on_conflict="raise")), False, UniqueConflict),
    "debounced": (lambda j: JobSpec("x", unique=Unique.debounce("free", 9), delay_secs=1, cost=5), False, None),
    "dependency": (lambda j: JobSpec("x", depends_on=[j.leased.job_id, j.done.job_id]), False, None),
    "dead dependency": (lambda j: JobSpec("x", depends_on=[j.dead.job_id], dependency_policy="cancel"), False, None),
}
REPLACING = JobSpec("x", unique=Unique("pending", on_conflict="replace"))

ROWS: dict[str, Row] = {
    **{
        f"{name}:{case}": Row(ENQUEUE, lambda s, j, call=call, spec=spec: call(s, spec(j)), reveals, raises=raises)
        for name, call in ENQUEUE_CALLS.items()
        for case, (spec, reveals, raises) in NEW_JOBS.items()
    },
    **{
        f"{name}:{case}": Row(
            LEASE,
            lambda s, j, call=call, case=case: call(s, getattr(j, case)),
            reveals=raises is not None,
            reach="id" if name == "extend_any" else "scope",
            raises=raises,
        )
        for name, call in LEASE_CALLS.items()
        for case, raises in (("mine", None), ("lost", LeaseConflict))
    },
    "transaction:chain": Row(
        {LEASE, ENQUEUE},
        lambda s, j: chain(s, j.mine, JobSpec("x"), JobSpec("dead-secret", unique=Unique("dead"))),
        True,
    ),
    "transaction:chain that replaces": Row({LEASE, ENQUEUE}, lambda s, j: chain(s, j.mine, REPLACING)),
    "transaction:lost chain": Row(
        {LEASE, ENQUEUE}, lambda s, j: chain(s, j.lost, JobSpec("x")), True, raises=LeaseConflict
    ),
    "transaction.retry": Row(WRITE, lambda s, j: transact(s, "retry", ACME, j.dead.job_id), True),
    "transaction.record_outcome": Row(
        {WRITE, ENQUEUE},
        lambda s, j: transact(s, "record_outcome", ACME, j.pending.job_id, dead_reason="cancelled"),
        True,
    ),
    "transaction.cancel": Row(WRITE, lambda s, j: transact(s, "cancel", ACME, j.leased.job_id), True),
    **{
        f"{name}:{case}": Row(needs, lambda s, j, call=call, row=(family, key): call(s, *row), reveals, reach)
        for case, family, key, reach in (
            ("step", STEPS_FAMILY, STEP, "scope"),
            ("short key", STEPS_FAMILY, STEP[:31], "all"),
            ("invalid scope", STEPS_FAMILY, bytes(31) + b"\1", "all"),
            ("other family", "notes", STEP, "all"),
        )
        for name, needs, call, reveals in (
            ("transaction.put", WRITE, lambda s, *row: transact(s, "put", *row, b"new"), False),
            ("transaction.delete", WRITE, lambda s, *row: transact(s, "delete", *row), False),
            ("data:get", READ, lambda s, family, key: s.data(family).get(key), case == "step"),
            ("data:scan", READ, lambda s, family, key: s.data(family).scan(key), case in ("step", "short key")),
        )
    },
    "throttle:named": Row(LEASE, lambda s, j: s.throttle(j.mine, 5, limit="per-kind")),
    "throttle:named, lost": Row(
        LEASE, lambda s, j: s.throttle(j.lost, 5, limit="per-kind"), True, raises=LeaseConflict
    ),
    "check_leases": Row(LEASE, lambda s, j: s.check_leases([j.mine, j.lost, j.leased])),
    "lease_next": Row(LEASE, lambda s, j: s.lease_next(ACME, worker_id="w")),
    "lease_many": Row(LEASE, lambda s, j: s.lease_many(ACME, 2, worker_id="w")),
    "finish_many:lease": Row(LEASE, lambda s, j: s.finish_many([], scope=ACME, n=2, worker_id="w")),
    "finish_many:any scope": Row(LEASE, lambda s, j: s.finish_many([j.mine], n=1, worker_id="w"), reach="all"),
    "ready_ticket": Row(LEASE, lambda s, j: s.ready_ticket(ACME)),
    "next_due": Row(LEASE, lambda s, j: s.next_due(ACME, None, 0)),
    "wait_ready": Row(LEASE, lambda s, j: s.wait_ready(ACME, None, 0, 0)),
    "announce_worker": Row(LEASE, lambda s, j: s.announce_worker(ACME, worker_id="w", started_at=1)),
    "withdraw_worker": Row(LEASE, lambda s, j: s.withdraw_worker("secret-worker", 1), reach="own"),
    "retry": Row(WRITE, lambda s, j: s.retry(ACME, j.dead.job_id), True),
    "retry:leased": Row(WRITE, lambda s, j: s.retry(ACME, j.leased.job_id), raises=InvalidTransition),
    "cancel": Row(WRITE, lambda s, j: s.cancel(ACME, j.leased.job_id), True),
    "reschedule": Row(WRITE, lambda s, j: s.reschedule(ACME, j.pending.job_id, priority=1), True),
    "archive": Row(WRITE, lambda s, j: s.archive(ACME, [j.done.job_id]), True),
    "purge": Row(WRITE, lambda s, j: s.purge(ACME, [j.done.job_id]), True),
    "operate_many": Row(WRITE, lambda s, j: s.operate_many("cancel", [j.pending]), True),
    "bulk": Row({READ, WRITE}, lambda s, j: s.bulk("cancel", JobFilter(ACME)), True),
    "bulk:preview": Row({READ, WRITE}, lambda s, j: s.bulk("retry", JobFilter(ACME), dry_run=True), True),
    "pause": Row(WRITE, lambda s, j: s.pause(ACME)),
    "pause:timed": Row(WRITE, lambda s, j: s.pause(ACME, duration_secs=5)),
    "resume": Row(WRITE, lambda s, j: s.resume(ACME)),
    "held_leases": Row(READ, lambda s, j: [each.worker_id for each in s.held_leases(ACME, "worker")], True),
    "scope_of_job": Row(WRITE, lambda s, j: s.scope_of_job(j.dead.job_id), reach="id"),
    "get": Row(READ, lambda s, j: s.get(ACME, j.dead.job_id), True),
    "find": Row(READ, lambda s, j: s.find(j.dead.job_id), True, "id"),
    "wait": Row(READ, lambda s, j: s.wait(ACME, j.done.job_id, 0), True),
    "finished_among": Row(READ, lambda s, j: s.finished_among([(ACME, j.done.job_id)])[0], True, "own"),
    "list": Row(READ, lambda s, j: s.list(ACME), True),
    "search": Row(READ, lambda s, j: s.search(JobFilter(ACME)), True),
    "get_by_idempotency_keys": Row(READ, lambda s, j: s.get_by_idempotency_keys(ACME, ["done"]), True),
    "get_by_idempotency_key": Row(READ, lambda s, j: s.get_by_idempotency_key(ACME, "done"), True),
    "dependents": Row(READ, lambda s, j: s.dependents(ACME, j.dead.job_id), True),
    "why_waiting": Row(READ, lambda s, j: s.why_waiting(j.pending)),
    "changes": Row(READ, lambda s, j: s.changes(scope=ACME), True),
    "counts": Row(READ, lambda s, j: s.counts(ACME)),
    "counts_by_kind": Row(READ, lambda s, j: s.counts_by_kind(ACME), True),
    "ready_count": Row(READ, lambda s, j: s.ready_count(ACME)),
    "ready_counts_by_kind": Row(READ, lambda s, j: s.ready_counts_by_kind(ACME)),
    "oldest_ready": Row(READ, lambda s, j: s.oldest_ready(ACME)),
    "throughput": Row(READ, lambda s, j: s.throughput(ACME)),
    "workers": Row(READ, lambda s, j: s.workers(ACME), True),
    "paused": Row(READ, lambda s, j: s.paused(), True, "own"),
    "scopes": Row(READ, lambda s, j: s.scopes(), reach="own"),
    "weights": Row(READ, lambda s, j: s.weights(), reach="own"),
    "limits": Row((READ, LEASE), lambda s, j: s.limits(), reach="own"),
    "limit_usage": Row(READ, lambda s, j: s.limit_usage("per-kind"), True, "own"),
    "limit_overrides": Row(READ, lambda s, j: s.limit_overrides("per-kind"), True, "own"),
    "data:get": Row(READ, lambda s, j: s.data("notes").get(b"key"), True, "all"),
    "data:scan": Row(READ, lambda s, j: s.data("notes").scan(), True, "all"),
    "archived_estimate": Row(READ, lambda s, j: s.archived_estimate(), reach="all"),
    "xmin_age": Row(READ, lambda s, j: s.xmin_age(), reach="all"),
    "diagnose": Row(READ, lambda s, j: s.diagnose(), reach="own"),
    "warnings": Row(READ, lambda s, j: s.warnings(), reach="own"),
    "recent_counts": Row(READ, lambda s, j: s.recent_counts(ACME).by_kind, reveals=True),
    "disk_usage": Row(READ, lambda s, j: s.disk_usage(), reach="all"),
    "set_limit": Row(ADMIN, lambda s, j: s.set_limit("x", scope=ACME, running=1), reach="all"),
    "remove_limit": Row(ADMIN, lambda s, j: s.remove_limit("per-kind"), reach="all"),
    "set_limit_override": Row(ADMIN, lambda s, j: s.set_limit_override("per-kind", kind="x", running=1), reach="all"),
    "remove_limit_override": Row(
        ADMIN, lambda s, j: s.remove_limit_override("per-kind", kind="secret-kind"), reach="all"
    ),
    "cool_down": Row(ADMIN, lambda s, j: s.cool_down("per-kind", 5, kind="x"), reach="all"),
    "set_weight": Row(ADMIN, lambda s, j: s.set_weight(ACME, 3), reach="all"),
    "configure": Row(ADMIN, lambda s, j: s.configure(max_attempts=9), reach="all"),
    "keep_changes": Row(ADMIN, lambda s, j: s.keep_changes(), reach="all"),
    "reap_expired": Row(ADMIN, lambda s, j: s.reap_expired(), reach="all"),
    "reopen": Row(ADMIN, lambda s, j: s.reopen(), reach="all"),
    "erase": Row(ADMIN, lambda s, j: s.erase(ACME), reach="all"),
    "fsck": Row(ADMIN, lambda s, j: s.fsck(), reach="all"),
    "snapshot": Row(ADMIN, lambda s, j: s.snapshot("monday"), reach="all", raises=UnsupportedByEngine),
    "known_scope": Row(None, lambda s, j: s.known_scope(Scope(ACME.key)), reach="own"),
    "flush": Row(None, lambda s, j: s.flush(), reach="own"),
    "settings": Row(None, lambda s, j: s.settings(), reach="own"),
    "now_us": Row(None, lambda s, j: s.now_us(), reach="own"),
    "last_seen_us": Row(None, lambda s, j: s.last_seen_us(), reach="own"),
    "config": Row(None, lambda s, j: s.config, reach="own"),
    "failure": Row(None, lambda s, j: s.failure, reach="own"),
    "was_recently_full": Row(None, lambda s, j: s.was_recently_full, reach="own"),
    "principal": Row(None, lambda s, j: s.principal, reach="own"),
}


def text_of(value: Any) -> str:
    """Return everything that can be read from a reply or an error."""
    if isinstance(value, JobRecord):
        parts = [value.value]
        for name in ("payload", "result"):
            with suppress(JobError):
                parts.append(getattr(value, name))
        return repr(parts)
    if isinstance(value, JobError):
        return repr(pickle.dumps(value))
    return " ".join(map(text_of, value)) if isinstance(value, (list, tuple)) else repr(value)


def outcome_of(row: Row, session: Session, jobs: Jobs) -> Any:
    """Return the reply, or the error that the call raised or that its batch contains."""
    try:
        reply = row.call(session, jobs)
    except JobError as error:
        return error
    return next((each for each in reply if isinstance(each, JobError)), reply) if type(reply) is list else reply


def state_of(queue: Queue) -> Any:
    rows = [queue.data(family).scan() for family in ("notes", STEPS_FAMILY)]
    limits = queue.limits(), queue.limit_overrides("per-kind"), queue.limit_usage("per-kind")
    return queue.list(), queue.paused(), limits, queue.weights(), queue.workers(), rows


def new_queue() -> Queue:
    return Queue(MemoryEngine(QueueConfig()), QueueConfig(), ManualClock())


@pytest.mark.quick
def test_every_operation_has_a_row() -> None:
    with new_queue() as queue:
        members = {name for name in dir(session_of(queue, None)) if not name.startswith("_")}
    members |= {f"transaction.{name}" for name in vars(SessionTransaction) if name[0] != "_" and name != "jobs"}
    assert {name.partition(":")[0] for name in ROWS} == members


@pytest.mark.quick
@pytest.mark.parametrize("name", ROWS)
def test_operation_against_every_permission(name: str) -> None:
    row = ROWS[name]
    own_scope = None if row.reach == "all" else frozenset({ACME})
    with new_queue() as queue:
        jobs = Jobs(queue)
        before = state_of(queue)
        refused = [(None, granted, PermissionDenied) for granted in GRANTS if not row.allows(granted)]
        foreign = frozenset({ACME if row.reach == "all" else GLOBEX})
        refused.append((foreign, Permission, {"id": JobNotFound, "own": None}.get(row.reach, PermissionDenied)))
        for scopes, granted, error in refused:
            outcome = outcome_of(row, session_of(queue, scopes, *granted), jobs)
            assert (type(outcome) if isinstance(outcome, JobError) else None) is error, granted
            assert "secret" not in text_of(outcome)
            assert error or "acme" not in text_of(outcome)
        assert state_of(queue) == before

    for granted in filter(row.allows, GRANTS):
        with new_queue() as queue:
            outcome = outcome_of(row, session_of(queue, own_scope, *granted), Jobs(queue))
            assert (type(outcome) if isinstance(outcome, JobError) else None) is row.raises, granted
            text = text_of(outcome)
            if ":unique, " in name or name == "transaction:chain":  # the caller has named the holder's kind itself
                text = text.replace("-secret", "")
            assert ("secret" in text) == (row.reveals and not granted.isdisjoint({READ, ADMIN})), granted


@pytest.mark.quick
def test_scan_of_steps_stays_in_its_scope(queue: Queue) -> None:
    low, own, high = (Scope(bytes([n]) * 32) for n in (1, 2, 3))
    with queue.transaction() as transaction:
        for scope in (low, own, high):
            transaction.put(STEPS_FAMILY, scope.key + b"step", b"")
    steps = session_of(queue, frozenset({own}), READ).data(STEPS_FAMILY)
    for after in (None, b"", low.key, own.key):
        assert steps.scan(own.key, after=after) == [(own.key + b"step", b"")]
    for after in (own.key + b"step", high.key):
        assert steps.scan(own.key, after=after) == []


@pytest.mark.quick
def test_token_reclaims_and_checks_only_its_own_leases() -> None:
    with new_queue() as queue:
        jobs, session = Jobs(queue), session_of(queue, None, LEASE)
        with pytest.raises(LeaseConflict):
            session.reclaim(jobs.leased)
        assert session.check_leases([jobs.mine, jobs.leased]) == ["held", "lost"]
        assert queue.check_leases([jobs.leased]) == ["held"]
        for job in (jobs.mine, jobs.leased):
            queue.cancel(ACME, job.job_id)
        assert session.check_leases([jobs.mine, jobs.leased]) == ["cancelled", "lost"]


def test_finish_many_prefixes_the_worker_id() -> None:
    with new_queue() as queue:
        mine = Jobs(queue).mine
        lease = Lease(ACME, mine.job_id, "w", mine.lease_generation)
        [done], [leased] = session_of(queue, None, LEASE).finish_many([lease], n=1, worker_id="w")
        assert (done.job_id, leased.worker_id) == (mine.job_id, "bob/w")
