"""Sphinx settings for `make docs`. The source directory is the repository root, so relative links work unchanged."""

import sys
from pathlib import Path

import telha_queue

sys.path += [str(Path(__file__).parent), str(Path(__file__).parents[2])]

project = "telha-queue"
release = telha_queue.__version__
extensions = ["myst_parser", "sphinx.ext.autodoc", "markdown_pages", "api_reference"]

root_doc = "README"
include_patterns = ["*.md", "docs/**", "*/README.md", "bench/results/*.md", "tests/torture/results.md"]
exclude_patterns = [".*", "build"]
myst_heading_anchors = 6
highlight_language = "text"
smartquotes = False  # they would turn --flag into a dash
nitpicky = True
nitpick_ignore_regex = [("py:.*", ".*")]  # backticks in docstrings also quote arguments and standard types

default_role = "py:obj"
autodoc_default_options = {"members": True, "undoc-members": True, "member-order": "bysource"}
autodoc_inherit_docstrings = False
maximum_signature_line_length = 100
python_use_unqualified_type_names = True
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_title = f"{project} {release}"
html_favicon = "../../telha_queue/server/pages/static/telha.svg"
html_static_path = ["static", "../../build/mermaid"]
html_show_copyright = False
html_copy_source = False
