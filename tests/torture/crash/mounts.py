"""Small tmpfs mounts that act as full or read-only disks. Mounting requires root."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory


@contextmanager
def tmpfs(folder: Path, size_bytes: int) -> Iterator[Path]:
    """Mount a tmpfs on a new directory for the duration of the block."""
    folder.mkdir(parents=True)
    _run("mount", "-t", "tmpfs", "-o", f"size={size_bytes}", "telha-torture", str(folder))
    try:
        yield folder
    finally:
        # Fall back to a lazy unmount if it is busy: a mount must not outlive the harness.
        if subprocess.run(["umount", str(folder)], capture_output=True, check=False).returncode != 0:
            _run("umount", "-l", str(folder))
        folder.rmdir()


def remount_read_only(folder: Path) -> None:
    """Remount a file system read-only, which also applies to root."""
    _run("mount", "-o", "remount,ro", str(folder))


@cache
def can_mount() -> bool:
    """Whether this process may mount."""
    with TemporaryDirectory() as folder:
        try:
            with tmpfs(Path(folder) / "probe", 2**16):
                return True
        except (OSError, subprocess.CalledProcessError):
            return False


def _run(*command: str) -> None:
    subprocess.run(command, check=True, capture_output=True, timeout=30)
