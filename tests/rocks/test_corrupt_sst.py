"""Corrupt SST footers and properties blocks that would crash RocksDB raise CorruptionError instead."""

from __future__ import annotations

import shutil

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope

SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)
FOOTER_BYTES, TRAILER_BYTES = 53, 5
FIRST_PROPERTY = b"rocksdb.block.based.table."  # the rest of the name depends on the RocksDB release


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    """The directory of a closed queue that has SST files."""
    path = tmp_path_factory.mktemp("tables") / "queue"
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue_many(Scope.named("acme"), [JobSpec("x", b"p" * 400) for _ in range(600)])
    with Queue.open(path, SMALL_MEMTABLE_CONFIG):
        pass
    return path


def end_of_properties(sst: bytes) -> int:
    """Return the end offset of the properties block, which precedes the metaindex block.

    From format version 6 the metaindex directly precedes the footer. Earlier footers store its offset as a varint.
    """
    footer = sst[-FOOTER_BYTES:]
    if int.from_bytes(footer[41:45], "little") >= 6:
        index_bytes = int.from_bytes(footer[13:17], "little")
        return len(sst) - FOOTER_BYTES - 2 * TRAILER_BYTES - index_bytes
    offset, shift = 0, 0
    for byte in footer[1:]:
        offset |= (byte & 0x7F) << shift
        shift += 7
        if byte < 0x80:
            break
    return offset - TRAILER_BYTES


def hash_index_flag(sst: bytearray) -> None:
    sst[end_of_properties(sst) - 1] ^= 0x80


def huge_restart_count(sst: bytearray) -> None:
    end = end_of_properties(sst)
    sst[end - 4 : end] = b"\xfe\xff\xff\x3f"


def wrong_restart_offset(sst: bytearray) -> None:
    sst[end_of_properties(sst) - 8] = 7


def huge_entry_length(sst: bytearray) -> None:
    offset = sst.index(FIRST_PROPERTY) - 1
    sst[offset : offset + 5] = b"\xf0\xff\xff\xff\x0f"


def footer_handle_out_of_range(sst: bytearray) -> None:
    sst[1 - FOOTER_BYTES : 21 - FOOTER_BYTES] = (b"\xff" * 8 + b"\x7f\x01") * 2


def wrong_footer_version(sst: bytearray) -> None:
    """Change the format version to one in which the metaindex size reads as zero."""
    sst[41 - FOOTER_BYTES] ^= 0x80


@pytest.mark.parametrize(
    "corrupt",
    [
        hash_index_flag,
        huge_restart_count,
        wrong_restart_offset,
        huge_entry_length,
        footer_handle_out_of_range,
        wrong_footer_version,
    ],
)
def test_open_rejects_corrupt_sst_metadata(run_child, path, store, corrupt):
    shutil.copytree(store, path)
    sst = min(path.glob("*.sst"))
    data = bytearray(sst.read_bytes())
    corrupt(data)
    sst.write_bytes(data)
    run_child("""
try:
    Queue.open(PATH, OS_CONFIG)
except CorruptionError as error:
    assert ".sst" in str(error), error
else:
    raise AssertionError("the corrupt queue opened")
""")
