"""The result backend, without a worker."""

import copy
from contextlib import ExitStack
from datetime import timedelta
from uuid import uuid4

import pytest
from celery import Celery, exceptions, states
from celery.app.task import Context

from telha_queue import JobState
from telha_queue.contrib.celery.chords import Chord
from telha_queue.contrib.celery.location import Location
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.testing import memory_queue
from tests.contrib.celery.support import client_app

pytestmark = pytest.mark.quick


@pytest.fixture
def jobs(clock, monkeypatch):
    """The queue behind every URL."""
    with memory_queue(clock=clock) as queue:
        monkeypatch.setattr(Location, "open", lambda *_: queue)
        yield queue


def new_app(**settings):
    return Celery(backend="telha:///unused", changes=settings, set_as_current=False)


def rows(queue):
    return [len(queue.data(family).scan(limit=1000)) for family in ("celery.results", "celery.results.expiry")]


@pytest.mark.parametrize("expires", [60, timedelta(minutes=1)])
def test_results_expire_and_writers_delete_them(jobs, clock, expires):
    backend = new_app(result_expires=expires).backend
    for n in range(250):
        backend.mark_as_done(f"old{n}", n)
    clock.advance(secs=59)
    assert backend.get_result("old7") == 7
    clock.advance(secs=1)
    assert backend.get_state("old7") == states.PENDING
    backend = new_app(result_expires=expires).backend
    for n in range(3):
        backend.mark_as_done(f"new{n}", n)
    assert rows(jobs) == [3, 3]


def test_update_restarts_the_lifetime(jobs, clock):
    backend = new_app(result_expires=60).backend
    backend.mark_as_started("a")
    clock.advance(secs=30)
    backend.mark_as_done("a", 1)
    clock.advance(secs=30)
    backend.cleanup()
    assert backend.get_result("a") == 1
    clock.advance(secs=30)
    backend.cleanup()
    assert rows(jobs) == [0, 0]


@pytest.mark.parametrize("expires", [None, 0])
def test_no_expiry_and_forget(jobs, clock, expires):
    backend = new_app(result_expires=expires).backend
    backend.mark_as_done("a", 1)
    clock.advance(secs=10**8)
    backend.cleanup()
    assert copy.copy(backend).get_result("a") == 1
    backend.forget("a")
    assert rows(jobs) == [0, 0]


def test_get_polls_promptly_and_times_out(jobs, monkeypatch):
    app, pauses = new_app(), []
    with pytest.raises(exceptions.TimeoutError):
        app.AsyncResult("a").get(timeout=0.01)
    monkeypatch.setattr("time.monotonic", lambda: sum(pauses))
    monkeypatch.setattr("time.sleep", pauses.append)
    meta = app.backend.wait_for(
        "a", interval=0.5, on_interval=lambda: sum(pauses) > 5 and app.backend.mark_as_done("a", 1)
    )
    assert meta["result"] == 1
    assert (pauses[0], max(pauses)) == (0.001, 0.1)


def test_chord_counts_a_redelivered_part_once(jobs):
    chord = Chord(ExpiringStore(jobs, "chords"), b"group")
    chord.set_size(2)
    for _ in range(2):
        chord.add_part("a", b"1")
    assert not chord.is_complete()
    chord.add_part("b", b"2")
    assert chord.is_complete()


def test_added_members_are_not_counted_until_the_last_has_finished(jobs, monkeypatch):
    chord, counts, count = Chord(ExpiringStore(jobs, "chords"), b"group"), [], Chord._count
    monkeypatch.setattr(Chord, "_count", lambda *args: counts.append(1) or count(*args))
    chord.set_size(0)
    for task_id in "abc":
        chord.add_member(task_id, is_task=True)
    for task_id in "bac":
        assert (chord.is_complete(), counts) == (False, [])
        chord.add_part(task_id, b"")
    assert chord.is_complete()


@pytest.fixture
def complete_chord(jobs):
    chord = Chord(ExpiringStore(jobs, "chords"), b"group")
    chord.set_size(2)
    chord.add_part("a", b"1")
    chord.add_part("b", b"2")
    yield chord
    assert jobs.list() == jobs.data("chords").scan() == jobs.data("chords.expiry").scan() == []


def finish(chord, task_id):
    with chord.finishing(task_id) as contents:
        return contents and contents.parts


def test_redelivered_task_starts_the_body_if_the_first_delivery_died(complete_chord, clock, monkeypatch):
    monkeypatch.setattr("time.sleep", lambda secs: clock.advance(secs=secs))
    with pytest.raises(SystemExit), complete_chord.finishing("a"):
        raise SystemExit
    assert [finish(complete_chord, task_id) for task_id in "baba"] == [None, [b"1", b"2"], None, None]


def test_redelivered_task_waits_for_a_first_delivery_that_is_alive(complete_chord, monkeypatch):
    with ExitStack() as first_delivery:
        assert first_delivery.enter_context(complete_chord.finishing("a")).parts == [b"1", b"2"]
        monkeypatch.setattr("time.sleep", lambda _: first_delivery.close())
        assert finish(complete_chord, "a") is None


def test_a_group_keeps_fetched_results_after_they_expire(jobs, clock):
    app = new_app(result_expires=60)
    group = app.GroupResult("outer", [app.AsyncResult("a"), app.GroupResult("inner", [app.AsyncResult("b")])])
    app.backend.mark_as_done("a", 1)
    app.backend.mark_as_done("b", 2)
    assert group.get(timeout=0) == [1, [2]]
    clock.advance(secs=60)
    assert group.get(timeout=0) == [1, [2]]


@pytest.mark.parametrize("expires", [60, None])
def test_only_rpc_replies_expire(jobs, clock, expires):
    with client_app("telha:///unused") as app:
        app.backend_cls, app.conf.result_expires, name = "rpc://", expires, str(uuid4())
        app.backend.mark_as_done("a", 1, request=Context(reply_to=name))
        app.send_task("add", queue=name)
        with app.producer_or_acquire() as producer:
            producer.publish("not a result", routing_key="orders", correlation_id="a")
    lifetimes_us = {
        job.kind: job.expires_at and job.expires_at - jobs.now_us() for job in jobs.list(None, state=JobState.PENDING)
    }
    assert lifetimes_us == {f"{name}:message": expires and 60_000_000, f"{name}:add": None, "orders:message": None}
