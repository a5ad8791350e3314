"""codec=TYPED: the values that are accepted with one warning, and the remedies that the warnings name."""

from collections.abc import Generator, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, make_dataclass
from datetime import date
from itertools import islice
from typing import Annotated, Any, Generic, TypeVar

import numpy as np
import pytest
from pydantic import (
    AliasChoices,
    AliasPath,
    Base64Bytes,
    BaseModel,
    BeforeValidator,
    Field,
    PlainSerializer,
    RootModel,
    SecretStr,
    create_model,
)

from telha_queue import App
from telha_queue.errors import InvalidType
from telha_queue.worker.codecs.typed_format import TypedFormat
from tests.worker.test_typed import codec_of
from tests.worker.test_typed_values import deliver

T = TypeVar("T")


class User(BaseModel):
    name: str
    role: str = "guest"
    password: str = Field("", exclude=True)
    _session: int = 0


class StoredUser(User):
    id: int


class Admin(User):
    role: str = "admin"


class OpenUser(User, extra="allow"):
    pass


class Box(BaseModel, Generic[T]):
    content: T


@dataclass(frozen=True)
class Point:
    x: int


@dataclass(frozen=True)
class Pixel(Point):
    color: int


Rounded = Annotated[float, PlainSerializer(lambda number: round(number, 1))]
Revealed = Annotated[SecretStr, PlainSerializer(lambda secret: secret.get_secret_value())]
Limits = create_model("Limits", limit=(int, 1))
Pages = create_model("Pages", pages=(int, 1))
BINARY = Box[Base64Bytes](content=b"YWJj")
ANA, STORED = User(name="ana"), StoredUser(name="ana", id=1)
WITH_COUPON = {"name": "ana", "coupon": "SPRING"}


def logged_in():
    user = User(name="ana")
    user._session = 1
    return user


def start(items, times):
    for _ in range(times):
        assert [*islice(items, 1)] == [1]


def test_many_starts_of_one_value_warn_once_per_task(caplog):
    app = App("never opened")

    @app.task
    def notify(users: Iterable[int], times: int) -> None:
        start(users, times)

    @app.task
    async def remind(users: Iterable[int]) -> None:
        start(users, 101)

    with app.testing():
        for times, warnings in (100, 0), (100, 0), (101, 1), (300, 1):
            notify.enqueue([1, 2], times).result(0)
            assert len(caplog.messages) == warnings
        remind.enqueue([1, 2]).result(0)
    first, second = caplog.messages
    assert all(part in first for part in ("notify", "iter()", "Generator[T, None, None]"))
    assert "remind" in second


def test_starts_are_counted_in_a_model_of_a_result_on_any_thread(caplog):
    box = codec_of(Box[Iterable[int]]).decode_result(b'{"content":[1,2]}')
    with ThreadPoolExecutor(1) as pool:
        pool.submit(start, box.content, 101).result()
    assert len(caplog.messages) == 1


def test_passing_an_iterable_on_is_not_a_start(caplog):
    numbers, codec = deliver(Iterable[int], [1]), codec_of(Iterable[int])
    for _ in range(101):
        codec.encode({"value": numbers})
    assert not caplog.messages


@pytest.mark.parametrize("holder", ["argument", "model", "dataclass"])
@pytest.mark.parametrize(("annotation", "remedy"), [(Iterable[int], iter), (Generator[int, None, None], lambda x: x)])
def test_remedies_continue_where_the_last_read_ended(caplog, holder, annotation, remedy):
    numbers = [*range(250)]

    def receive():
        if holder == "argument":
            return remedy(deliver(annotation, numbers))
        model = create_model("Holder", content=(annotation, ...))
        cls = model if holder == "model" else make_dataclass("Holder", [("content", annotation)])
        return remedy(deliver(cls, cls(content=numbers)).content)

    items = receive()
    assert [[*islice(items, 2)] for _ in range(126)] == [numbers[at : at + 2] for at in range(0, 252, 2)]
    items = receive()
    assert ([*islice(items, 3)], [*items]) == (numbers[:3], numbers[3:])
    assert not caplog.messages


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize(
    ("item", "sent", "expected"),
    [
        (User, STORED, ANA),
        (User, Admin(name="ana"), User(name="ana", role="admin")),
        (User, OpenUser(**WITH_COUPON), ANA),
        (User, User(name="ana", password="SPRING"), ANA),
        (User, logged_in(), ANA),
        (User | int, STORED, ANA),
        (dict[str, list[User]], {"a": [STORED]}, {"a": [ANA]}),
        (Box[User], Box(content=STORED), Box(content=ANA)),
        (Box[int], create_model("Crate", __base__=Box)(content=1), Box(content=1)),
        (Any, User(name="ana", password="SPRING"), {"name": "ana", "role": "guest"}),
        (Rounded, 1.26, 1.3),
        (set[Point], {Pixel(1, 2)}, {Point(1)}),
        (Box[date] | dict, {"content": "2026-01-02"}, Box(content=date(2026, 1, 2))),
        (tuple[Rounded, Revealed], (1.26, SecretStr("a")), (1.3, SecretStr("a"))),
        (tuple[Rounded, Limits | Pages], (1.26, Pages()), (1.3, Pages())),
        (tuple[Rounded, Box[Base64Bytes]], (1.26, BINARY), (1.3, BINARY)),
        (User, create_model("Login", __base__=User, key=(SecretStr, ...))(name="ana", key="SPRING"), ANA),
        (Point, Pixel(1, 2), Point(1)),
        (Point, Pixel(np.int64(1), 2), Point(1)),
    ],
)
def test_item_of_an_iterable_may_arrive_changed(caplog, container, item, sent, expected):
    codec = codec_of(Iterable[item])
    payload = codec.encode({"value": container([sent])})
    assert codec.decode(payload) == {"value": [expected]}
    assert codec.decode_result(codec.encode_result(container([sent]))) == [expected]
    [message] = caplog.messages
    assert "SPRING" not in message + payload.decode()


