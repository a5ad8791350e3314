"""A build without RocksDB, and what other platforms refuse. scripts/platforms/ checks the real builds."""

import errno
import fcntl
import os
import subprocess
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

import telha_queue
from telha_queue import App, Queue
from telha_queue._internal import platform
from telha_queue._internal.process import pidfd_open
from telha_queue.copying import copy_queue
from telha_queue.errors import ConfigError
from telha_queue.server.address import Address
from telha_queue.server.tokens import Tokens
from telha_queue.worker.monitoring.health import HealthServer
from telha_queue.worker.monitoring.status_client import fetch_status
from telha_queue.worker.processes import memory_limit

SMOKE = Path(__file__).parents[1] / "platforms/smoke.py"
URL = "postgresql://ann:secret@/jobs?host=/nonexistent"
HIDE_ROCKSDB = """
import sys
sys.modules.update({f"telha_queue._internal.{name}": None for name in ("_rocks", "_loop", "_channel", "_pool")})
"""
DIRECTORY_COMMANDS = """
import telha_queue.client.connecting, telha_queue.server.grpc.listener
from click.testing import CliRunner
from telha_queue.cli.app import telha

for command in sys.argv[1:]:
    result = CliRunner().invoke(telha, command, catch_exceptions=False)
    print(result.exit_code, result.stderr.strip())
"""
REFUSAL = (
    "queue directories are not available in this build, which has no RocksDB; "
    "use PostgreSQL (postgresql://HOST/DATABASE) or a server (HOST:PORT)"
)


def test_commands_without_rocksdb_refuse_a_directory(tmp_path):
    names = "stats", "info", "doctor", "serve --create", "fsck", "recover", "token list", "snapshot old"
    commands = [*(f"{name} --path jobs" for name in names), "restore old jobs", f"copy jobs {URL}"]
    program = [sys.executable, "-c", HIDE_ROCKSDB + DIRECTORY_COMMANDS, *commands]
    lines = subprocess.check_output(program, cwd=tmp_path, text=True).splitlines()
    assert lines == [f"2 telha: jobs: {REFUSAL}"] * len(commands)
    assert os.listdir(tmp_path) == []


@pytest.mark.timeout(300)
def test_smoke_test_passes_without_rocksdb(tmp_path, postgres_url):
    (tmp_path / "sitecustomize.py").write_text(HIDE_ROCKSDB)
    command = [sys.executable, SMOKE, "--server", postgres_url]
    subprocess.run(command, env={**os.environ, "PYTHONPATH": str(tmp_path)}, check=True)


@pytest.mark.quick
def test_library_without_rocksdb_refuses_a_directory(monkeypatch, tmp_path):
    monkeypatch.setattr(platform, "has_rocksdb", lambda: False)
    path = tmp_path / "jobs"
    for call, prefix in [
        (lambda: Queue.open(path), f"{path}: "),
        (lambda: App(path).queue, f"{path}: "),
        (lambda: Tokens(path), f"{path}: "),
        (lambda: telha_queue.restore(tmp_path, path), f"{path}: "),
        (lambda: copy_queue(URL, path), f"{path}: "),
        (lambda: Queue.open(URL), ""),
    ]:
        with pytest.raises(ConfigError) as raised:
            call()
        assert str(raised.value) == prefix + REFUSAL
    assert telha_queue.build_info() == {"telha_queue": telha_queue.__version__}


@pytest.mark.quick
@pytest.mark.parametrize(
    "use",
    [telha_queue.connect, fetch_status, lambda text: Address.parse(text, "."), lambda text: HealthServer(0, text, 0)],
)
def test_windows_refuses_unix_sockets(monkeypatch, tmp_path, use):
    monkeypatch.setattr(platform, "IS_WINDOWS", True)
    with pytest.raises(ConfigError, match="not available on Windows; use HOST:PORT"):
        use(f"unix:{tmp_path}/socket")


@pytest.mark.quick
def test_only_linux_has_a_memory_limit(monkeypatch):
    monkeypatch.setattr(memory_limit, "IS_LINUX", False)
    with pytest.raises(ConfigError, match="only on Linux; use --max-tasks"):
        memory_limit.MemoryLimit(1 << 30, list)


@pytest.mark.quick
def test_macos_never_makes_the_system_call_of_pidfd_open(monkeypatch):
    monkeypatch.setattr(sys, "platform", "darwin")
    with pytest.raises(OSError, match="only Linux"):
        pidfd_open(os.getpid())


@pytest.mark.quick
def test_macos_falls_back_to_fsync_only_where_a_full_sync_is_unsupported(monkeypatch):
    monkeypatch.setattr(sys, "platform", "darwin")
    monkeypatch.setattr(fcntl, "F_FULLFSYNC", 51, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", Mock(side_effect=[0, OSError(errno.ENOTSUP, ""), OSError(errno.EIO, "lost")]))
    monkeypatch.setattr(os, "fsync", Mock())
    platform.fsync(10)
    platform.fsync(11)
    with pytest.raises(OSError, match="lost"):
        platform.fsync(12)
    os.fsync.assert_called_once_with(11)
