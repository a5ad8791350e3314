"""Enqueueing by name warns of the values whose meaning depends on the task's annotations."""

import math
from dataclasses import dataclass
from uuid import UUID

import numpy as np
import pytest

from telha_queue import App


@dataclass
class Row:
    price: float


@pytest.mark.parametrize(
    ("value", "stored", "cause"),
    [
        ({"price": math.nan}, b'{"price":"NaN"}', "NaN"),
        (np.array([1, -math.inf], dtype="float32"), b'[1.0,"-Infinity"]', "NaN"),
        ([Row(math.nan)], b'[{"price":"NaN"}]', "NaN"),
        (b"hello", b'"aGVsbG8="', "base64"),
        ({b"hello": 1}, b'{"aGVsbG8=":1}', "base64"),
        ([UUID(int=0), 1.5, "NaN"], b'["00000000-0000-0000-0000-000000000000",1.5,"NaN"]', None),
    ],
)
def test_converted_value_is_stored_with_a_warning(caplog, value, stored: bytes, cause: str | None) -> None:
    app = App("never opened")
    with app.testing():
        assert app.enqueue("store", {"value": value}).record().payload == b'{"value":%s}' % stored
    assert [cause in text for text in caplog.messages] == ([True] if cause else [])
    assert "hello" not in caplog.text


def test_warning_appears_once_per_undeclared_kind_and_cause(app: App, caplog) -> None:
    @app.task
    def declared(body: bytes, price: float) -> None: ...

    with app.testing():
        for kind in ["a", "b", "declared"] * 2:
            app.enqueue(kind, {"body": b"", "price": math.inf})
    assert [each.args[:2] for each in caplog.records] == [("a", "body"), ("a", "price"), ("b", "body"), ("b", "price")]
