"""An export and an import repeat nothing: finished jobs keep their outcomes, and each job is created once."""

from __future__ import annotations

import json
import sys
from contextlib import ExitStack
from unittest.mock import Mock
from uuid import uuid4

import pytest

from telha_queue import App, JobSpec, JobState, Queue, Scope, Unique, connect, current_job
from telha_queue.cli import exits, import_outcomes
from telha_queue.errors import StorageFull
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import run_due
from telha_queue.worker import task
from telha_queue.worker.follow_ups import Guard
from tests.cli.conftest import ACME
from tests.conftest import FAST_CONFIG

RESULTS = [None, b"", '{"total": "é"}'.encode(), bytes(range(256)) * 40]


@pytest.fixture
def source(path):
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        yield queue


@pytest.fixture
def directory(tmpfs_path):
    """The options that name an empty queue in a shared directory, and that queue."""
    path = tmpfs_path / "target"
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        yield ["--path", path], queue


@pytest.fixture(params=["shared", "server", "postgresql"])
def target(request):
    """Like `directory`, on each engine."""
    with ExitStack() as stack:
        if request.param == "postgresql":
            url = request.getfixturevalue("postgres_url")
            yield ["--server", url], stack.enter_context(connect(url))
        else:
            options, queue = request.getfixturevalue("directory")
            yield options if request.param == "shared" else ["--server", f"unix:{options[1]}/telha.sock"], queue


@pytest.fixture
def move(telha):
    def move(options, *filters):
        export = telha("jobs", "export", *filters)
        assert export.exit_code == 0, export.stderr
        return telha("jobs", "enqueue", "--jsonl", "-", *options, stdin=export.stdout_bytes)

    return move


def finished(queue, kind, result=None, error=None, **options):
    queue.enqueue(ACME, kind, **options)
    lease = queue.lease_next(ACME, kind, worker_id="w")
    return queue.complete(lease, result=result) if error is None else queue.fail(lease, error, retryable=False)


def states(queue):
    return {job.kind: str(job.state) for job in queue.list(limit=1000)}


def test_completed_job_keeps_its_result_and_keys(source, target, move):
    options, queue = target
    for number, result in enumerate(RESULTS):
        finished(source, "pay", result, idempotency_key=f"k{number}", unique=Unique(f"u{number}", 3600))
    assert move(options).stdout == "4 created (4 completed), 0 already existed, 0 rejected\n"
    assert [(job.state, job.result) for job in queue.list()] == [(JobState.COMPLETED, each) for each in RESULTS]
    assert not queue.enqueue(ACME, "pay", idempotency_key="k0").is_new
    assert not queue.enqueue(ACME, "pay", unique=Unique("u1", 3600)).is_new
    assert queue.fsck().is_clean


def test_interrupted_import_leaves_nothing_to_lease_and_can_be_repeated(source, target, move, monkeypatch):
    options, queue = target
    finished(source, "paid", b"receipt", unique=Unique("u"), expires_secs=3600)
    finished(source, "failed", error="boom", unique=Unique("v"))
    source.enqueue(ACME, "waiting")
    with monkeypatch.context() as patch:
        patch.setattr("telha_queue.cli.import_state.ImportState.save", Mock(return_value=None))
        patch.setattr(
            import_outcomes, "batches", lambda outcomes, _: outcomes and Mock(side_effect=StorageFull("full"))()
        )
        assert move(options).exit_code == exits.STORAGE
    assert states(queue) == {"paid": "pending", "failed": "pending", "waiting": "pending"}
    (lease,) = queue.lease_many(ACME, 10, worker_id="w")
    queue.complete(lease)
    assert queue.enqueue(ACME, "failed", unique=Unique("v")).is_new  # an unfinished copy absorbs no job
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    for _ in range(2):
        assert move(options).stdout == "0 created, 3 already existed, 0 rejected\n"
        jobs = [(job.kind, str(job.state), job.result) for job in queue.list()]
        assert sorted(jobs) == [
            ("failed", "completed", None),
            ("failed", "dead", None),
            ("paid", "completed", b"receipt"),
            ("waiting", "completed", None),
        ]


