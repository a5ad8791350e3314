"""The queue's size and free space, as a session reports them."""

import os
import shutil
from pathlib import Path

import pytest

from telha_queue import Queue, Scope, connect
from telha_queue.render.disk import disk_usage

ACME = Scope.named("acme")


@pytest.mark.quick
@pytest.mark.parametrize("shared", [False, True])
def test_directory_reports_its_files_and_file_system(tmp_path: Path, shared: bool) -> None:
    with Queue.open(tmp_path / "q", shared=shared) as queue:
        queue.enqueue(ACME, "mail", os.urandom(500_000))
        usage = disk_usage(queue)
    assert usage is not None
    assert usage.free_bytes is not None
    assert usage.size_bytes > 500_000
    assert 0 < usage.free_bytes <= shutil.disk_usage(tmp_path).total == usage.total_bytes


def test_postgres_reports_only_its_size(postgres_url: str) -> None:
    with connect(postgres_url) as queue:
        usage = disk_usage(queue)
    assert usage is not None
    assert usage.size_bytes > 0
    assert set(usage[1:]) == {None}
