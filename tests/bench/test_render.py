"""The performance page and the README follow the published benchmark results."""

from __future__ import annotations

import argparse
import math
import shutil
import subprocess
import sys
from contextlib import nullcontext
from pathlib import Path
from xml.etree import ElementTree

import pytest

from bench import published, report, runner
from bench.batching import WORKLOADS, comparison
from bench.load import Measurement, Options, advantage
from bench.peers import adapters, rounds
from bench.peers import report as peers_report
from bench.peers.measure import Timing
from bench.peers.processes import section
from bench.render import batching, overview, pages
from bench.render.text import verdict
from tests.checks.pages import table

RUN = {
    "version": "9.8.7",
    "commit": "abc1234",
    "software": "RocksDB 9",
    "cores": 4,
    "cpu": "Some CPU",
    "linux": "6",
    "python": "3.12.1",
    "other_load": 0,
}
PEERS_RUN = {"run": RUN, "repeats": 1, "secs": 1, "omissions": {}}


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Redirect publishing to copies of the results and the pages."""
    for name in ("README", "PAGE"):
        monkeypatch.setattr(published, name, Path(shutil.copy(getattr(published, name), tmp_path)))
    monkeypatch.setattr(published, "RESULTS", shutil.copytree(published.RESULTS, tmp_path.resolve() / "results"))
    return published.RESULTS


def words(page):
    return " ".join(page.read_text().split())


def publish(name, rows, part="all", run=RUN):
    return report.conclude(name, {part: rows}, run, publishes=True, quick=False)


@pytest.mark.quick
def test_pages_are_up_to_date():
    for page, text in pages.render().items():
        assert page.read_text() == text, "run python -m bench render"


@pytest.mark.quick
def test_readme_and_reference_show_the_same_figures():
    reference = {row[overview.UNITS]: row for row in table(published.PAGE.read_text(), overview.UNITS)}
    for row in table(published.README.read_text(), overview.UNITS):
        store, quantity = row[overview.UNITS].split(": ")
        sync_cell, async_cell = (row[column] for column in batching.OURS)
        figure, _, _ratio = (sync_cell or async_cell).partition(" (")
        assert figure == reference[quantity][store], f"{store}: {quantity}"


@pytest.mark.quick
def test_ratio_and_mark_follow_the_figures_shown(results):
    rates = {"a": [1127, 1086, 662], "b": [909, 909, 909]}  # the median of the ratios to "a" is above 1
    publish("web", [advantage("work", peer, [1336, 814, 908], each) for peer, each in rates.items()])
    assert "| 908/s | 1,086/s (a) | 0.84 (rounds 0.75 to 1.37), **slower** |" in words(results / "web.md")
    assert "| 908/s | 909/s (b) | 1.00 (rounds 0.90 to 1.47), level |" in words(results / "web.md")
    assert "results/web.md) | 9.8.7 |" in words(published.PAGE)


@pytest.mark.parametrize("broken", ["blitzq", "telha", "gylo pgqueuer"])
def test_failed_system_leaves_the_other_figures(broken, results, monkeypatch):
    def measure(system, case, *_):
        if system.app in broken:
            raise TimeoutError
        return dict.fromkeys(WORKLOADS[case.workload].figures, 7)

    monkeypatch.setattr("tests.postgres.servers.Server", lambda *_, **__: nullcontext())
    monkeypatch.setattr(comparison, "measure", measure)
    report.publish("batching", comparison.run(Options(False, results), sys.executable, math.inf))
    assert published.read("batching")["figures"]["small, `sync`: drain"]["cauli"] == [7, 7, 7]
    assert f"have no figures: {broken.split()[0]}" in words(published.PAGE)
    assert "cauli" in words(published.README)


def test_batching_results_are_rendered_against_the_fastest_peer(results):
    rounds = {
        "telha-queue, `def`": [9000, 4000, 6000],
        "telha-queue, `async def`": [500, 500, 500],
        "erratic": [100, 100, 99_000],
        "steady": [1000, 1000, 3000],
    }
    data = {
        "figures": dict.fromkeys([*published.read("batching")["figures"], "delay: p50"], rounds),
        "memory_bytes": {"small": {"off": 2**20, "on": 5 * 2**19}},
        "interpreters": {"ours": {"secs": 10}, "peers": {"secs": 11, "version": "3.13.1"}},
        "run": RUN,
    }
    report.publish("batching", data)
    page = words(published.PAGE)
    assert "| small, `os`: drain | 6,000 (6.00x) | 500 (0.50x), **slower** | 1,000 (steady) |" in page
    assert "| delay: p50 | 6,000 (0.02x), **slower** | 500 (0.20x), **slower** | 100 (erratic) |" in page
    assert "| small payloads | 1.0 MiB | 2.5 MiB |" in words(results / "batching.md")
    assert "1.10 times as fast as the other queues' Python 3.13.1" in page
    assert published.read("batching")["figures"]["delay: p50"]["erratic"] == [100, 100, 99_000]
    assert "| PostgreSQL: 20 kB documents | 6,000 (6.00x) | 500 (0.50x), **slower** |" in words(published.README)
    _, *bars = ElementTree.fromstring((results / "batching.svg").read_text()).findall("{*}rect")
    widths = [float(bar.get("width")) for bar in bars]
    assert [6000 * width / widths[0] for width in widths] == pytest.approx(4 * [6000, 1000, 500, 100], abs=1)


def test_graphile_is_rendered_beside_the_other_results(results):
    before = published.README.read_text()
    rates = {batching.OURS[0]: [900, 1, 1000], batching.OURS[1]: [500], "Graphile Worker": [1000]}
    server_us = dict(zip(rates, ([40, 99, 30], [50], [15]), strict=True))
    report.publish("batching", {"graphile": {"figures": {"drain": rates, "server CPU": server_us}, "run": RUN}})
    page = words(published.PAGE)
    assert "| 900 (0.90x), level | 500 (0.50x), **slower** | 1,000 |" in page
    assert "| 40 µs | 50 µs | 15 µs |" in page
    assert published.README.read_text() == before


def test_feature_costs_are_ratios_of_medians(results):
    rates = {
        "directory": {"plain": [1000, 9000, 2000], "gather": [300, 1, 400], "production": [700, 1, 800]},
        "postgres": {"plain": [100, 100, 100], "gather": [5, 5, 5], "production": [9, 9, 9]},
    }
    report.publish("features", {"rates": rates, "run": RUN})
    assert "| small tasks in the `production` case | 700 | 9 |" in words(published.PAGE)
    assert "an empty task | 1.00 | 1.00 |" in words(published.PAGE)
    assert "| 0.15 | 0.05 | not measured |" in words(published.PAGE)


def test_shared_mode_marks_losses(results):
    rates = {queue.name: {workload: [100] for workload in section.WORKLOADS} for queue in section.QUEUES}
    rates["beanstalkd"][next(iter(section.WORKLOADS))] = [2000]
    data = section.summarize(rates) | PEERS_RUN | {"versions": {}, "measurements": []}
    report.publish("peers", {"processes": data})
    page = words(results / "peers.md")
    assert "| telha-queue, `shared=True` | 100 (0.05x), **slower** | 100 (1.00x), level |" in page


def test_embedded_comparison_names_any_faster_peer(results):
    queues = (adapters.SUBJECT, *adapters.PEERS)
    timings = {
        (workload, queue.name): [Timing(1, 1 if queue is adapters.SUBJECT else 5)]
        for workload in rounds.WORKLOADS.values()
        for queue in queues
        if workload.applies_to(queue, is_subject=queue is adapters.SUBJECT)
    }
    timings[rounds.WORKLOADS["os", rounds.SINGLE], "litequeue"] = [Timing(0.5, 0.5)]
    versions = {queue.name: "1" for queue in queues}
    data = peers_report.summarize(adapters.SUBJECT, adapters.PEERS, timings, versions)
    report.publish("peers", {"embedded": data | PEERS_RUN})
    assert "| 0.50 (0.50 to 0.50), **slower** | 3.0 (3.0 to 3.0) |" in words(results / "peers.md")
    assert "| beanstalkd | 1.0 / 5.0 |" in words(results / "peers.md")


@pytest.mark.parametrize(("ratio", "mark"), [(0.86, ", **slower**"), (0.87, ", level"), (1.154, ", level"), (1.16, "")])
def test_difference_within_the_noise_is_level(ratio, mark):
    assert verdict(ratio) == mark


def test_celery_page_has_the_ratio_to_redis_but_not_its_rate(results):
    publish("celery", [advantage("work", "Redis", [1554], [777])])
    assert "| work | 1,554/s | 2.00" in words(results / "celery.md")
    assert "777" not in words(results / "celery.md")


def test_longer_delay_is_slower(results):
    secs = {"slow": 1.25, "fast": 0.0005}
    publish("web", [advantage("work", peer, [0.002], [each], is_delay=True) for peer, each in secs.items()])
    assert "| 2 ms | 0.5 ms (fast) | 0.25, **slower** |" in words(results / "web.md")
    assert "| 2 ms | 1,250 ms (slow) | 625 |" in words(results / "web.md")


def test_workflows_are_rendered_against_the_fastest_peer_of_each_workload(results):
    systems = {
        "telha-queue, `def`": [{"steps": rate, "children": 500, "chat": 100, "signal": 8} for rate in (100, 600, 9000)],
        "telha-queue, `linger_secs=30`": [{"chat": 800}],
        "a": [{"steps": 300, "chat": 200}],
        "b": [{"steps": 200, "chat": 400}],
    }
    report.publish("workflows", {"rounds": {"directory": systems}, "skipped": ["c"], "run": RUN})
    page = words(results / "workflows.md")
    assert "`def` | 600 (2.00x) | 500 | 100 (0.25x), **slower** | | telha-queue" in page
    assert "`linger_secs=30` | | | 800 (2.00x) | | a | 300 | | 200 |" in page
    assert "not measured: c." in page
    assert "| directory: a workflow's steps | 600 (2.00x) | | 300 (a) |" in words(published.README)
    assert "| a workflow's children | 500 | not measured | | a workflow's steps | 600 |" in words(published.PAGE)
    assert "results/workflows.md) | 9.8.7 |" in words(published.PAGE)


def test_delays_are_rendered_for_both_setups_and_keep_the_other_results(results):
    def rounds(*delays_ms):
        return [{"latency": each, "signal": 10} for each in delays_ms]

    before = published.read("workflows")
    in_worker = {"telha-queue, `def`": rounds(1, 8, 90), "a": rounds(160), "telha-queue, `async def`": rounds(16)}
    setups = {"a worker": in_worker, "the caller": {"a": rounds(2)}}
    first_word = {"directory": [{"suspended": {"line": 5, "word": each}} for each in (9, 12, 300)]}
    delays = {"rounds": {"directory": setups}, "first_word": first_word, "skipped": ["c"], "run": RUN}
    report.publish("workflows", {"delays": delays})
    page = words(results / "workflows.md")
    assert "`def` | a worker | 8.00 | 10.00 | | a | a worker | 160 (20.00x) | 10.00 (1.00x), level |" in page
    assert "`async def` | a worker | 16.00 | 10.00 |" in page
    assert "| a | the caller | 2.00 (0.25x), **telha-queue is slower** |" in page
    assert "| directory, suspended | 5.00 | 12.00 | 2.40 |" in page
    assert "| directory: delay to an answer's first word | | 12.00 ms | |" in words(published.README)
    assert "| delay to an answer's first word | 12.00 ms | not measured |" in words(published.PAGE)
    assert "and 9.8.7 on" in words(published.README)
    assert "not measured: c. Measured at version 9.8.7" in page
    assert published.read("workflows") == before | {"delays": delays}


def test_partial_run_keeps_other_rows_and_records_its_own_conditions(results):
    before = published.read("embedded")
    assert publish("embedded", [Measurement("new", 2)], "wakeup", RUN | {"other_load": 1}) == 0
    assert published.read("embedded") | {"wakeup": before["wakeup"]} == before
    assert "Measured wakeup at version 9.8.7, commit abc1234" in words(results / "embedded.md")
    assert "provisional" in words(results / "embedded.md")
    assert "and 9.8.7 |" in words(published.PAGE)


def test_result_outside_its_bound_is_published_and_fails_the_run(results):
    assert publish("embedded", [Measurement("new", 2, 1.5)], "wakeup") == 1
    assert "| new | 2.00 x | at most 1.5 (outside) |" in words(results / "embedded.md")


def test_unpublished_run_changes_no_results(results):
    before = published.read("celery")
    report.conclude("celery", {"all": [Measurement("new", 2)]}, RUN, publishes=False, quick=True)
    assert published.read("celery") == before


@pytest.mark.parametrize(("value", "exit_code"), [(1, 0), (2, 1)])
def test_benchmark_without_a_page_prints_and_checks_its_bounds(value, exit_code, results, monkeypatch, capsys):
    both_engines = pytest.importorskip("bench.both_engines", reason="psycopg is not installed")

    def measure(*_):
        return [Measurement("new", value, 1.5)]

    monkeypatch.setattr("bench.conditions.other_load", lambda: 0)
    arguments = argparse.Namespace(options=Options(False, results), quick=False, only=None, engine="rocks")
    assert both_engines.run(measure, arguments) == exit_code
    assert runner.run("tasks", {"all": measure}, arguments, uses_rocksdb=False, publishes=False) == exit_code
    assert capsys.readouterr().out.count(f"new: {value}.00 x") == 2


def test_missing_results_are_an_error(results):
    (results / "embedded.json").unlink()
    with pytest.raises(SystemExit, match="git restore"):
        publish("embedded", [Measurement("new", 2)], "wakeup")


def test_missing_marker_is_an_error_that_keeps_the_results(results):
    published.PAGE.write_text(published.PAGE.read_text().replace("others: end", ""))
    with pytest.raises(SystemExit, match="others: end"):
        publish("celery", [])
    assert published.read("celery")["all"]["run"] == RUN


@pytest.mark.parametrize(("arguments", "name"), [(["render"], "render"), (["--only", "flat"], "embedded")])
def test_command_selects_the_benchmark(arguments, name):
    usage = subprocess.check_output(
        [sys.executable, "-m", "bench", *arguments, "--help"], cwd=published.ROOT, text=True
    )
    assert f"python -m bench {name}" in usage


def test_other_interpreter_runs_the_benchmark_without_the_checkouts_package(tmp_path):
    python = tmp_path / "python"
    python.write_text('#!/bin/sh\necho "$PYTHONSAFEPATH $BENCH_PEERS_PYTHON $*"\n')
    python.chmod(0o755)
    command = [sys.executable, "-m", "bench", "web", "--python", python, "--quick"]
    output = subprocess.check_output(command, cwd=published.ROOT, text=True)
    assert output == f"1 {sys.executable} -m bench.web --quick\n"
