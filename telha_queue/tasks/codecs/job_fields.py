"""A job to enqueue as a JSON object: a line of `telha jobs enqueue --jsonl`, or the body of an HTTP request."""

from __future__ import annotations

import base64
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from difflib import get_close_matches
from functools import lru_cache
from typing import Any
from uuid import UUID

from telha_queue._internal.json_objects import LongNumber
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.job import JobSpec, Unique
from telha_queue.render import parse
from telha_queue.scope import Scope
from telha_queue.tasks.codecs import JSON

PAYLOAD_FIELDS = ("payload", "payload_json", "payload_base64")
FIELDS = frozenset((*JobSpec._fields, *PAYLOAD_FIELDS, "scope", "source"))
_TYPE_NAMES: dict[type, str] = {
    str: "a string",
    int: "an integer",
    float: "a number",
    dict: "an object",
    list: "an array",
}
_TYPES: dict[str, tuple[type, ...]] = {
    **dict.fromkeys(("kind", "scope", "group", "idempotency_key", "dependency_policy", "unique.key"), (str,)),
    **dict.fromkeys(("priority", "cost", "max_attempts"), (int,)),
    **dict.fromkeys(("delay_secs", "expires_secs", "unique.max_wait_secs"), (float,)),
    **dict.fromkeys(("not_before", "expires_at"), (str, int)),
    **dict.fromkeys(("headers", "unique"), (dict,)),
    "unique.until": (str, float),
    "depends_on": (list,),
}

_scope_of = lru_cache(1024)(parse.scope_of)


def job_of(document: Mapping[str, Any], defaults: Mapping[str, Any]) -> tuple[Scope | None, JobSpec]:
    """Return a job's scope, if it names one, and its spec. Omitted and null fields come from `defaults`.

    Raises InvalidArgument. The ranges of values are left to the queue, and `source` to the caller.
    """
    check_names(document, FIELDS, "field")
    given = _given(document)
    fields = {**defaults, **given}
    if "kind" not in fields:
        raise InvalidArgument("kind is missing")
    scope = _scope_of(given["scope"]) if "scope" in given else None
    fields["payload"] = payload_of(document)
    for name in ("not_before", "expires_at"):
        fields[name] = parse.timestamp_field(name, fields.get(name))
    if "unique" in fields:
        fields["unique"] = _unique_of(fields["unique"])
    if "depends_on" in fields:
        fields["depends_on"] = job_ids("depends_on", fields["depends_on"])
    return scope, JobSpec(**{name: fields[name] for name in JobSpec._fields if name in fields})


def check_names(names: Iterable[str], known: Collection[str], noun: str) -> None:
    """Raise InvalidArgument for the first unknown name, with a similar one if there is any."""
    for name in names:
        if name not in known:
            similar = get_close_matches(name[:100].lower(), known, 1)
            advice = f"did you mean {similar[0]!r}?" if similar else f"expected one of {', '.join(sorted(known))}"
            raise InvalidArgument(f"unknown {noun} {short_repr(name)}; {advice}")


def typed(name: str, value: Any, *types: type) -> Any:
    """Return a value that has one of these JSON types, where `float` is any number. Raises InvalidArgument."""
    if type(value) is LongNumber:  # only a payload needs every digit
        value = float(value)
    if type(value) in types or (type(value) is int and float in types):
        return value
    if type(value) is float and int in types and value.is_integer():  # pandas writes 3.0 in a column with nulls
        return int(value)
    raise InvalidArgument(f"{name} must be {' or '.join(map(_TYPE_NAMES.__getitem__, types))}, not {short_repr(value)}")


def job_ids(name: str, values: Any) -> list[UUID]:
    """Parse an array of job ids. Raises InvalidArgument, naming the item."""
    ids = []
    for index, value in enumerate(typed(name, values, list)):
        try:
            ids.append(parse.job_id_of(str(value)))
        except InvalidArgument as error:
            raise InvalidArgument(f"{name}[{index}]: {error}") from None
    return ids


def _given(document: Mapping[str, Any], prefix: str = "") -> dict[str, Any]:
    """Return the fields that are not null, after checking their types."""
    return {
        name: typed(prefix + name, value, *types) if (types := _TYPES.get(prefix + name)) else value
        for name, value in document.items()
        if value is not None
    }


def _unique_of(document: dict[str, Any]) -> Unique:
    check_names(document, Unique._fields, "field of unique")
    if document.get("key") is None:
        raise InvalidArgument("unique.key is missing")
    return parse.unique_of(**_given(document, "unique."))


@dataclass(frozen=True, slots=True)
class EncodedJson:
    """A field's value that the parser has already encoded with the JSON codec."""

    data: bytes
    error: str
    """Why the codec rejected the value, or ""."""


def payload_of(document: Mapping[str, Any]) -> bytes:
    """Return the payload that a job's fields describe, or b"" if there is none. Raises InvalidArgument."""
    given = [name for name in PAYLOAD_FIELDS if document.get(name) is not None]
    if len(given) > 1:
        raise InvalidArgument(f"specify {given[0]} or {given[1]}, not both")
    if not given:
        return b"null" if "payload_json" in document else b""
    if given == ["payload_base64"]:
        if not isinstance(encoded := document["payload_base64"], str):
            actual = "an array or object" if isinstance(encoded, (list, dict, EncodedJson)) else short_repr(encoded)
            raise InvalidArgument(f"payload_base64 must be a string, not {actual}")
        try:
            return base64.b64decode(encoded, validate=True)
        except ValueError:
            raise InvalidArgument("payload_base64 is not valid base64") from None
    value = document[given[0]]
    if isinstance(value, EncodedJson):
        if value.error:
            raise InvalidArgument(value.error)
        return value.data
    if given == ["payload_json"] or not isinstance(value, str):
        return encode_parsed(value)
    try:
        return value.encode()
    except UnicodeEncodeError:
        raise InvalidArgument("payload contains a lone surrogate; use payload_base64 for non-UTF-8 data") from None


def encode_parsed(value: Any) -> bytes:
    """Encode parsed JSON as the JSON codec does, but with every digit of a `LongNumber`. Raises InvalidArgument."""
    with suppress(InvalidType):  # the codec knows every other type of parsed JSON
        return JSON.encode_result(value)
    try:
        return _encode_with_long_numbers(value)
    except RecursionError:
        raise InvalidArgument("the payload is nested too deeply") from None


def _encode_with_long_numbers(value: Any) -> bytes:
    if type(value) is LongNumber:
        return value.text.encode()
    if type(value) is list:
        return b"[%s]" % b",".join(map(_encode_with_long_numbers, value))
    if type(value) is dict:
        members = (JSON.encode_result(name) + b":" + _encode_with_long_numbers(each) for name, each in value.items())
        return b"{%s}" % b",".join(members)
    return JSON.encode_result(value)
