"""The backend as Django's Tasks API presents it, with a worker in this process."""

import asyncio
import json
import sys
from datetime import datetime, timedelta
from functools import partial
from uuid import UUID, uuid4

import pytest
from django.db import connection, connections, transaction
from django.test import override_settings
from django.utils import timezone
from shop import tasks
from shop.models import Order

from telha_queue import JobState, Scope
from telha_queue.contrib.django import TaskAborted, TelhaBackend
from telha_queue.contrib.django.framework import InvalidTask, TaskResultDoesNotExist, base, signals
from telha_queue.errors import PayloadTooLarge

each_location = pytest.mark.parametrize("location", ["directory", "server", "postgres"], indirect=True)
on_postgres = pytest.mark.parametrize(("location", "database"), [("postgres", "postgres")], indirect=True)


@pytest.fixture(autouse=True)
def clear_calls():
    tasks.calls.clear()


def work(backend, *queue_names):
    with backend.create_worker(queue_names, concurrency=1, worker_id="worker-1") as worker:
        assert worker.wait_idle()


def finish(backend, result):
    work(backend)
    result.refresh()
    return result


@pytest.fixture
def sent():
    """The task signals sent during the test: name, status and the type of the exception being handled."""
    events = []

    def record(name, sender, task_result, **kwargs):
        events.append((name, task_result.status, sys.exc_info()[0]) if sender is TelhaBackend else sender)

    receivers = {name: partial(record, name) for name in ("enqueued", "started", "finished")}
    for name, receiver in receivers.items():
        getattr(signals, f"task_{name}").connect(receiver)  # weakly, so until the fixture ends
    yield events
    receivers.clear()


@each_location
def test_result_follows_the_job(backend, sent):
    before = timezone.now() - timedelta(seconds=1)
    result = tasks.echo.enqueue((1, "é\udcff"), b"bytes", keys={1: None})
    assert (result.status, result.attempts, result.started_at, result.finished_at) == ("READY", 0, None, None)
    assert (result.args, result.kwargs) == ([[1, "é\udcff"], "bytes"], {"keys": {"1": None}})
    assert tasks.echo.get_result(result.id) == result

    finish(backend, result)
    assert (result.status, result.errors, result.worker_ids) == ("SUCCESSFUL", [], ["worker-1"])
    assert result.return_value == [result.args, result.kwargs]
    assert before < result.enqueued_at <= result.started_at == result.last_attempted_at <= result.finished_at
    assert sent == [("enqueued", "READY", None), ("started", "RUNNING", None), ("finished", "SUCCESSFUL", None)]
    [job] = backend.queue.list()
    assert (job.scope, job.kind, job.group) == (Scope.named("django"), "default:shop.tasks.echo", None)


@each_location
def test_large_arguments_and_return_value(backend):
    text = "x" * 100_000
    assert finish(backend, tasks.echo.enqueue(text)).return_value == [[text], {}]


def test_async_api_and_task(backend, database):
    result = asyncio.run(tasks.create_order.aenqueue("book"))
    work(backend)
    asyncio.run(result.arefresh())
    assert result.return_value == result.id
    assert asyncio.run(tasks.create_order.aget_result(result.id)) == result
    assert Order.objects.get().item == "book"


def test_priority_queue_name_and_run_after(backend):
    later, past = timezone.now() + timedelta(hours=1), datetime.fromisoformat("1960-01-01T00:00+02:00")
    variants = [tasks.echo.using(priority=priority) for priority in (-100, 0, 100, 0)]
    variants += [tasks.echo.using(run_after=later), tasks.echo.using(queue_name="mail", run_after=past)]
    results = [variant.enqueue(number) for number, variant in enumerate(variants)]
    tasks.send_mail.enqueue()
    work(backend, "default")
    assert tasks.calls == [(2,), (1,), (3,), (0,)]
    work(backend, "mail")
    assert tasks.calls[4:] == ["mail", (5,)]
    assert [backend.get_result(result.id).task for result in results] == variants
    [waiting] = backend.queue.list(state=JobState.PENDING)
    assert waiting.not_before == round(later.timestamp() * 1e6)
    backend.queue.reschedule(backend.scope, waiting.job_id, priority=0)
    assert backend.get_result(results[4].id).task.priority == 100


def test_naive_times_without_use_tz(backend):
    with override_settings(USE_TZ=False):
        result = finish(backend, tasks.echo.using(run_after=datetime.now()).enqueue())
        assert result.task.run_after <= result.started_at <= datetime.now()


