"""`telha worker`: import a module and run its tasks."""

from __future__ import annotations

import logging
import os
import re
import sys
from collections.abc import Callable, Container, Mapping
from contextlib import ExitStack
from functools import partial
from importlib import import_module
from typing import TYPE_CHECKING, Any

import click

from telha_queue._internal.platform import reject_on_windows
from telha_queue.cli import arguments
from telha_queue.cli.app_setting import require_target
from telha_queue.cli.connection import open_and_log, require_path, required_server, worker_queue
from telha_queue.cli.exits import LOCKED, CommandError, LastActions, before_exit
from telha_queue.cli.options import Command, EnvironmentOption, create_option, log_option, target_options
from telha_queue.cli.worker_imports import import_reference
from telha_queue.config import ENV_PREFIX, QueueConfig
from telha_queue.errors import ConfigError, StoreLocked

if TYPE_CHECKING:
    from telha_queue.app import App
    from telha_queue.cli.logs import CommandHandler
    from telha_queue.queue import Queue
    from telha_queue.worker import Lane, Worker
    from telha_queue.worker.processes.exit_watchdog import ExitWatchdog
    from telha_queue.worker.processes.supervisor_link import SupervisorLink

log = logging.getLogger("telha_queue.cli")

MAX_PROCESSES = 512
_LANE_FORMAT = "NAME:SLOTS[:borrow]=KIND[,KIND...]"
_LANE = re.compile(
    r"\s*(?P<name>[^:=\s][^:=]*):\s*(?P<slots>[0-9]{1,9})\s*(?P<borrow>:\s*(?i:borrow)\s*)?=(?P<kinds>.+)"
)


def _lane(text: str) -> Lane:
    from telha_queue.worker import Lane

    match = _LANE.fullmatch(text)
    kinds = [kind.strip() for kind in match["kinds"].split(",")] if match else []
    if match is None or not all(kinds):
        raise CommandError(f"--lane must be {_LANE_FORMAT}, such as mail:4=mail,sms, got {text!r}")
    return Lane(match["name"].strip(), kinds, int(match["slots"]), borrow=bool(match["borrow"]))


def _prefetch(text: str) -> int | str:
    try:
        return "auto" if str(text).strip().lower() == "auto" else int(text)
    except ValueError:
        raise ValueError(f"{text!r} is not a valid integer or 'auto'") from None


def _choice(*values: str) -> click.Choice[str]:
    return click.Choice(values, case_sensitive=False)


def _repeatable(*names: str, metavar: str, help: str, **attributes: Any) -> Callable[[Command], Command]:
    return click.option(*names, metavar=metavar, multiple=True, help=f"{help}; repeatable.", **attributes)


_POLICY_OPTIONS = (
    click.option(
        "--preset",
        type=_choice("fail-fast"),
        help="Do not retry unknown errors or timeouts, add 60 s of lease grace and accept late completions. "
        "Other flags override it.",
    ),
    click.option("--timeout-secs", type=arguments.secs, metavar="SECS", help="Time limit for tasks that have none."),
    click.option(
        "--retry-timeouts/--no-retry-timeouts",
        "retries_timeout",
        default=None,
        help="Whether a job may be retried after a timeout. By default, its task decides.",
    ),
    _repeatable("--permanent", metavar="REF", help="Exception class that is not retried"),
    _repeatable("--transient", metavar="REF", help="Exception class that is retried"),
    _repeatable(
        "--transient-text",
        metavar="TEXT",
        help="Retry errors that match no class and whose message contains TEXT, in any case",
    ),
    click.option("--unknown-errors", type=_choice("retry", "dead"), help="Effect of other errors (default retry)."),
    click.option(
        "--lease-grace-secs",
        type=arguments.secs,
        metavar="SECS",
        help="Minimum time before an expired lease of this worker can be reclaimed (default 0).",
    ),
    click.option(
        "--late",
        type=_choice("refuse", "accept_if_unclaimed"),
        help="Whether a job may be completed after its lease was reclaimed (default refuse).",
    ),
    _repeatable(
        "--lane",
        "lanes",
        metavar=_LANE_FORMAT,
        type=_lane,
        help="Reserve slots for kinds with these prefixes, lending idle ones with borrow",
    ),
    _repeatable("--middleware", metavar="REF", help="Middleware, or a list of them, outermost first"),
    _repeatable("--lifespan", metavar="REF", help="Function that opens the resource of that name, or a dict of them"),
)


