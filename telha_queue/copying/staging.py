"""The subdirectory in which a copy is built.

It is inside the target, which may be a mount point. Opening rejects a directory that contains it, and earlier releases
reject the target too, because its lock file arrives last.
"""

from __future__ import annotations

import fcntl
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from telha_queue.engines.rocks.paths import COPY_NAME, DIRECTORY_MODE, IGNORED_NAMES, LOCK_NAME, prepare_directory, sync
from telha_queue.errors import InvalidPath, TooBusy, path_error

_STORE_FILE = re.compile(r"CURRENT|IDENTITY|LOCK|(MANIFEST|OPTIONS)-\d+|\d+\.(log|sst)|telha\.(mark|tokens)")


@contextmanager
def path_errors(path: str) -> Iterator[None]:
    """Convert an OSError to a JobError that names `path`."""
    try:
        yield
    except OSError as error:
        raise path_error(path, error.errno) from error


class StagingDirectory:
    """Creates or reuses the staging directory of a target, and excludes other copies until it is closed."""

    def __init__(self, target: str, restart: bool) -> None:
        self._target = target
        self.path = os.path.join(target, COPY_NAME)
        if not os.path.lexists(self.path):
            prepare_directory(target, create=True)
        with path_errors(target):
            self._descriptor = os.open(target, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
            try:
                self._prepare(restart)
            except BaseException:
                self.close()
                raise

    def publish(self) -> None:
        """Move the closed store into the target, which makes it a queue."""
        with path_errors(self._target):
            _move([name for name in os.listdir(self.path) if name != LOCK_NAME], self.path, self._target)
            _move([LOCK_NAME], self.path, self._target)
            os.rmdir(self.path)
            sync(self._target)

    def close(self) -> None:
        """Release the lock."""
        os.close(self._descriptor)

    def _prepare(self, restart: bool) -> None:
        try:
            fcntl.flock(self._descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise TooBusy(f"{self._target}: another telha copy is writing here; wait for it or stop it") from None
        names = set(os.listdir(self._target)) - IGNORED_NAMES
        if COPY_NAME not in names:
            if names:
                raise InvalidPath(f"{self._target}: already holds a queue; copy to a new or empty directory")
            os.mkdir(self.path, DIRECTORY_MODE)
        # Undo an interrupted `publish`.
        _move(names & {LOCK_NAME}, self._target, self.path)
        _move(filter(_STORE_FILE.fullmatch, names), self._target, self.path)
        if restart:
            for name in os.listdir(self.path):
                os.unlink(os.path.join(self.path, name))


def _move(names: Iterable[str], source: str, destination: str) -> None:
    for name in names:
        os.rename(os.path.join(source, name), os.path.join(destination, name))
    sync(destination)
    sync(source)
