"""Queues of each type for the Celery tests, and real workers."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import pytest
from celery import Celery
from kombu import pools

from telha_queue import Queue, Scope, connect
from telha_queue.contrib.celery import close_queues
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests import polling
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS, TMPFS, tmpfs_has_room
from tests.owners import end_owners

ROOT = Path(__file__).resolve().parents[3]
SCOPE, CONTROL_SCOPE = Scope.named("celery"), Scope.named("celery.control")
STORES = ("directory", "server", "postgres")


class Broker(NamedTuple):
    url: str
    queue: Queue
    """The same queue, as an operator sees it."""
    folder: Path


@contextmanager
def open_broker(store: str, request: pytest.FixtureRequest) -> Iterator[Broker]:
    """Create an empty queue. A server listens on TCP and requires a token without the admin permission."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="telha-", dir=TMPFS if tmpfs_has_room() else None)))
        path = folder / "queue"
        stack.callback(end_owners, folder)
        if store == "directory":
            url, queue = f"telha://{path}", stack.enter_context(Queue.open(path, FAST_CONFIG, shared=True))
        elif store == "postgres":
            postgres = request.getfixturevalue("postgres")
            address = postgres.url(schema=stack.enter_context(postgres.schema()))
            url, queue = f"telha+{address}", stack.enter_context(connect(address))
        else:
            queue = stack.enter_context(Queue.open(path, FAST_CONFIG))
            token = Tokens(path).create("celery", None, set(Permission) - {Permission.ADMIN})
            grpc = "127.0.0.1:0" if store == "server" else "unix:telha.sock"
            server = stack.enter_context(Server(queue, path, ServerSettings(grpc=grpc, http=None, grace_secs=1)))
            url = f"telha://:{token}@{server.listeners[-1].address}"
            url = url if store == "server" else f"telha+unix://{path}/telha.sock"
        stack.callback(close_queues)
        yield Broker(url, queue, folder)


@contextmanager
def client_app(url: str, **settings: object) -> Iterator[Celery]:
    """Create an app, and make it the one that the shared tasks use."""
    with Celery(broker=url, backend=url) as app:
        app.conf.update(settings)
        try:
            yield app
        finally:
            pools.reset()


@contextmanager
def run_worker(broker: Broker, *flags: str, **settings: object) -> Iterator[subprocess.Popen]:
    """Run `celery worker` in its own process group. Its output goes to the test's."""
    environment = os.environ | {
        "CELERY_BROKER_URL": broker.url,
        "CELERY_RESULT_BACKEND": broker.url,
        "TEST_CELERY_SETTINGS": json.dumps(settings),
        "C_FORCE_ROOT": "1",
    }
    command = [sys.executable, "-m", "celery", "--app", "tests.contrib.celery.tasks", "worker", *flags]
    with subprocess.Popen(command, cwd=ROOT, env=environment, start_new_session=True) as worker:
        try:
            yield worker
        finally:
            kill(worker)


def kill(worker: subprocess.Popen) -> None:
    """Send SIGKILL to a worker and its pool."""
    if worker.returncode is None:
        with suppress(ProcessLookupError):
            os.killpg(worker.pid, signal.SIGKILL)
        worker.wait()


wait_until = partial(polling.wait_until, timeout_secs=2 * TIMEOUT_SECS, poll_secs=0.02)
