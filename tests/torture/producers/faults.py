"""Owner kills, a full disk and PostgreSQL failovers under concurrent producers. workload.py has the pass criteria.

Only a full disk may cause storage errors, and every caller must succeed again once there is space.
"""

from __future__ import annotations

import math
from contextlib import ExitStack, suppress
from functools import partial

from telha_queue import QueueConfig
from telha_queue.errors import StorageError
from tests.torture.crash import mounts
from tests.torture.crash.exhaustion import DISK_BYTES, MODES
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.postgres import promotion
from tests.torture.producers.workload import Producers
from tests.torture.storage import start_storage


def _kill_owners(request: Request, mode: str) -> Result:
    (folder := request.folder / mode).mkdir()
    with ExitStack() as stack:
        path, kill = start_storage("shared", folder, stack)
        producers, rng, kills = Producers(path, request, QueueConfig(durability=mode)), request.rng(mode), 0
        with producers.running():
            while producers.advance(rng.randint(2, 16)) and kills < math.ceil(request.cycles / len(MODES)):
                kill()
                kills += 1
        return producers.verify(kills, {})


def run_disk(request: Request) -> Result:
    if not mounts.can_mount():
        return Result(0, skipped="no permission to mount")
    return total(_fill_disk(request, number) for number in range(request.cycles))


def _fill_disk(request: Request, number: int) -> Result:
    with mounts.tmpfs(request.folder / f"disk{number}", DISK_BYTES) as disk, ExitStack() as stack:
        path, kill = start_storage("shared", disk, stack)
        producers = Producers(path, request, QueueConfig(durability=MODES[number % len(MODES)]), storage_fails=True)
        with producers.running():
            producers.advance(request.rng(number).randint(2, 16))
            with suppress(OSError):
                (disk / "ballast").write_bytes(bytes(DISK_BYTES))
            producers.advance(2, StorageError)
            (disk / "ballast").unlink()
            producers.advance(4)
        kill()  # so that the jobs are read from the disk
        return producers.verify(1, {})


KILLS = Harness(
    name="producer-kills",
    description="Kills the owner of a shared queue under concurrent producers",
    unit="kills",
    ci=6,
    nightly=150,
    run=lambda request: total(_kill_owners(request, mode) for mode in MODES),
    metrics=("rejected",),
)
DISK = Harness(
    name="producer-full-disk",
    description="Fills the disk under concurrent producers",
    unit="disks",
    ci=3,
    nightly=60,
    run=run_disk,
    metrics=("rejected", "unknown outcomes"),
)
FAILOVER = Harness(
    name="pg-producer-failover",
    description="Promotes a PostgreSQL standby under concurrent producers",
    unit="failovers",
    ci=3,
    nightly=20,
    run=partial(promotion.run, create_workload=Producers),
    metrics=("rejected", "unreplicated commits"),
)
