"""A backend for Django's Tasks framework. See docs/guides/django.md.

    INSTALLED_APPS += ["telha_queue.contrib.django"]  # provides manage.py telha_worker
    TASKS = {"default": {"BACKEND": "telha_queue.contrib.django.TelhaBackend", "OPTIONS": {"PATH": "/srv/jobs"}}}

Each enqueued task is one job, and its `TaskResult` is derived from that job's record.
"""

from telha_queue.contrib.django.backend import TelhaBackend
from telha_queue.contrib.django.results import TaskAborted

__all__ = ["TaskAborted", "TelhaBackend"]
