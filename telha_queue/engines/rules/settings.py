"""Settings that are stored in a queue: their validation, encoding and precedence. Every engine uses these rules."""

from __future__ import annotations

import json
import math
import os
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from typing import Any

from telha_queue.config import ENV_PREFIX, PURGE_SETTINGS, SETTING_NAMES, QueueConfig
from telha_queue.errors import ConfigError, short_repr
from telha_queue.reports import Finding, FindingKind, FsckReport, Setting

STORABLE = (
    *("archive_after_secs", "purge_after_secs", "idempotency_secs", "max_attempts", "max_crashes"),
    *("backoff_base_secs", "backoff_factor", "backoff_cap_secs", "backoff_base_secs_by_kind"),
    *("lease_ttl_secs", "lease_grace_secs", "fairness", "purge_completed_after_secs"),
)
"""The fields of `QueueConfig` that `Queue.configure` accepts."""
MAX_VALUE_BYTES = 65_536
"""Size limit for one stored value, as JSON."""
REFRESH_SECS = 2.0
"""How long a process that does not own the storage uses the settings before it reads them again."""

_RETENTION = ("archive_after_secs", *PURGE_SETTINGS, "idempotency_secs")
_DEFAULTS = QueueConfig()


def to_config(base: QueueConfig, settings: Mapping[str, Setting]) -> QueueConfig:
    """Return `base` with the values of `settings`."""
    changes = {name: each.value for name, each in settings.items() if getattr(base, name) != each.value}
    return base.replace(**changes) if changes else base


def explicit_values(config: QueueConfig) -> dict[str, Any]:
    """Return the storable values that differ from the default or come from the environment."""
    return {name: each.value for name in STORABLE if (each := _own(config, name)).source != "default"}


def _own(config: QueueConfig, name: str) -> Setting:
    value, variable = _plain(getattr(config, name)), ENV_PREFIX + name.upper()
    if (text := os.environ.get(variable)) is not None:
        with suppress(ConfigError):  # a program that passes a QueueConfig ignores the variables
            if getattr(QueueConfig.from_env({variable: text}), name) == value:
                return Setting(value, "environment")
    return Setting(value, "default" if value == getattr(_DEFAULTS, name) else "process")


def _plain(value: Any) -> Any:
    if isinstance(value, Mapping):
        return dict(value)
    return int(value) if type(value) is float and value.is_integer() else value


# Validation and encoding


