"""`on_dead` under a full backlog: reactions and guards are postponed, and enqueued once there is room."""

import json
import sys
from contextlib import ExitStack, closing, contextmanager, suppress

import pytest
from click.testing import CliRunner

from telha_queue import App, JobState, QueueConfig, Scope
from telha_queue.bulk import JobFilter
from telha_queue.cli.app import telha
from telha_queue.config import GUARD_KIND, MAX_BATCH_BYTES
from telha_queue.data import row_key
from telha_queue.engines.interface import DataWrite
from telha_queue.errors import PayloadTooLarge, PermissionDenied
from telha_queue.facade.operations import Permission
from telha_queue.job import Failure, JobSpec
from telha_queue.membership import GUARDED
from telha_queue.model.postponed_rows import FAMILIES, JOBS_FAMILY, PAYLOADS_FAMILY
from telha_queue.server.tokens import Tokens
from telha_queue.shared.validation import _transaction_size
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import postponed, reactions
from tests.app import conftest
from tests.app.test_on_dead import DAY_SECS, crash, declare, parse, parse_async, reasons, reclaim
from tests.polling import TIMEOUT_SECS, wait_until

LEASE, ENQUEUE, READ, WRITE = Permission.LEASE, Permission.ENQUEUE, Permission.READ, Permission.WRITE


@contextmanager
def full_backlog(app, scope=None, **limit):
    """Let a scope have one pending job, and use that room for a job that is not due."""
    scope, queue = scope or app.scope, app.queue
    blocker = queue.enqueue(scope, limit.get("kinds", "blocker"), delay_secs=365 * DAY_SECS)
    queue.set_limit(f"backlog of {scope}", scope=scope, waiting=1, **limit)
    yield
    queue.cancel(scope, blocker.job_id)


@pytest.fixture
def large_payloads(monkeypatch):
    """Raise the limit of each queue of `live_app`, which must follow this fixture."""
    monkeypatch.setenv("TELHA_JOBS_MAX_PAYLOAD_BYTES", str(2 * MAX_BATCH_BYTES))
    monkeypatch.setattr(conftest, "FAST_CONFIG", conftest.FAST_CONFIG._replace(max_payload_bytes=2 * MAX_BATCH_BYTES))


def rows(queue):
    return [len(queue.data(family).scan()) for family in FAMILIES]


def predict_with(monkeypatch, queue, config):
    """Make workers see settings that the engine does not apply."""
    monkeypatch.setattr(type(queue), "config", config, raising=False)
    monkeypatch.setitem(vars(queue), "config", config)


def test_reactions_survive_a_restart_and_a_purge_and_keep_the_limit(live_app):
    task, seen = declare(live_app)
    queue = live_app.queue
    handles = [task.enqueue("permanent"), task.options(max_attempts=1).enqueue("bad" * 2000)]
    with full_backlog(live_app):
        with live_app.worker() as worker:
            assert worker.wait_idle(TIMEOUT_SECS)
        assert (seen, rows(queue), queue.counts()[JobState.PENDING]) == ([], [2, 2], 1)
        assert queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="test").done == 2
    assert postponed.PostponedJobs(queue, None, live_app.tasks).enqueue()
    assert (rows(queue), queue.counts()[JobState.PENDING]) == ([1, 1], 1)
    assert live_app.worker().run(until_idle=True) == 0
    assert sorted(each[:4] for each in seen) == [
        ("bad" * 2000, live_app.scope, handles[1].job_id, "attempts"),
        ("permanent", live_app.scope, handles[0].job_id, "not_retryable"),
    ]
    assert [job.priority for job in queue.list(kinds="mark_failed")] == [7, 7]
    assert rows(queue) == [0, 0]


@pytest.mark.parametrize("function", [parse, parse_async])
def test_running_workers_enqueue_each_reaction_once(live_app, monkeypatch, function):
    monkeypatch.setattr(postponed, "MAX_PAUSE_SECS", postponed.MIN_PAUSE_SECS)
    task, seen = declare(live_app, function, max_attempts=1)
    names = [f"bad {number}" for number in range(4)]
    handles = [task.enqueue(name) for name in names]
    first, second = live_app.worker(), live_app.worker()
    try:
        with full_backlog(live_app):
            first.start()
            second.start()
            wait_until(lambda: all(handle.record().dead_reason for handle in handles))
        wait_until(lambda: len(seen) >= len(names))
        assert first.wait_idle(TIMEOUT_SECS)
    finally:
        first.stop()
        second.stop()
    assert (sorted(each[0] for each in seen), rows(live_app.queue)) == (names, [0, 0])


