"""Places each generated section between its markers. Text outside the markers is written by hand."""

from __future__ import annotations

import sys
from pathlib import Path

from bench import published
from bench.published import read
from bench.render import batching, features, measurements, overview, peers, text, workers

COMPARISONS = ("tasks", "web", "postgres", "workflows", "celery")


def update() -> None:
    """Rewrite the pages and the chart. If one cannot be rendered, none is changed."""
    for page, content in render().items():
        page.write_text(content)


def render() -> dict[Path, str]:
    """Return the up-to-date text of each page and of the chart. Exits if a page lacks the markers of a section."""
    pages = {published.RESULTS / "batching.svg": batching.headline_chart(read("batching"))}
    for page, sections in _sections().items():
        content = page.read_text()
        for name, blocks in sections.items():
            begin, end = (f"<!-- bench/render {name}: {edge} -->" for edge in ("begin", "end"))
            before, _, rest = content.partition(begin)
            if end not in rest:
                sys.exit(f"bench: {page} lacks the line {begin} or {end}; restore it")
            content = "\n\n".join([before + begin, text.paragraphs(blocks), end + rest.partition(end)[2]])
        pages[page] = content
    return pages


def _sections() -> dict[Path, dict[str, list[str]]]:
    embedded, processes = (read("peers")[part] for part in ("embedded", "processes"))
    results = {
        **{name: measurements.remainder(name) for name in (*COMPARISONS, "embedded")},
        **{name: measurements.by_engine(name) for name in ("limits", "dashboard", "output")},
        "batching": batching.rounds(read("batching")),
        "fleet": workers.fleet(read("fleet")),
        "reaction": workers.reaction(read("reaction")),
    }
    return {
        published.README: {"headline": batching.headline(read("batching"))},
        published.COSTS: {"features": features.costs(read("features"))},
        published.PAGE: {
            "conditions": overview.conditions(),
            "batching": batching.summary(read("batching")),
            "shared": peers.process_rates(processes),
            "embedded": overview.embedded(),
            "peers": peers.embedded_totals(embedded),
            "large_queues": overview.large_queues(),
            **{name: measurements.comparisons(name) for name in COMPARISONS},
        },
        published.RESULTS / "peers.md": {
            "embedded": peers.embedded_details(embedded),
            "processes": peers.process_details(processes),
        },
        **{published.RESULTS / f"{name}.md": {"results": blocks} for name, blocks in results.items()},
    }
