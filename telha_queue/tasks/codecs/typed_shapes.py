"""Decides once per annotation which values the TYPED codec can write without validating, decoding and comparing them.

A `Shape` describes those values to the compiled fast path, which still checks every type, because a model can change
after validation. A schema has a shape only if each of its settings is known here. Validators, serializers, private
attributes and the settings of later pydantic releases therefore take the general path.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, datetime, timedelta
from enum import Enum
from functools import partial
from types import NoneType
from typing import Any
from uuid import UUID

from pydantic import BaseModel
from pydantic_core import SchemaValidator, to_jsonable_python

from telha_queue._internal._typed import Shape
from telha_queue.tasks.codecs.typed_equality import find_difference
from telha_queue.tasks.codecs.typed_models import may_omit

ANY_SHAPE = Shape([str, int, bool, NoneType, float, list, tuple, dict])

_SCALARS = {"str": str, "int": int, "bool": bool, "none": NoneType, "float": float}
_CONSTRAINTS = ("gt", "ge", "lt", "le", "multiple_of", "min_length", "max_length", "pattern")
_HARMLESS_SETTINGS = {
    *("type", "ref", "metadata", "title", "model_name", "strict", "frozen", "from_attributes", "hide_input_in_errors"),
    *("validate_by_name", "serialize_by_alias", "microseconds_precision"),
}
_HARMLESS_VALUES = [
    *(("custom_init", False), ("root_model", False), ("computed_fields", []), ("required", False)),
    *(("extra_fields_behavior", "forbid"), ("extra_fields_behavior", "ignore"), ("validate_by_alias", True)),
]
_HANDLED_SETTINGS = {
    **dict.fromkeys(("str", "int", "float"), _CONSTRAINTS),
    "definition-ref": ("schema_ref",),
    "nullable": ("schema",),
    "union": ("choices",),
    "literal": ("expected",),
    "enum": ("cls", "members", "sub_type"),
    "list": ("items_schema",),
    "dict": ("keys_schema", "values_schema"),
    "typed-dict-field": ("schema",),
    "model": ("cls", "schema", "config"),
    "model-fields": ("fields",),
    "model-field": ("schema", "validation_alias", "serialization_alias"),
    "default": ("schema", "default", "default_factory", "default_factory_takes_data"),
}
_MINUTE = timedelta(minutes=1)


class _NoShape(Exception):
    """Part of the schema needs the general path."""


def shape_of(schema: Any, *, is_arguments: bool, writes_tags: bool) -> Shape | dict[str, Shape] | None:
    """Return the shape of a core schema, or that of each of its arguments. See `encode_models` for `writes_tags`."""
    builder = _Builder({each["ref"]: each for each in schema.get("definitions", ())}, writes_tags)
    root = schema["schema"] if schema["type"] == "definitions" else schema
    try:
        if not is_arguments:
            return builder.build(root)
        _require(root["type"] == "typed-dict")
        return {name: builder.build(_known(field)["schema"]) for name, field in root["fields"].items()}
    except _NoShape:
        return None


class _Builder:
    def __init__(self, definitions: dict[str, Any], writes_tags: bool) -> None:
        self._unvisited = definitions
        self._defined: dict[str, Shape] = {}
        self._writes_tags = writes_tags

    def build(self, node: Any) -> Shape:
        match _known(node)["type"]:
            case "definition-ref":
                return self._definition(node["schema_ref"])
            case "nullable":
                shape = self.build(node["schema"])
                return Shape(shape.types | {NoneType}, shape.items, shape.convert, shape.fields, shape.may_omit)
            case "list":
                return Shape([list], self.build(node.get("items_schema", {"type": "any"})))
            case "dict":
                _require(_is_unconstrained(node.get("keys_schema", {"type": "any"}), ("str", "any")))
                return Shape([dict], self.build(node.get("values_schema", {"type": "any"})))
            case "model":
                return self._model(node)
        return _leaf(node)

    def _definition(self, ref: str) -> Shape:
        if ref in self._unvisited:
            self._defined[ref] = self.build(self._unvisited.pop(ref))
        _require(ref in self._defined)  # otherwise it contains itself
        return self._defined[ref]

    def _model(self, node: Any) -> Shape:
        cls, body = node["cls"], _known(node["schema"])
        _known(node.get("config", {}))
        _require(issubclass(cls, BaseModel) and body["type"] == "model-fields")
        _require(body["fields"].keys() == cls.model_fields.keys())
        fields, used_keys = [], set(body["fields"])
        for name, field in body["fields"].items():
            key, schema = _known(field).get("serialization_alias", name), _known(field["schema"])
            _require(key == field.get("validation_alias", name) and (key == name or key not in used_keys))
            used_keys.add(key)
            fields.append((name, key, self.build(schema["schema"] if schema["type"] == "default" else schema)))
        return Shape([cls], fields=fields, may_omit=partial(_may_omit, self._writes_tags, body["fields"]))


def _may_omit(writes_tags: bool, fields: Mapping[str, Any], model: BaseModel, name: str) -> bool:
    """Also check the schema's default, which the decoder uses. The class's may have been changed since."""
    if not may_omit(writes_tags, model, name):
        return False
    schema, value = fields[name]["schema"], vars(model)[name]
    if "default" in schema:
        return find_difference(value, schema["default"]) is None
    return schema.get("default_factory") is type(value)


def _leaf(node: Any) -> Shape:
    match kind := node["type"]:
        case "any":
            return ANY_SHAPE
        # A float can be written as a string, so it is ambiguous in a union.
        case "union" if all(_is_unconstrained(each, _SCALARS.keys() - {"float"}) for each in node["choices"]):
            return Shape(_SCALARS[each["type"]] for each in node["choices"])
        case "literal" if set(map(type, node["expected"])) == {str}:
            return Shape([str], convert=partial(_if_valid, SchemaValidator(node)))
        case "enum" if {type(each.value) for each in node["members"]} in ({str}, {int}):
            return Shape([node["cls"]], convert=partial(_member_value, {each._name_: each for each in node["members"]}))
        case "date":
            return Shape([date], convert=to_jsonable_python)
        case "uuid":
            return Shape([UUID], convert=to_jsonable_python)
        case "datetime":
            return Shape([datetime], convert=_datetime_text)
    _require(kind in _SCALARS)
    convert = None if _is_unconstrained(node, _SCALARS) else partial(_if_valid, SchemaValidator(node))
    return Shape([_SCALARS[kind]], convert=convert)


def _require(condition: bool) -> None:
    if not condition:
        raise _NoShape


def _known(node: Any) -> Any:
    """Return a schema or a configuration, unless one of its settings could change or reject a value unnoticed."""
    others = node.keys() - _HARMLESS_SETTINGS - set(_HANDLED_SETTINGS.get(node.get("type"), ()))
    _require(all((name, node[name]) in _HARMLESS_VALUES for name in others))
    return node


def _is_unconstrained(node: Any, kinds: Collection[str]) -> bool:
    return isinstance(node, dict) and node["type"] in kinds and node.keys() <= _HARMLESS_SETTINGS


def _if_valid(validator: SchemaValidator, value: object) -> object:
    try:
        return validator.validate_python(value)
    except ValueError:
        return None


def _member_value(members: Mapping[str, Enum], member: Enum) -> object:
    """A combination of flags is an instance of the class, but not a member."""
    return member.value if members.get(member._name_) is member else None


def _datetime_text(value: datetime) -> object:
    """Pydantic drops the seconds of an offset."""
    try:
        return None if (offset := value.utcoffset()) and offset % _MINUTE else to_jsonable_python(value)
    except Exception:  # noqa: BLE001  # a time zone is user code, whose error the general path reports
        return None
