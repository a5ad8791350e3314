"""`telha doctor` on directories and servers: each finding, its absence and its remedy."""

import json
import math
import os
import resource
import shlex
import time
from contextlib import ExitStack, contextmanager, suppress
from functools import partial

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.doctor import hosts
from telha_queue.doctor.checks import CHECKS, diagnose
from telha_queue.doctor.hosts import host_of
from telha_queue.errors import InvalidPath, StorageError
from telha_queue.render.disk import DiskUsage
from telha_queue.schedules.periodic import PeriodicScheduler
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.shared import service
from telha_queue.shared.launch import describe
from telha_queue.testing import memory_queue
from telha_queue.worker import periodic, task
from tests.cli.conftest import ACME

DAY = 86_400
GB = 1_000_000_000
BUNDLED = {"rocksdb": "9.11.2", "rocksdb_mode": "bundled", "rocksdb_asserts": False}


def report(telha, *options, exit_code=None):
    result = telha("doctor", "--json", *options)
    checks = {each["check"]: each for each in json.loads(result.stdout)["checks"]}
    assert [*checks] == [*CHECKS]
    has_warning = any(each["status"] == "warning" for each in checks.values())
    assert result.exit_code == (int(has_warning) if exit_code is None else exit_code), result.stderr
    return checks


def with_status(checks, status):
    return {name for name, each in checks.items() if each["status"] == status}


def run_remedy(telha, finding):
    assert finding["status"] == "warning"
    program, *args = shlex.split(finding["command"])
    result = telha(*args)
    assert (program, result.exit_code) == ("telha", 0), result.stderr


def check(queue, name):
    """Run one check as a server of this queue would."""
    return diagnose(host_of(queue, bool, ()), names=[name])[0]


def complete_jobs(queue, count):
    queue.enqueue_many(ACME, [JobSpec("mail")] * count)
    queue.complete_many(queue.lease_many(ACME, n=count, worker_id="w"))


@pytest.fixture
def set_disk(monkeypatch):
    disk = partial(DiskUsage, snapshot_age_secs=math.inf)
    return lambda *usage: monkeypatch.setattr("telha_queue.doctor.hosts.directory_usage", lambda _: disk(*usage))


@pytest.fixture
def mount(tmp_path, monkeypatch):
    """Adds a line to a mount table that starts with a local root."""
    table = tmp_path / "mounts"
    table.write_text("/dev/sda / ext4 rw 0 0\n")
    monkeypatch.setattr(hosts, "MOUNT_TABLE", table)
    return lambda point, name: table.write_text(f"{table.read_text()}source {point} {name} rw 0 0\n")


@pytest.fixture
def serve(path, clock, monkeypatch, set_disk, mount):
    """Serves the directory from this process, on a healthy machine."""
    monkeypatch.setattr(service, "build_info", lambda: BUNDLED)
    set_disk(GB, 50 * GB, 100 * GB)

    @contextmanager
    def start(grpc="unix:telha.sock", **config):
        settings = ServerSettings(grpc=grpc, http=None)
        queue = Queue.open(path, QueueConfig(durability="os", **config), clock)
        with queue, Server(queue, path, settings) as server:
            queue.start_reaper().wait_pass(0)
            yield queue, server.listeners[0].address

    return start


@pytest.mark.parametrize("is_remote", [True, False])
def test_remedy_for_retention_leaves_a_healthy_queue(telha, serve, is_remote):
    with serve(archive_after_secs=45 * DAY) as (queue, address):
        options = ["--server", address] if is_remote else []
        checks = report(telha, *options)
        assert with_status(checks, "warning") == {"retention"}
        assert "cannot be estimated: fewer than 1,000 jobs" in checks["retention"]["message"]
        text = telha("doctor", *options).stdout
        assert f"    $ {shlex.join(['telha', 'config', 'set', 'purge_after_secs=46d', *options])}\n" in text
        assert text.endswith("\n1 warning, 1 not checked, 10 passed\n")
        assert queue.config.purge_after_secs == 0
        run_remedy(telha, checks["retention"])
        assert with_status(report(telha, *options), "passed") == {*CHECKS} - {"migration", "backup"}


