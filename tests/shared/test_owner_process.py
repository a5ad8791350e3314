"""The background owner's isolation from the application that starts it."""

import errno
import os
import resource
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import Mock

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.errors import ConfigError, StorageError
from telha_queue.shared import inheritance, spawn
from telha_queue.shared.election import LOG_NAME
from telha_queue.shared.owner import MAX_LOG_BYTES
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.owners import owner_pids, wait_exit
from tests.polling import wait_until

HANGING_OWNER = """
import os, runpy, sys, threading
bootstrap, chmod = runpy.run_path({bootstrap!r}), os.chmod
os.chmod = lambda path, mode: threading.Event().wait() if path.endswith("made") else chmod(path, mode)
bootstrap["_detach"]()
bootstrap["main"](sys.argv[2:])
"""
"""A bootstrap script for an owner whose snapshots never finish."""
DYING_OWNER = """
import faulthandler, os, runpy, sys
def fail():
    {failure}
bootstrap, faulthandler.enable = runpy.run_path({bootstrap!r}), fail
bootstrap["_detach"]()
bootstrap["main"](sys.argv[2:])
"""
"""A bootstrap script for an owner that fails once its output goes to the log."""


@pytest.mark.linux(tool="/proc")
def test_owner_inherits_nothing_from_the_application(shared_path, tmp_path, monkeypatch):
    for name in ("json", "logging", "sitecustomize", "telha_queue"):
        (tmp_path / f"{name}.py").write_text("raise SystemExit('imported from the application')")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    monkeypatch.setattr(sys, "executable", str(tmp_path / "uwsgi"))
    reader, writer = os.pipe2(os.O_NONBLOCK)  # inheritable
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGQUIT})
    try:
        queue = Queue.open(shared_path.name, FAST_CONFIG, shared=True)
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)
        os.close(writer)
    with queue, open(reader, "rb") as pipe:
        assert pipe.read() == b""
        [pid] = owner_pids(shared_path)
        log = str(shared_path.resolve() / LOG_NAME)
        links = [os.readlink(f"/proc/{pid}/{name}") for name in ("cwd", "fd/0", "fd/1", "fd/2")]
        assert links == ["/", os.devnull, log, log]
        assert os.getsid(pid) not in (os.getsid(0), pid)  # only a session leader can acquire a terminal
        status = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
        assert not int(status["SigBlk"], 16) & 1 << (signal.SIGQUIT - 1)


@pytest.mark.quick
def test_starting_owner_is_never_in_the_application_process_group(tmp_path, monkeypatch):
    try:
        spawn.wait(os.posix_spawnp("true", ["true"], {}, setsid=True))
    except NotImplementedError:
        pytest.skip("this Python cannot spawn into a new session")
    (tmp_path / "group.py").write_text("import os; print(os.getpgrp())")
    monkeypatch.setattr(spawn, "BOOTSTRAP", str(tmp_path / "group.py"))
    with (tmp_path / "output").open("w") as output:
        spawn.wait(pid := spawn.start_detached("unused", "unused", output.fileno(), output.fileno()))
    assert int((tmp_path / "output").read_text()) == pid


