"""For models, the TYPED codec's fast path gives the same bytes, values and errors as its general path."""

from __future__ import annotations

import math
from datetime import UTC, date, datetime, timedelta, timezone
from enum import Enum, IntFlag, StrEnum
from random import Random
from typing import Annotated, Any, Literal
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
from pydantic import AfterValidator, BaseModel, Field, PlainSerializer, PrivateAttr, SecretStr, create_model

from telha_queue.tasks.codecs.typed_format import TypedFormat
from tests.worker.test_typed_plain import ODD_VALUES, outcome

Color, Word, Access = Enum("Color", "RED BLUE"), StrEnum("Word", "ONE TWO"), IntFlag("Access", "READ WRITE")
ZONES = None, UTC, ZoneInfo("Europe/Lisbon"), timezone(-timedelta(minutes=210))


class Point(BaseModel):
    x: int = 0


class Subpoint(Point):
    pass


class Private(BaseModel):
    _token: object = PrivateAttr(default_factory=list)


class Tree(BaseModel):
    child: Tree | None = None


SIMPLE = [
    (str, ["", ' A"é\n,']),
    (int, [0, -(2**60) - 1]),
    (bool, [True, False]),
    (float, [0.1, -0.0, 2.0, 1e16, 1e-7, 1e300]),
    (int | str, [1, "1"]),
    (Any, [None, (1, 2.5), {"a": [2**60 + 1]}]),
    (date, [date.min, date.max]),
    (datetime, [datetime(2026, 10, 25, 1, 30, 0, 1000 * n, zone, fold=n) for zone in ZONES for n in (0, 1)]),
    (UUID, [UUID(int=0), UUID(int=2**127)]),
    (Color, [*Color]),
    (Word, [*Word]),
    (Literal["a"], ["a"]),
    (Annotated[int, Field(gt=0)], [1]),
    (Annotated[float, Field(ge=0, le=1)], [0.5]),
    (Annotated[str, Field(max_length=2, pattern="^a")], ["ab"]),
    (Point, [Point(), Point(x=0)]),
]
SUBTLE = [
    (datetime, [datetime(1800, 1, 1, tzinfo=ZONES[2]), datetime.min.replace(tzinfo=UTC)]),
    (Access, [Access.READ, Access(3), Access(8)]),
    (Annotated[int, Field(gt=0)], [0]),
    (Annotated[int, AfterValidator(abs)], [1, -1]),
    (Annotated[int, PlainSerializer(str)], [1]),
    (Annotated[list[int], Field(max_length=0)], [[], [1]]),
    (dict[Annotated[str, Field(max_length=0)], int], [{"a": 1}]),
    (float, [1, 2**53 + 1, math.inf]),
    (SecretStr, [SecretStr("a")]),
    (Point, [Subpoint(), {"x": 1}, Point.model_validate({"y": 1}, extra="allow")]),
    (Private, [Private()]),
    (Tree, [Tree(child=Tree())]),
]
STRAYS = ODD_VALUES + [value for _, values in SIMPLE + SUBTLE for value in values]
CONFIGS = [
    *({name: True} for name in ("strict", "frozen", "populate_by_name", "validate_default", "use_enum_values")),
    *({"extra": each} for each in ("allow", "forbid")),
    *({"str_to_lower": True}, {"ser_json_temporal": "seconds"}, {"revalidate_instances": "always"}),
    *({"alias_generator": str.upper, "validate_by_alias": each} for each in (True, False)),
]
FIELD_OPTIONS = [
    {"alias": "é"},
    {"alias": "a"},
    {"serialization_alias": "s"},
    {"validation_alias": "v"},
    {"exclude": True},
]
CHANGES = [
    lambda model, stray: vars(model).update(a=stray),
    lambda model, stray: vars(model).update(unknown=stray),
    lambda model, stray: vars(model).update(a=vars(model).pop("a")),
    lambda model, stray: vars(model).pop("a"),
    lambda model, stray: model.model_fields_set.clear(),
]


