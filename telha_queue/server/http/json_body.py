"""Parses a JSON request body in bounded memory.

`json.loads` takes up to 25 times the size of its input, and pydantic about a kilobyte for each invalid value. Here a
payload is converted to its stored encoding piece by piece, and the rest of the body is limited to what a valid request
can hold.
"""

from __future__ import annotations

import codecs
import json
import re
from collections import deque
from collections.abc import Callable, Iterator
from enum import Enum, auto
from typing import Any

from telha_queue._internal.json_objects import LongNumber, parse_number
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument
from telha_queue.job import MAX_DEPENDENCIES
from telha_queue.tasks.codecs.job_fields import EncodedJson, encode_parsed

MAX_TEXT_CHARS = 16 * 1024
"""The longest string outside a payload. No valid field has more than 4 KiB."""
MAX_VALUES = MAX_DEPENDENCIES + 200
"""Values outside payloads, per body or per item of a list of jobs."""
_MAX_LIST_VALUES = 40 * MAX_BATCH_JOBS
"""Values in a whole list, apart from ids. A job with every field and header has 37."""
_ID_CHARS = 32
_SOURCE_FIELDS = "job_id", "state", "retry"
_WINDOW_BYTES = 8 * 1024
"""The most text that `json.loads` gets at once."""
_decode = json.JSONDecoder(parse_float=parse_number).decode


def _container_pattern(depth: int) -> bytes:
    nested = b"|" + _container_pattern(depth - 1) if depth > 1 else b""
    return rb'[\[{][^\[\]{}"]*+(?:(?:%s%s)[^\[\]{}"]*+)*[\]}]' % (_STRING, nested)


# These patterns only find where values end. `json.loads` checks the syntax.
_STRING = rb'"[^"\\]*+(?:\\.[^"\\]*+)*"'
_SHALLOW = b"%s|%s" % (_STRING, _container_pattern(6))
_SMALL_VALUE = re.compile(_SHALLOW)
_SMALL_ITEMS = re.compile(rb'(?:[^\[\]{}",]*+(?:(?:%s)[^\[\]{}",]*+)*,)+' % _SHALLOW)
_SCALAR = re.compile(rb'[^\[\]{}",:\s]*')
_CONTINUATION_BYTES = bytes(range(0x80, 0xC0))
_SPACE = re.compile(rb"[ \t\r\n]*")
_STRING_PIECE = re.compile(
    rb'(?:[^"\\]{1,32}[\x80-\xbf]{0,3}|\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|\\u\w{4}|\\.){1,512}'
)
"""Ends neither inside a UTF-8 sequence or an escape, nor between two escaped surrogates."""


class Role(Enum):
    """How to treat a value."""

    FIELD = auto()
    """Parse it, within the limits."""
    PAYLOAD = auto()
    """Keep a string of any length, and convert an array or object to `EncodedJson`."""
    JSON_PAYLOAD = auto()
    """As PAYLOAD, but convert a long string too."""
    IGNORED = auto()
    """Check its syntax, and replace it with null."""
    SOURCE = auto()
    """Check its syntax, and keep only the scalars among `_SOURCE_FIELDS`, if it is an object."""


Path = tuple[str | int, ...]


def parse(body: bytes, role_of: Callable[[Path], Role]) -> Any:
    """Parse a body. `role_of` gets the path of each object member, relative to the item if the body is a list.

    An item of a list that exceeds a limit is replaced with its InvalidArgument. Raises InvalidArgument if the body as
    a whole does, and ValueError for invalid JSON.
    """
    reader, builder = _Reader(body), _Builder(role_of)
    try:
        value = reader.value()
        document = builder.documents(value) if _is_array(value) else builder.document(value)
    except RecursionError:
        raise InvalidArgument("the body is nested too deeply") from None
    reader.require_end()
    return document


class _Text:
    """A string that is longer than the window."""

    def __init__(self, pieces: list[str]) -> None:
        self.pieces = pieces


