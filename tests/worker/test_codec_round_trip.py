"""A codec either returns the value that it was given or rejects it when encoding."""

import json

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import InvalidArgument
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, MSGPACK, task


@pytest.mark.parametrize(
    ("codec", "value"),
    [(JSON, "é\\\udce9.pdf"), (JSON, {"1": {"null": 2}}), (MSGPACK, {1: {2.5: "a", None: "b", b"c": 3}})],
    ids=["file name", "numeric strings", "numbers"],
)
def test_value_round_trips(codec, value):
    assert codec.decode(codec.encode({"value": value})) == {"value": value}
    assert codec.decode_result(codec.encode_result(value)) == value


@pytest.mark.parametrize(
    ("codec", "value", "message"),
    [
        *((JSON, [({key: 0},)], f"strings, not {key}") for key in (1, -2.5, True, False, None)),
        (JSON, {1}, "set"),
        (MSGPACK, ["caf\udce9"], "os.fsencode"),
        (MSGPACK, 2**64, "out of range"),
    ],
)
def test_value_is_rejected(codec, value, message):
    with pytest.raises(InvalidArgument, match=message):
        codec.encode({"value": value})


@pytest.mark.parametrize(
    ("codec", "value"),
    [
        (JSON, {1: "number", "1": [{None: 0, False: 1, -2.5e-9: 2}], ',"3"\t:': '{"4"\t:'}),
        (MSGPACK, {(1, (2, 3)): [4]}),
    ],
    ids=["json", "msgpack"],
)
def test_result_keeps_keys_that_are_not_strings(codec, value):
    @task("count", codec=codec, keeps_result=True)
    def count(job):
        return value

    with memory_queue() as queue:
        count.enqueue(queue, Scope.SYSTEM)
        [job] = run_due(queue, [count])
        assert job.state is JobState.COMPLETED
        assert count.result_of(job) == value


def test_other_json_parsers_read_result_keys_as_strings():
    result = JSON.encode_result({1: {None: 2}})
    assert result == b'{"1"\t:{"null"\t:2}}'
    assert json.loads(result) == {"1": {"null": 2}}
