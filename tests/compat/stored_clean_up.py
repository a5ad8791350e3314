"""Record a workflow whose clean-up must wait for a cancelled handler: `python -m tests.compat.stored_clean_up`.

Release 0.4.0 wrote `stored/format_1_clean_up`. Never regenerate it, or change these steps. Both losers of a race have a
row `g`, because a restart has discarded their step. Only the first has stopped, and has a row `h`.
"""

from telha_queue import App, Flow
from telha_queue.testing import run_due
from telha_queue.worker.leasing.stop_reports import report_stop
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "format_1_clean_up"


def declare(app, effects):
    """Return the workflow. Its clean-up appends to `effects`."""

    @app.task
    def slow() -> None:
        pass

    @app.task
    def fast() -> None:
        pass

    @app.task
    def close() -> None:
        effects.append("close")

    @app.workflow
    def race(flow: Flow, has_raced: bool) -> str:
        flow.defer("close", close.spec())
        if not has_raced:
            flow.first("any", [slow.spec(), slow.spec(), fast.spec()])
            flow.restart(race.spec(True))
        return flow.wait("end", str)

    return race


def record(queue):
    app = App("unused")
    race = declare(app, [])
    queue.enqueue_many(ACME, [race.spec(False)])
    run_due(queue, [race.task])
    stopped, _ = queue.lease_many(ACME, 2, "slow", worker_id="worker")
    run_due(queue, app.tasks)
    report_stop(queue, stopped, stopped.lease_generation, is_workflow=False)
    run_due(queue, app.tasks)


if __name__ == "__main__":
    write_recording(RECORDING, record)
