"""A dry run of an import reports the lines that the real run rejects."""

from __future__ import annotations

import json
import re
from uuid import UUID

import pytest

from telha_queue import Scope, Unique
from telha_queue.cli.line_reader import LineReader
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.cli.test_import_export import any_queue, config, load, queue
from tests.polling import wait_until

__all__ = ["any_queue", "config", "load", "queue"]

ACME = Scope.named("acme")


def old_id(number):
    return str(UUID(int=number))


def exported(number, *dependencies, is_waiting=True):
    ids = [old_id(other) for other in dependencies]
    source = {"job_id": old_id(number), "state": "pending", "depends_on": ids, "waits_for": ids * is_waiting}
    return {"kind": "x", "source": source}


def unique(key, on_conflict, kind="x", **fields):
    return {"kind": kind, "unique": {"key": key, "on_conflict": on_conflict}, **fields}


def keyed(key, kind="x", **fields):
    return {"kind": kind, "idempotency_key": key, **fields}


def rejected_lines(result):
    return sorted(int(number) for number in re.findall(r"^telha: line (\d+):", result.stderr, re.MULTILINE))


def test_dry_run_predicts_the_real_run(load, any_queue):
    dead = any_queue.cancel(ACME, any_queue.enqueue(ACME, "x", unique=Unique("released")).job_id)
    any_queue.enqueue(ACME, "x", unique=Unique("running"))
    any_queue.lease_next(ACME, worker_id="w")
    held = any_queue.enqueue(ACME, "x", b"a", idempotency_key="stored", unique=Unique("held"))
    cases = [
        (True, {"kind": "x", "depends_on": [str(held.job_id)]}),
        (False, {"kind": "x", "depends_on": [str(held.job_id)], "scope": "globex"}),
        (False, {"kind": "x", "depends_on": [old_id(99)]}),
        (True, keyed("stored", payload="a", depends_on=[old_id(99)])),
        (False, keyed("stored", payload="b")),
        (True, keyed("new")),
        (True, keyed("new")),
        (False, keyed("new", "y")),
        (True, keyed("new", "y", scope="globex")),
        (False, unique("held", "raise")),
        (True, unique("held", "return")),
        (False, unique("running", "coalesce")),
        (True, unique("released", "raise", idempotency_key="coalesced")),
        (False, unique("released", "raise")),
        (False, unique("released", "coalesce", "y")),
        (True, unique("released", "coalesce", payload="b")),
        (True, keyed("coalesced", payload="c")),
        (True, unique("released", "replace", "y")),
        (True, unique("released", "coalesce", "y")),
        (True, unique("dies", "raise", depends_on=[str(dead.job_id)], dependency_policy="cancel")),
        (True, unique("dies", "raise")),
        (True, exported(1, 2)),
        (True, exported(2)),
        (False, exported(3, 99)),
        (False, exported(4, 3)),
        (False, exported(5, 99, is_waiting=False)),
        (True, exported(6, held.job_id.int)),
        (False, exported(7, 8)),
        (False, exported(8, 7)),
    ]
    lines = [line for _, line in cases]
    expected = [number for number, (is_valid, _) in enumerate(cases, 1) if not is_valid]
    before = any_queue.list()
    for options in ((), ("--create",)):
        dry = load(lines, "--scope", "acme", "--json", "--dry-run", *options)
        assert rejected_lines(dry) == expected
    assert any_queue.list() == before
    real = load(lines, "--scope", "acme", "--json")
    counts = json.loads(real.stdout)
    assert json.loads(dry.stdout) == {"valid": counts.pop("created") + counts.pop("existed"), **counts}
    assert dry.exit_code == real.exit_code
    assert "line 8: the idempotency key belongs to the job of line 6," in dry.stderr
    pattern = re.sub(r"the\\ job\\ of\\ line\\ \d+", "job [-0-9a-f]+", re.escape(dry.stderr))
    assert re.fullmatch(pattern, real.stderr)


