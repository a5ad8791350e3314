"""`telha info`: the queue's path, size, build and settings."""

from __future__ import annotations

import json
import os
from pathlib import Path

import click

from telha_queue.cli import tables
from telha_queue.cli.connection import open_directory
from telha_queue.cli.options import directory_options
from telha_queue.config import ENV_PREFIX
from telha_queue.render.text import size


@click.command()
@directory_options
def info(path: str | None, as_json: bool) -> None:
    """Show the queue's path and size, library versions and effective settings.

    The settings are those of this command: the defaults, overridden by TELHA_JOBS_* variables.
    """
    from telha_queue import build_info

    with open_directory(path) as queue:
        config = queue.config
    directory = Path(path or "").resolve()
    size_bytes = _size_bytes(directory)
    build = build_info()
    settings = config._asdict() | {"backoff_base_secs_by_kind": dict(config.backoff_base_secs_by_kind)}
    if as_json:
        click.echo(json.dumps({"path": str(directory), "size_bytes": size_bytes, "build": build, "config": settings}))
        return
    store = [("path", str(directory)), ("size", size(size_bytes))]
    store += [(name.replace("_", " "), str(value)) for name, value in build.items()]
    setting_rows = [(name, f"{value}{_origin(name)}") for name, value in settings.items()]
    tables.show(
        tables.Table(("", ""), [tables.Row(field) for field in store]),
        tables.Table(("SETTING", "VALUE"), [tables.Row(setting) for setting in setting_rows]),
    )


def _origin(setting: str) -> str:
    variable = ENV_PREFIX + setting.upper()
    return f"  from {variable}" if variable in os.environ else ""


def _size_bytes(directory: Path) -> int:
    """Return the total size of the files. Uses stat only: opening and closing a lock file could release the lock."""
    return sum(entry.stat().st_size for entry in os.scandir(directory) if entry.is_file(follow_symlinks=False))
