"""Checks the installed package as a user would, on any platform. It needs neither pytest nor the rest of the checkout.

    python tests/platforms/smoke.py [--server] [LOCATION...]

A location is a directory or a PostgreSQL URL that holds no other jobs. The default is a temporary directory, if the
build has RocksDB. --server repeats the checks through `telha serve`, which needs the server extra.

This file is also the application under test: it is copied to a temporary project, and imported there as `smoke`.
"""

import argparse
import asyncio
import ctypes
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack, closing, contextmanager, suppress
from datetime import UTC, datetime
from http.client import HTTPConnection
from pathlib import Path

import telha_queue
from telha_queue import App, Flow, current_job
from telha_queue.schedules import remove_schedule, set_schedule

IS_WINDOWS = sys.platform == "win32"
HAS_ROCKSDB = len(telha_queue.build_info()) > 1
TIMEOUT_SECS = 180  # emulators are slow
TELHA = [sys.executable, "-m", "telha_queue.cli"]
TEXT = "é 日本 * %PATH%"
LOCATION = os.environ.get("SMOKE_LOCATION", "jobs")
GATE = Path("gate")
SEND_CTRL_C = """
import ctypes, sys
kernel = ctypes.windll.kernel32
kernel.FreeConsole()
assert kernel.AttachConsole(int(sys.argv[1])) and kernel.SetConsoleCtrlHandler(None, True)
assert kernel.GenerateConsoleCtrlEvent(0, 0)
"""

app = App(LOCATION)


@app.task
def add(a: int, b: int) -> int:
    return a + b


@app.task
async def echo(text: str) -> str:
    return await asyncio.to_thread(str, text)


@app.task(process=True, output=int)
def hold(until_file: str) -> int:
    current_job().emit(os.getpid())
    wait_until(Path(until_file).exists)
    return current_job().attempt


@app.task(process=True, timeout_secs=1, max_attempts=1)
def overrun() -> None:
    threading.Event().wait()


@app.task(process=True, max_attempts=1)
def hog(port: int) -> None:
    """Hold the GIL until killed. This process and a child each keep a connection open for as long as they live."""
    with socket.create_connection(("127.0.0.1", port)):
        subprocess.Popen(
            [sys.executable, "-c", f"import socket; socket.create_connection(('127.0.0.1', {port})).recv(1)"]
        )
        if IS_WINDOWS:
            ctypes.PyDLL("kernel32").Sleep(2000 * TIMEOUT_SECS)
        else:
            ctypes.PyDLL(None).pause()


@app.workflow(output=str)
def total(flow: Flow, count: int) -> int:
    flow.step("greet", lambda: current_job().emit(TEXT))
    return flow.wait("base", int) + sum(flow.gather("parts", [add.spec(number, 1) for number in range(count)]))


@contextmanager
def resource():
    yield


def wait_until(condition):
    deadline = time.monotonic() + TIMEOUT_SECS
    while not (value := condition()):
        assert time.monotonic() < deadline, "timed out"
        threading.Event().wait(0.05)
    return value


def first_output(job):
    with closing(job.output(timeout_secs=TIMEOUT_SECS)) as items:
        return next(items).value


def telha(*arguments, codes=(0,)):
    done = subprocess.run([*TELHA, *arguments], capture_output=True, timeout=TIMEOUT_SECS, check=False)
    assert done.returncode in codes, done
    assert b"Traceback" not in done.stderr, done
    return (done.stdout or done.stderr).decode(errors="replace")


class Command:
    """A command in a console or session of its own."""

    def __init__(self, arguments):
        self._log = Path(f"{arguments[0]}.log")
        apart = {"creationflags": subprocess.CREATE_NO_WINDOW} if IS_WINDOWS else {"start_new_session": True}
        with self._log.open("wb") as log:
            self.process = subprocess.Popen([*TELHA, *arguments], stdout=log, stderr=log, **apart)

    def output(self):
        return self._log.read_text("utf-8", "replace")

    def expect(self, pattern):
        wait_until(lambda: self.process.poll() is not None or re.search(pattern, self.output()))
        match = re.search(pattern, self.output())
        assert match, pattern
        return match

    def press_ctrl_c(self):
        if IS_WINDOWS:
            subprocess.run([sys.executable, "-c", SEND_CTRL_C, str(self.process.pid)], check=True)
        else:
            os.killpg(self.process.pid, signal.SIGINT)


@contextmanager
def running(*arguments, codes=(0,)):
    """Run a command, which must exit with one of `codes` after the block."""
    command = Command(arguments)
    try:
        yield command
        assert command.process.wait(TIMEOUT_SECS) in codes, command.process.returncode
    except BaseException as error:
        command.process.kill()
        error.add_note(command.output())
        raise


def check_tasks():
    assert add.enqueue(2, 3).result(TIMEOUT_SECS) == 5
    assert echo.enqueue(TEXT).result(TIMEOUT_SECS) == TEXT
    workflow = total.enqueue(3)
    assert first_output(workflow) == TEXT
    workflow.signal("base", 10)
    assert workflow.result(TIMEOUT_SECS) == 16


def check_testing():
    with app.testing():
        check_tasks()


def check_refusals():
    if not HAS_ROCKSDB:
        assert "use PostgreSQL" in telha("stats", "--path", "jobs", codes=[2])
    if IS_WINDOWS:
        assert "start several workers" in telha("worker", "--processes", "2", codes=[2])
        assert "use HOST:PORT" in telha("stats", "--server", "unix:telha.sock", codes=[2])


def check_embedded_worker():
    async def from_asyncio():
        job = await add.enqueue_async(4, 4)
        assert await job.result_async(TIMEOUT_SECS) == 8
        if not os.path.isdir(LOCATION):
            async with telha_queue.connect_async(LOCATION) as queue:
                assert (await queue.find(job.job_id)).kind == add.kind

    with app.worker():
        check_tasks()
        asyncio.run(from_asyncio())


