"""The overview's charts: axes, series and gaps, and who sees them."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from telha_queue.queue import Queue
from telha_queue.server.access import Permission
from telha_queue.server.pages.buckets import PERIODS, Bucket, Kinds, Values
from telha_queue.server.pages.plots import MAX_SERIES, charts_of
from telha_queue.server.tokens import Tokens
from telha_queue.testing import ManualClock
from tests.pages.client import DashboardClient
from tests.pages.test_browser import VIEWPORTS, browser, check_layout, open_page  # noqa: F401
from tests.pages.test_history import ACME, GLOBEX, HOUR, finish, run, start

LONG_KIND = "billing.invoices.tasks.send_reminder_for_overdue_invoice"
NOW_US = 59 * HOUR.bucket_us


def minutes(kinds: dict[int, Kinds], covered_secs: int = 60) -> dict[int, Bucket]:
    return {index: Bucket(index, 0, covered_secs * 1_000_000, each) for index, each in kinds.items()}


@pytest.fixture
def recorded(queue: Queue, clock: ManualClock) -> None:
    """The stored history of an earlier server, with more kinds than the legend shows."""
    histories = start(queue)
    for minute in range(3):
        for number, kind in enumerate((LONG_KIND, "mail", "sms", "index", "embed", "report", "rare")):
            finish(queue, kind, 14 - 2 * number + minute, kind == "sms")
        finish(queue, "secret", 1, scope=GLOBEX)
        queue.enqueue(ACME, "mail")
        run(clock, 60, histories)


@pytest.mark.quick
def test_gap_is_neither_zero_nor_a_spike() -> None:
    buckets = minutes({0: {"mail": Values(240)}, 1: {}}) | minutes({30: {"mail": Values(20)}}, covered_secs=10)
    charts = charts_of(buckets | minutes({45: {"mail": Values(99)}}, covered_secs=1), HOUR, NOW_US)
    ((_, line),) = charts.throughput.lines
    assert line == "M0.0 0.0L0.8 0.0L2.5 100.0L3.3 100.0M50.0 50.0L50.8 50.0L51.7 50.0"  # 4/s, 0/s; 2/s
    assert charts.gaps == "M3.3 0H50.0V100H3.3ZM51.7 0H100.0V100H51.7Z"


@pytest.mark.quick
@pytest.mark.parametrize(
    ("values", "unit", "rates", "waits"),
    [
        (Values(), "per second", ["0", "1"], ["0", "1 s"]),
        (Values(1, 0, 100), "per hour", ["0", "20", "40", "60"], ["0", "30 s", "60 s", "90 s", "120 s"]),
        (Values(7, 0, 1000), "per minute", ["0", "2", "4", "6", "8"], ["0", "5 min", "10 min", "15 min", "20 min"]),
        (Values(80_000, 0, 9e5), "per second", ["0", "500", "1k", "1.5k"], ["0", "5 d", "10 d", "15 d"]),
    ],
)
def test_value_axes(values: Values, unit: str, rates: list[str], waits: list[str]) -> None:
    charts = charts_of(minutes({0: {"mail": values}}), HOUR, NOW_US)
    assert (charts.throughput.unit, [tick.label for tick in charts.throughput.ticks]) == (unit, rates)
    assert [tick.label for tick in charts.waits.ticks] == waits


@pytest.mark.quick
def test_time_axes() -> None:
    assert charts_of({}, HOUR, NOW_US).times == [(0, "00:00"), (25, "00:15"), (50, "00:30"), (75, "00:45")]
    days = [tick.label for tick in charts_of({}, PERIODS[-1], NOW_US).times]
    assert days == ["Fri", "Sat", "Sun", "Mon", "Tue", "Wed", "Thu"]


def test_minor_kinds_share_a_series_unless_selected() -> None:
    buckets = minutes({0: {kind: Values(jobs) for jobs, kind in enumerate("abcdefg", 1)}})
    charts = charts_of(buckets, HOUR, NOW_US)
    assert [series.kind for series, _ in charts.throughput.lines] == [*"cdefg", ""]
    assert (charts.series[MAX_SERIES].total.completed, charts.total.completed) == (3, 28)
    selected = charts_of(buckets, HOUR, NOW_US, "b")
    assert ([series.kind for series, _ in selected.throughput.lines], selected.total.completed) == (["b"], 2)


@pytest.mark.usefixtures("recorded")
def test_token_sees_only_its_scope(client: DashboardClient, directory: Path) -> None:
    assert "secret" in client.text_of("/?period=week")
    assert "3 in total" in client.text_of("/?chart_kind=secret")
    assert client.get("/?period=year").status_code == 422
    client.submit_form("/login", "/login", token=Tokens(directory).create("ci", [ACME], [Permission.READ]))
    for period in PERIODS:
        text = client.text_of(f"/?period={period.name}")
        assert "189 in total" in text
        assert "secret" not in text
    assert "3 in total" not in client.text_of("/?chart_kind=secret")
    assert client.get("/?scope=globex").status_code == 403


@pytest.mark.usefixtures("recorded")
def test_select_period_and_kind_without_scripts(open_page: Callable[..., Page]) -> None:  # noqa: F811
    page = open_page("/?scope=acme", java_script_enabled=False)
    history = page.get_by_role("region", name="History")
    history.get_by_role("link", name="sms").click()
    history.get_by_role("link", name="Week").click()
    expect(history.get_by_role("img", name="Completed jobs in the last week: sms 33")).to_be_visible()
    history.get_by_text("Select one of 2 other kinds").click()
    history.get_by_role("link", name="rare").click()
    expect(history.get_by_role("img", name="Failed attempts in the last week: none")).to_be_visible()
    history.get_by_role("link", name="All kinds").click()
    expect(history).to_contain_text("189 in total")
    dashes = "all => all.map((line) => getComputedStyle(line).strokeDasharray)"
    assert len(set(history.locator(".throughput .line").evaluate_all(dashes))) == MAX_SERIES + 1


@pytest.mark.usefixtures("recorded")
@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_charts_are_accessible_and_cards_are_filled(
    scheme: str,
    viewport: dict[str, int],
    open_page: Callable[..., Page],  # noqa: F811
) -> None:
    page = open_page("/login", color_scheme=scheme, viewport=viewport)
    unused = "all => all.map((card) => bottom(card) - bottom(card.lastElementChild))"
    for path in ("/", "/?period=week&chart_kind=rare&scope=acme"):
        check_layout(page, path)
        bottom = "const bottom = (node) => node.getBoundingClientRect().bottom"
        assert max(page.locator(".card").evaluate_all(f"all => {{ {bottom}; return ({unused})(all); }}")) < 20


@pytest.mark.usefixtures("recorded")
def test_overview_says_how_charts_and_totals_differ(client: DashboardClient) -> None:
    assert "cover the last day, and include control jobs. The totals at the top" in client.text_of("/?period=day")
