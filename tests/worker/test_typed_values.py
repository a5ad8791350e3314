"""codec=TYPED: a value arrives whole or is rejected, including iterables and the types of NumPy and API clients."""

from collections import deque
from collections.abc import Generator, Iterable, Sequence
from dataclasses import dataclass, make_dataclass
from datetime import date, datetime
from decimal import Decimal
from http import HTTPStatus
from itertools import islice
from operator import attrgetter, itemgetter
from typing import Annotated, Any, Literal, NamedTuple
from uuid import UUID

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import BaseModel, BeforeValidator, Field, PlainSerializer, PlainValidator, SecretStr, create_model
from pydantic_core import SchemaValidator
from typing_extensions import TypedDict

from telha_queue.errors import InvalidType
from telha_queue.tasks.codecs import typed_schemas
from telha_queue.worker import JSON, MSGPACK
from tests.worker.test_typed import codec_of

pytestmark = pytest.mark.quick


class Text(TypedDict):
    text: str
    type: Literal["text"]


class Image(TypedDict):
    url: str


class TextBlock(BaseModel, extra="allow"):
    citations: list[str] | None = None
    text: str
    type: Literal["text"]


class System(TypedDict):
    content: str | Iterable[Text]
    role: Literal["system"]


class User(TypedDict):
    content: str | Iterable[Text | Image | TextBlock]
    role: Literal["user"]


class Request(BaseModel):
    messages: list[System | User]


@dataclass(frozen=True)
class Hit:
    score: float
    rank: int


PARTS = [{"text": "What is due?", "type": "text"}, {"url": "a.png"}]
Vector = Annotated[Any, PlainValidator(np.array), PlainSerializer(np.ndarray.tolist)]


def deliver(annotation, value):
    codec = codec_of(annotation)
    return codec.decode(codec.encode({"value": value}))["value"]


def failing():
    yield 1
    raise ValueError("unreadable")


@pytest.mark.parametrize("container", [list, tuple, iter])
def test_parts_of_a_message_can_be_read_repeatedly(container):
    [message] = deliver(list[System | User], [{"role": "user", "content": container(PARTS)}])
    assert [*message["content"]] == [*message["content"]] == PARTS


def test_model_with_an_iterable_can_be_sent_repeatedly():
    request = Request(messages=[{"role": "user", "content": PARTS}])
    for each in deliver(Request, request), deliver(Request, request), request:
        assert each.messages == [{"role": "user", "content": PARTS}]


@pytest.mark.parametrize("as_in_2_12", [False, True])
def test_rules_apply_inside_models(monkeypatch, as_in_2_12):
    if as_in_2_12:
        monkeypatch.setattr(typed_schemas, "SchemaValidator", lambda *arguments: SchemaValidator(*arguments))
    request = Request(messages=[{"role": "system", "content": "Be brief."}, {"role": "user", "content": PARTS}])
    assert deliver(Request, request) == request
    strict = create_model("Strict", block=(TextBlock, ...), __config__={"extra": "forbid"})
    stored = b'{"removed":0,"block":{"text":"","type":"text","extra":1}}'
    assert codec_of(strict).decode_result(stored).block.model_extra == {"extra": 1}


def test_received_model_can_be_dumped_repeatedly():
    model = create_model("Numbers", numbers=(Iterable[int], ...))
    received = deliver(model, model(numbers=[1, 2]))
    assert received.model_dump_json() == received.model_dump_json() == '{"numbers":[1,2]}'


def test_block_of_a_response_is_accepted_in_the_next_request():
    block = TextBlock(**PARTS[0])
    assert deliver(User, {"role": "user", "content": [block, *PARTS]})["content"] == [block, *PARTS]
    parsed = create_model("Parsed", __base__=TextBlock, output=(Any, None))
    assert deliver(User, {"role": "user", "content": [parsed(**PARTS[0])]})["content"] == PARTS[:1]


@pytest.mark.parametrize("field", [Iterable[int], Generator[int, None, None]])
def test_generated_model_may_serialize_its_own_iterable(field):
    model = create_model("Numbers", numbers=(Annotated[field, PlainSerializer(lambda numbers: [*numbers])], ...))
    [received] = deliver(Iterable[model], iter([model(numbers=[1, 2])]))
    assert [*received.numbers] == [1, 2]


def test_nested_iterators_of_a_dataclass_are_converted():
    table = make_dataclass("Table", [("rows", str | Iterable[Iterable[int]])])
    assert deliver(table, table([iter([np.int64(1)]), iter([2])])).rows == [[1], [2]]
    with pytest.raises(InvalidType, match="unreadable"):
        deliver(table, table([failing()]))
    book = make_dataclass("Book", [("pages", Iterable[Iterable[Sequence[int]]])])
    assert deliver(book, book([iter([[np.int64(1)]]), iter([])])).pages == [[[1]], []]


def test_dataclass_may_create_its_own_iterator():
    @dataclass
    class Lines:
        lines: Iterable[str]

        def __post_init__(self):
            self.lines = map(str.strip, self.lines)

    assert [*deliver(Lines, Lines([" a", "b "])).lines] == ["a", "b"]


