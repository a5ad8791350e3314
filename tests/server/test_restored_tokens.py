"""A restored queue is never more open than its original."""

from __future__ import annotations

import pytest

from telha_queue import Queue, restore
from telha_queue.engines.rocks.snapshots import NO_TOKENS_NAME
from telha_queue.errors import InvalidArgument, Unauthenticated
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import OWNER, Permission
from telha_queue.server.address import Exposure
from telha_queue.server.session import SessionFactory
from telha_queue.server.tokens import FILE_NAME, Tokens


@pytest.fixture
def restored(jobs, directory):
    """Snapshot the queue, call `change` with the snapshot, and return the sessions of a restored copy."""
    snapshot, copy = directory.with_name("snapshot"), directory.with_name("copy")
    opened = []

    def make(change=lambda snapshot: None):
        jobs.snapshot(snapshot)
        change(snapshot)
        restore(snapshot, copy)
        opened.append(Queue.open(copy))
        return SessionFactory(opened[0], Tokens(copy), None, anonymous=True)

    yield make
    opened[0].close()


def caller(sessions, token=None):
    return sessions.open(token, Exposure.MACHINE).principal


@pytest.mark.quick
def test_tokens_are_suspended_until_reinstated(tokens, make_token, restored):
    kept, leaked, replaced = map(make_token, ("kept", "leaked", "replaced"))
    sessions = restored(lambda snapshot: tokens.revoke("leaked"))
    assert "kept, leaked, replaced" in sessions.tokens.restore_notice()
    for token, message in ((None, "required"), (kept, "suspended"), (leaked, "suspended"), (kept + "x", "invalid")):
        with pytest.raises(Unauthenticated, match=message):
            caller(sessions, token)
    with pytest.raises(InvalidArgument, match="there is no token 'typo'"):
        sessions.tokens.reinstate(["kept", "typo"])
    assert sessions.tokens.read_all() == []

    sessions.tokens.reinstate(["kept"])
    assert sessions.tokens.revoke("leaked")
    successor = sessions.tokens.create("replaced", None, [Permission.READ])
    assert (caller(sessions, kept), caller(sessions, successor).name) == (tokens.principal(kept), "replaced")
    assert sessions.tokens.restore_notice() is None
    for token in (None, leaked, replaced):
        with pytest.raises(Unauthenticated):
            caller(sessions, token)


def test_queue_that_never_had_tokens_stays_open(restored):
    sessions = restored()
    assert (caller(sessions), sessions.tokens.restore_notice()) == (OWNER, None)


@pytest.mark.parametrize("case", ["earlier release", "all revoked", "damaged"])
def test_anonymous_access_needs_a_decision(tokens, make_token, directory, restored, case):
    if case == "all revoked":
        make_token("bob")
        tokens.revoke("bob")
    elif case == "damaged":
        (directory / FILE_NAME).write_text("{")
    sessions = restored(lambda snapshot: (snapshot / NO_TOKENS_NAME).unlink(missing_ok=True))
    with pytest.raises(Unauthenticated):
        caller(sessions)
    assert "to allow anonymous access" in sessions.tokens.restore_notice()
    (directory.with_name("copy") / FILE_NAME).unlink()
    assert caller(sessions) is OWNER


def test_snapshot_of_a_restored_queue_keeps_the_suspended_tokens(make_token, restored, directory, caplog):
    make_token("bob")
    queue = restored()._queue
    Server(queue, directory.with_name("copy"), ServerSettings(http=None))
    assert "telha token reinstate" in caplog.text
    queue.snapshot(directory.with_name("second"))
    report = restore(directory.with_name("second"), directory.with_name("third"))
    assert [token.name for token in Tokens(report.directory).read_suspended()] == ["bob"]
