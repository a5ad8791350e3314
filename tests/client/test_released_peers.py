"""A rolling deploy: each transport between this release and processes of the previous one."""

import json
import subprocess
import sys
from contextlib import closing, contextmanager
from functools import partial

import pytest

from telha_queue import JobSpec, Unique, connect, connect_async
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import UnsupportedByEngine
from telha_queue.wire.features import RESULTS_FEATURE
from tests.async_adapter import BlockingProxy, call_and_await, in_loop
from tests.client import release_peer
from tests.client.release_peer import ACME, exercise, open_client, serving
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment

pytestmark = pytest.mark.timeout(600)

EXERCISED = {
    "limits": [10],
    "spent": [11],
    "timed pauses": ["timed"],
    "grouped": [2, 9, 9],
    "leases": ["lost"],
    "keys": ["timed"],
    "workers": 1,
    "is clean": True,
}


def released(*arguments):
    command = [sys.executable, *map(str, arguments)]
    return {"args": command, "env": environment(build_release()), "stdout": subprocess.PIPE, "text": True}


def run_released(*arguments):
    return json.loads(subprocess.run(**released(release_peer.__file__, *arguments), check=True).stdout)


@contextmanager
def released_server(directory):
    with subprocess.Popen(**released(release_peer.__file__, "serve", directory), stdin=subprocess.PIPE) as child:
        yield child.stdout.readline().split()


@pytest.fixture(params=["shared", "shared socket", "local socket", "grpc", "async"])
def new_client(request, tmpfs_path):
    """new_client(address, token): a client of this release, on each transport."""
    if request.param == "local socket":
        request.getfixturevalue("rpcs_only")
    if request.param == "async":
        return lambda address, token: BlockingProxy(
            in_loop(call_and_await(partial(connect_async, token=token), address))
        )
    return lambda *endpoint: open_client(request.param, tmpfs_path, *endpoint)


@pytest.fixture(params=["shared", "shared socket", "grpc", "postgres"])
def current(request, tmpfs_path):
    """A queue of this release, and the arguments of `open_client` for it."""
    if request.param == "postgres":
        with connect(url := request.getfixturevalue("postgres_url")) as queue:
            yield queue, (request.param, "", url, "")
    else:
        with serving(tmpfs_path) as (queue, endpoint):
            yield queue, (request.param, tmpfs_path, *endpoint)


def record_outcome(queue, job):
    def commit(blocking):
        with blocking.transaction() as transaction:
            transaction.record_outcome(ACME, job.job_id)

    (queue.run if isinstance(queue, BlockingProxy) else lambda work: work(queue))(commit)


def test_released_server_serves_this_release(tmpfs_path, new_client):
    with released_server(tmpfs_path) as endpoint, closing(new_client(*endpoint)) as queue:
        assert exercise(queue) == EXERCISED


def test_released_server_refuses_only_the_new_calls(tmpfs_path, new_client):
    with released_server(tmpfs_path) as endpoint, closing(new_client(*endpoint)) as queue:
        job = queue.enqueue(ACME, "x")
        refusal = r"does not support Transaction\.record_outcome; upgrade it"
        with pytest.raises(UnsupportedByEngine, match=refusal):
            record_outcome(queue, job)
        with pytest.raises(UnsupportedByEngine, match=r"erase.*(upgrade|restart) it"):
            queue.erase(ACME)
        assert queue.complete(queue.lease_next(ACME, worker_id="w")).job_id == job.job_id


@pytest.mark.parametrize("transport", ["shared socket", "grpc"])
@pytest.mark.parametrize("is_stale", [False, True], ids=["greeted", "rolled back"])
def test_released_server_reports_finished_jobs(tmpfs_path, transport, is_stale):
    with released_server(tmpfs_path) as endpoint, open_client(transport, tmpfs_path, *endpoint) as queue:
        jobs = queue.enqueue_many(ACME, [JobSpec("x")] * 2)
        done = queue.complete(queue.lease_next(ACME, worker_id="w"))
        if is_stale:
            queue._engine.transport.greeting.features.append(RESULTS_FEATURE)
        assert queue._engine.finished_among([job.key for job in jobs]) == {0: done}


def test_this_release_serves_a_released_client(current):
    assert run_released("exercise", *current[1]) == EXERCISED


def test_released_client_keeps_the_field_replaced_by(current):
    queue, arguments = current
    old = queue.enqueue(ACME, "x", unique=Unique("key", until="leased", on_conflict="replace"))
    new = queue.enqueue(ACME, "x", unique=Unique("key", until="leased", on_conflict="replace"))
    assert run_released("archive_dead", *arguments) == 1
    done = queue.get(ACME, old.job_id)
    assert (done.is_archived, done.replaced_by) == (True, new.job_id)


def test_released_doctor_reads_the_owner(tmpfs_path):
    with serving(tmpfs_path):
        command = released("-m", "telha_queue.cli", "doctor", "--json", "--path", tmpfs_path)
        report = json.loads(subprocess.run(**command, check=False).stdout)
    assert {each["check"]: each["status"] for each in report["checks"]}["settings"] == "passed"


def test_current_server_reclaims_and_checks_the_most_leases(tmpfs_path, new_client):
    with serving(tmpfs_path) as (_, endpoint), closing(new_client(*endpoint)) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 2)
        leases, repeats = queue.lease_many(ACME, 2, worker_id="w" * 120), MAX_CHECKED_LEASES // 2
        assert queue.reclaim(leases[0]).crashes == 1
        assert queue.check_leases(leases * repeats) == ["lost", "held"] * repeats
