"""A worker announces the limits that keep jobs from its free slots."""

import sys
import threading
from contextlib import ExitStack

import pytest

from telha_queue import Scope
from telha_queue.render.workers import load_label
from telha_queue.testing import memory_queue
from telha_queue.worker import Lane, Worker, task
from telha_queue.worker.monitoring import announcer, status
from tests.polling import TIMEOUT_SECS
from tests.worker.worker_tasks import hang_forever

ACME = Scope.named("acme")
LONG_NAME = "\n" + "é" * 200


@pytest.fixture(autouse=True)
def frequent_heartbeats(monkeypatch):
    monkeypatch.setattr(announcer, "WORKER_HEARTBEAT_SECS", 0.01)


def loads(queue):
    return [*map(load_label, queue.workers())]


@pytest.mark.parametrize(
    ("jobs", "lanes", "load"),
    [
        ("a", [], "1 of 4"),
        ("aaa", [], "2 of 2 for a"),
        ("aaab", [], "3 of 4, 2 of 2 for a"),
        ("aabbb", [], "4 of 4"),
        ("bbbb", [Lane("fast", ["a"], 1)], "3 of 3 outside lanes"),
        ("bb", [Lane("slow", ["b"], 1)], "2 of 4"),
        ("bbb", [Lane("fast", ["a"], 2), Lane("slow", ["b"], 2)], "2 of 2 in lane slow"),
        ("bbb", [Lane("fast", ["a"], 2, borrow=True), Lane("slow", ["b"], 2)], "3 of 4"),
        ("bbb", [Lane("fast", ["a"], 2), Lane(LONG_NAME, ["b"], 2)], "2 of 2 in lane \\n" + "é" * 52),
    ],
)
def test_a_full_limit_is_shown_until_it_has_room(wait_until, jobs, lanes, load):
    finish = threading.Event()
    tasks = [task("a", concurrency=2)(lambda job: finish.wait()), task("b")(lambda job: finish.wait())]
    with memory_queue() as queue, ExitStack() as stack:
        for kind in jobs:
            queue.enqueue(ACME, kind)
        stack.enter_context(Worker(queue, tasks=tasks, concurrency=4, lanes=lanes))
        stack.callback(finish.set)
        wait_until(lambda: loads(queue) == [load])
        assert queue.workers()[0].kinds == ("a", "b")
        finish.set()
        wait_until(lambda: loads(queue) == ["0 of 4"])


@pytest.mark.quick
def test_the_status_line_names_a_full_limit(monkeypatch):
    is_shown = threading.Event()
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    monkeypatch.setattr(status, "_STATUS_SECS", 0)
    monkeypatch.setattr(status, "_write", lambda text: "1/16 running (1 of 1 for a), 0" in text and is_shown.set())
    with memory_queue() as queue:
        queue.enqueue(ACME, "a")
        Worker(queue, tasks=[task("a", concurrency=1)(lambda job: is_shown.wait(TIMEOUT_SECS))]).run(until_idle=True)
    assert is_shown.is_set()


def test_a_full_process_pool_is_shown(queue, start_worker, wait_until):
    for _ in range(2):
        hang_forever.enqueue(queue, ACME)
    start_worker(hang_forever, processes=1, grace_secs=0)
    wait_until(lambda: loads(queue) == ["1 of 1 processes"])
