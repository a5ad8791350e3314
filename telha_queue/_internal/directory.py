"""An open directory whose files stay accessible if the directory is renamed."""

from __future__ import annotations

import os
from contextlib import suppress

from telha_queue._internal.descriptors import Descriptor
from telha_queue._internal.platform import IS_WINDOWS, O_PATH, descriptor_path, path_of
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue.errors import InvalidPath, path_error

_NOWHERE = "/dev/telha/deleted"
"""Stands for a deleted directory: no file can be found or created in it."""
_FLAGS = 0 if IS_WINDOWS else O_PATH | os.O_DIRECTORY | os.O_CLOEXEC


class DirectoryHandle:
    """Keeps a directory open for the lifetime of the object. Raises InvalidPath if it does not exist.

    If the application closes the descriptor, the next use opens the same directory again or raises InvalidPath.
    """

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self.path = os.path.abspath(directory)
        """The original path, for messages."""
        try:
            self._descriptor = Descriptor(os.open(self.path, _FLAGS))
        except OSError as error:
            raise path_error(self.path, error.errno) from None
        self._status = os.fstat(self._descriptor.fileno())
        self._real_path = os.path.realpath(self.path)
        self._reopened: list[Descriptor] = []

    def fileno(self) -> int:
        """Return the directory's descriptor."""
        return number if (number := self._descriptor.fileno()) >= 0 else self._reopen()

    def open(self, name: str, flags: int) -> int:
        """Open a file in the directory. A new one is private."""
        return os.open(name, flags, 0o600, dir_fd=self.fileno())

    def stat(self, name: str, *, follow_symlinks: bool = True) -> os.stat_result:
        return os.stat(name, dir_fd=self.fileno(), follow_symlinks=follow_symlinks)

    def has(self, name: str) -> bool:
        """Like `os.path.lexists`."""
        with suppress(OSError):
            return bool(self.stat(name, follow_symlinks=False))
        return False

    def rename(self, name: str, new_name: str) -> None:
        os.rename(name, new_name, src_dir_fd=self.fileno(), dst_dir_fd=self.fileno())

    def join(self, name: str) -> str:
        """Return a path in this process, for a call without `dir_fd`. Without /proc, a rename makes it stale."""
        return os.path.join(descriptor_path(self.fileno()) or self._find() or _NOWHERE, name)

    def current_path(self) -> str:
        """Return the directory's present path, which is valid in other processes too."""
        return os.path.realpath(descriptor_path(self.fileno()) or self._find() or f"{self._real_path} (deleted)")

    def _find(self) -> str | None:
        for _ in range(3):  # it may be renamed between the two calls
            try:
                path = path_of(self.fileno())
            except OSError:  # Linux without /proc
                path = self._real_path
            with suppress(FileNotFoundError, NotADirectoryError):
                if os.path.samestat(os.stat(path), self._status):
                    return path
        return None

    def _reopen(self) -> int:
        reserve_standard_descriptors()
        try:
            descriptor = Descriptor(os.open(self._real_path, _FLAGS))
        except (FileNotFoundError, NotADirectoryError):
            descriptor = None
        except OSError as error:
            raise path_error(self.path, error.errno) from None
        if descriptor is None or not os.path.samestat(os.fstat(descriptor.fileno()), self._status):
            raise InvalidPath(
                f"{self.path}: this process has closed the queue's descriptors, and the directory is no longer at "
                "that path; open the queue after becoming a daemon"
            )
        self._reopened.append(descriptor)  # threads may reopen at once, and each uses its own number
        self._descriptor = descriptor
        return descriptor.fileno()
