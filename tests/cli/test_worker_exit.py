"""`telha worker` exits although its handlers have left threads or processes behind."""

from __future__ import annotations

import gzip
import shelve
import zipfile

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


GIVEN_UP = """
import gzip, shelve, sys, tempfile, zipfile

class Finalized:
    def __del__(self, write=os.write):
        write(1, b"finalized")

sys.witness = Finalized()
compressed, archive = gzip.open("rows.gz", "wt"), zipfile.ZipFile("rows.zip", "w")
compressed.write("done")
archive.writestr("row", "done")
scratch, shelf = tempfile.NamedTemporaryFile(dir=".", prefix="scratch"), shelve.open("shelf", writeback=True)
shelf.setdefault("rows", []).append("done")

@task("running")
def running(job):
    os.kill(os.getpid(), signal.SIGTERM)
    time.sleep(100)

@task("blocking")
async def blocking(job):
    running.function(job)

@task("to_thread", timeout_secs=0.2)
async def to_thread(job):
    await asyncio.to_thread(time.sleep, 100)

@task("returning")
def returning(job):
    os.kill(os.getpid(), signal.SIGTERM)
    threading.main_thread().join()
"""


@pytest.mark.parametrize(("kind", "code"), [("running", 6), ("blocking", 6), ("to_thread", 0), ("returning", 6)])
def test_interpreter_is_not_finalized_under_a_handler(telha_process, path, tmp_path, kind, code):
    """That would abort the process if the handler were in a C++ library."""
    (tmp_path / "tasks.py").write_text(MODULE + GIVEN_UP)
    with Queue.open(path) as queue:
        queue.enqueue(Scope.SYSTEM, kind)
    process = telha_process("worker", "tasks", "--grace-secs", 0, "--batch", cwd=tmp_path)
    output, errors = process.communicate(timeout=60)
    assert process.returncode == code, errors
    assert output == "atexit in MainThread\n" + ("finalized" if kind == "returning" else "")
    if kind != "returning":  # otherwise it is left to the interpreter
        assert gzip.decompress((tmp_path / "rows.gz").read_bytes()) == b"done"
        with zipfile.ZipFile(tmp_path / "rows.zip") as archive:
            assert archive.read("row") == b"done"
        with shelve.open(str(tmp_path / "shelf")) as shelf:
            assert shelf["rows"] == ["done"]
        assert not [*tmp_path.glob("scratch*")]
