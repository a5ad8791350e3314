"""The policy, lane, middleware and lifespan flags of `telha worker`."""

from __future__ import annotations

import os
import signal
import sys
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.cli import exits
from telha_queue.server import Server, ServerSettings
from telha_queue.worker import ErrorRules, Lane, Worker
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")
MODULE = """
import logging, os
from telha_queue.worker import JSON, Worker, task

log = logging.getLogger("app")

class Quota(Exception): ...

def database():
    if os.path.exists("down"):
        raise OSError("connection refused")
    log.info("opened by %d", os.getpid())
    yield "connection"
    log.info("closed by %d", os.getpid())

async def audit(job):
    job.stats("audited")
    yield

@task("embed", batch=3, batch_wait_secs=60, codec=JSON, keeps_result=True, process=True)
def embed(jobs, text):
    return [f"{each} {job.resources['database']}" if each else KeyError("empty") for job, each in zip(jobs, text)]

stack = [audit, audit]
resources = {"first": database, "database": audit}

def make(queue):
    return Worker(queue, tasks=[embed])
"""


@pytest.fixture(autouse=True)
def module(tmp_path, monkeypatch):
    (tmp_path / "app_hooks.py").write_text(MODULE)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    yield
    sys.modules.pop("app_hooks", None)


@pytest.fixture
def arguments_for(telha, path, monkeypatch):
    """Return the arguments that the flags pass to Worker, which must accept them."""
    calls, initialize = [], Worker.__init__

    def record(self, queue, **arguments):
        calls.append(arguments)
        initialize(self, queue, **arguments)

    def run(*flags):
        with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
            result = telha("worker", *flags, "app_hooks")
        assert (result.exit_code, result.stderr) == (0, "")
        return calls.pop()

    monkeypatch.setattr(Worker, "__init__", record)
    monkeypatch.setattr(Worker, "run", lambda self, **options: self.stop() and 0)
    return run


def test_flags_become_worker_arguments(arguments_for):
    arguments = arguments_for(
        *("--timeout-secs", "10m", "--no-retry-timeouts", "--lease-grace-secs", "5"),
        *("--permanent", "Quota", "--permanent", "ValueError", "--transient", "json:JSONDecodeError"),
        *("--transient", "subprocess.TimeoutExpired", "--transient-text", "Try Again", "--unknown-errors", "DEAD"),
        *("--lane", "gpu:2=embed,ingest:", "--lane", " spare : 1 : Borrow = em ", "--late", "accept_if_unclaimed"),
        *("--middleware", "stack", "--middleware", "app_hooks:audit", "--lifespan", "database"),
    )
    app, rules = sys.modules["app_hooks"], arguments["rules"]
    assert (rules.permanent, rules.transient_texts[-1], rules.unknown) == ((app.Quota, ValueError), "try again", "dead")
    assert [each.__name__ for each in rules.transient[-3:]] == ["BlockingIOError", "JSONDecodeError", "TimeoutExpired"]
    expected = {
        "timeout_secs": 600,
        "retries_timeout": False,
        "lease_grace_secs": 5,
        "late": "accept_if_unclaimed",
        "lanes": (Lane("gpu", ["embed", "ingest:"], 2), Lane("spare", ["em"], 1, borrow=True)),
        "middleware": [app.audit] * 3,
        "lifespan": {"database": app.database},
    }
    assert {name: arguments[name] for name in expected} == expected


def test_omitted_flags_are_left_to_the_preset(arguments_for):
    arguments = arguments_for("--preset", "fail-fast", "--permanent", "OSError")
    assert arguments["rules"] == ErrorRules(permanent=(OSError,), unknown="dead")
    assert not {"late", "retries_timeout", "lease_grace_secs"} & set(arguments)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("flags", "message"),
    [
        (["--lane", "gpu=embed"], "--lane must be NAME:SLOTS[:borrow]=KIND[,KIND...], such as"),
        (["--lane", "gpu:2=embed,"], "--lane must be"),
        (["--permanent", "Missing"], "--permanent: module app_hooks has no attribute Missing"),
        (["--permanent", "print"], "must contain exception classes"),
        (["--middleware", "nowhere:audit"], "--middleware: module nowhere not found"),
        (["--transient-text", " "], "--transient-text must not be empty"),
        (["--lifespan", "resources", "--lifespan", "database"], "two resources are named database"),
    ],
)
def test_invalid_flag_exits_2(telha, flags, message):
    result = telha("worker", *flags, "app_hooks")
    assert (result.exit_code, result.stderr.count("\n")) == (exits.USAGE, 1)
    assert message in result.stderr


def test_factory_rejects_the_flags(telha, path):
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        result = telha("worker", "--preset", "fail-fast", "--lifespan", "database", "app_hooks:make")
    assert result.stderr.startswith("telha: --preset, --lifespan cannot be used with a worker factory")


def read_until(process, text, count=1):
    lines = []
    while sum(text in line for line in lines) < count:
        lines.append(process.stderr.readline())
        assert lines[-1], lines
    return lines


@pytest.mark.parametrize("processes", [[], ["--processes", "1"]], ids=["single", "supervised"])
def test_features_work_together_with_a_shared_owner(telha_process, path, processes):
    with Queue.open(path, FAST_CONFIG, shared=True) as queue:
        jobs = [queue.enqueue(ACME, "embed", b'{"text":"%s"}' % text) for text in (b"a", b"")]
        flags = ("--preset", "fail-fast", "--middleware", "audit", "--lifespan", "database")
        process = telha_process("worker", *processes, *flags, "app_hooks")
        lines = read_until(process, "works on")
        jobs.append(queue.enqueue(ACME, "embed", b'{"text":"c"}'))
        first, empty, last = (queue.wait(ACME, job.job_id, 20) for job in jobs)
    process.send_signal(signal.SIGTERM)
    log = "".join(lines) + process.stderr.read()
    assert process.wait(20) == 0
    assert (first.result, empty.dead_reason, last.result) == (b'"a connection"', "not_retryable", b'"c connection"')
    assert first.events[-2].detail == "audited"
    assert (log.count("opened by"), log.count("closed by")) == (2, 2)  # the worker and its child


@pytest.mark.parametrize("processes", [[], ["--processes", "3"]], ids=["single", "supervised"])
def test_failure_to_open_a_resource_is_reported_once(telha_process, path, processes):
    Path("down").touch()
    with Queue.open(path, FAST_CONFIG, shared=True):
        process = telha_process("worker", *processes, "--lifespan", "database", "app_hooks")
        _, error = process.communicate(timeout=20)
    assert (process.returncode, [line for line in error.splitlines() if "using the queue" not in line]) == (
        exits.USAGE,
        ["telha: cannot open lifespan resource 'database': OSError: connection refused"],
    )


def test_replacement_that_cannot_open_a_resource_is_restarted(telha_process, path):
    with Queue.open(path, FAST_CONFIG, shared=True) as queue:
        process = telha_process("worker", "--processes", "1", "--lifespan", "database", "app_hooks")
        [opened] = [line for line in read_until(process, "works on") if "opened by" in line]
        Path("down").touch()
        os.kill(int(opened.partition("opened by ")[2].partition('"')[0]), signal.SIGTERM)
        read_until(process, "while loading; restarting")
        Path("down").unlink()
        jobs = [queue.enqueue(ACME, "embed", b'{"text":"a"}') for _ in range(3)]
        assert queue.wait(ACME, jobs[0].job_id, 20).state is JobState.COMPLETED
        process.send_signal(signal.SIGTERM)
        assert process.wait(20) == 0
