"""Commands that take their queue and scope from an App."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from telha_queue import Queue, connect
from telha_queue.cli import exits
from telha_queue.cli.connection import open_and_log
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.cli.conftest import ACME
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS

MODULE = "from telha_queue import App\nprint('noise')\napp = App({}, scope='acme')\napp.task('x')(lambda: 0)"


@pytest.fixture
def run(telha, tmp_path: Path, monkeypatch):
    (tmp_path / "outlet.py").write_text(MODULE.format("'queue'"))
    (tmp_path / "pyproject.toml").write_text("[tool.telha]\napp = 'outlet:app'")
    monkeypatch.delenv("TELHA_QUEUE_PATH")
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.chdir(tmp_path)
    yield lambda words, **options: telha(*words.split(), **options)
    sys.modules.pop("outlet", None)


def test_project_gives_queue_and_scope(run, path: Path, monkeypatch) -> None:
    Path("sub").mkdir()
    monkeypatch.chdir("sub")
    job = json.loads(run("jobs enqueue x --create --json").stdout)
    assert (job["scope_name"], path.exists()) == ("acme", True)
    run("jobs enqueue x --scope globex")
    assert "no jobs selected" in run("jobs cancel").stderr
    assert run("jobs cancel --all").stdout == "1 cancelled\n"
    assert run(f"jobs retry {job['job_id']}").exit_code == 0
    assert run("jobs cancel --all --all-scopes").stdout == "2 cancelled\n"


@pytest.mark.quick
def test_enqueueing_and_bulk_actions_name_the_apps_scope(run) -> None:
    enqueued = run("jobs enqueue x --create")
    assert enqueued.stderr == "noise\nusing scope acme; pass --scope to choose another\n"
    assert "using scope acme" in run("jobs enqueue x --jsonl -", stdin=b"{}").stderr
    assert run(f"jobs cancel {enqueued.stdout}").stderr == run("jobs retry --all --scope acme").stderr == ""
    assert run("jobs cancel --all").stderr == "using scope acme; pass --scope or --all-scopes to choose others\n"
    assert run("jobs retry --all --all-scopes").stderr == ""


def test_pause_resume_and_export_cover_all_scopes(run) -> None:
    run("jobs enqueue x --create")
    run("jobs enqueue x --scope globex")
    assert run("pause --kind x").stdout == "paused: kind x in every scope\n"
    assert run("jobs list --ready --all-scopes").stdout == ""
    assert run("resume --kind x --all-scopes").stdout == "resumed: kind x in every scope\n"
    assert {json.loads(line)["scope"] for line in run("jobs export").stdout.splitlines()} == {"acme", "globex"}


def test_commands_store_the_tasks_options(run) -> None:
    def options(job: dict) -> tuple:
        return job["priority"], job["max_attempts"], job["cost"]

    def scheduled(words: str) -> tuple:
        return options(json.loads(run(f"schedules {words} --json").stdout)["definition"]["job"])

    task = "\napp.task('charge', priority=5, max_attempts=1, cost=40)(lambda: 0)"
    Path("outlet.py").write_text(MODULE.format("'queue'") + task)
    assert options(json.loads(run("jobs enqueue charge --create --json").stdout)) == (5, 1, 40)
    assert options(json.loads(run("jobs enqueue charge --priority 128 --cost 1 --json").stdout)) == (128, 1, 1)
    assert scheduled("add nightly charge --cron @daily --cost 7") == (5, 1, 7)
    assert scheduled("edit nightly --kind x") == (128, None, 7)
    assert scheduled("edit nightly --kind charge --priority 9") == (9, 1, 7)


@pytest.mark.quick
def test_precedence(run, monkeypatch) -> None:
    monkeypatch.setenv("TELHA_QUEUE_PATH", "elsewhere")
    assert "from TELHA_QUEUE_PATH" in run("stats").stderr
    monkeypatch.setenv("TELHA_APP", "missing")
    assert "module missing not found" in run("stats").stderr
    assert "from the app" in run("--app outlet stats").stderr
    for words in "stats --path other", "fsck other", "snapshot other copy", "stats --app outlet --path other":
        assert "from the command line" in run(words).stderr


def test_schedule_of_an_unknown_kind_is_stored_with_a_warning(run) -> None:
    assert "no task" not in run("schedules add known x --cron @daily --create").stderr
    for words in "schedules add typo xx --cron @daily --app outlet", "schedules edit known --kind xx":
        result = run(f"{words} --json")
        assert json.loads(result.stdout)["definition"]["job"]["kind"] == "xx"
        assert "the app has no task 'xx', so its workers will not run these jobs; did you mean 'x'?" in result.stderr
    assert "no task" not in run("schedules add other xx --cron @daily --path queue").stderr


@pytest.mark.quick
@pytest.mark.parametrize("words", ["jobs enqueue x --create", "jobs enqueue x --create --path host=db", "worker"])
def test_command_creates_no_directory_for_a_connection_string(run, tmp_path: Path, words: str) -> None:
    (tmp_path / "outlet.py").write_text(MODULE.format("'host=db'"))
    result = run(words)
    assert (result.exit_code, (tmp_path / "host=db").exists()) == (exits.NO_QUEUE, False)
    assert "postgresql://USER@HOST:PORT/DBNAME" in result.stderr


def test_options_of_list_work_without_it(run) -> None:
    run("schedules add nightly x --scope list --cron @daily --create")
    assert "nightly" not in run("schedules").stdout
    assert "nightly" in run("schedules --json --scope list").stdout
    assert "Commands:" in run("schedules -h").stdout


def test_apps_token_is_used(run, path: Path) -> None:
    with Queue.open(path) as queue, Server(queue, path, ServerSettings(http=None)):
        token = Tokens(path).create("producer", [ACME], [Permission.READ, Permission.ENQUEUE])
        Path("outlet.py").write_text(MODULE.format(f"'unix:queue/telha.sock', token={token!r}"))
        assert run("jobs enqueue x --app outlet --jsonl -", stdin=b"{}").exit_code == 0
        assert run("pause --scope acme").exit_code == 1
        assert "needs the queue directory" in run("info").stderr


@pytest.mark.parametrize("engine", ["directory", "postgres"])
def test_worker_names_its_queue(run, telha_process, engine: str, request) -> None:
    if engine == "postgres":
        url = request.getfixturevalue("postgres_url").replace("schema=", "schema=new_")
        Path("outlet.py").write_text(MODULE.format(repr(url)))
    for message in "created a new queue at", "using the queue at":
        assert message in telha_process("worker", "--batch").communicate(timeout=TIMEOUT_SECS)[1]
    assert run("stats").exit_code == 0


def test_worker_that_loses_the_race_does_not_claim_the_new_queue(postgres_url: str, monkeypatch, caplog) -> None:
    from telha_queue.engines.postgres import migration

    url, upgrade = postgres_url.replace("schema=", "schema=raced_"), migration.upgrade

    def start_worker() -> None:
        open_and_log(url, False, True, lambda create: connect(url, create=create)).close()

    def upgrade_after_another_worker(*args):
        monkeypatch.setattr(migration, "upgrade", upgrade)
        start_worker()
        return upgrade(*args)

    monkeypatch.setattr(migration, "upgrade", upgrade_after_another_worker)
    with caplog.at_level("INFO", "telha_queue.cli"):
        start_worker()
    assert [caplog.text.count(text) for text in ("created a new queue", "using the queue")] == [1, 1]


@pytest.mark.parametrize("exists", [False, True])
def test_one_worker_claims_a_new_directory(tmp_path: Path, request, caplog, exists: bool) -> None:
    request.addfinalizer(lambda: end_owners(tmp_path))
    path = tmp_path / "raced"
    if exists:
        path.mkdir()

    def open_after_another_worker(create: bool) -> Queue:
        with open_and_log(str(path), True, create, lambda _: Queue.open(path, shared=True)):
            return Queue.open(path, shared=True)

    with caplog.at_level("INFO", "telha_queue.cli"):
        open_and_log(str(path), True, True, open_after_another_worker).close()
    assert caplog.messages == [f"created a new queue at {path}", f"using the queue at {path}"]
