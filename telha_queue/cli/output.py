"""`telha jobs output`: print what a job has emitted."""

from __future__ import annotations

import json
import re
import sys
from collections import deque

import click

from telha_queue.cli import exits
from telha_queue.cli.by_id import find_job_or_task
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import integer_option, queue_options
from telha_queue.job import JobState
from telha_queue.output import MAX_POSITION, Item, OutputReader, Reset, json_line, last_position
from telha_queue.render.text import printable

_QUOTED_CHARS = 40
_QUOTABLE_ITEMS = 10_000


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option("--follow", is_flag=True, help="Print new output until the job finishes. Exits with 8 if it is dead.")
@integer_option("--after", low=0, high=MAX_POSITION, default=0, help="Start after position N.")
def output(path: str | None, as_json: bool, id_text: str, follow: bool, after: int) -> None:
    """Print the output that a job has emitted.

    Strings are printed as running text, and other values as one line of JSON each.
    """
    text = _Text()
    render = _as_json if as_json else text.render
    try:
        with open_queue(path, is_brief=not follow) as queue:
            job = find_job_or_task(queue, id_text)
            reader = OutputReader(queue, job.scope, job.job_id, after, json_line)
            stored = [] if follow else _surviving(reader, last_position(queue, job))
            for event in reader.follow() if follow else ():
                click.echo(render(event), nl=False)
        sys.stdout.writelines(map(render, stored))  # after closing, so that a slow pipe does not lock the directory
    finally:
        sys.stdout.write(text.line_end)
    if follow and reader.state is JobState.DEAD:
        sys.stdout.flush()
        raise exits.CommandError(f"job {job.job_id} is dead", exits.DEAD)


def _surviving(reader: OutputReader, until: int) -> list[Item | Reset]:
    """Apply the resets. One that retracts items from before the reader's start is left to the caller."""
    after = reader.position
    kept: list[Item | Reset] = []
    while reader.position < until and (events := reader.read()):
        for event in events:
            while isinstance(event, Reset) and kept and isinstance(kept[-1], Item) and kept[-1].position > event.to:
                kept.pop()
            if isinstance(event, Item) or event.to < after:
                kept.append(event)
    return kept


def _as_json(event: Item | Reset) -> str:
    if isinstance(event, Reset):
        return json.dumps({"event": "reset", **event._asdict()}) + "\n"
    return f'{{"event": "item", "position": {event.position}, "value": {_ascii(event.value)}}}\n'


def _ascii(line: bytes) -> str:
    return re.sub(r"[^ -~]+", lambda match: json.dumps(match[0])[1:-1], line.decode())


class _Text:
    """Formats events for a terminal, where printed text cannot be taken back."""

    def __init__(self) -> None:
        self.line_end = ""
        self._endings: deque[tuple[int, str]] = deque(maxlen=_QUOTABLE_ITEMS)
        """How the surviving text ends at each recent position."""

    def render(self, event: Item | Reset) -> str:
        endings = self._endings
        if isinstance(event, Reset):
            while endings and endings[-1][0] > event.to:
                endings.pop()
            place = repr(endings[-1][1]) if endings else f"position {event.to}"
            text = f"{self.line_end}[reset: discard the output {f'after {place}' if event.to else 'so far'}]\n"
        else:
            if event.value.startswith(b'"'):
                string = json.loads(event.value).replace("\r\n", "\n")
                text = re.sub(r"[^\n\t\xa0\u2009\u202f\u3000]+", lambda match: printable(match[0]), string)
            else:
                text = f"{self.line_end}{_ascii(event.value)}\n"
            endings.append((event.position, ((endings[-1][1] if endings else "") + text)[-_QUOTED_CHARS:]))
        if text:
            self.line_end = "" if text.endswith("\n") else "\n"
        return text
