"""A short run of the `arguments` harness, and checks that it detects planted bugs."""

from __future__ import annotations

from telha_queue import Queue
from telha_queue.errors import InvalidArgument
from tests.torture import runner
from tests.torture.api import arguments


def test_invalid_arguments_raise_documented_errors():
    runner.check(arguments.HARNESS)


def test_detects_undocumented_error(monkeypatch, tmp_path):
    def broken(*_, **__):
        raise KeyError

    monkeypatch.setattr(Queue, "counts", broken)
    result = arguments.ArgumentFuzzer(tmp_path, 1).run(2000)
    assert "counts with" in result.failures[0]
    assert "raised KeyError" in result.failures[0]


def test_detects_rejected_call_with_side_effect(monkeypatch, tmp_path):
    original = Queue.stats

    def broken(queue, lease, detail):
        try:
            return original(queue, lease, detail)
        except InvalidArgument:
            for job in queue.list():
                queue.lease_next_any(worker_id="side effect")
                assert job
            raise

    monkeypatch.setattr(Queue, "stats", broken)
    result = arguments.ArgumentFuzzer(tmp_path, 1).run(5000)
    assert "jobs changed that no call returned" in result.failures[0]
