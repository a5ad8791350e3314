"""`telha jobs enqueue`."""

from __future__ import annotations

import json
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

import pytest
from click.testing import Result

from telha_queue.queue import Queue
from telha_queue.render.text import microseconds
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME = Scope.named("acme")


def test_enqueue_stores_options(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    due = datetime.now(UTC) + timedelta(days=1)
    result = telha(
        *("jobs", "enqueue", "ingest:md", "--create", "--payload", "größe", "--scope", "acme", "--priority", 7),
        *("--idempotency-key", "k1", "--max-attempts", 3, "--not-before", due.isoformat()),
    )
    with open_queue() as queue:
        job = queue.get(ACME, UUID(result.stdout.strip()))
    assert (job.kind, job.priority, job.max_attempts, job.idempotency_key) == ("ingest:md", 7, 3, "k1")
    assert job.not_before == microseconds(due)


def test_payload_from_argument_file_or_stdin(telha: Telha, tmp_path: Path) -> None:
    source = tmp_path / "payload"
    source.write_bytes(b"\x00\xff file")
    for args, stdin, payload in [
        (("--payload", "text"), None, b"text"),
        (("--payload-file", source), None, b"\x00\xff file"),
        (("--payload-file", "-"), b"\x00 stdin", b"\x00 stdin"),
    ]:
        job_id = telha("jobs", "enqueue", "x", "--create", *args, stdin=stdin).stdout.strip()
        assert telha("jobs", "show", job_id, "--payload").stdout_bytes == payload


def test_repeated_idempotency_key_returns_existing_job(telha: Telha) -> None:
    args = "jobs", "enqueue", "x", "--scope", "acme", "--create", "--idempotency-key", "k"
    first, second = telha(*args), telha(*args)
    assert first.stdout == second.stdout
    assert (first.stderr, second.stderr) == ("created\n", "exists\n")


@pytest.mark.quick
def test_default_scope_is_system_with_notice(telha: Telha) -> None:
    result = telha("jobs", "enqueue", "x", "--create", "--json")
    assert json.loads(result.stdout)["scope"] == "system"
    assert result.stderr == "using scope system; pass --scope to choose another\n"
    assert telha("jobs", "enqueue", "x", "--scope", "system").stderr == ""


def test_delay_is_alias_of_delay_secs(telha: Telha) -> None:
    for option in ("--delay", "--delay-secs"):
        job_id = telha("jobs", "enqueue", "x", "--create", option, 3600).stdout.strip()
        for reschedule_option in ("--delay", "--delay-secs"):
            assert telha("jobs", "reschedule", job_id, reschedule_option, 7200).exit_code == 0
        result = json.loads(telha("jobs", "show", job_id, "--json").stdout)
        assert result["not_before"] - result["created_at"] >= 7200 * 1_000_000


def test_unique_key_conflict_policies(telha: Telha) -> None:
    args = "jobs", "enqueue", "x", "--scope", "acme", "--create", "--unique", "k"
    first, second = telha(*args, "--unique-until", "3600"), telha(*args, "--json")
    assert (first.stderr, second.stderr) == ("created\n", "exists\n")
    document = json.loads(second.stdout)
    assert (document["job_id"], document["is_new"], document["unique_key"]) == (first.stdout.strip(), False, "k")
    rejection = telha(*args, "--on-conflict", "raise")
    assert (rejection.exit_code, rejection.stdout) == (1, "")
    assert document["job_id"] in rejection.stderr
    new = telha(*args, "--unique-until", "leased", "--on-conflict", "replace")
    assert new.stderr == "created\n"
    assert "cancelled" in telha("jobs", "show", document["job_id"]).stdout
    assert "unique    k, until it is leased" in telha("jobs", "show", new.stdout.strip()).stdout
    assert telha(*args, "--unique-until", "soon").exit_code == 2
