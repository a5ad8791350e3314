"""Queue time that is ahead of the system clock, when the owner changes."""

import pytest

from telha_queue import Queue, Scope
from tests.conftest import FAST_CONFIG
from tests.owners import kill_owner

SCOPE = Scope.named("acme")
HOUR_US = 3_600_000_000


def test_step_survives_a_killed_owner_without_the_client_that_made_it(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as first:
        stepped_us = first.now_us() + HOUR_US
        first.reap_expired(stepped_us)
        kill_owner(shared_path)
        with Queue.open(shared_path, shared=True) as second:
            assert second.enqueue(SCOPE, "mail").created_at >= stepped_us


@pytest.mark.quick
def test_new_owner_catches_up_with_its_client(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        kill_owner(shared_path)
        client_us = queue._now_us.advance_to(queue.now_us() + HOUR_US)  # as if the system clock had been set back
        job = queue.enqueue(SCOPE, "mail", delay_secs=1)
        assert job.created_at > client_us - HOUR_US // 2  # the two clocks are not read at the same instant
        assert abs(job.not_before - job.created_at) < HOUR_US // 2


def test_mocked_time_module_does_not_step_a_new_owner(shared_path, monkeypatch):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        job = queue.enqueue(SCOPE, "mail")
        kill_owner(shared_path)
        monkeypatch.setattr("time.time_ns", lambda: 0)
        assert queue.enqueue(SCOPE, "mail").created_at < job.created_at + HOUR_US
