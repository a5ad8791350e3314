"""Unix sockets that only their owner can use, in directories of any depth.

A socket address has at most 107 bytes on Linux and 103 on macOS. A longer path is reached through an alias of its
directory: `/proc/self/fd/N`, or without /proc a temporary symbolic link.
"""

from __future__ import annotations

import errno
import os
import socket
import stat
import weakref
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from urllib.parse import quote

from telha_queue._internal.descriptors import Descriptor, unix_socket
from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.parent_sockets import close_in_forks
from telha_queue._internal.platform import IS_LINUX, MAX_SOCKET_PATH_BYTES, O_PATH, descriptor_path

BACKLOG = 128
_MODE = 0o600
_ALIAS_BYTES = len("/proc/self/fd/1048576/")
_MAX_NAME_BYTES = MAX_SOCKET_PATH_BYTES - _ALIAS_BYTES
LENGTH_RULE = (
    f"a socket path above {MAX_SOCKET_PATH_BYTES} bytes needs a file name of at most {_MAX_NAME_BYTES} bytes; "
    "use a shorter path"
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
    """Return True if `path` is a socket with no listener, as left by a killed process, and so is safe to remove.

    macOS gives the same answer for a listener whose backlog is full.
    """
    try:
        if stat.S_ISSOCK(os.lstat(path).st_mode):
            connect(path, 0).close()  # non-blocking, because a stopped listener's backlog may be full
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False


class ShortPath:
    """A fixed address for a socket that may not exist yet. Raises OSError.

    The address is valid in this process, after `resolve` and for the lifetime of the object.
    """

    def __init__(self, path: str) -> None:
        _require_addressable(path)
        self.address = path
        self._directory, name = os.path.split(path)
        self._alias: _DescriptorAlias | _LinkAlias | None = None
        # gRPC splits an address at commas, even escaped ones.
        if not _fits(path) or ("," in self._directory and _has_alias(path)):
            self._alias = _DescriptorAlias() if descriptor_path(0) else _LinkAlias()
            self.address = f"{self._alias.path}/{name}"

    def resolve(self) -> str:
        """Point the address at the directory that now has the path, and return it. Raises OSError."""
        if self._alias is not None:
            self._alias.point_at(self._directory)
        return self.address


class _DescriptorAlias:
    def __init__(self) -> None:
        self._descriptor = Descriptor(os.open("/", O_PATH))  # only reserves the number
        self.path = descriptor_path(self._descriptor.fileno())

    def point_at(self, directory: str) -> None:
        current = os.open(directory, O_PATH | os.O_DIRECTORY)
        try:
            self._descriptor.replace(current)
        finally:
            os.close(current)


class _LinkAlias:
    """A link grants no access, and in /tmp only its owner can replace it. TMPDIR is too long on macOS."""

    def __init__(self) -> None:
        self.path = f"/tmp/telha-{os.urandom(5).hex()}"  # within _ALIAS_BYTES
        weakref.finalize(self, self._remove, self.path, os.getpid())

    def point_at(self, directory: str) -> None:
        with suppress(FileExistsError):  # it is created again after a periodic cleaning of /tmp
            os.symlink(os.path.abspath(directory), self.path)
        if os.lstat(self.path).st_uid != os.geteuid():
            raise PermissionError(errno.EACCES, f"{self.path} belongs to another user")

    @staticmethod
    def _remove(path: str, pid: int) -> None:
        if os.getpid() == pid:
            with suppress(OSError):
                os.unlink(path)


class SocketFile:
    """The file of a listening socket. It can still be created and removed after its directory is renamed.

    Raises InvalidPath if the directory does not exist.
    """

    def __init__(self, path: str) -> None:
        directory, self._name = os.path.split(path)
        self._directory = DirectoryHandle(directory)
        self._original_path = path

    @property
    def _path(self) -> str:
        return self._directory.join(self._name)

    @property
    def _address(self) -> str:
        return self._path if is_addressable(self._path) else self._original_path

    def remove(self) -> None:
        """Remove the file if it exists."""
        with suppress(FileNotFoundError):
            os.unlink(self._name, dir_fd=self._directory.fileno())

    def listen(self) -> socket.socket:
        """Bind a listening socket to the file, replacing only a dead socket. Raises OSError."""
        self._vacate()
        short = ShortPath(self._address)
        sock = close_in_forks(socket.socket(socket.AF_UNIX, socket.SOCK_STREAM))
        try:
            if IS_LINUX:  # it creates the file with the socket's mode, so other users cannot even begin to connect
                os.fchmod(sock.fileno(), _MODE)
            sock.bind(short.resolve())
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
            short = ShortPath(path)
            yield short.resolve()
            os.chmod(path, _MODE)
            os.rename(path, self._path)

    def _vacate(self) -> None:
        _require_addressable(self._address)
        if is_dead_socket(self._address):
            self.remove()
        if self._directory.has(self._name):
            raise OSError(errno.EADDRINUSE, os.strerror(errno.EADDRINUSE))


def _fits(path: str) -> bool:
    return len(os.fsencode(path)) <= MAX_SOCKET_PATH_BYTES


def _has_alias(path: str) -> bool:
    return len(os.fsencode(os.path.basename(path))) <= _MAX_NAME_BYTES


def _require_addressable(path: str) -> None:
    if not is_addressable(path):
        raise OSError(errno.ENAMETOOLONG, LENGTH_RULE)
