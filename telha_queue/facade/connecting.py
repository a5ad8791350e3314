"""`connect` and `connect_async`, which choose between a queue server and PostgreSQL.

Both need optional packages, so they are imported on first use.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from telha_queue._internal.clock import Clock
from telha_queue._internal.green import grpc_uses_gevent
from telha_queue._internal.postgres_url import is_postgres_url, may_contain_password
from telha_queue._internal.retry_period import DEFAULT_PERIOD_SECS
from telha_queue.config import QueueConfig
from telha_queue.errors import ConfigError
from telha_queue.queue import Queue

if TYPE_CHECKING:
    from telha_queue.client.async_queue import Connecting


def connect(
    address: str,
    *,
    token: str | None = None,
    tls: bool | str = False,
    patience_secs: float = DEFAULT_PERIOD_SECS,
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

    On PostgreSQL, these rules apply as well:
    - A write is also resent if its wait for the synchronous standby is cancelled.
    - If a lease call runs out of retries, its jobs are released without using an attempt as soon as the process reaches
      the server. If it exits first, or is cut off for longer than the lease, the lease expires as after a crash.
    - If the database hangs, `Queue.close` returns within 5 s, cancelling blocked statements. A worker still stops
      within its grace period, though a write that starts in its last seconds gets 3 s.
    - If a transaction under `Queue.using` finishes a job, the next reaper pass releases its dependents.
    """
    if _selects_postgres(address, token, tls, config, clock, create):
        from telha_queue.postgres.queue import PostgresQueue

        queue: Queue = PostgresQueue.connect(address, patience_secs, config, clock, create)
        if clock is None:
            queue._connect_again = partial(PostgresQueue.connect, address, patience_secs, config, None, False)
        return queue

    from telha_queue import client

    open_queue = partial(client.connect, address, token=token, tls=tls, patience_secs=patience_secs)
    queue = open_queue()
    if not grpc_uses_gevent():
        queue._connect_again = open_queue
    return queue


def connect_async(
    address: str,
    *,
    token: str | None = None,
    tls: bool | str = False,
    patience_secs: float = DEFAULT_PERIOD_SECS,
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
    if is_postgres_url(address):
        if token is not None or tls is not False:
            raise ConfigError("token and tls do not apply to PostgreSQL; put the password and sslmode in the URL")
        return True
    if may_contain_password(address):  # the client's errors would quote it
        raise ConfigError("an address must be a string: unix:PATH, HOST:PORT or a URL that starts with postgresql://")
    if config is not None or clock is not None or create is not True:
        raise ConfigError("config, clock and create apply only to PostgreSQL; a queue server has its own settings")
    return False


def load_run_using() -> Callable[..., Awaitable[Any]]:
    """Import PostgreSQL's `run_using`, which an `App` needs before its queue is open."""
    from telha_queue.postgres.queue import run_using

    return run_using
