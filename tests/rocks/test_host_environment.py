"""Queues in daemons and containers: closed standard streams, fresh volumes, other users and missing directories."""

from __future__ import annotations

import os

import pytest

from telha_queue import JobState, Queue, Scope, restore
from telha_queue.errors import InvalidPath, StoreClosed

AS_UNKNOWN_USER = """
Queue.open(PATH + ".imports").close()  # the other user may be unable to read the source tree
os.chdir(PATH)
os.environ.clear()
os.setgid(54321)
os.setuid(54321)
"""
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="needs root")


@pytest.mark.parametrize(
    "action",
    [
        "other = Queue.open(PATH + '.other')",
        "queue.reopen()",
        "for _ in range(50): queue.enqueue(ACME, 'fills_the_memtable', bytes(8000))",
        "queue.snapshot(PATH + '.snapshot')",
        "keeper = queue.keeper(); keeper.hold([queue.lease_next(ACME, worker_id='w')])",
    ],
)
def test_output_to_closed_standard_streams_is_discarded(run_child, path, action):
    program = f"""
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
queue.enqueue(ACME, "kept")
output = os.dup(1)
os.closerange(0, 3)
{action}
for descriptor in range(3):
    os.write(output, b"%r\\n" % os.path.samefile(descriptor, os.devnull))
    os.write(descriptor, b"warning" * 5000)
queue.enqueue(ACME, "kept")
os.kill(os.getpid(), signal.SIGKILL)
"""
    assert run_child(program, code=-9) == ["True"] * 3
    with Queue.open(path) as queue:
        assert sum(queue.counts(kinds="kept").values()) == 2


def test_close_callbacks_can_use_the_queue_at_exit(run_child):
    program = "queue = Queue.open(PATH)\nqueue._before_close.add(lambda: emit(queue.enqueue(ACME, 'last').kind))"
    assert run_child(program) == ["last"]


@pytest.mark.quick
def test_failing_close_callback_does_not_keep_the_queue_open(path):
    queue = Queue.open(path)
    queue._before_close.add(lambda: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        queue.close()
    with pytest.raises(StoreClosed):
        queue.counts()
    queue.close()


@pytest.mark.parametrize("name", ["lost+found", ".snapshot"])
def test_volume_entries_are_ignored_and_kept(tmp_path, path, name):
    (path / name).mkdir(parents=True)
    with Queue.open(path) as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        queue.snapshot(tmp_path / "backup")
    assert (path / name).is_dir()
    (tmp_path / "backup" / name).mkdir()
    restore(tmp_path / "backup", tmp_path / "restored")
    with Queue.open(tmp_path / "restored") as queue:
        assert queue.counts()[JobState.PENDING] == 1


def test_path_ending_in_a_line_break_is_opened_but_not_created(path):
    with pytest.raises(InvalidPath, match="line break"):
        Queue.open(f"{path}\r")
    Queue.open(path).close()
    Queue.open(path.rename(f"{path}\r")).close()


@pytest.mark.quick
def test_unrelated_file_on_a_volume_is_named(path):
    (path / "lost+found").mkdir(parents=True)
    (path / "notes").touch()
    with pytest.raises(InvalidPath, match="found 'notes'"):
        Queue.open(path)


@needs_root
@pytest.mark.parametrize(
    ("mode", "expected"),
    [(0o2770, "opened"), (0o755, "belongs to uid 0, so run as that user or give uid 54321 access")],
)
def test_volume_root_of_another_user(run_child, path, mode, expected):
    (path / "volume" / "lost+found").mkdir(0o700, parents=True)
    path.chmod(0o755)
    os.chown(path / "volume", 0, 54321)
    (path / "volume").chmod(mode)
    program = (
        "try:\n    Queue.open('volume').close()\n    emit('opened')\nexcept InvalidPath as error:\n    emit(error)"
    )
    [output] = run_child(AS_UNKNOWN_USER + program)
    assert output.endswith(expected)


@needs_root
def test_queue_works_without_proc_and_dev(run_child, path):
    program = """
Queue.open(PATH + ".imports").close()
os.mkdir(PATH)
try:
    os.chroot(PATH)
except PermissionError:
    sys.exit()
os.close(0)
with Queue.open("/jobs") as queue:
    assert os.path.samestat(os.fstat(0), os.stat("/"))
    queue.enqueue(ACME, "x")
    queue.snapshot("/backup")
    try:
        Queue.open("/jobs")
    except StoreLocked as error:
        emit(error.pid == os.getpid(), "this process" in str(error))
"""
    output = run_child(program)
    if not os.listdir(path):
        pytest.skip("chroot is not permitted")
    assert output == ["True True"]


@pytest.mark.quick
def test_deleted_working_directory(tmp_path, path, monkeypatch):
    (tmp_path / "release").mkdir()
    monkeypatch.chdir(tmp_path / "release")
    (tmp_path / "release").rmdir()
    with Queue.open(path) as queue:
        queue.snapshot(tmp_path / "backup")
        for call in (Queue.open, queue.snapshot):
            with pytest.raises(InvalidPath, match="working directory was deleted"):
                call("relative")


def test_child_process_ignores_a_file_named_like_a_standard_module(run_child, tmp_path):
    (tmp_path / "signal.py").write_text("raise ImportError")
    (tmp_path / "mytasks.py").write_text(
        "from telha_queue.worker import task\n@task('x', process=True)\ndef handler(job): pass"
    )
    program = """
from telha_queue.worker import Worker
os.chdir(os.path.dirname(PATH))
sys.path.insert(0, os.getcwd())
from mytasks import handler
with Queue.open(PATH, QueueConfig(max_attempts=1)) as queue, Worker(queue, tasks=[handler]):
    emit(queue.wait(ACME, queue.enqueue(ACME, "x").job_id, 600).state)
"""
    assert run_child(program, stderr_suffix=None) == ["completed"]


@pytest.mark.parametrize(
    ("setup", "arguments", "code", "message"),
    [
        ("open('queue.py', 'w').close()", "worker queue", 2, "standard module; rename your module"),
        ("os.rmdir(PATH)", "worker mytasks", 2, "module mytasks not found"),
        ("os.rmdir(PATH)", "jobs enqueue --create --scope acme x", 4, "so use an absolute path"),
    ],
)
def test_command_explains_an_unusable_working_directory(run_child, setup, arguments, code, message):
    program = f"""
from telha_queue.cli import main
import telha_queue.worker
sys.path.remove("")  # as in a console script
os.mkdir(PATH)
os.chdir(PATH)
{setup}
sys.argv[1:] = "{arguments} --path jobs".split()
main()
"""
    run_child(program, code=code, stderr_suffix=message)
