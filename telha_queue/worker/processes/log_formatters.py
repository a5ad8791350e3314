"""Lets a handler of the worker write the text that its copy has formatted in a task process."""

from __future__ import annotations

import hashlib
import json
import logging
import re
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from contextvars import Context, ContextVar
from copy import deepcopy
from itertools import islice
from types import FunctionType, ModuleType
from typing import NamedTuple

_MAX_PARTS = 2000
"""Limits the cost of `describe`, which the worker calls for each record."""
_WORD = re.compile(r"(?a:\w+)|[^\W\x00-\x7f]+")
"""ASCII letters are matched apart from others, which a formatter may escape."""
_PHRASE = re.compile(r"""(?a)\w[^"'\\\x00-\x1f\x7f-\U0010ffff]*\w""")
"""Words and what joins them, up to a character that may be escaped. Words alone miss the password of `guest:guest`."""
_MARKED_MESSAGE = re.compile(r"(?is).*TelhaStart(.*?)TelhaEnd")
"""The last whole message in a formatter's output, which may also have a shortened one."""
_MIN_PART_CHARACTERS = 4
"""A shorter word is too often part of another by chance."""
_STANDARD_FIELDS = {*vars(logging.LogRecord("", 0, "", 0, "", (), None)), "message", "asctime"} - {"stack_info"}
_SCALAR_TYPES = (type(None), bool, int, float, str, bytes)
_PER_PROCESS_TYPES = (threading.local, type(threading.Lock()), type(threading.RLock()))
_remembered: dict[int, object] = {}


def remember(formatter: object) -> int:
    """Return a formatter's id, and keep it alive so that no later one has the same."""
    _remembered[id(formatter)] = formatter
    return id(formatter)


def describe(formatter: object) -> str | None:
    """Return a digest of a formatter's type, attributes and class attributes, or None if some of that cannot be read.

    The worker cannot tell when the import ended, least of all in a script, so it compares its formatter with the copy.
    Any difference counts, because it may be a secret that the worker's formatter must redact.
    """
    try:
        parts = list(islice(_parts([formatter, _class_data(formatter)], ()), _MAX_PARTS + 1))
    except Exception:  # noqa: BLE001  # any object may refuse to be copied, or change meanwhile
        return None
    return hashlib.sha256(repr(parts).encode()).hexdigest() if len(parts) <= _MAX_PARTS else None


def _class_data(formatter: object) -> list[object]:
    """Return the attributes of its classes, other than methods."""
    attributes = (item for cls in type(formatter).__mro__[:-1] for item in vars(cls).items())
    return [item for item in attributes if not item[0].startswith(("__", "_abc")) and not hasattr(item[1], "__get__")]


def _parts(value: object, owners: tuple[int, ...]) -> Iterator[str]:
    """Yield texts that are equal for equal values in two processes. `owners` are the ids of the enclosing values."""
    if type(value) in _SCALAR_TYPES:
        yield repr(value)
    elif id(value) in owners:
        yield f"owner {owners.index(id(value))}"
    else:
        yield f"{type(value).__qualname__}("
        for each in _contents(value):
            yield from _parts(each, (*owners, id(value)))
        yield ")"


def _contents(value: object) -> list[object]:
    """Return the values that determine `value`."""
    if type(value) is list or type(value) is tuple:
        return list(value)
    if type(value) is dict:
        return [each for item in value.items() for each in item]
    if isinstance(value, (set, frozenset)):
        return [*sorted(value, key=repr), getattr(value, "__dict__", None)]  # its order differs between processes
    if isinstance(value, (type, FunctionType)):
        return _definition(value)
    if isinstance(value, re.Pattern):
        return [value.pattern, value.flags]
    if isinstance(value, ModuleType):
        return [value.__name__]
    if isinstance(value, ContextVar):
        return [value.name]
    if isinstance(value, _PER_PROCESS_TYPES):
        return []
    recipe = value.__reduce_ex__(4)  # as for `copy`: a global's name, or a constructor, its arguments, state and items
    return [recipe] if isinstance(recipe, str) else [list(x) if isinstance(x, Iterator) else x for x in recipe]


