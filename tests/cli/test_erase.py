"""`telha erase`: preview, confirmation and JSON."""

import json

import pytest

from telha_queue.cli import erase
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
SUMMARY = "1 job (0 running, 0 schedules), 0 archived jobs and 0 settings\n"


@pytest.fixture
def scopes(open_queue):
    """scopes(): the scopes that have jobs. Two have one each at first."""

    def read():
        with open_queue() as queue:
            return set(queue.scopes())

    with open_queue() as queue:
        for scope in ACME, GLOBEX:
            queue.enqueue(scope, "x")
    return read


def test_nothing_is_erased_without_confirmation(telha, scopes):
    assert telha("erase", "--scope", "acme", "--dry-run").stdout == f"would erase scope acme: {SUMMARY}"
    refused = telha("erase", "--scope", "acme", stdin="y\n")
    assert (refused.exit_code != 0, "confirm with --yes" in refused.stderr) == (True, True)
    assert telha("erase", "--yes").exit_code == 2
    assert scopes() == {ACME, GLOBEX}


@pytest.mark.parametrize(("answer", "remaining"), [("y", {GLOBEX}), ("", {ACME, GLOBEX})])
def test_terminal_is_asked_after_a_preview(telha, scopes, monkeypatch, answer, remaining):
    monkeypatch.setattr(erase, "_is_interactive", lambda: True)
    result = telha("erase", "--scope", "acme", stdin=f"{answer}\n")
    assert result.stderr.startswith(f"scope acme has {SUMMARY}")
    assert (result.exit_code == 0, scopes()) == (answer == "y", remaining)


def test_json(telha, scopes):
    report = json.loads(telha("erase", "--scope", "acme", "--yes", "--json").stdout)
    assert (report["scope_name"], report["dry_run"], report["jobs"], scopes()) == ("acme", False, 1, {GLOBEX})


def test_mistyped_scope_is_not_reported_as_just_erased(telha, scopes):
    result = telha("erase", "--scope", "acmee", "--yes")
    assert (result.stderr, scopes()) == ("scope acmee has no jobs or settings; did you mean acme?\n", {ACME, GLOBEX})
