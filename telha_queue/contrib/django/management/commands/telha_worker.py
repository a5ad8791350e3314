"""`manage.py telha_worker`: run the tasks of a `TelhaBackend`."""

from __future__ import annotations

from argparse import Action, ArgumentError, ArgumentParser, BooleanOptionalAction, Namespace
from contextlib import ExitStack
from functools import partial
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError
from django.db import connections

from telha_queue._internal.text import parse_size
from telha_queue.contrib.django.backend import TelhaBackend
from telha_queue.contrib.django.framework import task_backends
from telha_queue.errors import JobError

_WORKER_SETTINGS = (
    "concurrency",
    "grace_secs",
    "lease_ttl_secs",
    "health",
    "health_public",
    "worker_id",
    "early_reclaim",
)


class _Once(Action):
    """Stores an option's value. The default action would silently keep only the last of several."""

    def __call__(self, parser: ArgumentParser, namespace: Namespace, value: object, flag: str | None = None) -> None:
        if getattr(namespace, self.dest) is not None:
            raise ArgumentError(self, "can be given only once")
        setattr(namespace, self.dest, value)


class Command(BaseCommand):
    """Runs a `Worker` and exits with its exit code."""

    help = "Run tasks until SIGTERM, SIGHUP or Ctrl-C. A second signal ends the grace period early."

    def run_from_argv(self, argv: list[str]) -> None:
        with ExitStack() as self._last_actions:
            super().run_from_argv(argv)

    def add_arguments(self, parser: ArgumentParser) -> None:
        add, once = parser.add_argument, partial(parser.add_argument, action=_Once)
        once("--backend", metavar="ALIAS", help="The key in TASKS. Default: default.")
        add("--queue", action="append", default=[], metavar="NAME", help="Run only this queue. Can be repeated.")
        once("--exclude-queues", metavar="NAMES", help="Do not run these queues, separated by commas.")
        add("--batch", action="store_true", help="Exit when no task is running or due.")
        add("--wait-for-limits", action="store_true", help="With --batch, also wait for tasks that limits hold back.")
        once("--max-tasks", type=int, metavar="N", help="Exit after running N tasks.")
        once("--worker-id", metavar="ID", help="The name in results and listings. Must be unique. Default: generated.")
        once("--concurrency", type=int, metavar="N", help="Maximum number of running tasks. Default: 16.")
        once("--grace-secs", type=float, metavar="SECS", help="Time for tasks to finish after SIGTERM. Default: 30.")
        once("--lease-ttl-secs", type=float, metavar="SECS", help="How long tasks stay leased if the machine is lost.")
        add("--early-reclaim", action=BooleanOptionalAction, help="Reclaim dead workers' tasks at once. Default: yes.")
        once("--health", metavar="ADDRESS", help="Serve health and status at a loopback HOST:PORT or unix:PATH.")
        add("--health-public", action="store_true", help="Allow any host in --health; serve only probes and metrics.")
        once("--max-memory", metavar="SIZE", help="Finish the tasks and exit with 10 above this memory use, e.g. 2GiB.")

    def handle(self, *args: str, **options: Any) -> None:
        settings = {name: options[name] for name in _WORKER_SETTINGS if options[name] is not None}
        if options["max_memory"] is not None:
            try:
                settings["max_memory_bytes"] = parse_size(str(options["max_memory"]))
            except ValueError as error:
                raise CommandError(f"--max-memory: {error}") from None
        try:
            backend = task_backends[options["backend"] or "default"]
            if not isinstance(backend, TelhaBackend):
                raise ImproperlyConfigured(
                    f"TASKS[{backend.alias!r}] uses {type(backend).__name__}; select a TelhaBackend with --backend"
                )
            if options["max_tasks"] is not None and options["max_tasks"] < 1:
                raise CommandError(f"--max-tasks must be at least 1, not {options['max_tasks']}")
            if options["wait_for_limits"] and not options["batch"]:
                raise CommandError("--wait-for-limits requires --batch")
            names = _select_queues(backend, options["queue"], options["exclude_queues"] or "")
            worker = backend.create_worker(names, **settings)
            if self._called_from_command_line:
                _close_databases()
            if options["verbosity"]:
                self.stdout.write(f"Worker {worker.worker_id} is running the queues: {', '.join(names)}")
                self.stdout.flush()
            code = worker.run(
                until_idle=options["batch"], max_jobs=options["max_tasks"], wait_for_limits=options["wait_for_limits"]
            )
            if self._called_from_command_line:  # the caller of call_command may go on using the queue
                self._last_actions.callback(worker._prepare_exit(code).enforce)
        except (ImproperlyConfigured, JobError) as error:
            raise CommandError(str(error)) from error
        if code:
            raise SystemExit(code)


def _select_queues(backend: TelhaBackend, included: list[str], exclude_queues: str) -> list[str]:
    names = set(included or backend.queues)
    excluded = {name.strip() for name in exclude_queues.split(",")} - {""}
    if backend.queues and (unknown := excluded.difference(backend.queues)):
        known = ", ".join(sorted(backend.queues))
        raise CommandError(f"--exclude-queues: unknown queue {min(unknown)!r}; QUEUES has {known}")
    if names and names <= excluded:
        raise CommandError(f"--exclude-queues {exclude_queues} leaves no queue to run; exclude fewer")
    return sorted(names - excluded)


def _close_databases() -> None:
    """Close what startup has opened: this thread's connections stay unused, and its pools lack health checks."""
    for connection in connections.all(initialized_only=True):
        connection.close()
        if hasattr(connection, "close_pool"):
            connection.close_pool()
