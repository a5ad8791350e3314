"""deploy/prometheus/: the rules on simulated series, and their agreement with the server, the CLI and the guide."""

from __future__ import annotations

import json
import re
import shlex
import shutil
from pathlib import Path

import click
import httpx2
import pytest
import yaml

from telha_queue import Queue, Scope
from telha_queue.cli.app import telha
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.server.scrapes import promtool, scrape

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "deploy" / "prometheus"
RULES = [rule for group in yaml.safe_load((FOLDER / "alerts.yml").read_text())["groups"] for rule in group["rules"]]
[SCRAPE_JOB] = yaml.safe_load((FOLDER / "prometheus.yml").read_text())["scrape_configs"]
DEATH = 'last_death_age_seconds{kind="mail"}'
BACKLOG = 'limit_full_backlogs{limit="api"}'
AGE = "last_snapshot_age_seconds"
DISK = {"disk_total_bytes": "1000x200"}

# Each case has the series of two servers, one sample a minute; a pair gives them different values. It lists, by minute,
# every alert that fires.
CASES = {
    "a death that is retried at once": (
        {DEATH: "_x4 10+60x30", 'jobs{kind="mail",state="dead"}': "9x3 2 0x30"},
        {3: [], 4: ['TelhaJobsDied kind="mail"'], 18: ['TelhaJobsDied kind="mail"'], 22: []},
    ),
    "old dead jobs": ({DEATH: "1000+60x30", 'jobs{kind="mail",state="dead"}': "9x30"}, {10: []}),
    "a death that a restarted server has forgotten": (
        {DEATH: ("0+60x30", "0 60 stale")},
        {10: ['TelhaJobsDied kind="mail"']},
    ),
    "a growing wait": ({"oldest_ready_seconds": "0+60x20 0x5"}, {15: [], 17: ["TelhaQueueSlow"], 22: []}),
    "waits that would exceed the bound if added": ({"oldest_ready_seconds": "400x20"}, {20: []}),
    "no worker": (
        {'unserved{kind="mail"}': "1x10 0x5", 'unserved{kind="sync"}': "1x2 0x15"},
        {4: [], 6: ['TelhaKindWithoutWorker kind="mail"'], 12: []},
    ),
    "a backlog at its bound": ({BACKLOG: "1 0 1 0 1 0 1 0x9"}, {4: [], 6: ['TelhaBacklogFull limit="api"'], 10: []}),
    "a backlog that is full once": ({BACKLOG: "0 1 0x9"}, {3: [], 6: []}),
    "a stopped schedule": ({"stopped_schedules": "0 1x9 0x5"}, {4: [], 8: ["TelhaScheduleStopped"], 13: []}),
    "a late tick": ({"schedule_overdue_seconds": "0+60x20 0x5"}, {15: [], 17: ["TelhaScheduleOverdue"], 22: []}),
    "a missed snapshot": ({AGE: "93000+60x150 0x5"}, {120: [], 140: ["TelhaBackupOld"], 153: []}),
    "no first snapshot": ({AGE: " ".join(["Inf"] * 130)}, {65: [], 125: ["TelhaBackupOld"]}),
    "a failure": ({"storage_failed": "0 1x5 0x5"}, {2: [], 4: ["TelhaStorageFailed"], 9: []}),
    "a failure on one server": ({"storage_failed": ("0x9", "1x9")}, {4: ["TelhaStorageFailed"]}),
    "a failover": ({"storage_failed": "0 1 0x9"}, {2: [], 3: [], 4: []}),
    "a low disk": (DISK | {"disk_free_bytes": "110x5 90x10 500x5"}, {5: [], 12: ["TelhaDiskLow"], 18: []}),
    "a low share of a huge disk": ({"disk_total_bytes": "1e13x9", "disk_free_bytes": "5e11x9"}, {9: []}),
    "a filling disk": (
        DISK | {"disk_free_bytes": "700-4x170"},
        {80: [], 95: ["TelhaDiskFilling"], 165: ["TelhaDiskLow"]},
    ),
    "slow growth and compactions": (DISK | {"disk_free_bytes": "700-0.1x60 660 694-0.1x60"}, {120: []}),
    "one server down": ({"up": ("1x20", "1 0x9 1x9")}, {4: [], 8: ['TelhaServerDown instance="b"'], 12: []}),
    "all servers down": ({"up": "1 0x9 1x9"}, {2: [], 8: ["TelhaAllServersDown"], 12: []}),
    "all targets removed": ({"up": "1 stale"}, {2: [], 8: ["TelhaAllServersDown"]}),
    "a rolling deploy": ({"up": ("1 1 0 stale", "_ _ _ 1x9")}, {4: [], 10: []}),
}


