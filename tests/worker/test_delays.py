"""`Retry`, `Released` and `Throttled` treat delays alike."""

import pickle
from datetime import timedelta
from decimal import Decimal

import pytest

from telha_queue.config import MAX_SECS
from telha_queue.tasks.retry_classification import classify_exception
from telha_queue.worker import ErrorRules, Released, Retry, Throttled

pytestmark = [pytest.mark.quick, pytest.mark.parametrize("cls", [Retry, Released, Throttled])]


def delay_of(error):
    return classify_exception(error, ErrorRules()).delay_secs


def test_delay_is_converted_and_clamped(cls):
    cases = {
        7: [7, " 7 ", b"7", Decimal(7), timedelta(seconds=7)],
        0: [-0.4, "-1", "Sun, 06 Nov 1994 08:49:37 GMT", "Sun Nov  6 08:49:37 1994"],
        86_400 if cls is Throttled else MAX_SECS: [10**400, float("inf"), "Fri, 31 Dec 9999 23:59:59 GMT"],
    }
    for secs, delays in [*cases.items(), (cls.delay_secs, [None, "", "soon", b"\xff", float("nan")])]:
        assert {delay_of(cls(delay_secs=each)) for each in delays} == {secs}


def test_delay_is_never_dropped(cls):
    subclass = type("Slow", (cls,), {"delay_secs": timedelta(seconds=7)})
    group = ExceptionGroup("calls", [cls(7), ConnectionError()])
    for error in cls(7), cls(timedelta(seconds=7)), pickle.loads(pickle.dumps(cls(7))), subclass(), group:
        assert delay_of(error) == 7


def test_positional_string_is_a_message(cls):
    assert (str(cls("7")), delay_of(cls("7"))) == ("7", cls.delay_secs)


def test_positional_number_stays_in_the_message(cls):
    assert "503" in str(cls(503))


def test_positional_number_above_a_day_is_a_delay(cls):
    assert delay_of(cls(172_800)) == (86_400 if cls is Throttled else 172_800)
