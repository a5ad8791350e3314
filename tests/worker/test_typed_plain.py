"""The TYPED codec's compiled fast path gives the same bytes, values and errors as its general path."""

from __future__ import annotations

import copy
import math
import random
import sys
from array import array
from collections import OrderedDict
from enum import IntEnum, StrEnum
from types import NoneType
from typing import Annotated, Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import Field
from pydantic_core import to_json

from telha_queue._internal._typed import PlainFormat, Shape
from telha_queue.tasks.codecs.typed_format import TypedFormat, explain
from telha_queue.tasks.codecs.typed_shapes import ANY_SHAPE

ANNOTATIONS = [
    *(Any, str, int, float, bool, NoneType, list, dict, list[float], list[int], list[list[str]], dict[str, Any]),
    *(dict[str, float], dict[Any, str], dict[int, int], int | str, bool | int | None, float | None, list[str] | None),
    *(Any | None, float | str, tuple[int, ...], bytes, Annotated[int, Field(gt=0)]),
]
VALUE_FORMATS = [TypedFormat.of_value(each) for each in ANNOTATIONS]
ARGUMENT_FORMATS = [TypedFormat.of_arguments({"a": each, "ab": Any, "é": str}) for each in ANNOTATIONS]
ODD_VALUES = [
    *(IntEnum("Number", "ONE").ONE, StrEnum("Word", "ONE").ONE, OrderedDict(a=1), b"a", {1}, {1: 1}, {"\udc80": 1}),
    *("\ud800", "a" * 70 + "\udfff" + "a" * 70, "\ud800" * 200, "\ufffd", "NaN", math.nan, -math.inf, -0.0, 1e16),
    *(2**53 + 1, 2**63 - 1, 2**63, -(2**63), -(2**63) - 1),
]
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text() | st.sampled_from(ODD_VALUES),
    lambda items: st.lists(items) | st.tuples(items) | st.dictionaries(st.text(max_size=3), items),
    max_leaves=6,
)
FRAGMENTS = [
    *(bytes([each]) for each in b'"\\,:{}[] -+0.eu\n\0\x80\xbf\xc2\xe0\xf0\xff'),
    *(b"", b"\\u0041", b"\\u001F", b"\\u00e9", b"\\ud800", b"\\/", b"\xc1\xbf", b"\xe0\x9f\xbf", b"\xed\xa0\x80"),
    *(b"\xf0\x8f\xbf\xbf", b"\xf4\x90\x80\x80", b',"a":2', b',"a":"x"', b',"other":2', b"9" * 19, b"null"),
]


def refuse(value):
    raise AssertionError("the general path was used")


FAST_ONLY = PlainFormat(ANY_SHAPE, refuse, refuse)


def outcome(convert, value):
    try:
        result = convert(value)
    except ValueError as error:
        return type(error), explain(error)
    return repr(sorted(result.items()) if type(result) is dict else result)  # repr tells 1 from 1.0 and True


def assert_agree(formats, value):
    for each in formats:
        assert outcome(each.encode, value) == outcome(each._encode, value)
        try:
            encoded = to_json(value)
        except ValueError:
            continue
        assert outcome(each.decode, encoded) == outcome(each._decode, encoded)


def random_text(rng, max_length):
    others = '"\\\n\t\0\x1f/\x7f\x80\xff\u0100\u0122\u07ff\u0800\uffff\U00010000\U0010ffff'[: rng.randrange(1, 18)]
    return "".join(rng.choices(others + "a" * rng.choice([0, 10, 300]), k=rng.randrange(max_length)))


@given(VALUES)
def test_values_agree(value):
    assert_agree(VALUE_FORMATS, value)


@given(st.dictionaries(st.sampled_from(["a", "ab", "é", "unknown"]), st.text() | VALUES))
def test_arguments_agree(arguments):
    assert_agree(ARGUMENT_FORMATS, arguments)


def test_odd_values_agree():
    cycle, deep = [], []
    cycle.append(cycle)
    for _ in range(220):
        deep = [deep]
    for value in *ODD_VALUES, 10**5000, cycle, deep:
        for wrapped in value, [value], {"k": value}:
            assert_agree(VALUE_FORMATS, wrapped)
        assert_agree(ARGUMENT_FORMATS, {"é": "text", "a": value})


def test_floats_have_pydantics_digits():
    rng = random.Random(1)
    numbers = [base**power for base in (2.0, 10.0) for power in range(-70, 70)] + [0.0, -0.0]
    numbers += [rng.uniform(-1, 1) * 10 ** rng.randrange(-6, 18) for _ in range(5000)]
    numbers += array("f", numbers[280:]).tolist()  # these are often halfway between two shortest decimals
    numbers += [round(each, rng.randrange(12)) for each in numbers]
    numbers += [math.nextafter(each, towards) for each in numbers for towards in (0, math.inf)]
    assert FAST_ONLY.encode(numbers).split(b",") == TypedFormat.of_value(list[float])._encode(numbers).split(b",")


def test_text_survives_with_escapes_at_any_offset():
    rng = random.Random(1)
    every_character = "".join(map(chr, [*range(0xD800), *range(0xE000, 0x110000, 7)]))
    for text in every_character, "\0" * 5000, *(random_text(rng, rng.choice([4, 200, 2200])) for _ in range(1000)):
        decoded = FAST_ONLY.decode(encoded := FAST_ONLY.encode(text))
        assert (decoded, decoded.isascii()) == (text, text.isascii())
        assert encoded == to_json(text)


def test_damaged_payloads_agree():
    rng = random.Random(1)
    for _ in range(10_000):
        text = random_text(rng, rng.choice([3, 150]))
        first, second = rng.choices([text, 0, -12, True, None, 1.5, [1]], k=2)
        payload = to_json({"a": first, "ab": second, "é": text})
        at = rng.randrange(len(payload) + 1)
        payload = payload[:at] + rng.choice(FRAGMENTS) + payload[at + rng.choice([0, 0, 1, sys.maxsize]) :]
        each = rng.choice(ARGUMENT_FORMATS[:4])
        assert outcome(each.decode, payload) == outcome(each._decode, payload)


@pytest.mark.quick
@pytest.mark.parametrize("annotation", [Any, dict, dict[str, Any], dict[str, list[float]] | None])
def test_a_document_and_a_vector_are_not_validated_by_pydantic(annotation):
    arguments = TypedFormat.of_arguments({"text": str, "extra": annotation})
    arguments._validate = refuse
    assert arguments.encode({"extra": {"v": [0.5]}, "text": "é\n"}) == '{"text":"é\\n","extra":{"v":[0.5]}}'.encode()


@pytest.mark.quick
def test_the_fast_path_can_be_copied():
    plain = copy.deepcopy(PlainFormat({"a": Shape([list], Shape([int]))}, refuse, refuse))
    assert plain.encode({"a": [1]}) == b'{"a":[1]}'
