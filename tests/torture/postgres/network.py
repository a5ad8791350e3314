"""A private network of one server, one router and several clients, each in its own network namespace.

The router drops packets without an ICMP error, so neither end is notified. The namespaces have no names and no link to
the machine's network: only descriptors, threads and sockets keep them alive, so the kernel removes them after a kill.
"""

from __future__ import annotations

import ctypes
import os
import socket
import struct
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from enum import Flag
from pathlib import Path
from typing import Self

from tests.postgres.programs import find_program

SERVER = "192.0.2.2"
"""All addresses are in the range that RFC 5737 reserves for documentation."""
CLONE_NEWNET = 0x40000000
SLOW_LINK = "tbf rate 16mbit burst 16k limit 1m"
"""Keeps a large message in transit for long enough to interrupt it."""
SEND_BUFFER_BYTES = 65536
"""Small enough that the sender of a large message blocks."""
ESTABLISHED = "01"

_libc = ctypes.CDLL(None, use_errno=True)


class Unavailable(Exception):
    """This process may not create network namespaces, or the kernel lacks a feature."""


class Direction(Flag):
    """The packets between a client and the server."""

    REQUESTS = 1
    REPLIES = 2
    BOTH = 3


class Namespace:
    """A new network namespace. Threads and processes inherit the namespace of the thread that starts them."""

    def __init__(self) -> None:
        with _restoring_namespace():
            _check(_libc.unshare(CLONE_NEWNET))
            self.descriptor = _open_namespace()

    def close(self) -> None:
        os.close(self.descriptor)

    @contextmanager
    def entered(self) -> Iterator[None]:
        """Move the calling thread into this namespace for the duration of the block."""
        with _restoring_namespace():
            _check(_libc.setns(self.descriptor, CLONE_NEWNET))
            yield

    def run(self, program: str, *commands: str) -> None:
        """Run commands of `ip` or `tc`."""
        with self.entered():
            batch = [find_program(program), "-batch", "-"]
            subprocess.run(batch, input="\n".join(commands), text=True, check=True, capture_output=True)

    def set(self, name: str, value: object) -> None:
        """Change one of this namespace's IPv4 settings."""
        with self.entered():
            Path("/proc/sys/net/ipv4", name).write_text(str(value))

    def unacknowledged_bytes(self, peer: str) -> int:
        """Return the length of the longest TCP send queue to an address."""
        with self.entered():
            rows = [line.split() for line in Path("/proc/thread-self/net/tcp").read_text().splitlines()[1:]]
        remote = f"{struct.unpack('I', socket.inet_aton(peer))[0]:08X}:"
        return max(
            (int(row[4][:8], 16) for row in rows if row[2].startswith(remote) and row[3] == ESTABLISHED), default=0
        )


class Network:
    """As a context manager, builds the network and keeps the calling thread in the server's namespace."""

    def __init__(self, clients: int) -> None:
        self._size = clients

    def __enter__(self) -> Self:
        with ExitStack() as stack:
            namespaces = []
            try:
                for _ in range(self._size + 2):
                    namespaces.append(Namespace())
                    stack.callback(namespaces[-1].close)
                self._router, self._server, *self.clients = namespaces
                self._connect_hosts()
            except (OSError, subprocess.CalledProcessError) as error:
                reason = getattr(error, "stderr", None) or error
                raise Unavailable(f"network namespaces need root, iproute2, veth and tbf: {reason}") from error
            stack.enter_context(self._server.entered())
            self._stack = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    @contextmanager
    def dropping(self, clients: Iterable[int], direction: Direction) -> Iterator[None]:
        """Drop every packet of these clients in this direction for the duration of the block."""
        selectors = {Direction.REQUESTS: "from", Direction.REPLIES: "to"}
        rules = [f"{selectors[way]} {_address(client)} blackhole" for client in clients for way in direction]
        self._router.run("ip", *(f"rule add {rule}" for rule in rules))
        try:
            yield
        finally:
            self._router.run("ip", *(f"rule delete {rule}" for rule in rules))

    def bytes_in_transit(self, client: int, direction: Direction) -> int:
        """Return how much of a client's request, or of a reply to it, is sent but not yet acknowledged."""
        if direction is Direction.REQUESTS:
            return self.clients[client].unacknowledged_bytes(SERVER)
        return self._server.unacknowledged_bytes(_address(client))

    def _connect_hosts(self) -> None:
        self._router.set("ip_forward", 1)
        for scope in ("all", "default"):  # reverse path filtering would extend a loss to the other direction
            self._router.set(f"conf/{scope}/rp_filter", 0)
        for number, host in enumerate([self._server, *self.clients]):
            link, gateway = f"host{number}", f"192.0.2.{4 * number + 1}"
            self._router.run(
                "ip",
                f"link add name {link} type veth peer name uplink netns /proc/{os.getpid()}/fd/{host.descriptor}",
                f"address add {gateway}/30 dev {link}",
                f"link set dev {link} up",
            )
            self._router.run("tc", f"qdisc add dev {link} root {SLOW_LINK}")
            host.run(
                "ip",
                f"address add {_address(number - 1)}/30 dev uplink",
                "link set dev uplink up",
                f"route add default via {gateway}",
            )
            host.set("tcp_wmem", f"4096 16384 {SEND_BUFFER_BYTES}")


def _address(client: int) -> str:
    return f"192.0.2.{4 * client + 6}"


def _open_namespace() -> int:
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


@contextmanager
def _restoring_namespace() -> Iterator[None]:
    original = _open_namespace()
    try:
        _check(_libc.setns(original, CLONE_NEWNET))  # never leave a namespace without the right to return
        try:
            yield
        finally:
            _check(_libc.setns(original, CLONE_NEWNET))
    finally:
        os.close(original)


def _check(status: int) -> None:
    if status:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
