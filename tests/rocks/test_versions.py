"""Opening a queue that another release, or a build with another RocksDB, has written."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.errors import CorruptionError, UnsupportedVersion
from tests.rocks.programs import LDB

CONFIG = QueueConfig(durability="os")
SST_VERSION = slice(-12, -8)
SST_EXTENDED_MAGIC = slice(-52, -48)


@pytest.fixture(autouse=True)
def closed_queue(path):
    """A queue with one job in SST files and one in the WAL."""
    for kind in ("flushed", "logged"):
        with Queue.open(path, CONFIG) as queue:
            queue.enqueue(Scope.named("acme"), kind)


def contents(path: Path) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in path.iterdir()}


def assert_unsupported(path: Path, message: str) -> None:
    before = contents(path)
    for recover in (None, "point_in_time"):
        with pytest.raises(UnsupportedVersion, match=message):
            Queue.open(path, CONFIG, recover=recover)
        assert contents(path) == before


def set_sst_version(path: Path, version: int, *, is_extended: bool) -> str:
    sst = max(path.glob("*.sst"))
    data = bytearray(sst.read_bytes())
    data[SST_VERSION] = version.to_bytes(4, "little")
    if is_extended:
        data[SST_EXTENDED_MAGIC] = b"\x3e\x00\x7a\x00"
    sst.write_bytes(data)
    return sst.name


@pytest.mark.quick
def test_sst_format_is_independent_of_rocksdb_release(path):
    assert {int.from_bytes(sst.read_bytes()[SST_VERSION], "little") for sst in path.glob("*.sst")} == {5}


@pytest.mark.parametrize("mark", ["intact", "missing", "unknown"])
def test_newer_sst_format_is_unsupported(path, mark):
    name = set_sst_version(path, 13, is_extended=True)
    if mark == "missing":
        (path / "telha.mark").unlink()
    if mark == "unknown":
        (path / "telha.mark").write_bytes(b"telhamk9" * 1024)
    assert_unsupported(path, f"queue: {name} has SST format version 13, .* against a newer RocksDB")


@pytest.mark.parametrize(("version", "is_extended"), [(13, False), (134, True)])
def test_flipped_bit_in_sst_version_is_damage(path, version, is_extended):
    set_sst_version(path, version, is_extended=is_extended)
    with pytest.raises(CorruptionError) as caught:
        Queue.open(path, CONFIG)
    assert type(caught.value) is CorruptionError


@pytest.mark.parametrize("is_flushed", [False, True])
def test_newer_format_row_is_unsupported(path, ldb, is_flushed):
    ldb.put("default", b"format", b"2")
    if is_flushed:
        ldb.put("default", b"other", b"row")  # opening flushes the WAL
    assert_unsupported(path, 'format version is "2", .* upgrade telha-queue')


@pytest.mark.usefixtures("ldb")
def test_unknown_column_family_is_unsupported(path):
    for options in path.glob("OPTIONS-*"):  # this ldb command cannot ignore the options of a newer RocksDB
        options.unlink()
    subprocess.run([LDB, f"--db={path}", "create_column_family", "future"], check=True, capture_output=True)
    assert_unsupported(path, 'column family "future" is unknown; .* upgrade telha-queue')


def test_unreadable_jobs_do_not_pass_for_a_new_queue(path, ldb):
    for key in ldb.rows("ids"):
        ldb.delete("ids", key)
    ldb.delete("default", b"format")
    for sst in path.glob("*.sst"):
        data = bytearray(sst.read_bytes())
        if b"namejobs" in data:  # the column family name among the table properties
            data[0] ^= 1
            sst.write_bytes(data)
    with pytest.raises(CorruptionError, match="checksum"):
        Queue.open(path, CONFIG)
    assert b"format" not in ldb.rows("default")