def random_type(rng, depth):
    """Return an annotation and some values for it."""
    if depth and rng.random() < 0.2:
        annotation, values = random_model(rng, depth - 1)
    else:
        annotation, values = rng.choice(SIMPLE * 4 + SUBTLE)
    wrapped = [
        (annotation | None, [None, *values]),
        (list[annotation], [[], values]),
        (dict[str, annotation], [{}, {"k": values[-1]}]),
    ]
    return rng.choice([(annotation, values)] * 3 + wrapped)


def random_model(rng, depth):
    fields, samples = {}, {}
    for name in "abc"[: rng.randint(1, 3)]:
        annotation, samples[name] = random_type(rng, depth)
        value = rng.choice(samples[name] if rng.random() < 0.9 else STRAYS)
        factory = type(value) if type(value) in (list, dict, str, Point) else lambda value=value: value
        options = rng.choice([{}, {"default": value}, {"default_factory": factory}])
        fields[name] = annotation, Field(**options, **rng.choice([{}] * 30 + FIELD_OPTIONS))
    cls = create_model("Model", __config__=rng.choice([{}] * 15 + CONFIGS), **fields)
    models = []
    for _ in range(8):
        given = [name for name, field in cls.model_fields.items() if field.is_required() or rng.random() < 0.5]
        model = cls.model_construct(**{name: rng.choice(samples[name]) for name in given})
        if "a" in vars(model) and rng.random() < 0.3:
            rng.choice(CHANGES)(model, rng.choice(STRAYS))
        models.append(model)
    return cls, models


def assert_agree(form, value):
    expected = outcome(form._encode, value)
    assert outcome(form.encode, value) == expected
    if isinstance(expected, str):
        encoded = form.encode(value)
        assert outcome(form.decode, encoded) == outcome(form._decode, encoded)


@pytest.mark.parametrize("seed", range(3))
def test_random_models_agree(seed):
    rng = Random(seed)
    for _ in range(40):
        (cls, models), (other, values) = random_model(rng, 1), random_type(rng, 0)
        result, arguments = TypedFormat.of_value(cls), TypedFormat.of_arguments({"other": other, "model": cls})
        for model in models:
            assert_agree(result, model)
            assert_agree(arguments, {"model": model, "other": rng.choice(values)})


def test_every_value_agrees_in_every_field():
    for annotation, _ in SIMPLE + SUBTLE:
        cls = create_model("Model", a=(annotation, ...))
        bare, in_model = TypedFormat.of_value(annotation), TypedFormat.of_value(cls)
        for value in STRAYS:
            assert_agree(bare, value)
            assert_agree(in_model, cls.model_construct(a=value))


@pytest.mark.quick
def test_simple_models_skip_the_general_path(monkeypatch):
    monkeypatch.setattr(TypedFormat, "_encode", None)
    for annotation, values in SIMPLE:
        cls = create_model("Model", a=(list[annotation], Field(alias="A")), unset=(annotation | None, None))
        form = TypedFormat.of_arguments({"model": cls})
        encoded = form.encode({"model": cls(A=values)})
        assert form.decode(encoded)["model"].model_fields_set == {"a"}


@pytest.mark.quick
@pytest.mark.parametrize("options", [{"default": [1]}, {"default_factory": lambda: [1]}])
@pytest.mark.parametrize("change", [{"default": [], "default_factory": None}, {"default_factory": list}])
def test_default_that_changes_after_the_first_use_is_written(options, change):
    cls = create_model("Model", a=(list[int], Field(**options)))
    form = TypedFormat.of_value(cls)
    for name, value in change.items():
        setattr(cls.model_fields["a"], name, value)
    model = cls.model_construct(set(), a=[])
    assert form.encode(model) == form._encode(model) == b'{"a":[]}'
