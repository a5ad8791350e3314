"""Record jobs that have died or are about to: `python -m tests.compat.stored_deaths`.

Release 0.5.0 wrote `stored/format_1_deaths`. Never regenerate it, or change these steps. It has a pending `on_dead`
job, a guard whose job is leased to a lost worker, a gather's row that notes a worker's death, and the setting
`purge_completed_after_secs`.
"""

from contextlib import suppress

from telha_queue import App, Flow, current_job
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker.leasing.reclaimer import Reclaimer
from tests.compat.stored_queue import ACME, STORED, write_recording

KEPT_SECS = 86_400


def declare(app, effects):
    """Return the workflow, and the task whose deaths are appended to `effects`."""

    @app.task
    def report(name: str) -> None:
        effects.append((name, current_job().death.error))

    @app.task(max_attempts=1, on_dead=report)
    def parse(name: str) -> None:
        raise ValueError(name)

    @app.task(max_attempts=1)
    def render() -> None:
        pass

    @app.workflow
    def survey(flow: Flow) -> str:
        [failure] = flow.gather("render", [render.spec()], partial=True)
        flow.wait("end")
        return str(failure)

    return survey, parse


def record(queue):
    app = App("unused")
    survey, parse = declare(app, [])
    queue.configure(purge_completed_after_secs=KEPT_SECS)
    queue.enqueue_many(ACME, [survey.spec()])
    run_due(queue, [survey.task])
    child = queue.lease_next(ACME, "render", worker_id="worker")
    Reclaimer(queue, True, None)._end_lease(child, "the worker died (signal SIGSEGV)")
    run_due(queue, app.tasks)
    queue.purge(ACME, [child.job_id])  # only the row can now explain the failure
    for name, lost_at in ("failed", None), ("crashed", "handled"):
        queue.enqueue_many(ACME, [parse.spec(name)])
        with suppress(WorkerLost):
            run_due(queue, [parse.task], lost_at=lost_at)


if __name__ == "__main__":
    write_recording(STORED / "format_1_deaths", record)