def validate(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments of `Queue.configure` as plain data. Raises ConfigError."""
    valid = {}
    for name, value in values.items():
        if name not in STORABLE:
            problem = "applies to one process and cannot be stored" if name in SETTING_NAMES else "is unknown"
            raise ConfigError(f"the setting {short_repr(name)} {problem}; use one of {', '.join(STORABLE)}")
        valid[name] = None if value is None else _plain(getattr(QueueConfig(**{name: value}), name))
        if (size := len(encode(valid[name]))) > MAX_VALUE_BYTES:
            raise ConfigError(f"{name} takes {size} bytes, but a stored value may have {MAX_VALUE_BYTES}; shorten it")
    return valid


def require_compatible(rows: Mapping[bytes, bytes], values: Mapping[str, Any]) -> None:
    """Raise ConfigError if storing `values` would conflict with each other or with the stored `rows`."""
    if any(values.get(name) for name in _RETENTION):
        merged = {name: decode(name, rows.get(name.encode(), b"")) for name in _RETENTION} | dict(values)
        QueueConfig(**{name: value for name, value in merged.items() if value is not None})


def encode(value: Any) -> bytes:
    """Return the stored form of a valid value."""
    return json.dumps(_plain(value), ensure_ascii=False, separators=(",", ":"), sort_keys=True).encode()


def decode(name: str, stored: bytes) -> Any:
    """Return the value of a storable setting, or None if it is damaged."""
    try:
        return validate({name: json.loads(stored.decode())})[name]
    except (ConfigError, RecursionError, ValueError):
        return None


def _damage(rows: Mapping[bytes, bytes]) -> dict[str, str]:
    """Describe each damaged value, by name. Unknown names belong to a newer release, and are not checked."""
    return {
        name: f"the stored value of {name} is damaged; replace it with telha config set, or unset it"
        for name in STORABLE
        if (stored := rows.get(name.encode())) is not None and decode(name, stored) is None
    }


def check(rows: Mapping[bytes, bytes], report: FsckReport) -> FsckReport:
    """Add the damaged values to a report. Repair leaves them, because a process's own value might then purge early."""
    kind = FindingKind.SETTING_WRONG
    findings = [Finding(kind, None, None, name.encode(), detail) for name, detail in _damage(rows).items()]
    if not findings:
        return report
    return report._replace(found={**report.found, kind: len(findings)}, findings=(*report.findings, *findings))


# Precedence


def resolve(
    own: QueueConfig,
    rows: Mapping[bytes, bytes],
    requests: Collection[tuple[bytes, bytes]] = (),
    asked: Collection[str] = (),
    is_observer: bool = False,
) -> dict[str, Setting]:
    """Combine a process's settings with the stored `rows`. The values are always valid together.

    `requests` are the names and values, in the same form, that the processes of a PostgreSQL queue asked for. A
    disagreement is reported for the names in `asked`, whose values this process requested itself. An observer
    neither leases nor reaps, so its own values count only where nothing is requested.
    """
    requested = requested_values(requests)
    settings = {name: _reconcile(name, _own(own, name), requested[name], name in asked) for name in STORABLE}
    if is_observer:
        settings |= {name: _observe(name, values) for name, values in requested.items() if values}
    damaged = _damage(rows)
    for name in STORABLE:
        if name in damaged:  # the lost value may have kept jobs for longer than the process's own
            value = 0 if name in PURGE_SETTINGS else settings[name].value
            settings[name] = Setting(value, "adjusted", f"{damaged[name]}; using {value!r}")
        elif (stored := rows.get(name.encode())) is not None:
            settings[name] = Setting(decode(name, stored), "stored")
    keys = settings["idempotency_secs"]
    _adjust_retention(settings, max([keys.value, *(() if keys.source == "stored" else requested["idempotency_secs"])]))
    return settings


def requested_values(requests: Collection[tuple[bytes, bytes]]) -> dict[str, list[Any]]:
    """Decode requests into the values of each storable setting."""
    return {
        name: [value for key, data in requests if key == name.encode() and (value := decode(name, data)) is not None]
        for name in STORABLE
    }


def _zero_is_unlimited(value: float) -> float:
    return value or math.inf


_LENIENCY: dict[str, Callable[[float], float]] = {
    **dict.fromkeys(PURGE_SETTINGS, _zero_is_unlimited),
    "max_crashes": _zero_is_unlimited,
    "max_attempts": float,
    "lease_grace_secs": float,
}
"""For each setting that decides when a job is purged or dead, a sort key that is highest for the latest."""


def _reconcile(name: str, own: Setting, requested: list[Any], is_asked: bool) -> Setting:
    others = [value for value in requested if value != own.value]
    value = max([own.value, *others], key=_LENIENCY[name]) if name in _LENIENCY else own.value
    warning = ""
    if others and is_asked:
        warning = (
            f"processes disagree on {name}: this one asks for {own.value!r}, others for "
            f"{', '.join(sorted(map(repr, others)))}; using {value!r}; store one value with telha config set"
        )
    return Setting(value, own.source if value == own.value else "peer", warning)


def _observe(name: str, requested: list[Any]) -> Setting:
    values, warning = sorted(requested, key=repr), ""
    if len(values) > 1:
        warning = (
            f"processes disagree on {name}: they ask for {', '.join(map(repr, values))}; "
            "store one value with telha config set"
        )
    return Setting(max(values, key=_LENIENCY[name]) if name in _LENIENCY else values[0], "peer", warning)


def _adjust_retention(settings: dict[str, Setting], idempotency_secs: float) -> None:
    """Resolve conflicts between values from different sources, never by purging a job sooner than a value asks."""

    def adjust(name: str, value: float, rule: str) -> None:
        warning = f"{name} is {settings[name].value}, but must {rule}; using {value}; store values that agree"
        settings[name] = Setting(value, "adjusted", warning)

    is_purge_stored = settings["purge_after_secs"].source == "stored"
    for name in PURGE_SETTINGS:
        if 0 < settings[name].value < idempotency_secs:
            adjust(name, idempotency_secs, f"be at least idempotency_secs ({idempotency_secs})")
    archive, purge = settings["archive_after_secs"], settings["purge_after_secs"]
    if 0 < purge.value <= archive.value:
        if is_purge_stored and archive.source != "stored":
            adjust("archive_after_secs", 0, f"be less than purge_after_secs ({purge.value})")
        else:
            adjust("purge_after_secs", 0, f"exceed archive_after_secs ({archive.value})")
    if 0 < (purge_secs := settings["purge_after_secs"].value) < settings["purge_completed_after_secs"].value:
        adjust("purge_completed_after_secs", purge_secs, f"be at most purge_after_secs ({purge_secs})")