@pytest.mark.parametrize(
    ("free_gb", "when", "kept"), [(200, "100 days", "30d"), (20, "10 days", "10d"), (1, "less than a day", "1d")]
)
def test_days_until_the_disk_fills(open_queue, clock, set_disk, free_gb, when, kept):
    set_disk(GB, free_gb * GB, 1000 * GB)
    with open_queue() as queue:
        complete_jobs(queue, 1000)
        clock.advance(DAY / 2)
        result = check(queue, "retention")
    assert result.message.endswith(f"grows by 2.0 GB a day and fills the disk in {when}")
    assert result.command == f"telha config set purge_after_secs={kept}"


def test_burst_does_not_shorten_the_suggested_retention(open_queue, clock, set_disk):
    set_disk(10 * GB, 11 * GB + GB // 2, 100 * GB)
    with open_queue() as queue:
        complete_jobs(queue, 1)
        clock.advance(20 * DAY)
        complete_jobs(queue, 1000)
        result = check(queue, "retention")
    assert result.message.endswith("less than a day")
    assert result.command == "telha config set purge_after_secs=21d"


@pytest.mark.quick
def test_low_disk_space(open_queue, set_disk):
    with open_queue() as queue:
        for free_gb, total_gb, status in [
            *((9, 100, "warning"), (10, 100, "passed"), (0.2, 1, "warning"), (0.3, 1, "passed")),
            *((99, 5000, "warning"), (100, 5000, "passed"), (0, 0, "not_checked")),
        ]:
            set_disk(1, int(free_gb * GB), total_gb * GB)
            assert check(queue, "disk_space").status == status, (free_gb, total_gb)


@pytest.mark.quick
def test_network_file_system(tmp_path, mount):
    with Queue.open(tmp_path / "my queue") as queue:
        mount(tmp_path / "my", "nfs4")
        assert check(queue, "file_system")[:2] == ("passed", "the directory is on ext4")
        mount(tmp_path, "nfs4")
        assert check(queue, "file_system").status == "warning"
        mount(tmp_path / r"my\040queue", "fuse.unheard")
        assert check(queue, "file_system").status == "not_checked"
        mount(tmp_path / r"my\040queue", "xfs")
        assert check(queue, "file_system")[:2] == ("passed", "the directory is on xfs")
        hosts.MOUNT_TABLE.unlink()
        assert check(queue, "file_system").status == "not_checked"


@pytest.mark.quick
def test_rocksdb_build(open_queue, monkeypatch):
    with open_queue() as queue:
        for mode, asserts in [("system", True), ("system", False), ("bundled", True), ("bundled", False)]:
            build = BUNDLED | {"rocksdb_mode": mode, "rocksdb_asserts": asserts}
            monkeypatch.setattr(service, "build_info", build.copy)
            result = check(queue, "rocksdb")
            assert ("slower" in result.message, "assertions" in result.message) == (mode == "system", asserts)
            assert result.status == ("passed" if build == BUNDLED else "warning")


@pytest.mark.parametrize(
    ("config", "evidence"),
    [
        ({"lease_ttl_secs": 100, "lease_grace_secs": 200}, "a lease expired 5 min 21 s ago"),
        ({"lease_ttl_secs": DAY, "purge_after_secs": 300}, "should have been purged 2 min 1 s ago"),
        ({"lease_ttl_secs": DAY, "archive_after_secs": 300}, "should have been archived 2 min 1 s ago"),
        ({"lease_ttl_secs": DAY, "archive_after_secs": 1, "purge_after_secs": 300}, "been purged 2 min 1 s ago"),
        ({"lease_ttl_secs": DAY, "purge_completed_after_secs": 300}, "should have been purged 2 min 1 s ago"),
    ],
)
def test_overdue_work_shows_that_nothing_reaps(clock, config, evidence):
    with memory_queue(QueueConfig(**config), clock) as queue:
        complete_jobs(queue, 1)
        queue.enqueue(ACME, "mail")
        queue.lease_next(ACME, worker_id="w")
        clock.advance(2)
        queue.reap_expired()
        clock.advance(417)
        assert check(queue, "reaper").status == "passed"
        clock.advance(2)
        result = check(queue, "reaper")
        assert (result.status, evidence in result.message) == ("warning", True)
        queue.reap_expired()
        assert check(queue, "reaper").status == "passed"


def test_kind_without_a_worker(clock):
    with memory_queue(clock=clock) as queue:
        queue.enqueue(ACME, "mail")
        assert check(queue, "workers").status == "passed"
        clock.advance(11)
        assert check(queue, "workers")[:2] == ("warning", "no worker for mail (1 pending)")
        queue.announce_worker(None, "mail", worker_id="w", started_at=1)
        assert check(queue, "workers").status == "passed"


def test_leftover_tick_of_a_deleted_periodic_task(telha, open_queue, path, clock):
    def leave_tick(queue):
        PeriodicScheduler(queue, [periodic(every_secs=60)(task("report")(lambda job: None))], ACME).schedule_next()
        queue.enqueue(ACME, "report")
        return queue.list(ACME, kinds="report")

    with Queue.open(path, clock=clock) as queue:
        tick, manual = sorted(leave_tick(queue), key=lambda job: not job.headers)
        clock.advance(120)
        finding = check(queue, "workers")
    assert (finding.message, finding.command) == (
        "no worker for report (2 pending)",
        f"telha jobs cancel {tick.job_id}",
    )
    assert "start a worker" in finding.remedy
    assert "if you have deleted the periodic tasks among them (report)" in finding.remedy
    run_remedy(telha, finding._asdict())
    with open_queue() as queue:
        assert [job.job_id for job in queue.list(ACME, state=JobState.PENDING)] == [manual.job_id]


def test_retention_of_completed_jobs_alone(clock):
    with memory_queue(QueueConfig(purge_completed_after_secs=300), clock) as queue:
        queue.enqueue(ACME, "report", headers={"telha-tick": "1"})
        queue.complete(queue.lease_next(ACME, worker_id="w"))
        clock.advance(DAY)
        assert check(queue, "reaper").status == "passed"
        message = "completed jobs are purged after 5 min; dead jobs and ticks are kept forever"
        assert check(queue, "retention")[:2] == ("passed", message)


def test_adjusted_setting():
    with memory_queue(QueueConfig(idempotency_secs=2 * DAY)) as queue:
        queue.configure(purge_after_secs=DAY)
        assert "must be at least idempotency_secs" in check(queue, "settings").message
        queue.configure(purge_after_secs=2 * DAY)
        assert check(queue, "settings").status == "passed"


def test_owner_setting_that_differs_from_the_stored_one(telha, serve):
    with serve(max_attempts=9) as (queue, _):
        queue.configure(max_attempts=9, max_crashes=2)
        assert report(telha)["settings"]["status"] == "passed"
        queue.configure(max_attempts=3)
        finding = report(telha)["settings"]
    assert finding["message"] == "max_attempts is stored as 3, but a process asks for 9"
    with serve():
        run_remedy(telha, finding)
        assert report(telha)["settings"]["status"] == "passed"


def test_open_server(telha, serve, monkeypatch):
    with serve("127.0.0.1:0") as (_, address):
        local, remote = report(telha)["open_server"], report(telha, "--server", address)["open_server"]
        assert f"anyone who can reach {address} has full access" in local["message"] == remote["message"]
        assert remote["command"].endswith(" --path DIR")
        run_remedy(telha, local)
        assert report(telha)["open_server"]["status"] == "passed"
        assert with_status(report(telha, "--server", address, exit_code=1), "not_checked") == {*CHECKS}


def fail_a_write(queue):
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1, limits[1]))
    try:
        with pytest.raises(StorageError):
            queue.enqueue(ACME, "mail", durability="sync")
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)


