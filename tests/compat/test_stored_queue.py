"""Queues and snapshots written by earlier releases open complete and remain usable."""

import json
import shutil

import pytest

from telha_queue import Exact, JobState, Queue, Unique, connect, restore
from telha_queue.postgres import latest_version, migrate
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import START_US, ManualClock
from tests.compat.stored_limits import RECORDING, check_limits
from tests.compat.stored_postgres import dump, load
from tests.compat.stored_queue import ACME, CONFIG, LARGE, PAUSED, STORED, contents, lease

DIRECTORIES = ["format_1"]
SCHEMAS = [f"postgres_{version + 1}" for version in range(latest_version())]


@pytest.fixture(params=DIRECTORIES + SCHEMAS)
def recording(request, tmp_path):
    return shutil.copytree(STORED / request.param, tmp_path / "recording")


@pytest.fixture
def expected(recording):
    return json.loads((recording / "contents.json").read_text())


@pytest.fixture
def clock(expected):
    return ManualClock(expected["clock"])


@pytest.fixture
def upgraded_url(recording, postgres, postgres_schema, postgres_url):
    load(postgres, postgres_schema, (recording / "queue.sql").read_text())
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
        assert queue.enqueue(ACME, "duplicate", unique=Unique(key)).kind == f"unique {key}"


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


def test_limits_stored_in_a_directory_apply(tmp_path):
    clock = ManualClock(START_US)
    with Queue.open(shutil.copytree(RECORDING, tmp_path / "queue"), CONFIG, clock, create=False) as queue:
        check_limits(queue, clock)
        assert not queue.fsck().findings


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
        upgraded, created = (dump(postgres, name, "--schema-only").splitlines() for name in (postgres_schema, new))
    assert upgraded == created, (
        "a recorded migration was edited; add a new one or, if it is unreleased, run "
        "python -m tests.compat.stored_postgres"
    )