def _policy_options(command: Command) -> Command:
    """Add the flags that `_worker_arguments` converts."""
    for option in reversed(_POLICY_OPTIONS):
        command = option(command)
    return command


def _worker_arguments(options: Mapping[str, Any], module_name: str) -> dict[str, Any]:
    """Convert flags to `Worker` arguments, importing what they name. Omitted flags are left to the app or preset."""
    from telha_queue.worker.policy import resolve_policy

    settings = dict(options)

    def load(flag: str) -> list[tuple[str, Any]]:
        try:
            return [import_reference(reference, module_name) for reference in settings.pop(flag)]
        except CommandError as error:
            raise CommandError(f"--{flag}: {error}", error.exit_code) from error

    texts = tuple(text.strip() for text in settings.pop("transient_text"))
    if not all(texts):
        raise CommandError("--transient-text must not be empty, since it would match every error")
    rules: dict[str, Any] = {
        "permanent": tuple(value for _, value in load("permanent")),
        "transient": tuple(value for _, value in load("transient")),
        "transient_texts": texts,
        "unknown": settings.pop("unknown_errors"),
    }
    if any(rules.values()):
        settings["rules"] = resolve_policy(settings["preset"]).rules.extended(**rules)
    settings["middleware"] = [
        each for _, value in load("middleware") for each in (value if isinstance(value, (list, tuple)) else [value])
    ]
    lifespan: dict[str, Any] = {}
    for reference_name, value in load("lifespan"):
        for name, factory in value.items() if isinstance(value, Mapping) else [(reference_name, value)]:
            if lifespan.setdefault(name, factory) is not factory:
                raise CommandError(f"--lifespan: two resources are named {name}; pass a dict that names them apart")
    settings["lifespan"] = lifespan
    return {name: value for name, value in settings.items() if value is not None and options.get(name) != ()}


