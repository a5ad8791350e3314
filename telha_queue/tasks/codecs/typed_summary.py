"""Describes the JSON that a type accepts, in one line, for an operator who must write such a value."""

from __future__ import annotations

import json
from typing import Any, get_args

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaWarningKind
from pydantic_core import CoreSchema

MAX_CHARACTERS = 300
_MAX_DEPTH = 2
"""Of the objects whose fields are listed. It also ends a recursive type."""
_SCALARS = {"boolean": "bool", "integer": "int", "number": "float", "string": "str", "null": "null"}


class _QuietSchema(GenerateJsonSchema):
    ignored_warning_kinds = set(get_args(JsonSchemaWarningKind))  # noqa: RUF012  # as pydantic declares it


def summary_of(core_schema: CoreSchema) -> str:
    """Return a text such as `Approval {"approved": bool}`, or an empty one if the type has no JSON Schema."""
    try:
        schema = _QuietSchema().generate(core_schema)
        text = _describe(schema, schema.get("$defs", {}), _MAX_DEPTH)
    except Exception:  # noqa: BLE001  # a type can supply any schema, or none
        return ""
    return text if len(text) <= MAX_CHARACTERS else text[: MAX_CHARACTERS - 3] + "..."


def _describe(schema: dict[str, Any], definitions: dict[str, Any], depth: int) -> str:
    def describe(part: dict[str, Any], inner_depth: int = depth) -> str:
        return _describe(part, definitions, inner_depth)

    match schema:
        case {"$ref": reference}:
            name = reference.rpartition("/")[2]
            return describe(definitions[name]) if depth or "enum" in definitions[name] else name
        case {"const": value}:
            return _json(value)
        case {"enum": values}:
            return " | ".join(map(_json, values))
        case {"anyOf": choices} | {"oneOf": choices}:
            return " | ".join(map(describe, choices))
        case {"properties": fields}:
            marks = {name: "" if name in schema.get("required", ()) else " (optional)" for name in fields}
            listed = (f"{_json(name)}: {describe(field, depth - 1)}{marks[name]}" for name, field in fields.items())
            return f"{schema.get('title', '')} {{{', '.join(listed)}}}".lstrip()
        case {"type": "object", "additionalProperties": dict(values)}:
            return f"dict[str, {describe(values)}]"
        case {"type": "object"}:
            return "dict"
        case {"prefixItems": items}:
            return f"[{', '.join(map(describe, items))}]"
        case {"type": "array"}:
            return f"list[{describe(schema.get('items', {}))}]"
        case {"type": "string", "format": name}:
            return f"str ({name})"
    return _SCALARS.get(schema.get("type", ""), "any JSON")


def _json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
