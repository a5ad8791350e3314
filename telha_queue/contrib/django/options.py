"""Validates a backend's OPTIONS and opens the queue that they describe."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from importlib import import_module
from typing import Any
from uuid import UUID

from django.conf import Settings, UserSettingsHolder, settings
from django.core.exceptions import ImproperlyConfigured

from telha_queue import Queue, QueueConfig, Scope, connect
from telha_queue._internal.django_state import has_test_outbox
from telha_queue.config import MAX_ATTEMPTS
from telha_queue.errors import InvalidTransition, JobError, JobNotFound
from telha_queue.facade import arguments as check
from telha_queue.facade.queue_cache import QueueCache
from telha_queue.testing import memory_queue
from telha_queue.worker import ErrorRules

_TYPES: dict[str, tuple[type, ...]] = {
    "PATH": (str, os.PathLike),
    "ADDRESS": (str,),
    "TOKEN": (str,),
    "TLS": (bool, str),
    "PATIENCE_SECS": (int, float),
    "CONFIG": (QueueConfig,),
    "SCOPE": (str,),
    "DATABASE": (str,),
    "MAX_ATTEMPTS": (int,),
    "RETRY_ON": (list, tuple),
    "TASK_MODULES": (list, tuple),
    "ISOLATE_TESTS": (bool,),
}
_CONNECTION_OPTIONS = ("TOKEN", "TLS", "PATIENCE_SECS")
_LOCATION_OPTIONS = ("PATH", "ADDRESS", "CONFIG", *_CONNECTION_OPTIONS)

_queues = QueueCache()
_test_queues: defaultdict[str, QueueCache] = defaultdict(QueueCache)
_test_jobs: defaultdict[tuple[str, Scope], list[UUID]] = defaultdict(list)
"""The jobs that tests have enqueued in queues of their own, by location and scope."""


def is_testing() -> bool:
    """Return True between Django's `setup_test_environment` and its teardown, which every test runner calls."""
    if not has_test_outbox():
        return False
    # Each public sign of a test run can also occur outside one, where a queue in memory would lose real tasks.
    return hasattr(import_module("django.test.utils")._TestState, "saved_data")


def _place(options: Mapping[str, Any]) -> str:
    """Identify the queue that OPTIONS name. A server's default socket stands for the directory that holds it."""
    path, address = options.get("PATH"), str(options.get("ADDRESS")).strip()
    if isinstance(path, (str, os.PathLike)):
        return os.path.realpath(path)
    if address.startswith("unix:"):
        return os.path.realpath(address.removeprefix("unix:")).removesuffix("/telha.sock")
    return address


def _places(holder: Any) -> set[str]:
    return {_place(backend.get("OPTIONS") or {}) for backend in getattr(holder, "TASKS", {}).values()}


def _overriding_places() -> set[str]:
    """Return the queues that `override_settings` names, except those of the project's own settings."""
    project = settings._wrapped
    while isinstance(getattr(project, "default_settings", None), (Settings, UserSettingsHolder)):
        project = project.default_settings
    return _places(settings) - _places(project)


@dataclass(frozen=True, slots=True)
class Options:
    """The validated OPTIONS of one backend."""

    alias: str
    location: dict[str, Any] = field(repr=False)
    """The arguments of `Queue.open` or `connect`. They may contain credentials."""
    scope: Scope
    database: str | None
    max_attempts: int | None
    rules: ErrorRules
    task_modules: tuple[str, ...]
    isolates_tests: bool
    test_place: str | None = field(repr=False)  # an address may contain a password
    """Identifies the queue if a test has chosen it, which exempts it from isolation."""

    @property
    def is_isolated(self) -> bool:
        """Whether a queue in memory currently replaces the configured one."""
        return self.isolates_tests and is_testing()

    def open_queue(self) -> Queue:
        """Return this process's queue, opening it on first use. Thread-safe. It is closed at exit."""
        if self.is_isolated:
            return _test_queues[self.alias].get(self.alias, self._create_in_memory, self.location)
        return _queues.get(self.alias, self._connect, self.location)  # override_settings can change the location

    def note_enqueued(self, job_id: UUID) -> None:
        """Remember a test's job for `clear_test_queue`."""
        if self.test_place and is_testing():
            _test_jobs[self.test_place, self.scope].append(job_id)

    def clear_test_queue(self) -> None:
        """Discard the tasks of this process's tests. Raises ImproperlyConfigured if the project's queue is in use."""
        if self.is_isolated:
            _test_queues[self.alias].close()
        elif self.test_place and is_testing():  # the queue may also hold jobs that no test created
            for job_id in _test_jobs.pop((self.test_place, self.scope), ()):
                with suppress(InvalidTransition, JobNotFound):
                    self.open_queue().cancel(self.scope, job_id)
                self.open_queue().purge(self.scope, [job_id])
        else:
            raise ImproperlyConfigured("clear() empties only the isolated queue of a test run; see ISOLATE_TESTS")

    def _create_in_memory(self) -> Queue:
        config = self.location.get("config") or QueueConfig.from_env()
        queue = memory_queue(config)
        vars(queue)["_ignores_using"] = True  # as it ignores DATABASE; read by `Job.completing`
        return queue

    def _connect(self) -> Queue:
        return Queue.open(**self.location, shared=True) if "path" in self.location else connect(**self.location)


