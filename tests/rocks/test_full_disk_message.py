"""The error for a full disk says how much free space lets writes resume."""

from __future__ import annotations

import os
import re
import shutil

import pytest

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.errors import StorageFull
from tests.polling import wait_until
from tests.server_engines import open_served
from tests.shared_engine import open_shared
from tests.torture.crash import mounts

pytestmark = pytest.mark.linux(tool="mount")

ACME = Scope.named("acme")
MIB = 1 << 20


@pytest.fixture
def disk(tmp_path):
    if not mounts.can_mount():
        pytest.skip("no permission to mount")
    with mounts.tmpfs(tmp_path / "disk", 16 * MIB) as mounted:
        yield mounted


def leave_free(disk, free_bytes):
    (disk / "ballast").unlink(missing_ok=True)
    (disk / "ballast").write_bytes(bytes(shutil.disk_usage(disk).free - free_bytes))


def enqueue_forever(queue):
    while True:
        queue.enqueue(ACME, "x", os.urandom(20_000))


def accepts_a_job(queue):
    try:
        return queue.enqueue(ACME, "x").is_new
    except StorageFull:
        return False


def sizes_in(message):
    """Return the free space that a message asks for, and the size that it gives for the WAL."""
    found = re.search(r"writes resume once (\d+) bytes are free, because the WAL has (\d+) bytes", str(message))
    assert found, message
    return int(found[1]), int(found[2])


def sizes_in_error(call, *arguments):
    with pytest.raises(StorageFull) as caught:
        call(*arguments)
    return sizes_in(caught.value)


@pytest.mark.parametrize("durability", ["os", "group", "sync"])
@pytest.mark.parametrize("opener", [None, open_shared, open_served], ids=["exclusive", "shared", "served"])
def test_every_write_names_the_size_of_the_wal(disk, opener, durability):
    path, config = disk / "queue", QueueConfig(durability=durability)
    with Queue(opener(path, config), config) if opener else Queue.open(path, config) as queue:
        leave_free(disk, 4 * MIB)
        needed_bytes, wal_bytes = sizes = sizes_in_error(enqueue_forever, queue)
        assert needed_bytes > wal_bytes > 3 * MIB
        # An attempt to reopen the queue may cut the zeros off the end of the WAL.
        assert sum(file.stat().st_size for file in path.glob("*.log")) == pytest.approx(wal_bytes, rel=0.1)
        assert sizes_in_error(enqueue_forever, queue) == pytest.approx(sizes, rel=0.1)
        assert sizes_in(queue.failure) == pytest.approx(sizes, rel=0.1)
        (disk / "ballast").unlink()
        wait_until(lambda: accepts_a_job(queue))


@pytest.mark.quick
def test_that_much_space_is_needed_and_suffices(disk):
    with Queue.open(disk / "queue", QueueConfig(durability="os")) as queue:
        leave_free(disk, 4 * MIB)
        needed_bytes, wal_bytes = sizes_in_error(enqueue_forever, queue)
        leave_free(disk, wal_bytes // 2)
        assert sizes_in_error(queue.reopen) == (needed_bytes, wal_bytes)
    assert sizes_in_error(Queue.open, disk / "queue") == (needed_bytes, wal_bytes)
    leave_free(disk, needed_bytes)
    with Queue.open(disk / "queue") as queue:
        queue.enqueue(ACME, "x")


def test_erase_without_room_to_rewrite_says_that_the_data_remains(disk):
    secret = os.urandom(64)
    with Queue.open(disk / "queue") as queue:
        queue.enqueue(ACME, "x", secret)
        for _ in range(150):
            queue.enqueue(Scope.named("globex"), "x", os.urandom(20_000))
        queue.enqueue(ACME, "x", os.urandom(20_000))
        queue.reopen()
        leave_free(disk, 2 * MIB)
        with pytest.raises(StorageFull, match="files still have its data; free disk space and erase it again"):
            queue.erase(ACME)
        (disk / "ballast").unlink()
        queue.erase(ACME)
    assert not any(secret in path.read_bytes() for path in (disk / "queue").rglob("*") if path.is_file())
