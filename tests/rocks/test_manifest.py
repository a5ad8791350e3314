"""Opening a queue whose MANIFEST has the placeholder key type that some RocksDB releases write and others reject.

A compaction writes one only in a column family of several hundred megabytes, so these tests edit a small MANIFEST.
"""

from __future__ import annotations

import struct
from collections.abc import Iterator
from pathlib import Path

import pytest
from sync_mark import crc32c

from telha_queue import Queue, QueueConfig
from telha_queue.errors import CorruptionError, UnsupportedVersion

CONFIG = QueueConfig(durability="os")
BLOCK_BYTES, HEADER_BYTES = 32 * 1024, 7
KEY = b"first key"  # in the MANIFEST, its type follows it
VALUE_TYPE, RANGE_TYPE = b"\x01", b"\x0f"
NO_EFFECT = b"\x09\x00"  # a field of an entry: the previous WAL number, which is always 0


@pytest.fixture(autouse=True)
def closed_queue(path: Path) -> None:
    with Queue.open(path, CONFIG) as queue:
        with queue.transaction() as tx:
            tx.put("rows", KEY, b"first")
            tx.put("rows", b"last key", b"last")
        queue.reopen()  # writes the SST file


def manifest_of(path: Path) -> Path:
    return path / (path / "CURRENT").read_text().strip()


def read_entries(block: bytes) -> Iterator[bytes]:
    while block:
        end = HEADER_BYTES + int.from_bytes(block[4:6], "little")
        yield block[HEADER_BYTES:end]
        block = block[end:]


def append_entry(log: bytearray, entry: bytes) -> None:
    is_first = True
    while entry or is_first:  # an entry may be empty
        if (padding := -len(log) % BLOCK_BYTES) < HEADER_BYTES:
            log += bytes(padding)
        room = BLOCK_BYTES - len(log) % BLOCK_BYTES - HEADER_BYTES
        body, entry = entry[:room], entry[room:]
        kind = (2 if entry else 1) if is_first else (3 if entry else 4)
        crc = crc32c(bytes([kind]) + body)
        log += struct.pack("<IHB", ((crc >> 15 | crc << 17) + 0xA282EAD8) % 2**32, len(body), kind) + body
        is_first = False


def set_key_type(path: Path, key_type: bytes, before: bytes = b"", after: bytes = b"") -> None:
    """Change the type of the SST file's first key, and add fields around the others of its entry."""
    log = bytearray()
    for entry in read_entries(manifest_of(path).read_bytes()):
        if KEY + VALUE_TYPE in entry:
            entry = before + entry.replace(KEY + VALUE_TYPE, KEY + key_type) + after
        append_entry(log, entry)
    assert KEY + key_type in log
    manifest_of(path).write_bytes(log)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("key_type", "blocks_before", "blocks_after"),
    [(0x1A, 0, 0), (0x18, 0, 0), (0x1A, 0, 1), (0x1A, 1, 1), (0x1A, 1, 0)],
    ids=["9.11", "8.9", "first record", "middle record", "last record"],
)
def test_placeholder_is_replaced(path: Path, key_type: int, blocks_before: int, blocks_after: int) -> None:
    block = NO_EFFECT * (BLOCK_BYTES // len(NO_EFFECT))
    set_key_type(path, bytes([key_type]), block * blocks_before, block * blocks_after)
    with Queue.open(path, CONFIG) as queue:
        assert queue.data("rows").get(KEY) == b"first"
    assert KEY + RANGE_TYPE in manifest_of(path).read_bytes()


@pytest.mark.quick
def test_damage_that_resembles_a_placeholder_is_reported(path: Path) -> None:
    manifest = manifest_of(path)
    manifest.write_bytes(manifest.read_bytes().replace(KEY + VALUE_TYPE, KEY + b"\x1a"))
    (path / "telha.mark").unlink()  # leaves the check to RocksDB
    with pytest.raises(CorruptionError, match="checksum"):
        Queue.open(path, CONFIG)


def test_unknown_key_type_is_unsupported(path: Path) -> None:
    set_key_type(path, b"\x70")
    before = manifest_of(path).read_bytes()
    with pytest.raises(UnsupportedVersion, match=r"MANIFEST has an entry .* use the build that wrote the queue"):
        Queue.open(path, CONFIG)
    assert manifest_of(path).read_bytes() == before
