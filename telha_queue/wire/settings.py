"""Conversion of stored settings to and from messages."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from telha_queue.engines.rules.settings import STORABLE, validate
from telha_queue.errors import ConfigError, short_repr
from telha_queue.reports import Setting
from telha_queue.wire import messages


def configure_request(values: Mapping[str, Any]) -> Any:
    """Encode the arguments of `Queue.configure`."""
    return messages.ConfigureRequest(settings=[{"name": name, "value": json.dumps(values[name])} for name in values])


def values_of(request: Any) -> dict[str, Any]:
    """Reverse `configure_request`. Raises ConfigError."""
    values = {}
    for row in request.settings:
        try:
            values[row.name] = json.loads(row.value)
        except (RecursionError, ValueError):
            raise ConfigError(
                f"the value of {short_repr(row.name)} must be JSON, not {short_repr(row.value)}"
            ) from None
    return validate(values)


def settings_message(settings: Mapping[str, Setting]) -> Any:
    """Encode the result of `Queue.settings`."""
    rows = [each._asdict() | {"name": name, "value": json.dumps(each.value)} for name, each in settings.items()]
    return messages.SettingList(settings=rows)


def settings_of(reply: Any) -> dict[str, Setting]:
    """Reverse `settings_message`, ignoring settings that only a newer server knows."""
    rows = (row for row in reply.settings if row.name in STORABLE)
    return {row.name: Setting(json.loads(row.value), row.source, row.warning) for row in rows}
