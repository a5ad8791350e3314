"""The commands on a queue in PostgreSQL."""

from __future__ import annotations

import json
import signal

import httpx2
import pytest

from telha_queue import JobState, Scope, connect
from telha_queue.errors import ChangesLost, LeaseConflict, Unauthenticated
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import TIMEOUT_SECS

ACME = Scope.named("acme")
MODULE = """
from telha_queue.worker import periodic, task

@task("shout", process=True, keeps_result=True)
def shout(job):
    return job.payload.upper()

@periodic(every_secs=366 * 86_400)
@task("tick")
def tick(job): ...
"""


@pytest.fixture(autouse=True)
def _select_database(postgres_url, path, monkeypatch):
    monkeypatch.setenv("TELHA_SERVER", postgres_url)


@pytest.fixture
def jobs(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


@pytest.fixture
def run(telha):
    """Run a command that must succeed, and return its JSON."""

    def run(*args):
        result = telha(*args, "--json")
        assert result.exit_code == 0, result.stderr
        return json.loads(result.stdout)

    return run


def test_only_migrate_and_create_make_a_schema(telha, run, postgres, make_postgres_url, path):
    missing = telha("stats")
    assert (missing.exit_code, "telha migrate" in missing.stderr) == (4, True)
    assert telha("migrate", "--after", 0).exit_code == 2
    assert run("migrate", "--sql") == run("migrate", "--sql", "--after", 0)
    assert run("migrate")["applied"][0] == "0001_initial"
    assert (run("migrate")["applied"], run("migrate", "--sql")["sql"]) == ([], "")
    assert run("jobs", "enqueue", "a", "--create", "--server", make_postgres_url())["kind"] == "a"
    by_hand = make_postgres_url()
    with postgres.connect(autocommit=True) as connection:
        connection.execute(telha("migrate", "--sql", "--server", by_hand).stdout)
    assert run("fsck", "--server", by_hand)["clean"]
    assert not path.exists()


def test_commands_operate_a_job_from_enqueue_to_purge(telha, run, jobs, postgres_schema):
    assert run("changes", "--keep", 1000) == {"after": 0}
    job_id = run("jobs", "enqueue", "mail", "--scope", "acme")["job_id"]
    assert run("jobs", "list")["scope_name"] == "acme"
    assert run("jobs", "reschedule", job_id, "--priority", 3)["priority"] == 3
    assert run("jobs", "cancel", "--all")["done"] == 1
    assert telha("jobs", "wait", job_id).exit_code == 8
    assert run("jobs", "retry", job_id)["state"] == "pending"
    run("pause", "--kind", "mail")
    assert jobs.lease_next(ACME, worker_id="w") is None
    for command in (["paused"], ["top"], ["stats", "--by-kind"], ["jobs", "show", job_id], ["jobs", "graph", job_id]):
        assert "mail" in telha(*command).stdout
    assert run("resume", "--kind", "mail")["resumed"]
    jobs.complete(jobs.lease_next(ACME, worker_id="w"), result=b"r" * 5000)
    assert telha("jobs", "result", job_id).stdout == "r" * 5000
    assert "completed" in telha("jobs", "watch", job_id).stdout
    assert run("jobs", "reap")["reclaimed"] == 0
    assert run("jobs", "archive", "--all")["done"] == run("stats")["archived_estimate"] == 1
    assert telha("fsck").stdout == "1 job checked: clean\n"
    assert run("jobs", "purge", "--archived", "--all", "--yes")["done"] == 1
    assert [change["transition"] for change in run("changes")["changes"]][-3:] == ["completed", "archived", "removed"]
    assert run("info")["schema"] == postgres_schema
    assert "pg_dump" in telha("snapshot", "monday").stderr


def test_password_is_never_printed(telha, jobs, postgres, postgres_schema):
    url = postgres.url(schema=postgres_schema, password="hunter2")
    jobs.enqueue(ACME, "a")
    jobs.enqueue(ACME, "a")
    for command, expected in [
        (("jobs", "list", "--limit", 1, "--server", url), "more: "),
        (("changes", "--keep", 1000, "--server", url), "to read"),
        (("info", "--server", url), postgres_schema),
        (("stats", "--path", url), "--server"),
        (("fsck", url), "--server"),
        (("migrate", url), "--server"),
        (("top", url), "--server"),
        (("stats", "--server", url.replace("postgresql", "postgress", 1)), "postgresql://"),
        (("stats", "--server", postgres.url(user="stranger", password="hunter2")), "stranger"),
    ]:
        result = telha(*command)
        assert "hunter2" not in result.stdout + result.stderr
        assert expected in result.stdout + result.stderr


@pytest.mark.quick
def test_recover_suspends_the_tokens_that_a_backup_may_have_brought_back(telha, run, jobs):
    tokens = Tokens(jobs)
    run("recover")
    assert not tokens.is_enabled
    alice, bob = (tokens.create(name, None, [Permission.READ]) for name in ("alice", "bob"))
    run("recover", "--keep-tokens")
    assert tokens.principal(bob).name == "bob"
    for _ in range(2):
        assert "alice, bob; accept them with telha token reinstate" in telha("recover").stderr
    telha("token", "reinstate", "alice")
    assert tokens.principal(alice).name == "alice"
    with pytest.raises(Unauthenticated, match="suspended"):
        tokens.principal(bob)


def test_recover_rejects_earlier_leases_and_feed_positions(run, jobs):
    after = jobs.keep_changes()
    jobs.enqueue(ACME, "a")
    lease = jobs.lease_next(ACME, worker_id="w")
    report = run("recover")
    assert report["leases_ended"] == 1
    with pytest.raises(LeaseConflict):
        jobs.complete(lease)
    again = jobs.lease_next(ACME, worker_id="w")
    assert (again.lease_generation, again.attempts) == (report["generation_floor"], 0)
    with pytest.raises(ChangesLost):
        jobs.changes(after + 2)
    assert run("recover")["generation_floor"] > again.lease_generation


def test_tokens_are_stored_in_the_database(telha, run, jobs):
    run("token", "create", "alice", "--scope", "acme")
    assert telha("token", "create", "alice", "--all-scopes").exit_code == 2
    assert [token["name"] for token in run("token", "list")["tokens"]] == ["alice"]
    assert [telha("token", "revoke", "alice").exit_code for _ in range(2)] == [0, 1]


@pytest.mark.parametrize("options", [(), ("--processes", 2)], ids=["one", "several"])
def test_worker_runs_jobs_and_schedules_one_tick(telha, telha_process, jobs, tmp_path, options):
    (tmp_path / "app.py").write_text(MODULE)
    job = jobs.enqueue(ACME, "shout", b"a" * 5000)
    worker = telha_process("worker", *options, "app", cwd=tmp_path)
    assert telha("jobs", "wait", job.job_id, "--timeout-secs", TIMEOUT_SECS).exit_code == 0
    worker.send_signal(signal.SIGTERM)
    assert worker.wait(TIMEOUT_SECS) == 0
    assert jobs.find(job.job_id).result == b"A" * 5000
    assert jobs.counts_by_kind()["tick"][JobState.PENDING] == 1


def test_two_servers_start_together_on_a_new_queue(telha_process, tmp_path):
    servers = [telha_process("serve", "--create", "--http", "127.0.0.1:0", cwd=tmp_path) for _ in range(2)]
    for server in servers:
        address = next(line for line in server.stderr if line.startswith("serving HTTP")).split()[-1]
        assert httpx2.get(address, trust_env=False, timeout=TIMEOUT_SECS).status_code == 200
        server.send_signal(signal.SIGTERM)
        assert server.wait(TIMEOUT_SECS) == 0
    assert list(tmp_path.iterdir()) == []
