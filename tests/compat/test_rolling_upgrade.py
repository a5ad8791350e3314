"""Processes of the previous release and of this one share a queue in PostgreSQL."""

import json
import os
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import JobState, connect
from tests.compat.released_code import ROOT, build_release
from tests.compat.rolling_worker import CONFIG, SCOPE
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres.schemas import assert_fully_upgraded

pytestmark = pytest.mark.timeout(600)

SET_UP = """
import sys, telha_queue
with telha_queue.connect(sys.argv[1]) as queue:
    queue.set_limit("one", kinds=["first", "second"], by="group", running=1, rate=(100_000, 1))
    queue.keep_changes(1_000_000)
"""


@pytest.fixture(scope="module")
def old():
    return build_release()


class Process:
    def __init__(self, stack, code, url, output):
        self.code, self.output = code, output
        command = [sys.executable, Path(__file__).with_name("rolling_worker.py"), url, output.name]
        with output.open("w") as file:
            child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=file, env=environment(code))
        self.child = stack.enter_context(child)

    def events(self, name):
        events = map(json.loads, self.output.read_text().split("\n")[:-1])
        return [value for event, *values in events if event == name for value in values]

    def wait_for_progress(self):
        goal = len(self.events("enqueued")) + 60
        wait_until(lambda: self.child.poll() is not None or len(self.events("enqueued")) >= goal, poll_secs=0.05)
        assert self.child.poll() is None

    def stop(self):
        self.child.stdin.close()
        assert self.child.wait(TIMEOUT_SECS) == 0
        assert self.events("started") == [str(self.code / "telha_queue" / "__init__.py")]
        assert self.events("ran")


def environment(code):
    return {**os.environ, "PYTHONPATH": str(code), "PYTHONSAFEPATH": "1"}


@pytest.mark.parametrize("endpoint", ["postgres", "pgbouncer"])
def test_releases_work_side_by_side(request, old, postgres, postgres_schema, tmp_path, endpoint):
    url, processes = request.getfixturevalue(endpoint).url(schema=postgres_schema), []

    def start(code):
        processes.append(Process(stack, code, url, tmp_path / f"process-{len(processes)}"))
        for process in processes:
            if process.child.returncode is None:
                process.wait_for_progress()

    subprocess.run([sys.executable, "-c", SET_UP, url], env=environment(old), check=True)
    with ExitStack() as stack:
        start(old)
        start(old)
        start(ROOT)
        processes[0].stop()
        start(old)
        start(ROOT)
        wait_until(lambda: not postgres.execute("SELECT 1 FROM pg_stat_progress_create_index"))
        for process in processes[1:]:
            process.stop()
    ran = Counter(job_id for process in processes for job_id in process.events("ran"))
    with connect(url, config=CONFIG) as queue:

        def drain():
            queue.reap_expired()
            while job := queue.lease_next(SCOPE, worker_id="last"):
                ran[str(queue.complete(job).job_id)] += 1
            return not queue.list(state=JobState.PENDING) + queue.list(state=JobState.LEASED)

        wait_until(drain)
        assert ran == Counter(job_id for process in processes for job_id in process.events("enqueued"))
        check_order(queue, len(ran))
        assert not queue.fsck().findings
    assert_fully_upgraded(postgres, postgres_schema)


def check_order(queue, jobs):
    """Replay the change feed: a group runs one job at a time, and a job runs after its dependency."""
    running, completed, cursor = {}, set(), 0
    while (page := queue.changes(cursor)).changes:
        cursor = page.after
        for change in page.changes:
            job = queue.get(SCOPE, change.job_id)
            if change.state == JobState.LEASED and job.group:
                assert running.setdefault(job.group, job.job_id) == job.job_id
                assert completed.issuperset(job.depends_on)
            elif change.state == JobState.COMPLETED:
                completed.add(job.job_id)
                running.pop(job.group, None)
    assert len(completed) == jobs