def test_completing_stored_json_does_not_change_its_items(caplog):
    value_format = TypedFormat.of_value(Iterable[Rounded])
    assert value_format.with_defaults(b"[1.26]", value_format.decode(b"[1.26]")) == b"[1.26]"
    assert not caplog.messages


def test_task_takes_and_returns_subclasses():
    app = App("never opened")

    @app.task
    def store(users: Generator[User, None, None]) -> Iterable[User]:
        return (StoredUser(name=user.name, id=1) for user in users)

    with app.testing():
        assert store.enqueue([Admin(name="ana")]).result(0) == [ANA]


def test_item_that_can_arrive_whole_does(caplog):
    assert deliver(Iterable[Point | Pixel], [Pixel(1, np.int64(2))]) == [Pixel(1, 2)]
    assert deliver(Iterable[dict], [{"a": map(str, [1])}]) == [{"a": ["1"]}]
    assert not caplog.messages


def test_subclass_does_not_empty_an_iterator_beside_it():
    annotation = tuple[Annotated[list[int], BeforeValidator(list)], Iterable[User]]
    assert deliver(annotation, (iter([1]), [STORED])) == ([1], [ANA])


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (tuple[Iterable[User], User], ([STORED], STORED)),
        (Iterable[tuple[User, Box[SecretStr]]], [(STORED, Box[SecretStr](content="a"))]),
        (Iterable[User], [STORED, 1]),
        (Iterable[User | Any], [create_model("Login", key=(SecretStr, SecretStr("a")))()]),
        (Iterable[set[SecretStr]], [{SecretStr("a")}]),
        (Iterable[OpenUser], [OpenUser(name="ana", key=SecretStr("a"))]),
        (tuple[Iterable[Rounded], Rounded], ([1.26], 1.26)),
    ],
)
def test_other_losses_are_still_rejected(caplog, annotation, value):
    with pytest.raises(InvalidType):
        deliver(annotation, value)
    assert not caplog.messages


@pytest.mark.parametrize(
    ("annotation", "sent", "expected"),
    [
        (User | dict, WITH_COUPON, ANA),
        (User | Mapping[str, Any] | None, WITH_COUPON, ANA),
        (dict[str, list[User | dict]], {"a": [{}, WITH_COUPON]}, {"a": [{}, ANA]}),
        (Iterable[User | dict], {1: WITH_COUPON}.values(), [ANA]),
        (Box[User] | dict, {"content": WITH_COUPON}, Box(content=ANA)),
        (RootModel[User | dict], WITH_COUPON, RootModel[User | dict](ANA)),
    ],
)
def test_dropped_keys_are_named_once_without_their_values(caplog, annotation, sent, expected):
    codec = codec_of(annotation)
    assert codec.decode(codec.encode({"value": sent})) == {"value": expected}
    codec.encode_result(sent)
    [message] = caplog.messages
    assert "handler" in message
    assert "keys: 'coupon' (not a field of User)." in message
    assert "SPRING" not in message


def test_list_of_dropped_keys_is_bounded_and_escaped(caplog):
    deliver(User | dict, {"name": "ana"} | {f"\n{number}" * 500: 1 for number in range(50)})
    [message] = caplog.messages
    assert "and 40 more" in message
    assert message.isprintable()
    assert len(message) < 2000


def test_kept_keys_cause_no_warning(caplog):
    assert deliver(User | dict, {"name": "ana"}) == ANA
    assert deliver(User | dict, {"coupon": 1}) == {"coupon": 1}
    assert deliver(OpenUser | dict, WITH_COUPON).coupon == "SPRING"
    closed = create_model("Closed", name=(str, ...), __config__={"extra": "forbid"})
    assert deliver(closed | dict, WITH_COUPON) == WITH_COUPON
    field = Field(validation_alias=AliasChoices("a", AliasPath("b", 0)))
    aliased = create_model("Aliased", x=(int, field), __config__={"populate_by_name": True})
    assert deliver(list[aliased | dict], [{"a": 1}, {"b": [1]}, {"x": 1}]) == [aliased(x=1)] * 3
    assert not caplog.messages
