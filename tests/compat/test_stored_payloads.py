"""Typed payloads keep the bytes that release 0.4.0 wrote, because idempotency keys and workflow steps compare them."""

import json
from pathlib import Path
from uuid import UUID

import pytest

from telha_queue.errors import InvalidType
from tests.compat.stored_payloads import ANA, CASES, task_of, written

pytestmark = pytest.mark.quick

STORED = json.loads((Path(__file__).parent / "stored" / "payloads-0.4.0.json").read_bytes())
CHANGED = {
    "dict that fits a model": ANA,
    "iterable of any": [str(UUID(int=1)), {"userName": "ana", "role": None, "kind": "user"}, "YQ=="],
}
"""The values that did not arrive unchanged, and what their payloads hold."""


@pytest.mark.parametrize("name", [name for name in STORED if name not in CHANGED])
def test_value_has_the_bytes_of_release_0_4(name):
    annotation, value = CASES[name]
    assert written(task_of(annotation), value) == STORED[name]


@pytest.mark.parametrize("name", CHANGED)
def test_value_that_is_now_rejected_can_still_be_read(name):
    annotation, value = CASES[name]
    codec = task_of(annotation).codec
    assert codec.decode(STORED[name]["payload"].encode())["value"] == CHANGED[name]
    assert codec.decode_result(STORED[name]["result"].encode()) == CHANGED[name]
    with pytest.raises(InvalidType):
        codec.encode({"value": value})
