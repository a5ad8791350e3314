"""Live output of tasks, through an `App`."""

import asyncio
import os
import sys
import threading
from datetime import date

import psycopg
import pytest

from telha_queue import App, Item, QueueConfig, Reset, Unique, current_job, current_jobs
from telha_queue.data import STEPS_FAMILY
from telha_queue.engines.memory import MemoryEngine
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    InvalidType,
    JobError,
    JobFailed,
    JobNotFound,
    NotEnded,
    StorageError,
)
from telha_queue.output import OutputDiscarded, OutputReader
from telha_queue.render.workflows import has_rows
from telha_queue.tasks import output_writer
from telha_queue.tasks.backoff import Backoff
from telha_queue.worker import task
from tests.output_events import surviving
from tests.polling import wait_until


def emit(*values):
    for value in values:
        current_job().emit(value)


@task("spell", process=True, output=str)
def spell(job):
    if not job.durable_continuation:
        for _ in range(3):
            job.emit("a")
        job.checkpoint(b"a", durable=True)
        job.emit("x")
        os._exit(1)
    with pytest.raises(InvalidArgument, match="the emitted value is"):
        job.emit("x" * 2**24)
    for letter in "bcd":
        job.emit(letter)


@pytest.mark.parametrize("is_async", [False, True])
def test_reader_follows_a_running_job_across_a_retry(live_app, is_async):
    seen = threading.Event()

    def answer():
        emit(date(2030, 1, current_job().attempt))
        assert seen.wait(60)
        assert current_job().attempt > 1

    async def answer_async():
        await asyncio.to_thread(answer)

    async def follow():
        return [seen.set() or event async for event in handle.output_async(timeout_secs=60)]

    handle = live_app.task(output=date, backoff_base_secs=0.01)(answer_async if is_async else answer).enqueue()
    with pytest.raises(NotEnded):
        next(handle.output(timeout_secs=0))
    with live_app.worker():
        events = asyncio.run(follow()) if is_async else [seen.set() or each for each in handle.output(timeout_secs=60)]
    assert events == [Item(1, date(2030, 1, 1)), Reset(2, 0), Item(3, date(2030, 1, 2))]
    assert [[*handle.output(after)] for after in (0, 1, 3)] == [events[2:], events[1:], []]
    assert not has_rows(live_app.queue, handle.record())
    live_app.queue.purge(handle.scope, [handle.job_id])
    assert live_app.queue.data(STEPS_FAMILY).scan() == []
    with pytest.raises(JobNotFound):
        next(handle.output())


def test_process_task_resumes_from_its_checkpoint(live_app, monkeypatch):
    monkeypatch.setattr(spell.limits, "backoff", Backoff(0.01, None, None))
    job = spell.enqueue(live_app.queue, live_app.scope)
    with live_app.worker(tasks=[spell]):
        assert surviving(OutputReader(live_app.queue, job.scope, job.job_id).follow(60)) == [*"aaabcd"]


@pytest.mark.parametrize("is_debounced", [False, True])
def test_output_lasts_as_long_as_its_checkpoint(app, is_debounced):
    @app.task(output=str)
    def answer(text: str):
        if current_job().attempt == 1:
            with app.queue.transaction() as tx:
                tx.checkpoint(current_job().record, b"1", durable=True)
                emit("final")
            emit("lost")
            raise OSError

    keyed = answer.options(unique=Unique("key", "done", "debounce", 60), delay_secs=0)
    with app.testing() as queue:
        handle = keyed.enqueue("a")
        queue.run_due()
        if is_debounced:
            keyed.enqueue("b")
        assert surviving(handle.output()) == ([] if is_debounced else ["final"])


def test_output_is_stored_before_the_handler_completes_its_job(app):
    @app.task(output=int)
    def count():
        with current_job().completing():
            emit(*range(2500))

    async def read(handle):
        return [event async for event in handle.output_async(after=2498)]

    with app.testing(config=QueueConfig(max_payload_bytes=100)):
        handle = count.enqueue()
        assert asyncio.run(read(handle)) == [Item(2499, 2498), Item(2500, 2499)]
        assert surviving(handle.output()) == [*range(2500)]


@pytest.mark.quick
def test_lost_lease_stores_nothing_and_spares_its_batch(app):
    @app.task(output=str, batch=2)
    def echo(text: list[str]) -> None:
        lost.cancel()
        for job, each in zip(current_jobs(), text, strict=True):
            job.emit(each)

    with app.testing():
        lost, kept = echo.enqueue("a"), echo.enqueue("b\n")
        assert ([*lost.output()], [*kept.output()], kept.result(0)) == ([], [Item(1, "b\n")], None)


@pytest.mark.quick
def test_reader_is_told_that_the_oldest_items_have_gone(app, monkeypatch):
    monkeypatch.setattr(output_writer, "MAX_OUTPUT_BYTES", 100_000)

    @app.task(output=str)
    def flood():
        emit(*(f"{number:1000}" for number in range(500)))
        assert current_job().attempt > 1

    with app.testing():
        (handle := flood.enqueue()).result(60)
        events = handle.output(after=1)
        assert next(events) == Reset(501, 0)
        with pytest.raises(OutputDiscarded, match=r"positions 502 to (\d+) .* after=\1") as discarded:
            next(events)
        items = [*handle.output(after=discarded.value.after)]
    assert 70 < len(items) < 100
    assert [int(item.value) for item in items] == [*range(500 - len(items), 500)]


