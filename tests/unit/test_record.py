"""The compiled record codec and the reference implementation write the same bytes and read the same fields."""

from __future__ import annotations

import msgpack
import pytest
from hypothesis import given
from samples import NOW, fresh, leased, records

from telha_queue._internal._codec import decode_record, encode_record
from telha_queue.errors import CorruptRecord, InvalidArgument, UnsupportedVersion
from telha_queue.job import JobEvent, JobState
from telha_queue.model.record import ExtendedEvent, RecordFields
from tests import reference_codec as reference

CODECS = [
    pytest.param((encode_record, decode_record), id="compiled"),
    pytest.param((reference.encode, reference.decode), id="reference"),
]


@pytest.fixture(params=CODECS)
def codec(request):
    return request.param


def values_of(fields: RecordFields) -> list:
    """Return the record's MessagePack array as a list that a test can modify."""
    return msgpack.unpackb(reference.encode(fields)[1:])


def pack_record(values: list, version: int = 1) -> bytes:
    return bytes([version]) + msgpack.packb(values)


@given(records())
def test_record_round_trip(fields):
    value = encode_record(fields)
    assert value == reference.encode(fields)
    for decoded in (decode_record(value), reference.decode(value)):
        assert decoded == fields
        assert [getattr(event, "extra", ()) for event in decoded.events] == [
            getattr(event, "extra", ()) for event in fields.events
        ]


@given(records())
def test_record_encoding_is_canonical(fields):
    value = encode_record(fields)
    assert encode_record(decode_record(value)) == reference.encode(reference.decode(value)) == value


@pytest.mark.quick
def test_record_is_version_byte_and_array(codec):
    encode, _ = codec
    value = encode(fresh())
    assert value[0] == 1
    assert msgpack.unpackb(value[1:]) == [
        fresh().job_id, "embed", b"payload", 128, NOW, 0, 0, 0, None, None, None, None, None, None,
        [[NOW, "enqueued", None]], 7, None, None, 0, 0, None, None,
    ]  # fmt: skip


@pytest.mark.quick
def test_only_merged_heartbeat_stores_count(codec):
    encode, decode = codec
    events = (JobEvent(1, "leased", "w1"), JobEvent(2, "extended", None, 3, 9))
    value = encode(leased(events=events))
    assert msgpack.unpackb(value[1:])[14] == [[1, "leased", "w1"], [2, "extended", None, 3, 9]]
    assert decode(value).events == events


WITH_TAIL = fresh(
    expires_at=NOW, progress=7, progress_text="a", durable_continuation=b"b", result=b"c", result_bytes=1,
    unique_key="d", unique_until=2, depends_on=b"e" * 32, dependency_policy=1, waits_for=b"f" * 16, held_not_before=3,
    has_dependents=1,
    group="customer-7", cost=1200, replaced_by="newer",
)  # fmt: skip


@pytest.mark.parametrize("field_count", range(15, 38))
def test_missing_trailing_fields_decode_as_defaults(codec, field_count):
    _, decode = codec
    complete = WITH_TAIL._replace(
        payload_bytes=7, reaped_worker_id="w0", events_dropped=4, crashes=2, lease_ttl_us=9, headers=("a", "b")
    )
    decoded = decode(pack_record(values_of(complete)[:field_count]))
    absent = {name: RecordFields._field_defaults[name] for name in RecordFields._fields[field_count:]}
    assert decoded == complete._replace(**absent)


@pytest.mark.quick
def test_trailing_null_fields_are_omitted(codec):
    encode, decode = codec
    names = RecordFields._fields[22:-1]
    for count, name in enumerate(names, 1):
        record = fresh(**{name: getattr(WITH_TAIL, name)})
        assert values_of(record)[22:] == [None] * (count - 1) + [getattr(WITH_TAIL, name)]
        assert decode(encode(record)) == record
        assert encode(decode(pack_record([*values_of(record), *[None] * (len(names) - count)]))) == encode(record)
    assert values_of(fresh(extra=("tag",)))[22:] == [None] * len(names) + ["tag"]


