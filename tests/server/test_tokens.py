"""Token creation, storage, verification, expiry and revocation."""

from __future__ import annotations

import os
import stat
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import ANY
from uuid import UUID

import pytest

from telha_queue import Queue, connect
from telha_queue.errors import ConfigError, InvalidArgument, InvalidPath, JobNotFound, StorageError, Unauthenticated
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.denial_log import DENIAL_LOG, DenialLog
from telha_queue.server.tokens import FILE_NAME, Tokens
from telha_queue.testing import ManualClock
from tests.server.conftest import ACME, GLOBEX, HttpClientFactory, Serve


def test_token_resolves_to_principal(tokens: Tokens, directory: Path) -> None:
    text = tokens.create("bob", [GLOBEX, ACME], [Permission.READ, Permission.ENQUEUE])
    for reader in (tokens, Tokens(directory)):
        assert reader.principal(text) == ("bob", {ACME, GLOBEX}, {Permission.READ, Permission.ENQUEUE})
    assert tokens.principal(tokens.create("ops", None, [Permission.ADMIN])).scopes is None


def test_token_file_is_private_and_omits_secret(tokens: Tokens, directory: Path) -> None:
    text = tokens.create("bob", [ACME], [Permission.READ])
    file = directory / FILE_NAME
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    secret = text.split("_", 2)[2]  # The secret may itself contain underscores.
    assert secret not in file.read_text()
    assert len(secret) * 6 >= 128


@pytest.mark.parametrize(
    "change", [lambda text: text[:-1], lambda text: text + "x", str.upper, lambda _: "", lambda _: "a_b_\ud800"]
)
def test_altered_token_rejected(tokens: Tokens, change: Callable[[str], str]) -> None:
    text = tokens.create("bob", [ACME], [Permission.READ])
    with pytest.raises(Unauthenticated, match="the token is invalid, expired or revoked"):
        tokens.principal(change(text))


@pytest.mark.quick
def test_revoke_invalidates_token_and_frees_name(tokens: Tokens, directory: Path) -> None:
    text = tokens.create("bob", [ACME], [Permission.READ])
    server = Tokens(directory)
    server.principal(text)
    with pytest.raises(InvalidArgument, match="already"):
        tokens.create("bob", [ACME], [Permission.READ])
    assert [tokens.revoke("bob"), tokens.revoke("bob")] == [True, False]
    with pytest.raises(Unauthenticated):
        server.principal(text)
    assert server.principal(tokens.create("bob", [ACME], [Permission.READ])).name == "bob"


def test_token_expires(tokens: Tokens, monkeypatch: pytest.MonkeyPatch) -> None:
    text = tokens.create("bob", [ACME], [Permission.READ], expires_secs=60)
    tokens.principal(text)
    expires_at_us = tokens.read_all()[0].expires_at
    assert expires_at_us is not None
    monkeypatch.setattr("time.time_ns", lambda: expires_at_us * 1000)
    with pytest.raises(Unauthenticated):
        tokens.principal(text)


def test_concurrent_creation_keeps_all_tokens(directory: Path, tokens: Tokens) -> None:
    def make(number: int) -> str:
        return Tokens(directory).create(f"bob-{number}", [ACME], [Permission.READ])

    with ThreadPoolExecutor(8) as pool:
        secrets = list(pool.map(make, range(24)))
    assert {tokens.principal(text).name for text in secrets} == {f"bob-{number}" for number in range(24)}


@pytest.mark.quick
def test_create_rejects_invalid_arguments(tokens: Tokens) -> None:
    for name, scopes, permissions, expected in [
        ("", [ACME], [Permission.READ], "name"),
        ("bob/w", [ACME], [Permission.READ], "the separator in worker ids"),
        ("bob", [], [Permission.READ], "scopes"),
        ("bob", [Scope.SYSTEM], [Permission.READ], "system"),
        ("bob", [ACME], [], "permission"),
        ("bob", [ACME], [Permission.ADMIN], "admin"),
    ]:
        with pytest.raises(InvalidArgument, match=expected):
            tokens.create(name, scopes, permissions)
    assert not tokens.is_enabled


