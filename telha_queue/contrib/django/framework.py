"""Imports the Tasks framework: `django.tasks` from Django 6 on, and its backport `django-tasks` before that."""

from typing import TYPE_CHECKING

import django

if TYPE_CHECKING or django.VERSION < (6,):  # only the backport has type annotations
    try:
        from django_tasks import base, signals, task_backends
    except ModuleNotFoundError as error:
        error.add_note(f"Django {django.__version__} has no django.tasks; upgrade to Django 6 or install django-tasks")
        raise
    from django_tasks.backends.base import BaseTaskBackend
    from django_tasks.base import Task, TaskContext, TaskError, TaskResult, TaskResultStatus
    from django_tasks.exceptions import InvalidTaskError as InvalidTask
    from django_tasks.exceptions import TaskResultDoesNotExist
    from django_tasks.utils import normalize_json
else:
    from django.tasks import base, signals, task_backends
    from django.tasks.backends.base import BaseTaskBackend
    from django.tasks.base import Task, TaskContext, TaskError, TaskResult, TaskResultStatus
    from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
    from django.utils.json import normalize_json

__all__ = [
    "BaseTaskBackend",
    "InvalidTask",
    "Task",
    "TaskContext",
    "TaskError",
    "TaskResult",
    "TaskResultDoesNotExist",
    "TaskResultStatus",
    "base",
    "normalize_json",
    "signals",
    "task_backends",
]
