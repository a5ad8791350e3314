"""The bounded JSON parser agrees with `json.loads` and the JSON codec."""

from __future__ import annotations

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from telha_queue.errors import InvalidArgument
from telha_queue.server.http import json_body
from telha_queue.server.http.route import _role_of
from telha_queue.tasks.codecs.job_fields import payload_of

pytestmark = pytest.mark.quick

TEXT = st.text(st.sampled_from('a"\\[]{},: \né😀'), max_size=8)
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | TEXT,
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(TEXT, inner, max_size=4),
)


def parse(body: bytes, window_bytes: int = json_body._WINDOW_BYTES):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(json_body, "_WINDOW_BYTES", window_bytes)
        return json_body.parse(body, _role_of)


@given(VALUES, st.integers(1, 80), st.booleans(), st.sampled_from([None, 1]))
def test_values_and_payloads_match(value, window_bytes, ensure_ascii, indent):
    for field in ("payload", "payload_json"):
        document = {"other": value, field: value, "headers": {"source": "kept"}}
        parsed = parse(json.dumps(document, ensure_ascii=ensure_ascii, indent=indent).encode(), window_bytes)
        assert (parsed["other"], parsed["headers"]) == (value, {"source": "kept"})
        assert payload_of(parsed) == payload_of(document)


@given(VALUES, st.integers(1, 80), st.integers(0), st.integers(0, 1), st.sampled_from([*'[]{},:"\\ 1', ""]))
def test_rejects_exactly_what_json_rejects(value, window_bytes, position, removed, inserted):
    text = json.dumps({"source": [value, value]})
    position %= len(text)
    body = (text[:position] + inserted + text[position + removed :]).encode()
    try:
        json.loads(body)
    except json.JSONDecodeError:
        with pytest.raises(json.JSONDecodeError):
            parse(body, window_bytes)
    else:
        parse(body, window_bytes)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize("ensure_ascii", [False, True])
def test_long_strings_are_not_cut_inside_a_character(encoding, ensure_ascii):
    text = "a😀é\n" * 5000 + "😀" * 9000
    for document in ({"payload": text}, {"payload_json": text}, {"payload": {text: [[[[[[[[text]]]]]]]]}}):
        assert payload_of(parse(json.dumps(document, ensure_ascii=ensure_ascii).encode(encoding))) == payload_of(
            document
        )


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-16-be", "utf-32", "latin-1"])
def test_error_for_another_encoding_names_utf8(encoding):
    with pytest.raises(ValueError, match="UTF-8"):
        parse('{"kind": "é"}'.encode(encoding))


@pytest.mark.parametrize("window_bytes", [5, json_body._WINDOW_BYTES])
@pytest.mark.parametrize("payload", [b"12.345678901234567891", b'{"a":[1.5,12.345678901234567891]}'])
def test_payload_keeps_every_digit(window_bytes, payload):
    parsed = parse(b'{"delay_secs": 0.10000000000000001, "payload": %s}' % payload, window_bytes)
    assert (parsed["delay_secs"], payload_of(parsed)) == (0.1, payload)


def test_unencodable_payload_affects_only_its_job():
    bad, good = parse(b'[{"payload": [NaN]}, {"payload": [1e2]}]')
    assert payload_of(good) == b"[100.0]"
    with pytest.raises(InvalidArgument, match="cannot encode as json"):
        payload_of(bad)


@pytest.mark.parametrize("window_bytes", [50, json_body._WINDOW_BYTES])
@pytest.mark.parametrize("fields", [{"group": "x" * 20_000}, {"paylod": [[0] * 2000] * 3}, {"x" * 20_000: [0] * 5000}])
def test_item_that_exceeds_a_limit_affects_only_itself(fields, window_bytes):
    items = [{"kind": "first"}, {**fields, "payload": [0] * 5000}, {"kind": "last"}]
    first, bad, last = parse(json.dumps(items).encode(), window_bytes)
    assert [first, type(bad), last] == [items[0], InvalidArgument, items[2]]
