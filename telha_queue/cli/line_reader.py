"""Read numbered lines of Unicode text from a byte stream, in bounded memory."""

from __future__ import annotations

import codecs
import io
import json
import re
from collections.abc import Iterator
from typing import NamedTuple

_CHUNK_BYTES = 1024 * 1024
_BOM_BYTES = 4
_MAX_SAMPLE_BYTES = 64 * 1024
_ENCODINGS = ("utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be")
_OBJECT_START = re.compile(r'\{\s*(?:"\w+"|\})', re.ASCII)
_ERROR_HANDLER = "telha_queue.mark_undecodable"
_UNDECODABLE = "\udfff"
"""Replaces undecodable bytes. A lone surrogate cannot result from valid input."""

codecs.register_error(_ERROR_HANDLER, lambda error: (_UNDECODABLE, getattr(error, "end")))  # noqa: B009


class Line(NamedTuple):
    """A line without its line end. If it cannot be read, `text` is empty and `problem` says why."""

    number: int
    text: str
    problem: str | None = None


class LineReader:
    """Splits a stream of JSON objects at LF, CRLF or CR. Detects UTF-8, UTF-16 and UTF-32, with or without a BOM."""

    def __init__(self, stream: io.BufferedIOBase, max_chars: int) -> None:
        self.read_bytes = 0
        self._stream = stream
        self._max_chars = max_chars
        self._encoding = "utf-8"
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
        self._encoding, chunk = self._detect_encoding()
        decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder(self._encoding)(_ERROR_HANDLER), True)
        while chunk:
            self.read_bytes += len(chunk)
            yield decoder.decode(chunk)
            chunk = self._stream.read1(_CHUNK_BYTES)
        yield decoder.decode(b"", final=True)

    def _detect_encoding(self) -> tuple[str, bytes]:
        """Return the stream's encoding, and the bytes that were read to find it.

        A damaged first line can resemble UTF-16 or UTF-32, so these are chosen only if they yield the most JSON
        objects. If no encoding yields any, a BOM decides, and the default is UTF-8.
        """
        sample = self._stream.read(_BOM_BYTES)
        guess = json.detect_encoding(sample)
        if guess.startswith("utf-8"):
            return guess, sample
        has_bom = guess not in _ENCODINGS
        candidates = (guess, *_ENCODINGS) if has_bom else _ENCODINGS
        while True:
            chunk = self._stream.read1(_MAX_SAMPLE_BYTES)
            sample += chunk
            objects = {name: len(_OBJECT_START.findall(sample.decode(name, "replace"))) for name in candidates}
            if any(objects.values()) or not chunk or len(sample) >= _MAX_SAMPLE_BYTES:
                return max(candidates, key=objects.__getitem__), sample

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
        if (index := text.find(_UNDECODABLE)) >= 0:
            encoding = self._encoding.removesuffix("-sig").upper()
            return Line(self._number, "", f"invalid {encoding} at column {index + 1}; save the file as UTF-8")
        return Line(self._number, text.lstrip("\ufeff"))  # concatenated files have a BOM in the middle
