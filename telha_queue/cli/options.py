"""Options shared by several commands."""

from __future__ import annotations

import functools
import getpass
from collections import Counter
from collections.abc import Callable
from typing import Any, TypeVar, cast

import click
from click.core import ParameterSource

from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue._internal.text import environment_value
from telha_queue.cli import arguments
from telha_queue.cli.app_setting import APP_VARIABLE, adopt_app
from telha_queue.cli.connection import PATH_VARIABLE, SERVER_KEY, SERVER_VARIABLE, directory_required
from telha_queue.render.text import printable
from telha_queue.scope import label

Command = TypeVar("Command", bound=Callable[..., Any])

ACTOR_VARIABLE = "TELHA_ACTOR"
FALLBACK_ACTOR = "telha"
_GROUP_KEY_PREFIX = "telha_queue.cli.group_option."  # in click's Context.meta
_COVERS_ALL_SCOPES = "covers_all_scopes"  # an attribute of a command's function


class EnvironmentOption(click.Option):
    """An option whose environment variable may have outer whitespace or quotes."""

    def resolve_envvar_value(self, ctx: click.Context) -> str | None:
        """Return the variable's value, or None if it is unset or empty."""
        return environment_value(str(self.envvar))


class ExplicitScope(click.Option):
    """A --scope that does not default to the app's."""


def _save_group_value(ctx: click.Context, param: click.Parameter, value: Any) -> None:
    if value:
        _require_same_value(ctx, param, value)
        ctx.meta[_GROUP_KEY_PREFIX + str(param.name)] = value


def _require_same_value(ctx: click.Context, param: click.Parameter, value: Any) -> None:
    """Refuse an option that was passed with another value before the command name."""
    if ctx.meta.get(_GROUP_KEY_PREFIX + str(param.name), value) != value:
        raise _repeated(ctx, param)


def _repeated(ctx: click.Context, param: click.Parameter) -> click.UsageError:
    flags = " or ".join((param.opts[0], *param.secondary_opts))
    return click.UsageError(f"{flags} is given more than once, but is not repeatable; pass it once", ctx)


def refuse_repeated_options(command: click.Command, name: str, parent: click.Context | None, args: list[str]) -> None:
    """Raise UsageError if a command's arguments repeat an option of which click would keep only the last value."""
    # A resilient parser leaves every other error to the real one.
    ctx = click.Context(command, parent, name, resilient_parsing=True, **command.context_settings)
    _, _, given = command.make_parser(ctx).parse_args([*args])
    for param, count in Counter(given).items():
        is_switch = isinstance(param, click.Option) and param.is_flag and not param.secondary_opts
        if count > 1 and not (param.multiple or is_switch):
            raise _repeated(ctx, param)


def _inherit(ctx: click.Context, param: click.Parameter, value: Any) -> Any:
    """Use the value that was passed before the command name, if there is one."""
    name = str(param.name)
    if _GROUP_KEY_PREFIX + name not in ctx.meta:
        return value
    if ctx.get_parameter_source(name) is ParameterSource.COMMANDLINE:
        _require_same_value(ctx, param, value)
    ctx.set_parameter_source(name, ParameterSource.COMMANDLINE)
    return ctx.meta[_GROUP_KEY_PREFIX + name]


def _save_server(ctx: click.Context, param: click.Parameter, value: str | None) -> None:
    ctx.meta[SERVER_KEY] = _inherit(ctx, param, value)


def _save_database(ctx: click.Context, param: click.Parameter, value: str | None) -> None:
    """Accept only a PostgreSQL URL. Another address in the environment is meant for other commands."""
    value = _inherit(ctx, param, value)
    if is_postgres_url(value):
        ctx.meta[SERVER_KEY] = value
    elif value and ctx.get_parameter_source("server") is ParameterSource.COMMANDLINE:
        if any(other.name == "path" for other in ctx.command.params):
            raise directory_required("--server")
        raise click.BadParameter("expected a URL that starts with postgresql://")


def _current_user() -> str:
    try:
        return getpass.getuser()
    except (OSError, KeyError):  # a UID without a user name, common in containers
        return FALLBACK_ACTOR


