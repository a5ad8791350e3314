"""Programs written against a release keep working. tests/wire/test_contract.py covers the gRPC contract."""

import pytest

from tests.compat.public_api import current_facts, released_facts, signature_facts


def test_released_api_is_intact():
    assert "telha_queue:Queue.enqueue accepts priority=128" in released_facts()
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
