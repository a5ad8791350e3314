"""codec=TYPED delivers a pydantic model unchanged, or rejects it with the reason."""

import math
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property
from http import HTTPStatus
from threading import Lock
from typing import Annotated, Any, Generic, Literal, TypeVar
from uuid import UUID, uuid4

import pydantic
import pytest
from pydantic import (
    AfterValidator,
    AliasChoices,
    AliasPath,
    Base64Bytes,
    BaseModel,
    Field,
    PrivateAttr,
    RootModel,
    SecretStr,
    SerializeAsAny,
    TypeAdapter,
    computed_field,
    field_serializer,
    field_validator,
    model_serializer,
    model_validator,
)
from pydantic.alias_generators import to_camel

from telha_queue.errors import InvalidType
from tests.worker.test_typed import codec_of

pytestmark = pytest.mark.quick

T = TypeVar("T")
DAY = date(2027, 1, 4)


class Patch(BaseModel, frozen=True):
    name: str | None = None
    size: int = 5


class Extended(Patch):
    colour: str = "red"


class Settings(BaseModel):
    tags: list[str] = []
    labels: dict[str, str] = Field(default_factory=dict)
    patch: Patch = Field(default_factory=Patch)


class InvalidDefaults(BaseModel):
    count: int = None
    name: Annotated[str, AfterValidator(str.lower)] = "ANON"
    password: SecretStr = SecretStr("default")


class Generated(BaseModel):
    id: UUID = Field(default_factory=uuid4)
    day: date = Field(default_factory=lambda: DAY)
    note: str = ""


class Aliased(BaseModel, extra="forbid"):
    both: int = Field(0, alias="Both")
    read: int = Field(0, validation_alias="Read")
    written: int = Field(0, serialization_alias="Written")
    crossed: int = Field(0, validation_alias="In", serialization_alias="Out")
    chosen: int = Field(0, validation_alias=AliasChoices("one", "two"))
    first: int = Field(0, validation_alias=AliasPath("deep", "pair", 0))
    second: Patch = Field(Patch(), validation_alias=AliasPath("deep", "pair", 1))


class Swapped(BaseModel):
    left: int = Field(validation_alias="right")
    right: int = Field(validation_alias="left")


class Camel(BaseModel, alias_generator=to_camel, populate_by_name=True):
    full_name: str
    nick_name: str = ""
    home_town: str = Field("", validation_alias="town", serialization_alias="home_town")


class ByName(BaseModel, validate_by_alias=False, validate_by_name=True):
    full_name: str = Field(alias="fullName")


@pydantic.dataclasses.dataclass
class AliasedDataclass:
    patch: Patch = Field(validation_alias="Patch")


@dataclass
class Holder:
    patch: Patch


class Private(BaseModel):
    size: int
    _double: int = 0
    _lock: Any = PrivateAttr(default_factory=Lock)

    def model_post_init(self, context):
        self._double = self.size * 2


class Cached(Private):
    def __eq__(self, other):
        return self.size == other.size

    __hash__ = None


class Excluded(BaseModel):
    token: str = Field("", exclude=True)
    size: int = Field(0, exclude_if=lambda size: size > 9)


class RequiredExcluded(BaseModel):
    token: str = Field(exclude=True)


class Computed(BaseModel, extra="forbid"):
    side: int = Field(frozen=True)

    @computed_field
    @cached_property
    def area(self) -> int:
        return self.side**2


class Open(BaseModel, extra="allow"):
    size: int = 0


class Credentials(BaseModel):
    password: SecretStr


class LongPassword(BaseModel):
    password: SecretStr = Field(min_length=12)


class Revealed(Credentials):
    @field_serializer("password")
    def reveal(self, password):
        return password.get_secret_value()


class Prefixed(BaseModel):
    path: Annotated[str, AfterValidator(lambda path: "/srv" + path)]


class Incremented(BaseModel):
    count: int

    @model_validator(mode="after")
    def increment(self):
        self.count += 1
        return self


class OneOf(BaseModel):
    path: str | None = None
    url: str | None = None

    @model_validator(mode="after")
    def require_one(self):
        assert len(self.model_fields_set) == 1
        return self


class Split(BaseModel):
    words: list[str]

    @field_validator("words", mode="before")
    @classmethod
    def split(cls, text):
        return text.split(",")


class Joined(Split):
    @field_serializer("words")
    def join(self, words):
        return ",".join(words)


class Rounded(BaseModel):
    price: float

    @field_serializer("price")
    def rounded(self, price):
        return round(price)


class Renaming(BaseModel):
    left: int = Field(validation_alias="right")
    right: int = Field(validation_alias="left")

    @model_serializer
    def rename(self):
        return {"right": self.left, "left": self.right}


class Strict(BaseModel, strict=True):
    day: date
    pair: tuple[int, UUID]
    note: str = ""


class Measured(BaseModel):
    limit: float | None = None


class Revalidated(BaseModel, revalidate_instances="always"):
    size: int = 0
    _state: int = 0


class RevalidatedChild(Revalidated):
    more: int = 0


