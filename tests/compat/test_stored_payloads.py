"""Typed payloads keep the bytes that release 0.4.0 wrote, because idempotency keys and workflow steps compare them."""

import json
from pathlib import Path

import pytest

from tests.compat.stored_payloads import CASES, task_of, written

STORED = json.loads((Path(__file__).parent / "stored" / "payloads-0.4.0.json").read_bytes())


@pytest.mark.parametrize("name", STORED)
def test_value_has_the_bytes_of_release_0_4(name):
    annotation, value = CASES[name]
    assert written(task_of(annotation), value) == STORED[name]
