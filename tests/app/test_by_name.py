"""Enqueueing by name rejects the values whose meaning depends on the task's annotations."""

import base64
import math
from dataclasses import dataclass
from uuid import UUID

import numpy as np
import pytest

from telha_queue import App
from telha_queue.errors import InvalidType

pytestmark = pytest.mark.quick


@dataclass
class Row:
    price: float


@pytest.mark.parametrize(
    ("value", "cause"),
    [
        ({"price": math.nan}, "NaN"),
        (np.array([1, -math.inf], dtype="float32"), "NaN"),
        ([Row(math.nan)], "NaN"),
        (b"hello", "bytes"),
        ({b"hello": 1}, "bytes"),
    ],
)
def test_value_that_only_an_annotation_restores_is_rejected(app: App, value, cause: str) -> None:
    with app.testing() as queue:
        with pytest.raises(InvalidType, match=f"argument value of 'store' has {cause}.* import the task") as raised:
            app.enqueue("store", {"value": value})
        assert queue.list() == []
    assert "hello" not in str(raised.value)


def test_both_remedies_deliver_the_value(app: App) -> None:
    @app.task
    def store(key: UUID, body: bytes, price: float) -> bool:
        return (key, body, price) == (UUID(int=1), b"\xfb\xff", -math.inf)

    arguments = {"key": UUID(int=1), "body": b"\xfb\xff", "price": -math.inf}
    converted = arguments | {"body": base64.urlsafe_b64encode(b"\xfb\xff").decode(), "price": str(-math.inf)}
    with (producer := App("never opened")).testing():
        payload = producer.enqueue("store", converted).record().payload
    with app.testing() as queue:
        assert app.enqueue("store", arguments).result(0)
        assert store.handle(queue.enqueue(app.scope, "store", payload).job_id).result(0)
