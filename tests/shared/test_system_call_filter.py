"""A shared queue opens under a seccomp filter that kills callers, as systemd's SystemCallFilter does."""

import os
import subprocess
import sys

import pytest

from tests.conftest import TIMEOUT_SECS

pytestmark = [
    pytest.mark.linux(tool="seccomp"),
    pytest.mark.skipif(os.uname().machine != "x86_64", reason="the call numbers are those of x86-64"),
]
RESOURCES = 251, 203, 314, 142, 144, 141, 160
"""ioprio_set, sched_setaffinity, sched_setattr, sched_setparam, sched_setscheduler, setpriority and setrlimit."""
LISTEN = 50
PROGRAM = """
import ctypes, os, resource, signal, struct, sys
from telha_queue import Queue, QueueConfig
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
{setup}
LOAD, SKIP_UNLESS, RETURN, KILL, ALLOW = 0x20, 0x15, 0x06, 0x80000000, 0x7FFF0000
rules = [step for number in {numbers} for step in ((SKIP_UNLESS, 0, 1, number), (RETURN, 0, 0, KILL))]
steps = [(LOAD, 0, 0, 0), *rules, (RETURN, 0, 0, ALLOW)]
code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
prctl = ctypes.CDLL(None).prctl
if prctl(38, 1, 0, 0, 0) or prctl(22, 2, struct.pack("HP", len(steps), ctypes.addressof(code)), 0, 0):
    sys.exit(77)
Queue.open(sys.argv[1], QueueConfig(durability="os"), shared=True).close()
"""
RESTRICTED = """
os.nice(5)
os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
ctypes.CDLL(None).syscall(251, 1, 0, 3 << 13)  # the idle I/O class
signal.signal(signal.SIGCHLD, signal.SIG_IGN)
"""


def open_under_filter(path, numbers, setup=""):
    command = [sys.executable, "-c", PROGRAM.format(numbers=numbers, setup=setup), path]
    run = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_SECS, check=False)
    if run.returncode == 77:
        pytest.skip("seccomp is not available")
    return run


@pytest.mark.parametrize("setup", ["", RESTRICTED], ids=["default", "restricted"])
def test_owner_starts_although_it_may_not_change_its_resources(shared_path, setup):
    run = open_under_filter(shared_path, RESOURCES, setup)
    assert (run.returncode, run.stderr) == (0, "")


def test_filter_that_kills_the_owner_is_named(shared_path):
    assert (
        "it ended with signal SIGSYS (check the system call filter" in open_under_filter(shared_path, [LISTEN]).stderr
    )
