"""Fuzzes the shared-mode socket with valid requests whose arguments or bytes are mutated.

Passes if every frame gets a result, a typed error or a disconnection, another connection keeps working, and all stored
jobs are valid afterwards. `snapshot` is left out, because a mutated path could point anywhere.
"""

from __future__ import annotations

import random
import struct
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from telha_queue import JobRecord, Queue, QueueConfig, Scope
from telha_queue._internal._facade import token
from telha_queue._internal.unix_socket import connect
from telha_queue.engines.interface import DataWrite, FailureInfo, JobGroup, JobUpdate, LimitSpec, NewJob, OverrideSpec
from telha_queue.errors import JobError, StorageError
from telha_queue.facade import arguments as check
from telha_queue.job import DEBOUNCE, Cause, JobState
from telha_queue.model.transitions import Command, Operation
from telha_queue.shared.protocol import METHODS, SOCKET_NAME, Channel, encode, greet
from telha_queue.shared.service import Service
from tests.torture.harness import Harness, Request, Result, total

CONFIG = QueueConfig(durability="os", max_payload_bytes=20_000)
SCOPE = Scope.named("fuzz")
FRAMES_PER_QUEUE = 2000
MAX_LEAD_US = 10**6
"""Jobs that are created together get consecutive timestamps, which may be slightly ahead."""
ODD_VALUES: tuple[object, ...] = (
    *(None, True, False, 0, 1, -1, 256, 1001, 2**32, 2**63 - 1, 2**64 - 1, -(2**63), 0.5, float("nan")),
    *("", "\0", "\ud800", "é" * 200, "x" * 5000, b"", bytes(16), b"\xff" * 16, bytes(31) + b"\1", bytes(20_001)),
    *((), [], {}, [None], [[]], *Operation),
)


def frame(body: bytes) -> bytes:
    return len(body).to_bytes(4, "little") + body


def dial(directory: Path) -> Channel:
    return greet(connect(str(directory / SOCKET_NAME), 60))


@contextmanager
def serving(queue: Queue, directory: Path, **options: Any) -> Iterator[Service]:
    with closing(Service(queue, directory, **options)) as service:
        service.open()
        yield service


def valid_arguments(method: str, lease: JobRecord, now_us: int) -> tuple[Any, ...]:
    job_id = lease.job_id.bytes
    if method == "renew":  # two leases in the format of ext/keeper/packed_renewals.hpp, with and without a scope
        packed = struct.pack("=32s16sQI", SCOPE.key, job_id, lease.lease_generation, len(b"worker")) + b"worker"
        return (b"\1" + packed + b"\0" + packed,)
    if method == "check_leases":
        return ([token(lease)],)
    plain = NewJob("kind", b"payload", 7, None, None, None)
    full = NewJob("kind", b"", 7, now_us, job_id.hex(), 3, ("a", "b"), now_us + 10**9, (job_id.hex(), 2, 3), job_id, 1)
    costly = NewJob("kind", b"payload", 7, None, None, None, cost=9)
    debounced = NewJob("kind", b"", 7, now_us, None, None, unique=("key", 1, DEBOUNCE), cost=0, max_wait_us=10**6)
    failure = FailureInfo("error", True, 5, Cause.ERROR)
    command = Command(Operation.COMPLETE, "worker", lease.lease_generation)
    samples = {
        **dict.fromkeys(("accept_late", "archived", "atomic", "durable", "only_extends", "repair"), False),
        **dict.fromkeys(("actor", "detail", "kind", "group", "cool_down.key"), "text"),
        **dict.fromkeys(("continuation", "result", "key", "prefix", "data_scan.after"), b"\1fkey"),
        **dict.fromkeys(("delay_us", "limit", "n", "priority", "progress", "ticket", "timeout_us"), 2),
        **dict.fromkeys(("kept", "max_bytes", "ttl_us"), 10**6),
        **dict.fromkeys(("not_before", "now_us", "started_at"), now_us),
        "until_us": now_us + 10**6,
        **dict.fromkeys(("cost", "max_keys", "weight"), 3),
        "spec": LimitSpec("fuzz", SCOPE.key, (("other", False),), "group", 1, 5, 10**6, True, 100, 50, 10**6),
        "set_override.spec": OverrideSpec("fuzz", SCOPE.key, "text", None, 7, 10**6, 70, 10**6, 200),
        "overrides.after": (SCOPE.key, "text"),
        "worker": (SCOPE, (("k", True),), "worker", now_us, 4, 1, [("k", SCOPE, "every 1 s", (now_us,))]),
        "values": {"max_crashes": 9, "fairness": None},
        "is_worker": True,
        "ready_at_us": now_us,
        "scope": SCOPE.key,
        "name": SCOPE.name,
        "job_id": job_id,
        "job_ids": [job_id],
        "worker_id": "worker",
        "state": JobState.PENDING,
        "job": full,
        "jobs": [lease],
        "enqueue_many.jobs": [plain, full, costly, debounced],
        "kinds": (("k", False),),
        "token": token(lease),
        "tokens": [token(lease)],
        "failure": failure,
        "failures": [failure],
        "finish_many.tokens": [token(lease)] * 2,
        "results": [b"result"],
        "terms": encode((SCOPE.key, (("k", False),), "worker", 10**6)),
        "list.after": lease.key,
        "list_newest.state": JobState.DEAD,
        "list_newest.before": bytes(8) + job_id,
        "since_us": 0,
        "before": job_id,
        "id_prefix": job_id.hex()[:8],
        "idempotency_key": "key",
        "dependents.after": job_id,
        "changes.after": 0,
        "operation": Operation.CANCEL,
        "changes": [JobUpdate(SCOPE.key, job_id, command)],
        "groups": [JobGroup(SCOPE.key, [plain, full, costly, debounced])],
        "puts": [DataWrite(b"\1fkey", b"value")],
    }
    return tuple(samples.get(f"{method}.{name}", samples.get(name)) for name in METHODS[method].parameters)