class _Large:
    """An array or object that is too long or too deep for one window.

    Each part is a list or dict of consecutive items, or a (key, value) tuple whose key is None in an array. Taking
    the next part skips what is left of such a value.
    """

    def __init__(self, is_object: bool, parts: Iterator[Any]) -> None:
        self.is_object = is_object
        self.parts = parts


class _Reader:
    def __init__(self, body: bytes) -> None:
        self._data = body.removeprefix(codecs.BOM_UTF8)
        self._at = 0
        if (at := self._data.find(b"\0")) >= 0:  # in UTF-16 or UTF-32, which would otherwise seem a syntax error
            raise self._error("a NUL byte; send the body as UTF-8", at)

    def value(self) -> Any:
        """Read the next value: a Python value, `_Text` or `_Large`."""
        first = self._peek()
        if first not in (b'"', b"[", b"{"):
            return self._load(self._take(_SCALAR, len(self._data)))
        if small := self._take(_SMALL_VALUE, _WINDOW_BYTES):
            return self._load(small)
        self._at += 1
        if first != b'"':
            return _Large(first == b"{", self._parts(first, b"}" if first == b"{" else b"]"))
        pieces = []
        while piece := self._take(_STRING_PIECE, len(self._data)):
            pieces.append(self._load(b'"%s"' % piece))
        self._expect(b'"')
        return _Text(pieces)

    def require_end(self) -> None:
        if self._peek():
            raise self._error("Extra data")

    def _parts(self, opener: bytes, closer: bytes) -> Iterator[Any]:
        is_done = self._peek() == closer
        while not is_done:
            while items := self._take(_SMALL_ITEMS, _WINDOW_BYTES):
                if not (part := self._load(opener + items[:-1] + closer)):
                    raise self._error("Expecting value")
                yield part
            key = None
            if opener == b"{":
                if self._peek() != b'"':
                    raise self._error("Expecting property name")
                key = self.value()
                self._expect(b":")
            yield key, (value := self.value())
            if isinstance(value, _Large):
                deque(value.parts, maxlen=0)
            if not (is_done := self._peek() == closer):
                self._expect(b",")
        self._at += 1

    def _take(self, pattern: re.Pattern[bytes], max_bytes: int) -> bytes:
        match = pattern.match(self._data, self._at, self._at + max_bytes)
        if match is None:
            return b""
        self._at = match.end()
        return match[0]

    def _peek(self) -> bytes:
        self._take(_SPACE, len(self._data))
        return self._data[self._at : self._at + 1]

    def _expect(self, delimiter: bytes) -> None:
        if self._peek() != delimiter:
            raise self._error(f"Expecting {delimiter.decode()!r}")
        self._at += 1

    def _load(self, text: bytes) -> Any:
        try:
            return _decode(text.decode(errors="surrogatepass"))
        except json.JSONDecodeError as error:
            offset = len(error.doc[: error.pos].encode(errors="surrogatepass"))
            raise self._error(error.msg.removesuffix(" at"), offset - len(text)) from None
        except UnicodeDecodeError as error:
            raise self._error("invalid UTF-8; send the body in that encoding", error.start - len(text)) from None
        except ValueError:
            raise self._error("an integer has too many digits", -len(text)) from None

    def _error(self, message: str, offset: int = 0) -> json.JSONDecodeError:
        """Count the line and column in the bytes, because the decoded body could be four times as large."""
        at = max(self._at + offset, 0)
        error = json.JSONDecodeError(message, "", at)
        error.lineno = self._data.count(b"\n", 0, at) + 1
        error.colno = len(self._data[self._data.rfind(b"\n", 0, at) + 1 : at].translate(None, _CONTINUATION_BYTES)) + 1
        return error


