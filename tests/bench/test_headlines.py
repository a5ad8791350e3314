"""The performance page and the README follow the published benchmark results."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path
from xml.etree import ElementTree

import pytest

from bench import conditions, headlines, report
from bench.celery import __main__ as celery
from bench.celery.systems import Rates
from bench.load import Options
from bench.peers import adapters, rounds
from bench.peers import report as peers_report
from bench.peers.measure import Timing
from bench.peers.processes import section
from bench.tasks import comparison
from bench.tasks.systems import PEERS, SUBJECT
from bench.workflows import comparison as dbos

RUN = "commit abc1234, RocksDB 9 bundled, 4 x Some CPU, Linux 6, Python 3.12.1, other load 0.00 cores"


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Redirect publishing to copies of the results and the pages."""
    for name in ("README", "PAGE"):
        monkeypatch.setattr(headlines, name, Path(shutil.copy(getattr(headlines, name), tmp_path)))
    monkeypatch.setattr(headlines, "RESULTS", shutil.copytree(headlines.RESULTS, tmp_path.resolve() / "results"))
    return headlines.RESULTS


def words(page):
    return " ".join(page.read_text().split())


def publish(file, rows):
    report.replace_section(file, "\n".join([*report.table(rows), "", RUN, ""]))


def publish_celery(file, workloads=celery.WORKLOADS):
    rows = []
    for workload in workloads:
        ours = Rates(1500, 0.5) if workload == ("os", True) else Rates(3, 2)
        rows += celery.summarize(workload, {celery.TRANSPORT: [ours], celery.REDIS: [Rates(1, 1)]})
    publish(file, rows)


@pytest.fixture
def huey_wins(results, tmp_path, monkeypatch):
    """Publish task results in which only Huey, and only with `os`, beats telha-queue."""

    def measure(system, scenario, *_):
        rates = {SUBJECT: 9000, PEERS[1]: 3000, PEERS[-1]: 18_000 if scenario.durability == "os" else 2000}
        rate = rates.get(system, 1000)
        return {"enqueueing": rate / 2, "working": rate, "p50": 9 / rate, "p99": 90 / rate}

    monkeypatch.setattr(comparison, "measure", measure)
    publish(results / "tasks.md", list(comparison.run(Options(False, tmp_path))))


def test_pages_are_up_to_date():
    for page, text in headlines.render().items():
        assert page.read_text() == text, "run python -m bench.headlines"


@pytest.mark.usefixtures("huey_wins")
def test_tasks_name_a_faster_peer_even_if_it_does_not_acknowledge():
    page = words(headlines.PAGE)
    assert "| enqueue, `sync` | 4,500/s | 1,500/s (Dramatiq) |" in page
    assert "| enqueue, `os` | 4,500/s, **slower** than Huey | 9,000/s (Huey) |" in page
    assert "p99 | 10.00 ms, **slower** than Huey | 5.00 ms (Huey) |" in page
    assert "reaches 3,000/s (Dramatiq) and 18,000/s (Huey). Measured on 4 cores of Some CPU." in words(headlines.README)


@pytest.mark.usefixtures("huey_wins")
def test_chart_draws_every_queue_to_one_scale(results):
    shapes = list(ElementTree.fromstring((results / "tasks.svg").read_text()))[2:]  # after the title and background
    bars = [
        (shapes[index - 1].text, shapes[index + 1].text, float(shape.get("width")))
        for index, shape in enumerate(shapes)
        if shape.tag.endswith("rect")
    ]
    assert sorted(name for name, _, _ in bars) == sorted(2 * [system.name for system in (SUBJECT, *PEERS)])
    assert [bars[0][:2], bars[7][:2]] == [("telha-queue", "9,000/s"), ("Huey", "18,000/s")]
    for _, text, width in bars:
        assert width / bars[7][2] == pytest.approx(int(re.sub(r"\D", "", text)) / 18_000, abs=0.001)


def test_batching_results_are_rendered_against_the_fastest_peer(results):
    rounds = {
        "telha-queue, `def`": [9000, 4000, 6000],
        "telha-queue, `async def`": [500, 500, 500],
        "erratic": [100, 100, 99_000],
        "steady": [1000, 1000, 3000],
    }
    stores = ("`os`", "`sync`", "PostgreSQL")
    data = {
        "rates": {f"{workload}, {store}: drain": rounds for workload in ("small", "document") for store in stores},
        "memory_bytes": {"small": {"off": 2**20, "on": 5 * 2**19}},
        "interpreters": {"ours": {"secs": 10}, "peers": {"secs": 11, "version": "3.13.1"}},
        "run": RUN,
    }
    headlines.save(results / "batching.json", json.dumps(data))
    page = words(headlines.PAGE)
    assert "| small, `os`: drain | 6,000 (4.00x) | 500 (0.50x), **slower** | 1,000 (steady) |" in page
    assert "| small payloads | 1.0 MiB | 2.5 MiB |" in page
    assert "1.10 times as fast as the other queues' Python 3.13.1" in page
    assert "| erratic | 100 (100 to 99,000) |" in words(results / "batching.md")
    assert "drains small tasks 0.50 to 4.00 times as fast" in words(headlines.README)


