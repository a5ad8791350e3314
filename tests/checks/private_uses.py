"""Finds the private names of other packages that a source file uses.

It searches the text, which is far cheaper than parsing the whole package, and works for Cython too. It cannot know the
type of a variable, so it finds only the names that are reached from an import.
"""

import ast
import re
from collections.abc import Iterator
from contextlib import suppress

INTROSPECTION_MODULES = ("dis", "gc")
_OWN_PREFIXES = ("telha_queue", "_telha")
_DOCUMENTED = {"_exit", "_asdict", "_field_defaults", "_fields", "_make", "_replace"}
"""Public despite the underscore: `os._exit` and the methods of named tuples."""
_BY_STRING = "MODULES"
"""Stands for the table of modules in the rewritten text."""

_IMPORT = re.compile(r"^ *(from (?!telha_queue)\w[\w.]* import (?:\([^)]*\)|.+)|import .+)", re.MULTILINE)
_REWRITES = (
    (re.compile(r"  # .*|^ *#.*", re.MULTILINE), ""),
    (
        re.compile(r'(?:import_module\(|import_eagerly\(|sys\.modules(?:\[|\.get\())"([\w.]+)"[])]'),
        rf" {_BY_STRING}.\1",
    ),
    (re.compile(r'attr\(\s*([\w.]+),\s*"(\w+)"'), r" \1.\2"),
    (re.compile(r'vars\(\s*([\w.]+)\)(?:\[|\.get\()"(\w+)"'), r" \1.\2"),
    (re.compile(r'\.__dict__(?:\[|\.get\()"(\w+)"'), r".\1"),
)
"""Remove comments, and turn each way of naming a module or an attribute in a string into a dotted name."""
_DOTTED_NAME = re.compile(r"(?<![\w.`/])(\w++)((?:\.\w+)+)")


def private_uses(source: str) -> set[str]:
    """Return the full names of the private modules and attributes that are used, and of any use of `dis` or `gc`."""
    names, bindings = set(), {_BY_STRING: ""}
    for variable, target, imported in _imports(source):
        bindings[variable] = target
        names.add(imported)
    for pattern, replacement in _REWRITES:
        source = pattern.sub(replacement, source)
    names |= {(bindings[first] + rest).lstrip(".") for first, rest in _DOTTED_NAME.findall(source) if first in bindings}
    return {part for name in names if not name.startswith(_OWN_PREFIXES) and (part := _private_part(name))}


def _imports(source: str) -> Iterator[tuple[str, str, str]]:
    """Yield each imported variable, the full name of its value, and the full name that the statement imports."""
    for text in _IMPORT.findall(source):
        with suppress(SyntaxError):  # a line of prose may begin with "import"
            statement = ast.parse(text).body[0]
            for alias in statement.names:
                if isinstance(statement, ast.ImportFrom):
                    name = f"{statement.module}.{alias.name}"
                    yield alias.asname or alias.name, name, name
                else:
                    package = alias.name.partition(".")[0]
                    yield alias.asname or package, alias.name if alias.asname else package, alias.name


def _private_part(name: str) -> str:
    """Return a name up to its last private part, or "". A top-level module keeps its first attribute."""
    parts = name.split(".")
    lengths = [length for length, part in enumerate(parts, 1) if _is_private(part)]
    return ".".join(parts[: max([2, *lengths])]) if lengths or parts[0] in INTROSPECTION_MODULES else ""


def _is_private(part: str) -> bool:
    is_special = part.startswith("__") and part.endswith("__")
    return part.startswith("_") and not (is_special or part in _DOCUMENTED or part.startswith(_OWN_PREFIXES))
