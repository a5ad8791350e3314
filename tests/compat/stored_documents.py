"""Record a workflow in the middle of a gather: `python -m tests.compat.stored_documents NAME`.

Its steps have long strings as arguments, its children are under a limit, and it has a deferred call. Never regenerate
these recordings, or change these steps.

- `stored/format_1_documents` and `stored/postgres_4_documents`: written by 0.4.0 (144b3ad6).
- `stored/format_1_checksums`: written by 0.5.0. It also has the steps' checksums and a `telha-sample` wake job.
"""

import sys

from telha_queue import App, Flow
from telha_queue.testing import run_due
from telha_queue.worker import Released
from tests.compat.stored_queue import ACME, STORED, write_recording
from tests.compat.stored_workflows import write_schema


def declare(app, effects, postponed_pages=()):
    """Return the workflow. Its steps, children and clean-up append to `effects`."""

    def measure(text: str) -> int:
        effects.append("measure")
        return len(text)

    @app.task
    def square(page: int) -> int:
        if page in postponed_pages:
            raise Released(60)
        effects.append(page)
        return page * page

    @app.task
    def close() -> None:
        effects.append("close")

    @app.workflow
    def indexing(flow: Flow) -> list[int]:
        flow.defer("close", close.spec())
        lengths = [flow.step("measure", measure, "é" * length) for length in (90_000, 90_001)]
        return lengths + flow.gather("pages", [square.options(group="manual").spec(page) for page in range(4)])

    return indexing


def record(queue):
    app = App("unused")
    queue.set_limit("pages", kinds="square", by="group", running=1)
    queue.enqueue_many(ACME, [declare(app, [], postponed_pages=(2, 3)).spec()])
    run_due(queue, app.tasks)


if __name__ == "__main__":
    write = write_schema if sys.argv[1].startswith("postgres") else write_recording
    write(STORED / sys.argv[1], record)