@pytest.mark.quick
def test_write_with_an_unknown_outcome_is_repeated_without_duplicates(app, monkeypatch):
    def commit_and_fail(*args):
        monkeypatch.undo()
        queue._engine.transact(*args)
        failures.append(args)
        raise StorageError("the connection was lost")

    letters, failures = app.task("letters", output=str)(lambda: emit("a", "b")), []
    with app.testing() as queue:
        monkeypatch.setattr(queue._engine, "transact", commit_and_fail)
        assert ([*letters.enqueue().output()], len(failures)) == ([Item(1, "a"), Item(2, "b")], 1)


@pytest.mark.parametrize(
    ("output", "value", "problem"),
    [(None, "a", "declares no output"), (str, 1, "does not match the task's output"), (str, "a" * 999, "1001 bytes")],
)
def test_mistakes_fail_the_attempt(app, output, value, problem):
    wrong = app.task("wrong", output=output, max_attempts=1)(lambda: emit(value))
    with app.testing(config=QueueConfig(max_payload_bytes=1000)), pytest.raises(JobFailed, match=problem):
        wrong.enqueue().result(0)


def test_invalid_declarations_and_calls(app):
    with pytest.raises(ConfigError, match="output=str"):
        app.task("flag", output=True)(lambda: None)
    jobs = []
    leak = app.task("leak", output=str)(lambda: jobs.append(current_job()))
    with app.testing():
        assert [*leak.enqueue().output()] == []
        with pytest.raises(JobError, match="only while its handler runs"):
            jobs[0].emit("late")
        with pytest.raises(InvalidArgument, match="after"):
            leak.enqueue().output(-1)
        with pytest.raises(NotEnded):
            next(leak.options(delay_secs=100_000).enqueue().output())


def test_items_before_an_exit_or_a_changed_type_arrive(app):
    mixed = app.task("mixed", output=str | int, max_attempts=1)(lambda: emit("a", 2, "c") or sys.exit(2))
    with app.testing() as queue:
        handle = mixed.enqueue()
        queue.run_due()
        mixed.task.output = spell.output
        events = handle.output()
        assert next(events) == Item(1, "a")
        with pytest.raises(InvalidType, match="after=2"):
            next(events)


def test_outage_neither_blocks_an_emit_nor_times_out_a_handler_that_has_returned(app, monkeypatch):
    monkeypatch.setattr(output_writer, "MAX_OUTPUT_BYTES", 100_000)
    holds, transact = {}, MemoryEngine.transact

    def fail_until_the_timeout(*args):
        if any(job.held is held for job, held in holds.items()):
            app.queue.clock.advance(2 * all(job._output.is_closing for job in holds))
            raise StorageError("the disk is full")
        return transact(*args)

    @app.task(output=str, timeout_secs=1, max_attempts=1)
    def flood():
        holds[current_job()] = current_job().held
        emit(*["x" * 10_000] * 50, "end")
        assert current_job()._output._unwritten_bytes <= 200_000

    monkeypatch.setattr(MemoryEngine, "transact", fail_until_the_timeout)
    with app.testing(), app.worker():
        handle = flood.enqueue()
        wait_until(lambda: handle.record().ended_at)
        assert (handle.result(0), [*handle.output(after=50)]) == (None, [Item(51, "end")])


@pytest.mark.quick
def test_batch_that_has_dropped_items_does_not_complete_late(app):
    @app.task(output=str, batch=2, batch_wait_secs=60)
    def late(text: list[str]) -> None:
        queue.reap_expired(queue.now_us() + 1000 * 10**6)  # moving the clock first would let the worker renew
        for job in current_jobs():
            job.emit("dropped")
            reasons.append(job.lost.wait(20) and job.lost.reason)

    reasons = []
    with app.testing() as queue:
        handles = late.enqueue("a"), late.enqueue("b")
        with app.worker(late="accept_if_unclaimed"):
            wait_until(lambda: reasons == ["lost", "lost"])
        assert not any(handle.record().ended_at for handle in handles)


def test_checkpoints_in_an_application_transaction_survive_a_crash(postgres_url, monkeypatch):
    monkeypatch.setattr(output_writer, "FLUSH_SECS", 600)
    app = App(postgres_url)

    @app.task(output=int, backoff_base_secs=0)
    def count():
        if current_job().attempt == 1:
            with psycopg.connect(postgres_url.partition("schema=")[0].rstrip("?&")) as connection:
                for number in 1, 2:
                    emit(number)
                    with app.queue.using(connection).transaction() as tx:
                        tx.checkpoint(current_job().record, b"done", durable=True)
                        for row in range(999 * (number - 1)):  # leaves no room for the items
                            tx.put("own", b"%d" % row, b"")
            raise KeyboardInterrupt  # skips the last flush
        emit(3)

    with app.queue, app.worker():
        (handle := count.enqueue()).result(60)  # a reader would make the writer store the first item at once
        assert [*handle.output(timeout_secs=60)] == [Item(1, 1), Item(2, 2), Item(3, 3)]
