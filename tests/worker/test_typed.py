"""codec=TYPED: arguments and results follow the handler's annotations."""

from __future__ import annotations

import json
import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from enum import Enum
from http import HTTPMethod, HTTPStatus
from pathlib import Path
from threading import Lock
from typing import Annotated, Any, Literal
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
from pydantic import AfterValidator, BaseModel, Field, SecretStr

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError, InvalidType
from telha_queue.job import shown_error
from telha_queue.tasks.codecs.typed_format import TypedFormat
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import TYPED, BadPayload, Job, Worker, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
NOON = datetime(2026, 3, 1, 12, 0, 0, 5, UTC)


@task("invoice", codec=TYPED, keeps_result=True)
def invoice(job: Job, order: Order, *, due: datetime, copies: int = 1) -> Order:  # Order is defined below
    return Order(order.id, order.total * copies, [*order.files, Path(due.date().isoformat())])


@dataclass
class Order:
    id: UUID
    total: Decimal
    files: list[Path]


@dataclass
class RushOrder(Order):
    courier: str = "bike"


class Colour(Enum):
    RED = "red"


class Customer(BaseModel):
    name: str = Field(alias="fullName")
    since: date


@dataclass(frozen=True)
class Charge:
    cents: int


@dataclass(frozen=True)
class Refund:
    cents: int


class Login(BaseModel):
    token: str = Field("", exclude=True)


@dataclass
class Unresolved:
    field: Undefined  # noqa: F821


ORDER = Order(UUID(int=7), Decimal("10.10"), [Path("/in/a.pdf")])


def codec_of(annotation):
    def handler(job, value): ...

    handler.__annotations__ = {"job": "ImportedOnlyForTypeCheckers", "value": annotation, "return": annotation}
    return task("k", codec=TYPED)(handler).codec


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (datetime, NOON),
        (datetime, NOON.replace(tzinfo=None)),
        (timedelta, timedelta(days=-1, microseconds=1)),
        (UUID, UUID(int=7)),
        (Decimal, Decimal("0.10000000000000000000000000000001")),
        (Colour, Colour.RED),
        (Path, Path("a/b.pdf")),
        (bytes, b"\xff\0"),
        (float, math.inf),
        (Order | None, ORDER),
        (Customer, Customer(fullName="Ann", since=NOON.date())),
        (dict[int, tuple[Colour, set[UUID]]], {3: (Colour.RED, {UUID(int=1)})}),
        (set[Charge], {Charge(5)}),
        (Any, {"plain": [1, None]}),
    ],
)
def test_values_arrive_with_their_type(annotation, value):
    codec = codec_of(annotation)
    payload = codec.encode({"value": value})
    assert list(json.loads(payload)) == ["value"]
    for received in (codec.decode(payload)["value"], codec.decode_result(codec.encode_result(value))):
        assert (received, type(received)) == (value, type(value))


@pytest.mark.parametrize(
    ("annotation", "values"),
    [
        (int, [0, -(10**3000), HTTPStatus.OK]),
        (str, ["", "é\0\U0001f600", HTTPMethod.GET]),
        (float | None, [None, 0.1, 5e-324, 1.7976931348623157e308, -math.inf]),
        (bytes | None, [b"", b"\xfb\xff"]),
        (int | str | bool | None, [1, "1", True, "true", None]),
        (dict[str, list[tuple[int, ...]]], [{"é": [(1, 2), ()]}]),
        (Literal["a", "b"], ["b"]),
    ],
)
def test_plain_values_survive_without_verification(annotation, values, monkeypatch):
    monkeypatch.delattr(TypedFormat, "_verify")
    codec = codec_of(annotation)
    for value in values:
        plain = getattr(value, "value", value)
        for received in (
            codec.decode(codec.encode({"value": value}))["value"],
            codec.decode_result(codec.encode_result(value)),
        ):
            assert (received, type(received)) == (plain, type(plain))


def test_plain_values_that_resemble_lossy_ones_are_accepted():
    codec = codec_of(dict[str, str])
    value = {"\ufffd": "7" * 5000}
    assert codec.decode_result(codec.encode_result(value)) == value


@pytest.mark.parametrize("payload", [b"null", b"[]", b"", b'{"other":1}'])
def test_payload_must_be_a_map_of_known_arguments(payload):
    with pytest.raises(ValueError, match=r"should be an object|Invalid JSON|other: Extra inputs"):
        codec_of(int).decode(payload)


def test_harmless_conversions_are_accepted():
    def round_trip(annotation, value):
        codec = codec_of(annotation)
        return codec.decode(codec.encode({"value": value}))["value"]

    ambiguous = datetime(2026, 10, 25, 2, 30, fold=1, tzinfo=ZoneInfo("Europe/Berlin"))
    assert round_trip(datetime, ambiguous).isoformat() == "2026-10-25T02:30:00+01:00"
    assert round_trip(Sequence[int], (1, 2)) == [1, 2]
    assert round_trip(float, 3) == 3
    assert math.isnan(round_trip(float, math.nan))


