"""How commands open a queue directory without locking other processes out."""

from __future__ import annotations

import os
from contextlib import ExitStack

from telha_queue._internal.platform import has_rocksdb
from telha_queue._internal.unix_socket import is_dead_socket
from telha_queue.config import SETTING_NAMES
from telha_queue.errors import PermissionDenied, StoreLocked
from telha_queue.queue import Queue

if has_rocksdb():  # otherwise `require_path` rejects every directory
    from telha_queue.shared import launch
    from telha_queue.shared.protocol import SOCKET_NAME

_SHARED_SETTINGS = frozenset(SETTING_NAMES) - {"lease_ttl_secs"}  # each worker requests its own TTL
_OWNER_EXIT_SECS = 3.0
"""How long a finished command waits for an owner that does not respond. One that is closing the store gets longer."""


def open_briefly(stack: ExitStack, path: str, create: bool) -> Queue:
    """Use the live owner, or else open the store in this process, which is faster than starting an owner.

    In the second case, other openers wait until the queue is closed.
    """
    if not is_shared(path) or not launch.is_in_use(path):
        from telha_queue.shared.owner import borrow  # deferred: loads RocksDB

        try:
            if (queue := borrow(path, create=create)) is not None:
                return stack.enter_context(queue)
        except StoreLocked:
            if not is_shared(path):  # an embedded Server shares a queue that its program opened exclusively
                raise
    return open_passively(stack, path, create)


def open_passively(stack: ExitStack, path: str, create: bool) -> Queue:
    """Share the queue without requiring any setting or activating the reaper."""
    return _join(stack, path, create, is_passive=True)


def open_for_work(stack: ExitStack, path: str, create: bool) -> Queue:
    """Share the queue with a reaper running. Only settings from the environment are required."""
    return _join(stack, path, create, is_passive=False)


def is_shared(path: str) -> bool:
    """Return whether the directory has an owner that accepts this user as a client."""
    socket = os.path.join(path, SOCKET_NAME)
    try:
        return os.lstat(socket).st_uid == os.geteuid() and not is_dead_socket(socket)
    except (OSError, ValueError):
        return False


def _join(stack: ExitStack, path: str, create: bool, *, is_passive: bool) -> Queue:
    try:
        launcher = launch.Launcher(path, None, create=create, stated=_SHARED_SETTINGS, passive=is_passive)
        queue = Queue._from_launcher(launcher)
    except PermissionDenied:  # another user's queue cannot be shared
        return stack.enter_context(Queue.open(path, create=create))
    stack.callback(_stop_idle_owner, launcher.directory.path)
    return stack.enter_context(queue)


def _stop_idle_owner(path: str) -> None:
    """Leave no owner behind: the calling script may go on to copy, remove or unmount the directory."""
    with launch.idle_owner_stopped(path, spares_passive=True, timeout_secs=_OWNER_EXIT_SECS):
        pass
