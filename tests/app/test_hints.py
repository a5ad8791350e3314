"""Hints wake output readers and lingering workflows. Two apps on one queue stand for two processes."""

import asyncio
import gc
import os
import signal
import subprocess
import sys
import threading
import time
import weakref
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from telha_queue import App, Flow, Item, JobSpec, current_job
from telha_queue.errors import StorageError, StoreClosed
from telha_queue.facade import shared_commits
from telha_queue.facade.hint_board import HintBoard
from telha_queue.facade.hints import Hints, hints_of
from telha_queue.output import OutputReader, last_position
from telha_queue.shared import hints as owner_hints
from telha_queue.shared.service import Service
from telha_queue.tasks import output_writer
from telha_queue.tasks.reporter import reporter_of
from telha_queue.worker import Worker
from telha_queue.worker.lingering import Lingering
from tests.conftest import FAST_CONFIG
from tests.hints import NEVER_SECS, listening, stop_timers, wait_for_reader
from tests.output_rows import store_output
from tests.owners import end_owners, owner_pids, wait_exit
from tests.polling import TIMEOUT_SECS, wait_until

on_directory = pytest.mark.parametrize("location", ["directory"], indirect=True)


@pytest.fixture(params=["directory", "postgresql"])
def location(request, tmpfs_path):
    if request.param == "directory":
        yield tmpfs_path / "jobs"
        end_owners(tmpfs_path)
    else:
        yield request.getfixturevalue("served_directory" if request.param == "served" else "postgres_url")


@pytest.fixture
def new_app(location):
    with ExitStack() as apps:
        options = {"config": FAST_CONFIG} if isinstance(location, Path) else {}
        yield lambda: apps.enter_context(closing(App(location, **options)))


@pytest.fixture
def sent(monkeypatch):
    """The job of each hint that this process has sent."""
    job_ids, send = [], Hints.send
    monkeypatch.setattr(Hints, "send", lambda self, job_id: (send(self, job_id), job_ids.append(job_id)))
    return job_ids


def first_event(handle):
    with closing(handle.output()) as events:
        return next(events)


def first_event_async(handle):
    async def read():
        return await anext(handle.output_async())

    return asyncio.run(read())


def answer_one_reader(writer, reader, read=first_event, before_emit=lambda job_id: None):
    """Return the first event of a job that keeps running until that has been read."""
    is_read = threading.Event()

    @writer.task("answer", output=str)
    def answer():
        before_emit(current_job().job_id)
        current_job().emit("first")
        assert is_read.wait(2 * TIMEOUT_SECS)

    handle = reader.task("answer", output=str)(lambda: None).enqueue()
    with writer.worker():
        try:
            return read(handle)
        finally:
            is_read.set()


@pytest.mark.parametrize("location", ["directory", "served", "postgresql"], indirect=True)
@pytest.mark.parametrize("read", [first_event, first_event_async])
def test_first_item_waits_for_no_timer(new_app, read, monkeypatch):
    stop_timers(monkeypatch.setattr)
    writer, reader = new_app(), new_app()
    listening(writer.queue), listening(reader.queue)
    event = answer_one_reader(writer, reader, read, lambda job_id: wait_for_reader(writer.queue, job_id))
    assert event == Item(1, "first")
    wait_until(lambda: not hints_of(reader.queue)._watches)


@pytest.mark.quick
def test_job_without_a_reader_keeps_its_interval_and_sends_no_hint(new_app, sent, monkeypatch):
    stop_timers(monkeypatch.setattr)
    app = new_app()

    @app.task(output=str)
    def answer() -> int:
        (job := current_job()).emit("first")
        wait_until(lambda: job._output._check_reader_at)
        return last_position(app.queue, job.record)

    with app.worker():
        assert (handle := answer.enqueue()).result(TIMEOUT_SECS) == 0
    assert (last_position(app.queue, handle.record()), sent) == (1, [])


def test_short_jobs_share_one_call_for_the_requests(request, monkeypatch):
    calls, since = [], HintBoard.requests_since
    monkeypatch.setattr(HintBoard, "requests_since", lambda *args: calls.append(None) or since(*args))
    monkeypatch.setattr(owner_hints, "_COPY_SECS", NEVER_SECS)
    with closing(App(request.getfixturevalue("served_directory"))) as app:
        answer = app.task("answer", output=int)(lambda: current_job().emit(1))
        with app.worker():
            for handle in [answer.enqueue() for _ in range(5)]:
                handle.result(TIMEOUT_SECS)
    assert len(calls) == 1


@on_directory
def test_only_a_write_after_a_silence_is_early_and_hinted(new_app, sent, monkeypatch):
    monkeypatch.setattr(output_writer, "_SILENCE_SECS", NEVER_SECS)
    app = new_app()

    @app.task(output=int)
    def answer() -> list[int]:
        job, counts = current_job(), []
        with hints_of(app.queue).watch(job.job_id, lambda: None, is_reader=True):
            wait_for_reader(app.queue, job.job_id)
            for number in range(3):
                job.emit(number)
                job._output.flush()
                counts.append(len(sent))
            monkeypatch.setattr(output_writer, "FLUSH_SECS", NEVER_SECS)
            job._output._silent_at = 0
            job.emit(3)
            wait_until(lambda: len(sent) == 2)
        return counts

    with app.worker():
        assert answer.enqueue().result(TIMEOUT_SECS) == [1, 1, 1]


