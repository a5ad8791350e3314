"""`telha copy`: interruptions, mismatches and rejected arguments."""

import itertools
import json
import os
import signal
import subprocess
import sys

import pytest
from click.testing import CliRunner

from telha_queue import JobSpec, Queue
from telha_queue.cli.app import telha
from telha_queue.copying import copy_queue, directory, transfer
from telha_queue.copying.interface import Section
from telha_queue.copying.postgres import PostgresTarget
from telha_queue.engines.rocks.paths import COPY_NAME
from telha_queue.errors import (
    CorruptionError,
    InvalidArgument,
    InvalidPath,
    JobError,
    ServerUnreachable,
    StorageError,
    TooBusy,
)
from tests.compat.stored_budgets import add_budgets
from tests.compat.stored_limits import add_limits
from tests.compat.stored_queue import ACME, lease
from tests.postgres.copies import ends as ends
from tests.postgres.copies import open_queue
from tests.postgres.copies import stored as stored
from tests.postgres.servers import Server

KILL_AFTER_ONE_BATCH = """
import signal, sys
from telha_queue.copying import transfer
transfer.BATCH_ROWS = 4
transfer.copy_queue(*sys.argv[1:], on_progress=lambda progress: progress.rows and signal.raise_signal(signal.SIGKILL))
"""


class Interrupted(BaseException):
    pass


@pytest.fixture(autouse=True)
def small_batches(monkeypatch):
    monkeypatch.setattr(transfer, "BATCH_ROWS", 4)
    monkeypatch.setattr(directory, "BATCH_ROWS", 3)


def fill(location):
    with open_queue(location) as queue:
        queue.enqueue_many(ACME, [JobSpec("work")] * 10)
        return queue.list()


def jobs_in(location):
    with open_queue(location) as queue:
        assert queue.fsck().found == {}
        return queue.list()


def interrupt(source, target, phase="copying", section="jobs"):
    def on_progress(progress):
        if progress[:2] == (phase, section):
            raise Interrupted

    with pytest.raises(Interrupted):
        copy_queue(source, target, on_progress=on_progress)


def assert_unusable(target):
    with pytest.raises(JobError, match="is an unfinished copy"):
        open_queue(target)


def run(*arguments):
    return CliRunner().invoke(telha, ["copy", *map(str, arguments)], catch_exceptions=False)


def test_a_killed_copy_is_unusable_until_it_is_resumed(ends):
    source, target = ends
    jobs = fill(source)
    assert subprocess.call([sys.executable, "-c", KILL_AFTER_ONE_BATCH, source, target]) == -signal.SIGKILL
    assert_unusable(target)
    result = run(source, target)
    assert "10 jobs copied and verified (resumed after 4 rows)" in result.stdout
    assert "verifying jobs: 4 of 10 (40%)" in result.stderr
    assert jobs_in(target) == jobs


def test_a_copy_resumes_from_every_section(stored, postgres_url, tmp_path):
    with open_queue(stored) as queue:
        add_limits(queue)
        add_budgets(queue)
        queue.configure(max_attempts=9)
    for source, target in itertools.pairwise([stored, postgres_url, tmp_path / "back"]):
        for section in Section:
            if section is not Section.ARCHIVE:  # reported as jobs
                interrupt(source, target, section=section)
                assert_unusable(target)
        report = copy_queue(source, target)
        assert report.resumed_rows == sum(report.rows.values())
        assert jobs_in(target) == jobs_in(stored)


@pytest.mark.parametrize(("function", "calls"), [("rename", 0), ("rename", 3), ("rmdir", 0)])
def test_a_copy_resumes_while_its_files_are_being_moved(postgres_url, tmp_path, monkeypatch, function, calls):
    jobs, target = fill(postgres_url), tmp_path / "target"
    original, count = getattr(os, function), itertools.count()

    def fail_later(*arguments):
        if next(count) == calls:
            raise Interrupted
        original(*arguments)

    with monkeypatch.context() as patch:
        patch.setattr(os, function, fail_later)
        with pytest.raises(Interrupted):
            copy_queue(postgres_url, target)
    assert_unusable(target)
    with pytest.raises(InvalidPath):
        open_queue(target / COPY_NAME)
    with pytest.raises(InvalidPath, match="is an unfinished copy"):
        Queue.open(target, shared=True)
    assert copy_queue(postgres_url, target).resumed_rows == 11
    assert jobs_in(target) == jobs


def test_a_connected_client_cannot_use_an_unfinished_copy(postgres_url, tmp_path):
    jobs = fill(tmp_path / "source")
    with open_queue(postgres_url) as queue:
        assert lease(queue, "work") is None
        interrupt(tmp_path / "source", postgres_url)
        for call in (lambda: lease(queue, "work"), lambda: queue.enqueue(ACME, "work"), queue.list):
            with pytest.raises(JobError):
                call()
        copy_queue(tmp_path / "source", postgres_url)
        assert lease(queue, "work").job_id == jobs[0].job_id


