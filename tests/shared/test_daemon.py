"""A program that closes every descriptor after opening a shared queue, as a daemon does."""

import gc
import os
import socket
import subprocess
import sys

import pytest

from telha_queue._internal.descriptors import Descriptor, unix_socket
from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.platform import O_PATH
from telha_queue.errors import InvalidPath
from telha_queue.shared.protocol import Channel
from tests.conftest import TIMEOUT_SECS

PROGRAM = """
import ctypes, gc, os, socket, sys, threading
from telha_queue import JobState, Queue, QueueConfig, Scope
from telha_queue.shared.launch import describe, is_in_use
path, fork, reuse = sys.argv[1:]
queue = Queue.open(path, QueueConfig(durability="os", lease_grace_secs=3600), shared=True)
def wait_for_renewal(lease):
    target_us = queue.now_us() + 200_000
    while queue.find(lease.job_id).lease_deadline < target_us:
        threading.Event().wait(0.01)
queue.enqueue(Scope.SYSTEM, "mail")
lease, keeper = queue.lease_next(Scope.SYSTEM, worker_id="w", lease_ttl_secs=0.1), queue.keeper()
[held] = keeper.hold([lease])
wait_for_renewal(lease)
if fork != "none" and {"python": os.fork, "c": ctypes.PyDLL(None).fork}[fork]():
    keeper.close()
    os._exit(os.waitstatus_to_exitcode(os.wait()[1]))
os.chdir("/")
os.closerange(3, 1024)
if reuse == "sockets":
    numbers = [end.detach() for _ in range(8) for end in socket.socketpair()]
else:
    numbers = [os.open(f"{path}.{n}", os.O_RDWR | os.O_CREAT) for n in range(16)]
files = [os.fstat(number) for number in numbers]

queue.enqueue(Scope.SYSTEM, "mail")
assert is_in_use(path)
if fork != "none":
    [held] = queue.keeper().hold([lease])
os.kill(describe(path).pid, 9)
wait_for_renewal(lease)
assert held.over is None
second = Queue.open(path, shared=True)
queue.close()
del queue, keeper, held, lease
gc.collect()
assert second.counts()[JobState.PENDING] == 1
second.close()

for number, file in zip(numbers, files):
    assert os.path.samestat(os.fstat(number), file) and os.fstat(number).st_size == 0
    os.write(number, b"x")
assert reuse != "sockets" or {os.read(number, 100) for number in numbers} == {b"x"}
"""


def take_number(number, path):
    """Close a descriptor behind its owner's back, and open another file with its number."""
    other = os.open(path, os.O_RDWR | os.O_CREAT)
    os.dup2(other, number)
    os.close(other)
    return open(number, "rb")


@pytest.mark.parametrize("reuse", ["sockets", "files"])
@pytest.mark.parametrize("fork", ["none", "python", "c"])
def test_daemon_reconnects_and_keeps_its_own_descriptors(shared_path, fork, reuse):
    path = shared_path.with_name("q" * 120)  # too long for a socket address
    command = [sys.executable, "-Wignore::DeprecationWarning", "-c", PROGRAM, path, fork, reuse]
    result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_SECS, check=False)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.quick
@pytest.mark.parametrize("ending", ["close", "collect", "call"])
def test_socket_leaves_a_reused_number_alone(tmp_path, ending):
    sock = unix_socket()
    channel = Channel(sock)
    with take_number(sock.fileno(), tmp_path / "file") as file:
        if ending == "close":
            with pytest.raises(OSError, match="Bad file descriptor"):
                sock.shutdown(socket.SHUT_RDWR)
            sock.close()
        elif ending == "call":
            with pytest.raises(ConnectionError, match="has closed the connection's descriptor"):
                channel.call("now_us", ())
        del sock, channel
        assert file.read() == b""


@pytest.mark.parametrize("patch", ["gevent.monkey.patch_all", "eventlet.monkey_patch"])
def test_green_socket_leaves_a_reused_number_alone(patch):
    pytest.importorskip(module := patch.rpartition(".")[0])
    program = f"""if True:
        import os, {module}
        from telha_queue._internal.descriptors import unix_socket
        {patch}()
        kept, lost = unix_socket(), unix_socket()
        numbers = kept.fileno(), lost.fileno()
        os.dup2(0, lost.fileno())
        kept.close(), lost.close()
        assert [os.path.lexists(f"/dev/fd/{{number}}") for number in numbers] == [False, True]
    """
    subprocess.run([sys.executable, "-c", program], input=b"", check=True, timeout=TIMEOUT_SECS)


@pytest.mark.quick
def test_descriptor_does_not_close_a_later_one_of_the_same_file(tmp_path):
    first = Descriptor(number := os.open(tmp_path, O_PATH))
    second = Descriptor(number)
    assert first.fileno() == -1
    del first
    assert second.fileno() == number
    del second
    assert not os.path.lexists(f"/dev/fd/{number}")


@pytest.mark.quick
def test_directory_is_reopened_unless_another_has_its_path(tmp_path):
    (path := tmp_path / "queue").mkdir()
    directory = DirectoryHandle(path)
    with take_number(directory._descriptor.fileno(), tmp_path / "file") as first:
        assert directory.current_path() == str(path.resolve())
        path.rename(tmp_path / "moved")
        path.mkdir()
        with take_number(directory._descriptor.fileno(), tmp_path / "file") as second:
            with pytest.raises(InvalidPath, match="has closed the queue's descriptors"):
                directory.join("name")
            del directory
            gc.collect(0)
            assert first.read() == second.read() == b""
