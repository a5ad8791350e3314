"""The log and Sentry learn where an attempt failed."""

import asyncio
import json
import re
import subprocess
import sys
from datetime import datetime
from pathlib import Path

import pytest

from telha_queue import Scope, reaper
from telha_queue.job import DeadJob
from telha_queue.worker import task
from telha_queue.worker.logs import JsonFormatter
from telha_queue.worker.monitoring import failure_log
from tests.workflows.harness import Run, beside_a_sleeper, workflow_task


def culprit(job):
    job.progress(0.5)
    if job.payload == b"wait":
        job.lost.wait()
    if job.payload == b"hold the GIL":
        re.match("(a+)+b", "a" * 99)
    raise KeyError("total")


async def async_culprit(job):
    job.progress(0.5)
    if job.payload == b"await":
        await asyncio.Event().wait()
    culprit(job)


async def coroutine(job):
    await async_culprit(job)


in_process = task("x", process=True)(culprit)


@pytest.mark.parametrize(
    ("handler", "payload"),
    [
        (task("x")(culprit), b""),
        (task("x")(coroutine), b""),
        (task("x")(culprit), b"wait"),
        (task("x")(coroutine), b"wait"),
        (task("x")(coroutine), b"await"),
        (in_process, b""),
        (in_process, b"hold the GIL"),
    ],
)
def test_record_has_place_job_and_next_retry(queue, clock, start_worker, wait_until, caplog, handler, payload):
    job = handler.enqueue(queue, Scope.SYSTEM, payload)
    worker = start_worker(handler, timeout_secs=5)
    if payload:
        wait_until(lambda: queue.get(job.scope, job.job_id).progress)
        clock.advance(5)
    wait_until(lambda: "will be retried" in caplog.text)
    worker.stop()
    fields = json.loads(JsonFormatter().format(next(each for each in caplog.records if "retried" in each.msg)))
    assert "culprit\n" in fields["error"]
    assert "invoker.py" not in fields["error"]
    assert (fields["job"], fields["attempt"]) == (str(job.job_id), 1)
    due_secs = queue.get(job.scope, job.job_id).not_before / 1e6
    assert datetime.fromisoformat(fields["retry_at"]).timestamp() == pytest.approx(due_secs, abs=0.01)
    assert not worker._executor.telemetry.open


@pytest.mark.quick
def test_attempt_is_that_of_a_step_whose_job_has_its_attempts_reset(queue, clock, start_worker, wait_until, caplog):
    async def flow_function(flow):
        await beside_a_sleeper(flow, flow.step("fetch", int, "not a number"))

    def is_logged_as_dead():
        clock.advance_us(max((run.record.not_before or 0) - queue.now_us(), 0))
        return "is dead" in caplog.text

    run = Run(queue, flow_function, max_attempts=3)
    start_worker(workflow_task(flow_function))
    wait_until(is_logged_as_dead)
    assert [each.telha_job["attempt"] for each in caplog.records if each.module == "failure_log"] == [1, 2, 3]
    assert run.record.attempts == 1


@pytest.mark.quick
def test_storm_is_bounded_but_hides_no_other_error(queue, start_worker, caplog, monkeypatch):
    monkeypatch.setattr(failure_log, "MAX_LINES", 5)
    common, rare = task("common")(culprit), task("rare")(culprit)
    queue.enqueue_many(Scope.SYSTEM, [common.spec()] * 22 + [rare.spec()])
    worker = start_worker(common, rare, concurrency=1)
    assert worker.wait_idle()
    worker.stop()
    has_traceback = [bool(each.exc_info) for each in caplog.records if "retried" in each.msg]
    assert has_traceback == [True] * 10 + [False] * 5 + [True]
    assert "7 more failed attempts" in caplog.text


def test_sentry_gets_one_event_per_dead_job(tmp_path):
    pytest.importorskip("sentry_sdk")
    program = Path(__file__).with_name("sentry_program.py")  # Sentry patches the standard library for good
    output = subprocess.check_output([sys.executable, program], cwd=tmp_path, timeout=50)
    assert sorted(json.loads(output)) == [
        [kind, "timeout" if kind == "slow" else "KeyError", True, [f"{kind} {n}", "started", "telha.kind"]]
        for kind in ("coroutine", "process", "slow")
        for n in (1, 2)
    ] + [["thread", "KeyError", True, ["started", "telha.kind", f"thread {n}"]] for n in (1, 2)]


@pytest.mark.quick
def test_error_that_cannot_be_formatted_is_logged(queue, start_worker, wait_until, caplog):
    class ApiError(Exception):
        def __getattr__(self, name):
            raise KeyError(name)

    @task("x")
    def handler(job):
        raise ApiError("refused")

    handler.enqueue(queue, Scope.SYSTEM, b"")
    start_worker(handler)
    wait_until(lambda: "will be retried" in caplog.text)
    assert "ApiError" in caplog.text


@pytest.mark.quick
def test_without_logging_only_the_failing_line_is_printed(queue, start_worker, wait_until, monkeypatch, capsys):
    monkeypatch.setattr(failure_log.log, "propagate", False)
    handler = task("x")(culprit)
    job = handler.enqueue(queue, Scope.SYSTEM, b"")
    worker = start_worker(handler)
    wait_until(lambda: queue.get(job.scope, job.job_id).last_error)
    worker.stop()
    error, place = capsys.readouterr().err.splitlines()
    assert "KeyError" in error
    assert place.endswith("in culprit")


def test_reclaimed_dead_job_is_logged_after_loggers_were_disabled(queue, monkeypatch, caplog):
    job = queue.enqueue(Scope.SYSTEM, "x")
    monkeypatch.setattr(reaper.log, "disabled", True)
    reaper.log_dead(DeadJob(job.scope, job.job_id, "x", 1, "w1", None))
    assert "is dead" in caplog.text
