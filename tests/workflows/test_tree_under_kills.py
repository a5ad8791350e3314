"""A tree of three levels survives killed workers and a bad deploy, and one command repairs it."""

import json
import os
import subprocess
import sys
from collections import Counter
from contextlib import closing, contextmanager

import pytest
from click.testing import CliRunner

from telha_queue import JobState
from telha_queue.cli.app import telha
from telha_queue.errors import JobFailed
from tests.polling import wait_until
from tests.workflows import tree_app

LIMIT_SECS = 300


@contextmanager
def worker(folder, *, is_broken):
    """Run a worker process, and kill it at the end of the block."""
    environment = os.environ | {"TREE_FOLDER": str(folder), "TREE_IS_BROKEN": str(is_broken)}
    with subprocess.Popen([sys.executable, tree_app.__file__], env=environment, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


def command(folder, *arguments):
    result = CliRunner().invoke(telha, ["jobs", *arguments, "--path", str(folder / "jobs"), "--json"])
    assert result.exit_code == 0, result.output
    return [*map(json.loads, result.stdout.splitlines())]


@pytest.mark.timeout(2 * LIMIT_SECS)
@pytest.mark.parametrize(
    ("documents", "pages", "kills"), [pytest.param(4, 75, 1, marks=pytest.mark.quick), (100, 100, 4)]
)
def test_one_command_repairs_a_tree(tmp_path, documents, pages, kills):
    app, upload = tree_app.declare(tmp_path)
    leaves, runs = documents * pages, tmp_path / "runs"
    broken = range(1, leaves, 100)
    with closing(app):
        run = upload.enqueue(documents, pages)
        for kill in range(1, kills + 1):
            with worker(tmp_path, is_broken=True):
                enough = kill * leaves // (kills + 2)
                wait_until(lambda: app.queue.counts(kinds="page")[JobState.COMPLETED] >= enough, LIMIT_SECS)  # noqa: B023
        with worker(tmp_path, is_broken=True), pytest.raises(JobFailed, match="ChildFailed"):
            run.result(timeout_secs=LIMIT_SECS)
        [counts] = command(tmp_path, "counts", str(run.job_id))
        assert (counts["dead"], counts["total"]) == (len(broken), documents)
        assert len(command(tmp_path, "list", "--parent", str(run.job_id), "--state", "dead", "--limit", "100")) == len(
            broken
        )

        before = Counter(runs.read_text().split())
        [report] = command(tmp_path, "retry", "--kind", "page")
        assert (report["done"], report["workflows"]) == (len(broken), {"retried": len(broken) + 1})
        with worker(tmp_path, is_broken=False):
            assert run.result(timeout_secs=LIMIT_SECS) == sum(range(leaves))
        assert Counter(runs.read_text().split()) - before == Counter(map(str, broken))
        assert app.queue.counts(kinds="page")[JobState.COMPLETED] == leaves
