"""Sphinx extension that gives plain Markdown pages their navigation and diagrams."""

import re
import shutil
from typing import Any

from pygments.lexers import TextLexer
from sphinx.application import Sphinx


def add_navigation(app: Sphinx, page: str, source: list[str]) -> None:
    """Turn each table of pages in the README into a sidebar section. Sphinx reports a page in docs/ that none lists."""
    if page != app.config.root_doc:
        return
    sections = {}
    for caption, rows in re.findall(r"^\| ([^|]+) \|.*\n\|-.*\n((?:\|.*\n)+)", source[0], re.MULTILINE):
        if links := re.findall(r"^\| \[(.+?)\]\((\S+)\.md\) \|", rows, re.MULTILINE):
            sections[caption] = [f"{title} <{path}>" for title, path in links]
    sections["Python API"] = ["docs/api/queue", "docs/api/*"]
    listed = str(sections)
    sections["repository"] = sorted(
        name for name in app.env.found_docs - {page} if not name.startswith("docs/") and f"<{name}>" not in listed
    )
    for caption, entries in sections.items():
        source[0] += "\n".join(["\n```{toctree}", ":hidden:", ":glob:", f":caption: {caption}", "", *entries, "```\n"])


def add_diagrams(app: Sphinx, page: str, template: str, context: dict[str, Any], doctree: object) -> None:
    """Load Mermaid, which is 3 MB, only on pages that have a diagram."""
    if "highlight-mermaid" in context.get("body", ""):
        app.add_js_file("dist/mermaid.tiny.js")
        app.add_js_file("diagrams.js")


def write_index(app: Sphinx, error: Exception | None) -> None:
    """Make the README the home page."""
    if error is None:
        shutil.copy(app.outdir / "README.html", app.outdir / "index.html")


def setup(app: Sphinx) -> None:
    """Register the extension."""
    app.add_lexer("mermaid", TextLexer)
    app.connect("source-read", add_navigation)
    app.connect("html-page-context", add_diagrams)
    app.connect("build-finished", write_index)
