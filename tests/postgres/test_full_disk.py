"""A server that runs out of disk space gives a typed error, loses nothing and works again once space is freed."""

from __future__ import annotations

import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random

import pytest

from telha_queue import JobRecord, JobSpec, JobState, Queue, Scope, connect
from telha_queue.errors import ServerUnreachable, StorageError, StorageFull
from tests.postgres.servers import FAST_SETTINGS, TIMEOUT_SECS, Server
from tests.torture.crash.mounts import can_mount, tmpfs

SCOPE = Scope.named("acme")
BATCH_JOBS = 5
FREE_BYTES = 2**20


@contextmanager
def server_with_small_disk(subdirectory: str) -> Iterator[tuple[Server, Path]]:
    """Yield a server that keeps one subdirectory on its own file system, and the path for a file that fills it."""
    if not can_mount():
        pytest.skip("mounting a tmpfs requires root")
    settings = FAST_SETTINGS | {"restart_after_crash": "off", "autovacuum": "off"}
    with Server(settings) as server, tmpfs(server.directory / "disk", 128 * 2**20) as disk:
        connect(server.dsn).close()
        server.stop()
        subprocess.run(["mv", server.data / subdirectory, disk], check=True)  # unlike shutil, it keeps the owner
        (server.data / subdirectory).symlink_to(disk / subdirectory)
        server.start()
        try:
            yield server, disk / "ballast"
        finally:
            server.stop(signal.SIGQUIT)


def batch(number: int) -> list[JobSpec]:
    random = Random(number)
    return [JobSpec("job", random.randbytes(20_000), idempotency_key=f"{number}.{i}") for i in range(BATCH_JOBS)]


def enqueue_until_full(queue: Queue, ballast: Path) -> tuple[int, StorageError]:
    """Return the number of acknowledged batches and the error of the next one."""
    ballast.write_bytes(bytes(shutil.disk_usage(ballast.parent).free - FREE_BYTES))
    for number in range(1000):
        try:
            queue.enqueue_many(SCOPE, batch(number), atomic=True)
        except StorageError as error:
            assert number > 0
            return number, error
    pytest.fail("the disk did not fill up")


def hold_lease(queue: Queue) -> JobRecord:
    queue.enqueue(SCOPE, "held")
    return queue.lease_next(SCOPE, worker_id="w")


def assert_delivers(queue: Queue, batches: int) -> None:
    payloads = []
    while jobs := queue.lease_many(SCOPE, 100, worker_id="w"):
        payloads += [job.payload for job in jobs]
        queue.complete_many(jobs, atomic=True)
    assert payloads == [spec.payload for number in range(batches) for spec in batch(number)]
    assert not queue.fsck().findings


def test_full_data_disk_raises_storage_full_and_loses_nothing():
    with server_with_small_disk("base") as (server, ballast), connect(server.dsn) as queue:
        held = hold_lease(queue)
        batches, error = enqueue_until_full(queue, ballast)
        assert (type(error), error.outcome) == (StorageFull, "none")
        assert "the server's disk is full" in str(error)
        with pytest.raises(StorageFull):
            queue.complete(held, result=Random(0).randbytes(FREE_BYTES))
        with pytest.raises(StorageFull):
            queue.finish_many([held], [Random(0).randbytes(FREE_BYTES)], n=1, worker_id="w")
        assert queue.get(SCOPE, held.job_id) == held
        assert queue.counts(SCOPE)[JobState.PENDING] == batches * BATCH_JOBS

        ballast.unlink()
        assert queue.complete(held).state == JobState.COMPLETED
        assert all(job.is_new for job in queue.enqueue_many(SCOPE, batch(batches), atomic=True))
        assert_delivers(queue, batches + 1)


def test_full_wal_disk_stops_the_server_and_loses_nothing():
    with server_with_small_disk("pg_wal") as (server, ballast), connect(server.dsn, patience_secs=2) as queue:
        held = hold_lease(queue)
        batches, error = enqueue_until_full(queue, ballast)
        assert isinstance(error, StorageFull | ServerUnreachable)
        server.process.wait(TIMEOUT_SECS)
        assert "No space left on device" in server.log.read_text()

        ballast.unlink()
        server.start()
        assert queue.complete(held).state == JobState.COMPLETED
        is_new = {job.is_new for job in queue.enqueue_many(SCOPE, batch(batches), atomic=True)}
        assert is_new == {True} or (is_new == {False} and error.outcome == "unknown")
        assert_delivers(queue, batches + 1)
