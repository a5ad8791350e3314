"""The performance page and the README follow the published benchmark results."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from bench import headlines, report
from bench.load import Measurement, Options, PairedTimings
from bench.peers.report import replace_part
from bench.tasks import comparison, memory, overhead
from bench.tasks.systems import PEERS, SUBJECT
from bench.workflows import comparison as dbos
from bench.workflows import sleeping


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Redirect publishing to copies of the results and the pages."""
    for name in ("README", "PAGE"):
        monkeypatch.setattr(headlines, name, Path(shutil.copy(getattr(headlines, name), tmp_path)))
    monkeypatch.setattr(headlines, "RESULTS", shutil.copytree(headlines.RESULTS, tmp_path.resolve() / "results"))
    return headlines.RESULTS


def publish_celery(file, ratios):
    rows = [
        Measurement(f"Celery on telha-queue, {phase}, os, no results", ratio, None)
        for phase in ("publishing", "consuming")
        for ratio in ratios
    ]
    report.replace_section(file, "\n".join([*report.table(rows), "", "commit abc1234, 4 x Some CPU, Linux 6", ""]))


def test_pages_are_up_to_date():
    for page, text in headlines.render().items():
        assert page.read_text() == text, "run python -m bench.headlines"


def test_publishing_updates_the_page(results):
    publish_celery(results / "celery.md", [12, 1500, 3])
    text = " ".join(headlines.PAGE.read_text().split())
    assert "publishes 3.00 to 1,500 times as fast" in text
    assert "Measured on 4 x Some CPU (" in text


def test_publishing_the_peers_updates_the_page(results):
    names = ("beanstalkd", "Redis streams", "PostgreSQL, SKIP LOCKED", "Huey on SQLite (no acknowledgement)")
    rows = "".join(f"| {name} | **77** (1 to 99) |  | **8.8** (1 to 99) |\n" for name in names)
    replace_part(results / "peers.md", embedded=rows)
    assert "| beanstalkd | 8.8 to 77 |" in headlines.PAGE.read_text()


def test_publishing_the_tasks_updates_both_pages(results, tmp_path, monkeypatch):
    def measure(system, *_):
        rate = {SUBJECT: 9000, PEERS[1]: 3000}.get(system, 1000)
        return {"enqueueing": rate / 2, "working": rate, "p50": 0.9 / rate, "p99": 9 / rate}

    monkeypatch.setattr(comparison, "measure", measure)
    rows = [*comparison.run(Options(False, tmp_path)), memory.summarize(5_000_000, list(range(100, 200)))]
    for phase, secs in (("task.enqueue", 2), ("Worker", 4)):
        timings = PairedTimings([secs], [1])
        rows += [timings.throughput(f"{phase}, {name}", 8000, None, "of minimal loop") for name in overhead.CASES]
    report.replace_section(results / "tasks.md", "\n".join([*report.table(rows), "", "4 x Some CPU, Linux 6", ""]))
    page = " ".join(headlines.PAGE.read_text().split())
    assert "| enqueueing, `os` | 4,500/s | 1,500/s for Dramatiq | 3.00 x |" in page
    assert "start, p99 | 1.0 ms | 3.0 ms for Dramatiq | 3.00 x |" in page
    assert "| TYPED with results | 4,000 (0.50) | 2,000 (0.25) |" in page
    assert "uses 1.67 times as much memory" in page
    assert "9,000/s without. That is 3.00 and 3.00 times" in " ".join(headlines.README.read_text().split())


def test_publishing_the_workflows_updates_the_page(results):
    secs = {dbos.SUBJECT: 0.002, "queued": 0.016, "direct": 0.006}
    rounds = [{system: dict.fromkeys(("one at a time", "many at once"), each) for system, each in secs.items()}]
    rows = [row for engine in dbos.TARGETS for row in dbos.summarize(engine, rounds)]
    growth = {("worker", sleeping.CPU): -0.02, ("owner", sleeping.CPU): 0.01, ("worker", sleeping.MEMORY): 1}
    growth |= {("owner", sleeping.MEMORY): 70, ("owner", sleeping.RESTARTED): 3}
    rows += sleeping.summarize("directory", (1000, 100_000), dict.fromkeys(growth, 0), growth)
    rows.append(Measurement("directory, gather of 100,000 children", 25, None, unit="s"))
    report.replace_section(results / "workflows.md", "\n".join([*report.table(rows), "", "4 x Some CPU, Linux 6", ""]))
    page = " ".join(headlines.PAGE.read_text().split())
    assert "| directory, one at a time | 2.0 ms | 8.00 x | 3.00 x |" in page
    assert "| PostgreSQL, many at once | 500/s | 8.00 x | 3.00 x |" in page
    assert "idle CPU use by -0.02 % of a core and its memory by 1.00 MB" in page
    assert "by 70.00 MB, or 3.00 MB once it has restarted. A gather of 100,000 children takes 25.00 s" in page


def test_readme_follows_the_results(results):
    file = results / "embedded.md"
    rate = headlines.Results("embedded").rate(headlines.LIFE_CYCLE + "one at a time, sync")
    headlines.save(file, file.read_text().replace(f"| {rate} vs", "| 123,456,789 vs"))
    assert "123,456,789" in headlines.README.read_text()


def test_unpublished_results_change_no_page(results, tmp_path):
    headlines.PAGE.write_text("untouched")
    publish_celery(tmp_path / "celery.md", [3])
    assert headlines.PAGE.read_text() == "untouched"


def test_missing_row_is_an_error_that_keeps_the_results(results):
    before = headlines.PAGE.read_text()
    with pytest.raises(SystemExit, match=r"celery\.md has no row"):
        publish_celery(results / "celery.md", [])
    assert "abc1234" in (results / "celery.md").read_text()
    assert headlines.PAGE.read_text() == before


def test_results_without_a_machine_are_an_error(results):
    file = results / "limits.md"
    with pytest.raises(SystemExit, match="names no machine"):
        headlines.save(file, file.read_text().replace(", Linux", ""))


def test_missing_marker_is_an_error(results):
    headlines.PAGE.write_text(headlines.PAGE.read_text().replace("celery: end", ""))
    with pytest.raises(SystemExit, match="celery: end"):
        headlines.update()