def mutate_value(value: Any, rng: random.Random) -> Any:
    if isinstance(value, bytes) and value and rng.random() < 0.5:  # keeps the frame valid around a packed argument
        return rng.choice((mutate_bytes(value, rng), value[: rng.randrange(len(value))], value * 500, value * 501))
    if not isinstance(value, (tuple, list)) or not value or rng.random() < 0.1:
        return rng.choice(ODD_VALUES)
    if isinstance(value, list) and rng.random() < 0.3:
        return value * rng.choice((0, 2))
    items, index = list(value), rng.randrange(len(value))
    items[index] = mutate_value(items[index], rng)
    return getattr(value, "_make", type(value))(items)


def mutate_bytes(body: bytes, rng: random.Random) -> bytes:
    at = rng.randrange(len(body))
    patch = rng.choice((rng.randbytes(1), bytes([rng.choice(b"NTiusb([{RLJGCO\0\1")]), b"\xff" * 4, bytes(8)))
    replaced = len(patch) if rng.random() < 0.8 else rng.choice((0, 9, len(body)))
    return body[:at] + patch + body[at + replaced :]


def fuzz(directory: Path, frames: int, rng: random.Random) -> Result:
    methods = [name for name in METHODS if name not in ("snapshot", "reopen")]
    methods.append("check_leases")
    methods += ["enqueue", "enqueue_many", "transact", "renew"] * 8
    counters: Counter[str] = Counter()
    failures = []
    with Queue.open(directory, CONFIG) as queue, serving(queue, directory), closing(dial(directory)) as bystander:
        channel = dial(directory)
        for _ in range(frames):
            method, lease = rng.choice(methods), new_lease(queue)
            args = valid_arguments(method, lease, queue.now_us())
            call_id = rng.choice((None, (rng.randbytes(16), queue.now_us(), False)))
            name = METHODS[method].wire_name if method in METHODS else method
            if rng.random() < 0.5:
                body = encode((name, mutate_value(args, rng), call_id))
            else:
                body = mutate_bytes(encode((name, args, call_id)), rng)
            channel.sock.sendall(frame(body))
            try:
                if not method.startswith("wait_"):
                    channel.receive()
                    counters["accepted"] += 1
            except ConnectionError:
                counters["disconnected"] += 1
            except JobError as error:
                counters["rejected"] += 1
                if isinstance(error, StorageError) and "failed in the queue's owner" in str(error):
                    failures.append(f"{error}: {body[:500]!r}")
            if not channel.is_usable or method.startswith("wait_"):
                channel.close()
                channel = dial(directory)
        channel.close()
        failures += map(str, bystander.call("fsck.1", (False,)).findings)
        failures += invalid_jobs(queue)
        if (lead_us := queue._engine.last_seen_us() - queue.now_us()) > MAX_LEAD_US:
            failures.append(f"a frame has moved the store's clock {lead_us} us ahead of the queue's")
    return Result(frames, counters["accepted"], counters=counters, failures=tuple(failures))


def new_lease(queue: Queue) -> JobRecord:
    for pause in queue.paused():
        queue.resume(pause.scope, pause.kind)
    queue.enqueue(SCOPE, "seed")
    (lease,) = queue.lease_many(SCOPE, 1, "seed", worker_id="worker")
    return lease


def invalid_jobs(queue: Queue) -> Iterator[str]:
    page: list[JobRecord] = []
    while page := queue.list(limit=1000, after=page[-1] if page else None):
        for job in page:
            try:
                check.scope_key(job.scope)
                check.new_job(
                    job.kind, job.payload, job.priority, None, None, job.idempotency_key, job.max_attempts, job.headers,
                    None, None, None, job.depends_on, job.dependency_policy or "hold", job.group, job.cost,
                    CONFIG.max_payload_bytes, 0,
                )  # fmt: skip
                for event in job.events:
                    check.detail(event.detail or "")
            except JobError as error:
                yield f"{job}: {error}"


def run(request: Request) -> Result:
    return total(
        fuzz(request.folder / str(start), min(FRAMES_PER_QUEUE, request.cycles - start), request.rng(start))
        for start in range(0, request.cycles, FRAMES_PER_QUEUE)
    )


HARNESS = Harness(
    name="frames",
    description="Sends mutated frames to the shared-mode socket",
    unit="frames",
    ci=2000,
    nightly=300_000,
    run=run,
)
