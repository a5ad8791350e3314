"""`telha worker`: import a module and run its tasks."""

from __future__ import annotations

import os
import sys
from contextlib import ExitStack, suppress
from importlib import import_module
from traceback import extract_tb
from typing import TYPE_CHECKING, Any

import click

from telha_queue.cli import arguments
from telha_queue.cli.connection import worker_queue
from telha_queue.cli.exits import LOCKED, CommandError, code_of
from telha_queue.cli.options import (
    EnvironmentOption,
    configure_logging,
    create_option,
    log_option,
    path_option,
    server_option,
)
from telha_queue.config import ENV_PREFIX, QueueConfig
from telha_queue.errors import ConfigError, JobError, StoreLocked

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope
    from telha_queue.worker import Worker
    from telha_queue.worker.supervisor_link import SupervisorLink

MAX_PROCESSES = 512


@click.command()
@path_option
@server_option
@create_option
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="Lease only jobs in this scope.")
@click.option("--processes", type=int, metavar="N", help="Run N worker processes, and restart any that exit.")
@click.option("--concurrency", default=16, show_default=True, help="Maximum number of running jobs per process.")
@click.option("--prefetch", default=0, show_default=True, help="Jobs to lease in advance; useful for short jobs.")
@click.option(
    "--grace-secs",
    type=arguments.secs,
    default=30.0,
    show_default=True,
    help="Time for handlers to finish after SIGTERM.",
)
@click.option(
    "--lease-ttl-secs",
    cls=EnvironmentOption,
    type=arguments.secs,
    metavar="SECS",
    envvar=f"{ENV_PREFIX}LEASE_TTL_SECS",
    help="Lease duration: how long jobs stay leased if the worker is killed. Defaults to the queue's setting.",
)
@click.option("--health", metavar="ADDRESS", help="Serve health and status at a loopback HOST:PORT or unix:PATH.")
@log_option
@click.argument("target", metavar="MODULE[:NAME]")
def worker(
    path: str | None,
    create: bool,
    scope: Scope | None,
    processes: int | None,
    health: str | None,
    log_format: str,
    target: str,
    **options: Any,
) -> None:
    """Run the tasks of a module until SIGTERM, SIGHUP or Ctrl-C.

    Runs every @task function in MODULE. NAME selects one task, a list of tasks, or a factory function that takes the
    queue and returns a Worker. A second signal ends the grace period early. Exits with 6 if unfinished jobs were
    released at shutdown, and with 7 after a fatal error.
    """
    from telha_queue.worker.logs import enable_loggers
    from telha_queue.worker.supervisor_link import SupervisorLink, current_link

    configure_logging(log_format)
    QueueConfig.from_env()  # reject misspelled variables, which connecting to a server would not check
    link = SupervisorLink.inherit()
    if processes is not None and link is None:
        raise click.exceptions.Exit(_supervise(processes))
    current_link.set(link)
    source = _import_target(target)
    enable_loggers()
    with ExitStack() as stack:
        queue = _open(stack, path, create, target)
        instance = _build_worker(queue, source, scope=scope, health=health, **options)
        current_link.set(None)
        code = instance.run() if link is None else _run_supervised(instance, link)
    raise click.exceptions.Exit(code)


def _supervise(processes: int) -> int:
    """Run this same command line, with the interpreter's options, in each worker process."""
    from telha_queue.worker.supervisor import Supervisor

    if not 1 <= processes <= MAX_PROCESSES:
        raise CommandError(f"--processes must be from 1 to {MAX_PROCESSES}, not {processes}")
    return Supervisor([sys.executable, *sys.orig_argv[1:]], processes).run()


def _run_supervised(instance: Worker, link: SupervisorLink) -> int:
    """Run the worker, and report a rejection explicitly, since a handler can exit with any code."""
    try:
        code = instance.run()
    except ConfigError:
        link.close(is_rejected=True)
        raise
    link.close(is_rejected=instance.refusal is not None)
    return code


