"""Check that a workflow with 100,000 children is as quick to inspect as one with 1,000.

Each workflow waits in one gather. Half of its children are completed, and one in a hundred of those has died instead.
A result is the ratio of median times, as in `dashboard`. The workflow's page is fetched over loopback HTTP.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path

from bench import both_engines
from bench.dashboard import CONFIG, compare, fetch
from bench.load import Measurement, Options, wait_until_idle
from telha_queue import App, Flow
from telha_queue.app import WorkflowHandle
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.testing import run_due

SMALL_CHILDREN, LARGE_CHILDREN = 1000, 100_000
ROUND_JOBS = 500


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench trees", description=__doc__)
    return both_engines.run(_run, both_engines.parse_arguments(parser))


def half_finished(app: App, children: int) -> WorkflowHandle[int]:
    """Return a workflow that waits for the second half of its children."""

    @app.task("page")
    def page(number: int) -> int:
        return number

    @app.workflow("document")
    def document(flow: Flow) -> int:
        return sum(flow.gather("pages", [page.spec(number) for number in range(children)]))

    run, queue = document.enqueue(), app.queue
    run_due(queue, [document.task])
    for _ in range(children // 2 // ROUND_JOBS):
        leased = queue.lease_many(app.scope, ROUND_JOBS, kinds="page", worker_id="worker")
        queue.fail_many([(job, "bad deploy") for job in leased[::100]], retryable=False)
        del leased[::100]
        for job in leased:
            queue.complete(job, result=b"0")
    queue.reschedule(run.scope, run.job_id, delay_secs=0)  # it stores its counts, as a worker's counter would
    run_due(queue, [document.task])
    return run


def _run(engine: str, new_location: Callable[[], str], options: Options) -> Iterator[Measurement]:
    with ExitStack() as stack:
        runs, urls = [], []
        for children in (LARGE_CHILDREN // options.size(1, 20), SMALL_CHILDREN):
            app = stack.enter_context(closing(App(new_location(), config=CONFIG)))
            runs.append(run := half_finished(app, children))
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            settings = ServerSettings(grpc=None, http="127.0.0.1:0", anonymous=True)
            server = stack.enter_context(Server(app.queue, directory, settings))
            urls.append(f"{server.listeners[0].address}/jobs/{run.job_id}")
        wait_until_idle()
        yield compare("`counts()`", [run.counts for run in runs], options)
        yield compare("a page of `children()`", [run.children for run in runs], options)
        yield compare("the workflow's page", [partial(fetch, url) for url in urls], options)


if __name__ == "__main__":
    sys.exit(main())
