"""Starting, replacing and stopping the background owner, and agreeing on its settings."""

import os
import shutil
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from telha_queue import Queue, Scope, restore
from telha_queue.errors import (
    ConfigError,
    CorruptionError,
    InvalidPath,
    PermissionDenied,
    ServerUnreachable,
    StoreClosed,
    StoreLocked,
)
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.shared import election, launch
from telha_queue.shared.election import ElectionFile, Lock, Poller
from telha_queue.shared.launch import Launcher, describe
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.owners import kill_owner, owner_pids, wait_exit
from tests.torture.server.shared_frames import serving

SCOPE = Scope.named("acme")
OTHER_CONFIG = FAST_CONFIG.replace(max_attempts=9, backoff_base_secs_by_kind={"mail": 3})


def owner_of(launcher):
    with closing(launcher.connect()) as channel:
        return channel.greeting.pid


def test_fifty_simultaneous_openers_start_one_owner(shared_path):
    barrier = threading.Barrier(50, timeout=TIMEOUT_SECS)

    def open_queue(_):
        barrier.wait()
        with closing(Launcher(shared_path, FAST_CONFIG)) as launcher:
            pid = owner_of(launcher)
            barrier.wait()
            return pid

    with ThreadPoolExecutor(50) as pool:
        [pid] = set(pool.map(open_queue, range(50)))
    assert {line.split()[2] for line in (shared_path / election.LOG_NAME).read_text().splitlines()} == {f"[{pid}]"}


def test_owner_exits_after_its_last_client(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True):
        info = describe(shared_path)
        assert ([info.pid], info.role, info.config) == (owner_pids(shared_path), "background", FAST_CONFIG)
    wait_exit(info.pid)
    assert describe(shared_path) is None
    assert not any(path.is_socket() for path in shared_path.iterdir())


def test_settings_survive_a_kill_even_if_a_new_client_starts_the_next_owner(shared_path):
    with Queue.open(shared_path, OTHER_CONFIG, shared=True) as first:
        job = first.enqueue(SCOPE, "mail", b"")
        kill_owner(shared_path)
        with pytest.raises(ConfigError, match="max_attempts"):
            Queue.open(shared_path, FAST_CONFIG, shared=True)
        with Queue.open(shared_path, shared=True) as second:
            assert second.config == OTHER_CONFIG
            assert first.get(SCOPE, job.job_id).kind == "mail"


def test_conflict_names_only_the_stated_settings_that_differ(shared_path, monkeypatch):
    with Queue.open(shared_path, FAST_CONFIG, shared=True):
        with pytest.raises(ConfigError, match=r"with max_attempts=5 \(not 9\), backoff_base_secs_by_kind=\{\} \(not"):
            Queue.open(shared_path, OTHER_CONFIG, shared=True)
        monkeypatch.setenv("TELHA_JOBS_DURABILITY", "sync")
        with pytest.raises(ConfigError, match=r"with durability='os' \(not 'sync'\);"):
            Queue.open(shared_path, shared=True)


def test_idle_owner_passes_on_no_settings(shared_path):
    Queue.open(shared_path, FAST_CONFIG, shared=True).close()
    with Queue.open(shared_path, shared=True) as queue:
        assert queue.config.durability == "sync"


def test_owner_of_another_installation_is_replaced_once_idle(shared_path, monkeypatch):
    with closing(Launcher(shared_path, FAST_CONFIG)) as old:
        pid = owner_of(old)
        monkeypatch.setattr(launch, "_installation_id", lambda: "upgraded")
        with closing(Launcher(shared_path, FAST_CONFIG)) as new:
            assert owner_of(new) == pid
    with closing(Launcher(shared_path, FAST_CONFIG)) as new:
        assert owner_of(new) != pid


@pytest.mark.parametrize("options", [{"stated": ()}, {"passive": True}], ids=["stated", "passive"])
def test_command_lets_a_later_client_choose_the_settings(shared_path, options):
    with closing(Launcher(shared_path, None, **options)) as command:
        owner_of(command)
        with Queue.open(shared_path, OTHER_CONFIG, shared=True):
            owner_of(command)
            assert command.config == OTHER_CONFIG


