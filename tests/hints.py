"""Helpers for tests in which only a hint can end a wait."""

from telha_queue import output
from telha_queue.facade.hints import hints_of
from telha_queue.tasks import output_writer
from tests.polling import wait_until

NEVER_SECS = 600


def stop_timers(replace=setattr):
    """Keep readers from polling, and writers from flushing periodically. Pass `monkeypatch.setattr` in a test."""
    replace(output, "_MIN_PAUSE_SECS", NEVER_SECS)
    replace(output, "_MAX_PAUSE_SECS", NEVER_SECS)
    replace(output_writer, "FLUSH_SECS", NEVER_SECS)


def listening(queue):
    """Return a queue once it receives notifications. PostgreSQL drops the earlier ones."""
    if (engine := queue._engine).capabilities.has_database:
        engine.database.notifications.listen()
        wait_until(lambda: engine.database.notifications._listener)
    return queue


def wait_for_reader(queue, job_id):
    """Wait until a reader's request has reached a queue."""
    wait_until(lambda: hints_of(queue).has_reader(job_id))
