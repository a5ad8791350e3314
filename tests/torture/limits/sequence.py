"""One random sequence of calls on a manual clock. Every lease, enqueue and ready count must match the oracle."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from itertools import count
from random import Random
from types import SimpleNamespace

from telha_queue import Exact, JobRecord, JobSpec, JobState, Queue, Scope
from telha_queue.errors import BacklogFull
from telha_queue.testing import ManualClock
from tests.torture.limits.oracle import Limit, Oracle, describe, matches

SCOPES = sorted((Scope.named(name) for name in "abc"), key=lambda scope: scope.key)
KINDS = ("sync:a", "sync:b", "mail", "telha.wake")
FILTERS = (None, None, None, "sync:", Exact("mail"))
GROUPS = (None, "g", "g", "g1", "é")
WINDOW_SECS = {"first": None, "second": None, "short": 2, "long": 7}
"""By limit name. A window never changes, because an engine may already have trimmed what a longer one would cover."""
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

    def step(self) -> None:
        """Make one random call with a random client. Raises AssertionError if its result is wrong."""
        actions = {
            self._enqueue: 16,
            self._lease: 24,
            self._finish: 24,
            self._operate: 7,
            self._report_cancelled: 2,
            self._count_ready: 8,
            self._step_clock: 9,
            self._change_limit: 5,
            self._change_scope: 2,
            self._reap: 3,
            self._restart: 2,
        }
        self._queue = self._rng.choice(self._clients)
        self._oracle.load(self._queue)
        self._rng.choices(list(actions), list(actions.values()))[0]()

    def check_storage(self) -> None:
        findings = self._clients[0].fsck().findings
        assert not findings, f"fsck found {findings}"

    def state(self) -> str:
        oracle = self._oracle
        return f"limits {oracle.limits}; leased {_describe(oracle.leased)}; paused {oracle.paused}"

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
            JobSpec(choice(KINDS), b"%d" % next(self._numbers), group=choice(GROUPS), **choice(extras))
            for _ in range(choice((1, 1, 2, 4, 12)))
        ]
        before = len(oracle.pending)
        for spec, outcome in zip(specs, self._call("enqueue_many", scope, specs), strict=True):
            is_full = oracle.is_full(SimpleNamespace(key=scope.key, kind=spec.kind, group=spec.group), oracle.pending)
            assert isinstance(outcome, BacklogFull if is_full else JobRecord), f"{spec} gave {outcome!r}"
            self.counters["rejected jobs"] += is_full
            oracle.pending += [] if is_full else [outcome]
        self._set_clock(oracle.now_us + 100)  # keeps `created_at` distinct between clients
        return len(oracle.pending) > before

    def _filter(self) -> tuple[Scope | None, str | None]:
        return self._rng.choice([None] * 3 + SCOPES), self._rng.choice(FILTERS)

    def _lease(self) -> None:
        (scope, kinds), n = self._filter(), self._rng.choice((1, 1, 1, 2, 8))
        self._check_lease(self._call("lease_many", scope, n, kinds, worker_id="w"), n, scope, kinds)

    def _check_lease(self, jobs: list[JobRecord], n: int, scope: Scope | None, kinds: str | None) -> None:
        oracle, is_fair = self._oracle, self._queue.config.fairness == "fair"
        turns = {(tenant, left) for tenant in SCOPES for left in range(4)}  # a batch may start anywhere in a round
        for job in jobs:
            assert not oracle.blockers(job), f"limit exceeded: {describe(job)} despite {oracle.blockers(job)}"
            eligible = oracle.eligible(scope, kinds)
            if is_fair:
                scopes = {other.scope for other in eligible}
                turns = {self._next_turn(*turn, scopes) for turn in turns}
                turns = {turn for turn in turns if turn[0] == job.scope}
                assert turns, f"{describe(job)} was leased out of turn; weights {self._weights}"
                eligible = [other for other in eligible if other.scope == job.scope]
            assert _describe(eligible[:1]) == _describe([job]), f"{describe(job)} overtook {_describe(eligible[:1])}"
            oracle.lease(job, oracle.now_us)
        self.counters["leases"] += len(jobs)
        if len(jobs) < n:
            idle = oracle.eligible(scope, kinds)
            assert not idle, f"idle slot: {_describe(idle)} could be leased"
            due = [job for job in oracle.pending if matches(job, scope, kinds) and oracle.is_due(job)]
            self.counters.update({f"held by {rule.split()[1]}" for job in due for rule in oracle.blockers(job)})

    def _next_turn(self, scope: Scope, left: int, eligible: set[Scope]) -> tuple[Scope | None, int]:
        """Return the scope of the next fair lease, and the leases that then remain of its turn."""
        if left and scope in eligible:
            return scope, left - 1
        following = (other for other in (SCOPES * 2)[SCOPES.index(scope) + 1 :] if other in eligible)
        return next(((other, self._weights[other] - 1) for other in following), (None, 0))

    def _finish(self) -> None:
        if not (leased := self._oracle.leased):
            return
        job, delay_secs = self._rng.choice(leased), self._rng.choice((0, 2))
        match self._rng.randrange(7):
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
        ready = sorted(map(describe, self._oracle.ready(scope, kinds)))
        assert self._call("ready_count", scope, kinds=kinds) == len(ready), f"wrong ready count: expected {ready}"
        listed = self._call("list", scope, kinds=kinds, ready=True, limit=1000)
        assert sorted(map(describe, listed)) == ready, f"wrong ready list: expected {ready}"

    def _step_clock(self) -> None:
        now_us = self._oracle.now_us
        times = [now_us + secs * 10**6 for secs in (-3600, -1, 1, 1, 2, 30)]
        ends = [at + WINDOW_SECS[name] * 10**6 for name, starts in self._oracle.starts.items() for at, _ in starts]
        ends += [end_us for end_us, _ in self._oracle.cancelled]
        if end_us := min((end_us for end_us in ends if end_us > now_us), default=0):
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
        name = choice(list(WINDOW_SECS))
        old = oracle.limits.pop(name, None)
        if old and self._rng.random() < 0.3:
            self._call("remove_limit", name)
            oracle.starts.pop(name, None)
            return
        selector = (choice(("group", "group", "scope", "kind", "all")), *self._filter())
        if old and choice((True, False)):
            selector = old[:3]
        if not old or selector != old[:3]:
            oracle.starts.pop(name, None)
        rate = WINDOW_SECS[name] and (choice((1, 2, 5)), WINDOW_SECS[name])
        running = choice((None, None, 1, 3) if rate else (1, 1, 2, 4))
        ordered = running == 1 and self._rng.random() < 0.7
        oracle.limits[name] = Limit(*selector, running, rate, ordered, choice((None, None, None, 4, 20)))
        self._call("set_limit", name, **oracle.limits[name]._asdict())

    def _change_scope(self) -> None:
        scope, paused = self._rng.choice(SCOPES), self._oracle.paused
        if paused:
            self._call("resume", paused.pop())
        elif self._rng.random() < 0.4:
            paused.add(scope)
            self._call("pause", scope)
        else:
            self._weights[scope] = self._rng.randint(1, 3)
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
