"""An embedded, durable job queue for Python."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

try:
    from telha_queue._internal import aliases as _aliases  # noqa: F401
except ModuleNotFoundError as error:  # usually a clone that shadows the installed package
    error.add_note(
        f"{__path__[0]} is not compiled for this Python: "
        "run your program outside the clone to use an installed copy, or run make build and use .venv/bin/python"
    )
    raise

from telha_queue._internal.clock import Clock, GuardedClock
from telha_queue._internal.process import reserve_standard_descriptors as _reserve_standard_descriptors
from telha_queue.config import QueueConfig
from telha_queue.errors import ConfigError as _ConfigError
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

    With assertions, RocksDB aborts the process on some errors that it otherwise returns.
    See docs/guides/installation.md.
    """
    from telha_queue.engines.rocks import build_info as rocks_build_info

    return {"telha_queue": __version__, **rocks_build_info()}


def connect(
    address: str,
    *,
    token: str | None = None,
    tls: bool | str = False,
    patience_secs: float = 30,
    config: QueueConfig | None = None,
    clock: Clock | None = None,
    create: bool = True,
) -> Queue:
    """Connect to a queue server (requires the `client` extra) or to PostgreSQL (the `postgres` extra).

    A server's `address` is "unix:PATH" or "HOST:PORT". Pass `tls=True` to verify it with the system's CA certificates,
    or `tls="ca.pem"` to use your own. Proxy settings are ignored. See docs/guides/server.md.

    For PostgreSQL it is "postgresql://USER:PASSWORD@HOST/DATABASE", with any of libpq's parameters, plus `schema`
    (default "telha") and `pool_size` (default 10). `config`, `clock` and `create` apply only to PostgreSQL and work as
    in `Queue.open`; use `Queue.configure` for settings that all processes share.
    The default clock is the database's.

    The returned queue has the same methods and errors as an embedded one. If the connection drops, a call is retried
    for up to `patience_secs`, without being applied twice, and then raises ServerUnreachable.

    Workers can start before their server: if nothing is listening, this logs the problem and waits up to
    `patience_secs`. Permanent errors, such as an HTTP address or TLS on only one side, fail immediately. Raises
    ServerUnreachable or Unauthenticated, and for PostgreSQL also PermissionDenied, TooBusy, ConfigError if the role
    cannot upgrade an unusable schema, and UnsupportedVersion if it is too new.
    """
    if _selects_postgres(address, token, tls, config, clock, create):
        from telha_queue.postgres.queue import PostgresQueue

        return PostgresQueue.connect(address, patience_secs, config, clock, create)

    from telha_queue import client

    return client.connect(address, token=token, tls=tls, patience_secs=patience_secs)


def connect_async(
    address: str,
    *,
    token: str | None = None,
    tls: bool | str = False,
    patience_secs: float = 30,
    config: QueueConfig | None = None,
    clock: Clock | None = None,
    create: bool = True,
) -> Connecting:
    """Like `connect`, for asyncio. Use `async with connect_async("unix:...") as queue:` and await its methods.

    Alternatively, use `queue = await connect_async(...)` and call `await queue.close()` when done.
    """
    if _selects_postgres(address, token, tls, config, clock, create):
        from telha_queue.postgres import async_queue

        return async_queue.connect_async(address, patience_secs, config, clock, create)

    from telha_queue import client

    return client.connect_async(address, token=token, tls=tls, patience_secs=patience_secs)


def _selects_postgres(address: str, token: object, tls: object, config: object, clock: object, create: object) -> bool:
    """Return whether `address` is a PostgreSQL URL. Raises ConfigError for options that do not apply to it."""
    from telha_queue._internal.postgres_url import is_postgres_url, may_contain_password

    if is_postgres_url(address):
        if token is not None or tls is not False:
            raise _ConfigError("token and tls do not apply to PostgreSQL; put the password and sslmode in the URL")
        return True
    if may_contain_password(address):  # the client's errors would quote it
        raise _ConfigError("an address must be a string: unix:PATH, HOST:PORT or a URL that starts with postgresql://")
    if config is not None or clock is not None or create is not True:
        raise _ConfigError("config, clock and create apply only to PostgreSQL; a queue server has its own settings")
    return False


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
    from telha_queue.engines.rocks.snapshots import restore_snapshot

    _reserve_standard_descriptors()
    return restore_snapshot(snapshot, directory, GuardedClock(clock)())
