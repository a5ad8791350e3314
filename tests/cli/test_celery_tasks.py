"""Celery's tasks and control messages in the commands."""

import json

import pytest

from telha_queue import Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.celery_jobs import CALL, CELERY, SECRET, TASK_ID, enqueue_events, enqueue_task


def test_task_is_shown_and_found_by_its_id(open_queue, telha, clock):
    with open_queue() as queue:
        enqueue_task(queue)
        queue.complete(queue.lease_next(CELERY, worker_id="w"))
        clock.advance(1)
        latest = enqueue_task(queue, retries=1)
        enqueue_task(queue, "order-7", argsrepr="\x1b[2J")
    listed, shown = telha("jobs", "list").stdout, telha("jobs", "show", TASK_ID)
    assert f"{CALL}, task {TASK_ID}, retry 1" in listed
    assert CALL in shown.stdout
    assert str(latest.job_id) in shown.stdout
    assert "latest of this task's 2 jobs" in shown.stderr
    assert SECRET not in listed + shown.stdout
    assert all("total(\\x1b[2J" in text for text in (listed, telha("jobs", "show", "order-7").stdout))
    assert json.loads(telha("jobs", "show", TASK_ID, "--json").stdout)["celery_task"]["call"] == CALL
    assert f"celery -A APP result {TASK_ID}" in telha("jobs", "result", TASK_ID).stderr


@pytest.mark.quick
def test_task_is_changed_by_its_id(open_queue, telha):
    with open_queue() as queue:
        job = enqueue_task(queue)
    assert telha("jobs", "cancel", TASK_ID).stdout == f"{job.job_id} dead\n"
    assert telha("jobs", "retry", TASK_ID).stdout == f"{job.job_id} pending\n"
    assert "not found" in telha("jobs", "retry", TASK_ID.replace("1312", "0000")).stderr


def test_internal_scope_is_counted_only_if_selected(open_queue, telha):
    with open_queue() as queue:
        enqueue_events(queue)
        queue.enqueue(Scope.named("orders.control"), "mail", b"")
    for command in ("stats --by-kind", "top --once", "jobs list", "jobs list --newest"):
        output = telha(*command.split()).stdout
        assert "mail" in output
        assert "celery" not in output
    assert "celeryev" not in telha("workers").stdout
    assert "celeryev" in telha("stats", "--by-kind", "--scope", "celery.control").stdout
    assert len(telha("jobs", "export").stdout.splitlines()) == 5


def test_token_for_one_scope_finds_its_task_without_a_logged_denial(open_queue, path, telha, monkeypatch, caplog):
    with open_queue() as queue:
        enqueue_task(queue)
        enqueue_events(queue)
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("ci", [CELERY], [Permission.READ]))
        with Server(queue, path, ServerSettings(grpc="127.0.0.1:0", http=None)) as server:
            monkeypatch.setenv("TELHA_SERVER", server.listeners[0].address)
            monkeypatch.delenv("TELHA_QUEUE_PATH")
            assert CALL in telha("jobs", "list").stdout
            assert CALL in telha("jobs", "show", TASK_ID).stdout
    assert "denied" not in caplog.text
