"""The settings of one `Queue`: its own, combined with those that its engine reports."""

from __future__ import annotations

import logging
import threading
from typing import Any

from telha_queue.config import QueueConfig
from telha_queue.engines.rules.settings import to_config
from telha_queue.reports import Setting

_OVERRIDING_SOURCES = ("stored", "peer", "adjusted")

_log = logging.getLogger("telha_queue.settings")


class ProcessSettings:
    """Decides which `QueueConfig` is in force, and logs each conflict once."""

    def __init__(self, own: QueueConfig) -> None:
        self.own = own
        self.explicit: dict[str, Any] = {}
        """The values that this process chose. Overriding one causes a warning."""
        self.resolved: dict[str, Setting] = {}
        """The engine's latest report."""
        self._worker_ttl_secs: float | None = None
        self._warnings: set[str] = set()
        self.reset_lock()

    def reset_lock(self) -> None:
        """Create the lock that orders reading and applying a report. A forked child needs a new one."""
        self.lock = threading.RLock()  # a signal handler may use the queue

    def set_worker_ttl(self, secs: float) -> None:
        """Replace the default lease TTL from the next `apply`, unless one is stored."""
        self._worker_ttl_secs = self.explicit["lease_ttl_secs"] = secs

    def apply(self, settings: dict[str, Setting], is_remote: bool) -> QueueConfig:
        """Adopt the engine's report, and return the config to use."""
        self.resolved = settings
        used = {name: each for name, each in settings.items() if is_remote or each.source in _OVERRIDING_SOURCES}
        stored = {name: each.value for name, each in settings.items() if each.source == "stored"}
        if self._worker_ttl_secs is not None and "lease_ttl_secs" not in stored:
            used["lease_ttl_secs"] = Setting(self._worker_ttl_secs, "environment")
        warnings = {each.warning for each in settings.values() if each.warning} | {
            f"using the stored {name}={value!r} instead of this process's {self.explicit[name]!r}"
            for name, value in stored.items()
            if self.explicit.get(name, value) != value
        }
        previous, self._warnings = self._warnings, warnings
        for warning in sorted(warnings - previous):
            _log.warning("%s", warning)
        return to_config(self.own, used)
