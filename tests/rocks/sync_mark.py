"""An independent parser for the sync mark, telha.mark, as specified in docs/internals/format.md."""

from __future__ import annotations

import struct
from pathlib import Path
from typing import NamedTuple

SLOT_BYTES = 4096


class SyncMark(NamedTuple):
    """The data known to be durable: the last sequence number, and the synced size of each file by name."""

    generation: int
    sequence: int
    files: dict[str, int]


def read_sync_mark(path: Path) -> SyncMark:
    """Return the newer of the two slots."""
    data = (path / "telha.mark").read_bytes()
    assert len(data) == 2 * SLOT_BYTES
    return max(_parse_slot(data[:SLOT_BYTES]), _parse_slot(data[SLOT_BYTES:]))


def _parse_slot(data: bytes) -> SyncMark:
    magic, crc, count, generation, sequence = struct.unpack(">8sIIQQ", data[:32])
    assert magic == b"telhamk1"
    assert crc == crc32c(data[12:])
    files = {}
    for offset in range(32, 32 + 17 * count, 17):
        kind, number, size = struct.unpack(">BQQ", data[offset : offset + 17])
        files[f"MANIFEST-{number:06}" if kind == 0 else f"{number:06}.log"] = size
    return SyncMark(generation, sequence, files)


def crc32c(data: bytes) -> int:
    """Bitwise reference implementation of CRC-32C."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF
