"""Lets a handler of the worker write the text that its copy has formatted in a task process.

Only that text has the task's context, but only the worker's formatter has what the program has set since the import,
such as secrets to redact. The text is therefore used only if both formatters have the same state and hide the same
words of the record. Otherwise the worker formats the record.
"""

from __future__ import annotations

import json
import logging
import re
from collections.abc import Sequence
from contextlib import suppress
from contextvars import Context
from functools import cache
from typing import NamedTuple

from telha_queue.worker.processes.formatter_state import describe

_WORD = re.compile(r"(?a:\w+)|[^\W\x00-\x7f]+")
"""ASCII letters are matched apart from others, which a formatter may escape."""
_PHRASE = re.compile(r"""(?a)\w[^"'\\\x00-\x1f\x7f-\U0010ffff]*\w""")
"""Words and what joins them, up to a character that may be escaped. Words alone miss the password of `guest:guest`."""
_MIN_PART_CHARACTERS = 4
"""A shorter word is too often part of another by chance."""
_STANDARD_FIELDS = {*vars(logging.LogRecord("", 0, "", 0, "", (), None)), "message", "asctime"}
_FIELDS_WITHOUT_SECRETS = _STANDARD_FIELDS - {"msg", "exc_text", "stack_info"}
_remembered: dict[int, object] = {}


def remember(formatter: object) -> int:
    """Return a formatter's id, and keep it alive so that no later one has the same."""
    _remembered[id(formatter)] = formatter
    return id(formatter)


def printed_words(handler: logging.Handler, as_sent: logging.LogRecord) -> list[str]:
    """Return the words of a record that a handler prints without the task's context variables.

    The worker's formatter gets the same record, so a word that it omits is a secret, wherever it has learned that.
    """
    words = _words_of([value for name, value in vars(as_sent).items() if value and name not in _FIELDS_WITHOUT_SECRETS])
    with suppress(Exception):  # the worker's formatter then fails too
        text = Context().run(handler.format, as_sent)
        whole = _words_of(text)
        return [word for word in words if word in whole or (len(word) >= _MIN_PART_CHARACTERS and word in text)]
    return []


def _words_of(value: object) -> set[str]:
    """Return the words and phrases in a value, also as JSON escapes them."""
    if isinstance(value, dict):
        value = [*value, *value.values()]
    if isinstance(value, list):
        return {word for each in value for word in _words_of(each)}
    text = str(value)
    words = {*_WORD.findall(text), *_PHRASE.findall(text)}
    return words if text.isascii() else words | {json.dumps(word)[1:-1] for word in words}


class Formatted(NamedTuple):
    """A record's text from a task process, and what the worker needs to decide whether to write it."""

    text: str
    formatter_id: int
    """From `remember`, for the worker's formatter when the process started."""
    state: Sequence[int]
    """From `describe`, for the copy after its import and after this record. The task or a cache may have changed it."""
    words: Sequence[str] = ()
    """From `printed_words`."""

    def emit(self, handler: logging.Handler, record: logging.LogRecord, as_sent: logging.LogRecord) -> None:
        """Call the handler's `emit`, which gets the text from `format`. Requires the handler's lock.

        The text is not used for a record that differs from `as_sent`, as when an overridden `emit` redacts it.
        """
        own_format, was_assigned = handler.format, "format" in vars(handler)
        unchanged = vars(as_sent)
        has_same_state = cache(lambda: self._has_state_of(handler.formatter))

        def format_record(given: logging.LogRecord) -> str:
            nonlocal unchanged
            if id(handler.formatter) != self.formatter_id or vars(given) != unchanged:
                return own_format(given)
            try:
                own_text = own_format(given)  # also sets attributes that `emit` may read, such as `asctime`
            except Exception:  # it may need objects that only the task has
                if has_same_state():
                    return self.text
                raise
            finally:
                unchanged = vars(given).copy()  # a rotating handler formats each record twice
            if own_text == self.text or self._shows_more_than(own_text) or not has_same_state():
                return own_text
            return self.text

        vars(handler)["format"] = format_record
        try:
            handler.emit(record)
        finally:
            if was_assigned:
                vars(handler)["format"] = own_format
            else:
                del vars(handler)["format"]

    def _has_state_of(self, formatter: object) -> bool:
        state = describe(formatter)
        return state is not None and state.issubset(self.state)

    def _shows_more_than(self, own_text: str) -> bool:
        """Whether the text has a word of the record that the worker's formatter hides."""
        return any(word in self.text and word not in own_text for word in set(self.words) - _words_of(own_text))
