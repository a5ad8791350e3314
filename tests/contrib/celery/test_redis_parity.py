"""Behaviour that applications know from Celery's Redis backend and broker."""

import gc
import re
import subprocess
import sys
import weakref
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest
from celery import Celery, chord, group, signals, states
from celery.canvas import Signature, StampingVisitor
from celery.contrib.migrate import migrate_tasks

from telha_queue import Scope
from telha_queue.contrib.celery.chords import KEEP_SECS, Chord
from telha_queue.contrib.celery.location import Location
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.testing import memory_queue


@pytest.fixture(autouse=True)
def jobs(clock, monkeypatch):
    with memory_queue(clock=clock) as queue:
        monkeypatch.setattr(Location, "open", lambda *_: queue)
        yield queue


@pytest.fixture
def sent():
    """Records each published task as the request that a worker would see."""
    requests = []

    def record(body, headers, **_):
        args, _, embedded = body
        fields = {name: headers[name] for name in ("id", "group", "group_index")}
        requests.append(SimpleNamespace(args=tuple(args), **embedded, **fields))

    signals.after_task_publish.connect(record)
    yield requests
    signals.after_task_publish.disconnect(record)


def new_app(**settings):
    return Celery(broker="telha:///unused", backend="telha:///unused", changes=settings, set_as_current=False)


def finish(app, requests):
    for value, request in enumerate(list(requests)):
        app.backend.on_chord_part_return(request, states.SUCCESS, value)


@pytest.mark.quick
def test_generator_header_is_published_as_it_is_produced_and_counted_once(sent, monkeypatch):
    app, published, counts, count = new_app(), [], [], Chord._count
    monkeypatch.setattr(Chord, "_count", lambda *args: counts.append(1) or count(*args))
    chord((published.append(len(sent)) or app.signature("part") for _ in range(10)), app.signature("body"), app=app)()
    assert published[3] >= 1  # Celery itself reads this far ahead
    assert published[-1] >= 6
    finish(app, sent)
    assert [request.args for request in sent[10:]] == [(list(range(10)),)]
    assert len(counts) == 2


@pytest.mark.parametrize("inner", [list, iter])
@pytest.mark.parametrize("is_lazy", [True, False])
def test_generator_of_groups_gives_nested_results_in_order(sent, monkeypatch, inner, is_lazy):
    app, published = new_app(), []
    orders = [[f"{order}.{item}" for item in range(order % 4)] for order in range(1, 20)]
    if not is_lazy:
        monkeypatch.setattr("telha_queue.contrib.celery.backend._header_being_run", lambda _: None)

    def header():
        yield app.signature("part", ["first"])
        for order in orders:
            published.append(len(sent))
            yield group(inner([app.signature("part", [item]) for item in order]), app=app)

    chord(header(), app.signature("body"), app=app)()
    assert (published[10] > 0) == is_lazy
    for request in sent[::-1]:
        app.backend.on_chord_part_return(request, states.SUCCESS, *request.args)
    assert sent[-1].args == (["first", *orders],)


@pytest.mark.parametrize(("last", "expected"), [("task", [0, 1]), ("group", [0, [1, 2]]), ("chain", [0, 1])])
def test_generator_header_finishes(sent, last, expected):
    app = new_app()
    a, b, c = map(app.signature, "abc")
    members = (a, {"task": b, "group": group(b, c, app=app), "chain": b | c}[last])
    chord((member for member in members), app.signature("body"), app=app)()
    if last == "chain":  # the worker that ran b publishes c
        app.signature(sent.pop().chain[0]).delay()
    finish(app, sent)
    assert sent[-1].args == (expected,)


def test_size_of_an_inner_group_does_not_finish_the_chord(sent):
    """Celery 5.5 reports the size of a group that ends a chain as the size of the enclosing chord."""
    app = new_app()

    def report(request):
        app.backend.set_chord_size(request.group, 1)
        app.backend.on_chord_part_return(request, states.SUCCESS, *request.args)

    def header():
        yield from (app.signature("part", [value]) for value in range(10))
        report(sent[0])

    chord(header(), app.signature("body"), app=app)()
    for request in sent[:0:-1]:
        assert len(sent) == 10
        report(request)
    assert [request.args for request in sent[10:]] == [(list(range(10)),)]


@pytest.mark.parametrize("last", ["task", "chain", "chord"])
def test_chain_that_fails_before_its_group_fails_the_chord(sent, last):
    app = new_app()
    app.task(name="body", shared=False, typing=False)(finish)
    a, b, c, d = map(app.signature, "abcd")
    member = {"task": c, "chain": c | d, "chord": chord([c], d, app=app)}[last]
    result = chord([app.signature("part"), a | group(b, member, app=app)], app.signature("body"), app=app)()
    finish(app, sent[:1])
    app.backend.mark_as_failure(sent[1].id, ValueError(), request=sent[1])
    assert "raised ValueError" in str(result.result)


