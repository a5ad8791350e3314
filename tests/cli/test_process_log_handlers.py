"""In which process the application's log handlers and filters run for a process task."""

from __future__ import annotations

import subprocess
import sys

import pytest

from telha_queue import Queue, Scope

MODULE = """
import logging, multiprocessing, types
from logging.handlers import BufferingHandler, QueueHandler, RotatingFileHandler
from telha_queue import App

app, log = App(PATH), logging.getLogger("shop")

def note(*words):
    with open("notes", "a") as file:
        print(*words, "in", "task" if multiprocessing.parent_process() else "worker", file=file)

class Tracker(logging.Handler):
    held = ()

    def emit(self, record):
        if record.name == "shop":
            self.held += ((record.msg, record.exc_info and record.exc_info[0].__name__, record.user.id),)

    def flush(self):
        for words in vars(self).pop("held", ()):
            note("tracker", self.level, *words)

    def close(self):
        if multiprocessing.parent_process():
            note("tracker", self.level, "closes")

def filtered(label, base, *args):
    class Noting(base):
        def emit(self, record):
            note(label, "emits", record.msg, record.label, record.exc_text.splitlines()[-1])

    def accept(record):
        if record.name == "shop" and record.levelno > logging.DEBUG:
            note(label, "filters", record.msg, record.user.id)
            record.label = label
        return record.msg == "failed"

    handler = Noting(*args)
    handler.addFilter(accept)
    return handler

handlers = [
    Tracker(),
    Tracker(logging.ERROR),
    filtered("rotating", RotatingFileHandler, "rotating.log"),
    filtered("truncating", logging.FileHandler, "truncating.log", "w"),
    filtered("buffering", BufferingHandler, 99),
    filtered("queue", QueueHandler, None),
]
SETUP

@app.task(process=True)
def render():
    extra = dict(user=types.SimpleNamespace(id=7))
    log.debug("hidden", extra=extra)
    log.warning("slow", extra=extra)
    log.error("failed", exc_info=KeyError(1), extra=extra)

if __name__ == "__main__":
    app.worker().run(until_idle=True)
"""
SETUPS = {
    "named": "log.handlers = handlers; log.propagate = False",
    "root": "logging.root.handlers += handlers",
    "basic": "logging.basicConfig(handlers=handlers)",
}
COMMANDS = {
    "command": "-m telha_queue.cli worker tasks --batch",
    "flag": "-m telha_queue.cli worker tasks --batch --log-level debug",
    "script": "tasks.py",
}


@pytest.mark.matrix(keep=["basic-flag"])
@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("setup", SETUPS)
def test_each_handler_and_filter_runs_once_in_its_process(path, tmp_path, setup, command):
    (tmp_path / "tasks.py").write_text(MODULE.replace("SETUP", SETUPS[setup]).replace("PATH", repr(str(path))))
    with Queue.open(path) as queue:
        queue.enqueue(Scope.named("app"), "render", b"{}")
    subprocess.run([sys.executable, *COMMANDS[command].split()], cwd=tmp_path, check=True, timeout=120)
    expected = [f"tracker {each} 7 in task" for each in ("0 slow None", "0 failed KeyError", "40 failed KeyError")]
    expected += [f"tracker {level} closes in task" for level in (0, 40)]
    for label in "rotating", "truncating", "buffering", "queue":
        expected += [f"{label} filters {text} 7 in task" for text in ("slow", "failed")]
        expected.append(f"{label} emits failed {label} KeyError: 1 in worker")
    assert sorted((tmp_path / "notes").read_text().splitlines()) == sorted(expected)


FORKING_SCRIPT = """
import logging, multiprocessing
from logging.handlers import RotatingFileHandler
from telha_queue import App

app, log, handler = App(PATH), logging.getLogger("shop"), RotatingFileHandler("shop.log")
handler.filters = FILTERS
log.addHandler(handler)

def write(number):
    for _ in range(20):
        log.warning("x" * 100_000)

@app.task(process=True, max_attempts=1)
def render():
    with multiprocessing.get_context("fork").Pool(4) as pool:
        pool.map(write, range(4))

if __name__ == "__main__":
    handle = render.options(scope="app").enqueue()
    app.worker().run(until_idle=True)
    handle.result(0)
"""


@pytest.mark.matrix
@pytest.mark.parametrize("filters", ["[bool]", pytest.param("[]", marks=pytest.mark.linux)])
def test_long_records_from_the_forks_of_a_task_arrive_whole(path, tmp_path, filters):
    (tmp_path / "tasks.py").write_text(FORKING_SCRIPT.replace("PATH", repr(str(path))).replace("FILTERS", filters))
    subprocess.run([sys.executable, "tasks.py"], cwd=tmp_path, check=True, timeout=120)
    assert (tmp_path / "shop.log").stat().st_size == 4 * 20 * 100_001


