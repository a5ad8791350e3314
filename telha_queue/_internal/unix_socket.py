"""Unix sockets that only their owner can use, in directories of any depth.

Linux limits a socket address to 107 bytes. A longer path is reached as `/proc/self/fd/N/NAME`, where N is a descriptor
of its directory.
"""

from __future__ import annotations

import errno
import os
import socket
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from urllib.parse import quote

from telha_queue._internal.descriptors import Descriptor, unix_socket
from telha_queue._internal.directory import DirectoryHandle

BACKLOG = 128
_MODE = 0o600
_DESCRIPTORS = "/proc/self/fd"
_MAX_ADDRESS_BYTES = 107
_MAX_NAME_BYTES = _MAX_ADDRESS_BYTES - len(f"{_DESCRIPTORS}/1048576/")
LENGTH_RULE = (
    f"a socket path above {_MAX_ADDRESS_BYTES} bytes needs a file name of at most {_MAX_NAME_BYTES} bytes "
    "and a mounted /proc; use a shorter path"
)


def is_addressable(path: str) -> bool:
    """Return whether `path` satisfies `LENGTH_RULE`."""
    return _fits(path) or _has_alias(path)


def grpc_target(path: str) -> str:
    """Return gRPC's name for a socket: a URI, in which punctuation and a leading `//` would have a meaning."""
    return f"unix:{'//' if path.startswith('/') else ''}{quote(os.fsencode(path))}"


def connect(path: str, timeout_secs: float | None) -> socket.socket:
    """Return a connected socket with the given timeout. Raises OSError."""
    short = ShortPath(path)
    sock = unix_socket()
    try:
        sock.settimeout(timeout_secs)
        sock.connect(short.resolve())
    except BaseException:
        sock.close()
        raise
    return sock


def is_dead_socket(path: str) -> bool:
    """Return True if `path` is a socket with no listener, as left by a killed process, and so is safe to remove."""
    try:
        if stat.S_ISSOCK(os.lstat(path).st_mode):
            connect(path, 0).close()  # non-blocking, because a stopped listener's backlog may be full
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False


class ShortPath:
    """A fixed address for connecting to a socket that may not exist yet. Raises OSError.

    The address is valid in this process, after `resolve` and for the lifetime of the object.
    """

    def __init__(self, path: str) -> None:
        _require_addressable(path)
        self.address = path
        self._directory, name = os.path.split(path)
        self._descriptor: Descriptor | None = None
        # gRPC splits an address at commas, even escaped ones.
        if not _fits(path) or ("," in self._directory and _has_alias(path)):
            self._descriptor = Descriptor(os.open("/", os.O_PATH))  # only reserves the number
            self.address = f"{_DESCRIPTORS}/{self._descriptor.fileno()}/{name}"

    def resolve(self) -> str:
        """Point the address at the directory that now has the path, and return it. Raises OSError."""
        if self._descriptor is not None:
            current = os.open(self._directory, os.O_PATH | os.O_DIRECTORY)
            try:
                self._descriptor.replace(current)
            finally:
                os.close(current)
        return self.address


class SocketFile:
    """The file of a listening socket. It can still be created and removed after its directory is renamed.

    Raises InvalidPath if the directory does not exist.
    """

    def __init__(self, path: str) -> None:
        directory, name = os.path.split(path)
        self._directory = DirectoryHandle(directory)
        self._path = self._directory.join(name)
        self._address = self._path if _fits(self._path) else path

    def remove(self) -> None:
        """Remove the file if it exists."""
        with suppress(FileNotFoundError):
            os.unlink(self._path)

    def listen(self) -> socket.socket:
        """Bind a listening socket to the file, replacing only a dead socket. Raises OSError."""
        self._vacate()
        sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        try:
            # Linux creates the file with the socket's mode, so other users cannot connect before the chmod below.
            os.fchmod(sock.fileno(), _MODE)
            sock.bind(self._address)
            os.chmod(self._path, _MODE)
            sock.listen(BACKLOG)
        except BaseException:
            sock.close()
            raise
        return sock

    @contextmanager
    def staged(self) -> Iterator[str]:
        """Yield a path for a library to bind, then move that socket into place. Raises OSError.

        The path is in a private directory, which keeps other users out without changing the process-wide umask.
        """
        self._vacate()
        import tempfile  # slow to import, and every command loads this module

        with tempfile.TemporaryDirectory(prefix=".", dir=self._directory.join("")) as private:
            path = os.path.join(private, "s")
            yield path
            os.chmod(path, _MODE)
            os.rename(path, self._path)

    def _vacate(self) -> None:
        _require_addressable(self._address)
        if is_dead_socket(self._address):
            self.remove()
        if os.path.lexists(self._path):
            raise OSError(errno.EADDRINUSE, os.strerror(errno.EADDRINUSE))


def _fits(path: str) -> bool:
    return len(os.fsencode(path)) <= _MAX_ADDRESS_BYTES


def _has_alias(path: str) -> bool:
    return len(os.fsencode(os.path.basename(path))) <= _MAX_NAME_BYTES and os.path.isdir(_DESCRIPTORS)


def _require_addressable(path: str) -> None:
    if not is_addressable(path):
        raise OSError(errno.ENAMETOOLONG, LENGTH_RULE)
