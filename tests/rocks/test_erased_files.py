"""After an erase, no file of a queue directory has the scope's data."""

from random import Random

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import StoreClosed
from tests.owners import end_owners
from tests.selection import narrowed, quick_for

ACME, GLOBEX = Scope.named("acme-corporation"), Scope.named("globex")


def secrets_of(scope):
    """Random, so that compression leaves the values as they are."""
    random = Random(scope.name)
    sizes = {"small": 64, "large": 9000, "result": 9000, "checkpoint": 64, "step": 64, "archived": 64}
    return {name: random.randbytes(size) for name, size in sizes.items()}


def fill(queue, scope):
    data = secrets_of(scope)
    queue.enqueue_many(scope, [JobSpec("x", data[name]) for name in ("archived", "large", "small")])
    archived, completed, running = queue.lease_many(scope, 3, worker_id="w")
    queue.complete(archived)
    queue.archive(scope, [archived.job_id])
    queue.complete(completed, result=data["result"])
    with queue.transaction() as transaction:
        transaction.put(STEPS_FAMILY, scope.key + running.job_id.bytes + b"s", data["step"])
    queue.checkpoint(running, data["checkpoint"])  # in shared mode, its receipt has the whole record


def found_in(directory, scope):
    files = [path.read_bytes() for path in directory.rglob("*") if path.is_file()]
    values = {**secrets_of(scope), "name": scope.name.encode()}
    # A block of the WAL can end within either part.
    parts = [(name, part) for name, value in values.items() for part in (value[:24], value[-24:])]
    return {name for name, part in parts if any(part in content for content in files)}


@pytest.mark.parametrize("place", quick_for(["wal", "sst"], "wal"))
@pytest.mark.parametrize(
    ("mode", "durability"), narrowed([("exclusive", "sync"), ("exclusive", None), ("shared", None)], ("shared", None))
)
def test_no_file_has_the_payloads(request, tmp_path, mode, durability, place):
    request.addfinalizer(lambda: end_owners(tmp_path))
    directory, config = tmp_path / "queue", durability and QueueConfig(durability=durability)
    everything = {*secrets_of(ACME), "name"}
    with Queue.open(directory, config, shared=mode == "shared") as queue:
        fill(queue, GLOBEX)
        fill(queue, ACME)
        if place == "sst":
            queue.reopen()
        assert found_in(directory, ACME) >= everything - {"name"}
        queue.erase(ACME)
        assert found_in(directory, ACME) == set()
        assert found_in(directory, GLOBEX) >= everything - {"name"}
        assert queue.fsck().is_clean


@pytest.mark.quick
def test_erase_that_ended_before_the_rewrite_is_finished_after_a_restart(tmp_path, monkeypatch):
    def stop():
        raise StoreClosed

    with Queue.open(tmp_path / "queue") as queue:
        fill(queue, ACME)
        queue.reopen()
        monkeypatch.setattr(queue._engine, "rewrite_files", stop)
        with pytest.raises(StoreClosed):
            queue.erase(ACME)
    with Queue.open(tmp_path / "queue") as queue:
        assert (queue.scopes(), "large" in found_in(tmp_path, ACME)) == ([], True)
        queue.erase(ACME)
        assert found_in(tmp_path, ACME) == set()
