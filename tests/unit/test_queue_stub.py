"""The compiled methods of Queue match their type stub, so editors and `help` show the same thing."""

import ast
import inspect
from pathlib import Path

import pytest

import telha_queue
from telha_queue import Queue, Scope

pytestmark = pytest.mark.quick

STUB = ast.parse(Path(telha_queue.__file__).with_name("_internal").joinpath("_facade.pyi").read_text())
METHODS = {
    method.name: method
    for node in STUB.body
    if isinstance(node, ast.ClassDef) and node.name == "QueueBase"
    for method in node.body
    if isinstance(method, ast.FunctionDef) and not method.name.startswith("_")
}


def test_docstrings_and_annotations_match_stub():
    assert METHODS.keys() == {"enqueue", "lease_next", "lease_next_any", "complete", "finish_many"}
    for name, stub in METHODS.items():
        method = getattr(Queue, name)
        assert inspect.getdoc(method) == ast.get_docstring(stub)
        arguments = [*stub.args.args[1:], *stub.args.kwonlyargs]
        annotations = {argument.arg: ast.unparse(argument.annotation) for argument in arguments}
        assert method.__annotations__ == annotations | {"return": ast.unparse(stub.returns)}


def test_subclass_can_override_compiled_method(engine, clock):
    class UppercaseQueue(Queue):
        def enqueue(self, scope, kind, *arguments, **options):
            return super().enqueue(scope, kind.upper(), *arguments, **options)

    with UppercaseQueue(engine, clock=clock) as queue:
        assert queue.enqueue(Scope.SYSTEM, "kind", b"x", priority=3).kind == "KIND"
