"""The settings in `broker_transport_options`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from telha_queue import QueueConfig, Scope
from telha_queue.contrib.celery.location import DEFAULT_PATIENCE_SECS

DEFAULT_SCOPE = "celery"
CONTROL_SUFFIX = ".control"


class Options(NamedTuple):
    """Validated transport options. See docs/guides/celery.md."""

    scope: Scope
    control_scope: Scope
    lease_ttl_secs: float
    max_attempts: int
    patience_secs: float

    @classmethod
    def parse(cls, options: Mapping[str, Any]) -> Options:
        """Raises ConfigError or InvalidScope. Other keys are ignored, because kombu adds its own."""
        checked = QueueConfig(
            lease_ttl_secs=options.get("lease_ttl_secs", 30), max_attempts=options.get("max_attempts", 10)
        )
        name = options.get("scope", DEFAULT_SCOPE)
        return cls(
            Scope.named(name),
            Scope.named(name + CONTROL_SUFFIX),
            checked.lease_ttl_secs,
            checked.max_attempts,
            options.get("patience_secs", DEFAULT_PATIENCE_SECS),
        )

    def scope_of(self, queue_name: str) -> Scope:
        """Remote control and events have their own scope, so that they neither hide tasks nor scan a backlog."""
        is_control = queue_name.endswith(".pidbox") or queue_name.startswith("celeryev.")
        return self.control_scope if is_control else self.scope
