"""Splits a PostgreSQL URL into libpq's parameters and the queue's own."""

from __future__ import annotations

import os
import re
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import unquote

import psycopg
from psycopg.conninfo import conninfo_to_dict

from telha_queue._internal.postgres_url import URL, redact
from telha_queue.errors import ConfigError, short_repr

_OWN_DEFAULTS = {"schema": "telha", "pool_size": "10", "listen_host": "", "listen_port": ""}
_MAX_POOL_SIZE = 1000
# The name also appears inside function bodies and string literals, where quoting an identifier is not enough.
_SCHEMA = re.compile(r"(?!pg_)[A-Za-z0-9_-]{1,63}")
_LIBPQ_DEFAULTS = {
    "fallback_application_name": "telha",
    "target_session_attrs": "read-write",
    # Detect a host that has vanished within about ten seconds, in time to try another one.
    "keepalives_idle": "5",
    "keepalives_interval": "2",
    "keepalives_count": "3",
    "tcp_user_timeout": "10000",
}
_CONNECT_TIMEOUT_SECS = "5"
# Neither the URL nor libpq's message is quoted: in a malformed URL, any part may belong to the password.
_MALFORMED = (
    "the PostgreSQL URL is malformed or has an unknown parameter; use postgresql://USER:PASSWORD@HOST:PORT/DATABASE"
    f"?NAME=VALUE with libpq's parameters or {', '.join(_OWN_DEFAULTS)}, "
    "and percent-encode special characters (@ is %40, / is %2F, & is %26, % is %25)"
)


@dataclass(frozen=True)
class Address:
    """Where a queue is stored and how to connect to it."""

    name: str
    """The URL without secrets."""
    schema: str
    pool_size: int
    parameters: dict[str, Any] = field(repr=False)
    listen_overrides: dict[str, str]
    """Replaces parameters for the listening connection, so that it can bypass a pooler."""

    def sql(self, text: str) -> str:
        """Replace `{schema}` with the quoted schema name."""
        return text.replace("{schema}", f'"{self.schema}"')


def parse_url(url: str) -> Address:
    """Parse and validate a URL. Raises ConfigError."""
    parts = URL.fullmatch(url.strip()) if isinstance(url, str) and "\0" not in url else None
    if parts is None:
        raise ConfigError(_MALFORMED)
    own, others = dict(_OWN_DEFAULTS), []
    for item in filter(None, (parts["query"] or "").split("&")):
        name, _, value = item.partition("=")
        if name in own:
            own[name] = unquote(value)
        else:
            others.append(item)
    parameters = _libpq_parameters(f"postgresql://{parts['credentials'] or ''}{parts['location']}?{'&'.join(others)}")
    if not _SCHEMA.fullmatch(own["schema"]):
        raise ConfigError(
            "schema must be 1 to 63 ASCII letters, digits, underscores or hyphens and must not start with pg_, "
            f"not {short_repr(own['schema'])}"
        )
    if own["schema"] == "information_schema":
        raise ConfigError("schema must not be information_schema, which pg_dump omits; choose another name")
    if not re.fullmatch("[1-9][0-9]{0,3}", own["pool_size"]) or int(own["pool_size"]) > _MAX_POOL_SIZE:
        raise ConfigError(
            f"pool_size must be an integer from 1 to {_MAX_POOL_SIZE}, not {short_repr(own['pool_size'])}"
        )
    overrides = {name: own[f"listen_{name}"] for name in ("host", "port") if own[f"listen_{name}"]}
    if not re.fullmatch("[0-9,]*", parameters.get("port", "") + own["listen_port"]):
        raise ConfigError(_MALFORMED)
    return Address(redact(url), own["schema"], int(own["pool_size"]), parameters, overrides)


def _libpq_parameters(url: str) -> dict[str, Any]:
    with suppress(psycopg.Error, UnicodeError):  # keeps libpq's message out of __context__ too
        timeout = os.environ.get("PGCONNECT_TIMEOUT", _CONNECT_TIMEOUT_SECS)
        return {**_LIBPQ_DEFAULTS, "connect_timeout": timeout, **conninfo_to_dict(url), "client_encoding": "UTF8"}
    raise ConfigError(_MALFORMED)
