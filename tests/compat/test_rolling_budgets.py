"""Processes of release 99142fb obey the budgets, overrides, cooldowns and timed pauses that this one stores."""

import json
import subprocess
import sys

import pytest

from telha_queue import JobSpec, Scope, Unique, connect
from telha_queue.testing import START_US, ManualClock
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

ACME = Scope.named("acme")
PROGRAM = """
import json, sys
from telha_queue import *
from telha_queue.errors import BacklogFull
assert not hasattr(Queue, "report_cost")
ACME = Scope.named("acme")
with connect(sys.argv[1], clock=lambda: int(sys.argv[2])) as queue:
    def lease():
        return queue.lease_many(ACME, 100, worker_id="old", lease_ttl_secs=3600)
    def payloads():
        return [job.payload.decode() for job in lease()]
    result = None
    {}
    print(json.dumps(result))
"""


@pytest.fixture
def clock():
    return ManualClock(START_US)


@pytest.fixture
def queue(postgres_url, clock):
    with connect(postgres_url, clock=clock) as queue:
        queue.set_limit("llm", kinds="embed", by="scope", cost_rate=(100, 60))
        yield queue
        assert not queue.fsck().findings


@pytest.fixture
def old(postgres_url, clock):
    """old(*lines): run them in the released code, and return the value that they assign to `result`."""
    code = build_release("99142fb")

    def run(*lines):
        command = [sys.executable, "-c", PROGRAM.format("\n    ".join(lines)), postgres_url, str(clock())]
        return json.loads(subprocess.run(command, env=environment(code), stdout=subprocess.PIPE, check=True).stdout)

    return run


def add(queue, *costs, **options):
    return queue.enqueue_many(ACME, [JobSpec("embed", str(cost).encode(), cost=cost, **options) for cost in costs])


def lease(queue):
    return [job.cost for job in queue.lease_many(ACME, 100, worker_id="new", lease_ttl_secs=3600)]


def count(queue, *tables):
    return [queue.database.read(f"SELECT count(*) FROM {{schema}}.{table}")[0][0] for table in tables]


def test_leases_obey_budgets_overrides_and_cooldowns(queue, clock, old):
    add(queue, 500, 60, 40, 30, 90)
    assert old("result = payloads()") == ["60", "40"]
    queue.set_limit_override("llm", scope=ACME, cost_rate=(130, 60))
    assert old("result = payloads()") == ["30"]
    queue.cool_down("llm", 90, scope=ACME)
    clock.advance(secs=60)
    assert old("result = payloads(), queue.next_due(ACME, None, queue.ready_ticket(ACME))") == [
        [],
        START_US + 90_000_000,
    ]
    clock.advance(secs=30)
    assert old("result = payloads()") == ["90"]
    assert [(usage.cost, usage.oversized) for usage in queue.limit_usage("llm")] == [(90, 1)]


def test_overrides_of_older_rules_apply(queue, old):
    queue.set_limit("llm", by="scope", running=5, waiting=9)
    queue.set_limit_override("llm", scope=ACME, running=1, waiting=2)
    add(queue, 1, 1)
    program = "try: queue.enqueue(ACME, 'embed')", "except BacklogFull: result = payloads()"
    assert old(*program) == ["1"]


def test_reports_work(queue, old):
    queue.set_limit("both", by="group", running=5, cost_rate=(1000, 60))
    add(queue, 500, 60, 60, group="g")
    lease(queue)
    queue.pause(ACME, "mail", duration_secs=60)
    assert old(
        "[queue.why_waiting(job) for job in queue.list(state=JobState.PENDING)]",
        "queue.limit_usage('llm'), queue.ready_count(), queue.list(ready=True), queue.reap_expired()",
        "result = [limit.name for limit in queue.limits()], len(queue.paused()), queue.oldest_ready()",
    ) == [["both", "llm"], 1, None]


def test_writes_keep_a_cost_until_the_job_is_purged(queue, clock, old):
    [job] = add(queue, 70, unique=Unique("key", on_conflict="coalesce"))
    add(queue, 40)
    old(
        "queue.enqueue(ACME, 'embed', b'new', unique=Unique('key', on_conflict='coalesce'))",
        "[job] = lease()",
        "queue.cancel(ACME, job.job_id), queue.retry(ACME, job.job_id)",
    )
    clock.advance(secs=61)
    assert lease(queue) == [70]
    queue.cancel(ACME, job.job_id)
    old("queue.purge(ACME, [job.job_id for job in queue.list(state=JobState.DEAD)])")
    assert count(queue, "job_cost") == [1]


def test_replacing_a_limit_keeps_the_budget_while_it_covers_the_same_jobs(queue, old):
    queue.set_limit_override("llm", scope=ACME, cost_rate=(70, 60))
    add(queue, 500, 60, 20)
    assert lease(queue) == [60]
    assert old("queue.set_limit('llm', kinds='embed', by='scope', running=9)", "result = payloads()") == []
    assert [(limit.running, limit.cost_rate) for limit in queue.limits()] == [(9, (100, 60))]
    assert old("queue.set_limit('llm', by='scope', running=9)", "result = payloads()") == ["500", "20"]
    assert count(queue, "limit_budget", "limit_spend", "limit_total", "key_setting") == [0, 0, 0, 1]


@pytest.mark.parametrize("change", ["remove_limit('llm')", "set_limit('llm', kinds='embed', by='kind', running=9)"])
def test_removing_a_limit_or_changing_its_key_deletes_its_rows(queue, old, change):
    queue.set_limit_override("llm", scope=ACME, cost_rate=(70, 60))
    add(queue, 500, 60, 20)
    assert lease(queue) == [60]
    assert old(f"queue.{change}", "result = payloads()") == ["500", "20"]
    assert count(queue, "limit_budget", "limit_spend", "limit_total", "key_setting", "parked_job") == [0] * 5


def test_a_timed_pause_ends_unless_it_is_made_indefinite(queue, clock, old):
    add(queue, 5)
    queue.pause(ACME, duration_secs=30)
    queue.pause(ACME, "mail", duration_secs=30)
    assert old("queue.pause(ACME, 'mail')", "result = payloads()") == []
    clock.advance(secs=30)
    assert old("result = payloads(), [pause.kind for pause in queue.paused()]") == [["5"], ["mail"]]
    assert [pause.until for pause in queue.paused()] == [None]
