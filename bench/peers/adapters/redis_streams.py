"""Redis streams: a consumer group leases with XREADGROUP and acknowledges with XACK."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from importlib.metadata import version
from pathlib import Path
from typing import Any

from bench.peers.protocol import Client, Durability, Lease, Peer, Settings, expect, worker_name
from bench.peers.server import accepts, find_program, read_version, running

STREAM, GROUP, FIELD = b"jobs", b"workers", b"p"
# Disable AOF rewrites during a measurement. Reaching the memory limit is an error and never evicts jobs.
COMMON_FLAGS = ["--appendonly", "yes", "--auto-aof-rewrite-percentage", "0", "--maxmemory", "4gb"]
COMMON_FLAGS += ["--maxmemory-policy", "noeviction"]
APPENDFSYNC = {Durability.SYNC: "always", Durability.OS: "no"}


@contextmanager
def redis_server(directory: Path, durability: Durability, port: int = 0) -> Iterator[Path]:
    """Run Redis with its data in `directory`, and yield the path of its socket. A `port` adds loopback TCP."""
    address = directory / "socket"
    command = [find_program("redis-server"), "--dir", str(directory), "--unixsocket", str(address), *COMMON_FLAGS]
    command += ["--save", "", "--appendfsync", APPENDFSYNC[durability], "--bind", "127.0.0.1", "--port", str(port)]
    with running(command, lambda: accepts(address), directory / "log"):
        yield address


class RedisStreams(Peer):
    name = "Redis streams"
    batches = True
    is_server = True
    settings = Settings(
        sync="`appendonly yes`, `appendfsync always`",
        os="`appendonly yes`, `appendfsync no`",
    )
    batch_method = "50 `XADD` in one pipeline, `XREADGROUP COUNT 50`, one `XACK` of 50 ids"
    caveats = "no priorities, no fencing token; acknowledged entries stay in the stream; the whole queue is in memory"

    def version(self) -> str:
        return f"{read_version([find_program('redis-server'), '--version'])}, redis-py {version('redis')} with hiredis"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        import redis

        with redis_server(directory, durability) as address:

            def connect() -> Client:
                connection = redis.Redis(unix_socket_path=str(address), single_connection_client=True)
                return RedisClient(connection, worker_name().encode())

            with redis.Redis(unix_socket_path=str(address)) as connection:
                connection.xgroup_create(STREAM, GROUP, id="0", mkstream=True)
            yield connect


class RedisClient(Client):
    def __init__(self, redis, name: bytes) -> None:
        self.redis = redis
        self.name = name

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        if len(payloads) == 1:
            self.redis.xadd(STREAM, {FIELD: payloads[0]})
            return
        pipeline = self.redis.pipeline(transaction=False)
        for payload in payloads:
            pipeline.xadd(STREAM, {FIELD: payload})
        pipeline.execute()

    def lease(self, n: int) -> Sequence[Lease]:
        reply = self.redis.xreadgroup(GROUP, self.name, {STREAM: ">"}, count=n)
        if not reply:
            return []
        entries = reply[0][1]
        return [(entry_id, fields[FIELD]) for entry_id, fields in entries]

    def complete(self, leases: Sequence[Lease]) -> None:
        acknowledged = self.redis.xack(STREAM, GROUP, *[entry_id for entry_id, _ in leases])
        expect(acknowledged == len(leases), f"XACK of {len(leases)} acknowledged {acknowledged}")

    def remaining(self) -> int:
        (group,) = self.redis.xinfo_groups(STREAM)
        return group["pending"] + group["lag"]

    def close(self) -> None:
        self.redis.close()


class RedisStreamsDirect(RedisStreams):
    """The same server without redis-py, which uses more CPU time than Redis does."""

    name = "Redis streams, bare hiredis"

    def version(self) -> str:
        return f"{read_version([find_program('redis-server'), '--version'])}, hiredis {version('hiredis')}"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        with super().open(directory, durability):
            yield lambda: HiredisClient(directory / "socket")


class HiredisClient(Client):
    def __init__(self, address: Path) -> None:
        import hiredis

        self.pack = hiredis.pack_command
        self.reader = hiredis.Reader()
        self.name = worker_name().encode()
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(str(address))

    def call(self, *commands: tuple[bytes | int, ...]) -> Any:
        """Pipeline the commands and return the last reply."""
        self.socket.sendall(b"".join(map(self.pack, commands)))
        for _ in commands:
            while (reply := self.reader.gets()) is False:
                data = self.socket.recv(65536)
                expect(bool(data), "Redis closed the connection")
                self.reader.feed(data)
            if isinstance(reply, Exception):
                raise reply
        return reply

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        self.call(*[(b"XADD", STREAM, b"*", FIELD, payload) for payload in payloads])

    def lease(self, n: int) -> Sequence[Lease]:
        reply = self.call((b"XREADGROUP", b"GROUP", GROUP, self.name, b"COUNT", n, b"STREAMS", STREAM, b">"))
        return [(entry_id, fields[1]) for entry_id, fields in reply[0][1]] if reply else []

    def complete(self, leases: Sequence[Lease]) -> None:
        acknowledged = self.call((b"XACK", STREAM, GROUP, *[entry_id for entry_id, _ in leases]))
        expect(acknowledged == len(leases), "XACK skipped a job")

    def remaining(self) -> int:
        (fields,) = self.call((b"XINFO", b"GROUPS", STREAM))
        return sum(fields[fields.index(name) + 1] for name in (b"pending", b"lag"))

    def close(self) -> None:
        self.socket.close()
