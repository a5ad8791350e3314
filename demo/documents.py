"""Find and read the text files that the demo ingests."""

from __future__ import annotations

import gzip
import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import IO, NamedTuple

MAX_FILES = 2000
MAX_BYTES = 32 * 1024 * 1024
"""Limit on the total on-disk size of the input, so that two cores finish well within a minute."""
MAX_FILE_BYTES = 1024 * 1024
PIECE_BYTES = 512 * 1024

FORMATS = {".html": "html", ".htm": "html", ".xhtml": "html", ".md": "markdown", ".rst": "rst"}
MARKUP = {"html": re.compile(r"<[^>]*>"), "markdown": re.compile(r"\]\([^)\s]*\)")}
SNIFF_BYTES = 1024


class Document(NamedTuple):
    """A file to ingest. `folder` is the first component of its path relative to the input directory."""

    path: Path
    format: str
    folder: str


def find_documents(root: Path, exclude: Path) -> list[Document]:
    """Return the text files under `root`, up to the size and count limits. Skip hidden entries and `exclude`."""
    documents: list[Document] = []
    remaining_bytes = MAX_BYTES
    for path in _files(root, exclude):
        size_bytes = path.stat().st_size
        if size_bytes > min(MAX_FILE_BYTES, remaining_bytes) or not _is_text(path):
            continue
        documents.append(Document(path, _format(path), path.relative_to(root).parts[0]))
        remaining_bytes -= size_bytes
        if len(documents) == MAX_FILES:
            break
    return documents


def read_pieces(path: Path, format: str) -> Iterator[str]:
    """Yield a file's text without markup, in pieces of about PIECE_BYTES that end at line boundaries."""
    markup = MARKUP.get(format)
    with _open(path) as file:
        while lines := file.readlines(PIECE_BYTES):
            text = "".join(lines)
            yield markup.sub(" ", text) if markup else text


def _files(root: Path, exclude: Path) -> Iterator[Path]:
    """Yield regular files in a deterministic order. Skip symlinks, which could point outside `root`."""
    for folder, subfolders, names in os.walk(root):
        directory = Path(folder)
        subfolders[:] = sorted(name for name in subfolders if name[0] != "." and directory / name != exclude)
        paths = (directory / name for name in sorted(names) if name[0] != ".")
        yield from (path for path in paths if path.is_file() and not path.is_symlink())


def _format(path: Path) -> str:
    name = path.with_suffix("") if path.suffix == ".gz" else path
    return FORMATS.get(name.suffix.lower(), "text")


def _is_text(path: Path) -> bool:
    try:
        with _open(path) as file:
            return "\0" not in file.read(SNIFF_BYTES)
    except (OSError, EOFError):  # unreadable, or invalid gzip data
        return False


def _open(path: Path) -> IO[str]:
    if path.suffix == ".gz":
        return gzip.open(path, "rt", encoding="utf-8", errors="replace")
    return path.open(encoding="utf-8", errors="replace")
