"""New features during a rolling deploy: each transport between this release and processes of 99142fb."""

import json
import subprocess
import sys
from contextlib import ExitStack, closing, contextmanager, suppress

import pytest

from telha_queue import JobSpec, JobState, Unique, connect_async
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import StorageError, UnsupportedByEngine
from telha_queue.limits import Limit, LimitUsage, WaitReason
from telha_queue.search import JobFilter
from tests.async_adapter import BlockingProxy, call_and_await, in_loop
from tests.client import release_peer
from tests.client.release_peer import ACME, open_client, serving
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

TRANSPORTS = ["shared", "shared socket", "local socket", "grpc", "async"]
METERED_JOBS = [
    JobSpec("x", cost=5),
    JobSpec("x", cost=0, max_attempts=2),
    JobSpec("x", unique=Unique.debounce("key", 60), delay_secs=5),
]


def released(*arguments, commit="99142fb"):
    command = [sys.executable, release_peer.__file__, *map(str, arguments)]
    return {"args": command, "env": environment(build_release(commit)), "stdout": subprocess.PIPE, "text": True}


@contextmanager
def released_server(directory, port=0, **release):
    with subprocess.Popen(**released("serve", directory, port, **release), stdin=subprocess.PIPE) as child:
        yield child.stdout.readline().strip()


@pytest.fixture(params=TRANSPORTS)
def new_client(request, tmpfs_path):
    """new_client(address): a client of this release, on each transport."""
    if request.param == "local socket":
        request.getfixturevalue("rpcs_only")
    if request.param == "async":
        return lambda address: BlockingProxy(in_loop(call_and_await(connect_async, address)))
    return lambda address: open_client(request.param, tmpfs_path, address)


def metered_calls(queue, lease):
    yield lambda: queue.set_limit("budget", cost_rate=(10, 60))
    yield lambda: queue.pause(ACME, duration_secs=60)
    yield lambda: queue.report_cost(lease, 5)
    for job in METERED_JOBS:
        yield lambda job=job: queue.enqueue(ACME, **job._asdict())
        yield lambda job=job: queue.enqueue_many(ACME, [JobSpec("x"), job])
        yield lambda job=job: queue.complete(lease, then=[job])


def test_released_server_counts_durations_from_its_stepped_clock(tmpfs_path, new_client):
    with released_server(tmpfs_path) as address, closing(new_client(address)) as queue:
        with open_client("grpc", tmpfs_path, address) as other:
            other.reap_expired(other.now_us() + 3600 * 10**6)
        job = queue.enqueue(ACME, "x", delay_secs=60, expires_secs=120)
        assert [(at - job.created_at) / 1e6 for at in (job.not_before, job.expires_at)] == pytest.approx([60, 120], 0.5)


def test_durations_survive_the_fallback_to_an_rpc(tmpfs_path):
    with released_server(tmpfs_path) as address, open_client("shared socket", tmpfs_path, address) as queue:
        for _ in range(2):  # the first call of a scope is always an RPC
            queue.enqueue(ACME, "x")
        [connection] = queue._engine._channels._idle
        connection.channel.max_request_bytes = 1000
        job = queue.enqueue(ACME, "x", bytes(2000), unique=Unique("key", 60))
        assert (job.unique_until - job.created_at) / 1e6 == pytest.approx(60, 0.5)


@pytest.mark.parametrize("commit", ["99142fb", "fd8212e4"])
def test_released_server_prefetches_nothing(tmpfs_path, new_client, commit):
    with released_server(tmpfs_path, commit=commit) as address, closing(new_client(address)) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 5)
        lease = queue.lease_next(ACME, worker_id="w")
        [completed], leased = queue.finish_many([lease], n=1, worker_id="w", prefetch=3)
        assert (completed.state, len(leased)) == (JobState.COMPLETED, 1)


def test_released_server_refuses_only_metering(tmpfs_path, new_client):
    with released_server(tmpfs_path) as address, ExitStack() as stack:
        queue = new_client(address)
        stack.callback(queue.close)
        queue.set_limit("api", by="scope", rate=(1, 3600))
        queue.pause(ACME, "paused")
        _, second = queue.enqueue_many(ACME, [JobSpec("x", max_attempts=2), JobSpec("paused")])
        lease = queue.lease_next(ACME, worker_id="w")
        for call in (
            *metered_calls(queue, lease),
            lambda: queue.set_limit_override("api", scope=ACME, rate=(2, 60)),
            lambda: queue.remove_limit_override("api", scope=ACME),
            lambda: queue.cool_down("api", 60, scope=ACME),
            lambda: queue.throttle(lease, 60),
        ):
            with pytest.raises(UnsupportedByEngine, match=r"does not support .*; upgrade it"):
                call()
        assert [(job.state, job.cost) for job in queue.list()] == [(JobState.PENDING, 1), (JobState.LEASED, 1)]
        assert queue.limits() == [Limit("api", by="scope", rate=(1, 3600))]
        assert (queue.limit_usage("api"), queue.limit_overrides("api")) == ([LimitUsage(ACME, None, 1, 1)], [])
        assert [(pause.kind, pause.until) for pause in queue.paused()] == [("paused", None)]
        assert queue.why_waiting(second)[0] == WaitReason("pause")
        queue.complete(lease, then=[JobSpec("next", unique=Unique("key", on_conflict="coalesce"))])
        assert queue.counts(ACME)[JobState.PENDING] == 2