path_option = click.option(
    "--path",
    metavar="DIR",
    cls=EnvironmentOption,
    type=arguments.path,
    envvar=PATH_VARIABLE,
    callback=_inherit,
    help=f"Queue directory (or ${PATH_VARIABLE}).",
)
_app_option = click.option(
    "--app",
    metavar="MODULE[:NAME]",
    cls=EnvironmentOption,
    envvar=APP_VARIABLE,
    callback=_inherit,
    help=f"The App to use (or ${APP_VARIABLE}, or app under [tool.telha] in pyproject.toml).",
)
_server_option = click.option(
    "--server",
    metavar="ADDRESS",
    cls=EnvironmentOption,
    envvar=SERVER_VARIABLE,
    callback=_save_server,
    expose_value=False,  # open_queue() reads it from the context
    help=f"Server to use instead of a directory: unix:PATH, HOST:PORT or postgresql://... (or ${SERVER_VARIABLE}).",
)
_database_option = click.option(
    "--server",
    metavar="URL",
    cls=EnvironmentOption,
    envvar=SERVER_VARIABLE,
    callback=_save_database,
    expose_value=False,  # database_url() reads it from the context
    help=f"The postgresql:// URL of a queue on PostgreSQL (or ${SERVER_VARIABLE}).",
)
json_option = click.option("--json", "as_json", is_flag=True, callback=_inherit, help="Print JSON.")
create_option = click.option("--create", is_flag=True, help="Create the queue if it does not exist.")
actor_option = click.option(
    "--actor",
    metavar="NAME",
    cls=EnvironmentOption,
    envvar=ACTOR_VARIABLE,
    default=_current_user,
    help=f"Operator name to record. Defaults to ${ACTOR_VARIABLE}, then to the current user.",
)
log_option = click.option(
    "--log-format", type=click.Choice(["text", "json"]), default="text", show_default=True, help="Format of log lines."
)


def integer_option(*names: str, low: int, high: int | None = None, **attributes: Any) -> Callable[[Command], Command]:
    """Declare an integer option with inclusive bounds."""
    return click.option(*names, metavar="N", type=arguments.integer(names[0], low, high), **attributes)


def limit_option(*names: str, default: int | None = None, help: str) -> Callable[[Command], Command]:
    """Declare a --limit that has no upper bound."""
    return click.option(
        "--limit", *names, metavar="N", type=arguments.limit, default=default, show_default=True, help=help
    )


def covers_all_scopes(command: Command) -> Command:
    """Mark a command whose --scope defaults to all scopes even with an app. Place it below `queue_options`."""
    vars(command)[_COVERS_ALL_SCOPES] = True
    return command


def print_default_scope() -> None:
    """Name the scope that the current command uses, unless it has none or --scope has chosen it."""
    ctx = click.get_current_context()
    if (scope := ctx.params["scope"]) and ctx.get_parameter_source("scope") is not ParameterSource.COMMANDLINE:
        others = " or --all-scopes to choose others" if "any_scope" in ctx.params else " to choose another"
        click.echo(f"using scope {printable(label(scope))}; pass --scope{others}", err=True)


def _with_app(command: Command) -> Command:
    """Add --app, which supplies the queue and the default of a --scope that the command already has."""
    options = getattr(command, "__click_params__", ())
    scope = next((each for each in options if "--scope" in each.opts and not isinstance(each, ExplicitScope)), None)

    @functools.wraps(command)
    def run(**_: Any) -> Any:
        ctx = click.get_current_context()
        app, params = adopt_app(ctx), ctx.params
        if scope and ctx.get_parameter_source(scope.name) is ParameterSource.COMMANDLINE:
            if params.get("any_scope"):
                raise click.UsageError("pass --scope or --all-scopes, not both")
        elif scope and app and app.scope and not (params.get("any_scope") or _COVERS_ALL_SCOPES in vars(command)):
            params[scope.name] = app.scope
        return command(**{name: value for name, value in params.items() if name not in ("app", "any_scope")})

    if scope and not isinstance(scope.default, str):
        click.option("--all-scopes", "any_scope", is_flag=True, help="Do not default to the app's scope.")(run)
    return cast("Command", _app_option(run))


def server_option(command: Command) -> Command:
    """Add --server and --app."""
    return _server_option(_with_app(command))


def database_option(command: Command) -> Command:
    """Add --app, and a --server that accepts only a PostgreSQL URL."""
    return _database_option(_with_app(command))


def target_options(command: Command) -> Command:
    """Add --path, --server, --app and the argument that replaces it, to a command that runs tasks."""
    target = click.argument("target", metavar="[MODULE[:NAME]]", required=False)
    return path_option(_server_option(_app_option(target(command))))


def queue_options(command: Command) -> Command:
    """Add --path, --server, --app and --json."""
    return path_option(server_option(json_option(command)))


def storage_option(command: Command) -> Command:
    """Add --path and --server to a command that needs the storage itself, and cannot use telha serve."""
    return path_option(database_option(command))


def storage_options(command: Command) -> Command:
    """Add `storage_option` and --json."""
    return storage_option(json_option(command))


def group_options(group: Command) -> Command:
    """Accept --path, --server, --app and --json before the command name, as in `telha --path DIR jobs list`."""
    attributes: dict[str, Any] = {"callback": _save_group_value, "expose_value": False, "hidden": True}
    group = click.option("--path", type=arguments.path, **attributes)(group)
    group = click.option("--app", **attributes)(group)
    group = click.option("--server", **attributes)(group)
    return click.option("--json", "as_json", is_flag=True, **attributes)(group)
