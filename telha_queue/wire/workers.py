"""Conversion of worker announcements to and from messages."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from telha_queue.engines.interface import kind_pairs
from telha_queue.facade.batch_sizes import batch_sizes_as_kinds
from telha_queue.facade.full_limits import limits_as_kinds
from telha_queue.job import Exact
from telha_queue.reports import WorkerInfo, WorkerSchedule
from telha_queue.wire import messages
from telha_queue.wire.values import kinds_message, scope_message, scope_of


def worker_message(worker: WorkerInfo) -> Any:
    """Encode a worker."""
    fields = worker._asdict()
    limits = limits_as_kinds(fields.pop("full_limits"))
    # A tenant sees only some of a shared worker's kinds.
    batches = batch_sizes_as_kinds(pair for pair in fields.pop("batch_sizes") if worker.serves(pair[0]))
    kinds = kinds_message(kind_pairs(worker.kinds and worker.kinds + limits + batches))
    schedules = [each._asdict() | {"scope": scope_message(each.scope)} for each in worker.schedules]
    scope = None if worker.scope is None else scope_message(worker.scope)
    return messages.Worker(**fields | {"scope": scope, "kinds": kinds, "schedules": schedules})


def worker_of(message: Any) -> WorkerInfo:
    """Decode a worker that a server has listed."""
    return WorkerInfo(
        message.worker_id,
        scope_of(message.scope) if message.HasField("scope") else None,
        tuple(sorted([*message.kinds.prefixes, *map(Exact, message.kinds.exact)])) or None,
        message.concurrency,
        message.running if message.HasField("running") else None,
        message.started_at,
        message.seen_at,
        schedules_of(message.schedules),
    )


def schedules_of(schedules: Iterable[Any]) -> tuple[WorkerSchedule, ...]:
    """Decode a worker's periodic tasks. Raises InvalidScope."""
    return tuple(
        WorkerSchedule(each.kind, scope_of(each.scope), each.schedule, tuple(each.ticks)) for each in schedules
    )
