"""Record an SST file with `telha.tombstones.range.*`: `python -m tests.compat.stored_range_tombstones`.

Release 0.6.0 wrote `stored/format_1_range_tombstones`. Never regenerate it. One file has the rows of three jobs, and a
later one has the range tombstone from the purge of the second.
"""

from telha_queue.data import STEPS_FAMILY
from tests.compat.stored_queue import ACME, STORED, write_recording


def record(queue):
    for kind, rows in ("before", 1), ("purged", 2500), ("after", 1):
        prefix = ACME.key + queue.enqueue(ACME, kind).job_id.bytes
        for row in range(rows):
            with queue.transaction() as tx:
                tx.put(STEPS_FAMILY, prefix + row.to_bytes(4), kind.encode())
    purged = queue.complete(queue.lease_next(ACME, "purged", worker_id="worker"))
    queue.reopen()  # flushes the WAL
    queue.purge(ACME, [purged.job_id])
    queue.reopen()


if __name__ == "__main__":
    write_recording(STORED / "format_1_range_tombstones", record)
