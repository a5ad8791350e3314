"""`telha worker` beside the application's own logging set-up."""

from __future__ import annotations

import json

import pytest

from telha_queue import Queue, Scope
from tests.polling import wait_until

MODULE = """
import logging, logging.config, logging.handlers, multiprocessing, threading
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

class LoggingList(list):  # logs during basicConfig, as another thread may
    def __iter__(self):
        log.warning("before")
        yield from self.copy()
        log.warning("after")

def in_task(): ...

SETUP
logging.info("imported")

def charge(job):
    in_task()
    for level in "debug", "info", "warning":
        getattr(log, level)("charge %s %s", job.kind, level, extra=dict(price=Decimal(3), lock=threading.Lock()))

thread = task("thread")(charge)
process = task("process", process=True)(charge)
"""
KINDS = "thread", "process"
DEBUG, INFO, WARNING = ["debug", "info", "warning"], ["info", "warning"], ["warning"]
CASES = {  # the set-up, --log-level, the levels in the file, and those on standard error
    "basic": ("logging.basicConfig(handlers=[file(), logging.StreamHandler()], level='DEBUG')", None, DEBUG, INFO),
    "quiet": ("logging.basicConfig(handlers=[file()], level='WARNING')", None, WARNING, INFO),
    "stray": ("logging.basicConfig(level='DEBUG')", None, [], INFO),
    "unwritable": ("logging.basicConfig(filename='missing/shop.log')", None, [], INFO),
    "meanwhile": ("logging.basicConfig(handlers=LoggingList([logging.StreamHandler()]))", None, [], INFO),
    "library": ("if not log.hasHandlers(): log.addHandler(logging.StreamHandler())", None, [], INFO),
    "filter": ("logging.root.handlers[0].addFilter(lambda record: record.levelname != 'INFO')", None, [], WARNING),
    "root-level": ("logging.basicConfig(level='DEBUG'); logging.root.setLevel('DEBUG')", None, [], DEBUG),
    "named": ("log.addHandler(file()); log.setLevel('DEBUG')", None, DEBUG, DEBUG),
    "rotating": ("logging.root.addHandler(file(logging.handlers.RotatingFileHandler))", "warning", INFO, WARNING),
    "buffer": ("log.addHandler(logging.handlers.MemoryHandler(99, target=file())); log.propagate = 0", None, INFO, []),
    "replaced": ("replace_root('DEBUG')", None, DEBUG, []),
    "replaced-flag": ("replace_root('WARNING')", "DEBUG", WARNING, DEBUG),
}


@pytest.fixture
def check_levels(telha_process, path, tmp_path):
    def check(kinds, setup, flag, in_file, on_stderr):
        (tmp_path / "tasks.py").write_text(MODULE.replace("SETUP", setup))
        (tmp_path / "shop.log").touch()
        with Queue.open(path) as queue:
            for kind in kinds:
                queue.enqueue(Scope.SYSTEM, kind)
        flags = ["--log-level", flag] if flag else []
        process = telha_process("worker", "tasks", "--batch", "--log-format", "json", *flags, cwd=tmp_path)
        printed = [json.loads(line) for line in process.communicate(timeout=120)[1].splitlines()]
        written = (tmp_path / "shop.log").read_text().splitlines()
        for kind in kinds:
            assert [line["level"] for line in printed if line.get("kind") == kind] == on_stderr
            prefix = f"charge {kind}"
            expected = [f"{prefix} {each} 3.00" for each in in_file]
            assert [line for line in written if line.startswith(prefix)] == expected
        return [line["text"] for line in printed]

    return check


@pytest.mark.parametrize("case", CASES)
def test_each_record_reaches_each_handler_once(check_levels, case):
    texts = check_levels(KINDS, *CASES[case])
    assert sum("--log-level" in text for text in texts) == (case in ("basic", "stray", "root-level"))


@pytest.mark.parametrize(
    ("setup", "flag", "in_file", "on_stderr"),
    [
        ("def in_task(): " + CASES["basic"][0], None, DEBUG, INFO),
        ("def in_task(): " + CASES["quiet"][0], None, WARNING, INFO),
        ("def in_task(): " + CASES["stray"][0], None, [], INFO),
        ("def in_task(): logging.basicConfig(handlers=[file()])", "debug", INFO, DEBUG),
        ("if multiprocessing.parent_process(): " + CASES["basic"][0], "warning", DEBUG, WARNING),
    ],
    ids=["basic", "quiet", "stray", "flag", "import"],
)
def test_basic_config_only_in_a_task_process(check_levels, setup, flag, in_file, on_stderr):
    texts = check_levels(["process"], setup, flag, in_file, on_stderr)
    assert sum("--log-level" in text for text in texts) == ("DEBUG" in setup and not flag)


@pytest.mark.parametrize("command", ["worker --processes 2", "dev --http none"])
def test_basic_config_applies_under_a_parent_process(telha_process, path, tmp_path, command):
    setup = f"from telha_queue import App; app = App({str(path)!r}); {CASES['basic'][0]}"
    (tmp_path / "tasks.py").write_text(MODULE.replace("SETUP", setup))
    (file := tmp_path / "shop.log").touch()
    with Queue.open(path) as queue:
        queue.enqueue(Scope.SYSTEM, "process")
    process = telha_process(*command.split(), "tasks", cwd=tmp_path)
    wait_until(lambda: "charge process warning" in file.read_text())
    process.terminate()
    stderr = process.communicate(timeout=120)[1]
    assert stderr.count("charge process") == len(INFO)
    assert stderr.count("--log-level") == 1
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