def test_a_changed_source_needs_a_restart(ends):
    source, target = ends
    fill(source)
    with open_queue(source) as queue:
        queue.keep_changes()
    interrupt(source, target, "verifying")
    with open_queue(source) as queue:
        queue.complete(lease(queue, "work"))
        queue.keep_changes(0)
    with pytest.raises(StorageError, match=r"differs from .* in its jobs; .* --restart"):
        copy_queue(source, target)
    assert_unusable(target)
    report = json.loads(run(source, target, "--restart", "--json").stdout)
    assert (report["jobs"], report["resumed_rows"]) == (10, 0)
    assert jobs_in(target) == jobs_in(source)


@pytest.mark.parametrize(
    "damage",
    [lambda rows: [], lambda rows: [(rows[0][0], b"other")], lambda rows: [*rows, (b"\xff", b"")]],
    ids=["missing", "altered", "extra"],
)
def test_verification_finds_a_wrong_row(stored, postgres_url, monkeypatch, damage):
    write = PostgresTarget.write
    monkeypatch.setattr(
        PostgresTarget,
        "write",
        lambda self, part, rows: write(self, part, damage(rows) if part is Section.DATA else rows),
    )
    with pytest.raises(StorageError, match="in its application data"):
        copy_queue(stored, postgres_url)
    assert_unusable(postgres_url)


@pytest.mark.parametrize("phase", ["copying", "verifying"])
def test_a_running_postgres_source_is_detected(postgres_url, tmp_path, phase):
    fill(postgres_url)
    with open_queue(postgres_url) as queue, pytest.raises(TooBusy, match="stop its workers"):
        copy_queue(postgres_url, tmp_path / "target", on_progress=lambda at: at.phase == phase and lease(queue, "work"))
    assert_unusable(tmp_path / "target")


def test_only_one_copy_writes_to_a_target(ends):
    source, target = ends
    jobs = fill(source)
    rival = PostgresTarget if isinstance(target, str) else directory.DirectoryTarget
    with pytest.raises(TooBusy, match="another telha copy"):
        copy_queue(source, target, on_progress=lambda progress: progress.rows and rival(target, False).close())
    assert copy_queue(source, target).resumed_rows == 4
    assert jobs_in(target) == jobs


def test_an_existing_queue_is_never_overwritten(postgres_url, tmp_path):
    jobs = {location: fill(location) for location in (postgres_url, tmp_path / "queue")}
    for source, target in itertools.permutations(jobs):
        with pytest.raises(InvalidArgument, match="already holds a queue"):
            copy_queue(source, target, restart=True)
        assert jobs_in(target) == jobs[target]


def test_a_damaged_source_creates_no_target(postgres, postgres_url, postgres_schema, tmp_path):
    job = fill(postgres_url)[0]
    postgres.execute(f"UPDATE {postgres_schema}.job SET record = '\\x01' WHERE id = %s", [job.job_id.bytes])
    with pytest.raises(CorruptionError, match="1 job_record"):
        copy_queue(postgres_url, tmp_path / "target")
    assert not (tmp_path / "target").exists()


def test_bad_arguments_create_nothing(postgres, postgres_url, postgres_schema, stored, tmp_path):
    new = tmp_path / "new"
    with open_queue(stored):
        for source, target, exit_code, message in [
            (stored, postgres_url, 3, "process"),
            (new, postgres_url, 4, "no queue"),
            (stored, new, 2, "must be a directory"),
            (postgres_url, postgres_url, 2, "must be a directory"),
            (postgres_url, "mysql://user:hunter2@/jobs", 2, "only postgresql://"),
        ]:
            result = run(source, target)
            assert (result.exit_code, message in result.stderr) == (exit_code, True), result.stderr
            assert "hunter2" not in result.output
    with pytest.raises(JobError, match="no queue"):
        copy_queue(postgres_url, new)
    assert not new.exists()
    assert postgres.execute("SELECT to_regnamespace(%s)", [postgres_schema]) == [(None,)]


def test_a_copy_works_through_pgbouncer(stored, pgbouncer, tmp_path):
    with pgbouncer.schema() as schema:
        interrupt(stored, pgbouncer.url(schema=schema))
        copy_queue(stored, pgbouncer.url(schema=schema))
        copy_queue(pgbouncer.url(schema=schema), tmp_path / "back")
    assert jobs_in(tmp_path / "back") == jobs_in(stored)


def test_a_copy_resumes_after_the_server_stops(tmp_path):
    jobs = fill(tmp_path / "source")
    with Server() as server:
        for source, target in itertools.pairwise([tmp_path / "source", server.url(), tmp_path / "back"]):
            with pytest.raises(ServerUnreachable):
                copy_queue(source, target, on_progress=lambda progress: progress.rows == 4 and server.stop())
            server.start()
            assert_unusable(target)
            copy_queue(source, target)
            assert jobs_in(target) == jobs