def parse_options(alias: str, options: Mapping[str, Any] | None) -> Options:
    """Validate OPTIONS without opening the queue. None means the default. Raises ImproperlyConfigured."""
    given = {name: value for name, value in (options or {}).items() if value is not None}
    try:
        _validate(given)
        is_chosen_by_test = "ISOLATE_TESTS" not in given and _place(given) in _overriding_places()
        return Options(
            alias,
            {name.lower(): given[name] for name in _LOCATION_OPTIONS if name in given},
            Scope.named(given.get("SCOPE", "django" if alias == "default" else f"django-{alias}")),
            given.get("DATABASE"),
            given.get("MAX_ATTEMPTS"),
            ErrorRules(transient=tuple(given.get("RETRY_ON", ())), transient_texts=(), unknown="dead"),
            tuple(given.get("TASK_MODULES", ())),
            given.get("ISOLATE_TESTS", not is_chosen_by_test),
            _place(given) if is_chosen_by_test else None,
        )
    except (JobError, ValueError) as error:
        raise ImproperlyConfigured(f"TASKS[{alias!r}]['OPTIONS']: {error}") from None


def _validate(options: Mapping[str, Any]) -> None:
    for name, value in options.items():
        if name not in _TYPES:
            raise ValueError(f"unknown option {name!r}; the options are {', '.join(_TYPES)}")
        if not isinstance(value, _TYPES[name]):
            expected = " or ".join(each.__name__ for each in _TYPES[name])
            raise ValueError(f"{name} must be {expected}, not {type(value).__name__}")
    if ("PATH" in options) == ("ADDRESS" in options):
        raise ValueError("set either PATH, for a directory, or ADDRESS, for a server or PostgreSQL")
    if not options.get("ADDRESS", "unset").strip():
        raise ValueError("ADDRESS is empty")
    if "PATH" in options:
        if not os.path.isabs(options["PATH"]):  # processes with different working directories would not share it
            raise ValueError(f"PATH must be absolute, not {os.fspath(options['PATH'])!r}; start it with BASE_DIR")
        if misplaced := [name for name in _CONNECTION_OPTIONS if name in options]:
            raise ValueError(f"{misplaced[0]} applies only to an ADDRESS; remove it")
    if "DATABASE" in options:
        if not options.get("ADDRESS", "").lstrip().lower().startswith("postgres"):
            raise ValueError("DATABASE needs a postgresql:// ADDRESS; with other queues, use transaction.on_commit")
        if options["DATABASE"] not in settings.DATABASES:
            raise ValueError(f"DATABASE must be a key of DATABASES, not {options['DATABASE']!r}")
    check.integer("MAX_ATTEMPTS", options.get("MAX_ATTEMPTS", 1), 1, MAX_ATTEMPTS)
    for each in options.get("RETRY_ON", ()):
        if not (isinstance(each, type) and issubclass(each, BaseException)):
            raise ValueError(f"RETRY_ON must contain exception classes, not {each!r}")
    for each in options.get("TASK_MODULES", ()):
        if not (isinstance(each, str) and all(part.isidentifier() for part in each.split("."))):
            raise ValueError(f"TASK_MODULES must contain module names such as 'shop.jobs', not {each!r}")