def test_storage_failure_and_what_tokens_see(telha, serve, path, clock, monkeypatch):
    with serve("127.0.0.1:0") as (queue, address):
        queue.enqueue(ACME, "own")
        queue.enqueue(Scope.named("rival"), "secret")
        clock.advance(11)

        def report_for(name, scopes, permission, **options):
            monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create(name, scopes, [permission]))
            return report(telha, "--server", address, **options)

        fail_a_write(queue)
        checks = report_for("operator", None, Permission.READ)
        assert with_status(checks, "warning") == {"storage", "retention", "workers"}
        assert str(path) in checks["storage"]["message"]
        assert "secret" in checks["workers"]["message"]

        checks = report_for("tenant", [ACME], Permission.READ)
        assert with_status(checks, "warning") == {"storage", "retention", "workers"}
        assert with_status(checks, "passed") == {"dead_jobs", "schedules"}
        assert not [word for word in (str(path), "secret", "rival", "GB") if word in json.dumps(checks)]

        assert with_status(report_for("producer", None, Permission.ENQUEUE, exit_code=1), "not_checked") == {*CHECKS}
        queue.reopen()
        assert report_for("reader", None, Permission.READ)["storage"]["status"] == "passed"


def test_idle_directory_and_background_owner(telha, path, monkeypatch):
    Queue.open(path).close()
    monkeypatch.setenv("TELHA_JOBS_PURGE_AFTER_SECS", "1d")
    checks = report(telha)
    assert {"reaper", "retention"} <= with_status(checks, "warning")
    assert checks["rocksdb"]["status"] == "not_checked"
    with Queue.open(path, shared=True):
        owner = describe(path).pid
        monkeypatch.setattr(service, "build_info", lambda: BUNDLED | {"rocksdb": "of the command"})
        checks = report(telha)
        assert describe(path).pid == owner
    assert {"reaper", "retention", "open_server", "settings"} <= with_status(checks, "passed")
    assert "the queue's owner uses" in checks["rocksdb"]["message"]
    assert "of the command" not in checks["rocksdb"]["message"]


