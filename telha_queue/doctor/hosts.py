"""Facts about the storage and the processes of a queue, for each way of reaching it."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Sequence
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Never, cast

from telha_queue._internal.platform import has_rocksdb
from telha_queue.doctor.results import NotApplicable, Unknown
from telha_queue.engines.rules.settings import STORABLE
from telha_queue.errors import JobError, StorageError
from telha_queue.queue import Queue
from telha_queue.render.disk import DiskUsage, directory_of, directory_usage
from telha_queue.reports import Setting

if has_rocksdb():
    from telha_queue.shared import launch

if TYPE_CHECKING:
    from telha_queue.postgres import PostgresEngine

Requests = dict[str, list[Any]]
"""For each storable setting, the distinct values that running processes ask for."""
MOUNT_TABLE = Path("/proc/self/mounts")
NETWORK_TYPES = frozenset((
    "9p", "afs", "beegfs", "ceph", "cifs", "gfs2", "gpfs", "lustre", "nfs", "nfs4", "ocfs2", "smb3", "virtiofs",
    "fuse.ceph-fuse", "fuse.gcsfuse", "fuse.glusterfs", "fuse.juicefs", "fuse.rclone", "fuse.s3fs", "fuse.sshfs",
))  # fmt: skip


class Host:
    """Knows only what every client of `queue` can read. Its other methods raise Unknown with `reason`.

    If the queue could not be opened, pass the error instead. Any method may raise NotApplicable or a JobError.
    """

    def __init__(self, queue: Queue | JobError, reason: str = "") -> None:
        self._queue = queue
        self._reason = reason

    @property
    def queue(self) -> Queue:
        """The open queue."""
        if isinstance(self._queue, JobError):
            raise self._queue
        return self._queue

    def failure(self) -> str | None:
        """Return why the queue rejects writes, or None."""
        return self.queue.failure

    def settings(self) -> dict[str, Setting]:
        """Return the settings by which the queue is reaped."""
        return self.queue.settings()

    def requests(self) -> Requests:
        """Return the settings of the running processes."""
        self._unknown()

    def disk(self) -> DiskUsage:
        """Return the queue's size and free space."""
        self._unknown()

    def file_system(self) -> str:
        """Return the type of the directory's file system."""
        self._unknown()

    def build(self) -> dict[str, Any]:
        """Return the `build_info` of the process that has the store open."""
        self._unknown()

    def has_reaper(self) -> bool:
        """Return whether a process that reaps is running."""
        self._unknown()

    def addresses(self) -> Sequence[str]:
        """Return the addresses at which the queue's server needs no token while the queue has none."""
        self._unknown()

    def has_tokens(self) -> bool:
        """Return whether a token was ever created, which ends anonymous access."""
        self._unknown()

    def schema(self) -> tuple[int, int, int]:
        """Return the schema's version, this release's, and the number of unfinished steps."""
        self._unknown()

    def _unknown(self) -> Never:
        raise self._queue if isinstance(self._queue, JobError) else Unknown(self._reason)


class TenantHost(Host):
    """Hides what a token that lists its scopes must not learn: paths, addresses and the size of other tenants."""

    def __init__(self, host: Host) -> None:
        super().__init__(host.queue, "this requires a token for all scopes")
        self._host = host

    def failure(self) -> str | None:
        return self._host.failure() and "the server's log has the cause"

    def settings(self) -> dict[str, Setting]:
        return self._host.settings()


class StorageHost(Host):
    """A queue whose storage this process can reach. A server passes its own `addresses`."""

    def __init__(
        self, queue: Queue | JobError, has_tokens: Callable[[], bool], addresses: Sequence[str] | None = None
    ) -> None:
        super().__init__(queue, "the queue is neither in a directory nor on PostgreSQL")
        self._has_tokens = has_tokens
        self._addresses = addresses

    def requests(self) -> Requests:
        return {name: [value] for name, value in self.queue._settings.explicit.items()}

    def has_reaper(self) -> bool:
        return self._addresses is not None or self._find_reaper()

    def addresses(self) -> Sequence[str]:
        return self._find_addresses() if self._addresses is None else self._addresses

    def has_tokens(self) -> bool:
        return self._has_tokens()

    def _find_reaper(self) -> bool:
        self._unknown()

    def _find_addresses(self) -> Sequence[str]:
        self._unknown()


