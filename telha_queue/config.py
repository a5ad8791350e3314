"""Queue settings and fixed limits."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue._internal.text import DURATION_EXAMPLES, parse_duration, unprintable, unquote
from telha_queue.errors import ConfigError, short_repr
from telha_queue.scope import exact_text

ENV_PREFIX = "TELHA_JOBS_"
# Kubernetes and Docker links set these for any service whose name is, or starts with, telha-jobs.
_SERVICE_VARIABLE = r"(.+_)?(service_host|service_port(_.+)?|port(_[0-9]+_(tcp|udp|sctp).*)?|name|env_.+)"
DURABILITIES = ("sync", "group", "os")
FAIRNESS_MODES = ("priority", "fair")
PURGE_SETTINGS = ("purge_after_secs", "purge_completed_after_secs")

MAX_SECS = 10 * 365 * 24 * 3600
"""Upper limit for any duration in a setting or argument: ten years."""
MAX_US = MAX_SECS * 1_000_000
MAX_ATTEMPTS = 2**32 - 1
MAX_KIND_BYTES = 128
MAX_FILTER_KINDS = 1024
"""Kinds in the filter of a lease, a wait or a query."""
MAX_KINDS = 64
"""Kinds in a stored limit, and in a filter that every release accepts."""
MAX_WORKER_ID_BYTES = 128
MAX_IDEMPOTENCY_KEY_BYTES = 255
MAX_UNIQUE_KEY_BYTES = 255
MAX_GROUP_BYTES = 255
MAX_DETAIL_BYTES = 4096
MAX_HEADERS = 16
MAX_HEADERS_BYTES = 1024
TRACE_HEADERS = ("traceparent", "tracestate")
"""W3C trace context. It does not count against the header limits, and has MAX_HEADERS_BYTES of its own."""
MIN_PREFETCH_ATTEMPTS = 3
"""A crash uses an attempt of every job that a worker holds, and must leave each a run and a retry."""
MAX_CHECKED_LEASES = 16_384
"""The most leases in one `Queue.check_leases`, which must cover a worker whose slots all run large batches."""
MAX_BATCH_JOBS = 1000
MAX_BATCH_BYTES = 16 * 1024 * 1024
MAX_CONTINUATION_BYTES = 1024 * 1024
HARD_PAYLOAD_BYTES = 64 * 1024 * 1024
MAX_PATH_BYTES = 1024
TRAIL_EVENTS = 256
"""An event trail keeps its first event and this many of the newest. `events_dropped` counts the rest."""
TRAIL_BYTES = 64 * 1024
"""Limit on the total detail text in an event trail. The oldest events, except the first, are dropped to fit."""
MAX_INLINE_BYTES = 4096
"""A larger payload or result is stored outside the record."""
SCHEDULE_KIND, SIGNAL_KIND, WAKE_KIND = CONTROL_KINDS = "telha.schedule", "telha.signal", "telha.wake"
"""The kinds of the jobs that drive stored schedules and workflows."""
ADMITTED_HEADER = "telha-admitted"
"""Exempts a job from `waiting` limits. A workflow sets it on the few jobs without which its tree could never finish."""
GUARD_KIND = "telha.guard"
"""The kind of the jobs that notice crashes for `on_dead`. Of the engines' rules, only retention knows it."""
REACTION_HEADER = "telha-reaction"
"""Marks a guard. An application that does not use `on_dead` may have jobs of its own with that kind."""


class _Settings(NamedTuple):
    lease_ttl_secs: float = 300
    lease_grace_secs: float = 0
    max_attempts: int = 5
    max_crashes: int = 0
    reaper_interval_secs: float = 30
    backoff_base_secs: int = 10
    backoff_factor: int = 4
    backoff_cap_secs: int = 3600
    backoff_base_secs_by_kind: Mapping[str, int] = MappingProxyType({})
    durability: str = "sync"
    group_sync_ms: int = 50
    max_payload_bytes: int = 1024 * 1024
    memtable_bytes: int = 64 * 1024 * 1024
    block_cache_bytes: int = 32 * 1024 * 1024
    window_jobs: int = 4096
    archive_after_secs: float = 0
    purge_after_secs: float = 0
    idempotency_secs: float = 0
    fairness: str = "priority"
    purge_completed_after_secs: float = 0