def _open(stack: ExitStack, path: str | None, create: bool, target: str) -> Queue:
    try:
        return stack.enter_context(worker_queue(path, create=create))
    except StoreLocked as error:
        if error.pid != os.getpid():
            raise
        module = target.partition(":")[0]
        raise CommandError(
            f"module {module} opens {error.path} on import; pass shared=True there, or let telha worker open it", LOCKED
        ) from None


def _import_target(target: str) -> object:
    """Import MODULE[:NAME] and return the named object, or all of the module's tasks."""
    from telha_queue.worker import BytesTask, Task

    module_name, _, name = target.partition(":")
    if not all(part.isidentifier() for part in module_name.split(".")):
        raise CommandError(f"invalid module name {module_name!r}; use the import form, package.module")
    if module_name.endswith(".py"):
        raise CommandError(f"{module_name} is a file name; pass the module name, {module_name.removesuffix('.py')}")
    package = module_name.partition(".")[0]
    is_local = os.path.exists(f"{package}.py") or os.path.isdir(package)
    if is_local and package in sys.stdlib_module_names and package in sys.modules:
        raise CommandError(f"{package} is the name of a standard module; rename your module")
    with suppress(FileNotFoundError):  # the working directory was deleted
        sys.path.insert(0, os.getcwd())  # console scripts do not get the current directory on sys.path
    try:
        module = import_module(module_name)
    except ModuleNotFoundError as error:
        if error.name is None or not f"{module_name}.".startswith(f"{error.name}."):
            raise _import_error(module_name, error) from error  # the module exists, but one of its imports does not
        raise CommandError(f"module {module_name} not found") from None
    except JobError as error:  # usually the module opens the queue on import
        raise CommandError(f"importing module {module_name} failed: {error}", code_of(error)) from error
    except Exception as error:  # importing runs arbitrary code
        raise _import_error(module_name, error) from error
    if not name:
        tasks = [value for value in vars(module).values() if isinstance(value, (BytesTask, Task))]
        if not tasks:
            raise CommandError(f"module {module_name} has no tasks; decorate a function with @task")
        return list(dict.fromkeys(tasks))
    try:
        return getattr(module, name)
    except AttributeError:
        raise CommandError(f"module {module_name} has no attribute {name}") from None


def _import_error(module_name: str, error: Exception) -> CommandError:
    """Describe an import failure by its outermost and innermost source locations."""
    _, *frames = extract_tb(error.__traceback__)
    locations = [f"{frame.filename}:{frame.lineno}" for frame in frames if "importlib" not in frame.filename]
    suffix = "".join(f", at {location}" for location in dict.fromkeys([*locations[:1], *locations[-1:]]))
    return CommandError(f"importing module {module_name} failed: {type(error).__name__}: {error}{suffix}")


def _build_worker(queue: Queue, source: object, **options: Any) -> Worker:
    from telha_queue.worker import BytesTask, Task, Worker

    if isinstance(source, (BytesTask, Task)):
        source = [source]
    if isinstance(source, (list, tuple)):
        return Worker(queue, tasks=source, **options)
    if flags := _explicit_flags():
        raise CommandError(
            f"{', '.join(flags)} cannot be used with a worker factory; configure the Worker in the factory"
        )
    instance = source(queue) if callable(source) else source
    if not isinstance(instance, Worker):
        raise CommandError(
            f"expected a task, a list of tasks or a function that returns a Worker, got {type(instance).__name__}"
        )
    return instance


def _explicit_flags() -> list[str]:
    """Return the worker flags that were passed on the command line."""
    context = click.get_current_context()
    command_line = click.core.ParameterSource.COMMANDLINE
    names = ("scope", "concurrency", "prefetch", "grace_secs", "lease_ttl_secs", "health")
    return [f"--{name.replace('_', '-')}" for name in names if context.get_parameter_source(name) is command_line]
