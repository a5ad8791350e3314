"""A screen that is drawn again and again, and the tables on it."""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import TYPE_CHECKING, TypeVar

from telha_queue.render.text import printable

if TYPE_CHECKING:
    from rich.console import RenderableType
    from rich.table import Table

Seen = TypeVar("Seen")

_PIPE_CHARS = 1000
"""Nothing is cut there for want of room."""


def watch(ask: Callable[[], Seen], draw: Callable[[Seen, Seen], RenderableType], every_secs: float, once: bool) -> Seen:
    """Draw what is seen, beside what was seen before; again and again on a terminal. Returns what it has drawn last."""
    from rich.console import Console
    from rich.live import Live

    console = Console()
    if not console.is_terminal:
        console.width = _PIPE_CHARS
    before = ask()
    if once or not console.is_terminal:
        console.print(draw(before, before))
        return before
    pause = threading.Event()
    with Live(draw(before, before), console=console, screen=True, auto_refresh=False) as live:
        while not pause.wait(every_secs):
            now = ask()
            live.update(draw(now, before), refresh=True)
            before = now
    return before


def table(*columns: str) -> Table:
    """One of those that the screen is made of. What is too long for its column goes on below: nothing is cut."""
    from rich.box import SIMPLE_HEAD
    from rich.table import Column, Table

    return Table(*(Column(name, overflow="fold", min_width=len(name)) for name in columns), box=SIMPLE_HEAD)


def row(table: Table, *cells: object) -> None:
    """A row of it, safe for a terminal."""
    from rich.text import Text

    table.add_row(*(Text(printable(str(cell))) for cell in cells))
