"""A sample store, and corruptions of it that each violate an invariant in docs/internals/format.md."""

from __future__ import annotations

from telha_queue.config import QueueConfig
from telha_queue.job import JobState, Unique
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.reference_codec import decode, encode

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
OS_CONFIG = QueueConfig(durability="os")
LARGE_VALUE = b"y" * 5000


def populate(path, clock):
    """Create seven jobs that cover every state and two scopes, and return them.

    Jobs 0 and 3 have idempotency keys, 1 and 3 have payload rows, and 3 has a result row. Job 2 has a unique key,
    4 and 5 expire, and 6 depends on 1.
    """
    with Queue.open(path, OS_CONFIG, clock) as queue:
        jobs = [
            queue.enqueue(ACME, "a", idempotency_key="k0"),
            queue.enqueue(ACME, "b", LARGE_VALUE),
            queue.enqueue(GLOBEX, "c", priority=7, unique=Unique("u2")),
            queue.enqueue(GLOBEX, "d", LARGE_VALUE, idempotency_key="k3"),
            queue.enqueue(ACME, "e", expires_secs=3600),
        ]
        jobs += [queue.enqueue(GLOBEX, "f", expires_secs=60)]
        jobs += [queue.enqueue(ACME, "g", depends_on=[jobs[1]])]
        for kind in "bde":
            lease = queue.lease_next_any(kind, worker_id="w")
            if kind == "d":
                queue.complete(lease, result=LARGE_VALUE)
            if kind == "e":
                queue.fail(lease, "boom", retryable=False)
        return [queue.find(job.job_id) for job in jobs]


def idempotency_row(job):
    return job.key[:32] + job.idempotency_key.encode()


def expiry_row(job):
    return job.expires_at.to_bytes(8, "big") + job.job_id.bytes


def link_row(dependency, job_id):
    return b"\1" + dependency.job_id.bytes + job_id


def key_in_state(job, state):
    return job.key[:32] + bytes([state]) + job.key[33:]


def key_in_other_scope(job):
    return GLOBEX.key + job.key[32:]


def with_record(job, **changes):
    return encode(decode(job.value)._replace(**changes))


def archive(ldb, job, value=None):
    """Move a job's row to the archive column family."""
    ldb.delete("jobs", job.key)
    ldb.put("archive", job.key, job.value if value is None else value)


UNIQUE_ROW = GLOBEX.key + b"u2"
UNKNOWN_ID = bytes.fromhex("0190a0a0a0a07abc9def0123456789ab")