@pytest.mark.quick
def test_create_requires_queue_directory(tmp_path: Path) -> None:
    with pytest.raises(InvalidPath):
        Tokens(tmp_path).create("bob", [ACME], [Permission.READ])
    assert os.listdir(tmp_path) == []


def test_tokens_follow_moved_directory(tokens: Tokens, directory: Path) -> None:
    server, moved = Tokens(directory), directory.with_name("moved")
    directory.rename(moved)
    directory.mkdir()  # The server must ignore a new directory at the old path.
    assert server.principal(Tokens(moved).create("bob", [ACME], [Permission.READ])).name == "bob"
    assert server.revoke("bob")
    assert Tokens(moved).read_all() == []


@pytest.mark.parametrize("text", ["", "{}", '{"version": 2, "tokens": []}', '{"version": 1, "tokens": [{"name": 1}]}'])
def test_corrupt_token_file_denies_access(tokens: Tokens, directory: Path, text: str) -> None:
    good = tokens.create("bob", [ACME], [Permission.READ])
    (directory / FILE_NAME).write_text(text)
    with pytest.raises(StorageError, match="cannot be read"):
        Tokens(directory).principal(good)
    with pytest.raises(ConfigError, match="damaged"):
        tokens.read_all()


def test_first_token_permanently_ends_anonymous_access(
    jobs: Queue, tokens: Tokens, http_client: HttpClientFactory
) -> None:
    assert http_client().get("/v1/work-items").status_code == 200
    text = tokens.create("bob", [ACME], [Permission.READ])
    response = http_client().get("/v1/work-items")
    assert (response.status_code, response.headers["www-authenticate"]) == (401, "Bearer")
    bare = http_client().get("/v1/work-items", headers={"Authorization": text})
    assert "the header Authorization: Bearer TOKEN" in bare.json()["message"]
    assert http_client(text).get("/v1/work-items").status_code == 200
    assert http_client(text).post("/v1/work-items", json={"kind": "x"}).status_code == 403
    tokens.revoke("bob")
    assert [http_client(each).get("/v1/work-items").status_code for each in (None, text)] == [401, 401]
    assert http_client().get("/healthz").status_code == 200


def test_denial_log_is_rate_limited(caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    clock = ManualClock()
    monkeypatch.setattr("time.monotonic", lambda: clock() / 1_000_000)
    denial_log = DenialLog()
    for secs in (0, 1, 8, 2):
        clock.advance(secs)
        denial_log.record(Unauthenticated("no token"))
        denial_log.record(JobNotFound(UUID(int=1)))
    assert [record.args for record in caplog.records] == [(1, ANY), (3, ANY)]


def test_both_listeners_log_denials(
    serve: Serve, http_client: HttpClientFactory, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = serve(grpc="127.0.0.1:0")
    monkeypatch.setattr("telha_queue.server.denial_log.INTERVAL_SECS", 0)
    monkeypatch.setattr(DENIAL_LOG, "_next_at", 0)
    assert http_client("telha_0_0", server=server).get("/v1/counts").status_code == 401
    with pytest.raises(Unauthenticated):
        connect(server.listeners[0].address, token="telha_0_0")
    assert sum("the token is invalid, expired or revoked" in record.getMessage() for record in caplog.records) >= 2


def test_scoped_token_sees_only_its_scope(jobs: Queue, tokens: Tokens, http_client: HttpClientFactory) -> None:
    for scope in (ACME, GLOBEX):
        jobs.enqueue(scope, "x")
    client = http_client(tokens.create("bob", [ACME], [Permission.READ]))
    assert [item["scope_name"] for item in client.get("/v1/work-items").json()["items"]] == ["acme"]
    assert [scope["scope_name"] for scope in client.get("/v1/counts").json()["scopes"]] == ["acme"]
    for foreign in ("globex", "system"):
        assert client.get("/v1/work-items", params={"scope": foreign}).status_code == 403
    [hidden] = jobs.list(GLOBEX)
    assert client.get(f"/v1/work-items/{hidden.job_id}").status_code == 404
    assert client.get("/metrics").status_code == 403
