"""The owner is killed after it has committed a call, and the client never sees the reply."""

from __future__ import annotations

import pytest

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.shared.launch import Launcher
from telha_queue.shared.protocol import METHODS
from tests.owners import kill_owner
from tests.rocks.writing_calls import METERED_WRITES, WRITES, Jobs, comparable, contents

WITHOUT_RECEIPT = {"set_scope_name", "flush", "reopen", "fsck", "reap_expired", "snapshot"}
CALLS = WRITES | METERED_WRITES


class LossyChannel:
    """Passes the reply to each writing call to `is_lost`, and breaks the connection if that returns true."""

    def __init__(self, channel, is_lost):
        vars(self).update(channel=channel, is_lost=is_lost)

    def __getattr__(self, name):
        return getattr(self.channel, name)

    def __setattr__(self, name, value):
        setattr(self.channel, name, value)

    def call(self, method, *args):
        reply = self.channel.call(method, *args)
        if method.partition(".")[0] in CALLS and self.is_lost(reply):
            raise ConnectionResetError
        return reply


@pytest.mark.quick
def test_every_writing_method_is_covered():
    assert {name for name, method in METHODS.items() if method.writes} <= CALLS.keys() | WITHOUT_RECEIPT


@pytest.mark.parametrize("name", CALLS)
def test_call_takes_effect_once(shared_path, monkeypatch, name):
    jobs, connect = None, Launcher.connect
    attempts: list[object] = []

    def is_lost(reply):
        if jobs is not None:
            attempts.append((comparable(reply), contents(queue)))
        return len(attempts) == 1 and kill_owner(shared_path)

    monkeypatch.setattr(Launcher, "connect", lambda *args, **kwargs: LossyChannel(connect(*args, **kwargs), is_lost))
    monkeypatch.setattr("telha_queue._internal._pool.is_from_signal_handler", lambda _: False)
    with Queue.open(shared_path, QueueConfig(lease_ttl_secs=3600), shared=True) as queue:
        jobs = Jobs(queue, limited=name == "remove_limit" or name in METERED_WRITES)
        CALLS[name](queue, jobs)
    first, second = attempts
    assert first == second


def test_resent_fenced_write_is_applied_once_although_the_lease_has_ended(shared_path, monkeypatch):
    connect, scope, replies = Launcher.connect, Scope.named("acme"), None

    def is_lost(reply):
        if replies is None or replies:
            return False
        replies.append(reply)
        queue.cancel(scope, lease.job_id)
        return kill_owner(shared_path)

    monkeypatch.setattr(Launcher, "connect", lambda *args, **kwargs: LossyChannel(connect(*args, **kwargs), is_lost))
    monkeypatch.setattr("telha_queue._internal._pool.is_from_signal_handler", lambda _: False)
    with Queue.open(shared_path, QueueConfig(lease_ttl_secs=3600), shared=True) as queue:
        queue.enqueue(scope, "flow")
        lease, replies = queue.extend(queue.lease_next(scope, worker_id="w")), []
        with queue.transaction() as tx:
            tx._fence(lease)
            tx.enqueue(scope, "child")
        assert replies
        assert tx.jobs[0].events == ()
        assert queue.list(scope, kinds="child") == tx.jobs[1:]