@pytest.mark.quick
def test_body_that_cannot_be_published_is_a_callback_error(sent, monkeypatch):
    app = new_app()
    app.task(name="body", shared=False, typing=False)(finish)
    result = chord([app.signature("part")], app.signature("body"), app=app)()
    monkeypatch.setattr(Signature, "delay", lambda *_: 1 / 0)
    finish(app, sent)
    assert str(result.result).startswith("Callback error: ZeroDivisionError")


@pytest.mark.parametrize(("expires", "is_kept"), [(None, False), (2 * KEEP_SECS, True), (0, True)])
def test_chord_expires_extends_the_lifetime(sent, clock, expires, is_kept):
    app = new_app(result_chord_expires=expires)
    chord([app.signature("part")], app.signature("body"), app=app)()
    clock.advance(secs=KEEP_SECS)
    finish(app, sent)
    assert len(sent) == 1 + is_kept


@pytest.mark.quick
@pytest.mark.parametrize(("expires", "state"), [(None, "PENDING"), (timedelta(hours=1), "FAILURE"), (0, "FAILURE")])
def test_failures_have_their_own_lifetime(clock, expires, state):
    backend = new_app(result_expires=60, result_failure_expires=expires).backend
    backend.mark_as_done("done", 1)
    backend.mark_as_failure("failed", ValueError())
    clock.advance(secs=60)
    assert (backend.get_state("done"), backend.get_state("failed")) == ("PENDING", state)


@pytest.mark.parametrize("is_group", [False, True])
def test_on_message_reports_each_state_once(is_group, monkeypatch):
    app, messages = new_app(), []
    updates = iter([(1, "PROGRESS"), None, (2, "PROGRESS"), (ValueError(), "RETRY"), None, (3, "SUCCESS")])
    result = app.GroupResult("group", [app.AsyncResult("a")]) if is_group else app.AsyncResult("a")

    def update(_secs):
        if change := next(updates):
            app.backend.store_result("a", *change)

    monkeypatch.setattr("time.sleep", update)
    assert result.get(on_message=messages.append) == ([3] if is_group else 3)
    assert [message["status"] for message in messages] == ["PROGRESS", "PROGRESS", "RETRY", "SUCCESS"]


@pytest.mark.parametrize(("is_ordered", "values"), [(True, ["a", "b", "c"]), (False, ["c", "b", "a"])])
def test_unordered_chord_lists_results_as_they_arrive(sent, clock, is_ordered, values):
    app = new_app(result_backend_transport_options={"result_chord_ordered": is_ordered})
    chord([app.signature("part") for _ in range(3)], app.signature("body"), app=app)()
    for request, value in zip(sent[::-1], "cba", strict=True):
        clock.advance(secs=1)
        app.backend.on_chord_part_return(request, states.SUCCESS, value)
    assert sent[-1].args == (values,)


@pytest.mark.parametrize("collect", [list, lambda members: (member for member in members)])
def test_header_can_repeat_a_frozen_signature(sent, collect):
    app = new_app()
    frozen = app.signature("part")
    frozen.freeze()
    chord(collect([frozen, app.signature("other"), frozen]), app.signature("body"), app=app)()
    parts = list(sent)
    assert parts[0].id == parts[2].id
    finish(app, parts[:2])
    finish(app, parts[:2])  # redelivered
    assert sent == parts
    app.backend.on_chord_part_return(parts[2], states.SUCCESS, 2)
    assert [request.args for request in sent[3:]] == [([0, 1, 2],)]


@pytest.mark.parametrize(
    ("options", "patience_secs"),
    [
        ({}, 10),
        ({"retry_policy": {"timeout": 5.0}}, 5),
        ({"retry_policy": {"max_retries": 0}}, 0),
        ({"retry_policy": {"max_retries": 4, "interval_start": 1, "interval_step": 2, "interval_max": 5}}, 14),
        ({"retry_policy": {"max_retries": None}}, 86_400),
        ({"retry_policy": {"timeout": 5.0}, "patience_secs": 7}, 7),
    ],
)
def test_retry_policy_sets_the_patience(jobs, monkeypatch, options, patience_secs):
    opened = []
    monkeypatch.setattr(Location, "open", lambda _, secs: opened.append(secs) or jobs)
    new_app(result_backend_transport_options=options).backend.mark_as_done("a", 1)
    assert set(opened) == {patience_secs}


def test_waiting_for_any_result_runs_the_callbacks_of_ready_ones(caplog):
    app, called = new_app(), []
    app.AsyncResult("b").then(lambda _: 1 / 0)
    for name in "abc":
        app.AsyncResult(name).then(lambda result: called.append(result.get()))
    app.GroupResult("group", [app.AsyncResult("a"), app.AsyncResult("c")]).then(lambda _: called.append("group"))
    app.AsyncResult("a").then(called.append, weak=True)
    gc.collect()
    for name, expected in ("a", ["a"]), ("c", ["a", "c", "group"]), ("b", ["a", "c", "group"]):
        app.backend.mark_as_done(name, name)
        assert app.AsyncResult(name).get() == name
        assert called[:3] == expected
    assert "ZeroDivisionError" in caplog.text


