"""Encodes what the function of a step has returned."""

from __future__ import annotations

from collections.abc import Iterable
from types import CoroutineType
from typing import TYPE_CHECKING, Any

from telha_queue.tasks.codecs.typed import explain
from telha_queue.workflows.replay import InvalidStep
from telha_queue.workflows.steps import Step
from telha_queue.workflows.values import fields_of

if TYPE_CHECKING:
    from telha_queue.tasks.codecs.typed_format import TypedFormat

_SMALL_ITEMS = 1000
_SCALARS = frozenset([type(None), bool, int, float, str, bytes])


def is_small_data(value: object) -> bool:
    """Whether an event loop may encode a value. A generator or another unknown iterable could block it."""
    parts = [value]
    for part in parts:  # which grows
        if type(part) in _SCALARS:
            continue
        items: Any = part
        if type(part) not in (list, tuple, set, frozenset, dict) and (items := fields_of(part)) is None:
            if isinstance(part, Iterable) and not isinstance(part, str):
                return False
        elif len(parts) + len(items) > _SMALL_ITEMS:
            return False
        else:
            parts.extend(items.values() if isinstance(items, dict) else items)
    return True


def encode_value(value_format: TypedFormat, step: Step, value: object) -> bytes:
    """Return a value's JSON. Raises InvalidStep."""
    if type(value) is CoroutineType:
        value.close()
        raise InvalidStep(f"step {step.name!r} returned a coroutine; declare the workflow with async def")
    try:
        return value_format.encode(value)
    except Exception as error:  # noqa: BLE001  # serializers are user code
        reason = explain(error) if isinstance(error, ValueError) else repr(error)
        raise InvalidStep(
            f"the value of step {step.name!r} cannot be stored: {reason}; "
            "unless it is JSON data, call a function of your own whose return annotation matches it"
        ) from None
