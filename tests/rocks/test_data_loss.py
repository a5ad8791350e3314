"""Loss of synced data is an error at open. Loss of unsynced data, as in a power failure, is not.

TELHA_LOSS_CASES sets the number of random positions tried for each kind of corruption.
"""

from __future__ import annotations

import os
import random
import shutil
from pathlib import Path

import pytest
from kill_ledger import all_jobs
from sync_mark import read_sync_mark

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import CorruptionError, InvalidArgument
from tests.seed import SEED
from tests.selection import scaled

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)
CASES = int(os.environ.get("TELHA_LOSS_CASES") or scaled(6))
WORKER = Path(__file__).with_name("kill_worker.py")
JOBS = 700


@pytest.fixture
def rng() -> random.Random:
    return random.Random(SEED)


def populate_and_close(path: Path, run_child) -> None:
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue_many(ACME, [JobSpec("x", b"p" * 200) for _ in range(400)])
    with Queue.open(path, QueueConfig(durability="sync")) as queue:
        for _ in range(300):
            queue.enqueue(ACME, "x", b"p" * 200)


def populate_and_kill(path: Path, run_child) -> None:
    run_child(
        """
queue = Queue.open(PATH, QueueConfig(durability="group", memtable_bytes=65536))
queue.enqueue_many(ACME, [JobSpec("x", b"p" * 200) for _ in range(400)])
queue.reopen()
for _ in range(300):
    queue.enqueue(ACME, "x", b"p" * 100)
queue.flush()
os.kill(os.getpid(), signal.SIGKILL)
""",
        code=-9,
    )


def truncate(file: Path, rng: random.Random) -> None:
    os.truncate(file, rng.randrange(file.stat().st_size))


def flip_bit(file: Path, rng: random.Random) -> None:
    data = bytearray(file.read_bytes())
    data[rng.randrange(len(data))] ^= 1 << rng.randrange(8)
    file.write_bytes(data)


def delete(file: Path, rng: random.Random) -> None:
    file.unlink()


def opens_intact(path: Path) -> bool:
    try:
        queue = Queue.open(path, SMALL_MEMTABLE_CONFIG)
    except CorruptionError:
        return False
    with queue:
        assert sum(queue.counts().values()) == JOBS
    return True


CORRUPTIONS = [
    ("*.log", truncate),
    ("*.log", flip_bit),
    ("*.log", delete),
    ("MANIFEST-*", truncate),
    ("MANIFEST-*", flip_bit),
    ("MANIFEST-*", delete),
    ("*.sst", truncate),
    ("*.sst", delete),
    ("CURRENT", truncate),
    ("CURRENT", flip_bit),
    ("CURRENT", delete),
]


@pytest.mark.parametrize("populate", [populate_and_close, populate_and_kill])
@pytest.mark.parametrize(("pattern", "corrupt"), CORRUPTIONS)
def test_file_corruption_fails_every_open(path, run_child, rng, pattern, corrupt, populate):
    populate(path, run_child)
    for case in range(CASES):
        copy = path.with_name(f"copy{case}")
        shutil.copytree(path, copy)
        files = sorted(file for file in copy.glob(pattern) if file.stat().st_size)
        corrupt(rng.choice(files), rng)
        if populate is populate_and_kill and pattern in ("*.sst", "MANIFEST-*") and opens_intact(copy):
            continue  # the affected data was incomplete or obsolete at the time of the kill
        for _ in range(2):
            with pytest.raises(CorruptionError):
                Queue.open(copy, SMALL_MEMTABLE_CONFIG)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert sum(queue.counts().values()) == JOBS


@pytest.mark.quick
@pytest.mark.parametrize("corrupt", [truncate, flip_bit, delete])
def test_point_in_time_recovery_opens_and_reports_loss(path, run_child, rng, corrupt):
    populate_and_close(path, run_child)
    [wal] = path.glob("*.log")
    corrupt(wal, rng)
    with pytest.raises(CorruptionError, match=wal.name):
        Queue.open(path, SMALL_MEMTABLE_CONFIG)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG, recover="point_in_time") as queue:
        assert queue.recovered is not None
        assert any(wal.name in message for message in queue.recovered.damage)
        lost_jobs = JOBS - sum(queue.counts().values())
        assert lost_jobs > 0
        # Two rows per job (record and id), plus the clock row written at close.
        assert queue.recovered.lost_rows == pytest.approx(2 * lost_jobs, abs=2)
        queue.enqueue(ACME, "new")
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert queue.recovered is None
        assert sum(queue.counts().values()) == JOBS - lost_jobs + 1


