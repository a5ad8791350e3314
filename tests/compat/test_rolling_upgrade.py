"""Processes of an earlier release and of this one share a queue before, during and after its upgrade."""

import json
import os
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import JobState, connect
from telha_queue.postgres import migrate
from tests.compat.released_code import ROOT, build_release
from tests.compat.rolling_worker import CONFIG, SCOPE
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres.schemas import assert_fully_upgraded

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

SET_UP = """
import sys, telha_queue
with telha_queue.connect(sys.argv[1]) as queue:
    queue.set_limit("one", kinds=["first", "second"], by="group", running=1, rate=(100_000, 1))
    queue.keep_changes(1_000_000)
"""
WRITE_JOBS = """
import sys, telha_queue
scope = telha_queue.Scope.named("shop")
with telha_queue.connect(sys.argv[1]) as queue:
    queue.enqueue(scope, "single", max_attempts=1)
    queue.enqueue_many(scope, [telha_queue.JobSpec("bulk", max_attempts=1)] * 2)
    for job in queue.lease_many(scope, 2, kinds="released", worker_id="old"):
        assert job.payload == bytes(9000)
        queue.release(job)
    assert not queue.fsck().findings
"""
RELEASES = {"0.1.0": "99142fb", "0.3.0": "edc7009c", "0.4.0": "144b3ad6"}


@pytest.fixture(scope="module", params=RELEASES)
def old(request):
    return build_release(RELEASES[request.param])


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
@pytest.mark.parametrize("first", ["migration", "new code"])
def test_releases_work_side_by_side(request, old, postgres, postgres_schema, tmp_path, endpoint, first):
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
        if first == "migration":
            assert migrate(url)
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


@pytest.mark.parametrize("old", ["0.1.0", "0.3.0"], indirect=True)
def test_jobs_that_an_earlier_release_wrote_are_not_prefetched(old, postgres_url):
    with connect(postgres_url) as queue:
        for kind in "single", "bulk", *["released", "untouched"] * 2:
            queue.enqueue(SCOPE, kind, bytes(9000))
        subprocess.run([sys.executable, "-c", WRITE_JOBS, postgres_url], env=environment(old), check=True)
        for kind, count in {"single": 1, "bulk": 1, "released": 1, "untouched": 2}.items():
            queue.enqueue(SCOPE, "first")
            lease = queue.lease_next(SCOPE, "first", worker_id="w")
            _, leased = queue.finish_many([lease], n=1, kinds=kind, worker_id="w", prefetch=9, prefetch_bytes=10**6)
            assert len(leased) == count, kind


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
