"""What editors show of the compiled verbs of a queue is what `help` shows."""

import ast
import inspect
from pathlib import Path

import telha_queue
from telha_queue import Queue, Scope

STUB = ast.parse(Path(telha_queue.__file__).with_name("_facade.pyi").read_text())
VERBS = {
    verb.name: verb
    for node in STUB.body
    if isinstance(node, ast.ClassDef) and node.name == "QueueBase"
    for verb in node.body
    if isinstance(verb, ast.FunctionDef)
}


def test_docstrings_and_types_are_those_of_the_stub():
    assert VERBS.keys() == {"enqueue", "lease_next", "lease_next_any", "complete"}
    for name, stub in VERBS.items():
        verb = getattr(Queue, name)
        assert inspect.getdoc(verb) == ast.get_docstring(stub)
        arguments = [*stub.args.args[1:], *stub.args.kwonlyargs]
        told = {argument.arg: ast.unparse(argument.annotation) for argument in arguments}
        assert verb.__annotations__ == told | {"return": ast.unparse(stub.returns)}


def test_a_subclass_can_wrap_a_compiled_verb(engine, clock):
    class Shouting(Queue):
        def enqueue(self, scope, kind, *arguments, **options):
            return super().enqueue(scope, kind.upper(), *arguments, **options)

    with Shouting(engine, clock=clock) as queue:
        assert queue.enqueue(Scope.SYSTEM, "kind", b"x", priority=3).kind == "KIND"
