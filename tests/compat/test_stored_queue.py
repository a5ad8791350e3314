"""Queues and snapshots written by earlier releases open complete and remain usable."""

import json
import shutil
from unittest.mock import patch

import pytest

from telha_queue import Exact, JobState, Queue, Unique, connect, restore
from telha_queue.engines.postgres import leasing
from telha_queue.postgres import latest_version, migrate
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import START_US, ManualClock
from tests.compat import stored_receipts
from tests.compat.stored_budgets import check_budgets
from tests.compat.stored_limits import check_limits
from tests.compat.stored_postgres import WORKER, layers, load, read_dump
from tests.compat.stored_queue import ACME, CONFIG, LARGE, PAUSED, STORED, contents, lease
from tests.postgres.schemas import definitions

DIRECTORIES = ["format_1"]
SCHEMAS = [f"postgres_{version + 1}" for version in range(latest_version())]


@pytest.fixture(params=DIRECTORIES + SCHEMAS)
def recording(request, tmp_path):
    source = STORED / request.param
    copy = shutil.copytree(layers(source)[0], tmp_path / "recording")
    if request.param in SCHEMAS:
        (copy / "queue.sql").write_text(read_dump(source))
    return copy


@pytest.fixture
def expected(recording):
    return json.loads((recording / "contents.json").read_text())


@pytest.fixture
def clock(expected):
    return ManualClock(expected["clock"])


@pytest.fixture
def upgraded_url(recording, postgres, postgres_schema, postgres_url):
    for path in sorted(recording.glob("*.sql")):
        load(postgres, postgres_schema, path.read_text())
    migrate(postgres_url)
    return postgres_url


@pytest.fixture
def queue(request, recording, clock):
    if (recording / "queue.sql").exists():
        queue = connect(request.getfixturevalue("upgraded_url"), config=CONFIG, clock=clock, create=False)
    else:
        queue = Queue.open(recording / "queue", CONFIG, clock, create=False)
    with queue:
        yield queue
        assert not queue.fsck().findings


def test_newest_first_lists_every_stored_job(queue):
    for archived in (False, True):
        jobs = queue.list(archived=archived)
        expected = sorted(jobs, key=lambda job: (job.ended_at or job.created_at, job.job_id), reverse=True)
        assert queue.list(archived=archived, newest=True) == expected != []


def job_of(queue, kind, archived=False):
    [job] = queue.list(kinds=Exact(kind), archived=archived)
    return job


@pytest.mark.quick
def test_contents_are_unchanged(queue, expected):
    assert contents(queue, fields=expected["job running"]) == expected


def test_stored_lease_completes_and_releases_dependents(queue, clock):
    clock.advance(secs=5)
    assert lease(queue, "dependent") is None
    queue.complete(job_of(queue, "running"))
    assert lease(queue, "dependent") is not None


def test_stored_keys_deduplicate(queue):
    assert not queue.enqueue(ACME, "idempotent", LARGE, idempotency_key="order 7").is_new
    for key in ("done", "leased", "3600"):
        assert not queue.enqueue(ACME, f"unique {key}", unique=Unique(key)).is_new


def test_stored_delay_and_expiry_apply(queue, clock):
    assert lease(queue, "delayed") is None
    clock.advance(secs=3600)
    queue.reap_expired()
    assert lease(queue, "delayed") is not None
    assert job_of(queue, "expiring").dead_reason == "expired"


def test_stored_pause_applies(queue):
    assert queue.lease_next(PAUSED, worker_id="worker") is None
    assert queue.resume(PAUSED)
    assert queue.lease_next(PAUSED, worker_id="worker").kind == "paused"


def test_new_limits_count_stored_jobs(queue):
    queue.set_limit("new", kinds=Exact("running"), running=1)
    queue.enqueue(ACME, "running", group="customer")
    assert lease(queue, "running") is None
    [stored] = queue.list(state=JobState.LEASED, kinds=Exact("running"))
    assert queue.complete(stored).group is None
    assert lease(queue, "running").group == "customer"


@pytest.mark.parametrize("recording", ["format_1_limits", "format_1_receipts"], indirect=True)
def test_limits_stored_in_a_directory_apply(recording):
    clock = ManualClock(START_US)
    with Queue.open(recording / "queue", CONFIG, clock, create=False) as queue:
        check_limits(queue, clock)
        assert not queue.fsck().findings


