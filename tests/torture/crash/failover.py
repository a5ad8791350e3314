"""The `failover` harness: eight processes use a shared queue while its owner is killed every second.

Each durability mode gets a third of the jobs. No call may raise, every job must be stored and completed exactly once,
and the stored event trails must match the acknowledged calls one for one. All that concurrent readers were told must
still be true. The criteria of live_leases.py apply too.
"""

from __future__ import annotations

import math
import signal
import subprocess
import time
from collections import Counter
from contextlib import ExitStack, suppress
from pathlib import Path
from random import Random

from telha_queue import Queue
from tests.owners import end_owners, owner_pids, wait_exit
from tests.rocks.kill_ledger import all_jobs
from tests.torture import children
from tests.torture.crash.failover_client import entry
from tests.torture.crash.observer import retractions
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.live_leases import QUEUE_NAME, RECLAIMS, check_live_leases

MODES = ("sync", "group", "os")
CLIENTS = 8
KILL_INTERVAL_SECS = {"ci": 0.1, "nightly": 1.0}
SHARE_DURING_RECOVERY = 0.1
"""The chance per second of killing an owner that has answered no call. Killing all would stall a slow machine."""


def run(request: Request) -> Result:
    return total(_run_mode(request, mode) for mode in MODES)


def _run_mode(request: Request, mode: str) -> Result:
    folder = request.folder / mode
    folder.mkdir()
    jobs = math.ceil(request.cycles / len(MODES) / CLIENTS)
    with ExitStack() as stack:
        stack.callback(end_owners, folder)
        leases = stack.enter_context(check_live_leases(folder / "queue", folder, request.rng(mode, "leases")))
        clients = []
        for n in range(CLIENTS):
            args = [folder / "queue", mode, f"{request.seed}.{n}", jobs, folder / f"{n}.ledger"]
            clients.append(stack.enter_context(children.start("crash.failover_client", args, folder / f"{n}.errors")))
        kills = _kill_owners(folder, clients, KILL_INTERVAL_SECS[request.scale], request.rng(mode))
        codes = [client.poll() for client in clients]
    result = leases.added_to(_verify(folder, jobs * CLIENTS))
    failures = [
        f"client {n} hung or failed ({code}): {(folder / f'{n}.errors').read_text()[-500:]}"
        for n, code in enumerate(codes)
        if code != 0
    ]
    children.remove(folder)
    return result._replace(
        hangs=codes.count(None),
        counters={"kills": kills, **result.counters},
        failures=tuple(f"{mode}: {text}" for text in (*failures, *result.failures)),
    )


def _kill_owners(folder: Path, clients: list[subprocess.Popen[str]], interval_secs: float, rng: Random) -> int:
    """Kill the owner periodically until the clients exit or stop making progress. Returns the number of kills."""
    kills = ledger_bytes = 0
    progress_time = time.monotonic()
    for client in clients:
        while time.monotonic() < progress_time + children.TIMEOUT_SECS:
            with suppress(subprocess.TimeoutExpired):
                client.wait(interval_secs - time.monotonic() % interval_secs)
                break
            if _ledger_bytes(folder) > ledger_bytes:
                progress_time = time.monotonic()
            elif rng.random() > SHARE_DURING_RECOVERY * interval_secs:
                continue
            for pid in owner_pids(folder / "queue"):
                wait_exit(pid, signal.SIGKILL)
                kills += 1
            if rng.random() < interval_secs:  # at most about once a second, because each restart slows the clients
                end_owners(folder / QUEUE_NAME)
            ledger_bytes = _ledger_bytes(folder)
    return kills


def _ledger_bytes(folder: Path) -> int:
    return sum(ledger.stat().st_size for ledger in folder.glob("*.ledger"))


def _verify(folder: Path, jobs: int) -> Result:
    acknowledged = Counter(line for ledger in folder.glob("*.ledger") for line in ledger.read_text().splitlines())
    told = [fact for file in folder.glob("*.told") for fact in file.read_text().split()]
    with Queue.open(folder / "queue") as queue:
        failures = [str(finding) for finding in queue.fsck().findings]
        records = all_jobs(queue)
        stored = Counter(entry(event.transition, job) for job in records for event in job.events)
    failures += retractions(told, records)
    for event in ("enqueued", "completed"):
        payloads = [line.split()[1] for line in stored.elements() if line.startswith(event)]
        if not len(payloads) == len(set(payloads)) == jobs:
            failures.append(f"{len(set(payloads))} of {jobs} jobs were {event}, {len(payloads)} times in all")
    lost, phantom = acknowledged - stored, stored - acknowledged
    failures += [f"lost: {line}" for line in lost] + [f"phantom: {line}" for line in phantom]
    return Result(jobs, acknowledged.total(), lost.total(), phantom.total(), failures=tuple(failures))


HARNESS = Harness(
    name="failover",
    description="Kills the owner of a shared queue every second",
    unit="jobs",
    ci=6000,
    nightly=300_000,
    run=run,
    metrics=("kills", RECLAIMS),
)
