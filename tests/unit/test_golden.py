"""Golden records: all must stay readable, and the current encoder must reproduce the current ones byte for byte.

Each file in golden/ was generated once, as format version 1 gained fields:

- record_v1.json: before headers.
- record_v1_headers.json: with headers, before the optional trailing fields (the tail).
- record_v1_tail.json: with the tail, before the uniqueness and dependency fields.
- record_v1_links.json: with those fields, before the group.
- record_v1_group.json: with the group, before the cost.
- record_v1_cost.json: with the cost, before `replaced_by`.
- record_v1_replaced.json: all current fields.

A failure here means that the format has changed; see docs/internals/format.md. Never regenerate a file to make a test
pass. The keys of JOBS must match the names in those files.
"""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from samples import NOW, fresh, leased

from telha_queue._internal._codec import JobRecord, decode_key, decode_record, encode_key, encode_record
from telha_queue.job import JobEvent, JobState
from telha_queue.model.record import ExtendedEvent
from telha_queue.scope import Scope
from tests import reference_codec as reference

pytestmark = pytest.mark.quick

GOLDEN_DIR = Path(__file__).parent / "golden"
ORIGINAL = json.loads((GOLDEN_DIR / "record_v1.json").read_text())
HEADERS = json.loads((GOLDEN_DIR / "record_v1_headers.json").read_text())
TAIL = json.loads((GOLDEN_DIR / "record_v1_tail.json").read_text())
LINKS = json.loads((GOLDEN_DIR / "record_v1_links.json").read_text())
GROUP = json.loads((GOLDEN_DIR / "record_v1_group.json").read_text())
COST = json.loads((GOLDEN_DIR / "record_v1_cost.json").read_text())
REPLACED = json.loads((GOLDEN_DIR / "record_v1_replaced.json").read_text())
# These samples put placeholder future fields at positions that the tail has since taken.
del HEADERS["later fields"], TAIL["later fields"], LINKS["later fields"], GROUP["later fields"], COST["later fields"]
CURRENT = HEADERS | TAIL | LINKS | GROUP | COST | REPLACED

STATS_EVENTS = tuple(JobEvent(NOW + at, "stats", f"page {at}") for at in range(256))

JOBS = {
    "fresh": (Scope.SYSTEM, fresh()),
    "gated": (
        Scope.named("acme"),
        fresh(not_before=NOW + 60_000_000, idempotency_key="doc-7/é", max_attempts=3, priority=0),
    ),
    "leased": (
        Scope.named("acme"),
        leased(
            lease_generation=2**64 - 1,
            attempts=2,
            crashes=1,
            continuation=b"page 7",
            events=(*leased().events, JobEvent(NOW + 2, "extended", None, 3, NOW + 9)),
        ),
    ),
    "full trail": (
        Scope.named("acme"),
        leased(events=(JobEvent(NOW, "enqueued"), *STATS_EVENTS), events_dropped=2**32),
    ),
    "payload aside": (Scope.named("acme"), fresh(payload=None, payload_bytes=1_048_576, kind="k" * 128)),
    "dead": (
        Scope.named("acme"),
        fresh(
            state=JobState.DEAD,
            attempts=5,
            crashes=5,
            lease_generation=5,
            dead_reason="poison",
            reaped_worker_id="w1",
            priority=255,
            created_at=2**63 - 1,
        ),
    ),
    "headers": (
        Scope.named("acme"),
        leased(headers=("traceparent", "00-4bf92f3577b34da6-00f067aa0ba902b7-01", "empty", "", "tenänt", "Zoë" * 20)),
    ),
    "expiring": (Scope.named("acme"), leased(expires_at=2**63 - 1, priority=0)),
    "progress": (Scope.named("acme"), leased(progress=1_000_000, progress_text="Seite 7 of 9: é")),
    "resumable": (Scope.named("acme"), fresh(durable_continuation=b"page 7", attempts=2)),
    "result": (
        Scope.named("acme"),
        fresh(state=JobState.COMPLETED, lease_generation=1, progress=0, result=b"\0" * 300, result_bytes=300),
    ),
    "result aside": (
        Scope.named("acme"),
        fresh(state=JobState.COMPLETED, lease_generation=1, result_bytes=1_048_576),
    ),
    "unique": (Scope.named("acme"), fresh(unique_key="doc-7/é", unique_until=2)),
    "held": (
        Scope.named("acme"),
        fresh(
            not_before=2**63 - 1,
            depends_on=bytes(range(32)),
            dependency_policy=0,
            waits_for=bytes(range(16, 32)),
            held_not_before=NOW + 60_000_000,
        ),
    ),
    "depended on": (Scope.named("acme"), leased(has_dependents=1)),
    "group": (Scope.named("acme"), fresh(group="São Paulo")),
    "cost": (Scope.named("acme"), fresh(cost=10**12)),
    "free": (Scope.named("acme"), leased(group="g", cost=0)),
    "replaced": (Scope.named("acme"), leased(replaced_by="0199c82c-c07b-71c8-8000-00000000303a")),
    "cancelled before due": (
        Scope.named("acme"),
        fresh(state=JobState.DEAD, dead_reason="cancelled", not_before=NOW + 60_000_000),
    ),
    "later fields": (
        Scope.named("acme"),
        fresh(
            state=JobState.COMPLETED,
            events=(ExtendedEvent.of((NOW, "enqueued", None, 1, NOW, "host-7", (1, b"x"))),),
            extra=("tag", None, True, -(2**63), (2**64 - 1, (b"", "é"))),
        ),
    ),
}


def test_every_golden_job_is_tested():
    assert list(CURRENT) == list(JOBS)
    assert set(ORIGINAL) == set(HEADERS) - {"headers"}


@pytest.mark.parametrize("name", JOBS)
def test_encoding_matches_golden_bytes(name):
    scope, fields = JOBS[name]
    key = encode_key(scope.key, fields.state, fields.priority, fields.created_at, fields.job_id)
    for encode in (encode_record, reference.encode):
        assert {"key": key.hex(), "value": encode(fields).hex()} == CURRENT[name]


@pytest.mark.parametrize(
    ("name", "golden"),
    [item for file in (ORIGINAL, HEADERS, TAIL, LINKS, GROUP, COST, REPLACED) for item in file.items()],
)
def test_golden_bytes_decode(name, golden):
    scope, fields = JOBS[name]
    key, value = bytes.fromhex(golden["key"]), bytes.fromhex(golden["value"])
    assert decode_record(value) == reference.decode(value) == fields
    assert decode_key(key) == (scope.key, fields.state, fields.priority, fields.created_at, fields.job_id)
    assert JobRecord(key, value).scope == scope