@click.command()
@target_options
@create_option
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="Lease only jobs in this scope.")
@_repeatable("--only", metavar="TASK", help="Run only the task or workflow of this kind")
@_repeatable("--except", "exclude", metavar="TASK", help="Do not run the task or workflow of this kind")
@click.option(
    "--processes", type=int, metavar="N", help="Run N worker processes (at most 512), and restart any that exit."
)
@click.option(
    "--batch",
    is_flag=True,
    help="Exit when no job is running or due, leaving those that are delayed, in backoff, paused or blocked by a "
    "limit. Failed jobs do not change the exit code. Not with --processes.",
)
@click.option("--wait-for-limits", is_flag=True, help="With --batch, also wait for jobs that limits hold back.")
@click.option(
    "--max-tasks",
    type=int,
    metavar="N",
    help="Exit after running N jobs, counting each attempt and each job of a batch. Not with --processes.",
)
@click.option(
    "--max-memory",
    "max_memory_bytes",
    type=arguments.size,
    metavar="SIZE",
    help="Finish the jobs and exit, to be replaced, above this much resident memory in a worker process and its task "
    "processes, such as 512M, 2GiB or 2Gi.",
)
@click.option(
    "--concurrency",
    default=16,
    show_default=True,
    help="Maximum number of running jobs per process; a batch counts as one.",
)
@click.option(
    "--prefetch",
    default="auto",
    type=_prefetch,
    metavar="N|auto",
    show_default=True,
    help="Jobs to lease in advance. With auto, about 50 ms of work while jobs are short.",
)
@click.option(
    "--grace-secs",
    type=arguments.secs,
    default=30.0,
    show_default=True,
    help="Time for handlers to finish after SIGTERM; a second signal ends it.",
)
@click.option(
    "--lease-ttl-secs",
    cls=EnvironmentOption,
    type=arguments.secs,
    metavar="SECS",
    envvar=f"{ENV_PREFIX}LEASE_TTL_SECS",
    help="Lease duration: how long jobs stay leased if the machine is lost. Defaults to the stored setting, then "
    "$TELHA_JOBS_LEASE_TTL_SECS, then the owner's setting, then 300.",
)
@click.option(
    "--early-reclaim/--no-early-reclaim",
    default=None,
    help="Whether workers on one machine reclaim a dead worker's jobs before their leases expire. The default is yes.",
)
@click.option("--health", metavar="ADDRESS", help="Serve health and status at a loopback HOST:PORT or unix:PATH.")
@click.option("--health-public", is_flag=True, help="Allow any host in --health, and serve only probes and metrics.")
@click.option(
    "--stored-schedules/--no-stored-schedules",
    default=None,
    help="Whether to enqueue the jobs of stored schedules. The default is yes, if the token may enqueue.",
)
@_policy_options
@log_option
@click.option(
    "--log-level",
    type=_choice("debug", "info", "warning", "error", "critical"),
    help="Level of the root logger. The default is info, unless the application sets one.",
)
def worker(
    path: str | None,
    create: bool,
    processes: int | None,
    batch: bool,
    wait_for_limits: bool,
    max_tasks: int | None,
    log_format: str,
    log_level: str | None,
    target: str | None,
    **options: Any,
) -> None:
    """Run the tasks of a module until SIGTERM, SIGHUP or Ctrl-C.

    Runs the App and every @task function in MODULE. NAME selects an App, one task, a list of tasks, or a factory
    function that takes the queue and returns a Worker. An App names its own queue, which only the flags --path and
    --server override. A second signal ends the grace period early. Exits with 6 if unfinished jobs were released at
    shutdown, with 7 after a fatal error, and with 10 at the memory limit.

    A REF is MODULE:NAME, or a name in the tasks' module, or the name of a built-in exception.
    """
    from telha_queue.cli.logs import start_logging
    from telha_queue.worker.logs import enable_loggers
    from telha_queue.worker.processes.supervisor_link import SupervisorLink, current_link

    found = require_target(target, options.pop("app"))
    log_handler = start_logging(log_format, log_level)
    QueueConfig.from_env()  # reject misspelled variables, which connecting to a server would not check
    if max_tasks is not None and max_tasks < 1:
        raise CommandError(f"--max-tasks must be at least 1, not {max_tasks}")
    if wait_for_limits and not batch:
        raise CommandError("--wait-for-limits requires --batch")
    if processes is not None and (batch or max_tasks):
        raise CommandError("--processes restarts workers that exit; omit it to use --batch or --max-tasks")
    if processes is not None:
        reject_on_windows("--processes", "start several workers, or give tasks process=True")
    link = SupervisorLink.inherit()
    if processes is not None and link is None:
        log_handler.attach()  # the supervisor does not import the application
        raise click.exceptions.Exit(_supervise(processes))
    import_module("telha_queue.app")  # loading needs it, and it can overlap the wait
    if link is not None and not link.wait_to_load():
        return
    current_link.set(link)
    watchdog = _exit_watchdog(is_supervisor=False)
    app, source = found.load()
    settings = _worker_arguments(options, found.name.partition(":")[0])
    enable_loggers()
    with ExitStack() as stack:
        queue = _open(stack, app, path, create, found.name)
        instance = _build_worker(queue, app, source, settings, _explicit_flags(options))
        current_link.set(None)
        instance._worker_run_loop.on_open = partial(_attach_log, log_handler)
        if watchdog is not None:
            instance._guard_exit(watchdog)
        if link is None:
            code = instance.run(until_idle=batch, max_jobs=max_tasks, wait_for_limits=wait_for_limits)
        else:
            code = _run_supervised(instance, link)
        before_exit(instance._prepare_exit(code).enforce)
    raise click.exceptions.Exit(code)


def _supervise(processes: int) -> int:
    """Run this same command line, with the interpreter's options, in each worker process."""
    from telha_queue.worker.processes.supervisor import Supervisor

    if not 1 <= processes <= MAX_PROCESSES:
        raise CommandError(f"--processes must be from 1 to {MAX_PROCESSES}, not {processes}")
    command, watchdog = [sys.executable, *sys.orig_argv[1:]], _exit_watchdog(is_supervisor=True)
    supervisor = Supervisor(command, processes) if watchdog is None else Supervisor(command, processes, watchdog.arm)
    return supervisor.run()


