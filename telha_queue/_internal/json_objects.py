"""JSON decoding without the losses of `json.loads`: the earlier values of a repeated name, and a number's digits."""

from __future__ import annotations

import json
import math
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from telha_queue.errors import InvalidArgument, short_repr


class DuplicateName(InvalidArgument):
    """A name appears twice in one JSON object."""

    def __init__(self, name: str) -> None:
        super().__init__(f"the name {short_repr(name)} appears twice in one object")
        self.name = name


@dataclass(frozen=True, slots=True, repr=False)
class LongNumber:
    """A JSON number that would be written as another one after passing through a float."""

    text: str

    def __float__(self) -> float:
        return float(self.text)

    def __repr__(self) -> str:
        return self.text


def parse_number(text: str) -> float | LongNumber:
    """Parse a JSON number that has a fraction or an exponent."""
    shortest = repr(number := float(text))
    if shortest == text or math.isinf(number):  # an infinity is rejected when it is used
        return number
    with suppress(ArithmeticError):  # the exponent is too large even for a Decimal
        if Decimal(shortest) == Decimal(text):
            return number
    return LongNumber(text)


def _without_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    document = dict(pairs)
    if len(document) < len(pairs):
        [(name, _)] = Counter(name for name, _ in pairs).most_common(1)
        raise DuplicateName(name)
    return document


decode_without_duplicates = json.JSONDecoder(object_pairs_hook=_without_duplicates).decode
decode_exactly = json.JSONDecoder(object_pairs_hook=_without_duplicates, parse_float=parse_number).decode
"""Like `decode_without_duplicates`, but return a `LongNumber` where a float would lose digits."""
