"""A server or client that runs under this release and under 99142fb, whose cached build has no RocksDB."""

import json
import sys
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import MagicMock

if __name__ == "__main__":
    sys.modules["telha_queue._rocks"] = MagicMock()

from telha_queue import Queue, QueueConfig, Scope, connect
from telha_queue.engines.memory import MemoryEngine
from telha_queue.engines.rocks.paths import LOCK_NAME
from telha_queue.render import limits, waiting
from telha_queue.server import Server, ServerSettings
from telha_queue.shared.engine import SharedEngine
from telha_queue.shared.protocol import SOCKET_NAME, greet

ACME = Scope.named("acme")
CONFIG = QueueConfig()


class HostedEngine(MemoryEngine):
    """A memory engine that a server also offers on the shared-mode socket. It keeps no receipts."""

    begin_call = end_call = staticmethod(lambda *_: None)
    is_retention_behind = staticmethod(lambda: False)
    retention_idle_secs = staticmethod(lambda: 0.0)


class Dialer:
    """Replaces `Launcher`: connects to whichever process listens in the directory."""

    config = CONFIG

    def __init__(self, directory):
        self._path = str(Path(directory, SOCKET_NAME))

    def connect(self, new_socket):
        sock = new_socket()
        sock.connect(self._path)
        return greet(sock)

    def close(self):
        pass


@contextmanager
def serving(directory, port=0):
    """Yield a new queue and its server's TCP address."""
    for name in (LOCK_NAME, "CURRENT"):  # without them, the server stops
        Path(directory, name).touch()
    engine = HostedEngine(CONFIG)
    engine.directory = lambda: str(directory)
    settings = ServerSettings(grpc=("unix:telha.sock", f"127.0.0.1:{port}"), http=None, grace_secs=1)
    with Queue(engine, CONFIG) as queue, Server(queue, directory, settings) as server:
        yield queue, server.listeners[-1].address


def open_client(transport, directory, address):
    if transport == "shared":
        return Queue(SharedEngine(Dialer(directory)), CONFIG)
    return connect(address if transport == "grpc" else f"unix:{directory}/telha.sock")


def report(queue):
    """Read everything that metering has extended, and then make the calls that share its messages."""
    now_us = queue.now_us()
    found = {
        "limits": [[limit.name, limits.rules(limit)] for limit in queue.limits()],
        "usage": [usage[1:] for usage in queue.limit_usage("budget")],
        "paused": [[pause.kind, len(pause)] for pause in queue.paused()],
        "reasons": sorted(
            waiting.explain(reason, now_us) for job in queue.list(ACME) for reason in queue.why_waiting(job)
        ),
    }
    queue.pause(ACME, "old")
    queue.set_limit("old", kinds="old", running=1)
    with queue.transaction() as transaction:
        transaction.complete(queue.lease_next(ACME, "free", worker_id="old"))
        transaction.enqueue(ACME, "next", max_attempts=2)
    return found


if __name__ == "__main__":
    role, *arguments = sys.argv[1:]
    if role == "serve":
        with serving(*arguments) as (_, tcp_address):
            print(tcp_address, flush=True)  # noqa: T201
            sys.stdin.read()
    elif role == "fsck":
        with open_client(*arguments) as client:
            checked = client.fsck()
            details = [finding.detail for finding in checked.findings]
            print(json.dumps([checked.is_clean, checked.found, checked.repaired, details]))  # noqa: T201
    else:
        with open_client(role, *arguments) as client:
            print(json.dumps(report(client)))  # noqa: T201
