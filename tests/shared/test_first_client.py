"""Clients get the same service whichever of them started the owner."""

import os
import resource
import shutil
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope, restore
from telha_queue._internal.platform import IS_LINUX
from telha_queue.config import MAX_PATH_BYTES
from telha_queue.errors import InvalidPath
from telha_queue.shared import election, inheritance, spawn
from telha_queue.shared.launch import describe
from telha_queue.shared.owner import BackgroundOwner
from tests.conftest import FAST_CONFIG
from tests.owners import owner_pids

CLIENT = """
from telha_queue import Queue, QueueConfig, Scope
queue = Queue.open(sys.argv[1], QueueConfig(durability="os"), shared=True)
while print(queue.enqueue(Scope.SYSTEM, "mail").kind, flush=True) or sys.stdin.readline():
    pass
"""
DROP_PRIVILEGES = """
import ctypes
for capability in (23, 24) if sys.platform == "linux" else ():  # CAP_SYS_NICE and CAP_SYS_RESOURCE
    ctypes.CDLL(None).prctl(24, capability, 0, 0, 0)  # PR_CAPBSET_DROP
    resource.setrlimit(resource.RLIMIT_NICE, (0, 0))
"""


@pytest.fixture
def first_client(shared_path):
    """first_client(setup): start a client that runs `setup` first, and enqueues now and for each line of input."""
    with ExitStack() as stack:

        def start(setup="", prefix=(), **variables):
            command = [*prefix, sys.executable, "-c", f"import os, resource, sys\n{setup}{CLIENT}", shared_path]
            pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
            client = stack.enter_context(subprocess.Popen(command, env=os.environ | variables, bufsize=0, **pipes))
            assert client.stdout.readline() == b"mail\n"
            return client

        yield start


@pytest.mark.linux(tool="/proc")
def test_owner_sheds_the_limits_and_environment_of_its_starter(shared_path, first_client):
    setup = """
for limit, value in ((resource.RLIMIT_FSIZE, 10**6), (resource.RLIMIT_CPU, 100), (resource.RLIMIT_NOFILE, 100)):
    resource.setrlimit(limit, (value, resource.getrlimit(limit)[1]))
os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
os.umask(0)
"""
    first_client(setup, DATABASE_PASSWORD="secret", TZ="Pacific/Chatham")
    [pid] = owner_pids(shared_path)
    for limit in (resource.RLIMIT_FSIZE, resource.RLIMIT_CPU, resource.RLIMIT_NOFILE):
        soft, hard = resource.prlimit(pid, limit)
        assert soft == (hard if IS_LINUX or limit != resource.RLIMIT_NOFILE else min(hard, 10240))
    if IS_LINUX:
        assert (os.sched_getaffinity(pid), os.sched_getscheduler(pid)) == (os.sched_getaffinity(1), os.SCHED_OTHER)
    assert not {b"secret", b"Pacific/Chatham"} & {
        entry.partition(b"=")[2] for entry in Path(f"/proc/{pid}/environ").read_bytes().split(b"\0")
    }
    assert {path.stat().st_mode & 0o077 for path in shared_path.iterdir()} == {0}


@pytest.mark.quick
@pytest.mark.parametrize(("library", "is_kept"), [("libeatmydata.so", False), ("/usr/lib/libasan.so.8", True)])
def test_only_a_sanitizer_stays_preloaded(monkeypatch, library, is_kept):
    monkeypatch.setenv("LD_PRELOAD", library)
    assert ("LD_PRELOAD" in spawn.python_command("module")[1]) == is_kept


@pytest.mark.parametrize(
    "setup", ["resource.setrlimit(resource.RLIMIT_FSIZE, (10**6, 10**6))", "os.nice(19)"], ids=["file-size", "nice"]
)
def test_less_restricted_client_replaces_the_owner_once(shared_path, first_client, setup):
    first = first_client(DROP_PRIVILEGES + setup)
    [restricted] = owner_pids(shared_path)
    with Queue.open(shared_path, shared=True) as queue:
        pid = describe(shared_path).pid
        assert pid != restricted
        assert os.getpriority(os.PRIO_PROCESS, pid) <= max(os.nice(0), 0)
        for _ in range(3):
            queue.enqueue(Scope.SYSTEM, "large", os.urandom(500_000))
        first.stdin.write(b"\n")
        assert first.stdout.readline() == b"mail\n"
        with Queue.open(shared_path, shared=True) as third:
            assert (third.counts()[JobState.PENDING], describe(shared_path).pid) == (5, pid)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("owner", "replaces"),
    [({}, False), ({"a": 1, "b": 1}, False), ({"a": 0, "b": 1}, True), ({"a": 0, "b": 2}, False), ({"c": 0}, False)],
)
def test_clients_never_take_turns_at_replacing_the_owner(monkeypatch, owner, replaces):
    monkeypatch.setattr(inheritance, "allowances", lambda: {"a": 1, "b": 1})
    assert inheritance.is_less_restricted_than(owner) == replaces


