"""`Transaction.extend` against a server or owner that lacks it."""

from __future__ import annotations

import pytest

from telha_queue import Queue
from telha_queue.errors import InvalidArgument, UnsupportedByEngine
from telha_queue.model.transitions import Operation
from telha_queue.server.grpc import dispatcher
from telha_queue.server.session import Session
from telha_queue.shared import validation, values
from tests.client.conftest import ACME


@pytest.mark.parametrize("resets_attempts", [True, False])
@pytest.mark.parametrize("transport", ["shared", "server"])
def test_older_version_rejects_the_transaction(served, connect, monkeypatch, transport, resets_attempts):
    def reject_unknown_verb(_session):
        raise InvalidArgument("Change.verb must be set")

    served.queue.enqueue(ACME, "flow")
    with Queue.open(served.directory, shared=True) if transport == "shared" else connect() as client:
        lease = client.lease_next(ACME, worker_id="w")
        monkeypatch.setattr(dispatcher, "FEATURES", [])
        monkeypatch.setattr(Session, "transaction", reject_unknown_verb)
        monkeypatch.setattr(values, "_OTHER_COMMAND_DEFAULTS", None)  # avoids the compiled path, which is newer too
        monkeypatch.setattr(validation, "_FENCED", (Operation.COMPLETE,))
        monkeypatch.setitem(values._TYPES, "Operation", [*Operation][: Operation.RESET].__getitem__)
        with pytest.raises(UnsupportedByEngine, match=r"support Transaction\.extend"), client.transaction() as tx:  # noqa: PT012
            tx.put("steps", b"key", b"value")
            tx.extend(lease, resets_attempts=resets_attempts)
    assert served.queue.find(lease.job_id) == lease
    assert served.queue.data("steps").scan() == []
