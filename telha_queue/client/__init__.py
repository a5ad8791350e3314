"""Clients for a queue server: `telha_queue.connect` for threads and `connect_async` for asyncio.

The client implements the engine interface, so a remote `Queue` behaves like an embedded one. `AsyncQueue` offers the
same methods as coroutines. `LeaseStream` adds streaming leases, which only a server provides.
"""

from __future__ import annotations

import telha_queue.wire  # noqa: F401  # imported first, for its clear error if the extension is not built
from telha_queue._extras import install_command
from telha_queue.errors import ConfigError

try:
    from telha_queue.client.async_queue import AsyncQueue
    from telha_queue.client.connecting import connect, connect_async
    from telha_queue.client.lease_stream import LeaseStream
except ImportError as error:
    raise ConfigError(f"client dependencies are missing ({error}): {install_command('client')}") from error

__all__ = ["AsyncQueue", "LeaseStream", "connect", "connect_async"]
