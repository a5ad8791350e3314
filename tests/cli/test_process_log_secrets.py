"""A process task's log keeps its context, but never shows what only the worker's formatter knows to redact."""

import json
import subprocess
import sys

import pytest


def run_script(source, directory):
    (directory / "tasks.py").write_text(source, encoding="utf-8")
    subprocess.run([sys.executable, "tasks.py"], cwd=directory, check=True, timeout=120)


SETTINGS = """
import dataclasses, functools

SECRETS, LAZY, INDIRECT, LAX, STRICT = [], [], [], [], ["hunter2"]

@dataclasses.dataclass(slots=True)
class Settings:
    secret: str = "unknown"

    @property
    def secrets(self):
        return [self.secret]

class Registry:
    known = set()

    @classmethod
    def all(cls):
        return cls.known

@functools.cache
def cached():
    return Settings()

def indirect():
    return [each for _ in "1" for each in INDIRECT]
"""
SCRIPT = """
import contextvars, logging, os, re, textwrap, threading, time
from logging.handlers import RotatingFileHandler
from opentelemetry import trace
from telha_queue import App
import settings
from settings import LAX, STRICT, Registry, Settings, cached, indirect

app, request, local = App("jobs"), contextvars.ContextVar("request", default="-"), threading.local()
secret, pattern, is_strict, active, config = "unknown", re.compile("unknown"), False, LAX, Settings()
STARTED, PID, host, current, DYNAMIC = (time.time(), time.monotonic()), os.getpid(), None, None, []

def imported_late():
    from settings import LAZY
    return LAZY

def find_host():
    global host
    host = host or "host1"
    return host

class Client:
    def __init__(self, key):
        self.key = key

class Redacting(logging.Formatter):
    def __init__(self, line, secrets):
        super().__init__()
        self.line, self.secrets = line, secrets

    def format(self, record):
        words = [request.get(), getattr(local, "user", "-"), *self.line(record).split()]
        return " ".join("***" if word in self.secrets() else word for word in words)

LINES = {
    "message": lambda record: textwrap.fill(record.getMessage(), 7),
    "extra": lambda record: "called " + record.data["key"],
    "shortening": lambda record: f"{record.getMessage()[:6]} {getattr(record.client, 'key', 'text')}",
    "raising": lambda record: "called " + record.client.key,
}
HOLDERS = {
    "global": lambda: [secret],
    "pattern": lambda: pattern.findall("hunter2"),
    "flag": lambda: STRICT if is_strict else [],
    "choice": lambda: active if active in (LAX, STRICT) else [],
    "object": lambda: config.secrets,
    "module": lambda: settings.SECRETS,
    "class": lambda: Registry.all(),
    "cache": lambda: cached().secrets,
    "function": indirect,
    "import": imported_late,
    "environment": lambda: [os.getenv("SHOP_KEY")],
    "dynamic": lambda: globals()["dynamic".upper()],
    "unset": lambda: [STARTED, PID, find_host(), current, app.scope, trace.get_current_span()],
}
loggers = []
for line in LINES:
    for holder in HOLDERS:
        handler = RotatingFileHandler(f"{line}-{holder}.log", maxBytes=10**6, backupCount=1)
        handler.addFilter(bool)
        handler.setFormatter(Redacting(LINES[line], HOLDERS[holder]))
        loggers.append(logging.getLogger(f"{line}-{holder}"))
        loggers[-1].addHandler(handler)

@app.task(process=True)
def render(key: str):
    global current
    request.set("r1")
    local.user, current = "u7", "render"
    for logger in loggers:
        message = f"called {key}" if logger.name.startswith("message") else "called"
        logger.warning(message, extra={"client": Client(key), "data": {"key": key}, "unprinted": ["r1", 7]})

if __name__ == "__main__":
    with app.worker(concurrency=1):
        render.enqueue("public").result(60)
        secret = config.secret = cached().secret = os.environ["SHOP_KEY"] = "hunter2"
        pattern, is_strict, active = re.compile("hunter."), True, STRICT
        for secrets in settings.SECRETS, settings.LAZY, settings.INDIRECT, DYNAMIC:
            secrets.append(secret)
        Registry.known.add(secret)
        render.enqueue(secret).result(60)
"""
HOLDERS = "global pattern flag choice object module class cache function import environment dynamic"
WITHOUT_MESSAGE = {
    "extra": ["- - called public", "- - called ***"],
    "shortening": ["- - called text", "- - called text"],
    "raising": [],
}
"""The lines of the formatters that do not print the whole message, and so always run in the worker."""


