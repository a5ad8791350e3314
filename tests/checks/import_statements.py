"""Finds the import statements of a module."""

import ast
from collections.abc import Iterator
from functools import cache


@cache
def import_statements(source: str) -> tuple[ast.Import | ast.ImportFrom, ...]:
    """Return the statements at any depth."""
    return tuple(_imports_below(ast.parse(source)))


def _imports_below(parent: ast.AST) -> Iterator[ast.Import | ast.ImportFrom]:
    for node in ast.iter_child_nodes(parent):
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            yield node
        elif not isinstance(node, ast.expr):  # most nodes are in expressions, which contain no statement
            yield from _imports_below(node)
