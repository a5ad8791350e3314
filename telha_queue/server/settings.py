"""Server settings."""

from __future__ import annotations

import os
from dataclasses import dataclass, field, fields

from telha_queue.errors import ConfigError, short_repr

DEFAULT_GRPC = "unix:telha.sock"
DEFAULT_HTTP = "127.0.0.1:8640"
MAX_CONNECTIONS = 1024
DEFAULT_MESSAGE_BYTES = 4 * 1024 * 1024
MAX_MESSAGE_BYTES = 128 * 1024 * 1024
MAX_METRICS_SCOPES = 200
_OTHER_FIELDS_BYTES = 1024 * 1024
_ANONYMOUS_VARIABLE = "TELHA_ANONYMOUS"


def _anonymous_by_default() -> bool:
    value = os.environ.get(_ANONYMOUS_VARIABLE, "")
    if value not in ("", "0", "1"):
        raise ConfigError(f"{_ANONYMOUS_VARIABLE} must be 1 or 0, not {short_repr(value)}")
    return value == "1"


@dataclass(frozen=True, kw_only=True, slots=True)
class ServerSettings:
    """Listen addresses and limits. Immutable; raises ConfigError for an invalid value."""

    grpc: str | tuple[str, ...] | None = DEFAULT_GRPC
    """One or more addresses for `telha_queue.connect` and other gRPC clients. None disables gRPC.

    The format is the same as for `http`. CLI commands given the queue directory look for the default address.
    """
    http: str | None = DEFAULT_HTTP
    """`HOST:PORT` or `unix:PATH`, relative to the queue directory. None disables HTTP.

    PATH is a file name, not a URI. It may exceed the system's limit of 107 bytes (103 on macOS) if its last component
    has at most 85 (81). Clients in other languages need a shorter route to such a socket, such as a symbolic link.
    """
    anonymous: bool = field(default_factory=_anonymous_by_default)
    """Give every user of this machine full access through loopback addresses, until the queue's first token is created.

    Otherwise every TCP address requires a token. The default is False, unless TELHA_ANONYMOUS is 1.
    """
    tls_cert: str | None = None
    """Path of the PEM certificate chain, read at startup. If set, every TCP address requires TLS 1.2 or newer."""
    tls_key: str | None = None
    """Path of the private key, if it is not in the certificate file."""
    behind_proxy: bool = False
    """Serve plain HTTP at any `http` address, for a proxy that terminates TLS. Every HTTP caller then needs a token,
    even on loopback or a Unix socket, and `tls_cert` applies only to gRPC.

    The server does not start without a valid token, and stays closed if every token is revoked or suspended, or their
    file is deleted. /healthz and /readyz need no token and accept any Host, so probes can use a pod's address.

    The sign-in cookie is Secure, redirects use HTTPS, and requests from plain HTTP pages are rejected, whatever
    X-Forwarded-Proto says. Only `localhost`, `127.0.0.1` and `[::1]` are exempt, for port forwarding.
    """
    hosts: tuple[str, ...] = ()
    """Allowed Host header names, in addition to `localhost`, the host in `http`, and IP addresses."""
    workers: tuple[str, ...] = ()
    """Status addresses of local workers (`Worker(health=...)`) whose lanes the dashboard shows."""
    snapshots_dir: str | None = None
    """Directory for snapshots requested by admins. Defaults to the queue directory's path plus `.snapshots`."""
    metrics_scopes: int | None = None
    """How many scopes get their own series in /metrics, up to 200. None or 0 disables the per-scope metrics."""
    grace_secs: float = 30
    """How long calls in flight may continue during shutdown.

    Waiting clients do not delay it. gRPC health watches, and calls whose request has not arrived, are cancelled only
    after the active calls have ended and their replies have had time to arrive at 32 kB/s. On a busy server, that can
    take the whole period.
    """
    max_connections: int = MAX_CONNECTIONS
    """Maximum connections per address. Excess ones are closed.

    It is lowered, with a log message, to half the process's file descriptors. It also limits waiting gRPC calls and
    streams; further ones get TooBusy. The last eighth of these slots is reserved for tokens using less than an eighth.

    Output streams have a quarter as many slots, with the same reserve, and share four threads. One token's streams are
    read one at a time and use at most half a CPU core, so their lag grows with their number.
    """
    max_message_bytes: int = DEFAULT_MESSAGE_BYTES
    """Maximum size of one request, enforced before memory is allocated. An unauthenticated one may have 16 KiB.

    The default grows to 4/3 of the queue's `max_payload_bytes` (for base64) plus 1 MiB. Any other value, up to 128 MiB,
    is used as given. A larger request raises PayloadTooLarge and changes nothing. Only `finish_many` is split to fit.

    A request takes at most about 12 times its size in memory, plus a few megabytes, because these are rejected too:
    - HTTP headers above 64 KiB or 256 lines, and a query string or form with more than 1,280 fields;
    - outside payloads, a JSON string above 16,384 characters;
    - a JSON body or gRPC message with more values than any valid request has.
    """
    header_secs: float = 5
    """Timeout for receiving request headers or completing a TLS handshake."""
    idle_secs: float = 60
    """Timeout for a connection that is idle, or that has stalled while sending or receiving.

    For gRPC this is the keepalive ping timeout; idle clients that answer pings stay connected.
    """

    def __post_init__(self) -> None:
        for setting in fields(self):
            value = getattr(self, setting.name)
            if setting.type == "bool":
                if not isinstance(value, bool):
                    raise ConfigError(f"{setting.name} must be True or False, not {short_repr(value)}")
            elif isinstance(setting.default, (int, float)) and not (isinstance(value, (int, float)) and value > 0):
                raise ConfigError(f"{setting.name} must be a number greater than 0, not {short_repr(value)}")
        if self.max_message_bytes > MAX_MESSAGE_BYTES:
            raise ConfigError(f"max_message_bytes must be at most {MAX_MESSAGE_BYTES}, not {self.max_message_bytes}")
        scopes = self.metrics_scopes
        if scopes is not None and not (type(scopes) is int and 0 <= scopes <= MAX_METRICS_SCOPES):
            raise ConfigError(
                f"metrics_scopes must be an integer from 0 to {MAX_METRICS_SCOPES}, not {short_repr(scopes)}"
            )
        if self.tls_key is not None and self.tls_cert is None:
            raise ConfigError("tls_key requires a certificate: set tls_cert too")
        if self.behind_proxy and self.http is None:
            raise ConfigError("--behind-proxy applies only to HTTP, which is disabled; gRPC still requires TLS")


def message_limit_bytes(settings: ServerSettings, max_payload_bytes: int) -> int:
    """Return the request size limit. By default it fits the largest payload, even in HTTP's base64 encoding."""
    if settings.max_message_bytes != DEFAULT_MESSAGE_BYTES:
        return settings.max_message_bytes
    return max(DEFAULT_MESSAGE_BYTES, max_payload_bytes * 4 // 3 + _OTHER_FIELDS_BYTES)