@on_directory
def test_item_ends_the_pause_of_a_silent_writer(new_app, sent, monkeypatch):
    stop_timers(monkeypatch.setattr)
    monkeypatch.setattr(output_writer, "_SILENCE_SECS", 0)
    app = new_app()

    @app.task(output=int)
    def answer():
        with hints_of(app.queue).watch((job := current_job()).job_id, lambda: None, is_reader=True):
            wait_for_reader(app.queue, job.job_id)
            for number in 1, 2:
                job.emit(number)
                wait_until(lambda: len(sent) == number)  # noqa: B023
                assert last_position(app.queue, job.record) == number

    with app.worker():
        answer.options(max_attempts=1).enqueue().result(TIMEOUT_SECS)


@on_directory
def test_failed_early_write_is_not_repeated_without_a_pause(new_app, monkeypatch):
    def fail(*_, **__):
        writes.append(None)
        raise StorageError("the disk is full")

    stop_timers(monkeypatch.setattr)
    monkeypatch.setattr(output_writer, "_SILENCE_SECS", NEVER_SECS)
    monkeypatch.setattr(Hints, "has_reader", lambda *_: True)
    app, writes = new_app(), []

    @app.task(output=str)
    def answer():
        with monkeypatch.context() as patch:
            patch.setattr(shared_commits, "_commit", fail)
            (job := current_job()).emit("first")
            due_at = reporter_of(app.queue)._timetable.due_at
            wait_until(lambda: writes and due_at.get(job._output, 0) > time.monotonic())

    with app.worker():
        (handle := answer.enqueue()).result(TIMEOUT_SECS)
    assert (len(writes), first_event(handle)) == (1, Item(1, "first"))


def test_signal_from_another_worker_wakes_a_lingering_workflow(new_app, sent, monkeypatch):
    def pause(self, job, event, remaining_secs, wait=Lingering.wait):
        if not event.is_set():
            is_paused.set()
        return wait(self, job, event, remaining_secs)

    monkeypatch.setattr(Lingering, "_check", lambda self: None)
    monkeypatch.setattr(Lingering, "wait", pause)
    app, other, is_paused = new_app(), new_app(), threading.Event()

    def talk(flow: Flow) -> int:
        return flow.wait("go", int)

    workflow = app.workflow("talk", linger_secs=NEVER_SECS)(talk)
    other.workflow("other")(talk)
    with Worker(listening(app.queue), tasks=[workflow.task]), other.worker():
        run = workflow.enqueue()
        assert is_paused.wait(TIMEOUT_SECS)
        run.signal("go", 7)
        assert run.result(TIMEOUT_SECS) == 7
    assert (sent, run.record().lease_generation) == ([run.job_id], 1)


def test_thousand_readers_share_two_threads_and_wake_separately(new_app, monkeypatch):
    async def read_all():
        readers = [OutputReader(reading, job.scope, job.job_id) for job in jobs]
        firsts = [asyncio.ensure_future(anext(each.follow_async())) for each in readers]
        for job in jobs:
            await asyncio.to_thread(wait_for_reader, writing, job.job_id)
        assert hint_threads() - threads <= 2
        for job in jobs:
            store_output(writing, job, 1, b"7")
        for start, end in (0, 1), (1, len(jobs)):
            for job in jobs[start:end]:
                hints_of(writing).send(job.job_id)
            assert await asyncio.gather(*firsts[start:end]) == [Item(1, 7)] * (end - start)
            assert not any(each.done() for each in firsts[end:])

    def hint_threads():
        return sum(thread.name.startswith("telha-hint") for thread in threading.enumerate())

    stop_timers(monkeypatch.setattr)
    writing, reading, threads = listening((app := new_app()).queue), listening(new_app().queue), hint_threads()
    jobs = writing.enqueue_many(app.scope, [JobSpec("answer")] * 1000)
    asyncio.run(read_all())
    assert not hints_of(reading)._watches


@on_directory
@pytest.mark.parametrize("signal_number", [signal.SIGKILL, signal.SIGTERM], ids=["killed", "stopped"])
def test_hints_resume_with_the_next_owner(new_app, location, signal_number, monkeypatch):
    def replace_owner(job_id):
        wait_for_reader(writer.queue, job_id)
        for _ in range(5):  # the next owner counts from zero
            hints_of(writer.queue).send(job_id)
        wait_exit(*owner_pids(location), signal_number)
        wait_for_reader(new_app().queue, job_id)  # the writer still has a copy of the first request

    stop_timers(monkeypatch.setattr)
    writer = new_app()
    assert answer_one_reader(writer, new_app(), before_emit=replace_owner) == Item(1, "first")


