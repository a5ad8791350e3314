"""Find and open the text files that the demo ingests."""

from __future__ import annotations

import gzip
import os
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import IO

MAX_FILES = 1000
MAX_BYTES = 8 * 1024 * 1024
"""Limit on the total on-disk size of the input, so that two cores finish well within a minute."""
MAX_FILE_BYTES = 256 * 1024
SNIFF_CHARS = 1024


def find_documents(root: Path, exclude: Path) -> list[str]:
    """Return the text files under `root`, up to the size and count limits. Skip hidden entries and `exclude`."""
    paths: list[str] = []
    remaining_bytes = MAX_BYTES
    for path in _files(root, exclude):
        size_bytes = path.stat().st_size
        if size_bytes <= min(MAX_FILE_BYTES, remaining_bytes) and str(path).isprintable() and _is_text(path):
            paths.append(str(path))
            remaining_bytes -= size_bytes
            if len(paths) == MAX_FILES:
                break
    return paths


def open_text(path: Path) -> IO[str]:
    """Open a file, which may be compressed with gzip."""
    return (gzip.open if path.suffix == ".gz" else open)(path, "rt", encoding="utf-8", errors="replace")


def _files(root: Path, exclude: Path) -> Iterator[Path]:
    """Yield regular files in a deterministic order. Skip symlinks, which could point outside `root`."""
    for folder, subfolders, names in os.walk(root):
        directory = Path(folder)
        subfolders[:] = sorted(name for name in subfolders if name[0] != "." and directory / name != exclude)
        paths = (directory / name for name in sorted(names) if name[0] != ".")
        yield from (path for path in paths if path.is_file() and not path.is_symlink())


def _is_text(path: Path) -> bool:
    try:
        with open_text(path) as file:
            return "\0" not in file.read(SNIFF_CHARS)
    except (OSError, EOFError, zlib.error):  # unreadable, or invalid gzip data
        return False
