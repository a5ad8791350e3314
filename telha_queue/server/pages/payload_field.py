"""A payload in a form's text area. One that the user does not edit is kept byte for byte."""

from __future__ import annotations

import base64
import re
from typing import NamedTuple

from telha_queue.errors import InvalidArgument

MAX_EDITABLE_BYTES = 256 * 1024
"""A larger payload is copied unchanged. Form encoding can multiply a payload's size by six."""
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_LINE_END = re.compile(r"\r\n?|\n")


class EditablePayload(NamedTuple):
    """A payload as the contents of a text area."""

    text: str
    """Its lines end with LF. Browsers do not preserve line ends in a text area."""
    is_base64: bool
    line_end: str
    """The line end to store if the text is edited."""


def editable(payload: bytes) -> EditablePayload | None:
    """Return the payload as text, as Base64 if a text area would alter it, or None if it is too large."""
    if len(payload) > MAX_EDITABLE_BYTES:
        return None
    text = payload.decode(errors="replace")
    if text.encode() != payload or _CONTROL_CHARACTER.search(text):
        return EditablePayload(base64.encodebytes(payload).decode(), is_base64=True, line_end="")
    first_end = _LINE_END.search(text)
    return EditablePayload(_LINE_END.sub("\n", text), is_base64=False, line_end=first_end[0] if first_end else "\n")


def edited_payload(payload: bytes, submitted: str) -> bytes:
    """Return the submitted payload, or the original if its text was not edited. Raises InvalidArgument."""
    shown, text = editable(payload), submitted.encode().replace(b"\r\n", b"\n").replace(b"\r", b"\n")
    if shown is None or text == shown.text.encode():
        return payload
    if not shown.is_base64:
        return text.replace(b"\n", shown.line_end.encode())
    try:
        return base64.b64decode("".join(submitted.split()), validate=True)
    except ValueError as error:
        raise InvalidArgument(f"the payload is not valid Base64: {error}") from None
