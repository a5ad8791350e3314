"""Finds the application that --app, TELHA_APP or pyproject.toml names, and makes its queue the command's."""

from __future__ import annotations

import os
import sys
from contextlib import chdir, nullcontext, redirect_stdout
from difflib import get_close_matches
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import click
from click.core import ParameterSource

from telha_queue._internal.platform import has_trusted_owner
from telha_queue._internal.text import environment_value
from telha_queue.cli.connection import LOCATION_KEY, PATH_VARIABLE, SERVER_KEY, SERVER_VARIABLE, has_queue_flag
from telha_queue.cli.exits import CommandError, print_error

if TYPE_CHECKING:
    from telha_queue.app import App

APP_VARIABLE = "TELHA_APP"
_TASKS_KEY = "telha_queue.cli.tasks"  # in click's Context.meta: the App that was imported, and its module's other tasks


class Target(NamedTuple):
    """A MODULE[:NAME], and the directory of the pyproject.toml that names it, if one does."""

    name: str
    root: Path | None = None

    def load(self) -> tuple[App | None, object]:
        """Import the target, resolving relative paths from `root`. Returns its App, if any, and what else it has."""
        from telha_queue.cli.worker_imports import import_target, split_app

        with chdir(self.root) if self.root else nullcontext():
            return split_app(import_target(self.name))

    def load_app(self) -> tuple[App, Any]:
        """Like `load`, but raise CommandError if there is no App."""
        app, rest = self.load()
        if app is None:
            raise CommandError(f"{self.name} is not an App; name one, as in tasks:app")
        return app, rest


def require_target(argument: str | None, app: str | None) -> Target:
    """Return what `telha worker` or `telha dev` runs, given its argument and the value of --app."""
    is_flag = click.get_current_context().get_parameter_source("app") is ParameterSource.COMMANDLINE
    if is_flag and argument not in (None, app):
        raise CommandError(f"pass {argument} or --app {app}, not both")
    if (name := app if argument is None else argument) is not None:
        return Target(name)
    if (target := _project_target()) is None:
        raise CommandError(f"no tasks specified; pass MODULE[:NAME], such as tasks:app, or set {APP_VARIABLE}")
    return target


def adopt_app(ctx: click.Context) -> App | None:
    """Import the app, unless a setting that outranks it names a queue, and put its queue in the context."""
    params = ctx.params
    has_queue = has_queue_flag() or params.get("directory") or params.get("locations", ())[1:]  # fsck, snapshot
    if has_queue and ctx.get_parameter_source("app") is not ParameterSource.COMMANDLINE:
        return None
    if not params["app"] and any(map(environment_value, (PATH_VARIABLE, SERVER_VARIABLE))):
        return None
    if (target := Target(params["app"]) if params["app"] else _project_target()) is None:
        return None
    with redirect_stdout(sys.stderr):  # the command's output may be parsed
        app, _ = ctx.meta[_TASKS_KEY] = target.load_app()
    app.close()  # if the module opened the queue, a command that needs it exclusively would fail
    if not has_queue:
        location = ctx.meta[LOCATION_KEY] = app._source.location
        ctx.meta[SERVER_KEY] = None if location.is_directory else location.address
        if "path" in params:
            params["path"] = location.address if location.is_directory else None
    return app


def declared_options() -> dict[str, dict[str, Any]] | None:
    """Return the `JobSpec` fields that each task of the command's app sets, by kind. Returns None without an app."""
    if (loaded := click.get_current_context().meta.get(_TASKS_KEY)) is None:
        return None
    from telha_queue.tasks.task import BytesTask, Task, unwrap_task

    app, others = loaded
    tasks = map(unwrap_task, (*app.tasks, *others))
    return {task.kind: task.defaults for task in tasks if isinstance(task, (BytesTask, Task))}


def task_options(kind: str) -> dict[str, Any]:
    """Return the `JobSpec` fields that the app's task of this kind sets, if the command has an app with one."""
    return (declared_options() or {}).get(kind, {})


def warn_of_unknown_kind(kind: str) -> None:
    """Warn if the command has an app that lacks this task. It is no error, because another program may have it."""
    if (kinds := declared_options()) is not None and kind not in kinds:
        hint = "".join(f"; did you mean {match!r}?" for match in get_close_matches(kind, kinds, 1))
        print_error(f"warning: the app has no task {kind!r}, so its workers will not run these jobs{hint}")


def _project_target() -> Target | None:
    """Read `app` under [tool.telha] in the nearest pyproject.toml."""
    import tomllib

    try:
        file = next(filter(os.path.isfile, (each / "pyproject.toml" for each in (Path.cwd(), *Path.cwd().parents))))
        name = tomllib.loads(file.read_text("utf-8-sig"))["tool"]["telha"]["app"]
    except (StopIteration, FileNotFoundError, KeyError):
        return None
    except (OSError, ValueError, TypeError) as error:
        raise CommandError(f"cannot read [tool.telha] in {file}: {error}") from None
    if not isinstance(name, str):
        raise CommandError(f'tool.telha.app in {file} must be a string such as "tasks:app", not {name!r}')
    if not has_trusted_owner(file):  # anyone can leave one in /tmp
        raise CommandError(f"{file} belongs to another user; to import its app, pass --app {name}")
    return Target(name, file.parent)