class Box(BaseModel, Generic[T]):
    item: T
    note: str = ""


class Cat(BaseModel):
    kind: Literal["cat"] = "cat"
    name: str = ""


class Dog(BaseModel):
    kind: Literal["dog"] = "dog"
    name: str = ""


class Reptile(BaseModel):
    kind: Literal["snake", "lizard"] = "lizard"
    name: str = ""


class Tree(BaseModel):
    children: list["Tree"] = []
    name: str = ""


Pet = Annotated[Cat | Dog | Reptile, Field(discriminator="kind")]


def changed(model, **attributes):
    for name, value in attributes.items():
        setattr(model, name, value)
    return model


def with_area(model):
    assert model.area
    return model


def with_tag(settings):
    settings.tags.append("new")
    return settings


def set_fields(value):
    return TypeAdapter(Any).dump_python(value, exclude_unset=True, warnings=False)


DELIVERED = {
    "unset": (Patch, Patch(name="a"), '{"name":"a"}'),
    "set to the default": (Patch, Patch(name=None, size=5), '{"name":null,"size":5}'),
    "empty factories": (Settings, Settings(), "{}"),
    "invalid defaults": (InvalidDefaults, InvalidDefaults(), "{}"),
    "containers": (
        dict[int, tuple[list[Patch], Holder | None]],
        {1: ([Patch(size=1)], Holder(Patch()))},
        '{"1":[[{"size":1}],{"patch":{}}]}',
    ),
    "recursive": (Tree, Tree(children=[Tree(name="a"), Tree()]), '{"children":[{"name":"a"},{}]}'),
    "aliases": (
        Aliased,
        Aliased(Both=1, Read=2, written=3, In=4, two=5, deep={"pair": [6, {"size": 7}]}),
        '{"Both":1,"Read":2,"written":3,"In":4,"one":5,"deep":{"pair":[6,{"size":7}]}}',
    ),
    "swapped aliases": (Swapped, Swapped(left=1, right=2), '{"right":2,"left":1}'),
    "generated aliases": (Camel, Camel(full_name="a", town="b"), '{"fullName":"a","home_town":"b"}'),
    "by name only": (ByName, ByName(full_name="a"), '{"full_name":"a"}'),
    "dataclass alias": (AliasedDataclass, AliasedDataclass(Patch=Patch()), '{"Patch":{}}'),
    "own equality": (Cached, changed(Cached(size=1), _double=9), '{"size":1}'),
    "excluded default": (Excluded, Excluded(size=3), '{"size":3}'),
    "computed and frozen": (Computed, with_area(Computed(side=3)), '{"side":3}'),
    "extras": (Open, Open(more={"a": [1]}), '{"more":{"a":[1]}}'),
    "revealed secret": (Revealed, Revealed(password="x"), '{"password":"x"}'),
    "validator of set fields": (OneOf, OneOf(url="u"), '{"url":"u"}'),
    "field serializer": (Joined, Joined(words="a,b"), '{"words":"a,b"}'),
    "model serializer": (Renaming, Renaming(left=1, right=2), '{"right":2,"left":1}'),
    "strict": (Strict, Strict(day=DAY, pair=(1, UUID(int=0))), f'{{"day":"2027-01-04","pair":[1,"{UUID(int=0)}"]}}'),
    "infinity": (Measured, Measured(limit=-math.inf), '{"limit":"-Infinity"}'),
    "revalidated": (Revalidated, Revalidated(), "{}"),
    "root": (RootModel[list[Patch]], RootModel[list[Patch]]([Patch(size=1)]), '[{"size":1}]'),
    "generic": (Box[Patch], Box[Patch](item=Patch()), '{"item":{}}'),
    "generic without arguments": (Box[date], Box(item=DAY), '{"item":"2027-01-04"}'),
    "generic with arguments": (Box, Box[int](item=1), '{"item":1}'),
    "subclass in a union": (Patch | Extended, Extended(colour="blue"), '{"colour":"blue"}'),
    "tag outside a union": (Dog, Dog(), "{}"),
    "discriminated": (list[Pet], [Dog(kind="dog"), Cat(kind="cat")], '[{"kind":"dog"},{"kind":"cat"}]'),
}


@pytest.mark.parametrize(("annotation", "value", "text"), DELIVERED.values(), ids=DELIVERED)
def test_model_arrives_with_the_same_values_and_set_fields(annotation, value, text):
    codec = codec_of(annotation)
    assert codec.encode({"value": value}).decode() == f'{{"value":{text}}}'
    assert codec.encode_result(value).decode() == text
    for received in (
        codec.decode(codec.encode({"value": value}))["value"],
        codec.decode_result(text.encode()),
        TypeAdapter(annotation).validate_json(text),  # as in an earlier release's worker
    ):
        assert received == value
        assert set_fields(received) == set_fields(value)


def test_models_in_a_set_keep_their_set_fields():
    codec = codec_of(set[Patch])
    received = codec.decode_result(codec.encode_result({Patch(size=1), Patch(name="a"), Patch()}))
    assert {patch: patch.model_fields_set for patch in received} == {
        Patch(size=1): {"size"},
        Patch(name="a"): {"name"},
        Patch(): set(),
    }


