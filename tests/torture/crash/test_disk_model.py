"""Tests of the disk model: synced state always survives a power cut, and unsynced state may or may not."""

from __future__ import annotations

import os
from collections.abc import Callable
from random import Random

import pytest

from tests.torture.crash.disk_model import ENTRY_MODES, TAIL_MODES, Disk
from tests.torture.trace import Call

CREATE_FLAGS = os.O_CREAT | os.O_WRONLY
FOLDER_FD, FD = 3, 4


def call(kind: str, fd: int = -1, a: int = 0, path: str = "", data: bytes = b"") -> Call:
    return Call(kind.encode(), fd, a, 0, path, data)


def replay(*calls: Call) -> Disk:
    disk = Disk()
    for each in (call("M", path="/q"), call("O", FOLDER_FD, os.O_RDONLY, "/q"), *calls):
        disk.apply(each)
    return disk


UNSYNCED = (call("O", FD, CREATE_FLAGS, "/q/log"), call("W", FD, 0, data=b"a" * 5000))
SYNCED = (*UNSYNCED, call("S", FD), call("S", FOLDER_FD))


def images(disk: Disk) -> list[dict[str, bytes]]:
    return [
        disk.after_cut(tail, entries, Random(n)) for n in range(20) for tail in TAIL_MODES for entries in ENTRY_MODES
    ]


def test_synced_data_survives() -> None:
    assert all(image == {"/q/log": b"a" * 5000} for image in images(replay(*SYNCED)))


def test_file_sync_persists_its_directory_entry() -> None:
    assert all(image == {"/q/log": b"a" * 5000} for image in images(replay(*UNSYNCED, call("S", FD))))


def test_unsynced_file_may_be_missing_empty_or_complete() -> None:
    found = {image.get("/q/log") for image in images(replay(*UNSYNCED))}
    assert {None, b"", b"a" * 5000} <= found


@pytest.mark.parametrize(
    ("tail", "is_expected"),
    [
        ("dropped", lambda data: data == b"a" * 5000),
        ("kept", lambda data: data == b"a" * 5000 + b"b" * 9000),
        ("cut", lambda data: (b"a" * 5000 + b"b" * 9000).startswith(data) and len(data) >= 5000),
        (
            "zeroed",
            lambda data: len(data) == 14000 and data.startswith(b"a" * 5000) and set(data[5000:]) <= {0, ord("b")},
        ),
    ],
)
def test_unsynced_tail_follows_mode(tail: str, is_expected: Callable[[bytes], bool]) -> None:
    disk = replay(*SYNCED, call("W", FD, 5000, data=b"b" * 9000))
    found = [disk.after_cut(tail, "none", Random(n))["/q/log"] for n in range(50)]
    assert all(map(is_expected, found))
    assert len(set(found)) > 1 or tail in ("dropped", "kept")


def test_overwrite_may_be_torn_in_any_order() -> None:
    disk = replay(*SYNCED, call("W", FD, 0, data=b"b" * 1024))
    assert {image["/q/log"][511:513] for image in images(disk)} == {b"aa", b"ab", b"ba", b"bb"}


def test_unsynced_unlink_and_rename_may_be_lost() -> None:
    disk = replay(*SYNCED, call("U", path="/q/log"))
    assert {len(image) for image in images(disk)} == {0, 1}
    disk = replay(*SYNCED, call("R", path="/q/log", data=b"/q/new"))
    assert {tuple(image) for image in images(disk)} == {("/q/log",), ("/q/new",)}
    disk.apply(call("S", FOLDER_FD))
    assert {tuple(image) for image in images(disk)} == {("/q/new",)}


def test_reused_name_refers_to_new_file_after_sync() -> None:
    recreate = (
        call("U", path="/q/log"),
        call("O", 5, CREATE_FLAGS, "/q/log"),
        call("W", 5, 0, data=b"new"),
        call("S", 5),
    )
    disk = replay(*UNSYNCED, *recreate)
    assert all(image == {"/q/log": b"new"} for image in images(disk))
    disk.apply(call("S", FOLDER_FD))
    assert all(image == {"/q/log": b"new"} for image in images(disk))


def test_unsynced_truncate_is_atomic() -> None:
    disk = replay(*SYNCED, call("T", FD, 100))
    assert {len(image["/q/log"]) for image in images(disk)} == {100, 5000}
    disk.apply(call("S", FD))
    assert {len(image["/q/log"]) for image in images(disk)} == {100}


def test_directory_is_durable_only_after_parent_sync() -> None:
    disk = replay(*SYNCED)
    assert "/q" not in disk.synced_folders
    disk.apply(call("O", 9, os.O_RDONLY, "/"))
    disk.apply(call("S", 9))
    assert "/q" in disk.synced_folders
