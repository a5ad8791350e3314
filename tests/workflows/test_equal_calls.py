"""Calls of different branches that have one digest, because their arguments are not plain data."""

import asyncio
from dataclasses import dataclass
from datetime import date
from functools import partial
from ipaddress import IPv4Address
from pathlib import PurePath
from uuid import UUID

import pytest
from pydantic import BaseModel, HttpUrl

from telha_queue.workflows.inputs import uncompared_types
from tests.workflows.harness import Run

pytestmark = pytest.mark.quick


class Page(BaseModel):
    url: HttpUrl


@dataclass(frozen=True)
class Host:
    address: IPv4Address

    def ping(self):
        pass


def ignore(*_args, **_kwargs):
    pass


@pytest.mark.parametrize(
    ("item", "name"),
    [(lambda number: Page(url=f"https://example.com/{number}"), "HttpUrl"), (range, "range")],
    ids=["model", "range"],
)
def test_error_names_the_type_that_is_not_compared(queue, item, name):
    async def flow_function(flow):
        await asyncio.gather(*(flow.step("read", ignore, item(number)) for number in range(2)))

    error = Run(queue, flow_function).run().last_error
    assert f"values of type {name} are not compared" in error
    assert "pass str(...)" in error


def test_error_names_no_type_if_the_calls_are_really_equal(queue):
    async def flow_function(flow):
        await asyncio.gather(*(flow.step("read", ignore, "same") for _ in range(2)))

    error = Run(queue, flow_function).run().last_error
    assert ("the same arguments" in error, "not compared" in error) == (True, False)


ADDRESS = IPv4Address(1)
CYCLE = [ADDRESS]
CYCLE.append(CYCLE)


@pytest.mark.parametrize(
    ("call", "names"),
    [
        ((ignore, (None, 1.5, b"", [date.min], {UUID(int=1): {PurePath()}}, Host(None)), {}), []),
        ((ignore, (range(1), ADDRESS), {"again": ADDRESS}), ["IPv4Address", "range"]),
        ((ignore, (), {"hosts": {ADDRESS: 1}}), ["IPv4Address"]),
        ((ignore, ({Host(ADDRESS)},), {}), ["IPv4Address"]),
        ((ignore, ([Host(ADDRESS)] * 5000,), {}), ["IPv4Address"]),
        ((ignore, (CYCLE,), {}), ["IPv4Address"]),
        ((partial(ignore, ADDRESS), (), {}), ["IPv4Address"]),
        ((Host(ADDRESS).ping, (), {}), ["IPv4Address"]),
    ],
    ids=["plain", "several", "key", "set", "large", "cycle", "partial", "method"],
)
def test_uncompared_types_are_found_at_any_depth(call, names):
    assert uncompared_types(call) == names
