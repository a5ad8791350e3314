"""The operations that the model-based tests choose from.

To cover a new operation, add one function with `@rule` that draws its arguments and passes them to `machine.call`.
The comparison with the reference and the invariant checks follow automatically.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from random import Random
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue import Exact, JobRecord, JobSpec, JobState, Lease, Queue, Scope, Unique
from telha_queue.bulk import JobFilter
from telha_queue.config import WAKE_KIND
from telha_queue.job import Failure
from telha_queue.limits import Limit
from tests.model.machine import FAMILIES, SCOPES, Machine
from tests.stats_checks import as_prefixes

ACME = SCOPES[1]
SCOPES_OR_ALL = (None, *SCOPES)
KIND_FILTERS = (None, None, None, "a", Exact("a"), ("b", Exact("ab")), "nothing")
GROUPS = (None, "g", "g", "g2")
LIMIT_WINDOWS_SECS = {"x": 1, "y": 5, "z": 60}
"""Each limit keeps its window, because engines may differ on which old starts a longer one counts."""
BUDGET_WINDOWS_SECS = {"x": 5, "y": 1, "z": 20}
BUDGETS = (6, 10, 10, 20)
COSTS = (0, 1, 1, 2, 3, 5, 8, 12)
WORKERS = ("w1", "w2")
PRIORITIES = (0, 1, 1, 2, 255)
DELAYS_SECS = (None, None, None, 0, 1, 7.5)
BLOBS = (b"", b"data", b"p" * 4096, b"q" * 4097)
"""Payloads and results on both sides of the size above which they are stored in a separate row."""
RESULTS = (None, None, *BLOBS)
LATE_POLICIES = ("refuse", "accept_if_unclaimed")
DEPENDENCY_POLICIES = ("hold", "cancel", "cancel", "proceed")


class Rule(NamedTuple):
    run: Callable[[Machine, Draw], None]
    weight: float
    """Relative frequency."""
    group: str = "core"
    """Each profile in driver.py selects some groups."""
    max_transitions: int | None = 1
    """How many job transitions a step may make: 0, 1, or None for any number."""
    may_purge: bool = False
    checked: bool = True
    """False skips the checks after the step, which would otherwise be the first calls to see a new time."""


RULES: dict[str, Rule] = {}


def rule(weight: float, group: str = "core", **options: Any) -> Callable:
    """Register a function as a rule. The arguments are the fields of `Rule`."""

    def register(function: Callable) -> Callable:
        RULES[function.__name__] = Rule(function, weight, group, **options)
        return function

    return register


class NotApplicable(Exception):
    """The rule needs a lease or a job and there is none yet, so the step is skipped."""


class Draw(Random):
    """Draws the arguments of one step."""

    def __init__(self, seed: int, machine: Machine) -> None:
        super().__init__(seed)
        self._machine = machine

    def flag(self, probability: float = 0.5) -> bool:
        return self.random() < probability

    def several(self, item: Callable[[], Any], most: int, least: int = 0) -> list[Any]:
        return [item() for _ in range(self.randint(least, most))]

    def existing(self, items: Sequence[Any]) -> Any:
        """Like `choice`, but later draws do not depend on `len(items)`, which changes during shrinking."""
        if not items:
            raise NotApplicable
        return items[int(self.random() * len(items))]

    def lease(self) -> Lease:
        """Draw any lease, preferring recent ones because those are more often still valid."""
        return self.existing(self._machine.leases[-3:] if self.flag() else self._machine.leases)

    def job(self) -> JobRecord:
        return self.existing(list(self._machine.jobs.values()))

    def join(self) -> JobRecord:
        return self.existing([job for job in self._machine.jobs.values() if job.kind == "join"])

    def target(self) -> tuple[Scope, UUID]:
        """Draw a scope and a job id. Those of a forged lease may not belong together."""
        source = self.lease() if self.flag(0.7) else self.job()
        return source.scope, source.job_id

    def job_ids(self, scope: Scope | None, most: int, least: int = 0) -> list[UUID]:
        ids = [job.job_id for job in self._machine.jobs.values() if scope in (None, job.scope)]
        return self.several(lambda: self.existing(ids), most, least) if ids else []

    def spec(self) -> JobSpec:
        unique = None
        if self._machine.all_features and self.flag(1 / 3):
            on_conflict = self.choice(("return", "raise", "replace", "replace", "coalesce", "coalesce"))
            unique = Unique(self.choice(("u1", "u2")), self.choice(("leased", "done", "done", 5)), on_conflict)
            if self.flag(1 / 3):
                unique = Unique.debounce(unique.key, self.choice((0.5, 5, 60)))
        return JobSpec(
            self.choice(("a", "ab", "b")),
            self.choice(BLOBS),
            priority=self.choice(PRIORITIES),
            delay_secs=self.choice(DELAYS_SECS),
            idempotency_key=self.choice(("k1", "k2", "k3")) if self.flag(0.4) else None,
            max_attempts=self.choice((None, None, 1, 2)),
            headers=self.choice(
                (None, None, {"traceparent": "00-1"}, {"a": "telha-tick"}, {"a": "", "telha-tick": "1"})
            ),
            expires_secs=self.choice((1, 3, 6, 30)) if self.flag(0.4) else None,
            unique=unique,
            group=self.choice(GROUPS) if self.flag() else None,
            cost=self.choice(COSTS),
        )

    def dependent(self, spec: JobSpec, depends_on: list[Any]) -> JobSpec:
        return spec._replace(depends_on=depends_on, dependency_policy=self.choice(DEPENDENCY_POLICIES))

    def graph_node(self, depends_on: list[Any]) -> JobSpec:
        """Draw a job with a kind of its own, so that a later step can lease exactly this job."""
        return self.dependent(JobSpec(f"node {self.getrandbits(24)}"), depends_on)

    def text(self) -> str:
        """Draw up to 20 characters, including control characters and every UTF-8 length."""
        ranges = ((0, 0x80), (0, 0x800), (0x800, 0xD800), (0xE000, 0x110000))
        return "".join(self.several(lambda: chr(self.randrange(*self.choice(ranges))), 20))

    def failure_options(self) -> dict[str, Any]:
        cause = self.choice(("error", "timeout", "crash", "crash"))
        return {"retryable": self.flag(0.7), "delay_secs": self.choice(DELAYS_SECS), "cause": cause}


def transaction(queue: Queue, operations: list[tuple[str, tuple, dict]]) -> list[JobRecord]:
    """Commit (method, args, kwargs) operations in one transaction."""
    with queue.transaction() as tx:
        for method, args, kwargs in operations:
            getattr(tx, method)(*args, **kwargs)
    return tx.jobs


def purge_jobs(queue: Queue, scope: Scope, ids: list[UUID]) -> list[Any]:
    """Purge, and return the records without payloads and results, which can no longer be loaded."""
    results = queue.purge(scope, ids)
    return [(item.key, item.value, item.is_archived) if isinstance(item, JobRecord) else item for item in results]


# Producers


@rule(12)
def enqueue(machine, draw):
    machine.call("enqueue", draw.choice(SCOPES), **draw.spec()._asdict())


@rule(4, max_transitions=None)
def enqueue_many(machine, draw):
    machine.call("enqueue_many", draw.choice(SCOPES), draw.several(draw.spec, 5), atomic=draw.flag())


@rule(2, max_transitions=None)
def enqueue_chained(machine, draw):
    machine.call("enqueue_chained", draw.lease(), draw.several(draw.spec, 2, least=1))


@rule(2, max_transitions=None)
def record_outcome(machine, draw):
    job = draw.choice([*machine.jobs.values(), draw.lease()])
    outcome = draw.choice(({"result": draw.choice(RESULTS)}, {"dead_reason": "cancelled", "detail": "elsewhere"}))
    machine.call(transaction, [("record_outcome", (job.scope, job.job_id), outcome)])


@rule(5, max_transitions=None)
def transact(machine, draw):
    def change_job():
        lease = draw.lease()
        return draw.choice(
            (
                ("complete", (lease,), {}),
                ("complete", (lease,), {"result": draw.choice(BLOBS)}),
                ("fail", (lease, "error"), {}),
                ("release", (lease,), {}),
                ("checkpoint", (lease, b"here"), {}),
                ("extend", (lease,), {"lease_ttl_secs": draw.choice((None, 40)), "resets_attempts": draw.flag()}),
                ("retry", (lease.scope, lease.job_id), {}),
                ("cancel", (lease.scope, lease.job_id), {}),
            )
        )

    def add_job():
        return "enqueue", (draw.choice(SCOPES),), draw.spec()._asdict()

    def write_data():
        row = draw.choice(FAMILIES), draw.choice((b"a", b"ab", b"b"))
        return draw.choice((("delete", row, {}), ("put", (*row, b""), {}), ("put", (*row, b"value"), {})))

    changes = draw.several(change_job, draw.choice((1, 3)))
    machine.call(transaction, changes + draw.several(add_job, 3) + draw.several(write_data, 3))


# Workers


@rule(14)
def lease_next(machine, draw):
    scope, kinds = draw.choice(SCOPES), draw.choice(KIND_FILTERS)
    job = machine.call("lease_next", scope, kinds, worker_id=draw.choice(WORKERS), lease_ttl_secs=draw.randint(1, 30))
    machine.record_leases(job, scope, kinds)


@rule(6)
def lease_next_any(machine, draw):
    kinds = draw.choice(KIND_FILTERS)
    job = machine.call("lease_next_any", kinds, worker_id=draw.choice(WORKERS), lease_ttl_secs=draw.randint(1, 30))
    machine.record_leases(job, None, kinds)


@rule(5, max_transitions=None)
def lease_many(machine, draw):
    scope, limit, kinds = draw.choice(SCOPES_OR_ALL), draw.randint(1, 4), draw.choice(KIND_FILTERS)
    jobs = machine.call("lease_many", scope, limit, kinds, worker_id=draw.choice(WORKERS))
    machine.record_leases(jobs, scope, kinds, limit)


@rule(3, max_transitions=0)
def forge_lease(machine, draw):
    lease = draw.lease()
    generation = min(lease.lease_generation + draw.choice((0, 1, 2**64 - 1)), 2**64 - 1)
    scope = lease.scope if draw.flag() else draw.choice(SCOPES)
    machine.leases.append(Lease(scope, lease.job_id, draw.choice(WORKERS), generation))


@rule(4)
def extend(machine, draw):
    machine.call("extend", draw.lease(), lease_ttl_secs=draw.choice((None, 1, 60)))


@rule(2)
def extend_any(machine, draw):
    lease = draw.lease()
    machine.call("extend_any", lease.job_id, lease.worker_id, lease.lease_generation)


@rule(3)
def checkpoint(machine, draw):
    machine.call("checkpoint", draw.lease(), draw.randbytes(draw.randint(0, 40)), durable=draw.flag())


@rule(2)
def progress(machine, draw):
    fraction = draw.choice((0.0, 5e-324, 1.0, draw.random(), draw.random()))
    machine.call("progress", draw.lease(), fraction, draw.choice((None, "", "page 7")))


@rule(3, max_transitions=None)
def stats(machine, draw):
    """Append events, sometimes enough to overflow the event trail."""
    lease, detail = draw.lease(), draw.choice(("", "line", "x" * 4096))
    for _ in range(draw.choice((1, 1, 1, 12, 20, 150))):
        if not isinstance(machine.call("stats", lease, detail), JobRecord):
            break


@rule(8)
def complete(machine, draw):
    machine.call("complete", draw.lease(), result=draw.choice(RESULTS), late=draw.choice(LATE_POLICIES))


@rule(3, max_transitions=None)
def complete_many(machine, draw):
    machine.call("complete_many", draw.several(draw.lease, 5), late=draw.choice(LATE_POLICIES))


@rule(8)
def fail(machine, draw):
    machine.call("fail", draw.lease(), draw.choice(("", "error", draw.text())), **draw.failure_options())


@rule(2, max_transitions=None)
def fail_many(machine, draw):
    machine.call("fail_many", draw.several(lambda: Failure(draw.lease(), "error", **draw.failure_options()), 5))


@rule(5, max_transitions=None)
def finish_many(machine, draw):
    """Compare only with the reference, because the outcomes change which jobs are ready."""
    held = [job for job in machine.jobs.values() if job.state == JobState.LEASED]

    def lease():
        return draw.choice(held) if held and draw.flag() else draw.lease()

    completed = draw.several(lease, 4)
    results = [draw.choice(RESULTS) for _ in completed] if draw.flag() else None
    failed = draw.several(lambda: Failure(lease(), "error", **draw.failure_options()), 3) if draw.flag() else []
    terms = {"scope": draw.choice(SCOPES_OR_ALL), "kinds": draw.choice(KIND_FILTERS), "worker_id": draw.choice(WORKERS)}
    late, n = draw.choice(LATE_POLICIES), draw.randint(0, 4)
    result = machine.call("finish_many", completed, results, failed, late=late, n=n, **terms)
    if type(result) is tuple:
        machine.keep_leases(result[1])


@rule(2, max_transitions=None)
def fail_repeatedly(machine, draw):
    """Fail the first ready job without backoff, to reach the attempt and crash limits that single steps rarely do."""
    for _ in range(draw.randint(2, 3)):
        if lease := machine.call("lease_next_any", worker_id=draw.choice(WORKERS)):
            machine.call("fail", lease, "error", delay_secs=0, cause=draw.choice(("error", "crash", "crash")))


@rule(3)
def release(machine, draw):
    machine.call("release", draw.lease(), delay_secs=draw.choice((0, 0, 3)))


@rule(3)
def reclaim(machine, draw):
    machine.call("reclaim", draw.lease())


@rule(2, max_transitions=0)
def check_leases(machine, draw):
    machine.call("check_leases", [draw.lease() for _ in range(3)])


# Operators


@rule(5)
def retry(machine, draw):
    machine.call("retry", *draw.target())


@rule(2)
def cancel(machine, draw):
    machine.call("cancel", *draw.target(), draw.choice(("", "no longer needed")))


@rule(4)
def reschedule(machine, draw):
    priority, delay_secs = draw.choice((None, *PRIORITIES)), draw.choice((None, 0, 1, 2, 7.5, 40))
    machine.call("reschedule", *draw.target(), priority=priority, delay_secs=delay_secs)


@rule(2, max_transitions=0)
def read(machine, draw):
    scope, job_id = draw.target()
    machine.call("get", scope, job_id)
    machine.call("find", job_id)
    machine.call("find_leased_any", job_id)


@rule(4, max_transitions=0)
def list_jobs(machine, draw):
    machine.call(
        "list",
        draw.choice(SCOPES_OR_ALL),
        state=draw.choice((None, None, *JobState)),
        kinds=draw.choice(KIND_FILTERS),
        limit=draw.randint(1, 5),
        after=draw.job() if draw.flag(0.3) else None,
        archived=machine.all_features and draw.flag(),
    )


@rule(4, max_transitions=0)
def list_newest(machine, draw):
    machine.call(
        "list",
        draw.choice(SCOPES_OR_ALL),
        state=draw.choice((None, None, *JobState)),
        limit=draw.randint(1, 5),
        after=draw.job() if draw.flag(0.3) else None,
        archived=machine.all_features and draw.flag(0.3),
        newest=True,
        since=draw.job().created_at if draw.flag(0.3) else None,
    )


@rule(4, "extended", max_transitions=0)
def pause_or_resume(machine, draw):
    machine.call(draw.choice(("pause", "resume")), draw.choice(SCOPES_OR_ALL), draw.choice((None, "a", "b")))
    machine.call("paused")


@rule(5, "extended", max_transitions=None, may_purge=True)
def bulk(machine, draw):
    action = draw.choice(("retry", "retry", "cancel", "archive", "purge", "purge"))
    selection = JobFilter(
        draw.choice(SCOPES) if draw.flag() else None,
        kinds=draw.choice((None, "a", Exact("a"))),
        error=draw.choice((None, None, "attempts", "error")),
        archived=action in ("retry", "purge") and draw.flag(),
    )
    dry_run = draw.flag()
    report = machine.call("bulk", action, selection, actor="alice", limit=draw.choice((None, 1, 3)), dry_run=dry_run)
    if report.after is not None and not dry_run:
        machine.call("bulk", action, selection, actor="alice", after=report.after)


@rule(4, "extended", max_transitions=None)
def archive(machine, draw):
    scope = draw.choice(SCOPES)
    machine.call("archive", scope, draw.job_ids(draw.choice((scope, None)), 4))


@rule(4, "extended", max_transitions=None, may_purge=True)
def purge(machine, draw):
    scope = draw.choice(SCOPES)
    machine.call(purge_jobs, scope, draw.job_ids(draw.choice((scope, None)), 4))


# Time and restarts


@rule(6, max_transitions=None, may_purge=True)
def reap(machine, draw):
    """Run a reaper pass, which also expires, archives and purges jobs by age."""
    offset_us = draw.choice((None, None, None, 1_000_000, -1_000_000))
    at_us = None if offset_us is None else machine.now_us() + offset_us
    machine.call("reap_expired", at_us)
    machine.clock.latest_us = max(machine.clock.latest_us, at_us or 0)


@rule(10, checked=False)
def tick(machine, draw):
    machine.move_clock(draw.choice((0, 1, 2, 3, 500_000, 1_000_000, 5_000_000, 20_500_000)))


@rule(3, checked=False)
def jump_clock(machine, draw):
    jump_secs = draw.choice((-86_400, -3600, -1, 20, 60, 3600, 86_400, 31_536_000))
    machine.move_clock(jump_secs * 1_000_000 if draw.flag(2 / 3) else -draw.randint(1, 30_000_000))


@rule(1.5, max_transitions=0)
def reopen(machine, draw):
    machine.restart("reopen")


@rule(0.5, max_transitions=0)
def crash(machine, draw):
    machine.restart("crash")


# Dependencies, mixed with all of the above


@rule(5, "extended")
def enqueue_dependent(machine, draw):
    """Depend on existing jobs, occasionally on those of another scope."""
    scope = draw.choice(SCOPES)
    spec = draw.dependent(draw.spec(), draw.job_ids(None if draw.flag(0.1) else scope, 3))
    machine.call("enqueue", scope, **spec._asdict())


@rule(5, "extended", max_transitions=None)
def enqueue_dependent_batch(machine, draw):
    """Depend on earlier jobs of the batch, or on existing jobs, one of which the same transaction may finish."""
    leases = draw.several(draw.lease, 1)
    scope = leases[0].scope if leases and draw.flag() else draw.choice(SCOPES)
    existing = draw.job_ids(scope, 3) + [lease.job_id for lease in leases if lease.scope == scope]
    specs = []
    for spec in draw.several(draw.spec, 4, least=1):
        earlier = draw.several(lambda: draw.choice(specs), len(specs))
        specs.append(draw.dependent(spec, earlier or existing))
    changes = [
        ("complete", (lease,), {}) if draw.flag() else ("cancel", (lease.scope, lease.job_id), {}) for lease in leases
    ]
    machine.call(transaction, [*changes, ("enqueue_many", (scope, specs), {})])


@rule(3, "extended", max_transitions=0)
def dependents(machine, draw):
    job = draw.job()
    if page := machine.call("dependents", job.scope, job.job_id, limit=draw.randint(1, 3)):
        machine.call("dependents", job.scope, job.job_id, after=page[-1])


# Dense dependency graphs in a single scope, which the rules above rarely build


@rule(2, "graph")
def graph_add_job(machine, draw):
    """Add a job. With a unique key it may replace one of its own dependencies."""
    spec = draw.graph_node(draw.job_ids(ACME, 2, least=2))
    if draw.flag(0.25):
        spec = spec._replace(unique=Unique("one", on_conflict="replace"))
    elif draw.flag(0.1):
        spec = spec._replace(delay_secs=9, expires_secs=15)
    machine.call("enqueue", ACME, **spec._asdict())


@rule(1, "graph", max_transitions=None)
def graph_add_batch(machine, draw):
    first = draw.graph_node(draw.job_ids(ACME, 1, least=1))
    second = draw.graph_node([first])
    third = draw.graph_node([first, second, *draw.job_ids(ACME, 1, least=1)])
    machine.call("enqueue_many", ACME, [first, second, third], atomic=True)


@rule(3, "graph", max_transitions=None)
def graph_finish_or_retry(machine, draw):
    job = draw.job()
    if draw.flag(1 / 3):
        machine.call(draw.choice(("cancel", "retry")), ACME, job.job_id)
    elif lease := machine.call("lease_next", ACME, Exact(job.kind), worker_id="w"):
        method, *args = draw.choice((["complete"], ["complete"], ["complete_and_lease"], ["fail", "boom"]))
        machine.call(method, lease, *args)


@rule(1, "graph", max_transitions=None)
def graph_transact(machine, draw):
    """Cancel or retry two jobs and add a dependent of both, in one write."""
    ids = draw.job_ids(ACME, 2, least=2)
    changes = [(draw.choice(("cancel", "retry")), (ACME, job_id), {}) for job_id in ids]
    machine.call(transaction, [*changes, ("enqueue_many", (ACME, [draw.graph_node(ids)]), {})])


@rule(1, "graph", max_transitions=None, may_purge=True)
def graph_maintenance(machine, draw):
    ids, amount = draw.job_ids(ACME, 2, least=2), draw.randrange(12)
    match draw.choice(("bulk", "archive", "purge", "reap", "reschedule")):
        case "bulk":
            action = draw.choice(("cancel", "retry", "purge"))
            machine.call("bulk", action, JobFilter(), actor="alice", limit=1 + amount)
        case "archive":
            machine.call("archive", ACME, ids)
        case "purge":
            machine.call(purge_jobs, ACME, ids)
        case "reap":
            machine.move_clock(amount * 10_000_000)
            machine.call("reap_expired")
        case "reschedule":
            for job_id in ids:
                machine.call("reschedule", ACME, job_id, delay_secs=amount)
                machine.call("dependents", ACME, job_id)


# Joins with so many parents that the RocksDB engine records completions in a settlement log


@rule(3, "joins", max_transitions=None)
def join_add(machine, draw):
    """Add a join on new parents, or on the parents of an existing join."""
    if any(job.kind == "join" for job in machine.jobs.values()) and draw.flag(0.7):
        parents = [job_id for job_id in draw.join().depends_on if job_id in machine.jobs]
    else:
        specs = [JobSpec("parent")] * draw.choice((16, 17, 18, 40))
        parents = [job.job_id for job in machine.call("enqueue_many", ACME, specs)]
    draw.shuffle(parents)
    unique = Unique("join", on_conflict=draw.choice(("return", "replace", "coalesce"))) if draw.flag(0.3) else None
    spec = JobSpec("join", expires_secs=draw.choice((None, 15)), unique=unique)
    if draw.flag(0.2):
        spec = spec._replace(unique=Unique.debounce("join", 5), delay_secs=draw.choice((1, 9)))
    machine.call("enqueue", ACME, **draw.dependent(spec, parents)._asdict())


@rule(8, "joins", max_transitions=None)
def join_finish_parents(machine, draw):
    """Finish some parents, sometimes in the write that cancels or retries a join."""
    join = draw.join()
    leases = machine.call("lease_many", ACME, draw.choice((1, 1, 3, 12, 33)), "parent", worker_id="w")
    changes = [("fail", (lease, "boom"), {}) if draw.flag(0.03) else ("complete", (lease,), {}) for lease in leases]
    if draw.flag(0.2):
        changes.append(("retry" if join.state == JobState.DEAD else "cancel", (ACME, join.job_id), {}))
    draw.shuffle(changes)
    machine.call(transaction, changes)


@rule(5, "joins", max_transitions=None, may_purge=True)
def join_maintenance(machine, draw):
    join = draw.join()
    match action := draw.choice(("cancel", "retry", "reschedule", "depend", "bulk", "purge", "reopen", "crash")):
        case "cancel" | "retry":
            machine.call(action, ACME, join.job_id)
        case "reschedule":
            machine.call(action, ACME, join.job_id, priority=draw.choice(PRIORITIES))
        case "depend":
            machine.call("enqueue", ACME, **draw.graph_node([join.job_id])._asdict())
        case "bulk":
            machine.call(action, draw.choice(("cancel", "retry")), JobFilter(kinds="join"), actor="alice")
        case "purge":
            machine.call(draw.choice((purge_jobs, "archive")), ACME, list(join.depends_on))
        case _:
            machine.restart(action)


# Limits and fairness. These rules keep a few keys busy, so that limits are reached often.


@rule(16, "limits", max_transitions=0)
def set_limit(machine, draw):
    name, ordered = draw.choice(list(LIMIT_WINDOWS_SECS)), draw.flag(0.3)
    by = draw.choice(("group", "group", "scope", "kind", "all"))
    limit = Limit(name, draw.choice((None, None, ACME)), draw.choice(KIND_FILTERS), by)
    if draw.flag(0.4):
        limit = machine.limits.by_name.get(name, limit)
    rate = (draw.randint(1, 4), LIMIT_WINDOWS_SECS[name]) if draw.flag(0.4) else None
    running, waiting = 1 if ordered else draw.choice((None, None, 1, 2, 3)), draw.choice((None, None, None, 2, 8))
    cost_rate = (draw.choice(BUDGETS), BUDGET_WINDOWS_SECS[name]) if draw.flag(0.2) else None
    limit = limit._replace(running=running, rate=rate, ordered=ordered, waiting=waiting, cost_rate=cost_rate)
    if machine.call("set_limit", **limit._asdict()) is None:
        machine.limits.set(limit)
    machine.call("limits")


@rule(4, "limits", max_transitions=0)
def remove_limit(machine, draw):
    if machine.call("remove_limit", name := draw.choice(list(LIMIT_WINDOWS_SECS))):
        del machine.limits.by_name[name]


@rule(5, "limits", max_transitions=0)
def set_weight(machine, draw):
    machine.call("set_weight", draw.choice(SCOPES), draw.randint(1, 3))
    machine.call("weights")


@rule(2, "limits", max_transitions=0)
def configure(machine, draw):
    machine.call("configure", backoff_factor=draw.choice([None, 1, 2]))
    machine.call("settings")


@rule(2, "extended", max_transitions=0)
def configure_completed_retention(machine, draw):
    """The ages lie on both sides of `archive_after_secs`."""
    machine.call("configure", purge_completed_after_secs=draw.choice([None, 2, 5, 30]))
    machine.call("settings")


@rule(24, "limits", max_transitions=None)
def enqueue_groups(machine, draw):
    def spec():
        kind = draw.choice(("a", "ab", "b") * 2 + (WAKE_KIND,))
        return JobSpec(kind, priority=draw.choice(PRIORITIES), group=draw.choice(GROUPS))

    machine.call("enqueue_many", draw.choice((ACME, *SCOPES)), draw.several(spec, 5, least=2), atomic=draw.flag(0.2))


RULES["refill_slots"] = RULES["finish_many"]._replace(weight=10, group="limits")
RULES["fill_slots"] = RULES["lease_many"]._replace(weight=24, group="limits")


@rule(20, "limits", max_transitions=None)
def free_slot(machine, draw):
    job = draw.existing([job for job in machine.jobs.values() if job.state == JobState.LEASED])
    method, *args = draw.choice((["complete"], ["complete_and_lease"], ["release"], ["reclaim"], ["fail", "boom"]))
    machine.call(method, job, *args)


@rule(10, "limits", max_transitions=0)
def read_ready(machine, draw):
    scope, kinds = draw.choice((None, *SCOPES_OR_ALL)), draw.choice(KIND_FILTERS)
    jobs = machine.call("list", scope, kinds=as_prefixes(kinds), ready=True, limit=1000)
    assert {job.job_id for job in jobs} == set(machine.ready_ids(scope, kinds)), "the wrong jobs are ready"
    assert machine.call("ready_count", scope, kinds) == len(jobs), "the ready count differs from the list"
    after = draw.job() if draw.flag() else None
    machine.call("list", scope, kinds=kinds, ready=draw.flag(), group=draw.choice(GROUPS), limit=2, after=after)


@rule(10, "limits", max_transitions=0)
def explain_waiting(machine, draw):
    machine.call("limit_usage", draw.choice(list(LIMIT_WINDOWS_SECS)), max_keys=draw.choice((2, 100)))
    machine.call("why_waiting", draw.job())
