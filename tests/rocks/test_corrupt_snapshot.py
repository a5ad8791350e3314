"""restore() rejects a corrupt snapshot, and a restored queue keeps its generation floor even if its WAL is lost."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from sync_mark import crc32c, read_sync_mark

from telha_queue import JobState, Queue, QueueConfig, Scope, restore
from telha_queue.engines.rocks.snapshots import label
from telha_queue.errors import CorruptionError, StorageError

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)
TRUNCATED_SIZES = (0, 1, 0.3, 0.7, -1)
"""Sizes to truncate to: a byte count, a fraction of the file, or, if negative, an offset from its end."""


def truncate(file: Path, new_size: float) -> None:
    size = file.stat().st_size
    os.truncate(file, int(new_size * size) if 0 < new_size < 1 else int(new_size) % size)


def remove(file: Path, _: float) -> None:
    file.unlink()


def overwrite(file: Path, _: float) -> None:
    file.write_bytes(b"?" * file.stat().st_size)


@pytest.fixture
def snapshot(tmpfs_path) -> Path:
    """A snapshot with rows in several SST files."""
    with Queue.open(tmpfs_path / "queue", SMALL_MEMTABLE_CONFIG) as queue:
        for number in range(300):
            queue.enqueue(ACME, "x", bytes([number % 256]) * 900, idempotency_key=str(number))
        queue.reopen()
        queue.lease_many(ACME, 20, worker_id="w")
        queue.snapshot(tmpfs_path / "snapshot")
    return tmpfs_path / "snapshot"


@pytest.mark.parametrize(
    ("corrupt", "new_size"), [*((truncate, new_size) for new_size in TRUNCATED_SIZES), (remove, 0), (overwrite, 0)]
)
@pytest.mark.parametrize("name", ["CURRENT", "MANIFEST-*", "*.sst"])
def test_restore_rejects_missing_truncated_or_overwritten_file(snapshot, name, corrupt, new_size):
    for file in sorted(snapshot.glob(name)):
        original = file.read_bytes()
        corrupt(file, new_size)
        with pytest.raises(CorruptionError) as caught:
            restore(snapshot, snapshot.with_name("restored"))
        assert ".tmp" not in str(caught.value)
        file.unlink(missing_ok=True)
        file.write_bytes(original)
        assert sorted(os.listdir(snapshot.parent)) == ["queue", "snapshot"]
    assert restore(snapshot, snapshot.with_name("restored")).jobs == 300


@pytest.mark.quick
@pytest.mark.parametrize(
    ("corrupt", "new_size"), [(truncate, 0), (truncate, 1), (truncate, 0.3), (remove, 0), (overwrite, 0)]
)
def test_restore_rejects_missing_or_corrupt_sync_mark(snapshot, corrupt, new_size):
    corrupt(snapshot / "telha.mark", new_size)
    with pytest.raises(CorruptionError, match=r"telha\.mark"):
        restore(snapshot, snapshot.with_name("restored"))
    assert sorted(os.listdir(snapshot.parent)) == ["queue", "snapshot"]


@pytest.mark.parametrize("slot", [0, 1])
def test_either_sync_mark_slot_is_sufficient(snapshot, slot):
    mark = bytearray((snapshot / "telha.mark").read_bytes())
    mark[slot * 4096 : slot * 4096 + 4096] = b"?" * 4096
    (snapshot / "telha.mark").write_bytes(mark)
    assert restore(snapshot, snapshot.with_name("restored")).jobs == 300
    truncate(next(snapshot.glob("MANIFEST-*")), 0.7)
    with pytest.raises(CorruptionError, match="MANIFEST"):
        restore(snapshot, snapshot.with_name("again"))


def assert_label_rejected(snapshot: Path, text: bytes) -> None:
    (snapshot / "telha.snapshot").write_bytes(text)
    with pytest.raises(CorruptionError, match=r"telha\.snapshot is damaged"):
        restore(snapshot, snapshot.with_name("restored"))
    assert sorted(os.listdir(snapshot.parent)) == ["queue", "snapshot"]


@pytest.mark.quick
def test_restore_rejects_any_change_to_label(snapshot):
    text = (snapshot / "telha.snapshot").read_bytes()
    lines, _, crc = text.partition(b"crc32c ")
    assert int(crc, 16) == crc32c(lines)
    for offset in range(len(text)):
        assert_label_rejected(snapshot, text[:offset])
        for bit in range(8):
            assert_label_rejected(snapshot, text[:offset] + bytes([text[offset] ^ 1 << bit]) + text[offset + 1 :])
    for other in (text + b"\n", text + text, lines, b"\n" + text, text.replace(b"\n", b"\r\n"), bytes(1 << 20)):
        assert_label_rejected(snapshot, other)


@pytest.mark.parametrize(
    "timestamp", [b"", b"-1", b"+1", b"01", b" 1", b"1_0", "\u0661".encode(), b"1.0", str(2**63).encode(), b"9" * 5000]
)
def test_restore_rejects_invalid_timestamp_with_valid_checksum(snapshot, timestamp):
    lines = b"telha snapshot 1\nseen_us %s\n" % timestamp
    assert_label_rejected(snapshot, b"%scrc32c %08x\n" % (lines, crc32c(lines)))


@pytest.mark.parametrize("seen_us", [0, 2**63 - 1])
def test_restore_accepts_extreme_timestamps(snapshot, seen_us):
    (snapshot / "telha.snapshot").write_bytes(label(seen_us))
    assert restore(snapshot, snapshot.with_name("restored")).jobs == 300


def replace_with_symlink(file: Path) -> None:
    os.rename(file, file.parents[1] / "queue" / "elsewhere")
    file.symlink_to(file.parents[1] / "queue" / "elsewhere")


def replace_with_directory(file: Path) -> None:
    file.unlink(missing_ok=True)
    file.mkdir()


def replace_with_fifo(file: Path) -> None:
    file.unlink(missing_ok=True)
    os.mkfifo(file)


@pytest.mark.parametrize("corrupt", [replace_with_symlink, replace_with_directory, replace_with_fifo])
@pytest.mark.parametrize("name", ["telha.mark", "telha.snapshot", "CURRENT", "MANIFEST-*", "*.sst", "OPTIONS-*"])
def test_restore_rejects_non_regular_file(snapshot, name, corrupt):
    file = next(snapshot.glob(name))
    corrupt(file)
    with pytest.raises(CorruptionError, match=f"{file.name} is not a regular file"):
        restore(snapshot, snapshot.with_name("restored"))
    assert sorted(os.listdir(snapshot.parent)) == ["queue", "snapshot"]


def test_restore_rejects_extra_directory_and_symlink_farm(snapshot):
    replace_with_directory(snapshot / "extra")
    with pytest.raises(CorruptionError, match="extra is not a regular file"):
        restore(snapshot, snapshot.with_name("restored"))
    (snapshot / "extra").rmdir()
    links = snapshot.with_name("links")
    links.mkdir()
    for file in snapshot.iterdir():
        (links / file.name).symlink_to(file)
    with pytest.raises(CorruptionError, match="not a regular file"):
        restore(links, snapshot.with_name("restored"))
    assert sorted(os.listdir(snapshot.parent)) == ["links", "queue", "snapshot"]


def test_sync_mark_covers_entire_wal_and_manifest(snapshot):
    mark = read_sync_mark(snapshot)
    assert mark.files == {
        file.name: file.stat().st_size
        for file in snapshot.iterdir()
        if file.name.startswith("MANIFEST") or (file.name.endswith(".log") and file.stat().st_size)
    }
    assert mark.sequence > 300


@pytest.mark.quick
def test_sync_mark_is_written_after_all_files_are_synced(tmpfs_path, monkeypatch):
    from telha_queue.engines.rocks import snapshots

    synced, sequences = set(), []
    monkeypatch.setattr(snapshots, "sync", lambda path: synced.add(os.path.basename(path)))

    def mark_copy(path: bytes, sequence: int) -> None:
        sequences.append(sequence)
        assert synced >= {os.fsdecode(name) for name in os.listdir(path)} | {"made"}

    monkeypatch.setattr(snapshots, "mark_copy", mark_copy)
    with Queue.open(tmpfs_path / "queue", SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(tmpfs_path / "snapshot")
    assert len(sequences) == 1


def test_open_enforces_sync_mark_of_snapshot(snapshot):
    (snapshot / "telha.lock").touch()
    truncate(next(snapshot.glob("MANIFEST-*")), 0.7)
    with pytest.raises(CorruptionError, match="MANIFEST"):
        Queue.open(snapshot, SMALL_MEMTABLE_CONFIG)


@pytest.mark.quick
def test_generation_floor_survives_wal_loss(snapshot):
    restored = snapshot.with_name("restored")
    report = restore(snapshot, restored)
    assert report.leases_ended == 20
    wals = list(restored.glob("*.log"))
    assert any(wal.stat().st_size for wal in wals)
    for wal in wals:
        wal.unlink()
    with pytest.raises(StorageError):
        Queue.open(restored, SMALL_MEMTABLE_CONFIG)
    with Queue.open(restored, SMALL_MEMTABLE_CONFIG, recover="point_in_time") as queue:
        assert queue.counts()[JobState.PENDING] == 300
        assert queue.lease_next(ACME, worker_id="w").lease_generation >= report.generation_floor


def test_sync_mark_covers_restored_queue(snapshot):
    restored = snapshot.with_name("restored")
    restore(snapshot, restored)
    synced_sizes = read_sync_mark(restored).files
    assert {name: (restored / name).stat().st_size for name in synced_sizes} == synced_sizes
    assert len(synced_sizes) == 2
