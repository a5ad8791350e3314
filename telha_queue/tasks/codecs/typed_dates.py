"""Lets the TYPED codec describe dates while a test has replaced their classes, as freezegun does. Requires pydantic.

Pydantic recognizes `date` and `datetime` by identity. It rejects the replacements, which an annotation names if it is
evaluated while time is frozen. If it is itself imported then, it rejects the real classes for the rest of the process.
"""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from pydantic import ConfigDict, TypeAdapter

from telha_queue.tasks.codecs.typed_schemas import schema_nodes


def with_dates_recognized(annotation: Any, config: ConfigDict) -> type | None:
    """Return an equivalent of an annotation that pydantic has rejected, or None if its dates are not the reason."""
    adapter: TypeAdapter[Any] = TypeAdapter(annotation, config=config | ConfigDict(arbitrary_types_allowed=True))
    adapter.rebuild()
    schema = adapter.core_schema
    dates = [(node, name) for node in schema_nodes(schema, set()) if (name := _date_type(node))]
    if not dates:
        return None
    for node, name in dates:
        node["type"] = name
        del node["cls"]

    class Recognized:
        @classmethod
        def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
            return schema

    return Recognized


def _date_type(node: dict[Any, Any]) -> str | None:
    """Return the type that a schema should have, if it takes a class of dates for an arbitrary one."""
    if node.get("type") == "is-instance" and isinstance(cls := node["cls"], type):
        for name, known in ("date", date), ("datetime", datetime):
            if issubclass(cls, known) and issubclass(known, cls):  # a replacement claims the real class as a subclass
                return name
    return None
