"""Simulates a process crash by copying the directory of an open queue."""

from __future__ import annotations

import shutil
from contextlib import suppress
from pathlib import Path


def copy_live_directory(source: Path, target: Path) -> None:
    """Copy a directory as SIGKILL would leave it, retrying until no file changes during the copy."""
    for _ in range(100):
        with suppress(shutil.Error, FileNotFoundError):  # RocksDB deletes obsolete files in the background
            before = _file_stats(source)
            shutil.copytree(source, target)
            if before == _file_stats(source):
                return
        shutil.rmtree(target, ignore_errors=True)
    raise AssertionError(f"{source} changed during each of 100 attempts to copy it")


def _file_stats(folder: Path) -> list[tuple[str, int, int]]:
    return sorted((file.name, file.stat().st_size, file.stat().st_mtime_ns) for file in folder.iterdir())
