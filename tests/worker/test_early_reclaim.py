"""The leases of a worker end early only if its lock file proves that it has died."""

import errno
import os
import random
import shutil
import signal
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from unittest.mock import Mock

import pytest

from telha_queue import App, JobState, Queue, Scope
from telha_queue.errors import ConfigError, LeaseConflict, PermissionDenied, StorageError
from telha_queue.server.access import Permission
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing import lock_file, reclaimer
from telha_queue.worker.leasing.lock_file import DIRECTORY_VARIABLE, LockDirectory
from tests.app.conftest import served_directory as served_directory
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment
from tests.conftest import FAST_CONFIG
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS, wait_until
from tests.processes import has_exited
from tests.server.conftest import directory as directory
from tests.server.conftest import jobs as jobs
from tests.server.conftest import serve as serve
from tests.server.conftest import tokens as tokens
from tests.workflows.test_tokens import make_app as make_app

ACME = Scope.named("acme")
quick = task("quick")(lambda job: None)


@pytest.fixture(autouse=True)
def short_intervals(monkeypatch, tmp_path):
    monkeypatch.setattr(reclaimer, "INTERVAL_SECS", 0.01)
    monkeypatch.setattr(reclaimer, "_CAUSE_WAIT_SECS", 0)
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path))


@pytest.fixture
def queue(tmpfs_path, clock):
    with Queue.open(tmpfs_path / "own", FAST_CONFIG, clock) as queue:
        yield queue


@pytest.fixture
def busy_worker(queue, start_worker):
    """busy_worker(count, **settings): a worker that holds that many jobs until teardown, and reclaims nothing."""
    finish = threading.Event()

    def start(count=1, **settings):
        hold, started = task("hold")(lambda job: (started.set(), finish.wait(60))), threading.Event()
        producer = settings.pop("producer", queue)
        for _ in range(count):
            hold.enqueue(producer, ACME)
        worker = start_worker(hold, quick, reaper=False, **{"worker_id": "twin", **settings})
        assert started.wait(TIMEOUT_SECS)
        return worker

    yield start
    finish.set()


def unlock(worker):
    """Do to the lock what the worker's death would, and return the file's path."""
    worker._reclaimer.lock_file._close()
    return worker._reclaimer.lock_file.path


def search(queue):
    """Make one complete search for dead workers."""
    reclaimer.Reclaimer(queue, True, None)._reclaim_all(LockDirectory.open(queue))


def leased_after_search(queue):
    search(queue)
    return len(queue.list(state=JobState.LEASED))


def unlisted_lease(queue, worker_id, producer=None):
    """Take a lease as a call does whose reply never reaches the worker."""
    (producer or queue).enqueue(ACME, "unlisted")
    return queue.lease_next(ACME, "unlisted", worker_id=worker_id)


def kill(pid):
    with suppress(ProcessLookupError):
        os.kill(pid, signal.SIGKILL)


@pytest.mark.linux(tool="prctl")
@pytest.mark.parametrize(
    ("place", "kind"), [("directory", "fork"), ("server", "fork"), ("postgresql", "fork"), ("server", "outlive")]
)
def test_only_the_end_of_the_worker_and_its_task_processes_is_proof(request, tmpfs_path, place, kind):
    location = str(tmpfs_path / "jobs")
    if place == "server":
        location = f"unix:{request.getfixturevalue('served_directory')}/telha.sock"
    elif place == "postgresql":
        location = request.getfixturevalue("postgres_url")
    with ExitStack() as stack:
        if place == "directory":
            stack.callback(end_owners, tmpfs_path)
        app = App(location)
        stack.callback(app.close)
        queue = app.queue
        job = queue.enqueue(ACME, kind)
        command = [sys.executable, Path(__file__).with_name("doomed_worker.py"), location]
        process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
        stack.callback(process.kill)
        stack.callback(kill, child := int(process.stdout.readline()))
        lease = queue.get(ACME, job.job_id)
        assert leased_after_search(queue) == 1
        process.send_signal(signal.SIGSTOP)
        assert leased_after_search(queue) == 1
        process.kill()
        process.wait()
        assert not has_exited(child)
        if kind == "outlive":
            assert leased_after_search(queue) == 1
            kill(child)
        Worker(queue, tasks=[quick]).start()
        wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.PENDING)
        job = queue.get(ACME, job.job_id)
        assert (job.attempts, job.events[-2].detail, job.events[-1].transition) == (1, "the worker died", "reaped")
        assert job.not_before
        with pytest.raises(LeaseConflict):
            queue.extend(lease)
        late = unlisted_lease(queue, lease.worker_id)  # the worker's last call commits only now
        wait_until(lambda: queue.check_leases([late]) == ["lost"])


