"""Names in any script are stored unchanged and displayed safely."""

import pytest

from telha_queue import Scope
from telha_queue.errors import InvalidArgument
from telha_queue.render.text import printable

pytestmark = pytest.mark.quick

PERSIAN = "\u0645\u06cc\u200c\u0631\u0648\u0645"
EMOJI = "\U0001f469\u200d\U0001f4bb"


def test_joiners_and_spaces_are_stored(queue):
    name = f"{PERSIAN}\u00a0{EMOJI}\u3000a"
    queue.enqueue(Scope.named(name), name, idempotency_key=name, headers={name: name})
    job = queue.lease_next(Scope.named(name), name, worker_id=name)
    assert (job.scope.name, job.kind, job.idempotency_key, job.headers) == (name, name, name, {name: name})
    assert queue.fsck().is_clean


def test_rejection_names_the_character(queue):
    for char in "\x1b\x9b\u2028\u202e\u2066\ufeff\udce9":
        for call in (Scope.named, lambda text: queue.enqueue(Scope.SYSTEM, text)):
            with pytest.raises(InvalidArgument, match=rf"U\+{ord(char):04X} \(.+\) at index 1"):
                call(f"a{char}")


def test_invisible_characters_are_escaped_unless_part_of_the_spelling():
    assert printable(f"{PERSIAN} {EMOJI}") == f"{PERSIAN} {EMOJI}"
    assert printable("ac\u200dme\u00a0\U000e0041\u202e") == r"ac\u200dme\xa0\U000e0041\u202e"


def test_lookalike_scope_is_separate_and_logs_a_warning(queue, caplog):
    pairs = [("caf\u00e9", "cafe\u0301"), ("Zoe\u0308", "Zo\u00eb"), ("a", "  a\u00a0"), ("b ", "b")]
    for first, second in pairs:
        caplog.clear()
        for name in (first, second, second):
            queue.enqueue(Scope.named(name), "x")
        [message] = [each.getMessage() for each in caplog.records if each.threadName != "telha-call"]  # not the owner
        assert message.startswith(f"new scope {second!a} differs from scope {first!a}")
    assert len(queue.scopes()) == 8
