"""Locates the records of an intact WAL."""

from __future__ import annotations

BLOCK_BYTES = 32 * 1024
HEADER_BYTES = 7
_FULL, _FIRST = 1, 2


def batch_offsets(wal: bytes | bytearray) -> list[int]:
    """Return the offset of the first record of each batch."""
    offsets = []
    for block in range(0, len(wal), BLOCK_BYTES):
        offset, end = block, min(block + BLOCK_BYTES, len(wal))
        while offset + HEADER_BYTES <= end and (record_type := wal[offset + 6]):
            if record_type in (_FULL, _FIRST):
                offsets.append(offset)
            offset += HEADER_BYTES + int.from_bytes(wal[offset + 4 : offset + 6], "little")
    return offsets
