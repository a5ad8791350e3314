"""The overview's lane table, which requires access to all scopes."""

from __future__ import annotations

from pathlib import Path

import pytest

from telha_queue.errors import ConfigError
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.server.tokens import Tokens
from telha_queue.worker import Job, Lane, Worker, task
from tests.conftest import TIMEOUT_SECS
from tests.pages.client import DashboardClient

pytestmark = pytest.mark.quick


@task("mail")
def send(job: Job) -> None:
    pass


def test_overview_shows_worker_lanes(queue: Queue, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("telha_queue.server.pages.overview.LANES_TIMEOUT_SECS", TIMEOUT_SECS)
    reachable, unreachable = (f"unix:{directory}/{name}.sock" for name in ("at", "gone"))
    settings = ServerSettings(grpc=None, http="127.0.0.1:0", workers=(reachable, unreachable))
    lanes = [Lane("urgent", ["mail"], 2)]
    with (
        Worker(queue, tasks=[send], lanes=lanes, concurrency=3, worker_id="host-a:1", health=reachable),
        Server(queue, directory, settings) as server,
        DashboardClient(base_url=server.listeners[0].address, timeout=TIMEOUT_SECS) as client,
    ):
        page = client.get("/").text
        assert all(text in page for text in ("urgent", "host-a:1", "general"))
        assert page.count("unreachable") == 1
        assert "urgent" not in client.get("/?scope=acme").text
        token = Tokens(directory).create("bob", [Scope.named("acme")], [Permission.READ])
        response = client.get("/", headers={"Authorization": f"Bearer {token}"})
        assert response.status_code == 200
        assert "urgent" not in response.text


def test_invalid_worker_address_rejected_at_startup(queue: Queue, directory: Path) -> None:
    with pytest.raises(ConfigError, match="HOST:PORT or unix:PATH"):
        Server(queue, directory, ServerSettings(grpc=None, workers=("host-a",)))
