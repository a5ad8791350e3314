"""A proxy that cuts PostgreSQL connections at requests that commit a write."""

from __future__ import annotations

import re
import selectors
import shutil
import socket
import tempfile
import threading
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from typing import Self

SOCKET_NAME = ".s.PGSQL.5432"
WRITE = re.compile(rb"\.(write|claim)\w*\(|\b(INSERT INTO|UPDATE \S+ SET|DELETE FROM)\b")
DELAY_SECS = 0.15
POLL_SECS = 0.05


class Cut(Enum):
    """When the client loses its connection."""

    BEFORE = "before the request"
    DURING = "during the commit"
    AFTER = "after the commit"
    DELAYED = "with a delayed request"
    """The request reaches the server after the client has had time to resend it."""


class CuttingProxy(ThreadingUnixStreamServer):
    """Forwards from a socket in `directory` to one in `target`. `choose` returns the cut for each commit, if any."""

    request_queue_size = 128

    def __init__(self, target: Path, choose: Callable[[], Cut | None] = lambda: None) -> None:
        self.directory = Path(tempfile.mkdtemp(prefix="telha-proxy-"))
        self.choose = choose
        self.cuts: Counter[Cut] = Counter()
        self._target = target
        self._lock = threading.Lock()
        self._closing = threading.Event()
        super().__init__(str(self.directory / SOCKET_NAME), None)

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=[POLL_SECS]).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._closing.set()
        self.shutdown()
        self.server_close()
        shutil.rmtree(self.directory)

    def finish_request(self, client: socket.socket, _: object) -> None:
        with socket.socket(socket.AF_UNIX) as server, selectors.DefaultSelector() as selector, suppress(OSError):
            server.connect(str(self._target / SOCKET_NAME))
            server.sendall(_read_sized(client))  # the startup message has no type byte
            session = _Session(client, server)
            for side in (client, server):
                selector.register(side, selectors.EVENT_READ)
            while not self._closing.is_set():
                for key, _events in selector.select(POLL_SECS):
                    if key.fileobj is server:
                        client.sendall(session.read_reply())
                        continue
                    request, commits = session.read_request()
                    if commits and (cut := self._next_cut()):
                        self._cut(session, request, cut)
                        return
                    server.sendall(request)

    def _next_cut(self) -> Cut | None:
        with self._lock:
            if cut := self.choose():
                self.cuts[cut] += 1
            return cut

    def _cut(self, session: _Session, request: bytes, cut: Cut) -> None:
        if cut is Cut.DELAYED:
            session.client.shutdown(socket.SHUT_RDWR)
            self._closing.wait(DELAY_SECS)
        if cut is not Cut.BEFORE:
            session.server.sendall(request)
        if cut in (Cut.AFTER, Cut.DELAYED):
            while not session.read_reply().startswith(b"Z"):
                pass


class _Session:
    """Follows enough of the wire protocol to know which requests commit."""

    def __init__(self, client: socket.socket, server: socket.socket) -> None:
        self.client, self.server = client, server
        self._prepared: dict[bytes, bytes] = {}
        self._in_transaction = False

    def read_reply(self) -> bytes:
        message = _read_message(self.server)
        if message.startswith(b"Z"):  # ReadyForQuery
            self._in_transaction = not message.endswith(b"I")
        return message

    def read_request(self) -> tuple[bytes, bool]:
        request = statement = b""
        while True:
            message = _read_message(self.client)
            request += message
            kind, fields = message[:1], message[5:].split(b"\0", 2)
            if kind == b"P":  # Parse
                self._prepared[fields[0]] = fields[1]
            elif kind == b"B":  # Bind
                statement += self._prepared.get(fields[1], b"")
            elif kind == b"Q":  # Query
                statement = fields[0]
            if kind not in b"PBDE":  # these wait for a Sync
                return request, statement == b"COMMIT" if self._in_transaction else bool(WRITE.search(statement))


def _read_message(side: socket.socket) -> bytes:
    return _read(side, 1) + _read_sized(side)


def _read_sized(side: socket.socket) -> bytes:
    length = _read(side, 4)
    return length + _read(side, int.from_bytes(length) - 4)


def _read(side: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        if not (part := side.recv(size - len(data))):
            raise ConnectionResetError
        data += part
    return data
