"""Places each generated section between its markers. Text outside the markers is written by hand."""

from __future__ import annotations

import sys
from pathlib import Path

from bench import published
from bench.published import read
from bench.render import batching, features, measurements, overview, peers, text, workers, workflows


def update() -> None:
    """Rewrite the pages and the chart. If one cannot be rendered, none is changed."""
    for page, content in render().items():
        page.write_text(content)


def render() -> dict[Path, str]:
    """Return the up-to-date text of each page and of the chart. Exits if a page lacks the markers of a section."""
    pages = {published.RESULTS / "batching.svg": overview.headline_chart()}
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
        **{name: measurements.tables(name) for name in ("web", "postgres", "embedded")},
        "celery": measurements.celery(),
        "fleet": workers.fleet(read("fleet")),
        "reaction": workers.reaction(read("reaction")),
    }
    return {
        published.README: {"headline": overview.headline()},
        published.PAGE: {
            "application": overview.application(),
            "batching": batching.summary(read("batching")),
            "graphile": batching.graphile(read("batching")),
            "features": features.costs(read("features")),
            "reaction": results["reaction"],
            "others": overview.other_results(),
        },
        published.RESULTS / "peers.md": {"embedded": peers.embedded(embedded), "processes": peers.processes(processes)},
        **{published.RESULTS / f"{name}.md": {"results": blocks} for name, blocks in results.items()},
        published.RESULTS / "batching.md": {"results": batching.memory(read("batching"))},
        published.RESULTS / "workflows.md": {
            "results": workflows.tables(read("workflows")),
            "delays": workflows.delay_tables(read("workflows")["delays"]),
        },
    }