# label: (corrupt(ldb, jobs), expected findings, findings that a repair fixes)
CASES = {
    "id row missing": (lambda ldb, j: ldb.delete("ids", j[1].job_id.bytes), ["id_missing"], ["id_missing"]),
    "id row truncated": (lambda ldb, j: ldb.put("ids", j[0].job_id.bytes, b"short"), ["id_wrong"], ["id_wrong"]),
    "id row with wrong location": (
        lambda ldb, j: ldb.put("ids", j[3].job_id.bytes, bytes(41)),
        ["id_wrong"],
        ["id_wrong"],
    ),
    "id row of unknown job": (lambda ldb, j: ldb.put("ids", UNKNOWN_ID, bytes(41)), ["id_orphan"], ["id_orphan"]),
    "id row with malformed key": (lambda ldb, j: ldb.put("ids", b"x", bytes(41)), ["id_orphan"], ["id_orphan"]),
    "idempotency row missing": (
        lambda ldb, j: ldb.delete("idempotency", idempotency_row(j[0])),
        ["key_missing"],
        ["key_missing"],
    ),
    "idempotency row truncated": (
        lambda ldb, j: ldb.put("idempotency", idempotency_row(j[0]), b"short"),
        ["key_wrong"],
        ["key_wrong"],
    ),
    "idempotency row points to unknown job": (
        lambda ldb, j: ldb.put("idempotency", idempotency_row(j[3]), UNKNOWN_ID),
        ["key_wrong"],
        ["key_wrong"],
    ),
    "idempotency row points to job without key": (
        lambda ldb, j: ldb.put("idempotency", idempotency_row(j[0]), j[2].job_id.bytes),
        ["key_wrong"],
        ["key_wrong"],
    ),
    "duplicate idempotency key": (
        lambda ldb, j: ldb.put("jobs", j[4].key, with_record(j[4], idempotency_key="k0")),
        ["key_shared"],
        [],
    ),
    "idempotency row of unknown job": (
        lambda ldb, j: ldb.put("idempotency", ACME.key + b"k9", UNKNOWN_ID),
        ["key_orphan"],
        ["key_orphan"],
    ),
    "idempotency row of job with different key": (
        lambda ldb, j: ldb.put("idempotency", ACME.key + b"k9", j[0].job_id.bytes),
        ["key_orphan"],
        ["key_orphan"],
    ),
    "idempotency row of another scope": (
        lambda ldb, j: ldb.put("idempotency", GLOBEX.key + b"k0", j[0].job_id.bytes),
        ["key_orphan"],
        ["key_orphan"],
    ),
    "idempotency row with malformed key": (
        lambda ldb, j: ldb.put("idempotency", b"x", UNKNOWN_ID),
        ["key_orphan"],
        ["key_orphan"],
    ),
    "payload missing": (lambda ldb, j: ldb.delete("payloads", j[1].job_id.bytes), ["payload_missing"], []),
    "payload truncated": (
        lambda ldb, j: ldb.put("payloads", j[1].job_id.bytes, LARGE_VALUE[1:]),
        ["payload_wrong"],
        [],
    ),
    "payload of unknown job": (
        lambda ldb, j: ldb.put("payloads", UNKNOWN_ID, b"p"),
        ["payload_orphan"],
        ["payload_orphan"],
    ),
    "payload row for inline payload": (
        lambda ldb, j: ldb.put("payloads", j[0].job_id.bytes, b"p"),
        ["payload_orphan"],
        ["payload_orphan"],
    ),
    "result missing": (lambda ldb, j: ldb.delete("results", j[3].job_id.bytes), ["result_missing"], []),
    "result truncated": (lambda ldb, j: ldb.put("results", j[3].job_id.bytes, LARGE_VALUE[1:]), ["result_wrong"], []),
    "result of unknown job": (
        lambda ldb, j: ldb.put("results", UNKNOWN_ID, b"r"),
        ["result_orphan"],
        ["result_orphan"],
    ),
    "result of unfinished job": (
        lambda ldb, j: ldb.put("results", j[0].job_id.bytes, b"r"),
        ["result_orphan"],
        [],
    ),
    "result with malformed key": (lambda ldb, j: ldb.put("results", b"x", b"r"), ["result_orphan"], ["result_orphan"]),
    "payload with malformed key": (
        lambda ldb, j: ldb.put("payloads", b"x", b"p"),
        ["payload_orphan"],
        ["payload_orphan"],
    ),
    "expiry missing": (lambda ldb, j: ldb.delete("expiries", expiry_row(j[5])), ["expiry_missing"], ["expiry_missing"]),
    "expiry with wrong timestamp": (
        lambda ldb, j: ldb.put("expiries", bytes(8) + j[5].job_id.bytes, b""),
        ["expiry_orphan"],
        ["expiry_orphan"],
    ),
    "expiry of a job that never expires": (
        lambda ldb, j: ldb.put("expiries", bytes(8) + j[0].job_id.bytes, b""),
        ["expiry_orphan"],
        ["expiry_orphan"],
    ),
    "expiry of unknown job": (
        lambda ldb, j: ldb.put("expiries", bytes(8) + UNKNOWN_ID, b""),
        ["expiry_orphan"],
        ["expiry_orphan"],
    ),
    "expiry with malformed key": (lambda ldb, j: ldb.put("expiries", b"x", b""), ["expiry_orphan"], ["expiry_orphan"]),
    "pause without scope or kind": (
        lambda ldb, j: ldb.put("default", b"pause:\0", bytes(8)),
        ["pause_wrong"],
        ["pause_wrong"],
    ),
    "pause with truncated scope": (
        lambda ldb, j: ldb.put("default", b"pause:\1" + ACME.key[:31], bytes(8)),
        ["pause_wrong"],
        ["pause_wrong"],
    ),
    "pause with invalid UTF-8": (
        lambda ldb, j: ldb.put("default", b"pause:\0\xff", bytes(8)),
        ["pause_wrong"],
        ["pause_wrong"],
    ),
    "timed pause truncated": (
        lambda ldb, j: ldb.put("default", b"timed:\0zzz", bytes(15)),
        ["pause_wrong"],
        ["pause_wrong"],
    ),
    "pause with invalid timestamp": (
        lambda ldb, j: ldb.put("default", b"pause:\0zzz", b"\xff" * 8),
        ["pause_wrong"],
        ["pause_wrong"],
    ),
    "record truncated": (lambda ldb, j: ldb.put("jobs", j[0].key, j[0].value[:-1]), ["job_record"], []),
    "record and key disagree": (
        lambda ldb, j: ldb.put("jobs", j[0].key, with_record(j[0], priority=3)),
        ["job_record"],
        [],
    ),
    "record of a newer release": (
        lambda ldb, j: ldb.put("jobs", j[2].key, b"\2" + j[2].value[1:]),
        ["job_version"],
        [],
    ),
    "job in two states": (
        lambda ldb, j: ldb.put("jobs", key_in_state(j[0], 2), with_record(j[0], state=JobState.COMPLETED)),
        ["job_twice"],
        [],
    ),
    "job both live and archived": (lambda ldb, j: ldb.put("archive", j[3].key, j[3].value), ["job_twice"], []),
    "job in the archive in another state": (
        lambda ldb, j: ldb.put("archive", key_in_state(j[0], 4), with_record(j[0], state=JobState.DEAD)),
        ["job_twice"],
        [],
    ),
    "pending job in the archive": (lambda ldb, j: archive(ldb, j[0]), ["job_key", "key_orphan", "id_orphan"], []),
    "archived record truncated": (lambda ldb, j: archive(ldb, j[3], j[3].value[:-1]), ["job_record"], []),
    "key too short in the archive": (lambda ldb, j: ldb.put("archive", b"x", b"y"), ["job_key"], []),
    "id row of an archived job missing": (
        lambda ldb, j: (archive(ldb, j[3]), ldb.delete("ids", j[3].job_id.bytes)),
        ["id_missing"],
        ["id_missing"],
    ),
    "idempotency row of an archived job points to unknown job": (
        lambda ldb, j: (archive(ldb, j[3]), ldb.put("idempotency", idempotency_row(j[3]), UNKNOWN_ID)),
        ["key_wrong"],
        ["key_wrong"],
    ),
    "payload of an archived job truncated": (
        lambda ldb, j: (archive(ldb, j[3]), ldb.put("payloads", j[3].job_id.bytes, LARGE_VALUE[1:])),
        ["payload_wrong"],
        [],
    ),
    "job in two scopes": (lambda ldb, j: ldb.put("jobs", key_in_other_scope(j[0]), j[0].value), ["job_twice"], []),
    "job key too short": (lambda ldb, j: ldb.put("jobs", j[0].key[:20], j[0].value), ["job_key"], []),
    "job key with scope only": (lambda ldb, j: ldb.put("jobs", j[0].key[:32], j[0].value), ["job_key"], []),
    "job key too long": (lambda ldb, j: ldb.put("jobs", j[0].key + b"\0", j[0].value), ["job_key"], []),
    "reserved state": (lambda ldb, j: ldb.put("jobs", key_in_state(j[0], 3), j[0].value), ["job_key"], []),
    "unknown state": (lambda ldb, j: ldb.put("jobs", key_in_state(j[4], 255), j[4].value), ["job_key"], []),
    "unique row missing": (lambda ldb, j: ldb.delete("unique", UNIQUE_ROW), ["unique_missing"], ["unique_missing"]),
    "unique row truncated": (lambda ldb, j: ldb.put("unique", UNIQUE_ROW, b"x"), ["unique_wrong"], ["unique_wrong"]),
    "unique row points to unknown job": (
        lambda ldb, j: ldb.put("unique", UNIQUE_ROW, UNKNOWN_ID),
        ["unique_wrong"],
        ["unique_wrong"],
    ),
    "unique row points to job without key": (
        lambda ldb, j: ldb.put("unique", UNIQUE_ROW, j[5].job_id.bytes),
        ["unique_wrong"],
        ["unique_wrong"],
    ),
    "unique row of unknown job": (
        lambda ldb, j: ldb.put("unique", ACME.key + b"u9", UNKNOWN_ID),
        ["unique_orphan"],
        ["unique_orphan"],
    ),
    "unique row of another scope": (
        lambda ldb, j: ldb.put("unique", ACME.key + b"u2", j[2].job_id.bytes),
        ["unique_orphan"],
        ["unique_orphan"],
    ),
    "unique row with malformed key": (
        lambda ldb, j: ldb.put("unique", b"x", UNKNOWN_ID),
        ["unique_orphan"],
        ["unique_orphan"],
    ),
    "scope name mismatch": (
        lambda ldb, j: ldb.put("default", b"scope:" + ACME.key, b"globex"),
        ["name_wrong"],
        ["name_wrong"],
    ),
    "setting out of range": (lambda ldb, j: ldb.put("default", b"setting:max_attempts", b"0"), ["setting_wrong"], []),
    "steps of unknown job": (
        lambda ldb, j: ldb.put("data", b"\x0btelha.steps" + ACME.key + UNKNOWN_ID + b"1", b"step"),
        ["steps_orphan"],
        ["steps_orphan"],
    ),
    "scope name with malformed key": (
        lambda ldb, j: ldb.put("default", b"scope:x", b"acme"),
        ["name_wrong"],
        ["name_wrong"],
    ),
    **{
        name: (lambda ldb, j, row=row: ldb.put("default", *row), ["limit_wrong"], ["limit_wrong"])
        for name, row in {
            "limit truncated": (b"limit:crm", bytes(10)),
            "weight of zero": (b"weight:" + ACME.key, bytes(2)),
            "weight with malformed key": (b"weight:x", b"\0\3"),
            "start without a time": (b"start:crm\0", b"mail"),
            "budget of zero": (b"budget:crm", bytes(16)),
            "override truncated": (b"override:crm\0mail", bytes(40)),
            "cost without an amount": (b"cost:crm\0" + bytes(32), b"mail"),
            "cooldown without a time": (b"cooldown:crm\0", b"mail"),
        }.items()
    },
    "clock truncated": (lambda ldb, j: ldb.put("default", b"clock", b"short"), ["clock_wrong"], ["clock_wrong"]),
    "clock out of range": (lambda ldb, j: ldb.put("default", b"clock", b"\xff" * 8), ["clock_wrong"], ["clock_wrong"]),
    "link missing": (
        lambda ldb, j: ldb.delete("links", link_row(j[1], j[6].job_id.bytes)),
        ["link_missing"],
        ["link_missing"],
    ),
    "link to unknown job": (
        lambda ldb, j: ldb.put("links", link_row(j[0], UNKNOWN_ID), b""),
        ["link_orphan"],
        ["link_orphan"],
    ),
    "link from wrong dependency": (
        lambda ldb, j: ldb.put("links", link_row(j[0], j[6].job_id.bytes), b""),
        ["link_orphan"],
        ["link_orphan"],
    ),
    "link with malformed key": (lambda ldb, j: ldb.put("links", b"x", b""), ["link_orphan"], ["link_orphan"]),
    "dependency without has_dependents flag": (
        lambda ldb, j: ldb.put("jobs", j[1].key, with_record(j[1], has_dependents=None)),
        ["wait_lost"],
        ["wait_lost"],
    ),
}
