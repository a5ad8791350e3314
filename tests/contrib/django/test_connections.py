"""The middleware `manage_connections`, and the same treatment of connections in the backend's worker."""

import asyncio
import importlib
import json
import subprocess
import sys
import threading

import pytest
from asgiref.sync import sync_to_async
from django.core.signals import request_finished, request_started
from django.db import connection, connections, transaction
from django.db.backends.signals import connection_created
from django.test import override_settings
from django.test.utils import CaptureQueriesContext
from shop import tasks
from shop.models import Order

from telha_queue import App
from telha_queue.contrib.django import manage_connections
from telha_queue.contrib.django.framework import signals
from telha_queue.worker.hooks import with_django_middleware
from tests.contrib.django.test_backend import work
from tests.polling import TIMEOUT_SECS, wait_until

on_postgres = pytest.mark.parametrize("database", ["postgres"], indirect=True)
FORMS = ["thread", "process", "batch", "coroutine", "to_thread", "async_batch", "workflow", "async_workflow"]


@pytest.fixture
def run(database, shared_path, monkeypatch):
    """run(form, **settings) returns the database process that served a job of that form, in one running worker."""
    monkeypatch.setenv("SHOP_QUEUE", str(shared_path))
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "shop.settings")
    monkeypatch.setenv("TELHA_JOBS_BACKOFF_BASE_SECS", "0")
    monkeypatch.delitem(sys.modules, "shop.jobs", raising=False)
    jobs = importlib.import_module("shop.jobs")

    def run(form, **settings):
        for name, value in settings.items():
            monkeypatch.setitem(connections.settings["default"], name, value)
        monkeypatch.setenv("SHOP_SETTINGS", json.dumps({"DATABASES": {"default": database | settings}}))
        return getattr(jobs, form).enqueue(*[1] * ("batch" in form)).result(timeout_secs=3 * TIMEOUT_SECS)

    def remember(connection, **_):
        opened.append(connection.connection)

    opened = []  # persistent connections outlive their threads
    connection_created.connect(remember)  # weakly
    with jobs.app.worker(concurrency=1, processes=1):
        yield run
    jobs.app.close()
    asyncio.run(sync_to_async(forget_connection)())
    for each in opened:
        each.close()


def forget_connection():
    """The shared thread of `sync_to_async` outlives a test's database."""
    connections["default"].close()
    del connections["default"]


def query(sql, *parameters):
    with connection.cursor() as cursor:
        return cursor.execute(sql, parameters).fetchall()


@on_postgres
@pytest.mark.parametrize("form", FORMS)
def test_connection_is_closed_after_a_job(run, form):
    pid = run(form)
    wait_until(lambda: not query("SELECT 1 FROM pg_stat_activity WHERE pid = %s", pid))


@on_postgres
@pytest.mark.parametrize("form", FORMS)
def test_persistent_connection_is_replaced_once_it_breaks(run, form):
    pid = run(form, CONN_MAX_AGE=None)
    if form in ("thread", "process", "batch", "async_batch"):  # the others change threads
        assert run(form) == pid
    query("SELECT pg_terminate_backend(pid, 20000) FROM pg_stat_activity WHERE pid = %s", pid)
    assert run(form) != pid


def test_async_jobs_do_not_wait_for_each_others_queries(shared_path):
    app, both = App(shared_path, middleware=[manage_connections]), threading.Barrier(2)

    @app.task(max_attempts=1)
    async def meet() -> None:
        await sync_to_async(both.wait)(TIMEOUT_SECS)

    with app.worker():
        for handle in [meet.enqueue(), meet.enqueue()]:
            handle.result(timeout_secs=2 * TIMEOUT_SECS)
    app.close()


@pytest.mark.quick
def test_listed_middleware_keeps_its_position_and_runs_once():
    def other(job):
        yield

    assert with_django_middleware((other,)) == (manage_connections, other)
    assert with_django_middleware((other, manage_connections)) == (other, manage_connections)


LIFESPAN_SCRIPT = """
import django
from django.conf import settings
from django.db import connection
from telha_queue import App

def orm():
    settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "shop.db"}})
    django.setup()
    yield

app = App("jobs", lifespan={"orm": orm})

def is_new_connection():
    was_closed = connection.connection is None
    connection.ensure_connection()
    return was_closed

@app.task
def thread() -> bool:
    return is_new_connection()

@app.task(process=True)
def process() -> bool:
    return is_new_connection()

if __name__ == "__main__":
    with app.worker(concurrency=1, processes=1):
        assert [task.enqueue().result(60) for task in (thread, process) * 3] == [True] * 6
"""


def test_middleware_applies_if_the_lifespan_sets_django_up(tmp_path):
    (tmp_path / "tasks.py").write_text(LIFESPAN_SCRIPT)
    subprocess.run([sys.executable, "tasks.py"], cwd=tmp_path, check=True, timeout=120)


@pytest.mark.quick
def test_callers_transaction_and_query_count_survive_inline_jobs(database):
    app, signalled = App("unused", middleware=[manage_connections]), []

    @app.task
    def order() -> None:
        Order.objects.create(item="book")

    def receiver(**_):
        signalled.append(True)

    request_started.connect(receiver)  # weakly
    request_finished.connect(receiver)
    with transaction.atomic(), CaptureQueriesContext(connection) as queries, app.testing():
        for _ in range(2):
            order.enqueue().result(timeout_secs=1)
        assert (Order.objects.count(), len(queries), signalled) == (2, 3, [])
        transaction.set_rollback(True)
    assert Order.objects.count() == 0


def test_worker_clears_the_query_log(backend, database):
    logged = []

    def count(**_):
        logged.append(len(connection.queries_log))
        Order.objects.count()

    signals.task_started.connect(count)  # weakly
    tasks.echo.enqueue(), tasks.echo.enqueue()
    with override_settings(DEBUG=True):
        work(backend)
    assert logged == [0, 0]


def test_middleware_needs_neither_settings_nor_the_tasks_framework():
    code = "import sys; from telha_queue.contrib.django import manage_connections; print(*sys.modules)"
    modules = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout.split()
    assert not {"django.tasks", "django_tasks"} & {*modules}