def test_guard_postpones_the_reaction_to_a_crash(live_app):
    task, seen = declare(live_app, max_attempts=1)
    queue = live_app.queue
    task.enqueue("bad")
    crash(live_app, queue)
    reclaim(queue)
    with full_backlog(live_app):
        run_due(queue, live_app.tasks)
        assert (seen, queue.list(kinds=GUARD_KIND), rows(queue)) == ([], [], [1, 1])
    run_due(queue, live_app.tasks)
    assert reasons(seen) == ["poison"]


def test_refused_guard_notices_a_crash_and_holds_back_a_bulk_purge(live_app):
    task, seen = declare(live_app, max_attempts=1)
    queue = live_app.queue
    task.enqueue("bad")
    with full_backlog(live_app):
        crash(live_app, queue)
        reclaim(queue)
        assert queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="test").reasons == {GUARDED: 1}
        run_due(queue, live_app.tasks)
        assert queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="test").done == 1
    run_due(queue, live_app.tasks)
    assert ([each[0] for each in seen], reasons(seen), rows(queue)) == (["bad"], ["poison"], [0, 0])


@pytest.mark.quick
def test_refused_guard_is_enqueued_once_there_is_room_and_retention_waits_for_it(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing(config=QueueConfig(purge_after_secs=60)) as queue:
        task.enqueue("bad")
        with full_backlog(app):
            crash(app, queue)
            queue.run_due()
        queue.run_due()
        assert (len(queue.list(kinds=GUARD_KIND)), rows(queue)) == (1, [0, 0])
        reclaim(queue)
        queue.clock.advance(DAY_SECS)
        queue.run_due()
    assert reasons(seen) == ["poison"]


@pytest.mark.parametrize("ending", ["complete", "cancel", "purge"])
def test_refused_guard_of_a_job_that_did_not_die_is_removed(app, ending):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        handle = task.enqueue("ok")
        with full_backlog(app):
            crash(app, queue)
            assert rows(queue) == [1, 1]
            if ending == "cancel":
                handle.cancel()
            else:
                queue.complete(handle.record())
            if ending == "purge":
                queue.purge(app.scope, [handle.job_id])
            queue.run_due()
            assert rows(queue) == [0, 0]
        queue.run_due()
    assert seen == []


@pytest.mark.quick
def test_failure_dismisses_a_refused_guard(app):
    task, _ = declare(app, max_attempts=1)
    with app.testing() as queue, full_backlog(app, kinds=GUARD_KIND):
        task.enqueue("bad")
        with pytest.raises(WorkerLost):
            run_due(queue, app.tasks, lost_at="settled")
        assert (len(queue.list(kinds="mark_failed")), rows(queue)) == (1, [0, 0])


@pytest.mark.quick
def test_postponement_dismisses_the_guard(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        queue.pause(app.scope, GUARD_KIND)
        with full_backlog(app, kinds="mark_failed"):
            task.enqueue("bad")
            queue.run_due()
        queue.run_due()
        assert queue.bulk("purge", JobFilter(kinds="mark_failed", state=JobState.COMPLETED), actor="test").done == 1
        queue.resume(app.scope, GUARD_KIND)
        assert [job.kind for job in queue.run_due()] == [GUARD_KIND]
    assert len(seen) == 1


def test_each_death_of_a_retried_job_is_kept_and_a_full_scope_holds_up_no_other(app):
    task, seen = declare(app)
    full, other = sorted([Scope.SYSTEM, Scope.named("b")], key=lambda scope: scope.key)
    with app.testing() as queue:
        handles = [task.options(scope=scope).enqueue("permanent") for scope in (full, other)]
        with full_backlog(app, full):
            with full_backlog(app, other):
                queue.run_due()
                queue.retry(full, handles[0].job_id)
                queue.run_due()
            queue.run_due()
            assert [each[1] for each in seen] == [other]
        queue.run_due()
    assert [each[1] for each in seen] == [other, full, full]


def test_stored_format(app):
    task, _ = declare(app, max_attempts=1)
    with app.testing() as queue:
        dead, running = task.enqueue("bad").job_id, task.enqueue("ok").job_id
        with full_backlog(app):
            with pytest.raises(WorkerLost):
                run_due(queue, app.tasks, lost_at="leased", lost_after=1)
            descriptions = dict(queue.data("telha.postponed").scan())
            payloads = dict(queue.data("telha.postponed.payloads").scan())
    reaction = app.scope.key + b"mark_failed\0" + dead.bytes + (1).to_bytes(8)
    guard = app.scope.key + b"telha.guard\0" + running.bytes + bytes(8)
    options = {"kind": "mark_failed", "priority": 7, "max_attempts": None, "cost": 1}
    headers = {"telha-dead-job": str(dead), "telha-dead-reason": "attempts", "telha-dead-error": "OSError: unreadable"}
    assert payloads == {reaction: b'{"name":"bad"}', guard: b'{"name":"ok"}'}
    assert json.loads(descriptions[reaction]) == {"reaction": options, "headers": headers}
    assert json.loads(descriptions[guard]) == {"reaction": options, "lease": 1}


def test_malformed_rows_are_left_alone(app):
    task, seen = declare(app)
    with app.testing() as queue:
        task.enqueue("permanent")
        with full_backlog(app):
            queue.run_due()
        [(key, _)] = queue.data(JOBS_FAMILY).scan()
        with queue.transaction() as tx:
            tx.put(JOBS_FAMILY, b"\0", b"{}")
            tx.put(JOBS_FAMILY, key[:-1] + b"\0", b"[]")
        queue.run_due()
        assert (len(seen), rows(queue)) == (1, [2, 0])


def test_reaction_that_can_never_be_enqueued_is_logged_and_removed(app, caplog):
    task, seen = declare(app)
    with app.testing() as queue:
        job_id = task.enqueue("permanent").job_id
        with full_backlog(app):
            queue.run_due()
        queue.enqueue(app.scope, "other", idempotency_key=f"death of {job_id} lease 1")
        queue.run_due()
        assert (seen, rows(queue)) == ([], [0, 0])
    assert "could not enqueue its on_dead job: " in caplog.text


@pytest.mark.parametrize("seen_limit", [2, 9])
def test_unpredicted_death_dismisses_the_guard(app, monkeypatch, seen_limit):
    def fail(name: str) -> None:
        predict_with(monkeypatch, queue, QueueConfig(max_attempts=seen_limit))
        raise OSError("unreadable")

    task, seen = declare(app, fail)
    with app.testing(config=QueueConfig(max_attempts=1)) as queue:
        queue.pause(app.scope, GUARD_KIND)
        task.enqueue("bad")
        queue.advance(DAY_SECS)
        assert queue.bulk("purge", JobFilter(kinds="mark_failed"), actor="test").done == 1
        queue.resume(app.scope, GUARD_KIND)
        assert [job.kind for job in queue.run_due()] == [GUARD_KIND]
    assert reasons(seen) == ["attempts"]


@pytest.mark.parametrize(("max_attempts", "expected"), [(1, ["attempts"]), (3, [])])
def test_wrong_prediction_under_a_full_backlog(app, monkeypatch, max_attempts, expected):
    task, seen = declare(app)
    with app.testing(config=QueueConfig(max_attempts=max_attempts)) as queue:
        predict_with(monkeypatch, queue, QueueConfig(max_attempts=4 - max_attempts))
        task.enqueue("bad")
        with full_backlog(app, kinds="mark_failed"):
            queue.run_due()
        queue.run_due()
    assert reasons(seen) == expected


def test_payload_of_the_maximum_size(app):
    task, seen = declare(app, max_attempts=1)
    name = "x" * 2000
    with app.testing(config=QueueConfig(max_payload_bytes=len(task.spec(name).payload))) as queue:
        task.enqueue(name)
        with full_backlog(app):
            queue.run_due()
        queue.run_due()
    assert reasons(seen) == ["attempts"]


@pytest.mark.parametrize("max_attempts", [1, 5])
def test_payload_larger_than_a_transaction(app, max_attempts):
    task, seen = declare(app, lambda name: 1 / 0, max_attempts=max_attempts)
    with app.testing(config=QueueConfig(max_payload_bytes=2 * MAX_BATCH_BYTES)) as queue:
        task.enqueue("x" * MAX_BATCH_BYTES)
        queue.advance(DAY_SECS)
        assert queue.list(kinds=GUARD_KIND) == []
    assert reasons(seen) == ["attempts"]


@pytest.mark.parametrize("spare_bytes", [-1, 0, 300])
@pytest.mark.parametrize("ending", ["failure", "crash", "crash with a refused guard", "purge"])
def test_payload_as_large_as_a_transaction_is_postponed(app, caplog, ending, spare_bytes):
    task, seen = declare(app, lambda name: 1 / 0, max_attempts=1)
    size = MAX_BATCH_BYTES - spare_bytes - len(task.spec("").payload)
    limit = {} if ending == "crash with a refused guard" else {"kinds": "mark_failed"}
    with app.testing(config=QueueConfig(max_payload_bytes=2 * MAX_BATCH_BYTES)) as queue:
        job_id = task.enqueue("x" * size).job_id
        with full_backlog(app, **limit):
            if ending.startswith("crash"):
                crash(app, queue)
                reclaim(queue)
            queue.run_due()
            assert rows(queue) == [1, 1]
            if ending == "purge":
                queue.purge(app.scope, [job_id])
        queue.run_due()
        assert rows(queue) == [0, 0]
    assert [len(each[0]) for each in seen] == [size]
    assert "could not enqueue its on_dead job: " not in caplog.text


@pytest.mark.parametrize("function", [parse, parse_async])
def test_reaction_larger_than_a_transaction_survives_a_purge(large_payloads, live_app, function):
    task, seen = declare(live_app, function, max_attempts=1)
    name = "bad" + "x" * MAX_BATCH_BYTES
    job_id = task.enqueue(name).job_id
    with full_backlog(live_app):
        assert live_app.worker().run(until_idle=True) == 0
        live_app.queue.purge(live_app.scope, [job_id])
    assert live_app.worker().run(until_idle=True) == 0
    assert ([len(each[0]) for each in seen], rows(live_app.queue)) == ([len(name)], [0, 0])


@pytest.mark.parametrize("is_interrupted", [False, True])
def test_oversized_reaction_is_stored_with_the_failure(app, monkeypatch, caplog, is_interrupted):
    task, seen = declare(app, max_attempts=1)
    with app.testing(config=QueueConfig(max_payload_bytes=2 * MAX_BATCH_BYTES)) as queue:
        task.enqueue("x" * MAX_BATCH_BYTES)
        failure = Failure(queue.lease_next(app.scope, "parse", worker_id="w"), "down")
        with monkeypatch.context() as patch, suppress(SystemExit):
            if is_interrupted:
                patch.setattr(reactions, "enqueue_with", lambda *_: sys.exit())
            reactions.store_failure(queue, JobSpec("mark_failed"), failure)
        assert rows(queue) == ([1, 1] if is_interrupted else [0, 0])
        queue.run_due()
    assert reasons(seen) == ["attempts"]
    assert "could not enqueue" not in caplog.text


def test_missing_payload_row_stands_for_the_dead_jobs_payload(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        task.enqueue("bad")
        with full_backlog(app):
            queue.run_due()
            [(key, _)] = queue.data(PAYLOADS_FAMILY).scan()
            with queue.transaction() as tx:
                tx.delete(PAYLOADS_FAMILY, key)
        queue.run_due()
    assert [each[0] for each in seen] == ["bad"]


def test_owner_exempts_only_one_postponed_payload():
    puts = [DataWrite(row_key(PAYLOADS_FAMILY, key), bytes(MAX_BATCH_BYTES)) for key in (b"first", b"second")]
    _transaction_size([], [], puts[:1], 0)
    with pytest.raises(PayloadTooLarge, match="the transaction"):
        _transaction_size([], [], puts, 0)


def test_only_one_postponed_payload_is_exempt_from_a_transactions_size(app):
    with app.testing(config=QueueConfig(max_payload_bytes=MAX_BATCH_BYTES)) as queue, queue.transaction() as tx:
        tx.put(PAYLOADS_FAMILY, b"first", bytes(MAX_BATCH_BYTES))
        with pytest.raises(PayloadTooLarge, match="the transaction"):
            tx.put(PAYLOADS_FAMILY, b"second", bytes(MAX_BATCH_BYTES))


def test_crash_with_a_refused_guard_gets_its_reaction_after_a_long_outage(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing(config=QueueConfig(purge_after_secs=60)) as queue:
        job_id = task.enqueue("bad").job_id
        with full_backlog(app):
            crash(app, queue)
            reclaim(queue)
        queue.clock.advance(DAY_SECS)
        queue.reap_expired()
        queue.run_due()
    assert [each[2] for each in seen] == [job_id]


def run_jobs_command(*arguments, **options):
    result = CliRunner().invoke(telha, ["jobs", *map(str, arguments)], catch_exceptions=False, **options)
    assert result.exit_code == 0, result.output
    return result


def test_export_includes_postponed_reactions_or_warns(served_directory):
    def export(*options):
        result = run_jobs_command("export", "--path", served_directory, *options)
        lines = {json.loads(line)["kind"]: line for line in result.stdout.splitlines()}
        return lines, "wait for room in a backlog" in result.stderr

    with closing(App(served_directory)) as app:
        task, seen = declare(app, max_attempts=1)
        dead, _ = task.enqueue("bad"), task.enqueue("running")
        with full_backlog(app), pytest.raises(WorkerLost):
            run_due(app.queue, app.tasks, lost_at="leased", lost_after=1)
        assert export()[0].keys() == {"parse", "blocker", "mark_failed"}
        assert export("--kind", "mark_failed") == ({}, True)
        assert export("--scope", "other") == export("--state", "completed") == ({}, False)
        [line] = export("--state", "pending")[0].values()
        assert json.loads(line)["scope"] == "app"
        run_jobs_command("enqueue", "--jsonl", "-", "--path", served_directory, input=line)
        assert [job.priority for job in app.queue.list(kinds="mark_failed")] == [7]
        run_due(app.queue, app.tasks)  # the copy has the key of the postponed job, so only one of them runs
    assert seen == [("bad", app.scope, dead.job_id, "attempts", "OSError: unreadable")]


@pytest.fixture
def with_token(served_directory):
    """A function that returns an app whose token has only the app's scope, and the owner's app."""
    address = f"unix:{served_directory}/telha.sock"
    with ExitStack() as stack:

        def open_apps(*permissions):
            token = Tokens(served_directory).create("worker", [Scope.named("app")], set(permissions))
            return [stack.enter_context(closing(App(address, token=each))) for each in (token, None)]

        yield open_apps


@pytest.mark.parametrize("max_attempts", [1, 5])
def test_token_needs_only_lease_and_enqueue(with_token, max_attempts):
    app, owner = with_token(LEASE, ENQUEUE)
    _, seen = declare(app)
    owner.enqueue("parse", {"name": "permanent"}, max_attempts=max_attempts)
    with full_backlog(owner):
        assert app.worker().run(until_idle=True) == 0
        assert (seen, rows(owner.queue)) == ([], [1, 1])
    assert app.worker().run(until_idle=True) == 0
    assert (reasons(seen), rows(owner.queue)) == (["not_retryable"], [0, 0])


def test_token_that_also_reads_reacts_to_a_crash(with_token):
    app, owner = with_token(LEASE, ENQUEUE, READ)
    task, seen = declare(app, max_attempts=1)
    task.enqueue("bad")
    with full_backlog(owner):
        with pytest.raises(WorkerLost):
            run_due(app.queue, app.tasks, scope=app.scope, lost_at="leased")
        reclaim(owner.queue)
        run_due(app.queue, app.tasks, scope=app.scope)
    run_due(app.queue, app.tasks, scope=app.scope)
    assert reasons(seen) == ["poison"]


@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.parametrize(
    ("permissions", "may_read", "may_write"),
    [
        ([LEASE, ENQUEUE], True, True),
        ([LEASE], True, False),
        ([ENQUEUE], False, False),
        ([READ, WRITE], True, False),
    ],
)
def test_rows_grant_no_more_than_their_jobs(with_token, family, permissions, may_read, may_write):
    def write(key):
        with app.queue.transaction() as tx:
            tx.put(family, key, b"")

    def is_allowed(call, key):
        with suppress(PermissionDenied):
            call(key)
            return True
        return False

    app, _ = with_token(*permissions)
    for call, expected in (app.queue.data(family).scan, may_read), (write, may_write):
        assert is_allowed(call, app.scope.key) == expected
        assert not is_allowed(call, Scope.named("other").key)
    assert not is_allowed(app.queue.data(family).scan, b"")