def test_exclusive_open_succeeds_as_soon_as_the_last_client_has_closed(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        job = queue.enqueue(SCOPE, "mail", b"")
        with pytest.raises(StoreLocked, match="shared=True") as locked:
            Queue.open(shared_path)
        assert [locked.value.pid] == owner_pids(shared_path)
    with Queue.open(shared_path, FAST_CONFIG) as queue:
        assert queue.get(SCOPE, job.job_id).kind == "mail"
        with pytest.raises(StoreLocked, match="that is this process"):
            Queue.open(shared_path, shared=True)


def test_corruption_reaches_the_opener_and_can_be_recovered(shared_path):
    with Queue.open(shared_path) as queue:
        queue.enqueue(SCOPE, "mail", b"")
        shutil.copytree(shared_path, damaged := shared_path.with_name("damaged"))
    max(damaged.glob("*.log")).write_bytes(b"")
    with pytest.raises(CorruptionError, match="had been synced"):
        Queue.open(damaged, shared=True)
    with Queue.open(damaged, shared=True, recover="point_in_time") as queue:
        assert queue.recovered is not None


@pytest.mark.quick
def test_unusable_path_is_rejected_before_any_file_is_created(tmp_path):
    with pytest.raises(InvalidPath, match="no queue here"):
        Queue.open(tmp_path, shared=True, create=False)
    (tmp_path / "notes").touch()
    with pytest.raises(InvalidPath, match="do not belong"):
        Queue.open(tmp_path, shared=True)
    assert describe(tmp_path) is None
    assert os.listdir(tmp_path) == ["notes"]


@pytest.mark.quick
@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_root_creates_no_file_in_the_directory_of_another_user(shared_path):
    shared_path.mkdir()
    os.chown(shared_path, 12345, 12345)
    with pytest.raises(PermissionDenied, match="belongs to uid 12345"):
        Queue.open(shared_path, shared=True)
    assert os.listdir(shared_path) == []


def test_client_follows_a_renamed_directory_with_a_long_path(shared_path):
    path = shared_path.with_name("ç, " + "x" * 200)
    with Queue.open(path, FAST_CONFIG, shared=True) as queue:
        job = queue.enqueue(SCOPE, "mail", b"")
        kill_owner(path)
        path.rename(shared_path)
        assert queue.get(SCOPE, job.job_id).kind == "mail"
    assert not path.exists()


def test_users_of_a_deleted_queue_do_not_touch_its_replacement(shared_path):
    def files():
        return {path.name: path.is_socket() or path.read_bytes() for path in shared_path.iterdir()}

    with Queue.open(shared_path, FAST_CONFIG, shared=True) as old:
        old.enqueue(SCOPE, "old")
        tokens, [pid] = Tokens(shared_path), owner_pids(shared_path)
        os.kill(pid, signal.SIGSTOP)  # so that it closes its store and socket after the replacement exists
        shutil.rmtree(shared_path)
        with Queue.open(shared_path, FAST_CONFIG) as new, serving(new, shared_path):
            new.enqueue(SCOPE, "new")
            new.flush()
            Tokens(shared_path).create("new", None, [Permission.READ])
            before = files()
            wait_exit(pid, signal.SIGCONT)
            for call in (old.counts, lambda: old.enqueue(SCOPE, "late")):
                with pytest.raises(InvalidPath, match="was deleted"):
                    call()
            with pytest.raises(InvalidPath, match="no queue here"):
                tokens.create("late", None, [Permission.READ])
            assert tokens.read_all() == []
            old.close()
            assert files() == before


@pytest.mark.parametrize("name", [election.FILE_NAME, launch.SOCKET_NAME])
def test_deleted_socket_or_election_file_is_replaced(shared_path, name):
    with Queue.open(shared_path, OTHER_CONFIG, shared=True) as queue:
        job, [pid] = queue.enqueue(SCOPE, "mail", b""), owner_pids(shared_path)
        (shared_path / name).unlink()
        wait_exit(pid)
        assert queue.get(SCOPE, job.job_id).kind == "mail"
        assert describe(shared_path).config == OTHER_CONFIG


def test_snapshot_contains_no_file_of_shared_mode(shared_path, tmp_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        job = queue.enqueue(SCOPE, "mail", b"")
        queue.snapshot(tmp_path / "snapshot")
    assert not {election.FILE_NAME, election.LOG_NAME, launch.SOCKET_NAME} & set(os.listdir(tmp_path / "snapshot"))
    restore(tmp_path / "snapshot", tmp_path / "restored")
    with Queue.open(tmp_path / "restored", shared=True) as queue:
        assert queue.get(SCOPE, job.job_id).kind == "mail"


def test_wait_has_no_limit_while_the_owner_recovers(shared_path, monkeypatch):
    monkeypatch.setattr(election, "TIMEOUT_SECS", 0)
    directory = election.open_directory(shared_path, create=True)
    poller = Poller(directory)
    with ElectionFile.open(directory) as file:
        file.try_lock(Lock.BUSY)
        poller.pause()
        poller.pause()
    with pytest.raises(ServerUnreachable):
        poller.pause()


def test_stopped_owner_is_reported_and_close_ends_the_wait(shared_path, monkeypatch):
    with ThreadPoolExecutor(1) as pool, closing(Launcher(shared_path, FAST_CONFIG)) as launcher:
        owner_of(launcher)
        kill_owner(shared_path)
        with ElectionFile.open(launcher.directory) as stopped:
            assert stopped.try_lock(Lock.OWNER)
            with monkeypatch.context() as patch:
                patch.setattr(election, "TIMEOUT_SECS", 0)
                with pytest.raises(ServerUnreachable, match="has not responded"):
                    launcher.connect()
            waiting = pool.submit(launcher.connect)
            launcher.close()
            assert isinstance(waiting.exception(TIMEOUT_SECS), StoreClosed)


def test_signal_handler_can_connect_while_its_thread_restarts_the_owner(shared_path, monkeypatch):
    pids, start_detached = [], launch.spawn.start_detached

    def signal_and_start(*args):
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)
        return start_detached(*args)

    with closing(Launcher(shared_path, FAST_CONFIG)) as launcher:
        owner_of(launcher)
        kill_owner(shared_path)
        monkeypatch.setattr(launch.spawn, "start_detached", signal_and_start)
        previous = signal.signal(signal.SIGUSR1, lambda *_: pids.append(owner_of(launcher)))
        try:
            assert [owner_of(launcher)] == pids
        finally:
            signal.signal(signal.SIGUSR1, previous)


def test_owner_reaps_for_active_clients_only(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, ManualClock(1_000_000)) as queue:
        job = queue.enqueue(SCOPE, "mail", b"", max_attempts=1)
        queue.lease_next(SCOPE, worker_id="crashed")
    with closing(Launcher(shared_path, FAST_CONFIG, passive=True)) as monitor:
        owner_of(monitor)
        with Queue.open(shared_path, FAST_CONFIG) as queue:
            assert queue.get(SCOPE, job.job_id).worker_id == "crashed"
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        assert queue.wait(SCOPE, job.job_id, TIMEOUT_SECS).state.name == "DEAD"


def test_lease_that_expired_without_an_owner_can_be_renewed(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        for _ in range(2):
            queue.enqueue(SCOPE, "mail", b"", max_attempts=1)
        held, abandoned = queue.lease_many(SCOPE, 2, worker_id="worker", lease_ttl_secs=0.001)
        kill_owner(shared_path)
        queue.extend(held, lease_ttl_secs=300)
        assert queue.wait(SCOPE, abandoned.job_id, TIMEOUT_SECS).state.name == "DEAD"
        assert queue.complete(held).state.name == "COMPLETED"
