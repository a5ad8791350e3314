"""No stored value goes to another item: ordered sets, digests of inputs and the matching of children."""

from dataclasses import dataclass
from functools import partial
from unittest.mock import Mock
from uuid import UUID

import pytest
import yaml

from telha_queue import JobState
from telha_queue._internal import _arguments
from telha_queue.worker import JSON, task
from telha_queue.workflows import replay
from telha_queue.workflows.children import child_key
from telha_queue.workflows.inputs import call_digest, match_children, split_digest, value_digest
from telha_queue.workflows.ordered_sets import SetOrderer
from tests.workflows.harness import ACME, Calls, Run, child

echo = task("echo", codec=JSON, keeps_result=True)(lambda job, name: name)


@dataclass(frozen=True)
class Tagged:
    tags: frozenset[str]


def bills(calls, names):
    return lambda flow: [flow.step("bill", calls, name) for name in names]


@pytest.mark.parametrize("order", ["bac", "cba", "cda", "bcd"])
def test_reordered_calls_run_nothing(queue, clock, order):
    calls = Calls(c=[OSError()])
    run = Run(queue, bills(calls, "abc"))
    run.run()
    run.function = bills(calls, order)
    clock.advance(10)
    assert "StepMismatch: step 'bill' has a different input" in run.run().last_error
    assert calls == ["a", "b", "c"]


@pytest.mark.quick
@pytest.mark.parametrize("dump", [yaml.safe_dump, yaml.dump])
def test_yaml_writes_an_ordered_set_as_a_set(dump):
    assert dump(SetOrderer().apply({"tags": {"a", "b"}})) == dump({"tags": {"a", "b"}})
    assert yaml.dump(SetOrderer().apply(frozenset("a"))) == yaml.dump(frozenset("a"))


def test_digest_is_fixed_and_ignores_only_order_and_objects():
    assert call_digest(print, ("a", 1), {"b": [None]}) == "50d6b4073768b472"
    assert call_digest(partial(print, "a"), (1,), {}) == call_digest(print, ("a", 1), {})
    assert value_digest({UUID(int=1): {8, 0}, "b": object()}) == value_digest({"b": print, UUID(int=1): {0, 8}})
    assert call_digest(Tagged(frozenset("a")).__repr__, (), {}) == value_digest(Tagged(frozenset("a")))
    cycle = {}
    cycle.update({UUID(int=1): cycle, UUID(int=2): cycle})
    assert call_digest(print, (cycle, 1), {}) != call_digest(print, (cycle, 2), {})
    values = [1, "1", b"1", {1}, {(1,): 1}, {(2,): 1}, Tagged(frozenset("a")), Tagged(frozenset("b")), "\ud800", cycle]
    assert len({*map(value_digest, values)}) == len(values)


@pytest.mark.quick
def test_nested_and_derived_sets_are_ordered():
    letters = "abcdefghij"
    value = SetOrderer().apply({"plain": set(letters), "nested": [(Tagged(frozenset(letters)),)]})
    plain, tags = value["plain"], value["nested"][0][0].tags
    for each in plain, tags, plain - {"z"}, {"a"} | plain, tags.copy(), plain & tags:
        assert "".join(each) == letters
    assert (plain.pop(), hash(tags), repr(plain & {"c", "b"})) == ("a", hash(frozenset(letters)), "{'b', 'c'}")


@pytest.mark.quick
@pytest.mark.parametrize(
    ("given", "stored", "indexes"),
    [
        ("cab", "abc", [1, 2, 0]),
        ("aab", "aba", [0, 2, 1]),
        ("xby", "abc", [0, 1, 2]),
        ("cba", "a", [2, 0, 1]),
        ("bx", "ab", None),
        ("bbcc", "aabb", None),
        ("bca", "aab", [2, 1, 0]),
        ("bcca", "acbb", [3, 1, 0, 2]),
    ],
)
def test_children_match_by_digest_and_then_by_position(given, stored, indexes):
    assert match_children(given, stored) == indexes


def test_reordered_children_get_their_own_results(queue, clock):
    names = [str(number) for number in range(40)]
    queue.set_limit("few", kinds="echo", waiting=15)
    run = Run(queue, lambda flow: flow.gather("all", [child(echo, name) for name in names]) == names, echo)
    while run.run().state is JobState.PENDING:
        names.reverse()
        clock.advance(10)
    assert (run.result(), queue.counts(ACME, "echo")[JobState.COMPLETED]) == (True, 40)


