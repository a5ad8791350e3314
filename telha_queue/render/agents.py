"""Reads an agent's conversation from the JSON that its steps have stored, without importing its framework.

A value is recognized by its shape. Any program can write the rows, so every field is checked, and every text is
truncated. The texts come from a model, and must be escaped wherever they are displayed.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any, NamedTuple

from telha_queue.facade.row_text import arguments_text
from telha_queue.render.text import excerpt

MAX_VALUE_BYTES = 4 * 2**20
"""A larger value is not parsed. That is four times the default of `max_payload_bytes`."""
_LISTED_CALLS = 10
_NAME_CHARS = 100
_ARGUMENT_CHARS = 200
_RESULT_CHARS = 300
_TEXT_CHARS = 500
_PROMPT_CHARS = 2000
_EXTRAS = "telha"
"""The key of the adapter's own fields."""
_OUTCOMES = {
    "tool_return": ("returned", "result"),
    "tool_content_result": ("returned", "result"),
    "tool_return_with_raw_content": ("returned", "result"),
    "model_retry": ("rejected", "message"),
    "validation_error": ("rejected", "errors"),
    "tool_failed": ("failed", "message"),
    "run_cancelled": ("cancelled", "message"),
    "approval_required": ("asked for approval", "metadata"),
    "call_deferred": ("deferred", "metadata"),
}
"""By the stored kind: the outcome, and a field that tells it from another step's value with such a kind."""
_EARLY_ENDS = {"length": "cut off at the token limit", "content_filter": "stopped by a content filter"}
_ENCODER = json.JSONEncoder(ensure_ascii=False)


class Usage(NamedTuple):
    """Numbers of tokens."""

    input_tokens: int
    output_tokens: int

    def __str__(self) -> str:
        return f"{self.input_tokens:,} input and {self.output_tokens:,} output tokens"


class ToolCall(NamedTuple):
    """A call that the model has asked for."""

    tool: str
    arguments: str
    """Such as `order=7, note="late"`."""

    def __str__(self) -> str:
        return f"{self.tool}({self.arguments})"


class Rejection(NamedTuple):
    """Why the framework refused a call or an output without running a step."""

    tool: str | None
    """None for the output."""
    reason: str

    @property
    def subject(self) -> str:
        """What was rejected."""
        return "the output" if self.tool is None else f"the call of {self.tool}"


class Reply(NamedTuple):
    """A model's reply, and what preceded its request."""

    prompt: str | None
    """The user's prompt, on a run's first reply, if the agent stores it."""
    rejected: tuple[Rejection, ...]
    """These concern the previous reply."""
    model: str
    text: str
    tool_calls: tuple[ToolCall, ...]
    omitted_calls: int
    warning: str | None
    """Why the reply ended early."""


class ToolResult(NamedTuple):
    """The outcome of a tool or of its validator."""

    outcome: str
    """One of "returned", "rejected", "failed", "cancelled", "asked for approval" and "deferred"."""
    text: str
    """The result, or the reason why there is none. May be empty."""


class AgentStep(NamedTuple):
    """What is known about one step. All fields are None if it is not an agent's."""

    reply: Reply | None = None
    tool_result: ToolResult | None = None
    usage: Usage | None = None
    """That of a tool belongs to the agents that it has called."""

    def as_json(self) -> dict[str, Any]:
        """Return the fields to add to the step's JSON."""
        fields = {name: part and part._asdict() for name, part in self._asdict().items()}
        if self.reply is not None:
            fields["reply"]["rejected"] = [each._asdict() for each in self.reply.rejected]
            fields["reply"]["tool_calls"] = [each._asdict() for each in self.reply.tool_calls]
        return fields


NOT_AN_AGENT = AgentStep()


def read_step(name: str, value: bytes, exception: dict[str, Any] | None) -> AgentStep:
    """Interpret the fields of a `Step`. An agent's steps are named "AGENT: OPERATION"."""
    _, separator, operation = name.partition(": ")
    if not separator:
        return NOT_AN_AGENT
    if exception is not None:
        extras = _stored_dict(_dict(exception.get("values")).get(_EXTRAS))
        return AgentStep(usage=_usage(_stored_dict(extras.get("usage"))))
    if not value.startswith(b"{") or len(value) > MAX_VALUE_BYTES:
        return NOT_AN_AGENT
    try:
        fields = json.loads(value)
        return _request(fields) or _tool(fields, is_validator=operation.startswith("validate ")) or NOT_AN_AGENT
    except (ValueError, RecursionError):
        return NOT_AN_AGENT


