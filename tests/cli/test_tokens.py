"""`telha token`, and other commands that cannot use a server."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue.cli import exits
from telha_queue.queue import Queue

pytestmark = pytest.mark.quick

Telha = Callable[..., Result]


@pytest.fixture(autouse=True)
def _queue(path: Path) -> None:
    Queue.open(path).close()


def test_create_prints_only_the_secret(telha: Telha) -> None:
    result = telha("token", "create", "alice", "--all-scopes")
    assert (result.exit_code, len(result.stdout.splitlines()), result.stderr) == (0, 1, "")


@pytest.mark.parametrize(
    "args",
    ["token create ci --all-scopes", "token list", "token revoke ci", "info", "recover"],
    ids=lambda args: args,
)
def test_directory_commands_reject_server(telha: Telha, args: str, monkeypatch: pytest.MonkeyPatch) -> None:
    server = "unix:/nowhere/telha.sock"
    for argv in ((*args.split(), "--server", server), ("--server", server, *args.split())):
        result = telha(*argv)
        assert result.exit_code == exits.USAGE
        assert "needs the queue directory; pass --path DIR instead of --server" in result.stderr
    monkeypatch.setenv("TELHA_SERVER", server)
    assert "TELHA_SERVER" not in telha(*args.split()).stderr  # TELHA_QUEUE_PATH is still set
    monkeypatch.delenv("TELHA_QUEUE_PATH")
    result = telha(*args.split())
    assert result.exit_code == exits.USAGE
    assert "pass --path DIR instead of TELHA_SERVER" in result.stderr
