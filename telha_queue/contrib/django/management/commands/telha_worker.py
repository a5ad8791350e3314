"""`manage.py telha_worker`: run the tasks of a `TelhaBackend`."""

from __future__ import annotations

from argparse import ArgumentParser
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError
from django.db import connections

from telha_queue.contrib.django.backend import TelhaBackend
from telha_queue.contrib.django.framework import task_backends
from telha_queue.errors import JobError

_WORKER_SETTINGS = ("concurrency", "grace_secs", "lease_ttl_secs", "health")


class Command(BaseCommand):
    """Runs a `Worker` and exits with its exit code."""

    help = "Run tasks until SIGTERM, SIGHUP or Ctrl-C. A second signal ends the grace period early."

    def add_arguments(self, parser: ArgumentParser) -> None:
        add = parser.add_argument
        add("--backend", default="default", metavar="ALIAS", help="The key in TASKS. Default: default.")
        add("--queue", action="append", default=[], metavar="NAME", help="Run only this queue. Can be repeated.")
        add("--concurrency", type=int, metavar="N", help="Maximum number of running tasks. Default: 16.")
        add("--grace-secs", type=float, metavar="SECS", help="Time for tasks to finish after SIGTERM. Default: 30.")
        add("--lease-ttl-secs", type=float, metavar="SECS", help="How long tasks stay leased if the worker is killed.")
        add("--health", metavar="ADDRESS", help="Serve health and status at a loopback HOST:PORT or unix:PATH.")

    def handle(self, *args: str, **options: Any) -> None:
        settings = {name: options[name] for name in _WORKER_SETTINGS if options[name] is not None}
        try:
            backend = task_backends[options["backend"]]
            if not isinstance(backend, TelhaBackend):
                raise ImproperlyConfigured(
                    f"TASKS[{backend.alias!r}] uses {type(backend).__name__}; select a TelhaBackend with --backend"
                )
            worker = backend.create_worker(options["queue"], **settings)
            connections.close_all()  # the system checks may have opened some, which this thread never uses again
            if options["verbosity"]:
                names = ", ".join(sorted(options["queue"] or backend.queues))
                self.stdout.write(f"Worker {worker.worker_id} is running the queues: {names}")
                self.stdout.flush()
            code = worker.run()
            if self._called_from_command_line:  # the caller of call_command may go on using the queue
                worker._prepare_exit()
        except (ImproperlyConfigured, JobError) as error:
            raise CommandError(str(error)) from error
        if code:
            raise SystemExit(code)
