"""Lets a handler of the worker write the text that its copy has formatted in a task process.

Only that text has the task's context, but only the worker's formatter has what the program has set since the import,
such as secrets to redact. The text is therefore used only if:

- both formatters have the same state, as far as `describe` can find it;
- both treat the text alike when they get it as a message, which detects secrets that `describe` misses;
- the text shows no word of the record that the worker's formatter hides, nor the start or end of one;
- the formatter does not encode the message, which would defeat the previous two checks.

Otherwise the worker formats the record. If its formatter raises, as one that needs the task's objects does, the state
alone decides. No comparison can cover every formatter, so programs should set secrets on import.
"""

from __future__ import annotations

import json
import logging
import re
from collections import OrderedDict, defaultdict
from collections.abc import Callable, Sequence
from contextvars import Context
from copy import copy as shallow_copy
from functools import cache
from itertools import takewhile
from typing import Any, NamedTuple

from telha_queue.worker.logs import current_job
from telha_queue.worker.processes.formatter_state import describe

_Format = Callable[[logging.LogRecord], str]
_WORD = re.compile(r"(?a:\w+)|[^\W\x00-\x7f]+")
"""ASCII letters are matched apart from others, which a formatter may escape."""
_PHRASE = re.compile(r"""(?a)\w[^"'\\\x00-\x1f\x7f-\U0010ffff]*\w""")
"""Words and what joins them, up to a character that may be escaped. Words alone miss the password of `guest:guest`."""
_COLOR = re.compile(r"\x1b\[[0-9;]*m")
"""Its last characters would join the following word."""
_MIN_SUBSTRING_LENGTH = 4
"""A shorter ASCII word is too often part of another by chance. Other scripts may not separate their words."""
_MARKERS: dict[type, object] = {str: "qzxj", int: 7391537}
"""By type, a value that is rare in ordinary text. The string is short, because a formatter may cut its fields."""
_DELIMITER = "jxzq"
"""Surrounds the message in `_echo`."""
_ECHO_KEYS = "event", "message", "msg", "echo"
"""The usual keys of a dict message's text, and one that stands for any other field."""
_STANDARD_FIELDS = {*vars(logging.LogRecord("", 0, "", 0, "", (), None)), "message", "asctime"}
_FIELDS_WITHOUT_SECRETS = _STANDARD_FIELDS - {"msg", "exc_text", "stack_info"}
_remembered: dict[int, object] = {}


def remember(formatter: object) -> int:
    """Return a formatter's id, and keep it alive so that no later one has the same."""
    _remembered[id(formatter)] = formatter
    return id(formatter)


class TaskFormatter:
    """Formats records with a task process's copy of a handler. Create it after the import, before any task runs."""

    def __init__(self, copy: logging.Handler, workers_formatter_id: int) -> None:
        self._copy = copy
        self._workers_formatter_id = workers_formatter_id
        self._state = describe(copy.formatter)
        self._described_calls: set[object] = set()

    def format(self, record: logging.LogRecord) -> Formatted | None:
        """Return None to leave the formatting to the worker."""
        if self._state is None:
            return None
        try:
            text = _format_copy(self._copy.format, record)
        except Exception:  # noqa: BLE001  # the formatter may expect a record as the worker receives it
            return None
        # A new kind of record may fill a cache of the formatter, here as in the worker.
        if (call := (record.name, record.levelno, record.pathname, record.lineno)) not in self._described_calls:
            self._state.update(describe(self._copy.formatter) or ())
            self._described_calls.add(call)
        if not isinstance(text, str):
            return None
        as_in_worker = Context()
        as_in_worker.run(current_job.set, current_job.get())
        echo = as_in_worker.run(_echo, self._copy.format, record, text)
        return Formatted(text, self._workers_formatter_id, list(self._state), echo)


def _format_copy(format_record: _Format, record: logging.LogRecord, **changes: object) -> str:
    """Format a copy of a record, because a formatter may mask the task's data in place."""
    record = shallow_copy(record)
    vars(record).update(_copy_containers(vars(record) | changes))
    return format_record(record)


def _echo(format_record: _Format, record: logging.LogRecord, text: str) -> str:
    """Return how a formatter prints `text` as the record's message or, if that is a dict, under each of some keys."""
    message = " ".join([_DELIMITER, *text.splitlines(), _DELIMITER])
    variants: list[object] = [message]
    if isinstance(record.msg, dict):  # the key comes first, because a formatter may cut the message
        variants = [{key: None, **record.msg} | {key: message} for key in _ECHO_KEYS]
    # Equal outputs count once, because some dicts reach the worker as strings.
    return "".join(dict.fromkeys(_delimited_output(format_record, record, msg, text) for msg in variants))


def _delimited_output(format_record: _Format, record: logging.LogRecord, msg: object, text: str) -> str:
    """Return what a formatter prints for the delimited `text` in `msg`, or "" if it omits that or raises.

    If the formatter cuts the text, only the unchanged start is returned, because other fields may follow.
    """
    try:
        printed = _format_copy(format_record, record, msg=msg, args=(), exc_info=None, exc_text=None)
        _, echo, *rest = _without_layout(printed).split(_DELIMITER, 2)
    except Exception:  # noqa: BLE001  # a delimiter is missing, or the formatter expects another kind of message
        return ""
    if rest:
        return echo
    pairs = zip(echo, _without_layout(text), strict=False)
    return "".join(shown for shown, _ in takewhile(lambda pair: pair[0] == pair[1], pairs))


