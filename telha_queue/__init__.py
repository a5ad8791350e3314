"""An embedded, durable job queue for Python."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

try:
    from telha_queue import _aliases  # noqa: F401
except ModuleNotFoundError as error:  # usually a clone that shadows the installed package
    error.add_note(
        f"{__path__[0]} is not compiled for this Python: "
        "run your program outside the clone to use an installed copy, or run make build and use .venv/bin/python"
    )
    raise

from telha_queue._clock import Clock, GuardedClock
from telha_queue._process import reserve_standard_descriptors as _reserve_standard_descriptors
from telha_queue.config import QueueConfig
from telha_queue.job import Exact, Failure, JobEvent, JobRecord, JobSpec, JobState, Lease, Outcomes, ReapReport, Unique
from telha_queue.queue import Queue
from telha_queue.reports import RestoreReport
from telha_queue.scope import Scope

# The client needs optional packages and engines.rocks loads RocksDB, so both are imported on first use.
if TYPE_CHECKING:
    from telha_queue.client.async_queue import Connecting

__all__ = [
    "Exact",
    "Failure",
    "JobEvent",
    "JobRecord",
    "JobSpec",
    "JobState",
    "Lease",
    "Outcomes",
    "Queue",
    "QueueConfig",
    "ReapReport",
    "Scope",
    "Unique",
    "__version__",
    "build_info",
    "connect",
    "connect_async",
    "restore",
]
__version__ = "0.1.0"


def build_info() -> dict[str, str | bool]:
    """Describe the build: versions, whether RocksDB is "system" or "bundled", and whether its assertions are enabled.

    With assertions, RocksDB aborts the process on some errors that it otherwise returns. See docs/guides/operating.md.
    """
    from telha_queue.engines.rocks import build_info as rocks_build_info

    return {"telha_queue": __version__, **rocks_build_info()}


def connect(address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30) -> Queue:
    """Connect to a queue server. Requires the `client` extra; see docs/guides/server.md.

    `address` is "unix:PATH" or "HOST:PORT". Pass `tls=True` to verify the server with the system's CA certificates, or
    `tls="ca.pem"` to use your own. Proxy settings are ignored.

    The returned queue has the same methods and errors as an embedded one. If the connection drops, a call is retried
    for up to `patience_secs`, without being applied twice, and then raises ServerUnreachable.

    Workers can start before their server: if nothing is listening, this logs the problem and waits up to
    `patience_secs`. Permanent errors, such as an HTTP address or TLS on only one side, fail immediately. Raises
    ServerUnreachable or Unauthenticated.
    """
    from telha_queue import client

    return client.connect(address, token=token, tls=tls, patience_secs=patience_secs)


def connect_async(
    address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30
) -> Connecting:
    """Like `connect`, for asyncio. Use `async with connect_async("unix:...") as queue:` and await its methods.

    Alternatively, use `queue = await connect_async(...)` and call `await queue.close()` when done.
    """
    from telha_queue import client

    return client.connect_async(address, token=token, tls=tls, patience_secs=patience_secs)


def restore(
    snapshot: str | os.PathLike[str], directory: str | os.PathLike[str], *, clock: Clock | None = None
) -> RestoreReport:
    """Create a queue in a new directory from the output of `Queue.snapshot`. The snapshot is not modified.

    Leased jobs become pending. The new queue rejects every lease issued by the original, whether before or after the
    snapshot. The directory is complete and fsynced if the call returns, and absent if it raises. Raises InvalidPath if
    `directory` exists or `snapshot` is not a snapshot, CorruptionError and StorageError.
    """
    from telha_queue.engines.rocks.snapshots import restore_snapshot

    _reserve_standard_descriptors()
    return restore_snapshot(snapshot, directory, GuardedClock(clock)())
