"""An option that takes one value is refused if it is given twice."""

from __future__ import annotations

import pytest

from telha_queue import JobState
from tests.cli.conftest import ACME

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("words", "flag"),
    [
        ("jobs cancel --header a=1 --header b=2", "--header"),
        ("jobs cancel --all --scope other --scope=acme", "--scope"),
        ("jobs enqueue mail --delay 1 --delay-secs 2", "--delay-secs"),
        ("pause --kind mail --kind sms", "--kind"),
        ("schedules --scope a --scope b", "--scope"),
        ("schedules edit x --skip-overlap --allow-overlap", "--skip-overlap or --allow-overlap"),
        ("--path a --path b stats", "--path"),
        ("--path a jobs --path b reap", "--path"),
        ("--path a jobs reap --path b", "--path"),
    ],
)
def test_repeated_option_is_refused(telha, open_queue, words: str, flag: str) -> None:
    with open_queue() as queue:
        queue.enqueue(ACME, "mail", headers={"b": "2"})
    result = telha(*words.split())
    assert (result.exit_code, f"{flag} is given more than once" in result.stderr) == (2, True)
    with open_queue() as queue:
        assert ([job.state for job in queue.list()], queue.paused()) == ([JobState.PENDING], [])


def test_switches_and_values_that_look_like_options_may_repeat(telha) -> None:
    assert telha("jobs", "enqueue", "mail", "--create", "--create", "--payload", "--payload").exit_code == 0
