"""The TYPED codec's warnings about values that it accepts, but that may surprise. They never contain a value."""

from __future__ import annotations

import logging
from collections.abc import Iterable

from telha_queue._internal.warn_once import WarnOnce
from telha_queue.errors import short_repr

_MAX_REPORTED_KEYS = 10

log = logging.getLogger("telha_queue")


class TypedWarnings:
    """Logs each warning once for one task, whether it concerns an argument or the result."""

    def __init__(self, label: str) -> None:
        self._label = label
        self._once = WarnOnce(log)

    def repeated_starts(self, count: int) -> None:
        """Report an iterable that is read from its start so often that a loop may be endless."""
        self._once.warn(
            "starts",
            "an Iterable of %s was read from its start over %d times. It is a list, so a loop that takes chunks with "
            "islice never ends: call iter() on it before the loop, or annotate it as Generator[T, None, None]. "
            "If the repetition is intended, copy it with list() first",
            self._label,
            count,
        )

    def changed_items(self) -> None:
        """Report items that were stored although they are not decoded as equal values."""
        self._once.warn(
            "items",
            "an item in an Iterable of %s arrives changed: for example, without its subclass or an excluded field, "
            "altered by a serializer, or as another member of a union. Annotate a type that keeps all the data, "
            "or use list[T] to get an error that names the change",
            self._label,
        )

    def dropped_keys(self, dropped: Iterable[tuple[type, object]]) -> None:
        """Report the keys that models have dropped, if any. After the warning, `dropped` is no longer read."""
        if not self._once.is_due("keys"):
            return
        names = [f"{short_repr(key)} (not a field of {model.__name__})" for model, key in dict.fromkeys(dropped)]
        if len(names) > _MAX_REPORTED_KEYS:
            names[_MAX_REPORTED_KEYS:] = [f"and {len(names) - _MAX_REPORTED_KEYS} more"]
        if names:
            self._once.warn(
                "keys",
                "a dict of %s fits a model in a union, and arrives as that model without these keys: %s. "
                'Give the model extra="allow" to keep them, or extra="forbid" to leave the dict to another member',
                self._label,
                ", ".join(names),
            )
