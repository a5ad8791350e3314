"""Tasks with dates run in tests that freeze time with freezegun."""

from __future__ import annotations

import subprocess
import sys
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Annotated

import pytest
from freezegun import freeze_time
from pydantic import Field

from telha_queue import Flow
from telha_queue.errors import ConfigError, InvalidType
from tests.polling import TIMEOUT_SECS

NOON, DAY = datetime(2030, 1, 2, 12, tzinfo=UTC), date(2030, 1, 2)

PROGRAM = """
import sys
from datetime import UTC, date, datetime
from telha_queue import App

app = App("unused")

@app.task
def remind(at: datetime) -> int:
    return at.hour

@app.task
def invoice(due: list[date]) -> date:
    return due[0]

from freezegun import freeze_time

assert "pydantic.type_adapter" not in sys.modules
with freeze_time("2030-01-02 12:00"), app.testing():
    print(remind.enqueue(datetime.now(UTC)).result(5))
with app.testing():
    print(invoice.enqueue([date(2030, 1, 3)]).result(5))
"""


@dataclass
class Period:
    start: date
    parts: list[Period]
    end: datetime | None = None


class Opaque:
    pass


def test_pydantic_is_first_loaded_while_time_is_frozen():
    ran = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, timeout=TIMEOUT_SECS)
    assert ran.stdout == "12\n2030-01-03\n", ran.stderr


@pytest.mark.quick
def test_annotations_are_evaluated_while_time_is_frozen(app):
    @app.task
    def echo(period: Period, days: dict[date, date | datetime]) -> tuple[Period, dict[date, date | datetime]]:
        return period, days

    @app.task
    def later(at: Annotated[datetime, Field(gt=NOON)], due: date) -> datetime:
        return at

    @app.task
    def unsupported(at: Opaque) -> None: ...

    @app.workflow
    def stamp(flow: Flow, due: date) -> datetime:
        def now() -> datetime:
            return datetime.now(UTC)

        at = flow.step("now", now)
        flow.sleep("pause", 1)
        return at

    def check():
        arguments = Period(date.today(), [Period(DAY, [], datetime.now(UTC))]), {DAY: NOON, date.min: date.today()}
        assert echo.enqueue(*arguments).result(5) == arguments
        at = NOON.replace(hour=13)
        assert later.enqueue(at, DAY).result(5) == at
        for invalid in (NOON, DAY), (at, at), (at, "soon"):
            with pytest.raises(InvalidType):
                later.enqueue(*invalid)
        with pytest.raises(ConfigError, match="does not support"):
            unsupported.enqueue(Opaque())

    with freeze_time(NOON), app.testing():
        check()
        assert stamp.enqueue(date.today()).result(5) == NOON
    with app.testing():
        check()
