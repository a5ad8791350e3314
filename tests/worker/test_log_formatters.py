"""A task process formats for the worker only if their formatters are known to be equal."""

import json
import logging
import os
import re
import runpy
import sys
import threading
import time
from collections import OrderedDict, defaultdict, deque
from contextvars import Context, ContextVar
from copy import copy
from functools import partial
from logging.handlers import RotatingFileHandler
from pathlib import Path
from types import SimpleNamespace

import pytest

from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter, current_job
from telha_queue.worker.processes.formatter_state import describe
from telha_queue.worker.processes.log_formatters import Formatted, TaskFormatter, _echo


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
    "float": lambda text: ord(text) / 4,
    "view": lambda text: {text: 1}.keys(),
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


@pytest.mark.parametrize("make", [list, tuple, dict.fromkeys, lambda keys: re.compile("|".join(keys))])
def test_order_that_may_come_from_a_set_is_ignored(make):
    assert describe(holding(make("ab"))) == describe(holding(make("ba"))) is not None


def test_item_that_becomes_equal_to_another_is_a_change():
    assert not describe(holding([True, True])) <= describe(holding([True, False]))


def test_constant_may_equal_the_workers_pid(monkeypatch):
    in_task = describe(holding(1))
    monkeypatch.setattr(os, "getpid", lambda: 1)
    assert describe(holding(1)) == in_task


def test_lazy_object_is_not_created():
    calls = []
    lazy = pytest.importorskip("django.utils.functional").SimpleLazyObject(lambda: calls.append("created"))
    assert describe(holding(lazy))
    assert not calls


@pytest.mark.skipif(sys.version_info < (3, 15), reason="needs lazy imports")
def test_lazy_import_equals_its_target(tmp_path):
    (tmp_path / "lines.py").write_text("lazy import string\ndef read(): return string.digits")
    read = runpy.run_path(str(tmp_path / "lines.py"))["read"]
    unresolved = describe(read)
    read()
    assert unresolved == describe(read) is not None


class MaskingInPlace(logging.Formatter):
    def format(self, record):
        record.calls[0]["token"] = "***"
        return str(record.calls)


@pytest.mark.parametrize("kind", [dict, OrderedDict, defaultdict])
def test_formatter_cannot_change_the_tasks_dicts(kind):
    handler, calls = logging.Handler(), [kind(token="hunter2")]
    handler.setFormatter(MaskingInPlace())
    formatted = TaskFormatter(handler, 0).format(logging.makeLogRecord({"calls": calls}))
    assert (formatted.text, calls) == (str([kind(token="***")]), [{"token": "hunter2"}])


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


def emit_from_equal_formatter(text, handler, record):
    formatted = Formatted(text, id(handler.formatter), describe(handler.formatter), _echo(handler.format, record, text))
    formatted.emit(handler, record, copy(record))
    handler.close()


SECRETS = "hunter2", "山田", "shop-prod", "ask", "2468"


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
    handler.setFormatter(Hiding("%(asctime)s %(message)s", "worker"))
    record = logging.makeLogRecord({"msg": f"key={key}"})
    emit_from_equal_formatter(f"task key={key}", handler, record)
    assert ((tmp_path / "log").read_text(), record.asctime) == (f"{line}\n", "worker")


@pytest.mark.parametrize(
    ("key", "text", "line"),
    [
        ("ask", "task ***", "task ***"),  # only by chance is the secret a part of "task"
        ("ask", "task \x1b[35mask", "***"),
        ("山田", "task 山田様", "***"),
        ("山田", r"task \u5c71\u7530", "***"),
        (2468, "task 2468", "***"),
    ],
)
def test_hidden_field_counts_only_if_the_task_shows_it(tmp_path, key, text, line):
    handler = RotatingFileHandler(tmp_path / "log")
    handler.setFormatter(Hiding("%(key)s"))
    record = logging.makeLogRecord({"key": key})
    emit_from_equal_formatter(text, handler, record)
    assert (tmp_path / "log").read_text() == f"{line}\n"


@pytest.mark.parametrize("text", ["id the requirem", "task the requi"], ids=["short-context", "earlier-cut"])
def test_start_of_a_cut_word_is_no_secret_if_short_or_shown_by_the_worker(tmp_path, text):
    handler = RotatingFileHandler(tmp_path / "log")
    handler.setFormatter(logging.Formatter("%(key).12s"))
    emit_from_equal_formatter(text, handler, logging.makeLogRecord({"key": "the requirement is idle"}))
    assert (tmp_path / "log").read_text() == f"{text}\n"


def test_context_may_repeat_a_number_that_the_formatter_converts(tmp_path):
    handler = RotatingFileHandler(tmp_path / "log")
    handler.setFormatter(logging.Formatter("%(flags)x"))
    record = logging.makeLogRecord({"flags": 255})
    emit_from_equal_formatter("page=255 ff", handler, record)
    assert (tmp_path / "log").read_text() == "page=255 ff\n"


request = ContextVar("request", default="-")


