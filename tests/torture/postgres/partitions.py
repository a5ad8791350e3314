"""Silently drops the packets of one or two clients, directly and in front of PgBouncer, while the others keep working.

Pass criteria: those of workload.py; no call of a connected client takes longer than MAX_BLOCKED_SECS; no server
session keeps waiting for a client that has vanished; and if a client gives up on a lease whose reply was lost, its jobs
become available again without using an attempt.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext, suppress
from enum import Enum
from functools import partial
from itertools import cycle, islice, product
from random import Random
from typing import NamedTuple

from telha_queue import JobSpec, JobState, Queue, Scope, connect
from telha_queue.errors import StorageError
from tests.polling import wait_until
from tests.postgres.servers import FAST_SETTINGS, HBA, SUPERUSER, PgBouncer, Server, url_of
from tests.torture.harness import Harness, Request, Result
from tests.torture.postgres import scenarios
from tests.torture.postgres.network import SERVER, Direction, Network, Unavailable
from tests.torture.postgres.workload import CLIENTS, CONFIG, Workload

MAX_BLOCKED_SECS = 15
"""The guaranteed ten seconds, plus slack for a busy machine."""
SHORT_SECS = 2
"""TCP retransmits, and connections survive."""
LONG_SECS = 20
"""Both ends time out. Exceeds MAX_BLOCKED_SECS, so that the end of a partition cannot hide a blocked client."""
RELEASE_SECS = 30
PAUSE_SECS = 0.02
LARGE_MESSAGE_BYTES = 16384
IMPATIENT_JOBS = 5
BLOCKED_LIMIT_CHANGES = "SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query ~ 'apply_limits'"
ABANDONED_TRANSACTIONS = f"""SELECT query FROM pg_stat_activity
    WHERE wait_event_type = 'Client' AND xact_start < now() - interval '{LONG_SECS} s'"""
POOLER_TIMEOUTS = ("tcp_keepidle = 4", "tcp_keepintvl = 1", "tcp_user_timeout = 8000")
"""Those that docs/guides/postgres.md requires."""


class Moment(Enum):
    """When a partition starts."""

    RANDOM = "at a random time"
    REQUEST = "during a large request"
    REPLY = "during a large reply"
    LOCK = "with locks held"


class Partition(NamedTuple):
    """One cycle of the harness."""

    dropped: Direction
    secs: float
    moment: Moment
    is_limited: bool

    def __str__(self) -> str:
        limit = " under a limit" if self.is_limited else ""
        return f"dropping {self.dropped.name.lower()} for {self.secs} s {self.moment.value}{limit}"


FIRST_PARTITIONS = (
    Partition(Direction.BOTH, LONG_SECS, Moment.REPLY, is_limited=True),
    Partition(Direction.REPLIES, LONG_SECS, Moment.LOCK, is_limited=False),
    Partition(Direction.REQUESTS, SHORT_SECS, Moment.REQUEST, is_limited=True),
)
ALL_PARTITIONS = tuple(
    Partition(*values)
    for values in product(Direction.__members__.values(), (SHORT_SECS, LONG_SECS), Moment, (False, True))
)


class TcpServer(Server):
    def __init__(self) -> None:
        super().__init__(FAST_SETTINGS | {"listen_addresses": SERVER})
        self._write("hba.conf", [*HBA, f"host all {SUPERUSER} {SERVER}/24 trust"])


class TcpPgBouncer(PgBouncer):
    def __init__(self, server: Server) -> None:
        super().__init__(server, pool_size=2 * CLIENTS)
        self._settings += [f"listen_addr = {SERVER}", *POOLER_TIMEOUTS]


def run(request: Request, *, is_pooled: bool = False) -> Result:
    with ExitStack() as stack:
        try:
            network = stack.enter_context(Network(CLIENTS))
        except Unavailable as error:
            return Result(0, skipped=str(error))
        server = stack.enter_context(Server() if is_pooled else TcpServer())
        if is_pooled:
            stack.enter_context(TcpPgBouncer(server))
        return _Run(request, network, server).run()


def schedule(request: Request) -> Iterator[Partition]:
    """Yield FIRST_PARTITIONS, then the others in random order, and repeat."""
    others = [partition for partition in ALL_PARTITIONS if partition not in FIRST_PARTITIONS]
    request.rng("schedule").shuffle(others)
    return islice(cycle([*FIRST_PARTITIONS, *others]), request.cycles)


class _Run:
    def __init__(self, request: Request, network: Network, server: Server) -> None:
        self._request = request
        self._network = network
        self._server = server
        self._workload = Workload(server.dsn, request, pause_secs=PAUSE_SECS)
        self._counters: Counter[str] = Counter()
        self._failures: list[str] = []

    def run(self) -> Result:
        workload, done = self._workload, 0
        with (
            connect(self._server.dsn, config=CONFIG) as admin,
            workload.running(url_of(SERVER), lambda client: self._network.clients[client].entered()),
        ):
            for partition in schedule(self._request):
                if not workload.advance():
                    break
                with _limit(admin) if partition.is_limited else nullcontext():
                    self._apply(partition, self._request.rng("partition", done))
                done += 1
        result = workload.verify(done, dict(self._counters))
        return result._replace(failures=(*self._failures, *result.failures))

    def _apply(self, partition: Partition, rng: Random) -> None:
        workload, victims = self._workload, rng.sample(range(CLIENTS), rng.randint(1, 2))
        loses_lease = partition.dropped is Direction.REPLIES and partition.secs == LONG_SECS
        workload.longest_call_secs.clear()
        with self._impatient_client(victims[0], partition) if loses_lease else nullcontext(lambda: None) as lease:
            with self._cut_off(victims, partition, rng):
                end = time.monotonic() + partition.secs
                workload.overrides = {}
                lease()
                workload.wait(end - time.monotonic())
            workload.advance(1)
        calls = workload.longest_call_secs
        self._counters["stalled clients"] += sum(calls[client] > partition.secs / 2 for client in victims)
        blocked_secs = max(calls[client] for client in range(CLIENTS) if client not in victims)
        self._counters["longest block (ms)"] = max(self._counters["longest block (ms)"], round(1000 * blocked_secs))
        if blocked_secs > MAX_BLOCKED_SECS:
            self._failures.append(f"{partition}: clients {victims} blocked another for {blocked_secs:.0f} s")
        if abandoned := self._server.execute(ABANDONED_TRANSACTIONS):
            self._failures.append(f"{partition}: these transactions still wait for a vanished client: {abandoned}")

    def _cut_off(self, victims: list[int], partition: Partition, rng: Random) -> ExitStack:
        """Bring about the partition's moment and start dropping packets, until the returned stack is closed."""
        workload, moment, partitioned = self._workload, partition.moment, ExitStack()
        drop = partial(partitioned.enter_context, self._network.dropping(victims, partition.dropped))
        if moment is Moment.RANDOM:
            workload.wait(rng.random())
            drop()
        elif moment is Moment.LOCK:
            workload.overrides = dict.fromkeys(victims, scenarios.changing_limits)
            workload.advance(1)
            with self._server.connect(autocommit=False) as blocker:  # keeps a victim's transaction open until the drop
                blocker.execute("SELECT telha.lock_scheduler_v1()")
                wait_until(lambda: self._server.execute(BLOCKED_LIMIT_CHANGES))
                drop()
        else:
            direction = Direction.REQUESTS if moment is Moment.REQUEST else Direction.REPLIES

            def is_in_transit() -> bool:
                return self._network.bytes_in_transit(victims[0], direction) > LARGE_MESSAGE_BYTES

            workload.overrides = dict.fromkeys(victims, scenarios.large)
            workload.wait(rng.uniform(0, 2))
            wait_until(lambda: not is_in_transit())  # a message that is already under way might end too soon
            wait_until(is_in_transit)
            drop()
            self._counters[f"interrupted {direction.name.lower()}"] += is_in_transit()
        return partitioned

    @contextmanager
    def _impatient_client(self, client: int, partition: Partition) -> Iterator[Callable[[], None]]:
        """Provide a function that gives up on a lease during the partition. Afterwards, check its jobs.

        They are in a schema of their own, because the replay expects every call to succeed.
        """
        scope = Scope.named("impatient")

        def lease() -> None:
            with suppress(StorageError):
                impatient.lease_many(scope, IMPATIENT_JOBS, worker_id="impatient")
            self._counters["undelivered leases"] += healthy.counts()[JobState.LEASED]

        with (
            self._server.schema() as schema,
            connect(self._server.url(schema=schema), config=CONFIG) as healthy,
            _limit(healthy) if partition.is_limited else nullcontext(),
            self._network.clients[client].entered(),
            connect(url_of(SERVER, schema=schema), config=CONFIG, patience_secs=1) as impatient,
        ):
            healthy.enqueue_many(scope, [JobSpec("impatient")] * (IMPATIENT_JOBS + 1))
            healthy.complete(*impatient.lease_many(scope, 1, worker_id="impatient"))  # prepares the statement
            yield lease
            with suppress(AssertionError):
                wait_until(lambda: not healthy.counts()[JobState.LEASED], RELEASE_SECS, PAUSE_SECS)
            attempts = [job.attempts for job in healthy.lease_many(scope, IMPATIENT_JOBS, worker_id="healthy")]
            if attempts != [0] * IMPATIENT_JOBS:
                self._failures.append(
                    f"{partition}: of {IMPATIENT_JOBS} jobs whose lease was never received, {len(attempts)} are "
                    f"available again, and their attempts are {attempts}"
                )


@contextmanager
def _limit(queue: Queue) -> Iterator[None]:
    """Make leases take the scheduler's lock. The limit is never reached, so the replay need not know of it."""
    queue.set_limit("unreached", by="scope", running=1000)
    yield
    queue.remove_limit("unreached")


METRICS = ("interrupted requests", "interrupted replies", "undelivered leases", "longest block (ms)")
DIRECT = Harness(
    name="pg-partitions",
    description="Silently drops packets between clients and PostgreSQL",
    unit="partitions",
    ci=len(FIRST_PARTITIONS),
    nightly=len(ALL_PARTITIONS),
    run=run,
    metrics=METRICS,
)
POOLED = Harness(
    name="pg-pooler-partitions",
    description="Silently drops packets between clients and PgBouncer",
    unit="partitions",
    ci=len(FIRST_PARTITIONS),
    nightly=len(ALL_PARTITIONS),
    run=partial(run, is_pooled=True),
    metrics=METRICS,
)