def test_closing_the_queue_ends_a_reader_and_its_threads(new_app):
    app, threads = new_app(), set(threading.enumerate())
    job = app.queue.enqueue(app.scope, "answer")
    with ThreadPoolExecutor() as pool:
        reading = pool.submit(next, OutputReader(app.queue, job.scope, job.job_id).follow())
        wait_for_reader(app.queue, job.job_id)
        freed = weakref.ref(hints_of(app.queue))
        app.close()
        assert isinstance(reading.exception(TIMEOUT_SECS), StoreClosed)
    del reading  # its traceback refers to the reader
    wait_until(lambda: gc.collect() >= 0 and freed() is None, poll_secs=0.2)
    wait_until(lambda: not any(each.name.startswith("telha-hint") for each in set(threading.enumerate()) - threads))


@on_directory
def test_reading_a_finished_job_watches_nothing(new_app, monkeypatch):
    app = new_app()
    handle = app.task("answer", output=int)(lambda: current_job().emit(1)).enqueue()
    with app.worker():
        handle.result(TIMEOUT_SECS)
    monkeypatch.delattr(Hints, "watch")
    assert [*handle.output()] == [Item(1, 1)]


def test_clients_poll_if_the_owner_has_no_hints(request, monkeypatch):
    routes = Service._routes
    monkeypatch.setattr(Service, "_routes", lambda self: {k: v for k, v in routes(self).items() if "hint" not in k})
    directory = request.getfixturevalue("served_directory")
    with closing(App(directory)) as writer, closing(App(directory)) as reader:
        assert answer_one_reader(writer, reader) == Item(1, "first")


def test_no_hint_leaves_a_server(served_directory):
    with closing(App(served_directory)) as local, closing(App(f"unix:{served_directory}/telha.sock")) as client:
        job = local.queue.enqueue(local.scope, "answer")
        hints_of(local.queue).send(job.job_id)
        assert [len(hints_of(each.queue).channel.wait(0, 0)[1]) for each in (local, client)] == [1, 0]
        assert answer_one_reader(local, client) == Item(1, "first")


@pytest.mark.parametrize("can_listen", [False, True])
def test_behind_a_pooler(postgres, pgbouncer, postgres_schema, can_listen, monkeypatch):
    def before_emit(job_id):
        if can_listen:
            wait_for_reader(writer.queue, job_id)

    url = pgbouncer.url(schema=postgres_schema, **({"listen_host": postgres.directory} if can_listen else {}))
    with closing(App(url)) as writer, closing(App(url)) as reader:
        if can_listen:
            stop_timers(monkeypatch.setattr)
            listening(reader.queue)
        assert answer_one_reader(writer, reader, before_emit=before_emit) == Item(1, "first")


PREAMBLE = """
import os, sys, threading, time
from telha_queue import App, Item
from telha_queue.facade.hints import hints_of
from telha_queue.output import OutputReader
from tests.hints import listening, stop_timers, wait_for_reader
from tests.output_rows import store_output
app = App(sys.argv[1])
def follow(job):
    return OutputReader(app.queue, job.scope, job.job_id).follow()
def answer(job, position):
    wait_for_reader(app.queue, job.job_id)
    store_output(app.queue, job, position, b"7")
    hints_of(app.queue).send(job.job_id)
first, second = (app.queue.enqueue(app.scope, "answer") for _ in range(2))
"""
FORK = """
stop_timers()
events = follow(first)
threading.Thread(target=answer, args=(first, 1)).start()
print(next(events).position)
if os.fork() == 0:
    events.close()
    listening(app.queue)
    print(next(follow(second)).position)
    wait_for_reader(app.queue, first.job_id)
    store_output(app.queue, first, 2, b"7")
    hints_of(app.queue).send(first.job_id)
    app.close()
    os._exit(0)
listening(app.queue)
answer(second, 1)
print(next(events).position)
assert os.wait()[1] == 0
"""
GREEN = """
stop_timers()
readers = [gevent.spawn(next, follow(job)) for job in (first, second)]
for job in first, second:
    answer(job, 1)
    print(readers.pop(0).get().position)
"""
GREEN_SOCKETS = """
reader = gevent.spawn(next, follow(first))
gevent.sleep(0.2)  # returns only if the reader's pauses yield
store_output(app.queue, first, 1, b"7")
print(reader.get().position)
"""


@pytest.mark.parametrize(
    ("patch", "program", "positions"),
    [(None, FORK, "1 1 2"), ("", GREEN, "1 1"), ("thread=False", GREEN_SOCKETS, "1")],
    ids=["fork", "gevent", "gevent without threads"],
)
def test_host_program(location, patch, program, positions):
    before = ""
    if patch is not None:
        pytest.importorskip("gevent")
        before = f"import gevent.monkey; gevent.monkey.patch_all({patch})"
    command = [sys.executable, "-u", "-Wignore::DeprecationWarning", "-c", before + PREAMBLE + program, location]
    env = os.environ | {"PYTHONPATH": str(Path(__file__).parents[2])}
    result = subprocess.run(command, capture_output=True, text=True, env=env, timeout=60, check=False)
    assert (result.returncode, result.stderr, result.stdout.split()) == (0, "", positions.split())