def _definition(value: type | FunctionType) -> list[object]:
    """Return the name of a class or function, and what distinguishes it from others of that name."""
    name = value.__module__ if value.__module__ != "__mp_main__" else "__main__", value.__qualname__
    if isinstance(value, FunctionType):
        closure = [cell.cell_contents for cell in value.__closure__ or ()]
        return [*name, value.__code__.co_firstlineno, value.__defaults__, value.__kwdefaults__, closure]
    if "<locals>" not in value.__qualname__:
        return [*name]
    return [*name, value.__bases__, {key: each for key, each in vars(value).items() if not key.startswith("__")}]


def printed_extra_words(handler: logging.Handler, as_sent: logging.LogRecord) -> list[str]:
    """Return the words of the `extra` fields and stack that a handler prints without the task's context variables.

    The worker's formatter gets the same record, so a word that it omits is taken for a secret.
    """
    words = _words_of([value for name, value in vars(as_sent).items() if value and name not in _STANDARD_FIELDS])
    if words:
        with suppress(Exception):  # the worker's formatter then fails too
            text = Context().run(handler.format, as_sent)
            whole = _words_of(text)
            return [word for word in words if word in whole or (len(word) >= _MIN_PART_CHARACTERS and word in text)]
    return []


def _words_of(value: object) -> set[str]:
    """Return the words and phrases in a value, also as JSON escapes them."""
    if type(value) in (list, dict):
        return {word for each in _contents(value) for word in _words_of(each)}
    text = str(value)
    words = {*_WORD.findall(text), *_PHRASE.findall(text)}
    return words if text.isascii() else words | {json.dumps(word)[1:-1] for word in words}


def hidden_words(format_record: Callable[[logging.LogRecord], str], as_sent: logging.LogRecord, text: str) -> list[str]:
    """Return the words of a text that a formatter would hide if the text were the record's message.

    Returns none if the formatter raises, or does not print the whole message.
    """
    with suppress(Exception):
        record = deepcopy(as_sent)  # which the formatter may change
        record.msg = f"TelhaStart {text} TelhaEnd"
        if printed := _MARKED_MESSAGE.match(Context().run(format_record, record)):  # without the task's variables
            return [*set(_WORD.findall(text)) - set(_WORD.findall(printed[1]))]
    return []


class Formatted(NamedTuple):
    """A record's text, and the results of `remember` and `describe` for the worker's formatter that it stands for."""

    text: str
    formatter_id: int
    formatter_description: str
    extra_words: Sequence[str] = ()
    """See `printed_extra_words`."""
    hidden_in_task: Sequence[str] = ()
    """The task's result of `hidden_words` for the text. The task prints these on purpose, outside the message."""

    def emit(self, handler: logging.Handler, record: logging.LogRecord, as_sent: logging.LogRecord) -> None:
        """Call the handler's `emit`, which gets the text from `format`. Requires the handler's lock.

        The text is not used if the formatter has been replaced or changed by now, or if the record differs from
        `as_sent`, as when an overridden `emit` redacts it. Nor is it used if it shows a word of the record that the
        worker's formatter hides, because that formatter may read its secrets from a global. What only the task
        has, such as the attributes of an object, is checked only as far as `hidden_words` can tell.
        """
        own_format, was_assigned = handler.format, "format" in vars(handler)
        unchanged = vars(as_sent)

        def format_record(given: logging.LogRecord) -> str:
            nonlocal unchanged
            formatter = handler.formatter
            is_same = id(formatter) == self.formatter_id and describe(formatter) == self.formatter_description
            if not is_same or vars(given) != unchanged:
                return own_format(given)
            try:
                own_text = own_format(given)  # also sets attributes that `emit` may read, such as `asctime`
            except Exception:  # noqa: BLE001  # it may need objects that only the task has
                return self.text
            finally:
                unchanged = vars(given).copy()  # a rotating handler formats each record twice
            if own_text == self.text or set(hidden_words(own_format, as_sent, self.text)) - set(self.hidden_in_task):
                return own_text
            texts = str(as_sent.msg), as_sent.exc_text or ""
            words = _words_of([*texts, *self.extra_words]) - _words_of(own_text)
            return own_text if any(word in self.text and word not in own_text for word in words) else self.text

        vars(handler)["format"] = format_record
        try:
            handler.emit(record)
        finally:
            if was_assigned:
                vars(handler)["format"] = own_format
            else:
                del vars(handler)["format"]
