"""Converts a log record to JSON values in a task process, and back to a record in the worker."""

from __future__ import annotations

import json
import logging
from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

_PARSERS: dict[type, Callable[[str], object]] = {
    Decimal: Decimal,
    UUID: UUID,
    date: date.fromisoformat,
    datetime: datetime.fromisoformat,
}
"""The types of `extra` fields that are rebuilt from their text."""
_PARSERS_BY_NAME = {kind.__name__: parse for kind, parse in _PARSERS.items()}


class DictMessage(dict[str, Any]):
    """A message that structured formatters read as a dict, and others as its original text."""

    text: str

    @classmethod
    def of(cls, items: dict[str, Any], text: str) -> DictMessage:
        """Create a message. The constructor remains that of `dict`, because formatters may call it to make a copy."""
        message = cls(items)
        message.text = text
        return message

    def __str__(self) -> str:
        return self.text


def encode_record(record: logging.LogRecord) -> tuple[dict[str, object], dict[str, str], object]:
    """Return the record's attributes, the types to rebuild among them, and its message if that is a dict."""
    fields = vars(record) | {"msg": record.getMessage(), "args": None, "exc_info": None}
    if record.exc_info:
        fields["exc_text"] = logging.Formatter().formatException(record.exc_info)
    types = {name: type(value).__name__ for name, value in fields.items() if type(value) in _PARSERS}
    items = _plain(record.msg) if isinstance(record.msg, dict) else None
    return {name: _plain(value) for name, value in fields.items()}, types, items


def decode_record(fields: dict[str, Any], types: dict[str, str], items: object) -> logging.LogRecord:
    """Rebuild a record from the results of `encode_record`."""
    for name, kind in types.items():
        fields[name] = _PARSERS_BY_NAME[kind](fields[name])
    if isinstance(items, dict):
        fields["msg"] = DictMessage.of(items, fields["msg"])
    return logging.makeLogRecord(fields | {"args": ()})


def _plain(value: object) -> object:
    """Return a JSON value, with text for whatever JSON lacks. No value may cost the whole record."""
    if value is None or isinstance(value, (str, int, float)):
        return value
    with suppress(Exception):
        return json.loads(json.dumps(value, default=str))
    with suppress(Exception):
        return str(value)
    return object.__repr__(value)
