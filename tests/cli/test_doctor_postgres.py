"""`telha doctor` on PostgreSQL."""

import secrets

import pytest

from telha_queue import QueueConfig, connect
from telha_queue.doctor.checks import CHECKS
from telha_queue.engines.postgres.migration_script import steps
from telha_queue.server import Server, ServerSettings
from tests.cli.conftest import ACME
from tests.cli.test_doctor import complete_jobs, report, run_remedy, with_status
from tests.compat.stored_postgres import dump
from tests.postgres.schemas import create_schema
from tests.postgres.servers import url_of


@pytest.fixture
def url(path, postgres, postgres_schema, monkeypatch):
    """The URL of a schema that does not exist yet, which is also the default of commands."""
    url = postgres.url(schema=postgres_schema)
    monkeypatch.setenv("TELHA_SERVER", url)
    return url


@pytest.mark.parametrize("version", [1, 2])
def test_pending_migration_is_reported_and_not_applied(telha, url, postgres, postgres_schema, version):
    create_schema(postgres, postgres_schema, version)
    before = dump(postgres, postgres_schema)
    checks = report(telha)
    assert dump(postgres, postgres_schema) == before
    assert f"the schema has version {version}," in checks["migration"]["message"]
    assert checks["settings"]["status"] == "not_checked"
    run_remedy(telha, checks["migration"])
    assert report(telha)["migration"]["status"] == "passed"


def test_unfinished_index_is_reported_and_not_built(telha, url, postgres, postgres_schema):
    connect(url).close()
    index = [step.name for step in steps() if step.action == "CREATE"][-1]
    postgres.execute(f"DROP INDEX {postgres_schema}.{index}")
    assert "has 1 unfinished step" in report(telha)["migration"]["message"]
    run_remedy(telha, report(telha)["migration"])
    assert report(telha)["migration"]["status"] == "passed"


def test_missing_queue_and_unreachable_database(telha, url, postgres, postgres_schema, tmp_path, monkeypatch):
    assert with_status(report(telha, exit_code=4), "not_checked") == {*CHECKS}
    assert not postgres.execute("SELECT FROM pg_tables WHERE schemaname = %s", [postgres_schema])
    monkeypatch.setattr("telha_queue.cli.connection.SERVER_TIMEOUT_SECS", 0)
    assert with_status(report(telha, "--server", url_of(tmp_path), exit_code=4), "not_checked") == {*CHECKS}


def test_read_only_role_and_remedies(telha, url, postgres, postgres_schema, monkeypatch):
    with connect(url) as queue:
        complete_jobs(queue, 1000)
        queue.enqueue(ACME, "mail")
        login = {"user": f"{postgres_schema}_reader", "password": secrets.token_hex()}
        postgres.execute("CREATE ROLE {user} LOGIN PASSWORD '{password}' IN ROLE pg_read_all_data".format(**login))
        try:
            checks = report(telha, "--server", postgres.url(schema=postgres_schema, **login))
        finally:
            postgres.execute("DROP ROLE {user}".format(**login))
        assert with_status(checks, "not_checked") == {"disk_space", "reaper", "open_server"}
        assert with_status(checks, "not_applicable") == {"backup", "file_system", "rocksdb"}
        assert "a day; PostgreSQL does not report its free space" in checks["retention"]["message"]

        monkeypatch.setenv("TELHA_JOBS_PURGE_AFTER_SECS", "1d")  # the command's own, which purges nothing
        run_remedy(telha, report(telha)["retention"])
        monkeypatch.delenv("TELHA_JOBS_PURGE_AFTER_SECS")
        queue.announce_worker(None, worker_id="w", started_at=1)
        telha("token", "create", "reader", "--all-scopes")
        assert with_status(report(telha, exit_code=0), "not_checked") == {"disk_space"}


def test_processes_that_disagree(telha, url, postgres, postgres_schema):
    def start(max_attempts):
        connect(url, config=QueueConfig(max_attempts=max_attempts)).close()

    start(7)
    assert report(telha)["settings"]["status"] == "passed"
    start(9)
    finding = report(telha)["settings"]
    assert finding["message"] == "processes disagree on max_attempts: they ask for 7 and 9"
    run_remedy(telha, finding)
    assert report(telha)["settings"]["message"] == "max_attempts is stored as 9, but a process asks for 7"
    postgres.execute(f"UPDATE {postgres_schema}.setting_request SET expires_at = expires_at - 600000000")
    assert report(telha)["settings"]["status"] == "passed"


def test_server_counts_the_retention_of_other_processes(telha, url):
    with connect(url) as queue, Server(queue, None, ServerSettings(grpc="127.0.0.1:0", http=None)) as server:
        options = "--server", server.listeners[0].address
        assert with_status(report(telha, *options), "warning") == {"retention", "open_server"}
        assert report(telha, *options)["open_server"]["command"].endswith(" --server POSTGRESQL_URL")
        connect(url, config=QueueConfig(purge_after_secs=3600)).close()
        checks = report(telha, *options)
    passed = {"storage", "migration", "reaper", "workers", "dead_jobs", "schedules", "retention", "settings"}
    assert with_status(checks, "passed") == passed
