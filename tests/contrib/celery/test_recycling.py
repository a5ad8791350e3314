"""The prediction that `worker_max_memory_per_child` ends a process."""

from types import SimpleNamespace

import pytest

from telha_queue.contrib.celery import recycling

pytestmark = pytest.mark.quick


def test_process_that_survives_its_peak_is_held_back_only_once(monkeypatch):
    def is_exiting(peak_kib, now):
        monkeypatch.setattr(recycling, "_peak_kib", lambda pid: peak_kib)
        monkeypatch.setattr(recycling, "time", SimpleNamespace(monotonic=lambda: now))
        memory.on_ended(7)
        return memory.exiting([7]) == [7]

    memory = recycling.MemoryRecycling(100)
    assert not is_exiting(100, 0)
    assert is_exiting(101, 0)
    assert not is_exiting(101, recycling.EXIT_SECS)
    assert is_exiting(102, recycling.EXIT_SECS)
