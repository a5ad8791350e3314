"""beanstalkd with its binlog enabled. Uses the wire protocol directly to avoid client library overhead."""

from __future__ import annotations

import re
import socket
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from bench.peers.protocol import LEASE_SECS, Client, Durability, Lease, Peer, PeerFailed, Settings
from bench.peers.server import accepts, find_program, read_version, running

FLAGS = {Durability.SYNC: ["-f0"], Durability.OS: ["-F"]}


class Beanstalkd(Peer):
    name = "beanstalkd"
    batches = True
    is_server = True
    settings = Settings(sync="`-b DIR -f0`", os="`-b DIR -F`")
    batch_method = "50 pipelined commands, each executed and logged separately"
    caveats = (
        "leases are not logged, so a job takes two writes instead of three and a restart releases every lease. "
        "No fencing token; completed jobs are deleted; the whole queue is in memory"
    )

    def version(self) -> str:
        return read_version([find_program("beanstalkd"), "-v"])

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        binlog = directory / "binlog"
        binlog.mkdir()
        address = directory / "socket"
        command = [find_program("beanstalkd"), "-b", str(binlog), *FLAGS[durability], "-l", f"unix:{address}"]
        with running(command, lambda: accepts(address), directory / "log"):
            yield lambda: BeanstalkClient(address)


class BeanstalkClient(Client):
    def __init__(self, address: Path) -> None:
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(str(address))
        self.replies = self.socket.makefile("rb")

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        self.socket.sendall(
            b"".join(b"put 128 0 %d %d\r\n%b\r\n" % (LEASE_SECS, len(payload), payload) for payload in payloads)
        )
        for _ in payloads:
            reply = self.replies.readline()
            if not reply.startswith(b"INSERTED "):
                raise PeerFailed(f"put: {reply!r}")

    def lease(self, n: int) -> Sequence[Lease]:
        self.socket.sendall(b"reserve-with-timeout 0\r\n" * n)
        leases: list[Lease] = []
        for _ in range(n):
            status, *fields = self.replies.readline().split()
            if status == b"RESERVED":
                job_id, length = fields
                leases.append((job_id, self.replies.read(int(length) + 2)[:-2]))
            elif status != b"TIMED_OUT":
                raise PeerFailed(f"reserve: {status!r}")
        return leases

    def complete(self, leases: Sequence[Lease]) -> None:
        self.socket.sendall(b"".join(b"delete %b\r\n" % job_id for job_id, _ in leases))
        for _ in leases:
            reply = self.replies.readline()
            if reply != b"DELETED\r\n":
                raise PeerFailed(f"delete: {reply!r}")

    def remaining(self) -> int:
        self.socket.sendall(b"stats-tube default\r\n")
        _, length = self.replies.readline().split()
        stats = self.replies.read(int(length) + 2)
        return sum(int(number) for number in re.findall(rb"current-jobs-(?:ready|reserved): (\d+)", stats))

    def close(self) -> None:
        self.replies.close()
        self.socket.close()
