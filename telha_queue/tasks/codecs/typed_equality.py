"""Compares a value with its decoded copy for the TYPED codec, and explains the first difference. Requires pydantic."""

from __future__ import annotations

import dataclasses
import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime
from decimal import Decimal
from enum import Enum
from types import GeneratorType
from typing import Any, NamedTuple

from pydantic import BaseModel, Secret, SecretBytes, SecretStr

from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.codecs.typed_items import Items, UnionItems, ValidatorIterator, items_of, was_read

SECRETS = (Secret, SecretBytes, SecretStr)
MASK = "**********"
"""What pydantic writes for a secret."""
MASKED = "a secret is masked when it is serialized; pass a reference to it, or give it a serializer that reveals it"
EXCLUDED = "the field is excluded from serialization; pass it as a separate argument"

_PRIVATE = "a private attribute is not serialized; make it a field, or define an __eq__ that ignores it"
_ALTERED = "a validator or serializer changes the value; validating the serialized value must give the same value"
SCALARS = frozenset([str, int, float, bool, bytes, type(None)])
_BUILT_IN = SCALARS | {list, dict}
_ITERABLES = frozenset([Items, UnionItems, GeneratorType, ValidatorIterator])
_ABSENT: Any = object()


@dataclasses.dataclass
class Difference:
    """Where and why a value changed. The reason names types but no values, which may be confidential."""

    reason: str
    path: tuple[Any, ...] = ()
    is_hidden_state: bool = False
    """Whether it concerns state outside the annotated class's fields: a subclass or a private attribute."""


class Tolerance(NamedTuple):
    """What is accepted in `UnionItems`, where API clients offer the same data both as a model and as a dict."""

    other_form: bool = False
    """Whether a model may arrive as a dict with the same data, or the reverse. Entering `UnionItems` sets it."""
    partial_dicts: bool = False
    """Whether such a dict may lack the unset fields that are None."""


EXACT = Tolerance()


def find_difference(sent: Any, received: Any, tolerance: Tolerance = EXACT) -> Difference | None:
    """Compare like ==, except that a tuple may become a list, a time zone an offset, and NaN equals itself."""
    if sent is received or (type(sent) is type(received) and type(sent) in SCALARS and sent == received):
        return None
    if type(received) in _ITERABLES and (was_read(sent) or isinstance(sent, (list, tuple))):
        return _in_iterable(items_of(sent), received, tolerance)
    if tolerance.other_form:
        if type(sent) is dict and isinstance(received, BaseModel):
            received = _as_dict(received, received.model_fields_set)
        elif isinstance(sent, BaseModel) and type(received) is dict and _may_become(sent, received):
            sent = _as_dict(sent, _needed_fields(sent, received, tolerance))
    if (fields := fields_of(sent)) is not None:
        if _class_of(sent) is not _class_of(received):
            return _describe(sent, received)
        return _in_object(sent, received, fields, tolerance)
    if isinstance(sent, (list, tuple)) and isinstance(received, (list, tuple)):
        return _in_sequence(sent, received, tolerance)
    if isinstance(sent, deque) and isinstance(received, deque):
        return _in_sequence(sent, received, tolerance)
    if isinstance(sent, dict) and isinstance(received, dict):
        return _in_mapping(sent, received, tolerance)
    if (built_in := from_numpy(sent)) is not sent:  # NumPy's == rounds its operands, and returns no bool
        return find_difference(built_in, from_numpy(received))
    if _is_equal(sent, received):
        return None
    if isinstance(sent, (set, frozenset)) and isinstance(received, (set, frozenset)):
        return _in_lost_member(sent, received)
    return _describe(sent, received)


def fields_of(value: Any) -> dict[str, Any] | None:
    """Return the declared fields of a model, a dataclass or a named tuple, or None for any other value."""
    if type(value) in _BUILT_IN or isinstance(value, Enum):
        return None
    if isinstance(value, BaseModel):
        return {name: vars(value).get(name, _ABSENT) for name in type(value).model_fields}
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name, _ABSENT) for field in dataclasses.fields(value)}
    return value._asdict() if isinstance(value, tuple) and hasattr(value, "_asdict") else None


def is_plain(value: Any) -> bool:
    """Whether a value consists only of built-in scalars, lists, tuples and dicts. Keys are not examined."""
    if type(value) not in (list, tuple, dict):
        return type(value) in SCALARS
    members = value.values() if type(value) is dict else value
    return SCALARS.issuperset(map(type, members)) or all(map(is_plain, members))


def _class_of(value: Any) -> type:
    """Ignore the type arguments of a generic model, as its == does."""
    origin = value.__pydantic_generic_metadata__["origin"] if isinstance(value, BaseModel) else None
    return origin or type(value)


