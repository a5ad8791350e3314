"""Automatic lease renewal.

`LeaseKeeper` validates arguments and delegates to a backend thread. The native backend (ext/keeper/) is used if the
engine supports it and the queue runs on the system clock. Otherwise `ThreadKeeper` is used, its reference
implementation, which behaves the same but needs the GIL. Under gevent, a remote queue uses `GeventKeeper`.
"""

from __future__ import annotations

import os
import threading
from collections.abc import Callable, Iterable
from heapq import nsmallest
from typing import Any, Protocol

from telha_queue._internal._facade import tokens
from telha_queue._internal._keeper import Keeper
from telha_queue._internal.clock import Clock, monotonic_us
from telha_queue._internal.green import OsCondition, OsThread, green_library, has_gevent_threads, poll, unpatched
from telha_queue._internal.locks import Condition
from telha_queue._internal.skip_locked import LOCKED_RETRY_SECS, skipping_locked
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidType, JobError, JobLocked, JobNotFound, LeaseConflict, StoreClosed, StoreForked
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobState, Lease, Outcomes

MIN_RENEWAL_INTERVAL_US = 1000
"""Minimum time between renewals of a lease, however short its TTL. Must match the native keeper."""
_NEVER_US = 2**63 - 1
_CLOSE_SECS = 1
"""How long closing waits for a renewal, which may be blocked on a server."""


class Held(Protocol):
    """A handle for a lease that is being renewed. Thread-safe. Dropping the handle does not stop renewal."""

    @property
    def over(self) -> str | None:
        """The first reason for which renewal stopped, or None while it continues.

        - "lost": the store rejected a renewal because the lease is no longer valid.
        - "timeout": `timeout_secs` elapsed.
        - "stalled": `progress_secs` elapsed without a call to `progress`.
        - "ended": `end` or `close` was called, or the job was completed under this lease.
        """

    def progress(self) -> None:
        """Report that the job is making progress, which restarts the `progress_secs` timer."""


class KeeperBackend(Protocol):
    """Implements the `LeaseKeeper` methods of the same names. Durations are already validated."""

    def hold(
        self, leases: list[JobRecord | Lease] | tuple[JobRecord | Lease, ...], timeout_us: int, progress_us: int | None
    ) -> list[Held]: ...

    def end(self, holds: Iterable[Held]) -> None:
        """Raises TypeError for an item that is not this backend's type of hold."""

    def wait(self, wait_us: int) -> list[Held]: ...

    def close(self) -> None: ...


class Connection(Protocol):
    """The part of a `Queue` that `GeventKeeper` uses."""

    def extend_many(self, leases: list[JobRecord | Lease]) -> Outcomes: ...

    def close(self) -> None: ...


