"""Kills the leader of a three-node Patroni cluster in strict synchronous mode, and leaves the failover to Patroni.

Patroni and etcd need TCP, so the nodes also listen on free loopback ports. The pass criteria are those of workload.py.
"""

from __future__ import annotations

import json
import secrets
import signal
import socket
import time
from contextlib import ExitStack
from http.client import HTTPConnection

from tests.postgres.programs import bin_directory, find_program
from tests.postgres.servers import FAST_SETTINGS, SUPERUSER, Daemon, kill_postgres, url_of
from tests.torture.harness import Harness, Request, Result
from tests.torture.postgres.workload import Workload

CLUSTER = {"ttl": 20, "loop_wait": 2, "retry_timeout": 8, "synchronous_mode": True, "synchronous_mode_strict": True}


def _free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"127.0.0.1:{listener.getsockname()[1]}"


def _is_ok(address: str, path: str) -> bool:
    connection = HTTPConnection(address, timeout=30)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == 200
    finally:
        connection.close()


class Etcd(Daemon):
    stop_signal = signal.SIGKILL

    def start(self) -> None:
        self.address, peer = _free_address(), f"http://{_free_address()}"
        self.process = self._spawn(
            find_program("etcd"),
            f"--listen-client-urls=http://{self.address}",
            f"--advertise-client-urls=http://{self.address}",
            f"--listen-peer-urls={peer}",
            f"--initial-advertise-peer-urls={peer}",
            f"--initial-cluster=default={peer}",
        )
        self.wait_until(lambda: _is_ok(self.address, "/health"))


class Node(Daemon):
    """Patroni and the server that it manages."""

    stop_signal = signal.SIGTERM

    def __init__(self, etcd: Etcd, password: str) -> None:
        super().__init__()
        self.api, address = _free_address(), _free_address()
        self.port = address.partition(":")[2]
        superuser = {"username": SUPERUSER, "password": password}
        self._config = {
            "scope": "queue",
            "name": f"node{self.port}",
            "etcd3": {"host": etcd.address},
            "restapi": {"listen": self.api, "authentication": superuser},
            "watchdog": {"mode": "off"},
            "bootstrap": {"dcs": CLUSTER, "initdb": ["no-sync", {"encoding": "UTF8"}]},
            "postgresql": {
                "listen": address,
                "bin_dir": str(bin_directory()),
                "data_dir": str(self.directory / "data"),
                "authentication": {"superuser": superuser, "replication": superuser | {"username": "replicator"}},
                "pg_hba": ["local all all trust", "host all,replication all 127.0.0.1/32 scram-sha-256"],
                "basebackup": [{"checkpoint": "fast"}, "no-sync"],
                "remove_data_directory_on_diverged_timelines": True,
                "parameters": FAST_SETTINGS | {"unix_socket_directories": str(self.directory)},
            },
        }

    def start(self) -> None:
        self.process = self._spawn(find_program("patroni"), self._write("patroni.yml", [json.dumps(self._config)]))
        self.wait_until(lambda: _is_ok(self.api, "/read-only"))

    def kill(self) -> None:
        """Kill Patroni and its server, as if their machine had failed."""
        self.stop(signal.SIGKILL)
        kill_postgres(self.directory / "data")


def run(request: Request) -> Result:
    with Etcd() as etcd, ExitStack() as stack:
        password = secrets.token_hex()
        nodes = [stack.enter_context(Node(etcd, password)) for _ in range(3)]
        ports = ",".join(node.port for node in nodes)
        url = url_of(*(node.directory for node in nodes), port=ports, target_session_attrs="read-write")
        workload = Workload(url, request)
        outages_secs = []
        with workload.running(url):
            while workload.advance(16) and len(outages_secs) < request.cycles:
                for node in nodes:
                    if node.process.poll() is not None:
                        node.start()
                etcd.wait_until(lambda: any(_is_ok(node.api, "/synchronous") for node in nodes))
                next(node for node in nodes if _is_ok(node.api, "/primary")).kill()
                killed_at = time.monotonic()
                workload.advance()
                outages_secs.append(round(time.monotonic() - killed_at))
        return workload.verify(len(outages_secs), {"longest outage (s)": max(outages_secs, default=0)})


HARNESS = Harness(
    name="pg-patroni",
    description="Kills the leader of a Patroni cluster",
    unit="failovers",
    ci=0,
    nightly=1,
    run=run,
    metrics=("longest outage (s)",),
)
