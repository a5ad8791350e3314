"""Sphinx extension that adapts the package's docstrings to autodoc and checks that the reference is complete."""

import ast
import inspect
import pkgutil
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from docutils.nodes import Element
from sphinx.application import Sphinx
from sphinx.environment import BuildEnvironment
from sphinx.ext.napoleon import Config, GoogleDocstring
from sphinx.util.logging import getLogger

import telha_queue
from tests.compat.public_api import PRIVATE_CONSTRUCTORS, python_facts

# Compiled properties have no annotations at run time.
STUB_TYPES = {
    f"{cls.name}.{member.name}": ast.unparse(member.returns)
    for stub in Path(telha_queue.__file__).parent.rglob("*.pyi")
    for cls in ast.parse(stub.read_text()).body
    if isinstance(cls, ast.ClassDef)
    for member in cls.body
    if isinstance(member, ast.FunctionDef) and member.returns
}


def convert_docstring(app: Sphinx, what: str, name: str, value: Any, options: object, lines: list[str]) -> None:
    """Convert a docstring that is written for `help()` to reStructuredText."""
    text = "\n".join(lines)
    text = re.sub(r"^Alias for field number \d+", "", text)
    text = re.sub(r":\n(?=- )", ":\n\n", text)  # lists
    text = re.sub(r"(?m)^(\S.*)\n\n(?=    )", r"\1\n\n::\n\n", text)  # indented examples
    text = re.sub(r"(?<=\n\n)[a-z_, ]+: (?:.+\n?)+", as_parameters, text)
    text = re.sub(r"\b(docs/[\w/-]+)\.md", r":doc:`/\1`", text)
    if inspect.isgetsetdescriptor(value) and value.__qualname__ in STUB_TYPES:
        text += f"\n\n:type: {STUB_TYPES[value.__qualname__]}\n"
    lines[:] = [*GoogleDocstring(text, Config(), what="function").lines(), ""]


def as_parameters(paragraph: re.Match[str]) -> str:
    """Turn a paragraph of "name: description" lines into an Args section."""
    return "Args:\n" + re.sub(r"(?m)^(?=.)", "    ", paragraph[0])


def format_signature(
    app: Sphinx, what: str, name: str, value: object, options: object, signature: str | None, returns: str | None
) -> tuple[str, str | None] | None:
    """Omit the constructor of a class whose instances only the library creates, and simplify ParamSpecs."""
    if not signature:
        return None
    cls = name.rpartition(".")[2]
    if what == "class" and (cls in PRIVATE_CONSTRUCTORS or cls.startswith(("Async", "Connecting", "Held"))):
        return "", None
    signature = re.sub(r"(~typing\.)?~P\b", "P", signature)
    return re.sub(r"\*(args|kwargs): P(?=[,)])", r"*\1: P.\1", signature), returns


def link_by_name(app: Sphinx, env: BuildEnvironment, node: Element, label: Element) -> Element | None:
    """Link a name such as `Queue.get` or `LeaseConflict` to its entry in whichever module documents it."""
    name = re.sub(r"^telha_queue\.([a-z_]+\.)*", "", node["reftarget"])
    if node.get("refdomain") != "py" or not name[:1].isupper():
        return None
    node["refspecific"] = True
    return env.domains["py"].resolve_xref(env, node.get("refdoc", ""), app.builder, "obj", name, node, label)


def entry_names(path: str) -> Iterator[str]:
    """Yield the names under which `module:name` may be documented. An inherited member needs no entry of its own."""
    name = path.partition(":")[2]
    yield name
    if "." in name:
        owner, _, member = path.rpartition(".")
        yield from (f"{base.__name__}.{member}" for base in pkgutil.resolve_name(owner).__mro__)


def check_complete(app: Sphinx, env: BuildEnvironment) -> None:
    """Report public names that have no entry. Modules are ignored, because a moved name keeps its old path."""
    documented = {".".join(name.split(".")[-parts:]) for name in env.domains["py"].objects for parts in (1, 2)}
    documented |= set(re.findall(r"\.([A-Z_]+)`", env.doc2path("docs/reference/configuration").read_text()))  # limits
    for path in sorted({re.split(r"[ (]", fact)[0] for fact in python_facts()}):
        if documented.isdisjoint(entry_names(path)):
            getLogger(__name__).warning("%s is public but not in the API reference; add it in docs/api/", path)


def setup(app: Sphinx) -> None:
    """Register the extension."""
    app.connect("autodoc-process-docstring", convert_docstring)
    app.connect("autodoc-process-signature", format_signature)
    app.connect("missing-reference", link_by_name)
    app.connect("env-check-consistency", check_complete)
