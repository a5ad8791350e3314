"""Automatic lease renewal.

`LeaseKeeper` validates arguments and delegates to a backend thread. The native backend (ext/keeper/) is used if the
engine supports it and the queue runs on the system clock. Otherwise model/keeper.py is used, which behaves the same but
needs the GIL.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Protocol

from telha_queue._internal import arguments as check
from telha_queue._internal._keeper import Keeper
from telha_queue._internal.clock import Clock
from telha_queue._internal.green import green_library, poll
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidType, StoreForked
from telha_queue.job import JobRecord, Lease, Outcomes
from telha_queue.model.keeper import Held as Held
from telha_queue.model.keeper import ThreadKeeper, monotonic_us


class KeeperBackend(Protocol):
    """Implements the `LeaseKeeper` methods of the same names. Durations are already validated."""

    def hold(
        self, leases: list[JobRecord | Lease] | tuple[JobRecord | Lease, ...], timeout_us: int, progress_us: int | None
    ) -> list[Held]: ...

    def end(self, holds: Iterable[Held]) -> None:
        """Raises TypeError for an item that is not this backend's type of hold."""

    def wait(self, wait_us: int) -> list[Held]: ...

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
        return self._backend.hold(items, timeout_us, progress_us)

    def end(self, holds: Iterable[Held]) -> None:
        """Stop renewing these holds. After this returns, no renewal starts for them and `wait` does not report them.

        Call it before failing or releasing the job, or a late renewal could be reported as a lost lease. For
        `complete`, the order does not matter. A hold that has already stopped keeps its `over` value.
        """
        try:
            self._backend.end(holds)
        except TypeError as error:
            raise InvalidType(f"holds must be a list of values returned by this keeper's hold(): {error}") from None

    def wait(self, wait_secs: float) -> list[Held]:
        """Return the holds that were lost, timed out or stalled. Each is reported once, to one caller.

        Blocks for up to `wait_secs` until there is one. Ctrl-C interrupts the wait within 50 ms. Raises StoreClosed
        once the keeper is closed and has nothing left to report.
        """
        wait_us = check.duration_us("wait_secs", wait_secs)
        if isinstance(self._backend, Keeper) and (library := green_library()):
            return poll(library, lambda: self._backend.wait(0), wait_us)
        return self._backend.wait(wait_us)

    def close(self) -> None:
        """End all holds, wake waiters and stop the thread. Idempotent."""
        self._backend.close()
        self._on_close(self)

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
) -> KeeperBackend:
    """Choose the backend for a queue. `clock` is the injected clock, if any, and `now_us` is the queue's clock.

    Timeouts use an injected clock so that tests can control them, and the monotonic clock otherwise.
    """
    if engine.capabilities.native_keeper and clock is None:
        return Keeper(engine.renewer(), now_us(), default_ttl_us)
    keeper = ThreadKeeper(extend_many, now_us, monotonic_us if clock is None else now_us, default_ttl_us)
    subscribe = getattr(clock, "subscribe", None)
    if subscribe is not None:
        subscribe(keeper.wake)
    return keeper
