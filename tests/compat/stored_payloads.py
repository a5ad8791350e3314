"""Typed values whose payloads are pinned. Run this file with a release, outside a checkout, to print what it writes."""

import json
import math
import sys
from collections.abc import Generator, Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from http import HTTPStatus
from pathlib import PurePosixPath
from typing import Any, Literal, NamedTuple
from uuid import UUID

from pydantic import Base64Bytes, BaseModel, Field, RootModel
from typing_extensions import TypedDict

from telha_queue.worker import TYPED, task


class User(BaseModel):
    name: str = Field(alias="userName")
    role: str | None = None
    kind: Literal["user"] = "user"


class Member(User):
    team: str | None = None


class UserDict(TypedDict):
    userName: str
    kind: str


class Options(BaseModel):
    limit: float | None = None


class Upload(BaseModel, extra="allow"):
    content: Base64Bytes
    id: int = Field(default_factory=lambda: 7)


class Team(BaseModel):
    users: Iterable[User]


@dataclass
class Point:
    x: float
    y: int = 0


class Span(NamedTuple):
    start: int
    end: int


ANA = User(userName="ana")
CASES = {
    "text": (str, 'é\n"\\\x00/😀'),
    "integers": (list[int], [0, -1, 2**70]),
    "floats": (list[float], [0.1, -0.0, 3, 2**53 + 1, math.inf, math.nan]),
    "scalar union": (list[int | bool | str | None], [1, True, "1", None]),
    "any": (Any, {"b": (1, 2.0), "a": {}}),
    "bytes": (bytes, b"\xfb\xff"),
    "datetime": (datetime, datetime(2026, 1, 2, 3, 4, 5, 6, UTC)),
    "other times": (tuple[date, time, timedelta], (date(2026, 1, 2), time(3, 4), timedelta(1, 2.5))),
    "decimal": (Decimal, Decimal("9.90")),
    "uuid": (UUID, UUID(int=1)),
    "path": (PurePosixPath, PurePosixPath("a/b")),
    "enum": (HTTPStatus, HTTPStatus.OK),
    "set": (set[int], {1, 2}),
    "integer keys": (dict[int, str], {2: "b", 1: "a"}),
    "conversion": (tuple[Sequence[int], list[int], int], ((1,), range(2), 3.0)),
    "dataclass": (Point, Point(1.5)),
    "named tuple": (Span, Span(1, 2)),
    "typed dict": (UserDict, {"kind": "user", "userName": "ana"}),
    "unset fields": (User, ANA),
    "field set to its default": (User, User(userName="ana", role=None)),
    "factory and extra field": (Upload, Upload(content=b"YQ==", note="n")),
    "infinity in a model": (Options, Options(limit=math.inf)),
    "root model": (RootModel[list[User]], RootModel[list[User]]([ANA])),
    "tag in a union": (Options | User, ANA),
    "dict that fits a model": (User | dict, {"userName": "ana", "coupon": 1}),
    "unrelated dict": (Options | dict, {"coupon": 1}),
    "iterable": (Iterable[int], range(3)),
    "generator": (Generator[int, None, None], range(3)),
    "iterable of any": (Iterable[Any], [UUID(int=1), ANA, b"a"]),
    "iterable of models": (Iterable[User], [ANA]),
    "iterable in a model": (Team, Team(users=[ANA])),
    "subclass in a union": (Iterable[User | Member], [Member(userName="ana")]),
    "subclass among dicts": (Iterable[UserDict | User], [Member(userName="ana")]),
}


def task_of(annotation):
    def handler(job, value, after=0, omitted=0): ...

    handler.__annotations__ = {"value": annotation, "after": int, "return": annotation}
    return task("k", codec=TYPED)(handler)


def written(handler, value):
    payload = handler.spec(after=1, value=value).payload
    return {"payload": payload.decode(), "result": handler.codec.encode_result(value).decode()}


if __name__ == "__main__":
    stored = {name: written(task_of(annotation), value) for name, (annotation, value) in CASES.items()}
    sys.stdout.write(json.dumps(stored, indent=1) + "\n")
