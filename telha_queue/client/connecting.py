"""`connect` and `connect_async`: build a queue from a server address."""

from __future__ import annotations

import os
import re
import ssl
import time
from functools import partial
from pathlib import Path
from typing import Any, cast

import grpc

from telha_queue._internal.platform import has_rocksdb, require_address_family
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.unix_socket import LENGTH_RULE, is_addressable
from telha_queue.client.address import UNIX, ServerAddress
from telha_queue.client.async_engine import AsyncEngine
from telha_queue.client.async_queue import Connecting
from telha_queue.client.async_transport import AsyncTransport
from telha_queue.client.engine import ServerEngine
from telha_queue.client.local_transport import LocalTransport
from telha_queue.client.transport import Transport
from telha_queue.config import ENV_PREFIX, SETTING_NAMES, QueueConfig
from telha_queue.errors import ConfigError, short_repr
from telha_queue.facade.arguments import timestamp_us
from telha_queue.queue import Queue

_ADDRESS = re.compile(r"unix:.+|[^/\s]+:[0-9]{1,5}", re.ASCII)


class RemoteQueue(Queue):
    """A queue owned by a server."""

    def _limit_close(self, wait_secs: float) -> None:
        cast(ServerEngine, self._engine).transport.closes_by = time.monotonic() + wait_secs

    def _advance_clock(self, at_us: int) -> int:
        """Validate a step and return its time. The local clock advances only after the server accepts it."""
        now_us = self._now_us()
        return max(timestamp_us("now_us", at_us, now_us), now_us)


def connect(address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30) -> Queue:
    """Connect to a server. See `telha_queue.connect`."""
    server = _parse_address(address, token, tls, patience_secs)
    if address.startswith(UNIX) and has_rocksdb():
        from telha_queue.client.local_engine import LocalEngine

        return _open(LocalTransport, LocalEngine, server)
    return _open(LocalTransport, ServerEngine, server)


def connect_async(
    address: str, *, token: str | None = None, tls: bool | str = False, patience_secs: float = 30
) -> Connecting:
    """Connect to a server from asyncio. See `telha_queue.connect_async`."""
    return Connecting(partial(_open, AsyncTransport, AsyncEngine, _parse_address(address, token, tls, patience_secs)))


def _parse_address(address: str, token: str | None, tls: bool | str, patience_secs: float) -> ServerAddress:
    if not isinstance(address, str) or not _ADDRESS.fullmatch(address):
        raise ConfigError(
            f"an address must be unix:PATH or HOST:PORT, not {short_repr(address)}{_address_hint(address)}"
        )
    require_address_family(address)
    if address.startswith(UNIX) and not is_addressable(address.removeprefix(UNIX)):
        raise ConfigError(f"cannot connect to {address}: {LENGTH_RULE}")
    if address.startswith(UNIX) and "," in os.path.basename(address):
        raise ConfigError(f"cannot connect to {address}: gRPC does not allow a comma in a socket's name; rename it")
    return ServerAddress(
        address, _parse_token(token), _credentials(tls), patience_secs, None if isinstance(tls, bool) else tls
    )


def _parse_token(token: object) -> str | None:
    """Remove the outer whitespace of a token read from a file. Errors never include the token."""
    if token is None:
        return None
    if not isinstance(token, str):
        raise ConfigError(f"token must be a string, not {type(token).__name__}; read its file as text")
    text = token.strip()
    if invalid := re.search(r"[^ -~]", text):
        raise ConfigError(
            f"the token has U+{ord(invalid[0]):04X} at position {invalid.start() + 1}, but must be printable ASCII; "
            "use only the token that telha token create printed"
        )
    return text


def _address_hint(address: object) -> str:
    """Suggest the right address if the caller passed a queue directory or an HTTP URL."""
    if not isinstance(address, str):
        return ""
    if address.startswith(("http://", "https://")):
        return "; that is an HTTP URL: use the gRPC address printed by telha serve, by default unix:DIR/telha.sock"
    is_directory = "\0" not in address and os.path.isdir(address)
    return f"; for the server of that directory, use unix:{address}/telha.sock" if is_directory else ""


def _open(transport_class: type[Transport], engine: type[ServerEngine], address: ServerAddress) -> Queue:
    reserve_standard_descriptors()
    transport = transport_class(address)
    return RemoteQueue(engine(transport), _settings(transport.greeting.settings), transport.clock)


def _credentials(tls: bool | str) -> grpc.ChannelCredentials | None:
    if tls is False:
        return None
    try:
        return grpc.ssl_channel_credentials(_system_ca_certificates() if tls is True else Path(tls).read_bytes())
    except OSError as error:
        raise ConfigError(f"the certificates in {tls} cannot be read: {error}") from None


def _system_ca_certificates() -> bytes | None:
    """Return the system's CA certificates, as the `ssl` module finds them.

    Returns None if there is no CA file, in which case gRPC uses its bundled roots.
    """
    paths = ssl.get_default_verify_paths()
    files = [paths.cafile, paths.capath and os.path.join(paths.capath, "ca-certificates.crt")]
    return next((Path(file).read_bytes() for file in files if file and os.path.isfile(file)), None)


def _settings(settings: Any) -> QueueConfig:
    """Parse the server's queue settings, ignoring any that this release does not know."""
    return QueueConfig.from_env(
        {f"{ENV_PREFIX}{name.upper()}": value for name, value in settings.items() if name in SETTING_NAMES}
    )
