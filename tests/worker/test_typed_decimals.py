"""A `Decimal` gets every digit of a JSON number."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Annotated, Any

import pytest
from pydantic import BaseModel, Field

from telha_queue._internal.json_objects import decode_exactly
from telha_queue.tasks.codecs.job_fields import job_of
from tests.worker.test_typed import codec_of

pytestmark = pytest.mark.quick

LONG = "12.345678901234567891"


class Transfer(BaseModel, strict=True, extra="forbid"):
    amount: Decimal
    fee: Decimal


def receive(annotation, text):
    return codec_of(annotation).decode(b'{"value":%s}' % text.encode())["value"]


@pytest.mark.parametrize("text", [LONG, f"-{LONG}E+3", "9007199254740993.0", "1e-400", "1.5", "1" * 30])
def test_number_keeps_its_value(text):
    assert receive(Decimal, text) == Decimal(text)


@pytest.mark.parametrize(
    ("annotation", "text", "expected"),
    [
        (Transfer, f'{{"amount":{LONG},"fee":"0.10"}}', Transfer(amount=Decimal(LONG), fee=Decimal("0.1"))),
        (Iterable[Decimal | None], f"[{LONG},null,0.1]", [Decimal(LONG), None, Decimal("0.1")]),
        (tuple[float, Any, Decimal], f"[{LONG},{LONG},{LONG}]", (float(LONG), float(LONG), Decimal(LONG))),
        (tuple[float, Decimal], '[0.10000000000000001,"0.1"]', (0.1, Decimal("0.1"))),
    ],
)
def test_only_decimals_are_affected(annotation, text, expected):
    assert receive(annotation, text) == expected


def test_stored_value_with_a_removed_field_keeps_its_digits():
    stored = b'{"amount":%s,"fee":0,"removed":1}' % LONG.encode()
    assert codec_of(Transfer).decode_result(stored).amount == Decimal(LONG)


def test_bound_applies_to_the_exact_number():
    with pytest.raises(ValueError, match="less than or equal to 1"):
        receive(Annotated[Decimal, Field(le=1)], "1.00000000000000000001")


def test_numbers_that_share_a_float_are_rejected():
    with pytest.raises(ValueError, match="write it as a string"):
        receive(list[Decimal], "[1.0,1.00000000000000000001]")


def test_job_that_is_given_as_json_keeps_its_digits():
    line = f'{{"kind": "pay", "delay_secs": 0.10000000000000001, "payload": {{"é": [{LONG}, 1.50, "a", null]}}}}'
    _, spec = job_of(decode_exactly(line), {})
    assert (spec.delay_secs, spec.payload.decode()) == (0.1, f'{{"é":[{LONG},1.5,"a",null]}}')
