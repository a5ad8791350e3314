"""Queue settings as the processes that share a queue exchange and compare them."""

from __future__ import annotations

import os
import shlex
from collections.abc import Mapping
from typing import Any

from telha_queue.config import ENV_PREFIX, SETTING_NAMES, QueueConfig
from telha_queue.engines.rules.settings import STORABLE, encode
from telha_queue.errors import short_repr
from telha_queue.reports import Setting

Settings = dict[str, Any]


def to_settings(config: QueueConfig) -> Settings:
    """Return every setting as plain data."""
    return {name: dict(value) if isinstance(value, Mapping) else value for name, value in config._asdict().items()}


def to_config(settings: Settings) -> QueueConfig:
    """Build a configuration, ignoring settings that only another version knows. Raises ConfigError."""
    return QueueConfig(**{name: value for name, value in settings.items() if name in SETTING_NAMES})


def from_resolved(resolved: Mapping[str, Any]) -> dict[str, Setting]:
    """Convert an owner's result of `Engine.settings`, ignoring settings that only another version knows."""
    return {name: Setting(*resolved[name][:3]) for name in STORABLE if name in resolved}


def without_overridden(stated: Settings, current: Settings, resolved: Mapping[str, Setting]) -> Settings:
    """Drop the stated settings that differ from `current` but have no effect, because a value is stored."""
    stored = {name for name, setting in resolved.items() if setting.source == "stored"}
    return {name: value for name, value in stated.items() if name not in stored or current.get(name, value) == value}


def stated_settings(config: QueueConfig | None) -> Settings:
    """Return the settings that an opener requires: all of `config` or, without one, those set in the environment."""
    if config is not None:
        return to_settings(config)
    names = {name.removeprefix(ENV_PREFIX).lower() for name in os.environ if name.startswith(ENV_PREFIX)}
    return {name: value for name, value in to_settings(QueueConfig.from_env()).items() if name in names}


def storing_command(stated: Settings, current: Settings) -> str:
    """Return the command that resolves all conflicts by storing the stated values, or "" if one cannot be stored."""
    differing = {name: value for name, value in stated.items() if current.get(name, value) != value}
    if not differing.keys() <= set(STORABLE):
        return ""
    texts = {name: value if isinstance(value, str) else encode(value).decode() for name, value in differing.items()}
    return shlex.join(["telha", "config", "set", *(f"{name}={text}" for name, text in texts.items())])


def conflicts(stated: Settings, current: Settings) -> str:
    """Describe each stated setting that has another value in `current`. Returns "" if there are none."""
    return ", ".join(
        f"{name}={short_repr(current[name])} (not {short_repr(value)})"
        for name, value in stated.items()
        if current.get(name, value) != value
    )