def test_dead_jobs_stay_dead_unless_they_are_selected(source, target, move):
    (options, queue), due_us = target, source.now_us() + 3600 * 10**6
    failed = finished(source, "failed", error="boom")
    source.cancel(ACME, source.enqueue(ACME, "cancelled", not_before=due_us).job_id, "a typo")
    source.enqueue(ACME, "orphan", depends_on=[failed], dependency_policy="cancel")
    source.enqueue(ACME, "replaced", unique=Unique("u"))
    source.enqueue(ACME, "newer", unique=Unique("u", on_conflict="replace"))

    def dead(queue):
        return [(job.kind, job.dead_reason) for job in queue.list(state=JobState.DEAD) if job.kind != "replaced"]

    summary = "4 created (3 dead), 0 already existed, 0 rejected, 1 skipped because newer jobs have replaced them\n"
    assert move(options).stdout == summary
    assert sorted(dead(queue)) == sorted(dead(source))
    assert queue.list(kinds="failed")[0].last_error == "boom"
    retried = {job.kind: queue.retry(ACME, job.job_id).not_before for job in queue.list(state=JobState.DEAD)}
    assert retried == {"failed": None, "cancelled": due_us, "orphan": None}
    assert queue.fsck().is_clean

    queue.purge(ACME, [queue.cancel(ACME, job.job_id).job_id for job in queue.list(kinds=["orphan", "newer"])])
    queue.purge(ACME, [queue.cancel(ACME, job.job_id).job_id for job in queue.list()])
    assert move(options, "--state", "dead").exit_code == 0
    assert {job.kind: job.not_before for job in queue.list(state=JobState.PENDING)} == retried


def test_retry_after_an_import_brings_back_no_stale_work(telha, source, target, move):
    (options, queue), debounce = target, Unique.debounce("doc", max_wait_secs=60)
    finished(source, "index", error="boom", payload=b"dead", unique=debounce)
    source.enqueue(ACME, "index", b"running", unique=debounce)
    source.lease_next(ACME, worker_id="w")
    newest = source.enqueue(ACME, "index", b"newest", unique=debounce)
    sources = {line["payload"]: line["source"] for line in map(json.loads, telha("jobs", "export").stdout.splitlines())}
    assert (sources["running"]["replaced_by"], "replaced_by" in sources["dead"]) == (str(newest.job_id), True)
    assert [move(options, *filters).exit_code for filters in ((), ("--state", "dead"))] == [0, 0]
    telha("jobs", "retry", "--all", *options)
    assert [job.payload for job in queue.list()] == [b"newest"]


@pytest.mark.parametrize("newer", ["before", "after"])
def test_dead_copy_keeps_its_unique_key(telha, source, target, move, newer):
    (options, queue), replacing = target, Unique("doc", on_conflict="replace")
    finished(source, "index", error="boom", payload=b"stale", unique=Unique("doc"))
    if newer == "before":
        queue.enqueue(ACME, "index", b"newer", unique=replacing)
    assert move(options).exit_code == 0
    if newer == "after":
        finished(queue, "index", payload=b"newer", unique=replacing)
    telha("jobs", "retry", "--all", *options)
    assert [(job.payload, job.unique_key) for job in queue.list(state=JobState.DEAD)] == [(b"stale", "doc")]


def test_blocked_job_keeps_its_due_time(source, directory, move):
    (options, queue), due_us = directory, source.now_us() + 3600 * 10**6
    first = source.enqueue(ACME, "first")
    source.enqueue(ACME, "blocked", depends_on=[first], not_before=due_us)
    source.cancel(ACME, source.enqueue(ACME, "cancelled", depends_on=[first], not_before=due_us).job_id)
    assert move(options).exit_code == 0
    queue.retry(ACME, queue.list(kinds="cancelled")[0].job_id)
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert [job.not_before for job in queue.list(state=JobState.PENDING)] == [due_us] * 2


