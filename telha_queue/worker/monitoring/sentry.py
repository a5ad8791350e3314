"""Sentry scopes for handlers, and events for dead jobs. Uses the SDK that the program has imported, from version 2."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from telha_queue.tasks.outcome import Failed, Frame

Scopes = tuple[Any, Any]
"""An isolation scope and a current scope."""


def sdk() -> Any:
    """Return the module `sentry_sdk` if the application has initialized it, otherwise None."""
    module: Any = sys.modules.get("sentry_sdk")
    return module if hasattr(module, "is_initialized") and module.is_initialized() else None


def fork_scopes(base: Scopes | None = None) -> Scopes | None:
    """Copy `base` or the current scopes, with a new trace. Returns None without Sentry."""
    if (sentry := sdk()) is None:
        return None
    base = base or (sentry.Scope.get_isolation_scope(), sentry.Scope.get_current_scope())
    scopes = base[0].fork(), base[1].fork()
    scopes[0].set_new_propagation_context()
    return scopes


@contextmanager
def use_scopes(scopes: Scopes) -> Iterator[None]:
    """Run a block in these scopes."""
    module = sys.modules["sentry_sdk.scope"]
    with module.use_isolation_scope(scopes[0]), module.use_scope(scopes[1]):
        yield


def export_scopes(scopes: Scopes) -> dict[str, Any]:
    """Return the tags, user, contexts and extras, for `import_scopes` in another process."""
    data: dict[str, Any] = {"tags": {}, "user": {}, "contexts": {}, "extras": {}}
    for scope in (scopes[0].get_global_scope(), *scopes):
        for name, values in data.items():
            values.update(getattr(scope, f"_{name}", None) or {})  # the SDK has no getters
    return data


def import_scopes(scopes: Scopes, data: dict[str, Any]) -> None:
    """Add the result of `export_scopes`."""
    scopes[0].update_from_kwargs(**{name: values for name, values in data.items() if values})


def capture_death(failed: Failed, error: BaseException | None) -> None:
    """Send an event, and drop later ones from the current scope, since the death's log record may become another."""
    with suppress(Exception):  # reporting must not stop the worker
        sentry = sdk()
        if error is not None:
            sentry.capture_exception(error)
        else:
            values = [
                {"type": name or failed.cause, "value": message, "stacktrace": {"frames": [*map(_frame, frames)]}}
                for name, message, frames in reversed(failed.exceptions())
            ]
            sentry.capture_event({"level": "error", "exception": {"values": values}})
        sentry.Scope.get_current_scope().add_event_processor(lambda event, hint: None)


def _frame(frame: Frame) -> dict[str, Any]:
    path, line, function, source = frame
    return {"filename": path, "abs_path": path, "lineno": line, "function": function, "context_line": source}
