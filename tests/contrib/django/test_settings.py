"""System checks, the choice of job kinds, and the connection that a process shares."""

import sys
from io import StringIO
from itertools import count

import pytest
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import connections
from django.test import override_settings
from shop import tasks

from telha_queue import JobState
from telha_queue.contrib.django.framework import base, task_backends

numbers = count()


@pytest.fixture
def make_module(tmp_path, monkeypatch):
    """make_module(names) writes a module with these tasks and returns its name."""

    def make(names):
        module = f"generated_tasks_{next(numbers)}"
        source = "".join(f"@base.task\ndef {name}(): ...\n" for name in names)
        (tmp_path / f"{module}.py").write_text(f"from telha_queue.contrib.django.framework import base\n{source}")
        monkeypatch.syspath_prepend(tmp_path)
        return module

    return make


def messages():
    return [(message.id, message.msg) for message in checks.run_checks()]


def run_all(backend):
    with backend.create_worker() as worker:
        assert worker.wait_idle()
    jobs = sorted(backend.queue.list(), key=lambda job: job.created_at)
    assert {job.state for job in jobs} == {JobState.COMPLETED}
    return [(job.kind, job.group) for job in jobs]


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({}, "set either PATH"),
        ({"PATH": "/jobs", "ADDRESS": "unix:/socket"}, "set either PATH"),
        ({"path": "/jobs"}, "unknown option 'path'"),
        ({"PATH": "jobs"}, "PATH must be absolute"),
        ({"PATH": "/jobs", "TOKEN": "hunter2"}, "TOKEN applies only to an ADDRESS"),
        ({"ADDRESS": b"postgresql://app:hunter2@db/shop"}, "ADDRESS must be str, not bytes"),
        ({"PATH": "/jobs", "SCOPE": ""}, "scope name"),
        ({"PATH": "/jobs", "MAX_ATTEMPTS": 0}, "MAX_ATTEMPTS must be from 1 to"),
        ({"PATH": "/jobs", "MAX_ATTEMPTS": 10**12}, "MAX_ATTEMPTS must be from 1 to"),
        ({"ADDRESS": " "}, "ADDRESS is empty"),
        ({"PATH": "/jobs", "RETRY_ON": ["OSError"]}, "RETRY_ON must contain exception classes"),
        ({"PATH": "/jobs", "TASK_MODULES": "shop.reports"}, "TASK_MODULES must be list or tuple"),
        ({"PATH": "/jobs", "TASK_MODULES": ["shop/reports.py"]}, "TASK_MODULES must contain module names"),
        ({"PATH": "/jobs", "DATABASE": "default"}, "DATABASE needs a postgresql:// ADDRESS"),
        ({"ADDRESS": "postgresql://app:hunter2@db/shop", "DATABASE": "replica"}, "key of DATABASES"),
    ],
)
def test_invalid_options(configure, options, text):
    configure(**options)
    [(check_id, message)] = messages()
    assert (check_id, text in message, "hunter2" in message) == ("telha_queue.E001", True, False)
    with pytest.raises(ImproperlyConfigured, match=text):
        tasks.echo.enqueue()


@pytest.mark.quick
def test_missing_task_module_fails_the_checks(configure):
    configure(PATH="/jobs", TASK_MODULES=["missing_tasks"])
    assert messages() == [("telha_queue.E001", "No module named 'missing_tasks'")]


def test_checks_do_not_open_the_queue(configure, shared_path):
    configure(PATH=shared_path, TOKEN=None)
    assert messages() == []
    configure(["default", "q" * 124], PATH=shared_path)
    assert [check_id for check_id, _ in messages()] == ["telha_queue.E002"]
    assert not shared_path.exists()


def test_threads_share_one_queue(backend, run_concurrently):
    queues = run_concurrently(*[lambda: task_backends["default"].queue] * 4)
    assert set(queues) == {backend.queue}
    assert backend.queue.list() == []


def test_changed_settings_select_another_queue(location, configure, tmp_path):
    first = configure(**location).queue
    tasks.echo.enqueue()
    assert configure(**location, MAX_ATTEMPTS=1).queue is first
    assert configure(PATH=tmp_path / "other").queue.list() == []


def test_backends_have_separate_scopes(backend, location):
    both = {alias: {"BACKEND": f"{type(backend).__module__}.TelhaBackend", "OPTIONS": location} for alias in "ab"}
    with override_settings(TASKS=both):
        result = tasks.echo.using(backend="a").enqueue()
        for alias, status in ("b", "READY"), ("a", "SUCCESSFUL"):
            with task_backends[alias].create_worker() as worker:
                assert worker.wait_idle()
            result.refresh()
            assert (result.status, result.backend) == (status, "a")