def test_dry_run_follows_what_earlier_lines_do_to_jobs(load, any_queue):
    def dependent(key, job, on_conflict="raise", **fields):
        return unique(key, on_conflict, depends_on=[str(job.job_id)], dependency_policy="cancel", **fields)

    dead = any_queue.cancel(ACME, any_queue.enqueue(ACME, "x").job_id)
    any_queue.enqueue(ACME, "x", b"a", idempotency_key="stored", unique=Unique("coalesced"))
    first, second = (any_queue.enqueue(ACME, "x", unique=Unique(key)) for key in ("first", "second"))
    cases = [
        (False, keyed("stored", payload="c")),
        (True, unique("coalesced", "coalesce", payload="b")),
        (True, keyed("stored", payload="c")),
        (False, keyed("stored", "y")),
        (True, unique("first", "replace")),
        (True, dependent("a", first)),
        (False, dependent("a", first, scope="globex")),
        (True, unique("a", "raise")),
        (False, unique("a", "raise")),
        (True, dependent("second", dead, "replace")),
        (True, unique("second", "raise")),
        (True, dependent("b", second)),
        (True, unique("b", "raise")),
        (True, exported(1) | dependent("c", dead)),
        (True, exported(2, 1) | unique("d", "raise", dependency_policy="cancel")),
        (True, unique("d", "raise")),
    ]
    expected = [number for number, (is_valid, _) in enumerate(cases, 1) if not is_valid]
    for options in (("--dry-run",), ()):
        assert rejected_lines(load([line for _, line in cases], "--scope", "acme", *options)) == expected


def test_dry_run_predicts_debouncing(load, any_queue):
    def debounced(key, kind="x", **fields):
        return {"kind": kind, "unique": {"key": key, "on_conflict": "debounce", "max_wait_secs": 60}, **fields}

    expired = any_queue.enqueue(ACME, "x", b"a", idempotency_key="old", unique=Unique("expired"), expires_secs=0.05)
    wait_until(lambda: any_queue.now_us() > expired.expires_at)
    cases = [
        (True, debounced("k", idempotency_key="first", delay_secs=5)),
        (False, keyed("first", payload="c")),
        (True, debounced("k", payload="b", delay_secs=5)),
        (True, keyed("first", payload="c")),
        (False, debounced("k", "y")),
        (False, unique("k", "debounce")),
        (True, debounced("expired", idempotency_key="new")),
        (False, keyed("new", "y")),
        (False, keyed("old", payload="c")),
    ]
    expected = [number for number, (is_valid, _) in enumerate(cases, 1) if not is_valid]
    for options in (("--dry-run",), ()):
        assert rejected_lines(load([line for _, line in cases], "--scope", "acme", *options)) == expected


@pytest.mark.quick
def test_queue_that_would_be_created_has_no_dependencies(load, path):
    lines = [exported(1, 99), exported(2, 99, is_waiting=False), exported(3, 2), keyed("k"), unique("k", "raise")]
    assert rejected_lines(load(lines, "--dry-run", "--create")) == [1, 2, 3]
    assert not path.exists()


def test_token_that_cannot_read_gets_no_false_rejections(load, queue, path, monkeypatch):
    job = queue.enqueue(ACME, "x")
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("producer", None, [Permission.ENQUEUE]))
    lines = [unique("k", "raise", idempotency_key="k", depends_on=[str(job.job_id)])]
    assert load(lines, "--scope", "acme", "--dry-run").stdout.startswith("1 valid, 0 rejected")


@pytest.mark.quick
def test_interrupted_dry_run_saves_no_id_map(load, queue, monkeypatch):
    batches = LineReader.batches

    def interrupted(*arguments):
        yield from batches(*arguments)
        raise KeyboardInterrupt

    monkeypatch.setattr(LineReader, "batches", interrupted)
    assert load([exported(1)], "--dry-run").stderr.splitlines()[0] == "stopped after line 1"