@pytest.mark.parametrize("name", ["b", "other"])
def test_job_with_the_key_of_a_later_child_is_not_adopted(queue, clock, name):
    queue.set_limit("few", kinds="echo", waiting=1)
    run = Run(queue, lambda flow: flow.gather("all", [child(echo, "a"), child(echo, "b")]), echo)
    run.run()
    queue.set_limit("few", kinds="echo", waiting=9)
    echo.options(idempotency_key=child_key(run.job_id, run.steps[0], 1), delay_secs=9999).enqueue(queue, ACME, name)
    clock.advance(10)
    assert "of another producer" in run.run().last_error
    run.retry()
    assert run.result() == ["a", "b"]


def test_digest_reads_a_bounded_part_of_any_argument():
    reads = []

    @dataclass(frozen=True)
    class Node:
        children: tuple = ()

        def __getattribute__(self, name):
            if name == "children":
                reads.append(name)
            return object.__getattribute__(self, name)

    shared = Node()
    for _ in range(15):
        shared = Node((shared, shared))
    rows = [Node((number,)) for number in range(6000)]
    for value in shared, rows, set(rows), dict(enumerate(rows)), dict.fromkeys(rows), [rows[:100]] * 100:
        for call in (print, (value,), {}), (print, (), {"table": value}), (Node(value).__repr__, (), {}):
            reads.clear()
            assert call_digest(*call).startswith("~")
            assert len(reads) < 3000


@pytest.mark.parametrize("body", ["x" * 100_000, [0] * 5000], ids=["string", "list"])
def test_reordered_large_arguments_run_nothing(queue, clock, body):
    documents = [{"body": body, "id": number} for number in range(2)]
    run = Run(queue, lambda flow: [bills(len, documents)(flow), flow.sleep("pause", 1)])
    run.run()
    documents.reverse()
    clock.advance(1)
    assert "different input" in run.run().last_error


def contract(name):
    """Return a long text. Its sample omits a one-letter name."""
    return "x" * 50_001 + name + "x" * 50_000


def resume_with(run, clock, function):
    run.run()
    run.function = function
    clock.advance(1)
    return run.run()


def reads_contracts(names, wrap=str):
    def function(flow):
        for name in names:
            flow.step("read", lambda text: None, text=wrap(contract(name)))
        flow.sleep("pause", 1)

    return function


@pytest.mark.parametrize(
    "wrap",
    [
        str,
        str.encode,
        lambda text: bytearray(text.encode()),
        lambda text: [{"text": text + "\ud800"}],
        lambda text: {text: 1},
        lambda text: {text, "other"},
        lambda text: ["first", text, *["other"] * 500],
        lambda text: dict.fromkeys(range(100)) | {100: text},
    ],
    ids=["str", "bytes", "bytearray", "nested", "key", "set", "unsampled item", "unsampled value"],
)
def test_reordered_long_strings_with_one_sample_run_nothing(queue, clock, wrap):
    run = Run(queue, reads_contracts("ab", wrap))
    assert "different input" in resume_with(run, clock, reads_contracts("ba", wrap)).last_error
    assert run.steps[0].input == run.steps[1].input


@pytest.mark.parametrize("names", ["ab", "cd", ["c", "longer"], ["longer", "c"]])
def test_long_string_that_differs_is_a_mismatch(queue, clock, names):
    job = resume_with(Run(queue, reads_contracts("ab")), clock, reads_contracts(names))
    assert (job.state is JobState.COMPLETED) == (names == "ab")


@pytest.mark.parametrize("is_reordered", [False, True])
def test_step_without_a_checksum_is_compared_by_its_sample(queue, clock, monkeypatch, is_reordered):
    names = ["a", "longer"]
    monkeypatch.setattr(replay, "split_digest", lambda digest: (split_digest(digest)[0], ""))  # as 0.4.0 stores it
    run = Run(queue, reads_contracts(names))
    job = resume_with(run, clock, reads_contracts(sorted(names, reverse=is_reordered)))
    assert ("different input" in (job.last_error or "")) == is_reordered


def test_long_string_has_fixed_digests_and_is_read_once(monkeypatch):
    monkeypatch.setattr(_arguments, "_checksums", {})
    monkeypatch.setattr(_arguments, "crc32", crc32 := Mock(wraps=_arguments.crc32))
    text = contract("é")
    for _ in range(3):
        assert split_digest(call_digest(print, (text, 1), {"b": [text]})) == ("~98f1e38ecc1c3413", "c2d6c892d328a08c")
    assert crc32.call_count == 1
