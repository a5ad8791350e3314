"""The protocol between server and clients, and conversion between its messages and the queue's values and errors.

`jobs.proto` defines the protocol. `make proto` compiles it to the descriptor set `jobs.binpb`.
"""

from __future__ import annotations

from telha_queue.errors import ConfigError

try:
    from telha_queue._internal._wire import pack_jobs  # noqa: F401
except ImportError as error:  # callers would mistake an ImportError for a missing extra
    raise ConfigError(
        f"a compiled module of telha-queue is missing: reinstall it, or run make build in a checkout ({error})"
    ) from error