class QueueConfig(_Settings):
    """Immutable queue settings. The constructor raises ConfigError for a value that is out of range.

    lease_ttl_secs: how long a lease lasts without a heartbeat. Must be positive.
    lease_grace_secs: how long the reaper waits after a lease's deadline before reclaiming it.
    max_attempts: failed attempts after which a job is dead, unless the job sets its own limit. 1 to 2^32 - 1.
    max_crashes: crashes after which a job is dead as "poison" even if it has attempts left. Up to 2^32 - 1; the
        default, 0, applies only the attempt limit.
    reaper_interval_secs: time between reaper passes. Must be positive.
    backoff_base_secs: delay before the second attempt, in whole seconds.
    backoff_factor: multiplier applied to the delay after each further attempt. At least 1.
    backoff_cap_secs: maximum delay, in whole seconds.
    backoff_base_secs_by_kind: overrides the base for individual kinds, matched exactly. The cap for such a kind is
        max(base, cap). The mapping is copied, and cannot be set from the environment.
    durability: when an acknowledged write reaches the disk. "sync": before the call returns. "group": within
        `group_sync_ms`. "os": when the operating system writes it back.
    group_sync_ms: time between fsyncs in "group" mode, 1 to 60,000. A power failure loses at most the writes of this
        interval plus the duration of one fsync.
    max_payload_bytes: size limit for payloads, results and continuations, at most 64 MiB. Continuations are also
        limited to 1 MiB.
    memtable_bytes: size of a RocksDB write buffer for jobs; up to three exist at once. Each index column family uses
        a quarter of this size. At least 64 KiB.
    block_cache_bytes: size of the RocksDB block cache, which all column families share.
    window_jobs: ready jobs cached in memory per scope and kind filter, at about 64 bytes each. Up to 16 times as many
        delayed jobs are cached. 16 to 1,048,576.
    archive_after_secs: how long after a job finishes the reaper archives it. The default, 0, disables archiving.
    purge_after_secs: how long after a job finishes the reaper deletes it and its data, archived or not. The default,
        0, disables purging. Must exceed `archive_after_secs` if both are set. A job that is still needed stays longer;
        see "What retention keeps" in docs/reference/storage.md.
    idempotency_secs: how long after enqueue an idempotency key stays valid. With the default, 0, it is valid for as
        long as the job exists.
    fairness: the order of leases across scopes. "priority": by priority and then age, as within a scope. "fair": scopes
        take turns, weighted by `Queue.set_weight`.
    purge_completed_after_secs: how long after a job completes the reaper deletes it, with its result and its keys. At
        most `purge_after_secs` and at least `idempotency_secs`, if those are set. The default, 0, leaves completed jobs
        to `purge_after_secs`, which alone applies to dead jobs, the ticks of periodic tasks and control jobs. A job
        that is still needed stays longer here too.
    """

    __slots__ = ()

    if not TYPE_CHECKING:  # type checkers should see the inherited, fully typed constructor

        def __new__(cls, *args: Any, **kwargs: Any) -> QueueConfig:
            """Validate every field."""
            try:
                config = super().__new__(cls, *args, **kwargs)
            except TypeError as error:
                raise ConfigError(str(error).partition(") ")[2] or str(error)) from None
            return tuple.__new__(cls, _validate(config).values())

        # Make help() list each setting with its default, without NamedTuple's ForwardRef annotations.
        __new__.__wrapped__ = _Settings.__new__
        __new__.__wrapped__.__annotations__ = {}

        @classmethod
        def _make(cls, iterable: Iterable[Any]) -> QueueConfig:
            """Validate in `_make` and `_replace` too, which would otherwise bypass `__new__`."""
            return cls(*iterable)

    def __reduce__(self) -> tuple[Any, ...]:
        # A MappingProxyType cannot be pickled or copied.
        return type(self), tuple(dict(value) if isinstance(value, Mapping) else value for value in self)

    @classmethod
    def from_env(cls, environ: Mapping[str, str] | None = None) -> QueueConfig:
        """Return the defaults overridden by TELHA_JOBS_* variables, such as TELHA_JOBS_LEASE_TTL_SECS=60.

        Durations may have units, as in 1h30m. Raises ConfigError if a variable has an invalid value or matches no
        setting, except for those that Kubernetes and Docker set to describe a service.
        """
        variables = os.environ if environ is None else environ
        values: dict[str, Any] = {}
        for variable, text in variables.items():
            if variable.startswith(ENV_PREFIX):
                field = variable[len(ENV_PREFIX) :].lower()
                if field in SETTING_NAMES or not re.fullmatch(_SERVICE_VARIABLE, field):
                    values[field] = _parse(variable, field, unquote(text))
        return cls(**values)

    def replace(self, **changes: Any) -> QueueConfig:
        """Return a validated copy with the given fields changed."""
        return type(self)(**{**self._asdict(), **changes})


SETTING_NAMES = QueueConfig._fields