@pytest.mark.quick
def test_export_includes_finished_dependencies_once(telha, source, directory, move):
    options, queue = directory
    parts = [finished(source, "part", result) for result in (b"1", b"20")]
    source.archive(ACME, [parts[0].job_id])
    lost = finished(source, "lost", error="boom", depends_on=[finished(source, "earlier")])
    finished(source, "unrelated")
    for _ in range(2):
        source.enqueue(ACME, "total", depends_on=[*parts, lost], dependency_policy="proceed")
    export = telha("jobs", "export", "--state", "pending")
    assert export.stderr.startswith("6 jobs exported (2 pending, 3 completed, 1 dead)")
    assert {json.loads(line)["scope"] for line in export.stdout.splitlines()} == {"acme"}
    assert move(options, "--state", "pending").exit_code == 0
    for total in queue.lease_many(ACME, 10, worker_id="w"):
        assert [queue.get(ACME, each).result for each in total.depends_on] == [b"1", b"20", None]
    assert states(queue) == {"total": "leased", "part": "completed", "earlier": "completed", "lost": "dead"}


def test_only_a_job_that_proceeds_runs_without_a_purged_dependency(source, directory, move):
    (options, queue), part = directory, finished(source, "part", b"1")
    for policy in ("hold", "proceed"):
        source.enqueue(ACME, policy, depends_on=[part], dependency_policy=policy)
    source.purge(ACME, [part.job_id])
    assert move(options).stdout == "1 created, 0 already existed, 1 rejected\n"
    assert states(queue) == {"proceed": "pending"}


def test_dependency_from_an_earlier_import_is_used(source, directory, move):
    options, queue = directory
    source.enqueue(ACME, "second", depends_on=[source.enqueue(ACME, "first")])
    assert move(options, "--kind", "second").exit_code == exits.REJECTED
    assert [move(options, "--kind", kind).exit_code for kind in ("first", "second")] == [0, 0]
    first, second = queue.list()
    assert second.waits_for == (first.job_id,)


def test_finished_jobs_pass_through_a_small_backlog(source, directory, move):
    options, queue = directory
    queue.set_limit("backlog", waiting=2)
    for _ in range(5):
        finished(source, "pay")
    source.enqueue(ACME, "pay")
    assert move(options).stdout == "6 created (5 completed), 0 already existed, 0 rejected\n"


@pytest.mark.quick
def test_token_that_cannot_finish_a_job_leaves_no_copy(telha, source, directory, monkeypatch):
    (_, path), queue = directory
    finished(source, "paid")
    source.enqueue(ACME, "waiting")
    lines = telha("jobs", "export").stdout_bytes
    for permissions, exit_code in ([Permission.ENQUEUE], exits.REJECTED), ([Permission.ENQUEUE, Permission.WRITE], 0):
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create(f"t{exit_code}", [ACME], permissions))
        result = telha("jobs", "enqueue", "--jsonl", "-", "--server", f"unix:{path}/telha.sock", stdin=lines)
        assert (result.exit_code, "write:work_item" in result.stderr) == (exit_code, bool(exit_code))
        assert states(queue) == {"waiting": "pending"} | ({} if exit_code else {"paid": "completed"})


def test_export_without_results_or_retry_marks_repeats_nothing(telha, directory):
    """These lines have only the fields that 0.7.0 writes."""
    (options, queue), paid_id = directory, str(uuid4())
    replaced = f"replaced by {uuid4()}"
    sources = {
        "mail": {"job_id": str(uuid4()), "state": "pending", "depends_on": [paid_id]},
        "paid": {"job_id": paid_id, "state": "completed", "attempts": 0, "depends_on": [str(uuid4())]},
        "failed": {"job_id": str(uuid4()), "state": "dead", "dead_reason": "attempts", "last_error": "boom"},
        "old": {"job_id": str(uuid4()), "state": "dead", "dead_reason": "cancelled", "last_error": replaced},
    }
    lines = "\n".join(json.dumps({"kind": kind, "source": source}) for kind, source in sources.items())
    assert telha("jobs", "enqueue", "--jsonl", "-", *options, stdin=lines.encode()).exit_code == 0
    assert states(queue) == {"mail": "pending", "paid": "completed", "failed": "dead", "old": "dead"}
    assert queue.lease_next(Scope.SYSTEM, worker_id="w").kind == "mail"
    assert telha("jobs", "retry", "--all", *options).stdout.startswith("1 retried, 1 skipped because newer jobs")


