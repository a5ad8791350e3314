"""Record a postponed guard and a postponed block: `python -m tests.compat.stored_postponed`.

Release 0.6.0 wrote `stored/format_1_postponed`. Never regenerate it. The guarded job has died of a crash. Only a worker
on PostgreSQL postpones a block, but its rows are the same in a copy of that queue.
"""

from contextlib import suppress

from telha_queue import App, JobSpec, JobState, Unique
from telha_queue.facade.postponed_blocks import with_jobs_postponed
from telha_queue.testing import WorkerLost, run_due
from telha_queue.transaction import Transaction
from tests.compat import stored_deaths
from tests.compat.stored_queue import ACME, STORED, write_recording


def record(queue):
    def commit_postponed(work):
        queue._commit(with_jobs_postponed(work, charge.job_id, queue.now_us()), False)
        return None, []

    _, parse = stored_deaths.declare(App("unused"), [])
    queue.enqueue_many(ACME, [parse.spec("crashed"), JobSpec("charge"), JobSpec("blocker")])
    queue.set_limit("backlog", scope=ACME, waiting=1)
    with suppress(WorkerLost):
        run_due(queue, [parse.task], lost_at="leased")
    queue.reclaim(*queue.list(state=JobState.LEASED))
    charge = queue.lease_next(ACME, "charge", worker_id="worker")
    mail = JobSpec("mail", b"\xff", priority=3, headers={"to": "ana"}, unique=Unique("daily", 60))
    with Transaction(commit_postponed, queue.now_us, queue.config.max_payload_bytes) as tx:
        tx.complete(charge)
        tx.enqueue_many(ACME, [mail, JobSpec("audit", depends_on=[mail])])


if __name__ == "__main__":
    write_recording(STORED / "format_1_postponed", record)