@pytest.mark.matrix
def test_task_formats_until_the_worker_sets_something_that_the_formatter_reads(tmp_path):
    (tmp_path / "settings.py").write_text(SETTINGS)
    run_script(SCRIPT, tmp_path)
    lines = {"message": ["r1 u7 called public", "- - called ***"], **WITHOUT_MESSAGE}
    expected = {f"{line}-{holder}": lines[line] for line in lines for holder in HOLDERS.split()}
    expected["message-unset"] = ["r1 u7 called public", "r1 u7 called hunter2"]
    assert {name: (tmp_path / f"{name}.log").read_text().splitlines() for name in expected} == expected


CONTEXT_SCRIPT = """
import contextvars, functools, json, logging, textwrap
from logging.handlers import RotatingFileHandler
from telha_queue import App

app, log, request = App("jobs"), logging.getLogger("shop"), contextvars.ContextVar("request", default="-")
log.secrets, DYNAMIC, INITIAL = [], [], []

@functools.cache
def cached(name):
    return []

class Registry:
    def __init__(self):
        self.secrets = INITIAL

class Redacting(logging.Formatter):
    def __init__(self, layout, secrets):
        super().__init__()
        self.layout, self.secrets = layout, secrets

    def format(self, record):
        text = "".join(f"{request.get()} {line} " for line in super().format(record).splitlines())
        for secret in self.secrets():
            text = text.replace(secret, "***")
        return self.layout(text)

LAYOUTS = {"plain": str, "json": json.dumps, "upper": str.upper, "wrapped": lambda text: textwrap.fill(text, 12)}
HOLDERS = {
    "cache": lambda: cached("database"),
    "dynamic": lambda: globals()["dynamic".upper()],
    "logger": lambda: logging.getLogger("shop").secrets,
    "constructor": lambda: Registry().secrets,
}
for layout in LAYOUTS:
    for holder in HOLDERS:
        handler = RotatingFileHandler(f"{layout}-{holder}.log")
        handler.addFilter(bool)
        handler.setFormatter(Redacting(LAYOUTS[layout], HOLDERS[holder]))
        log.addHandler(handler)

@app.task(process=True)
def render():
    for context in "public", "PIN2468":
        request.set(context)
        log.warning("called")
        log.warning({"event": "called"})

if __name__ == "__main__":
    for secrets in HOLDERS.values():
        secrets().append("PIN2468")
    with app.worker():
        render.enqueue().result(60)
"""


@pytest.mark.matrix
def test_secret_in_the_context_stays_hidden_wherever_the_worker_keeps_it(tmp_path):
    run_script(CONTEXT_SCRIPT, tmp_path)
    logs = sorted(tmp_path.glob("*.log"))
    assert len(logs) == 16
    for log in logs:
        text = log.read_text().lower()
        assert (text.count("called"), text.count("public"), text.count("2468")) == (4, 2, 0), log.name


FIELDS_SCRIPT = """
import contextvars, json, logging
from logging.handlers import RotatingFileHandler
from telha_queue import App

app, log, request = App("jobs"), logging.getLogger("shop"), contextvars.ContextVar("request", default="-")
HIDDEN = []

class RedactingFields(logging.Formatter):
    def format(self, record):
        values = ["***" if key in HIDDEN or value in HIDDEN else value for key, value in record.data.items()]
        return json.dumps([request.get(), record.getMessage(), *values])

handler = RotatingFileHandler("shop.log")
handler.addFilter(bool)
handler.setFormatter(RedactingFields())
log.addHandler(handler)

@app.task(process=True)
def render(data: dict):
    request.set("r1")
    log.warning("called", extra={"data": data})

if __name__ == "__main__":
    with app.worker(concurrency=1):
        render.enqueue({"name": "public"}).result(60)
        for hidden, data in ("pin", {"pin": "2468"}), ("山田", {"name": "山田"}):
            HIDDEN[:] = [hidden]
            render.enqueue(data).result(60)
"""


