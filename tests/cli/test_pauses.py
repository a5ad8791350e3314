"""`telha pause`, `telha resume` and `telha paused`."""

from __future__ import annotations

import json
from collections.abc import Callable

import pytest
from click.testing import Result

from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME = Scope.named("acme")
EXACT_KIND = "; a pause needs the exact kind: did you mean ingest:md?"


@pytest.fixture(autouse=True)
def _jobs(open_queue: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TELHA_ACTOR", "alice")
    with open_queue() as queue:
        queue.enqueue(ACME, "ingest:md")


def test_pause_blocks_leasing_until_resume(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    assert telha("pause", "--scope", "acme").stdout == "paused: scope acme\n"
    assert telha("pause", "--kind", "ingest:md", "--actor", "bob").stdout == "paused: kind ingest:md in every scope\n"
    with open_queue() as queue:
        assert [pause.actor for pause in queue.paused()] == ["bob", "alice"]
        assert queue.lease_next_any(worker_id="w") is None
    assert telha("resume", "--kind", "ingest:md").stdout == "resumed: kind ingest:md in every scope\n"
    assert telha("resume", "--scope", ACME.tenant_id).stdout == f"resumed: scope {ACME.tenant_id}\n"
    with open_queue() as queue:
        assert queue.lease_next_any(worker_id="w") is not None


def test_paused_and_stats_list_pauses(telha: Telha) -> None:
    assert telha("paused").stderr == "nothing is paused\n"
    telha("pause", "--scope", "acme", "--kind", "ingest:md")
    for command in ("paused", "stats"):
        lines = telha(command).stdout.splitlines()
        assert lines[-2].split() == ["PAUSED", "SINCE", "FOR", "ENDS", "BY", "WHAT"]
        assert lines[-1].endswith("alice  kind ingest:md in scope acme")
        [document] = json.loads(telha(command, "--json").stdout)["paused"]
        assert document.pop("at") > 0
        assert document == {
            "scope": str(ACME.tenant_id), "scope_name": "acme", "kind": "ingest:md", "actor": "alice", "until": None
        }  # fmt: skip
    assert json.loads(telha("stats", "--scope", "system", "--json").stdout)["paused"] == []


def test_pause_and_resume_json(telha: Telha) -> None:
    document = json.loads(telha("pause", "--kind", "x", "--json").stdout)
    assert (document["scope"], document["scope_name"], document["kind"], document["actor"]) == (
        None,
        None,
        "x",
        "alice",
    )
    for resumed in (True, False):
        assert json.loads(telha("resume", "--kind", "x", "--json").stdout) == {"resumed": resumed}


@pytest.mark.parametrize(
    ("args", "target", "advice"),
    [
        (("--kind", "ingest"), "kind ingest in every scope", EXACT_KIND),
        (("--kind", "ingest:*"), "kind ingest:* in every scope", EXACT_KIND),
        (("--kind", "Ingest:MD", "--scope", "acme"), "kind Ingest:MD in scope acme", EXACT_KIND),
        (("--kind", "injest:md"), "kind injest:md in every scope", EXACT_KIND),
        (("--kind", "mail"), "kind mail in every scope", ""),
        (("--scope", "acne"), "scope acne", "; the scope is empty: did you mean acme?"),
        (("--scope", "system", "--kind", "ingest:md"), "kind ingest:md in scope system", ""),
    ],
)
def test_pause_without_matching_jobs_warns(telha: Telha, args: tuple[str, ...], target: str, advice: str) -> None:
    result = telha("pause", *args)
    assert (result.exit_code, result.stderr) == (0, f"warning: no job matches the pause of {target} yet{advice}\n")
    assert len(json.loads(telha("paused", "--json").stdout)["paused"]) == 1


def test_pause_with_matching_jobs_does_not_warn(telha: Telha) -> None:
    for args in (("--kind", "ingest:md"), ("--scope", "acme"), ("--kind", "ingest:md", "--scope", "acme")):
        assert telha("pause", *args).stderr == ""


def test_resume_without_pause_warns_and_target_is_required(telha: Telha) -> None:
    result = telha("resume", "--kind", "x")
    assert (result.exit_code, result.stdout, result.stderr) == (0, "", "not paused: kind x in every scope\n")
    for command in ("pause", "resume"):
        result = telha(command)
        assert result.exit_code == 2
        assert "specify a scope, a kind, or both" in result.stderr


def test_actor_falls_back_without_user_name(telha: Telha, monkeypatch: pytest.MonkeyPatch) -> None:
    def missing_user() -> str:
        raise KeyError("uid")

    monkeypatch.delenv("TELHA_ACTOR")
    monkeypatch.setattr("getpass.getuser", missing_user)
    assert json.loads(telha("pause", "--kind", "x", "--json").stdout)["actor"] == "telha"


@pytest.mark.quick
@pytest.mark.parametrize(
    ("pauses", "resumed", "exit_code", "remaining"),
    [
        (["--scope acme"], "--kind mail", 1, "--scope acme"),
        (["--scope acme --kind mail"], "--kind mail", 1, "--scope acme --kind mail"),
        (["--kind mail", "--scope acme --kind mail"], "--scope acme --kind mail", 1, "--kind mail"),
        (["--kind mail", "--scope acme"], "--kind mail", 0, "--scope acme"),
        (["--kind sms"], "--kind mail", 0, None),
    ],
)
def test_resume_names_the_pauses_that_remain(telha, open_queue, pauses, resumed, exit_code, remaining) -> None:
    open_queue().close()
    for words in pauses:
        telha("pause", *words.split())
    result = telha("resume", *resumed.split())
    assert result.exit_code == exit_code
    assert result.stderr.endswith(f"telha resume {remaining}\n") if remaining else "not paused" in result.stderr
