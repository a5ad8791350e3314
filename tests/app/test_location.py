"""Where an App finds its queue, when it opens it, and what its worker's token must allow."""

from __future__ import annotations

import os
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from telha_queue import App, Flow, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import ConfigError, InvalidPath
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import run_due
from tests.conftest import FAST_CONFIG
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS, wait_until

WORKFLOW_PERMISSIONS = {Permission.READ, Permission.WRITE, Permission.ENQUEUE, Permission.LEASE}


def add(a: int, b: int) -> int:
    return a + b


def total(flow: Flow) -> int:
    return flow.step("add", add, 2, 3)


def test_relative_path_is_fixed_at_creation_and_opened_on_use(tmpfs_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmpfs_path)
    app = App("jobs", config=QueueConfig(durability="os", max_attempts=9))
    task = app.task()(add)
    monkeypatch.chdir("/")
    assert os.listdir(tmpfs_path) == []
    try:
        handle, queue = task.enqueue(2, 3), app.queue
        assert (os.listdir(tmpfs_path), queue.config.max_attempts) == (["jobs"], 9)
        assert app.queue is queue
        app.close()
        assert handle.record().kind == "add"
        assert app.queue is not queue
    finally:
        app.close()
        end_owners(tmpfs_path)


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_forked_child_opens_its_own_queue(live_app: App) -> None:
    task = live_app.task()(add)
    task.enqueue(1, 1)
    inherited = live_app.queue
    if (pid := os.fork()) == 0:
        try:
            task.enqueue(2, 2)
            is_own = live_app.queue is not inherited
            live_app.close()
            os._exit(0 if is_own else 1)
        finally:
            os._exit(2)
    assert os.waitpid(pid, 0)[1] == 0
    assert live_app.queue is inherited
    assert len(inherited.list()) == 2


@pytest.mark.quick
@pytest.mark.parametrize(
    ("location", "options", "message"),
    [
        ("", {}, "needs a directory, a server address or a PostgreSQL URL, not ''"),
        (None, {}, "not None"),
        (b"postgresql://u:secret@h/d", {}, "not bytes"),
        ("jobs", {"token": "t"}, "token and tls apply only to a server"),
        (Path("name:80"), {"tls": True}, "token and tls apply only to a server"),
        ("./name:80", {"tls": True}, "token and tls apply only to a server"),
        ("postgresql:///db", {"tls": True}, "token and tls apply only to a server"),
        ("localhost:8641", {"config": QueueConfig()}, "config does not apply to a server"),
        ("jobs", {"scope": ""}, "name"),
        ("jobs", {"scope": 7}, "scope must be a name, a UUID or a Scope, not int"),
    ],
)
def test_invalid_settings_are_rejected(location, options, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        App(location, **options)


@pytest.mark.quick
@pytest.mark.parametrize("location", ["redis://localhost", "postgres:/u:secret@h/d", "host=h password=secret", "unix:"])
def test_mistyped_address_creates_no_directory(location: str, tmpfs_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmpfs_path)
    with pytest.raises(ConfigError, match="an address must be") as failure:
        App(location).queue  # noqa: B018
    assert "secret" not in str(failure.value)
    assert os.listdir(tmpfs_path) == []


MISTAKEN = [
    *(f"{keyword}=x" for keyword in ("host", "hostaddr", "port", "dbname", "user", "service")),
    *("host=/run/postgresql dbname=shop", "'host = db'", ' "user=app options=secret"'),
    *('"db:8641"', "'db:8641'", "db:8641 ", "db:8641\r\n", '"unix:telha.sock"', '"postgresql://db/shop"'),
]


@pytest.mark.quick
def test_mistaken_address_creates_no_directory(tmpfs_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmpfs_path)
    for location in MISTAKEN:
        app = App(location)
        for use in partial(app.enqueue, "x"), partial(Queue.open, location), partial(App, location, token="t"):
            with pytest.raises(InvalidPath, match="postgresql://USER@HOST:PORT/DBNAME") as failure:
                use()
            assert "secret" not in str(failure.value)
    assert os.listdir(tmpfs_path) == []


@pytest.mark.parametrize("path", ["./user=ana", "./user=ana/", Path("user=ana"), "users=ana", "shard:1", '"jobs"'])
def test_other_names_are_still_directories(path, tmpfs_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmpfs_path)
    Queue.open(path, FAST_CONFIG).close()
    assert os.listdir(tmpfs_path) == [Path(path).name]


def test_existing_queue_with_the_name_of_an_address_opens(tmpfs_path: Path, monkeypatch) -> None:
    with Queue.open(tmpfs_path / "host=db", FAST_CONFIG) as queue:
        job = queue.enqueue(Scope.SYSTEM, "x")
    monkeypatch.chdir(tmpfs_path)
    Queue.open("host=db", FAST_CONFIG).close()
    try:
        with closing(App("host=db")) as app:
            monkeypatch.chdir("/")
            assert app.queue.list() == [job]
    finally:
        end_owners(tmpfs_path)


def tenant_app(directory: Path, permissions: set[Permission], scope: str | None = "acme") -> closing[App]:
    token = Tokens(directory).create("worker", [Scope.named("acme")], permissions)
    return closing(App(f"unix:{directory}/telha.sock", token=token, scope=scope))


def test_tenants_token_runs_workflows_in_the_apps_scope(served_directory: Path) -> None:
    with tenant_app(served_directory, WORKFLOW_PERMISSIONS) as app:
        run = app.workflow()(total).enqueue()
        with app.worker():
            assert run.result(TIMEOUT_SECS) == 5
        assert [job.kind for job in app.queue.list(app.scope)] == ["total"]  # the probes left no job


def test_tenants_token_needs_a_scope_if_the_app_has_none(served_directory: Path) -> None:
    with tenant_app(served_directory, WORKFLOW_PERMISSIONS, scope=None) as app:
        run = app.workflow()(total).options(scope="acme").enqueue()
        with pytest.raises(ConfigError, match="cannot lease from all scopes, and the app has no default scope"):
            app.worker()
        with pytest.raises(ConfigError, match="does not grant access to scope"):
            app.worker(scope="globex")
        with app.worker(scope="acme"):
            assert run.result(TIMEOUT_SECS) == 5


@pytest.mark.parametrize("missing", [Permission.READ, Permission.WRITE, Permission.ENQUEUE])
def test_only_workflows_need_more_permissions(served_directory: Path, missing: Permission) -> None:
    with tenant_app(served_directory, WORKFLOW_PERMISSIONS - {missing}) as app:
        app.task()(add)
        with app.worker() as worker:
            assert ("telha.schedule" in worker.counters.kinds) == (missing is not Permission.ENQUEUE)
        app.workflow()(total)
        with pytest.raises(ConfigError, match=f"the token lacks {missing.value}, but a worker with workflows needs"):
            app.worker()


def test_worker_serves_all_scopes_by_default(live_app: App) -> None:
    handle = live_app.task()(add).options(scope="globex").enqueue(2, 3)
    with live_app.worker():
        assert handle.result(TIMEOUT_SECS) == 5


def test_children_are_cancelled_after_a_deploy_removes_the_last_workflow(live_app):
    child = live_app.task("child")(lambda: None)
    run = live_app.workflow("parent")(lambda flow: flow.gather("all", [child.options(delay_secs=600).spec()])).enqueue()
    run_due(live_app.queue, live_app.tasks)
    del live_app._declared["parent"]
    with live_app.worker():
        run.cancel()
        wait_until(lambda: live_app.queue.counts(run.scope, "child")[JobState.DEAD] == 1)
