"""A slow call continues while the client checks that the owner is alive."""

import errno
import threading
from contextlib import closing

import pytest

from telha_queue.errors import TooBusy, path_error
from telha_queue.shared import pool
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.shared_engine import open_shared

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("error", [TooBusy("too many open files"), path_error("jobs", errno.EMFILE)])
def test_lack_of_descriptors_for_the_probe_does_not_fail_the_call(tmp_path, monkeypatch, error):
    probed = threading.Event()

    def refuse(_new_socket):
        probed.set()
        raise error

    with closing(open_shared(tmp_path / "jobs", FAST_CONFIG)) as engine, monkeypatch.context() as patch:
        patch.setattr(pool, "PROBE_SECS", 0)
        patch.setattr(engine.launcher, "connect", refuse)
        store_type = type(engine.launcher.queue._engine)
        patch.setattr(store_type, "archived_estimate", lambda _: probed.wait(TIMEOUT_SECS) and 7)
        assert engine.archived_estimate() == 7
