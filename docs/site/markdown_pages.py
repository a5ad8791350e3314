"""Sphinx extension that gives plain Markdown pages their navigation and diagrams."""

import re
import shutil
from typing import Any

from pygments.lexers import TextLexer
from sphinx.application import Sphinx

INDEX = "docs/index"


def add_navigation(app: Sphinx, page: str, source: list[str]) -> None:
    """Give the home page a sidebar section for each section of the index. Sphinx reports a page that none lists."""
    if page != app.config.root_doc:
        return
    sections = {"Overview": [INDEX]}
    for section in app.env.doc2path(INDEX).read_text().split("\n## ")[1:]:
        caption, _, rows = section.partition("\n")
        links = re.findall(r"^\| \[(.+?)\]\((\S+)\.md\) \|", rows, re.MULTILINE)
        sections[caption] = [f"{title} <docs/{path}>" for title, path in links]
    sections["Python API"] = ["docs/api/queue", "docs/api/*"]
    sections["Repository"] = sorted(name for name in app.env.found_docs - {page} if not name.startswith("docs/"))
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
