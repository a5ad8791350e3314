"""Changes and reports of budgets do not read the jobs or the keys that they cannot affect."""

import pytest

from telha_queue import Scope, connect
from telha_queue.testing import ManualClock
from tests.postgres.engines import NOW
from tests.postgres.test_budgets import ALL_ROWS, add, costs_of
from tests.postgres.test_limits import ACME, lease
from tests.postgres.test_plans import drop_dead_entries, rows_read

BUDGET_READS = """
SELECT sum(pg_stat_get_xact_numscans(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname ~ '^limit_budget'
"""


@pytest.fixture
def queue(postgres_url):
    with connect(postgres_url, clock=ManualClock(NOW)) as queue:
        yield queue
        assert not queue.fsck().findings


def read_by(queue, work, query=ALL_ROWS):
    drop_dead_entries(queue.database)
    return rows_read(queue._engine, work, query)


@pytest.mark.parametrize("group", [None, "g"])
def test_a_change_reads_only_the_oversized_jobs_that_now_fit(queue, group):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add(queue, *[500] * 999, 150, group=group)
    assert lease(queue) == []
    assert read_by(queue, lambda: queue.set_limit_override("llm", scope=ACME, cost_rate=(200, 60))) < 100
    assert read_by(queue, lambda: queue.set_limit("llm", by="scope", cost_rate=(101, 60))) < 100
    assert costs_of(lease(queue)) == [150]


@pytest.mark.parametrize("by", ["group", "scope", "all"])
def test_reports_do_not_look_up_the_budgets_of_each_oversized_job(queue, by):
    queue.set_limit("llm", by=by, cost_rate=(100, 60))
    add(queue, *[500] * 1000, group="g")
    add(queue, *[500] * 1000, group="g")
    [job] = add(queue, 60, kind="index", group="g")

    def report():
        assert queue.oldest_ready() == job.created_at
        assert queue.why_waiting(job) == []

    assert 0 < read_by(queue, report, BUDGET_READS) < 1000


def test_usage_does_not_read_finished_jobs(queue):
    for _ in range(5):
        add(queue, *[50] * 1000)
        queue.complete_many(lease(queue, 1000))
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    queue.set_limit_override("llm", scope=Scope.named("trial"), cost_rate=(10, 60))
    add(queue, 101)
    queue.database.write("VACUUM ANALYZE")
    assert read_by(queue, lambda: queue.limit_usage("llm")) < 100
    assert queue.limit_usage("llm")[0].oversized == 1


@pytest.mark.parametrize(
    "change",
    [
        lambda queue: queue.pause(ACME, "index"),
        lambda queue: queue.pause(None, "index"),
        lambda queue: (queue.pause(ACME), queue.resume(ACME)),
        lambda queue: (queue.pause(ACME, "embed"), queue.resume(ACME, "embed")),
        lambda queue: (queue.cool_down("tenant", 9, scope=ACME), queue.cool_down("tenant", 0, scope=ACME)),
    ],
    ids=["other kind", "other kind everywhere", "scope", "own kind", "wider cooldown"],
)
def test_saturated_groups_stay_closed(queue, change):
    queue.set_limit("llm", by="group", cost_rate=(100, 60))
    queue.set_limit("tenant", by="scope", running=1000)
    for group in range(100):
        add(queue, 60, 60, group=str(group))
    assert len(lease(queue, 1000)) == 100
    change(queue)
    assert read_by(queue, lambda: lease(queue)) < 200
