"""Gives a `Decimal` every digit of a JSON number, which pydantic first rounds to a float. Requires pydantic."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable
from contextvars import ContextVar
from decimal import Decimal
from typing import Any

from telha_queue._internal.json_objects import LongNumber, parse_number
from telha_queue._internal.locks import cached_property

_SHAPES = bytes.maketrans(b"123456789.E", b"0000000000e")
_LONG_SHAPES = (b"0" * 16, b"0e000")
"""A float keeps any 15 digits, unless the exponent is extreme."""

_spellings: ContextVar[dict[float, set[str]]] = ContextVar("telha_json_numbers")
"""For each float of the document that is being decoded, the numbers that are rounded to it."""


class ExactDecimals:
    """Wraps a decoder. `build` makes one whose decimals first call `restore_digits`, which few documents need."""

    def __init__(self, decode: Callable[..., Any], build: Callable[[], Callable[..., Any]]) -> None:
        self._decode = decode
        self._build = build

    @cached_property
    def _decode_exactly(self) -> Callable[..., Any]:
        return self._build()

    def __call__(self, encoded: bytes | str) -> Any:
        if (spellings := _spellings_if_rounded(encoded)) is None:
            return self._decode(encoded)
        token = _spellings.set(spellings)
        try:
            return self._decode_exactly(encoded)
        finally:
            _spellings.reset(token)


def restore_digits(value: Any) -> Any:
    """Return the number that the document has in place of a float. Raises ValueError if several are possible."""
    if type(value) is not float or not (texts := _spellings.get({}).get(value)):
        return value
    try:
        [number] = set(map(Decimal, texts))
    except (ValueError, ArithmeticError):
        raise ValueError("its digits cannot be read exactly from a JSON number; write it as a string") from None
    return number


def _spellings_if_rounded(encoded: bytes | str) -> dict[float, set[str]] | None:
    """Group a document's fractional numbers by their floats. Returns None if every number equals its float's text."""
    shape = (encoded.encode() if isinstance(encoded, str) else encoded).translate(_SHAPES, b"+-")
    if not any(each in shape for each in _LONG_SHAPES):
        return None
    texts: list[str] = []
    try:
        json.loads(encoded, parse_float=texts.append)
    except (ValueError, RecursionError):  # the decoder reports it
        return None
    if not any(isinstance(parse_number(text), LongNumber) for text in texts):
        return None
    spellings = defaultdict(set)
    for text in texts:
        spellings[float(text)].add(text)
    return spellings