@pytest.mark.timeout(600)  # it may compile that release
def test_lock_file_of_previous_release_is_proof(request, tmpfs_path):
    """A lock file names its own inode and boot, so the tests cannot keep a stored one."""
    request.addfinalizer(lambda: end_owners(tmpfs_path))
    env = environment(build_release())
    command = [sys.executable, Path(__file__).with_name("doomed_worker.py"), tmpfs_path / "jobs"]
    with closing(App(tmpfs_path / "jobs")) as app, subprocess.Popen(command, stdout=subprocess.PIPE, env=env) as old:
        try:
            app.queue.enqueue(ACME, "fork")
            kill(int(old.stdout.readline()))
            assert leased_after_search(app.queue) == 1
        finally:
            old.kill()
        old.wait()
        assert leased_after_search(app.queue) == 0


@pytest.mark.quick
def test_other_holders_with_the_same_worker_id_and_process_id_keep_their_leases(queue, busy_worker):
    dead = busy_worker(concurrency=1)
    busy_worker(concurrency=1)
    queue.enqueue(ACME, "manual")
    queue.lease_next(ACME, "manual", worker_id="twin")
    leases = queue.list(state=JobState.LEASED)
    path = unlock(dead)
    search(queue)
    assert queue.check_leases(leases) == ["lost", "held", "held"]
    assert not path.exists()


@pytest.mark.parametrize("scope", [None, ACME], ids=["all", "one"])
def test_unlisted_leases_are_found_by_a_generated_id(queue, busy_worker, monkeypatch, scope):
    monkeypatch.setattr(reclaimer, "MAX_LIST", 2)
    dead = busy_worker(worker_id=None, scope=scope)
    leases = [unlisted_lease(queue, prefix + dead.worker_id) for prefix in ("other-", "", "token/", "")]
    assert leased_after_search(queue) == 5
    unlock(dead)
    assert leased_after_search(queue) == 2
    assert queue.check_leases(leases) == ["held", "lost", "held", "lost"]
    job = queue.get(ACME, leases[1].job_id)
    assert (job.attempts, job.events[-2].detail) == (1, "the worker died")
    assert job.not_before


def test_search_for_a_late_commit_slows_down_and_ends(queue, busy_worker, monkeypatch):
    dead, start_secs = busy_worker(worker_id=None), time.time()
    path = unlock(dead)
    search(queue)
    for elapsed_secs, remaining in [(1, 0), (100, 0), (110, 1), (130, 0), (400, 0)]:
        monkeypatch.setattr(lock_file, "time", Mock(time=Mock(return_value=start_secs + elapsed_secs)))
        unlisted_lease(queue, dead.worker_id)
        assert leased_after_search(queue) == remaining
    assert not [*path.parent.iterdir()]


@pytest.mark.quick
def test_live_worker_that_shares_a_generated_id_keeps_its_leases(queue, busy_worker):
    dead = busy_worker(concurrency=1, worker_id=None)
    busy_worker(concurrency=1, worker_id=dead.worker_id)
    leases = queue.list(state=JobState.LEASED)
    unlock(dead)
    search(queue)
    assert queue.check_leases(leases) == ["lost", "held"]


def test_failed_listing_delays_only_unlisted_leases(queue, busy_worker, monkeypatch):
    dead = busy_worker(worker_id=None)
    lease = unlisted_lease(queue, dead.worker_id)
    unlock(dead)
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "list", Mock(side_effect=StorageError("down")))
        search(queue)
    assert queue.list(state=JobState.LEASED) == [lease]
    wait_until(lambda: leased_after_search(queue) == 0)


