"""Draw the results as a bar chart if matplotlib is installed."""

from __future__ import annotations

from pathlib import Path

from bench.peers.protocol import Durability

COLOURS = ("#20639b", "#f2a541", "#6a9f58")


def draw(bars: dict[Durability, dict[str, list[tuple[str, float]]]], image: Path) -> bool:
    """Draw one panel per durability mode. Without matplotlib, delete any existing image and return False."""
    try:
        import matplotlib
    except ImportError:
        image.unlink(missing_ok=True)  # a stale plot would contradict the new table
        return False
    matplotlib.use("svg")
    # Text elements and stable IDs keep the SVG and its diffs small.
    matplotlib.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "peers", "font.size": 9})
    from matplotlib import pyplot

    figure, panels = pyplot.subplots(1, len(bars), figsize=(10, 3.8), sharey=True, layout="constrained")
    names = list(
        dict.fromkeys(name for workloads in bars.values() for ratios in workloads.values() for name, _ in ratios)
    )
    for panel, (durability, workloads) in zip(panels, bars.items(), strict=True):
        height = 0.8 / len(workloads)
        for number, (label, ratios) in enumerate(workloads.items()):
            rows = [names.index(name) + (number - (len(workloads) - 1) / 2) * height for name, _ in ratios]
            lengths = [value - 1 for _, value in ratios]  # bars start at 1 and point left for faster peers
            panel.barh(rows, lengths, height, left=1, label=label, color=COLOURS[number % len(COLOURS)])
        panel.set(xscale="log", title=f"durability {durability}", xlabel="time per job, telha-queue = 1")
        panel.axvline(1, color="black", linewidth=0.8)
        panel.xaxis.set_major_formatter("{x:g}")
        panel.set_yticks(range(len(names)), names)
        panel.legend(fontsize=8)
    panels[0].invert_yaxis()
    figure.savefig(image, metadata={"Date": None})
    return True
