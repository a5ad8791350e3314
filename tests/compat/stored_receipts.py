"""Record a directory with limits and each kind of receipt: `python -m tests.compat.stored_receipts`.

`stored/format_1_receipts` was written by release 99142fb. Never regenerate it.
"""

import json

from telha_queue import Exact, JobRecord, JobSpec, Lease
from tests.compat.stored_limits import add_limits
from tests.compat.stored_queue import ACME, STORED, as_json, lease, start, write_recording

RECORDING = STORED / "format_1_receipts"
SEQUENCE = 2**62
"""A timestamp far in the future, because receipts expire by the system clock."""


def first_lease(queue, kind):
    """The same token before and after the recorded call, as a resent call carries."""
    [job] = queue.list(ACME, kinds=Exact(kind)) + queue.list(ACME, kinds=Exact(kind), archived=True)
    return Lease(ACME, job.job_id, "worker", 1)


def transact(queue):
    with queue.transaction() as transaction:
        transaction.complete(first_lease(queue, "transacted"))
        transaction.enqueue(ACME, "follow-up", group="customer")
    return transaction.jobs


# If one of these ran again, it would change the queue, raise or return something else.
CALLS = {
    "enqueue": lambda queue: queue.enqueue(ACME, "enqueued", b"payload", group="customer"),
    "backlog": lambda queue: queue.enqueue_many(ACME, [JobSpec("bounded")] * 2, atomic=False),
    "lease": lambda queue: lease(queue, "leased"),
    "complete": lambda queue: queue.complete(first_lease(queue, "completed"), result=b"done"),
    "fail": lambda queue: queue.fail_many([(first_lease(queue, kind), "reset") for kind in ("failed", "completed")]),
    "transact": transact,
    "archive": lambda queue: queue.archive(ACME, [first_lease(queue, "archived").job_id]),
    "resume": lambda queue: queue.resume(ACME, "paused"),
}


def describe(result):
    if isinstance(result, list):
        return [describe(each) for each in result]
    if isinstance(result, JobRecord):
        return as_json([result.job_id, result.state, result.lease_generation, result.is_new])
    return as_json([type(result).__name__, vars(result)]) if isinstance(result, Exception) else result


def send(queue, name, *, is_retry):
    """Run a call as the owner of a shared queue does, in a slot of its own, and describe its result."""
    queue._engine.begin_call(name.encode().ljust(16), SEQUENCE, is_retry)
    try:
        return describe(CALLS[name](queue))
    finally:
        queue._engine.end_call()


def all_jobs(queue, fields):
    return as_json([[getattr(job, field) for field in fields] for job in queue.list() + queue.list(archived=True)])


def record(queue):
    add_limits(queue)
    for kind in ("completed", "failed", "transacted"):
        start(queue, kind)
    archived = queue.fail(start(queue, "archived"), "bad input", retryable=False)
    queue.enqueue(ACME, "leased")
    queue.pause(ACME, "paused")
    queue.set_limit("removed", kinds="bounded", waiting=1)
    results = {name: send(queue, name, is_retry=False) for name in CALLS}
    queue.remove_limit("removed")
    queue.retry(ACME, archived.job_id)
    fields = [name for name in dir(JobRecord) if not name.startswith("_")]
    fields.remove("last_error")  # derived from the events; after 99142fb, a retry clears it
    text = json.dumps({"results": results, "fields": fields, "jobs": all_jobs(queue, fields)})
    (RECORDING / "contents.json").write_text(text + "\n")


if __name__ == "__main__":
    write_recording(RECORDING, record)