@pytest.mark.parametrize("recording", SCHEMAS[2:], indirect=True)
def test_budgets_stored_in_a_schema_apply(queue, clock):
    check_budgets(queue, clock)


@pytest.mark.parametrize("recording", ["format_1_receipts"], indirect=True)
def test_receipts_stored_in_a_directory_answer_resent_calls(recording, expected):
    with Queue.open(recording / "queue", CONFIG, ManualClock(START_US), create=False) as queue:
        assert stored_receipts.all_jobs(queue, expected["fields"]) == expected["jobs"]
        results = {name: stored_receipts.send(queue, name, is_retry=True) for name in stored_receipts.CALLS}
        assert results == expected["results"]
        assert stored_receipts.all_jobs(queue, expected["fields"]) == expected["jobs"]


@pytest.mark.parametrize("recording", SCHEMAS[1:], indirect=True)
def test_receipts_and_workers_stored_in_a_schema_are_read(queue):
    """The last recorded calls enqueued and leased the job "just leased"."""
    engine, jobs = queue._engine, queue.list()
    [(claim_call,), (enqueue_call,)] = engine.database.read("SELECT call FROM {schema}.receipt ORDER BY 1 DESC LIMIT 2")
    [(version,)] = engine.database.read("SELECT claim FROM {schema}.job WHERE kind = 'just leased'")
    with patch.object(engine, "_new_call", lambda: enqueue_call):
        queue.enqueue(ACME, "just leased")
    with patch.object(engine, "_new_call", lambda: claim_call), patch.object(leasing, "new_version", lambda: version):
        assert lease(queue, "just leased") == job_of(queue, "just leased")
    assert queue.list() == jobs

    [worker] = queue.workers()
    assert {name: getattr(worker, name) for name in WORKER} == WORKER
    assert [worker.serves(kind) for kind in ("relatório 2", "sync:crm")] == [False, True]


@pytest.mark.parametrize("recording", SCHEMAS, indirect=True)
def test_limits_stored_in_a_schema_apply(queue, clock):
    check_limits(queue, clock)


def test_stored_generation_floor_applies(queue):
    assert lease(queue, "restored").lease_generation == job_of(queue, "running").lease_generation > 2**20


def test_archived_job_can_be_retried(queue):
    queue.retry(ACME, job_of(queue, "archived", archived=True).job_id)
    assert lease(queue, "archived").payload == LARGE


def test_tokens_are_readable(recording, queue):
    [token] = Tokens(recording / "queue" if (recording / "queue").exists() else queue).read_all()
    assert (token.name, set(token.scopes), set(token.permissions)) == ("reader", {"acme"}, {Permission.READ})


@pytest.mark.parametrize("recording", DIRECTORIES, indirect=True)
def test_snapshot_restores(recording, expected, clock):
    restore(recording / "snapshot", recording / "restored", clock=clock)
    with Queue.open(recording / "restored", CONFIG, clock) as queue:
        queue.keep_changes()
        restored = contents(queue, fields=expected["job running"])
        assert job_of(queue, "restored").state == JobState.PENDING
        assert not queue.fsck().findings
    changed_later = {"job restored", "job running", "job dependent", "job proceeding dependent", "job in backoff"}
    for key in expected.keys() - changed_later - {"counts", "changes", "clock"}:
        assert restored[key] == expected[key], key


@pytest.mark.parametrize("recording", SCHEMAS, indirect=True)
def test_upgraded_schema_equals_new_schema(upgraded_url, postgres, postgres_schema):
    with postgres.schema() as new:
        migrate(postgres.url(schema=new))
        upgraded, created = (definitions(postgres, name) for name in (postgres_schema, new))
    assert upgraded == created, (
        "a recorded migration was edited; add a new one or, if it is unreleased, run "
        "python -m tests.compat.stored_postgres"
    )


@pytest.mark.parametrize("recording", SCHEMAS[:-1], indirect=True)
def test_upgrade_rewrites_no_job(recording, postgres, postgres_schema, postgres_url):
    load(postgres, postgres_schema, (recording / "queue.sql").read_text())
    versions = f"SELECT pg_relation_filenode(tableoid), ctid, xmin FROM {postgres_schema}.job ORDER BY id"
    before = postgres.execute(versions)
    assert migrate(postgres_url)
    assert postgres.execute(versions) == before != []