@pytest.mark.parametrize("exclusion", [{"exclude": True}, {"exclude_if": bool}])
def test_excluded_iterator_of_a_dataclass_is_not_read(exclusion):
    @dataclass
    class Context:
        ids: Annotated[Any, Field(default_factory=lambda: iter(range(3)), **exclusion)]

    context = Context(iter(range(3)))
    assert deliver(tuple[Context, Iterable[int]], (context, [1]))[1] == [1]
    assert next(context.ids) == 0


def test_generator_of_floats_keeps_a_large_integer():
    assert [*deliver(Generator[float, None, None], iter([0.5, 2**53 + 1]))] == [0.5, 2**53 + 1]


@pytest.mark.parametrize("other", [dict, dict[str, int], Any])
def test_unrelated_dict_does_not_become_an_empty_model(other):
    options = create_model("Options", limit=(int | None, Field(None, alias="max")))
    assert deliver(list[options | other], [{"a": 1}, options(max=1)]) == [{"a": 1}, options(max=1)]
    assert deliver(options | dict, {"max": 1}) == options(max=1)
    assert codec_of(options | other).decode_result(b'{"max":1,"removed":2}') == options(max=1)


def test_default_that_resembles_a_schema_is_data():
    data = {"type": "union", "choices": ["a", "b"]}
    form = create_model("Form", default=(dict, Field(data, examples=[data])))
    assert deliver(form, form()) == form()
    assert deliver(list[form | dict], [form(), {"a": 1}]) == [form(), {"a": 1}]


def test_model_among_dicts_keeps_its_defaults():
    photo = create_model("Photo", url=(str, ...), detail=(str, "low"))
    assert deliver(Iterable[Image | photo], [photo(url="a")]) == [photo(url="a")]
    assert dict(*deliver(Iterable[dict | photo], [photo(url="a")])) == {"url": "a", "detail": "low"}
    options = create_model("Options", limit=(int | None, None))
    assert deliver(Iterable[options | dict], [options()]) == [options()]


def test_next_makes_an_iterable_a_single_use_iterator():
    numbers = deliver(Iterable[int], [1, 2, 3])
    assert [(each, next(numbers, None)) for each in numbers] == [(1, 2), (3, None)]
    assert next(numbers, None) is None
    rows = deliver(Iterable[int], [0, 1, 2, 3])
    assert next(rows) == 0
    assert [[*islice(rows, 2)] for _ in range(3)] == [[1, 2], [3], []]


def test_receiver_may_use_an_iterator():
    rows = deliver(Iterable[str], ["header", "a"])
    assert (next(rows), [*rows]) == ("header", ["a"])
    numbers = deliver(Generator[int, None, None], iter([1, 2, 3]))
    assert [[*islice(numbers, 2)] for _ in range(3)] == [[1, 2], [3], []]


@pytest.mark.parametrize(
    ("annotation", "value", "expected"),
    [
        (Iterable[str] | str, "ab", "ab"),
        (Iterable[str] | dict[str, int], {"a": 1}, {"a": 1}),
        (Iterable[int] | Iterable[str], iter("ab"), ["a", "b"]),
        (Iterable[int], iter(np.arange(2)), [0, 1]),
        (Iterable[Any], [iter([1]), {"a": (1,)}], [[1], {"a": [1]}]),
        (Iterable[TextBlock | Text], PARTS[:1], [TextBlock(**PARTS[0])]),
        (list[int], (1, 2), [1, 2]),
        (list[int], range(2), [0, 1]),
        (Sequence[int], deque([1]), [1]),
        (Iterable[int] | int, b"a", [97]),
        (Iterable[HTTPStatus] | HTTPStatus, HTTPStatus.OK, HTTPStatus.OK),
        (Iterable[int] | int, np.int64(1), 1),
        (Iterable[int] | int, np.array(1), 1),
        (int, 3.0, 3),
        (set[float], {2**53 + 1}, {2**53 + 1}),
        (float, 2**53, 2.0**53),
        (float, 2**53 + 1, 2**53 + 1),
        (float | None, np.int64(-(2**60) - 1), -(2**60) - 1),
        (dict[int, Iterable[float]], {1: iter([1, 10**30 + 1])}, {1: [1.0, 10**30 + 1]}),
        (int | float, np.int64(2**60 + 1), 2**60 + 1),
        (tuple[int, ...], np.arange(2), (0, 1)),
        (list[list[float]], np.ones((1, 2), "float32"), [[1.0, 1.0]]),
        (Hit, Hit(np.float32(0.5), np.int8(1)), Hit(0.5, 1)),
        (Any, {"a": np.array([True])}, {"a": [True]}),
        (dict[int, date], {np.int64(1): np.datetime64("2026-01-02")}, {1: date(2026, 1, 2)}),
        (datetime, np.datetime64("2026-01-02", "ns"), datetime.fromisoformat("2026-01-02")),
        (tuple[Vector, int], (np.arange(2), np.int64(1)), (np.arange(2), 1)),
    ],
)
def test_lossless_conversion_is_accepted(annotation, value, expected):
    assert repr(deliver(annotation, value)) == repr(expected)


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Iterable[Any], [{"key": SecretStr("a")}]),
        (Iterable[Any], [{1: "a", "1": "b"}]),
        (Iterable[Any], [{"\ud800": 1}]),
        (Iterable[dict], [{"a": iter([SecretStr("a")])}]),
        (Iterable[int], iter([1, "a", 2])),
        (Iterable[int], HTTPStatus.OK),
        (Iterable[int] | Iterable[str], failing()),
        (Annotated[Iterable[int], Field(max_length=1)], [1, 2]),
        (User, {"role": "user", "content": [{"url": "a.png", "unknown": 1}]}),
        (Any, [iter([1]), np.int64(1)]),
        (tuple[Annotated[list[int], BeforeValidator(list)], int], (iter([1]), np.int64(1))),
        (set[int], [1, 1]),
        (float, np.complex128(1 + 2j)),
        (list[float], [np.complex64(1j)]),
        (Iterable[float], np.array([1j])),
        (list[int], np.array([1.5])),
        (list[float], np.array([1j])),
        (Hit, Hit(np.int64(2**60 + 1), 1)),
        (Any, np.datetime64(1, "ns")),
        (Any, np.zeros(1, [("named", int)])),
        (Any, np.ma.array([1], mask=[True])),
        (Annotated[Vector, PlainSerializer(lambda vector: vector[:1].tolist())], np.arange(2)),
    ],
)
@pytest.mark.filterwarnings("ignore:Casting complex")
def test_lossy_conversion_is_rejected(annotation, value):
    with pytest.raises(InvalidType):
        deliver(annotation, value)