@pytest.mark.matrix
def test_field_that_only_the_worker_redacts_by_key_or_value_stays_out_of_json(tmp_path):
    run_script(FIELDS_SCRIPT, tmp_path)
    lines = [json.loads(line) for line in (tmp_path / "shop.log").read_text().splitlines()]
    assert lines == [["r1", "called", "public"], ["-", "called", "***"], ["-", "called", "***"]]


STRINGS_SCRIPT = """
import contextvars, logging
from logging.handlers import RotatingFileHandler
from telha_queue import App

app, log, request = App("jobs"), logging.getLogger("shop"), contextvars.ContextVar("request", default="-")

class RedactingStrings(logging.Formatter):
    def format(self, record):
        for name, value in vars(record).items():
            if isinstance(value, str):
                setattr(record, name, value.replace("hunter2", "***"))
        return " ".join([request.get(), *super().format(record).split()])

handler = RotatingFileHandler("shop.log", maxBytes=10**6, backupCount=1)
handler.addFilter(bool)
handler.setFormatter(RedactingStrings("%(message)s %(error)s", defaults={"error": ""}))
log.addHandler(handler)

@app.task(process=True)
def render():
    request.set("r1")
    for error in OSError("public"), OSError("hunter2"):
        log.warning("argument %s", error)
        log.warning("extra", extra={"error": error})
        log.warning("raised", exc_info=error)

if __name__ == "__main__":
    with app.worker():
        render.enqueue().result(60)
"""


@pytest.mark.matrix
def test_secret_that_is_redacted_only_as_a_string_stays_hidden(tmp_path):
    run_script(STRINGS_SCRIPT, tmp_path)
    texts = "argument", "extra", "raised OSError:"
    expected = [f"r1 {text} public" for text in texts] + [f"- {text} ***" for text in texts]
    assert (tmp_path / "shop.log").read_text().splitlines() == expected


QUEUED_SCRIPT = """
import logging, multiprocessing, queue
from logging.handlers import QueueHandler, QueueListener, RotatingFileHandler
from telha_queue import App

app, log, records = App("jobs"), logging.getLogger("shop"), queue.SimpleQueue()

class Lines(logging.Formatter):
    def format(self, record):
        return f"{record.getMessage()} in the {'task' if multiprocessing.parent_process() else 'worker'}"

handler, queued = RotatingFileHandler("shop.log"), QueueHandler(records)
handler.setFormatter(Lines())
for each in handler, queued:
    each.addFilter(bool)
log.addHandler(queued)

@app.task(process=True)
def render():
    log.warning("formatted")

if __name__ == "__main__":
    listener = QueueListener(records, handler)
    listener.start()
    with app.worker():
        render.enqueue().result(60)
    listener.stop()
"""


@pytest.mark.matrix
def test_handler_behind_a_queue_handler_formats_only_in_the_worker(tmp_path):
    run_script(QUEUED_SCRIPT, tmp_path)
    assert (tmp_path / "shop.log").read_text() == "formatted in the worker\n"


ENVIRONMENT_SCRIPT = """
import contextvars, logging, os, types
from logging.handlers import RotatingFileHandler
from telha_queue import App

app, log, request = App("jobs"), logging.getLogger("shop"), contextvars.ContextVar("request", default="-")

class Lines(logging.Formatter):
    def format(self, record):
        return f"{os.getenv('SHOP_STAGE', 'dev')} {request.get()} {record.user.id} {record.getMessage()}"

handler = RotatingFileHandler("shop.log", maxBytes=10**6, backupCount=1)
handler.addFilter(bool)
handler.setFormatter(Lines())
log.addHandler(handler)

@app.task(process=True)
def render():
    request.set("r1")
    log.warning("called", extra={"user": types.SimpleNamespace(id=7)})

if __name__ == "__main__":
    with app.worker():
        render.enqueue().result(60)
else:
    os.environ["ONLY_IN_THE_TASK_PROCESS"] = "1"  # as the worker sets one when it runs at a terminal
"""


@pytest.mark.matrix
def test_unrelated_environment_variable_costs_neither_the_context_nor_the_line(tmp_path):
    run_script(ENVIRONMENT_SCRIPT, tmp_path)
    assert (tmp_path / "shop.log").read_text() == "dev r1 7 called\n"