@pytest.mark.parametrize(
    ("annotation", "value", "reason"),
    [
        (datetime, "2026-03-01", "valid datetime"),
        (int, "3", "valid integer"),
        (int, None, "got NoneType"),
        (list[UUID], [UUID(int=1), 2], "1: "),
        (Literal["a"], "b", "'a'"),
        (Annotated[int, Field(gt=0)], 0, "greater than 0"),
        (Order, Order(UUID(int=7), 10.1, []), "[Dd]ecimal"),
        (Order, RushOrder(UUID(int=7), Decimal(1), []), "would not be decoded unchanged"),
        (Any, NOON, "would not be decoded unchanged"),
        (Charge | Refund, Refund(5), "would not be decoded unchanged"),
        (set[Charge | Refund], {Refund(5)}, "would not be decoded unchanged"),
        (dict[str, Any], {"charge": Charge(5)}, "would not be decoded unchanged"),
        (Any, HTTPStatus.OK, "would not be decoded unchanged"),
        (Login, Login(token="secret"), "would not be decoded unchanged"),
        (Any, Lock(), "serialize"),
        (SecretStr, SecretStr("hunter2"), "would not be decoded unchanged"),
        (str, "\udc80", "surrogate|unicode"),
        (list[dict[str, int]], [{"\udc80": 1}], "a key contains a surrogate"),
        (dict[Any, int], {1: 1}, "in a key, int would arrive as str"),
        pytest.param(list[int], [10**4300], "out of range", id="long integer"),
        (float | str, math.inf, "float would arrive as str"),
        (str | bytes, b"a", "bytes would arrive as str"),
        (list, [NOON], "datetime would arrive as str"),
        (Annotated[int, AfterValidator(lambda number: number + 1)], 1, "a validator or serializer changes"),
    ],
)
def test_mismatch_names_the_argument(annotation, value, reason):
    codec = codec_of(annotation)
    with pytest.raises(InvalidType, match=f"^argument value of .*handler: .*({reason})"):
        codec.encode({"value": value})
    with pytest.raises(InvalidType, match=r"^the return value of"):
        codec.encode_result(value)


def test_arguments_are_verified_beside_plain_ones():
    @task("k", codec=TYPED)
    def mixed(job, sizes: dict[str, int], anything=None): ...

    assert mixed.spec({"a": 1}, [2]).payload == b'{"sizes":{"a":1},"anything":[2]}'
    with pytest.raises(InvalidType, match=r"argument anything .* datetime would arrive as str"):
        mixed.spec({"a": 1}, NOON)
    with pytest.raises(InvalidType, match=r"argument sizes .* surrogate"):
        mixed.spec({"\udc80": 1}, [2])


def test_mismatch_enqueues_nothing_and_hides_the_value(queue):
    with pytest.raises(TypeError, match="argument due of invoice") as raised:
        invoice.enqueue(queue, ACME, ORDER, due="hunter2")
    assert "hunter2" not in str(raised.value)
    assert queue.list() == []


@pytest.mark.parametrize(
    ("annotation", "message"),
    [("Undefined", "value in .*Undefined"), (Unresolved, "'Undefined' is not defined"), (Job, "does not support")],
)
def test_unusable_annotation_is_a_configuration_error(annotation, message):
    with pytest.raises(ConfigError, match=message):
        codec_of(annotation).encode({"value": None})


def test_unusable_annotation_leaves_the_job_for_a_corrected_worker():
    @task("broken", codec=TYPED)
    def broken(job, value: Unresolved): ...

    queue = memory_queue()
    queue.enqueue(ACME, "broken", b'{"value": {"field": 1}}')
    [job] = run_due(queue, [broken])
    assert (job.state, "ConfigError" in shown_error(job)) == (JobState.PENDING, True)


def test_worker_decodes_arguments_and_stores_typed_results(queue):
    typed = invoice.enqueue(queue, ACME, ORDER, due=NOON, copies=3)
    foreign = queue.enqueue(ACME, "invoice", typed.payload.replace(b'"copies":3', b'"copies":"many"'))
    with Worker(queue, tasks=[invoice]) as worker:
        assert worker.wait_idle()
    expected = Order(ORDER.id, Decimal("30.30"), [Path("/in/a.pdf"), Path("2026-03-01")])
    assert invoice.result_of(queue.get(ACME, typed.job_id)) == expected
    rejected = queue.get(ACME, foreign.job_id)
    assert (rejected.state, rejected.attempts) == (JobState.DEAD, 1)
    assert shown_error(rejected).startswith(BadPayload.__name__)
    assert "copies: Input should be a valid integer" in shown_error(rejected).splitlines()[0]