@pytest.mark.parametrize(
    ("name", "invalid"),
    [("expires_at", 2**63), ("progress", 1_000_001), ("progress_text", b"a"), ("durable_continuation", "b"),
     ("result", "c"), ("result_bytes", 2**63), ("expires_at", "soon"), ("progress", -1),
     ("unique_key", b"d"), ("unique_until", 2**63), ("depends_on", b"e" * 15), ("dependency_policy", "hold"),
     ("waits_for", "f" * 16), ("held_not_before", -1), ("has_dependents", True), ("group", ""), ("group", b"g"),
     ("group", "é" * 128), ("cost", -1), ("cost", 10**12 + 1), ("cost", "1"), ("replaced_by", 1)],
)  # fmt: skip
def test_decode_rejects_invalid_trailing_field(codec, name, invalid):
    _, decode = codec
    values = values_of(WITH_TAIL)
    values[RecordFields._fields.index(name)] = invalid
    with pytest.raises(CorruptRecord, match=name):
        decode(pack_record(values))


@pytest.mark.quick
def test_unknown_record_fields_are_preserved(codec):
    encode, decode = codec
    values = [*values_of(WITH_TAIL), "tag", None, -7, [True, [b"deep", 2**64 - 1]]]
    decoded = decode(pack_record(values))
    assert decoded.extra == ("tag", None, -7, (True, (b"deep", 2**64 - 1)))
    assert encode(decoded) == pack_record(values)


@pytest.mark.quick
def test_unknown_event_fields_are_preserved(codec):
    encode, decode = codec
    values = values_of(fresh())
    values[14] = [[NOW, "enqueued", None, 1, NOW, "host-7", [1, 2]]]
    (event,) = decode(pack_record(values)).events
    assert isinstance(event, ExtendedEvent)
    assert event.extra == ("host-7", (1, 2))
    assert encode(decode(pack_record(values))) == pack_record(values)


@pytest.mark.quick
def test_decode_accepts_non_minimal_encodings(codec):
    _, decode = codec
    value = encode_record(fresh())
    longer = value.replace(b"\xa5embed", b"\xdb\x00\x00\x00\x05embed").replace(
        b"\xcc\x80", b"\xd3" + bytes(7) + b"\x80"
    )
    assert len(longer) == len(value) + 4 + 7
    assert decode(longer) == fresh()


@pytest.mark.quick
@pytest.mark.parametrize("version", [0, 2, 255])
def test_unknown_version_is_distinguished_from_corruption(codec, version):
    _, decode = codec
    with pytest.raises(UnsupportedVersion):
        decode(pack_record(values_of(fresh()), version))
    with pytest.raises(UnsupportedVersion):
        decode(bytes([version]) + b"whatever a newer release may write")


@pytest.mark.quick
@pytest.mark.parametrize("state", JobState)
def test_lease_fields_must_match_state(codec, state):
    _, decode = codec
    index = RecordFields._fields.index
    for worker_id, deadline in [(None, None), ("w1", None), (None, NOW), ("w1", NOW)]:
        values = values_of(fresh())
        values[index("state")], values[index("worker_id")], values[index("lease_deadline")] = state, worker_id, deadline
        if (worker_id is not None, deadline is not None) == (state == JobState.LEASED,) * 2:
            assert decode(pack_record(values)).state == state
        else:
            with pytest.raises(CorruptRecord):
                decode(pack_record(values))


@pytest.mark.parametrize(
    "change",
    [
        {"priority": 256},
        {"priority": True},
        {"priority": 1.0},
        {"priority": "1"},
        {"priority": None},
        {"created_at": -1},
        {"created_at": 2**63},
        {"lease_generation": 2**64},
        {"attempts": 2**32},
        {"state": 5},
        {"kind": ""},
        {"kind": "k" * 129},
        {"kind": "ä" * 65},
        {"kind": "\udc80"},
        {"kind": b"embed"},
        {"payload": "text"},
        {"job_id": bytes(15)},
        {"events": (JobEvent(-1, "enqueued"),)},
        {"events": (JobEvent(1, "extended", None, 2, None),)},
        {"events": ((1, "enqueued", b"bytes"),)},
        {"worker_id": "w1"},
        {"dead_reason": "attempts"},
        {"extra": (1.5,)},
        {"extra": ({},)},
        {"extra": (((((((((),),),),),),),),)},
    ],
    ids=repr,
)
def test_encode_rejects_invalid_record(codec, change):
    encode, _ = codec
    with pytest.raises(InvalidArgument):
        encode(fresh(**change))


@pytest.mark.quick
def test_corruption_error_names_field_without_its_value(codec):
    _, decode = codec
    values = values_of(fresh(payload=b"secret"))
    values[1] = "secret" * 40
    with pytest.raises(CorruptRecord) as caught:
        decode(pack_record(values))
    assert str(caught.value) == "record: kind"
