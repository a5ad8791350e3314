"""Programs written against a release keep working. tests/wire/test_contract.py covers the gRPC contract."""

from typing import Required, TypedDict

import pytest

from tests.compat.public_api import class_facts, current_facts, released_facts, signature_facts


def test_released_api_is_intact():
    assert "telha_queue:Queue.enqueue accepts priority=128" in released_facts()
    assert "telha_queue.app:TaskOptions has key on_dead" in released_facts()
    assert sorted(released_facts() - current_facts()) == []


@pytest.mark.parametrize(
    ("changed", "is_compatible"),
    [
        (lambda kind, limit=1, added=None: None, True),
        (lambda kind, added=None, limit=1: None, False),
        (lambda kind, limit=1, *, added: None, False),
        (lambda kind, limit=2: None, False),
        (lambda kind, *, limit=1: None, False),
        (lambda renamed, limit=1: None, False),
    ],
)
def test_signature_changes_are_classified(changed, is_compatible):
    released = set(signature_facts("f", lambda kind, limit=1: None))
    assert (released <= set(signature_facts("f", changed))) == is_compatible


@pytest.mark.parametrize(
    ("keys", "is_compatible"),
    [({"limit": int, "added": int}, True), ({"renamed": int}, False), ({"limit": Required[int]}, False)],
)
def test_changes_of_options_are_classified(keys, is_compatible):
    released, changed = (set(class_facts("O", TypedDict("O", each, total=False))) for each in ({"limit": int}, keys))
    assert (released <= changed) == is_compatible
