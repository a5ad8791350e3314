"""The embedded engine: the compiled RocksDB store plus the few operations implemented in Python."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from heapq import nlargest
from typing import Any

from telha_queue._internal._rocks import Store, raise_if_forked
from telha_queue._internal.green import green_library, poll
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Capabilities, Engine, Kinds, LimitKey, LimitSpec, OverrideSpec, Weights
from telha_queue.engines.rocks import limit_rows
from telha_queue.engines.rocks.fsck import check_meta_rows
from telha_queue.engines.rocks.paths import prepare_directory, validate_path
from telha_queue.engines.rocks.pause_rows import read_pauses
from telha_queue.engines.rocks.scope_names import ScopeCache
from telha_queue.engines.rocks.snapshots import take_snapshot
from telha_queue.engines.rules import owned_rows
from telha_queue.engines.rules import settings as setting_rules
from telha_queue.engines.rules.workers import WorkerRegistry
from telha_queue.errors import StorageFull, TooBusy
from telha_queue.job import JobRecords, id_range
from telha_queue.reports import FsckReport, Pause, Setting, SnapshotReport, WorkerInfo
from telha_queue.scope import Scope, warn_if_lookalike

SETTING_PREFIX = b"setting:"
_MAX_SETTING_ROWS = 1000
_FORGET_SECS, _FORGET_POLL_SECS = 10, 0.01


class RocksEngine(Store, Engine):
    """Stores jobs in a RocksDB directory. Most `Engine` methods are inherited from `Store` in ext/_rocks.pyx."""

    capabilities = Capabilities(durable=True, single_owner=True, native_keeper=True)

    def __init__(self, path: bytes, config: QueueConfig, recovers: bool = False) -> None:
        super().__init__(path, config, recovers)
        self._scopes = ScopeCache()
        self._workers = WorkerRegistry()
        self._own_config = self._config = config
        self._settings_lock = threading.RLock()
        self._limits_lock = threading.RLock()  # a limit has two rows, which are read one after the other
        try:
            self.settings(False)
        except BaseException:
            self.close()
            raise

    @classmethod
    def open(
        cls, path: str | os.PathLike[str], config: QueueConfig, *, create: bool = True, recovers: bool = False
    ) -> RocksEngine:
        """Open a queue directory, creating it with mode 0700 if it is missing and `create` is true.

        With `recovers`, a store that has lost data is opened with what remains.

        Raises InvalidPath, before creating any file, if the path is not a queue and cannot become one. A new directory
        and the lock file that marks it as a queue are fsynced before the store creates other files. After that, the
        store uses the directory's file descriptor, not its path.
        """
        raise_if_forked()
        directory = validate_path(path)
        prepare_directory(directory, create)
        return cls(os.fsencode(directory), config, recovers)

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        if library := green_library():
            poll(library, lambda: self.ready_ticket(scope) != ticket, timeout_us)
        else:
            Store.wait_ready(self, scope, kinds, ticket, timeout_us)

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        if library := green_library():
            poll(library, lambda: self.finished_ticket(job_id) != ticket, timeout_us)
        else:
            Store.wait_finished(self, job_id, ticket, timeout_us)

    def set_scope_name(self, scope: bytes, name: str) -> None:
        warn_if_lookalike(name, self.scope_of)
        Store.set_scope_name(self, scope, name)
        self._scopes.put(scope, name)

    def scope_of(self, scope: bytes) -> Scope:
        return self._scopes.get(scope, self)

    def forget_scope(self, scope: bytes) -> None:
        self._scopes.delete(scope, self)
        # A receipt is busy during its client's call, and a consistency check keeps the rows that it can see.
        deadline = time.monotonic() + _FORGET_SECS
        while self.erase_receipts(scope) or self.read_property(0, b"rocksdb.num-snapshots"):
            if time.monotonic() > deadline:
                raise TooBusy("a long call, such as fsck, still needs the deleted rows; erase the scope again later")
            time.sleep(_FORGET_POLL_SECS)
        try:
            self.rewrite_files()
        except StorageFull as error:
            raise StorageFull(
                f"the scope is deleted, but files still have its data; free disk space and erase it again: {error}"
            ) from None
        self.reopen()  # replaces the MANIFEST, which has the first and last key of each former file

    def list_by_id_prefix(self, scope: bytes | None, id_prefix: str, before: bytes, limit: int) -> JobRecords:
        return self.list_id_range(scope, *id_range(id_prefix, before), limit)

    def list_by_key(self, scope: bytes | None, idempotency_key: str, before: bytes, limit: int) -> JobRecords:
        scopes = [key for key, _ in self.scopes()] if scope is None else [scope]
        owners = (job for each in scopes for job in self.list_key_owner(each, idempotency_key))
        return nlargest(limit, (job for job in owners if job.job_id.bytes < before), key=lambda job: job.job_id)

    def key_owners(self, scope: bytes, idempotency_keys: Sequence[str]) -> JobRecords:
        return [job for key in idempotency_keys for job in self.list_key_owner(scope, key)]

    def paused(self, now_us: int) -> list[Pause]:
        return read_pauses(self, self.scope_of, now_us)

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        with self._locked_limits():
            return self.write_limit(spec.name, limit_rows.encode_limit(spec), limit_rows.encode_budget(spec), now_us)

    def remove_limit(self, name: str, now_us: int) -> bool:
        with self._locked_limits():
            return self.write_limit(name, None, None, now_us)

    def limits(self) -> list[LimitSpec]:
        with self._locked_limits():
            return limit_rows.read_limits(self)

    def _locked_limits(self) -> AbstractContextManager[object]:
        raise_if_forked()  # the lock may have been inherited locked
        return self._limits_lock

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        return self.write_override(spec.name, spec.scope, spec.key, limit_rows.encode_override(spec), now_us)

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> list[OverrideSpec]:
        with self._locked_limits():
            spec = next((spec for spec in self.limits() if spec.name == name), None)
            return limit_rows.read_overrides(self, spec, limit, after) if spec else []

    def weights(self) -> Weights:
        return limit_rows.read_weights(self)

    def configure(self, values: Mapping[str, Any]) -> None:
        rows = {
            SETTING_PREFIX + name.encode(): b"" if value is None else setting_rules.encode(value)
            for name, value in values.items()
        }
        raise_if_forked()  # the lock may have been inherited locked
        with self._settings_lock:
            setting_rules.require_compatible(self._setting_rows(), values)
            self.write_settings(rows)
            self.settings(False)

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        raise_if_forked()
        with self._settings_lock:
            settings = setting_rules.resolve(self._own_config, self._setting_rows())
            if (config := setting_rules.to_config(self._own_config, settings)) != self._config:
                self.apply_settings(config)
                self._config = config
            return settings

    def _setting_rows(self) -> dict[bytes, bytes]:
        rows = self.list_meta_rows(SETTING_PREFIX, SETTING_PREFIX, _MAX_SETTING_ROWS)
        return {key.removeprefix(SETTING_PREFIX): value for key, value in rows}

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        return self._open_registry().announce(worker, now_us)

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        self._open_registry().withdraw(worker_id, started_at)

    def workers(self, scope: bytes | None, now_us: int) -> list[WorkerInfo]:
        return self._open_registry().list(scope, now_us)

    def _open_registry(self) -> WorkerRegistry:
        self.ready_ticket(None)  # raises StoreClosed or StoreForked
        return self._workers

    def fsck(self, repair: bool) -> FsckReport:
        report = check_meta_rows(self, repair, self.check_rows(repair))
        return owned_rows.check(self, repair, setting_rules.check(self._setting_rows(), report))

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        return take_snapshot(self, validate_path(directory))
