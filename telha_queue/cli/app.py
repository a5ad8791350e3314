"""The `telha` command tree and its top-level error handler."""

from __future__ import annotations

import errno
import os
import sys
from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from importlib import import_module
from typing import Any

import click

from telha_queue._internal.platform import IS_WINDOWS
from telha_queue.cli import exits
from telha_queue.cli.arguments import restore_scope_names
from telha_queue.cli.connection import server_at
from telha_queue.cli.options import group_options, refuse_repeated_options
from telha_queue.errors import ChangesNotKept, JobError, StorageError, StoreLocked


class LazyGroup(click.Group):
    """A group that imports commands on demand, for fast startup. `import_paths` maps names to "module:attribute"."""

    def __init__(self, *args: Any, import_paths: Mapping[str, str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._import_paths = import_paths

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the command names in declaration order."""
        return list(self._import_paths)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import a command."""
        if cmd_name not in self._import_paths:
            return None
        module, _, attribute = self._import_paths[cmd_name].partition(":")
        command: click.Command = getattr(import_module(module), attribute)
        return command

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Find a command, with a suggestion if the name is misspelled or belongs to another group."""
        name = args[0]
        if name not in self._import_paths and not name.startswith("-") and not ctx.resilient_parsing:
            suggestion = _suggest(ctx, name, self._import_paths)
            ctx.fail(f"No such command '{name}'." + (f" Did you mean '{suggestion}'?" if suggestion else ""))
        resolved, command, rest = super().resolve_command(ctx, args)
        if command is not None and not ctx.resilient_parsing:
            refuse_repeated_options(command, name, ctx, rest)
        return resolved, command, rest

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List each command with its full first sentence, which click would truncate to one line."""
        commands = ((name, self.get_command(ctx, name)) for name in self._import_paths)
        with formatter.section("Commands"):
            formatter.write_dl(
                [(name, command.get_short_help_str(limit=1000)) for name, command in commands if command]
            )


class ListingGroup(LazyGroup):
    """A group whose default command is `list`."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Insert `list`, unless the group's own options ask for help or are followed by a command."""
        try:
            _, rest, _ = self.make_parser(ctx).parse_args([*args])
            is_list = not rest and set(ctx.help_option_names).isdisjoint(args) and not ctx.resilient_parsing
        except click.NoSuchOption:
            is_list = True
        return super().parse_args(ctx, ["list", *args] if is_list else args)


def _suggest(ctx: click.Context, unknown: str, siblings: Mapping[str, str]) -> str | None:
    """Return the command with this name in another group, or else the closest spelling."""
    root, paths = ctx.find_root(), {name: f"{ctx.command_path} {name}" for name in siblings}
    for name, command_path in _walk_commands(root, root.command, root.command_path):
        paths.setdefault(name, command_path)
    matches = [unknown] if unknown in paths else get_close_matches(unknown, paths, 1)
    return paths[matches[0]] if matches else None


def _walk_commands(ctx: click.Context, group: click.Command, command_path: str) -> Iterator[tuple[str, str]]:
    """Yield the name and full command path of every command below `group`."""
    if isinstance(group, LazyGroup):
        for name in group.list_commands(ctx):
            yield name, f"{command_path} {name}"
            command = group.get_command(ctx, name)
            if command is not None:
                yield from _walk_commands(ctx, command, f"{command_path} {name}")


class RootGroup(LazyGroup):
    """The root group. Reports a command's error as one line and an exit code, without a traceback."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Check the options before the first command name. `resolve_command` checks the others."""
        if not ctx.resilient_parsing:
            refuse_repeated_options(self, ctx.command_path, None, args)
        return super().parse_args(ctx, args)

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command, then flush so that a broken pipe is raised here and not at interpreter exit."""
        try:
            result = super().invoke(ctx)
            sys.stdout.flush()
        except exits.CommandError as error:
            raise _report(str(error), error.exit_code) from None
        except click.UsageError as error:
            if "://" in error.message:
                advice = "\nPass a PostgreSQL URL with --server." if "argument (postgres" in error.message else ""
                error.message = exits.hide_passwords(error.message) + advice  # type: ignore[misc, unused-ignore]
            raise
        except JobError as error:
            raise _report(_explain(error), exits.code_of(error)) from None
        except KeyboardInterrupt:
            raise click.exceptions.Exit(exits.INTERRUPTED) from None
        except OSError as error:
            _discard_output()
            is_windows_pipe = IS_WINDOWS and error.errno == errno.EINVAL and error.filename is None
            if isinstance(error, BrokenPipeError) or is_windows_pipe:
                raise click.exceptions.Exit(exits.PIPE_CLOSED) from None
            raise _report(str(error), exits.REJECTED) from None
        return result


def _report(message: str, exit_code: int) -> click.exceptions.Exit:
    exits.print_error(restore_scope_names(message))
    return click.exceptions.Exit(exit_code)


def _explain(error: JobError) -> str:
    """Return the error message, with advice for command-line users."""
    if isinstance(error, StoreLocked):
        return _explain_lock(error)
    if isinstance(error, ChangesNotKept):
        return f"{error}; on the command line: telha changes --keep N"
    if isinstance(error, StorageError) and error.outcome == "unknown":
        return f"{error}; the operation may or may not have been applied, so check before retrying"
    return str(error)


def _explain_lock(error: StoreLocked) -> str:
    from telha_queue.cli.sharing import is_shared

    holders = [f"the server at {server}"] if (server := server_at(error.path)) else []
    if is_shared(error.path):
        holders.append("the processes that telha info lists")
    if not holders:
        return (
            f"{error}; stop that process first, or call the Queue API from it: queue.list(), queue.enqueue() and so on"
        )
    owner = f"process {error.pid}" if error.pid else "another process"
    return f"{error.path} is in use by {owner}; this command needs exclusive access, so stop {' and '.join(holders)}"


def _discard_output() -> None:
    """Redirect an unwritable stdout to /dev/null, or the interpreter's final flush would print a second error."""
    try:
        sys.stdout.flush()
    except OSError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _print_version(ctx: click.Context, param: click.Parameter, requested: bool) -> None:
    if requested and not ctx.resilient_parsing:
        from telha_queue import __version__

        click.echo(f"telha {__version__}")
        ctx.exit()


@click.group(
    cls=RootGroup,
    context_settings={"help_option_names": ["--help", "-h"]},
    import_paths={
        "jobs": "telha_queue.cli.app:jobs",
        "dev": "telha_queue.cli.dev:dev",
        "worker": "telha_queue.cli.worker:worker",
        "workers": "telha_queue.cli.workers:list_workers",
        "schedules": "telha_queue.cli.app:schedules",
        "serve": "telha_queue.cli.serve:serve",
        "token": "telha_queue.cli.app:token",
        "mcp": "telha_queue.cli.mcp:mcp",
        "top": "telha_queue.cli.top:top",
        "stats": "telha_queue.cli.stats:stats",
        "changes": "telha_queue.cli.changes:changes",
        "pause": "telha_queue.cli.pauses:pause",
        "resume": "telha_queue.cli.pauses:resume",
        "paused": "telha_queue.cli.pauses:paused",
        "limits": "telha_queue.cli.app:limits",
        "config": "telha_queue.cli.app:config",
        "info": "telha_queue.cli.info:info",
        "doctor": "telha_queue.cli.doctor:doctor",
        "migrate": "telha_queue.cli.migrate:migrate",
        "recover": "telha_queue.cli.recover:recover",
        "fsck": "telha_queue.cli.fsck:fsck",
        "erase": "telha_queue.cli.erase:erase",
        "snapshot": "telha_queue.cli.snapshots:snapshot",
        "restore": "telha_queue.cli.snapshots:restore",
        "copy": "telha_queue.cli.copy:copy",
    },
)
@group_options
@click.option(
    "--version", is_flag=True, is_eager=True, expose_value=False, callback=_print_version, help="Print the version."
)
def telha() -> None:
    """Inspect and operate a job queue.

    Most commands accept --path DIR (or TELHA_QUEUE_PATH) and --json. For a queue on PostgreSQL, pass its URL with
    --server (or TELHA_SERVER). --app tasks:app (or TELHA_APP) selects an App's queue and scope.

    \b
    Exit codes:
      0  success
      1  operation rejected, or fsck found problems
      2  invalid usage or configuration
      3  queue locked by another process
      4  no queue at the path, or no server at the address
      5  storage failure
      6  worker: unfinished jobs were released at shutdown
      7  worker: fatal error
      8  jobs wait, jobs watch, jobs output --follow: the job is dead
      9  jobs wait, jobs watch: the job has not finished
     10  worker: --max-memory was exceeded
    """  # noqa: D301 - click needs a literal \b to leave the list unwrapped


@click.group(
    cls=LazyGroup,
    import_paths={
        "create": "telha_queue.cli.tokens:create",
        "list": "telha_queue.cli.tokens:list_tokens",
        "revoke": "telha_queue.cli.tokens:revoke",
        "reinstate": "telha_queue.cli.tokens:reinstate",
    },
)
@group_options
def token() -> None:
    """Manage access tokens for the server."""


@click.group(
    cls=ListingGroup,
    invoke_without_command=True,
    import_paths={
        "list": "telha_queue.cli.limits:list_limits",
        "set": "telha_queue.cli.limits:set_limit",
        "remove": "telha_queue.cli.limits:remove",
        "overrides": "telha_queue.cli.limit_keys:list_overrides",
        "set-override": "telha_queue.cli.limit_keys:set_override",
        "remove-override": "telha_queue.cli.limit_keys:remove_override",
        "cool-down": "telha_queue.cli.limit_keys:cool_down",
        "end-cooldown": "telha_queue.cli.limit_keys:end_cooldown",
        "weights": "telha_queue.cli.limits:weights",
        "set-weight": "telha_queue.cli.limits:set_weight",
    },
)
@group_options
def limits() -> None:
    """Manage concurrency, rate, cost and backlog limits, their overrides and cooldowns, and fairness weights.

    Without a command, list the limits.
    """


@click.group(
    cls=ListingGroup,
    invoke_without_command=True,
    import_paths={
        "list": "telha_queue.cli.schedules:list_all",
        **{
            name: f"telha_queue.cli.schedules:{name}"
            for name in ("show", "add", "edit", "pause", "resume", "run", "remove")
        },
    },
)
@group_options
def schedules() -> None:
    """Manage stored schedules, and list them with the periodic tasks.

    Without a command, list them.
    """


@click.group(
    cls=LazyGroup,
    import_paths={
        "show": "telha_queue.cli.config:show",
        "set": "telha_queue.cli.config:set_values",
        "unset": "telha_queue.cli.config:unset",
    },
)
@group_options
def config() -> None:
    """Manage the settings that are stored in the queue."""


@click.group(
    cls=LazyGroup,
    import_paths={
        "enqueue": "telha_queue.cli.jobs:enqueue",
        "list": "telha_queue.cli.listing:list_jobs",
        "causes": "telha_queue.cli.causes:causes",
        "export": "telha_queue.cli.export:export",
        "show": "telha_queue.cli.jobs:show",
        "counts": "telha_queue.cli.workflows:counts",
        "graph": "telha_queue.cli.graph:graph",
        "result": "telha_queue.cli.follow:result",
        "output": "telha_queue.cli.output:output",
        "wait": "telha_queue.cli.follow:wait",
        "watch": "telha_queue.cli.follow:watch",
        "retry": "telha_queue.cli.bulk:retry",
        "signal": "telha_queue.cli.workflows:signal",
        "cancel": "telha_queue.cli.bulk:cancel",
        "reschedule": "telha_queue.cli.jobs:reschedule",
        "archive": "telha_queue.cli.bulk:archive",
        "purge": "telha_queue.cli.bulk:purge",
        "reap": "telha_queue.cli.jobs:reap",
    },
)
@group_options
def jobs() -> None:
    """Enqueue, inspect and manage jobs."""
