"""Splitting a byte stream into lines, whatever its line ends."""

from __future__ import annotations

import io
import tracemalloc

import pytest

from telha_queue.cli.line_reader import Line, LineReader

pytestmark = pytest.mark.quick

TEXTS = ['{"a": "é\u2028😀\u0a0d"}', "", "last"]


class Trickle(io.BytesIO):
    """Returns one byte per read, which splits every character and line end."""

    def read1(self, size=-1):
        return super().read1(1)


def lines_of(stream, max_chars=100):
    return [line for batch in LineReader(stream, max_chars).batches(2) for line in batch]


@pytest.mark.parametrize("bom", ["", "\ufeff"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_bom_and_line_ends_give_the_same_lines(bom, end):
    for last_end in ("", end):
        data = (bom + end.join(TEXTS) + last_end).encode()
        for stream in (io.BytesIO(data), Trickle(data)):
            assert lines_of(stream) == [Line(number, text) for number, text in enumerate(TEXTS, 1)]


@pytest.mark.parametrize(
    "first", [b"\0\0\0\0", b"\0", b"a\0", b"{\0\0\0", b"\0{\0}", b"\xff\xfe", b"\0" * 70_000], ids=lambda data: data[:5]
)
def test_damaged_first_line_spoils_no_other(first):
    assert lines_of(io.BytesIO(first + b'\n{"kind":"a"}\n'))[1:] == [Line(2, '{"kind":"a"}')]


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-be"])
def test_every_line_in_a_wide_encoding_is_rejected(encoding):
    lines = lines_of(io.BytesIO('{"kind":"a"}\r\n{"kind":"b"}'.encode(encoding)))
    assert {line.problem.partition("; ")[2] for line in lines} == {"save the file as UTF-8"}


def test_concatenated_files_lose_each_bom():
    assert lines_of(io.BytesIO("a\n".encode("utf-8-sig") * 2)) == [Line(1, "a"), Line(2, "a")]


@pytest.mark.parametrize("data", [b"a\nJos\xe9\nb", b"a\nJos\xf0\x9f\nb"])
def test_undecodable_bytes_spoil_only_their_line(data):
    problem = "not UTF-8 text at column 4; save the file as UTF-8"
    assert lines_of(io.BytesIO(data)) == [Line(1, "a"), Line(2, "", problem), Line(3, "b")]


def test_overlong_line_is_skipped_without_being_held_in_memory():
    stream = io.BytesIO(b"a\n" + b"x" * 30_000_000 + b"\n" + b"y" * 100)
    tracemalloc.start()
    try:
        lines = lines_of(stream)
        _, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    problem = "the line has 30,000,000 characters; the limit is 100"
    assert lines == [Line(1, "a"), Line(2, "", problem), Line(3, "y" * 100)]
    assert peak_bytes < 10_000_000