@each_location
def test_exception_fails_the_task_at_once(backend, sent):
    for error in (tasks.OutOfStock, ConnectionError, SystemExit):
        result = finish(backend, tasks.fail.enqueue(error.__name__, "timed out"))
        assert (result.status, result.attempts, result.finished_at is None) == ("FAILED", 1, False)
        [recorded] = result.errors
        assert recorded.exception_class is error
        assert recorded.traceback.startswith("Traceback")
        assert recorded.traceback.endswith(f"{error.__name__}: timed out\n")
        assert sent[-1] == ("finished", "FAILED", error)


def test_long_traceback_keeps_both_ends(backend):
    [error] = finish(backend, tasks.fail.enqueue("ValueError", "\0\udcff" + "é" * 9000 + "end")).errors
    assert error.exception_class is ValueError
    assert "in fail" in error.traceback
    assert error.traceback.endswith("éend\n")


def test_unstorable_return_value_fails_the_task(backend, sent):
    for name, error in {"object": TypeError, "nan": ValueError, "huge": PayloadTooLarge}.items():
        result = finish(backend, tasks.return_invalid.enqueue(name))
        assert (result.status, result.errors[0].exception_class) == ("FAILED", error)
        assert sent[-1] == ("finished", "FAILED", error)


def test_retry_on_and_max_attempts(location, configure, sent):
    backend = configure(**location, RETRY_ON=[OSError], MAX_ATTEMPTS=2)
    result = finish(backend, tasks.fail.enqueue("ConnectionError"))
    assert (result.status, result.attempts, len(result.errors), result.finished_at) == ("READY", 1, 1, None)
    backend.queue.reschedule(backend.scope, UUID(result.id), delay_secs=0)
    finish(backend, result)
    assert (result.status, result.attempts) == ("FAILED", 2)
    assert [error.exception_class for error in result.errors] == [ConnectionError] * 2
    assert result.started_at < result.last_attempted_at
    assert [event[0] for event in sent] == ["enqueued", "started", "started", "finished"]

    backend.queue.retry(backend.scope, UUID(result.id))
    result.refresh()
    assert (result.status, result.attempts, len(result.errors), result.finished_at) == ("READY", 2, 2, None)


def test_max_attempts_applies_to_a_job_that_was_enqueued_without_it(location, configure, sent):
    configure(**location)
    result = tasks.fail.enqueue("ConnectionError")
    finish(configure(**location, RETRY_ON=[OSError], MAX_ATTEMPTS=1), result)
    assert (result.status, [event[0] for event in sent]) == ("FAILED", ["enqueued", "started", "finished"])


def test_context_counts_attempts(location, configure):
    backend = configure(**location, MAX_ATTEMPTS=20)
    result = finish(backend, tasks.succeed_on_attempt.enqueue(3))
    assert result.return_value == {"id": result.id, "status": "RUNNING", "errors": 2}

    result = finish(backend, tasks.succeed_on_attempt.enqueue(20, "long " * 1000))
    assert backend.queue.get(backend.scope, UUID(result.id)).events_dropped
    assert (result.status, result.attempts) == ("SUCCESSFUL", 20)

    result = finish(backend, tasks.snooze_once.enqueue())
    assert (result.status, result.attempts, result.errors) == ("SUCCESSFUL", 2, [])


def test_cancellation_and_lost_worker(location, configure):
    backend = configure(**location, MAX_ATTEMPTS=1)
    cancelled, lost = tasks.echo.enqueue(), tasks.echo.enqueue()
    backend.queue.cancel(backend.scope, UUID(cancelled.id), "duplicate")
    lease = backend.queue.lease_next(backend.scope, worker_id="gone")
    lost.refresh()
    assert (lost.status, lost.worker_ids) == ("RUNNING", ["gone"])
    backend.queue.reap_expired(lease.lease_deadline + 1)
    for result, reason in (cancelled, "duplicate"), (lost, "lease of gone expired"):
        result.refresh()
        [error] = result.errors
        assert (result.status, error.exception_class) == ("FAILED", TaskAborted)
        assert reason in error.traceback


def test_failing_receiver_does_not_change_the_outcome(backend):
    def receiver(**kwargs):
        raise RuntimeError

    for signal in signals.task_started, signals.task_finished:
        signal.connect(receiver)
    try:
        assert finish(backend, tasks.echo.enqueue()).status == "SUCCESSFUL"
    finally:
        for signal in signals.task_started, signals.task_finished:
            signal.disconnect(receiver)


