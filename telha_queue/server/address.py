"""Listen addresses and how widely each is exposed."""

from __future__ import annotations

import ipaddress
import os
from collections.abc import Iterable
from enum import Enum
from typing import NamedTuple

from telha_queue._internal.platform import require_address_family
from telha_queue._internal.unix_socket import LENGTH_RULE, is_addressable
from telha_queue.errors import ConfigError

_PROXY_HEADERS = ("forwarded", "x-forwarded-", "x-real-ip", "via")


def proxy_header(names: Iterable[str]) -> str | None:
    """Describe a header that proxies add, if one is among these lowercase names. Its caller could be anywhere."""
    found = (name for name in names if name.startswith(_PROXY_HEADERS))
    return next((f"the header {name}, which a local client can omit" for name in found), None)


class Exposure(Enum):
    """Who can connect to an address."""

    OWNER = "owner"
    """A Unix socket with mode 0600: the owner of the queue's files, and root."""
    MACHINE = "machine"
    """Loopback: every local user, and any web page open in a local browser."""
    NETWORK = "network"
    """Other machines as well."""


class Address(NamedTuple):
    """A Unix socket path, or a TCP host and port."""

    path: str | None
    host: str = ""
    port: int = 0
    is_proxied: bool = False
    """Whether a proxy terminates TLS and forwards requests from the network to it."""

    @classmethod
    def parse(cls, text: str, directory: str) -> Address:
        """Parse `unix:PATH`, relative to the queue directory, or `HOST:PORT`. Port 0 picks a free port."""
        require_address_family(text)
        if text.startswith("unix:"):
            path = os.path.join(os.path.abspath(directory), text[5:])
            if not text[5:] or "\0" in text:
                raise ConfigError(f"unix: must be followed by a path without NUL characters, not {text[5:]!r}")
            if not is_addressable(path):
                raise ConfigError(f"cannot listen at unix:{path}: {LENGTH_RULE}")
            return cls(path)
        host, _, port = text.rpartition(":")
        if not host or not port.isascii() or not port.isdigit() or int(port) > 65535:
            raise ConfigError(f"an address must be HOST:PORT or unix:PATH, not {text!r}")
        return cls(None, host.removeprefix("[").removesuffix("]"), int(port))

    @property
    def exposure(self) -> Exposure:
        """Who can connect."""
        if self.is_proxied:
            return Exposure.NETWORK
        if self.path is not None:
            return Exposure.OWNER
        try:
            is_local = self.host == "localhost" or ipaddress.ip_address(self.host).is_loopback
        except ValueError:  # a host name, which may resolve to any address
            is_local = False
        return Exposure.MACHINE if is_local else Exposure.NETWORK

    def __str__(self) -> str:
        if self.path is not None:
            return f"unix:{self.path}"
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"