class _Builder:
    """Converts what `_Reader` returns to plain values, and counts them."""

    def __init__(self, role_of: Callable[[Path], Role]) -> None:
        self._role_of = role_of
        self._values = self._list_values = 0

    def documents(self, items: Any) -> list[Any]:
        documents: list[Any] = []
        for _, item in _items(items):
            if len(documents) == MAX_BATCH_JOBS:
                raise InvalidArgument(f"the body must be a list of at most {MAX_BATCH_JOBS} items")
            list_values = self._list_values
            try:
                documents.append(self.document(item))
            except InvalidArgument as error:
                if self._list_values > _MAX_LIST_VALUES:
                    raise InvalidArgument(f"item {len(documents)}: {error}") from None
                self._list_values = list_values
                documents.append(error.with_traceback(None))
        return documents

    def document(self, value: Any) -> Any:
        self._values = 0
        return self._build(value, (), Role.FIELD)

    def _build(self, value: Any, path: Path, role: Role) -> Any:
        self._values += 1
        if not (path and isinstance(path[-1], int) and isinstance(value, str) and len(value) >= _ID_CHARS):
            self._list_values += 1
        if self._values > MAX_VALUES or self._list_values > _MAX_LIST_VALUES:
            raise InvalidArgument(f"{_label(path)}: the body has more values than any valid request")
        if role is Role.IGNORED:
            _encode(value)
            return None
        if role is Role.SOURCE:
            pairs = _items(value) if isinstance(value, (list, dict, _Large)) else ()
            return {key: item for key, item in pairs if key in _SOURCE_FIELDS and isinstance(item, (str, bool))}
        if isinstance(value, _Text):
            if role is Role.JSON_PAYLOAD:
                return _encode(value)
            if role is Role.FIELD and sum(map(len, value.pieces)) > MAX_TEXT_CHARS:
                raise InvalidArgument(f"{_label(path)}: a string must have at most {MAX_TEXT_CHARS} characters")
            return "".join(value.pieces)
        if isinstance(value, LongNumber):
            return float(value) if role is Role.FIELD else _encode(value)
        if not isinstance(value, (list, dict, _Large)):
            return value
        if role is not Role.FIELD:
            return _encode(value)
        if _is_array(value):
            return [self._build(item, (*path, index), role) for index, (_, item) in enumerate(_items(value))]
        members = {}
        for key, item in _items(value):
            name = self._build(key, path, role) if isinstance(key, _Text) else key
            members[name] = self._build(item, (*path, name), self._role_of((*path, name)))
        return members


def _is_array(value: Any) -> bool:
    return isinstance(value, list) or (isinstance(value, _Large) and not value.is_object)


def _items(container: Any) -> Iterator[tuple[Any, Any]]:
    """Yield the keys and values of an array or object."""
    for part in container.parts if isinstance(container, _Large) else [container]:
        if isinstance(part, tuple):
            yield part
        else:
            yield from part.items() if isinstance(part, dict) else ((None, item) for item in part)


def _encode(value: Any) -> EncodedJson:
    """Encode a value as the JSON codec does. An object that spans several windows may keep repeated keys."""
    writer = _Writer()
    writer.write(value)
    return EncodedJson(bytes(writer.output), writer.error)


class _Writer:
    def __init__(self) -> None:
        self.output = bytearray()
        self.error = ""

    def write(self, value: Any) -> None:
        if isinstance(value, _Text):
            self.output += b'"'
            for piece in value.pieces:
                self.output += self._encoded(piece)[1:-1]
            self.output += b'"'
        elif isinstance(value, _Large):
            self.output += b"{" if value.is_object else b"["
            for index, part in enumerate(value.parts):
                self.output += b"," if index else b""
                if not isinstance(part, tuple):
                    self.output += self._encoded(part)[1:-1]
                    continue
                if value.is_object:
                    self.write(part[0])
                    self.output += b":"
                self.write(part[1])
            self.output += b"}" if value.is_object else b"]"
        else:
            self.output += self._encoded(value)

    def _encoded(self, value: Any) -> bytes:
        try:
            return encode_parsed(value)
        except InvalidArgument as error:  # Raised later, because it must not affect the other jobs of a list.
            self.error = str(error)
            return b""


def _label(path: Path) -> str:
    return ".".join(["body", *(str(step)[:40] for step in path[:3])]).encode(errors="replace").decode()