@pytest.mark.parametrize("commit", ["99142fb", "fd8212e4"])
def test_released_server_refuses_to_reclaim_and_check_leases(tmpfs_path, new_client, commit):
    with released_server(tmpfs_path, commit=commit) as address, closing(new_client(address)) as queue:
        queue.enqueue(ACME, "x")
        lease = queue.lease_next(ACME, worker_id="w")
        for call in (lambda: queue.reclaim(lease), lambda: queue.check_leases([lease])):
            with pytest.raises(UnsupportedByEngine, match=r"upgrade it|restart it"):
                call()
        assert queue.complete(lease).attempts == 0


def test_released_server_reads_idempotency_keys_singly(tmpfs_path, new_client):
    with released_server(tmpfs_path, commit="fd8212e4") as address, closing(new_client(address)) as queue:
        job = queue.enqueue(ACME, "x", idempotency_key="b")
        assert [each.job_id for each in queue.get_by_idempotency_keys(ACME, ["a", "b"])] == [job.job_id]


def test_current_server_reclaims_and_checks_the_most_leases(tmpfs_path, new_client):
    with serving(tmpfs_path) as (_, address), closing(new_client(address)) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 2)
        leases, repeats = queue.lease_many(ACME, 2, worker_id="w" * 128), MAX_CHECKED_LEASES // 2
        assert queue.reclaim(leases[0]).crashes == 1
        assert queue.check_leases(leases * repeats) == ["lost", "held"] * repeats


def test_text_filter_applies_with_a_released_server(tmpfs_path, new_client):
    with released_server(tmpfs_path) as address, ExitStack() as stack:
        queue = new_client(address)
        stack.callback(queue.close)
        kept, _ = queue.enqueue_many(ACME, [JobSpec("mail", b"to Bob"), JobSpec("mail", b"to Ann")])
        assert queue.bulk("cancel", JobFilter(text="ANN"), actor="ops").done == 1
        assert [job.job_id for job in queue.list(state=JobState.PENDING)] == [kept.job_id]


def test_server_is_downgraded_and_upgraded_under_a_client(tmpfs_path, new_client):
    with ExitStack() as stack:
        with serving(tmpfs_path) as (_, address):
            queue, port = new_client(address), address.rpartition(":")[2]
            stack.callback(queue.close)
            assert queue.enqueue(ACME, "x", cost=5).cost == 5
        with released_server(tmpfs_path, port):
            with pytest.raises((UnsupportedByEngine, StorageError)):  # or it cannot tell which server got the call
                queue.enqueue(ACME, "x", cost=5)
            with pytest.raises(UnsupportedByEngine, match="does not support job costs"):
                queue.enqueue(ACME, "x", cost=5)
            assert queue.list() == []
        with serving(tmpfs_path, port):
            with suppress(StorageError):
                queue.enqueue(ACME, "x", cost=5)
            assert queue.enqueue(ACME, "x", cost=7).cost == 7


@pytest.mark.parametrize("transport", ["shared", "shared socket", "grpc"])
def test_released_client_tolerates_metering(tmpfs_path, transport):
    with serving(tmpfs_path) as (queue, address):
        queue.set_limit("budget", kinds="llm", by="kind", cost_rate=(10, 3600))
        queue.set_limit_override("budget", kind="llm", cost_rate=(12, 3600))
        queue.enqueue_many(ACME, [JobSpec("llm", cost=cost) for cost in (9, 9, 13)])
        queue.lease_next(ACME, worker_id="w")
        queue.cool_down("budget", 3600, kind="llm:cold")
        queue.pause(ACME, "timed", duration_secs=3600)
        *_, free = queue.enqueue_many(ACME, [JobSpec("llm:cold"), JobSpec("timed"), JobSpec("free", cost=7)])
        assert json.loads(subprocess.run(**released(transport, tmpfs_path, address), check=True).stdout) == {
            "limits": [["budget", " per kind"]],
            "usage": [["llm", 1, 0], ["llm:cold", 0, 0]],
            "paused": [["timed", 4]],
            "reasons": [
                *("because of cooldown", "because of cost", "because of oversized"),
                "until its scope or kind is resumed",
            ],
        }
        assert [(pause.kind, pause.until is None) for pause in queue.paused()] == [("old", True), ("timed", False)]
        assert [limit.cost_rate for limit in queue.limits()] == [(10, 3600), None]
        done = queue.get(ACME, free.job_id)
        assert (done.state, done.cost) == (JobState.COMPLETED, 7)
