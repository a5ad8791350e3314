"""The PostgreSQL engine, composed of seven parts. A part uses no other, except through what `EngineBase` declares.

- `HotPaths` changes jobs. It tries one round trip, with `Leasing` for claims, and falls back to `Operations`, which
  runs the shared rules. `Skipping` lets its callers pass locked jobs.
- `Reads` finds and lists jobs.
- `LeaseChecks` finds the status of leases.
- `LimitsAndPauses` stores what holds jobs back.
- `Monitoring` counts jobs and lists workers.
- `ChangeFeed` numbers and reads changes.
- `Waits` blocks until a notification arrives.

The SQL functions that they call are in `functions/`, and the tables in `migrations/`.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any, Never

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Capabilities, JobRecords, Kinds
from telha_queue.engines.postgres.change_feed import ChangeFeed
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.fsck import check_jobs
from telha_queue.engines.postgres.kept_jobs import KeptJobs
from telha_queue.engines.postgres.lease_checks import LeaseChecks
from telha_queue.engines.postgres.limits_and_pauses import LimitsAndPauses
from telha_queue.engines.postgres.monitoring import Monitoring
from telha_queue.engines.postgres.reads import Reads
from telha_queue.engines.postgres.reaping import ReaperPass
from telha_queue.engines.postgres.skipping import Skipping
from telha_queue.engines.postgres.waits import Waits
from telha_queue.engines.rules import owned_rows
from telha_queue.engines.rules import settings as setting_rules
from telha_queue.errors import UnsupportedByEngine
from telha_queue.job import ID_BYTES, JobRecord, ReapReport
from telha_queue.reaper import _in_reaper_thread
from telha_queue.reports import FsckReport, Setting


class PostgresEngine(Skipping, Reads, LeaseChecks, LimitsAndPauses, Monitoring, ChangeFeed, Waits):
    """Stores jobs in one PostgreSQL schema, which any number of engines may share. See `Engine` for the contract."""

    capabilities = Capabilities(
        durable=True, single_owner=False, networked=True, has_database=True, reads_finished=True
    )

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._kept_jobs = KeptJobs(self.database)

    @property
    def failure(self) -> str | None:
        return self.database.failure

    def configure(self, values: Mapping[str, Any]) -> None:
        self._settings.store(values)

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        return self._settings.reload(is_worker)

    def observe_settings(self) -> tuple[dict[str, Setting], dict[str, list[Any]]]:
        """See `SettingsCache.observe`."""
        return self._settings.observe()

    @property
    def client_identity(self) -> str:
        return f"{self.database.name} {self.database.schema}"

    def finished_among(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        if keys:
            self._note_awaited(keys[-1][-ID_BYTES:])  # that of the latest wait
        return super().finished_among(keys)

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        notifications = self.database.notifications
        offers = notifications.dispatch.assigned.copy()
        leased = super().lease_many(scope, n, max_bytes, kinds, worker_id, ttl_us, now_us)
        notifications.dispatch.note_lease(offers, scope, kinds, leased, len(leased) == n)
        notifications.share_news()
        return leased

    def reap_expired(self, now_us: int) -> ReapReport:
        is_explicit = not _in_reaper_thread.get()
        return skipping_locked(ReaperPass(self, self._settings, self._kept_jobs, now_us, is_explicit=is_explicit).run)

    def fsck(self, repair: bool) -> FsckReport:
        self._settings.reload_if_stale()
        settings = self._settings.stored_rows()
        report = check_jobs(self.database, self._config, repair)
        return owned_rows.check(self, repair, setting_rules.check(settings, report))

    def flush(self) -> None:
        self.database.require_open()  # a write is acknowledged only after it has committed

    def reopen(self) -> None:
        self.database.reopen()

    def snapshot(self, directory: str | os.PathLike[str]) -> Never:
        raise UnsupportedByEngine(
            "snapshots require a queue in a directory; back up a queue in PostgreSQL with pg_dump or pg_basebackup"
        )

    def close(self) -> None:
        try:
            self._deferred_names.close()
        finally:
            self.database.close()


class ObservingEngine(PostgresEngine):
    """For `telha config`: reports the settings that other processes request, and requests none."""

    def __init__(self, database: Database, config: QueueConfig) -> None:
        super().__init__(database, config)
        self._settings.is_observer = True