@pytest.mark.parametrize(("groups", "folder"), [("0::/web\n", "web"), ("2:name=systemd:/web\n0::/\n", "systemd/web")])
def test_owner_leaves_a_control_group_that_its_clients_have_left(shared_path, tmp_path, monkeypatch, groups, folder):
    monkeypatch.setattr(inheritance, "_CGROUP_MOUNT", tmp_path)
    monkeypatch.setattr(inheritance, "_CGROUP_LIST", tmp_path / "groups")
    monkeypatch.setattr("telha_queue.shared.owner._GROUP_POLL_SECS", 0)
    monkeypatch.setattr(BackgroundOwner, "_has_clients", lambda _: True)
    monkeypatch.setattr(BackgroundOwner, "_is_deleted", lambda _: False)
    (tmp_path / "groups").write_text(groups)
    (tmp_path / folder).mkdir(parents=True)
    (members := tmp_path / folder / "cgroup.procs").write_text(f"{os.getpid()}\n1\n")
    directory = election.open_directory(shared_path, create=True)
    with election.ElectionFile.open(directory) as file:
        owner = BackgroundOwner(None, directory, file)
        assert owner._exit_reason() is None
        members.write_text(f"{os.getpid()}\n")
        assert "control group" in owner._exit_reason()
        assert BackgroundOwner(None, directory, file)._exit_reason() is None  # alone from the start


def test_snapshot_never_lands_in_the_owners_container(shared_path, tmp_path, first_client):
    (backup := tmp_path / "backup").mkdir()
    container = ["unshare", "--mount", "sh", "-c", 'mount -t tmpfs none "$0" && exec "$@"', backup]
    if not shutil.which("unshare") or subprocess.run([*container, "true"], check=False).returncode:
        pytest.skip("needs a mount namespace")
    first_client(prefix=container)
    with Queue.open(shared_path, shared=True) as queue:
        with pytest.raises(InvalidPath, match=f"{backup}/nightly: the queue's owner does not see this directory"):
            queue.snapshot(backup / "nightly")
        assert os.listdir(backup) == os.listdir(f"/proc/{describe(shared_path).pid}/root{backup}") == []
        assert queue.snapshot(tmp_path / "both").directory == tmp_path / "both"


@pytest.mark.linux(tool="paths above 1023 bytes")
def test_length_limit_applies_to_the_snapshot_path_as_given(shared_path, tmp_path):
    parent = tmp_path.joinpath(*["x" * 200] * 4)
    parent /= "y" * (MAX_PATH_BYTES - len(str(parent)) - len("//a"))
    parent.mkdir(parents=True)
    (tmp_path / "link").symlink_to(parent)
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        queue.snapshot(parent / "a")
        queue.snapshot(tmp_path / "link" / "nightly")
        with pytest.raises(InvalidPath, match="longer than 1024 bytes"):
            queue.snapshot(parent / "ab")
    assert sorted(os.listdir(parent)) == ["a", "nightly"]


@pytest.mark.linux(tool="/proc")
def test_snapshot_path_is_resolved_by_the_caller(shared_path, tmp_path, monkeypatch):
    (backup := tmp_path / os.fsdecode(b"c\xc3\xb3pia \xff")).mkdir()
    monkeypatch.chdir(backup)
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        job = queue.enqueue(Scope.SYSTEM, "mail")
        report = queue.snapshot("/proc/self/cwd/nightly")
    assert os.listdir(backup) == ["nightly"]
    assert report.size_bytes == sum(file.stat().st_size for file in (backup / "nightly").iterdir())
    restore(backup / "nightly", tmp_path / "restored")
    with Queue.open(tmp_path / "restored") as queue:
        assert queue.find(job.job_id).kind == "mail"