def test_rejected_enqueue_stores_nothing(location, configure, sent):
    configure(**location)
    with pytest.raises(TypeError, match="Unsupported type"):
        tasks.echo.enqueue(timezone.now())
    with pytest.raises(PayloadTooLarge):
        tasks.echo.enqueue("x" * 2**21)
    with pytest.raises(InvalidTask, match=r"could not find shop\.tasks\.plain_function"):
        base.task(tasks.plain_function).enqueue()
    with pytest.raises(InvalidTask, match="run_after must be at most ten years"):
        tasks.echo.using(run_after=timezone.now() + timedelta(days=4000)).enqueue()
    backend = configure(["other"], **location)
    with pytest.raises(InvalidTask, match="Queue 'default' is not valid"):
        tasks.echo.enqueue()
    assert backend.queue.list() == sent == []


def test_missing_results(backend, location, configure):
    call = json.dumps({"task": "shop.tasks.echo", "args": [], "kwargs": {}}).encode()
    elsewhere = backend.queue.enqueue(Scope.named("other"), "default:task", call)
    foreign = backend.queue.enqueue(backend.scope, "ingest", b"report.pdf")
    for result_id in ("123", 123, "", uuid4(), elsewhere.job_id, foreign.job_id):
        with pytest.raises(TaskResultDoesNotExist):
            backend.get_result(result_id)
    work(backend)
    assert backend.queue.counts()[JobState.PENDING] == 2

    in_removed_queue = tasks.send_mail.enqueue()
    with pytest.raises(TaskResultDoesNotExist):
        configure(["default"], **location).get_result(in_removed_queue.id)


def test_payload_cannot_import_or_call_anything_else(backend, tmp_path, monkeypatch):
    (tmp_path / "never_imported.py").write_text("def run(): ...")
    monkeypatch.syspath_prepend(tmp_path)
    names = ["shop.tasks.plain_function", "shop.tasks.echo.func", "shop.tasks.Order", "never_imported.run", "", "."]
    calls = [{"task": name, "args": [], "kwargs": {}} for name in names]
    call = {"task": "shop.tasks.echo", "args": [], "kwargs": {}}
    malformed = [
        None,
        [],
        {},
        call | {"task": 1},
        call | {"args": "ab"},
        call | {"kwargs": []},
        call | {"run_after": 1},
    ]
    for payload in [*(json.dumps(each).encode() for each in calls + malformed), b"\xff", b"[" * 100_000]:
        backend.queue.enqueue(backend.scope, "default:task", payload)
    work(backend)
    assert tasks.calls == []
    assert "never_imported" not in sys.modules
    unknown, dead = (backend.queue.list(state=state) for state in (JobState.PENDING, JobState.DEAD))
    assert ["is not a task in an imported module" in job.last_error for job in unknown] == [True] * len(names)
    assert [job.last_error.startswith("BadPayload") for job in dead] == [True] * (len(malformed) + 2)


def test_task_under_another_name(backend):
    assert finish(backend, tasks.renamed.enqueue()).return_value == "found"


@pytest.mark.quick
def test_on_commit(backend, database):
    for is_rolled_back in True, False:
        with transaction.atomic():
            transaction.on_commit(partial(tasks.echo.enqueue, is_rolled_back))
            assert backend.queue.list() == []
            transaction.set_rollback(is_rolled_back)
    work(backend)
    assert tasks.calls == [(False,)]


@on_postgres
def test_enqueue_joins_the_transaction(location, database, configure):
    backend = configure(**location, DATABASE="default")
    results = []
    for is_rolled_back in True, False:
        with transaction.atomic():
            results.append(tasks.echo.enqueue("x" * 5000))
            assert backend.queue.list() == []
            transaction.set_rollback(is_rolled_back)
    with pytest.raises(TaskResultDoesNotExist):
        results[0].refresh()
    assert backend.get_result(results[1].id) == results[1]
    assert finish(backend, tasks.echo.enqueue("autocommit")).status == "SUCCESSFUL"
    assert len(tasks.calls) == 2


@on_postgres
def test_stale_connections_are_replaced(backend, database, monkeypatch):
    def next_pid():
        result = tasks.backend_pid.enqueue()
        backend.queue.wait(backend.scope, UUID(result.id), 20)
        return backend.get_result(result.id).return_value

    monkeypatch.setitem(connections.settings["default"], "CONN_HEALTH_CHECKS", False)
    with backend.create_worker(concurrency=1):
        assert next_pid() != next_pid()
        monkeypatch.setitem(connections.settings["default"], "CONN_MAX_AGE", None)
        pid = next_pid()
        assert next_pid() == pid
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_terminate_backend(%s, 20000)", [pid])
        monkeypatch.setitem(connections.settings["default"], "CONN_MAX_AGE", 0)  # leaves no connection open
        assert next_pid() != pid
