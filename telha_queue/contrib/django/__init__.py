"""A backend for Django's Tasks framework, and middleware for an `App` that uses the ORM. See docs/guides/django.md.

    INSTALLED_APPS += ["telha_queue.contrib.django"]  # provides manage.py telha_worker
    TASKS = {"default": {"BACKEND": "telha_queue.contrib.django.TelhaBackend", "OPTIONS": {"PATH": "/srv/jobs"}}}

Each enqueued task is one job, and its `TaskResult` is derived from that job's record.
"""

from importlib import import_module as _import_module
from typing import TYPE_CHECKING

from telha_queue.worker.django_connections import manage_connections

# The backend is imported on first use, because the middleware does not need the Tasks framework, which Django 5 lacks.
if TYPE_CHECKING:
    from telha_queue.contrib.django.backend import TelhaBackend
    from telha_queue.contrib.django.results import TaskAborted
else:
    _MODULES = {"TaskAborted": "results", "TelhaBackend": "backend"}

    def __getattr__(name: str) -> object:
        if name in _MODULES.values():
            return _import_module(f"{__name__}.{name}")
        if name not in _MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(__getattr__(_MODULES[name]), name)


__all__ = ["TaskAborted", "TelhaBackend", "manage_connections"]