def _in_object(sent: Any, received: Any, fields: dict[str, Any], tolerance: Tolerance) -> Difference | None:
    if found := _in_mapping(fields, fields_of(received) or {}, tolerance):
        field = getattr(type(sent), "__pydantic_fields__", {}).get(found.path[0])
        is_excluded = field is not None and (
            field.exclude or (field.exclude_if and field.exclude_if(fields[found.path[0]]))
        )
        return Difference(EXCLUDED, found.path[:1]) if is_excluded else found
    if not isinstance(sent, BaseModel):
        return None
    if found := _in_mapping(sent.model_extra or {}, received.model_extra or {}, tolerance):
        return found
    found = _in_mapping(sent.__pydantic_private__ or {}, received.__pydantic_private__ or {}, tolerance)
    if found and (type(sent).__eq__ is BaseModel.__eq__ or sent != received):
        return Difference(_PRIVATE, found.path[:1], is_hidden_state=True)
    return None


def _in_iterable(sent: list[Any], received: Any, tolerance: Tolerance) -> Difference | None:
    items = items_of(received)
    if is_plain(sent) and is_plain(items) and sent == items:
        return None
    return _in_sequence(sent, items, tolerance._replace(other_form=True) if type(received) is UnionItems else tolerance)


def _may_become(model: BaseModel, received: dict[Any, Any]) -> bool:
    """A dict has no place for a private attribute. Nor may it be empty, or nothing of the model is left."""
    return bool(received) and not any((model.__pydantic_private__ or {}).values())


def _needed_fields(model: BaseModel, received: dict[Any, Any], tolerance: Tolerance) -> set[str]:
    """Return the fields of a model that the dict in its place has, or must have."""
    needed = set(model.model_fields_set)
    for name, field in type(model).model_fields.items():
        is_optional = field.exclude or (tolerance.partial_dicts and vars(model).get(name) is None)
        if not is_optional or (field.serialization_alias or name) in received:
            needed.add(name)
    return needed


def _as_dict(model: BaseModel, names: set[str]) -> dict[str, Any]:
    """Return these fields of a model and its extra fields, under their keys in JSON."""
    fields = type(model).model_fields
    members = {
        field.serialization_alias or name: vars(model).get(name) for name, field in fields.items() if name in names
    }
    return members | (model.model_extra or {})


def _in_sequence(sent: Any, received: Any, tolerance: Tolerance) -> Difference | None:
    if len(sent) != len(received):
        return Difference(_ALTERED)
    return _in_items(zip(range(len(sent)), sent, received, strict=True), tolerance)


def _in_mapping(sent: Mapping[Any, Any], received: Mapping[Any, Any], tolerance: Tolerance) -> Difference | None:
    if sent.keys() == received.keys():
        return _in_items(((key, item, received[key]) for key, item in sent.items()), tolerance)
    lost, added = ([key for key in one if key not in other] for one, other in ((sent, received), (received, sent)))
    if not (lost and added):
        return Difference(_ALTERED, ((lost or added)[0],))
    if isinstance(lost[0], str) and any("\ud800" <= char <= "\udfff" for char in lost[0]):
        return Difference("a key contains a surrogate, which is not valid Unicode", (ascii(lost[0]),))
    return Difference(f"in a key, {_in_lost_member(lost, added).reason}", (lost[0],))


def _in_items(items: Iterable[tuple[object, Any, Any]], tolerance: Tolerance) -> Difference | None:
    for key, sent, received in items:
        if found := find_difference(sent, received, tolerance):
            found.path = (key, *found.path)
            return found
    return None


def _in_lost_member(sent: Iterable[Any], received: Iterable[Any]) -> Difference:
    """Explain unequal collections that have no order, by comparing a member that only one has with one of the other."""
    lost, added = set(sent).difference(received), set(received).difference(sent)
    return (find_difference(lost.pop(), added.pop()) if lost and added else None) or Difference(_ALTERED)


def _is_equal(sent: Any, received: Any) -> bool:
    if isinstance(sent, Enum) or isinstance(received, Enum):
        return sent is received
    if isinstance(sent, datetime) and isinstance(received, datetime):
        return sent.isoformat() == received.isoformat()
    if isinstance(sent, float) and isinstance(received, float) and math.isnan(sent):
        return math.isnan(received)
    if isinstance(sent, Decimal) and isinstance(received, Decimal) and sent.is_nan():
        return received.is_nan()
    if type(sent) is not type(received):
        return (sent == received) is True
    equals: Callable[..., object] = type(sent).__eq__
    return equals(sent, received) is not False  # a class without equality has its own serializer


def _describe(sent: Any, received: Any) -> Difference:
    if isinstance(sent, SECRETS):
        return Difference(MASKED)
    if sent is _ABSENT:
        return Difference("the field has no value; create the object with validation")
    if type(sent) is type(received):
        return Difference(_ALTERED)
    change = f"{type(sent).__name__} would arrive as {type(received).__name__}"
    if isinstance(sent, _class_of(received)):
        has_fields = fields_of(sent) is not None
        in_union = ", and in a union give each member a Literal field" if has_fields else ""
        remedy = f"annotate it with its exact type{in_union}"
        return Difference(f"{change}, its base class; {remedy}", is_hidden_state=has_fields)
    if fields_of(sent) is not None and fields_of(received) is not None:
        return Difference(f"{change}; give each member of a union a Literal field that identifies it")
    return Difference(f"{change}; annotate it with its exact type")