ROOT_SCRIPT = """
import logging, multiprocessing
from logging.handlers import RotatingFileHandler
from telha_queue import App

class Redacting(RotatingFileHandler):
    def handle(self, record):
        record.msg = record.msg.replace("secret", "***")
        return super().handle(record)

def mark(record):
    record.msg += "!"
    return True

app, handler = App(PATH), HANDLER
handler.addFilter(mark)
handler.setFormatter(type("Custom", (logging.Formatter,), {})())
logging.root.addHandler(handler)

@app.task(process=True)
def render():
    logging.warning("secret")
    fork = multiprocessing.get_context("fork").Process(target=logging.warning, args=["fork"])
    fork.start()
    fork.join()

if __name__ == "__main__":
    render.enqueue()
    app.worker().run(until_idle=True)
    logging.warning("worker")
"""


@pytest.mark.matrix
@pytest.mark.linux
@pytest.mark.parametrize(
    ("handler", "first"),
    [
        ("Redacting('shop.log')", "***"),
        ("logging.FileHandler('shop.log', 'w')", "secret"),
        ("logging.StreamHandler(open('shop.log', 'w'))", "secret"),
    ],
    ids=["own-handle", "truncating-file", "truncating-stream"],
)
def test_filtered_root_handler_writes_every_record_as_usual(path, tmp_path, handler, first):
    (tmp_path / "tasks.py").write_text(ROOT_SCRIPT.replace("HANDLER", handler).replace("PATH", repr(str(path))))
    subprocess.run([sys.executable, "tasks.py"], cwd=tmp_path, check=True, timeout=120)
    assert sorted((tmp_path / "shop.log").read_text().split()) == sorted([f"{first}!", "fork!", "worker!"])


CONTEXT_SCRIPT = """
import contextvars, logging, types
from logging.handlers import RotatingFileHandler
from telha_queue import App

request, handlers = contextvars.ContextVar("request", default="-"), {}

class Lines(logging.Formatter):
    def __init__(self, prefix=""):
        super().__init__()
        self.prefixes = {prefix}

    def format(self, record):
        return f"{max(self.prefixes)}{request.get()} {getattr(record.user, 'id', 'text')} {record.getMessage()}"

class OwnHandle(RotatingFileHandler):
    def handle(self, record):
        self.baseFilename = self.baseFilename.replace("handle.log", "routed.log")
        return super().handle(logging.makeLogRecord(vars(record) | {"msg": "***"}))

class OwnEmit(RotatingFileHandler):
    def emit(self, record):
        record.msg = "***"
        super().emit(record)

class ForText(logging.Formatter):
    def format(self, record):
        return record.user[:9]

def add(name, kind=RotatingFileHandler, mode="a", formatter=None):
    handlers[name] = handler = kind(name + ".log", mode, delay=True)
    handler.addFilter(lambda record: setattr(record, "user", types.SimpleNamespace(id=7)) or True)
    handler.setFormatter(formatter or Lines())
    logging.getLogger(name).addHandler(handler)

for name in "rotating", "replaced", "late", "changed":
    add(name)
add("truncating", logging.FileHandler, "w")
add("handle", OwnHandle)
add("emit", OwnEmit)
add("text", formatter=ForText())
add("standard", formatter=logging.Formatter("{user.id}", style="{"))
add("pattern", formatter=logging.Formatter("old %(message)s"))
app = App(PATH)

@app.task(process=True)
def render(text: str):
    request.set("r1")
    for name in handlers:
        logging.getLogger(name).warning(text)

if __name__ == "__main__":
    handlers["replaced"].setFormatter(Lines("new "))
    handlers["pattern"].setFormatter(logging.Formatter("new %(message)s"))
    with app.worker():
        render.enqueue("one").result(60)
        handlers["late"].setFormatter(Lines())
        handlers["changed"].formatter.prefixes.add("new ")
        render.enqueue("two").result(60)
"""


@pytest.mark.matrix
def test_filtered_handler_formats_in_the_task_unless_the_worker_has_changed_something(path, tmp_path):
    (tmp_path / "tasks.py").write_text(CONTEXT_SCRIPT.replace("PATH", repr(str(path))))
    subprocess.run([sys.executable, "tasks.py"], cwd=tmp_path, check=True, timeout=120)
    assert {file.stem: file.read_text().splitlines() for file in tmp_path.glob("*.log")} == {
        "rotating": ["r1 7 one", "r1 7 two"],
        "truncating": ["r1 7 one", "r1 7 two"],
        "standard": ["7", "7"],
        "routed": ["- 7 ***", "- 7 ***"],
        "emit": ["- text ***", "- text ***"],
        "text": ["namespace", "namespace"],
        "replaced": ["new - text one", "new - text two"],
        "pattern": ["new one", "new two"],
        "late": ["r1 7 one", "- text two"],
        "changed": ["r1 7 one", "new - text two"],
    }
