"""`telha worker` beside the application's own logging set-up."""

from __future__ import annotations

import json

import pytest

from telha_queue import Queue, Scope
from tests.polling import wait_until
from tests.selection import quick_for

MODULE = """
import logging, logging.config, logging.handlers, threading
from decimal import Decimal
from telha_queue.worker import task

log = logging.getLogger("shop")

def file(kind=logging.FileHandler):
    handler = kind("shop.log")
    handler.setFormatter(logging.Formatter("%(message)s %(price).2f", defaults=dict(price=0)))
    return handler

def replace_root(level):
    root, handlers = dict(level=level, handlers=["file"]), dict(file={"()": file})
    logging.config.dictConfig(dict(version=1, disable_existing_loggers=False, handlers=handlers, root=root))

def in_task(): ...

SETUP

def charge(job):
    in_task()
    for level in "debug", "info", "warning":
        getattr(log, level)("charge %s %s", job.kind, level, extra=dict(price=Decimal(3), lock=threading.Lock()))

thread = task("thread")(charge)
process = task("process", process=True)(charge)
"""
KINDS = "thread", "process"
DEBUG, INFO, WARNING = ["debug", "info", "warning"], ["info", "warning"], ["warning"]
BASIC = "logging.basicConfig(handlers=[file()], level='DEBUG')"
FACTORY = f"""
def factory(queue):
    from telha_queue.worker import Worker
    {BASIC}
    return Worker(queue, tasks=[thread, process])
"""
CASES = {  # the set-up, the command's arguments, the levels in the file, and those on standard error
    "none": ("", "tasks", [], INFO),
    "none-flag": ("log.setLevel('DEBUG')", "tasks --log-level warning", [], WARNING),
    "basic": (BASIC, "tasks", DEBUG, []),
    "basic-flag": (BASIC, "tasks --log-level warning", WARNING, []),
    "no-level": ("if not logging.root.hasHandlers(): logging.root.addHandler(file())", "tasks", INFO, []),
    "replaced": ("replace_root('WARNING')", "tasks", WARNING, []),
    "replaced-flag": ("replace_root('WARNING')", "tasks --log-level DEBUG", DEBUG, []),
    "named": ("log.addHandler(file()); log.setLevel('DEBUG')", "tasks", DEBUG, []),
    "buffer": ("log.addHandler(logging.handlers.MemoryHandler(99, target=file()))", "tasks", INFO, []),
    "library": ("log.addHandler(logging.NullHandler())", "tasks", [], INFO),
    "factory": (FACTORY, "tasks:factory", DEBUG, []),
    "lifespan": (f"def logs(): {BASIC}; yield", "tasks --lifespan logs", DEBUG, []),
    "root-call": ("def in_task(): logging.info('calls basicConfig')", "tasks", [], INFO),
}


@pytest.mark.parametrize("case", quick_for(CASES, "none"))
def test_command_writes_only_the_records_that_the_application_does_not_handle(telha_process, path, tmp_path, case):
    setup, arguments, in_file, on_stderr = CASES[case]
    (tmp_path / "tasks.py").write_text(MODULE.replace("SETUP", setup))
    (tmp_path / "shop.log").touch()
    with Queue.open(path) as queue:
        for kind in KINDS:
            queue.enqueue(Scope.SYSTEM, kind)
    process = telha_process("worker", *arguments.split(), "--batch", "--log-format", "json", cwd=tmp_path)
    printed = [json.loads(line) for line in process.communicate(timeout=120)[1].splitlines()]
    written = (tmp_path / "shop.log").read_text()
    for kind in KINDS:
        prefix = f"charge {kind}"
        assert [line["level"] for line in printed if line["text"].startswith(prefix)] == on_stderr
        expected = [f"{prefix} {each} 3.00" for each in in_file]
        assert [line for line in written.splitlines() if line.startswith(prefix)] == expected
    has_root_handler = bool(in_file) and "log.addHandler" not in setup
    assert ("--log-format does not apply" in written) == has_root_handler


@pytest.mark.parametrize("command", ["worker --processes 2", "dev --http none"])
def test_basic_config_applies_under_a_parent_process(telha_process, path, tmp_path, command):
    setup = f"from telha_queue import App; app = App({str(path)!r}); {BASIC}"
    (tmp_path / "tasks.py").write_text(MODULE.replace("SETUP", setup))
    (file := tmp_path / "shop.log").touch()
    with Queue.open(path) as queue:
        queue.enqueue(Scope.SYSTEM, "process")
    process = telha_process(*command.split(), "tasks", cwd=tmp_path)
    wait_until(lambda: "charge process warning" in file.read_text())
    process.terminate()
    assert "charge process" not in process.communicate(timeout=120)[1]
    assert file.read_text().count("charge process") == len(DEBUG)


OUTPUT_MODULE = """
import logging.config, os, signal
from telha_queue import App

app = App(PATH)

@app.task(max_attempts=1)
def migrate():
    print("migrating")
    logging.config.dictConfig(dict(version=1))
    raise KeyError("no such table")

@app.task(process=True, max_attempts=1)
def render():
    print("rendering")
    os.kill(os.getpid(), signal.SIGKILL)
"""


@pytest.mark.parametrize("command", ["worker", "worker --processes 2", "dev --http none"])
def test_printed_lines_and_dead_jobs_appear_at_once(telha_process, path, tmp_path, monkeypatch, command):
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)
    (tmp_path / "tasks.py").write_text(OUTPUT_MODULE.replace("PATH", repr(str(path))))
    with Queue.open(path) as queue:
        for kind in "migrate", "render":
            queue.enqueue(Scope.named("app"), kind, b"{}", max_attempts=1)
    with (file := tmp_path / "output").open("a") as output:
        process = telha_process(*command.split(), "tasks", cwd=tmp_path, stdout=output, stderr=output)
    wait_until(lambda: file.read_text().count(" dead, ") == 2)
    assert [file.read_text().count(word) for word in ("migrating", "rendering")] == [1, 1]
    process.terminate()
    process.wait(timeout=120)