class Cutting(logging.Formatter):
    def format(self, record):
        message = record.msg.get("event", "") if isinstance(record.msg, dict) else record.msg
        secret = getattr(logging.getLogger("cutting"), "secret", "unknown")  # which `describe` cannot find
        return f"{request.get()} {message}".replace(secret, "***")[:30]


@pytest.mark.parametrize("wrap", [str, lambda text: {"event": text}, lambda text: {}], ids=["text", "dict", "empty"])
@pytest.mark.parametrize(("context", "start"), [("public", "public"), ("hunter2", "-")])
def test_cut_line_keeps_a_context_without_secrets(tmp_path, monkeypatch, wrap, context, start):
    handler, in_task = RotatingFileHandler(tmp_path / "log"), Context()
    handler.setFormatter(Cutting())
    in_task.run(request.set, context)
    records = [logging.makeLogRecord({"msg": wrap("." * length)}) for length in range(40)]
    formatted = [in_task.run(TaskFormatter(handler, id(handler.formatter)).format, record) for record in records]
    monkeypatch.setattr(logging.getLogger("cutting"), "secret", "hunter2", raising=False)
    for each, record in zip(formatted, records, strict=True):
        each.emit(handler, record, copy(record))
    handler.close()
    assert [line.split()[0] for line in (tmp_path / "log").read_text().splitlines()] == [start] * len(records)


class Transforming(logging.Formatter):
    def __init__(self, transform):
        super().__init__()
        self.transform = transform

    def format(self, record):
        secret = getattr(logging.getLogger("transforming"), "secret", "unknown")  # which `describe` cannot find
        return f"{request.get()} {self.transform(record.msg.replace(secret, '***'))}"


@pytest.mark.parametrize(
    ("transform", "message", "line"),
    [
        pytest.param(lambda text: text[:9], "key hunter2", "- key ***", id="start"),
        pytest.param(lambda text: text[-9:], "hunter2 key", "- *** key", id="end"),
        pytest.param(lambda text: text.encode().hex(), "hunter2", "- 2a2a2a", id="encoded"),
        pytest.param(lambda text: text[:9], "key public", "request key publi", id="public-start"),
        pytest.param(lambda text: text[-9:], "public key", "request ublic key", id="public-end"),
        pytest.param(lambda text: "omitted", "hunter2", "request omitted", id="omitted"),
        pytest.param(lambda text: text[:10], "hunt hunter2", "- hunt ***", id="repeated"),
        pytest.param(lambda text: text[:5], "a key required", "request a key", id="like-context"),
        pytest.param(int, "7", "request 7", id="parsed"),
        pytest.param(lambda text: text.upper()[:9], "key hunter2", "- KEY ***", id="upper-start"),
        pytest.param(lambda text: text.lower()[-9:], "Xhunter2Y key", "- x***y key", id="lower-end"),
        pytest.param(lambda text: text.upper()[:9], "key public", "request KEY PUBLI", id="public-upper"),
        pytest.param(json.dumps, "new\nRequest", 'request "new\\nRequest"', id="context-after-escape"),
    ],
)
def test_secret_stays_hidden_if_the_formatter_cuts_or_encodes_it(tmp_path, monkeypatch, transform, message, line):
    handler, in_task = RotatingFileHandler(tmp_path / "log"), Context()
    handler.setFormatter(Transforming(transform))
    in_task.run(request.set, "request")
    record = logging.makeLogRecord({"msg": message})
    formatted = in_task.run(TaskFormatter(handler, id(handler.formatter)).format, record)
    monkeypatch.setattr(logging.getLogger("transforming"), "secret", "hunter2", raising=False)
    formatted.emit(handler, record, copy(record))
    handler.close()
    assert (tmp_path / "log").read_text() == f"{line}\n"


def test_formatter_that_prints_a_clock_and_no_message_keeps_the_context(tmp_path):
    handler = RotatingFileHandler(tmp_path / "log")
    handler.setFormatter(Transforming(lambda text: time.perf_counter_ns()))
    emit_from_equal_formatter("request 1", handler, logging.makeLogRecord({"msg": "called"}))
    assert (tmp_path / "log").read_text() == "request 1\n"


class NeedingJob(logging.Formatter):
    def format(self, record):
        return str(dict(kind=current_job.get().kind, message="", **record.msg))


def test_echo_has_the_job_as_in_the_worker_even_if_one_key_is_refused():
    handler, in_task = logging.Handler(), Context()
    handler.setFormatter(NeedingJob())
    in_task.run(current_job.set, SimpleNamespace(kind="render"))
    assert "render" in in_task.run(TaskFormatter(handler, 0).format, logging.makeLogRecord({"msg": {}})).echo


@pytest.mark.parametrize("formatter", [Cutting(), logging.Formatter("%(message).60s")], ids=["one key", "whole"])
def test_dict_message_has_the_same_echo_as_its_string_if_the_text_fits(formatter):
    message = {"text": "." * 300}
    echoes = [_echo(formatter.format, logging.makeLogRecord({"msg": msg}), "line") for msg in (message, str(message))]
    assert echoes == ["line", "line"]
