"""`telha jobs enqueue`: what is stored, where, and what is said of it."""

from __future__ import annotations

import json
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

from click.testing import Result

from telha_queue.queue import Queue
from telha_queue.render.text import microseconds
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME = Scope.named("acme")


def test_an_enqueued_job_is_stored_as_the_options_say(telha: Telha, opened: Callable[..., Queue]) -> None:
    due = datetime.now(UTC) + timedelta(days=1)
    ran = telha(
        *("jobs", "enqueue", "ingest:md", "--create", "--payload", "größe", "--scope", "acme", "--priority", 7),
        *("--idempotency-key", "k1", "--max-attempts", 3, "--not-before", due.isoformat()),
    )
    with opened() as queue:
        job = queue.get(ACME, UUID(ran.stdout.strip()))
    assert (job.kind, job.priority, job.max_attempts, job.idempotency_key) == ("ingest:md", 7, 3, "k1")
    assert job.not_before == microseconds(due)


def test_a_payload_comes_from_an_argument_a_file_or_stdin(telha: Telha, tmp_path: Path) -> None:
    source = tmp_path / "payload"
    source.write_bytes(b"\x00\xff file")
    for words, stdin, payload in [
        (("--payload", "text"), None, b"text"),
        (("--payload-file", source), None, b"\x00\xff file"),
        (("--payload-file", "-"), b"\x00 stdin", b"\x00 stdin"),
    ]:
        job_id = telha("jobs", "enqueue", "x", "--create", *words, stdin=stdin).stdout.strip()
        assert telha("jobs", "show", job_id, "--payload").stdout_bytes == payload


def test_the_same_idempotency_key_gives_the_same_job_and_says_so(telha: Telha) -> None:
    words = "jobs", "enqueue", "x", "--scope", "acme", "--create", "--idempotency-key", "k"
    first, second = telha(*words), telha(*words)
    assert first.stdout == second.stdout
    assert (first.stderr, second.stderr) == ("created\n", "exists\n")


def test_a_job_that_is_put_into_no_scope_is_the_systems_and_that_is_said(telha: Telha) -> None:
    made = telha("jobs", "enqueue", "x", "--create", "--json")
    assert json.loads(made.stdout)["scope"] == "system"
    assert made.stderr == "in scope system; --scope says another\n"
    assert telha("jobs", "enqueue", "x", "--scope", "system").stderr == ""


def test_a_delay_has_one_name_and_its_short_form(telha: Telha) -> None:
    for option in ("--delay", "--delay-secs"):
        job_id = telha("jobs", "enqueue", "x", "--create", option, 3600).stdout.strip()
        for again in ("--delay", "--delay-secs"):
            assert telha("jobs", "reschedule", job_id, again, 7200).exit_code == 0
        made = json.loads(telha("jobs", "show", job_id, "--json").stdout)
        assert made["not_before"] - made["created_at"] >= 7200 * 1_000_000
