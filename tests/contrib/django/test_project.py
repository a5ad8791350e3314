"""A real project: `manage.py telha_worker` and gunicorn run as separate processes."""

import json
import os
import re
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection
from pathlib import Path
from uuid import UUID

import django
import pytest
from django.conf import settings
from shop import tasks
from shop.models import Order

from telha_queue.contrib.django import TaskAborted
from tests.checks.pages import page

PROJECT = Path(__file__).parent / "project"
TIMEOUT_SECS = 60


@pytest.fixture(autouse=True)
def quick_recovery(monkeypatch):
    monkeypatch.setenv("TELHA_JOBS_REAPER_INTERVAL_SECS", "0.05")
    monkeypatch.setenv("TELHA_JOBS_BACKOFF_BASE_SECS", "0")


@pytest.fixture
def start(location, configure, database, tmp_path):
    """start(*arguments) runs Python in the project, with the same queue and database as this process."""
    configure(**location)
    environment = os.environ | {
        "SHOP_SETTINGS": json.dumps({"DATABASES": {"default": database}, "TASKS": settings.TASKS}),
        "DJANGO_SETTINGS_MODULE": "shop.settings",
        "HOME": str(tmp_path),  # gunicorn may create a control socket here or in XDG_RUNTIME_DIR
        "XDG_RUNTIME_DIR": str(tmp_path),
    }

    def kill_group(process):
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)

    def start(*arguments, **options):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "start_new_session": True}
        options = {"cwd": PROJECT, "env": environment, **pipes, **options}
        process = stack.enter_context(subprocess.Popen([sys.executable, *arguments], **options))
        stack.callback(kill_group, process)
        return process

    with ExitStack() as stack:
        yield start


def start_worker(start, *flags, **options):
    """Start a worker and wait until it is in the middle of a task."""
    worker = start("manage.py", "telha_worker", *flags, **options)
    assert worker.stdout.readline().startswith("Worker ")
    assert worker.stdout.readline() == "started\n"
    return worker


def wait(result):
    backend = result.task.get_backend()
    backend.queue.wait(backend.scope, UUID(result.id), TIMEOUT_SECS)
    result.refresh()
    return result


@pytest.mark.parametrize("location", ["directory", "server", "postgres"], indirect=True)
def test_task_runs_again_after_kill(start):
    result = tasks.order_after_input.enqueue("book")
    first = start_worker(start, "--lease-ttl-secs=1")
    result.refresh()
    assert (result.status, Order.objects.count()) == ("RUNNING", 0)
    first.kill()

    second = start_worker(start)
    assert wait(result).return_value == Order.objects.get().item == "book"
    assert [worker_id.split("-")[-2] for worker_id in result.worker_ids] == [str(first.pid), str(second.pid)]
    assert [error.exception_class for error in result.errors] == [TaskAborted]
    second.terminate()
    assert second.wait(TIMEOUT_SECS) == 0


def test_sigterm_lets_running_tasks_finish(start):
    other_queue = tasks.send_mail.enqueue()
    running, waiting = tasks.order_after_input.enqueue("book"), tasks.echo.enqueue()
    worker = start_worker(start, "--queue=default", "--concurrency=1", stderr=subprocess.PIPE)
    worker.terminate()
    assert any("is stopping" in line for line in worker.stderr)
    worker.communicate("continue\n", TIMEOUT_SECS)
    assert worker.returncode == 0
    for result, status in (running, "SUCCESSFUL"), (waiting, "READY"), (other_queue, "READY"):
        result.refresh()
        assert result.status == status


@pytest.mark.parametrize("style", ["sync", "async"])
def test_task_that_outlasts_the_grace_period_is_released(start, style):
    result = tasks.wait_forever.enqueue() if style == "async" else tasks.order_after_input.enqueue("book")
    worker = start_worker(start, "--grace-secs=0")
    worker.terminate()
    assert worker.wait(TIMEOUT_SECS) == 6
    result.refresh()
    assert (result.status, result.errors) == ("READY", [])


@pytest.mark.parametrize("location", ["directory", "server", "tcp", "postgres"], indirect=True)
def test_gunicorn_forks_after_enqueueing(start):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        flags = ["--preload", f"--bind=fd://{listener.fileno()}"]
        server = start("-m", "gunicorn", *flags, "shop.wsgi", pass_fds=[listener.fileno()])
        with closing(HTTPConnection(*listener.getsockname(), timeout=TIMEOUT_SECS)) as client:
            client.request("GET", "/echo")
            reply = json.load(client.getresponse())
    assert reply["pid"] != server.pid
    assert tasks.echo.get_result(reply["id"]).args == ["from a request"]
    assert len(tasks.echo.get_backend().queue.list()) == 2
    server.terminate()
    assert server.wait(TIMEOUT_SECS) == 0


def test_guide(start, tmp_path):
    """Each block that starts with a file name is appended to that file of a new project."""
    assert start("-m", "django", "startproject", "mysite", tmp_path, env=None).wait(TIMEOUT_SECS) == 0
    (tmp_path / "shop").mkdir()
    for name, source in re.findall(r"```py\n# (\S+)\n(.*?)```", page("docs/guides/django.md"), re.DOTALL):
        if django.VERSION < (6,):
            source = source.replace("django.tasks", "django_tasks")
        with (tmp_path / name).open("a") as file:
            file.write(source)
    assert start("manage.py", "test", "shop.tests", cwd=tmp_path, env=None).wait(TIMEOUT_SECS) == 0
    assert not (tmp_path / "jobs").exists()
    start("manage.py", "telha_worker", cwd=tmp_path, env=None)
    script = """if True:
        from uuid import UUID
        from shop.tasks import total
        result, backend = total.enqueue([3, 4]), total.get_backend()
        backend.queue.wait(backend.scope, UUID(result.id), 60)
        print(total.get_result(result.id).return_value)"""
    shell = start("manage.py", "shell", "--verbosity=0", "--command", script, cwd=tmp_path, env=None)
    assert shell.communicate(timeout=TIMEOUT_SECS)[0] == "7\n"
