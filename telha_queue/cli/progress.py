"""A progress bar on stderr. rich is imported only if the bar is shown."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Self

from telha_queue.cli import exits

if TYPE_CHECKING:
    from rich.progress import Progress


class ProgressBar:
    """Shows progress while it is entered, if stderr is a terminal that `data_is_on_terminal` does not also use.

    `total` is called only if the bar is shown, and returns None if the amount of work is unknown.
    """

    def __init__(self, total: Callable[[], int | None], *, data_is_on_terminal: bool) -> None:
        self._bar: Progress | None = None
        if data_is_on_terminal or sys.stderr is None or not sys.stderr.isatty() or os.environ.get("TERM") == "dumb":
            return
        from rich.console import Console
        from rich.progress import Progress

        console = Console(stderr=True)
        self._bar = Progress(console=console, transient=True, redirect_stdout=False, redirect_stderr=False)
        self._task = self._bar.add_task("", total=total())

    def __enter__(self) -> Self:
        if self._bar is not None:
            self._bar.start()
        return self

    def __exit__(self, *exc_info: object) -> None:
        if self._bar is not None:
            self._bar.stop()

    def update(self, completed: int, text: str) -> None:
        """Set the amount of work done and the text beside the bar."""
        if self._bar is not None:
            self._bar.update(self._task, completed=completed, description=text)

    def print_errors(self, messages: Sequence[str]) -> None:
        """Print error lines above the bar."""
        if self._bar is None:
            for message in messages:
                exits.print_error(message)
        elif messages:
            self._bar.console.out("\n".join(map(exits.error_line, messages)), highlight=False)
