"""An exception from a signal handler during a call leaves the queue usable by other threads."""

import sys
import threading
from contextlib import suppress
from itertools import count

import pytest

from telha_queue import App, Queue
from telha_queue.errors import NotEnded
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG
from tests.polling import TIMEOUT_SECS

# As in any program, an interrupt may arrive in a finalizer or leave a socket to the garbage collector.
pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning", "ignore::ResourceWarning")


def interrupt(function, position):
    """Raise at one of the points near a lock where signal handlers can run. Returns whether it was reached."""
    points = count()

    def profile(frame, event, argument):
        if event == "c_return" and argument.__name__ == "__enter__":
            return  # Python 3.15 runs no handler here, and in 3.14, no `with` statement is safe from one
        is_near_lock = frame.f_globals is vars(threading) or (event == "c_return" and argument.__name__ == "acquire")
        if event in ("call", "c_return") and is_near_lock and next(points) == position:
            raise KeyboardInterrupt

    with suppress(KeyboardInterrupt):
        try:
            sys.setprofile(profile)
            function()
        finally:
            sys.setprofile(None)
    return next(points) > position


def check_every_interrupt(app):
    task = app.task("note")(lambda: None)
    ended = []

    def use():
        with suppress(NotEnded):
            task.enqueue().result(0.002)
        ended.append(threading.current_thread())

    use()
    position = 0
    while interrupt(use, position):
        other = threading.Thread(target=use, daemon=True)
        other.start()
        other.join(TIMEOUT_SECS)
        assert ended[-1] is other, f"after an interrupt at point {position}"
        position += 1
    assert position > 0


@pytest.mark.quick
def test_interrupt_does_not_block_other_threads(live_app):
    check_every_interrupt(live_app)


def test_interrupt_over_tcp_does_not_block_other_threads(tmpfs_path):
    settings = ServerSettings(grpc="127.0.0.1:0", http=None)
    with Queue.open(tmpfs_path, FAST_CONFIG) as queue, Server(queue, tmpfs_path, settings) as server:
        app = App(server.listeners[0].address)
        check_every_interrupt(app)
        app.close()
