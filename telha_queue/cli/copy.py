"""`telha copy`: moves a queue between a directory and PostgreSQL."""

from __future__ import annotations

import json
import sys
import time
from contextlib import closing

import click

from telha_queue.cli.options import json_option
from telha_queue.copying import CopyProgress, copy_queue
from telha_queue.render.text import plural, printable

_TERMINAL_INTERVAL_SECS = 0.1
_LOG_INTERVAL_SECS = 5
_CLEAR_LINE = "\r\x1b[K"


@click.command()
@json_option
@click.option("--restart", is_flag=True, help="Discard an unfinished copy in TARGET instead of resuming it.")
@click.argument("source")
@click.argument("target")
def copy(as_json: bool, restart: bool, source: str, target: str) -> None:
    """Copy a stopped queue between a directory and PostgreSQL.

    One of SOURCE and TARGET is a directory and the other a postgresql:// URL. TARGET must be new or empty, and cannot
    be used until the copy is verified. Run the same command again to resume an interrupted copy.

    SOURCE is kept. Do not start workers on it afterwards, or its jobs will run twice.
    """
    with closing(_ProgressLine()) as progress:
        report = copy_queue(source, target, restart=restart, on_progress=progress.show)
    if as_json:
        click.echo(json.dumps(report._asdict()))
        return
    resumed = f" (resumed after {plural(report.resumed_rows, 'row')})" if report.resumed_rows else ""
    click.echo(f"{printable(report.target)}: {plural(report.jobs, 'job')} copied and verified{resumed}")
    click.echo("Use only the new queue from now on; the source still holds the same jobs.")


class _ProgressLine:
    """Shows progress on stderr: in place on a terminal, and otherwise as a line per phase and every few seconds."""

    def __init__(self) -> None:
        self._is_terminal = sys.stderr.isatty()
        self._phase = ""
        self._next_at = 0.0

    def show(self, progress: CopyProgress) -> None:
        if progress.phase == self._phase and time.monotonic() < self._next_at:
            return
        self._phase = progress.phase
        self._next_at = time.monotonic() + (_TERMINAL_INTERVAL_SECS if self._is_terminal else _LOG_INTERVAL_SECS)
        text = f"{progress.phase} {progress.section}"
        if progress.rows:
            text += f": {progress.rows:,}"
        if progress.total:
            text += f" of {progress.total:,} ({100 * progress.rows // progress.total}%)"
        click.echo(_CLEAR_LINE + text if self._is_terminal else text, nl=not self._is_terminal, err=True)

    def close(self) -> None:
        if self._is_terminal:
            click.echo(_CLEAR_LINE, nl=False, err=True)