def total(usages: Iterable[Usage | None]) -> Usage | None:
    """Add up the usages that are known. Returns None if none is."""
    known = [each for each in usages if each is not None]
    return Usage(*map(sum, zip(*known, strict=True))) if known else None


def _request(value: dict[str, Any]) -> AgentStep | None:
    stored = _dict(value.get("reply", value))  # a run's first reply is stored with the digest of its prompt
    response = _dict(stored.get("response", stored))  # a stream's may come with its output mode
    if response.get("kind") != "response" or not isinstance(response.get("parts"), list):
        return None
    extras, parts = _dict(stored.get(_EXTRAS)), _dicts(response["parts"])
    texts = [_str(part.get("content")) for part in parts if part.get("part_kind") == "text"]
    calls = [part for part in parts if part.get("part_kind") in ("tool-call", "builtin-tool-call")]
    is_incomplete = response.get("state") == "incomplete"
    reply = Reply(
        prompt=excerpt(_str(extras.get("prompt_text")), _PROMPT_CHARS) or None,
        rejected=tuple(map(_rejection, _dicts(extras.get("rejected"))[:_LISTED_CALLS])),
        model=_name(response.get("model_name")),
        text=excerpt("\n".join(texts).strip(), _TEXT_CHARS),
        tool_calls=tuple(map(_call, calls[:_LISTED_CALLS])),
        omitted_calls=max(len(calls) - _LISTED_CALLS, 0),
        warning="incomplete" if is_incomplete else _EARLY_ENDS.get(_str(response.get("finish_reason"))),
    )
    attempts = [response, *_dicts(response.get("failed_attempts"))]  # a fallback's discarded replies use tokens too
    return AgentStep(reply=reply, usage=total(_usage(_dict(each.get("usage"))) for each in attempts))


def _call(part: dict[str, Any]) -> ToolCall:
    given = part.get("args") or ""  # a provider sends either an object or its JSON, which may be invalid
    text = arguments_text(given if isinstance(given, str) else _ENCODER.encode(given))
    return ToolCall(_name(part.get("tool_name")), excerpt(text, _ARGUMENT_CHARS))


def _rejection(fields: dict[str, Any]) -> Rejection:
    return Rejection(_name(fields.get("tool")) or None, excerpt(_str(fields.get("reason")), _RESULT_CHARS))


def _tool(value: dict[str, Any], *, is_validator: bool) -> AgentStep | None:
    outcome, field = _OUTCOMES.get(_str(value.get("kind")), ("", None))
    if field not in value:
        return None
    if outcome != "returned":
        text = _str(value.get("message")) or "; ".join(
            map(describe_problem, _dicts(value.get("errors"))[:_LISTED_CALLS])
        )
    elif is_validator and value["result"] is None:
        text = ""
    else:
        result = value["result"]
        text = _start_of(result.get("return_value") if _dict(result).get("kind") == "tool-return" else result)
    usage = _usage(_dict(_dict(value.get(_EXTRAS)).get("usage")))
    return AgentStep(tool_result=ToolResult(outcome, excerpt(text, _RESULT_CHARS)), usage=usage)


def describe_problem(detail: dict[str, Any]) -> str:
    """Describe one of pydantic's validation errors."""
    location = detail.get("loc")
    path = ".".join(map(str, location)) if isinstance(location, list | tuple) else ""
    return ": ".join(filter(None, (path, _str(detail.get("msg")))))


def _start_of(result: object) -> str:
    """Return a string as it is, and only as much of any other value's JSON as is displayed."""
    if isinstance(result, str):
        return result
    text = ""
    for piece in _ENCODER.iterencode(result):
        text += piece
        if len(text) > _RESULT_CHARS:
            break
    return text


def _usage(fields: dict[str, Any]) -> Usage | None:
    counts = [fields.get(name, 0) for name in Usage._fields]
    return Usage(*counts) if fields and all(type(each) is int and 0 <= each < 2**48 for each in counts) else None


def _stored_dict(encoded: object) -> dict[str, Any]:
    """Return the items of a dict that is an attribute of a stored error. Unlike a replay, this imports no class."""
    items = _dict(encoded).get("data")
    pairs = [each for each in items if isinstance(each, list) and len(each) == 2] if isinstance(items, list) else []
    return {_str(key): item for key, item in pairs}


def _name(value: object) -> str:
    return excerpt(_str(value), _NAME_CHARS)


def _str(value: object) -> str:
    return value if isinstance(value, str) else ""


def _dict(value: object) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}


def _dicts(value: object) -> list[dict[str, Any]]:
    return [each for each in value if isinstance(each, dict)] if isinstance(value, list) else []
