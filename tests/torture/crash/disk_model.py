"""Replays a file system trace to compute what a disk may contain after a power cut.

Only synced state is durable: a file's bytes up to its last fsync, a directory's entries up to its last fsync, and the
entry that created a file once the file itself is synced (as on ext4, XFS and Btrfs). Anything else may be present,
partial or absent. Unsynced data and entries are lost independently, because POSIX guarantees no order between them.
A direct write is no exception: it may stay in the device's cache until the next fsync.
"""

from __future__ import annotations

import os
from pathlib import Path
from random import Random

from tests.torture.trace import Call

PAGE_BYTES, SECTOR_BYTES = 4096, 512
TAIL_MODES = ("dropped", "cut", "zeroed", "kept", "mixed")
"""What survives of unsynced bytes: nothing; a random prefix; random pages or sectors; all; a choice per file."""
ENTRY_MODES = ("none", "first", "any", "all")
"""Which unsynced creations, renames and deletions survive: none; a random prefix; a random subset; all."""


class File:
    """A file's contents as the process sees them (`bytes`) and as they are durable (`synced`)."""

    def __init__(self) -> None:
        self.bytes = bytearray()
        self.synced = bytearray()
        self._dirty: list[tuple[int, int]] = []
        self._is_truncated = False

    def write(self, offset: int, data: bytes) -> None:
        if offset > len(self.bytes):
            self.bytes.extend(bytes(offset - len(self.bytes)))
        self.bytes[offset : offset + len(data)] = data
        self._dirty.append((offset, offset + len(data)))

    def resize(self, size: int) -> None:
        self._is_truncated |= size < len(self.bytes)
        del self.bytes[size:]
        self.bytes.extend(bytes(size - len(self.bytes)))
        self._dirty.append((0, 0))

    @property
    def is_synced(self) -> bool:
        return not self._dirty

    def sync(self) -> None:
        if self._is_truncated:
            self.synced = bytearray(self.bytes)
        else:
            self.synced.extend(bytes(len(self.bytes) - len(self.synced)))
            for begin, end in self._dirty:
                self.synced[begin:end] = self.bytes[begin:end]
        self._dirty.clear()
        self._is_truncated = False

    def after_cut(self, tail: str, rng: Random) -> bytes:
        """Return one possible content after a power cut."""
        if tail == "mixed":
            tail = rng.choice(TAIL_MODES[:-1])
        if tail == "kept" or not self._dirty:
            return bytes(self.bytes)
        if tail == "dropped" or self._is_truncated:
            return bytes(self.synced)
        if tail == "cut":
            size = rng.randint(*rng.choice(self._dirty))
            return bytes(self.bytes[:size] + self.synced[size:])
        image = bytearray(self.synced.ljust(len(self.bytes), b"\0"))
        unit = rng.choice((PAGE_BYTES, SECTOR_BYTES))
        for start in range(0, len(image), unit):
            if rng.random() < 0.5:
                image[start : start + unit] = self.bytes[start : start + unit]
        return bytes(image)


class Disk:
    """The files and directories under one root, at some position in a trace."""

    def __init__(self) -> None:
        self.names: dict[str, File] = {}
        self.synced_names: dict[str, File] = {}
        self.folders: set[str] = set()
        self.synced_folders: set[str] = set()
        """Directories whose own entry is durable, because their parent was synced."""
        self._pending: list[tuple[str, str, File | None]] = []
        """Unsynced directory changes: (removed path or "", added path or "", file)."""
        self._open: dict[int, File | str] = {}

    def apply(self, call: Call) -> None:
        """Replay the next call of the trace."""
        kind, target = call.kind, self._open.get(call.fd)
        if kind == b"O":
            self._apply_open(call)
        elif kind == b"C":
            self._open.pop(call.fd, None)
        elif kind == b"W" and isinstance(target, File):
            target.write(call.a, call.data)
        elif kind == b"T" and isinstance(target, File):
            target.resize(call.a)
        elif kind == b"L" and isinstance(target, File):
            if call.a == 0 and call.b > len(target.bytes):  # mode 0 extends the file; RocksDB's mode does not
                target.resize(call.b)
        elif kind == b"S":
            if isinstance(target, File):
                target.sync()
                self._sync_own_entry(target)
            else:
                self._sync_folder(str(target))
        elif kind == b"M":
            self.folders.add(call.path)
        elif kind == b"R":
            self._move(call.path, call.data.decode(), self.names.pop(call.path))
        elif kind == b"H":
            self._move("", call.data.decode(), self.names[call.path])
        elif kind == b"U":
            self._move(call.path, "", self.names.pop(call.path, None))

    def is_durable(self, path: str) -> bool:
        """Whether a file and all of its contents would survive a power cut."""
        return path in self.synced_names and self.synced_names[path].is_synced

    def after_cut(self, tail: str, entries: str, rng: Random) -> dict[str, bytes]:
        """Return one possible disk image after a power cut at this point, as file contents by path."""
        names = dict(self.synced_names)
        first = rng.randint(0, len(self._pending))
        for n, (removed, added, file) in enumerate(self._pending):
            happened = {"none": False, "first": n < first, "any": rng.random() < 0.5, "all": True}[entries]
            if not happened:
                continue
            names.pop(removed, None)
            if added and file is not None:
                names[added] = file
        return {path: file.after_cut(tail, rng) for path, file in names.items()}

    def _apply_open(self, call: Call) -> None:
        if call.fd < 0:
            return
        if (
            call.a & os.O_DIRECTORY
            or call.path in self.folders
            or (call.path not in self.names and not _is_for_writing(call.a))
        ):
            self._open[call.fd] = call.path
            return
        if call.path not in self.names:
            self._move("", call.path, File())
        if call.a & os.O_TRUNC and self.names[call.path].bytes:
            self.names[call.path].resize(0)
        self._open[call.fd] = self.names[call.path]

    def _move(self, removed: str, added: str, file: File | None) -> None:
        if added and file is not None:
            self.names[added] = file
        self._pending.append((removed, added, file))

    def _sync_own_entry(self, file: File) -> None:
        for n, (removed, path, entry_file) in enumerate(self._pending):
            if entry_file is file and path and not removed:
                self.synced_names[path] = file
                # Earlier changes to this name are superseded and must not be replayed.
                earlier = [
                    (_unless_equal(removed, path), _unless_equal(added, path), entry_file)
                    for removed, added, entry_file in self._pending[:n]
                ]
                self._pending[: n + 1] = [change for change in earlier if change[0] or change[1]]
                return

    def _sync_folder(self, folder: str) -> None:
        self.synced_folders |= {path for path in self.folders if os.path.dirname(path) == folder}
        remaining = []
        for removed, added, file in self._pending:
            if os.path.dirname(added or removed) != folder:
                remaining.append((removed, added, file))
                continue
            self.synced_names.pop(removed, None)
            if added and file is not None:
                self.synced_names[added] = file
        self._pending = remaining


def write_image(files: dict[str, bytes], original_root: Path, folder: Path) -> None:
    """Write an image whose paths are under `original_root` into `folder`."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    for path, data in files.items():
        (folder / Path(path).relative_to(original_root)).write_bytes(data)


def _unless_equal(name: str, other: str) -> str:
    return "" if name == other else name


def _is_for_writing(flags: int) -> bool:
    return bool(flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT))