def test_guard_reacts_to_a_death_before_the_export(source, directory, move):
    (options, queue), deaths = directory, []
    app = App(options[1], scope=ACME)

    @app.task
    def alert():
        deaths.append(current_job().death.reason)

    @app.task(max_attempts=1, on_dead=alert)
    def parse(): ...

    source.enqueue(ACME, parse.kind, b"{}", max_attempts=1)
    lease = source.lease_next(ACME, worker_id="w")
    source.enqueue_many(ACME, [Guard.of(lease, JobSpec(alert.kind)).spec])
    source.reclaim(lease)
    assert move(options).exit_code == 0
    run_due(queue, app.tasks, scope=ACME)
    assert deaths == ["poison"]


MODULE = """
from telha_queue import App

app = App("queue")

@app.task(priority=7, max_attempts=1, cost=3)
def charge(): ...
"""


@pytest.mark.quick
def test_app_checks_kinds_and_supplies_options(telha, source, tmp_path, monkeypatch):
    (tmp_path / "till.py").write_text(MODULE)
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.delitem(sys.modules, "till", raising=False)
    monkeypatch.chdir(tmp_path)
    exported = {"source": {"job_id": str(uuid4()), "state": "pending"}}
    lines = [{"kind": "charge"}, {"kind": "charge", "priority": 8, "max_attempts": 2}, {"kind": "chrage"}]
    lines += [{"kind": "charge", **exported}, {"kind": "other", "source": {"job_id": str(uuid4())}}]
    text = "\n".join(map(json.dumps, lines)).encode()
    result = telha("jobs", "enqueue", "--jsonl", "-", "--app", "till", "--cost", 4, stdin=text)
    sys.modules.pop("till")
    assert result.exit_code == exits.REJECTED
    assert "line 3: the app has no task 'chrage'; did you mean 'charge'?" in result.stderr
    assert [(job.kind, job.priority, job.max_attempts, job.cost) for job in source.list()] == [
        ("charge", 7, 1, 4),
        ("charge", 8, 2, 4),
        ("charge", 128, None, 4),
        ("other", 128, None, 4),
    ]


def test_task_limits_the_attempts_of_an_imported_job(source, directory, move):
    options, queue = directory
    source.enqueue(ACME, "charge")
    move(options)
    run_due(queue, [task("charge", max_attempts=1)(lambda job: 1 / 0)], scope=ACME)
    assert [(job.dead_reason, job.attempts) for job in queue.list()] == [("attempts", 1)]


def test_restored_queue_gets_no_second_copy_of_a_dead_dependency(source, telha, tmpfs_path):
    dead = finished(source, "charge", error="declined")
    source.snapshot(tmpfs_path / "snapshot")
    assert telha("restore", tmpfs_path / "snapshot", tmpfs_path / "restored").exit_code == 0
    source.enqueue(ACME, "ship", depends_on=[dead])
    export = telha("jobs", "export", "--state", "pending")
    imported = telha("jobs", "enqueue", "--jsonl", "-", "--path", tmpfs_path / "restored", stdin=export.stdout_bytes)
    assert imported.stdout == "1 created, 1 already existed, 0 rejected\n"
    with Queue.open(tmpfs_path / "restored", FAST_CONFIG) as restored:
        assert [job.job_id for job in restored.list(kinds="charge")] == [dead.job_id]
        assert [list(job.waits_for) for job in restored.list(kinds="ship")] == [[dead.job_id]]
