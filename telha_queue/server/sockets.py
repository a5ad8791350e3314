"""Listening sockets and their connection limit. Sockets are bound before serving, so errors surface at startup."""

from __future__ import annotations

import logging
import resource
import socket
from contextlib import suppress

from telha_queue._internal.unix_socket import BACKLOG, SocketFile
from telha_queue.errors import ConfigError
from telha_queue.server.address import Address

_MAX_OPEN_FILES = 65_536

_log = logging.getLogger("telha_queue.server")


def listen(address: Address, file: SocketFile | None) -> socket.socket:
    """Bind a listening socket to `file` if given, otherwise to the TCP address. Raises ConfigError."""
    try:
        if file is not None:
            return file.listen()
        family = socket.AF_INET6 if ":" in address.host else socket.AF_INET
        sock = socket.create_server((address.host, address.port), family=family, backlog=BACKLOG)
        # Connections inherit this. Without it, a response's body waits 40 ms for the delayed ACK of its headers.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return sock
    except OSError as error:
        reason, _, _ = (error.strerror or str(error)).partition(" (while")  # drop Python's repetition of the address
        raise ConfigError(f"cannot listen at {address}: {reason}") from None


def connection_limit(wanted: int, addresses: int) -> int:
    """Return the connection limit per address, reserving half of all file descriptors for the store.

    First raises the process's soft limit to the hard limit, up to 65,536.
    """
    soft, hard = (_MAX_OPEN_FILES if limit == resource.RLIM_INFINITY else limit for limit in _open_file_limits())
    if soft < min(hard, _MAX_OPEN_FILES):
        with suppress(ValueError, OSError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard, _MAX_OPEN_FILES), _open_file_limits()[1]))
            soft = min(hard, _MAX_OPEN_FILES)
    share = max(soft // 2 // addresses, 1)
    if share < wanted:
        _log.warning(
            "the open file limit is %d: allowing %d connections per address instead of %d", soft, share, wanted
        )
    return min(wanted, share)


def _open_file_limits() -> tuple[int, int]:
    return resource.getrlimit(resource.RLIMIT_NOFILE)