def test_queue_that_cannot_be_read(telha, path, open_queue, set_disk, mount):
    assert with_status(report(telha, exit_code=4), "not_checked") == {*CHECKS}
    assert not path.exists()
    set_disk(GB, 50 * GB, 100 * GB)
    with open_queue():
        assert with_status(report(telha, exit_code=3), "not_checked") == {*CHECKS} - {"disk_space", "file_system"}
    (path / "CURRENT").write_text("damaged")
    assert with_status(report(telha, exit_code=5), "warning") == {"storage"}


@pytest.mark.parametrize("way", ["exclusive", "shared", "server"])
def test_age_of_the_last_snapshot(telha, path, tmp_path, way):
    with ExitStack() as stack:
        queue = stack.enter_context(Queue.open(path, QueueConfig(durability="os"), shared=way == "shared"))
        snapshot = queue.snapshot
        if way == "server":
            stack.enter_context(Server(queue, path, ServerSettings(http=None)))
            snapshot = lambda directory: telha("snapshot", directory.name)  # noqa: E731
        assert check(queue, "backup").status == "not_checked"
        snapshot(tmp_path / "first")
        assert check(queue, "backup").status == "passed"
        os.utime(path / "telha.last-snapshot", (time.time() - 2 * DAY,) * 2)
        with suppress(InvalidPath):
            snapshot(tmp_path / "first")  # a failure does not count
        if way != "exclusive":  # nor does an owner's part of a client's call
            with Queue.open(path, QueueConfig(durability="os"), shared=True) as client:
                client._engine._pool.call("snapshot", (str(tmp_path / "unfinished"),))
        assert check(queue, "backup")[:2] == ("warning", "the last snapshot was taken 2 d ago")
        snapshot(tmp_path / "second")
        assert check(queue, "backup").status == "passed"
