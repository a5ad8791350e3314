"""Helpers for parsing the project's Markdown pages."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SUFFIXES = (".py", ".pyi", ".pyx", ".pxd", ".pxi", ".hpp", ".cc", ".md", ".sh", ".toml")


def page(name: str) -> str:
    """Read a file by its path relative to the repository root."""
    return (ROOT / name).read_text()


def table(text: str, first_heading: str) -> list[dict[str, str]]:
    """Return the rows, keyed by heading, of the only table whose first column has this heading."""
    [match] = re.findall(rf"^(\| {first_heading} \|.*\n)\|---.*\n((?:\|.*\n)+)", text, re.MULTILINE)
    headings, *rows = ([cell.strip() for cell in line[1:-1].split("|")] for line in "".join(match).splitlines())
    return [dict(zip(headings, row, strict=True)) for row in rows]


def commands(text: str) -> Iterator[tuple[str, str]]:
    """Yield (command, output) for each `$` prompt in an indented block."""
    for block in re.findall(r"(?:^    .*\n)+", text, re.MULTILINE):
        for transcript in re.split(r"^    \$ ", block, flags=re.MULTILINE)[1:]:
            command, _, output = transcript.replace("\\\n", "").partition("\n")
            yield command, output


def quoted(text: str) -> list[str]:
    """Return the contents of each inline code span and fenced block."""
    return re.findall(r"`+([^`]+)`+", text)
