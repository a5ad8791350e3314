"""codec=TYPED: an item of an iterable, or a member of a union, that would lose data is rejected."""

from collections.abc import Generator, Iterable, Mapping
from dataclasses import dataclass, make_dataclass
from datetime import date
from itertools import islice
from typing import Annotated, Any, Generic, TypeVar
from uuid import UUID

import numpy as np
import pytest
from pydantic import (
    AliasChoices,
    AliasPath,
    BaseModel,
    Field,
    PlainSerializer,
    RootModel,
    SecretStr,
    create_model,
)

from telha_queue.errors import InvalidType
from telha_queue.tasks.codecs.typed_format import TypedFormat
from tests.worker.test_typed import codec_of
from tests.worker.test_typed_values import deliver

pytestmark = pytest.mark.quick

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
ANA, STORED = User(name="ana"), StoredUser(name="ana", id=1)
WITH_COUPON = {"name": "ana", "coupon": "SPRING"}


def logged_in():
    user = User(name="ana")
    user._session = 1
    return user


@pytest.mark.parametrize("holder", ["argument", "model", "dataclass"])
@pytest.mark.parametrize(("annotation", "remedy"), [(Iterable[int], iter), (Generator[int, None, None], lambda x: x)])
def test_iterator_continues_where_the_last_read_ended(holder, annotation, remedy):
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


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize(
    ("item", "sent"),
    [
        (User, STORED),
        (User, Admin(name="ana")),
        (User, OpenUser(**WITH_COUPON)),
        (User, User(name="ana", password="SPRING")),
        (User, logged_in()),
        (User | int, STORED),
        (dict[str, list[User]], {"a": [STORED]}),
        (Box[User], Box(content=STORED)),
        (Any, ANA),
        (Any, UUID(int=1)),
        (Any, {1: b"a"}),
        (dict, {"due": date(2026, 1, 2)}),
        (dict | int, {"due": date(2026, 1, 2)}),
        (Rounded, 1.26),
        (set[Point], {Pixel(1, 2)}),
        (Box[date] | dict, {"content": "2026-01-02"}),
        (dict | User, User(name="ana", password="SPRING")),
        (dict | User, logged_in()),
        (Point, Pixel(np.int64(1), 2)),
    ],
)
def test_changed_item_is_rejected(container, item, sent):
    codec = codec_of(Iterable[item])
    with pytest.raises(InvalidType, match="would not be decoded unchanged") as raised:
        codec.encode({"value": container([sent])})
    assert "SPRING" not in str(raised.value)
    with pytest.raises(InvalidType, match="return value"):
        codec.encode_result(container([sent]))


def test_completing_stored_json_does_not_change_its_items():
    value_format = TypedFormat.of_value(Iterable[Rounded])
    assert value_format.with_defaults(b"[1.26]", value_format.decode(b"[1.26]")) == b"[1.26]"


def test_item_that_can_arrive_whole_does():
    assert deliver(Iterable[Point | Pixel], [Pixel(1, np.int64(2))]) == [Pixel(1, 2)]
    assert deliver(Iterable[dict], [{"a": map(str, [1])}]) == [{"a": ["1"]}]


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
def test_other_losses_are_rejected(annotation, value):
    with pytest.raises(InvalidType):
        deliver(annotation, value)


@pytest.mark.parametrize(
    ("annotation", "sent"),
    [
        (User | dict, WITH_COUPON),
        (User | Mapping[str, Any] | None, WITH_COUPON),
        (dict[str, list[User | dict]], {"a": [{}, WITH_COUPON]}),
        (Iterable[User | dict], {1: WITH_COUPON}.values()),
        (Box[User] | dict, {"content": WITH_COUPON}),
        (RootModel[User | dict], WITH_COUPON),
    ],
)
def test_key_that_a_union_would_drop_is_named_without_its_value(annotation, sent):
    with pytest.raises(InvalidType, match=r"""arrive as User, without its key 'coupon'.* extra="forbid" """) as raised:
        deliver(annotation, sent)
    assert "SPRING" not in str(raised.value)


def test_dict_that_keeps_its_keys_is_accepted():
    assert deliver(User | dict, {"name": "ana"}) == ANA
    assert deliver(User | dict, {"coupon": 1}) == {"coupon": 1}
    assert deliver(OpenUser | dict, WITH_COUPON).coupon == "SPRING"
    closed = create_model("Closed", name=(str, ...), __config__={"extra": "forbid"})
    assert deliver(closed | dict, WITH_COUPON) == WITH_COUPON
    field = Field(validation_alias=AliasChoices("a", AliasPath("b", 0)))
    aliased = create_model("Aliased", x=(int, field), __config__={"populate_by_name": True})
    assert deliver(list[aliased | dict], [{"a": 1}, {"b": [1]}, {"x": 1}]) == [aliased(x=1)] * 3
