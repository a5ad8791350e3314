"""The range tombstones that an earlier version left in SST files apply, and their space is reclaimed."""

import shutil

import pytest

from telha_queue import Queue
from telha_queue.data import STEPS_FAMILY
from tests.compat.stored_queue import CONFIG, STORED
from tests.rocks.test_compaction import reap_until, sst_bytes

pytestmark = pytest.mark.quick


def test_stored_range_tombstone_frees_only_its_rows(tmp_path):
    directory = shutil.copytree(STORED / "format_1_range_tombstones/queue", tmp_path / "queue")
    assert any(b"telha.tombstones.range." in file.read_bytes() for file in directory.glob("*.sst"))
    with Queue.open(directory, CONFIG, create=False) as queue:
        stored_bytes = sst_bytes(queue, "data")
        reap_until(queue, lambda: sst_bytes(queue, "data") < stored_bytes / 4)
        assert [value for _, value in queue.data(STEPS_FAMILY).scan()] == [b"before", b"after"]
        assert not queue.fsck().findings
