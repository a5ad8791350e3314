"""Clients for a queue server: `telha_queue.connect` for threads and `connect_async` for asyncio.

The client implements the engine interface, so a remote `Queue` behaves like an embedded one. `AsyncQueue` offers the
same methods as coroutines. `LeaseStream` adds streaming leases, which only a server provides.

For "unix:PATH", a synchronous client enqueues, leases, extends, completes and fails jobs over the queue's
`shared.sock`, which is the fastest transport. That requires the server's user, no token, no green threads, and fewer
than `max_connections` connections on that socket. Other calls use `PATH.local`, or gRPC if that is unreachable.
`connect` never starts a background owner.

A write that is resent after the server has restarted raises StorageError with an unknown outcome, unless it used
`shared.sock`. `telha worker` waits for a missing server indefinitely, and other commands for 5 seconds.

Idle workers wait in one queue per scope and kind filter, and one is woken per job. Disconnected workers are skipped; an
unresponsive one delays the job by 20 ms.

`Queue.snapshot` takes a name instead of a path, and the server writes to `ServerSettings.snapshots_dir`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from telha_queue._internal.eager_imports import import_eagerly
from telha_queue._internal.extras import install_command
from telha_queue.errors import ConfigError

__all__ = ["AsyncQueue", "LeaseStream", "connect", "connect_async"]

# Imported on first use, because PostgreSQL queues use `AsyncQueue` without gRPC.
_MODULES = {
    "AsyncQueue": "async_queue",
    "LeaseStream": "lease_stream",
    "connect": "connecting",
    "connect_async": "connecting",
}

if TYPE_CHECKING:
    from telha_queue.client.async_queue import AsyncQueue
    from telha_queue.client.connecting import connect, connect_async
    from telha_queue.client.lease_stream import LeaseStream
else:

    def __getattr__(name: str) -> object:
        if name not in _MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        if name != "AsyncQueue":
            import_eagerly("telha_queue.wire")  # first, for its clear error if the extension is not built
        try:
            return getattr(import_eagerly(f"{__name__}.{_MODULES[name]}"), name)
        except ImportError as error:
            raise ConfigError(f"client dependencies are missing ({error}): {install_command('client')}") from error

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})
