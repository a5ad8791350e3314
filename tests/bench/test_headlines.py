"""The performance page and the README follow the published benchmark results."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from bench import headlines, report
from bench.load import Measurement
from bench.peers.report import replace_part


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Redirect publishing to copies of the results and the pages."""
    for name in ("README", "PAGE"):
        monkeypatch.setattr(headlines, name, Path(shutil.copy(getattr(headlines, name), tmp_path)))
    monkeypatch.setattr(headlines, "RESULTS", shutil.copytree(headlines.RESULTS, tmp_path.resolve() / "results"))
    return headlines.RESULTS


def publish_celery(file, ratios):
    rows = [
        Measurement(f"{system}, {phase}, os, no results", ratio, None)
        for system in ("Celery on telha-queue", "native worker")
        for phase in ("publishing", "consuming")
        for ratio in ratios
    ]
    report.replace_section(file, "\n".join([*report.table(rows), "", "commit abc1234, 4 x Some CPU, Linux 6", ""]))


def test_pages_are_up_to_date():
    for page, text in headlines.render().items():
        assert page.read_text() == text, "run python -m bench.headlines"


def test_publishing_updates_the_page(results):
    publish_celery(results / "celery.md", [12, 1500, 3])
    text = headlines.PAGE.read_text()
    assert "| native worker | 3.00 to 1,500 | 3.00 to 1,500 |" in text
    assert "Measured on 4 x Some CPU (" in text


def test_publishing_the_peers_updates_the_page(results):
    names = ("beanstalkd", "Redis streams", "PostgreSQL, SKIP LOCKED", "Huey on SQLite (no acknowledgement)")
    rows = "".join(f"| {name} | **77** (1 to 99) |  | **8.8** (1 to 99) |\n" for name in names)
    replace_part(results / "peers.md", embedded=rows)
    assert "| beanstalkd | 8.8 to 77 |" in headlines.PAGE.read_text()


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