def test_tasks_without_a_kind_of_their_own(location, configure, make_module):
    from shop import reports

    module = make_module(["short", "long" * 30])
    backend = configure(**location, TASK_MODULES=[module])
    assert messages() == []
    generated = sys.modules[module]
    for task in generated.short, getattr(generated, "long" * 30), reports.yearly, tasks.echo.using(queue_name="mail"):
        task.enqueue()
    assert run_all(backend) == [
        (f"default:{module}.short", None),
        ("default:task", f"{module}.{'long' * 30}"),
        ("default:task", "shop.reports.yearly"),
        ("mail:task", "shop.tasks.echo"),
    ]


def test_project_that_outgrows_the_limit_on_kinds(location, configure, make_module):
    room = 64 - 2 - sum(isinstance(value, base.Task) for value in vars(tasks).values())
    modules = [make_module(f"task_{number}" for number in range(size)) for size in (room, 1, 100)]
    configure(**location, TASK_MODULES=modules[:1])
    assert messages() == []
    tasks.echo.enqueue()
    configure(**location, TASK_MODULES=modules[:2])
    assert [check_id for check_id, _ in messages()] == ["telha_queue.W001"]
    backend = configure(**location, TASK_MODULES=modules)
    tasks.echo.enqueue()
    assert run_all(backend) == [("default:shop.tasks.echo", None), ("default:task", "shop.tasks.echo")]


@pytest.mark.parametrize(
    ("queues", "arguments", "text"),
    [
        (["default"], ["--queue=male"], "unknown queue 'male'; QUEUES has default"),
        ([], [], "name the queues"),
        (["default"], ["--backend=other"], "'other' doesn't exist"),
        (["default"], ["--exclude-queues=male"], "unknown queue 'male'; QUEUES has default"),
        (["default", "mail"], ["--exclude-queues=mail,default"], "leaves no queue"),
        (["default", "mail"], ["--exclude-queues=mail", "--exclude-queues=default"], "only once"),
        (["default"], ["--max-tasks=0"], "at least 1, not 0"),
        pytest.param(["default"], ["--max-memory=1M"], "limit of 1.0 MiB is too low", marks=pytest.mark.linux),
        (["default"], ["--max-memory=lots"], "--max-memory: 'lots' is not a size"),
        (["default"], ["--health=0.0.0.0:0"], "pass --health-public"),
        (["default"], ["--worker-id="], "worker"),
        (["default"], ["--concurrency=0"], "concurrency"),
    ],
)
def test_command_rejects_invalid_arguments(location, configure, queues, arguments, text):
    configure(queues, **location)
    with pytest.raises(CommandError, match=text):
        call_command("telha_worker", *arguments, stdout=StringIO())


def test_command_runs_the_selected_tasks_and_exits(backend):
    def statuses_after(*flags):
        call_command("telha_worker", *flags, stdout=StringIO())
        return [backend.get_result(result.id).status for result in results]

    public_health = "--health=0.0.0.0:0", "--health-public"
    results = [tasks.send_mail.enqueue(), tasks.echo.enqueue(), tasks.echo.using(priority=-1).enqueue()]
    assert statuses_after("--exclude-queues=mail", "--max-tasks=1") == ["READY", "SUCCESSFUL", "READY"]
    assert statuses_after("--batch", "--worker-id=nightly", *public_health) == ["SUCCESSFUL"] * 3
    assert backend.get_result(results[0].id).worker_ids == ["nightly"]

    backend.queue.pause(backend.scope, duration_secs=0.3)
    results = [tasks.echo.enqueue()]
    assert statuses_after("--batch", "--wait-for-limits") == ["SUCCESSFUL"]


def test_command_can_turn_off_early_reclaiming(backend, monkeypatch):
    opened = []
    monkeypatch.setattr("telha_queue.worker.leasing.lock_file.LockDirectory.open", opened.append)
    call_command("telha_worker", "--batch", "--no-early-reclaim", stdout=StringIO())
    assert not opened
    call_command("telha_worker", "--batch", stdout=StringIO())
    assert opened


@pytest.mark.quick
@pytest.mark.parametrize(("engine", "errors"), [("sqlite3", ["telha_queue.E003"]), ("postgresql", [])])
def test_database_must_be_postgresql(configure, monkeypatch, engine, errors):
    database = connections.settings["default"] | {"ENGINE": f"django.db.backends.{engine}"}
    monkeypatch.setitem(connections.settings, engine, database)
    backend = configure(ADDRESS="postgresql:///shop", DATABASE=engine)
    assert [message.id for message in backend.check()] == errors
    del connections[engine]


@pytest.mark.quick
def test_command_rejects_other_backends():
    other = f"{base.__package__}.backends.dummy.DummyBackend"
    with override_settings(TASKS={"default": {"BACKEND": other}}), pytest.raises(CommandError, match="DummyBackend"):
        call_command("telha_worker")
