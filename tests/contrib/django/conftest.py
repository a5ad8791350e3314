"""Configures Django in this process with the project in project/. Each test gets its own queue and database."""

import os
import sys
from contextlib import ExitStack
from pathlib import Path

import django
import pytest
from django.conf import settings
from django.db import connections
from django.test import override_settings

from telha_queue import Queue
from telha_queue._internal import django_state

PROJECT = Path(__file__).parent / "project"
BACKEND = "telha_queue.contrib.django.TelhaBackend"

sys.path.append(str(PROJECT))
settings.configure(
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    DEFAULT_AUTO_FIELD="django.db.models.BigAutoField",
    INSTALLED_APPS=["shop", "telha_queue.contrib.django", *(["django_tasks"] if django.VERSION < (6,) else [])],
    LOGGING_CONFIG=None,
    TASKS={"default": {"BACKEND": BACKEND, "QUEUES": ["default", "mail"]}},
)
django.setup()
# Collecting this directory must not give the workers of all other tests Django's middleware.
_is_set_up, django_state.is_set_up = django_state.is_set_up, lambda: False


@pytest.fixture(autouse=True)
def visible_to_workers(monkeypatch):
    monkeypatch.setattr(django_state, "is_set_up", _is_set_up)


@pytest.fixture
def location(request, shared_path):
    """The OPTIONS that select a new queue: in a shared directory unless the test is parametrized otherwise."""
    name = getattr(request, "param", "directory")
    if name == "directory":
        yield {"PATH": str(shared_path)}
    elif name == "postgres":
        yield {"ADDRESS": request.getfixturevalue("postgres_url")}
    else:
        from telha_queue.server import Server, ServerSettings

        listen = ServerSettings(http=None, **({"grpc": "127.0.0.1:0"} if name == "tcp" else {}))
        with Queue.open(shared_path) as queue, Server(queue, shared_path, listen) as server:
            yield {"ADDRESS": server.listeners[0].address}


@pytest.fixture
def configure():
    """configure(queues, **OPTIONS) replaces the default backend and returns it."""
    from telha_queue.contrib.django import options
    from telha_queue.contrib.django.framework import task_backends

    def configure(queues=("default", "mail"), **given):
        tasks = {"default": {"BACKEND": BACKEND, "QUEUES": queues, "OPTIONS": given}}
        stack.enter_context(override_settings(TASKS=tasks))
        return task_backends["default"]

    with ExitStack() as stack:
        yield configure
    options._queues.close()


@pytest.fixture
def backend(location, configure):
    return configure(**location)


@pytest.fixture
def database(request, tmp_path, monkeypatch):
    """Point the default database at an empty one with the project's table, and return its settings."""
    from shop.models import Order

    if getattr(request, "param", "sqlite") == "sqlite":
        chosen = {"ENGINE": "django.db.backends.sqlite3", "NAME": os.fspath(tmp_path / "db.sqlite3")}
    else:
        from psycopg.conninfo import conninfo_to_dict

        options = conninfo_to_dict(request.getfixturevalue("postgres").dsn)
        chosen = {"ENGINE": "django.db.backends.postgresql", "NAME": options["dbname"], "OPTIONS": options}
    monkeypatch.setitem(connections.settings, "default", connections.settings["default"] | chosen)
    connections["default"] = connection = connections.create_connection("default")
    with connection.schema_editor() as editor:
        editor.create_model(Order)
    yield chosen
    with connection.schema_editor() as editor:
        editor.delete_model(Order)
    connection.close()
    del connections["default"]
