"""Celery's features, on one prefork worker that runs with its default flags."""

import os
from datetime import UTC, datetime, timedelta

import pytest
from celery import chain, chord, group
from celery.exceptions import ChordError, NotRegistered, TaskRevokedError
from kombu.exceptions import EncodeError

from telha_queue import JobState
from telha_queue.search import JobFilter
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.support import CONTROL_SCOPE, SCOPE, STORES, open_broker, run_worker, wait_until
from tests.contrib.celery.tasks import add, echo, fail, flaky, recruit, repeat

NODE = f"celery@{os.uname().nodename}"


@pytest.fixture(scope="module", params=STORES)
def broker(request):
    with open_broker(request.param, request) as broker, run_worker(broker):
        wait_until(broker.queue.workers)
        yield broker


@pytest.fixture(autouse=True)
def current_app(app):
    """The shared tasks use the current app."""


def get(result):
    return result.get(timeout=TIMEOUT_SECS)


def job_of(broker, result):
    [job] = broker.queue.search(JobFilter(SCOPE, header=f"task_id={result.id}")).jobs
    return job


@pytest.mark.quick
def test_result_and_completed_job(broker):
    result = add.delay(2, 3)
    assert get(result) == 5
    job = broker.queue.wait(SCOPE, job_of(broker, result).job_id, TIMEOUT_SECS)
    assert (job.kind, job.state, job.attempts) == ("celery:add", JobState.COMPLETED, 0)


@pytest.mark.quick
def test_worker_is_listed(broker):
    [worker] = broker.queue.workers(SCOPE)
    assert worker.worker_id.rpartition("/")[2].startswith("celery@")


def test_exception():
    with pytest.raises(ValueError, match="no good"):
        get(fail.delay())


def test_oversized_result_fails_the_task():
    with pytest.raises(EncodeError, match="max_payload_bytes"):
        get(repeat.delay("x", 2**21))


def test_unknown_task_is_dead(app, broker):
    result = app.send_task("unknown")
    with pytest.raises(NotRegistered):
        get(result)
    assert broker.queue.wait(SCOPE, job_of(broker, result).job_id, TIMEOUT_SECS).state == JobState.DEAD


def test_retry():
    assert get(flaky.delay()) == 2


def test_eta_waits_in_the_queue(broker):
    eta = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=1)
    later = add.apply_async((1, 1), eta=eta)
    assert get(add.apply_async((1, 2), countdown=0.1)) == 3
    job = job_of(broker, later)
    assert (job.state, job.lease_generation, job.not_before) == (JobState.PENDING, 0, eta.timestamp() * 1_000_000)


def test_expired_task_is_revoked():
    with pytest.raises(TaskRevokedError, match="expired"):
        get(add.apply_async((1, 1), countdown=0.1, expires=0.05))


def test_chain():
    assert get(chain(add.s(1, 1), add.s(2), add.s(3))()) == 7


def test_failure_ends_a_chain():
    with pytest.raises(ValueError, match="no good"):
        get(chain(add.s(1, 1), fail.s(), add.s(3))())


def test_group():
    assert get(group(add.s(n, n) for n in range(20))()) == list(range(0, 40, 2))


def test_chord_keeps_order_runs_its_body_once_and_leaves_nothing(broker):
    result = chord((add.s(n, n) for n in range(30)), echo.s())()
    assert get(result) == list(range(0, 60, 2))
    job_of(broker, result)
    wait_until(lambda: not broker.queue.list(CONTROL_SCOPE, kinds="chord-claim"))
    assert broker.queue.data("celery.chords").scan() == []


def test_nested_chords():
    inner = chord([echo.s([1]), echo.s([2])], echo.s())
    ends_in_group = echo.s(1) | group(add.s(1), add.s(2))
    assert get(chord([inner, ends_in_group, echo.s(4)], echo.s())()) == [[[1], [2]], [2, 3], 4]


def test_chord_with_ignored_results():
    assert get(chord([add.s(1, n).set(ignore_result=True) for n in (1, 2)], echo.s())()) == [2, 3]


def test_nested_chord_with_ignored_results():
    quiet = [add.s(n).set(ignore_result=True) for n in (1, 2)]
    header = [echo.s(0).set(ignore_result=True), echo.s(1) | group(quiet)]
    assert get(chord(header, echo.s())()) == [0, [2, 3]]


def test_add_to_chord():
    assert sorted(get(chord([recruit.s(), echo.s(2)], echo.s())())) == [1, 2, 10]


def test_failed_part_fails_the_chord():
    with pytest.raises(ChordError, match="no good"):
        chord([add.s(1, 1), fail.s()], echo.s())().get(timeout=TIMEOUT_SECS, follow_parents=False)


def test_inspect_hides_the_secret(app, broker):
    inspect = app.control.inspect([NODE], timeout=TIMEOUT_SECS)
    assert inspect.ping() == {NODE: {"ok": "pong"}}
    reports = repr((inspect.stats(), inspect.conf(), inspect.report()))
    assert "telha" in reports
    assert (app.connection().info()["password"] or "no secret") not in reports


def test_revoke_reaches_a_task_that_waits_in_the_queue(app, broker):
    result = add.apply_async((1, 1), countdown=3600)
    app.control.revoke(result.id, destination=[NODE], reply=True, timeout=TIMEOUT_SECS)
    job = broker.queue.reschedule(SCOPE, job_of(broker, result).job_id, delay_secs=0)
    assert broker.queue.wait(SCOPE, job.job_id, TIMEOUT_SECS).state == JobState.COMPLETED
    with pytest.raises(TaskRevokedError):
        get(result)


def test_add_consumer_finds_waiting_tasks(app):
    result = add.apply_async((1, 1), queue="extra")
    app.control.add_consumer("extra")
    assert get(result) == 2


def test_events(app):
    events = []
    with app.connection() as connection:
        receiver = app.events.Receiver(connection, handlers={"*": events.append})
        receiver.capture(limit=1, timeout=TIMEOUT_SECS)
    assert [(event["type"], event["hostname"]) for event in events[:1]] == [("worker-heartbeat", NODE)]
