"""Scopes are displayed by name, unless the name is unknown or ambiguous."""

from __future__ import annotations

import json
from collections.abc import Callable
from uuid import UUID

import pytest
from click.testing import Result

from telha_queue.cli import arguments, tables
from telha_queue.queue import Queue
from telha_queue.render import scopes
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

Telha = Callable[..., Result]
ACME = Scope.named("acme")
SPACE = Scope.tenant(UUID(int=7), UUID(int=8))


@pytest.mark.parametrize("scope", [Scope.SYSTEM, ACME, Scope.named("a b/c"), Scope(ACME.key), SPACE], ids=str)
def test_scope_label_round_trips(scope: Scope) -> None:
    assert scopes.label(scope) == str(scope)
    assert arguments.scope(scopes.label(scope)) == scope


@pytest.mark.parametrize("name", ["system", str(ACME.tenant_id), f"{ACME.tenant_id}/x", "0" * 30])
def test_ambiguous_name_is_shown_as_key(name: str) -> None:
    scope = Scope.named(name)
    assert scopes.label(scope) == str(scope.tenant_id)
    assert scopes.fields(scope) == [("scope", str(scope.tenant_id))]
    assert scopes.as_json(scope) == {"scope": str(scope.tenant_id), "scope_name": name}


def test_scope_fields_include_key() -> None:
    assert scopes.fields(ACME) == [("scope", "acme"), ("tenant", str(ACME.tenant_id))]
    assert scopes.fields(Scope.SYSTEM) == [("scope", "system")]
    assert [label for label, _ in scopes.fields(SPACE)] == ["tenant", "space"]


def test_leased_job_shows_scope_name(
    telha: Telha, open_queue: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    with open_queue() as queue:
        queue.enqueue(ACME, "x")
        lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    row = telha("jobs", "list", "--state", "leased").stdout.splitlines()[1]
    assert "  acme  " in row
    assert "scope     acme\n" in telha("jobs", "show", lease.job_id).stdout
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    assert "scope acme" in telha("jobs", "list").stdout


def test_job_json_has_scope_key_and_name(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        job = make_dead_job(queue)
        queue.enqueue(ACME, "y", max_attempts=1)
        queue.lease_next(ACME, worker_id="w")
    for args in (
        ("list",),
        ("show", job.job_id),  # type: ignore[attr-defined]
        ("retry", job.job_id),  # type: ignore[attr-defined]
        ("enqueue", "x", "--scope", ACME.tenant_id),
    ):
        document = json.loads(telha("jobs", *args, "--json").stdout.splitlines()[0])
        assert (document["scope"], document["scope_name"]) == (str(ACME.tenant_id), "acme"), args
    (dead,) = json.loads(telha("jobs", "reap", "--json").stdout)["dead_jobs"]
    assert (dead["scope"], dead["scope_name"]) == (str(ACME.tenant_id), "acme")
