"""Erasing a scope over HTTP and gRPC, and while a worker runs one of its jobs."""

import threading

import pytest

from telha_queue import App, JobSpec, connect, current_job
from telha_queue.errors import PermissionDenied
from telha_queue.server.access import Permission
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS
from tests.server.conftest import ACME, GLOBEX

pytestmark = pytest.mark.quick


def test_preview_and_confirmation(jobs, http_client):
    jobs.enqueue_many(ACME, [JobSpec("x")] * 2)
    jobs.enqueue(GLOBEX, "x")
    client = http_client()
    preview = client.post("/v1/erase", json={"scope": "acme", "dry_run": True}).json()
    assert (preview["scope_name"], preview["jobs"]) == ("acme", 2)
    for body in {}, {"scope": "acme"}, {"scope": "acme", "confirm": "globex"}:
        assert client.post("/v1/erase", json=body).is_client_error
    assert len(jobs.scopes()) == 2
    erased = client.post("/v1/erase", json={"scope": "acme", "confirm": "acme"}).json()
    assert (erased, jobs.scopes()) == ({**preview, "dry_run": False}, [GLOBEX])


@pytest.mark.parametrize("scopes", [[ACME], []], ids=["own scope", "all scopes"])
def test_token_needs_admin(jobs, serve, http_client, make_token, scopes):
    jobs.enqueue(ACME, "x")
    token = make_token("bob", *scopes, permissions={*Permission} - {Permission.ADMIN})
    server = serve(grpc="127.0.0.1:0")
    for dry_run in True, False:
        body = {"scope": "acme", "confirm": "acme", "dry_run": dry_run}
        assert http_client(token, server=server).post("/v1/erase", json=body).status_code == 403
        with connect(server.listeners[0].address, token=token) as client, pytest.raises(PermissionDenied):
            client.erase(ACME, dry_run=dry_run)
    assert (jobs.scopes(), jobs.paused()) == ([ACME], [])


def test_running_task_brings_nothing_back(request, tmp_path):
    request.addfinalizer(lambda: end_owners(tmp_path))
    app, started, erased, deaths = App(tmp_path / "jobs"), threading.Event(), threading.Event(), []

    @app.task
    def report(secret: str) -> None:
        deaths.append(secret)

    @app.task(on_dead=report, output=str)
    def export(secret: str) -> str:
        started.set()
        assert erased.wait(TIMEOUT_SECS)
        current_job().emit(secret)
        return secret

    export.options(scope=ACME).enqueue("card 4242")
    with app.worker(scope=None):
        assert started.wait(TIMEOUT_SECS)
        assert app.queue.erase(ACME).running == 1
        erased.set()
    assert (app.queue.scopes(), app.queue.data("telha.steps").scan(), deaths) == ([], [], [])
    app.queue.flush()
    assert [path for path in tmp_path.rglob("*") if path.is_file() and b"card 4242" in path.read_bytes()] == []
    app.close()
