"""Programs written against a release keep working. tests/wire/test_contract.py covers the gRPC contract."""

import re
from typing import Required, TypedDict, Unpack

import pytest

from tests.checks.pages import page
from tests.compat.public_api import class_facts, current_facts, lost_facts, name_in, released_facts, signature_facts

pytestmark = pytest.mark.quick


def test_each_change_of_the_released_api_has_an_upgrade_step():
    assert "telha_queue:Queue.enqueue accepts priority=128" in released_facts()
    assert "telha_queue.app:TaskOptions has key on_dead" in released_facts()
    newest_steps = page("CHANGELOG.md").split("\n### Upgrading from ")[1].partition("\n### ")[0]
    mentioned = set(re.findall(r"[\w-]+", " ".join(re.findall(r"`([^`]+)`", newest_steps))))
    lost = lost_facts(released_facts(), current_facts())
    assert sorted(fact for fact in lost if name_in(fact) not in mentioned) == []


@pytest.mark.parametrize(
    ("fact", "name"),
    [
        ("telha_queue:Queue.enqueue_many accepts atomic=False", "atomic"),
        ("telha_queue:Queue.cancel(0:scope, 1:job_id) async", "cancel"),
        ("telha_queue.config:MAX_SECS = 60", "MAX_SECS"),
        ("telha jobs list --kind VALUE", "--kind"),
    ],
)
def test_name_of_a_fact(fact, name):
    assert name_in(fact) == name


def test_unpacked_options_count_as_parameters():
    def unpacked(**options: Unpack[TypedDict("Options", {"limit": int}, total=False)]): ...

    released = set(signature_facts("f", lambda *, limit=1, removed=2: None))
    assert lost_facts(released, set(signature_facts("f", unpacked))) == {"f accepts removed=2"}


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
    assert (not lost_facts(released, set(signature_facts("f", changed)))) == is_compatible


@pytest.mark.parametrize(
    ("keys", "is_compatible"),
    [({"limit": int, "added": int}, True), ({"renamed": int}, False), ({"limit": Required[int]}, False)],
)
def test_changes_of_options_are_classified(keys, is_compatible):
    released, changed = (set(class_facts("O", TypedDict("O", each, total=False))) for each in ({"limit": int}, keys))
    assert (released <= changed) == is_compatible
