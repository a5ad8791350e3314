"""The log records of a process task, which only the worker filters, formats and writes."""

from __future__ import annotations

import copy
import logging
import subprocess
import sys
from dataclasses import dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from fractions import Fraction
from http import HTTPStatus
from pathlib import PurePosixPath
from typing import NamedTuple
from uuid import UUID

import pytest

from telha_queue.worker.logs import TracebackText
from telha_queue.worker.processes.log_records import decode_record, encode_record


@dataclass
class User:
    password: str


class Login(NamedTuple):
    password: str


def forwarded(message, *arguments, exc_info=None, **extra):
    record = logging.root.makeRecord("shop", logging.INFO, "", 0, message, arguments, exc_info, extra=extra)
    return decode_record(encode_record(record))


@pytest.mark.quick
def test_data_keeps_its_type_at_any_level():
    values = [None, True, 1.5, "é\ud800", Decimal("3.10"), UUID(int=7), date(2027, 1, 2), datetime.now(UTC), (1, [2])]
    data = {"values": values, 7: {"dict": "x"}, (1, 2): None}
    assert repr(forwarded("text", data=data).data) == repr(data)


@pytest.mark.quick
def test_structured_message_keeps_its_traceback():
    """structlog puts `exc_info` in the message, and its formatter takes any of these forms."""
    try:
        raise ValueError("boom")
    except ValueError as error:
        messages = [forwarded({"exc_info": form}).msg for form in (True, error, sys.exc_info())]
        assert forwarded({"exc_info": False}).msg == {"exc_info": False}
    for message in messages:
        assert isinstance(message["exc_info"], TracebackText)
        assert str(message["exc_info"]).endswith('raise ValueError("boom")\nValueError: boom')


@pytest.mark.quick
def test_other_objects_arrive_as_the_name_of_their_type():
    cycle = []
    cycle += [cycle, cycle]
    record = forwarded({"user": User("secret")}, login=Login("secret"), nested={"users": [User("secret")]}, cycle=cycle)
    assert (record.msg, record.login, record.nested) == ({"user": "<User>"}, "<Login>", {"users": ["<User>"]})
    assert record.cycle == ["<list>", "<list>"]
    assert "secret" not in repr(vars(record))


@pytest.mark.quick
@pytest.mark.parametrize(
    ("message", "arguments", "sent"),
    [
        ("100%", (), ()),
        ("%s %r %.2f", ({"password": "x"}, "y", Decimal(3)), ({"password": "x"}, "y", Decimal(3))),
        ("%(password)s", ({"password": "x"},), {"password": "x"}),
        ("%s in %s", ({"password": "x"}, PurePosixPath("/a%b")), ({"password": "x"}, "/a%b")),
        ("%r", (PurePosixPath("/a%b"),), ("/a%b",)),
        ("%(path)s", ({"path": PurePosixPath("/a")},), {"path": "/a"}),
        ("%s", ({"password": "x", "to": [PurePosixPath("/a")]},), {"password": "x", "to": ["/a"]}),
        ("%d %s", (HTTPStatus.OK, {"password": "x", "is": HTTPStatus.OK}), (200, {"password": "x", "is": "200"})),
        ("%.1f", (Fraction(1, 2),), ()),
        (KeyError("x"), (), ()),
    ],
)
def test_message_keeps_its_text_and_the_arguments_that_a_filter_could_mask(message, arguments, sent):
    record = forwarded(message, *arguments)
    assert record.getMessage() == logging.LogRecord("", 0, "", 0, message, arguments, None).getMessage()
    assert copy.deepcopy(record.args) == sent


def test_arguments_that_do_not_match_the_message_are_left_to_the_worker():
    """Reporting the mismatch in the task's process would print them before any filter has masked them."""
    record = forwarded("%s and %s", "secret")
    assert (record.msg, record.args) == ("%s and %s", ("secret",))


def test_traceback_passes_through_format_exception():
    class Redacting(logging.Formatter):
        def formatException(self, info):
            return super().formatException(info).replace("secret", "***")

    text = Redacting().format(forwarded("failed", exc_info=(KeyError, KeyError("secret"), None)))
    assert text.endswith("KeyError: '***'")


SCRIPT = """
import logging, logging.config, multiprocessing, sys
from logging.handlers import RotatingFileHandler
from telha_queue import App

SECRETS, log, other = [], logging.getLogger("shop"), logging.getLogger("other")

class Redacting(logging.Formatter):
    def format(self, record):
        line = super().format(record)
        return line.replace(SECRETS[0], "***") if SECRETS else line

def mark(record):
    record.msg += "!"
    return True

for logger, handler in (logging.root, logging.FileHandler("root.log")), (log, RotatingFileHandler("shop.log")):
    handler.setFormatter(Redacting())
    logger.addHandler(handler)
log.addFilter(mark)
log.propagate = False
app = App("jobs")

@app.task(process=True)
def migrate():
    logging.config.dictConfig(dict(version=1, root=dict(handlers=[])))

@app.task(process=True)
def sign_in():
    log.info("task %s", "secret")
    log.debug("hidden")
    other.warning("other secret")

def write(number):
    for _ in range(20):
        other.warning("x" * 100_000)

@app.task(process=True, max_attempts=1)
def fork():
    with multiprocessing.get_context("fork").Pool(4) as pool:
        pool.map(write, range(4))

if __name__ == "__main__":
    SECRETS.append("secret")
    log.setLevel("INFO")
    with app.worker(processes=1):
        for name in sys.argv[1:]:
            globals()[name].enqueue().result(60)
"""


def run_script(directory, *tasks):
    (directory / "shop.py").write_text(SCRIPT)
    command = [sys.executable, "shop.py", *tasks]
    ran = subprocess.run(command, cwd=directory, check=True, timeout=120, capture_output=True, text=True)
    assert "secret" not in ran.stderr
    return {file.stem: file.read_text().splitlines() for file in directory.glob("*.log")}


def test_only_the_worker_filters_formats_and_writes(tmp_path):
    logs = run_script(tmp_path, "sign_in", "migrate", "sign_in")
    assert logs == {"shop": ["task ***!"] * 2, "root": ["other ***"] * 2}


@pytest.mark.skipif(sys.platform == "win32", reason="needs fork")
def test_long_records_from_the_forks_of_a_task_arrive_whole(tmp_path):
    assert run_script(tmp_path, "fork")["root"] == ["x" * 100_000] * 80


IMPORTING_MODULE = """
import logging
from telha_queue import App

logging.getLogger("shop").addHandler(logging.FileHandler("shop.log"))
logging.getLogger("shop").warning("imported")
app = App("jobs")

@app.task(process=True)
def render():
    logging.getLogger("shop").warning("rendered")
"""


def test_task_process_does_not_repeat_the_records_of_the_import(tmp_path):
    (tmp_path / "shop.py").write_text(IMPORTING_MODULE)
    program = "import shop; shop.render.enqueue(); shop.app.worker().run(until_idle=True)"
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True, timeout=120)
    assert (tmp_path / "shop.log").read_text().split() == ["imported", "rendered"]
