"""Parses `telha://` URLs, and opens each queue once per process. Error messages never quote a URL."""

from __future__ import annotations

import logging
import re
from contextlib import suppress
from dataclasses import dataclass, field, replace
from importlib import import_module
from urllib.parse import parse_qsl, quote, unquote, urlsplit

from telha_queue import Queue, connect
from telha_queue._internal.extras import install_command
from telha_queue.errors import ConfigError
from telha_queue.facade.queue_cache import QueueCache

DEFAULT_PATIENCE_SECS = 10
"""Shorter than the default of `connect`, because Celery has its own retries."""

_SCHEMES = ("telha", "unix", "postgres", "postgresql")
_FORMS = (
    "telha:///DIRECTORY, telha://:TOKEN@HOST:PORT, telha+unix:///SOCKET or "
    "telha+postgresql://USER:PASSWORD@HOST/DATABASE, with any special characters percent-encoded"
)
_INVALID = f"invalid queue URL; use {_FORMS}"
_HOSTS = re.compile(r"(?:(?:\[[^\]]*\]|[^:,]*)(?::[0-9]+)?(?:,|$))*")
_TLS_FLAGS = {"true": True, "false": False}
_queues = QueueCache()


@dataclass(frozen=True)
class Location:
    """A parsed URL. `secret` is a server's token or a database password; the other fields are still percent-encoded."""

    scheme: str
    user: str
    host: str
    path: str
    query: str
    secret: str | None = field(repr=False)

    @classmethod
    def parse(cls, url: str | None, secret: str | None = None) -> Location:
        """Parse a URL, with or without the "telha+" that Celery removes. `secret` applies if the URL has none."""
        try:
            parts = urlsplit((url or "").strip(), allow_fragments=False)
        except ValueError:  # its message may quote the password
            raise ConfigError(_INVALID) from None
        scheme, host = parts.scheme.removeprefix("telha+"), parts.netloc.rpartition("@")[2]
        # A password with an unencoded slash or at sign ends up in the host or the path, which Celery would print.
        if scheme not in _SCHEMES or parts.netloc.count("@") > 1 or not _HOSTS.fullmatch(host):
            raise ConfigError(_INVALID)
        location = cls(
            scheme, parts.username or "", host, parts.path, parts.query, unquote(parts.password or "") or secret
        )
        location._validate()
        return location

    def url(self, *, with_secret: bool = False, mask: str = "**") -> str:
        """Format the URL. The secret is replaced with `mask`, or omitted if that is empty."""
        secret = self.secret and (quote(self.secret, safe="") if with_secret else mask)
        credentials = f"{self.user}:{secret}@" if secret else f"{self.user}@" if self.user else ""
        return f"{self.scheme}://{credentials}{self.host}{self.path}{'?' if self.query else ''}{self.query}"

    def celery_url(self, *, with_secret: bool = False, mask: str = "**") -> str:
        """Like `url`, in the form that Celery's settings take."""
        return ("" if self.scheme == "telha" else "telha+") + self.url(with_secret=with_secret, mask=mask)

    def open(self, patience_secs: float) -> Queue:
        """Return this process's queue for the location. It stays open until `close_queues` or exit."""
        return _queues.get((self, patience_secs), lambda: self._connect(patience_secs))

    def preload(self) -> None:
        """Import what `open` needs, so that each forked publisher does not. `open` reports a missing extra."""
        module = "postgres.queue" if self.is_postgres else "shared.engine" if self.is_directory else "client.connecting"
        with suppress(ImportError, ConfigError):
            import_module(f"telha_queue.{module}")

    @property
    def is_directory(self) -> bool:
        return self.scheme == "telha" and not self.host

    @property
    def is_postgres(self) -> bool:
        return self.scheme.startswith("postgres")

    def _connect(self, patience_secs: float) -> Queue:
        if self.is_postgres:
            return connect(replace(self, scheme="postgresql").url(with_secret=True), patience_secs=patience_secs)
        if self.is_directory:
            return Queue.open(unquote(self.path), shared=True)
        tls = dict(parse_qsl(self.query)).get("tls", "false")
        address = self.host or f"unix:{unquote(self.path)}"
        queue = connect(address, token=self.secret, tls=_TLS_FLAGS.get(tls.lower(), tls), patience_secs=patience_secs)
        if self.host:  # on a unix socket, waits do not use gRPC
            _warn_of_old_grpcio()
        return queue

    def _validate(self) -> None:
        parameters = parse_qsl(self.query, keep_blank_values=True)
        if self.is_postgres:
            if "@" in self.path + self.query:  # probably a password that contains a slash or an at sign
                raise ConfigError(_INVALID)
            if any(name.lower().endswith("password") for name, _ in parameters):
                raise ConfigError("Celery prints a URL's parameters; pass the password as USER:PASSWORD@ or PGPASSWORD")
            return
        is_tcp = self.scheme == "telha" and ":" in self.host and self.path in ("", "/")
        if not is_tcp and (self.host or self.path == "/" or not self.path.startswith("/")):
            raise ConfigError(f"a queue URL needs either an absolute path or a host and port; use {_FORMS}")
        if self.user:
            raise ConfigError("a server takes a token but no user name; use telha://:TOKEN@HOST:PORT")
        if self.secret and self.scheme == "telha" and not is_tcp:
            raise ConfigError("a queue directory takes no token; remove it, or connect to a server")
        if any(name != "tls" or not value or not is_tcp for name, value in parameters):
            raise ConfigError("the only URL parameter is tls=true or tls=CA_FILE, for telha://HOST:PORT")


def _warn_of_old_grpcio() -> None:
    """The `celery` extra does not include `client`, so another package may have installed an older grpcio."""
    import grpc

    if [int(number) for number in grpc.__version__.split(".")[:2]] < [1, 81]:
        logging.getLogger("telha_queue.contrib.celery").warning(
            "with grpcio %s, a process that the prefork pool replaces can hang or crash; 1.81 or newer is required: %s",
            grpc.__version__,
            install_command("client"),
        )


def close_queues() -> None:
    """Close the queues that Celery has opened in this process, for example after a test. Close the app first."""
    _queues.close()
