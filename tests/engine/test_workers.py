"""The list of announced workers."""

import sys

import pytest

from telha_queue import Exact, Scope
from telha_queue.errors import InvalidArgument, TooBusy
from telha_queue.reports import WORKER_EXPIRY_SECS, WorkerInfo, WorkerSchedule

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
SCHEDULE = WorkerSchedule("relatório", GLOBEX, "0 * * * * UTC", (5, 6))


def ids(workers):
    return [worker.worker_id for worker in workers]


@pytest.mark.quick
def test_announcement_is_listed_until_withdrawn(queue, clock):
    kinds = [Exact("mail"), "sync:", "mail"]
    queue.announce_worker(ACME, kinds, worker_id="wé'", started_at=7, concurrency=4, running=1, schedules=[SCHEDULE])
    [worker] = queue.workers()
    assert worker == WorkerInfo("wé'", ACME, ("mail", "mail", "sync:"), 4, 1, 7, clock(), (SCHEDULE,))
    assert [type(kind) for kind in worker.kinds] == [str, Exact, str]
    assert (worker.scope.name, worker.schedules[0].scope.name) == ("acme", "globex")
    queue.withdraw_worker("wé'", 7)
    queue.withdraw_worker("wé'", 7)
    assert queue.workers() == []


@pytest.mark.quick
def test_entry_expires_unless_refreshed(queue, clock):
    for name in ("quiet", "alive"):
        queue.announce_worker(None, worker_id=name, started_at=0)
    clock.advance(secs=WORKER_EXPIRY_SECS - 1)
    queue.announce_worker(None, worker_id="alive", started_at=0, running=3)
    assert [(worker.worker_id, worker.running) for worker in queue.workers()] == [("alive", 3), ("quiet", 0)]
    clock.advance(secs=1)
    assert ids(queue.workers()) == ["alive"]


@pytest.mark.quick
def test_scope_selects_workers_that_can_lease_from_it(queue):
    for name, scope in (("a", ACME), ("g", GLOBEX), ("all", None), ("system", Scope.SYSTEM), ("g", ACME)):
        queue.announce_worker(scope, worker_id=name, started_at=0)
    assert ids(queue.workers(ACME)) == ["a", "all", "g"]
    assert ids(queue.workers(GLOBEX)) == ["all"]
    assert ids(queue.workers(Scope.SYSTEM)) == ["all", "system"]
    assert queue.scopes() == []


@pytest.mark.quick
def test_workers_that_share_an_id_are_separate(queue):
    for started_at in (2, 1):
        queue.announce_worker(None, worker_id="w", started_at=started_at)
    assert [worker.started_at for worker in queue.workers()] == [1, 2]
    queue.withdraw_worker("w", 1)
    assert [worker.started_at for worker in queue.workers()] == [2]


@pytest.mark.quick
def test_list_is_bounded_per_scope_and_in_total(queue, clock, monkeypatch):
    for name in ("rules.workers", "postgres.monitoring"):
        if module := sys.modules.get(f"telha_queue.engines.{name}"):
            monkeypatch.setattr(module, "MAX_WORKERS", 3)
            monkeypatch.setattr(module, "MAX_WORKERS_PER_SCOPE", 2)

    def announce(scope, name):
        queue.announce_worker(scope, worker_id=name, started_at=0)

    announce(ACME, "a1")
    announce(ACME, "a2")
    with pytest.raises(TooBusy, match="per scope"):
        announce(ACME, "a3")
    announce(GLOBEX, "g1")
    with pytest.raises(TooBusy):
        announce(None, "any")
    clock.advance(secs=WORKER_EXPIRY_SECS - 1)
    announce(ACME, "a1")
    clock.advance(secs=1)
    announce(ACME, "a3")
    announce(None, "any")
    assert ids(queue.workers()) == ["a1", "a3", "any"]


@pytest.mark.parametrize(
    "change",
    [
        {"scope": "acme"},
        {"kinds": ["k"] * 1025},
        {"worker_id": "two\nlines"},
        {"started_at": -1},
        {"concurrency": 0},
        {"running": None},
        {"schedules": [tuple(SCHEDULE)]},
        {"schedules": [SCHEDULE] * 1025},
        {"schedules": [SCHEDULE._replace(scope=None)]},
        {"schedules": [SCHEDULE._replace(schedule="x" * 256)]},
        {"schedules": [SCHEDULE._replace(ticks=(1, 2, 3, 4, 5))]},
    ],
)
def test_invalid_announcement_is_rejected(queue, change):
    with pytest.raises(InvalidArgument):
        queue.announce_worker(**{"scope": None, "worker_id": "w", "started_at": 0, **change})
    assert queue.workers() == []
