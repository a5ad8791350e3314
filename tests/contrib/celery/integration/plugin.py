"""The pytest plugin with which scripts/test-celery.sh runs Celery's tests. Each process gets a queue and a Redis."""

from __future__ import annotations

import os
import signal
import socket
import sys
import tomllib
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from telha_queue.contrib.celery import close_queues
from tests.owners import end_owners
from tests.postgres.programs import find_program
from tests.postgres.servers import Daemon, Server

EXCLUSIONS = tomllib.loads(Path(__file__).with_name("exclusions.toml").read_text())
LOOPBACK = "127.0.0.1"
TIMED = ("_fail_multiple", "test_revoked_by_headers")
"""Parts of the names of tests with tight deadlines, on Redis too. They run last and are repeated if they fail."""


class Redis(Daemon):
    """The side channel through which Celery's test tasks report. They cannot use a unix socket."""

    stop_signal = signal.SIGKILL

    def start(self) -> None:
        with socket.create_server((LOOPBACK, 0)) as probe:
            self.port = probe.getsockname()[1]
        self.process = self._spawn(find_program("redis-server"), "--bind", LOOPBACK, "--port", self.port, "--save", "")
        self.wait_until(lambda: "Ready to accept connections" in self.log.read_text())


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--store", choices=["directory", "postgres", "redis"], help="the broker and result backend")


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    """Start the servers before Celery's conftest.py reads their addresses."""
    stack, store = ExitStack(), early_config.known_args_namespace.store
    early_config.add_cleanup(stack.close)
    port = stack.enter_context(Redis()).port
    if store == "directory":
        folder = stack.enter_context(TemporaryDirectory(prefix="telha-"))
        stack.callback(end_owners, folder)
        url = f"telha://{folder}/queue"
    elif store == "postgres":
        if "PYTEST_XDIST_WORKER" not in os.environ:  # the workers share their controller's server
            os.environ["TEST_POSTGRES"] = stack.enter_context(Server()).url()
        url = f"telha+{os.environ['TEST_POSTGRES']}&schema=celery_{os.getpid()}"
    else:
        url = f"redis://{LOOPBACK}:{port}"
    stack.callback(close_queues)
    for name in [name for name in os.environ if name.startswith("CELERY_")]:  # they override an app's settings
        del os.environ[name]
    os.environ.update(TEST_BROKER=url, TEST_BACKEND=url, REDIS_HOST=LOOPBACK, REDIS_PORT=str(port), C_FORCE_ROOT="1")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in [item for item in items if any(part in item.name for part in TIMED)]:
        item.add_marker(pytest.mark.flaky(reruns=4, reruns_delay=5), append=False)
        items.remove(item)
        items.append(item)
    for reason, names in EXCLUSIONS.items():
        for item in items:
            if item.path.name in names or getattr(item, "originalname", None) in names:
                item.add_marker(pytest.mark.skip(reason=reason))


def pytest_collection_finish() -> None:
    """Keep the tests away from any server that the developer runs on a default port."""
    own = LOOPBACK, int(os.environ["REDIS_PORT"])

    def check(event: str, args: tuple[Any, ...]) -> None:
        if event == "socket.connect" and isinstance(args[1], tuple) and args[1] != own:
            raise RuntimeError(f"a test may connect only to {own}, not to {args[1]}; add it to exclusions.toml")

    sys.addaudithook(check)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    reasons = [report.longrepr[2] for report in terminalreporter.stats.get("skipped", [])]
    for reason in sorted(set(reasons)):
        terminalreporter.line(f"{reasons.count(reason):3} {reason}")