@pytest.mark.parametrize("codec", [JSON, MSGPACK])
def test_untyped_codecs_convert_numpy_values(codec):
    assert codec.decode_result(codec.encode_result([np.eye(1), np.int64(2)])) == [[[1.0]], 2]


def test_removed_field_does_not_take_the_extra_fields_of_a_model():
    stored = b'[{"score":1,"rank":1,"removed":0},{"text":"","type":"text","extra":1}]'
    assert codec_of(tuple[Hit, TextBlock]).decode_result(stored)[1].model_extra == {"extra": 1}


def same(value):
    return value


class Case(NamedTuple):
    """An annotation, and functions that build its value from plain data and read that data back."""

    annotation: Any
    data: Any
    build: Any = same
    read: Any = same


def collections(item):
    def case(annotation, container):
        return Case(
            annotation,
            st.lists(item.data, max_size=3),
            lambda data: container([*map(item.build, data)]),
            lambda value: [*map(item.read, value)],
        )

    hint = item.annotation
    return [
        *(case(Iterable[hint], container) for container in (list, tuple, iter)),
        *(case(annotation, list) for annotation in (list[hint], Sequence[hint], str | Iterable[hint])),
        case(tuple[hint, ...], tuple),
    ]


def records(field):
    def case(annotation, create, get):
        return Case(annotation, field.data, lambda data: create(x=field.build(data)), lambda new: field.read(get(new)))

    hint = field.annotation
    first, second = (TypedDict(tag, {"x": hint, "tag": Literal[tag]}) for tag in "ab")
    config = {"ser_json_bytes": "base64", "val_json_bytes": "base64"}
    plain, model = make_dataclass("Plain", [("x", hint)]), create_model("Model", x=(hint, ...), __config__=config)
    return [
        case(dict[str, hint], dict, itemgetter("x")),
        case(first | second, lambda x: {"x": x, "tag": "b"}, itemgetter("x")),
        case(plain | None, plain, attrgetter("x")),
        case(model, model, attrgetter("x")),
    ]


@st.composite
def cases(draw):
    scalars = [
        Case(int, st.integers()),
        Case(int, st.integers(-(2**31), 2**31), np.int64),
        Case(float, st.floats(allow_nan=False, width=32), np.float32),
        Case(bool, st.booleans(), np.bool_),
        Case(str, st.text()),
        Case(bytes, st.binary()),
        Case(date, st.dates()),
        Case(UUID, st.uuids()),
        Case(Decimal, st.decimals(allow_nan=False, allow_infinity=False)),
        Case(list[float], st.lists(st.floats(-1, 1), max_size=3), np.array),
    ]
    case = draw(st.sampled_from(scalars))
    for wrap in draw(st.lists(st.sampled_from([collections, records]), max_size=4)):
        case = draw(st.sampled_from(wrap(case)))
    return case, draw(case.data)


@given(cases())
def test_value_of_any_annotation_arrives_whole(drawn):
    case, data = drawn
    codec = codec_of(case.annotation)
    argument = codec.decode(codec.encode({"value": case.build(data)}))["value"]
    result = codec.decode_result(codec.encode_result(argument))
    for received in argument, result, result:
        assert repr(case.read(received)) == repr(data)
