"""Read numbered lines of UTF-8 text from a byte stream, in bounded memory."""

from __future__ import annotations

import codecs
import io
import re
from collections.abc import Iterator
from typing import NamedTuple

_CHUNK_BYTES = 1024 * 1024
_NOT_UTF8 = re.compile("[\0\udc80-\udcff]")
"""A byte that could not be decoded, or a NUL, which is how UTF-16 and UTF-32 appear when they are read as UTF-8."""


class Line(NamedTuple):
    """A line without its line end. If it cannot be read, `text` is empty and `problem` says why."""

    number: int
    text: str
    problem: str | None = None


class LineReader:
    """Splits a stream of JSON objects at LF, CRLF or CR."""

    def __init__(self, stream: io.BufferedIOBase, max_chars: int) -> None:
        self.read_bytes = 0
        self._stream = stream
        self._max_chars = max_chars
        self._number = 0
        self._parts: list[str] = []
        self._chars = 0

    def batches(self, max_lines: int) -> Iterator[list[Line]]:
        """Yield the lines as they arrive. A batch holds at most one line plus 1 MiB, and never waits for more input."""
        for text in self._decode():
            *ends, start = text.split("\n")
            for first in range(0, len(ends), max_lines):
                yield [self._end_line(end) for end in ends[first : first + max_lines]]
            self._append(start)
        if self._chars:
            yield [self._end_line("")]

    def _decode(self) -> Iterator[str]:
        """Unlike `TextIOWrapper.read`, this returns what has arrived, so that a slow producer's jobs do not wait."""
        decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder("utf-8")("surrogateescape"), True)
        while chunk := self._stream.read1(_CHUNK_BYTES):
            self.read_bytes += len(chunk)
            yield decoder.decode(chunk)
        yield decoder.decode(b"", final=True)

    def _append(self, part: str) -> None:
        self._chars += len(part)
        if self._chars <= self._max_chars:
            self._parts.append(part)

    def _end_line(self, part: str) -> Line:
        self._append(part)
        text, chars = "".join(self._parts), self._chars
        self._number, self._parts, self._chars = self._number + 1, [], 0
        if chars > self._max_chars:
            return Line(self._number, "", f"the line has {chars:,} characters; the limit is {self._max_chars:,}")
        text = text.removeprefix("\ufeff")  # on any line, because files may have been concatenated
        if invalid := _NOT_UTF8.search(text):
            return Line(self._number, "", f"not UTF-8 text at column {invalid.start() + 1}; save the file as UTF-8")
        return Line(self._number, text)
