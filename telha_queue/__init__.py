"""An embedded, durable job queue for Python."""

from __future__ import annotations

import os
from importlib import import_module as _import_module
from typing import TYPE_CHECKING

try:
    from telha_queue.facade import aliases as _aliases  # noqa: F401
except ModuleNotFoundError as error:  # usually a clone that shadows the installed package
    error.add_note(
        f"{__path__[0]} is not compiled for this Python: "
        "run your program outside the clone to use an installed copy, or run make build and use .venv/bin/python"
    )
    raise

from telha_queue._internal import platform as _platform
from telha_queue._internal.clock import Clock, GuardedClock
from telha_queue._internal.process import reserve_standard_descriptors as _reserve_standard_descriptors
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
    from telha_queue.workflows import AsyncFlow, Flow
else:  # hidden from type checkers, which would otherwise accept any name

    def __getattr__(name: str) -> object:
        packages = {
            "app": ("App", "current_job", "current_jobs"),
            "workflows": ("AsyncFlow", "Flow"),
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
    "current_job",
    "current_jobs",
    "restore",
]
__version__ = "0.2.0"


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
    """
    _platform.require_rocksdb(directory)
    from telha_queue.engines.rocks.snapshots import restore_snapshot

    _reserve_standard_descriptors()
    return restore_snapshot(snapshot, directory, GuardedClock(clock)())
