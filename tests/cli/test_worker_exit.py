"""`telha worker` exits although its handlers have left threads or processes behind."""

from __future__ import annotations

import pytest

from telha_queue import Queue, Scope

MODULE = """
import asyncio, atexit, multiprocessing, os, signal, threading, time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from telha_queue.worker import task

atexit.register(lambda: print("atexit in", threading.current_thread().name))
pool = ThreadPoolExecutor()

@task("hung", timeout_secs=0.2)
def hung(job):
    pool.submit(time.sleep, 100).result()

@task("cancelled", timeout_secs=0.2, max_attempts=1)
async def cancelled(job):
    await asyncio.wrap_future(pool.submit(time.sleep, 100))

@task("released")
def released(job):
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as processes:
        processes.submit(time.sleep, 100)
        os.kill(os.getpid(), signal.SIGTERM)

@task("finished")
def finished(job):
    threading.Thread(target=lambda: (threading.main_thread().join(), print("sent")), daemon=False).start()

@task("stopped")
def stopped(job):
    finished.function(job)
    os.kill(os.getpid(), signal.SIGTERM)

@task("thread", timeout_secs=0.2)
def thread(job):
    threading.Thread(target=time.sleep, args=[100], daemon=False).start()
    time.sleep(100)
"""


@pytest.mark.parametrize(
    ("kind", "code"), [("hung", 7), ("cancelled", 0), ("released", 6), ("finished", 0), ("stopped", 0), ("thread", 7)]
)
def test_exits_after_the_atexit_functions(telha_process, path, tmp_path, kind, code):
    (tmp_path / "tasks.py").write_text(MODULE)
    with Queue.open(path) as queue:
        queue.enqueue(Scope.SYSTEM, kind)
    flags = [] if code or kind == "stopped" else ["--batch"]
    grace_secs = 30 if kind == "stopped" else 0
    process = telha_process("worker", "tasks", "--concurrency", 1, "--grace-secs", grace_secs, *flags, cwd=tmp_path)
    output, errors = process.communicate(timeout=60)
    assert process.returncode == code, errors
    assert output == ("sent\n" if kind in ("finished", "stopped") else "") + "atexit in MainThread\n"


OPEN_FILES = """
import gc

closed = open(os.devnull, "w")
closed.close()
reader, writer = os.pipe()
pipe = open(writer, "wb")
threading.Thread(target=pipe.write, args=[bytes(1 << 22)], daemon=True).start()
text, binary, updated = open("text", "a"), open("binary", "wb"), open("updated", "w+b")
gc.freeze()

@task("write")
def write(job):
    text.write("done")
    binary.write(b"done")
    atexit.register(updated.write, b"done")
"""


def test_forced_exit_flushes_open_files_but_no_blocked_pipe(telha_process, path, tmp_path):
    (tmp_path / "tasks.py").write_text(MODULE + OPEN_FILES)
    with Queue.open(path) as queue:
        for kind in "write", "hung":
            queue.enqueue(Scope.SYSTEM, kind)
    process = telha_process("worker", "tasks", "--concurrency", 1, "--grace-secs", 0, cwd=tmp_path)
    _, errors = process.communicate(timeout=60)
    assert "exiting without waiting" in errors
    assert [(tmp_path / name).read_text() for name in ("text", "binary", "updated")] == ["done"] * 3
