"""What the JSON and MSGPACK codecs deliver, convert and reject."""

import inspect
import json
import math
from http import HTTPStatus
from itertools import permutations

import pytest

from telha_queue import JobState, Scope
from telha_queue._internal._worker import Binder
from telha_queue.errors import InvalidArgument
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, MSGPACK, task

pytestmark = pytest.mark.quick

CYCLE = []
CYCLE.append(CYCLE)


@pytest.mark.parametrize(
    ("codec", "value"),
    [
        (JSON, "é\\\udce9.pdf"),
        (JSON, {"1": {"null": 2, "text": '"1":'}, "2": {"1": 3}}),
        (MSGPACK, {1: {2.5: "a", None: "b", b"c": 3}}),
        (MSGPACK, [{(1, (2, "a")): [3, {(): 4}]}]),
    ],
    ids=["file name", "numeric strings", "numbers", "tuples"],
)
def test_value_round_trips(codec, value):
    assert codec.decode(codec.encode({"value": value})) == {"value": value}
    assert codec.decode_result(codec.encode_result(value)) == value


@pytest.mark.parametrize(
    ("key", "text"),
    [(200, "200"), (-2.5, "-2.5"), (1e22, "1e+22"), (True, "true"), (None, "null"), (HTTPStatus.OK, "200")],
)
def test_json_converts_a_key_unless_another_would_equal_it(key, text):
    assert JSON.encode({"value": [({key: 0}, {text: 1})]}) == f'{{"value":[[{{"{text}":0}},{{"{text}":1}}]]}}'.encode()
    with pytest.raises(InvalidArgument) as raised:
        JSON.encode_result([{"nested": {key: 0, "other": 1, text: 2}}])
    assert f"would both become '{text}'" in str(raised.value)


def test_job_with_numeric_keys_completes():
    @task("count", codec=JSON, keeps_result=True)
    def count(job, statuses):
        return {int(status) + 1: number for status, number in statuses.items()}

    queue = memory_queue()
    count.enqueue(queue, Scope.named("acme"), {200: 2})
    [job] = run_due(queue, [count])
    assert (job.state, count.result_of(job)) == (JobState.COMPLETED, {"201": 2})


@pytest.mark.parametrize(
    ("codec", "value", "message"),
    [
        (JSON, {1}, "set"),
        (JSON, {(1, 2): 0}, "keys must be"),
        (JSON, math.nan, "Out of range"),
        (JSON, CYCLE, "Circular"),
        (MSGPACK, ["caf\udce9"], "os.fsencode"),
        (MSGPACK, 2**64, "out of range"),
    ],
)
def test_value_is_rejected(codec, value, message):
    with pytest.raises(InvalidArgument, match=message):
        codec.encode({"value": value})


def test_json_encodes_a_corrected_value_after_an_error():
    value = [{1}]
    with pytest.raises(InvalidArgument):
        JSON.encode_result(value)
    value[0] = 1
    assert JSON.encode_result(value) == b"[1]"


def test_overlapping_json_calls_may_share_a_value():
    class Reentrant(dict):
        def items(self):
            outer.pop()
            return [("inner", JSON.encode_result(outer).decode())]

    outer = [1, Reentrant(a=1)]
    assert JSON.encode_result(outer) == b'[1,{"inner":"[1]"}]'


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-32-be"])
@pytest.mark.parametrize("text", ['{"a":"é"}', ' {"a": "é"}', '{"a":"é"}\r\n'])
def test_json_decodes_what_other_producers_write(text, encoding):
    assert JSON.decode(text.encode(encoding)) == {"a": "é"}


@pytest.mark.parametrize("payload", [b"", b"{}{}", b'{"a":}', b"[1]", b'{"a":"\xff"}', json.dumps("{}").encode()])
def test_json_rejects_a_malformed_payload(payload):
    with pytest.raises(ValueError, match=r"Expecting value|Extra data|a map of arguments|can't decode"):
        JSON.decode(payload)


@pytest.mark.parametrize(
    "function", [lambda: 0, lambda a, b: 0, lambda a, b=1: 0, lambda a=1, *, b, c=2: 0, lambda *, c, a=1: 0]
)
def test_binder_agrees_with_inspect(function):
    def outcome(call, *args):
        try:
            return list((call(*args) or {}).items())  # the order determines the payload
        except TypeError as error:
            return str(error)

    def bind(args, kwargs):
        return signature.bind(*args, **kwargs).arguments

    signature = inspect.signature(function)
    binder = Binder(signature)
    for names in (names for count in range(4) for names in permutations("abcd", count)):
        kwargs = {name: name for name in names}
        for args in ((), (1,), (1, 2), (1, 2, 3)):
            assert outcome(binder.bind, args, kwargs) == outcome(bind, args, kwargs)
        expected = outcome(bind, (), kwargs)
        assert outcome(binder.check, kwargs) == (expected if isinstance(expected, str) else [])
