"""A durable job queue that a Python program imports."""

from __future__ import annotations

from typing import TYPE_CHECKING

from telha_queue import _aliases  # noqa: F401
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Outcomes
from telha_queue.job import Exact, Failure, JobEvent, JobRecord, JobSpec, JobState, Lease, ReapReport, Unique
from telha_queue.queue import Queue
from telha_queue.scope import Scope

if TYPE_CHECKING:
    import os

    from telha_queue._clock import Clock
    from telha_queue.client.async_queue import Connecting
    from telha_queue.reports import RestoreReport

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
    """How the compiled core was built: versions, RocksDB "system" or "bundled", and whether its asserts are on.

    A RocksDB with asserts ends the process where another returns an error; see docs/guides/operating.md.
    """
    from telha_queue.engines.rocks import build_info as rocks_build_info

    return {"telha_queue": __version__, **rocks_build_info()}


def connect(address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30) -> Queue:
    """The queue that a server owns, for use in this process: see docs/guides/server.md. Needs the extra `client`.

    `address` is "unix:PATH", or "HOST:PORT", with `tls=True` when the server has a certificate that this system trusts,
    or else `tls="ca.pem"`. All verbs mean what they mean on a queue in a directory, and raise the same errors. A call
    during which the server is lost waits for it up to `patience_secs`, and is done once; ServerUnreachable then.

    Workers may be started before their server: where nobody listens yet, this waits as long, and logs at once what is
    missing. What no waiting would mend ends it at once: an address for HTTP, TLS on one side alone. No proxy is used.
    Raises ServerUnreachable, Unauthenticated.
    """
    from telha_queue import client

    return client.connect(address, token=token, tls=tls, patience_secs=patience_secs)


def connect_async(
    address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30
) -> Connecting:
    """The same queue for an event loop: `async with connect_async("unix:...") as queue:`, and await its verbs.

    `await connect_async(...)` returns the queue too, which then is to be closed by `await queue.close()`.
    """
    from telha_queue import client

    return client.connect_async(address, token=token, tls=tls, patience_secs=patience_secs)


def restore(
    snapshot: str | os.PathLike[str], directory: str | os.PathLike[str], *, clock: Clock | None = None
) -> RestoreReport:
    """Make a queue in a new directory of what `Queue.snapshot` made, which stays as it is; then open it as any other.

    Jobs that were leased are pending again. No lease from before is accepted by the new queue, neither one taken before
    the snapshot nor one that the original has given out since. The directory is there, fsynced, when the call returns,
    and not at all when it raises: InvalidPath for a path at which something is, or for what is no snapshot;
    StorageError, CorruptionError.
    """
    from telha_queue._clock import GuardedClock
    from telha_queue.engines.rocks.snapshots import restore_snapshot

    return restore_snapshot(snapshot, directory, GuardedClock(clock)())