def input_series(series):
    """Add a healthy second queue, which must neither raise nor hide an alert."""
    target = f'job="{SCRAPE_JOB["job_name"]}"'
    rows = [{"series": f'up{{{target},queue="idle",instance="c"}}', "values": "1x200"}]
    for selector, values in ({"up": "1x200"} | series).items():
        name, _, labels = selector.rstrip("}").partition("{")
        name = name if name == "up" else f"telha_queue_{name}"
        for instance, each in zip("ab", values if isinstance(values, tuple) else (values, values), strict=True):
            rows.append({"series": f'{name}{{{target},queue="main",instance="{instance}",{labels}}}', "values": each})
    return rows


def firing(minute, alerts):
    samples = []
    for alert in alerts:
        name, _, labels = alert.partition(" ")
        samples.append({"labels": f'{{alertname="{name}",job="telha",queue="main",{labels}}}', "value": 1})
    expression = 'count without (alertstate, severity) (ALERTS{alertstate="firing"})'
    return {"expr": expression, "eval_time": f"{minute}m", "exp_samples": samples}


@pytest.mark.quick
def test_each_alert_fires_once_for_two_servers_and_is_otherwise_quiet(tmp_path):
    tests = [
        {"name": name, "input_series": input_series(series), "promql_expr_test": [firing(*at) for at in times.items()]}
        for name, (series, times) in CASES.items()
    ]
    never_scraped = firing(5, ["TelhaAllServersDown"])
    never_scraped["exp_samples"][0]["labels"] = '{alertname="TelhaAllServersDown",job="telha"}'
    tests.append({"name": "no target", "promql_expr_test": [never_scraped]})
    document = {"rule_files": [str(FOLDER / "alerts.yml")], "tests": [test | {"interval": "1m"} for test in tests]}
    (tmp_path / "tests.json").write_text(json.dumps(document))
    promtool("check", "rules", "--lint-fatal", FOLDER / "alerts.yml")
    promtool("test", "rules", tmp_path / "tests.json")
    fired = {alert.split()[0] for _, times in CASES.values() for alerts in times.values() for alert in alerts}
    assert fired == {rule["alert"] for rule in RULES}


def test_a_real_scrape_is_valid_and_has_every_metric_and_label_of_the_rules(tmpfs_path, tmp_path):
    directory, acme = tmpfs_path / "queue", Scope.named('a"c\\me')
    with Queue.open(directory, FAST_CONFIG) as queue:
        queue.set_limit("api", waiting=5, cost_rate=(10, 60))
        queue.enqueue(acme, "mail")
        queue.fail(queue.lease_next(acme, worker_id="w"), "full", retryable=False)
        token = Tokens(directory).create("prometheus", None, [Permission.READ])
        with Server(queue, directory, ServerSettings(grpc=None, http="127.0.0.1:0", metrics_scopes=2)) as server:
            options = {"trust_env": False, "verify": False, "timeout": TIMEOUT_SECS}
            headers = {"Authorization": f"Bearer {token}"}
            with httpx2.Client(base_url=server.listeners[0].address, headers=headers, **options) as client:
                scraped = scrape(client)

    target_labels = {"job", "instance", *SCRAPE_JOB["static_configs"][0]["labels"]}
    labels_of = {sample.name: set(sample.labels) for sample in scraped.samples}
    for rule in RULES:
        names = re.findall(r"telha_\w+", rule["expr"])
        assert set(names) <= set(labels_of), rule["alert"]
        grouped = set(re.findall(r"\w+", " ".join(re.findall(r"\b(?:by|on) \((.*?)\)", rule["expr"]))))
        assert all(grouped <= target_labels | labels_of[name] for name in names), rule["alert"]
        assert set(re.findall(r"\$labels\.(\w+)", str(rule["annotations"]))) <= (grouped if names else target_labels)
    guide = (ROOT / "docs" / "reference" / "metrics.md").read_text()
    assert [name for name in (*labels_of, *(rule["alert"] for rule in RULES)) if f"`{name}" not in guide] == []

    promtool("check", "metrics", text=scraped.text)
    shutil.copytree(FOLDER, tmp_path, dirs_exist_ok=True)
    (tmp_path / SCRAPE_JOB["authorization"]["credentials_file"]).write_text(token)
    promtool("check", "config", tmp_path / "prometheus.yml")


@pytest.mark.quick
@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule["alert"])
def test_remedy_has_commands_that_exist(rule):
    commands = re.findall(r"`telha (.*?)`", rule["annotations"]["remedy"])
    assert commands
    assert rule["annotations"]["summary"]
    for text in commands:
        command, words = telha, shlex.split(text)
        while isinstance(command, click.Group):
            command = command.get_command(click.Context(command), words.pop(0))
        assert command is not None, text
        command.make_parser(click.Context(command)).parse_args(words)
