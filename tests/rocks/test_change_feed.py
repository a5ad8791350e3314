"""The change feed after a power failure and after a restore."""

from __future__ import annotations

import os
import shutil

import pytest
from sync_mark import read_sync_mark

from telha_queue import Queue, QueueConfig, Scope, restore
from telha_queue.errors import ChangesLost, CorruptRecord

ACME = Scope.named("acme")


@pytest.mark.quick
@pytest.mark.parametrize("durability", ["group", "os"])
def test_delivered_changes_survive_power_failure(path, durability):
    with Queue.open(path, QueueConfig(durability=durability, group_sync_ms=60_000)) as queue:
        after = queue.keep_changes()
        queue.enqueue(ACME, "a")
        page = queue.changes(after)
        queue.enqueue(ACME, "undelivered")
        crashed = path.with_name("crashed")
        shutil.copytree(path, crashed)
    for name, size in read_sync_mark(crashed).files.items():
        os.truncate(crashed / name, size)
    with Queue.open(crashed) as queue:
        queue.enqueue(ACME, "b")
        assert queue.changes(after, limit=1).changes == page.changes
        assert [change.kind for change in queue.changes(page.after).changes] == ["b"]


@pytest.mark.quick
def test_restored_queue_rejects_cursors_of_original(path):
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        after = queue.keep_changes()
        queue.enqueue(ACME, "a")
        queue.snapshot(path.with_name("snapshot"))
        queue.enqueue(ACME, "b")
        last_cursor = queue.changes(after).after
    restore(path.with_name("snapshot"), path.with_name("restored"))
    with Queue.open(path.with_name("restored"), QueueConfig(durability="os")) as queue:
        queue.enqueue(ACME, "c")
        for cursor in (after, after + 1, last_cursor):
            with pytest.raises(ChangesLost) as caught:
                queue.changes(cursor)
        assert caught.value.oldest > last_cursor
        assert [change.kind for change in queue.changes(caught.value.oldest).changes] == ["c"]


@pytest.mark.parametrize(
    ("offset", "byte"), [(1, None), (57, None), (60, None), (8, b"\5"), (58, b"\xff"), (61, b"\xff")]
)
def test_corrupt_change_is_reported_and_can_be_skipped(path, ldb, offset, byte):
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        after = queue.keep_changes()
        for kind in ("one", "two", "three"):
            queue.enqueue(ACME, kind)
    key, value = sorted(ldb.rows("changes").items())[1]
    ldb.put("changes", key, value[:offset] + (byte + value[offset + 1 :] if byte else b""))
    ldb.put("changes", (after + 1).to_bytes(8, "big") + b"stray", value)
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        page = queue.changes(after)
        assert [change.kind for change in page.changes] == ["one"]
        with pytest.raises(CorruptRecord, match="truncated"):
            queue.changes(page.after)
        assert [change.kind for change in queue.changes(page.after + 1).changes] == ["three"]
