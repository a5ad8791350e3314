"""Record a dismissed guard: `python -m tests.compat.stored_dismissal`.

Release 0.5.0 wrote `stored/format_1_dismissal`. Never regenerate it, or change these steps. It has a dead job and its
pending guard. The `on_dead` job is purged, so only the guard's header prevents a second one.
"""

from telha_queue import App, Failure
from telha_queue.testing import run_due
from telha_queue.worker.reactions import store_failure
from tests.compat.stored_deaths import declare
from tests.compat.stored_queue import ACME, STORED, write_recording


def record(queue):
    app = App("unused")
    _, parse = declare(app, [])
    queue.enqueue_many(ACME, [parse.spec("failed")])
    store_failure(queue, parse.task.limits.on_dead, Failure(queue.lease_next(ACME, worker_id="worker"), "unreadable"))
    [reaction] = run_due(queue, [task for task in app.tasks if task.kind == "report"])
    queue.purge(ACME, [reaction.job_id])


if __name__ == "__main__":
    write_recording(STORED / "format_1_dismissal", record)
