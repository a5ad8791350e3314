"""Listening sockets and their connection limit. Sockets are bound before serving, so errors surface at startup."""

from __future__ import annotations

import logging
import socket
import sys
from contextlib import suppress

from telha_queue._internal.parent_sockets import close_in_forks
from telha_queue._internal.unix_socket import BACKLOG, SocketFile
from telha_queue.errors import ConfigError
from telha_queue.server.address import Address

_MAX_OPEN_FILES = 65_536
_MACOS_OPEN_MAX = 10_240
"""macOS may refuse a higher soft limit, whatever the hard one is."""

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
        return close_in_forks(sock)
    except OSError as error:
        reason, _, _ = (error.strerror or str(error)).partition(" (while")  # drop Python's repetition of the address
        raise ConfigError(f"cannot listen at {address}: {reason}") from None


def connection_limit(wanted: int, addresses: int) -> int:
    """Return the connection limit per address, reserving half of all file descriptors for the store.

    First raises the process's soft limit to the hard limit, up to 65,536.
    """
    if sys.platform == "win32":  # sockets do not count as open files
        return wanted
    import resource

    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    soft, hard = (_MAX_OPEN_FILES if limit == resource.RLIM_INFINITY else limit for limit in limits)
    for target in (min(hard, _MAX_OPEN_FILES), min(hard, _MACOS_OPEN_MAX)):
        if soft < target:
            with suppress(ValueError, OSError):
                resource.setrlimit(resource.RLIMIT_NOFILE, (target, limits[1]))
                soft = target
    share = max(soft // 2 // addresses, 1)
    if share < wanted:
        _log.warning(
            "the open file limit is %d: allowing %d connections per address instead of %d", soft, share, wanted
        )
    return min(wanted, share)