class LeaseKeeper:
    """Renews leases in a background thread each time a third of their TTL has elapsed. Thread-safe.

    Create one with `Queue.keeper`. The thread starts on the first `hold`. After the keeper or its queue is closed,
    `hold` and `wait` raise StoreClosed.

    A renewal that fails with a storage error is retried every tenth of the TTL. This continues past the deadline,
    because a lease stays valid until it is reclaimed.
    """

    def __init__(self, backend: KeeperBackend, on_close: Callable[[LeaseKeeper], object]) -> None:
        self._backend = backend
        self._on_close = on_close
        self._process_id = os.getpid()

    @property
    def _live_backend(self) -> KeeperBackend:
        """Compares process ids, because a fork from C runs no fork handler."""
        return self._backend if os.getpid() == self._process_id else ForkedBackend()

    def hold(
        self, leases: Iterable[JobRecord | Lease], *, timeout_secs: float = 600, progress_secs: float | None = None
    ) -> list[Held]:
        """Start renewing up to 1,000 leases. Returns one hold (a `Held` handle) per lease, in order.

        Renewal stops after `timeout_secs`, or if `progress_secs` pass without a call to `Held.progress`. A `Lease`
        token has no deadline, so it is renewed immediately.
        """
        items = leases if type(leases) is list or type(leases) is tuple else check.bounded_list("leases", leases)
        timeout_us = check.duration_us("timeout_secs", timeout_secs)
        progress_us = None if progress_secs is None else check.duration_us("progress_secs", progress_secs)
        return self._live_backend.hold(items, timeout_us, progress_us)

    def end(self, holds: Iterable[Held]) -> None:
        """Stop renewing these holds. After this returns, no renewal starts for them and `wait` does not report them.

        Call it before failing or releasing the job, or a late renewal could be reported as a lost lease. For
        `complete`, the order does not matter. A hold that has already stopped keeps its `over` value.
        """
        try:
            self._live_backend.end(holds)
        except TypeError as error:
            raise InvalidType(f"holds must be a list of values returned by this keeper's hold(): {error}") from None

    def wait(self, wait_secs: float) -> list[Held]:
        """Return the holds that were lost, timed out or stalled. Each is reported once, to one caller.

        Blocks for up to `wait_secs` until there is one. Ctrl-C interrupts the wait within 50 ms. Raises StoreClosed
        once the keeper is closed and has nothing left to report.
        """
        wait_us = check.duration_us("wait_secs", wait_secs)
        if isinstance(self._backend, (Keeper, GeventKeeper)) and (library := green_library()):
            return poll(library, lambda: self._live_backend.wait(0), wait_us)
        return self._live_backend.wait(wait_us)

    def close(self) -> None:
        """End all holds, wake waiters and stop the thread. Idempotent."""
        self._live_backend.close()
        self._on_close(self)

    def _close_within(self, wait_secs: float) -> None:
        """Like `close`, but wait at most `wait_secs` for a renewal that is blocked on a server."""
        if isinstance(self._backend, ThreadKeeper):
            self._backend.close_secs = min(wait_secs, _CLOSE_SECS)
        self.close()

    def abandon(self) -> None:
        """Internal. Disable the keeper in a forked child, without acquiring a lock that the parent may have held."""
        self._backend = ForkedBackend()


class ForkedBackend:
    """The backend in a forked child, where the keeper's thread does not exist."""

    def hold(self, *_: object) -> list[Held]:
        raise StoreForked

    def end(self, holds: Iterable[Held]) -> None:
        pass

    def wait(self, wait_us: int) -> list[Held]:
        raise StoreForked

    def close(self) -> None:
        pass


def create_backend(
    engine: Engine,
    clock: Clock | None,
    now_us: Clock,
    extend_many: Callable[[list[JobRecord | Lease]], Outcomes],
    default_ttl_us: int,
    connect_again: Callable[[], Connection] | None,
) -> KeeperBackend:
    """Choose the backend for a queue. `clock` is the injected clock, if any, and `now_us` is the queue's clock.

    Timeouts use an injected clock so that tests can control them, and the monotonic clock otherwise. `connect_again`
    opens another connection to a remote queue, for use in another OS thread.
    """
    if engine.capabilities.native_keeper and clock is None:
        return Keeper(engine.renewer(), now_us(), default_ttl_us)
    if connect_again is not None and has_gevent_threads():
        return GeventKeeper(connect_again, now_us, default_ttl_us)
    keeper = ThreadKeeper(extend_many, now_us, monotonic_us if clock is None else now_us, default_ttl_us)
    subscribe = getattr(clock, "subscribe", None)
    if subscribe is not None:
        subscribe(keeper.wake)
    return keeper


class Hold:
    """The `Held` of a `ThreadKeeper`. `renew_at_us` is on the queue's clock; other deadlines use the timer clock."""

    __slots__ = (
        "_progress_us", "_timer_us", "lease", "over", "renew_at_us", "stalls_at_us", "times_out_at_us", "ttl_us",
    )  # fmt: skip

    def __init__(self, lease: JobRecord | Lease, timer_us: Clock, timeout_us: int, progress_us: int | None) -> None:
        self.lease = lease
        self.over: str | None = None
        self.ttl_us = 0
        self.renew_at_us = 0
        self.times_out_at_us = timer_us() + timeout_us
        self.stalls_at_us = _NEVER_US
        self._timer_us = timer_us
        self._progress_us = progress_us
        self.progress()

    def progress(self) -> None:
        if self._progress_us is not None:
            self.stalls_at_us = self._timer_us() + self._progress_us

    def schedule(self, lease: JobRecord | Lease, now_us: int, default_ttl_us: int) -> None:
        """Schedule the next renewal for when a third of the lease's TTL has elapsed."""
        if isinstance(lease, JobRecord):
            self.ttl_us = lease.lease_ttl_us or default_ttl_us
            # As in the native keeper, heartbeats continue if the deadline is more than a TTL away.
            self.renew_at_us = min((lease.lease_deadline or now_us) - self.ttl_us, now_us) + self.ttl_us // 3
        else:
            self.ttl_us = default_ttl_us

    def stop_reason(self, timer_us: int) -> str | None:
        """Return "timeout" or "stalled" if the corresponding deadline has passed."""
        if self.times_out_at_us <= timer_us:
            return "timeout"
        return "stalled" if self.stalls_at_us <= timer_us else None