def _exit_watchdog(*, is_supervisor: bool) -> ExitWatchdog | None:
    """Return None in a program that invokes the click command itself, since the command must not end that program."""
    from telha_queue.worker.processes.exit_watchdog import ExitWatchdog

    owns_process = click.get_current_context().find_object(LastActions) is not None
    return ExitWatchdog(is_supervisor=is_supervisor) if owns_process else None


def _attach_log(log_handler: CommandHandler) -> None:
    """Complete the log's set-up after the import, the factory and the lifespan, any of which may configure logging."""
    log_handler.attach()
    if log_handler not in logging.root.handlers and _explicit_flags(["log_format"]):
        log.warning("--log-format does not apply, because the application has its own log handlers")


def _run_supervised(instance: Worker, link: SupervisorLink) -> int:
    """Run the worker, and report a rejection or recycling explicitly, since a handler can exit with any code."""
    from telha_queue.worker.lifecycle.run_loop import EXIT_RECYCLED

    deadline = instance._stop_sequence.deadline
    try:
        code = instance.run()
    except ConfigError:
        # Before the announcement, a resource failed to open, which a restart may fix.
        link.close(is_rejected=link.is_announced, deadline=deadline)
        raise
    jobs = instance._slots.jobs_leased if code == EXIT_RECYCLED else None
    link.close(is_rejected=instance.refusal is not None, recycled_after_jobs=jobs, deadline=deadline)
    return code


def _open(stack: ExitStack, app: App | None, path: str | None, create: bool, target: str) -> Queue:
    from telha_queue.cli.worker_app import app_location, open_app_queue

    try:
        if app is not None:
            return open_app_queue(stack, app, *app_location(app, path, create))
        server = required_server(path)
        address = server or require_path(path)
        return open_and_log(
            address, not server, create, lambda new: stack.enter_context(worker_queue(path, create=new))
        )
    except StoreLocked as error:
        if error.pid != os.getpid():
            raise
        module = target.partition(":")[0]
        raise CommandError(
            f"module {module} opens {error.path} on import; pass shared=True there, or let telha worker open it", LOCKED
        ) from None


def _build_worker(queue: Queue, app: App | None, source: object, settings: dict[str, Any], flags: list[str]) -> Worker:
    from telha_queue.tasks.task import BytesTask, Task
    from telha_queue.worker import Worker
    from telha_queue.worker.leasing.permissions import may_enqueue
    from telha_queue.worker.selection import select_tasks

    if isinstance(source, (BytesTask, Task)):
        source = [source]
    if isinstance(source, (list, tuple)):
        if "--lease-ttl-secs" not in flags and settings.get("lease_ttl_secs") is not None:
            queue._set_worker_ttl(settings.pop("lease_ttl_secs"))  # the variable yields to a stored value
        if app is not None:
            return app.worker(tasks=source, **settings)
        source = select_tasks(source, settings.pop("only", None), settings.pop("exclude", None))
        if "stored_schedules" not in settings:  # without tasks, the target is a mistake that Worker must report
            settings["stored_schedules"] = bool(source) and may_enqueue(queue, settings.get("scope"))
        return Worker(queue, tasks=source, **settings)
    if flags:
        raise CommandError(
            f"{', '.join(flags)} cannot be used with a worker factory; configure the Worker in the factory"
        )
    instance = source(queue) if callable(source) else source
    if not isinstance(instance, Worker):
        raise CommandError(f"expected an App, tasks or a function that returns a Worker, got {type(instance).__name__}")
    return instance


def _explicit_flags(options: Container[str]) -> list[str]:
    """Return the flags of those `options` that were passed on the command line."""
    context = click.get_current_context()
    command_line = click.core.ParameterSource.COMMANDLINE
    return [
        "/".join(parameter.opts + parameter.secondary_opts)
        for parameter in context.command.params
        if parameter.name in options and context.get_parameter_source(str(parameter.name)) is command_line
    ]
