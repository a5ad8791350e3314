"""Table output: rich on a terminal, aligned plain text in a pipe.

All cells are escaped here, so job data cannot inject terminal control sequences or rich markup. rich is imported only
when stdout is a terminal.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Literal, NamedTuple

import click

from telha_queue.cli.connection import CLOCK_KEY
from telha_queue.render.text import printable

if TYPE_CHECKING:
    from rich.console import Console
    from rich.table import Table as RichTable

_STYLES = {
    "pending": "cyan",
    "leased": "yellow",
    "running": "yellow",
    "completed": "green",
    "dead": "bold red",
    "cancelled": "magenta",
    "failed": "red",
    "reaped": "red",
    "rejected": "red",
}
"""Colours of job states and event names."""
ID_CHARS = 36
"""Width of a UUID. A wrapped one cannot be copied."""
_GAP = 2
_INDENT = 4
_MAX_PADDED_CHARS = 40
"""Maximum padded width in plain text, so that one long cell does not widen every line. Cells are never truncated."""


class Row(NamedTuple):
    """A row with an optional note below it. Without cells, the note is a heading."""

    cells: Sequence[str]
    note: str = ""
    lines: Sequence[str] = ()
    """Further notes, each on a line of its own. They are never headings."""

    def notes(self) -> list[tuple[str, int]]:
        """Return each note with its indentation."""
        first = [(self.note, _INDENT if self.cells else 0)] if self.note else []
        return first + [(line, _INDENT) for line in self.lines]


class Table(NamedTuple):
    """Rows under a header, which may be blank. Only the last column wraps at the terminal width."""

    header: Sequence[str]
    rows: Sequence[Row]
    right: Sequence[int] = ()
    """Indexes of right-aligned columns."""
    state: int | None = None
    """Index of the column coloured by job state or event name."""
    min_last_width: int = 8
    """The last column never wraps narrower than this; lines overflow the terminal instead."""


def now_us() -> int:
    """Return the time from which displayed ages are computed: the database's, if any, or else the wall clock's."""
    ctx = click.get_current_context(silent=True)
    clock = None if ctx is None else ctx.meta.get(CLOCK_KEY)
    return time.time_ns() // 1000 if clock is None else int(clock())


def on_terminal() -> bool:
    """Return whether stdout is a terminal."""
    return sys.stdout.isatty()


def show(*tables: Table) -> None:
    """Print tables separated by blank lines."""
    printer = _print_rich if on_terminal() else _print_plain
    for number, table in enumerate(tables):
        if number:
            click.echo()
        printer(_escape(table))


def _escape(table: Table) -> Table:
    rows = [Row([*map(printable, row.cells)], printable(row.note), [*map(printable, row.lines)]) for row in table.rows]
    return table._replace(rows=rows)


def _print_plain(table: Table) -> None:
    widths = [min(width, _MAX_PADDED_CHARS) for width in _widths(table, len)]
    for row in [Row(table.header), *table.rows]:
        padded = [
            cell.rjust(width) if column in table.right else cell.ljust(width)
            for column, (cell, width) in enumerate(zip(row.cells, widths, strict=False))
        ]
        for line in ((" " * _GAP).join(padded), *(" " * indent + note for note, indent in row.notes())):
            if line.strip():
                click.echo(line.rstrip())


def _print_rich(table: Table) -> None:
    from rich.cells import cell_len
    from rich.console import Console
    from rich.padding import Padding
    from rich.text import Text

    plain = bool(os.environ.get("NO_COLOR"))  # rich would still print bold and dim

    def make_console(width: int | None) -> Console:
        colours: Literal["auto"] | None = None if plain else "auto"
        return Console(highlight=False, emoji=False, markup=False, color_system=colours, width=width)

    console = make_console(None)
    widths = _widths(table, cell_len)
    # rich truncates columns that do not fit, including IDs. Widen the console and let the terminal wrap instead.
    fixed = sum(widths[:-1]) + _GAP * (len(widths) - 1)
    grid_console = make_console(max(console.width, fixed + min(widths[-1], table.min_last_width)))
    if any(table.header):
        _print_rows(grid_console, table, widths, [Row(table.header)], "bold")
    run: list[Row] = []
    for row in table.rows:
        if row.cells:
            run.append(row)
        for text, indent in row.notes():
            _print_rows(grid_console, table, widths, run)
            run = []
            note = Text(text, "dim" if indent else "bold", overflow="fold")
            console.print(Padding(note, (0, 0, 0, indent)))
    _print_rows(grid_console, table, widths, run)


def _print_rows(console: Console, table: Table, widths: Sequence[int], rows: Sequence[Row], style: str = "") -> None:
    """Print consecutive rows. `widths` covers the whole table, so rows separated by notes stay aligned."""
    from rich.text import Text

    if not rows:
        return
    grid = _grid(table, widths)
    for row in rows:
        cells = []
        for column, cell in enumerate(row.cells):
            state_style = _STYLES.get(cell, "") if column == table.state else ""
            cells.append(Text(cell, style or state_style))
        grid.add_row(*cells)
    console.print(grid)


def _grid(table: Table, widths: Sequence[int]) -> RichTable:
    from rich.table import Table as RichTable

    grid = RichTable.grid(padding=(0, _GAP, 0, 0), pad_edge=False)
    for column, width in enumerate(widths[:-1]):
        grid.add_column(width=width, no_wrap=True, justify="right" if column in table.right else "left")
    grid.add_column(overflow="fold", justify="left")
    return grid


def _widths(table: Table, measure: Callable[[str], int]) -> list[int]:
    return [
        max(map(measure, column))
        for column in zip(table.header, *filter(None, (row.cells for row in table.rows)), strict=True)
    ]