@pytest.mark.parametrize(("extra", "status"), [([Permission.READ], "lost"), ([], "held")], ids=["read", "lease only"])
def test_token_finds_only_its_own_unlisted_leases(busy_worker, make_app, jobs, extra, status):
    own, other = (make_app(name, ACME, [Permission.LEASE, *extra]).queue for name in ("own", "other"))
    dead = busy_worker(queue=own, producer=jobs, scope=ACME, worker_id=None)
    [listed] = jobs.list(state=JobState.LEASED)
    unlisted = [unlisted_lease(client, dead.worker_id, jobs) for client in (own, other)]
    unlock(dead)
    search(own)
    assert jobs.check_leases([listed, *unlisted]) == ["lost", status, "held"]


@pytest.mark.quick
@pytest.mark.parametrize("reason", ["a copy", "denied", "a week ago"])
def test_file_that_is_discarded_unused_is_logged(queue, busy_worker, monkeypatch, caplog, reason):
    path = unlock(busy_worker(worker_id=None))
    if reason == "a copy":
        replace_with_copy(path)
    elif reason == "denied":
        monkeypatch.setattr(Queue, "check_leases", Mock(side_effect=PermissionDenied(reason)))
    else:
        os.utime(path, (0, 0))
        LockDirectory.open(queue).remove_stale()
    assert leased_after_search(queue) == 1
    [message] = [message for message in caplog.messages if str(path) in message]
    assert reason in message
    assert not path.exists()


@pytest.mark.quick
def test_prefetched_jobs_are_reclaimed(queue, busy_worker):
    unlock(busy_worker(3, concurrency=1, prefetch=2))
    search(queue)
    assert [job.events[-1].transition for job in queue.list()] == ["reaped"] * 3


def test_file_stays_small_and_keeps_a_long_job(queue, busy_worker):
    worker = busy_worker()
    for _ in range(3):
        queue.enqueue_many(ACME, [quick.spec()] * 1000)
    wait_until(lambda: worker.counters.total("completed") == 3000)
    assert unlock(worker).stat().st_size < 100_000
    assert leased_after_search(queue) == 0


def replace_with_copy(path):
    os.replace(shutil.copy(path, path.with_suffix(".copy")), path)


@pytest.mark.quick
@pytest.mark.parametrize(
    "damage",
    [Path.unlink, replace_with_copy, lambda path: os.truncate(path, 0), lambda path: shutil.rmtree(path.parent)],
    ids=["deleted", "copied", "truncated", "no directory"],
)
def test_damaged_file_of_a_live_worker_proves_nothing(queue, busy_worker, damage):
    damage(busy_worker()._reclaimer.lock_file.path)
    assert queue.wait(ACME, quick.enqueue(queue, ACME).job_id, TIMEOUT_SECS).state is JobState.COMPLETED
    assert leased_after_search(queue) == 1


@pytest.mark.parametrize("offset", [0, 64, 320], ids=["header", "worker id", "leases"])
def test_garbage_is_discarded(busy_worker, make_app, jobs, offset):
    client = make_app("worker", ACME, [Permission.LEASE]).queue
    path = unlock(busy_worker(queue=client, producer=jobs, scope=ACME))
    path.write_bytes(path.read_bytes()[:offset] + random.Random(1).randbytes(1001))
    search(client)
    assert not path.exists()
    assert jobs.list(state=JobState.LEASED)


def test_lease_only_token_reclaims_only_its_own_leases(busy_worker, make_app, jobs):
    own, other = (make_app(name, ACME, [Permission.LEASE]).queue for name in ("own", "other"))
    path = unlock(busy_worker(queue=own, producer=jobs, scope=ACME))
    os.truncate(path, 1000)  # as after a short write
    search(other)
    assert jobs.list(state=JobState.LEASED)
    search(own)
    assert not jobs.list(state=JobState.LEASED)


