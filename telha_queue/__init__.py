"""Durable tasks and workflows for Python, stored in a local directory or in PostgreSQL.

**Threads and processes.** An exclusive queue's storage calls release the GIL. In shared mode, each concurrent call uses
its own connection, which is kept for reuse. A `Queue` cannot be pickled, so with the `spawn` or `forkserver` start
method, open it in each process. For `fork`, see `StoreForked`.

**Ctrl-C.** An exclusive queue interrupts a waiting call in the main thread within 50 ms, and finishes other calls
first. In shared mode, any call is interrupted within 50 ms, though a write may still take effect, and a signal handler
may use or close the queue.

**Closing.** An exclusive queue wakes waiters with StoreClosed and waits for calls in progress. A shared one waits up to
5 s for other threads' calls, syncs this process's writes and disconnects. Queues close at interpreter exit, but Python
joins non-daemon threads first, so close explicitly if those may be waiting.

**Daemons.** A program may close every descriptor after opening a shared queue. The queue and its keepers reconnect, and
leave the reused numbers alone; if the directory has moved meanwhile, calls raise InvalidPath. RocksDB and gRPC cannot
do this, so open an exclusive queue, or call `connect`, only after becoming a daemon. If descriptor 0, 1 or 2 is closed,
the queue opens /dev/null on it, so that stray output cannot reach its files.

**Queue time.** After a restart, time resumes from the latest one stored: that of the newest job, the last close, the
last purge or the last jump made by `Queue.reap_expired`. A new owner also catches up with each client of the previous
one, at its next call. A client's estimate catches up as it makes calls: within a second in shared mode, and with each
lease or within five minutes through a server. `reschedule` to a later time, a timed `pause`, `cool_down` and a filter
with `older_than_secs` first ask the owner for its time, which costs one call. In shared mode, so does `throttle`.
"""

from __future__ import annotations

import os
from importlib import import_module as _import_module
from typing import TYPE_CHECKING

try:
    _import_module("telha_queue._internal._codec")
except ModuleNotFoundError as error:  # usually a clone that shadows the installed package
    error.add_note(
        f"{__path__[0]} is not compiled for this Python: "
        "run your program outside the clone to use an installed copy, or run make build and use .venv/bin/python"
    )
    raise

from telha_queue._internal import platform as _platform
from telha_queue._internal.clock import Clock, GuardedClock
from telha_queue._internal.process import reserve_standard_descriptors as _reserve_standard_descriptors
from telha_queue._internal.version import __version__
from telha_queue.config import QueueConfig
from telha_queue.facade.connecting import connect, connect_async
from telha_queue.job import Exact, Failure, JobEvent, JobRecord, JobSpec, JobState, Lease, Outcomes, ReapReport, Unique
from telha_queue.queue import Queue
from telha_queue.reports import RestoreReport
from telha_queue.scope import Scope

# The worker runtime is slow to import and engines.rocks loads RocksDB, so both are imported on first use.
if TYPE_CHECKING:
    from telha_queue.app import App, current_job, current_jobs
    from telha_queue.output import Item, Reset
    from telha_queue.workflows import AsyncFlow, Flow, current_flow
else:  # hidden from type checkers, which would otherwise accept any name

    def __getattr__(name: str) -> object:
        packages = {
            "app": ("App", "current_job", "current_jobs"),
            "workflows": ("AsyncFlow", "Flow", "current_flow"),
            "output": ("Item", "Reset"),
        }
        package = next((package for package, names in packages.items() if name in names), None)
        if package is None:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(_import_module(f"{__name__}.{package}"), name)


__all__ = [
    "App",
    "AsyncFlow",
    "Exact",
    "Failure",
    "Flow",
    "Item",
    "JobEvent",
    "JobRecord",
    "JobSpec",
    "JobState",
    "Lease",
    "Outcomes",
    "Queue",
    "QueueConfig",
    "ReapReport",
    "Reset",
    "Scope",
    "Unique",
    "__version__",
    "build_info",
    "connect",
    "connect_async",
    "current_flow",
    "current_job",
    "current_jobs",
    "restore",
]


def build_info() -> dict[str, str | bool]:
    """Describe the build: versions, whether RocksDB is "system" or "bundled", and whether its assertions are enabled.

    With assertions, RocksDB aborts the process on some errors that it otherwise returns.
    A build without RocksDB reports only its own version. See docs/guides/installation.md.
    """
    if not _platform.has_rocksdb():
        return {"telha_queue": __version__}
    from telha_queue.engines.rocks import build_info as rocks_build_info

    return {"telha_queue": __version__, **rocks_build_info()}


def restore(
    snapshot: str | os.PathLike[str], directory: str | os.PathLike[str], *, clock: Clock | None = None
) -> RestoreReport:
    """Create a queue in a new directory from the output of `Queue.snapshot`. The snapshot is not modified.

    Leased jobs become pending. The new queue rejects every lease issued by the original, whether before or after the
    snapshot. The directory is complete and fsynced if the call returns, and absent if it raises. Raises InvalidPath if
    `directory` exists or `snapshot` is not a snapshot, CorruptionError and StorageError.

    A server rejects the original's access tokens, and callers without a token, until `telha token reinstate` or
    `telha token create` is run. That does not apply if the snapshot shows that the original never had a token.

    The ended leases use no attempt. Copies also reject each other's leases, if they are restored one at a time with a
    correct clock. A plain copy of a closed queue needs no restore, but accepts the original's leases, so stop its
    workers first.
    """
    _platform.require_rocksdb(directory)
    from telha_queue.engines.rocks.snapshots import restore_snapshot

    _reserve_standard_descriptors()
    return restore_snapshot(snapshot, directory, GuardedClock(clock)())