@pytest.mark.quick
def test_corruption_error_reports_lost_row_count(path, run_child):
    populate_and_close(path, run_child)
    [wal] = path.glob("*.log")
    size = wal.stat().st_size
    os.truncate(wal, size // 2)
    pattern = rf"{wal.name} has {size // 2} bytes, but {size} had been synced; .* the last 30\d are gone or unreadable"
    with pytest.raises(CorruptionError, match=pattern):
        Queue.open(path, SMALL_MEMTABLE_CONFIG)


def test_recovery_of_intact_store_reports_nothing(path):
    for recover in ("point_in_time", None, "point_in_time"):
        with Queue.open(path, SMALL_MEMTABLE_CONFIG, recover=recover) as queue:
            assert queue.recovered is None
            queue.enqueue(ACME, "x")
    with pytest.raises(InvalidArgument):
        Queue.open(path, SMALL_MEMTABLE_CONFIG, recover="everything")


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.timeout(120)
def test_loss_of_unsynced_data_is_not_corruption(path, rng, run_and_kill, durability):
    """Simulate a power failure: keep the synced prefix of each file, and truncate or garble the rest.

    WALs are fsynced before the MANIFEST refers to new SST files, so unsynced MANIFEST data can survive only if the
    WALs are complete.
    """
    run_and_kill([WORKER, path, durability, "seed"], rng.randrange(50, 3000))
    mark = read_sync_mark(path)
    for case in range(CASES):
        copy = path.with_name(f"copy{case}")
        shutil.copytree(path, copy)
        truncate_wals = rng.random() < 0.7
        for file in [*copy.glob("*.log"), *copy.glob("MANIFEST-*")]:
            is_wal, size = file.suffix == ".log", file.stat().st_size
            synced_bytes = mark.files.get(file.name, 0)
            new_size = rng.randint(synced_bytes, size) if is_wal == truncate_wals else size if is_wal else synced_bytes
            lost_bytes = size - new_size if new_size < size else 0 if is_wal else 300
            tail = rng.choice((b"", bytes(lost_bytes), rng.randbytes(lost_bytes)))
            with file.open("r+b") as out:
                out.truncate(new_size)
                out.seek(new_size)
                out.write(tail)
        with Queue.open(copy, SMALL_MEMTABLE_CONFIG) as queue:
            jobs = all_jobs(queue)
            assert sum(queue.counts().values()) == sum(not job.is_archived for job in jobs)
            assert all(queue.find(job.job_id) == job for job in jobs)


def test_bit_flip_after_sync_mark_is_detected_in_sync_mode(path, run_child, rng):
    mark, old_mark = path / "telha.mark", path.with_name("older.mark")
    run_child(
        """
from pathlib import Path
queue = Queue.open(PATH)
queue.enqueue(ACME, "x")
old_mark = Path(PATH, "telha.mark").read_bytes()
for n in range(200):
    queue.enqueue(ACME, "x", b"p" * 500)
Path(sys.argv[2]).write_bytes(old_mark)
os.kill(os.getpid(), signal.SIGKILL)
""",
        old_mark,
        code=-9,
    )
    mark.write_bytes(old_mark.read_bytes())  # as if a power failure had lost the later updates
    [wal] = (file for file in path.glob("*.log") if file.stat().st_size)
    synced_bytes = read_sync_mark(path).files[wal.name]
    data = wal.read_bytes()
    end = len(data.rstrip(b"\0"))
    assert 0 < synced_bytes < end // 2
    for _ in range(CASES):
        flipped = bytearray(data)
        flipped[rng.randrange(synced_bytes, end - 40_000)] ^= 4  # a later WAL block still has a valid batch
        wal.write_bytes(flipped)
        with pytest.raises(CorruptionError, match=wal.name):
            Queue.open(path)
    wal.write_bytes(data)
    with Queue.open(path) as queue:
        assert queue.counts()[JobState.PENDING] == 201


def set_second_record_type(file, record_type):
    data = bytearray(file.read_bytes())
    offset = 7 + int.from_bytes(data[4:6], "little")
    data[offset + 6] = record_type
    file.write_bytes(data)
    return offset


def test_manifest_record_with_recycled_type_is_corruption(path, run_child):
    populate_and_close(path, run_child)
    offset = set_second_record_type(path / (path / "CURRENT").read_text().strip(), 5)
    with pytest.raises(CorruptionError, match=f"damaged at byte {offset}"):
        Queue.open(path, SMALL_MEMTABLE_CONFIG)
    with pytest.raises(CorruptionError, match="checksum mismatch"):
        Queue.open(path, SMALL_MEMTABLE_CONFIG, recover="point_in_time")


@pytest.mark.parametrize("record_type", [5, 11, 131])
def test_recovery_stops_at_wal_record_with_recycled_type(path, run_child, record_type):
    populate_and_close(path, run_child)
    offset = set_second_record_type(max(path.glob("*.log")), record_type)
    with pytest.raises(CorruptionError, match=f"damaged at byte {offset}"):
        Queue.open(path, SMALL_MEMTABLE_CONFIG)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG, recover="point_in_time") as queue:
        assert queue.counts()[JobState.PENDING] in (400, 401)  # the first record may hold metadata or a job
