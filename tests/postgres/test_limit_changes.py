"""A change of a limit opens every lane that it may affect, and reads nothing of the other kinds."""

from functools import partial

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope
from tests.postgres.engines import ids_of
from tests.postgres.schemas import create_schema
from tests.postgres.test_limit_costs import ENTRIES, rows_in, run_before_the_upgrade
from tests.postgres.test_limits import ACME, add, lease, open_queue
from tests.postgres.test_plans import drop_dead_entries, rows_read

OTHER = Scope.named("other")
JOB_ENTRIES = ENTRIES + "AND relname ~ '^(job|lane|parked_job)' AND relname !~ '^job_limit'"
CHANGES = {
    "set": lambda queue: queue.set_limit("new", kinds="audio", running=1),
    "override": lambda queue: queue.set_limit_override("video", kind="video", cost_rate=(200, 60)),
    "change": lambda queue: queue.set_limit("video", kinds="video", by="kind", cost_rate=(200, 60)),
    "remove": lambda queue: queue.remove_limit("video"),
    "other scope": lambda queue: queue.set_limit("own", scope=OTHER, kinds="sync", by="group", cost_rate=(9, 60)),
    "waiting": lambda queue: queue.set_limit("sync", kinds="sync", by="group", running=1, waiting=9),
}


@pytest.fixture
def queue(postgres_url):
    with open_queue(postgres_url) as queue:
        yield queue
        assert not queue.fsck().found


def test_a_change_leaves_other_kinds_alone(queue):
    groups = [str(number) for number in range(200)]
    queue.set_limit("sync", kinds="sync", by="group", running=1)
    queue.set_limit("llm", kinds="llm", by="group", cost_rate=(100, 60))
    queue.set_limit("video", kinds="video", by="kind", cost_rate=(100, 60))
    add(queue, groups * 2, "sync")
    queue.enqueue_many(ACME, [JobSpec("llm", group=group, cost=500) for group in groups])
    while lease(queue, 1000):
        pass
    assert rows_in(queue, "parked_job") == 200
    for name, change in CHANGES.items():
        drop_dead_entries(queue._engine.database)
        assert rows_read(queue._engine, partial(change, queue), JOB_ENTRIES) < 100, name
        assert rows_read(queue._engine, partial(lease, queue), JOB_ENTRIES) < 100, name


@pytest.mark.parametrize("by", ["group", "scope"])
@pytest.mark.parametrize(
    "change", [{"running": 2}, {"kinds": "other"}, {"scope": OTHER}, {"by": "kind", "running": 2}, None], ids=str
)
def test_a_change_opens_the_kinds_that_the_limit_covered(queue, by, change):
    rule = {"kinds": [Exact("crm"), "mail"], "by": by, "running": 1, "scope": ACME}
    queue.set_limit("keeps the lanes", running=100)
    queue.set_limit("one", **rule)
    _, waiting = add(queue, "aa")
    assert len(lease(queue)) == 1
    if change is None:
        queue.remove_limit("one")
    else:
        queue.set_limit("one", **rule | change)
    assert ids_of(lease(queue)) == ids_of([waiting])


@pytest.mark.parametrize("by", ["group", "scope"])
@pytest.mark.parametrize("change", ["limit", "override", "pause"])
def test_a_kind_opens_when_its_budget_stops_keeping_room_for_another(queue, by, change):
    queue.set_limit("shared", by=by, cost_rate=(100, 60))
    queue.set_limit("large", kinds="large", by="group", running=1, cost_rate=(1000, 60))
    costs = ("large", 30), ("large", 60), ("small", 20)
    *_, small = queue.enqueue_many(ACME, [JobSpec(kind, group="g", cost=cost) for kind, cost in costs])
    assert len(lease(queue)) == 1
    if change == "limit":
        queue.set_limit("large", kinds="large", by="group", running=1, cost_rate=(50, 60))
    elif change == "override":
        queue.set_limit_override("large", scope=ACME, group="g", cost_rate=(50, 60))
    else:
        queue.pause(ACME, "large")
    assert ids_of(lease(queue)) == ids_of([small])


def test_a_change_deletes_only_its_own_lease_lists(queue):
    for name in "crm", "mail":
        queue.set_limit(name, kinds=name, running=1)
    database = queue._engine.database
    database.write("INSERT INTO {schema}.lease_list SELECT name, '', 1, 1, 0, 1, '{}' FROM {schema}.job_limit")
    queue.set_limit("crm", kinds="crm", running=2)
    assert database.read("SELECT name FROM {schema}.lease_list") == [(b"mail",)]


def test_the_first_change_after_the_upgrade_opens_every_lane(postgres, postgres_url, postgres_schema):
    create_schema(postgres, postgres_schema, 4)
    calls = """
    queue.set_limit("keeps the lanes", running=100)
    queue.set_limit("one", by="group", running=1)
    add(queue, "aa")
    assert len(lease(queue)) == 1
    assert queue._engine.database.read("SELECT {schema}.schema_version()") == [(4,)]
    """
    run_before_the_upgrade(postgres_url, calls)
    with open_queue(postgres_url) as queue:
        [waiting] = queue.list(state=JobState.PENDING)
        queue.remove_limit("one")
        assert ids_of(lease(queue)) == ids_of([waiting])
