"""Parses the trace that shim.c writes: file system calls and stdout lines, in the order in which they happened."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

HEADER = struct.Struct("<ciqqII")
NOT_NUMBERED = (b"A", b"C")
"""Stdout lines and close() calls are never made to fail, so they have no call number."""
CALL_NAMES = {
    b"O": "open",
    b"W": "write",
    b"S": "sync",
    b"R": "rename",
    b"U": "unlink",
    b"M": "mkdir",
    b"T": "truncate",
}
CALL_NAMES |= {b"r": "read", b"L": "allocate", b"k": "lock", b"o": "opendir", b"H": "link"}


class Call(NamedTuple):
    """One trace record.

    `a` is the flags of an open, the offset of a write, the size of a truncate or the mode of an allocate. `b` is the
    end offset of an allocate. `data` is the bytes written, or the target path of a rename or link.
    """

    kind: bytes
    fd: int
    a: int
    b: int
    path: str
    data: bytes


def read(path: Path) -> Iterator[Call]:
    """Yield the records in order, ignoring a final one that a kill truncated."""
    raw = path.read_bytes()
    offset = 0
    while offset + HEADER.size <= len(raw):
        kind, fd, a, b, path_bytes, data_bytes = HEADER.unpack_from(raw, offset)
        data_start = offset + HEADER.size + path_bytes
        if data_start + data_bytes > len(raw):
            return
        yield Call(
            kind, fd, a, b, raw[offset + HEADER.size : data_start].decode(), raw[data_start : data_start + data_bytes]
        )
        offset = data_start + data_bytes


def kinds(path: Path) -> list[str]:
    """Return the name of each numbered call. Call number N of TELHA_SHIM_AT is at index N - 1."""
    return [CALL_NAMES.get(call.kind, "other") for call in read(path) if call.kind not in NOT_NUMBERED]
