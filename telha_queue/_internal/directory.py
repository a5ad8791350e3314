"""An open directory whose files stay accessible if the directory is renamed."""

from __future__ import annotations

import os
import weakref

from telha_queue.errors import path_error


class DirectoryHandle:
    """Keeps a directory open for the lifetime of the object. Raises InvalidPath if it does not exist."""

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self.path = os.path.abspath(directory)
        """The original path, for messages."""
        try:
            descriptor = os.open(self.path, os.O_PATH | os.O_DIRECTORY | os.O_CLOEXEC)
        except OSError as error:
            raise path_error(self.path, error.errno) from None
        weakref.finalize(self, os.close, descriptor).atexit = False  # exit handlers may still use the directory
        proc_path = f"/proc/self/fd/{descriptor}"
        self._stable_path = proc_path if os.path.isdir(proc_path) else self.path  # /proc may not be mounted

    def join(self, name: str) -> str:
        """Return a path to a file in the directory. The path is valid only in this process."""
        return os.path.join(self._stable_path, name)

    def current_path(self) -> str:
        """Return the directory's present path, which is valid in other processes too."""
        return os.path.realpath(self._stable_path)
