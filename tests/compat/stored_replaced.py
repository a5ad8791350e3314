"""Record jobs with the field `replaced_by`: `python -m tests.compat.stored_replaced`.

The release after 0.7.0 wrote `stored/format_1_replaced`. Never regenerate it, or change these steps. A leased job and
a dead one have each been replaced by a pending job of their kind.
"""

from telha_queue import Unique
from tests.compat.stored_queue import ACME, STORED, write_recording


def record(queue):
    for kind in "leased", "dead":
        unique = Unique(kind, until="leased", on_conflict="coalesce")
        queue.enqueue(ACME, kind, b"old", unique=unique)
        lease = queue.lease_next(ACME, kind, worker_id="worker")
        if kind == "dead":
            queue.fail(lease, "error", retryable=False)
        queue.enqueue(ACME, kind, b"new", unique=unique)


if __name__ == "__main__":
    write_recording(STORED / "format_1_replaced", record)
