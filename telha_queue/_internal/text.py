"""Rules for text that people type or read: escapes, names, durations, sizes and environment values."""

from __future__ import annotations

import os
import re
import unicodedata
from collections.abc import Sequence

# Characters of ordinary text that str.isprintable() rejects. None moves the cursor or changes the text direction.
_ALSO_PRINTABLE = (
    "[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000"  # no-break and other spaces
    "\u180e\u200c\u200d"  # joiners
    "\U000e0020-\U000e007f"  # tags, which spell regional flags
    "\U0001f000-\U0001faff]"  # emoji, including those newer than this Python's Unicode database
)
# A joiner is part of the spelling in Arabic and later scripts, and in emoji. In Latin text it would only hide.
_SPELLING_JOINER = r"(?<=[^\x00-\u05ff\u200c\u200d])[\u200c\u200d](?=[^\x00-\u05ff\u200c\u200d])"
_UNIT_MS = {"w": 604_800_000, "d": 86_400_000, "h": 3_600_000, "min": 60_000, "ms": 1, "m": 60_000, "s": 1000}
_DURATION_PART = rf"([0-9]+(?:\.[0-9]+)?) ?({'|'.join(_UNIT_MS)}) ?"
DURATION_EXAMPLES = "a duration such as 500ms, 90s, 5m, 1h30m or 1d"
SIZE_EXAMPLES = "a size such as 512M, 2GiB or 2Gi"


def unprintable(text: str) -> str | None:
    """Describe the first character that a name must not contain, or return None if there is none."""
    if text.isprintable():
        return None
    for index, char in enumerate(text):
        if not char.isprintable() and not re.match(_ALSO_PRINTABLE, char):
            categories = {"Cc": "a control character", "Cs": "a surrogate, from bytes that are not UTF-8"}
            name = unicodedata.name(char, categories.get(unicodedata.category(char), "private or unassigned"))
            return f"U+{ord(char):04X} ({name}) at index {index}"
    return None


def parse_duration(text: str, unit: str = "s") -> float:
    """Convert a bare number of `unit`, or a duration such as 1h30m, to `unit`. Raises ValueError."""
    text = text.strip()
    if not re.fullmatch(f"(?:{_DURATION_PART})+", text):
        return float(text)
    total_ms = sum(float(number) * _UNIT_MS[suffix] for number, suffix in re.findall(_DURATION_PART, text))
    return round(total_ms / _UNIT_MS[unit], 6)


def parse_size(text: str) -> int:
    """Convert a size to bytes. M, Mi and MiB are binary and MB is decimal, in any case. Raises ValueError."""
    match = re.fullmatch(r"([0-9]{1,20}(?:\.[0-9]+)?) ?(?:([kmgt])(i|ib|b)?|b)?", text.strip().lower())
    if match is None:
        raise ValueError(f"{text!r} is not {SIZE_EXAMPLES}")
    number, prefix, suffix = match.groups()
    unit_bytes: int = (1000 if suffix == "b" else 1024) ** ("kmgt".index(prefix) + 1 if prefix else 0)
    return round(float(number) * unit_bytes)


def unquote(text: str) -> str:
    """Remove outer whitespace and quotes, which `docker --env-file` and files with CRLF line ends leave in a value."""
    text = text.strip()
    return text[1:-1] if len(text) > 1 and text[0] == text[-1] and text[0] in "'\"" else text


def environment_value(variable: str) -> str | None:
    """Return an environment variable after `unquote`, or None if it is unset or empty."""
    return unquote(os.environ.get(variable, "")) or None


def printable(text: str) -> str:
    r"""Escape newlines, control codes and other non-printable characters, as in \x1b."""
    if text.isprintable():
        return text
    joiners = {match.start() for match in re.finditer(_SPELLING_JOINER, text)}
    return "".join(char if char.isprintable() or i in joiners else _escaped(char) for i, char in enumerate(text))


def _escaped(char: str) -> str:
    return char.encode("unicode_escape").decode("ascii")


def clipped(text: str, limit: int) -> str:
    """Truncate to `limit` characters, including an ellipsis."""
    return text if len(text) <= limit else text[: limit - 1] + "…"


def size(size_bytes: int, units: Sequence[str] = ("kB", "MB", "GB", "TB"), factor: int = 1000) -> str:
    """Format a byte count: 300 bytes, 12.5 kB, 1.2 MB. Each unit is `factor` times the one before it."""
    if size_bytes < factor:
        return "1 byte" if size_bytes == 1 else f"{size_bytes:,} bytes"
    value = size_bytes / factor
    for unit in units[:-1]:
        if value < factor - 0.05:
            return f"{value:.1f} {unit}"
        value /= factor
    return f"{value:,.1f} {units[-1]}"
