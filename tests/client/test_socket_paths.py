"""Unix sockets at long paths and at paths with URI syntax, and the permissions with which they are created."""

from __future__ import annotations

import asyncio
import os
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import connect, connect_async
from telha_queue._internal import unix_socket
from telha_queue._internal.platform import IS_LINUX
from telha_queue.client.address import ServerAddress
from telha_queue.errors import ConfigError
from tests.client.conftest import ACME, RestartableServer, run_life_cycle
from tests.client.test_local import record_grpc_calls
from tests.conftest import TIMEOUT_SECS

LONG = "d" * 200


@pytest.mark.parametrize(
    ("directory", "name"),
    [
        (LONG, "telha.sock"),
        ("a%41#b?c;d é", "%41#?;.sock"),
        ("a,b", "%41#?"),
        pytest.param("\udcff", "s", marks=pytest.mark.linux(tool="file names that are not UTF-8")),
    ],
)
def test_every_transport_serves(tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch, directory: str, name: str) -> None:
    served = RestartableServer(tmpfs_path / directory)

    async def count_jobs() -> int:
        async with connect_async(served.address) as queue:
            return len(await queue.list())

    with ExitStack() as stack:
        stack.callback(served.stop)
        served.start(grpc=f"unix:{name}", http="unix:http.sock")
        assert served.address == f"unix:{tmpfs_path}/{directory}/{name}"
        queue = stack.enter_context(connect(served.address))
        grpc_calls = record_grpc_calls(queue, monkeypatch)
        run_life_cycle(queue)
        assert grpc_calls == ([] if IS_LINUX else ["EnqueueMany"])  # a scope's first call is an RPC
        monkeypatch.undo()
        assert asyncio.run(count_jobs()) == 3
        with unix_socket.connect(f"{served.directory}/http.sock", TIMEOUT_SECS) as sock:
            sock.sendall(b"GET /healthz HTTP/1.0\r\n\r\n")
            assert sock.recv(12) == b"HTTP/1.1 200"
    assert [path for path in served.directory.iterdir() if not path.is_file()] == []


@pytest.mark.parametrize("form", ["unix:/{}/telha.sock", "unix://{}/telha.sock", "unix:telha.sock"])
def test_path_spellings(served: RestartableServer, monkeypatch: pytest.MonkeyPatch, form: str) -> None:
    monkeypatch.chdir(served.directory)
    with connect(form.format(served.directory)) as queue:
        assert queue.list() == []


def test_long_path_created_late_then_replaced(tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    served = RestartableServer(tmpfs_path / LONG)
    monkeypatch.setattr(ServerAddress, "preflight", lambda _: served.start())
    with ExitStack() as stack:
        stack.callback(served.stop)
        queue = stack.enter_context(connect(f"unix:{served.directory}/telha.sock"))
        queue.enqueue(ACME, "old")
        served.stop()
        served.directory.rename(tmpfs_path / "old")
        served.start()
        assert queue.list() == []


@pytest.mark.quick
def test_dead_socket_at_long_path_is_replaced(tmp_path: Path) -> None:
    (tmp_path / LONG).mkdir()
    path = str(tmp_path / LONG / "s")
    for _ in range(2):
        with unix_socket.SocketFile(path).listen():
            assert not unix_socket.is_dead_socket(path)
        assert unix_socket.is_dead_socket(path)


@pytest.mark.quick
def test_unusable_file_name_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="comma"):
        connect(f"unix:{tmp_path}/a,b")
    with pytest.raises(ConfigError, match=f"file name of at most {85 if IS_LINUX else 81} bytes"):
        connect(f"unix:{tmp_path}/{LONG}")


def test_socket_is_private_without_changing_umask(served: RestartableServer, monkeypatch: pytest.MonkeyPatch) -> None:
    served.stop()
    monkeypatch.setattr(os, "umask", lambda _: pytest.fail("the umask applies to every thread"))
    served.start()
    assert (served.directory / "telha.sock").stat().st_mode & 0o777 == 0o600
