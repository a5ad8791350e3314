"""Handing a shared queue from the background owner to a server and back."""

import os
import platform
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from unittest.mock import Mock

import pytest

from telha_queue import Queue, Scope
from telha_queue.errors import ConfigError, ServerUnreachable, StoreLocked
from telha_queue.shared import election, owner
from telha_queue.shared.launch import Launcher, describe, is_in_use
from telha_queue.shared.owner import borrow, take_over
from telha_queue.shared.service import Service
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.owners import owner_pids

SCOPE = Scope.named("acme")


@contextmanager
def serving(queue, path):
    with queue:
        service = Service(queue, path, role="server")
        service.open()
        try:
            yield queue
        finally:
            service.close(TIMEOUT_SECS)


def test_handover_in_both_directions_fails_no_call(shared_path):
    done = threading.Event()

    def produce():
        ids = []
        while not done.is_set():
            ids.append(client.enqueue(SCOPE, "mail", b"").job_id)
        return ids

    with Queue.open(shared_path, FAST_CONFIG, shared=True) as client, ThreadPoolExecutor(1) as pool:
        producer = pool.submit(produce)
        try:
            lease = client.lease_next(SCOPE, worker_id="worker", wait_secs=TIMEOUT_SECS)
            with serving(take_over(shared_path), shared_path) as server:
                assert server.config == FAST_CONFIG
                client.extend(lease)
                assert describe(shared_path).pid == os.getpid()
            client.complete(lease)
        finally:
            done.set()
        ids, stored = producer.result(), [lease.job_id]
        while jobs := client.lease_many(SCOPE, 1000, worker_id="worker"):
            stored += [job.job_id for job in jobs]
        assert sorted(stored) == sorted(ids)
    log = (shared_path / election.LOG_NAME).read_text()
    assert (log.count(" serving "), log.count("ERROR")) == (2, 0)


def test_server_may_change_only_settings_that_no_client_stated(shared_path, monkeypatch):
    monkeypatch.setenv("TELHA_JOBS_DURABILITY", "group")
    with Queue.open(shared_path, shared=True):
        pids = owner_pids(shared_path)
        with pytest.raises(ConfigError, match=r"require durability='group' \(not 'os'\);"):
            take_over(shared_path, FAST_CONFIG)
        assert [describe(shared_path).pid] == pids
        monkeypatch.delenv("TELHA_JOBS_DURABILITY")
        monkeypatch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "9")
        with take_over(shared_path) as server:
            assert (server.config.durability, server.config.max_attempts) == ("group", 9)


def test_server_overrides_the_settings_of_a_worker_command(shared_path):
    with closing(Launcher(shared_path, FAST_CONFIG.replace(max_attempts=9), stated=["max_attempts"])) as worker:
        worker.connect().close()
        assert is_in_use(shared_path)
        with serving(take_over(shared_path, FAST_CONFIG), shared_path):
            worker.connect().close()
            assert worker.config == FAST_CONFIG
    assert not is_in_use(shared_path)


@pytest.mark.quick
@pytest.mark.parametrize("first", [take_over, Queue.open])
def test_server_does_not_displace_a_server_or_an_exclusive_opener(shared_path, first):
    with first(shared_path, FAST_CONFIG), pytest.raises(StoreLocked) as locked:
        take_over(shared_path)
    assert locked.value.pid == os.getpid()
    take_over(shared_path, FAST_CONFIG).close()


@pytest.mark.parametrize("open_exclusively", [take_over, borrow])
def test_client_waits_instead_of_starting_a_rival(shared_path, monkeypatch, open_exclusively):
    monkeypatch.setattr(election.Poller, "pause", Mock(side_effect=ServerUnreachable("would wait")))
    with open_exclusively(shared_path, create=True), pytest.raises(ServerUnreachable):
        Queue.open(shared_path, shared=True)
    assert not (shared_path / election.LOG_NAME).exists()


def test_settings_of_an_embedded_server_outlast_it(shared_path):
    with serving(Queue.open(shared_path, FAST_CONFIG), shared_path):
        client = Queue.open(shared_path, shared=True)
    with client:
        assert borrow(shared_path) is None
        client.enqueue(SCOPE, "mail", b"")
        assert describe(shared_path).config == FAST_CONFIG


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
@pytest.mark.parametrize("open_exclusively", [take_over, borrow, Queue.open])
def test_files_that_root_creates_belong_to_the_queues_user(shared_path, open_exclusively):
    with Queue.open(shared_path, FAST_CONFIG) as queue:
        queue.enqueue(SCOPE, "mail", b"")
    for path in (shared_path, *shared_path.iterdir()):
        os.chown(path, 12345, 12345)
    with open_exclusively(shared_path) as queue:
        queue.enqueue(SCOPE, "mail", b"")
    assert [path.name for path in shared_path.iterdir() if path.stat().st_uid != 12345] == []


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="only glibc keeps freed memory until it is trimmed")
def test_reaper_of_an_owner_returns_freed_memory(shared_path, monkeypatch):
    def resident_kib():
        return int(Path("/proc/self/status").read_text().partition("RssAnon:")[2].split()[0])

    monkeypatch.setattr(owner, "TRIM_SECS", 0)
    with take_over(shared_path) as queue:
        blocks = [bytearray(64 * 1024) for _ in range(1024)]
        del blocks[::2]  # 32 MiB of holes
        before_kib = resident_kib()
        assert queue.start_reaper().wait_pass(0, TIMEOUT_SECS)
        assert before_kib - resident_kib() > 16 * 1024
