"""A codec either returns the value that it was given or rejects it when encoding."""

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.worker import JSON, MSGPACK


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
        (MSGPACK, {(1, 2): 0}, "tuple as a map key"),
        (MSGPACK, ["caf\udce9"], "os.fsencode"),
        (MSGPACK, 2**64, "out of range"),
    ],
)
def test_value_is_rejected(codec, value, message):
    with pytest.raises(InvalidArgument, match=message):
        codec.encode({"value": value})
