"""Flags and environment variables as people, env files and container platforms write them."""

import json
import os

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.errors import ConfigError


@pytest.fixture
def job(open_queue, path, monkeypatch):
    monkeypatch.chdir(path.parent)
    monkeypatch.setenv("HOME", str(path.parent))
    with open_queue() as queue:
        return queue.enqueue(Scope.SYSTEM, "x")


@pytest.mark.parametrize("text", ["queue\r", " queue\n", '"queue"\r', "'queue'", "~/queue"])
def test_unprocessed_path_selects_the_same_queue(telha, job, monkeypatch, text):
    monkeypatch.setenv("TELHA_QUEUE_PATH", text)
    monkeypatch.setenv("TELHA_SERVER", "\r")
    telha("jobs", "enqueue", "x", "--create")
    assert telha("fsck", "queue").stdout == "2 jobs checked: clean\n"


def test_path_argument_is_taken_literally(telha, job, path):
    path.rename("'queue' ")
    assert telha("fsck", "'queue' ").stdout == "1 job checked: clean\n"


def test_positional_path_overrides_the_environment_and_conflicts_with_flags(telha, job, monkeypatch):
    monkeypatch.setenv("TELHA_SERVER", "unix:missing.sock")
    for command in (("fsck", "queue", "--repair"), ("snapshot", "queue", "copy")):
        for flag in (("--server", "unix:missing.sock"), ("--path", "other")):
            assert "not both" in telha(*command, *flag).stderr
            assert "not both" in telha(*flag, *command).stderr
        assert telha(*command).exit_code == 0
    assert telha("fsck", "").exit_code == 2


def test_job_id_spellings(telha, job):
    for text in (f"{{{job.job_id}}}".upper(), job.job_id.urn, f"WORK_ITEM:{job.job_id}\r"):
        assert str(job.job_id) in telha("jobs", "show", text).stdout


def test_duration_flags(telha, job, open_queue):
    telha("jobs", "enqueue", "later", "--delay", "1h30m", "--expires-secs", "1d")
    with open_queue() as queue:
        [later] = queue.list(kinds="later")
    assert later.expires_at - later.not_before == 81_000_000_000


@pytest.mark.parametrize("text", ["0", "-1", "nan", "inf", "1M", "1h30", "1,5h"])
def test_invalid_refresh_interval(telha, text):
    result = telha("top", "--every-secs", text)
    assert (result.exit_code, "--every-secs" in result.stderr) == (2, True)


@pytest.mark.quick
def test_settings_from_the_environment():
    values = {"BACKOFF_CAP_SECS": "1.1h", "LEASE_TTL_SECS": '"5m"', "GROUP_SYNC_MS": "2s", "DURABILITY": "OS\r"}
    values |= dict.fromkeys(["PORT", "SERVICE_HOST", "WEB_SERVICE_PORT_HTTP", "PORT_8641_TCP_ADDR"], "x")
    config = QueueConfig.from_env({f"TELHA_JOBS_{name}": value for name, value in values.items()})
    assert config == QueueConfig(backoff_cap_secs=3960, lease_ttl_secs=300, group_sync_ms=2000, durability="os")
    with pytest.raises(ConfigError, match="not a number"):
        QueueConfig.from_env({"TELHA_JOBS_MEMTABLE_BYTES": "64m"})


def test_worker_logs_in_utf8_after_dict_config(telha_process, job, path):
    (path.parent / "tasks.py").write_text(
        "import logging.config, os, signal\n"
        "from telha_queue.worker import Permanent, task\n"
        "logging.config.dictConfig({'version': 1})\n"
        "@task('x')\n"
        "def x(job):\n"
        "    os.kill(os.getpid(), signal.SIGTERM)\n"
        "    raise Permanent('caf\\xe9 \\x9b')\n"
    )
    environment = {**os.environ, "PYTHONIOENCODING": "latin-1"}
    process = telha_process("worker", "tasks", "--log-format", "json", env=environment, encoding="utf-8")
    [line] = [line for line in process.communicate(timeout=120)[1].splitlines() if "café \\u009b" in line]
    assert "café \x9b" in json.loads(line)["text"]
