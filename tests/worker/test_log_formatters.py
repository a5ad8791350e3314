"""A task process formats for the worker only if their formatters are known to be equal."""

import logging
import re
import threading
from collections import deque
from contextvars import ContextVar
from copy import copy
from functools import partial
from logging.handlers import RotatingFileHandler
from pathlib import Path
from types import SimpleNamespace

import pytest

from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter
from telha_queue.worker.processes.formatter_state import describe
from telha_queue.worker.processes.log_formatters import Formatted, printed_words


def holding(value):
    formatter = logging.Formatter()
    formatter._setting, formatter.itself = value, formatter
    return formatter


def local_class(text):
    class Redacting(logging.Formatter):
        def format(self, record):
            return super().format(record).replace(text, "***")

    return Redacting()


SETTINGS = {
    "set": lambda text: {text, "other"},
    "pattern": lambda text: re.compile("x" * 300 + text),
    "method": lambda text: re.compile(text).sub,
    "number": ord,
    "bytes": str.encode,
    "nested": lambda text: [[[[{"key": (text,)}]]]],
    "deque": deque,
    "path": Path,
    "object": lambda text: SimpleNamespace(secret=text, lock=threading.Lock(), local=threading.local()),
    "closure": lambda text: lambda: text,
    "default": lambda text: lambda secret=text: secret,
    "partial": lambda text: partial(print, text),
    "class": local_class,
    "variable": ContextVar,
}


@pytest.mark.parametrize("make", SETTINGS.values(), ids=SETTINGS)
def test_any_setting_distinguishes_formatters(make):
    first, same, other = (describe(holding(make(text))) for text in "aab")
    assert None not in (first, other)
    assert first == same != other


class Listing(logging.Formatter):
    secrets = ()

    def format(self, record):
        return "***" if record.msg in self.secrets else record.msg


def test_class_attribute_distinguishes_formatters(monkeypatch):
    before = describe(Listing())
    monkeypatch.setattr(Listing, "secrets", ("hunter2",))
    assert None is not before != describe(Listing()) is not None


@pytest.mark.parametrize("make", [lambda: None, logging.Formatter, JsonFormatter, KeyValueFormatter])
def test_usual_formatters_can_be_compared(make):
    assert describe(make()) == describe(make()) is not None


@pytest.mark.parametrize("value", [memoryview(b""), list(range(10_000))], ids=["opaque", "large"])
def test_formatter_that_cannot_be_read_whole_has_no_description(value):
    assert describe(holding(value)) is None


SECRETS = "hunter2", "山田", "shop-prod"


class Hiding(logging.Formatter):
    def format(self, record):
        return re.sub("|".join(SECRETS), "***", super().format(record))


@pytest.mark.parametrize(
    ("key", "line"),
    [
        ("public", "task key=public"),
        *((each, "worker key=***") for each in SECRETS),
        ("shop:shop-prod@db.prod", "worker key=shop:***@db.prod"),
    ],
)
def test_tasks_text_is_used_unless_it_shows_what_the_worker_hides(tmp_path, key, line):
    handler = RotatingFileHandler(tmp_path / "log", maxBytes=1000)
    handler.setFormatter(formatter := Hiding("%(asctime)s %(message)s", "worker"))
    record = logging.makeLogRecord({"msg": f"key={key}"})
    words = printed_words(logging.Handler(), copy(record))
    Formatted(f"task key={key}", id(formatter), describe(formatter), words).emit(handler, record, copy(record))
    handler.close()
    assert ((tmp_path / "log").read_text(), record.asctime) == (f"{line}\n", "worker")
