"""Converts a log record to JSON in a task process, and back to a record in the worker.

Data keeps its structure, so that the worker's filters and formatters can mask it by field name. Any other object is
sent as the name of its type, because its text may contain a field that they would have masked.
"""

from __future__ import annotations

import json
import logging
import sys
from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal
from traceback import format_exception
from typing import Any
from uuid import UUID

from telha_queue.worker.logs import TracebackText


class _Printed(str):
    """The text of an object among a message's arguments. It also has the object's `repr`, which containers print."""

    _representation: str

    def __new__(cls, text: str, representation: str) -> _Printed:
        printed = super().__new__(cls, text)
        printed._representation = representation
        return printed

    def __getnewargs__(self) -> tuple[str, str]:  # type: ignore[override]
        """Let a filter copy the arguments before it masks them."""
        return str(self), self._representation

    def __repr__(self) -> str:
        return self._representation


_TEXT_TYPES = Decimal, UUID, date, datetime
_BUILDERS: dict[str, Callable[[Any], object]] = {
    "Decimal": Decimal,
    "UUID": UUID,
    "date": date.fromisoformat,
    "datetime": datetime.fromisoformat,
    "dict": dict,
    "printed": lambda texts: _Printed(*texts),
    "traceback": TracebackText,
    "tuple": tuple,
}
"""A value of one of these types is sent as a JSON object, whose only key is the name of the type."""
_MAX_DEPTH = 20


def encode_record(record: logging.LogRecord) -> bytes:
    """Encode a record, with its exception as text."""
    message, arguments = _message_of(record)
    traceback = logging.Formatter().formatException(record.exc_info) if record.exc_info else None
    fields = vars(record) | {"msg": message, "args": arguments, "exc_info": traceback}
    return json.dumps(_encode(fields)).encode()


def decode_record(body: bytes) -> logging.LogRecord:
    """Rebuild a record from the result of `encode_record`."""
    fields = _decode(body)
    if fields["exc_info"] is not None:
        fields["exc_info"] = TracebackText.exc_info(fields["exc_info"])
    return logging.makeLogRecord(fields)


def _message_of(record: logging.LogRecord) -> tuple[object, object]:
    """Return a message and arguments that give the record's text. They stay apart if possible, for a filter to mask."""
    if isinstance(record.msg, dict) and not record.args:  # a structured message, as from structlog
        return _with_traceback(record.msg), ()
    try:
        text = record.getMessage()
    except Exception:  # noqa: BLE001  # the worker's handler reports the mismatch, after the filters have run
        return str(record.msg), record.args
    with suppress(Exception):  # the message may need an object, for a conversion other than %s and %r
        arguments = tuple(map(_argument, record.args)) if isinstance(record.args, tuple) else _printable(record.args)
        if arguments and isinstance(arguments, (tuple, dict)) and str(record.msg) % arguments == text:
            return str(record.msg), arguments
    return text, ()


def _with_traceback(message: dict[Any, Any]) -> dict[Any, Any]:
    """Replace a structured message's `exc_info`, which the worker's formatter could not resolve, with its text."""
    error = message.get("exc_info")
    if error is True:
        error = sys.exception()
    elif isinstance(error, tuple) and len(error) == 3:
        error = error[1]
    if not isinstance(error, BaseException):
        return message
    return {**message, "exc_info": TracebackText("".join(format_exception(error)).rstrip("\n"))}


def _argument(value: object) -> object:
    """Like `_printable`, but an IntEnum or another subclass that prints as a number stays one, which `%d` needs."""
    return value if isinstance(value, (int, float)) and str(value) == json.dumps(value) else _printable(value)


def _printable(value: object, parents: tuple[int, ...] = ()) -> object:
    """Return a copy of message arguments as data, with a `_Printed` in place of each other object."""
    if value is None or type(value) in (str, int, float, bool, *_TEXT_TYPES):
        return value
    if id(value) not in parents and len(parents) < _MAX_DEPTH - 2:  # the record and `args` are levels too
        parents += (id(value),)
        if type(value) is dict:
            return {_printable(key, parents): _printable(each, parents) for key, each in value.items()}
        if type(value) is list:
            return [_printable(each, parents) for each in value]
        if type(value) is tuple:
            return tuple(_printable(each, parents) for each in value)
    return _Printed(str(value), repr(value))


def _encode(value: object, parents: tuple[int, ...] = ()) -> object:
    """Return a value as JSON data. `parents` are the ids of the containers that enclose it."""
    if value is None or isinstance(value, (int, float)):
        return value
    if isinstance(value, _Printed):
        return {"printed": [str(value), repr(value)]}
    if isinstance(value, TracebackText):
        return {"traceback": str(value)}
    if isinstance(value, str):
        return str(value)  # a subclass may hide its value
    if type(value) in _TEXT_TYPES:
        return {type(value).__name__: str(value)}
    if id(value) not in parents and len(parents) < _MAX_DEPTH:
        parents += (id(value),)
        if isinstance(value, dict):
            return {"dict": [[_encode(key, parents), _encode(each, parents)] for key, each in value.items()]}
        if isinstance(value, list):
            return [_encode(each, parents) for each in value]
        if type(value) is tuple:  # a named tuple would lose the names of its fields
            return {"tuple": [_encode(each, parents) for each in value]}
    return f"<{type(value).__name__}>"


def _decode(text: bytes | str) -> Any:
    return json.loads(text, object_hook=_build)


def _build(tagged: dict[str, Any]) -> object:
    [(type_name, content)] = tagged.items()
    return _BUILDERS[type_name](content)
