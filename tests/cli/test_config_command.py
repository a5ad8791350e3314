"""`telha config`."""

import json
import shlex

import pytest

from telha_queue import Queue, QueueConfig, Scope, connect
from telha_queue.cli import worker as worker_command
from telha_queue.errors import ConfigError
from telha_queue.server import Server, ServerSettings
from telha_queue.worker import Worker
from tests.polling import wait_until


def sources(result):
    return {name: (each["value"], each["source"]) for name, each in json.loads(result.stdout)["settings"].items()}


def test_set_show_and_unset(telha, monkeypatch):
    assert telha("config", "set", "--create", "purge_after_secs=30d", "fairness=fair").stdout.split() == [
        *("SETTING", "SOURCE", "VALUE", "purge_after_secs", "stored", "2592000", "(30", "d)"),
        *("fairness", "stored", "fair"),
    ]
    by_kind = telha("config", "set", "backoff-base-secs-by-kind", '{"a=b": "5m"}', "--json")
    assert sources(by_kind) == {"backoff_base_secs_by_kind": ({"a=b": 300}, "stored")}
    monkeypatch.setenv("TELHA_JOBS_PURGE_AFTER_SECS", "1h")
    shown = sources(telha("config", "show", "--json"))
    assert (shown["purge_after_secs"], shown["max_attempts"]) == ((2_592_000, "stored"), (5, "default"))
    assert "2592000  stored" in telha("info").stdout
    assert sources(telha("config", "unset", "purge_after_secs", "--json")) == {
        "purge_after_secs": (3600, "environment")
    }
    assert "but must exceed archive_after_secs" in telha("config", "set", "archive_after_secs=1d").stdout


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("max_attempts", "has no value"),
        ("purge_after_secs=soon", "is not a number"),
        ("purge_after_secs=30d purge-after-secs=1", "purge_after_secs is given more than once"),
        ("durability=os", "cannot be stored"),
        ("backoff_base_secs_by_kind=7", "must be a JSON object"),
        ("purge_after_secs=1d archive_after_secs=2d", "greater than archive_after_secs"),
    ],
)
def test_an_invalid_setting_creates_nothing(telha, path, arguments, message):
    result = telha("config", "set", "--create", *arguments.split())
    assert (result.exit_code, message in result.stderr, path.exists()) == (2, True, False)


def test_retention_of_completed_jobs_beside_copy_export_and_import(telha, path, postgres_url):
    telha("config", "set", "--create", "purge_completed_after_secs=1ms")
    assert telha("copy", path, postgres_url).exit_code == 0
    with connect(postgres_url) as queue:
        first = queue.enqueue(Scope.SYSTEM, "first")
        second = queue.enqueue(Scope.SYSTEM, "second", depends_on=[first])
        queue.enqueue(Scope.SYSTEM, "unrelated")
        queue.complete_many(queue.lease_many(Scope.SYSTEM, 2, worker_id="w"))
        assert wait_until(lambda: queue.reap_expired().purged) == 1  # the dependent still needs the first
        export = telha("jobs", "export", "--server", postgres_url)
        assert telha("jobs", "enqueue", "--jsonl", "-", stdin=export.stdout.encode()).exit_code == 0
        queue.purge(Scope.SYSTEM, [first.job_id])
        assert "depend on 1 other job, unfinished or purged" in telha("jobs", "export", "--server", postgres_url).stderr
    with Queue.open(path, shared=True) as queue:
        assert queue.lease_next(Scope.SYSTEM, worker_id="w").kind == second.kind


def test_a_conflict_with_a_server_names_the_command_that_resolves_it(telha, path):
    config = QueueConfig(fairness="fair", backoff_base_secs_by_kind={"a b": 1}, purge_completed_after_secs=0.5)
    with Queue.open(path) as served, Server(served, path, ServerSettings(http=None)):
        with pytest.raises(ConfigError, match="give a server yours as TELHA_JOBS_"):
            Queue.open(path, config.replace(durability="os"), shared=True)
        with pytest.raises(ConfigError) as caught:
            Queue.open(path, config, shared=True)
        assert telha(*shlex.split(str(caught.value).split("`")[1])[1:]).exit_code == 0
        with Queue.open(path, config, shared=True) as queue:
            assert queue.config == config


def test_a_postgres_url_names_the_queue(telha, postgres_url):
    telha("config", "set", "--server", postgres_url, "--create", "max_attempts", 9)
    shown = telha("config", "show", "--server", postgres_url, "--json", "max_attempts")
    assert sources(shown) == {"max_attempts": (9, "stored")}


def test_on_postgres_it_shows_the_requests_of_others_and_makes_none(telha, postgres_url, monkeypatch):
    def run(*arguments):
        return telha("config", *arguments, "--server", postgres_url, "--json")

    with connect(postgres_url, config=QueueConfig(purge_after_secs=2, fairness="fair")) as worker:
        monkeypatch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "1000")
        shown = sources(run("show"))
        assert (shown["purge_after_secs"], shown["fairness"]) == ((2, "peer"), ("fair", "peer"))
        assert sources(run("unset", "purge_after_secs")) == {"purge_after_secs": (2, "peer")}
        assert worker.settings()["max_attempts"].value == 5
    connect(postgres_url, config=QueueConfig(purge_after_secs=10)).close()
    shown = run("show", "purge_after_secs")
    assert (sources(shown)["purge_after_secs"], "ask for 10, 2" in shown.stdout) == ((10, "peer"), True)


@pytest.mark.quick
@pytest.mark.parametrize(("flags", "ttl_secs"), [([], 7), (["--lease-ttl-secs"], 60)])
def test_a_workers_variable_yields_to_a_stored_ttl_but_its_flag_does_not(path, monkeypatch, flags, ttl_secs):
    def ttl_of_next_lease():
        queue.enqueue(Scope.SYSTEM, "mail")
        return queue.lease_next(Scope.SYSTEM, worker_id="w", **options).lease_ttl_us / 1_000_000

    options = {}
    monkeypatch.setattr(Worker, "__init__", lambda self, queue, tasks, stored_schedules, **rest: options.update(rest))
    with Queue.open(path) as queue:
        worker_command._build_worker(queue, None, [], {"lease_ttl_secs": 60}, flags)
        assert ttl_of_next_lease() == 60
        queue.configure(lease_ttl_secs=7)
        assert ttl_of_next_lease() == ttl_secs
