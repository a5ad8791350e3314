"""The processes that a process task starts die with it, unless they are detached. A terminal keeps working."""

import json
import os
import pty
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest

from tests.polling import TIMEOUT_SECS, wait_until

PROGRAM = """
import ctypes, fcntl, json, os, signal, subprocess, sys, termios
from pathlib import Path
from telha_queue._internal import platform
platform.IS_LINUX &= sys.argv[3] == "native"
from telha_queue import Scope
from telha_queue.testing import ManualClock, memory_queue
from telha_queue.worker import Worker, task

@task("convert", process=True, timeout_secs=3600, max_attempts=1)
def convert(job):
    sleep, mode = ["sleep", "120"], job.payload.decode()
    if mode == "read":
        Path("line").write_bytes(subprocess.check_output(["head", "-n1", "/dev/tty"]))
    if mode == "setsid":
        os.setsid()
    pids = {
        "task": os.getpid(),
        "child": subprocess.Popen(sleep).pid,
        "orphan": int(subprocess.check_output("sleep 120 >/dev/null & echo $!", shell=True)),
        "detached": subprocess.Popen(sleep, start_new_session=True).pid,
    }
    if mode != "crash":  # at a terminal, only its parent identifies it
        pids["without environment"] = subprocess.Popen(sleep, env={}).pid
    print(json.dumps(pids), flush=True)
    (ctypes.PyDLL if mode == "gil" else ctypes.CDLL)(None).sleep(120)

if __name__ == "__main__":
    signal.signal(signal.SIGINT, lambda *_: None)
    if sys.argv[2]:
        fcntl.ioctl(os.open(sys.argv[2], os.O_RDWR), termios.TIOCSCTTY, 0)
    if os.fork():  # the end of a session's leader would send SIGHUP to the others
        os.wait(), os.read(os.pipe()[0], 1)
    clock = ManualClock(10**15)
    with memory_queue(clock=clock) as queue, Worker(queue, tasks=[convert], grace_secs=0) as worker:
        print(os.getpid(), flush=True)
        convert.enqueue(queue, Scope.SYSTEM, sys.argv[1].encode())
        for line in sys.stdin:
            clock.advance(secs=3600) if line == "timeout\\n" else worker.stop()
"""


def state(pid):
    with suppress(OSError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    return "Z"


@pytest.fixture(params=["native", "portable"])
def start(tmp_path, request):
    """start(mode, has_terminal) returns the program, the terminal's master, and the pids of the worker and the rest."""
    (tmp_path / "program.py").write_text(PROGRAM)
    master, terminal = pty.openpty()
    programs, pids = [], {}

    def start(mode, has_terminal):
        command = [sys.executable, "program.py", mode, os.ttyname(terminal) if has_terminal else "", request.param]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "bufsize": 0}
        programs.append(program := subprocess.Popen(command, cwd=tmp_path, start_new_session=True, **pipes))
        os.write(master, b"typed\n")
        worker = int(program.stdout.readline())
        pids.update(json.loads(program.stdout.readline()))
        return program, master, worker, dict(pids)

    yield start
    for pid in pids.values():
        if state(pid) != "Z":
            os.kill(pid, signal.SIGKILL)
    for program in programs:
        os.killpg(program.pid, signal.SIGKILL)
        program.communicate(timeout=TIMEOUT_SECS)
    os.close(master)
    os.close(terminal)


@pytest.mark.parametrize("place", ["service", "terminal"])
@pytest.mark.parametrize("ending", ["timeout", "stop", "crash", "worker killed", "gil"])
def test_descendants_die_with_the_task_process(start, ending, place):
    program, _, worker, pids = start(ending, place == "terminal")
    if ending in ("timeout", "stop"):
        program.stdin.write(f"{ending}\n".encode())
    elif ending == "gil":  # as a service manager without control groups ends a service
        os.killpg(program.pid, signal.SIGKILL)
    else:
        os.kill(pids["task"] if ending == "crash" else worker, signal.SIGKILL)
    wait_until(lambda: [name for name, pid in pids.items() if state(pid) != "Z"] == ["detached"])
    if ending in ("timeout", "stop", "crash"):
        assert state(worker) not in "TZ"


def test_subprocess_reads_the_terminal_and_receives_ctrl_c(start, tmp_path):
    _, master, _, pids = start("read", True)
    assert (tmp_path / "line").read_text() == "typed\n"
    assert os.getpgid(pids["task"]) == os.getpgid(pids["child"]) == os.tcgetpgrp(master)  # which Ctrl-Z suspends
    os.write(master, b"\x03")
    wait_until(lambda: state(pids["child"]) == "Z")


@pytest.mark.parametrize("place", ["service", "terminal"])
def test_handler_can_start_its_own_session(start, place):
    program, _, _, pids = start("setsid", place == "terminal")
    assert os.getsid(pids["task"]) == pids["task"]
    program.stdin.write(b"timeout\n")
    wait_until(lambda: [name for name, pid in pids.items() if state(pid) != "Z"] == ["detached"])