def test_signalled_owner_exits_with_its_last_client(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        [pid] = owner_pids(shared_path)
        for number in (signal.SIGHUP, signal.SIGUSR1, signal.SIGINT, signal.SIGTERM):
            os.kill(pid, number)
        queue.enqueue(Scope.named("acme"), "mail", b"")
    wait_exit(pid)
    assert "exiting: " in (shared_path / LOG_NAME).read_text()


def test_signalled_owner_hands_over_and_no_call_or_lease_is_lost(shared_path):
    config = FAST_CONFIG.replace(reaper_interval_secs=0.1, lease_grace_secs=1)
    with Queue.open(shared_path, config, shared=True) as queue, ThreadPoolExecutor(1) as threads:
        [pid] = owner_pids(shared_path)
        queue.enqueue(Scope.SYSTEM, "held")
        lease = queue.lease_next(Scope.SYSTEM, worker_id="w", lease_ttl_secs=1)
        [held] = queue.keeper().hold([lease])
        waiting = threads.submit(queue.lease_next, Scope.SYSTEM, "awaited", worker_id="w", wait_secs=TIMEOUT_SECS)
        os.kill(pid, signal.SIGTERM)
        enqueued = []
        wait_until(lambda: enqueued.append(queue.enqueue(Scope.SYSTEM, "mail")) or pid not in owner_pids(shared_path))
        assert queue.enqueue(Scope.SYSTEM, "awaited").job_id == waiting.result().job_id
        assert (held.over, queue.complete(lease).lease_generation) == (None, 1)
        assert queue.counts()[JobState.PENDING] == len(enqueued)
    assert "exiting: received a stop signal" in (shared_path / LOG_NAME).read_text()


def test_slow_call_does_not_delay_the_handover_and_is_resent(shared_path, tmp_path, monkeypatch):
    (script := tmp_path / "hanging.py").write_text(HANGING_OWNER.format(bootstrap=spawn.BOOTSTRAP))
    with monkeypatch.context() as patch:
        patch.setattr(spawn, "BOOTSTRAP", str(script))
        queue = Queue.open(shared_path, FAST_CONFIG, shared=True)
    with queue, ThreadPoolExecutor(1) as threads:
        [pid] = owner_pids(shared_path)
        queue.enqueue(Scope.SYSTEM, "mail")
        (backup := tmp_path / "backup").mkdir()
        report = threads.submit(queue.snapshot, backup / "nightly")
        wait_until(lambda: list(backup.glob("*/*/made")))
        wait_exit(pid, signal.SIGTERM)
        assert report.result().directory == backup / "nightly"
        assert os.listdir(backup) == ["nightly"]
        assert queue.counts()[JobState.PENDING] == 1


def test_log_is_rotated(shared_path):
    Queue.open(shared_path, FAST_CONFIG).close()
    (shared_path / LOG_NAME).write_bytes(old := b"x" * (MAX_LOG_BYTES + 1))
    with Queue.open(shared_path, FAST_CONFIG, shared=True):
        assert (shared_path / f"{LOG_NAME}.1").read_bytes() == old
        assert (shared_path / LOG_NAME).read_text().endswith(f"serving {shared_path.resolve()}\n")


def test_missing_interpreter_is_reported(shared_path, tmp_path, monkeypatch):
    for name in ("exec_prefix", "base_exec_prefix", "executable"):
        monkeypatch.setattr(sys, name, str(tmp_path / "uwsgi"))
    with pytest.raises(ConfigError, match=r"bin/python3\S+ is missing"):
        Queue.open(shared_path, shared=True)


def test_output_of_an_owner_that_cannot_start_is_reported(shared_path, tmp_path, monkeypatch):
    (tmp_path / "broken.py").write_text("raise ImportError('librocksdb.so is missing')")
    monkeypatch.setattr(spawn, "BOOTSTRAP", str(tmp_path / "broken.py"))
    with pytest.raises(StorageError, match=r"(?s)failed to start: .*librocksdb.so is missing"):
        Queue.open(shared_path, shared=True)


@pytest.mark.parametrize(
    ("failure", "message"),
    [
        ("os.kill(os.getpid(), 9)", r"it ended with signal SIGKILL \(check the memory limit\); it printed nothing$"),
        ("print('no luck', file=sys.stderr); os._exit(3)", "it ended with exit code 3; its last output was: no luck$"),
        ("1 / 0", "(?s)it ended with exit code 1; its last output was: .*ZeroDivisionError"),
    ],
    ids=["signal", "exit", "exception"],
)
def test_death_of_a_starting_owner_is_explained(shared_path, tmp_path, monkeypatch, failure, message):
    (script := tmp_path / "dying.py").write_text(DYING_OWNER.format(bootstrap=spawn.BOOTSTRAP, failure=failure))
    monkeypatch.setattr(spawn, "BOOTSTRAP", str(script))
    monkeypatch.setattr("telha_queue.shared.launch._MAX_CRASHES", 2)  # the first one's output must not be repeated
    with pytest.raises(StorageError, match=message):
        Queue.open(shared_path, FAST_CONFIG, shared=True)


@pytest.mark.quick
def test_owner_makes_no_call_that_would_change_nothing(monkeypatch):
    attempts = []
    monkeypatch.setattr(inheritance, "_attempt", lambda function, *arguments: attempts.append(function))
    monkeypatch.setattr(inheritance, "Path", lambda path: Path("/nonexistent"))
    monkeypatch.setattr(inheritance, "_SYS_IOPRIO", {})
    monkeypatch.setattr(
        resource,
        "getrlimit",
        lambda number: (4096 if number == resource.RLIMIT_NOFILE else resource.RLIM_INFINITY,) * 2,
    )
    for name in ("umask", "getpriority", "sched_getscheduler", "sched_getaffinity"):
        monkeypatch.setattr(os, name, lambda *arguments: 0, raising=False)
    inheritance.reset_resources()
    assert attempts == []


@pytest.mark.linux
def test_client_that_adopts_orphans_accumulates_no_zombies(shared_path):
    program = """if True:
        import ctypes, os, sys
        from telha_queue.shared.launch import Launcher

        PR_SET_CHILD_SUBREAPER = 36
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        launcher = Launcher(sys.argv[1], None)
        pid = launcher.connect().greeting.pid
        os.kill(pid, 9)
        os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)
        launcher.connect()
        assert os.waitpid(-1, os.WNOHANG) == (0, 0)
    """
    subprocess.run([sys.executable, "-c", program, shared_path], check=True, timeout=TIMEOUT_SECS)


def test_owner_that_dies_before_reading_its_request_is_explained(shared_path, tmp_path, monkeypatch):
    (tmp_path / "broken.py").write_text("raise SystemExit('no luck')")
    monkeypatch.setattr(spawn, "BOOTSTRAP", str(tmp_path / "broken.py"))
    monkeypatch.setattr("socket.socket.shutdown", Mock(side_effect=OSError(errno.ENOTCONN, "as on macOS")))
    with pytest.raises(StorageError, match="no luck"):
        Queue.open(shared_path, shared=True)