class DirectoryHost(StorageHost):
    """A queue in a directory on this machine."""

    def __init__(
        self, path: str, queue: Queue | JobError, has_tokens: Callable[[], bool], addresses: Sequence[str] | None = None
    ) -> None:
        super().__init__(queue, has_tokens, addresses)
        self._path = path

    def settings(self) -> dict[str, Setting]:
        if not self._is_idle:
            return super().settings()
        # The command's own variables say nothing about the processes that will open the queue.
        defaults = self.queue.config._field_defaults
        return {
            name: each if each.source in ("stored", "adjusted") else Setting(defaults[name], "default")
            for name, each in super().settings().items()
        }

    def requests(self) -> Requests:
        if self._is_idle:
            return {}
        return {name: [value] for name, value in self._owner["all_explicit"].items() if name in STORABLE}

    def disk(self) -> DiskUsage:
        return directory_usage(self._path)

    def file_system(self) -> str:
        return file_system_type(self._path)

    def build(self) -> dict[str, Any]:
        if self._is_idle:
            raise Unknown("no server, worker or program has the queue open")
        return dict(self._owner["build"])

    def schema(self) -> Never:
        raise NotApplicable("a directory has no schema")

    def _find_reaper(self) -> bool:
        return not self._is_idle

    def _find_addresses(self) -> Sequence[str]:
        return list(self._owner["addresses"]) if self._role == "server" else []

    @cached_property
    def _role(self) -> str | None:
        owner = launch.describe(self._path) if self.queue._is_shared else None
        return owner and owner.role

    @cached_property
    def _is_idle(self) -> bool:
        """Whether only commands and monitors have the queue open."""
        if self._addresses is not None or self._role == "server":
            return False
        return self._role is None or not launch.is_in_use(self._path)

    @cached_property
    def _owner(self) -> dict[str, Any]:
        from telha_queue.shared.service import describe_process  # deferred: loads RocksDB

        return self.queue._engine.describe_owner() or describe_process(self.queue, ())


class DatabaseHost(StorageHost):
    """A queue on PostgreSQL."""

    def failure(self) -> str | None:
        self._engine.database.read("SELECT")
        return None

    def settings(self) -> dict[str, Setting]:
        return self._observed[0]

    def requests(self) -> Requests:
        return self._observed[1]

    def disk(self) -> DiskUsage:
        return DiskUsage(self._engine.size_bytes())

    def file_system(self) -> Never:
        raise NotApplicable("the queue is on PostgreSQL")

    build = file_system

    def schema(self) -> tuple[int, int, int]:
        return self._engine.schema_status()

    def _find_reaper(self) -> bool:
        if not self.queue.workers():
            raise Unknown("nothing is overdue, but no worker is running, and PostgreSQL does not list servers")
        return True

    def _find_addresses(self) -> Never:
        raise Unknown("there are no tokens, and PostgreSQL does not list servers; pass a server's address to --server")

    @property
    def _engine(self) -> PostgresEngine:
        return cast("PostgresEngine", self.queue._engine)

    @cached_property
    def _observed(self) -> tuple[dict[str, Setting], Requests]:
        return self._engine.observe_settings()


class OutdatedSchemaHost(Host):
    """A queue on PostgreSQL that this release cannot read until it is migrated."""

    def __init__(self, version: int, latest: int) -> None:
        super().__init__(StorageError("the schema must be migrated first"))
        self._status = version, latest, 0

    def schema(self) -> tuple[int, int, int]:
        return self._status


def host_of(queue: Queue, has_tokens: Callable[[], bool], addresses: Sequence[str] | None = None) -> Host:
    """Return the host of a queue that this process has opened. It caches facts, so use it for one round of checks."""
    if (path := directory_of(queue)) is not None:
        return DirectoryHost(path, queue, has_tokens, addresses)
    return (DatabaseHost if queue._engine.capabilities.has_database else StorageHost)(queue, has_tokens, addresses)


def file_system_type(directory: str) -> str:
    """Return the type as `mount` shows it, such as "ext4". Raises Unknown."""
    try:
        lines = MOUNT_TABLE.read_bytes().splitlines()
    except OSError as error:
        raise Unknown(f"cannot read {MOUNT_TABLE}: {error.strerror}") from None
    types = {}
    for line in lines:  # a later mount hides an earlier one at the same place
        _, escaped, name = line.split(b" ")[:3]
        point = re.sub(rb"\\([0-7]{3})", lambda octal: bytes([int(octal[1], 8)]), escaped)
        types[Path(os.fsdecode(point))] = os.fsdecode(name)
    path = Path(directory).resolve()
    for candidate in (path, *path.parents):
        if candidate in types:
            return types[candidate]
    raise Unknown(f"{MOUNT_TABLE} does not list the directory's file system")