class ThreadKeeper:
    """Renews leases by calling `extend_many` from a daemon thread.

    Renewals are scheduled on the queue's clock, `now_us`. Timeouts and stalls are measured on `timer_us`, which may be
    a different clock.
    """

    def __init__(
        self,
        extend_many: Callable[[list[JobRecord | Lease]], Outcomes],
        now_us: Clock,
        timer_us: Clock,
        default_ttl_us: int,
    ) -> None:
        self.close_secs: float = _CLOSE_SECS
        self._extend_many = extend_many
        self._now_us = now_us
        self._timer_us = timer_us
        self._default_ttl_us = default_ttl_us
        self._holds: dict[Held, Hold] = {}
        self._unreported: dict[Held, None] = {}
        self._lock = threading.RLock()
        self._work_ready = Condition(self._lock)
        """Wakes the renewal thread."""
        self._hold_stopped = Condition(self._lock)
        """Wakes the callers of `wait`."""
        self._thread: threading.Thread | OsThread | None = None
        self._sleeps_until_us = _NEVER_US
        self._must_recheck = False
        self._is_closed = False

    def hold(
        self, leases: list[JobRecord | Lease] | tuple[JobRecord | Lease, ...], timeout_us: int, progress_us: int | None
    ) -> list[Held]:
        tokens(leases)  # raises for a malformed lease
        now_us = self._now_us()
        holds = [Hold(lease, self._timer_us, timeout_us, progress_us) for lease in leases]
        for hold in holds:
            hold.schedule(hold.lease, now_us, self._default_ttl_us)
        pause_us = self._pause_us(holds, now_us, self._timer_us())
        with self._lock:
            if self._is_closed:
                raise StoreClosed("this keeper is closed")
            if self._thread is None:
                self._thread = self._start_thread()
            self._holds.update((hold, hold) for hold in holds)
            if monotonic_us() + pause_us < self._sleeps_until_us:
                self._work_ready.notify()
            self._must_recheck = True
        return list(holds)

    def end(self, holds: Iterable[Held]) -> None:
        ended = list(holds)
        for hold in ended:
            if type(hold) is not Hold:
                raise TypeError(f"not {type(hold).__name__}")
        with self._lock:
            for held in ended:
                self._unreported.pop(held, None)
                if held in self._holds:
                    self._holds.pop(held).over = "ended"

    def wait(self, wait_us: int) -> list[Held]:
        deadline_us = monotonic_us() + wait_us
        with self._lock:
            while not self._unreported:
                if self._is_closed:
                    raise StoreClosed("this keeper is closed")
                remaining_us = deadline_us - monotonic_us()
                if remaining_us <= 0:
                    break
                self._hold_stopped.wait(remaining_us / 1_000_000)
            holds = list(self._unreported)
            self._unreported.clear()
            return holds

    def wake(self) -> None:
        """Recheck all deadlines. Called when a manual clock moves."""
        with self._lock:
            self._must_recheck = True
            self._work_ready.notify()

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
            for hold in self._holds.values():
                hold.over = "ended"
            self._holds.clear()
            self._work_ready.notify_all()
            self._hold_stopped.notify_all()
            thread = self._thread
        if thread is not None and thread is not threading.current_thread():
            thread.join(self.close_secs)

    def _start_thread(self) -> threading.Thread | OsThread:
        thread = threading.Thread(target=self._run, name="telha-keeper", daemon=True)
        thread.start()
        return thread

    def _run(self) -> None:
        try:
            while not self._is_closed:
                self._must_recheck = False
                now_us, timer_us = self._now_us(), self._timer_us()
                with self._lock:
                    due = self._due(now_us, timer_us)
                    if not due:
                        self._sleep(now_us, timer_us)
                if due:
                    self._renew(due, now_us)
        except StoreClosed:
            pass
        finally:
            self.close()  # however the thread exits, callers must learn that renewal has stopped

    def _due(self, now_us: int, timer_us: int) -> list[Hold]:
        """Drop timed-out and stalled holds, then return those due for renewal, batched with those nearly due."""
        for hold in tuple(self._holds.values()):
            reason = hold.stop_reason(timer_us)
            if reason is not None:
                self._stop_renewing(hold, reason)
        if all(hold.renew_at_us > now_us for hold in self._holds.values()):
            return []
        due = (hold for hold in self._holds.values() if hold.renew_at_us <= now_us + hold.ttl_us // 10)
        return nsmallest(MAX_BATCH_JOBS, due, key=lambda hold: hold.renew_at_us)

    def _sleep(self, now_us: int, timer_us: int) -> None:
        if self._must_recheck or self._is_closed:
            return
        pause_us = self._pause_us(self._holds.values(), now_us, timer_us)
        self._sleeps_until_us = monotonic_us() + pause_us
        self._work_ready.wait(min(pause_us / 1_000_000, threading.TIMEOUT_MAX))
        self._sleeps_until_us = 0  # awake, so hold() need not notify

    def _pause_us(self, holds: Iterable[Hold], now_us: int, timer_us: int) -> int:
        """Return the time until the next renewal or deadline among `holds`."""
        renewal_us = min((hold.renew_at_us for hold in holds), default=_NEVER_US) - now_us
        timeout_us = min((min(hold.times_out_at_us, hold.stalls_at_us) for hold in holds), default=_NEVER_US) - timer_us
        return max(min(renewal_us, timeout_us), 0)

    def _renew(self, due: list[Hold], start_us: int) -> None:
        outcomes: Outcomes
        try:
            outcomes = skipping_locked(self._extend_many, [hold.lease for hold in due])
        except StoreClosed:
            raise
        except JobError as error:  # the write failed, so no lease was renewed
            outcomes = [error] * len(due)
        now_us = self._now_us()
        with self._lock:
            for hold, outcome in zip(due, outcomes, strict=True):
                if hold not in self._holds:  # end() was called during the renewal
                    continue
                if isinstance(outcome, JobRecord):
                    hold.schedule(outcome, now_us, self._default_ttl_us)
                    # Measured from the start: a manual clock that moved during the call may not move again.
                    hold.renew_at_us = max(hold.renew_at_us, start_us + MIN_RENEWAL_INTERVAL_US)
                elif isinstance(outcome, (LeaseConflict, JobNotFound)):
                    self._stop_renewing(hold, "ended" if _is_completed(outcome) else "lost")
                elif isinstance(outcome, JobLocked):  # a reaper can take it as soon as it is unlocked
                    hold.renew_at_us = now_us + round(LOCKED_RETRY_SECS * 1_000_000)
                else:
                    hold.renew_at_us = now_us + max(hold.ttl_us // 10, MIN_RENEWAL_INTERVAL_US)

    def _stop_renewing(self, hold: Hold, reason: str) -> None:
        del self._holds[hold]
        hold.over = reason
        if reason != "ended":
            self._unreported[hold] = None
            self._hold_stopped.notify_all()


class GeventKeeper(ThreadKeeper):
    """Renews from an OS thread, so that a green thread that never yields cannot make leases expire.

    gevent's sockets belong to one OS thread, so this one opens its own connection at its first renewal. `wait` must be
    polled. No green thread yields while it holds the lock.
    """

    def __init__(self, connect: Callable[[], Connection], now_us: Clock, default_ttl_us: int) -> None:
        super().__init__(self._extend, now_us, monotonic_us, default_ttl_us)
        self._connect = connect
        self._connection: Connection | None = None
        self._lock = unpatched("RLock")()
        self._work_ready: Any = OsCondition(self._lock)
        self._hold_stopped: Any = OsCondition(self._lock)

    def _extend(self, leases: list[JobRecord | Lease]) -> Outcomes:
        if self._connection is None:
            self._connection = self._connect()
        return self._connection.extend_many(leases)

    def _start_thread(self) -> OsThread:
        return OsThread(self._run)

    def _run(self) -> None:
        try:
            super()._run()
        finally:
            if self._connection is not None:
                self._connection.close()


def _is_completed(error: JobError) -> bool:
    """Whether the renewal was rejected because the lease's own holder completed the job."""
    return isinstance(error, LeaseConflict) and error.state == JobState.COMPLETED and error.held == error.presented
