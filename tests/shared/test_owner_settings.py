"""Stored settings in shared mode."""

import os
import signal

import pytest

from telha_queue import Queue, Scope
from telha_queue.engines.rules import settings as rules
from telha_queue.errors import ConfigError
from telha_queue.shared.launch import describe
from telha_queue.shared.owner import take_over
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")


@pytest.mark.quick
def test_clients_follow_a_stored_value_and_are_not_rejected_for_it(shared_path, monkeypatch, caplog):
    monkeypatch.setattr(rules, "REFRESH_SECS", 0)
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as first:
        with Queue.open(shared_path, shared=True) as operator:
            operator.configure(lease_ttl_secs=7, max_attempts=9)
        first.enqueue(ACME, "mail")
        assert first.lease_next(ACME, worker_id="w").lease_ttl_us == 7_000_000
        for own in (5, 9, 3):
            with Queue.open(shared_path, FAST_CONFIG.replace(max_attempts=own), shared=True) as other:
                assert other.config == first.config
        assert caplog.messages == ["using the stored max_attempts=9 instead of this process's 3"]
        with pytest.raises(ConfigError, match=r"with max_crashes=0 \(not 2\);"):
            Queue.open(shared_path, FAST_CONFIG.replace(max_attempts=3, max_crashes=2), shared=True)


@pytest.mark.parametrize("has_owner", [True, False])
@pytest.mark.parametrize("open_queue", [take_over, lambda path, config: Queue.open(path, config, shared=True)])
def test_an_overridden_mismatch_is_accepted_with_or_without_an_owner(shared_path, has_owner, open_queue):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as first:
        first.configure(max_attempts=9)
        if not has_owner:
            os.kill(describe(shared_path).pid, signal.SIGKILL)
        with open_queue(shared_path, FAST_CONFIG.replace(max_attempts=3)) as other:
            assert other.config.max_attempts == 9
        assert first.settings()["max_attempts"].value == 9