def test_private_attributes_that_validation_restores_are_accepted():
    codec = codec_of(Private)
    assert codec.decode_result(codec.encode_result(Private(size=2)))._double == 4


@pytest.mark.parametrize(
    ("annotation", "value", "written"),
    [
        (Generated, Generated(), {"id", "day"}),
        (Settings, with_tag(Settings()), {"tags"}),
        (Pet, Dog(), {"kind"}),
        (Pet, Reptile(), {"kind"}),
        (Cat | Dog, Cat(), {"kind"}),
        (Patch | Extended, Extended(), {"colour"}),
    ],
    ids=["factories", "mutated default", "discriminator", "discriminator with two values", "tag", "union"],
)
def test_unset_field_is_written_only_if_the_value_depends_on_it(annotation, value, written):
    codec = codec_of(annotation)
    received = codec.decode(codec.encode({"value": value}))["value"]
    assert (received, received.model_fields_set) == (value, written)


def test_conversion_beside_a_copied_model_is_accepted():
    codec = codec_of(tuple[int, Box[int]])
    assert codec.encode_result((HTTPStatus.OK, Box(item=1))) == b'[200,{"item":1}]'


def test_payload_of_the_second_release_decodes():
    payload = b'{"value":[{"fullName":"a","nickName":"","home_town":"b"},{"kind":"dog","name":""}]}'
    assert codec_of(tuple[Camel, Pet]).decode(payload) == {"value": (Camel(full_name="a", town="b"), Dog())}


REJECTED = {
    "private": (Private, changed(Private(size=1), _double=9), "_double: .*a private attribute is not serialized"),
    "private, revalidated": (Revalidated, changed(Revalidated(), _state=1), "_state: .*a private attribute"),
    "private, generic": (Box[Private], Box(item=changed(Private(size=1), _double=9)), "item._double: .*private"),
    "excluded": (list[Excluded], [Excluded(token="hunter2")], "0.token: .*excluded from serialization"),
    "excluded by a condition": (Excluded, Excluded(size=10), "size: .*excluded from serialization"),
    "excluded and required": (RequiredExcluded, RequiredExcluded(token="hunter2"), "token: .*excluded from"),
    "typed extra": (Open, Open(day=DAY), "day: .*date would arrive as str"),
    "secret": (Credentials, Credentials(password="hunter2"), "password: .*a secret is masked"),
    "constrained secret": (LongPassword, LongPassword(password="hunter2" * 2), "password: .*a secret is masked"),
    "field validator": (Prefixed, Prefixed(path="/hunter2"), "path: .*a validator or serializer changes"),
    "model validator": (Incremented, Incremented(count=0), "count: .*a validator or serializer changes"),
    "one-way validator": (Split, Split(words="hunter2"), ".*a validator raised AttributeError"),
    "lossy serializer": (Rounded, Rounded(price=1.5), "price: .*a validator or serializer changes"),
    "subclass": (Patch, Extended(), ".*Extended would arrive as Patch, its base class"),
    "subclass, all fields": (SerializeAsAny[Patch], Extended(colour="blue"), ".*Extended would arrive as Patch"),
    "subclass, revalidated": (Revalidated, RevalidatedChild(more=1), ".*RevalidatedChild would arrive as Revalidated"),
    "subclass in a set": (set[Patch], {Extended()}, ".*Extended would arrive as Patch"),
    "untyped generic": (Box, Box(item=Patch()), "item: .*Patch would arrive as dict"),
    "ambiguous union": (Open | Excluded, Excluded(size=1), ".*Excluded would arrive as Open; .* a Literal field"),
    "assigned another type": (Open, changed(Open(), size="3"), "size: .*str would arrive as int"),
    "assigned an invalid value": (Open, changed(Open(), size="hunter2"), ".*size: Input should be a valid integer"),
    "incomplete": (Camel, Camel.model_construct(), ".*fullName: Field required"),
}


@pytest.mark.parametrize(("annotation", "value", "reason"), REJECTED.values(), ids=REJECTED)
def test_model_is_rejected_with_the_reason(annotation, value, reason):
    codec = codec_of(annotation)
    with pytest.raises(InvalidType, match=f"^argument value of [^ ]*handler: {reason}") as raised:
        codec.encode({"value": value})
    assert "hunter2" not in str(raised.value)
    with pytest.raises(InvalidType, match=f"^the return value of [^ ]*handler: {reason}"):
        codec.encode_result(value)


def test_base64_field_is_encoded_once():
    class Attachment(BaseModel):
        data: Base64Bytes

    codec = codec_of(Attachment)
    payload = codec.encode({"value": Attachment(data=b"/w==")})
    assert payload == b'{"value":{"data":"/w=="}}'
    assert codec.decode(payload)["value"].data == b"\xff"


def test_decimal_nan_is_delivered():
    codec = codec_of(Annotated[Decimal, Field(allow_inf_nan=True)])
    assert codec.decode(codec.encode({"value": Decimal("NaN")}))["value"].is_nan()
