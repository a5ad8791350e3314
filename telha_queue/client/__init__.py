"""A queue that a server owns, from another process: `telha_queue.connect`, and `connect_async` for event loops.

The client is an engine behind the seam of telha_queue/engines/interface.py, so all that a `Queue` does is the same on it.
`LeaseStream` is what it can do beyond. `AsyncQueue` is the same queue once more, whose verbs are awaited.
"""

from __future__ import annotations

import telha_queue.wire  # noqa: F401  # first: it says so if it was not compiled
from telha_queue.errors import ConfigError

try:
    from telha_queue.client.async_queue import AsyncQueue
    from telha_queue.client.connecting import connect, connect_async
    from telha_queue.client.stream import LeaseStream
except ImportError as missing:
    raise ConfigError(f"a client needs its extra: pip install 'telha-queue[client]' ({missing})") from missing

__all__ = ["AsyncQueue", "LeaseStream", "connect", "connect_async"]