def _encodes_message(format_record: _Format, record: logging.LogRecord) -> bool:
    """Whether a formatter's output depends on the message without containing it, as with Base64."""
    marker = str(_MARKERS[str])
    try:
        before, printed, after = (_format_copy(format_record, record, msg=msg, args=()) for msg in ("", marker, ""))
    except Exception:  # noqa: BLE001  # it expects another kind of message
        return False
    is_repeatable = before == after  # otherwise a clock or a random id may explain the difference
    return is_repeatable and printed != before and marker not in printed.lower()


def _without_layout(text: str) -> str:
    """Remove case, white space and the backslashes of escapes, which a formatter may change or add."""
    return "".join(text.lower().replace("\\", "").split())


def _copy_containers(value: Any, change: Callable[[object], object] = lambda item: item) -> Any:
    """Return a copy of nested dicts, lists and tuples, with `change` applied to every other value in them."""
    if type(value) in (list, tuple):
        return type(value)(_copy_containers(each, change) for each in value)
    if type(value) in (dict, defaultdict, OrderedDict):  # `|` keeps the type and any `default_factory`
        return value | {key: _copy_containers(each, change) for key, each in value.items()}
    return change(value)


def _words_of(text: str) -> set[str]:
    """Return the words and phrases of a text, also as JSON escapes them."""
    words = {*_WORD.findall(text), *_PHRASE.findall(text)}
    return words if text.isascii() else words | {json.dumps(word)[1:-1] for word in words}


class Formatted(NamedTuple):
    """A record's text from a task process, and what the worker needs to decide whether to write it."""

    text: str
    formatter_id: int
    """From `remember`, for the worker's formatter when the process started."""
    state: Sequence[int]
    """From `describe`, for the copy after its import and after formatting."""
    echo: str
    """From `_echo`, for the copy and the text."""

    def emit(self, handler: logging.Handler, record: logging.LogRecord, as_sent: logging.LogRecord) -> None:
        """Call the handler's `emit`, which gets the text from `format`. Requires the handler's lock.

        The text is not used for a record that differs from `as_sent`, as when an overridden `emit` redacts it.
        """
        worker_format, was_assigned = handler.format, "format" in vars(handler)
        unchanged = vars(as_sent)

        @cache  # a rotating handler formats each record twice
        def has_same_state() -> bool:
            state = describe(handler.formatter)
            return state is not None and state.issubset(self.state)

        @cache
        def may_replace(worker_text: str) -> bool:
            return (
                has_same_state()
                and _echo(worker_format, as_sent, self.text) == self.echo
                and not self._shows_hidden_word(worker_text, worker_format, as_sent)
                # An echo already shows that the message is not encoded, which saves three calls.
                and (bool(self.echo) or not _encodes_message(worker_format, as_sent))
            )

        def format_record(given: logging.LogRecord) -> str:
            nonlocal unchanged
            if id(handler.formatter) != self.formatter_id or vars(given) != unchanged:
                return worker_format(given)
            try:
                worker_text = worker_format(given)  # also sets attributes that `emit` may read, such as `asctime`
            except Exception:  # it may need objects that only the task has
                if has_same_state():
                    return self.text
                raise
            finally:
                unchanged = vars(given).copy()
            return self.text if worker_text != self.text and may_replace(worker_text) else worker_text

        vars(handler)["format"] = format_record
        try:
            handler.emit(record)
        finally:
            if was_assigned:
                vars(handler)["format"] = worker_format
            else:
                del vars(handler)["format"]

    def _shows_hidden_word(self, worker_text: str, worker_format: _Format, as_sent: logging.LogRecord) -> bool:
        """Whether the text has a word that the worker's formatter omits from a field that it prints.

        Equal formatters can differ in that: one may redact only strings, and the worker gets every object as a string.
        A field that is not printed may repeat the task's context. A marker in its place shows whether it is printed.
        """
        worker_words, task_words = _words_of(worker_text), _words_of(_COLOR.sub(" ", self.text))
        remnants = tuple(  # what may remain of a hidden word if the formatter cuts its field or changes its case
            word.casefold()
            for word in task_words - worker_words
            if len(word) >= _MIN_SUBSTRING_LENGTH and word not in worker_text
        )

        def is_only_in_task(word: str) -> bool:
            is_short = word.isascii() and len(word) < _MIN_SUBSTRING_LENGTH
            is_whole = word in (task_words if is_short else self.text)
            is_cut = word.casefold().startswith(remnants) or word.casefold().endswith(remnants)
            return (is_whole or is_cut) and word not in worker_text

        def mark(value: object) -> object:
            words = _words_of(str(value)) - worker_words if type(value) in _MARKERS else ()
            return _MARKERS[type(value)] if any(map(is_only_in_task, words)) else value

        fields = {name: value for name, value in vars(as_sent).items() if name not in _FIELDS_WITHOUT_SECRETS}
        if isinstance(as_sent.msg, dict):
            fields["msg"] = dict(as_sent.msg)  # it arrives as a subclass
        if (marked := _copy_containers(fields, mark)) == fields:
            return False
        try:
            printed = worker_format(logging.makeLogRecord(vars(as_sent) | marked)).lower()
        except Exception:  # noqa: BLE001  # it has read a marked field
            return True
        return any(str(marker) in printed for marker in _MARKERS.values())
