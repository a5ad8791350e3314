"""One random sequence of calls on a manual clock. Every lease, enqueue and ready count must match the oracle."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from itertools import count
from math import inf
from random import Random
from types import SimpleNamespace

from telha_queue import Exact, JobRecord, JobSpec, JobState, Queue, Scope, Unique
from telha_queue.errors import BacklogFull, UniqueConflict
from telha_queue.testing import ManualClock
from tests.torture.limits import prediction
from tests.torture.limits.oracle import Limit, Oracle, describe, matches

SCOPES = sorted((Scope.named(name) for name in "abc"), key=lambda scope: scope.key)
KINDS = ("sync:a", "sync:b", "mail", "telha.wake")
FILTERS = (None, None, None, "sync:", Exact("mail"))
GROUPS = (None, "g", "g", "g1", "é")
WINDOW_SECS = {"first": None, "second": None, "short": 2, "long": 7}
"""By limit name. A window never changes, because an engine may already have trimmed what a longer one would cover."""
BUDGET_WINDOW_SECS = {"first": None, "second": 3, "short": 5, "long": 7}
LONGEST_WINDOW_SECS = 9
BUDGETS = (8, 13, 20)
COSTS = (0, 1, 1, 1, 2, 3, 5, 8, 13)
MAX_WAIT_SECS = 4
MAX_PENDING_JOBS = 70


class Sequence:
    """`restart(crashes)` returns the clients of the queue, after closing or crashing any previous ones."""

    def __init__(self, restart: Callable[[bool], list[Queue]], clock: ManualClock, rng: Random) -> None:
        self.log: list[str] = []
        self.counters: Counter[str] = Counter()
        self._reopen, self._clock, self._rng = restart, clock, rng
        self._clients = restart(False)
        self._queue = self._clients[0]
        self._oracle = Oracle({})
        self._weights = dict.fromkeys(SCOPES, 1)
        self._numbers = count()
        self._is_metered = rng.random() < 0.6
        """Whether most limits are broad budgets, which are otherwise seldom exhausted."""

    def step(self) -> None:
        """Make one random call with a random client. Raises AssertionError if its result is wrong."""
        actions = {
            self._enqueue: 16,
            self._debounce: 3,
            self._lease: 22,
            self._wait: 4,
            self._report_cost: 4,
            self._change_override: 4,
            self._cool_down: 1,
            self._finish: 24,
            self._operate: 7,
            self._report_cancelled: 2,
            self._count_ready: 8,
            self._step_clock: 9,
            self._change_limit: 6,
            self._change_scope: 2,
            self._reap: 3,
            self._restart: 2,
        }
        self._queue = self._rng.choice(self._clients)
        self._oracle.load(self._queue)
        self._rng.choices(list(actions), list(actions.values()))[0]()

    def drain(self) -> None:
        """Assert that a worker finishes every job that is not oversized, so that no jobs wait for each other."""
        oracle = self._oracle
        while oracle.paused:
            self._call("resume", *oracle.paused.popitem()[0])
        for _ in range(2 * MAX_PENDING_JOBS):
            oracle.load(self._queue)
            self._queue.complete_many(oracle.leased)
            for job in filter(oracle.is_oversized, oracle.pending):
                self._queue.cancel(job.scope, job.job_id)
            self._set_clock(oracle.now_us + 3600 * 10**6)
            self._reap()
            oracle.load(self._queue)
            if not oracle.pending:
                return
            assert self._call("lease_many", None, 1000, worker_id="w"), f"deadlock among {_describe(oracle.pending)}"
        raise AssertionError("the backlog does not drain")

    def check_storage(self) -> None:
        findings = self._clients[0].fsck().findings
        assert not findings, f"fsck found {findings}"

    def state(self) -> str:
        oracle = self._oracle
        keys = f"overrides {dict(oracle.overrides)}; cooldowns {dict(oracle.cooldowns)}; paused {oracle.paused}"
        return f"at {oracle.now_us}: limits {oracle.limits}; {keys}; leased {_describe(oracle.leased)}"

    def _call(self, method: str, *args: object, **options: object) -> object:
        self.log.append(f"{method} {_describe(args)} {options or ''}")
        result = getattr(self._queue, method)(*args, **options)
        self.log[-1] += f" -> {_describe(result)}"
        return result

    def _enqueue(self) -> bool:
        """Return whether a job was created."""
        choice, oracle = self._rng.choice, self._oracle
        if len(oracle.pending) > MAX_PENDING_JOBS:
            return False
        scope = choice(SCOPES)
        parents = [job.job_id for job in oracle.leased if job.scope == scope][:1]
        extras = [{}] * 6 + [{"priority": 1}, {"delay_secs": 3}, {"expires_secs": 4}]
        extras.append({"depends_on": parents or None, "dependency_policy": "proceed" if parents else "hold"})
        specs = [
            JobSpec(
                choice(KINDS), b"%d" % next(self._numbers), group=choice(GROUPS), cost=choice(COSTS), **choice(extras)
            )
            for _ in range(choice((1, 1, 2, 4, 12)))
        ]
        before = len(oracle.pending)
        for spec, outcome in zip(specs, self._call("enqueue_many", scope, specs, atomic=False), strict=True):
            is_full = oracle.is_full(SimpleNamespace(key=scope.key, kind=spec.kind, group=spec.group), oracle.pending)
            assert isinstance(outcome, BacklogFull if is_full else JobRecord), f"{spec} gave {outcome!r}"
            self.counters["rejected jobs"] += is_full
            oracle.pending += [] if is_full else [outcome]
        self._set_clock(oracle.now_us + 100)  # keeps `created_at` distinct between clients
        return len(oracle.pending) > before

    def _debounce(self) -> None:
        choice, oracle = self._rng.choice, self._oracle
        scope, secs = choice(SCOPES[:2]), choice((1, 3, 9))
        spec = JobSpec(KINDS[0], b"%d" % next(self._numbers), delay_secs=secs, cost=choice(COSTS))
        spec = spec._replace(unique=Unique.debounce("key", MAX_WAIT_SECS))
        holders = [job for job in oracle.pending if job.unique_key and job.scope == scope and not job.lease_generation]
        (job,) = self._call("enqueue_many", scope, [spec], atomic=False)
        if not isinstance(job, BacklogFull) or holders:
            assert (job.payload, job.cost) == (spec.payload, spec.cost), "the debounced job is not the latest"
        for holder in holders:
            due_us = min(oracle.now_us + secs * 10**6, holder.created_at + MAX_WAIT_SECS * 10**6)
            expected = holder.job_id, max(holder.not_before or 0, due_us)
            assert (job.job_id, job.not_before) == expected, f"{describe(holder)} was not postponed to {expected}"
            self.counters["debounced jobs"] += 1
        self._set_clock(oracle.now_us + 100)

    def _filter(self) -> tuple[Scope | None, str | None]:
        return self._rng.choice([None] * 3 + SCOPES), self._rng.choice(FILTERS)

    def _lease(self) -> None:
        (scope, kinds), n = self._filter(), self._rng.choice((1, 1, 1, 2, 8))
        self._check_lease(self._call("lease_many", scope, n, kinds, worker_id="w"), n, scope, kinds)

    def _predict(self, oracle: Oracle, n: int, scope: Scope | None, kinds: str | None) -> Iterable[list[JobRecord]]:
        """Return the valid results of a lease."""
        if scope is None and self._queue.config.fairness == "fair":
            return prediction.in_turns(oracle, self._weights, kinds, n)
        return [prediction.in_priority_order(oracle, scope, kinds, n)]

    def _check_lease(self, jobs: list[JobRecord], n: int, scope: Scope | None, kinds: str | None) -> None:
        oracle, before = self._oracle, self._oracle.trial()
        for job in jobs:
            assert not oracle.blockers(job), f"limit exceeded: {describe(job)} despite {oracle.blockers(job)}"
            oracle.lease(job, oracle.now_us)
        if _describe(jobs) not in map(_describe, self._predict(before, n, scope, kinds)):
            valid = list(self._predict(before, n, scope, kinds))
            is_short = any(_describe(each[: len(jobs)]) == _describe(jobs) for each in valid if len(each) > len(jobs))
            expected = " or ".join(sorted(set(map(_describe, valid))))
            raise AssertionError(f"{'idle slot' if is_short else 'wrong order'}: expected {expected}")
        self.counters["leases"] += len(jobs)
        if len(jobs) < n:
            due = [job for job in oracle.pending if matches(job, scope, kinds) and oracle.is_due(job)]
            self.counters.update({f"held by {rule.split()[1]}" for job in due for rule in oracle.blockers(job)})

    def _wait(self) -> None:
        """Lease all that is ready, and check that a waiter would then neither spin nor sleep through a ready job."""
        (scope, kinds), oracle = self._filter(), self._oracle
        while jobs := self._call("lease_many", scope, 100, kinds, worker_id="w"):
            self._check_lease(jobs, 100, scope, kinds)
        self._check_lease([], 100, scope, kinds)
        due_us = self._call("next_due", scope, kinds, self._queue.ready_ticket(scope)) or inf
        assert due_us > oracle.now_us, "a waiter would spin"
        reaped_us = min(
            (job.expires_at for job in oracle.pending if job.expires_at), default=inf
        )  # the reaper wakes it
        has_budget = any(limit.cost_rate for limit in oracle.limits.values())
        if has_budget and (scope, kinds) != (None, None) and self._queue._engine.capabilities.has_database:
            return  # its poll, once a second, finds the room that jobs outside its filter leave in a budget
        later = oracle.trial()
        for end_us in [end_us for end_us in oracle.next_ends() if end_us < min(due_us, reaped_us)][-2:]:
            later.now_us = end_us
            assert not all(self._predict(later, 1, scope, kinds)), f"a waiter would sleep through {end_us}"

    def _report_cost(self) -> None:
        if leased := self._oracle.leased:
            job, cost = self._rng.choice(leased), self._rng.choice(COSTS)
            self._call("report_cost", job, cost)
            self._oracle.report_cost(job, cost)

    def _finish(self) -> None:
        if not (leased := self._oracle.leased):
            return
        job, delay_secs = self._rng.choice(leased), self._rng.choice((0, 2))
        match self._rng.randrange(8):
            case 0:
                self._call("fail", job, "error", delay_secs=delay_secs)
            case 1:
                self._call("release", job, delay_secs=delay_secs)
            case 2:
                self._call("extend", job)
            case 3:
                self.log.append(f"complete {describe(job)} in a transaction")
                with self._queue.transaction() as transaction:
                    transaction.complete(job)
            case 4 if not any(other.waits_for for other in self._oracle.pending):
                following = self._call("complete_and_lease", job)
                leased.remove(job)
                self._check_lease([following] if following else [], 1, job.scope, None)
            case 5:
                self._call("complete_many", leased[::2], atomic=True)
            case 6 if self._rng.random() < 0.5:
                self._call("throttle", job, delay_secs)
                self._oracle.throttle(job, self._oracle.now_us + delay_secs * 10**6)
            case _:
                self._call("complete", job)

    def _operate(self) -> None:
        pending, dead = self._oracle.pending, self._queue.list(state=JobState.DEAD)
        retried = [job for job in pending if job.lease_generation]
        if not (jobs := self._rng.choice((pending, retried, self._oracle.leased, dead))):
            return
        job = self._rng.choice(jobs)
        self.log.append(f"on {describe(job)}:")
        if jobs is dead:
            with suppress(UniqueConflict):
                self._call("retry", job.scope, job.job_id)
        elif job.state == JobState.PENDING and not job.expires_at and self._rng.random() < 0.6:
            change = self._rng.choice(({"priority": 0}, {"priority": 200}, {"delay_secs": 0}, {"delay_secs": 3}))
            self._call("reschedule", job.scope, job.job_id, **change)
        else:
            self._call("cancel", job.scope, job.job_id)
            self._oracle.cancel(job)

    def _report_cancelled(self) -> None:
        if cancelled := self._oracle.cancelled:
            _, job = cancelled.pop(self._rng.randrange(len(cancelled)))
            self._call("complete_many", [job], atomic=False)

    def _count_ready(self) -> None:
        scope, kinds = self._filter()
        ready = sorted(map(describe, prediction.in_priority_order(self._oracle, scope, kinds)))
        assert self._call("ready_count", scope, kinds=kinds) == len(ready), f"wrong ready count: expected {ready}"
        listed = self._call("list", scope, kinds=kinds, ready=True, limit=1000)
        assert sorted(map(describe, listed)) == ready, f"wrong ready list: expected {ready}"

    def _step_clock(self) -> None:
        now_us = self._oracle.now_us
        times = [now_us + secs * 10**6 for secs in (-3600, -1, 1, 1, 2, 30)]
        for end_us in self._oracle.next_ends()[:1]:
            times += [end_us - 1, end_us] * 2
        at_us = self._rng.choice(times)
        self.log.append(f"clock {at_us - now_us:+} us")
        self._set_clock(at_us)
        self.counters["clock steps"] += 1

    def _set_clock(self, at_us: int) -> None:
        self._clock.set_us(at_us)
        for client in self._clients:
            client.now_us()  # a client stays at the latest time that it has read

    def _change_limit(self) -> None:
        choice, oracle = self._rng.choice, self._oracle
        is_broad = self._is_metered and self._rng.random() < 0.8
        name = choice([name for name, secs in BUDGET_WINDOW_SECS.items() if secs or not is_broad])
        old, new = oracle.limits.pop(name, None), None
        if old and self._rng.random() < 0.3:
            self._call("remove_limit", name)
        else:
            selector = (choice(("group", "group", "scope", "kind", "all")), *self._filter())
            if is_broad:
                selector = selector[0], None, choice((None, None, "sync:"))
            if old and choice((True, False)):
                selector = old[:3]
            has_budget = BUDGET_WINDOW_SECS[name] and (is_broad or self._rng.random() < 0.3)
            cost_rate = (choice(BUDGETS), BUDGET_WINDOW_SECS[name]) if has_budget else None
            has_rate = WINDOW_SECS[name] and (not cost_rate or self._rng.random() < 0.2)
            rate = (choice((1, 2, 5)), WINDOW_SECS[name]) if has_rate else None
            running = choice((None, None, None, 1, 3) if rate or cost_rate else (1, 1, 2, 4))
            ordered = running == 1 and self._rng.random() < 0.7
            new = Limit(*selector, running, rate, ordered, choice((None,) * (3 + 6 * is_broad) + (4, 20)), cost_rate)
            oracle.limits[name] = new
            self._call("set_limit", name, **new._asdict())
        for rule in ("rate", "cost_rate"):
            if not (old and new and old[:3] == new[:3] and getattr(new, rule)):
                oracle.starts.pop((name, rule), None)
        if not (old and new and old.by == new.by):
            oracle.overrides.pop(name, None)
            oracle.cooldowns.pop(name, None)

    def _keys(self) -> list[tuple[str, object, dict[str, object]]]:
        """Return at most one random key in use: its limit's name, its value in the oracle, and its arguments."""
        oracle = self._oracle
        keys = [(*each, job) for job in oracle.pending[:10] + oracle.leased[:10] for each in oracle.limits_of(job)]
        if not keys:
            return []
        name, limit, job = self._rng.choice(keys)
        parts = {"group": ("scope", "group"), "all": ()}.get(limit.by, (limit.by,))
        return [(name, limit.key(job), {part: getattr(job, part) for part in parts})]

    def _change_override(self) -> None:
        choice, oracle = self._rng.choice, self._oracle
        for name, key, arguments in self._keys():
            if not arguments:
                return
            limit, window_secs = oracle.limits[name], choice((None, None, None, 1, LONGEST_WINDOW_SECS))
            numbers = {
                "running": not limit.ordered and choice((1, 5)),
                "rate": (choice((1, 8)), window_secs or WINDOW_SECS[name]),
                "cost_rate": (choice((3, *BUDGETS)), window_secs or BUDGET_WINDOW_SECS[name]),
                "waiting": choice((2, 40)),
            }
            numbers = {
                rule: n for rule, n in numbers.items() if n and getattr(limit, rule) and self._rng.random() < 0.7
            }
            old, oracle.overrides[name][key] = oracle.overrides[name].get(key, {}), numbers
            self._call("set_limit_override" if numbers else "remove_limit_override", name, **arguments, **numbers)
            self.counters["overrides"] += 1
            for rule, windows in (("rate", WINDOW_SECS), ("cost_rate", BUDGET_WINDOW_SECS)):
                old_secs, new_secs = (each.get(rule, (0, windows[name]))[1] for each in (old, numbers))
                if new_secs and new_secs > old_secs:  # the engine may have trimmed starts that now count
                    self._set_clock(oracle.now_us + LONGEST_WINDOW_SECS * 10**6)

    def _cool_down(self) -> None:
        for name, key, arguments in self._keys():
            secs = self._rng.choice((0, 1, 5))
            self._call("cool_down", name, secs, **arguments)
            self._oracle.cooldowns[name][key] = self._oracle.now_us + secs * 10**6

    def _change_scope(self) -> None:
        scope, oracle = self._rng.choice(SCOPES), self._oracle
        if endless := [target for target, end_us in oracle.paused.items() if end_us == inf]:
            del oracle.paused[endless[0]]
            self._call("resume", *endless[0])
        elif self._rng.random() < 0.6:
            secs = self._rng.choice((None, 1, 5))
            oracle.pause(scope, None, oracle.now_us + secs * 10**6 if secs else inf)
            self._call("pause", scope, duration_secs=secs)
        else:
            self._weights[scope] = self._rng.randint(1, prediction.MAX_WEIGHT)
            self._call("set_weight", scope, self._weights[scope])

    def _reap(self) -> None:
        self._call("reap_expired")

    def _restart(self) -> None:
        """Queue time resumes from the newest job, so the clock can be set back only after an enqueue."""
        crashes, now_us = self._rng.random() < 0.5, self._oracle.now_us
        is_set_back = self._rng.random() < 0.3 and self._enqueue()
        self._clock.set_us(now_us - is_set_back * 10**9)
        self.log.append(f"restart {crashes=} {is_set_back=}")
        self._clients = self._reopen(crashes)
        self._queue = self._clients[0]
        self._set_clock(max(client.now_us() for client in self._clients) + 100)
        self.counters["restarts"] += 1


def _describe(value: object) -> str:
    if isinstance(value, JobRecord):
        return describe(value)
    if isinstance(value, JobSpec):
        return f"#{value.payload.decode()}" + "".join(
            f" {name}" for name in ("delay_secs", "expires_secs", "depends_on") if getattr(value, name)
        )
    return f"[{', '.join(map(_describe, value))}]" if isinstance(value, list | tuple) else repr(value)[:60]