def test_lease_taken_on_a_full_disk_is_listed_later(queue, busy_worker, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(os, "pwrite", Mock(side_effect=OSError(errno.ENOSPC, "full")))
        worker = busy_worker()
    queue.wait(ACME, quick.enqueue(queue, ACME).job_id, TIMEOUT_SECS)
    unlock(worker)
    assert leased_after_search(queue) == 0


@pytest.mark.parametrize(("error", "remaining"), [(StorageError("down"), 0), (PermissionDenied("denied"), 1)])
def test_search_is_repeated_after_an_outage_but_not_after_a_denial(queue, busy_worker, monkeypatch, error, remaining):
    unlock(busy_worker())
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "check_leases", Mock(side_effect=error))
        assert leased_after_search(queue) == 1
    assert leased_after_search(queue) == remaining


@pytest.mark.quick
def test_stop_with_unwritten_outcomes_is_no_proof(queue, busy_worker, monkeypatch):
    worker = busy_worker()
    monkeypatch.setattr(worker._writer, "put", Mock())
    monkeypatch.setattr(type(worker.counters), "total", lambda *_: 1)
    assert not worker.stop(0)
    assert leased_after_search(queue) == 1
    unlock(worker)
    assert leased_after_search(queue) == 0


def test_clean_stop_leaves_no_file(queue, start_worker):
    worker = start_worker(quick)
    [path] = LockDirectory.open(queue).path.iterdir()
    assert worker.stop()
    assert not path.exists()


def test_worker_runs_without_a_usable_directory(queue, busy_worker, caplog):
    LockDirectory.open(queue).path.chmod(0o777)
    busy_worker()
    assert "has no lock file" in caplog.text


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_root_adds_nothing_to_the_queue_of_another_user(queue, busy_worker, tmpfs_path, tmp_path):
    os.chown(tmpfs_path / "own", 12345, -1)
    assert unlock(busy_worker()).is_relative_to(tmp_path)
    assert leased_after_search(queue) == 0


def test_early_reclaim_can_be_turned_off(queue, busy_worker, start_worker):
    path = unlock(busy_worker())
    worker = start_worker(quick, early_reclaim=False)
    assert [*path.parent.iterdir()] == [path]
    worker.stop()
    assert queue.list(state=JobState.LEASED)
    with pytest.raises(ConfigError, match="early_reclaim"):
        start_worker(quick, early_reclaim="false")


def test_job_that_dies_is_logged_as_by_the_reaper(queue, busy_worker, caplog):
    queue.configure(max_attempts=1)
    unlock(busy_worker(concurrency=1))
    search(queue)
    assert "is dead after 1 attempts: poison; last held by" in caplog.text


def test_fail_fast_skips_the_backoff(queue, busy_worker, start_worker):
    dead, ran = busy_worker(concurrency=1), threading.Event()
    start_worker(task("hold")(lambda job: ran.set()), preset="fail-fast")
    unlock(dead)
    assert ran.wait(TIMEOUT_SECS)


def test_worker_is_not_idle_before_its_first_pass_has_ended(queue, busy_worker, start_worker, monkeypatch):
    unlock(busy_worker(concurrency=1))
    may_search, ran, reclaim_all = threading.Event(), [], reclaimer.Reclaimer._reclaim_all
    monkeypatch.setattr(
        reclaimer.Reclaimer, "_reclaim_all", lambda *args: (may_search.wait(TIMEOUT_SECS), reclaim_all(*args))
    )
    worker = start_worker(task("hold")(lambda job: ran.append("hold")), preset="fail-fast")
    assert not worker.wait_idle(0.1)
    may_search.set()
    assert worker.wait_idle(float("inf"))
    assert ran == ["hold"]


def test_reserved_slot_of_a_cancelled_job_is_freed(queue, busy_worker):
    queue.set_limit("serial", running=1)
    worker = busy_worker(2, concurrency=1)
    queue.cancel(ACME, queue.list(state=JobState.LEASED)[0].job_id)
    search(queue)
    assert not queue.lease_next(ACME, worker_id="next")
    unlock(worker)
    search(queue)
    assert queue.lease_next(ACME, worker_id="next")
