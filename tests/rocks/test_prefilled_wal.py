"""A busy WAL in mode `sync` is written over zeros, without weakening recovery or corruption detection."""

from __future__ import annotations

import itertools
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

import pytest
from sync_mark import read_sync_mark

from telha_queue import Queue, Scope
from telha_queue._internal.platform import IS_LINUX
from telha_queue.errors import CorruptionError
from tests.seed import SEED
from tests.torture.crash.disk_model import SECTOR_BYTES
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.shim import Shim, compiler

ACME = Scope.named("acme")
WARM_UP = [b"%d" % n for n in range(70)]
WRITER = """
import resource
queue = Queue.open(PATH)
if sys.argv[2:]:
    resource.setrlimit(resource.RLIMIT_FSIZE, (int(sys.argv[2]),) * 2)
for n in range(70):
    queue.enqueue(ACME, "x", b"%d" % n)
os.kill(os.getpid(), signal.SIGKILL)
"""


def wal(path: Path) -> Path:
    return max(path.glob("*.log"))


def synced_bytes(path: Path) -> int:
    return read_sync_mark(path).files[wal(path).name]


def payloads(path: Path) -> list[bytes]:
    with Queue.open(path) as queue:
        return sorted(job.payload for job in queue.list(limit=1000))


@pytest.fixture
def queue(path):
    with Queue.open(path) as opened:
        for payload in WARM_UP:
            opened.enqueue(ACME, "x", payload)
        assert wal(path).read_bytes().endswith(bytes(4096)) == IS_LINUX
        yield opened


@pytest.mark.quick
def test_close_removes_the_zeros(queue, path):
    queue.close()
    assert wal(path).stat().st_size == synced_bytes(path)
    assert payloads(path) == sorted(WARM_UP)


def test_zeroed_records_differ_from_the_zero_tail(path, run_child):
    run_child(WRITER, code=-9)
    data, end = wal(path).read_bytes(), synced_bytes(path)
    assert set(data[end:]) == ({0} if IS_LINUX else set())
    for start in (0, 4096, end - 100):
        wal(path).write_bytes(data[:start].ljust(len(data), b"\0"))
        with pytest.raises(CorruptionError, match=wal(path).name):
            Queue.open(path)
    wal(path).write_bytes(data)
    assert payloads(path) == sorted(WARM_UP)


def test_any_sectors_of_an_unacknowledged_write_may_be_lost(queue, path):
    before, image, last = path.with_name("before"), path.with_name("image"), b"p" * 400
    copy_live_directory(path, before)
    queue.enqueue(ACME, "x", last)
    old, new = wal(before).read_bytes(), wal(path).read_bytes()
    old = old.ljust(len(new), b"\0")  # a file that is not prefilled may grow before its data is written
    sectors = [slice(start, start + SECTOR_BYTES) for start in range(0, len(new), SECTOR_BYTES)]
    changed = [sector for sector in sectors if old[sector] != new[sector]]
    assert len(changed) > 1
    for kept in itertools.product((False, True), repeat=len(changed)):
        data = bytearray(old)
        for sector in itertools.compress(changed, kept):
            data[sector] = new[sector]
        shutil.copytree(before, image)
        wal(image).write_bytes(data)
        assert payloads(image) == sorted(WARM_UP + [last] * all(kept))
        shutil.rmtree(image)


def test_concurrent_and_deferred_writes_of_any_size_survive(queue, path):
    rng = Random(SEED)
    added = [rng.randbytes(int(2 ** rng.uniform(0, 18))) for _ in range(200)]
    added[50::50] = map(rng.randbytes, (600_000, 600_001, 2**20))  # these bypass direct I/O

    def enqueue(payload: bytes) -> None:
        is_deferred = len(payload) % 3 == 0
        if is_deferred:
            queue._engine.defer_sync()
        queue.enqueue(ACME, "x", payload)
        if is_deferred:
            queue._engine.sync_deferred()

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(enqueue, added))
    copy_live_directory(path, path.with_name("crashed"))
    assert payloads(path.with_name("crashed")) == sorted(WARM_UP + added)


def test_writes_continue_without_room_for_zeros(path, run_child):
    run_child(WRITER, 28 * 1024, code=-9)
    assert wal(path).stat().st_size == synced_bytes(path)
    assert payloads(path) == sorted(WARM_UP)


@pytest.mark.skipif(compiler() is None, reason="no C compiler")
@pytest.mark.parametrize("refused", ["flag", "write"])
@pytest.mark.linux
def test_falls_back_without_direct_io(path, tmp_path, run_child, refused):
    run_child(WRITER, code=-9, extra_env=Shim(tmp_path, path).environment() | {"TELHA_SHIM_DIRECT": refused})
    assert wal(path).stat().st_size > synced_bytes(path)
    assert payloads(path) == sorted(WARM_UP)