def _parse(variable: str, field: str, text: str) -> float | str:
    default = _Settings._field_defaults.get(field)
    if default is None or isinstance(default, Mapping):
        raise ConfigError(f"{variable} is not a known setting")
    if isinstance(default, str):
        return text.lower()
    try:
        return int(text)
    except ValueError:
        pass
    unit = {"secs": "s", "ms": "ms"}.get(field.rpartition("_")[2])
    try:
        if unit is None:
            return float(text)
        value = parse_duration(text, unit)
    except ValueError:
        hint = f"; use a number or {DURATION_EXAMPLES}" if unit else ""
        raise ConfigError(f"{variable} is not a number: {short_repr(text)}{hint}") from None
    return int(value) if value.is_integer() else value


def _validate(config: QueueConfig) -> dict[str, Any]:
    _check_range(config, "lease_ttl_secs", 0.001, MAX_SECS, integer=False)
    _check_range(config, "lease_grace_secs", 0, MAX_SECS, integer=False)
    _check_range(config, "max_attempts", 1, MAX_ATTEMPTS)
    _check_range(config, "max_crashes", 0, MAX_ATTEMPTS)
    _check_range(config, "reaper_interval_secs", 0.001, MAX_SECS, integer=False)
    _check_range(config, "backoff_base_secs", 0, MAX_SECS)
    _check_range(config, "backoff_factor", 1, 2**32 - 1)
    _check_range(config, "backoff_cap_secs", 0, MAX_SECS)
    _check_range(config, "group_sync_ms", 1, 60_000)
    _check_range(config, "max_payload_bytes", 0, HARD_PAYLOAD_BYTES)
    _check_range(config, "memtable_bytes", 64 * 1024, 2**34)
    _check_range(config, "block_cache_bytes", 0, 2**40)
    _check_range(config, "window_jobs", 16, 2**20)
    _check_range(config, "idempotency_secs", 0, MAX_SECS, integer=False)
    _check_range(config, "archive_after_secs", 0, MAX_SECS, integer=False)
    _check_range(config, "purge_after_secs", 0, MAX_SECS, integer=False)
    _check_range(config, "purge_completed_after_secs", 0, MAX_SECS, integer=False)
    if 0 < config.purge_after_secs <= config.archive_after_secs:
        raise ConfigError(
            f"purge_after_secs must be 0 or greater than archive_after_secs ({config.archive_after_secs}), "
            f"not {config.purge_after_secs}"
        )
    if 0 < config.purge_after_secs < config.purge_completed_after_secs:
        raise ConfigError(
            f"purge_completed_after_secs must be at most purge_after_secs ({config.purge_after_secs}), "
            f"not {config.purge_completed_after_secs}: it can only shorten the time that a job is kept"
        )
    for field in PURGE_SETTINGS:
        if 0 < getattr(config, field) < config.idempotency_secs:
            raise ConfigError(
                f"idempotency_secs must be at most {field} ({getattr(config, field)}), "
                f"not {config.idempotency_secs}: purging a job deletes its key"
            )
    durability = _check_choice(config, "durability", DURABILITIES)
    fairness = _check_choice(config, "fairness", FAIRNESS_MODES)
    by_kind = MappingProxyType(_validate_backoff_bases(config.backoff_base_secs_by_kind))
    return config._asdict() | {"durability": durability, "fairness": fairness, "backoff_base_secs_by_kind": by_kind}


def _validate_backoff_bases(by_kind: Mapping[str, int]) -> dict[str, int]:
    if not isinstance(by_kind, Mapping):
        raise ConfigError("backoff_base_secs_by_kind must be a mapping from kind to whole seconds")
    bases = {}
    for kind, base in by_kind.items():
        text = exact_text(kind)
        char = unprintable(text or "")
        if not text or char or len(text.encode()) > MAX_KIND_BYTES:
            raise ConfigError(
                f"a kind in backoff_base_secs_by_kind must be printable text of 1 to {MAX_KIND_BYTES} bytes, "
                f"not {short_repr(kind)}" + (f"; remove {char}" if char else "")
            )
        if type(base) is not int or not 0 <= base <= MAX_SECS:
            raise ConfigError(
                f"backoff_base_secs_by_kind[{short_repr(text)}] must be an integer from 0 to {MAX_SECS}, "
                f"not {short_repr(base)}"
            )
        bases[text] = base
    return bases


def _check_choice(config: QueueConfig, field: str, choices: tuple[str, ...]) -> str:
    value = getattr(config, field)
    text = exact_text(value)
    if text is None or text not in choices:
        raise ConfigError(f"{field} must be one of {', '.join(choices)}, not {short_repr(value)}")
    return text


def _check_range(config: QueueConfig, field: str, low: float, high: float, *, integer: bool = True) -> None:
    value = getattr(config, field)
    types = (int,) if integer else (int, float)
    if type(value) not in types or not low <= value <= high:
        expected = "an integer" if integer else "a number"
        raise ConfigError(f"{field} must be {expected} from {low} to {high}, not {short_repr(value)}")