def check_schedules():
    schedule = set_schedule(app.queue, app.scope, "yearly", add.spec(1, 1), cron="0 9 1 7 *", zone="Europe/Berlin")
    remove_schedule(app.queue, app.scope, "yearly")
    assert datetime.fromtimestamp(schedule.next_at / 1e6, UTC).hour == 7


def check_worker_command():
    """A process task has its lease renewed and survives Ctrl-C. One that times out has its stack logged."""
    release = Path(f"release-{os.getpid()}")
    late, job = overrun.enqueue(), hold.enqueue(str(release))
    with running("worker", "--lease-ttl-secs", "3") as worker:
        worker.expect("works on")
        assert first_output(job) != worker.process.pid
        expiry = job.record().lease_deadline
        wait_until(lambda: job.record().lease_deadline > expiry)
        wait_until(lambda: late.record().last_error)
        worker.expect("in overrun")
        worker.press_ctrl_c()
        worker.expect("stopping")
        release.touch()
    assert job.result(0) == 1


def check_interrupted_start():
    """Ctrl-C costs no attempt while a task process is starting. A lifespan makes it import this module that early."""
    GATE.write_text("")
    job = hold.enqueue(__file__)
    with running("worker", "--lifespan", "resource") as worker:
        wait_until(GATE.read_text)
        worker.press_ctrl_c()
        worker.expect("stopping")
        GATE.with_suffix(".open").touch()
    for file in GATE, GATE.with_suffix(".open"):
        file.unlink()
    assert job.result(0) == 1


def check_killed_worker():
    with socket.create_server(("127.0.0.1", 0)) as listener, running("worker", codes=[1, -9]) as worker:
        listener.settimeout(TIMEOUT_SECS)
        job = hog.enqueue(listener.getsockname()[1])
        connections = [listener.accept()[0] for _ in range(2)]
        worker.process.kill()
    job.cancel()
    for connection in connections:
        with connection, suppress(ConnectionResetError):
            connection.settimeout(TIMEOUT_SECS)
            assert connection.recv(1) == b""


def check_other_commands():
    job_id = json.loads(telha("jobs", "enqueue", "note", "--scope", "notes", "--payload", TEXT, "--json"))["job_id"]
    assert TEXT in json.loads(telha("jobs", "export", "--scope", "notes").splitlines()[0]).values()
    assert "%PATH%" in telha("jobs", "show", job_id)
    assert json.loads(telha("doctor", "--json", codes=[0, 1]))["checks"]


def check_dev():
    with running("dev", "--http", "none") as dev:
        dev.expect("ready to run")
        Path("edited.py").write_text(f"# {os.getpid()}\n")
        dev.expect("(?s)reloading.*ready to run")
        assert add.enqueue(1, 2).result(TIMEOUT_SECS) == 3
        dev.press_ctrl_c()
    assert not re.search("killing|Traceback", dev.output()), dev.output()


def check_server():
    with (
        running("serve", "--anonymous", "--grpc", "127.0.0.1:0", "--http", "127.0.0.1:0") as server,
        ExitStack() as stack,
    ):
        port = int(server.expect(r"http://127.0.0.1:(\d+)\s")[1])
        run_at(server.expect(r"gRPC at (127\S+)")[1], QUEUE_CHECKS)
        for _ in range(600 if IS_WINDOWS else 0):  # more than one call of select accepts
            stack.enter_context(socket.create_connection(("127.0.0.1", port)))
        http = stack.enter_context(closing(HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECS)))
        for path, text in ("/v1/work-items?scope=notes", b'"note"'), ("/", b"<html"):
            http.request("GET", path)
            response = http.getresponse()
            assert (response.status, text in response.read()) == (200, True), (path, response.status)
        server.press_ctrl_c()


QUEUE_CHECKS = [check_embedded_worker, check_schedules, check_worker_command, check_other_commands]
PROCESS_CHECKS = [check_interrupted_start, check_killed_worker, check_dev]


def run(names):
    signal.signal(signal.SIGINT, signal.default_int_handler)  # commands would inherit an ignored Ctrl-C
    if IS_WINDOWS:
        ctypes.windll.kernel32.SetConsoleCtrlHandler(None, False)
    with closing(app):
        for name in names:
            start = time.monotonic()
            globals()[name]()
            print(f"  {name} passed in {time.monotonic() - start:.1f} s", flush=True)  # noqa: T201


def run_at(location, checks, project=None):
    """Run checks in a new process, whose `app` uses the location."""
    print("PostgreSQL" if "://" in location else location, flush=True)  # noqa: T201
    command = [sys.executable, "-c", f"import smoke; smoke.run({[check.__name__ for check in checks]})"]
    if subprocess.call(command, cwd=project, env={**os.environ, "SMOKE_LOCATION": location}):
        sys.exit("the smoke test failed")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--server", action="store_true")
    parser.add_argument("locations", nargs="*", type=lambda text: text if "://" in text else os.path.abspath(text))
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as project:
        shutil.copy(__file__, Path(project, "smoke.py"))
        Path(project, "pyproject.toml").write_text('[tool.telha]\napp = "smoke:app"\n')
        run_at("memory", [check_testing, check_refusals], project)
        for location in options.locations or ["jobs"] * HAS_ROCKSDB:
            run_at(location, [*QUEUE_CHECKS, *PROCESS_CHECKS, *[check_server] * options.server], project)


if __name__ == "__main__":
    main()
elif "--multiprocessing-fork" in sys.orig_argv and GATE.exists():
    GATE.write_text("reached")
    wait_until(GATE.with_suffix(".open").exists)