def test_members_of_groups_are_not_watched():
    app = new_app()
    member = weakref.ref(app.GroupResult("group", [app.AsyncResult("a")]).results[0])
    gc.collect()
    assert member() is None


def test_callbacks_run_in_the_background_under_gevent(shared_path):
    program = """
from gevent import monkey; monkey.patch_all()
import sys, threading, telha_queue.contrib.celery
from celery import Celery
app, called = Celery(broker=sys.argv[1], backend=sys.argv[1]), threading.Event()
app.AsyncResult("a").then(lambda result: called.set())
app.backend.mark_as_done("a", 1)
called.wait()
"""
    subprocess.run([sys.executable, "-c", program, f"telha://{shared_path}"], check=True, timeout=60)


@pytest.mark.parametrize("compression", [None, "gzip"])
def test_text_in_a_result_is_not_escaped(compression):
    text = "é" * 400_000 + "\\\ud800😀"
    new_app(result_compression=compression).backend.mark_as_done("a", text)
    assert new_app(result_compression=compression).AsyncResult("a").get() == text


def test_failed_chord_is_reported_once_and_resumes_when_its_tasks_succeed(sent, jobs):
    app = new_app()
    body = app.signature("body").on_error(app.signature("errback"))
    result = chord([app.signature("part"), app.signature("part")], body, app=app)()
    first, second = sent
    for request in first, second, second:
        app.backend.on_chord_part_return(request, states.FAILURE, ValueError())
    app.backend.on_chord_part_return(first, states.SUCCESS, 1)
    assert ([request.args for request in sent[2:]], result.state) == ([(result.id,)], "FAILURE")
    app.backend.on_chord_part_return(second, states.SUCCESS, 2)
    assert ([request.args for request in sent[3:]], app.AsyncResult(result.id).state) == ([([1, 2],)], "PENDING")
    assert not jobs.data("celery.chords").scan()


def test_failed_chord_starts_afresh_if_it_is_applied_again(sent):
    app = new_app()
    frozen = chord([app.signature("part"), app.signature("part")], app.signature("body"), app=app)
    frozen.freeze()
    frozen.delay()
    app.backend.on_chord_part_return(sent[0], states.FAILURE, ValueError())
    app.backend.on_chord_part_return(sent[1], states.SUCCESS, "old")
    frozen.delay()
    assert sent[2].group == sent[0].group
    finish(app, sent[2:])
    assert [request.args for request in sent[4:]] == [([0, 1],)]


def test_chord_finishes_once_although_the_backlog_has_no_room_for_its_claim(jobs, monkeypatch):
    state = Chord(ExpiringStore(jobs, "chords"), b"group")
    state.set_size(0)
    with ExitStack() as first:
        jobs.set_limit("backlog", waiting=1)
        jobs.enqueue(Scope.named("other"), "filler", b"")
        assert first.enter_context(state.finishing("a")) is not None
        jobs.set_limit("backlog", waiting=10)
        monkeypatch.setattr("time.sleep", lambda _: first.close())
        with state.finishing("b") as contents:
            assert contents is None
    assert not jobs.data("chords").scan()


def test_documented_migration_moves_queues_that_exist_only_in_routes(jobs):
    guide = (Path(__file__).parents[3] / "docs/guides/celery.md").read_text()
    [queues] = re.findall(r"celery -A shop migrate .* --queues (\S+)", guide)
    with Celery(broker="memory://", changes={"task_routes": {"send": {"queue": "mail"}}}, set_as_current=False) as old:
        old.send_task("send")
        old.send_task("total")
    app = new_app(task_routes={"send": {"queue": "mail"}})
    with (
        app.connection("memory://", transport_options={"polling_interval": 0.01}) as source,
        app.connection() as target,
    ):
        migrate_tasks(source, target, app=app, queues=queues, ack_messages=True, limit=2, timeout=5)
    assert sorted(job.kind for job in jobs.list()) == ["celery:total", "mail:send"]


def test_chord_counts_the_parts_of_earlier_releases(jobs):
    store = ExpiringStore(jobs, "chords")
    state = Chord(store, b"group")
    state.set_size(2)
    state.add_part("new", b"1", 0)
    assert not state.is_complete()
    store.put({b"group\0dold": b"", b"group\0vold": b"2"}, None)
    assert state.is_complete()
    with state.finishing("old") as contents:
        assert contents.parts == [b"1", b"2"]


def test_generator_header_without_an_app_is_published(sent):
    """Stamping rebuilds the header, which then finds its app through its first task."""

    class Visitor(StampingVisitor):
        def on_signature(self, sig, **headers):
            return {"stamp": "value"}

    app = new_app()
    canvas = chord((app.signature("part") for _ in range(3)), app.signature("body"))
    canvas.stamp(Visitor())
    canvas.delay()
    finish(app, sent)
    assert sent[-1].args == ([0, 1, 2],)