def test_shared_mode_names_faster_peers(results):
    rates = {queue.name: {workload: [100] for workload in section.TARGETS} for queue in section.QUEUES}
    rates["beanstalkd"][next(iter(section.TARGETS))] = [2000]
    text = section.format_section(rates, dict.fromkeys(rates, "1"), 1, 1, [RUN])
    peers_report.replace_part(results / "peers.md", processes=text)
    page = words(headlines.PAGE)
    assert "| single jobs, `os` | 100, **slower** than beanstalkd | 100 | 100 | 2,000 |" in page
    assert "| single jobs, `sync` | 100 | 100 | 100 | 100 |" in page


def test_embedded_comparison_names_any_faster_peer(results, monkeypatch):
    monkeypatch.setattr(conditions, "other_load", lambda: 0)
    queues = (adapters.SUBJECT, *adapters.PEERS)
    timings = {
        (workload, queue.name): [Timing(1, 1 if queue is adapters.SUBJECT else 5)]
        for workload in rounds.WORKLOADS.values()
        for queue in queues
        if workload.applies_to(queue, is_subject=queue is adapters.SUBJECT)
    }
    timings[rounds.WORKLOADS["os", rounds.SINGLE], "litequeue"] = [Timing(0.5, 0.5)]
    versions = {queue.name: "1" for queue in queues}
    run = peers_report.Run(adapters.SUBJECT, adapters.PEERS, versions, {}, timings, 1, 1, 1, "ext4")
    peers_report.write(run, results / "peers.md")
    page = words(headlines.PAGE)
    assert "it is 3.0 times as fast as beanstalkd," in page
    assert "It is **slower** than litequeue (`os`, one at a time)." in page
    assert conditions.commit(headlines.ROOT) in page


def test_workflows_compare_durations_in_different_units(results):
    secs = {dbos.SUBJECT: 0.002, "queued": 1.25, "direct": 0.0005}
    timings = [{system: dict.fromkeys(("one at a time", "many at once"), each) for system, each in secs.items()}]
    publish(results / "workflows.md", [row for engine in dbos.TARGETS for row in dbos.summarize(engine, timings)])
    page = words(headlines.PAGE)
    assert "| directory, one at a time | 2.0 ms, **slower** than `DBOS.start_workflow` | 1.25 s | 500.0 us |" in page
    assert "| PostgreSQL, many at once | 500/s, **slower** than `DBOS.start_workflow` | 1/s | 2,000/s |" in page


def test_celery_names_the_workloads_that_redis_wins(results):
    publish_celery(results / "celery.md")
    page = words(headlines.PAGE)
    assert "publishes no-op tasks 3.00 to 1,500 times as fast" in page
    assert "It is **slower** than Redis (consuming, `os`, with results)." in page


def test_page_states_the_conditions_once_and_warns_of_mixed_or_busy_runs(results):
    for file in results.glob("*.md"):
        file.write_text(re.sub(r"commit \S+, .*Linux.*", RUN, file.read_text()))
    headlines.update()
    sentence = "at commit abc1234 on 4 cores of Some CPU, with Linux, Python 3.12.1 and the bundled RocksDB 9. <!--"
    assert sentence in words(headlines.PAGE)
    file = results / "limits.md"
    headlines.save(file, file.read_text().replace(RUN, f"{RUN.replace('abc', 'def')} ({headlines.BUSY})"))
    page = words(headlines.PAGE)
    assert "abc1234 and def1234 on 4 cores of Some CPU," in page
    assert "The runs differ" in page
    assert "busy while measuring `bench/results/limits.md`, so" in page


def test_unpublished_results_change_no_page(results, tmp_path):
    headlines.PAGE.write_text("untouched")
    publish_celery(tmp_path / "celery.md")
    assert headlines.PAGE.read_text() == "untouched"


def test_missing_row_is_an_error_that_keeps_the_results(results):
    before = headlines.PAGE.read_text()
    with pytest.raises(SystemExit, match=r"celery\.md has no row"):
        publish_celery(results / "celery.md", [])
    assert "abc1234" in (results / "celery.md").read_text()
    assert headlines.PAGE.read_text() == before


def test_results_without_a_machine_are_an_error(results):
    file = results / "limits.md"
    with pytest.raises(SystemExit, match="names no commit and machine"):
        headlines.save(file, file.read_text().replace(", Linux", ""))


def test_missing_marker_is_an_error(results):
    headlines.PAGE.write_text(headlines.PAGE.read_text().replace("celery: end", ""))
    with pytest.raises(SystemExit, match="celery: end"):
        headlines.update()
