"""Waiting for a process that holds a lock of the election file and does not run."""

import os
import signal
import subprocess
import sys
from contextlib import ExitStack, closing

import pytest

from telha_queue import Queue
from telha_queue._internal.platform import IS_LINUX
from telha_queue.cli import sharing
from telha_queue.errors import ServerUnreachable, StoreLocked
from telha_queue.shared import election
from telha_queue.shared.election import ElectionFile, Lock, Poller
from telha_queue.shared.launch import Launcher
from telha_queue.shared.owner import borrow, take_over
from tests.conftest import FAST_CONFIG
from tests.polling import wait_until

HOLDER = """
import sys
from telha_queue.shared import election, owner
election._HEARTBEAT_SECS = 0.01
path, *locks = sys.argv[1:]
if locks == ["command"]:
    queue = owner.borrow(path, create=True)
else:
    file = election.ElectionFile.open(election.open_directory(path, True))
    assert all(file.try_lock(election.Lock[name]) for name in locks)
print(flush=True)
sys.stdin.read()
"""
OPENERS = {
    "client": lambda path: Queue.open(path, shared=True),
    "command": lambda path: borrow(path, create=True),
    "server": take_over,
}


def held_by(holder):
    """Only Linux reveals which process holds a lock."""
    return f"held by {holder}, which has" if IS_LINUX else "held by a process that has telha.shared open"


@pytest.fixture
def hold(shared_path, monkeypatch):
    """hold(*locks): start a process that holds the locks and waits for input. Others then give up on it soon."""
    with ExitStack() as stack:

        def start(*locks, suspends=True):
            command = [sys.executable, "-c", HOLDER, shared_path, *locks]
            process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            stack.callback(process.kill)
            assert process.stdout.readline()
            if suspends:
                process.send_signal(signal.SIGSTOP)
                os.waitpid(process.pid, os.WUNTRACED)
            monkeypatch.setattr(election, "TIMEOUT_SECS", 0.1)
            return process.pid

        yield start


@pytest.mark.parametrize(
    "locks", ["command", "MUTEX", "OWNER", pytest.param("MUTEX BUSY", marks=pytest.mark.linux)]
)  # the last is an earlier release's command
def test_suspended_holder_is_named(shared_path, hold, locks):
    pid = hold(*locks.split())
    for opener in OPENERS.values():
        with pytest.raises(ServerUnreachable, match=held_by(rf"suspended process {pid} \('python[^)]*\)")):
            opener(shared_path)


def test_command_that_is_blocked_on_a_pipe_is_named(shared_path, hold):
    pid = hold("command", suspends=False)
    with pytest.raises(ServerUnreachable, match=held_by(rf"process {pid} \S+")):
        Queue.open(shared_path, shared=True)


def test_holder_is_named_instead_of_the_owner_that_waits_for_it(shared_path, hold):
    with closing(Launcher(shared_path, FAST_CONFIG, passive=True)) as monitor:
        monitor.connect().close()
        pid = hold("MUTEX")
        monitor.connect().close()  # an established client needs no lock
        for opener, error in ((OPENERS["client"], ServerUnreachable), (Queue.open, StoreLocked)):
            with pytest.raises(error, match=held_by(rf"suspended process {pid} \S+")):
                opener(shared_path)


@pytest.mark.quick
def test_heartbeat_extends_the_wait_and_its_absence_ends_it(shared_path, monkeypatch):
    monkeypatch.setattr(election, "TIMEOUT_SECS", 0)
    monkeypatch.setattr(election, "find_holders", lambda *_: [])
    directory = election.open_directory(shared_path, create=True)
    poller = Poller(directory)
    with ElectionFile.open(directory) as file:
        file.try_lock(Lock.HEARTBEAT)
        file.try_lock(Lock.BUSY)
        for second in range(1, 4):
            os.utime(file.fileno(), (second, second))
            poller.pause()
        with pytest.raises(ServerUnreachable, match=held_by("a process in another container or of another user")):
            poller.pause()


@pytest.mark.parametrize("needs_cpu", [False, True])
def test_running_holder_has_a_heartbeat(shared_path, monkeypatch, needs_cpu):
    monkeypatch.setattr(election, "_HEARTBEAT_SECS", 0.01)
    directory = election.open_directory(shared_path, create=True)
    with ElectionFile.open(directory) as file, ElectionFile.open(directory) as other:
        file.begin_busy(needs_cpu=needs_cpu)
        for _ in range(3):
            os.utime(other.fileno(), (0, 0))
            wait_until(lambda: os.fstat(other.fileno()).st_mtime, poll_secs=0)  # macOS ignores brief wakeups
        assert other.is_locked(Lock.HEARTBEAT)
        file.end_busy()
        assert not any(map(other.is_locked, Lock))


def test_finished_command_gives_up_early_on_a_suspended_owner(shared_path, hold, monkeypatch):
    hold("OWNER")
    monkeypatch.setattr(election, "TIMEOUT_SECS", 3600)
    monkeypatch.setattr(sharing, "_OWNER_EXIT_SECS", 0.1)
    sharing._stop_idle_owner(str(shared_path))
